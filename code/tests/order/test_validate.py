"""validate refuses what the real tools refuse for its syntax, names or blocks, and nothing that they take."""
import os

from support import InStack, write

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
