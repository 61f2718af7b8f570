"""The law for every text of a plan that "why" gets: cut at any line, the answer only gets weaker.

1. A cause is one of the whole plan, or is a doubt, or says no more than the lines that are left.
2. An answer says which lines would help.
"""
import json
import re

from logs.pasting import excerpts_of
from support import InStack, unwrapped, write

MOST_LINES = 80
DOUBT = r" may | if what it names has a change|or an earlier one"
PART_OF_A_CAUSE = r"is no longer in the configuration|is read only during the apply|The elements of \S+ shift|gets the values of"


def sentences_in(answer):
    causes = json.loads(answer.out or "{}").get("causes", ())
    return {line.replace(',"..."', "") for cause in causes for line in cause["text"].splitlines()}


def is_in_the_lines(sentence, excerpt):
    """Return whether a sentence only repeats an old and a new value that an excerpt shows."""
    values = re.search(r": (.+) is now (.+?)(, from \S+)? \(", sentence)
    sides = [re.findall(r"[\w.-]+", each) for each in values.groups()[:2]] if values else [[]]
    return all(words and all(word in excerpt for word in words) for words in sides)


class CutAtEachLine(InStack):
    """Tries the law whenever a spec asks why of a plan in a file."""

    def run_main(self, *words):
        ran = super().run_main(*words)
        plans = [word for word in words if word.startswith("-plan=") and word != "-plan=-"]
        if words[0] == "why" and plans and ran.status == 0:
            with open(self.path(plans[0].removeprefix("-plan=")), encoding="utf-8", errors="replace") as file:
                self.try_excerpts(file.read(), plans[0], [word for word in words if word.startswith("-since")])
        return ran

    def try_excerpts(self, text, plan, more):
        if not re.search(r"(?m)^ *# \S+ (will|must) be ", text):
            return
        run = super().run_main
        whole = sentences_in(run("why", "-json", plan, *more))
        for excerpt in excerpts_of(text, MOST_LINES):
            write(self.directory, "excerpt.txt", excerpt)
            ran = run("why", "-json", "-plan=excerpt.txt", *more)
            claims = [each for each in sentences_in(ran) - whole
                      if not (re.search(f"{DOUBT}|{PART_OF_A_CAUSE}", each) or is_in_the_lines(each, excerpt))]
            self.assertEqual([], claims, excerpt)
            if "Plan:" not in excerpt:
                self.assertRegex(unwrapped(ran.err), "Pass all of it, from|Use the text of a plan", excerpt)
