"""What the table says of the data platforms."""
from native import block
from tables import Specs


class Platform(Specs):

    source = version = ""

    def report(self, row, source="", version=""):
        """Return the answer to the edit "TYPE; LINE; LINE". A type without lines is deleted, as is one after a "-"."""
        kind, *lines = row.removeprefix("- ").split("; ")
        resource = block(f"{kind}.a", *lines)
        needs = f'{kind.partition("_")[0]} = {{ source = "{source or self.source}", version = "{version or self.version}" }}'
        text = resource if lines and not row.startswith("- ") else f"«{resource}¦»"
        return self.answer({"main.tf": block("terraform", block("required_providers", needs)) + text})

    def verdicts(self, table, **more):
        self.agree(table, lambda row: self.report(row, **more)["verdict"])


class Aiven(Platform):

    source, version = "aiven/aiven", "4.61.0"

    def test_a_store_that_is_deleted_or_replaced_is_lost(self):
        self.verdicts("""
            aiven_pg_database  ->  fail
            aiven_project  ->  fail
            aiven_static_ip  ->  fail
            aiven_pg; service_name = "«a¦b»"  ->  fail
            aiven_pg; pg_user_config { admin_username = "«a¦b»" }  ->  fail
            aiven_pg_database; lc_collate = "«C¦de_DE.UTF-8»"  ->  fail
            aiven_kafka_topic; topic_name = "«a¦b»"  ->  fail""")

    def test_routine_edits_pass(self):
        self.verdicts("""
            aiven_pg; plan = "business-«4¦8»"  ->  pass
            aiven_kafka_topic; partitions = «3¦6»  ->  pass
            aiven_kafka_acl  ->  pass
            aiven_pg_user; username = "«a¦b»"  ->  pass""")

    def test_an_option_that_goes_is_no_sure_loss(self):
        self.verdicts("""
            aiven_pg; pg_user_config {; «admin_username = "a"¦»; }  ->  risk
            aiven_pg; «pg_user_config { service_to_fork_from = "a" }¦»  ->  risk
            aiven_pg; pg_user_config {; «¦service_to_fork_from = "a"»; }  ->  fail""")
        for name in ("clickhouse", "dragonfly", "grafana", "mysql", "opensearch", "valkey"):
            fork = '«service_to_fork_from = "a"¦»'
            self.verdicts(f"aiven_{name}; {name}_user_config {{; {fork}; }}  ->  risk")

    def test_a_type_without_a_label_may_only_be_updated(self):
        self.verdicts("""
            aiven_flink; plan = "business-«4¦8»"  ->  pass
            aiven_flink  ->  risk""")

    def test_the_backups_go_with_persistence(self):
        self.verdicts("""
            aiven_valkey; valkey_user_config { valkey_persistence = "«rdb¦off»" }  ->  risk
            aiven_valkey; valkey_user_config { valkey_persistence = "«off¦rdb»" }  ->  pass
            aiven_dragonfly; dragonfly_user_config { dragonfly_persistence = "«dfs¦off»" }  ->  risk""")
        self.verdicts('aiven_redis; redis_user_config { redis_persistence = "«rdb¦off»" }  ->  risk', version="4.30.0")

    def test_a_migration_may_overwrite_what_a_service_has(self):
        for name in ("dragonfly", "mysql", "redis", "valkey"):
            config = f"aiven_{name}; {name}_user_config {{"
            self.verdicts(f"""
                {config}; «¦migration {{ host = "a" }}»; }}  ->  risk
                {config}; «migration {{ host = "a" }}¦»; }}  ->  pass""")
        for name in ("azure", "gcs", "s3"):
            config, migration = "aiven_opensearch; opensearch_user_config {", f"{name}_migration"
            self.verdicts(f"""
                {config}; «¦{migration} {{ indices = "*" }}»; }}  ->  risk
                {config}; «{migration} {{ indices = "*" }}¦»; }}  ->  pass""")

    def test_another_number_of_databases_may_drop_some(self):
        for name in ("redis", "valkey"):
            number = f"{name}_number_of_databases = «16¦2»"
            self.verdicts(f"aiven_{name}; {name}_user_config {{ {number} }}  ->  risk")

    def test_the_rules_hold_for_no_older_major_version(self):
        self.verdicts('aiven_pg; plan = "business-«4¦8»"  ->  risk', version="3.13.0")

    def test_another_publisher_shares_only_the_losses(self):
        self.verdicts("""
            aiven_pg; plan = "business-«4¦8»"  ->  risk
            aiven_kafka_acl  ->  risk
            aiven_pg_database  ->  fail""", source="acme/aiven")


class Confluent(Platform):

    source, version = "confluentinc/confluent", "2.83.0"

    def test_a_store_that_is_deleted_or_replaced_is_lost(self):
        self.verdicts("""
            confluent_environment  ->  fail
            confluent_kafka_mirror_topic  ->  fail
            confluent_schema_registry_dek  ->  fail
            confluent_kafka_cluster; region = "«a¦b»"  ->  fail
            confluent_kafka_topic; topic_name = "«a¦b»"  ->  fail
            confluent_kafka_topic; kafka_cluster { id = "lkc-«1¦2»" }  ->  fail""")

    def test_routine_edits_pass(self):
        self.verdicts("""
            confluent_kafka_cluster; dedicated { cku = «2¦3» }  ->  pass
            confluent_environment; display_name = "«a¦b»"  ->  pass
            confluent_schema; schema = "«a¦b»"  ->  pass
            confluent_api_key  ->  pass""")

    def test_a_materialized_table_loses_its_state_when_it_evolves(self):
        column = 'columns {; columns_physical { column_physical_name = "a" }; }'
        self.verdicts(f"""
            confluent_flink_materialized_table; query = "SELECT «a¦b» FROM c"  ->  risk
            confluent_flink_materialized_table; «{column}¦»  ->  risk
            confluent_flink_materialized_table; stopped = «false¦true»  ->  pass""")

    def test_a_topic_may_gain_partitions_but_not_lose_any(self):
        for version in ("2.83.0", "~> 2.0", ">= 1.0"):
            self.verdicts("""
                confluent_kafka_topic; partitions_count = «6¦12»  ->  pass
                confluent_kafka_topic; partitions_count = «6¦3»  ->  fail
                confluent_kafka_topic; «¦partitions_count = 3»  ->  risk""", version=version)

    def test_fewer_partitions_are_a_sure_loss_only_where_they_force(self):
        for version, verdict in (("1.26.0", "risk"), ("1.76.0", "risk"), ("1.77.0", "fail")):
            self.verdicts(f"""
                confluent_kafka_topic; partitions_count = «6¦12»  ->  pass
                confluent_kafka_topic; partitions_count = «6¦3»  ->  {verdict}""", version=version)

    def test_an_early_release_replaces_a_topic_that_gains_some(self):
        self.verdicts("confluent_kafka_topic; partitions_count = «6¦12»  ->  fail", version="1.25.0")
        self.verdicts("""
            confluent_kafka_topic; partitions_count = «6¦12»  ->  risk
            confluent_kafka_topic; partitions_count = «6¦3»  ->  risk""", version="~> 1.0")

    def test_another_publisher_shares_only_the_losses(self):
        self.verdicts("""
            confluent_kafka_topic; partitions_count = «6¦12»  ->  risk
            confluent_api_key  ->  risk
            confluent_kafka_topic  ->  fail""", source="acme/confluent")


class Databricks(Platform):

    source, version = "databricks/databricks", "1.128.0"

    def test_what_only_computes_or_grants_may_change_or_go(self):
        self.verdicts("""
            databricks_cluster; num_workers = «2¦4»  ->  pass
            databricks_sql_endpoint; cluster_size = "«Small¦Large»"  ->  pass
            databricks_grants  ->  pass""")

    def test_a_resize_is_an_update_for_what_refers_to_it(self):
        def used(row):
            job = f'}}; resource "databricks_job" "a" {{; name = {row.partition(";")[0]}.a.id'
            return self.report(f"{row}; {job}")["verdict"]

        self.agree("""
            databricks_cluster; num_workers = «2¦4»; node_type_id = "«a¦b»"  ->  pass
            databricks_cluster; autoscale { max_workers = «2¦4» }  ->  pass
            databricks_cluster; driver_node_type_id = "«a¦b»"  ->  pass
            databricks_cluster; idempotency_token = "«a¦b»"  ->  risk
            databricks_sql_endpoint; cluster_size = "«Small¦Large»"  ->  pass
            databricks_sql_endpoint; min_num_clusters = «1¦2»; max_num_clusters = «2¦4»  ->  pass
            """, used)

    def test_a_store_is_lost_and_any_edit_may_replace_it(self):
        for kind in ("catalog", "metastore", "mws_workspaces", "pipeline", "schema"):
            self.verdicts(f"""
                databricks_{kind}  ->  fail
                databricks_{kind}; storage = "«a¦b»"  ->  risk""")

    def test_some_types_hold_data_only_with_some_arguments(self):
        self.verdicts("""
            databricks_directory  ->  pass
            - databricks_directory; delete_recursive = true  ->  fail
            databricks_directory; path = "«a¦b»"; delete_recursive = true  ->  risk
            databricks_user  ->  pass
            - databricks_user; force_delete_home_dir = true  ->  fail
            - databricks_secret; string_value = "a"  ->  pass
            - databricks_secret; string_value = "a"; lifecycle { ignore_changes = [string_value] }  ->  fail""")

    def test_a_view_and_an_external_volume_store_nothing(self):
        self.verdicts("""
            - databricks_sql_table; table_type = "VIEW"  ->  pass
            - databricks_sql_table; table_type = "MANAGED"  ->  fail
            databricks_sql_table; table_type = "«MANAGED¦VIEW»"  ->  risk
            - databricks_volume; volume_type = "EXTERNAL"  ->  pass
            databricks_volume; volume_type = "EXTERNAL"; name = "«a¦b»"  ->  pass
            - databricks_volume; volume_type = "MANAGED"  ->  fail
            databricks_volume; volume_type = "«MANAGED¦EXTERNAL»"  ->  risk""")

    def test_a_column_that_goes_is_named(self):
        found = self.report('databricks_sql_table; column { name = "a" }; «column { name = "b" }¦»')
        self.assertIn('drops column "b"', " ".join(each["reason"] for each in found["not_compared"]))

    def test_the_value_of_a_secret_is_not_shown(self):
        for row in ("databricks_secret; string_value", "databricks_secret_uc; value"):
            self.assertNotIn("walnut", str(self.report(f'{row} = "walnut«1¦2»"')))

    def test_a_type_without_a_label_stays_a_risk(self):
        self.verdicts("""
            databricks_online_table  ->  risk
            databricks_secret_scope  ->  risk""")

    def test_another_publisher_shares_only_the_losses(self):
        self.verdicts("""
            databricks_cluster; num_workers = «2¦4»  ->  risk
            databricks_pipeline  ->  fail""", source="acme/databricks")


class AProviderThatMovesIsNoticed(Specs):

    SETTINGS = (("databricks", "workspace_id", "databricks_mlflow_experiment"),
                ("databricks", "azure_workspace_resource_id", "databricks_pipeline"),
                ("confluent", "kafka_id", "confluent_kafka_topic"), ("confluent", "schema_registry_id", "confluent_schema"))

    def verdicts(self, line):
        sources = {"databricks": "databricks/databricks", "confluent": "confluentinc/confluent"}
        needs = block("required_providers", *(f'{name} = {{ source = "{sources[name]}" }}' for name in sources))
        return {self.answer({"main.tf": block("terraform", needs)
                             + block(f'provider "{name}"', line.replace("SETTING", setting)) + block(f"{kind}.a")})["verdict"]
                for name, setting, kind in self.SETTINGS}

    def test_another_workspace_or_cluster_is_a_risk(self):
        self.assertEqual({"risk"}, self.verdicts('SETTING = "«1¦2»"'))

    def test_a_block_that_only_gains_or_loses_such_a_setting_passes(self):
        for line in ('«¦SETTING = "1"»', '«SETTING = "1"¦»', 'SETTING = "«¦1»"'):
            self.assertEqual({"pass"}, self.verdicts(line))
