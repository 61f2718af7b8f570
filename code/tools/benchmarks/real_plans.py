"""Measures how the check grows with the number of real plans that it is given."""
import argparse
import re
import tempfile
import zipfile
from pathlib import Path

from benchmarks.measuring import Cost, commit_all, measure, medians, minigraph_command, real_tool
from benchmarks.tables import cells, print_table

PLANNED_RESOURCES = 200
PLAN_FORMS = ("saved", "json")


def planned_stack(word: str) -> str:
    """Return a stack in which another word updates every resource, and replaces every tenth."""
    return f'locals {{\n  word = "{word}"\n}}\n' + "".join(
        f'resource "terraform_data" "r{at}" {{\n  input = "{at}-${{local.word}}"\n  triggers_replace = '
        + (f"terraform_data.r{at - 1}.id" if at % 10 > 1 else "1" if at % 10 else "local.word") + "\n}\n"
        for at in range(PLANNED_RESOURCES))


def write_real_plan(tool: str, directory: Path) -> None:
    """Let the real tool plan the edit of that stack, into a file for each form."""
    for word, words in (("old", "apply -auto-approve"), ("new", "plan -out=saved"), ("new", "show -json saved")):
        (directory / "main.tf").write_text(planned_stack(word))
        measure([tool, f"-chdir={directory}", *words.split()], directory)
    (directory / "log.txt").rename(directory / "json")


def copy_plan(plan: Path, copy: Path, second: int) -> None:
    """Copy a plan as if it was made in this second of an hour. The check refuses equal plans of the same second."""
    def dated(data: bytes) -> bytes:
        return re.sub(rb"(\d{4}-\d\d-\d\dT\d\d):\d\d:\d\dZ", rb"\1:%02d:%02dZ" % divmod(second, 60), data)

    if not zipfile.is_zipfile(plan):
        copy.write_bytes(dated(plan.read_bytes()))
        return
    with zipfile.ZipFile(plan) as old, zipfile.ZipFile(copy, "w") as new:
        for member in old.infolist():
            new.writestr(member, dated(old.read(member)))


def costs_of_plans(holder: Path, count: int, runs: int) -> dict[str, Cost]:
    """Return what the check of some edited stacks takes: offline, with all plans, and for one plan alone."""
    top = holder / f"repository-{count}"
    for word in ("old", "new"):
        for at in range(count):
            (top / f"s{at}").mkdir(parents=True, exist_ok=True)
            # The comment keeps the stacks from sharing one parsed file.
            (top / f"s{at}/main.tf").write_text(f"{planned_stack(word)}# s{at}\n")
        commit_all(top)
    commands = {"offline": minigraph_command(top, "review -json -since=HEAD^")}
    for form in PLAN_FORMS:
        plans = holder / f"{form}-{count}"
        for at in range(count):
            (plans / f"s{at}").mkdir(parents=True)
            copy_plan(holder / form, plans / f"s{at}" / form, at)
        commands[form] = [*commands["offline"], f"-plan={plans}"]
        commands[f"one {form}"] = [*minigraph_command(top / "s0", "review -json"), f"-plan={holder / form}"]

    def cost(name: str) -> Cost:
        took = measure(commands[name], holder, (0, 2, 3))
        with open(holder / "log.txt") as log:
            if name in PLAN_FORMS and sum(line.count('"from": "plan"') for line in log) != count:
                raise SystemExit(f"not all of the {count} {name} plans settle their stack")
        return took
    return medians([{name: cost(name) for name in commands} for _ in range(runs)])


def bench_plans(options: argparse.Namespace) -> list[str]:
    """Time the check with a directory of 10 and of 100 real plans, each of 200 resources."""
    tool = real_tool(options)
    if tool is None:
        raise SystemExit("--plans needs tofu or terraform")
    counts = (1, 2) if options.tiny else (10, 100)
    with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as holder:
        write_real_plan(tool, Path(holder))
        few, many = (costs_of_plans(Path(holder), count, options.runs) for count in counts)
    print(f"\nreview -since -plan=DIR, {PLANNED_RESOURCES} resources in each stack (median of {options.runs})")
    print_table(("plans", f"cpu, {counts[0]} stacks", f"seconds, {counts[1]} stacks", "cpu", "MiB", "growth"),
                [(name, f"{few[name].processor:.2f}", *cells(cost), f"{cost.processor / few[name].processor:.1f}")
                 for name, cost in many.items()])
    missed = []
    for form in PLAN_FORMS:
        if many[form].processor > many["offline"].processor + 100 * many[f"one {form}"].processor:
            missed.append(f"100 {form} plans take longer than the offline check plus each plan alone")
        if many[form].mebibytes >= 1024:
            missed.append(f"100 {form} plans take 1 GiB or more")
        if many[form].processor > 12 * few[form].processor:
            missed.append(f"ten times the {form} plans take over twelve times as long")
    return missed
