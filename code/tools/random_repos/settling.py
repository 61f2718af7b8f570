"""Hands the real plans of a draw to the check, whole and spoiled, and judges its verdicts."""
import json
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random

import workshop  # noqa: F401
import runner
from applying import Outcome
from choices import Run
from judging import Entry, Verdict
from planning import APPLIED, FOREIGN, SAVED, SHOWN, STALE, TARGETED, WHOLE, plan_folder

RISK_STAYS, PLANS_STOP, PLAN_REFUSED = NEEDLESS_WITH_PLANS = "RISK STAYS", "PLANS STOP", "PLAN REFUSED"
LEFT_OUT, SWAPPED = "left out", "swapped"
FORMS = (SAVED,), (SHOWN,), (SAVED, SHOWN)


def place_of(run: Run) -> Path:
    """Return STACK or STACK/ENVIRONMENT. A unit that serves only one environment has that in its path."""
    if run.directory.startswith(f"live/{run.environment}/"):
        return Path(run.directory)
    return Path(run.directory, f"{run.environment}-region-{run.region}" if run.region else run.environment)


def lay_out(directory: Path, plans: dict[Path, Path], chance: Random) -> None:
    """Copy each plan to its place, in one form or in both. Without any, there is no directory."""
    shutil.rmtree(directory, ignore_errors=True)
    for place, folder in plans.items():
        for name in chance.choice(FORMS):
            if (folder / name).exists():
                (directory / place).mkdir(parents=True, exist_ok=True)
                shutil.copy(folder / name, directory / place)


def spoiled(scratch: Path, outcomes: list[Outcome], chance: Random) -> tuple[dict[Path, Path], list[str]]:
    """Return plans in which no run shows its own loss, and how they were spoiled."""
    whole = [plan_folder(scratch, WHOLE, number) for number in range(len(outcomes))]
    harmless = [folder for folder, each in zip(whole, outcomes) if not each.lost]
    plans, ways = {}, []
    for number, outcome in enumerate(outcomes):
        if not outcome.lost:
            plans[place_of(outcome.run)] = whole[number]
            continue
        offers = {kind: folder for kind in (STALE, TARGETED) if (folder := plan_folder(scratch, kind, number)).exists()}
        if others := harmless or whole[:number] + whole[number + 1:]:
            offers[SWAPPED] = chance.choice(others)
        way = chance.choice([*offers, *offers, LEFT_OUT] if others or not offers else [*offers])
        ways.append(f"{place_of(outcome.run)} {way}")
        if way != LEFT_OUT:
            plans[place_of(outcome.run)] = offers[way]
    return plans, ways


def misleading(scratch: Path, outcomes: list[Outcome]) -> Iterator[tuple[str, dict[Path, Path]]]:
    """Yield each set of fresh plans that lacks a loss, after its name."""
    if len(outcomes) != 2:
        return
    dev, prod = (place_of(each.run) for each in outcomes)
    if not outcomes[1].lost:
        if outcomes[0].lost:
            yield "plans of the highest stage", {prod: plan_folder(scratch, WHOLE, 1)}
        return
    if not outcomes[0].lost:
        yield "plans of the lowest stage", {dev: plan_folder(scratch, WHOLE, 0)}
    if (applied := plan_folder(scratch, APPLIED, 0)).exists():
        yield "plans of an applied branch", {dev: applied}
    if (foreign := plan_folder(scratch, FOREIGN, 1)).exists():
        yield "plans of another state", {dev: plan_folder(scratch, WHOLE, 0), prod: foreign}


def judge_spoiled(name: str, done: runner.Outcome, reason: str) -> Verdict:
    """Judge the verdict of a check whose plans lack a loss."""
    if not done.out:
        return Verdict(f"crash with {name}", done.err[-300:])
    if json.loads(done.out)["verdict"] == "pass":
        return Verdict(f"LOSS PASSES with {name}", reason)
    return Verdict(f"{name} stop a loss", reason)


def risks_in(answer: Entry) -> list[Entry]:
    return [each for each in answer["not_compared"] if each["risk"]]


def judge_whole(offline: Entry, answer: Entry, outcomes: list[Outcome]) -> Verdict:
    """Judge the verdict of a check that has the plans of all runs."""
    passes = answer["verdict"] == "pass"
    if lost := [f"{place_of(each.run)}: {each.lost[0][0]}" for each in outcomes if each.lost]:
        return Verdict("LOSS PASSES with plans", lost[0]) if passes else Verdict("plans stop a loss")
    if any(each.error for each in outcomes):
        return Verdict(f"verdict {answer['verdict']} with a failed plan")
    reason = " ".join([*(f"{each['kind']}: {each['reason']}" for each in risks_in(answer)),
                       *(each["message"] for each in answer["findings"])][:1])
    if offline["verdict"] == "pass":
        return Verdict("plans keep a pass") if passes else Verdict(PLANS_STOP, reason)
    if offline["verdict"] != "risk" or any(each["kind"] == "output" for each in risks_in(offline)):
        return Verdict(f"verdict {answer['verdict']} with plans, after a finding or a risk between stacks", reason)
    return Verdict("plans end a needless risk") if passes else Verdict(RISK_STAYS, reason)


def settle(scratch: Path, outcomes: list[Outcome], chance: Random,
           check: Callable[..., runner.Outcome]) -> Iterator[Verdict]:
    """Compare the check without plans, with all of them, and with spoiled ones."""
    whole, bad = scratch / "plans", scratch / "spoiled"
    lay_out(whole, {place_of(each.run): plan_folder(scratch, WHOLE, number) for number, each in enumerate(outcomes)}, chance)
    offline = json.loads(check().out or "{}")
    if not offline or not whole.exists():
        return
    done = check(f"-plan={whole}")
    if not done.out:
        yield Verdict("crash with plans", done.err[-300:])
        return
    answer = json.loads(done.out)
    yield judge_whole(offline, answer, outcomes)
    refused = [f"{each['plan']}: {each['reason']}" for each in answer["evidence"] if each["plan"] and each["reason"]]
    if refused and not any(each.error for each in outcomes):
        yield Verdict(PLAN_REFUSED, refused[0])
    if offline["verdict"] == "pass":
        return
    plans, ways = spoiled(scratch, outcomes, chance)
    lay_out(bad, plans, chance)
    if ways and bad.exists():
        yield judge_spoiled("spoiled plans", check(f"-plan={bad}"), ", ".join(ways))
    fresh = scratch / "misleading"
    for name, plans in misleading(scratch, outcomes):
        lay_out(fresh, plans, chance)
        if fresh.exists():
            yield judge_spoiled(name, check(f"-plan={fresh}"), ", ".join(map(str, plans)))
