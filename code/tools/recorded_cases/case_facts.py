"""Read facts from drawings, logs, plans and states."""

import json
import re
from decimal import Decimal, InvalidOperation
from pathlib import Path
from typing import Any
from collections.abc import Iterable, Iterator

from case_tools import Deps, Edge, Event, Facts

# --- graphs ---------------------------------------------------------------------------
# read_dot(text)  ->  {"terraform_data.b (expand)": {"terraform_data.a (expand)"}, ...}

QUOTED = r'"((?:[^"\\]|\\.)*)"'
DOT_LINE = re.compile(rf"^\s*{QUOTED}(?:\s*->\s*{QUOTED})?")
NAME = r'[^\s.:\["]+'
KEY = r'(?:\[(?:\d+|"(?:[^"\\]|\\.)*")\])?'
ADDRESS = rf"(?:module\.{NAME}{KEY}\.)*(?:data\.)?(?!(?:local|output|var|module)\.){NAME}\.{NAME}{KEY}"
STEP = re.compile(rf"^({ADDRESS})( \(destroy\)| \((?:destroy )?deposed [^)]*\))?$")


def read_dot(text: str) -> Deps:
    """Return the graph of a DOT text, names without the "[root] " decoration."""
    graph: Deps = {}
    for line in text.splitlines():
        found = DOT_LINE.match(line)
        if not found:
            continue
        source, target = (plain_name(name) for name in found.groups())
        graph.setdefault(source, set())
        if target:
            graph[source].add(target)
            graph.setdefault(target, set())
    return graph


def plain_name(name: str | None) -> str:
    """Return a DOT name unquoted and without "[root] "."""
    text = re.sub(r"\\(.)", r"\1", name or "")
    return text[7:] if text.startswith("[root] ") else text


def contract(graph: Deps, kept: Iterable[str]) -> Deps:
    """Return the graph over the kept nodes alone; the others are looked through."""
    names = set(kept)
    result: Deps = {}
    for name in names & set(graph):
        found: set[str] = set()
        seen, todo = {name}, list(graph[name])
        while todo:
            other = todo.pop()
            if other in seen:
                continue
            seen.add(other)
            if other in names:
                found.add(other)
            else:
                todo.extend(graph.get(other, ()))
        result[name] = found
    return result


def reachable(graph: Deps, name: str) -> set[str]:
    """Return everything that the node needs, directly or not."""
    seen: set[str] = set()
    todo = list(graph.get(name, ()))
    while todo:
        other = todo.pop()
        if other not in seen:
            seen.add(other)
            todo.extend(graph.get(other, ()))
    return seen


def closure(graph: Deps) -> Deps:
    """Return the graph with every indirect edge made direct."""
    return {name: reachable(graph, name) for name in graph}


def reduced(graph: Deps) -> set[Edge]:
    """Return the edges that no other path implies (of an acyclic graph)."""
    whole = closure(graph)
    return {
        (name, need)
        for name, needs in graph.items()
        for need in needs
        if not any(need in whole[other] for other in needs - {need})
    }


def find_loop(graph: Deps) -> str | None:
    """Return a node that needs itself, or None."""
    whole = closure(graph)
    return next((name for name in sorted(graph) if name in whole[name]), None)


def edges_to_graph(nodes: Iterable[str], edges: Iterable[Iterable[str]]) -> Deps:
    """Return the graph with these nodes and edges."""
    graph: Deps = {name: set() for name in nodes}
    for source, target in edges:
        graph.setdefault(source, set()).add(target)
        graph.setdefault(target, set())
    return graph


def resource_graph(dot: str) -> Deps:
    """Return the resource addresses of a configuration graph, whichever way it was drawn."""
    graph = {
        strip_suffix(name): {strip_suffix(need) for need in needs} for name, needs in read_dot(dot).items()
    }
    return contract(graph, (name for name in graph if is_resource(name)))


def strip_suffix(name: str) -> str:
    """Return the name without " (expand)" and " (orphan)"."""
    return re.sub(r" \((expand|orphan)\)$", "", name)


def is_resource(name: str) -> bool:
    """Return whether a node name is the address of a resource, a data source or one of their instances."""
    return bool(re.fullmatch(ADDRESS, name))


def step_graph(dot: str, left_behind: dict[str, set[str]]) -> Deps:
    """Return the steps of an apply graph under their common names.

    ``left_behind`` holds the deposed keys that existed before this plan, by address.
    """
    graph = read_dot(dot)
    names = {name: step_name(name, left_behind) for name in graph if STEP.match(name)}
    return {names[name]: {names[need] for need in needs} for name, needs in contract(graph, names).items()}


def step_name(name: str, left_behind: dict[str, set[str]]) -> str:
    """Return the common name of a step: of a deposed object only whether it is new matters, not its key."""
    if not name.endswith(")"):
        return name
    address, _, rest = name.rpartition(" (")
    key = rest.rstrip(")").rpartition(" ")[2]
    return f"{address} (destroy deposed)" if key in left_behind.get(address, ()) else f"{address} (destroy)"


# --- logs -----------------------------------------------------------------------------
# read_events("terraform_data.a: Creating...\n")  ->  [("terraform_data.a", "start")]

LOG_LINE = re.compile(
    rf"^(?P<address>{ADDRESS})(?: \(deposed object (?P<key>[^)]*)\))?: "
    r"(?P<what>Creating|Modifying|Destroying|Reading|"
    r"Read complete|Creation complete|Modifications complete|Destruction complete)\b"
)


def read_events(log: str, left_behind: dict[str, set[str]]) -> list[Event]:
    """Return what started and ended, in the order of the log."""
    events: list[Event] = []
    for line in log.splitlines():
        found = LOG_LINE.match(line)
        if found:
            events.append(
                event_of(found.group("address"), found.group("key"), found.group("what"), left_behind, events)
            )
    return events


def event_of(
    address: str, key: str | None, what: str, left_behind: dict[str, set[str]], before: list[Event]
) -> Event:
    """Return the event of one log line; a destruction ends the oldest one of its address still running."""
    if what in ("Creating", "Modifying", "Reading"):
        return address, "start"
    if what == "Destroying":
        return step_name(
            f"{address} (destroy {key})" if key else f"{address} (destroy)", left_behind
        ), "start"
    if what != "Destruction complete":
        return address, "end"
    running = [
        name
        for name, kind in before
        if kind == "start" and name.startswith(f"{address} (destroy") and (name, "end") not in before
    ]
    return (running or [f"{address} (destroy)"])[0], "end"


def broken_orders(events: list[Event], graph: Deps) -> list[str]:
    """Return a sentence for every step that started before something that it waits for had ended."""
    place = {event: number for number, event in enumerate(events)}
    found = []
    for name, needs in sorted(closure(graph).items()):
        for need in sorted(needs):
            if (name, "start") in place and (need, "start") in place:
                ended = place.get((need, "end"))
                if ended is None or ended > place[name, "start"]:
                    found.append(f"{name} started before {need} was done")
    return found


def most_in_flight(events: list[Event]) -> int:
    """Return how many steps ran at once at most."""
    running = most = 0
    for _, kind in events:
        running += 1 if kind == "start" else -1
        most = max(most, running)
    return most


# --- plans and states -----------------------------------------------------------------
# read_state(directory)  ->  {"terraform_data.a": {"dependencies": [...]}, "terraform_data.a (deposed)": {}}

ACTIONS = {
    ("no-op",): "no-op",
    ("create",): "create",
    ("update",): "update",
    ("delete",): "delete",
    ("read",): "read",
    ("forget",): "forget",
    ("delete", "create"): "replace",
    ("create", "delete"): "create_before_destroy replace",
}
HASHES = re.compile(
    r"^content_(md5|sha1|sha256|sha512|base64sha256|base64sha512)$"
)  # newer releases of hashicorp/local
SUMMARY = re.compile(r"^(Plan: .*|No changes\.|Changes to Outputs:$)", re.M)
COMPLETE = re.compile(r"^((?:Apply|Destroy) complete! .*)$", re.M)


class Number(str):
    """A number of a JSON text, as it was written."""


def read_json(text: str) -> Any:
    """Return a JSON text with its numbers as they were written."""
    return json.loads(text, parse_int=Number, parse_float=Number)


def plain(value: Any) -> Any:
    """Return a value in which numbers that mean the same look the same (and differ from strings)."""
    if isinstance(value, dict):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(item) for item in value]
    if isinstance(value, bool) or value is None:
        return value
    if isinstance(value, (Number, int, float, Decimal)):
        return ("number", number_text(str(value)))
    return value


def number_text(text: str) -> str:
    """Return a number without exponent and trailing zeros."""
    try:
        number = Decimal(text)
    except InvalidOperation:
        return text
    return (
        "0"
        if number == 0
        else format(number.normalize(), "f")
        if abs(number.adjusted()) < 400
        else str(number)
    )


def plan_facts(document: Any) -> Facts:
    """Return what a plan document (show -json) says about actions, reasons, unknowns and outputs."""
    facts: Facts = {
        "actions": {},
        "moved": {},
        "reasons": {},
        "replace_paths": {},
        "after_unknown": {},
        "unknown": {},
        "output_changes": {},
    }
    for change in document.get("resource_changes", ()):
        address = change["address"] + (" (deposed)" if change.get("deposed") else "")
        body = change["change"]
        facts["actions"][address] = ACTIONS[tuple(body["actions"])]
        if change.get("previous_address"):
            facts["moved"][address] = change["previous_address"]
        if change.get("action_reason"):
            facts["reasons"][address] = change["action_reason"]
        if body.get("replace_paths"):
            facts["replace_paths"][address] = sorted({path[0] for path in body["replace_paths"]})
        shape = {
            key: item
            for key, item in (body.get("after_unknown") or {}).items()
            if item and not HASHES.match(key)
        }
        if shape:
            facts["unknown"][address] = sorted(shape)
        if holds_true(shape):
            facts["after_unknown"][address] = {key: item for key, item in shape.items() if holds_true(item)}
    for name, body in document.get("output_changes", {}).items():
        facts["output_changes"][name] = {
            "action": ACTIONS[tuple(body["actions"])],
            "unknown": body.get("after_unknown"),
        }
    return facts


def holds_true(value: Any) -> bool:
    """Return whether True occurs anywhere in the value."""
    if isinstance(value, dict):
        return any(holds_true(item) for item in value.values())
    if isinstance(value, list):
        return any(holds_true(item) for item in value)
    return value is True


def state_document(directory: str) -> Any:
    """Return the state file of a directory, {} where there is none."""
    path = Path(directory, "terraform.tfstate")
    text = path.read_text(encoding="utf-8") if path.exists() else ""
    return read_json(text) if text.strip() else {}


def state_instances(document: Any) -> Iterator[tuple[str, Any]]:
    """Yield (address, instance) for every object of a state document."""
    for resource in document.get("resources", ()):
        module = f"{resource['module']}." if resource.get("module") else ""
        mode = "data." if resource.get("mode") == "data" else ""
        for instance in resource["instances"]:
            yield f"{module}{mode}{resource['type']}.{resource['name']}{key_text(instance.get('index_key'))}", instance


def key_text(key: Any) -> str:
    """Return the key of an instance as it stands in an address."""
    if key is None:
        return ""
    return f"[{key if isinstance(key, Number) else json.dumps(key, ensure_ascii=False)}]"


def read_state(directory: str) -> dict[str, Any]:
    """Return what the state file records of every object besides its values."""
    found: dict[str, Any] = {}
    for address, instance in state_instances(state_document(directory)):
        entry: dict[str, Any] = {}
        if instance.get("dependencies"):
            entry["dependencies"] = instance["dependencies"]
        if instance.get("create_before_destroy"):
            entry["create_before_destroy"] = True
        if instance.get("status") == "tainted":
            entry["tainted"] = True
        found[address + (" (deposed)" if instance.get("deposed") else "")] = entry
    return found


def deposed_keys(directory: str) -> dict[str, set[str]]:
    """Return the keys of the deposed objects that the state holds, by address."""
    keys: dict[str, set[str]] = {}
    for address, instance in state_instances(state_document(directory)):
        if instance.get("deposed"):
            keys.setdefault(address, set()).add(instance["deposed"])
    return keys


def stored_values(document: Any, marks: bool = True) -> dict[str, Any]:
    """Return ADDRESS.ATTRIBUTE and output.NAME -> stored value; ids as <ADDRESS.id>, or as <ID>."""
    values: dict[str, Any] = {}
    for address, instance in state_instances(document):
        if not instance.get("deposed"):
            for name, value in instance["attributes"].items():
                values[f"{address}.{name}"] = unwrapped(value)
    for name, body in document.get("outputs", {}).items():
        values[f"output.{name}"] = body["value"]
    names = id_marks(document, marks)
    return {key: renamed(plain(value), names) for key, value in values.items()}


def id_marks(document: Any, by_address: bool = True) -> dict[str, str]:
    """Return the mark for each generated id. That of a data source is the same in every run, and needs none."""
    names = {}
    for address, instance in state_instances(document):
        identity = instance["attributes"].get("id")
        if type(identity) is str and not instance.get("deposed") and not re.search(r"(^|\.)data\.local_file\.", address):
            names[identity] = f"<{address}.id>" if by_address else "<ID>"
    return names


def stored_types(document: Any) -> dict[str, Any]:
    """Return the stored type of each dynamic attribute and of each output."""
    types = {f"output.{name}": body["type"] for name, body in document.get("outputs", {}).items()}
    for address, instance in state_instances(document):
        for name, value in instance["attributes"].items():
            if unwrapped(value) is not value and not instance.get("deposed"):
                types[f"{address}.{name}"] = value["type"]
    names = id_marks(document)
    return {key: renamed(value, names) for key, value in types.items()}


def sensitive_paths(document: Any) -> dict[str, Any]:
    """Return the paths that are marked as sensitive in each object, and True for each sensitive output."""
    found: dict[str, Any] = {
        f"output.{name}": True for name, body in document.get("outputs", {}).items() if body.get("sensitive")}
    for address, instance in state_instances(document):
        if instance.get("sensitive_attributes") and not instance.get("deposed"):
            found[address] = sorted(map(path_text, instance["sensitive_attributes"]))
    return found


def path_text(path: list[Any]) -> str:
    """Return a stored path as it would be written, such as .input[0]."""
    return "".join(f".{step['value']}" if step["type"] == "get_attr" else key_text(unwrapped(step["value"])) for step in path)


def unwrapped(value: Any) -> Any:
    """Return the value of a dynamic attribute."""
    if isinstance(value, dict) and set(value) == {"value", "type"}:
        return value["value"]
    return value


def renamed(value: Any, names: dict[str, str]) -> Any:
    """Return the value with every generated id in it replaced by its mark."""
    if isinstance(value, dict):
        return {renamed(key, names): renamed(item, names) for key, item in value.items()}
    if isinstance(value, list):
        return [renamed(item, names) for item in value]
    if isinstance(value, str):
        for text, mark in names.items():
            if len(text) > 5:
                value = value.replace(text, mark)
    return value


def hard_edges(actions: dict[str, str], config: Deps, stored: dict[str, Any], destroy: bool = False) -> Deps:
    """Return the waits that hold in every plan, whatever the real engine makes of it.

    A create or update waits for those of what its configuration needs, a destroy for those of the objects
    whose stored dependencies name it, and the halves of a replacement follow create_before_destroy. Before a
    whole destroy a refresh may already have forgotten a stored dependency that the configuration lacks.
    """
    works = {name for name, action in actions.items() if action not in ("no-op", "delete")}
    goes = {name for name, action in actions.items() if action == "delete" or action.endswith("replace")}
    graph: Deps = {name: reachable(config, name) & works - {name} for name in works}
    for name in sorted(goes):
        step = name.replace(" (deposed)", " (destroy deposed)") if "(" in name else f"{name} (destroy)"
        users = {
            user
            for user in goes
            if "(" not in user
            and name in stored.get(user, {}).get("dependencies", ())
            and not (destroy and user in config and name not in reachable(config, user))
        }
        graph[step] = {f"{user} (destroy)" for user in users}
        if actions[name] == "replace":
            graph[name].add(step)
        elif actions[name] == "create_before_destroy replace":
            graph[step].add(name)
    return graph


def resource_or_step_graph(dot: str) -> Deps:
    """Return resources and destroy steps of any drawing, under the names that they have there."""
    graph = {
        re.sub(r" \(expand\)$", "", name): {re.sub(r" \(expand\)$", "", need) for need in needs}
        for name, needs in read_dot(dot).items()
    }
    kept = [name for name in graph if STEP.match(name)]
    bare = {
        name: re.sub(r"\((?:destroy )?deposed [0-9A-Za-z]+\)", "(destroy deposed)", name) for name in kept
    }
    return {bare[name]: {bare[need] for need in needs} for name, needs in contract(graph, kept).items()}
