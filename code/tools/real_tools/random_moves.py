"""Compare the forecast with real plans, on random moved blocks between random resources and modules.

The moves may chain, nest, and lead onto objects that exist. Needs tofu or terraform on the PATH, and
no provider. Exits with 1 if a forecast differs from its plan. Draws that the real tool refuses, or
plans differently from one run to the next, do not count.
"""
import argparse
import json
import shutil
import sys
import tempfile
from pathlib import Path
from random import Random

import workshop  # noqa: F401
from runner import CODE, call, compiled

EDITS_OF_A_STACK = 10
REPETITIONS = {"": [""], "count = 1": ["[0]"], "count = 2": ["[0]", "[1]"], 'for_each = toset(["x"])': ['["x"]']}
RESOURCES = ["terraform_data.a", "terraform_data.b", "terraform_data.c"]
MODULES = ["module.m", "module.n", "module.o"]
Stack = dict[str, dict[str, str]]  # the repetition of each block, by its module; the root is ""


def run(directory: Path, *command: str, statuses: tuple[int, ...] = (0,)) -> str:
    """Return the output of a command, or exit if it fails."""
    done = call(directory, *command)
    if done.status not in statuses:
        sys.exit(f"{' '.join(command)} failed:\n{done.out}{done.err}")
    return done.out


def forecast(directory: Path, program: Path) -> dict[str, str]:
    """Map each object that the forecast changes to its action, such as "may replace"."""
    answer = run(directory, sys.executable, str(program), "diff", "-json", "old", "new",
                 statuses=(0, 2))
    return {each["address"]: ("" if each["sure"] else "may ") + each["action"]
            for each in json.loads(answer)["changes"]}


def draw_blocks(rng: Random, names: list[str], model: dict[str, str]) -> dict[str, str]:
    """Return some blocks, each with its repetition. Most of those that the model has stay as they are."""
    return {name: model[name] if name in model and rng.random() < 0.6 else rng.choice(["", *REPETITIONS])
            for name in names if rng.random() < 0.6}


def draw_stack(rng: Random, model: Stack) -> Stack:
    """Return a root module and the modules that it calls."""
    root = draw_blocks(rng, RESOURCES + MODULES, model.get("", {}))
    return {"": root, **{name: draw_blocks(rng, RESOURCES[:2], model.get(name, {})) for name in MODULES if name in root}}


def draw_address(rng: Random, stack: Stack, module: str, names: list[str]) -> str:
    """Return the address of one of these blocks, with a key or without. A resource may be in a module."""
    name = rng.choice(names)
    start = ""
    if name in RESOURCES and not module and rng.random() < 0.3:
        module = rng.choice(MODULES)
        start = module + rng.choice(REPETITIONS[stack[""].get(module, "")]) + "."
    return start + name + rng.choice(["", *REPETITIONS[stack.get(module, {}).get(name, "")]])


def draw_moves(rng: Random, old: Stack, new: Stack) -> dict[str, list[str]]:
    """Return some moved blocks for the modules of the new stack."""
    moves: dict[str, list[str]] = {}
    for _ in range(rng.randint(1, 3)):
        module = rng.choice(["", "", "", *new])
        names = RESOURCES if module or rng.random() < 0.5 else MODULES
        gone = [name for name in names if name not in new[module]]
        moves.setdefault(module, []).append(f"moved {{\n  from = {draw_address(rng, old, module, gone or names)}\n"
                                            f"  to = {draw_address(rng, new, module, names)}\n}}")
    return moves


def write(stack: Stack, moves: dict[str, list[str]], *directories: Path) -> str:
    """Write a stack into some directories, and return all its text."""
    texts = {}
    for directory in directories:
        shutil.rmtree(directory / "modules", ignore_errors=True)
    for module, blocks in stack.items():
        lines = [f'module "{name[7:]}" {{\n  source = "./modules/{name}"\n  {repetition}\n}}' if name in MODULES
                 else f'resource "terraform_data" "{name[-1]}" {{ {repetition} }}' for name, repetition in blocks.items()]
        texts[module] = "\n".join([*lines, *moves.get(module, ()), ""])
        for directory in directories:
            place = directory / "modules" / module if module else directory
            place.mkdir(parents=True, exist_ok=True)
            (place / "main.tf").write_text(texts[module])
    return "".join(f"# {module or 'root'}\n{text}" for module, text in texts.items())


def planned(directory: Path, tool: str) -> dict[str, str] | None:
    """Map each object that the real plan changes to its action, or return None if there is no plan."""
    if call(directory, tool, "get").status:
        return None
    events = [json.loads(line) for line in run(directory, tool, "plan", "-json", statuses=(0, 1, 11)).splitlines()]
    if not events or any(event["@level"] == "error" for event in events):
        return None
    changes = [event["change"] for event in events if event["type"] == "planned_change"]
    return {each["resource"]["addr"]: each["action"] for each in changes if each["action"] not in ("move", "noop")}


def check_stack(seed: int, top: Path, tool: str, program: Path) -> list[bool]:
    """Apply one stack, and return for each edit that has a plan whether the forecast equals it."""
    rng, real, results = Random(seed), top / "real", []
    for side in ("old", "new", "real"):
        (top / side).mkdir()
        (top / side / ".terraform.lock.hcl").write_text(f'# This file is maintained automatically by "{tool} init".\n')
    old = draw_stack(rng, {})
    before = write(old, {}, top / "old", real)
    run(real, tool, "get")
    run(real, tool, "apply", "-auto-approve")
    for edit in range(1, EDITS_OF_A_STACK + 1):
        new = draw_stack(rng, old)
        after = write(new, draw_moves(rng, old, new), top / "new", real)
        plan = planned(real, tool)
        if plan is None:
            continue
        told = forecast(top, program)
        if plan != told and any(planned(real, tool) != plan for _ in range(8)):
            continue
        results.append(plan == told)
        if plan != told:
            print(f"seed {seed}, edit {edit}: only the plan has {sorted(plan.items() - told.items())},"
                  f" only the forecast {sorted(told.items() - plan.items())}\nOLD\n{before}NEW\n{after}", flush=True)
    return results


def main() -> int:
    """Check the stacks, print the totals and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="of the first stack; the rest count up")
    parser.add_argument("--count", type=int, default=5, help="how many stacks to draw")
    parser.add_argument("--tool", choices=("tofu", "terraform"), default="tofu")
    parser.add_argument("--program", type=Path, default=CODE / "main.py", help="the minigraph to check, if not main.py")
    options = parser.parse_args()
    program = Path(compiled(options.program.resolve()))
    if options.count < 1 or not shutil.which(options.tool):
        parser.error(f"this needs a positive --count, and {options.tool} on the PATH")
    results = []
    for seed in range(options.seed, options.seed + options.count):
        with tempfile.TemporaryDirectory() as name:
            results += check_stack(seed, Path(name), options.tool, program)
    print(f"{sum(results)} of {len(results)} forecasts equal the plan, in {options.count} stacks.")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
