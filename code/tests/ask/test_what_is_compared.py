"""Which stacks a change touches, and what a comparison says that it left out."""
from __future__ import annotations

import json
import os
from unittest import mock

from stacks import Committed, block
from tables import Specs

VPC = block('variable "cidr"', 'default = "a"') + block("aws_vpc.v", "cidr_block = var.cidr")


def backend(key):
    return block("terraform", block('backend "s3"', 'bucket = "b"', f'key = "{key}"'))


class WhatTouchesAStack(Specs):

    def touched(self, texts):
        found = self.answer({"other/main.tf": block("x_y.a"), **texts})["touched"]
        return "; ".join(f"{each['stack']}: {each['reason']}" for each in found) or "nothing"

    def test_a_file_that_an_expression_names(self):
        self.agree("""
            file("../data/a.json")  ->  app: an expression reads this file
            file("${path.module}/../data/b.json")  ->  nothing
            fileset("../data", "*.json")  ->  app: an expression may read this file
            fileset("../data", "*.txt")  ->  nothing
            file("../data/${var.x}.json")  ->  app: an expression may read this file
            file("${var.x}/a.json")  ->  app: an expression may read this file
            "cat ../data/a.json"  ->  app: an expression reads this file
            "../data"  ->  app: an expression may read this file
            "data/a.json"  ->  nothing""", lambda code: self.touched({
            "app/main.tf": block('variable "x"') + block("x_y.a", f"v = {code}"),
            "data/a.json": "«1¦2»"}))

    def test_a_file_by_its_place(self):
        self.agree("""
            app/a.tfvars  ->  app: its own file
            app/env/a.tfvars  ->  app: its own file
            app/run.sh  ->  app: it is among the stack's files, so it may be used
            app/README.md  ->  nothing
            app/examples/a.tf  ->  nothing
            m/b.tf  ->  app: in a module that it uses
            m/run.sh  ->  app: it is among the stack's files, so it may be used
            common.tfvars
                ->  app: it may be run with this file; other: it may be run with this file
            .terraform-version
                ->  app: it may be run with this file; other: it may be run with this file
            docs/a.txt  ->  nothing""", lambda name: self.touched({
            "app/main.tf": block('module "m"', 'source = "../m"'), "m/main.tf": block("x_y.a"),
            name: "# «1¦2»"}))

    def test_a_unit_whose_files_are_not_all_known_may_use_any_setting(self):
        self.says(self.touched({"app/terragrunt.hcl": block("include", 'path = run_cmd("a")'),
                                "shared/a.hcl": "# «1¦2»"}), """
            app: not all of its files are known, so it may use this one""")

    def test_a_deleted_file_that_a_unit_would_have_found(self):
        self.says(self.touched({
            "live/app/terragrunt.hcl": block("include", 'path = find_in_parent_folders("a.hcl")'),
            "a.hcl": "# far", "live/a.hcl": "«# near¦»"}), """
            live/app: it includes or reads this file""")


class FilesOfVariables(Specs):

    def by_file(self, texts, *words):
        found = self.answer({"main.tf": VPC, **texts}, *words)
        return "; ".join([*(f"{each['action']}{'' if each['sure'] else '?'} with"
                            f" {each['var_file'] or 'none'}" for each in found["changes"]),
                          *(f"{each['address']}: {each['reason']}"
                            for each in found["not_compared"])]) or "nothing"

    def test_each_gets_a_forecast_of_its_own(self):
        files = {"a.tfvars": 'cidr = "a"', "b.tfvars": 'cidr = "b"'}
        self.says(self.by_file({**files, "b.tfvars": 'cidr = "«b¦c»"'}), """
            replace with b.tfvars""")
        self.says(self.by_file({**files, "main.tf": VPC.replace("var.cidr", '«var.cidr¦"a"»')}), """
            replace with b.tfvars""")
        self.says(self.by_file({**files, "main.tf": VPC.replace('"a"', '"«a¦z»"')}), """
            replace? with none""")

    def test_one_that_comes_or_goes(self):
        self.says(self.by_file({"a.tfvars": '«¦cidr = "b"»'}), "replace? with a.tfvars")
        self.says(self.by_file({"a.tfvars": 'cidr = "a"', "b.tfvars": '«¦cidr = "b"»'}), """
            create with b.tfvars""")
        self.assertIn("a.tfvars: It is gone, and was not compared with the new b.tfvars.",
                      self.by_file({"a.tfvars": '«cidr = "a"¦»', "b.tfvars": '«¦cidr = "a"»'}))

    def test_those_without_a_common_variable_may_be_layers(self):
        self.says(self.by_file({"main.tf": VPC + block('variable "size"'), "b.tfvars": "size = 1",
                                "a.tfvars": 'cidr = "«a¦b»"'}), """
            replace with a.tfvars; a.tfvars: It was tried alone, but it may be used with b.tfvars.
            """)

    def test_a_broken_one_is_not_compared(self):
        self.says(self.by_file({"a.tfvars": 'cidr = «"a"¦[»'}), """
            a.tfvars: Invalid file of variables: a.tfvars:1: Missing value.""")
        self.assertIn("Invalid file of variables: a.tfvars:1: Missing value.",
                      self.by_file({"a.tfvars": 'cidr = «"a"¦[»'}, "-var-file=a.tfvars"))
        self.says(self.by_file({"terraform.tfvars": 'cidr = «[¦"a"»'}), """
            replace? with none; : The old revision has variables that cannot be read:
                terraform.tfvars:1: Missing value.""")


class WhatIsLeftOut(Specs):

    def test_another_state(self):
        self.says(self.left_out(backend("«a¦b»") + VPC), """
            : Its backend has changed, so it may get another state.""")
        state = block("remote_state", 'backend = "s3"', 'config = { key = "«a¦b»" }')
        self.says(self.left_out({"main.tf": VPC, "terragrunt.hcl": state}), """
            : Its backend has changed, so it may get another state.""")

    def test_a_module_that_is_not_here(self):
        def left_out(lines):
            return self.left_out(block('module "m"', *lines.split("; "))
                                 + block("aws_vpc.v", "cidr_block = module.m.cidr")) or "nothing"
        self.agree("""
            source = "a/b/c"; version = "«1¦2»"
                ->  module.m: Its source or version has changed, and the files of both are not here.
            source = "a/b/c"; size = «1¦2»
                ->  module.m: It gets another value for size, but its files are not here.
            source = "a/b/c"; size = «1¦(1)»  ->  nothing""", left_out)

    def test_what_only_a_real_plan_can_tell(self):
        self.agree("""
            x_y.a; size = «1¦2»
                ->  x_y.a: minigraph does not know whether a change of size replaces this type.
            aws_vpc.a; count = «1¦var.x»
                ->  aws_vpc.a: It may be destroyed, because the files do not tell which of its
                objects stay. That needs var.x, which has no value: pass it with -var or -var-file.
            aws_s3_bucket.a; bucket = «"a"¦var.x»
                ->  aws_s3_bucket.a: It holds data and may be replaced, because of bucket.
            aws_vpc.a; cidr_block = «"a"¦var.x»  ->  nothing
            aws_vpc.a; count = «1¦100001»
                ->  : It needs aws_vpc.a's count, which is too large. The limit is 100,000
                instances. aws_vpc.a: It may be destroyed, because the files do not tell which of
                its objects stay. That needs aws_vpc.a's count, which is too large. The limit is
                100,000 instances.""", lambda row: " ".join(self.left_out(
            block('variable "x"') + block(*row.split("; "))).split()) or "nothing")

    def test_a_value_that_does_not_fit_its_type_is_still_compared(self):
        self.says(self.forecast({
            "main.tf": block('module "m"', 'source = "./m"', "v = [«1¦2», true]"),
            "m/main.tf": block('variable "v"', "type = list(any)")
            + block("terraform_data.a", "input = var.v")}), "update? module.m.a")

    def test_a_module_that_has_a_provider_may_be_a_stack_too(self):
        self.says(self.left_out({"app/main.tf": block('module "m"', 'source = "../base"'),
                                 "base/main.tf": block('provider "aws"') + VPC + "# «1¦2»"}), """
            base: It was compared as a module, but it has a provider, as a stack would.""")

    def test_a_stack_that_is_moved_keeps_its_objects_only_with_its_state(self):
        def moved(key):
            return self.forecast({"a/main.tf": f"«{backend('a')}{VPC}¦»", "c/main.tf": VPC,
                                  "b/main.tf": f"«¦{backend(key)}{VPC}»"}) or "nothing"
        self.agree("""
            a  ->  nothing
            b  ->  create v, delete v""", moved)


class Revisions(Committed, Specs):

    def setUp(self):
        super().setUp()
        self.commit({"main.tf": VPC})

    def test_two_commits_can_be_compared_and_need_a_common_history(self):
        self.git("tag first")
        self.commit({"main.tf": VPC.replace('"a"', '"b"')})
        self.root("")
        self.says(self.told("diff", "first..HEAD~0").partition("applied:")[2], """
            1 to replace.
            -/+ aws_vpc.v: cidr_block "a" -> "b" (main.tf:2)

            The order is the same.""")
        self.git("checkout -q --orphan apart")
        self.git("commit -qm apart")
        self.says(self.told("diff", "first..."), """
            Error: "first..." names no commit

            The two have no history in common.""")

    def test_a_shallow_clone_is_told_how_to_get_its_history(self):
        self.commit({"a": ""})
        self.git(f"clone -q --depth=1 file://{self.directory} clone")
        self.directory = self.path("clone")
        self.says(self.told("diff", "HEAD~1"), """
            Error: This shallow clone does not reach "HEAD~1"

            Fetch its history first:
              git fetch --unshallow origin""")
        self.says(self.told("diff", "origin/release"), """
            Error: This shallow clone does not reach "origin/release"

            Fetch its history first:
              git fetch --unshallow origin release:refs/remotes/origin/release""")

    def test_without_git_it_says_so(self):
        with mock.patch.dict(os.environ, PATH=self.directory):
            self.says(self.told("diff"), """
            Error: Cannot run git

            minigraph needs git to read old versions. Check that git is installed: no
            such file or directory.""")

    def test_a_file_counts_for_the_stacks_that_link_to_it(self):
        os.remove(self.path("main.tf"))
        self.files({"app/main.tf": block("x_y.a"), "shared/vpc.txt": VPC})
        os.symlink("../shared/vpc.txt", self.path("app/vpc.tf"))
        self.commit({})
        self.files({"shared/vpc.txt": VPC.replace('"a"', '"b"')})
        found = json.loads(self.done("diff", "-json"))
        self.says(f"{found['touched'][0]['reason']}: {found['changes'][0]['cause']}", """
            its own file, through a link: cidr_block "a" -> "b" (vpc.tf:2)""")
