"""The evaluator: what an expression is worth, where our knowledge ends, and what it may read.

The assume functions of OpenTofu 1.13 return their first argument, or fail.
"""
import os
import random

from native import Committed, Stacks, block
from support import main

import random_expressions


class Valued(Stacks):

    def value(self, code, more=""):
        """Return a value as JSON, or "late" if it is unknown until apply, or "open" if it is not in the files."""
        self.root(f'{random_expressions.SCOPE}variable "x" {{}}\n{more}\noutput "o" {{\n  value = {code}\n}}\n')
        root = main.root_instance(main.load_config(self.directory))
        found = root.value_of(root.config.blocks["output.o"])
        if isinstance(found, main.Unknown):
            return "late" if found.origin.resource else "open"
        return main.shown_text(found, most=200)

    def check(self, table, more=""):
        """Compare each line of the form "EXPRESSION  ->  VALUE"."""
        for code, expected in (line.strip().split("  ->  ") for line in table.strip().splitlines()):
            self.assertEqual(expected, self.value(code, more), code)


class KnownValues(Valued):

    def test_operators_convert_and_bind_as_in_the_language(self):
        self.check("""
            1 + "2" * 3 - -9 % 4  ->  8
            [9 / 2, ceil(10 / 3), 1 == "1", !false && 2 > 1]  ->  [4.5,4,false,true]
            false ? {}.a : false ? 1 : true ? 2 : "x"  ->  "2"
            [var.empty == [], true ? 1 : var.none]  ->  [false,"1"]""")

    def test_loops_splats_and_directives(self):
        self.check("""
            { for k, v in { b = 1, a = 1 } : v => k... }  ->  {"1":["a","b"]}
            [[{ a = [1] }, { a = [2] }][*].a[0], [{ a = [1] }, { a = [2] }].*.a[0], null[*]]  ->  [[1,2],[1],[]]
            "%{ for x in toset([2, 1]) ~} ${x} %{~ endfor }!"  ->  "12!"
            """)

    def test_a_type_converts_and_fills_in_optional_attributes(self):
        self.check('var.rules  ->  {"a":{"port":80,"tags":null},"b":{"port":443,"tags":["x","y"]}}')

    def test_a_line_break_makes_a_call_only_where_it_ends_no_member(self):
        self.assertEqual('[2,{"a":1,"b":3}]', self.value('[for x in [1] : [max\n(1, 2), {\na = x\n("b") = 3\n}]][0]'))

    def test_white_space_is_trimmed_before_a_margin_is_taken_off(self):
        self.assertEqual(r'"  b\n"', self.value("<<-T\n  %{ if true ~}\n  b\n  %{ endif ~}\n  T"))
        self.assertEqual('"abc"', self.value(r'"a \n ${~ "b" ~} \n c"'))

    def test_functions(self):
        self.check(r"""
            format("%s-%02d", "web", 7)  ->  "web-07"
            replace("ab-12", "/([[:alpha:]]+)-(\\d+)$/", "$2$1")  ->  "12ab"
            cidrsubnets("10.0.0.0/8", 8, 4)  ->  ["10.0.0.0/16","10.16.0.0/12"]
            yamldecode("a:\n- b: on # c\n  d: [1, 'x']\ne: |\n  t\n")  ->  {"a":[{"b":true,"d":[1,"x"]}],"e":"t\n"}
            csvdecode("a,b\n1,\"x,y\"\n")  ->  [{"a":"1","b":"x,y"}]
            matchkeys(["i", "j", "k"], ["a", "b", "a"], ["a"])  ->  ["i","k"]
            zipmap(["a", "b", "a"], [1, 2, 3])  ->  {"a":3,"b":2}
            try(var.rules.c.port, tonumber("x"), 5)  ->  5""")


class UnknownValues(Valued):

    def test_collections_and_strings_can_be_partly_known(self):
        self.check("""
            [length([local.u, var.x]), keys({ a = local.u }), "a-${local.u}" == "", var.x && false]  ->  [2,["a"],false,false]
            length(toset([local.u, "a"]))  ->  late
            tomap({ a = { t = null }, b = { t = [1] } })  ->  open
            try([local.u], [])  ->  late""")

    def test_our_own_ignorance_never_makes_try_fall_back(self):
        for code in ("var.x.a", "uuid()", 'yamldecode("? a")', 'file("/elsewhere")', "length([var.x.a])", "tostring(1 / 0)"):
            self.assertEqual(["open", "open"], [self.value(f"try({code}, 1)"), self.value(f"can({code})")], code)

    def test_what_comes_from_a_secret_is_one(self):
        self.check("""
            upper("a${var.s}")  ->  (sensitive value)
            { (var.s) = 1 }  ->  (sensitive value)
            can(regex("z", var.s))  ->  (sensitive value)
            merge({ a = var.s }, { b = 1 })  ->  {"a":(sensitive value),"b":1}""",
                   'variable "s" {\n  default = "k"\n  sensitive = true\n}')

    def test_random_expressions_parse_and_end_in_a_value_or_a_clear_error(self):
        for seed in range(400):
            tree = main.template_tree(f"${{{random_expressions.expression(random.Random(seed))}}}")
            try:
                main.Evaluator().compute(tree)
            except main.InvalidValue as error:
                self.assertTrue(error.diagnostics[0].detail)


class ReadingFiles(Valued):

    def test_files_of_the_stack_are_read(self):
        self.check('try(file("absent"), 1)  ->  1')
        self.files({"d/a.txt": "${n + 1}!", "d/e/b.txt": ""})
        self.check('[fileset("d", "**/*.txt"), templatefile("d/a.txt", { n = 1 })]  ->  [["a.txt","e/b.txt"],"2!"]')

    def test_pipes_and_files_elsewhere_are_not(self):
        os.mkfifo(self.path("pipe"))
        os.symlink(os.path.abspath(__file__), self.path("link"))
        self.check('file("pipe")  ->  open\nfile("link")  ->  open')


class Limits(Valued):

    def chain(self, form, length):
        return 'locals {\n  l0 = "1"\n' + "".join(
            f"  l{n + 1} = {form.replace('@', f'local.l{n}')}\n" for n in range(length)) + "}"

    def test_a_chain_of_locals_may_be_longer_than_pythons_stack_is_deep(self):
        self.assertEqual("1501", self.value("local.l1500", self.chain("@ + 1", 1500)))

    def test_values_that_double_end_as_not_known(self):
        for form in ('"${@}${@}"', "[@, @]"):
            self.assertEqual("open", self.value("jsonencode(local.l60)", self.chain(form, 60)))

    def test_a_pattern_that_would_backtrack_is_not_tried(self):
        self.assertEqual("open", self.value(f'can(regex("(a+)+$", "{"a" * 50}b"))'))

    def test_modules_that_double_are_refused_with_the_limit(self):
        calls = 'module "a" {{ source = "{0}" }}\nmodule "b" {{ source = "{0}" }}\n'
        self.root(calls.format("./m0"), m30="", **{f"m{n}": calls.format(f"../m{n + 1}") for n in range(30)})
        self.assertIn("The limit is 150,000 blocks", self.refused("order"))


class AnAssumption(Committed):
    USER = block("aws_sqs_queue.a", "policy = jsonencode(local.a)")

    def setUp(self):
        super().setUp()
        self.commit({"main.tf": block("locals", "a = 0") + self.USER})

    def is_valid(self, expression):
        return not self.reviewed({"main.tf": block("locals", f"a = {expression}") + self.USER})[0]

    def test_that_holds_is_valid(self):
        for expression in ('assumenotnull("")', 'assumestringprefix("ab", "a")', "assumelistlength([1, 2], 2, 2)",
                           'assumesetlengthmax(["a", "a"], 1)', "assumemaplengthmin({ a = 1 }, 1)", "assumeequal(1, 1)"):
            self.assertTrue(self.is_valid(expression), expression)

    def test_that_fails_is_an_error(self):
        for expression in ("assumenotnull(null)", 'assumestringprefix("ab", "b")', "assumelistlength([1], 2, 3)",
                           'assumesetlengthmin(["a", "a"], 2)', "assumemaplengthmax({ a = 1 }, 0)", "assumeequal(1)"):
            self.assertFalse(self.is_valid(expression), expression)
