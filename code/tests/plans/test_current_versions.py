"""What OpenTofu 1.12 and Terraform 1.16 add. The texts follow internal/command/jsonformat/plan.go of each."""
import json
import os

from engine import Engine, file
from native import Edited, block, lock
from support import main

KEEP = block("lifecycle", "destroy = false")


class PlanText(Edited):

    def actions(self, text, added, destroyed):
        plan = main.read_plan_text(f"{text}\nPlan: {added} to add, 0 to change, {destroyed} to destroy.\n", "p")
        self.assertFalse(plan.source.is_cut_off)
        return [each.action.value for each in plan.changes]

    def test_the_identity_of_an_import_is_no_body(self):
        text = ('  # x_y.a will be imported\n  # imported using resource identity: {\n  #   "n": "a"\n  # }\n'
                '    resource "x_y" "a" {\n    }\n\n  # x_y.b will be destroyed\n  - resource "x_y" "b" {\n    }\n')
        self.assertEqual(["no-op", "delete"], self.actions(text, 0, 1))

    def test_terraform_keeps_the_old_object(self):
        text = ('  # x_y.a must be replaced, but the existing object will not be destroyed\n +/. resource "x_y" "a" {\n    }\n'
                '  # x_y.b (deposed object 1234abcd) will be removed from Terraform state, but will not be destroyed\n'
                ' . resource "x_y" "b" {\n    }\n')
        self.assertEqual(["create, forget", "forget"], self.actions(text, 1, 0))

    def test_a_stream_has_no_word_for_that(self):
        for word, added, action in (("noop", 1, "forget, create"), ("replace", 0, "create, forget")):
            change = {"resource": {"addr": "x_y.a"}, "action": word, "reason": "cannot_update"}
            line = json.dumps({"@level": "info", "type": "planned_change", "change": change})
            self.assertEqual([action], self.actions(line, added, 0))


class Forecasts(Edited):

    def test_an_edit_of_store_renews_its_output_and_may_replace(self):
        def stack(attribute, *lines):
            return (block("terraform_data.s", block("store", 'input = "«a¦b»"', *lines))
                    + block("aws_s3_bucket.b", f"bucket = terraform_data.s.{attribute}"))
        self.assertEqual("replace? b, update s", self.forecast(stack("store.output")))
        self.assertEqual("update s", self.forecast(stack("id")))
        self.assertEqual("replace b, replace s", self.forecast(stack("id", "replace = true")))

    def test_destroy_false_destroys_nothing_unless_it_is_overridden_or_terraform_runs_it(self):
        files = {"main.tf": block("aws_s3_bucket.b", 'bucket = "«a¦b»"', KEEP)}
        self.assertNotIn("destroyed", self.answer(files))
        override = {"override.tofu": block("aws_s3_bucket.b", KEEP.replace("false", "true"))}
        self.assertEqual(["pass", "fail", "risk"],
                         [self.answer(files | more)["verdict"] for more in ({}, override, lock("aws", "6.0.0"))])


class SkipDestroy(Engine):

    def setUp(self):
        super().setUp()
        self.applied(file("a", 1))
        state = self.state()
        state["resources"][0]["instances"][0]["skip_destroy"] = True
        self.files({"terraform.tfstate": state})

    def test_a_deleted_block_is_forgotten(self):
        self.applied("locals {}")
        self.assertEqual((self.held(), self.text("a.txt")), ("", "1"))

    def test_a_destroy_forgets_it(self):
        self.assertNotIn("local_file.a", self.done("order", "-destroy"))
        self.done("destroy")
        self.assertEqual((self.held(), self.text("a.txt")), ("", "1"))

    def test_a_replacement_is_declined(self):
        self.stops("skip_destroy is not supported", "-replace=local_file.a")

    def test_a_removed_block_overrules_it(self):
        self.applied(block("removed", "from = local_file.a", KEEP.replace("false", "true")))
        self.assertFalse(os.path.exists(self.path("a.txt")))
