"""Syntax of the newer releases of Terraform and OpenTofu, and the edges that it makes."""
import json
import os

from support import InStack, write

LAMPS = 'resource "cloud_lamp" "a" {}\nresource "cloud_lamp" "b" {}\n'


class Edges(InStack):
    """Who waits for whom."""

    def assert_waits(self, text: str, first: str, second: str, **modules: str) -> None:
        """Check that one waits for the other, and not the other way round."""
        write(self.directory, "main.tf", text)
        for name, content in modules.items():
            os.makedirs(self.path(name), exist_ok=True)
            write(self.path(name), "main.tf", content)
        ran = self.run_main("why", first, second)
        self.assertEqual(ran.status, 0, ran.out + ran.err)
        self.assertEqual(self.run_main("why", second, first).status, 1)

    TRIGGER = LAMPS + """
action "cloud_call" "ring" {
  config {
    on = cloud_lamp.b.id
  }
}
resource "cloud_door" "front" {
  lifecycle {
    action_trigger {
      events  = [%s]
      actions = [action.cloud_call.ring]
    }
  }
}
"""

    def test_an_action_runs_after_the_resource_that_triggers_it(self) -> None:
        self.assert_waits(self.TRIGGER % "after_create", "action.cloud_call.ring", "cloud_door.front")
        self.assert_waits(self.TRIGGER % "after_create", "action.cloud_call.ring", "cloud_lamp.b")

    def test_or_before_it(self) -> None:
        self.assert_waits(self.TRIGGER % "before_update", "cloud_door.front", "action.cloud_call.ring")

    def status_with_caller(self, versions: str, event: str = "before_update", named: str = "cloud_door.front.id") -> int:
        text = (self.TRIGGER % event).replace("cloud_lamp.b.id", named) + "locals { door = cloud_door.front.id }\n"
        write(self.directory, "main.tf", f'terraform {{ required_version = "{versions}" }}\nmodule "m" {{ source = "./m" }}\n')
        os.makedirs(self.path("m"), exist_ok=True)
        write(self.path("m"), "main.tf", text)
        return self.run_main("validate").status

    def test_from_terraform_1_16_on_an_action_may_name_the_resource_that_calls_it(self) -> None:
        for versions, event in ((">= 1.16", "before_update"), ("1.17.1", "before_create, after_create"),
                                (">= 1.0", "before_destroy")):
            self.assertEqual(0, self.status_with_caller(versions, event), versions)
            self.assertEqual(0, self.run_main("why", "module.m.cloud_door.front", "module.m.action.cloud_call.ring").status)

    def test_but_not_where_an_earlier_version_may_run_nor_through_another_block(self) -> None:
        self.assertEqual([1, 1, 1], [self.status_with_caller("~> 1.15.0"), self.status_with_caller(">= 1.14"),
                                     self.status_with_caller(">= 1.16", named="local.door")])

    def test_an_instance_of_a_provider_waits_for_its_settings_and_its_key(self) -> None:
        text = LAMPS + ('provider "cloud" {\n  alias    = "w"\n  for_each = toset(["n"])\n  host     = other_host.a.id\n}\n'
                        'resource "other_host" "a" {}\nresource "cloud_door" "c" {\n  provider = cloud.w[%s]\n}\n')
        self.assert_waits(text % '"n"', "cloud_door.c", "other_host.a")
        self.assert_waits(text % "other_host.a.name", "cloud_door.c", "other_host.a")

    def test_a_module_that_gets_one_too(self) -> None:
        self.assert_waits(
            'provider "cloud" {\n  alias = "w"\n  host  = other_host.a.id\n}\nresource "other_host" "a" {}\n'
            'module "m" {\n  source    = "./m"\n  providers = { cloud = cloud.w["n"] }\n}\n',
            "module.m.cloud_lamp.x", "other_host.a", m='resource "cloud_lamp" "x" {}\n')

    def test_enabled_holds_for_all_in_a_module(self) -> None:
        self.assert_waits(LAMPS + 'module "m" {\n  source = "./m"\n  lifecycle {\n    enabled = cloud_lamp.a.on\n  }\n}\n',
                          "module.m.cloud_lamp.x", "cloud_lamp.a", m='resource "cloud_lamp" "x" {}\n')

    def test_a_variable_called_enabled_holds_for_its_users_alone(self) -> None:
        write(self.directory, "main.tf", LAMPS + 'module "m" {\n  source  = "./m"\n  enabled = cloud_lamp.a.on\n}\n')
        os.makedirs(self.path("m"))
        write(self.path("m"), "main.tf", 'variable "enabled" {}\nresource "cloud_lamp" "x" {}\n')
        self.assertEqual(self.run_main("why", "module.m.cloud_lamp.x", "cloud_lamp.a").status, 1)

    def test_what_is_imported_into_a_module_waits_for_its_id(self) -> None:
        self.assert_waits(LAMPS + 'import {\n  to = module.m.cloud_lamp.x["k"]\n  id = cloud_lamp.a.id\n}\n'
                          'module "m" {\n  source = "./m"\n}\n',
                          "module.m.cloud_lamp.x", "cloud_lamp.a", m='resource "cloud_lamp" "x" {}\n')

    def test_such_an_id_needs_its_edge_even_beside_depends_on(self) -> None:
        write(self.directory, "main.tf", 'resource "x_y" "a" {}\nresource "x_y" "b" {\n  depends_on = [x_y.a]\n}\n'
              'import {\n  to = x_y.b\n  id = x_y.a.id\n}\n')
        self.assertIn("id uses .id", self.done("why", "x_y.b", "x_y.a"))
        self.assertNotIn("dashed", self.done("graph"))


class ComputedSources(InStack):
    MAIN = 'variable "flavor" {}\nmodule "box" {\n  source = "./boxes/${var.flavor}"\n}\n'

    def test_such_a_module_is_not_here_before_init(self) -> None:
        write(self.directory, "main.tf", self.MAIN)
        self.assertIn("module.box", self.done("order"))

    def test_and_where_init_found_it_afterwards(self) -> None:
        write(self.directory, "main.tf", self.MAIN)
        for name in (".terraform/modules", "boxes/red"):
            os.makedirs(self.path(name))
        write(self.path("boxes/red"), "main.tf", LAMPS)
        write(self.path(".terraform/modules"), "modules.json", {"Modules": [
            {"Key": "box", "Source": "./boxes/red", "Dir": "boxes/red"}]})
        self.assertIn("module.box.cloud_lamp.a", self.done("order"))


class Overrides(InStack):
    """Inner blocks are replaced type by type, as in the real tools."""

    def needs(self, override: str) -> object:
        """Return what the resource needs once a second file has overridden it."""
        write(self.directory, "main.tf", LAMPS + """
resource "cloud_wall" "w" {
  count = 1
  dynamic "egress" {
    for_each = [cloud_lamp.a.id]
    content {}
  }
}
""")
        write(self.directory, "override.tf", f'resource "cloud_wall" "w" {{\n{override}}}\n')
        return [edge["needs"] for edge in json.loads(self.done("graph", "-format=json"))["edges"]]

    def test_another_type_is_added(self) -> None:
        self.assertEqual(self.needs('  dynamic "ingress" {\n    for_each = [cloud_lamp.b.id]\n    content {}\n  }\n'),
                         ["cloud_lamp.a", "cloud_lamp.b"])

    def test_the_same_type_is_replaced(self) -> None:
        self.assertEqual(self.needs("  egress {\n    to = cloud_lamp.b.id\n  }\n"), ["cloud_lamp.b"])

    def test_for_each_may_come_where_count_was(self) -> None:
        self.assertEqual(self.needs("  for_each = { x = cloud_lamp.b.id }\n"), ["cloud_lamp.a", "cloud_lamp.b"])
