"""validate refuses what the real tools refuse for its syntax, names or blocks, and nothing that they take.

A text that spells a reference makes no edge, and gets a warning.
"""
import json
import os
import shutil

from native import Stacks, block, drawing
from support import InStack, unwrapped, write

REFUSED = {  # each one alone in main.tf, and a part of the error
    'resource "a_b" "c" {\n  provider = aws.west\n}\n': "Provider configuration not present",
    'locals {\n  a = uper("x")\n}\n': 'Check the spelling. Did you mean "upper"?',
    'locals {\n  a = Upper("x")\n}\n': "There is no function Upper",
    'resource "a_b" "c" { lifecycle { prevent_destroy = true } }\n': "Invalid block on one line",
    "locals { a = 1\n}\n": "the closing brace on a line of its own",
    'resource "a_b" "c" { a = 1, b = 2 }\n': "Invalid expression",
    'resource "a_b" "c" {\n  input = 1 }\n': "Missing line break after an argument",
    'resource "a_b" "c" {\n  a = 1 b = 2\n}\n': "Invalid expression",
    'locals {} locals {}\n': "Missing line break after a block",
    'locals {\n  a = <<EOT \nx\nEOT\n}\n': "Invalid heredoc",
    'locals {\n  n = []\n  a = { for n in local.n : n }\n}\n': "between key and value",
    'locals {\n  a = "%{ if true }x"\n}\n': "Unexpected end of template",
    'locals {\n  a = "x%{ endif }"\n}\n': "Unexpected endif directive",
    'locals {\n  a = "%{ for x in [] }%{ else }%{ endfor }"\n}\n': "Unexpected else directive",
    'variable "a" {\n  type = text\n}\n': 'There is no type "text".',
    'variable "a" {\n  type = "string"\n}\n': "type = string",
    'variable "host" {}\nresource "a_b" "c" {\n  provisioner "local-exec" {\n    when    = destroy\n'
    '    command = "x ${var.host}"\n  }\n}\n': "Invalid reference in a destroy provisioner",
    'variable "count" {}\n': '"count" is a reserved name',
    'terraform {\n  backend "s3" {}\n  backend "gcs" {}\n}\n': "Duplicate backend block",
    'terraform {\n  required_providers {}\n}\nterraform {\n  required_providers {}\n}\n': "Duplicate required_providers block",
    'resource "a_b" "c" {\n  lifecycle {}\n  lifecycle {}\n}\n': "Duplicate lifecycle block",
    'resource "a_b" "c" {\n  lifecycle {\n    prevent_destroi = true\n  }\n}\n': 'Did you mean "prevent_destroy"?',
    'variable "a" {\n  validation {\n    condition = var.a > 1\n  }\n}\n': 'validation needs the argument "error_message"',
    'variable "a" {\n  validation {\n    condition = true\n    error_message = "x"\n  }\n}\n': "Constant condition",
    'moved {\n  from = a_b.c\n}\n': 'moved needs the argument "to"',
    'check "a" {}\n': "A check block needs at least one",
}
TAKEN = (
    'output "s" {\n  type  = string\n  value = convert("1", number)\n}\n',
    'output "s" {\n  value = convert([], list(object({ a = string, b = optional(bool, true) })))\n}\n',
    'locals {\n  a = can(nosuch("x")) ? provider::aws::arn("x") : core::upper("x")\n}\n',
    'variable "a" {\n  type = object({ number = optional(list(string), ["x"]), any = map(any) }) # text\n}\n',
    'variable "a" {\n  type = list\n}\n',
    'resource "a_b" "c" { input = 1 }\nresource "a_b" "d" {}\n',
    'resource "a_b" "c" { # why\n  input = 1 /* this */ // and that\n} # end\n',
    'resource "terraform_data" "c" {\n  store {\n    input = 1\n  }\n}\n'
    'output "o" {\n  value = terraform_data.c.store.output\n}\n',
    'resource "a_b" "c" {\n  lifecycle {\n    action_trigger {\n      events  = [after_create]\n      actions = [action.a_b.c]\n'
    '    }\n  }\n}\naction "a_b" "c" {\n  provider = a.west\n  config {\n    id = caller.id\n  }\n}\n',
    'locals {\n  a = <<EOT\n${join("", [<<EOT\nx\nEOT\n])}\nEOT\n}\n',
    'provider "aws" {\n  alias    = "b"\n  for_each = toset(["n"])\n}\nresource "aws_b" "c" {\n  provider = aws.b["n"]\n}\n',
    'language {\n  edition = tofu2024\n}\n',
    'locals {\n  a = "%{ if true }x%{ else }%{ for x in [] }${x}%{ endfor }%{ endif }"\n}\n',
    'variable "a" {\n  validation {\n    condition     = var.a > 1\n    error_message = "x"\n  }\n}\n',
)


class OneFile(InStack):
    def test_what_the_real_tools_refuse_is_refused(self) -> None:
        for text, error in REFUSED.items():
            with self.subTest(text):
                write(self.directory, "main.tf", text)
                self.assertIn(error, " ".join(self.refused("validate").split()))

    def test_what_they_take_is_taken(self) -> None:
        for text in TAKEN:
            with self.subTest(text):
                write(self.directory, "main.tf", text)
                self.assertIn("Success!", self.done("validate"))

    def test_it_says_nothing_of_what_plan_would_do(self) -> None:
        write(self.directory, "main.tf", 'resource "aws_vpc" "a" {}\ndata "aws_ami" "a" {}\n')
        self.assertNotIn("Plan", self.done("validate"))

    def test_its_help_says_what_is_not_checked(self) -> None:
        self.assertRegex(self.done("validate", "-help"), r"cannot check the names\sand types of arguments")


class ModulesAndProviders(InStack):
    CHILD = ('terraform {\n  required_providers {\n    aws = {\n      source = "hashicorp/aws"\n'
             '      configuration_aliases = [aws.west]\n    }\n  }\n}\nresource "aws_vpc" "a" {\n  provider = aws.west\n}\n')

    def call(self, more: str) -> None:
        """Write a call of a module that expects a provider."""
        os.makedirs(self.path("m"), exist_ok=True)
        write(self.path("m"), "main.tf", self.CHILD)
        write(self.directory, "main.tf", f'provider "aws" {{\n  alias = "w"\n}}\nmodule "m" {{\n  source = "./m"\n{more}}}\n')

    def test_a_module_gets_the_providers_that_it_expects(self) -> None:
        self.call("")
        self.assertIn("providers = { aws.west = ... }", self.refused("validate"))
        self.call("  providers = { aws.west = aws.w }\n")
        self.done("validate")

    def test_a_module_without_its_caller_is_fine(self) -> None:
        write(self.directory, "main.tf", self.CHILD)
        self.done("validate")

    def test_a_missing_alias_keeps_nobody_from_the_order(self) -> None:
        write(self.directory, "main.tf", 'resource "aws_vpc" "a" {\n  provider = aws.west\n}\n')
        self.done("order")


HEADING = "A text that looks like a reference"
AROUND = {"around.tf": block("random_pet.name") + block("random_pet.many", "count = 2")
          + block("random_pet.keyed", 'for_each = toset(["a"])') + block('module "net"', 'source = "./net"'),
          "net/main.tf": block('output "id"', 'value = "1"')}
SPELLED = ("random_pet.name.id", "random_pet.many[0].id", 'random_pet.keyed["a"].id', "random_pet.many[*].id", "module.net.id")


def native(value):
    return {"main.tf": block("terraform_data.app", f"input = {json.dumps(value)}")}


def in_json(value):
    return {"main.tf.json": {"resource": {"terraform_data": {"app": {"input": value}}}}}


class Quoting(Stacks):

    def lay_out(self, files):
        shutil.rmtree(self.directory)
        self.files({**AROUND, **files})

    def told(self, *words):
        ran = self.run_main(*words)
        self.assertEqual(ran.status, 0, ran.out + ran.err)
        return unwrapped(ran.out + ran.err)

    def findings(self):
        return [each for each in json.loads(self.run_main("review",
                                                          "-json").out)["findings"] if each["rule"] == "quoted-reference"]

    def spellings(self):
        """Write each text in each syntax, and yield its mended line."""
        for text in SPELLED:
            for files, line in ((native(text), f"input = {text}"), (in_json(text), f'"input": {json.dumps(f"${{{text}}}")}')):
                self.lay_out(files)
                yield line


class EachCommandShowsTheMendedLine(Quoting):

    def warns(self, *words):
        for line in self.spellings():
            with self.subTest(line):
                told = self.told(*words)
                self.assertEqual(told.count(HEADING), 1, told)
                self.assertIn(line, told)

    def test_validate_warns_and_succeeds(self):
        self.warns("validate")

    def test_plan_warns_and_succeeds(self):
        self.warns("plan")

    def test_why_mentions_it(self):
        self.warns("why", "terraform_data.app")

    def test_review_has_a_finding(self):
        for line in self.spellings():
            with self.subTest(line):
                self.assertEqual([(each["address"], each["fix"].splitlines()[-1]) for each in self.findings()],
                                 [("terraform_data.app", line)])

    def test_why_mentions_it_for_the_named_block_and_for_no_other(self):
        for text, target in (("random_pet.name.id", "random_pet.name"), ("module.net.id", "module.net")):
            with self.subTest(text):
                self.lay_out(native(text))
                self.assertIn(HEADING, self.told("why", target))
                self.assertIn(HEADING, self.run_main("why", "terraform_data.app", target).err)
                self.assertNotIn(HEADING, self.told("why", "random_pet.many"))

    def test_the_graph_gets_no_edge(self):
        self.lay_out(native("random_pet.name.id"))
        self.assertEqual(drawing(self.done("graph")), "")


class WhereSuchATextCounts(Quoting):

    def test_wherever_a_reference_could_stand(self):
        text = '"random_pet.name.id"'
        for name, files in {
            "a list": native(["random_pet.name.id"]),
            "a list in JSON": in_json(["random_pet.name.id"]),
            "an object": native({"pet": "random_pet.name.id"}),
            "an inner block": {"main.tf": block("aws_instance.a", block("network_interface", f"network_interface_id = {text}"))},
            "an output": {"main.tf": block('output "a"', f"value = {text}")},
            "a local value": {"main.tf": block("locals", f"a = {text}")},
            "a local value in JSON": {"main.tf.json": {"locals": {"a": "random_pet.name.id"}}},
            "a call": {"main.tf": block('module "a"', 'source = "./a"', f"pet = {text}"), "a/main.tf": block('variable "pet"')},
            "a provider": {"main.tf": block('provider "aws"', f"profile = {text}")},
            "a module that is called twice": {
                "main.tf": block('module "a"', 'source = "./a"') + block('module "b"', 'source = "./a"'),
                "a/main.tf": block("random_pet.name") + native("random_pet.name.id")["main.tf"]},
            "of a data source": {"main.tf": block("data.aws_ami.a") + block("aws_instance.a", 'ami = "data.aws_ami.a.id"')},
            "of an attribute that sounds like a file": {"main.tf": block("data.aws_iam_policy_document.a") + block(
                "aws_iam_policy.a", 'policy = "data.aws_iam_policy_document.a.json"')},
        }.items():
            with self.subTest(name):
                self.lay_out(files)
                self.assertEqual((len(self.findings()), self.told("validate").count(HEADING)), (1, 1))

    def test_only_if_the_whole_value_names_an_attribute_of_a_declared_block(self):
        for text in ("see random_pet.name.id", "random_pet.name.id is it", "random_pet.other.id", "random_pet.name",
                     "module.net.other",
                     "random_pet.name.txt", "${random_pet.name.id}", "www.shop.example", "terraform_data.app.id"):
            for spell in (native, in_json):
                with self.subTest(text, syntax=spell.__name__):
                    self.lay_out(spell(text))
                    self.assertEqual(self.findings(), [])
                    self.assertNotIn(HEADING, self.told("validate"))

    def test_not_as_a_label_beside_the_reference_itself(self):
        self.lay_out({"main.tf": block("terraform_data.app", 'input = ["random_pet.name.id", random_pet.name.id]')})
        self.assertEqual([], self.findings())

    def test_the_mended_line_picks_an_instance_where_one_is_needed(self):
        self.lay_out(native("random_pet.many.id"))
        self.assertIn("input = random_pet.many[0].id", self.told("validate"))

    def test_not_where_no_value_is_meant(self):
        for files in ({"main.tf": block('output "a"', "value = 1", 'description = "random_pet.name.id"')},
                      {"main.tf": block('variable "a"', 'default = "random_pet.name.id"')},
                      {"main.tf.json": {"resource": {"terraform_data": {"app": {
                          "//": "random_pet.name.id", "lifecycle": {"replace_triggered_by": ["random_pet.name.id"]}}}}}}):
            with self.subTest(files):
                self.lay_out(files)
                self.assertNotIn(HEADING, self.told("validate"))
