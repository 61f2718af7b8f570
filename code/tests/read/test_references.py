"""Templates and references: escapes, the steps of a traversal, undeclared names, and what `plan` computes itself."""
import unittest
from typing import Any

from native import Stacks, plain

import main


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
