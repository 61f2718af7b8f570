"""What will really run: the instances of blocks, and the inputs that decide them."""
import json
import os

from native import Stacks, drawing

CHAIN = """variable "n" {
  type    = number
  default = 0
}
resource "x_y" "a" {}
resource "x_y" "b" {
  count = var.n
  after = x_y.a.id
}
resource "x_y" "c" { after = x_y.b[*].id }
"""


class Counted(Stacks):

    def setUp(self):
        super().setUp()
        self.root(CHAIN)

    def instances(self, *words):
        return json.loads(self.done("order", "-json", *words))["instances"]


class BlocksWithoutInstances(Counted):

    def test_they_are_left_out_but_order_passes_through_them(self):
        self.assertEqual("wave 1: x_y.a wave 2: x_y.c critical path (2 steps): x_y.a -> x_y.c With the default values,"
                         " 1 resource has no instances and is not shown. Add -full to show all.",
                         " ".join(self.done("order").split()))
        self.assertNotIn("x_y.b", self.done("graph", "-format=svg") + self.done("graph", "-format=mermaid"))

    def test_dot_and_full_keep_them(self):
        self.assertEqual("x_y.b>x_y.a, x_y.c>x_y.b", drawing(self.done("graph")))
        self.assertIn("wave 2: x_y.b\n", self.done("order", "-full"))

    def test_why_names_the_value_that_switches_one_off(self):
        self.files({"terraform.tfvars": "\nn = 0\n"})
        told = "x_y.b is switched off: its count is 0 (main.tf:7).\n  var.n is 0 (terraform.tfvars:2)\n"
        self.assertIn(told, self.done("why", "x_y.b"))
        self.assertIn(told, self.done("why", "x_y.c", "x_y.b"))

    def test_several_show_as_a_number_and_too_many_as_not_known(self):
        self.assertIn("wave 2: x_y.b (x3)\n", self.done("order", "-var=n=3"))
        self.assertIn("The limit is 100,000 instances", " ".join(self.done("order", "-var=n=1e9").split()))

    def test_each_instance_of_a_module_has_its_own(self):
        self.root('module "m" {\n  source = "./m"\n  for_each = { "a\\"" = 1, b = 0 }\n  n = each.value\n}\n'
                  'module "off" {\n  source = "./m"\n  lifecycle { enabled = false }\n}\n', m=CHAIN)
        found = self.instances()
        self.assertEqual((['module.m["a\\""].x_y.b[0]'], []), (found["module.m.x_y.b"], found["module.off.x_y.a"]))

    def test_a_variable_shows_what_it_reaches(self):
        self.assertEqual(["x_y.b", "x_y.c"], json.loads(self.done("order", "-json", "-var=n=1", "var.n"))["places"][0]["after"])


class InputsDecide(Counted):

    def test_a_later_source_wins(self):
        self.files({"terragrunt.hcl": "inputs = { n = 1 }"})
        counts = [len(self.instances()["x_y.b"])]
        os.environ["TF_VAR_n"] = "2"
        for files, words in (({}, ()), ({"terraform.tfvars": "n = 3"}, ()), ({"a.auto.tfvars.json": {"n": 4}}, ()),
                             ({"f": "n = 5"}, ("-var=n=9", "-var-file=f")), ({}, ("-var-file=f", "-var", "n=6"))):
            self.files(files)
            counts.append(len(self.instances(*words)["x_y.b"]))
        self.assertEqual([1, 2, 3, 4, 5, 6], counts)

    def test_the_files_of_a_unit_lie_over_those_of_its_module(self):
        self.files({"u/terragrunt.hcl": 'terraform { source = "../m" }', "u/terraform.tfvars": "n = 0", "u/x": "",
                    "m/z.auto.tfvars": "n = 1", "m/main.tf": CHAIN.replace("var.n", 'fileexists("x") ? var.n : 0')})
        self.directory = self.path("u")
        self.assertEqual(["x_y.b[0]"], self.instances()["x_y.b"])

    def test_a_file_that_was_not_chosen_leaves_its_variables_open(self):
        self.files({"env/prod.tfvars": "n = 1"})
        self.assertIsNone(self.instances()["x_y.b"])
        self.assertIn("-var-file=env/prod.tfvars", self.done("order"))

    def test_the_workspace_is_known_only_if_one_is_selected(self):
        self.root('resource "x_y" "a" { count = terraform.workspace == "prod" ? 1 : 0 }')
        self.assertEqual({"x_y.a": None}, self.instances())
        self.files({".terraform/environment": "prod"})
        self.assertEqual({"x_y.a": ["x_y.a[0]"]}, self.instances())

    def test_a_bad_input_gets_a_clear_error(self):
        self.files({"bad": "\nn = var.x"})
        for option, said in (("-var=n", "NAME=VALUE"), ("-var=z=1", 'no variable "z"'), ("-var=n=x", "a number is required"),
                             ("-var-file=none", "no such file"), ("-var-file=bad", "bad:2")):
            self.assertIn(said, self.refused("order", option))

    def test_each_call_computes_its_own_module_source(self):
        self.root("".join(f'module "{name}" {{\n  source = "./m"\n  kind = "{name}"\n}}\n' for name in "ab"),
                  m='variable "kind" {}\nmodule "i" { source = "../${var.kind}" }',
                  a='resource "x_y" "a" {}', b='resource "x_y" "b" {}')
        self.assertEqual(["module.a.module.i.x_y.a", "module.b.module.i.x_y.b"], [*self.instances()])
