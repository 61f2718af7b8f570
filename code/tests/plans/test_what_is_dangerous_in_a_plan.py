"""A report, the panel, explain and why -destroy agree on what uses a resource."""
import json
import random
import re

from native import ROOT_MODULE, Committed, block

POOL = "aws_lb_target_group.pool"
SPELLINGS = ('join("", [X])', 'coalesce(null, X, "other")', 'element(concat([X], [""]), 0)', 'try(X, "")', "one([X])",
             'compact([X, ""])[0]', "tostring(X)", "coalescelist([], [X])[0]", "local", "module")


def pool(port):
    return block(POOL, "count = 1", 'name = "pool"', f"port = {port}")


def listener(name, arn, *lines):
    return block(f"aws_lb_listener.{name}", *lines, block("default_action", f"target_group_arn = {arn}"))


class Users(Committed):

    def users_everywhere(self, text, kinds=r"aws_lb_listener\.\w+|aws_iam_policy\.\w+"):
        """Return the users of the pool that each of the four places names."""
        self.files({"same/main.tf": block('variable "v"') + block('output "v"', "value = var.v"),
                    "error.txt": f"Error: deleting it: ResourceInUse\n  with {POOL}[0],\n"})
        self.commit({"main.tf": ROOT_MODULE + pool(1) + text})
        page = self.done("graph", "-format=html")
        panel = json.loads(re.search(r'id="data">(.*?)</script>', page, re.S)[1])["replacements"][POOL].get("users")
        told = [self.run_main("explain", "error.txt").out.partition("referred to by")[2], str(panel),
                self.done("why", POOL, "-destroy").partition("It is destroyed before")[0]]
        findings = self.reviewed({"main.tf": ROOT_MODULE + pool(2) + text})[1]["findings"]
        told += [" ".join(each["message"] for each in findings)]
        return [re.findall(kinds, each) for each in told]


class HoweverItIsSpelled(Users):

    def test_all_four_places_name_the_same_users(self):
        draw = random.Random(143)
        text = listener("off", f"{POOL}[0].arn", "count = 0")
        for name in "abcd":
            for _ in range(3):
                arn, more = draw.choice([f'join("", {POOL}[*].arn)', f"{POOL}[0].arn"]), ""
                for at, form in enumerate(draw.choices(SPELLINGS, k=3)):
                    if form == "local":
                        arn, more = f"local.{name}{at}", more + block("locals", f"{name}{at} = {arn}")
                    elif form == "module":
                        more += block(f'module "{name}{at}"', 'source = "./same"', f"v = {arn}")
                        arn = f"module.{name}{at}.v"
                    else:
                        arn = form.replace("X", arn)
                users = ["aws_lb_listener." + each for each in "abcd"[:"abcd".index(name) + 1]]
                self.assertEqual([users] * 4, self.users_everywhere(text + more + listener(name, arn)), arn + more)
            text += more + listener(name, arn)

    def test_a_policy_that_mentions_it_is_no_user_and_neither_is_a_fallback(self):
        text = block("aws_iam_policy.p", f'policy = join("", {POOL}[*].arn)')
        text += listener("a", f'coalesce("other", {POOL}[0].arn)')
        self.assertEqual([], self.users_everywhere(text)[3])

    def test_a_text_that_is_only_stored_is_not_taken_apart(self):
        arn = f'join("", {POOL}[*].arn)'
        text = block("aws_ssm_parameter.p", f"value = {arn}")
        text += block("aws_lambda_function.f", block("environment", f"variables = {{ POOL = {arn} }}"))
        self.commit({"main.tf": ROOT_MODULE + pool(1) + text})
        self.assertEqual([], self.found({"main.tf": ROOT_MODULE + pool(2) + text}))

    def test_explain_and_why_destroy_see_through_a_data_source(self):
        text = block("data.aws_lb_target_group.d", f"name = {POOL}[0].name") + listener("a", "data.aws_lb_target_group.d.arn")
        by_explain, _, by_why, _ = self.users_everywhere(text)
        self.assertEqual([["aws_lb_listener.a"]] * 2, [by_explain, by_why])


class WhatBelongsToABucketOrAFunction(Committed):

    FUNCTION = "aws_lambda_function.f"

    def test_it_needs_a_second_apply_if_the_name_stays(self):
        self.root(block("aws_s3_bucket.b", 'bucket = "b"') + block(self.FUNCTION, 'function_name = "f"')
                  + block("aws_s3_bucket_public_access_block.p", "bucket = aws_s3_bucket.b.bucket")
                  + block("aws_lambda_permission.p", f"function_name = {self.FUNCTION}.function_name"))
        for owner, user in (("aws_s3_bucket.b", "aws_s3_bucket_public_access_block.p"),
                            (self.FUNCTION, "aws_lambda_permission.p")):
            dangers = json.loads(self.run_main("diff", "-json", f"-replace={owner}").out)["dangers"]
            self.assertEqual([user], dangers[-1]["users"])

    def test_it_does_not_use_a_role_that_has_the_same_name(self):
        stack = (ROOT_MODULE + block("aws_iam_role.r", 'name = "worker"', 'path = "%s"')
                 + block("aws_s3_bucket_policy.p", 'bucket = "worker"', 'policy = "role/${aws_iam_role.r.name}"'))
        self.commit({"main.tf": stack % "/a/"})
        self.assertEqual([], self.found({"main.tf": stack % "/b/"}))

    def test_one_that_the_plan_updates_stops_nothing(self):
        mapping = block("aws_lambda_event_source_mapping.m", f"function_name = {self.FUNCTION}.function_name")
        self.commit({"main.tf": ROOT_MODULE + block(self.FUNCTION, 'function_name = "f"') + mapping})
        self.assertEqual([], self.found({"main.tf": ROOT_MODULE + block(self.FUNCTION, 'function_name = "g"') + mapping}))


class TheList(Committed):

    def setUp(self):
        super().setUp()
        group = "resource_group_name = azurerm_resource_group.g.name"
        self.root(block('variable "v"') + block("azurerm_resource_group.g", 'name = "g"', "location = var.v")
                  + block("azurerm_application_security_group.a", "count = 7", group) + block("azurerm_storage_account.z", group))

    def test_what_holds_data_comes_first_and_no_name_comes_twice(self):
        dangers = json.loads(self.run_main("diff", "-json", "-replace=azurerm_resource_group.g").out)["dangers"]
        self.assertEqual("azurerm_storage_account.z, azurerm_application_security_group.a still use azurerm_resource_group.g"
                         " when it is destroyed, so the apply may fail. The plan does not touch them, so they may need a"
                         " second apply.", dangers[-1]["text"])

    def test_why_destroy_has_that_order_and_names_no_variable(self):
        self.assertEqual(["azurerm_storage_account.z", "azurerm_application_security_group.a"],
                         re.findall(r"(?m)^  (\S+)", self.done("why", "azurerm_resource_group.g", "-destroy", "-all")))
