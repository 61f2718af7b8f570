"""Large inputs: joining nodes instead of all pairs, limits, and pictures that stay readable."""
import gzip
import io
import itertools
import json
import random
import re
import unittest
import zipfile
from unittest import mock

from native import Stacks
from support import deps, main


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
