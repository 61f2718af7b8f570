"""Stage 3: a graph with a cycle has no order, so the engine names the cycle and stops.

deps("a>b c, b>d") is the graph in which a needs b and c, and b needs d.
Read next, in outputs/docs/source.md: find_cycle().
"""
from lesson import InStack, deps, main


class Cycles(InStack):

    def test_a_cycle_is_named_as_a_path_and_a_node_that_merely_needs_it_is_left_out(self):
        self.assertEqual(["b", "d", "c", "b"], main.find_cycle(deps("a>b, b>d, c>b, d>c")))  # the search starts at a

    def test_two_paths_to_the_same_node_are_not_a_cycle(self):
        self.assertIsNone(main.find_cycle(deps("a>b c, b>c")))

    def test_a_node_that_needs_itself_is_a_cycle(self):
        self.assertEqual(["a", "a"], main.find_cycle({"a": {"a"}}))

    def test_a_configuration_with_a_cycle_is_refused_before_anything_is_created(self):
        self.stack({"terraform_data": {"a": {"input": "${terraform_data.b.id}"},
                                       "b": {"input": "${terraform_data.a.id}"}}})
        self.assertIn("Error: Cycle: terraform_data.a -> terraform_data.b -> terraform_data.a\n", self.refused("apply"))
        self.assertEqual([], self.names())  # no file was written, not even a state
