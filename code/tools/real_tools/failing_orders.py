"""Let the real tool judge the advice of `explain`, on stand-ins that fail for want of an edge.

Each stack really fails. Its error goes to `explain`, and the advice is followed from the state that
the failure has left. That has to end with a finished destroy or an empty plan, and a pasted line has
to work from a fresh state too. Both outcomes that the check states for a new backend are tried as
well. Exits with 1 otherwise. Needs tofu or terraform on the PATH, and the provider local.

No clock decides a race. A run first takes the step that should come last, with -target, so the real
tool does before it only what the edges demand. Without the right edge, it always fails.
"""
import argparse
import json
import re
import shutil
import sys
from pathlib import Path
from typing import NamedTuple

from judge import Trial
import workshop  # noqa: F401
from runner import CODE, Program, compiled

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

# Its keys come from a lookup, which needs more than the resource that it refers to.
LOOKUP = """resource "terraform_data" "network" {}
resource "local_file" "subnets" {
  filename = "${terraform_data.network.id}.txt"
  content  = "a,b"
}
data "local_file" "subnets" {
  filename = "${terraform_data.network.id}.txt"
}
resource "terraform_data" "route" {
  for_each = toset(split(",", data.local_file.subnets.content))
}
"""
WITH_BACKEND = """terraform {
  backend "local" { path = "NAME.tfstate" }
}
resource "local_file" "orders" {
  filename = "NAME.csv"
  content  = "1"
}
"""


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
        if done.status:
            return done.out + done.err
    return None


def pasted(files: Files, answer: str) -> Files | None:
    """Return the files with the first advised line below the place that the answer names."""
    advice = ADVICE.search(answer)
    if not advice or advice["file"] not in files:
        return None
    lines = files[advice["file"]].splitlines(keepends=True)
    lines.insert(int(advice["number"]), f"  {advice['line']}\n")
    return {**files, advice["file"]: "".join(lines)}


def advised_apply(answer: str) -> list[str]:
    """Return the apply with the targets of an answer, if it has any."""
    targets = re.findall(r"-target=[\w.]*\w", answer)
    return [" ".join(["apply", *targets])] if targets else []


def what_is_left(trial: Trial, command: str) -> str | None:
    """Return the resources after a destroy, or a plan that is not empty after an apply."""
    if command == "destroy":
        left = json.loads(Path(trial.directory, "terraform.tfstate").read_bytes())["resources"]
        return str(left) if left else None
    done = trial.real("plan", "-detailed-exitcode", may_fail=True)
    return done.out + done.err if done.status else None


def fault_of_target(tool: str, program: Program) -> str:
    """Fail for unknown keys, apply the advised targets, and then the rest."""
    trial = Trial(tool, {"main.tf": LOOKUP})
    Path(trial.directory, "error.txt").write_text(first_error(trial, ["apply"]) or "", encoding="utf-8")
    answer = program.run(trial.directory, "explain", "-no-color", "error.txt").out
    fault = first_error(trial, [*advised_apply(answer), "apply"]) or what_is_left(trial, "apply")
    return f"{answer}{fault}" if fault else ""


def fault_of_backend(tool: str, program: Program) -> str:
    """Give a stack a new backend and a new name, and see that each stated outcome is the real one."""
    old, new = (WITH_BACKEND.replace("NAME", name) for name in ("north", "south"))
    for options, words, stays in ((["-migrate-state", "-force-copy"], "-migrate-state.{1,60}destroys", False),
                                  (["-reconfigure"], "Without that step.{1,60}old resources stay", True)):
        trial, before = Trial(tool, {"main.tf": old}), Trial(tool, {"main.tf": old})
        trial.real("apply", "-auto-approve")
        Path(trial.directory, "main.tf").write_text(new, encoding="utf-8")
        answer = program.run(trial.directory, "diff", "-no-color", str(before.directory), ".").out
        trial.real("init", *options)
        fault = first_error(trial, ["apply"]) or what_is_left(trial, "apply")
        is_told = re.search(words, " ".join(answer.split()))
        if fault or not is_told or Path(trial.directory, "north.csv").exists() != stays:
            return f"{options[0]} does not do what the answer says\n{answer}{fault or ''}"
    return ""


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
    for name, text in mended.items():
        Path(trial.directory, name).write_text(text, encoding="utf-8")
    first = advised_apply(answer.out) if commands[-1] == "destroy" else []
    again = (first_error(trial, [*first, commands[-1]]) or what_is_left(trial, commands[-1])
             or first_error(Trial(tool, mended), commands))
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
    for name, attempt in (("keys from a lookup", fault_of_target), ("a new backend", fault_of_backend)):
        faults.append(attempt(options.tool, program))
        print(f"{name}: {faults[-1] or 'mended'}", flush=True)
    print(f"The advice mends {faults.count('')} of {len(faults)} runs.")
    return 1 if any(faults) else 0


if __name__ == "__main__":
    sys.exit(main())
