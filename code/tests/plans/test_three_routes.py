"""The forecast, the text and the saved plan of one edit give the same order. «OLD¦NEW» marks an edit."""
import json

import main
from check.ways_out import Following
from native import block

FIRST = "lifecycle { create_before_destroy = true }"
TEXT = """
  # terraform_data.user must be replaced
+/- resource "terraform_data" "user" {
      ~ triggers_replace = "x" -> 1
    }

  # terraform_data.old will be destroyed
  - resource "terraform_data" "old" {
      - id = "x" -> null
    }

Plan: 1 to add, 0 to change, 2 to destroy.

Error: Cycle: terraform_data.user, terraform_data.user (destroy deposed 1f), terraform_data.old (destroy)
"""


def leaving(flag, kind="terraform_data"):
    """Return an edit that replaces a block, and deletes another that it has used."""
    user = block("terraform_data.user", f"triggers_replace = [«{kind}.old.id¦»]", flag)
    return {"main.tf": f"«{block(f'{kind}.old')}¦»" + user}


def rules(answer):
    return [each["rule"] for each in answer["findings"]]


class Loops(Following):

    def test_the_forecast_fails_where_the_real_tools_end_in_a_cycle_also_across_providers(self):
        for kind in ("terraform_data", "random_pet"):
            finding, = self.change(leaving(f"«¦{FIRST}»", kind))["findings"]
            self.assertEqual(("loop", 3), (finding["rule"], finding["message"].count("\n") + 1))
            self.assertIn(f"create_before_destroy to {kind}.old", finding["fix"])

    def test_it_is_uncertain_if_only_the_state_knows_an_inherited_flag(self):
        self.assertEqual([], rules(self.change(leaving(FIRST))))
        self.assertIn("It is uncertain whether", str(json.loads(self.run_main("order", "-since=HEAD", "-json").out)["notes"]))

    def test_a_text_that_ends_in_the_error_explains_it_or_names_the_command_that_does(self):
        self.change(leaving(FIRST))
        self.assertIn("loop", rules(self.reviewed({"plan.txt": TEXT}, "-plan=plan.txt")[1]))
        for words in (["review", "-plan=plan.txt"], ["timings", "plan.txt"]):
            self.assertIn("minigraph explain -since=COMMIT", self.run_main(*words).out)

    def test_the_advice_to_create_first_warns_if_it_would_close_one(self):
        text = block("aws_security_group.a", 'name = «aws_vpc.old.id¦"b"»', 'description = "«a¦b»"') + block(
            "aws_instance.a", "vpc_security_group_ids = [aws_security_group.a.id]")
        for old, warns in ((f"«{block('aws_vpc.old')}¦»", True), (block("aws_vpc.old"), False)):
            finding, = self.change({"main.tf": old + text})["findings"]
            self.assertEqual(warns, "Apply that setting alone first" in finding["fix"])


class Steps(Following):

    def nodes(self, text):
        self.change({"main.tf": text})
        return {each["address"]: each for each in json.loads(self.run_main("graph", "-since=HEAD", "-json").out)["nodes"]}

    def test_a_deleted_block_waits_for_what_its_provider_needs(self):
        nodes = self.nodes(block("terraform_data.a", "input = «1¦2»") + f"«{block('tls_private_key.k')}¦»"
                           + block('provider "tls"', block("proxy", "url = terraform_data.a.id")))
        self.assertEqual(2, nodes["tls_private_key.k (destroy)"]["wave"])

    def test_a_data_source_is_read_and_not_created(self):
        nodes = self.nodes(block("terraform_data.a", "input = «1¦2»") + block("data.x_y.d", "name = terraform_data.a.output"))
        self.assertEqual("read", nodes["data.x_y.d"]["action"])

    def test_a_trigger_that_names_the_key_of_a_map_with_a_dot_is_uncertain(self):
        for step, is_sure in ((".k", False), ('["k"]', True)):
            text = block("random_pet.a", 'keepers = { k = "«1¦2»" }') + block(
                "terraform_data.b", block("lifecycle", f"replace_triggered_by = [random_pet.a.keepers{step}]"))
            self.assertEqual(is_sure, self.change({"main.tf": text})["changes"][-1]["sure"])

    def test_the_remark_that_opentofu_repeats_is_no_part_of_the_old_value(self):
        line = main.printed_line('  ~ a = "x" # forces replacement -> (known after apply) # forces replacement')
        self.assertEqual(('"x" -> (known after apply)', True), (line.text, line.forces))


class Findings(Following):

    def test_a_self_link_is_a_use_and_a_filter_is_none(self):
        for name, found in (("default_service", ["removed-too-early"]), ("filter_values", [])):
            text = f"«{block('google_compute_backend_service.a')}¦»" + block(
                "google_compute_url_map.m", f'{name} = «google_compute_backend_service.a.self_link¦"b"»')
            self.assertEqual(found, rules(self.change({"main.tf": text})))

    def test_the_lifecycle_of_opentofu_may_read_a_variable_and_keep_a_replaced_object(self):
        for line, found in (("prevent_destroy = var.on", {"prevent-destroy", "data-loss"}),
                            ("prevent_destroy = !var.on", {"data-loss"}), ("destroy = false", set())):
            text = block('variable "on"', "default = true") + block("aws_s3_bucket.a", 'bucket = "«a¦b»"',
                                                                    block("lifecycle", line))
            self.assertEqual(found, set(rules(self.change({"main.tofu": text}))), line)
