"""Updates in place that delete data, which a real plan shows as harmless."""
import json
import re

from native import ROOT_MODULE, Committed, block, lock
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
