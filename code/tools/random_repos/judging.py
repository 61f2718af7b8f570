"""Compares the answer of the check with what the real tools did."""
import json
import re
from typing import Any, NamedTuple

from applying import Outcome
from choices import Run

FAULTS = ("LOSS PASSES", "FALSE GREEN", "SILENT", "FALSE SURE", "BAD ADVICE", "crash")
NEEDLESS = "NEEDLESS DOUBT"
NOT_GREEN = "plan fails, not green"
Entry = dict[str, Any]


class Verdict(NamedTuple):
    """How good an answer is."""

    name: str
    reason: str = ""
    kinds: tuple[str, ...] = ()  # These are the kinds of its needless doubts.


def covers(named: str, address: str) -> bool:
    """Return whether an address in the answer, perhaps of a block or a module, includes another."""
    named = re.sub(r'\["\(sensitive key \d+\)"\]', "", named)  # it stands for some key
    steps = (re.escape(step.removesuffix("[*]")) + r"(\[[^]]*\])?" for step in named.split("."))
    return bool(re.match(r"\.".join(steps) + r"(\.|\Z)", address))


def is_stack(name: str, run: Run) -> bool:
    return name.removesuffix("-new") == run.directory.removesuffix("-new")


def is_about(change: Entry, run: Run) -> bool:
    """Return whether a change is in this run. One that names no environment is in all."""
    label = f"{change['environment']} {change['var_file']}"
    environments = re.findall("dev|prod|test", label)
    regions = re.findall("east|west", label)
    return (is_stack(change["stack"], run)
            and (not environments or run.environment in environments)
            and (not regions or run.region in regions))


def unnamed_loss(outcome: Outcome, gone: list[Entry]) -> str:
    """Return a sentence about the first loss of a run that the answer does not name."""
    named = [each for each in gone if is_about(each, outcome.run)]
    for addresses in outcome.lost:
        if not any(covers(each["address"], one) for each in named for one in addresses):
            is_elsewhere = any(covers(each["address"], addresses[0]) for each in gone)
            return f"{addresses[0]} is not named" + " here" * is_elsewhere
    return ""


def happens(change: Entry, outcomes: list[Outcome]) -> bool:
    lost = [*each.lost for each in outcomes if is_about(change, each.run)]
    return any(covers(change["address"], one) for addresses in lost for one in addresses)


def judge(answer: Entry, outcomes: list[Outcome]) -> Verdict:
    """Return the verdict on an answer, on the assumption that the check had all inputs."""
    gone = [each for each in answer["changes"]
            if each["action"] in ("delete", "replace") and not each["stays_behind"]]
    unsure = [each for each in gone if not each["sure"]]
    doubts = [*answer["not_compared"], *unsure]
    fails = any(each["level"] == "error" for each in answer["findings"])
    for outcome in outcomes:
        run = outcome.run
        place = f"{run.directory} {run.environment} {run.region}".strip()
        if outcome.error and answer["complete"] and not fails:
            return Verdict("FALSE GREEN", f"{place}: the plan fails: {outcome.error}")
        if outcome.error:  # What comes after a failed run is not judged.
            return Verdict(NOT_GREEN, outcome.error)
        loss = unnamed_loss(outcome, gone)
        if loss and answer["complete"]:
            return Verdict("FALSE GREEN", f"{place}: {loss}")
        if loss and not any(is_stack(each["stack"], run) or run.directory in str(each)
                            for each in doubts):
            return Verdict("SILENT", f"{place}: {loss}")
    for each in gone:
        if each["sure"] and not happens(each, outcomes):
            place = f"{each['stack']} {each['environment']}"
            return Verdict("FALSE SURE", f"{place}: {each['address']} stays")
    if answer["complete"]:
        return Verdict("exact")
    kinds = {each.get("kind", "no kind") for each in answer["not_compared"]}
    kinds.update("may" for _ in unsure)
    reason = next((each.get("reason") or each["cause"] for each in doubts), "")
    return Verdict(NEEDLESS, reason, tuple(sorted(kinds)))


def judge_stakes(stdout: str, outcomes: list[Outcome]) -> Verdict:
    """Judge the verdict of a check that was told that every object holds data."""
    verdict = json.loads(stdout)["verdict"] if stdout.startswith("{") else "fail"
    lost = [f"{each.run.directory}: {each.lost[0][0]}" for each in outcomes if each.lost]
    if lost and verdict == "pass":
        return Verdict("LOSS PASSES", lost[0])
    return Verdict(f"verdict {verdict} {'with' if lost else 'without'} a loss")


def judge_output(stdout: str, stderr: str, outcomes: list[Outcome]) -> Verdict:
    """Return the verdict on what the check printed, which may be no answer at all."""
    if "Traceback" in stderr:
        return Verdict("crash", stderr[-200:])
    if stdout.startswith("{"):
        return judge(json.loads(stdout), outcomes)
    is_right = any(each.error for each in outcomes)
    return Verdict(NOT_GREEN if is_right else "crash", stderr[-200:])
