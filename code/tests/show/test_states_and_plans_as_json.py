"""What show -json, validate -json and the -json log print: the keys that programs read."""
import json
import unittest
from decimal import Decimal
from typing import Any

from support import main

from main import (
    UNKNOWN, Change, Diagnostic, Entry, Instance, Map, OutputChange, OutputValue, Place, SetValue,
    Unknown)

LOCAL = 'provider["registry.terraform.io/hashicorp/local"]'
BUILTIN = 'provider["terraform.io/builtin/terraform"]'
ADDRESS = "terraform_data.a"


def plan(config: str = "{}", state: Any = None, **found: Any) -> Any:
    """Return a plan with the given contents; ``config`` is the text of its one file."""
    stack = main.plannable(main.load_config(".", {"": {"main.tf.json": config}}))
    options = main.PlanOptions(found.pop("mode", "normal"), targets=found.pop("targets", ()))
    state = state or main.State()
    return main.Plan(stack, options, state, state, {}, state)._replace(**found)


def document(**found: Any) -> dict[str, Any]:
    """Return the document of such a plan, as a reader of its JSON gets it."""
    read: dict[str, Any] = json.loads(main.compact_json(main.plan_document(plan(**found))))
    return read


def data_change(verb: str, before: Any, after: Any, **more: Any) -> Change:
    """Return a change of a terraform_data."""
    return Change(ADDRESS, "terraform_data", verb, "", before, after, **more)


def state_of(attributes: dict[str, Any], **more: Any) -> Any:
    """Return a state with one local_file."""
    state = main.State("lineage", 3)
    state.objects["local_file.v"] = Instance("local_file", attributes, provider=LOCAL, **more)
    return state


class UnknownValues(unittest.TestCase):
    """Recorded: a create with {"k": unknown, "l": ["x", 1.5], "z": null} as input."""

    INPUT = {"k": UNKNOWN, "l": ["x", Decimal("1.5")], "z": None}

    def test_known_parts_stand_in_after_and_unknown_ones_in_after_unknown(self) -> None:
        after = {"id": Unknown("string"), "input": self.INPUT,
                 "triggers_replace": None,
                 "output": Unknown(["object", {}])}
        found = document(changes=[data_change("create", None, after)])["resource_changes"][0]
        self.assertEqual(found["change"], {
            "actions": ["create"], "before": None,
            "after": {"input": {"l": ["x", 1.5], "z": None}, "triggers_replace": None},
            "after_unknown": {"id": True, "input": {"k": True, "l": [False, False]},
                              "output": True},
            "before_sensitive": False, "after_sensitive": {"input": {"l": [False, False]}}})

    def test_an_unknown_element_is_null_and_keeps_its_place(self) -> None:
        found = document(outputs=[OutputChange("p", "create", None,
                                               [1, UNKNOWN])])["output_changes"]["p"]
        self.assertEqual((found["after"], found["after_unknown"]), ([1, None], [False, True]))

    def test_an_output_that_is_wholly_unknown_has_no_planned_value(self) -> None:
        made = document(outputs=[OutputChange("pet", "create", None, UNKNOWN)])
        self.assertEqual((made["output_changes"]["pet"]["after"],
                          made["output_changes"]["pet"]["after_unknown"]), (None, True))
        self.assertEqual(made["planned_values"]["outputs"], {"pet": {"sensitive": False}})

    def test_a_wholly_known_object_has_an_empty_after_unknown_whatever_it_holds(self) -> None:
        known = {"id": "i", "input": {"f": "x"}, "output": {"f": "x"}, "triggers_replace": ["t"]}
        found = document(changes=[data_change("noop", known, known)])["resource_changes"][0]
        self.assertEqual(found["change"]["after_unknown"], {})


class SensitiveValues(unittest.TestCase):
    def test_the_sensitive_part_of_an_attribute_is_marked(self) -> None:
        after = {"id": "1", "input": {"p": "secret", "q": 1}, "output": {"p": "secret", "q": 1}}
        made = document(changes=[data_change("create", None, after,
                                             after_sensitive=(("input", "p"),))])
        self.assertEqual(made["resource_changes"][0]["change"]["after_sensitive"],
                         {"input": {"p": True}, "output": {"p": True}})
        self.assertEqual(made["planned_values"]["root_module"]["resources"][0]["sensitive_values"],
                         {"input": {"p": True}, "output": {"p": True}})

    def test_an_output_is_sensitive_when_it_is_so_on_one_side(self) -> None:
        for before, after in ((True, False), (False, True), (True, True), (False, False)):
            made = document(outputs=[OutputChange("o", "update", 1, 2, before, after)])
            self.assertEqual(made["planned_values"]["outputs"]["o"]["sensitive"], before or after)
            self.assertEqual(made["output_changes"]["o"]["before_sensitive"], before or after)


class Actions(unittest.TestCase):
    BEFORE = {"id": "1", "input": None, "output": None, "triggers_replace": "a"}

    def actions(self, verb: str, **more: Any) -> list[str]:
        """Return the actions of a change with that verb."""
        after = None if verb == "delete" else self.BEFORE
        made = document(changes=[data_change(verb, self.BEFORE, after, **more)])
        found: list[str] = made["resource_changes"][0]["change"]["actions"]
        return found

    def test_every_verb_has_the_actions_of_the_real_tool(self) -> None:
        self.assertEqual([self.actions(verb) for verb in ("noop", "update", "delete", "replace")],
                         [["no-op"], ["update"], ["delete"], ["delete", "create"]])
        self.assertEqual(self.actions("replace", create_before_destroy=True), ["create", "delete"])

    def test_a_replacement_says_why_and_by_which_paths(self) -> None:
        change = data_change("replace", self.BEFORE, self.BEFORE,
                             action_reason="replace_because_cannot_update",
                             forced=("input", "triggers_replace"))
        found = document(changes=[change])["resource_changes"][0]
        self.assertEqual(found["action_reason"], "replace_because_cannot_update")
        self.assertEqual(found["change"]["replace_paths"], [["input"], ["triggers_replace"]])

    def test_a_deposed_object_carries_its_key_and_is_in_no_planned_value(self) -> None:
        change = Change("local_file.v", "local_file", "delete", "",
                        {"id": "1", "sensitive_content": None}, None,
                        deposed="026ba11f")
        made = document(changes=[change], prior=state_of({"id": "1"}))
        self.assertEqual(made["resource_changes"], [{
            "address": "local_file.v", "mode": "managed", "type": "local_file", "name": "v",
            "provider_name": "registry.terraform.io/hashicorp/local", "deposed": "026ba11f",
            "change": {"actions": ["delete"], "before": {"id": "1", "sensitive_content": None},
                       "after": None,
                       "after_unknown": {}, "before_sensitive": {"sensitive_content": True},
                       "after_sensitive": False}}])
        self.assertEqual(made["planned_values"], {"root_module": {}})


class PlanFrame(unittest.TestCase):
    def test_it_has_the_keys_of_the_real_tool(self) -> None:
        change = data_change("delete", {"id": "1"}, None)
        self.assertEqual(list(document(changes=[change], drift=[change],
                                       prior=state_of({"id": "1"}),
                                       outputs=[OutputChange("o", "update", "0", "1")])), [
            "format_version", "terraform_version", "planned_values", "resource_drift",
            "resource_changes",
            "output_changes", "prior_state", "configuration", "timestamp", "applyable", "complete",
            "errored"])

    def test_a_plan_can_be_applied_when_it_does_something_and_has_no_error(self) -> None:
        change = data_change("delete", {"id": "1"}, None)

        def flags(**found: Any) -> tuple[bool, bool, bool]:
            made = document(**found)
            return made["applyable"], made["complete"], made["errored"]

        self.assertEqual(flags(), (False, True, False))
        self.assertEqual(flags(changes=[change]), (True, True, False))
        self.assertEqual(flags(changes=[change], errors=[Diagnostic("no")]), (False, False, True))
        self.assertEqual(flags(changes=[change], targets=[ADDRESS]), (True, False, False))

    def test_arguments_have_their_references_and_resources_their_explicit_edges(self) -> None:
        config = """{"resource": {"terraform_data": {
            "a": {"input": ["${terraform_data.b.output.q}"], "triggers_replace": 1,
                  "depends_on": ["terraform_data.b"]},
            "b": {}}}}"""
        first, second = document(config=config)["configuration"]["root_module"]["resources"]
        self.assertEqual(first["expressions"], {
            "input": {"references": ["terraform_data.b.output.q", "terraform_data.b.output", "terraform_data.b"]},
            "triggers_replace": {"constant_value": 1}})
        self.assertEqual((first["depends_on"], second.get("depends_on")),
                         (["terraform_data.b"], None))


class StateForm(unittest.TestCase):
    ATTRIBUTES = {"content": "v", "filename": "./v2.txt", "id": "7a38", "sensitive_content": None}

    def test_a_state_that_holds_nothing_has_only_its_format_version(self) -> None:
        self.assertEqual(main.state_document(main.State("lineage", 9)), {"format_version": "1.0"})

    def test_deposed_objects_follow_the_current_one_with_their_key(self) -> None:
        state = state_of(self.ATTRIBUTES, tainted=True, dependencies=("terraform_data.x",))
        old = Instance("local_file", {"id": "old"}, provider=LOCAL)
        state.deposed["local_file.v"] = {"026ba11f": old}
        head = {"address": "local_file.v", "mode": "managed", "type": "local_file", "name": "v",
                "provider_name": "registry.terraform.io/hashicorp/local", "schema_version": 0}
        self.assertEqual(main.state_document(state)["values"]["root_module"]["resources"], [
            {**head, "values": self.ATTRIBUTES, "sensitive_values": {"sensitive_content": True},
             "depends_on": ["terraform_data.x"], "tainted": True},
            {**head, "values": {"id": "old"}, "sensitive_values": {}, "deposed_key": "026ba11f"}])

    def test_outputs_have_their_type(self) -> None:
        state = main.State()
        state.outputs = {"k": OutputValue(Map(b="1"), True),
                         "s": OutputValue(SetValue(["x"]))}
        self.assertEqual(main.state_document(state)["values"]["outputs"], {
            "k": {"sensitive": True, "value": {"b": "1"}, "type": ["map", "string"]},
            "s": {"sensitive": False, "value": ["x"], "type": ["set", "string"]}})

    def test_objects_that_are_only_carried_along_are_shown_too(self) -> None:
        state = main.State()
        state.foreign.append({"mode": "managed", "type": "aws_x", "name": "n",
                              "provider": 'provider["h/a/aws"]', "instances": [
            {"index_key": "k", "schema_version": 1, "attributes": {"b": 1},
             "sensitive_attributes": [[{"type": "get_attr", "value": "b"}]]}]})
        self.assertEqual(main.state_document(state)["values"]["root_module"]["resources"], [{
            "address": 'aws_x.n["k"]', "mode": "managed", "type": "aws_x", "name": "n",
            "index": "k",
            "provider_name": "h/a/aws", "schema_version": 1, "values": {"b": 1},
            "sensitive_values": {"b": True}}])


class Diagnostics(unittest.TestCase):
    SOURCE = '{"locals":{"l":[1]},"resource":{"terraform_data":{"é":{"input":"a${local.l}"}}}}'

    def test_a_placed_error_has_the_range_and_the_snippet_of_the_real_tool(self) -> None:
        place = Place("main.tf.json", 1, 68, self.SOURCE)
        error = Diagnostic("Invalid", "string required.", place=place)
        self.assertEqual(main.diagnostic_document(error), {
            "severity": "error", "summary": "Invalid", "detail": "string required.",
            "range": {"filename": "main.tf.json", "start": {"line": 1, "column": 68, "byte": 68},
                      "end": {"line": 1, "column": 75, "byte": 75}},
            "snippet": {"context": None, "code": self.SOURCE, "start_line": 1,
                        "highlight_start_offset": 68, "highlight_end_offset": 75, "values": []}})

    def test_bytes_count_from_the_start_of_the_file(self) -> None:
        place = Place("a.tf.json", 3, 2, source=' "k": 3}', byte=20)
        found = main.diagnostic_document(Diagnostic("No", place=place))["range"]
        self.assertEqual((found["start"]["byte"], found["end"]["byte"]), (21, 24))

    def test_a_warning_without_a_place_has_its_address(self) -> None:
        warning = Diagnostic("w", severity="warning", address="a.b")
        self.assertEqual(main.diagnostic_document(warning),
                         {"severity": "warning", "summary": "w", "detail": "", "address": "a.b"})


class LogLines(unittest.TestCase):
    """The lines of terraform 1.11.4, but for the name of the tool."""

    PET = {"addr": "random_pet.name", "module": "", "resource": "random_pet.name",
           "implied_provider": "random",
           "resource_type": "random_pet", "resource_name": "name", "resource_key": None}

    def step(
        self, kind: str, verb: str, object_id: Any, elapsed: int = 0
    ) -> tuple[str, dict[str, Any]]:
        """Return the message and the hook of a step's line."""
        entry = Entry("start", "x", "random_pet.name", verb)
        line = main.step_event(kind, entry, main.shown_id(kind, entry, {"id": object_id}), elapsed)
        self.assertEqual((line["type"], line["hook"].pop("resource")), (kind, self.PET))
        return line["@message"], line["hook"]

    def test_a_step_has_a_start_and_an_end_with_the_id_that_the_object_has_then(self) -> None:
        self.assertEqual(self.step("apply_start", "create", UNKNOWN),
                         ("random_pet.name: Creating...", {"action": "create"}))
        self.assertEqual(self.step("apply_complete", "create", "dear-kangaroo", 61), (
            "random_pet.name: Creation complete after 1m1s [id=dear-kangaroo]",
            {"action": "create", "id_key": "id", "id_value": "dear-kangaroo",
             "elapsed_seconds": 61}))
        self.assertEqual(self.step("apply_complete", "delete", "dear-kangaroo"), (
            "random_pet.name: Destruction complete after 0s",
            {"action": "delete", "elapsed_seconds": 0}))

    def test_slow_and_failed_steps_have_lines(self) -> None:
        self.assertEqual(self.step("apply_progress", "create", UNKNOWN, 10), (
            "random_pet.name: Still creating... [10s elapsed]",
            {"action": "create", "elapsed_seconds": 10}))
        self.assertEqual(self.step("apply_errored", "create", UNKNOWN)[0],
                         "random_pet.name: Creation errored after 0s")

    def test_a_planned_change_says_what_and_why(self) -> None:
        change = Change("random_pet.name", "random_pet", "replace", "", {}, {},
                        action_reason="replace_because_cannot_update")
        line = main.change_event("planned_change", change)
        self.assertEqual(line["change"],
                         {"resource": self.PET, "action": "replace", "reason": "cannot_update"})
        self.assertEqual(line["@message"], "random_pet.name: Plan to replace")
        reasons = ("replace_because_tainted", "replace_by_request", "replace_by_triggers",
                   "delete_because_no_resource_config")
        self.assertEqual([main.change_event("planned_change",
                                            change._replace(action_reason=code))["change"]["reason"]
                          for code in reasons],
                          ["tainted", "requested", "replace_triggered_by",
                           "delete_because_no_resource_config"])

    def test_a_summary_counts_and_names_the_operation(self) -> None:
        line = main.summary_event("plan", (4, 1, 5))
        self.assertEqual((line["type"], line["@message"], line["changes"]), (
            "change_summary", "Plan: 4 to add, 1 to change, 5 to destroy.",
            {"add": 4, "change": 1, "import": 0, "remove": 5, "operation": "plan"}))
        self.assertEqual(main.summary_event("destroy", (0, 0, 7))["@message"],
                         "Destroy complete! Resources: 7 destroyed.")

    def test_the_value_of_a_sensitive_output_is_left_out(self) -> None:
        line = main.outputs_event({"o": OutputValue("secret", True), "a": OutputValue(["x", 1])})
        self.assertEqual(line["outputs"],
                         {"a": {"sensitive": False, "type": ["tuple", ["string", "number"]],
                                "value": ["x", 1]},
                                           "o": {"sensitive": True, "type": "string"}})

    def test_an_error_is_a_line_of_the_level_error(self) -> None:
        line = main.diagnostic_event(Diagnostic("No", "Mend it."))
        self.assertEqual((line["@level"], line["@message"], line["diagnostic"]),
                         ("error", "Error: No",
                          {"severity": "error", "summary": "No", "detail": "Mend it."}))
