"""Plans made by hand, as JSON and as files: what is read, and the order of their steps."""
from __future__ import annotations

import io
import json
import re
import tarfile
import zipfile

from stacks import block, drawing
from support import write
from tables import Specs


def change(address, actions, before=None, after=None, provider="x", **more):
    """Return an entry of resource_changes."""
    inner = {name: more.pop(name) for name in ("after_unknown", "after_sensitive") if name in more}
    return {"address": address, "provider_name": f"registry.terraform.io/hashicorp/{provider}",
            "change": {"actions": actions.split(), "before": before, "after": after, **inner},
            **more}


def resource(address, *references, **more):
    """Return a resource of the configuration in a plan."""
    return {"mode": "managed", "type": "x_y", "name": address, **more,
            "expressions": {"v": {"references": references}} if references else {}}


class Shown(Specs):

    def plan(self, changes, *resources, version="1.7.0", state=None, module=None, **more):
        """Write the output of show -json. ``state`` maps each object to what it needed."""
        objects = [{"address": address, "depends_on": needs}
                   for address, needs in (state or {}).items()]
        write(self.directory, "p", {
            "format_version": "1.2", "terraform_version": version, "resource_changes": changes,
            "prior_state": {"values": {"root_module": {"resources": objects}}},
            "configuration": {"root_module": {"resources": resources, **(module or {})}}, **more})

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
        self.plan([change("x_y.a", "create")], resource("a"), more={"format_version": "1.0"})
        text = self.text("p")
        write(self.directory, "p", f"[command] terraform show\n{text}\n::debug::done")
        self.assertEqual("a", self.steps())
        write(self.directory, "p", text * 2)
        self.says(self.refused("order", "-plan=p"), """
            Error: p holds 2 plans

            Pass a file with a single plan.""")


class ValuesInJson(Shown):

    def told_of(self, before, after, **more):
        self.root(block("x_y.a", "v = 1"))
        self.plan([change("x_y.a", "update", {"v": before}, {"v": after}, **more)], resource("a"))
        return self.causes()

    def test_only_the_marked_part_is_secret(self):
        self.says(self.told_of({"a": 1, "b": 1}, {"a": 1, "b": 2},
                               after_sensitive={"v": {"a": True}}), """
            x_y.a.v.b: 1 is now 2 (main.tf:2)""")
        self.says(self.told_of({"a": 1}, {"a": 2}, after_sensitive={"v": {"a": True}}), """
            x_y.a.v: another sensitive value (main.tf:2)""")

    def test_an_unknown_element_leads_to_what_it_refers_to(self):
        self.root(block("x_y.a", "v = [1, x_y.b.id]") + block("x_y.b"))
        self.plan([change("x_y.a", "update", {"v": [1, "i"]}, {"v": [1, None]},
                          after_unknown={"v": [False, True]}),
                   change("x_y.b", "delete create", {"id": "i"}, {}, after_unknown={"id": True},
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
        self.plan([change("x_y.a", "update", {"v": "a"}, {"v": "b"})], resource("a", "var.v"),
                  module={"variables": {"v": {}}}, variables={"v": {"value": "b"}})
        self.says(self.causes(), 'x_y.a.v: "a" is now "b", from var.v')

    def test_a_variable_is_placed_in_the_only_file_that_has_its_value(self):
        self.root(block('variable "v"', "default = 5") + block("x_y.a", "v = var.v"))
        self.files({"a.tfvars": "v = 2\n", "b.tfvars": "v = 3\n", "c.tfvars": "v = 3\n",
                    "d.tfvars": "v = 4\n", "terraform.tfvars": "\nv = 4\n"})

        def causes(value):
            self.plan([change("x_y.a", "update", {"v": 1}, {"v": int(value)})], resource("a"),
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
            self.plan([change(f"module.m[{at}].x_y.{name}", "create")
                       for at in (0, 1) for name in ("a[0]", "b", "c")], version=version,
                      module={"module_calls": {"m": call}}, **dict.fromkeys(keys, True))
            return re.sub(r"x_y\.|module\.m", "", drawing(self.done("graph", "-plan=p")))
        self.agree("""
            1.6.9  ->  [0].b>[0].a[0], [0].c>[0].b [1].a[0], [1].b>[1].a[0], [1].c>[0].a[0] [1].b
            1.7.0
                ->  [0].b>[0].a[0] [1].a[0], [0].c>[0].b [1].b, [1].b>[0].a[0] [1].a[0], [1].c>[0].b
                [1].b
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
        self.plan([change("x_y.a", "create")], resource("a"), action_invocations=[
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
                         "c": {"dependencies": ["x_y.b"]}})
        self.says(self.first_finding(), """
            loop: Cycle: x_y.a -> x_y.c (destroy) -> x_y.a (destroy) -> x_y.a.   x_y.a waits for
                x_y.c (destroy): a create or update waits for the destroy of the old objects that it
                needs or needed, and the state records that x_y.a needs x_y.c
              x_y.c (destroy) waits for x_y.a (destroy): an object is destroyed after the objects
              that used it, and the state records that x_y.a needs x_y.c
              x_y.a (destroy) waits for x_y.a: with create_before_destroy the new object comes
              first -> The real tool cannot apply this plan. Apply in two steps: first remove the
              old dependency, or set create_before_destroy alike on all of these, without replacing
              anything. Then make the rest of the change.""")

    def test_a_plan_that_failed_says_so(self):
        self.save(block("x_y.a"), (20, 1))
        self.says(self.first_finding(), """
            failed-plan: Planning stopped early with an error, so some changes may be missing. ->
                The file does not hold the error. Plan again to see it.""")
        self.save(block("x_y.a") + block("x_y.b", "for_each = toset([x_y.a.id])"),
                  packed("x_y.a", 1), (20, 1))
        self.says(self.first_finding(), """
            failed-plan: Planning stopped early with an error, so some changes may be missing. The
                likely cause is that x_y.b cannot be planned until x_y.a exists. -> Give the
                elements fixed keys, or apply once with -target=x_y.a""")

    def test_a_plan_without_changes_says_so(self):
        self.save(block("x_y.a"), packed("x_y.a", 0, b"\x01"))
        self.says(self.told("why", "-plan=p"), "This plan changes no resource.")
