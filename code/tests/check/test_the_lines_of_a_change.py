"""The edit that a report names is the one whose undoing matters."""
import re
from unittest import mock

from native import ROOT_MODULE, Committed, Edited, block
from support import main, run, unwrapped

STORE = block('variable "name"', 'default = "n"') + block("aws_s3_bucket.a", "bucket = var.name")


class Placing(Edited):

    def report(self, texts):
        """Return the paragraphs on the causes."""
        return unwrapped(self.compared(texts).out.split("\n\n")[1])

    def places(self, texts):
        return re.findall(r"new/(\S+\.(?:hcl|tf)(?::\d+)?)", self.report(texts))


class ATerragruntInput(Placing):

    def places_in(self, *lines, base='name = "shop"'):
        read = 'read_terragrunt_config("../%s.hcl").locals'
        return self.places({"app/main.tf": STORE, "app/terragrunt.hcl": f"inputs = merge({read % 'base'}, {read % 'env'})\n",
                            "base.hcl": block("locals", base), "env.hcl": block("locals", *lines)})

    def test_an_override_in_a_merge_is_the_place_and_not_what_it_hides(self):
        self.assertEqual(["env.hcl:3"], self.places_in("size = «1¦2»", '«¦name = "prod"»', base='name = "«a¦b»"'))

    def test_two_edits_that_both_count_are_both_named(self):
        self.assertEqual(["env.hcl:2", "env.hcl:3"], self.places_in("a = «1¦2»", "b = «1¦2»", 'name = "${local.a}-${local.b}"'))

    def test_a_renamed_local_on_the_way_is_no_cause(self):
        self.assertEqual(["env.hcl:2"], self.places_in("a = «1¦2»", "«b¦c» = local.a", "name = local.«b¦c»"))

    def test_a_value_keeps_its_line_if_that_is_renamed_or_moved_too(self):
        self.assertEqual(["env.hcl:2"], self.places_in("«a = 1¦b = 2»", "size = 1", "name = local.«a¦b»"))
        self.assertEqual(["env.hcl:5"], self.places_in("«a = 1¦# gone»", "size = 1", "name = local.a", "«# none¦a = 2»"))

    def test_a_block_that_comes_where_the_value_goes_is_not_blamed(self):
        self.assertEqual(["env.hcl"], self.places_in('«name = "prod"¦tags = {\n}»'))

    def test_beside_a_name_that_only_terragrunt_resolves_no_bystander_is_blamed(self):
        for name in ("future.x", "values.x", "include.root.locals.x", "dependency.d.inputs.x"):
            unit = block("locals", "size = «1¦2»", "a = «1¦2»") + block('dependency "d"', 'config_path = "../d"')
            unit += f'inputs = {{ name = "${{local.a}}-${{{name}}}" }}\n'
            with self.subTest(name):
                self.assertEqual(["app/terragrunt.hcl:3"], self.places(
                    {"app/main.tf": STORE, "app/terragrunt.hcl": unit, "d/main.tf": STORE, "d/terragrunt.hcl": "inputs = {}\n"}))

    def test_past_the_bound_the_file_has_no_line(self):
        with mock.patch.object(main, "MOST_UNDO_WORK", 0):
            self.assertEqual(["env.hcl"], self.places_in("a = «1¦2»", "b = «1¦2»", "name = «1¦2»"))


class AnArgument(Placing):

    def test_of_two_edits_in_a_nested_block_only_the_one_that_forces_is_named(self):
        spec = block("spec", 'storage_class_name = "«a¦b»"', block("resources", 'requests = { storage = "«1¦2»Gi" }'))
        self.assertEqual(["main.tf:3"], self.places(block("kubernetes_persistent_volume_claim.a", spec)))

    def test_one_that_an_unknown_type_loses_is_the_cause_of_its_risk(self):
        self.assertIn("where: x_y.a.admin is removed", self.report(ROOT_MODULE + block("x_y.a", "«admin = true¦»")))

    def test_no_literal_is_promised_to_keep_what_lies_in_a_replaced_account(self):
        text = block("azurerm_storage_account.a", 'name = "«a¦b»"') + block(
            "azurerm_storage_container.c", "storage_account_name = azurerm_storage_account.a.id")
        self.assertIn("azurerm_storage_container.c", self.report(text))
        self.assertNotIn("present value", self.report(text))


class AUnitAboveTheDirectory(Committed):

    def test_its_edit_is_said_to_belong_to_another_stack(self):
        unit = 'terraform { source = "${get_repo_root()}/m" }\ninputs = { name = "%s" }\n'
        self.commit({"m/main.tf": STORE, "a/terragrunt.hcl": unit % "a", "a/b/terragrunt.hcl": unit % "b"})
        self.files({"a/terragrunt.hcl": unit % "c"})
        self.assertIn("terragrunt.hcl belongs to another stack", unwrapped(run(self.path("a/b"), "review", "-since=HEAD").out))
