"""Ask a real provider what an edit of blocks does, and drop the edits for which its answer would be unfair.

1. The errors of "tofu validate" lead to a valid configuration on each side of the edit.
2. A first plan creates the object. What it leaves to the cloud is made up in two ways, which gives
   two states: in one the cloud has chosen values, and in the other it has left them empty.
3. A state counts only if the unedited configuration plans no change for it. If both states count,
   they have to agree on whether the edit replaces the object.

Where no valid value is found, the argument is unknown and listed in ignore_changes. The provider then
plans with the known value of the state, which is also the one that the forecast reads on both sides.
This cannot work in the outermost block around the edit, so such an edit is dropped.
"""
import re
import sys
from collections import Counter
from typing import Any

from block_edits import AFTER, BEFORE, KINDS, Drawing, Edit, paths_in, type_of
from block_verdicts import Case
from made_up_values import covers, values_asked_for
from scratch_stack import Refusal, Resource, Tofu

ROUNDS, BATCHES, LARGEST_BATCH = 6, 12, 400  # tries at valid values, tries at filling the count, edits of a half in one plan
EMPTY = {"string": "", "number": 0, "bool": False}


def ignored(edit: Edit) -> set[str]:
    """Return the top-level names below which an argument has no valid value."""
    return {path.split(".")[0] for path, choices in edit.values.items() if not choices}


def resource(edit: Edit, name: str, side: int, state: dict | None = None) -> Resource:
    """Return one side of an edit as the provider gets it."""
    lines = edit.lines(side, hide_invalid=True)
    if names := sorted(ignored(edit)):
        lines.append(("", f"lifecycle {{ ignore_changes = [{', '.join(names)}] }}"))
    return Resource(edit.type, name, lines, state)


def both_sides(edits: dict[int, Edit]) -> list[Resource]:
    """Return two new objects for each edit."""
    return [resource(edit, f"n{number}_{side}", side) for number, edit in edits.items() for side in (BEFORE, AFTER)]


def culprit(edit: Edit, error: Refusal, arguments: dict[str, dict]) -> str:
    """Return the argument whose value is refused, or "". Inside a set, an error points only at the block."""
    if error.path in arguments:
        return error.path
    lines = [(path, text) for side in (BEFORE, AFTER) for path, text in edit.lines(side)
             if path in arguments and (not error.path or covers(error.path, path))]
    named = [path for path, _ in lines if re.search(rf"\b{path.rpartition('.')[2]}\b", error.text)]
    quoted = [path for path, text in lines if text.partition(" = ")[2].strip('["]') in error.text]
    return next(iter([path for path in named if path in quoted] or named or quoted), "")


def repair(edit: Edit, errors: list[Refusal]) -> None:
    """Follow the errors of one round: add what is missing, drop what conflicts, and take the values that they ask for."""
    arguments = {path: each for path, each in paths_in(edit.block, depth=edit.path.count(".") + 5) if "block" not in each}
    refused: dict[str, str] = {}
    for error in errors:
        text = re.sub(r"\.\d+(?=\.)|\[\d+\]", "", error.text)
        listed = re.search(r"(only one|one|all) [a-z ():]*[`\[]([a-z][\w.,]+)[`\]]", text)
        rivals = re.search(r'"([\w.]+)": conflicts with ([\w.]+)', text)
        if rivals or (listed and listed[1] == "only one"):
            paths = list(rivals.groups()) if rivals else listed[2].split(",")
            written = sorted(path for path in paths if any(covers(path, inner) for inner in (edit.path, *edit.optional)))
            kept = max(written, key=lambda path: covers(path, edit.path), default="")
            edit.given_up.update(path for path in written if path != kept)
            edit.optional = {inner for inner in edit.optional if not any(covers(path, inner) for path in edit.given_up)}
        elif listed:
            paths = [path for path in sorted(listed[2].split(",")) if not covers(path, edit.path) and path not in edit.given_up]
            edit.optional.update(paths if listed[1] == "all" else paths[:1])
        elif f"{edit.path} list must contain at most 1 " in text:  # the plugin framework keeps this limit out of the schema
            before, after = KINDS[edit.kind]
            edit.kind = "add the first block" if len(after) > len(before) else "remove the only block"
        elif block := re.search(r"Block ([\w.]+) must have a configuration value", text):
            edit.optional.add(block[1])
        elif path := culprit(edit, error, arguments):
            refused.setdefault(path, error.text)
    for path, text in refused.items():
        choices = values_asked_for(text, is_number="number" in type_of(arguments[path]))
        edit.values[path] = [] if choices == edit.values.get(path) else choices
        if not edit.values[path] and path in edit.optional and covers(edit.path, path):
            edit.optional.remove(path)
            del edit.values[path]


def made_valid(tofu: Tofu, edits: dict[int, Edit]) -> dict[int, Edit]:
    """Return the edits whose two sides are valid after some repairs, and still differ."""
    valid, waiting = {}, edits
    for _ in range(ROUNDS):
        errors: dict[str, list[Refusal]] = {}
        for error in tofu.validate(both_sides(waiting)) if waiting else []:
            errors.setdefault(error.name.partition("_")[0], []).append(error)
        repaired = {}
        for number, edit in waiting.items():
            if f"n{number}" not in errors:
                valid[number] = edit
                continue
            former = both_sides({number: edit})
            repair(edit, errors[f"n{number}"])
            if both_sides({number: edit}) != former and edit.path.split(".")[0] not in ignored(edit):
                repaired[number] = edit
        waiting = repaired
    return {number: edit for number, edit in sorted(valid.items()) if edit.text(BEFORE) != edit.text(AFTER)}


def made_up_state(edit: Edit, created: dict, edited: dict, chosen: bool) -> dict:
    """Return the object that applying ``created`` might leave. ``edited`` is the same plan for the other side."""
    # The plugin SDK, known by its optional id, stores an argument that a block leaves out as "", 0 or false.
    stores_empty = edit.block.get("attributes", {}).get("id", {}).get("optional")

    def attribute(schema: dict, path: str, value: Any, unknown: Any, variant: int) -> Any:
        kind = type_of(schema)
        if unknown is True and (path == "id" or edit.values.get(path) == [] or (chosen and str(kind) in EMPTY)):
            return edit.value(kind, path, variant)
        if value is None and (unknown is True or (stores_empty and "." in path)) and "type" in schema:
            return {"list": [], "set": [], "map": {}}.get(kind[0]) if isinstance(kind, list) else EMPTY.get(kind)
        return value

    def filled(block: dict, prefix: str, values: dict, unknown: dict, other: dict, variant: int) -> dict:
        state = {name: attribute(each, prefix + name, values.get(name), unknown.get(name), variant)
                 for name, each in block.get("attributes", {}).items()}
        for name, each in block.get("block_types", {}).items():
            blocks, marks, others = values.get(name), unknown.get(name), other.get(name)
            if each["nesting_mode"] not in ("list", "set"):
                state[name] = blocks and filled(each["block"], f"{prefix}{name}.", blocks, marks or {}, others or {}, variant)
                continue
            if marks is True:  # the cloud decides on these blocks, and may have chosen just what the edit writes out
                blocks, marks = (others or []) if chosen else [], None
            state[name] = [
                filled(each["block"], f"{prefix}{name}.", inner, marks[index] if marks else left_open(each["block"], inner),
                       others[0] if others else {}, variant + index)
                for index, inner in enumerate(blocks or [])]
        return state

    return filled(edit.block, "", created["after"], created["after_unknown"], edited["after"], 0)


def left_open(block: dict, values: dict) -> dict[str, bool]:
    """Mark the attributes that a planned block lacks, since a plan leaves out those that are unknown."""
    return {name: True for name in block.get("attributes", {}) if name not in values}


def action_of(change: dict) -> str:
    """Return "replace", "update" or "no-op"."""
    if "delete" in change["actions"]:
        return "replace"
    # A made-up state does not mark its sensitive values, and tofu plans an update that only adds the marks.
    return "no-op" if change["before"] == change["after"] else "update"


def answers(tofu: Tofu, edits: dict[int, Edit], dropped: Counter[str]) -> dict[int, dict]:
    """Return the planned change of each edit that has a fair one, and count why the others have none."""
    valid = made_valid(tofu, edits)
    created, _ = tofu.plan(both_sides(valid))
    planned = {number: edit for number, edit in valid.items() if {f"n{number}_{BEFORE}", f"n{number}_{AFTER}"} <= created.keys()}
    resources = []
    for number, edit in planned.items():
        for chosen in (True, False):
            state = made_up_state(edit, created[f"n{number}_{BEFORE}"], created[f"n{number}_{AFTER}"], chosen)
            resources += [resource(edit, f"n{number}_{side}_{chosen}", side, state) for side in (BEFORE, AFTER)]
    changes, _ = tofu.plan(resources)
    dropped.update({"not valid": len(edits) - len(valid), "not planned": len(valid) - len(planned)})
    fair = {}
    for number in planned:
        pairs = [[changes.get(f"n{number}_{side}_{chosen}") for side in (BEFORE, AFTER)] for chosen in (True, False)]
        counting = [edited for unedited, edited in pairs if unedited and edited and action_of(unedited) == "no-op"]
        if not counting:
            dropped["without a state that matches"] += 1
        elif len({action_of(change) == "replace" for change in counting}) > 1:
            dropped["decided by made-up values"] += 1
        else:
            fair[number] = counting[0]
    return fair


def cases(tofu: Tofu, drawing: Drawing, count: int) -> list[Case]:
    """Return this many different edits with the provider's answers, half of them in the types that are aimed at."""
    if not drawing.turns:
        sys.exit(f"None of these types of {tofu.source} has both a row and a block that can be edited.")
    lacking = {aimed: len(range(start, count, len(drawing.turns))) for start, aimed in enumerate(drawing.turns)}
    release, dropped = tofu.release(), Counter[str]()
    kept: dict[tuple[str, str, str], Case] = {}
    for _ in range(BATCHES):
        # About two thirds of the edits survive, and a small batch takes nearly as long as a large one.
        halves = [aimed for aimed, lack in lacking.items() if lack for _ in range(min(lack * 3 // 2 + 30, LARGEST_BATCH))]
        if not halves:
            break
        edits = dict(enumerate(map(drawing.edit, halves)))
        for number, change in answers(tofu, edits, dropped).items():
            edit, aimed = edits[number], halves[number]
            key = (edit.type, edit.text(BEFORE), edit.text(AFTER))
            if lacking[aimed] and key not in kept:
                lacking[aimed] -= 1
                forced_by = sorted({".".join(map(str, path)) for path in change.get("replace_paths", ())})
                kept[key] = Case(tofu.source, release, edit.type, edit.path, edit.kind, aimed,
                                 edit.text(BEFORE), edit.text(AFTER), action_of(change), forced_by)
    reasons = ", ".join(f"{number} {reason}" for reason, number in sorted(dropped.items()))
    print(f"{tofu.source} {release}: {len(kept)} of {count} edits found. Dropped: {reasons}.", file=sys.stderr)
    return list(kept.values())
