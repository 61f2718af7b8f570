#!/usr/bin/env bash
# Compare minigraph's graph of a stack with that of tofu or terraform, whichever is on PATH.
#
#   bash code/smoke.sh                  every stack in code/fixtures, after `init` in a scratch copy
#   bash code/smoke.sh DIR [DIR ...]    your own: any stack on which `tofu init` or `terraform init` has run
#
# Both have to name the same resources, data sources included, with the same reduced edges between
# them; a loop that one refuses, the other refuses too, with the same members. Nothing is written.
# A fixture that needs a cloud's provider is skipped, as that would be a large download.
# Exit status: 0 all the same (or no tool to compare with), 1 any difference, or nothing compared.
set -u
code=$(cd "$(dirname "$0")" && pwd) || exit 1
tool=$(command -v tofu || command -v terraform)
if [ -z "$tool" ]; then
    echo "skipped: neither tofu nor terraform is on PATH"
    exit 0
fi
unset TF_CLI_ARGS TF_CLI_ARGS_graph TF_CLI_ARGS_init TF_LOG
export CHECKPOINT_DISABLE=1 PYTHONDONTWRITEBYTECODE=1
exec python3 - "$tool" "$code/main.py" "$@" <<'PYTHON'
import py_compile
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

TOOL, MINIGRAPH, *DIRECTORIES = sys.argv[1:]
BUILD = tempfile.TemporaryDirectory()  # Compiling takes longer than any graph, so it is done once.
COMPILED = py_compile.compile(MINIGRAPH, f"{BUILD.name}/main.pyc", doraise=True)
sys.path[:0] = BUILD.name, str(Path(MINIGRAPH).parent / "tests")
import main

if not DIRECTORIES:  # Your own stacks may need your variables and credentials.
    import plain_shell
    plain_shell.hide_settings()

NAME = r'"((?:[^"\\]|\\.)*)"'
NO_INIT = re.compile(r"\b(tofu|terraform) (init|get)\b")


def resources(dot):
    """Return the resources in a graph and their needs; all that lies between them is looked through."""
    deps = {}
    for line in dot.splitlines():
        found = re.match(rf"\s*{NAME}(?: -> {NAME})?", line)
        if found:
            names = [re.sub(r"^\[root\] | \(expand\)$|\\", "", name) for name in found.groups() if name]
            deps.setdefault(names[0], set()).update(names[1:])
            deps.setdefault(names[-1], set())
    kept = [name for name in deps if re.fullmatch(r"(module\.[^.]+\.)*(data\.|ephemeral\.)?(?!check\.)[\w-]+\.[\w-]+", name)
            and main.is_resource(name)]
    return main.transitive_reduction(main.contract(deps, kept))


def refused(text):
    """Return the members of the loops in an error: "Cycle: a -> b -> a" or "Cycle: b (expand), a"."""
    plain = " ".join(re.sub(r"\x1b\[[0-9;]*m|[│╷╵]", " ", text).split())
    loops = re.findall(r"Error: Cycle: ((?:[^\s,]+(?: \(expand\))?(?:, | -> ))*[^\s,]+)", plain)
    return {re.sub(r" \(expand\)", "", name) for loop in loops for name in re.split(", | -> ", loop)}


def said(*command):
    """Return how a command ended, its output and its errors."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, universal_newlines=True, encoding="utf-8")
    return done.returncode, done.stdout, done.stderr


def compared(directory):
    """Return "same", "differs" or "skipped", and what there is to say."""
    if not Path(directory).is_dir():
        return "differs", ["there is no such directory"]
    if not main.configuration_files(directory):
        return "skipped", ["it holds no configuration"]
    our_failure, ours, our_complaint = said(sys.executable, COMPILED, f"-chdir={directory}", "graph")
    failed, theirs, complaint = said(TOOL, f"-chdir={directory}", "graph", "-type=plan")
    if failed and NO_INIT.search(complaint):
        return "skipped", ["it needs `init` first"]
    if bool(failed) != bool(our_failure):
        return "differs", ["only one refuses it:", (complaint if failed else our_complaint).strip()]
    if failed:
        one, two = refused(our_complaint), refused(complaint)
        if not one and not two:
            return "differs", ["both refuse it, but not for a loop:", complaint.strip(), our_complaint.strip()]
        facts = [f"both refuse: a loop of {', '.join(sorted(one))}"]
    else:
        one, two = ({*graph, *(f"{node} -> {need}" for node in graph for need in graph[node])}
                    for graph in (resources(ours), resources(theirs)))
        if not one and not two:
            return "skipped", ["it has no resources"]
        edges = sum(" -> " in item for item in one)
        facts = [f"{len(one) - edges} resources, {edges} edges"]
    facts += [f"only in minigraph: {item}" for item in sorted(one - two)]
    facts += [f"only in the tool: {item}" for item in sorted(two - one)]
    return "same" if one == two else "differs", facts


def compared_copy(fixture):
    """Compare a fixture in a scratch copy, on which `init` has run."""
    graph = main.resource_graph(main.config_graph(main.load_config(fixture))[0])
    others = {node.split(".")[-2].partition("_")[0] for node in graph} - {"terraform", "local", "random", "time"}
    if others:
        return "skipped", [f"it needs the provider {min(others)}"]
    with tempfile.TemporaryDirectory() as scratch:
        copy = shutil.copytree(fixture, f"{scratch}/copy")
        failed, _, complaint = said(TOOL, f"-chdir={copy}", "init", "-input=false", "-no-color")
        return ("skipped", [f"`init` failed: {complaint.strip().splitlines()[0]}"]) if failed else compared(copy)


verdicts = Counter()
for directory in DIRECTORIES or sorted(str(path) for path in Path(MINIGRAPH).parent.glob("fixtures/*") if path.is_dir()):
    verdict, facts = (compared if DIRECTORIES else compared_copy)(directory)
    verdicts[verdict] += 1
    print(f"{verdict:8}  {directory.rstrip('/')}: " + "\n          ".join(facts), flush=True)
version = said(TOOL, "version")[1].partition("\n")[0]
print(f"{verdicts['same']} same, {verdicts['differs']} different, {verdicts['skipped']} skipped (compared with {version})")
sys.exit(verdicts["differs"] > 0 or not verdicts["same"])
PYTHON
