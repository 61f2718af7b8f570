"""Plans made by hand, as JSON and as files: what is read, and the order of their steps."""
import io
import json
import os
import re
import tarfile
import zipfile

from native import block, drawing
from plans.cutting import CutAtEachLine
from support import write, main
from tables import Specs, planned, resource


class Shown(Specs):

    def steps(self):
        found = json.loads(self.done("order", "-plan=p", "-json"))["waves"]
        return " | ".join(map(", ".join, found)).replace("x_y.", "")

    def causes(self, *words):
        found = json.loads(self.done("why", "-plan=p", "-json", *words))["causes"]
        return "; ".join(each["text"] for each in found)


class WhatIsNoPlan(Shown):

    def test_it_is_called_by_its_name(self):
        def refusal(text):
            write(self.directory, "p", text)
            return " ".join(self.refused("order", "-plan=p").split()).partition(" Use the")[0]
        self.agree("""
            {"serial": 1}  ->  Error: Not a plan p is a state.
            {"remote_plan_format": 1}
                ->  Error: Not a plan p is a link to a cloud plan, which "show -json" can fetch.
            {"encrypted_data": "a"}
                ->  Error: The plan is encrypted Decrypt it on a machine that has the key, and use
                the result instead: tofu show -json p > plan.json
            {"format_version": "1.2", "resource_changes": [
                ->  Error: Damaged plan p: Expecting value: line 1 column 48 (char 47).
            {"format_version": "1.0", "values": {}}  ->  Error: Not a plan p is of unknown type.
            {"format_version": "2.0", "resource_changes": []}
                ->  Error: Unsupported plan format p has format 2.0, but only 0 and 1 are supported.
                Pass the file saved by "plan -out" instead.
            x_y.a: Creating...
                ->  Error: Not a plan p is the log of an apply (try "minigraph timings").
            """, refusal)

    def test_an_archive_has_to_be_a_zip(self):
        with tarfile.open(self.path("p"), "w") as archive:
            archive.addfile(tarfile.TarInfo("plan"))
        self.says(self.refused("order", "-plan=p"), """
            Error: This is a tar archive

            Unpack p first.""")

    def test_a_plan_is_found_in_other_output_but_two_are_refused(self):
        self.plan([planned("x_y.a", "create")], resource("a"), more={"format_version": "1.0"})
        text = self.text("p")
        write(self.directory, "p", f"[command] terraform show\n{text}\n::debug::done")
        self.assertEqual("a", self.steps())
        write(self.directory, "p", text + text.replace("x_y", "x_z"))
        self.says(self.refused("order", "-plan=p"), """
            Error: p holds 2 plans

            Pass a file with a single plan.""")


class ValuesInJson(Shown):

    def told_of(self, before, after, **more):
        self.root(block("x_y.a", "v = 1"))
        self.plan([planned("x_y.a", "update", {"v": before}, {"v": after}, **more)], resource("a"))
        return self.causes()

    def test_only_the_marked_part_is_secret(self):
        self.says(self.told_of({"a": 1, "b": 1}, {"a": 1, "b": 2},
                               after_sensitive={"v": {"a": True}}), """
            x_y.a.v.b: 1 is now 2 (main.tf:2)""")
        self.says(self.told_of({"a": 1}, {"a": 2}, after_sensitive={"v": {"a": True}}), """
            x_y.a.v: another sensitive value (main.tf:2)""")

    def test_an_unknown_element_leads_to_what_it_refers_to(self):
        self.root(block("x_y.a", "v = [1, x_y.b.id]") + block("x_y.b"))
        self.plan([planned("x_y.a", "update", {"v": [1, "i"]}, {"v": [1, None]},
                           after_unknown={"v": [False, True]}),
                   planned("x_y.b", "delete create", {"id": "i"}, {}, after_unknown={"id": True},
                           action_reason="replace_because_tainted")], resource("a"), resource("b"))
        self.says(self.done("why", "-plan=p"), """
            2 changes, 1 cause:
            x_y.b is tainted
              replaces 1: x_y.b
              updates 1: x_y.a""")

    def test_the_habits_of_providers_are_no_edits(self):
        self.agree("""
            [{"n": 1, "l": [{"a": 1}, {"a": 2}]}, {"n": 2, "l": [{"a": 2}, {"a": 1}]}]
                ->  x_y.a.v.n: 1 is now 2 (main.tf:2)
            [{"n": 1, "l": [{"a": 1, "b": ""}]}, {"n": 2, "l": [{"a": 1, "b": null}]}]
                ->  x_y.a.v.n: 1 is now 2 (main.tf:2)
            [{"n": 1, "j": "[1, 2]"}, {"n": 2, "j": "[1,2]"}]  ->  x_y.a.v.n: 1 is now 2 (main.tf:2)
            [{"n": 1, "e": []}, {"n": 2}]  ->  x_y.a.v.n: 1 is now 2 (main.tf:2)
            [{"l": [1, 2]}, {"l": [2, 1]}]  ->  x_y.a.v.l: [1,2] is now [2,1] (main.tf:2)
            """, lambda row: self.told_of(*json.loads(row)))

    def test_without_the_files_a_reference_is_still_followed(self):
        self.plan([planned("x_y.a", "update", {"v": "a"}, {"v": "b"})], resource("a", "var.v"),
                  module={"variables": {"v": {}}}, variables={"v": {"value": "b"}})
        self.says(self.causes(), "x_y.a.v: another value, from var.v")

    def test_a_variable_is_placed_in_the_only_file_that_has_its_value(self):
        self.root(block('variable "v"', "default = 5") + block("x_y.a", "v = var.v"))
        self.files({"a.tfvars": "v = 2\n", "b.tfvars": "v = 3\n", "c.tfvars": "v = 3\n",
                    "d.tfvars": "v = 4\n", "terraform.tfvars": "\nv = 4\n"})

        def causes(value):
            self.plan([planned("x_y.a", "update", {"v": 1}, {"v": int(value)})], resource("a"),
                      variables={"v": {"value": int(value)}})
            return self.causes()
        self.agree("""
            2  ->  x_y.a.v: 1 is now 2, from var.v (a.tfvars:1)
            3  ->  x_y.a.v: 1 is now 3, from var.v (main.tf:1)
            4  ->  x_y.a.v: 1 is now 4, from var.v (terraform.tfvars:2)
            5  ->  x_y.a.v: 1 is now 5, from var.v (main.tf:2)""", causes)


class StepsInJson(Shown):

    def test_the_instances_of_a_module_run_apart_in_opentofu_and_in_old_terraform(self):
        inner = [resource("a", count_expression={"constant_value": 1}),
                 resource("b", "x_y.a[0]", "x_y.a"), resource("c", "x_y.b")]
        call = {"count_expression": {"constant_value": 2}, "module": {"resources": inner}}

        def arrows(row):
            version, *keys = row.split()
            self.plan([planned(f"module.m[{at}].x_y.{name}", "create")
                       for at in (0, 1) for name in ("a[0]", "b", "c")], version=version,
                      module={"module_calls": {"m": call}}, **dict.fromkeys(keys, True))
            return re.sub(r"x_y\.|module\.m", "", drawing(self.done("graph", "-plan=p")))
        self.agree("""
            1.6.9  ->  [0].b>[0].a[0], [0].c>[0].b [1].a[0], [1].b>[1].a[0], [1].c>[0].a[0] [1].b
            1.7.0
                ->  [0].b>[0].a[0] [1].a[0], [0].c>[0].b [1].b, [1].b>[0].a[0] [1].a[0], [1].c>[0].b
                [1].b
            1.7
                ->  [0].b>[0].a[0] [1].a[0], [0].c>[0].b [1].b, [1].b>[0].a[0] [1].a[0], [1].c>[0].b
                [1].b
            1.8  ->  [0].b>[0].a[0], [0].c>[0].b [1].a[0], [1].b>[1].a[0], [1].c>[0].a[0] [1].b
            1.8.0 applyable
                ->  [0].b>[0].a[0] [1].a[0], [0].c>[0].b [1].b, [1].b>[0].a[0] [1].a[0], [1].c>[0].b
                [1].b
            1.8.0  ->  [0].b>[0].a[0], [0].c>[0].b [1].a[0], [1].b>[1].a[0], [1].c>[0].a[0] [1].b
            """, arrows)

    def test_an_action_runs_in_the_order_of_its_triggers(self):
        def run(name, event, *position):
            numbers = zip(("action_trigger_block_index", "actions_list_index"), position)
            return {"address": f"action.x_y.{name}", "lifecycle_action_trigger": {
                "triggering_resource_address": "x_y.a", "action_trigger_event": event,
                **dict(numbers)}}
        self.plan([planned("x_y.a", "create")], resource("a"), action_invocations=[
            run("p", "BeforeCreate", 0, 1), run("z", "BeforeCreate"), run("p", "AfterCreate", 1),
            run("q", "AfterCreate", 1, 1), {"address": "action.x_y.alone"}])
        self.says(self.steps(), """
            action.alone, action.z | action.p (before a) | a | action.p (after a) | action.q""")


def message(*fields):
    """Return a protocol buffer with these (number, value)."""
    def varint(number):
        return bytes([number % 128 + 128]) + varint(number >> 7) if number > 127 else (
            bytes([number]))
    found = b""
    for number, value in fields:
        value = value.encode() if isinstance(value, str) else value
        found += varint(number << 3) + varint(value) if isinstance(value, int) else (
            varint(number << 3 | 2) + varint(len(value)) + value)
    return found


def packed(address, action, *values, more=()):
    """Return a change in a plan file. Each value is that of the attribute v, in MessagePack."""
    sides = [(2, message((1, b"\x81\xa1v" + value))) for value in values]
    return 3, message((13, address), (9, message((1, action), *sides)), *more)


class PlanFiles(Shown):

    def save(self, text, *fields, state=(), lock=""):
        archive = io.BytesIO()
        with zipfile.ZipFile(archive, "w") as members:
            members.writestr("tfplan", message(*fields))
            members.writestr("tfstate", json.dumps({"version": 4, "resources": [
                {"mode": "managed", "type": "x_y", "name": name, "provider": "",
                 "instances": [item]} for name, item in dict(state).items()]}))
            members.writestr("tfconfig/m-/main.tf", text)
            members.writestr(".terraform.lock.hcl", lock)
        write(self.directory, "p", archive.getvalue())

    def first_finding(self):
        found = json.loads(self.run_main("review", "-plan=p", "-json").out)["findings"][0]
        return f"{found['rule']}: {found['message']} -> {found['fix']}"

    def test_each_form_of_a_value_is_unpacked(self):
        def value(digits):
            self.save(block("x_y.a", "v = 1"), packed("x_y.a", 3, b"\x05", bytes.fromhex(digits)))
            return self.causes().removeprefix("x_y.a.v: 5 is now ").removesuffix(" (main.tf:2)")
        self.agree("""
            7f  ->  127
            ff  ->  -1
            e0  ->  -32
            c3  ->  true
            ca3fc00000  ->  1.5
            cd0100  ->  256
            d3fffffffffffffffe  ->  -2
            9280a161  ->  [{},"a"]
            9290a0  ->  [[],""]
            93c2c0d90161  ->  [false,null,"a"]
            dc000101  ->  [1]
            de0001a16101  ->  {"a":1}
            92c4012207  ->  7
            92d4000001  ->  [(known after apply),1]
            92c7020c000001  ->  [(known after apply),1]""", value)

    def test_the_number_of_an_action_depends_on_the_tool(self):
        def steps(row):
            number, *tool = row.split()
            self.save(block("x_y.a"), packed("x_y.a", int(number)), packed("x_y.z", 1),
                      lock='# by "tofu init"' if tool else "")
            return self.steps()
        self.agree("""
            0  ->  z
            5  ->  a (destroy), z
            6  ->  a (destroy), z | a
            7  ->  a, z | a (destroy)
            8  ->  a (forget), z
            9  ->  a, z | a (forget)
            9 tofu  ->  z
            10 tofu  ->  a (forget), z | a
            10  ->  a (unknown action), z""", steps)

    def test_a_run_of_an_action_has_its_event_and_its_position(self):
        def run(name, event, *position):
            trigger = message((1, "x_y.a"), (2, event), *zip((3, 4), position))
            return 30, message((1, f"action.x_y.{name}"), (6, trigger))
        self.save(block("x_y.a"), packed("x_y.a", 1), run("p", 1, 1), run("q", 1, 0, 1),
                  run("r", 1), run("s", 2))
        self.says(self.steps(), "action.r | action.q | action.p | a | action.s")

    def test_a_loop_of_steps_is_explained_edge_by_edge(self):
        self.save(block("x_y.a") + block("x_y.b", "v = x_y.a.id"),
                  packed("x_y.a", 7), packed("x_y.b", 6), packed("x_y.c", 5),
                  state={"a": {"dependencies": ["x_y.c"]}, "b": {"dependencies": ["x_y.a"]},
                         "c": {"dependencies": []}})
        self.says(self.first_finding(), """
            loop: Cycle: x_y.a -> x_y.c (destroy) -> x_y.a (destroy) -> x_y.a.   x_y.a waits for
                x_y.c (destroy): a create or update waits for the destroy of the old objects that it
                needs or needed, and the state records that x_y.a needs x_y.c
              x_y.c (destroy) waits for x_y.a (destroy): an object is destroyed after the objects
              that used it, and the state records that x_y.a needs x_y.c
              x_y.a (destroy) waits for x_y.a: with create_before_destroy the new object comes
              first -> This cannot be ignored. Apply in two steps: first add only
            create_before_destroy to x_y.c in the old files. Then make this change, and keep
            that setting in the blocks that stay.""")

    def test_a_plan_that_failed_says_so(self):
        self.save(block("x_y.a"), (20, 1))
        self.says(self.first_finding(), """
            failed-plan: Planning stopped early with an error, so some changes may be missing. ->
                This cannot be ignored. The file does not hold the error. Plan again to see it.""")
        self.save(block("x_y.a") + block("x_y.b", "for_each = toset([x_y.a.id])"),
                  packed("x_y.a", 1), (20, 1))
        self.says(self.first_finding(), """
            failed-plan: Planning stopped early with an error, so some changes may be missing. The
                likely cause is that x_y.b cannot be planned until x_y.a exists. -> This cannot be ignored. Give the
                elements fixed keys, with a moved block for each that exists, or apply once with -target=x_y.a""")

    def test_a_plan_without_changes_says_so(self):
        self.save(block("x_y.a"), packed("x_y.a", 0, b"\x01"))
        self.says(self.told("why", "-plan=p"), "This plan changes no resource.")

    def causes_of(self, text, *fields, **more):
        self.save(text, *fields, **more)
        return self.causes()

    def test_the_longest_short_forms_and_fields_of_fixed_size_are_passed_over(self):
        longest = (b"\x93\x8f" + b"\xa1a\x01" * 15 + b"\x9f" + b"\x01" * 15 + b"\xbf" + b"a" * 31)
        value = b"\x82\xa1l" + longest + b"\xa1n%c"
        number, content = packed("x_y.a", 3, value % 1, value % 2)
        fixed = b"\x79" + b"\xff" * 8 + b"\x7d" + b"\xff" * 4  # field 15, with 64 and 32 bits
        self.says(self.causes_of(block("x_y.a", "v = 1"), (40, 127), (number, fixed + content)), """
            x_y.a.v.n: 1 is now 2 (main.tf:2)""")

    def test_a_variable_has_the_value_of_the_plan(self):
        given = 2, message((1, "n"), (2, message((1, b"\x02"))))
        self.files({"two.tfvars": "n = 2\n", "on.tfvars": "n = true\n"})
        self.says(self.causes_of(
            block('variable "n"') + block("x_y.a", "count = var.n"), given,
            packed("x_y.a[0]", 0, b"\x01"), packed("x_y.a[1]", 1, b"\x01")), """
            x_y.a.count: 1 is now 2, from var.n (two.tfvars:1)""")
        self.says(self.causes_of(block('variable "n"') + block("x_y.a", "v = var.n ? 1 : 0"),
                                 (2, message((1, "n"), (2, message((1, b"\xc3"))))),
                                 packed("x_y.a", 3, b"\x00", b"\x01")), """
            x_y.a.v: 0 is now 1, from var.n (on.tfvars:1)""")

    def test_a_variable_of_the_plan_chooses_the_element(self):
        self.files({"prod.tfvars": 'k = "b"\n'})
        self.says(self.causes_of(
            block('variable "k"') + block("locals", "m = {", "  a = 1", "  b = 2", "}")
            + block("x_y.a", "v = local.m[var.k]"), packed("x_y.a", 3, b"\x07", b"\x02"),
            (2, message((1, "k"), (2, message((1, b"\xa1b")))))), """
            x_y.a.v: 7 is now 2, from local.m.b (main.tf:6)""")

    def test_a_target_keeps_its_steps_and_what_they_need(self):
        self.save(block("x_y.a") + block("x_y.b", "v = x_y.a.id") + block("x_y.c"),
                  *(packed(f"x_y.{name}", 1) for name in "abc"), (5, "x_y.b"))
        self.assertEqual("a | b", self.steps())

    def test_a_destroy_says_so_itself(self):
        self.says(self.causes_of(block("x_y.a"), packed("x_y.a", 5, b"\x01"), (17, 1)), """
            the plan was made with -destroy""")

    def test_a_sensitive_path_may_end_in_a_key(self):
        def causes(key):
            step = message((2, message((1, b"\xa1" + key.encode()))))
            path = message((1, message((1, "v"))), (1, step))
            sides = [(2, message((1, b"\x81\xa1v\x82\xa1a\x01\xa1b%c" % n))) for n in (1, 2)]
            return self.causes_of(block("x_y.a", "v = 1"), (3, message(
                (13, "x_y.a"), (9, message((1, 3), *sides, (4, path))))))
        self.agree("""
            a  ->  x_y.a.v.b: 1 is now 2 (main.tf:2)
            b  ->  x_y.a.v: another sensitive value (main.tf:2)""", causes)

    def test_the_number_of_a_reason_depends_on_the_tool(self):
        def notes(row):
            number, *tool = row.split()
            self.save(block("x_y.a"), packed("x_y.a", 6, more=[(12, int(number))]),
                      lock='# This file is maintained automatically by "tofu init".' * len(tool))
            told = " ".join(self.run_main("why", "-plan=p").err.split())
            return told.partition(",")[0] or "known"
        self.agree("""
            13  ->  known
            14  ->  Note: minigraph does not know the reason of x_y.a (number 14)
            14 tofu  ->  known
            16 tofu  ->  known
            17 tofu  ->  Note: minigraph does not know the reason of x_y.a (number 17)""", notes)

    def test_it_may_be_packed_once_more(self):
        self.save(block("x_y.a"), packed("x_y.a", 1))
        with zipfile.ZipFile(self.path("artifact"), "w") as archive:
            archive.write(self.path("p"), "p")
            archive.writestr("notes.txt", "")
        os.replace(self.path("artifact"), self.path("p"))
        self.assertEqual("a", self.steps())

    def test_a_resource_waits_for_what_its_later_action_needs_only_from_terraform_1_16_on(self):
        text = (block("x_y.a", "v = x_y.c.id", block("lifecycle", block(
            "action_trigger", "events = [after_create]", "actions = [action.x_y.n]")))
            + block('action "x_y" "n"', block("config", "v = x_y.b.id"))
            + block("x_y.b", "v = x_y.d.id") + block("x_y.c") + block("x_y.d"))
        run = 30, message((1, "action.x_y.n"), (6, message((1, "x_y.a"), (2, 2))))

        def arrows(version):
            self.save(text, *(packed(f"x_y.{name}", 1) for name in "abcd"), run, (14, version))
            return drawing(self.done("graph", "-plan=p")).replace("x_y.", "")
        self.agree("""
            1.15.9  ->  action.n>a b, a>c, b>d
            1.16  ->  action.n>a, a>b c, b>d""", arrows)

    def test_a_loop_that_only_a_destroy_between_two_providers_closes_is_none(self):
        def rules(provider):
            self.save(block("x_y.a"), packed("x_y.a", 7, more=[(8, 'provider["x"]')]),
                      packed("x_y.c", 5, more=[(8, f'provider["{provider}"]')]),
                      state={"a": {"dependencies": ["x_y.c"]}, "c": {"dependencies": ["x_y.a"]}})
            found = json.loads(self.run_main("review", "-plan=p", "-json").out)["findings"]
            return ", ".join(f"{each['rule']} at {each['address']}" for each in found) or "none"
        self.agree("""
            x  ->  loop at x_y.a
            other  ->  none""", rules)


class Text(CutAtEachLine, Shown):

    def told_of(self, lines, end="Plan: 0 to add, 1 to change, 0 to destroy."):
        self.root(block("x_y.a", "v = 1"))
        text = "".join(f"      {line}\n" for line in lines.replace("_", " ").split("; "))
        write(self.directory, "p", 'x_y.a: Refreshing state...\n  # x_y.a will be updated in-place\n'
              f'  ~ resource "x_y" "a" {{\n{text}    }}\n{end}\n')
        ran = self.run_main("why", "-plan=p", "-json")
        if ran.status:
            return ran.err.split("\n")[1]
        return "; ".join(each["text"] for each in json.loads(ran.out)["causes"])

    def test_a_text_of_several_lines_ends_at_the_column_of_its_name(self):
        """A "_" stands for a blank."""
        self.agree(r"""
            - v = <<-EOT; ______a; __EOT -> null; ~ w = 1 -> 1
                ->  x_y.a.v: "a\n" is gone (main.tf:2)
            - v = <<-EOT; ______a; __EOT -> null; ~ w = 1 -> 2; - x = 1 -> null
                ->  x_y.a.x is no longer set (main.tf:1); x_y.a.v: "a\n" is gone (main.tf:2)
            ~ v = <<-EOT; ____+ a; __EOT # forces replacement; - x = 1 -> null
                ->  x_y.a.x is no longer set (main.tf:1); x_y.a.v: "" is now "a\n" (main.tf:2)
            - v = <<-EOT; ______a; EOT -> null; - x = 1 -> null
                ->  x_y.a.x is no longer set (main.tf:1); x_y.a.v: "a\n" is gone (main.tf:2)
            ~ v = <<-EOT; ______EOT; ____+ EOT b; __EOT
                ->  x_y.a.v: "EOT\n" is now "EOT\nEOT b\n" (main.tf:2)
            ~ v = [; ____+ <<-EOT; __________a; ______EOT,; __]
                ->  x_y.a.v: [] is now ["a\n"] (main.tf:2)""", self.told_of)

    def test_an_empty_value_counts_only_where_it_is_added(self):
        self.agree("""
            - v = [] -> null  ->  Neither the plan nor the configuration shows why
            + v = [1]  ->  x_y.a.v: now [1] (main.tf:2)
            - v = 1 -> (known after apply)  ->  Neither the plan nor the configuration shows why
            ~ v = [; - 1,; + (known after apply),; ]
                ->  x_y.a.v: [1] is now [(known after apply)] (main.tf:2)""", self.told_of)

    def test_two_sums_or_two_starts_are_several_plans(self):
        total = "Plan: 0 to add, 1 to change, 0 to destroy."
        for end in (f"{total}\n{total.replace('1', '2')}", "the following actions\n" * 2):
            self.assertEqual("Error: p holds several plans", self.told_of("~ v = 0 -> 1", end))
        self.says(self.told_of("~ v = 0 -> 1", f"the following actions\n{total}\n{total}"), """
            x_y.a.v: 0 is now 1 (main.tf:2)""")

    def test_only_the_end_of_a_line_says_that_it_forces_a_replacement(self):
        self.says(self.told_of('~ v = "a\tb" -> "# forces replacement, or so it says here"'), r"""
            x_y.a.v: "a\tb" is now "# forces replacement, or so it says here" (main.tf:2)""")


class ProvidersInJson(Shown):

    def test_a_resource_waits_for_what_the_provider_of_its_module_needs(self):
        inner = [resource("b", provider_config_key="module.m:x")]
        self.plan([planned("module.m.x_y.b", "create"), planned("module.m.z_z.a", "create"),
                   planned("x_y.c", "create")], resource("c", provider_config_key="x"),
                  module={"module_calls": {"m": {"module": {
                      "resources": [*inner, resource("a", type="z_z")]}}}})
        plan = json.loads(self.text("p"))
        plan["configuration"]["provider_config"] = {"module.m:x": {
            "name": "x", "module_address": "module.m",
            "expressions": {"v": {"references": ["z_z.a.id", "z_z.a", "provider::x::f"]}}}}
        write(self.directory, "p", plan)
        self.says(self.steps(), "module.m.z_z.a, c | module.m.b")

    def test_only_a_deletion_brings_the_note_on_create_before_destroy(self):
        def notes(action):
            self.root(block("x_y.a"))
            self.plan([planned("x_y.a", action, {"id": 1})], resource("a"))
            return "noted" if "create_before_destroy" in self.told("order", "-plan=p") else "none"
        self.agree("""
            delete  ->  noted
            update  ->  none""", notes)

    def test_a_data_source_is_a_step_only_if_it_is_read(self):
        self.plan([planned("data.x_y.a", "read"), planned("data.x_y.b", "delete")])
        self.says(self.steps(), "data.a")


class ANumberInAPlanFile(Specs):

    def test_it_goes_on_after_each_byte_whose_top_bit_is_set(self):
        self.assertEqual([(127, 1), (128, 2), (300, 2)],
                         [main.packed_number(data, 0) for data in (b"\x7f\x01", b"\x80\x01", b"\xac\x02")])
