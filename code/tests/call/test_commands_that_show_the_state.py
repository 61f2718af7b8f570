"""What a script reads is as in OpenTofu 1.11.5: exit codes, JSON, one output, and the files afterwards."""
import io
import json
import os
from unittest import mock

from engine import Engine, condition, file, moved, output, thing
from native import block
from support import run, unwrapped


def reader_that_leaves_at(words):
    class Pipe(io.StringIO):
        def write(self, text):
            if words in text:
                raise BrokenPipeError
            return super().write(text)
    return Pipe


class APlanIsSavedWhateverItsReaderDoes(Engine):

    def test_a_reader_that_leaves_at_any_line_leaves_no_old_plan(self):
        for line, *options in (["Refreshing state"], ["Plan: "], ["minigraph.ui", "-json"], ["planned_change", "-json"]):
            self.applied(file("a", '"old"'))
            self.done("plan", "-out=p")
            self.root(file("a", '"new"'))
            with mock.patch("os.dup2"):
                self.assertEqual(141, run(self.directory, "plan", "-out=p", *options, stream=reader_that_leaves_at(line)).status)
            self.done("apply", "p")
            self.assertEqual("new", self.text("a.txt"), line)

    def test_without_an_old_plan_it_is_saved_unless_the_reader_leaves_before_it_is_made(self):
        self.applied(file("a", '"old"'))
        self.root(file("a", '"new"'))
        for line, *options in (["Refreshing state"], ["minigraph.ui", "-json"], ["Plan: "]):
            with mock.patch("os.dup2"):
                run(self.directory, "plan", "-out=p", *options, stream=reader_that_leaves_at(line))
            self.assertEqual(line == "Plan: ", "p" in self.names())

    def test_a_plan_that_cannot_be_saved_is_shown_with_its_errors(self):
        self.root(thing("a") + thing("b", block("lifecycle", condition("precondition", "path.module == 1"))))
        ran = self.run_main("plan", "-out=missing/p")
        self.assertEqual((1, True), (ran.status, "terraform_data.a will be created" in ran.out))
        self.assertRegex(unwrapped(ran.err), "It does not hold.*missing/p: no such file")


class ACheckForDrift(Engine):

    def test_is_refused_without_a_refresh(self):
        self.applied(file("a", '"a"'))
        for command in ("plan", "apply"):
            self.assertIn("-refresh-only and -refresh=false cannot be", self.refused(command, "-refresh-only", "-refresh=false"))

    def test_takes_no_pending_move_for_drift(self):
        def statuses():
            return [self.run_main("plan", "-detailed-exitcode", *mode).status for mode in (["-refresh-only"], [])]
        self.applied(thing("a") + file("f", '"f"'))
        self.root(thing("b") + moved("T.a", "T.b") + file("f", '"f"'))
        self.assertEqual([0, 2], statuses())
        os.remove(self.path("f.txt"))
        self.assertEqual([2, 2], statuses())


class OneOutput(Engine):

    def printed(self, value, *options):
        self.applied(output("o", value))
        return self.done("output", *options, "o")

    def test_is_one_line_of_json(self):
        self.assertEqual('{"a":[1,null,true],"b":"x\\n\\u003cy\\u003e","c":12345678901234567890.5}\n',
                         self.printed(r'{ b = "x\n<y>", a = [1, null, true], c = 12345678901234567890.5 }', "-json"))

    def test_is_not_indented_between_the_lines_of_its_heredoc(self):
        self.assertEqual("<<EOT\na\n  b\n\nEOT\n", self.printed(r'"a\n  b\n"'))

    def test_gets_a_delimiter_that_is_none_of_its_lines(self):
        self.assertEqual("<<EOT__\nEOT\n EOT_\nEOT__\n", self.printed(r'"EOT\n EOT_"'))


class AJsonLog(Engine):

    def events(self, *words):
        return [json.loads(line) for line in self.done(*words).splitlines()]

    def test_of_a_saved_plan_has_one_summary_and_outputs_with_values(self):
        self.root(thing("a") + output("o", "1"))
        self.done("plan", "-out=p")
        events = self.events("apply", "-json", "p")
        self.assertEqual(["apply"], [each["changes"]["operation"] for each in events if "changes" in each])
        self.assertEqual([1], [each["outputs"]["o"]["value"] for each in events if "outputs" in each])

    def test_of_a_refresh_has_outputs_with_values_and_is_no_apply(self):
        self.applied(file("a", '"a"') + 'data "local_file" "d" { filename = local_file.a.filename }\n' + output("o", "1"))
        self.assertEqual([1], [each["outputs"]["o"]["value"] for each in self.events("refresh", "-json") if "outputs" in each])
        self.files({"log": self.done("refresh", "-json")})
        self.refused("timings", self.path("log"))

    def test_of_a_failed_plan_does_not_pass_review_without_its_error(self):
        self.root(thing("a") + thing("b", "lifecycle {\n" + condition("precondition", "path.module == null") + "\n}"))
        *lines, error = self.run_main("plan", "-json").out.splitlines(keepends=True)
        self.assertEqual("error", json.loads(error)["@level"])
        self.assertIn("Plan: 1 to add", "".join(lines))
        self.files({"log": "".join(lines)})
        self.assertEqual(2, self.run_main("review", f"-plan={self.path('log')}").status)

    def test_of_an_apply_is_no_plan_for_review(self):
        self.root(thing("a"))
        self.done("plan", "-out=p")
        self.files({"log": self.done("apply", "-json", "p")})
        self.assertIn("is the log of an apply", unwrapped(self.refused("review", f"-plan={self.path('log')}")))
        self.files({"log": "".join(f"job | {line}" for line in self.done("destroy", "-json").splitlines(keepends=True))})
        self.assertEqual(2, self.run_main("review", f"-plan={self.path('log')}").status)

    def test_of_a_destroy_is_no_plan_for_review_in_colors_or_cut_off_in_a_step(self):
        self.applied(thing("a"))
        log = self.done("destroy", "-json")
        self.files({"colored.log": log.replace('":', '"\x1b[0m:'), "cut.log": log[:log.index("apply_start")]})
        self.assertEqual([2, 2], [self.run_main("review", f"-plan={self.path(name)}").status
                                  for name in ("colored.log", "cut.log")])

    def test_beside_a_printed_plan_does_not_change_its_review(self):
        self.root(thing("a"))
        printed = self.done("plan", "-out=p")
        log = self.done("apply", "-json", "p")
        before_first_step = log[:log.index("apply_start")].rpartition("\n")[0]
        answers = set()
        for beside in ("", before_first_step, '{"@timestamp":"1","@level":"info","@message":"starting"}'):
            self.files({"plan.txt": f"{printed}{beside}\n"})
            answers.add(self.done("review", f"-plan={self.path('plan.txt')}"))
        self.assertEqual(1, len(answers), answers)

    def test_inside_a_value_does_not_hide_the_plan_that_shows_it(self):
        self.root(file("a", json.dumps('log\n{"@timestamp":"1","operation":"apply"}\n')))
        self.files({"plan.txt": self.done("plan")})
        self.done("review", f"-plan={self.path('plan.txt')}")


class ASavedPlanIsItsOwnApproval(Engine):

    def test_so_it_applies_with_auto_approve_false(self):
        self.root(thing("a"))
        self.done("plan", "-out=p")
        self.assertIn("never asks for approval", unwrapped(self.refused("apply", "-auto-approve=false")))
        self.assertIn("1 added", self.done("apply", "-auto-approve=false", "p"))


class AllowMissing(Engine):

    def test_succeeds_without_a_state(self):
        self.root(thing("a"))
        self.assertEqual("", self.done("taint", "-allow-missing", "terraform_data.a"))

    def test_changes_nothing_for_an_instance_that_the_state_lacks(self):
        self.applied(thing("a", "count = 1"))
        before = self.text()
        for command in ("taint", "untaint"):
            for name in ("terraform_data.b", "terraform_data.a[1]", "terraform_data.a", "module.m.terraform_data.a"):
                ran = self.run_main(command, "-allow-missing", name)
                self.assertEqual((0, before), (ran.status, self.text()))
                self.assertIn(name, ran.err)

    def test_marks_an_object_that_is_there(self):
        self.applied(thing("a"))
        self.done("taint", "-allow-missing", "terraform_data.a")
        self.assertEqual({"terraform_data.a": ["tainted"]}, self.objects())
        self.done("untaint", "-allow-missing", "terraform_data.a")
        self.assertIn("is not tainted", self.refused("untaint", "-allow-missing", "terraform_data.a"))

    def test_hides_no_malformed_address_no_data_source_and_no_object_of_another_type(self):
        self.applied(thing("a"))
        state = self.state()
        state["resources"].append({**state["resources"][0], "type": "aws_vpc"})
        self.files({"terraform.tfstate": state})
        for name in ("terraform_data.a[x]", "data.local_file.d", "aws_vpc.a"):
            self.refused("taint", "-allow-missing", name)
