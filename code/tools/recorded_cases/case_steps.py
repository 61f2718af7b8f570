"""Compare cases that take several configurations through one directory."""

import json
import re
import subprocess
from pathlib import Path
from typing import Any
from collections.abc import Callable

from case_differences import ON_PURPOSE
from case_facts import (
    COMPLETE,
    SUMMARY,
    broken_orders,
    deposed_keys,
    edges_to_graph,
    hard_edges,
    most_in_flight,
    plan_facts,
    read_events,
    read_state,
    reduced,
    renamed,
    resource_graph,
    resource_or_step_graph,
    state_document,
    state_instances,
    step_graph,
)
from case_json import check_cycles, names_place
from case_tools import Case, Facts, error_lines, last_line, planned, show, write_files


def check_steps(tool: Any, case: Case, directory: str) -> list[str]:
    """Return where the tool disagrees on a case that takes several configurations through one directory."""
    if not case.get("subset", True):
        return check_refusal(tool, case, directory)
    found = []
    for number, step in enumerate(case["steps"]):
        step = adjusted(case, number, step) if tool.name != "terraform" else step
        kept = snapshot(directory)
        told, restore = check_step(tool, case, step, directory)
        found += [
            f"step {number + 1} ({' '.join([step['command'], *step.get('args', ())])}): {text}"
            for text in told
        ]
        if restore and number + 1 < len(case["steps"]):
            put_back(directory, kept)
    return found


def adjusted(case: Case, number: int, step: Facts) -> Facts:
    """Return the step with the facts in which minigraph differs on purpose."""
    for kind in ("graph", "bugs"):
        if (kind, case["name"], number) in ON_PURPOSE:
            return {**step, "facts": {**step["facts"], **ON_PURPOSE[kind, case["name"], number]}}
    return step


def check_refusal(tool: Any, case: Case, directory: str) -> list[str]:
    """Return a sentence where something outside plain references is neither refused clearly nor right."""
    write_files(directory, case["files"], {case["steps"][0]["config"]: "main.tf.json"})
    outcome = tool.run(directory, "validate", "-no-color")
    return (
        []
        if outcome.status == 0 or outcome.refused
        else [f"validate: neither accepted nor refused clearly: {last_line(outcome.err)}"]
    )


def snapshot(directory: str) -> dict[str, bytes]:
    """Return the state files of a directory as they are."""
    return {path.name: path.read_bytes() for path in Path(directory).glob("terraform.tfstate*")}


def put_back(directory: str, kept: dict[str, bytes]) -> None:
    """Restore the state files of a directory."""
    for path in Path(directory).glob("*terraform.tfstate*"):
        path.unlink()
    for name, data in kept.items():
        Path(directory, name).write_bytes(data)


def check_step(tool: Any, case: Case, step: Facts, directory: str) -> tuple[list[str], bool]:
    """Return where one step disagrees, and whether the state must go back (the real engine stopped here)."""
    if step.get("config"):
        write_files(directory, case["files"], {step["config"]: "main.tf.json"})
    for line in step.get("before", ()):
        prepare(directory, line)
    facts = step["facts"]
    if step["command"] == "validate":
        return check_validate(tool, directory, facts), False
    if step["command"].startswith("graph"):
        return check_drawing(tool, directory, step), False
    if tool.name != "terraform" and facts.get("plan_exit") and stopped_by_false_cycle(facts):
        return check_false_cycle(tool, directory, step), True
    return compare(facts, take_step(tool, directory, step)), False


def prepare(directory: str, line: str) -> None:
    """Run a shell line before a step; the state commands of the real tool are done on the state file."""
    words = line.split()
    if words[:2] == ["terraform", "taint"]:
        edit_state(directory, lambda document: taint(document, words[2]))
    elif words[:3] == ["terraform", "state", "mv"]:
        edit_state(directory, lambda document: move(document, words[3], words[4]))
    else:
        subprocess.run(["sh", "-c", line], cwd=directory, check=True)


def edit_state(directory: str, edit: Callable[[Any], None]) -> None:
    """Rewrite the state file of a directory with an edit made to it."""
    path = Path(directory, "terraform.tfstate")
    document = json.loads(path.read_text(encoding="utf-8"))
    edit(document)
    document["serial"] += 1
    path.write_text(json.dumps(document, indent=2) + "\n", encoding="utf-8")


def taint(document: Any, address: str) -> None:
    """Mark an object as tainted."""
    for resource in document["resources"]:
        if f"{resource['type']}.{resource['name']}" == address:
            resource["instances"][0]["status"] = "tainted"


def move(document: Any, source: str, target: str) -> None:
    """Rename an object, which makes the real tool forget what depends on it."""
    for resource in document["resources"]:
        if f"{resource['type']}.{resource['name']}" == source:
            resource["name"] = target.partition(".")[2]
        for instance in resource["instances"]:
            if source in instance.get("dependencies", ()):
                del instance["dependencies"]


def check_validate(tool: Any, directory: str, facts: Facts) -> list[str]:
    """Return where validate (and the graph of the same configuration) disagrees."""
    outcome = tool.run(directory, "validate", "-no-color")
    if outcome.crashed:
        return [f"crashed: {last_line(outcome.err)}"]
    if (outcome.status != 0) != (facts.get("exit", 0) != 0):
        return [f"exit {outcome.status}, the real engine {facts.get('exit')}: {error_lines(outcome.err)}"]
    found = check_cycles(facts.get("cycles"), outcome.err)
    if outcome.status:
        return found + check_places(facts, outcome.err)
    return found + compare(
        {key: facts[key] for key in ("resource_nodes", "resource_edges") if key in facts},
        graph_facts(tool, directory),
    )


def check_places(facts: Facts, err: str) -> list[str]:
    """Return a sentence where none of the recorded places is named."""
    places = facts.get("places")
    if not places or any(names_place(err, file, line) for file, line in places):
        return []
    return [f"names none of the places {places}: {error_lines(err)}"]


def check_drawing(tool: Any, directory: str, step: Facts) -> list[str]:
    """Return where a drawing has other nodes or edges than the real engine's."""
    facts = step["facts"]
    outcome = tool.run(directory, "graph", *step.get("args", ()))
    if outcome.status != facts.get("exit", 0):
        return [f"exit {outcome.status}, the real engine {facts.get('exit', 0)}: {last_line(outcome.err)}"]
    if "dot_nodes" not in facts:
        return []
    graph = resource_or_step_graph(outcome.out)
    return compare(
        {"dot_nodes": facts["dot_nodes"], "dot_edges": facts["dot_edges"]},
        {"dot_nodes": sorted(graph), "dot_edges": sorted(map(list, reduced(graph)))},
    )


def stopped_by_false_cycle(facts: Facts) -> bool:
    """Return whether the real engine stopped with a loop of steps, which minigraph orders instead."""
    return any("(destroy" in name for cycle in facts.get("cycles", ()) for name in cycle)


def check_false_cycle(tool: Any, directory: str, step: Facts) -> list[str]:
    """Return what is wrong where the real engine gives up: hard edges, state, and a quiet next plan."""
    stored, left_behind = read_state(directory), deposed_keys(directory)
    flags = [*(["-destroy"] if step["command"] == "destroy" else []), *step.get("args", ())]
    outcome, document = planned(tool, directory, flags)
    if outcome.status:
        return [f"plan: exit {outcome.status} where a valid order exists: {error_lines(outcome.err)}"]
    facts = plan_facts(document)
    expected = {key: step["facts"][key] for key in ("actions", "resource_edges") if key in step["facts"]}
    found = compare(expected, {**facts, **graph_facts(tool, directory)})
    applied = tool.run(directory, "apply", "-no-color", "plan.bin")
    if applied.status:
        return found + [f"apply: exit {applied.status}: {error_lines(applied.err)}"]
    config = edges_to_graph((), step["facts"].get("resource_edges", ()))
    events = read_events(applied.out, left_behind)
    found += broken_orders(events, hard_edges(facts["actions"], config, stored, step["command"] == "destroy"))
    found += broken_orders(events, edges_to_graph((), step["facts"].get("step_edges", ())))
    if step["command"] == "destroy":
        return found + ([f"left in state: {sorted(read_state(directory))}"] if read_state(directory) else [])
    again = tool.run(directory, "plan", "-no-color", "-detailed-exitcode")
    return found + (
        [f"the next plan is not empty: exit {again.status} {last_line(again.out)}"] if again.status else []
    )


def graph_facts(tool: Any, directory: str) -> Facts:
    """Return the resources and the reduced edges that graph draws."""
    graph = resource_graph(tool.run(directory, "graph").out)
    return {"resource_nodes": sorted(graph), "resource_edges": sorted(map(list, reduced(graph)))}


def take_step(tool: Any, directory: str, step: Facts) -> Facts:
    """Return what the tool does in one step, as far as the recorded facts ask for it."""
    wanted = step["facts"]
    found: Facts = {}
    if "validate_exit" in wanted:
        outcome = tool.run(directory, "validate", "-no-color")
        found.update(validate_exit=outcome.status, err=outcome.err)
    if "resource_edges" in wanted or "resource_nodes" in wanted:
        found.update(graph_facts(tool, directory))
    if "waves" in wanted and tool.name != "terraform":
        found.update(order_facts(tool, directory))
    left_behind = deposed_keys(directory)
    flags = [*(["-destroy"] if step["command"] == "destroy" else []), *step.get("args", ())]
    outcome, document = planned(tool, directory, flags)
    found.update(plan_exit=outcome.status, plan_summary=first_match(SUMMARY, outcome.out), err=outcome.err)
    if outcome.status:
        return found
    found.update(plan_facts(document))
    found["files"] = written_files(directory)
    if "steps" in wanted:
        graph = step_graph(tool.run(directory, "graph", "-type=apply", "-plan=plan.bin").out, left_behind)
        found.update(steps=sorted(graph), step_edges=sorted(map(list, reduced(graph))))
    if "apply_exit" in wanted:
        found.update(applied_facts(tool, directory, step, left_behind))
    return found


def applied_facts(tool: Any, directory: str, step: Facts, left_behind: dict[str, set[str]]) -> Facts:
    """Return what applying the saved plan did."""
    outcome = tool.run(directory, "apply", "-no-color", *step.get("apply_args", ()), "plan.bin")
    events = read_events(outcome.out, left_behind)
    return {
        "apply_exit": outcome.status,
        "apply_summary": first_match(COMPLETE, outcome.out),
        "apply_err": outcome.err,
        "events": sorted(
            name + ("" if (name, "end") in events else "!") for name, kind in events if kind == "start"
        ),
        "log": events,
        "state": read_state(directory),
        "most_in_flight": most_in_flight(events),
        "outputs": sorted(state_document(directory).get("outputs", {})),
        "files": written_files(directory),
    }


def order_facts(tool: Any, directory: str) -> Facts:
    """Return the waves and the critical path that order prints."""
    outcome = tool.run(directory, "order", "-json")
    found = json.loads(outcome.out) if outcome.out else {"waves": [], "critical_path": []}
    return {
        "configured": configured(directory),
        "waves": found["waves"],
        "critical_path": found["critical_path"],
        "order_err": outcome.err,
    }


def written_files(directory: str) -> dict[str, str]:
    """Return the files that a run wrote, but for those beside the state. Its ids are <ADDRESS.id>."""
    names = {
        instance["attributes"]["id"]: f"<{address}.id>"
        for address, instance in state_instances(state_document(directory))
        if not instance.get("deposed")
        and len(str(instance["attributes"].get("id"))) > 5
        and not address.startswith("local_")
    }
    found = {}
    for path in sorted(Path(directory).rglob("*")):
        name = path.relative_to(directory).as_posix()
        if path.is_file() and "/" in name and not name.startswith(".terraform.tfstate."):
            found[renamed(name, names)] = renamed(path.read_bytes().decode("utf-8", "replace"), names)
    return found


def configured(directory: str) -> set[str]:
    """Return the addresses in main.tf.json (plain objects at every level)."""
    document = json.loads(Path(directory, "main.tf.json").read_text(encoding="utf-8"))
    return {f"{kind}.{name}" for kind, bodies in document.get("resource", {}).items() for name in bodies}


def first_match(pattern: re.Pattern[str], text: str) -> str | None:
    """Return the first match of a pattern in a text."""
    found = pattern.search(text)
    return found.group(1) if found else None


def compare(expected: Facts, found: Facts) -> list[str]:
    """Return a sentence for every recorded fact that was found to be otherwise."""
    told = []
    early = found.get("validate_exit") == 1 and expected.get("plan_exit") == 1  # refusing sooner is fine
    for key in ("validate_exit", "plan_exit"):
        if key in expected and expected[key] != found.get(key) and not (key == "validate_exit" and early):
            told.append(
                f"{key}: {found.get(key)}, the real engine {expected[key]}: "
                + error_lines(found.get("err", ""))
            )
    if told or expected.get("plan_exit"):
        return (
            told
            + check_cycles(expected.get("cycles"), found.get("err", ""), expected.get("loops"))
            + ([] if told else check_places(expected, found.get("err", "")))
        )
    for key, value in expected.items():
        if (
            key == "waves" and "waves" in found
        ):  # the real engine's graph has what is only in the state as well
            value = [
                names
                for names in ([name for name in wave if name in found["configured"]] for wave in value)
                if names
            ]
        if key == "critical_path_any_of":
            value = [path for path in value if set(path) <= found.get("configured", set(path))] or [[]]
            if found.get("critical_path", value[0]) not in value:
                told.append(f"critical path {found['critical_path']}, expected one of {value}")
        elif key in COMPARED and not (key == "waves" and key not in found):
            told += compare_fact(key, value, found.get(key))
    if "log" in found and "step_edges" in expected:
        told += broken_orders(found["log"], edges_to_graph(expected.get("steps", ()), expected["step_edges"]))
    if found.get("apply_err", "").count("Traceback"):
        told.append(f"apply crashed: {last_line(found['apply_err'])}")
    return told


COMPARED = (
    "resource_nodes",
    "resource_edges",
    "actions",
    "reasons",
    "replace_paths",
    "after_unknown",
    "unknown",
    "waves",
    "output_changes",
    "plan_summary",
    "steps",
    "step_edges",
    "apply_exit",
    "apply_summary",
    "events",
    "state",
    "outputs",
    "files",
    "most_in_flight",
    "dot_nodes",
    "dot_edges",
)


def compare_fact(key: str, expected: Any, found: Any) -> list[str]:
    """Return a sentence for each entry of one fact that differs."""
    if key == "plan_summary":
        if expected is None:
            return []
        expected = {"outputs only": "Changes to Outputs:"}.get(expected, expected)
        expected = "No changes." if expected.startswith("No changes.") else expected
    if key == "actions" and "no-op" not in expected.values():
        found = {name: action for name, action in (found or {}).items() if action != "no-op"}
    if key == "state":
        found = {
            name: (entry if expected.get(name, entry) is not None else None)
            for name, entry in (found or {}).items()
        }
    if expected == found or json.loads(json.dumps(expected)) == found:
        return []
    if isinstance(expected, dict) and isinstance(found, dict):
        return [
            f"{key}: {name} is {show(found.get(name, '(nothing)'))}, "
            f"the real engine's {show(expected.get(name, '(nothing)'))}"
            for name in sorted({*expected, *found})
            if expected.get(name, "(nothing)") != found.get(name, "(nothing)")
        ]
    if isinstance(expected, list) and isinstance(found, list) and key != "waves":
        more, fewer = (
            [item for item in found if item not in expected],
            [item for item in expected if item not in found],
        )
        return [f"{key}: more: {show(more)}, missing: {show(fewer)}"]
    return [f"{key}: {show(found)}, the real engine {show(expected)}"]
