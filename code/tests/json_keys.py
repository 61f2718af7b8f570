"""Holds the JSON of the read-only commands against json.md. Each command that a spec runs comes by here."""
import json
import re
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path
from typing import Any

PAGE = Path(__file__).resolve().parents[2] / "outputs" / "docs" / "json.md"
# The sections of the page that describe each command: its own, and those that it refers to.
SECTIONS = {
    "review": ("review", "order"),
    "diff": ("diff", "review", "order", "order -since", "why"),
    "order": ("order", "order -since", "why"),
    "why": ("why", "order"),
    "graph": ("graph", "order"),
    "explain": ("explain", "review", "why"),
    "timings": ("timings", "explain", "review", "why"),
}
# The keys of these objects are the user's own names.
BY_NAME = {"instances", "stacks", "workers", "units", "failed_units", "failed_plans", "now_waits", "no_longer_waits"}


@cache
def texts() -> dict[str, str]:
    """Return the sections of the page by their headings. A spec that prints no JSON needs no manual."""
    return dict(each.split("\n", 1) for each in PAGE.read_text(encoding="utf-8").split("\n## ")[1:])


def keys_in(value: Any, parent: str = "") -> Iterator[tuple[str, str]]:
    """Yield each key of a JSON value, behind that of the object which has it."""
    if isinstance(value, list):
        for each in value:
            yield from keys_in(each, parent)
    elif isinstance(value, dict):
        for key, each in value.items():
            if parent in BY_NAME:
                yield from keys_in(each, f"{parent}.*")
            else:
                yield parent, key
                yield from keys_in(each, key)


def undescribed(words: Sequence[str], printed: str) -> list[str]:
    """Return the keys that a command line has printed, and that the page does not name for its command."""
    command = next((word for word in words if not word.startswith("-")), "")
    asks_for_json = "-json" in words or "-format=json" in words
    if not (command in SECTIONS and asks_for_json and printed.startswith("{")):
        return []
    document = json.loads(printed)
    if "$schema" in document:  # SARIF has a standard of its own
        return []
    text = "".join(texts()[name] for name in SECTIONS[command])
    named = {*re.findall(r"`(\w+)[`:]", text)}
    return sorted({f"{parent}.{key}".lstrip(".") for parent, key in keys_in(document) if key not in named})
