"""Compare the forecast of "minigraph diff" with real plans, on random edits of random stacks.

Needs tofu on the PATH, and a way for it to install hashicorp/random. Exits with 1 unless every
forecast has the addresses and actions of its plan, and is sure of them.
"""
from __future__ import annotations

import argparse
import difflib
import json
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random

EDITS_OF_A_STACK = 4
# For each type: how its arguments are written, and the attributes that others may refer to.
TYPES = {
    "terraform_data": ({"input": "%s", "triggers_replace": "[%s]"}, ["id", "input", "output"]),
    "random_pet": ({"prefix": "%s", "keepers": "{ k = %s }"}, ["id", "prefix"]),
    "random_id": ({"prefix": "%s", "keepers": "{ k = %s }"}, ["hex", "keepers.k"]),
    "module": ({"soft": "%s", "hard": "%s"}, ["id", "output"]),
}
FIXED = {"random_id": "byte_length = 8", "module": 'source = "./part"'}
MODULE = """variable "soft" {}
variable "hard" {}
resource "terraform_data" "inner" {
  input            = var.soft
  triggers_replace = var.hard
}
output "id" { value = terraform_data.inner.id }
output "output" { value = terraform_data.inner.output }
"""
KEYS = [(), (), (), (0,), (0, 1), (0, 1, 2), ("a",), ("a", "b"), ("b", "c")]


@dataclass
class Block:
    """A resource or a module call. It refers to earlier blocks by their numbers."""

    kind: str
    name: str
    keys: tuple[int | str, ...]
    values: dict[str, tuple[str, int, str]]  # a word, and a block with one of its attributes
    ignored: str
    trigger: tuple[int, str]
    creates_first: bool
    uses_locals: bool
    moved_from: str = ""

    def first_instance(self) -> str:
        """Return the address by which others refer to this block."""
        return f"{self.kind}.{self.name}" + (json.dumps(self.keys[:1]) if self.keys else "")


def draw_block(rng: Random, stack: dict[int, Block], number: int, kind: str = "") -> Block:
    """Return a random block for a place in a stack."""
    def reference(chance: float) -> tuple[int, str]:
        other = rng.randrange(number) if number and rng.random() < chance else -1
        return other, rng.choice(TYPES[stack[other].kind][1]) if other in stack else ""
    kind = kind or rng.choice(["terraform_data", *TYPES])
    values = {name: (rng.choice("xyz"), *reference(0.5)) for name in TYPES[kind][0]}
    ignored = rng.choice(["all", *(f"[{name}]" for name in values)]) if rng.random() < 0.2 else "[]"
    other, attribute = reference(0.3)
    return Block(kind, f"b{number}", rng.choice(KEYS), values, ignored,
                 (other, rng.choice(["", f".{attribute}"])), rng.random() < 0.2, rng.random() < 0.3)


def edited(rng: Random, old: dict[int, Block]) -> dict[int, Block]:
    """Return a stack with one to three blocks edited, and sometimes a new one."""
    stack = dict(old)
    for number in rng.sample(sorted(old), rng.randint(1, 3)):
        block, other = old[number], draw_block(rng, old, number, old[number].kind)
        name = rng.choice([*block.values])
        value = replace(block, values={**block.values, name: other.values[name]})
        stack[number] = rng.choice([
            value, value, value,
            replace(block, name=f"renamed{number}"),
            replace(rng.choice([block, value]), name=f"moved{number}", moved_from=block.name),
            replace(block, keys=other.keys),
            replace(block, uses_locals=not block.uses_locals),
            replace(other, keys=block.keys, values=block.values),  # another lifecycle
        ])
        if rng.random() < 0.1:
            del stack[number]
    if rng.random() < 0.2:
        stack[len(old)] = draw_block(rng, old, len(old))
    return stack


def block_lines(block: Block, stack: dict[int, Block]) -> list[str]:
    """Return the configuration of a block. References to removed blocks are left out."""
    body, after, key = [FIXED[block.kind]] if block.kind in FIXED else [], [], ""
    if 0 in block.keys:
        body, key = [*body, f"count = {len(block.keys)}"], "${count.index}"
    elif block.keys:
        body, key = [*body, f"for_each = toset({json.dumps(block.keys)})"], "${each.key}"
    for name, (word, other, attribute) in block.values.items():
        text = word
        if other in stack:
            text += f"-${{{stack[other].first_instance()}.{attribute}}}"
        if block.uses_locals:
            after.append(f'locals {{ {block.name}_{name} = "{text}" }}')
            text = f"${{local.{block.name}_{name}}}"
        text += key if word == "x" else ""  # only some values vary by instance
        body.append(f"{name} = " + TYPES[block.kind][0][name] % f'"{text}"')
    if block.moved_from:
        after += ["moved {", f"  from = {block.kind}.{block.moved_from}",
                  f"  to = {block.kind}.{block.name}", "}"]
    head = "module"
    if block.kind != "module":
        head, (other, step) = f'resource "{block.kind}"', block.trigger
        can_trigger = other in stack and stack[other].kind != "module"
        trigger = stack[other].first_instance() + step if can_trigger else ""
        body += ["lifecycle {", f"  ignore_changes = {block.ignored}",
                 f"  replace_triggered_by = [{trigger}]",
                 f"  create_before_destroy = {json.dumps(block.creates_first)}", "}"]
    return [f'{head} "{block.name}" {{', *(f"  {line}" for line in body), "}", *after]


def write(stack: dict[int, Block], *directories: Path) -> list[str]:
    """Write a stack into some directories, and return the lines of its main.tf."""
    lines = [line for block in stack.values() for line in block_lines(block, stack)]
    for directory in directories:
        (directory / "part").mkdir(parents=True, exist_ok=True)
        (directory / "part/main.tf").write_text(MODULE)
        (directory / "main.tf").write_text("\n".join([*lines, ""]))
    return lines


def run(directory: Path, *command: str, statuses: tuple[int, ...] = (0,)) -> str:
    """Return the output of a command, or exit if it fails."""
    done = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
    if done.returncode not in statuses:
        sys.exit(f"{' '.join(command)} failed:\n{done.stdout}{done.stderr}")
    return done.stdout


def planned(directory: Path) -> dict[str, str]:
    """Map each object that the real plan changes to its action.

    With create_before_destroy, tofu may list all changes and then fail to order them.
    """
    run(directory, "tofu", "get")
    output = run(directory, "tofu", "plan", "-json", statuses=(0, 1))
    events = [json.loads(line) for line in output.splitlines()]
    errors = [event["@message"] for event in events if event["@level"] == "error"]
    if '"change_summary"' not in output or any("Error: Cycle" not in each for each in errors):
        sys.exit("\n".join(["tofu plan failed:", *errors, (directory / "main.tf").read_text()]))
    changes = [event["change"] for event in events if event["type"] == "planned_change"]
    return {each["resource"]["addr"]: each["action"] for each in changes
            if each["action"] not in ("move", "noop")}


def forecast(directory: Path, program: Path) -> dict[str, str]:
    """Map each object that the forecast changes to its action, such as "may replace"."""
    answer = run(directory, sys.executable, str(program), "diff", "-json", "old", "new",
                 statuses=(0, 2))
    return {each["address"]: ("" if each["sure"] else "may ") + each["action"]
            for each in json.loads(answer)["changes"]}


def check_stack(seed: int, top: Path, program: Path) -> list[bool]:
    """Apply one stack, and return for each of its edits whether forecast and plan are equal."""
    rng, real, results = Random(seed), top / "real", []
    stack: dict[int, Block] = {}
    for number in range(rng.randint(5, 9)):
        stack[number] = draw_block(rng, stack, number)
    before = write(stack, top / "old", real)
    (real / "terraform.tfstate").unlink(missing_ok=True)
    run(real, "tofu", "get")
    run(real, "tofu", "apply", "-auto-approve", "-no-color")
    for edit in range(1, EDITS_OF_A_STACK + 1):
        after = write(edited(rng, stack), top / "new", real)
        plan, told = planned(real), forecast(top, program)
        results.append(plan == told)
        for address in sorted(dict(plan.items() ^ told.items())):
            print(f"seed {seed}, edit {edit}: {address}: plan {plan.get(address, 'nothing')},"
                  f" forecast {told.get(address, 'nothing')}")
        if plan != told:
            print(*difflib.unified_diff(before, after, "old", "new", n=len(before), lineterm=""),
                  sep="\n", flush=True)
    return results


def main() -> int:
    """Check the stacks, print the totals and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="of the first stack; the rest count up")
    parser.add_argument("--count", type=int, default=5, help="how many stacks to draw")
    parser.add_argument("--program", type=Path, help="the minigraph to check, if not main.py",
                        default=Path(__file__).resolve().parents[2] / "main.py")
    options = parser.parse_args()
    if options.count < 1 or not shutil.which("tofu"):
        parser.error("this needs a positive --count, and tofu on the PATH")
    with tempfile.TemporaryDirectory() as name:
        top = Path(name)
        (top / "real").mkdir()
        (top / "real/provider.tf").write_text('provider "random" {}\n')
        run(top / "real", "tofu", "init", "-no-color")
        for side in (top / "old", top / "new"):  # the lock file says that the tool is OpenTofu
            side.mkdir()
            shutil.copy(top / "real/.terraform.lock.hcl", side)
        results = [result for seed in range(options.seed, options.seed + options.count)
                   for result in check_stack(seed, top, options.program.resolve())]
    print(f"{sum(results)} of {len(results)} forecasts equal the plan, in {options.count} stacks.")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
