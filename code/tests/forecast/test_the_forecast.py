"""The forecast: what a plan will do, from two revisions alone.

What the forecast makes of the language of the newest Terraform and OpenTofu, and of words that it has never heard of.
A count that the files do not tell may be any number.
What a forecast says of a change is true of that very object, and leads to something to act on.
«OLD¦NEW» marks an edit.
"""
import json
import re
import unittest

from native import ROOT_MODULE, Committed, Edited, block, lock, moved
from support import CODE, FIXTURES, main

from tables import Specs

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


BY_TERRAFORM = lock("aws", "6.58.0")
BY_OPENTOFU = {name: text.replace("terraform.io", "opentofu.org") for name, text in BY_TERRAFORM.items()}


def requiring(versions):
    return block("terraform", f'required_version = "{versions}"') if versions else ""


class TheTypeInConvert(Specs):
    """Terraform 1.15.5 has judged each row with known values."""

    def fate(self, code):
        return self.forecast(block('variable "x"') + block("terraform_data.a", f"triggers_replace = {code}")) or "nothing"

    def test_counts_like_any_other_input(self):
        self.agree("""
            convert({}, object({ a = optional(string, "«x¦y»") })).a  ->  replace a
            convert("01", «string¦number»)  ->  replace a
            join("", convert(["b", "a"], «list¦set»(string)))  ->  replace a
            convert({ a = 1, b = 2 }, object({ a = number«, b = number¦» }))  ->  replace a
            convert(var.x, object({ a = optional(string, "«x¦y»") })).a  ->  replace? a
            convert(var.x, «string¦number»)  ->  replace? a""", self.fate)

    def test_changes_nothing_that_it_leaves_as_it_is(self):
        self.agree("""
            convert({ a = "z" }, object({ a = optional(string, "«x¦y»") })).a  ->  nothing
            convert({}, object({ a = optional(string, "x"), b = optional(string, "«x¦y»") })).a  ->  nothing
            join("", convert(["a", "b"], «list¦set»(string)))  ->  nothing
            convert({ a = var.x, b = "«x¦y»" }, object({ a = string, b = string })).a  ->  nothing
            convert(var.x, object({ a = «¦ »string }))  ->  nothing""", self.fate)

    def test_a_conversion_that_we_cannot_make_is_unknown_and_no_error(self):
        self.assertEqual("", self.rules(block('variable "k"') + block(
            "terraform_data.a", "input = «1¦convert({ a = 1 }, object({ (var.k) = string }))»")))

    def test_the_engine_still_refuses_the_function_as_opentofu_1_11_does(self):
        self.root(block("terraform_data.a", 'input = convert("1", number)'))
        self.assertIn("Not supported: function", self.refused("plan"))


class ANewInstanceOfWhatReplaceTriggeredByNames(Specs):

    def fate(self, row, locked=BY_OPENTOFU):
        repetition, end = row.split("; ")
        text = block("terraform_data.t", repetition, "input = 1") + block(
            "aws_ebs_volume.v", block("lifecycle", f"replace_triggered_by = [terraform_data.t{end}]"))
        return "may replace" if "replace? v" in self.forecast({"main.tf": text, **locked}) else "nothing"

    def test_may_replace_as_in_opentofu_1_12(self):
        self.agree("""
            count = «1¦2»;   ->  may replace
            for_each = toset(["a"«¦, "b"»]);   ->  may replace
            count = «1¦2»; [«0¦1»]  ->  may replace
            for_each = toset(["a"«¦, "b"»]); ["«a¦b»"].input  ->  may replace""", self.fate)

    def test_but_not_its_sibling_nor_one_that_goes(self):
        self.agree("""
            count = «1¦2»; [0]  ->  nothing
            for_each = toset(["a"«¦, "b"»]); ["a"].id  ->  nothing
            count = «2¦1»;   ->  nothing""", self.fate)

    def test_nor_under_terraform(self):
        self.assertEqual("nothing", self.fate("count = «1¦2»; ", BY_TERRAFORM))


class AReplacementUnderDestroyFalse(Specs):

    def answer_under(self, row):
        versions, tool = row.split("; ")
        locked = {"Terraform": BY_TERRAFORM, "OpenTofu": BY_OPENTOFU, "no lock": {}}[tool]
        bucket = block("aws_s3_bucket.a", 'bucket = "«a¦b»"', "lifecycle { destroy = false }")
        return self.answer({"main.tf": ROOT_MODULE + requiring(versions.strip("-")) + bucket, **locked})

    def test_may_destroy_the_object_in_terraform_before_1_16_3(self):
        self.agree("""
            1.16.2; no lock  ->  risk
            ~> 1.16.0; no lock  ->  risk
            >= 1.16; Terraform  ->  risk
            -; Terraform  ->  risk
            >= 1.16.3; Terraform  ->  pass
            ~> 1.17; no lock  ->  pass
            >= 1.16; OpenTofu  ->  pass
            >= 1.12; no lock  ->  pass""", lambda row: self.answer_under(row)["verdict"])

    def test_the_reason_names_the_version_and_not_the_provider(self):
        part, = self.answer_under("-; Terraform")["not_compared"]
        self.assertIn("Terraform 1.16.0 to 1.16.2", part["reason"])
        self.assertNotIn("provider", part["reason"])

    def test_any_other_doubt_keeps_its_own_reason(self):
        for text in (block("aws_s3_bucket.a", "count = «1¦var.x»", "lifecycle { destroy = false }"),
                     f"«{block('aws_s3_bucket.a', 'count = var.x')}¦»", block("aws_s3_bucket.a", 'bucket = «"a"¦var.x»')):
            self.assertNotIn("1.16", self.left_out({"main.tf": ROOT_MODULE + block('variable "x"') + text, **BY_TERRAFORM}))


class AMoveFromNullResourceToTerraformData(Specs):
    """OpenTofu 1.11.5 and Terraform 1.15.5 have judged each row with known values."""

    def verdict(self, row, versions="", user="aws_s3_bucket", **locked):
        moved = block("moved", "from = null_resource.m", "to = terraform_data.m")
        code = (ROOT_MODULE + requiring(versions) + block("aws_vpc.a") + block('variable "x"', "type = string")
                + block('resource "«null_resource¦terraform_data»" "m"', row) + f"«¦{moved}»"
                + block(f"{user}.a", "bucket = «null_resource¦terraform_data».m.id"))
        return self.answer({"main.tf": code, **locked})["verdict"]

    def test_keeps_the_object_whose_triggers_stay_the_same_strings(self):
        self.agree("""
            «¦input = 1»  ->  pass
            «triggers¦triggers_replace» = { a = "1" }  ->  pass
            «triggers = { a = 1 }¦triggers_replace = { a = "1" }»  ->  pass
            «triggers¦triggers_replace» = { a = var.x, b = "${aws_vpc.a.id}-b" }  ->  pass""", self.verdict)

    def test_replaces_it_for_another_value_or_type(self):
        self.agree("""
            «triggers¦triggers_replace» = { a = "«1¦2»" }  ->  fail
            «triggers¦input» = { a = "1" }  ->  fail
            «¦triggers_replace = { a = "1" }»  ->  fail
            «triggers = {}¦»  ->  fail
            «triggers¦triggers_replace» = { a = 1 }  ->  risk
            «triggers¦triggers_replace» = tomap({ a = "1" })  ->  risk
            «triggers = { a = "1" }¦triggers_replace = ["1"]»  ->  risk""", self.verdict)

    def test_changes_it_if_a_trigger_is_sensitive_since_the_move_loses_that_mark(self):
        self.assertEqual("risk", self.verdict('«triggers¦triggers_replace» = { a = sensitive("1") }'))

    def moved_with(self, triggers, more=""):
        moved = block("moved", "from = null_resource.m", "to = terraform_data.m")
        return self.answer(ROOT_MODULE + block('resource "«null_resource¦terraform_data»" "m"', triggers) + f"«¦{moved}»" + more)

    def test_shows_no_sensitive_trigger_that_goes(self):
        secret = block('variable "s"', 'default = "pw7x"', "sensitive = true")
        for triggers in ('{ a = sensitive("pw7x") }', "{ a = var.s }", 'sensitive({ a = "pw7x" })'):
            found = self.moved_with(f"«triggers = {triggers}¦»", secret)
            self.assertEqual((1, False), (len(found["changes"]), "pw7x" in str(found)), triggers)

    def watched(self, trigger):
        more = (block("random_password.p") + block("aws_ssm_parameter.p", 'value = "v"')
                + block("locals", "p = random_password.p.result")
                + block("aws_s3_bucket.a", "lifecycle { replace_triggered_by = [«null_resource¦terraform_data».m] }"))
        return self.moved_with(f"«triggers¦triggers_replace» = {{ a = {trigger} }}", more)["verdict"]

    def test_may_update_it_if_a_trigger_has_a_reference_since_a_provider_can_mark_that(self):
        self.agree("""
            sha1(random_password.p.result)  ->  risk
            "${local.p}x"  ->  risk
            aws_ssm_parameter.p.value  ->  risk
            upper("v")  ->  pass""", self.watched)

    def test_passes_even_then_if_no_data_depends_on_it(self):
        self.assertEqual("pass", self.verdict('«triggers = { a = "1" }¦triggers_replace = ["1"]»', user="aws_s3_bucket_policy"))

    def test_stays_a_risk_if_required_version_allows_no_version_that_can_do_it(self):
        self.assertEqual("risk", self.verdict("«¦input = 1»", "~> 1.5.0"))

    def test_needs_one_minor_version_more_of_opentofu_than_of_terraform(self):
        for versions, locked, verdict in (("~> 1.9.0", BY_TERRAFORM, "pass"), ("~> 1.9.0", BY_OPENTOFU, "risk"),
                                          ("~> 1.9.0", {}, "risk"), ("~> 1.10.0", BY_OPENTOFU, "pass"),
                                          (">= 1.6", BY_OPENTOFU, "pass")):
            self.assertEqual(verdict, self.verdict("«¦input = 1»", versions, **locked), (versions, locked))


class ASettingThatWeDoNotKnow(Specs):

    def verdict(self, row):
        place, setting = row.split(": ")
        lifecycles = {place: block("lifecycle", setting)}
        bucket = block("aws_s3_bucket.a", 'bucket = "a"', 'tags = { a = "«a¦b»" }', lifecycles.get("resource", ""))
        return self.answer({
            "main.tf": ROOT_MODULE + block("terraform", setting * (place == "terraform"))
            + block('module "m"', 'source = "./m"', lifecycles.get("module", "")),
            "m/main.tf": block("locals", "edited = «true¦false»", "same = true") + bucket
            + block("terraform", setting * (place == "terraform in a module"))})["verdict"]

    def test_is_a_risk_if_its_value_changes_or_it_goes(self):
        self.agree("""
            module: present = «true¦false»  ->  risk
            resource: retention { days = «7¦0» }  ->  risk
            resource: «retained = true¦»  ->  risk
            resource: retained = local.edited  ->  risk
            terraform: state_policy { keep = «true¦false» }  ->  risk
            terraform in a module: purge = «false¦true»  ->  risk""", self.verdict)

    def test_but_not_beside_another_edit_or_in_another_layout(self):
        self.agree("""
            module: present = true  ->  pass
            resource: retained = local.same  ->  pass
            resource: retained = «1>0¦1 > 0»  ->  pass
            terraform: state_policy { keep = true }  ->  pass""", self.verdict)

    def test_also_in_a_removed_block_in_a_resource_named_terraform_or_if_it_only_ends_like_a_known_one(self):
        for text in (block("removed", "from = aws_s3_bucket.old", block("lifecycle", "destroy = false", "purge = «false¦true»")),
                     block("locals", "a = «1¦2»") + block("aws_s3_bucket.terraform", "lifecycle { kept = local.a }"),
                     block("aws_s3_bucket.a", block("lifecycle", "«skip_destroy = true¦»"))):
            self.assertIn("does not know what the lifecycle setting", self.left_out(ROOT_MODULE + text), text)

    def test_nor_if_a_typo_is_corrected(self):
        self.assertEqual("pass", self.verdict("resource: «prevent_destory¦prevent_destroy» = true"))


class AnUnknownFunctionOrArgument(Specs):
    MISTAKES = (block("aws_vpc.a", 'cidr_block = widened("a")'), block("terraform_data.a", 'input = widened("a")'),
                block('variable "v"', 'summary = "a"'), block("aws_vpc.a", "lifecycle { retained = true }"))

    def test_is_an_error_that_says_so_if_only_newer_versions_than_we_know_are_allowed(self):
        for mistake in self.MISTAKES:
            for versions, is_newer in ((">= 1.17", True), ("~> 2.0", True), (">= 1.16", False), ("", False)):
                self.root(requiring(versions) + block('module "m"', 'source = "./m"'), m=mistake)
                told = " ".join(self.refused("validate").split())
                self.assertEqual(is_newer, "newer than minigraph knows" in told, (versions, mistake))

    def test_does_not_become_a_new_error_as_required_version_rises(self):
        self.assertEqual("pass", self.answer(requiring(">= 1.«5¦40»") + self.MISTAKES[2])["verdict"])


START = ROOT_MODULE + block('variable "n"') + block('variable "a"')


class AnUnknownCountIsNotOneInstance(Edited):

    def counted(self, line):
        return self.forecast(START + block("aws_efs_file_system.x", line))

    def test_pinning_it_may_delete_the_next_index(self):
        for count in ("var.n", "var.a ? var.n : 1", "length(var.n)", "var.a ? 0 : var.n + 1"):
            self.assertEqual("delete? x[1]", self.counted(f"count = «{count}¦1»"), count)

    def test_so_may_removing_it(self):
        self.assertIn("delete? x[1]", self.counted("«count = var.n¦»"))

    def test_the_indexes_below_the_new_count_may_exist_already(self):
        self.assertEqual({"create? x[1]", "delete? x[2]"}, {*self.counted("count = «var.n¦2»").split(", ")})

    def test_that_holds_for_a_module_and_through_a_moved_block(self):
        files = {"main.tf": START + block('module "m"', 'source = "./m"', "count = «var.n¦1»"),
                 "m/main.tf": block("aws_efs_file_system.x")}
        self.assertEqual("delete? module.m[1].x", self.forecast(files))
        move = block("moved", "from = aws_efs_file_system.x", "to = aws_efs_file_system.y")
        text = START + block("aws_efs_file_system.«x¦y»", "count = «var.n¦1»") + f"«¦{move}»"
        self.assertIn("delete? y[1]", self.forecast(text))

    def test_and_for_a_module_that_is_not_downloaded(self):
        self.assertEqual("risk", self.answer(START + block('module "m"', 'source = "a/b/c"', "count = «var.n¦1»"))["verdict"])

    def test_an_edit_of_a_later_index_counts_beside_a_constant_branch(self):
        text = block("aws_s3_bucket.x", "count = var.a ? var.n : 1", 'bucket = ["a", "«b¦c»"][count.index]')
        self.assertEqual("risk", self.answer(START + text)["verdict"])

    def test_a_choice_between_numbers_has_no_more_than_the_higher(self):
        self.assertEqual("", self.counted("count = «var.a ? 1 : 0¦1»"))


class EachObjectHasItsOwnCause(Edited):

    def causes(self, texts):
        return [each["cause"] for each in self.answer(texts)["changes"]]

    def test_each_key_that_leaves_a_map_is_the_cause_of_its_own_object(self):
        self.assertEqual(["var.disks.a: 1 is gone (main.tf:2)", "var.disks.b: 2 is gone (main.tf:2)"], self.causes(
            block('variable "disks"', "default = { «a = 1, b = 2, ¦»c = 3 }")
            + block("terraform_data.d", "for_each = var.disks")))

    def test_of_the_files_in_a_fileset_only_the_edited_one_is_named(self):
        self.assertEqual(["the file conf/b.yaml was edited"], self.causes({
            "main.tf": block("locals", 'hosts = [for name in fileset(path.module, "conf/*.yaml") : yamldecode(file(name))]')
            + block("terraform_data.x", "for_each = toset(flatten(local.hosts))"),
            "conf/a.yaml": "[a]", "conf/b.yaml": "[b«, c¦»]"}))


class ADoubtIsExplained(Edited):

    def test_an_edit_that_breaks_a_for_each_is_called_an_error_with_its_line(self):
        self.assertRegex(self.compared(block("terraform_data.x", 'for_each = { for name in ["a"«¦, "a"»] : name => 1 }')).err,
                         r"(?s)Error: .*main\.tf line 2")

    def test_a_missing_module_is_not_surely_destroyed_if_something_is_taken_out_of_it(self):
        call = block('module "s"', 'source = "example/store/aws"')
        kept = block("removed", "from = module.s.aws_s3_bucket.this", block("lifecycle", "destroy = false"))
        for after, expected in (("", "delete module.s"), (kept, "delete? module.s"),
                                (moved("module.s.aws_s3_bucket.this", "aws_s3_bucket.this"), "delete? module.s")):
            self.assertEqual(expected, self.forecast(block("terraform_data.other") + f"«{call}¦{after}»"))


class AMovedBlockIsOfferedOnlyWhereItHelps(Edited):

    def test_an_object_that_follows_a_replaced_one_would_be_replaced_in_spite_of_it(self):
        grant = block('resource "azurerm_role_assignment" "«old¦new»"', "scope = azurerm_route_table.t.id", 'principal_id = "p"')
        self.assertEqual(["renamed", ""], [self.rules(block("azurerm_route_table.t", f'name = "{name}"') + grant)
                                           for name in ("one", "«one¦two»")])

    def test_an_object_follows_one_that_is_renamed_but_not_one_that_is_lost(self):
        policy = block('resource "aws_iam_role_policy" "«old¦new»"', 'name = "p"', "role = aws_iam_role.«old¦new».id")
        self.assertEqual(["renamed renamed", ""], [
            self.rules(block('resource "aws_iam_role" "«old¦new»"', f'name = "{name}"') + policy)
            for name in ("one", "«one¦two»")])


class MovesInsideEachOther(Edited):

    def test_a_move_whose_two_ends_lie_in_the_two_ends_of_another_is_a_loop(self):
        for row in """
                module.a    module.b module.a.x_y.c    module.b.x_y.d    loop
                module.a    module.b module.a[0].x_y.c module.b.x_y.d    loop
                module.a    module.b module.b.x_y.c    module.a.x_y.d    loop
                module.b[0] module.b module.b[0].x_y.c module.b.x_y.d    loop
                module.a[0] module.b module.a[1].x_y.c module.b.x_y.d
                module.a[0] module.b module.a[0].x_y.c module.b[1].x_y.d
                module.a    module.b module.a.x_y.c    x_y.d
                module.a    module.b module.a.x_y.c    module.a.x_y.d
                module.a    module.b module.b.x_y.c    module.b.x_y.d""".strip().splitlines():
            outer, to_outer, inner, to_inner, *rule = row.split()
            with self.subTest(row):
                self.assertEqual(rule, self.rules(
                    block("terraform_data.other") + f"«¦{moved(outer, to_outer)}{moved(inner, to_inner)}»").split())


class AGeneratedFileThatIsNotKnown(Edited):
    UNIT = block("terraform", 'source = "./module"') + block('generate "more"', 'path = "more.tf"', "contents = %s")

    def test_it_hides_no_deleted_block(self):
        self.assertEqual("delete db", self.forecast({
            "terragrunt.hcl": self.UNIT % 'run_cmd("make")',
            "module/main.tf": block("terraform_data.other") + f"«{block('aws_db_instance.db')}¦»"}))

    def test_what_it_held_before_may_still_be_in_it(self):
        self.assertEqual("delete? db", self.forecast({
            "terragrunt.hcl": self.UNIT % r'«"resource \"aws_db_instance\" \"db\" {}"¦run_cmd("make")»',
            "module/main.tf": block("terraform_data.other")}))


class ADefaultOfTheEnvironmentIsOnlyOneCase(Edited):

    def test_an_edited_block_that_it_switches_off_is_named_as_not_compared(self):
        database = block("aws_db_instance.db", 'count = var.stage == "test" ? 0 : 1')
        self.assertEqual("aws_db_instance.db: It may be destroyed. That depends on $NO_SUCH_STAGE, which the pipeline"
                         " may set.", self.left_out({
            "terragrunt.hcl": block("terraform", 'source = "./module"') + 'inputs = { stage = get_env("NO_SUCH_STAGE", "test") }',
            "module/main.tf": block('variable "stage"') + block("terraform_data.other") + f"«{database}¦»"}))


class AReferenceThatGivesWayToAName(Edited):

    def test_the_order_is_lost_if_a_missing_module_gets_that_name(self):
        call = block('module "role"', 'source = "example/role/aws"', 'role_name = "app"')
        for lines, rules in ((['role = «module.role.name¦"app"»'], "hidden-dependency"),
                             (['role = «module.role.name¦"other"»'], ""), (['role = "app"«¦ # as before»'], ""),
                             (['role = «module.role.name¦"app"»', "depends_on = [module.role]"], "")):
            self.assertEqual(rules, self.rules(call + block("aws_iam_role_policy_attachment.a", *lines)))
