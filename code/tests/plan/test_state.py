"""The state file: every kind of value there and back, what is carried along, what is refused, serials and backups.

The marks and dependencies in the state are those that OpenTofu 1.11.5 records, since it goes on from them.
"""
import contextlib
import json
import re
import tempfile
import unittest
from decimal import Decimal
from typing import Any
from unittest import mock

from main import Instance, Map, OutputValue, SetValue, State, read_state, state_text
from native import block
from support import RECORDED, InStack, main, write

from engine import Engine, call, condition, output, thing

BUILTIN = 'provider["terraform.io/builtin/terraform"]'
LINEAGE = "11111111-2222-4333-8444-555555555555"


def document(*resources: dict[str, Any], **others: Any) -> str:
    """Return the text of a state file with these entries."""
    return json.dumps({"version": 4, "serial": 1, "lineage": LINEAGE, "outputs": {}, "resources": list(resources), **others})


def data(name: str = "a", count: int = 1, **instance: Any) -> dict[str, Any]:
    """Return the entry of one terraform_data whose instances hold what is given."""
    given = {"schema_version": 0, "attributes": {"id": "i"}, **instance}
    return {"mode": "managed", "type": "terraform_data", "name": name, "provider": BUILTIN, "instances": [given] * count}


def with_input(value: Any, kind: Any) -> str:
    """Return a state file with one terraform_data whose input is written as given."""
    return document(data(attributes={"id": "i", "input": {"value": value, "type": kind}}))


def there_and_back(state: State) -> State:
    """Return what is read from what is written."""
    return read_state(state_text(state), "terraform.tfstate")


def instance(*needs: str, **attributes: Any) -> Instance:
    """Return a terraform_data with attributes and recorded dependencies."""
    whole = {**dict.fromkeys(sorted(main.SCHEMAS["terraform_data"].kinds)), **attributes}
    return Instance("terraform_data", whole, dependencies=needs, provider=BUILTIN)


def refusal(text: str) -> str:
    """Return what read_state says of a text that it refuses."""
    try:
        read_state(text, "x.tfstate")
    except main.StateError as error:
        return f"{error.diagnostics[0].summary}: {error.diagnostics[0].detail}"
    raise AssertionError("it was read")


class ValuesThereAndBack(unittest.TestCase):
    """What is written of a dynamic value is read as the same value of the same type."""

    KINDS: dict[str, Any] = {
        "a text": "x", "an empty text": "", "a number as text": "42", "a whole number": 42, "zero": 0,
        "a fraction": Decimal("1.5"), "a tiny number": Decimal("0.0000001"),
        "a number beyond 64 bits": 123456789012345678901234567890, "a power of ten": 10**30,
        "154 digits": int("9" * 154), "true": True, "false": False,
        "a list": [1, "a", True, None], "an empty list": [], "an object": {"a": 1, "b": [None]}, "an empty object": {},
        "a key that is no name": {"a b": 1, "": 2, "é": 3}, "nested": {"l": [{"x": [[1]]}]},
        "a map": Map({"k": "v"}), "an empty map": Map(), "a map in a list": [Map({"k": "v"}), {"k": "v"}],
        "a list of a type": main.ListValue(["a"]),
        "a set in an object": {"s": SetValue(["a", "b"])},
        "quotes and controls": "\"q\" \\ / \t \n \r \x01 \x7f", "what Go escapes": "<b>&amp; \u2028 \u2029",
        "beyond ASCII": "é ☃ 𝄞 e\u0301", "a template": "${literal} %{x}"}

    def test_every_kind_of_value_comes_back_as_it_was(self) -> None:
        for name, value in self.KINDS.items():
            with self.subTest(name):
                state = State(LINEAGE, 1)
                state.objects["terraform_data.a"] = instance(id="i", input=value)
                state.outputs["o"] = OutputValue(value)
                found = there_and_back(state)
                self.assertTrue(main.same(value, found.objects["terraform_data.a"].attributes["input"]))
                self.assertTrue(main.same(value, found.outputs["o"].value))
                self.assertEqual(state_text(state), state_text(found))

    def test_the_forms_in_the_file_are_those_of_the_real_tool(self) -> None:
        forms: list[Any] = [
            ("x", {"value": "x", "type": "string"}), (None, None), ({}, {"value": {}, "type": ["object", {}]}),
            ([1, None], {"value": [1, None], "type": ["tuple", ["number", "dynamic"]]}),
            (Map(k="v"), {"value": {"k": "v"}, "type": ["map", "string"]})]
        self.assertEqual([form for _, form in forms], [main.write_attribute(value, "dynamic") for value, _ in forms])

    def test_numbers_are_written_in_full_and_without_exponent(self) -> None:
        numbers = {"a": Decimal("1E+3"), "b": Decimal("1E-7"), "c": Decimal("1.50"), "d": 10**30}
        self.assertEqual(["1000", "0.0000001", "1.5", "1000000000000000000000000000000"],
                         re.findall(r": ([0-9.]+)", main.json_text(numbers)))

    def test_a_lone_surrogate_does_not_stop_the_write(self) -> None:
        state = State()
        state.outputs["o"] = OutputValue("\ud800")
        with tempfile.TemporaryDirectory() as directory, main.StateFile(f"{directory}/s", "test") as file:
            file.save(state)
            self.assertIn(b'"value": "?"', file.read())

    def test_elements_of_keepers_that_are_no_text_are_read_as_text(self) -> None:
        entry = {**data(attributes={"id": "p", "length": "2", "keepers": {"n": 1, "b": True, "s": "x"}}), "type": "random_pet"}
        found = read_state(document(entry), "x").objects["random_pet.a"].attributes
        self.assertEqual((2, Map(n="1", b="true", s="x")), (found["length"], found["keepers"]))


class InstancesThereAndBack(unittest.TestCase):

    def test_everything_that_is_known_of_an_object_comes_back(self) -> None:
        state = State(LINEAGE, 7)
        state.objects["local_file.a"] = Instance(
            "local_file", dict.fromkeys(main.SCHEMAS["local_file"].kinds, "x"), True, ("random_pet.p", "time_sleep.t"), True,
            (("sensitive_content",),), 'provider["registry.terraform.io/hashicorp/local"]', {"private": "bnVsbA=="})
        state.deposed["local_file.a"] = {"0a1b2c3d": state.objects["local_file.a"]._replace(tainted=False)}
        state.outputs["o"] = OutputValue(1, True)
        found = there_and_back(state)
        self.assertEqual((state.objects, state.deposed, state.outputs, LINEAGE, 7),
                         (found.objects, found.deposed, found.outputs, found.lineage, found.serial))

    def test_sensitive_paths_keep_names_indexes_and_keys(self) -> None:
        paths = (("input",), ("input", 0), ("input", "k", 1))
        written = [main.write_path(path, {"input": Map(k=[1, 2])}) for path in paths]
        self.assertEqual(paths, main.read_paths(written))
        self.assertEqual([{"type": "get_attr", "value": "input"}, {"type": "index", "value": {"value": 0, "type": "number"}}],
                         written[1])

    def test_missing_attributes_are_null_and_unknown_ones_are_dropped(self) -> None:
        found = read_state(document(data(attributes={"id": "i", "newer": 1})), "x").objects["terraform_data.a"]
        self.assertEqual({"id": "i", "input": None, "output": None, "triggers_replace": None}, found.attributes)

    def test_what_may_be_missing_may_be_missing(self) -> None:
        entry = {"mode": "managed", "type": "terraform_data", "name": "a", "provider": BUILTIN, "instances": [{"attributes": {}}]}
        found = read_state(json.dumps({"version": 4, "resources": [entry]}), "x")
        self.assertEqual(("", 0, (), False), (found.lineage, found.serial, *found.objects["terraform_data.a"][3:5]))

    def test_an_empty_file_is_an_empty_state(self) -> None:
        self.assertTrue(read_state(" \n", "x").holds_nothing())


class RecordedFiles(unittest.TestCase):
    """State files that terraform 1.11.4 wrote."""

    def test_they_are_written_back_as_they_were(self) -> None:
        lines = (RECORDED / "states.jsonl").read_text(encoding="utf-8").splitlines()
        self.assertEqual(3, len(lines))
        for line in lines:
            case = json.loads(line, parse_float=Decimal, parse_int=main.read_number)
            with self.subTest(case["name"]):
                text = main.json_text(with_hashes(case["state"]))
                self.assertEqual(json.loads(text), json.loads(state_text(read_state(text, case["name"]))))

    def test_the_one_with_a_deposed_object_holds_both(self) -> None:
        lines = (RECORDED / "states.jsonl").read_text(encoding="utf-8").splitlines()
        case = next(json.loads(line) for line in lines if "state-deposed" in line)
        state = read_state(json.dumps(case["state"]), case["name"])
        self.assertEqual((["local_file.v", "terraform_data.ptr"], {"local_file.v": ["026ba11f"]}),
                         (sorted(state.objects), {address: list(found) for address, found in state.deposed.items()}))


def with_hashes(state: Any) -> Any:
    """Return a raw state with the hashes of local_file that came with later provider releases than the samples'."""
    for entry in state["resources"]:
        for item in entry["instances"] if entry["type"] == "local_file" else ():
            item["attributes"] = dict(sorted({**item["attributes"], **dict.fromkeys(main.HASHES)}.items()))
    return state


class Foreign(unittest.TestCase):
    """What minigraph does not understand is written back unchanged, in its place."""

    ENTRIES: list[dict[str, Any]] = [
        {"mode": "data", "type": "http", "name": "d", "provider": "p", "instances": [{"attributes": {"n": 1}}]},
        {"mode": "managed", "type": "aws_vpc", "name": "v", "provider": "p", "instances": [{"identity": {"x": None}}]},
        {"mode": "managed", "type": "other_thing", "name": "many", "provider": BUILTIN,
         "instances": [{"index_key": 0, "attributes": {}}, {"index_key": "k", "attributes": {}}]},
        {"module": "module.m", "mode": "managed", "type": "aws_vpc", "name": "a", "provider": "p", "instances": []}]

    def test_it_is_kept_entry_by_entry(self) -> None:
        found = there_and_back(read_state(document(*self.ENTRIES, data("own")), "x"))
        self.assertEqual((self.ENTRIES, ["terraform_data.own"]), (found.foreign, sorted(found.objects)))

    def test_entries_are_sorted_by_module_mode_type_and_name(self) -> None:
        text = state_text(read_state(document(*reversed(self.ENTRIES), data("own")), "x"))
        self.assertEqual(["d", "v", "many", "own", "a"], [item["name"] for item in json.loads(text)["resources"]])

    def test_big_numbers_in_it_keep_all_digits(self) -> None:
        entry = '{"mode":"data","type":"t","name":"n","instances":[{"attributes":{"n":12345678901234567890.5}}]}'
        text = document().replace("[]", f"[{entry}]")
        self.assertIn('"n": 12345678901234567890.5', state_text(read_state(text, "x")))

    def test_unknown_keys_of_the_file_and_of_an_instance_are_kept(self) -> None:
        others = {"check_results": [{"status": "pass"}], "newer": {"k": 1}}
        found = json.loads(state_text(read_state(document(data(private="eA==", identity={"a": 1}), **others), "x")))
        kept = found["resources"][0]["instances"][0]
        self.assertEqual((others, "eA==", {"a": 1}), ({name: found[name] for name in others}, kept["private"], kept["identity"]))


class Refusals(unittest.TestCase):
    """A damaged file is left as it is, and the message says which file and what is wrong with it."""

    FORMAT = "Unsupported state file: x.tfstate: "

    def test_what_is_no_state_file_is_refused(self) -> None:
        texts = {
            "{": "Expecting property name enclosed in double quotes: line 1 column 2 (char 1)",
            "[]": "a part of it has the wrong type", "{}": "'version' is missing",
            '{"version": 3}': "only version 4 is supported", '{"version": "4"}': "only version 4 is supported",
            '{"version": 4, "serial": [1]}': "a part of it has the wrong type",
            '{"version": 4, "outputs": [1]}': "a part of it has the wrong type",
            '{"version": 4, "resources": 1}': "a part of it has the wrong type",
            "[" * 100_000: "a part of it has the wrong type"}
        for text, what in texts.items():
            self.assertEqual(f"{self.FORMAT}{what}. Nothing was changed.", refusal(text))

    def test_an_entry_that_does_not_fit_is_named_with_its_fault(self) -> None:
        file = {"mode": "managed", "type": "local_file", "name": "f", "instances": [{"attributes": {}}]}
        form = '"instances" is not a list of objects with attributes'
        entries: dict[str, Any] = {
            "terraform_data.a is in the file twice": data(count=2),
            "a newer provider wrote the object (its schema_version is not 0)": data(schema_version=1),
            "'bare' is not of the type 'dynamic'": data(attributes={"input": "bare"}),
            "a number is required": {**data(attributes={"length": True}), "type": "random_pet"},
            "'attributes' is missing": {**data(), "instances": [{}]},
            "'provider' is missing": file,
            form: {**data(), "instances": [1]}}
        for what, found in entries.items():
            self.assertEqual(f"{self.FORMAT}in resources[0], {what}. Nothing was changed.", refusal(document(found)))
        self.assertEqual(f"{self.FORMAT}in resources[1], terraform_data.a is in the file twice. Nothing was changed.",
                         refusal(document(data(), data())))

    def test_a_damaged_entry_of_another_type_is_refused_too(self) -> None:
        for damaged in (1, {"attributes": 1}, {"attributes": {}, "deposed": 1}):
            self.assertIn("in resources[0], ", refusal(document({**data(), "type": "aws_vpc", "instances": [damaged]})))

    def test_a_value_that_is_not_of_its_type_is_refused(self) -> None:
        pairs = [([1], "string", "string required"), ("x", "number", "a number is required"),
                 (1, "bool", "1 is not of the type 'bool'"), ([1], ["tuple", []], "[1] is not of the type ['tuple', []]"),
                 ({"a": 1}, ["object", {}], "{'a': 1} is not of the type ['object', {}]"),
                 ("x", "odd", "'x' is not of the type 'odd'"), ("x", "dynamic", "'x' is not of the type 'dynamic'")]
        for value, kind, what in pairs:
            self.assertEqual(f"{self.FORMAT}in resources[0], {what}. Nothing was changed.", refusal(with_input(value, kind)))

    def test_an_output_without_its_type_is_refused(self) -> None:
        self.assertEqual(f"{self.FORMAT}in outputs.o, 'type' is missing. Nothing was changed.",
                         refusal(document(outputs={"o": {"value": 1}})))

    def test_nothing_else_than_a_refusal_comes_of_any_wrong_shape(self) -> None:
        """Every part of a sound file is replaced by values of other kinds."""
        sound = json.loads(document(data(dependencies=["a.b"], sensitive_attributes=[[{"type": "get_attr", "value": "input"}]]),
                                    outputs={"o": {"value": [1], "type": ["tuple", ["number"]]}}))
        for path in list(paths_of(sound)):
            for odd in (None, True, 1, -1, "x", [], [1], {}, {"x": 1}, [[1]]):
                with self.subTest(f"{path} {odd}"), contextlib.suppress(main.StateError):
                    state_text(read_state(json.dumps(replaced(sound, path, odd)), "x"))


def paths_of(value: Any, path: Any = ()) -> Any:
    """Yield the way to every part of a JSON value."""
    for key, item in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        yield (*path, key)
        yield from paths_of(item, (*path, key))


def replaced(value: Any, path: Any, other: Any) -> Any:
    """Return a JSON value with one part replaced."""
    if not path:
        return other
    twin = value.copy()
    twin[path[0]] = replaced(value[path[0]], path[1:], other)
    return twin


class Written(InStack):
    """What commands write into a directory."""

    def apply(self, value: Any, *arguments: str) -> dict[str, Any]:
        """Apply one terraform_data with this input and return the state file."""
        write(self.directory, "main.tf.json", {"resource": {"terraform_data": {"a": {"input": value}}}})
        self.done("apply", *arguments)
        return dict(self.state())


class SerialAndLineage(Written):

    def test_the_first_write_gives_a_lineage_that_stays(self) -> None:
        first, second = self.apply(1), self.apply(2)
        self.assertRegex(first["lineage"], "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$")
        self.assertEqual(first["lineage"], second["lineage"])

    def test_the_serial_grows_with_every_change(self) -> None:
        self.assertLess(self.apply(1)["serial"], self.apply(2)["serial"])

    def test_without_a_change_the_file_stays_as_it_is(self) -> None:
        self.apply(1)
        before = self.text()
        self.apply(1)
        self.assertEqual(before, self.text())

    def test_a_change_of_dependencies_alone_is_written(self) -> None:
        self.apply(1)
        stack: dict[str, Any] = {"resource": {"terraform_data": {"a": {"input": 1}, "b": {}}}}
        write(self.directory, "main.tf.json", stack)
        self.run_main("apply")
        before = self.state()
        stack["resource"]["terraform_data"]["b"] = {"depends_on": ["terraform_data.a"]}
        write(self.directory, "main.tf.json", stack)
        self.run_main("apply")
        after = self.state()
        self.assertEqual((["terraform_data.a"], before["serial"] + 1),
                         (after["resources"][1]["instances"][0]["dependencies"], after["serial"]))

    def test_plan_and_the_looking_commands_write_nothing(self) -> None:
        self.apply(1)
        before = self.text()
        write(self.directory, "main.tf.json", {"resource": {"terraform_data": {"a": {"input": 2}}}})
        for command in (["plan"], ["show"], ["output"], ["state", "list"], ["graph"], ["order", "-destroy"], ["validate"]):
            self.run_main(*command)
        self.assertEqual((before, [".terraform.tfstate.timings", "terraform.tfstate"]),
                         (self.text(), self.names()))

    def test_a_plan_without_a_state_leaves_no_file(self) -> None:
        write(self.directory, "main.tf.json", {"resource": {"terraform_data": {"a": {}}}})
        self.assertEqual((0, []), (self.run_main("plan").status, self.names()))

    def test_destroy_leaves_an_empty_state_of_the_same_lineage(self) -> None:
        first = self.apply(1)
        self.done("destroy")
        last = self.state()
        self.assertEqual(({}, [], first["lineage"], True),
                         (last["outputs"], last["resources"], last["lineage"], last["serial"] > first["serial"]))


class Backup(Written):

    def test_it_holds_the_state_as_it_was_before_the_run(self) -> None:
        self.apply(1)
        before = self.text()
        self.apply(2)
        self.assertEqual(before, self.text("terraform.tfstate.backup"))

    def test_without_a_state_before_or_a_change_there_is_none(self) -> None:
        self.apply(1)
        self.apply(1)
        self.assertEqual([".terraform.tfstate.timings", "terraform.tfstate"], self.names())


class DirectForm(Written):
    """Past RECORDED_LIMIT direct sets are written; the order of later destroys does not depend on it."""

    CHAIN: dict[str, Any] = {"a": {"triggers_replace": 1}, "b": {"triggers_replace": 1, "depends_on": ["terraform_data.a"]},
             "c": {"depends_on": ["terraform_data.b"]}}

    def recorded(self, limit: int, stack: Any) -> dict[str, list[str]]:
        """Apply a stack with another RECORDED_LIMIT and return who reaches whom by the state."""
        normal, main.RECORDED_LIMIT = main.RECORDED_LIMIT, limit
        try:
            write(self.directory, "main.tf.json", {"resource": {"terraform_data": stack}})
            self.done("apply")
        finally:
            main.RECORDED_LIMIT = normal
        graph = main.state_deps(read_state(self.text(), "x"))
        return {address[-1]: sorted(name[-1] for name in main.reachable(graph, address)) for address in sorted(graph)}

    def test_direct_sets_reach_what_whole_lists_hold(self) -> None:
        self.assertEqual({"a": [], "b": ["a"], "c": ["a", "b"]}, self.recorded(0, self.CHAIN))
        self.assertIn('"minigraph_dependencies": "direct"', self.text())

    def test_the_apply_that_passes_the_limit_says_so(self) -> None:
        write(self.directory, "main.tf.json", {"resource": {"terraform_data": self.CHAIN}})
        with mock.patch.object(main, "RECORDED_LIMIT", 0):
            first, second = ("".join(self.run_main("apply")[1:]) for _ in range(2))
        self.assertEqual([True, False], ["only the direct" in " ".join(each.split()) for each in (first, second)])

    def test_a_smaller_stack_goes_back_to_whole_lists(self) -> None:
        self.recorded(0, self.CHAIN)
        self.assertEqual({"a": [], "b": ["a"], "c": ["a", "b"]}, self.recorded(100, self.CHAIN))
        found = read_state(self.text(), "x")
        self.assertEqual((False, ("terraform_data.a", "terraform_data.b")),
                         (found.direct, found.objects["terraform_data.c"].dependencies))

    def test_a_replaced_object_is_still_needed_by_those_that_needed_it(self) -> None:
        self.recorded(0, self.CHAIN)
        edited = {**self.CHAIN, "b": {**self.CHAIN["b"], "triggers_replace": 2}}
        self.assertEqual({"a": [], "b": ["a"], "c": ["a", "b"]}, self.recorded(0, edited))

    def test_an_order_through_a_block_without_objects_is_kept(self) -> None:
        stack = {**self.CHAIN, "b": {**self.CHAIN["b"], "count": 0}}
        self.assertEqual({"a": [], "c": ["a"]}, self.recorded(0, stack))

    def test_and_so_is_one_through_an_object_that_is_forgotten(self) -> None:
        self.recorded(0, self.CHAIN)
        self.done("state", "rm", "terraform_data.b")
        self.assertIn("terraform_data.a", read_state(self.text(), "x").objects["terraform_data.c"].dependencies)


class SameContent(unittest.TestCase):
    """A write is due when an object or an output differs."""

    def test_serial_and_version_do_not_count(self) -> None:
        left = read_state(document(data()), "x")
        right = left.copy()
        right.serial, right.terraform_version = 2, "1.9.0"
        self.assertTrue(main.same_content(left, right))

    def test_everything_else_does(self) -> None:
        left = read_state(document(data(), outputs={"o": {"value": 1, "type": "number"}}), "x")
        made = left.objects["terraform_data.a"]
        others: list[dict[str, Any]] = [
            {"direct": True}, {"outputs": {"o": OutputValue(True)}}, {"outputs": {"o": OutputValue(1, True)}}, {"outputs": {}},
            {"objects": {}}, {"objects": {"terraform_data.a": made._replace(tainted=True)}},
            {"deposed": {"terraform_data.a": {"0a1b2c3d": made}}}]
        for fields in others:
            right = left.copy()
            vars(right).update(fields)
            self.assertFalse(main.same_content(left, right), fields)


FIRST = "create_before_destroy = true"


class AnObject(Engine):

    def record(self, name):
        entry, = (each for each in self.state()["resources"] if each["name"] == name)
        return entry["instances"][0]

    def test_keeps_the_mark_of_a_secret_inside_a_secret(self):
        self.applied(thing("a", 'input = sensitive([sensitive("x"), "y"])'))
        self.assertEqual(sorted(map(len, self.record("a")["sensitive_attributes"])), [1, 2])

    def test_needs_what_its_module_has_just_forgotten(self):
        self.applied(call("m"), m=thing("old"))
        self.applied(call("m") + thing("a", "depends_on = [module.m]"), m=block("removed", "from = terraform_data.old"))
        self.assertEqual(self.record("a")["dependencies"], ["module.m.terraform_data.old"])

    def test_inherits_creating_first_from_one_whose_conditions_are_checked(self):
        user = thing("b", "depends_on = [terraform_data.a]",
                     block("lifecycle", FIRST, condition("postcondition", 'self.id != ""')))
        self.applied(thing("a") + user)
        self.applied(thing("a", "for_each = { k = 1 }") + user)
        self.assertTrue(self.record("a")["create_before_destroy"])

    def test_does_not_inherit_it_from_a_new_one_that_names_another_instance(self):
        user = thing("b", "input = terraform_data.a[1].id",
                     block("lifecycle", FIRST, condition("postcondition", 'self.id != ""')))
        self.applied(thing("a", "count = 2") + user)
        self.assertNotIn("create_before_destroy", self.record("a"))

    def test_no_longer_inherits_it_from_one_that_a_destroy_leaves_out(self):
        self.applied(thing("a") + thing("b", "depends_on = [terraform_data.a]", block("lifecycle", FIRST)) + thing("c"))
        self.done("destroy", "-exclude=terraform_data.b")
        self.assertNotIn("create_before_destroy", self.record("a"))


class AnOutput(Engine):

    def test_of_a_destroyed_target_stays_in_the_state_but_destroy_does_not_print_it(self):
        for options in ([], ["-json", "-auto-approve"]):
            self.applied(thing("a", 'input = "gone"') + output("o", 'upper(terraform_data.a.output)'))
            self.assertNotIn("GONE", self.done("destroy", "-target=terraform_data.a", *options).partition("Destroy complete")[2])
            self.assertEqual("GONE", self.value("o"))
