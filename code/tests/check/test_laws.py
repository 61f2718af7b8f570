"""The six laws of the check hold for drawn changes. code/tools/random_repos/laws.py tries many more."""
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import support  # noqa: F401

import laws
import report_laws

SEEDS = (4, 7, 10, 16)  # between them, they have each kind of variant but the one that needs tofu


class NoLawIsBroken(unittest.TestCase):

    @classmethod
    def setUpClass(cls):
        cls.trials = []
        for seed in SEEDS:
            with tempfile.TemporaryDirectory() as scratch, mock.patch.dict(os.environ, XDG_CACHE_HOME=scratch):
                cls.trials += [(seed, name, fault) for name, fault, _ in laws.trials(seed, Path(scratch).resolve())]

    def holds(self, law, variants):
        own = [each for each in self.trials if each[1].startswith(f"{law}, ")]
        self.assertEqual(variants, len({name for _, name, _ in own}))
        self.assertEqual([], [each for each in own if each[2]])

    def test_another_edit_takes_no_stake_away(self):
        self.holds(1, variants=3)

    def test_a_comment_only_marks_the_stakes(self):
        self.holds(2, variants=1)

    def test_another_spelling_keeps_a_stop_and_a_pass(self):
        self.holds(3, variants=3)

    def test_noise_keeps_the_verdict(self):
        self.holds(4, variants=4)

    def test_less_knowledge_never_makes_a_stop_a_pass(self):
        self.holds(5, variants=2)

    def test_an_old_moved_block_turns_no_stop_into_a_pass(self):
        self.holds(6, variants=1)


class TheLawsOfTheReport(unittest.TestCase):
    """CI tries them on all baselines, and on a hundred drawn repositories."""

    def test_each_stake_is_named_undoing_the_edits_ends_a_loss_and_a_stop_shows_what_a_pass_would(self):
        sources = [*(each for each in report_laws.case_paths() if each.parent.name == "reports"), 24, 74]
        self.assertEqual({*report_laws.KEPT},
                         {*report_laws.results_of(source) for source in sources})
