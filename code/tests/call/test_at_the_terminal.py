"""What a newcomer meets at a prompt. tools/front_ends/try_terminal.py tries the first two in real shells."""
import io
import json
import os
import re
import shlex
from contextlib import redirect_stdout
from unittest import mock

import main
from native import Committed, block
from support import run
from tables import Specs


class Terminal(io.StringIO):

    def isatty(self):
        return True


class Colours(Specs):

    def test_the_verdict_the_levels_and_the_signs_have_one_and_the_text_stays(self):
        os.environ.pop("NO_COLOR", None)
        plain = self.compared(block("aws_s3_bucket.a", 'bucket = "«a¦b»"') + block("aws_vpc.v", "tags = { a = «1¦2» }")
                              + f"«{block('x_y.a')}¦{block('x_z.b')}»").out
        colored = run(self.directory, "diff", "old", "new", stream=Terminal).out
        self.assertEqual(plain, re.sub(r"\x1b\[[\d;]*m", "", colored))
        self.assertEqual([("1;31", "This"), ("1;33", "Incomplete:"), ("1;31", "error"), ("1;33", "risk"), ("31", "-/+"),
                          ("1;31", "!"), ("31", "-"), ("1;31", "!"), ("33", "~"), ("32", "+")],
                         re.findall(r"\x1b\[([1-9][\d;]*)m([^ \x1b]+)", colored))
        for word in ("-no-color", "-json"):
            self.assertNotIn("\x1b", run(self.directory, "diff", "old", "new", word, stream=Terminal).out)


class Tab(Specs, Committed):

    def offered(self, line, *words):
        with mock.patch.dict(os.environ, COMP_LINE=f"minigraph {line}".replace("DIR", "~"), HOME=self.directory):
            with redirect_stdout(io.StringIO()) as out:
                self.assertEqual(0, main.main(words))
        return " ".join(out.getvalue().split()) or "nothing"

    def test_it_offers_commands_options_values_and_addresses(self):
        self.root(block("x_y.a") + block("locals", "b = 1") + block('module "m"', 'source = "./m"'), m=block("x_y.c"))
        self.agree("""
            d  ->  destroy diff
            state r  ->  rm
            -ch  ->  -chdir
            order -de  ->  -destroy
            review -format m  ->  markdown
            review -format=s  ->  -format=sarif
            review -plan=  ->  nothing
            -chdir=DIR why   ->  module.m module.m.x_y.c x_y.a
            -chdir DIR why x_y.a module.m.  ->  module.m.x_y.c
            -chdir=DIR graph -focus x  ->  x_y.a
            -chdir=DIR/none why x  ->  nothing
            nonsense x  ->  nothing""", self.offered)

    def test_it_offers_branches_and_environments(self):
        self.commit({"main.tf": block('variable "v"'), "env/prod.tfvars": "v = 1", "env/test.tfvars": "v = 2"})
        self.git("branch topic/a")
        self.agree("""
            -chdir=DIR review -since=top  ->  -since=topic/a...
            -chdir=DIR diff HEAD..top  ->  HEAD..topic/a
            -chdir=DIR order -environment p  ->  prod""", self.offered)

    def test_a_name_with_signs_that_the_shell_acts_on_is_not_offered(self):
        self.root(block("x_y.a") + block('resource "x_y" "a$(touch x)"'))
        self.assertEqual("x_y.a", self.offered("-chdir=DIR why x"))

    def test_a_variable_that_is_left_behind_turns_no_command_into_a_completion(self):
        with mock.patch.dict(os.environ, COMP_LINE="git st"):
            self.assertEqual([1, 1], [self.run_main(word, "-since=nowhere", "a").status for word in ("review", "reveiw")])

    def test_bash_gets_only_the_part_that_it_replaces(self):
        self.assertEqual("sarif", self.offered("review -format=s", "minigraph", "s", "="))


class ADirectoryAsTheArgument(Specs):

    def test_order_and_graph_answer_for_it_with_the_files_that_are_named_from_here(self):
        self.files({"main.tf": block("x_y.top"), "n.tfvars": "n = 2",
                    "app/main.tf": block('variable "n"') + block("x_y.a", "count = var.n")})
        self.assertIn("wave 1: x_y.a (x2)", self.done("order", "app", "-var-file=n.tfvars"))
        self.assertIn("x_y.a", self.done("graph", "app"))
        self.assertIn("add -focus=x_y.top", self.run_main("graph", "x_y.top").err)

    def test_a_name_that_can_be_an_address_stays_one(self):
        self.files({"a/main.tf": block("x_y.a"), "b/main.tf": block("x_y.b")})
        ran = self.run_main("order", "a", "-json")
        self.assertEqual("a", json.loads(ran.out)["places"][0]["address"])
        self.assertIn(f"For the order inside a, use {shlex.quote('-chdir=' + self.path('a'))}.", ran.err)
        self.assertIn("wave 1: x_y.a", self.done("order", "./a"))


class SinceInADirectory(Committed):

    def setUp(self):
        super().setUp()
        self.commit({"a/main.tf": block("x_y.a"), "b/main.tf": block("x_y.b"), "docs/a.md": "a"})
        self.files({"a/main.tf": block("x_y.a") + block("x_y.new")})

    def test_the_name_of_a_stack_is_its_directory_since_no_address_is_taken_there(self):
        self.assertIn("wave 1: x_y.new", self.done("order", "-since=HEAD", "a"))

    def test_one_without_stacks_is_an_error_if_the_repository_has_some(self):
        self.assertIn("No configuration files", self.run_main("order", "-since=HEAD", "docs").err)


class OneMistakeIsOneError(Committed):

    def test_an_undeclared_name_is_told_once_and_many_names_share_an_error(self):
        self.root("".join(block(f"x_y.n{at}", f"v = var.v{at % 8}") for at in range(80)))
        for command in ("order", "validate"):
            told = " ".join(self.run_main(command).err.split())
            self.assertEqual(5, told.count("Error:"))
            self.assertIn("It is also used at main.tf:26, main.tf:50, main.tf:74 and 6 more.", told)
            self.assertIn("These are not declared either: var.v5, var.v6, var.v7.", told)
        self.assertEqual(80, json.loads(self.run_main("validate", "-json").out)["error_count"])

    def test_the_unit_of_terragrunt_that_declares_it_is_named(self):
        unit = block("terraform", 'source = "../../modules/app"') + block(
            'generate "v"', 'path = "v.tf"', 'if_exists = "overwrite"', r'contents = "variable \"stage\" {}"')
        self.commit({"live/app/terragrunt.hcl": unit,
                     "modules/app/main.tf": block("x_y.a", "v = var.stage") + block("x_y.b", "v = [var.stage, var.typo]")})
        for words in (["order"], ["diff", "-replace=x_y.a"]):
            told = " ".join(run(self.path("modules/app"), *words).err.split())
            self.assertEqual(2, told.count("Error:"))
            self.assertRegex(told, r"not declare var.stage, because Terragrunt adds that in .*live/app\..*undeclared var.typo")

    def test_a_missing_main_branch_names_master(self):
        self.commit({"main.tf": block("x_y.a")})
        self.git("branch -M master")
        self.assertIn('has no main, but it has master. Write "master...".', self.run_main("review", "-since=main...").err)


class ANearMiss(Committed):

    def test_it_leads_to_the_right_form(self):
        self.commit({"main.tf": block("x_y.a")})
        self.git("branch base")
        for words, right in (("check", "review -since=main..."), ("review main...", "review -since=main..."),
                             ("review base", "review -since=base..."), ("order a..b", "order -since=a..b"),
                             ("diff -base=base...", "diff base...")):
            self.assertIn(f'"minigraph {right}"', self.run_main(*words.split()).err)

    def test_the_help_of_each_command_has_an_example_that_it_accepts(self):
        for name in main.COMMANDS:
            examples = self.done(*name.split(), "-help").partition("For example:\n")[2].split("\n\n")[0].splitlines()
            self.assertTrue(examples, name)
            for line in examples:
                words = line.partition(" > ")[0].partition(" | ")[0].split()[1 + len(name.split()):]
                main.count_arguments(name, main.read_options(name, words)[1])


class NoStackYet(Committed):

    def test_the_commands_of_the_workflow_pass(self):
        self.commit({"README.md": "a"})
        self.files({"README.md": "b"})
        self.assertEqual(0, self.run_main("review", "-since=HEAD", "-strict", "-format=markdown").status)
        self.assertEqual([], json.loads(self.done("order", "-json", "-since=HEAD"))["touched"])


class ForOtherPrograms(Specs):

    def test_sarif_doubles_its_braces(self):
        found = main.sarif_result(main.Finding("renamed", "error", "", "", "a {0}.", "moved {}"), 0)
        self.assertEqual("a {{0}}. Advice: moved {{}}", found["message"]["text"])

    def test_a_stack_with_a_line_break_in_its_name_gets_a_page(self):
        self.files({"a\nb/main.tf": block("x_y.a"), "c/main.tf": block("x_y.a")})
        self.assertIn("<!doctype html>", self.done("graph", "-format=html"))
