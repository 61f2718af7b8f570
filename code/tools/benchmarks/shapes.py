"""Builds graphs of five shapes at any size, and writes them as stacks.

    diamond_ladder(4)  ->  {"r0": set(), "r1": {"r0"}, "r2": {"r0"}, "r3": {"r1", "r2"}}
"""
import json
import os
import random
from pathlib import Path
from typing import Any
from collections.abc import Callable

Deps = dict[str, set[str]]


def wide(size: int) -> Deps:
    """Return a stack in which nothing needs anything."""
    return {f"r{i}": set() for i in range(size)}


def chain(size: int) -> Deps:
    """Return a stack in which every resource needs the one before it."""
    return {f"r{i}": {f"r{i - 1}"} if i else set() for i in range(size)}


def random_stack(size: int) -> Deps:
    """Return a stack whose resources each need 0 to 3 of the 200 before them; the same one for the same size."""
    draw = random.Random(size)
    return {f"r{i}": {f"r{draw.randrange(max(0, i - 200), i)}" for _ in range(draw.randint(0, 3))} if i else set()
            for i in range(size)}


def layered(size: int) -> Deps:
    """Return layers of 100 (of 20 below 400 resources); each resource needs 20 of the layer before it."""
    draw, width = random.Random(size), 100 if size >= 400 else 20
    deps: Deps = {}
    for i in range(size):
        start = (i // width - 1) * width
        deps[f"r{i}"] = {f"r{start + n}" for n in draw.sample(range(width), 20)} if start >= 0 else set()
    return deps


def diamond_ladder(size: int) -> Deps:
    """Return diamonds that stand on each other: two to the power of size/3 different paths lead through them."""
    return {f"r{i}": ({f"r{i - 2}", f"r{i - 1}"} if i % 3 == 0 else {f"r{i - i % 3}"}) if i else set()
            for i in range(size)}


SHAPES: dict[str, Callable[[int], Deps]] = {
    "wide": wide, "chain": chain, "random": random_stack, "layered": layered, "ladder": diamond_ladder}


def configuration(deps: Deps) -> dict[str, Any]:
    """Return the graph as a configuration of terraform_data resources."""
    return {"resource": {"terraform_data": {
        name: {"input": " ".join([name] + [f"${{terraform_data.{need}.id}}" for need in sorted(needs)])}
        for name, needs in deps.items()}}}


def write_stack(directory: Path, shape: str, size: int) -> None:
    """Write a stack from a child process: its memory must not count as that of a command started later."""
    child = os.fork()
    if child == 0:
        status = 1
        try:
            (directory / "main.tf.json").write_text(json.dumps(configuration(SHAPES[shape](size)), indent=1))
            status = 0
        finally:
            os._exit(status)
    if os.waitpid(child, 0)[1]:
        raise SystemExit(f"could not write the {shape} stack of {size}")
