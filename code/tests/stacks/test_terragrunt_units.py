"""What a unit of Terragrunt gives its module, and which other units it needs."""
import json
import os
import re
from unittest import mock

from native import Stacks, block, drawing
from support import main, run
from tables import Specs

MODULE = (block('variable "v"', 'default = "unset"')
          + block("x_y.a", "for_each = toset([jsonencode(var.v)])"))
INCLUDE = block('include "root"', 'path = find_in_parent_folders("root.hcl")', "expose = true")


class InUnit(Specs):

    def setUp(self):
        super().setUp()
        self.files({".git/HEAD": "", "root.hcl": "", "modules/m/main.tf": MODULE})

    def given(self, text, *more, words=()):
        """Return var.v in the unit live/app. ``more`` goes into its terraform block."""
        source = block("terraform", 'source = "../../modules//m"', *more)
        self.files({"live/app/terragrunt.hcl": f"{source}{text}\n"})
        found = self.keys(*words, place="live/app")
        return found.replace(os.path.realpath(self.directory), "TOP").replace(self.directory, "TOP")

    def value(self, code, around=INCLUDE):
        return self.given(f"{around}inputs = {{\n  v = {code}\n}}")


class Functions(InUnit):

    def test_paths_are_those_of_the_unit_and_of_what_it_includes(self):
        self.agree("""
            get_terragrunt_dir()  ->  "TOP/live/app"
            get_original_terragrunt_dir()  ->  "TOP/live/app"
            get_parent_terragrunt_dir()  ->  "TOP"
            get_parent_terragrunt_dir("root")  ->  "TOP"
            get_repo_root()  ->  "TOP"
            get_path_from_repo_root()  ->  "live/app"
            get_path_to_repo_root()  ->  "../.."
            path_relative_to_include()  ->  "live/app"
            path_relative_from_include("root")  ->  "../.."
            find_in_parent_folders("root.hcl")  ->  "TOP/root.hcl"
            find_in_parent_folders("/root.hcl")  ->  "TOP/root.hcl"
            find_in_parent_folders("//modules/m/")  ->  "TOP/modules/m"
            find_in_parent_folders("", "no terragrunt.hcl")  ->  "no terragrunt.hcl"
            find_in_parent_folders("nowhere.hcl", "fallback")  ->  "fallback"
            try(find_in_parent_folders("nowhere.hcl"), "fails")  ->  "fails"
            mark_as_read("a.txt")  ->  "a.txt"
            """, self.value)

    def test_without_an_include_a_unit_is_its_own_parent(self):
        self.says(self.value("path_relative_to_include()", ""), '"."')

    def test_an_included_file_is_evaluated_for_the_unit(self):
        self.files({"root.hcl": "inputs = {\n  v = path_relative_to_include()\n}\n"})
        self.says(self.given(INCLUDE), '"live/app"')

    def test_other_files_are_read(self):
        self.files({
            "live/env.hcl": block("locals", 'name = "prod"', "here = get_terragrunt_dir()",
                                  'text = file("a.txt")') + "inputs = {\n  size = 2\n}\n",
            "live/a.txt": "A", "live/b.tfvars": "n = 1\n", "live/bad.hcl": "locals {\n",
            "live/db/terragrunt.hcl": block("locals", "port = 5432")})
        self.agree(r"""
            read_terragrunt_config("../env.hcl").locals.name  ->  "prod"
            read_terragrunt_config("../env.hcl").locals.here  ->  "TOP/live"
            read_terragrunt_config("../env.hcl").locals.text  ->  "A"
            read_terragrunt_config("../env.hcl").inputs.size  ->  "2"
            read_terragrunt_config("../db").locals.port  ->  "5432"
            read_terragrunt_config("../none.hcl", { a = "default" }).a  ->  "default"
            read_terragrunt_config("../bad.hcl").locals.a
                ->  a value at TOP/modules/m/main.tf:1, which minigraph cannot compute
            read_tfvars_file("../b.tfvars")  ->  "{\"n\":1}"
            "${file("../a.txt")}${file("../a.txt")}"  ->  "AA"
            """, self.value)

    def test_a_file_that_is_read_has_all_its_sections_and_what_it_includes(self):
        self.files({"a.hcl": block("locals", "n = 1") + block("include", 'path = "root.hcl"')
                    + block("terraform") + "inputs = {\n  n = 2\n}\n",
                    "b.hcl": block("terraform", "n = 3") + 'inputs = {\n  (lower("N")) = 4\n}\n'})

        def value(row):
            name, section = row.split()
            found = self.value(f'read_terragrunt_config("../../{name}.hcl").{section}.n')
            return found if found.startswith('"') else "not known"
        self.agree("""
            a locals  ->  "1"
            a inputs  ->  "2"
            b inputs  ->  "4"
            b terraform  ->  "3"
            """, value)

    def test_a_local_is_read_as_a_whole_or_in_part(self):
        around = block("locals", 'name = "n"', 'all = { a = "a" }')
        self.assertEqual(['"n"', '"a"'],
                         [self.value(code, around) for code in ("local.name", "local.all.a")])

    def test_an_include_is_exposed_with_its_label_or_without(self):
        self.files({"root.hcl": block("locals", 'team = "web"')})
        bare = block("include", 'path = "../../root.hcl"')
        self.assertEqual(['"web"', '"web"'], [self.value("include.root.locals.team"),
                                              self.value("include.locals.team", bare)])

    def test_what_only_terragrunt_knows_stays_unknown(self):
        self.agree("""
            run_cmd("echo", "a")  ->  run_cmd(), which minigraph cannot compute
            dependency.db.outputs.host  ->  dependency.db.outputs.host, which only Terragrunt knows
            local.none  ->  local.none, which only Terragrunt knows
            dependency.db  ->  dependency.db, which only Terragrunt knows
            include.none.locals  ->  include.none.locals, which only Terragrunt knows
            get_env("MINIGRAPH_UNSET")  ->  $MINIGRAPH_UNSET, which is not set
            get_env("MINIGRAPH_UNSET", "default")  ->  "default"
            """, self.value)

    def test_a_variable_of_the_environment_is_a_secret(self):
        os.environ["MINIGRAPH_SET"] = "canary"
        self.says(self.value('get_env("MINIGRAPH_SET", "default")'), """
            a key of x_y.a, which may be a secret""")
        self.files({"live/app/terragrunt.hcl": block(
            'dependency "db"', 'config_path = "../${get_env("MINIGRAPH_SET")}"')})
        for words in ("order", "order -json", "validate", "why app"):
            self.assertNotIn("canary", self.told(*words.split()))


class Inputs(InUnit):

    def test_a_variable_without_a_type_gets_json_as_text(self):
        self.agree(r"""
            1  ->  "1"
            ["a"]  ->  "[\"a\"]"
            null  ->  the null in var.v, which Terragrunt may pass as a text""", self.value)

    def test_the_unit_wins_over_its_includes_and_a_later_include_over_an_earlier_one(self):
        self.files({f"{name}.hcl": f'inputs = {{\n  v = "{name}"\n}}\n' for name in ("a", "b")})
        both = "".join(block(f'include "{name}"', f'path = "../../{name}.hcl"') for name in "ab")
        self.assertEqual(['"b"', '"own"'], [self.given(both), self.value('"own"', both)])

    def test_a_deep_merge_joins_lists_and_merges_maps_and_otherwise_the_unit_wins(self):
        def merged(row):
            parent, child = row.split(" under ")
            self.files({"root.hcl": f"inputs = {{\n  v = {parent}\n}}\n"})
            deep = block('include "root"', 'path = "../../root.hcl"', 'merge_strategy = "deep"')
            return self.value(child, deep).replace('\\"', "'")
        self.agree("""
            [1] under [2]  ->  "[1,2]"
            [1] under "text"  ->  "text"
            { a = [1], b = 1 } under { a = [1], c = 2 }  ->  "{'a':[1,1],'b':1,'c':2}"
            { a = { b = 1 } } under { a = null }  ->  "{'a':null}"
            """, merged)

    def test_a_feature_has_the_default_of_the_nearest_file(self):
        self.files({"root.hcl": block('feature "big"', 'default = "root"')})
        own = INCLUDE + block('feature "big"', 'default = "own"')
        self.assertEqual(['"root"', '"own"'], [self.value("feature.big.value", around) for around in (INCLUDE, own)])

    def test_a_deep_include_merges_the_default_of_a_feature_and_the_environment_overrides_it(self):
        self.files({"root.hcl": block('feature "f"', "default = { a = 1 }") + block('feature "on"', "default = false")})
        deep = block('include "root"', 'path = "../../root.hcl"', 'merge_strategy = "deep"', "expose = true")
        os.environ["TG_FEATURE"] = "on=true"
        self.agree("""
            join("", keys(feature.f.value))  ->  "ab"
            join("", keys(include.root.feature.f.value))  ->  "a"
            feature.on.value  ->  "true"
            """, lambda code: self.value(code, deep + block('feature "f"', "default = { b = 2 }")))

    def test_what_is_not_known_may_override_only_what_stands_before_it(self):
        self.agree("""
            merge(run_cmd("a"), { v = "last" })  ->  "last"
            merge({ v = "first" }, run_cmd("a"))
                ->  var.v, which may be among the inputs in terragrunt.hcl that only Terragrunt
                knows""", lambda code: self.given(f"inputs = {code}"))

    def test_an_include_that_is_not_there_may_set_anything(self):
        self.says(self.given(block("include", 'path = "none.hcl"')), """
            var.v, which may be set in an included file that minigraph cannot read""")

    def test_values_come_from_the_file_beside_the_unit(self):
        self.files({"live/app/terragrunt.values.hcl": 'name = "beside"\n'})
        self.says(self.value("values.name"), '"beside"')

    def test_extra_arguments_are_followed_only_if_they_name_files(self):
        self.files({"live/v/a.tfvars": 'v = "a"\n', "modules/m/in/b.tfvars": 'v = "b"\n'})
        self.agree("""
            required_var_files = ["../v/a.tfvars"]  ->  "a"
            optional_var_files = ["../v/a.tfvars", "none.tfvars"]  ->  "a"
            optional_var_files = ["../v/a.tfvars", "in/b.tfvars"]  ->  "b"
            commands = ["plan"]; required_var_files = ["../v/a.tfvars"]  ->  "a"
            commands = ["init"]; required_var_files = ["none.tfvars"]  ->  "unset"
            required_var_files = ["none.tfvars"]
                ->  var.v, which Terragrunt may set in a way that minigraph cannot follow
            optional_var_files = [run_cmd("a")]
                ->  var.v, which Terragrunt may set in a way that minigraph cannot follow
            arguments = ["-lock=false"]  ->  "unset"
            optional_var_files = ["../v/a.tfvars", run_cmd("a")]
                ->  var.v, which Terragrunt may set in a way that minigraph cannot follow
            arguments = ["-lock=false", "-var=v=1"]
                ->  var.v, which Terragrunt may set in a way that minigraph cannot follow
            env_vars = { A = 1, TF_VAR_v = 1 }
                ->  var.v, which Terragrunt may set in a way that minigraph cannot follow
            """, lambda lines: self.given(
            "", block('extra_arguments "x"', *lines.split("; "))))

    def test_the_command_line_wins_even_then(self):
        unclear = block('extra_arguments "x"', 'arguments = ["-var=v=1"]')
        self.says(self.given("", unclear, words=["-var=v=mine"]), '"mine"')


class GeneratedFiles(InUnit):

    def generated(self, lines):
        self.files({"live/app/terragrunt.hcl": block("terraform", 'source = "../../modules//m"')
                    + block('generate "g"', *lines.split("; "))})
        ran = run(self.path("live/app"), "order", "-json")
        names = " ".join(json.loads(ran.out)["instances"])
        return names + (" and a warning" if "Warning" in ran.err else "")

    def test_a_file_in_json_syntax_is_read_although_one_of_its_values_is_not_known(self):
        contents = 'jsonencode({ resource = { x_y = { g = { names = ["a", run_cmd("whoami")] } } } })'
        self.assertEqual("x_y.a x_y.g", self.generated(f'path = "g.tf.json"; contents = {contents}'))

    def test_they_are_a_part_of_the_module_if_they_can_be_computed(self):
        self.agree(r"""
            path = "g.tf"; contents = "resource \"x_y\" \"g\" {}"  ->  x_y.a x_y.g
            path = "./main.tf"; contents = "resource \"x_y\" \"g\" {}"  ->  x_y.g
            path = "main.tf"; if_exists = "skip"; contents = "resource \"x_y\" \"g\" {}"  ->  x_y.a
            path = "g.tf"; if_exists = "skip"; contents = "resource \"x_y\" \"g\" {}"
                ->  x_y.a x_y.g
            path = "g.tf"; disable = true; contents = "resource \"x_y\" \"g\" {}"  ->  x_y.a
            path = "sub/g.tf"; contents = "resource \"x_y\" \"g\" {}"  ->  x_y.a
            path = "g.txt"; contents = run_cmd("a")  ->  x_y.a
            path = "g.tf"; contents = "resource \"x_y\" \"g\" { a = \"${run_cmd("a")}\" }"
                ->  x_y.a x_y.g
            path = "g.tf"; contents = run_cmd("a")  ->  x_y.a and a warning
            path = "g.tf"; contents = "locals { a = 1 + }"  ->  x_y.a and a warning
            """, self.generated)

    def test_a_generated_tfvars_file_with_unknown_contents_may_set_anything(self):
        self.says(self.given(block('generate "g"', 'path = "a.auto.tfvars"', 'contents = run_cmd("a")')), """
            var.v, which Terragrunt may set in a way that minigraph cannot follow""")

    def test_the_files_of_the_unit_lie_over_those_of_the_module(self):
        self.files({"modules/m/main.tf": block("x_y.a", 'for_each = toset([file("a"), file("b")])'),
                    "modules/m/a": "module-a", "modules/m/b": "module-b", "live/app/b": "unit-b"})
        self.says(self.given(""), "module-a unit-b")
        self.says(self.given(block('generate "g"', 'path = "a"', 'contents = ""')), """
            # Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa unit-b""")


class Dependencies(Specs):

    def order(self, text, **others):
        self.files({"app/terragrunt.hcl": text, "db/terragrunt.hcl": "", "net/terragrunt.hcl": "",
                    **{f"{name}.hcl": each for name, each in others.items()}})
        return self.told("order")

    def test_one_that_is_switched_off_makes_no_edge_and_one_that_may_be_is_likely(self):
        self.says(self.order(
            block('dependency "db"', 'config_path = "../db"', "enabled = false")
            + block('dependency "net"', 'config_path = "../net/terragrunt.hcl"',
                    'enabled = run_cmd("a")')), """
            wave 1: db, net
            wave 2: app
            critical path (2 steps): net -> app
            These edges are likely, but the files do not prove them:
                app needs net: dependency.net.config_path = ../net/terragrunt.hcl
                (app/terragrunt.hcl:6)""")

    def test_a_path_that_is_not_known_is_named(self):
        self.says(self.order(block("dependencies", 'paths = ["../db", "${run_cmd("a")}/net"]')), """
            wave 1: db, net
            wave 2: app
            critical path (2 steps): db -> app
            These stacks have a dependency that cannot be determined from the files:
                app: dependencies.paths = ${run_cmd("a")}/net (app/terragrunt.hcl:2)""")

    def test_the_unit_replaces_an_included_block_unless_the_merge_is_deep(self):
        root = block('dependency "x"', 'config_path = "../db"')
        for strategy, own, arrows in (("shallow", 'config_path = "../net"', "app>net"),
                                      ("deep", "skip_outputs = true", "app>db"),
                                      ("deep", "enabled = false", "")):
            self.order(block("include", 'path = "../root.hcl"', f'merge_strategy = "{strategy}"')
                       + block('dependency "x"', own), root=root)
            self.assertEqual(arrows, drawing(self.done("graph")))

    def test_an_exclude_counts_if_it_covers_apply(self):
        def excluded(lines):
            return " ".join(self.order(block("exclude", *lines.split("; "))).split())
        self.agree("""
            if = true; actions = ["plan", "apply"]
                ->  wave 1: db, net critical path (1 step): db These stacks are left out, because
                Terragrunt excludes them: app
            if = true; actions = ["plan"]  ->  wave 1: app, db, net critical path (1 step): app
            if = run_cmd("a"); actions = ["all"]
                ->  wave 1: app, db, net critical path (1 step): app Terragrunt may exclude these
                stacks, but the files do not tell: app""", excluded)


def unit(name, *more, kind="unit", source="../units/plain"):
    return block(f'{kind} "{name}"', f'source = "{source}"', f'path = "{name}"', *more)


class StackFiles(Specs):

    def order(self, text):
        self.files({
            "live/terragrunt.stack.hcl": text, "units/plain/terragrunt.hcl": ""})
        return self.told("order")

    def test_only_a_literal_false_leaves_a_unit_or_a_stack_out(self):
        self.files({"stacks/pair/terragrunt.stack.hcl": unit("db", source="../../units/plain")})
        told = self.order(unit("on", "enabled = true") + unit("off", "enabled = false")
                          + unit("open", 'enabled = get_env("ON", "no") == "yes"')
                          + unit("eu", "enabled = false", kind="stack", source="../stacks/pair"))
        self.assertEqual({"live/on", "live/open"}, {*re.findall(r"live/\w+", told)})

    def test_an_edit_of_a_unit_with_enabled_is_judged_like_any_other(self):
        def verdict(row):
            enabled, name = row.split("; ")
            return self.answer({
                "live/terragrunt.stack.hcl": unit("a", f"enabled = {enabled}", f'values = {{ name = "{name}", tag = "«a¦b»" }}')
                + unit("b", 'values = { name = "other", tag = "a" }'),
                "units/plain/terragrunt.hcl": "inputs = values",
                "units/plain/main.tf": 'variable "name" {}\nvariable "tag" {}\n' + block(
                    "aws_s3_bucket.a", "bucket = var.name", "tags = { a = var.tag }")})["verdict"]
        self.agree("""
            true; same  ->  pass
            true; «a¦b»  ->  fail
            false; «a¦b»  ->  pass
            get_env("ON", "no") == "yes"; same  ->  pass
            "a" == "«a¦b»"; same  ->  risk
            get_env("ON", "no") == "yes"; «a¦b»  ->  fail""", verdict)

    def test_a_stack_inside_a_stack_makes_its_units_too(self):
        self.files({
            "units/user/terragrunt.hcl": block('dependency "x"', "config_path = values.path"),
            "stacks/pair/terragrunt.stack.hcl": unit("db", source="../../units/plain") + unit(
                "app", 'values = { path = "../db" }', source="../../units/user")})
        self.says(self.order(unit("eu", kind="stack", source="../stacks/pair")), """
            wave 1: live/eu/db
            wave 2: live/eu/app
            critical path (2 steps): live/eu/db -> live/eu/app""")

    def test_an_autoinclude_adds_dependencies(self):
        needs = block("autoinclude", block('dependency "db"', "config_path = unit.db.path"))
        self.says(self.order(unit("db", "no_dot_terragrunt_stack = true") + unit("app", needs)), """
            wave 1: live/db
            wave 2: live/app
            critical path (2 steps): live/db -> live/app""")

    def test_a_source_that_is_not_here_or_is_the_file_itself_may_hide_any_dependency(self):
        self.says(self.order(unit("far", source="git::https://example.com/u")
                             + unit("self", kind="stack", source=".")), """
            wave 1: live/far, live/self/far, live/self/self, units/plain
            critical path (1 step): live/far
            These stacks have a dependency that cannot be determined from the files:
                live/far: unit.far.source = git::https://example.com/u (live/terragrunt.stack.hcl:2)
                live/self/far: unit.far.source = git::https://example.com/u
                (live/terragrunt.stack.hcl:2)
                live/self/self: stack.self.source = . (live/terragrunt.stack.hcl:6)""")

    def test_a_broken_file_is_reported(self):
        self.says(self.order("unit {\n"), """
            wave 1: live, units/plain
            critical path (1 step): live

            Error: Unclosed "{"

              on live/terragrunt.stack.hcl line 1:
               1: unit {

            Add the missing "}".
            These stacks have a dependency that cannot be determined from the files:
                live: a file has errors (live/terragrunt.stack.hcl:1)""")

    def test_a_unit_is_made_in_a_hidden_directory_unless_it_says_otherwise(self):
        self.order(unit("db", "no_dot_terragrunt_stack = true") + unit("net"))
        self.files({"app/terragrunt.hcl": block(
            "dependencies", 'paths = ["../live/db", "../live/.terragrunt-stack/net"]')})
        self.assertEqual("app>live/db live/net", drawing(self.done("graph")))

    def test_one_file_makes_only_so_many_units(self):
        with mock.patch("main.MAX_MADE_UNITS", 2):
            self.assertIn("live/a, live/b", self.order(unit("a") + unit("b")))
            self.says(self.order(unit("a") + unit("b") + unit("c")), """
            Error: Too many units

            live/terragrunt.stack.hcl generates more than the limit of 2 units.""")


class WhatOnlyTerragruntBrings(Stacks):

    def test_a_registry_module_has_the_version_beside_its_source(self):
        self.files({"terragrunt.hcl": block("terraform", 'source = "tfr:///a/b/aws"', 'version = "1.2.0"')})
        unit = main.Unit(main.DISK, self.directory, self.directory, self.path("terragrunt.hcl"))
        self.assertEqual(main.Release("a/b/aws", "1.2.0"), unit.release)

    def test_a_question_inside_a_unit_that_is_not_generated_says_how_to_get_it(self):
        self.files({"units/u/terragrunt.hcl": "inputs = values\n", "units/u/main.tf": block("x_y.a"),
                    "live/terragrunt.stack.hcl": block('unit "u"', 'source = "../units/u"', 'path = "u"')})
        self.assertIn("wave 1: live/u", self.done("order"))
        for command in ("order", "why"):
            self.assertIn('First run "terragrunt stack generate"', self.run_main(command, "x_y.a").err)
