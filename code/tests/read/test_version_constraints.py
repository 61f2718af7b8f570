"""Which versions a constraint allows.

Constraints on a provider version that exclude each other stop init, so they are an error.
"""
import math
import unittest

from native import Committed, block, requires
from support import main


class Constraints(unittest.TestCase):

    def test_only_the_last_number_of_a_pessimistic_one_may_rise(self):
        self.assertEqual([True, False, True, False], [main.allows(*pair) for pair in (
            ("~> 1.2", "1.9.0"), ("~> 1.2", "2.0.0"), ("~> 1.2.3", "1.2.9"), ("~> 1.2.3", "1.3.0"))])

    def test_an_exact_one_has_to_name_the_pre_release_too(self):
        self.assertEqual([True, False], [main.allows(text, "1.0.0-beta") for text in ("1.0.0-beta", "1.0.0")])

    def test_an_invalid_one_allows_nothing(self):
        self.assertFalse(main.allows("latest", "1.0.0"))

    def test_the_highest_major_release_follows_from_the_upper_bounds(self):
        self.assertEqual([math.inf, 5, 6, 5, 4], [main.highest_major(text) for text in (
            ">= 5", ">= 4, < 6.0", "< 6.1", "~> 5.2", "4.1.0, ~> 5.0")])


class TheVersionsOfARule(unittest.TestCase):

    def test_a_patch_can_be_a_bound(self):
        self.assertEqual([False, True, None], [main.is_in_span("2.9.8-", each) for each in ("2.9.7", "2.9.14", "~> 2.9")])

    def test_a_locked_or_pinned_pre_release_counts_as_that_version(self):
        self.assertEqual([False, True, True, False, False], [main.is_in_span("3.0.1~rc2-3.0.2~rc03", each) for each in (
            "3.0.1-rc1", ">= 2, = 3.0.1-rc2", "3.0.1-rc10", "3.0.2-rc03", "3.0.2")])


CALL = block('module "m"', 'source = "./m"') + block("aws_vpc.v")


class AConflictNeedsProof(Committed):

    def is_valid(self, root, module, **files):
        self.files({"main.tf": root + CALL, "m/main.tf": module, **files})
        return self.run_main("validate").status == 0

    def test_no_version_may_meet_both(self):
        for one, other, is_valid in (("~> 5.90", ">= 6.0", False), ("~> 5.90", ">= 5.99", True), ("5.1.0", "!= 5.1.0", False),
                                     ("> 5.1.0", "< 5.1.1", False), ("> 5.1.0", "<= 5.1.1", True), ("~> 5", "6.0.0", False),
                                     ("6.0.0-beta1", ">= 6.0", True), ("< 2", "< 1", True)):
            self.assertEqual(is_valid, self.is_valid(requires(one), requires(other)), (one, other))

    def test_the_source_tells_a_provider_and_not_its_local_name(self):
        self.assertFalse(self.is_valid(requires("1.0.0"), requires("2.0.0", "HashiCorp/aws", "cloud")))
        self.assertFalse(self.is_valid(block('provider "aws"', 'version = "1.0.0"'), requires("2.0.0")))
        self.assertTrue(self.is_valid(requires("1.0.0"), requires("2.0.0", "other/aws")))

    def test_an_override_file_wins(self):
        self.assertTrue(self.is_valid(requires("1.0.0"), requires("2.0.0"), **{"override.tf": requires("2.0.0")}))

    def test_so_may_one_that_is_still_to_be_generated(self):
        self.assertTrue(self.is_valid(requires("1.0.0"), requires("2.0.0"), **{"a_override.tf.tpl": "?"}))

    def test_the_error_names_both_and_other_commands_answer(self):
        self.is_valid(requires("~> 5.90"), requires(">= 6.0"))
        self.assertIn('"~> 5.90" is required by the root module at main.tf:3.\n">= 6.0" is required by module.m at m/main.tf:3.',
                      self.refused("validate"))
        self.assertIn("aws_vpc.v", self.done("order"))

    def test_the_check_fails_only_the_change_that_brings_it(self):
        self.commit({"main.tf": requires("~> 5.90") + CALL, "m/main.tf": requires(">= 5.0")})
        self.assertEqual(1, self.reviewed({"m/main.tf": requires(">= 6.0")})[0])
        self.commit({})
        self.assertEqual(0, self.reviewed({"m/main.tf": "\n" + requires(">= 6.1")})[0])
