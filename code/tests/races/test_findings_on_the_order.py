"""A race needs both its steps, and the advice for a change is safe to follow."""
import main
from native import block
from tables import Specs, planned

API = block("google_project_service.s", 'service = "pubsub.googleapis.com"')
LOOKUP = block("data.aws_ssm_parameter.p", 'name = "url"') + block("x_y.a", "url = data.aws_ssm_parameter.p.value")


class AnImportMayAlsoUpdateItsObject(Specs):
    """The files do not show whether it does, so an import block excuses no missing wait."""

    def parameter(self, *each):
        """Return a parameter and an import block for it."""
        return (block("aws_ssm_parameter.p", 'name = "url"', 'value = "new"')
                + block("import", "to = aws_ssm_parameter.p", 'id = "url"', *each))

    def test_so_an_unchanged_lookup_may_read_the_old_value(self):
        self.assertEqual("hidden-dependency", self.rules(f"{LOOKUP}«¦{self.parameter()}»"))

    def test_so_a_lookup_may_ask_for_a_name_that_the_object_has_yet_to_get(self):
        api = block("aws_api_gateway_rest_api.a", 'name = "shop"')
        imports = block("import", "to = aws_api_gateway_rest_api.a", 'id = "a1b2"')
        lookup = block("data.aws_api_gateway_rest_api.a", 'name = "«legacy¦shop»"')
        self.assertEqual("hidden-dependency", self.rules(f"{lookup}«¦{api}{imports}»"))

    def test_so_the_object_may_lack_the_settings_that_its_block_gives_it(self):
        bucket = "bucket = aws_s3_bucket.b.id"
        stack = block("aws_s3_bucket.b") + block("aws_s3_bucket_acl.a", bucket, 'acl = "«private¦log-delivery-write»"')
        controls = block("aws_s3_bucket_ownership_controls.c", bucket)
        imports = block("import", "to = aws_s3_bucket_ownership_controls.c", 'id = "b"')
        self.assertEqual("hidden-dependency", self.rules(f"{stack}«¦{controls}{imports}»"))

    def test_the_finding_does_not_say_that_the_object_is_missing(self):
        told = " ".join(self.compared(f"{LOOKUP}«¦{self.parameter()}»").out.split())
        self.assertIn("An import block names the object.", told)
        self.assertNotIn("does not exist yet", told)

    def test_nor_that_a_read_which_a_local_value_does_not_delay_must_fail(self):
        lookup = block("locals", "name = aws_ssm_parameter.p.name") + LOOKUP.replace('"url"', "local.name")
        self.root(lookup + self.parameter())
        told = " ".join(self.told("review").split())
        self.assertIn("before any step of aws_ssm_parameter.p", told)
        self.assertNotIn("the first plan fails", told)

    def test_with_for_each_another_environment_may_lack_the_object(self):
        imported = self.parameter("for_each = toset(var.ids)")
        told = self.compared(block('variable "ids"') + f"{LOOKUP}«¦{imported}»").out
        self.assertIn("does not exist yet", " ".join(told.split()))

    def test_an_import_into_one_call_does_not_hide_the_failure_of_another(self):
        lookup = block("locals", "name = aws_ssm_parameter.p.name") + LOOKUP.replace('"url"', "local.name")
        self.files({"m/main.tf": lookup + block("aws_ssm_parameter.p", 'name = "url"')})
        calls = block('module "a"', 'source = "./m"') + block('module "b"', 'source = "./m"')
        for call in "ab":
            self.root(calls + block("import", f"to = module.{call}.aws_ssm_parameter.p", 'id = "url"'))
            self.assertIn("the first plan fails", " ".join(self.told("review").split()), call)

    def test_the_import_of_another_object_changes_no_word(self):
        other = block("aws_ssm_parameter.q", 'name = "other"') + block("import", "to = aws_ssm_parameter.q", 'id = "other"')
        created = block("aws_ssm_parameter.p", 'name = "url"')
        self.assertIn("does not exist yet", " ".join(self.compared(f"{LOOKUP}«¦{created}{other}»").out.split()))

    def test_taking_the_import_block_out_again_brings_no_finding(self):
        resource, imports = self.parameter().split("import")
        self.assertEqual("", self.rules(f"{LOOKUP}{resource}«import{imports}¦»"))


class BothSteps(Specs):

    def test_what_the_change_does_not_touch_cannot_run_too_early(self):
        self.assertEqual("", self.rules(f"«¦{API}»" + block("google_pubsub_topic.t", 'name = "t"')))

    def test_what_it_creates_or_updates_can(self):
        topic = block("google_pubsub_topic.t", 'name = "t"')
        self.assertEqual("hidden-dependency", self.rules(block("x_y.a") + f"«¦{API}{topic}»"))
        self.assertEqual("hidden-dependency", self.rules(f"«¦{API}»" + topic.replace("}", 'kms_key_name = "«a¦b»"\n}')))

    def test_an_update_is_not_too_early_for_what_has_no_step(self):
        self.assertEqual("", self.rules(API + block("google_pubsub_topic.t", 'name = "t"') + block(
            "google_pubsub_subscription.s", "topic = google_pubsub_topic.t.id", "ack_deadline_seconds = «10¦20»")))

    def test_new_tags_or_labels_need_nothing(self):
        self.assertEqual("", self.rules(f"«¦{API}»" + block("google_pubsub_topic.t", "labels = { a = «1¦2» }")))

    def test_a_wait_that_the_change_takes_away_is_still_named(self):
        self.assertEqual("hidden-dependency",
                         self.rules(API + block("google_pubsub_topic.t", "«depends_on = [google_project_service.s]¦»")))

    def test_also_if_the_block_is_renamed(self):
        self.assertEqual("hidden-dependency", self.rules(
            API + block("google_pubsub_topic.«a¦b»", "«depends_on = [google_project_service.s]¦»")
            + "«¦" + block("moved", "from = google_pubsub_topic.a", "to = google_pubsub_topic.b") + "»"))


class InADestroy(Specs):

    def reviewed(self, text):
        self.root(text)
        return self.run_main("review", "-all").out

    def test_a_release_needs_the_nodes_of_the_cluster_that_its_provider_works_in(self):
        text = (block("aws_eks_cluster.c") + block("aws_eks_node_group.n", "cluster_name = aws_eks_cluster.c.name")
                + block("aws_eks_cluster.other") + block("helm_release.r", 'chart = "drawio"'))
        for cluster, is_named in (("c", True), ("other", False)):
            told = self.reviewed(text + block('provider "helm"', f"host = aws_eks_cluster.{cluster}.endpoint"))
            self.assertEqual(is_named, "helm_release.r can run before aws_eks_node_group.n" in told)

    def test_one_pool_is_enough_and_a_chart_of_definitions_needs_none(self):
        text = block("aws_eks_cluster.c") + block('provider "helm"', "host = aws_eks_cluster.c.endpoint") + "".join(
            block(f"aws_eks_node_group.{name}", "cluster_name = aws_eks_cluster.c.name") for name in "ab")
        for line in ("depends_on = [aws_eks_node_group.a]", 'chart = "mesh-crds"'):
            self.assertNotIn("can run before", self.reviewed(text + block("helm_release.r", line)))

    def test_hosts_need_the_cluster_that_their_user_data_names(self):
        for name, is_named in (("apps", True), ("apps-2", False)):
            told = self.reviewed(block("aws_ecs_cluster.c", 'name = "apps"')
                                 + block("aws_launch_template.t", f'user_data = base64encode("echo ECS_CLUSTER={name} >> x")'))
            self.assertEqual(is_named, "depends_on = [aws_ecs_cluster.c]" in told)


class Advice(Specs):

    def test_it_does_not_say_to_delete_a_database_that_a_provider_manages(self):
        found = self.findings(block("aws_db_instance.d", 'username = "«a¦b»"') + block("postgresql_database.p")
                              + block('provider "postgresql"', "host = aws_db_instance.d.address"))
        self.assertIn("out of the state, with removed blocks that have destroy = false", found)

    def test_it_names_the_replaced_object_that_an_unedited_argument_comes_from(self):
        self.assertIn("the present value of availability_zone instead of taking it from aws_instance.i, which is replaced",
                      self.findings(block("aws_instance.i", 'ami = "«a¦b»"')
                                    + block("aws_ebs_volume.v", "availability_zone = aws_instance.i.availability_zone")))

    def test_a_module_gets_no_depends_on_that_would_replace_something_in_it(self):
        root = block("aws_s3_bucket.s", 'bucket = "src"') + block('module "m"', 'source = "./m"')
        inner = block('data "x_y" "me"') + block("aws_s3_bucket_versioning.v", 'bucket = "src"')
        for line, advice in (("bucket = data.x_y.me.id", "replace module.m.aws_s3_bucket.b. Instead, pass a value of"),
                             ("tags = data.x_y.me.tags", "-> depends_on = [aws_s3_bucket.s]")):
            self.root(root, m=inner + block("aws_s3_bucket.b", line))
            self.assertIn(advice, self.told("review"))

    def test_the_depends_on_of_a_data_source_is_needless_only_beside_its_own_reference(self):
        for code, is_needless in (("local.n", False), ("x_y.a.name", True)):
            self.root(block("x_y.a") + block("locals", "n = x_y.a.name")
                      + block('data "x_y" "d"', f"name = {code}", "depends_on = [x_y.a]"))
            self.assertEqual(is_needless, "Remove x_y.a from depends_on" in self.told("review", "-all"))

    def test_a_late_read_is_not_mended_by_a_reference_or_by_taking_an_argument_back(self):
        found = self.findings(block("terraform_data.a", "input = «1¦2»") + block("aws_s3_bucket.b", "bucket = data.x_y.d.name")
                              + block('data "x_y" "d"', "depends_on = [terraform_data.a]"))
        self.assertIn("Take the values from the resource itself instead of data.x_y.d.", found)
        self.assertIn("To keep the data, let the plan read data.x_y.d at once", found)

    def test_name_prefix_is_advised_only_where_it_exists_and_ends_the_finding(self):
        first = "lifecycle { create_before_destroy = true }"
        self.assertIn("Either use key_name_prefix instead of the name",
                      self.findings(block("aws_key_pair.k", 'key_name = "k"', 'public_key = "«a¦b»"', first)))
        self.assertIn("Either change the name too",
                      self.findings(block("local_file.f", 'filename = "f"', 'content = "«a¦b»"', first)))
        self.assertEqual("", self.findings(
            block("aws_security_group.g", '«name¦name_prefix» = "g"', 'description = "«a¦b»"', first)))

    def test_another_block_keeps_its_create_before_destroy(self):
        users = "".join(block(f"x_y.{name}", "value = aws_security_group.g.name", "lifecycle { create_before_destroy = true }")
                        for name in "ab")
        self.assertIn("Keep create_before_destroy, and use name_prefix instead of the name. A new name may replace x_y.a, x_y.b",
                      self.findings(block("aws_security_group.g", 'name = "g"', 'description = "«a¦b»"') + users))

    def test_no_moved_block_is_promised_to_keep_what_a_switch_replaces(self):
        self.assertEqual("data-loss name-taken", self.rules(
            block("aws_db_instance.«a¦b»", 'identifier = "x"', "storage_encrypted = «false¦true»")))

    def test_a_json_file_gets_a_comment_that_it_can_hold(self):
        self.assertIn('"//": "minigraph:ignore rule=data-loss block=aws_s3_bucket.b stakes=1:', self.findings(
            {"main.tf.json": '{"resource": {"aws_s3_bucket": {"b": {"bucket": "«a¦b»"}}}}'}))

    def test_prevent_destroy_does_not_speak_of_an_edit_for_a_tainted_object(self):
        text = block("x_y.a", "lifecycle { prevent_destroy = true }")
        self.root(text)
        self.show_json(text, [planned("x_y.a", "delete create", {"n": 1}, {"n": 1}, action_reason="replace_because_tainted")], {})
        self.assertIn('Check that it was fully created, and run\n     "terraform untaint". If you mean',
                      self.told("review", "-plan=p"))

    def test_of_two_owners_only_one_object_leaves_the_state_and_a_single_policy_is_merged(self):
        self.root(block("aws_s3_bucket_policy.p", "count = 2", 'bucket = "b"'))
        self.assertIn("terraform state rm 'aws_s3_bucket_policy.p[1]'", self.told("review"))
        self.root(block("aws_kms_key.k", 'policy = "a"') + block("aws_kms_key_policy.p", "key_id = aws_kms_key.k.id"))
        self.assertIn("Merge the policy of aws_kms_key.k into aws_kms_key_policy.p", self.told("review"))

    def test_an_id_that_the_cloud_chooses_is_not_the_name_that_is_taken(self):
        self.root(block("aws_iam_policy.p", "lifecycle { create_before_destroy = true }"))
        self.plan([planned("aws_iam_policy.p", "create delete", {"name": "n", "policy_id": "A", "description": "a"},
                           {"name": "n", "description": "b"}, after_unknown={"policy_id": True},
                           replace_paths=[["description"]])])
        self.assertIn("the name has to be unique", self.told("review", "-plan=p"))

    def test_a_cause_names_the_block_that_comes_or_goes_and_not_its_neighbor(self):
        old = {"device_name": "/dev/sdf", "volume_size": 100, "encrypted": False, "volume_id": "vol-0123456789abcdef0"}
        same, other = {"device_name": "/dev/sdf", "volume_size": 100}, {"device_name": "/dev/sdg", "volume_size": 100}
        lone = '[..., {"device_name":"/dev/sdg"}]'
        self.assertEqual(["[...]", lone], main.shown_values([old], [same, other]))
        self.assertEqual([lone, "[...]"], main.shown_values([old, {**old, **other}], [same]))
        self.assertNotIn("[...]", main.shown_values([{**old, "keep": True}], [{**same, "keep": False}, other]))
