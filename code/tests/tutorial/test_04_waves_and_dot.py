"""Stage 4: the graph is sorted into waves, and drawn in the DOT language of Graphviz.

Read next, in outputs/docs/source.md: waves(), critical_path() and transitive_reduction().
"""
import unittest

from lesson import deps, main


class Waves(unittest.TestCase):

    def test_the_nodes_of_a_wave_need_only_nodes_of_earlier_waves(self):
        self.assertEqual([["d", "e"], ["b", "c"], ["a"]], main.waves(deps("a>b c, b>d, c>d e")))

    def test_the_nodes_of_one_wave_are_listed_in_alphabetical_order(self):
        self.assertEqual([["a", "b", "c", "d"]], main.waves(deps("d, b, c, a")))

    def test_the_critical_path_is_the_longest_chain_in_the_order_in_which_it_runs(self):
        self.assertEqual(["d", "c", "b", "a"], main.critical_path(deps("a>b e, b>c, c>d, e>d")))


class Pictures(unittest.TestCase):

    def test_the_transitive_reduction_drops_an_edge_that_a_longer_path_implies(self):
        self.assertEqual(deps("a>b, b>c"), main.transitive_reduction(deps("a>b c, b>c")))

    def test_the_transitive_reduction_keeps_both_sides_of_a_diamond(self):
        self.assertEqual(deps("a>b c, b>d, c>d"), main.transitive_reduction(deps("a>b c d, b>d, c>d")))

    def test_an_arrow_points_at_what_is_needed_and_is_dashed_for_depends_on(self):
        dot = main.render_dot(deps("server>image policy"), explicit={("server", "policy")})
        self.assertEqual(['  "server" -> "image";', '  "server" -> "policy" [style = "dashed"];'],
                         [line for line in dot.splitlines() if "->" in line])
