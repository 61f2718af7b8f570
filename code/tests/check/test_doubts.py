"""A doubt is raised where there is one, and nowhere else."""
from __future__ import annotations

import re

from native import ROOT_MODULE, Committed, block
from tables import Specs

BASE = block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "base"')) + block(
    'output "zone"', 'value = "a"') + block('output "motto"', 'value = "«a¦b»"')
STATE = block("data.terraform_remote_state.s", 'backend = "s3"', 'config = { bucket = "b", key = "base" }')


class Doubts(Specs):

    def is_open(self, texts):
        return "open" if self.left_out({"other/main.tf": block("x_y.a"), **texts}) else "settled"


class AFileMayBeRead(Doubts):

    def test_only_if_a_partly_known_path_can_lead_to_it(self):
        start = block('variable "x"') + block("locals", 'known = ["${path.module}/a.txt"]')
        self.agree("""
            file("values/${var.x}.yaml")  ->  settled
            file("images/${var.x}")  ->  open
            file(var.x)  ->  open
            templatefile("a.txt", var.x)  ->  settled
            templatefile("b.txt", var.x)  ->  settled
            templatefile("c.txt", var.x)  ->  open
            file(var.x == 1 ? "a.txt" : "values/${var.x}")  ->  settled
            file(var.x == 1 ? "a.txt" : "images/${var.x}")  ->  open
            file({ a = "a.txt", b = "b.txt" }[var.x])  ->  settled
            file(lookup({ a = "a.txt" }, var.x, "images/a.png"))  ->  open
            file(format("%s/%s.yaml", path.module, var.x))  ->  settled
            file(format("%s/%s.png", path.module, var.x))  ->  open
            file(join("/", ["values", var.x]))  ->  settled
            file(join("/", ["images", var.x]))  ->  open
            fileset(var.x, "*.yaml")  ->  settled
            fileset(var.x, "*.png")  ->  open
            [[for each in local.known : file(each)], file("values/${var.x}")]  ->  settled
            [for each in var.x : file(each)]  ->  open""", lambda text: self.is_open({
            "app/main.tf": start + block("terraform_data.a", f"input = {text}"), "app/a.txt": "a",
            "app/b.txt": '${file("images/a.png")}', "app/c.txt": '${file("images/${a}")}',
            "app/images/a.png": "«a¦b»"}))

    def test_a_path_may_be_known_in_each_environment(self):
        texts = {"app/main.tf": block('variable "x"') + block("x_y.a", "a = file(var.x)"), "app/a.txt": "a",
                 "app/live.tfvars": 'x = "a.txt"', "other/main.tf": block("x_y.a"), "ci/lint.yaml": "«a¦b»"}
        self.assertEqual([], self.answer(texts)["touched"])

    def test_a_document_counts_only_for_a_stack_that_names_its_ending_or_its_folder(self):
        self.agree("""
            file("../docs/a.md")  ->  app
            [for each in fileset("../docs", "*") : file("../docs/${each}")]  ->  app
            file(var.x)  ->  none""", lambda text: "".join(each["stack"] for each in self.answer({
            "app/main.tf": block('variable "x"') + block("x_y.a", f"a = {text}"), "other/main.tf": block("x_y.a"),
            "docs/a.md": "«a¦b»"})["touched"]) or "none")

    def test_or_if_a_data_source_is_given_a_path_above_it(self):
        self.agree("""
            source_dir = "${path.module}/images"  ->  open
            source_dir = "${path.module}/code"  ->  settled""", lambda line: self.is_open({
            "app/main.tf": block("data.archive_file.a", line, 'output_path = "images"'), "app/images/a.png": "«a¦b»"}))


class AnOutputMayChangeAStack(Doubts):

    def test_only_if_an_expression_there_can_see_it(self):
        def is_open(text):
            text = text.replace("STATE", "data.terraform_remote_state.s")
            alias = block("locals", "base = data.terraform_remote_state.s.outputs")
            return self.is_open({"base/main.tf": BASE, "app/main.tf": STATE + alias + block("x_y.a", f"a = {text}")})
        self.agree("""
            STATE.outputs.zone  ->  settled
            STATE.outputs.motto  ->  open
            STATE.outputs["zone"]  ->  settled
            STATE.outputs["${x_y.b.c}"]  ->  open
            lookup(STATE.outputs, "zone", "")  ->  settled
            lookup(STATE.outputs, "motto", "")  ->  open
            keys(STATE.outputs)  ->  open
            STATE  ->  open
            STATE[*].outputs.motto  ->  open
            STATE.0.outputs.motto  ->  open
            STATE["outputs"].motto  ->  open
            STATE["outputs"].zone  ->  settled
            STATE[*].outputs.zone  ->  settled
            STATE[local.base.zone].outputs.zone  ->  settled
            STATE[local.base.motto].outputs.zone  ->  open
            "not STATE, but ${STATE.outputs.zone}"  ->  settled
            [for data in [] : data.motto]  ->  settled
            [for each in STATE : [for each in [] : each.motto]]  ->  settled
            [for each in STATE.outputs : each.outputs.zone]  ->  open
            STATE.motto  ->  open
            { (STATE.outputs.motto) = 1 }  ->  open
            10-STATE.outputs.motto  ->  open
            [for each in STATE : each.outputs.zone]  ->  settled
            [for name, each in STATE : each.outputs.motto]  ->  open
            [for each in STATE : each]  ->  open
            local.base.zone  ->  settled
            local.base.motto  ->  open
            local.base  ->  open""", is_open)

    def test_the_same_holds_for_a_unit(self):
        self.agree("""
            { a = dependency.base.outputs.zone }  ->  settled
            { a = dependency.base.outputs.motto }  ->  open
            dependency.base.outputs  ->  open
            { for name, each in dependency : name => each.outputs }  ->  open""", lambda inputs: self.is_open({
            "base/main.tf": BASE, "base/terragrunt.hcl": "# a unit", "app/main.tf": block("x_y.a"),
            "app/terragrunt.hcl": block('dependency "base"', 'config_path = "../base"') + f"inputs = {inputs}"}))


class ACalledModuleMayBeAStack(Doubts):

    def test_only_if_it_could_be_applied_on_its_own(self):
        def is_open(variable, **more):
            site = block('provider "aws"') + block('variable "a"', variable) + block("aws_vpc.a", 'cidr_block = "«a¦b»"')
            return self.is_open({"app/main.tf": block('module "m"', 'source = "./site"', "a = 1"), "app/site/main.tf": site,
                                 **{f"app/site/{name}": text for name, text in more.items()}})
        self.assertEqual(["settled", "open", "open", "open"], [
            is_open(""), is_open("default = 1"), is_open("", **{"terraform.tfvars": "a = 1"}),
            is_open("", **{"terraform.tfstate": "{}"})])


class ALookupOfADeletedSecret(Doubts):
    """CI may set each name, so any data source may ask for that of the secret which goes."""

    def is_suspected(self, row):
        name, *more = row.split("; ")

        def secret(label, *lines):
            return block(f'variable "{label}"', f'default = "{label}-token"') + block(
                f"google_secret_manager_secret.{label}", f"secret_id = var.{label}", *lines)
        inner = (secret("mail") + secret("many", 'for_each = toset(["k"])') + f"«{secret('chat')}¦»"
                 + block("data.google_secret_manager_secret_version.d",
                         f"secret = {name.replace('S.', 'google_secret_manager_secret.')}", *more))
        call = block('module "m"', 'source = "./m"', *(f"{each} = var.{each}" for each in ("mail", "many")), "«chat = var.chat¦»")
        root = "".join(block(f'variable "{each}"') for each in ("mail", "many", "chat"))
        return "suspected" if "look" in self.left_out({"main.tf": root + call, "m/main.tf": inner}) else "ruled out"

    def test_is_ruled_out_by_a_direct_reference_to_another_block(self):
        self.agree("""
            S.mail.secret_id  ->  ruled out
            S.mail.id  ->  ruled out
            S.mail.id; project = var.many  ->  ruled out
            S.mail.secret_id; version = "latest"  ->  ruled out
            S.many["k"].secret_id  ->  ruled out""", self.is_suspected)

    def test_but_not_through_a_condition_a_function_a_computed_key_or_another_attribute(self):
        self.agree("""
            var.mail == "" ? S.mail.secret_id : var.many  ->  suspected
            lower(S.mail.secret_id)  ->  suspected
            S.many[var.mail].secret_id  ->  suspected
            S.mail.labels.other  ->  suspected
            var.mail  ->  suspected""", self.is_suspected)

    def test_nor_if_it_looks_for_that_name_in_another_place(self):
        self.assertEqual("suspected", self.is_suspected("S.mail.secret_id; project = var.many"))

    def parameter(self, row):
        """Each row has the attribute that the data source names, its region, and that of the named parameter."""
        attribute, *regions = row.split()
        asked, own = ("" if each == "-" else f'region = "{each}"' for each in regions)
        code = (block('variable "a"') + block('variable "b"') + block("aws_ssm_parameter.stays", "name = var.a", own)
                + "«" + block("aws_ssm_parameter.goes", "name = var.b", asked) + "¦»"
                + block("data.aws_ssm_parameter.d", f"name = aws_ssm_parameter.stays.{attribute}", asked))
        return "suspected" if "look" in self.left_out({"main.tf": code}) else "ruled out"

    def test_whichever_of_the_two_blocks_names_its_place_and_even_by_an_id_that_is_just_a_name(self):
        self.agree("""
            name - eu-west-1  ->  suspected
            id eu-west-1 -  ->  suspected
            id - eu-west-1  ->  suspected
            arn eu-west-1 -  ->  ruled out
            id - -  ->  ruled out
            name eu-west-1 eu-west-1  ->  ruled out""", self.parameter)


class ALookupThatNamesOneParameterDirectly(Doubts):

    def is_suspected(self, sibling, *lookup):
        text = block('variable "a"') + block("aws_ssm_parameter.named", 'name = "/named"') + sibling + block(*lookup)
        text += block("aws_s3_bucket.a", f"bucket = {lookup[0]}.value")
        return "may look up" in self.left_out({"main.tf": ROOT_MODULE + text})

    def test_still_doubts_a_sibling_that_is_only_edited(self):
        self.assertTrue(self.is_suspected(block("aws_ssm_parameter.other", "name = var.a", 'value = "«a¦b»"'),
                                          "data.aws_ssm_parameter.d", "name = aws_ssm_parameter.named.name"))

    def test_still_doubts_a_deleted_one_if_it_finds_all_below_a_path(self):
        self.assertTrue(self.is_suspected(f"«{block('aws_ssm_parameter.other', 'name = var.a')}¦»",
                                          "data.aws_ssm_parameters_by_path.d", "path = aws_ssm_parameter.named.name"))


class SuspectedLookups(Committed):

    def comment(self, vault, edit, *words, sure=""):
        readers = block('variable "name"') + "".join(
            block(f"data.aws_ssm_parameter.r{number}", "name = var.name") for number in range(7))
        self.commit({"vault/main.tf": ROOT_MODULE + vault, "vault/sealed.json": "{}",
                     "app/main.tf": ROOT_MODULE + readers + sure})
        self.files(edit)
        told = self.run_main("review", "-since=HEAD", "-format=markdown", *words).out.replace(f"{self.directory}/", "")
        return told.partition("\n")[0], [line for line in told.splitlines() if re.match(r"\|.* looks? (it )?up", line)]

    PARAMETER = block("aws_ssm_parameter.a", 'name = "/shop/a"', 'value = "a"')

    def test_share_one_row_that_counts_them_while_a_sure_one_keeps_its_own(self):
        _, rows = self.comment(self.PARAMETER, {"vault/main.tf": ROOT_MODULE},
                               sure=block("data.aws_ssm_parameter.a", 'name = "/shop/a"'))
        self.assertEqual([False, True], sorted(row.startswith("| 7 data sources, such as") for row in rows))

    def test_have_a_row_each_with_all(self):
        self.assertEqual(7, len(self.comment(self.PARAMETER, {"vault/main.tf": ROOT_MODULE}, "-all")[1]))

    def test_follow_the_edit_if_the_destruction_is_uncertain_too(self):
        vault = block("data.external.plain", 'program = ["./unseal", "${path.module}/sealed.json"]') + block(
            "aws_ssm_parameter.a", "for_each = data.external.plain.result", "name = each.key", 'value = "a"')
        headline, (row,) = self.comment(vault, {"vault/sealed.json": '{"a": 1}'})
        start = "`vault/sealed.json` changes, and minigraph does not know whether that destroys `aws_ssm_parameter.a` in vault"
        self.assertIn(f": {start}", headline)
        self.assertIn(f"| {start}. 7 data sources", row)
