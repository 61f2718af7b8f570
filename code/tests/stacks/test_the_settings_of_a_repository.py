"""The settings mean what the pipeline does with them. «OLD¦NEW» marks an edit."""
import json

from native import block
from tables import Checked

BUCKET = block("aws_s3_bucket.a", 'bucket = { dev = "a", prod = "«a¦b»" }[var.stage]')
STACK = block('variable "stage"') + BUCKET


def settings(*lines):
    return {".minigraph.hcl": block('environment "prod"', 'stacks = ["app"]', *lines)}


class VarsBeatEveryFile(Checked):

    def test_anything_but_names_with_values_is_refused(self):
        self.assertIn("Invalid value for vars", self.compared({"app/main.tf": STACK, **settings('vars = ["a"]')}).err)


class ASettingWithoutEffectIsNoPass(Checked):

    def idle(self, line, **more):
        texts = {"app/main.tf": block('variable "stage"', 'default = "dev"') + BUCKET, **settings(line), **more}
        return [each["reason"].split()[0] for each in self.answer(texts)["not_compared"]
                if each["risk"] and each["kind"] == "inputs"]

    def test_a_name_that_no_stack_has(self):
        self.assertEqual([["TF_VAR_STAGE"], ["stag"]],
                         [self.idle('env = { TF_VAR_STAGE = "prod" }'), self.idle("vars = { stag = 1 }")])

    def test_a_variable_that_a_file_sets_to_another_value(self):
        file = {"app/terraform.tfvars": 'stage = "dev"'}
        self.assertEqual([["TF_VAR_stage"], []],
                         [self.idle(f'env = {{ TF_VAR_stage = "{each}" }}', **file) for each in ("prod", "dev")])

    def test_options_that_give_values(self):
        self.assertEqual([["TF_CLI_ARGS_plan"], []],
                         [self.idle(f'env = {{ TF_CLI_ARGS_plan = "{each}" }}') for each in ("-var-file=a.tfvars", "-no-color")])


class ASecretOfTheSettingsIsNotRepeated(Checked):

    def test_in_the_advice(self):
        texts = {"app/main.tf": block('variable "seed"') + STACK, **settings('env = { TF_VAR_seed = "medlar" }')}
        advice = self.answer(texts)["not_compared"][0]["fix"]
        self.assertEqual((True, False), ("TF_VAR_stage" in advice, "medlar" in advice))

    def test_nor_is_one_in_any_other_text_of_an_answer(self):
        found = self.answer({"main.tf": block("aws_vpc.a", 'for_each = toset(["a"«, "token=medlar"¦»])')})
        self.assertEqual(['aws_vpc.a["token=(hidden)"]'], [each["address"] for each in found["changes"]])

    def test_as_the_cause_of_a_change(self):
        text = block('variable "db_password"') + block("terraform_data.a", "triggers_replace = var.db_password")
        unit = {"app/terragrunt.hcl": 'inputs = { db_password = get_env("DB_PASS") }\n'}
        for line, more in (("env = { DB_PASS", unit), ("env = { TF_VAR_db_password", {}), ("vars = { db_password", {})):
            found = self.answer({"app/main.tf": text, **more, **settings(line + ' = "medlar«1¦2»" }')})
            self.assertEqual((["replace"], False), ([each["action"] for each in found["changes"]], "medlar" in json.dumps(found)))


class TerragruntIsReadAsItReadsItself(Checked):
    """The expectations are what Terragrunt 1.0 did with these files."""

    def test_an_excluded_unit_takes_along_only_those_that_it_names(self):
        for condition, excluded in (("true", ["bench", "lab"]), ('"true"', ["bench", "lab"]), ("false", None)):
            exclude = block("exclude", f"if = {condition}", 'actions = ["APPLY"]', "exclude_dependencies = true")
            self.files({f"{name}/main.tf": block("terraform_data.a") for name in ("deep", "bench", "lab")})
            self.files({"deep/terragrunt.hcl": "", "bench/terragrunt.hcl": block("dependencies", 'paths = ["../deep"]'),
                        "lab/terragrunt.hcl": block("dependencies", 'paths = ["../bench"]') + exclude})
            self.assertEqual(excluded, json.loads(self.done("order", "-json")).get("excluded"), condition)
