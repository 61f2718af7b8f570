"""-plan reads the text of a plan, as a log or a comment has it."""
import io
import json
import re
import unittest
from unittest import mock

from native import Committed, block
from plans.cutting import CutAtEachLine
from support import FIXTURES, main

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
