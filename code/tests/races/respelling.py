"""Writes an example of ``examples_of_rules`` in the ways in which people spell the same objects."""
import json
import re
from collections import defaultdict
from typing import NamedTuple

from native import block

REFERENCE = re.compile(r"\$\{(\w+)\.(\w+)}")


class Spelling(NamedTuple):
    """The first three fields name the modules of "first", of "then" and of all other blocks. "" is the root."""

    first: str = ""
    then: str = ""
    others: str = ""
    has_locals: bool = False  # each value comes through a local value
    has_for_each: bool = False
    is_json: bool = False

    def home(self, name):
        """Return the module of a block."""
        return {"first": self.first, "then": self.then}.get(name, self.others)


SPELLINGS = {
    "plain": Spelling(),
    "local values": Spelling(has_locals=True),
    "for_each": Spelling(has_for_each=True),
    "JSON": Spelling(is_json=True),
    "all in a module": Spelling("m", "m", "m"),
    "the waiter in a module": Spelling(then="m"),
    "the needed block in a module": Spelling(first="m"),
    "only the waiter outside": Spelling(first="m", others="m"),
    "only the needed block outside": Spelling(then="m", others="m"),
    "a pair of modules": Spelling(first="m", then="n", others="m"),
    "all at once": Spelling("m", "n", "", has_locals=True, has_for_each=True, is_json=True)}


def name_of(address):
    return address.rpartition(".")[2]


def native_value(value):
    if isinstance(value, list):
        return f"[{', '.join(map(native_value, value))}]"
    is_expression = isinstance(value, str) and re.fullmatch(r"\$\{[^}]*}", value)
    return value[2:-1] if is_expression else json.dumps(value)


def native_block(heading, body):
    lines = [native_block(name, value) if isinstance(value, dict)
             else f"{name} = [{', '.join(value)}]" if name == "depends_on"
             else f"{name} = {native_value(value)}" for name, value in body.items()]
    return block(heading, *lines)


def native_file(blocks):
    return "".join(native_block(" ".join([kind, *map(json.dumps, labels)]), body) for (kind, *labels), body in blocks.items())


def json_file(blocks):
    top = {}
    for labels, body in blocks.items():
        place = top
        for label in labels:
            place = place.setdefault(label, {})
        place.update(body)
    return json.dumps(top, indent=2)


class Respelled:
    """An example in one spelling. With ``is_reversed``, a depends_on makes "first" wait for "then"."""

    def __init__(self, example, spelling, is_reversed=False):
        self.spelling = spelling
        self.addresses = {name_of(address): address for address in example}
        self.modules = defaultdict(lambda: defaultdict(dict))  # the bodies by module, and by kind and labels
        for address, body in example.items():
            self.add(address, body)
        if is_reversed:
            self.reverse()

    def body_of(self, name):
        *mode, kind, _ = self.addresses[name].split(".")
        return self.modules[self.spelling.home(name)]["".join(mode) or "resource", kind, name]

    def add(self, address, body):
        name = name_of(address)
        home = self.spelling.home(name)
        if home:
            self.modules[""]["module", home]["source"] = f"./{home}"
        if self.spelling.has_for_each:
            self.body_of(name)["for_each"] = '${toset(["a", "b"])}'
        self.body_of(name).update(self.written(body, home))

    def written(self, value, home):
        """Return a value as a block in some module writes it."""
        if isinstance(value, dict):
            return {name: self.written(each, home) for name, each in value.items()}
        if isinstance(value, list):
            return [self.written(each, home) for each in value]
        if isinstance(value, str) and REFERENCE.search(value):
            return REFERENCE.sub(lambda found: f"${{{self.reference(*found.groups(), home)}}}", value)
        return f"${{{self.local(value, home)}}}" if self.spelling.has_locals else value

    def local(self, value, home):
        values = self.modules[home]["locals",]
        name = f"v{len(values)}"
        values[name] = value
        return f"local.{name}"

    def reference(self, name, attribute, home):
        """Return an expression for an attribute of a block, and write the outputs and variables on its way."""
        source = self.spelling.home(name)
        expression = self.addresses[name]
        way = name
        if not self.spelling.has_for_each:  # otherwise all instances travel together
            expression, way = f"{expression}.{attribute}", f"{name}_{attribute}"
        if source and source != home:
            self.modules[source]["output", way]["value"] = f"${{{expression}}}"
            expression = f"module.{source}.{way}"
        if home and source != home:
            self.modules[""]["module", home][way] = f"${{{expression}}}"
            self.modules[home]["variable", way] = {}
            expression = f"var.{way}"
        if self.spelling.has_locals:
            expression = self.local(f"${{{expression}}}", home)
        return f"{expression}[each.key].{attribute}" if self.spelling.has_for_each else expression

    def reverse(self):
        first, then = self.spelling.first, self.spelling.then
        holder = self.modules[""]["module", first] if first and first != then else self.body_of("first")
        holder["depends_on"] = [f"module.{then}" if then and first != then else self.addresses["then"]]

    def files(self):
        """Return the texts by their paths."""
        name, text_of = ("main.tf.json", json_file) if self.spelling.is_json else ("main.tf", native_file)
        return {f"{home}/{name}".lstrip("/"): text_of(blocks) for home, blocks in self.modules.items()}
