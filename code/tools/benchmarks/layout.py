"""Measures how the layout of a picture grows with its boxes."""
import argparse
import functools
import itertools
import statistics
import time
from typing import Any
from collections.abc import Callable, Iterator

from benchmarks.measuring import two_sizes
from benchmarks.shapes import SHAPES
from benchmarks.tables import print_table
from runner import load_main


def timed(work: Callable[[], Any], runs: int) -> float:
    """Return the median seconds of a call."""
    return statistics.median(_timings(work, runs))


def _timings(work: Callable[[], Any], runs: int) -> Iterator[float]:
    for _ in range(runs):
        started = time.perf_counter()
        work()
        yield time.perf_counter() - started


def bench_layout(options: argparse.Namespace) -> list[str]:
    """Print what the SVG of 300 and of 3,000 boxes takes, without reading the files."""
    main, rows, missed = load_main(), [], []

    def picture(shape: str, size: int, per_module: int) -> Callable[[], str]:
        deps = main.transitive_reduction(SHAPES[shape](size))
        address = {node: f"module.m{at // per_module}." * (per_module < size) + f"x_y.{node}"
                   for at, node in enumerate(deps)}
        drawn = main.Drawn({address[node]: {address[need] for need in deps[node]} for node in deps})
        return functools.partial(main.render_svg, drawn)
    sizes = two_sizes(options, 300, 3000)
    for shape, (modules, per_module) in itertools.product(options.shapes, (("none", 3000), ("of 20", 20))):
        small, large = (timed(picture(shape, size, per_module), options.runs) for size in sizes)
        rows.append((shape, modules, f"{small:.2f}", f"{large:.2f}", f"{large / small:.0f}"))
        if small >= 1 or large > 20 * small:
            missed.append(f"the layout of {shape} takes a second for 300 boxes, or over 20 times as long for 3,000")
    print(f"\nlayout, seconds (median of {options.runs})")
    print_table(("graph", "modules", *(f"{size:,} boxes" for size in sizes), "growth"), rows)
    return missed
