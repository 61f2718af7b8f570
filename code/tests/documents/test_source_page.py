"""outputs/docs/source.md shows the code that main.py has, in the one order in which a learner reads it."""
import re
import subprocess
import sys
import unittest

from documents.source_page import COPY, PAGE, copied_anew, lesson
from support import CODE

TUTORIAL = CODE / "tests" / "tutorial"


class ThePage(unittest.TestCase):

    maxDiff = None

    def stages(self):
        """Map each file of specs that the page links to the names that it shows in that stage."""
        sections = PAGE.read_text(encoding="utf-8").split("\n## ")[1:]
        return {re.search(r"test_\w+\.py", each)[0]: [name for name, _ in COPY.findall(each)] for each in sections}

    def test_has_the_present_code_and_records(self):
        self.assertEqual(copied_anew(), PAGE.read_text(encoding="utf-8"),
                         "run: PYTHONPATH=code/tests python3 -m documents.test_documents --write")

    def test_has_under_750_lines_of_code(self):
        fenced = re.findall(r"(?ms)^```\w.*?\n(.*?)^```$", PAGE.read_text(encoding="utf-8"))
        self.assertLess("".join(fenced).count("\n"), 750)

    def test_has_the_functions_of_the_lesson_in_the_order_of_the_program(self):
        shown = [name for names in self.stages().values() for name in names if name in lesson()]
        self.assertEqual([name for name in lesson() if name != "load_config"], shown)

    def test_has_the_order_of_the_heads_of_the_specs(self):
        heads = {path.name: re.findall(r"([\w.]+)\(\)", path.read_text(encoding="utf-8").split('"""')[1])
                 for path in sorted(TUTORIAL.glob("test_0[1-7]*.py"))}
        self.assertEqual([*heads.items()], [*self.stages().items()])


class TheSpecsOfTheTutorial(unittest.TestCase):

    def test_run_wherever_a_learner_types_the_command(self):
        for directory, words in ((TUTORIAL, "test_03_cycles"), (TUTORIAL, "discover -p test_03*"),
                                 (CODE.parent, "discover -s code/tests/tutorial -p test_03*")):
            command = [sys.executable, "-m", "unittest", *words.split()]
            done = subprocess.run(command, cwd=directory, capture_output=True, text=True)
            self.assertRegex(done.stderr, r"Ran 4 tests .*\n\nOK")
