"""What the backups hold when a command finds the journal of a killed run."""
import json
import os

from engine import thing
from features import needs_modes
from native import block
from run.killing import FILE, OTHER, AfterAKill
from support import unwrapped

STATE, BACKUP = "terraform.tfstate", "terraform.tfstate.backup"
MERGE = "<<<<<<< ours\n{}\n=======\n{}\n>>>>>>> theirs\n"
BACKEND = block("terraform", block('backend "local"', 'path = "new.tfstate"'))


class WithAKilledApply(AfterAKill):
    """The state has a, and only the journal has f."""

    def setUp(self):
        super().setUp()
        self.root(thing("a"))
        self.done("apply")
        self.killed(thing("a") + FILE)

    def names_in(self, path):
        return sorted(each["name"] for each in self.state(path)["resources"])


class ABackupHasTheStateFromJustBeforeTheChangeOfItsCommand(WithAKilledApply):

    def test_for_state_rm(self):
        self.done("state", "rm", "-backup=safe", "local_file.f")
        self.assertEqual((["a", "f"], ["a"]), (self.names_in("safe"), self.names_in(STATE)))

    def test_for_an_apply(self):
        self.root(thing("a") + FILE + OTHER)
        self.done("apply")
        self.assertEqual(["a", "f"], self.names_in(BACKUP))

    def test_for_a_destroy(self):
        self.done("destroy")
        self.assertEqual(["a", "f"], self.names_in(BACKUP))

    def test_for_the_state_that_a_first_backend_takes_along(self):
        self.files({"backend.tf": BACKEND})
        self.done("init", "-migrate-state")
        self.assertEqual((["a", "f"], ["a", "f"]), (self.names_in(BACKUP), self.names_in("new.tfstate")))

    def test_for_a_refresh_whose_only_change_is_the_recovery(self):
        self.done("refresh")
        self.assertEqual(["a"], self.names_in(BACKUP))


class ADamagedStateThatTheJournalOverrides(WithAKilledApply):

    def setUp(self):
        super().setUp()
        self.files({STATE: MERGE, BACKUP: "good"})

    def test_is_kept_in_a_timed_backup_that_is_named(self):
        told = unwrapped(self.run_main("refresh").err)
        [copy] = self.losing_states()
        self.assertEqual((MERGE, "good"), (self.text(copy), self.text(BACKUP)))
        self.assertRegex(told, f"The damaged state file is kept as .*{copy}\\.")

    def test_does_not_replace_a_named_backup(self):
        self.done("refresh", f"-backup={self.path(BACKUP)}")
        self.assertEqual(([MERGE], "good"), ([*map(self.text, self.losing_states())], self.text(BACKUP)))

    def test_is_kept_by_a_migration_too(self):
        self.files({"backend.tf": BACKEND})
        self.done("init", "-migrate-state")
        self.assertEqual(([MERGE], ["a", "f"]), ([*map(self.text, self.losing_states())], self.names_in(BACKUP)))

    @needs_modes
    def test_gives_its_mode_to_the_copy(self):
        os.chmod(self.path(STATE), 0o640)
        self.done("refresh")
        self.assertEqual([0o640], [os.stat(self.path(name)).st_mode & 0o777 for name in self.losing_states()])

    def test_gets_no_copy_if_backups_are_off_or_nothing_is_saved(self):
        self.done("plan")
        self.done("refresh", "-backup=-")
        self.assertEqual([], self.losing_states())

    def test_gets_no_copy_if_it_is_empty(self):
        self.files({STATE: "\n"})
        self.done("refresh")
        self.assertEqual(([], "good"), (self.losing_states(), self.text(BACKUP)))


class AnOlderStateThatTheJournalOverrides(WithAKilledApply):

    def test_is_kept_in_a_timed_backup_although_the_command_saves_twice(self):
        older = json.dumps({**self.state(), "serial": 0})
        self.files({STATE: older})
        self.assertIn("The older state file is kept as", unwrapped(self.run_main("destroy").err))
        self.assertEqual([older], [*map(self.text, self.losing_states())])
        self.assertEqual("*\n", self.text(f"{os.path.dirname(self.losing_states()[0])}/.gitignore"))


class AnEditorThatSavesTheState(WithAKilledApply):

    def test_does_not_make_the_journal_void_with_a_final_newline(self):
        marked = self.text()
        for ending in ("\n", "\r\n", "\n\n"):
            self.files({STATE: marked + ending})
            self.assertIn("was adopted", self.recovered())

    def test_does_so_if_it_drops_the_mark(self):
        self.files({STATE: self.text().strip() + "\n\n"})
        self.assertIn("Ignored", self.recovered())
