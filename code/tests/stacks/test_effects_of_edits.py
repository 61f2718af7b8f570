"""The check: each edited value has an effect, or a reason why it has none."""
import re

from native import block
from tables import Checked

BACKEND = block("terraform", block('backend "s3"', 'bucket = "states"', 'key = "app"'))
STAGE = block('variable "stage"', 'default = "dev"')
NAMES = block("locals", 'names = { dev = "d", prod = "«a¦b»" }')
HARMLESS = block("terraform_data.note", "input = «1¦2»")


def bucket(name, *lines):
    return block("aws_s3_bucket.a", f"bucket = {name}", *lines)


class Effects(Checked):

    def verdict(self, text, more=None):
        """Return the verdict, which a harmless edit beside the change must leave as it is."""
        alone, beside = (self.answer({"app/main.tf": BACKEND + text + extra, **(more or {})})["verdict"]
                         for extra in ("", HARMLESS))
        self.assertEqual(alone, beside, text)
        return alone


class AnEditThatNoRunMeets(Effects):

    def test_it_is_a_risk_however_its_row_is_chosen(self):
        for default, key in (("false", 'var.v ? "prod" : "dev"'), ("0", '["dev", "prod"][var.v]'), ('"DEV"', "lower(var.v)"),
                             ('{ stage = "dev" }', "var.v.stage"), ('["dev"]', "var.v[0]"),
                             ('"dev-eu"', 'split("-", var.v)[0]'), ("null", 'coalesce(var.v, "dev")')):
            text = block('variable "v"', f"default = {default}") + NAMES + bucket(f"local.names[{key}]")
            self.assertEqual("risk", self.verdict(text), key)

    def test_it_is_a_risk_wherever_its_table_is_written(self):
        table = '{ dev = "d", prod = "«a¦b»" }'
        inner = {"m/main.tf": 'variable "t" {}\nvariable "k" {}\n' + bucket("var.t[var.k]")}
        for text, more in (
                (block('variable "t"', f"default = {table}") + bucket("var.t[lower(var.stage)]"), {}),
                ('variable "t" {}\n' + bucket("var.t[lower(var.stage)]"), {"app/terraform.tfvars": f"t = {table}"}),
                (bucket('yamldecode(file("t.yaml"))[lower(var.stage)]'), {"app/t.yaml": "dev: d\nprod: «a¦b»\n"}),
                (bucket('templatefile("t.tpl", { s = lower(var.stage) })'), {"app/t.tpl": 'x%{ if s != "dev" }«a¦b»%{ endif }'}),
                (block('module "m"', 'source = "../m"', f"t = {table}", "k = lower(var.stage)"), inner)):
            self.assertEqual("risk", self.verdict(STAGE + text, more), text)

    def test_a_harmless_edit_of_the_same_table_and_the_same_object_hides_nothing(self):
        rows = block("locals", 'rows = { dev = { name = "d", team = "«x¦y»" }, prod = { name = "«a¦b»", team = "x" } }',
                     "row = local.rows[lower(var.stage)]")
        self.assertEqual("risk", self.verdict(STAGE + rows + bucket("local.row.name", "tags = { team = local.row.team }")))

    def test_the_answer_names_its_line_and_what_it_reaches(self):
        part, = self.answer({"main.tf": NAMES + BACKEND + STAGE + bucket("local.names[lower(var.stage)]")})["not_compared"]
        self.assertEqual("aws_s3_bucket.a", part["address"])
        self.assertIn("main.tf:2", part["reason"])

    def test_no_value_of_a_new_row_is_blamed_if_nothing_can_choose_that_row(self):
        rows = block("locals", 'a = { dev = { name = "d" }«¦, qa = { name = "q", team = "x" }» }')
        text = rows + NAMES + BACKEND + STAGE + bucket('"${local.a.dev.name}-${local.names[lower(var.stage)]}"')
        part, = self.answer({"main.tf": text})["not_compared"]
        self.assertEqual(["main.tf:5"], re.findall(r"main.tf:\d+", part["reason"]))

    def test_it_is_open_but_passes_if_it_could_lose_nothing(self):
        text = BACKEND + STAGE + NAMES + bucket('"x"', "tags = { a = local.names[lower(var.stage)] }")
        found = self.answer({"main.tf": text})
        self.assertEqual(("pass", 1), (found["verdict"], len(found["not_compared"])))


class AReasonForNoEffect(Effects):

    def test_these_edits_leave_nothing_open(self):
        for text in (NAMES + bucket("var.stage"), NAMES + bucket("local.names.dev"), bucket('«"a"¦lower("A")»'),
                     block('variable "v"', 'default = "a"', 'description = "«x¦y»"') + bucket("var.v"),
                     block("locals", '«one¦two» = { dev = "d", prod = "p" }') + bucket("local.«one¦two»[var.stage]")):
            self.assertEqual("nothing", self.outcome({"main.tf": BACKEND + STAGE + text}), text)

    def test_environments_that_were_declared_before_say_that_no_other_row_is_chosen(self):
        settings = {".minigraph.hcl": block('environment "dev"', 'stacks = ["app"]', 'vars = { stage = "dev" }')}
        self.assertEqual("pass", self.verdict(STAGE + NAMES + bucket("local.names[lower(var.stage)]"), settings))


class ATrialIsARun(Effects):

    def test_its_outputs_reach_the_stacks_that_read_them(self):
        reader = (block("data.terraform_remote_state.app", 'backend = "s3"', 'config = { bucket = "states", key = "app" }')
                  + bucket("data.terraform_remote_state.app.outputs.name"))
        text = STAGE + NAMES + block('output "name"', "value = local.names[var.stage]")
        self.assertEqual(["risk", "pass"], [self.verdict(text, more) for more in ({"web/main.tf": reader}, {})])

    def test_a_file_that_the_pipeline_builds_does_not_end_it(self):
        built = block("terraform_data.code", 'input = filemd5("build.zip")')
        self.assertEqual("risk", self.verdict(STAGE + NAMES + built + bucket("local.names[var.stage]")))

    def test_its_new_error_is_open(self):
        rows = block("locals", 'rows = { dev = { size = 1 }, prod = { «size¦seize» = 2 } }')
        self.assertEqual("risk", self.verdict(STAGE + rows + block("terraform_data.a", "input = local.rows[var.stage].size")))

    def test_a_line_of_the_pipeline_is_tried_in_each_environment(self):
        text = 'variable "name" {}\n' + block('variable "on"', "default = false") + bucket("var.name", "count = var.on ? 1 : 0")
        more = {"app/prod.tfvars": "on = true", "deploy.sh": "cd app\nexport TF_VAR_name=«a¦b»\n"}
        self.assertEqual("risk", self.verdict(text, more))
