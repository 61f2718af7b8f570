#!/usr/bin/env python3
"""Measure the installed minigraph on big stacks, as whole processes, and print tables.

    python3 code/tools/bench.py                            every shape at 1,000 and 10,000, with ratios to tofu
    python3 code/tools/bench.py --sizes 10000,100000 --shapes random,chain --runs 1
    python3 code/tools/bench.py --questions --startup      these parts alone; --help lists the others
    python3 code/tools/bench.py --modules                  1,000 and 10,000 instances in modules
    python3 code/tools/bench.py --against HEAD~3           the plain stacks beside a commit, or another main.py
    python3 code/tools/bench.py --everyday --against HEAD  questions on large inputs, beside that commit
    python3 code/tools/bench.py --all                      every part at its full size, before a release
    python3 code/tools/bench.py --tiny                     every part once, only to see that it still runs

The parts are in the folder ``benchmarks``. Each guards a figure of the manual, a limit of time or memory, or the rule
that work grows about as fast as its input.

A number is the median of the runs; every run starts in an empty directory. "growth" compares with the size before
it in the same table; beside "cpu" one sees how busy the machine was with other things. Where tofu or terraform is on
PATH it runs on the same stacks, up to --terraform-limit resources.
The targets are those of the project; each one missed is named at the end, and the exit status is then 1.
With --tiny no target counts, and the status is 1 only if a part or one of its commands fails.
"""
import argparse
import sys
from collections.abc import Callable, Sequence

from benchmarks.engine import bench_against, bench_commands
from benchmarks.everyday import bench_everyday
from benchmarks.growth import bench_growth
from benchmarks.large_stacks import bench_blocks, bench_edits, bench_platform, bench_values
from benchmarks.layout import bench_layout
from benchmarks.many_stacks import bench_across, bench_declared, bench_lookups, bench_repositories
from benchmarks.measuring import TINY_STACK
from benchmarks.module_instances import bench_modules
from benchmarks.questions import bench_joins, bench_page, bench_questions
from benchmarks.real_plans import bench_plans
from benchmarks.shapes import SHAPES
from benchmarks.startup import bench_startup

# Our own peak of memory counts for each later child. So the first needs little, and the last imports main.py.
PARTS: dict[str, Callable[[argparse.Namespace], list[str]]] = {
    "growth": bench_growth, "everyday": bench_everyday,
    "questions": bench_questions, "joins": bench_joins, "startup": bench_startup, "modules": bench_modules,
    "lookups": bench_lookups, "declared": bench_declared, "repositories": bench_repositories,
    "edits": bench_edits, "blocks": bench_blocks, "platform": bench_platform, "values": bench_values,
    "across": bench_across, "page": bench_page, "plans": bench_plans, "layout": bench_layout}


def read_options(arguments: Sequence[str] | None) -> argparse.Namespace:
    """Return the options, sizes as numbers and shapes as names that exist."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").split("\n")[0])
    parser.add_argument("--sizes", default="", help="comma list (default 1000,10000)")
    parser.add_argument("--shapes", default=",".join(SHAPES), help=f"comma list of {', '.join(SHAPES)}")
    parser.add_argument("--runs", type=int, default=3, help="runs of minigraph for each median (default 3)")
    parser.add_argument("--no-terraform", action="store_true", help="never run the real tool")
    parser.add_argument("--terraform-runs", type=int, default=1, help="runs of the real tool (default 1)")
    parser.add_argument("--terraform-limit", type=int, default=1000, help="its biggest stack (default 1000)")
    parser.add_argument("--against", metavar="FILE_OR_COMMIT", help="run the plain stacks beside this main.py")
    parser.add_argument("--all", action="store_true", help="run every part")
    parser.add_argument("--tiny", action="store_true",
                        help="run every part, or those named, once at a tiny size, and judge no time")
    for part, bench in PARTS.items():
        parser.add_argument(f"--{part}", action="store_true", help=(bench.__doc__ or "").split("\n")[0])
    options = parser.parse_args(arguments)
    options.sizes = sorted(int(size) for size in (options.sizes or "1000,10000").split(","))
    options.shapes = options.shapes.split(",")
    unknown = [shape for shape in options.shapes if shape not in SHAPES]
    if unknown:
        parser.error(f"no shape is named {', '.join(unknown)}; there are {', '.join(SHAPES)}")
    if options.tiny:
        options.sizes, options.shapes = [TINY_STACK], ["random"]
        options.runs = options.terraform_runs = 1
    return options


def main(arguments: Sequence[str] | None = None) -> int:
    """Run what was asked for, print the tables, and return 1 where a target was missed."""
    options = read_options(arguments)
    asked = [bench for part, bench in PARTS.items() if options.all or getattr(options, part)]
    asked += [bench_against] if options.against and not options.everyday else []
    if options.tiny:
        options.against = options.against or "HEAD"
        for bench in asked or [bench_commands, bench_against, *PARTS.values()]:
            bench(options)
        print("\nEach part ran. At this size, its figures say nothing.")
        return 0
    missed = [*bench(options) for bench in asked or [bench_commands]]
    print("\nEvery target that these figures speak of was met." if not missed else "\nMissed:")
    for sentence in missed:
        print(f"- {sentence}")
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
