"""In each set-up that teams really have, a loss is blocked and an honest change passes.

A job that must leave every verdict as it is belongs in tools/laws/law_of_jobs.py. Any other gets a class here.
"""
import json
import re

from native import ROOT_MODULE, Committed, block

STAGES = "dev", "prod"
VARIABLES = block('variable "stage"') + block('variable "team"', 'default = "web"')
SMALL_PROVIDER = block("terraform", block("required_providers", 'docker = { source = "kreuzwerker/docker" }'))
RENAMED = block("aws_s3_bucket.a", 'bucket = "«old¦new»-${var.stage}"')
# Each change has «OLD¦NEW» in its code. Then comes whether the check blocks it.
CHANGES = {
    "a tag": (block("aws_s3_bucket.a", 'bucket = "a-${var.stage}"', 'tags = { v = "«1¦2»" }'), False),
    "a new name": (RENAMED, True),
    "a loss in prod alone": (block("aws_s3_bucket.a", 'bucket = var.stage == "prod" ? "«old¦new»" : "dev"'), True),
    "an accepted loss": ("«¦# minigraph:ignore rule=data-loss It is empty.\n»" + RENAMED, False),
    "a comment for another rule": ("«¦# minigraph:ignore hidden-dependency It retries.\n»" + RENAMED, True),
    "a volume of a small provider": (SMALL_PROVIDER + block("docker_volume.a", 'name = "«old¦new»"'), True),
    "an update of a small provider": (SMALL_PROVIDER + block("docker_container.a", 'restart = "«no¦always»"'), False),
}


def side(text, number):
    """Return the old or the new side of a text."""
    return re.sub(r"(?s)«(.*?)¦(.*?)»", lambda both: both[number], text)


def tfvars(folder):
    return {f"{folder}/{stage}.tfvars": f'stage = "{stage}"\n' for stage in STAGES}


class Job:
    """A job that checks one commit. Each set-up overrides what it does differently."""

    stack = "app"
    ignored = ""

    def committed_files(self):
        return tfvars(self.stack)

    def files_of_job(self):
        return {}

    def options(self):
        return ["-since=HEAD^", "-committed"]

    def is_blocked(self, *words):
        ran = self.run_main("review", "-fail-on=risk", *self.options(), *words)
        self.assertIn(ran.status, (0, 2, 3), ran.err)
        return ran.status != 0

    def test_each_loss_is_blocked_and_each_honest_change_passes(self):
        file = f"{self.stack}/main.tf"
        found = {}
        for name, (code, _) in CHANGES.items():
            self.commit({".gitignore": self.ignored, "README.md": name, **self.committed_files(),
                         file: ROOT_MODULE + VARIABLES + side(code, 1)})
            self.commit({file: ROOT_MODULE + VARIABLES + side(code, 2)})
            self.files(self.files_of_job())
            found[name] = self.is_blocked()
            self.git("reset -q --hard")
            self.git("clean -qfdx")
        self.assertEqual({name: is_loss for name, (_, is_loss) in CHANGES.items()}, found)


class WhenTheJobFetchesItsTfvarsFiles(Job, Committed):

    def committed_files(self):
        return {}

    def files_of_job(self):
        return tfvars(self.stack)


class WhenGitIgnoresAllTfvarsFiles(WhenTheJobFetchesItsTfvarsFiles):

    ignored = "*.tfvars\n"


class WhenAReusableWorkflowIsCalledForEachEnvironment(Job, Committed):
    """The comments of those two calls are specified in action/test_action_comments.py."""

    def committed_files(self):
        calls = "".join(f"  {stage}:\n    uses: ./.github/workflows/plan.yml\n    with:\n      stage: {stage}\n"
                        for stage in STAGES)
        called = ("on: workflow_call\njobs:\n  plan:\n    steps:\n"
                  "      - run: terraform plan -var-file=${{ inputs.stage }}.tfvars\n")
        return {**tfvars(self.stack), ".github/workflows/ci.yml": f"on: pull_request\njobs:\n{calls}",
                ".github/workflows/plan.yml": called}

    def is_blocked(self):
        return any([Job.is_blocked(self, f"-environment={stage}") for stage in STAGES])


class WithThePlanOfDevAlone(Job, Committed):
    """That plan changes nothing, so only the forecast of prod can block."""

    def files_of_job(self):
        module = {"variables": {"stage": {}, "team": {"default": "web"}}}
        plan = {"format_version": "1.2", "variables": {"stage": {"value": "dev"}, "team": {"value": "web"}},
                "resource_changes": [], "configuration": {"root_module": module}}
        return {f"plans/{self.stack}/dev/plan.json": json.dumps(plan)}

    def options(self):
        return [*super().options(), "-plan=plans"]
