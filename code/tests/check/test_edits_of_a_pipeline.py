"""An edit that no forecast follows is a risk if it can decide which objects exist, and else is only named.

A job that nobody has to start must not begin to destroy.
"""
import json
import re

from native import ROOT_MODULE, Committed, block

EDIT = re.compile(r"(?s)«(.*?)¦(.*?)»")
BUCKET = 'resource "aws_s3_bucket" "a" { bucket = "a" }\n'
PROVIDER = 'provider "aws" {}\n'
STACK = {"main.tf": PROVIDER + BUCKET}


def root_module(key, text):
    return f'terraform {{\n  backend "s3" {{\n    bucket = "states"\n    key = "{key}"\n  }}\n}}\n{text}\n'


def unit(block, **more):
    return {"module/main.tf": BUCKET + 'resource "aws_iam_role" "r" { name = "r" }\n',
            "app/terragrunt.hcl": 'remote_state {\n  backend = "s3"\n  config = { bucket = "b", key = "k" }\n}\n'
                                  f'terraform {{\n  source = "../module"\n{block}\n}}\n',
            **{f"app/{name}.sh": text for name, text in more.items()}}


def hook(execute, when="before", command="plan"):
    return f'«¦{when}_hook "h" {{\n  commands = ["{command}"]\n  execute = {execute}\n}}»'


def arguments(line, command="apply"):
    return f'extra_arguments "x" {{\n  commands = ["{command}"]\n  {line}\n}}'


def job(*lines):
    return {**STACK, "deploy.sh": "\n".join(lines) + "\n"}


def workflow(steps, env="A: b"):
    return {**STACK, ".github/workflows/a.yml": f"jobs:\n  a:\n    env:\n      {env}\n    steps:\n      - run: {steps}\n"}


class Changes(Committed):

    def make(self, files):
        """Commit the old side of each «old¦new», and write the new one. A file without text is not there."""
        self.setUp()
        old, new = ({path: EDIT.sub(side, text) for path, text in files.items()} for side in (r"\1", r"\2"))
        self.commit({path: text for path, text in old.items() if text.strip()})
        for path in (path for path in new if old[path].strip() and not new[path].strip()):
            self.git(f"rm -q {path}")
        self.files({path: text for path, text in new.items() if text.strip()})

    def review(self):
        return self.run_main("review", "-since=HEAD")

    def accept(self):
        comments = re.findall(r"# minigraph:ignore .*", self.review().out)
        self.files({".minigraph.hcl": "".join(each.replace("REASON", "It is meant.\n") for each in comments)})

    def are_risks(self, *changes):
        """Each change is a risk, which its printed comment accepts."""
        for number, files in enumerate(changes):
            with self.subTest(number):
                self.make(files)
                ran = self.review()
                self.assertEqual(3, ran.status, ran.out + ran.err)
                if "Add this above" not in ran.out:
                    self.accept()
                    self.assertEqual(0, (ran := self.review()).status, ran.out)

    def all_pass(self, *changes, says=""):
        for number, files in enumerate(changes):
            with self.subTest(number):
                self.make(files)
                ran = self.review()
                self.assertEqual(0, ran.status, ran.out + ran.err)
                self.assertIn(says, ran.out)

    def lapses(self, files, path, old, new):
        """A comment no longer accepts the change once a text in one of its files is replaced."""
        self.make(files)
        self.accept()
        self.assertEqual(0, self.review().status)
        self.files({path: self.text(path).replace(old, new)})
        self.assertIn(self.review().status, (2, 3))


class AHook(Changes):

    def test_is_a_risk_if_it_may_write_code_variables_or_state_before_a_plan(self):
        self.are_risks(unit(hook('["sh", "-c", "sops -d a.enc > a.auto.tfvars"]')),
                       unit(hook('["tofu", "state", "rm", "aws_s3_bucket.a"]', command="apply")),
                       unit(hook('["cp", "../other.tf", "main.tf"]', "after", "init")),
                       unit(hook('["bash", "prepare.sh"]'), prepare="sed -i s/a/b/ main.tf\n"),
                       unit(hook('["python3", "absent.py"]')))

    def test_is_otherwise_named_as_not_checked(self):
        self.all_pass(unit(hook('["tflint", "--var-file=a.tfvars"]')), unit(hook('["rm", "-rf", ".terraform"]')),
                      unit(hook('["rm", "a.tfvars"]', "after", "apply")),
                      unit(hook('["bash", "check.sh"]'), check="# rm main.tf\ncheckov -d .\n"),
                      says="Not checked (no known data at risk)")

    def test_loses_its_comment_when_it_runs_something_else(self):
        self.lapses(unit(hook('["rm", "a.tf"]')), "app/terragrunt.hcl", "a.tf", "main.tf")


class AnOptionOfAUnit(Changes):

    def test_is_a_risk_if_it_decides(self):
        self.are_risks(unit(arguments('arguments = ["-no-color"«¦, "-replace", "aws_s3_bucket.a"»]')),
                       unit(arguments('env_vars = { TF_WORKSPACE = "«a¦b»" }')),
                       unit(arguments('env_vars = { TF_CLI_ARGS_plan = "«¦-destroy»" }', "plan")),
                       unit(arguments('arguments = ["-state=«a¦b».tfstate"]')))

    def test_passes_if_it_cannot_lose_data(self):
        self.all_pass(unit(arguments('arguments = ["-parallelism=«5¦20»"]')),
                      unit(arguments('arguments = [«"-replace=aws_s3_bucket.a"¦»]')),
                      unit(arguments('arguments = [«¦"-replace=aws_iam_role.r"»]')),
                      unit(arguments('env_vars = { TF_LOG = "«info¦debug»" }')), says="No resource is known to change")


class AJob(Changes):

    def test_that_applies_in_another_way_is_a_risk(self):
        self.are_risks(job("tofu apply«¦ -destroy»"), job("terraform «apply¦destroy» -auto-approve"),
                       job('terraform plan -out=p«¦ -replace="aws_s3_bucket.a"»', "terraform apply p"),
                       job("terraform apply -state=«a¦b».tfstate"), job("terragrunt apply --feature big=«false¦true»"),
                       job("«¦terraform workspace select next»", "terraform apply"),
                       workflow(">\n          terraform apply«¦\n          -destroy»"),
                       workflow("terraform apply", 'TF_CLI_ARGS_apply: "«-no-color¦-replace=aws_s3_bucket.a»"'))

    def test_that_applies_as_before_passes(self):
        self.all_pass(job("terraform apply", "«¦terraform destroy»"), job("terraform apply« -replace=aws_s3_bucket.a¦»"),
                      job("terraform plan«¦ -destroy»", "terraform apply"), job("«terraform¦tofu» apply"),
                      job("terraform workspace select «live¦$STAGE»", "terraform apply"),
                      job('terraform apply -state=«a.tfstate¦"$STATE"»'), job("terraform apply", "«¦# terraform destroy»"))

    def test_with_another_harmless_option_is_named_as_not_checked(self):
        self.all_pass(job("terraform apply«¦ -lock-timeout=5m»"), says="Not checked (no known data at risk): deploy.sh")

    def test_loses_its_comment_when_it_gets_a_further_option(self):
        self.lapses(job("terraform apply«¦ -replace=x_y.b»"), "deploy.sh", "apply", "apply -destroy")


class AFileThatAJobRenders(Changes):

    def test_is_a_risk_if_terraform_reads_the_result(self):
        edited = {"ci/in.j2": "«a¦b»"}
        self.are_risks(job("envsubst < ci/in.j2 > more.tf") | edited, job("j2 ./ci/in.j2 -o a.auto.tfvars") | edited,
                       job('cat "$ROOT/ci/in.j2" \\', "  | tee terraform.tfvars") | edited)

    def test_passes_otherwise(self):
        edited = {"ci/in.j2": "«a¦b»"}
        self.all_pass(job("envsubst < ci/in.j2 > pod.yaml") | edited, job("envsubst < web/in.j2 > more.tf") | edited,
                      job("lint ci/in.j2 && echo a > more.tf") | edited)

    def test_loses_its_comment_with_a_further_edit(self):
        self.lapses(job("envsubst < in.j2 > more.tf") | {"in.j2": "«a¦b»"}, "in.j2", "b", "c")


class ARemovedStack(Changes):

    def beside_another(self, text, place="old", other=""):
        return {"app/main.tf": root_module("app", f'resource "aws_vpc" "a" {{}}\n«¦{other}»'),
                f"{place}/main.tf": f"«{root_module('old', text)}¦»"}

    def test_with_data_is_a_risk(self):
        imports_another = 'resource "aws_s3_bucket" "a" { bucket = "b" }\nimport {\n  to = aws_s3_bucket.a\n  id = "b"\n}'
        self.are_risks(self.beside_another(BUCKET), self.beside_another('resource "aws_db_instance" "a" {}', "test"),
                       self.beside_another(BUCKET, other=imports_another))

    def test_passes_without_data_or_with_a_new_owner(self):
        imports = 'resource "aws_s3_bucket" "b" { bucket = "a" }\nimport {\n  to = aws_s3_bucket.b\n  id = "a"\n}'
        self.all_pass(self.beside_another('resource "aws_subnet" "a" {}'), self.beside_another(BUCKET, other=imports),
                      self.beside_another(BUCKET, "templates/service"))

    def test_loses_its_comment_when_another_goes_too(self):
        self.make(self.beside_another(BUCKET) | {"more/main.tf": root_module("more", BUCKET)})
        self.accept()
        self.git("rm -q more/main.tf")
        self.assertEqual(3, self.review().status)


class AnObjectThatAnotherStackImports(Changes):

    def handed_over(self, identity, rest="", address="aws_iam_role.b", name="deploy"):
        role = 'resource "aws_iam_role" "{}" {{ name = "{}" }}\n'.format
        imports = f'{role(address.partition(".")[2], name)}import {{\n  to = {address}\n  id = "{identity}"\n}}'
        return {"old/main.tf": root_module("old", f'resource "aws_vpc" "a" {{}}\n«{role("a", "deploy")}¦{rest}»'),
                "new/main.tf": root_module("new", f'resource "aws_vpc" "a" {{}}\n«¦{imports}»')}

    def test_must_not_be_destroyed(self):
        self.are_risks(self.handed_over("deploy"), self.handed_over("arn:aws:iam::1:role/deploy"))

    def test_may_be_forgotten_or_be_another_one(self):
        forgets = "removed {\n  from = aws_iam_role.a\n  lifecycle { destroy = false }\n}"
        self.all_pass(self.handed_over("deploy", forgets), self.handed_over("audit", name="audit"),
                      self.handed_over("audit", address="aws_iam_role.a", name="audit"))


class WhatTheCloneLacks(Changes):

    def tables(self, edit, ignored="gen/\n"):
        return {".gitignore": ignored, "main.tf": PROVIDER + 'resource "aws_dynamodb_table" "a" {\n'
                f'  for_each = fileset("${{path.module}}/gen", "*.yaml")\n  name = each.key\n  {edit}\n}}\n'}

    def test_a_folder_that_git_ignores_is_not_empty(self):
        self.are_risks(self.tables('hash_key = "«a¦b»"'), self.tables('hash_key = "«a¦b»"', "/gen\n"))

    def test_an_update_of_its_instances_passes_and_so_does_a_folder_that_nothing_fills(self):
        self.all_pass(self.tables('tags = { a = "«a¦b»" }'), self.tables('hash_key = "«a¦b»"', "other/\n"))


class ANewOutput(Changes):

    def units(self, value, path="../net", place="net"):
        files = {"app/main.tf": 'variable "name" {}\nresource "aws_s3_bucket" "a" { bucket = var.name }\n',
                 "app/terragrunt.hcl": 'locals { sizes = { a = 1 } }\n'
                                       f'dependency "net" {{ config_path = "{path}" }}\ninputs = {value}\n',
                 "net/terragrunt.hcl": "inputs = {}", "net/main.tf": 'output "id" { value = "a" }\n'}
        files.setdefault(f"{place}/terragrunt.hcl", "«¦inputs = {}»")
        return files | {f"{place}/more.tf": '«¦output "zone" { value = "z" }»'}

    def test_is_a_risk_for_a_reader_that_had_a_fallback(self):
        self.are_risks(self.units('{ name = lookup(dependency.net.outputs, get_env("KEY"), "none") }'),
                       self.units('{ name = try(dependency.net.outputs.zone, "none") }'))

    def test_passes_beside_the_fallback_of_something_else(self):
        self.all_pass(self.units('{ name = dependency.net.outputs, size = lookup(local.sizes, "a", 0) }'))

    def test_of_a_new_stack_passes_if_no_dependency_is_known_to_lead_there(self):
        self.all_pass(self.units("{ name = try(dependency.net.outputs, {}) }", '../${run_cmd("cat", "which")}', "dns"))


class AnUpgradeOfAProvider(Changes):

    def test_passes_without_a_promise(self):
        needs = 'terraform {\n  required_providers {\n    aws = { version = "«5.80.0¦5.81.0»" }\n  }\n}\n'
        self.all_pass({"main.tf": needs + PROVIDER + BUCKET}, says="No resource is known to change")


ORDERS = ROOT_MODULE + block("aws_db_instance.orders", 'engine = "postgres"')
DESTROY = "terraform destroy -auto-approve"
DEPLOY, GITLAB = ".github/workflows/deploy.yml", ".gitlab-ci.yml"


def workflow_on(events, *steps):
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
                    self.commit({"main.tf": ORDERS, **{name: text for name, text in texts.items() if text}})
                self.assertEqual(verdict, json.loads(self.run_main("review", "-since=HEAD~", "-json").out)["verdict"])


class AJobThatStartsByItself(WithJobs):

    def test_is_a_risk_with_a_new_step_that_destroys_replaces_or_taints(self):
        self.assert_verdicts("risk", *({DEPLOY: workflow_on("push", added(step(command)))} for command in (
            DESTROY, "tofu taint aws_db_instance.orders", "terragrunt run --all destroy",
            "terraform -chdir=. apply -destroy", "terraform apply -replace=aws_db_instance.orders")))

    def test_is_a_risk_if_it_is_new_or_gets_its_trigger(self):
        self.assert_verdicts("risk", {DEPLOY: added(workflow_on("[schedule]", step(DESTROY)))},
                             {DEPLOY: workflow_on("[workflow_dispatch«¦, push»]", step(DESTROY))},
                             {GITLAB: f"a:\n  script: [{DESTROY}]\n«  when: manual\n¦»"})

    def test_is_a_risk_in_any_ci_system(self):
        self.assert_verdicts("risk", {GITLAB: "a:\n  script:\n    - terraform apply\n" + added(f"    - {DESTROY}\n")},
                             {"Jenkinsfile": "sh 'terraform apply'\n" + added(f"sh '{DESTROY}'\n")})

    def test_is_a_risk_through_what_it_calls(self):
        recipes = f"apply: «¦clean»\n\tterraform apply\nclean:\n\t{DESTROY}\n"
        self.assert_verdicts(
            "risk", {DEPLOY: workflow_on("push", step("./run.sh")), "run.sh": "terraform init\n" + added(DESTROY)},
            {DEPLOY: workflow_on("push", added(step("./run.sh"))), "run.sh": DESTROY},
            {DEPLOY: workflow_on("push", step("make apply")), "Makefile": recipes},
            {DEPLOY: workflow_on("push", "  b:\n    uses: ./.github/workflows/b.yml\n"),
             ".github/workflows/b.yml": workflow_on("workflow_call", added(step(DESTROY)))})

    def test_is_a_risk_behind_a_condition_that_holds_without_inputs(self):
        self.assert_verdicts("risk", *(
            {DEPLOY: workflow_on("[push, workflow_dispatch]", added(step(DESTROY, f"if: {test}")))}
            for test in ("inputs.mode != 'keep'", "inputs.wipe || always()", "${{ !inputs.keep }}")))

    def test_may_mention_a_destroy_or_move_one(self):
        self.assert_verdicts(
            "pass", {DEPLOY: workflow_on("push", added(step(f"echo {DESTROY}", f"name: No {DESTROY}")))},
            {DEPLOY: workflow_on("push", added(f"      # - run: {DESTROY}\n"))},
            {DEPLOY: workflow_on("push", added(step("terraform plan -destroy")))},
            {DEPLOY: workflow_on("push", step(f"«{DESTROY}¦./run.sh»")), "run.sh": added(DESTROY)})


class WhatOnlyAPersonCanStart(WithJobs):

    def test_may_destroy(self):
        self.assert_verdicts(
            "pass", {DEPLOY: added(workflow_on("workflow_dispatch", step(DESTROY)))},
            {DEPLOY: workflow_on("[push, workflow_dispatch]", added(step(DESTROY, "if: inputs.action == 'destroy'")))},
            {GITLAB: "a:\n  script: [terraform apply]\n" + added(f"b:\n  script: [{DESTROY}]\n  when: manual\n")},
            {GITLAB: added(f"b:\n  script: [{DESTROY}]\n  rules:\n    - if: $A\n      when: manual\n")},
            {DEPLOY: workflow_on("push"), "wipe.sh": added(DESTROY)},
            {DEPLOY: workflow_on("push", step("make apply")),
             "Makefile": "apply:\n\tterraform apply\n" + added(f"destroy:\n\t{DESTROY}\n")})
