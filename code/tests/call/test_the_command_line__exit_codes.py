"""The commands as their user meets them: exit statuses, streams, files written, JSON."""
import io
import json
import os
import re
import subprocess
import unittest
from typing import Any
from unittest import mock

import cases
from support import FIXTURES, InStack, failing, write

import main

DATA = "terraform_data"
UUID = r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"


class Terminal(io.StringIO):
    """A stream that says that it is a terminal."""

    def isatty(self) -> bool:
        return True


class Small(InStack):
    """A stack of two objects, a and b that needs it, with one output."""

    def setUp(self) -> None:
        super().setUp()
        self.write_input("x")

    def write_input(self, value: Any, **rest: Any) -> None:
        """Write the stack with this input of a."""
        self.stack({DATA: {"a": {"input": value}, "b": {"input": f"${{{DATA}.a.id}}"}}},
                   output={"o": {"value": f"${{{DATA}.a.output}}"}}, **rest)

    def files(self) -> list[str]:
        """Return the names of the files in the directory."""
        return sorted(os.listdir(self.directory))

    def lines(self, *words: str) -> list[dict[str, Any]]:
        """Run a command with -json and return its lines; stderr must stay empty."""
        ran = self.run_main(*words)
        self.assertEqual(ran.err, "")
        return [json.loads(line) for line in ran.out.splitlines()]

    def kinds(self, *words: str) -> list[str]:
        """Return the types of the lines of a command."""
        return [line["type"] for line in self.lines(*words)]


class ExitStatus(Small):
    def test_detailed_exitcode_tells_of_changes_and_nothing_else_does(self) -> None:
        self.assertEqual(self.run_main("plan").status, 0)
        self.assertEqual(self.run_main("plan", "-detailed-exitcode").status, 2)
        self.done("apply")
        self.assertEqual(self.run_main("plan", "-detailed-exitcode").status, 0)
        self.assertEqual(self.run_main("plan", "-destroy", "-detailed-exitcode").status, 2)

    def test_a_change_of_outputs_alone_is_a_change(self) -> None:
        self.done("apply")
        self.stack({DATA: {"a": {"input": "x"}, "b": {"input": f"${{{DATA}.a.id}}"}}})
        ran = self.run_main("plan", "-detailed-exitcode")
        self.assertEqual((ran.status,
                          ran.out.endswith('Changes to Outputs:\n  - o = "x" -> null\n')),
                          (2, True))

    def test_drift_is_a_change_of_a_refresh_only_plan(self) -> None:
        self.stack({"local_file": {"f": {"filename": "${path.module}/f", "content": "f"}}})
        self.done("apply")
        self.assertEqual(self.run_main("plan", "-refresh-only", "-detailed-exitcode").status, 0)
        os.unlink(self.path("f"))
        self.assertEqual(self.run_main("plan", "-refresh-only", "-detailed-exitcode").status, 2)

    def test_every_error_is_a_one(self) -> None:
        write(self.directory, "broken", "{")
        for words in ("plan -nope", "plan extra", "nope", "apply nofile", "destroy p",
                      "output -json nope", "state show a.b",
                      "state", "state list", "plan -target=x", "plan -parallelism=-1",
                      "show nofile", "show broken",
                      "validate nodir", "taint a.b", "plan -out=no/p", "plan -state=no/s",
                      "graph -type=x", "order -type=x",
                      "state rm", "output x y"):
            with self.subTest(words=words):
                ran = self.run_main(*words.split())
                self.assertEqual((ran.status, ran.err.startswith("\nError: ")), (1, True), ran)

    def test_a_directory_without_configuration_cannot_be_planned_but_destroyed(self) -> None:
        self.done("apply")
        os.unlink(self.path("main.tf.json"))
        self.assertIn("Error: No configuration files\n", self.refused("plan"))
        self.assertIn("Error: No configuration files\n", self.refused("apply"))
        self.assertIn("Destroy complete! Resources: 2 destroyed.\n", self.done("destroy"))


class Streams(Small):
    def test_results_go_to_stdout_and_errors_to_stderr(self) -> None:
        for words in ("plan", "apply", "plan", "show", "output", "state list", "order", "graph",
                      "validate", "version"):
            with self.subTest(words=words):
                ran = self.run_main(*words.split())
                self.assertEqual((ran.status, bool(ran.out), ran.err), (0, True, ""))
        with failing(DATA, "delete"):
            ran = self.run_main("destroy")
        self.assertIn("Error: it broke", ran.err)
        self.assertNotIn("Error", ran.out)

    def test_warnings_go_to_stderr_so_that_a_result_can_be_read_by_programs(self) -> None:
        self.stack({"local_file": {"f": {"filename": "f", "content": "s"}}})
        for words in (f"plan -target={DATA}.zz", f"apply -target={DATA}.zz"):
            ran = self.run_main(*words.split())
            self.assertEqual((ran.status, "Warning: " in ran.err, "Warning" in ran.out),
                             (0, True, False), words)
        self.assertEqual(json.loads(self.done("order", "-json"))["waves"], [["local_file.f"]])

    def test_a_terminal_gets_colors_unless_they_are_unwanted(self) -> None:
        self.assertNotIn("\x1b", self.done("plan") + self.refused("plan", "-target=x"))
        with mock.patch.object(self, "stream", Terminal):
            self.assertIn("\x1b[1m", self.done("plan"))
            self.assertNotIn("\x1b", self.done("plan", "-no-color"))
            with mock.patch.dict(os.environ, {"NO_COLOR": "1"}):
                self.assertNotIn("\x1b", self.done("plan"))


class NobodyIsAsked(Small):
    def test_options_of_scripts_that_want_no_question_are_accepted(self) -> None:
        self.done("apply", "-auto-approve", "-input=false", "-lock=false", "-lock-timeout=5s",
                  "-parallelism=1")
        self.done("destroy", "--auto-approve", "--parallelism", "2")

    def test_who_wants_to_be_asked_is_refused_and_nothing_is_done(self) -> None:
        self.assertIn("Error: -auto-approve=false is not supported\n",
                      self.refused("apply", "-auto-approve=false"))
        self.assertEqual(self.files(), ["main.tf.json"])
        self.done("apply")
        self.refused("destroy", "-auto-approve=false")
        self.assertEqual(len(self.objects()), 2)


class FilesWritten(Small):
    """What a command writes, and what none of them writes over."""

    def test_state_names_another_file_and_its_backup_stands_beside_it(self) -> None:
        self.done("apply", "-state=other")
        self.write_input("y")
        self.done("apply", "-state=other")
        self.assertEqual(self.files(), [".other.timings", "main.tf.json", "other", "other.backup"])
        self.assertEqual(self.done("output", "-state=other", "o"), '"y"\n')
        self.assertEqual(self.done("state", "list", "-state=other"), f"{DATA}.a\n{DATA}.b\n")

    def test_each_state_rm_keeps_a_backup_of_its_own(self) -> None:
        self.done("apply")
        states = [self.state()]
        for name in ("b", "a"):
            self.done("state", "rm", f"{DATA}.{name}")
            states.append(self.state())
        kept = [name for name in self.files() if re.search(r"tfstate\.\d+\.backup", name)]
        self.assertEqual([self.state(name) for name in kept], states[:2])

    def test_a_run_that_changes_nothing_makes_no_backup(self) -> None:
        self.done("apply")
        self.done("apply")
        self.assertEqual(self.files(), [".terraform.tfstate.timings", "main.tf.json", "terraform.tfstate"])

    def test_a_plan_is_written_over_nothing_but_a_plan(self) -> None:
        self.done("apply")
        write(self.directory, ".terraform.lock.hcl", "# kept")
        write(self.directory, "notes", "kept")
        os.symlink("main.tf.json", self.path("link"))
        before = {name: os.stat(self.path(name)).st_mtime_ns for name in self.files()}
        for name in ("main.tf.json", "./main.tf.json", "link", "new.tf", "new.tofu", "new.tf.json",
                     "new.tofu.json", "notes",
                     "terraform.tfstate", ".terraform.lock.hcl", ".terraform.tfstate.journal",
                     ".terraform.tfstate.lock.info"):
            with self.subTest(name):
                self.refused("plan", f"-out={name}")
        self.assertEqual({name: os.stat(self.path(name)).st_mtime_ns for name in self.files()},
                         before)
        write(self.directory, "p", "")
        write(self.directory, "zip", b"PK\x03\x04")
        for name in ("p", "p", "zip", "new.out"):
            self.done("plan", f"-out={name}")

    def test_a_plan_goes_not_where_the_state_will_be(self) -> None:
        self.refused("plan", "-out=terraform.tfstate")
        self.refused("plan", "-state=s", "-out=./s")
        self.assertEqual(self.files(), ["main.tf.json"])

    def test_no_state_has_the_name_of_a_configuration(self) -> None:
        for name in ("new.tf.json", "new.tf", ".terraform.lock.hcl"):
            self.refused("apply", f"-state={name}")
        self.assertEqual(self.files(), ["main.tf.json"])


class Chdir(Small):
    def test_everything_is_relative_to_the_directory(self) -> None:
        files = {"f": {"filename": "${path.module}/sub/f", "content": "f"},
                 "g": {"filename": "g", "content": "g"}}
        self.stack({"local_file": files})
        before = os.listdir(".")
        self.done("plan", "-out=p", "-state=s")
        self.done("show", "p")
        self.done("graph", "-plan=p")
        self.done("apply", "-state=s", "p")
        self.done("taint", "-state=s", "local_file.f")
        self.done("show", "s")
        self.assertEqual(self.files(), [".s.timings", "g", "main.tf.json", "p", "s", "s.backup", "sub"])
        self.assertEqual(os.listdir("."), before)

    def test_a_relative_directory_works_as_an_absolute_one(self) -> None:
        """The default backup stood under the directory twice."""
        before = os.getcwd()
        self.addCleanup(os.chdir, before)
        os.chdir(os.path.dirname(self.directory))
        with mock.patch.object(self, "directory", os.path.basename(self.directory)):
            self.done("apply")
            self.write_input("y")
            self.done("apply")
            self.done("taint", f"{DATA}.a")
            self.assertEqual(self.files(),
                             [".terraform.tfstate.timings", "main.tf.json", "terraform.tfstate", "terraform.tfstate.backup"])

    def test_a_directory_that_is_not_there_is_an_error(self) -> None:
        with mock.patch.object(self, "directory", "/nonexistent"):
            self.assertIn("Error: -chdir=/nonexistent is not a directory", self.refused("plan"))
        with mock.patch.object(self, "directory", __file__):
            self.assertIn("This is a file. Name its directory.", self.refused("plan"))

    def test_a_second_directory_is_refused(self) -> None:
        self.assertIn("Use -chdir only once", self.refused("-chdir=x", "plan"))


class Workspaces(Small):
    """Only the default workspace is known: another state would be the wrong one."""

    def test_a_selected_workspace_is_refused_by_whatever_selects_it(self) -> None:
        for command in ("plan", "apply", "destroy", "show", "state list", "output"):
            with mock.patch.dict(os.environ, TF_WORKSPACE="dev"):
                self.assertIn('Error: Workspace "dev" is selected\n',
                              self.refused(*command.split()), command)
        os.mkdir(self.path(".terraform"))
        write(self.directory, ".terraform/environment", "dev")
        self.assertIn('"terraform workspace select default"',
                      " ".join(self.refused("destroy").split()))
        self.assertFalse(os.path.exists(self.path("terraform.tfstate")))

    def test_the_default_one_and_a_state_by_name_are_fine(self) -> None:
        os.mkdir(self.path(".terraform"))
        write(self.directory, ".terraform/environment", "default\n")
        self.done("apply")
        write(self.directory, ".terraform/environment", "dev")
        self.done("plan", "-state=terraform.tfstate")
        with mock.patch.dict(os.environ, TF_WORKSPACE="default"):
            self.done("plan")


class ObjectsOfOthers(Small):
    """What minigraph does not work on stays in the state and is shown."""

    ALL = ['terraform_data.k["x"]', "terraform_data.k[0]", "module.m.data.aws_x.y"]

    def setUp(self) -> None:
        super().setUp()
        instances = [{"index_key": key, "schema_version": 0, "attributes": {"id": f"i{key}"}, "provider": f"p[{key}]"}
                     for key in (0, "x")]
        keyed = {"mode": "managed", "type": "terraform_data", "name": "k", "provider": "p",
                 "instances": instances}
        other = {"module": "module.m", "mode": "data", "type": "aws_x", "name": "y",
                 "provider": "p", "instances": [
            {"schema_version": 0, "attributes": {"id": "i", "key": "secret"},
             "sensitive_attributes": [[{"type": "get_attr", "value": "key"}]]}]}
        write(self.directory, "terraform.tfstate",
              {"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "l",
               "outputs": {}, "resources": [keyed, other], "check_results": None})
        self.stack({"terraform_data": {"a": {}}})

    def test_every_command_that_looks_shows_them(self) -> None:
        self.assertEqual(self.done("state", "list").splitlines(), self.ALL)
        self.assertEqual(re.findall("^# (.*):", self.done("show"), re.MULTILINE), self.ALL)
        self.assertEqual(self.done("state", "show", self.ALL[-1]), (
            '# module.m.data.aws_x.y:\n'
            'data "aws_x" "y" {\n    id  = "i"\n    key = (sensitive value)\n}\n'))
        self.done("apply")
        self.assertEqual(self.done("state", "list").splitlines(),
                         ["terraform_data.a", *self.ALL])

    def test_a_resource_whose_objects_each_have_a_provider_is_refused(self) -> None:
        self.stack({"terraform_data": {"k": {}}})
        error = self.refused("apply")
        self.assertIn("minigraph cannot plan terraform_data.k", error)
        self.assertEqual(self.state()["serial"], 1)
        self.done("destroy")


class ManySteps(InStack):
    """After a failure the error is the last thing on the screen, however large the stack is."""

    def run_failing(self, count: int, *words: str) -> list[str]:
        """Apply a hub that fails, what needs it and a few others; return what is told."""
        self.stack({DATA: {"hub": {"input": "bad"}, **{f"free{number}": {} for number in range(20)},
                           **{f"n{number}": {"input": f"${{{DATA}.hub.id}}"}
                              for number in range(count)}}})
        with failing(DATA, "create", when=lambda attributes: attributes["input"] == "bad"):
            ran = self.run_main("apply", *words)
        self.assertEqual(ran.status, 1)
        return (ran.out if words else ran.err).splitlines()

    def test_one_failure_among_many_steps_takes_a_few_lines(self) -> None:
        lines = self.run_failing(1000)
        self.assertEqual(lines[1:5], [
            "The run did not complete: 20 completed, 1 failed, 1000 skipped.",
            f"  failed: {DATA}.hub, which kept {DATA}.n0, {DATA}.n1, {DATA}.n10, {DATA}.n100,"
            f" {DATA}.n101 and 995 more from starting",
            "What was done is in the state; a new run goes on from there.", ""])
        self.assertEqual((lines[5], len(lines) < 15), ("Error: it broke", True))

    def test_json_has_all_of_them(self) -> None:
        lines = map(json.loads, self.run_failing(50, "-json"))
        line = next(line for line in lines if line["type"] == "incomplete")
        self.assertEqual((len(line["completed"]), line["failed"], len(line["skipped"])),
                         (20, [f"{DATA}.hub"], 50))

    def test_of_many_failures_the_first_ten_are_told(self) -> None:
        self.stack({DATA: {f"n{number}": {} for number in range(30)}})
        with failing(DATA, "create", times=30):
            error = self.refused("apply")
        self.assertEqual((error.count("Error: it broke"), error.count("failed: ")), (10, 10))
        self.assertIn("The first 10 of 30 errors follow; -json has all.\n", error)


class JsonLines(Small):
    REFRESH = ["refresh_start", "refresh_complete"] * 2
    STEPS = ["apply_start", "apply_complete"] * 2
    PLAN = ["planned_change", "planned_change", "change_summary", "outputs"]

    def test_a_plan_has_its_changes_a_summary_and_the_outputs(self) -> None:
        self.assertEqual(self.kinds("plan", "-json"), ["version", *self.PLAN])
        self.done("apply")
        lines = self.lines("plan", "-json")
        self.assertEqual([line["type"] for line in lines],
                         ["version", *self.REFRESH, "change_summary", "outputs"])
        self.assertEqual(lines[-1]["outputs"], {"o": {"sensitive": False, "action": "noop"}})

    def test_apply_adds_the_steps_the_summary_and_the_values(self) -> None:
        lines = self.lines("apply", "-json")
        self.assertEqual([line["type"] for line in lines], [
            "version", *self.PLAN, *self.STEPS, "change_summary", "outputs"])
        self.assertEqual(lines[-2]["changes"],
                         {"add": 2, "change": 0, "import": 0, "remove": 0, "operation": "apply"})
        self.assertEqual(lines[-1]["outputs"],
                         {"o": {"sensitive": False, "type": "string", "value": "x"}})

    def test_a_saved_plan_shows_its_changes_again(self) -> None:
        self.done("plan", "-out=p")
        self.assertEqual(self.kinds("apply", "-json", "p"),
                         ["version", *self.PLAN[:-2], *self.STEPS, "change_summary", "outputs"])

    def test_a_plan_with_errors_shows_what_could_be_planned_and_the_errors(self) -> None:
        self.stack({DATA: {"good": {"input": {"x": 1}},
                           "bad": {"input": f"${{{DATA}.good.input.zz}}"}}})
        lines = self.lines("plan", "-json")
        self.assertEqual([line["type"] for line in lines],
                         ["version", "planned_change", "change_summary", "diagnostic"])
        self.assertEqual(lines[-1]["diagnostic"]["summary"], "Unsupported attribute")

    def test_warnings_come_behind_the_summary(self) -> None:
        self.assertEqual(self.kinds("plan", "-json", f"-target={DATA}.a"),
                         ["version", "planned_change", "change_summary", "outputs", "diagnostic"])

    def test_a_failed_step_has_an_errored_line_and_a_diagnostic(self) -> None:
        with failing(DATA, "create"):
            lines = self.lines("apply", "-json")
        self.assertEqual([line["type"] for line in lines[-4:]],
                         ["apply_start", "apply_errored", "incomplete", "diagnostic"])
        self.assertEqual((lines[-1]["@level"], lines[-1]["@message"]), ("error", "Error: it broke"))

    def test_every_refusal_is_a_line_behind_the_version(self) -> None:
        write(self.directory, "broken.tf.json", "{")
        for words in ("plan -json -nope", "plan -json -target=x", "plan -json extra",
                      "apply -json nofile", "destroy -json p",
                      "plan -json", "apply -json -state=no/s", "plan -json -parallelism=x"):
            with self.subTest(words=words):
                self.assertEqual(set(self.kinds(*words.split())), {"version", "diagnostic"})
                self.assertEqual(self.run_main(*words.split()).status, 1)

    def test_every_line_has_the_time_and_the_first_names_the_tool(self) -> None:
        first, *others = self.lines("plan", "-json")
        self.assertEqual((first["minigraph"], first["ui"]), (main.VERSION, "1.2"))
        for line in (first, *others):
            self.assertRegex(line["@timestamp"], r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$")

    def test_drift_has_lines(self) -> None:
        self.stack({"local_file": {"f": {"filename": "${path.module}/f", "content": "f"}}})
        self.done("apply")
        os.unlink(self.path("f"))
        self.assertEqual(self.kinds("plan", "-json"),
                         ["version", "refresh_start", "refresh_complete", "resource_drift",
                          "planned_change", "change_summary"])


class Validate(Small):
    def test_a_valid_configuration_has_an_empty_document(self) -> None:
        self.assertEqual(json.loads(self.done("validate", "-json")), {
            "format_version": "1.0", "valid": True, "error_count": 0, "warning_count": 0,
            "diagnostics": []})

    def test_errors_are_in_the_document_with_their_place(self) -> None:
        self.stack({DATA: {"a": {"inptu": 1}}})
        ran = self.run_main("validate", "-json")
        found = json.loads(ran.out)
        self.assertEqual((ran.status, ran.err, found["valid"], found["error_count"]),
                         (1, "", False, 1))
        item = found["diagnostics"][0]
        self.assertEqual((item["severity"], item["detail"]),
                         ("error",
                          'An argument named "inptu" is not expected here. Did you mean "input"?'))
        self.assertEqual(item["range"]["start"]["line"], 5)
        self.assertEqual(item["snippet"]["code"].strip(), '"inptu": 1')

    def test_a_text_that_is_no_json_and_a_loop_are_in_it_too(self) -> None:
        for content, summary in (("{", None),
                                 ({"locals": {"a": "${local.b}", "b": "${local.a}"}}, "Cycle: ")):
            write(self.directory, "main.tf.json", content)
            found = json.loads(self.run_main("validate", "-json").out)
            self.assertEqual(found["error_count"], len(found["diagnostics"]))
            self.assertIn(summary or "", found["diagnostics"][0]["summary"])

    def test_a_directory_may_be_named(self) -> None:
        os.mkdir(self.path("inner"))
        write(self.path("inner"), "main.tf.json", {"resource": {DATA: {"a": {"inptu": 1}}}})
        self.done("validate")
        self.refused("validate", "inner")


class Looking(Small):
    def test_without_a_state_show_says_so_and_state_list_fails(self) -> None:
        self.assertEqual(self.done("show"), "No state.\n")
        self.assertEqual(self.done("show", "-json"), '{"format_version":"1.0"}\n')
        self.assertIn("\nError: No state file was found\n", self.refused("state", "list"))

    def test_show_prints_every_object_and_the_outputs(self) -> None:
        self.done("apply")
        self.assertEqual(re.sub(UUID, "UUID", self.done("show")), """# terraform_data.a:
resource "terraform_data" "a" {
    id     = "UUID"
    input  = "x"
    output = "x"
}

# terraform_data.b:
resource "terraform_data" "b" {
    id     = "UUID"
    input  = "UUID"
    output = "UUID"
}

Outputs:

o = "x"
""")

    def test_show_json_has_the_state_in_the_real_shape(self) -> None:
        self.done("apply")
        found = json.loads(self.done("show", "-json"))
        self.assertEqual(list(found), ["format_version", "terraform_version", "values"])
        self.assertEqual([item["address"] for item in found["values"]["root_module"]["resources"]],
                         [f"{DATA}.a", f"{DATA}.b"])
        self.assertEqual(found["values"]["root_module"]["resources"][1]["depends_on"],
                         [f"{DATA}.a"])

    def test_output_shows_all_one_raw_and_as_json(self) -> None:
        self.stack({DATA: {"a": {}}},
                   output={"s": {"value": "a\"b"}, "n": {"value": 1.50}, "t": {"value": True},
                                              "l": {"value": [1, "x"]}, "null": {"value": None}})
        self.done("apply")
        self.assertEqual(self.done("output"),
                         'l = [\n    1,\n    "x",\n]\nn = 1.5\ns = "a\\"b"\nt = true\n')
        self.assertEqual(self.done("output", "s"), '"a\\"b"\n')
        self.assertEqual([self.done("output", "-raw", name) for name in "snt"],
                         ['a"b', "1.5", "true"])
        self.assertEqual(json.loads(self.done("output", "-json", "l")), [1, "x"])
        self.assertEqual(json.loads(self.done("output", "-json"))["l"],
                         {"sensitive": False, "type": ["tuple", ["number", "string"]],
                          "value": [1, "x"]})
        self.assertIn("Use -json instead of -raw", self.refused("output", "-raw", "l"))
        self.assertIn('Error: Output "null" not found', self.refused("output", "null"))

    def test_an_output_that_is_not_there_gets_the_nearest_name(self) -> None:
        self.stack({DATA: {"a": {}}}, output={"release": {"value": "x"}})
        self.done("apply")
        self.assertIn('Did you mean "release"?',
                      " ".join(self.refused("output", "relaese").split()))

    def test_no_outputs_at_all_is_no_error(self) -> None:
        for words in (["output"], ["output", "name"], ["output", "-raw", "name"]):
            ran = self.run_main(*words)
            self.assertEqual((ran.status, ran.out, ran.err), (0, "", "The state has no outputs.\n"))
        self.assertEqual(self.done("output", "-json"), "{}\n")

    def test_state_list_takes_addresses_and_refuses_unknown_ones(self) -> None:
        self.done("apply")
        self.assertEqual(self.done("state", "list"), f"{DATA}.a\n{DATA}.b\n")
        self.assertEqual(self.done("state", "list", f"{DATA}.b"), f"{DATA}.b\n")
        self.assertIn(f'Did you mean "{DATA}.a"?',
                      " ".join(self.refused("state", "list", f"{DATA}.aa").split()))

    def test_state_show_prints_one_object(self) -> None:
        self.done("apply")
        shown = self.done("state", "show", f"{DATA}.a")
        self.assertTrue(shown.startswith(f'# {DATA}.a:\nresource "{DATA}" "a" {{\n'))
        self.assertIn("Error: No such object in the state",
                      self.refused("state", "show", f"{DATA}.zz"))

    def test_state_rm_forgets_without_destroying(self) -> None:
        self.stack({"local_file": {"f": {"filename": "${path.module}/f", "content": "f"}}})
        self.done("apply")
        self.assertEqual(self.done("state", "rm", "-dry-run", "local_file.f"),
                         "Would remove local_file.f\n")
        serial = self.state()["serial"]
        self.assertEqual(self.done("state", "rm", "local_file.f"),
                         "Removed local_file.f\nSuccessfully removed 1 resource instance(s).\n")
        self.assertEqual((self.objects(), self.state()["serial"], os.path.exists(self.path("f"))),
                         ({}, serial + 1, True))
        self.refused("state", "rm", "local_file.f")

    def test_taint_marks_and_untaint_takes_the_mark_off(self) -> None:
        self.done("apply")
        self.assertEqual(self.done("taint", f"{DATA}.a"),
                         f"Resource instance {DATA}.a has been marked as tainted.\n")
        self.assertIn(f"# {DATA}.a: (tainted)\n", self.done("show"))
        values = json.loads(self.done("show", "-json"))["values"]
        self.assertTrue(values["root_module"]["resources"][0]["tainted"])
        self.assertIn(f"{DATA}.a is tainted, so it must be replaced", self.planned())
        self.assertEqual(self.done("untaint", f"{DATA}.a"),
                         f"Resource instance {DATA}.a has been successfully untainted.\n")
        self.assertEqual(self.planned(), [])
        self.assertIn(f"Error: {DATA}.a is not tainted", self.refused("untaint", f"{DATA}.a"))
        self.assertIn("Error: No such object in the state", self.refused("taint", f"{DATA}.zz"))


class Sensitive(InStack):
    def test_a_sensitive_value_shows_only_where_it_is_asked_for(self) -> None:
        self.stack({"local_file": {"f": {"filename": "${path.module}/f",
                                         "sensitive_content": "${local.secret}"}},
                    DATA: {"a": {"input": "${local_file.f.sensitive_content}"},
                           "b": {"input": {"in": ["${local_file.f.sensitive_content}!"]}}}},
                   locals={"secret": "xyzzy"},
                   output={"o": {"value": "${local_file.f.sensitive_content}", "sensitive": True}})
        asked = [["plan", "-out=p"], ["show", "p"], ["plan", "-json"], ["apply"], ["plan"],
                 ["show"], ["output"],
                 ["state", "show", f"{DATA}.a"], ["plan", "-destroy"],
                 ["apply", "-json", f"-replace={DATA}.a"], ["graph"]]
        for words in asked:
            with self.subTest(words=words):
                self.assertNotIn("xyzzy", self.done(*words))
        with open(self.path("main.tf.json"), encoding="utf-8") as file:
            text = file.read().replace("xyzzy", "plugh")
        write(self.directory, "main.tf.json", text)
        for words in (["plan"], ["apply"], ["destroy", "-json"]):
            self.assertFalse(re.search("xyzzy|plugh", self.done(*words)), words)
        self.done("apply")
        self.assertEqual(self.done("output", "-raw", "o"), "plugh")

    def test_an_output_of_a_sensitive_value_must_say_so(self) -> None:
        self.stack({"local_file": {"f": {"filename": "${path.module}/f",
                                         "sensitive_content": "${local.secret}"}}},
                   locals={"secret": "xyzzy"},
                   output={"o": {"value": "${local_file.f.sensitive_content}"}})
        self.assertIn("Error: Output refers to sensitive values", self.refused("plan"))


class AsAProgram(unittest.TestCase):
    def test_it_runs_in_the_current_directory_with_its_status(self) -> None:
        command = [*cases.program().command, "plan", "-detailed-exitcode",
                   "-lock=false", "-state=/dev/null"]
        found = subprocess.run(command, cwd=FIXTURES / "diamond", capture_output=True, text=True,
                               check=False)
        self.assertEqual((found.returncode, found.stderr), (2, ""))
        self.assertRegex(found.stdout, r"\nPlan: \d+ to add, 0 to change, 0 to destroy\.\n")

    def test_a_reader_that_goes_away_ends_it_without_a_traceback(self) -> None:
        reading, writing = os.pipe()
        os.close(reading)
        found = subprocess.run([*cases.program().command, "-help"], stdout=writing, stderr=subprocess.PIPE, check=False)
        os.close(writing)
        self.assertEqual((found.returncode, found.stderr), (141, b""))
