"""-plan reads the text of a plan, as a log or a comment has it.

What OpenTofu 1.12 and Terraform 1.16 add. The texts follow internal/command/jsonformat/plan.go of each.
An excerpt of a plan shows only some changes, and the last of them may break off.
Plans and files in the shapes that public reports and repositories have.
No plan passes for what it is not: a failed one, one that destroys all, or a log that leaves something out.
"""
import io
import json
import os
import re
import unittest
from unittest import mock

from native import ROOT_MODULE, Committed, Edited, Stacks, block, lock
from plans.cutting import CutAtEachLine
from support import FIXTURES, RECORDED, main, sampled, unwrapped

from engine import Engine, file
from tables import Specs, planned

TEXT = (FIXTURES / "teams" / "plan.txt").read_text()  # printed by OpenTofu 1.11.5


def printed(heading, *lines, sign="  ~"):
    """Return one change as a plan prints it."""
    return "\n".join([f"  # {heading}", f'{sign} resource "x" "y" {{', *(f"      {line}" for line in lines), "    }\n"])


def total(add=0, change=0, destroy=0):
    return f"Plan: {add} to add, {change} to change, {destroy} to destroy.\n"


def read(text):
    return main.read_real_plan(text if isinstance(text, bytes) else text.encode(), "plan.txt")


class WhatItSays(unittest.TestCase):

    def test_a_comment_in_a_printed_value_is_no_heading(self):
        comments = ("# app.example.com must point to the load balancer", "# app.example.com will be created by hand",
                    '# backend.tf for the other stacks\n        data "terraform_remote_state" "net" {',
                    '# aws_vpc.a is ours\n        resource "aws_vpc" "a" {', "# aws_vpc.a will be destroyed")
        values = [form.format(each) for each in comments
                  for form in ("<<-EOT\n        {}\n    EOT", "[\n      + <<-EOT\n        {}\n        EOT,\n    ]")]
        values += [f'"{comments[1]}"', f'"a" -> "see {comments[0]}"', f'[\n      + "{comments[4]}",\n    ]']
        for value in values:
            for start, count in ((printed("x.y will be updated in-place"), 1), ("", 0)):
                plan = read(f"{start}{total(change=count)}\nChanges to Outputs:\n  + o = {value}\n")
                self.assertEqual((False, count), (plan.source.is_cut_off, len(plan.changes)), value)

    def test_quotes_in_the_prefix_of_a_log_begin_no_value(self):
        lines = (printed("x.y will be destroyed") + total(destroy=1)).splitlines(keepends=True)
        self.assertEqual(["x.y"], [each.name for each in read("".join(f'[job = "a"] {line}' for line in lines)).changes])

    def test_a_heading_behind_such_a_value_is_one(self):
        for end in ("EOT\n", "Terraform will perform the following actions:\n"):
            plan = read(f"o = <<EOT\n# a.b has changed\n{end}" + printed("x.y will be destroyed") + total(destroy=1))
            self.assertEqual((["x.y"], []), ([each.name for each in plan.changes], plan.drift))

    def test_nor_is_a_comment_that_another_command_has_printed(self):
        for comment in ('# backend.tf for the other stacks\nresource "x" "y" {', "# example.com must point to us"):
            plan = read(f"{comment}\n" + printed("x.y will be updated in-place") + total(change=1))
            self.assertEqual((False, ["x.y"]), (plan.source.is_cut_off, [each.name for each in plan.changes]))

    def test_an_unknown_heading_counts_in_a_module_with_a_key_and_in_a_text_of_headings_alone(self):
        for text in (printed('module.m["a.b"].x.y[0] is recycled'), printed("module.m.data.x.y is recycled"),
                     "  # aws_vpc.a will be recycled\n"):
            self.assertEqual([main.Action.UNDECIDED], [each.action for each in read(text + total()).changes], text)

    def test_a_note_below_a_heading_is_no_heading(self):
        for note in ("config will be reloaded to verify a check block", "config will be generated"):
            plan = read(printed(f"data.x.y will be read during apply\n  # ({note})", "+ a = 1", sign=" <=") + total())
            self.assertEqual((False, {"a": 1}), (plan.source.is_cut_off, plan.changes[0].after))

    def test_a_heading_that_we_do_not_know_leaves_the_action_undecided(self):
        for words in ("will be recycled", "must be drained first", "has been adopted", "is recycled\n  # (because it is old)"):
            change, = read(printed(f"x.y {words}", sign="  !") + total()).changes
            self.assertEqual((main.Action.UNDECIDED, words.partition("\n")[0]), (change.action, change.spelled))

    def test_but_not_an_invoked_action_a_deferred_change_or_a_comment_in_an_output(self):
        for text in (printed("action.x.y will be invoked"), printed("x.y was deferred\n  # (because of a reason)"),
                     "Changes to Outputs:\n  + o = <<-EOT\n    # example.com is ours\n    EOT\n"):
            self.assertEqual([], [each for each in read(text + total()).changes if each.action is not main.Action.NO_OP])

    def test_the_heading_gives_the_action_and_its_reason(self):
        for words, told in {
            "will be created": ("create", ""),
            "is tainted, so it must be replaced": ("delete, create", "replace_because_tainted"),
            "will be replaced due to changes in replace_triggered_by": ("delete, create", "replace_by_triggers"),
            'will be destroyed\n  # (because key ["be read"] is not in for_each map)': ("delete", "delete_because_each_key"),
            "will be removed from the OpenTofu state but will not be destroyed": ("forget", ""),
            "will no longer be managed by Terraform, but will not be destroyed": ("forget", ""),
            "will be imported": ("no-op", ""),
        }.items():
            change, = read(printed(f'x.y["a b"] {words}')).changes
            self.assertEqual(('x.y["a b"]', *told), (change.name, change.action.value, change.reason))

    def test_moves_deposed_objects_and_drift_are_told_apart(self):
        plan = read(printed("x.d has been deleted") + printed("x.a has moved to x.b")
                    + printed("x.c must be replaced\n  # (moved from x.e)", sign="+/-")
                    + printed("x.c (deposed object 1f) will be destroyed"))
        self.assertEqual([("x.d", "delete", "", ""), ("x.b", "no-op", "", "x.a"), ("x.c", "create, delete", "", "x.e"),
                          ("x.c", "delete", "1f", "")],
                         [(each.name, each.action.value, each.deposed, str(each.previous or ""))
                          for each in [*plan.drift, *plan.changes]])

    def test_a_key_that_has_lost_its_quotes_is_still_told_from_the_others(self):
        plan = read(printed("x.a[alice] will be destroyed") + printed("x.a[bob] will be destroyed"))
        self.assertEqual(['x.a["alice"]', 'x.a["bob"]'], [each.name for each in plan.changes])

    def test_the_lines_give_old_and_new_values(self):
        change, = read(printed(
            "x.y must be replaced", '~ name = "a -> b" -> "c" # forces replacement', "- gone = 1 -> null", "- none = {} -> null",
            "~ list = [", "    # (2 unchanged elements hidden)", '  + "x",', "  ]", "~ ips = [", "  - 1,",
            "  ] -> (known after apply) # forces replacement", "~ policy = jsonencode(", "  ~ {", '    + "a b" = true', "    }",
            "  )", "~ text = <<-EOT", "    - old", "      - kept", "      # x.z will be destroyed", "  EOT",
            "~ disk {", "  ~ key = (sensitive value) # forces replacement", "  }")).changes
        kept = "- kept\n# x.z will be destroyed\n"
        self.assertEqual((("disk", "ips", "name"), {"disk"}), (change.forcing_arguments, change.secret_arguments))
        self.assertEqual([(("name",), "a -> b", "c"), (("gone",), 1, None), (("list",), ["..."], ["...", "x"]),
                          (("ips",), [1], main.LATER), (("policy", "a b"), None, True), (("text",), f"old\n{kept}", kept)],
                         [*main.differences(change.before, change.after)][:-1])

    def test_it_reads_the_same_in_each_form_that_people_have(self):
        lines = TEXT.splitlines(True)
        for form in (
                "".join(f"2026-01-02T03:04:{at % 60:02}.123Z {line}" for at, line in enumerate(lines)),
                "".join(f"\x1b[90m10:00:00.{at}\x1b[0m STDOUT [teams] tofu: {line}" for at, line in enumerate(lines)),
                "```diff\n" + re.sub(r"(?m)^( {1,14})([-+~]) ", r"\2\1 ", TEXT).replace("\n~", "\n!") + "```\n" + lines[-1],
                TEXT.replace("\n", "\r\n").encode("utf-16")):
            self.assertEqual((read(TEXT).changes, [main.TEXT_LACKS]), (read(form).changes, main.notes_on(read(form))))


class TheQuestions(CutAtEachLine, Committed):

    def asked(self, text, *words):
        with mock.patch("sys.stdin", io.TextIOWrapper(io.BytesIO(text.encode()))):
            return self.run_main(*words, "-plan=-")

    def test_review_passes_only_a_text_that_adds_up(self):
        self.root(block("x_y.a"))
        one = printed("x_y.a will be created")
        for text, status in ((one + total(1), 0), (one + total(2), 2), (one, 2), (total(1), 2), ("No changes. Fine.", 0),
                             ("but then encountered a problem:\n" + one + total(1), 2)):
            self.assertEqual(status, self.asked(text, "review").status, text)

    def test_a_second_plan_is_refused(self):
        self.assertIn("holds several plans", self.asked(TEXT + TEXT, "review").err)
        self.assertIn("-plan is given twice", self.refused("review", "-plan=a", "-plan=b"))

    def test_a_loss_of_data_is_found_even_without_the_files(self):
        ran = self.asked(printed("aws_s3_bucket.a must be replaced", '~ bucket = "a" -> "b" # forces replacement')
                         + total(1, 0, 1), "review")
        self.assertIn("because its bucket changes", ran.out)
        self.assertIn("The files here lack aws_s3_bucket.a", ran.err)

    def test_the_old_revision_orders_deleted_blocks(self):
        self.commit({"main.tf": block("x_y.a") + block("x_y.b", "v = x_y.a.id")})
        self.root("")
        text = printed("x_y.a will be destroyed") + printed("x_y.b will be destroyed") + total(destroy=2)
        self.assertIn("x_y.b (destroy) -> x_y.a (destroy)", self.asked(text, "order", "-since=HEAD").out)

    def test_the_stream_of_json_gets_create_before_destroy_from_the_files(self):
        self.root(block("x_y.a", block("lifecycle", "create_before_destroy = true")))
        text = "\n".join(json.dumps({"@level": "info", **event}) for event in (
            {"type": "planned_change", "change": {"resource": {"addr": "x_y.a"}, "action": "replace", "reason": "requested"}},
            {"type": "change_summary", "@message": total(1, 0, 1)}))
        self.assertIn("x_y.a -> x_y.a (destroy)", self.asked(text, "order").out)
        self.assertIn("x_y.a was named with -replace", self.asked(text, "why").out)

    def cause(self, files, *lines, words=()):
        self.files({"main.tf": files, "plan.txt": printed("x_y.a[0] will be updated in-place", *lines) + total(change=1)})
        return self.run_main("why", "-plan=plan.txt", *words).out

    def test_why_says_nothing_untrue(self):
        for told, argument, lines in (
                ('x_y.a.v: "10.4.0.0/16" is now "10.0.0.0/16"', 'v = cidrsubnet("10.0.0.0/8", 8, count.index)',
                 ['~ v = "10.4.0.0/16" -> "10.0.0.0/16"']),
                ('x_y.a.v: "b" is now "a", from local.all[0]', "v = local.all[count.index]", ['~ v = "b" -> "a"']),
                ("x_y.a.tags.b: 1 is now 2", "tags = { b = 2 }\nlifecycle { ignore_changes = [tags.a] }",
                 ["~ tags = {", "  ~ b = 1 -> 2", "  }"])):
            files = block("locals", 'all = ["a", "b"]') + block("x_y.a", "count = 1", argument)
            self.assertIn(told, self.cause(files, *lines))
        self.assertIn("x_y.a[0] is updated because", self.cause(files, *lines, words=["a"]))

    def test_the_value_beside_a_secret_name_and_a_login_in_a_key_are_hidden(self):
        told = self.cause(block("x_y.a", "count = 1", block("env", 'name = "DB_PASSWORD"', 'value = "new"'),
                                'hooks = { "https://me:can/ary@host" = 2 }'),
                          "~ env {", '    name = "DB_PASSWORD"', '  ~ value = "old" -> "new"', "  }",
                          "~ hooks = {", '  ~ "https://me:can/ary@host" = 1 -> 2', "  }")
        self.assertEqual(["x_y.a.env[0].value: another sensitive value", 'x_y.a.hooks["https://(hidden)@host"]: 1 is now 2'],
                         sorted(re.findall(r"(?m)^(x_y.*) \(main", told)))

    def test_review_sees_the_changes_of_our_own_saved_plan(self):
        self.root(block("terraform_data.a", "input = 1"))
        self.done("apply")
        self.root(block("terraform_data.b", "input = 1"))
        self.done("plan", "-out=saved")
        self.assertIn("from = terraform_data.a", self.run_main("review", "-plan=saved").out)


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

    def test_a_damaged_line_of_a_stream_is_passed_over(self):
        change = {"resource": {"addr": "x_y.a"}, "action": "delete"}
        lines = [r'{"@level":"info","@message":"x_y.a[\q]: Refreshing state..."}',
                 json.dumps({"@level": "info", "type": "planned_change", "change": change})]
        self.assertEqual(["delete"], self.actions("\n".join(lines), 0, 1))

    def test_a_stream_has_no_word_for_that(self):
        for word, added, action in (("noop", 1, "forget, create"), ("replace", 0, "create, forget")):
            change = {"resource": {"addr": "x_y.a"}, "action": word, "reason": "cannot_update"}
            line = json.dumps({"@level": "info", "type": "planned_change", "change": change})
            self.assertEqual([action], self.actions(line, added, 0))


class Forecasts(Edited):

    def test_a_provider_may_have_an_empty_list_of_roles(self):
        document = {"provider": {"aws": {"assume_role_with_web_identity": []}},
                    "resource": {"aws_s3_bucket": {"a": {"bucket": "«a¦b»"}}}}
        self.assertEqual("replace a", self.forecast({"main.tf.json": json.dumps(document, ensure_ascii=False)}))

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


USER = block("x_y.a") + block("x_y.b", "v = x_y.a.id")


def printed_update(heading, *lines):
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
        plan = printed_update("b will be updated in-place", '~ v = "1" -> (known after apply)', "}")
        self.assertIn("x_y.a may change in the lines that this text lacks", self.told(USER, plan))

    def test_so_may_an_attribute_below_the_cut(self):
        plan = (printed_update("b will be updated in-place", '~ v = "1" -> (known after apply)', "}")
                + printed_update("a will be updated in-place", "~ size = 1 -> 2"))
        self.assertIn("x_y.a may change in the lines that this text lacks", self.told(USER, plan))

    def test_a_heading_alone_denies_no_reason(self):
        told = self.told(USER, "  # x_y.a must be replaced\n", "x_y.a")
        self.assertIn("the reason may be in the lines that this text lacks", told)

    def test_some_new_resources_are_no_new_stack(self):
        plan = printed_update("a will be created", "}") + printed_update("b will be created", "}")
        self.assertNotIn("has no objects yet", self.told(USER, plan))

    def test_the_finished_entries_of_an_object_that_breaks_off_count(self):
        plan = printed_update("a will be updated in-place", "~ tags = {", '~ "k" = "1" -> "2"')
        self.assertIn('tags.k: "1" is now "2"', self.told(block("x_y.a", 'tags = { k = "2" }'), plan))

    def test_a_replacement_is_not_blamed_on_an_argument_above_the_cut(self):
        told = self.told(block("x_y.a", "size = 2"), printed_update("a must be replaced", "~ size = 1 -> 2"))
        self.assertIn("The reason may be in the lines that this text lacks replaces 1: x_y.a", told)
        self.assertIn("updates 1: x_y.a", told)

    def test_a_block_that_breaks_off_has_lost_no_argument(self):
        plan = printed_update("a will be updated in-place", "- tag {", '- key = "k" -> null', '- on = true -> null', "}",
                       "+ tag {", '+ key = "k"')
        self.assertNotIn("on: true is gone", self.told(block("x_y.a", block("tag", 'key = "k"', "on = true")), plan))

    def test_some_instances_do_not_show_that_a_count_has_changed(self):
        plan = '  # x_y.a[1] will be created\n  + resource "x_y" "a" {\n}\n'
        self.assertIn("may have been edited", self.told(block("x_y.a", "count = 2"), plan))

    def test_lines_without_a_change_are_no_plan_without_one(self):
        self.assertIn("These lines show no change", self.told(USER, "Plan: 1 to add, 0 to change, 0 to destroy.\n"))

    def test_a_resource_outside_the_lines_is_not_said_to_stay(self):
        self.told(USER + block("x_y.c"), printed_update("a will be created", "}"))
        self.assertIn("These lines of the plan do not show x_y.c", self.run_main("why", "-plan=plan.txt", "x_y.c").err)

    def test_another_instance_is_no_answer(self):
        plan = '  # x_y.a[0] will be updated in-place\n  ~ resource "x_y" "a" {\n~ v = 1 -> 2\n}\n'
        self.assertNotIn("because", self.told(block("x_y.a", "count = 2", "v = 2"), plan, "x_y.a[5]"))

    def test_a_text_without_the_refresh_may_lack_a_change_by_hand(self):
        plan = printed_update("a will be created", "}") + "Plan: 1 to add, 0 to change, 0 to destroy.\n"
        for start, has_note in (("", True), ("x_y.b: Refreshing state... [id=1]\n", False)):
            self.told(USER, start + plan)
            self.assertEqual(has_note, "outside of Terraform" in unwrapped(self.run_main("why", "-plan=plan.txt").err))

    def test_without_the_refresh_a_new_object_may_have_been_removed_by_hand(self):
        plan = printed_update("a will be created", "}") + "Plan: 1 to add, 0 to change, 0 to destroy.\n"
        self.assertIn("x_y.a is new, or was removed outside of Terraform", self.told(USER, plan))
        self.assertIn("x_y.a is new (", self.told(USER, "x_y.b: Refreshing state... [id=1]\n" + plan))

    def test_an_object_that_is_refreshed_and_then_created_was_removed_by_hand(self):
        plan = '  # x_y.a[1] will be created\n  + resource "x_y" "a" {\n}\nPlan: 1 to add, 0 to change, 0 to destroy.\n'
        for known in (" [id=1]", ""):
            told = self.told(block("x_y.a", "count = 2"), f"x_y.a[1]: Refreshing state...{known}\n{plan}")
            self.assertIn("x_y.a[1] was removed outside of Terraform", told)

    def test_the_refresh_of_another_workspace_or_stack_proves_nothing(self):
        plan = printed_update("a will be created", "}") + "Plan: 1 to add, 0 to change, 0 to destroy.\n"
        for start in ('x_y.a: Refreshing state... [id=1]\nSwitched to workspace "prod".\n',
                      "[dev] x_y.a: Refreshing state... [id=1]\n"):
            self.assertNotIn("was removed", self.told(USER, start + plan))

    def test_what_waits_for_a_change_may_be_outside_the_lines(self):
        told = self.told(USER, printed_update("a will be updated in-place", "~ size = 1 -> 2", "}"), "x_y.a")
        self.assertIn("Nothing in these lines waits for x_y.a.", told)
        self.assertIn("x_y.a waits for nothing in these lines.", told)

    def test_a_text_that_breaks_off_is_no_shorter_text(self):
        plan = printed_update("a will be updated in-place", "~ v = <<-EOT", "    - one")
        self.assertNotIn("is now", self.told(block("x_y.a", 'v = "two"'), plan))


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


BUCKET = "aws_s3_bucket.a"
CODE = ROOT_MODULE + block(BUCKET, 'bucket = "a"')
PROTECTED = ROOT_MODULE + block(BUCKET, 'bucket = "a"', block("lifecycle", "prevent_destroy = true"))


def named(address):
    kind, name = address.split(".", 1)
    return {"addr": address, "module": "", "resource": address, "resource_type": kind,
            "resource_name": name.partition("[")[0], "implied_provider": kind.partition("_")[0]}


def event(kind, message, **more):
    return {"@level": "info", "@message": message, "@module": "tofu.ui", **more, "type": kind}


def refresh(address=BUCKET):
    return event("refresh_start", f"{address}: Refreshing state... [id=a]", hook={"resource": named(address)})


def change(action, address=BUCKET, **more):
    return event("planned_change", f"{address}: Plan to {action}", change={"resource": named(address), "action": action, **more})


def drift(action, address=BUCKET):
    return event("resource_drift", f"{address}: Drift detected ({action})", change={"resource": named(address), "action": action})


def log(*events, separators=(",", ":")):
    """Return what "plan -json" prints for these events."""
    actions = [each["change"]["action"] for each in events if each["type"] == "planned_change"]
    add, update, remove = (actions.count(action) + actions.count("replace") * (action != "update")
                           for action in ("create", "update", "delete"))
    summary = event("change_summary", f"Plan: {add} to add, {update} to change, {remove} to destroy.",
                    changes={"add": add, "change": update, "remove": remove, "operation": "plan"})
    start = event("version", "OpenTofu 1.11.5", tofu="1.11.5", ui="1.2")
    return "".join(json.dumps(each, separators=separators) + "\n" for each in (start, *events, summary))


class Reviewed(Specs):

    def review(self, *words, **files):
        self.files({"main.tf": files.pop("code", CODE), **files})
        ran = self.run_main("review", "-plan=p", *words)
        self.report = unwrapped(ran.out + ran.err)
        return ran.status


class OurOwnSavedPlan(Reviewed):

    def review_of(self, *lines):
        code = block('variable "ok"', "default = false") + block("terraform_data.a", *lines)
        self.files({"main.tf": code})
        self.run_main("plan", "-out=p")
        return self.review(code=code) if os.path.exists(self.path("p")) else None

    def condition(self, kind):
        return block("lifecycle", block(kind, "condition = var.ok", 'error_message = "Not yet."'))

    def test_does_not_pass_after_a_failed_precondition(self):
        self.assertNotEqual(0, self.review_of(self.condition("precondition")))

    def test_does_not_pass_after_a_failed_postcondition(self):
        self.assertNotEqual(0, self.review_of(self.condition("postcondition")))

    def test_does_not_pass_after_a_failed_function(self):
        self.assertNotEqual(0, self.review_of('input = tonumber("${var.ok}x")'))

    def test_passes_if_it_has_succeeded(self):
        self.assertEqual(0, self.review_of("input = var.ok"))


class APlanThatDestroysAll(Reviewed):

    def test_accepts_no_loss_as_json(self):
        self.show_json(CODE, [planned(BUCKET, "delete", {"bucket": "a"}, provider="aws")], {}, state={BUCKET: []})
        self.assertEqual(2, self.review(), self.report)
        self.assertIn("without -destroy", self.report)

    def test_accepts_no_loss_as_a_log(self):
        self.assertEqual(2, self.review(p=log(refresh(), change("delete"))), self.report)
        self.assertNotIn("deposed", self.report)

    def test_passes_if_nothing_holds_data(self):
        code = ROOT_MODULE + block("terraform_data.a")
        self.show_json(code, [planned("terraform_data.a", "delete", {})], {}, state={"terraform_data.a": []})
        self.assertEqual(0, self.review(code=code), self.report)


class ADeposedObjectWithData(Reviewed):

    def stops_as_deposed(self, *words, **files):
        self.assertEqual(3, self.review(*words, code=PROTECTED, **files), self.report)
        self.assertIn("deposed", self.report)
        self.assertNotRegex(self.report, "prevent.destroy|-destroy")

    def test_stops_a_json_plan(self):
        values = {"bucket": "a"}
        self.show_json(CODE, [planned(BUCKET, "no-op", values, values, provider="aws"),
                              planned(BUCKET, "delete", {"bucket": "old"}, provider="aws", deposed="00aa11bb")], {},
                       state={BUCKET: []})
        self.stops_as_deposed()

    def test_stops_a_log(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), change("delete")))

    def test_stops_a_log_with_two_of_them(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), refresh(), change("delete"), change("delete")))

    def test_stops_a_log_that_also_updates_the_live_object(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), change("update"), change("delete")))

    def test_stops_a_log_that_was_written_again_with_blanks(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), change("delete"), separators=(", ", ": ")))

    def test_does_not_cover_the_loss_of_the_live_object(self):
        self.assertEqual(2, self.review(p=log(refresh(), refresh(), change("delete"), change("delete"))), self.report)

    def test_is_not_made_up_from_the_refresh_of_an_earlier_command(self):
        earlier = "".join(log(refresh()).splitlines(True)[:-1])
        self.assertEqual(2, self.review(p=earlier + log(refresh(), change("delete"))), self.report)
        self.assertNotIn("deposed", self.report)

    def test_is_no_risk_without_data(self):
        address = "terraform_data.a"
        text = log(refresh(address), refresh(address), change("delete", address))
        self.assertEqual(0, self.review(p=text, code=ROOT_MODULE + block(address)), self.report)


class ALog(Reviewed):

    def test_is_not_whole_if_nothing_creates_what_is_gone(self):
        self.assertEqual(3, self.review("-strict", p=log(refresh(), drift("delete"))), self.report)
        self.assertIn("-refresh-only", self.report)

    def test_is_whole_without_changes(self):
        self.assertEqual(0, self.review("-strict", p=log(refresh())), self.report)

    def test_is_whole_if_an_object_has_only_drifted(self):
        self.assertEqual(0, self.review("-strict", p=log(refresh(), drift("update"))), self.report)

    def test_is_whole_if_it_creates_what_is_gone(self):
        self.assertEqual(0, self.review("-strict", p=log(refresh(), drift("delete"), change("create"))), self.report)


class ATriggerOutsideOfLifecycle(Committed):
    TRIGGER = "replace_triggered_by = [terraform_data.t]"

    def code(self, *lines):
        return {"main.tf": ROOT_MODULE + block("terraform_data.t") + block("aws_sqs_queue.a", 'name = "a"', *lines)}

    def test_is_an_error_that_says_where_it_belongs(self):
        self.commit(self.code())
        self.files(self.code(self.TRIGGER))
        self.assertIn('"lifecycle" block', self.refused("review", "-since=HEAD"))
        self.assertIn('"lifecycle" block', self.refused("diff", "HEAD"))

    def test_can_be_mended(self):
        self.commit(self.code(self.TRIGGER))
        for lines in ([], [block("lifecycle", self.TRIGGER)]):
            self.files(self.code(*lines))
            self.done("review", "-since=HEAD")
            self.done("diff", "HEAD")
