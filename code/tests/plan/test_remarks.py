"""apply never asks, so the plan says what its reader needs: one comment line under the heading."""
import json
import re
from unittest import mock

from engine import Engine, file, short, thing
from native import block
from support import main, unwrapped

CREATES_FIRST = block("lifecycle", "create_before_destroy = true")


def at(name, path, *lines):
    return block(f"local_file.{name}", f'filename = "{path}"', *lines)


class WithRemarks(Engine):

    def remarks(self, about, *words):
        """Return the remarks that have a word, each after its address."""
        found = re.findall(rf"(?m)^  # (\S+) .*\n(?:  # \(.*\n)*?  # \((.*{about}.*)\)", self.done(*words or ["plan"]))
        return [short(f"{address}: {remark}") for address, remark in found]

    def overwriting(self, *words):
        return [each.partition(":")[0].removeprefix("local_file.") for each in self.remarks("overwrites", *words)]


class ACreateThatOverwritesAFile(WithRemarks):

    def test_says_so_for_a_file_of_the_user(self):
        self.files({"a.txt": "notes", "b.txt": "notes"})
        self.root(file("a", '"other"') + file("b", "terraform_data.t.id") + file("fresh", '"x"') + thing("t"))
        self.assertEqual(["a", "b"], self.overwriting())

    def test_says_so_for_a_file_that_was_edited_by_hand(self):
        self.applied(file("a", '"one"'))
        self.files({"a.txt": "mine"})
        self.root(file("a", '"two"'))
        self.assertEqual((["a"], ["a"]), (self.overwriting(), self.overwriting("plan", "-refresh=false")))

    def test_says_so_for_a_file_that_is_only_forgotten(self):
        self.applied(file("a", '"one"'))
        self.root(block("removed", "from = local_file.a") + at("b", "a.txt", 'content = "two"'))
        self.assertEqual(["b"], self.overwriting())

    def test_says_so_in_a_saved_plan(self):
        self.applied(file("a", '"one"'))
        self.root(file("a", '"two"'))
        self.done("plan", "-out=p")
        self.assertEqual([], self.overwriting("show", "p"))
        self.files({"a.txt": "mine"})
        self.assertEqual(["a"], self.overwriting("show", "p"))

    def test_is_silent_if_the_bytes_are_equal(self):
        self.files({"a": "x", "b": "x", "c": "x", "d": "x", "from": "x"})
        self.root(at("a", "a", 'content = "x"') + at("b", "b", 'content_base64 = "eA=="') + at("c", "c", 'source = "from"')
                  + at("d", "d", 'content = sensitive("x")'))
        self.assertEqual([], self.overwriting())

    def test_does_not_trust_a_source_that_the_plan_writes(self):
        self.applied(file("a", '"one"'))
        self.files({"copy": "one"})
        self.root(file("a", '"two"') + at("b", "copy", "source = local_file.a.filename"))
        self.assertEqual(["b"], self.overwriting())

    def test_is_silent_if_the_plan_destroys_that_file(self):
        self.applied(file("a", '"one"') + file("b", '"one"', CREATES_FIRST) + file("c", '"one"'))
        self.root(file("a", '"two"') + file("b", '"two"', CREATES_FIRST) + at("renamed", "./c.txt", 'content = "two"'))
        self.assertEqual(([], []), (self.overwriting(), self.overwriting("plan", "-refresh=false")))

    def test_reads_no_huge_file_to_find_out(self):
        self.files({"a": "equal", "from": "equal"})
        self.root(at("a", "a", 'source = "from"'))
        with mock.patch.object(main, "MAX_COMPARED_FILE", 4):
            self.assertEqual(["a"], self.overwriting())


class AReplacementThatInheritsCreateBeforeDestroy(WithRemarks):

    def setUp(self):
        super().setUp()
        def stack(version):
            return (thing("key", f"triggers_replace = {version}") + thing("alone", f"triggers_replace = {version}")
                    + thing("cert", "triggers_replace = terraform_data.key.id", "count = 1")
                    + thing("site", "triggers_replace = terraform_data.cert[0].id", CREATES_FIRST)
                    + thing("dns", "input = terraform_data.site.id", CREATES_FIRST))
        self.applied(stack(1))
        self.root(stack(2))

    def test_names_the_nearest_resource_that_asks_for_it_also_when_it_is_saved(self):
        for words in (["plan", "-out=p"], ["show", "p"], ["apply", "p"]):
            self.assertEqual([f"{name}: inherits create_before_destroy from site" for name in ("cert[0]", "key")],
                             self.remarks("inherits", *words))

    def test_names_none_that_a_target_leaves_out(self):
        self.assertEqual([], self.remarks("inherits", "plan", "-target=terraform_data.key"))

    def test_is_read_from_the_printed_plan_as_from_the_saved_one(self):
        self.files({"plan.txt": self.done("plan", "-out=p")})
        printed, saved = (json.loads(self.done("order", "-json", f"-plan={self.path(name)}")) for name in ("plan.txt", "p"))
        self.assertEqual(saved["waves"], printed["waves"])


class AValueThatStopsBeingSensitive(WithRemarks):

    def test_is_not_told_as_one_that_becomes_so(self):
        self.applied(thing("a", 'input = sensitive("x")'))
        self.root(thing("a", 'input = "x"'))
        self.assertEqual(["a: only the sensitivity of its values changes"], self.remarks("sensitiv"))


class TheOrderOfAReplacement(Engine):

    def test_says_when_prevent_destroy_forbids_one_of_its_steps(self):
        guarded = thing("b", "triggers_replace = terraform_data.a.id", block("lifecycle", "prevent_destroy = true"))
        self.root(thing("a") + guarded + thing("c"))
        told = {name: unwrapped(self.done("order", f"-replace=terraform_data.{name}")) for name in "abc"}
        note = "b would be replaced, so prevent_destroy stops the plan"
        self.assertEqual(["a", "b"], [name for name in told if note in told[name]])
