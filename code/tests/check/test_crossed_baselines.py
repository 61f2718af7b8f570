"""A seeded sample of the baselines meets each law of code/tools/crossing. CI tries all of them."""
from __future__ import annotations

import sys
import unittest
from random import Random
from unittest import mock

from support import CODE, main

sys.path.append(str(CODE / "tools" / "crossing"))
import asking  # noqa: E402
import baselines  # noqa: E402
import cross  # noqa: E402

SAMPLE = Random(1).sample(cross.case_paths(), 8)
LOSS = cross.FOLDER / "providers" / "deleted-zone-of-a-provider-with-two-publishers-fails.txt"


class EachLawHolds(unittest.TestCase):

    def holds(self, law):
        self.assertEqual([], [each for path in (LOSS, *SAMPLE) for each in cross.faults_of(law, path, 1)])

    def test_no_command_crashes(self):
        self.holds("commands")

    def test_no_neighbour_ends_a_stop(self):
        self.holds("neighbours")

    def test_no_job_changes_a_verdict_or_a_fingerprint(self):
        self.holds("jobs")

    def test_no_idle_tfvars_file_ends_a_stop(self):
        self.holds("idle-files")

    def test_no_plan_ends_a_loss_that_it_does_not_refute(self):
        self.holds("plans")


class EachLawCanFail(unittest.TestCase):

    def test_at_a_crash(self):
        with mock.patch.object(main, "order_answer", lambda _: 1 / 0):
            [fault] = cross.faults_of("commands", LOSS, 1)
        self.assertIn("ZeroDivisionError", fault)

    def test_at_a_check_that_passes_the_second_time(self):
        for law in ("neighbours", "jobs", "idle-files", "plans"):
            real, statuses = main.main, iter([2] * (law != "neighbours"))
            with mock.patch.object(main, "main", lambda words, real=real, left=statuses: min(real(words), next(left, 0))):
                self.assertTrue(cross.faults_of(law, LOSS, 1), law)


class WhatTheLawsHaveFound(unittest.TestCase):

    def status(self, name, *words):
        case = cross.parse_case((cross.FOLDER / f"{name}.txt").read_text(encoding="utf-8"))
        with baselines.repository_of(case):
            return asking.ask(*words).status

    def test_an_edit_of_a_pipeline_that_touches_no_stack_has_a_page(self):
        self.assertEqual(0, self.status("pipelines/edited-input-in-capitals-is-a-risk", "graph", "-since=HEAD", "-format=html"))

    def test_a_unit_that_includes_another_can_be_asked_about_in_its_folder(self):
        self.assertEqual(0, self.status("terragrunt/unit-that-a-new-unit-includes-is-not-removed",
                                        "-chdir=net/dns", "diff", "-replace=aws_route53_zone.a"))
