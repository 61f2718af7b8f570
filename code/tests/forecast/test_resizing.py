"""A usual resize of something that holds data is an update, and the edit that replaces it is not.

The results are those of the custom diffs that corrections.txt names.
"""
from itertools import product

import main
from native import block, lock
from tables import Specs


class Resizes(Specs):

    def edited(self, text):
        """Return the forecast for "TYPE RELEASE: LINE; LINE". Without a release, none is locked."""
        head, _, lines = text.partition(": ")
        kind, _, release = head.partition(" ")
        locked = lock(kind.partition("_")[0], release) if release else {}
        return self.forecast({"main.tf": block(f"{kind}.a", *lines.split("; ")), **locked})


class AResizeIsAnUpdateOnlyWhereTheProviderAllowsIt(Resizes):

    def test_an_azure_database_may_grow_within_its_family(self):
        self.agree("""
            azurerm_mssql_database: sku_name = "«S0¦GP_Gen5_2»"  ->  update a
            azurerm_mssql_database: sku_name = "«GP_Gen5_2¦HS_Gen5_2»"  ->  update a
            azurerm_mssql_database: sku_name = "HS_Gen5_«4¦2»"  ->  update a
            azurerm_mssql_database: sku_name = "«HS¦GP»_Gen5_2"  ->  replace? a
            azurerm_postgresql_server 4.40.0: sku_name = "«GP_Gen5_2¦MO_Gen5_4»"  ->  update a
            azurerm_postgresql_server 4.40.0: sku_name = "B_Gen5_«1¦2»"  ->  update a
            azurerm_postgresql_server 4.40.0: sku_name = "«B¦GP»_Gen5_2"  ->  replace? a""", self.edited)

    def test_an_azure_service_may_go_to_a_higher_tier(self):
        self.agree("""
            azurerm_redis_cache: sku_name = "«Basic¦Premium»"  ->  update a
            azurerm_redis_cache: sku_name = "«Standard¦Basic»"  ->  replace? a
            azurerm_search_service 4.49.0: sku = "«basic¦standard2»"  ->  update a
            azurerm_search_service 4.49.0: sku = "«free¦basic»"  ->  replace? a
            azurerm_search_service 4.49.0: sku = "«standard2¦standard»"  ->  replace? a
            azurerm_app_configuration: sku = "«free¦standard»"  ->  update a
            azurerm_app_configuration: sku = "«standard¦developer»"  ->  replace? a
            azurerm_databricks_workspace: sku = "«standard¦premium»"  ->  update a
            azurerm_databricks_workspace: sku = "«standard¦trial»"  ->  replace? a
            azurerm_storage_account: account_kind = "«Storage¦StorageV2»"  ->  update a
            azurerm_storage_account: account_kind = "«StorageV2¦BlobStorage»"  ->  replace? a
            azurerm_cosmosdb_account: backup { type = "«Periodic¦Continuous»" }  ->  update a
            azurerm_cosmosdb_account: backup { type = "«Continuous¦Periodic»" }  ->  replace? a""", self.edited)

    def test_some_azure_tiers_are_a_family_apart(self):
        self.agree("""
            azurerm_eventhub_namespace: sku = "«Basic¦Standard»"  ->  update a
            azurerm_eventhub_namespace: sku = "«Standard¦Premium»"  ->  replace? a
            azurerm_servicebus_namespace: sku = "«Standard¦Basic»"  ->  update a
            azurerm_servicebus_namespace: sku = "«Premium¦Standard»"  ->  replace? a
            azurerm_log_analytics_workspace: sku = "«PerGB2018¦CapacityReservation»"  ->  update a
            azurerm_log_analytics_workspace: sku = "«PerNode¦PerGB2018»"  ->  replace? a
            azurerm_api_management: sku_name = "«Developer_1¦Premium_2»"  ->  update a
            azurerm_api_management: sku_name = "«Basic¦Standard»V2_1"  ->  update a
            azurerm_api_management: sku_name = "Standard«¦V2»_1"  ->  replace? a""", self.edited)

    def test_an_engine_may_be_upgraded(self):
        self.agree("""
            azurerm_postgresql_flexible_server 4.27.0: version = "«15¦16»"  ->  update a
            azurerm_postgresql_flexible_server 4.27.0: version = "«16¦15»"  ->  replace? a
            aws_msk_cluster: kafka_version = "«3.6.0¦3.7.x»"  ->  update a
            aws_msk_cluster: kafka_version = "«3.6.0¦3.5.1»"  ->  replace? a
            aws_mwaa_environment: airflow_version = "2.«9.2¦10.3»"  ->  update a
            aws_mwaa_environment: airflow_version = "«2.10.3¦3.0.6»"  ->  replace? a
            aws_elasticache_replication_group: engine = "«redis¦valkey»"  ->  update a
            aws_elasticache_replication_group: engine = "«valkey¦redis»"  ->  replace? a
            google_redis_instance: redis_version = "REDIS_«6_X¦7_2»"  ->  update a
            google_redis_instance: redis_version = "REDIS_7_«2¦0»"  ->  replace? a""", self.edited)

    def test_another_argument_may_decide(self):
        self.agree("""
            aws_elasticache_cluster: engine = "redis"; node_type = "cache.t3.«micro¦small»"  ->  update a
            aws_elasticache_cluster: engine = "memcached"; node_type = "cache.t3.«micro¦small»"  ->  replace? a
            aws_elasticache_replication_group: engine_version = "7.1"; transit_encryption_enabled = «false¦true»  ->  update a
            aws_elasticache_replication_group: engine_version = "6.2"; transit_encryption_enabled = «false¦true»  ->  replace? a
            aws_rds_cluster: engine = "aurora-mysql"; storage_type = "aurora«¦-iopt1»"  ->  update a
            aws_rds_cluster: engine = "mysql"; storage_type = "io«1¦2»"  ->  replace? a
            google_compute_disk: type = "hyperdisk-balanced"; provisioned_iops = «3000¦5000»  ->  update a
            google_compute_disk: type = "pd-extreme"; provisioned_iops = «3000¦5000»  ->  replace? a""", self.edited)

    def test_some_values_may_come_but_not_go(self):
        self.agree("""
            aws_ssm_parameter: tier = «null¦"Advanced"»  ->  update? a
            aws_ssm_parameter: tier = "«Standard¦Advanced»"  ->  update a
            aws_ssm_parameter: tier = "«Advanced¦Standard»"  ->  replace? a
            aws_ssm_parameter: tier = "«Intelligent-Tiering¦Standard»"  ->  replace? a
            azurerm_key_vault_key 4.8.0: expiration_date = "«2030¦2031»-01-01T00:00:00Z"  ->  update a
            azurerm_key_vault_key 4.8.0: expiration_date = «"2030-01-01T00:00:00Z"¦null»  ->  replace? a
            azurerm_key_vault_secret: expiration_date = "«2030¦2031»-01-01T00:00:00Z"  ->  update a
            azurerm_key_vault_secret: expiration_date = «"2030-01-01T00:00:00Z"¦null»  ->  replace? a
            azurerm_cosmosdb_account: analytical_storage_enabled = «false¦true»  ->  update a
            azurerm_cosmosdb_account: analytical_storage_enabled = «true¦false»  ->  replace? a
            azurerm_cosmosdb_sql_container: analytical_storage_ttl = «-1¦3600»  ->  update a
            azurerm_cosmosdb_sql_container: analytical_storage_ttl = «-1¦0»  ->  replace? a""", self.edited)

    def test_a_sql_instance_may_get_a_private_network_but_not_lose_it(self):
        def edited(value):
            return self.edited(f"google_sql_database_instance: settings {{; ip_configuration {{ private_network = {value} }}; }}")
        self.agree("""
            «null¦"n"»  ->  update? a
            «"n"¦null»  ->  replace? a""", edited)


class AConditionNeedsItsFacts(Resizes):

    def test_it_holds_only_in_its_releases(self):
        self.agree("""
            azurerm_search_service 4.48.0: sku = "«basic¦standard»"  ->  replace a
            azurerm_servicebus_namespace 3.4.0: sku = "«Basic¦Standard»"  ->  replace a
            azurerm_postgresql_flexible_server 4.26.0: version = "«15¦16»"  ->  replace? a
            azurerm_app_configuration 4.28.0: sku = "«premium¦standard»"  ->  replace? a
            azurerm_app_configuration 4.29.0: sku = "«premium¦standard»"  ->  update a
            aws_rds_cluster 4.66.0: engine = "aurora-mysql"; storage_type = "aurora«¦-iopt1»"  ->  replace a""", self.edited)

    def test_it_does_not_hold_if_only_some_allowed_releases_have_it(self):
        self.says(self.edited('azurerm_search_service: sku = "«basic¦standard»"'), "replace? a")

    def test_a_value_that_the_cloud_chose_may_be_on_any_step(self):
        self.says(self.edited('azurerm_mssql_database: sku_name = «null¦"S0"»'), "replace? a")

    def test_so_may_one_that_is_not_known(self):
        database = block("azurerm_mssql_database.a", 'sku_name = «var.sku¦"S0"»')
        self.says(self.forecast('variable "sku" {}\n' + database), "replace? a")

    def test_no_ladder_reaches_a_release_in_which_its_argument_always_replaces(self):
        for line in main.TYPE_TABLE.splitlines():
            row = main.fields_in(line) if "| climbs " in line else {}
            for ladder, always in product(row.get("climbs", ()), row.get("always", ())):
                if main.is_part(main.path_in_word(ladder), [main.path_in_word(always)]):
                    starts, ends = zip(*((main.fact_and_span(word)[1] or "-").split("-") for word in (ladder, always)))
                    first = max(main.version_numbers(each or "0") for each in starts)
                    after_last = min(main.version_numbers(each or "999") for each in ends)
                    self.assertGreaterEqual(first, after_last, ladder)
