"""A count or for_each that cannot be determined until apply: where the unknown comes from, and what helps."""
import json

from native import Stacks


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
