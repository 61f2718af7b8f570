"""Templates and references: escapes, the steps of a traversal, undeclared names, and what `plan` computes itself.

A file means what it means to OpenTofu. Each value here is what OpenTofu 1.11.5 gives.
Layout changes no value and no reference. Else a commit that only formats would replace objects.

One seed draws the tokens of an expression, and another what stands between them: the indentation,
spaces and alignment that "tofu fmt" changes, and comments. The text of a string is never layout.
"""
import json
import random
import unittest
from typing import Any

from native import Stacks, block, plain
from read.marked_errors import Typos
from support import main


class Templates(unittest.TestCase):

    def test_parts_are_texts_references_and_directives(self) -> None:
        self.assertEqual([("lit", "a ${x} "), ("ref", "local.x"), ("lit", "!"), ("directive", "if local.y"), ("lit", "b"),
                          ("directive", "endif")], main.template_parts("a $${x} ${ local.x }!%{ if local.y }b%{ endif }"))

    def test_text_without_templates_is_one_part(self) -> None:
        for text in ("", "$5", "100%", "$ {a}", "{{x}}", "#{x}", "$(x)", "}"):
            self.assertEqual([("lit", text)], main.template_parts(text))

    def test_of_several_dollars_before_a_brace_one_goes_and_nothing_opens(self) -> None:
        self.assertEqual(["${a}", "$${a}", "$$${a}", "%{a}", "%%{a}"],
                         [main.template_parts(text)[0][1] for text in ("$${a}", "$$${a}", "$$$${a}", "%%{a}", "%%%{a}")])

    def test_the_end_is_found_through_quotes_braces_and_comments(self) -> None:
        for code in ('"}"', '{ a = "}" }', '"${"}"}"', 'f("\\"}")', "local.x /* } */", "[{}]", '"$${"'):
            with self.subTest(code):
                self.assertEqual([("ref", code), ("lit", " "), ("ref", "local.x")],
                                 main.template_parts(f"${{{code}}} ${{local.x}}"))

    def test_a_tilde_trims_white_space(self) -> None:
        self.assertEqual([("lit", "a "), ("trimming", "local.x")], main.template_parts("a ${~ local.x ~}"))
        self.assertEqual(("a", main.parse_reference("local.x")), main.parse_template("a ${~ local.x}"))
        self.assertNotIn(None, main.parse_template("${local.x} {~}"))


class Traversals(unittest.TestCase):

    def steps(self, text: str) -> Any:
        """Return the address and the steps behind it."""
        reference = main.parse_reference(text)
        return reference.target, *reference.steps

    def test_steps_are_names_and_indexes(self) -> None:
        self.assertEqual(("terraform_data.a", "output", "a b", 0, "c", 1, "d"),
                         self.steps('terraform_data.a.output["a b"][0].c.1.d'))

    def test_white_space_may_stand_around_dots_and_in_brackets(self) -> None:
        self.assertEqual(("local.x", 0, "k"), self.steps('local\n . x [ 0 ]\t[ "k" ]'))

    def test_each_kind_of_address_has_its_length(self) -> None:
        for text, expected in (
                ("local.a-b.c", ("local.a-b", "c")), ("var.x", ("var.x",)), ("module.m.o.x", ("module.m", "o", "x")),
                ("data.t.n.id", ("data.t.n", "id")), ("ephemeral.t.n.id", ("ephemeral.t.n", "id")),
                ("resource.t.n.id", ("t.n", "id")), ("path.module", ("", "module")), ("each.value.id", ("", "value", "id"))):
            self.assertEqual(expected, self.steps(text))


class WhatPlanComputes(unittest.TestCase):
    """Plain references; the rest is None, and `plan` refuses it by name."""

    def test_plain_references(self) -> None:
        for text in ("${local.x}", "${ local.x }", "${terraform_data.a.output[0]}", '${local.x["k"].0}', "${path.module}",
                     "${terraform.workspace}", "${(local.x)}"):
            self.assertIsInstance(main.parse_template(text)[0], main.Reference, text)

    def test_everything_else(self) -> None:
        for code in ("upper(local.x)", "local.x + 1", "local.x ? 1 : 2", "[for x in local.l : x]", "local.x[*].y",
                     "local.x.*.y", "local.x[local.i]", "5", "true", "null", "-local.x", "!local.x", "local.x == 1"):
            self.assertEqual((None,), main.parse_template(f"${{{code}}}"), code)
        self.assertEqual((None,), main.parse_template("%{ if true }x%{ endif }"))


class Undeclared(Stacks):

    DECLARED = plain("a") + """
resource "terraform_data" "many" { count = 2 }
resource "terraform_data" "each" { for_each = toset(["k"]) }
locals {
  release = 2
}
variable "region" { default = 1 }
"""

    def errors(self, expression: str, kind: str = "output", name: str = "value") -> list[str]:
        """Return the errors, each in one line, of a block that uses an expression."""
        label = {"resource": '"terraform_data" "x"', "output": '"x"'}.get(kind, "")
        self.root(f"{self.DECLARED}{kind} {label} {{\n  {name} = {expression}\n}}\n")
        return [" ".join(text.split()) for text in self.run_main("validate").err.split("Error: ")[1:]]

    def test_declared_names_are_right(self) -> None:
        for expression in ("local.release", "var.region", "terraform_data.a", "terraform_data.a.output.k",
                           "terraform_data.many[0].id",
                           'terraform_data.each["k"].id', "terraform_data.many[*].id", "terraform_data.many", "path.module",
                           "path.root", "path.cwd", "terraform.workspace", "[for x in [1] : x]"):
            self.assertEqual([], self.errors(expression), expression)

    def test_the_others_are_refused_with_their_line_and_what_would_be_right(self) -> None:
        for expression, found, advice in (
                ("local.relaese", "undeclared local.relaese", 'Did you mean "local.release"?'),
                ("var.regoin", "undeclared var.regoin", 'Did you mean "var.region"?'),
                ("terraform_data.b.id", "undeclared terraform_data.b", 'Did you mean "terraform_data.a"?'),
                ("data.x.y.id", "undeclared data.x.y", ""),
                ("module.m.o", "undeclared module.m", ""),
                ("locals.release", "undeclared locals.release", "local.NAME"),
                ("vars.region", "undeclared vars.region", "var.NAME"),
                ("output.x", "undeclared output.x", "cannot refer to its own outputs"),
                ("env.HOME", "undeclared env.HOME", "The environment cannot be read"),
                ("HOME", "Invalid reference", "TYPE.NAME"),
                ("data.x", "Invalid reference", ""),
                ("path.home", 'Invalid "path" reference', "path.module or path.root or path.cwd"),
                ("self.id", 'Invalid "self" reference', "postconditions"),
                ("each.key", 'Invalid "each" reference', "for_each"),
                ("count.index", 'Invalid "count" reference', "sets count"),
                ("terraform_data.many.id", "Missing instance key", "such as terraform_data.many[0]"),
                ("terraform_data.a[0].id", "Unexpected instance key", "has no count or for_each")):
            with self.subTest(expression):
                errors = self.errors(expression)
                self.assertEqual(1, len(errors), errors)
                self.assertIn(found, errors[0])
                self.assertIn(f"on main.tf line 10: 10: value = {expression}", errors[0])
                self.assertIn(advice, errors[0])

    def test_nothing_may_use_its_own_value(self) -> None:
        self.assertIn("Self-reference", self.errors("terraform_data.x.id", "resource", "input")[0])
        self.assertIn("Self-reference", self.errors("local.x", "locals", "x")[0])

    def test_depends_on_takes_whole_objects_without_braces(self) -> None:
        for written, advice in (("[terraform_data.a]", ""), ("[local.release, var.region]", ""), ("[]", ""),
                                ("terraform_data.a", "depends_on must be a list of addresses"),
                                ('["x y"]', "depends_on must be a list of addresses"),
                                ("[terraform_data.a.id]", "not attributes. Write terraform_data.a"),
                                ("[1]", "depends_on must be a list of addresses"),
                                ("[terraform_data.b]", "undeclared terraform_data.b")):
            with self.subTest(written):
                errors = self.errors(written, "resource", "depends_on")
                self.assertEqual(bool(advice), bool(errors), errors)
                self.assertIn(advice, "".join(errors))


LOCALS = block("locals", 's = "s"', 'l = ["a", "b"]', "o = [{ x = 1 }, { x = 2 }]")


class Values(Stacks):

    def agree(self, rows):
        """Apply each expression both as a whole argument and inside a call, as those are read apart."""
        self.root(LOCALS + "".join(f'output "{form}{at}" {{\n  value = {start}{text}\n{end}\n}}\n' for at, text in enumerate(rows)
                                   for form, start, end in (("a", "", ""), ("b", "one([", "])"))))
        self.done("apply")
        found = json.loads(self.done("output", "-json"))
        for at, (text, value) in enumerate(rows.items()):
            self.assertEqual([value, value], [found[f"{form}{at}"]["value"] for form in "ab"], text)


class TheMarginOfAHeredoc(Values):

    def test_code_does_not_count(self):
        self.agree({"<<-E\n    a ${jsonencode({\n  x = 1\n})}\n    b\n    E": 'a {"x":1}\nb\n',
                    "<<-E\n  ${<<F\n    x\nF\n}\n  b\n  E": "    x\n\nb\n"})

    def test_a_line_that_begins_with_code_has_none(self):
        self.agree({"<<-E\n  a\n${local.s}\n  E": "  a\ns\n", "<<-E\n  a\n  ${~ local.s}\n  E": "  a\ns\n"})

    def test_a_tilde_trims_first(self):
        self.agree({"<<-E\n  a\n%{~ if true }\n  b\n%{~ endif }\n  E": "a\nb\n",
                    "<<-E\n  ${local.s ~}\n    b\n  c\n  E": "s    b\nc\n"})

    def test_a_tilde_in_plain_text_is_no_marker(self):
        self.agree({"<<-E\n  {{~ x ~}}\n  b ~}\n  c\n  E": "{{~ x ~}}\nb ~}\nc\n"})


class AnEscape(Values, Typos):

    def test_it_never_begins_code(self):
        self.agree({r'"\u0024{local.s}"': "${local.s}", r'"$\u007blocal.s}"': "${local.s}", r'"\u0024${local.s}"': "$s",
                    r'"\u0025{ if }$${a}"': "%{ if }${a}", r'"\u0025%{ if true }a%{ endif }"': "%a"})

    def test_a_trimmed_space_makes_none(self):
        self.agree({r'"a\n$ ${~local.s}"': "a\n$s", r'"a\n% %{~if true}y%{endif}"': "a\n%y"})

    def test_it_has_to_be_a_character(self):
        self.in_a_block({r'v = "§\ud83d\ude00"': "no character", r'v = "§\U00110000"': "no character"})


class AComment(Values):

    def test_it_may_stand_in_the_head_of_a_for(self):
        self.agree({"[for /* c */ k, /* c */ v # c\n in /* c */ local.l : v if /* c */ true]": ["a", "b"],
                    '"%{ for /* c */ x in local.l }${x}%{ /* c */ endfor /* c */ }"': "ab", "[for x in[1] : x if(true)]": [1]})

    def test_it_may_stand_between_the_steps_of_a_reference(self):
        self.agree({"local. /* c */ s": "s", "(local # c\n .l[ // c\n 1 ])": "b", "local.o[* /* c */].x": [1, 2],
                    "local.o./* c */*./* c */x": [1, 2], 'core :: upper /* c */ ("a")': "A"})

    def test_it_may_hold_bytes_that_are_not_utf_8_which_a_string_may_not(self):
        for text, status in ((b"# Gr\xf6\xdfe\n/* \xe9 */", 0), (b'# \xe9\nlocals { a = "\xe9" }', 1)):
            with open(self.path("main.tf"), "wb") as file:
                file.write(text + b"\nlocals { b = 1 }\n")
            self.assertEqual(status, self.run_main("validate").status)


class ANameOrANumber(Values, Typos):

    def test_a_name_may_have_combining_marks(self):
        for name in ("\u0928\u093e\u092e", "\u0e0a\u0e37\u0e48\u0e2d", "col\u00b7lecci\u00f3"):
            self.root(block("locals", f"{name} = 1") + block('output "v"', f"value = max(local.{name}, 0)"))
            self.assertIn("v = 1", self.done("apply"))
            self.done("destroy")

    def test_a_constant_takes_no_steps_as_a_name_would(self):
        self.agree({"try(true[0], 1)": 1, "try(null.a, 2)": 2, "1.e3": 1000, "max([1, 2]...)": 2})

    def test_a_number_has_one_dot(self):
        self.in_a_block({"v = §10.0.0.0/16": "in quotes", "v = [§1.2.3]": "Invalid number literal",
                         "v = [[1]]§.0.0": "[0][1]"})


class AKey(Values, Typos):

    def test_only_a_bare_name_is_its_own_text(self):
        self.agree({"{ s = 1, true = 2, null = 3, a-b = 4 }": {"s": 1, "true": 2, "null": 3, "a-b": 4},
                    '{ 01 = "a", "02" = "b", 1.50 = "c", 1e2 = "d", -1 = "e" }':
                        {"1": "a", "02": "b", "1.5": "c", "100": "d", "-1": "e"},
                    '{ (local.s) = 1, "${local.s}x" = 2, ("$${a}") = 3, upper("a") = 4 }': {"s": 1, "sx": 2, "${a}": 3, "A": 4},
                    '{ true ? "a" : "b" : 1, 3 == 3 = 2, "c" /* c */ = 3, d /* c */ = 4 }': {"a": 1, "true": 2, "c": 3, "d": 4}})

    def test_one_with_dots_is_ambiguous(self):
        self.in_a_block({"v = { a = 1, §path.root = 1 }": "Write (path.root) in parentheses",
                         "v = merge({ §path.root : 1 })": "Ambiguous", "v = [{\n a = {\n  §path.root = 1\n }\n}]": "Ambiguous"})

    def test_that_is_an_error_only_where_it_is_evaluated(self):
        self.agree({"try({ local.s = 1 }, 2)": 2, "[for x in [] : { x.a = 1 }]": [], "can({ local.s = 1 })": False})
        self.root(block('output "v"', "value = [for x in [{ a = 1 }] : { x.a = 1 }]"))
        self.assertIn("Ambiguous attribute key", self.run_main("plan").err)

    def test_in_a_default_only_quotes_help(self):
        self.root(block('variable "v"', "default = { a.b = 1 }"))
        self.assertIn("Put the key a.b in quotes.", self.run_main("validate").err)

    def test_providers_may_have_one(self):
        self.root(block('provider "aws"', 'alias = "e"')
                  + block('module "m"', 'source = "./m"', "providers = { aws.main = aws.e }"),
                  m=block("terraform", block("required_providers", "aws = { configuration_aliases = [aws.main] }")))
        self.done("validate")

    def test_the_first_cannot_be_for(self):
        self.in_a_block({"v = { for §= 1 }": "in quotes"})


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
