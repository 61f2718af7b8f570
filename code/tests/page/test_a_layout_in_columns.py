"""The layout in columns, phase by phase and as a whole."""
import itertools
import random
import re
import unittest
from unittest import mock

from support import FIXTURES, deps, main, run, sampled

import measure_layout


def laid_out(text, **frames):
    """Return the layout of a drawn graph. Each keyword is a frame with the names of its boxes."""
    graph = deps(text)
    around = {node: tuple(frame for frame, names in frames.items() if node in names.split()) for node in graph}
    return main.column_layout(graph, dict.fromkeys(graph, 80), around, lambda frame: 10 * len(frame[-1]))


def columns(text, **frames):
    """Return the names in each column, such as "a | b c"."""
    by_left = main.grouped(sorted(laid_out(text, **frames).boxes.items()), lambda each: each[1].left)
    return " | ".join(" ".join(name for name, _ in by_left[left]) for left in sorted(by_left))


def waves_by_column(picture):
    """Return the numbers on the boxes in each column of an SVG."""
    boxes = re.findall(r'</title><rect x="(\d+)".*?class="wave"[^>]*>(\d+)<', picture)
    by_left = main.grouped(boxes, lambda box: int(box[0]))
    return [[wave for _, wave in by_left[left]] for left in sorted(by_left)]


def random_graph(seed):
    """Return a graph in nested modules. Every third one has cycles, and every fifth one consists of steps."""
    draw = random.Random(seed)
    modules = ["", "module.a.", "module.a.module.b.", "module.c.", "module.a.module.d."][:draw.choice([1, 2, 5])]
    names = [f"{draw.choice(modules)}x_y.{'n' * draw.randint(1, 30)}{at}" for at in range(draw.choice([3, 12, 30]))]
    graph = {name: {*draw.sample(names[:at] if seed % 3 else names, min(at, draw.randint(0, 2)))} - {name}
             for at, name in enumerate(names)}
    return main.Drawn(graph, actions=dict.fromkeys(graph, "create") if seed % 5 == 0 else {})


def measures(drawn):
    return measure_layout.measured(measure_layout.read_svg(main.render_svg(drawn)))


class Springs(unittest.TestCase):

    def test_they_settle_where_they_cost_least(self):
        for seed in range(60):
            draw = random.Random(seed)
            pairs = [(draw.randrange(high), high) for high in (1, 2, 3, 4, 2, 3, 4)]
            springs = [main.Spring(*pair, least=draw.randrange(2), weight=draw.randrange(4)) for pair in pairs]

            def cost(position, springs=springs):
                if any(position[high] - position[low] < least for low, high, least, _ in springs):
                    return float("inf")
                return sum(weight * (position[high] - position[low]) for low, high, _, weight in springs)
            best = min(cost((0, *others)) for others in itertools.product(range(5), repeat=4))
            self.assertEqual(best, cost(main.settled_positions(5, springs)), seed)


class Columns(unittest.TestCase):

    def test_what_runs_first_is_on_the_left(self):
        self.assertEqual("a | b c | d", columns("d>b c, b>a, c>a"))

    def test_a_wide_wave_is_one_column(self):
        self.assertEqual(1, columns(", ".join(f"n{at}>a" for at in range(40))).count("|"))

    def test_in_a_picture_of_up_to_twenty_boxes_each_column_is_a_wave(self):
        self.assertEqual("a role | b policy | c | d", columns("d>c role, c>b, b>a, policy>role"))
        self.assertEqual("a u v w x y z | b | c", columns("b>a, c>b, u, v, w, x, y, z"))
        for number, first in ((20, "a role"), (21, "a")):
            more = "".join(f", n{at}>d" for at in range(number - 5))
            self.assertEqual(first, columns(f"d>c role, c>b, b>a{more}").partition(" |")[0])

    def test_but_not_if_it_has_a_frame(self):
        self.assertEqual("a | b | c role | d", columns("d>c role, c>b, b>a", m="a"))

    def test_in_a_part_of_a_graph_the_waves_are_those_of_the_whole(self):
        picture = main.render_svg(main.Drawn(deps("c>a b"), waves={"a": 1, "b": 2, "c": 3}))
        self.assertEqual([["1"], ["2"], ["3"]], waves_by_column(picture))

    def test_the_six_resources_of_the_first_wave_of_the_demo_stand_in_the_first_column(self):
        for form in ("svg", "html"):
            picture = run(str(FIXTURES / "demo"), "graph", f"-format={form}").out
            self.assertEqual([["1"] * 6, ["2"] * 2, ["3"], ["4"]], waves_by_column(picture), form)

    @mock.patch.object(main, "MOST_BOXES_IN_WAVES", 0)
    def test_in_a_larger_one_a_box_moves_towards_its_dependents_together_with_what_hangs_on_it(self):
        self.assertEqual("a | b | c role | d policy", columns("d>c role, c>b, b>a, policy>role"))

    @mock.patch.object(main, "MOST_BOXES_IN_WAVES", 0)
    def test_a_few_boxes_without_edges_stand_in_the_first_column(self):
        self.assertEqual("a x y | b", columns("b>a, x, y"))

    @mock.patch.object(main, "MOST_BOXES_IN_WAVES", 0)
    def test_more_of_them_are_packed_into_a_frame_below_the_others(self):
        layout = laid_out("b>a, c>b, u, v, w, x, y, z")
        shelf = layout.frames[(main.WITHOUT_EDGES,)]
        self.assertGreater(shelf.top, max(layout.boxes[name].top for name in "abc"))
        self.assertEqual(2, len({layout.boxes[name].top for name in "uvwxyz"}))

    def test_a_column_is_wide_enough_for_the_title_of_its_frame(self):
        self.assertEqual(200, laid_out("b>a", a_long_name_of_twent="a").boxes["a"].width)


class Edges(unittest.TestCase):

    def test_a_chain_is_level(self):
        boxes = laid_out("d>c, c>b, b>a, x>a, y>a").boxes
        self.assertEqual(1, len({boxes[name].top for name in "bcd"}))

    def test_a_tree_has_no_crossing_however_it_is_named(self):
        for seed in range(10):
            draw = random.Random(seed)
            names = draw.sample([f"x_y.n{at}" for at in range(30)], 30)
            tree = {name: {draw.choice(names[:at])} if at else set() for at, name in enumerate(names)}
            self.assertEqual(0, measures(main.Drawn(tree)).crossings, seed)

    def test_those_to_one_dependency_share_their_lanes_and_no_others_do(self):
        graph = deps("b>a, c>b, x>c a, y>c a z")
        column = {"a": 0, "z": 0, "b": 1, "c": 2, "x": 3, "y": 3}
        slots = main.SlotGraph(graph, column, dict.fromkeys(graph, ())).slots
        self.assertCountEqual([("a", 1), ("a", 2), ("z", 1), ("z", 2)],
                              [(slot.node, slot.column) for slot in slots if slot.kind is main.SlotKind.LANE])

    def test_none_runs_through_a_box_whatever_the_frames_and_the_cycles(self):
        for seed in sampled(range(45), 10):
            drawn = random_graph(seed)
            picture = measure_layout.read_svg(main.render_svg(drawn))
            self.assertEqual(sum(map(len, drawn.deps.values())), len(picture.edges))
            self.assertEqual(0, measure_layout.measured(picture).through, seed)
            for edge in picture.edges:
                ends = [picture.boxes[box].distance(edge.points[at]) for box, at in zip(edge.ends, (0, -1))]
                self.assertEqual([0, 0], ends, seed)

    def test_steep_ones_do_not_run_on_top_of_one_another(self):
        draw = random.Random(1)
        graph = {f"x_y.a{at}": set() for at in range(30)}
        graph.update({f"x_y.b{at}": {*draw.sample(sorted(graph), 3)} for at in range(30)})
        self.assertEqual(0, measures(main.Drawn(graph)).shared)

    def test_the_two_of_a_short_cycle_are_two_lines(self):
        there, back = laid_out("a>b, b>a").curves.values()
        self.assertNotEqual(there.split()[1], back.split()[1])

    def test_beyond_the_limit_of_lanes_each_is_still_drawn(self):
        with mock.patch("main.MOST_LANES", 0):
            self.assertEqual(3, len(laid_out("c>a b, b>a").curves))

    def test_the_paths_beside_a_long_chain_do_not_grow_with_it(self):
        curves = laid_out(", ".join(f"n{at + 1}>n{at} hub" for at in range(150)) + ", n0>hub").curves
        self.assertLess(max(map(len, curves.values())), 300)


class Frames(unittest.TestCase):

    def test_each_holds_its_own_boxes_and_nothing_lies_over_anything_else(self):
        def overlap(one, other):
            return (one.left < other.left + other.width and other.left < one.left + one.width
                    and one.top < other.top + other.height and other.top < one.top + one.height)
        for seed in sampled(range(120), 24):
            graph = random_graph(seed).deps
            frames = {node: tuple(main.module_paths(node)) for node in graph}
            layout = main.column_layout(graph, {node: 8 * len(node) for node in graph}, frames, lambda frame: 100)
            parts = [((*frames[node], node), box) for node, box in layout.boxes.items()]
            parts += [(frame, outline) for frame, outline in layout.frames.items() if main.WITHOUT_EDGES not in frame]
            for (path, one), (other_path, other) in itertools.combinations(parts, 2):
                self.assertEqual(all(map(str.__eq__, path, other_path)), overlap(one, other), (seed, path, other_path))
