"""What the next command makes of a journal, and of a lock that another one holds.

What the backups hold when a command finds the journal of a killed run.
"""
import errno
import itertools
import json
import os
from pathlib import Path
from unittest import mock

from features import needs_links, needs_modes
from native import block
from support import failing, main, unwrapped

from engine import Engine, output, thing
from run.killing import ENTRIES, FILE, JOURNAL, NOT_SAVED, OTHER, AfterAKill
from tables import Specs


class AJournal(AfterAKill):

    def test_a_file_that_is_whole_is_adopted(self):
        self.killed(FILE)
        self.says(self.recovered(), """
            Read .terraform.tfstate.journal, the journal of an interrupted run:
              steps that had ended: 0
              local_file.f: its create was interrupted, but the object exists as planned and was
              adopted""")

    def test_a_part_of_a_file_is_tainted(self):
        self.killed(FILE)
        self.files({"f.txt": "who"})
        self.says(self.recovered(), """
            Read .terraform.tfstate.journal, the journal of an interrupted run:
              steps that had ended: 0
              local_file.f: its create was interrupted; a part of the object exists, so it is
              tainted
             local_file.f is tainted, so it must be replaced""")

    def test_a_create_that_left_nothing_is_done_again(self):
        self.killed(FILE)
        os.remove(self.path("f.txt"))
        self.says(self.recovered(), """
            Read .terraform.tfstate.journal, the journal of an interrupted run:
              steps that had ended: 0
              local_file.f: its create was interrupted and left nothing
             local_file.f will be created""")

    def test_an_update_is_done_again(self):
        self.root(block("terraform_data.a", "input = 1"))
        self.done("apply")
        self.killed(block("terraform_data.a", "input = 2"), "update", "terraform_data")
        self.says(self.recovered(), """
            Read .terraform.tfstate.journal, the journal of an interrupted run:
              steps that had ended: 0
              terraform_data.a: its update was interrupted and will be done again
             terraform_data.a will be updated in-place""")

    def test_a_state_that_was_cut_off_is_taken_from_it(self):
        self.killed(FILE)
        self.files({"terraform.tfstate": '{"version": 4, "ser'})
        self.done("apply")
        self.assertEqual(({"local_file.f": ["current"]}, False),
                         (self.objects(), JOURNAL in self.names()))

    def test_a_command_that_only_reads_it_saves_nothing_and_names_refresh(self):
        self.killed(FILE)
        before = self.text(), self.text(ENTRIES)
        for command in ("plan", "show", "output", "state list"):
            self.assertIn(unwrapped(NOT_SAVED), unwrapped(self.run_main(*command.split()).err))
            self.assertEqual(before, (self.text(), self.text(ENTRIES)))
        self.assertNotIn("minigraph refresh", self.told("refresh"))
        self.assertEqual(({"local_file.f": ["current"]}, False), (self.objects(), JOURNAL in self.names()))

    def test_it_is_named_when_it_overrides_a_state_file(self):
        self.root(thing("a"))
        self.done("apply")
        self.killed(thing("a") + FILE)
        older = {**self.state(), "serial": 0}
        for fault, text in (("missing or empty", ""), ("damaged", self.text()[:99]), ("damaged", "{}"), ("older", older)):
            self.files({"terraform.tfstate": text})
            self.assertRegex(self.recovered(), f"{JOURNAL}, .* it overrides the state file, which is {fault} .*adopted *$")

    def test_a_damaged_state_does_not_replace_the_backup(self):
        self.killed(FILE)
        self.files({"terraform.tfstate": '{"version": 4, "ser', "terraform.tfstate.backup": "good"})
        self.done("refresh")
        self.assertEqual("good", self.text("terraform.tfstate.backup"))

    @needs_links
    def test_a_command_on_a_link_to_the_state_does_not_make_it_void(self):
        self.root(thing("a"))
        self.done("apply")
        self.killed(thing("a") + FILE)
        os.symlink("terraform.tfstate", self.path("link.tfstate"))
        self.refused("state", "rm", "-state=link.tfstate", "terraform_data.none")
        self.assertIn("was adopted", self.recovered())

    def test_it_counts_on_a_file_system_without_locks(self):
        self.killed(FILE)
        with mock.patch("main.take_lock", side_effect=OSError(errno.ENOLCK, "No locks available")):
            self.assertIn("0 added", self.done("apply", "-lock=false"))

    def test_that_of_another_state_is_refused(self):
        self.root(block("terraform_data.a"))
        self.done("apply")
        self.killed(block("terraform_data.a") + FILE)
        self.files({"terraform.tfstate": {**self.finished, "lineage": "another"}})
        self.says(self.refused("apply"), """
            Error: Journal belongs to a different state

            terraform.tfstate and .terraform.tfstate.journal, the journal of an interrupted
            run, have different lineages. Nothing was changed. Restore the right state
            file, or move the journal away. If you have switched branches since that run,
            switch back first.""")

    def test_a_damaged_one_is_refused(self):
        self.root(FILE)

        def reason(lines):
            self.files({JOURNAL: lines.replace("; ", "\n") + "\n"})
            told = " ".join(self.refused("apply").split())
            return told.partition(f"{JOURNAL}: ")[2].partition(". Nothing was changed")[0]
        self.agree("""
            {"minigraph_journal": 4}  ->  a newer minigraph wrote it
            {"minigraph_journal": 2, "base": 0}; {"did": 1, "step": "", "address": "", "verb": ""}
                ->  an entry has a field that should be a string""", reason)


class AJournalIsVoidOnceAnotherProgramHasWrittenTheState(AfterAKill):
    IGNORED = """Ignored .terraform.tfstate.journal, the journal of an interrupted run, because the state file has been
                 written since that run began."""

    def write_again(self):
        """Do what OpenTofu does after a run without changes: write the same text, with the same serial."""
        self.files({"terraform.tfstate": self.text().strip() + "\n"})

    def test_a_file_that_state_rm_has_released_is_named_and_not_deleted(self):
        self.killed(FILE)
        self.files({"terraform.tfstate": {**self.finished, "serial": 9, "resources": []}})
        self.root(thing("a"))
        self.says(self.run_main("apply").err.partition("Note:")[0],
                  f"{self.IGNORED} local_file.f: that run wrote f.txt, which stays and is not managed")
        self.assertEqual(("whole", False), (self.text("f.txt"), JOURNAL in self.names()))

    def test_a_file_that_the_state_has_is_not_named(self):
        self.killed(FILE)
        self.files({"terraform.tfstate": json.dumps(self.finished).replace('"f.txt"', '"./f.txt"')})
        self.says(self.run_main("state", "list").err, self.IGNORED)

    def test_a_file_that_is_back_after_a_killed_destroy_is_destroyed(self):
        self.root(block("local_file.f", 'filename = "f.txt"', 'content = "whole"', "depends_on = [terraform_data.a]")
                  + thing("a"))
        self.done("apply")
        self.killed(thing("b"), "delete", "terraform_data")
        self.files({"f.txt": "whole"})
        self.write_again()
        self.done("destroy")
        self.assertNotIn("f.txt", self.names())

    def test_a_replacement_that_was_undone_is_not_repeated(self):
        self.root(FILE)
        self.done("apply")
        self.killed(FILE.replace("whole", "newer"))
        self.files({"f.txt": "whole"})
        self.write_again()
        self.root(FILE)
        self.says(self.recovered(), self.IGNORED)

    def test_a_file_that_the_state_has_with_its_old_content_is_named(self):
        self.root(FILE)
        self.done("apply")
        self.killed(FILE.replace("whole", "newer"))
        self.write_again()
        self.assertIn("that run wrote f.txt", self.run_main("destroy").err)

    def test_so_is_a_plan_that_was_made_from_it_although_the_serial_fits(self):
        self.root(FILE)
        self.done("apply")
        self.killed(FILE + OTHER)
        self.done("plan", "-destroy", "-out=p")
        self.files({"terraform.tfstate": {**self.finished, "resources": []}})  # as "tofu state rm" leaves it
        self.assertIn("Saved plan is stale", self.refused("apply", "p"))
        self.assertEqual("whole", self.text("f.txt"))

    def test_a_sensitive_filename_is_not_shown(self):
        self.killed(FILE.replace('"f.txt"', 'sensitive("f.txt")'))
        self.files({"terraform.tfstate": {**self.finished, "resources": []}})
        self.assertIn("local_file.f: that run wrote (sensitive value), which", self.run_main("show").err)

    def test_a_state_that_opentofu_has_encrypted_since_is_not_overwritten(self):
        self.killed(FILE)
        self.files({"terraform.tfstate": {"serial": 1, "encrypted_data": "eA=="}})
        self.assertIn("OpenTofu has encrypted it", unwrapped(self.refused("apply")))
        self.assertIn("encrypted_data", self.state())


class ARunThatEndsByItselfLeavesNoMark(Engine):

    def test_whether_its_steps_fail_or_not(self):
        self.applied(thing("a"))
        self.root(thing("a") + FILE)
        with failing("local_file", "create"):
            self.refused("apply")
        self.assertEqual("}\n", self.text()[-2:])
        for command in ("apply", "taint local_file.f", "destroy"):
            self.done(*command.split())
            self.assertEqual(["}\n", "}\n"], [self.text(name)[-2:] for name in ("terraform.tfstate", "terraform.tfstate.backup")])


class ADamagedStateFile(Engine):

    def test_is_reported_with_the_place_and_a_way_on(self):
        self.applied(thing("a"))
        self.applied(thing("b"))
        self.files({"terraform.tfstate": self.text()[:30]})
        self.says(self.refused("plan"), """
            Error: The state file is damaged

            terraform.tfstate is cut off at line 3, column 3. Nothing was changed. Repair it, or keep a copy of it and
            restore an earlier state, such as terraform.tfstate.backup. An earlier state lacks the last changes, so read
            the plan before you apply.""")
        self.files({"terraform.tfstate": self.text("terraform.tfstate.backup")})
        self.assertEqual("delete a, create b", self.actions())

    def test_is_told_no_backup_that_is_not_there(self):
        self.root(thing("a"))
        for data, flaw in ((b'{\n<<<<<<< HEAD', "is not valid JSON at line 2, column 1"), (b'{\n"\xc3', "is not UTF-8 at line 2"),
                           (b"\xef\xbb\xbf{}", "begins with a byte order mark"), (b'{"version": 4,', "is cut off at line 1")):
            Path(self.path("terraform.tfstate")).write_bytes(data)
            self.assertRegex(unwrapped(self.refused("apply")), f"tfstate {flaw}.* restore an earlier state\\. ")

    def test_that_was_restored_is_not_called_newer_than_a_plan(self):
        self.applied(thing("a"))
        self.applied(thing("b"))
        self.done("plan", "-out=p")
        self.files({"terraform.tfstate": self.text("terraform.tfstate.backup")})
        self.stops("The state has changed since this plan was made.", "p")


class ALock(Specs):

    def setUp(self):
        super().setUp()
        self.root(block("terraform_data.a"))
        self.files({"terraform.tfstate": ""})

    def held(self, times, *words):
        """Return how an apply ends whose first tries to lock fail, and how long it has slept."""
        with mock.patch("main.take_lock", side_effect=itertools.chain([False] * times, itertools.repeat(True))), \
                mock.patch("time.sleep") as sleep:
            ran = self.run_main("apply", *words)
        return ran, sum(call.args[0] for call in sleep.call_args_list)

    def test_its_holder_is_named(self):
        self.files({".terraform.tfstate.lock.info": json.dumps({"Who": "ann@desk"})})
        self.says(self.held(1)[0].err, """
            Error: Error acquiring the state lock

            Another process is using terraform.tfstate.

            Lock Info:
              Who: ann@desk

            Wait for that process to finish, or pass -lock-timeout=60s to keep retrying.""")

    def test_it_is_tried_twice_a_second_until_the_timeout(self):
        ends = [self.held(times, "-lock-timeout=2s") for times in (5, 4, 1)]
        self.assertEqual([(1, 2), (0, 2), (0, 0.5)], [(ran.status, slept) for ran, slept in ends])
        self.assertTrue(ends[0][0].out.startswith("Acquiring state lock."))

    def test_force_unlock_is_told_that_it_ends_with_its_process(self):
        self.assertIn("ends with the process that holds it", unwrapped(self.refused("force-unlock", "1234")))


class AnErrorAfterTheLastStepLosesNothing(Engine):

    PET = block("random_pet.p")

    def test_an_output_that_fails_is_reported_once(self):
        self.root(self.PET + output("o", "tonumber(random_pet.p.id)") + output("good", "1"))
        self.assertEqual(1, self.refused("apply").count("Error:"))
        self.assertEqual((["random_pet.p"], ["good"]), ([*self.objects()], [*self.state()["outputs"]]))

    def test_a_for_each_that_fails_does_so_for_each_instance(self):
        self.root(self.PET + thing("b", "for_each = { x = tonumber(random_pet.p.id), y = 1 }", "input = each.value")
                  + output("o", "terraform_data.b"))
        self.stops("tonumber")
        self.assertIn("random_pet.p", self.objects())

    def test_a_state_whose_text_cannot_be_made_leaves_the_old_objects_and_the_journal(self):
        self.applied(thing("a"))
        old = self.text()
        self.root(thing("a") + thing("b"))
        with mock.patch.object(main, "resource_documents", side_effect=OSError("it broke")):
            self.stops("Failed to save the state")
        self.assertEqual(" " + old.replace('"serial": 2', '"serial": 3'), self.text())
        self.assertIn("No changes.", self.done("plan"))


class AJournalThatOverridesTheStateOfAnotherBranch(AfterAKill):
    """Both branches have a. Only the other one has applied f, and was killed as it wrote g."""

    def setUp(self):
        super().setUp()
        self.root(thing("a"))
        self.done("apply")
        self.of_main = self.text()
        self.root(thing("a") + FILE)
        self.done("apply")
        self.killed(thing("a") + FILE + OTHER)
        self.files({"terraform.tfstate": self.of_main})
        self.root(thing("a"))

    def assert_stops(self, *words):
        before = self.text(ENTRIES), self.names()
        self.assertIn("The journal may belong to another branch", self.refused(*words))
        self.assertEqual(before, (self.text(ENTRIES), self.names()))
        self.assertEqual(("whole", "other"), (self.text("f.txt"), self.text("g.txt")))

    def test_stops_an_apply_that_would_destroy_its_objects(self):
        self.assert_stops("apply")
        self.assertEqual(self.of_main, self.text())

    def test_stops_one_that_would_replace_them(self):
        self.root(thing("a") + FILE.replace("whole", "mine") + OTHER)
        self.assert_stops("apply")

    def test_stops_a_saved_plan(self):
        self.assertIn("switch back first", unwrapped(self.run_main("plan", "-out=saved").err))
        self.assert_stops("apply", "saved")

    def test_stops_a_target_after_which_the_next_apply_would_destroy_them(self):
        self.assert_stops("apply", "-target=terraform_data.a")

    def test_stops_a_destroy_of_what_this_branch_does_not_declare(self):
        self.assert_stops("destroy")

    def test_stops_where_this_branch_has_no_state(self):
        os.remove(self.path("terraform.tfstate"))
        self.assert_stops("apply")

    def test_is_taken_for_this_branch_if_the_kill_has_emptied_the_file(self):
        self.files({"terraform.tfstate": ""})
        self.assertIn("2 destroyed", self.done("apply"))

    def test_is_taken_for_this_branch_if_the_kill_has_cut_the_file_short(self):
        self.files({"terraform.tfstate": self.of_main[:100]})
        self.assertIn("3 destroyed", self.done("destroy"))

    def test_is_not_saved_by_a_plan_that_fails(self):
        self.root(thing("a", 'input = tonumber(var.v)') + block('variable "v"', 'default = "x"'))
        self.refused("apply")
        self.assertEqual(self.of_main, self.text())

    def test_stops_each_other_command_that_writes_the_state(self):
        for command in ("refresh", "apply -refresh-only", "state rm terraform_data.a", "taint terraform_data.a",
                        "state mv terraform_data.a terraform_data.b", "refresh -target=terraform_data.a"):
            self.assert_stops(*command.split())
            self.assertEqual(self.of_main, self.text())

    def test_stops_a_refresh_after_which_apply_would_replace_them(self):
        self.root(thing("a") + FILE.replace("whole", "mine") + OTHER)
        self.assert_stops("refresh")

    def test_stops_a_migration_of_the_state(self):
        self.root(thing("a") + 'terraform {\n  backend "local" { path = "other.tfstate" }\n}\n')
        self.assertIn("The journal may belong to another branch", self.refused("init", "-migrate-state"))
        self.assertEqual(self.of_main, self.text())

    def test_stops_a_command_on_the_state_if_the_plan_cannot_tell(self):
        self.root(thing("a", "input = var.absent") + FILE + OTHER)
        self.assert_stops("taint", "terraform_data.a")

    def test_is_not_saved_by_a_command_that_fails_on_its_branch(self):
        self.root(thing("a") + FILE + OTHER)
        before = self.text(ENTRIES)
        for command in ("state rm terraform_data.typo", "taint terraform_data.typo", "untaint terraform_data.a",
                        "state mv terraform_data.typo terraform_data.b"):
            self.refused(*command.split())
            self.assertEqual((self.of_main, before), (self.text(), self.text(ENTRIES)))

    def test_is_kept_by_a_command_on_the_state_of_its_branch(self):
        self.root(thing("a") + FILE + OTHER)
        self.done("state", "rm", "terraform_data.a")
        self.assertEqual({"local_file.f", "local_file.g"}, {*self.objects()})

    def test_is_kept_on_its_branch_although_a_part_of_a_file_is_to_be_replaced(self):
        self.root(thing("a") + FILE + OTHER)
        self.files({"g.txt": "oth"})
        self.done("refresh")
        self.assertIn("1 added, 0 changed, 1 destroyed", self.done("apply"))

    def test_stops_again_where_the_first_stop_has_left_an_empty_file(self):
        self.files({"terraform.tfstate": ""})
        main.mark_as_unused(self.path("terraform.tfstate"))
        self.assert_stops("apply")

    def test_is_kept_by_a_refresh_on_its_branch(self):
        self.root(thing("a") + FILE + OTHER)
        self.done("refresh")
        self.assertIn("No changes", self.done("apply"))

    def test_is_set_aside_by_renaming_it(self):
        os.rename(self.path(JOURNAL), self.path("aside"))
        self.assertIn("No changes", self.done("apply"))
        self.assertEqual("whole", self.text("f.txt"))

    def test_lets_its_own_branch_apply_and_destroy_what_the_state_file_has(self):
        self.root(FILE + OTHER)
        self.assertIn("0 added, 0 changed, 1 destroyed", self.done("apply"))

    def test_lets_its_own_branch_destroy_all(self):
        self.root(thing("a") + FILE + OTHER)
        self.assertIn("3 destroyed", self.done("destroy"))


class AJournalWithoutAStateFile(AfterAKill):

    @staticmethod
    def instances(keys, content="each.key"):
        return block("local_file.f", f"for_each = toset({json.dumps(keys)})", 'filename = "${each.key}.txt"',
                     f"content = {content}")

    def setUp(self):
        super().setUp()
        self.root(self.instances(["a", "b"]))
        self.done("apply")
        self.killed(self.instances(["a", "b"]) + OTHER)
        os.remove(self.path("terraform.tfstate"))

    def test_stops_for_an_instance_that_this_branch_lacks(self):
        self.root(self.instances(["a"]) + OTHER)
        for command in ("apply", "destroy", "refresh", "apply -target=local_file.g"):
            self.assertIn('has local_file.f["b"],', unwrapped(self.refused(*command.split())))
        self.assertEqual("b", self.text("b.txt"))

    def test_stops_a_destroy_if_a_variable_decides_only_an_argument(self):
        self.root(self.instances(["a"], "var.text") + block('variable "text"', 'default = "a"') + OTHER)
        self.assertIn("another branch", self.refused("destroy"))
        self.assertEqual("b", self.text("b.txt"))

    def test_lets_a_destroy_take_an_instance_that_another_value_of_a_variable_has_made(self):
        self.root(self.instances([]).replace("[]", "var.keys") + block('variable "keys"', 'default = ["a"]') + OTHER)
        self.assertIn("another branch", self.refused("apply"))
        self.done("destroy")
        self.assertFalse(os.path.exists(self.path("b.txt")))

    def test_stops_for_a_replacement(self):
        self.root(self.instances(["a", "b"], '"mine"') + OTHER)
        self.assertIn("The journal may belong to another branch", self.refused("apply"))

    def test_lets_a_branch_go_on_that_only_adds_instances(self):
        self.root(self.instances(["a", "b", "c"]) + OTHER)
        self.assertIn("1 added, 0 changed, 0 destroyed", self.done("apply"))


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
