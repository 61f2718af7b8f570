"""Reading a directory: which files count, the JSON syntax, blocks and their names, overrides, and where errors point."""
import os
import unittest
from decimal import Decimal
from typing import Any

from native import Stacks, drawing, nodes, plain
from support import config, data, write

import main


class Checked(Stacks):

    def errors(self, content: Any, *parts: str, **others: Any) -> list[str]:
        """Return the errors of ``validate`` on main.tf.json and others: "main.tf.json:2 Invalid JSON"."""
        write(self.directory, "main.tf.json", content)
        for name, text in others.items():
            write(self.directory, name.replace("_tf_json", ".tf.json"), text)
        ran = self.run_main("validate")
        self.assertEqual(1 if "Error: " in ran.err else 0, ran.status)
        for part in parts:
            self.assertIn(part, " ".join(ran.err.split()))
        found = main.re.findall(r"^Error: (.*)\n(?:\n  with .*)?(?:\n\n?  on (\S+) line (\d+):)?", ran.err, main.re.MULTILINE)
        return [f"{file}:{line} {summary}" if file else summary for summary, file, line in found]


class Numbers(unittest.TestCase):

    def test_whole_numbers_are_integers_whatever_their_spelling(self) -> None:
        found = main.exact_json("[1, 1.0, 1e3, 10E-1, 123456789012345678901234567890]")
        self.assertEqual([(type(n), n) for n in found], [
            (int, 1), (int, 1), (int, 1000), (int, 1), (int, 123456789012345678901234567890)])

    def test_fractions_are_exact_decimals(self) -> None:
        self.assertEqual(main.exact_json("[1.50, 0.1, 1e-7]"), [Decimal("1.5"), Decimal("0.1"), Decimal("1E-7")])

    def test_both_spellings_read_the_same_numbers(self) -> None:
        texts = ["0", "-5", "1.50", "1e3", "2E-3", "123456789012345678901234567890"]
        lines = "\n".join(f"x{n} = {text}" for n, text in enumerate(texts))
        body = main.read_native(f"locals {{\n{lines}\n}}", "x.tf")["locals"][0]
        self.assertEqual(main.exact_json(f"[{', '.join(texts)}]"), list(body.values()))

    def test_more_than_4300_digits_are_read(self) -> None:
        self.assertEqual(main.exact_json("1" * 5000).adjusted(), 4999)


class Strings(unittest.TestCase):

    def test_a_bad_byte_becomes_the_replacement_character(self) -> None:
        found = config(b'{"locals": {"x": "a\xe2\x82b"}}')
        self.assertIn(found.blocks["local.x"].body["x"], ("a\ufffdb", "a\ufffd\ufffdb"))


class JsonMistakes(Checked):
    """One error for one mistake, on the line to mend, with what would be right where people slip."""

    CASES = [
        ('{"a": 1,\n}', 1, "Invalid JSON", "one comma too many"),
        ('{"a": "b\nc"}', 1, "Invalid JSON", "a line break. Write \\n instead"),
        ('{"a": "b\r\nc"}', 1, "Invalid JSON", "a line break. Write \\n instead"),
        ('{"a": "b\tc"}', 1, "Invalid JSON", "a tab. Write \\t instead"),
        ('{"a": "b\x1bc"}', 1, "Invalid JSON", "a control character. Write \\u001b instead"),
        ('{"a": "b', 1, "Invalid JSON", "Unterminated string."),
        ("[1,\n2,\n]", 2, "Invalid JSON", "one comma too many"),
        ('{"a": 1\n"b": 2}', 2, "Invalid JSON", "','"),
        ('{"a":\n}', 1, "Invalid JSON", "A value is missing"),
        ("{'a': 1}", 1, "Invalid JSON", "JSON strings need double quotes"),
        ("{\n// c\n}", 2, "Invalid JSON", 'JSON does not allow comments. Remove the comment'),
        ('{"a": local.x}', 1, "Invalid JSON", 'Write a reference inside a string: "${...}"'),
        *((f'{{\n"a": "${{{call}}}"\n}}', 2, "Invalid JSON", "Put a backslash before each inner quote")
          for call in ('upper("a")', 'join(",", var.a)', 'join("/", var.a)', 'f({}, "")')),
        ('{"a": NaN}', 1, "Invalid JSON", "NaN"),
        ('{"NaN": "NaN",\n"a": NaN}', 2, "Invalid JSON", "NaN"),
        ('{\n"a": "b}', 2, "Invalid JSON", "Unterminated string"),
        ('{\n"a": {\n"b": 1}', 1, 'Unclosed "{"', 'Add the missing "}"'),
        ('{\n"a": [\n1', 2, 'Unclosed "["', 'Add the missing "]"'),
        ("{}\n{}", 2, "Invalid JSON", ""),
        ("", 1, "Invalid JSON", ""),
        ("\ufeff{}", 1, "Invalid JSON", "byte order mark"),
        ('{"a": 1e999999999}', 1, "Invalid JSON", "has more than 100000 digits"),
    ]

    def test_each_has_its_line_and_its_advice(self) -> None:
        for text, line, summary, advice in self.CASES:
            with self.subTest(text):
                self.assertEqual([f"main.tf.json:{line} {summary}"], self.errors(text, advice))

    def test_nesting_has_a_limit(self) -> None:
        self.assertEqual([], self.errors('{"locals": {"x": ' + "[" * 300 + "]" * 300 + "}}"))
        self.assertEqual(["main.tf.json:1 Nested too deeply"],
                         self.errors('{"locals": {"x": ' + "[" * 100_000 + "]" * 100_000 + "}}"))

    def test_utf_16_is_refused(self) -> None:
        self.assertEqual(["main.tf.json:1 The file is UTF-16"], self.errors("{}".encode("utf-16")))

    def test_every_broken_file_is_reported(self) -> None:
        self.assertEqual(['main.tf.json:1 Unclosed "{"', "x.tf.json:1 Invalid JSON", 'y.tf.json:3 Invalid local name "1"'],
                         self.errors("{", x_tf_json="[1,]", y_tf_json={"locals": {"1": 1}}))


class Files(Checked):

    def test_names_that_the_real_tools_ignore_are_ignored(self) -> None:
        for name in (".x.tf", "x.tf~", "#x.tf#", "x.TF", "x.json", "x.tftest.hcl", "x.tfvars", ".x.tf.json", "x.tf.json~"):
            write(self.directory, name, "broken")
        os.mkdir(self.path("dir.tf"))
        write(self.directory, "#y.tf", plain("y"))
        self.assertEqual("y", nodes(self.done("graph")))

    def test_a_link_is_a_file_and_a_dangling_one_an_error(self) -> None:
        write(self.directory, "elsewhere", plain("x"))
        os.symlink("elsewhere", self.path("x.tf"))
        self.assertEqual("x", nodes(self.done("graph")))
        os.symlink("nowhere", self.path("y.tf"))
        self.assertIn("y.tf: no such file or directory", self.refused("validate"))

    def test_what_can_be_said_without_a_file_that_cannot_be_read_is_said(self) -> None:
        self.root(plain("a") + """
resource "terraform_data" "b" { input = [terraform_data.a.id, terraform_data.elsewhere.id] }
""")
        for name, text in (("broken.tf", "resource {"), ("broken.tf.json", "{")):
            write(self.directory, name, text)
            for command in ("graph", "order"):
                ran = self.run_main(command)
                self.assertEqual(1, ran.status)
                self.assertIn("terraform_data.b", ran.out)
                self.assertIn(name, ran.err)
                self.assertNotIn("elsewhere", ran.err)  # it may well be declared in the file that is broken
            os.remove(self.path(name))

    def test_a_fifo_is_named_and_never_opened(self) -> None:
        self.root(plain("a"))
        os.mkfifo(self.path("pipe.tf"))
        ran = self.run_main("graph")
        self.assertEqual((1, "a"), (ran.status, nodes(ran.out)))
        self.assertIn("pipe.tf", ran.err)

    def test_a_directory_without_files_says_so(self) -> None:
        for command in ("validate", "order", "graph", "plan", "apply"):
            ran = self.run_main(command)
            self.assertEqual((1, ""), (ran.status, ran.out))
            self.assertIn("Error: No configuration files", ran.err)

    def test_texts_can_stand_in_for_files(self) -> None:
        found = main.load_config(".", {"": {"b.tf": "locals {\n  x = 1\n}", "override.tf.json": '{"locals": {"x": 2}}'}})
        self.assertEqual({"x": 2}, found.blocks["local.x"].body)


class JsonBlocks(Checked):

    def test_arrays_are_flattened_at_every_level(self) -> None:
        found = config([{"resource": [{"terraform_data": [{"a": [{"input": 1}]}, {"b": {}}]}]}, {"locals": [{"x": 1}]}])
        self.assertEqual(["terraform_data.a", "terraform_data.b", "local.x"], list(found.blocks))

    def test_null_and_an_empty_array_are_no_block(self) -> None:
        self.assertEqual(["terraform_data.c"], list(config(data(a=None, b=[], c=[{}])).blocks))

    def test_a_comment_may_stand_anywhere_but_under_labels(self) -> None:
        self.assertEqual([], self.errors('{"//": 1, "//": 2, "locals": {"//": 1}, "output": {"o": {"//": 1, "value": 1}}}'))
        self.assertEqual([], self.errors(data(a={"//": "${terraform_data.zzz.id}"})))

    def test_repeated_blocks_all_count(self) -> None:
        found = config('{"locals": {"a": 1}, "locals": {"b": 1}, '
                       '"resource": {"terraform_data": {"a": {}}, "terraform_data": {"b": {}}}}')
        self.assertEqual({"local.a", "local.b", "terraform_data.a", "terraform_data.b"}, set(found.blocks))

    def test_a_repeated_argument_is_refused(self) -> None:
        self.assertEqual(["main.tf.json:3 Duplicate argument"], self.errors(
            '{"resource": {"terraform_data": {"a": {\n  "input": 1,\n  "input": 2}}}}'))

    def test_a_missing_level_is_named(self) -> None:
        self.assertEqual(["main.tf.json:3 Expected a block"], self.errors(
            {"output": {"o": "v"}}, '{"output": {"o": {"value": VALUE}}}'))
        for value in ({}, [], None):
            self.assertEqual(["main.tf.json:2 Expected a block"], self.errors({"resource": value}))

    def test_references_stand_in_templates_and_bare_only_where_addresses_do(self) -> None:
        write(self.directory, "main.tf.json", data(
            a={}, b={}, c={}, d={"input": "terraform_data.a"},
            x={"input": ["${terraform_data.a.id}"], "depends_on": ["terraform_data.b"],
               "lifecycle": {"replace_triggered_by": ["terraform_data.c"]}}))
        self.assertEqual("x>a b c", drawing(self.done("graph")))


class Names(Checked):
    """Both spellings end in the same blocks, so one of them shows each rule."""

    def wrong(self, text: str, *parts: str, **others: str) -> list[str]:
        """Return the errors of a main.tf."""
        for name, other in others.items():
            write(self.directory, f"{name}.tf", other)
        write(self.directory, "main.tf", text)
        return self.errors({}, *parts)

    def test_a_name_stands_for_one_block(self) -> None:
        self.files({"x/main.tf": ""})
        for kind in ('resource "terraform_data" "x"', 'data "terraform_remote_state" "x"', 'variable "x"',
                     'output "x"', 'module "x"',
                     'provider "x"'):
            with self.subTest(kind):
                body = 'value = 1' if "output" in kind else 'source = "./x"' if "module" in kind else 'backend = "local"'
                body = body if kind.split()[0] in ("output", "module", "data") else ""
                found = self.wrong(f"{kind} {{ {body} }}\n{kind} {{ {body} }}\n", "is already declared at main.tf:1")
                self.assertEqual(1, len(found))
                self.assertRegex(found[0], "main.tf:2 Duplicate")
        self.assertEqual(1, len(self.wrong("locals { x = 1 }", "main.tf:1", other="locals { x = 2 }")))

    def test_names_are_unicode_identifiers_with_dashes(self) -> None:
        names = ("a-b", "_a", "\u00e9", "\u65e5\u672c", "true", "1a", "-a", "a b", "a.b", "", "${x}")
        accepted = [name for name in names if not self.errors(data(**{name: {}}))]
        self.assertEqual(["a-b", "_a", "\u00e9", "\u65e5\u672c", "true"], accepted)

    def test_an_unknown_block_or_type_gets_a_hint(self) -> None:
        self.wrong("resources {}", 'Did you mean "resource"?')
        self.assertEqual(1, len(self.wrong('resource "terraform_dat" "x" {}')))

    def test_an_output_needs_a_value(self) -> None:
        self.assertEqual(1, len(self.wrong('output "o" {\n  description = "d"\n}', '"value"')))

    def test_terraform_blocks_hold_what_they_may(self) -> None:
        fine = """terraform {
  required_version = ">= 1.0"
  required_providers {
    cloud = { source = "example/cloud", version = "~> 2.0" }
  }
  backend "s3" { bucket = "b" }
}"""
        self.assertEqual([], self.wrong(fine))
        self.assertEqual(1,
                         len(self.wrong(fine.replace("required_version", "required_versions"),
                                        'Did you mean "required_version"?')))


class Overrides(Stacks):

    BASE = """
locals { x = 1 }
output "o" {
  value     = 1
  sensitive = true
}
resource "terraform_data" "a" {
  input            = { k = 1 }
  triggers_replace = 1
  lifecycle { prevent_destroy = true }
}
"""

    def load(self, text: str) -> main.Config:
        """Return the configuration with this override.tf."""
        self.files({"main.tf": self.BASE, "override.tf": text})
        return main.load_config(self.directory)

    def test_each_given_argument_replaces_the_earlier_one_whole(self) -> None:
        found = self.load("""
locals { x = 2 }
output "o" { value = 2 }
resource "terraform_data" "a" {
  input = { l = 2 }
  lifecycle { create_before_destroy = true }
}
""")
        resource = found.blocks["terraform_data.a"]
        self.assertEqual(({"x": 2}, {"value": 2, "sensitive": True}),
                         (found.blocks["local.x"].body, found.blocks["output.o"].body))
        self.assertEqual(({"l": 2}, 1), (resource.body["input"], resource.body["triggers_replace"]))
        self.assertEqual({"prevent_destroy": True, "create_before_destroy": True}, main.settings_of(resource.body, "lifecycle"))
        self.assertEqual(["override.tf", "main.tf"],
                         [main.spot_inside(resource, (name,)).file for name in ("input", "triggers_replace")])

    def test_what_is_not_there_cannot_be_overridden(self) -> None:
        found = self.load('locals { y = 1 }\noutput "p" { value = 1 }\nresource "terraform_data" "b" {}')
        self.assertEqual(["Nothing to override: local.y", "Nothing to override: output.p",
                          "Nothing to override: terraform_data.b"],
                         [problem.summary for problem in found.problems])

    def test_a_default_provider_is_always_there(self) -> None:
        self.assertEqual([], self.load('provider "cloud" { region = "x" }').problems)

    def test_depends_on_cannot_be_overridden(self) -> None:
        found = self.load('resource "terraform_data" "a" { depends_on = [] }')
        self.assertEqual(["Unsupported override"], [problem.summary for problem in found.problems])

    def test_only_two_forms_of_names_override(self) -> None:
        self.assertEqual(["override.tf", "x_override.tofu", "override.tf.json", "x_override.tofu.json"], [
            name for name in ("override.tf", "x_override.tofu", "override.tf.json", "x_override.tofu.json", "override_x.tf",
                              "Override.tf", "xoverride.tf") if main.is_override(name)])


class MixedSpellings(Checked):
    """A native file with a JSON override, and the other way round."""

    def test_each_lifecycle_setting_keeps_its_place(self) -> None:
        write(self.directory, "a.tf", 'resource "terraform_data" "a" {\n  lifecycle {\n    ignore_changes = [inptu]\n  }\n}')
        override = data(a={"lifecycle": {"create_before_destroy": "perhaps"}})
        self.assertEqual(["a.tf:3 Unsupported attribute", "o_override.tf.json:6 Unsuitable value"],
                         self.errors({}, o_override_tf_json=override))

    def test_addresses_may_stand_in_a_native_override_of_json(self) -> None:
        write(self.directory, "override.tf", 'resource "terraform_data" "a" {\n  lifecycle {\n'
              '    replace_triggered_by = [terraform_data.b]\n  }\n}')
        self.assertEqual([], self.errors(data(a={"input": 1}, b={})))


class Places(unittest.TestCase):

    TEXT = '{"locals": {\n\t"x": [1,\r\n  {"k": "v"}\n]}}'

    def place(self, *path: Any) -> main.Place:
        """Return the place of what a path leads to in the text."""
        block = main.Block("", "file", main.read_json(self.TEXT), main.Spot("a.json"))
        spot = main.spot_inside(block, path)
        found: main.Place = main.placed([main.Diagnostic("x", spot=spot)], {"a.json": self.TEXT})[0].place
        return found

    def test_a_spot_becomes_line_column_source_and_byte(self) -> None:
        self.assertEqual(main.Place("a.json", 3, 4, '  {"k": "v"}', 24), self.place("locals", "x", 1, "k"))

    def test_what_is_missing_is_missing_at_the_closing_brace(self) -> None:
        self.assertEqual(("a.json", 4, 2), self.place("locals", "}")[:3])

    def test_diagnostics_come_once_sorted_by_file_and_line(self) -> None:
        spots = [main.Spot("b"), main.Spot("a", 25), main.Spot("a", 1), main.Spot("a", 1)]
        found = main.placed([main.Diagnostic("x", spot=spot) for spot in spots], {"a": self.TEXT, "b": "[1]"})
        self.assertEqual([("a", 1), ("a", 3), ("b", 1)], [item.place[:2] for item in found if item.place])
