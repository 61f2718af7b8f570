"""Modules and provider configurations: which arrows they pass on, where modules are found, what is wrong with a call."""
import json
import os
import unittest
import unittest.mock

from native import Stacks, drawing, nodes, plain
import main

TWO = plain("p q") + """
output "p" { value = terraform_data.p.id }
output "q" { value = terraform_data.q.id }
"""
CALL = 'module "m" { source = "./m" }\n'


class Outputs(Stacks):

    def needs(self, expression: str, setting: str = "") -> str:
        """Return what a resource waits for that uses this expression of a module with two resources."""
        text = f'module "m" {{\n  source = "./m"\n  {setting}\n}}\nresource "terraform_data" "x" {{\n  input = {expression}\n}}\n'
        return self.arrows(text, m=TWO).replace("module.m.", "").replace("x>", "")

    def test_one_output_is_only_what_that_output_uses(self) -> None:
        self.assertEqual("p", self.needs("module.m.p"))
        self.assertEqual("p q", self.needs('module.m["p"]'))

    def test_a_module_without_an_output_is_all_that_it_holds(self) -> None:
        self.assertEqual("p q", self.needs("module.m"))

    def test_a_splat_or_a_computed_index_is_all_too(self) -> None:
        for expression in ("module.m[*].p", "one(module.m[*].p)", "module.m.*.p", "module.m[length([1])].p",
                           "[for one in module.m : one.p]"):
            with self.subTest(expression):
                self.assertEqual("p q", self.needs(expression, "count = 2"))

    def test_a_literal_index_is_the_one_output(self) -> None:
        self.assertEqual("p", self.needs("module.m[0].p", "count = 1"))
        self.assertEqual("p", self.needs('module.m["k"].p', 'for_each = toset(["k"])'))

    def test_depends_on_a_module_is_all_that_it_holds(self) -> None:
        self.assertEqual("x>module.m.p module.m.q", self.arrows(CALL + """
resource "terraform_data" "x" { depends_on = [module.m] }
""", m=TWO))

    def test_an_output_also_waits_for_its_depends_on_and_precondition(self) -> None:
        self.assertEqual("x>module.m.a module.m.b module.m.c", self.arrows(CALL + """
resource "terraform_data" "x" { input = module.m.o }
""", m=plain("a b c") + """
output "o" {
  value      = terraform_data.a.id
  depends_on = [terraform_data.b]
  precondition {
    condition     = terraform_data.c.id != ""
    error_message = "c"
  }
}
"""))


class Calls(Stacks):

    def test_who_uses_a_variable_inside_waits_for_what_the_call_gives_it(self) -> None:
        self.assertEqual("module.m.p>a", self.arrows(plain("a b") + """
module "m" {
  source = "./m"
  used   = terraform_data.a.id
  unused = terraform_data.b.id
}
""", m="""
variable "used" {}
variable "unused" {}
resource "terraform_data" "p" { input = var.used }
resource "terraform_data" "q" {}
"""))

    def test_everything_inside_waits_for_count_for_each_and_depends_on(self) -> None:
        for setting in ("count = length(terraform_data.a.id)", "for_each = toset([terraform_data.a.id])",
                        "depends_on = [terraform_data.a]"):
            with self.subTest(setting):
                self.assertEqual("module.m.p>a, module.m.q>a", self.arrows(
                    plain("a") + f'module "m" {{\n  source = "./m"\n  {setting}\n}}\n', m=TWO))

    def test_so_does_a_data_source_and_all_in_the_modules_inside(self) -> None:
        self.assertEqual("module.m.data.d>a, module.m.module.n.p>a, module.m.module.n.q>a", self.arrows(plain("a") + """
module "m" {
  source     = "./m"
  depends_on = [terraform_data.a]
}
""", m="""
module "n" { source = "../n" }
data "terraform_remote_state" "d" { backend = "local" }
""", n=TWO))

    def test_a_module_without_resources_passes_its_settings_on_to_who_uses_its_outputs(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a") + """
module "m" {
  source     = "./m"
  depends_on = [terraform_data.a]
}
resource "terraform_data" "x" { input = module.m.o }
""", m='output "o" { value = 1 }'))

    def test_values_pass_through_modules_side_by_side(self) -> None:
        self.assertEqual("module.n.y>module.m.x, x>module.n.y", self.arrows("""
module "m" {
  source = "./m"
  v      = 1
}
module "n" {
  source = "./n"
  v      = module.m.o
}
resource "terraform_data" "x" { input = module.n.o }
""", m='variable "v" {}\nresource "terraform_data" "x" { input = var.v }\noutput "o" { value = terraform_data.x.id }',
            n='variable "v" {}\nresource "terraform_data" "y" { input = var.v }\noutput "o" { value = terraform_data.y.id }'))

    def test_two_calls_of_one_directory_are_two_modules(self) -> None:
        self.assertEqual("module.one.x>a, module.two.x>b", self.arrows(plain("a b") + """
module "one" {
  source = "./m"
  v      = terraform_data.a.id
}
module "two" {
  source = "./m"
  v      = terraform_data.b.id
}
""", m='variable "v" {}\nresource "terraform_data" "x" { input = var.v }'))

    def test_a_directory_that_a_hundred_calls_share_is_read_once(self) -> None:
        self.root("".join(f'module "m{n}" {{\n  source = "./m"\n}}\n' for n in range(100)), m=plain("x"))
        with unittest.mock.patch("main.read_native", wraps=main.read_native) as read:
            self.assertEqual(100, len(nodes(self.done("graph")).split()))
        self.assertEqual(2, read.call_count)

    def test_its_resources_stand_in_a_frame_with_short_labels(self) -> None:
        self.root('module "m" { source = "./m" }\n' + plain("a"), m='module "n" { source = "../n" }', n=plain("b"))
        self.assertEqual("""\
digraph G {
  rankdir = "RL";
  node [shape = rect, fontname = "sans-serif"];
  "terraform_data.a" [label="terraform_data.a"];
  subgraph "cluster_module.m.module.n" {
    label = "module.m.module.n"
    fontname = "sans-serif"
    "module.m.module.n.terraform_data.b" [label="terraform_data.b"];
  }
}
""", self.done("graph"))


class WhereModulesAre(Stacks):

    def installed(self, **places: str) -> None:
        """Write the list that init and get leave behind."""
        entries = [{"Key": key.replace("__", "."), "Dir": place} for key, place in places.items()]
        self.files({".terraform/modules/modules.json": json.dumps({"Modules": [{"Key": "", "Source": "", "Dir": "."},
                                                                               *entries]})})

    def test_those_from_elsewhere_are_where_modules_json_says(self) -> None:
        self.installed(net=".terraform/modules/net/sub", net__inner=".terraform/modules/inner")
        self.files({".terraform/modules/net/sub/main.tf": 'module "inner" { source = "git::https://example.com/i" }',
                    ".terraform/modules/inner/main.tf": 'module "beside" { source = "./beside" }',
                    ".terraform/modules/inner/beside/main.tf": plain("x")})
        self.root('module "net" {\n  source  = "example/net/cloud"\n  version = "~> 1.0"\n}')
        self.assertEqual("module.net.module.inner.module.beside.x", nodes(self.done("graph")))

    def test_the_data_directory_can_be_elsewhere(self) -> None:
        self.files({"data/modules/modules.json": '{"Modules": [{"Key": "m", "Source": "example/m/cloud", "Dir": "elsewhere"}]}',
                    "elsewhere/main.tf": plain("x")})
        self.root('module "m" { source = "example/m/cloud" }')
        with unittest.mock.patch.dict(os.environ, TF_DATA_DIR=self.path("data")):
            self.assertEqual("module.m.x", nodes(self.done("graph")))

    def test_one_that_is_not_there_is_a_node_that_needs_all_its_arguments(self) -> None:
        self.root(plain("a b") + """
module "far" {
  source = "example/far/cloud"
  v      = terraform_data.a.id
  count  = length(terraform_data.b.id)
}
resource "terraform_data" "x" { input = module.far[0].anything }
""")
        ran = self.run_main("graph")
        self.assertEqual((0, "module.far>a b, x>module.far"), (ran.status, drawing(ran.out)))
        self.assertIn("The files of 1 module are missing: module.far.", ran.err)
        self.assertIn("terraform init", ran.err)

    def test_a_damaged_list_counts_as_none(self) -> None:
        self.root('module "far" { source = "example/far/cloud" }')
        for text in ("", "[]", '{"Modules": 1}', '{"Modules": [1]}', '{"Modules": [{"Key": "far"}]}', "\x00"):
            self.files({".terraform/modules/modules.json": text})
            self.assertEqual("module.far", nodes(self.done("graph")))


class ProviderConfigurations(Stacks):
    """A provider configuration that refers to a resource: each resource of that provider waits for it."""

    CONFIGURED = plain("a b") + """
provider "cloud" { host = terraform_data.a.id }
provider "cloud" {
  alias = "west"
  host  = terraform_data.b.id
}
"""

    def test_every_resource_of_that_provider_waits(self) -> None:
        self.assertEqual("cloud_box.x>a, data.cloud_zone.z>a", self.arrows(self.CONFIGURED + """
resource "cloud_box" "x" {}
data "cloud_zone" "z" {}
resource "other_box" "y" {}
"""))

    def test_one_that_nobody_uses_orders_nothing(self) -> None:
        self.assertEqual("", self.arrows(self.CONFIGURED))

    def test_provider_chooses_another_configuration(self) -> None:
        for written in ("cloud.west", '"cloud.west"'):
            self.assertEqual("cloud_box.x>b",
                             self.arrows(self.CONFIGURED + f'resource "cloud_box" "x" {{ provider = {written} }}'))

    def test_a_type_may_belong_to_a_provider_of_another_name(self) -> None:
        self.assertEqual("cloud_box.x>a", self.arrows(plain("a") + """
provider "beta" { host = terraform_data.a.id }
resource "cloud_box" "x" { provider = beta }
"""))

    def test_modules_inherit_the_default_one(self) -> None:
        self.assertEqual("module.m.module.n.cloud_box.x>a", self.arrows(
            self.CONFIGURED + CALL, m='module "n" { source = "../n" }', n='resource "cloud_box" "x" {}'))

    def test_providers_hands_others_in(self) -> None:
        self.assertEqual("module.m.cloud_box.x>b, module.m.cloud_box.y>a", self.arrows(self.CONFIGURED + """
module "m" {
  source    = "./m"
  providers = { cloud = cloud.west, cloud.second = cloud }
}
""", m="""
terraform {
  required_providers {
    cloud = {
      source                = "hashicorp/cloud"
      configuration_aliases = [cloud.second]
    }
  }
}
resource "cloud_box" "x" {}
resource "cloud_box" "y" { provider = cloud.second }
"""))

    def test_names_are_a_module_s_own_and_sources_decide(self) -> None:
        wanted = 'terraform {\n  required_providers {\n    %s = { source = "example/cloud" }\n  }\n}\n'
        self.assertEqual("module.m.sky_box.x>a", self.arrows(self.CONFIGURED + wanted % "cloud" + CALL,
                                                             m=wanted % "sky" + 'resource "sky_box" "x" {}'))

    def test_an_inner_block_called_provider_is_no_provider(self) -> None:
        self.assertEqual("cloud_box.x>a b", self.arrows(self.CONFIGURED + """
resource "cloud_box" "x" {
  encryption {
    provider { key = terraform_data.b.id }
  }
}
"""))


class WrongCalls(Stacks):

    def problems(self, call: str, module: str, rest: str = "") -> str:
        """Return the errors on a call with these arguments."""
        self.root(f'module "m" {{\n  source = "./m"\n{call}}}\n{rest}', m=module)
        return self.refused("validate")

    def test_an_argument_that_no_variable_takes(self) -> None:
        errors = self.problems("  cidrs = 1\n", 'variable "cidr" { default = 1 }')
        self.assertIn('on main.tf line 3:', errors)
        self.assertIn('An argument named "cidrs" is not expected here. Did you mean "cidr"?', errors)

    def test_one_that_is_missing(self) -> None:
        errors = self.problems("", 'variable "cidr" {}\nvariable "other" { default = null }')
        self.assertIn("on main.tf line 1:", errors)
        self.assertIn('module.m needs the argument "cidr"', errors)
        self.assertNotIn("other", errors)

    def test_a_directory_that_is_not_there(self) -> None:
        self.root('module "m" {\n  source = "./netwrok"\n}\n')
        errors = self.refused("validate")
        self.assertIn("on main.tf line 2:", errors)
        self.assertIn("There is no directory netwrok", errors)

    def test_a_module_deep_in_a_submodule_that_was_not_fetched(self) -> None:
        os.mkdir(self.path("shared"))
        self.root('module "m" {\n  source = "./shared/modules/net"\n}\n')
        self.assertIn("The directory shared is empty. If it is a git submodule", self.refused("validate"))

    def test_a_missing_directory_with_terraform_in_its_name(self) -> None:
        self.root('module "x" {\n  source = "./infra.terraform/typo"\n}\n')
        self.assertIn("Module not found", self.refused("validate"))

    def test_a_part_of_a_module_that_init_will_download(self) -> None:
        self.root('module "x" {\n  source = "git::https://example.com/x.git"\n}\n'
                  'module "y" {\n  source = "./.terraform/modules/x/part"\n}\n')
        self.assertIn("Success!", self.done("validate"))

    def test_an_output_that_does_not_exist(self) -> None:
        errors = self.problems("", 'output "address" { value = 1 }', "output o {\n  value = module.m.adress\n}\n")
        self.assertIn("on main.tf line 5:", errors)
        self.assertIn('module.m has no output "adress". Did you mean "address"?', errors)

    def test_try_and_can_take_an_output_that_does_not_exist(self) -> None:
        self.root(CALL + "locals {\n  a = try(module.m.x, null)\n  b = can(module.m.x)\n}", m="")
        self.done("validate")

    def test_what_is_wrong_inside_is_shown_with_the_file_of_the_module(self) -> None:
        errors = self.problems("", "locals {\n  x = local.y\n}\n")
        self.assertIn("on m/main.tf line 2:", errors)
        self.assertIn("undeclared local.y", errors)

    def test_a_module_that_calls_itself_ends(self) -> None:
        self.root('module "m" { source = "./m" }', m=plain("x") + 'module "again" { source = "../m" }')
        self.assertEqual("module.m.x", nodes(self.run_main("graph").out))
        self.assertIn("module.again would include itself forever.", self.refused("validate"))


class AnAliasThatAModuleConfiguresItself(Stacks):

    def test_it_need_not_be_passed_in(self) -> None:
        self.files({"main.tf": 'module "m" { source = "./m" }', "m/main.tf": """terraform {
  required_providers {
    aws = { configuration_aliases = [aws.mail] }
  }
}
provider "aws" {
  alias  = "mail"
  region = "eu-west-1"
}"""})
        self.assertIn("Success!", self.done("validate"))
