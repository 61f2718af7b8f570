#!/usr/bin/env python3
"""Counts the large functions and the wide lines of main.py, and fails if either count has risen.

    python3 code/tools/spec_quality/style.py [MAIN_PY]

A branch is an if, a conditional expression, a loop, an except, a clause of a comprehension, an and
or an or. Those of an inner function count for the outer one too. The table of types does not count.
If a count has fallen, lower its number in KNOWN, so that it cannot rise again unseen.
"""
import ast
import sys
from pathlib import Path

MAIN = Path(__file__).resolve().parents[2] / "main.py"
MOST_BRANCHES, MOST_COLUMNS = 20, 100
LARGE, WIDE = f"functions with over {MOST_BRANCHES} branches", f"lines over {MOST_COLUMNS} columns"
KNOWN = {LARGE: 136, WIDE: 997}


def branches_at(node: ast.AST) -> int:
    """Return the number of branches of a node, without those of its parts."""
    match node:
        case ast.comprehension():
            return 1 + len(node.ifs)
        case ast.BoolOp():
            return len(node.values) - 1
        case ast.If() | ast.IfExp() | ast.For() | ast.While() | ast.ExceptHandler():
            return 1
    return 0


def counts_in(source: str) -> dict[str, int]:
    """Return the number of large functions and of wide lines in a program."""
    functions = [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FunctionDef)]
    above, _, rest = source.partition("\nTYPE_TABLE = ")
    below = rest.partition('\n"""')[2]
    return {LARGE: sum(sum(map(branches_at, ast.walk(each))) > MOST_BRANCHES for each in functions),
            WIDE: sum(len(line) > MOST_COLUMNS for line in (above + below).split("\n"))}


def objections(counts: dict[str, int]) -> list[str]:
    """Return a sentence for each count that is not the known one."""
    cures = {LARGE: "Split the function that you have grown, by its jobs.", WIDE: "Break the lines that you have added."}
    return [f"main.py has {count} {what}, and had {KNOWN[what]}. "
            + (cures[what] if count > KNOWN[what] else "Lower that number in KNOWN of style.py.")
            for what, count in counts.items() if count != KNOWN[what]]


if __name__ == "__main__":
    program = Path(sys.argv[1]) if sys.argv[1:] else MAIN
    sys.exit("\n".join(objections(counts_in(program.read_text(encoding="utf-8")))) or None)
