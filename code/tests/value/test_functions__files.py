"""Stacks that are driven by data files: YAML as people write it, and where "not known" ends.

fileset() gives the real names, or says that it does not know. Each value is OpenTofu 1.11.5's.
"""
import json
import os
import unittest
from unittest import mock

from native import ROOT_MODULE, Edited, Stacks, block
from support import main

from tables import Checked, Values


def decoded(text):
    """Return a YAML document as compact JSON, or what is wrong with it."""
    try:
        return main.shown_text(main.YamlReader(text).document(), most=999)
    except main.BrokenData as error:
        return f"{'broken' if error.is_sure else 'not read'} at line {error.line}"


class Yaml(unittest.TestCase):
    """The results are those of OpenTofu 1.11.5. A list after "<<" follows go-cty-yaml 1.2.0."""

    def check(self, table):
        self.assertEqual(table, {text: decoded(text) for text in table})

    def test_text_may_be_wrapped_folded_or_kept(self):
        self.check({
            "a: one\n  two\n\n  three\nb: x": r'{"a":"one two\nthree","b":"x"}',
            "- 'it''s\n  so'\n- \"a\\\n  b\\ c\\t\"": r'''["it's so","ab c\t"]''',
            "a: >\n  one\n  two\n\n  three\n    deep\n": r'{"a":"one two\nthree\n  deep\n"}',
            "- |\n  a\n\n- |-\n  b\n- |+\n  c\n\n- |2\n    d\n- |\n  e": r'["a\n","b","c\n\n","  d\n","e"]',
            "a: |-\n  12\nb: |\n   \nc: 1": '{"a":"12","b":null,"c":1}',
            "\ufeff---\r\na: b # c\r\n...\r\n": '{"a":"b"}'})

    def test_blanks_at_the_end_of_a_line_go_unless_they_are_escaped(self):
        self.check({
            '- "one\\   \n  two"': '["one  two"]',
            '- "x\\ \\  \t\n\n  y"': r'["x  \ny"]',
            '- "x\\\\\\   \n  y"': r'["x\\  y"]',
            '- "x\\\\   \n  y"': r'["x\\ y"]',
            "- 'x\\   \n  y'\n- x\\   \n  y": r'["x\\ y","x\\ y"]'})

    def test_collections_may_be_indented_or_in_brackets(self):
        self.check({
            "a:\n- b\n- - c\n-\nd:": '{"a":["b",["c"],null],"d":null}',
            'a: [\n  b, # c\n  {"d":1, e: , f: [x y]},\n]': '{"a":["b",{"d":1,"e":null,"f":["x y"]}]}',
            "on: 1\n80: 2": '{"true":1,"80":2}',
            "---": "null"})

    def test_an_alias_copies_and_the_later_key_of_a_merge_wins(self):
        self.check({
            "a: &x\n- 1\nb: *x\nc: [&y 2, *y]": '{"a":[1],"b":[1],"c":[2,2]}',
            "- &x {a: 1, b: 1}\n- a: 0\n  <<: *x\n  b: 2": '[{"a":1,"b":1},{"a":1,"b":2}]',
            "<<: [{a: 1}, {a: 2}]": '{"a":2}'})

    def test_a_scalar_that_we_cannot_decide_is_unknown_by_itself(self):
        self.check({
            "[., e2, 0x1f, 0o17, 0755, 1e3, 1.10, 1.2.3, No, ~, !!str 1]": '[".","e2",31,15,755,1000,1.1,"1.2.3",false,null,"1"]',
            "- 2024-02-29\n- 2024-01-02 03:04:05": '["2024-02-29T00:00:00Z","2024-01-02T03:04:05Z"]',
            '[a, 1_000, .inf, 2024-1-2, "\\e", !!int x]': '["a"' + ",(not known)" * 5 + "]"})

    def test_only_what_is_surely_broken_is_called_so(self):
        self.check({
            "a: 1\nb: c: d": "broken at line 2", "a:\n\tb: 1": "broken at line 2", "a: *none": "broken at line 1",
            "a:\n    b: 1\n  c: 2": "broken at line 3", "a: 1\n---\nb: 2": "broken at line 2", "a: [1": "broken at line 1",
            "# nothing": "broken at line 1", "<<: 1": "broken at line 1",
            "? a\n: b": "not read at line 1", "a: [\n b: c\n]": "not read at line 2", "{a}": "not read at line 1",
            "a: 1\nb: \x85": "not read at line 2", "1_0: a": "not read at line 1"})


class WhatYamldecodeRejectsIsNoKnownValue(unittest.TestCase):
    """OpenTofu 1.11.5 rejects each doubted text, and reads each other one."""

    def doubted_line(self, text):
        main.decode_foreign_yaml(text)  # a pipeline or a manifest may have all of these
        try:
            main.decode_yaml(text)
        except main.BrokenData as error:
            return None if error.is_sure else error.line
        return 0

    def check(self, table):
        self.assertEqual(table, {text: self.doubted_line(text) for text in table})

    def test_no_line_may_begin_with_a_tab(self):
        self.check({"a: b\n\t\nc: d": 2, "\t\na: b": 1, 'a: "b"\n  \t\n': 2, "a:\n  \t# c\n  b: c": 2,
                    "a: b # c\n  \t\n": 2, "a:\n  b: c\n  \t\n": 3, "a: b\n\t\n  c": 2, "a: [b\n\t]": 2,
                    "a: |\n  b\n\t\n": 3, "a: |\n  \tb\n": 2, "-\t\n  a": 1, "a\n...\n\t": 3})

    def test_except_behind_enough_spaces_below_an_unquoted_value_or_in_brackets_or_a_text(self):
        self.check(dict.fromkeys(["a: b\n \t\nc: d", "a:\n  b: c\n   \t# d\n", "a: b\n \t\n  c", "a: b\t\nc:\td",
                                  'a: [\n\t"b"\n\t]', "a: |\n  b\n  \t\n", 'a: "b\n\t\n c"', "a\n\t\n"], 0))

    def test_a_key_stands_on_one_line(self):
        self.check({'"a\n  b": c': 2, 'a: "b\n  c"': 0})

    def test_double_quotes_take_only_the_escapes_of_the_language(self):
        self.check({r'a: "b\.c"': 1, 'a: b\n"c\\/": d': 2, r'{"\/": 1}': 1, r'["\x4"]': 1, r'"\ud83d\ude00"': 1,
                    r'"\U00110000"': 1, r'a: "b\\.c \" \u00e9 \x41 \U0001F600"': 0, r"a: 'b\.c'": 0, r"a: b\.c": 0})


class AFileThatOnlyLooksReadable(Edited):

    def verdict(self, call, text):
        table = block("aws_dynamodb_table.a", f"for_each = try({call}, {{}})", "name = each.key")
        return self.answer({"main.tf": table, "t": text})["verdict"]

    def test_is_a_risk_where_try_would_fall_back(self):
        self.assertEqual(["risk", "pass"], [self.verdict('yamldecode(file("t"))', f'a: 1\n«¦b: "{each}"»')
                                            for each in (r"\.", r"\\.")])


class WhatDecidesInstances(Stacks):

    def keys(self, code, **files):
        self.files({"main.tf": block("data.x_y.z") + block("x_y.a", f"for_each = {code}"), **files})
        found = json.loads(self.done("order", "-json"))["instances"]["x_y.a"]
        return found and " ".join(str(main.read_address(each).key) for each in found)

    def told(self, code, **files):
        self.assertIsNone(self.keys(code, **files))
        return self.done("why", "x_y.a")

    def test_it_is_computed(self):
        for code, keys in {
            'toset([pathexpand("a//b")])': "a//b", 'toset([pathexpand("~/b")])': None,
            'toset([uuidv5("dns", "python.org")])': "886313e1-3b8a-5372-9b90-0c9aee199e5d",
            '{ for a in ["10.1.2.3", "10.0.0.0/7", "11.0.0.1"] : a => 1 if cidrcontains("10.0.0.0/8", a) }': "10.1.2.3",
            "{ for at, zone in slice(data.x_y.z.names, 1, 3) : at => zone }": "0 1",
            "{ for at, zone in slice([1], 0, data.x_y.z.n) : at => zone }": None,
            '{ for at, o in tolist(toset([{ p = 80 }, { p = 443 }])) : "${at}:${o.p}" => o }': "0:443 1:80",
            '{ for at, m in tolist(toset([tomap({ b = true }), tomap({ a = false })])) : "${at}${keys(m)[0]}" => 1 }': "0a 1b",
            'true ? { a = 1, b = ["x"] } : tomap({})': "a b", 'true ? { a = 1, b = ["x"] } : {}': None,
            'try(yamldecode("# empty"), { fallback = 1 })': "fallback", 'try(yamldecode("? a"), {})': None,
        }.items():
            with self.subTest(code):
                self.assertEqual(keys, self.keys(code))

    def test_not_known_ends_at_a_file_and_a_line(self):
        self.assertIn("line 2 of d, which is broken, so yamldecode()", self.told('yamldecode(file("d"))', d="a: 1\nb: c: d"))
        self.assertIn("line 2 of d, which is broken, so jsondecode()", self.told('jsondecode(file("d"))', d='{"a": 1,\n2}'))
        self.assertIn("It needs a value at main.tf:4, which", self.told('toset(["a${1 / 0}"])'))
        self.assertIn("It needs uuid() at main.tf:4, which", self.told("toset([uuid()])"))

    def test_aliases_count_against_the_size_of_a_value(self):
        text = "k0: &k0 x\n" + "".join(f"k{n + 1}: &k{n + 1} [*k{n}, *k{n}]\n" for n in range(60))
        self.assertIn("is too large", self.told('yamldecode(file("d"))', d=text))

    def test_a_bug_of_ours_is_not_taken_for_an_unknown_value(self):
        with mock.patch("main.negated", side_effect=TypeError), self.assertRaises(main.Bug):
            self.keys("!true ? {} : {}")

    def test_an_argument_called_enabled_is_not_the_switch_of_its_block(self):
        self.root(block("x_y.a", "count = x_y.b.enabled ? 1 : 0")
                  + block("x_y.b", "enabled = false", block("lifecycle", "enabled = true")))
        self.assertEqual({"x_y.a": [], "x_y.b": ["x_y.b"]}, json.loads(self.done("order", "-json"))["instances"])

    def test_a_source_without_configuration_opens_no_directory_to_file(self):
        self.files({"outside/name": "private", "repo/m.tf": block('module "m"', 'source = "../outside"')})
        self.directory = self.path("repo")
        self.assertIsNone(self.keys('toset([file("../outside/name")])'))


class AnEditedDataFile(Edited):
    STACK = block("aws_s3_bucket.each", 'for_each = yamldecode(file("all.yaml"))')

    def test_a_key_that_leaves_it_is_destroyed(self):
        self.assertEqual('delete each["b"]', self.forecast({"main.tf": self.STACK, "all.yaml": "a: 1\n«b: 2¦»"}))

    def test_one_that_the_edit_breaks_is_called_broken(self):
        self.assertIn("line 1 of all.yaml, which is broken", self.left_out({"main.tf": self.STACK, "all.yaml": "a: 1«¦: 2»"}))


class SecondInputsOfTheRaceRules(Stacks):

    def needs(self, *blocks):
        self.root("".join(blocks))
        return [each["needs"] for each in json.loads(self.run_main("review", "-json").out)["findings"]]

    def test_a_type_needs_the_api_with_the_longest_name(self):
        self.assertEqual(["google_project_service.bigqueryconnection"], self.needs(block("google_bigquery_connection.c"), *(
            block(f"google_project_service.{api}", f'service = "{api}.googleapis.com"')
            for api in ("bigquery", "bigqueryconnection"))))

    def test_nodes_need_the_role_of_their_identity(self):
        self.assertEqual(["google_project_iam_member.m"], self.needs(
            block("google_service_account.a"),
            block("google_project_iam_member.m", 'role = "roles/container.defaultNodeServiceAccount"',
                  "member = google_service_account.a.member"),
            block("google_container_node_pool.p", block("node_config", "service_account = google_service_account.a.email"))))

    def test_the_name_of_a_bucket_may_stand_in_its_domain(self):
        self.assertEqual(["aws_s3_bucket.b"], self.needs(
            block("aws_s3_bucket.b", 'bucket = "visits"'),
            block("aws_cloudfront_distribution.d", block("logging_config", 'bucket = "visits.s3.amazonaws.com"'))))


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
