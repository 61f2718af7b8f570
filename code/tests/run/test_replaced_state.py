"""What an apply does if git, an editor or a colleague puts another file in the place of its state."""
import contextlib
import json
import os
import shutil
from unittest import mock

from engine import Engine, file, thing
from features import needs_removal_of_open_files
from support import main, unwrapped

STATE, JOURNAL = "terraform.tfstate", ".terraform.tfstate.journal"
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
