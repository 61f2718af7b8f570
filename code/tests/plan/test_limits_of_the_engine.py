"""The work of the engine grows no faster than the job, and what it cannot store is refused first."""
from unittest import mock

from engine import Engine, call, output, thing
from native import block
from support import main


def nested(depth, inner="1"):
    """Return locals in which local.deep has so many levels. No single expression may have as many."""
    steps = range(0, depth, 50)
    lines = [f"n{at + 50} = {'[' * min(50, depth - at)}local.n{at}{']' * min(50, depth - at)}" for at in steps]
    return block("locals", f"n0 = {inner}", *lines, f"deep = local.n{steps[-1] + 50}")


class ADeepValue(Engine):

    def test_at_the_limit_it_is_applied_and_read_again(self):
        for inner in "12":
            self.applied(nested(200, inner) + thing("a", "input = local.deep") + output("o", "local.deep"))
        self.assertIn("No changes.", self.done("plan", "-out=p"))
        self.done("show", "-json", "p")

    def test_beyond_the_limit_nothing_runs(self):
        for user in (thing("a", "input = local.deep"), output("o", "local.deep")):
            self.root(nested(201) + thing("first") + user)
            self.stops("The limit for a value in the state is 200 levels")
            self.assertEqual(self.names(), ["main.tf"])

    def test_the_levels_of_an_unknown_part_count(self):
        self.root(nested(200) + thing("a", "input = local.deep") + thing("b", "input = [terraform_data.a.output]"))
        self.stops("Nested too deeply")
        self.assertEqual(self.names(), ["main.tf"])


class ALongChainOfUnknownValues(Engine):

    def test_may_begin_with_try(self):
        links = [f"l{n + 1} = upper(local.l{n})" for n in range(70)]
        self.applied(thing("a", 'input = { x = "a" }') + output("o", "local.l70")
                     + block("locals", "l0 = try(terraform_data.a.output, null).x", *links))
        self.assertEqual(self.value("o"), "A")


class ALargeMapForEachInstanceOfAModule(Engine):

    def conversions(self, size, passed, default=""):
        table = "{" + ", ".join(f"k{n} = {{ n = {n} }}" for n in range(size)) + "}"
        variable = block('variable "table"', "type = map(object({ n = string }))", default.replace("TABLE", table))
        self.files({"terraform.tfstate": ""})
        with mock.patch.object(main, "convert", wraps=main.convert) as convert:
            self.applied(block("locals", f"table = {table}") + call("m", "for_each = local.table", "key = each.key", passed),
                         m=variable + block('variable "key"') + thing("a", "input = var.table[var.key].n"))
        return convert.call_count

    def test_it_is_converted_once(self):
        for passed, default in (("table = local.table", ""), ("table = merge(local.table, {})", ""),
                                ('table = each.key == "" ? null : local.table', ""), ("", "default = TABLE")):
            self.assertLess(self.conversions(80, passed, default), 5 * self.conversions(20, passed, default), passed)

    def test_also_inside_an_object_that_is_new_for_each_instance(self):
        def conversions(size):
            table = "{" + ", ".join(f"k{n} = {{ n = {n} }}" for n in range(size)) + "}"
            variable = block('variable "own"', "type = object({ key = string, table = map(object({ n = string })) })")
            self.root(block("locals", f"table = {table}")
                      + call("m", "for_each = local.table", "own = { key = each.key, table = local.table }"), m=variable)
            with mock.patch.object(main, "convert", wraps=main.convert) as convert:
                self.done("plan")
            return convert.call_count
        self.assertLess(conversions(80), 5 * conversions(20))

    def test_what_differs_between_the_instances_is_not_shared(self):
        self.applied(call("m", "count = 2", "id = uuid()") + output("o", "length(toset(module.m[*].o))"),
                     m=block('variable "id"') + output("o", "var.id"))
        self.assertEqual(self.value("o"), 2)
