"""Layout changes no value and no reference. Else a commit that only formats would replace objects.

One seed draws the tokens of an expression, and another what stands between them: the indentation,
spaces and alignment that "tofu fmt" changes, and comments. The text of a string is never layout.
"""
import random
import unittest

import main

SEEDS = range(60)
LAYOUTS = range(4)
DEPTH = 3
SCOPE = 'locals {\n  s = "s"\n  o = { x = "ox" }\n  l = ["a", "b"]\n}\n'
COMMENTS = ("c", "}", "${", '"', "<<-E", "~}", "for x in y", "local.unused")
WORDS = ("#cloud-config", "a: b", "- x", "{{~ y ~}}", "$${z}", "// text", "}")
KEYS = ("k", "a-b", "true", "01", "1.50", '"q"', '"${local.s}x"', "(local.s)")


class Plain:
    """Puts one space between tokens, and no indentation before them."""

    def space(self):
        """Return what stands between two tokens of one line."""
        return " "

    def indentation(self):
        return ""

    def line_break(self):
        return "\n" + self.indentation()

    def line(self, *tokens):
        return tokens[0] + "".join(self.space() + token for token in tokens[1:])


class Spaced(Plain):
    """Indents and aligns at random."""

    def __init__(self, seed):
        self.random = random.Random(seed)

    def space(self):
        return self.random.choice((" ", " ", "     ", "\t"))

    def indentation(self):
        return " " * self.random.randrange(9)


class Commented(Spaced):
    """Adds comments that look like code."""

    def space(self):
        return self.random.choice((super().space(), f" /* {self.random.choice(COMMENTS)} */ "))

    def line_break(self):
        start = self.random.choice((" #", " //", "\n#"))
        return f"{start} {self.random.choice(COMMENTS)}{super().line_break()}"


class Writer:
    """Draws an expression whose value is a string. The layout has no say in what is drawn."""

    def __init__(self, seed, layout):
        self.random = random.Random(seed)
        self.layout = layout
        self.line = layout.line

    def file(self):
        value = self.random.choice((self.heredoc, self.object, self.loop, self.string))(DEPTH)
        return f'{SCOPE}output "v" {{{self.layout.line_break()}{self.line("value", "=", value)}\n}}\n'

    def string(self, depth):
        forms = (self.leaf, self.quoted, self.encoded, self.conditional, self.trimmed)
        return self.random.choice(forms if depth > 0 else forms[:1])(depth - 1)

    def bracketed(self, opening, closing, *lines):
        return opening + "".join(self.layout.line_break() + line for line in (*lines, closing))

    def leaf(self, depth):
        return self.line(*self.random.choice((['"t"'], ["local.s"], ["local", ".o", ".", "x"], ["local.l", "[", "1", "]"])))

    def quoted(self, depth):
        return '"a ' + self.line("${", self.string(depth), "}") + ' b"'

    def encoded(self, depth):
        return self.line("jsonencode", "(", self.random.choice((self.object, self.loop))(depth), ")")

    def conditional(self, depth):
        return self.bracketed("(", ")", self.line(self.leaf(0), "==", '"s"', "?"),
                              self.line(self.string(depth), ":"), self.string(depth))

    def trimmed(self, depth):
        return f"chomp({self.heredoc(depth)}{self.layout.line_break()})"

    def object(self, depth):
        return self.bracketed("{", "}", *(self.line(key, self.random.choice("=:"), self.string(depth))
                                          for key in self.random.sample(KEYS, 2)))

    def loop(self, depth):
        head = self.line("for", *self.random.choice((["v"], ["k", ",", "v"])), "in", "local.l", ":")
        result = self.line("[", "v", ",", self.string(depth), "]")
        condition = self.line("if", "v", "!=", '"a"')
        if self.random.randrange(2):
            return self.bracketed("[", "]", head, result, condition)
        return self.bracketed("{", "}", head, self.line("v", "=>", result), condition)

    def heredoc(self, depth):
        """Return one with its last line break, as nothing may follow the end mark."""
        mark = f"END{DEPTH - depth}"
        margin = " " * self.random.randrange(2, 7)
        lines = [margin + " " * self.random.randrange(3) + self.heredoc_line(depth) for _ in range(3)]
        return "\n".join([f"<<-{mark}", *lines, self.layout.indentation() + mark, ""])

    def heredoc_line(self, depth):
        word = self.random.choice(WORDS)
        opening, closing = self.random.choice(("${", "${", "${~")), self.random.choice(("}", "}", "~}"))
        form = self.random.randrange(4)
        if form == 0:
            return word
        if form == 1:
            head = self.bracketed("%{", "}", self.line("for", "w", "in", "local.l"))
            return f"{head}{word}${{w}}{self.line('%{', 'endfor', '}')}"
        return f"{word} {self.bracketed(opening, closing, self.string(depth - 1))}"


def outline(written):
    """Return a value as the reader has parsed it, without any text or place of its source."""
    if isinstance(written, dict):
        return [(outline(key), outline(value)) for key, value in written.items()]
    if isinstance(written, list):
        return [outline(each) for each in written]
    return [(node.kind, node.value.whole if isinstance(node.value, main.Reference) else node.value, len(node.parts))
            for node in main.nodes_in(main.tree_of(written))]


def reading(text):
    body = main.parsed_file(text, "main.tf")
    for problem in main.expression_problems(body):
        raise problem
    return outline(body)


class LayoutChangesNoValueOrReference(unittest.TestCase):

    def compare_with_plain(self, layout):
        for seed in SEEDS:
            plain = Writer(seed, Plain()).file()
            expected = reading(plain)
            for number in LAYOUTS:
                text = Writer(seed, layout(f"{seed} {number}")).file()
                self.assertTrue(expected == reading(text), f"Seed {seed} is read in two ways:\n{plain}\n{text}")

    def test_indentation_spaces_and_alignment_change_nothing(self):
        self.compare_with_plain(Spaced)

    def test_comments_change_nothing(self):
        self.compare_with_plain(Commented)

    def test_the_comparison_sees_another_value_or_reference(self):
        values = ("local.s", "local.o", "<<-E\n  a\n  b\n  E", "<<-E\n  a\n   b\n  E", "{ 01 = 1 }", '{ "01" = 1 }')
        readings = {repr(reading(f"locals {{\n  v = {value}\n}}\n")) for value in values}
        self.assertEqual(len(values), len(readings))
