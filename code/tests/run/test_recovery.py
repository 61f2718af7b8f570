"""What the next command makes of a journal, and of a lock that another one holds."""
from __future__ import annotations

import json
import os
from unittest import mock

from engine import Engine, output, thing
from native import block
from support import main
from tables import Specs

JOURNAL = ".terraform.tfstate.journal"
FILE = block("local_file.f", 'filename = "f.txt"', 'content = "whole"')


class AJournal(Specs):

    def killed(self, text, operation="create", kind="local_file"):
        """Apply, and then put back the files as they were when a step began."""
        self.root(text)
        provider, kept = main.PROVIDERS[kind], {}
        real = getattr(provider, operation)

        def step(*given):
            kept.update({name: self.text(name) for name in (JOURNAL, "terraform.tfstate")})
            return real(*given)
        with mock.patch.object(provider, operation, step):
            self.done("apply")
        self.finished = self.state()
        self.files(kept)

    def recovered(self):
        ran = self.run_main("plan")
        return " ".join([ran.err, *self.planned()])

    def test_a_file_that_is_whole_is_adopted(self):
        self.killed(FILE)
        self.says(self.recovered(), """
            Recovered the state from the journal of an interrupted run:
              steps that had ended: 0
              local_file.f: its create was interrupted, but the object exists as planned and was
              adopted""")

    def test_a_part_of_a_file_is_tainted(self):
        self.killed(FILE)
        self.files({"f.txt": "who"})
        self.says(self.recovered(), """
            Recovered the state from the journal of an interrupted run:
              steps that had ended: 0
              local_file.f: its create was interrupted; a part of the object exists, so it is
              tainted
             local_file.f is tainted, so it must be replaced""")

    def test_a_create_that_left_nothing_is_done_again(self):
        self.killed(FILE)
        os.remove(self.path("f.txt"))
        self.says(self.recovered(), """
            Recovered the state from the journal of an interrupted run:
              steps that had ended: 0
              local_file.f: its create was interrupted and left nothing
             local_file.f will be created""")

    def test_an_update_is_done_again(self):
        self.root(block("terraform_data.a", "input = 1"))
        self.done("apply")
        self.killed(block("terraform_data.a", "input = 2"), "update", "terraform_data")
        self.says(self.recovered(), """
            Recovered the state from the journal of an interrupted run:
              steps that had ended: 0
              terraform_data.a: its update was interrupted and will be done again
             terraform_data.a will be updated in-place""")

    def test_a_state_that_was_cut_off_is_taken_from_it(self):
        self.killed(FILE)
        self.files({"terraform.tfstate": '{"version": 4, "ser'})
        self.done("apply")
        self.assertEqual(({"local_file.f": ["current"]}, False),
                         (self.objects(), JOURNAL in self.names()))

    def test_a_newer_state_gets_only_the_objects_that_it_lacks(self):
        self.killed(FILE)
        self.files({"terraform.tfstate": {**self.finished, "serial": 9}})
        self.assertEqual("", self.recovered())
        self.files({"terraform.tfstate": {**self.finished, "serial": 9, "resources": []}})
        self.says(self.recovered(), """
            Recovered the state from the journal of an interrupted run:
              local_file.f: added to the state, because the interrupted run created it""")

    def test_that_of_another_state_is_refused(self):
        self.root(block("terraform_data.a"))
        self.done("apply")
        self.killed(block("terraform_data.a") + FILE)
        self.files({"terraform.tfstate": {**self.finished, "lineage": "another"}})
        self.says(self.refused("apply"), """
            Error: Journal belongs to a different state

            The state file and the journal beside it do not belong together: their
            lineages differ. Nothing was changed. Restore the right state file, or move
            the journal away.""")

    def test_a_damaged_one_is_refused(self):
        self.root(FILE)

        def reason(lines):
            self.files({JOURNAL: lines.replace("; ", "\n") + "\n"})
            told = " ".join(self.refused("apply").split())
            return told.partition(f"{JOURNAL}: ")[2].partition(". Nothing was changed")[0]
        self.agree("""
            {"minigraph_journal": 3}  ->  a newer minigraph wrote it
            {"minigraph_journal": 2, "base": 0}; {"did": 1, "step": "", "address": "", "verb": ""}
                ->  an entry has a field that should be a string""", reason)


class ALock(Specs):

    def setUp(self):
        super().setUp()
        self.root(block("terraform_data.a"))
        self.files({"terraform.tfstate": ""})

    def held(self, times, *words):
        """Return how an apply ends whose first tries to lock fail, and how long it has slept."""
        with mock.patch("fcntl.lockf", side_effect=[BlockingIOError] * times + [None]), \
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

    def test_a_system_without_locks_is_told_what_works(self):
        with mock.patch.dict("sys.modules", fcntl=None):
            self.says(self.refused("apply"), """
            Error: This command needs macOS or Linux

            minigraph cannot lock the state file on Windows. These commands still work:
            validate, order, why, review, graph and timings.""")
            self.assertEqual("", self.done("state", "list"))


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

    def test_a_state_whose_text_cannot_be_made_leaves_the_old_file_and_the_journal(self):
        self.applied(thing("a"))
        old = self.text()
        self.root(thing("a") + thing("b"))
        with mock.patch.object(main, "resource_documents", side_effect=OSError("it broke")):
            self.stops("Failed to save the state")
        self.assertEqual(old, self.text())
        self.assertIn("No changes.", self.done("plan"))
