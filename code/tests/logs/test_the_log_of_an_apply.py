"""The times that are read from a log, and what a failed apply is told. A row has lines of a log."""
import io
import json
import re
from unittest import mock

from native import block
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
            The workers decided the time, and not the dependencies.
            Parallelism was too low: -parallelism=4 would take 40s.

            The slowest chain, which takes 40s:
                20s █████                    x_y.a
                20s     ░░░░░░░░░░░░░░░█████ x_y.b
            The longest other steps:
                30s ░░░░████████··           x_y.c
                30s ░░░░░░░░░░░░███████···   x_y.d
            █ runs  ░ waits for a worker  · time to spare, given enough workers

            With -parallelism 1: 1m40s, 2: 50s, 4: 40s. More workers would gain nothing. This
            assumes that steps do not slow each other.""")

    def test_a_wait_that_the_log_contradicts_is_not_believed(self):
        self.says(self.report(log("a+; b+; b=10; a=30")), """
            Apply: 30s for 2 steps (40s of work, at most 2 at once)

            The chain that decided the time:
                30s ████████████████████████ x_y.a
            The longest other steps:
                10s ████████················ x_y.b
            █ runs  ░ waits for a worker  · time to spare, given enough workers

            With -parallelism 1: 40s, 2: 30s. More workers would gain nothing. This assumes that
            steps do not slow each other.""")

    def test_units_without_stamps_follow_each_other(self):
        self.says(self.report(log("[net] a+; [dns] c+; [net] a=20; [app] d+; [dns] c=25; "
                                  "[app] d=30")).partition("\nnet:")[0], """
            3 applies in one run: 50s, decided by app

                20s ██████████               net
                25s ████████████             dns
                30s          ███████████████ app""")


class AnErrorAfterItsStep(Logged):

    def test_is_told_without_the_advice_to_apply_again(self):
        told = self.report(log("a+; a=1") + "\nError: Resource postcondition failed\n\n  with x_y.a,\n")
        self.assertIn("Error: Resource postcondition failed", told)
        self.assertNotIn("apply again", told)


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

    def test_it_says_whether_a_second_apply_may_do_and_where_the_line_goes(self):
        self.root(block("aws_iam_role.r")
                  + block("aws_iam_role_policy.p", "role = aws_iam_role.r.id")
                  + block('module "m"', 'source = "./m"', "role = aws_iam_role.r.arn"),
                  m=block('variable "role"') + block("aws_eks_cluster.c", "role_arn = var.role"))

        def report(row):
            text = log(row).replace("x_y.c", "module.m.aws_eks_cluster.c")
            return self.report(text.replace("x_y.p", "aws_iam_role_policy.p"))
        self.says(report("c+; p+; p=3; !").partition("\nFailed:")[2], """
            module.m.aws_eks_cluster.c: no
              It did not wait for aws_iam_role_policy.p, which was not ready for another
              3s.
              -> depends_on = [aws_iam_role_policy.p] in module.m

            If that was the reason, apply again. The next run continues from here.""")
        self.says(report("c+; p+; !").partition("\nFailed:")[2], """
            module.m.aws_eks_cluster.c
              It did not wait for aws_iam_role_policy.p, which failed too.
              -> depends_on = [aws_iam_role_policy.p] in module.m

            Failed: aws_iam_role_policy.p The error does not tell whether this is about order.

            Error: no
              The error does not tell whether this is about order.""")
        self.assertNotIn("depends_on", report("c+; p+; p=3"))


class SeveralApplies(Logged):

    def starts(self, row):
        return self.report(log(row)).splitlines()[0]

    def test_stamps_tell_when_each_began_even_around_midnight(self):
        self.agree("""
            @10 [net] a+; @20 [app] b+; @30 [net] a=20; @55 [app] b=35
                ->  2 applies in one run: 45s, decided by app
            23:59:50 [net] a+; 00:00:05 [app] b+; 00:00:10 [net] a=20; 00:00:40 [app] b=35
                ->  2 applies in one run: 50s, decided by app
            @10 [net] a+; @05 [app] b+; @15 [app] b=10; @30 [net] a=20
                ->  2 applies in one run: 25s, decided by net
            [net] a+; [net] a=5; [net] b+; [net] b=5; [app] c+; [app] c=7
                ->  2 applies in one run: 17s, decided by app""", self.starts)

    def test_a_word_names_an_apply_only_if_it_stays_with_its_steps(self):
        self.agree("""
            [1] a+; [2] b+; [1] a=5; [2] b=5  ->  2 applies in one run: 5s, decided by 1
            [1] a+; [1] a=5; [2] b+; [2] b=5
                ->  Apply: 10s for 2 steps (10s of work, at most 1 at once)
            [u1] a+; [u1] a=5; [u2] b+; [u2] b=5  ->  2 applies in one run: 10s, decided by u2
            [net] a+; [app] b+; [app] a=5; [net] b=5
                ->  Apply: 5s for 2 steps (10s of work, at most 2 at once)
            [net] a+; b+; [net] a=5; b=5  ->  Apply: 5s for 2 steps (10s of work, at most 2 at once)
            [net] a=5; [app] b=5  ->  Apply: 5s for 2 steps (10s of work, at most 2 at once)
            """, self.starts)


class WrappedLogs(Logged):

    def test_escaped_and_masked_pieces_are_read(self):
        def steps(text):
            found = json.loads(self.report(text.replace("; ", "\n"), "-json"))["steps"]
            return ", ".join(f"{each['address']} {each['action']} {each['end']}" for each in found)
        self.agree(r"""
            "x_y.a[\"\u00e9\"]: Creation complete after 2s"  ->  x_y.a["é"] create 2
            x_y.a: Creating...; x_y.a: Creation complete after ***s  ->  x_y.a create 0
            x_y.a: Creating...\nx_y.b: Creation complete after 1s
                ->  x_y.a create None, x_y.b create 1
            ["[net] x_y.a: Creating...", "[net] x_y.a: Creation complete after 2s"]
                ->  x_y.a create 2
            x_y.a: Creating...\r\nx_y.a: Creation complete after 2s<br>x_y.b: Creating...
                ->  x_y.a create 2, x_y.b create None
            a = "b\nx_y.b: Creating...\nx_y.c: Creating..."; x_y.a: Creation complete after 2s
                ->  x_y.a create 2
            x_y.a: Creating...\nx_y.a: Creation complete after 2s  ->  x_y.a create 2
            x_y.a: Creating...;   x_y.b: Creating...; x_y.a: Creation complete after 2s
                ->  x_y.a create 2
            x_y.a: Creating...;  x_y.b: Creation complete after 1s; x_y.a: Creation complete after
                2s
                ->  x_y.a create 2, x_y.b create 1
            data.x_y.d: Reading...; data.x_y.d: Read complete after 9s; Plan: 1 to add; x_y.a:
                Creation complete after 2s
                ->  x_y.a create 2""", steps)

    def test_a_length_is_written_to_its_precision(self):
        self.agree("""
            @00 a+; @09.94 a=9  ->  9.9s
            @00 a+; @09.96 a=9  ->  10s
            a+; a=3599  ->  59m59s
            a+; a=3600  ->  1h0m0s
            a+; a=7325  ->  2h2m5s""", lambda row: self.report(log(row)).split()[1])


class FailedSteps(Logged):

    def setUp(self):
        super().setUp()
        self.root(block("x_y.a") + block("x_y.b", "v = x_y.a.id") + block("x_y.c")
                  + block("data.x_y.d", "v = x_y.a.id") + block("locals", "l = x_y.a.id"))

    def ending(self, row):
        reasons = r"  The error does not tell.*\n(If it is, .*guess\):\n(  .*\n)+)?"  # see test_why_a_step_has_failed.py
        return re.sub(reasons, "", self.report(log(row)).partition("\n")[2])

    def test_the_only_one_that_is_left_ran_until_the_error(self):
        self.says(self.ending("@00 a+; @00 c+; @05 c=5; @30 !"), """
            The chain that decided the time:
                30s ████████████████████████ x_y.a
            The longest other steps:
                 5s ████···················· x_y.c

            Done: x_y.c.

            Failed: x_y.a: no
            These wait for it, so any change to them was not made: x_y.b.""")

    def test_of_several_nobody_knows_how_long_they_ran(self):
        self.says(self.ending("@00 a+; @00 c+; @10 c~10; @30 !"), """
            The chain that decided the time:
                10s ████████████████████████ x_y.c

            Failed: x_y.a
            These wait for it, so any change to them was not made: x_y.b.

            Failed: x_y.c

            Error: no""")

    def test_one_that_a_json_log_calls_errored_is_not_done(self):
        self.says(self.ending("a+; c+; c=2; x_y.a: Creation errored after 7s; !"), """
            The chain that decided the time:
                 7s ████████████████████████ x_y.a
            The longest other steps:
                 2s ███████················· x_y.c

            Done: x_y.c.

            Failed: x_y.a after 7s: no
            These wait for it, so any change to them was not made: x_y.b.""")


class TheChain(Logged):

    def chain(self, row):
        self.root(block("x_y.a", "count = 2") + block("x_y.b", "v = x_y.a")
                  + block("x_y.c", "v = x_y.b.id") + block('action "x_y" "n"'))
        text = log(row).replace("x_y.p", "x_y.a[0]").replace("x_y.q", "x_y.a[1]")
        found = json.loads(self.report(text, "-json"))["chain"]
        return ", ".join(each["address"] for each in found).replace("x_y.", "")

    def test_it_has_the_slowest_need_that_ended_before_a_step_began(self):
        self.agree("""
            p+; q+; p=5; q=9; b+; b=1  ->  a[1], b
            p+; q+; p=5; b+; q=9; b=20  ->  a[0], b
            @00 p+; @05 p=5; @05 q+; @05 b+; @05 q=0; @09 b=4  ->  a[0], b
            p=5; q=9; b=1; c=2  ->  a[1], b, c
            z+; p+; z=1; p=5; b+; b=1  ->  a[0], b
            p+; p=5; b+; b~10; !  ->  a[0], b""", self.chain)

    def test_an_action_that_runs_twice_follows_what_ended_before_it(self):
        run = "Action started: action.x_y.n; Action complete: action.x_y.n"
        self.says(self.chain(f"{run}; p+; q+; p=5; q=9; {run}"), "a[1], action.n")


class HoursApart(Logged):

    def test_a_later_apply_is_taken_to_begin_within_half_a_day(self):
        self.says(self.report(log("01:00:00 [net] a+; 01:00:05 [net] a=5; "
                                  "12:00:00 [app] b+; 12:00:05 [app] b=5")).splitlines()[0], """
            2 applies in one run: 11h0m5s, decided by app""")
