"""A verdict is as wide as its evidence, so it names each setting that keeps something out of the check."""
import os
import random
import shutil
from unittest import mock

from check.advice import Following
from native import ROOT_MODULE, block
from support import sampled

STAGES = ("dev", "prod", "test")
CHOICES = ('{ dev = "a", prod = "PROD", test = "c" }[KEY]', 'KEY == "prod" ? "PROD" : "a"', 'lookup({ prod = "PROD" }, KEY, "a")',
           'file("${KEY}.txt")')
USES = ('resource "aws_s3_bucket" "a" { bucket = VALUE }', 'resource "google_storage_bucket" "a" { name = VALUE }',
        'resource "aws_sqs_queue" "a" { count = (VALUE) == "old" ? 1 : 0 }')
TFVARS = {f"{name}.tfvars": f'stage = "{name}"\n' for name in STAGES}
UNIT = {"terragrunt.hcl": 'inputs = { stage = get_env("STAGE") }\n'}
# The name of each setting, with the key of the table, further files, the shell and the options.
SETTINGS = (("TF_WORKSPACE", "terraform.workspace", {}, {"TF_WORKSPACE": "dev"}, []),
            ("TF_VAR_stage", "var.stage", {}, {"TF_VAR_stage": "dev"}, []),
            ("TF_CLI_ARGS", "var.stage", TFVARS, {"TF_CLI_ARGS": "-input=false -parallelism 2 -var-file=dev.tfvars"}, []),
            ("STAGE", "var.stage", UNIT, {"STAGE": "dev"}, []),
            ("-environment", "var.stage", TFVARS, {}, ["-environment=dev"]),
            ("-var-file", "var.stage", TFVARS, {}, ["-var-file=dev.tfvars"]),
            ("-var", "var.stage", TFVARS, {}, ["-var=stage=dev"]))


class Narrowed(Following):

    def edit(self, key, files, choice=CHOICES[0], use=USES[0]):
        shutil.rmtree(self.directory)
        text = use.replace("VALUE", choice.replace("KEY", key).replace("PROD", "«old¦new»"))
        texts = {"dev.txt": "a", "test.txt": "c", "prod.txt": "«old¦new»"} if "file" in choice else {}
        return self.checked("", **{"main.tf": f'{ROOT_MODULE}variable "stage" {{}}\n{text}\n', **texts, **files})["verdict"]

    def under(self, shell, *words):
        with mock.patch.dict(os.environ, shell):
            return self.run_main("review", "-since=HEAD", "-fail-on=risk", *words)


class ACheckThatStopsInACleanShell(Narrowed):

    def test_still_stops_or_its_verdict_names_the_setting(self):
        draw = random.Random(166)
        for name, key, files, shell, words in SETTINGS:
            for choice in sampled(CHOICES, 1):
                with self.subTest(name, choice=choice):
                    self.assertNotEqual("pass", self.edit(key, files, choice, draw.choice(USES)))
                    ran = self.under(shell, *words, draw.choice(["-no-color", "-format=markdown"]))
                    self.assertTrue(ran.status in (2, 3) or name in ran.out.partition("\n")[0], ran)

    def test_is_not_narrowed_by_a_workspace_that_was_left_selected(self):
        self.edit("terraform.workspace", {".gitignore": ".terraform\n", ".terraform/environment": "dev"})
        self.assertEqual(2, self.under({}).status)


class TheVerdictSaysWhatItLeavesOut(Narrowed):

    def test_known_environments_by_their_names_in_each_format(self):
        self.edit("terraform.workspace", {})
        shell = {"TF_WORKSPACE": "dev"}
        self.assertIn("This change passes in dev, which TF_WORKSPACE selects. Not checked: prod, test.\n", self.under(shell).out)
        self.assertIn("Not checked: prod, test.", self.under(shell, "-format=markdown").out.partition("<details>")[0])
        for form in ("json", "sarif"):
            self.assertRegex(self.under(shell, f"-format={form}").out, r'(?s)"narrowed".*TF_WORKSPACE.*"prod"')
        self.assertIn("This holds in prod, which", self.under({"TF_WORKSPACE": "prod"}).out)

    def test_other_values_by_what_they_may_affect_and_never_the_given_one(self):
        self.edit("var.stage", {"more.tf": block('variable "token"')}, "«KEY¦lower(KEY)»")
        self.assertIn("passes with the given TF_VAR_stage. Not checked: other values, which may affect aws_s3_bucket.a.",
                      self.under({"TF_VAR_stage": "hunter2", "TF_VAR_token": "b"}).out)

    def test_an_environment_whose_values_are_overridden_is_not_said_to_pass(self):
        self.edit("var.stage", TFVARS)
        for words in (["-var-file=prod.tfvars", "-var-file=dev.tfvars"], ["-environment=prod", "-var=stage=dev"]):
            self.assertRegex(self.under({}, *words).out, "passes with the given .* may affect aws_s3_bucket.a")

    def test_a_loss_that_becomes_a_risk_names_the_setting_too(self):
        self.edit("var.tier", {"more.tf": block('variable "tier"', 'default = "prod"')}, CHOICES[1])
        self.assertIn("with the given TF_VAR_tier", self.under({"TF_VAR_tier": "dev"}).out)

    def test_nothing_if_no_setting_decides_anything(self):
        self.edit("", {}, '"PROD"', 'resource "aws_s3_bucket" "a" { tags = { (var.stage) = VALUE } }')
        self.assertIn("This change passes.\n", self.under({"TF_VAR_stage": "dev", "TF_WORKSPACE": "dev"}).out)
