"""An excerpt of a plan shows only some changes, and the last of them may break off."""
import json

from native import Stacks, block
from plans.cutting import CutAtEachLine
from support import RECORDED, sampled, unwrapped

USER = block("x_y.a") + block("x_y.b", "v = x_y.a.id")


def printed(heading, *lines):
    return "\n".join([f"  # x_y.{heading}", f'  ~ resource "x_y" "{heading[0]}" {{', *lines, ""])


class PlansOfOpenTofu(CutAtEachLine, Stacks):

    def test_no_cut_gives_another_cause(self):
        for case in map(json.loads, sampled((RECORDED / "printed_plans.jsonl").read_text().splitlines(), 2)):
            with self.subTest(case["name"]):
                self.files({"m/main.tf": "", **case["files"], "plan.txt": case["plan"]})
                self.assertNotIn("lacks", self.done("why", "-plan=plan.txt"))


class WhatIsLeftOutIsUnknown(Stacks):

    def told(self, files, plan, *words):
        self.files({"main.tf": files, "plan.txt": plan})
        return unwrapped(self.done("why", "-plan=plan.txt", *words))

    def test_a_resource_that_is_not_shown_may_change(self):
        plan = printed("b will be updated in-place", '~ v = "1" -> (known after apply)', "}")
        self.assertIn("x_y.a may change in the lines that this text lacks", self.told(USER, plan))

    def test_so_may_an_attribute_below_the_cut(self):
        plan = (printed("b will be updated in-place", '~ v = "1" -> (known after apply)', "}")
                + printed("a will be updated in-place", "~ size = 1 -> 2"))
        self.assertIn("x_y.a may change in the lines that this text lacks", self.told(USER, plan))

    def test_a_heading_alone_denies_no_reason(self):
        told = self.told(USER, "  # x_y.a must be replaced\n", "x_y.a")
        self.assertIn("the reason may be in the lines that this text lacks", told)

    def test_some_new_resources_are_no_new_stack(self):
        plan = printed("a will be created", "}") + printed("b will be created", "}")
        self.assertNotIn("has no objects yet", self.told(USER, plan))

    def test_the_finished_entries_of_an_object_that_breaks_off_count(self):
        plan = printed("a will be updated in-place", "~ tags = {", '~ "k" = "1" -> "2"')
        self.assertIn('tags.k: "1" is now "2"', self.told(block("x_y.a", 'tags = { k = "2" }'), plan))

    def test_a_replacement_is_not_blamed_on_an_argument_above_the_cut(self):
        told = self.told(block("x_y.a", "size = 2"), printed("a must be replaced", "~ size = 1 -> 2"))
        self.assertIn("The reason may be in the lines that this text lacks replaces 1: x_y.a", told)
        self.assertIn("updates 1: x_y.a", told)

    def test_a_block_that_breaks_off_has_lost_no_argument(self):
        plan = printed("a will be updated in-place", "- tag {", '- key = "k" -> null', '- on = true -> null', "}",
                       "+ tag {", '+ key = "k"')
        self.assertNotIn("on: true is gone", self.told(block("x_y.a", block("tag", 'key = "k"', "on = true")), plan))

    def test_some_instances_do_not_show_that_a_count_has_changed(self):
        plan = '  # x_y.a[1] will be created\n  + resource "x_y" "a" {\n}\n'
        self.assertIn("may have been edited", self.told(block("x_y.a", "count = 2"), plan))

    def test_lines_without_a_change_are_no_plan_without_one(self):
        self.assertIn("These lines show no change", self.told(USER, "Plan: 1 to add, 0 to change, 0 to destroy.\n"))

    def test_a_resource_outside_the_lines_is_not_said_to_stay(self):
        self.told(USER + block("x_y.c"), printed("a will be created", "}"))
        self.assertIn("These lines of the plan do not show x_y.c", self.run_main("why", "-plan=plan.txt", "x_y.c").err)

    def test_another_instance_is_no_answer(self):
        plan = '  # x_y.a[0] will be updated in-place\n  ~ resource "x_y" "a" {\n~ v = 1 -> 2\n}\n'
        self.assertNotIn("because", self.told(block("x_y.a", "count = 2", "v = 2"), plan, "x_y.a[5]"))

    def test_a_text_without_the_refresh_may_lack_a_change_by_hand(self):
        plan = printed("a will be created", "}") + "Plan: 1 to add, 0 to change, 0 to destroy.\n"
        for start, has_note in (("", True), ("x_y.b: Refreshing state... [id=1]\n", False)):
            self.told(USER, start + plan)
            self.assertEqual(has_note, "outside of Terraform" in unwrapped(self.run_main("why", "-plan=plan.txt").err))

    def test_without_the_refresh_a_new_object_may_have_been_removed_by_hand(self):
        plan = printed("a will be created", "}") + "Plan: 1 to add, 0 to change, 0 to destroy.\n"
        self.assertIn("x_y.a is new, or was removed outside of Terraform", self.told(USER, plan))
        self.assertIn("x_y.a is new (", self.told(USER, "x_y.b: Refreshing state... [id=1]\n" + plan))

    def test_an_object_that_is_refreshed_and_then_created_was_removed_by_hand(self):
        plan = '  # x_y.a[1] will be created\n  + resource "x_y" "a" {\n}\nPlan: 1 to add, 0 to change, 0 to destroy.\n'
        for known in (" [id=1]", ""):
            told = self.told(block("x_y.a", "count = 2"), f"x_y.a[1]: Refreshing state...{known}\n{plan}")
            self.assertIn("x_y.a[1] was removed outside of Terraform", told)

    def test_the_refresh_of_another_workspace_or_stack_proves_nothing(self):
        plan = printed("a will be created", "}") + "Plan: 1 to add, 0 to change, 0 to destroy.\n"
        for start in ('x_y.a: Refreshing state... [id=1]\nSwitched to workspace "prod".\n',
                      "[dev] x_y.a: Refreshing state... [id=1]\n"):
            self.assertNotIn("was removed", self.told(USER, start + plan))

    def test_what_waits_for_a_change_may_be_outside_the_lines(self):
        told = self.told(USER, printed("a will be updated in-place", "~ size = 1 -> 2", "}"), "x_y.a")
        self.assertIn("Nothing in these lines waits for x_y.a.", told)
        self.assertIn("x_y.a waits for nothing in these lines.", told)

    def test_a_text_that_breaks_off_is_no_shorter_text(self):
        plan = printed("a will be updated in-place", "~ v = <<-EOT", "    - one")
        self.assertNotIn("is now", self.told(block("x_y.a", 'v = "two"'), plan))
