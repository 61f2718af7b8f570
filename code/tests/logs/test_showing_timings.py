"""The log of an apply: its steps in every form it comes in, what decided the time, other numbers of workers."""
import gzip
import html
import io
import json
import re
import subprocess
import unittest
import zipfile
from typing import Any

from support import InStack, deps, write

import cases
import main

Logged = tuple[str, str, int, int]  # address, action, start, end

SHOP: list[Logged] = [
    ("acme_net.shop", "create", 0, 12),
    ("acme_role.web", "create", 0, 3),
    ("acme_disk.web[0]", "create", 12, 20),
    ("acme_disk.web[1]", "create", 12, 45),
    ('module.db["eu: Creating..."].acme_db.this', "create", 12, 132),
    ("acme_vm.web", "create", 45, 80),
    ("acme_record.www", "create", 132, 170),
]
NEEDS = deps("acme_disk.web>acme_net.shop, module.db.acme_db.this>acme_net.shop, "
             "acme_vm.web>acme_disk.web acme_role.web, acme_record.www>module.db.acme_db.this")
REPORT = """\
Apply: 2m50s for 7 steps (4m9s of work, at most 3 at once)

The chain that decided the time:
    12s ██                       acme_net.shop
   2m0s  ██████████████████      module.db["eu: Creating..."].acme_db.this
    38s                   ██████ acme_record.www
The longest other steps:
     3s █··················      acme_role.web
     8s  ██················      acme_disk.web[0]
    33s  █████·············      acme_disk.web[1]
    35s       █████············· acme_vm.web
█ runs  ░ waits for a worker  · time to spare, given enough workers

With -parallelism 1: 4m9s, 2: 2m58s, 4: 2m50s. More workers would gain
nothing. This assumes that steps do not slow each other.
"""
FORMS = {  # how CI systems and wrappers print a line
    "plain": "{line}",
    "colors": "\x1b[0m\x1b[1m{line}\x1b[0m\x1b[0m",
    "colors without their escape": "[0m[1m{line}[0m[0m",
    "Windows": "{line}\r",
    "set in": "    {line}",
    "GitHub": "apply\tRun terraform\t2026-05-01T{time}.0000000Z {line}",
    "GitLab": "2026-05-01T{time}.000000Z 01O {line}",
    "Jenkins": "{time}  {line}",
    "Terragrunt": "{time}.000 STDOUT [live/shop] tofu: {line}",
    "Docker Compose": "terraform-1  | {line}",
    "stamped when it was collected": "2026-05-01T10:00:00Z {line}",
    "Cloud Build": 'Step #2 - "tf apply": {line}',
    "Terratest": "TestShop 2026-05-01T{time}Z logger.go:66: {line}",
    "Python": "2026-05-01 {time},120 INFO  {line}",
    "brackets": "[terraform]{line}",
    "grep -n": "12:{line}",
    "an e-mail": ">{line}",
    "quotes": "'{line}',",
    "key and value": "time=2026-05-01T{time}Z level=info msg={text} unit=shop",
    "JSON, the time behind": '{{"log":{text},"stream":"stdout","time":"2026-05-01T{time}Z"}}',
    "CSV": '"2026-05-01 {time}","{csv}","shop"',
    "a web page": '<span class="line">{html}</span><br>',
}
SHAPES = {  # what wrappers make of a whole log
    "one text": lambda lines: json.dumps({"changed": True, "stdout": "\n".join(lines), "rc": 0}),
    "a text within a text": lambda lines: json.dumps({"log": json.dumps({"stdout": "\r\n".join(lines)})}),
    "a list on one line": json.dumps,
    "a list": lambda lines: json.dumps(lines, indent=4),
    "objects on one line": lambda lines: json.dumps([{"n": 1, "message": line} for line in lines]),
    "line ends of old Macs": "\r".join,
}
SIDE_BY_SIDE = {  # how tools name the unit that a line belongs to
    "Terragrunt": "10:{time}.120 STDOUT [{unit}] terraform: {line}",
    "old Terragrunt": "[{unit}] {line}",
    "Terragrunt's JSON": '{{"level":"stdout","msg":{text},"prefix":"{unit}","time":"2026-05-01T10:{time}Z"}}',
    "Docker Compose": "{unit:9} | {line}",
    "GitHub's matrix": "apply ({unit})\tRun terraform\t2026-05-01T10:{time}.0000000Z {line}",
    "Cloud Build": "Step #{number}: {line}",
    "CDK for Terraform": "{unit:9}  {line}",
}


def read_log(text):
    """Return the steps of each apply in a log."""
    return [apply.steps for apply in main.logged_applies(text)]


def lines_of(steps: list[Logged]) -> list[tuple[int, str, Logged]]:
    """Return the moment and the kind of each line of a log; at one moment ends come first."""
    found = [(step[2], "start", step) for step in steps] + [(step[3], "end", step) for step in steps]
    return sorted(found, key=lambda item: item[:2])


def message(step: Logged, kind: str) -> str:
    """Return what the real tool says of the start or the end of a step."""
    address, action, start, end = step
    gerund, noun = main.LOG_ACTIONS[action]
    return f"{address}: {gerund}..." if kind == "start" else f"{address}: {noun} complete after {end - start}s"


def human(steps: list[Logged], form: str = "{line}") -> str:
    """Return the log that the real tool prints; it begins half a minute before midnight."""
    lines = []
    for moment, kind, step in lines_of(steps):
        clock = 86400 - 30 + moment
        line, time = message(step, kind), f"{clock // 3600 % 24:02}:{clock // 60 % 60:02}:{clock % 60:02}"
        lines.append(form.format(line=line, time=time, text=json.dumps(line), html=html.escape(line),
                                 csv=line.replace('"', '""')))
    return "\n".join(lines) + "\n"


def events(steps: list[Logged]) -> list[dict[str, Any]]:
    """Return what the real tool prints with -json."""
    return [{"@level": "info", "@message": message(step, kind),
             "@timestamp": f"2026-05-01T10:{moment // 60:02}:{moment % 60:02}.500000Z",
             "hook": {"resource": {"addr": address}, "action": action, "elapsed_seconds": moment - start},
             "type": "apply_start" if kind == "start" else "apply_complete"}
            for moment, kind, step in lines_of(steps) for address, action, start, _ in [step]]


def read(text: str) -> list[tuple[str, str, float, float | None]]:
    """Return address, action, start and end of the steps of the last apply in a log."""
    return [step[:4] for step in read_log(text)[-1]]


class EveryFormOfALogTellsTheSame(unittest.TestCase):

    def test_whatever_stands_before_a_line(self) -> None:
        for name, form in FORMS.items():
            with self.subTest(name):
                self.assertEqual(sorted(SHOP), sorted(read(human(SHOP, form))))

    def test_whatever_a_wrapper_makes_of_the_whole_log(self) -> None:
        for name, shape in SHAPES.items():
            with self.subTest(name):
                self.assertEqual(sorted(SHOP), sorted(read(shape(human(SHOP).splitlines()))))

    def test_json_events_that_a_wrapper_quotes(self) -> None:
        text = "\n".join(json.dumps({"log": json.dumps(event) + "\n", "time": "2026-05-02T11:00:00Z"}) for event in events(SHOP))
        self.assertEqual(sorted(SHOP), sorted(read(text)))

    def test_json_events_on_lines_in_a_list_indented_or_behind_other_text(self) -> None:
        lines = [json.dumps(event) for event in events(SHOP)]
        for text in ("\n".join(lines), json.dumps(events(SHOP)), json.dumps(events(SHOP), indent=2),
                     "\n".join(f"make: entering\n10:00 {line}" for line in lines)):
            self.assertEqual(sorted(SHOP), sorted(read(text)))

    def test_seconds_are_rebuilt_although_rounding_shows_each_step_too_short(self) -> None:
        text = "".join(f"a_b.c{number}: Creating...\na_b.c{number}: Still creating... [10s elapsed]\n"
                       f"a_b.c{number}: Creation complete after {took}s [id=1]\n"
                       for number, took in enumerate((12, 13, 12)))
        self.assertEqual([(0, 12), (12, 25), (25, 37)], [step[2:] for step in read(text)])

    def test_a_log_that_lost_its_first_lines_is_ordered_by_the_graph(self) -> None:
        text = re.sub(".*: Creating...\n", "", human(SHOP))
        steps = main.timings_of(read_log(text)[-1], NEEDS).steps.values()
        self.assertEqual(sorted(SHOP), sorted(step[:4] for step in steps))


    def test_a_known_length_counts_where_the_log_lacks_the_beginning(self) -> None:
        for form in ("", "2026-05-01T10:09:05Z "):
            text = f"{form}a_b.db: Creation complete after 9m0s\n{form}a_b.app: Creating...\n"
            self.assertEqual([("a_b.db", "create", 0, 540), ("a_b.app", "create", 540, None)], read(text))

    def test_masked_names_are_steps(self) -> None:
        text = ("module.***.a_b.c: Creating...\nmodule.d*_e.a_b.this[*]: Creating...\nmodule.[MASKED].a_b.c: Creating...\n"
                "module.***.a_b.c: Creation complete after 9m0s\nmodule.d*_e.a_b.this[*]: Creation complete after *m*s [id=*]\n")
        self.assertEqual(["module.***.a_b.c", "module.d*_e.a_b.this[*]", "module.[MASKED].a_b.c"],
                         [step[0] for step in read(text)])
        self.assertIn("This log hides how long some steps took.", main.timings_report(text)[0])

    def test_ephemeral_resources_are_opened_and_closed(self) -> None:
        text = ("ephemeral.a_b.key: Opening...\nephemeral.a_b.key: Opening complete after 1s\na_b.c: Creating...\n"
                "a_b.c: Creation complete after 5s\nephemeral.a_b.key: Closing...\n"
                "ephemeral.a_b.key: Closing complete after 2s\n")
        self.assertEqual([("ephemeral.a_b.key", "open", 0, 1), ("a_b.c", "create", 1, 6),
                          ("ephemeral.a_b.key", "close", 6, 8)], read(text))
        chain = main.timings_of(read_log(text)[0], deps("a_b.c>local.l, local.l>ephemeral.a_b.key")).chain
        self.assertEqual(["ephemeral.a_b.key", "a_b.c", "ephemeral.a_b.key (close)"], chain)


class OnlyStepsOfAnApplyCount(unittest.TestCase):

    def test_not_what_a_wrapped_log_quotes(self) -> None:
        lines = ['  + one = "x_y.value: Creating..."', '  + two = "a\\nx_y.escaped: Creating..."', "  + list = [",
                 '      + "x_y.item: Creating...",', "        x_y.indented: Creating...", "a_b.c: Creating...",
                 "a_b.c (local-exec): x_y.told: Creating...", "a_b.c: Creation complete after 2s",
                 "│ Error: x_y.broken: Creating...", "│ x_y.boxed: Creating..."]
        for shape in ("\n".join, json.dumps, SHAPES["one text"], lambda lines: "\n".join(f"Z | {line}" for line in lines)):
            self.assertEqual([("a_b.c", "create", 0, 2)], read(shape(lines)))

    def test_not_what_provisioners_values_and_messages_quote(self) -> None:
        text = ('Plan: 1 to add, 0 to change, 0 to destroy.\n\nChanges to Outputs:\n  + last = "x_y.value: Creating..."\n'
                "  + log = <<-EOT\n        x_y.indented: Creating...\n    EOT\n"
                "a_b.c: Creating...\na_b.c (local-exec): x_y.told: Creating...\na_b.c (local-exec): Apply complete!\n"
                "a_b.c: Creation complete after 2s [id=arn:x:[y]: z after 3s]\nError: x_y.broken: Creating...\n")
        self.assertEqual([("a_b.c", "create", 0, 2)], read(text))

    def test_not_what_the_plan_reads(self) -> None:
        text = ("data.a_b.early: Reading...\ndata.a_b.early: Read complete after 1s\na_b.c: Refreshing state... [id=1]\n"
                "Plan: 1 to add, 0 to change, 0 to destroy.\ndata.a_b.late: Reading...\ndata.a_b.late: Read complete after 2s\n")
        self.assertEqual([("data.a_b.late", "read", 0, 2)], read(text))

    def test_each_apply_of_a_log_has_its_own_clock(self) -> None:
        once = human(SHOP)
        broken = "a_b.c: Creating...\n\nError: no such size\n"
        for between in ("Apply complete! Resources: 7 added.\n", "Plan: 7 to add, 0 to change\n", broken):
            self.assertEqual(sorted(SHOP), sorted(read(once + between + once)))

    def test_a_step_without_an_end_failed_if_errors_follow_and_else_still_runs(self) -> None:
        text = "a_b.c: Creating...\na_b.c: Still creating... [20s elapsed]\n"
        self.assertEqual([(False, True), (True, False)], [
            (step.failed, step.running) for step in (read_log(text)[0][0], read_log(text + "Error: no\n")[0][0])])

    def test_a_failed_step_lasts_until_its_error(self) -> None:
        text = ("2026-05-01T10:00:00Z a_b.c: Creating...\n2026-05-01T10:00:24Z │ Error: no such size\n"
                "2026-05-01T10:00:24Z │   with a_b.c,\n")
        apply, = main.logged_applies(text)
        self.assertEqual([("a_b.c", 24, True)], [(step.address, step.seconds, step.failed) for step in apply.steps])
        self.assertEqual([("no such size", "a_b.c")], apply.errors)

    def test_a_log_that_counts_more_steps_than_it_tells_of_says_so(self) -> None:
        text = ("a_b.c: Creating...\na_b.c: Creation complete after 2s\n"
                "Apply complete! Resources: 3 added, 0 changed, 0 destroyed.\n")
        self.assertIn("Lines are missing: the log says 3 added, 0 changed, 0 destroyed.", main.timings_report(text)[0])
        self.assertNotIn("missing", main.timings_report(text.replace("3 added", "1 added"))[0])

    def test_a_long_line_ends_in_an_answer(self) -> None:
        for part in ("x", "module.a.", 'a.b["', '\\"', "{", '{"@', ": Creating", "\x1b]"):
            self.assertEqual([("a_b.c", "create", 0, 2)], read(
                f"a_b.c: Creating...\n{part * 5_000}\na_b.c: Creation complete after 2s\n"))

    def test_a_log_without_steps_is_refused(self) -> None:
        for text in ("", "hello", "{}", '{"@level": "info", "type": "apply_start"}', "Plan: 1 to add, 0 to change\n"):
            with self.assertRaisesRegex(main.MinigraphError, "No steps in this log"):
                main.timings_report(text)


class AppliesSideBySide(unittest.TestCase):

    UNITS = {"live/net": [("a_b.role", 0, 2), ("a_b.vm", 2, 25)], "files": [("a_b.role", 1, 4), ("a_b.disk", 4, 9)]}

    def log(self, form: str) -> str:
        """Return what two applies print at the same time."""
        found = []
        for number, (unit, steps) in enumerate(self.UNITS.items()):
            told = [(start, f"{name}: Creating...") for name, start, _ in steps]
            told += [(end, f"{name}: Creation complete after {end - start}s") for name, start, end in steps]
            told += [(steps[-1][2], "Apply complete! Resources: 2 added, 0 changed, 0 destroyed.")]
            found += [(moment, form.format(line=line, text=json.dumps(line), unit=unit, number=number, time=f"00:{moment:02}"))
                      for moment, line in told]
        return "\n".join(line for _, line in sorted(found, key=lambda item: item[0]))

    def test_each_has_its_own_steps(self) -> None:
        for name, form in SIDE_BY_SIDE.items():
            with self.subTest(name):
                found = [[(step.address, step.seconds) for step in steps] for steps in read_log(self.log(form))]
                self.assertEqual([[(name, end - start) for name, start, end in steps] for steps in self.UNITS.values()], found)

    def test_the_report_says_which_one_decided_the_time(self) -> None:
        text, document, trace = main.timings_report(self.log(SIDE_BY_SIDE["Terragrunt"]))
        self.assertEqual("2 applies in one run: 25s, decided by live/net", text.splitlines()[0])
        self.assertIn("\nfiles:\nApply: 8s for 2 steps", text)
        self.assertEqual(("live/net", 25, 1), (document["unit"], document["total"], document["units"]["files"]["start"]))
        self.assertEqual({1, 2}, {event["pid"] for event in trace["traceEvents"]})

    def test_what_differs_within_a_step_names_no_unit(self) -> None:
        for form in ("{time} {line}", "{number}: {line}", "id={number}x {line}", "[{seconds}s] {line}"):
            lines = [form.format(line=line, time=f"10:{number:02}", number=number, seconds=number // 2)
                     for number, line in enumerate(human(SHOP).splitlines())]
            self.assertEqual(1, len(read_log("\n".join(lines))))


class TheChainThatDecided(unittest.TestCase):

    def chain(self, steps: list[Logged], graph: str) -> list[str]:
        """Return the chain of a log."""
        return main.timings_of(read_log(human(steps))[-1], deps(graph)).chain

    def test_a_step_waits_for_all_instances(self) -> None:
        steps: list[Logged] = [("a_b.n[0]", "create", 0, 9), ("a_b.n[1]", "create", 0, 30), ("a_b.u[0]", "create", 30, 40)]
        self.assertEqual(["a_b.n[1]", "a_b.u[0]"], self.chain(steps, "a_b.u>local.l, local.l>a_b.n"))

    def test_but_for_one_alone_if_its_key_is_written(self) -> None:
        steps: list[Logged] = [("a_b.n[0]", "create", 0, 9), ("a_b.n[1]", "create", 0, 30), ("a_b.u", "create", 9, 40)]
        self.assertEqual(["a_b.n[0]", "a_b.u"], self.chain(steps, "a_b.u>a_b.n[0], a_b.n[0]>a_b.n"))

    def test_users_are_destroyed_first(self) -> None:
        steps: list[Logged] = [("a_b.user", "delete", 0, 9), ("a_b.net", "delete", 9, 30), ("a_b.net", "create", 30, 40)]
        self.assertEqual(["a_b.user (destroy)", "a_b.net (destroy)", "a_b.net"], self.chain(steps, "a_b.user>a_b.net"))

    def test_an_object_replaced_late_goes_after_the_update_of_its_user(self) -> None:
        steps: list[Logged] = [("a_b.cert", "create", 0, 9), ("a_b.lb", "update", 9, 20), ("a_b.cert", "delete", 20, 31)]
        self.assertEqual(["a_b.cert", "a_b.lb", "a_b.cert (destroy)"], self.chain(steps, "a_b.lb>a_b.cert"))


class OtherNumbersOfWorkers(unittest.TestCase):

    def test_first_come_first_served_even_where_another_order_is_shorter(self) -> None:
        graph = deps("long>first, first, short, other")
        seconds = {"first": 1.0, "short": 5.0, "other": 5.0, "long": 10.0}
        self.assertEqual([21, 15, 11], [*map(main.Simulator(graph, seconds).total, (1, 2, 3))])

    def test_a_local_queues_for_a_worker_like_a_step(self) -> None:
        graph, seconds = deps("b>local.l, local.l>a, c>a, d>a"), {"a": 1.0, "c": 4.0, "d": 4.0, "b": 2.0}
        direct = main.Simulator(deps("b>a, c>a, d>a"), seconds).total(2)
        self.assertEqual((7, 7), (direct, main.Simulator(graph, seconds).total(2)))


class TheReport(unittest.TestCase):

    def test_shows_the_chain_and_what_it_hides(self) -> None:
        self.assertEqual(REPORT, main.timings_report(human(SHOP), NEEDS)[0])

    def test_without_a_graph_of_these_steps_says_what_it_cannot_know(self) -> None:
        for graph in (None, deps("other.thing>local.l")):
            text, document, _ = main.timings_report(human(SHOP), graph)
            self.assertIn("A log does not record dependencies.", text)
            self.assertNotIn("workers:", text)
            self.assertEqual(([], {}, None), (document["chain"], document["workers"], document["steps"][0]["slack"]))

    def test_of_a_log_that_is_cut_off_tells_what_ran_and_what_waited_for_it(self) -> None:
        text = main.timings_report(human(SHOP).partition("acme_vm.web")[0], NEEDS)[0]
        self.assertIn("Failed, or the log ends too early: module.db", text)
        self.assertIn("acme_record.www", text.partition("These wait for it")[2])

    def test_slack_is_what_a_step_could_have_taken_longer(self) -> None:
        steps = main.timings_report(human(SHOP), NEEDS)[1]["steps"]
        slack = {step["address"]: int(step["slack"]) for step in steps}
        self.assertEqual((0, 0, 90, 115, 132), tuple(slack[name] for name in (
            "acme_net.shop", "acme_record.www", "acme_vm.web", "acme_disk.web[0]", "acme_role.web")))

    def test_the_trace_has_a_row_for_each_worker(self) -> None:
        rows: dict[int, float] = {}
        for event in main.timings_report(human(SHOP), NEEDS)[2]["traceEvents"]:
            self.assertGreaterEqual(event["ts"], rows.get(event["tid"], 0))
            rows[event["tid"]] = event["ts"] + event["dur"]
        self.assertEqual([1, 2, 3], sorted(rows))


class WithTheConfiguration(InStack):

    def test_a_written_key_is_found_in_it(self) -> None:
        write(self.directory, "main.tf", """resource "a_b" "n" { count = 2 }
            resource "a_b" "u" { to = a_b.n[0].id }
            resource "a_b" "v" { to = a_b.n[*].id }""")
        write(self.directory, "log", human([
            ("a_b.n[0]", "create", 0, 9), ("a_b.n[1]", "create", 0, 30),
            ("a_b.u", "create", 9, 60), ("a_b.v", "create", 30, 40)]))
        found = json.loads(self.done("timings", "-json", "log"))
        self.assertEqual(["a_b.n[0]", "a_b.u"], [step["address"] for step in found["chain"]])
        self.assertEqual({"a_b.n[0]": 0, "a_b.n[1]": 20, "a_b.u": 0, "a_b.v": 20},
                         {step["address"]: step["slack"] for step in found["steps"]})


SERVICE = """resource "aws_lb" "app" {}
resource "aws_lb_target_group" "app" {}
resource "aws_lb_listener" "https" {
  load_balancer_arn = aws_lb.app.arn
  default_action { target_group_arn = aws_lb_target_group.app.arn }
}
resource "aws_ecs_service" "app" {
  load_balancer { target_group_arn = aws_lb_target_group.app.arn }
}
resource "aws_appautoscaling_target" "app" { resource_id = aws_ecs_service.app.id }
resource "aws_sns_topic" "other" {}
"""


class AFailedApply(InStack):
    """What was done, what failed, what was never begun because of it, and what it did not wait for."""

    STEPS: list[Logged] = [("aws_lb_target_group.app", "create", 0, 1), ("aws_lb.app", "create", 0, 120),
                           ("aws_lb_listener.https", "create", 120, 121)]

    def ending(self, *before: str, steps: list[Logged] = STEPS) -> str:
        """Return the end of the report on a service that failed before its listener was there."""
        lines = human(steps).splitlines()
        lines.insert(3, "aws_ecs_service.app: Creating...")
        write(self.directory, "main.tf", SERVICE)
        write(self.directory, "log", "\n".join([*before, *lines, "", "Error: no associated load balancer", "",
                                                "  with aws_ecs_service.app,", '  on main.tf line 7, in resource "x":']))
        return " ".join(self.done("timings", "log").partition("Done:")[2].split())

    def test_the_rule_that_the_log_proves_is_named_with_its_line(self) -> None:
        self.assertIn("Failed: aws_ecs_service.app: no associated load balancer It did not wait for aws_lb_listener.https, "
                      "which was not ready for another 2m0s. -> depends_on = [aws_lb_listener.https]", self.ending())
        self.assertIn("apply again. The next run continues from here", self.ending())

    def test_what_was_there_before_is_no_reason(self) -> None:
        text = self.ending(steps=self.STEPS[:2])
        self.assertNotIn("did not wait", text)
        self.assertNotIn("pply again", text)

    def test_the_plan_in_the_log_says_what_was_never_begun(self) -> None:
        planned = [f"  # {name} will be created" for name in (
            "aws_lb.app", "aws_lb_target_group.app", "aws_lb_listener.https", "aws_ecs_service.app",
            "aws_appautoscaling_target.app", "aws_sns_topic.other")]
        text = self.ending(*planned, "Plan: 6 to add, 0 to change, 0 to destroy.")
        self.assertIn("Not started because of it: aws_appautoscaling_target.app.", text)
        self.assertIn("Not started either: aws_sns_topic.other.", text)

    def test_steps_that_fail_ran_until_the_log_last_mentioned_them(self) -> None:
        write(self.directory, "log", "".join(f"a_b.{name}: Creating...\n" for name in "xyz") + "".join(
            f"a_b.{name}: Still creating... [10s elapsed]\n" for name in "xyz") + "\nError: denied\n\n  with a_b.x,\n")
        self.assertIn("at most 3 at once", self.done("timings", "log"))

    def test_of_several_plans_only_the_last_counts(self) -> None:
        plans = [f"a_b.{name}: Plan to create\nPlan: 1 to add, 0 to change, 0 to destroy.\n" for name in ("old", "new")]
        self.assertEqual({"a_b.new": "create"}, main.listed_in("".join(plans)))

    def test_without_one_it_may_have_had_nothing_to_do(self) -> None:
        self.assertIn("These wait for it, so any change to them was not made: aws_appautoscaling_target.app.",
                      self.ending())

    def test_colors_hide_no_plan_and_a_destroy_that_fails_creates_nothing(self) -> None:
        write(self.directory, "main.tf", 'resource "a_b" "n" {}\nresource "a_b" "u" { n = a_b.n.id }\n')
        write(self.directory, "log", """\x1b[1m  # a_b.n\x1b[0m will be \x1b[1m\x1b[31mdestroyed\x1b[0m
\x1b[1m  # a_b.u\x1b[0m will be \x1b[1m\x1b[31mdestroyed\x1b[0m
\x1b[1mPlan:\x1b[0m 0 to add, 0 to change, 2 to destroy.
\x1b[1ma_b.u: Destroying... [id=1]\x1b[0m
\x1b[31m│\x1b[0m \x1b[1m\x1b[31mError: \x1b[0m\x1b[1min use\x1b[0m
\x1b[31m│\x1b[0m   with a_b.u,
""")
        ending = json.loads(self.done("timings", "-json", "log"))["ending"]
        self.assertEqual((["a_b.n (destroy)"], [], True),
                         (ending["failed"][0]["not_begun"], ending["not_begun"], ending["plan_in_log"]))

    def test_a_step_that_a_log_tells_of_twice(self) -> None:
        write(self.directory, "main.tf", 'resource "a_b" "c" {}\n')
        write(self.directory, "log", 2 * "a_b.c: Creating...\na_b.c: Creation complete after 1s\n")
        self.assertIn("a_b.c #2", self.done("timings", "log"))

    def test_an_error_of_no_resource_is_told_too(self) -> None:
        write(self.directory, "log", "a_b.c: Creating...\na_b.c: Creation complete after 1s\n\nError: execution halted\n")
        self.assertIn("\nError: execution halted\n", self.done("timings", "log"))

    def test_a_password_in_an_error_is_not_repeated(self) -> None:
        write(self.directory, "log", "a_b.c: Creating...\n\nError: no login with user=a password=medlar\n")
        for words in ([], ["-json"]):
            self.assertIn("user=a password=(hidden)", " ".join(self.done("timings", "log", *words).split()))

    def test_half_a_replacement_is_left(self) -> None:
        write(self.directory, "main.tf", 'resource "a_b" "net" {}\nresource "a_b" "vm" { net = a_b.net.id }\n')
        write(self.directory, "log", """  # a_b.net must be replaced
  # a_b.vm must be replaced
Plan: 2 to add, 0 to change, 2 to destroy.
a_b.vm: Destroying... [id=1]
a_b.vm: Destruction complete after 1s
a_b.net: Destroying... [id=2]

Error: it is in use
""")
        ending = json.loads(self.done("timings", "-json", "log"))["ending"]
        self.assertEqual((["a_b.vm (destroy)"], "a_b.net (destroy)", "it is in use", ["a_b.net", "a_b.vm"], []),
                         (ending["done"], ending["failed"][0]["step"], ending["failed"][0]["error"],
                          ending["failed"][0]["not_begun"], ending["not_begun"]))


class AFileHoldsALog(InStack):

    def told(self, data: bytes) -> list[str]:
        """Return the steps that ``timings`` finds in a file."""
        write(self.directory, "log", data)
        return [step["address"] for step in json.loads(self.done("timings", "-json", "log"))["steps"]]

    def test_in_every_encoding(self) -> None:
        text = 'a_b.c["Köln"]: Creating...\r\na_b.c["Köln"]: Creation complete after 2s\r\n'
        for encoding in ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be"):
            with self.subTest(encoding):
                self.assertEqual(['a_b.c["Köln"]'], self.told(text.encode(encoding)))

    def test_packed_as_ci_systems_do(self) -> None:
        log = human(SHOP).encode()
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            archive.writestr("apply/", b"")
            archive.writestr("apply/5_Terraform.txt", log)
        for data in (gzip.compress(log), packed.getvalue()):
            self.assertEqual(len(SHOP), len(self.told(data)))

    def test_or_several_and_then_it_says_which(self) -> None:
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            archive.writestr("plan.txt", b"")
            archive.writestr("apply.txt", b"")
        write(self.directory, "log.zip", packed.getvalue())
        write(self.directory, "log.gz", gzip.compress(b"a" * 999)[:20])
        write(self.directory, "none.zip", b"PK\5\6" + bytes(18))
        self.assertIn("holds 0 files\n\nName a file", self.refused("timings", "none.zip"))
        self.assertIn("holds 2 files", self.refused("timings", "log.zip"))
        self.assertIn("plan.txt, apply.txt", self.refused("timings", "log.zip"))
        self.assertIn("cannot be read", self.refused("timings", "log.gz"))


class ALogCanComeThroughAPipe(InStack):

    LOG = "x_y.a: Creating...\nx_y.a: Creation complete after 12s\n"

    def timings(self, *words: str, **source: Any) -> subprocess.CompletedProcess[str]:
        """Run timings as a process, because it looks at its real standard input."""
        return subprocess.run([*cases.program().command, "timings", *words],
                              cwd=self.directory, capture_output=True, text=True, **source)

    def test_the_pipe_can_have_no_name_a_dash_or_a_path(self) -> None:
        for words in ([], ["-"], ["/dev/stdin"]):
            self.assertIn("Apply: 12s for 1 step", self.timings(*words, input=self.LOG).stdout, words)

    def test_a_redirected_file_is_read_too(self) -> None:
        write(self.directory, "log", self.LOG)
        with open(self.path("log")) as file:
            self.assertIn("Apply: 12s for 1 step", self.timings(stdin=file).stdout)

    def test_a_note_says_when_the_last_apply_is_shown_instead(self) -> None:
        self.stack({"terraform_data": {"a": {}}})
        self.done("apply")
        self.assertIn("minigraph timings -", self.timings(input=self.LOG).stderr)

    def test_a_device_is_refused_because_it_may_never_end(self) -> None:
        self.assertIn("not a file", self.refused("timings", "/dev/null"))


class AnApplyKeepsItsTimes(InStack):

    def test_for_timings_without_the_name_of_a_log(self) -> None:
        self.stack({"terraform_data": {"a": {}, "b": {"input": "${terraform_data.a.id}"}}})
        self.done("apply")
        found = json.loads(self.done("timings", "-json"))
        self.assertEqual([("terraform_data.a", "create"), ("terraform_data.b", "create")],
                         [(step["address"], step["action"]) for step in found["steps"]])
        self.assertEqual(["terraform_data.a", "terraform_data.b"], [step["address"] for step in found["chain"]])
