"""Which nodes and arrows the blocks of a stack make: resources, data sources, values and all that refers.

Why an edge exists: the argument, its text, its line; and loops, each shown as its closed path with every hop.
"""
import random
import unittest

from native import SHORT, Stacks, drawing, nodes, plain
from support import FIXTURES, deps, drawn, main, write


class Nodes(Stacks):

    def test_every_resource_and_data_source_is_one_whether_used_or_not(self) -> None:
        self.root(plain("a") + """
resource "terraform_data" "none" { count = 0 }
resource "terraform_data" "each" { for_each = toset(["x", "y"]) }
data "terraform_remote_state" "d" { backend = "local" }
""")
        self.assertEqual("a data.d each none", nodes(self.done("graph")))

    def test_an_ephemeral_resource_is_one(self) -> None:
        self.root('ephemeral "vault_secret" "s" { path = terraform_data.a.id }\n' + plain("a"))
        picture = self.done("graph")
        self.assertEqual("a ephemeral.vault_secret.s", nodes(picture))
        self.assertEqual("ephemeral.vault_secret.s>a", drawing(picture))

    def test_values_and_settings_are_none(self) -> None:
        self.root(plain("a") + """
terraform { required_version = ">= 1.0" }
provider "terraform" {}
variable "v" { default = 1 }
locals { l = terraform_data.a.id }
output "o" { value = local.l }
""")
        self.assertEqual("a", nodes(self.done("graph")))

    def test_what_only_the_state_holds_stands_apart(self) -> None:
        self.root(plain("a"))
        write(self.directory, "terraform.tfstate", {
            "version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "l", "outputs": {}, "resources": [
                {"mode": "managed", "type": kind, "name": "old", "provider": 'provider["h.io/n/x"]', "instances": [
                    {"schema_version": 0, "attributes": {"id": "1"}}]} for kind in ("terraform_data", "cloud_box")]})
        self.assertEqual("a cloud_box.old old", nodes(self.done("graph")))


class References(Stacks):

    def test_one_counts_at_any_depth(self) -> None:
        self.assertEqual("a b", self.uses('[1, { k = ["x", { y = "${terraform_data.a.id}-${terraform_data.b.id}" }] }]'))

    def test_one_in_the_key_of_an_object_counts(self) -> None:
        self.assertEqual("a b", self.uses('{ (terraform_data.a.id) = 1, "${terraform_data.b.id}" = 2 }'))

    def test_a_whole_resource_can_be_meant(self) -> None:
        self.assertEqual("a", self.uses("terraform_data.a"))

    def test_what_is_known_before_anything_runs_makes_no_arrow(self) -> None:
        self.assertEqual("", self.uses('"${path.module} ${path.root} ${path.cwd} ${terraform.workspace}"'))

    def test_the_long_form_of_an_address_is_the_same_address(self) -> None:
        self.assertEqual("a", self.uses("resource.terraform_data.a.id"))

    def test_every_part_of_a_resource_that_refers_to_something_counts(self) -> None:
        self.assertEqual("x>a b c d e f g h i", self.arrows(plain("a b c d e f g h i") + """
resource "terraform_data" "x" {
  count            = length([terraform_data.a])
  triggers_replace = terraform_data.b
  depends_on       = [terraform_data.c]
  lifecycle {
    replace_triggered_by = [terraform_data.d.id]
    precondition {
      condition     = terraform_data.e.id != ""
      error_message = "e"
    }
    postcondition {
      condition     = self.id != terraform_data.f.id
      error_message = "f"
    }
  }
  connection { host = terraform_data.g.id }
  provisioner "local-exec" {
    command    = "echo ${self.id} ${terraform_data.h.id}"
    when       = create
    on_failure = continue
    connection { host = terraform_data.i.id }
  }
}
"""))

    def test_for_each_counts_and_each_is_no_name(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a") + """
resource "terraform_data" "x" {
  for_each = { k = terraform_data.a.id }
  input    = "${each.key}${each.value}"
}
"""))

    def test_replace_triggered_by_may_name_one_object_by_each_or_count(self) -> None:
        self.assertEqual("x>a", self.arrows("""
resource "terraform_data" "a" { count = 2 }
resource "terraform_data" "x" {
  count = 2
  lifecycle { replace_triggered_by = [terraform_data.a[count.index].id] }
}
"""))

    def test_what_names_something_without_using_it_makes_no_arrow(self) -> None:
        self.assertEqual("", self.arrows(plain("a b") + """
resource "terraform_data" "x" {
  input = 1
  lifecycle { ignore_changes = [input] }
}
moved {
  from = terraform_data.old
  to   = terraform_data.b
}
removed {
  from = terraform_data.gone
  lifecycle { destroy = false }
}
check "c" {
  assert {
    condition     = terraform_data.a.id != terraform_data.b.id
    error_message = "same"
  }
}
"""))

    def test_a_data_source_inside_a_check_is_an_ordinary_node(self) -> None:
        self.assertEqual("data.d>a", self.arrows(plain("a") + """
check "c" {
  data "terraform_remote_state" "d" {
    backend = "local"
    config  = { path = terraform_data.a.id }
  }
  assert {
    condition     = data.terraform_remote_state.d.outputs != {}
    error_message = "none"
  }
}
"""))

    def test_the_id_of_an_import_gives_its_target_an_arrow(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a x") + """
import {
  to = terraform_data.x
  id = terraform_data.a.id
}
"""))

    def test_so_does_its_for_each(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a") + """
resource "terraform_data" "x" { for_each = toset(["k"]) }
import {
  for_each = { k = terraform_data.a.id }
  to       = terraform_data.x[each.key]
  id       = each.value
}
"""))


class ValuesAreLookedThrough(Stacks):

    def test_a_chain_of_locals_ends_at_the_resources(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a") + """
resource "terraform_data" "x" { input = local.one }
locals {
  one   = local.two
  two   = [local.three]
  three = terraform_data.a.id
}
"""))

    def test_naming_a_local_takes_all_of_it(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a") + """
resource "terraform_data" "x" { input = local.both.text }
locals { both = { text = "x", other = terraform_data.a.id } }
"""))

    def test_an_unused_local_orders_nothing(self) -> None:
        self.assertEqual("", self.arrows(plain("a x") + "locals { unused = terraform_data.a.id }"))

    def test_depends_on_may_name_a_value_or_a_data_source(self) -> None:
        self.assertEqual("data.d>a, x>data.d", self.arrows(plain("a") + """
resource "terraform_data" "x" { depends_on = [local.l, data.terraform_remote_state.d] }
locals { l = terraform_data.a.id }
data "terraform_remote_state" "d" {
  backend    = "local"
  depends_on = [terraform_data.a]
}
"""))

    def test_who_uses_a_variable_waits_for_what_its_validation_refers_to(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a y") + """
resource "terraform_data" "x" { input = var.v }
variable "v" {
  default = 1
  validation {
    condition     = var.v != terraform_data.a.id
    error_message = "same"
  }
}
"""))

    def test_an_arrow_that_a_longer_path_implies_is_left_out(self) -> None:
        self.assertEqual("b>a, x>b", self.arrows(plain("a") + """
resource "terraform_data" "b" { input = terraform_data.a.id }
resource "terraform_data" "x" { input = [terraform_data.a.id, local.b] }
locals { b = terraform_data.b.id }
"""))


class Contraction(unittest.TestCase):

    def contracted(self, text: str, keep: str) -> str:
        return drawn(main.contract(deps(text), keep.split()))

    def test_a_path_through_others_is_one_edge(self) -> None:
        self.assertEqual("a>c d", self.contracted("a>x c, x>y d, y>c", "a c d"))

    def test_a_node_without_edges_stays(self) -> None:
        self.assertEqual({"a": set()}, main.contract(deps("a>x"), ["a"]))

    def test_the_graph_that_is_given_stays_as_it_is(self) -> None:
        graph = deps("a>x, b>x y, x>y, y>c d")
        main.contract(graph, "abcd")
        self.assertEqual(deps("a>x, b>x y, x>y, y>c d"), graph)

    def test_a_loop_among_the_others_is_looked_through_too(self) -> None:
        self.assertEqual("a>c d, b>c d", self.contracted("a>x, b>y, x>y c, y>z, z>x d", "a b c d"))

    def test_a_loop_through_others_stays_a_loop(self) -> None:
        self.assertEqual("a>a", self.contracted("a>x, x>a", "a"))

    def test_a_long_chain_of_others_ends_at_all_that_they_need(self) -> None:
        graph = {f"x{n}": {f"x{n - 1}", f"a{n}"} if n else {"a0"} for n in range(1_000)}
        graph["user"] = {"x999"}
        self.assertEqual({f"a{n}" for n in range(1_000)},
                         main.contract(graph, ["user", *(f"a{n}" for n in range(1_000))])["user"])

    def test_it_keeps_reachability_among_the_kept(self) -> None:
        source = random.Random(11)
        for _ in range(200):
            names = [f"n{n}" for n in range(source.randrange(2, 14))]
            graph = {name: {other for other in names if source.random() < 0.15} for name in names}
            keep = {name for name in names if source.random() < 0.6}
            found = main.contract(graph, keep)
            for name in keep:
                self.assertEqual(main.reachable(graph, name) & keep, main.reachable(found, name))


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


class AWrongCall(Stacks):

    def test_of_nonsensitive_does_not_end_the_question(self):
        self.root('resource "x_y" "a" { count = nonsensitive() }\n')
        self.assertIn("wave 1: x_y.a (?)", self.done("order"))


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
