"""A spec that runs in another process ends here as it ends there."""
import contextlib
import io
import os
import subprocess
import sys
import unittest
import warnings
from unittest import mock

from spreading import Workers
from support import CODE, InStack

from case_tools import write_files


class Example(unittest.TestCase):
    """Ends of every kind, for the specs below; one of them takes its whole process with it."""

    def a_succeeds(self) -> None:
        pass

    def b_fails(self) -> None:
        self.fail("the sum is wrong")

    def c_fails_in_a_part(self) -> None:
        with self.subTest("half"):
            self.fail("the half is wrong")

    def d_breaks(self) -> None:
        raise OSError("no such disk")

    def e_is_skipped(self) -> None:
        self.skipTest("no disk at all")

    def f_dies(self) -> None:
        os._exit(0)

    def g_comes_after_a_death(self) -> None:
        pass


class Unprepared(unittest.TestCase):

    @classmethod
    def setUpClass(cls) -> None:
        raise OSError("no such folder")

    def a_never_runs(self) -> None:
        pass


class SpreadSpecs(unittest.TestCase):

    def ended(self, *specs):
        result = unittest.TestResult()
        with warnings.catch_warnings():  # an earlier spec in this process may have left a thread behind
            warnings.filterwarnings("ignore", ".*multi-threaded, use of fork")
            Workers(2).stand_ins(unittest.TestSuite(specs)).run(result)
        self.assertEqual((len(specs), []), (result.testsRun, result.errors))
        return {spec.id().rpartition(".")[2]: text.strip().rpartition("\n")[2] for spec, text in result.failures + result.skipped}

    def test_each_end_is_told_for_its_own_spec(self):
        names = "a_succeeds b_fails c_fails_in_a_part d_breaks e_is_skipped".split()
        self.assertEqual({"b_fails": "AssertionError: the sum is wrong", "c_fails_in_a_part": "AssertionError: the half is wrong",
                          "d_breaks": "OSError: no such disk", "e_is_skipped": "no disk at all"},
                         self.ended(*map(Example, names * 3)))

    def test_a_class_that_cannot_be_set_up_fails_its_specs(self):
        self.assertEqual({"a_never_runs": "OSError: no such folder"},
                         self.ended(Unprepared("a_never_runs"), Example("a_succeeds")))

    def test_those_of_a_quick_folder_come_first_although_they_are_loaded_last(self):
        workers, quick = Workers(2), Example("a_succeeds")
        quick.id = lambda: "tutorial.quick"
        loaded = [workers.stand_ins(unittest.TestSuite([spec])) for spec in (Example("e_is_skipped"), quick)]
        self.assertEqual(["quick", "e_is_skipped"], [each.id().rpartition(".")[2] for suite in loaded for each in suite])

    def test_a_long_run_begins_with_its_size_and_the_command_for_the_tutorial(self):
        with mock.patch("spreading.LONG_RUN", 2), contextlib.redirect_stderr(io.StringIO()) as told:
            self.ended(*map(Example, ["a_succeeds"] * 2))
            self.ended(*map(Example, ["a_succeeds"] * 3))
        self.assertRegex(told.getvalue(), r"\A3 specs take minutes.* python3 -m unittest discover -s .*tutorial\n\Z")

    def test_a_process_that_dies_fails_the_specs_of_its_batch(self):
        self.assertEqual(dict.fromkeys(["f_dies", "g_comes_after_a_death"], "its process ended without a word"),
                         self.ended(Example("f_dies"), Example("g_comes_after_a_death")))


class AFileThatCannotBeLoadedFailsTheRun(InStack):

    def test_whatever_its_error_and_also_in_a_folder_with_the_name_of_a_method_of_a_spec(self):
        errors = {"attribute": "import os\nos.no_such_name", "import": "import no_such_module", "syntax": "no such syntax",
                  "exit": "raise SystemExit(0)"}
        write_files(self.directory, {
            "run/__init__.py": (CODE / "tests/run/__init__.py").read_text(encoding="utf-8"),
            "run/test_sound.py": "import unittest\nclass A(unittest.TestCase):\n    def test_it(self): pass\n",
            **{f"run/test_{name}.py": text for name, text in errors.items()}})
        done = subprocess.run([sys.executable, "-m", "unittest", "discover"], cwd=self.directory, capture_output=True, text=True,
                              env={**os.environ, "PYTHONPATH": str(CODE / "tests")})
        self.assertEqual(1, done.returncode)
        self.assertRegex(done.stderr, r"(?s)no_such_name.*Ran 5 tests.*FAILED \(failures=4\)")
