"""Which versions a constraint allows."""
import math
import unittest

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
