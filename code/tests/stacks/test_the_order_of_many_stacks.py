"""The order of many stacks: which directories are applied on their own, what each needs, what is not known.

Modules and stacks are found however their paths and names are spelled.
"""
import json
import os
import shutil

from native import ROOT_MODULE, Stacks, block, drawing
from stacks.repositories import Declaring, reads, stack
from support import FIXTURES, InStack, main, run, unwrapped, write


def keeps(key: str, more: str = "") -> str:
    """Return a configuration that keeps its state under a key."""
    return f'terraform {{\n  backend "s3" {{\n    bucket = "states"\n    key    = "{key}"\n  }}\n}}\n{more}'


def reader(key: str, bucket: str = '"states"', name: str = "other", more: str = "") -> str:
    """Return a data source that reads the state under a key, an expression."""
    return (f'data "terraform_remote_state" "{name}" {{\n  {more}\n  backend = "s3"\n'
            f'  config = {{\n    bucket = {bucket}\n    key = {key}\n  }}\n}}\n')


class Many(Stacks):
    """A directory without configuration of its own, above those of a spec."""

    def drawn(self, texts: dict[str, object]) -> str:
        """Return the arrows between the stacks that these files make: "app>vpc"."""
        self.files(dict(texts))
        return drawing(self.done("graph", "-full"))

    def stacks(self) -> str:
        """Return the names of all stacks."""
        return " ".join(sorted(getattr(main.stacks_below(self.directory), "deps", {})))


FOLLOWED = "IDs copied between stacks are not visible. Declare that order in .minigraph.hcl.\n"


class Fixture(Stacks):

    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(FIXTURES / "platform", self.directory, dirs_exist_ok=True)

    def test_waves_hold_directories(self) -> None:
        self.assertEqual("""\
wave 1: dns, network
wave 2: cluster
wave 3: live/database, live/queue
wave 4: live/shop
critical path (4 steps): network -> cluster -> live/database -> live/shop
""" + FOLLOWED, self.done("order"))

    def test_a_path_between_two_names_each_argument_with_file_and_line(self) -> None:
        self.assertEqual(self.done("why", "shop", "network").split(), """
            Yes, through 2 dependencies:
            live/shop
              | data.terraform_remote_state.cluster.key = cluster.tfstate (modules/service/main.tf:9)
            cluster
              | data.terraform_remote_state.network.key = network.tfstate (cluster/main.tf:12)
            network""".split())

    def test_a_directory_above_some_means_them_all(self) -> None:
        self.assertTrue(self.done("order", "live/").startswith("live/ has 3 stacks, in waves 3 to 4 of 4.\n"))
        self.assertIn("Yes, directly:\nlive/database\n", self.done("why", "live", "cluster"))

    def test_two_that_nothing_connects_may_still_share_a_value_by_hand(self) -> None:
        self.assertIn("passed by hand", self.run_main("why", "dns", "network").out)

    def test_the_exit_status_of_why_is_the_answer(self) -> None:
        self.assertEqual([0, 1, 1, 2], [self.run_main("why", *names.split()).status for names in (
            "cluster network", "network cluster", "dns network", "network nowhere")])

    def test_every_format_draws_them(self) -> None:
        arrow = {"dot": '"cluster" -> "network";', "mermaid": 'n0["cluster"]', "svg": "<title>cluster</title>",
                 "json": '"needs": "network"'}
        for name, text in arrow.items():
            with self.subTest(name):
                self.assertIn(text, self.done("graph", f"-format={name}"))

    def test_a_destroy_goes_the_other_way_round(self) -> None:
        self.assertIn("wave 1: dns (destroy), live/shop (destroy)\n", self.done("order", "-destroy"))

    def test_validate_and_review_go_through_all(self) -> None:
        self.assertEqual("Success! All 6 configurations are valid.\n"
                         "Not checked: the arguments of 6 resource types (no provider schemas)",
                         self.done("validate").partition(":\n")[0])
        self.assertEqual("No findings in 5 resources and 2 data sources of 6 stacks.\n", self.done("review"))
        self.files({"dns/more.tf": 'output "a" {\n  value = local.b\n}\n'})
        ran = self.run_main("validate")
        self.assertEqual((1, "1 of 6 configurations have errors.\n"), (ran.status, ran.out))
        self.assertIn("dns/more.tf line 2:", ran.err)

    def test_in_a_unit_the_questions_are_about_its_module(self) -> None:
        self.directory = self.path("live/shop")
        self.assertIn("aws_ecs_service.main", self.done("order"))
        self.refused("plan")


class KeysTell(Many):

    def test_the_same_key_makes_an_edge(self) -> None:
        self.assertEqual("app>vpc", self.drawn({"vpc/a.tf": keeps("v"), "app/a.tf": reader('"v"')}))

    def test_another_bucket_is_another_state(self) -> None:
        self.assertEqual("", self.drawn({"vpc/a.tf": keeps("v"), "app/a.tf": reader('"v"', '"others"')}))

    def test_a_bucket_that_is_not_known_rules_out_nothing(self) -> None:
        self.assertEqual("app>vpc", self.drawn({"vpc/a.tf": keeps("v"), "app/a.tf": reader('"v"', "var.b")}))

    def test_locals_defaults_and_variable_files_are_put_in(self) -> None:
        texts = {"vpc/a.tf": keeps("prod/v")}
        for number, (key, more) in enumerate({
                '"${local.env}/v"': {"a.tf": 'locals {\n  env = "prod"\n}\n'},
                '"${var.env}/v"': {"a.tf": 'variable "env" {\n  default = "prod"\n}\n'},
                'format("%s/v", var.env)': {"terraform.tfvars": 'env = "prod"\n'},
                'join("/", [var.env, "v"])': {"x.auto.tfvars": 'env = "prod"\n'}}.items()):
            texts[f"app{number}/main.tf"] = reader(key)
            texts.update({f"app{number}/{name}": text for name, text in more.items()})
        self.assertEqual("app0>vpc, app1>vpc, app2>vpc, app3>vpc", self.drawn(texts))

    def test_a_file_for_the_whole_environment_gives_what_nothing_else_does(self) -> None:
        self.assertEqual("prod/app>prod/vpc", self.drawn({
            "prod/settings/all.tfvars": 'env = "prod"\n', "test/settings/all.tfvars": 'env = "test"\n',
            "prod/vpc/a.tf": keeps("prod/v"), "test/vpc/a.tf": keeps("test/v"),
            "prod/app/a.tf": reader('"${var.env}/v"')}))

    def test_each_element_of_for_each_reads_a_state(self) -> None:
        networks = 'locals {\n  all = {\n    a = { key = "a" }\n    b = { key = "b" }\n  }\n}\n'
        texts = {"a/a.tf": keeps("a"), "b/a.tf": keeps("b")}
        for name, elements in {"every": "local.all", "perhaps": "var.on ? local.all : {}"}.items():
            texts[f"{name}/a.tf"] = networks + reader('lookup(each.value, "key")', more=f"for_each = {elements}")
        self.assertEqual("every>a b, perhaps>a b", self.drawn(texts))

    def test_an_unknown_for_each_has_unknown_keys_so_its_edge_is_only_likely(self) -> None:
        self.files({"vpc/a.tf": keeps("vpc"), "app/a.tf": reader('"vpc${each.key}"', more="for_each = var.regions")})
        self.assertEqual([True], [edge["likely"] for edge in json.loads(self.done("graph", "-json"))["edges"]])
        self.assertEqual(2, self.run_main("why", "app", "vpc").status)

    def test_what_a_module_reads_counts_for_each_stack_that_calls_it(self) -> None:
        call = 'module "m" {{\n  source = "../modules/m"\n  env = "{}"\n}}\n'
        self.assertEqual("one>a, two>b", self.drawn({
            "a/a.tf": keeps("a/v"), "b/a.tf": keeps("b/v"), "modules/m/a.tf": 'variable "env" {}\n' + reader('"${var.env}/v"'),
            "one/a.tf": call.format("a"), "two/a.tf": call.format("b")}))

    def test_a_local_state_is_found_by_its_path(self) -> None:
        self.assertEqual("app>vpc", self.drawn({
            "vpc/a.tf": 'output "a" {\n  value = 1\n}\n',
            "app/a.tf": 'data "terraform_remote_state" "v" {\n  backend = "local"\n'
                        '  config = { path = "../vpc/terraform.tfstate" }\n}\n'}))

    def test_a_workspace_is_found_by_its_name_or_prefix(self) -> None:
        cloud = 'terraform {{\n  cloud {{\n    workspaces {{\n      {}\n    }}\n  }}\n}}\n'
        self.assertEqual("app>db vpc", self.drawn({
            "vpc/a.tf": cloud.format('name = "vpc"'),
            "db/a.tf": cloud.format('prefix = "db-"').replace("cloud {", 'backend "remote" {'),
            "app/a.tf": 'data "tfe_outputs" "v" {\n  organization = "o"\n  workspace = "vpc"\n}\n'
                        'data "terraform_remote_state" "d" {\n  backend = "remote"\n'
                        '  config = { workspaces = { name = "db-prod" } }\n}\n'}))

    def test_the_state_of_a_workspace_is_that_of_its_stack(self) -> None:
        self.assertEqual("app>vpc", self.drawn({
            "vpc/a.tf": keeps("v"), "app/a.tf": reader('"env:/${terraform.workspace}/v"')}))
        self.assertIn("These stacks appear once, not once per workspace or variable file:\n    app\n",
                      self.run_main("order").err)

    def test_a_stack_uses_its_workspace_also_if_only_a_module_of_it_does(self) -> None:
        self.drawn({"a/a.tf": keeps("a", 'module "m" {\n  source = "../modules/m"\n}\n'),
                    "modules/m/a.tf": "locals {\n  name = tofu.workspace\n}\n",
                    "b/a.tf": keeps("b", 'variable "workspace" {}\nlocals {\n  name = var.workspace\n}\n')})
        self.assertIn("or variable file:\n    a\n", self.run_main("order").err)

    def test_or_a_file_that_terragrunt_generates(self) -> None:
        unit = 'generate "g" {\n  path = "g.tf"\n  contents = "locals { w = terraform.workspace }"\n}\n'
        self.files({"a/a.tf": keeps("a"), "b/a.tf": keeps("b"), "a/terragrunt.hcl": unit})
        self.assertIn("or variable file:\n    a\n", self.run_main("order").err)

    def test_who_reads_its_own_state_does_not_wait_for_itself(self) -> None:
        self.assertEqual("", self.drawn({"vpc/a.tf": keeps("v", reader('"v"'))}))


class NoGuessMakesAnEdge(Many):

    def said(self, texts: dict[str, str]) -> str:
        """Return what is said beside an order without edges."""
        self.files(dict(texts))
        ran = self.run_main("order")
        self.assertIn("critical path (1 step)", ran.out)
        return ran.err

    def test_a_state_of_another_repository_is_named(self) -> None:
        self.assertEqual("""\
These stacks read a state that no stack here writes, so edges may be missing:
    app: data.terraform_remote_state.other.key = far (app/a.tf:6)

""", self.said({"vpc/a.tf": keeps("v"), "app/a.tf": reader('"far"')}))

    def test_a_key_from_the_command_line_is_named(self) -> None:
        self.assertEqual("""\
These stacks have a dependency that cannot be determined from the files:
    app: data.terraform_remote_state.other.key = ${var.key} (app/a.tf:6)

""", self.said({"vpc/a.tf": keeps("v"), "app/a.tf": reader("var.key")}))

    def test_a_key_that_two_may_mean_is_neither(self) -> None:
        self.assertIn("cannot be determined from the files", self.said({
            "a/a.tf": keeps("v"), "b/a.tf": keeps("v").replace("states", "others"), "app/a.tf": reader('"v"', "var.b")}))

    def test_variable_files_that_disagree_give_no_value(self) -> None:
        self.assertIn("cannot be determined from the files", self.said({
            "a/a.tf": keeps("a"), "app/a.tf": reader("var.key"), "app/x.tfvars": 'key = "a"\n', "app/y.tfvars": 'key = "b"\n'}))


class Loops(Many):

    def test_a_loop_is_refused_with_each_argument_and_line(self) -> None:
        self.files({"a/a.tf": keeps("a", reader('"b"')), "b/a.tf": keeps("b", reader('"a"'))})
        said = self.refused("order")
        self.assertIn("Error: Cycle: a -> b -> a\n", said)
        self.assertIn("\na needs b: data.terraform_remote_state.other.key = b (a/a.tf:12)\n", said)
        self.assertIn("\nb needs a: data.terraform_remote_state.other.key = a (b/a.tf:12)\n", said)
        self.assertEqual(2, self.run_main("why", "a", "b").status)

    def test_the_order_of_the_others_is_shown_all_the_same(self) -> None:
        self.files({"a/a.tf": keeps("a", reader('"b"')), "b/a.tf": keeps("b", reader('"a"')),
                    "c/a.tf": keeps("c"), "d/a.tf": keeps("d", reader('"c"'))})
        ran = self.run_main("order")
        self.assertEqual((1, "wave 1: a <-> b, c\nwave 2: d\ncritical path (2 steps): c -> d\n" + FOLLOWED),
                         (ran.status, ran.out))


class WhatIsAStack(Many):

    def test_data_that_they_share_does_not_make_the_directory_above_one(self) -> None:
        self.files({"shared.tf": reader('"v"'), "vpc/a.tf": keeps("v"), "app/a.tf": keeps("a", reader('"v"'))})
        self.assertEqual("wave 1: vpc\nwave 2: app\ncritical path (2 steps): vpc -> app\n" + FOLLOWED, self.done("order"))

    def test_a_module_that_another_calls_is_none_unless_it_has_a_backend(self) -> None:
        self.files({"app/a.tf": 'module "a" {\n  source = "../part"\n}\nmodule "b" {\n  source = "../vpc"\n}\n',
                    "part/a.tf": 'resource "x_y" "z" {}\n', "vpc/a.tf": keeps("v")})
        self.assertEqual("app vpc", self.stacks())

    def test_examples_test_data_and_fetched_modules_are_none(self) -> None:
        names = "examples/b", "m/tests/c", "internal/testdata", "test/fixtures/d", "ci/__tests__/e", "mixins", ".old"
        self.files({"app/a.tf": keeps("app"), "app/.terraform/modules/d/a.tf": keeps("d"),
                    **{f"{name}/a.tf": 'provider "x" {}\nresource "x_y" "z" {}\n' for name in names}})
        self.assertEqual("app", self.stacks())

    def test_a_backend_makes_a_stack_whatever_its_folder_is_called(self) -> None:
        self.files({f"{name}/a.tf": keeps(name) for name in ("app", "examples/b", "testdata", ".live")})
        self.assertEqual(".live app examples/b testdata", self.stacks())

    def test_a_folder_that_is_only_the_target_of_links_is_none(self) -> None:
        self.files({"shared/a.tf": 'provider "x" {}\nresource "x_y" "z" {}\n', "prod/b.tf": keeps("p")})
        os.symlink("../shared/a.tf", self.path("prod/a.tf"))
        self.assertEqual("prod", self.stacks())

    def test_every_command_skips_an_invalid_directory_without_a_sign_of_use_and_says_so(self) -> None:
        self.files({"app/a.tf": keeps("app") + 'resource "x_y" "z" {}\n', "draft/a.tf": 'resource "x_y" "z" {\n',
                    "copy/a.tf": 'resource "x_y" "z" { a = var.a }\n', "testdata/a.tf": "%[1]s {"})
        for command in ("validate", "order", "review"):
            result = self.run_main(command)
            self.assertEqual(0, result.status, result.err)
            self.assertIn('Skipped 3 directories that are no root modules (2 invalid). "minigraph order -all"', result.err)
        self.assertIn("draft: it is invalid", self.run_main("order", "-all").err)
        self.assertIn("var.a", self.refused("validate", "copy"))

    def test_nor_one_below_the_marker_of_a_tool_that_copies_files_into_it(self) -> None:
        self.files({"config/app.rb": "", "app/stacks/net/a.tf": keeps("net"),
                    "app/stacks/db/a.tf": 'resource "x_y" "z" { a = local.copied_in }\n'})
        self.assertEqual("app/stacks/db app/stacks/net", self.stacks())

    def test_each_sign_of_use_has_its_own_description_and_is_known_to_be_a_proof_or_not(self) -> None:
        descriptions = [each.value for each in main.SignOfUse.__members__.values()]
        self.assertCountEqual(set(descriptions), descriptions)
        for description in descriptions:
            self.assertRegex(description, r"^(a|the) \S")
        self.assertCountEqual(["BACKEND", "STATE_FILE", "DECLARED", "UNIT", "PROVIDER", "TFVARS_FILE"],
                              [each.name for each in main.PROVES_APPLIED])
        self.assertCountEqual(["ALIASED_PROVIDER", "TFVARS_FOR_TESTS", "LOCK_FILE", "REMOTE_STATE", "DRIVER"],
                              [each.name for each in main.SignOfUse if each not in main.PROVES_APPLIED])

    def test_but_not_if_its_broken_file_may_have_a_backend_or_no_directory_has_a_sign(self) -> None:
        self.files({"app/a.tf": 'resource "x_y" "z" {}\n', "db/a.tf": 'resource "x_y" "z" {\n'})
        self.assertIn("db/a.tf", self.refused("validate"))
        self.files({"app/a.tf": keeps("app"), "db/a.tf": keeps("db") + "resource {"})
        self.assertIn("db/a.tf", self.refused("validate"))

    def test_code_for_terraform_0_11_gets_one_error_for_a_directory(self) -> None:
        old = "".join(f'variable "{name}" {{\n  type = "string"\n}}\n' for name in "abc")
        self.files({"app/a.tf": keeps("app") + old + 'resource "x_y" "z" {}\n'})
        found = json.loads(self.run_main("validate", "-json").out)["diagnostics"]
        self.assertEqual(["This module is written for Terraform 0.11"], [each["summary"] for each in found])

    def test_a_quoted_type_outside_a_variable_is_no_sign_of_0_11(self) -> None:
        table = 'resource "x_y" "z" {\n  columns {\n    type = "string"\n  }\n  a = lowr("a")\n  b = uper("b")\n}\n'
        self.files({"app/a.tf": keeps("app") + table})
        self.assertRegex(self.refused("validate"), r"(?s)no function lowr.*no function uper")

    def test_a_name_may_be_declared_in_a_file_that_a_template_generates(self) -> None:
        self.files({"app/a.tf": keeps("app") + 'resource "x_y" "z" { a = local.stage }\n'})
        self.assertIn("local.stage", self.refused("validate"))
        self.files({"app/terraform.tf.j2": 'locals { stage = "{{ stage }}" }\n'})
        self.assertIn("Success!", self.done("validate"))

    def test_validate_prints_json_even_where_there_is_nothing_to_validate(self) -> None:
        self.files({"db/terragrunt.hcl": 'terraform { source = "git::https://example.com/db.git" }\n'})
        for words in ((), ("nowhere",)):
            self.assertFalse(json.loads(self.run_main("validate", "-json", *words).out)["valid"])

    def test_settings_alone_do_not_make_the_directory_above_one(self) -> None:
        self.files({"provider.tf": 'provider "aws" {}\n', "app/a.tf": keeps("v")})
        self.assertEqual("app", self.stacks())

    def test_both_spellings_count(self) -> None:
        state = {"backend": "s3", "config": {"key": "v"}}
        self.assertEqual("app>vpc", self.drawn({
            "vpc/a.tf.json": {"terraform": {"backend": {"s3": {"key": "v"}}}},
            "app/a.tf.json": json.dumps({"data": {"terraform_remote_state": {"v": state}}})}))

    def test_a_directory_with_configuration_is_one_stack_as_before(self) -> None:
        self.files({"main.tf": 'resource "terraform_data" "a" {}\n', "app/a.tf": keeps("v")})
        self.assertEqual("wave 1: terraform_data.a\ncritical path (1 step): terraform_data.a\n", self.done("order"))


class Units(Many):

    def test_dependency_and_dependencies_make_edges(self) -> None:
        self.assertEqual("app>db vpc, db>vpc", self.drawn({
            "vpc/terragrunt.hcl": "", "db/terragrunt.hcl": 'dependency "vpc" {\n  config_path = "../vpc"\n}\n',
            "app/terragrunt.hcl": 'dependencies {\n  paths = ["../db", "${get_terragrunt_dir()}/../vpc"]\n}\n'}))

    def test_hidden_directories_hold_units_too_but_not_those_of_tools(self) -> None:
        self.assertEqual("app>.base/vpc", self.drawn({
            ".base/vpc/terragrunt.hcl": "", ".terragrunt-cache/x/terragrunt.hcl": "", ".off/a.tf": keeps("x"),
            "app/terragrunt.hcl": 'dependencies {\n  paths = ["../.base/vpc"]\n}\n'}))

    def test_what_a_unit_includes_counts_as_its_own_unless_it_is_not_merged(self) -> None:
        include = 'include "{0}" {{\n  path = find_in_parent_folders("{0}.hcl")\n  merge_strategy = "{1}"\n}}\n'
        self.assertEqual("live/app>vpc", self.drawn({
            "vpc/terragrunt.hcl": "", "dns/terragrunt.hcl": "",
            "live/root.hcl": 'dependencies {\n  paths = ["${get_repo_root()}/vpc"]\n}\n',
            "live/env.hcl": 'dependencies {\n  paths = ["../../dns"]\n}\n',
            "live/app/terragrunt.hcl": include.format("root", "deep") + include.format("env", "no_merge")}))

    def test_a_path_can_come_from_the_locals_of_a_file_that_is_read_or_exposed(self) -> None:
        self.assertEqual("app>vpc, db>vpc", self.drawn({
            "vpc/terragrunt.hcl": "", "env.hcl": 'locals {\n  net = get_env("NOBODY_SETS_THIS", "vpc")\n}\n',
            "app/terragrunt.hcl": 'locals {\n  env = read_terragrunt_config("../env.hcl")\n}\n'
                                  'dependencies {\n  paths = ["../${local.env.locals.net}"]\n}\n',
            "db/terragrunt.hcl": 'include "env" {\n  path = "../env.hcl"\n  expose = true\n}\n'
                                 'dependencies {\n  paths = ["../${include.env.locals.net}"]\n}\n'}))

    def test_a_file_that_others_include_is_no_unit(self) -> None:
        self.files({"terragrunt.hcl": "", "a/terragrunt.hcl": "include {\n  path = find_in_parent_folders()\n}\n"})
        self.assertEqual("a", self.stacks())

    def test_the_state_of_a_unit_is_found_by_its_path(self) -> None:
        self.assertEqual("app>live/vpc", self.drawn({
            "live/root.hcl": 'remote_state {\n  backend = "s3"\n'
                             '  config = { key = "${path_relative_to_include()}/s" }\n}\n',
            "live/vpc/terragrunt.hcl": 'include {\n  path = find_in_parent_folders("root.hcl")\n}\n',
            "app/a.tf": reader('"vpc/s"')}))

    def test_a_stack_file_makes_units(self) -> None:
        self.assertEqual("live/app>live/vpc", self.drawn({
            "live/terragrunt.stack.hcl": 'unit "vpc" {\n  source = "../units/vpc"\n  path = "vpc"\n}\nunit "app" {\n'
                                         '  source = "../units/app"\n  path = "app"\n  values = { vpc = "../vpc" }\n}\n',
            "units/vpc/terragrunt.hcl": "",
            "units/app/terragrunt.hcl": 'dependency "vpc" {\n  config_path = values.vpc\n}\n'}))
        self.assertEqual("live/app live/vpc", self.stacks())

    def test_a_file_that_cannot_be_read_is_an_error_with_its_line(self) -> None:
        self.files({"vpc/terragrunt.hcl": "", "app/terragrunt.hcl": 'inputs = {}\ndependency "vpc" {\n  config_path\n}\n'})
        ran = self.run_main("order")
        self.assertEqual((1, "wave 1: app, vpc\ncritical path (1 step): app\n"), (ran.status, ran.out))
        self.assertIn("on app/terragrunt.hcl line 3:", ran.err)
        self.assertEqual(2, self.run_main("why", "app", "vpc").status)

    def test_a_unit_is_validated_from_a_directory_above_it(self) -> None:
        self.files({"live/app/terragrunt.hcl": 'terraform {\n  source = "../../modules/app"\n}\n',
                    "modules/app/a.tf": 'output "a" { value = 1 }'})
        self.assertIn("Success!", run(os.path.relpath(self.path("live/app")), "validate").out)

    def test_a_module_that_a_condition_may_choose_is_no_stack(self) -> None:
        self.files({"live/terragrunt.hcl": 'terraform {\n  source = local.released ? "git::x" : "../aws//app"\n}\n',
                    "aws/app/a.tf": 'output "a" { value = 1 }'})
        self.assertEqual("live", self.stacks())
        self.files({"aws/app/a.tf": 'output "a" { value = var.typo }'})
        self.assertIn("var.typo", self.refused("validate"))

    def test_an_answer_warns_that_generated_files_are_not_read(self) -> None:
        self.files({"root.hcl": 'generate "provider" {\n  path = "p.tf"\n}\n', "app/a.tf": 'resource "x_y" "a" {}',
                    "app/terragrunt.hcl": 'include {\n  path = "../root.hcl"\n}\n'})
        for place, words in (("app", "order"), ("app", "why x_y.a"), ("app", "review a.tf a.tf"), ("", "validate")):
            self.assertEqual(1, run(self.path(place), *words.split()).err.count("Terragrunt generates"), words)
        self.files({"plain/terragrunt.hcl": "", "plain/a.tf": 'resource "x_y" "a" {}'})
        self.assertEqual("", run(self.path("plain"), "order").err)

    def test_a_unit_whose_module_is_elsewhere_says_so(self) -> None:
        self.files({"terragrunt.hcl": 'terraform {\n  source = "git::https://example.com/m.git"\n}\n'})
        self.assertIn("This is a Terragrunt unit without .tf files.", self.refused("order"))


class WhatIsNotKnownTravelsAlong(Many):

    def test_why_never_says_no_to_a_read_that_is_open(self) -> None:
        self.files({"vpc/a.tf": keeps("v"), "dns/a.tf": keeps("d"), "app/a.tf": reader("var.key")})
        self.assertEqual([2, 1], [self.run_main("why", name, "vpc").status for name in ("app", "dns")])
        for command in ("order", "graph", "review", "validate"):
            self.assertEqual("app", json.loads(self.run_main(command, "-json").out)["not_known"][0]["address"])

    def test_a_likely_edge_makes_no_loop(self) -> None:
        self.assertEqual("vpc>app", self.drawn({"vpc/a.tf": keeps("vpc-prod", reader('"a"')),
                                                "app/a.tf": keeps("a", reader('"vpc-${var.env}"'))}))

    def test_a_backend_may_be_in_a_file_of_settings_or_generated(self) -> None:
        self.assertEqual("app>db vpc", self.drawn({
            "vpc/a.tf": 'terraform {\n  backend "s3" {}\n}', "vpc/prod.tfbackend": 'key = "v"',
            "db/terragrunt.hcl": f'generate "b" {{\n  path = "b.tf"\n  contents = <<E\n{keeps("d")}E\n}}',
            "app/a.tf": reader('"v"') + reader('"d"', name="db")}))

    def test_validate_reports_loops_and_paths_that_lead_nowhere(self) -> None:
        self.files({"a/a.tf": keeps("a", reader('"b"')), "b/a.tf": keeps("b", reader('"a"')),
                    "c/terragrunt.hcl": 'dependency "x" { config_path = "../nett" }'})
        self.assertRegex(self.refused("validate"), r"(?s)Cycle: a -> b -> a.*c depends on \.\./nett")


class Stability(Many):

    def test_a_file_in_another_encoding_is_named_with_its_stack(self) -> None:
        self.files({"vpc/a.tf": keeps("v"), "app/a.tf": reader('"v"').encode("utf-16")})
        self.assertIn("on app/a.tf line 1:", self.refused("order"))

    def test_the_name_of_a_stack_wins_over_that_of_a_directory_above_others(self) -> None:
        self.files({"live/db/a.tf": keeps("d"), "db/tools/a.tf": keeps("t"), "app/a.tf": reader('"d"')})
        self.assertRegex(self.done("why", "app", "db"), r"(?s)Yes, directly:\napp\n.*\nlive/db\n")
        self.assertIn("db/tools is in wave 1", self.done("order", "db/"))

    def test_a_name_may_be_the_end_of_a_path_as_a_shell_completes_it(self) -> None:
        self.files({"live/vpc/a.tf": keeps("v"), "live/app/a.tf": reader('"v"')})
        self.assertEqual(0, self.run_main("why", "app/", os.path.join("live", "vpc")).status)


class TheLogOfManyUnits(InStack):
    def test_it_tells_which_unit_waited_for_which(self) -> None:
        for name, text in (("vpc", ""), ("shop", 'dependency "vpc" {\n  config_path = "../vpc"\n}\n')):
            os.makedirs(self.path(f"live/{name}"))
            write(self.path(f"live/{name}"), "terragrunt.hcl", text)
        write(self.directory, "log", "".join(
            f"10:00:{second:02}.000 STDOUT [live/{unit}] terraform: a_b.{unit}: {what}\n" for second, unit, what in (
                (1, "vpc", "Creating..."), (9, "vpc", "Creation complete after 8s [id=1]"),
                (11, "shop", "Creating..."), (15, "shop", "Creation complete after 4s [id=2]"))))
        self.assertIn("These had to run in this order: live/vpc -> live/shop", self.done("timings", "log"))


def call(source, *lines):
    return block('module "names"', f"source = {source}", *lines)


class Repository(Declaring):

    def begin(self, files):
        """Make a new repository with one commit."""
        self.setUp()
        self.commit(files)


class ALocalModuleAtAFullPath(Repository):
    BUCKET = block("aws_s3_bucket.files", "bucket = module.names.bucket")
    SOURCES = ('abspath("../modules/names")', '"${abspath(path.module)}/../modules/names"', '"${local.top}/modules/names"',
               '"${path.cwd}/../modules/names/"', '"${path.module}/../modules/names"', '"TOP/modules/names"',
               '"../modules/names"', r'"..\\modules\\names"', r'"..\\modules/names"')

    def module(self, bucket, note="a"):
        text = block('output "bucket"', f'value = "{bucket}"') + block("terraform_data.a", f'input = "{note}"')
        return {"modules/names/main.tf": text}

    def edited(self, source, edit):
        """Return the status and the text of the check of an edit."""
        self.setUp()
        top = block("locals", 'top = abspath("${path.root}/..")')
        self.commit({"app/main.tf": ROOT_MODULE + top + call(source.replace("TOP", self.directory)) + self.BUCKET,
                     **self.module("files")})
        self.commit(edit)
        ran = self.run_main("review", "-since=HEAD~1", "-fail-on=risk")
        return ran.status, unwrapped(ran.out + ran.err)

    def test_an_edit_that_replaces_a_bucket_stops_the_check(self):
        for source in self.SOURCES:
            with self.subTest(source):
                status, text = self.edited(source, self.module("uploads"))
                self.assertEqual(status, 2, text)
                self.assertIn("aws_s3_bucket.files", text)

    def test_a_harmless_edit_passes(self):
        for source in self.SOURCES:
            with self.subTest(source):
                status, text = self.edited(source, self.module("files", note="b"))
                self.assertEqual(status, 0, text)
                self.assertNotRegex(text, "not downloaded|No resource changes")

    def test_the_module_is_applied(self):
        for source in (r'".\\modules\\names"', r'"./modules\\names\\"', 'abspath("modules/names")'):
            with self.subTest(source):
                self.setUp()
                self.files({"main.tf": call(source), **self.module("files")})
                self.done("apply")
                self.assertEqual(self.done("state", "list"), "module.names.terraform_data.a\n")

    def test_what_is_not_here_is_still_missing(self):
        for source in ('"/no/such/names"', '"acme/names/aws"', '"git::https://git.example/names.git"'):
            with self.subTest(source):
                self.root(call(source))
                self.assertIn("module.names", self.refused("plan"))


def in_cloud(workspaces):
    return block("terraform", block("cloud", 'organization = "acme"', block("workspaces", workspaces))) + block(
        'variable "stage"') + block("terraform_data.a") + block('output "id"', "value = 1")


def outputs_of(workspace):
    return block("data.tfe_outputs.net", 'organization = "acme"', f'workspace = "{workspace}"')


class AValueKeepsAnEdgeOrRefutesIt(Repository):
    NET = in_cloud('tags = ["net"]')

    def test_the_order_that_is_likely_without_it_stays(self):
        remote = block("data.terraform_remote_state.net", 'backend = "remote"',
                       'config = { organization = "acme", workspaces = { name = "net-${var.stage}" } }')
        for reader in (outputs_of("net-${var.stage}"), outputs_of("${var.stage}-net"), remote,
                       outputs_of("${local.name}") + block("locals", 'name = "net-${var.stage}"')):
            self.begin({"net/main.tf": self.NET, "app/main.tf": in_cloud('tags = ["app"]') + reader,
                        "live.tfvars": 'stage = "live"\n'})
            for words in ((), ("-var=stage=live",), ("-var-file=live.tfvars",)):
                with self.subTest(reader, words=words):
                    self.assertEqual(self.waves(*words), "net | app")

    def test_a_name_that_is_known_decides(self):
        reader = in_cloud('name = "app"') + outputs_of("net-${var.stage}")
        self.begin({"net/main.tf": in_cloud('name = "net-live"'), "app/main.tf": reader})
        self.assertEqual([self.waves(*words) for words in ((), ("-var=stage=live",), ("-var=stage=test",))],
                         ["net | app", "net | app", "app net"])


class WhyOfAnOutput(Repository):
    NET = stack("net") + block('output "id"', "value = terraform_data.a.id") + block('output "other"', "value = 1")
    STATE = "data.terraform_remote_state.net.outputs"

    def answers(self, reader):
        """Return the answers at the top of the repository, and in the stack."""
        self.begin({"net/main.tf": self.NET, "billing/main.tf": stack("billing") + reader})
        return [unwrapped(run(self.path(inside), "why", "output.id").out) for inside in ("", "net")]

    def test_it_names_the_stacks_that_read_it(self):
        for value in (f"{self.STATE}.id", f'{self.STATE}["id"]', "local.net.id", f'lookup({self.STATE}, "id", "")'):
            with self.subTest(value):
                local = block("locals", f"net = {self.STATE}") * value.startswith("local")
                for answer in self.answers(reads("net") + local + block("terraform_data.b", f"input = {value}")):
                    self.assertIn("billing", answer)
                    self.assertNotRegex(answer, r"(?i)nothing needs|No other resource needs it\.")

    def test_it_names_no_stack_that_reads_something_else(self):
        for reader in ("", reads("net") + block("terraform_data.b", f"input = {self.STATE}.other"),
                       reads("dns") + block("terraform_data.b", "input = data.terraform_remote_state.dns.outputs.id")):
            with self.subTest(reader):
                for answer in self.answers(reader):
                    self.assertIn("output.id", answer)
                    self.assertNotIn("billing", answer)


class BackendSettingsAtTheTop(Repository):
    BELOW = {"net/main.tf": stack("net"), "app/main.tf": stack("app", "net")}

    def test_they_hide_no_stack(self):
        for name, text in {"backend-config.tf": 'bucket = "states"\nencrypt = true\n',
                           "backend.tf": '# for init\nstorage_account_name = "states"\ncontainer_name = "all"\n',
                           "state.tofu": 'bucket = "states"\nassume_role = { role_arn = "arn" }\n',
                           "region.tf": 'region = "eu-west-1"\ndynamodb_table = "locks"\n',
                           "backend.tf.json": json.dumps({"bucket": "states"})}.items():
            with self.subTest(name):
                self.begin({name: text, **self.BELOW})
                self.assertEqual(self.waves(), "net | app")

    def test_a_faulty_stack_at_the_top_is_still_refused(self):
        for files in ({"main.tf": 'resource "terraform_data" "a" {\n'},
                      {"main.tf": 'bucket = "states"\n' + block("terraform_data.a")},
                      {"main.tf": block("terraform_data.a"), "backend.tf": 'bucket = "states"\n'}):
            with self.subTest(files):
                self.begin({**files, **self.BELOW})
                self.refused("order")
