"""Why a plan changes what it changes: the fewest edits that explain it, and the way back from each change."""
import json
import unittest
from typing import Any

from support import InStack, planned_change

import main
from main import Planned, RealPlan

GONE = "delete_because_no_resource_config"
STACK = """variable "place" { default = "west" }
locals {
  name = "shop"
  tags = { Team = "web", Owner = "ann" }
}
resource "cloud_net" "a" {
  place = var.place
  tags  = local.tags
}
resource "cloud_host" "b" {
  net  = cloud_net.a.id
  name = "${local.name}-host"
  tags = merge(local.tags, { Name = local.name })
}
"""


def change(address: str, action: str, before: dict[str, Any], after: dict[str, Any], forced: str = "",
           **more: Any) -> Planned:
    """Return a planned change; "force" names the arguments that force a replacement."""
    return planned_change(address, action, before=before, after=after, forced=forced, **more)


def way_of(text: str, changes: list[Planned], modules: dict[str, str] | None = None,
           drift: Any = (), old: str = "", **more: Any) -> Any:
    """Return the way back from the changes of a plan with this main.tf, and its configuration."""
    texts = {"": {"main.tf": text}, **{name: {"main.tf": held} for name, held in (modules or {}).items()}}
    config = main.load_config("", texts)
    plan = RealPlan(changes, files=texts, drift=drift, **more)
    before = main.load_config("", {**texts, "": {"main.tf": old}}) if old else None
    return main.WayBack(main.understood(plan), main.planned_configuration(config), before), config


def causes(text: str, *changes: Planned, **more: Any) -> str:
    """Return what why says of a plan, without its first line."""
    found = main.causes_text(main.explanation(way_of(text, list(changes), **more)[0]))
    return found.partition("\n")[2].rstrip()


def chain(text: str, address: str, *changes: Planned, **more: Any) -> list[str]:
    """Return the way back from one change, and the sentence that ends it."""
    way, config = way_of(text, list(changes), **more)
    lines, sentence = main.chain_of(way, address, config)
    return [*lines, sentence]


MOVED = (
    change("cloud_net.a", "delete, create", {"place": "west", "id": "n1"}, {"place": "east", "id": main.LATER}, "place"),
    change("cloud_host.b", "delete, create", {"net": "n1"}, {"net": main.LATER}, "net"))


class TheFewestEditsExplainAPlan(unittest.TestCase):
    def test_a_variable_with_what_it_was_and_becomes_its_place_and_all_that_follows(self) -> None:
        found = main.causes_text(main.explanation(way_of(STACK, list(MOVED))[0]))
        self.assertEqual(found, (
            "2 changes, 1 cause:\n"
            'cloud_net.a.place: "west" is now "east", from var.place (main.tf:1)\n'
            "  replaces 2: cloud_host.b, cloud_net.a\n"))

    def test_the_text_of_a_template_is_told_from_the_values_in_it(self) -> None:
        edited = change("cloud_host.b", "update", {"name": "shop-box"}, {"name": "shop-host"})
        self.assertEqual(causes(STACK, edited), (
            'cloud_host.b.name: "shop-box" is now "shop-host" (main.tf:12)\n  updates 1: cloud_host.b'))
        edited = change("cloud_host.b", "update", {"name": "bar-host"}, {"name": "shop-host"})
        self.assertEqual(causes(STACK, edited), (
            'cloud_host.b.name: "bar-host" is now "shop-host", from local.name (main.tf:3)\n  updates 1: cloud_host.b'))

    def test_one_tag_of_a_common_map_also_behind_a_function(self) -> None:
        old, new = {"Team": "web", "Owner": "bob"}, {"Team": "web", "Owner": "ann"}
        self.assertEqual(causes(
            STACK, change("cloud_net.a", "update", {"tags": old}, {"tags": new}),
            change("cloud_host.b", "update", {"tags": {**old, "Name": "shop"}}, {"tags": {**new, "Name": "shop"}})), (
            'cloud_net.a.tags.Owner: "bob" is now "ann", from local.tags.Owner (main.tf:4)\n'
            '  updates 2: cloud_host.b, cloud_net.a'))

    def test_what_stands_alone_in_an_argument_that_stays_is_innocent(self) -> None:
        text = 'variable "a" {}\nvariable "b" {}\nresource "x_y" "z" {\n  one = var.a\n  two = f(var.a, var.b)\n}'
        self.assertEqual(causes(text, change("x_y.z", "update", {"one": 1, "two": 2}, {"one": 1, "two": 3})), (
            "var.b may have been edited (main.tf:2)\n  updates 1: x_y.z"))

    def test_the_larger_edit_comes_first_and_what_is_merely_new_or_gone_last(self) -> None:
        old = [change(f"cloud_tape.old[{number}]", "delete", {"id": "t"}, {}, reason=GONE) for number in range(4)]
        new = change("cloud_disk.new", "create", {}, {"id": main.LATER})
        other = change("cloud_disk.c", "update", {"size": 1}, {"size": 2})
        text = STACK + 'resource "cloud_disk" "new" {}\nresource "cloud_disk" "c" { size = 2 }\n'
        self.assertEqual(causes(text, new, *old, other, *MOVED), (
            'cloud_net.a.place: "west" is now "east", from var.place (main.tf:1)\n  replaces 2: cloud_host.b, cloud_net.a\n'
            "cloud_disk.c.size: 1 is now 2 (main.tf:16)\n  updates 1: cloud_disk.c\n"
            "cloud_tape.old is no longer in the configuration\n"
            "  removes 4: cloud_tape.old[0], cloud_tape.old[1], cloud_tape.old[2] and 1 more\n"
            "cloud_disk.new is new (main.tf:15)\n  adds 1: cloud_disk.new"))

    def test_a_line_of_a_module_is_one_edit_for_all_its_calls(self) -> None:
        text = 'module "p" { source = "./m" }\nmodule "q" { source = "./m" }\n'
        changes = [change(f"module.{name}.x_y.z", "update", {"size": 1}, {"size": 2}) for name in "pq"]
        config = main.load_config("", {"": {"main.tf": text}, "p": {"main.tf": 'resource "x_y" "z" { size = 2 }'}})
        config.modules["module.q"] = config.modules["module.p"]
        way = main.WayBack(RealPlan(changes), main.planned_configuration(config))
        self.assertEqual([len(objects) for _, objects in main.explain(way)], [2])

    def test_a_sensitive_value_is_never_shown(self) -> None:
        text = ('variable "word" { default = "hunter2" }\nlocals { pass = "hunter2" }\n'
                'resource "x_y" "z" {\n  login = var.word\n  note = var.word\n  code = local.pass\n}')
        secret = change("x_y.z", "update", {"login": "abc", "note": "abc", "code": "abc"},
                        dict.fromkeys(("login", "note", "code"), "hunter2"), secret="login code")
        found = causes(text, secret)
        self.assertIn("another sensitive value, from var.word (main.tf:1)", found)
        self.assertNotIn("hunter2", found)
        self.assertNotIn("abc", found)

    def test_what_a_name_or_a_sensitive_neighbour_only_suggests_is_shown(self) -> None:
        text = ('variable "env" { default = "prod" }\nresource "x_y" "secrets" {\n  user = "db-${var.env}"\n'
                '  url = "x://${var.env}"\n  token_ttl = var.env\n}')
        moved = change("x_y.secrets", "update", {"user": "db-dev", "url": "x://dev", "token_ttl": "dev"},
                       {"user": "db-prod", "url": "x://prod", "token_ttl": "prod"}, secret="url")
        self.assertEqual(causes(text, moved),
                         'x_y.secrets.user: "db-dev" is now "db-prod", from var.env (main.tf:1)\n  updates 1: x_y.secrets')

    def test_an_edit_that_one_argument_proves_counts_for_those_that_only_suggest_it(self) -> None:
        text = ('variable "env" { default = "prod" }\nresource "x_y" "a" {\n  size = var.env == "prod" ? 2 : 1\n'
                '  name = "vm-${var.env}"\n}')
        grown = change("x_y.a", "update", {"size": 1, "name": "vm-dev"}, {"size": 2, "name": "vm-prod"})
        self.assertEqual(causes(text, grown),
                         'x_y.a.name: "vm-dev" is now "vm-prod", from var.env (main.tf:1)\n  updates 1: x_y.a')

    def test_of_for_each_only_the_keys_count(self) -> None:
        text = ('resource "x_y" "queue" {}\nlocals {\n  all = {\n    a = { url = "x" }\n    b = { url = x_y.queue.id }\n  }\n}\n'
                'resource "x_y" "app" {\n  for_each = local.all\n}')
        added = [change(f"x_y.{name}", "create", {}, {"id": main.LATER}) for name in ("queue", 'app["b"]')]
        self.assertIn('x_y.app.for_each: ["a"] is now ["a","b"], from local.all (main.tf:3)\n  adds 1: x_y.app["b"]',
                      causes(text, *added, change('x_y.app["a"]', "no-op", {"id": "1"}, {"id": "1"})))

    def test_a_block_that_is_written_and_made_in_a_loop_gets_no_edit_of_its_own(self) -> None:
        text = """variable "size" { default = 2 }
resource "x_db" "a" {
  size = var.size
}
resource "x_app" "b" {
  box {
    dynamic "env" {
      for_each = { host = x_db.a.host }
      content {
        value = env.value
      }
    }
    env {
      value = "x"
    }
  }
}"""
        def box(host: Any) -> dict[str, Any]:
            return {"box": [{"env": [{"value": host}, {"value": "x"}]}]}
        self.assertEqual(causes(
            text, change("x_db.a", "delete, create", {"size": 1, "host": "h"}, {"size": 2, "host": main.LATER}, "size"),
            change("x_app.b", "update", box("h"), box(main.LATER))).partition("\n")[0],
            "x_db.a.size: 1 is now 2, from var.size (main.tf:1)")

    def test_a_value_that_a_file_gives_may_have_changed_with_it(self) -> None:
        text = 'locals {\n  all = yamldecode(file("all.yaml"))\n}\nresource "x_y" "a" {\n  size = length(local.all)\n}'
        self.assertIn("the file all.yaml may have been edited\n",
                      causes(text, change("x_y.a", "update", {"size": 1}, {"size": 2})))

    def test_an_object_that_a_function_got_before_too_is_not_suspected(self) -> None:
        text = ('locals {\n  env = [{ name = "QUEUE", value = "a" }]\n}\n'
                'resource "x_y" "a" {\n  box = jsonencode({ cpu = 512, env = local.env })\n}')
        boxes = [{"box": json.dumps({"cpu": cpu, "env": [{"name": "QUEUE", "value": "a"}]})} for cpu in (1024, 512)]
        self.assertTrue(causes(text, change("x_y.a", "update", *boxes)).startswith("x_y.a.box.cpu: 1024 is now 512 "))

    def test_the_parts_of_an_object_in_json_are_compared_one_by_one(self) -> None:
        text = ('variable "cpu" { default = 512 }\nvariable "memory" { default = 1024 }\n'
                'resource "x_y" "a" {\n  box = jsonencode([{ cpu = var.cpu, memory = var.memory }])\n}')
        boxes = [{"box": json.dumps([{"cpu": size, "memory": 2 * size, "added": []}])} for size in (256, 512)]
        self.assertEqual(sorted(line for line in causes(text, change("x_y.a", "update", *boxes)).splitlines() if "now" in line),
                         ["x_y.a.box[0].cpu: 256 is now 512, from var.cpu (main.tf:1)",
                          "x_y.a.box[0].memory: 512 is now 1024, from var.memory (main.tf:2)"])

    def test_a_text_that_was_no_json_before_is_one_value(self) -> None:
        text = 'resource "x_y" "a" {\n  box = jsonencode({ cpu = 512 })\n}'
        replaced = change("x_y.a", "update", {"box": "plain"}, {"box": '{"cpu":512}'})
        self.assertIn('x_y.a.box: "plain" is now', causes(text, replaced))

    def test_a_text_can_become_an_object_and_long_objects_can_differ_in_all_they_have(self) -> None:
        text = 'resource "x_y" "a" {\n  box = { a = 1 }\n}'
        self.assertIn('"5" is now {"a":1}', causes(text, change("x_y.a", "update", {"box": "5"}, {"box": {"a": 1}})))
        text = 'resource "x_y" "a" {\n  box = [{ a = "n", b = 1 }, { a = "z", b = 2 }]\n}'
        boxes = [{"box": [{"a": sign * 100, "b": size}, {"a": "z", "b": 2}]} for sign, size in (("o", 0), ("n", 1))]
        self.assertIn("is now", causes(text, change("x_y.a", "update", *boxes)))

    def test_what_is_no_longer_written_is_named(self) -> None:
        gone = change("x_y.a", "update", {"size": 5, "name": "n"}, {"size": None, "name": "n"})
        self.assertEqual(causes('resource "x_y" "a" {\n  name = "n"\n}', gone),
                         "x_y.a.size is no longer set (main.tf:1)\n  updates 1: x_y.a")

    def test_choosing_another_value_edits_none_of_them(self) -> None:
        text = ('variable "env" { default = "prod" }\n'
                'locals {\n  nets = ["net-a", "net-b"]\n  sizes = { s = "small", l = "large" }\n}\n'
                'resource "x_y" "a" {\n  net = local.nets[1]\n  size = var.env == "prod" ? local.sizes.l : local.sizes.s\n}')
        self.assertEqual(causes(text, change("x_y.a", "update", {"net": "net-a"}, {"net": "net-b"})),
                         'x_y.a.net: "net-a" is now "net-b" (main.tf:7)\n  updates 1: x_y.a')
        self.assertEqual(causes(text, change("x_y.a", "update", {"size": "small"}, {"size": "large"})),
                         'x_y.a.size: "small" is now "large", so var.env may have been edited (main.tf:1)\n'
                             "  updates 1: x_y.a")

    def test_what_chooses_a_value_is_suspected_where_the_old_value_still_stands(self) -> None:
        text = ('variable "env" { default = "prod" }\nlocals {\n  sizes = { dev = "small", prod = "large" }\n'
                '  big = "large"\n  little = "small"\n}\nresource "x_y" "z" { size = %s }')
        resized = change("x_y.z", "update", {"size": "small"}, {"size": "large"})
        for value in ("local.sizes[var.env]", "lookup(local.sizes, var.env)",
                      'var.env == "prod" ? local.big : local.little'):
            self.assertEqual('x_y.z.size: "small" is now "large", so var.env may have been edited (main.tf:1)\n'
                             "  updates 1: x_y.z",
                             causes(text % value, resized), value)
        edited = change("x_y.z", "update", {"size": "medium"}, {"size": "large"})
        self.assertEqual('x_y.z.size: "medium" is now "large", from local.sizes.prod (main.tf:3)\n  updates 1: x_y.z',
                         causes(text % "local.sizes[var.env]", edited))

    def test_a_value_that_another_one_may_have_hidden_is_only_suspected(self) -> None:
        text = ('locals { all = { days = 7, cpu = 2 } }\nvariable "own" { default = { cpu = 1 } }\n'
                'resource "x_y" "a" { set = merge(local.all, var.own) }\n'
                'resource "x_y" "b" { set = merge(local.all, var.own) }\n')
        both = [change(f"x_y.{name}", "update", {"set": {"days": 30, "cpu": 1}}, {"set": {"days": 7, "cpu": 1}}) for name in "ab"]
        self.assertEqual("x_y.a.set.days: 30 is now 7, from local.all.days (main.tf:1)\n  updates 2: x_y.a, x_y.b",
                         causes(text, *both))

    def test_of_equally_suspect_parts_of_a_value_the_whole_is_named(self) -> None:
        text = 'locals { hosts = ["a", "b"] }\nresource "x_y" "z" { hash = md5(join(",", local.hosts)) }'
        self.assertEqual('x_y.z.hash: "17" is now "4f", so local.hosts may have been edited (main.tf:1)\n  updates 1: x_y.z',
                         causes(text, change("x_y.z", "update", {"hash": "17"}, {"hash": "4f"})))

    def test_every_variable_in_a_text_that_was_edited_is_named(self) -> None:
        text = ('variable "env" { default = "prod" }\nvariable "app" { default = "shop" }\n'
                'resource "x_y" "a" {\n  name = "${var.app}-${var.env}"\n}')
        found = causes(text, change("x_y.a", "update", {"name": "bank-dev"}, {"name": "shop-prod"}))
        self.assertEqual(sorted(line for line in found.splitlines() if "now" in line),
                         ['x_y.a.name: "bank-dev" is now "shop-prod", so var.app may have been edited (main.tf:2),'
                          " or var.env may have been edited (main.tf:1)"])

    def test_depends_on_passes_changes_on_through_what_stays(self) -> None:
        text = ('resource "x_y" "server" {\n  size = 2\n}\nresource "x_y" "policy" {\n  depends_on = [x_y.server]\n}\n'
                'data "x_z" "late" {\n  depends_on = [x_y.policy]\n}\nresource "x_y" "user" {\n  net = data.x_z.late.id\n}')
        changes = [change("x_y.server", "update", {"size": 1}, {"size": 2}),
                   change("x_y.policy", "no-op", {"id": "p"}, {"id": "p"}),
                   change("data.x_z.late", "read", {}, {"id": main.LATER}, reason="read_because_dependency_pending"),
                   change("x_y.user", "update", {"net": "n"}, {"net": main.LATER})]
        self.assertEqual(causes(text, *changes), "x_y.server.size: 1 is now 2 (main.tf:2)\n  updates 2: x_y.server, x_y.user")

    def test_a_first_plan_and_one_that_destroys_have_one_cause(self) -> None:
        text = 'resource "x_y" "a" {}\nresource "x_y" "b" {}'
        new = [change(f"x_y.{name}", "create", {}, {"id": main.LATER}) for name in "ab"]
        gone = [change(f"x_y.{name}", "delete", {"id": name}, {}) for name in "ab"]
        self.assertEqual(causes(text, *new), "the stack has no objects yet\n  adds 2: x_y.a, x_y.b")
        self.assertEqual(causes(text, *gone, is_destroy=True), "the plan was made with -destroy\n  removes 2: x_y.a, x_y.b")
        self.assertEqual(chain(text, "x_y.a", *gone, is_destroy=True),
                         ["x_y.a is destroyed because the plan was made with -destroy."])

    def test_of_a_long_list_what_came_and_went_is_shown(self) -> None:
        names = [f"service-{number}" for number in range(20)]
        text = f'resource "x_y" "a" {{\n  all = {json.dumps(names + ["new"])}\n}}'
        self.assertIn('x_y.a.all: [...] is now [..., "new"] (main.tf:2)',
                      causes(text, change("x_y.a", "update", {"all": names}, {"all": [*names, "new"]})))

    def test_where_the_trail_ends_it_says_so(self) -> None:
        lost = change("cloud_net.a", "update", {"place": "west", "size": 1}, {"place": "west", "size": main.LATER})
        self.assertEqual(causes(STACK, lost), (
            "Neither the plan nor the configuration shows why\n  updates 1: cloud_net.a"))


class TheOldFilesSettleIt(unittest.TestCase):
    TEXT = 'variable "a" { default = 1 }\nvariable "b" { default = 2 }\nresource "x_y" "z" { size = var.b * 2 }'
    GROWN = change("x_y.z", "update", {"size": 2}, {"size": 4})

    def test_a_value_was_edited(self) -> None:
        self.assertIn("var.b: 1 is now 2 (main.tf:2)\n", causes(self.TEXT, self.GROWN, old=self.TEXT.replace("= 2", "= 1")))

    def test_an_argument_refers_to_something_else(self) -> None:
        self.assertIn("x_y.z.size: 2 is now 4 (main.tf:3)\n",
                      causes(self.TEXT, self.GROWN, old=self.TEXT.replace("var.b", "var.a")))


class HabitsOfRealProviders(unittest.TestCase):

    def test_an_empty_value_is_null_unless_it_forces_the_replacement(self) -> None:
        for forced, told in (("size", False), ("pool", True)):
            made = change("x_y.z", "delete, create", {"size": 1, "pool": ""}, {"size": 2, "pool": None}, forced)
            self.assertEqual(told, "pool" in causes('resource "x_y" "z" {\n size = 2\n pool = null\n}', made))

    def test_an_old_default_tag_among_the_own_ones_is_no_drift(self) -> None:
        stored, found = ({"tags": own, "tags_all": {"a": "1"}} for own in ({}, {"a": "1"}))
        self.assertEqual('provider.x.default_tags[0].tags.a: "1" is now "2" (main.tf:2)\n  updates 1: x_y.z', causes(
            'provider "x" {\n default_tags { tags = { a = "2" } }\n}\nresource "x_y" "z" {}',
            change("x_y.z", "update", found, {"tags": {}, "tags_all": {"a": "2"}}),
            drift=[change("x_y.z", "update", stored, found)]))


class NotEveryCauseIsAnEdit(unittest.TestCase):
    def test_a_function_that_says_something_else_every_time(self) -> None:
        text = 'resource "null_resource" "a" {\n  triggers = { at = timestamp() }\n}'
        found = causes(text, change("null_resource.a", "delete, create", {"triggers": {"at": "1"}},
                                    {"triggers": {"at": main.LATER}}, "triggers"))
        self.assertEqual(found, (
            "null_resource.a.triggers.at calls timestamp(), which returns something else every time (main.tf:2)\n"
            "  replaces 1: null_resource.a"))

    def test_taint_and_replace(self) -> None:
        attributes = {"place": "west", "id": "n1"}, {"place": "west", "id": main.LATER}
        for reason, said in (("replace_because_tainted", "is tainted"),
                             ("replace_by_request", "was named with -replace")):
            found = causes(STACK, change("cloud_net.a", "delete, create", *attributes, reason=reason), MOVED[1])
            self.assertEqual(found, f"cloud_net.a {said}\n  replaces 2: cloud_host.b, cloud_net.a")

    def test_what_was_changed_or_removed_outside(self) -> None:
        drift = change("cloud_net.a", "update", {"place": "west"}, {"place": "north"})
        back = change("cloud_net.a", "update", {"place": "north"}, {"place": "west"})
        self.assertEqual(causes(STACK, back, drift=[drift]), (
            'cloud_net.a.place was changed outside of Terraform and is set back: "north" is now "west" (main.tf:7)\n'
            "  updates 1: cloud_net.a"))
        gone = change("cloud_net.a", "delete", {"place": "west"}, {})
        self.assertEqual(causes(STACK, change("cloud_net.a", "create", {}, {"place": "west"}), drift=[gone]), (
            "cloud_net.a was removed outside of Terraform\n  adds 1: cloud_net.a"))

    def test_instances_come_and_go_with_count_and_for_each(self) -> None:
        text = ('variable "size" { default = 3 }\nresource "x_y" "n" { count = var.size }\n'
                'locals { all = ["a"] }\nresource "x_y" "e" { for_each = toset(local.all) }\n')
        kept = [change(f"x_y.n[{number}]", "no-op", {"id": "i"}, {"id": "i"}) for number in range(2)]
        self.assertEqual(causes(
            text, *kept, change("x_y.n[2]", "create", {}, {}), change('x_y.e["a"]', "no-op", {"id": "a"}, {"id": "a"}),
            change('x_y.e["b"]', "delete", {"id": "b"}, {})), (
            "x_y.n.count: 2 is now 3, from var.size (main.tf:1)\n  adds 1: x_y.n[2]\n"
            'x_y.e.for_each: ["a","b"] is now ["a"], from local.all (main.tf:3)\n  removes 1: x_y.e["b"]'))

    def test_a_block_that_gets_or_loses_for_each_is_one_cause(self) -> None:
        for text, old, new, verb in (('for_each = toset(["a"])', "x_y.z", 'x_y.z["a"]', "now has"),
                                     ("", 'x_y.z["a"]', "x_y.z", "no longer has")):
            found = causes(f'resource "x_y" "z" {{ {text} }}', change(new, "create", {}, {}),
                           change(old, "delete", {"id": "1"}, {}, reason="delete_because_wrong_repetition"))
            self.assertEqual(found, f"x_y.z {verb} for_each; to keep the resource, write a moved block (main.tf:1)\n"
                                    f"  removes 1: {old}\n  adds 1: {new}")

    def test_for_each_instead_of_count_is_one_cause(self) -> None:
        found = causes('resource "x_y" "z" { for_each = toset(["a"]) }', change('x_y.z["a"]', "create", {}, {}),
                       change("x_y.z[0]", "delete", {"id": "i"}, {}, reason="delete_because_wrong_repetition"))
        self.assertEqual(found, (
            "x_y.z now has for_each instead of count; to keep the resource, write a moved block (main.tf:1)\n"
            '  removes 1: x_y.z[0]\n  adds 1: x_y.z["a"]'))

    def test_the_tags_that_a_provider_adds_to_every_object(self) -> None:
        text = ('variable "owner" { default = "sre" }\nprovider "aws" {\n  default_tags {\n'
                '    tags = { Owner = var.owner, Cost = "42" }\n  }\n}\n'
                'resource "aws_vpc" "a" {}\nresource "aws_vpc" "b" { tags = { Name = "b" } }\n')
        changes = [change(f"aws_vpc.{name}", "update", {"tags": own, "tags_all": {**own, "Owner": "ops", "Cost": "41"}},
                          {"tags": own, "tags_all": {**own, "Owner": "sre", "Cost": "42"}})
                   for name, own in (("a", {}), ("b", {"Name": "b"}))]
        self.assertEqual(causes(text, *changes), (
            'provider.aws.default_tags[0].tags.Cost: "41" is now "42" (main.tf:4)\n  updates 2: aws_vpc.a, aws_vpc.b\n'
            'provider.aws.default_tags[0].tags.Owner: "ops" is now "sre", from var.owner (main.tf:1)\n'
            '  updates 2: aws_vpc.a, aws_vpc.b'))

    def test_an_argument_that_the_configuration_does_not_set(self) -> None:
        text = 'resource "x_y" "z" {}'
        for new, drift, told in ((2, None, "is changed by the provider"), (None, None, "is no longer set"),
                                 (2, 2, "was changed outside of Terraform and is set back: 1 is now 2")):
            changed = change("x_y.z", "update", {"size": 1}, {"size": new})
            outside = [change("x_y.z", "update", {"size": drift}, {"size": 1})] if drift else []
            self.assertEqual(causes(text, changed, drift=outside), f"x_y.z.size {told} (main.tf:1)\n  updates 1: x_y.z")

    def test_a_data_source_that_returns_something_else(self) -> None:
        text = ('variable "net" { default = "a" }\ndata "x_net" "n" { name = var.net }\n'
                'resource "x_y" "z" { net = data.x_net.n.all.id }')
        after = change("x_y.z", "update", {"net": "1"}, {"net": "2"})
        for name, told in (("a", 'data.x_net.n.all.id has a different result than before (main.tf:2)'),
                           ("b", 'data.x_net.n.name: "b" is now "a", from var.net (main.tf:1)')):
            old, new = ({"attributes": {"name": name, "all": {"value": {"id": number}, "type": ["object", {"id": "string"}]}}}
                        for name, number in ((name, "1"), ("a", "2")))
            states = ({"resources": [{"mode": "data", "type": "x_net", "name": "n", "instances": [item]}]} for item in (old, new))
            self.assertEqual(causes(text, after, drift=[*main.data_read_anew(*states)]), f"{told}\n  updates 1: x_y.z")

    def test_a_block_under_a_new_name_and_one_that_is_only_moved(self) -> None:
        text = 'resource "cloud_net" "new" { name = "n" }\nresource "x_y" "z" { net = cloud_net.new.id }'
        found = causes(text, change("cloud_net.old", "delete", {"name": "n", "id": "1"}, {}, reason=GONE),
                       change("cloud_net.new", "create", {}, {"name": "n", "id": main.LATER}),
                       change("x_y.z", "update", {"net": "1"}, {"net": main.LATER}))
        self.assertEqual(found, "cloud_net.new is new, and looks like cloud_net.old, which is destroyed; to keep its resources,"
                                " write a moved block (main.tf:1)\n  removes 1: cloud_net.old\n  updates 1: x_y.z"
                                "\n  adds 1: cloud_net.new"
                                "\n  -> moved {\n       from = cloud_net.old\n       to   = cloud_net.new"
                                "\n     }")
        moved = change("cloud_net.new", "no-op", {"name": "n"}, {"name": "n"}, previous="cloud_net.old")
        self.assertEqual(main.explain(way_of(text, [moved])[0]), [])

    def test_a_shifted_index_is_one_cause_with_its_fix(self) -> None:
        text = 'locals { names = ["b", "c"] }\nresource "aws_sns_topic" "t" {\n  count = 2\n  name = local.names[count.index]\n}'
        found = causes(text, change("aws_sns_topic.t[0]", "delete, create", {"name": "a"}, {"name": "b"}),
                       change("aws_sns_topic.t[1]", "delete, create", {"name": "b"}, {"name": "c"}),
                       change("aws_sns_topic.t[2]", "delete", {"name": "c"}, {}))
        self.assertRegex(found, r"(?s)\Aaws_sns_topic.t.count: 3 is now 2 .main.tf:3.\n"
                                r"aws_sns_topic.t.2. is destroyed, but the element that left "
                                r".*replaces 2.*removes 1.*for_each")

    def test_replace_triggered_by(self) -> None:
        text = ('resource "x_y" "a" { size = 2 }\n'
                'resource "x_y" "b" {\n  lifecycle { replace_triggered_by = [x_y.a.size] }\n}')
        changes = [change("x_y.a", "update", {"size": 1}, {"size": 2}),
                   change("x_y.b", "delete, create", {"id": "b"}, {"id": main.LATER}, reason="replace_by_triggers")]
        self.assertEqual(chain(text, "x_y.b", *changes), [
            "x_y.b is replaced: lifecycle.replace_triggered_by = x_y.a.size (main.tf:3)",
            "x_y.a.size: 1 is now 2 (main.tf:1)",
            "x_y.b is replaced because x_y.a.size changed: 1 is now 2 (main.tf:1)."])


LATE = """module "logs" {
  source = "./logs"
  days   = 30
}
module "access" {
  source     = "./access"
  depends_on = [module.logs]
}
"""
LATE_MODULES = {
    "logs": 'variable "days" {}\nresource "aws_log" "this" { days = var.days }',
    "access": 'data "aws_me" "me" {}\nresource "aws_entry" "admin" { arn = "${data.aws_me.me.id}:admin" }'}
LATE_CHANGES = (
    change("module.logs.aws_log.this", "update", {"days": 7}, {"days": 30}),
    change("module.access.data.aws_me.me", "read", {}, {"id": main.LATER}, reason="read_because_dependency_pending"),
    change("module.access.aws_entry.admin", "delete, create", {"arn": "me:admin"}, {"arn": main.LATER}, "arn"))


class LookalikesDoNotMislead(unittest.TestCase):
    def test_an_element_of_a_computed_list_leads_to_that_list(self) -> None:
        text = 'locals { ports = concat([81], [443]) }\nresource "x_y" "a" { port = local.ports[0] }'
        self.assertRegex(causes(text, change("x_y.a", "update", {"port": 80}, {"port": 81})), r"\Alocal.ports")

    def test_another_variable_may_have_the_old_value_by_chance(self) -> None:
        text = ('variable "a" { default = "large" }\nvariable "b" { default = "small" }\n'
                'resource "x_y" "a" { size = var.a }')
        self.assertRegex(causes(text, change("x_y.a", "update", {"size": "small"}, {"size": "large"})), r"from var.a ")

    def test_a_map_can_be_read_at_more_than_the_own_key(self) -> None:
        text = 'locals {\n m = { b = "mid", z = "two" }\n k = "z"\n}\nresource "x_y" "a" { v = %s }'
        for value, key, old, new in (('"${local.m[each.key]}-${local.m[local.k]}"', "b", "mid-one", "mid-two"),
                                     ('lookup(local.m, each.key, "small")', "a", "big", "small")):
            self.assertRegex(causes(text % value, change(f'x_y.a["{key}"]', "update", {"v": old}, {"v": new})),
                             r"(\A|from |so )local.m")

    def test_lookup_leads_to_the_own_key_although_another_has_the_same_value(self) -> None:
        text = 'locals { m = { a = "large", b = "large" } }\nresource "x_y" "z" { v = lookup(local.m, each.key, "") }'
        self.assertRegex(causes(text, change('x_y.z["b"]', "update", {"v": "small"}, {"v": "large"})), r"from local.m.b ")

    def test_blocks_named_labels_are_no_default_labels(self) -> None:
        sides = [{"image": image, "labels": [{"label": "a"}]} for image in "ab"]
        found = causes('provider "x" {}\nresource "x_y" "a" { image = "b" }', change("x_y.a", "update", *sides))
        self.assertIn('x_y.a.image: "a" is now "b"', found)

    def test_a_default_tag_that_drifted_was_not_edited(self) -> None:
        text = 'provider "x" {\n default_tags {\n  tags = { a = "1" }\n }\n}\nresource "x_y" "a" {}'
        ours, theirs = ({"tags_all": {"a": value}} for value in "12")
        self.assertIn("x_y.a.tags_all.a was changed outside", causes(
            text, change("x_y.a", "update", theirs, ours), drift=[change("x_y.a", "update", ours, theirs)]))


class SecretsFromOutsideAreNotShown(unittest.TestCase):
    def test_a_sensitive_attribute_that_drifted(self) -> None:
        ours, theirs = {"pin": "S1"}, {"pin": "S2"}
        for body in ("", 'pin = "S1"'):
            found = causes(f'resource "x_y" "a" {{ {body} }}', change("x_y.a", "update", theirs, ours, secret=" ".join(ours)),
                           drift=[change("x_y.a", "update", ours, theirs)])
            self.assertIn("is set back: another sensitive value", found)

    def test_a_password_inside_a_map_that_drifted(self) -> None:
        ours, theirs = ({"env": {"DB_PASSWORD": value}} for value in ("S1", "S2"))
        self.assertIn("is set back: another sensitive value", causes(
            'resource "x_y" "a" {}', change("x_y.a", "update", theirs, ours), drift=[change("x_y.a", "update", ours, theirs)]))

    def test_the_result_of_a_data_source_whatever_its_name(self) -> None:
        found = causes('data "x_s" "s" {}\nresource "x_y" "a" { v = md5(data.x_s.s.value) }',
                       change("x_y.a", "update", {"v": "a"}, {"v": "b"}),
                       drift=[change("data.x_s.s", "read", {"value": "S1"}, {"value": "S2"})])
        self.assertEqual("data.x_s.s.value has a different result than before (main.tf:1)\n  updates 1: x_y.a", found)


class TheSentenceForAReview(unittest.TestCase):
    def test_an_edit_that_another_object_proves_is_named_here_too(self) -> None:
        text = ('variable "env" { default = "prod" }\nresource "x_y" "a" { env = var.env }\n'
                'resource "x_y" "b" { size = f(var.env) }')
        found = chain(text, "x_y.b", change("x_y.a", "update", {"env": "dev"}, {"env": "prod"}),
                      change("x_y.b", "update", {"size": 1}, {"size": 2}))
        self.assertEqual(found[-1], 'x_y.b is updated because x_y.a.env changed: "dev" is now "prod", from var.env (main.tf:1).')

    def test_says_what_happens_to_an_object_and_which_edit_makes_it_so(self) -> None:
        self.assertEqual(chain(STACK, "cloud_host.b", *MOVED), [
            "cloud_host.b is replaced: net = cloud_net.a.id (main.tf:11)",
            "cloud_net.a is replaced: place = var.place (main.tf:7)",
            'cloud_net.a.place: "west" is now "east", from var.place (main.tf:1)',
            'cloud_host.b is replaced because cloud_net.a.place changed: "west" is now "east", from var.place (main.tf:1).'])

    def test_of_what_is_merely_new_it_says_no_more(self) -> None:
        text = 'resource "cloud_disk" "new" {}'
        self.assertEqual(chain(text, "cloud_disk.new", change("cloud_disk.new", "create", {}, {"id": main.LATER}))[-1],
                         "cloud_disk.new is new (main.tf:1).")


class ADataSourceThatIsReadLate(unittest.TestCase):
    def test_leads_through_depends_on_to_what_was_edited(self) -> None:
        self.assertEqual(chain(LATE, "module.access.aws_entry.admin", *LATE_CHANGES, modules=LATE_MODULES), [
            "module.access.aws_entry.admin is replaced: arn uses data.aws_me.me.id (access/main.tf:2)",
            "module.access.data.aws_me.me is read during apply: depends_on = module.logs (main.tf:7)",
            "module.logs.aws_log.this is updated: days = var.days (logs/main.tf:2)",
            "module.logs.aws_log.this.days: 7 is now 30, from module.logs.days (main.tf:3)",
            "module.access.aws_entry.admin is replaced because module.logs.aws_log.this.days changed: 7 is now 30,"
            " from module.logs.days (main.tf:3);"
            " module.access.data.aws_me.me is read during apply, because of depends_on = module.logs (main.tf:7)."])

    def test_a_replacement_for_nothing_else_is_a_finding(self) -> None:
        way, _ = way_of(LATE, list(LATE_CHANGES), LATE_MODULES)
        self.assertEqual([(found.level, found.address, found.needs) for found in main.late_reads(way)], [
            ("warning", "module.access.aws_entry.admin", "module.access.data.aws_me.me")])

    def test_no_finding_where_an_edit_replaces_it_too(self) -> None:
        text = LATE_MODULES["access"].replace(":admin", ":root").replace("{ arn", '{\n  name = "n"\n  arn').replace('" }', '"\n}')
        both = change("module.access.aws_entry.admin", "delete, create", {"arn": "me:admin", "name": "m"},
                      {"arn": main.LATER, "name": "n"}, "arn name")
        way, _ = way_of(LATE, [*LATE_CHANGES[:2], both], {**LATE_MODULES, "access": text})
        self.assertEqual(list(main.late_reads(way)), [])


class WhyOfOneObject(InStack):
    """The command, on a cascade: a longer pet name replaces a file."""

    def setUp(self) -> None:
        super().setUp()
        pet = {"length": "${local.words}"}
        files = {"content": "${random_pet.name.id}", "filename": "name.txt"}
        for words in (2, 3):
            self.stack({"random_pet": {"name": pet}, "local_file": {"sign": files}}, locals={"words": words})
            self.done("apply" if words == 2 else "plan", *([] if words == 2 else ["-out=p"]))

    def test_the_whole_plan_has_one_cause(self) -> None:
        self.assertEqual(self.done("why", "-plan=p"), (
            "2 changes, 1 cause:\n"
            "random_pet.name.length: 2 is now 3, from local.words (main.tf.json:16)\n"
            "  replaces 2: local_file.sign, random_pet.name\n"))

    def test_the_way_back_stands_before_what_it_waits_for(self) -> None:
        lines = self.done("why", "-plan=p", "local_file.sign").splitlines()
        self.assertEqual(lines[:6], [
            "local_file.sign is replaced: content = random_pet.name.id (main.tf.json:10)",
            "random_pet.name is replaced: length = local.words (main.tf.json:5)",
            "random_pet.name.length: 2 is now 3, from local.words (main.tf.json:16)",
            "",
            "local_file.sign is replaced because random_pet.name.length changed: 2 is now 3, from local.words (main.tf.json:16).",
            ""])
        self.assertIn("local_file.sign waits for random_pet.name", "\n".join(lines[6:]))

    def test_the_end_of_an_address_will_do(self) -> None:
        self.assertEqual(self.done("why", "-plan=p", "sign").partition("local_file.sign waits")[0],
                         self.done("why", "-plan=p", "local_file.sign").partition("local_file.sign waits")[0])

    def test_json_keeps_its_keys_and_has_more(self) -> None:
        found = json.loads(self.done("why", "-json", "-plan=p", "local_file.sign"))
        self.assertEqual([*found], ["needs", "needed_by", "because", "sentence", "order"])
        cause, = json.loads(self.done("why", "-json", "-plan=p"))["causes"]
        self.assertEqual([cause["cause"], cause["place"], cause["replaces"]],
                         ["local.words", "main.tf.json:16", ["local_file.sign", "random_pet.name"]])

    def test_without_a_plan_it_needs_a_name(self) -> None:
        self.assertEqual(self.run_main("why").status, 2)


class TheOrderThatOthersAskFor(unittest.TestCase):
    def test_who_asks_for_create_before_destroy_and_what_helps(self) -> None:
        text = ('resource "x_group" "a" { port = 2 }\n'
                'resource "x_task" "b" {\n  group = x_group.a.id\n  lifecycle { create_before_destroy = true }\n}')
        group = change("x_group.a", "create, delete", {"port": 1, "name": "a"}, {"port": 2, "name": "a"}, "port")
        config = main.load_config("", {"": {"main.tf": text}})
        self.assertEqual(main.order_asked(group, main.planned_configuration(config), config), [
            "x_group.a is created before the old one is destroyed, because x_task.b needs it and asks for"
            " create_before_destroy (main.tf:2).",
            '-> Two objects cannot both be named "a". Keep create_before_destroy, and change the name too.'])

    def test_a_link_is_not_told_to_take_another_name(self) -> None:
        text = ('resource "aws_volume_attachment" "a" {}\n'
                'resource "x_task" "b" {\n  id = aws_volume_attachment.a.id\n  lifecycle { create_before_destroy = true }\n}')
        sides = [{"volume_id": "vol-1", "device_name": name} for name in ("sdf", "sdg")]
        link = change("aws_volume_attachment.a", "create, delete", *sides, "device_name")
        config = main.load_config("", {"": {"main.tf": text}})
        self.assertEqual(1, len(main.order_asked(link, main.planned_configuration(config), config)))

    def test_nothing_is_advised_if_the_names_differ_as_in_the_rotation_of_a_certificate(self) -> None:
        text = ('resource "x_key" "a" { bits = 2 }\n'
                'resource "x_certificate" "b" {\n  key = x_key.a.id\n  lifecycle { create_before_destroy = true }\n}')
        key = change("x_key.a", "create, delete", {"bits": 1}, {"bits": 2}, "bits")
        config = main.load_config("", {"": {"main.tf": text}})
        self.assertEqual(main.order_asked(key, main.planned_configuration(config), config), [
            "x_key.a is created before the old one is destroyed, because x_certificate.b needs it and asks for"
            " create_before_destroy (main.tf:2)."])
