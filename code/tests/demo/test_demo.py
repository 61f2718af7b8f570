"""Around the demo: the ways to go wrong, the same bytes in every run, and a state shared with the real tool."""
import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from typing import Any
from collections.abc import Iterator

import cases
from tutorial.lesson import files
from features import needs_links
from support import CODE, FIXTURES, files_left_in, run, temporary_directory, write

TOOL = shutil.which("tofu") or shutil.which("terraform")


class NothingButAClearError(unittest.TestCase):
    """What cannot be read or understood: one error, exit status 1, no traceback, nothing written."""

    def refused(self, files_given: dict[str, Any], words: tuple[str, ...], says: str) -> None:
        """Run a command as a process and check how it is refused."""
        with tempfile.TemporaryDirectory() as directory:
            for name, content in files_given.items():
                write(directory, name, content)
            before = files(directory)
            done = subprocess.run([*cases.program().command, *words], cwd=directory, capture_output=True,
                                  text=True, encoding="utf-8")
            self.assertEqual((done.returncode, done.stdout), (1, ""), words)
            self.assertIn(says, done.stderr)
            self.assertNotIn("Traceback", done.stderr)
            self.assertEqual(files(directory), before)

    def test_an_unknown_file_or_directory(self) -> None:
        self.refused({}, ("apply", "nope.plan"), "nope.plan: no such file or directory")
        self.refused({}, ("-chdir=nope", "plan"), "-chdir=nope is not a directory")

    @needs_links
    def test_an_unreadable_file(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            os.mkdir(os.path.join(directory, "main.tf.json"))  # root may read any file, but no directory as one
            os.symlink("nowhere", os.path.join(directory, "other.tf.json"))
            said = run(directory, "apply")
        self.assertEqual((said.out, said.status), ("", 1))
        self.assertIn("other.tf.json", said.err)

    def test_invalid_json_names_file_and_line(self) -> None:
        self.refused({"main.tf.json": '{\n  "locals": {"a": 1,}\n}\n'}, ("apply",),
                     "Error: Invalid JSON\n\n  on main.tf.json line 2:\n")

    def test_an_empty_directory(self) -> None:
        for command in ("validate", "order", "graph", "plan", "apply"):
            with tempfile.TemporaryDirectory() as directory:
                said = run(directory, command)
                self.assertEqual([], files_left_in(directory))
            self.assertEqual((said.out, said.status), ("", 1), command)
            self.assertIn("Error: No configuration files\n", said.err)

    def test_an_unknown_command_or_option(self) -> None:
        self.refused({}, ("aply",), 'minigraph has no command "aply". Did you mean "apply"?')
        self.refused({}, ("apply", "-auto-aprove"), 'Did you mean "-auto-approve"?')


class SameBytesEveryRun(unittest.TestCase):
    """No output depends on the order of a hash table."""

    def test_order_graph_plan_and_loops_under_two_hash_seeds(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            demo = shutil.copytree(FIXTURES / "demo", os.path.join(directory, "demo"))
            calls = [[f"-chdir={demo}", "order"], [f"-chdir={demo}", "graph", "--full"], [f"-chdir={demo}", "plan"],
                     [f"-chdir={FIXTURES / 'cycle-eight'}", "graph", "-draw-cycles"]]
            code = os.path.dirname(cases.compiled(CODE / "main.py"))
            script = f"import sys; sys.path.insert(0, {code!r}); import main\nfor words in {calls!r}: main.main(words)\n"
            outputs = [subprocess.run([sys.executable, "-S", "-c", script], env={**os.environ, "PYTHONHASHSEED": seed},
                                      capture_output=True) for seed in ("1", "2")]
        self.assertEqual(outputs[0].stdout, outputs[1].stdout)
        self.assertEqual(outputs[0].stderr, outputs[1].stderr)
        self.assertEqual(outputs[0].stderr.count(b"Error: Cycle: "), 2)


@unittest.skipUnless(TOOL, "neither tofu nor terraform is on PATH")
class StateSharedWithTheRealTool(unittest.TestCase):
    """Either tool finds nothing to do after the other's apply."""

    STACK = {"resource": {"terraform_data": {
        "a": {"input": {"list": [1, 2.5, "x", True, None]}},
        "b": {"input": "from ${terraform_data.a.id}", "triggers_replace": ["${terraform_data.a.output}"]},
        "c": {"depends_on": ["terraform_data.b"], "lifecycle": {"create_before_destroy": True}}}},
        "output": {"a": {"value": "${terraform_data.a.output}"}}}

    @staticmethod
    @contextlib.contextmanager
    def stack() -> Iterator[str]:
        """Yield a directory with the stack."""
        with temporary_directory() as directory:
            write(directory, "main.tf.json", StateSharedWithTheRealTool.STACK)
            yield directory

    def real(self, directory: str, *words: str) -> str:
        """Run the real tool and return what it prints."""
        done = subprocess.run([str(TOOL), *words], cwd=directory,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, encoding="utf-8")
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def test_the_real_tool_sees_no_changes_after_our_apply(self) -> None:
        with self.stack() as directory:
            self.assertEqual(run(directory, "apply").status, 0)
            self.assertIn("No changes.", self.real(directory, "plan", "-no-color", "-input=false"))

    def test_minigraph_sees_no_changes_after_the_real_apply(self) -> None:
        with self.stack() as directory:
            self.real(directory, "apply", "-no-color", "-input=false", "-auto-approve")
            said = run(directory, "plan", "-detailed-exitcode")
            self.assertIn("No changes.", said.out)
            self.assertEqual(said.status, 0)
