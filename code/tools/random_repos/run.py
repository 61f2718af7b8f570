#!/usr/bin/env python3
"""Draws small repositories with one commit each, and lets the real tools judge the check.

    python3 code/tools/random_repos/run.py [FIRST_SEED COUNT]

OpenTofu, Terraform or Terragrunt applies each stack in each environment, first the old revision
and then the new one. What it destroys is compared with `review -json -since=HEAD^`. The providers
local and null must be installable. It prints each fault and the totals. The exit status is 1 for
a crash, if too many old revisions fail, and for any of the first five:

    LOSS PASSES     With settings by which every type holds data, a loss gets the verdict "pass".
    FALSE GREEN     The answer is complete, but a loss is not named, or the real plan fails.
    SILENT          It is incomplete, but nothing open points at the stack that loses something.
    FALSE SURE      A sure deletion or replacement does not happen.
    BAD ADVICE      A pasted text leaves its stop, hides another finding, or fails the real tool.
    NEEDLESS DOUBT  It is incomplete, although all inputs are in the repository.
    RISK STAYS      The plans of a harmless commit do not end its risks inside one stack.
    PLANS STOP      A harmless commit passes without its plans, but not with them.
    PLAN REFUSED    A whole plan of the new revision does not settle its run.

The tools also plan the new revision before they apply it. `-plan=DIR` gets all those plans, and
then some that are left out, swapped, stale or targeted. Two topics add a fresh plan that misleads:
that of dev alone after its apply, and that of prod with the state of dev. No loss may pass.
In a third of the draws with -var-file, and in the topic ignored-files, git ignores those files.

Consecutive seeds go through the topics of topics.py in turn, and the default is one round.
MG is the command to check, if that is not code/main.py. With KEEP=DIRECTORY, each draw gets a
line, and stays there for --again. Draws hold absolute paths, so they cannot be moved.
"""
import argparse
import json
import os
import shlex
import shutil
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from random import Random
from typing import NamedTuple

import workshop  # noqa: F401
import runner
from applying import Outcome, apply_both, call, create, git
from choices import Draw, Run
from drawing import Revision, ignore_var_files
from following import follow, pasted
from judging import FAULTS, NEEDLESS, Entry, Verdict, judge_output, judge_stakes
from planning import make_plans, plan_applied_branch
from settling import NEEDLESS_WITH_PLANS, settle
from topics import ROUND

TOOLS = "git", "tofu", "terraform", "terragrunt"
TOPICS = {topic.name: topic for topic in ROUND}
OLD_FAILS = "old revision fails"
MOST_OLD_FAILURES = 0.1  # Above this share, a tool or a provider is probably broken.
ALL_HOLD_DATA = 'types = "terraform_data | data\\nnull_resource | data"\n'


class Record(NamedTuple):
    """All that is needed to judge an answer, without the real tools."""

    seed: int
    summary: str
    has_library: bool
    outside: list[str]  # These inputs are not in the repository.
    check_variables: dict[str, str]
    old_error: str
    outcomes: list[Outcome]


Result = tuple[Record, list[Verdict]]


def make_record(seed: int, draw: Draw, old: Revision, new: Revision) -> Record:
    """Commit both revisions of a draw, and let the real tools apply them."""
    top = draw.scratch / "repository"
    create(top, old, new)
    error, outcomes = apply_both(top, old, new, partial(make_plans, draw.scratch),
                                 partial(plan_applied_branch, draw.scratch))
    losses = sum(len(each.lost) for each in outcomes)
    style = old.style + ", ignored tfvars" * bool(old.ignored)
    return Record(
        seed=seed,
        summary=f"{draw.topic.name}; {style}; {losses} lost; edited: {', '.join(new.edits)}",
        has_library=bool(old.releases or new.releases),
        outside=sorted(old.outside | new.outside),
        check_variables=new.check_variables,
        old_error=error,
        outcomes=outcomes)


def read_record(path: Path) -> Record:
    record = Record(**json.loads(path.read_text()))
    outcomes = [Outcome(Run(*run), lost, error) for run, lost, error in record.outcomes]
    return record._replace(outcomes=outcomes)


def program() -> list[str]:
    """Return the command to check, in a form that works in any directory."""
    if "MG" not in os.environ:
        return [sys.executable, runner.compiled(runner.CODE / "main.py")]
    words = shlex.split(os.environ["MG"])
    return [os.path.abspath(word) if os.path.isfile(word) else word for word in words]


def check(scratch: Path, record: Record, *options: str) -> runner.Outcome:
    return call(scratch / "repository", *program(), "review", "-json", "-since=HEAD^",
                *filter(None, options), XDG_CACHE_HOME=str(scratch / "cache"), **record.check_variables)


def ask(scratch: Path, record: Record, option: str) -> Verdict:
    """Return the verdict on one answer of the check."""
    done = check(scratch, record, option)
    (scratch / f"answer{option}.json").write_text(done.out + done.err)
    verdict = judge_output(done.out, done.err, record.outcomes)
    if verdict.name == NEEDLESS and record.outside:
        inputs = ", ".join(record.outside)
        return Verdict("doubt with outside inputs", f"{inputs}: {verdict.reason}")
    return verdict


@contextmanager
def all_holding_data(scratch: Path) -> Iterator[None]:
    """Have settings by which every object holds data, since the drawn ones hold none."""
    settings = scratch / "repository" / ".minigraph.hcl"
    before = settings.read_text() if settings.exists() else None
    (scratch / "repository" / ".git" / "info").mkdir(exist_ok=True)
    # Both revisions see a file that git ignores, so the settings are no part of the change.
    (scratch / "repository" / ".git" / "info" / "exclude").write_text(settings.name)
    settings.write_text(ALL_HOLD_DATA + (before or ""))
    try:
        yield
    finally:
        if before is None:
            settings.unlink()
        else:
            settings.write_text(before)


def ask_for_stakes(scratch: Path, record: Record) -> Verdict:
    with all_holding_data(scratch):
        done = check(scratch, record, "-get" if record.has_library else "")
    (scratch / "stakes.json").write_text(done.out + done.err)
    return judge_stakes(done.out, record.outcomes)


def verdicts_on(scratch: Path, record: Record) -> list[Verdict]:
    """Return the verdicts on a draw: on its changes, also without -get, and on its stakes."""
    if record.old_error:
        return [Verdict(OLD_FAILS, record.old_error)]
    shutil.rmtree(scratch / "cache", ignore_errors=True)
    if not record.has_library:
        return [ask(scratch, record, ""), ask_for_stakes(scratch, record)]
    first = ask(scratch, record, "-get")
    second = ask(scratch, record, "")
    name = "doubt" if second.name == NEEDLESS else second.name
    return [first, Verdict(f"{name} (again without -get)", second.reason),
            ask_for_stakes(scratch, record)]


def verdicts_on_plans(scratch: Path, record: Record) -> list[Verdict]:
    """Return the verdicts with real plans. Most draws go without -get, which leaves more to settle."""
    if record.old_error:
        return []
    shutil.rmtree(scratch / "cache", ignore_errors=True)
    chance = Random(f"{record.seed} plans")
    option = chance.choice(("", "", "-get")) if record.has_library else ""
    with all_holding_data(scratch):
        return list(settle(scratch, record.outcomes, chance, partial(check, scratch, record, option)))


def verdicts_on_advice(scratch: Path, record: Record, old: Revision, new: Revision) -> list[Verdict]:
    """Follow the advice for a draw in which every object holds data."""
    top = scratch / "repository"
    if record.old_error or any(each.error for each in record.outcomes):
        return []

    def answer() -> Entry:
        done = check(scratch, record, "-get" if record.has_library else "")
        return json.loads(done.out or sys.exit(f"Seed {record.seed} has no answer: {done.err}"))

    def real_error() -> str:
        git(top, "add", "-A")
        git(top, "tag", "-f", "new", git(top, "commit-tree", "-m", "pasted", git(top, "write-tree")))
        _, outcomes = apply_both(top, old, new)
        git(top, "reset", "-q")
        git(top, "tag", "-f", "new")
        return max((each.error for each in outcomes), default="")
    (top / ".git" / "info" / "exclude").write_text("")  # a comment counts only as a part of the change
    with pasted(top, [{"file": ".minigraph.hcl", "line": 0, "text": ALL_HOLD_DATA}]):
        return list(follow(top, answer, real_error))


def try_seed(options: argparse.Namespace, seed: int) -> Result:
    topics = [TOPICS[name] for name in options.topic] or ROUND
    keep = os.environ.get("KEEP")
    if keep:
        os.makedirs(keep, exist_ok=True)
    scratch = Path(tempfile.mkdtemp(prefix=f"{seed}-", dir=keep)).resolve()
    try:
        draw = Draw(str(seed), topics[seed % len(topics)], scratch)
        old = Revision(draw).make()
        new = Revision(draw, old.some_edits()).make()
        ignore_var_files(old, new)
        record = make_record(seed, draw, old, new)
        (scratch / "record.json").write_text(json.dumps(record._asdict()))
        verdicts = verdicts_on_plans(scratch, record)
        if not options.only_plans or record.old_error:
            verdicts += verdicts_on(scratch, record) + verdicts_on_advice(scratch, record, old, new)
        return record, verdicts
    finally:
        if not keep:
            shutil.rmtree(scratch)


def try_again(options: argparse.Namespace, path: Path) -> Result:
    record = read_record(path)
    verdicts = verdicts_on_plans(path.parent, record)
    return record, verdicts if options.only_plans else verdicts + verdicts_on(path.parent, record)


def kept_records(options: argparse.Namespace) -> list[Path]:
    """Return the records of the kept draws, or of those whose seeds were asked for."""
    seeds = {path: read_record(path).seed for path in options.again.resolve().glob("*/record.json")}
    paths = sorted(seeds, key=lambda path: (seeds[path], path))
    if options.first is not None:
        paths = [path for path in paths if 0 <= seeds[path] - options.first < (options.count or 1)]
    if not paths:
        sys.exit(f"There are no such draws in {options.again}.")
    return paths


def listed(counts: Counter[str]) -> str:
    return ", ".join(f"{number} {name}" for name, number in counts.most_common())


def report(results: Iterable[Result], shows_all: bool) -> int:
    """Print the verdicts and their totals, and return the exit status."""
    totals: Counter[str] = Counter()
    kinds: Counter[str] = Counter()
    draws = 0
    for record, verdicts in results:
        draws += 1
        for verdict in verdicts:
            totals[verdict.name] += 1
            kinds.update(verdict.kinds)
            if shows_all or verdict.name.startswith((*FAULTS, NEEDLESS, *NEEDLESS_WITH_PLANS, OLD_FAILS)):
                reason = " ".join(verdict.reason.split())
                print(f"{record.seed} {verdict.name}: {reason} [{record.summary}]", flush=True)
    print(f"{draws} draws: {listed(totals)}")
    if kinds:
        print(f"Draws with a needless doubt of each kind: {listed(kinds)}")
    has_fault = any(name.startswith(FAULTS) for name in totals)
    return int(has_fault or totals[OLD_FAILS] > MOST_OLD_FAILURES * draws)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("first", metavar="FIRST_SEED", type=int, nargs="?")
    parser.add_argument("count", metavar="COUNT", type=int, nargs="?")
    parser.add_argument("--jobs", metavar="N", type=int, default=1, help="try N draws at a time")
    parser.add_argument("--again", metavar="DIRECTORY", type=Path,
                        help="judge kept draws again, without applying them")
    parser.add_argument("--only-plans", action="store_true", help="judge only the check with -plan")
    parser.add_argument("--topic", metavar="NAME", choices=TOPICS, action="append", default=[],
                        help="draw only this topic (may be repeated)")
    options = parser.parse_args()
    if options.jobs < 1 or options.count is not None and options.count < 1:
        parser.error("COUNT and --jobs must be at least 1")
    return options


def main() -> int:
    options = parse_options()
    program()  # Otherwise each job would compile it.
    with ThreadPoolExecutor(options.jobs) as pool:
        if options.again:
            return report(pool.map(partial(try_again, options), kept_records(options)), shows_all=False)
        if missing := [tool for tool in TOOLS if not shutil.which(tool)]:
            sys.exit(f"These programs are not on the PATH: {', '.join(missing)}.")
        first = options.first or 0
        count = options.count or len(ROUND)
        results = pool.map(partial(try_seed, options), range(first, first + count))
        return report(results, shows_all=bool(os.environ.get("KEEP")))


if __name__ == "__main__":
    sys.exit(main())
