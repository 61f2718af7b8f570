"""review: what is missing from the order, and what silences it."""
import json
import os
import shutil
from typing import Any

from support import FIXTURES, InStack, main, write

ROLE = 'resource "aws_iam_role" "app" {\n  name = "app"\n}\n'
POLICY = 'resource "aws_iam_role_policy" "app" {\n  role = aws_iam_role.app.name\n}\n'
CLUSTER = 'resource "aws_eks_cluster" "app" {\n  role_arn = aws_iam_role.app.arn\n}\n'


class Reviewed(InStack):
    """A stack in native syntax."""

    def findings(self, text: str, *words: str) -> list[dict[str, Any]]:
        """Return the findings on main.tf with this text."""
        write(self.directory, "main.tf", text)
        ran = self.run_main("review", "-json", *words)
        found: list[dict[str, Any]] = json.loads(ran.out)["findings"]
        self.assertEqual(ran.status, 2 if found else 0, ran.err)
        return found

    def pairs(self, text: str, *words: str) -> list[tuple[str, str]]:
        """Return who waits for whom according to the findings."""
        return [(finding["address"], finding["needs"]) for finding in self.findings(text, *words)]


class TheLessonsFirstTicket(InStack):
    def setUp(self) -> None:
        super().setUp()
        shutil.copy(FIXTURES / "lesson-aws" / "main.tf", self.directory)

    def test_the_attachment_is_named_and_the_line_to_write_makes_it_quiet(self) -> None:
        found = json.loads(self.run_main("review", "-json").out)["findings"]
        self.assertEqual([(item["needs"], item["fix"], item["line"]) for item in found], [(
            "aws_iam_role_policy_attachment.read_releases", "depends_on = [aws_iam_role_policy_attachment.read_releases]", 39)])
        with open(self.path("main.tf"), encoding="utf-8") as file:
            text = file.read()
        write(self.directory, "main.tf", text.replace("  instance_type", f"  {found[0]['fix']}\n  instance_type"))
        self.assertEqual(self.done("review"), "No findings in 6 resources and 1 data source.\n")
        self.done("why", "instance.app", "role_policy_attachment.read_releases")

    def test_people_read_place_danger_and_remedy(self) -> None:
        self.assertEqual(self.run_main("review").out.replace(self.directory + os.sep, ""), (
            "main.tf\n\n"
            "  line 39, warning (hidden-dependency):\n"
            "    aws_instance.app can run before\n      aws_iam_role_policy_attachment.read_releases\n"
            "    The instance would start without the permissions that its user_data may\n      need\n"
            "    -> depends_on = [aws_iam_role_policy_attachment.read_releases]\n\n"
            "1 finding in 6 resources and 1 data source.\n"))


class WhatCannotBeRead(InStack):
    """One part that is faulty or gone does not keep the rest from its review."""

    def test_a_faulty_name(self) -> None:
        self.stack({"aws_iam_role": {"app": {"name": "${app"}}})
        self.assertIn("Unclosed", self.run_main("review").err)

    def test_a_module_that_a_plan_removes_whole(self) -> None:
        group = {"address": "module.web.aws_group.lb", "values": {"id": "g-1"}}
        rule = {"address": "aws_rule.test", "depends_on": [group["address"]]}
        write(self.directory, "main.tf", 'resource "aws_rule" "test" {\n  group = "g-2"\n}')
        write(self.directory, "plan.json", {
            "format_version": "1.2",
            "resource_changes": [
                {"address": group["address"], "change": {"actions": ["delete"], "before": {"id": "g-1"}, "after": None}},
                {"address": rule["address"],
                 "change": {"actions": ["update"], "before": {"group": "g-1"}, "after": {"group": "g-2"}}}],
            "prior_state": {"values": {"root_module": {"resources": [rule], "child_modules": [{"resources": [group]}]}}}})
        ran = self.run_main("review", "-plan=plan.json")
        self.assertIn("module.web.aws_group.lb is destroyed before the update that makes aws_rule.test",
                      " ".join(ran.out.split()))
        results = json.loads(self.run_main("review", "-plan=plan.json", "-format=sarif").out)["runs"][0]["results"]
        (place,), = (result["locations"] for result in results if result["ruleId"] == "removed-too-early")
        self.assertRegex(place["physicalLocation"]["artifactLocation"]["uri"], "plan.json$")  # no other file has it any more


class HiddenDependencies(Reviewed):
    def test_the_line_to_write_is_in_the_syntax_of_the_file(self) -> None:
        self.stack({"aws_iam_role": {"a": {}}, "aws_iam_role_policy": {"a": {"role": "${aws_iam_role.a.name}"}},
                    "aws_eks_cluster": {"a": {"role_arn": "${aws_iam_role.a.arn}"}}})
        found = json.loads(self.run_main("review", "-json").out)["findings"]
        self.assertEqual([item["fix"] for item in found], ['"depends_on": ["aws_iam_role_policy.a"]'])

    def test_two_that_share_an_object_need_an_order(self) -> None:
        self.assertEqual(self.pairs(ROLE + POLICY + CLUSTER), [("aws_eks_cluster.app", "aws_iam_role_policy.app")])

    def test_a_path_either_way_is_one(self) -> None:
        ordered = CLUSTER.replace("}", "  depends_on = [aws_iam_role_policy.app]\n}")
        self.assertEqual(self.pairs(ROLE + POLICY + ordered), [])

    def test_a_role_in_the_environment_is_not_used(self) -> None:
        function = ('resource "aws_lambda_function" "app" {\n  vpc_config {}\n'
                    '  environment {\n    variables = { R = aws_iam_role.app.arn }\n  }\n}\n')
        self.assertEqual(self.pairs(ROLE + POLICY.replace("\n}", '\n  policy = "ec2:*"\n}') + function), [])

    def test_the_line_to_write_keeps_what_is_there(self) -> None:
        other = CLUSTER.replace("}", "  depends_on = [aws_vpc.a]\n}") + 'resource "aws_vpc" "a" {}\n'
        self.assertEqual([item["fix"] for item in self.findings(ROLE + POLICY + other)],
                         ["depends_on = [aws_vpc.a, aws_iam_role_policy.app]"])

    def test_a_module_called_twice_is_named_once(self) -> None:
        os.mkdir(self.path("eks"))
        write(self.path("eks"), "main.tf", ROLE + POLICY + CLUSTER)
        found = self.findings("".join(f'module "{name}" {{\n  source = "./eks"\n}}\n' for name in "ab"))
        self.assertEqual([(item["address"], os.path.relpath(item["file"], self.directory)) for item in found],
                         [("aws_eks_cluster.app", os.path.join("eks", "main.tf"))])

    def test_what_stands_in_a_module_is_needed_as_that_module(self) -> None:
        os.mkdir(self.path("page"))
        write(self.path("page"), "main.tf",
              'variable "api" {}\nresource "aws_api_gateway_integration" "a" {\n  rest_api_id = var.api\n}\n')
        self.assertEqual(self.pairs("""
resource "aws_api_gateway_rest_api" "shop" {}
resource "aws_api_gateway_deployment" "shop" {
  rest_api_id = aws_api_gateway_rest_api.shop.id
}
module "page" {
  source = "./page"
  api    = aws_api_gateway_rest_api.shop.id
}
"""), [("aws_api_gateway_deployment.shop", "module.page")])

    def test_a_line_that_would_make_a_loop_is_not_proposed(self) -> None:
        os.mkdir(self.path("certificate"))
        write(self.path("certificate"), "main.tf", 'variable "of" {}\nresource "aws_acm_certificate" "a" {}\n'
              'output "arn" {\n  value = aws_acm_certificate.a.arn\n}\nresource "aws_acm_certificate_validation" "a" {\n'
              '  certificate_arn = aws_acm_certificate.a.arn\n}\nresource "aws_thing" "a" {\n  of = var.of\n}\n')
        text = ('resource "aws_lb_listener" "a" {\n  certificate = module.c.arn\n}\n'
                'module "c" {\n  source = "./certificate"\n  of = OF\n}\n')
        [free], [looped] = (self.findings(text.replace("OF", value)) for value in ("1", "aws_lb_listener.a.id"))
        self.assertEqual(free["fix"], "depends_on = [module.c]")
        self.assertRegex(looped["fix"], "^No depends_on can stand for the whole module here. Pass a value")

    def test_a_name_spelled_out_becomes_a_reference(self) -> None:
        found = self.findings("""
variable "where" {
  default = "shop"
}
resource "kubernetes_namespace" "shop" {
  metadata {
    name = "shop"
  }
}
resource "helm_release" "till" {
  chart     = "till"
  namespace = var.where
}
""")
        self.assertEqual([item["fix"] for item in found], ["namespace = kubernetes_namespace.shop.metadata[0].name"])

    def test_what_the_stack_makes_cannot_be_looked_up(self) -> None:
        self.assertEqual(self.pairs('resource "aws_vpc" "a" {\n  name = "n"\n}\ndata "aws_vpc" "a" {\n  name = "n"\n}\n'),
                         [("data.aws_vpc.a", "aws_vpc.a")])

    def test_an_api_has_to_be_on_and_the_pause_behind_it_over(self) -> None:
        text = ('resource "google_project_service" "all" {\n'
                '  for_each = toset(["run.googleapis.com"])\n  service = each.value\n}\n'
                'resource "google_cloud_run_service" "a" {\n  name = "a"\n}\n')
        self.assertEqual(self.pairs(text), [("google_cloud_run_service.a", "google_project_service.all")])
        text += 'resource "time_sleep" "on" {\n  create_duration = "30s"\n  depends_on = [google_project_service.all]\n}\n'
        self.assertEqual(self.pairs(text), [("google_cloud_run_service.a", "time_sleep.on")])

    def test_a_manifest_needs_the_chart_that_brings_its_kind(self) -> None:
        self.assertEqual(self.pairs("""
resource "helm_release" "certs" {
  chart = "cert-manager"
}
resource "kubectl_manifest" "issuer" {
  yaml_body = <<-YAML
    apiVersion: cert-manager.io/v1
    kind: ClusterIssuer
  YAML
}
"""), [("kubectl_manifest.issuer", "helm_release.certs")])


class NeverTogether(Reviewed):
    """Blocks that cannot exist at the same time need no order."""

    ROLE = 'resource "aws_iam_role" "app" {\n  count = ONE\n  name = "app"\n}\n'
    USER = 'resource "aws_iam_role_policy" "app" {\n  count = OTHER\n  role = "app"\n}\n'

    def both(self, one: str, other: str) -> bool:
        """Return whether there is a finding for a role with one count and a policy with the other."""
        text = self.ROLE.replace("ONE", one) + self.USER.replace("OTHER", other)
        return bool(self.findings('variable "new" {}\nvariable "kind" {}\n' + text))

    def test_opposite_counts(self) -> None:
        for one, other in (("var.new ? 1 : 0", "var.new ? 0 : 1"), ("var.new ? 1 : 0", "!var.new ? 1 : 0"),
                           ('terraform.workspace == "test" ? 1 : 0', 'terraform.workspace != "test" ? 1 : 0'),
                           ('var.kind == "a" ? 1 : 0', 'var.new && var.kind == "b" ? 1 : 0'),
                           ("length(var.kind) > 0 ? 1 : 0", "length(var.kind) == 0 ? 1 : 0"),
                           ("var.new ? 1 : 0", "(var.new || var.kind) ? 0 : 1")):
            self.assertFalse(self.both(one, other), (one, other))

    def test_counts_that_can_hold_together(self) -> None:
        for one, other in (("var.new ? 1 : 0", "var.new ? 1 : 0"), ("var.new ? 1 : 0", 'var.kind == "a" ? 0 : 1'),
                           ("var.new || var.kind ? 1 : 0", "var.new ? 0 : 1"), ("2", "var.kind")):
            self.assertTrue(self.both(one, other), (one, other))

    def test_a_local_value_and_a_for_each_are_looked_through(self) -> None:
        text = self.ROLE.replace("ONE", "local.on ? 1 : 0") + self.USER.replace(
            "count = OTHER", 'for_each = toset(var.new ? [] : ["a"])')
        self.assertEqual(self.findings(text + 'variable "new" {}\nlocals {\n  on = var.new\n}\n'), [])

    def test_a_local_value_that_needs_itself_ends_the_search(self) -> None:
        text = self.ROLE.replace("ONE", "local.a") + self.USER.replace("OTHER", "local.a ? 1 : 0")
        text += "locals {\n  a = local.b ? 1 : 0\n  b = !local.a\n}\n"
        self.assertIn("loop", [item["rule"] for item in self.findings(text)])

    def test_a_switch_that_the_caller_sets(self) -> None:
        os.mkdir(self.path("app"))
        write(self.path("app"), "main.tf", 'variable "kind" {}\n' + self.ROLE.replace("ONE", "1")
              + self.USER.replace("OTHER", 'var.kind == "none" ? 0 : 1'))
        call = 'module "app" {\n  source = "./app"\n  kind = KIND\n}\n'
        self.assertEqual([len(self.findings(call.replace("KIND", kind))) for kind in ('"none"', '"own"')], [0, 1])


class Elsewhere(Reviewed):
    """Partners that belong to another network, project or account are none."""

    def test_a_route_of_another_network(self) -> None:
        text = """
resource "aws_vpc" "a" {}
resource "aws_vpc" "b" {}
resource "aws_ec2_transit_gateway" "t" {}
resource "aws_ec2_transit_gateway_vpc_attachment" "b" {
  transit_gateway_id = aws_ec2_transit_gateway.t.id
  vpc_id             = aws_vpc.b.id
}
resource "aws_route_table" "r" {
  vpc_id = aws_vpc.NET.id
}
resource "aws_route" "r" {
  route_table_id         = aws_route_table.r.id
  transit_gateway_id     = aws_ec2_transit_gateway.t.id
  destination_cidr_block = aws_vpc.b.cidr_block
}
"""
        self.assertEqual([len(self.findings(text.replace("NET", net))) for net in "ab"], [0, 1])

    def test_an_api_of_another_project(self) -> None:
        text = ('resource "google_project_service" "run" {\n  project = "one"\n  service = "run.googleapis.com"\n}\n'
                'resource "google_cloud_run_service" "a" {\n  project = "PROJECT"\n  name = "a"\n}\n')
        self.assertEqual([len(self.findings(text.replace("PROJECT", name))) for name in ("two", "one")], [0, 1])

    def test_the_hub_of_another_account(self) -> None:
        text = ('provider "aws" {}\nprovider "aws" {\n  alias = "audit"\n}\n'
                'resource "aws_securityhub_account" "a" {\n  provider = aws.audit\n}\n'
                'resource "aws_securityhub_insight" "a" {\n  name = "a"\n}\n')
        self.assertEqual([len(self.findings(each)) for each in (text, text.replace("  provider = aws.audit\n", ""))],
                         [0, 1])


class WhatIsNamed(Reviewed):

    def test_the_elements_of_two_empty_maps_are_not_the_same(self) -> None:
        text = ('variable "new" { default = {} }\nvariable "old" { default = {} }\n'
                'resource "azurerm_managed_disk" "a" {\n  for_each = var.new\n  name = each.value.name\n}\n'
                'resource "azurerm_virtual_machine_data_disk_attachment" "b" {\n'
                '  for_each = var.%s\n  managed_disk_id = each.value.%s\n}\n')
        for collection, member, number in (("old", "name", 0), ("new", "id", 0), ("new", "name", 1)):
            self.assertEqual(number, len(self.findings(text % (collection, member))), (collection, member))
    def test_only_what_makes_a_thing_has_its_name(self) -> None:
        self.assertEqual(self.pairs("""
resource "google_monitoring_monitored_project" "a" {
  name = "shop"
}
resource "google_cloud_run_service" "a" {
  project = "shop"
}
"""), [])

    def test_an_alarm_may_name_what_is_not_there_yet(self) -> None:
        self.assertEqual(self.pairs('resource "aws_lambda_function" "a" {\n  function_name = "a"\n}\n'
                                    'resource "aws_cloudwatch_metric_alarm" "a" {\n  function_name = "a"\n}\n'), [])

    def test_names_that_differ_from_instance_to_instance(self) -> None:
        found = self.findings("""
locals {
  names = ["a", "b"]
}
resource "aws_ecr_repository" "app" {
  for_each = toset(local.names)
  name     = "shop-${each.value}"
}
resource "aws_ecr_repository_policy" "app" {
  for_each   = toset(local.names)
  repository = "shop-${each.key}"
}
resource "aws_ecr_lifecycle_policy" "other" {
  for_each   = toset(["c"])
  repository = "shop-${each.key}"
}
""")
        self.assertEqual([item["fix"] for item in found], ["repository = aws_ecr_repository.app[each.key].name"])

    def test_a_name_in_an_argument_of_its_own(self) -> None:
        found = self.findings('resource "aws_rds_cluster" "a" {\n  cluster_identifier = "shop"\n}\n'
                              'resource "aws_rds_cluster_instance" "a" {\n  cluster_identifier = "shop"\n}\n')
        self.assertEqual([item["fix"] for item in found], ["cluster_identifier = aws_rds_cluster.a.cluster_identifier"])

    def test_a_name_that_two_blocks_have_says_nothing(self) -> None:
        namespaces = "".join(f'resource "kubernetes_namespace" "{name}" {{\n  metadata {{\n    name = "shop"\n  }}\n}}\n'
                             for name in "ab")
        self.assertEqual(self.pairs(namespaces + 'resource "helm_release" "a" {\n  namespace = "shop"\n}\n'), [])

    def test_a_look_up_by_tags_asks_for_them(self) -> None:
        text = ('data "aws_vpc" "a" {\n  tags = { Name = "other" }\n  name = "c"\n}\n'
                'resource "aws_vpc" "b" {\n  tags = { Name = "b" }\n  name = "c"\n}\n')
        self.assertEqual(self.pairs(text), [])

    def test_an_account_of_another_project_is_another_one(self) -> None:
        text = ('provider "google" {{\n  project = "test"\n}}\n'
                'resource "google_service_account" "a" {{\n  account_id = "bot"\n}}\n'
                'resource "google_project_iam_member" "a" {{\n  member = "serviceAccount:bot@{}.iam.gserviceaccount.com"\n}}\n')
        self.assertEqual([1, 0], [len(self.findings(text.format(project))) for project in ("test", "prod")])

    def test_no_depends_on_is_proposed_for_a_module_that_cannot_take_it(self) -> None:
        """It is refused beside a provider, and would hide what a count has to know during the plan."""
        os.makedirs(self.path("app/in"))
        write(self.path("app"), "main.tf", 'resource "kubernetes_secret" "a" {\n  metadata {\n    namespace = "shop"\n  }\n}\n'
              'module "in" {\n  source = "./in"\n}\n')
        read = 'data "aws_vpc" "a" {}\nlocals {\n  size = data.aws_vpc.a.x\n}\nresource "x_y" "a" {\n  %s = local.size\n}\n'
        for inside, can_wait in (("", True), (read % "size", True), (read % "count", False),
                                 ('provider "kubernetes" {}\n', False)):
            write(self.path("app/in"), "main.tf", inside)
            [found] = self.findings(
                'module "app" {\n  source = "./app"\n}\nresource "kubernetes_namespace" "a" {\n'
                '  metadata {\n    name = "shop"\n  }\n}\n', "-all")
            self.assertEqual(can_wait, "depends_on = " in found["fix"], inside)

    def test_what_a_block_names_that_is_switched_off_does_not_count(self) -> None:
        text = ('resource "aws_s3_bucket" "a" {{\n  bucket = "logs"\n}}\n'
                'resource "aws_lb" "a" {{\n  access_logs {{\n    bucket  = "logs"\n    enabled = {}\n  }}\n}}\n')
        self.assertEqual([1, 0], [len(self.findings(text.format(enabled))) for enabled in ("true", "false")])

    def test_two_calls_of_one_module_do_not_wait_for_each_other(self) -> None:
        os.mkdir(self.path("db"))
        write(self.path("db"), "main.tf", """
resource "aws_db_parameter_group" "a" {
  name = "slow"
}
resource "aws_db_instance" "a" {
  parameter_group_name = "slow"
}
""")
        found = self.findings("".join(f'module "{name}" {{\n  source = "./db"\n}}\n' for name in "ab"))
        self.assertEqual([(item["address"], item["fix"]) for item in found],
                         [("aws_db_instance.a", "parameter_group_name = aws_db_parameter_group.a.name")])

    def test_lines_that_close_a_loop_together_are_not_proposed(self) -> None:
        for name, other in ("ab", "ba"):
            os.mkdir(self.path(name))
            write(self.path(name), "main.tf", f'resource "aws_sqs_queue" "q" {{\n  name = "{name}"\n}}\n'
                  f'resource "aws_thing" "t" {{\n  queue_name = "{other}"\n}}\n')
        found = self.findings("".join(f'module "{name}" {{\n  source = "./{name}"\n}}\n' for name in "ab"))
        self.assertEqual(2 * ["No depends_on can stand for the whole module here"],
                         [each["fix"].partition(". ")[0] for each in found])

    def test_no_module_is_told_to_wait_for_what_needs_something_in_it(self) -> None:
        os.mkdir(self.path("m"))
        write(self.path("m"), "main.tf", 'resource "aws_iam_role" "r" {\n  name = "job"\n}\n'
              'resource "aws_thing" "t" {\n  queue_name = "q"\n}\n')
        found = self.findings('module "m" {\n  source = "./m"\n}\n'
                              'resource "aws_sqs_queue" "q" {\n  for_each = toset(["job"])\n  name = "q"\n'
                              '  role = each.key\n}\n')
        self.assertEqual(2, len(found))
        self.assertEqual([], [each["fix"] for each in found if each["fix"].startswith("depends_on")])

    def test_a_log_group_that_the_service_would_make_itself(self) -> None:
        self.assertEqual(self.pairs("""
variable "name" {}
resource "aws_cloudwatch_log_group" "logs" {
  name = "/aws/lambda/${var.name}"
}
resource "aws_lambda_function" "app" {
  function_name = var.name
}
"""), [("aws_lambda_function.app", "aws_cloudwatch_log_group.logs")])

    def test_a_file_that_a_command_names(self) -> None:
        self.assertEqual(self.pairs("""
resource "local_file" "access" {
  filename = "${path.module}/kubeconfig"
  content  = "x"
}
resource "null_resource" "apply" {
  provisioner "local-exec" {
    command = "kubectl --kubeconfig ${path.module}/kubeconfig apply -f all.yaml"
  }
}
"""), [("null_resource.apply", "local_file.access")])


class FewerAndBetter(Reviewed):
    ROLE = 'resource "aws_iam_role" "r" { name = "app" }\n'
    USER = 'resource "aws_iam_role_policy" "%s" {\n  role = "app"\n  depends_on = [%s]\n}\n'

    def test_advice_that_other_advice_implies_is_left_out(self) -> None:
        self.assertEqual([("aws_iam_role_policy.a", "aws_iam_role.r")],
                         self.pairs(self.ROLE + self.USER % ("a", "") + self.USER % ("b", "aws_iam_role_policy.a")))

    def test_a_head_start_of_minutes_is_no_warning(self) -> None:
        text = self.ROLE + self.USER % ("a", "time_sleep.t") + 'resource "time_sleep" "t" { create_duration = "%s" }'
        self.assertEqual([1, 0], [len(self.pairs(text % duration)) for duration in ("5s", "5m")])

    def test_a_reference_is_no_hard_coded_name(self) -> None:
        self.assertEqual([], self.pairs(self.ROLE + 'resource "aws_x_y" "z" { name = "app" }\n'
                                        'resource "aws_iam_role_policy" "a" { role = aws_x_y.z.name }'))

    def test_names_are_compared_as_values(self) -> None:
        self.assertEqual([("aws_iam_policy_attachment.a", "aws_iam_role.r")], self.pairs(
            self.ROLE + 'resource "aws_iam_policy_attachment" "a" { roles = split(",", lower("WEB,APP")) }'))


class ApisOfGoogle(Reviewed):
    SERVICE = 'resource "google_project_service" "all" {\n  service = "API.googleapis.com"\n}\n'

    def test_the_api_is_the_one_that_is_named(self) -> None:
        text = self.SERVICE.replace("service =", 'count = contains(["run.googleapis.com"], var.x) ? 1 : 0\n  service =')
        text += 'variable "x" {}\nresource "google_cloud_run_service" "a" {\n  name = "a"\n}\n'
        self.assertEqual([len(self.findings(text.replace("API", api))) for api in ("orgpolicy", "run")], [0, 1])

    def test_names_of_apis_may_come_from_for_each(self) -> None:
        text = ('resource "google_project_service" "all" {\n  for_each = toset(["run"])\n'
                '  service = "${each.key}.googleapis.com"\n}\n'
                'resource "google_cloud_run_service" "a" {\n  name = "a"\n}\n')
        self.assertEqual(self.pairs(text), [("google_cloud_run_service.a", "google_project_service.all")])

    def test_who_looks_something_up_has_the_api_on(self) -> None:
        text = (self.SERVICE.replace("API", "compute") + 'data "google_compute_network" "a" {\n  name = "a"\n}\n'
                'resource "google_compute_firewall" "a" {\n  network = data.google_compute_network.a.name\n}\n')
        self.assertEqual(self.pairs(text), [])

    def test_the_account_of_an_api_comes_with_it(self) -> None:
        text = self.SERVICE.replace("API", "aiplatform") + (
            'resource "google_project_iam_member" "agent" {\n  role = "roles/compute.networkUser"\n'
            '  member = "serviceAccount:service-1@gcp-sa-aiplatform.iam.gserviceaccount.com"\n}\n')
        self.assertEqual(self.pairs(text), [("google_project_iam_member.agent", "google_project_service.all")])

    def test_a_custom_role_belongs_to_another_api_than_its_members(self) -> None:
        role = 'resource "google_project_iam_custom_role" "a" {\n  role_id = "a"\n}\n'
        self.assertEqual([len(self.findings(self.SERVICE.replace("API", api) + role, "-all"))
                          for api in ("cloudresourcemanager", "iam")], [0, 1])


class WhatTheServiceDoesByItself(Reviewed):
    def test_the_provider_tries_again_while_a_role_may_not_do_its_work(self) -> None:
        function = 'resource "aws_lambda_function" "app" {\n  role = aws_iam_role.app.arn\n  vpc_config {}\n}\n'
        self.assertEqual([self.pairs(ROLE + POLICY + function, *words) for words in ((), ("-all",))],
                         [[], [("aws_lambda_function.app", "aws_iam_role_policy.app")]])

    def test_nodes_get_ready_through_some_add_ons(self) -> None:
        text = """
resource "aws_eks_cluster" "a" {}
resource "aws_eks_node_group" "a" {
  cluster_name = aws_eks_cluster.a.name
}
resource "aws_eks_addon" "a" {
  cluster_name = aws_eks_cluster.a.name
  addon_name   = "NAME"
}
"""
        self.assertEqual([len(self.findings(text.replace("NAME", name))) for name in ("vpc-cni", "coredns")], [0, 1])

    def test_a_host_name_needs_the_record_of_its_own_name(self) -> None:
        text = """
resource "azurerm_linux_web_app" "app" {}
resource "azurerm_dns_cname_record" "r" {
  name   = "NAME"
  record = azurerm_linux_web_app.app.default_hostname
}
resource "azurerm_app_service_custom_hostname_binding" "www" {
  hostname         = "www.shop.example"
  app_service_name = azurerm_linux_web_app.app.name
}
"""
        names = ("www", "asuid.www", "@", "mail", "asuid.mail")
        self.assertEqual([len(self.findings(text.replace("NAME", name), "-all")) for name in names], [1, 1, 1, 0, 0])

    def test_a_private_gateway_needs_no_way_out(self) -> None:
        text = """
resource "aws_vpc" "v" {}
resource "aws_subnet" "s" {
  vpc_id = aws_vpc.v.id
}
resource "aws_internet_gateway" "i" {
  vpc_id = aws_vpc.v.id
}
resource "aws_nat_gateway" "n" {
  subnet_id         = aws_subnet.s.id
  connectivity_type = "TYPE"
}
"""
        self.assertEqual([len(self.pairs(text.replace("TYPE", kind))) for kind in ("public", "private")], [1, 0])

    def test_storage_that_is_open_needs_no_endpoint(self) -> None:
        text = """
resource "azurerm_storage_account" "a" {
  public_network_access_enabled = OPEN
}
resource "azurerm_private_endpoint" "a" {
  target = azurerm_storage_account.a.id
}
resource "azurerm_storage_container" "a" {
  storage_account_name = azurerm_storage_account.a.name
}
"""
        self.assertEqual([len(self.findings(text.replace("OPEN", is_open))) for is_open in ("true", "false")], [0, 1])

    def test_a_service_starts_with_its_secret(self) -> None:
        self.assertEqual(self.pairs("""
resource "google_secret_manager_secret" "db" {
  secret_id = "db"
}
resource "google_secret_manager_secret_version" "db" {
  secret = google_secret_manager_secret.db.id
}
resource "google_cloud_run_v2_service" "api" {
  secret = google_secret_manager_secret.db.secret_id
}
"""), [("google_cloud_run_v2_service.api", "google_secret_manager_secret_version.db")])


class AlikeFindings(Reviewed):
    def test_they_are_one_with_every_line(self) -> None:
        clusters = "".join(CLUSTER.replace('"app"', f'"c{number}"') for number in range(7))
        self.assertEqual([item["line"] for item in self.findings(ROLE + POLICY + clusters)], [*range(7, 28, 3)])
        self.assertEqual(self.run_main("review").out.replace(self.directory + os.sep, ""), (
            "main.tf\n\n"
            "  7 places, warning (hidden-dependency):\n"
            "    7 eks clusters can run before aws_iam_role_policy.app\n"
            "    Without these permissions, no node can join the cluster, and a destroy\n      leaves network interfaces behind\n"
            + "".join(f"      main.tf:{7 + 3 * number:<2} aws_eks_cluster.c{number}\n" for number in range(7)) +
            "    -> depends_on = [aws_iam_role_policy.app]\n\n"
            "1 finding in 9 resources.\n"))


    def test_modules_are_called_modules(self) -> None:
        for name, text in (("ns", 'resource "kubernetes_namespace" "a" {\n  metadata {\n    name = "shop"\n  }\n}\n'),
                           ("app", 'resource "kubernetes_secret" "a" {\n  metadata {\n    namespace = "shop"\n  }\n}\n')):
            os.mkdir(self.path(name))
            write(self.path(name), "main.tf", text)
        write(self.directory, "main.tf", "".join(f'module "{name}" {{\n  source = "./{name.rstrip("12")}"\n}}\n'
                                                 for name in ("ns", "app1", "app2")))
        self.assertIn("2 modules can run before module.ns.kubernetes_namespace.a", self.run_main("review").out)


class Remarks(Reviewed):
    """Ordinary stacks have some of these, so only -all shows them."""

    def test_depends_on_that_another_path_implies(self) -> None:
        text = ('resource "aws_vpc" "a" {}\nresource "aws_subnet" "a" {\n  vpc_id = aws_vpc.a.id\n}\n'
                'resource "aws_db_instance" "a" {\n  subnet = aws_subnet.a.id\n  depends_on = [aws_vpc.a]\n}\n')
        self.assertEqual(self.findings(text), [])
        found = self.findings(text, "-all")
        self.assertEqual([item["rule"] for item in found], ["redundant-depends-on"])
        self.assertIn("aws_db_instance.a -> aws_subnet.a -> aws_vpc.a", found[0]["message"])

    def test_one_output_of_a_module_is_not_all_of_it(self) -> None:
        os.mkdir(self.path("net"))
        write(self.path("net"), "main.tf", 'resource "aws_vpc" "a" {}\noutput "id" {\n  value = aws_vpc.a.id\n}\n')
        self.assertEqual(self.findings('module "net" {\n  source = "./net"\n}\n'
                                       'resource "aws_subnet" "a" {\n  vpc_id = module.net.id\n'
                                       "  depends_on = [module.net]\n}\n", "-all"), [])

    def test_depends_on_that_delays_a_read(self) -> None:
        found = self.findings('resource "aws_vpc" "a" {}\ndata "aws_ami" "a" {\n  depends_on = [aws_vpc.a]\n}\n'
                              'resource "aws_instance" "a" {\n  ami = data.aws_ami.a.id\n}\n', "-all")
        self.assertEqual([(item["rule"], "which values aws_instance.a will get" in item["message"]) for item in found],
                         [("delayed-read", True)])


class Silence(Reviewed):
    def test_a_comment_on_the_line_of_the_block_or_above_it(self) -> None:
        above = "# minigraph:ignore made by hand before\n" + CLUSTER
        beside = CLUSTER.replace("{", "{ # minigraph:ignore made by hand before", 1)
        self.assertEqual([self.pairs(ROLE + POLICY + text) for text in (above, beside)], [[], []])

    def test_a_property_in_json(self) -> None:
        self.stack({"aws_iam_role": {"a": {}}, "aws_iam_role_policy": {"a": {"role": "${aws_iam_role.a.name}"}},
                    "aws_eks_cluster": {
                        "a": {"//": "minigraph:ignore made by hand before", "role_arn": "${aws_iam_role.a.arn}"}}})
        self.assertEqual(self.done("review"), "No findings in 3 resources.\n")

    def test_one_that_silences_nothing_is_a_finding(self) -> None:
        self.assertEqual([(item["rule"], item["line"]) for item in self.findings("# minigraph:ignore old\n" + ROLE)],
                         [("unused-ignore", 1)])


class ForMachines(Reviewed):
    def test_a_loop_is_an_error_and_comes_first(self) -> None:
        loop = 'resource "aws_a" "a" {\n  b = aws_a.b.id\n}\nresource "aws_a" "b" {\n  a = aws_a.a.id\n}\n'
        self.assertEqual([item["rule"] for item in self.findings(ROLE + POLICY + CLUSTER + loop)], ["loop", "hidden-dependency"])

    def test_sarif_places_each_finding(self) -> None:
        write(self.directory, "main.tf", ROLE + POLICY + CLUSTER)
        run = json.loads(self.run_main("review", "-format=sarif").out)["runs"][0]
        place = run["results"][0]["locations"][0]["physicalLocation"]
        self.assertEqual((run["results"][0]["ruleId"], place["region"], place["artifactLocation"]["uri"][-7:]),
                         ("hidden-dependency", {"startLine": 7, "startColumn": 1, "endLine": 7, "endColumn": 35}, "main.tf"))

    def test_a_file_that_cannot_be_read_is_an_error(self) -> None:
        write(self.directory, "broken.tf", "resource {")
        self.assertEqual(self.run_main("review").status, 1)

    def test_every_pattern_of_the_table_is_one(self) -> None:
        for row in main.HIDDEN:
            for pattern in row[1:9]:
                self.assertTrue(main.re.compile(str(pattern)), row.wrong)


class ManyDirectories(Reviewed):
    """As pre-commit calls it: with the files that changed."""

    def setUp(self) -> None:
        super().setUp()
        for name in ("good", "bad"):
            os.mkdir(self.path(name))
        write(self.path("good"), "main.tf", ROLE + POLICY)
        write(self.path("good"), "more.tf", 'resource "aws_vpc" "a" {}\n')
        write(self.path("bad"), "main.tf", ROLE + POLICY + CLUSTER)

    def test_a_file_stands_for_its_directory(self) -> None:
        ran = self.run_main("review", "good/main.tf", "good/more.tf", "bad/main.tf")
        self.assertEqual((ran.status, ran.out.splitlines()[-1]), (2, "1 finding in 6 resources."))

    def test_validate_takes_them_too(self) -> None:
        self.assertEqual(self.done("validate", "good/main.tf", "bad").partition(":\n")[0],
                         "Success! All 2 configurations are valid.\n"
                         "Not checked: the arguments of 4 resource types (no provider schemas)")
        write(self.path("bad"), "more.tf", 'resource "aws_vpc" "b" {\n  x = aws_vpc.c.id\n}\n')
        self.assertIn(f"on {self.path('bad')}{os.sep}more.tf line 2", self.refused("validate", "good", "bad"))

    def test_an_error_names_its_file_as_it_is_seen_from_outside(self) -> None:
        write(self.path("bad"), "more.tf", "resource {")
        self.assertIn(f"on {self.path('bad')}{os.sep}more.tf line 1", self.run_main("review", "good", "bad").err)

    def test_a_module_speaks_for_itself_whoever_calls_it(self) -> None:
        write(self.path("good"), "main.tf", 'module "x" {\n  source = "../bad"\n}\n')
        found = json.loads(self.run_main("review", "-json", "good", "bad").out)["findings"]
        self.assertEqual([item["address"] for item in found], ["aws_eks_cluster.app"])

    def test_what_is_not_there_is_refused(self) -> None:
        self.assertIn("nowhere does not exist", self.refused("review", "nowhere"))
