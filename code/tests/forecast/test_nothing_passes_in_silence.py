"""An edit that can destroy something is forecast or named as not compared, and a guess is never sure."""
from native import Edited, block, moved


def database(*lines):
    return block("aws_db_instance.a", 'engine = "postgres"', *lines)


def backend(heading, *lines):
    return block("terraform", block(heading, *lines))


def missing(*lines):
    return block('module "m"', 'source = "example/store/aws"', *lines)


def unit(name):
    return {"mod/main.tf": block('variable "name"') + database("db_name = var.name"),
            "live/terragrunt.hcl": block("terraform", 'source = "../mod"') + f"inputs = {{ name = {name} }}\n"}


class WhatAMissingModuleGets(Edited):

    def test_an_empty_or_null_entry_counts_as_any_other(self):
        for line in ("dbs = { a = {}«, b = {}¦» }", "dbs = { a = null«, b = null¦» }", "«¦dbs = {}»"):
            self.assertIn("its input dbs", self.left_out(missing(line)), line)

    def test_it_may_read_any_data_file_of_its_stack(self):
        self.assertIn("may read data/a.yaml", self.left_out(
            {"main.tf": missing('config_dir = "data"'), "data/a.yaml": "«a: 1¦»"}))

    def test_the_region_of_its_provider_counts_but_other_settings_do_not(self):
        self.assertIn("provider configuration", self.left_out(missing() + block('provider "aws"', 'region = "us-«east¦west»-1"')))
        self.assertEqual("", self.left_out(missing() + block('provider "aws"', "max_retries = «1¦2»")))

    def test_only_the_providers_that_it_is_handed_count(self):
        call = missing("providers = { aws = aws.b }")
        for default, other, expected in (("«a¦b»", "c", False), ("a", "«b¦c»", True)):
            providers = block('provider "aws"', f'region = "{default}"')
            providers += block('provider "aws"', 'alias = "b"', f'region = "{other}"')
            self.assertEqual(expected, "provider" in self.left_out(call + providers))

    def test_a_tag_may_get_its_name_without_a_reference(self):
        self.assertEqual("", self.rules(missing('name = "shop"') + block(
            "aws_sns_topic.t", 'tags = { Env = «module.m.name¦"shop"» }')))

    def test_nobody_knows_whether_an_object_that_moves_into_it_finds_a_block(self):
        self.assertIn("aws_db_instance.a: It is moved into a module", self.left_out(
            f'«{database()}¦{missing()}{moved("aws_db_instance.a", "module.m.aws_db_instance.typo")}»'))


class AnotherState(Edited):

    def test_it_is_named_wherever_its_name_is_written(self):
        for texts in (
                {"main.tf": backend('backend "s3"', 'bucket = "b"') + database(), "backend.hcl": 'key = "«a¦b»"'},
                backend('backend "s3"', 'bucket = "b"', "key = local.key") + block("locals", 'key = "«a¦b»"') + database(),
                backend('backend "s3"', 'bucket = "b"', 'key = "k"', 'workspace_key_prefix = "«a¦b»"') + database(),
                backend("cloud", 'organization = "o"', block("workspaces", 'tags = ["«a¦b»"]')) + database()):
            self.assertIn("The backend of the stack changes", self.left_out(texts), texts)

    def test_another_lock_is_not_another_state(self):
        self.assertEqual("", self.left_out(
            backend('backend "s3"', 'bucket = "b"', 'key = "k"', "«¦use_lockfile = true»") + database()))

    def test_a_new_directory_surely_continues_an_old_one_only_if_the_files_give_both_the_same_state(self):
        text = backend('backend "s3"', 'bucket = "b"') + database('db_name = "NAME"')
        for old, new, expected in (('key = "a"', 'key = "a"', "replace a"), ('key = "a"', 'key = "b"', "create a, delete a"),
                                   ("", "", "replace? a")):
            self.assertEqual(expected, ", ".join(sorted(self.forecast({
                "other/main.tf": backend('backend "local"'), "prod/main.tf": f"«{text}¦»",
                "qa/main.tf": f"«¦{text.replace('NAME', 'other')}»",
                "prod/backend.hcl": f"«{old}¦»", "qa/backend.hcl": f"«¦{new}»"}).split(", "))))


class ValuesFromElsewhere(Edited):

    def test_a_file_that_only_terragrunt_can_read_is_named(self):
        self.assertIn("may read live/s.yaml", self.left_out(
            {**unit('yamldecode(sops_decrypt_file("s.yaml")).name'), "live/s.yaml": "«1¦2»"}))

    def test_another_variable_of_the_environment_is_named(self):
        self.assertIn("$NEW_NAME", self.left_out(unit('get_env("«OLD¦NEW»_NAME", "x")')))

    def test_the_script_of_an_external_data_source_is_named(self):
        self.assertIn("may read name.sh", self.left_out({
            "main.tf": block("data.external.k", 'program = ["sh", "name.sh"]') + database("db_name = data.external.k.result.n"),
            "name.sh": "«a¦b»"}))

    def test_a_stack_that_reads_a_changed_output_is_named(self):
        reader = block("data.terraform_remote_state.a", 'backend = "s3"', 'config = { bucket = "b", key = "k" }')
        for output, expected in (('value = "«x¦y»"', ": The output value n of the stack changes. That may affect b."),
                                 ('value = "x"\n«¦description = "A name"»', "")):
            self.assertEqual(expected, self.left_out({
                "a/main.tf": backend('backend "s3"', 'bucket = "b"', 'key = "k"') + block('output "n"', output),
                "b/main.tf": reader + database("db_name = data.terraform_remote_state.a.outputs.n")}))

    def test_another_alias_of_a_provider_may_be_another_account(self):
        self.assertEqual("replace? a", self.forecast(
            database("«¦provider = aws.b»") + block('provider "aws"', 'alias = "b"', 'profile = "b"')))

    def test_a_list_that_becomes_a_set_has_other_keys(self):
        self.assertIn("delete?", self.forecast(
            block('variable "v"', "type = «list¦set»(string)") + database("for_each = { for k, v in var.v : k => v }")))

    def test_a_type_without_a_row_may_mind_an_empty_entry(self):
        self.assertEqual("update? a", self.forecast(block("other_database.a", "x = { a = {}«, b = {}¦» }")))


class WhichFileOfVariablesIsUsed(Edited):

    def setUp(self):
        super().setUp()
        self.stack = {"main.tf": block('variable "name"') + database("db_name = var.name")}

    def test_a_first_such_file_may_belong_to_another_environment(self):
        self.assertEqual("replace? a", self.forecast(
            {**self.stack, "terraform.tfvars": 'name = "prod"', "staging.tfvars": '«¦name = "staging"»'}))

    def test_a_first_such_file_does_not_hide_what_happens_without_it(self):
        self.assertIn("data-loss", self.rules({
            "main.tf": block('variable "size"', "default = 1") + database('db_name = "«a¦b»"'), "dev.tfvars": "«¦size = 2»"}))

    def test_a_file_that_goes_while_another_comes_may_only_have_moved(self):
        self.assertIn("only if both use the same state", self.left_out(
            {**self.stack, "prod.tfvars": '«name = "prod"¦»', "env/live.tfvars": '«¦name = "prod"»'}))


class AsTheRealPlanHasIt(Edited):

    def test_a_moved_block_whose_source_is_still_declared_stops_the_plan(self):
        for old, new, count, expected in (("a", "b", "", True), ("a", "b", "count = 1", True), ("a", "b[0]", "", True),
                                          ("a", "a[0]", "count = 1", False), ("a[0]", "a", "", False), ("c", "b", "", False)):
            text = block("terraform_data.a", count) + f'«¦{moved(f"terraform_data.{old}", f"terraform_data.{new}")}»'
            self.assertEqual(expected, "still-declared" in self.rules(text), (old, new))

    def test_an_object_may_follow_its_module_into_an_instance(self):
        self.assertEqual("", self.rules({"m/main.tf": block("terraform_data.a"), "main.tf": block(
            'module "m"', 'source = "./m"', "«¦count = 1»")
            + "«¦" + moved("module.m.terraform_data.a", "module.m[0].terraform_data.a") + "»"}))

    def test_a_module_without_instances_declares_nothing(self):
        self.assertEqual("", self.rules({
            "m/main.tf": block("terraform_data.a") + f'«¦{moved("terraform_data.a", "terraform_data.b")}»',
            "main.tf": block('module "m"', 'source = "./m"', "count = 0")}))

    def test_the_default_namespace_may_be_written_out(self):
        self.assertEqual("", self.forecast(block("kubernetes_secret.a", block("metadata", '«¦namespace = "default"»'))))

    def test_the_random_types_tell_an_empty_text_from_none(self):
        self.assertEqual("replace a", self.forecast(block("random_id.a", "byte_length = 2", '«¦prefix = ""»')))

    def test_two_names_of_one_argument_are_the_same_argument(self):
        self.assertEqual("", self.forecast(block("random_password.a", "length = 8", "«number¦numeric» = false")))
        self.assertEqual("", self.forecast(block(
            "random_password.a", "number = «true¦false»", block("lifecycle", "ignore_changes = [number]"))))

    def test_the_new_id_of_terraform_data_is_not_null(self):
        self.assertEqual("replace a", self.forecast(block("terraform_data.a", "triggers_replace = «1¦2»") + block(
            "terraform_data.b", "triggers_replace = terraform_data.a.id != null")))

    def test_a_value_that_names_itself_gets_an_answer(self):
        self.assertIn("delete?", self.forecast(database("for_each = «{ a = 1 }¦each.value.names»")))


class ASecretStaysOutOfTheAnswer(Edited):

    def test_however_it_reaches_an_argument(self):
        secret = "hunter«2¦3»"
        for texts in (
                block('variable "password"', f'default = "{secret}"') + block("aws_instance.a", 'user_data = "${var.password}!"'),
                block('variable "token"', 'default = "hunter2"') + block("aws_instance.a", 'user_data = "${var.token} «1¦2»"'),
                block("terraform_data.a", f'for_each = {{ DB_PASSWORD = "{secret}" }}', "input = each.value"),
                {"main.tf": block("helm_release.a", 'values = [file("a.yaml")]'), "a.yaml": f"db:\n  password: {secret}"},
                block("terraform_data.a", f"input = \"'password': 'two {secret}'\""),
                block("kubernetes_secret.a", f'data = {{ x = "{secret}" }}')):
            printed = self.compared(texts).out
            self.assertIn("  ~ ", printed)
            self.assertNotIn("hunter", printed)
