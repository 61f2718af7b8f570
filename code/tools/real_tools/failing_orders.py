"""Let the real tool judge the advice of `explain`, on stand-ins that fail for want of an edge.

Each stack really fails. Its error goes to `explain`, the printed line is pasted, and the same run
has to succeed from a fresh state. Exits with 1 otherwise. Needs tofu or terraform on the PATH, and
the provider local.

No clock decides a race. A run first takes the step that should come last, with -target, so the real
tool does before it only what the edges demand. Without the right edge, it always fails.
"""
from __future__ import annotations

import argparse
import re
import shutil
import sys
from pathlib import Path
from typing import NamedTuple

from judge import CODE, Trial

sys.path.insert(0, str(CODE / "tools" / "recorded_cases"))
from case_tools import Program, compiled  # noqa: E402

Files = dict[str, str]
ADVICE = re.compile(r"-> (?P<line>depends_on = \[[^]]+\]).*\s+at (?P<file>\S+):(?P<number>\d+)")
# Its objects are files. As a script, it keeps its messages out of the command that an error quotes.
CLOUD = """
fail() { echo "$1" >&2; exit 1; }
case $1 in
  create) echo "$2" > "$2" ;;
  use) test -f deploy-account || fail 'account "deploy-account" not found' ;;
  delete) rm "$2" ;;
  release) test ! -f web-server || fail 'the network is still in use by "web-server"' ;;
  *) fail "unknown action $1" ;;
esac
"""


def stand_in(label: str, name: str, create: str = "create", destroy: str = "delete") -> str:
    """Return a resource that calls an action of CLOUD in each of its two steps."""
    return f"""resource "terraform_data" "{label}" {{
  input = {{ name = "{name}" }}
  provisioner "local-exec" {{
    command = "sh cloud.sh {create} ${{self.input.name}}"
  }}
  provisioner "local-exec" {{
    when    = destroy
    command = "sh cloud.sh {destroy} ${{self.input.name}}"
  }}
}}
"""


class Way(NamedTuple):
    """A way to fail. {module} stands for the module of the failing block."""

    name: str
    failing: str
    other: str
    commands: tuple[str, ...]
    error: str  # words that show that it fails as intended
    path: str = ""  # an expression that the failing block gets as local.path


ACCOUNT = stand_in("account", "deploy-account")
BYSTANDER = stand_in("bucket", "audit-bucket")  # so that there is a wrong block to choose
WAYS = [
    Way("needed but not yet there", stand_in("job", "nightly-job", create="use"), ACCOUNT,
        ("apply -target={module}terraform_data.job", "apply"), "not found"),
    Way("needed but already gone", stand_in("job", "nightly-job", destroy="use"), ACCOUNT,
        ("apply", "destroy -target=terraform_data.account", "destroy"), "not found"),
    Way("still held", stand_in("network", "inner-network", destroy="release"),
        stand_in("server", "web-server"),
        ("apply", "destroy -target={module}terraform_data.network", "destroy"), "still in use"),
    Way("read too early", 'data "local_file" "read" {\n  filename = local.path\n}\n',
        'resource "local_file" "made" {\n  filename = "settings.txt"\n  content  = "on"\n}\n',
        ("apply",), "no such file", path="local_file.made.filename"),
]


def files_of(way: Way, in_module: bool) -> Files:
    """Return a stack with the failing block at its root, or in a module."""
    files = {"cloud.sh": CLOUD, "main.tf": BYSTANDER + way.other}
    failing, argument = way.failing, ""
    if way.path and in_module:
        failing += 'variable "path" {}\nlocals { path = var.path }\n'
        argument = f"  path   = {way.path}\n"
    elif way.path:
        failing += f"locals {{ path = {way.path} }}\n"
    if in_module:
        files["app/main.tf"] = failing
        files["main.tf"] += f'module "app" {{\n  source = "./app"\n{argument}}}\n'
    else:
        files["main.tf"] += failing
    return files


def first_error(trial: Trial, commands: list[str]) -> str | None:
    """Run some commands of the real tool until one fails, and return its log with the error."""
    for command in commands:
        done = trial.real(*command.split(), "-auto-approve", may_fail=True)
        if done.returncode:
            return done.stdout + done.stderr
    return None


def pasted(files: Files, answer: str) -> Files | None:
    """Return the files with the first advised line below the place that the answer names."""
    advice = ADVICE.search(answer)
    if not advice or advice["file"] not in files:
        return None
    lines = files[advice["file"]].splitlines(keepends=True)
    lines.insert(int(advice["number"]), f"  {advice['line']}\n")
    return {**files, advice["file"]: "".join(lines)}


def fault_of(way: Way, in_module: bool, tool: str, program: Program) -> str:
    """Fail, ask, paste and run again. Return what went wrong, or ""."""
    files = files_of(way, in_module)
    commands = [each.format(module="module.app." if in_module else "") for each in way.commands]
    trial = Trial(tool, files)
    error = first_error(trial, commands) or ""
    if way.error not in " ".join(error.split()):
        return f'the stand-in does not fail with "{way.error}"\n{error}'
    Path(trial.directory, "error.txt").write_text(error, encoding="utf-8")
    answer = program.run(trial.directory, "explain", "-no-color", "error.txt")
    mended = pasted(files, answer.out)
    if not mended:
        return f"no line to paste\n{error}{answer.out}{answer.err}"
    again = first_error(Trial(tool, mended), commands)
    return "" if again is None else f"it fails with the line too\n{answer.out}{again}"


def main() -> int:
    """Try each way at the root and through a module, and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tool", choices=("tofu", "terraform"), default="tofu")
    parser.add_argument("--program", type=Path, default=CODE / "main.py",
                        help="the minigraph to check, if not main.py")
    options = parser.parse_args()
    if not (shutil.which(options.tool) and options.program.is_file()):
        parser.error(f"this needs the file {options.program}, and {options.tool} on the PATH")
    program = Program("minigraph", [sys.executable, compiled(options.program.resolve())])
    faults = []
    for way in WAYS:
        for in_module in (False, True):
            faults.append(fault_of(way, in_module, options.tool, program))
            where = ", through a module" if in_module else ""
            print(f"{way.name}{where}: {faults[-1] or 'mended'}", flush=True)
    print(f"The advice mends {faults.count('')} of {len(faults)} runs.")
    return 1 if any(faults) else 0


if __name__ == "__main__":
    sys.exit(main())
