"""The times that are read from a log, and what a failed apply is told. A row has lines of a log."""
from __future__ import annotations

import io
import json
import re
from unittest import mock

from stacks import block
from tables import Specs

WORDS = {r"(\w)\+": r"x_y.\1: Creating...", r"(\w)=(\d+)": r"x_y.\1: Creation complete after \2s",
         r"(\w)~(\d+)": r"x_y.\1: Still creating... [\2s elapsed]", "!": "Error: no",
         "END": "Apply complete! Resources: 2 added, 0 changed, 0 destroyed.",
         r"@(\d\d)": r"10:00:\1"}


def log(row):
    """Return a log: a+ begins, a~10 goes on, a=12 ends, ! is an error, and @05 is a time."""
    for short, line in WORDS.items():
        row = re.sub(short, line, row)
    return row.replace("; ", "\n") + "\n"


class Logged(Specs):

    def report(self, text, *words):
        self.files({"log": text})
        return self.told("timings", "log", *words)

    def times(self, row):
        steps = json.loads(self.report(log(row), "-json"))["steps"]
        return ", ".join(f"{each['address'][-1]} {each['start']}-{each['end']}" for each in steps)


class TimesOfSteps(Logged):

    def test_without_stamps_they_follow_from_the_lengths(self):
        self.agree("""
            a+; a=5; b+; b=3  ->  a 0-5, b 5-8
            a+; b+; b=3; a=5; c+; c=1  ->  a 0-5, b 0-3, c 5-6
            a+; a~10; b+; a=12; b=4  ->  a 0-12, b 10-14
            a+; a=12; a~10; b+; b=1  ->  a 0-12, b 12-13
            a=5; b+; b=1  ->  a 0-5, b 5-6
            a+; b+; b=3; END  ->  a 0-3, b 0-3
            a+; a~10; !  ->  a 0-None""", self.times)

    def test_stamps_win_unless_they_are_missing_or_too_close(self):
        self.agree("""
            @01 a+; @06 a=4; @09 b+; @10 b=1  ->  a 0-5, b 8-9
            @01 a+; @06 a=4; b+; b=1  ->  a 0-4, b 4-5
            @01 a+; @02 a=30  ->  a 0-30
            @01 a+; @02 a=3  ->  a 0-1
            @05 a+; @04 b+; @07 b=2; @08 a=3  ->  a 0-3, b 0-2
            23:59:58 a+; 00:00:03 a=5  ->  a 0-5
            @01,5 a+; @03.75 a=2  ->  a 0-2.25
            @05 a=5; @06 b+; @07 b=1  ->  a 0-5, b 6-7""", self.times)

    def test_an_action_is_a_step(self):
        self.says(self.times("a+; a=2; @01 Action started: action.x_y.n; "
                             "@02 Action complete: action.x_y.n"), "a 0-2, n 2-2")

    def test_the_log_may_come_from_the_standard_input(self):
        with mock.patch("sys.stdin", io.TextIOWrapper(io.BytesIO(log("a+; a=5").encode()))):
            self.says(self.told("timings", "-").splitlines()[0], """
            Apply: 5s for 1 step (5s of work, at most 1 at once)""")

    def test_a_trace_is_written_to_a_file(self):
        self.report(log("a+; a=2"), "-trace=t.json")
        events = json.loads(self.text("t.json"))["traceEvents"]
        self.assertEqual([("x_y.a", 0, 2_000_000)], [(each["name"], each["ts"], each["dur"])
                                                     for each in events if each["ph"] == "X"])


class WhatDecidedTheTime(Logged):

    def setUp(self):
        super().setUp()
        self.root(block("x_y.a") + block("x_y.b", "v = x_y.a.id") + block("x_y.c") + block("x_y.d"))

    def test_a_step_that_waited_for_a_worker(self):
        self.says(self.report(log("a+; a=20; c+; c=30; d+; d=30; b+; b=20")), """
            Apply: 1m40s for 4 steps (1m40s of work, at most 1 at once)
            Too few workers: 4 would take 40s.

            The chain that decided the time:
                20s █████                    x_y.a
                20s     ░░░░░░░░░░░░░░░█████ x_y.b
            The longest other steps:
                30s ░░░░████████············ x_y.c
                30s ░░░░░░░░░░░░███████····· x_y.d
            █ runs  ░ waits for a worker  · time to spare, given enough workers

            With -parallelism 1: 1m40s, 2: 50s, 4: 40s. More would gain nothing. This
            assumes that steps do not slow each other.""")

    def test_a_wait_that_the_log_contradicts_is_not_believed(self):
        self.says(self.report(log("a+; b+; b=10; a=30")), """
            Apply: 30s for 2 steps (40s of work, at most 2 at once)

            The chain that decided the time:
                30s ████████████████████████ x_y.a
            The longest other steps:
                10s ████████················ x_y.b
            █ runs  ░ waits for a worker  · time to spare, given enough workers

            With -parallelism 1: 40s, 2: 30s. More would gain nothing. This assumes that
            steps do not slow each other.""")

    def test_units_without_stamps_follow_each_other(self):
        self.says(self.report(log("[net] a+; [dns] c+; [net] a=20; [app] d+; [dns] c=25; "
                                  "[app] d=30")).partition("\nnet:")[0], """
            3 applies in one run: 50s, decided by app

                20s ██████████               net
                25s ████████████             dns
                30s          ███████████████ app""")


class ALostRace(Logged):

    def test_it_says_what_became_of_the_missing_dependency(self):
        self.root(block("aws_iam_role.r")
                  + block("aws_iam_role_policy.p", "role = aws_iam_role.r.id")
                  + block("aws_eks_cluster.c", "role_arn = aws_iam_role.r.arn"))

        def race(row):
            text = log(row).replace("x_y.c", "aws_eks_cluster.c")
            told = " ".join(self.report(text.replace("x_y.p", "aws_iam_role_policy.p")).split())
            return "".join(re.findall(r"aws_iam_role_policy\.p, (which [\w ]+)", told)) or "no race"
        self.agree("""
            c+; p+; p=3; !  ->  which was not ready for another 3s
            c+; p+; !  ->  which failed too
            p+; p=3; c+; !  ->  no race
            # x_y.c will be created; # x_y.p will be created; c+; !  ->  which was never created
            c+; !  ->  no race""", race)
