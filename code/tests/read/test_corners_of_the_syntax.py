"""A file means what it means to OpenTofu. Each value here is what OpenTofu 1.11.5 gives."""
import json

from native import Stacks, block

from read.marked_errors import Typos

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
