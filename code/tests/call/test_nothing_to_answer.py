"""What is asked where there is nothing to answer from, and plans away from their stack."""
import json
import os
from typing import Any

from support import InStack, write


class WithoutConfiguration(InStack):
    """A question is refused with what is here instead, never answered with "No findings"."""

    def said(self, *words: str) -> str:
        """Return the error of a command in one line."""
        return " ".join(self.refused(*words).split())

    def test_every_question_is_refused(self) -> None:
        for words in ("validate", "order", "graph", "review"):
            error = self.said(words)
            self.assertIn("No configuration files", error)
            self.assertNotIn("destroy", error)

    def test_directories_below_that_have_one_are_named(self) -> None:
        for name in ("prod", ".terraform", "examples/one"):
            os.makedirs(self.path(name))
            write(self.path(name), "main.tf", "")
        self.assertIn("Found configuration files in prod, examples/one. Try the option -chdir=", self.said("order"))
        self.assertIn("/prod.", self.said("order"))

    def test_a_file_that_an_editor_renamed_is_named(self) -> None:
        write(self.directory, "main.tf.txt", "")
        self.assertIn("main.tf.txt is not read because of its extension: rename it to main.tf.", self.said("review"))

    def test_a_unit_of_terragrunt_is_called_one(self) -> None:
        write(self.directory, "terragrunt.hcl", "")
        self.assertIn("This is a Terragrunt unit", self.said("order"))


def references(*texts: str) -> Any:
    """Return an expression as a plan's JSON has it."""
    return {"references": list(texts)}


def resource(kind: str, name: str, **expressions: Any) -> Any:
    """Return a resource as a plan's JSON configures it."""
    return {"address": f"{kind}.{name}", "mode": "managed", "type": kind, "name": name,
            "provider_config_key": kind.partition("_")[0], "expressions": expressions}


SHOWN = {
    "format_version": "1.2", "planned_values": {},
    "resource_changes": [
        {"address": address, "provider_name": "example/cloud", "change": {"actions": ["create"], "before": None, "after": {}}}
        for address in ("cloud_net.a", "cloud_box.b", "module.m.cloud_disk.d", "module.m.cloud_copy.c", "cloud_lamp.l")],
    "configuration": {
        "provider_config": {"cloud": {"name": "cloud", "full_name": "example/cloud"}},
        "root_module": {
            "resources": [
                resource("cloud_net", "a"), resource("cloud_box", "b", disk=references("module.m.id", "module.m")),
                resource("cloud_lamp", "l", on=references("local.switch"), label={"constant_value": "${not} a reference"})],
            "module_calls": {"m": {
                "source": "example/m/cloud", "expressions": {"net": references("cloud_net.a.id", "cloud_net.a")},
                "module": {
                    "variables": {"net": {}},
                    "outputs": {"id": {"expression": references("cloud_copy.c.id", "cloud_copy.c")}},
                    "resources": [resource("cloud_disk", "d", net=references("var.net")),
                                  resource("cloud_copy", "c", rules=[{"of": references("cloud_disk.d[0].id", "cloud_disk.d[0]",
                                                                                       "cloud_disk.d")}])]}}}}}}


class PlansInJson(InStack):
    """What show -json printed knows its configuration, wherever it is read."""

    def setUp(self) -> None:
        super().setUp()
        write(self.directory, "plan.json", SHOWN)

    def waves(self) -> Any:
        """Return the waves."""
        return json.loads(self.done("order", "-json", "-plan=plan.json"))["waves"]

    def test_the_order_follows_its_references_inside_modules_too(self) -> None:
        self.assertEqual(self.waves(), [["cloud_lamp.l", "cloud_net.a"], ["module.m.cloud_disk.d"],
                                        ["module.m.cloud_copy.c"], ["cloud_box.b"]])

    def test_local_values_are_not_in_it_and_a_line_says_so(self) -> None:
        for command in ("order", "why"):
            ran = self.run_main(command, "-plan=plan.json")
            self.assertIn("omits local values", " ".join((ran.out + ran.err).split()))

    def test_without_its_configuration_it_says_what_is_missing(self) -> None:
        write(self.directory, "plan.json", {name: part for name, part in SHOWN.items() if name != "configuration"})
        for command in ("order", "why"):
            ran = self.run_main(command, "-plan=plan.json")
            self.assertIn("This plan comes without its configuration", ran.out + ran.err)

    def test_the_plans_own_directory_has_them(self) -> None:
        write(self.directory, "main.tf", """
resource "cloud_net" "a" {}
resource "cloud_box" "b" {
  disk = module.m.id
}
resource "cloud_lamp" "l" {
  on = local.switch
}
locals {
  switch = cloud_box.b.id
}
module "m" {
  source = "example/m/cloud"
  net    = cloud_net.a.id
}
""")
        self.assertEqual(self.waves()[-2:], [["cloud_box.b"], ["cloud_lamp.l"]])
        self.assertNotIn("local values", self.done("order", "-plan=plan.json"))

    def test_another_directory_does_not_matter(self) -> None:
        write(self.directory, "main.tf", 'resource "cloud_net" "a" {\n  on = cloud_box.b.id\n}\nresource "cloud_box" "b" {}\n')
        self.assertEqual(self.waves()[0], ["cloud_lamp.l", "cloud_net.a"])

    def test_why_says_that_something_has_no_step(self) -> None:
        plan = {**SHOWN, "resource_changes": SHOWN["resource_changes"][1:]}  # type: ignore[index]
        write(self.directory, "plan.json", plan)
        ran = self.run_main("why", "-plan=plan.json", "cloud_box.b", "cloud_net.a")
        self.assertEqual(ran.status, 2)
        self.assertIn("Error: The plan does not change cloud_net.a", ran.err)
