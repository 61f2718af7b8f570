"""Prints the costs of commands as tables."""
from collections.abc import Sequence

from benchmarks.measuring import Cost

HEADER = ("command", "seconds", "cpu", "MiB", "growth", "real tool", "ratio")


def print_table(header: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
    """Print rows under a header: the first column to the left, all others to the right."""
    widths = [max(len(row[i]) for row in [header, *rows]) for i in range(len(header))]
    for row in [header, ["-" * width for width in widths], *rows]:
        cells = [cell.ljust(width) if i == 0 else cell.rjust(width)
                 for i, (cell, width) in enumerate(zip(row, widths))]
        print("  ".join(cells).rstrip(), flush=True)


def cells(cost: Cost) -> tuple[str, str, str]:
    """Return the seconds, the processor seconds and the memory for a table."""
    return f"{cost.seconds:.2f}", f"{cost.processor:.2f}", f"{cost.mebibytes:.0f}"


def row(name: str, ours: Cost, before: Cost | None, theirs: Cost | None) -> tuple[str, ...]:
    """Return one line of the table."""
    return (name, *cells(ours),
            f"{ours.seconds / before.seconds:.1f}" if before else "-",
            f"{theirs.seconds:.2f}" if theirs else "-",
            f"{theirs.seconds / ours.seconds:.1f}" if theirs else "-")
