"""Makes the named choices of a draw, and holds the files that follow from them.

A commit makes one or two choices differently, so whatever can be drawn can also be edited.
"""
import os
from collections import Counter, defaultdict
from pathlib import Path
from random import Random
from typing import NamedTuple, TypeVar

from topics import Topic

T = TypeVar("T")
WORDS = ("a", "b", "c")  # They are few, so that a changed way often leads to the same value.
FOCUS = "focus"
NEW_OUTPUT = "prefix"  # No old revision has this word, which would warn the check.

# These are the kinds of choice that a commit may change, and how often it does.
EDITS = {FOCUS: 26, "value": 5, "way": 3, "place": 2, "slip": 2, "harmless": 1}


class Draw(NamedTuple):
    """All that a repository is made from."""

    seed: str
    topic: Topic
    scratch: Path


class Run(NamedTuple):
    """One stack in one environment."""

    directory: str
    environment: str = ""
    region: str = ""
    var_files: tuple[str, ...] = ()
    backend_config: tuple[str, ...] = ()  # These settings are given to init.
    pipeline_words: tuple[str, ...] = ()  # The workflow has these: TF_VAR_a=b, or -var=a=b.
    workspace: str = ""  # Without one, the environment and the region name it.


class Choices:
    """The choices that follow from a seed, if those in `edits` are made differently."""

    def __init__(self, draw: Draw, edits: tuple[str, ...] = ()) -> None:
        self.draw = draw
        self.topic = draw.topic
        self.edits = edits
        self.kinds: dict[str, str] = {}  # It holds each choice that a commit may change.
        self.files: dict[str, str] = defaultdict(str)
        self.links: dict[str, str] = {}
        self.outside: set[str] = set()  # These inputs are not in the repository.

    def pick(self, kind: str, name: str, *options: T) -> T:
        """Return one of the options. A slip is the first one, until a commit changes it."""
        chance = Random(f"{self.draw.seed}/{name}")
        chosen = options[0] if kind == "slip" else chance.choice(options)
        others = [each for each in options if each != chosen]
        if kind == "fixed" or not others:
            return chosen
        is_focus = FOCUS in name and self.topic.aim in name and kind in ("value", "slip")
        self.kinds[name] = FOCUS if is_focus else kind
        return chance.choice(others) if name in self.edits else chosen

    def word(self, name: str) -> str:
        return self.pick("value", f"{name} value", *WORDS)

    def text(self, name: str) -> str:
        """Return a word in quotes."""
        return f'"{self.word(name)}"'

    def table(self, name: str, *keys: str) -> str:
        """Return a map with a word for each key."""
        rows = (f"{key} = {self.text(f'{name} {key}')}" for key in keys)
        return "{ " + ", ".join(rows) + " }"

    def slips(self, name: str) -> bool:
        return self.pick("slip", name, False, True)

    def some_edits(self) -> tuple[str, ...]:
        """Return the names of one or two choices for a commit to change."""
        chance = Random(f"{self.draw.seed} edits")
        sizes = Counter(self.kinds.values())
        weights = [EDITS[kind] / sizes[kind] for kind in self.kinds.values()]
        names = chance.choices(list(self.kinds), weights, k=chance.choice((1, 2)))
        return tuple(dict.fromkeys(names))

    def link(self, path: str, target: str) -> None:
        self.links[path] = os.path.relpath(target, os.path.dirname(path))

    def add_lines(self, path: str, values: dict[str, str]) -> None:
        """Set the variables that a file does not set yet."""
        for name, value in values.items():
            if f"\n{name} = " not in "\n" + self.files[path]:
                self.files[path] += f"{name} = {value}\n"


def block(head: str, *lines: str) -> str:
    """Return a block of HCL. Empty lines are left out."""
    body = "".join(f"  {part}\n" for line in lines for part in line.splitlines())
    return f"{head} {{\n{body}}}\n"


def assignments(values: dict[str, str]) -> list[str]:
    return [f"{name} = {value}" for name, value in values.items()]
