"""fileset() gives the real names, or says that it does not know. Each value is OpenTofu 1.11.5's."""
import json
import os

from native import ROOT_MODULE, block
from tables import Checked, Values

TREE = """d/a.yaml d/b.yml d/.h.yaml d/_x.json d/v1 d/e/a.yaml d/.g/a.yaml d2/c.yaml
          pages/[id]/a.js pages/top.js""".split()


class InTree(Values):

    def setUp(self):
        super().setUp()
        self.files(dict.fromkeys([*TREE, "long/" + "a" * 200], "x"))


class APatternIsMatchedNameByName(InTree):

    def test_a_class_may_hold_any_sign(self):
        self.check(r"""
            fileset("d", "**/[^.]*.yaml")  ->  [".g/a.yaml","a.yaml","e/a.yaml"]
            fileset("d", "[^._]*")  ->  ["a.yaml","b.yml","v1"]
            fileset("d", "[^.]*/*")  ->  ["e/a.yaml"]
            fileset("d", "[._]*")  ->  [".h.yaml","_x.json"]
            fileset("d", "[u-z_-]*")  ->  ["_x.json","v1"]
            fileset("d", "[a,b].*")  ->  ["a.yaml","b.yml"]
            fileset("d", "v[0-9]")  ->  ["v1"]
            fileset("d", "[A-Z]*")  ->  []""")

    def test_the_directory_is_a_part_of_the_pattern(self):
        self.check(r"""
            fileset("d/**", "a.yaml")  ->  ["../.g/a.yaml","../a.yaml","../e/a.yaml"]
            fileset("d*", "c.*")  ->  ["../d2/c.yaml"]
            fileset("{d,d2}", "?.yaml")  ->  ["../d/a.yaml","../d2/c.yaml"]
            fileset("~", "*")  ->  []
            fileset("d/a.yaml", "")  ->  ["."]""")

    def test_dots_and_spare_slashes_go_before_anything_is_matched(self):
        self.check(r"""
            fileset("", "d//**//a.yaml/")  ->  ["d/.g/a.yaml","d/a.yaml","d/e/a.yaml"]
            fileset("d", "/./e/*")  ->  ["e/a.yaml"]
            fileset("none/../d", "v?")  ->  ["v1"]
            fileset("d", "../d*/?.yaml")  ->  ["../d2/c.yaml","a.yaml"]""")

    def test_forms_that_people_write_keep_their_answer(self):
        self.check(r"""
            fileset("d", "**/**/a.yaml")  ->  [".g/a.yaml","a.yaml","e/a.yaml"]
            fileset("d", "?.y{,a}ml")  ->  ["a.yaml","b.yml"]
            fileset("d2", "*.y{a,}ml")  ->  ["c.yaml"]
            fileset("d", "{v1, a.yaml}")  ->  ["v1"]
            fileset("d", "{v1,?.{yaml,yml}}")  ->  ["a.yaml","b.yml","v1"]
            fileset(".", "{pages,d}/**/*.js")  ->  ["pages/[id]/a.js","pages/top.js"]""")

    def test_from_the_root_a_name_is_the_whole_path_without_its_first_slash(self):
        found = json.dumps([self.path("d2/c.yaml")[1:]], ensure_ascii=False)
        self.check(f"""
            fileset("/", abspath("d2/*.yaml"))  ->  {found}
            fileset("/.", abspath("d2/c.yaml"))  ->  {found}
            fileset("/", substr(abspath("d2/*.yaml"), 1, -1))  ->  {found}""")

    def test_many_stars_take_no_time(self):
        self.check('fileset("long", "*a*a*a*a*a*a*a*a*a*a*b")  ->  []')

    def test_an_open_bracket_is_an_error(self):
        self.check(r"""
            try(fileset("d", "[a"), "fails")  ->  "fails"
            try(fileset("d", "{a,b"), "fails")  ->  "fails" """.rstrip())


class AnyOtherFormIsNotKnown(InTree):

    def test_a_rare_sign_is_never_literal_text(self):
        self.check(r"""
            fileset("d", "[!a]*")  ->  open
            fileset("d", "a\\.yaml")  ->  open
            fileset("d", "[z-a]*")  ->  open
            fileset("d", "[]")  ->  open
            fileset("d", "[{]a,b}")  ->  open
            fileset("d", "v1}")  ->  open
            fileset("d", "v1{}")  ->  open
            fileset("d", "v1***")  ->  open
            fileset("d", "{./v1,a}")  ->  open
            fileset("d", "{e/,x}/a.yaml")  ->  open""")

    def test_nor_is_a_result_on_which_the_real_tools_differ(self):
        self.check(r"""
            fileset("d", "?.y{a,}ml")  ->  open
            fileset("d2", "*.yaml{,.tpl}")  ->  open
            fileset("pages", "**/*.{js,css}")  ->  open""")

    def test_nor_one_that_needs_a_link_to_a_directory_or_a_broken_link(self):
        os.symlink("../d2", self.path("d/link"))
        os.symlink("none", self.path("d/broken.txt"))
        self.check(r"""
            fileset("d", "*/c.yaml")  ->  open
            fileset("d", "*.txt")  ->  open
            fileset("d", "e/*")  ->  ["e/a.yaml"]
            fileset("d", "link/*")  ->  ["link/c.yaml"]""")


class TheCheckSeesEachFileThatCanMatch(Checked):

    def verdict(self, call, **more):
        table = block("aws_dynamodb_table.a", f"for_each = {call}", "name = basename(each.key)")
        return self.answer({"db/main.tf": ROOT_MODULE + table, "data/a.yaml": "a", "data/b.yml": "«b¦»",
                            "db/tables/c.yaml": "c", **more})["verdict"]

    def test_deleting_one_is_a_loss(self):
        for call in ('fileset("../data", "{x,*.{yaml,yml}}")', 'fileset("../d*", "[^.]*ml")',
                     'fileset("../{data,x}", "*")', 'fileset("..", "*/../data//*/")'):
            self.assertEqual("fail", self.verdict(call), call)

    def test_or_a_risk_if_the_form_is_not_known(self):
        for pattern in ("[!a]*", "b\\\\.yml", "*.y{a,}ml"):
            self.assertEqual("risk", self.verdict(f'fileset("../data", "{pattern}")'), pattern)

    def test_a_name_keeps_its_way_through_the_parent(self):
        self.assertEqual("fail", self.verdict('fileset(".", "«¦../*/»tables/*")'))

    def test_except_in_a_function_of_terragrunt_which_knows_its_directory(self):
        unit = 'inputs = { names = fileset(".", "«¦../*/»tables/*") }'
        self.assertEqual("pass", self.answer({
            "db/main.tf": block('variable "names"') + block("aws_dynamodb_table.a", "for_each = toset(var.names)"),
            "db/terragrunt.hcl": unit, "db/tables/c.yaml": "c"})["verdict"])
