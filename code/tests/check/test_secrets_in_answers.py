"""The check: one idea of a secret, which is hidden where it enters."""
import os

from check.effects import BACKEND, bucket
from native import block
from tables import Checked
from support import sampled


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
