"""The forecast: what a plan will do, from two revisions alone. «OLD¦NEW» marks an edit."""
import json
import re
import unittest

from native import Committed, Edited, block
from support import CODE, FIXTURES, main

ACCOUNT, ZONES = "data.aws_caller_identity.me.account_id", "data.aws_availability_zones.all.names"
AROUND = "".join(map(block, ("data.aws_caller_identity.me", "data.aws_availability_zones.all", "aws_subnet.one",
                             "aws_subnet.two", 'variable "open"'))) + block("aws_subnet.many", "count = 1")
REPLACED = block("terraform_data.first", "triggers_replace = «1¦2»")
UPDATED = block("terraform_data.first", "input = «1¦2»")


def user(code, *more):
    return block("terraform_data.user", f"triggers_replace = {code}", *more)


def lifecycle(line):
    return block("lifecycle", line)


class Tabled(Edited):

    def check(self, table):
        for text, changes in table.items():
            with self.subTest(text):
                self.assertEqual(changes, self.forecast(text))

    def arguments(self, table):
        """Check rows of the form TYPE: LINE; LINE  ->  ACTION, all in one stack."""
        rows = re.findall(r"(\w+): (.*)  ->  (\S+)", table)
        found = self.forecast(AROUND + "".join(block(f"{kind}.n{at}", *lines.split("; "))
                                               for at, (kind, lines, _) in enumerate(rows)))
        actions = {int(at): action for action, at in re.findall(r"(\S+) n(\d+)", found)}
        self.assertEqual(rows, [(kind, lines, actions.get(at, "nothing")) for at, (kind, lines, _) in enumerate(rows)])


class AnEditedArgument(Tabled):

    def test_the_row_of_its_type_decides(self):
        self.arguments("""
            aws_db_instance: storage_encrypted = «false¦true»  ->  replace
            aws_db_instance: instance_class = "«a¦b»"  ->  update
            azurerm_storage_account: account_replication_type = "«LRS¦ZRS»"  ->  replace
            azurerm_storage_account: account_replication_type = "«LRS¦GRS»"  ->  update
            azurerm_storage_account: account_replication_type = «"LRS"¦var.open»  ->  replace?
            azurerm_storage_account: account_kind = "«Storage¦BlobStorage»"  ->  replace?
            aws_instance: user_data = "«a¦b»"  ->  update
            aws_instance: user_data = "«a¦b»"; user_data_replace_on_change = true  ->  replace
            aws_instance: user_data = "«a¦b»"; user_data_replace_on_change = var.open  ->  replace?
            google_compute_disk: size = «9¦10»  ->  update
            google_compute_disk: size = «10¦9»  ->  replace
            google_compute_disk: size = «10¦var.open»  ->  replace?
            unheard_of: size = «1¦2»  ->  update?
            unheard_of: «¦on = false»  ->  update?
            terraform_data: input = «1¦"1"»  ->  update""")

    def test_what_the_provider_fills_in_is_no_change(self):
        self.arguments("""
            aws_db_instance: «¦storage_encrypted = false»  ->  nothing
            aws_db_instance: «¦storage_encrypted = true»  ->  replace
            aws_db_instance: «db_name = "shop"¦»  ->  nothing
            aws_db_instance: «¦availability_zone = "a"»  ->  replace?
            aws_db_instance: port = «5432¦"5432"»  ->  nothing
            aws_iam_role: «¦path = "/"»  ->  nothing
            aws_iam_role: «path = "/a/"¦»  ->  replace
            aws_iam_role: «¦tags = { a = "b" }»  ->  update
            aws_iam_role: «¦tags = { a = "" }»  ->  update?
            aws_iam_policy: policy = «"{ \\"a\\": 1 }"¦jsonencode({ a = 1 })»  ->  nothing
            aws_acm_certificate: subject_alternative_names = [«"a", "b"¦"b", "a"»]  ->  nothing
            aws_instance: vpc_security_group_ids = [«"a", "b"¦"b", "a"»]  ->  update?
            azurerm_resource_group: location = "«West Europe¦westeurope»"  ->  nothing
            google_compute_subnetwork: network = "«¦projects/p/global/networks/»main"  ->  replace?
            aws_route53_zone: name = "example.com«¦.»"  ->  replace?""")

    def test_inner_blocks_are_compared_by_their_content(self):
        self.arguments("""
            aws_ecr_repository: «¦encryption_configuration { encryption_type = "KMS" }»  ->  replace
            aws_ecr_repository: «¦encryption_configuration { encryption_type = "AES256" }»  ->  update?
            aws_instance: root_block_device { volume_size = «8¦9» }  ->  update
            aws_security_group: ingress { to_port = 1 }; «¦ingress { to_port = 2 }»  ->  update
            aws_dynamodb_table: attribute { name = "«a¦b»" }; attribute { name = "«b¦a»" }  ->  update?
            aws_lb: «logs { a = 1 }¦dynamic "logs" {; for_each = [1]; iterator = i; content { a = i.value }; }»  ->  nothing
            aws_instance: dynamic "ebs_block_device" {; for_each = var.open«¦.a»; content {}; }  ->  replace?""")

    def test_it_is_sure_only_if_the_values_provably_differ(self):
        self.arguments(f"""
            aws_s3_bucket: bucket = "«a¦b»-${{{ACCOUNT}}}"  ->  replace
            aws_s3_bucket: bucket = "${{{ACCOUNT}}}«¦-b»"  ->  replace
            aws_s3_bucket: bucket = "a-«${{{ACCOUNT}}}¦123»"  ->  replace?
            aws_s3_bucket: bucket = «"a-${{{ACCOUNT}}}"¦format("a-%s", {ACCOUNT})»  ->  nothing
            aws_s3_bucket: bucket = md5("«a¦b»${{var.open}}")  ->  replace
            aws_ebs_volume: availability_zone = {ZONES}[«0¦1»]  ->  replace
            aws_ebs_volume: availability_zone = var.open[«0¦1»]  ->  replace?
            aws_instance: subnet_id = aws_subnet.«one¦two».id  ->  replace
            aws_instance: subnet_id = aws_subnet.one.«id¦arn»  ->  replace?
            aws_instance: subnet_id = «try(aws_subnet.many[0].id, null)¦one(aws_subnet.many[*].id)»  ->  nothing
            aws_instance: subnet_id = «element(aws_subnet.many[*].id, 0)¦aws_subnet.many[0].id»  ->  nothing
            terraform_data: input = [for «a¦b» in var.open : «a¦b».x]  ->  nothing
            terraform_data: input = [for a in var.open : a.«x¦y»]  ->  update?
            terraform_data: input = «[]¦var.open»  ->  update?
            terraform_data: input = «null¦var.open»  ->  update?
            terraform_data: input = filemd5("«a¦b».zip")  ->  update?""")

    def test_ignore_changes_holds_for_its_path_alone(self):
        self.arguments("""
            aws_instance: ami = "«a¦b»"; lifecycle { ignore_changes = [ami] }  ->  nothing
            aws_instance: ami = "«a¦b»"; lifecycle { ignore_changes = all }  ->  nothing
            aws_instance: tags = { a = «1¦2» }; lifecycle { ignore_changes = [tags["a"]] }  ->  nothing
            aws_instance: tags = { b = «1¦2» }; lifecycle { ignore_changes = [tags["a"]] }  ->  update""")

    def test_a_list_that_a_function_makes_has_drifted_as_a_whole_if_an_element_was_ignored(self):
        groups = 'security_groups = tolist(["x", "y"«¦, "z"»])'
        self.check({block("aws_instance.a", groups, lifecycle("«ignore_changes = [security_groups[0]]¦»")): "replace? a"})

    def test_the_settings_of_the_provider_count(self):
        objects = block("aws_vpc.a") + block("aws_route.b") + block("aws_vpc.c", "tags = { team = 0 }")
        self.check({block('provider "aws"', block("default_tags", "tags = { team = «1¦2» }")) + objects: "update a",
                    block('provider "aws"', 'region = "«a¦b»"') + block("aws_vpc.a"): "replace? a"})


class AReplacementSpreads(Tabled):

    def test_through_what_becomes_unknown_and_no_further(self):
        role, zone = block("aws_iam_role.r", 'name = "r"', 'path = "/«a¦b»/"'), block("aws_db_instance.d", '«¦timezone = "a"»')
        self.check({
            REPLACED + user("terraform_data.first.id"): "replace first, replace user",
            UPDATED + user("terraform_data.first.id"): "update first",
            UPDATED + user("terraform_data.first.output"): "update first, replace user",
            REPLACED + user("1", "depends_on = [terraform_data.first]"): "replace first",
            role + user("aws_iam_role.r.name"): "replace r",
            role + user("aws_iam_role.r.tags_all"): "replace r, replace? user",
            zone + user("aws_db_instance.d.address"): "replace? d, replace? user",
            block("aws_iam_role.r", 'name = "r"') + user("aws_iam_role.r.«id¦name»"): "",
            block("x_y.k", block("metadata", 'name = "n"', "label = «1¦2»")) + user("x_y.k.metadata[0].name"): "update? k"})

    def test_through_what_cannot_be_computed(self):
        self.check({
            AROUND + block("locals", "v = «1¦2»") + user("[for a in var.open : local.v]"): "replace? user",
            AROUND + block("aws_vpc.v", "count = var.open", 'cidr_block = "«a¦b»"') + user("aws_vpc.v[0].id"):
                "replace? v[0], replace? user",
            AROUND + block("aws_s3_bucket.b", "for_each = var.open", "bucket = each.key", "tags = { a = «1¦2» }"):
                "update? b[*]"})

    def test_through_modules(self):
        for code, changes in (("module.m.id", "replace"), ("module.m[var.open]", "replace?")):
            self.assertEqual(f"replace module.m.first, {changes} user", self.forecast({
                "main.tf": AROUND + block('module "m"', 'source = "./m"') + user(code),
                "m/main.tf": REPLACED + block('output "id"', "value = terraform_data.first.id")}))

    def test_through_a_data_source_that_is_read_late_or_asked_something_else(self):
        self.check({UPDATED + block("data.x_y.d", line) + user("data.x_y.d.id"): f"update first{more}" for line, more in {
            "depends_on = [terraform_data.first]": ", replace user", "v = terraform_data.first.output": ", replace user",
            "v = «1¦2»": ", replace? user", "v = 1": ""}.items()})

    def test_through_replace_triggered_by(self):
        def watcher(end):
            return user("0", lifecycle(f"replace_triggered_by = [terraform_data.first{end}]"))
        second = block("terraform_data.first", "count = 2", "input = [0, «1¦2»][count.index]")
        self.check({UPDATED + watcher(""): "update first, replace user", UPDATED + watcher(".id"): "update first",
                    REPLACED + watcher(".id"): "replace first, replace user", second + watcher("[0]"): "update first[1]",
                    second + watcher(""): "update first[1], replace user",
                    block("terraform_data.first", "count = «0¦1»") + watcher(""): "create first[0], replace? user"})

    def test_along_a_chain_that_is_deeper_than_pythons_stack(self):
        chain = "".join(block(f"terraform_data.n{at:03}", f"triggers_replace = terraform_data.n{at + 1:03}.id")
                        for at in range(150))
        self.assertEqual(151, self.forecast(chain + REPLACED.replace("first", "n150")).count("replace "))


class ObjectsComeAndGo(Tabled):

    def test_moved_removed_and_import_are_followed(self):
        renamed = block("aws_vpc.«a¦b»") + user("aws_vpc.«a¦b».id")
        self.check({
            renamed: "delete a, create b, replace user",
            renamed + f"«¦{block('moved', 'from = aws_vpc.a', 'to = aws_vpc.b')}»": "",
            block("aws_vpc.a", "«¦count = 2»"): "create a[1]",
            f"«{block('aws_vpc.a')}¦{block('removed', 'from = aws_vpc.a', lifecycle('destroy = false'))}»": "",
            block("aws_vpc.a", "count = «0¦2»") + block("import", "to = aws_vpc.a[0]", 'id = "x"'): "create a[1]",
            AROUND + block("aws_vpc.a", "for_each = «{ k = 1 }¦var.open»"): 'delete? a["k"], create? a[*]'})


class OnlyWhatIsSureFailsTheCheck(Edited):

    def test_it_has_the_findings_of_a_plan(self):
        for rules, text in {
            "data-loss": block("aws_cloudwatch_log_group.a", 'name = "«a¦b»"'),
            "prevent-destroy": "«¦# minigraph:ignore no use»\n" + block("aws_s3_bucket.a", 'bucket = "«a¦b»"',
                                                                        lifecycle("prevent_destroy = true")),
            "name-taken": block("aws_security_group.a", 'name = "a"', 'description = "«a¦b»"',
                                lifecycle("create_before_destroy = true")),
            "index-shift": block("aws_ecr_repository.a", "count = 2", 'name = [«"a", "b"¦"b", "a"»][count.index]'),
            "": block("aws_vpc.a", "count = 2", 'tags = { n = [«"a", "b"¦"b", "a"»][count.index] }'),
        }.items():
            self.assertEqual(rules, self.rules(text))

    def test_a_data_holder_that_may_be_replaced_gets_a_line_with_the_argument(self):
        text = block("aws_db_instance.d", '«¦availability_zone = "a"»')
        self.assertEqual(("", "aws_db_instance.d: It may be destroyed. That depends on whether the provider of"
                          " aws_db_instance can change availability_zone in place."),
                         (self.rules(text), self.left_out(text)))

    def test_another_major_version_of_the_provider_is_named(self):
        for version, is_named in (("2.70.0", True), ("4.1.0", False), ("5.1.0", False), ("7.0.0", True)):
            lock = block('provider "registry.terraform.io/hashicorp/aws"', f'version = "{version}"')
            self.assertEqual(is_named, version in self.left_out(
                {"main.tf": block("aws_vpc.a", 'cidr_block = "«a¦b»"'), ".terraform.lock.hcl": lock}))


class HowItIsTold(Edited):

    def test_diff_has_the_changes_with_the_edited_line_and_then_the_order(self):
        text = self.compared({"prod.tfvars": "\nsafe = «false¦true»", "main.tf": block('variable "safe"')
                              + block("aws_db_instance.main", "port = «1¦2»", "storage_encrypted = var.safe")
                              + block("aws_ssm_parameter.host", "value = aws_db_instance.main.address")}).out
        self.assertEqual(["Forecast in prod: 1 to replace, 1 to update.", "This assumes that old is what was applied."],
                         text.splitlines()[1:3])
        self.assertRegex(text, r"-/\+ aws_db_instance.main(:|  ! loss)\s+storage_encrypted false -> true\s+"
                               r"\(new/prod.tfvars:2\).*\n  ~   aws_ssm_parameter.host  \(value\)\n\nThe order is the same.")

    def test_secrets_stay_hidden(self):
        told = self.compared(block('variable "v"', 'default = "canary«1¦2»"', "sensitive = true")
                             + block("aws_db_instance.a", 'username = "x${var.v}"')
                             + block("aws_db_instance.b", 'password = "canary«3¦4»"')
                             + block("aws_vpc.c", "tags = { (var.v) = 1 }")).out
        self.assertEqual((4, 0), (told.count("changes (sensitive value)"), told.count("canary")))


class TheQuestionsOfAPlanAnswerIt(Committed):

    def test_the_certificate_has_the_steps_the_cause_and_the_finding_of_its_saved_plan(self):
        text = (FIXTURES / "release" / "main.tf").read_text()
        self.commit({"main.tf": text})
        self.files({"main.tf": text.replace("shop.example", "store.example")})
        for command, key in (("order", "waves"), ("graph", "edges")):
            self.assertEqual(*(json.loads(self.done(command, "-json", option))[key]
                               for option in (f"-plan={FIXTURES}/release/new-domain.tfplan", "-since=HEAD")))
        self.assertIn('updated because var.domain changed: "shop.example" is now "store.example" (main.tf:9)',
                      self.done("why", "-since=HEAD", "https"))
        self.assertEqual(["gone-while-used"], [rule for rule, _ in self.found({})])

    def test_create_before_destroy_is_inherited_and_doubt_is_marked(self):
        self.commit({"a.tf": block("aws_db_instance.d"),
                     "b.tf": user("0", "depends_on = [aws_db_instance.d]", lifecycle("create_before_destroy = true"))})
        self.files({"a.tf": block("aws_db_instance.d", 'timezone = "a"')})
        self.assertIn("wave 1: aws_db_instance.d (?)\nwave 2: aws_db_instance.d (destroy) (?)", self.done("order", "-since=HEAD"))
        self.assertIn("d may be replaced because", self.done("why", "-since=HEAD", "aws_db_instance.d"))

    def test_above_stacks_they_ask_for_one(self):
        self.commit({"a/main.tf": user("0")})
        self.assertIn("Choose one with -chdir", self.run_main("why", "-since=HEAD").err)


class TheTableOfTypes(unittest.TestCase):

    def test_each_type_stands_once_in_order_and_has_only_fields_that_are_explained(self):
        kinds = re.findall(r"(?m)^\S+", main.TYPE_TABLE)
        self.assertEqual(sorted(set(kinds)), kinds)
        source = (CODE / "main.py").read_text(encoding="utf-8")
        legend = source[source.index("# --- facts about types"):source.index("TypeRow = ")]
        self.assertEqual(set(re.findall(r"(?m)^#   (\w+)", legend)),
                         {*re.findall(r"\| (\S+)", "".join(main.TYPE_TABLES)), *main.TEAM_FIELDS})

    def test_each_row_is_found_and_no_other_name(self):
        lines = main.TYPE_TABLE.strip().split("\n")
        self.assertEqual(lines, [main.line_in_table(line.partition(" ")[0]) for line in lines])
        self.assertEqual([""] * 4, [main.line_in_table(name) for name in ("", "a", "aws_vp", "zzz")])

    def test_the_rules_of_a_provider_hold_only_for_its_types_with_rules(self):
        self.assertEqual([True, False, False], ["region" in main.type_row(kind).get("always", ())
                                                for kind in ("aws_vpc", "aws_vp", "aws_nothing")])

    def test_facts_about_all_types_of_a_provider_hold_without_a_row(self):
        self.assertEqual([True, True, False], [main.is_surely_computed(kind, name) for kind, name in (
            ("aws_vp", "dns_name"), ("x_y", "id"), ("time_static", "id"))])
