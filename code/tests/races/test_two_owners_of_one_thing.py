"""Two resources that manage one thing, and a key that is written twice."""
import json

import main
from native import block
from tables import Specs


def grant(kind, name, *lines, role='"viewer"'):
    return block(f"google_project_iam_{kind}.{name}", 'project = "p"', *([f"role = {role}"] if role else []), *lines)


class Owners(Specs):

    def rivals(self, text, **modules):
        """Return the two names of each such finding."""
        self.root(text, **modules)
        found = json.loads(self.run_main("review", "-json").out)["findings"]
        return ", ".join(f"{each['address']} {each['needs']}" for each in found if each["rule"] == "two-owners")


class Resources(Owners):
    MEMBER = grant("member", "m", 'member = "a"')

    def test_a_binding_takes_its_role_from_a_member_that_it_does_not_list(self):
        self.assertEqual("google_project_iam_member.m google_project_iam_binding.b",
                         self.rivals(self.MEMBER + grant("binding", "b", 'members = ["b"]')))
        for other in (grant("binding", "b", 'members = ["a", "b"]'), grant("binding", "b", 'members = ["b"]', role='"owner"'),
                      grant("binding", "b", 'members = ["b"]', 'condition { title = "t" }'), grant("member", "n", 'member = "b"'),
                      grant("binding", "b", 'members = ["b"]').replace('"p"', '"q"'),
                      grant("binding", "b", 'members = ["b"]').replace("project_iam", "folder_iam")):
            self.assertEqual("", self.rivals(self.MEMBER + other), other)

    def test_a_policy_takes_every_grant_that_it_does_not_have_itself(self):
        for form in ("jsonencode({ members = [NAME] })", "data.google_iam_policy.d.policy_data"):
            text = (grant("member", "m", 'member = "user:ann"') + grant("policy", "p", f"policy_data = {form}", role="")
                    + block("data.google_iam_policy.d", "binding { members = [NAME] }"))
            self.assertIn("google_project_iam_policy.p", self.rivals(text.replace("NAME", '"user:bob"')))
            self.assertEqual("", self.rivals(text.replace("NAME", '"user:ann"')))

    def test_members_that_only_the_cloud_knows_may_be_the_same(self):
        sources = block("data.x_y.a") + block("data.x_y.b")
        self.assertEqual("", self.rivals(sources + grant("member", "m", "member = data.x_y.a.id")
                                         + grant("binding", "b", "members = [data.x_y.b.id]")))

    def test_one_that_ignores_its_changes_has_handed_over(self):
        first = block("aws_s3_bucket_policy.a", 'bucket = "b"', "lifecycle { ignore_changes = [policy] }")
        self.assertEqual("", self.rivals(first + block("aws_s3_bucket_policy.b", 'bucket = "b"')))

    def test_an_inline_rule_is_a_rival_of_a_separate_one_of_its_direction(self):
        rule = block("aws_security_group_rule.r", 'type = "ingress"', "security_group_id = aws_security_group.g.id")
        self.agree("""
            ingress { to_port = 1 }  ->  found
            ingress = []  ->  found
            dynamic "ingress" { for_each = [1] }  ->  found
            dynamic "ingress" { for_each = [] }  ->  none
            dynamic "ingress" { for_each = var.x }  ->  none
            egress { to_port = 1 }  ->  none
            ingress { to_port = 1 }; lifecycle { ignore_changes = [ingress] }  ->  none""", lambda lines: (
            "found" if self.rivals(block('variable "x"') + rule + block("aws_security_group.g", *lines.split("; "))) else "none"))

    def test_one_thing_is_known_by_its_id_and_by_its_name_also_in_a_module(self):
        bucket = block("aws_s3_bucket.b", 'bucket = "logs"') + block("aws_s3_bucket_policy.a", "bucket = aws_s3_bucket.b.id")
        for name in ('"logs"', "aws_s3_bucket.b.bucket", "aws_s3_bucket.b.id"):
            self.assertEqual("module.m.aws_s3_bucket_policy.c aws_s3_bucket_policy.a", self.rivals(
                bucket + block('module "m"', 'source = "./m"', f"name = {name}"),
                m=block('variable "name"') + block("aws_s3_bucket_policy.c", "bucket = var.name")))

    def test_two_references_to_one_object_are_one_name_also_if_that_is_generated(self):
        role = block("aws_iam_role.r", 'name_prefix = "r"', 'managed_policy_arns = ["a"]') + block("aws_iam_role.s")
        for name, found in (("r.name", True), ("r.id", True), ("s.name", False)):
            other = block("aws_iam_role_policy_attachment.b", f"role = aws_iam_role.{name}", 'policy_arn = "b"')
            self.assertEqual(found, bool(self.rivals(role + other)), name)

    def test_two_names_that_cannot_be_computed_are_not_one_name(self):
        for row in ("null", "{}"):
            self.assertEqual("", self.rivals(block('variable "x"') + block("locals", f"rows = {{ a = {row} }}") + "".join(
                block(f"aws_s3_bucket_policy.{name}", f"bucket = local.rows[var.x].{name}") for name in "bc")))

    def test_the_region_and_the_project_are_part_of_what_is_owned(self):
        def rivals(*lines):
            provider = block('provider "aws"', 'alias = "each"', 'for_each = toset(["a", "b"])', "region = each.key")
            return bool(self.rivals(provider + block(
                "aws_ecr_lifecycle_policy.p", 'for_each = toset(["a", "b"])', 'repository = "r"', *lines)))
        self.assertTrue(rivals('region = "a"'))
        for line in ("region = each.key", 'region = each.key == "a" ? "a" : null', "provider = aws.each[each.key]"):
            self.assertFalse(rivals(line), line)
        self.assertEqual("", self.rivals(block(
            "google_pubsub_topic_iam_policy.p", 'for_each = toset(["a", "b"])', 'topic = "t"', "project = each.key")))

    def test_of_two_equals_the_one_outside_a_module_is_to_go(self):
        self.rivals(block("aws_s3_bucket_policy.a", 'bucket = "b"') + block('module "m"', 'source = "./m"'),
                    m=block("aws_s3_bucket_policy.c", 'bucket = "b"'))
        self.assertIn("terraform state rm aws_s3_bucket_policy.a", self.told("review"))

    def test_each_instance_counts_on_its_own(self):
        for name, found in (('"logs"', "aws_s3_bucket_policy.a aws_s3_bucket_policy.a"), ("each.key", "")):
            text = block("aws_s3_bucket_policy.a", 'for_each = toset(["a", "b"])', f"bucket = {name}")
            self.assertEqual(found, self.rivals(text))

    def test_those_that_may_never_exist_together_are_none(self):
        def policies(first, second):
            return self.rivals(block('variable "x"') + block('variable "y"') + "".join(
                block(f"aws_s3_bucket_policy.{name}", f"count = {count}", 'bucket = "b"')
                for name, count in (("a", first), ("b", second))))
        self.assertEqual(["", "", ""], [policies("var.x ? 1 : 0", other) for other in ("var.x ? 0 : 1", "var.y ? 1 : 0", "0")])
        self.assertTrue(policies("var.x ? 1 : 0", "1"))

    def test_the_advice_to_take_an_inline_form_out_loses_nothing(self):
        for row in main.RIVALS:
            if row.inline:
                self.assertIn(row.inline, main.type_row(row.one, "")["kept"], row)

    def test_a_change_fails_only_for_a_rival_that_it_brings(self):
        binding = grant("binding", "b", 'members = ["b"]')
        self.assertEqual("two-owners", self.rules(self.MEMBER + f"«¦{binding}»"))
        self.assertEqual("", self.rules(self.MEMBER + binding + f"«¦{block('x_y.a')}»"))

    def test_also_if_only_the_values_of_one_environment_bring_it(self):
        stack = block('variable "r"') + grant("binding", "b", 'members = ["b"]')
        stack += grant("member", "m", 'member = "a"', role="var.r")
        texts = {"main.tf": stack, "dev.tfvars": 'r = "editor"'}
        self.assertEqual("two-owners", self.rules({**texts, "prod.tfvars": 'r = "«editor¦viewer»"'}))
        self.assertEqual("", self.rules({**texts, "main.tf": stack + f"«¦{block('x_y.a')}»", "prod.tfvars": 'r = "viewer"'}))

    def test_a_dynamic_block_that_may_make_none_is_no_rival(self):
        self.assertEqual("", self.rivals(
            block('variable "on"') + block("aws_security_group.g", block('dynamic "ingress"', "for_each = var.on ? [1] : []"))
            + block("aws_vpc_security_group_ingress_rule.r", "count = var.on ? 0 : 1",
                    "security_group_id = aws_security_group.g.id")))

    def test_a_list_of_users_or_of_blocks_may_have_the_other_too(self):
        for text in (block("aws_iam_policy_attachment.a", 'policy_arn = "p"', 'users = ["NAME"]')
                     + block("aws_iam_user_policy_attachment.b", 'policy_arn = "p"', 'user = "bob"'),
                     block("github_team_members.a", "team_id = 1", 'members { username = "NAME" }')
                     + block("github_team_membership.b", "team_id = 1", 'username = "bob"')):
            self.assertEqual([False, True], [bool(self.rivals(text.replace("NAME", name))) for name in ("bob", "ann")])


class Keys(Owners):

    def test_one_that_is_written_twice_with_two_values_is_named_wherever_it_stands(self):
        self.agree("""
            { a = 1, b = 2, a = 3 }  ->  local.m "a"
            [{ x = { "a" = 1, a = 3 } }]  ->  local.m "a"
            merge({ a = 1, a = 3 }, {})  ->  local.m "a"
            { a = 1, a = "1" }  ->  none
            { a = { b = 1, c = 2 }, a = { c = 2, b = 1 } }  ->  none
            sensitive({ a = 1, a = 2 })  ->  local.m (sensitive value)
            merge({ a = 1 }, { a = 3 })  ->  none""", lambda code: self.rivals(block("locals", f"m = {code}")) or "none")

    def test_inside_a_call_it_has_the_line_of_the_later_entry(self):
        self.root(block("locals", "m = jsonencode({", "a = 1", "a = 2", "})"))
        self.assertEqual(4, json.loads(self.run_main("review", "-json").out)["findings"][0]["line"])

    def test_in_the_file_of_an_environment_it_has_its_line(self):
        stack = {"main.tf": block('variable "m"') + block("terraform_data.a", "input = var.m"), "dev.tfvars": "m = {}"}
        found, = self.answer({**stack, "prod.tfvars": "m = {\n  a = 1\n«¦  a = 2\n»}"})["findings"]
        self.assertEqual(("two-owners", "prod.tfvars", 3), (found["rule"], found["file"][-11:], found["line"]))
        self.assertEqual("", self.rules({**stack, "prod.tfvars": "m = {\n  a = 1\n  a = «2¦3»\n}"}))

    def test_in_the_inputs_of_a_unit_it_has_that_file(self):
        self.files({"m/main.tf": block('variable "m"') + block("x_y.a"),
                    "u/terragrunt.hcl": 'terraform { source = "../m" }\ninputs = { m = {\na = 1\na = 2\n} }'})
        found, = json.loads(self.run_main("review", "-json").out)["findings"]
        self.assertEqual(("u/terragrunt.hcl", 4), (found["file"][-16:], found["line"]))

    def test_the_key_of_a_sensitive_variable_is_not_shown(self):
        self.files({"terraform.tfvars": "m = { canary = 1, canary = 2 }"})
        self.assertEqual("var.m (sensitive value)", self.rivals(block('variable "m"', "sensitive = true")))
