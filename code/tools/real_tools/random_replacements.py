"""Compare "minigraph diff -replace" with real plans, on random stacks with modules and instances.

Needs the real tool on the PATH, and a way for it to install hashicorp/local and hashicorp/random. It
applies each stack, and plans the replacement of one or two instances. minigraph gets only the files.
Exits with 1 if a forecast misses a replacement, leaves out another change, or is sure of something
that the plan does not do. Uncertain forecasts are counted apart, and so are stacks without a plan.
"""
import argparse
import io
import json
import re
import shlex
import shutil
import sys
import tempfile
import traceback
from collections import Counter
from collections.abc import Iterable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import redirect_stderr, redirect_stdout
from functools import partial
from pathlib import Path
from random import Random
from typing import Any, NamedTuple

from drawn_blocks import Block, Expression, Module
from drawn_stacks import AUTOMATIC_FILES, ModularStack
from drawn_values import Values
from scenarios import put_files
import workshop  # noqa: F401
from runner import CODE, call, load_program

PROGRAM = CODE / "main.py"
LOCK_FILE = ".terraform.lock.hcl"
TYPES = ("terraform_data",) * 5 + ("random_pet",)
IGNORED = {"terraform_data": ("[input]", "[triggers_replace]", "all"), "random_pet": ("[keepers]", "all")}
CREATES_FIRST = "replace, creating first"
FAULTS = ("error", "missed", "wrong", "left out")  # The worst comes first.
KEY = re.compile(r'\[(?:"(?:[^"\\]|\\.)*"|[^]]*)\]')


class SpreadingValues(Values):
    """Draws expressions that often read what a replacement can make unknown."""

    def value(self, kind: str, depth: int = 2) -> Expression:
        """Return an expression of this kind."""
        late = [each for each in self.references(kind)
                if each.attribute != ".input" and (each.attribute or each.block.kind == "any")]
        return [self.dice.choice(late)] if late and self.dice.random() < 0.7 else super().value(kind, depth)


class SpreadingStack(ModularStack):
    """A stack that begins with a resource and a module call, and through which a replacement travels far."""

    def __init__(self, dice: Random) -> None:
        super().__init__(dice, TYPES, AUTOMATIC_FILES)

    def values(self, module: Module, block: Block) -> Values:
        """Return the drawer of the expressions of a block."""
        values = super().values(module, block)
        return values if block.is_early else SpreadingValues(self.dice, values.visible, values.secrets, values.keys)

    def new_module(self, path: str) -> Module:
        """Return a module that has an untyped variable, by which ids can enter it."""
        self.features |= {"modules", "triggers"} | ({"data"} if not path and self.dice.random() < 0.3 else set())
        variables = [self.new_variable() for _ in range(2 if path else 3)]
        module = Module(path, variables + ([Block("var", self.name("v"), "any", arguments={"type": ["any"]})] if path else []))
        self.append(module, Block("terraform_data", self.name("r")))
        if not path:
            self.append(module, self.new_call(module))
        for _ in range(self.dice.randint(1, 2) if path else self.dice.randint(3, 5)):
            self.add_block(module, len(module.blocks))
        for kind in ("string", "any"):
            module.blocks.append(Block("output", self.name("o"), kind))
            self.fill(module, module.blocks[-1])
        return module

    def append(self, module: Module, block: Block) -> None:
        """Put a resource or a call at the end of a module, and draw all that is in it."""
        module.blocks.append(block)
        self.fill(module, block)
        block.repeat = self.values(module, block).repeat()
        self.set_rules(module, block)

    def fill(self, module: Module, block: Block) -> None:
        """Draw the arguments of a new block, and give most resources an input of a kind that many others can take."""
        if block.is_resource:
            block.kind = self.dice.choice((block.kind, "string", "any", "any", "any"))
        super().fill(module, block)

    def set_rules(self, module: Module, block: Block) -> None:
        """Draw the rules of a block anew, with ignore_changes among them."""
        super().set_rules(module, block)
        if block.is_resource and self.dice.random() < 0.15:
            block.lifecycle["ignore_changes"] = [self.dice.choice(IGNORED[block.prefix])]


class Case(NamedTuple):
    """A stack, and what the real tool plans for a replacement in it."""

    seed: int
    files: dict[str, str]
    replaced: list[str]
    actions: dict[str, str]  # of managed objects only, as a forecast lists no reads
    outputs: list[str]  # the names of those that change
    refusal: str = ""  # why the real tool has no plan to compare with


class Remark(NamedTuple):
    """How the forecast and the plan relate in one object or output."""

    kind: str  # It is one of ``FAULTS``, "uncertain", "same" or "not compared".
    subject: str  # It is "objects" or "outputs".
    text: str


class NoPlan(Exception):
    """The real tool does not get as far as a plan that can judge."""


def real(tool: str, directory: Path, command: str, *words: str) -> str:
    """Return the output of the real tool, which has to be able to initialize every stack."""
    done = call(directory, tool, command, "-no-color", *words)
    if done.status and command in ("init", "show"):
        sys.exit(f"{tool} {command} failed:\n{done.out}{done.err}")
    if done.status:
        errors = re.findall(r"Error: ([^:\n]*)", done.err)
        raise NoPlan(f"{command} fails: {errors[0] if errors else done.status}")
    return done.out


def draw_addresses(dice: Random, state: dict[str, Any]) -> list[str]:
    """Return one or two instances of a state, and prefer those on which others depend."""
    addresses, needed = [], Counter[str]()
    for resource in state["resources"]:
        start = ".".join(filter(None, (resource.get("module"), resource["type"], resource["name"])))
        for instance in resource["instances"] if resource["mode"] == "managed" else ():
            key = json.dumps([instance["index_key"]], ensure_ascii=False) if "index_key" in instance else ""
            addresses.append(start + key)
            needed.update(instance.get("dependencies", ()))
    if not addresses:
        raise NoPlan("the state is empty")
    addresses.sort()
    weights = [(1 + 5 * needed[KEY.sub("", each)]) ** 2 for each in addresses]
    return sorted(set(dice.choices(addresses, weights, k=dice.choice((1, 2)))))


def action_of(steps: list[str]) -> str:
    """Return the name of the action that a plan spells as a list."""
    return {("delete", "create"): "replace", ("create", "delete"): CREATES_FIRST}.get(tuple(steps), steps[0])


def real_case(tool: str, seed: int) -> Case:
    """Draw a stack, apply it, and plan a replacement."""
    dice = Random(seed)
    files, replaced = SpreadingStack(dice).files(), []
    with tempfile.TemporaryDirectory() as name:
        top = Path(name)
        put_files(top, files)
        run = partial(real, tool, top)
        run("init")
        # The lock file tells minigraph which tool it is, but a stack without providers gets none.
        files[LOCK_FILE] = ((top / LOCK_FILE).read_text() if (top / LOCK_FILE).exists()
                            else f'# This file is maintained automatically by "{tool} init".\n')
        try:
            run("apply", "-auto-approve")
            if "No changes." not in run("plan"):
                raise NoPlan("changes remain after the apply")
            replaced = draw_addresses(dice, json.loads((top / "terraform.tfstate").read_text(encoding="utf-8")))
            run("plan", "-out=plan.bin", *(f"-replace={each}" for each in replaced))
        except NoPlan as reason:
            return Case(seed, files, replaced, {}, [], str(reason))
        plan = json.loads(run("show", "-json", "plan.bin"))
    actions = {each["address"]: action_of(each["change"]["actions"]) for each in plan["resource_changes"]
               if each["mode"] == "managed" and each["change"]["actions"] != ["no-op"]}
    outputs = [name for name, change in plan.get("output_changes", {}).items() if change["actions"] != ["no-op"]]
    return Case(seed, files, replaced, actions, outputs)


def question(case: Case, directory: Path) -> list[str]:
    """Write the files of a case, and return the arguments that ask minigraph about them."""
    put_files(directory, case.files)
    return [f"-chdir={directory}", "diff", *(f"-replace={each}" for each in case.replaced)]


def covers(told: str, address: str) -> bool:
    """Return whether an address names an instance or a module around it, where a missing key stands for any."""
    pattern = "".join(rf"\.{re.escape(name)}" + (re.escape(key) if key not in ("", "[*]", "[?]") else f"(?:{KEY.pattern})?")
                      for name, key in re.findall(rf"([\w-]+)({KEY.pattern})?", told))
    return bool(told and re.match(rf"{pattern}(\.|$)", f".{address}"))


def object_remarks(actions: dict[str, str], answer: dict[str, Any]) -> Iterator[Remark]:
    """Yield a remark for each object that the plan or the forecast changes."""
    sure = {each["address"]: CREATES_FIRST if each["action"] == "replace" and each["creates_first"] else each["action"]
            for each in answer["changes"] if each["sure"]}
    doubts = [(each["address"], each["action"]) for each in answer["changes"] if not each["sure"]]
    doubts += [(each["address"], "not compared") for each in answer["not_compared"]]
    for address in sorted({*actions, *sure}):
        planned, told = actions.get(address, "nothing"), sure.get(address, "nothing")
        possible = {action for place, action in doubts if covers(place, address)}
        is_replaced = planned.startswith("replace")
        if planned == told:
            kind = "same"
        elif address in sure:
            kind = "missed" if is_replaced and not told.startswith("replace") else "wrong"
        elif is_replaced:  # "It may be updated" does not warn of a replacement.
            kind = "uncertain" if possible & {"replace", "delete", "not compared"} else "missed"
        else:
            kind = "uncertain" if possible else "left out"
        told = f"maybe {' or '.join(sorted(possible))}" if possible and address not in sure else told
        yield Remark(kind, "objects", f"{address}: plan {planned}, forecast {told}")
    for place, action in doubts:
        if not any(covers(place, address) for address in actions if address not in sure):
            yield Remark("uncertain", "objects", f"{place}: plan nothing more, forecast maybe {action}")


def output_remarks(changed: list[str], answer: dict[str, Any]) -> Iterator[Remark]:
    """Yield a remark for each output that the plan or the forecast changes."""
    if "outputs" not in answer:
        yield from (Remark("not compared", "outputs", f"output.{name}") for name in changed)
        return
    is_sure = {each["name"]: each["sure"] for each in answer["outputs"]}
    for name in sorted({*changed, *is_sure}):
        kind = "left out" if name not in is_sure else "uncertain" if not is_sure[name] else "same" if name in changed else "wrong"
        yield Remark(kind, "outputs", f"output.{name}: the plan {'changes' if name in changed else 'keeps'} it")


def remarks_on(case: Case, program: Path) -> list[Remark]:
    """Ask minigraph in a directory without git and without a state, and compare its answer with the plan."""
    if case.refusal:
        return []
    command = load_program(program).main
    with tempfile.TemporaryDirectory() as name, redirect_stdout(io.StringIO()) as out, redirect_stderr(io.StringIO()) as err:
        try:
            command([*question(case, Path(name)), "-json"])
        except Exception:  # A crash is a fault of this seed, and the others go on.
            return [Remark("error", "objects", traceback.format_exc())]
    answer = json.loads(out.getvalue() or "{}")
    if "changes" not in answer:
        return [Remark("error", "objects", (err.getvalue() or out.getvalue()).strip())]
    return [*object_remarks(case.actions, answer), *output_remarks(case.outputs, answer)]


def judged(tool: str, program: Path, seed: int) -> tuple[Case, list[Remark]]:
    """Return the case of a seed with the remarks on its forecast."""
    case = real_case(tool, seed)
    return case, remarks_on(case, program)


def report(results: Iterable[tuple[Case, list[Remark]]], keep: Path | None = None, show_uncertain: bool = False) -> int:
    """Print the faults and the totals, and return the exit status."""
    totals: dict[str, Counter[str]] = {subject: Counter() for subject in ("objects", "outputs", "no plan", "stacks")}
    shown = (*FAULTS, "uncertain") if show_uncertain else FAULTS
    for case, remarks in results:
        if case.refusal:
            totals["no plan"][case.refusal] += 1
            continue
        kinds = {each.kind for each in remarks}
        totals["stacks"][next((kind for kind in (*FAULTS, "uncertain") if kind in kinds), "same")] += 1
        for each in remarks:
            totals[each.subject][each.kind] += 1
        if kinds.intersection(shown):
            words = question(case, keep / f"seed-{case.seed}") if keep else [f"-replace={each}" for each in case.replaced]
            print(f"seed {case.seed}: {shlex.join(words)}",
                  *(f"{each.kind}: {each.text}" for each in remarks if each.kind in shown), sep="\n    ", flush=True)
    for subject, counts in totals.items():
        print(f"{subject}: " + (", ".join(f"{count} {kind}" for kind, count in counts.most_common()) or "none"))
    return int(any(totals["stacks"][kind] for kind in FAULTS) or not totals["objects"]["same"])


def main() -> int:
    """Check the stacks, print the totals and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="of the first stack; the rest count up")
    parser.add_argument("--count", type=int, default=10, help="how many stacks to draw")
    parser.add_argument("--jobs", type=int, default=2, help="how many stacks to check side by side")
    parser.add_argument("--tool", choices=("tofu", "terraform"), default="tofu")
    parser.add_argument("--program", type=Path, default=PROGRAM, help="the minigraph to check, if not main.py")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="where to leave the files of each stack that is printed")
    parser.add_argument("--uncertain", action="store_true", help="also print what the forecast is not sure of")
    options = parser.parse_args()
    if min(options.count, options.jobs) < 1 or not shutil.which(options.tool):
        parser.error(f"this needs a positive --count and --jobs, and {options.tool} on the PATH")
    seeds = range(options.seed, options.seed + options.count)
    with ProcessPoolExecutor(options.jobs) as pool:
        return report(pool.map(partial(judged, options.tool, options.program.resolve()), seeds), options.keep, options.uncertain)


if __name__ == "__main__":
    sys.exit(main())
