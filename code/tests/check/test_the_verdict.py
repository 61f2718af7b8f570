"""A green check needs evidence, and a red one a reason.

Consent is what the user has written. No default, leftover file or variable of the shell lets a loss pass in silence.
«OLD¦NEW» marks an edit.
"""
import inspect
import json
import os
import random
import re
import shutil
import sys
import types
from functools import partial
from unittest import mock

from native import ROOT_MODULE, Committed, Edited, block
from support import CODE, IS_WHOLE, main, run, sampled, unwrapped

BUCKET = block("aws_s3_bucket.a", 'bucket = "a"')


def remote(version):
    return block('module "m"', 'source = "acme/m/aws"', f'version = "{version}"')


class OneVerdict(Committed):

    def test_an_open_answer_says_so_first_and_stops(self):
        self.commit({"main.tf": remote("1.0.0")})
        status, answer = self.reviewed({"main.tf": remote("2.0.0")})
        self.assertEqual((3, False, 3), (status, answer["complete"], self.run_main("review", "-since=HEAD", "-strict").status))
        for words in ("review -since=HEAD", "review -since=HEAD -format=markdown", "diff"):
            text = self.run_main(*words.split()).out
            self.assertRegex(text, r"\A(.*\nIncomplete|### 🟡 )")
            self.assertNotIn("No findings", text)

    def verdicts(self):
        """Return the verdict of each command in each format."""
        signs = {"This change passes": "pass", "This change is only": "risk", "This change": "fail"}
        found = {json.loads(self.run_main(*words.split()).out)["verdict"] for words in (
            "review -since=HEAD -json", "diff -json", "graph -since=HEAD -format=json")}
        texts = [self.run_main(*words.split()).out for words in (
            "diff", "review -since=HEAD", "review -since=HEAD -format=markdown", "graph -since=HEAD -format=html")]
        texts.append(self.run_main("review", "-since=HEAD", "-format=sarif").err)
        found |= {next(word for sign, word in signs.items() if sign in text) for text in texts}
        return found | {{0: "pass", 3: "risk"}.get(self.run_main("review", "-since=HEAD", "-fail-on=risk").status, "fail")}

    def test_every_command_and_format_has_the_same_verdict(self):
        before = {"a/main.tf": BUCKET, "a/terragrunt.hcl": block("dependencies", 'paths = ["../b"]'),
                  "b/main.tf": remote("1.0.0"), "b/terragrunt.hcl": "inputs = {}"}
        self.commit(before)
        for name, text, verdict in sampled((("a/main.tf", BUCKET + block("terraform_data.a"), "pass"),
                                            ("b/main.tf", remote("2.0.0"), "risk"),
                                            ("a/main.tf", block("aws_s3_bucket.a", 'bucket = "b"'), "fail"),
                                            ("a/main.tf", block("aws_s3_bucket.a", "bucket = var.none"), "fail"),
                                            ("b/terragrunt.hcl", "inputs = {", "fail"),
                                            ("b/terragrunt.hcl", block("dependencies", 'paths = ["../a"]'), "fail")), 2):
            self.files({**before, name: text})
            self.assertEqual({verdict}, self.verdicts(), text)

    def test_a_plan_settles_its_own_stack_and_no_other(self):
        self.commit({"jobs/main.tf": block("terraform_data.a", "input = 1"), "store/main.tf": BUCKET})
        self.files({"jobs/main.tf": block("terraform_data.a", "input = 2")})
        self.assertEqual(0, run(self.path("jobs"), "plan", "-out=p").status)
        status, answer = self.reviewed({"store/main.tf": block("aws_s3_bucket.a", 'bucket = "b"')}, "-plan=jobs/p")
        self.assertEqual((2, [("jobs", "create"), ("store", "replace")]),
                         (status, [(each["stack"], each["action"]) for each in answer["changes"]]))
        self.assertIn("jobs", self.run_main("review", "-since=HEAD", "-plan=jobs/p", "-format=markdown").out)

    def test_a_plan_without_its_files_is_not_taken_for_a_removed_stack(self):
        self.commit({"jobs/main.tf": block("terraform_data.a"), "store/main.tf": BUCKET})
        change = {"actions": ["delete", "create"], "before": {"bucket": "a"}, "after": {"bucket": "b"}}
        named = {"address": "aws_s3_bucket.a", "mode": "managed", "type": "aws_s3_bucket", "name": "a"}
        plan = {"format_version": "1.2", "resource_changes": [{**named, "change": change}],
                "configuration": {"root_module": {"resources": [named]}}}
        self.files({"plan.json": json.dumps(plan)})
        ran = self.run_main("review", "-since=HEAD", "-plan=plan.json")
        self.assertEqual(2, ran.status)
        self.assertNotIn("behind", ran.out)

    def test_a_settled_one_passes_under_strict(self):
        self.commit({"main.tf": BUCKET})
        status, answer = self.reviewed({"main.tf": block("aws_s3_bucket.a", 'bucket = "a"', "tags = { a = 1 }")}, "-strict")
        self.assertEqual((0, True), (status, answer["complete"]))

    def test_a_destruction_that_is_only_a_may_leaves_it_open(self):
        self.commit({"main.tf": block('variable "v"') + block("aws_vpc.a", 'cidr_block = "10.0.0.0/8"')})
        _, answer = self.reviewed({"main.tf": block('variable "v"') + block("aws_vpc.a", "cidr_block = var.v")})
        self.assertEqual((["possible-loss"], False), ([each["kind"] for each in answer["not_compared"]], answer["complete"]))

    def test_a_review_of_the_files_is_open_if_it_lacks_a_module(self):
        self.root(remote("1.0.0"))
        self.assertEqual([0, 3], [self.run_main("review", *words).status for words in ([], ["-strict"])])

    def test_an_empty_revision_or_plan_is_refused(self):
        self.commit({"main.tf": BUCKET})
        for option in ("-since=", "-plan=", "-since=...", "-since=...HEAD", "-since=../base", "-since=HEAD..nowhere"):
            self.refused("review", option)

    def test_the_end_of_a_range_is_compared(self):
        self.commit({"main.tf": BUCKET})
        self.commit({"main.tf": block("aws_s3_bucket.a", 'bucket = "b"')})
        self.git("branch topic")
        self.git("checkout -q HEAD~1")
        self.assertEqual([2, 2], [self.run_main("review", f"-since=HEAD{dots}topic").status for dots in ("..", "...")])

    def test_an_error_in_the_text_of_a_plan_fails_but_an_exit_status_does_not(self):
        plan = "  # x_y.a will be created\n" + block('+ resource "x_y" "a"') + "Plan: 1 to add, 0 to change, 0 to destroy.\n"
        for line, told in (("│ Error: Cycle: x_y.a", (2, False)), ("##[error]Error: x", (2, False)),
                           ("::error::Terraform exited with code 1.", (2, False)),
                           ("Error: Process completed with exit code 2.", (0, True))):
            self.files({"main.tf": block("x_y.a"), "p": plan + line})
            ran = self.run_main("review", "-plan=p", "-json")
            self.assertEqual(told, (ran.status, json.loads(ran.out)["complete"]))

    def test_a_file_that_is_named_like_a_state_counts(self):
        self.commit({"s3.tfstate.tf": BUCKET})
        self.assertEqual(2, self.reviewed({"s3.tfstate.tf": block("aws_s3_bucket.a", 'bucket = "b"')})[0])

    def test_an_archive_that_is_larger_than_a_value_is_followed_by_its_checksum(self):
        def verdict(text, before, after):
            self.commit({"main.tf": text, "f.jar": before * 2000})
            self.files({"f.jar": after * 2000})
            with mock.patch.object(main, "MAX_VALUE_SIZE", 1000):
                return json.loads(self.run_main("review", "-since=HEAD", "-json").out)["verdict"]
        self.assertEqual("pass", verdict(block("aws_lambda_function.a", 'source_code_hash = filesha1("f.jar")'), "a", "b"))
        bucket = block("aws_s3_bucket.a", 'bucket = filemd5("f.jar")')
        self.assertEqual(["fail", "pass"], [verdict(bucket, "a", "b"), verdict(bucket, "c", "c")])
        self.assertEqual("risk", verdict(block("aws_s3_bucket.a", 'bucket = filebase64("f.jar")'), "d", "e"))


class NoChangeHasToBeShown(Edited):

    def test_an_object_that_reaches_a_limit_is_named(self):
        with mock.patch.object(main, "MAX_VALUE_SIZE", 1000):
            self.assertIn("aws_db_instance.a: Its comparison needs", self.left_out(
                block("aws_db_instance.a", 'db_name = "«a¦b»"', "tags = range(100)")))

    def test_a_download_counts_only_for_the_release_that_it_is(self):
        download = main.Download("d", "registry.opentofu.org/acme/m/aws", "1.4.2")
        self.assertEqual([True, True, False, False, False], [
            download.is_for("acme/m/aws", each) for each in ("~> 1.2", ">= 1, < 2", "2.0.0", "~> 1.3.0", "!= 1.4.2")])
        clone = main.Download("d", "git::ssh://git@github.com/a/b.git//c?ref=v1")
        self.assertEqual([True, False], [clone.is_for(f"git@github.com:a/b.git//c?ref={ref}", None) for ref in ("v1", "v2")])

    def test_a_stale_download_is_not_compared(self):
        listed = json.dumps({"Modules": [{"Key": "m", "Source": "acme/m/aws", "Version": "1.0.0", "Dir": ".terraform/m"}]})
        self.assertIn("module.m", self.left_out({
            "main.tf": remote("2.0.0").replace("}", 'v = "«a¦b»"\n}'), ".terraform/modules/modules.json": listed,
            ".terraform/m/main.tf": block('variable "v"')}))

    def test_a_template_that_breaks_the_plan_is_named(self):
        text = block("x_y.b") + block("aws_instance.a", 'user_data = templatefile("t", { id = x_y.b.id })')
        for template, told in (("«a¦»", "The file t is not there (main.tf:4)"),
                               ("${«id¦port»}", 'templatefile: vars has no key "port", which t uses'),
                               ("${id«}¦»", "has a syntax error")):
            self.assertIn(told, self.left_out({"main.tf": text, "t": template}))

    def test_so_is_one_that_calls_no_function_or_is_in_another_encoding(self):
        text = block("aws_instance.a", 'user_data = templatefile("t", {})')
        self.assertIn("nope()", self.left_out({"main.tf": text, "t": "${«upper¦nope»(1)}"}))
        self.files({"new/t": b"caf\xe9"})
        self.assertRegex(self.done("diff", "old", "new"), r"is\s+not\s+UTF-8")

    def test_blocks_that_the_real_tools_refuse_are_named(self):
        def moved(old, new):
            return block("moved", f"from = {old}", f"to = {new}")
        for added, told in ((moved("x_y.b", "x_y.a") + moved("x_y.c", "x_y.a"), "Two moved blocks"),
                            (block("removed", "from = x_y.a"), "still declared"),
                            (block("x_y.b", "for_each = sensitive({ a = 1 })"), "is sensitive")):
            self.assertIn(told, self.left_out(block("x_y.a") + f"«¦{added}»"))
        self.assertIn("moved from the type x_y", self.left_out(block("«x_y¦x_z».a") + f"«¦{moved('x_y.a', 'x_z.a')}»"))

    def test_a_missing_file_counts_even_in_an_unused_local(self):
        self.assertIn("The file t", self.left_out({"main.tf": BUCKET + block("locals", 'a = file("t")'), "t": "«a¦»"}))

    def test_an_edit_behind_a_switch_is_named(self):
        text = block('variable "on"', "default = false") + block("aws_s3_bucket.a", "count = var.on ? 1 : 0", 'bucket = "«a¦b»"')
        self.assertIn("aws_s3_bucket.a: It may be lost if a caller sets var.on. Its bucket changes", self.left_out(text))
        text += ROOT_MODULE
        self.assertIn("It may be lost if var.on gets another value, such as from CI. Its bucket changes (main.tf:6).",
                      self.left_out(text))

    def test_a_new_major_release_of_a_provider_is_named(self):
        def needs(version):
            return BUCKET + block("terraform", block("required_providers", f'aws = {{ version = "{version}" }}'))
        lock = block('provider "registry.terraform.io/hashicorp/aws"', 'version = "«5.9¦6.1».0"')
        for files in (needs("~> «5¦6».0"), {"main.tf": BUCKET, ".terraform.lock.hcl": lock},
                      BUCKET + block('provider "aws"', 'version = "~> «5¦6».0"')):
            self.assertIn("The aws provider goes from version 5 to 6", self.left_out(files))
        self.assertIn("The aws provider may get another version", self.left_out(needs("~> 6.«1¦2»")))
        self.assertIn("No constraint keeps", self.left_out(f"«{needs('~> 5.0')}¦{BUCKET}»"))
        self.assertIn("goes from hashicorp/aws to other/aws", self.left_out(needs('6", source = "«hashicorp¦other»/aws')))

    def test_so_is_a_step_of_a_provider_below_version_1_that_starts_before_our_rules(self):
        def step(name, old, new):
            pinned = block("terraform", block("required_providers", f'{name} = {{ version = "«{old}¦{new}»" }}'))
            return self.left_out(pinned + block(f"{name}_user.a"))
        self.assertIn("The snowflake provider goes from version 0.71 to 0.94", step("snowflake", "0.71.0", "0.94.1"))
        self.assertIn("from version 0.71 to 0.72", step("snowflake", "~> 0.71.0", "~> 0.72.0"))
        self.assertIn("at version 0.71 any more", step("snowflake", "0.71.0", "~> 0.71"))
        self.assertNotIn("goes from", step("snowflake", "0.71.0", "0.71.2"))
        self.assertNotIn("goes from", step("proxmox", "0.60.0", "0.66.1"))
        self.assertNotIn("goes from", step("acme", "0.1.0", "0.2.0"))

    def test_the_files_of_a_tool_that_we_do_not_read_are_named(self):
        files = {"components/a/main.tf": BUCKET, "stacks/prod.yaml": "a: «1¦2»"}
        self.assertEqual("", self.left_out(files))
        self.assertIn("stacks/prod.yaml: It is for Atmos", self.left_out({**files, "atmos.yaml": "base_path: ."}))


def functions_between(first, last):
    """Return (owner, name) for each function and method between two banners."""
    lines = (CODE / "main.py").read_text(encoding="utf-8").splitlines()
    start, end = (next(at for at, line in enumerate(lines) if line.startswith(banner)) for banner in (first, last))
    owners = [main, *(each for each in vars(main).values() if isinstance(each, type) and each.__module__ == "main")]
    return [(owner, name) for owner in owners for name, each in vars(owner).items()
            if inspect.isfunction(each) and each.__module__ == "main"
            and start < inspect.unwrap(each).__code__.co_firstlineno < end]


class ABugIsNeverAValue(Edited):

    def test_wherever_it_is_planted_while_a_database_is_replaced(self):
        self.assertIn("replace module.db.a", self.forecast({
            "main.tf": block("aws_kms_key.k", 'key_usage = "«A¦B»"') + block('variable "v"', "default = 1")
            + block('module "db"', 'source = "./modules/db"', 'key = try(lookup(aws_kms_key.k, "arn"), var.v)')
            + block("x_y.z", 'v = lookup(module.db, "id")'),
            "modules/db/main.tf": block('variable "key"') + block('output "id"', "value = aws_db_instance.a[0].id")
            + block("aws_db_instance.a", "count = 1", 'kms_key_id = "${var.key}"', "tags = { a = [1] }")}))
        draw = random.Random(50)
        planted = functions_between("# === FORECAST", "# === RACES") + functions_between("# --- one stack in two", "# === LOGS")
        entered = set()  # a fault in any other function would never be raised
        sys.setprofile(lambda frame, *_: entered.add(frame.f_code))
        try:
            self.run_main("diff", "old", "new", "-json")
        finally:
            sys.setprofile(None)
        reached = 0
        for owner, name in sampled((each for each in planted if getattr(*each).__code__ in entered), 25):
            fault = draw.choice([KeyError, IndexError, ValueError, ZeroDivisionError, TypeError, AttributeError, OSError])
            with mock.patch.object(owner, name, side_effect=fault) as broken:
                try:
                    status = self.run_main("diff", "old", "new", "-json").status
                except Exception:
                    status = 1
            reached += broken.called
            self.assertFalse(broken.called and status == 0, f"{fault.__name__} in {name}")
        self.assertGreater(reached, 60 if IS_WHOLE else 15)


class TextStaysText(Edited):

    def test_secrets_in_scripts_and_entries_are_hidden(self):
        entries = '[{ key = "DB_PASSWORD", value = "horse«1¦2»" }]'
        for text in (block("x_y.a", r'script = "DB_PASSWORD=\"my horse«1¦2»\" run"'),
                     block("x_y.a", """script = "mysql --password 'horse«1¦2»'; DB_PASS='horse«1¦2»'\""""),
                     block("x_y.a", 'plaintext_value = "horse«1¦2»"'),
                     block("locals", f"all = {entries}") + block("x_y.a", "v = local.all[0].value"),
                     block("x_y.a", block("env", 'name = "n"', 'key = "TOKEN"', 'value = "horse«1¦2»"'))):
            out = self.compared(text).out
            self.assertEqual((True, False), ("x_y.a" in out, "horse" in out), out)

    def test_no_command_for_a_ci_runner_is_printed_and_json_keeps_its_meaning(self):
        text = block("x_y.a", 'v = "«a¦##[error] ##vso[task.x]»"')
        self.assertNotRegex(self.compared(text).out + self.compared(text, "-json").out, r"##(vso)?\[")
        self.assertIn("##[error] ##vso[task.x]", self.answer(text)["changes"][0]["cause"])
        self.assertEqual("a\n \\u003a:error::b", main.visible("a\n ::error::b"))


PHOTOS = block("aws_s3_bucket.a", 'bucket = "photos"')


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
        for old, address, lifecycle in ((PHOTOS, "aws_s3_bucket.a", ""), (PHOTOS + "\n", "aws_s3_bucket.a", "lifecycle {}"),
                                        (block('module "m"', 'source = "./m"'), "module.m", ""),
                                        (block("aws_vpc.a", "lifecycle { prevent_destroy = true }"), "aws_vpc.a", "")):
            self.commit({"main.tf": ROOT_MODULE + old, "m/main.tf": PHOTOS})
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
        self.commit({"main.tf": ROOT_MODULE + PHOTOS})
        self.assertEqual(2, self.status({"main.tf": self.removed("aws_s3_bucket.a")["main.tf"] + PHOTOS.replace('"a"', '"b"')}))
        self.assertNotIn(" moved ", self.report)

    def test_passes_if_the_lock_file_is_that_of_opentofu(self):
        for host, status in (("opentofu.org", 0), ("terraform.io", 2)):
            self.commit({"main.tf": ROOT_MODULE + PHOTOS,
                         ".terraform.lock.hcl": block(f'provider "registry.{host}/hashicorp/aws"', 'version = "6.0.0"')})
            self.assertEqual(status, self.status(self.removed("aws_s3_bucket.a")))

    def test_passes_with_a_plan_that_forgets_the_object_and_not_with_one_that_destroys_it(self):
        self.commit({"main.tf": ROOT_MODULE + PHOTOS, ".gitignore": "plan.json\n"})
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

    def test_may_have_a_placeholder_in_any_words(self):
        for kind, line in (("aws_ssm_parameter", 'value_wo = "set this in the console"'),
                           ("vault_kv_secret_v2", 'data_json_wo = jsonencode({ key = "ask the team" })'),
                           ("nomad_variable", 'items_wo = { key = "later" }'),
                           ("tfe_variable", 'sensitive = true\nvalue = "see the wiki"')):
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
