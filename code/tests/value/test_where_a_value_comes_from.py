"""The way back from a value to where it is written, as `why` and `review` tell it.

A count or for_each that cannot be determined until apply: where the unknown comes from, and what helps.
"""
import json

from native import Stacks, block

from tables import Specs

AROUND = """\
variable "on" { default = true }
variable "off" { default = false }
variable "env" { default = "dev" }
locals {
  zero  = 0
  sizes = {
    dev  = 0
    prod = 3
  }
  list  = [1, local.zero]
  teams = { a = { on = var.off }, b = { on = false } }
  rows  = [{ n = 1 }, { n = local.zero }]
}
resource "x_y" "b" { size = local.zero }
variable "x" {}
"""


class WhatSwitchesABlockOff(Specs):

    def reasons(self, line):
        self.root(AROUND + block("x_y.a", line))
        _, *lines = self.done("why", "x_y.a").partition("\n\n")[0].splitlines()
        return ", ".join(map(str.strip, lines)).replace("main.tf:", "line ") or "itself"

    def test_the_side_of_a_condition_that_decides(self):
        self.agree("""
            count = 0  ->  itself
            count = var.off ? 1 : 0  ->  var.off is false (line 2)
            count = var.on ? local.zero : 1  ->  local.zero is 0 (line 5)
            count = var.on && var.off ? 1 : 0  ->  var.off is false (line 2)
            count = var.off || var.on ? 0 : 1  ->  var.on is true (line 1)
            count = var.off && local.zero == 1 ? 1 : 0  ->  var.off is false (line 2)
            count = var.off || !var.on ? 1 : 0
                ->  var.off is false (line 2), var.on is true (line 1)
            count = var.env == "prod" ? 1 : 0  ->  var.env is "dev" (line 3)
            count = local.zero + local.zero  ->  local.zero is 0 (line 5)
            lifecycle { enabled = var.off }  ->  var.off is false (line 2)""", self.reasons)

    def test_the_element_that_was_chosen(self):
        self.agree("""
            count = local.sizes[var.env]  ->  local.sizes.dev is 0 (line 7)
            count = lookup(local.sizes, "dev", 1)  ->  local.sizes.dev is 0 (line 7)
            count = lookup(local.sizes, "test", local.zero)  ->  local.zero is 0 (line 5)
            count = element(local.list, 3)  ->  local.zero is 0 (line 5)
            count = (local.rows[*].n)[1]  ->  local.zero is 0 (line 5)
            count = { (var.env) = local.zero, b = 1 }.dev  ->  local.zero is 0 (line 5)
            count = x_y.b.size  ->  local.zero is 0 (line 5)""", self.reasons)

    def test_the_argument_that_a_function_took(self):
        self.agree("""
            count = tonumber(local.sizes.dev)  ->  local.sizes.dev is 0 (line 7)
            count = merge({ dev = 1 }, local.sizes, { b = 1 }).dev
                ->  local.sizes.dev is 0 (line 7)
            count = merge([{ dev = 1 }, local.sizes, {}]...).dev  ->  local.sizes.dev is 0 (line 7)
            count = try(local.sizes.test, local.zero, 1)  ->  local.zero is 0 (line 5)
            count = coalesce(null, local.zero, 1)  ->  local.zero is 0 (line 5)""", self.reasons)

    def test_the_condition_or_the_element_of_a_loop(self):
        self.agree("""
            for_each = toset([for k, v in local.teams : k if v.on])
                ->  var.off is false (line 2), local.teams.b.on is false (line 11)
            count = [for row in local.rows : row.n][1]  ->  local.zero is 0 (line 5)
            count = [for row in local.rows : row.n if row.n < 1][0]  ->  local.zero is 0 (line 5)
            count = { for k, v in local.sizes : upper(k) => v }.DEV
                ->  local.sizes.dev is 0 (line 7)""", self.reasons)

    def test_null_for_a_variable_that_is_not_nullable_leads_to_its_default(self):
        inner = block('variable "n"', "default = 0", "nullable = false") + block(
            "x_y.a", "count = var.n")

        def reasons(code):
            self.root(block('module "m"', 'source = "./m"', f"n = {code}"), m=inner)
            return self.done("why", "module.m.x_y.a").splitlines()[1].strip()
        self.agree("""
            null  ->  module.m.var.n is 0 (m/main.tf:2)
            0  ->  module.m.n is 0 (main.tf:3)""", reasons)


class WhatKeepsABlockFromBeingPlanned(Specs):

    def finding(self, line, *data):
        self.root(block("x_y.new") + block("x_y.off", "count = 0") + block("data.x_y.d", *data)
                  + block("locals", "ids = [x_y.new.id]") + block("x_y.a", line))
        found = json.loads(self.run_main("review", "-json").out)["findings"]
        return " ".join(f"{each['message'].partition('. ')[2]} {each['fix'].partition(', or')[0]}."
                        for each in found) or "nothing"

    def test_the_advice_fits_the_expression(self):
        self.agree("""
            for_each = toset(local.ids)
                ->  Its for_each (main.tf:12) takes its keys from local.ids, which holds x_y.new.id.
                Give the elements fixed keys, with a moved block for each that exists.
            for_each = try({ a = x_y.new.id }, {})
                ->  Its for_each (main.tf:12) takes its keys from x_y.new.id. Read the value without
                try(), which makes all of it unknown.
            for_each = { for k in ["a"] : k => 1 if x_y.new.id != "" }
                ->  Its for_each (main.tf:12) takes its keys from x_y.new.id. Filter the elements by
                a boolean of their own.
            for_each = x_y.new.id == "" ? {} : { a = 1 }
                ->  Its for_each (main.tf:12) takes its keys from x_y.new.id. Use a separate boolean variable
                as the condition.
            count = length(compact(local.ids))
                ->  Its count (main.tf:12) depends on local.ids, which holds x_y.new.id. Base
                the count on a value that is known at plan time.
            count = length(local.ids)  ->  nothing""", self.finding)

    def test_a_data_source_waits_for_new_objects_and_for_unknown_arguments(self):
        self.agree("""
            depends_on = [x_y.new]
                ->  Its count (main.tf:13) depends on data.x_y.d.n. That is not read until apply,
                because data.x_y.d has x_y.new in its depends_on. Remove depends_on from data.x_y.d
                if the read works without it. Else pass the values in.
            depends_on = [x_y.off]  ->  nothing
            name = x_y.new.id
                ->  Its count (main.tf:13) depends on data.x_y.d.n. That is not read until apply,
                because data.x_y.d has x_y.new.id in its name. Pass the values in instead of looking
                them up.
            name = local.ids[0]
                ->  Its count (main.tf:13) depends on data.x_y.d.n. That is not read until apply,
                because one of its arguments is unknown. Pass the values in instead of looking them
                up.
            name = "a"  ->  nothing""", lambda line: self.finding("count = data.x_y.d.n", line))

    def test_an_imported_object_is_not_new(self):
        self.root(block("x_y.new") + block("import", "to = x_y.new", 'id = "a"')
                  + block("x_y.a", "for_each = toset([x_y.new.id])"))
        self.says(self.told("review"), "No findings in 2 resources.")

    def test_why_names_each_reference_on_the_way(self):
        self.root(block("x_y.new") + block("locals", "a = { k = x_y.new.id, other = 1 }",
                                           "b = merge(local.a, { more = 2 })")
                  + block('module "m"', 'source = "./m"', "for_each = toset([local.b.k])"),
                  m=block("x_y.a"))
        self.says(self.told("why", "module.m.x_y.a").partition("\n\n")[0], """
            module.m.x_y.a cannot be planned until x_y.new exists:
              module.m.for_each uses local.b.k (main.tf:9)
              local.b uses local.a (main.tf:5)
              local.a.k uses x_y.new.id (main.tf:4)
              It needs x_y.new.id, which is unknown until apply.""")
        self.says(self.told("order"), """
            wave 1: x_y.new
            wave 2: module.m.x_y.a (?)
            critical path (2 steps): x_y.new -> module.m.x_y.a (?)

            (?) count or for_each is unknown for 1 resource. It needs x_y.new.id, which
            is unknown until apply.""")


class ThroughInstances(Specs):

    def reasons(self, code):
        self.root(block("locals", "zero = 0", "one = 1", "rows = {", "  a = { n = local.one }",
                        "  b = { n = local.zero }", "}")
                  + block("x_y.each", "for_each = local.rows", "size = each.value.n")
                  + block("x_y.row", "count = 2",
                          "v = { n = count.index == 0 ? local.one : local.zero }")
                  + block('module "m"', 'source = "./m"', "v = local.rows")
                  + block("x_y.a", f"count = {code}"),
                  m=block('variable "v"') + block('output "first"', "value = 1")
                  + block('output "rows"', "value = var.v"))
        _, *lines = self.done("why", "x_y.a").partition("\n\n")[0].splitlines()
        return ", ".join(map(str.strip, lines))

    def test_only_the_instance_and_the_part_that_are_named_count(self):
        self.agree("""
            x_y.each["b"].size  ->  local.zero is 0 (main.tf:2)
            x_y.each[lower("B")].size  ->  local.zero is 0 (main.tf:2)
            x_y.row[1].v.n  ->  local.zero is 0 (main.tf:2)
            (x_y.row[*].v)[1].n  ->  local.zero is 0 (main.tf:2)
            module.m.rows.b.n  ->  local.zero is 0 (main.tf:2)
            lookup(module.m.rows, "b").n  ->  local.zero is 0 (main.tf:2)
            [for each in [local.rows.b] : each.n][0]  ->  local.zero is 0 (main.tf:2)
            """, self.reasons)

    def test_a_line_inside_a_long_expression_is_found(self):
        self.root(block("locals", "sizes = merge(", "  { a = 1 },", "  {", "    b = x_y.new.id",
                        "  },", ")")
                  + block("x_y.new") + block("x_y.a", "count = length(local.sizes.b)"))
        self.says(self.done("why", "x_y.a").partition("\n\n")[0], """
            x_y.a cannot be planned until x_y.new exists:
              x_y.a.count uses local.sizes.b (main.tf:12)
              local.sizes uses x_y.new.id (main.tf:5)
              It needs x_y.new.id, which is unknown until apply.""")

    def test_the_advice_stands_where_the_unknown_value_is_passed_in(self):
        self.root(block("x_y.new") + block('module "a"', 'source = "./a"', "", "v = x_y.new.id"),
                  a=block('variable "v"') + block('module "b"', 'source = "../b"', "v = var.v"),
                  b=block('variable "v"') + block("x_y.a", "for_each = toset([var.v])"))
        self.says(self.told("review"), """
            main.tf

              line 6, warning (unknown-until-apply):
                module.a.module.b.x_y.a cannot be planned until x_y.new exists
                Its for_each (b/main.tf:4) takes its keys from var.v, which holds x_y.new.id
                -> Give the elements fixed keys, with a moved block for each that exists,
                or apply once with -target=x_y.new

            1 finding in 2 resources.""")

    def test_a_chain_of_any_length_keeps_its_origin(self):
        chain = [f"l{at + 1} = upper(local.l{at})" for at in range(70)]
        self.root(block("x_y.new") + block("locals", "l0 = x_y.new.id", *chain)
                  + block("x_y.a", "for_each = toset([local.l70])"))
        self.assertEqual("x_y.new.id, which is unknown until apply", self.keys())

    def test_a_target_keeps_its_keys_only_inside_a_module_with_instances(self):
        self.root(block("x_y.new", "count = 1") + block('module "m"', 'source = "./m"', "count = 1")
                  + block("x_y.a", 'for_each = toset([x_y.new[0].id, module.m[0].id])'),
                  m=block("x_y.b") + block('output "id"', "value = x_y.b.id"))
        finding, = json.loads(self.run_main("review", "-json").out)["findings"]
        self.says(finding["fix"], """
            Give the elements fixed keys, with a moved block for each that exists,
            or apply once with -target=x_y.new
                -target='module.m[0].x_y.b'""")

    def test_of_two_sides_that_decide_the_first_is_named(self):
        self.root(block("locals", "a = false", "b = false")
                  + block("x_y.a", "count = local.a && local.b ? 1 : 0"))
        self.says(self.done("why", "x_y.a").partition("\n\n")[0], """
            x_y.a is switched off: its count is 0 (main.tf:6).
              local.a is false (main.tf:2)""")


class TheWayToAnUnknownValue(Specs):

    def test_it_leads_past_known_inputs_and_through_values_with_several_unknown_parts(self):
        self.root(block("x_y.b") + block("x_y.c") + block("locals", 'known = ["k"]', "ids = [x_y.b.id, x_y.c.id]")
                  + block("x_y.a", "for_each = toset(concat(local.known, local.ids))"))
        told = self.done("why", "x_y.a").partition("\n\n")[0]
        self.assertIn("local.ids", told)
        self.assertIn("uses x_y.b.id", told)
        self.assertNotIn("local.known", told)


class ReviewFindsIt(Stacks):

    def found(self, argument, given="v = x_y.a.arn", more=""):
        """Return the findings for a module whose resource has this count or for_each."""
        self.root(f'resource "x_y" "a" {{ name = "n" }}\nmodule "m" {{\n  source = "./m"\n  {given}\n}}\n{more}',
                  m=f'variable "v" {{ default = 1 }}\ndata "x_z" "d" {{}}\nresource "x_y" "b" {{ {argument} }}')
        return [(each["level"], each["line"], each["fix"].partition(",")[0])
                for each in json.loads(self.run_main("review", "-all", "-json").out)["findings"]
                if each["rule"] == "unknown-until-apply"]

    def test_the_finding_stands_at_the_call_with_advice_that_fits(self):
        self.assertEqual([("warning", 4, "Give the elements fixed keys")], self.found("for_each = toset([var.v])"))
        self.assertEqual([("warning", 4, "Use a separate boolean variable as the condition")],
                         self.found("count = var.v != null ? 1 : 0"))
        self.assertEqual([("warning", 4, "Remove depends_on from module.m if the read works without it."
                           " Else pass the values in")],
                         self.found("count = length(data.x_z.d.all)", "depends_on = [x_y.a]"))

    def test_what_a_plan_may_know_makes_no_finding(self):
        for argument in ("for_each = { k = var.v }", "count = length([var.v])", "count = length(data.x_z.d.all)",
                         'count = length(toset([var.v, "a"])) > 0 ? 1 : 0'):
            self.assertEqual([], self.found(argument), argument)
        for given in ("v = x_y.a.name", "v = x_y.a.color"):
            self.assertEqual([], self.found("for_each = toset([var.v])", given), given)
        self.assertEqual([], self.found("for_each = toset([var.v])", more='import {\n  to = x_y.a\n  id = "i"\n}'))

    def test_where_versions_differ_it_is_a_note(self):
        self.assertEqual("note", self.found('count = false && var.v == "" ? 1 : 0')[0][0])

    def test_why_shows_the_way_and_validate_keeps_its_verdict(self):
        self.found("for_each = toset([var.v])")
        self.assertEqual(["module.m.x_y.b cannot be planned until x_y.a exists:",
                          "  module.m.x_y.b.for_each uses var.v (m/main.tf:3)", "  module.m.v uses x_y.a.arn (main.tf:4)"],
                         self.done("why", "x_y.b").splitlines()[:3])
        self.assertIn("Success!", self.done("validate"))

    def test_a_manifest_needs_its_cluster_during_the_plan(self):
        self.root('resource "aws_eks_cluster" "c" {}\nprovider "kubernetes" { host = aws_eks_cluster.c.endpoint }\n'
                  'resource "kubernetes_manifest" "m" {}')
        self.assertIn("kubernetes_manifest.m cannot be planned until aws_eks_cluster.c exists", self.run_main("review").out)

    def test_a_plan_that_failed_is_a_finding(self):
        self.files({"p": {"format_version": "1.2", "resource_changes": [], "errored": True}})
        ran = self.run_main("review", "-plan=p")
        self.assertEqual((2, True), (ran.status, "Planning stopped early" in ran.out))
