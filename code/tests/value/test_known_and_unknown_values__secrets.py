"""A marked secret is planted in every place that values come from, and no question prints it.

One idea of a secret, which is hidden where it enters.
"""
import os
import random

from check.effects import BACKEND, bucket
from native import Edited, Stacks, block
from support import main, run, sampled

from tables import Checked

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


class OneIdeaOfASecret(Checked):

    def printed(self, text):
        return self.compared(BACKEND + text, "-all").out + self.compared(BACKEND + text, "-json").out

    def test_a_name_means_the_same_as_a_key_and_inside_a_text(self):
        for names, is_shown in (("DB_PASS apiKey API-KEY dbPwd STRIPE_KEY passphrase credentials", False),
                                ("hash_key bypass compass keyboard", True)):
            for name in names.split():
                for value in (f'{{ {name} = "madeup«1¦2»" }}', f'"{name}: madeup«1¦2»"'):
                    self.assertEqual(is_shown, "madeup" in self.printed(block("terraform_data.a", f"input = {value}")), value)

    def test_a_known_secret_is_hidden_inside_any_other_text(self):
        def server(word):
            return block("aws_instance.app", f'user_data = "mysql -p{word} «a¦b»"', "user_data_replace_on_change = true")
        holders = (block("aws_db_instance.db", "password = WORD"), block("acme_db.db", "admin_password = WORD"),
                   block("aws_ssm_parameter.p", "value = WORD"), block('provider "acme"', "token = WORD"),
                   block('variable "word"', "default = WORD", "sensitive = true"), block("locals", "word = sensitive(WORD)"),
                   block("locals", "db_pass = WORD"), block('variable "api_key"', "default = WORD"),
                   block("locals", "passwords = { a = WORD }"),
                   block("docker_container.c", 'env = ["DB_PASS=${WORD}"]'),
                   block("aws_mq_broker.b", block("user", "password = WORD")),
                   block("aws_secretsmanager_secret_version.s", "secret_string = jsonencode({ password = WORD })"),
                   block("aws_secretsmanager_secret_version.s", "secret_string = jsonencode({ password = WORD, at = uuid() })"),
                   block("gitlab_project_variable.v", 'key = "DB_PASS"', "value = WORD"),
                   block('output "o"', "value = WORD", "sensitive = true"),
                   block("aws_db_instance.db", 'for_each = { a = WORD }', "password = each.value"))
        for holder in sampled(holders, 3):
            for word in ("madeup1", "madeup«1¦2»"):
                printed = self.printed(holder.replace("WORD", f'"{word}"') + server(word))
                self.assertIn("aws_instance.app", printed)
                self.assertNotIn("madeup", printed, holder)

    def test_also_if_it_is_encoded_or_belongs_to_another_environment(self):
        for code in ("urlencode(local.word)", "jsonencode(local.word)", '"madeup3"'):
            text = (block("locals", 'word = "made<up"', "db_password = local.word") + block('variable "v"', "sensitive = true")
                    + block("terraform_data.a", f'triggers_replace = "${{{code}}} «a¦b»"'))
            ran = self.compared({"main.tf": text, "dev.tfvars": 'v = "a"', "prod.tfvars": 'v = "madeup3"'}, "-all")
            self.assertIn("terraform_data.a", ran.out)
            self.assertNotIn("made", ran.out, code)

    def test_one_that_is_no_valid_utf_8_ends_in_no_traceback(self):
        os.environ["TF_VAR_password"] = os.fsdecode(b"madeup\xff")
        self.assertIn("aws_s3_bucket", self.printed(block('variable "password"') + bucket('"«a¦b»"')))

    def test_a_plain_setting_makes_no_secret_of_its_word(self):
        for setting in (block("locals", 'secret_name = "production"'),
                        block("aws_ssm_parameter.p", 'name = "stage"', 'type = "String"', 'value = "production"'),
                        block("github_actions_variable.v", 'variable_name = "STAGE"', 'value = "production"')):
            self.assertIn("production-b", self.printed(setting + bucket('"production-«a¦b»"')))

    def test_the_value_of_a_ci_variable_is_hidden_whatever_its_name(self):
        # The value is short, but has a sign that the random name of a temporary directory cannot have.
        for kind in sampled(("github_actions_variable", "github_actions_environment_variable", "gitlab_project_variable",
                             "circleci_environment_variable", "tfe_variable"), 2):
            for text in (block(f"{kind}.v", 'value = "q+«1¦2»"'),
                         block(f"{kind}.v", "value = local.a") + block("locals", 'a = "q+«1¦2»"')):
                self.assertIn(f"{kind}.v", self.printed(text))
                self.assertNotIn("q+", self.printed(text), text)

    def test_all_that_is_made_of_a_value_from_the_shell_is_hidden_and_still_compared(self):
        os.environ.update(TF_VAR_one="madeup", TF_VAR_many='["madeup"]')
        declared = block('variable "one"') + block('variable "many"', "type = set(string)")
        for text in (bucket('«"a"¦"x-${upper(var.one)}"»'), bucket('"${each.key}«1¦2»"', "for_each = var.many")):
            self.assertNotIn("madeup", self.printed(declared + text).lower())
            self.assertEqual("replace .", self.outcome({"main.tf": BACKEND + declared + text}))

    def test_such_a_value_causes_no_error_that_only_a_sensitive_one_would(self):
        os.environ["TF_VAR_stage"] = "prod"
        text = (block('variable "stage"') + bucket('«"prod"¦var.stage»') + block('output "o"', "value = «1¦var.stage»")
                + block("terraform_data.a", 'input = file("${var.stage}.txt")'))
        self.assertEqual("pass", self.answer({"main.tf": BACKEND + text, "prod.txt": "«a¦b»"})["verdict"])

    def test_a_moved_block_still_fits_a_key_from_the_shell(self):
        os.environ["TF_VAR_stage"] = "prod"
        move = block("moved", "from = aws_s3_bucket.a", 'to = aws_s3_bucket.a["prod"]')
        text = block('variable "stage"') + bucket('"a"', "«¦for_each = toset([var.stage])»") + f"«¦{move}»"
        self.assertEqual("pass", self.answer({"main.tf": BACKEND + text})["verdict"])

    def test_no_environment_is_advised_with_a_password_in_its_name(self):
        for name, value, lines in (("url", "postgres://app:madeup@db/a", []), ("db_pass", "madeup", []),
                                   ("word", "madeup", ["sensitive = true"])):
            for default in ([], [f'default = "{value}"']):
                text = block(f'variable "{name}"', *default, *lines) + bucket(f'var.{name} == "{value}" ? "x" : "«a¦b»"')
                self.assertIn("may lose", self.printed(text))
                self.assertNotIn("madeup", self.printed(text), text)
