"""Files as editors, wrappers and other programs save them, and what leaves the program for others to read.

Encodings, paths and code that other systems and languages write differently.
"""
import gzip
import io
import json
import ntpath
import os
import posixpath
import re
import shlex
import subprocess
import unittest
import zipfile
from typing import Any
from unittest import mock

from native import Stacks, block
from support import FIXTURES, InStack, main, run, unwrapped, write

STACK = 'resource "terraform_data" "a" {\n  input = "K\u00f6ln"\n}\n'
PLAN = {"format_version": "1.2", "planned_values": {}, "resource_changes": [
    {"address": "a_b.c", "provider_name": "example/a", "change": {"actions": ["create"], "before": None, "after": {}}}]}


class Configurations(InStack):
    """Another encoding is named with its cure, and an invisible character with its place."""

    def said(self, content: Any, name: str = "main.tf") -> str:
        """Return the error on a file."""
        write(self.directory, name, content)
        return " ".join(self.refused("validate").split())

    def test_one_byte_order_mark_and_windows_line_ends_are_fine(self) -> None:
        write(self.directory, "main.tf", "\ufeff" + STACK.replace("\n", "\r\n"))
        self.done("validate")

    def test_utf_16(self) -> None:
        for encoding in ("utf-16", "utf-16-le", "utf-16-be"):
            self.assertIn("Error: The file is UTF-16 on main.tf line 1: 1: resource", self.said(STACK.encode(encoding)))

    def test_the_byte_of_another_code_page(self) -> None:
        self.assertIn("on main.tf line 2: 2: input =", self.said(STACK.encode("cp1252")))
        self.assertIn("0xf6", self.said(STACK.encode("cp1252")))

    def test_old_mac_line_ends(self) -> None:
        self.assertIn("Old Mac line endings", self.said(STACK.replace("\n", "\r")))

    def test_invisible_characters_in_code(self) -> None:
        for sign, name in (("\u00a0", "no-break space (U+00A0)"), ("\u200b", "zero width space (U+200B)"),
                           ("\ufeff", "zero width no-break space (U+FEFF)")):
            self.assertIn(f"on main.tf line 2: 2: {sign}".replace("\u00a0", "").rstrip(), self.said(
                STACK.replace("  input", f"{sign} input")).replace("\u00a0", ""))
            self.assertIn(name, self.said(STACK.replace("  input", f"{sign} input")))

    def test_but_not_in_texts_and_comments(self) -> None:
        write(self.directory, "main.tf", f'locals {{ # \u00a0\n  a = "\u200b"\n  b = <<EOT\n\u00a0"\nEOT\n}} // \u200b\n{STACK}')
        self.done("validate")


class Plans(InStack):
    """A plan is taken out of what surrounds it; whatever else is given gets its name."""

    def order(self, content: Any) -> str:
        """Return the waves of a plan in a file."""
        write(self.directory, "plan", content)
        return self.done("order", "-plan=plan").split("\n")[0]

    def test_lines_around_it_prefixes_and_packing_do_not_matter(self) -> None:
        text = json.dumps(PLAN)
        for content in (f"[command]/bin/terraform show -json x\n{text}\n::debug::done\n", f"[/live/shop] {text}\n",
                        f"make[1]: Entering directory\n{json.dumps(PLAN, indent=2)}\n", text.encode("utf-16"),
                        b"\xef\xbb\xbf" + text.encode(), gzip.compress(text.encode())):
            self.assertEqual(self.order(content), "wave 1: a_b.c")

    def test_a_plan_file_in_an_archive(self) -> None:
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            archive.write(FIXTURES / "release" / "new-domain.tfplan", "out/new-domain.tfplan")
        self.assertEqual(self.order(packed.getvalue()), "wave 1: aws_acm_certificate.site (destroy)")

    def test_two_plans_are_too_many(self) -> None:
        write(self.directory, "plan", json.dumps(PLAN) + "\n" + json.dumps(PLAN).replace("a_b", "a_c"))
        self.assertIn("plan holds 2 plans", self.refused("order", "-plan=plan"))

    def test_anything_else_is_named_with_the_command_that_makes_a_plan(self) -> None:
        for content, name in (
                ("", "an empty file"), ("\nTerraform will perform the following actions:\n", "a piece of a plan"),
                ('{"@level":"info","@message":"Plan: 1 to add"}', "a JSON log without a plan"),
                ('{"version": 4, "terraform_version": "1.5.0", "serial": 1, "lineage": "x"}', "a state"),
                ('{"remote_plan_format":1,"run_id":"run-x","hostname":"example.com"}', "a cloud plan"),
                ("a_b.c: Creating...\n", "the log of an apply"), ("hello", "of unknown type")):
            with self.subTest(name):
                write(self.directory, "plan", content)
                error = " ".join(self.refused("order", "-plan=plan").split())
                self.assertIn(name, error)
                self.assertIn("terraform show -json plan.out > plan.json", error)


def number(value: int) -> bytes:
    """Return a number as protocol buffers pack it."""
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + number(value >> 7)


def field(key: int, value: Any) -> bytes:
    """Return a field: a number, or bytes with their length."""
    if isinstance(value, int):
        return number(key << 3) + number(value)
    return number(key << 3 | 2) + number(len(value)) + value


class PlansOfOtherReleases(unittest.TestCase):
    def planned(self, change: bytes, action: int, tool: str = "terraform") -> Any:
        """Return the only change of a plan file with these fields."""
        packed = field(3, change + field(8, b"p") + field(9, field(1, action) if action else b""))
        plan = main.read_plan_members({"tfplan": packed, "tfstate": b'{"resources": []}',
                                       ".terraform.lock.hcl": f'# maintained by "{tool} init".'.encode()})
        return plan.changes[0]

    def test_terraform_1_0_has_addresses_in_parts(self) -> None:
        parts = field(1, b"module.m") + field(3, b"a_b") + field(4, b"c") + field(5, b"k")
        self.assertEqual(self.planned(parts, 1).name, 'module.m.a_b.c["k"]')
        self.assertEqual(self.planned(field(2, 1) + field(3, b"a_b") + field(4, b"c") + field(6, 7), 2).name, "data.a_b.c[7]")

    def test_opentofu_opens_what_terraform_forgets(self) -> None:
        self.assertEqual(self.planned(field(13, b"a_b.c"), 9).action.value, "create, forget")
        self.assertEqual(self.planned(field(13, b"a_b.c"), 9, "tofu").action.value, "no-op")
        self.assertEqual(self.planned(field(13, b"a_b.c"), 10, "tofu").action.value, "forget, create")


class States(InStack):
    """What another tool wrote is read, and written back."""

    def test_a_provider_in_each_instance_and_a_deprecated_output(self) -> None:
        self.stack({"terraform_data": {"a": {}}}, output={"old": {"value": 1, "deprecated": "use new"}})
        entry = {"mode": "managed", "type": "cloud_lamp", "name": "l", "instances": [
            {"index_key": "x", "provider": 'provider["example/cloud"].b["x"]', "attributes": {"id": "1"}}]}
        write(self.directory, "terraform.tfstate", {
            "version": 4, "serial": 1, "lineage": "l", "resources": [entry],
            "outputs": {"old": {"value": 1, "type": "number", "deprecated": "use new"}}})
        self.done("order", "-destroy")
        self.done("apply")
        self.assertIn(entry, self.state()["resources"])
        self.assertEqual(self.state()["outputs"]["old"]["deprecated"], "use new")


class ForOthers(InStack):
    """What leaves the program is right for its reader."""

    def test_a_terminal_gets_no_control_characters_of_a_file_or_log(self) -> None:
        write(self.directory, "main.tf", 'resource "a_b" "c" {\n  x = \x1b]0;title\x07 y\n}\n')
        self.assertIn("\\x1b]0;title\\x07", self.refused("validate"))
        write(self.directory, "main.tf", "")
        write(self.directory, "log", 'a_b.c["\x1b]0;title\x07 \x08"]: Creating...\n')
        ran = self.run_main("timings", "log")
        self.assertEqual([], [sign for sign in ran.out + ran.err if not sign.isprintable() and sign != "\n"])

    def test_mermaid_takes_any_key_also_in_a_module_path(self) -> None:
        drawn = main.render_mermaid(main.Drawn({'module.m["a"].x_y.z["<b>"]': set()}))
        self.assertIn('subgraph "module.m[#34;a#34;]"', drawn)
        self.assertIn('["x_y.z[#34;#60;b#62;#34;]"]', drawn)

    def test_a_diagram_beyond_githubs_limit_says_so(self) -> None:
        write(self.directory, "main.tf", "".join(
            f'resource "a_b" "r{i}" {{\n  needs = [{", ".join(f"a_b.l{j}" for j in range(30))}]\n}}\n' for i in range(17))
            + "".join(f'resource "a_b" "l{j}" {{}}\n' for j in range(30)))
        self.assertIn("500 arrows", self.run_main("graph", "-format=mermaid").err)

    def test_sarif_has_paths_from_the_top_of_the_repository(self) -> None:
        subprocess.run(["git", "init", "-q", self.directory], check=True)
        os.makedirs(self.path("live/shop"))
        write(self.path("live/shop"), "main.tf", "resource \"a_b\" \"c\" {\n  d = a_b.d.id\n}\n"
                                                 "resource \"a_b\" \"d\" {\n  c = a_b.c.id\n}\n")
        run = json.loads(self.run_main("review", "-format=sarif", "live/shop").out)["runs"][0]
        place = run["results"][0]["locations"][0]["physicalLocation"]
        self.assertEqual(place["artifactLocation"]["uri"], "live/shop/main.tf")
        self.assertEqual({*run["tool"]["driver"]["rules"][0]}, {"id", "shortDescription", "fullDescription", "help"})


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
