"""tools/spec_quality/release_check.py, on a tiny repository and with stand-ins for the program."""
import contextlib
import io
import unittest
from pathlib import Path
from unittest import mock

from support import CODE, sampled, temporary_directory

import release_check as tool

BUCKET = 'locals {\n  team = "a"\n}\n\nresource "aws_s3_bucket" "logs" {\n  bucket = "NAME"\n}\n'
PASSES = 'print("### fine")'


def blames(place: str) -> str:
    return f'print("### bad\\n\\n🔴 **`a` changes** at `{place}`."); raise SystemExit(2)'


class WithClone(unittest.TestCase):
    """The last commit of the clone renames a bucket in line 6."""

    def setUp(self):
        scratch = temporary_directory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)
        self.clone = self.folder / "clone"
        tool.git(self.folder, "init", "-q", "clone")
        self.commit({"main.tf": BUCKET.replace("NAME", "old"), "large.zip": "large"})
        self.commit({"main.tf": BUCKET.replace("NAME", "new")})

    def commit(self, files):
        for name, text in files.items():
            (self.clone / name).write_bytes(text.encode())
        tool.git(self.clone, "add", "-A")
        tool.git(self.clone, "-c", "user.name=a", "-c", "user.email=a@example.invalid", "commit", "-qm", "edit")

    def lose(self, revision):
        name = tool.git(self.clone, "rev-parse", revision).strip()
        path = self.clone / ".git" / "objects" / name[:2] / name[2:]
        path.chmod(0o600)
        path.unlink()

    def stand_in(self, name, body, for_command="review"):
        text = f"import sys\ndef command():\n    if sys.argv[1] == {for_command!r}: {body}\n"
        (self.folder / name).write_text(text, encoding="utf-8")
        return self.folder / name

    def check(self, present, *options, clone=None):
        """Return the exit code and the kind of each remark. The earlier program passes everything."""
        program = present if isinstance(present, Path) else self.stand_in("present.py", present)
        with contextlib.redirect_stdout(io.StringIO()) as output:
            code = tool.command([str(self.stand_in("earlier.py", PASSES)), str(clone or self.clone), *options], program)
        *self.remarks, self.counts = output.getvalue().splitlines()
        return code, [line.split()[0] for line in self.remarks]


class AReplay(WithClone):

    def test_the_real_program_keeps_the_laws_and_its_other_verdict_is_no_failure(self):
        result = self.check(CODE / "main.py", "--comments", str(self.folder / "comments"))
        self.assertEqual((0, [*["output"] * 5, "verdict", "headline"]), result)
        self.assertIn(": pass -> fail", self.remarks[-2])
        self.assertEqual("commits: 1, skipped: 0, other verdicts: 1, other headlines: 1, other outputs: 5,"
                         " slow: 0, broken laws: 0",
                         self.counts)
        earlier, present = (path.read_text(encoding="utf-8") for path in sorted(self.folder.glob("comments/*")))
        self.assertEqual(("### fine\n", [("main.tf", 6)]), (earlier, tool.places_of_edits(present)))

    def test_it_takes_the_last_commits_that_edit_terraform_files_also_from_a_bare_clone(self):
        self.commit({"a.tfvars": "a = 1\n"})
        edit = tool.git(self.clone, "rev-parse", "HEAD")[:10]
        self.commit({"notes.txt": "a"})
        tool.git(self.folder, "clone", "-q", "--bare", "clone", "bare")
        self.assertEqual((0, ["headline"]), self.check('print("### good")', "--commits=1", clone=self.folder / "bare"))
        self.assertIn(f"{edit}: fine -> good", self.remarks[0])

    def test_it_changes_nothing_in_the_clone_even_through_a_link(self):
        (self.clone / "link.tf").symlink_to(self.clone / "main.tf")
        self.commit({})
        before = {path: path.read_bytes() for path in self.clone.rglob("*") if path.is_file()}
        self.assertEqual((0, []), self.check(PASSES))
        self.assertEqual(before, {path: path.read_bytes() for path in self.clone.rglob("*") if path.is_file()})

    def test_a_large_file_that_the_clone_lacks_is_no_part_of_the_change(self):
        self.lose("HEAD:large.zip")
        self.assertEqual((0, []), self.check(
            'import subprocess; assert subprocess.getoutput("git diff --name-only HEAD~") == "main.tf"; ' + PASSES))

    def test_a_commit_that_lacks_a_terraform_file_is_skipped(self):
        self.lose("HEAD^:main.tf")
        self.commit({"a.tfvars": "a = 1\n"})
        self.assertEqual((0, ["skipped"]), self.check(PASSES))

    def test_it_is_no_success_if_the_clone_lacks_all_earlier_commits(self):
        self.lose("HEAD^")
        self.assertEqual((2, ["skipped"]), self.check(PASSES))

    def test_a_wrong_argument_is_named(self):
        earlier, clone = str(self.stand_in("earlier.py", PASSES)), str(self.clone)
        for words, message in ((["no-such-commit", clone], "neither a file nor a commit"),
                               ([f"{clone}/main.tf", clone], "no main.py of minigraph"),
                               ([earlier, str(self.folder)], "not the top folder of a git repository"),
                               ([earlier, clone, "--commits=0"], "must be 1 or more"),
                               ([earlier, clone, "--comments", earlier], "cannot make the folder")):
            with self.subTest(message), contextlib.redirect_stderr(io.StringIO()) as errors:
                self.assertRaises(SystemExit, tool.command, words)
                self.assertIn(message, errors.getvalue())


class TheLaws(WithClone):

    def test_a_traceback_breaks_one(self):
        self.assertEqual((1, ["verdict", "headline", "traceback"]), self.check("1 / 0"))
        self.assertIn("ZeroDivisionError", self.remarks[-1])

    def test_so_does_that_of_another_read_only_command(self):
        for name in sampled(("order", "graph", "validate", "diff"), 1):
            code, kinds = self.check(self.stand_in("present.py", "1 / 0", name))
            self.assertEqual((1, "traceback"), (code, kinds[0]))
            self.assertRegex(self.remarks[0], f": {name}.*ZeroDivisionError")

    def test_a_place_that_is_not_edited_breaks_one(self):
        self.assertEqual((1, ["verdict", "headline", "place"]), self.check(blames("main.tf:1")))

    def test_the_first_line_of_an_edited_block_is_a_true_place(self):
        self.assertEqual((0, ["verdict", "headline"]), self.check(blames("main.tf:5")))

    def test_brackets_in_strings_comments_and_heredocs_do_not_end_a_block(self):
        text = 'a {\n  b = "}" # }\n  c = <<-END\n}\n  END\n}\nd = 1\n'
        self.assertEqual([range(1, 7), range(2, 3), range(3, 6)], [tool.extent(text, line) for line in (1, 2, 3)])

    def test_blaming_the_line_or_the_name_of_an_unused_local_value_breaks_one(self):
        for blame in ("`a` changes** at `main.tf:2`", f"`local.{tool.UNUSED}_0_` is set**"):
            body = f'{PASSES}; "{tool.UNUSED}" in open("main.tf").read() and print("🔴 **{blame}.")'
            self.assertEqual((1, ["unused"]), self.check(body))

    def test_a_loss_that_the_report_does_not_name_breaks_one(self):
        with mock.patch.object(tool.laws_of_reports.main, "causes_lines", return_value=[]):
            self.assertEqual((1, ["verdict", "headline", "naming"]), self.check(blames("main.tf:6")))

    def test_a_slow_commit_is_only_named(self):
        with mock.patch.object(tool, "SLOW_SECONDS", -1):
            self.assertEqual((0, ["slow"]), self.check(PASSES))
