"""A file means what it means to OpenTofu. Each value here is what OpenTofu 1.11.5 gives."""
from __future__ import annotations

import json

from native import Stacks, block

from .test_syntax_errors import Typos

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

    def test_it_has_to_be_a_character(self):
        self.in_a_block({r'v = "§\ud83d\ude00"': "no character", r'v = "§\U00110000"': "no character"})
