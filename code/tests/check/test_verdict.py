"""A green check needs evidence, and a red one a reason. «OLD¦NEW» marks an edit."""
import inspect
import json
import random
import sys
from unittest import mock

from native import ROOT_MODULE, Committed, Edited, block
from support import CODE, IS_WHOLE, main, run, sampled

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
        self.assertIn("to the newest", self.left_out(f"«{needs('~> 5.0')}¦{BUCKET}»"))
        self.assertIn("goes from hashicorp/aws to other/aws", self.left_out(needs('6", source = "«hashicorp¦other»/aws')))

    def test_so_is_a_step_of_a_provider_below_version_1_that_starts_before_our_rules(self):
        def step(name, old, new):
            pinned = block("terraform", block("required_providers", f'{name} = {{ version = "«{old}¦{new}»" }}'))
            return self.left_out(pinned + block(f"{name}_user.a"))
        self.assertIn("The snowflake provider goes from version 0.71 to 0.94", step("snowflake", "0.71.0", "0.94.1"))
        self.assertIn("from version 0.71 to 0.72", step("snowflake", "~> 0.71.0", "~> 0.72.0"))
        self.assertIn("from version 0.71 to the newest", step("snowflake", "0.71.0", "~> 0.71"))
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
