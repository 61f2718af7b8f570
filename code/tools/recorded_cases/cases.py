#!/usr/bin/env python3
"""Run the recorded cases of the real engine against minigraph and list where the two disagree.

    python3 code/tools/recorded_cases/cases.py [json|graph|bugs|providers] [name...]

A case goes in as one JSON object a line: its files and what the real engine did with them.
What comes out is a list of sentences, empty where minigraph does the same.

Step names are the same for all tools here: ``X`` creates or updates, ``X (destroy)`` destroys what is current
(the old half of both kinds of replacement included), ``X (destroy deposed)`` destroys what an earlier
run left.
"""

import argparse
import json
import os
import re
import shutil
import sys
import time
import traceback
from typing import Any
from collections.abc import Callable

from case_bugs import (
    check_bugs,
)
from case_differences import DELIBERATE, NOT_RUN, OTHERWISE
from case_facts import (
    COMPLETE,
    SUMMARY,
    broken_orders,
    closure,
    contract,
    deposed_keys,
    edges_to_graph,
    find_loop,
    hard_edges,
    plain,
    plan_facts,
    read_events,
    read_json,
    read_state,
    reduced,
    resource_graph,
    state_document,
    step_graph,
    stored_values,
)
from case_json import check_json
from case_providers import (
    check_provider,
)
from case_steps import (
    check_steps,
    compare,
    first_match,
    graph_facts,
)
from case_tools import RECORDED, KINDS, Case, Deps, Facts, error_lines, last_line, planned
from runner import Minigraph, Program, compiled, load_main, memory, program, real_tool, scratch

# Other test files take these names from here.
__all__ = [
    "COMPLETE",
    "Case",
    "Deps",
    "Facts",
    "Minigraph",
    "OTHERWISE",
    "SUMMARY",
    "broken_orders",
    "check",
    "closure",
    "compare",
    "compiled",
    "contract",
    "deposed_keys",
    "edges_to_graph",
    "error_lines",
    "find_loop",
    "first_match",
    "graph_facts",
    "hard_edges",
    "last_line",
    "load",
    "load_main",
    "memory",
    "plain",
    "plan_facts",
    "planned",
    "program",
    "read_events",
    "read_json",
    "read_state",
    "real_tool",
    "reduced",
    "resource_graph",
    "scratch",
    "state_document",
    "step_graph",
    "stored_values",
]


def load(kind: str) -> list[Case]:
    """Return the cases of a kind."""
    lines = (RECORDED / f"{kind}.jsonl").read_text(encoding="utf-8").splitlines()
    return [read_case(kind, number, line) for number, line in enumerate(lines)]


def read_case(kind: str, number: int, line: str) -> Case:
    """Return one line of a fixture file as a case; provider cases get a name."""
    case: Case = read_json(line) if kind in ("providers", "json") else json.loads(line)
    if kind == "providers":
        case["name"] = f"{number + 1}-{case['type']}"
    return case


CHECKS: dict[str, Callable[[Any, Case, str], list[str]]] = {
    "json": check_json,
    "graph": check_steps,
    "bugs": check_bugs,
    "providers": check_provider,
}


def check(kind: str, case: Case, tool: Any, keep: str | None = None) -> list[str]:
    """Return where the tool disagrees on one case, tried in a directory of its own."""
    if case["name"] in NOT_RUN and tool.name != "terraform":
        return []
    directory = scratch("case-")
    umask = os.umask(0o022)
    try:
        found = CHECKS[kind](tool, case, directory)
        if case["name"] in DELIBERATE and tool.name != "terraform":
            crashes = [text for text in found if "crashed" in text]
            found = crashes if found else ["agrees, but is listed as a deliberate difference"]
        if found and keep:
            shutil.copytree(directory, os.path.join(keep, f"{kind}-{case['name']}"), dirs_exist_ok=True)
        return found
    finally:
        os.umask(umask)
        shutil.rmtree(directory, ignore_errors=True)


def needs_plugins(case: Case) -> bool:
    """Return whether a case uses a type that the real tool does not have built in."""
    return bool(
        re.search(r"local_file|random_pet|time_sleep", json.dumps(case.get("files") or case.get("type")))
    )


def main(argv: list[str]) -> int:
    """Run the cases that the command line names; return 1 where any disagrees."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("words", nargs="*", metavar="KIND_OR_NAME", help="kinds, and the names of cases or their beginnings")
    parser.add_argument("--tool", default="minigraph",
                        help='"minigraph" (in this process, the default), "program" (python3 code/main.py) or "terraform"')
    parser.add_argument("--keep", metavar="DIR", help="leave the directories of the cases that disagree in DIR")
    options = parser.parse_intermixed_args(argv)
    tools: dict[str, Callable[[], Any]] = {"minigraph": Minigraph, "program": program}
    tool = tools.get(options.tool, lambda: Program(options.tool, [options.tool]))()
    kinds = [word for word in options.words if word in KINDS] or list(KINDS)
    names = [word for word in options.words if word not in KINDS]
    known = [case["name"] for kind in kinds for case in load(kind)]
    for name in names:
        if not any(each.startswith(name) for each in known):
            parser.error(f"no case of {', '.join(kinds)} has a name that begins with {name}")
    return int(sum(run_kind(kind, names, tool, options.keep) for kind in kinds) > 0)


def run_kind(kind: str, names: list[str], tool: Any, keep: str | None) -> int:
    """Run the cases of one kind, print the disagreements and a summary; return how many disagree."""
    bad = total = meant = 0
    start = time.monotonic()
    for case in load(kind):
        if names and not any(case["name"].startswith(name) for name in names):
            continue
        if tool.name == "terraform" and needs_plugins(case):
            continue
        total += 1
        try:
            found = check(kind, case, tool, keep)
        except Exception:
            found = ["the check itself failed: " + " ".join(traceback.format_exc().split("\n")[-4:]).strip()]
        if found:
            bad += 1
            print(f"{kind}/{case['name']}")
            for text in found:
                print(f"    {text}")
        elif tool.name != "terraform" and (reason := {**DELIBERATE, **NOT_RUN}.get(case["name"])):
            meant += 1
            print(f"{kind}/{case['name']} differs on purpose: {reason}")
    counts = f"{total - bad - meant} of {total} agree, {meant} differ on purpose"
    print(f"{kind}: {counts} ({time.monotonic() - start:.1f} s)", flush=True)
    return bad


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
