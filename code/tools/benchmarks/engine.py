"""Times the engine's commands on plain stacks, beside the real tool or another main.py.

Stacks hold ``terraform_data`` only and refer to each other by ``id``, whose length does not grow along a chain.
"""
import argparse
import functools
import itertools
import subprocess
import tempfile
from pathlib import Path
from collections.abc import Callable, Sequence

from benchmarks.measuring import CODE, GROWTH, Cost, measure, medians, minigraph_command, real_tool, terraform_command
from benchmarks.shapes import write_stack
from benchmarks.tables import HEADER, cells, print_table, row

COMMANDS = ("validate", "order", "graph", "plan", "apply", "plan again", "destroy")
SPEEDUPS = {"graph": 5.0, "plan": 20.0, "apply": 15.0, "destroy": 25.0}  # random stack of 1,000, times tofu
SECONDS = {10_000: 4.0, 100_000: 45.0}  # random stack, every command
MEBIBYTES = {100_000: 1024.0}
SLOWDOWN = 1.25  # plain stacks, times the program of --against


def run_all(shape: str, size: int, runs: int, commands: Sequence[str],
            line: Callable[[Path, str], list[str]]) -> dict[str, Cost]:
    """Run the commands in order, each run in a directory of its own, and return the medians."""
    costs = []
    for _ in range(runs):
        with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
            directory = Path(name)
            write_stack(directory, shape, size)
            costs.append({command: measure(line(directory, command), directory) for command in commands})
    return medians(costs)


def bench_commands(options: argparse.Namespace) -> list[str]:
    """Print one table for each shape and size and return the targets that were missed."""
    tool = real_tool(options)
    missed: list[str] = []
    for shape in options.shapes:
        before: dict[str, Cost] = {}
        size_before = 0
        for size in options.sizes:
            ours = run_all(shape, size, options.runs, COMMANDS, minigraph_command)
            theirs = real_costs(tool, shape, size, options)
            print(f"\n{shape}, {size:,} resources (median of {options.runs})")
            print_table(HEADER, [row(name, ours[name], before.get(name), theirs.get(name)) for name in COMMANDS])
            missed += missed_targets(shape, size, ours, before, size_before, theirs)
            before, size_before = ours, size
    return missed


def real_costs(tool: str | None, shape: str, size: int, options: argparse.Namespace) -> dict[str, Cost]:
    """Return what the real tool takes on the same stack, or nothing where it is absent or the stack too big."""
    if tool is None or size > options.terraform_limit:
        return {}
    commands = [name for name in COMMANDS if name != "order"]
    return run_all(shape, size, options.terraform_runs, commands,
                   lambda directory, name: terraform_command(tool, directory, name))


def missed_targets(shape: str, size: int, ours: dict[str, Cost], before: dict[str, Cost], size_before: int,
                   theirs: dict[str, Cost]) -> list[str]:
    """Return a sentence for each target that these figures miss."""
    found = []
    for name, cost in ours.items():
        what = f"{shape} {size:,} {name}"
        if shape == "random" and cost.seconds > SECONDS.get(size, cost.seconds):
            found.append(f"{what}: {cost.seconds:.1f} s, the target is {SECONDS[size]:.0f} s")
        if shape == "random" and cost.mebibytes > MEBIBYTES.get(size, cost.mebibytes):
            found.append(f"{what}: {cost.mebibytes:.0f} MiB, the target is {MEBIBYTES[size]:.0f} MiB")
        if name in before and size_before >= 10_000:  # below that the start of the interpreter hides the growth
            growth = cost.seconds / before[name].seconds
            if growth > GROWTH * size / size_before / 10:
                found.append(f"{what}: {growth:.1f} times {size_before:,}, the target is {GROWTH:.0f} for tenfold")
        if shape == "random" and size == 1000 and name in SPEEDUPS and name in theirs:
            ratio = theirs[name].seconds / cost.seconds
            if ratio < SPEEDUPS[name]:
                found.append(f"{what}: {ratio:.1f} times faster, the target is {SPEEDUPS[name]:.0f}")
    return found


def other_program(name: str, directory: Path) -> Path:
    """Return the file with this name, or else write the main.py of this commit into the directory."""
    if Path(name).is_file():
        return Path(name)
    with open(directory / "main.py", "wb") as file:
        if subprocess.run(["git", "-C", str(CODE), "show", f"{name}:./main.py"], stdout=file).returncode:
            raise SystemExit(f"{name} is neither a file nor a commit")
    return directory / "main.py"


def bench_against(options: argparse.Namespace) -> list[str]:
    """Print the plain stacks beside another main.py. The two take turns, so that a busy machine slows both."""
    missed = []
    with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as holder:
        other = functools.partial(minigraph_command, source=other_program(options.against, Path(holder)))
        for shape, size in itertools.product(options.shapes, options.sizes):
            turns = [run_all(shape, size, 1, COMMANDS, line) for line in [minigraph_command, other] * options.runs]
            ours, theirs = medians(turns[::2]), medians(turns[1::2])
            ratios = {name: ours[name].seconds / theirs[name].seconds for name in COMMANDS}
            print(f"\n{shape}, {size:,} resources, beside {options.against} (median of {options.runs})")
            print_table(("command", "seconds", "cpu", "MiB", "its seconds", "its cpu", "its MiB", "times as long"),
                        [(name, *cells(ours[name]), *cells(theirs[name]), f"{ratios[name]:.2f}") for name in COMMANDS])
            missed += [f"{shape} {size:,} {name}: {ratio:.2f} times as long, the target is {SLOWDOWN}"
                       for name, ratio in ratios.items() if ratio > SLOWDOWN]
    return missed
