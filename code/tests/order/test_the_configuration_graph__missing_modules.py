"""Modules whose files are not here: what is known of them, what is only likely, and what nobody can know before init."""
import json
import os

from native import Stacks
from support import write

CLUSTER = """
module "cluster" {
  source = "example/cluster/cloud"
  role   = module.access.role
  net    = cloud_network.main.id
}

module "access" {
  source = "example/access/cloud"
  issuer = module.cluster.issuer
}

module "app" {
  source  = "example/app/cloud"
  cluster = module.cluster.name
}

resource "cloud_network" "main" {}
resource "cloud_lamp" "other" {}
"""
BETWEEN = """
module "cluster" {
  source = "example/cluster/cloud"
  role   = cloud_role.driver.id
}
resource "cloud_role" "driver" {
  trust = module.cluster.issuer
}
resource "cloud_network" "main" {}
resource "cloud_lamp" "lit" {
  by = module.cluster.name
}
"""


class TwoThatReferToEachOther(Stacks):
    """They are no loop, and not independent either."""

    def setUp(self) -> None:
        super().setUp()
        self.root(CLUSTER)

    def test_why_names_both_arguments_and_answers_that_it_cannot_know(self) -> None:
        for first, second in (("module.cluster", "module.access"), ("module.access", "module.cluster")):
            ran = self.run_main("why", first, second)
            self.assertEqual(ran.status, 2)
            self.assertTrue(ran.out.startswith("They refer to each other:\n"), ran.out)
            self.assertIn("module.cluster\n  | role uses .role (main.tf:4)\nmodule.access", ran.out)
            self.assertIn("module.access\n  | issuer uses .issuer (main.tf:10)\nmodule.cluster", ran.out)
            self.assertIn('Run "terraform init" to see which part waits', " ".join(ran.out.split()))

    def test_why_lists_what_one_refers_to(self) -> None:
        _, above, below, *_ = self.done("why", "module.cluster").split("\n\n")
        self.assertRegex(above, r"(?s)Needs .*module.access +role uses .role")
        self.assertRegex(below, r"(?s)Needed by .*module.access +issuer uses .issuer")

    def test_why_says_which_modules_would_complete_its_answer(self) -> None:
        self.assertRegex(" ".join(self.done("why", "cloud_network.main").split()),
                         r'as far as is known:.* missing: module.access, module.app, module.cluster\. .*"terraform get"')
        self.assertNotIn("missing", self.done("why", "cloud_lamp.other"))

    def test_order_has_them_in_one_place(self) -> None:
        self.assertEqual(self.done("order").split("\n")[:4], [
            "wave 1: cloud_lamp.other, cloud_network.main", "wave 2: module.access <-> module.cluster", "wave 3: module.app",
            "critical path (3 steps): cloud_network.main -> module.access <-> module.cluster -> module.app"])
        found = json.loads(self.done("order", "-json"))
        pair = ["module.access", "module.cluster"]
        self.assertEqual((found["waves"][1], found["refer_to_each_other"]), (pair, [pair]))

    def test_pictures_have_both_arrows_and_a_reduced_rest(self) -> None:
        drawn = self.done("graph")
        for arrow in ('"module.cluster" -> "module.access"', '"module.access" -> "module.cluster"'):
            self.assertIn(arrow, drawn)
        self.assertRegex(self.done("graph", "-format=svg"), r'(?s)data-link="(\d) (\d)".*data-link="\2 \1"')

    def test_validate_and_review_find_nothing_wrong(self) -> None:
        self.assertIn("Success!", self.done("validate"))
        self.assertIn("No findings", self.done("review"))


class AResourceBetween(Stacks):
    def test_it_is_treated_alike(self) -> None:
        self.root(BETWEEN)
        self.assertEqual(self.run_main("why", "module.cluster", "cloud_role.driver").status, 2)
        self.assertIn("wave 1: cloud_network.main, cloud_role.driver <-> module.cluster\nwave 2: cloud_lamp.lit\n",
                      self.done("order"))

    def test_a_path_around_the_module_is_certain(self) -> None:
        self.root(BETWEEN + 'resource "cloud_lamp" "two" {\n  on = cloud_lamp.lit.id\n}\n')
        self.assertEqual(self.run_main("why", "cloud_lamp.two", "cloud_lamp.lit").status, 0)


class AnOrderThroughOne(Stacks):
    """Whether what a module gives depends on what it gets, only its files tell."""

    def setUp(self) -> None:
        super().setUp()
        self.root(CLUSTER + 'resource "cloud_lamp" "app" {\n  at = module.app.address\n}\n')

    def test_it_is_told_as_likely(self) -> None:
        ran = self.run_main("why", "cloud_lamp.app", "module.cluster")
        self.assertEqual((ran.status, ran.out.split("\n")[0]), (2, "Likely, but not certain:"))
        self.assertIn("Only the files of module.app can confirm it.", ran.out)

    def test_what_all_in_it_waits_for_is_certain(self) -> None:
        self.root('module "app" {\n  source = "example/app/cloud"\n  depends_on = [cloud_lamp.a]\n}\n'
                   'resource "cloud_lamp" "a" {}\nresource "cloud_lamp" "b" {\n  at = module.app.address\n}\n')
        self.assertEqual(self.run_main("why", "cloud_lamp.b", "cloud_lamp.a").status, 0)

    def test_a_loop_through_what_all_in_it_waits_for_is_one(self) -> None:
        self.root('module "app" {\n  source = "example/app/cloud"\n  depends_on = [cloud_lamp.a]\n}\n'
                   'resource "cloud_lamp" "a" {\n  at = module.app.address\n}\n')
        self.assertIn("Error: Cycle", self.refused("validate"))

    def test_one_may_use_a_provider_that_another_one_sets_up(self) -> None:
        self.root(CLUSTER + 'provider "charts" {\n  host = module.cluster.address\n}\n'
                             'module "charts" {\n  source = "git::https://example.com/charts.git"\n}\n')
        ran = self.run_main("why", "module.charts", "module.cluster")
        self.assertEqual(ran.status, 2)
        self.assertIn("its resources may use this provider", ran.out)

    def test_one_of_a_registry_uses_the_provider_that_its_source_names(self) -> None:
        self.root(CLUSTER + 'provider "charts" {\n  host = module.cluster.address\n}\n'
                             'module "bucket" {\n  source = "example/bucket/cloud"\n}\n')
        self.assertEqual(self.run_main("why", "module.bucket", "module.cluster").status, 1)

    def test_what_is_inside_one_cannot_be_asked_for(self) -> None:
        ran = self.run_main("why", "module.cluster.cloud_node.a", "cloud_network.main")
        self.assertEqual(ran.status, 2)
        self.assertIn("Error: The files of module.cluster are not downloaded", ran.err)

    def test_no_entry_for_one_is_called_redundant(self) -> None:
        self.root('module "m" {\n  source = "example/m/cloud"\n}\nresource "cloud_lamp" "a" {\n  at = module.m.x\n}\n'
                  'resource "cloud_lamp" "b" {\n  a = cloud_lamp.a.id\n  depends_on = [module.m]\n}\n')
        self.assertEqual("No findings in 2 resources; 1 module not downloaded.\n", self.done("review", "-all"))

    def test_no_redundant_entry_is_claimed_through_one(self) -> None:
        self.root('module "m" {\n  source = "example/m/cloud"\n  a = cloud_lamp.a.id\n}\nresource "cloud_lamp" "a" {}\n'
                   'resource "cloud_lamp" "b" {\n  m = module.m.x\n  depends_on = [cloud_lamp.a]\n}\n')
        self.assertIn("No findings", self.done("review", "-all"))


class ALoopThroughSomeoneElsesModule(Stacks):
    """The reader is told where to cut it, in files of their own."""

    def test_a_knot_is_one_error(self) -> None:
        self.root('module "m" {\n  source = "example/m/cloud"\n  key = cloud_key.k.id\n}\n'
                   'resource "cloud_key" "k" {\n  for = module.m.id\n}\n')
        os.makedirs(self.path(".terraform/modules/m"))
        write(self.path(".terraform/modules"), "modules.json", {"Modules": [
            {"Key": "m", "Source": "registry.terraform.io/example/m/cloud", "Dir": ".terraform/modules/m"}]})
        write(self.path(".terraform/modules/m"), "main.tf",
              'variable "key" {}\nresource "cloud_log" "l" {\n  key = var.key\n}\nresource "cloud_node" "n" {\n'
              '  depends_on = [cloud_log.l]\n}\nresource "cloud_door" "d" {\n  on = cloud_node.n.id\n}\n'
              'output "id" {\n  value = cloud_node.n.id\n  depends_on = [cloud_door.d]\n}\n')
        error = " ".join(self.refused("validate").split())
        self.assertEqual(error.count("Error: Cycle"), 1)
        self.assertIn("hard-code the current value at main.tf:6 or main.tf:3", error)


QUEUE = 'resource "aws_sqs_queue" "jobs" {\n  name = "jobs"\n}\n'
WORKER = 'module "worker" {\n  source = "example/worker/aws"\n  queue = aws_sqs_queue.jobs.arn\n}\n'


class ItsPlaceInAForecast(Stacks):

    def waves(self):
        return json.loads(self.done("order", "-json", "-replace=aws_sqs_queue.jobs"))["waves"]

    def why(self, first, second):
        ran = self.run_main("why", first, second, "-json", "-replace=aws_sqs_queue.jobs")
        return ran.status, json.loads(ran.out)["answer"]

    def test_it_changes_after_the_value_that_it_takes(self):
        self.root(QUEUE + WORKER)
        self.assertEqual([["aws_sqs_queue.jobs (destroy)"], ["aws_sqs_queue.jobs"], ["module.worker"]], self.waves())
        self.assertEqual((0, "waits"), self.why("module.worker", "aws_sqs_queue.jobs"))

    def test_an_order_through_it_is_only_likely(self):
        self.root(QUEUE + WORKER + 'resource "aws_vpc" "after" {\n  tags = { a = module.worker.name }\n}\n')
        ran = self.run_main("why", "aws_vpc.after", "aws_sqs_queue.jobs", "-json",
                            "-replace=aws_sqs_queue.jobs", "-replace=aws_vpc.after")
        self.assertEqual((2, "likely"), (ran.status, json.loads(ran.out)["answer"]))

    def test_a_reference_back_to_it_makes_no_cycle_but_a_note(self):
        self.root(QUEUE.replace('"jobs"\n', '"jobs"\n  tags = { a = module.worker.name }\n') + WORKER)
        ran = self.run_main("order", "-replace=aws_sqs_queue.jobs")
        self.assertEqual(0, ran.status)
        self.assertIn("The order around module.worker is not known", ran.out + ran.err)
        self.assertEqual(["module.worker"], self.waves()[-1])

    def test_two_that_refer_to_each_other_are_not_said_to_run_at_the_same_time(self):
        other = WORKER.replace('"worker"', '"other"').replace("queue =", "peer = module.worker.name\n  queue =")
        self.root(QUEUE + other + WORKER.replace("queue =", "peer = module.other.name\n  queue ="))
        self.assertEqual(["module.other", "module.worker"], self.waves()[-1])
        self.assertEqual((2, "not known"), self.why("module.worker", "module.other"))
