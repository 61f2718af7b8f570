"""Each changed file ends in one account, and an answer is complete only if none is open.

review -since as a check that a team requires: every touched stack is compared, or named.
What was not read is not checked.
"""
import json
import os
import random
import re
import shutil
from unittest import mock

from native import Committed, Edited, block
from stacks.fetching import WithLibrary
from support import main, run, sampled

from tables import Checked

STACK = block('variable "cidr"') + block("aws_vpc.a", "cidr_block = var.cidr")
APP = {"app/main.tf": STACK, "app/prod.tfvars": "cidr = 1", "other/main.tf": block("x_y.a")}


class EachFileHasAnAccount(Checked):

    def accounts(self, texts):
        found = self.answer({**APP, **texts})
        self.assertEqual(found["complete"], all(each["account"] != "open" for each in found["files"]))
        return "; ".join(f"{each['file']} {each['account']}" for each in found["files"])

    def test_by_what_it_is_and_who_reads_it(self):
        self.agree("""
            app/more.tf  ->  app/more.tf compared
            app/notes.txt  ->  app/notes.txt unread
            README.md  ->  README.md unread
            modules/unused/main.tf  ->  modules/unused/main.tf compared
            stack.tm.hcl  ->  stack.tm.hcl open""", lambda name: self.accounts({name: "locals { a = «1¦2» }"}))

    def test_one_that_parses_the_same_has_none(self):
        for name in ("app/more.tf", "modules/unused/main.tf", "ci/prod.tfbackend", "stack.tm.hcl"):
            self.assertEqual("", self.accounts({name: "# «a¦b»"}))

    def test_the_settings_skip_what_no_run_reads(self):
        self.says(self.accounts({"drafts/main.tf": STACK + "locals { a = «1¦2» }", ".minigraph.hcl": 'skip = ["drafts"]'}), """
            drafts/main.tf skipped""")

    def test_a_skipped_file_that_a_run_reads_needs_evidence_like_any_other(self):
        settings = 'skip = ["vars"]\n' + block('environment "e"', 'stacks = ["app"]', 'var_files = ["vars/e.tfvars"]')
        self.says(self.accounts({"vars/e.tfvars": "cidr = «1¦2»\ncdir = «1¦2»", ".minigraph.hcl": settings}), """
            vars/e.tfvars open""")

    def test_to_list_a_file_is_not_to_read_it(self):
        self.says(self.accounts({"app/more.tf": block("x_y.b", 'for_each = fileset("${path.module}/units", "*/*.tf")'),
                                 "app/units/examples/main.tf": block('module "m"', 'source = "a/b/«c¦d»"')}),
                  "app/units/examples/main.tf open")

    def test_what_a_run_leaves_open_opens_only_the_files_behind_it(self):
        self.says(self.accounts({"app/more.tf": block("data.local_file.a", 'filename = "a.txt"') + "locals { a = «1¦2» }",
                                 "app/a.txt": "«a¦b»"}), "app/a.txt open; app/more.tf compared")

    def test_settings_that_no_run_reads_are_open_if_they_may_move_a_state(self):
        self.agree("""
            ci/dev.hcl; key = "«a¦b»"  ->  state ci/dev.hcl
            ci/dev.hcl; use_lockfile = «false¦true»  ->  nothing
            ci/new.tfbackend; «¦key = "new"»  ->  nothing
            ci/new.tfbackend; «¦key = "prod"»  ->  state ci/new.tfbackend
            web/backend.conf; server «a¦b»;  ->  nothing""", lambda row: self.outcome({
            **APP, "ci/prod.tfbackend": 'key = "prod"', **dict([row.split("; ")])}))

    def test_a_new_module_that_nobody_calls_has_no_objects(self):
        self.says(self.accounts({"modules/new/main.tf": f"«¦{STACK}»"}), "modules/new/main.tf unread")

    def test_json_and_the_option_all_show_the_runs(self):
        texts = {**APP, "app/prod.tfvars": "cidr = «1¦2»", "README.md": "«a¦b»"}
        self.assertEqual([{"file": "README.md", "account": "unread", "runs": []},
                          {"file": "app/prod.tfvars", "account": "compared",
                           "runs": [{"stack": "app", "environment": "prod.tfvars"}]}], self.answer(texts)["files"])
        self.assertNotIn("Changed files", self.compared(texts).out)
        self.assertIn("Changed files:\n  README.md: read by no stack\n  app/prod.tfvars: checked in app (prod)\n",
                      self.compared(texts, "-all").out.replace(self.path("new/"), ""))


class AFileOfVariablesCountsKeyByKey(Checked):

    def test_a_changed_key_that_no_compared_run_declares_is_open(self):
        self.says(self.left_out({**APP, "app/prod.tfvars": "cidr = 1\ncdir = «1¦2»"}), """
            app/prod.tfvars: It changes cdir, which no stack that is known to use it declares.""")
        self.says(self.outcome({**APP, "app/prod.tfvars": "cidr = «1¦2»\nstale = 1"}), "replace app prod.tfvars")

    def test_whatever_its_ending_is_if_it_sets_the_variables_of_a_stack(self):
        self.agree("""
            app/live.txt; cidr = «1¦2»  ->  unused-file app/live.txt
            app/LIVE.TFVARS; cidr = «1¦2»  ->  replace? app LIVE.TFVARS; possible-run app; unused-file app/LIVE.TFVARS
            vars/live.json; {"cidr": «1¦2»}  ->  unused-file vars/live.json
            app/package.json; {"cidr": «1¦2», "name": "a", "main": "b"}  ->  nothing
            app/setup.cfg; name = «1¦2»  ->  nothing""", lambda row: self.outcome({**APP, **dict([row.split("; ")])}))


class InGit(Committed):

    def test_a_submodule_whose_commits_are_not_both_here_is_open_whoever_uses_it(self):
        self.files({"config/a.txt": "a"})
        for words in ("init -q", "add -A", "commit -qm one"):
            self.git(f"-C config {words}")
        self.commit(APP)
        shutil.rmtree(self.path("config/.git"))
        self.git(f"update-index --cacheinfo 160000,{'1' * 40},config")
        _, answer = self.reviewed({})
        self.assertEqual([("submodule", "config")], [(each["kind"], each["address"]) for each in answer["not_compared"]])

    def test_nothing_is_sure_in_a_run_that_reads_from_it(self):
        self.files({"config/flag": "a"})
        for words in ("init -q", "add -A", "commit -qm one"):
            self.git(f"-C config {words}")
        self.commit({"main.tf": block("aws_vpc.a", 'cidr_block = fileexists("config/flag")')})
        shutil.rmtree(self.path("config/.git"))
        self.git(f"update-index --cacheinfo 160000,{'1' * 40},config")
        self.assertEqual([False], [each["sure"] for each in self.reviewed({})[1]["changes"]])

    def test_a_module_that_is_committed_in_a_folder_of_tools_counts(self):
        self.commit({"main.tf": block('module "m"', 'source = "./node_modules/m"'), "node_modules/m/main.tf": block("x_y.a")})
        self.assertEqual(["module.m.x_y.a"], self.reviewed({"node_modules/m/main.tf": ""})[1]["destroyed"])

    def test_inside_a_stack_the_variables_of_another_are_no_doubt(self):
        self.commit(APP)
        self.files({"app/prod.tfvars": "cidr = 2"})
        self.assertTrue(json.loads(run(self.path("other"), "review", "-json", "-since=HEAD").out)["complete"])

    def test_inside_a_copy_the_state_of_the_original_counts(self):
        text = block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "k"')) + block("x_y.a")
        self.commit({"staging/main.tf": text})
        self.files({"prod/main.tf": text})
        found = json.loads(run(self.path("prod"), "review", "-json", "-since=HEAD").out)
        self.assertEqual(["shared-state"], [each["rule"] for each in found["findings"]])


BUCKET = block("aws_s3_bucket.logs", 'bucket = "logs"')
OTHER = block("terraform_data.other")
DATABASES = block('variable "names"') + block("aws_db_instance.each", "for_each = toset(var.names)", "identifier = each.key")
REMOTE = block('module "store"', 'source = "example/store/aws"', 'version = "1.0.0"')


def backend(key):
    return block("terraform", block('backend "s3"', 'bucket = "states"', f'key = "{key}"'))


def needs(unit):
    return block("dependencies", f'paths = ["../{unit}"]')


class ADeletedDatabaseIsNeverPassedInSilence(Committed):

    def layouts(self, home, names):
        """Return ways in which a list of names reaches the stack in ``home``."""
        up, own = os.path.relpath(".", home), {f"{home}/main.tf": DATABASES}
        return [
            {f"{home}/main.tf": DATABASES.replace('"names" {', f'"names" {{\n  default = {names}')},
            *({**own, name: f"names = {names}"} for name in (
                f"{home}/terraform.tfvars", f"{home}/env/prod.tfvars", "shared/values/prod.tfvars")),
            {f"{home}/main.tf": DATABASES.replace("var.names", f'jsondecode(file("{up}/names.json"))'), "names.json": names},
            {f"{home}/main.tf": block('module "db"', f'source = "{up}/modules/db"', f"names = {names}"),
             "modules/db/main.tf": DATABASES},
            {f"{home}/main.tf": block('module "db"', 'source = "example/db/aws"', f"names = {names}")},
            {f"{home}/terragrunt.hcl": block("terraform", f'source = "{up}/modules/db"') + f"inputs = {{ names = {names} }}",
             "modules/db/main.tf": DATABASES}]

    def test_wherever_the_stack_lies_however_its_inputs_arrive_and_from_wherever_one_asks(self):
        chance, top = random.Random(40), self.directory
        for number in sampled(range(16), 4):
            self.directory = os.path.join(top, str(number))
            home = chance.choice([".", "live/db", "envs/test", "examples/db", ".infra", "modules/live", "net/inner"])
            before, after = (self.layouts(home, names)[number % 8] for names in ('["a", "orders"]', '["a"]'))
            self.commit({"net/main.tf": OTHER, **before})
            place = self.path(chance.choice([".", home, os.path.dirname(home)]))
            same = json.loads(run(place, "review", "-json", "-since=HEAD").out)
            self.files(after)
            edited = json.loads(run(place, "review", "-json", "-since=HEAD").out)
            with self.subTest(files=after, place=place):
                self.assertEqual([[], [], []], [same[key] for key in ("findings", "changes", "not_compared")])
                self.assertTrue("orders" in str(edited["findings"]) or edited["not_compared"])


class WhatGitCallsCleanIsNoChange(Committed):
    LISTED = block("aws_s3_bucket.each", 'for_each = toset(split("\\n", file("names.txt")))')

    def test_both_sides_get_the_line_ends_that_git_stores(self):
        self.commit({"main.tf": self.LISTED, "names.txt": "a\nb\n", ".gitattributes": "*.txt eol=crlf"})
        self.assertEqual(['aws_s3_bucket.each["b"]'], self.reviewed({"names.txt": "a\r\n"})[1]["destroyed"])

    def test_what_a_sparse_checkout_leaves_out_is_not_deleted(self):
        self.commit({"app/main.tf": OTHER, "db/main.tf": BUCKET})
        self.commit({"db/main.tf": BUCKET + OTHER})
        self.git("sparse-checkout set app")
        changes = json.loads(self.done("review", "-json", "-since=HEAD~1"))["changes"]
        self.assertEqual([("db", "create")], [(each["stack"], each["action"]) for each in changes])

    def test_a_link_leads_where_it_led_in_its_revision(self):
        os.symlink("modules/one", self.path("current"))
        self.commit({"main.tf": block('module "m"', 'source = "./current"'),
                     "modules/one/a.tf": BUCKET, "modules/two/b.tf": OTHER})
        os.remove(self.path("current"))
        os.symlink("modules/two", self.path("current"))
        self.assertEqual(["module.m.aws_s3_bucket.logs"], self.reviewed({})[1]["destroyed"])

    def test_a_module_behind_a_link_finds_its_sibling_where_it_really_is(self):
        self.files({"app/main.tf": block('module "m"', 'source = "./service"'), "modules/disk/main.tf": BUCKET,
                    "modules/service/main.tf": block('module "disk"', 'source = "../disk"')})
        os.symlink("../modules/service", self.path("app/service"))
        self.commit({})
        _, answer = self.reviewed({"modules/disk/main.tf": OTHER})
        self.assertEqual(["module.m.module.disk.aws_s3_bucket.logs"], answer["destroyed"])

    def test_a_submodule_is_read_at_its_old_commit_or_named(self):
        self.files({"m/main.tf": BUCKET})
        for words in ("init -q", "add -A", "commit -qm one"):
            self.git(f"-C m {words}")
        self.commit({"main.tf": block('module "m"', 'source = "./m"'), ".gitmodules": ""})
        self.assertEqual(["module.m.aws_s3_bucket.logs"], self.reviewed({"m/main.tf": OTHER})[1]["destroyed"])
        shutil.rmtree(self.path("m"))
        os.mkdir(self.path("m"))
        self.git(f"update-index --cacheinfo 160000,{'1' * 40},m")
        status, answer = self.reviewed({"more.tf": block('module "n"', 'source = "./m"')})
        self.assertEqual((3, ["m"]), (status, [each["address"] for each in answer["not_compared"]]))

    def test_git_is_started_as_often_for_many_files_as_for_one(self):
        self.commit({f"{number}.tf": block(f"x_y.n{number}") for number in range(9)})
        starts = []
        for count in (1, 9):
            with mock.patch("main.started_git", wraps=main.started_git) as started:
                self.reviewed({f"{number}.tf": "" for number in range(count)})
            starts.append(started.call_count)
        self.assertEqual(starts[0], starts[1])

    def test_the_hook_sees_the_index_and_not_the_work_tree(self):
        self.commit({"modules/m/main.tf": BUCKET, "app/main.tf": OTHER})
        self.files({"modules/m/main.tf": BUCKET.replace('" "logs"', '" "archive"')})
        self.git("add -A")
        os.environ["PRE_COMMIT"] = "1"
        untracked = {"modules/m/moved.tf": block("moved", "from = aws_s3_bucket.logs", "to = aws_s3_bucket.archive")}
        self.assertEqual(["renamed"], [rule for rule, _ in self.found(untracked, "modules/m/main.tf", "app/main.tf")])

    def test_a_chosen_file_of_variables_has_its_old_content_under_any_name(self):
        self.commit({"db/main.tf": DATABASES, "prod.vars": 'names = ["a"]'})
        for name in ("prod.vars", self.path("prod.vars")):
            self.assertEqual(2, self.reviewed({"prod.vars": "names = []"}, f"-var-file={name}")[0])
        self.assertIn("lacks this file", str(self.reviewed({"new.tfvars": "names = []"}, "-var-file=new.tfvars")))


class ItListsWhatIsDestroyed(Committed):

    def test_with_the_stack_and_the_file_of_variables_and_without_failing(self):
        self.commit({"app/main.tf": DATABASES.replace("aws_db_instance", "aws_vpc"), "app/prod.tfvars": 'names = ["a", "b"]',
                     "app/test.tfvars": 'names = ["b"]', "gone/main.tf": BUCKET, "store/a.tf": OTHER, "store/b.tf": REMOTE})
        self.git("rm -rq gone store/b.tf")
        self.files({"app/prod.tfvars": 'names = ["a"]'})
        self.assertEqual("""\
This change is only partly checked without -get: module.store is removed.
Incomplete: 1 part is not checked.

Not known:
risk (module-to-fetch): module.store in store: It is destroyed, and only its files would tell whether it holds data.
  where:    module.store is removed from store/b.tf
  at stake: module.store in store
  -> Rerun with -get, which downloads modules with tofu or terraform.

Destroyed in app (prod):
  - aws_vpc.each["b"]: var.names: ["a","b"] is now ["a"] (app/prod.tfvars:1)

Destroyed in store:
  - module.store: no longer in store/b.tf

Removed, so these stay behind until somebody destroys them:
  1 object in gone

If this is intended:
  Accept a risk only if a real plan loses nothing that you need, and creates
    nothing that already exists.
  Add this to .minigraph.hcl, and put your reason in place of REASON:
  # minigraph:ignore rule=module-to-fetch stack=store block=module.store stakes=1:X:v8 REASON

1 risk in 3 touched stacks; 2 resources would be destroyed; 1 resource left
behind.
""".split(), re.sub(r"stakes=1:\w+", "stakes=1:X", self.done("review", "-since=HEAD", "-fail-on=fail")
                    .replace(f"{self.directory}/", "")).split())

    def test_the_last_block_of_a_stack_is_placed_in_the_file_that_held_it(self):
        self.commit({"db/a.tf": block('provider "aws"'), "db/storage.tf": BUCKET, "app/main.tf": OTHER})
        self.git("rm -q db/storage.tf")
        result, = json.loads(self.run_main("review", "-since=HEAD", "-format=sarif").out)["runs"][0]["results"]
        self.assertEqual({"artifactLocation": {"uri": "db/storage.tf"}, "region": {"startLine": 1}},
                         result["locations"][0]["physicalLocation"])

    def test_an_installed_module_stands_for_its_own_version_only(self):
        self.commit({"main.tf": REMOTE, ".gitignore": ".terraform", ".terraform/modules/s/main.tf": BUCKET})
        for key, text, told in (("store", REMOTE.replace("1.0", "2.0"), "(module-to-fetch): module.store: Its"),
                                ("files", REMOTE.replace('"store"', '"files"'), "from = module.store")):
            self.files({"main.tf": text,
                        ".terraform/modules/modules.json": {"Modules": [{"Key": key, "Dir": ".terraform/modules/s"}]}})
            self.assertIn(told, self.run_main("review", "-since=HEAD").out)


class ItNamesWhatItCannotCompare(Edited):

    def test_each_with_its_reason(self):
        for told, texts in {
            "module.store: Its source or version": REMOTE.replace("1.0.0", "«1¦2».0.0"),
            "module.m: The change reaches its input size": block('module "m"', 'source = "a/b/c"', "size = «1¦2»"),
            "The old revision has a file that cannot be read": BUCKET + "«{¦»",
            "The old revision has variables": {"main.tf": DATABASES, "terraform.tfvars": "names = [«¦]»"},
            "is too large": block("x_y.z", "count = «200000¦300000»"),
            "The backend of the stack changes": BUCKET + backend("«a¦b»"),
            "Its module is not downloaded": {"terragrunt.hcl": block("terraform", 'source = "git::x?ref=«1¦2»"')},
            "may be among the inputs": {"main.tf": DATABASES, "terragrunt.hcl": 'inputs = run_cmd("«a¦b»")'},
            "It may be destroyed": DATABASES.replace("var.names", "var.names«¦.some»"),
            "It may read a.txt": {
                "main.tf": block('variable "v"') + block("x_y.z", "text = file(var.v)"), "a.txt": "«1¦2»"},
            "modules/m: No root module": {"main.tf": OTHER, "modules/m/main.tf": f"«{BUCKET}¦»"},
        }.items():
            with self.subTest(told):
                self.assertIn(told, self.left_out(texts))


class OnlyNewProblemsFailIt(Committed):

    def test_an_error_of_validate(self):
        broken = block("x_y.a", "v = var.gone")
        self.commit({"main.tf": broken})
        self.assertEqual(0, self.reviewed({"main.tf": OTHER + broken})[0])
        self.done("order", "-since=HEAD")
        status, answer = self.reviewed({"more.tf": block("x_y.b", "v = local.gone")})
        self.assertEqual((1, [("invalid", "x_y.b")]), (status, [(each["rule"], each["address"]) for each in answer["findings"]]))
        self.assertIn("local.gone", self.refused("order", "-since=HEAD"))

    def test_what_a_syntax_error_was_hiding_is_not_new(self):
        self.commit({"a.tf": block("x_y.a", "v = var.gone"), "b.tf": "locals {"})
        self.assertEqual(0, self.reviewed({"b.tf": ""}, "-fail-on=fail")[0])

    def test_a_loop_of_moved_blocks(self):
        self.commit({"main.tf": block("x_y.b") + block("moved", "from = x_y.a", "to = x_y.b")})
        self.assertIn("loop", dict(self.found({"back.tf": block("moved", "from = x_y.b", "to = x_y.a")})))

    def test_a_loop_or_a_lost_dependency_between_stacks(self):
        self.commit({"a/terragrunt.hcl": needs("b"), "b/terragrunt.hcl": needs("a"), "lost/terragrunt.hcl": needs("nowhere"),
                     "c/terragrunt.hcl": needs("d"), "d/terragrunt.hcl": "", "d/main.tf": OTHER})
        for texts, status in (({"d/more.tf": BUCKET}, 0), ({"d/more.tf": "{"}, 1),
                              ({"d/more.tf": "", "d/terragrunt.hcl": needs("c")}, 1)):
            self.files(texts)
            for command in ("review", "order"):
                ran = self.run_main(command, "-since=HEAD")
                self.assertEqual((status, False), (ran.status, "nowhere" in ran.err + ran.out))


class ItsAdviceIsSafeToPaste(Edited):

    def test_keeping_the_object_comes_first_whatever_another_stack_imports(self):
        for name in ("logs", "other"):
            adopted = block("aws_s3_bucket.new") + block("import", "to = aws_s3_bucket.new", f'id = "{name}"')
            finding, = self.answer({"a/main.tf": f"«{BUCKET}¦»{OTHER}", "b/main.tf": f"«¦{adopted}»{OTHER}"})["findings"]
            self.assertRegex(finding["fix"], r"(?s)\ATo avoid that.*destroy = false.*true")

    def test_an_address_in_a_command_is_quoted(self):
        finding, = self.answer({"main.tf": DATABASES, "terraform.tfvars": "names = [«\"it's\"¦»]"})["findings"]
        self.assertIn("""state rm 'aws_db_instance.each["it'"'"'s"]'\n""", finding["fix"])


STACK_FILE = "live/terragrunt.stack.hcl"


def unit(name, *lines, label="a", source="../units/store", kind="unit"):
    return block(f'{kind} "{label}"', f'source = "{source}"', f'path = "{label}"', f"values = {{ name = {name} }}", *lines)


class FetchedUnits(WithLibrary):

    def test_get_brings_a_stack_its_units_and_their_modules(self):
        inner = block("terraform", f'source = "{self.url}//store?ref=v1.0.0"') + "inputs = { name = values.name }"
        self.release("v3.0.0", {"unit/terragrunt.hcl": inner,
                                "stack/terragrunt.stack.hcl": unit("values.name", source=f"{self.url}//unit?ref=v3.0.0")})
        for kind in ("unit", "stack"):
            found = self.got({STACK_FILE: unit('"«a¦b»"', source=f"{self.url}//{kind}?ref=v3.0.0", kind=kind)})
            self.assertEqual((["replace aws_s3_bucket.b"], []), found[:2])

    def test_a_failed_download_is_named(self):
        _, (reason,), _ = self.got({STACK_FILE: unit('"«a¦b»"', source=f"{self.url}//unit?ref=v9")})
        self.assertIn("could not be fetched", reason)
