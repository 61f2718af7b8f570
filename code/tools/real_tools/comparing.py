"""Take a scenario through minigraph and the real tool, and say where the two part."""
import json
import os
import re
import shutil
from collections import Counter
from pathlib import Path
from typing import Any

from drawn_values import SECRET
from scenarios import Move, put_files

import workshop  # noqa: F401
import case_facts
import cases
from case_steps import compare_fact

CONTRADICTION = "the real tool does not apply its own plan"
DESTROYS_MORE = "destroys more"  # it begins the difference that does harm
ONLY_IN_APPLY = f"{DESTROYS_MORE}: its apply destroys"

# differences(moves, real, ours, "/tmp/x")  ->  ["move 2: actions: a.x is update, the real engine's replace"]


def differences(
    scenario: list[Move], real: Any, ours: Any, directory: str, ignore: str, tally: Counter[str]
) -> list[str]:
    """Return where the tools part, up to the first move that shows anything. Count what was compared."""
    places = {name: os.path.join(directory, name) for name in ("real", "ours", "turns")}
    for place in places.values():
        os.makedirs(place)
    for number, move in enumerate(scenario):
        for place in places.values():
            put_files(Path(place), move.all_files())
        if number == (len(scenario) + 1) // 2:
            exchange_states(places["real"], places["ours"])
        if needs_of_init(move) != (needs_of_init(scenario[number - 1]) if number else set()):
            for name in ("real", "ours") if ours is real else ("real",):
                initialise(real, places[name])
        found = compare_move(move, real, ours, places, tally)
        if found:
            follow_real_state(places)
        elif move.config:
            found = take_turn(number, move, real, ours, places)
        counting = [text for text in found if not re.search(ignore, text)]
        tally["ignored differences"] += len(found) - len(counting)
        if counting:
            words = " ".join([move.command, *(arg for arg in move.args if not arg.startswith("-var"))])
            return [f"move {number + 1} ({words}): {text}" for text in counting]
    return []


class NotInitialised(Exception):
    """The real tool could not install a provider or read a module, so it cannot judge."""


def needs_of_init(move: Move) -> set[tuple[str, str]]:
    """Return the calls and the uses of a provider. While they stay the same, no init is needed."""
    return {(name, need) for name, text in move.files.items() for need in re.findall(r'module ".*"|"local_file"', text)}


def initialise(real: Any, directory: str) -> None:
    """Run init, which has to succeed."""
    outcome = real.run(directory, "init", "-no-color", "-input=false")
    if outcome.status:
        raise NotInitialised(cases.error_lines(outcome.err))


def exchange_states(one: str, other: str) -> None:
    """Let each tool go on from the state that the other has written."""
    paths = [Path(place, "terraform.tfstate") for place in (one, other)]
    contents = [path.read_bytes() if path.exists() else b"" for path in paths]
    for path, content in zip(paths, reversed(contents)):
        path.write_bytes(content)


def compare_move(move: Move, real: Any, ours: Any, places: dict[str, str], tally: Counter[str]) -> list[str]:
    """Return where the two tools part in their own directories."""
    stored = cases.read_state(places["real"])
    theirs = take(move, real, places["real"])
    mine = take(move, ours, places["ours"])
    tally.update(commands=1, refusals=int(bool(theirs["plan_exit"])), moves=len(theirs.get("moved", ())))
    tally.update(theirs.get("actions", {}).values())
    if "Error: Cycle" in theirs["err"]:
        tally["loops of the real tool"] += 1
        return after_false_cycle(move, real, theirs, mine, stored, places)
    harm = extra_destruction(theirs, mine)
    for key in ("plan_exit", "apply_exit"):
        if theirs.get(key) != mine.get(key):
            return [*harm, f"{key}: {mine.get(key)}, the real engine {theirs.get(key)}: "
                    f"{cases.error_lines(mine['err'] + theirs['err'])}"]
    told = harm + (unequal(("resource_nodes", "resource_edges"), theirs, mine) if move.config else [])
    if SECRET in mine["printed"] and SECRET not in theirs["printed"]:
        told.append("secret: it is printed, and the real engine hides it")
    if theirs["plan_exit"]:
        return told
    told += unequal(PLANNED, theirs, mine)
    told += [] if harm else extra_destroy_steps(theirs, mine, move.is_partial)
    dropped = dropped_steps(theirs, mine)
    if dropped:
        return [*told, f"{CONTRADICTION}: it leaves out {', '.join(dropped)}"]
    told += same_steps(theirs, mine)
    told += [f"log: {text}" for text in cases.broken_orders(mine["log"], theirs["step_graph"])]
    if "Error: " in mine["err"] and not theirs["apply_exit"]:
        told.append(f"says on stderr: {cases.error_lines(mine['err'])}")
    # terraform and OpenTofu differ on the flags that a targeted apply records.
    other_flags = move.is_partial and real.name == "terraform"
    if other_flags:
        theirs["state"], mine["state"] = without_flags(theirs["state"]), without_flags(mine["state"])
    # The real engine leaves deposed objects behind where a target needs only their successors.
    if behind(theirs):
        tally["states not compared"] += 1
    else:
        told += unequal(tuple(key for key in APPLIED if counted(key, theirs)), theirs, mine)
    if behind(theirs) or other_flags:
        follow_real_state(places)
    return told


def extra_destruction(theirs: cases.Facts, mine: cases.Facts) -> list[str]:
    """Return a sentence if minigraph destroys, replaces or overwrites an object that the real plan does not."""
    def harm_of(action: str) -> int:
        return 2 if "replace" in action or "delete" in action else int(action == "update")
    real = theirs.get("actions", {})
    more = [f"{action} {name}" for name, action in sorted(mine.get("actions", {}).items())
            if harm_of(action) > harm_of(real.get(name, "no-op"))]
    return [f"{DESTROYS_MORE}: {', '.join(more)}"] if more else []


def extra_destroy_steps(theirs: cases.Facts, mine: cases.Facts, is_targeted: bool) -> list[str]:
    """Return a sentence if our apply destroys an object that the real one leaves, although both plans have that."""
    def destroyed(facts: cases.Facts) -> set[str]:
        return {name.partition(" (destroy")[0] for name in facts["events"] if " (destroy" in name}
    more = set() if theirs["apply_exit"] else destroyed(mine) - destroyed(theirs)
    if is_targeted:  # engine.md lists that the real tool then leaves the old half of a replacement deposed
        more -= {name.partition(" (destroy")[0] for name in behind(theirs)}
    return [f"{ONLY_IN_APPLY} {', '.join(sorted(more))}"] if more else []


def follow_real_state(places: dict[str, str]) -> None:
    """Let minigraph go on from the state of the real tool, so that one difference does not cause others."""
    path = Path(places["real"], "terraform.tfstate")
    Path(places["ours"], path.name).write_bytes(path.read_bytes() if path.exists() else b"")


def dropped_steps(theirs: cases.Facts, mine: cases.Facts) -> list[str]:
    """Return what the real tool plans and only minigraph does. That happens when a target has no step that needs it."""
    return sorted(name for name in working_steps(mine) - set(theirs["step_graph"])
                  if theirs["actions"].get(name, "no-op") != "no-op")


def unequal(keys: tuple[str, ...], theirs: cases.Facts, mine: cases.Facts) -> list[str]:
    """Return a sentence for each entry of these facts that differs."""
    return [*compare_fact(key, theirs[key], mine[key]) for key in keys]


def without_flags(state: dict[str, Any]) -> dict[str, Any]:
    """Return what a state records besides create_before_destroy."""
    return {
        name: {key: item for key, item in entry.items() if key != "create_before_destroy"}
        for name, entry in state.items()
    }


def counted(key: str, theirs: cases.Facts) -> bool:
    """Return whether a fact of the real tool can be trusted: two destroys of one address it may miscount."""
    steps = theirs["step_graph"]
    return key != "apply_summary" or not any(
        name.replace(" (destroy)", " (destroy deposed)") in steps
        for name in steps
        if name.endswith(" (destroy)")
    )


PLANNED = (
    "actions",
    "moved",
    "reasons",
    "replace_paths",
    "after_unknown",
    "unknown",
    "output_changes",
    "plan_summary",
)
APPLIED = ("apply_exit", "apply_summary", "state", "values", "types", "sensitive", "events")


def take(move: Move, tool: Any, directory: str) -> cases.Facts:
    """Return everything that one tool does in one move."""
    left_behind = cases.deposed_keys(directory)
    # With modules, only the graph of steps is compared: our drawing leaves out the blocks without instances.
    facts: cases.Facts = cases.graph_facts(tool, directory) if move.config else {}
    flags = ["-input=false", *(["-destroy"] if move.command == "destroy" else []), *move.args]
    outcome, document = cases.planned(tool, directory, flags, move.environment)
    facts.update(plan_exit=outcome.status, err=outcome.err, printed=outcome.out + outcome.err,
                 plan_summary=cases.first_match(cases.SUMMARY, outcome.out))
    if outcome.status:
        return facts
    facts.update(cases.plan_facts(document))
    drawn = tool.run(directory, "graph", "-type=apply", "-plan=plan.bin")
    graph = cases.step_graph(drawn.out, left_behind)
    if move.is_saved and tool.name == "tofu":  # It refuses the plan if an automatic file now wins with another value.
        applied = tool.run(directory, "apply", "-no-color", *move.variables, "plan.bin")
    elif move.is_saved:
        applied = tool.run(directory, "apply", "-no-color", "plan.bin")
    else:
        applied = tool.run(directory, "apply", "-no-color", "-auto-approve", *flags, environment=move.environment)
    # The reads of the plan come before its summary, and are no steps.
    log = cases.read_events(cases.SUMMARY.split(applied.out)[-1], left_behind)
    state = cases.state_document(directory)
    facts.update(
        step_graph=graph,
        log=with_earliest_ends(log),
        events=sorted(name for name, kind in log if kind == "start"),
        err=drawn.err + applied.err,
        printed=facts["printed"] + applied.out + applied.err,
        apply_exit=applied.status,
        apply_summary=cases.first_match(cases.COMPLETE, applied.out),
        state=cases.read_state(directory),
        values=without_old_ids(cases.stored_values(state)),
        types=without_old_ids(case_facts.stored_types(state)),
        sensitive=case_facts.sensitive_paths(state),
    )
    return facts


def with_earliest_ends(log: list[tuple[str, str]]) -> list[tuple[str, str]]:
    """Let two running destroys of one address end with the first of them, because no log says which one that is."""
    events: list[tuple[str, str]] = []
    for name, kind in log:
        address, destroys, _ = name.partition(" (destroy")
        if destroys and kind == "end":
            twins = (f"{address} (destroy)", f"{address} (destroy deposed)")
            events += [(twin, "end") for twin in twins if (twin, "start") in events and (twin, "end") not in events]
        else:
            events.append((name, kind))
    return events


def without_old_ids(values: dict[str, Any]) -> dict[str, Any]:
    """Return the values with ids that nothing has any more all alike."""
    text = json.dumps(values, sort_keys=True)
    found: dict[str, Any] = json.loads(re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "<gone>", text))
    return found


def same_steps(theirs: cases.Facts, mine: cases.Facts) -> list[str]:
    """Return where the graphs of steps differ: in their steps, or in what waits for what."""
    loop = cases.find_loop(mine["step_graph"])
    if loop:
        return [f"the graph of steps has a loop at {loop}"]
    their_steps, my_steps = working_steps(theirs), working_steps(mine) - behind(theirs)
    told = compare_fact("steps", sorted(their_steps), sorted(my_steps))
    real, ours = (cases.contract(facts["step_graph"], their_steps & my_steps) for facts in (theirs, mine))
    for words, graph, other in (("missing wait", real, cases.closure(ours)), ("needless wait", ours, cases.closure(real))):
        told += [f"{words}: {name} for {need}" for name, need in sorted(cases.reduced(graph)) if need not in other[name]]
    return told


def working_steps(facts: cases.Facts) -> set[str]:
    """Return the steps that call a provider. Other nodes only check conditions or drop a record."""
    return {name for name in facts["step_graph"]
            if facts["actions"].get(name.removesuffix(" (destroy)")) not in ("no-op", "forget")
            and not re.search(r"(^|\.)data\.local_file\..* \(destroy\)$", name)}


def behind(theirs: cases.Facts) -> set[str]:
    """Return the destroy steps of create_before_destroy replacements that the real engine leaves out."""
    replaced = {
        name for name, action in theirs["actions"].items() if action.startswith("create_before_destroy")
    }
    left = {f"{name} (destroy)" for name in replaced}
    return (
        left
        | {
            name.replace(" (deposed)", " (destroy deposed)")
            for name in theirs["actions"]
            if name.endswith("(deposed)")
        }
    ) - set(theirs["step_graph"])


def after_false_cycle(
    move: Move,
    real: Any,
    theirs: cases.Facts,
    mine: cases.Facts,
    stored: dict[str, Any],
    places: dict[str, str],
) -> list[str]:
    """Return what is wrong where the real engine stops with a loop of steps."""
    if mine["plan_exit"] or mine.get("apply_exit"):
        status = mine["plan_exit"], mine.get("apply_exit")
        return [f"loop of steps: exits {status} where a valid order exists: {cases.error_lines(mine['err'])}"]
    config = cases.edges_to_graph(mine.get("resource_nodes", ()), mine.get("resource_edges", ()))
    hard = cases.hard_edges(mine["actions"], config, stored, move.command == "destroy")
    found = [f"loop of steps: hard edge: {text}" for text in cases.broken_orders(mine["log"], hard)]
    if cases.find_loop(mine["step_graph"]):
        found.append("loop of steps: the graph of steps has a loop")
    shutil.copy(os.path.join(places["ours"], "terraform.tfstate"), places["real"])
    return found + quiet(move, real, places["real"], "after minigraph's apply")


def quiet(move: Move, tool: Any, directory: str, when: str) -> list[str]:
    """Return a sentence where the tool still finds something to do after a whole apply."""
    if move.is_partial:
        return []
    if move.command == "destroy":
        left = sorted(cases.read_state(directory))
        return [f"{when}: left in state: {left}"] if left else []
    outcome = tool.run(directory, "plan", "-no-color", "-detailed-exitcode", *move.variables, environment=move.environment)
    return (
        []
        if outcome.status == 0
        else [
            f"{when}: {tool.name} plan -detailed-exitcode: {outcome.status} "
            f"{cases.first_match(cases.SUMMARY, outcome.out)} "
            f"{cases.error_lines(outcome.err) if outcome.err else ''}"
        ]
    )


def take_turn(number: int, move: Move, real: Any, ours: Any, places: dict[str, str]) -> list[str]:
    """Return what is wrong where the tools take turns: one applies, the other has nothing to do."""
    first, second = (real, ours) if number % 2 == 0 else (ours, real)
    command = "destroy" if move.command == "destroy" else "apply"
    outcome = first.run(places["turns"], command, "-no-color", "-auto-approve", *move.args)
    if "Error: Cycle" in outcome.err and first is real:
        first, second = ours, real
        outcome = first.run(places["turns"], command, "-no-color", "-auto-approve", *move.args)
    if outcome.status:
        other = second.run(places["turns"], "plan", "-no-color", *move.args)
        if other.status == 1:
            return []
        return [f"turns: {first.name} {command}: exit {outcome.status}: {cases.error_lines(outcome.err)}"]
    return quiet(move, second, places["turns"], f"turns, after {first.name}")
