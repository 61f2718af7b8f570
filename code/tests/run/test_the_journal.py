"""What a run leaves beside its state is safe with git, and with the real tools."""
import json
import os
import subprocess
from unittest import mock

from engine import Engine
from native import block
from run.killing import ENTRIES, FILE, JOURNAL, AfterAKill
from support import main

PET = block("random_pet.a")
GUARDED = block('variable "ok"', "default = true") + block(
    'output "o"', "value = 1", block("precondition", "condition = var.ok", 'error_message = "No."'))


class TheJournal(AfterAKill):

    def test_is_left_out_by_git_whatever_the_user_ignores(self):
        def create(*given):
            untracked = subprocess.run(["git", "ls-files", "--others", "--exclude-standard"],
                                       cwd=self.directory, capture_output=True, text=True, check=True)
            seen.append((os.path.exists(self.path(ENTRIES)), JOURNAL in untracked.stdout))
            return real(*given)
        seen, real = [], main.PROVIDERS["local_file"].create
        subprocess.run(["git", "init", "-q", "--template=", self.directory], check=True)
        self.root(FILE)
        with mock.patch.object(main.PROVIDERS["local_file"], "create", create):
            self.done("apply")
        self.assertEqual(([(True, False)], False), (seen, JOURNAL in self.names()))

    def test_of_2_0_0_is_a_file_and_is_recovered(self):
        self.killed(FILE)
        text = self.text(ENTRIES)
        os.remove(self.path(ENTRIES))
        os.rmdir(self.path(JOURNAL))
        self.files({JOURNAL: text})
        self.assertIn("adopted", self.recovered())
        self.root(FILE + PET)
        self.done("apply")
        self.assertEqual((["local_file.f", "random_pet.a"], False),
                         (sorted(self.objects()), JOURNAL in self.names()))

    def test_that_was_never_written_leaves_no_folder_after_the_next_apply(self):
        self.files({f"{JOURNAL}/.gitignore": "", f"{JOURNAL}/.1.tmp": "half a state"})
        self.root(PET)
        self.done("apply")
        self.assertNotIn(JOURNAL, self.names())


class TheLastSave(AfterAKill):

    def test_has_a_later_serial_than_the_middle_of_its_run(self):
        self.root(PET)
        self.done("apply")
        self.killed(PET + FILE)
        self.assertLess(json.loads(self.text())["serial"], self.finished["serial"])


class AFailedPreconditionOfAnOutput(Engine):

    def statuses(self, *commands):
        return [self.run_main(*each.split(), "-var=ok=false").status for each in commands]

    def test_stops_a_plan_but_no_destroy(self):
        self.applied(PET + GUARDED)
        self.assertEqual([1, 0, 0], self.statuses("plan", "plan -destroy", "destroy"))
        self.assertEqual({}, self.objects())

    def test_stops_no_destroy_from_inside_a_module_either(self):
        self.applied(PET + block('variable "ok"', "default = true")
                     + block('module "m"', 'source = "./m"', "ok = var.ok"), m=GUARDED)
        self.assertEqual([1, 0], self.statuses("plan", "destroy"))

    def test_is_a_warning_in_a_refresh_only_plan_and_an_error_of_its_apply(self):
        self.applied(PET + GUARDED)
        self.assertEqual([0, 1], self.statuses("plan -refresh-only", "apply -refresh-only"))
        ran = self.run_main("plan", "-refresh-only", "-var=ok=false")
        self.assertIn("Warning: Precondition failed", ran.out + ran.err)


class AFileThatCannotBeWritten(Engine):

    def test_is_no_matter_for_a_plan_without_a_lock(self):
        self.applied(PET)
        with mock.patch.object(main.StateFile, "open", side_effect=PermissionError(13, "Denied")):
            self.assertIn("No changes.", self.done("plan", "-lock=false"))

    def test_is_named_if_it_is_the_lock_info(self):
        self.applied(PET)
        os.mkdir(self.path(".terraform.tfstate.lock.info"))
        self.assertIn(".terraform.tfstate.lock.info:", self.refused("apply"))
