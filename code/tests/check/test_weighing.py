"""A stop names what it could lose, and what reaches nothing is harmless. «OLD¦NEW» marks an edit."""
import json
import re
from unittest import mock

from native import ROOT_MODULE, Committed, block
from support import main
from tables import Checked

STAGE = block('variable "stage"')
BUCKET = block("aws_s3_bucket.a", 'bucket = "a"')
READ = "data.terraform_remote_state.up.outputs"
WORKFLOW = ".github/workflows/run.yml"


def output(name, value):
    return block(f'output "{name}"', f"value = {value}")


def reading(stack):
    return block("data.terraform_remote_state.up", 'backend = "local"', f'config = {{ path = "../{stack}/terraform.tfstate" }}')


def bucket(name):
    return block("aws_s3_bucket.a", f"bucket = {name}")


def policy(text):
    return block("aws_iam_policy.a", 'name = "a"', f"policy = {text}")


class Weighed(Checked):

    def stakes(self, texts):
        """Return the verdict and each stake, as in "risk; app aws_s3_bucket.a may-be-lost"."""
        found = self.answer(texts if isinstance(texts, dict) else {"main.tf": texts})
        return "; ".join([found["verdict"], *(" ".join(filter(None, [
            each["stack"].strip("."), each["environment"] and f"({each['environment']})", each["what"], each["harm"],
            each["accepted_by"] and "accepted"])) for each in found["stakes"])])

    def is_harmless(self, texts):
        found = self.answer(texts)
        self.assertEqual(("pass", False, []), (found["verdict"], found["complete"], found["stakes"]), found["not_compared"])

    def first_line(self, texts):
        return self.compared(texts).out.partition("\n")[0]


class EachLossAndEachRiskIsAStake(Weighed):

    def test_a_sure_loss_names_its_object_and_its_environment(self):
        texts = {"main.tf": STAGE + bucket("var.stage"), "dev.tfvars": 'stage = "d"', "prod.tfvars": 'stage = "«p¦q»"'}
        self.assertEqual([{"what": "aws_s3_bucket.a", "harm": "lost", "stack": ".", "environment": "prod.tfvars",
                           "cause": "data-loss", "accepted_by": None}], self.answer(texts)["stakes"])

    def test_an_edit_of_the_row_dev_does_not_hide_one_of_the_row_prod(self):
        stage = ROOT_MODULE + block('variable "stage"', 'default = "dev"')
        table = '{ dev = "«a¦b»", prod = "«c¦d»" }'
        self.assertEqual('fail; aws_s3_bucket.a lost; (var.stage = "prod") aws_s3_bucket.a may-be-lost',
                         self.stakes(stage + bucket(f"{table}[var.stage]")))
        self.assertIn("lost if var.stage gets another",
                      self.left_out({"main.tf": stage + bucket(f"{table}[lower(var.stage)]")}))


class AnOutputIsFollowedIntoItsReaders(Weighed):
    WRITER = {"net/main.tf": output("name", '"«a¦b»"') + output("other", '"x"')}

    def test_of_a_map_only_the_keys_that_change_are_followed(self):
        def read_by(value):
            return {"net/main.tf": output("o", '{ a = "«a¦b»", b = "x" }'), "app/main.tf": STAGE + reading("net") + bucket(value)}
        self.is_harmless(read_by(f"{READ}.o.b"))
        for value in (f"{READ}.o.a", f"{READ}.o[var.stage]", f"jsonencode({READ}.o)", f'lookup({READ}.o, "a", "")'):
            self.assertEqual("risk; app aws_s3_bucket.a may-be-lost", self.stakes(read_by(value)), value)

    def test_beyond_the_limit_a_reader_counts_as_not_checked(self):
        readers = {f"r{n}/main.tf": reading("net") + bucket(f"{READ}.name") for n in range(3)}
        with mock.patch.object(main, "MOST_WORST_CASES", 2):
            self.assertRegex(self.stakes({**self.WRITER, **readers}), "r1 aws_s3_bucket.a may-be-lost; r2 not-checked$")


class ALookupIsFollowedToo(Weighed):
    WRITER = block("aws_ssm_parameter.a", 'name = "/shop/user"', 'value = "«a¦b»"')

    USER = bucket("data.aws_ssm_parameter.a.value")


class WhatReachesNothingIsHarmless(Weighed):

    def test_an_unused_module_whose_edit_could_lose_nothing(self):
        def unused(text):
            return {"live/main.tf": block('module "m"', 'source = "../modules/used"') + block("terraform", block('backend "s3"')),
                    "modules/used/main.tf": BUCKET, "modules/idle/main.tf": STAGE + text}
        self.assertEqual("pass", self.stakes(unused(policy('"«a¦b»"'))))
        self.assertEqual("fail; modules/idle aws_s3_bucket.a lost", self.stakes(unused(bucket('"«a¦b»"'))))
        for for_callers in (output("o", '"«a¦b»"'), "«¦variable \"more\" {}»\n" + policy('"a"'),
                            block('variable "more"', "type = «string¦number»") + policy('"a"')):
            self.assertEqual("pass", self.stakes(unused(for_callers)))
        texts = unused(ALookupIsFollowedToo.WRITER)
        texts["live/main.tf"] += block("data.aws_ssm_parameter.a", 'name = "/shop/user"') + ALookupIsFollowedToo.USER
        self.assertEqual("risk; live aws_s3_bucket.a may-be-lost", self.stakes(texts))

    def test_a_line_of_a_pipeline_that_is_for_a_scanner(self):
        def verdict(text):
            return self.answer({"main.tf": STAGE + bucket("var.stage"), WORKFLOW: text})["verdict"]
        files = "--var-file «a¦b».tfvars"
        steps = "env:\n  TF_VAR_stage: «a¦b»\nsteps:\n- uses: actions/checkout@v4\n"
        for text in (f"- run: checkov -d . {files}\n- run: terraform apply",
                     f"- run: |\n    docker run checkov \\\n      {files}",
                     f"- uses: bridgecrewio/checkov-action@v1\n  with:\n    args: {files}\n- run: terraform apply"):
            self.assertEqual("pass", verdict(text), text)
        for text in (f"- run: checkov -d . && terraform apply {files}", f"- run: ./roll.sh checkov {files}",
                     f"- uses: bridgecrewio/checkov-action@v1\n- run: terraform apply {files}",
                     f"{steps}- run: terraform plan",
                     "- uses: acme/terraform-apply@v1 # after tfsec\n  env:\n    TF_VAR_stage: «a¦b»",
                     "- run: make tflint release TF_VAR_stage=«a¦b»",
                     '- run: docker run -e TF_VAR_stage=«a¦b» -v ~/.tflint.d:/a hashicorp/terraform "$@"'):
            self.assertEqual("risk", verdict(text), text)


class TheFirstLineSaysWhatIsTrue(Weighed):
    ROW = '{ dev = "a", prod = "«a¦b»" }[var.stage]'

    def test_may_lose_needs_an_object_that_holds_something(self):
        self.assertEqual("This change may lose data: aws_s3_bucket.a.bucket changes.", self.first_line(STAGE + bucket(self.ROW)))
        self.assertEqual("This change is only partly checked: acme_thing.a.n changes.",
                         self.first_line(block("acme_thing.a", "n = «1¦2»")))

    def test_prevent_destroy_that_we_do_not_know_may_stop_the_plan(self):
        def task(family, switch):
            return STAGE + block("aws_ecs_task_definition.a", f"family = {family}",
                                 block("lifecycle", f"prevent_destroy = {switch}"))
        for text in (task('"«a¦b»"', "var.stage"), task(self.ROW, "true")):
            self.assertEqual("This change may make a plan fail: aws_ecs_task_definition.a.family changes.",
                             self.first_line(text))
        self.assertEqual("This change passes.", self.first_line(task('"«a¦b»"', "false")))

    def test_so_may_a_typo_in_a_row_however_that_is_chosen(self):
        table = block("locals", "rows = { dev = { days = 7 }, prod = { «days¦dyas» = 90 } }")
        for default in ('default = "dev"', ""):
            def group(days, default=default):
                logs = block("aws_cloudwatch_log_group.a", f"retention_in_days = {days}")
                return block('variable "stage"', default) + table + logs
            for key in ("var.stage", "lower(var.stage)", '"${trimspace(var.stage)}"'):
                self.assertRegex(self.first_line(group(f"local.rows[{key}].days")),
                                 "^This change may make a plan fail: ", (default, key))
            self.assertRegex(self.first_line(group("try(local.rows[lower(var.stage)].days, 1)")), "^This change passes")


class ARowIsGreenOnlyIfNothingIsAtStake(Committed):

    def table(self, texts):
        old, new = ({name: re.sub(r"(?s)«(.*?)¦(.*?)»", side, text) for name, text in texts.items()} for side in (r"\1", r"\2"))
        self.commit(old)
        self.files(new)
        comment = self.run_main("review", "-since=HEAD", "-format=markdown").out
        return [line.replace(f"{self.directory}/", "") for line in comment.splitlines() if re.match(r"###|\| `", line)]

    def test_a_reader_that_the_change_does_not_touch_gets_a_row(self):
        texts = {"net/main.tf": policy('"«a¦b»"') + output("o", '"«a¦b»"'), "app/main.tf": reading("net") + bucket(f"{READ}.o")}
        self.assertEqual(["### 🟡 This change may lose data: `output.o` changes",
                          "| `app` | ? | ? | **?** | 🟡 |", "| `net` | 0 | 1 | 0 | 🟢 |"],
                         self.table(texts))
        graph = json.loads(self.run_main("graph", "-since=HEAD", "-json").out)
        self.assertEqual({"app": "risk", "net": "pass"}, {each["address"]: each["verdict"] for each in graph["nodes"]})

    def test_so_does_a_file_that_belongs_to_no_stack(self):
        texts = {"app/main.tf": policy('"«a¦b»"'), "run.sh": "terraform apply -var-file=«a¦b».tfvars"}
        self.assertIn("| `run.sh` | ? | ? | **?** | 🟡 |", self.table(texts))

    def test_an_accepted_loss_is_not_green_either(self):
        texts = {"app/main.tf": "«¦# minigraph:ignore It is empty.»\n" + bucket('"«a¦b»"'), "net/main.tf": policy('"«a¦b»"')}
        self.assertIn("| `app` | 1 | 0 | 1 | ⚪ accepted |", self.table(texts))


class ARowForAKnownType(Weighed):

    def test_counts_from_the_next_change_on_and_the_advice_says_so(self):
        texts = {"main.tf": block("aws_simpledb_domain.a", "n = «1¦2»")}
        self.assertIn("a row counts only from the next change on", self.answer(texts)["not_compared"][0]["fix"])
        row = 'types = "aws_simpledb_domain | always name"'
        part, = self.answer({**texts, ".minigraph.hcl": f"«¦{row}»"})["not_compared"]
        self.assertIn("Its new row in .minigraph.hcl counts only from the next change on", part["fix"])
        self.assertEqual("pass", self.stakes({**texts, ".minigraph.hcl": row}))
