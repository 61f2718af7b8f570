"""Stage 6: the plan becomes a second graph, whose nodes are steps that create, update or destroy.

Read next, in outputs/docs/source.md: effective_cbd(), steps_of() and apply_graph().
"""
from unittest import mock

from lesson import Lesson, main, unwrapped, write


class Steps(Lesson):
    """self.steps() returns the waves of `order -type=apply`, without the prefix "terraform_data."."""

    def test_a_resource_is_created_after_what_it_needs(self):
        self.stack({"terraform_data": {"subnet": {}, "server": {"input": "${terraform_data.subnet.id}"}}})
        self.assertEqual(["subnet", "server"], self.steps())

    def test_a_resource_that_does_not_change_has_no_step(self):
        self.stack({"terraform_data": {"subnet": {}, "server": {"input": "small", "depends_on": ["terraform_data.subnet"]}}})
        self.done("apply")
        self.edit("small", "large")
        self.assertEqual(["server"], self.steps())

    def test_removed_resources_are_destroyed_in_the_reverse_of_the_order_that_the_state_recorded(self):
        self.stack({"terraform_data": {"subnet": {}, "server": {"input": "${terraform_data.subnet.id}"}}})
        self.done("apply")
        write(self.directory, "main.tf.json", {})
        self.assertEqual(["server (destroy)", "subnet (destroy)"], self.steps())

    def test_a_replacement_destroys_the_old_object_before_it_creates_the_new_one(self):
        self.stack({"terraform_data": {"server": {"triggers_replace": "v1"}}})
        self.done("apply")
        self.edit("v1", "v2")
        self.assertEqual(["server (destroy)", "server"], self.steps())

    def test_an_update_waits_until_a_removed_resource_that_it_needed_is_destroyed(self):
        self.stack({"terraform_data": {"subnet": {}, "server": {"input": "${terraform_data.subnet.id}"}}})
        self.done("apply")
        self.stack({"terraform_data": {"server": {"input": "elsewhere"}}})
        self.assertEqual(["subnet (destroy)", "server"], self.steps())

    def test_an_update_waits_until_a_removed_resource_that_used_it_is_destroyed(self):
        self.stack({"terraform_data": {"subnet": {"input": "small"}, "server": {"input": "${terraform_data.subnet.id}"}}})
        self.done("apply")
        self.stack({"terraform_data": {"subnet": {"input": "large"}}})
        self.assertEqual(["server (destroy)", "subnet"], self.steps())

    def test_create_before_destroy_makes_a_replacement_create_the_new_object_first(self):
        self.stack({"terraform_data": {"server": {"triggers_replace": "v1", "lifecycle": {"create_before_destroy": True}}}})
        self.done("apply")
        self.edit("v1", "v2")
        self.assertEqual(["server", "server (destroy)"], self.steps())

    def test_a_dependency_inherits_create_before_destroy_because_the_steps_would_otherwise_form_a_cycle(self):
        self.stack({"terraform_data": {
            "subnet": {"triggers_replace": "v1"},
            "server": {"triggers_replace": "${terraform_data.subnet.id}", "lifecycle": {"create_before_destroy": True}}}})
        self.done("apply")
        self.edit("v1", "v2")
        self.assertEqual(["subnet", "server", "server (destroy)", "subnet (destroy)"], self.steps())
        with mock.patch.object(main, "effective_cbd", return_value={"terraform_data.server"}):  # nothing inherits
            ran = self.run_main("order", "-type=apply")
        self.assertIn("terraform_data.subnet (destroy) does not wait for terraform_data.server (destroy):"
                      " that would close a cycle.", unwrapped(ran.out + ran.err))


class WhatTheStateRecords(Lesson):
    """A resource that is removed from the configuration has only the state to order its destroy."""

    def recorded(self, key):
        """Apply, and return one field of each object in the state, by the name of its resource."""
        self.done("apply")
        return {each["name"]: each["instances"][0].get(key) for each in self.state()["resources"]}

    def test_the_dependencies_of_a_resource_are_the_resources_behind_its_local_values(self):
        self.stack({"terraform_data": {"subnet": {}, "server": {"input": "${local.subnet}"}}},
                   locals={"subnet": "${terraform_data.subnet.id}"})
        self.assertEqual(["terraform_data.subnet"], self.recorded("dependencies")["server"])

    def test_create_before_destroy_spreads_to_all_that_a_resource_needs_and_not_to_what_needs_it(self):
        self.stack({"terraform_data": {
            "network": {"triggers_replace": "v1"},
            "subnet": {"input": "${terraform_data.network.id}"},
            "server": {"input": "${terraform_data.subnet.id}", "lifecycle": {"create_before_destroy": True}},
            "alarm": {"input": "${terraform_data.server.id}"}}})
        self.assertEqual({"network": True, "subnet": True, "server": True, "alarm": None},
                         self.recorded("create_before_destroy"))
        self.edit("v1", "v2")
        self.assertIn('+/- resource "terraform_data" "network"', self.done("plan"))
