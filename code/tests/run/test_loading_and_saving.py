"""When the state file is written, and what an empty one means.

What an apply does if git, an editor or a colleague puts another file in the place of its state.
"""
import contextlib
import json
import os
import shutil
import threading
import time
from unittest import mock

from features import needs_removal_of_open_files
from native import block
from support import main, unwrapped

from engine import Engine, file, thing

STATE = "terraform.tfstate"
FAILING = block("local_file.f", 'filename = "main.tf/x"', 'content = "x"')


class ARunSavesAsItGoes(Engine):

    def test_a_finished_object_is_in_the_file_during_a_sleep_and_the_last_save_has_the_next_serial(self):
        self.applied(thing("a"))
        before, seen = self.text(), []
        self.root(thing("a") + thing("b") + block("time_sleep.s", "depends_on = [terraform_data.b]", 'create_duration = "1s"'))

        def create(planned, runtime):
            for _ in range(1000):
                if '"name": "b"' in (text := self.text()) and text.endswith("}\n"):
                    break
                threading.Event().wait(0.02)
            seen.append(json.loads(text))
            return {**planned, "id": "s"}
        with mock.patch.object(main.PROVIDERS["time_sleep"], "create", create), \
                mock.patch("time.monotonic", time.perf_counter):
            self.done("apply")
        self.assertEqual((["a", "b"], 3), ([each["name"] for each in seen[0]["resources"]], seen[0]["serial"]))
        self.assertEqual((4, before), (self.state()["serial"], self.text(f"{STATE}.backup")))

    def test_one_whose_steps_all_fail_leaves_the_state_and_its_backup_as_they_were(self):
        self.applied(thing("a"))
        self.applied(thing("a") + thing("b"))
        self.files({STATE: self.text().replace(main.TERRAFORM_VERSION, "1.11.5")})
        before = self.text(), self.text(f"{STATE}.backup")
        self.root(thing("a") + thing("b") + FAILING)
        self.refused("apply")
        self.assertEqual(before, (self.text(), self.text(f"{STATE}.backup")))

    def test_one_whose_steps_all_fail_writes_back_a_state_that_was_overwritten_while_it_planned(self):
        self.applied(thing("a"))
        older = self.text()
        self.applied(thing("a") + thing("b"))
        before, begin = self.state(), main.Apply.begin
        self.root(thing("a") + thing("b") + FAILING)

        def overwrite_and_begin(run):
            self.files({STATE: older})
            begin(run)
        with mock.patch.object(main.Apply, "begin", overwrite_and_begin):
            self.refused("apply")
        self.assertEqual(before, self.state())

    def test_the_room_that_a_killed_run_has_reserved_goes_with_the_next_apply(self):
        self.applied(thing("a"))
        before = self.text()
        self.files({STATE: before + "  "})
        self.done("apply")
        self.assertEqual(before, self.text())

    def test_a_command_that_changes_nothing_leaves_the_file_of_state_out(self):
        self.applied(thing("a"))
        self.done("apply", "-replace=terraform_data.a", "-state-out=other")
        before = self.text("other")
        self.done("taint", "-allow-missing", "-state-out=other", "terraform_data.none")
        self.assertIn("is left as it was", " ".join(self.run_main("apply", "-state-out=other").err.split()))
        self.assertEqual(before, self.text("other"))

    def test_but_an_apply_fills_one_that_is_empty_or_has_an_earlier_state(self):
        self.applied(thing("a"))
        earlier = self.text()
        self.applied(thing("a") + thing("b"))
        for text in ("", earlier):
            self.files({"other": text})
            self.done("apply", "-state-out=other")
            self.assertEqual(self.state()["resources"], json.loads(self.text("other"))["resources"])


class AnEmptyStateFile(Engine):

    def test_is_a_state_without_objects_while_a_first_apply_runs(self):
        self.files({STATE: "", ".terraform.tfstate.journal": "its header"})
        with mock.patch.object(main, "is_in_use", return_value=True), mock.patch("time.sleep"):
            self.assertEqual("", self.done("state", "list"))

    def test_is_not_made_by_a_plan(self):
        self.root(thing("a"))
        with mock.patch.object(main, "remove_locked_file"):
            self.done("plan")
        self.assertNotIn(STATE, self.names())

    def test_is_no_state_for_the_order_of_a_destroy(self):
        self.root(thing("a") + thing("b", "input = terraform_data.a.id"))
        without = self.done("order", "-destroy"), self.done("graph", "-type=plan-destroy")
        self.files({STATE: ""})
        self.assertEqual(without, (self.done("order", "-destroy"), self.done("graph", "-type=plan-destroy")))

    def test_beside_any_backup_stops_each_command_until_it_is_deleted(self):
        for change in (("taint", "terraform_data.a"), ("state", "rm", "terraform_data.a")):
            self.setUp()
            self.applied(thing("a"))
            self.done(*change)
            self.files({STATE: ""})
            for words in ("plan", "apply", "destroy", "state pull", "output"):
                self.assertIn("The state file is empty", self.refused(*words.split()))
            os.remove(self.path(STATE))
            self.done("apply")

    def test_but_not_if_it_is_our_own_that_could_not_be_removed(self):
        self.applied(thing("a"))
        self.done("taint", "terraform_data.a")
        os.remove(self.path(STATE))
        with mock.patch.object(main, "remove_locked_file"):
            self.done("destroy")
        self.assertEqual("", self.text())
        self.assertIn("1 added", self.done("apply"))

    def test_nor_if_the_state_has_moved_to_a_remote_backend(self):
        self.root(thing("a") + block("terraform", 'backend "s3" {}'))
        self.files({STATE: "", f"{STATE}.backup": "{}"})
        self.assertIn("terraform_data.a", self.done("order", "-destroy"))


JOURNAL = ".terraform.tfstate.journal"
PROMISE = "minigraph refresh"


def with_serial(step):
    return lambda text: json.dumps({**json.loads(text), "serial": json.loads(text)["serial"] + step})


@needs_removal_of_open_files
class DuringAnApply(Engine):
    """The state has a. The apply writes f.txt, and then creates b."""

    def setUp(self):
        super().setUp()
        self.applied(thing("a"))
        self.committed = self.text()
        self.root(thing("a") + file("f", '"new"') + thing("b", "depends_on = [local_file.f]"))
        self.patches = contextlib.ExitStack()
        self.addCleanup(self.patches.close)
        self.sleep = self.patches.enter_context(mock.patch("time.sleep"))

    def replace_state(self, text):
        self.files({"other": text})
        os.replace(self.path("other"), self.path(STATE))

    def before(self, owner, name, action):
        """Do something before each call of a function."""
        real = getattr(owner, name)
        self.patches.enter_context(mock.patch.object(owner, name, lambda *given: (action(), real(*given))[1]))

    def apply(self, edit, *words, also=lambda: None):
        """Return how the apply ends if the state is replaced by an edit of its committed text, as b is created."""
        self.before(main.TerraformData, "create", lambda: (self.replace_state(edit(self.committed)), also()))
        with self.patches:
            return self.run_main("apply", *words)

    def refuse_locks(self, times):
        answers = iter([False] * times)
        self.patches.enter_context(mock.patch("main.take_lock", lambda *_, **__: next(answers, True)))

    def assert_saved(self, ran):
        self.assertEqual((0, ""), (ran.status, ran.err))
        self.assertEqual(("local_file.f a b", "}\n", False), (self.held(), self.text()[-2:], JOURNAL in self.names()))

    def assert_named_and_not_promised(self, ran):
        told = unwrapped(ran.err)
        self.assertEqual(1, ran.status)
        [kept] = self.losing_states()
        self.assertEqual((True, "local_file.f a b"), (kept in told, self.held(f"-state={kept}")))
        self.assertIn("local_file.f: that run wrote f.txt, which stays and is not managed", told)
        self.assertEqual([], [words for words in (PROMISE, "goes on from there") if words in told])


class AFileWithTheSameTextGetsTheWork(DuringAnApply):

    def test_after_git_has_taken_back_the_mark(self):
        self.assert_saved(self.apply(str))
        self.assertEqual(self.committed, self.text(f"{STATE}.backup"))

    def test_after_an_editor_has_added_a_newline(self):
        self.assert_saved(self.apply(lambda text: text + " \n"))

    def test_after_a_formatter(self):
        self.assert_saved(self.apply(lambda _: json.dumps(json.loads(self.text()), indent=4, sort_keys=True)))

    def test_without_a_lock(self):
        self.assert_saved(self.apply(str, "-lock=false"))

    def test_after_a_reader_has_held_its_lock_for_a_moment(self):
        self.assert_saved(self.apply(str, also=lambda: self.refuse_locks(3)))

    def test_and_the_journal_counts_for_it_before_it_is_written(self):
        for edit in (str, str.rstrip, lambda text: text + "\n\n"):
            with self.subTest(edit(self.committed)[-3:]):
                self.setUp()
                self.before(main.StateFile, "write", lambda: shutil.rmtree(self.path("killed"), True) or
                            shutil.copytree(self.directory, self.path("killed")))
                self.apply(edit)
                self.assertEqual("local_file.f a b", self.held(f"-state=killed/{STATE}"))


class AnApplyGoesOn(DuringAnApply):

    def test_if_git_restores_what_was_committed_during_the_run_before(self):
        ran = self.apply(lambda text: " " + json.dumps({**json.loads(text), "resources": []}))
        self.assertEqual((0, "local_file.f a b"), (ran.status, self.held()))

    def test_if_the_folder_of_the_state_is_removed(self):
        self.files({"states/a": self.committed})
        self.before(main.TerraformData, "create", lambda: shutil.rmtree(self.path("states")))
        self.done("apply", "-state=states/a")
        self.assertEqual(3, len(json.loads(self.text("states/a"))["resources"]))


class AnyOtherFileIsLeftAlone(DuringAnApply):

    def test_a_newer_state(self):
        self.assert_named_and_not_promised(self.apply(with_serial(5)))
        self.assertEqual(with_serial(5)(self.committed), self.text())

    def test_a_state_of_another_lineage(self):
        self.assert_named_and_not_promised(self.apply(lambda text: json.dumps({**json.loads(text), "lineage": "other"})))

    def test_the_same_text_under_the_lock_of_another_run(self):
        self.assert_named_and_not_promised(self.apply(str, also=lambda: self.refuse_locks(1000)))
        self.assertEqual(self.committed, self.text())

    def test_the_same_text_under_the_lock_of_another_run_although_ours_has_none(self):
        self.assert_named_and_not_promised(self.apply(str, "-lock=false", also=lambda: self.refuse_locks(1000)))

    def test_the_same_text_beside_the_journal_of_another_run_that_was_killed(self):
        def leave_journal():
            self.files({"other": json.dumps({"minigraph_journal": 2, "base": len(self.text())}) + "\n" + self.text()})
            os.replace(self.path("other"), self.path(f"{JOURNAL}/entries"))
        ran = self.apply(lambda text: " " + with_serial(1)(text), also=leave_journal)
        self.assertEqual((1, True), (ran.status, JOURNAL in self.names()))
        self.assertRegex(unwrapped(ran.err), "is kept as .*wrote f.txt")

    def test_but_an_older_state_is_kept_aside_even_if_the_journal_was_stashed_with_it(self):
        ran = self.apply(with_serial(-1), also=lambda: shutil.rmtree(self.path(JOURNAL)))
        self.assertEqual((0, "local_file.f a b"), (ran.status, self.held()))
        self.assertEqual([with_serial(-1)(self.committed)], [*map(self.text, self.losing_states())])

    def test_no_step_starts_if_it_comes_during_the_plan_and_it_is_not_taken_for_our_empty_file(self):
        os.remove(self.path(STATE))
        self.before(main.Apply, "begin", lambda: self.replace_state(self.committed))
        self.assertIn("No object was changed.", unwrapped(self.refused("apply")))
        self.assertEqual((self.committed, False), (self.text(), "f.txt" in self.names()))
