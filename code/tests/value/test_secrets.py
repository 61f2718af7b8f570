"""A marked secret is planted in every place that values come from, and no question prints it."""
import random

import main
from native import Edited, Stacks, block
from support import run, sampled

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
        for seed in sampled(range(4), 1):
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
                    is_invalid = words == "validate" and "Invalid for_each argument" in ran.err
                    self.assertTrue(ran.out or is_invalid, (words, ran.err))
                    self.assertNotIn("canary", ran.out + ran.err, (seed, words))


class WhatAWordAnnounces(Edited):
    READER = {"main.tf": block("terraform_data.a", 'input = file("a.ini")')}

    def printed(self, texts):
        """Return all that the forms of diff print, which has to name the change."""
        ran = [self.compared(texts, *words) for words in ([], ["-all"], ["-json"])]
        self.assertTrue(all("terraform_data.a" in each.out or "module.a" in each.out for each in ran))
        return "".join(each.out + each.err for each in ran)

    def test_a_password_is_hidden_whatever_stands_between_it_and_its_name(self):
        for line in sampled(("password = X y", "password =X", "password= X", "password\t= X", "password : X", "PASSWORD := X",
                             "password => X", "password=>X", "'password' => 'y X',", '"password" => "y X"', ":password => 'X'",
                             "$config['password'] = 'X';", 'db.password = y X', "api_key = X", '"password" : "X"',
                             "password = 'y X'",
                             "Server=a;Password=y X;", "'password' =>\n  'X'", 'password = "y \\" X"', "key=>X", "token==X",
                             "$c['password']='X';", 'env["API_TOKEN"]="X"', '"password"="X"', "password=a;X"), 6):
            text = f"[db]\n{line}\n".replace("X", "canary«1¦2»")
            self.assertNotIn("canary", self.printed({**self.READER, "a.ini": text}), line)

    def test_other_settings_of_such_a_file_are_shown(self):
        texts = {**self.READER, "a.ini": "password = a\nport = 8«0¦1»\n"}
        self.assertIn("port = 81", self.printed(texts))

    def test_the_query_of_a_source_is_hidden_wherever_it_is_written(self):
        for url in sampled(("https://a.example/m.zip?X-Amz-Signature=X", "https://a.example/m.tar.gz//sub?auth=X",
                            "https://a.example/m?archive=zip&code=X", "git@a.example:m.git?ref=v1&a=X", "https://a.example/m?auth=X",
                            "s3::a.example/m?a=X", "b.s3.amazonaws.com/m.zip?aws_access_key_id=X"), 2):
            url = url.replace("=X", "=canary«1¦2»")
            for text in (block('module "a"', f'source = "{url}"'),
                         block("locals", f'url = "{url}"') + block('module "a"', "source = local.url")):
                self.assertNotIn("canary", self.printed(text), text)

    def test_so_it_is_in_the_line_that_an_error_quotes(self):
        self.root(block('module "a"', 'source = "https://a.example/m.zip?sig=canary",'))
        ran = self.run_main("validate")
        self.assertIn("m.zip?sig=(hidden)", ran.err)


class AnEvaluatorOfOnesOwn(Stacks):

    def test_it_knows_no_repository_so_no_file_is_private_to_it(self):
        self.files({"name.txt": "a"})
        evaluator = main.Evaluator()
        evaluator.functions.update(main.Files(self.directory, self.directory, main.DISK).functions())
        self.assertEqual("a", evaluator.evaluate('${file("name.txt")}'))
