"""A stop is needed, and its advice does no harm."""
from itertools import product

from check.advice import Following
from native import ROOT_MODULE, block, lock
from support import sampled, unwrapped

LOCKED = lock("azurerm", "4.81.0")


class Stopping(Following):

    def verdict(self, text, **files):
        self.setUp()
        self.answer = self.checked(ROOT_MODULE + text, **files)
        return self.answer["verdict"]

    def report(self, *words):
        return unwrapped(self.run_main("review", "-since=HEAD", *words).out)


class APlaceholderInLowerCase(Stopping):
    STACK = block('variable "a"') + block('variable "b"') + block("aws_s3_bucket.a", "bucket = var.a", "tags = { b = var.b }")

    def test_blinds_nothing(self):
        for file in ("terraform.tfvars", "prod.tfvars"):
            for values, verdicts in (('a = "${unit}-a"\nb = "«1¦2»"', "pass"), ('a = "«1¦2»"\nb = "${Unit_2}"', "fail"),
                                     ('a = "${«unit¦team»}"\nb = "1"', "risk fail"),
                                     ('a = "${unit}-«a¦b»"\nb = "1"', "risk fail")):
                self.assertIn(self.verdict(self.STACK, **{file: values}), verdicts, values)

    def test_but_the_first_in_a_file_is_an_error_and_so_is_a_reference(self):
        for file in ("terraform.tfvars", "prod.tfvars"):
            for values in ('a = "1"\nb = "«1¦${unit}»"', 'a = "${unit}"\nb = "«1¦${var.a}»"', 'a = "${unit}"\nb = «"1"¦team»'):
                self.assertEqual("fail", self.verdict(self.STACK, **{file: values}), (file, values))


class AFileThatGitIgnoresIsBuiltByCi(Stopping):

    def test_unlike_any_other_that_is_missing(self):
        for name, verdict in (("a.zip", "pass"), ("dist/a.jar", "pass"), ("a.zpi", "risk")):
            function = block("aws_lambda_function.a", f'source_code_hash = filebase64sha256("${{path.module}}/{name}")')
            self.assertEqual(verdict, self.verdict(block("x_y.a") + f"«¦{function}»", **{".gitignore": "*.zip\ndist/\n"}), name)

    def test_but_its_content_may_still_lose_data(self):
        for value in ('«"a"¦filemd5("a.zip")»', 'filemd5("«a¦b».zip")'):
            self.assertNotEqual("pass", self.verdict(block("aws_s3_bucket.a", f"bucket = {value}"), **{".gitignore": "*.zip"}))


class AnOwnNameIsNoUse(Stopping):

    def test_whatever_argument_has_it(self):
        for kind, name in (("aws_cloudwatch_dashboard", "dashboard_name"), ("aws_cloudwatch_metric_alarm", "alarm_name")):
            user = block(f"{kind}.a", f'{name} = "shop-main"', 'description = "Of ${aws_db_instance.a.identifier}"')
            self.verdict(block("aws_db_instance.a", 'identifier = "shop-main"', 'engine = "«mysql¦postgres»"') + user)
            self.assertEqual(["data-loss"], [each["rule"] for each in self.answer["findings"]])


class WhatIsInAStorageAccountGoesWithIt(Stopping):

    def test_by_id_or_by_name(self):
        for kind, key, locked in sampled(product(("container", "share", "queue", "table"), ("id", "name"), ({}, LOCKED)), 3):
            child = block(f"azurerm_storage_{kind}.a", 'name = "a"', f"storage_account_{key} = azurerm_storage_account.a.{key}")
            self.verdict(block("azurerm_storage_account.a", 'name = "«one¦two»"') + child, **locked)
            self.assertEqual(["data-loss"] * 2, [each["rule"] for each in self.answer["findings"]], (kind, key))

    def test_but_to_go_from_its_name_to_its_id_is_no_sure_loss(self):
        for kind, locked in product(("container", "queue"), ({}, LOCKED)):
            child = block(f"azurerm_storage_{kind}.a", "storage_account_«name¦id» = azurerm_storage_account.a.«name¦id»")
            self.assertNotEqual("fail", self.verdict(block("azurerm_storage_account.a", 'name = "one"') + child, **locked), kind)


class AdviceDoesNoHarm(Stopping):

    def test_no_import_of_another_stack_is_said_to_rescue_a_resource(self):
        other = block("aws_s3_bucket.a") + block("import", "to = aws_s3_bucket.a", 'id = "states"')
        self.verdict(block("x_y.a") + "«" + block("aws_s3_bucket.a", 'bucket = "a"') + "¦»", **{"other/main.tf": other})
        self.assertNotIn("other/main.tf", self.report())

    def test_a_new_backend_has_two_outcomes(self):
        self.checked(block("terraform", 'backend "s3" { key = "«a¦b»" }') + "".join(
            block(f"aws_s3_bucket.{name}", f'bucket = "{name}«1¦2»"') for name in "abcdef"))
        self.assertRegex(self.report(), "-migrate-state.*The apply then destroys.*Without that step, it creates")

    def test_a_moved_block_stands_once_although_environments_need_different_ones(self):
        text = block('variable "keys"') + block("aws_s3_bucket.a", "«count = length(var.keys)¦for_each = toset(var.keys)»",
                                                "bucket = «var.keys[count.index]¦each.key»")
        self.verdict(text, **{"dev.tfvars": 'keys = ["a"]', "prod.tfvars": 'keys = ["a", "b"]'})
        self.assertEqual(2, self.report().count("moved {"))
