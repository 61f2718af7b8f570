"""Compare one resource with the real provider: what is stored, or when and why it is refused."""

import json
import re
from pathlib import Path
from typing import Any

from case_facts import (
    SUMMARY,
    Number,
    plain,
    state_document,
    state_instances,
)
from case_json import names_place
from case_steps import (
    first_match,
)
from case_tools import STAGES, Case, error_lines, first_refusal, last_line, show, write_files
from runner import Outcome

# Each pair holds the real provider's cause and the pattern that states it in our words.
# A cause that is not listed has to be given word for word.
CAUSES = (
    (r'(The argument "\w+" is required)', "{0}"),
    (r'No argument or block type is named ("[^"]*")', "{0} is not expected here"),
    (r"(\d) attributes specified when one", r"Exactly one of content.*\(found {0}\)"),
    (r"No attribute specified when one", r"Exactly one of content.*\(found 0\)"),
    (r"At least one attribute out of", "At least one of create_duration, destroy_duration"),
    (r"bad mode permission: [^:]*: (.*)", '{argument} has to be .*octal digits.*, not "?{0}"?[.]'),
    (r"Attribute (\w+) must be a number imm.*got: (.*)", '{0} has to be a number followed.*, not "?{1}"?[.]'),
    (r"read-only", "Remove {argument}: only the provider sets it"),
    (r'("\w+"): number required', "{0}: a number is required"),
    (r"is not an integer", '{argument}( has to be a whole number|": a number is required)'),
    (r"as a 64-bit integer", "{argument} has to be .*(64 bits|18 digits)"),
    (r"illegal base64 data", "Original Error: content_base64: .*(base64|padding)"),
    (r"open .*\x00.*: invalid argument", "open .*: embedded null"),
    (r"(?:read|mkdir) (\S+): (is a directory|not a directory)", r" {0}(/\S+)?: {1}"),
)


def gives_cause(case: Case, err: str) -> bool:
    """Return whether an error states the recorded cause outside the source line that it quotes."""
    text = " ".join(line for line in err.splitlines() if not re.match(r"[│\s]*\d+: ", line))
    argument = "(" + "|".join(map(re.escape, case["args"])) + ")"
    for real, ours in CAUSES:
        found = re.search(real, case["error_contains"], re.S)
        if found:
            parts = [re.escape(part).replace("\\\n", r"(\s+|\\n)") for part in found.groups()]
            return bool(re.search(ours.format(*parts, argument=argument), text))
    return case["error_summary"] in text and case["error_contains"] in text


def check_provider(tool: Any, case: Case, directory: str) -> list[str]:
    """Return where one resource with these arguments fares otherwise than with the real provider."""
    write_files(
        directory,
        {
            name: (text if isinstance(text, str) else {"base64": text["b64"]})
            for name, text in case.get("given_files", {}).items()
        },
    )
    body = {"resource": {case["type"]: {"t": case["args"]}}}
    Path(directory, "main.tf.json").write_text(dump_json(body), encoding="utf-8")
    stage, outcome = (
        first_refusal(tool, directory)
        if "validate only" not in str(case.get("note"))
        else only_validated(tool, directory)
    )
    if outcome.crashed:
        return [f"crashed: {last_line(outcome.err)}"]
    if case["outcome"] == "error":
        return check_provider_error(case, directory, stage, outcome)
    if stage:
        return [f"refused at {stage}, but it is fine: {error_lines(outcome.err)}"]
    found = check_attributes(case.get("state_attributes"), directory) + check_modes(
        case.get("files_umask022"), directory
    )
    if case.get("second_plan") == "No changes":
        again = tool.run(directory, "plan", "-no-color", "-detailed-exitcode")
        found += [f"the second plan is not empty: {first_match(SUMMARY, again.out)}"] if again.status else []
    return found


def only_validated(tool: Any, directory: str) -> tuple[str | None, Outcome]:
    """Return the outcome of validate as ``first_refusal`` does."""
    outcome = tool.run(directory, "validate", "-no-color")
    return ("validate" if outcome.status else None), outcome


def dump_json(value: Any) -> str:
    """Return a value as JSON text, numbers as they were written."""
    if isinstance(value, dict):
        return "{" + ",".join(f"{json.dumps(key)}:{dump_json(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(dump_json, value)) + "]"
    return str(value) if isinstance(value, Number) else json.dumps(value)


def check_provider_error(case: Case, directory: str, stage: str | None, outcome: Outcome) -> list[str]:
    """Return where an error is missing, late, without a place, or has another cause."""
    if stage is None:
        return [f"accepted, the real provider says {case['error_summary']} at {case['phase']}"]
    found = []
    if STAGES.index(stage) > STAGES.index(case["phase"]):
        found.append(f"refused at {stage}, the real provider at {case['phase']}")
    if not outcome.refused or not names_place(outcome.err, "main.tf.json", 1):
        found.append(f"exit {outcome.status}, expected 1 and an error with its place")
    if not gives_cause(case, outcome.err):
        found.append(f"does not give the cause {case['error_contains']!r}: {last_line(outcome.err)}")
    if case.get("tainted_state_attributes") is not None:
        found += check_attributes(case["tainted_state_attributes"], directory)
    return found


def check_attributes(expected: Any, directory: str) -> list[str]:
    """Return which attributes are stored otherwise (those that we do not have at all are left out)."""
    found = []
    instances = list(state_instances(state_document(directory)))
    if expected is None:
        return []
    if len(instances) != 1:
        return [f"{len(instances)} objects in state, expected one"]
    attributes = instances[0][1]["attributes"]
    for name, value in expected.items():
        stored = plain(attributes.get(name, "(nothing)"))
        pattern = value.get("$regex") if isinstance(value, dict) else None
        if not (re.search(pattern, str(stored)) if pattern else stored == plain(value)):
            found.append(f"stores {name} = {show(stored)}, the real provider {show(value)}")
    return found


def check_modes(expected: Any, directory: str) -> list[str]:
    """Return which files have another mode or content than those of the real provider."""
    found = []
    for name, facts in (expected or {}).items():
        path = Path(directory, name)
        if not path.exists():
            found.append(f"{name} is missing")
            continue
        mode = format(path.stat().st_mode & 0o7777, "04o")
        if facts.get("mode") and mode != facts["mode"]:
            found.append(f"{name} has mode {mode}, the real provider's {facts['mode']}")
        if path.is_file() and "hex" in facts and path.read_bytes().hex() != facts["hex"]:
            found.append(
                f"{name} holds {path.read_bytes().hex()[:80]}, the real provider's {facts['hex'][:80]}"
            )
    return found
