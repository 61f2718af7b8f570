"""A race needs both its steps, and the advice for a change is safe to follow."""
from __future__ import annotations

import main
from native import block
from tables import Specs, planned

API = block("google_project_service.s", 'service = "pubsub.googleapis.com"')


class BothSteps(Specs):

    def test_what_the_change_does_not_touch_cannot_run_too_early(self):
        self.assertEqual("", self.rules(f"«¦{API}»" + block("google_pubsub_topic.t", 'name = "t"')))

    def test_what_it_creates_or_updates_can(self):
        topic = block("google_pubsub_topic.t", 'name = "t"')
        self.assertEqual("hidden-dependency", self.rules(block("x_y.a") + f"«¦{API}{topic}»"))
        self.assertEqual("hidden-dependency", self.rules(f"«¦{API}»" + block("google_pubsub_topic.t", "labels = { a = «1¦2» }")))

    def test_a_wait_that_the_change_takes_away_is_still_named(self):
        self.assertEqual("hidden-dependency",
                         self.rules(API + block("google_pubsub_topic.t", "«depends_on = [google_project_service.s]¦»")))


class InADestroy(Specs):

    def reviewed(self, text):
        self.root(text)
        return self.run_main("review", "-all").out

    def test_a_release_needs_the_nodes_of_the_cluster_that_its_provider_works_in(self):
        text = (block("aws_eks_cluster.c") + block("aws_eks_node_group.n", "cluster_name = aws_eks_cluster.c.name")
                + block("aws_eks_cluster.other") + block("helm_release.r"))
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
        self.assertIn("out of the state, with removed blocks that have destroy = false, as deleting postgresql_database.p", found)

    def test_it_names_the_replaced_object_that_an_unedited_argument_comes_from(self):
        self.assertIn("take availability_zone from something that stays, and not from aws_instance.i, which is replaced",
                      self.findings(block("aws_instance.i", 'ami = "«a¦b»"')
                                    + block("aws_ebs_volume.v", "availability_zone = aws_instance.i.availability_zone")))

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
