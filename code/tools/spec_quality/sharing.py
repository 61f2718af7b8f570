#!/usr/bin/env python3
"""Checks that sharing computed values changes no answer, and counts the work that it saves.

    python3 code/tools/spec_quality/sharing.py [FIRST_SEED COUNT]

It compares the check with and without sharing, on every baseline and on random repositories. The
tests do the same on a seeded sample.
"""
import argparse
import contextlib
import io
import sys
import tempfile
from collections.abc import Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from unittest import mock

from baselines import Case, case_paths, main, parse_case, repository_of

import workshop  # noqa: F401
from applying import create
from choices import Draw
from drawing import Revision
from topics import ROUND

SERVICE = """variable "name" {}
variable "tier" {}
variable "password" { sensitive = true }
locals {
  ports = { for number in range(20) : "p${number}" => 8000 + number }
  tags  = merge({ for name, port in local.ports : name => tostring(port) }, { release = "«1¦2»" })
}
resource "aws_db_instance" "main" {
  identifier     = lower(var.name)
  password       = sha1(var.password)
  instance_class = var.tier == "small" ? "db.t3.small" : "«db.m5.large¦db.m6i.large»"
  tags           = local.tags
}
resource "aws_sqs_queue" "jobs" {
  for_each = toset(["in", "out"])
  name     = join("-", [var.name, each.key])
  tags     = local.tags
}
"""
STACK = 'variable "stage" {}\nvariable "password" {}\nvariable "tier" { default = "small" }\n' + "".join(
    f'module "{name}" {{\n  source = "../modules/service"\n  name = "{name}-${{var.stage}}"\n'
    "  tier = var.tier\n  password = var.password\n}\n" for name in ("api", "web", "mail", "search"))
STACK_FILES = {"main.tf": STACK, **{f"{stage}.tfvars": f'stage = "{stage}"\n' for stage in ("dev", "staging", "prod")}}
PLATFORM = Case("", {}, [], {"modules/service/main.tf": SERVICE, **{
    f"{stack}/{name}": text for stack in ("shop", "blog", "docs", "chat") for name, text in STACK_FILES.items()}}, "")
COUNTED = {"loads": (main, "load_config"), "graphs": (main, "config_graph"), "forecasts": (main.Forecast, "plan"),
           "comparisons": (main.Forecast, "compared"), "evaluations": (main.Evaluator, "compute")}


@contextlib.contextmanager
def switched_off() -> Iterator[None]:
    """Let every evaluator, trial and load do all of its own work."""
    whole_plan, pending_behind = main.Forecast.plan, main.Forecast.pending_behind
    with contextlib.ExitStack() as stack:
        for owner, name, plain in (
                (main.Evaluator, "sharing_key", lambda *_: None),
                (main.Forecast, "borrow_from", lambda *_: None),
                (main.Forecast, "plan", lambda forecast, **_: whole_plan(forecast)),
                (main.Forecast, "pending_behind",
                 lambda forecast, node, asker, is_inherited: pending_behind(forecast, node, asker, False)),
                (main.Trail, "changes_behind", main.Trail.changes_behind.__wrapped__),
                (main.Scales, "weigh_together", lambda *_: None),
                (main.Snapshot, "load_once", main.Snapshot.load),
                (main, "FINDING_RULES", {name: rule._replace(slow_looks=()) for name, rule in main.FINDING_RULES.items()}),
                (main, "blocks_with_private_lines", main.blocks_with_private_lines.__wrapped__),
                (main, "private_behind", main.private_behind.__wrapped__),
                (main, "nodes_beside_file_calls", main.nodes_beside_file_calls.__wrapped__),
                (main, "trials_of", lambda _: {}),
                (main, "values_without_objects", lambda _: set()),
                (main, "collection_symbol", main.value_symbol),
                (main, "MANY_ELEMENTS", sys.maxsize),
                (main, "first_load_like", lambda config: config)):
            stack.enter_context(mock.patch.object(owner, name, plain))
        yield


def answer(options: Sequence[str] = ("-since=HEAD",), directory: str = ".") -> tuple[int, str]:
    """Return the exit code and the JSON of a check."""
    with contextlib.redirect_stdout(io.StringIO()) as printed, contextlib.redirect_stderr(io.StringIO()):
        return main.main([f"-chdir={directory}", "review", "-json", "-all", *options]), printed.getvalue()


def counted_work() -> dict[str, int]:
    """Return how often a check of the current directory does each kind of work."""
    counts = dict.fromkeys(COUNTED, 0)

    def counting(kind: str, function: main.Value) -> main.Value:
        def counted(*arguments: object, **named: object) -> object:
            counts[kind] += 1
            return function(*arguments, **named)
        return counted
    with contextlib.ExitStack() as stack:
        for kind, (owner, name) in COUNTED.items():
            stack.enter_context(mock.patch.object(owner, name, counting(kind, getattr(owner, name))))
        answer()
    return counts


def differs(options: Sequence[str], directory: str = ".") -> bool:
    """Return whether a check has another answer without sharing."""
    shared = answer(options, directory)
    with switched_off():
        return shared != answer(options, directory)


def differs_on_baseline(path: Path) -> bool:
    case = parse_case(path.read_text(encoding="utf-8"))
    with repository_of(case):
        return differs(["-since=HEAD", *case.options])


def differs_on_draw(seed: int) -> bool:
    with tempfile.TemporaryDirectory(prefix="minigraph-") as name:
        scratch = Path(name).resolve()
        draw = Draw(str(seed), ROUND[seed % len(ROUND)], scratch)
        old = Revision(draw).make()
        new = Revision(draw, old.some_edits()).make()
        for side in (old, new):  # only a loss of data gets a fingerprint, which shows the values behind it
            side.files[".minigraph.hcl"] = 'types = "terraform_data | data"\n' + side.files[".minigraph.hcl"]
        create(scratch / "top", old, new)
        return differs(["-since=HEAD^"], str(scratch / "top"))


def command() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("first_seed", nargs="?", type=int, default=0)
    parser.add_argument("count", nargs="?", type=int, default=len(ROUND))
    options = parser.parse_args()
    paths, seeds = case_paths(), range(options.first_seed, options.first_seed + options.count)
    with ProcessPoolExecutor() as pool:
        results = [*pool.map(differs_on_baseline, paths), *pool.map(differs_on_draw, seeds)]
    faults = [f"{name}: another answer without sharing" for name, result in zip([*paths, *seeds], results) if result]
    print(*faults, f"{len(results)} compared, {len(faults)} differ", sep="\n")
    return int(bool(faults))


if __name__ == "__main__":
    sys.exit(command())
