"""Two ways to state a rule: rows of the form "INPUT  ->  RESULT", and a whole answer."""
from __future__ import annotations

import json
import re
import textwrap
from typing import Callable

import random_expressions
from stacks import Edited, block
from support import run

ARROW = "  ->  "


def rows(table: str) -> list[list[str]]:
    """Return the input and the result of each row. A row goes on over indented lines."""
    text = re.sub(r"\n +->  ", ARROW, textwrap.dedent(table).strip())
    return [line.split(ARROW) for line in re.sub(r"\n +", " ", text).splitlines()]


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

    def keys(self, *words: str, place: str = "") -> str:
        """Return the keys of the instances of x_y.a, or why they are not known."""
        ran = run(self.path(place), "order", "-json", *words)
        if ran.status:
            return " ".join(ran.err.split())
        found = json.loads(ran.out)["instances"]["x_y.a"]
        if found is None:
            told = " ".join(run(self.path(place), "why", "x_y.a", *words).out.split())
            return re.search(r"It needs (.*?)\. x_y", told)[1]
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
    WORDS = {"has an error|is broken, so": "error", "may be a secret": "secret",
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
