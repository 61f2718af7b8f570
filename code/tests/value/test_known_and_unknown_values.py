"""Each limit on values holds exactly. The limits are lowered here, so that the specs are quick."""
import os
from unittest import mock

import main
from native import block
from tables import Values


class TheSizeOfAValue(Values):

    def test_a_function_is_stopped_before_it_makes_too_much(self):
        with mock.patch("main.MAX_VALUE_SIZE", 1000):
            self.check(r"""
            length(format("%1000s", "a"))  ->  1000
            length(format("%1001s", "a"))  ->  too large
            length(format("a%500s", "b"))  ->  501
            length(format("a%501s", "b"))  ->  too large
            length(format("%600.600f", 0))  ->  too large
            length(indent(1000, "a"))  ->  1
            length(indent(501, "a\nb"))  ->  too large
            length(indent(500, "a\n"))  ->  502
            length(range(25))  ->  25
            length(range(26))  ->  too large
            length(slice(var.x, 20, 45))  ->  25
            length(slice(var.x, 20, 46))  ->  too large
            length(replace("aa", "/a/", format("%500s", "")))  ->  1000
            length(replace("aa", "/a/", format("%501s", "")))  ->  too large
            length(replace(format("%600s", "a"), "/a/", "$0$0"))  ->  too large
            length(formatlist("%600s", [1, 2]))  ->  too large""")

    def test_a_text_that_is_written_or_given_has_the_same_limit(self):
        fits, too_long = "a" * 1000, "a" * 1001
        self.scope += block("locals", f'long = "{too_long}"') + "".join(
            block(f'variable "{name}"', f'default = "{text}"') for name, text in (("fits", fits), ("long", too_long)))
        self.scope += block('variable "given"')
        with mock.patch("main.MAX_VALUE_SIZE", 1000), mock.patch.dict(os.environ, TF_VAR_given=too_long):
            self.check("""
            length(var.fits)  ->  1000
            length(var.long)  ->  too large
            length(var.given)  ->  too large
            length(local.long)  ->  too large""")

    def test_the_engine_refuses_a_variable_beyond_the_limit_even_if_nothing_uses_it(self):
        self.root(block('variable "v"') + block("terraform_data.a"))
        with mock.patch("main.MAX_VALUE_SIZE", 1000):
            self.done("plan", "-var=v=" + "a" * 1000)
            self.assertIn("Error: Value too large", self.run_main("plan", "-var=v=" + "a" * 1001).err)

    def test_and_an_argument_that_is_written_out(self):
        self.root(block("terraform_data.a", f'input = "{"a" * 1001}"'))
        with mock.patch("main.MAX_VALUE_SIZE", 1000):
            self.assertIn("Error: Value too large", self.run_main("plan").err)

    def test_a_review_that_a_limit_cuts_short_says_so(self):
        self.root(block("x_y.a"))
        with mock.patch("main.Forecast.try_affected_values", side_effect=main.LimitReached("Too much", "It is 3.")):
            result, strict = self.run_main("review"), self.run_main("review", "-strict")
        self.assertEqual((0, 3), (result.status, strict.status))
        self.assertIn("The search for errors has stopped at a limit\n\nIt is 3. A real plan may show more.", result.err)


class Patterns(Values):

    def test_one_is_tried_only_if_it_cannot_take_long_on_its_text(self):
        self.check(r"""
            length(regexall("(a+)+$", "aaaaaaaaaaaaa"))  ->  1
            length(regexall("(a+)+$", "aaaaaaaaaaaaaa"))  ->  open
            length(regexall("(a|b)+", "aaaaaaaaaaaaa"))  ->  1
            length(regexall("(a|b)+", "aaaaaaaaaaaaaa"))  ->  open
            length(regexall("a*b*c*", format("%259s", "")))  ->  260
            length(regexall("a*b*c*", format("%260s", "")))  ->  261
            length(regexall("a*b*c*", format("%261s", "")))  ->  open
            length(regexall("(a)*b*c*", format("%259s", "")))  ->  260
            length(regexall("(a|b)a*b*c*", format("%259s", "")))  ->  open
            length(regexall("a*b*c*d?", format("%259s", "")))  ->  open
            fileset(".", "*a*a*a*a*a*a*a*a*a*a*a*a*")  ->  []
            parseint(format("%064d", 1), 2)  ->  1
            parseint(format("%081d", 1), 2)  ->  open""")


class Instances(Values):

    def setUp(self):
        super().setUp()
        self.files({"m/main.tf": block("x_y.a")})

    def test_a_block_may_have_as_many_as_the_limit(self):
        def keys(count):
            self.root(block("x_y.a", f"count = {count}"))
            return self.keys()
        with mock.patch("main.MAX_INSTANCES", 3):
            self.agree("""
            3  ->  0 1 2
            4  ->  x_y.a's count, which is too large. The limit is 3 instances""", keys)

    def test_the_modules_count_together_with_the_root(self):
        def order(count):
            self.root(block('module "m"', 'source = "./m"', f"count = {count}"))
            return " ".join(self.told("order").split())
        with mock.patch("main.MAX_INSTANCES", 3):
            self.agree("""
            2  ->  wave 1: module.m.x_y.a (x2) critical path (1 step): module.m.x_y.a (x2)
            3
                ->  Error: Too many modules The limit is 3 instances of modules. Make a count or
                for_each smaller.""", order)


class Steps(Values):

    def test_each_round_of_a_loop_and_each_conversion_is_paid_for(self):
        self.scope = ""
        with mock.patch("main.MAX_STEPS", 1000):
            self.check("length([for a in range(400) : a])  ->  400")
            self.check("length([for a in range(500) : a])  ->  too large")

    def test_modules_that_cost_too_much_are_not_listed_one_by_one(self):
        self.root(block('module "m"', 'source = "./m"', "count = 100"), m=block("x_y.a"))
        with mock.patch("main.MAX_STEPS", 1000):
            self.says(self.told("order").partition("\n\n")[2], """
            (?) count or for_each is unknown for 1 resource. It needs module.m, which is
            too large. The limit is 1,000 steps.""")


class Modules(Values):

    def test_each_call_counts_with_its_blocks(self):
        self.root(block('module "a"', 'source = "./a"') + block('module "b"', 'source = "./b"'),
                  a=block("x_y.a") + block('module "b"', 'source = "../b"'), b=block("x_y.a"))
        for limit, status in ((7, 0), (6, 1)):
            with mock.patch("main.MAX_MODULE_BLOCKS", limit):
                self.assertEqual(status, self.run_main("order").status)

    def test_an_empty_directory_may_be_a_submodule_of_git(self):
        self.root(block('module "a"', 'source = "./lib/m"'))
        os.mkdir(self.path("lib"))
        self.assertIn("The directory lib is empty.", self.refused("validate"))
        self.files({"lib/other": ""})
        self.assertIn("There is no directory lib/m.", self.refused("validate"))
