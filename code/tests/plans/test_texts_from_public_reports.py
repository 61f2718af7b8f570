"""Plans and files in the shapes that public reports and repositories have."""
import json

from native import Stacks, block
from plans.cutting import CutAtEachLine

ONE_REPLACED = "Plan: 1 to add, 0 to change, 1 to destroy.\n"


def replaced(address, *lines):
    return "\n".join([f"  # {address} must be replaced", '-/+ resource "x" "y" {', *lines, "    }\n"])


class ThePlanIsReadOrItsRefusalHasAReason(Stacks):

    def test_a_plan_on_one_line_is_read_with_its_escaped_line_ends(self):
        text = '  # x_y.a will be created\n  + resource "x_y" "a" {}\n' + replaced("x_y.b")
        text += "Plan: 2 to add, 0 to change, 1 to destroy."
        for line in (json.dumps(text)[1:-1], text.replace("\n", "%0A")):
            self.files({"main.tf": block("x_y.a") + block("x_y.b"), "plan.txt": line})
            self.assertEqual([["x_y.a", "x_y.b (destroy)"], ["x_y.b"]],
                             json.loads(self.run_main("order", "-json", "-plan=plan.txt").out)["waves"])

    def test_padded_times_and_the_debug_copy_of_a_ci_step_change_nothing(self):
        text = replaced("aws_db_instance.a", '~ db_name = "x" -> "y" # forces replacement')
        text += "Plan: 1 to add, 0 to change, 1 to destroy.\n"
        padded = "".join(f"[{7 * number:4}s] {line}\n" for number, line in enumerate(text.splitlines()))
        self.files({"main.tf": block("aws_db_instance.a"), "plain.txt": text, "padded.txt": padded,
                    "debug.txt": text + "::debug::stdout: " + text.replace("\n", "%0A")})
        plain, *others = (self.run_main("review", f"-plan={name}.txt").out for name in ("plain", "padded", "debug"))
        self.assertIn("db_name", plain)
        self.assertEqual([plain, plain], others)

    def test_no_changes_does_not_cover_up_a_second_plan_that_is_cut_off_or_has_failed(self):
        quiet = "No changes. Your infrastructure matches the configuration.\n"
        self.files({"main.tf": block("x_y.a"), "cut.txt": quiet + "OpenTofu will perform the following actions:\n",
                    "failed.txt": quiet + "Error: Invalid reference\n\n  on main.tf line 1:\n"})
        self.assertIn("several plans", self.refused("review", "-plan=cut.txt"))
        self.assertIn("stopped early", self.run_main("review", "-plan=failed.txt").out)

    def test_a_value_may_get_another_type(self):
        for written, lines, expected in (('["x"]', ['~ v = "x" -> [', '+ "x",', "]"], '"x" is now ["x"]'),
                                         ('"x"', ["~ v = [", '- "x",', '] -> "x"'], '["x"] is now "x"')):
            self.files({"main.tf": block("x_y.a", f"v = {written}"),
                        "plan.txt": replaced("x_y.a", *lines) + "Plan: 1 to add, 0 to change, 1 to destroy.\n"})
            self.assertIn(expected, self.run_main("why", "-plan=plan.txt").out)

    def test_a_plan_that_failed_at_once_is_called_so(self):
        self.files({"plan.txt": "Planning failed. OpenTofu encountered an error while generating this plan.\n"})
        self.assertIn("a plan that failed", self.refused("order", "-plan=plan.txt"))


class WhatATextLeavesOut(CutAtEachLine, Stacks):

    def test_a_shifted_list_is_found_although_its_unchanged_elements_are_not_shown(self):
        self.files({
            "main.tf": block("aws_ecr_repository.r", "count = 3", 'name = ["a", "c", "b"][count.index]'),
            "plan.txt": replaced("aws_ecr_repository.r[1]", '~ name = "b" -> "c" # forces replacement')
            + replaced("aws_ecr_repository.r[2]", '~ name = "c" -> "b" # forces replacement')
            + "Plan: 2 to add, 0 to change, 2 to destroy.\n"})
        findings = json.loads(self.run_main("review", "-json", "-plan=plan.txt").out)["findings"]
        self.assertEqual(["index-shift"], [each["rule"] for each in findings])

    def test_a_dynamic_block_that_made_nothing_before_may_itself_be_the_edit(self):
        self.files({
            "main.tf": block('variable "keys"', 'default = ["a"]') + block("x_y.t", block(
                'dynamic "index"', "for_each = var.keys", block("content", "name = index.value"))),
            "plan.txt": replaced("x_y.t", "+ index { # forces replacement", '+ name = "a"', "}")
            + "Plan: 1 to add, 0 to change, 1 to destroy.\n"})
        self.assertIn("x_y.t.index may be new", self.run_main("why", "-plan=plan.txt").out)


class TextAndSavedPlanAgree(Stacks):

    def answer(self, config, text):
        self.files({"main.tf": config, "plan.txt": text})
        return json.loads(self.run_main("review", "-json", "-plan=plan.txt").out)

    def test_a_block_whose_old_values_opentofu_does_not_print_is_no_disk_but_a_doubt(self):
        found = self.answer(block("aws_instance.a"), replaced(
            "aws_instance.a", '~ ami = "a" -> "b" # forces replacement', "~ ebs_block_device {",
            "    + ami = (known after apply)", "  } -> (known after apply)") + ONE_REPLACED)
        self.assertEqual(([], ["partial-plan"]), (found["findings"], [each["kind"] for each in found["not_compared"]]))

    def test_a_disk_that_only_the_new_instance_has_is_not_lost(self):
        found = self.answer(block("aws_instance.a", 'ebs_block_device { device_name = "d" }'), replaced(
            "aws_instance.a", "+ ebs_block_device { # forces replacement", '    + device_name = "d"', "  }") + ONE_REPLACED)
        self.assertEqual("pass", found["verdict"])

    def test_a_name_that_stays_is_taken_although_the_text_hides_it(self):
        text = replaced("local_file.a", '~ content = "a" -> "b" # forces replacement').replace("-/+", "+/-")
        found = self.answer(block("local_file.a", 'filename = "f"', "lifecycle { create_before_destroy = true }"),
                            text + ONE_REPLACED)
        self.assertEqual(["name-taken"], [each["rule"] for each in found["findings"]])

    def test_a_policy_that_the_text_spells_out_does_not_use_what_it_mentions(self):
        found = self.answer(
            block("x_y.a") + block("aws_iam_policy.p", "policy = jsonencode({ Resource = x_y.a.arn })"),
            replaced("x_y.a", '~ arn = "old" -> (known after apply)', '~ v = 1 -> 2 # forces replacement')
            + '  # aws_iam_policy.p will be updated in-place\n  ~ resource "aws_iam_policy" "p" {\n'
            '~ policy = jsonencode(\n{\n- Resource = "old"\n}\n) -> (known after apply)\n}\n'
            + ONE_REPLACED.replace("0 to change", "1 to change"))
        self.assertEqual([], found["findings"])

    def test_a_finding_names_the_same_instance_in_whatever_order_they_come(self):
        text = "".join(replaced(f"aws_s3_bucket.a[{key}]", '~ bucket = "a" -> "b" # forces replacement') for key in (10, 2))
        found = self.answer(block("aws_s3_bucket.a", "count = 11"), text + ONE_REPLACED.replace("1", "2"))
        self.assertEqual(["aws_s3_bucket.a[2]"], [each["address"] for each in found["findings"]])


class ABrokenTable(Stacks):

    def test_a_short_row_is_named_with_its_file_and_line(self):
        self.files({"main.tf": block("x_y.a", 'count = length(csvdecode(file("t.csv")))'), "t.csv": "a,b\n1,2\n3\n"})
        self.assertIn("line 3 of t.csv, which is broken", self.run_main("why", "x_y.a").out)


class AFileOfVariablesThatIsEncrypted(Stacks):

    def test_the_error_names_git_crypt(self):
        self.files({"main.tf": block("x_y.a"), "terraform.tfvars": "\0GITCRYPT\0\r\x01"})
        self.assertIn("terraform.tfvars: git-crypt has encrypted it", self.run_main("order").err)
