"""The check in the checkouts that teams have: partial clones, and modules that a script fetches."""
import os
import shutil
from pathlib import Path

from check.effects import BACKEND, bucket
from check.ways_out import Following
from native import Committed, block
from support import temporary_directory

CALL = block('module "m"', 'source = "./vendor/kit/store"', 'name = "«a¦b»"')
STORE = block('variable "name"') + bucket("var.name")


class InAPartialClone(Committed):

    def setUp(self):
        super().setUp()
        holder = temporary_directory()
        self.addCleanup(holder.cleanup)
        self.origin = Path(holder.name, "origin")
        self.commit({f"s{at}/main.tf": BACKEND + bucket(f'"b{at}"') for at in range(8)})
        self.commit({"s0/main.tf": BACKEND + bucket('"other"')})
        self.git("config uploadpack.allowFilter true")
        self.git("config uploadpack.allowAnySHA1InWant true")
        shutil.move(self.directory, self.origin)
        os.mkdir(self.directory)
        self.git(f"clone -q --filter=blob:none --sparse {self.origin.as_uri()} .")
        self.git("sparse-checkout set s0")

    def test_all_missing_settings_come_in_one_fetch_besides_that_of_the_diff(self):
        trace = self.origin.with_name("trace")
        os.environ["GIT_TRACE"] = str(trace)
        self.assertEqual(2, self.run_main("review", "-since=HEAD~1").status)
        self.assertIn(trace.read_text().count("built-in: git fetch "), (1, 2))

    def test_a_failed_fetch_is_an_error_with_the_file_and_no_comment_to_paste(self):
        shutil.rmtree(self.origin)
        ran = self.run_main("review", "-since=HEAD~1")
        self.assertEqual((1, ""), (ran.status, ran.out))
        self.assertRegex(ran.err, r"(?s)Git could not fetch s\d/main.tf.*partial clone.*does not appear")


class ModulesInAnIgnoredFolder(Following):

    def test_that_they_are_missing_is_said_first_and_once(self):
        self.change({"main.tf": CALL, ".gitignore": "/vendor/"})
        report = " ".join(self.run_main("review", "-since=HEAD").out.split())
        self.assertRegex(report, r"^This change is only partly checked: the modules in vendor are missing\.")
        self.assertEqual(1, report.count("The step that fetches it must run before minigraph"))

    def test_the_comment_for_a_loss_in_them_goes_into_this_repository(self):
        answer = self.change({"main.tf": CALL, ".gitignore": "/vendor/", "vendor/kit/store/main.tf": STORE})
        self.assertEqual({".minigraph.hcl"}, {Path(each["file"]).name for each in answer["findings"][0]["paste"]})
        self.assertEqual("pass", self.after(answer)["verdict"])

    def test_their_defaults_are_not_shown_but_make_no_for_each_sensitive(self):
        topics = block('variable "names"', "default = {}") + block("aws_sns_topic.t", "for_each = var.names")
        call = block('module "m"', 'source = "./vendor/kit"', "names = { «¦a = 1» }")
        answer = self.change({"main.tf": call, ".gitignore": "/vendor/", "vendor/kit/main.tf": topics})
        self.assertEqual("pass", answer["verdict"])


class AdviceThatHasBeenFollowed(Following):

    def test_new_environments_that_count_only_after_the_merge_are_not_asked_for_again(self):
        names = block("locals", 'names = { dev = "d", prod = "«a¦b»" }')
        self.change({"main.tf": block('variable "stage"') + names + bucket("local.names[var.stage]"),
                     "terraform.tfvars": 'stage = "dev"'})
        answer = self.asked({".minigraph.hcl": block('environment "dev"', 'stacks = ["."]')})
        self.assertRegex(answer["not_compared"][0]["fix"], "only once they are merged")
