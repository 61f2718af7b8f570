"""Asks minigraph about one edit by its three routes: the forecast, the text and the saved plan."""
import io
import json
import re
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import redirect_stderr, redirect_stdout
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

Command = Callable[[list[str]], int]
ROUTES = {"forecast": [], "text": ["-plan=plan.txt"], "saved plan": ["-plan=plan.bin"]}


class Answer(NamedTuple):
    """What one route says about an edit."""

    has_loop: bool
    is_sure: bool = True
    steps: frozenset[tuple[str, ...]] = frozenset()  # each with its action
    order: frozenset[tuple[str, ...]] = frozenset()  # each step with each that it waits for, also indirectly
    causes: frozenset[tuple[str, ...]] = frozenset()  # each replaced object with the place of each cause
    has_failed: bool = False  # whether a question ended in an error that is no loop


def asked(command: Command, directory: Path, *words: str) -> dict[str, Any]:
    """Return the JSON of a question, or nothing if it ends in an error."""
    with redirect_stdout(io.StringIO()) as out, redirect_stderr(io.StringIO()):
        command([f"-chdir={directory}", *words, "-json"])
    return json.loads(out.getvalue() or "{}")


def answer_by(command: Command, directory: Path, route: str) -> Answer:
    """Ask for the steps, the edges and the causes."""
    words = ["-since=HEAD", *ROUTES[route]]
    graph = asked(command, directory, "graph", *words)
    if "nodes" not in graph:
        has_loop = any(each["rule"] == "loop" for each in asked(command, directory, "review", *words)["findings"])
        return Answer(has_loop, has_failed=not has_loop)

    @cache
    def behind(step: str) -> set[str]:
        direct = {each["needs"] for each in graph["edges"] if each["address"] == step}
        return direct.union(*map(behind, direct))
    causes = asked(command, directory, "why", *words).get("causes")
    if causes is None:
        return Answer(False, has_failed=True)
    return Answer(False, not (graph.get("not_sure") or "uncertain" in str(graph.get("notes"))),
                  frozenset((each["address"], each["action"]) for each in graph["nodes"]),
                  frozenset((each["address"], other) for each in graph["nodes"] for other in behind(each["address"])),
                  frozenset((address, each["place"]) for each in causes for address in each.get("replaces", ())))


def differences(command: Command, directory: Path, has_cycle: bool, totals: Counter[str]) -> Iterator[str]:
    """Yield where a route is sure and differs: from the real tool in its loop, and else from the saved plan."""
    answers = {route: answer_by(command, directory, route) for route in ROUTES
               if route != "saved plan" or (directory / "plan.bin").exists()}
    totals["uncertain"] += not answers["forecast"].is_sure
    for route, answer in answers.items():
        if answer.has_failed:
            yield f"error: the {route} gives no answer"
            continue
        if answer.is_sure and answer.has_loop != has_cycle:
            yield f"loop: the {route} has {'one' if answer.has_loop else 'none'}"
        for part in ("steps", "order", "causes") if answer.is_sure and not (has_cycle or answer.has_loop) else ():
            own, real = getattr(answer, part), getattr(answers["saved plan"], part)
            if own != real:
                yield f"{part}: the {route} adds {sorted(own - real)[:3]} and lacks {sorted(real - own)[:3]}"


def blocks_to_create_first(command: Command, directory: Path) -> set[str]:
    """Return the blocks to which the advice on a loop adds create_before_destroy, in an apply of its own."""
    findings = asked(command, directory, "review", "-since=HEAD", "-plan=plan.txt")["findings"]
    return {*re.findall(r"\w+_\w+\.\w+", each["fix"]) for each in findings if each["rule"] == "loop"}
