"""Two ways to state a rule: rows of the form "INPUT  ->  RESULT", and a whole answer."""
import json
import os
import re
import textwrap
from collections.abc import Callable

import random_expressions
from native import Edited, block
from support import run

ARROW = "  ->  "


def rows(table: str) -> list[list[str]]:
    """Return the input and the result of each row. A row goes on over indented lines."""
    text = re.sub(r"\n +->  ", ARROW, textwrap.dedent(table).strip())
    return [line.split(ARROW) for line in re.sub(r"\n +", " ", text).splitlines()]


def planned(address, actions, before=None, after=None, provider="x", **more):
    """Return an entry of resource_changes."""
    inner = {name: more.pop(name) for name in ("after_unknown", "after_sensitive", "replace_paths")
             if name in more}
    return {"address": address, "provider_name": f"registry.terraform.io/hashicorp/{provider}",
            "change": {"actions": actions.split(), "before": before, "after": after, **inner},
            **more}


def resource(address, *references, **more):
    """Return a resource of the configuration in a plan."""
    return {"mode": "managed", "type": "x_y", "name": address, **more,
            "expressions": {"v": {"references": references}} if references else {}}


def declared(text, modules):
    """Return the blocks that a text declares, as the configuration in a plan lists them."""
    return {"resources": [resource(name, type=kind, mode="data" if word == "data" else "managed")
                          for word, kind, name in re.findall(r'(?m)^(\w+) "(.*)" "(.*)"', text)],
            "module_calls": {name: {"module": declared(modules[name], modules)}
                             for name in re.findall(r'module "(\w+)"', text)}}


class Specs(Edited):
    """Specs that compare whole answers."""

    maxDiff = None

    def agree(self, table: str, answer: Callable[[str], str]) -> None:
        """Compare the result in each row with the answer to its input."""
        found = [(given, result, answer(given)) for given, result in rows(table)]
        self.assertEqual([], [f"{given}{ARROW}{got}, not {result}"
                              for given, result, got in found if got != result])

    def says(self, found: str, expected: str) -> None:
        """Compare two texts word by word, without the directory of the spec."""
        found = found.replace(f"{self.directory}/", "")
        self.assertEqual(" ".join(expected.split()), " ".join(found.split()))

    def told(self, *words: str) -> str:
        """Return all that a command prints."""
        ran = self.run_main(*words)
        return ran.out + ran.err

    def plan(self, changes, *resources, version="1.7.0", state=None, module=None, **more):
        """Write the output of show -json to p. ``state`` maps each object to what it needed."""
        objects = [{"address": address, "depends_on": needs}
                   for address, needs in (state or {}).items()]
        self.files({"p": {
            "format_version": "1.2", "terraform_version": version, "resource_changes": changes,
            "prior_state": {"values": {"root_module": {"resources": objects}}},
            "configuration": {"root_module": {"resources": resources, **(module or {})}},
            **more}})

    def show_json(self, text, changes, modules, **more):
        """Write the plan of a configuration with this text."""
        self.plan(changes, module=declared(text, modules), **more)

    def keys(self, *words: str, place: str = "") -> str:
        """Return the keys of the instances of x_y.a, or why they are not known."""
        ran = run(self.path(place), "order", "-json", *words)
        if ran.status:
            return " ".join(ran.err.split())
        found = json.loads(ran.out)["instances"]["x_y.a"]
        if found is None:
            told = " ".join(run(self.path(place), "why", "x_y.a", *words).out.split())
            return re.search(r"It needs (.*?)\.( x_y| To see| Guesses|\Z)", told)[1]
        return " ".join(str(json.loads(each.removeprefix("x_y.a"))[0]) for each in found)

    def findings(self, texts: object, *words: str) -> str:
        """Return the new findings of an edit, each with its advice."""
        return "\n".join(f"{each['rule']} ({each['level']}): {each['message']} -> {each['fix']}"
                         for each in self.answer(texts, *words)["findings"])


class Values(Specs):
    """Specs on what expressions are worth. Each becomes the key of an instance, for `order`.

    A result is JSON, or else a word: "error" (the real tools refuse it too), "late" (unknown until
    apply), "secret", "too large", or "open" (the files do not tell, or minigraph is not sure).
    local.u is late, and var.x is open.
    """

    scope = random_expressions.SCOPE + block('variable "x"')
    WORDS = {"has a value that minigraph cannot|is broken, so": "error", "may be a secret": "secret",
             "is too large": "too large", "": "open"}

    def declare(self, codes: list[str]) -> None:
        self.root(self.scope + "".join(
            block(f"x_y.v{at}", f"for_each = toset([jsonencode({code})])")
            for at, code in enumerate(codes)))

    def why_not_known(self, code: str) -> str:
        self.declare([code])
        told = " ".join(self.done("why", "x_y.v0").split())
        return next(word for sign, word in self.WORDS.items() if re.search(sign, told))

    def check(self, table: str) -> None:
        """Compare each row of the form "EXPRESSION  ->  VALUE"."""
        codes = [code for code, _ in rows(table)]
        self.declare(codes)
        instances = json.loads(self.done("order", "-json"))["instances"]
        known = {code: json.loads(address[address.index("["):])[0]
                 for at, code in enumerate(codes) for address in instances[f"x_y.v{at}"] or ()}
        if len(known) < len(codes):
            for each in json.loads(self.run_main("review", "-json").out)["findings"]:
                if each["rule"] == "unknown-until-apply":
                    known[codes[int(each["address"].removeprefix("x_y.v"))]] = "late"
        self.agree(table, lambda code: known.get(code) or self.why_not_known(code))


class Checked(Specs):
    """Specs on what the check makes of a repository. A text "-> TARGET" is a link."""

    def answer(self, texts, *words):
        links = {name: text[3:] for name, text in texts.items() if text.startswith("-> ")}
        self.compared({name: text for name, text in texts.items() if name not in links}, "-help")
        for side, kept in (("old", r"\1"), ("new", r"\2")):
            for name, target in links.items():
                if target := re.sub(r"«(.*?)¦(.*?)»", kept, target):
                    os.makedirs(os.path.dirname(self.path(f"{side}/{name}")), exist_ok=True)
                    os.symlink(target, self.path(f"{side}/{name}"))
        return json.loads(self.run_main("diff", "old", "new", "-json", *words).out)

    def outcome(self, texts, *words):
        """Return each change with its run, and the kind of each open part with its place."""
        found = self.answer(texts, *words)
        return "; ".join([*(f"{each['action']}{'' if each['sure'] else '?'} {each['stack']} {each['environment']}".strip()
                            for each in found["changes"]),
                          *(f"{each['kind']} {each['address'] or each['stack']}" for each in found["not_compared"])]) or "nothing"
