"""No plan crashes the check, and none ends a loss unless it is of this code and of that environment.

The plans are made from the forecast, in the form of "show -json".
"""
from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from pathlib import Path
from random import Random

from asking import CHECK, Answer, ask

from baselines import Case, main, repository_of

ACTIONS = {main.Action.CREATE: ["create"], main.Action.UPDATE: ["update"], main.Action.DELETE: ["delete"],
           main.Action.DELETE_THEN_CREATE: ["delete", "create"], main.Action.CREATE_THEN_DELETE: ["create", "delete"]}


def known(values: main.Document) -> main.Document:
    """Return the entries that the forecast knows, as JSON has them."""
    bare = {name: main.wholly_unmarked(value) for name, value in values.items()}
    return {name: main.plain(value) for name, value in bare.items() if main.is_known(value)}


def entry_of(change: main.Planned, is_made: bool) -> main.Document:
    """Return a change as a plan lists it, or else its old object as one that stays."""
    before, after = map(known, change.unknown_sides or (change.before, change.after))
    address = change.address if is_made else change.previous or change.address
    actions = ACTIONS[change.action] if is_made else ["no-op"]
    form = {"actions": actions, "before": None if actions == ["create"] else before,
            "after": None if actions == ["delete"] else after if is_made else before}
    return {**main.object_head(main.address_text(address), ""), "change": form}


def outline_of(config: main.Config) -> main.Document:
    """Return the root module as the configuration of a plan has it."""
    resources = [{**main.object_head(each.address, ""), **main.arguments_form(config, each)}
                 for each in config.of_kind("resource")]
    return {"root_module": {"resources": resources, "variables": {each.name: {} for each in config.of_kind("variable")}}}


def plan_of(outcome: main.Outcome, is_made: bool, is_of_old_code: bool) -> main.Document:
    """Return a plan for one run, which shows its forecast if that ``is_made``, and else no change."""
    side = outcome.forecast.old if is_of_old_code else outcome.forecast.new
    changes = [each for each in outcome.changes if each.action in ACTIONS and each.kind != "module"
               and (is_made or each.action is not main.Action.CREATE)]
    values = known(main.variable_values(side.config, side.inputs))
    return {"format_version": "1.2", "resource_changes": [entry_of(each, is_made) for each in changes],
            "variables": {name: {"value": value} for name, value in values.items()},
            **({"configuration": outline_of(side.config)} if is_of_old_code else {})}


def check_with(plan: main.Document, stack: main.ComparedStack, outcome: main.Outcome) -> Answer:
    folder = Path("..", "plans", stack.name, outcome.run.environment.short_name)
    folder.mkdir(parents=True)
    (folder / "plan.json").write_text(json.dumps(plan, default=str), encoding="utf-8")
    try:
        return ask(*CHECK, "-plan=../plans")
    finally:
        shutil.rmtree("../plans")


def broken(case: Case, draw: Random) -> Iterator[str]:
    """Draw a run that changes something, and check the change with three plans for it."""
    if case.options or case.expected["verdict"] == ["pass"]:
        return
    with repository_of(case):
        answer = ask(*CHECK)
        lost = {(each.stack, each.environment) for each in answer.records.stakes
                if each.is_open and each.harm is main.Harm.LOST} if answer.records else set()
        runs = [(stack, each) for stack in answer.stacks for each in stack.outcomes
                if each.has_both_sides and not each.run.is_possible]
        if not runs:
            return
        stack, outcome = draw.choice(runs)
        own = stack.name, outcome.run.environment.name
        trials = (("the plan that shows it", True, False, lost),
                  ("a plan from before the last edit", True, True, lost),
                  ("a plan of the old revision", False, True, lost))
        for what, is_made, is_of_old_code, kept in trials:
            if not check_with(plan_of(outcome, is_made, is_of_old_code), stack, outcome).is_blocked and kept:
                yield f"the loss passes with {what}, for {own}"
        idle = {**plan_of(outcome, False, False), "resource_changes": []}
        if not check_with(idle, stack, outcome).is_blocked and lost - {own}:
            yield f"a loss elsewhere passes with an empty plan for {own}"
