"""A doubt is raised where there is one, and nowhere else."""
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


class ALookupThatNamesOneParameterDirectly(Doubts):

    def test_still_doubts_a_deleted_sibling_that_may_have_the_same_name(self):
        for attribute in ("name", "id"):
            code = (block('variable "a"') + block('variable "b"') + block("aws_ssm_parameter.stays", "name = var.a")
                    + f"«{block('aws_ssm_parameter.goes', 'name = var.b')}¦»"
                    + block("data.aws_ssm_parameter.d", f"name = aws_ssm_parameter.stays.{attribute}"))
            self.assertIn("may look up", self.left_out({"main.tf": code}), attribute)

    def test_still_doubts_a_sibling_that_is_only_edited(self):
        code = (block('variable "a"') + block("aws_ssm_parameter.named", 'name = "/named"')
                + block("aws_ssm_parameter.other", "name = var.a", 'value = "«a¦b»"')
                + block("data.aws_ssm_parameter.d", "name = aws_ssm_parameter.named.name")
                + block("aws_s3_bucket.a", "bucket = data.aws_ssm_parameter.d.value"))
        self.assertIn("may look up", self.left_out({"main.tf": ROOT_MODULE + code}))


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
