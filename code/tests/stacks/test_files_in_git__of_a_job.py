"""What a CI job writes into its checkout is no part of the change."""
import contextlib
import os
import re
import subprocess
from unittest import mock

from check.planning import LOWER, NAME, VALUES, VARIABLES, Planning, backend, shown
from native import ROOT_MODULE, block
from support import unwrapped


class InAJob(Planning):

    def job(self, files, *words):
        """Commit the edit, write some files as a job would, and return the whole report."""
        self.git("add -A")
        self.git("commit -qm change")
        self.files(files)
        told = "".join(self.run_main("review", "-since=HEAD^", "-committed", "-all", f"-format={form}", *words).out
                       for form in ("markdown", "json"))
        self.git("checkout -q .")
        self.git("clean -qffdx")
        return told

    def filled(self, name):
        return {name: self.text(name).replace("FILL", "hunter22")}


class OnlyCommitsAreCompared(InAJob):

    def test_a_filled_in_value_is_neither_an_edit_nor_shown(self):
        for name, value, files in (("app/main.tf", '"FILL"', {}), ("app/a.txt", 'file("a.txt")', {"app/a.txt": "FILL"}),
                                   ("app/terraform.tfvars", "var.owner", {"app/terraform.tfvars": 'owner = "FILL"'})):
            self.edit(f"{value}\nforce_destroy = «true¦false»", files=files)
            told = self.job(self.filled(name))
            self.assertIn("This change passes", told)
            self.assertNotIn("hunter22", told)

    def test_no_file_of_the_job_hides_a_loss(self):
        for files in ({"app/terraform.tfvars": 'owner = "a"'}, {"app/ci.auto.tfvars": 'owner = "c"'},
                      {"app/ci_override.tf": block("aws_s3_bucket.a", 'bucket = "c"')}):
            self.edit("var.owner", files={"app/terraform.tfvars": 'owner = "«a¦b»"'})
            self.assertIn("loses data", self.job(files), files)

    def test_a_module_that_a_script_has_fetched_counts_whether_git_ignores_it_or_not(self):
        module = block('variable "name"') + block("aws_s3_bucket.b", "bucket = var.name")
        for ignored in ("vendor\n", "other\n"):
            self.edit(NAME, block('module "m"', 'source = "../vendor/m"', 'name = "«a¦b»"'), {".gitignore": ignored})
            self.assertIn("loses data", self.job({"vendor/m/main.tf": module}))

    def test_a_copy_of_an_edited_file_has_that_edit(self):
        for tracked in ({}, {"app/a.txt": "none"}):
            self.edit('file("a.txt")', files={"config/prod.txt": "«a¦b»", **tracked})
            self.assertIn("loses data", self.job({"app/a.txt": "b"}))

    def test_a_tfvars_file_that_is_asked_for_by_name_is_in_both_revisions(self):
        settings = block('environment "a"', 'stacks = ["app"]', 'var_files = ["app/ci.tfvars"]')
        self.commit({".minigraph.hcl": settings})
        stack = ROOT_MODULE + VARIABLES + block("aws_s3_bucket.a", f"bucket = {NAME}")
        self.commit({"app/main.tf": stack})
        self.files({"app/main.tf": stack.replace("var.owner", "lower(var.owner)")})
        self.assertIn("This change passes", self.job({"app/ci.tfvars": 'owner = "a"\nstage = "b"'}))

    def test_a_backend_of_the_job_may_be_one_of_several(self):
        self.edit(files={"app/main.tf": block('provider "aws"') + VARIABLES + block("aws_s3_bucket.a", f"bucket = {LOWER}")})
        self.assertIn("others", self.job({"app/backend.tf": backend("a"), "a.json": shown("one")}, "-plan=."))

    def test_the_option_needs_a_revision(self):
        self.assertIn("-committed needs -since", self.refused("review", "-committed"))


class APlanOfFilledInFilesCounts(InAJob):

    def test_with_the_value_in_a_tfvars_file(self):
        self.edit(files={"app/terraform.tfvars": 'owner = "FILL"'})
        told = self.job({**self.filled("app/terraform.tfvars"), "a.json": shown("prod", owner="hunter22")}, "-plan=.")
        self.assertIn("This change passes", told)
        self.assertNotIn("hunter22", told)

    def test_or_in_the_code_and_its_loss_is_told_in_the_words_of_the_commit(self):
        self.edit('"FILL-«prod¦b»"', files={})
        plan = shown("prod", "hunter22-b", bucket={"constant_value": "hunter22-b"})
        plan["resource_changes"][0]["change"]["before"]["bucket"] = "hunter22-prod"
        told = self.job({**self.filled("app/main.tf"), "a.json": plan}, "-plan=.")
        self.assertRegex(told, r"(?s)loses data.*\| plan \|.*FILL-b")
        self.assertNotRegex(told, "hunter22|stands in")

    def test_but_not_if_the_job_has_undone_the_edit(self):
        self.edit(NAME, files={"app/terraform.tfvars": 'owner = "«acme¦b»"'})
        self.assertIn("loses data", self.job({"app/terraform.tfvars": 'owner = "acme"', "a.json": shown("prod")}, "-plan=."))

    def test_also_in_the_code(self):
        self.edit(files={})
        old = ROOT_MODULE + VARIABLES + block("aws_s3_bucket.a", 'bucket = "acme-prod"')
        plan = shown("prod", bucket={"constant_value": "acme-prod"})
        self.edit('«"acme-prod"¦"acme-${var.owner}"»', files={})
        self.assertNotIn("This change passes", self.job({"app/main.tf": old, "a.json": plan}, "-plan=."))


class ATfvarsFileInNoCommit(Planning):

    def test_hides_no_edit_from_a_check_with_plans(self):
        for name, text in (("ci.auto.tfvars", 'owner = "acme"'), ("ignored.auto.tfvars", 'owner = "acme"'),
                           ("terraform.tfvars.json", '{"owner": "acme"}')):
            self.edit(NAME, files={".gitignore": f"plans\nignored.*\n# {name}\n", "app/terraform.tfvars": 'owner = "«a¦b»"'})
            self.files({f"app/{name}": text})
            self.assertEqual("fail", self.with_plans(prod=shown("prod"))["verdict"], name)
            self.git("clean -qfdx")


class IgnoredTfvarsFilesStillNameEnvironments(InAJob):

    def with_ignored(self, layout):
        """Add lower() to a name that only staging spells with a capital. Git ignores both files."""
        stack = ROOT_MODULE + VARIABLES + block("aws_s3_bucket.a", f"bucket = {NAME}")
        self.commit({"app/main.tf": stack, ".gitignore": f"plans\n*.tfvars\n*.tfvars.json\n# {layout}\n"})
        self.files({"app/main.tf": stack.replace("var.owner", "lower(var.owner)")})
        text = '{{"owner": "{}", "stage": "{}"}}' if layout.endswith(".json") else 'owner = "{}"\nstage = "{}"'
        return {layout.format(stage): text.format(owner, stage) for owner, stage in (("acme", "prod"), ("Acme", "staging"))}

    def test_the_plan_of_prod_does_not_clear_a_loss_in_staging(self):
        for layout in ("app/{}.tfvars", "app/env/{}.tfvars.json", "app/env/{}/terraform.tfvars"):
            files = self.with_ignored(layout)
            self.files(files)
            self.assertEqual("risk", self.with_plans(prod=shown("prod"))["verdict"], layout)
            self.assertIn("may lose data", self.job({}, "-plan=plans"), layout)

    def test_an_environment_can_be_chosen_by_the_file_that_the_job_has_fetched(self):
        self.assertIn("This change passes", self.job(self.with_ignored("app/{}.tfvars"), "-environment=prod"))

    def test_nor_if_the_job_has_fetched_them_where_git_does_not_ignore_them(self):
        self.edit(files={})
        self.files({f"app/{name}.tfvars": f'stage = "{name}"' for name in ("prod", "staging")})
        self.assertEqual("risk", self.with_plans(prod=shown("prod"))["verdict"])
        self.assertEqual("pass", self.with_plans(prod=shown("prod"), staging=shown("staging"))["verdict"])

    def test_the_copy_of_a_planned_file_is_no_further_environment(self):
        self.edit()
        plans = {"a.json": shown(), "b.json": shown("prod")}
        self.assertIn("This change passes", self.job({"app/ci.tfvars": 'stage = "prod"', **plans}, "-plan=."))

    def test_nor_does_it_let_the_plan_of_dev_cover_the_stack(self):
        self.edit(files={"app/dev.tfvars": 'stage = "dev"'})
        self.assertIn("| others |", self.job({"app/ci.tfvars": 'stage = "dev"', "a.json": shown()}, "-plan=."))

    def test_such_a_file_does_not_hide_the_edit_of_a_committed_one(self):
        self.edit("var.owner", files={"app/terraform.tfvars": 'owner = "«a¦b»"'})
        self.assertNotIn("This change passes", self.job({"app/ci.tfvars": 'owner = "c"'}))


class AnUntrackedTfvarsFileIsAnEnvironmentOnlyIfItShowsOne(InAJob):

    def environments(self, written, *words, committed=()):
        self.setUp()
        more = block('variable "db_password"', 'default = ""')
        self.edit('"«a¦b»-${var.owner}"', more, files=dict(committed))
        told = self.job({f"app/{name}": text for name, text in written.items()}, *words)
        return " ".join(sorted({*re.findall(r'"environment": "([\w/]+)\.tfvars"', told)}))

    def test_a_password_shows_none(self):
        password = 'db_password = "x"'
        for written in ({"secrets.tfvars": password}, {"secrets.tfvars": password, "backend.tfvars": 'bucket = "b"'},
                        {"secrets.tfvars": password, "ci.tfvars": password}, {"prod/secrets.tfvars": password}):
            self.assertEqual("", self.environments(written), written)
        self.assertEqual("acme", self.environments({"secrets.tfvars": password},
                                                   committed={"app/acme.tfvars": f'owner = "a"\n{password}'}))

    def test_nor_does_a_lone_file_unless_it_is_named(self):
        written = {"globex.tfvars": 'owner = "g"'}
        self.assertEqual("", self.environments(written))
        self.assertEqual("globex", self.environments(written, "-environment=globex"))

    def test_a_stage_does(self):
        self.assertEqual("staging", self.environments({"staging.tfvars": 'owner = "g"'}))
        self.assertEqual("env/qa/terraform", self.environments({"env/qa/terraform.tfvars": 'owner = "g"'}))

    def test_so_does_a_sibling_that_sets_the_same_variable(self):
        self.assertEqual("acme globex", self.environments({"globex.tfvars": 'owner = "g"', "acme.tfvars": 'owner = "a"'}))
        self.assertEqual("acme/a globex/a", self.environments({"globex/a.tfvars": 'owner = "g"'},
                                                              committed={"app/acme/a.tfvars": 'owner = "a"'}))


class AVariableThatAnUnreadTfvarsFileSetsMayHaveAnyValue(InAJob):

    def report(self, name, written, variable="size", files=()):
        self.setUp()
        self.edit(name, block(f'variable "{variable}"', 'default = "a"'), files=dict(files))
        return self.job(written)

    def test_a_literal_in_its_place_is_a_risk_that_names_the_file_and_no_value(self):
        told = self.report('«var.size¦"a"»', {"app/globex.tfvars": 'size = "hunter22"'})
        self.assertIn("may lose data", told)
        self.assertIn("if app/globex.tfvars sets var.size", told)
        self.assertNotIn("hunter22", told)

    def test_also_if_the_variable_goes_with_its_last_use(self):
        self.edit('«var.size¦"a"»', "«" + block('variable "size"', 'default = "a"') + "¦»", files={})
        self.assertIn("may lose data", self.job({"app/globex.tfvars": 'size = "b"'}))

    def test_so_is_its_first_use(self):
        told = self.report('«"a"¦var.size»', {"app/vars/live.tfvars.json": '{"size": "b"}'})
        self.assertIn("may lose data", told)

    def test_the_file_outranks_a_committed_one(self):
        told = self.report('«var.size¦"c"»', {"globex.tfvars": 'size = "b"'}, files={"app/terraform.tfvars": 'size = "c"'})
        self.assertIn("may lose data", told)

    def test_the_name_of_a_password_proves_nothing(self):
        told = self.report('«var.token¦"a"»', {"app/secrets.tfvars": 'token = "b"'}, variable="token")
        self.assertIn("may lose data", told)

    def test_even_an_edit_that_changes_nothing_with_the_value_of_the_file_is_a_risk(self):
        for name in ("«var.size¦lower(var.size)»", "«var.size¦trimspace(var.size)»"):
            told = self.report(name, {"app/globex.tfvars": 'size = "hunter22"'})
            self.assertEqual((True, False), ("may lose data" in told, "hunter22" in told), name)

    def test_so_is_one_that_needs_the_values_of_two_files_together(self):
        self.edit('"b${«min(var.size, var.tier)¦1»}"',
                  "".join(block(f'variable "{each}"', "default = 1") for each in ("size", "tier")), files={})
        self.assertIn("may lose data", self.job({"app/globex.tfvars": "size = 2", "secrets.tfvars": "tier = 3"}))

    def test_the_file_of_another_stack_or_another_variable_changes_nothing(self):
        for written in ({"other/globex.tfvars": 'size = "b"'}, {"app/globex.tfvars": 'color = "b"'}):
            told = self.report('«var.size¦"a"»', written, files={"other/main.tf": ROOT_MODULE + block("aws_vpc.a")})
            self.assertIn("This change passes", told)

    def test_nor_does_an_example_or_a_file_of_a_downloaded_module(self):
        for name in ("app/example.tfvars", "app/.terraform/modules/m/live.tfvars", "app/examples/live.tfvars"):
            self.assertIn("This change passes", self.report('«var.size¦"a"»', {name: 'size = "b"'}), name)

    def test_nor_does_a_file_that_has_the_value_of_the_run(self):
        for name, default, written in (('«"a"¦var.size»', '"a"', '"a"'), ('«"a1"¦"a${var.size}"»', "1\ntype = number", '"1"')):
            self.setUp()
            self.edit(name, "«¦" + block('variable "size"', f"default = {default}") + "»", files={})
            self.assertIn("This change passes", self.job({"app/secrets.tfvars": f"size = {written}"}), name)

    def test_nor_does_any_file_once_the_environments_are_declared(self):
        files = {".minigraph.hcl": block('environment "dev"', 'stacks = ["app"]')}
        self.assertIn("This change passes", self.report('«var.size¦"a"»', {"app/globex.tfvars": 'size = "b"'}, files=files))

    def test_the_file_outranks_the_shell(self):
        with mock.patch.dict(os.environ, TF_VAR_size="a"):
            self.edit('«var.size¦"a"»', block('variable "size"'), files={})
            self.assertIn("may lose data", self.job({"app/globex.tfvars": 'size = "b"'}))

    def test_a_plan_settles_that_only_if_it_has_the_value_of_the_file(self):
        for owner, verdict in (('"acme"', "This change passes"), ('"globex"', "may lose data"), ("null", "may lose data")):
            self.setUp()
            stack = backend("a") + VARIABLES + block("aws_s3_bucket.a", 'bucket = "${«var.owner¦"acme"»}-${var.stage}"')
            self.edit(files={"app/main.tf": stack, **VALUES})
            plan = shown("one", bucket={"references": ["var.stage"]})
            self.assertIn(verdict, self.job({"app/ci.tfvars": f"owner = {owner}", "a.json": plan}, "-plan=."), owner)

    def fingerprints(self, name, written):
        return {*re.findall(r"stakes=[\w:,]+", self.report(name, written))}

    def test_a_loss_gets_another_fingerprint_only_if_the_variable_decides_it(self):
        for name, count in (('"«a¦b»"\ntags = { size = var.size }', 1), ('"«a¦b»-${var.size}"', 2)):
            found = self.fingerprints(name, {}) | self.fingerprints(name, {"app/secrets.tfvars": 'size = "b"'})
            self.assertEqual(count, len(found), name)

    def test_nor_does_the_risk_of_another_trial_get_one(self):
        more = block('variable "size"', "default = 1") + block('variable "token"', 'default = "a"')
        more += block("aws_s3_bucket.b", 'bucket = var.size > 3 ? "«large¦big»" : "small"')
        found = []
        for written in ({}, {"app/secrets.tfvars": 'token = "b"'}):
            self.setUp()
            self.edit('"«a¦b»"\ntags = { token = var.token }', more, files={})
            found.append({*re.findall(r"stakes=[\w:,]+", self.job(written))})
        self.assertEqual([2, found[0]], [len(found[0]), found[1]])


class AnEditOfAFileThatAnUnreadTfvarsFileChoosesIsARisk(InAJob):

    def report(self, path, default, written, files=()):
        self.setUp()
        files = {"app/a.txt": "a", "app/names/live.txt": "«b¦c»", **dict(files)}
        self.edit(f"file({path})", block('variable "choice"', f"default = {default}"), files)
        return self.job({"app/globex.tfvars": f"choice = {written}"})

    def test_by_its_whole_path(self):
        self.assertIn('"verdict": "risk"', self.report("var.choice", '"a.txt"', '"names/live.txt"'))

    def test_by_an_element_of_a_list(self):
        self.assertIn('"verdict": "risk"', self.report('"${var.choice[0]}.txt"', '["a"]', '["names/live"]'))

    def test_beside_the_environments_of_another_folder(self):
        files = {"app/envs/dev.tfvars": 'choice = "dev"', "app/names/dev.txt": "d"}
        self.assertIn('"verdict": "risk"', self.report('"names/${var.choice}.txt"', '"dev"', '"live"', files))

    def test_in_a_terragrunt_unit(self):
        files = {"app/terragrunt.hcl": 'inputs = { choice = "a.txt" }'}
        self.assertIn('"verdict": "risk"', self.report("var.choice", '"a.txt"', '"names/live.txt"', files))

    def test_but_not_if_it_chooses_another_file(self):
        self.assertIn("This change passes", self.report("var.choice", '"a.txt"', '"key.pem"'))
        self.assertIn("This change passes", self.report("var.choice[0]", '["a.txt"]', '["key.pem"]'))


class AnUnfinishedMergeIsCheckedAsItWouldBeCommitted(Planning):

    def merged(self, on_topic, into, on_main=None):
        """Let main add a bucket and topic edit one. Check a merge that is not committed."""
        self.commit({"main.tf": ROOT_MODULE + block("aws_s3_bucket.a", 'bucket = "a"')})
        self.git("branch -M main")
        self.git("checkout -qb topic")
        self.commit({"main.tf": ROOT_MODULE + block("aws_s3_bucket.a", *on_topic)})
        self.git("checkout -q main")
        self.commit(on_main or {"logs.tf": block("aws_s3_bucket.logs", 'bucket = "logs"')})
        self.git(f"checkout -q {into}")
        with contextlib.suppress(subprocess.CalledProcessError):
            self.git(f"merge --no-commit --no-ff {'main' if into == 'topic' else 'topic'}")

    def checked_merge(self, since="main..."):
        return self.run_main("review", f"-since={since}", "-committed")

    def test_what_main_has_added_is_no_loss(self):
        self.merged(['bucket = "a"', "force_destroy = true"], into="topic")
        self.assertEqual([0, 0], [self.checked_merge(each).status for each in ("main...", "main")])

    def test_the_loss_of_a_branch_counts_when_it_is_merged_into_main(self):
        self.merged(['bucket = "b"'], into="main")
        self.assertEqual([2, 2], [self.checked_merge(each).status for each in ("main...", "HEAD")])

    def test_the_id_of_a_commit_is_the_base_whichever_side_is_checked_out_and_however_the_branch_is_named(self):
        for name, into in (("develop", "main"), ("feature", "main"), ("develop", "topic")):
            self.setUp()
            self.merged(['bucket = "b"'], into)
            self.git(f"branch {name} topic")
            point = subprocess.check_output(["git", "-C", self.directory, "merge-base", "main", "topic"], text=True)
            self.assertEqual(2, self.checked_merge(point.strip()).status, (name, into))

    def test_what_the_job_edits_after_the_merge_does_not_count(self):
        self.merged(['bucket = "b"'], into="main")
        self.files({"main.tf": ROOT_MODULE + block("aws_s3_bucket.a", 'bucket = "a"')})
        self.assertEqual(2, self.checked_merge().status)

    def test_a_conflict_is_an_error(self):
        self.merged(['bucket = "b"'], "topic", {"main.tf": ROOT_MODULE + block("aws_s3_bucket.a", 'bucket = "c"')})
        self.assertIn("Resolve the conflicts in main.tf", unwrapped(self.refused("review", "-since=main...", "-committed")))
