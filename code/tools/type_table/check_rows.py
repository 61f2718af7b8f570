#!/usr/bin/env python3
"""Check rows of the type table against the real providers, or propose a row for a new type.

Each argument gets two made-up values. One plan creates an object with each. These objects become
the state, and a second plan swaps their values. Two values can refute "always" but cannot prove
it, so also read the provider's source for ForceNewIf, CustomizeDiff and DiffSuppressFunc.

With --blocks, it adds, removes and reorders nested blocks instead, and judges the forecast of each
edit by the provider's plan. A replacement is "missed" if the forecast does not name it. One that
does not happen is "false" if the forecast is sure of it, and "needless" if it says "may".

    check_rows.py --blocks 300 --seed 1 --save edits.jsonl aws
    check_rows.py --judge edits.jsonl        # again, without tofu or a provider

It needs tofu and openssl, and Linux for Azure. Only "tofu init" uses the network: the providers
get made-up credentials and a stub on loopback. The status is 1 if a row is contradicted, or if a
replacement is missed or false.
"""
import argparse
import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import block_plans
import block_verdicts
from block_edits import Drawing
from made_up_values import NEEDED, covers, sample
from rows import rows_in
from scratch_stack import SETTINGS, UNKNOWN, Resource, Tofu

Row = dict[str, list[str]]
BATCH, ROUNDS, DEPTH = 250, 8, 3  # arguments in a plan, tries at valid values, longest path
# Whether the object is replaced when the value grows, and when it shrinks.
OUTCOMES = {(True, True): "always", (False, True): "shrinks", (True, False): "sometimes",
            (False, False): "update"}


@dataclass
class Trial:
    """One argument under test. ``values`` has pairs that errors asked for; [] is an unknown."""

    type: str
    schema: dict
    path: str
    values: dict[str, list]
    companions: set[str]
    changes: list[dict] = field(default_factory=list)
    error: str = ""


def plan_trials(tofu: Tofu, trials: list[Trial]) -> list[tuple[Trial, str, str]]:
    """Plan two objects a trial, swapped if they exist; return each error with its path."""
    resources, owners = [], {}
    for number, trial in enumerate(trials):
        block = trial.schema["block"]
        for side in (0, 1):
            old = stored(trial, block, trial.changes[1 - side]["after"]) if trial.changes else None
            resources.append(Resource(trial.type, f"n{number}_{side}", list(written(trial, block, side)), old))
            owners[f"n{number}_{side}"] = trial
    changes, errors = tofu.plan(resources)
    for error in errors:
        owners[error.name].error = error.text
    for number, trial in enumerate(trials):
        pair = [changes.get(f"n{number}_{side}", {}) for side in (0, 1)]
        trial.changes = pair if all(pair) else []
    return [(owners[error.name], error.path, error.text) for error in errors]


def arguments(block: dict, prefix: str = "") -> Iterator[str]:
    """Yield the paths that a user can set and a state keeps."""
    for name, each in block.get("attributes", {}).items():
        settable = each.keys() & {"optional", "required"} and not each.get("write_only")
        if settable and prefix + name not in ("id", "tags_all"):
            yield prefix + name
    for name, each in block.get("block_types", {}).items():
        if name != "timeouts" and prefix.count(".") + 1 < DEPTH:
            yield from arguments(each["block"], f"{prefix}{name}.")


def written(trial: Trial, block: dict, side: int, prefix: str = "") -> Iterator[tuple[str, str]]:
    """Yield the lines of the smallest body that sets the trial's argument, each with its path."""
    for name, each in {**block.get("attributes", {}), **block.get("block_types", {})}.items():
        path = prefix + name
        wanted = any(covers(path, inner) for inner in (trial.path, *trial.companions))
        if not (wanted or each.get("required") or each.get("min_items")):
            continue
        if "block" in each:
            inner = written(trial, each["block"], side, f"{path}.")
            yield from [("", f"{name} {{"), *inner, ("", "}")]
        else:
            pair = trial.values.get(path)
            value = sample(each["type"], path, side if path == trial.path else 0, pair)
            yield path, f"{name} = {UNKNOWN if pair == [] else json.dumps(value)}"


def stored(trial: Trial, block: dict, planned: dict, prefix: str = "") -> dict:
    """Return a planned object as a state keeps it, with values in place of unknown arguments."""
    values = dict(planned)
    for name, each in block.get("attributes", {}).items():
        if prefix + name == "id" or "rfc3339" in name or trial.values.get(prefix + name) == []:
            values[name] = values.get(name) or sample(each["type"], name, 0)
        if each["type"] == "dynamic" and values.get(name):
            values[name] = {"type": "string", "value": values[name]}
    for name, each in block.get("block_types", {}).items():
        if isinstance(values.get(name), list):
            values[name] = [stored(trial, each["block"], inner, f"{prefix}{name}.")
                            for inner in values[name]]
    return values


def repair(trial: Trial, path: str, error: str) -> None:
    """Follow an error: add what it misses, take the values it names, or else use an unknown."""
    missing = re.search(r"(?<!only )\b(one|all) [a-z ():]*[`\[]([a-z]\w*[.,][\w.,]+)[`\]]", error)
    choices = re.search(r"(?:one of:?|Values:) \[(.+?)\]|range \((\d+ - \d+)\)", error)
    least = re.search(r"at least \((\d+)\)", error)
    if named := re.match(r"expected ([\w.]+) to ", error):  # inside a set, the line is the block's
        nearby = f"{trial.path.rpartition('.')[0]}.{named[1]}"
        path = path or (named[1].replace(".0", "") if "." in named[1] else nearby)
    if missing:
        paths = sorted(missing[2].replace(".0", "").split(","))
        # Each rival of an "only one" reports the others, so one of these errors is enough.
        if not ("(and only one)" in error and trial.companions):
            trial.companions.update(paths if missing[1] == "all" else paths[:1])
    elif least:
        trial.values[path] = [int(least[1]), int(least[1]) * 2]
    elif path:
        words = re.findall(r"\w[^\s\",]*", choices[1] or choices[2]) if choices else []
        usable = len(words) > (path == trial.path) and "length" not in error
        trial.values[path] = [words[0], words[-1]] if usable else []


def measure(tofu: Tofu, trials: list[Trial]) -> None:
    """Find values that the provider accepts, then leave the plan of the swap in each trial."""
    waiting = trials
    for _ in range(ROUNDS):
        before = {repr((each.type, each.path, each.values, each.companions)) for each in waiting}
        errors = plan_trials(tofu, waiting) if waiting else []
        for trial, path, error in errors:
            repair(trial, path, error)
        stuck = {id(each) for each, _, _ in errors
                 if repr((each.type, each.path, each.values, each.companions)) in before}
        waiting = [each for each in waiting if not each.changes and id(each) not in stuck]
    plan_trials(tofu, [each for each in trials if each.changes])


def outcome(trial: Trial) -> tuple[str, str]:
    """Return the field that the swap puts the argument in, or "" if none, and a remark."""
    if not trial.changes:
        return "", trial.error[:160] or "the provider made no plan"
    forced = [[".".join(step for step in path if isinstance(step, str))
               for path in change.get("replace_paths", ())] for change in reversed(trial.changes)]
    blurred = [path for path, pair in trial.values.items() if not pair and path != trial.path]
    grown, shrunk = ([x for x in paths if covers(x, trial.path) or covers(trial.path, x)]
                     for paths in forced)
    if any(covers(path, other) for path in grown + shrunk for other in blurred):
        return "", "another argument of its block is unknown"
    if all(change["actions"] == ["no-op"] for change in trial.changes):
        return "", "the provider sees no difference between the values"
    remark = " (with an unknown value)" if trial.values.get(trial.path) == [] else ""
    return OUTCOMES[bool(grown), bool(shrunk)], remark


def verdict(trial: Trial, rows: list[Row]) -> str:
    """Return the line that compares a trial with the rows of its type and its provider."""
    named = {name if name in ("always", "shrinks") and "@" not in word else "sometimes"  # any condition
             for row in rows for name in ("always", "shrinks", "sometimes", "across", "when", "unless")
             for word in row.get(name, ()) if covers(re.split("[=@]", word)[0], trial.path)}
    claim = max(named, default="update")
    found, remark = outcome(trial)
    subject = f"{trial.type}.{trial.path}: {claim}"
    if claim == "sometimes" and found == "update":
        found, remark = "", "these values update it; others may replace it"
    if not found:
        return f"could not be tried {subject}: {remark}"
    if claim in (found, "sometimes"):
        return f"confirmed {subject}{remark}"
    return f"contradicted {subject}, but the plans say {found}{remark}"


def proposal(trials: list[Trial], shared: Row) -> str:
    """Return a row for the trials of one type. What is in doubt goes under "sometimes"."""
    row: Row = {name: [] for name in ("always", "sometimes", "kept", "defaults", "sets")}
    for trial in trials:
        if trial.path in shared.get("always", ()):
            continue
        found, remark = outcome(trial)
        schema = trial.schema["block"]["attributes"].get(trial.path, {})
        if found != "update":
            row["always" if found == "always" and not remark else "sometimes"].append(trial.path)
            row["sets"] += [trial.path] if schema.get("type", "?")[0] == "set" else []
        default = next((each.changes[0]["after"].get(trial.path) for each in trials if each.changes
                        and trial.path not in (each.path, *each.companions)), None)
        word = json.dumps(default).strip('"') if default and schema.get("optional") else ""
        if re.fullmatch(r"[\w./:*-]+", word) and "made" not in word:
            row["defaults"].append(f"{trial.path}={word}")
        elif word or schema.get("computed"):
            row["kept"].append(trial.path)
    fields = [" ".join([name, *sorted(words)]) for name, words in row.items() if words]
    return " | ".join([trials[0].type, *fields])


def has_own_rules(name: str, row: Row) -> bool:
    """Return whether a row has rules to check, and not only facts or those of a data source."""
    return "*" not in name and not name.startswith("data.") and "unrated" not in row


def read_table(file: Path) -> dict[str, Row]:
    """Return the rows that have rules in a file: in its TYPE_TABLE, or in all of it."""
    text = file.read_text(encoding="utf-8").split('\nTYPE_TABLE = r"""')[-1].split('"""')[0]
    table = rows_in(text.strip().splitlines())
    return {name: row for name, row in table.items() if has_own_rules(name, row)}


def report(tofu: Tofu, types: list[str], table: dict[str, Row], shared: Row) -> Iterator[str]:
    """Yield a verdict for each argument of the types with a row, then rows for the others."""
    if strangers := sorted(set(types) - set(tofu.schemas)):
        sys.exit(f"{tofu.source} has no resource type {strangers[0]}")
    trials = [Trial(name, tofu.schemas[name], path, dict(needed), set(needed))
              for name in types for needed in [NEEDED.get(name, {})]
              for path in arguments(tofu.schemas[name]["block"])]
    for start in range(0, len(trials), BATCH):
        batch = trials[start:start + BATCH]
        measure(tofu, batch)
        yield from (verdict(x, [table[x.type], shared]) for x in batch if x.type in table)
    for name in sorted(set(types) - set(table)):
        yield proposal([each for each in trials if each.type == name], shared)


@contextmanager
def scratch_stack(provider: str, shared: Row, release: str | None) -> Iterator[Tofu]:
    """Yield a stack with this release of a provider, or else with the newest that tofu finds."""
    with tempfile.TemporaryDirectory() as folder:
        yield Tofu(Path(folder), provider, release or f">= {shared.get('version', ['0'])[0]}")


def check_arguments(types: dict[str, list[str]], table: dict[str, Row], options: argparse.Namespace) -> int:
    """Print a verdict for each argument of each provider's types, and return the exit status."""
    contradicted = False
    for provider, own in types.items():
        shared = table.get(provider, {})
        with scratch_stack(provider, shared, options.release) as tofu:
            for line in report(tofu, own, table, shared):
                contradicted |= line.startswith("contradicted")
                print(line, flush=True)
    return int(contradicted)


def check_blocks(types: dict[str, list[str]], table: dict[str, Row], options: argparse.Namespace) -> int:
    """Draw and plan edits of blocks for each provider, judge their forecasts, and return the exit status."""
    cases: list[block_verdicts.Case] = []
    for provider, own in types.items():
        with scratch_stack(provider, table.get(provider, {}), options.release) as tofu:
            rows = {name: table[name] for name in own if name in table and name in tofu.schemas}
            cases += block_plans.cases(tofu, Drawing(rows, tofu.schemas, options.seed), options.blocks)
    if options.save:
        block_verdicts.save(cases, options.save)
    return block_verdicts.judge(cases, options.table)


def command_line() -> argparse.ArgumentParser:
    """Return the parser of the options."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--table", type=Path, default=Path(__file__).parents[2] / "main.py", metavar="FILE",
                        help="a file of rows (default: main.py); with --blocks or --judge, also the program that is judged")
    parser.add_argument("--data", action="store_true", help="only the types that hold data")
    parser.add_argument("--release", metavar="VERSION", help="the provider's version (default: the newest)")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--blocks", type=int, metavar="COUNT", help="try this many edits of blocks for each provider")
    mode.add_argument("--judge", type=Path, metavar="FILE", help="judge the edits that --save has written")
    parser.add_argument("--seed", type=int, default=1, help="which edits --blocks draws (default: 1)")
    parser.add_argument("--save", type=Path, metavar="FILE", help="write the edits of --blocks and the provider's answers")
    parser.add_argument("names", nargs="*", metavar="TYPE or PROVIDER")
    return parser


def main() -> int:
    """Check the chosen rows, one provider at a time."""
    parser = command_line()
    options = parser.parse_args()
    if options.save and options.blocks is None:
        parser.error("--save needs --blocks")
    if options.blocks is not None and (options.blocks < 1 or not options.names):
        parser.error("--blocks needs a count above 0, and a type or a provider")
    if options.judge:
        return block_verdicts.judge(block_verdicts.load(options.judge), options.table)
    table = read_table(options.table)
    names = options.names or ["terraform", *SETTINGS, "local", "null", "random", "time", "tls"]
    types: dict[str, list[str]] = {}
    for name in sorted({*table, *names}):
        provider = name.split("_")[0]
        if "_" in name and (name in names or provider in names) and (not options.data or "data" in table.get(name, {})):
            types.setdefault(provider, []).append(name)
    if not types:
        parser.error("no row matches; name a type (aws_vpc) or a provider of the table (aws)")
    check = check_blocks if options.blocks else check_arguments
    return check(types, table, options)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, subprocess.CalledProcessError) as failure:
        sys.exit(getattr(failure, "stderr", None) or str(failure))
