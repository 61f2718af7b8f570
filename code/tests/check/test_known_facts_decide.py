"""No report contradicts what the files show."""
from check.advice import Following
from native import ROOT_MODULE, block
from support import unwrapped


class Reporting(Following):

    def comment(self):
        return self.run_main("review", "-since=HEAD", "-format=markdown").out.replace(f"{self.directory}/", "")


class AGoogleGrantHoldsNothing(Reporting):

    def replaced(self, target, grant, argument):
        self.root(block(f"{target}.a", 'name = "door"', 'role_id = "door"')
                  + block(f"{grant}.b", f"{argument} = {target}.a.name"))
        return unwrapped(self.run_main("diff", f"-replace={target}.a").out)

    def test_the_destroy_of_its_target_takes_it_along(self):
        for pair in (("google_compute_instance", "google_iap_tunnel_instance_iam_binding", "instance"),
                     ("google_cloud_run_v2_service", "google_cloud_run_service_iam_member", "service"),
                     ("google_compute_backend_service", "google_iap_web_backend_service_iam_policy", "web_backend_service")):
            self.assertRegex(self.replaced(*pair), "also deletes .* missing")
            self.assertNotIn("may fail", self.replaced(*pair))

    def test_nor_does_it_hold_its_role(self):
        self.assertNotRegex(self.replaced("google_project_iam_custom_role", "google_project_iam_member", "role"),
                            "may fail|also deletes")


class AUserLeavesItsGroupsByItself(Reporting):

    def verdict(self, more=""):
        return self.checked(block("locals", 'staff = ["a"«, "b"¦»]')
                            + block("aws_iam_user.u", "for_each = toset(local.staff)", "name = each.key")
                            + block("aws_iam_group_membership.m", 'name = "m"', 'group = "g"',
                                    "users = [for name in local.staff : aws_iam_user.u[name].name]") + more)["verdict"]

    def test_so_its_removal_passes(self):
        self.assertEqual("pass", self.verdict())

    def test_but_not_with_its_bucket_its_key_or_a_policy_that_still_holds_it(self):
        for more in (block("aws_s3_bucket.b", "for_each = aws_iam_user.u", "bucket = each.key"),
                     block("aws_kms_key.k", "count = length(aws_iam_user.u)"),
                     block("aws_iam_policy_attachment.p", 'name = "p"',
                           "users = [for name in local.staff : aws_iam_user.u[name].name]")):
            self.assertEqual("fail", self.verdict(more), more)


class AProgramOnlyMayReadAChangedFile(Reporting):

    def test_the_file_is_named_and_no_other_result_is_claimed(self):
        program = block("data.external.teams", 'program = ["python3", "teams.py"]')
        for use in (["for_each = data.external.teams.result", "bucket = each.key"], ["bucket = data.external.teams.result.a"]):
            for file in ("runner/Dockerfile", "teams.json"):
                self.checked(program + block("aws_s3_bucket.a", *use), **{file: "«a¦b»"})
                self.assertRegex(self.comment().partition("<details>")[0], f"{file}.* changes")
                self.assertNotIn("has a different result", self.comment())
                self.git("checkout -q .")


class AKnownNameIsNotLookedUpUnderAnother(Reporting):

    def lookups(self, asked, kind="aws_s3_bucket", given='name = "shop-prod"', default=""):
        """Delete an object with the variable that names it, which a script sets too."""
        argument = "bucket" if kind == "aws_s3_bucket" else "name"
        self.setUp()
        gone = block('variable "name"', default) + block(f"{kind}.a", f"{argument} = var.name")
        script = 'cat > "env/$1.tfvars" <<END\nname = "shop-$1"\nEND\nterraform plan -var-file="env/$1.tfvars"\n'
        answer = self.checked("", **{
            "main.tf": "", "app/main.tf": ROOT_MODULE + block('variable "stage"') + block("aws_vpc.v") + f"«{gone}¦»",
            "app/env/prod.tfvars": f'stage = "prod"\n«{given}¦»', "app/new.sh": script,
            "audit/main.tf": ROOT_MODULE + block(f"data.{kind}.b", f'{argument} = "{asked}"') + block("aws_vpc.v")})
        return answer["verdict"], sum("look" in each["reason"] for each in answer["not_compared"])

    def test_only_the_loss_is_reported(self):
        self.assertEqual(("fail", 0), self.lookups("audit-trail"))
        self.assertEqual(("pass", 0), self.lookups("audit-trail", "aws_security_group"))

    def test_a_lookup_of_its_own_name_is_told(self):
        self.assertEqual(("fail", 1), self.lookups("shop-prod"))
        self.assertEqual(("risk", 1), self.lookups("shop-prod", "aws_security_group"))

    def test_so_is_one_of_a_name_that_only_the_script_gives(self):
        self.assertEqual(("risk", 1), self.lookups("shop-qa", "aws_security_group", "", 'default = "dev"'))
        self.assertEqual(("risk", 1), self.lookups("shop-qa", "aws_security_group", ""))


class ALookupHasOneRow(Reporting):

    def rows(self, *stacks):
        """Let each stack look up the parameter that it has managed so far."""
        text = ROOT_MODULE + block("aws_vpc.v") + "«{}¦{}»".format(
            block("aws_iam_role.a", 'name = "token"'), block("data.aws_iam_role.a", 'name = "token"'))
        self.checked("", **{"main.tf": "", **{f"{each}/main.tf": text for each in stacks}})
        return [each for each in self.comment().splitlines() if each.startswith("| `data.")]

    def test_that_names_it_once_and_finds_no_object_of_another_stage(self):
        [row] = self.rows("nonprod/app", "prod/app")
        self.assertEqual(1, row.count("data.aws_iam_role.a"))
        self.assertIn("looks up `aws_iam_role.a`, which this change destroys", row)
        self.assertRegex(row, "that data source in `prod/app`, `nonprod/app`, whose plan may fail")
        self.assertNotIn(" of `", row)

    def test_stacks_of_one_stage_may_find_each_other(self):
        [row] = self.rows("shop", "blog")
        self.assertIn("of blog", row)


class AMissingModuleIsToldOnce(Reporting):

    def test_also_if_other_values_would_reach_it_in_another_way(self):
        call = block('module "app"', 'source = "../../elsewhere/app"', "for_each = var.apps",
                     'size = [each.value.a, var.on ? each.value.b : "z"]')
        files = {"dev.tfvars": 'on = false\napps = { a = { a = "«s¦m»", b = "«x¦y»" } }', "prod.tfvars": "on = false\napps = {}"}
        answer = self.checked(block('variable "apps"') + block('variable "on"') + call, **files)
        self.assertEqual({"module-missing", "assumption"}, {each["kind"] for each in answer["not_compared"]})
        self.assertEqual(1, self.comment().partition("<details>")[0].count("\n| `module.app`"))
        self.assertNotRegex(self.comment(), "another value|environment \"")


class AMapThatLacksAWorkspaceRulesNoneOut(Reporting):

    TABLES = block("locals", 'all = { default = "c", dev = "d", prod = "«e¦f»" }') + block(
        "aws_s3_bucket.a", "bucket = local.all[terraform.workspace]")

    def test_since_a_job_may_supply_the_key(self):
        for table, more in (("var.v", block('variable "v"', 'default = { dev = "a" }')),
                            ("merge({ dev = 1 }, var.w)", block('variable "w"', "default = {}")),
                            ("local.v", block("locals", 'v = jsondecode(file("keys.json"))'))):
            self.setUp()
            topic = block("aws_sns_topic.t", f"name = {table}[terraform.workspace]")
            answer = self.checked(self.TABLES + topic + more, **{"keys.json": '{"dev": "a"}'})
            self.assertIn("workspace prod", [each["environment"] for each in answer["stakes"]])

    def test_every_command_answers_at_the_root_of_a_monorepo(self):
        topic = block("aws_sns_topic.t", 'name = { dev = "a" }[terraform.workspace]')
        self.checked("", **{"main.tf": "", "app/main.tf": ROOT_MODULE + self.TABLES + topic,
                            "network/main.tf": ROOT_MODULE + block("data.aws_vpc.main", 'id = "vpc-1"')})
        for command in ("order", "order -since=HEAD", "graph", "diff HEAD"):
            self.assertIn("app", self.done(*command.split()))

    def test_a_lookup_behind_an_operator_that_may_skip_it_requires_no_key(self):
        topic = block("aws_sns_topic.t", 'name = terraform.workspace == "qa" || { dev = "a" }[terraform.workspace] == "a"')
        self.checked(topic + block("aws_vpc.v", 'tags = { a = "«b¦c»" }'))
        self.assertIn("other", self.run_main("diff", "-all", "HEAD").out)
