"""Damaged files: a clear error or a correct result, no traceback, and nothing changed where the input is refused."""
import random
import unittest
from unittest import mock

from support import allowed, sampled

import fuzz


class DamagedFiles(unittest.TestCase):
    """The quick form of ``fuzz.py --count 20000``: the inputs are the same ones in every run."""

    sound: dict[str, fuzz.Files]

    @classmethod
    def setUpClass(cls) -> None:
        cls.sound = fuzz.samples()

    def test_a_hundred_inputs(self) -> None:
        """Configuration in both spellings, YAML, state, journal, and plans as files and as text."""
        with mock.patch.multiple(fuzz, SECONDS=allowed(fuzz.SECONDS), NATIVE_SECONDS=allowed(fuzz.NATIVE_SECONDS)):
            self.assertEqual([], fuzz.check_range(self.sound, 1, sampled(range(100), 25)))

    def test_the_sound_files_are_accepted(self) -> None:
        """Every command works on the undamaged directories, so a refusal is due to the damage."""
        import main
        for kind, commands in fuzz.COMMANDS.items():
            for command in commands:
                given = fuzz.Input("sound", kind, "none", command, self.sound[kind])
                got = fuzz.answer(main, given)
                self.assertEqual((0, "", []), (got.status, got.crash, fuzz.faults(given, got)),
                                 (kind, command, got.stdout, got.stderr))

    def test_an_input_is_always_the_same(self) -> None:
        """A name stands for one input, in every process."""
        for number in range(50):
            self.assertEqual(fuzz.make_input(self.sound, f"1/{number}"), fuzz.make_input(self.sound, f"1/{number}"))

    def test_every_kind_of_damage_is_drawn(self) -> None:
        """The harness itself: no form of damage is dead."""
        drawn = {fuzz.damage(random.Random(n), self.sound["native"][fuzz.NATIVE])[0] for n in range(300)}
        self.assertLessEqual(set(fuzz.BYTE_DAMAGE), drawn)
        self.assertLess(len(fuzz.BYTE_DAMAGE) + 10, len(drawn))
