"""No read-only command ends in a traceback: in any format, environment or workspace, from any stack."""
from __future__ import annotations

import os
from collections.abc import Iterator
from random import Random
from unittest import mock

from asking import CHECK, Answer, ask, below, is_movable

from baselines import Case, repository_of

FORMATS = {
    "validate": ("", "-json"),
    "order": ("", "-all", "-destroy", "-json", "-since=HEAD", "-json -since=HEAD"),
    "graph": ("", "-format=svg", "-format=mermaid", "-format=html", "-json", "-since=HEAD -format=html", "-type=plan"),
    "review": ("", "-all -json", "-since=HEAD -format=markdown", "-since=HEAD -format=sarif", "-since=HEAD -all -json"),
    "diff HEAD": ("", "-all -json"),
    "why FIRST": ("", "-json", "LAST", "-since=HEAD"),
    "diff -replace=FIRST": ("", "-json"),
    "explain": (os.devnull,)}
NEIGHBOUR = {"zz-other/main.tf": 'terraform {\n  backend "local" {}\n}\ndata "aws_vpc" "main" {\n  id = "vpc-1"\n}\n'}


def run_drawn(draw: Random, names: list[str], commands: list[str], *options: str) -> None:
    """Run some commands, each in a drawn format. The ``names`` are those of resources."""
    for command in commands:
        words = f"{command} {draw.choice(FORMATS[command])}".split()
        ask(*(word.replace("FIRST", names[0]).replace("LAST", names[-1]) for word in words), *options)


def environments_in(answer: Answer) -> list[str]:
    return sorted({each.short_name for stack in answer.stacks for each in stack.environments.values()} - {""})


def broken(case: Case, draw: Random) -> Iterator[str]:
    """Run each command at the root, and some in each other setting. The seed chooses them and their formats."""
    with repository_of(case):
        answer = ask(*CHECK, *case.options)
        names = sorted({each.address for each in answer.records.changes or ()}) if answer.records else []
        names = names or ["aws_vpc.a"]
        run_drawn(draw, names, [*FORMATS])
        environments = environments_in(answer)
        for name in environments:
            run_drawn(draw, names, draw.sample([*FORMATS], 2), f"-environment={name}")
        with mock.patch.dict(os.environ, TF_WORKSPACE=draw.choice(environments or ["prod"])):
            run_drawn(draw, names, draw.sample([*FORMATS], 2))
        for stack in (each.name for each in answer.stacks if each.name != "."):
            run_drawn(draw, names, draw.sample([*FORMATS], 2), f"-chdir={stack}")
    if is_movable(case):  # the root of a monorepo, where each stack is searched for what another looks up
        with repository_of(case._replace(files=below("aa", case) | NEIGHBOUR)):
            run_drawn(draw, names, ["order", draw.choice(["graph", "diff HEAD", "validate"])])
    yield from ()
