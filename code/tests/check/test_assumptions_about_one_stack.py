"""An assumption holds only while the change leaves it alone. «OLD¦NEW» marks an edit."""
import re

from native import block
from support import CODE, main
from tables import Checked

BACKEND = block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "k"'))


class Assumed(Checked):

    def broken(self, texts):
        """Return the verdict, and the address of each part for a broken assumption."""
        found = self.answer(texts if isinstance(texts, dict) else {"main.tf": texts})
        return " ".join([found["verdict"], *(each["address"] for each in found["not_compared"] if each["kind"] == "assumption")])


class TheManualHasTheTable(Checked):

    def test_row_for_row(self):
        manual = (CODE.parent / "outputs" / "docs" / "limits.md").read_text()
        rows = re.search(r"\| the check assumes that .*\n.*\n((?:\|.*\n)+)", manual)[1]
        self.assertEqual([each.value[0] for each in main.Assumption], re.findall(r"(?m)^\| (.+) \| .+ \|$", rows))


class AVariableKeepsItsDefault(Assumed):
    STAGE = block('variable "stage"', 'default = "dev"')
    BY_ROW = block("aws_s3_bucket.a", 'bucket = { dev = "a", prod = "«a¦b»" }[var.stage]')

    def test_the_advice_ends_the_doubt(self):
        texts = {"main.tf": BACKEND + self.STAGE + self.BY_ROW}
        advice = self.answer(texts)["not_compared"][0]["fix"].partition("\n")[2]
        self.assertEqual("replace . prod", self.outcome({**texts, ".minigraph.hcl": advice}))


class ThePipelineStays(Assumed):
    STACK = {"app/main.tf": block('variable "stage"') + block('variable "name"') + block('variable "image"') + block(
        "aws_s3_bucket.a", 'bucket = "${var.name}-${var.stage}"', "tags = { a = var.image }")}
    WORKFLOW = ".github/workflows/apply.yml"

    def test_unless_a_changed_line_sets_a_variable(self):
        for name, text in ((self.WORKFLOW, "env:\n  TF_VAR_stage: «a¦b»"),
                           (self.WORKFLOW, "env:\n  STAGE: «a¦b»\n  TF_VAR_stage: ${{ env.STAGE }}"),
                           (self.WORKFLOW, "matrix:\n  stage: [«a¦b»]\nrun: tofu apply -var stage=${{ matrix.stage }}"),
                           ("deploy.sh", "tofu apply«¦ -var='stage=b'»"),
                           (".gitlab-ci.yml", "TF_VAR_stage:\n  value: «a¦b»"), ("a.yml", "- name: TF_VAR_stage\n  value: «a¦b»"),
                           ("a.sh", "TF_VAR_stage=a\nTF_VAR_stage=«a¦b»"),
                           ("ci/prod.env", "# the stage\nexport stage=«a¦b»\nTF_VAR_stage=$stage")):
            self.assertEqual(f"risk {name}", self.broken({**self.STACK, name: text}), text)


class EverydayWaysToAFailingPlanAreErrors(Checked):

    def error(self, texts):
        """Return the first words of the error that a change brings, or its verdict."""
        texts = texts if isinstance(texts, dict) else {"main.tf": BACKEND + texts}
        return "".join(re.findall(r"Error: (?:/[^:\n]+: )?(.*)", self.compared(texts).err)[:1]) or self.answer(texts)["verdict"]

    def test_a_provider_block_that_goes_with_its_objects(self):
        provider = block('provider "aws"', 'alias = "edge"', 'region = "a"')
        user = block("aws_iam_user.a", "provider = aws.edge")
        self.assertEqual([main.NO_PROVIDER, "pass"], [self.error(f"«{provider}{user}¦»"), self.error(f"{provider}«{user}¦»")])

    def test_also_inside_a_module_that_goes(self):
        for lines, passed, found in ((['region = "a"'], [], main.NO_PROVIDER), ([], [], main.NO_PROVIDER),
                                     ([], ["providers = { aws = aws }"], "pass")):
            texts = {"main.tf": BACKEND + "«" + block('module "m"', 'source = "./m"', *passed) + "¦»"}
            self.assertEqual(found, self.error({**texts, "m/main.tf": block('provider "aws"', *lines) + block("aws_iam_user.a")}))

    def reading(self, code, *lines):
        source = block("data.terraform_remote_state.base", 'backend = "s3"', 'config = { bucket = "b", key = "k" }')
        source += block("locals", "base = data.terraform_remote_state.base.outputs") + block('variable "n"')
        return self.error({"base/main.tf": BACKEND + block('output "id"', "value = 1"),
                           "app/main.tf": source + block("terraform_data.a", f"input = {code}", *lines)})

    def test_a_new_read_of_an_output_that_its_writer_lacks(self):
        self.assertEqual("Unsupported attribute", self.reading("local.base.«id¦ids»"))
        self.assertEqual("risk", self.reading("local.base.«id¦ids»", "count = var.n"))

    def test_but_not_one_that_may_fail_or_that_was_there(self):
        for code in ("try(local.base.«id¦ids», 1)", "[local.base.ids, «1¦2»]", "«1¦local.base.id»"):
            self.assertEqual("pass", self.reading(code), code)

    def test_the_same_for_a_dependency_of_a_unit(self):
        self.assertEqual("Unsupported attribute", self.error({
            "base/main.tf": block('output "id"', "value = 1"), "base/terragrunt.hcl": "\n", "app/main.tf": block('variable "v"'),
            "app/terragrunt.hcl": block('dependency "b"', 'config_path = "../base"')
            + "inputs = { v = dependency.b.outputs.«id¦ids» }\n"}))

    def test_a_secret_in_an_output_that_is_not_sensitive(self):
        def added(code, *lines):
            known = block("random_password.a", "length = 9") + block('variable "s"', "sensitive = true")
            return self.error(known + "«¦" + block('output "o"', f"value = {code}", *lines) + "»")
        for code in ("random_password.a.result", '{ url = "a:${random_password.a.result}" }', "var.s"):
            self.assertEqual("Output refers to sensitive values", added(code), code)
        self.assertEqual(["pass"] * 3, [added("var.s", "sensitive = true"), added("nonsensitive(random_password.a.result)"),
                                        added("random_password.a.length")])

    def test_null_for_a_variable_that_refuses_it_and_has_no_default(self):
        for lines, found in (([], "Required variable not set"), (['default = "a"'], "pass")):
            variable = block('variable "v"', "type = string", "nullable = false", *lines)
            self.assertEqual(found, self.error({"main.tf": BACKEND + block('module "m"', 'source = "./m"', 'v = «"a"¦null»'),
                                                "m/main.tf": variable + block("aws_vpc.a")}))
            self.assertEqual(found, self.error({"main.tf": BACKEND + variable, "terraform.tfvars": 'v = «"a"¦null»'}))
