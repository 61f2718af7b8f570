"""Transitive reduction, and the graph as DOT and SVG.

Large inputs: joining nodes instead of all pairs, limits, and pictures that stay readable.
"""
import gzip
import io
import itertools
import json
import os
import random
import re
import shutil
import subprocess
import unittest
import zipfile
from unittest import mock

from native import Stacks, drawing
from order.random_graphs import random_graphs
from support import FIXTURES, InStack, Ran, deps, drawn, main, run, write


def reduced(text: str) -> str:
    """Return the drawing of the reduced graph."""
    return drawn(main.transitive_reduction(deps(text)))


class Reduction(unittest.TestCase):

    def test_a_path_of_any_length_implies(self) -> None:
        self.assertEqual("a>b, b>c, c>d, d>e", reduced("a>b c d e, b>c e, c>d e, d>e"))

    def test_names_without_edges_stay(self) -> None:
        self.assertEqual({"a": set(), "b": set()}, main.transitive_reduction(deps("a, b")))

    def test_a_graph_with_a_loop_is_returned_as_it_is(self) -> None:
        self.assertEqual("a>b c, b>c, c>a", reduced("a>b c, b>c, c>a"))

    def test_the_graph_that_is_given_stays_as_it_is(self) -> None:
        graph = deps("a>b c, b>c")
        main.transitive_reduction(graph)["a"].add("z")
        self.assertEqual(deps("a>b c, b>c"), graph)

    def check(self, graph: dict[str, set[str]]) -> None:
        """Compare with the definition: an edge stays exactly if no other direct need reaches its target."""
        expected = {node: {dep for dep in found if not any(dep in main.reachable(graph, other) for other in found)}
                    for node, found in graph.items()}
        self.assertEqual(expected, main.transitive_reduction(graph))

    def test_it_keeps_reachability_and_has_no_edge_to_spare(self) -> None:
        for graph in random_graphs(300, 21, acyclic=True):
            found = main.transitive_reduction(graph)
            for node in graph:
                self.assertEqual(main.reachable(graph, node), main.reachable(found, node))
            for node, needs in found.items():
                for dep in needs:
                    self.assertNotIn(dep, main.reachable({**found, node: needs - {dep}}, node))

    def test_it_is_the_definition_on_random_graphs(self) -> None:
        for graph in random_graphs(300, 22, acyclic=True):
            self.check(graph)

    def test_edges_that_span_several_blocks_of_targets_are_found(self) -> None:
        block, main.BITS = main.BITS, 8
        try:
            source = random.Random(23)
            for _ in range(30):
                self.check({f"n{n}": {f"n{source.randrange(n)}" for _ in range(source.randrange(4))} if n else set()
                            for n in range(60)})
        finally:
            main.BITS = block

    def test_a_hub_that_a_chain_needs_keeps_one_edge(self) -> None:
        graph = {f"n{n}": {f"n{n - 1}", "hub"} if n else {"hub"} for n in range(20_000)}
        self.assertEqual(20_000, sum(map(len, main.transitive_reduction(graph).values())))


class Dot(unittest.TestCase):

    def test_the_layout_is_that_of_the_real_tool(self) -> None:
        self.assertEqual('''\
digraph G {
  rankdir = "RL";
  node [shape = rect, fontname = "sans-serif"];
  "t.a" [label="t.a"];
  "t.b" [label="t.b"];
  "t.b" -> "t.a";
}
''', main.render_dot({"t.b": {"t.a"}, "t.a": set()}))

    def test_without_a_node_a_comment_says_so(self) -> None:
        self.assertIn("/* There is nothing to draw. */", main.render_dot({}))

    def test_an_explicit_edge_is_dashed(self) -> None:
        self.assertIn('  "a" -> "b" [style = "dashed"];\n', main.render_dot(deps("a>b c"), [("a", "b")]))

    def test_a_loop_edge_is_red(self) -> None:
        picture = main.render_dot(deps("a>b, b>a, c>a"), red=main.loop_edges(deps("a>b, b>a, c>a")))
        self.assertIn('  "a" -> "b" [color = "red", penwidth = "2.0"];\n', picture)
        self.assertIn('  "b" -> "a" [color = "red", penwidth = "2.0"];\n', picture)
        self.assertIn('  "c" -> "a";\n', picture)

    def test_an_edge_can_be_both(self) -> None:
        self.assertIn('"a" -> "b" [style = "dashed", color = "red", penwidth = "2.0"];',
                      main.render_dot(deps("a>b, b>a"), [("a", "b")], [("a", "b")]))

    def test_a_dashed_edge_that_was_reduced_away_does_not_come_back(self) -> None:
        self.assertNotIn('"a" -> "c"', main.render_dot(main.transitive_reduction(deps("a>b c, b>c")), [("a", "c")]))

    def test_nodes_are_sorted_by_type_and_then_by_name(self) -> None:
        picture = main.render_dot({"b.a": set(), "a_b.x": set(), "a.z": {"b.a", "a_b.x"}})
        self.assertEqual(['"a.z" [', '"a_b.x" [', '"b.a" [', '"a.z" -> "a_b.x"', '"a.z" -> "b.a"'],
                         [line.strip().split("label")[0].rstrip(";") for line in picture.splitlines()[3:-1]])

    def test_the_steps_of_an_apply_can_be_drawn(self) -> None:
        self.assertIn('  "local_file.v (destroy)" -> "local_file.p";\n',
                      main.render_dot({"local_file.v (destroy)": {"local_file.p"}}))

    def test_quotes_and_backslashes_are_escaped(self) -> None:
        self.assertIn(r'  "a.b[\"k\\\"]" [label=', main.render_dot({'a.b["k\\"]': set()}))

    @unittest.skipUnless(shutil.which("dot"), "graphviz is not on PATH")
    def test_graphviz_reads_it(self) -> None:
        graph = {'a.b["k\\"]': {"a.größe (destroy)", "a.-x"}, "a.-x": {"local.node"}}
        edge = ("a.-x", "local.node")
        for picture in (main.render_dot(graph, [edge], [edge]), main.render_dot({})):
            subprocess.run(["dot", "-Tsvg"], input=picture.encode(), check=True, capture_output=True)


class Focus(InStack):
    """Of a large graph, what some names need and what needs them."""

    def focus(self, *words: str) -> str:
        """Return the arrows that are drawn of a chain a <- b <- c <- d, beside it x, and y in a module."""
        self.stack({"terraform_data": {"a": {}, "b": {"input": "${terraform_data.a}"}, "c": {"input": "${terraform_data.b}"},
                                       "d": {"input": "${terraform_data.c}"}, "x": {}}},
                   module={"m": {"source": "./m", "v": "${terraform_data.x}"}})
        os.makedirs(self.path("m"), exist_ok=True)
        write(self.directory, "m/main.tf", 'variable "v" {}\nresource "terraform_data" "y" { input = var.v }')
        return drawing(self.done("graph", *words))

    def test_it_keeps_what_the_address_needs_and_what_needs_it(self) -> None:
        self.assertEqual("b>a, c>b, d>c", self.focus("-focus=terraform_data.b"))

    def test_depth_is_the_number_of_arrows_either_way(self) -> None:
        self.assertEqual("c>b, d>c", self.focus("-focus=terraform_data.c", "-depth=1"))

    def test_it_can_be_given_several_times(self) -> None:
        self.assertEqual("b>a, module.m.y>x", self.focus("-focus=terraform_data.a", "-focus=terraform_data.x", "-depth=1"))

    def test_the_end_of_an_address_or_a_module_will_do(self) -> None:
        self.assertEqual("module.m.y>x", self.focus("-focus=y"))
        self.assertEqual("module.m.y>x", self.focus("-focus=module.m"))

    def test_a_name_that_is_not_there_is_refused_with_a_near_one(self) -> None:
        self.focus()
        self.assertIn('Did you mean "terraform_data.a"?', self.refused("graph", "-focus=terraform_dat.a"))


class InABrowser(InStack):
    """An SVG fits the window; of a large stack it shows what a person takes in."""

    def picture(self, size: int, *words: str) -> Ran:
        """Return the picture of two modules of so many resources, the second of which needs the first."""
        names = [f"x_y.r{number}" for number in range(size)]
        blocks = "".join(f'resource "x_y" "r{number}" {{ v = var.v }}\n' for number in range(size))
        for name in ("one", "two"):
            os.makedirs(self.path(name))
            write(self.path(name), "main.tf", f"""variable "v" {{ default = "" }}
data "x_y" "d" {{}}
output "o" {{ value = [{", ".join(names)}] }}
{blocks}""")
        write(self.directory, "main.tf", """module "one" { source = "./one" }
module "two" {
  source = "./two"
  v      = module.one.o
}""")
        return self.run_main("graph", "-format=svg", *words)

    def test_it_fits_the_window_and_can_be_enlarged(self) -> None:
        self.assertRegex(self.picture(2).out, r'viewBox="0 0 (\d+) (\d+)"(.|\n)*max-width: \1px(.|\n)*<a href="#whole">')

    def test_a_small_stack_is_drawn_whole(self) -> None:
        ran = self.picture(2)
        self.assertEqual(("", 4), (ran.err, ran.out.count('class="node')))

    def test_of_a_large_one_a_module_is_a_box_and_a_line_says_so(self) -> None:
        ran = self.picture(81)
        self.assertEqual(["one (81)", "two (81)"], re.findall(r"<text class=.name[^>]*>([^<]*)", ran.out))
        self.assertIn("stroke-width: 5", ran.out)
        self.assertEqual("162 nodes are drawn as 2, with 2 modules collapsed."
                         " Choose with -focus=ADDRESS or -module-depth=N, or use -full to draw everything.\n", ran.err)

    def test_the_line_names_no_modules_where_there_are_none(self) -> None:
        self.stack({"x_y": {f"r{number}": {} for number in range(80)}}, data={"x_y": {"d": {}}})
        self.assertIn("drawn as 80, with 1 data source left out.", self.run_main("graph", "-format=svg", "-type=plan").err)

    def test_a_large_stack_with_nothing_to_fold_is_told_of_focus(self) -> None:
        self.stack({"x_y": {f"r{number}": {} for number in range(81)}})
        self.assertEqual("All 81 nodes are drawn. For fewer, use -focus or -exclude.\n",
                         self.run_main("graph", "-format=svg").err)

    def test_mermaid_shows_the_size_of_a_folded_module_too(self) -> None:
        self.assertIn('["module.one (81)"]', self.picture(81, "-format=mermaid").out)

    def test_depends_on_stays_dashed_beside_folded_modules(self) -> None:
        write(self.directory, "a.tf", 'resource "x_y" "a" {}\n')
        write(self.directory, "b.tf", 'resource "x_y" "b" { depends_on = [x_y.a] }\n')
        self.assertEqual(1, self.picture(50).out.count('class="explicit"'))

    def test_focus_opens_a_module_and_leaves_its_neighbors_folded(self) -> None:
        labels = re.findall(r'<text class=.name[^>]*>([^<]*)', self.picture(50, "-focus=module.two").out)
        self.assertEqual({"one (50)", *(f"r{number}" for number in range(50))}, set(labels))

    def test_a_data_source_in_focus_is_not_left_out(self) -> None:
        self.stack({"x_y": {f"r{number}": {"v": "${data.x_y.d.id}"} for number in range(90)}}, data={"x_y": {"d": {}}})
        self.assertIn(">data.x_y.d<", self.done("graph", "-format=svg", "-focus=data.x_y.d"))

    def test_a_module_of_data_sources_in_focus_is_not_left_out(self) -> None:
        sources = {"module.m.data.x_y.a", "module.m.data.x_y.b"}
        graph = {**{name: set() for name in sources}, **{f"x_y.r{number}": sources for number in range(90)}}
        self.assertEqual(graph, main.folded(main.Drawn(graph), [sources]).deps)

    def test_modules_are_counted_where_their_calls_are_nodes_too(self) -> None:
        write(self.directory, "main.tf", "".join(f'module "{name}" {{ source = "./m" }}\n' for name in "abcd"))
        os.makedirs(self.path("m"))
        write(self.path("m"), "main.tf", "".join(f'resource "x_y" "r{number}" {{}}\n' for number in range(30)))
        self.assertIn("4 modules collapsed", self.run_main("graph", "-format=svg", "-type=plan").err)

    def test_nothing_covers_the_link_that_enlarges_it(self) -> None:
        self.assertTrue(self.picture(2).out.endswith("</a>\n</svg>\n"))

    def test_a_line_for_many_edges_is_thick(self) -> None:
        picture = main.render_svg(main.Drawn(deps("c>b x, b>a"), weights={("c", "x"): 4}))
        self.assertEqual(1, picture.count('style="stroke-width: 3"'))

    def test_full_draws_all_of_it(self) -> None:
        ran = self.picture(50, "-full")
        self.assertEqual(("", 102), (ran.err, ran.out.count('class="node')))

    def test_modules_that_need_each_other_have_a_picture_too(self) -> None:
        calls = {"a": ["b", "c"], "b": ["c", "a"], "c": ["a", "b"]}
        deps = {f"module.{name}.x_y.r{number}": {f"module.{other}.x_y.r{number + 1}" for other in others if number < 60}
                for name, others in calls.items() for number in range(61)}
        small = main.folded(main.Drawn(deps))
        self.assertEqual({"module.a", "module.b", "module.c"}, set(small.deps))
        self.assertEqual(3, main.render_svg(small).count('class="node'))


class TheDemo(unittest.TestCase):
    """In both spellings."""

    STACKS = ("demo", "demo-native")

    def test_its_picture_is_reduced_and_dashed_where_depends_on_asks(self) -> None:
        for name in self.STACKS:
            graph, causes = main.config_graph(main.load_config(str(FIXTURES / name)))
            resources = main.resource_graph(graph)
            picture = main.render_dot(main.transitive_reduction(resources), main.edges_only_by(causes.explicit, graph, resources))
            self.assertEqual('''\
  "local_file.config" -> "terraform_data.release";
  "local_file.index" -> "local_file.config";
  "local_file.index" -> "time_sleep.warm_a" [style = "dashed"];
  "local_file.index" -> "time_sleep.warm_b" [style = "dashed"];
  "local_file.pointer" -> "local_file.versioned";
  "terraform_data.release" -> "random_pet.name";''', "\n".join(line for line in picture.splitlines() if "->" in line))


class ALoop(unittest.TestCase):

    def picture(self) -> str:
        return run(str(FIXTURES / "cycle"), "graph", "-draw-cycles", "-format=svg").out

    def test_only_the_edge_that_closes_it_points_to_the_right(self) -> None:
        paths = [[*map(int, re.findall(r"\d+", path))] for path in re.findall(r'"loop" d="([^"]*)"', self.picture())]
        self.assertEqual([False, False, True], sorted(numbers[0] < numbers[-2] for numbers in paths))

    def test_no_resource_is_labelled_like_a_data_source(self) -> None:
        self.assertEqual({"terraform_data"}, {*re.findall(r'class="above"[^>]*>([^<]*)', self.picture())})


class JoiningNodes(unittest.TestCase):

    def test_the_deciding_edges_give_the_same_order_as_all_pairs(self):
        for seed in range(200):
            chance = random.Random(seed)
            names = chance.sample("abcdefghijkl", 12)
            graph = {name: {need for need in names[:at] if chance.random() < 0.3} for at, name in enumerate(names)}
            keep = set(chance.sample(names, 7))
            few, every = main.deciding_edges(graph, keep), main.contract(graph, keep)
            self.assertEqual((main.waves(every), main.critical_path(every)), (main.waves(few), main.critical_path(few)))
            self.assertLess(sum(map(len, few.values())), len(keep))

    def random_graphs(self):
        """Yield graphs with the nodes to keep, in which a join is wide as soon as it saves an edge."""
        with mock.patch.object(main, "MOST_THROUGH_JOIN", 0):
            for seed in range(200):
                chance = random.Random(seed)
                names = chance.sample("abcdefghijklmnop", 16)
                yield ({name: {need for need in names[:at] if chance.random() < 0.3} for at, name in enumerate(names)},
                       set(chance.sample(names, 10)))

    def test_a_wide_join_stands_for_the_edges_of_all_pairs(self):
        joins = 0
        for graph, keep in self.random_graphs():
            joined = main.contract(graph, keep, with_joins=True)
            joins += len(joined) - len(keep)
            self.assertEqual(main.contract(graph, keep), main.contract(joined, keep))
        self.assertGreater(joins, 50)

    def test_those_edges_can_be_asked_for_in_both_directions(self):
        for graph, keep in self.random_graphs():
            every, lazy = main.contract(graph, keep), main.Contracted(graph, keep)
            self.assertEqual((every, main.invert(every)), (dict(lazy), dict(lazy.inverted())))


def layers(width, join="locals {\n  ids = [IDS]\n}\n", use="local.ids", word="a"):
    """Return two layers of resources, of which the second uses all of the first through one value."""
    ids = ", ".join(f"terraform_data.a{at}.id" for at in range(width))
    return join.replace("IDS", ids) + "".join(
        f'resource "terraform_data" "a{at}" {{ triggers_replace = "{word}" }}\n'
        f'resource "terraform_data" "b{at}" {{ triggers_replace = {use} }}\n' for at in range(width))


class AWideJoin(Stacks):

    def test_is_one_node_of_a_plan(self):
        self.root(layers(30))
        self.assertEqual(60, sum(map(len, main.resource_graph(main.config_graph(main.load_config(self.directory))[0]).values())))

    def test_the_state_and_dot_still_have_each_pair(self):
        self.root(layers(30))
        self.assertEqual(900, self.done("graph").count(" -> "))
        self.done("apply")
        needs = {each["name"]: each["instances"][0].get("dependencies") for each in json.loads(self.text())["resources"]}
        self.assertEqual(sorted(f"terraform_data.a{at}" for at in range(30)), needs["b7"])

    def test_a_replacement_destroys_and_creates_the_layers_in_their_order(self):
        self.root(layers(30))
        self.done("apply")
        self.root(layers(30, word="b"))
        steps = re.findall(r"terraform_data\.([ab])\d+: (Destroying|Creating)", self.done("apply"))
        self.assertEqual([("b", "Destroying"), ("a", "Destroying"), ("a", "Creating"), ("b", "Creating")],
                         [step for step, _ in itertools.groupby(steps)])

    def test_is_a_dot_in_each_picture(self):
        source = 'data "x_y" "all" {\n  ids = [IDS]\n}\n'
        for text, words in ((layers(21), ()), (layers(21), ("-type=plan-destroy",)), (layers(21, source, "data.x_y.all.id"), ())):
            with self.subTest(words):
                self.root(text)
                mermaid = self.done("graph", "-format=mermaid", *words)
                self.assertEqual((1, 42), (mermaid.count('((" "))'), mermaid.count(" --> ")))
                self.assertEqual(1, self.done("graph", "-format=svg", *words).count('class="join"'))

    def test_that_dot_has_no_wave(self):
        self.root(layers(21))
        waves = re.findall(r'class="name".*class="wave"[^>]*>(\d)<', self.done("graph", "-format=svg"))
        self.assertEqual(["1"] * 21 + ["2"] * 21, sorted(waves))

    def test_a_narrow_one_is_no_dot(self):
        self.root(layers(20))
        self.assertNotIn('((" "))', self.done("graph", "-format=mermaid"))

    def test_nor_is_one_inside_a_collapsed_box(self):
        self.files({"main.tf": 'module "m" { source = "./m" }\nresource "x_y" "c" {}\n', "m/main.tf": layers(30)})
        self.assertNotIn('((" "))', self.done("graph", "-format=mermaid", "-module-depth=0"))

    def test_nor_one_that_the_reduction_leaves_with_one_edge(self):
        chain = "".join(f'resource "x_y" "a{at + 1}" {{ v = x_y.a{at}.id }}\n' for at in range(20))
        users = "".join(f'resource "x_y" "b{at}" {{ depends_on = [module.base] }}\n' for at in range(21))
        self.files({"base/main.tf": 'resource "x_y" "a0" {}\n' + chain,
                    "main.tf": 'module "base" { source = "./base" }\n' + users})
        mermaid = self.done("graph", "-format=mermaid", "-module-depth=1")
        self.assertEqual((0, 21, 20), tuple(map(mermaid.count, ('((" "))', " -.-> ", " --> "))))


class PackedFiles(unittest.TestCase):

    def test_one_beyond_the_limit_is_refused_as_too_large(self):
        self.assertEqual({"f": bytes(10)}, main.members_of(gzip.compress(bytes(10)), "f", 10))
        self.assertRaisesRegex(main.LimitReached, "too large", main.members_of, gzip.compress(bytes(11)), "f", 10)

    def test_a_saved_plan_has_a_higher_limit_because_it_holds_a_state(self):
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            archive.writestr("tfplan", bytes(11))
        self.assertEqual({"tfplan": bytes(11)}, main.members_of(packed.getvalue(), "f", 10))


class Pictures(unittest.TestCase):

    def test_the_critical_path_is_marked_and_the_legend_says_so(self):
        drawn = main.Drawn(deps("c>b d, b>a"))
        picture = main.render_svg(drawn._replace(critical=main.critical_nodes(drawn)))
        self.assertEqual((3, 2), (picture.count('class="node critical'), picture.count('class="plain critical"')))
        self.assertRegex(picture, 'class="sample critical".*>critical path<')
