"""Installing: what the package takes from the program, and what works on Windows. CI builds and installs the wheel."""
from __future__ import annotations

import os
import re
import subprocess
import sys
import unittest

import cases
import support
from support import CODE, FIXTURES, InStack, main

PACKAGE = (CODE / "pyproject.toml").read_text(encoding="utf-8")
WITHOUT_POSIX = """
import os, signal, sys
sys.modules["fcntl"] = sys.modules["termios"] = sys.modules["resource"] = None
for module, names in ((os, "fork getuid uname mkfifo chown"), (signal, "SIGALRM SIGHUP SIGPIPE alarm setitimer")):
    for name in names.split():
        delattr(module, name)
sys.stderr.isatty = lambda: True
sys.path.insert(0, sys.argv.pop(1))
import main
main.command()
"""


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


class OnWindows(InStack):
    """Without the modules and signals that Windows lacks."""

    def said(self, *words: str) -> support.Ran:
        """Return how a command ended in a Python like that of Windows."""
        code = os.path.dirname(cases.compiled(CODE / "main.py"))
        done = subprocess.run([sys.executable, "-S", "-c", WITHOUT_POSIX, code, f"-chdir={self.directory}", *words],
                              capture_output=True, encoding="utf-8")
        return support.Ran(done.returncode, done.stdout, done.stderr)

    def test_questions_are_answered(self) -> None:
        release = FIXTURES / "release"
        for name in ("main.tf", "apply.log"):
            support.write(self.directory, name, (release / name).read_bytes())
        for words, status in (("validate", 0), ("order", 0), ("graph", 0), ("graph -format=svg", 0), ("review", 2),
                              ("why aws_instance.app aws_iam_role.app", 0), ("timings apply.log", 0)):
            with self.subTest(words):
                ran = self.said(*words.split())
                self.assertEqual((ran.status, ran.err, bool(ran.out)), (status, "", True))

    def test_what_needs_the_lock_says_where_it_works(self) -> None:
        self.stack({"terraform_data": {"a": {}}})
        for words in ("plan", "apply", "destroy", "taint terraform_data.a"):
            ran = self.said(*words.split())
            self.assertEqual(ran.status, 1)
            self.assertIn("Error: This command needs macOS or Linux", ran.err)
