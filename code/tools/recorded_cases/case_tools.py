"""What the kinds of recorded cases share: their files, their stages, and errors in one line."""

import base64
import json
import re
from pathlib import Path
from typing import Any
from collections.abc import Mapping

import workshop  # noqa: F401
from runner import CODE, Outcome

RECORDED = CODE / "tests" / "recorded"
KINDS = ("json", "graph", "bugs", "providers")

Case = dict[str, Any]
Facts = dict[str, Any]
Edge = tuple[str, str]  # (step, the step that it waits for)
Event = tuple[str, str]  # (step, "start" or "end")
Deps = dict[str, set[str]]


def write_files(directory: str, files: dict[str, Any], names: dict[str, str] | None = None) -> None:
    """Write the files of a case (``names``: only these, under the new name)."""
    for name, content in files.items():
        if names is not None and name not in names:
            continue
        path = Path(directory, name if names is None else names[name])
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(
            content.encode("utf-8") if isinstance(content, str) else base64.b64decode(content["base64"])
        )


STAGES = ("validate", "plan", "apply")


def first_refusal(tool: Any, directory: str) -> tuple[str | None, Outcome]:
    """Return the first stage that ends badly, with its outcome; None where all end well."""
    outcome = Outcome(0, "", "")
    for stage in STAGES:
        extra = ["-auto-approve"] if stage == "apply" else []
        outcome = tool.run(directory, stage, "-no-color", *extra)
        if outcome.status:
            return stage, outcome
    return None, outcome


def planned(tool: Any, directory: str, args: list[str], environment: Mapping[str, str] | None = None) -> tuple[Outcome, Any]:
    """Return the outcome of plan -out=plan.bin and the plan document."""
    outcome = tool.run(directory, "plan", "-no-color", "-out=plan.bin", *args, environment=environment)
    if outcome.status:
        return outcome, {}
    shown = tool.run(directory, "show", "-json", "plan.bin")
    try:
        return outcome, json.loads(shown.out)
    except ValueError:
        return Outcome(shown.status or -1, shown.out, shown.err or "show -json printed no JSON"), {}


def error_lines(err: str) -> str:
    """Return the error summaries of a text in one line."""
    lines = [
        line.strip("│ ")
        for line in err.splitlines()
        if "Error: " in line or re.search(r"\bon \S+ line \d+", line)
    ]
    return " | ".join(lines)[:300] or last_line(err)


def last_line(text: str) -> str:
    """Return the last line of a text that is not blank."""
    return next((line.strip() for line in reversed(text.splitlines()) if line.strip()), "(silent)")


def show(value: Any) -> str:
    """Return a compared value in short."""
    text = json.dumps(value, ensure_ascii=False, sort_keys=True, default=str)
    return text if len(text) < 400 else text[:400] + "..."
