"""The values of a plan and an apply: where they come from, what they must fulfil, and what stays hidden.

A file of variables is read as OpenTofu reads it, and a mistake in it never becomes a default.
The side of && or || that decides spares the other one.
In the engine, fileset() follows links to directories. Each value is that of OpenTofu 1.11.5.
The work of the engine grows no faster than the job, and what it cannot store is refused first.
"""
import contextlib
import json
import os
import re
from unittest import mock

from features import needs_links, needs_pipes, needs_timers
from native import Stacks, block
from support import main, shell_with, unwrapped

from engine import Engine, call, condition, file, output, thing

SECRET = block('variable "s"', "sensitive = true")


class Variables(Engine):

    def test_a_later_source_wins_and_a_file_that_nobody_names_is_not_read(self):
        self.root("".join(block(f'variable "{name}"', 'default = "default"') for name in "abcdef")
                  + output("o", "[var.a, var.b, var.c, var.d, var.e, var.f, terraform.workspace]"))
        shell = contextlib.ExitStack()
        self.addCleanup(shell.close)
        shell.enter_context(shell_with(TF_VAR_b="shell", TF_VAR_c="shell"))
        self.files({"terraform.tfvars": 'c = "usual"\nd = "usual"', "x.auto.tfvars": 'd = "auto"\ne = "auto"',
                    "other.tfvars": 'a = "other"', "named.tfvars": 'e = "named"\nf = "named"'})
        self.done("apply")
        self.assertEqual("default shell usual auto auto default default".split(), self.value("o"))
        self.done("apply", "-var=e=first", "-var-file=named.tfvars", "-var", "f=last")
        self.assertEqual(["named", "last"], self.value("o")[4:6])

    def test_a_missing_value_says_how_to_give_one(self):
        self.root(block('variable "size"') + thing("a"))
        self.files({"terraform.tfvars": "sise = 1"})
        self.stops("Pass -var=size=VALUE", "-target=terraform_data.a")
        self.stops('There is no variable "sise" terraform.tfvars:1')

    def test_type_and_nullable_hold_in_a_module(self):
        inner = block('variable "n"', "type = number", "nullable = false", "default = 3") + output("n", "var.n")
        self.applied(call("a", "n = null") + call("b", 'n = "4"') + output("o", "[module.a.n, module.b]"), m=inner)
        self.assertEqual([3, {"n": 4}], self.value("o"))
        self.root(call("a", 'n = "x"'))
        self.stops("Invalid value for module.a.var.n on main.tf line 3")
        self.root(call("a", "n = null"), m=block('variable "n"', "nullable = false"))
        self.stops("It is null, but has nullable = false")


class WhatFailsInOpenTofuFailsHere(Engine):

    NULLS = "".join(block(f'variable "{name}"', f"type = {kind}", "default = null")
                    for name, kind in (("text", "string"), ("names", "list(string)"), ("flag", "bool")))

    def test_so_try_catches_it(self):
        codes = ['contains(["a"], var.text)', 'tolist(["a", ["b"]])', "tomap({ a = 1, b = [] })", "coalesce(1, true)",
                 "tostring(var.names)", "merge(var.text, {})", 'coalescelist(["a"], null)', "tolist([null, []])", "0 / 0",
                 'format("%z", 1)', 'tonumber("10px")', 'csvdecode("")', "parseint(1, 10)", 'cidrcontains("::/8", "x")',
                 'textencodebase64("é", "us-ascii")', 'fileset(".", "[")', "log(-1, 2)", "var.flag || false"]
        self.applied(self.NULLS + output("o", "[{}]".format(", ".join(f"can({each})" for each in codes))))
        self.assertEqual(dict.fromkeys(codes, False), dict(zip(codes, self.value("o"))))

    def test_and_what_has_a_value_there_has_it_here(self):
        values = {'coalescelist(var.names, ["a"])': ["a"], "concat(tolist([1]), tolist([true]))": [1, True], "5 % 0": 5,
                  "var.flag && true": False, "var.flag || true": True, 'cidrhost("010.0.0.0/24", 1)': "10.0.0.1",
                  'format("% d|%.3d|%E", 1, 2, 3)': " 1|002|3.000000E+00", 'parseint("Zz", 62)': 3817}
        self.applied(self.NULLS + output("o", "[{}]".format(", ".join(values))))
        self.assertEqual(values, dict(zip(values, self.value("o"))))

    def test_too_long_a_chain_of_operators_is_refused_with_that_reason(self):
        for link in ("7 - ", "1 / ", "true == "):
            self.root(output("o", link * 400 + "1"))
            self.assertIn("Split it into local values.", " ".join(self.refused("plan").split()))

    def test_the_rest_is_refused_with_the_function_and_the_reason(self):
        for code, words in (('regex("\\\\p{Han}", "a")', "cannot compute regex() names a script"),
                            ('format("%#x", 1)', "cannot compute format() rare flag"),
                            ('cidrsubnet("10.0.0.0/8", -1, 0)', "cannot compute cidrsubnet() is negative")):
            self.root(output("o", f"can({code})"))
            self.assertRegex(" ".join(self.refused("plan").split()), re.escape(words).replace(r"\(\)\ ", r"\(\).*"))

    def test_a_count_that_opentofu_knows_is_planned(self):
        for count in ('length("a-${terraform_data.a.id}") > 0 ? 1 : 0', "length(terraform_data.a.id[*])",
                      'anytrue([true, terraform_data.a.id == ""]) ? 1 : 0', "length(sort([terraform_data.a.id]))"):
            self.root(thing("a") + thing("b", f"count = {count}"))
            self.assertIn("2 to add", self.done("plan"))
            self.assertNotIn("unknown-until-apply", self.run_main("review").out)


class Conditions(Engine):

    @needs_timers
    def test_a_validation_names_the_source_of_the_value(self):
        self.root(block('variable "v"', condition("validation", 'can(regex("^[a-z]+(-[a-z]+)*$", var.v))', '"Not ${var.v}."')))
        self.stops("Not A. The value is from -var.", "-var=v=A")
        self.done("apply", "-var=v=a-name-that-is-longer-than-a-question-would-try")

    def test_what_is_unknown_in_the_plan_is_checked_before_anything_uses_it(self):
        late = 'terraform_data.a.id == ""'
        inner = block('variable "v"', condition("validation", "var.v")) + thing("b", "input = var.v")
        for text in (thing("a") + thing("b", block("lifecycle", condition("precondition", late))),
                     thing("a", block("lifecycle", condition("postcondition", 'self.id == ""')))
                     + thing("b", "input = terraform_data.a.id"),
                     thing("a") + output("o", "1", condition("precondition", late)),
                     thing("a") + call("m", f"v = {late}")):
            with self.subTest(text):
                self.root(text, m=inner)
                self.done("plan")
                self.stops("It does not hold.")
                self.assertEqual("a", self.held())
                self.assertIn("It does not hold.", self.refused("plan"))
                os.remove(self.path("terraform.tfstate"))

    def test_an_object_that_stays_is_checked_too_and_can_still_be_destroyed(self):
        self.applied(thing("b"))
        self.root(thing("a") + thing("b", block("lifecycle", condition("precondition", 'terraform_data.a.id == ""'))))
        self.stops("Precondition failed with terraform_data.b")
        self.assertIn("2 destroyed", self.done("destroy"))

    def test_a_check_block_only_warns(self):
        self.root(thing("a") + block('check "c"', condition("assert", 'terraform_data.a.id == ""')))
        for ran in (self.run_main("apply"), self.run_main("apply")):
            self.assertEqual((0, 1), (ran.status, ran.err.count("Warning: Check failed")))


class Expressions(Engine):

    def test_the_clock_and_chance_are_asked_once_in_the_apply(self):
        self.root(block("locals", 'v = "${uuid()} ${formatdate("YYYY", timestamp())}"') + file("a", "local.v")
                  + file("b", "local.v") + output("o", "local.v"))
        self.assertIn("o = (known after apply)", self.done("plan"))
        self.done("apply")
        self.assertEqual([self.value("o")] * 2, [self.text("a.txt"), self.text("b.txt")])
        self.assertRegex(self.value("o"), r"^[-0-9a-f]{36} 20\d\d$")

    def test_no_unknown_of_the_plan_lives_on_in_the_apply(self):
        self.applied(thing("a", "count = 2", "input = count.index") + block("locals", "all = terraform_data.a")
                     + thing("b", "count = 2", "input = [terraform_data.a[*].output[*], try(local.all[count.index].output, 9)]")
                     + output("o", "terraform_data.b[1].output"))
        self.assertEqual([[[0], [1]], 1], self.value("o"))

    def test_a_result_that_is_not_chosen_may_fail(self):
        self.applied(thing("a", "count = 0") + output("o", """[false ? [terraform_data.a[0].id] : ["b", "a"], element([1, 2], -1),
            true ? {} : { id = terraform_data.a[0].id }, true ? 1 : 1 / 0, issensitive(true ? 1 : sensitive(2))]"""))
        self.assertEqual([["b", "a"], 2, {}, 1, True], self.value("o"))

    def test_the_state_has_the_true_types(self):
        self.applied(thing("a", 'input = [toset([2, 1]), tomap({ a = true }), tostring(null), split(",", "a"), 1 / 3]')
                     + output("o", "terraform_data.a.output"))
        self.assertEqual(["tuple", [["set", "number"], ["map", "bool"], "string", ["list", "string"], "number"]],
                         self.state()["outputs"]["o"]["type"])
        self.done("plan", "-detailed-exitcode")
        self.root(self.text("main.tf").replace("toset([2, 1])", "tolist([1, 2])"))
        self.assertEqual("update a", self.actions())


class ADoubtIsAnError(Engine):

    def test_it_never_becomes_a_deletion(self):
        self.applied(thing("a", "count = 1") + call("m", "count = 1"), m=thing("b"))
        before = self.text()
        for line, words in (
                ("count = var.none", "No value for var.none"), ("count = [1][2]", 'In [1][2]: '),
                ("count = length(terraform_data.new.id)", "-target=terraform_data.new"),
                ("count = length(uuid())", "It needs uuid(), which is unknown until apply"),
                ('count = try(length(bcrypt("a")), 0)', "function (bcrypt in terraform_data.a"),
                ('count = try(yamldecode("1_000"), 0)', "cannot compute yamldecode()"),
                ("count = 1 / 0", "division by zero"), ("count = true ? 1 : []", "the same type"),
                ("count = -1", "not negative"), ("count = null", "other than null"),
                ('count = length(file("gone"))', "the file gone is not there"),
                ('count = length(file("."))', "cannot be read"),
                ("for_each = []", "toset()"), ("for_each = sensitive({})", "nonsensitive()")):
            with self.subTest(line):
                self.root(thing("new") + thing("a", line) + call("m", line) + ('variable "none" {}' if "var." in line else ""))
                self.stops(words)
                self.assertNotIn("destroyed", self.run_main("plan").out)
                self.assertEqual(before, self.text())

    def test_a_mere_refresh_reports_it_too(self):
        self.root(output("o", 'tonumber("x")'))
        self.stops("a number is required", "-refresh-only")

    def test_a_pattern_that_backtracks_without_end_is_given_up(self):
        self.root(output("o", f'can(regex("^(a+)+$", "{"a" * 60}!"))'))
        with mock.patch.object(main, "MAX_MATCH_SECONDS", 0.01):
            self.stops("cannot compute regex()")

    def test_instances_that_multiply_have_a_limit(self):
        self.root(call("m", "count = 3"), m=thing("a", "count = 3"))
        with mock.patch.object(main, "MAX_INSTANCES", 8):
            self.stops("Too many instances")


class Secrets(Engine):

    def test_no_plan_log_or_error_shows_one(self):
        for text in (file("a", "upper(var.s)") + file("b", '"${local_file.a.content}!"'),
                     block("random_pet.a", "prefix = var.s"), output("o", "[var.s]"),
                     thing("a", "input = { a = 1 }[var.s]"), thing("a", "input = var.s.x"), thing("a", "input = file(var.s)"),
                     thing("a", "for_each = { a = var.s }", "input = each.value[0]"),
                     block("time_sleep.a", "create_duration = var.s"), block("data.local_file.a", "filename = var.s"),
                     block("local_file.a", 'filename = "main.tf/${var.s}"', 'content = ""'),
                     output("o", "1", condition("precondition", 'var.s == ""', "var.s"))):
            self.root(SECRET + text)
            for words in (["apply"], ["destroy"], ["apply", "-json"]):
                told = self.told(*words, "-var=s=walnut").lower()
                self.assertNotIn("walnut", told + self.told("show").lower(), text)

    def test_the_state_marks_each_part_as_the_real_tools_do(self):
        self.applied(SECRET + thing("a", "input = { m = tomap({ k = var.s }), open = 1 }")
                     + output("o", "terraform_data.a.input.open"), "-var=s=x")
        path, = self.state()["resources"][0]["instances"][0]["sensitive_attributes"]
        self.assertEqual(["get_attr", "get_attr", "index"], [step["type"] for step in path])

    def test_a_new_mark_is_an_update_that_leaves_the_file_alone(self):
        self.applied(file("a", '"x"'))
        self.assertIn("0 added, 1 changed", self.applied(file("a", 'sensitive("x")')))
        self.assertEqual(("", "x"), (self.actions(), self.text("a.txt")))

    def test_an_ignored_argument_keeps_its_mark_with_its_value(self):
        ignoring = block("lifecycle", "ignore_changes = [input]")
        self.applied(thing("a", 'input = sensitive("walnut")', ignoring))
        self.assertIn("No changes", self.applied(thing("a", 'input = "x"', ignoring)))
        self.assertNotIn("walnut", self.done("destroy"))


GUESTS = block('variable "guests"', "default = {}") + file("card", '"x"', "for_each = var.guests")


class AMistakeDeletesNothing(Engine):

    def setUp(self):
        super().setUp()
        self.applied(GUESTS.replace("default = {}", "type = any\ndefault = {}"), "-var=guests={ ida = 1 }")

    def check(self, name, text, sentence, *words):
        self.files({name: text})
        self.stops(sentence, *words)
        self.assertIn(sentence, unwrapped(self.refused("validate", *words)))
        self.assertEqual(self.held(), 'local_file.card["ida"]')

    def test_a_variable_block_is_refused(self):
        self.check("terraform.tfvars", '\nvariable "guests" {\n  default = { max = 1 }\n}\n',
                   "terraform.tfvars:2: This file gives values, and cannot declare a variable. Write NAME = VALUE")

    def test_so_is_its_spelling_in_json(self):
        self.check("a.auto.tfvars.json", {"variable": {"guests": {"default": {}}}}, "cannot declare a variable")

    def test_a_value_without_its_equals_sign_is_refused(self):
        self.check("prod.tfvars", "guests {\n  max = 1\n}\n", 'prod.tfvars:1: "guests" is written as a block. Write guests = {',
                   "-var-file=prod.tfvars")

    def test_a_name_that_json_has_twice_is_refused(self):
        self.check("terraform.tfvars.json", '{"guests": {"ida": 1},\n"guests": {}}',
                   'terraform.tfvars.json:2: "guests" is set twice.')

    def test_so_is_a_key_inside_a_value(self):
        self.check("terraform.tfvars.json", '{"guests": {"ida": 1, "ida": 2}}', 'A key in "guests" is set twice.')

    def test_a_loop_does_not_hide_a_reference(self):
        self.check("terraform.tfvars", "guests = { for name in var.names : name => 1 }\n", "without references")

    def test_a_comment_in_json_is_no_variable(self):
        self.files({"terraform.tfvars.json": {"//": "the list", "guests": {"ida": 1}}})
        self.assertEqual(self.run_main("plan").err, "")


@needs_pipes
class AFileMayBeAPipe(Engine):

    def piped(self, text):
        reading, writing = os.pipe()
        self.addCleanup(os.close, reading)
        os.write(writing, text.encode())
        os.close(writing)
        return f"-var-file=/dev/fd/{reading}"

    def test_the_engine_reads_it_in_either_syntax(self):
        for text, word in (('word = "heron"', "heron"), ('\n{"word": "${stork}"}', "${stork}")):
            self.applied(block('variable "word"') + output("word", "var.word"), self.piped(text))
            self.assertEqual(self.value("word"), word)

    def test_a_question_reads_it_once_however_often_it_loads_the_stack(self):
        self.root(GUESTS)
        self.assertIn("local_file.card (x2)", self.done("order", self.piped("guests = { a = 1, b = 2 }")))

    def test_a_pipe_that_nobody_names_is_not_waited_for(self):
        self.root(GUESTS)
        os.mkfifo(self.path("terraform.tfvars"))
        self.stops("may be set in terraform.tfvars, and that file cannot be read")


class AnAttributeThatTheTypeLacks(Engine):

    def test_is_named_unless_the_variable_is_sensitive(self):
        self.files({"terraform.tfvars": 'v = { a = "x", walnut = 1 }'})
        for is_sensitive in (False, True):
            self.root(block('variable "v"', "type = object({ a = string })", f"sensitive = {str(is_sensitive).lower()}"))
            warning = self.run_main("plan").err
            self.assertIn("Attribute is ignored", warning)
            self.assertEqual("walnut" not in warning, is_sensitive)


class AGuardProtectsAnUnsetVariable(Stacks):

    def planned_with(self, condition, *words):
        validation = block("validation", f"condition = {condition}", 'error_message = "Choose another."')
        self.root(block('variable "x"', "type = string", "default = null", validation) + block("terraform_data.a"))
        return self.run_main("plan", *words)

    def test_the_other_side_need_not_be_computable(self):
        for guarded in ('var.x == null || contains(["a"], var.x)', 'contains(["a"], var.x) || var.x == null',
                        '!(var.x != null && !contains(["a"], var.x))', 'var.x == null || length(var.x) == 1'):
            self.assertIn("1 to add", self.planned_with(guarded).out, guarded)
            self.assertIn("Choose another.", self.planned_with(guarded, "-var=x=bb").err, guarded)

    def test_without_a_deciding_side_it_still_stops_the_plan(self):
        self.assertEqual(1, self.planned_with('var.x != null || contains(["a"], var.x)').status)


@needs_links
class WithLinks(Engine):

    def setUp(self):
        super().setUp()
        self.files({"d/a.txt": "", "d/lib/b.txt": "", "other/c.txt": ""})

    def links(self, **targets):
        for name, target in targets.items():
            os.symlink(target, self.path(name.replace("_", "/")))

    def found(self, pattern):
        self.applied(output("o", f'fileset("d", "{pattern}")'))
        return " ".join(json.loads(self.done("output", "-json", "o")))

    def error(self, pattern):
        self.root(output("o", f'fileset("d", "{pattern}")'))
        return unwrapped(self.refused("plan"))


class ALinkToADirectoryIsFollowed(WithLinks):

    def test_beside_it_and_out_of_the_folder(self):
        self.links(d_lib64="lib", d_out="../other")
        self.assertEqual("a.txt lib/b.txt lib64/b.txt out/c.txt", self.found("**/*.txt"))
        self.assertEqual("out/c.txt", self.found("*/c.txt"))

    def test_also_upwards_if_the_pattern_has_an_end(self):
        self.links(d_here=".")
        self.assertEqual("here/a.txt lib/b.txt", self.found("*/*.txt"))


class AnErrorNamesTheLink(WithLinks):

    def test_that_leads_to_a_folder_above(self):
        self.links(d_lib_up="../..")
        self.assertIn("lib/up, a link back to a directory above it", self.error("**"))

    def test_that_closes_a_loop_with_another(self):
        self.links(d_out="../other", other_back="../d/lib", d_lib_again="../../other")
        self.assertIn("lib/again/back, a link back", self.error("**"))

    def test_that_is_broken(self):
        self.links(d_gone="nowhere")
        self.assertIn("gone, a broken link", self.error("*"))

    def test_that_is_one_too_many(self):
        self.links(d_one="lib", d_two="lib")
        with mock.patch.object(main, "MAX_FOLLOWED_LINKS", 1):
            self.assertIn("over 1 links to directories, such as two", self.error("**"))


def nested(depth, inner="1"):
    """Return locals in which local.deep has so many levels. No single expression may have as many."""
    steps = range(0, depth, 50)
    lines = [f"n{at + 50} = {'[' * min(50, depth - at)}local.n{at}{']' * min(50, depth - at)}" for at in steps]
    return block("locals", f"n0 = {inner}", *lines, f"deep = local.n{steps[-1] + 50}")


class ADeepValue(Engine):

    def test_at_the_limit_it_is_applied_and_read_again(self):
        for inner in "12":
            self.applied(nested(200, inner) + thing("a", "input = local.deep") + output("o", "local.deep"))
        self.assertIn("No changes.", self.done("plan", "-out=p"))
        self.done("show", "-json", "p")

    def test_beyond_the_limit_nothing_runs(self):
        for user in (thing("a", "input = local.deep"), output("o", "local.deep")):
            self.root(nested(201) + thing("first") + user)
            self.stops("The limit for a value in the state is 200 levels")
            self.assertEqual(self.names(), ["main.tf"])

    def test_the_levels_of_an_unknown_part_count(self):
        self.root(nested(200) + thing("a", "input = local.deep") + thing("b", "input = [terraform_data.a.output]"))
        self.stops("Nested too deeply")
        self.assertEqual(self.names(), ["main.tf"])


class ALongChainOfUnknownValues(Engine):

    def test_may_begin_with_try(self):
        links = [f"l{n + 1} = upper(local.l{n})" for n in range(70)]
        self.applied(thing("a", 'input = { x = "a" }') + output("o", "local.l70")
                     + block("locals", "l0 = try(terraform_data.a.output, null).x", *links))
        self.assertEqual(self.value("o"), "A")


class ALargeMapForEachInstanceOfAModule(Engine):

    def conversions(self, size, passed, default=""):
        table = "{" + ", ".join(f"k{n} = {{ n = {n} }}" for n in range(size)) + "}"
        variable = block('variable "table"', "type = map(object({ n = string }))", default.replace("TABLE", table))
        self.files({"terraform.tfstate": ""})
        with mock.patch.object(main, "convert", wraps=main.convert) as convert:
            self.applied(block("locals", f"table = {table}") + call("m", "for_each = local.table", "key = each.key", passed),
                         m=variable + block('variable "key"') + thing("a", "input = var.table[var.key].n"))
        return convert.call_count

    def test_it_is_converted_once(self):
        for passed, default in (("table = local.table", ""), ("table = merge(local.table, {})", ""),
                                ('table = each.key == "" ? null : local.table', ""), ("", "default = TABLE")):
            self.assertLess(self.conversions(80, passed, default), 5 * self.conversions(20, passed, default), passed)

    def test_also_inside_an_object_that_is_new_for_each_instance(self):
        def conversions(size):
            table = "{" + ", ".join(f"k{n} = {{ n = {n} }}" for n in range(size)) + "}"
            variable = block('variable "own"', "type = object({ key = string, table = map(object({ n = string })) })")
            self.root(block("locals", f"table = {table}")
                      + call("m", "for_each = local.table", "own = { key = each.key, table = local.table }"), m=variable)
            with mock.patch.object(main, "convert", wraps=main.convert) as convert:
                self.done("plan")
            return convert.call_count
        self.assertLess(conversions(80), 5 * conversions(20))

    def test_what_differs_between_the_instances_is_not_shared(self):
        self.applied(call("m", "count = 2", "id = uuid()") + output("o", "length(toset(module.m[*].o))"),
                     m=block('variable "id"') + output("o", "var.id"))
        self.assertEqual(self.value("o"), 2)
