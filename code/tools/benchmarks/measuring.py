"""Runs minigraph and the real tool as whole processes, and measures what they take."""
import argparse
import functools
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple
from collections.abc import Sequence

from runner import CODE

MAIN = CODE / "main.py"
GROWTH = 13.0  # every shape, for ten times the resources
TINY_SIZES = (2, 10)  # for the parts that measure growth
TINY_STACK = 20  # resources; one service in modules has so many


class Cost(NamedTuple):
    """What one process took: wall-clock seconds, processor seconds of all its threads, peak resident memory."""

    seconds: float
    processor: float
    mebibytes: float


def environment() -> dict[str, str]:
    """Return the environment for the commands: no version check, and the collector of Go as users have it."""
    kept = {k: v for k, v in os.environ.items() if k != "PYTHONHASHSEED"}
    return {**kept, "CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1", "NO_COLOR": "1"}


def measure(command: Sequence[str], directory: Path, allowed: tuple[int, ...] = (0,)) -> Cost:
    """Run a command with its output in a file, as a redirected run would, and return what it took."""
    log = directory / "log.txt"
    with open(log, "wb") as output, open(os.devnull, "rb") as nothing:
        redirect = [(os.POSIX_SPAWN_DUP2, nothing.fileno(), 0), (os.POSIX_SPAWN_DUP2, output.fileno(), 1),
                    (os.POSIX_SPAWN_DUP2, output.fileno(), 2)]
        started = time.perf_counter()
        process = os.posix_spawn(command[0], list(command), environment(), file_actions=redirect)
        _, raw_status, usage = os.wait4(process, 0)
        seconds = time.perf_counter() - started
    status = os.WEXITSTATUS(raw_status) if os.WIFEXITED(raw_status) else -os.WTERMSIG(raw_status)
    if status not in allowed:
        tail = log.read_text(errors="replace")[-1500:]
        raise SystemExit(f"\n{' '.join(command)}\nended with status {status}; its last words:\n{tail}")
    unit = 1 << 20 if sys.platform == "darwin" else 1 << 10  # ru_maxrss: bytes there, KiB elsewhere
    return Cost(seconds, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / unit)


@functools.cache
def installed(source: Path) -> tempfile.TemporaryDirectory[str]:
    """Return a directory that holds the program as pip leaves it: as a module, with its bytecode."""
    holder = tempfile.TemporaryDirectory(prefix="minigraph-bench-")
    # Another process compiles it, because our own peak of memory would count for each child.
    subprocess.run([sys.executable, "-m", "py_compile", shutil.copy(source, f"{holder.name}/minigraph.py")], check=True)
    return holder


def minigraph_command(directory: Path, name: str, source: Path = MAIN) -> list[str]:
    """Return the command line of the installed program for one row of the table."""
    start = f"import sys; sys.path.insert(0, {installed(source).name!r}); import minigraph; minigraph.command()"
    return [sys.executable, "-c", start, f"-chdir={directory}", *name.replace("again", "").split()]


def terraform_command(tool: str, directory: Path, name: str) -> list[str]:
    """Return the command of the real tool for one row of the table."""
    flags = {"apply": ["-auto-approve", "-no-color"], "destroy": ["-auto-approve", "-no-color"],
             "graph": [], "validate": ["-no-color"]}
    word = name.split()[0]
    return [tool, f"-chdir={directory}", word, *flags.get(word, ["-no-color"])]


def real_tool(options: argparse.Namespace) -> str | None:
    """Return the real tool, if there is one and it is wanted."""
    return None if options.no_terraform else shutil.which("tofu") or shutil.which("terraform")


def two_sizes(options: argparse.Namespace, small: int, large: int) -> tuple[int, int]:
    """Return the sizes between which a part measures growth: its own, unless the run is tiny."""
    return TINY_SIZES if options.tiny else (small, large)


def medians(costs: list[dict[str, Cost]]) -> dict[str, Cost]:
    """Return, for each command, the median seconds and the highest memory of several runs."""
    return {name: Cost(statistics.median(run[name].seconds for run in costs),
                       statistics.median(run[name].processor for run in costs),
                       max(run[name].mebibytes for run in costs)) for name in costs[0]}


def fastest(command: Sequence[str], directory: Path, runs: int) -> float:
    """Return the least processor time of several runs: a busy machine does not change it much."""
    allowed = (0, 2, 3) if "review" in command else (0,)  # findings and risks there, but an error of "why"
    return min(measure(command, directory, allowed).processor for _ in range(runs))


def commit_all(directory: Path) -> None:
    """Commit all files of a directory, in a new repository if it has none."""
    for words in ("init -q", "add .",
                  "-c gc.auto=0 -c user.name=bench -c user.email=bench@example.invalid commit -qm next"):
        subprocess.run(["git", "-C", str(directory), *words.split()], check=True)
