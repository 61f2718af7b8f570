"""The GitHub action's step, against a stand-in on loopback. try_workflow.py runs it with act."""
import contextlib
import functools
import io
import json
import os
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

import support
import cases
import runner
from fake_github import ACTION, JOB, LOGIN, TOKEN, GitHub, bucket, copy_action

sys.path.append(str(ACTION))
import step  # noqa: E402

GREEN = "<!-- minigraph -->\n### 🟢 This change passes"
LOSS = {"main.tf": bucket("b")}
RISK = {"main.tf": bucket("${var.name}") + 'variable "name" {}\n'}


@functools.cache
def hosted():
    """Return the files of the repository with which each spec begins, and the event of its pull request."""
    holder = support.temporary_directory()
    hub = GitHub(Path(holder.name))
    hub.push("main", {"main.tf": bucket("a"), "other/main.tf": bucket("x")})
    hub.push("topic", {"new.tf": 'resource "terraform_data" "new" {}\n'})
    hub.push("main", {"other/main.tf": bucket("y")})
    hub.push("topic", {})
    event = hub.pull_request()
    hub.close()
    files = {path.relative_to(hub.origin): path.read_bytes() for path in hub.origin.rglob("*") if path.is_file()}
    holder.cleanup()
    return files, json.dumps(event)


def minigraph_in_process(command, **_):
    """Stand in for subprocess.run, with which the step starts minigraph."""
    directory, *words = command[2:]
    return subprocess.CompletedProcess(command, *runner.Minigraph().run(directory.removeprefix("-chdir="), *words))


class InJob(unittest.TestCase):
    """A harmless pull request, whose target has meanwhile renamed another bucket."""

    has_processes = support.IS_WHOLE  # whether the step and minigraph run as in a job, and not in this process

    def setUp(self):
        holder = support.temporary_directory()
        self.addCleanup(holder.cleanup)
        self.scratch = Path(holder.name)
        copy_action(self.scratch, cases.compiled(support.CODE / "main.py"))
        self.hub = GitHub(self.scratch)
        self.addCleanup(self.hub.close)
        files, event = hosted()
        for name, data in files.items():
            (self.hub.origin / name).parent.mkdir(parents=True, exist_ok=True)
            (self.hub.origin / name).write_bytes(data)
        self.event = json.loads(event)
        self.hub.check_out()

    def replace_minigraph(self, code):
        self.has_processes = True
        (self.scratch / "main.py").write_text(code)

    def run_step(self, variables):
        """Return the exit code and the log."""
        if self.has_processes:
            done = subprocess.run([sys.executable, self.scratch / "action/step.py"],
                                  cwd=self.hub.clone, env=variables, capture_output=True)
            return done.returncode, done.stdout.decode()
        log = io.StringIO()
        with (mock.patch.dict(os.environ, variables, clear=True), contextlib.chdir(self.hub.clone),
              mock.patch.object(step, "subprocess", mock.Mock(run=minigraph_in_process)),
              contextlib.redirect_stdout(log), contextlib.redirect_stderr(log)):
            return step.main(), log.getvalue()

    def push(self, texts, **checkout):
        self.hub.push("topic", texts)
        self.event = self.hub.pull_request()
        self.hub.check_out(**checkout)

    def step(self, **inputs):
        """Run the step, and return its exit code and its verdict."""
        texts = {"EVENT_PATH": json.dumps(self.event), "OUTPUT": "", "STEP_SUMMARY": ""}
        for name, text in texts.items():
            (self.scratch / name).write_text(text)
        variables = {**self.hub.environment, **self.hub.variables, "INPUT_TOKEN": TOKEN,
                     "RUNNER_TEMP": str(self.scratch),
                     "IS_JOB_TOKEN": json.dumps(self.hub.user == JOB),
                     **{f"GITHUB_{name}": str(self.scratch / name) for name in texts},
                     **{f"INPUT_{name.upper()}": text for name, text in inputs.items()}}
        status, self.log = self.run_step(variables)
        self.assertNotIn("step.py", self.log)  # as a traceback of its own would
        self.summary = (self.scratch / "STEP_SUMMARY").read_text("utf-8")
        outputs = dict(re.findall(r"(\w+)=(.*)", (self.scratch / "OUTPUT").read_text()))
        self.assertIn(Path(outputs["report"]).read_text("utf-8"), self.summary)
        return status, outputs["verdict"]

    def signs(self):
        """Return the first sign of each comment, which is ⏳ if it is out of date."""
        return "".join(re.search("## (.)", each)[1] for each in self.hub.bodies())

    def assert_error(self, words, **inputs):
        """The step fails with these words, and marks a green comment."""
        self.hub.comments.clear()
        self.hub.add_comment(GREEN, JOB)
        self.assertEqual(((1, "error"), "⏳🔴"), (self.step(**inputs), self.signs()), self.log)
        self.assertIn(words, self.summary)


class TheBase(InJob):

    def test_each_checkout_is_blamed_for_all_its_own_commits_and_no_others(self):
        for texts, ending in (({}, (0, "pass")), (LOSS, (2, "fail"))):
            self.hub.push("topic", texts)
            for branch, depth in (("merge", 1), ("merge", 0), ("topic", 1), ("topic", 0)):
                self.push({}, branch=branch, depth=depth)
                self.assertEqual(ending, self.step(), (branch, depth, self.log))

    def test_a_head_that_has_merged_its_target_is_no_test_merge(self):
        self.hub.push("topic", RISK)
        self.hub.git("merge", "-m", "Update", "main")
        self.event = self.hub.pull_request()
        self.hub.check_out("topic")
        self.assertEqual((3, "risk"), self.step())

    def test_an_unfinished_merge_of_the_target_is_compared_with_what_it_brings(self):
        for texts, ending in (({}, (0, "pass")), (LOSS, (2, "fail"))):
            self.hub.push("topic", texts)
            for branch in ("topic", "merge"):
                self.push({}, branch=branch, depth=0)
                self.hub.push("main", {"other/main.tf": bucket(f"{branch}-{ending[1]}")})
                self.hub.git("-C", str(self.hub.clone), "fetch")
                self.hub.git("-C", str(self.hub.clone), "merge", "--no-commit", "--no-ff", "origin/main")
                self.assertEqual(ending, self.step(), self.log)

    def test_a_commit_that_the_job_has_added_does_not_hide_it(self):
        self.push(RISK)
        self.hub.git("-C", str(self.hub.clone), "commit", "--allow-empty", "-m", "Format")
        self.assertEqual((3, "risk"), self.step())

    def test_a_rerun_after_the_merge_still_sees_the_change(self):
        self.push(LOSS, branch="topic")
        self.hub.git("branch", "-f", "main", "merge")
        self.assertEqual((2, "fail"), self.step())

    def test_without_a_login_the_token_fetches_it_and_is_not_stored(self):
        self.has_processes = True  # so the log has what git says
        for branch in ("merge", "topic"):
            self.push({}, branch=branch, keeps_login=False)
            self.assertEqual((0, "pass"), self.step())
            self.assertNotIn(LOGIN, self.log + (self.hub.clone / ".git/config").read_text())

    def test_a_merge_queue_has_one_but_no_comment(self):
        self.hub.push("topic", RISK)
        self.hub.push("topic", {"README.md": "newer"})
        self.event = self.hub.merge_group()
        self.hub.check_out()
        self.assertEqual(((3, "risk"), ""), (self.step(), self.signs()))

    def test_if_it_is_missing_the_step_says_what_to_add(self):
        self.has_processes = True  # so the log has what git says
        self.hub.git("-C", str(self.hub.clone), "remote", "remove", "origin")
        self.assert_error("fetch-depth: 0")
        shutil.rmtree(self.hub.clone / ".git")
        self.assert_error("Add `actions/checkout`")

    def test_a_checkout_of_the_target_does_not_pass(self):
        self.push(LOSS, branch="main")
        self.assert_error("does not contain this change")

    def test_another_event_has_to_name_it(self):
        self.push(LOSS, depth=2)
        self.event = {}
        self.assertEqual([(0, "skipped"), (2, "fail")],
                         [self.step(), self.step(arguments="-since HEAD^")])

    def test_but_one_that_is_about_a_pull_request_is_neither_skipped_nor_passed_unchecked(self):
        self.push(LOSS, branch="main", depth=0)
        head = self.event["pull_request"]["head"]["sha"]
        for event in (self.event, {"issue": {"pull_request": {}}}, {"workflow_run": {"event": "pull_request", "head_sha": head}}):
            self.event = event
            self.assertEqual([(1, "error")] * 2, [self.step(), self.step(arguments="-since=origin/main...")])
        self.assertEqual((2, "fail"), self.step(arguments=f"-since=origin/main...{head}"))

    def test_a_squashed_pull_request_has_one_when_it_is_closed_and_its_comment_stays(self):
        self.hub.add_comment(GREEN, JOB)
        self.event["action"] = "closed"
        self.event["pull_request"].update(merged=True, merge_commit_sha=self.hub.push("main", LOSS))
        self.hub.check_out("main")
        self.assertEqual(((2, "fail"), [GREEN]), (self.step(), self.hub.bodies()))

    def test_in_a_container_only_the_workspace_is_trusted_and_nothing_is_stored(self):
        self.has_processes = True  # so the log has what git says
        (self.scratch / "elsewhere").mkdir()
        for workspace, verdict in ((self.hub.clone, "pass"), (self.scratch, "pass"), (self.scratch / "elsewhere", "error")):
            self.hub.variables.update(GIT_TEST_ASSUME_DIFFERENT_OWNER="1", GITHUB_WORKSPACE=str(workspace))
            self.assertEqual(verdict, self.step()[1])
        self.assertFalse((self.scratch / ".gitconfig").exists())


class TheComment(InJob):

    def test_it_is_found_on_a_later_page_among_others_that_quote_it(self):
        users = [{"login": "ann", "type": "User"}, {"login": "echo[bot]", "type": "Bot"}, None]
        for user in [*users * 40, JOB, *users]:
            self.hub.add_comment(GREEN, user)
        self.hub.add_comment(f"> {GREEN}", JOB)
        self.push(LOSS)
        self.step()
        self.assertEqual("🟢" * 120 + "⏳" + "🟢" * 4 + "🔴", self.signs())

    def test_each_name_keeps_its_own_and_false_has_none(self):
        for name in ("true", "a -->", "a", "false"):
            self.step(comment=name)
        self.push(LOSS)
        self.step(comment="a")
        self.assertEqual("⏳⏳🔴", self.signs())

    def test_each_input_sets_a_use_apart(self):
        self.push(LOSS, depth=2)
        uses = [{}, {"fail_on": "fail"}, {"get": "true"}, {"arguments": "-since=HEAD^"}, {"comment": "a"}]
        for inputs in uses:
            self.step(**inputs)
        self.assertEqual(len(uses), len(self.hub.comments))

    def test_a_name_stands_for_all_inputs(self):
        for inputs in ({"arguments": "-var-file=missing.tfvars"}, {"fail_on": "fail"}, {"directory": "other"}, {}):
            self.step(comment="a", **inputs)
        self.assertEqual("🟢", self.signs())

    def test_a_commit_in_since_sets_no_use_apart(self):
        for _ in range(2):
            base = self.hub.push("main", {})
            self.push(LOSS, depth=2)
            self.step(arguments=f"-since {base}")
        self.assertEqual("🔴", self.signs())

    def test_each_job_and_leg_keeps_its_own_and_names_itself(self):
        for _ in range(2):
            self.push(LOSS)
            for job, stage in (("plan", "dev"), ("plan", "prod"), ("lint", "dev")):
                matrix = {"stage": stage, "tag": self.event["pull_request"]["head"]["sha"][:8]}
                self.hub.variables.update(GITHUB_JOB=job, JOB_MATRIX=json.dumps(matrix))
                self.step()
        self.assertEqual(["plan (dev", "plan (prod", "lint (dev"], [re.search("`([^,]*)", each)[1] for each in self.hub.bodies()])

    def test_that_of_other_arguments_or_of_a_leg_that_is_gone_is_marked_and_keeps_its_loss(self):
        for matrix, arguments in (("null", "-all"), ('{"stage": "prod"}', "")):
            self.push(LOSS)
            self.hub.variables["JOB_MATRIX"] = matrix
            self.step(arguments=arguments)
        self.push({"main.tf": bucket("a")})
        self.hub.variables["JOB_MATRIX"] = "null"
        self.step()
        self.assertEqual("⏳⏳🟢", self.signs())
        self.assertEqual(2, "".join(self.hub.bodies()).count("This change loses data"))

    def test_two_calls_of_a_reusable_workflow_keep_one_each(self):
        for run, job in ((1, 1), (1, 2), (2, 3), (2, 4)):
            self.hub.variables.update(GITHUB_RUN_ID=str(run), JOB_CONTEXT=json.dumps({"check_run_id": job}))
            self.step()
        self.assertEqual(["2//3", "2//4"], re.findall(r"run (\S+) -->", "".join(self.hub.bodies())))

    def test_a_change_that_touches_no_stack_only_marks_an_older_one(self):
        self.assertEqual(((0, "pass"), ""), (self.step(arguments="other", plans="."), self.signs()))
        self.hub.add_comment(GREEN.replace("🟢", "🔴"), JOB)
        self.step(arguments="other")
        self.assertEqual("⏳", self.signs())

    def test_a_short_rate_limit_is_waited_for_and_a_long_one_is_named(self):
        self.hub.limits = [(403, {"x-ratelimit-remaining": "0", "x-ratelimit-reset": "9999999999"}), (429, {"retry-after": "1"})]
        self.step()
        self.assertEqual((True, False, 1), ("rate limit" in self.log, "permissions" in self.log, len(self.hub.limits)))
        self.step()
        self.assertEqual("🟢", self.signs())

    def test_the_token_of_a_person_or_an_app_keeps_one_too(self):
        for kind in ("User", "Bot"):
            self.hub.user = {"login": kind, "type": kind}
            self.step()
            self.step()
        self.assertEqual([1, 2], [*self.hub.comments])

    def test_a_failed_request_leaves_no_green_one(self):
        for method, status, signs in (("POST", 502, "🔴"), ("POST", 422, "⏳"), ("DELETE", 403, "⏳🔴")):
            self.hub.comments.clear()
            self.push({"main.tf": bucket("a")})
            self.step()
            self.push(LOSS)
            self.hub.faults[method] = status
            self.assertEqual(((2, "fail"), signs), (self.step(), self.signs()))
            self.assertEqual(status != 502, "::warning::" in self.log)

    def test_the_pass_of_an_older_commit_is_not_posted(self):
        self.hub.push("topic", LOSS)
        self.assertEqual(((0, "pass"), ""), (self.step(), self.signs()))
        self.assertIn("has a newer commit", self.log)

    def test_that_of_a_commit_which_the_job_has_pushed_is_if_it_was_checked(self):
        head = self.event["pull_request"]["head"]["sha"]
        pushed = self.hub.push("topic", {"README.md": "generated"})
        self.hub.check_out("topic", depth=0)
        for arguments, signs in ((f"-since=origin/main...{head}", ""), ("", "🟢")):
            self.assertEqual(((0, "pass"), signs), (self.step(arguments=arguments), self.signs()))
        self.assertIn(f"for commit {pushed[:7]}", self.hub.bodies()[0])

    def test_a_token_that_only_reads_changes_no_exit_code(self):
        self.hub.is_read_only = True
        self.assertEqual((0, "pass"), self.step())
        self.assertRegex(self.log, "::warning::.*pull-requests: write")

    def test_a_locked_conversation_is_named_and_no_permission_is(self):
        self.hub.add_comment(GREEN, JOB)
        self.hub.is_locked = True
        self.push(LOSS)
        for source in ("acme/live", "fork/live"):
            self.event = self.hub.pull_request(source)
            self.hub.check_out()
            self.assertEqual(((2, "fail"), "⏳"), (self.step(), self.signs()))
            self.assertRegex(self.log, "::warning::.*conversation is locked")
            self.assertIn("conversation is locked", self.summary)
            self.assertNotRegex(self.log + self.summary, "permission|: write")

    def test_a_redirect_to_another_host_is_named_and_changes_no_exit_code(self):
        other = GitHub(self.scratch / "other")
        self.addCleanup(other.close)
        self.hub.redirect, self.hub.moved_to = 307, f"{other.url}/"
        self.assertEqual(((0, "pass"), []), (self.step(), other.requests))
        self.assertRegex(self.log, "::warning::.*another host")

    def test_it_tells_of_broken_code_a_crash_and_a_cancelled_job(self):
        self.push({"main.tf": "resource {"})
        self.assert_error("main.tf")
        for code, words in ((f"print({GREEN.splitlines()[1]!a}); exit(137)", "has failed"),
                            ("1 / 0", "The check has crashed, and gave no verdict"),
                            ("os.kill(os.getppid(), 15); time.sleep(9)", "cancelled")):
            self.replace_minigraph(f"import os, time; time.sleep(0.1); {code}")
            self.assert_error(words)


class TheInputs(InJob):

    def test_a_risk_that_does_not_fail_is_still_the_verdict(self):
        self.push(RISK)
        self.assertEqual((0, "risk"), self.step(fail_on="fail"))

    def test_the_arguments_can_ask_for_that_too(self):
        self.push(RISK)
        self.assertEqual((0, "risk"), self.step(fail_on="risk", arguments="-fail-on=fail"))

    def test_what_fails_is_never_left_to_the_default_of_the_check(self):
        self.replace_minigraph("import sys; exit('|'.join(sys.argv))")
        for text, option in (("", "risk"), ("risk", "risk"), ("fail", "fail")):
            self.step(fail_on=text)
            self.assertIn(f"|-fail-on={option}|", self.log)

    def test_a_folder_in_the_arguments_narrows_the_check_but_the_directory_hides_nothing(self):
        self.push(LOSS)
        self.assertEqual([(0, "pass"), (3, "risk")],
                         [self.step(arguments="other"), self.step(directory="other")])

    def test_a_folder_is_checked_with_the_modules_outside_it(self):
        self.hub.push("main", {"app/main.tf": 'module "m" { source = "../other" }'})
        self.hub.git("branch", "-f", "topic")
        self.push({"other/main.tf": bucket("z")})
        self.assertEqual((2, "fail"), self.step(arguments="app"))

    def test_plans_may_be_missing_after_a_failed_step(self):
        self.hub.variables["JOB_STATUS"] = "failure"  # act does not pass it to a composite action
        self.assert_error("An earlier step has failed", plans=".")

    def test_a_mistake_in_one_is_an_error(self):
        for name, text, words in (("get", "yes", "`get`"), ("fail_on", "all", "fail-on"),
                                  ("directory", "gone", "`directory`"), ("plans", ".", "no plan"),
                                  ("arguments", "'", "quote"), ("arguments", "-json", "Markdown"),
                                  ("arguments", "-help", "has failed")):
            self.has_processes = support.IS_WHOLE or name == "directory"  # of which git complains
            self.assert_error(words, **{name: text})

    def test_they_reach_the_check_as_text_and_the_token_does_not(self):
        self.replace_minigraph(
            "import os, sys; exit('|'.join([*sys.argv, os.getenv('INPUT_TOKEN', 'none')]))")
        self.step(plans="$(a) b\n::notice::c", get="True", arguments="-var 'a=$HOME; b'\n*")
        stopped = re.match(r"(?s)::stop-commands::(\w+)\n(.*)\n::\1::\n", self.log)[2]
        self.assertIn("|-plan=$(a) b\n::notice::c|-get|-var|a=$HOME; b|*|none", stopped)
        self.assertNotIn("$HOME", self.hub.bodies()[0])

    def test_the_name_of_a_branch_stays_text(self):
        self.has_processes = True  # so the log has what git says
        name = "-$(a);'b\""
        self.hub.git("update-ref", f"refs/heads/{name}", "main")
        self.push({}, branch="topic")
        self.event["pull_request"]["base"]["ref"] = name
        self.assertEqual((0, "pass"), self.step())
        self.assertNotIn("fatal", self.log)

    def test_none_is_pasted_into_a_script(self):
        scripts = re.findall(r" run: \|\n((?: {8}.*\n)+)", (ACTION / "action.yml").read_text())
        self.assertEqual([False] * 3, ["${{" in each for each in scripts])
