"""Updates in place that delete data, which a real plan shows as harmless.

An edit that can destroy something is forecast or named as not compared, and a guess is never sure.
"""
import json
import re

from native import ROOT_MODULE, Committed, Edited, block, lock, moved
from support import unwrapped

from tables import Specs, planned

SOURCES = {"launchdarkly": "launchdarkly/launchdarkly", "openstack": "terraform-provider-openstack/openstack",
           "render": "render-oss/render", "vultr": "vultr/vultr"}


class Updates(Specs):

    def loss(self, row, more=None):
        """Return what the edit of the block "TYPE; LINE; LINE" is said to lose, or else the verdict."""
        kind, *lines = row.split("; ")
        text = block('variable "x"') + block('variable "week"', "default = 7") + block(f"{kind}.a", *lines)
        if source := SOURCES.get(provider := kind.partition("_")[0]):
            text += block("terraform", block("required_providers", f'{provider} = {{ source = "{source}" }}'))
        return self.loss_in(self.answer({"main.tf": text, **(more or {})}))

    def loss_in(self, found):
        reasons = [each["reason"] for each in found["not_compared"] if each["kind"] == "destructive-update"]
        self.assertTrue(found["verdict"] == "risk" or not reasons, "no apply has confirmed it, so it is only a risk")
        return re.fullmatch("The update in place (.*), which loses data.", reasons[0])[1] if reasons else found["verdict"]


class APartThatGoes(Updates):

    def test_is_lost_while_one_that_comes_is_harmless(self):
        self.agree("""
            aws_cloudsearch_domain; «index_field { name = "a" }¦»  ->  drops field "a"
            aws_cloudsearch_domain; «¦index_field { name = "a" }»  ->  pass
            azurerm_managed_redis; «default_database {}¦»  ->  drops its database
            azurerm_managed_redis; «¦default_database {}»  ->  pass
            google_bigtable_table; column_family { family = "«a¦b»" }  ->  drops column_family "a"
            google_bigtable_table; column_family { family = "a" }; «¦column_family { family = "b" }»  ->  pass
            google_bigtable_table; dynamic "column_family" {; for_each = var.x; content { family = column_family.key }; };
                «¦column_family { family = "b" }»  ->  pass
            google_data_catalog_tag_template; fields { field_id = "a" }; «fields { field_id = "b" }¦»  ->  drops field "b"
            google_data_catalog_tag_template; fields { field_id = "a" }; «¦fields { field_id = "b" }»  ->  pass
            launchdarkly_project; environments { key = "a" }; «environments { key = "b" }¦»  ->  drops environment "b"
            launchdarkly_project; environments = { a = {}«, b = {}¦» }  ->  drops environment "b"
            launchdarkly_project; environments = { a = {}«¦, b = {}» }  ->  pass
            render_web_service; «disk = { size_gb = 1 }¦»  ->  drops its disk
            render_web_service; «¦disk = { size_gb = 1 }»  ->  pass
            render_private_service; «disk = { size_gb = 1 }¦»  ->  drops its disk
            render_private_service; disk = { size_gb = «1¦2» }  ->  pass
            render_background_worker; disk = «{ size_gb = 1 }¦var.x»  ->  may drop a disk
            render_background_worker; disk = «null¦var.x»  ->  pass
            snowflake_hybrid_table; column { name = "A" }; «column { name = "B" }¦»  ->  drops column "B"
            snowflake_hybrid_table; column { name = "A" }; «¦column { name = "B" }»  ->  risk""", self.loss)


class AColumnOfBigQuery(Updates):

    def with_plan(self, was, becomes, **more):
        sides = [{"schema": json.dumps([{"name": name, "type": "STRING"} for name in names]), **more} for names in (was, becomes)]
        self.plan([planned("google_bigquery_table.a", "update", *sides, provider="google")])
        return self.loss_in(json.loads(self.run_main("review", "-plan=p", "-json").out))

    def test_is_read_from_the_json_schema_also_if_a_real_plan_shows_an_update(self):
        self.assertEqual('drops column "b"', self.with_plan("ab", "a"))
        self.assertEqual("pass", self.with_plan("a", "ab"))
        self.assertEqual("pass", self.with_plan("ab", "ba"))

    def test_is_lost_without_a_plan_too(self):
        self.assertEqual('drops column "b"', self.loss(
            'google_bigquery_table; schema = jsonencode([{ name = "a" }«, { name = "b" }¦»])'))

    def test_that_goes_beside_one_that_comes_or_changes_may_replace_the_whole_table(self):
        for columns in ('{ name = "«a¦b»" }', '«{ name = "a" }, ¦»{ name = "b", type = "«STRING¦INT64»" }',
                        '«{ name = "a" }, ¦»{ name = "b" }«¦, { name = "c" }, { name = "d" }»'):
            found = self.answer(block("google_bigquery_table.a", f"schema = jsonencode([{columns}])"))
            self.assertEqual(["possible-loss"], [each["kind"] for each in found["not_compared"]], columns)

    def test_is_still_dropped_beside_a_new_description(self):
        self.assertEqual('drops column "a"', self.loss(
            'google_bigquery_table; schema = jsonencode([«{ name = "a" }, ¦»{ name = "b"«¦, description = "c"» }])'))

    def test_that_a_real_plan_exchanges_in_place_is_still_dropped(self):
        self.assertEqual('drops column "b"', self.with_plan("ab", "ac"))

    def test_is_not_named_if_the_schema_is_sensitive(self):
        self.assertEqual("drops a column", self.loss(
            'google_bigquery_table; schema = sensitive(jsonencode([{ name = "a" }«, { name = "b" }¦»]))'))

    def test_of_a_view_holds_nothing(self):
        self.assertEqual("pass", self.with_plan("ab", "a", view=[{"query": "select 1"}]))


class AValueThatWipes(Updates):

    def test_counts_whenever_it_changes_and_also_if_it_only_may(self):
        self.agree("""
            azurerm_managed_redis; default_database { clustering_policy = "«OSSCluster¦EnterpriseCluster»" }
                ->  empties or overwrites it as default_database.clustering_policy changes
            azurerm_managed_redis; default_database { clustering_policy = «"OSSCluster"¦var.x» }
                ->  empties or overwrites it as default_database.clustering_policy may change
            azurerm_managed_redis; default_database { «¦clustering_policy = "OSSCluster"» }  ->  pass
            azurerm_managed_redis; default_database { «¦geo_replication_group_name = "g"» }
                ->  empties or overwrites it as default_database.geo_replication_group_name changes
            azurerm_managed_redis; default_database {; «¦module { name = "RedisJSON" }»; }
                ->  empties or overwrites it as default_database.module changes
            azurerm_managed_redis; default_database {; module { name = var.x }; eviction_policy = "«a¦b»"; }  ->  pass
            openstack_compute_instance_v2; image_name = "«a¦b»"  ->  empties or overwrites it as image_name changes
            openstack_compute_instance_v2; image_id = "«a¦b»"  ->  empties or overwrites it as image_id changes
            openstack_compute_instance_v2; image_id = var.x; name = "«a¦b»"  ->  pass
            vultr_bare_metal_server; os_id = «1¦2»  ->  empties or overwrites it as os_id changes
            vultr_bare_metal_server; app_id = «1¦2»  ->  empties or overwrites it as app_id changes
            vultr_bare_metal_server; os_id = 1; label = "«a¦b»"  ->  pass""", self.loss)

    def test_a_restore_counts_as_it_is_ordered_but_not_as_the_order_is_removed(self):
        self.agree("""
            google_sql_database_instance; «¦restore_backup_context { backup_run_id = 1 }»
                ->  empties or overwrites it as restore_backup_context changes
            google_sql_database_instance; «restore_backup_context { backup_run_id = 1 }¦»  ->  pass
            google_sql_database_instance; backupdr_backup = "«a¦b»"  ->  empties or overwrites it as backupdr_backup changes
            google_sql_database_instance; «backupdr_backup = "a"¦»  ->  pass
            google_vertex_ai_rag_engine_config; rag_managed_db_config {; «basic¦unprovisioned» {}; }
                ->  empties or overwrites it as rag_managed_db_config.unprovisioned changes
            google_vertex_ai_rag_engine_config; rag_managed_db_config {; «unprovisioned¦basic» {}; }  ->  pass""", self.loss)

    def test_where_only_one_value_harms_only_that_known_value_counts(self):
        self.agree("""
            azurerm_resource_group_template_deployment; deployment_mode = "«Incremental¦Complete»"
                ->  empties or overwrites it as deployment_mode changes
            azurerm_resource_group_template_deployment; deployment_mode = "«Complete¦Incremental»"  ->  pass
            aws_db_instance; backup_retention_period = «7¦var.week»  ->  pass
            aws_db_instance; backup_retention_period = «var.x¦0»
                ->  deletes its backups as backup_retention_period may change""", self.loss)

    def test_backups_go_as_they_are_turned_off_and_nothing_does_as_they_are_turned_on(self):
        self.agree("""
            aws_db_instance; backup_retention_period = «7¦0»  ->  deletes its backups as backup_retention_period changes
            aws_db_instance; backup_retention_period = «0¦7»  ->  pass
            aws_db_instance; «backup_retention_period = 7¦»  ->  pass
            aws_dynamodb_table; point_in_time_recovery { enabled = «true¦false» }
                ->  deletes its backups as point_in_time_recovery.enabled changes
            aws_dynamodb_table; point_in_time_recovery { enabled = «false¦true» }  ->  pass
            aws_dynamodb_table; «¦point_in_time_recovery { enabled = false }»  ->  pass
            aws_lightsail_database; «¦backup_retention_enabled = false»
                ->  deletes its backups as backup_retention_enabled changes
            aws_lightsail_database; «backup_retention_enabled = false¦»  ->  pass
            google_redis_instance; persistence_config { persistence_mode = "«RDB¦DISABLED»" }
                ->  deletes its backups as persistence_config.persistence_mode changes
            google_redis_instance; persistence_config { persistence_mode = "«DISABLED¦RDB»" }  ->  pass
            google_firestore_database; «point_in_time_recovery_enablement = "POINT_IN_TIME_RECOVERY_ENABLED"¦»
                ->  deletes its backups as point_in_time_recovery_enablement changes
            google_firestore_database; «¦point_in_time_recovery_enablement = "POINT_IN_TIME_RECOVERY_ENABLED"»  ->  pass
            hcloud_server; «backups = true¦»  ->  deletes its backups as backups changes
            hcloud_server; «¦backups = true»  ->  pass""", self.loss)

    def test_a_dynamic_block_with_an_unknown_input_is_not_removed(self):
        self.agree("""
            aws_dynamodb_table; «point_in_time_recovery { enabled = true }¦dynamic "point_in_time_recovery" {;
                for_each = var.x; content { enabled = true }; }»  ->  pass
            google_redis_instance; «persistence_config { persistence_mode = "RDB" }¦dynamic "persistence_config" {;
                for_each = var.x; content { persistence_mode = "RDB" }; }»  ->  pass
            aws_dynamodb_table; «point_in_time_recovery { enabled = true }¦dynamic "point_in_time_recovery" {;
                for_each = [1]; content { enabled = false }; }»
                ->  deletes its backups as point_in_time_recovery.enabled changes
            aws_dynamodb_table; dynamic "point_in_time_recovery" {; for_each = var.x; content { enabled = true }; };
                tags = { a = "«a¦b»" }  ->  pass
            aws_dynamodb_table; «dynamic "point_in_time_recovery" {; for_each = var.x; content { enabled = false };
                }¦point_in_time_recovery { enabled = false }»  ->  pass
            google_vertex_ai_rag_engine_config; «rag_managed_db_config {; basic {}; }¦dynamic "rag_managed_db_config" {;
                for_each = var.x; content {; basic {}; }; }»  ->  pass""", self.loss)

    def test_but_a_harmful_unknown_or_missing_value_in_its_content_counts(self):
        self.agree("""
            aws_dynamodb_table; «point_in_time_recovery { enabled = true }¦dynamic "point_in_time_recovery" {;
                for_each = var.x; content { enabled = false }; }»
                ->  deletes its backups as point_in_time_recovery.enabled may change
            google_redis_instance; «persistence_config { persistence_mode = "RDB" }¦dynamic "persistence_config" {;
                for_each = var.x; content { persistence_mode = "DISABLED" }; }»
                ->  deletes its backups as persistence_config.persistence_mode may change
            aws_dynamodb_table; «point_in_time_recovery { enabled = true }¦dynamic "point_in_time_recovery" {;
                for_each = var.x; content { enabled = point_in_time_recovery.value }; }»
                ->  deletes its backups as point_in_time_recovery.enabled may change
            aws_dynamodb_table; «point_in_time_recovery { enabled = true }¦dynamic "point_in_time_recovery" {;
                for_each = var.x; content { enabled = null }; }»
                ->  deletes its backups as point_in_time_recovery.enabled may change
            google_redis_instance; «persistence_config { persistence_mode = "RDB" }¦dynamic "persistence_config" {;
                for_each = var.x; content { rdb_snapshot_period = "ONE_HOUR" }; }»
                ->  deletes its backups as persistence_config.persistence_mode may change
            google_vertex_ai_rag_engine_config; «rag_managed_db_config {; basic {}; }¦dynamic "rag_managed_db_config" {;
                for_each = var.x; content {; unprovisioned {}; }; }»
                ->  empties or overwrites it as rag_managed_db_config.unprovisioned may change
            google_redis_instance; dynamic "persistence_config" {; for_each = «var.x¦toset(var.x)»;
                content { persistence_mode = "DISABLED" }; }  ->  pass""", self.loss)

    def test_it_does_not_hide_that_another_edit_may_replace_the_object(self):
        found = self.answer(block('variable "x"') + block(
            "aws_db_instance.a", "backup_retention_period = «7¦0»", 'kms_key_id = «"a"¦var.x»'))
        self.assertEqual({"destructive-update", "possible-loss"}, {each["kind"] for each in found["not_compared"]})

    def test_a_real_plan_does_not_clear_it(self):
        for days, told in ((0, "deletes its backups as backup_retention_period changes"), (14, "pass")):
            self.plan([planned("aws_db_instance.a", "update", {"backup_retention_period": 7}, {"backup_retention_period": days})])
            self.assertEqual(told, self.loss_in(json.loads(self.run_main("review", "-plan=p", "-json").out)))

    def test_a_team_says_so_of_its_own_types(self):
        rows = {".minigraph.hcl": 'types = "acme_store | data | updates days image | wipes image days=0:backups"'}
        self.agree("""
            acme_store; image = "«a¦b»"  ->  empties or overwrites it as image changes
            acme_store; days = «7¦0»  ->  deletes its backups as days changes
            acme_store; days = «7¦1»  ->  pass""", lambda row: self.loss(row, rows))


class TheReport(Updates):

    def test_advises_alter_table_only_for_a_column(self):
        for kind, part, is_advised in (("snowflake_table", 'column { name = "a" }', True),
                                       ("google_bigtable_table", 'column_family { family = "a" }', False)):
            self.assertEqual(is_advised, "ALTER TABLE" in " ".join(self.compared(block(f"{kind}.a", f"«{part}¦»")).out.split()))

    def test_says_that_a_plan_hides_the_loss_and_does_not_advise_to_trust_one(self):
        self.root(block("aws_db_instance.a", "backup_retention_period = 0"))
        self.plan([planned("aws_db_instance.a", "update", {"backup_retention_period": 7}, {"backup_retention_period": 0})])
        for form in ([], ["-format=markdown"]):
            told = " ".join(self.told("review", "-plan=p", "-fail-on=risk", *form).split())
            self.assertIn("a real plan shows only an update", told)
            self.assertIn("Accept the update only if you do not need what it deletes", told)
            self.assertNotIn("a real plan loses nothing", told)


class AKnownDeletion(Committed):
    STACK = ROOT_MODULE + block('variable "x"') + block("aws_db_instance.a", "backup_retention_period = 7", 'kms_key_id = "a"')

    def setUp(self):
        super().setUp()
        self.commit({"main.tf": self.STACK})

    def reports(self, stack):
        self.files({"main.tf": stack.replace("= 7", "= 0")})
        return "".join(self.run_main("review", "-since=HEAD", "-all", *form).out
                       for form in ([], ["-format=markdown"], ["-format=sarif"]))

    def test_destroys_no_resource_and_is_called_neither_unknown_nor_unchecked(self):
        told = self.reports(self.STACK)
        self.assertIn("| 0 | 1 | 0 | 🟡 |\n\n| destructive update | where | at stake |", told)
        self.assertNotRegex(told, "(?i)not known|not checked|partly checked")

    def test_nor_once_it_is_accepted(self):
        comment = re.search("# minigraph:ignore.*", self.reports(self.STACK))[0].replace("REASON", "we keep none")
        told = self.reports(self.STACK.replace("resource", f"{comment}\nresource"))
        self.assertIn("This change passes", told)
        self.assertNotRegex(told, "(?i)not known|not checked|partly checked")

    def test_a_doubt_beside_it_is_still_told_as_one(self):
        call = block('module "m"', 'source = "acme/x/aws"', 'name = "a"')
        self.commit({"main.tf": self.STACK + call})
        told = self.reports(self.STACK + call.replace('"a"', '"b"'))
        for words in ("Incomplete: 1 part is not checked", "| not known |", "| destructive update |", "partly checked"):
            self.assertIn(words, told)

    def test_a_block_that_disables_its_rule_gets_a_note_where_it_could_have_mattered(self):
        setting = {".minigraph.hcl": '\nrule "destructive-update" { enabled = false }'}
        note = '.minigraph.hcl:2 is not used, because "destructive-update" cannot be disabled'
        self.files(setting)
        self.assertIn(note, unwrapped(self.done("review", "-since=HEAD", "-fail-on=risk")))
        self.assertNotIn("Merge it first", unwrapped(self.reports(self.STACK)))
        self.commit({"main.tf": self.STACK, **setting})
        self.assertIn(note, unwrapped(self.done("review")))
        self.assertNotIn(note, unwrapped(self.done("review", "-since=HEAD")))
        self.assertRegex(unwrapped(self.reports(self.STACK)), f"may lose data.*{note}")

    def test_keeps_its_json_and_still_fails_strict(self):
        status, found = self.reviewed({"main.tf": self.STACK.replace("= 7", "= 0")}, "-strict")
        self.assertEqual((3, "risk", False), (status, found["verdict"], found["complete"]))


class AColumnOfSnowflake(Specs):

    def table(self, *lines):
        text = block('variable "x"') + block("snowflake_table.a", 'column { name = "ID" }', *lines)
        found = self.answer({"main.tf": text, **lock("snowflake", "2.20.0")})
        return " ".join([found["verdict"], *(each["reason"] for each in found["not_compared"] if "drop" in each["reason"])])

    def test_a_column_of_a_snowflake_table_goes_with_its_name(self):
        dynamic = 'dynamic "column" {\nfor_each = %s\ncontent { name = column.value }\n}'
        for lines, verdict in (
                ('«column { name = "A" }¦»', 'risk The update in place drops column "A", which loses data.'),
                ('column { name = "«A¦B»" }', 'risk The update in place drops column "A", which loses data.'),
                (dynamic % '["A"«, "B"¦»]', 'risk The update in place drops column "B", which loses data.'),
                (dynamic % "«var.x¦slice(var.x, 0, 1)»", "risk The update in place may drop a column, which loses data."),
                ('column { name = «"A"¦var.x» }', "risk The update in place may drop a column, which loses data."),
                ('«¦column { name = "A" }»', "pass"),
                ('column {\nname = var.x\ncomment = "«a¦b»"\n}', "pass"),
                (dynamic % "var.x" + '\ncomment = "«a¦b»"', "pass")):
            self.assertEqual(verdict, self.table(lines), lines)

    def test_a_real_plan_shows_that_only_as_an_update(self):
        columns = [{"column": [{"name": name} for name in names]} for names in ("AB", "B")]
        self.plan([planned("snowflake_table.a", "update", *columns)])
        ran = self.run_main("review", "-plan=p", "-fail-on=risk")
        self.assertEqual((3, True), (ran.status, 'drops column "A"' in " ".join(ran.out.split())))

    def test_another_schema_or_database_replaces_the_table_unless_an_experiment_is_on(self):
        for name in ("schema", "database"):
            self.assertEqual("risk", self.table(f'{name} = "«A¦B»"'))


def database(*lines):
    return block("aws_db_instance.a", 'engine = "postgres"', *lines)


def backend(heading, *lines):
    return block("terraform", block(heading, *lines))


def missing(*lines):
    return block('module "m"', 'source = "example/store/aws"', *lines)


def unit(name):
    return {"mod/main.tf": block('variable "name"') + database("db_name = var.name"),
            "live/terragrunt.hcl": block("terraform", 'source = "../mod"') + f"inputs = {{ name = {name} }}\n"}


class WhatAMissingModuleGets(Edited):

    def test_an_empty_or_null_entry_counts_as_any_other(self):
        for line in ("dbs = { a = {}«, b = {}¦» }", "dbs = { a = null«, b = null¦» }", "«¦dbs = {}»"):
            self.assertIn("its input dbs", self.left_out(missing(line)), line)

    def test_it_may_read_any_data_file_of_its_stack(self):
        self.assertIn("may read data/a.yaml", self.left_out(
            {"main.tf": missing('config_dir = "data"'), "data/a.yaml": "«a: 1¦»"}))

    def test_the_region_of_its_provider_counts_but_other_settings_do_not(self):
        self.assertIn("provider configuration", self.left_out(missing() + block('provider "aws"', 'region = "us-«east¦west»-1"')))
        self.assertEqual("", self.left_out(missing() + block('provider "aws"', "max_retries = «1¦2»")))

    def test_only_the_providers_that_it_is_handed_count(self):
        call = missing("providers = { aws = aws.b }")
        for default, other, expected in (("«a¦b»", "c", False), ("a", "«b¦c»", True)):
            providers = block('provider "aws"', f'region = "{default}"')
            providers += block('provider "aws"', 'alias = "b"', f'region = "{other}"')
            self.assertEqual(expected, "provider" in self.left_out(call + providers))

    def test_a_tag_may_get_its_name_without_a_reference(self):
        self.assertEqual("", self.rules(missing('name = "shop"') + block(
            "aws_sns_topic.t", 'tags = { Env = «module.m.name¦"shop"» }')))

    def test_nobody_knows_whether_an_object_that_moves_into_it_finds_a_block(self):
        self.assertIn("aws_db_instance.a: It is moved into a module", self.left_out(
            f'«{database()}¦{missing()}{moved("aws_db_instance.a", "module.m.aws_db_instance.typo")}»'))


class AnotherState(Edited):

    def test_it_is_named_wherever_its_name_is_written(self):
        for texts in (
                {"main.tf": backend('backend "s3"', 'bucket = "b"') + database(), "backend.hcl": 'key = "«a¦b»"'},
                backend('backend "s3"', 'bucket = "b"', "key = local.key") + block("locals", 'key = "«a¦b»"') + database(),
                backend('backend "s3"', 'bucket = "b"', 'key = "k"', 'workspace_key_prefix = "«a¦b»"') + database(),
                backend("cloud", 'organization = "o"', block("workspaces", 'tags = ["«a¦b»"]')) + database()):
            self.assertIn("The backend of the stack changes", self.left_out(texts), texts)

    def test_another_lock_is_not_another_state(self):
        self.assertEqual("", self.left_out(
            backend('backend "s3"', 'bucket = "b"', 'key = "k"', "«¦use_lockfile = true»") + database()))

    def test_a_new_directory_surely_continues_an_old_one_only_if_the_files_give_both_the_same_state(self):
        text = backend('backend "s3"', 'bucket = "b"') + database('db_name = "NAME"')
        for old, new, expected in (('key = "a"', 'key = "a"', "replace a"), ('key = "a"', 'key = "b"', "create a, delete a"),
                                   ("", "", "replace? a")):
            self.assertEqual(expected, ", ".join(sorted(self.forecast({
                "other/main.tf": backend('backend "local"'), "prod/main.tf": f"«{text}¦»",
                "qa/main.tf": f"«¦{text.replace('NAME', 'other')}»",
                "prod/backend.hcl": f"«{old}¦»", "qa/backend.hcl": f"«¦{new}»"}).split(", "))))


class ValuesFromElsewhere(Edited):

    def test_a_file_that_only_terragrunt_can_read_is_named(self):
        self.assertIn("may read live/s.yaml", self.left_out(
            {**unit('yamldecode(sops_decrypt_file("s.yaml")).name'), "live/s.yaml": "«1¦2»"}))

    def decrypted(self, name, lines, file="s.yaml"):
        """Return what an edit of a file from sops does. A value in <> is encrypted."""
        text = re.sub(r"<(\w+)>", r"ENC[AES256_GCM,data:\1,iv:a,tag:b,type:str]", lines)
        decode = "jsondecode" if file.endswith(".json") else "yamldecode"
        texts = {**unit(f'{decode}(sops_decrypt_file("{file}")).{name}'), f"live/{file}": text}
        return self.answer(texts)["verdict"], self.forecast(texts)

    def test_a_value_from_sops_changes_only_with_its_own_encrypted_text(self):
        for edit in ("«¦b: <new>\n»", "b: «<old>¦<new>»\n", "«b: <old>\n¦»"):
            self.assertEqual(("pass", ""), self.decrypted("a", f"a: <x>\n{edit}sops:\n  mac: «<m>¦<n>»\n"), edit)
        self.assertEqual(("pass", ""), self.decrypted("a.b", '{"a": {"b": "<x>"«¦, "c": "<y>"»}, "sops": {}}', "s.json"))
        self.assertEqual(("risk", "replace? a"), self.decrypted("a", "a: «<x>¦<y>»\nsops:\n  mac: <m>\n"))

    def test_a_value_that_sops_leaves_plain_is_known(self):
        self.assertEqual(("fail", "replace a"), self.decrypted("a", "a: «x¦y»\nsops:\n  mac: <m>\n"))

    def test_a_file_that_sops_encrypts_as_a_whole_may_change_any_value(self):
        self.assertEqual("risk", self.decrypted("a", '{"data": "«<x>¦<y>»", "sops": {}}', "s.enc")[0])

    def test_another_variable_of_the_environment_is_named(self):
        self.assertIn("$NEW_NAME", self.left_out(unit('get_env("«OLD¦NEW»_NAME", "x")')))

    def test_the_script_of_an_external_data_source_is_named(self):
        self.assertIn("may read name.sh", self.left_out({
            "main.tf": block("data.external.k", 'program = ["sh", "name.sh"]') + database("db_name = data.external.k.result.n"),
            "name.sh": "«a¦b»"}))

    def test_a_stack_that_reads_a_changed_output_is_named(self):
        reader = block("data.terraform_remote_state.a", 'backend = "s3"', 'config = { bucket = "b", key = "k" }')
        for output, expected in (('value = "«x¦y»"', "data-loss"), ('value = "x"\n«¦description = "A name"»', "")):
            self.assertEqual(expected, self.rules({
                "a/main.tf": backend('backend "s3"', 'bucket = "b"', 'key = "k"') + block('output "n"', output),
                "b/main.tf": reader + database("db_name = data.terraform_remote_state.a.outputs.n")}))

    def test_another_alias_of_a_provider_may_be_another_account(self):
        self.assertEqual("replace? a", self.forecast(
            database("«¦provider = aws.b»") + block('provider "aws"', 'alias = "b"', 'profile = "b"')))

    def test_a_list_that_becomes_a_set_has_other_keys(self):
        self.assertIn("delete?", self.forecast(
            block('variable "v"', "type = «list¦set»(string)") + database("for_each = { for k, v in var.v : k => v }")))

    def test_a_type_without_a_row_may_mind_an_empty_entry(self):
        self.assertEqual("update? a", self.forecast(block("other_database.a", "x = { a = {}«, b = {}¦» }")))


class WhichFileOfVariablesIsUsed(Edited):

    def setUp(self):
        super().setUp()
        self.stack = {"main.tf": block('variable "name"') + database("db_name = var.name")}

    def test_a_first_such_file_may_belong_to_another_environment(self):
        self.assertEqual("replace? a", self.forecast(
            {**self.stack, "terraform.tfvars": 'name = "prod"', "staging.tfvars": '«¦name = "staging"»'}))

    def test_a_first_such_file_does_not_hide_what_happens_without_it(self):
        self.assertIn("data-loss", self.rules({
            "main.tf": block('variable "size"', "default = 1") + database('db_name = "«a¦b»"'), "dev.tfvars": "«¦size = 2»"}))

    def test_a_file_that_goes_while_another_comes_may_only_have_moved(self):
        self.assertIn("only if both use the same state", self.left_out(
            {**self.stack, "prod.tfvars": '«name = "prod"¦»', "env/live.tfvars": '«¦name = "prod"»'}))


class AsTheRealPlanHasIt(Edited):

    def test_a_moved_block_whose_source_is_still_declared_stops_the_plan(self):
        for old, new, count, expected in (("a", "b", "", True), ("a", "b", "count = 1", True), ("a", "b[0]", "", True),
                                          ("a", "a[0]", "count = 1", False), ("a[0]", "a", "", False), ("c", "b", "", False)):
            text = block("terraform_data.a", count) + f'«¦{moved(f"terraform_data.{old}", f"terraform_data.{new}")}»'
            self.assertEqual(expected, "still-declared" in self.rules(text), (old, new))

    def test_an_object_may_follow_its_module_into_an_instance(self):
        self.assertEqual("", self.rules({"m/main.tf": block("terraform_data.a"), "main.tf": block(
            'module "m"', 'source = "./m"', "«¦count = 1»")
            + "«¦" + moved("module.m.terraform_data.a", "module.m[0].terraform_data.a") + "»"}))

    def test_a_module_without_instances_declares_nothing(self):
        self.assertEqual("", self.rules({
            "m/main.tf": block("terraform_data.a") + f'«¦{moved("terraform_data.a", "terraform_data.b")}»',
            "main.tf": block('module "m"', 'source = "./m"', "count = 0")}))

    def test_the_default_namespace_may_be_written_out(self):
        self.assertEqual("", self.forecast(block("kubernetes_secret.a", block("metadata", '«¦namespace = "default"»'))))

    def test_the_random_types_tell_an_empty_text_from_none(self):
        self.assertEqual("replace a", self.forecast(block("random_id.a", "byte_length = 2", '«¦prefix = ""»')))

    def test_two_names_of_one_argument_are_the_same_argument(self):
        self.assertEqual("", self.forecast(block("random_password.a", "length = 8", "«number¦numeric» = false")))
        self.assertEqual("", self.forecast(block(
            "random_password.a", "number = «true¦false»", block("lifecycle", "ignore_changes = [number]"))))

    def test_the_new_id_of_terraform_data_is_not_null(self):
        self.assertEqual("replace a", self.forecast(block("terraform_data.a", "triggers_replace = «1¦2»") + block(
            "terraform_data.b", "triggers_replace = terraform_data.a.id != null")))

    def test_a_value_that_names_itself_gets_an_answer(self):
        self.assertIn("delete?", self.forecast(database("for_each = «{ a = 1 }¦each.value.names»")))


class ASecretStaysOutOfTheAnswer(Edited):

    def test_however_it_reaches_an_argument(self):
        secret = "hunter«2¦3»"
        for texts in (
                block('variable "password"', f'default = "{secret}"') + block("aws_instance.a", 'user_data = "${var.password}!"'),
                block('variable "token"', 'default = "hunter2"') + block("aws_instance.a", 'user_data = "${var.token} «1¦2»"'),
                block("terraform_data.a", f'for_each = {{ DB_PASSWORD = "{secret}" }}', "input = each.value"),
                {"main.tf": block("helm_release.a", 'values = [file("a.yaml")]'), "a.yaml": f"db:\n  password: {secret}"},
                block("terraform_data.a", f"input = \"'password': 'two {secret}'\""),
                block("kubernetes_secret.a", f'data = {{ x = "{secret}" }}')):
            printed = self.compared(texts).out
            self.assertIn("  ~ ", printed)
            self.assertNotIn("hunter", printed)
