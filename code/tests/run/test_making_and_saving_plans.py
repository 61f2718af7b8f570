"""A saved plan applies what it showed, whatever has changed since."""
import os
import shutil
from unittest import mock

from engine import Engine, call, file, output, thing
from features import needs_links
from native import block
from support import main


class WhatWasShown(Engine):

    @needs_links
    def test_variables_modules_and_all_that_was_read_are_in_the_file(self):
        inner = 'variable "v" {}\n' + thing("t", "input = 1") + block("data.local_file.d", 'filename = "m/in"') + output("o", """[
            var.v, path.module, data.local_file.d.content, fileset("m", "i*"), try(file("later"), "none"),
            templatefile("${path.module}/text", { t = terraform_data.t.output })]""")
        self.root(block('variable "v"', "sensitive = true") + call("m", "v = var.v", source="link")
                  + output("o", "module.m.o", "sensitive = true"), m=inner)
        os.symlink("m", self.path("link"))
        self.files({"terraform.tfvars": "v = [0.1]", "m/in": "read", "m/text": "t=${t}"})
        self.done("plan", "-out=p")
        shutil.rmtree(self.path("m"))
        self.files({"terraform.tfvars": "v = 2", "later": "x", "main.tf": ""})
        self.done("apply", "p")
        self.assertEqual([[0.1], "m", "read", ["in"], "none", "t=1"], self.value("o"))

    def test_another_value_on_the_command_line_is_refused(self):
        self.root('variable "v" {}\n' + file("a", "var.v"))
        self.done("plan", "-out=p", "-var=v=1")
        self.stops("The saved plan has another value for var.v", "-var=v=2", "p")
        self.done("apply", "-var=v=1", "p")

    def test_a_plan_that_has_failed_is_not_applied(self):
        self.root(thing("a") + block("data.local_file.d", 'filename = "in"'))
        self.refused("plan", "-out=p")
        self.files({"in": ""})
        self.stops("could not read this data source", "p")

    def test_a_file_that_the_apply_writes_is_read_anew_for_what_was_unknown(self):
        self.files({"a.txt": "old"})
        self.applied(file("a", '"new"') + file("b", 'local_file.a.id == "" ? "" : file("a.txt")'))
        self.assertEqual("new", self.text("b.txt"))
        self.root(file("a", '"newer"') + thing("b", 'input = { old = [file("a.txt"), local_file.a.id] }'))
        self.stops("input is not what the plan showed")


class NoStaleValueIsApplied(Engine):

    WAIT = "depends_on = [local_file.a]"

    def stale(self, text, **modules):
        """Apply with an old a.txt, which the same apply writes anew. What has finished stays in the state."""
        self.setUp()
        self.files({"a.txt": "old"})
        self.root(file("a", '"new"') + text, **modules)
        self.assertRegex(" ".join(self.refused("apply").split()), "is not what the plan showed.*content attribute")
        self.assertEqual(["local_file.a"], [*self.objects()])

    def test_whichever_function_has_read_the_file(self):
        for call_ in ('file("a.txt")', 'filemd5("${path.module}/a.txt")', 'templatefile("a.txt", {})',
                      '[for name in fileset(".", "*.txt") : filebase64(name)]'):
            self.stale(thing("b", f"input = {call_}", self.WAIT))

    def test_nor_that_a_file_was_not_there(self):
        for call_ in ('fileexists("a.txt")', 'try(file("a.txt"), "none")', 'fileset(".", "*.txt")'):
            self.setUp()
            self.root(file("a", '"new"') + thing("b", f"input = {call_}", self.WAIT))
            self.assertIn("input is not what the plan showed", self.refused("apply"))

    def test_nor_through_a_module_or_for_each(self):
        passing = block('variable "v"') + block("locals", "v = var.v") + thing("b", "input = local.v")
        self.stale(call("m", 'v = file("a.txt")', "count = 1", self.WAIT), m=passing)
        self.stale(call("m", self.WAIT), m=block("locals", 'v = file("a.txt")') + thing("b", "input = local.v"))
        self.stale(thing("b", 'for_each = { k = file("a.txt") }', "input = each.value", self.WAIT))

    def test_a_value_that_is_read_before_the_write_or_stays_the_same_is_applied(self):
        self.files({"a.txt": "old", "other.txt": "other"})
        self.applied(file("a", '"new"') + block("locals", 'early = file("a.txt")')
                     + thing("b", 'input = [local.early, file("other.txt"), file("a.txt") != ""]', self.WAIT))


class WhatThePlanKnewIsKept(Engine):
    """The apply writes a.txt, which is not there in the plan."""

    WRITER = file("a", '"new"')
    IS_THERE = "fileexists(local_file.a.filename)"

    def test_an_output_of_the_root_module(self):
        self.applied(self.WRITER + output("o", self.IS_THERE))
        self.assertIs(False, self.value("o"))

    def test_an_output_of_a_module(self):
        self.applied(call("m") + thing("b", "input = module.m.o") + output("o", "terraform_data.b.output"),
                     m=self.WRITER + output("o", self.IS_THERE))
        self.assertIs(False, self.value("o"))

    def test_a_saved_plan_keeps_only_those_of_the_root_module_as_in_both_real_tools(self):
        self.root(call("m") + output("inner", "[module.m.o, module.m.id]") + output("outer", "fileexists(module.m.name)"),
                  m=self.WRITER + output("o", self.IS_THERE) + output("id", "local_file.a.id")
                  + output("name", "local_file.a.filename"))
        self.done("plan", "-out=p")
        self.done("apply", "p")
        self.assertEqual((True, False), (self.value("inner")[0], self.value("outer")))

    def test_but_not_an_output_with_an_unknown_part(self):
        self.applied(self.WRITER + output("o", f"[{self.IS_THERE}, local_file.a.id]"))
        self.assertIs(True, self.value("o")[0])

    def test_the_instances_of_count_and_enabled(self):
        self.applied(self.WRITER + thing("b", f"count = {self.IS_THERE} ? 0 : 1")
                     + thing("c", block("lifecycle", f"enabled = !{self.IS_THERE}"))
                     + output("o", "[length(terraform_data.b[*].id), terraform_data.c.id != null]"))
        self.assertEqual(("local_file.a b[0] c", [1, True]), (self.held(), self.value("o")))

    def test_the_keys_of_for_each_if_one_comes_or_goes(self):
        for later in ('["old", "new"]', '["new"]'):
            self.setUp()
            keys = f'for_each = toset({self.IS_THERE} ? {later} : ["old"])'
            self.applied(self.WRITER + thing("b", keys, "input = each.key")
                         + output("o", "[for each in terraform_data.b : each.output]"))
            self.assertEqual(["old"], self.value("o"))

    def test_but_a_key_that_has_gone_has_no_value(self):
        self.root(self.WRITER + thing("b", f"for_each = {self.IS_THERE} ? {{}} : {{ k = 1 }}", "input = each.value"))
        self.stops("each.value, which for_each no longer has for this key")

    def module_that_loses_its_key(self, value):
        self.setUp()
        keys = f"for_each = {self.IS_THERE} ? {{}} : {{ k = 1 }}"
        self.root(self.WRITER + call("m", keys, "v = each.value", "id = local_file.a.id")
                  + output("o", value) + output("id", "local_file.a.id"),
                  m=block('variable "v"') + block('variable "id"') + output("o", '"${var.v}-${var.id}"') + output("id", "var.id"))

    def test_an_output_that_needs_such_a_value_is_an_error_and_the_rest_is_stored(self):
        for value in ('module.m["k"].o', "[for each in module.m : upper(each.o)]", "jsonencode(module.m)"):
            self.module_that_loses_its_key(value)
            self.stops("each.value, which for_each no longer has for this key")
            self.assertEqual(("local_file.a", 40), (self.held(), len(self.value("id"))))

    def test_an_output_of_that_module_instance_that_needs_no_such_value_is_stored(self):
        self.module_that_loses_its_key('module.m["k"].id')
        self.done("apply")
        self.assertEqual(self.value("id"), self.value("o"))


class TheFileHoldsTheChanges(Engine):

    def setUp(self):
        super().setUp()
        self.applied(thing("a", "input = 1") + thing("gone"))
        self.root(thing("a", 'input = [tomap({ k = 0.5 }), tostring(null), sensitive("s")]') + thing("b")
                  + output("o", 'toset(["x", terraform_data.b.id])'))
        self.printed = self.done("plan", "-out=p")

    def test_no_reader_plans_again(self):
        with mock.patch.object(main, "make_plan", None):
            self.assertIn(self.done("show", "p"), self.printed)
            self.assertIn('"after":["x",null]', self.done("show", "-json", "p"))
            for command in ("order", "graph", "why"):
                self.assertIn("terraform_data.gone", self.done(command, "-plan=p"))

    def test_apply_names_what_this_release_would_do_otherwise(self):
        with mock.patch.object(main, "forces_replacement", lambda *_: True):
            self.stops("terraform_data.a: update in the saved plan, but replace now", "p")
