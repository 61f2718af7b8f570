"""Compare the forecast of "minigraph diff" with real plans, on random edits of random stacks.

Needs the real tool on the PATH, and a way for it to install hashicorp/random and hashicorp/tls. Exits
with 1 unless every forecast has the addresses and actions of its plan, and is sure of them. The
forecast, the text and the saved plan also have to agree in their steps, edges, loops and causes.
After a loop, we follow the advice, and the real tool has to make a plan.
"""
import argparse
import difflib
import json
import re
import shutil
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random

import routes
import workshop  # noqa: F401
from runner import CODE, call, load_program

EDITS_OF_A_STACK = 4
# For each type: how its arguments are written, and the attributes that others may refer to.
TYPES = {
    "terraform_data": ({"input": "%s", "triggers_replace": "[%s]"}, ["id", "input", "output"]),
    "random_pet": ({"prefix": "%s", "keepers": "{ k = %s }"}, ["id", "prefix"]),
    "random_id": ({"prefix": "%s", "keepers": "{ k = %s }"}, ["hex", "keepers.k"]),
    "tls_private_key": ({}, ["id"]),
    "module": ({"soft": "%s", "hard": "%s"}, ["id", "output"]),
}
FIXED = {"random_id": "byte_length = 8", "tls_private_key": 'algorithm = "ED25519"', "module": 'source = "./part"'}
# The first block of each stack is a terraform_data, on which this depends. No key uses the proxy.
PROVIDER = 'provider "tls" {\n  proxy { from_env = %s.id == "" }\n}'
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
    return Block(kind, f"b{number}", rng.choice(KEYS), values, ignored if values else "[]",
                 (other, rng.choice(["", f".{attribute}"])), rng.random() < 0.2, rng.random() < 0.3)


def edited(rng: Random, old: dict[int, Block]) -> dict[int, Block]:
    """Return a stack with one to three blocks edited, and sometimes a new one."""
    stack = dict(old)
    for number in rng.sample(sorted(old), rng.randint(1, 3)):
        block, other = old[number], draw_block(rng, old, number, old[number].kind)
        names = rng.sample(sorted(block.values), min(1, len(block.values)))
        value = replace(block, values={**block.values, **{name: other.values[name] for name in names}})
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
    used = [(number, other) for number, block in stack.items() for _, other, _ in block.values.values() if other in stack]
    if used and rng.random() < 0.35:  # a block begins to create first, while one that it has used goes
        number, other = rng.choice(used)
        stack[number] = replace(stack[number], creates_first=True)
        del stack[other]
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


def write(stack: dict[int, Block], directory: Path, inner_creates_first: bool = False) -> list[str]:
    """Write a stack into a directory, and return the lines of its main.tf."""
    lines = [*block_lines(block, stack) for block in stack.values()]
    lines += [PROVIDER % stack[0].first_instance()] if 0 in stack else []
    lifecycle = "  lifecycle { create_before_destroy = true }\n" * inner_creates_first
    (directory / "part").mkdir(exist_ok=True)
    (directory / "part/main.tf").write_text(MODULE.replace("var.hard\n", f"var.hard\n{lifecycle}"))
    (directory / "main.tf").write_text("\n".join([*lines, ""]))
    return lines


def actions_in(text: str) -> dict[str, str]:
    """Map each object that the text of a real plan changes to its action."""
    words = {"created": "create", "updated": "update", "destroyed": "delete", "replaced": "replace"}
    return {address: words[word] for address, word in re.findall(rf"# (\S+) (?:will|must) be ({'|'.join(words)})", text)}


@dataclass
class Bench:
    """A repository in which the real tool and minigraph look at the same edits."""

    top: Path
    tool: str
    command: routes.Command

    def run(self, *words: str, may_fail: bool = False) -> str:
        """Return the output of a command, or exit if it fails for anything but a loop that it may have."""
        done = call(self.top, *words)
        if done.status and not (may_fail and "Error: Cycle" in done.err):
            sys.exit(f"{' '.join(words)} failed:\n{done.out}{done.err}")
        return done.out + done.err

    def real(self, *words: str) -> str:
        """Run the real tool on the files as they are."""
        if 'module "' in (self.top / "main.tf").read_text():
            self.run(self.tool, "get")
        return self.run(self.tool, *words, "-no-color", may_fail=words[0] == "plan")

    def advice_helps(self, old: dict[int, Block], new: dict[int, Block]) -> bool:
        """Follow the advice on a loop, and return whether the real tool can plan then."""
        names = routes.blocks_to_create_first(self.command, self.top)
        chosen = [number for number, block in old.items() if f"{block.kind}.{block.name}" in names]
        state = (self.top / "terraform.tfstate").read_bytes()
        for stack, words in ((old, ["apply", "-auto-approve"]), (new, ["plan"])):
            write({number: replace(block, creates_first=True) if number in chosen else block for number, block in stack.items()},
                  self.top, "terraform_data.inner" in names)
            text = self.real(*words)
        (self.top / "terraform.tfstate").write_bytes(state)
        return "Error: Cycle" not in text

    def faults_of(self, old: dict[int, Block], new: dict[int, Block], totals: Counter[str]) -> list[str]:
        """Plan one edit, and return where minigraph differs."""
        (self.top / "plan.bin").unlink(missing_ok=True)
        text = self.real("plan", "-out=plan.bin")
        (self.top / "plan.txt").write_text(text)
        has_cycle = "Error: Cycle" in text
        totals.update(edits=1, cycles=has_cycle)
        plan = actions_in(text)
        told = {each["address"]: ("" if each["sure"] else "may ") + each["action"]
                for each in routes.asked(self.command, self.top, "diff")["changes"]}
        may_drift = any(block.ignored not in ("[]", new.get(number, block).ignored) for number, block in old.items())
        found = [f"action: {address}: plan {plan.get(address, 'nothing')}, forecast {told.get(address, 'nothing')}"
                 for address in sorted(dict(plan.items() ^ told.items()))
                 if not (may_drift and told.get(address, "").startswith("may "))]  # only the state has what was ignored
        found += routes.differences(self.command, self.top, has_cycle, totals)
        if has_cycle and not found and not self.advice_helps(old, new):
            found.append("advice: the loop stays")
        return found

    def check_stack(self, seed: int, totals: Counter[str]) -> None:
        """Apply one stack, and print the faults in each of its edits."""
        rng = Random(seed)
        stack: dict[int, Block] = {}
        for number in range(rng.randint(5, 9)):
            stack[number] = draw_block(rng, stack, number, "" if number else "terraform_data")
        before = write(stack, self.top)
        (self.top / "terraform.tfstate").unlink(missing_ok=True)
        self.real("apply", "-auto-approve")
        self.run("git", "add", "-A")
        self.run("git", "-c", "user.name=t", "-c", "user.email=t@example.invalid", "commit", "-qm", "Apply")
        for edit in range(1, EDITS_OF_A_STACK + 1):
            new = edited(rng, stack)
            after = write(new, self.top)
            if faults := self.faults_of(stack, new, totals):
                totals["faulty"] += 1
                print(*(f"seed {seed}, edit {edit}: {each}" for each in faults),
                      *difflib.unified_diff(before, after, "old", "new", n=len(before), lineterm=""), sep="\n", flush=True)


def main() -> int:
    """Check the stacks, print the totals and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="of the first stack; the rest count up")
    parser.add_argument("--count", type=int, default=5, help="how many stacks to draw")
    parser.add_argument("--program", type=Path, default=CODE / "main.py", help="the minigraph to check, if not main.py")
    parser.add_argument("--tool", choices=("tofu", "terraform"), default="tofu")
    options = parser.parse_args()
    if options.count < 1 or not shutil.which(options.tool):
        parser.error(f"this needs a positive --count, and {options.tool} on the PATH")
    totals: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as name:
        bench = Bench(Path(name), options.tool, load_program(options.program.resolve()).main)
        (bench.top / ".gitignore").write_text(".terraform/\nterraform.tfstate*\nplan.*\n")
        (bench.top / "main.tf").write_text('provider "random" {}\nprovider "tls" {}\n')
        bench.run("git", "init", "-q")
        bench.real("init")  # the lock file tells minigraph which tool it is
        for seed in range(options.seed, options.seed + options.count):
            bench.check_stack(seed, totals)
    print(f"{totals['edits'] - totals['faulty']} of {totals['edits']} edits agree, and {totals['cycles']} end in a cycle."
          f" In {totals['uncertain']}, the forecast says that its order is uncertain.")
    return int(totals["faulty"] > 0)


if __name__ == "__main__":
    sys.exit(main())
