"""Expects the only error of a file at the place that a "§" marks."""
import json

from native import Stacks, block

OTHER_TYPE = block("aws_vpc.other")


class Marked(Stacks):

    def error(self, text, file="main.tf", beside=OTHER_TYPE):
        """Return the only error of a file, which has to be at the mark."""
        self.files({file: text.replace("§", ""), "other.tf": beside})
        errors = [each for each in json.loads(self.run_main("validate", "-json").out)["diagnostics"]
                  if each["severity"] == "error"]
        before = text.partition("§")[0].split("\n")
        self.assertEqual([(file, len(before), len(before[-1]) + 1)], [
            (each["range"]["filename"], each["range"]["start"]["line"], each["range"]["start"]["column"])
            for each in errors], text)
        return errors[0]


class Typos(Marked):

    def check(self, rows, file="main.tf", around=str):
        for text, words in rows.items():
            with self.subTest(text):
                error = self.error(around(text), file)
                self.assertIn(words, f"{error['summary']}. {error['detail']}")

    def in_a_block(self, rows):
        self.check(rows, around=lambda text: block("x_y.a", text))
