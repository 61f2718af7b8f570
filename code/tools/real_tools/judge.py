"""Let the real tool judge minigraph on seeded random inputs.

    python3 code/tools/real_tools/judge.py [--tool terraform] [--seed N] [KIND=NUMBER ...]

The kinds are expressions, arguments, instances, plans, handovers, constraints and filesets.
Without any, a few of each run, as in CI.
"""
import argparse
import base64
import json
import random
import re
import shutil
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any
from collections.abc import Iterator

import random_expressions
import random_filesets
import random_stacks

import workshop  # noqa: F401
import main
from runner import CODE, Minigraph, Outcome, call

run = Minigraph().run


class Trial:
    """A scratch directory in which both programs run."""

    def __init__(self, tool: str, files: dict[str, str]) -> None:
        self.tool, self.holder = tool, tempfile.TemporaryDirectory()
        self.directory = self.holder.name
        for name, text in files.items():
            Path(self.directory, name).parent.mkdir(parents=True, exist_ok=True)
            Path(self.directory, name).write_text(text, encoding="utf-8")
        self.real("init")

    def real(self, *words: str, may_fail: bool = False) -> Outcome:
        """Run the real tool."""
        done = call(self.directory, self.tool, words[0], "-no-color", *words[1:])
        if done.status and not may_fail:
            sys.exit(f"{self.tool} {' '.join(words)} failed:\n{done.err[:3000]}")
        return done

    def ours(self, *words: str) -> Any:
        """Return an answer of minigraph."""
        return json.loads(run(self.directory, *words, "-json").out)


def expressions(tool: str, seeds: range) -> Iterator[str]:
    """A known value has to be the real one, and one that is "unknown until apply" has to be unknown."""
    for start in range(0, len(seeds), 500):
        codes = [random_expressions.expression(random.Random(seed)) for seed in seeds[start:start + 500]]
        trial = Trial(tool, {"main.tf": random_expressions.SCOPE + "".join(
            f'output "o{number}" {{\n  value = try(jsonencode({code}), "error")\n}}\n' for number, code in enumerate(codes))})
        trial.real("plan", "-out=p")
        planned = json.loads(trial.real("show", "-json", "p").out)["output_changes"]
        root = main.root_instance(main.load_config(trial.directory))
        for number, code in enumerate(codes):
            real, ours = planned[f"o{number}"].get("after"), root.value_of(root.config.blocks[f"output.o{number}"])
            if ours == real or isinstance(ours, main.Unknown) and real is None:
                yield "same"
            elif isinstance(ours, main.Unknown) and (not ours.origin.resource or real == "error"):
                yield "left open"
            else:
                yield f"wrong: {code} is {real}, not {ours}"


def arguments(tool: str, seeds: range) -> Iterator[str]:
    """The engine gives an argument the value, the type and the sensitive marks that the real tool has stored."""
    for start in range(0, len(seeds), 250):
        codes = {f"r{seed}": random_expressions.expression(random.Random(seed)).replace('"a,b"', 'sensitive("a,b")')
                 for seed in seeds[start:start + 250]}
        trial = Trial(tool, {"main.tf": random_expressions.SCOPE})
        trial.real("apply", "-auto-approve")
        Path(trial.directory, "drawn.tf").write_text("".join(
            f'resource "terraform_data" "{name}" {{\n  input = try({code}, "error")\n}}\n'
            for name, code in codes.items() if "/" not in code.split() and "log(" not in code  # no state holds infinity
            and "pow(" not in code), encoding="utf-8")
        trial.real("apply", "-auto-approve")
        state = main.read_state(Path(trial.directory, "terraform.tfstate").read_text(encoding="utf-8"), "")
        plan = main.make_plan(main.plannable(main.load_config(trial.directory)), state, main.PlanOptions(),
                              lambda address, deposed, instance: instance.attributes)
        for error in plan.errors:
            yield "both refuse" if state.objects[error.address].attributes["input"] == "error" else "refused by us alone"
        for change in plan.changes:
            real, ours = ((main.write_attribute(side["input"], "dynamic"), marks) for side, marks in (
                (change.before, change.before_sensitive), (change.after, change.after_sensitive)))
            if code := codes.get(change.address.partition(".")[2]):
                yield "same" if change.verb == "noop" else f"wrong: {code} is {real}, not {ours}"


def instances(tool: str, seeds: range) -> Iterator[str]:
    """The instances are those of the plan, and review warns only of a stack that cannot be planned."""
    for seed in seeds:
        trial = Trial(tool, random_stacks.module(random.Random(seed), 2, random_stacks.REPEATS + random_stacks.RISKY))
        warned = any(each["rule"] == "unknown-until-apply" for each in trial.ours("review")["findings"])
        if trial.real("plan", "-out=p", may_fail=True).status:
            yield "both refuse" if warned else "refused by the real tool alone"
            continue
        planned = [each["address"] for each in json.loads(trial.real("show", "-json", "p").out).get("resource_changes", ())]
        ours = trial.ours("order")["instances"]
        decided = {address for address in planned if ours[main.without_keys(address)] is not None}
        if warned or decided != {*(found or ()) for found in ours.values()}:
            yield f"wrong: seed {seed}"
        else:
            yield "left open" if None in ours.values() else "same"


def plans(tool: str, seeds: range) -> Iterator[str]:
    """A first plan, a change or a destroy has the order that "graph -plan" draws."""
    for seed in seeds:
        trial = Trial(tool, random_stacks.module(random.Random(seed), 2, random_stacks.REPEATS))
        options = [[], ["-var=round=1"], ["-var=round=1", "-var=n=1"], ["-destroy"]][seed % 4]
        if options:
            trial.real("apply", "-auto-approve")
        if "Error: Cycle" in trial.real("plan", "-out=p", *options, may_fail=True).err:
            yield "both refuse" if "Cycle" in run(trial.directory, "order", "-plan=p").err else f"wrong: seed {seed} has a loop"
            continue
        real: main.Deps = {}
        for edge in re.findall(r'"\[root\] (.*)" -> "\[root\] (.*)"', trial.real("graph", "-plan=p").out):
            node, need = (re.sub(r" deposed \w+|\\", "", name) for name in edge)
            real.setdefault(node, set()).add(need)
        drawn = trial.ours("graph", "-plan=p")
        steps = {node["address"] for node in drawn["nodes"]}
        reduced = main.transitive_reduction(main.contract(real, steps))
        differing = {(node, need) for node in reduced for need in reduced[node]} ^ {
            (edge["address"], edge["needs"]) for edge in drawn["edges"]}
        yield f"wrong: seed {seed}, {min(differing)}" if differing else "same"


def handovers(tool: str, seeds: range) -> Iterator[str]:
    """Each program finds nothing to change in the demo that the other one applied, and can destroy it."""
    for seed in seeds:
        trial = Trial(tool, {"main.tf.json": (CODE / "fixtures" / "demo" / "main.tf.json").read_text(encoding="utf-8")})
        steps = [("apply", "-auto-approve"), ("plan", "-detailed-exitcode"), ("destroy", "-auto-approve")]
        statuses = [run(trial.directory, *words).status if (words[0] == "apply") == (seed % 2 == 0)
                    else trial.real(*words, may_fail=True).status for words in steps]
        yield "same" if statuses == [0, 0, 0] and not trial.real("show", "-json").out.count('"address"') else (
            f"wrong: seed {seed}, statuses {statuses}")


def drawn_constraint(seed: int) -> tuple[str, str]:
    """Return some constraints, and a version that is near their bounds."""
    dice = random.Random(seed)

    def version(size: int) -> str:
        name = dice.choice(["-rc1", "-rc.2", "-rc.10", "-rc", "-beta"]) if size == 3 and dice.random() < 0.35 else ""
        return ".".join(dice.choice(digits) for digits in ("123", "001", "012")[:size]) + name
    signs = ["", "= ", "!= ", "> ", ">= ", ">=", "< ", "<= ", "~> ", "~> "]
    wanted = version(3)
    bounds = [dice.choice([version(dice.randint(1, 3)), wanted, wanted.partition("-")[0] + dice.choice(["", "-rc.2"])])
              for _ in range(dice.choice([1, 1, 2]))]
    return ", ".join(dice.choice(signs) + bound for bound in bounds), wanted


def constraints(tool: str, seeds: range) -> Iterator[str]:
    """The real tool takes an installed module, and a provider from a mirror, just where we say that it may."""
    drawn = {f"n{seed}": drawn_constraint(seed) for seed in seeds}
    trial = Trial(tool, {"empty/main.tf": ""})
    home = Path(trial.directory)
    installed = [{"Key": name, "Source": "registry.example/a/b/c", "Version": version, "Dir": "empty"}
                 for name, (_, version) in drawn.items()]
    (home / ".terraform" / "modules").mkdir(parents=True, exist_ok=True)
    (home / ".terraform" / "modules" / "modules.json").write_text(json.dumps({"Modules": installed}))
    (home / "main.tf.json").write_text(json.dumps({"module": {
        name: {"source": "registry.example/a/b/c", "version": text} for name, (text, _) in drawn.items()}}, indent=1))
    errors = json.loads(trial.real("validate", "-json", may_fail=True).out)["diagnostics"]
    refused_modules = {re.findall(r"n\d+", each["snippet"]["context"])[0] for each in errors}
    system = json.loads(trial.real("version", "-json").out)["platform"]
    for name, (_, version) in drawn.items():
        place = home / "mirror" / "registry.example" / "a" / name / version / system
        place.mkdir(parents=True)
        (place / f"terraform-provider-{name}").write_text("")
    (home / "main.tf.json").write_text(json.dumps({"terraform": {"required_providers": {
        name: {"source": f"registry.example/a/{name}", "version": text} for name, (text, _) in drawn.items()}}}))
    printed = trial.real("init", "-plugin-dir=mirror", may_fail=True).out
    taken_providers = set(re.findall(r"Installing registry.example/a/(n\d+) ", printed))
    for name, (text, version) in drawn.items():
        real = name not in refused_modules, name in taken_providers
        ours = main.module_allows(text, version), main.allows(text, version)
        yield "same" if ours == real else f"wrong: {text} and {version}: (module, provider) is {real}, not {ours}"


def filesets(tool: str, seeds: range) -> Iterator[str]:
    """A call of fileset() gives the real names, fails where the real one does, or is not known."""
    for start in range(0, len(seeds), 500):
        calls = [random_filesets.call(random.Random(seed)) for seed in seeds[start:start + 500]]
        trial = Trial(tool, dict.fromkeys([*random_filesets.FILES, ".git/HEAD"], ""))
        for link, target in random_filesets.LINKS.items():
            Path(trial.directory, link).symlink_to(target)
        trial.directory += f"/{random_filesets.STACK}"
        Path(trial.directory, "main.tf").write_text("".join(
            f'resource "terraform_data" "n{number}" {{\n'
            f'  for_each = toset([base64encode(try(jsonencode({code}), "null"))])\n}}\n'
            for number, code in enumerate(calls)), encoding="utf-8")
        ours = trial.ours("order")["instances"]
        # The state's lock would be one more file to find.
        events = map(json.loads, trial.real("plan", "-json", "-lock=false").out.splitlines())
        real = {each["resource_name"]: each["resource_key"]
                for event in events if event["type"] == "planned_change"
                for each in [event["change"]["resource"]]}
        for number, code in enumerate(calls):
            key = real[f"n{number}"]
            known = ours[f"terraform_data.n{number}"]
            if known is None:
                yield "refused"
            elif known == [f'terraform_data.n{number}["{key}"]']:
                yield "same"
            else:
                yield f"wrong: {code} is {base64.b64decode(key).decode()}"


def command() -> int:
    """Run the comparisons. The status is 1 if any answer was wrong, or if none was confirmed."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--tool", default="tofu")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("kinds", nargs="*", default=["expressions=2000", "instances=20", "plans=20", "handovers=2",
                                                     "constraints=400", "arguments=250", "filesets=1500"])
    given, status = parser.parse_args(), 0
    if not shutil.which(given.tool):
        parser.error(f"{given.tool} is not on PATH")
    for kind, number in (each.split("=") for each in given.kinds):
        compare = {"expressions": expressions, "instances": instances, "plans": plans, "handovers": handovers,
                   "constraints": constraints, "arguments": arguments, "filesets": filesets}[kind]
        counts: Counter[str] = Counter()
        for verdict in compare(given.tool, range(given.seed, given.seed + int(number))):
            counts[verdict.partition(":")[0]] += 1
            if verdict.startswith("wrong"):
                print(verdict)
        print(f"{kind}: " + ", ".join(f"{count} {verdict}" for verdict, count in counts.most_common()), flush=True)
        if counts["wrong"] or not counts["same"]:
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(command())
