"""The border of a stack changes no verdict: a stack that reads an output is forecast with its values."""
import json
import os
import re
from unittest import mock

from native import Committed, block
from stacks.repositories import reads, stack
from support import run, unwrapped

NET = "data.terraform_remote_state.net.outputs"
PASS, FAIL, RISK = 0, 2, 3
WITHOUT_TMP = 'for_each = toset(["data"«, "tmp"¦»])'
ACCEPT_TMP = "«¦# minigraph:ignore rule=data-loss instance=TYPE.a[tmp] It is empty.\n»"


def output(name, value):
    return block(f'output "{name}"', f"value = {value}")


def disk(zone, *more, name="a"):
    return block(f"aws_ebs_volume.{name}", f"availability_zone = {zone}", *more)


def unit(*lines):
    return block('dependency "net"', 'config_path = "../net"') + "\n".join(lines) + "\n"


def side_of(texts, side):
    return {name: re.sub(r"(?s)«(.*?)¦(.*?)»", rf"\{side}", text) for name, text in texts.items()}


class Crossing(Committed):

    def change(self, net, app, files=None, **more):
        """Commit the old side of each «OLD¦NEW», and leave the new one in the work tree."""
        stacks = {"net": net, "app": reads("net") + app, **more}
        texts = {f"{name}/main.tf": stack(name) + text for name, text in stacks.items()} | (files or {})
        self.commit(side_of(texts, 1) | {"n": str(len(os.listdir(self.directory))) + net + app})
        self.files(side_of(texts, 2))

    def review(self, *words):
        return run(self.directory, "review", "-since=HEAD", "-fail-on=risk", *words)

    def status(self, *stacks, **more):
        self.change(*stacks, **more)
        return self.review().status

    def changes(self):
        found = json.loads(self.review("-json").out)["changes"]
        return [f"{each['stack']} {each['action']} {each['address']}{'' if each['sure'] else '?'}" for each in found]


class AValueCrosses(Crossing):

    def test_with_the_entries_that_stay(self):
        zones = output("zones", '{ a = "x"«¦, b = "y"» }')
        self.assertEqual(PASS, self.status(zones, disk("each.value", f"for_each = {NET}.zones")))
        self.assertEqual(['app create aws_ebs_volume.a["b"]'], self.changes())

    def test_so_that_another_order_of_a_set_changes_nothing(self):
        zones = output("zones", '«["b", "a"]¦["a", "b"]»')
        self.assertEqual(PASS, self.status(zones, disk("each.key", f"for_each = toset({NET}.zones)")))
        self.assertEqual(FAIL, self.status(zones, disk(f"{NET}.zones[0]")))

    def test_with_the_identity_of_an_id(self):
        keys = block("aws_kms_key.a") + block("aws_kms_key.b")
        app = disk('"x"', f"kms_key_id = {NET}.keys[0]")
        self.assertEqual(PASS, self.status(keys + output("keys", "[aws_kms_key.a.id«¦, aws_kms_key.b.id»]"), app))
        self.assertEqual(FAIL, self.status(keys + output("keys", "[«¦aws_kms_key.b.id, »aws_kms_key.a.id]"), app))

    def test_and_an_id_is_another_value_in_each_stack(self):
        net = block("aws_kms_key.a") + output("key", "«null¦aws_kms_key.a.id»")
        app = block("aws_kms_key.a") + disk('"x"', f"kms_key_id = «aws_kms_key.a.id¦{NET}.key»")
        self.assertNotEqual(PASS, self.status(net, app))

    def test_but_another_way_to_read_an_id_need_not_give_another_one(self):
        net = block("aws_kms_key.a") + output("key", "aws_kms_key.a.id")
        app = reads("mid") + disk('"x"', "kms_key_id = data.terraform_remote_state.«mid¦net».outputs.key")
        self.assertEqual(RISK, self.status(net, app, mid=reads("net") + output("key", f"{NET}.key")))

    def test_with_its_mark(self):
        self.change(block('output "zone"', 'value = "«hidden-a¦hidden-b»"', "sensitive = true"), disk(f"{NET}.zone"))
        ran = self.review("-json")
        self.assertEqual(FAIL, ran.status)
        self.assertNotIn("hidden-", json.dumps(json.loads(ran.out)["changes"]))

    def test_and_stays_hidden_if_a_name_in_the_writer_shows_a_secret(self):
        secret = '"«Kk9secretAAA1¦Kk9secretBBB1»"'
        writers = {"db_password": output("db_password", secret),
                   "login": block("locals", f"db_password = {secret}") + output("login", "local.db_password")}
        for name, net in writers.items():
            more = {"web": reads("app") + disk("data.terraform_remote_state.app.outputs.zone")}
            self.change(net, disk(f"{NET}.{name}") + output("zone", f'"x-${{{NET}.{name}}}"'), **more)
            for words in (["-all"], ["-json"], ["-format=markdown"]):
                ran = self.review(*words)
                self.assertEqual((FAIL, []), (ran.status, re.findall("Kk9secret", ran.out + ran.err)), (name, words))

    def test_through_a_stack_that_hands_it_on(self):
        last = reads("app") + disk("each.value", "for_each = data.terraform_remote_state.app.outputs.all")
        hub = output("all", f"{NET}.zones")
        self.assertEqual(PASS, self.status(output("zones", '{ a = "x"«¦, b = "y"» }'), hub, last=last))
        self.assertEqual(FAIL, self.status(output("zones", '{ a = "«x¦y»" }'), hub, last=last))


class AReaderIsAStackLikeAnyOther(Crossing):
    ZONE = output("zone", '"«a¦b»"')

    def test_its_own_edit_makes_no_loss_less_sure(self):
        self.assertEqual(FAIL, self.status(self.ZONE, disk(f"{NET}.zone", "size = «1¦2»")))
        self.assertEqual(["app replace aws_ebs_volume.a"], self.changes())

    def test_each_loss_names_its_own_edit(self):
        self.change(self.ZONE + output("other", '"«c¦d»"'), disk(f"{NET}.zone") + disk(f"{NET}.other", name="b"))
        told = re.findall(r"output\.(\w+) changes at.*?\* (\S+)", unwrapped(self.review().out))
        self.assertEqual([("zone", "aws_ebs_volume.a"), ("other", "aws_ebs_volume.b")], told)

    def test_a_writer_is_not_blamed_for_what_the_reader_does_itself(self):
        self.change(output("team", '"«a¦b»"'), disk('"«x¦y»"', f"tags = {{ team = {NET}.team }}"))
        self.assertNotIn("has the edit that stops", unwrapped(self.review().out))
        self.change(output("zone", '"«x¦y»"'), disk(f"{NET}.zone", 'tags = { team = "«a¦b»" }'))
        self.assertIn("has the edit that stops", unwrapped(self.review().out))

    def test_it_keeps_its_findings_if_it_is_named_beside_its_writers(self):
        uses = {"z": f"{NET}.zones.a", "gone": f"{NET}.zones.b"}
        for name, zones in (("z", '{ a = "«x¦y»" }'), ("gone", '{ a = "x"«, b = "y"¦» }')):
            self.change(output("zones", zones), disk(uses[name], 'tags = { team = "«a¦b»" }'))
            whole = self.review().status
            self.assertNotIn(whole, (PASS, RISK))
            self.assertEqual([whole] * 2, [self.review(*paths).status for paths in (("net", "app"), ("app", "net"))])

    def test_an_apply_that_must_fail_stops_the_change(self):
        app = block("aws_security_group.a", 'name = "a"', f"description = {NET}.zone",
                    block("lifecycle", "create_before_destroy = true"))
        self.assertEqual(FAIL, self.status(self.ZONE, app))
        [finding] = json.loads(self.review("-json").out)["findings"]
        self.assertEqual(self.path("app/main.tf"), finding["file"])

    def test_a_loop_over_states_takes_only_the_outputs_that_it_uses(self):
        states = block("data.terraform_remote_state.all", 'for_each = toset(["net"])', 'backend = "s3"',
                       'config = { bucket = "states", key = each.key }')
        for loop in ("data.terraform_remote_state.all", "{ for k, s in data.terraform_remote_state.all : k => s }"):
            app = states + disk("each.value.outputs.kept", f"for_each = {loop}")
            self.assertEqual(PASS, self.status(self.ZONE + output("kept", '"x"'), app), loop)


class TheWorstCaseStands(Crossing):
    ZONES = '{ a = "x"«¦, b = "y"» }'

    def test_if_an_output_is_in_the_role_or_the_state_key_of_a_unit(self):
        for setting in ("iam_role = dependency.net.outputs.name",
                        block("remote_state", 'backend = "s3"', 'config = { key = dependency.net.outputs.name }')):
            files = {"net/terragrunt.hcl": "", "app/terragrunt.hcl": unit(setting), "app/main.tf": disk('"x"')}
            self.assertNotEqual(PASS, self.status(output("name", f'"«a¦b»" # {len(setting)}'), "", files=files), setting)

    def test_if_the_names_of_all_outputs_are_the_keys_of_a_block(self):
        texts = {"net/main.tf": output("a", "1") + f"«{output('b', '2')}¦»", "net/terragrunt.hcl": "inputs = {}\n",
                 "app/main.tf": block('variable "all"') + disk("each.key", "for_each = var.all"),
                 "app/terragrunt.hcl": unit("inputs = { all = dependency.net.outputs }")}
        self.commit(side_of(texts, 1))
        self.files(side_of(texts, 2))
        self.assertIn(self.review().status, (RISK, FAIL))

    def test_if_an_output_is_in_a_provider(self):
        app = block('provider "aws"', block("assume_role", f"role_arn = {NET}.role")) + disk('"x"')
        self.assertNotEqual(PASS, self.status(output("role", '"«a¦b»"'), app))

    def test_if_a_key_goes_that_a_computed_key_may_choose(self):
        app = block("data.aws_region.a") + block("aws_vpc.a", f"tags = {{ a = {NET}.zones[data.aws_region.a.name] }}")
        self.assertEqual(RISK, self.status(output("zones", '{ a = "x"«, b = "y"¦» }'), app))

    def test_if_an_output_depends_on_a_default_of_the_writer(self):
        net = block('variable "stage"', 'default = "dev"') + output("zone", '«"a"¦var.stage == "dev" ? "a" : "b"»')
        self.assertEqual(RISK, self.status(net, disk(f"{NET}.zone")))

    def test_if_an_output_is_inlined_while_a_pipeline_sets_its_variable(self):
        job = ("on: push\njobs:\n  apply:\n    steps:\n"
               "      - run: terraform -chdir=net apply -var zone=${{ vars.ZONE }}\n")
        net = block('variable "zone"', 'default = "a"') + f"«{output('zone', 'var.zone')}¦»"
        self.assertEqual(RISK, self.status(net, disk(f'«{NET}.zone¦"a"»'), files={".github/workflows/a.yml": job}))

    def test_if_a_job_has_rewritten_a_tracked_tfvars_file(self):
        net = block('variable "zone"') + output("zone", '«"a-1"¦"${var.zone}-2"»')
        self.change(net, disk(f"substr({NET}.zone, 0, 1)"), files={"net/terraform.tfvars": 'zone = "b"\n'})
        self.commit({})
        self.files({"net/terraform.tfvars": 'zone = "a"\n'})
        with mock.patch.dict(os.environ, CI="true"):
            self.assertEqual(RISK, run(self.directory, "review", "-since=HEAD~", "-fail-on=risk").status)


class AReaderThatIsNotProven(Crossing):
    UNPROVEN = block('variable "p"', 'default = "10"') + output("range", '"${var.p}.«0¦1».0.0/16"')

    def test_keeps_the_risk_of_an_environment_that_is_removed(self):
        app = block('variable "stage"') + disk("var.stage") + block("aws_vpc.a", f"tags = {{ a = {NET}.range }}")
        self.change(self.UNPROVEN, app, {f"app/{name}.tfvars": f'stage = "{name}"' for name in ("dev", "qa", "prod")})
        self.assertEqual(PASS, self.review().status)
        os.remove(self.path("app/prod.tfvars"))
        self.assertEqual(RISK, self.review().status)

    def test_keeps_the_risk_of_data_disks_that_are_not_known(self):
        disks = block('dynamic "ebs_block_device"', "for_each = var.disks", block("content", 'device_name = "a"'))
        machine = block("aws_instance.a", f"availability_zone = {NET}.range", disks)
        self.assertEqual(RISK, self.status(self.UNPROVEN, block('variable "disks"') + machine))

    def test_keeps_the_risk_of_an_error_that_is_not_sure(self):
        app = block("aws_iam_policy.a", f'policy = file("${{{NET}.tier}}.json")')
        self.assertEqual(RISK, self.status(output("tier", '"«small¦large»"'), app, files={"app/small.json": "{}"}))

    def test_keeps_its_own_risk_beside_an_accepted_instance(self):
        stream = ACCEPT_TMP.replace("TYPE", "aws_kinesis_stream") + block(
            "aws_kinesis_stream.a", WITHOUT_TMP, "name = each.key", "retention_period = «168¦24»")
        tags = block('provider "aws"', block("default_tags", f"tags = {{ a = {NET}.range }}"))
        self.assertEqual(RISK, self.status(self.UNPROVEN, stream + tags))

    def test_keeps_the_worst_case_beside_an_accepted_instance(self):
        net = block('variable "zone"', 'default = "x"') + output("all", '«{ zone = var.zone, v = 1 }¦{ zone = "x", v = 2 }»')
        app = ACCEPT_TMP.replace("TYPE", "aws_ebs_volume") + disk(f"{NET}.all.zone", WITHOUT_TMP)
        self.assertEqual(RISK, self.status(net, app, files={"run.sh": "TF_VAR_zone=$ZONE terraform -chdir=net apply\n"}))

    def test_keeps_the_worst_case_of_an_instance_that_seems_to_stay(self):
        net = block('variable "zone"', 'default = "x"') + output("zones", '«{ a = var.zone, tmp = "x" }¦{ a = "x", tmp = "y" }»')
        app = ACCEPT_TMP.replace("TYPE", "aws_ebs_volume") + disk("each.value", f"for_each = {NET}.zones")
        self.assertEqual(RISK, self.status(net, app, files={"run.sh": "TF_VAR_zone=$ZONE terraform -chdir=net apply\n"}))

    def test_has_a_destructive_update_for_each_environment(self):
        hours = block('variable "hours"') + block("aws_kinesis_stream.a", f"retention_period = coalesce(var.hours, {NET}.hours)",
                                                  f"tags = {{ a = {NET}.range }}")
        self.change(self.UNPROVEN + output("hours", "«168¦24»"), hours,
                    {"app/dev.tfvars": "hours = «48¦24»\n", "app/prod.tfvars": "hours = null\n"})
        self.assertEqual({"48", "168"}, {*re.findall(r"goes from (\d+) to 24", unwrapped(self.review().out))})

    def test_keeps_the_risk_of_a_protected_run_without_a_name(self):
        network = block("aws_vpc.a", f"cidr_block = {NET}.range", "tags = { a = var.env }")
        app = block('variable "env"', 'default = "prod"') + network
        self.change(output("range", '"10.«0¦1».0.0/16"'), app, {
            "app/dev.tfvars": 'env = "dev"\n', ".minigraph.hcl": block("protect", 'environments = ["prod"]')})
        self.assertIn(self.review().status, (RISK, FAIL))

    def test_keeps_the_worst_case_beside_its_real_plan(self):
        self.change(output("name", '"«a¦b»"'), block("aws_db_instance.a", f"db_name = {NET}.name", 'username = "«a¦b»"'))
        self.files({"app/plan.txt": '  # aws_db_instance.a will be updated in-place\n  ~ resource "aws_db_instance" "a" {\n'
                                    '      ~ username = "a" -> "b"\n    }\n\nPlan: 0 to add, 1 to change, 0 to destroy.\n'})
        self.assertEqual(RISK, self.review("-plan=" + self.path("app/plan.txt")).status)

    def test_hands_an_accepted_loss_on_to_a_stack_that_looks_it_up(self):
        files = "«¦# minigraph:ignore rule=data-loss It is empty.\n»" + block(
            "aws_efs_file_system.a", f"creation_token = {NET}.range", 'tags = { Name = "shared-files" }')
        user = block('data "aws_efs_file_system" "a"', 'tags = { Name = "shared-files" }') + disk("data.aws_efs_file_system.a.id")
        self.assertEqual(RISK, self.status(self.UNPROVEN, files, user=user))

    def test_does_not_blame_a_tag_of_the_provider_for_its_own_deletion(self):
        tags = block('provider "aws"', block("default_tags", f"tags = {{ a = {NET}.range }}"))
        self.change(self.UNPROVEN, disk('"x"', WITHOUT_TMP) + tags)
        self.assertIn("loses data: aws_ebs_volume.a.for_each changes", self.review().out)

    def test_keeps_the_risk_of_what_may_be_protected(self):
        app = block("aws_vpc.a", f"cidr_block = {NET}.range")
        self.change(self.UNPROVEN, app, {".minigraph.hcl": block("protect", 'environments = ["prod"]')})
        self.assertEqual(RISK, self.review().status)


class AJobForOneEnvironment(Crossing):
    APP = block('variable "stage"') + disk(f"{NET}.zone", 'count = var.stage == "dev" ? 1 : 0')
    STAGES = {f"app/{name}.tfvars": f'stage = "{name}"' for name in ("dev", "prod")} | {".minigraph.hcl": "".join(
        block(f'environment "{name}"', 'stacks = ["app"]', f'var_files = ["app/{name}.tfvars"]') for name in ("dev", "prod"))}

    def statuses(self):
        return [self.review(f"-environment={name}").status for name in ("dev", "prod")]

    def test_tells_what_its_edit_does_to_another_environment_of_a_reader(self):
        net = block('variable "zone"') + output("zone", "var.zone")
        self.change(net, self.APP, self.STAGES | {"net/prod.tfvars": 'zone = "«x¦y»"'})
        self.assertEqual([PASS, FAIL], self.statuses())

    def test_tells_that_although_the_other_job_changes_another_output(self):
        net = block('variable "zone"') + output("zone", "var.zone") + f"«¦{output('owner', '1')}»"
        self.change(net, self.APP, self.STAGES | {"net/prod.tfvars": 'zone = "«x¦y»"', "net/dev.tfvars": 'zone = "x"'})
        self.assertNotEqual([PASS, PASS], self.statuses())

    def test_leaves_that_to_another_job_which_has_the_same_edit(self):
        self.change(output("zone", '"«x¦y»"'), self.APP, self.STAGES)
        self.assertEqual([FAIL, PASS], self.statuses())

    def test_has_no_empty_row(self):
        self.change(output("zone", '"«x¦y»"'), self.APP, self.STAGES)
        self.assertNotRegex(self.review().out, r"(?m)\(prod\): *$")


class TheOrderOfTheApplies(Crossing):

    def test_is_a_risk_if_new_code_loses_something_with_the_old_outputs(self):
        self.assertEqual(RISK, self.status(output("zones", '«["a", "b"]¦["b", "a"]»'), disk(f"{NET}.zones[«0¦1»]")))
        self.assertIn("Apply net first.", unwrapped(self.review().out))

    def test_is_a_risk_for_one_instance_beside_another_that_is_accepted(self):
        keys = f'for_each = toset(«concat({NET}.names, ["data", "tmp"])¦{NET}.names»)'
        app = ACCEPT_TMP.replace("TYPE", "aws_ebs_volume") + disk('"x"', keys)
        self.assertEqual(RISK, self.status(output("names", '["a"«¦, "data"»]'), app))
        self.change(output("names", '["a"«¦, "data"»]'), disk('"x"', keys))
        self.assertIn("net must be applied before app", unwrapped(self.review().out))

    def test_is_a_risk_if_a_unit_gets_its_mocks_before_the_first_output(self):
        texts = {"net/main.tf": block("aws_sns_topic.a") + f"«¦{output('zone', '"x"')}»", "net/terragrunt.hcl": "inputs = {}\n",
                 "app/main.tf": block('variable "zone"') + disk("var.zone"),
                 "app/terragrunt.hcl": block('dependency "net"', 'config_path = "../net"', 'mock_outputs = { zone = "m" }')
                 + 'inputs = { zone = «"x"¦dependency.net.outputs.zone» }\n'}
        self.commit(side_of(texts, 1))
        self.files(side_of(texts, 2))
        self.assertEqual(RISK, self.review().status)

    def test_is_none_if_the_reader_cannot_be_planned_too_early(self):
        self.assertEqual(PASS, self.status(output("«zone¦place»", '"a"'), disk(f"{NET}.«zone¦place»")))

    def test_is_one_if_it_falls_back_to_another_value(self):
        self.assertEqual(RISK, self.status(output("«zone¦place»", '"a"'), disk(f'try({NET}.«zone¦place», "b")')))


class AnEditedReaderAsksAnUneditedWriter(Crossing):
    APP = disk(f'«"a"¦{NET}.zone»')

    def test_and_keeps_what_gets_the_same_value(self):
        self.assertEqual(PASS, self.status(output("zone", '"a"'), self.APP))
        self.assertEqual([], self.changes())

    def test_and_surely_loses_what_gets_another(self):
        self.assertEqual(FAIL, self.status(output("zone", '"b"'), self.APP))

    def test_but_does_not_give_it_the_workspace_of_its_own_job(self):
        self.change(output("zone", "terraform.workspace"), disk(f"«terraform.workspace¦{NET}.zone»"))
        with mock.patch.dict(os.environ, TF_WORKSPACE="dev"):
            self.assertEqual(RISK, run(self.path("app"), "review", "-since=HEAD", "-fail-on=risk").status)

    def test_but_takes_no_value_that_the_plan_of_the_writer_may_contradict(self):
        self.change(block('variable "zone"') + output("zone", "var.zone"), disk(f'«"x"¦{NET}.zone»'),
                    {"net/terraform.tfvars": 'zone = "x"\n'})
        self.assertEqual(PASS, self.review().status)
        outline = {"outputs": {"zone": {"expression": {"references": ["var.zone"]}}}, "variables": {"zone": {}},
                   "resources": [{"address": "terraform_data.a", "mode": "managed", "type": "terraform_data", "name": "a"}]}
        self.files({"net/plan.json": json.dumps({
            "format_version": "1.2", "terraform_version": "1.9.0", "variables": {"zone": {"value": "y"}},
            "planned_values": {"root_module": {}}, "configuration": {"root_module": outline},
            "prior_state": {"format_version": "1.0", "values": {"root_module": {}, "outputs": {"zone": {"value": "y"}}}},
            "output_changes": {"zone": {"actions": ["no-op"], "before": "y", "after": "y"}}})})
        self.assertEqual(RISK, self.review("-plan=" + self.path("net/plan.json")).status)

    def test_but_takes_no_default_whose_variable_only_gets_a_description(self):
        net = block('variable "zone"', 'default = "x"«¦\n  description = "Where"»') + output("zone", "var.zone")
        self.assertEqual(RISK, self.status(net, disk(f'«"x"¦{NET}.zone»')))

    def test_but_takes_no_default_for_the_value(self):
        self.assertEqual(RISK, self.status(block('variable "zone"', 'default = "a"') + output("zone", "var.zone"), self.APP))
