"""A marked secret is planted in every place that values come from, and no question prints it."""
from __future__ import annotations

import random

from native import Stacks
from support import run

FORMS = ["@", '"${@}"', 'format("%s", @)', "[@][0]", "keys({ (@) = 1 })[0]", "try(@, 1)", "(true ? @ : 1)", "one(toset([@]))",
         'join("", [for x in [@] : x])', 'lookup({ a = @ }, "a")', "jsondecode(jsonencode(@))", "merge({ a = @ }, {}).a"]
STACK = """variable "s" {{
  sensitive = true
  default   = "{default}"
}}
variable "people" {{
  sensitive = true
  default   = {{ {secret} = "new" }}
}}
locals {{ s = {form} }}
resource "x_y" "off" {{ count = local.s == "" ? 1 : 0 }}
resource "x_y" "keyed" {{ for_each = {{ (local.s) = 1 }} }}
resource "x_y" "broken" {{ count = {{}}[local.s] }}
resource "aws_s3_bucket" "named" {{
  name = "n-${{local.s}}"
  note = local.s
  all  = var.people
}}
data "terraform_remote_state" "far" {{
  backend = "http"
  config  = {{ address = "{address}" }}
}}
"""
QUESTIONS = {
    "app": ["order", "why x_y.off", "why x_y.keyed", "why x_y.broken", "review -all", "graph -format=svg", "why -plan=p",
            "why -plan=p named", "review -all -plan=p", "review -all -plan=p -format=sarif"],
    "": ["order", "graph -format=mermaid", "why app", "validate"]}


class NoQuestionPrintsIt(Stacks):

    def test_wherever_it_is_planted_and_whatever_is_made_of_it(self):
        for seed in range(4):
            chance = random.Random(seed)
            secret, form = f"canary{chance.randrange(10 ** 6)}", "var.s"
            for _ in range(3):
                form = chance.choice(FORMS).replace("@", form)
            sides = {"before": {"name": f"n-{secret}", "note": "canary-old", "all": {secret: "old"}},
                     "after": {"name": f"n-{secret}", "note": secret, "all": {secret: "new"}}}
            marks = dict.fromkeys(("before_sensitive", "after_sensitive"), dict.fromkeys(sides["after"], True))
            blocks = [{"mode": mode, "type": kind, "name": name} for mode, kind, name in (
                *(("managed", "x_y", name) for name in ("off", "keyed", "broken")), ("managed", "aws_s3_bucket", "named"),
                ("data", "terraform_remote_state", "far"))]
            self.files({
                "app/main.tf": STACK.format(default=secret if seed % 2 else "x", secret=secret, form=form, address=chance.choice(
                    ["https://host.example/${local.s}", f"https://me:{secret}@host.example/state"])),
                "app/terraform.tfvars": "" if seed % 2 else f's = "{secret}"',
                "app/p": {"format_version": "1.2", "variables": {"s": {"value": secret}},
                          "configuration": {"root_module": {"resources": blocks}},
                          "resource_changes": [{"address": "aws_s3_bucket.named", "change": {
                              "actions": ["create", "delete"], "replace_paths": [["all", secret]], **sides, **marks}}]}})
            for place, questions in QUESTIONS.items():
                for words in (question + ending for question in questions for ending in ("", " -json")):
                    ran = run(self.path(place), *words.split())
                    self.assertTrue(ran.out, (words, ran.err))
                    self.assertNotIn("canary", ran.out + ran.err, (seed, words))
