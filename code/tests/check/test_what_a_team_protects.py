"""A protect block makes the destroy of what it covers a loss."""
import json
import re

from native import Committed, block
from support import run, unwrapped
from tables import planned

from check.ways_to_read import LOCAL, NEXT_DOOR, STATE, reading

BACKEND = block("terraform", block('backend "local"', LOCAL))
NETWORK = BACKEND + """
resource "aws_vpc" "main" {
  cidr_block = "10.0.0.0/16"
  tags       = { team = "web" }
}
resource "aws_subnet" "a" {
  count  = 2
  vpc_id = aws_vpc.main.id
}
resource "terraform_data" "deploy" { triggers_replace = "v1" }
output "id" { value = aws_vpc.main.id }
"""
NEW_RANGE = "10.0.0.0", "10.1.0.0"


class Protecting(Committed):

    def begin(self, *settings, **others):
        self.texts = {"prod/net/main.tf": NETWORK, "dev/net/main.tf": NETWORK, **others}
        self.commit({**self.texts, ".minigraph.hcl": block("protect", *settings)})

    def edit(self, old, new, file="prod/net/main.tf", *words):
        """Return the status of the check of one edit alone, and keep its JSON."""
        status, self.found = self.reviewed(self.texts | {file: self.texts[file].replace(old, new)}, *words)
        return status

    def paste(self):
        (file, line, text), = {(each["file"], each["line"], each["text"]) for finding in self.found["findings"]
                               for each in finding.get("paste", []) if each.get("accepts")}
        lines = self.text(file).splitlines()
        lines.insert(line - 1 if line else len(lines), text.replace("REASON", "Planned."))
        self.files({file: "\n".join(lines) + "\n"})


class WhatItCovers(Protecting):

    def test_is_chosen_by_the_patterns_of_skip(self):
        for pattern in ("prod/**", "prod", "*/net"):
            self.begin(f'stacks = ["{pattern}"]')
            self.assertEqual([2, 2 * (pattern == "*/net")], [self.edit(*NEW_RANGE), self.edit(*NEW_RANGE, "dev/net/main.tf")])

    def test_is_chosen_by_its_address_inside_any_module(self):
        inner = {"modules/net/main.tf": NETWORK.replace(BACKEND, ""),
                 "app/main.tf": BACKEND + block('module "net"', "count = 1", 'source = "../modules/net"')}
        for settings, status in (('resources = ["aws_vpc.*"]', 2), ('resources = ["module.net"]', 2),
                                 ('resources = ["terraform_data.*"]', 0), ('except = ["aws_vpc.main", "aws_subnet.a"]', 0)):
            self.begin(settings, **inner)
            self.assertEqual(status, self.edit(*NEW_RANGE, "modules/net/main.tf"), settings)

    def test_is_chosen_by_its_environment(self):
        files = {"app/main.tf": BACKEND + block('variable "range"') + block("aws_vpc.a", "cidr_block = var.range"),
                 "app/prod.tfvars": 'range = "10.0.0.0/16"', "app/dev.tfvars": 'range = "10.0.0.0/16"'}
        self.begin('environments = ["prod"]', **files)
        self.assertEqual([2, 0, 2, 0], [self.edit(*NEW_RANGE, file) for file in (
            "app/prod.tfvars", "app/dev.tfvars", "prod/net/main.tf", "dev/net/main.tf")])

    def test_may_lose_as_many_instances_as_it_allows(self):
        for most, status in ((3, 0), (2, 2)):
            self.begin(f"more_than = {most}")
            self.assertEqual(status, self.edit(*NEW_RANGE))

    def test_may_be_updated_moved_or_forgotten(self):
        self.begin()
        deploy = 'resource "terraform_data" "deploy" { triggers_replace = "v1" }'
        forgotten = block("removed", "from = terraform_data.deploy", block("lifecycle", "destroy = false"))
        moved = deploy.replace("deploy", "run") + "\n" + block("moved", "from = terraform_data.deploy", "to = terraform_data.run")
        self.assertEqual([0, 0, 0, 2, 2], [self.edit('"web"', '"shop"'), self.edit(deploy, forgotten), self.edit(deploy, moved),
                                           self.edit(deploy, ""), self.edit('"deploy"', '"run"')])

    def test_is_at_risk_if_it_only_may_go(self):
        self.begin(**{"app/main.tf": BACKEND + block("data.aws_ami.a", 'owners = ["a"]')
                      + block("aws_launch_configuration.a", "image_id = data.aws_ami.a.id")})
        self.assertEqual(3, self.edit('["a"]', '["b"]', "app/main.tf"))

    def test_is_not_at_risk_beside_a_missing_module_that_the_edit_does_not_reach(self):
        self.begin(**{"app/main.tf": NETWORK + block('module "m"', 'source = "a/b/aws"')})
        self.assertEqual(0, self.edit('"web"', '"shop"', "app/main.tf"))

    def test_fails_in_a_stack_behind_the_change_from_each_place(self):
        self.begin('stacks = ["prod/app"]', **{"prod/app/main.tf": BACKEND + reading("local", NEXT_DOOR, stack="net")
                                               + block("aws_security_group.a", f"vpc_id = {STATE}.outputs.id")})
        self.assertEqual([2, 2], [self.edit(*NEW_RANGE), self.edit(*NEW_RANGE, "prod/net/main.tf", "prod/net")])
        self.paste()
        self.assertEqual(0, self.run_main("review", "-since=HEAD").status)

    def test_fails_for_a_replacement_and_for_a_real_plan(self):
        self.begin('stacks = ["prod/**"]')
        self.assertEqual([2, 0], [self.run_main("review", "-replace=aws_vpc.main", each).status
                                  for each in ("prod/net", "dev/net")])
        change = planned("aws_vpc.main", "delete create", {"id": "a"}, {}, provider="aws")
        self.files({"prod/net/plan.json": json.dumps({"format_version": "1.2", "resource_changes": [change]})})
        ran = self.run_main("review", "-plan=prod/net/plan.json")
        self.assertEqual((2, True), (ran.status, "(protect)" in ran.out))


class ItsEnvironment(Protecting):
    PROD = 'environments = ["prod"]'
    RANGE = block('variable "range"') + block("aws_vpc.a", "cidr_block = var.range")
    VALUE = 'range = "10.0.0.0/16"'

    def statuses(self, files, *edited):
        self.begin(self.PROD, **files)
        return [self.edit(*NEW_RANGE, each) for each in edited]

    def test_is_shown_by_any_spelling_in_a_path(self):
        files = {f"{name}/main.tf": NETWORK for name in ("production", "envs/prd", "net-prod", "pre-prod", "nonprod", "int")}
        self.assertEqual([2, 2, 2, 0, 0, 0], self.statuses(files, *files))

    def test_is_shown_by_any_spelling_in_the_name_of_a_file(self):
        values = {f"app/{name}.tfvars": self.VALUE for name in ("production", "prd-eu", "pre-prod", "staging")}
        self.assertEqual([2, 2, 0, 0], self.statuses({"app/main.tf": BACKEND + self.RANGE, **values}, *values))

    def test_is_that_of_the_path_if_the_name_shows_none(self):
        values = {f"{stage}/app/{name}.tfvars": self.VALUE for stage in ("prod", "dev") for name in ("eu", "variables")}
        code = {f"{stage}/app/main.tf": BACKEND + self.RANGE for stage in ("prod", "dev")}
        self.assertEqual([2, 2, 0, 0], self.statuses(code | values, *values))

    def test_is_tried_as_the_value_of_a_variable(self):
        table = block("aws_vpc.a", 'cidr_block = { production = "10.0.0.0/16", dev = "10.5.0.0/16" }[var.stage]')
        for default in ("", 'default = "dev"'):
            self.begin(self.PROD, **{"app/main.tf": BACKEND + block('variable "stage"', default) + table})
            self.assertEqual([3, 0], [self.edit(old, "10.9.", "app/main.tf") for old in ("10.0.", "10.5.")], default)

    def test_is_tried_with_a_variable_that_the_change_deletes(self):
        old = block('variable "stage"', 'default = "dev"') + block("aws_vpc.a", 'cidr_block = "10.0.0.0/16"')
        self.begin(self.PROD, **{"app/main.tf": BACKEND + old})
        self.assertEqual(3, self.edit(old, block("aws_vpc.a", 'cidr_block = "10.9.0.0/16"'), "app/main.tf"))

    def test_is_in_doubt_if_a_variable_contradicts_a_part_of_a_name(self):
        cases = {("dev-portal", "prod"): 3, ("tools/test_runner", "production"): 3, ("dev-portal", "dev"): 0,
                 ("dev/portal", "prod"): 0}
        for (folder, stage), status in cases.items():
            self.begin(self.PROD, **{"prod/main.tf": NETWORK, f"{folder}/terraform.tfvars": f'stage = "{stage}"\n',
                                     f"{folder}/main.tf": NETWORK + block('variable "stage"', "")})
            self.assertEqual(status, self.edit("10.0.", "10.9.", f"{folder}/main.tf"), (folder, stage))

    def test_makes_a_destroy_a_risk_if_nothing_shows_it(self):
        self.assertEqual([3], self.statuses({"shared/main.tf": NETWORK}, "shared/main.tf"))
        self.assertEqual(0, self.edit('"web"', '"shop"', "shared/main.tf"))

    def test_is_not_shown_by_the_name_of_a_variable_of_the_shell(self):
        network = NETWORK.replace('"web"', "var.env") + block('variable "env"')
        self.begin(self.PROD, **{"app/main.tf": network, "app/terragrunt.hcl": 'inputs = { env = get_env("STAGE", "dev") }\n'})
        self.assertEqual(3, self.edit(*NEW_RANGE, "app/main.tf"))

    def test_is_not_that_of_another_workspace(self):
        table = block("aws_vpc.a", 'cidr_block = { prod = "10.0.0.0/16", blue = "10.5.0.0/16" }[terraform.workspace]')
        self.begin(self.PROD, **{"app/main.tf": BACKEND + table})
        self.assertEqual([2, 0], [self.edit(old, "10.9.", "app/main.tf") for old in ("10.0.", "10.5.")])

    def test_may_have_a_name_of_the_team(self):
        values = {f"app/{name}.tfvars": self.VALUE for name in ("live", "blue")}
        self.begin('environments = ["live"]', **{"app/main.tf": BACKEND + self.RANGE, **values})
        self.assertEqual([2, 0], [self.edit(*NEW_RANGE, each) for each in values])


class NoDestroySlipsOut(Protecting):

    def test_with_its_whole_stack(self):
        self.begin('stacks = ["prod/**"]', **{"prod/app/main.tf": BACKEND})
        for name, status in (("dev", 0), ("prod", 3)):
            self.git(f"rm -rq {name}/net")
            self.assertEqual(status, self.run_main("review", "-since=HEAD").status)

    def test_by_a_removed_block_which_accepts_it_in_plain_sight(self):
        self.begin()
        deploy = 'resource "terraform_data" "deploy" { triggers_replace = "v1" }'
        removed = block("removed", "from = terraform_data.deploy", block("lifecycle", "destroy = true"))
        self.assertEqual(0, self.edit(deploy, removed))
        [accepted] = self.found["accepted"]
        self.assertEqual(("terraform_data.deploy", "protect"), (accepted["address"], accepted["rule"]))

    def test_by_the_spelling_of_a_key(self):
        regions = block("aws_vpc.a", 'for_each = { "e u" = "10.0.0.0/16", us = "10.5.0.0/16" }', "cidr_block = each.value")
        for pattern in ("aws_vpc.a[e%20u]", r'aws_vpc.a[\"e u\"]', "aws_vpc.a[e*]"):
            self.begin(f'resources = ["{pattern}"]', **{"app/main.tf": BACKEND + regions})
            self.assertEqual([2, 0], [self.edit(old, "10.9.", "app/main.tf") for old in ("10.0.", "10.5.")], pattern)

    def test_by_a_moved_block(self):
        self.begin('resources = ["aws_vpc.main"]')
        text = NETWORK.replace(*NEW_RANGE).replace('"main"', '"this"').replace(".main.", ".this.")
        self.assertEqual(2, self.edit(NETWORK, text + block("moved", "from = aws_vpc.main", "to = aws_vpc.this")))

    def test_by_a_new_name_for_its_environment(self):
        def settings(name):
            return block(f'environment "{name}"', 'stacks = ["net"]', 'vars = { size = "1" }')
        network = NETWORK + block('variable "size"')
        self.commit({"net/main.tf": network, ".minigraph.hcl": settings("prod") + block("protect", 'environments = ["prod"]')})
        edited = {"net/main.tf": network.replace(*NEW_RANGE), ".minigraph.hcl": settings("staging")}
        self.assertEqual(2, self.reviewed(edited)[0])

    def test_as_a_secret_that_its_stack_fills_in_an_unknown_stage(self):
        secret = block("aws_secretsmanager_secret.s", 'name = "s"') + block(
            "aws_secretsmanager_secret_version.s", "secret_id = aws_secretsmanager_secret.s.id", 'secret_string = "x"')
        self.begin('environments = ["prod"]', 'except = ["aws_secretsmanager_secret_version.*"]',
                   **{"app/main.tf": NETWORK + secret})
        self.assertEqual(3, self.edit(secret, "", "app/main.tf"))

    def test_on_the_page_of_a_stack(self):
        self.begin()
        self.assertIn("The protect block at", run(self.path("prod/net"), "graph", "-format=html").out)


class WhatIsCoveredCanBeSeen(Protecting):

    def test_in_a_review_of_the_files(self):
        self.begin('environments = ["prod"]', **{"shared/main.tf": NETWORK})
        self.assertRegex(self.done("review"), "leaves out 1 environment, and covers:\n +prod/net\n +shared: nothing tells")
        [found] = json.loads(self.done("review", "-json"))["protect"]
        self.assertEqual([[("prod/net", True), ("shared", False)], ["dev/net"]], [
            [(each["stack"], each["sure"]) for each in found["covers"]], [each["stack"] for each in found["leaves_out"]]])

    def test_in_the_row_of_a_change(self):
        self.begin('stacks = ["prod/**"]')
        self.files({name: text.replace('"web"', '"shop"') for name, text in self.texts.items()})
        rows = re.findall(r"(?m)^\| `(\S+)`.*?(protected)? \|$", self.done("review", "-since=HEAD", "-format=markdown"))
        self.assertEqual([("prod/net", "protected"), ("dev/net", "")], rows)


class ADoubt(Protecting):
    FUNCTION = block("terraform", block("required_providers", 'aws = { source = "hashicorp/aws", version = "5.68.0" }')) + block(
        "aws_lambda_function.a", 'function_name = "a"', block("lifecycle", "ignore_changes = [last_modified, version]"))

    def test_has_its_reason_and_its_edit(self):
        self.begin(**{"app/main.tf": BACKEND + block("data.aws_ami.a", 'owners = ["a"]')
                      + block("aws_launch_configuration.a", "image_id = data.aws_ami.a.id")})
        self.edit('["a"]', '["b"]', "app/main.tf")
        [part] = self.found["not_compared"]
        self.assertEqual((True, ["aws_launch_configuration.a"]), ("data.aws_ami.a.id" in part["reason"], part["at_stake"]))

    def test_does_not_come_from_an_attribute_that_only_the_provider_sets(self):
        self.begin(**{"app/main.tf": BACKEND + self.FUNCTION})
        self.assertEqual((0, []), (self.edit("last_modified, version", "", "app/main.tf"), self.found["changes"]))


class ItsFinding(Protecting):

    def test_names_the_edit_the_root_what_goes_with_it_and_the_block(self):
        self.begin()
        self.edit(*NEW_RANGE)
        self.assertRegex(unwrapped(self.run_main("review", "-since=HEAD").out),
                         r"aws_vpc.main.cidr_block changes .* \* aws_vpc.main, which .minigraph.hcl:1 protects,"
                         " and 2 more with it")
        self.assertEqual([("protect", "aws_vpc.main")], [(each["rule"], each["address"]) for each in self.found["findings"]])

    def test_is_accepted_by_one_comment_until_more_is_at_stake(self):
        self.begin()
        self.edit(*NEW_RANGE)
        self.paste()
        self.assertEqual(0, self.run_main("review", "-since=HEAD").status)
        self.files({"prod/net/main.tf": self.text("prod/net/main.tf").replace('"v1"', '"v2"')})
        self.assertEqual(2, self.run_main("review", "-since=HEAD").status)

    def test_follows_a_loss_of_data_which_takes_the_same_comment(self):
        self.begin(**{"app/main.tf": NETWORK + block("aws_s3_bucket.a", "bucket = aws_vpc.main.id")})
        self.edit(*NEW_RANGE, "app/main.tf")
        self.assertEqual(["data-loss", "protect"], [each["rule"] for each in self.found["findings"]])
        self.paste()
        self.assertEqual(0, self.run_main("review", "-since=HEAD").status)

    def test_comes_at_once_and_goes_only_after_the_merge(self):
        self.begin('stacks = ["dev/**"]')
        self.files({".minigraph.hcl": block("protect", 'stacks = ["prod/**"]')})
        self.assertEqual([2, 2], [self.edit(*NEW_RANGE), self.edit(*NEW_RANGE, "dev/net/main.tf")])


class AMistakeInTheBlock(Protecting):

    def test_is_an_error_with_its_line(self):
        self.begin()
        for line in ('stack = ["prod"]', 'stacks = "prod"', "resources = [1]", "resources = []", "more_than = -1",
                     'more_than = "many"', 'stacks = ["live/**"]', 'environments = ["live"]', 'resources = ["aws_vpc"]'):
            self.files({".minigraph.hcl": block("protect", line)})
            self.assertRegex(self.refused("review", "-since=HEAD"), rf"line 2:\s+2:\s+{re.escape(line)}")

    def test_is_a_note_if_a_pattern_matches_no_resource(self):
        self.begin('resources = ["aws_vcp.*", "aws_subnet.a[0]", "aws_subnet.a[7]"]')
        self.edit('"web"', '"shop"')
        self.assertEqual([f'"{each}" in the protect block at .minigraph.hcl:1 matches no resource.'
                          for each in ("aws_vcp.*", "aws_subnet.a[7]")], self.found["unused"])
