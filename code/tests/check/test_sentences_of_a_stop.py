"""The check: a blocked author sees all that is destroyed, and is sent to the right place."""
import json
import re
import subprocess

from native import Committed, block
from support import run
from tables import Specs, planned

LOST = block("aws_s3_bucket.a", 'bucket = "«a¦b»"')
AT_RISK = block('variable "x"') + block("aws_s3_bucket.a", 'bucket = «"a"¦var.x»')
BACKEND = block("terraform", block('backend "s3"', 'bucket = "s"', 'key = "%s"'))


class Stops(Specs):

    def unfolded(self, texts):
        """Return what the comment shows before its first fold."""
        self.compared(texts, "-help")
        git = ["git", "-C", self.path("new"), "-c", "user.name=t", "-c", "user.email=t@example.com"]
        for words in (["init", "-q"], [f"--work-tree={self.path('old')}", "add", "-A"], ["commit", "-qm", "old"]):
            subprocess.run([*git, *words], check=True)
        comment = run(self.path("new"), "review", "-since=HEAD", "-format=markdown").out
        return comment.partition("<details>")[0].replace("`", "")


class AStopShowsWhatAPassWould(Stops):

    def test_the_machines_and_the_other_blocks_that_go(self):
        others = block("aws_instance.m", 'ami = "«a¦b»"') + f"«{block('aws_iam_role.r')}¦»"
        for cause in ("", LOST, AT_RISK):
            shown = self.unfolded(others + cause)
            self.assertIn("Machines destroyed or replaced: aws_instance.m.", shown)
            self.assertIn("- delete aws_iam_role.r", shown)
            self.assertNotIn("- replace aws_s3_bucket.a", shown, "its cause names that")
            self.assertIn("Machines destroyed or replaced: aws_instance.m.", self.compared(others + cause).out)

    def test_a_deleted_stack(self):
        for cause in (block("aws_vpc.a"), LOST, AT_RISK):
            files = {"old/main.tf": f"«{BACKEND % 'old'}{block('aws_db_instance.a')}¦»", "app/main.tf": BACKEND % "app" + cause}
            self.assertIn("1 object is left behind in old.", self.unfolded(files))


class ASourceWithoutAFolder(Stops):

    def unit(self, source, module):
        return {"live/terragrunt.hcl": block("terraform", f'source = "{source}"'), "modules/a/main.tf": module}

    def test_is_said_not_to_exist(self):
        for source in ("../«modules¦gone»/a", "../«modules¦gone»//a", "${get_terragrunt_dir()}/../«modules¦gone»/a"):
            shown = self.unfolded(self.unit(source, block("aws_vpc.a")))
            self.assertIn("names a folder that does not exist in the new revision. That is ../gone/a.", shown)
            self.assertNotIn("not downloaded", shown)

    def test_the_change_that_mends_it_is_a_risk_and_is_not_blamed_for_old_findings(self):
        race = block("aws_iam_role.r") + block("aws_iam_role_policy.p", "role = aws_iam_role.r.id") + block(
            "aws_eks_cluster.a", "role_arn = aws_iam_role.r.arn")
        found = self.answer(self.unit("../«gone¦modules»/a", race))
        self.assertEqual(("risk", []), (found["verdict"], found["findings"]))
        self.assertIn("does not exist in the old revision", found["not_compared"][0]["reason"])

    def test_but_for_a_cycle_that_it_adds_to_the_module(self):
        cycle = block("aws_vpc.a", "«¦tags = aws_vpc.b.tags»") + block("aws_vpc.b", "tags = aws_vpc.a.tags")
        self.assertEqual("loop", self.rules(self.unit("../«gone¦modules»/a", cycle)))


class AnArgumentThatAMajorUpgradeRenames(Stops):

    def verdict(self, version, *lines):
        pinned = block("required_providers", f'cloudflare = {{ source = "cloudflare/cloudflare", version = "{version}" }}')
        return self.answer(block("terraform", pinned) + block("cloudflare_zone.a", *lines))["verdict"]

    def test_is_no_sure_loss(self):
        self.assertEqual("risk", self.verdict("«4.52¦5.8».0", '«zone¦name» = "a.example"'))
        account = '«account_id = "1"¦account = { id = "1" }»'
        self.assertEqual("risk", self.verdict("«4.52¦5.8».0", '«zone¦name» = "a.example"', account))

    def test_but_another_value_is_and_so_is_another_argument_within_one_version(self):
        self.assertEqual("fail", self.verdict("«4.52¦5.8».0", '«zone = "a.example"¦name = "b.example"»'))
        self.assertEqual("fail", self.verdict("5.«7¦8».0", '«zone¦name» = "a.example"'))

    def test_two_switches_with_the_same_value_are_no_rename(self):
        text = block("terraform", block("required_providers", 'aws = { version = "~> «5¦6».0" }')) + block(
            "aws_db_instance.a", "«publicly_accessible¦storage_encrypted» = true")
        self.assertEqual("fail", self.answer(text)["verdict"])


class Advice(Stops):

    def test_to_skip_a_module_says_when_and_stands_before_the_folds(self):
        files = {"main.tf": BACKEND % "all" + block('module "m"', 'source = "./m"'), "m/main.tf": block('provider "aws"') + LOST}
        self.assertIn('If m is never applied on its own, add "m" to skip in .minigraph.hcl.', self.unfolded(files))

    def test_on_a_row_says_which_arguments_to_remove(self):
        told = " ".join(self.compared(block("acme_volume.a", 'name = "«a¦b»"')).out.split())
        self.assertIn('remove from "updates" each argument that forces a replacement', told)


class WithAPlan(Committed, Specs):

    def test_a_value_that_only_the_plan_has_is_hidden_but_not_called_sensitive(self):
        for lines, words in (([], "another value"), (["sensitive = true"], "another sensitive value")):
            self.root(block('variable "town"', 'default = "north"', *lines)
                      + block("local_file.a", 'filename = "${var.town}.txt"', 'content = "x"'))
            self.git("init -q")
            self.done("apply")
            self.done("plan", "-var=town=south", "-out=p")
            told = self.told("review", "-plan=p")
            self.assertIn(f"filename: {words}, from var.town", told)
            self.assertNotIn("south", told)

    def test_that_confirms_an_accepted_risk_the_report_says_so(self):
        old, new = (block('variable "x"') + "%s" + block("aws_s3_bucket.a", f"bucket = {name}") for name in ('"a"', "var.x"))
        self.commit({"main.tf": old % ""})
        self.root(new % "")
        comment = re.search("# minigraph:ignore.*", self.told("review", "-since=HEAD"))[0].replace("REASON", "Same name.")
        self.root(new % f"{comment}\n")
        self.assertEqual(0, self.run_main("review", "-since=HEAD", "-fail-on=risk").status)
        self.show_json(new, [planned("aws_s3_bucket.a", "delete create", {"bucket": "a"}, {"bucket": "b"}, "aws",
                                     replace_paths=[["bucket"]])], {}, variables={"x": {"value": "b"}})
        found = json.loads(self.run_main("review", "-since=HEAD", "-plan=p", "-json").out)
        self.assertRegex(found["findings"][0]["remark"], "accepts only a risk. A plan has confirmed that risk")


class ASuppressedFindingOfAUnit(Specs):

    def test_names_the_unit(self):
        self.files({".minigraph.hcl": 'rule "between-stacks" { enabled = false }', "live/app/main.tf": block("aws_vpc.a"),
                    "base/terragrunt.hcl": "", "base/main.tf": block("aws_vpc.a"),
                    "live/app/terragrunt.hcl": 'dependency "base" { config_path = "../typo" }'})
        self.assertRegex(self.told("review"), r"between-stacks: \S*live/app\n")
