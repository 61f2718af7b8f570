"""tools/front_ends/measure_layout.py, on drawings so small that the answer is known."""
import json
import unittest
from pathlib import Path

from support import temporary_directory

import measure_layout as tool


def box(x, y, label="a"):
    return (f'<g data-name="{label}"><title>whole</title><rect x="{x}" y="{y}" width="40" height="20"/>'
            f'<text>{label}</text><text class="wave">7</text></g>')


def frame(x, y, size, title):
    return f'<rect class="frame" x="{x}" y="{y}" width="{size}" height="{size}"/><text class="title">{title}</text>'


def picture(*edges, more=""):
    """Return four boxes left of x = 0 and edges such as "0 1 M0 0 H9"."""
    paths = "".join(f'<path data-link="{edge[:3]}" d="{edge[4:]}"/>' for edge in edges)
    boxes = "".join(box(-40, 100 * number) for number in range(4))
    return tool.read_svg(f'<svg xmlns="http://www.w3.org/2000/svg">{paths}{boxes}{more}</svg>')


def measured(*edges, more=""):
    return tool.measured(picture(*edges, more=more))


class ASharedLine(unittest.TestCase):

    def test_it_counts_for_both_edges_from_30_px_on(self):
        self.assertEqual([2, 0], [measured("0 1 M0 0 H100", f"2 3 M{x} 0 H200").shared for x in (68, 74)])

    def test_its_edges_are_at_most_1_px_apart(self):
        self.assertEqual([2, 0], [measured("0 1 M0 15.5 H100", f"2 3 M0 {y} H100").shared for y in (16.5, 17)])

    def test_edges_with_a_common_end_may_have_one(self):
        self.assertEqual(0, measured("0 1 M0 0 H100", "2 1 M0 0 H100").shared)


class AnEdgeThroughABox(unittest.TestCase):

    def test_it_counts_once_however_many_boxes_it_hits(self):
        self.assertEqual(1, measured("0 3 M-20 20 V300").through)

    def test_its_own_ends_a_border_and_a_junction_do_not_count(self):
        join = '<path class="join" data-name="j" d="M50 0 v36"/>'
        self.assertEqual(0, measured("0 1 M-20 10 V110", "0 3 M-1 20 V300", "0 1 M0 10 H90", more=join).through)

    def test_a_curve_counts_where_it_runs_and_not_where_its_handles_are(self):
        self.assertEqual([0, 1], [measured(f"0 2 M20 10 Q{x} 110 20 210").through for x in (-10, -50)])


class ACrossing(unittest.TestCase):

    def test_it_counts_once_even_at_a_corner_of_both_lines(self):
        self.assertEqual(1, measured("0 1 M0 0 L32 32 64 64", "2 3 M0 64 L32 32 64 0").crossings)

    def test_two_edges_can_have_two(self):
        self.assertEqual(2, measured("0 1 M0 50 H200", "2 3 M10 0 C10 200 190 200 190 0").crossings)

    def test_lines_that_meet_have_one_only_if_they_change_sides(self):
        self.assertEqual([0, 1], [measured("0 1 M0 50 H200", f"2 3 M20 0 V50 H90 V{y}").crossings for y in (0, 99)])

    def test_with_a_common_end_it_counts_apart_and_only_beyond_25_px_from_that_box(self):
        found = [measured("0 1 M0 10 H200", f"0 2 M{x} 0 V50") for x in (24, 26)]
        self.assertEqual([(0, 0), (0, 1)], [(each.crossings, each.related_crossings) for each in found])

    def test_a_fork_is_none(self):
        self.assertEqual(0, measured("0 1 M0 10 H200", "0 2 M0 10 H90 V50", "0 3 M0 10 H60 V-50").related_crossings)


class TheArea(unittest.TestCase):

    def test_it_holds_boxes_frames_and_edges_but_no_caption(self):
        more = frame(-50, -10, 60, "m") + '<text class="title" x="900" y="900">legend</text>'
        self.assertEqual(150 * 330, measured("0 1 M0 10 H100 V110 H0", more=more).area)


class WhatDotGetsAndGives(unittest.TestCase):

    def test_frames_nest_as_they_contain_each_other(self):
        source = tool.dot_source(picture(more=frame(-60, -20, 160, "outer") + frame(-50, -10, 60, "inner")))
        self.assertRegex(source, r'label="outer"\nn1 .*\nsubgraph \w+ {\nlabel="inner"\nn0 .*\n}\n}')

    def test_a_box_keeps_its_size_and_its_label_without_the_wave(self):
        self.assertIn('n0 [width=0.55556 height=0.27778 label="a"]', tool.dot_source(picture()))

    def test_its_boxes_keep_our_numbers_and_its_edges_reach_the_tip_of_the_arrow(self):
        nodes = [{"_gvid": number, "name": name, "pos": place, "width": "1", "height": "0.5", "shape": "box"}
                 for number, (name, place) in enumerate([("n1", "36,18"), ("n0", "236,18")])]
        edge = {"tail": 1, "head": 0, "pos": "e,72,18 200,18 160,18 120,18 82,18"}
        found = tool.read_dot(json.dumps({"objects": nodes, "edges": [edge]}))
        self.assertEqual([tool.Box(200, 0, 272, 36), tool.Box(0, 0, 72, 36)], found.boxes)
        self.assertEqual(((0, 1), 72 + 18j), (found.edges[0].ends, found.edges[0].points[-1]))


class TheVerdict(unittest.TestCase):

    def test_each_limit_may_be_reached_but_not_passed(self):
        most, dots = tool.Measures(3, 0, 15, 99, 150), tool.Measures(0, 0, 10, 0, 100)
        tried = [most, most._replace(shared=4), most._replace(through=1), most._replace(crossings=16), most._replace(area=151)]
        self.assertEqual([0, 1, 1, 1, 1], [len(tool.faults([tool.Row("a", 9, 100, ours, dots)])) for ours in tried])

    def test_a_picture_that_dot_gave_up_on_counts_except_in_the_ratios(self):
        self.assertEqual(["1 of 100 edges run through a box"],
                         tool.faults([tool.Row("a", 9, 100, tool.Measures(0, 1, 15, 0, 150), None)]))

    def test_there_is_none_without_the_clones_but_the_commands_that_bring_them(self):
        with temporary_directory() as empty, self.assertRaisesRegex(tool.Unmeasurable, "git clone https://github.com/"):
            tool.listed(Path(empty))
