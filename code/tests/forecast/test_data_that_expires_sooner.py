"""Changes after which existing data expires sooner, which a real plan shows as harmless."""
import json
import re

from native import ROOT_MODULE, Committed, block
from tables import Specs, planned, resource

BUCKET = block("aws_s3_bucket.b", 'bucket = "b"')
SOURCES = {"confluent": "confluentinc/confluent", "kafka": "Mongey/kafka"}
RULES = "aws_s3_bucket_lifecycle_configuration"


def rule(*lines, status="Enabled"):
    return block("rule", 'id = "r"', f'status = "{status}"', *lines)


def rules(*inner, bucket="aws_s3_bucket.b.id", name="a"):
    return block(f"{RULES}.{name}", f"bucket = {bucket}", *inner)


def days(number):
    return f"expiration {{ days = {number} }}"


def added(text):
    return f"«¦{text}»"


class Expiry(Specs):

    def told_in(self, found):
        """Return the cause of the first risk, with "may: " if it is not sure, or else the verdict."""
        for each in found["not_compared"]:
            if each["kind"] == "destructive-update":
                self.assertEqual("risk", found["verdict"])
                verb, cause = re.fullmatch(r"The change (deletes|may delete) [a-z ]+ that are kept today, as (.*)\.",
                                           each["reason"]).groups()
                return cause if verb == "deletes" else f"may: {cause}"
        return found["verdict"]

    def of_text(self, text, **more):
        return self.told_in(self.answer({"main.tf": block('variable "x"') + text, **more}))

    def of_row(self, row):
        kind, *lines = row.split("; ")
        text = block(f"{kind}.a", *lines)
        if source := SOURCES.get(provider := kind.partition("_")[0]):
            text += block("terraform", block("required_providers", f'{provider} = {{ source = "{source}" }}'))
        return self.of_text(text)

    def of_rule(self, row):
        return self.of_text(BUCKET + rules(rule(*row.split("; "))))

    def of_plan(self, *changes):
        self.plan(changes)
        return self.told_in(json.loads(self.run_main("review", "-plan=p", "-json").out))


class APeriod(Expiry):

    def test_is_a_risk_if_it_gets_shorter_in_any_notation(self):
        self.agree("""
            aws_sqs_queue; message_retention_seconds = «600¦60»  ->  message_retention_seconds goes from 600 to 60
            aws_sqs_queue; message_retention_seconds = «60¦600»  ->  pass
            aws_db_instance; backup_retention_period = «14¦"7"»  ->  backup_retention_period goes from 14 to 7
            azurerm_kusto_database; soft_delete_period = "«P1D¦PT12H»"  ->  soft_delete_period goes from P1D to PT12H
            azurerm_kusto_database; soft_delete_period = "«PT12H¦P1D»"  ->  pass
            google_secret_manager_secret; expire_time = "«2031¦2032»-01-01T00:00:00Z"  ->  pass
            google_secret_manager_secret; expire_time = "«2031¦2030»-01-01T00:00:00Z"
                ->  expire_time goes from 2031-01-01T00:00:00Z to 2030-01-01T00:00:00Z""", self.of_row)

    def test_that_is_left_out_is_the_default(self):
        self.agree("""
            aws_kinesis_stream; «retention_period = 48¦»  ->  retention_period goes from 48 to 24
            aws_kinesis_stream; «¦retention_period = 48»  ->  pass
            aws_rds_cluster; «backup_retention_period = 7¦»  ->  pass
            aws_cloudwatch_log_group; «¦retention_in_days = 30»  ->  they begin to expire with retention_in_days at 30
            aws_cloudwatch_log_group; retention_in_days = «0¦30»  ->  they begin to expire with retention_in_days at 30
            aws_cloudwatch_log_group; «retention_in_days = 30¦»  ->  pass
            azurerm_cosmosdb_sql_container; default_ttl = «60¦-1»  ->  pass
            vault_kv_secret_backend_v2; max_versions = «5¦0»  ->  pass""", self.of_row)

    def test_that_becomes_unknown_may_be_shorter_and_a_secret_one_is_not_shown(self):
        self.agree("""
            aws_kinesis_stream; retention_period = «48¦var.x»  ->  may: retention_period goes from 48 to a value that is not known
            aws_kinesis_stream; retention_period = «var.x¦48»  ->  pass
            aws_kinesis_stream; retention_period = var.x; shard_count = «1¦2»  ->  pass
            aws_kinesis_stream; retention_period = sensitive(«48¦25»)  ->  retention_period sets a tighter limit""", self.of_row)

    def test_counts_only_while_it_is_switched_on(self):
        self.agree("""
            aws_dynamodb_table; ttl { enabled = «false¦true» }  ->  they begin to expire by ttl
            aws_dynamodb_table; ttl { enabled = «true¦false» }  ->  pass
            aws_dynamodb_table; point_in_time_recovery {; enabled = «false¦true»; «¦recovery_period_in_days = 7»; }  ->  pass
            aws_dynamodb_table; point_in_time_recovery {; enabled = true; «¦recovery_period_in_days = 7»; }
                ->  point_in_time_recovery.recovery_period_in_days goes from 35 to 7""", self.of_row)

    def test_is_followed_into_the_instances_of_a_module(self):
        call = block('module "m"', 'source = "./m"', "for_each = { a = 30, b = «30¦7» }", "days = each.value")
        inner = block('variable "days"') + block("aws_cloudwatch_log_group.a", "retention_in_days = var.days")
        self.assertEqual("retention_in_days goes from 30 to 7", self.of_text(call, **{"m/main.tf": inner}))

    def test_may_come_from_a_file_in_json(self):
        text = '{"resource": {"aws_kinesis_stream": {"a": {"retention_period": «48¦24»}}}}'
        self.assertEqual("retention_period goes from 48 to 24", self.of_text("", **{"more.tf.json": text}))

    def test_of_a_team_s_own_type_comes_from_its_row(self):
        settings = {".minigraph.hcl": 'types = "acme_log | data | always name | retains days=30:logs"\n'}
        self.assertEqual("days goes from 30 to 7", self.of_text(block("acme_log.a", "«¦days = 7»"), **settings))


class AKafkaTopic(Expiry):

    def test_is_at_risk_if_it_begins_to_delete_or_keeps_less(self):
        self.agree("""
            kafka_topic; config = { "cleanup.policy" = "compact«¦,delete»" }
                ->  they begin to expire with config.retention.ms at 604800000
            kafka_topic; config = { "cleanup.policy" = "«compact¦delete»", "retention.ms" = "-1" }  ->  pass
            kafka_topic; config = { "cleanup.policy" = "compact", "retention.ms" = "«9¦1»" }  ->  pass
            confluent_kafka_topic; config = { "retention.ms" = "«9¦1»" }  ->  config.retention.ms goes from 9 to 1
            confluent_kafka_topic; config = { "delete.retention.ms" = "«9¦1»" }  ->  pass
            aiven_kafka_topic; config { retention_bytes = «-1¦9» }  ->  they begin to expire with config.retention_bytes at 9
            digitalocean_database_kafka_topic; config { retention_ms = «9¦-1» }  ->  pass""", self.of_row)


class ARule(Expiry):

    def test_is_a_risk_if_it_deletes_what_no_old_one_did(self):
        self.agree("""
            expiration { days = «90¦30» }  ->  rule.expiration.days goes from 90 to 30
            expiration { days = 9 }; filter { prefix = "a/«b/¦»" }  ->  a rule covers more after the edit of rule.filter.prefix
            expiration { days = 9 }; filter { prefix = "a/«¦b/»" }  ->  pass
            expiration { days = 9 }; «prefix = "a/"¦filter { prefix = "a/" }»  ->  pass
            expiration { days = «9¦10» }; filter { prefix = var.x }  ->  pass
            expiration { days = 9 }; filter {; «tag {; key = "k"; value = "v"; }¦and { tags = { k = "v", l = "w" } }»; }  ->  pass
            expiration { days = 9 }; noncurrent_version_expiration {; noncurrent_days = 9; newer_noncurrent_versions = «5¦2»; }
                ->  rule.noncurrent_version_expiration.newer_noncurrent_versions goes from 5 to 2
            expiration { days = 9 }; «¦noncurrent_version_expiration { noncurrent_days = 30 }»
                ->  they begin to expire with rule.noncurrent_version_expiration.noncurrent_days at 30
            «¦expiration { expired_object_delete_marker = true }»  ->  pass""", self.of_rule)

    def test_counts_once_it_is_enabled(self):
        self.assertEqual("pass", self.of_text(BUCKET + added(rules(rule(days(1), status="Disabled")))))
        self.assertIn("begin to expire", self.of_text(BUCKET + rules(rule(days(1), status="«Disabled¦Enabled»"))))

    def test_in_a_dynamic_block_counts_too(self):
        for items, told in (("[30«¦, 7»]", "rule.expiration.days goes from 30 to 7"), ("[30«¦, 70»]", "pass"),
                            ("«[30]¦var.x»", "may: rule.expiration.days goes from 30 to a value that is not known")):
            content = block("content", 'status = "Enabled"', days("rule.value"))
            self.assertEqual(told, self.of_text(BUCKET + rules(block('dynamic "rule"', f"for_each = {items}", content))))

    def test_of_another_cloud_or_in_json_counts_too(self):
        self.agree("""
            google_storage_bucket; lifecycle_rule {; action { type = "Delete" }; condition { age = «30¦7» }; }
                ->  lifecycle_rule.condition.age goes from 30 to 7
            google_storage_bucket; lifecycle_rule {; action { type = "SetStorageClass" }; condition { age = «30¦7» }; }  ->  pass
            google_storage_bucket; lifecycle_rule {; action { type = "Delete" }; condition { num_newer_versions = «5¦2» }; }
                ->  lifecycle_rule.condition.num_newer_versions goes from 5 to 2
            google_artifact_registry_repository; cleanup_policy_dry_run = «true¦false»; cleanup_policies { action = "DELETE" }
                ->  they begin to expire by cleanup_policies
            aws_ecr_lifecycle_policy; repository = "r";
                policy = jsonencode({ rules = [{ action = { type = "expire" }, selection = { countNumber = «30¦5» } }] })
                ->  policy.rules.selection.countNumber goes from 30 to 5
            aws_ecr_lifecycle_policy; repository = "r";
                policy = jsonencode({ rules = [{ action = { type = "expire" }, selection = { countNumber = «5¦30» } }] })
                ->  pass
            google_firestore_field; field = "f"; «¦ttl_config {}»  ->  they begin to expire by ttl_config""", self.of_row)


class ANewResourceWithARule(Expiry):
    BEGINS = "they begin to expire with rule.expiration.days at 1"

    def test_is_a_risk_only_for_a_bucket_that_exists(self):
        for bucket in ("aws_s3_bucket.b.id", "aws_s3_bucket.b.bucket", '"b"'):
            new = added(rules(rule(days(1)), bucket=bucket))
            self.assertEqual(self.BEGINS, self.of_text(BUCKET + new), bucket)
            ordered = added(rules("depends_on = [aws_s3_bucket.b]", rule(days(1)), bucket=bucket))
            self.assertEqual("pass", self.of_text(added(BUCKET) + ordered), bucket)

    def test_passes_behind_a_new_switch_that_is_off(self):
        switch = added(block('variable "on"', "default = false"))
        self.assertEqual("pass", self.of_text(BUCKET + switch + added(rules("count = var.on ? 1 : 0", rule(days(1))))))
        content = block("content", 'status = "Enabled"', days(1))
        self.assertEqual("pass", self.of_text(BUCKET + switch + rules(
            rule(days(9)), added(block('dynamic "rule"', "for_each = var.on ? [1] : []", content)))))

    def test_passes_for_the_bucket_of_a_new_module_that_is_not_here(self):
        call = block('module "m"', 'source = "acme/bucket/aws"')
        found = self.answer(block('variable "x"') + added(call + rules(rule(days(1)), bucket="module.m.id")))
        self.assertNotIn("destructive-update", [each["kind"] for each in found["not_compared"]])

    def test_is_compared_with_the_rules_that_the_same_bucket_had(self):
        inline = block("lifecycle_rule", "enabled = true", "noncurrent_version_expiration { days = 30 }")
        for number, told in ((30, "pass"), (7, "rule.noncurrent_version_expiration.noncurrent_days goes from 30 to 7")):
            new = rules(rule(f"noncurrent_version_expiration {{ noncurrent_days = {number} }}"))
            self.assertEqual(told, self.of_text(block("aws_s3_bucket.b", 'bucket = "b"', f"«{inline}¦»") + added(new)))
        other = rules(rule(days(1)), bucket='"other"', name="other")
        self.assertEqual(self.BEGINS, self.of_text(BUCKET + other + added(rules(rule(days(1))))))

    def test_is_judged_alike_in_a_real_plan(self):
        inner = [{"status": "Enabled", "prefix": "", "expiration": [{"days": 1, "date": None}]}]
        new = planned(f"{RULES}.a", "create", None, {"bucket": "b", "rule": inner}, provider="aws")
        bucket = {"id": "b", "bucket": "b"}
        self.assertEqual(self.BEGINS, self.of_plan(planned("aws_s3_bucket.b", "no-op", bucket, bucket, provider="aws"), new))
        self.assertEqual("pass", self.of_plan(planned("aws_s3_bucket.b", "create", None, {"bucket": "b"}, provider="aws"), new))
        self.assertEqual("pass", self.of_plan(planned(f"{RULES}.a", "create", None, {"rule": inner}, provider="aws",
                                                      after_unknown={"bucket": True})))


class AComment(Committed):

    def review(self, text, *words):
        self.files({"main.tf": ROOT_MODULE + text})
        return self.run_main("review", *words).out

    def comment_in(self, report):
        return re.search("# minigraph:ignore.*", report)[0].replace("REASON", "meant") + "\n"

    def test_accepts_a_period_until_a_later_push_shortens_it_again(self):
        def logs(number, *more):
            return block("aws_cloudwatch_log_group.a", f"retention_in_days = {number}", *more)
        self.commit({"main.tf": ROOT_MODULE + logs(365)})
        comment = self.comment_in(self.review(logs(30), "-since=HEAD"))
        self.assertIn("This change passes", self.review(comment + logs(30, 'tags = { a = "b" }'), "-since=HEAD"))
        self.assertNotIn("This change passes", self.review(comment + logs(7), "-since=HEAD"))

    def test_accepts_a_new_rule_until_a_later_push_adds_another(self):
        self.commit({"main.tf": ROOT_MODULE + BUCKET})
        first, second = (rule(days(1), f'prefix = "{each}"') for each in "ab")
        comment = self.comment_in(self.review(BUCKET + rules(first), "-since=HEAD"))
        self.assertIn("This change passes", self.review(BUCKET + comment + rules(first), "-since=HEAD"))
        self.assertNotIn("This change passes", self.review(BUCKET + comment + rules(first, second), "-since=HEAD"))


class ACommentOnAPlan(Expiry):

    def test_lapses_with_a_shorter_period_too(self):
        def review(number, comment=""):
            self.files({"main.tf": comment + block("aws_cloudwatch_log_group.a", f"retention_in_days = {number}")})
            self.plan([planned("aws_cloudwatch_log_group.a", "update", {"retention_in_days": 365},
                               {"retention_in_days": number}, provider="aws")],
                      resource("aws_cloudwatch_log_group.a", type="aws_cloudwatch_log_group", name="a"))
            return self.run_main("review", "-plan=p")
        comment = re.search("# minigraph:ignore.*", review(30).out)[0].replace("REASON", "meant") + "\n"
        self.assertEqual([0, 3], [review(number, comment).status for number in (30, 7)])
