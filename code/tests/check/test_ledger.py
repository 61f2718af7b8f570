"""Each changed file ends in one account, and an answer is complete only if none is open."""
import json
import shutil

from native import Committed, block
from support import run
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
