#!/usr/bin/env python3
"""Put small faults into the functions that answer questions, and print those that no spec notices.

    python3 code/tools/spec_quality/mutate.py [COUNT] [--seed N] [--only NAME] [--specs FILES] [--measured FILE]

It works on a copy, one fault at a time. It runs only the specs that reach the changed line, the
quickest first, until one fails. To know them it measures the suite (`pip install coverage`), unless
FILE is from `covered.py --keep FILE` on the same main.py. NAME is a part or a section.
FILES is a pattern such as test_04*.py, if only those specs are to be measured and run.
Half of the faults are slips, such as an inverted comparison. The others are dropped conditions,
which is what a simplification gets wrong.
A survivor may be harmless, such as another size of a cache: read each one.
The exit status is 1 if a fault survives, or if none could be drawn.
"""

import argparse
import ast
import copy
import json
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any, NamedTuple
from collections.abc import Callable, Iterator

import covered

PAIRS: list[tuple[Any, Any]] = [
    (ast.Eq, ast.NotEq),
    (ast.Lt, ast.LtE),
    (ast.Gt, ast.GtE),
    (ast.In, ast.NotIn),
    (ast.Is, ast.IsNot),
    (ast.And, ast.Or),
    (ast.Add, ast.Sub),
    ("min", "max"),
    ("any", "all"),
]
OPPOSITE = {**dict(PAIRS), **{second: first for first, second in PAIRS}}
ANSWERING_PARTS = ("VALUE", "PLANS", "FORECAST", "RACES", "STACKS", "CHECK", "LOGS")
MOST_MEMORY = 2 << 30  # a fault can make a list grow without end


class Mutation(NamedTuple):
    """An expression of main.py, the statement that it stands in, and what replaces it."""

    node: ast.expr
    statement: ast.stmt
    new: ast.expr

    def applied(self, source: str) -> bytes:
        """Return main.py with the fault in it."""
        lines, node = source.encode().splitlines(keepends=True), self.node
        assert node.end_lineno
        return b"".join(
            [
                *lines[: node.lineno - 1],
                lines[node.lineno - 1][: node.col_offset],
                f"({ast.unparse(self.new)})".encode(),
                lines[node.end_lineno - 1][node.end_col_offset :],
                *lines[node.end_lineno :],
            ]
        )


def slips(node: ast.expr, parent: ast.AST) -> Iterator[ast.expr]:
    """Yield what a slip could have made of an expression."""
    if isinstance(node, ast.Compare):
        for at, sign in enumerate(node.ops):
            if type(sign) in OPPOSITE:
                signs = [*node.ops[:at], OPPOSITE[type(sign)](), *node.ops[at + 1 :]]
                yield ast.Compare(node.left, signs, node.comparators)
    elif isinstance(node, (ast.BoolOp, ast.BinOp)) and type(node.op) in OPPOSITE:
        changed = copy.copy(node)
        changed.op = OPPOSITE[type(node.op)]()
        yield changed
    elif isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
        yield node.operand
    elif isinstance(node, ast.Constant) and isinstance(node.value, int):
        yield ast.Constant(not node.value if isinstance(node.value, bool) else node.value + 1)
    elif isinstance(node, ast.Name) and node.id in OPPOSITE:
        yield ast.Name(OPPOSITE[node.id])


def dropped_conditions(node: ast.expr, parent: ast.AST) -> Iterator[ast.expr]:
    """Yield an expression without one of its conditions.

    1. An "and" or an "or" loses one operand.
    2. A comprehension loses its filter.
    3. An "if" without "else" is never entered.
    A condition with ":=" stays, since any spec would notice the missing name.
    """
    def binds(condition: ast.expr) -> bool:
        return any(isinstance(each, ast.NamedExpr) for each in ast.walk(condition))
    if isinstance(node, ast.BoolOp):
        for dropped in node.values:
            rest = [each for each in node.values if each is not dropped]
            if not binds(dropped):
                yield ast.BoolOp(node.op, rest) if rest[1:] else rest[0]
    elif isinstance(parent, ast.comprehension) and node in parent.ifs and not binds(node):
        yield ast.Constant(True)
    elif isinstance(parent, ast.If) and node is parent.test and not (parent.orelse or binds(node)):
        yield ast.Constant(False)


Faults = Callable[[ast.expr, ast.AST], Iterator[ast.expr]]


def mutations(
    faults: Faults, node: ast.AST, statement: ast.stmt, is_in_function: bool = False
) -> Iterator[Mutation]:
    """Yield each mutation in the functions under a node, but not in f-strings: they lack places."""
    statement = node if isinstance(node, ast.stmt) else statement
    is_in_function = is_in_function or isinstance(node, (ast.FunctionDef, ast.Lambda))
    for child in () if isinstance(node, ast.JoinedStr) else ast.iter_child_nodes(node):
        if is_in_function and isinstance(child, ast.expr):
            yield from (Mutation(child, statement, new) for new in faults(child, node))
        yield from mutations(faults, child, statement, is_in_function)


def specs_of(mutation: Mutation, by_line: dict[int, list[str]]) -> set[str]:
    """Return the specs that reach a mutation. The line of a constant may never count as run."""
    for node in (mutation.node, mutation.statement):
        lines = range(node.lineno, (node.end_lineno or 0) + 1)
        if found := {name for line in lines for name in by_line.get(line, ()) if name}:
            return found
    return set()


def is_noticed(code: Path, names: list[str], seconds: float) -> bool:
    """Return whether one of these specs fails in a copy of code/, or they do not end in time."""
    with subprocess.Popen(
        [sys.executable, str(code / Path(__file__).resolve().relative_to(covered.CODE)), "--run"],
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        cwd=code,
        text=True,
        start_new_session=True,
    ) as child:
        try:
            child.communicate("\n".join(names), timeout=seconds)
        except subprocess.TimeoutExpired:
            os.killpg(child.pid, signal.SIGKILL)
        return child.wait() != 0


def run_specs(names: list[str]) -> int:
    """Run specs until one fails; return 1 if one does."""
    import resource

    if sys.platform == "linux":
        resource.setrlimit(resource.RLIMIT_DATA, (MOST_MEMORY, MOST_MEMORY))
    sys.path.insert(0, str(covered.CODE / "tests"))
    for name in names:
        if (
            not unittest.defaultTestLoader.loadTestsFromName(name)
            .run(unittest.TestResult())
            .wasSuccessful()
        ):
            return 1
    return 0


def survivors(
    drawn: list[Mutation], source: str, data_file: str, scratch: str
) -> Iterator[Mutation]:
    """Yield the mutations that no spec notices."""
    import coverage

    data = coverage.CoverageData(data_file)
    data.read()
    by_line = data.contexts_by_lineno(str(covered.MAIN))
    seconds = json.loads(Path(f"{data_file}.seconds").read_text(encoding="utf-8"))
    code = Path(
        shutil.copytree(
            covered.CODE.parent,
            f"{scratch}/copy",
            ignore=shutil.ignore_patterns(".git", ".*_cache", "__pycache__"),
        ),
        covered.CODE.name,
    )
    if is_noticed(code, sorted(seconds, key=seconds.get)[:50], 120):
        sys.exit("The specs fail in the copy even without a fault. Measure them again.")
    for mutation in drawn:
        names = sorted(specs_of(mutation, by_line) & seconds.keys(), key=seconds.get)
        (code / "main.py").write_bytes(mutation.applied(source))
        shutil.rmtree(code / "__pycache__", ignore_errors=True)
        if not names or not is_noticed(code, names, 30 + 2 * sum(map(seconds.get, names))):
            yield mutation


def main() -> int:
    """Draw the mutations, and print each survivor and the count."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("count", nargs="?", type=int, default=40)
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    parser.add_argument("--only", metavar="NAME", action="append")
    parser.add_argument("--specs", metavar="FILES", default=covered.EVERY_FILE)
    parser.add_argument("--measured", metavar="FILE")
    parser.add_argument("--run", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.run:
        return run_specs(sys.stdin.read().split())
    source = covered.MAIN.read_text(encoding="utf-8")
    chosen = {*lines for rule in "=-" for name, lines in covered.banners(source, rule)
              if name in (options.only or ANSWERING_PARTS)}
    tops = [top for top in ast.parse(source).body if top.lineno in chosen]
    drawn, possible, chance = [], 0, random.Random(options.seed)
    for faults, share in ((dropped_conditions, options.count // 2), (slips, (options.count + 1) // 2)):
        found = [*mutations(faults, top, top) for top in tops]
        drawn += chance.sample(found, min(share, len(found)))
        possible += len(found)
    with tempfile.TemporaryDirectory() as scratch:
        data_file, count = options.measured or f"{scratch}/coverage", 0
        if not options.measured:
            covered.measured(data_file, files=options.specs)
        for node, _, new in survivors(drawn, source, data_file, scratch):
            count += 1
            place = f"main.py:{node.lineno}:{node.col_offset + 1}"
            print(f"{place}  {ast.unparse(node)}  ->  {ast.unparse(new)}", flush=True)
    print(f"{count} of {len(drawn)} survive (seed {options.seed}, {possible:,} possible).")
    return int(count > 0 or not drawn)


if __name__ == "__main__":
    sys.exit(main())
