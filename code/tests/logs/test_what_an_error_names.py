"""An answer rests on what the error names, and begins with the failure."""
import re

from native import Stacks, block
from support import unwrapped


class Explaining(Stacks):

    def told(self, text, error, **files):
        self.files({"main.tf": text, "error.txt": f"Error: {error}\n", **files})
        return unwrapped(self.done("explain", "error.txt"))


class ARoleInAnArn(Explaining):

    ERROR = "Nonexistent role: arn:aws:iam::1:role/team/build-agent\n  with aws_ssm_activation.a,"
    STACK = block("aws_iam_instance_profile.p", 'name = "build-agent"') + block("aws_ssm_activation.a")

    def test_a_role_of_that_name_is_meant_and_no_instance_profile(self):
        for role in ("", block("aws_iam_role.r", 'name = "build-agent"')):
            told = self.told(self.STACK + role, self.ERROR)
            self.assertEqual((bool(role), False), ("aws_iam_role.r" in told, "instance_profile" in told))

    def test_the_failure_comes_first_and_the_files_that_were_used_last(self):
        self.assertRegex(self.told(self.STACK, self.ERROR), r"\AFailed: .*Using the current files only.*-since\.\Z")


class AMockOutput(Explaining):

    def test_it_is_named_only_if_the_error_quotes_it_and_the_block_gets_it(self):
        unit = block('dependency "net"', 'config_path = "../net"', 'mock_outputs = { ids = ["vpc-mocked"] }') + (
            "inputs = { vpc = dependency.net.outputs.ids[0] }\n")
        text = block('variable "vpc"') + block("aws_subnet.a", "vpc_id = var.vpc") + block("aws_subnet.b")
        for quote, name, is_named in (("vpc-mocked", "a", True), ("vpc-real", "a", False), ("vpc-mocked", "b", False)):
            told = self.told(text, f"{quote} does not exist\n  with aws_subnet.{name},", **{"terragrunt.hcl": unit})
            self.assertEqual(is_named, "mock value of dependency.net.outputs.ids" in told, told)


class ALateRead(Explaining):

    def test_the_targets_are_all_that_it_waits_for(self):
        text = ("".join(block(f"random_pet.{name}") for name in "abcde")
                + block("locals", 'both = "${random_pet.b.id}-${random_pet.c.id}"')
                + block("data.x_y.first", "a = random_pet.a.id", "b = local.both")
                + block("data.x_y.second", "a = data.x_y.first.id", "depends_on = [random_pet.d]")
                + block("x_y.z", "count = length(data.x_y.second.ids)"))
        told = self.told(text, "Invalid count argument\n  with x_y.z,\nThe value cannot be determined until apply.")
        self.assertEqual([*"abcd"], sorted(re.findall(r"-target=random_pet.(\w)", told)))

    def test_they_cover_each_instance_of_its_module(self):
        module = block("random_pet.a") + block("x_y.z", "count = length(random_pet.a.id)")
        told = self.told(block('module "m"', 'source = "./m"', "count = 2"), "Invalid count argument\n  with module.m[0].x_y.z,\n"
                         "The value cannot be determined until apply.", **{"m/main.tf": module})
        self.assertEqual(["0", "1"], re.findall(r"-target='module.m\[(\d)\].random_pet.a'", told))


class TheAdvisedTargetsReachAllSources(Explaining):

    def targets(self, repetition, names="a b"):
        keys = ", ".join(f"tls_private_key.{name}.public_key_pem" for name in names.split())
        module = "".join(block(f"tls_private_key.{name}") for name in names.split()) + block('output "keys"', f"value = [{keys}]")
        text = block('variable "n"') + block('module "m"', 'source = "./m"', repetition) + block(
            "x_y.user", "for_each = toset(flatten([for each in module.m : each.keys]))")
        error = ('Invalid for_each argument\n\n  on main.tf line 8, in resource "x_y" "user":\n\n'
                 'It cannot be determined until apply.')
        return [each.rstrip(".") for each in re.findall(r"-target='?([^\s']+)", self.told(text, error, **{"m/main.tf": module}))]

    def test_each_has_the_key_of_its_module(self):
        self.assertEqual(["module.m[0].tls_private_key.a", "module.m[0].tls_private_key.b"], self.targets("count = 1"))
        self.assertEqual([f'module.m["{key}"].tls_private_key.a' for key in "xy"],
                         self.targets("for_each = { x = 1, y = 2 }", "a"))

    def test_the_call_stands_for_unknown_keys_and_for_a_long_list(self):
        self.assertEqual([["module.m"]] * 2, [self.targets("count = var.n"), self.targets("count = 5")])

    def test_the_engine_names_each_source_too(self):
        self.root(block("random_pet.a") + block("random_pet.b") + block(
            "terraform_data.c", "for_each = toset([random_pet.a.id, random_pet.b.id])"))
        self.done("apply", *re.findall(r"-target=\S+", self.refused("plan")))
        self.done("plan")


class ANameThatSeveralResourcesShare(Explaining):

    def blamed(self, words, *kinds):
        text = "".join(block(f"{kind}.a", 'name = "order-events"') for kind in kinds) + block("x_y.z")
        told = self.told(text, f"403: Permission denied on {words}\n  with x_y.z,")
        return [kind for kind in kinds if kind in told]

    def test_blames_none_by_itself(self):
        self.assertEqual([], self.blamed('"order-events"', "aws_sqs_queue", "aws_sns_topic"))

    def test_a_type_before_it_tells_which_is_meant(self):
        for words, *kinds in (("projects/p/topics/order-events", "google_pubsub_topic", "google_storage_bucket"),
                              ("arn:aws:dynamodb:eu:1:table/order-events", "aws_dynamodb_table", "aws_sqs_queue"),
                              ('Vault "order-events"', "azurerm_key_vault", "azurerm_eventhub")):
            self.assertEqual(kinds[:1], self.blamed(words, *kinds))

    def test_a_topic_that_is_not_in_the_files_is_no_bucket(self):
        self.assertEqual([], self.blamed("projects/p/topics/order-events", "google_storage_bucket"))


class AzureNamesTheGroupInWhichItHasLooked(Explaining):
    STACK = (block("azurerm_resource_group.g", 'name = "rg-shop"') + block("azurerm_virtual_network.n", 'name = "net-shop"')
             + block("azurerm_subnet.s", 'resource_group_name = "rg-shop"', 'virtual_network_name = "net-shop"'))

    def blamed(self, error):
        told = self.told(self.STACK, f"creating Subnet: {error}\n  with azurerm_subnet.s,")
        return [each for each in ("azurerm_resource_group.g", "azurerm_virtual_network.n") if f"{each}.name" in told]

    def test_so_what_is_missing_there_is_blamed(self):
        self.assertEqual(["azurerm_virtual_network.n"], self.blamed(
            "The Resource 'Microsoft.Network/virtualNetworks/net-shop' under resource group 'rg-shop' was not found."))

    def test_so_that_name_is_no_evidence_against_the_group(self):
        error = "The Resource 'Microsoft.Network/x/other' under resource group 'rg-shop' was not found."
        self.assertNotIn("The error mentions its name", self.told(self.STACK, f"creating: {error}\n  with azurerm_subnet.s,"))

    def test_a_missing_group_has_other_words(self):
        self.assertEqual(["azurerm_resource_group.g"], self.blamed("Resource group 'rg-shop' could not be found."))


class AnObjectThatIsStillBeingProvisioned(Explaining):

    def test_means_busy_if_it_is_in_the_way_of_this_one(self):
        for error, is_busy in (("Cannot update link 'a' as it is still being provisioned.", True),
                               ("another link is still being provisioned", True),
                               ("timeout: the link is still being provisioned", False)):
            told = self.told(block("x_link.a", "count = 2"), f"creating link: {error}\n  with x_link.a[0],")
            self.assertEqual(is_busy, "parallelism" in told, told)


class AUserThatTheLogShowsDestroyed(Explaining):
    STACK = block("x_firewall.f") + block("x_server.s", "firewall = x_firewall.f.id")
    LOG = ("x_server.s: Destroying... [id=1]\nx_server.s: Destruction complete after 1s\n"
           "x_firewall.f: Destroying... [id=2]\nError: firewall 2 is still in use\n")

    def test_is_called_destroyed_and_the_command_may_work_later(self):
        self.assertIn("This run has destroyed x_server.s already. If nothing else uses it, the same command may",
                      self.told(self.STACK, "", **{"error.txt": self.LOG}))

    def test_but_waiting_is_not_advised_while_another_user_is_there(self):
        told = self.told(self.STACK + block("x_server.t", "firewall = x_firewall.f.id"), "", **{"error.txt": self.LOG})
        self.assertEqual((True, False), ("has destroyed x_server.s already" in told, "a little later" in told))


class AnEverydayErrorGetsOneStepWithItsCondition(Explaining):

    def test_a_secret_that_is_scheduled_for_deletion_is_restored_before_an_import(self):
        error = "creating Secret: a secret with this name is already scheduled for deletion.\n  with aws_secretsmanager_secret.a,"
        self.assertIn("restore it there, and then import it", self.told(block("aws_secretsmanager_secret.a"), error))

    def test_prevent_destroy_in_a_deliberate_destroy(self):
        stack = block("terraform_data.a", block("lifecycle", "prevent_destroy = true"))
        self.root(stack)
        self.done("apply")
        told = self.told(stack, "", **{"error.txt": self.refused("destroy")})
        self.assertRegex(told, "To keep it, undo .* Only if you mean to lose it, set prevent_destroy to false")
        self.assertNotIn("For guesses", told)
        self.root(stack.replace("true", "false"))
        self.assertIn("1 destroyed", self.done("destroy"))

    def test_a_moved_object_that_still_exists(self):
        self.root(block("terraform_data.a"))
        self.done("apply")
        move = block("moved", "from = terraform_data.a", "to = terraform_data.b")
        self.assertIn("swap from and to. If the object is to move, declare it only at",
                      self.told(block("terraform_data.a") + move, "Moved object still exists"))
        for repaired in (block("terraform_data.b") + move, block("terraform_data.a")):
            self.root(repaired)
            self.assertNotIn("destroyed", self.done("plan"))

    def test_a_held_state_lock(self):
        self.assertRegex(self.told(block("x_y.a"), "Error acquiring the state lock"),
                         "names a run, wait for that. Only if you are sure that it has ended, .*force-unlock")


class ALateReadInAPlanOfTerraform013(Explaining):

    def test_is_traced_to_its_depends_on(self):
        self.files({"main.tf": block("x_queue.q", "delay = 5") + block("data.x_zone.z", 'name = "a"', "depends_on = [x_queue.q]"),
                    "plan.txt": """
  # data.x_zone.z will be read during apply
  # (config refers to values not yet known)
 <= data "x_zone" "z"  {
      + id   = (known after apply)
      + name = "a"
    }

  # x_queue.q will be updated in-place
  ~ resource "x_queue" "q" {
      ~ delay = 0 -> 5
    }

Plan: 0 to add, 1 to change, 0 to destroy.
"""})
        self.assertIn("depends_on", self.done("why", "data.x_zone.z", "-plan=plan.txt"))
