"""Specs on what plan and apply do with a stack in native syntax."""
import json

from native import block
from support import unwrapped
from tables import Specs


def thing(name, *lines):
    """Return a terraform_data."""
    return block(f"terraform_data.{name}", *lines)


def file(name, content, *lines):
    """Return a local_file that writes NAME.txt."""
    return block(f"local_file.{name}", f'filename = "{name}.txt"', f"content = {content}", *lines)


def call(name, *lines, source="m"):
    return block(f'module "{name}"', f'source = "./{source}"', *lines)


def output(name, value, *lines):
    return block(f'output "{name}"', f"value = {value}", *lines)


def condition(kind, test, message='"It does not hold."'):
    return block(kind, f"condition = {test}", f"error_message = {message}")


def moved(old, new):
    """Return a moved block. "T." stands for the type terraform_data."""
    return block("moved", f"from = {old}", f"to = {new}").replace("T.", "terraform_data.")


def short(text):
    return text.replace("terraform_data.", "")


class Engine(Specs):

    def applied(self, text, *words, **modules):
        """Write a stack and apply it."""
        self.root(text, **modules)
        return self.done("apply", *words)

    def shown(self, *words):
        """Save a plan as p, and return its JSON."""
        self.done("plan", "-out=p", *words)
        return json.loads(self.done("show", "-json", "p"))

    def actions(self, *words):
        """Return what a plan does, as in "create a[0], delete+create b"."""
        return short(", ".join(f"{'+'.join(each['change']['actions'])} {each['address']}"
                               for each in self.shown(*words).get("resource_changes", ())
                               if each["change"]["actions"] != ["no-op"]))

    def held(self, *words):
        """Return the addresses in the state."""
        return short(" ".join(self.done("state", "list", *words).split()))

    def waits(self, *words):
        """Return the edges between the steps of a plan."""
        self.shown(*words)
        edges = json.loads(self.done("graph", "-json", "-plan=p"))["edges"]
        return short(", ".join(sorted(f"{each['address']}>{each['needs']}" for each in edges)))

    def value(self, name):
        return self.state()["outputs"][name]["value"]

    def stops(self, sentence, *words):
        """Check that an apply fails with some words."""
        self.assertIn(sentence, unwrapped(self.refused("apply", *words)))
