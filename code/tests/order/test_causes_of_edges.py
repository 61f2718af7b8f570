"""Why an edge exists: the argument, its text, its line; and loops, each shown as its closed path with every hop."""
import unittest

from native import SHORT, Stacks, plain
from support import FIXTURES

import main


class Loops(Stacks):

    def loop(self, text: str, **modules: str) -> tuple[str, list[str]]:
        """Return the path of the only loop and the lines on its edges, without the type that is used here."""
        self.root(text, **modules)
        found = self.errors()
        self.assertEqual(1, len(found), found)
        return found[0]

    def errors(self) -> list[tuple[str, list[str]]]:
        """Return the path of each loop with the lines on its edges."""
        config = main.load_config(self.directory)
        error = main.cycle_error(config, *main.config_graph(config))
        assert error is not None
        return [(SHORT.sub("", found.summary), SHORT.sub("", found.detail).partition("\n\n")[0].splitlines())
                for found in error.diagnostics]

    def test_each_edge_has_its_argument_its_text_and_its_line(self) -> None:
        self.assertEqual(("Cycle: a -> b -> a", [
            "a needs b: input.rules[1] uses b.output.id (main.tf:2)",
            "b needs a: triggers_replace = a (main.tf:5)",
        ]), self.loop("""resource "terraform_data" "a" {
  input = { rules = [1, "x-${terraform_data.b.output.id}"] }
}
resource "terraform_data" "b" {
  triggers_replace = terraform_data.a
}"""))

    def test_one_through_locals_outputs_variables_and_modules_shows_every_hop(self) -> None:
        self.assertEqual((
            "Cycle: local.ids -> a -> module.net.output.address -> module.net.n -> module.net.var.range -> local.ids", [
            "local.ids needs a: ids[0] = a.id (main.tf:2)",
            "a needs module.net.output.address: input = module.net.address (main.tf:5)",
            "module.net.output.address needs module.net.n: value = n.output (net/main.tf:6)",
            "module.net.n needs module.net.var.range: input = var.range (net/main.tf:3)",
            "module.net.var.range needs local.ids: range = local.ids[0] (main.tf:9)",
        ]), self.loop("""locals {
  ids = [terraform_data.a.id]
}
resource "terraform_data" "a" {
  input = module.net.address
}
module "net" {
  source = "./net"
  range  = local.ids[0]
}""", net="""variable "range" {}
resource "terraform_data" "n" {
  input = var.range
}
output "address" {
  value = terraform_data.n.output
}"""))

    def test_one_through_the_settings_of_a_call(self) -> None:
        self.assertEqual(("Cycle: module.m (call) -> a -> module.m.output.o -> module.m (call)", [
            "module.m (call) needs a: depends_on = a (main.tf:3)",
            "a needs module.m.output.o: input = module.m.o (main.tf:6)",
            "module.m.output.o needs module.m (call): everything in the module waits for the depends_on of its call"
            " (m/main.tf:1)",
        ]), self.loop("""module "m" {
  source     = "./m"
  depends_on = [terraform_data.a]
}
resource "terraform_data" "a" {
  input = module.m.o
}""", m='output "o" { value = 1 }'))

    def test_one_through_a_whole_module(self) -> None:
        self.assertEqual(("Cycle: module.m -> module.m.var.v -> module.m", [
            "module.m needs module.m.var.v: the module contains it (main.tf:1)",
            "module.m.var.v needs module.m: v = module.m (main.tf:3)",
        ]), self.loop('module "m" {\n  source = "./m"\n  v      = module.m\n}', m='variable "v" {}'))

    def test_one_through_the_configuration_of_a_provider(self) -> None:
        self.assertEqual(("Cycle: cloud_box.x -> provider.cloud -> cloud_box.x", [
            "cloud_box.x needs provider.cloud: the configuration of its provider (main.tf:1)",
            "provider.cloud needs cloud_box.x: host = cloud_box.x.address (main.tf:2)",
        ]), self.loop('resource "cloud_box" "x" {}\nprovider "cloud" { host = cloud_box.x.address }'))

    def test_who_only_needs_the_loop_is_not_named(self) -> None:
        path, _ = self.loop("""
resource "terraform_data" "a" { input = terraform_data.b.id }
resource "terraform_data" "b" { input = terraform_data.a.id }
resource "terraform_data" "c" { input = terraform_data.a.id }""")
        self.assertEqual("Cycle: a -> b -> a", path)

    def test_no_loop_no_error(self) -> None:
        self.root(plain("a"))
        config = main.load_config(self.directory)
        self.assertIsNone(main.cycle_error(config, *main.config_graph(config)))


class HowToBreakIt(unittest.TestCase):

    def details(self, name: str, *inputs: str) -> list[str]:
        """Return what is said of the loops of a fixture, or of resources a, b, ... with these arguments."""
        texts = {"main.tf": "".join(f'resource "terraform_data" "{letter}" {{\n{given}\n}}\n'
                                    for letter, given in zip("abcdefghijkl", inputs))}
        config = main.load_config(".", {"": texts}) if inputs else main.load_config(str(FIXTURES / name))
        error = main.cycle_error(config, *main.config_graph(config))
        assert error is not None
        return [f"{found.summary}\n{found.detail}" for found in error.diagnostics]

    def test_a_depends_on_entry_can_simply_go(self) -> None:
        self.assertIn("remove a depends_on entry listed above", self.details(
            "", "input = terraform_data.b.id", "depends_on = [terraform_data.a]")[0])

    def test_two_loops_are_two_errors(self) -> None:
        self.assertEqual(["Cycle: terraform_data.a -> terraform_data.b -> terraform_data.a",
                          "Cycle: terraform_data.a -> terraform_data.c -> terraform_data.a"],
                         [text.splitlines()[0] for text in self.details("cycle-eight")])

    def test_a_tangle_is_cut_short(self) -> None:
        names = [f"terraform_data.{name}" for name in "abcdefghijkl"]
        found = self.details("", *(f"input = [{', '.join(other for other in names if other != name)}]" for name in names))
        self.assertLessEqual(len(found), 21)


class Causes(unittest.TestCase):

    def cause(self, edge: str, text: str) -> main.Cause:
        """Return why an edge "b>a" exists."""
        node, _, need = edge.partition(">")
        config = main.load_config(".", {"": {"main.tf": text}})
        found: main.Cause = main.config_graph(config)[1][f"terraform_data.{node}", f"terraform_data.{need}"]
        return found

    def test_the_way_into_a_value_is_written_as_an_expression_would(self) -> None:
        text = plain("a") + 'resource "terraform_data" "b" {\n  input = [0, { k = { "k k" = [terraform_data.a.id] } }]\n}'
        self.assertEqual('input[1].k["k k"][0]', self.cause("b>a", text).argument)

    def test_of_several_the_first_reference_is_taken(self) -> None:
        text = plain("a") + """resource "terraform_data" "b" {
  depends_on       = [terraform_data.a]
  triggers_replace = terraform_data.a.id
  input            = terraform_data.a
}"""
        self.assertEqual("triggers_replace", self.cause("b>a", text).argument)

    def test_no_edge_is_without_one(self) -> None:
        graph, causes = main.config_graph(main.load_config(str(FIXTURES / "demo")))
        self.assertEqual([], [(node, need) for node, found in graph.items() for need in found if not causes[node, need].text])


class ExplicitEdges(Stacks):
    """Edges that only depends_on makes are dashed in pictures."""

    def dashed(self, text: str, **modules: str) -> list[str]:
        """Return the edges that are dashed."""
        self.root(plain("a") + text, **modules)
        return [SHORT.sub("", line.partition(" [")[0].replace('"', "").replace(" -> ", ">").strip())
                for line in self.done("graph").splitlines() if "dashed" in line]

    def test_depends_on_makes_them(self) -> None:
        self.assertEqual(["b>a"], self.dashed('resource "terraform_data" "b" { depends_on = [terraform_data.a] }'))

    def test_a_reference_beside_it_takes_precedence(self) -> None:
        self.assertEqual([], self.dashed("""resource "terraform_data" "b" {
  depends_on = [terraform_data.a]
  input      = terraform_data.a.id
}"""))

    def test_so_does_one_through_a_local(self) -> None:
        self.assertEqual([], self.dashed("""resource "terraform_data" "b" {
  depends_on = [terraform_data.a]
  input      = local.x
}
locals { x = terraform_data.a.id }"""))

    def test_depends_on_a_value_is_explicit_down_to_the_resource(self) -> None:
        self.assertEqual(["b>a"], self.dashed(
            'resource "terraform_data" "b" { depends_on = [local.x] }\nlocals { x = terraform_data.a.id }'))

    def test_so_is_depends_on_of_and_on_a_module(self) -> None:
        self.assertEqual(["b>module.m.x", "module.m.x>a"], self.dashed("""module "m" {
  source     = "./m"
  depends_on = [terraform_data.a]
}
resource "terraform_data" "b" { depends_on = [module.m] }""", m=plain("x")))
