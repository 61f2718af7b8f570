"""Consent is what the user has written. No default, leftover file or variable of the shell lets a loss pass in silence."""
import json
import os
import re
import shutil
import sys
import types
from functools import partial
from unittest import mock

from native import ROOT_MODULE, Committed, block
from support import sampled, unwrapped

BUCKET = block("aws_s3_bucket.a", 'bucket = "photos"')


class Changing(Committed):

    def status(self, files, *words):
        self.files(files)
        ran = self.run_main("review", "-since=HEAD", "-fail-on=risk", *words)
        self.report = unwrapped(ran.out)
        return ran.status


class ARemovedBlockWithoutADestroySetting(Changing):

    def removed(self, address, *lines):
        return {"main.tf": ROOT_MODULE + block("removed", f"from = {address}", *lines)}

    def test_stops_the_loss_of_data_or_of_a_protected_object_until_either_setting_is_written(self):
        for old, address, lifecycle in ((BUCKET, "aws_s3_bucket.a", ""), (BUCKET + "\n", "aws_s3_bucket.a", "lifecycle {}"),
                                        (block('module "m"', 'source = "./m"'), "module.m", ""),
                                        (block("aws_vpc.a", "lifecycle { prevent_destroy = true }"), "aws_vpc.a", "")):
            self.commit({"main.tf": ROOT_MODULE + old, "m/main.tf": BUCKET})
            self.assertEqual(2, self.status(self.removed(address, lifecycle)), address)
            self.assertRegex(self.report, "destroy = false } to keep the object, or lifecycle { destroy = true")
            for setting, is_destroyed in (("false", False), ('"false"', False), ("true", True), ('"true"', True)):
                status = self.status(self.removed(address, f"lifecycle {{ destroy = {setting} }}"))
                self.assertEqual((0, is_destroyed), (status, "Destroyed" in self.report), setting)

    def test_is_a_risk_for_a_type_that_may_hold_data_and_passes_for_one_that_holds_none(self):
        for kind, status in (("acme_store", 3), ("aws_iam_role", 0)):
            self.commit({"main.tf": ROOT_MODULE + block(f"{kind}.a")})
            self.assertEqual(status, self.status(self.removed(f"{kind}.a")))

    def test_is_not_taken_for_a_rename_which_would_need_a_moved_block_beside_it(self):
        self.commit({"main.tf": ROOT_MODULE + BUCKET})
        self.assertEqual(2, self.status({"main.tf": self.removed("aws_s3_bucket.a")["main.tf"] + BUCKET.replace('"a"', '"b"')}))
        self.assertNotIn(" moved ", self.report)

    def test_passes_if_the_lock_file_is_that_of_opentofu(self):
        for host, status in (("opentofu.org", 0), ("terraform.io", 2)):
            self.commit({"main.tf": ROOT_MODULE + BUCKET,
                         ".terraform.lock.hcl": block(f'provider "registry.{host}/hashicorp/aws"', 'version = "6.0.0"')})
            self.assertEqual(status, self.status(self.removed("aws_s3_bucket.a")))

    def test_passes_with_a_plan_that_forgets_the_object_and_not_with_one_that_destroys_it(self):
        self.commit({"main.tf": ROOT_MODULE + BUCKET, ".gitignore": "plan.json\n"})
        for host, action, status in (("opentofu.org", "forget", 0), ("terraform.io", "delete", 2)):
            change = {"address": "aws_s3_bucket.a", "mode": "managed", "type": "aws_s3_bucket", "name": "a",
                      "provider_name": f"registry.{host}/hashicorp/aws",
                      "change": {"actions": [action], "before": {"bucket": "photos"}, "after": None}}
            plan = json.dumps({"format_version": "1.2", "terraform_version": "1.11.5", "resource_changes": [change],
                               "configuration": {"root_module": {}}})
            self.assertEqual(status, self.status({**self.removed("aws_s3_bucket.a"), "plan.json": plan},
                                                 "-plan=" + self.path("plan.json")))


class TwinsAmongTfvarsFiles(Changing):

    CODE = ROOT_MODULE + block('variable "name"', 'default = "none"') + block('variable "tag"', 'default = ""') + block(
        "aws_s3_bucket.a", "bucket = var.name", "tags = { a = var.tag }")
    TWINS = (("us-to-eu.tfvars", "eu-to-us.tfvars"), ("env/prod.tfvars", "env/prod_.tfvars"),
             ("a-b-c.tfvars", "b-c-a.tfvars", "c-a-b.tfvars"), ("prod.tfvars", "prod.tfvars.json"))

    def values(self, file, **values):
        return {file: json.dumps(values) if file.endswith("json") else "".join(f'{name} = "{values[name]}"\n' for name in values)}

    def begin(self, twins):
        self.setUp()
        self.commit({"main.tf": self.CODE, **{file: self.values(file, name="same")[file] for file in twins}})

    def test_a_loss_in_each_of_them_stops_and_a_harmless_edit_passes(self):
        for twins in sampled(self.TWINS, 2):
            self.begin(twins)
            for file in twins:
                self.assertIn(self.status(self.values(file, name="other")), (2, 3), file)
                self.assertEqual(0, self.status(self.values(file, name="same", tag="new")), file)
                self.git("checkout .")

    def test_a_value_that_one_of_them_drops_is_not_taken_from_the_other(self):
        for twins in self.TWINS[:3]:
            self.begin(twins)
            self.assertIn(self.status(self.values(twins[0], tag="")), (2, 3), twins)

    def test_nor_is_a_value_that_one_of_them_copies_from_the_other(self):
        for first, second in (self.TWINS[0], self.TWINS[0][::-1], self.TWINS[1]):
            self.setUp()
            self.commit({"main.tf": self.CODE, **self.values(first, name="same"), **self.values(second, tag="")})
            self.assertIn(self.status(self.values(second, tag="", name="same")), (2, 3), second)

    def test_nor_is_an_edit_hidden_by_a_backup_that_is_made_for_it(self):
        self.begin(["prod.tfvars"])
        self.assertIn(self.status({**self.values("prod_.tfvars", name="same"), **self.values("prod.tfvars", name="other")}),
                      (2, 3))

    def test_a_sure_loss_in_one_stays_whatever_is_edited_in_the_other(self):
        for lost, other in (self.TWINS[0], self.TWINS[0][::-1]):
            self.begin(self.TWINS[0])
            self.commit({**self.values(lost, name="same", tag="a"), **self.values(other, name="same", tag="a")})
            status = self.status({**self.values(lost, name="other", tag="a"), **self.values(other, name="same", tag="b")})
            self.assertEqual(2 if lost == "us-to-eu.tfvars" else 3, status)

    def test_an_edit_that_no_twin_hides_is_reported_once_for_the_environment_of_both(self):
        for edit in (self.values("us-to-eu.tfvars", name="other"), {"main.tf": self.CODE.replace("= var.name", '= "fixed"')}):
            self.begin(self.TWINS[0])
            _, answer = self.reviewed(edit)
            self.assertEqual([("lost", "eu-to-us.tfvars")],
                             [(each["harm"], each["environment"]) for each in answer["stakes"] if each["environment"]])

    def test_but_a_value_may_move_between_the_two_formats_of_one_name(self):
        self.commit({"main.tf": self.CODE, **self.values("prod.tfvars", name="shop", tag="a"),
                     **self.values("prod.tfvars.json", tag="a")})
        self.assertEqual(
            0, self.status({**self.values("prod.tfvars", tag="a"), **self.values("prod.tfvars.json", name="shop", tag="a")}))

    def test_the_hidden_files_of_macos_and_emacs_are_none(self):
        for hidden in ("._prod.tfvars", "env/.#prod.tfvars", "env/._prod.tfvars.json"):
            file = hidden.replace("._", "").replace(".#", "")
            self.begin([file])
            self.commit({".gitignore": ".[_#]*\n", hidden: "\0\5Mac OS X"})
            self.assertEqual(2, self.status(self.values(file, name="other")), hidden)
            self.assertEqual(0, self.status(self.values(file, name="same", tag="new")), hidden)


class AGeneratedTerragruntStack(Changing):

    STACK = block('unit "db"', 'source = "../units/db"', 'path = "db"', 'values = { name = "%s" }')
    SOURCE = 'terraform { source = "${get_repo_root()}/modules/db" }\n'
    CODE = block('variable "name"') + block("aws_s3_bucket.a", "bucket = %s")
    OWN = {"live/terragrunt.stack.hcl": STACK % "shop", "units/db/terragrunt.hcl": "inputs = { name = values.name }\n",
           "units/db/main.tf": CODE % "var.name"}
    CALLING = {"live/terragrunt.stack.hcl": STACK % "shop",
               "units/db/terragrunt.hcl": SOURCE + "inputs = { name = values.name }\n",
               "modules/db/main.tf": CODE % "var.name"}

    def statuses(self, files):
        """Return the exit codes in a clean clone, with a copy of the old revision, and with one of the new."""
        found = []
        for copied in (None, 1, 2):
            self.setUp()
            for side in (1, 2):
                chosen = partial(re.sub, "«(.*?)¦(.*?)»", rf"\{side}")
                self.files({chosen(path): chosen(text) for path, text in files.items()})
                if side == 1:
                    self.commit({".gitignore": ".terragrunt-stack\n"})
                if side == copied:
                    shutil.copytree(self.path("units/db"), self.path("live/.terragrunt-stack/db"))
            found.append(self.status({}))
        return found

    def test_a_loss_in_the_code_of_a_template_is_sure_with_any_copy(self):
        for files in ({**self.OWN, "units/db/main.tf": self.CODE % '"«a¦b»"'},
                      {**self.OWN, "units/db/main.tf": self.CODE % 'file("${path.module}/n.txt")', "units/db/n.txt": "«a¦b»"},
                      {**self.CALLING, "modules/db/main.tf": self.CODE % '"fixed"',
                       "live/terragrunt.stack.hcl": self.STACK % "«a¦b»",
                       "units/db/extra.tf": block("aws_dynamodb_table.a", "name = var.name")}):
            self.assertEqual([2, 2, 2], self.statuses(files))

    def test_an_edit_of_what_the_unit_reads_in_its_copy_stops(self):
        reading = self.SOURCE + "inputs = %s\n"
        for files in sampled(({**self.OWN, "units/db/terraform.tfvars": 'name = "«a¦b»"\n'},
                              {**self.OWN, "units/db/a.auto.tfvars.json": '{"name": "«a¦b»"}'},
                              {**self.CALLING, "units/db/terragrunt.hcl":
                                   reading % 'yamldecode(file("${get_terragrunt_dir()}/n.yaml"))',
                               "units/db/n.yaml": "name: «a¦b»\n"},
                              {**self.CALLING, "units/db/terragrunt.hcl": reading % 'read_terragrunt_config("n.hcl").locals',
                               "units/db/n.hcl": 'locals { name = "«a¦b»" }\n'},
                              {**self.CALLING, "modules/db/main.tf": self.CODE % 'file("${path.module}/n.txt")',
                               "units/db/n.txt": "«a¦b»"},
                              {**self.CALLING, "units/db/extra.tf": block("aws_iam_role.a", 'description = "«a¦b»"')}), 2):
            self.assertNotIn(0, self.statuses(files), files)

    def test_a_new_tfvars_file_counts_although_an_old_copy_lacks_it(self):
        self.assertEqual([3, 2, 3], self.statuses({**self.OWN, "units/db/«none.txt¦terraform.tfvars»": 'name = "other"\n'}))

    def test_a_file_that_is_committed_in_the_generated_folder_counts(self):
        copy = "live/.terragrunt-stack/db/"
        for unit, file, text in ((self.OWN, "main.tf", self.CODE),
                                 (self.OWN, "extra.tf", block("aws_s3_bucket.b", "bucket = %s")),
                                 (self.CALLING, "extra.tf", block("aws_s3_bucket.b", "bucket = %s"))):
            self.setUp()
            self.commit({**unit, copy + file: text % '"old"'})
            self.assertEqual(2, self.status({copy + file: text % '"new"'}), file)

    def test_so_does_a_committed_data_file_there(self):
        file = "live/.terragrunt-stack/db/n.txt"
        self.commit({**self.CALLING, "modules/db/main.tf": self.CODE % 'file("${path.module}/n.txt")', file: "old"})
        self.assertEqual(2, self.status({file: "new"}))

    def test_and_a_file_that_is_not_added_yet_to_a_unit_outside_of_that_folder(self):
        stack = self.STACK.replace('path = "db"', 'path = "db"\n  no_dot_terragrunt_stack = true') % "shop"
        self.commit({**self.CALLING, "live/terragrunt.stack.hcl": stack})
        self.assertEqual(2, self.status({"live/db/override.tf": block("aws_s3_bucket.a", 'bucket = "other"')}))

    def test_a_harmless_edit_that_is_committed_with_its_copy_passes(self):
        def both(tag):
            return {f"{folder}/{name}": text for folder in ("units/db", "live/.terragrunt-stack/db") for name, text in (
                ("terragrunt.hcl", self.OWN["units/db/terragrunt.hcl"]), ("terraform.tfvars", f'tag = "{tag}"\n'),
                ("main.tf", block('variable "tag"') + self.CODE % "var.name\n  tags = { a = var.tag }"))}
        self.commit({**self.OWN, **both("old")})
        self.assertEqual(0, self.status(both("new")))

    def test_the_ignore_comment_goes_into_the_template_where_it_counts(self):
        self.statuses({**self.OWN, "units/db/main.tf": self.CODE % '"«a¦b»"'})
        [finding] = self.reviewed({})[1]["findings"]
        self.assertEqual([self.path("units/db/main.tf")], [self.path(each["file"]) for each in finding["paste"]])

    def test_a_harmless_edit_passes_with_any_copy(self):
        tagged = self.CODE % "var.name\n  tags = { a = «1¦2» }"
        for files in ({**self.OWN, "units/db/main.tf": tagged}, {**self.CALLING, "modules/db/main.tf": tagged},
                      {**self.OWN, "units/db/README.md": "«one¦two»"}):
            self.assertEqual([0, 0, 0], self.statuses(files), files)


class ASecretWithAWriteOnlyValue(Changing):

    def deleted(self, kind, line):
        self.commit({"main.tf": ROOT_MODULE + block('variable "secret"') + block(f"{kind}.a", line)})
        return self.status({"main.tf": ROOT_MODULE + block('variable "secret"')})

    def test_holds_what_somebody_has_typed_in_over_a_placeholder(self):
        for kind, line in (("azurerm_key_vault_secret", 'value_wo = ""'), ("aws_ssm_parameter", 'value_wo = "CHANGE_ME"'),
                           ("aws_secretsmanager_secret_version", "secret_string_wo = jsonencode({})"),
                           ("google_secret_manager_secret_version", 'secret_data_wo = "placeholder"'),
                           ("vault_kv_secret_v2", 'data_json_wo = "{}"')):
            self.assertEqual(2, self.deleted(kind, line), kind)

    def test_holds_nothing_if_the_configuration_gives_the_value(self):
        for line in ("value_wo = var.secret", 'value = "placeholder"', "value = var.secret", "value_wo = null\nvalue = 1"):
            self.assertEqual(0, self.deleted("azurerm_key_vault_secret", line), line)


class APlanWhoseRefreshFindsAnObjectGone(Changing):

    def planned(self, old, new, table='name = "orders"'):
        def record(address, actions, before, after):
            kind, name = address.split(".")
            return {"address": address, "mode": "managed", "type": kind, "name": name,
                    "provider_name": "registry.terraform.io/hashicorp/aws",
                    "change": {"actions": actions, "before": before, "after": after}}
        orders, kept = {"name": "orders"}, {"id": "1"}
        plan = {"format_version": "1.2", "terraform_version": "1.11.5", "configuration": {"root_module": {"resources": [
                    {"address": f"{kind}.a", "mode": "managed", "type": kind, "name": "a", "expressions": expressions}
                    for kind,
                    expressions in (("aws_dynamodb_table", {"name": {"constant_value": "orders"}}), ("terraform_data", {}))]}},
                "resource_drift": [record("aws_dynamodb_table.a", ["delete"], orders, None)],
                "resource_changes": [record("aws_dynamodb_table.a", ["create"], None, orders),
                                     record("terraform_data.a", ["no-op"], kept, kept)]}
        self.commit({"main.tf": block('provider "aws"', old) + block("terraform_data.a") + block("aws_dynamodb_table.a", table),
                     ".gitignore": "plan.json\n"})
        text = block('provider "aws"', new) + block("terraform_data.a") + block("aws_dynamodb_table.a", 'name = "orders"')
        return self.status({"main.tf": text, "plan.json": json.dumps(plan)}, "-plan=" + self.path("plan.json"))

    def test_ends_no_risk_if_it_has_looked_in_another_account_or_region(self):
        for line in ('assume_role { role_arn = "arn:aws:iam::%s:role/ci" }', 'profile = "p%s"', 'region = "eu-west-%s"'):
            self.assertIn(self.planned(line % ("1" * 12), line % ("2" * 12)), (2, 3), line)
            self.assertIn("creates aws_dynamodb_table.a, which should exist", self.report)

    def test_counts_if_the_provider_is_the_same(self):
        self.planned('profile = "a"', 'profile = "a"', 'name = "sales"')
        self.assertIn("pass plan the root module", self.report)
        self.assertNotIn("which should exist", self.report)


class AFeatureFlagOfTheShell(Changing):

    FEATURE = block('feature "archive"', "default = true")
    CODE = block('variable "on"', "type = bool") + block("aws_s3_bucket.a", "count = var.on ? 1 : 0", 'bucket = "%s"')

    def renamed(self, unit, **shell):
        self.setUp()
        self.commit({"root.hcl": self.FEATURE, "app/terragrunt.hcl": unit, "app/main.tf": self.CODE % "old"})
        with mock.patch.dict(os.environ, shell):
            return self.status({"app/main.tf": self.CODE % "new"})

    def test_is_named_by_the_pass_that_rests_on_it(self):
        inputs = "inputs = { on = feature.archive.value }\n"
        for unit, name in ((self.FEATURE, "TG_FEATURE"), (self.FEATURE, "TERRAGRUNT_FEATURE"),
                           ('include { path = find_in_parent_folders("root.hcl") }\n', "TG_FEATURE")):
            self.assertEqual(2, self.renamed(unit + inputs))
            self.assertEqual(0, self.renamed(unit + inputs, **{name: "other=1,archive=false"}))
            self.assertIn(name, self.report)

    def test_also_if_the_unit_reads_it_from_another_file(self):
        unit = 'inputs = { on = read_terragrunt_config("../root.hcl").feature.archive.value }\n'
        self.assertEqual(0, self.renamed(unit, TG_FEATURE="archive=false"))
        self.assertIn("TG_FEATURE", self.report)

    def test_is_not_named_for_a_unit_without_features(self):
        self.assertEqual(0, self.renamed("inputs = { on = false }\n", TG_FEATURE="archive=false"))
        self.assertNotIn("TG_FEATURE", self.report)


class OnWindowsATfVarKeepsItsCase(Changing):

    def test_so_it_sets_its_variable_and_the_report_names_it(self):
        code = ROOT_MODULE + block('variable "Copies"', "default = 1") + block("aws_s3_bucket.a", "count = var.Copies",
                                                                               'bucket = "%s"')
        self.commit({"main.tf": code % "old"})
        for spelled, status in (("TF_VAR_Copies", 3), ("TF_VAR_copies", 2)):
            with mock.patch.dict(sys.modules, nt=types.SimpleNamespace(environ={spelled: "0"})), \
                    mock.patch.dict(os.environ, TF_VAR_COPIES="0"):
                self.assertEqual(status, self.status({"main.tf": code % "new"}))
            self.assertEqual(status == 3, spelled in self.report)


class UnderTfEncryption(Changing):

    def test_the_engine_writes_nothing_and_the_other_commands_work(self):
        self.root(block("terraform_data.a", 'input = "a secret"'))
        self.done("plan", "-out=p")
        before = self.names()
        with mock.patch.dict(os.environ, TF_ENCRYPTION="state { enforced = true }"):
            for words in (["plan", "-out=q"], ["apply"], ["apply", "p"], ["destroy"], ["refresh"]):
                self.assertIn("TF_ENCRYPTION", self.refused(*words))
            self.assertEqual(before, self.names())
            self.done("order")
            self.done("validate")
        with mock.patch.dict(os.environ, TF_ENCRYPTION=" "):
            self.done("apply")
