"""Stage 2: every reference is an edge, from a block to what it needs.

Read next, in outputs/docs/source.md: template_parts(), argument_uses(), reference_target(), edges_of(), needs_of(),
config_graph() and resource_graph().
"""
import unittest

from lesson import InStack, config, main


class Templates(unittest.TestCase):

    def test_a_string_is_split_into_literal_text_and_references(self):
        self.assertEqual([("lit", "release="), ("ref", "random_pet.name.id"), ("lit", "!")],
                         main.template_parts("release=${ random_pet.name.id }!"))

    def test_a_doubled_dollar_sign_makes_literal_text_and_no_reference(self):
        self.assertEqual([("lit", "echo ${HOME}")], main.template_parts("echo $${HOME}"))


class Edges(InStack):
    """A graph is a dictionary from each address to the set of addresses that it needs."""

    def test_a_resource_needs_the_resource_that_it_references(self):
        graph, _ = main.config_graph(config({"resource": {
            "terraform_data": {"release": {"input": "${random_pet.name.id}"}},
            "random_pet": {"name": {}}}}))
        self.assertEqual({"terraform_data.release": {"random_pet.name"}, "random_pet.name": set()}, graph)

    def test_depends_on_adds_an_edge_where_no_value_is_passed(self):
        graph, _ = main.config_graph(config({"resource": {"terraform_data": {
            "policy": {},
            "server": {"depends_on": ["terraform_data.policy"]}}}}))
        self.assertEqual({"terraform_data.policy"}, graph["terraform_data.server"])

    def test_the_path_of_the_module_is_known_from_the_start_and_makes_no_edge(self):
        graph, _ = main.config_graph(config({"locals": {"folder": "${path.module}/out"}}))
        self.assertEqual({"local.folder": set()}, graph)

    def test_the_order_of_two_resources_holds_through_a_local_value_between_them(self):
        graph, _ = main.config_graph(config({
            "locals": {"label": "${random_pet.name.id}"},
            "resource": {"random_pet": {"name": {}}, "terraform_data": {"release": {"input": "${local.label}"}}}}))
        self.assertEqual({"local.label"}, graph["terraform_data.release"])
        self.assertEqual({"random_pet.name"}, main.resource_graph(graph)["terraform_data.release"])

    def test_the_order_holds_through_several_local_values_in_a_row(self):
        self.stack({"terraform_data": {"subnet": {}, "server": {"input": "${local.label}"}}},
                   locals={"label": "in ${local.place}", "place": "${local.id}", "id": "${terraform_data.subnet.id}"})
        self.assertIn('"terraform_data.server" -> "terraform_data.subnet"', self.done("graph"))
        self.assertIn("wave 2: terraform_data.server", self.done("order", "-type=apply"))

    def test_a_reference_to_an_undeclared_resource_is_refused(self):
        self.stack({"terraform_data": {"release": {"input": "${random_pet.name.id}"}}})
        self.assertIn("undeclared random_pet.name", self.refused("validate"))

    def test_an_undeclared_resource_in_depends_on_is_refused(self):
        self.stack({"terraform_data": {"release": {"depends_on": ["random_pet.name"]}}})
        self.assertIn("undeclared random_pet.name", self.refused("validate"))

    def test_a_reference_to_an_attribute_that_the_resource_type_does_not_have_is_refused(self):
        self.stack({"random_pet": {"name": {}}, "terraform_data": {"release": {"input": "${random_pet.name.color}"}}})
        self.assertIn("Error: Unsupported attribute", self.refused("validate"))
