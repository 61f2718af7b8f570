"""validate finds the same mistakes beside a type that the engine lacks. OpenTofu 1.11.5 refuses each."""
import json

from native import block
from support import unwrapped
from tables import Specs

BASE = (block('variable "names"', "type = list(string)") + block('variable "on"', "type = bool")
        + block('variable "settings"', "type = object({ size = number })")
        + block("locals", 'zones = ["a", "b"]') + block("aws_vpc.base"))


def subnet(*lines):
    return block("aws_subnet.a", *lines)


def dynamic(items, value, *more):
    return subnet(block('dynamic "rule"', f"for_each = {items}", *more, block("content", f"port = {value}")))


class BesideAnotherType(Specs):

    def severities(self, text, **modules):
        self.root(BASE + text, **modules)
        return [each["severity"] for each in json.loads(self.run_main("validate", "-json").out)["diagnostics"]]

    def assert_each(self, severities, *texts):
        self.assertEqual([], [text for text in texts if self.severities(text) != severities])


class WhatFailsWithAnyValues(BesideAnotherType):

    def test_is_an_error_in_an_argument(self):
        self.assert_each(["error"], *(subnet(f"a = {code}") for code in (
            "local.zones[2]", "var.settings.sise", 'join(",")', 'lower(["a"])', '"a" + 1', "var.names.first",
            'var.on ? local.zones : "a"', 'cidrsubnet("10.0.0/8", 8, 1)', '"${local.zones}-a"')))

    def test_is_an_error_in_count_and_for_each(self):
        self.assert_each(["error"], *map(subnet, ("for_each = var.names", 'for_each = "a"', "count = -1", 'count = "many"')))

    def test_is_an_error_in_a_nested_or_dynamic_block(self):
        self.assert_each(["error"], subnet(block("rule", "port = local.zones[5]")), dynamic("var.names", "rule.name"),
                         dynamic("3", "1"), subnet(block('provisioner "local-exec"', "command = upper()")))

    def test_is_an_error_in_any_other_block(self):
        self.assert_each(["error"], block('output "o"', "value = local.zones[2]"), block("locals", "a = length(5)"),
                         block('provider "aws"', "region = local.zones[2]"),
                         block('module "m"', 'source = "acme/m/aws"', "a = local.zones[2]"),
                         block("random_pet.p", "length = local.zones[0]"))

    def test_is_an_error_in_what_a_module_gets(self):
        call = block('module "m"', 'source = "./m"', "size = local.zones")
        self.assertEqual(["error"], self.severities(call, m=block('variable "size"', "type = number")))

    def test_leaves_order_and_graph_as_they_were(self):
        self.root(BASE + subnet("a = upper()"))
        self.assertEqual([0, 0], [self.run_main(each).status for each in ("order", "graph")])


class WhatHasNoProof(BesideAnotherType):

    def test_is_valid_if_it_depends_on_a_schema_or_a_missing_module(self):
        self.assert_each([], subnet("a = aws_vpc.base.any[0].thing + 1"), subnet("for_each = aws_vpc.base.tags"),
                         block('module "m"', 'source = "acme/m/aws"') + subnet("a = module.m.b.c[3]"),
                         subnet(block('provisioner "local-exec"', "when = destroy", "command = self.any")))

    def test_is_valid_if_nothing_evaluates_it(self):
        self.assert_each([], dynamic("[]", "local.zones[2]"), subnet('a = var.on ? local.zones[2] : "a"'),
                         subnet("a = try(local.zones[2], 1)"), block('provider "other"', "a = local.zones[2]"),
                         dynamic("var.names", "it.value.any", "iterator = it"))

    def test_is_valid_if_we_cannot_compute_it(self):
        self.assert_each([], subnet('a = bcrypt("a")'), subnet('a = yamldecode("? a")'))

    def test_a_missing_file_is_a_warning_unless_the_code_expects_that(self):
        self.assert_each(["warning"], subnet('a = file("built.zip")'), subnet('a = jsondecode(file("b.json")).a'))
        self.assert_each([], subnet('a = try(file("b"), "")'), subnet('a = fileexists("b") ? file("b") : ""'))


class WhatALearnerMeets(Specs):

    def test_a_missing_variable_stops_the_plan_before_it_shows_anything(self):
        self.root(block('variable "v"') + block("terraform_data.a") + block("terraform_data.b", "input = var.v"))
        ran = self.run_main("plan")
        self.assertEqual((1, "", True), (ran.status, ran.out, "No value for var.v" in ran.err))

    def test_the_refusal_of_null_resource_names_terraform_data(self):
        self.root(block("null_resource.a"))
        self.assertIn("terraform_data can take the place of null_resource", unwrapped(self.refused("plan")))

    def test_a_plan_in_place_of_an_address_leads_to_the_option(self):
        self.root(block("terraform_data.a"))
        self.done("plan", "-out=tfplan")
        self.assertIn("minigraph order -plan=tfplan", self.refused("order", "tfplan"))
