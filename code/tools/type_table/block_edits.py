"""Draw edits that add, remove or reorder nested blocks, and write the configuration before and after each."""
import itertools
import json
import random
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from made_up_values import NEEDED, covers, sample
from scratch_stack import UNKNOWN

BEFORE, AFTER = 0, 1
DEPTH = 4  # the longest path of an edited block
RULE_FIELDS = ("always", "sometimes", "shrinks", "counted", "across", "when", "unless")
# The blocks before and after each kind of edit. Variants 0 and 1 of a block have different values.
KINDS: dict[str, tuple[list[int], list[int]]] = {
    "add the first block": ([], [0]),
    "remove the only block": ([0], []),
    "append a second block": ([0], [0, 1]),
    "prepend a second block": ([0], [1, 0]),
    "remove the first of two blocks": ([0, 1], [1]),
    "remove the last of two blocks": ([0, 1], [0]),
    "swap two blocks": ([0, 1], [1, 0])}


@dataclass
class Edit:
    """One edit of the blocks at a path. The rest of the resource is as small as the provider allows."""

    type: str
    block: dict  # the schema of the whole resource
    path: str
    kind: str
    optional: set[str] = field(default_factory=set)  # the paths that are written although the schema does not require them
    given_up: set[str] = field(default_factory=set)  # the optional paths that led to a conflict
    alike: set[str] = field(default_factory=set)  # the arguments that have one value in both variants
    shift: int = 0  # which of an argument's values variant 0 gets, so that both false and true are tried
    values: dict[str, list] = field(default_factory=dict)  # those that errors asked for; [] if no valid one is known

    def value(self, kind: Any, path: str, variant: int) -> Any:
        """Return the value of an argument in one variant of the edited block."""
        index = self.shift + (0 if path in self.alike else variant) if covers(self.path, path) else 0
        choices = self.values.get(path)
        return sample(kind, path, index % 2, [choices[index % len(choices)]] * 2 if choices else None)

    def lines(self, side: int, hide_invalid: bool = False) -> list[tuple[str, str]]:
        """Return the body on one side, each line with its path. An unknown can hide a value that is not valid."""
        def body(block: dict, prefix: str, variant: int) -> Iterator[tuple[str, str]]:
            indent = "  " * (prefix.count(".") + 1)
            for name, each in members(block).items():
                path = prefix + name
                wanted = any(covers(path, inner) for inner in (self.path, *self.optional))
                if not (wanted or each.get("required") or each.get("min_items")):
                    continue
                if "block" in each:
                    for inner in KINDS[self.kind][side] if path == self.path else [variant]:
                        yield from [(path, f"{indent}{name} {{"), *body(each["block"], f"{path}.", inner), (path, f"{indent}}}")]
                elif hide_invalid and self.values.get(path) == []:
                    yield path, f"{indent}{name} = {UNKNOWN}"
                else:
                    yield path, f"{indent}{name} = {json.dumps(self.value(type_of(each), path, variant))}"
        return list(body(self.block, "", 0))

    def text(self, side: int) -> str:
        """Return the body on one side."""
        return "".join(f"{text}\n" for _, text in self.lines(side))


def members(block: dict) -> dict[str, dict]:
    """Return the schemas of a block's arguments and inner blocks."""
    return {**block.get("attributes", {}), **block.get("block_types", {})}


def type_of(attribute: dict) -> Any:
    """Return the type of an attribute. Of a nested one, only the required arguments are kept."""
    if "type" in attribute:
        return attribute["type"]
    nested = attribute["nested_type"]
    element = ["object", {name: type_of(each) for name, each in nested["attributes"].items() if each.get("required")}]
    return element if nested["nesting_mode"] == "single" else [nested["nesting_mode"], element]


def paths_in(block: dict, prefix: str = "", depth: int = DEPTH) -> Iterator[tuple[str, dict]]:
    """Yield the path and the schema of all that a user can write in a block, down to a depth."""
    for name, each in members(block).items():
        if "block" in each and prefix + name != "timeouts":
            yield prefix + name, each
            if depth > 1:
                yield from paths_in(each["block"], f"{prefix}{name}.", depth - 1)
        elif each.keys() & {"optional", "required"} and not each.get("write_only") and name != "tags_all":
            yield prefix + name, each


def kinds_for(schema: dict) -> list[str]:
    """Return the kinds of edit that keep the number of blocks within the limits of their schema."""
    most = 1 if schema["nesting_mode"] in ("single", "group") else schema.get("max_items", 2)
    return [kind for kind, sides in KINDS.items() if all(schema.get("min_items", 0) <= len(side) <= most for side in sides)]


class Drawing:
    """An endless supply of edits. A type is "aimed at" if a rule of its row concerns one of its blocks."""

    def __init__(self, rows: dict[str, dict[str, list[str]]], schemas: dict[str, dict], seed: int) -> None:
        self.random, self.schemas = random.Random(seed), schemas
        self.blocks: dict[str, dict[str, dict]] = {}  # for each type, the blocks that can be edited
        self.forcing: dict[str, list[str]] = {}  # those of them that lie at, above or below the path of a rule
        for name, row in sorted(rows.items()):
            ruled = [re.split("[=@]", word)[0] for rule in RULE_FIELDS for word in row.get(rule, ())]
            blocks = {path: each for path, each in paths_in(schemas[name]["block"]) if "block" in each and kinds_for(each)}
            if blocks:
                self.blocks[name] = blocks
                self.forcing[name] = [path for path in blocks if any(covers(path, x) or covers(x, path) for x in ruled)]
        # The types take turns, so that those with hundreds of blocks do not crowd out the others.
        self.turns: dict[bool, Iterator[str]] = {}
        for aimed in (True, False):
            if names := [name for name in self.blocks if bool(self.forcing[name]) == aimed]:
                self.turns[aimed] = itertools.cycle(self.random.sample(names, len(names)))

    def edit(self, aimed: bool) -> Edit:
        """Return an edit of the next type that is aimed at, or of the next that is not."""
        name = next(self.turns[aimed])
        paths = self.forcing[name] if aimed and self.random.random() < 0.8 else list(self.blocks[name])
        weights = [len(kinds_for(self.blocks[name][path])) / (path.count(".") + 1) for path in paths]
        path = self.random.choices(paths, weights)[0]
        schema, needed = self.blocks[name][path], NEEDED.get(name, {})
        inner = dict(paths_in(schema["block"], f"{path}.", depth=2))
        return Edit(name, self.schemas[name]["block"], path, self.random.choice(kinds_for(schema)),
                    optional={*needed, *self.contents(inner)}, alike={each for each in inner if self.random.random() < 0.25},
                    shift=self.random.randrange(6), values=dict(needed))

    def contents(self, inner: dict[str, dict]) -> list[str]:
        """Return what a block gets beside its required arguments: nothing, computed arguments, or any."""
        optional = [path for path, each in inner.items() if not each.get("required") and not each.get("min_items")]
        computed = [path for path in optional if inner[path].get("computed")]
        paths = self.random.choice([[], computed or optional, optional, optional])
        return self.random.sample(paths, min(len(paths), self.random.randint(1, 3)))
