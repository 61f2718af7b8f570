"""Plans with count, for_each, modules and data sources, and the addresses that name their objects."""
import os

from engine import Engine, call, condition, file, output, thing
from native import block

PAIR = thing("a") + thing("b", "input = terraform_data.a.id")
READER = block("data.local_file.d", 'filename = "a.txt"')


class Instances(Engine):

    def test_an_object_that_goes_says_why(self):
        self.applied(thing("a", "count = 2") + thing("b", "for_each = { x = 1 }") + thing("c") + thing("d")
                     + call("m", "count = 1"), m=thing("e"))
        self.root(thing("a", "count = 1") + thing("b", "for_each = {}") + thing("c", "for_each = {}")
                  + thing("d", block("lifecycle", "enabled = false")) + call("m", "count = 0"))
        self.assertEqual([f"delete_because_{each}"
                          for each in "count_index each_key wrong_repetition enabled_false no_module".split()],
                         [each["action_reason"] for each in self.shown()["resource_changes"][1:]])
        self.assertIn("# (because index [1] is out of range for count)", self.done("plan"))

    def test_any_key_comes_back_from_the_state_and_indexes_stand_in_their_order(self):
        self.applied(thing("a", "count = 11") + call("m", r'for_each = toset(["", "a.b[\"c\"]", "$${x}\n"])'),
                     m=thing("b", r'for_each = toset(["", "0", "é\\ ]"])'))
        self.assertEqual([*range(11)], [each["index_key"] for each in self.state()["resources"][0]["instances"]])
        self.assertEqual("", self.actions())
        self.assertIn("20 destroyed", self.done("destroy"))

    def test_prevent_destroy_keeps_a_count_from_shrinking(self):
        self.applied(thing("a", "count = 2"))
        self.root(thing("a", "count = 1", block("lifecycle", "prevent_destroy = true")))
        self.stops("'-exclude=terraform_data.a[1]'")

    def test_a_trigger_names_one_instance_or_all(self):
        def stack(values, entry="terraform_data.a[count.index].input"):
            return (thing("a", f"count = {len(values)}", f"input = {values}[count.index]")
                    + thing("b", "count = 2", block("lifecycle", f"replace_triggered_by = [{entry}]"))
                    + thing("c", block("lifecycle", "replace_triggered_by = [terraform_data.a]")))
        self.applied(stack([1, 2]))
        self.root(stack([1, 3]))
        self.assertEqual("update a[1], delete+create b[1], delete+create c", self.actions())
        self.root(stack([1, 2, 3]))
        self.assertEqual("create a[2]", self.actions())
        self.root(stack([1]))
        self.stops("There is no terraform_data.a[1].")


class Order(Engine):

    def test_a_written_key_waits_for_one_instance_and_a_computed_one_for_all(self):
        self.root(thing("a", "count = 2") + thing("b", "input = terraform_data.a[1].id")
                  + thing("c", "count = 1", "input = terraform_data.a[count.index].id"))
        self.assertEqual("b>a[1], c[0]>a[0], c[0]>a[1]", self.waits())

    def test_the_instances_of_a_module_run_apart_in_both_directions(self):
        self.root(call("m", "count = 2"), m=PAIR)
        self.assertEqual("module.m[0].b>module.m[0].a, module.m[1].b>module.m[1].a", self.waits())
        self.done("apply")
        self.assertEqual("module.m[0].a>module.m[0].b, module.m[1].a>module.m[1].b",
                         self.waits("-destroy").replace(" (destroy)", ""))

    def test_depends_on_holds_a_whole_module_back(self):
        self.root(call("m") + call("n", "depends_on = [module.m]"), m=PAIR)
        self.assertIn("module.n.a>module.m.b", self.waits())

    def test_a_call_waits_for_the_instance_that_it_names_and_an_unused_variable_for_nothing(self):
        self.root(thing("a", "count = 2") + call("m", "depends_on = [terraform_data.a[1]]", "v = terraform_data.a[0].id")
                  + thing("z", "depends_on = [module.m]"), m='variable "v" {}\n' + thing("b"))
        self.assertEqual("module.m.b>a[1], z>module.m.b", self.waits())

    def test_a_new_object_inherits_create_before_destroy_only_from_a_step_that_waits_for_it(self):
        self.applied(thing("a", "count = 2")
                     + thing("b", "input = terraform_data.a[1].id", block("lifecycle", "create_before_destroy = true")))
        self.assertEqual([None, True], [each.get("create_before_destroy") for each in self.state()["resources"][0]["instances"]])

    def test_an_object_that_stays_does_not_inherit_it_from_a_block_that_is_no_target(self):
        self.applied(thing("a") + thing("b", "input = terraform_data.a.id", block("lifecycle", "create_before_destroy = true")))
        self.done("apply", "-target=terraform_data.a")
        self.assertNotIn("create_before_destroy", self.state()["resources"][0]["instances"][0])

    def test_a_new_object_does_not_need_a_block_that_leaves_the_module(self):
        self.applied(call("m"), m=PAIR)
        self.root(call("m") + thing("z", "depends_on = [module.m]"), m=thing("a"))
        self.assertEqual("", self.waits())
        self.done("apply")
        self.assertEqual(["module.m.terraform_data.a"], self.state()["resources"][0]["instances"][0]["dependencies"])

    def test_a_module_that_gains_count_moves_by_itself_only_with_an_object_of_its_own(self):
        inner = block('module "n"', 'source = "../n"')
        for own in ("", thing("own")):
            self.applied(call("m"), m=inner + own, n=thing("a"))
            self.root(call("m", "count = 1"))
            self.assertEqual(not own, "delete module.m.module.n.a" in self.actions())

    def test_an_alias_of_a_provider_changes_nothing(self):
        self.applied(block('provider "local"', 'alias = "b"') + file("a", '"x"', "provider = local.b"))
        self.assertEqual("x", self.text("a.txt"))

    def test_two_modules_may_feed_each_other(self):
        inner = ('variable "v" {}\n' + thing("a", "input = path.module") + thing("b", "input = var.v")
                 + output("a", "terraform_data.a.output") + output("b", "terraform_data.b.output"))
        self.applied(call("m", "v = module.n.a") + call("n", "v = upper(module.m.a)") + output("o", "module.n"), m=inner)
        self.assertEqual({"a": "m", "b": "M"}, self.value("o"))


class DataSources(Engine):

    def test_one_is_read_in_the_plan_and_leaves_its_file_alone(self):
        self.root(READER + thing("t", "count = data.local_file.d.content"))
        self.stops("open a.txt: no such file")
        self.files({"a.txt": "1"})
        self.assertIn("data.local_file.d: Read complete after 0s", self.done("apply"))
        before = self.text()
        self.done("apply")
        self.assertEqual((before, "data.local_file.d t[0]"), (self.text(), self.held()))
        self.assertIn("1 destroyed", self.done("destroy"))
        self.assertEqual(("", "1"), (self.held(), self.text("a.txt")))

    def test_a_block_that_leaves_a_module_is_a_change_of_that_module(self):
        text = call("m") + block("data.local_file.d", 'filename = "main.tf"', "depends_on = [module.m]")
        self.applied(text, m=thing("a"))
        self.root(text, m="")
        self.assertEqual("read data.local_file.d, delete module.m.a", self.actions())

    def test_it_does_not_wait_for_an_instance_of_its_module_that_goes(self):
        inner = thing("a") + block("data.local_file.d", 'filename = "main.tf"', "depends_on = [terraform_data.a]")
        self.applied(call("m", "count = 2"), m=inner)
        self.root(call("m"), m=inner)
        self.assertEqual("delete module.m[1].a", self.actions())

    def test_it_waits_for_a_change_of_what_it_names_but_not_through_a_local(self):
        self.files({"a.txt": "old"})
        checked = block("lifecycle", condition("postcondition", 'self.content != ""'))
        for text, waits in ((block("data.local_file.d", "filename = local_file.a.filename"), True),
                            (block("data.local_file.d", "filename = local.name"), False),
                            (block("data.local_file.d", "filename = local.name", checked), True),
                            (block("data.local_file.d", "filename = uuid()"), True),
                            (call("m", "depends_on = [local_file.a]"), True), (call("m"), False)):
            self.root(file("a", '"new"') + block("locals", "name = local_file.a.filename") + text, m=READER)
            self.assertEqual(waits, "read " in self.actions(), text)

    def test_with_create_before_destroy_the_old_object_stays_until_the_late_read_is_done(self):
        text = (thing("a", "triggers_replace = %d", block("lifecycle", "create_before_destroy = true"))
                + block("data.local_file.d", 'filename = "main.tf"', "depends_on = [terraform_data.a]"))
        self.applied(text % 1)
        self.root(text % 2)
        self.assertIn("a (destroy)>data.local_file.d", self.waits())

    def test_it_waits_for_a_module_but_not_for_one_instance_of_it(self):
        for name, waits in (("module.m", True), ("module.m[0]", False)):
            self.root(call("m", "count = 1") + block("data.local_file.d", 'filename = "main.tf"', f"depends_on = [{name}]"),
                      m=PAIR)
            self.assertEqual(waits, "read " in self.actions())

    def test_nor_for_one_instance_of_a_resource_that_its_module_waits_for(self):
        self.files({"a.txt": ""})
        for name, waits in (("terraform_data.a", True), ("terraform_data.a[0]", False)):
            self.root(thing("a", "count = 1") + call("m", f"depends_on = [{name}]"), m=READER)
            self.assertEqual(waits, "read " in self.actions())

    def test_but_for_all_instances_of_a_late_data_source(self):
        late = block("data.local_file.late", "count = 1", 'filename = "main.tf"', "depends_on = [terraform_data.a]")
        self.root(thing("a") + late + call("m", "depends_on = [data.local_file.late]"), m=READER)
        self.assertIn("read module.m.data", self.actions())

    def test_a_late_one_sees_the_new_file_and_does_not_own_it(self):
        self.applied(file("a", '"new"') + block("data.local_file.d", "filename = local_file.a.filename")
                     + file("b", "data.local_file.d.content"))
        self.assertEqual(("new", ""), (self.text("b.txt"), self.actions()))
        self.applied(READER)
        self.assertFalse(os.path.exists(self.path("a.txt")))
        self.applied("")
        self.assertEqual("", self.held())


class Addresses(Engine):

    def setUp(self):
        super().setUp()
        self.root(thing("r", "count = 2") + call("m", 'for_each = toset(["x", "y"])'), m=PAIR)

    def test_target_and_exclude_take_an_instance_or_a_module(self):
        self.agree("""
            -target=terraform_data.r[1]  ->  r[1]
            -target=module.m["x"]  ->  module.m["x"].a, module.m["x"].b
            -target=module.m["x"].terraform_data.b  ->  module.m["x"].a, module.m["x"].b, module.m["y"].a
            -exclude=module.m -exclude=terraform_data.r[0]  ->  r[1]""",
                   lambda words: self.actions(*words.split()).replace("create ", ""))

    def test_to_exclude_a_key_that_is_not_there_is_an_error_only_where_it_looks_like_one_that_goes(self):
        self.assertIn('Warning: -exclude=module.m["z"] matches nothing', self.run_main("apply", '-exclude=module.m["z"]').err)
        self.assertIn("Warning: -exclude", self.run_main("plan", "-destroy", '-exclude=module.m["z"]').err)
        for address in ('module.m["X"]', 'module.m["x "].terraform_data.a', 'terraform_data.r["1"]'):
            self.stops(f"Error: -exclude={address} matches nothing", "-destroy", f"-exclude={address}")

    def test_so_do_destroy_and_replace(self):
        self.done("apply")
        self.assertEqual('delete module.m["x"].a, delete module.m["x"].b',
                         self.actions("-destroy", '-target=module.m["x"].terraform_data.a'))
        self.assertEqual("delete+create r[1]", self.actions("-replace=terraform_data.r[1]"))
        self.assertEqual(2, self.actions('-replace=module.m["y"]').count('delete+create module.m["y"]'))
        self.assertIn("Name one instance", self.told("plan", "-replace=terraform_data.r"))

    def test_so_do_the_commands_on_the_state(self):
        self.done("apply")
        self.assertEqual("r[0] r[1]", self.held("terraform_data.r"))
        self.assertIn("Name one instance", self.refused("taint", "terraform_data.r"))
        self.done("taint", 'module.m["x"]')
        self.done("untaint", 'module.m["x"].terraform_data.a')
        self.assertEqual('delete+create module.m["x"].b', self.actions())
        self.done("state", "rm", "module.m", "terraform_data.r[0]")
        self.assertEqual("r[1]", self.held())

    def test_the_json_of_a_plan_has_each_object_in_its_module(self):
        shown = self.shown()
        self.assertEqual(['module.m["x"]', 'module.m["y"]'],
                         [each["address"] for each in shown["planned_values"]["root_module"]["child_modules"]])
        self.assertEqual((0, 'module.m["y"]'),
                         (shown["resource_changes"][0]["index"], shown["resource_changes"][-1]["module_address"]))
        self.files({"p.json": shown})
        self.assertIn("wave 2: module.m", self.done("order", "-plan=p.json"))


class NoMoreThanIsAsked(Engine):
    """OpenTofu 1.11.5 destroys and replaces the same."""

    def test_a_target_leaves_an_inner_module_whose_call_is_deleted(self):
        text = call("m") + thing("app", "depends_on = [module.m]")
        self.applied(text, m=thing("a") + call("inner", source="../inner"), inner=thing("b"))
        self.root(text, m=thing("a"))
        self.assertEqual("", self.actions("-target=terraform_data.app"))
        self.assertEqual("delete module.m.module.inner.b", self.actions("-target=module.m"))

    def test_but_not_a_deleted_block_of_a_module_that_it_waits_for(self):
        text = call("m") + thing("app", "depends_on = [module.m]")
        self.applied(text, m=thing("a") + thing("b"))
        self.root(text, m=thing("a"))
        self.assertEqual("delete module.m.b", self.actions("-target=terraform_data.app"))

    def test_an_exclude_holds_back_the_deleted_blocks_of_a_module_that_waits_for_it(self):
        text = thing("db") + call("m", "depends_on = [terraform_data.db]")
        self.applied(text, m=thing("a") + thing("b"))
        self.root(text, m=thing("a"))
        self.assertEqual("", self.actions("-exclude=terraform_data.db"))

    def test_a_target_that_matches_nothing_changes_nothing(self):
        text = thing("server", "count = 2", "input = terraform_data.key.id") + thing("other", "input = {}")
        self.applied(text.replace("{}", "1") + thing("key", "triggers_replace = 1"))
        self.root(text.replace("{}", "2") + thing("key", "triggers_replace = 2"))
        self.assertEqual("", self.actions("-target=terraform_data.server[2]"))
        self.assertEqual("update other", self.actions("-target=terraform_data.server[2]", "-target=terraform_data.other"))
        self.assertIn("matches nothing", self.run_main("apply", "-target=terraform_data.server[2]").err)
        self.assertEqual("delete+create key, update server[1]", self.actions("-target=terraform_data.server[1]"))

    def test_the_advice_for_a_workspace_promises_none_to_a_plan(self):
        self.assertIn("plan, apply and destroy have only the default workspace",
                      " ".join(self.refused("workspace", "new", "dev").split()))
