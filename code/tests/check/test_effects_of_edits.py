"""The check: each edited value has an effect, or a reason why it has none."""
import re

from check.effects import BACKEND, Effects, bucket
from native import block
from support import sampled

STAGE = block('variable "stage"', 'default = "dev"')
NAMES = block("locals", 'names = { dev = "d", prod = "«a¦b»" }')


class AnEditThatNoRunMeets(Effects):

    def test_it_is_a_risk_however_its_row_is_chosen(self):
        for default, key in sampled((("false", 'var.v ? "prod" : "dev"'), ("0", '["dev", "prod"][var.v]'),
                                     ('"DEV"', "lower(var.v)"), ('{ stage = "dev" }', "var.v.stage"), ('["dev"]', "var.v[0]"),
                                     ('"dev-eu"', 'split("-", var.v)[0]'), ("null", 'coalesce(var.v, "dev")')), 2):
            text = block('variable "v"', f"default = {default}") + NAMES + bucket(f"local.names[{key}]")
            self.assertEqual("risk", self.verdict(text), key)

    def test_it_is_a_risk_wherever_its_table_is_written(self):
        table = '{ dev = "d", prod = "«a¦b»" }'
        inner = {"m/main.tf": 'variable "t" {}\nvariable "k" {}\n' + bucket("var.t[var.k]")}
        for text, more in (
                (block('variable "t"', f"default = {table}") + bucket("var.t[lower(var.stage)]"), {}),
                ('variable "t" {}\n' + bucket("var.t[lower(var.stage)]"), {"app/terraform.tfvars": f"t = {table}"}),
                (bucket('yamldecode(file("t.yaml"))[lower(var.stage)]'), {"app/t.yaml": "dev: d\nprod: «a¦b»\n"}),
                (bucket('templatefile("t.tpl", { s = lower(var.stage) })'), {"app/t.tpl": 'x%{ if s != "dev" }«a¦b»%{ endif }'}),
                (block('module "m"', 'source = "../m"', f"t = {table}", "k = lower(var.stage)"), inner)):
            self.assertEqual("risk", self.verdict(STAGE + text, more), text)

    def test_the_answer_names_its_line_and_what_it_reaches(self):
        part, = self.answer({"main.tf": NAMES + BACKEND + STAGE + bucket("local.names[lower(var.stage)]")})["not_compared"]
        self.assertEqual("aws_s3_bucket.a", part["address"])
        self.assertIn("main.tf:2", part["reason"])

    def test_no_value_of_a_new_row_is_blamed_if_nothing_can_choose_that_row(self):
        rows = block("locals", 'a = { dev = { name = "d" }«¦, qa = { name = "q", team = "x" }» }')
        text = rows + NAMES + BACKEND + STAGE + bucket('"${local.a.dev.name}-${local.names[lower(var.stage)]}"')
        part, = self.answer({"main.tf": text})["not_compared"]
        self.assertEqual(["main.tf:5"], re.findall(r"main.tf:\d+", part["reason"]))


class AReasonForNoEffect(Effects):

    def test_these_edits_leave_nothing_open(self):
        for text in (NAMES + bucket("var.stage"), NAMES + bucket("local.names.dev"), bucket('«"a"¦lower("A")»'),
                     block('variable "v"', 'default = "a"', 'description = "«x¦y»"') + bucket("var.v"),
                     block("locals", '«one¦two» = { dev = "d", prod = "p" }') + bucket("local.«one¦two»[var.stage]")):
            self.assertEqual("nothing", self.outcome({"main.tf": BACKEND + STAGE + text}), text)
