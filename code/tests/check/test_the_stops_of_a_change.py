"""Every stop has a way out, and following it is safe.

A blocked author sees all that is destroyed, and is sent to the right place.
«OLD¦NEW» marks an edit.
"""
import json
import re
import subprocess
from pathlib import Path
from unittest import mock

from check.effects import BACKEND, bucket
from check.ways_out import CALL, LOSS, MAJOR, READER, REMOTE, STAGE, TWO, Following
from native import ROOT_MODULE, Committed, block
from support import run, sampled

from following import paste, stops_in
from tables import Specs, planned

STOPS = [
    {"app/main.tf": LOSS}, {"app/main.tf": MAJOR + bucket('"a"')}, {"app/main.tf": REMOTE},
    {"app/main.tf": STAGE + bucket('«"a"¦var.stage»')}, {"app/main.tf": block("acme_thing.a", "size = «1¦2»")},
    {"app/main.tf": BACKEND + f"«{bucket(1)}¦»"}, {"app/main.tf": BACKEND + f"«{block('acme_thing.a', 'size = 1')}¦»"},
    {"app/main.tf": BACKEND + block('output "o"', "value = «1¦2»"), "web/main.tf": READER},
    {"app/main.tf": STAGE + bucket("var.stage"), "deploy.sh": "export TF_VAR_stage=«a¦b»"},
    {"app/terragrunt.hcl": block("terraform", 'source = "tfr:///a/b/c?version=«1¦2».0.0"')},
    {"app/main.tf": block("aws_s3_bucket.«a¦b»", 'bucket = "a"')}, {"app/main.tf": bucket(1), "modules/unused/main.tf": LOSS},
    {"app/main.tf": CALL, "web/main.tf": CALL, "modules/m/main.tf": LOSS},
    {"app/main.tf.json": '{"resource": {"aws_s3_bucket": {"a": {"bucket": "«a¦b»"}}}}'},
    {"app/main.tf": bucket('"«a¦b»"', "tags = { size = lookup({ prod = 2 }, terraform.workspace, 1) }")}]


class AComment(Following):

    def test_each_stop_prints_one_that_makes_it_pass_in_plain_sight(self):
        for texts in sampled(STOPS, 4):
            answer = self.change(texts)
            self.assertNotEqual("pass", answer["verdict"], texts)
            for form in ("-no-color", "-format=markdown"):
                printed = self.run_main("review", "-since=HEAD", form).out
                for offers in stops_in(answer).values():
                    self.assertIn(offers[-1]["text"].split("\n")[0], printed)
            self.assertEqual("pass", self.after(answer)["verdict"], texts)
            comment = self.done("review", "-since=HEAD", "-format=markdown", "-fail-on=risk")
            self.assertRegex(comment.partition("<details")[0], "We have read the plan|A removed block")

    def test_it_holds_only_for_its_change_and_leaves_the_answer_incomplete(self):
        answer = self.change({"app/main.tf": "«¦# minigraph:ignore The plan is empty.\n»" + MAJOR + bucket('"a"')})
        self.assertEqual(("pass", False), (answer["verdict"], answer["complete"]))
        self.commit({})
        self.assertEqual("risk", self.edited("6.0", "7.0")["verdict"])

    def test_for_a_risk_it_needs_a_reason(self):
        text = "«¦# minigraph:ignore rule=provider\n»" + MAJOR + bucket('"a"')
        self.assertEqual("risk", self.change({"app/main.tf": text})["verdict"])

    def test_one_for_a_doubt_accepts_no_loss_of_a_later_push(self):
        self.after(self.change({"app/main.tf": STAGE + bucket('«"a"¦var.stage»')}))
        self.assertEqual("fail", self.edited("= var.stage", '= "b"')["verdict"])
        self.after(self.change({"app/main.tf": REMOTE}))
        self.assertEqual("risk", self.edited("kept", "other")["verdict"])

    def test_it_ends_if_a_later_push_only_swaps_two_lines(self):
        text = REMOTE.replace('"kept"', '[\n"a",\n"b",\n]')
        self.assertEqual("pass", self.after(self.change({"app/main.tf": text}))["verdict"])
        self.assertEqual("risk", self.edited('"a",\n"b",', '"b",\n"a",')["verdict"])

    def test_it_ends_if_a_missing_submodule_gets_another_commit(self):
        def point_at(digit):
            subprocess.run(["git", "update-index", "--add", "--cacheinfo", f"160000,{digit * 40},sub"],
                           cwd=self.directory, check=True)
            return self.asked()
        self.change({"app/main.tf": block('module "m"', 'source = "../sub"')})
        Path(self.path("sub")).mkdir()
        point_at("1")
        self.commit({})
        self.assertEqual("pass", self.after(point_at("2"))["verdict"])
        self.assertEqual("risk", point_at("3")["verdict"])

    def test_one_for_a_loss_leaves_the_finding_that_the_apply_fails(self):
        table = block("aws_dynamodb_table.a", 'name = "a"', 'hash_key = "«a¦b»"', "lifecycle { create_before_destroy = true }")
        answer = self.change({"app/main.tf": "«¦# minigraph:ignore rule=data-loss It is empty.\n»" + table})
        self.assertEqual(["name-taken"], [each["rule"] for each in answer["findings"]])
        self.assertEqual(["data-loss", "name-taken"], [each["rule"] for each in self.after(answer)["accepted"]])

    def test_a_misplaced_or_misspelt_limit_never_widens_it(self):
        for words in ("data-loss environment=dev Empty.", "Empty, environment=dev", "enviroment=dev Empty.", "env = dev Empty.",
                      "environment: dev Empty.", "only=dev Empty.", "--environment=dev Empty.", "rule=dataloss Empty."):
            text = STAGE + f"«¦# minigraph:ignore {words}\n»" + LOSS
            self.assertEqual("fail", self.change({**TWO, "app/main.tf": text})["verdict"], words)

    def test_a_reason_may_still_have_an_equals_sign(self):
        for words in ("force_destroy=true is set.", "Note: it has size=0."):
            self.assertEqual("pass", self.change({"app/main.tf": f"«¦# minigraph:ignore {words}\n»" + LOSS})["verdict"], words)

    def test_in_the_settings_it_has_to_name_its_stack_or_its_file(self):
        answer = self.change({"app/main.tf": LOSS, ".minigraph.hcl": "«¦# minigraph:ignore All is well.»\n"})
        self.assertEqual("fail", answer["verdict"])


class WhatSettlesAStop(Following):

    def test_advised_environments_never_hide_the_loss(self):
        rows = ", ".join(f'e{number} = "a"' for number in range(12))
        for text, verdict in ((bucket(f'{{ {rows}, prod = "«a¦b»" }}[var.stage]'), "fail"),
                              (bucket('"a"', '«¦count = var.stage == "prod" ? 1 : 0»'), "risk")):
            self.assertEqual(verdict, self.after(self.change({"app/main.tf": STAGE + text + ROOT_MODULE}),
                                                 accepts=False)["verdict"])

    def test_a_row_is_complete_and_ends_no_more_than_this_risk(self):
        for settings in ("", "types = <<END\nacme_other | data\nEND\n", "types = <<END\nacme_one | data\nEND\n"):
            text = block("acme_one.a", "size = «1¦2»") + block("acme_two.a", "size = «1¦2»")
            answer = self.change({"app/main.tf": text, ".minigraph.hcl": settings})
            paste(Path(self.directory), [each["paste"][0] for each in answer["not_compared"]])
            self.assertEqual("pass", self.asked()["verdict"])
            self.assertEqual("risk", self.edited("size = 2", "size = 2\n  name = 1")["verdict"])

    def test_all_moved_blocks_are_printed_and_keep_the_objects(self):
        text = block("locals", 'names = split("", "abcdef")') + bucket(
            "«local.names[count.index]¦each.key»", "«count = 6¦for_each = toset(local.names)»")
        answer = self.change({"app/main.tf": text})
        self.assertEqual(6, self.run_main("review", "-since=HEAD").out.count("moved {"))
        self.assertEqual("pass", self.after(answer, accepts=False)["verdict"])

    def test_no_moved_block_is_guessed_between_equals_or_contradicts_another(self):
        for text in (block("aws_ebs_volume.«a¦c»", "size = 1") + block("aws_ebs_volume.«b¦d»", "size = 1"),
                     bucket("var.stage", "«count = 1¦for_each = toset([var.stage])»")):
            answer = self.change({**TWO, "app/main.tf": STAGE + text})
            self.assertEqual(2, len(answer["findings"]))
            self.assertNotIn("moved {", str(answer))

    def test_a_second_environment_is_refused_instead_of_replacing_the_first(self):
        self.change({**TWO, "app/main.tf": STAGE + LOSS})
        self.assertIn("given twice", self.run_main("review", "-since=HEAD", "-environment=prod", "-environment=dev").err)


class TheRowForADestroyedType(Following):

    def test_pasted_as_it_is_it_is_refused_until_the_team_has_chosen(self):
        answer = self.change({"main.tf": BACKEND + f"«{block('acme_dataset.a')}¦»"})
        self.assertRegex(answer["not_compared"][0]["fix"],
                         "^If a real plan loses nothing that you need, and creates nothing that already exists, accept the risk")
        paste(Path(self.directory), [each for each in answer["not_compared"][0]["paste"] if not each["accepts"]])
        self.assertIn("is still to be filled in", self.run_main("review", "-since=HEAD").err)


class ThePipelinesRun(Following):

    TEXTS = {"deploy.sh": "TF_VAR_stage=prod tofu apply", "app/main.tf": block('variable "stage"', 'default = "dev"')
             + block("aws_db_instance.a", '«¦storage_encrypted = var.stage == "dev"»') + ROOT_MODULE}

    def test_a_second_loss_there_makes_the_comment_lapse(self):
        self.assertEqual("pass", self.after(self.change(self.TEXTS))["verdict"])
        self.assertEqual("risk", self.edited('var.stage == "dev"', "true")["verdict"])

    def test_each_way_to_pass_a_variable_counts(self):
        for name, text in {
                "cloudbuild.yaml": 'args: ["apply", "-var", "stage=prod"]', "a.sh": "tofu apply -var \\\n stage=prod",
                "b.sh": "echo 'stage = \"prod\"' > ci.auto.tfvars", "c.sh": 'cat > a.tfvars <<EOF\nstage = "prod"\nEOF\n',
                "bin/ship": "tofu apply --var stage=prod", "Dockerfile": "ENV TF_VAR_stage=prod",
                ".github/workflows/a.yml": '- uses: dflook/terraform-apply@v1\n  variables: |\n    stage = "prod"\n'}.items():
            main_file = self.TEXTS["app/main.tf"].replace("==", "!=")
            self.assertEqual("risk", self.change({name: text, "app/main.tf": main_file})["verdict"], name)

    def test_a_pipeline_file_that_cannot_be_read_may_set_any_variable(self):
        self.assertEqual("pass", self.change({"app/main.tf": self.TEXTS["app/main.tf"].replace("==", "!=")})["verdict"])
        with mock.patch("main.pipeline_files", lambda side: {f"{side.root}/deploy.sh": None}):
            self.assertIn("if deploy.sh sets var.stage", self.asked()["not_compared"][0]["reason"])


LOST = block("aws_s3_bucket.a", 'bucket = "«a¦b»"')
AT_RISK = block('variable "x"') + block("aws_s3_bucket.a", 'bucket = «"a"¦var.x»')
KEYED_BACKEND = block("terraform", block('backend "s3"', 'bucket = "s"', 'key = "%s"'))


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
            files = {"old/main.tf": f"«{KEYED_BACKEND % 'old'}{block('aws_db_instance.a')}¦»",
                     "app/main.tf": KEYED_BACKEND % "app" + cause}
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
        files = {"main.tf": KEYED_BACKEND % "all" + block('module "m"', 'source = "./m"'),
                 "m/main.tf": block('provider "aws"') + LOST}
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
