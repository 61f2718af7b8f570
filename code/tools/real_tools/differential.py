#!/usr/bin/env python3
"""Take random stacks through minigraph and the real tool, and print where the two part.

    python3 code/tools/real_tools/differential.py --count 200 --seed 1000     variables, instances, modules and moves
    python3 code/tools/real_tools/differential.py --plain                     JSON with plain references

Each stack is a list of moves (a configuration, a command, its arguments). Each tool has a directory of its own, and
halfway they exchange their states. A plain stack has a third directory, in which they take turns on one state.
Compared are actions, moves, reasons, unknowns, summaries, the graph of steps, the order in the log, exit statuses,
and what the state records: addresses, values, types, dependencies, sensitive paths and outputs. Where the real engine
stops with a loop of steps, minigraph has to apply in an order that keeps the hard edges, and the real tool has to find
nothing to do afterwards. The stacks in which minigraph destroys, replaces or overwrites more, in its plan or
only in its apply, are counted apart.

A difference is cut down to the fewest moves, blocks and arguments that still show it, and left in a directory with
step1, step2, ... and a script. Stacks with modules need tofu, and the provider hashicorp/local for their data sources,
and for the files that some of them write and read in one apply.

outputs/docs/engine.md has the known differences from OpenTofu 1.11.5 that change what is created or destroyed. These
are the smaller ones, where a and b are terraform_data resources:

- A replace_triggered_by that names a block with count = 0 does not fire here. OpenTofu fails.
- We refuse a data source in a check block. OpenTofu reads it.
- A random_pet with prefix = "" gets no prefix here. OpenTofu fails in the apply.
- When a step fails, we also list the skipped steps. OpenTofu prints only the errors.
- For a new a, keys(terraform_data.a.output) and startswith("x-${terraform_data.a.id}", "x-") are unknown in our plan.
  OpenTofu shows the result.
- false ? distinct(["b", terraform_data.a.id]) : range(3) is a list of numbers here. In OpenTofu both branches decide
  the type, so it is one of strings. A null can also go into our state without its type.
- An update of a removes triggers_replace = false ? "c" : null, a null with a type. Our plan keeps the id, and
  OpenTofu's shows it as unknown.
- We can compute what OpenTofu refuses for its types: false ? {} : { a = { tags = null }, b = { tags = ["x"] } }, or a
  join over a set with try(terraform_data.a[0].output, "c").
- length(module.m) of a module with count and without outputs is the count, as in Terraform. In OpenTofu it is 0.
- We refuse range(1, 1, 0), for which OpenTofu gives an empty list.
- b refers to a whole module, which passes a only to a block with count = 0. Only here does b wait for a.
- Our state can keep dependencies that OpenTofu drops: a deleted resource that an object needed through other blocks,
  and the replace_triggered_by of an updated resource in a module.
- A local value, a module's input or a module's output fails during the apply, and nothing uses it. We exit with 1, and
  OpenTofu with 0.
- The condition of a check block fails to compute during the apply. We warn, and OpenTofu exits with 1.
- We go on where OpenTofu stops: a destroy with a precondition that is no boolean, a refresh with a false postcondition
  or an unknown count, -replace of a data source, and a -target that leaves an instance uncreated which an output
  indexes.
- We accept a saved plan after a failed apply that changed nothing. OpenTofu calls it stale.
- We refuse state mv 'a["x"]' a while a["y"] exists.
- Our destroy -refresh=false stops if a plain file stands in the place of a managed file's folder.
- A module's count, for_each or enabled reads a file that the apply writes, and so loses an instance during the apply.
  We finish with the planned instances, where OpenTofu can stop.
- An output that reads a file fails here if the same apply deletes its local_file. OpenTofu races with the delete.
- Two local_file resources share a filename, and -target destroys the last writer. A later destroy can leave the file.
- A file that the plan has read is deleted before its use. We use the planned value, where OpenTofu stops.
- A module's for_each loses a planned key during the apply, and an output needs that each.value. We report an error, as
  Terraform does, and the next apply stores the output.

In both, an output that the plan knew wholly keeps its planned value if the apply writes a file that it reads, except that
a saved plan does not keep the outputs of child modules. count, for_each and enabled keep their planned instances.
"""

import argparse
import functools
import random
import re
import shutil
import sys
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

from comparing import CONTRADICTION, DESTROYS_MORE, ONLY_IN_APPLY, NotInitialised, differences, quiet, take
from drawn_edits import WRITTEN_FILES, modular_moves
from drawn_stacks import FEATURES
from plain_stacks import moves
from scenarios import Config, Move, put_files, write_reproduction
from shrinking import section, shrink, without

import workshop  # noqa: F401
import cases

# The specs take these names from here.
__all__ = ["Config", "Move", "hunt", "kind_of", "moves", "quiet", "section", "shrink", "take", "without", "write_reproduction"]


class Hunt(NamedTuple):
    """What one seed showed."""

    seed: int
    found: list[str]
    reproduction: str
    tally: Counter[str]


def try_scenario(scenario: list[Move], real: Any, ours: Any, ignore: str, tally: Counter[str]) -> list[str]:
    """Return the differences of a scenario, tried in a directory of its own."""
    directory = cases.scratch("differential-")
    try:
        return differences(scenario, real, ours, directory, ignore, tally)
    except NotInitialised as error:
        return [f"init of the real tool: {error}"]
    finally:
        shutil.rmtree(directory, ignore_errors=True)


def is_valid(move: Move) -> bool:
    """Return whether minigraph finds the files valid. That spares the real tool most of the tries of a shrinking."""
    directory = cases.scratch("differential-")
    try:
        put_files(Path(directory), move.all_files())
        return cases.Minigraph().run(directory, "validate").status == 0
    finally:
        shutil.rmtree(directory, ignore_errors=True)


def kind_of(texts: list[str]) -> str:
    """Return what a list of differences is about, without names and numbers."""
    return re.sub(r"^move \d+ \([^)]*\): ", "", texts[0]).partition(":")[0] if texts else ""


def is_known_difference(texts: list[str]) -> bool:
    """Return whether the real tool leaves out a step of its own targeted plan, and our apply only differs in doing it."""
    return all(re.search("-target|-exclude", text) and (CONTRADICTION in text or ONLY_IN_APPLY in text) for text in texts)


def hunt(options: argparse.Namespace, seed: int) -> Hunt:
    """Compare the tools on the stack with this seed."""
    real = cases.real_tool()
    ours = real if options.twice else cases.Minigraph()
    scenario = moves(random.Random(seed)) if options.plain else modular_moves(random.Random(seed), options.without)
    if options.short:
        scenario = scenario[:2] if seed % 2 else [scenario[0], scenario[-1]]
    tally: Counter[str] = Counter()
    found = try_scenario(scenario, real, ours, options.ignore, tally)
    if not found:
        return Hunt(seed, [], "", tally)

    def still_differs(candidate: list[Move]) -> bool:
        nonlocal found
        shown = try_scenario(candidate, real, ours, options.ignore, Counter()) if all(map(is_valid, candidate)) else []
        if kind_of(shown) != kind_of(found):
            return False
        found = shown
        return True

    if not options.no_shrink:
        scenario = shrink(scenario[:tally["commands"]] or scenario, still_differs, options.shrink_seconds)
    return Hunt(seed, found, write_reproduction(scenario, found, seed, options.keep), tally)


def read_options(argv: list[str]) -> argparse.Namespace:
    """Return the options of a command line."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--count", type=int, default=50, help="stacks (default 50)")
    parser.add_argument("--seed", type=int, default=1, help="that of the first stack (default 1)")
    parser.add_argument("--jobs", type=int, default=2, help="stacks side by side (default 2)")
    parser.add_argument("--plain", action="store_true", help="draw JSON stacks with plain references")
    parser.add_argument("--without", action="append", default=[], choices=[*FEATURES, WRITTEN_FILES],
                        help="never draw this feature")
    parser.add_argument("--short", action="store_true", help="after the first apply, only edit once or destroy")
    parser.add_argument("--keep", metavar="DIR", help="where the reproductions go")
    parser.add_argument("--ignore", metavar="PATTERN", default="(?!)", help="look behind the differences that match")
    parser.add_argument("--no-shrink", action="store_true", help="leave a stack that differs as it is")
    parser.add_argument("--shrink-seconds", type=float, default=120, help="for each stack (default 120)")
    parser.add_argument("--twice", action="store_true", help="compare the real tool with itself")
    return parser.parse_args(argv)


def main(argv: list[str]) -> int:
    """Hunt with the options of the command line; return 1 for a difference that is not the known one."""
    options = read_options(argv)
    if cases.real_tool() is None:
        print("neither tofu nor terraform is on PATH: nothing to compare with")
        return 0
    if not options.plain and not shutil.which("tofu"):
        print("Only tofu can judge stacks with modules, so plain stacks are drawn.")
        options.plain = True
    bad, unexplained, harmful, left_out, start = 0, 0, 0, 0, time.monotonic()
    tally: Counter[str] = Counter()
    with ProcessPoolExecutor(options.jobs) as pool:
        for done in pool.map(functools.partial(hunt, options), range(options.seed, options.seed + options.count)):
            tally += done.tally
            if done.found:
                if all(CONTRADICTION in text for text in done.found):
                    left_out += 1
                else:
                    bad += 1
                    unexplained += not is_known_difference(done.found)
                harmful += any(DESTROYS_MORE in text for text in done.found)
                print(f"seed {done.seed}: {done.reproduction}", *done.found[:6], sep="\n    ", flush=True)
    print("; ".join(f"{name}: {number}" for name, number in sorted(tally.items())))
    if left_out:
        print(f"Left out: {left_out} in which {CONTRADICTION}, and nothing else differs.")
    print(f"In {harmful} of {options.count} stacks, minigraph destroys, replaces or overwrites what the real plan leaves.")
    judged = options.count - left_out
    print(f"{judged - bad} of {judged} stacks agree ({time.monotonic() - start:.1f} s)")
    return 1 if unexplained else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
