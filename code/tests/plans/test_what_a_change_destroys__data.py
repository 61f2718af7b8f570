"""Which objects are lost for good when they are destroyed, and what the answer calls that.

The block says what is lost, beside its type.
A type can have rules without a label, and rules belong to the provider that was read.
"""
import re
from unittest import mock

from check.advice import Following
from native import block
from support import main, sampled

from rows import shortened
from tables import Checked, Specs, planned

IGNORED = "lifecycle { ignore_changes = [value] }"


class Losses(Specs):

    def deleted(self, row):
        """Return what the verdict says is lost if the block "TYPE; LINE; LINE" is deleted."""
        kind, *lines = row.split("; ")
        text = block('variable "x"') + block("aws_vpc.v") + f"«{block(f'{kind}.a', *lines)}¦»"
        found = self.answer(text)
        self.assertEqual(["delete"], [each["action"] for each in found["changes"]])
        if not found["complete"]:
            return found["verdict"]
        first = self.compared(text).out.partition(":")[0]
        return first.removeprefix("This change loses ") if found["findings"] else "nothing"


class ByTheType(Losses):

    def test_the_verdict_names_what_does_not_come_back(self):
        self.agree("""
            aws_s3_bucket  ->  data
            aws_route53_zone  ->  a DNS zone
            aws_eip  ->  a public address
            google_container_cluster  ->  a cluster
            azurerm_resource_group  ->  data
            aws_acmpca_certificate_authority  ->  a key
            google_pubsub_subscription  ->  unread messages""", self.deleted)

    def test_what_teams_delete_every_week_is_listed_and_fails_nothing(self):
        for kind in ("helm_release", "kubernetes_manifest", "aws_instance", "aws_ssm_parameter", "tls_private_key"):
            self.assertEqual("nothing", self.deleted(kind))

    def test_the_finding_and_its_advice_use_the_same_word(self):
        found = self.findings(block("aws_eip.a", 'public_ipv4_pool = "«a¦b»"'))
        self.assertIn("The public address of aws_eip.a would be lost", found)
        self.assertIn("To keep the address, undo", found)
        self.assertNotIn("data", found.replace("data-loss", ""))

    def test_of_several_kinds_the_headline_names_one_and_the_list_all(self):
        text = block("aws_vpc.v") + "«" + block("aws_eip.a") + block("aws_s3_bucket.a") + block("aws_route53_zone.a") + "¦»"
        self.assertRegex(self.compared(text).out, "(?s)^This change loses data: .*its public address.*its records.*its data")


class ByTheKindOfAManifest(Losses):

    def test_volumes_namespaces_and_the_databases_of_operators_hold_data(self):
        self.agree("""
            kubernetes_manifest; manifest = { apiVersion = "v1", kind = "PersistentVolumeClaim" }  ->  data
            kubernetes_manifest; manifest = { apiVersion = "v1", kind = "ConfigMap" }  ->  nothing
            kubernetes_manifest; manifest = { apiVersion = "postgresql.cnpg.io/v1", kind = "Cluster" }  ->  data
            kubernetes_manifest; manifest = { apiVersion = "cluster.x-k8s.io/v1beta1", kind = "Cluster" }  ->  nothing
            kubernetes_manifest; manifest = { apiVersion = "stackgres.io/v1", kind = "SGCluster" }  ->  data
            kubernetes_manifest; manifest = { apiVersion = var.x, kind = "Cluster" }  ->  data
            kubernetes_manifest; manifest = { apiVersion = "v1", kind = var.x }  ->  risk""", self.deleted)

    def test_the_kind_is_read_from_a_text_also_beside_unknown_values(self):
        self.agree(r"""
            kubectl_manifest; yaml_body = "apiVersion: v1\nkind: Namespace"  ->  data
            kubectl_manifest; yaml_body = "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${var.x}"  ->  data
            kubectl_manifest; yaml_body = "apiVersion: v1\nkind: Namespace\nmetadata:\n  ${var.x}\n  name: a"  ->  data
            kubectl_manifest; yaml_body = yamlencode({ apiVersion = "v1", kind = "Namespace", spec = var.x })  ->  data
            kubernetes_manifest; manifest = yamldecode("apiVersion: v1\nkind: Namespace\nspec: ${aws_vpc.v.id}")  ->  data
            kubectl_manifest; yaml_body = "apiVersion: v1\nkind: Namespace"; apply_only = true  ->  nothing
            kubectl_manifest; yaml_body = "kind: [Namespace"  ->  nothing
            kubectl_manifest; yaml_body = var.x  ->  risk""", self.deleted)

    def test_of_several_documents_the_first_counts(self):
        self.agree(r"""
            kubectl_manifest; yaml_body = "apiVersion: v1\nkind: Namespace\n---\n"  ->  data
            kubectl_manifest; yaml_body = "# a\r\n---\r\napiVersion: v1\r\nkind: Namespace\r\n--- # b\r\nkind: Role"  ->  data
            kubectl_manifest; yaml_body = "kind: Role\n---\napiVersion: v1\nkind: Namespace"  ->  nothing""", self.deleted)

    def test_the_functions_of_the_provider_hide_no_kind(self):
        self.agree(r"""
            decode("apiVersion: v1\nkind: Namespace\n---")  ->  data
            decode("apiVersion: v1\nkind: Namespace\nspec: ${var.x}")  ->  data
            decode("apiVersion: v1\nkind: ConfigMap")  ->  nothing
            decode("kind: [")  ->  risk
            decode("")  ->  risk
            decode_multi("kind: Role\n---\napiVersion: v1\nkind: Namespace")[1]  ->  data""",
                   lambda call: self.deleted(f"kubernetes_manifest; manifest = provider::kubernetes::manifest_{call}"))

    def edited(self, row):
        """Return the verdict and the action for an edit of a claim, whose row has its YAML and further arguments."""
        text, *lines = row.split("; ")
        claim = rf'yaml_body = "apiVersion: v1\nkind: PersistentVolumeClaim\nx: ${{var.x}}\n{text}"'
        found = self.answer(block('provider "kubectl"') + block('variable "x"') + block("kubectl_manifest.a", claim, *lines))
        return " ".join([found["verdict"], *(each["action"] for each in found["changes"])])

    def test_kubectl_replaces_it_only_for_another_name_or_on_request(self):
        self.agree("""
            spec: {size: «1¦2»}  ->  pass update
            spec: {size: «1¦2»}; force_new = true  ->  fail replace
            metadata: {name: «a¦b»}  ->  fail replace
            metadata: {name: a}; override_namespace = "«a¦b»"  ->  fail replace""", self.edited)

    def test_a_real_plan_is_judged_by_the_text_in_its_state(self):
        self.assertTrue(main.holds_data("kubectl_manifest", {"yaml_body": '"apiVersion": "v1"\n"kind": "Namespace"\n'}))


class ByTheArguments(Losses):

    def test_an_azapi_resource_holds_data_unless_its_type_is_known_not_to(self):
        self.agree("""
            azapi_resource; type = "Microsoft.Network/virtualNetworks/subnets@2024-05-01"  ->  nothing
            azapi_resource; type = "microsoft.authorization/ROLEASSIGNMENTS@2022-04-01"  ->  nothing
            azapi_resource; type = "Microsoft.Network/dnsZones/A@2018-05-01"  ->  nothing
            azapi_resource; type = "Microsoft.Network/dnsZones@2018-05-01"  ->  data
            azapi_resource; type = "Microsoft.Storage/storageAccounts@2023-05-01"  ->  data
            azapi_resource; type = "Acme.New/things@2030-01-01"  ->  data
            azapi_resource; type = var.x  ->  data""", self.deleted)

    def test_a_data_disk_goes_with_its_machine_unless_it_is_told_to_stay(self):
        kept = "ebs_block_device { delete_on_termination = false }"
        self.agree(f"""
            aws_instance; ebs_block_device {{ volume_size = 9 }}  ->  a data disk
            aws_instance; {kept}  ->  nothing
            aws_instance; {kept}; ebs_block_device {{ volume_size = 9 }}  ->  a data disk
            aws_instance; ebs_block_device {{ delete_on_termination = var.x }}  ->  a data disk
            aws_instance; root_block_device {{ volume_size = 9 }}  ->  nothing
            azurerm_virtual_machine; storage_data_disk {{ name = "d" }}  ->  nothing
            azurerm_virtual_machine; storage_data_disk {{ name = "d" }}; delete_data_disks_on_termination = true
                ->  a data disk""", self.deleted)

    def test_disks_that_are_not_known_leave_the_answer_open(self):
        text = block('variable "x"') + block("aws_instance.a", 'ami = "«a¦b»"', 'dynamic "ebs_block_device" { for_each = var.x }')
        self.assertIn("do not tell whether it has a data disk", self.left_out(text))

    def test_a_view_a_cache_and_an_inner_address_hold_nothing(self):
        self.agree("""
            google_bigquery_table; view { query = "q" }  ->  nothing
            aws_elasticache_cluster; engine = "memcached"  ->  nothing
            aws_elasticache_cluster; engine = var.x  ->  data
            google_compute_address; address_type = "INTERNAL"  ->  nothing
            google_project; deletion_policy = "ABANDON"  ->  nothing
            google_compute_address  ->  a public address""", self.deleted)

    def test_a_parameter_is_lost_only_if_its_value_is_left_to_someone_else(self):
        self.agree(f"""
            aws_ssm_parameter; value = "v"  ->  nothing
            aws_ssm_parameter; value = "v"; {IGNORED}  ->  a value that is not in the files""", self.deleted)

    def test_a_real_plan_is_judged_by_its_old_values(self):
        def rules(goes):
            self.root(block("aws_vpc.v"))
            self.plan([planned("aws_instance.a", "delete", {"ebs_block_device": [{"delete_on_termination": goes}]}),
                       planned("aws_vpc.v", "no-op", {}, {})])
            return self.run_main("review", "-plan=p").status
        self.assertEqual([2, 0], [rules(True), rules(False)])

    def test_a_row_of_the_team_holds_for_every_object(self):
        settings = {".minigraph.hcl": 'types = "aws_instance | data"'}
        found = self.findings({**settings, "main.tf": block("aws_vpc.v") + f"«{block('aws_instance.a')}¦»"})
        self.assertIn("The data in aws_instance.a would be lost.", found)


class ASecretThatSomeoneTypesIn(Losses):

    def test_is_lost_if_the_files_give_no_value_and_the_provider_reads_none_back(self):
        self.agree("""
            tfe_variable; sensitive = true  ->  a value that is not in the files
            tfe_variable; sensitive = true; value = ""  ->  a value that is not in the files
            tfe_variable; sensitive = true; value = "CHANGE_ME"  ->  a value that is not in the files
            tfe_variable; sensitive = true; value = var.x  ->  nothing
            tfe_variable; sensitive = true; value_wo = var.x  ->  nothing
            tfe_variable; key = "a"  ->  nothing
            tfe_test_variable; sensitive = true  ->  a value that is not in the files
            tfe_policy_set_parameter; sensitive = true  ->  a value that is not in the files
            azurerm_automation_variable_string; encrypted = true  ->  a value that is not in the files
            kubernetes_secret_v1; type = "Opaque"  ->  a value that is not in the files
            kubernetes_secret_v1; data = { a = var.x }  ->  nothing
            kubernetes_secret_v1; type = "kubernetes.io/service-account-token"  ->  nothing""", self.deleted)


class AGuard(Losses):

    def test_each_one_in_the_table_can_hold(self):
        guards = [(line.partition(" ")[0], path) for line in main.TYPE_TABLE.splitlines() if "| guarded " in line
                  for path in main.fields_in(line)["guarded"]]
        self.assertIn(("talos_machine", "on_destroy.reset"), guards)
        for kind, path in sampled(guards, 20):
            setting = path.replace(".", " = { ") + " = true" + " }" * path.count(".")
            lost = "data" if kind.startswith("databricks_") else "a data disk"
            refuses = re.search("protect|termination", path) and kind != "hcloud_server"  # whose provider lifts it
            lost = "This change destroys a protected resource" if refuses else lost
            with self.subTest(kind=kind, guard=path):
                self.assertEqual(["nothing", lost], [self.deleted(kind), self.deleted(f"{kind}; {setting}")])

    def test_a_nested_one_holds_unless_it_is_known_to_be_off(self):
        self.agree("""
            talos_machine_configuration_apply; on_destroy = { reset = false, reboot = true }  ->  nothing
            talos_machine_configuration_apply; on_destroy = { reset = var.x }  ->  a data disk
            talos_machine_configuration_apply; on_destroy = var.x  ->  a data disk""", self.deleted)


class APassThatLetsAMachineGo(Specs):

    def head(self, text):
        head = self.compared(block('variable "x"') + text).out.partition("\n\n")[0]
        verdict, _totals, _assumption, *grounds = head.splitlines()
        return " ".join([verdict, *grounds])

    def test_it_names_the_machine_and_its_root_disk(self):
        self.assertEqual("This change passes, and replaces 1 resource: aws_instance.a.ami changes."
                         " No resource that is known to hold data is destroyed. Machines destroyed or"
                         " replaced: aws_instance.a. Their root disks go with them, unless they are set to be kept.",
                         self.head(block("aws_instance.a", 'ami = "«a¦b»"')))

    def test_it_names_one_that_only_may_go(self):
        self.assertIn("hcloud_server.a (uncertain).", self.head(block("hcloud_server.a", 'image = «"a"¦var.x»')))

    def test_an_update_needs_no_such_words(self):
        self.assertEqual("This change passes.", self.head(block("aws_instance.a", 'tags = { a = "«a¦b»" }')))


def ignoring(name):
    return block("lifecycle", f"ignore_changes = [{name}]")


class WhatABlockHolds(Checked):

    def verdict_on_deleting(self, text):
        return self.answer({"main.tf": block("terraform_data.stays") + f"«{text}¦»"})["verdict"]

    def test_a_value_under_ignore_changes_counts_for_each_kind_of_store(self):
        for kind, name in (("kubernetes_secret_v1", "data"), ("aws_s3_object", "content"), ("tfe_variable", "value"),
                           ("github_actions_secret", "plaintext_value"), ("nomad_variable", "items")):
            self.assertEqual(["pass", "fail"], [self.verdict_on_deleting(block(f"{kind}.a", f'{name} = "x"', more))
                                                for more in ("", ignoring(name))], kind)

    def test_the_disk_of_a_machine_counts_if_it_has_backups_or_protection(self):
        for kind, off, on in (("hcloud_server", "backups = false", "backups = true"),
                              ("aws_instance", "", "disable_api_termination = true"),
                              ("aws_lightsail_instance", 'add_on { status = "Disabled" }', 'add_on { status = "Enabled" }')):
            self.assertEqual(["pass", "fail"], [self.verdict_on_deleting(block(f"{kind}.a", line)) for line in (off, on)], kind)

    def test_an_existing_boot_disk_goes_with_its_machine_unless_a_switch_keeps_it(self):
        for kind, made, existing, kept in (
                ("google_compute_instance", "boot_disk {}", 'boot_disk { source = "d" }',
                 block("boot_disk", 'source = "d"', "auto_delete = false")),
                ("google_compute_instance_from_template", "", block("boot_disk", 'source = "d"', "auto_delete = true"),
                 'boot_disk { source = "d" }'),
                ("azurerm_virtual_machine", "delete_os_disk_on_termination = true",
                 'delete_os_disk_on_termination = true\nstorage_os_disk { managed_disk_id = "d" }',
                 'storage_os_disk { managed_disk_id = "d" }'),
                ("oci_core_instance", 'source_details { source_type = "image" }', 'source_details { source_type = "bootVolume" }',
                 'preserve_boot_volume = true\nsource_details { source_type = "bootVolume" }'),
                ("scaleway_instance_server", "", 'root_volume { volume_id = "d" }',
                 block("root_volume", 'volume_id = "d"', "delete_on_termination = false"))):
            self.assertEqual(["pass", "fail", "pass"],
                             [self.verdict_on_deleting(block(f"{kind}.a", lines)) for lines in (made, existing, kept)], kind)

    def test_a_dynamic_block_may_name_that_disk(self):
        def machine(items, line):
            return block("google_compute_instance.a", block('dynamic "boot_disk"', f"for_each = {items}", block("content", line)))
        self.assertEqual(["fail", "pass", "risk"], [self.verdict_on_deleting(block('variable "x"') + machine(*each)) for each in (
            ("[1]", 'source = "d"'), ("[1]", 'mode = "READ_WRITE"'), ("var.x", 'source = "d"'))])

    def test_a_feature_of_the_azure_provider_keeps_that_disk(self):
        machine = block("azurerm_linux_virtual_machine.a", 'os_managed_disk_id = "d"')
        for feature, verdict in (("", "fail"), ("virtual_machine { delete_os_disk_on_deletion = false }", "pass")):
            provider = block('provider "azurerm"', block("features", feature))
            self.assertEqual(verdict, self.answer({"main.tf": f"{provider}«{machine}¦»"})["verdict"])

    def test_the_feature_counts_as_the_new_revision_has_it(self):
        provider = block('provider "azurerm"', block("features", "virtual_machine { delete_os_disk_on_deletion = «false¦true» }"))
        machine = block("azurerm_linux_virtual_machine.a", 'os_managed_disk_id = "d"', 'name = "«a¦b»"')
        self.assertEqual("fail", self.answer({"main.tf": provider + machine})["verdict"])

    def test_a_secret_is_spared_only_if_the_stack_alone_writes_that_very_one(self):
        secret = block("aws_secretsmanager_secret.a", "count = 2")
        own = "secret_id = aws_secretsmanager_secret.a[count.index].id"

        def version(count, *lines):
            return block("aws_secretsmanager_secret_version.a", f"count = {count}", own, 'secret_string = "x"', *lines)
        rotation = block("aws_secretsmanager_secret_rotation.a", "count = 1", own)
        self.assertEqual("pass", self.verdict_on_deleting(secret + version(2)))
        for more in ("", version(1), version(2, ignoring("secret_string")), version(2) + rotation):
            self.assertEqual("fail", self.verdict_on_deleting(secret + more), more)

    def test_types_go_by_their_label_or_by_that_of_their_twin(self):
        for kinds, verdict in (("aws_cloudformation_stack nomad_csi_volume awscc_s3_bucket awscc_logs_log_group", "fail"),
                               ("nomad_job awscc_iam_role awscc_ec2_vpc", "pass"), ("awscc_new_thing", "risk")):
            for kind in kinds.split():
                self.assertEqual(verdict, self.verdict_on_deleting(block(f"{kind}.a", 'name = "x"')), kind)

    def test_an_unknown_type_that_ends_like_a_record_holds_nothing(self):
        self.assertEqual(["pass", "pass", "risk", "risk"], [self.verdict_on_deleting(block(f"acme_{name}.a")) for name in (
            "dns_record", "role", "database", "record_store")])

    def test_what_such_a_resource_reaches_is_weighed_as_before(self):
        text = block("acme_token.a", 'name = "«a¦b»"') + block("aws_s3_bucket.b", "bucket = acme_token.a.id")
        self.assertEqual("risk", self.answer({"main.tf": text})["verdict"])

    def test_no_type_of_the_table_with_such_an_ending_holds_data(self):
        kinds = [name for name in re.findall(r"(?m)^\w+", main.TYPE_TABLE) if name.endswith(main.STATELESS_ENDINGS)]
        self.assertGreater(len(kinds), 1300)
        self.assertEqual([], [name for name in kinds if "data" in main.type_row(name)])


ROWS = ["lumber | version 1.0.0 1.4.0 | source mill/lumber mill/timber",
        "lumber_nail | always size", "lumber_shed | always site | unlabelled", "lumber_store | always site | data",
        "lumber_webhook | always site | unlabelled"]


class WithRows(Following):

    rows = ROWS

    def setUp(self):
        super().setUp()
        lines = sorted({*main.TYPE_TABLE.strip().splitlines(), *self.rows}, key=lambda line: line.partition(" ")[0])
        patch = mock.patch.object(main, "TYPE_TABLES", [main.TYPE_TABLES[0], "\n".join(["", *lines, ""])])
        patch.start()
        self.addCleanup(patch.stop)

    def answer(self, resource, source="mill/lumber", settings="", version=">= 1"):
        needs = block("terraform", block("required_providers", f'lumber = {{ source = "{source}", version = "{version}" }}'))
        return self.checked((needs if source else "") + resource, **{".minigraph.hcl": settings})

    def verdicts(self, kind, **more):
        """Return those on an update, a replacement and a deletion."""
        edits = block(f"{kind}.a", "shelves = «1¦2»"), block(f"{kind}.a", 'site = "«a¦b»"'), f"«{block(f'{kind}.a')}¦»"
        return " ".join(self.answer(each, **more)["verdict"] for each in edits)


class RulesNeedNoLabel(WithRows):

    def test_an_update_passes_and_a_replacement_or_a_deletion_is_a_risk(self):
        self.assertEqual("pass risk risk", self.verdicts("lumber_shed"))

    def test_a_stateless_ending_is_a_label(self):
        self.assertEqual("pass pass pass", self.verdicts("lumber_webhook"))

    def test_a_team_can_say_the_same(self):
        self.assertEqual("pass risk risk", self.verdicts("acme_shed", settings='types = "acme_shed | unlabelled | always site"'))

    def test_a_row_of_the_team_is_a_label_also_in_the_change_that_adds_it(self):
        for row, verdicts in (("lumber_shed | data", "pass fail fail"), ("lumber_shed", "pass pass pass"),
                              ("lumber_shed | updates shelves", "pass pass pass"), ("lumber_shed | unlabelled",
                                                                                    "pass risk risk")):
            for settings in (f'types = "{row}"', f'«¦types = "{row}"»'):
                self.assertEqual(verdicts, self.verdicts("lumber_shed", settings=settings), settings)

    def test_but_one_without_a_label_takes_none_away(self):
        settings = 'types = "lumber_store | unlabelled\\nlumber_nail | unlabelled"'
        self.assertEqual("pass fail fail", self.verdicts("lumber_store", settings=settings))
        self.assertEqual("pass pass pass", self.verdicts("lumber_nail", settings=settings))


class TheReportSaysHowToLabelAType(WithRows):

    def test_with_a_row_that_claims_no_rule(self):
        [part] = self.answer(block("lumber_shed.a", 'site = "«a¦b»"'))["not_compared"]
        self.assertIn("\nlumber_shed | ...\n", part["fix"])
        self.assertNotIn("describe.py", part["fix"])

    def test_or_in_the_row_that_the_team_has(self):
        settings = 'types = "acme_shed | unlabelled | always site"'
        [part] = self.answer(block("acme_shed.a", 'site = "«a¦b»"'), settings=settings)["not_compared"]
        self.assertIn('write data in place of "unlabelled"', part["fix"])

    def test_a_type_without_rules_points_to_the_tool_that_reads_its_source(self):
        [part] = self.answer(block("acme_shed.a", 'site = "«a¦b»"'))["not_compared"]
        self.assertIn("code/tools/type_table/describe.py", part["fix"])


class RulesHoldForTheSourcesThatWereRead(WithRows):

    def test_on_any_registry_host(self):
        for source in ("Mill/Lumber", "registry.opentofu.org/mill/lumber", "mirror.example.com/mill/timber"):
            self.assertEqual("pass fail fail", self.verdicts("lumber_store", source=source), source)

    def test_another_publisher_gets_no_rules_and_no_label_but_that_a_type_holds_data(self):
        for source in ("acme/lumber", "example.com/acme/lumber", ""):
            self.assertEqual("risk risk risk", self.verdicts("lumber_nail", source=source), source)
            self.assertEqual("risk risk fail", self.verdicts("lumber_store", source=source), source)

    def test_a_touched_stack_with_another_publisher_changes_no_verdict_on_its_neighbour(self):
        needs = block("terraform", block("required_providers", 'lumber = { source = "acme/lumber" }'),
                      'backend "s3" { key = "b" }')
        own = block("terraform", block("required_providers", 'lumber = { source = "mill/lumber" }'),
                    'backend "s3" { key = "a" }')
        for folder in ("aa", "zz"):
            for kind, verdict in (("lumber_store", "fail"), ("lumber_shed", "risk")):
                for edit in (block(f"{kind}.a", 'site = "«a¦b»"'), f"«{block(f'{kind}.a')}¦»"):
                    self.setUp()
                    answer = self.checked("", **{
                        "main.tf": "", "mm/main.tf": own + block("lumber_nail.n") + edit,
                        f"{folder}/main.tf": needs + block(f"{kind}.b") + block('output "o"', "value = «1¦2»")})
                    self.assertEqual(verdict, answer["verdict"], (folder, edit))

    def test_the_report_names_the_sources_that_have_rules(self):
        [part] = self.answer(block("lumber_store.a", "shelves = «1¦2»"), source="")["not_compared"]
        self.assertIn("rules for lumber only from mill/lumber or mill/timber", " ".join(part["fix"].split()))

    def test_but_not_for_a_type_that_those_sources_lack(self):
        [part] = self.answer(block("lumber_other.a", "shelves = «1¦2»"), source="")["not_compared"]
        self.assertNotIn("mill/lumber", part["fix"])

    def test_the_version_counts_also_if_the_source_has_another_name(self):
        self.assertEqual("risk",
                         self.answer(block("lumber_store.a", "shelves = «1¦2»"), "mill/timber", version="~> 0.9")["verdict"])

    def test_a_stack_that_the_change_does_not_touch_takes_no_rules_away(self):
        needs = block("terraform", block("required_providers", 'lumber = { source = "acme/lumber" }'),
                      'backend "s3" { key = "b" }')
        self.files({"other/main.tf": needs + block("lumber_store.a")})
        self.assertEqual("pass fail fail", self.verdicts("lumber_store"))


class ASmallProviderCannotSeeTheUsersOfAnother(WithRows):

    def rules(self, *user):
        answer = self.answer(block("lumber_nail.a", 'name = "nail-«1¦2»"', "size = «1¦2»") + block(*user))
        return [each["rule"] for each in answer["findings"]]

    def test_so_they_do_not_hold_back_its_destroy(self):
        for user in (("aws_lambda_function.b", "image_uri = lumber_nail.a.name"),
                     ("google_cloud_run_v2_service.b", "template { containers { image = lumber_nail.a.id } }"),
                     ("azurerm_linux_web_app.b", "site_config { app_command_line = lumber_nail.a.name }")):
            self.assertEqual([], self.rules(*(line.replace("{ ", "{\n").replace(" }", "\n}") for line in user)), user)

    def test_but_its_own_users_may(self):
        self.assertEqual(["gone-while-used"], self.rules("lumber_store.b", "nail = lumber_nail.a.name"))


class LabelsOfEarlierReleasesHoldByName(WithRows):

    rows = [f"{ROWS[0]} | labelled", *ROWS[1:]]

    def test_but_the_rules_do_not(self):
        self.assertEqual("risk risk fail", self.verdicts("lumber_store", source="acme/lumber"))
        self.assertEqual("pass pass pass", self.verdicts("lumber_nail", source="acme/lumber"))
        self.assertEqual("risk risk risk", self.verdicts("lumber_shed", source="acme/lumber"))


class ALongRowNamesEachArgumentOnce(WithRows):

    NAMES = [f"argument_number_{number}" for number in range(5)]
    LINE = f"lumber_long | always {' '.join(NAMES)} old@-1.2 | arguments {','.join(NAMES)},old,size disk=kind"
    rows = [ROWS[0], *shortened([LINE])]

    def test_and_is_read_as_if_it_listed_them_all(self):
        self.assertIn("| arguments +,old,size disk=kind", self.rows[1])
        self.assertEqual(main.fields_in(self.LINE), main.written_row("lumber_long"))
