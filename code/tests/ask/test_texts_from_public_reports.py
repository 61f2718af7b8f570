"""Plans and files in the shapes that public reports and repositories have."""
from __future__ import annotations

import json

from stacks import Stacks, block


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

    def test_a_plan_that_failed_at_once_is_called_so(self):
        self.files({"plan.txt": "Planning failed. OpenTofu encountered an error while generating this plan.\n"})
        self.assertIn("a plan that failed", self.refused("order", "-plan=plan.txt"))


class WhatATextLeavesOut(Stacks):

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


class AFileOfVariablesThatIsEncrypted(Stacks):

    def test_the_error_names_git_crypt(self):
        self.files({"main.tf": block("x_y.a"), "terraform.tfvars": "\0GITCRYPT\0\r\x01"})
        self.assertIn("terraform.tfvars:1: git-crypt has encrypted it", self.run_main("order").err)
