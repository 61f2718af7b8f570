"""Installing: what the package takes from the program. CI builds and installs the wheel."""
import os
import re
import unittest

from support import CODE, main

PACKAGE = (CODE / "pyproject.toml").read_text(encoding="utf-8")


class TheHooks(unittest.TestCase):
    def test_the_program_that_they_name_can_be_run(self) -> None:
        self.assertTrue(os.access(CODE / "main.py", os.X_OK))


class ThePackage(unittest.TestCase):
    def test_its_command_is_a_function_of_the_program(self) -> None:
        module, _, function = re.search(r'^minigraph = "(.*)"', PACKAGE, re.MULTILINE)[1].partition(":")
        self.assertIn(f'"main.py" = "{module}.py"', PACKAGE)
        self.assertTrue(callable(getattr(main, function)))

    def test_it_takes_its_version_from_the_program(self) -> None:
        pattern = re.search(r"^pattern = '(.*)'", PACKAGE, re.MULTILINE)[1]
        source = (CODE / "main.py").read_text(encoding="utf-8")
        self.assertEqual(re.search(pattern, source, re.MULTILINE)["version"], main.VERSION)

    def test_it_has_the_license_of_the_repository(self) -> None:
        self.assertEqual((CODE / "LICENSE").read_text(encoding="utf-8"),
                         (CODE.parent / "LICENSE").read_text(encoding="utf-8"))
