"""Draw expressions of a wanted type over the blocks of a module.

Ids differ from run to run, so only values of the kind "any" hold them, and no function works on those.
"""
import random
import re

from drawn_blocks import SINGLE, Block, Expression, OwnKey, Reference, Repeat

SECRET = "hush-hush"
TYPES = {"string": "string", "number": "number", "bool": "bool", "list": "list(string)", "set": "set(string)",
         "map": "map(string)", "any": "any",
         "object": "object({ name = string, size = optional(number, 2), tags = optional(set(string)) })"}
LITERALS = {
    "string": ('"a"', '"b"', '"c"', '"x.y z"', '"é:1"', '"10"'),
    "number": ("0", "1", "2", "3"),
    "bool": ("true", "false"),
    "list": ('["a", "b", "c"]', '["a", "c"]', '["b", "a", "b"]', "[]"),
    "set": ('["b", "a"]', '["a", "c", "a"]', '["x.y z"]', "[]"),
    "map": ('{ a = "1", b = "2" }', '{ a = "2" }', '{ c = "x", "10" = "y" }', "{}"),
    "object": ('{ name = "a" }', '{ name = "b", size = 1 }', '{ name = "c", tags = ["t", "s"] }'),
    "any": ("null", "1.5", '["p", 2, null]', "{ k = [true], m = {} }", '"text"'),
}
# A word in capitals stands for an expression of that kind.
FORMS = {
    "string": ('"${STRING}-${NUMBER}"', "upper(STRING)", 'join("+", LIST)', 'join(",", SET)', "(BOOL ? STRING : STRING)",
               'lookup(MAP, "a", "none")', 'format("%s/%02d", STRING, NUMBER)', "substr(md5(STRING), 0, 4)",
               "(OBJECT).name", "jsonencode(MAP)", '"%{ for s in LIST }<${s}>%{ endfor }"', 'try((LIST)[1], "short")',
               'trimspace(file("${path.root}/read.txt"))', "terraform.workspace", "path.module"),
    "number": ("length(LIST)", "length(SET)", "length(MAP)", "(NUMBER + 1)", "max(NUMBER, 1)", "(BOOL ? 1 : 0)"),
    "bool": ("(NUMBER > 1)", '(STRING == "a")', "!BOOL", 'contains(SET, "a")', "(BOOL && BOOL)"),
    "list": ("tolist([STRING, STRING])", "sort(SET)", "keys(MAP)", "values(MAP)", "concat(LIST, [STRING])",
             "[for s in LIST : upper(s)]", 'split("-", STRING)', "distinct(LIST)"),
    "set": ("toset(LIST)", "toset([STRING, STRING])", 'setunion(SET, ["a"])'),
    "map": ("tomap({ a = STRING, b = STRING })", "merge(MAP, { c = STRING })", "{ for s in SET : s => upper(s) }"),
    "object": ("{ name = STRING, size = NUMBER }", "{ name = STRING, tags = SET }"),
    "any": ("[ANY, ANY]", "{ k = ANY, m = ANY }", "STRING", "LIST", "SET", "MAP", "OBJECT", "(NUMBER / 4)",
            "(BOOL ? STRING : null)", "toset([NUMBER, 10])", "tomap({ a = NUMBER })", "tolist([{ on = BOOL }])",
            "yamlencode(MAP)", 'formatdate("YYYY-MM-DD hh", timeadd("2020-02-28T23:00:00Z", "${NUMBER}h"))'),
}
REPEATS = (
    ("count", "1", ("[0]",)), ("count", "2", ("[0]", "[1]")), ("count", "min(NUMBER, 3)", ()), ("count", "BOOL ? 1 : 0", ()),
    ("count", "1 + NUMBER % 3", ("[0]",)), ("for_each", 'toset(["a", "b"])', ('["a"]', '["b"]')),
    ("for_each", "SET", ()), ("for_each", "MAP", ()), ("for_each", '{ a = STRING, "x.y z" = "b" }', ('["a"]', '["x.y z"]')))
PLACEHOLDER = re.compile(rf"\b({'|'.join(FORMS).upper()})\b")


def offers(block: Block) -> list[tuple[str, str]]:
    """Return each attribute that can be read from a block, with its kind."""
    if block.called:
        return [(f".{output.name}", output.kind) for output in block.called.having("output")]
    return {"var": [("", block.kind)], "local": [("", block.kind)], "output": [],
            "terraform_data": [(".input", block.kind), (".output", block.kind), (".id", "any")],
            "data.local_file": [(".content", "string"), (".id", "any")]}.get(block.prefix, [(".id", "any")])


class Values:
    """Draws the expressions of one place in a module."""

    def __init__(self, dice: random.Random, visible: list[Block], secrets: bool = False, keys: bool = False) -> None:
        self.dice = dice
        self.visible = visible
        self.secrets = secrets
        self.keys = keys

    def early(self) -> Values:
        """Return a drawer of values that may decide on instances."""
        return Values(self.dice, [block for block in self.visible if block.is_early])

    def literal(self, kind: str) -> str:
        """Return a value without references."""
        text = self.dice.choice(LITERALS[kind])
        return f"toset({text})" if kind == "set" else text

    def value(self, kind: str, depth: int = 2) -> Expression:
        """Return an expression of this kind."""
        if self.secrets and self.dice.random() < 0.08:
            return ["sensitive(", *([f'"{SECRET}"'] if kind == "string" else self.value(kind, 0)), ")"]
        if self.keys and kind in ("string", "any") and self.dice.random() < 0.15:
            return [OwnKey(self.dice.choice(("key", "value")))]
        references = self.references(kind)
        if references and self.dice.random() < (0.55 if depth else 0.9):
            return [self.dice.choice(references)]
        if depth and self.dice.random() < 0.85:
            return self.filled(self.dice.choice(FORMS[kind]), depth - 1)
        return [self.literal(kind)]

    def filled(self, form: str, depth: int) -> Expression:
        """Return a form with an expression for each of its placeholders."""
        parts: Expression = []
        for number, piece in enumerate(PLACEHOLDER.split(form)):
            parts += self.value(piece.lower(), depth) if number % 2 else [piece]
        return parts

    def references(self, kind: str) -> list[Reference]:
        """Return the references that give a value of this kind."""
        fallback = self.literal(kind)
        found = []
        for block in self.visible:
            for attribute, offered in offers(block):
                if kind in (offered, "any"):
                    found.append(Reference(block, attribute, "one", fallback))
                if attribute and (kind == "any" or (kind, offered) == ("list", "string")):
                    found.append(Reference(block, attribute, self.dice.choice(("all", "splat")), fallback))
            if kind == "any" and block.prefix in ("module", "terraform_data"):
                found.append(Reference(block, "", self.dice.choice(("one", "bare")), fallback))
        return found

    def repeat(self) -> Repeat:
        """Return a count, a for_each or neither."""
        if self.dice.random() < 0.4:
            return SINGLE
        argument, form, keys = self.dice.choice(REPEATS)
        return Repeat(argument, self.early().filled(form, 1), keys)
