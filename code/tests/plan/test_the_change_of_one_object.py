"""In ignore_changes and replace_triggered_by, the real tools need a dot for an object and brackets for a map."""
import re

from engine import Engine, thing
from native import block

VALUES = {"object": '{ k = "K", other = "OTHER" }', "map": 'tomap({ k = "K", other = "OTHER" })'}


class TheSpellingDecides(Engine):
    """Each row says what an edit of the key k does, what one of another key does, and what the warning is."""

    def outcome(self, stack):
        self.files({"terraform.tfstate": ""})
        self.applied(stack)
        found = []
        for word in ("K", "OTHER"):
            self.root(stack.replace(f'"{word}"', '"edited"'))
            found.append(self.actions() or "nothing")
        return "; ".join(found + re.findall("Warning: (.*)", self.run_main("plan").err))

    def test_of_ignore_changes(self):
        def ignoring(row):
            kind, path = row.split()
            return self.outcome(thing("a", f"input = {VALUES[kind]}", block("lifecycle", f"ignore_changes = [{path}]")))
        self.agree("""
            object input.k  ->  nothing; update a
            object input["k"]  ->  nothing; nothing; This entry ignores all of input
            map input["k"]  ->  nothing; update a
            map input.k  ->  update a; update a; This entry ignores nothing""", ignoring)

    def test_of_replace_triggered_by(self):
        def triggering(row):
            kind, path = row.split()
            return self.outcome(thing("a", f"input = {VALUES[kind]}")
                                + thing("b", block("lifecycle", f"replace_triggered_by = [terraform_data.a.{path}]")))
        self.agree("""
            object input.k  ->  update a, delete+create b; update a
            object input["k"]  ->  update a; update a; This entry never fires
            map input["k"]  ->  update a, delete+create b; update a
            map input.k  ->  update a; update a; This entry never fires""", triggering)
