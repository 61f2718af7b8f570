"""The commands give the same answers on Windows. windows.py imitates it."""
import io
import json
import os
import re
import shutil
import signal
import unittest
from functools import partialmethod
from pathlib import Path
from unittest import mock

import support
from support import CODE, FIXTURES, InStack, run, sampled, unwrapped
from windows import from_windows, held, main_on_windows, to_windows

import baselines
from stacks.fetching import WithCache, call

READS_FILES = r"terragrunt|\bfile\w*\(|templatefile|\.github|-> "


def on_windows(module=support):
    return mock.patch.object(module, "main", main_on_windows())


def code_outside(section):
    code = (CODE / "main.py").read_text(encoding="utf-8").partition("\nTYPE_TABLE = ")[0]
    return re.sub(rf"(?s)\n# --- {section} -.*?\n# --- ", "", code)


class OneSectionKnowsTheSystem(unittest.TestCase):

    def test_no_other_code_asks_which_system_it_runs_on(self):
        asking = r"\b(?:fcntl|msvcrt|ctypes|os\.name|sys\.platform|import platform|hasattr\((?:signal|os)\b)"
        self.assertEqual([], re.findall(asking, code_outside("what differs between systems")))


class EveryPathHasSlashes(unittest.TestCase):

    def test_only_the_section_on_paths_calls_what_gives_the_form_of_the_system(self):
        native = r"\bos\.(?:sep|getcwd|readlink|walk\(\w|path\.(?:abspath|expanduser|join|normpath|realpath|relpath))"
        self.assertEqual([], re.findall(native, code_outside("paths")))

    def test_a_path_on_another_drive_stays_whole(self):
        with mock.patch.object(main_on_windows().os.path, "relpath", side_effect=ValueError):
            self.assertEqual("C:/cache/a", main_on_windows().slashed.relpath("C:/cache/a", "D:/infra"))


class TheCheck(unittest.TestCase):
    """With MINIGRAPH_WINDOWS=1, each baseline with Terragrunt, a link, a workflow or a file that an expression reads."""

    def gives_the_same(self, path):
        with on_windows(baselines):
            self.assertEqual("", baselines.faults_of(path))


for each in baselines.case_paths() if os.environ.get("MINIGRAPH_WINDOWS") else ():
    if re.search(READS_FILES, each.read_text(encoding="utf-8")):
        setattr(TheCheck, f"test_{each.parent.name}/{each.stem}", partialmethod(TheCheck.gives_the_same, each))


class WhereGitChecksLinksOutAsFiles(unittest.TestCase):

    def test_a_new_target_counts_before_it_is_staged(self):
        files = {f"shared/{name}.txt": f'resource "aws_s3_bucket" "a" {{ bucket = "{name}" }}' for name in "ab"}
        with baselines.repository_of(baselines.Case("", {}, [], {**files, "app/main.tf": "-> ../shared/a.txt"}, "")):
            baselines.git("config core.symlinks false")
            Path("app/main.tf").unlink()
            Path("app/main.tf").write_text("../shared/b.txt")
            self.assertEqual(["fail"], baselines.run_check([])[0]["verdict"])

    def test_the_check_still_follows_them(self):
        cases = [baselines.parse_case(path.read_text(encoding="utf-8")) for path in baselines.case_paths()]
        linked = [each for each in cases if any("-> " in text for text in each.files.values())]
        self.assertGreater(len(linked), 5)
        for case in sampled(linked, 5):
            with baselines.repository_of(case), on_windows(baselines):
                baselines.git("add -A")
                baselines.git("config core.symlinks false")
                for path in filter(Path.is_symlink, [*Path().rglob("*")]):
                    path.unlink()
                baselines.git("checkout -- .")
                self.assertEqual(case.recorded, baselines.run_check(case.options)[1], case.written)


class TheOtherCommands(InStack):

    def test_they_print_the_same(self):
        for name in ("platform", "release", "demo"):
            shutil.copytree(FIXTURES / name, self.path(name))
            for words in ("validate", "order", "order -json", "graph", "graph -format=svg", "graph -format=html", "review -all",
                          "review -format=sarif", "why aws_instance.app aws_iam_role.app", "timings apply.log"):
                expected = run(self.path(name), *words.split())
                with on_windows():
                    self.assertEqual(expected, run(self.path(name), *words.split()), (name, words))

    def test_a_source_with_a_drive_is_no_remote_one(self):
        unit = 'terraform { source = "${get_repo_root()}/modules//«a¦mistyped»" }'
        case = baselines.Case("", {}, [], {"live/terragrunt.hcl": unit, "modules/a/main.tf": 'resource "aws_vpc" "a" {}'}, "")
        with baselines.repository_of(case):
            expected = baselines.run_check([])[0]
            with on_windows(baselines):
                self.assertEqual(expected, baselines.run_check([])[0])

    def test_a_typed_path_may_have_backslashes(self):
        for words in (r"why live\shop live\database", r"graph -focus=live\queue", r"validate live\shop"):
            expected = run(str(FIXTURES / "platform"), *from_windows(words).split())
            with on_windows():
                self.assertEqual(expected, run(str(FIXTURES / "platform"), *words.split()), words)

    def test_a_terminal_needs_no_alarm_signal(self):
        terminal = type("Terminal", (io.StringIO,), {"isatty": lambda _: True})
        with on_windows():
            self.assertEqual(0, run(str(FIXTURES / "demo"), "order", stream=terminal).status)

    def test_an_option_that_powershell_has_split_is_told_to_use_quotes(self):
        for words, option in (("plan -replace=random_pet .name", "-replace=random_pet.name"),
                              ("apply -var-file= .\\a.tfvars", "-var-file=.\\a.tfvars"),
                              ("plan -var=password=hunter .2", "-var=NAME=VALUE")):
            with on_windows():
                self.assertIn(f'Put it in quotes: "{option}"', unwrapped(self.refused(*words.split())))
            self.assertNotIn("PowerShell", self.refused(*words.split()))


class WithAReadOnlyFile(InStack):
    JOURNAL = ".terraform.tfstate.journal/entries"

    def setUp(self):
        super().setUp()
        self.file("a")
        patch = on_windows()
        self.main = patch.start()
        self.addCleanup(patch.stop)

    def file(self, content):
        self.stack({"local_file": {"a": {"filename": "a.txt", "content": content, "file_permission": "0400"}}})


class TheEngine(WithAReadOnlyFile):

    def test_it_leaves_no_journal_no_draft_and_no_read_only_file(self):
        for command in ("apply", "plan", "destroy"):
            self.done(command)
        self.assertEqual([".terraform.tfstate.timings", "terraform.tfstate", "terraform.tfstate.backup"], self.names())

    def test_an_empty_state_file_stays_because_it_could_be_removed_only_after_its_lock(self):
        self.done("plan")
        self.assertEqual([], self.names())
        self.done("destroy")
        self.assertEqual((["terraform.tfstate"], ""), (self.names(), self.text()))

    def test_a_lock_keeps_out_writers_but_no_reader(self):
        self.done("apply")
        with self.main.StateFile(self.path("terraform.tfstate"), "OperationTypeApply"):
            self.assertIn("Error acquiring the state lock", self.refused("destroy"))
            self.assertEqual("local_file.a\n", self.done("state", "list"))

    def test_hidden_files_are_overwritten(self):
        for name in (".terraform.tfstate.lock.info", ".terraform.tfstate.timings", ".env"):
            support.write(self.directory, name, "old " * 100)
        self.stack({"local_file": {"a": {"filename": ".env", "content": "new"}}})
        self.done("apply")
        self.assertEqual(("new", False), (self.text(".env"), "old" in self.text(".terraform.tfstate.timings")))

    def test_a_first_backend_takes_the_state_along(self):
        self.done("apply")
        support.write(self.directory, "b.tf.json", {"terraform": {"backend": {"local": {"path": "b.tfstate"}}}})
        self.done("init", "-migrate-state")
        self.assertEqual(("", "local_file.a\n"), (self.text(), self.done("state", "list")))

    def test_a_first_backend_leaves_the_text_of_a_linked_state_to_its_other_users(self):
        for link in (os.link, os.symlink):
            with self.subTest(link.__name__):
                self.setUp()
                self.done("apply")
                os.rename(self.path("terraform.tfstate"), self.path("shared"))
                link(self.path("shared"), self.path("terraform.tfstate"))
                support.write(self.directory, "b.tf.json", {"terraform": {"backend": {"local": {"path": "b.tfstate"}}}})
                ran = self.run_main("init", "-migrate-state")
                self.assertIn("local_file", self.text("shared"))
                self.assertEqual((0, link is os.link), (ran.status, "is a hard link" in ran.out + ran.err))

    def test_a_file_of_the_same_size_with_other_bytes_is_not_taken_for_the_open_one(self):
        for name in "ab":
            support.write(self.directory, name, name)
        with open(self.path("a"), "rb") as file:
            self.assertEqual([True, False], [self.main.is_still_at(file, self.path(name)) for name in "ab"])

    def test_an_apply_notices_that_the_other_side_of_a_share_has_replaced_the_state(self):
        self.done("apply")
        support.write(self.directory, "committed", self.text())
        self.stack({"terraform_data": {"b": {}}})

        def create(_, planned, __):
            os.replace(self.path("committed"), self.path("terraform.tfstate"))
            return {**planned, "id": "b"}
        with mock.patch.object(self.main.TerraformData, "create", create):
            self.done("apply")
        self.assertEqual("terraform_data.b\n", self.done("state", "list"))

    def test_basename_and_dirname_take_backslashes(self):
        self.stack({"terraform_data": {"a": {}}}, output={"o": {"value": '${dirname("a\\\\b\\\\c")} ${basename("a\\\\b")}'}})
        self.done("apply")
        self.assertEqual("a/b b", self.done("output", "-raw", "o"))

    def test_a_signal_waits_until_a_guarded_block_is_done(self):
        order = []
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, lambda *_: order.append("signal")))
        with self.main.signals_held_back():
            signal.raise_signal(signal.SIGINT)
            order.append("block")
        self.assertEqual(["block", "signal"], order)


class AFileThatAnotherProgramHolds(WithAReadOnlyFile):

    def setUp(self):
        super().setUp()
        for content in "bc":
            self.done("apply")
            self.file(content)

    def test_is_waited_for(self):
        for name in ("a.txt", "terraform.tfstate", "terraform.tfstate.backup"):
            self.file(name)
            with held(self.path(name), pauses=5):
                self.done("apply")
            self.assertEqual((name, []), (self.text("a.txt"), self.planned()))

    def test_is_named_in_an_error_in_the_end_and_nothing_is_lost(self):
        for name in ("a.txt", "terraform.tfstate", "terraform.tfstate.backup"):
            self.file(name)
            with held(self.path(name)):
                self.assertIn(f"{name}: another program is using the file", unwrapped(self.refused("apply")))
            self.done("apply")
            self.assertEqual((name, {"local_file.a": ["current"]}), (self.text("a.txt"), self.objects()))

    def test_is_no_missing_state_for_a_reader(self):
        with held(self.path("terraform.tfstate")):
            self.assertIn("another program is using the file", unwrapped(self.refused("state", "list")))

    def test_is_no_damaged_journal_that_may_be_deleted(self):
        with held(self.path("terraform.tfstate.backup")):
            self.refused("apply")
        with held(self.path(self.JOURNAL)):
            self.assertNotIn("delete", self.refused("destroy"))
        self.done("destroy")
        self.assertNotIn("a.txt", self.names())


class Downloading(WithCache):
    BUMP = call("acme/m/aws", 'version = "«1.0.0¦2.0.0»"')

    def setUp(self):
        super().setUp()
        os.environ["XDG_CACHE_HOME"] = to_windows(os.environ["XDG_CACHE_HOME"])

    def test_it_needs_neither_locks_nor_a_shell_and_leaves_no_scratch_directory(self):
        bucket = json.dumps({"resource": {"aws_s3_bucket": {"b": {"bucket": "VERSION"}}}})
        self.tool(f"""version=$(sed -n 's/.*version = "\\(.*\\)"/\\1/p' main.tf); mkdir -p .terraform/modules/m
            echo '{bucket}' | sed "s/VERSION/$version/" > .terraform/modules/m/main.tf.json
            printf '%s\\r\\n' "Downloading acme/m/aws $version for m..." '- m in .terraform\\modules\\m'""")
        (self.cache / "scratch-old").mkdir(parents=True)
        (self.cache / "scratch-old" / "held").touch()
        with on_windows():
            self.assertEqual(["replace module.m.aws_s3_bucket.b"], self.got(self.BUMP)[0])
        self.assertEqual([], [name for name in os.listdir(self.cache) if name.startswith("scratch")])

    def test_one_that_hangs_is_ended(self):
        self.tool("exec sleep 600")
        os.environ["MINIGRAPH_GET_SECONDS"] = "0"
        with on_windows():
            self.assertIn("It took more than 0 s", self.got(self.BUMP)[1][0])
