"""Which stack keeps the state that another one reads, and which directories are stacks at all."""
import json
import re
import shutil

from native import block, drawing
from support import run
from tables import Specs


def backend(*lines, kind="s3"):
    return block("terraform", block(f'backend "{kind}"', *lines)) + block("x_y.a")


def reader(config, *more, kind='"s3"'):
    return block('variable "x"') + block(
        "data.terraform_remote_state.r", f"backend = {kind}", f"config = {config}", *more)


class Between(Specs):

    def edges(self, texts, *words):
        """Return the arrows between the stacks of these files, and a word for what is not sure."""
        shutil.rmtree(self.path("top"), ignore_errors=True)
        self.files({f"top/{name}": text for name, text in texts.items()})
        told = run(self.path("top"), "order", *words)
        found = re.findall("likely|cannot be determined|no stack here writes|Error.*",
                           told.out + told.err)
        arrows = drawing(run(self.path("top"), "graph", *words).out)
        return ", ".join(filter(None, [arrows, *found]))


class TheKeeperOfAState(Between):

    def keeper(self, row):
        """Answer a row of the form KEY THAT IS READ | the lines of the backends of net and dns."""
        key, *others = row.split(" | ")
        return self.edges({"app/main.tf": reader(f'{{ bucket = "b", key = {key} }}'), **{
            f"{name}/main.tf": backend(*lines.split("; "))
            for name, lines in zip(("net", "dns"), others)}})

    def test_is_sure_if_the_files_settle_it(self):
        self.agree("""
            "n" | key = "n" | key = "d"  ->  app>net
            "n" | bucket = "b"; key = "n" | bucket = "b"; key = "n"  ->  app>dns net
            "env:/prod/n" | key = "n" | key = "d"  ->  app>net
            "w/prod/n" | key = "n"; workspace_key_prefix = "w" | key = "d"  ->  app>net
            "other" | key = "n" | key = "d"  ->  no stack here writes""", self.keeper)

    def test_is_likely_if_the_words_of_only_one_fit(self):
        self.agree("""
            "n" | key = "n" | key = "n"  ->  cannot be determined
            "${var.x}/vpc" | key = "prod/vpc" | key = "prod/zone"  ->  app>net, likely
            "prod/vpc" | key = "${var.x}/vpc" | key = "prod/${var.x}c"  ->  app>net, likely
            "net/terraform.tfstate" | bucket = "b" | bucket = "b"  ->  app>net, likely
            "vpc/terraform.tfstate" | bucket = "b" | bucket = "b"  ->  cannot be determined
            var.x | key = "n" | key = "d"  ->  cannot be determined""", self.keeper)

    def test_may_be_set_in_a_file_of_backend_settings(self):
        self.agree("""
            a.tfbackend  ->  app>vpc
            backend.tfvars  ->  app>vpc
            prod.tfvars  ->  app>vpc
            prod  ->  app>vpc
            a.hcl  ->  app>vpc""", lambda name: self.edges({
            "app/main.tf": reader('{ key = "n" }'), "vpc/main.tf": backend(),
            "dns/main.tf": backend(), f"vpc/{name}": 'key = "n"\n'}))

    def test_is_not_set_in_a_file_that_gives_a_variable_of_that_name_its_value(self):
        self.assertIn("cannot be determined", self.edges({
            "app/main.tf": reader('{ key = "n" }'), "vpc/main.tf": backend() + 'variable "key" {}\n',
            "dns/main.tf": backend(), "vpc/prod.tfvars": 'key = "n"\n'}))

    def test_may_be_any_unit_whose_backend_is_not_in_sight(self):
        self.agree("""
            terraform { source = "../m" }  ->  no stack here writes
            terraform { source = "git::x" }  ->  cannot be determined
            terraform { source = "../m" }; include { path = "none.hcl" }  ->  cannot be determined
            terraform { source = "../m" }; generate "b" { contents = run_cmd("a") }
                ->  cannot be determined""", lambda lines: self.edges({
            "app/main.tf": reader('{ key = "n" }'), "m/main.tf": block("x_y.a"),
            "vpc/terragrunt.hcl": lines.replace("; ", "\n") + "\n"}))

    def test_a_read_that_may_be_switched_off_is_likely_unless_another_is_sure(self):
        may = reader('{ key = "n" }', "count = var.x")
        sure = block("data.terraform_remote_state.s", 'backend = "s3"', 'config = { key = "n" }')
        either = reader("{ key = each.value }", 'for_each = var.x ? { a = "n" } : {}')
        self.says("\n".join(self.edges({"app/main.tf": text, "net/main.tf": backend('key = "n"')})
                            for text in (may, either, reader('{ key = "n" }', kind="var.x"))), """
            app>net, likely
            app>net, likely
            cannot be determined""")
        self.edges({"app/main.tf": may + sure, "net/main.tf": backend('key = "n"')})
        self.says(run(self.path("top"), "why", "app", "net").out, """
            Yes, directly: app | data.terraform_remote_state.s.key = n (app/main.tf:10) net""")

    def test_settings_that_are_computed_are_not_printed(self):
        def cause(config):
            self.edges({"app/main.tf": reader(config), "net/main.tf": backend('key = "n"')})
            told = run(self.path("top"), "order")
            return (told.out + told.err).strip().splitlines()[-1].strip()
        self.agree("""
            var.x  ->  app: data.terraform_remote_state.r.config = ${var.x} (app/main.tf:5)
            merge(var.x, { token = "a" })
                ->  app: data.terraform_remote_state.r.config = (computed) (app/main.tf:5)
            { key = var.x }  ->  app: data.terraform_remote_state.r.key = ${var.x} (app/main.tf:5)
            """, cause)


class AReaderFindsItsWriter(Between):

    def edge(self, row):
        """Answer a row of the form TYPE | what net writes | what app reads | more lines of the reader."""
        kind, written, read, *more = row.split(" | ")
        return self.edges({"app/main.tf": reader(f"{{ {read} }}", *more, kind=f'"{kind}"'),
                           "net/main.tf": backend(*written.split("; "), kind=kind)})

    def test_in_each_way_that_a_backend_spells_a_workspace(self):
        self.agree("""
            azurerm | key = "n" | key = "nenv:prod"  ->  app>net
            azurerm | key = "n" | key = "nenv:${var.x}"  ->  app>net
            azurerm | key = "n" | key = "n-prod"  ->  no stack here writes
            consul | path = "a/n" | path = "a/n-env:prod"  ->  app>net
            cos | prefix = "p"; key = "n" | prefix = "p/prod", key = "n"  ->  app>net
            oss | prefix = "p"; key = "n" | prefix = "p/prod", key = "n"  ->  app>net
            oss | prefix = "p"; key = "n" | prefix = "q/prod", key = "n"  ->  no stack here writes
            oci | key = "n" | key = "tf-state-env/prod/n"  ->  app>net
            s3 | key = "n"; workspace_key_prefix = "" | key = "prod/n"  ->  app>net
            s3 | key = "n" | key = "env:/prod/more/n"  ->  no stack here writes
            local | path = "s" | path = "../net/terraform.tfstate.d/prod/terraform.tfstate"  ->  app>net
            local | workspace_dir = "../w" | path = "../w/prod/terraform.tfstate"  ->  app>net
            remote | workspaces { prefix = "n-" } | workspaces = { name = "n-prod" }  ->  app>net
            remote | workspaces { prefix = "n-" } | workspaces = { prefix = "n-" }  ->  app>net""", self.edge)

    def test_also_if_it_is_the_writer_that_spells_it_out(self):
        self.agree("""
            s3 | key = "env:/prod/n" | key = "n" | workspace = "prod"  ->  app>net
            s3 | key = "env:/prod/n" | key = "n" | workspace = "test"  ->  no stack here writes
            s3 | key = "env:/default/n" | key = "n" | workspace = "default"  ->  no stack here writes
            s3 | key = "env:/prod/n" | key = "n" | workspace = var.x  ->  app>net, likely
            remote | workspaces { name = "n-a" } | workspaces = { prefix = "n-" } | workspace = "a"  ->  app>net""", self.edge)

    def test_but_not_for_sure_on_another_server(self):
        self.agree("""
            consul | path = "n"; address = "a" | path = "n", address = "a"  ->  app>net
            consul | path = "n"; address = "a" | path = "n"  ->  app>net
            consul | path = "n"; address = "a" | path = "n", address = "b"  ->  app>net, likely""", self.edge)


class VariablesOfManyStacks(Between):

    def keeper(self, texts, *words, default=()):
        text = reader("{ key = var.x }").replace(
            block('variable "x"'), block('variable "x"', *default))
        return self.edges({"live/app/main.tf": text, "net/main.tf": backend('key = "n"'),
                           "dns/main.tf": backend('key = "d"'), **texts}, *words)

    def test_files_nearby_count_if_they_agree_and_the_variable_has_no_default(self):
        def keeper(row):
            default, *values = row.split()
            return self.keeper({f"live/vars/{at}.tfvars": f'x = "{value}"'
                                for at, value in enumerate(values)},
                               default=[f'default = "{default}"'] if default != "-" else [])
        self.agree("""
            - n  ->  live/app>net
            - n n n  ->  live/app>net
            - n n d  ->  cannot be determined
            d d d  ->  live/app>dns
            d n  ->  cannot be determined
            d d n  ->  cannot be determined""", keeper)

    def test_a_var_file_may_be_in_each_stack_or_above_them(self):
        self.agree("""
            a.txt  ->  live/app>net
            live/app/a.txt  ->  live/app>net
            net/a.txt  ->  cannot be determined
            b.txt  ->  Error: Invalid tfvars file
            """, lambda name: self.keeper({name: 'x = "n"'}, "-var-file=a.txt"))
        self.assertEqual("live/app>dns", self.keeper({}, "-var=x=d"))


class WhatIsAStack(Specs):

    def order(self, texts):
        self.files({"z/main.tf": block("x_y.a"), **texts})
        return self.told("order")

    def test_one_that_is_left_out_for_its_name_is_listed(self):
        self.order({"examples/b/main.tf": block("x_y.a"), "test/main.tf": block("x_z.a"), "tf-module/main.tf": block("x_y.a"),
                    "my-module/main.tf": block("x_y.a") + block('provider "x"')})
        self.says(self.told("order", "-all"), """
            wave 1: my-module, z
            critical path (1 step): my-module
            IDs copied between stacks are not visible. Declare that order in .minigraph.hcl.
            Skipped, as they are no root modules:
                examples/b: an example, test data or fragments to copy, without a backend
                test: an example, test data or fragments to copy, without a backend
                tf-module: a module that no stack calls""")

    def test_a_unit_among_examples_is_one_if_it_is_wired_to_others(self):
        self.order({"net/terragrunt.hcl": "", "testdata/bare/terragrunt.hcl": "",
                    "zones/example/terragrunt.hcl": block('dependency "n"', 'config_path = "../../net"')})
        self.assertEqual([["net", "z"], ["zones/example"]], json.loads(self.done("order", "-json"))["waves"])

    def test_one_that_runs_several_times_is_listed(self):
        self.says(self.order({
            "a/main.tf": block("x_y.a", "v = terraform.workspace"), "b/main.tf": block("x_y.a"),
            "b/x.tfvars": "", "b/env/y.tfvars": "", "z/x.tfvars": ""}), """
            wave 1: a, b, z
            critical path (1 step): a
            IDs copied between stacks are not visible. Declare that order in .minigraph.hcl.
            These stacks appear once, not once per workspace or variable file:
                a
                b""")

    def test_an_included_file_is_a_unit_only_beside_others_and_with_work_of_its_own(self):
        def include(path):
            return block("include", f'path = "{path}/terragrunt.hcl"')
        self.order({"a/terragrunt.hcl": "", "a/main.tf": block("x_y.a"), "b/terragrunt.hcl": "",
                    "d/terragrunt.hcl": block("terraform", 'source = "../m"'), "m/main.tf": block("x_y.a"),
                    "d2/terragrunt.hcl": include("../d"),
                    "c/terragrunt.hcl": "", "c/main.tf": block("x_y.a"),
                    "a2/terragrunt.hcl": include("../a"), "b2/terragrunt.hcl": include("../b"),
                    "c/in/terragrunt.hcl": include("..")})
        self.says(" ".join(json.loads(self.done("order", "-json"))["waves"][0]), """
            a a2 b2 c/in d2 z""")
