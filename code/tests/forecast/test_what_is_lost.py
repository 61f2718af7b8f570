"""Which objects are lost for good when they are destroyed, and what the answer calls that."""
from native import block
from support import main, sampled
from tables import Specs, planned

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
        self.assertEqual("This change passes. No resource that is known to hold data is destroyed. Machines destroyed or"
                         " replaced: aws_instance.a. Their root disks go with them, unless they are set to be kept.",
                         self.head(block("aws_instance.a", 'ami = "«a¦b»"')))

    def test_it_names_one_that_only_may_go(self):
        self.assertIn("hcloud_server.a (uncertain).", self.head(block("hcloud_server.a", 'image = «"a"¦var.x»')))

    def test_an_update_needs_no_such_words(self):
        self.assertEqual("This change passes.", self.head(block("aws_instance.a", 'tags = { a = "«a¦b»" }')))
