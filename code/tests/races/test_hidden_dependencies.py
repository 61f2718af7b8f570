"""Each pair that the runbook tells people to look for is found by review, or guessed by why.

A service of Google needs a secret at once only if the platform is told to read it.
Two resources share an object if they name it by the same value, wherever that comes from.
A rule on order is about objects, and holds however they are spelled.
"""
import json
import shutil

from native import Stacks, block
from races.examples_of_rules import EXAMPLES
from races.respelling import SPELLINGS, Respelled
from support import main, sampled

from tables import Specs

ROLE = block("aws_iam_role.r", 'name = "r"') + block("aws_iam_role_policy_attachment.first", "role = aws_iam_role.r.name")
PROFILE = ROLE + block("aws_iam_instance_profile.p", "role = aws_iam_role.r.name")
NET = block("aws_vpc.v") + block("aws_subnet.s", "vpc_id = aws_vpc.v.id")
GATEWAY = NET + block("aws_internet_gateway.first", "vpc_id = aws_vpc.v.id")
WAY_OUT = (NET + block("aws_nat_gateway.n") + block("aws_route_table.t", "vpc_id = aws_vpc.v.id")
           + block("aws_route.first", "route_table_id = aws_route_table.t.id", "nat_gateway_id = aws_nat_gateway.n.id")
           + block("aws_route_table_association.a", "route_table_id = aws_route_table.t.id", "subnet_id = aws_subnet.s.id"))
CHART = block("helm_release.first", 'chart = "cert-manager"', 'name = "cert-manager"')
SECRET = block("aws_secretsmanager_secret.s") + block("aws_secretsmanager_secret_version.first",
                                                      "secret_id = aws_secretsmanager_secret.s.id")


def machine(*lines):
    return block("aws_instance.then", "subnet_id = aws_subnet.s.id", *lines)


class Rows(Specs):

    def sureness(self, text):
        """Return how the block "then" is told to wait for the block "first"."""
        self.root(text)
        findings = json.loads(self.run_main("review", "-json").out)["findings"]
        if any(each["address"].endswith(".then") and ".first" in each["message"] + each["needs"] for each in findings):
            return "finding"
        suspects = json.loads(self.run_main("why", "-json", "then").out).get("suspects", ())
        return "guess" if any(each["address"].endswith(".first") for each in suspects) else "nothing"


class TheUsualSuspects(Rows):
    ROWS = {
        "an instance and its policy": PROFILE
        + block("aws_instance.then", "iam_instance_profile = aws_iam_instance_profile.p.name"),
        "a cluster and its policy": ROLE + block("aws_eks_cluster.then", "role_arn = aws_iam_role.r.arn"),
        "nodes and their policy": ROLE + block("aws_eks_node_group.then", "node_role_arn = aws_iam_role.r.arn"),
        "a service and its policy": ROLE + block("aws_ecs_service.then", "iam_role = aws_iam_role.r.arn"),
        "a secret and its grant": block("azurerm_key_vault.v") + block("data.azurerm_client_config.me") + block(
            "azurerm_key_vault_access_policy.first", "key_vault_id = azurerm_key_vault.v.id",
            "object_id = data.azurerm_client_config.me.object_id")
        + block("azurerm_key_vault_secret.then", "key_vault_id = azurerm_key_vault.v.id"),
        "a floating IP": block("openstack_networking_subnet_v2.s")
        + block("openstack_networking_router_interface_v2.first", "subnet_id = openstack_networking_subnet_v2.s.id")
        + block("openstack_networking_port_v2.p", block("fixed_ip", "subnet_id = openstack_networking_subnet_v2.s.id"))
        + block("openstack_networking_floatingip_associate_v2.then", "port_id = openstack_networking_port_v2.p.id"),
        "a database and its user": block("google_sql_database_instance.i", 'database_version = "POSTGRES_16"')
        + block("google_sql_user.first", "instance = google_sql_database_instance.i.name")
        + block("google_sql_database.then", "instance = google_sql_database_instance.i.name"),
        "a NAT gateway": GATEWAY + block("aws_nat_gateway.then", "subnet_id = aws_subnet.s.id"),
        "an address": GATEWAY + block("aws_instance.i", "subnet_id = aws_subnet.s.id")
        + block("aws_eip.then", "instance = aws_instance.i.id"),
        "a machine that installs": WAY_OUT + machine('user_data = "apt-get install -y nginx"'),
        "private nodes": WAY_OUT + block("aws_eks_node_group.then", "subnet_ids = [aws_subnet.s.id]"),
        "a certificate": block("aws_acm_certificate.c")
        + block("aws_acm_certificate_validation.first", "certificate_arn = aws_acm_certificate.c.arn")
        + block("aws_lb_listener.then", "certificate_arn = aws_acm_certificate.c.arn"),
        "a private zone": block("azurerm_private_dns_zone.z")
        + block("azurerm_private_dns_zone_virtual_network_link.first", "private_dns_zone_name = azurerm_private_dns_zone.z.name")
        + block("azurerm_postgresql_flexible_server.then", "private_dns_zone_id = azurerm_private_dns_zone.z.id"),
        "an API": block("google_project_service.first", 'service = "pubsub.googleapis.com"') + block("google_pubsub_topic.then"),
        "a kind": CHART + block("kubectl_manifest.then", 'yaml_body = "apiVersion: cert-manager.io/v1\\nkind: ClusterIssuer"'),
        "a rule for a port": NET + block("aws_security_group.g")
        + block("aws_vpc_security_group_ingress_rule.first", "security_group_id = aws_security_group.g.id")
        + machine("vpc_security_group_ids = [aws_security_group.g.id]", block('provisioner "remote-exec"', 'inline = ["true"]')),
        "an object that a boot fetches": NET + block("aws_s3_bucket.b")
        + block("aws_s3_object.first", "bucket = aws_s3_bucket.b.id", 'key = "setup/boot.sh"')
        + machine('user_data = "aws s3 cp s3://${aws_s3_bucket.b.id}/setup/boot.sh ."'),
        "the value of a secret": SECRET + block(
            "aws_ecs_task_definition.t", "container_definitions = jsonencode([{ secrets = [aws_secretsmanager_secret.s.arn] }])")
        + block("aws_ecs_service.then", "task_definition = aws_ecs_task_definition.t.arn"),
    }

    def test_none_is_passed_over(self):
        self.assertEqual([], [name for name, text in self.ROWS.items() if self.sureness(text) == "nothing"])


class TheWayOut(Rows):

    def test_a_machine_that_downloads_at_boot_has_to_wait_for_it(self):
        for script in ("yum install -y nginx", "curl -O https://example.test/a", "docker pull a"):
            self.assertEqual("finding", self.sureness(WAY_OUT + machine(f'user_data = "{script}"')), script)

    def test_also_if_the_script_is_in_the_template_of_a_group(self):
        self.assertEqual("finding", self.sureness(
            WAY_OUT + block("aws_launch_template.t", 'user_data = base64encode("dnf install -y nginx")')
            + block("aws_autoscaling_group.then", "vpc_zone_identifier = [aws_subnet.s.id]",
                    block("launch_template", "id = aws_launch_template.t.id"))))

    def test_one_that_downloads_nothing_or_waits_already_has_no_finding(self):
        for lines in ([], ['user_data = "echo hello"'], ['user_data = "curl http://localhost/ready"'],
                      ['user_data = "yum install -y a"', "depends_on = [aws_route.first, aws_route_table_association.a]"]):
            self.assertNotEqual("finding", self.sureness(WAY_OUT + machine(*lines)), lines)

    def test_nodes_get_only_a_guess_since_their_cluster_takes_longer_than_a_gateway(self):
        self.assertEqual("guess", self.sureness(TheUsualSuspects.ROWS["private nodes"]))

    def test_a_template_counts_although_some_of_its_values_are_unknown(self):
        self.files({"boot.sh": "echo ${id}\napt-get install -y nginx\n"})
        self.assertEqual("finding",
                         self.sureness(WAY_OUT + machine('user_data = templatefile("boot.sh", { id = aws_vpc.v.id })')))

    def test_a_machine_at_google_needs_its_cloud_nat_unless_it_has_a_public_address(self):
        text = (block("google_compute_network.n") + block("google_compute_subnetwork.s", "network = google_compute_network.n.id")
                + block("google_compute_router.r", "network = google_compute_network.n.id")
                + block("google_compute_router_nat.first", "router = google_compute_router.r.name",
                        'source_subnetwork_ip_ranges_to_nat = "ALL_SUBNETWORKS_ALL_IP_RANGES"')
                + block("google_compute_instance.then", 'metadata_startup_script = "apt-get update"',
                        block("network_interface", "subnetwork = google_compute_subnetwork.s.id", "# LINE")))
        self.assertEqual("finding", self.sureness(text))
        self.assertNotEqual("finding", self.sureness(text.replace("# LINE", "access_config {}")))


class ALookUpOfWhatTheStackMakes(Rows):
    MODULE = block('variable "name"') + block("data.aws_s3_bucket.then", "bucket = var.name")

    def with_call(self, *lines):
        self.files({"m/main.tf": self.MODULE})
        return self.sureness(block("aws_s3_bucket.first", 'bucket = "logs"') + block('module "m"', 'source = "./m"', *lines))

    def test_a_known_name_that_comes_through_a_variable_does_not_delay_the_read(self):
        self.assertEqual("finding", self.with_call("name = aws_s3_bucket.first.bucket"))

    def test_an_unknown_one_does_and_so_does_depends_on(self):
        for lines in (["name = aws_s3_bucket.first.id"],
                      ["name = aws_s3_bucket.first.bucket", "depends_on = [aws_s3_bucket.first]"]):
            self.assertEqual("nothing", self.with_call(*lines), lines)


GOOGLE_SECRET = block("google_secret_manager_secret.s", 'secret_id = "s"') + block(
    "google_secret_manager_secret_version.s", "secret = google_secret_manager_secret.s.id")


class TheNameOfASecret(Stacks):

    def is_race(self, kind, path):
        *blocks, argument = path.split(".")
        text = f"{argument} = google_secret_manager_secret.s.secret_id"
        for name in reversed(blocks):
            text = block(name, text)
        self.root(GOOGLE_SECRET + block(f"google_{kind}.a", text))
        return "hidden-dependency" in self.run_main("review").out

    def test_in_a_mount_it_is_a_hidden_dependency(self):
        for row in (("cloud_run_service", "template.spec.containers.env.value_from.secret_key_ref.name"),
                    ("cloud_run_service", "template.spec.volumes.secret.secret_name"),
                    ("cloud_run_v2_service", "template.containers.env.value_source.secret_key_ref.secret"),
                    ("cloud_run_v2_job", "template.template.volumes.secret.secret"),
                    ("cloudfunctions_function", "secret_volumes.secret"),
                    ("cloudfunctions2_function", "service_config.secret_environment_variables.secret")):
            self.assertTrue(self.is_race(*row), row)

    def test_in_a_plain_environment_variable_it_is_none(self):
        for row in (("cloud_run_service", "template.spec.containers.env.value"),
                    ("cloud_run_v2_service", "template.containers.env.value"),
                    ("cloudfunctions2_function", "service_config.environment_variables")):
            self.assertFalse(self.is_race(*row), row)


class InstancesOfOneBlock(Stacks):

    def waits(self, mounted, filled):
        self.root(block("google_secret_manager_secret.all", 'for_each = toset(["a", "b"])', "secret_id = each.key")
                  + block("locals", 'b = google_secret_manager_secret.all["b"]', 'key = "b"')
                  + block("google_cloudfunctions2_function.f", block("service_config", *(
                      block("secret_environment_variables", f"secret = {each}.secret_id") for each in mounted)))
                  .replace("ALL", "google_secret_manager_secret.all")
                  + block("google_secret_manager_secret_version.v", f"secret = google_secret_manager_secret.all{filled}.id"))
        return "hidden-dependency" in self.run_main("review").out

    def test_are_not_paired_if_both_keys_are_written_out_and_differ(self):
        self.assertFalse(self.waits(['ALL["a"]'], '["b"]'))

    def test_are_paired_if_any_use_may_be_of_the_same_instance(self):
        for mounted in (['ALL["b"]'], ['ALL["a"]', 'ALL["b"]'], ['ALL["a"]', "local.b"], ['ALL["a"]', "ALL[local.key]"]):
            self.assertTrue(self.waits(mounted, '["b"]'), mounted)
        self.assertTrue(self.waits(['ALL["a"]'], "[terraform.workspace]"))


INPUTS = (block('variable "hub"') + block('variable "other"') + block('variable "vpc"')
          + block('variable "unset"', "default = null") + block("data.aws_ec2_transit_gateway.hub"))


class TheSameValue(Specs):

    def races(self, text, **modules):
        self.root(INPUTS + text, **modules)
        return [(each["address"], each["fix"]) for each in json.loads(self.run_main("review", "-json").out)["findings"]]

    def route_races(self, of_route, of_attachment, vpc="var.vpc"):
        return self.races(
            block("aws_route_table.t", f"vpc_id = {vpc}")
            + block("aws_route.r", "route_table_id = aws_route_table.t.id", f"transit_gateway_id = {of_route}")
            + block("aws_ec2_transit_gateway_vpc_attachment.a", "vpc_id = var.vpc", f"transit_gateway_id = {of_attachment}"))

    def test_it_may_come_from_a_variable_a_data_source_or_a_literal(self):
        for value in ("var.hub", "var.unset", "data.aws_ec2_transit_gateway.hub.id", '"tgw-1"'):
            self.assertEqual([("aws_route.r", "depends_on = [aws_ec2_transit_gateway_vpc_attachment.a]")],
                             self.route_races(value, value), value)

    def test_another_value_names_another_object(self):
        self.assertEqual([], self.route_races("var.hub", "var.other"))
        self.assertEqual([], self.route_races("var.hub", "var.hub", vpc="var.other"))

    def test_it_may_be_reached_through_another_resource(self):
        self.assertEqual([("aws_nat_gateway.n", "depends_on = [aws_internet_gateway.g]")], self.races(
            block("aws_internet_gateway.g", "vpc_id = var.vpc") + block("aws_subnet.s", "vpc_id = var.vpc")
            + block("aws_nat_gateway.n", "subnet_id = aws_subnet.s.id")))

    def test_no_advice_runs_a_grant_before_the_account_that_it_spells_out(self):
        (_, fix), = self.races(
            block("google_secret_manager_secret_iam_member.g", 'for_each = toset(["serviceAccount:web-${var.vpc}@p.iam"])',
                  "secret_id = var.hub", "member = each.value")
            + block('module "m"', 'source = "./m"', "secret = var.hub", "stage = var.vpc"),
            m=block('variable "secret"') + block('variable "stage"')
            + block("google_service_account.a", 'account_id = "web-${var.stage}"')
            + block("google_cloud_run_v2_service.s", "secret = var.secret"))
        self.assertIn("No depends_on can stand for the whole module", fix)


WRONG_WAY = "a depends_on points the wrong way"


class EachRuleKeepsItsFinding(Stacks):
    """The law, for each row of the table HIDDEN."""

    def finding(self, row, files):
        shutil.rmtree(self.directory)
        self.files(files)
        found = [each for each in json.loads(self.run_main("review", "-json", "-all").out)["findings"]
                 if each["rule"] == "hidden-dependency" and row.wrong in each["message"]]
        self.assertEqual(len(found), 1, files)
        self.assertRegex(found[0]["message"], r"^\S+\.then (can run|always runs) before \S+\.first\b")
        return found[0]

    def holds(self, *names):
        for name in names:
            spelling = SPELLINGS[name]
            are_apart = spelling.first != spelling.then
            are_siblings = are_apart and spelling.first and spelling.then
            # If "then" reads the module of "first", a depends_on on that module is a cycle, and no order.
            makes_cycle = are_apart and spelling.first and spelling.first == spelling.others
            for row, example in sampled(zip(main.HIDDEN, EXAMPLES), 8):
                # Without a shared object, nothing shows that two modules work in one account.
                is_note = row.weak or are_siblings or are_apart and row.shared == main.SAME_MODULE
                is_either_order_right = row.may_follow == "."
                for is_reversed in (False,) if makes_cycle or is_either_order_right else (False, True):
                    with self.subTest(name, waiter=[*example][-1], is_reversed=is_reversed):
                        found = self.finding(row, Respelled(example, spelling, is_reversed).files())
                        self.assertEqual((found["level"], WRONG_WAY in found["message"]),
                                         ("note" if is_note else "warning", is_reversed))

    def test_each_row_has_an_example(self):
        self.assertEqual(len(EXAMPLES), len(main.HIDDEN))

    def test_as_it_is_plainly_written(self):
        self.holds("plain")

    def test_through_local_values(self):
        self.holds("local values")

    def test_with_for_each(self):
        self.holds("for_each")

    def test_in_json(self):
        self.holds("JSON")

    def test_inside_a_module(self):
        self.holds("all in a module")

    def test_across_the_border_of_a_module(self):
        self.holds("the waiter in a module", "the needed block in a module", "only the waiter outside",
                   "only the needed block outside")

    def test_in_a_pair_of_modules(self):
        self.holds("a pair of modules")

    def test_in_all_these_ways_at_once(self):
        self.holds("all at once")


def call(name, *lines, source=""):
    return block(f'module "{name}"', f'source = "./{source or name}"', *lines)


def output(name, value):
    return block(f'output "{name}"', f"value = {value}")


def variable(name):
    return block(f'variable "{name}"', "default = null")


class Finding(Specs):

    def findings(self, files, *words):
        """Return the missing dependencies in these files alone."""
        shutil.rmtree(self.directory)
        self.files({"main.tf": files} if isinstance(files, str) else files)
        ran = self.run_main("review", "-json", *words)
        self.assertIn(ran.status, (0, 2), ran.out + ran.err)
        return [each for each in json.loads(ran.out)["findings"] if each["rule"] == "hidden-dependency"]


def certificate(*lines):
    return block("aws_acm_certificate.site", 'domain_name = "«shop¦store».example"', *lines)


VALIDATION = block("aws_acm_certificate_validation.site", "certificate_arn = aws_acm_certificate.site.arn")
VALIDATED = "aws_acm_certificate_validation.site.certificate_arn"


def listener(arn, *lines):
    return block("aws_lb_listener.https", f"certificate_arn = {arn}", *lines)


class ACertificateIsUsedThroughWhatHandsItOn(Specs):

    def test_replacing_it_is_found_on_each_way_to_its_user(self):
        for name, files in {
            "a validation": certificate() + VALIDATION + listener(VALIDATED),
            "a validation and a local value": certificate() + VALIDATION + block("locals", f"arn = {VALIDATED}")
            + listener("local.arn"),
            "an output": {"main.tf": call("tls") + listener("module.tls.arn"),
                          "tls/main.tf": certificate() + VALIDATION + output("arn", VALIDATED)},
            "two modules": {"main.tf": call("tls") + call("web", "arn = module.tls.arn"),
                            "tls/main.tf": certificate() + VALIDATION + output("arn", VALIDATED),
                            "web/main.tf": variable("arn") + listener("var.arn")},
            "a fallback": certificate("count = 1")
            + block("aws_acm_certificate_validation.site", "count = 1", "certificate_arn = aws_acm_certificate.site[0].arn")
            + listener('try(aws_acm_certificate_validation.site[0].certificate_arn, aws_acm_certificate.site[0].arn, "")'),
            "for_each": certificate('for_each = toset(["a"])')
            + block("aws_acm_certificate_validation.site", "for_each = aws_acm_certificate.site",
                    "certificate_arn = each.value.arn")
            + listener('aws_acm_certificate_validation.site["a"].certificate_arn'),
            "a distribution": certificate() + VALIDATION
            + block("aws_cloudfront_distribution.https", block("viewer_certificate", f"acm_certificate_arn = {VALIDATED}")),
        }.items():
            with self.subTest(name):
                found = [each["message"] for each in self.answer(files)["findings"] if each["rule"] == "gone-while-used"]
                self.assertIn(".https", " ".join(found))

    def test_nothing_is_said_if_it_is_not_gone_or_not_used(self):
        for name, files in {
            "the new one comes first": certificate(block("lifecycle", "create_before_destroy = true")) + VALIDATION
            + listener(VALIDATED),
            "only the validation uses it": certificate() + VALIDATION,
            "the listener has another": certificate() + VALIDATION
            + listener('"arn:other"', "depends_on = [aws_acm_certificate_validation.site]"),
            "only a tag changes": block("aws_acm_certificate.site", 'tags = { a = "«1¦2»" }') + VALIDATION + listener(VALIDATED),
        }.items():
            with self.subTest(name):
                self.assertNotIn("gone-while-used", self.rules(files))


APP_ROLE = block("aws_iam_role.app")
CLUSTER = block("aws_eks_cluster.app", "role_arn = aws_iam_role.app.arn")


def policy(*lines):
    return block("aws_iam_role_policy.app", "role = aws_iam_role.app.name", *lines)


class ADependsOnOnTheWrongSide(Finding):

    def test_the_advice_removes_it_and_adds_the_right_one(self):
        [found] = self.findings(APP_ROLE + CLUSTER + policy("depends_on = [aws_eks_cluster.app]"))
        self.says(found["fix"], """Remove aws_eks_cluster.app from the depends_on of aws_iam_role_policy.app (main.tf:8).
            Then make aws_eks_cluster.app wait: depends_on = [aws_iam_role_policy.app]""")

    def test_it_is_found_among_other_entries_with_a_key_and_behind_a_pause(self):
        counted = block("aws_eks_cluster.app", "count = 1", "role_arn = aws_iam_role.app.arn")
        for rest in (CLUSTER + policy("depends_on = [aws_iam_role.app, aws_eks_cluster.app]"),
                     counted + policy("depends_on = [aws_eks_cluster.app[0]]"),
                     CLUSTER + block("time_sleep.wait", "depends_on = [aws_eks_cluster.app]")
                     + policy("depends_on = [time_sleep.wait]")):
            with self.subTest(rest):
                [found] = self.findings(APP_ROLE + rest)
                self.assertIn(WRONG_WAY, found["message"])

    def test_an_order_that_can_be_meant_is_left_alone(self):
        def release(*lines):
            return (block("aws_eks_cluster.c") + block("helm_release.r", "name = aws_eks_cluster.c.name", *lines)
                    + block("aws_eks_node_group.n", "cluster_name = aws_eks_cluster.c.name", "depends_on = [helm_release.r]"))
        bucket = "bucket = aws_s3_bucket.b.id"
        for text in (release('chart = "cilium"'), release('chart = "shop"', "wait = false"),
                     block("aws_s3_bucket.b") + block("aws_s3_bucket_acl.a", bucket)
                     + block("aws_s3_bucket_ownership_controls.o", bucket, "depends_on = [aws_s3_bucket_acl.a]",
                             'rule { object_ownership = "BucketOwnerEnforced" }'),
                     block("data.aws_ssm_parameter.old", 'name = "/v"') + block(
                         "aws_ssm_parameter.new", 'name = "/v"', "overwrite = true",
                         "depends_on = [data.aws_ssm_parameter.old]")):
            with self.subTest(text):
                self.assertEqual([], self.findings(text))
        self.assertEqual(1, len(self.findings(release('chart = "shop"'))))

    def test_a_block_that_takes_a_value_from_the_waiter_is_its_consequence(self):
        for rest in (policy("policy = aws_eks_cluster.app.arn"),
                     policy("policy = aws_eks_cluster.app.arn", "depends_on = [aws_eks_cluster.app]"),
                     block("locals", "arn = aws_eks_cluster.app.arn") + policy("policy = local.arn")):
            with self.subTest(rest):
                self.assertEqual(self.findings(APP_ROLE + CLUSTER + rest, "-all"), [])


BUCKET = (variable("copy") + block("aws_s3_bucket.this") + output("arn", "aws_s3_bucket.this.arn")
          + block("aws_s3_bucket_versioning.this", "bucket = aws_s3_bucket.this.id"))


def replication(destination):
    return block("aws_s3_bucket_replication_configuration.this", "bucket = aws_s3_bucket.this.id",
                 block("rule", block("destination", f"bucket = {destination}")), "depends_on = [aws_s3_bucket_versioning.this]")


class TwoBlocksInDifferentModules(Finding):
    INNER = APP_ROLE + CLUSTER + output("role", "aws_iam_role.app.name")

    def test_a_value_is_advised_where_depends_on_would_make_a_cycle(self):
        outer = block("aws_iam_role_policy.app", "role = module.eks.role")
        for name, files in {
            "the root reads the module": {"main.tf": call("eks") + outer},
            "a sibling reads it": {"main.tf": call("eks") + call("iam", "role = module.eks.role"),
                                   "iam/main.tf": variable("role") + block("aws_iam_role_policy.app", "role = var.role")},
            "it lies two calls deep": {"main.tf": call("eks", source="around") + outer,
                                       "around/main.tf": call("eks", source="../eks") + output("role", "module.eks.role")},
        }.items():
            with self.subTest(name):
                [found] = self.findings({"eks/main.tf": self.INNER, **files}, "-all")
                self.assertIn("Pass a value of", found["fix"])
                self.assertNotIn("depends_on = ", found["fix"])

    def test_a_reference_into_another_call_of_the_module_makes_a_pair(self):
        for name, calls in {
            "directly": call("live", "copy = module.spare.arn", source="bucket") + call("spare", source="bucket"),
            "through a local value": call("live", "copy = local.arn", source="bucket") + call("spare", source="bucket")
            + block("locals", "arn = module.spare.arn"),
            "with count": call("live", "copy = module.spare[0].arn", source="bucket")
            + call("spare", "count = 1", source="bucket"),
        }.items():
            with self.subTest(name):
                found = self.findings({"main.tf": calls, "bucket/main.tf": BUCKET + replication("var.copy")}, "-all")
                self.assertEqual([(each["address"], each["needs"]) for each in found], [("module.live", "module.spare")])

    def test_modules_that_wait_or_share_nothing_make_no_pair(self):
        for name, calls in {
            "unrelated calls": call("live", source="bucket") + call("spare", source="bucket"),
            "a depends_on": call("live", "copy = module.spare.arn", "depends_on = [module.spare]", source="bucket")
            + call("spare", source="bucket"),
            "an output that waits": call("live", "copy = module.spare.ready", source="bucket") + call("spare", source="bucket"),
        }.items():
            with self.subTest(name):
                module = BUCKET + replication("var.copy") + output("ready", "aws_s3_bucket_versioning.this.id")
                self.assertEqual(self.findings({"main.tf": calls, "bucket/main.tf": module}, "-all"), [])

    def test_a_module_with_its_own_prerequisite_needs_no_other(self):
        module = block("aws_config_configuration_recorder.a") + block(
            "aws_config_config_rule.a", "depends_on = [aws_config_configuration_recorder.a]")
        self.assertEqual(self.findings({"main.tf": call("a") + call("b", source="a"), "a/main.tf": module}, "-all"), [])


class AGrantToAnotherAccount(Finding):
    OWN = "google_service_account.run.email"

    def needs(self, member, runs_as=OWN, kind="member"):
        argument = f"member = {member}" if kind == "member" else f"members = [{member}]"
        secret = block("volumes", block("secret", "secret = google_secret_manager_secret.url.id"))
        return [each["needs"] for each in self.findings(
            block("google_secret_manager_secret.url") + block("google_service_account.run", 'account_id = "runner"')
            + block("google_service_account.ci", 'account_id = "builder"') + block('variable "project"')
            + block("locals", 'ci = "serviceAccount:deploy@acme.iam.gserviceaccount.com"')
            + block(f"google_secret_manager_secret_iam_{kind}.grant", "secret_id = google_secret_manager_secret.url.id", argument)
            + block("google_cloud_run_v2_service.app", block("template", f"service_account = {runs_as}", secret)))
            if each["address"] == "google_cloud_run_v2_service.app"]

    def test_it_is_not_waited_for(self):
        for member in ('"serviceAccount:deploy@acme.iam.gserviceaccount.com"', "local.ci", '"user:ann@shop.example"',
                       '"serviceAccount:deploy@${var.project}.iam.gserviceaccount.com"', "google_service_account.ci.member"):
            for kind in ("member", "binding"):
                with self.subTest(member, kind=kind):
                    self.assertEqual(self.needs(member, kind=kind), [])

    def test_nor_if_both_accounts_are_written_out(self):
        self.assertEqual(self.needs("local.ci", runs_as='"app@acme.iam.gserviceaccount.com"'), [])

    def test_a_grant_that_may_be_for_the_waiter_still_is(self):
        for member, runs_as in (('"serviceAccount:runner@acme.iam.gserviceaccount.com"', self.OWN),
                                ("google_service_account.run.member", self.OWN),
                                ("local.ci, google_service_account.run.member", self.OWN),
                                ('google_service_account.ci.member, "serviceAccount:runner@acme.iam.gserviceaccount.com"',
                                 self.OWN),
                                ('"serviceAccount:service-1@serverless-robot-prod.iam.gserviceaccount.com"', self.OWN),
                                ('"serviceAccount:${var.project}"', self.OWN),
                                ('"group:robots@shop.example"', self.OWN),
                                ("local.ci", "var.project")):
            for kind in ("binding",) if ", " in member else ("member", "binding"):
                with self.subTest(member, runs_as=runs_as, kind=kind):
                    self.assertEqual(self.needs(member, runs_as, kind), [f"google_secret_manager_secret_iam_{kind}.grant"])


def adopted(address):
    return block("import", f"to = {address}", 'id = "deploy"')


class ALookupOfAnImportedObject(Specs):
    LOOKUP = block("data.aws_route53_zone.shop", 'name = "shop.example"')
    ZONE = block("aws_route53_zone.shop", 'name = "shop.example"')
    USER = block("aws_route53_record.www", "zone_id = data.aws_route53_zone.shop.zone_id")

    def warnings(self, files):
        return [each["rule"] for each in self.answer(files)["findings"] if each["level"] != "note"]

    def test_it_finds_the_object(self):
        role = 'name = "deploy"'
        described = block("aws_route53_zone.shop", 'name = "shop.example"', 'comment = "ours"', 'tags = { a = "b" }')
        for name, files in {
            "an old lookup": f"{self.LOOKUP}{self.USER}«¦{self.ZONE}{adopted('aws_route53_zone.shop')}»",
            "an object with more arguments": f"{self.LOOKUP}{self.USER}«¦{described}{adopted('aws_route53_zone.shop')}»",
            "a new lookup": f"{APP_ROLE}«¦{self.LOOKUP}{self.USER}{self.ZONE}{adopted('aws_route53_zone.shop')}»",
            "another type": block("data.aws_iam_role.ci", role)
            + f"«¦{block('aws_iam_role.ci', role)}{adopted('aws_iam_role.ci')}»",
            "in a module": {"main.tf": f"{self.LOOKUP}{self.USER}«¦{call('dns')}{adopted('module.dns.aws_route53_zone.shop')}»",
                            "dns/main.tf": self.ZONE},
        }.items():
            with self.subTest(name):
                self.assertEqual(self.warnings(files), [])

    def test_one_that_is_created_is_still_missed(self):
        for name, more in {"no import": "", "another import": block("aws_vpc.a") + adopted("aws_vpc.a"),
                           "another zone": block("aws_route53_zone.b", 'name = "b.example"')
                           + adopted("aws_route53_zone.b")}.items():
            with self.subTest(name):
                self.assertEqual(self.warnings(f"{APP_ROLE}«¦{self.LOOKUP}{self.USER}{self.ZONE}{more}»"), ["hidden-dependency"])
