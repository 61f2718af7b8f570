#!/usr/bin/env python3
"""Run the jobs of outputs/docs/ci.md: GitHub's with act and fake_github.py, and the script of GitLab's.

It needs act, tofu, terragrunt, actionlint, jq and check-jsonschema on PATH, and no Docker.

act copies a prepared clone in place of actions/checkout. The steps that install tofu and minigraph do nothing.

GitLab's job compares a merged results pipeline or a merge train with the current target branch, so
that a merge request is not blamed for other people's changes. The jobs without plans also pass in a
repository that has no Terraform code yet.
"""
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from fake_github import ACTION, TOKEN, GitHub, bucket, copy_action

import workshop  # noqa: F401
import cases
import main
from runner import CODE

MANUAL = (CODE.parent / "outputs" / "docs" / "ci.md").read_text()
EXAMPLES = CODE.parent / "outputs" / "docs" / "examples"
WORKFLOW, PLANNING_WORKFLOW = re.findall(r"(?s)```yaml\n(on: .*?)```", MANUAL)
MATRIX_WORKFLOW = (EXAMPLES / "affected.yml").read_text()
TWO_USES = WORKFLOW.rpartition("      - uses")[0] + re.findall(r"(?s)```yaml\n( +- uses: OWNER.*?)```", MANUAL)[0]
# The job inherits only the default tags, because a default before_script such as "terraform init"
# would fail in its image. Variables from the settings of the project still reach it. In a merged
# results pipeline or a merge train, it compares with the current target branch.
GITLAB_JOB = re.findall(r"(?s)```yaml\n(minigraph:\n.*?)```", MANUAL)[0]
# With a git filter such as --filter '[origin/main...HEAD]', Terragrunt saves each plan in --out-dir
# under the unit's path from the root of the repository, so minigraph has to run there.
TERRAGRUNT_LINES = re.findall(r"(?s)```text\n(terragrunt .*?)```", MANUAL)[0]
TERRAGRUNT_IN_CACHE = re.findall(r"`(terragrunt run .*?)`", MANUAL)[0]
NO_SETUP = ("{name: none, inputs: {tofu_wrapper: {}, python-version: {}},"
            " runs: {using: composite, steps: [{run: 'true', shell: bash}]}}")
SETUP_PYTHON = re.findall(r"actions/setup-python@\w+", MATRIX_WORKFLOW)
SETUP_UV = re.findall(r"astral-sh/setup-uv@\w+", (ACTION / "action.yml").read_text())[0]
GETS_UV = json.dumps({  # stands in for that action
    "name": "uv",
    "inputs": {name: {} for name in ("version", "require-checksums", "enable-cache", "add-problem-matchers",
                                     "ignore-empty-workdir")},
    "outputs": {"uv-path": {"value": "${{ steps.find.outputs.path }}"}},
    "runs": {"using": "composite",
             "steps": [{"id": "find", "shell": "bash", "run": 'echo "path=$(command -v own-uv)" >> "$GITHUB_OUTPUT"'}]}})
UV = f'#!/bin/sh\n[ "$2" = install ] || echo {sys.executable}\n'
FAILS = "#!/bin/sh\nexit 1\n"
PYTHON_OF_RUNNER = os.environ.get("MINIGRAPH_OLDER_PYTHON", sys.executable)  # GitHub's runners have an older one
SHOW_OUTPUTS = """\
        id: minigraph
      - if: always()
        env:
          VERDICT: ${{ steps.minigraph.outputs.verdict }}
          REPORT: ${{ steps.minigraph.outputs.report }}
        run: echo "outputs $VERDICT $(head -n 1 "$REPORT")"
"""

TEAM_WORKFLOW = """\
on: [push, pull_request]
jobs:
  plan:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      max-parallel: 1
      matrix:
        stage: STAGES
    defaults:
      run:
        working-directory: envs/${{ matrix.stage }}
    steps:
      - uses: actions/checkout@v7
      - run: tofu init && tofu plan -var=stage=${{ matrix.stage }} -out=tfplan
      - uses: OWNER/minigraph/code/action@COMMIT
        with:
          plans: envs/*/tfplan
          arguments: envs/${{ matrix.stage }}
      - if: github.event_name == 'push'
        run: tofu apply tfplan
"""


def store(trigger):
    """Return a stack of which only a plan can tell whether another trigger replaces it."""
    return f'variable "stage" {{}}\nresource "terraform_data" "store" {{ triggers_replace = {trigger} }}\n'


class Runner(unittest.TestCase):
    """A repository on the stand-in, and a machine that runs its jobs."""

    python = PYTHON_OF_RUNNER

    def setUp(self):
        holder = tempfile.TemporaryDirectory()
        self.addCleanup(holder.cleanup)
        self.scratch = Path(holder.name)
        self.hub = GitHub(self.scratch)
        self.addCleanup(self.hub.close)
        copy_action(self.scratch / "ours/code", cases.compiled(CODE / "main.py"))
        for name, text in (("setup/action.yml", NO_SETUP), ("uv/action.yml", GETS_UV), ("bin/pipx", "#!/bin/sh\n"),
                           ("bin/own-uv", UV), ("bin/python3.15", FAILS)):
            self.put(name, text)
        (self.scratch / "bin/minigraph").symlink_to(self.scratch / "ours/code/main.py")
        (self.scratch / "bin/python3").symlink_to(self.python)
        self.environment = {**self.hub.environment, "PATH": f"{self.scratch}/bin:{os.environ['PATH']}",
                            "ACT_DISABLE_VERSION_CHECK": "1", "CHECKPOINT_DISABLE": "1", "TG_TF_PATH": "tofu"}

    def put(self, name, text):
        """Write a program of the runner, or the stand-in for an action."""
        path = self.scratch / name
        path.parent.mkdir(exist_ok=True)
        path.unlink(missing_ok=True)
        path.write_text(text)
        path.chmod(0o755)

    def act(self, workflow, event, status):
        """Run a workflow in the checkout that it asks for. Its first failing step must end with this status."""
        name = next((each for each in ("merge_group", "pull_request") if each in event), "push")
        self.hub.check_out(depth=0 if "fetch-depth: 0" in workflow else 1)
        (self.scratch / "workflow.yml").write_text(workflow)
        (self.scratch / "event.json").write_text(json.dumps(event))
        done = subprocess.run(
            ["act", name, "--json", "-s", f"GITHUB_TOKEN={TOKEN}",
             "-W", self.scratch / "workflow.yml", "-e", self.scratch / "event.json", "-P", "ubuntu-latest=-self-hosted",
             "--no-cache-server", "--container-daemon-socket", "-", "--action-offline-mode",
             f"--local-repository=OWNER/minigraph@COMMIT={self.scratch}/ours",
             f"--local-repository=opentofu/setup-opentofu@v2={self.scratch}/setup",
             f"--local-repository={SETUP_UV}={self.scratch}/uv",
             *(f"--local-repository={each}={self.scratch}/setup" for each in SETUP_PYTHON),
             *(f"--env={name}={value}" for name, value in self.hub.variables.items())],
            cwd=self.hub.clone, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True)
        records = [json.loads(line) for line in done.stdout.splitlines() if line.startswith("{")]
        self.log = "\n".join(each["msg"].rstrip() for each in records) + done.stderr
        self.summary = "".join(each["content"] for each in records if each.get("command") == "summary")
        first = re.search(r"exit status (\d+)", self.log)
        self.assertEqual((status, bool(status)), (int(first[1]) if first else 0, bool(done.returncode)), self.log)

    def push(self, texts, status, workflow=WORKFLOW):
        self.hub.push("topic", texts)
        self.act(workflow, self.hub.pull_request(), status)

    def shell(self, script, status=0, **more):
        """Run a script in the hosted repository itself."""
        done = subprocess.run(["sh", "-ec", script], cwd=self.hub.origin, capture_output=True, text=True,
                              env={**self.environment, "RUNNER_TEMP": str(self.scratch), **more})
        self.assertEqual(status, done.returncode, done.stdout + done.stderr)

    def comment(self):
        only, = self.hub.bodies()
        return only


class TheSchemas(unittest.TestCase):

    def accepts(self, command, text):
        done = subprocess.run([*command.split(), "-"], input=text, text=True, capture_output=True)
        self.assertEqual(0, done.returncode, done.stdout + done.stderr)

    def test_actionlint_accepts_the_workflows(self):
        for text in (WORKFLOW, TWO_USES, PLANNING_WORKFLOW, MATRIX_WORKFLOW):
            self.accepts("actionlint", text)

    def test_the_action_and_the_job_for_gitlab_fit_theirs(self):
        for schema, text in (("github-actions", (ACTION / "action.yml").read_text()), ("gitlab-ci", GITLAB_JOB)):
            self.accepts(f"check-jsonschema --default-filetype yaml --builtin-schema vendor.{schema}", text)


class ThePythonOfTheJob(Runner):

    def run_with_version(self):
        self.hub.push("main", {"main.tf": store('"a"')})
        self.push({"main.tf": store('"b"')}, 0, WORKFLOW + '      - run: echo "the job has $(command -v python3)"\n')
        self.assertIn(f"the job has {self.scratch}/bin/python3", self.log)

    def test_runs_the_action_if_it_is_new_enough_or_has_a_new_one_beside_it(self):
        self.put("bin/own-uv", FAILS)
        for name, other in (("python3", "python3.15"), ("python3.15", "python3")):
            self.put(f"bin/{name}", f'#!/bin/sh\nexec {sys.executable} "$@"\n')
            self.put(f"bin/{other}", FAILS)
            self.run_with_version()

    def test_stays_as_it_was_if_the_action_gets_its_own(self):
        self.put("bin/python3", FAILS)
        self.run_with_version()

    def test_is_fetched_behind_a_proxy_and_whatever_the_job_tells_uv(self):
        self.put("bin/python3", FAILS)
        self.put("bin/own-uv", f"""#!/bin/sh
            [ -z "$UV_PYTHON_PREFERENCE$UV_PYTHON_DOWNLOADS" ] || exit 2
            case "$*" in *install*--system-certs*) ;; *install*) exit 2 ;; *) echo {sys.executable} ;; esac
            """)
        self.hub.push("main", {"main.tf": store('"a"')})
        settings = "env: { UV_PYTHON_PREFERENCE: only-system, UV_PYTHON_DOWNLOADS: never }\n"
        self.push({"main.tf": store('"b"')}, 0, WORKFLOW + settings)

    def test_is_asked_for_in_the_summary_if_none_can_be_had(self):
        self.put("bin/python3", FAILS)
        self.hub.push("main", {"main.tf": store('"a"')})
        for number, broken in enumerate([("bin/own-uv", FAILS), ("uv/action.yml", GETS_UV.replace("echo ", "exit 1; echo "))]):
            self.put(*broken)
            self.push({"main.tf": store(number)}, 1, WORKFLOW + SHOW_OUTPUTS)
            self.assertIn("Put `python3.15` on the PATH", self.summary)
            self.assertRegex(self.log, "outputs error ### .*has failed")


class TheActionInAShallowClone(Runner):

    def setUp(self):
        super().setUp()
        self.hub.push("main", {"network/main.tf": bucket("n"), "data/main.tf": bucket("a")})

    def test_each_push_brings_the_comment_the_summary_and_the_outputs_up_to_date(self):
        for texts, status, verdict, words in (({"data/main.tf": bucket("b")}, 2, "fail", "loses data"),
                                              ({"data/main.tf": bucket("a")}, 0, "pass", "This change passes"),
                                              ({".minigraph.hcl": "skip = 1"}, 1, "error", "has failed")):
            self.push(texts, status, WORKFLOW + SHOW_OUTPUTS)
            self.assertIn(words, self.comment())
            self.assertIn(words, self.summary)
            self.assertRegex(self.log, f"outputs {verdict} ### .*{words}")

    def test_the_pull_request_that_adds_it_passes_with_the_real_main_py(self):
        (self.scratch / "ours/code/main.py").write_bytes((CODE / "main.py").read_bytes())
        self.push({".github/workflows/minigraph.yml": WORKFLOW}, 0)

    def test_a_fork_gets_the_summary(self):
        self.hub.is_read_only = True
        self.hub.push("topic", {"data/main.tf": bucket("b")})
        self.act(WORKFLOW, self.hub.pull_request("ann/live"), 2)
        self.assertRegex(self.summary, "(?s)loses data.*A fork cannot comment")

    def test_a_merge_queue_is_blamed_only_for_its_own_change_and_gets_no_comment(self):
        self.hub.push("topic", {"data/main.tf": bucket("b")})
        self.hub.push("main", {"network/main.tf": bucket("m")})
        self.act(WORKFLOW, self.hub.merge_group(), 2)
        self.assertEqual(({"data"}, []), ({*re.findall(r"(\w+)/main.tf", self.summary)}, self.hub.bodies()))

    def test_two_uses_keep_a_comment_each(self):
        for name, status, signs in (("n", 0, "🟢🟢"), ("m", 2, "🟢🔴")):
            new = {f"{stack}/new.tf": 'resource "terraform_data" "new" {}' for stack in ("network", "data")}
            self.push({"network/main.tf": bucket(name), **new}, status, TWO_USES)
            self.assertEqual([*signs], re.findall("(?m)^###? (.)", "".join(self.hub.bodies())))


class TheOtherJobs(Runner):

    def test_they_pass_in_a_repository_without_a_stack(self):
        self.hub.push("main", {"README.md": "old"})
        for workflow in (WORKFLOW, MATRIX_WORKFLOW):
            self.push({"README.md": "new"}, 0, workflow)
        self.assertIn("batches=[]", self.log)

    def test_a_stack_at_the_top_gets_a_job_if_it_is_touched(self):
        self.hub.push("main", {"main.tf": bucket("a")})
        self.push({"main.tf": bucket("b")}, 0, MATRIX_WORKFLOW)
        self.assertIn("Plan . here.", self.log)

    def test_many_stacks_share_the_jobs_of_one_matrix(self):
        names = [f"stack {number:03}" for number in range(300)]
        for branch in ("main", "topic"):
            self.hub.push(branch, {f"{name}/main.tf": bucket(branch) for name in names})
        self.act(MATRIX_WORKFLOW.partition("  each:")[0], self.hub.merge_group(), 0)
        batches = [each["stacks"] for each in json.loads(re.search(r"batches=(\[.*)", self.log)[1])]
        self.assertEqual((names, 150), (sum(batches, []), len(batches)))

    def test_the_job_for_gitlab_fails_for_a_loss(self):
        script = "\n".join(main.FUNCTIONS["yamldecode"].run(GITLAB_JOB)["minigraph"]["script"][1:])
        base = self.hub.push("trunk", {"main.tf": bucket("a")})
        self.hub.git("remote", "add", "origin", ".")
        for name, status in (("b", 2), ("a", 0)):
            self.hub.push("topic", {"main.tf": bucket(name)})
            for of_request in ({}, {"CI_MERGE_REQUEST_DIFF_BASE_SHA": base}):
                self.shell(script, status, CI_DEFAULT_BRANCH="trunk", **of_request)


class TheJobsWithPlans(Runner):

    def begin(self, texts, apply):
        """Apply the base. Its states are committed, so that each checkout has them."""
        self.hub.push("main", {".minigraph.hcl": 'types = "terraform_data | data"\n', ".gitignore": ".terra*\n", **texts})
        self.shell(apply)
        self.hub.git("update-ref", "refs/remotes/origin/main", self.hub.push("main", {}))

    def begin_with_two_environments(self):
        self.begin({"main.tf": store("var.stage"), "dev.tfvars": 'stage = "dev"', "prod.tfvars": 'stage = "prod"'},
                   "for name in dev prod; do tofu workspace new $name; tofu apply -auto-approve -var-file=$name.tfvars; done")

    def test_plans_side_by_side_pass_or_show_a_loss_that_only_the_state_knows(self):
        self.begin_with_two_environments()
        self.push({"main.tf": store("lower(var.stage)")}, 0, PLANNING_WORKFLOW)
        self.assertEqual({"plan"}, {*re.findall(r"\| (plan|forecast) \|", self.comment())}, self.comment())
        self.shell("git checkout main; TF_WORKSPACE=prod tofu taint terraform_data.store")
        self.hub.push("main", {})
        self.push({}, 2, PLANNING_WORKFLOW)
        self.assertRegex(self.comment(), r"prod \| plan .*🔴.*\n.*dev \| plan .*🟢")

    def test_in_a_matrix_a_red_comment_stands_whichever_leg_ends_last_and_a_push_applies(self):
        self.begin({f"envs/{name}/main.tf": store("var.stage") for name in ("dev", "prod")},
                   "for name in dev prod; do tofu -chdir=envs/$name apply -auto-approve -var=stage=$name; done")
        edits = {"envs/dev/main.tf": store("lower(var.stage)"), "envs/prod/main.tf": store("upper(var.stage)")}
        for stages in (["dev", "prod"], ["prod", "dev"]):
            workflow = TEAM_WORKFLOW.replace("STAGES", json.dumps(stages))
            self.push(edits, 2, workflow)
            self.assertEqual(stages, [*dict.fromkeys(re.findall(r"`envs/(\w+)` \| plan", self.log))])
            self.assertEqual([("dev", "🟢"), ("prod", "🔴")],
                             sorted(re.findall(r"plan \((\w+)\)`\s+### (.)", "".join(self.hub.bodies()))))
        comments = self.hub.bodies()
        self.act(workflow, {"ref": "refs/heads/main"}, 0)
        self.assertEqual((2, comments), (self.log.count("Apply complete!"), self.hub.bodies()))

    def test_a_failed_plan_fails_the_job_and_the_comment_says_so(self):
        self.begin_with_two_environments()
        self.hub.push("main", {"terraform.tfstate.d/prod/terraform.tfstate": "damaged"})
        self.push({"main.tf": store("lower(var.stage)")}, 1, PLANNING_WORKFLOW)
        self.assertIn("has failed", self.comment())

    def test_the_lines_for_terragrunt_end_a_risk_or_show_a_loss(self):
        unit = """terraform { source = "../store" }
            remote_state {
              backend  = "local"
              generate = { path = "backend.tf", if_exists = "overwrite" }
              config   = { path = "${get_terragrunt_dir()}/terraform.tfstate" }
            }
            inputs = { stage = run_cmd("--terragrunt-quiet", "echo", "prod") }
        """
        self.begin({"store/main.tf": store("var.stage"), "app/terragrunt.hcl": unit, "web/terragrunt.hcl": unit},
                   "terragrunt run --all --non-interactive -- apply")
        review = "minigraph review -since=origin/main..."
        for function, status in (("lower", 0), ("upper", 2)):
            self.hub.push("topic", {"store/main.tf": store(f"{function}(var.stage)")})
            self.shell(review, 3)
            self.shell(TERRAGRUNT_LINES, status)
            self.shell(f"{TERRAGRUNT_IN_CACHE}\n{review} -plan=.", status)

    def test_with_a_git_filter_terragrunt_lays_out_its_plans_from_the_root(self):
        self.begin({}, "true")
        self.hub.push("topic", {"live/app/main.tf": store("var.stage"), "live/app/terragrunt.hcl": 'inputs = { stage = "prod" }'})
        plan, review = TERRAGRUNT_LINES.replace("--all", "--all --filter '[origin/main...HEAD]'").splitlines()
        self.shell(f"(cd live; {plan})\n{review}")
        self.assertTrue((self.scratch / "plans/live/app/tfplan.tfplan").exists())


class TheScriptThatAppliesTheWaves(Runner):

    def script(self):
        script, = re.findall(r"(?s)```bash\n(.*?)```", (EXAMPLES.parent / "monorepos.md").read_text())
        return script

    def test_after_a_changed_output_each_reader_has_it_and_no_other_stack_is_run_or_destroyed(self):
        def reader(source):
            return f"""data "terraform_remote_state" "a" {{
                  backend = "local"
                  config  = {{ path = "../{source}/terraform.tfstate" }}
                }}
                output "a" {{ value = data.terraform_remote_state.a.outputs.a }}"""
        plain = 'resource "terraform_data" "a" {}'
        self.hub.push("main", {"all.sh": self.script(), ".gitignore": "*.tfstate*\n.terraform*\n",
                               "network/main.tf": 'output "a" { value = "old" }', "cluster/main.tf": reader("network"),
                               "bastion/main.tf": reader("cluster"), "other/main.tf": plain, "retired/main.tf": plain})
        self.shell("bash all.sh")
        self.shell("rm other/terraform.tfstate; git rm -q retired/main.tf")
        self.hub.push("main", {"network/main.tf": 'output "a" { value = "new" }'})
        self.shell("bash all.sh -since=HEAD^ > printed.txt")
        states = {each.parent.name: each.read_text() for each in self.hub.origin.glob("*/terraform.tfstate")}
        self.assertEqual(["bastion", "cluster", "network"], sorted(name for name in states if '"new"' in states[name]))
        self.assertNotIn("other", states)
        self.assertIn("terraform_data", states["retired"])
        self.assertIn("retired is deleted", (self.hub.origin / "printed.txt").read_text())

    def test_it_runs_nothing_with_another_argument_or_beside_a_unit(self):
        plain = 'resource "terraform_data" "a" {}'
        self.hub.push("main", {"all.sh": self.script(), "app/main.tf": plain, "app/prod.tfvars": "", "web/main.tf": plain})
        for arguments in ("-var-file=prod.tfvars", "-environment=prod", "-destroy app", "-since="):
            self.shell(f"bash all.sh {arguments}", 1)
        self.hub.push("main", {"web/terragrunt.hcl": "inputs = {}"})
        for arguments in ("", "-destroy", "-since=HEAD^"):
            self.shell(f"bash all.sh {arguments}", 1)
        self.assertEqual([], [*self.hub.origin.glob("*/terraform.tfstate")])

    def test_it_stops_at_a_failure_and_with_the_block_applies_and_destroys(self):
        stack = """resource "terraform_data" "a" {
              provisioner "local-exec" { command = "test -e ../NEEDS && touch made" }
              provisioner "local-exec" {
                when    = destroy
                command = "test -e ../NEEDS && rm made"
              }
            }"""
        needs = {"network": "all.sh", "my cluster": "network/made", "app": "my*/made"}
        self.hub.push("main", {"all.sh": self.script(),
                               **{f"{name}/main.tf": stack.replace("NEEDS", needs[name]) for name in needs}})
        block = 'order { stacks = ["network", "my cluster", "app"] }'
        for settings, option, status, made in (("", "", 1, 0), (block, "", 0, 3), (block, "-destroy", 0, 0)):
            self.hub.push("main", {".minigraph.hcl": settings})
            self.shell(f"bash all.sh {option}", status)
            self.assertEqual(made, len([*self.hub.origin.glob("*/made")]))


def leave_the_network():
    """Start anew with nothing but loopback, where the system allows that."""
    inside = "unshare --map-root-user --net sh -c 'ip link set lo up && exec \"$@\"' sh"
    if os.environ.get("MINIGRAPH_OFFLINE"):
        return
    if subprocess.run(f"{inside} true", shell=True, capture_output=True).returncode:
        print("There is no network namespace, so only its options keep act offline.")
        return
    os.environ["MINIGRAPH_OFFLINE"] = "1"
    os.execvp("sh", ["sh", "-c", f'exec {inside} "$@"', "sh", sys.executable, *sys.argv])


if __name__ == "__main__":
    leave_the_network()
    unittest.main()
