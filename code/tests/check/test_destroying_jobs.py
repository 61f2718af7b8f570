"""A job that nobody has to start must not begin to destroy."""
import json
import re

from native import ROOT_MODULE, Committed, block

STACK = ROOT_MODULE + block("aws_db_instance.orders", 'engine = "postgres"')
DESTROY = "terraform destroy -auto-approve"
DEPLOY, GITLAB = ".github/workflows/deploy.yml", ".gitlab-ci.yml"


def workflow(events, *steps):
    return f"on: {events}\njobs:\n  a:\n    steps:\n      - run: terraform apply\n" + "".join(steps)


def step(command, more=""):
    return f"      - run: {command}\n" + (more and f"        {more}\n")


def added(text):
    return f"«¦{text}»"


class WithJobs(Committed):

    def assert_verdicts(self, verdict, *changes):
        for files in changes:
            with self.subTest(files=files):
                self.doCleanups()
                self.setUp()
                for side in (r"\1", r"\2"):
                    texts = {name: re.sub("(?s)«(.*?)¦(.*?)»", side, text) for name, text in files.items()}
                    self.commit({"main.tf": STACK, **{name: text for name, text in texts.items() if text}})
                self.assertEqual(verdict, json.loads(self.run_main("review", "-since=HEAD~", "-json").out)["verdict"])


class AJobThatStartsByItself(WithJobs):

    def test_is_a_risk_with_a_new_step_that_destroys_replaces_or_taints(self):
        self.assert_verdicts("risk", *({DEPLOY: workflow("push", added(step(command)))} for command in (
            DESTROY, "tofu taint aws_db_instance.orders", "terragrunt run --all destroy",
            "terraform -chdir=. apply -destroy", "terraform apply -replace=aws_db_instance.orders")))

    def test_is_a_risk_if_it_is_new_or_gets_its_trigger(self):
        self.assert_verdicts("risk", {DEPLOY: added(workflow("[schedule]", step(DESTROY)))},
                             {DEPLOY: workflow("[workflow_dispatch«¦, push»]", step(DESTROY))},
                             {GITLAB: f"a:\n  script: [{DESTROY}]\n«  when: manual\n¦»"})

    def test_is_a_risk_in_any_ci_system(self):
        self.assert_verdicts("risk", {GITLAB: "a:\n  script:\n    - terraform apply\n" + added(f"    - {DESTROY}\n")},
                             {"Jenkinsfile": "sh 'terraform apply'\n" + added(f"sh '{DESTROY}'\n")})

    def test_is_a_risk_through_what_it_calls(self):
        recipes = f"apply: «¦clean»\n\tterraform apply\nclean:\n\t{DESTROY}\n"
        self.assert_verdicts(
            "risk", {DEPLOY: workflow("push", step("./run.sh")), "run.sh": "terraform init\n" + added(DESTROY)},
            {DEPLOY: workflow("push", added(step("./run.sh"))), "run.sh": DESTROY},
            {DEPLOY: workflow("push", step("make apply")), "Makefile": recipes},
            {DEPLOY: workflow("push", "  b:\n    uses: ./.github/workflows/b.yml\n"),
             ".github/workflows/b.yml": workflow("workflow_call", added(step(DESTROY)))})

    def test_is_a_risk_behind_a_condition_that_holds_without_inputs(self):
        self.assert_verdicts("risk", *(
            {DEPLOY: workflow("[push, workflow_dispatch]", added(step(DESTROY, f"if: {test}")))}
            for test in ("inputs.mode != 'keep'", "inputs.wipe || always()", "${{ !inputs.keep }}")))

    def test_may_mention_a_destroy_or_move_one(self):
        self.assert_verdicts(
            "pass", {DEPLOY: workflow("push", added(step(f"echo {DESTROY}", f"name: No {DESTROY}")))},
            {DEPLOY: workflow("push", added(f"      # - run: {DESTROY}\n"))},
            {DEPLOY: workflow("push", added(step("terraform plan -destroy")))},
            {DEPLOY: workflow("push", step(f"«{DESTROY}¦./run.sh»")), "run.sh": added(DESTROY)})


class WhatOnlyAPersonCanStart(WithJobs):

    def test_may_destroy(self):
        self.assert_verdicts(
            "pass", {DEPLOY: added(workflow("workflow_dispatch", step(DESTROY)))},
            {DEPLOY: workflow("[push, workflow_dispatch]", added(step(DESTROY, "if: inputs.action == 'destroy'")))},
            {GITLAB: "a:\n  script: [terraform apply]\n" + added(f"b:\n  script: [{DESTROY}]\n  when: manual\n")},
            {GITLAB: added(f"b:\n  script: [{DESTROY}]\n  rules:\n    - if: $A\n      when: manual\n")},
            {DEPLOY: workflow("push"), "wipe.sh": added(DESTROY)},
            {DEPLOY: workflow("push", step("make apply")),
             "Makefile": "apply:\n\tterraform apply\n" + added(f"destroy:\n\t{DESTROY}\n")})
