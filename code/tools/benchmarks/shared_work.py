"""Counts the work that the check saves by sharing computed values."""
from __future__ import annotations

import argparse
import contextlib
import sys
import time
import timeit

from benchmarks.measuring import CODE
from benchmarks.tables import print_table


def bench_work(options: argparse.Namespace) -> list[str]:
    """Print the loads and evaluations of a check of several stacks, modules and environments, beside its time."""
    sys.path.append(str(CODE / "tools" / "spec_quality"))
    import baselines
    import sharing
    with baselines.repository_of(sharing.PLATFORM):
        rows = []
        for name, mode in (("shared", contextlib.nullcontext), ("without sharing", sharing.switched_off)):
            with mode():
                seconds = min(timeit.repeat(sharing.answer, timer=time.process_time, number=1, repeat=options.runs))
                counts = sharing.counted_work()
            rows.append((name, f"{seconds:.2f}", *(f"{each:,}" for each in counts.values())))
    print("\nreview -since: 4 stacks, each with 4 module calls and 3 environments")
    print_table(("values", "cpu", *counts), rows)
    return []
