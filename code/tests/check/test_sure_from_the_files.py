"""Where the files tell the outcome, the check gives no "may". «OLD¦NEW» marks an edit."""
from unittest import mock

from native import Committed, block
from support import main
from tables import Checked

BACKEND = block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "k"'))
NAMED = block('variable "v"') + block("aws_s3_bucket.a", "bucket = var.v")
TABLE = '{ test = "a", live = "«b¦c»" }'


class AnErrorThatFollowsFromTheFilesFails(Checked):

    def ending(self, texts):
        """Return the verdict of a change in a stack that has a backend, and its exit status."""
        texts = {**texts, "main.tf": BACKEND + texts["main.tf"]}
        return self.answer(texts)["verdict"], self.compared(texts).status

    def test_a_key_that_a_data_file_lacks_although_no_object_uses_it(self):
        text = block("locals", 'all = yamldecode(file("a.yaml"))') + f"«¦{block('output o', 'value = local.all.size')}»"
        self.assertEqual(("fail", 1), self.ending({"main.tf": text, "a.yaml": "name: a"}))
        self.assertEqual(("pass", 0), self.ending({"main.tf": text, "a.yaml": "size: 1"}))

    def test_a_value_that_a_module_refuses(self):
        self.assertEqual(("fail", 1), self.ending({
            "main.tf": block('module "m"', 'source = "./m"', "v = local.v") + block("locals", 'v = «1¦"one"»'),
            "m/main.tf": block('variable "v"', "type = number") + block("terraform_data.a", "input = var.v")}))

    def test_a_validation_that_turns_false(self):
        rule = block("validation", "condition = var.v < 5", 'error_message = "no"')
        self.assertEqual(("fail", 1), self.ending({"main.tf": block('variable "v"', rule), "terraform.tfvars": "v = «1¦9»"}))

    def test_two_moved_blocks_from_one_address(self):
        moves = "".join(block("moved", "from = terraform_data.a", f"to = terraform_data.{name}") for name in "bc")
        blocks = block("terraform_data.b") + block("terraform_data.c")
        self.assertEqual(("fail", 1), self.ending({"main.tf": f"{blocks}«¦{moves}»"}))

    def test_but_not_two_from_a_module_that_is_gone_as_opentofu_accepts_those(self):
        moves = "".join(block("moved", "from = module.n.terraform_data.a", f"to = terraform_data.{name}") for name in "bc")
        blocks = block("terraform_data.b") + block("terraform_data.c")
        self.assertEqual(("risk", 0), self.ending({"main.tf": f"{blocks}«¦{moves}»"}))

    def test_but_not_a_file_that_the_pipeline_may_make(self):
        self.assertEqual(("risk", 0), self.ending({"main.tf": block("terraform_data.a", 'input = «1¦file("built.zip")»')}))

    def test_nor_the_lack_of_such_a_file(self):
        for code in ('tolist(fileset("build", "*.zip"))[0]', '(fileexists("a.json") ? jsondecode(file("a.json")) : {}).url'):
            self.assertEqual(0, self.ending({"main.tf": block("terraform_data.a", f"input = «1¦{code}»")})[1], code)

    def test_nor_a_default_that_is_there_to_be_overridden(self):
        rule = "«¦" + block("validation", 'condition = var.v != ""', 'error_message = "no"') + "»"
        self.assertEqual(("risk", 0), self.ending({"main.tf": block('variable "v"', 'default = ""', rule)}))
        self.assertEqual(("risk", 0), self.ending({"main.tf": block('variable "v"', rule),
                                                   "terragrunt.hcl": 'inputs = { v = get_env("MINIGRAPH_V", "") }\n'}))

    def test_nor_an_expression_in_a_module_that_may_have_no_instance(self):
        self.assertEqual(0, self.ending({
            "main.tf": block('variable "n"') + block('module "m"', 'source = "./m"', "count = var.n", "t = { «a¦b» = 1 }"),
            "m/main.tf": block('variable "t"') + block("terraform_data.a", 'input = var.t["a"]')})[1])

    def test_it_advises_no_plan_since_none_can_be_made(self):
        text = BACKEND + block('variable "t"') + block("aws_s3_bucket.a", 'bucket = var.t["a"]')
        found = self.answer({"main.tf": text, "terraform.tfvars": 't = { «a¦b» = "x" }'})
        self.assertEqual({main.MEND_FIRST}, {each["fix"] for each in found["not_compared"]})
        self.assertEqual([False], [each["sure"] for each in found["changes"]])

    def test_nor_a_default_that_the_pipeline_may_override(self):
        text = block('variable "token"') + block('variable "key"', 'default = "x"')
        text += block("terraform_data.a", "input = «1¦{ dev = 1 }[var.key]»")
        self.assertEqual(0, self.ending({"main.tf": text})[1])

    def test_nor_an_expression_of_a_block_that_may_have_no_instance(self):
        text = block("variable n") + block("variable t") + block("terraform_data.a", "count = var.n", "input = «1¦var.t.b»")
        self.assertEqual(0, self.ending({"main.tf": text, "terraform.tfvars": "t = { a = 1 }"})[1])


class WhatGitIgnoresIsNotOursToJudge(Committed):

    def test_variables_in_a_hidden_folder_are_private(self):
        self.commit({"main.tf": NAMED, ".gitignore": ".local", ".local/mine.tfvars": 'v = "a"', "prod.tfvars": 'v = "p"'})
        _, found = self.reviewed({"main.tf": NAMED.replace("var.v", '"${var.v}x"')})
        self.assertEqual(["prod.tfvars"], [each["environment"] for each in found["changes"]])

    def test_for_a_module_in_an_ignored_folder_the_advice_is_to_fill_it(self):
        call = block('module "m"', 'source = "./vendor/m"', "v = 1")
        self.commit({"main.tf": call, ".gitignore": "vendor"})
        status, found = self.reviewed({"main.tf": call.replace("1", "2")})
        self.assertEqual((3, "risk"), (status, found["verdict"]))
        self.assertIn("The step that fetches it must run before minigraph", found["not_compared"][0]["fix"])


class ATableThatGetEnvChoosesFromIsComparedForEachKey(Checked):

    def unit(self, code, module=NAMED):
        return self.outcome({"main.tf": module, "terragrunt.hcl": f"inputs = {{ v = {code} }}\n"})

    def test_in_a_large_stack_only_if_something_is_at_stake(self):
        code = f'{TABLE}[get_env("MINIGRAPH_STAGE")]'
        with mock.patch("main.LARGE_STACK", 1):
            self.assertEqual("replace . MINIGRAPH_STAGE=live", self.unit(code))
            self.assertRegex(self.unit(code, block('variable "v"') + block("aws_vpc.a", "cidr_block = var.v")), r"^replace\? \.;")
