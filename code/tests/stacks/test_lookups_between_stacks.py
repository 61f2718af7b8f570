"""A stack likely needs the one that makes what it asks for."""
import json
import shutil

from native import ROOT_MODULE, Committed, block
from stacks.repositories import ASKS, MAKES
from support import unwrapped

BUCKET = block("aws_s3_bucket.a", 'bucket = "acme-states"')


def backend(kind, *lines):
    return block("terraform", block(f'backend "{kind}"', *lines))


class Monorepo(Committed):

    def edges(self, stacks, **files):
        shutil.rmtree(self.directory)
        self.files({**{f"{name}/main.tf": text if "backend" in text else text + ROOT_MODULE
                       for name, text in stacks.items()}, **files})
        graph = json.loads(self.done("graph", "-json", "-full"))
        return " ".join(sorted(f"{each['address']}>{each['needs']}" for each in graph["edges"]))

    def is_joined(self, made, asked, **files):
        return self.edges({"base": made, "app": asked}, **files) == "app>base"


class ALookupWithOneMakerIsAnEdge(Monorepo):

    def test_by_name_key_or_tag(self):
        for kind, made, finder, asked in (
                ("azurerm_resource_group", 'name = "shop"', "", 'name = "NAME"'),
                ("google_service_account", 'account_id = "shop"', "", 'account_id = "NAME"'),
                ("aws_route53_zone", 'name = "shop.org"', "", 'name = "NAME.org."'),
                ("aws_vpc", 'tags = merge(var.a, { Name = "shop" })', "", 'tags = { Name = "NAME" }'),
                ("aws_subnet", 'tags = { Tier = "shop" }', "aws_subnets",
                 block("filter", 'name = "tag:Tier"', 'values = ["NAME"]')),
                ("aws_security_group", 'name = "shop"', "", block("filter", 'name = "group-name"', 'values = ["NAME"]')),
                ("aws_secretsmanager_secret", 'name = "shop"', "aws_secretsmanager_secret_version", 'secret_id = "NAME"'),
                ("aws_ssm_parameter", 'name = "/my/shop/database_password"', "aws_ssm_parameters_by_path", 'path = "/my/NAME"'),
                ("aws_acm_certificate", 'domain_name = "shop.org"', "", 'domain = "NAME.org"'),
                ("aws_s3_object", 'bucket = "b"\nkey = "shop"', "", 'bucket = "b"\nkey = "NAME"'),
                ("kubernetes_secret_v1", 'metadata { name = "shop" }', "kubernetes_secret", 'metadata { name = "NAME" }')):
            found = [self.is_joined(block('variable "a"') + block(f"{kind}.a", made),
                                    block(f"data.{finder or kind}.a", asked.replace("NAME", name))) for name in ("shop", "mill")]
            self.assertEqual([True, False], found, kind)

    def test_inside_a_module_unless_that_is_switched_off(self):
        for count in (0, 1):
            call = block('module "m"', 'source = "../modules/m"', f"count = {count}")
            self.assertEqual(count, self.is_joined(MAKES, call, **{"modules/m/main.tf": ASKS}))

    def test_a_registry_module_makes_what_it_is_named_after(self):
        call = block('module "m"', 'source = "terraform-aws-modules/eks/aws"', 'cluster_name = "shop"')
        self.assertTrue(self.is_joined(call, block("data.aws_eks_cluster.a", 'name = "shop"')))

    def test_a_partly_known_name_has_to_say_enough(self):
        start = block('variable "a"') + block('variable "b"')
        for made, asked, joined in (("${var.a}-vpc", "${var.a}-vpc", True), ("orders-${var.a}", "orders-dev", True),
                                    ("${var.a}ReadOnly", "S3ReadOnly", False), ("${var.a}", "${var.a}", False),
                                    ("${var.a}-db", "${var.b}-db", False)):
            self.assertEqual(joined, self.is_joined(start + MAKES.replace("/shop/port", made),
                                                    start + ASKS.replace("/shop/port", asked)), made)

    def test_a_tfvars_file_may_tell_it(self):
        files = {f"base/{name}.tfvars": f'a = "{name}"' for name in ("shop", "mill")}
        self.assertTrue(self.is_joined(block('variable "a"') + MAKES.replace("shop", "${var.a}"), ASKS, **files))


class NoEdgeIsBetterThanAFalseOne(Monorepo):

    def test_a_known_region_or_account_rules_it_out(self):
        for line in ('region = "N"', 'profile = "N"', 'assume_role { role_arn = "arn:aws:iam::N:role/a" }'):
            one, two = (block('provider "aws"', line.replace("N", each)) for each in "12")
            self.assertEqual([True, False], [self.is_joined(one + MAKES, each + ASKS) for each in (one, two)], line)

    def test_so_does_another_parent_or_kind_of_zone(self):
        def secret(mode, vault):
            return block("data.azurerm_key_vault.a", f'name = "{vault}"') + block(
                f"{mode}azurerm_key_vault_secret.a", 'name = "token"', "key_vault_id = data.azurerm_key_vault.a.id")
        self.assertEqual([True, False], [self.is_joined(secret("", "one"), secret("data.", each)) for each in ("one", "two")])
        self.assertFalse(self.is_joined(block("aws_route53_zone.a", 'name = "a.org"', "vpc {}"),
                                        block("data.aws_route53_zone.a", 'name = "a.org"')))

    def test_or_another_vpc(self):
        group = 'name = "web"\nvpc_id = data.aws_vpc.a.id'
        made = block("data.aws_vpc.a", 'tags = { Name = "shop" }') + block("aws_security_group.a", group)
        found = [self.is_joined(made, block("data.aws_vpc.a", line) + block("data.aws_security_group.a", group))
                 for line in ('tags = { Name = "shop" }', 'tags = { Name = "old" }', "default = true")]
        self.assertEqual([True, False, False], found)

    def test_a_chosen_environment_has_only_its_own_edges(self):
        files = {f"app/{name}.tfvars": f'a = "{name}"' for name in ("shop", "mill")}
        self.assertTrue(self.is_joined(MAKES, block('variable "a"') + ASKS.replace("shop", "${var.a}"), **files))
        self.assertIn("wave 1: app, base", self.done("order", "-environment=mill"))

    def test_none_crosses_environments(self):
        self.assertEqual("", self.edges({"base-dev": MAKES, "app/production": ASKS}))
        self.assertEqual("", self.edges({"north/base": MAKES, "south/base": "", "south/app": ASKS}))
        self.assertEqual("north/app>north/base south/app>south/base",
                         self.edges({"north/base": MAKES, "north/app": ASKS, "south/base": MAKES, "south/app": ASKS}))

    def test_a_tie_is_a_note_however_near_one_maker_is(self):
        self.assertEqual("", self.edges({"shop/base": MAKES, "shop/app": ASKS, "mill": MAKES}))
        self.assertIn("created by mill, shop/base", self.run_main("order").err)
        self.assertEqual(2, self.run_main("why", "shop/app", "mill").status)

    def test_a_stack_that_makes_it_too_needs_no_other(self):
        self.assertFalse(self.is_joined(MAKES, MAKES + ASKS))

    def test_only_the_edges_that_close_a_cycle_are_left_out(self):
        makes, asks = (each.replace("port", "host") for each in (MAKES, ASKS))
        self.assertEqual("c>a", self.edges({"a": MAKES + asks, "b": makes + ASKS, "c": ASKS}))
        self.assertIn("close a cycle", self.run_main("order").err)

    def test_a_secret_name_is_not_shown(self):
        self.assertTrue(self.is_joined(MAKES, ASKS.replace('"/shop/port"', 'sensitive("/shop/port")')))
        self.assertNotIn("/shop/port", str(self.run_main("why", "app", "base")))


class ABackendAsksForItsBucket(Monorepo):

    def test_in_each_cloud(self):
        for kind, made, argument in (("s3", BUCKET, "bucket"),
                                     ("gcs", block("google_storage_bucket.a", 'name = "${uuid()}-states"'), "bucket"),
                                     ("azurerm", block("azurerm_storage_account.a", 'name = "acme-states"'),
                                      "storage_account_name")):
            self.assertTrue(self.is_joined(made, backend(kind, f'{argument} = "acme-states"')), kind)

    def test_but_is_no_dependent_of_an_edit_there(self):
        own = backend("s3", 'bucket = "acme-states"')
        self.edges({"base": BUCKET + MAKES, "app": own + ASKS, "web": own})
        self.commit({})
        self.files({"base/more.tf": block("terraform_data.a")})
        self.assertEqual(["app"], json.loads(self.done("order", "-since=HEAD", "-json"))["dependents"])

    def test_an_empty_one_goes_by_the_path_that_a_key_spells(self):
        for key, edges in (("dev/net/terraform.tfstate", "app>all/dev/net"), ("acme/prod/net.tfstate", "app>all/prod/net"),
                           ("qa/net/terraform.tfstate", ""), ("net.tfstate", "")):
            reader = ROOT_MODULE + block("data.terraform_remote_state.a", 'backend = "s3"', f'config = {{ key = "{key}" }}')
            self.assertEqual(edges, self.edges({"app": reader, "all/dev/net": "", "all/prod/net": ""}), key)


class EveryAnswerHasTheEdge(Monorepo):

    def setUp(self):
        super().setUp()
        self.edges({"base": MAKES, "app": ASKS})

    def test_order_has_it_in_both_directions_and_says_what_it_has_followed(self):
        self.assertIn("wave 1: base\nwave 2: app", self.done("order"))
        self.assertIn("wave 1: app (destroy)\n", self.done("order", "-destroy"))
        self.assertIn("are not visible", self.done("order"))

    def test_why_shows_both_blocks_and_no_advice(self):
        self.assertEqual('Likely, as app looks up what base creates: app | data.aws_ssm_parameter.a: name = "/shop/port"'
                         " (app/main.tf:1), likely aws_ssm_parameter.a (base/main.tf:1) base",
                         unwrapped(self.run_main("why", "app", "base").out))
        self.assertIn("Likely, as app looks up", self.run_main("why", "-destroy", "base", "app").out)

    def test_a_change_that_breaks_the_lookup_still_has_it_as_a_dependent(self):
        self.commit({})
        self.files({"base/main.tf": MAKES.replace("port", "host") + ROOT_MODULE})
        self.assertEqual(["app"], json.loads(self.done("order", "-since=HEAD", "-json"))["dependents"])

    def test_no_picture_lets_likely_edges_stand_for_a_sure_one(self):
        state = block("data.terraform_remote_state.a", 'backend = "s3"', 'config = { bucket = "b", key = "base" }')
        self.edges({"base": MAKES + backend("s3", 'bucket = "b"', 'key = "base"'), "db": ASKS + MAKES.replace("port", "db"),
                    "app": ROOT_MODULE + state + ASKS.replace("port", "db")})
        self.assertIn('"app" -> "base";', self.done("graph"))

    def test_each_picture_marks_it_as_likely(self):
        for form, mark in (("dot", "dotted"), ("mermaid", "-. likely"), ("svg", '<path class="likely'),
                           ("json", '"likely": true')):
            for words in ([], ["-type=plan-destroy"]):
                self.assertIn(mark.replace(" ", ""), self.done("graph", f"-format={form}", *words).replace(" ", ""))


class ALookupHidesWhatAForecastHides(Monorepo):

    def test_the_value_of_a_variable_or_a_local_that_is_named_as_a_secret(self):
        for source, name, files in ((block('variable "api_token"', 'default = "hunter22"'), "var.api_token", {}),
                                    (block("locals", 'db_password = "hunter22"'), "local.db_password", {}),
                                    (block('variable "secret"'), "var.secret", {"app/prod.tfvars": 'secret = "hunter22"'})):
            self.assertTrue(self.is_joined(MAKES.replace("port", "hunter22"), source + ASKS.replace("port", f"${{{name}}}"),
                                           **files))
            for words in (["why", "app", "base"], ["order", "-all"], ["graph", "-json"], ["graph", "-format=html"]):
                self.assertNotIn("hunter22", "".join(map(str, self.run_main(*words))), words)


class WhatIsKnownIsUsed(Monorepo):

    def test_an_installed_module_makes_and_asks_and_a_missing_one_is_counted(self):
        call = block('module "m"', 'source = "git::https://h.example/m.git"')
        listed = {"Modules": [{"Key": "m", "Source": "git::https://h.example/m.git", "Dir": ".terraform/modules/m"}]}
        files = {f"{stack}/.terraform/modules/{name}": content for stack, text in (("base", MAKES), ("app", ASKS))
                 for name, content in (("modules.json", listed), ("m/main.tf", text))}
        self.assertTrue(self.is_joined(call, call, **files))
        self.assertRegex(self.run_main("why", "app", "base").out, r"app/\.terraform/modules/m/main\.tf:1")
        self.assertNotIn("not downloaded", self.run_main("order").err)
        self.assertFalse(self.is_joined(call, call))
        self.assertIn("not downloaded in 2 stacks", self.run_main("order").err)

    def test_so_is_each_declared_environment(self):
        for value, setting in (("terraform.workspace", 'workspace = "shop"'), ("var.a", 'vars = { a = "shop" }'),
                               ("var.a", 'env = { TF_VAR_a = "shop" }')):
            made = block('variable "a"') + block("aws_sqs_queue.a", f"name = {value}")
            self.assertTrue(self.is_joined(made, block("data.aws_sqs_queue.a", 'name = "shop"'),
                                           **{".minigraph.hcl": block('environment "a"', 'stacks = ["base"]', setting)}))

    def test_an_exact_name_beats_a_vague_one(self):
        vague = block('variable "a"') + MAKES.replace("port", "p${var.a}rt")
        self.assertEqual("app>base", self.edges({"app": ASKS, "base": MAKES, "other": vague}))

    def test_fragments_do_not_push_out_the_stacks_that_a_script_completes_with_them(self):
        self.files({"common/main.tf": ROOT_MODULE + block('variable "a"'), "app/main.tf": block("x_y.a", "b = var.a")})
        self.assertIn("app", json.loads(self.done("order", "-json"))["waves"][0])


class WhatIsNotKnownIsAdmitted(Monorepo):

    def test_a_name_that_only_may_fit_makes_no_edge_and_no_no(self):
        secret = 'metadata {\nname = "database"\nnamespace = %s\n}'
        for kind, made, asked in (("aws_sqs_queue", "name = var.a", 'name = "shop"'),
                                  ("aws_vpc", 'tags = { Name = "a-shop-b" }', 'tags = { Name = "*shop*" }'),
                                  ("kubernetes_secret", secret % '"shop"', secret % "var.a")):
            self.assertFalse(self.is_joined(*(block('variable "a"') + block(f"{mode}{kind}.a", body)
                                              for mode, body in (("", made), ("data.", asked)))))
            ran = self.run_main("why", "app", "base")
            self.assertEqual((2, 1), (ran.status, self.run_main("why", "base", "app").status))
            self.assertRegex(ran.out, r"app/main\.tf:3.*base/main\.tf:3")

    def test_validate_names_a_missing_module_and_takes_no_empty_stack_for_one(self):
        self.edges({"app": block('module "m"', 'source = "a/b/c"'), "base": MAKES, "empty": ""})
        told = unwrapped(self.done("validate"))
        self.assertRegex(told, r"no provider schemas.*module\.m in \S*app")
        self.assertNotIn("whose module", told)

    def test_many_notes_are_counted_in_one_line(self):
        self.edges({"base": MAKES, **{f"app{number}": ASKS for number in range(6)}})
        self.assertEqual('6 likely edges. "minigraph order -all" lists them.\n\n', self.run_main("order").err)
        self.assertEqual(6, self.run_main("order", "-all").err.count("needs base"))
