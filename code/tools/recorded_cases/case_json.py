"""Compare how one JSON configuration is accepted, refused and stored."""

import re
from pathlib import Path
from typing import Any

from case_facts import (
    plain,
    plan_facts,
    state_document,
    state_instances,
    stored_values,
    strip_suffix,
)
from case_tools import STAGES, Case, error_lines, first_refusal, last_line, planned, show, write_files


def check_json(tool: Any, case: Case, directory: str) -> list[str]:
    """Return where the tool disagrees: acceptance, stage, place, stored values, dependencies."""
    write_files(directory, case["files"])
    stage, outcome = first_refusal(tool, directory)
    if outcome.crashed:
        return [f"{stage}: crashed: {last_line(outcome.err)}"]
    inside = case.get("subset", True)
    if stage is None:
        if not case["valid"]:
            return [f"accepted, but the real engine refuses it at {case['stage']} ({case.get('summary')})"]
        return check_stored(case, directory) + check_unknown(tool, case, directory)
    if not outcome.refused:
        return [
            f"{stage}: exit {outcome.status} without an Error line: {last_line(outcome.err or outcome.out)}"
        ]
    if case["valid"]:
        return [f"{stage}: refused, but it is valid: {error_lines(outcome.err)}"] if inside else []
    found = (
        [f"refused at {stage}, the real engine refuses it at {case['stage']} already"]
        if STAGES.index(stage) > STAGES.index(case["stage"])
        else []
    )
    return found + (
        check_place(case, outcome.err) + check_cycles(case.get("cycles"), outcome.err) if inside else []
    )


def check_place(case: Case, err: str) -> list[str]:
    """Return a sentence where the error does not name the line that it is about."""
    if not case.get("lines") or not case.get("file"):
        return []
    return (
        []
        if any(names_place(err, case["file"], line) for line in case["lines"])
        else [f"does not name {case['file']}:{case['lines'][0]} ({case.get('summary')}): {error_lines(err)}"]
    )


def names_place(err: str, file: str, line: object) -> bool:
    """Return whether the text names a line of a file, in either form."""
    return bool(re.search(rf"\bon {re.escape(file)} line {line}\b|(?<![\w.]){re.escape(file)}:{line}\b", err))


def check_cycles(
    cycles: list[list[str]] | None, err: str, loops: list[list[str]] | None = None
) -> list[str]:
    """Return where the reported loops are not those of the configuration.

    The real engine names all members of a component; minigraph reports closed paths, so the members of
    the loops of one component must be among its members, and no component may be left out.
    """
    if not cycles:
        return []
    components = [{member_name(name) for name in cycle} for cycle in cycles]
    reported = [
        [member_name(name) for name in re.split(r" -> |, ", text)] for text in re.findall(r"Cycle: (.+)", err)
    ]
    found = [
        f"reports the loop {' '.join(loop)}, which is none"
        for loop in reported
        if not any(set(loop) <= component for component in components)
    ]
    for component in components:
        members = {*loop for loop in reported if set(loop) <= component}
        if not members:
            found.append(f"does not report the loop of {', '.join(sorted(component))}")
        elif loops is None and members != component:
            found.append(f"its loops leave out {', '.join(sorted(component - members))}")
    for loop in loops or ():
        if set(loop) not in [set(path) for path in reported]:
            found.append(f"does not report the loop {' -> '.join(loop)}")
    return found


def member_name(name: str) -> str:
    """Return the name of a loop's member without what differs from run to run."""
    return re.sub(r"deposed [0-9a-f]{8}", "deposed", strip_suffix(name.strip()))


def check_stored(case: Case, directory: str) -> list[str]:
    """Return where the state file holds other values or dependencies than the real engine stored."""
    document = state_document(directory)
    values = stored_values(document, marks=False)
    found = []
    for key, value in (case.get("values") or {}).items():
        stored = values.get(key, "(nothing)")
        if stored != plain(value):
            found.append(f"stores {key} = {show(stored)}, the real engine {show(plain(value))}")
    dependencies = {
        address: instance.get("dependencies", []) for address, instance in state_instances(document)
    }
    for address, needs in (case.get("dependencies") or {}).items():
        if dependencies.get(address) != needs:
            found.append(
                f"stores dependencies of {address} {dependencies.get(address)}, the real engine {needs}"
            )
    return found


def check_unknown(tool: Any, case: Case, directory: str) -> list[str]:
    """Return where the first plan has other unknowns than the real engine's."""
    if not case.get("unknown_at_plan"):
        return []
    Path(directory, "terraform.tfstate").unlink()
    _, document = planned(tool, directory, [])
    unknown = plan_facts(document)["after_unknown"]
    found = []
    for key, value in case["unknown_at_plan"].items():
        address, _, attribute = key.rpartition(".")
        if unknown.get(address, {}).get(attribute) != value:
            found.append(
                f"{key}: after_unknown: {unknown.get(address, {}).get(attribute)}, the real engine's {value}"
            )
    return found
