"""Where OpenTofu and Terraform differ, and what their logs and providers really do."""
import json
import unittest

from native import Stacks
from support import planned_change

import main
from main import RealPlan, Recorded, Tool

TOFU, TERRAFORM = Tool("OpenTofu", (1, 11, 5)), Tool("Terraform", (1, 15, 5))
PAIR = 'resource "x_y" "a" {}\nresource "x_y" "b" { v = x_y.a.id }\n'


def planned(text, changes, tool, objects=None, **more):
    """Return the steps of a plan and its configuration. The module ./m holds PAIR."""
    texts = {"": {"main.tf": text}, "m": {"main.tf": PAIR}}
    plan = main.understood(RealPlan(changes, objects=objects or {}, files=texts, tool=tool, **more))
    config = main.planned_configuration(main.load_config("", texts), tool)
    return main.real_graph(plan, config), config


def waits(*given, **more):
    graph = planned(*given, **more)[0]
    return main.contract(graph.deps, graph.steps)


class APlanKnowsItsTool(unittest.TestCase):

    def test_opentofu_runs_the_instances_of_a_module_apart(self):
        changes = [planned_change(f"module.m[{key}].x_y.{name}", "create") for key in (0, 1) for name in "ab"]
        found = [waits('module "m" {\n source = "./m"\n count = 2\n}', changes, tool)["module.m[0].x_y.b"]
                 for tool in (TOFU, TERRAFORM)]
        self.assertEqual([{"module.m[0].x_y.a"}, {"module.m[0].x_y.a", "module.m[1].x_y.a"}], found)

    def test_only_terraform_orders_forgetting(self):
        changes, objects = [planned_change("x_y.a", "delete"), planned_change("x_y.b", "forget")], {"x_y.b": Recorded(("x_y.a",))}
        self.assertEqual([set(), {"x_y.b (forget)"}],
                         [waits("", changes, tool, objects)["x_y.a (destroy)"] for tool in (TOFU, TERRAFORM)])

    def test_an_action_is_a_step_before_or_after_its_trigger(self):
        runs = [main.Invocation((0, 0), f"action.x_y.{name}", "x_y.a", name == "first") for name in ("first", "last")]
        self.assertEqual([["action.x_y.first"], ["x_y.a"], ["action.x_y.last"]],
                         main.waves(waits(PAIR, [planned_change("x_y.a", "create")], TERRAFORM, invocations=runs)))

    def test_an_action_that_we_do_not_know_is_not_taken_for_another(self):
        graph = planned(PAIR, [planned_change("x_y.a", TERRAFORM.action_of(10))], TERRAFORM)[0]
        self.assertEqual(["x_y.a (unknown action)"], [*graph.steps])
        self.assertIn("does not know the action of x_y.a (number 10)", graph.notes[0])

    def test_a_loop_of_the_real_tool_stays_with_the_reason_for_each_edge(self):
        changes = [planned_change(f"x_y.{name}", "delete, create") for name in "ab"]
        objects = {"x_y.a": Recorded(("x_y.b",)), "x_y.b": Recorded(("x_y.a",))}
        loop, = main.step_loops(main.RealPlan(changes, objects=objects), *planned(PAIR, changes, TOFU, objects), None)
        self.assertIn("x_y.b needs x_y.a (main.tf:2)", loop.detail)
        self.assertIn("the state records that x_y.a needs x_y.b", loop.detail)


class TheLogIsBelieved(Stacks):

    def report(self, *lines, words=()):
        self.files({"main.tf": PAIR, "log": "\n".join(lines)})
        ran = self.run_main("timings", *words, "log")
        return ran.out + ran.err

    def test_a_wait_that_it_contradicts_is_dropped(self):
        found = json.loads(self.report("x_y.a: Creating...", "x_y.b: Creating...", "x_y.a: Creation complete after 5s",
                                       "x_y.b: Creation complete after 6s", words=["-json"]))
        self.assertEqual(6, found["workers"]["10"])

    def test_a_gap_between_steps_is_no_lack_of_workers(self):
        def is_lacking(second, start):
            return "Parallelism was too low" in self.report(
                "10:00:00 x_y.a: Creating...", "10:00:05 x_y.a: Creation complete after 5s",
                f"10:00:{start:02} {second}: Creating...", f"10:00:{start + 5} {second}: Creation complete after 5s")
        self.assertFalse(is_lacking("x_y.b", 20))
        self.files({"apart.tf": 'resource "x_y" "c" {}'})
        self.assertFalse(is_lacking("x_y.c", 20), "every worker was free for 15 seconds")
        self.assertTrue(is_lacking("x_y.c", 5), "this one needs no other, and could have run beside it")

    def test_the_error_of_a_destroy_finds_its_step_by_the_id(self):
        self.assertIn("Failed: x_y.b (destroy): deleting (n-1)", self.report(
            "x_y.a: Destroying... [id=n]", "x_y.b: Destroying... [id=n-1]", "Error: deleting (n-1)", "Error: deleting (n)"))

    def test_a_failed_run_of_terragrunt_leads_with_the_failure(self):
        said = [("net", "x_y.a: Creating...\nx_y.a: Creation complete after 1s"), ("db", "x_y.a: Creating...\nError: full")]
        lines = [json.dumps({"time": "10:00:00", "working-dir": unit, "msg": text}) for unit, text in said]
        self.assertRegex(self.report(*lines, "* Unit '/r/app' did not run due to a failure in '/r/db'"),
                         r"\Adb failed: full\nNever ran: app\.\n")

    def test_a_concise_log_is_called_one(self):
        self.assertIn("-concise", self.report("Apply complete! Resources: 1 added, 0 changed, 0 destroyed."))


class AsTheRealOnesDo(Stacks):

    def test_an_empty_lifecycle_is_none(self):
        self.stack({"terraform_data": {"a": {"lifecycle": None}, "b": {"lifecycle": []}}})
        self.assertIn("2 to add", self.done("plan"))

    def test_a_null_is_added_to_keepers_in_place_but_not_taken_away(self):
        for keepers, plan in ((None, "1 to add"), ({"a": None}, "1 to change"), ({}, "1 to destroy")):
            self.stack({"random_pet": {"a": {"keepers": keepers}}})
            self.assertIn(plan, self.done("apply"))

    def test_a_duration_that_overflows_is_an_error(self):
        self.stack({"time_sleep": {"a": {"create_duration": "2562048h"}}})
        self.assertIn("too long", self.refused("apply"))

    def test_an_encrypted_state_is_called_one(self):
        self.files({"main.tf": PAIR, "terraform.tfstate": {"encrypted_data": "AAAA"}})
        self.assertIn("encrypted", self.refused("order", "-destroy"))
