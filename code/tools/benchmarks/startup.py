"""Times the start of the program, installed and as a script."""
import argparse
import shutil
import sys
import tempfile
from pathlib import Path

from benchmarks.measuring import CODE, MAIN, fastest, minigraph_command
from benchmarks.tables import print_table

DEMO = CODE / "fixtures" / "demo"


def bench_startup(options: argparse.Namespace) -> list[str]:
    """Print what ``validate`` on the demo takes, installed and as a script, beside an interpreter that only imports."""
    runs = 1 if options.tiny else max(40, options.runs)
    with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
        directory = Path(name)
        shutil.copy(DEMO / "main.tf.json", directory)
        commands = {
            "import json, re, typing": [sys.executable, "-c", "import json, re, typing"],
            "minigraph validate": minigraph_command(directory, "validate"),
            "python3 main.py validate": [sys.executable, str(MAIN), f"-chdir={name}", "validate"]}
        took = {shown: fastest(command, directory, runs) for shown, command in commands.items()}
    bare, *_ = took.values()
    print(f"\nstart-up, processor time (fastest of {runs})")
    print_table(("process", "ms", "ratio"),
                [(shown, f"{seconds * 1000:.0f}", f"{seconds / bare:.1f}") for shown, seconds in took.items()])
    return []
