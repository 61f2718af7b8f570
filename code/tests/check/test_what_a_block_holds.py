"""The check: the block says what is lost, beside its type."""
import re

import main
from native import block
from tables import Checked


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
