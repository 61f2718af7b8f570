"""What plan, show and output print for people: values, their changes, blocks, counts.

A plan shows the edit, hides no more than the secret, and its JSON is that of OpenTofu.
apply never asks, so the plan says what its reader needs: one comment line under the heading.
"""
import json
import re
import textwrap
import time
import unittest
from decimal import Decimal
from types import SimpleNamespace
from typing import Any
from unittest import mock

from main import UNKNOWN, Change, Instance, Map, OutputChange, OutputValue, SetValue
from native import block
from support import allowed, main, unwrapped

from engine import Engine, call, file, output, short, thing


def change(address: str, verb: str, before: dict[str, Any] | None,
           after: dict[str, Any] | None, **rest: Any) -> Change:
    """Return a change of one object."""
    return Change(address, address.split(".")[0], verb, "", before, after, **rest)


def plan(*changes: Change, mode: str = "normal", **rest: Any) -> Any:
    """Return a plan with these changes."""
    resources = {each.address: SimpleNamespace(create_before_destroy=each.create_before_destroy) for each in changes}
    stack: Any = SimpleNamespace(resources=resources, config=main.load_config(".", {"": {"main.tf.json": "{}"}}))
    state = main.State()
    return main.Plan(stack, main.PlanOptions(mode), state, state, {}, state, changes=changes, **rest)


def lines_of(item: Change) -> list[str]:
    """Return the lines between the braces of a block."""
    return main.change_text(item).split("\n")[2:-2]


def edit(before: Any, after: Any) -> str:
    """Return the lines that show how one value becomes another, as an output of the name o."""
    return "\n".join(main.output_changes([OutputChange("o", "update", before, after)]))


class Case(unittest.TestCase):
    """A case whose texts are compared whole."""

    maxDiff = None


class Blocks(Case):
    """One block for each change, with a heading that says what happens and why."""

    def test_a_new_object_shows_every_attribute_that_is_set(self) -> None:
        pet = change("random_pet.name", "create", None, {
            "id": UNKNOWN, "keepers": Map(k="v1", long="w"), "length": 2, "prefix": None,
            "separator": "-"})
        self.assertEqual(main.change_text(pet), "\n".join((
            "  # random_pet.name will be created",
            '  + resource "random_pet" "name" {',
            "      + id        = (known after apply)",
            "      + keepers   = {",
            '            k = "v1"',
            '            long = "w"',
            "        }",
            "      + length    = 2",
            '      + separator = "-"',
            "    }", "")))

    def test_an_object_that_goes_shows_null_behind_every_attribute(self) -> None:
        sleep = change("time_sleep.s", "delete", {
            "create_duration": "2s", "destroy_duration": None, "id": "x", "triggers": Map(a="1")},
            None)
        self.assertEqual(main.change_text(sleep), "\n".join((
            "  # time_sleep.s will be destroyed",
            '  - resource "time_sleep" "s" {',
            '      - create_duration = "2s" -> null',
            '      - id              = "x" -> null',
            "      - triggers        = {",
            '            a = "1"',
            "        } -> null",
            "    }", "")))

    def test_an_update_counts_what_it_hides_and_always_shows_the_id(self) -> None:
        data = change("terraform_data.id2", "update",
                      {"id": "692f", "input": "keep", "output": "keep",
                       "triggers_replace": ["keep"]},
                      {"id": "692f", "input": "keep2", "output": UNKNOWN,
                       "triggers_replace": ["keep"]})
        self.assertEqual(lines_of(data), [
            '        id     = "692f"',
            '      ~ input  = "keep" -> "keep2"',
            '      ~ output = "keep" -> (known after apply)',
            "        # (1 unchanged attribute hidden)"])

    def test_a_replacement_says_which_attributes_force_it(self) -> None:
        pet = change("random_pet.name", "replace",
                     {"id": "evolved-ant", "keepers": Map(k="v1"), "length": 2, "prefix": "x",
                      "separator": "-"},
                     {"id": UNKNOWN, "keepers": Map(k="v2", n="new"), "length": 3,
                      "separator": "-"},
                     forced=("keepers", "length", "prefix"))
        self.assertEqual(main.change_text(pet), "\n".join((
            "  # random_pet.name must be replaced",
            '-/+ resource "random_pet" "name" {',
            '      ~ id      = "evolved-ant" -> (known after apply)',
            "      ~ keepers = { # forces replacement",
            '          ~ k = "v1" -> "v2"',
            '          + n = "new"',
            "        }",
            "      ~ length  = 2 -> 3 # forces replacement",
            '      - prefix  = "x" -> null # forces replacement',
            "        # (1 unchanged attribute hidden)",
            "    }", "")))

    def test_the_heading_gives_the_reason(self) -> None:
        def heading(verb: str, reason: str = "", **rest: Any) -> str:
            shown = change("random_pet.c", verb, {"x": 1}, {"x": 1}, action_reason=reason, **rest)
            return main.change_text(shown).split(' resource "')[0]
        self.assertEqual(heading("replace", "replace_because_tainted"),
                         "  # random_pet.c is tainted, so it must be replaced\n-/+")
        self.assertEqual(heading("replace", "replace_by_request", create_before_destroy=True),
                         "  # random_pet.c will be replaced, as requested\n+/-")
        self.assertEqual(heading("replace", "replace_by_triggers"),
                         "  # random_pet.c will be replaced due to changes in replace_triggered_by\n-/+")
        self.assertEqual(heading("create", "replace_by_triggers"), "  # random_pet.c will be created\n  +")
        self.assertEqual(heading("replace", "replace_because_cannot_update"),
                         "  # random_pet.c must be replaced\n-/+")
        self.assertEqual(heading("delete", "delete_because_no_resource_config"),
                         "  # random_pet.c will be destroyed\n"
                         "  # (because random_pet.c is not in configuration)\n  -")
        self.assertEqual(heading("delete", deposed="805acf2b"),
                         "  # random_pet.c (deposed object 805acf2b) will be destroyed\n"
                         "  # (left over from a partially-failed replacement of this instance)"
                         "\n  -")

    def test_sensitive_values_are_not_shown_whether_they_stay_change_or_go(self) -> None:
        before = {"filename": "f", "sensitive_content": "secret"}
        file = change("local_file.s", "replace", before, {**before, "sensitive_content": "other"},
                      forced=["sensitive_content"])
        self.assertEqual(lines_of(file),
                         ["      ~ sensitive_content = (sensitive value) # forces replacement",
                                          "        # (1 unchanged attribute hidden)"])
        self.assertIn("      - sensitive_content = (sensitive value) -> null",
                      lines_of(change("local_file.s", "delete", before, None)))

    def test_the_sensitive_part_of_a_value_is_hidden_and_so_is_its_copy(self) -> None:
        data = change("terraform_data.s", "create", None,
                      {"input": {"a": "xyzzy"}, "output": {"a": "xyzzy"}},
                      after_sensitive=(("input", "a"),))
        self.assertEqual(lines_of(data),
                         ["      + input  = {", "            a = (sensitive value)", "        }",
                          "      + output = {", "            a = (sensitive value)", "        }"])


class Values(Case):
    """How a value, and what becomes of it, is written: the same in plans, in show and in output."""

    def test_texts_are_quoted_and_what_cannot_be_printed_is_escaped(self) -> None:
        self.assertEqual(main.value_lines('${x} "q" \\ tab\t é\x1b[1m'),
                         ['"${x} \\"q\\" \\\\ tab\\t é\\u001b[1m"'])

    def test_numbers_are_plain_decimals_and_10_is_10_point_0(self) -> None:
        self.assertEqual(edit(Decimal("1e30"), Decimal("1.50")), f"  ~ o = 1{'0' * 30} -> 1.5")
        self.assertEqual(edit(10, Decimal("10.0")), "    o = 10")

    def test_each_part_of_a_collection_has_its_line(self) -> None:
        self.assertEqual(main.value_lines({"b": [1, {}, None], "a b": {"c": True}}), [
            "{", '    "a b" = {', "        c = true", "    }", "    b = [", "        1,",
            "        {},", "        null,",
            "    ]", "}"])

    def test_a_list_of_the_real_tool_is_compared_as_a_list(self) -> None:
        self.assertEqual(edit(main.ListValue(["a"]), ["a", "b"]), edit(["a"], ["a", "b"]))

    def test_a_change_of_type_shows_both_values_whole(self) -> None:
        self.assertEqual(edit(42, "42"), '  ~ o = 42 -> "42"')
        self.assertEqual(edit({}, ["now"]), '  ~ o = {} -> [\n        "now",\n    ]')
        self.assertEqual(edit(["a"], UNKNOWN),
                         '  ~ o = [\n        "a",\n    ] -> (known after apply)')

    def test_inside_a_collection_the_lines_that_go_and_come_are_marked(self) -> None:
        before = {"a": "1", "b": {"c": [1, {"d": True}]}, "zed": "2"}
        after = {"a": "1", "b": {"c": [1, {"d": False}]}, "zed": "2", "q": None}
        self.assertEqual(edit(before, after), "\n".join((
            "  ~ o = {",
            "      ~ b = {",
            "          ~ c = [",
            "                # (1 unchanged element hidden)",
            "              ~ {",
            "                  ~ d = true -> false",
            "                },",
            "            ]",
            "        }",
            "      + q = null",
            "        # (2 unchanged attributes hidden)",
            "    }")))

    def test_of_many_unchanged_lines_two_stand_on_either_side_of_a_change(self) -> None:
        self.assertEqual(edit("\n".join("abcdefgh"), "\n".join("abcdefgX")), "\n".join((
            "  ~ o = <<-EOT", "        a", "        b", "        # (3 unchanged lines hidden)", "        f", "        g",
            "      - h", "      + X", "    EOT")))

    def test_a_text_of_many_lines_is_compared_line_by_line(self) -> None:
        self.assertEqual(edit("a1\na2\na3\n", "b1\na3\n"), "\n".join((
            "  ~ o = <<-EOT", "      - a1", "      - a2", "      + b1", "        a3", "    EOT")))

    def test_a_line_break_at_the_end_is_not_passed_over(self) -> None:
        self.assertEqual(edit("single\nline\n", "single\nline"),
                         '  ~ o = "single\\nline\\n" -> "single\\nline"')

    def test_large_values_are_compared_in_a_moment(self) -> None:
        numbers, start = [str(number) for number in range(5000)], time.process_time()
        edit(numbers, numbers[::-1])
        edit(["x"] * 5000 + numbers, [*numbers, "y"] + ["x"] * 5000)
        self.assertLess(time.process_time() - start, allowed(4))


class Frame(Case):
    """What stands around the blocks."""

    CREATE = change("terraform_data.t", "create", None,
                    {"id": UNKNOWN, "input": "x", "output": UNKNOWN})

    def test_legend_heading_and_counts(self) -> None:
        """Only the symbols in use are explained; a replacement counts twice; no-ops are skipped."""
        noop = change("terraform_data.n", "noop", {"id": "n"}, {"id": "n"})
        old = change("terraform_data.z", "replace", {"id": "z"}, {"id": UNKNOWN},
                     create_before_destroy=True)
        self.assertEqual(main.plan_text(plan(self.CREATE, noop, old)), "\n".join((
            "",
            "Resource actions are indicated with the following symbols:",
            "  + create",
            "+/- create replacement and then destroy",
            "",
            "minigraph will perform the following actions:",
            "",
            "  # terraform_data.t will be created",
            '  + resource "terraform_data" "t" {',
            "      + id     = (known after apply)",
            '      + input  = "x"',
            "      + output = (known after apply)",
            "    }",
            "",
            "  # terraform_data.z must be replaced",
            '+/- resource "terraform_data" "z" {',
            '      ~ id = "z" -> (known after apply)',
            "    }",
            "",
            "Plan: 2 to add, 0 to change, 1 to destroy.",
            "")))

    def test_waits_that_gave_way_are_noted_behind_the_counts(self) -> None:
        note = ("terraform_data.a does not wait for terraform_data.b (destroy): that would close a"
                " cycle. Usually, x.")
        self.assertTrue(main.plan_text(plan(self.CREATE, steps=main.StepGraph({}, {}, {}, [note]))).endswith(
            "Plan: 1 to add, 0 to change, 0 to destroy.\n\n"
            "Note: terraform_data.a does not wait for terraform_data.b (destroy): that\n"
            "would close a cycle. Usually, x.\n"))

    def test_a_plan_with_errors_says_so(self) -> None:
        errors = [main.Diagnostic("x")]
        self.assertIn("\nminigraph planned the following actions, but then encountered a problem:",
                      main.plan_text(plan(self.CREATE, errors=errors)))
        self.assertEqual(main.plan_text(plan(errors=errors)), "\nPlanning failed.\n")

    def test_no_changes(self) -> None:
        for mode, sentence in (("normal", "Your infrastructure matches the configuration."),
                               ("destroy", "No objects need to be destroyed."),
                               ("refresh-only",
                                "Your infrastructure still matches the configuration.")):
            self.assertEqual(main.plan_text(plan(mode=mode)), f"\nNo changes. {sentence}\n")

    def test_what_changed_outside_is_named_first(self) -> None:
        gone = change("local_file.a", "delete", {"id": "f572"}, None)
        note = ("\nNote: Objects have changed outside of minigraph\n"
                "  # local_file.a has been deleted\n")
        self.assertTrue(main.plan_text(plan(self.CREATE,
                                            drift=[gone])).startswith(f"{note}\nResource actions"))
        self.assertEqual(main.plan_text(plan(mode="refresh-only", drift=[gone])), note)

    def test_100000_changes_are_shown_in_seconds(self) -> None:
        """A tenth of them here, in a tenth of the time."""
        file = {"content": "x", "source": None, "filename": "f", "id": UNKNOWN,
                "file_permission": "0777"}
        changes = [change(f"local_file.f{n}", "create", None, file) for n in range(10_000)]
        start = time.process_time()
        self.assertEqual(main.plan_text(plan(*changes)).count("\n"), 7 + 8 * 10_000)
        self.assertLess(time.process_time() - start, allowed(2))


class Outputs(Case):
    def test_changes_are_aligned_to_the_longest_name(self) -> None:
        self.assertEqual(main.output_changes([
            OutputChange("gone", "delete", [1], None),
            OutputChange("not_changed", "noop", 1, 1),
            OutputChange("pet", "update", "ant", UNKNOWN),
            OutputChange("s", "update", "p", "q", True, True)]), [
                "  - gone = [", "        1,", "    ] -> null",
                '  ~ pet  = "ant" -> (known after apply)',
                "  ~ s    = (sensitive value)"])

    def test_a_plan_of_outputs_alone_has_neither_legend_nor_counts(self) -> None:
        self.assertEqual(main.plan_text(plan(outputs=[OutputChange("z", "create", None, "new")])),
                         '\nChanges to Outputs:\n  + z = "new"\n')

    def test_values_are_written_as_in_plans(self) -> None:
        self.assertEqual(main.outputs_text({
            "whole": OutputValue({"id": "3f", "big": 12345678901234567890}),
            "ml": OutputValue("a\nb\n"),
            "secret": OutputValue("x", True), "set": OutputValue(SetValue(["k"]))}),
            "\n".join((
                "ml = <<-EOT", "    a", "    b", "EOT", "secret = (sensitive value)", "set = [",
                '    "k",', "]",
                "whole = {", "    big = 12345678901234567890", '    id = "3f"', "}", "")))


class States(Case):
    def test_objects_come_by_address_the_deposed_behind_the_current_one(self) -> None:
        data = Instance("terraform_data",
                        {"id": "d", "input": {"A": "z", "a b": Decimal("1.5")}, "output": "x"})
        pet = Instance("random_pet", {"id": "p", "keepers": Map(x=""), "prefix": None},
                       tainted=True)
        state = main.State()
        state.objects = {"terraform_data.n": data, "random_pet.p": pet}
        state.deposed = {"random_pet.p": {"0badcafe": pet._replace(tainted=False)}}
        state.outputs = {"t": OutputValue([1])}
        self.assertEqual(main.state_shown(state), "\n".join((
            "# random_pet.p: (tainted)",
            'resource "random_pet" "p" {',
            '    id      = "p"',
            "    keepers = {",
            '        x = ""',
            "    }",
            "}",
            "",
            "# random_pet.p: (deposed object 0badcafe)",
            'resource "random_pet" "p" {',
            '    id      = "p"',
            "    keepers = {",
            '        x = ""',
            "    }",
            "}",
            "",
            "# terraform_data.n:",
            'resource "terraform_data" "n" {',
            '    id     = "d"',
            "    input  = {",
            '        A = "z"',
            '        "a b" = 1.5',
            "    }",
            '    output = "x"',
            "}",
            "",
            "Outputs:",
            "",
            "t = [",
            "    1,",
            "]",
            "")))

    def test_an_empty_state_says_so(self) -> None:
        self.assertEqual(main.state_shown(main.State()),
                         "The state file is empty. No resources are represented.\n")


class AnEditHasALineOfItsOwn(Engine):

    def edit(self, old, new):
        """Return the lines of the input in the plan that changes it."""
        self.applied(thing("a", f"input = {old}"))
        self.root(thing("a", f"input = {new}"))
        self.plan_text = self.done("plan")
        return textwrap.dedent(self.plan_text[self.plan_text.index("      ~ input"):self.plan_text.index("      ~ output")])

    def check(self, old, new, lines):
        self.assertEqual(self.edit(old, new), textwrap.dedent(lines).lstrip("\n").rstrip(" "))

    def test_deep_in_a_map(self):
        self.check('{ a = { port = 1, host = "x", gone = true }, b = 2 }',
                   '{ a = { port = 2, host = "x", "n e w" = null }, b = 2 }', """
            ~ input  = {
                ~ a = {
                    - gone    = true -> null
                    + "n e w" = null
                    ~ port    = 1 -> 2
                      # (1 unchanged attribute hidden)
                  }
                  # (1 unchanged attribute hidden)
              }
            """)

    def test_in_a_json_text(self):
        self.check('jsonencode({ zones = ["a", "b", { n = 1 }] })', 'jsonencode({ zones = ["b", { n = 2 }] })', """
            ~ input  = jsonencode(
                ~ {
                    ~ zones = [
                        - "a",
                          # (1 unchanged element hidden)
                        ~ {
                            ~ n = 1 -> 2
                          },
                      ]
                  }
              )
            """)

    def test_also_where_an_element_comes_beside_it(self):
        self.check('[{ n = "a", v = 1 }, 5]', '[{ n = "a", v = 2 }, "new", 5]', """
            ~ input  = [
                ~ {
                    ~ v = 1 -> 2
                      # (1 unchanged attribute hidden)
                  },
                + "new",
                  # (1 unchanged element hidden)
              ]
            """)

    def test_texts_that_only_spell_the_same_json_are_shown_as_texts(self):
        self.check('"[1]"', '"[ 1 ]"', '~ input  = "[1]" -> "[ 1 ]"\n')

    def test_a_sensitive_key_hides_only_itself(self):
        self.check('{ user = "ida", word = sensitive("walnut") }', '{ user = "max", word = sensitive("hazel") }', """
            ~ input  = {
                ~ user = "ida" -> "max"
                ~ word = (sensitive value)
              }
            """)
        shown = self.plan_text + self.done("show")
        self.assertEqual([word for word in ("walnut", "hazel") if word in shown], [])
        change = self.shown()["resource_changes"][0]["change"]
        self.assertEqual(change["after_sensitive"], {"input": {"word": True}})
        self.assertEqual(change["before_sensitive"], {"input": {"word": True}, "output": {"word": True}})

    def test_a_secret_stays_hidden_when_it_moves_or_loses_its_mark(self):
        for old, new in (('["a", sensitive("walnut")]', '[sensitive("walnut")]'), ('{ k = "walnut" }', '{ k = sensitive("x") }'),
                         ('{ k = sensitive("walnut") }', "[1]"), ('sensitive({ k = "walnut" })', "{ k = 1 }")):
            self.edit(old, new)
            self.assertNotIn("walnut", self.plan_text, old)


class TheJsonOfAPlan(Engine):

    def module(self, text, **modules):
        self.root(text, **modules)
        return self.shown()["configuration"]["root_module"]

    def test_an_expression_has_a_constant_value_or_references(self):
        around = thing("b", "count = 1", "input = { k = 1 }") + call("m", "count = 1") + block('variable "v"', "default = [1]")

        def form(code):
            found = self.module(thing("a", f"input = {code}") + around, m=output("o", "1"))["resources"][0]
            return json.dumps(found["expressions"]["input"]).replace("terraform_data", "T")
        self.agree(r"""
            "a$${b}"  ->  {"constant_value": "a${b}"}
            { k = [1 + 1, null] }  ->  {"constant_value": {"k": [2, null]}}
            upper("a")  ->  {}
            "x${var.v[0]}"  ->  {"references": ["var.v[0]", "var.v"]}
            terraform_data.b[0].input["k"]
                ->  {"references": ["T.b[0].input[\"k\"]", "T.b[0].input", "T.b[0]", "T.b"]}
            terraform_data.b[*].id  ->  {"references": ["T.b"]}
            module.m[0].o  ->  {"references": ["module.m[0].o", "module.m[0]"]}
            [for x in var.v : "${x}${path.module}"]  ->  {"references": ["var.v", "path.module"]}""", form)

    def test_a_variable_has_its_type_and_its_default(self):
        self.files({"terraform.tfvars": "b = 1"})
        found = self.module(block('variable "a"', "type = object({ n = string, m = optional(set(number), [1]) })",
                                  "default = { n = 5 }")
                            + block('variable "b"', 'description = "Any."'))
        self.assertEqual(found["variables"], {
            "a": {"type": ["object", {"m": ["set", "number"], "n": "string"}, ["m"]], "default": {"m": [1], "n": "5"}},
            "b": {"description": "Any.", "required": True}})

    def test_an_output_has_what_it_waits_for(self):
        found = self.module(thing("a", "count = 1")
                            + output("o", "1", 'deprecated = "Use p."', "depends_on = [terraform_data.a[0]]"))
        self.assertEqual(found["outputs"]["o"], {"expression": {"constant_value": 1}, "deprecated": "Use p.",
                                                 "depends_on": ["terraform_data.a[0]"]})

    def test_a_set_lists_its_known_elements_before_the_others(self):
        self.root(thing("a") + output("o", 'setunion(toset([terraform_data.a.id, "z"]), ["b", "z"])'))
        change = self.shown()["output_changes"]["o"]
        self.assertEqual((change["after"], change["after_unknown"]), (["b", "z", None], [False, False, True]))


class AnErrorInAFunctionNamesTheArgument(Engine):

    def test_and_says_why_it_is_wrong(self):
        def error(code):
            self.root(output("o", code))
            return unwrapped(self.refused("plan")).partition(f"In {code}: ")[2]
        self.agree("""
            upper([1])  ->  argument 1 is a list, but a string is required.
            join(",", "a")  ->  argument 2, "a", is a string, but a list is required.
            substr("a", 0)  ->  it takes at least 3 arguments, and has got 2.
            format("%s %d", "a", "b")  ->  argument 3, "b", is wrong: a number is required.
            lookup({ a = 1 }, "b")  ->  argument 2, "b", is wrong: a key of the map, or a default, is required.
            slice([1], 0, 5)  ->  argument 3, 5, is wrong: an index inside the list is required.
            merge({}, [1])  ->  argument 2, [1], is wrong: a map is required.
            index(["a"], "b")  ->  argument 2, "b", is wrong: an element of the list is required.
            cidrsubnet("10.0.0.0/24", 2, 4)  ->  argument 3, 4, is wrong: a number that fits into 2 bits is required.
            timecmp("2026-01-31T12:00:00Z", "noon")
                ->  argument 2, "noon", is wrong: a time such as "2026-01-31T12:00:00Z" is required.""", error)


class TheStateIsOneThatTofuCanShow(Engine):

    def test_it_names_the_registry_of_the_lock_file_also_for_older_objects(self):
        self.applied(block("random_pet.a"))
        self.files({".terraform.lock.hcl": block('provider "registry.opentofu.org/hashicorp/random"', 'version = "3.9.0"')})
        self.applied(block("random_pet.a") + block("random_pet.b"))
        self.assertEqual({entry["provider"] for entry in self.state()["resources"]},
                         {'provider["registry.opentofu.org/hashicorp/random"]'})

    def test_it_follows_what_an_output_says_about_being_deprecated(self):
        self.applied(output("o", "1", 'deprecated = "Use p."'))
        self.root(output("o", "1"))
        self.assertEqual(self.run_main("plan", "-detailed-exitcode").status, 2)
        self.done("apply")
        self.assertEqual(self.state()["outputs"]["o"], {"value": 1, "type": "number"})


CREATES_FIRST = block("lifecycle", "create_before_destroy = true")


def at(name, path, *lines):
    return block(f"local_file.{name}", f'filename = "{path}"', *lines)


class WithRemarks(Engine):

    def remarks(self, about, *words):
        """Return the remarks that have a word, each after its address."""
        found = re.findall(rf"(?m)^  # (\S+) .*\n(?:  # \(.*\n)*?  # \((.*{about}.*)\)", self.done(*words or ["plan"]))
        return [short(f"{address}: {remark}") for address, remark in found]

    def overwriting(self, *words):
        return [each.partition(":")[0].removeprefix("local_file.") for each in self.remarks("overwrites", *words)]


class ACreateThatOverwritesAFile(WithRemarks):

    def test_says_so_for_a_file_of_the_user(self):
        self.files({"a.txt": "notes", "b.txt": "notes"})
        self.root(file("a", '"other"') + file("b", "terraform_data.t.id") + file("fresh", '"x"') + thing("t"))
        self.assertEqual(["a", "b"], self.overwriting())

    def test_says_so_for_a_file_that_was_edited_by_hand(self):
        self.applied(file("a", '"one"'))
        self.files({"a.txt": "mine"})
        self.root(file("a", '"two"'))
        self.assertEqual((["a"], ["a"]), (self.overwriting(), self.overwriting("plan", "-refresh=false")))

    def test_says_so_for_a_file_that_is_only_forgotten(self):
        self.applied(file("a", '"one"'))
        self.root(block("removed", "from = local_file.a") + at("b", "a.txt", 'content = "two"'))
        self.assertEqual(["b"], self.overwriting())

    def test_says_so_in_a_saved_plan(self):
        self.applied(file("a", '"one"'))
        self.root(file("a", '"two"'))
        self.done("plan", "-out=p")
        self.assertEqual([], self.overwriting("show", "p"))
        self.files({"a.txt": "mine"})
        self.assertEqual(["a"], self.overwriting("show", "p"))

    def test_is_silent_if_the_bytes_are_equal(self):
        self.files({"a": "x", "b": "x", "c": "x", "d": "x", "from": "x"})
        self.root(at("a", "a", 'content = "x"') + at("b", "b", 'content_base64 = "eA=="') + at("c", "c", 'source = "from"')
                  + at("d", "d", 'content = sensitive("x")'))
        self.assertEqual([], self.overwriting())

    def test_does_not_trust_a_source_that_the_plan_writes(self):
        self.applied(file("a", '"one"'))
        self.files({"copy": "one"})
        self.root(file("a", '"two"') + at("b", "copy", "source = local_file.a.filename"))
        self.assertEqual(["b"], self.overwriting())

    def test_is_silent_if_the_plan_destroys_that_file(self):
        self.applied(file("a", '"one"') + file("b", '"one"', CREATES_FIRST) + file("c", '"one"'))
        self.root(file("a", '"two"') + file("b", '"two"', CREATES_FIRST) + at("renamed", "./c.txt", 'content = "two"'))
        self.assertEqual(([], []), (self.overwriting(), self.overwriting("plan", "-refresh=false")))

    def test_reads_no_huge_file_to_find_out(self):
        self.files({"a": "equal", "from": "equal"})
        self.root(at("a", "a", 'source = "from"'))
        with mock.patch.object(main, "MAX_COMPARED_FILE", 4):
            self.assertEqual(["a"], self.overwriting())


class AReplacementThatInheritsCreateBeforeDestroy(WithRemarks):

    def setUp(self):
        super().setUp()
        def stack(version):
            return (thing("key", f"triggers_replace = {version}") + thing("alone", f"triggers_replace = {version}")
                    + thing("cert", "triggers_replace = terraform_data.key.id", "count = 1")
                    + thing("site", "triggers_replace = terraform_data.cert[0].id", CREATES_FIRST)
                    + thing("dns", "input = terraform_data.site.id", CREATES_FIRST))
        self.applied(stack(1))
        self.root(stack(2))

    def test_names_the_nearest_resource_that_asks_for_it_also_when_it_is_saved(self):
        for words in (["plan", "-out=p"], ["show", "p"], ["apply", "p"]):
            self.assertEqual([f"{name}: inherits create_before_destroy from site" for name in ("cert[0]", "key")],
                             self.remarks("inherits", *words))

    def test_names_none_that_a_target_leaves_out(self):
        self.assertEqual([], self.remarks("inherits", "plan", "-target=terraform_data.key"))

    def test_is_read_from_the_printed_plan_as_from_the_saved_one(self):
        self.files({"plan.txt": self.done("plan", "-out=p")})
        printed, saved = (json.loads(self.done("order", "-json", f"-plan={self.path(name)}")) for name in ("plan.txt", "p"))
        self.assertEqual(saved["waves"], printed["waves"])


class AValueThatStopsBeingSensitive(WithRemarks):

    def test_is_not_told_as_one_that_becomes_so(self):
        self.applied(thing("a", 'input = sensitive("x")'))
        self.root(thing("a", 'input = "x"'))
        self.assertEqual(["a: only the sensitivity of its values changes"], self.remarks("sensitiv"))


class TheOrderOfAReplacement(Engine):

    def test_says_when_prevent_destroy_forbids_one_of_its_steps(self):
        guarded = thing("b", "triggers_replace = terraform_data.a.id", block("lifecycle", "prevent_destroy = true"))
        self.root(thing("a") + guarded + thing("c"))
        told = {name: unwrapped(self.done("order", f"-replace=terraform_data.{name}")) for name in "abc"}
        note = "b would be replaced, so prevent_destroy stops the plan"
        self.assertEqual(["a", "b"], [name for name in told if note in told[name]])
