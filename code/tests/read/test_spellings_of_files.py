"""Encodings, paths and code that other systems and languages write differently."""
import ntpath
import posixpath
import re
import shlex
from unittest import mock

from native import Stacks, block
from support import main, run, unwrapped

PLACE = block('variable "place"') + block('output "place"', "value = var.place")


class AFileOfValuesIsUtf8(Stacks):

    def test_another_encoding_is_refused(self):
        for name, data, words in (("terraform.tfvars", 'place = "Café"\n'.encode("cp1252"), ()),
                                  ("a.auto.tfvars", 'place = <<END\nМосква\nEND\n'.encode("cp1251"), ()),
                                  ("live.tfvars", 'place = { "東京" = 1 }\n'.encode("shift_jis"), ("-var-file=live.tfvars",)),
                                  ("terraform.tfvars", 'place = "Café"\n'.encode("utf-16"), ())):
            with self.subTest(data):
                self.setUp()
                self.files({"main.tf": PLACE, name: data})
                refusal = self.refused("apply", *words)
                self.assertIn("as UTF-8", unwrapped(refusal))
                self.assertIn(name, refusal)

    def test_utf_8_is_read_and_a_comment_may_hold_any_bytes(self):
        line = 'place = "Café"\n'
        for data in (line.encode(), line.encode("utf-8-sig"), "# Grüße\n".encode("cp1252") + line.encode()):
            with self.subTest(data):
                self.files({"main.tf": PLACE, "terraform.tfvars": data})
                self.assertIn('"Café"', self.done("plan"))


class TheDirectoryOfAPath(Stacks):
    """The answers are those of Go's filepath.Dir, with slashes. No file is touched."""

    EVERYWHERE = {"": ".", ".": ".", "/.": "/", "/": "/", "/foo": "/", "x/": "x", "abc": ".", "abc/def": "abc",
                  "a/b/.x": "a/b", "a/b/c.": "a/b", "a/b/c.x": "a/b"}

    def agree(self, system, table):
        with mock.patch("os.path", system), mock.patch("os.sep", system.sep):
            found = {path: main.on_typed_path(main.directory_name, path) for path in table}
        self.assertEqual(found, table)

    def test_windows_keeps_a_drive_and_its_root(self):
        self.agree(ntpath, {"c:": "c:.", "c:.": "c:.", "c:\\": "c:/", r"c:\a": "c:/", r"c:\a\b": "c:/a", r"c:a\b": "c:a",
                            r"c:a\b\c": "c:a/b", "c:/": "c:/", "c:/a": "c:/", "c:/a/b": "c:/a"})

    def test_windows_keeps_a_network_share(self):
        self.agree(ntpath, {r"\\host\share": "//host/share", "\\\\host\\share\\": "//host/share/",
                            r"\\host\share\a": "//host/share/", r"\\host\share\a\b": "//host/share/a",
                            "//host/share": "//host/share", "//host/share/a/b": "//host/share/a"})

    def test_other_paths_are_alike_on_all_systems(self):
        self.agree(ntpath, self.EVERYWHERE)
        self.agree(posixpath, self.EVERYWHERE)

    def test_other_systems_know_no_drive_and_no_share(self):
        self.agree(posixpath, {"////": "/", "//host/share/a": "/host/share", "c:/a": "c:", r"c:\a\b": "."})


class APrintedCommandQuotesItsPaths(Stacks):

    def test_the_advised_apply_names_the_directory_and_the_plan(self):
        for folder, name in (("my stack", "next"), ("app", "next plan"), ("ann's", "a&b"), ("app", "next")):
            with self.subTest(folder, name=name):
                self.files({f"{folder}/main.tf": block("terraform_data.a")})
                command = run(self.path(folder), "plan", f"-out={name}").out.partition("To carry it out: ")[2]
                self.assertEqual(shlex.split(command), ["minigraph", f"-chdir={self.path(folder)}", "apply", name])

    def test_the_directory_to_try(self):
        self.files({"my stack/main.tf": block("terraform_data.a")})
        ran = self.run_main("plan")
        self.assertIn(shlex.quote(f"-chdir={self.path('my stack')}"), unwrapped(ran.out + ran.err))

    def test_the_file_of_values_to_choose(self):
        for name in ("my values.tfvars", "live.tfvars"):
            with self.subTest(name):
                self.setUp()
                self.files({"main.tf": block('variable "n"') + block("terraform_data.a", "count = var.n"), name: "n = 1\n"})
                ran = self.run_main("order")
                self.assertIn(f" {shlex.quote(f'-var-file={name}')}", unwrapped(ran.out + ran.err))

    def test_the_plan_to_turn_into_json(self):
        self.files({"main.tf": block("terraform_data.a"), "my plan": {"encryption_version": "v0", "encrypted_data": "AAAA"}})
        [command] = re.findall(r"tofu show -json (.*) > plan.json", self.refused("review", "-plan=my plan"))
        self.assertRegex(shlex.split(command)[-1], "my plan$")


class QuotesAreAdvisedOnlyForText(Stacks):

    def advises_quotes(self, value):
        self.root(block("terraform_data.a", f"input = {value}"))
        return bool(re.search("(?i)in (double )?quotes", unwrapped(self.refused("validate"))))

    def test_code_of_another_language_gets_none(self):
        values = ("not var.on", "not true", "true and false",
                  "var.a and var.b", "local.a or local.b", "1 if var.on else 2", "var.a is null",
                  "aws_vpc.a.id if true", "each.key in local.names", "terraform.workspace is prod")
        self.assertEqual([*filter(self.advises_quotes, values)], [])

    def test_a_text_still_does(self):
        values = ("hello world", "./modules/net", "Managed by the shop team", "10.0.0.0/16", "black and white")
        self.assertEqual([*filter(self.advises_quotes, values)], [*values])
