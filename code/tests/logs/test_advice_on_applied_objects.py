"""Advice on a stack that is applied is followed with the engine, and each object is still there afterwards."""
from engine import Engine, call, moved, thing
from native import block
from support import unwrapped

KEYS = "Error: Invalid for_each argument\n  with terraform_data.user,\nIt cannot be determined until apply.\n"


class Applied(Engine):

    def ids(self):
        return {each["attributes"]["id"] for resource in self.state()["resources"] for each in resource["instances"]}

    def begin(self, text, **modules):
        self.applied(text, **modules)
        self.first_ids = self.ids()

    def advice(self, text, *words, error="", **modules):
        self.root(text, **modules)
        self.files({"e.txt": error})
        ran = self.run_main(*words or ("explain", self.path("e.txt")))
        return unwrapped(ran.out + ran.err)

    def keeps_all(self, text, **modules):
        self.applied(text, **modules)
        self.assertLessEqual(self.first_ids, self.ids())


class ANewAddressGetsAMovedBlock(Applied):

    def test_if_a_block_is_split_because_its_instances_refer_to_each_other(self):
        self.begin(thing("node", "count = 2"))
        told = self.advice(thing("node", "count = 2", "input = count.index == 0 ? null : terraform_data.node[0].id"),
                           error="Error: Cycle: terraform_data.node[1], terraform_data.node[0]\n")
        self.assertRegex(told, "split the resource in two. Add a moved block for each applied instance")
        self.keeps_all(thing("first") + thing("node", "input = terraform_data.first.id")
                       + moved("T.node[0]", "T.first") + moved("T.node[1]", "T.node"))

    def test_if_keys_no_longer_come_from_a_resource(self):
        source = block("local_file.a", 'filename = "a.txt"', 'content = "a"')
        text = source + thing("user", "for_each = toset([local_file.a.filename])")
        self.begin(text)
        self.assertIn("with a moved block for each key that changes", self.advice(text, error=KEYS))
        self.keeps_all(source + thing("user", "for_each = { main = local_file.a.filename }")
                       + moved('T.user["a.txt"]', 'T.user["main"]'))


class MovedBlocksThatFormACycle(Applied):

    def test_a_rename_is_undone_by_removing_the_older_block(self):
        self.begin(thing("b") + moved("T.a", "T.b"))
        self.assertIn("If you are undoing a rename, remove the older moved block",
                      self.advice(thing("a") + moved("T.a", "T.b") + moved("T.b", "T.a"), "review"))
        self.keeps_all(thing("a") + moved("T.b", "T.a"))

    def test_two_addresses_are_swapped_in_the_state(self):
        text = thing("@", "triggers_replace = 1") + thing("#", "triggers_replace = 2")
        self.begin(text.replace("@", "a").replace("#", "b"))
        swapped = text.replace("@", "b").replace("#", "a")
        self.assertIn('"terraform state mv" with a temporary address',
                      self.advice(swapped + moved("T.a", "T.b") + moved("T.b", "T.a"), "review"))
        self.root(swapped)
        for old, new in ("at", "ba", "tb"):
            self.done("state", "mv", f"terraform_data.{old}", f"terraform_data.{new}")
        self.keeps_all(swapped)


class AMovedBlockThatCrossesAMovedModule(Applied):

    def test_is_written_inside_that_module(self):
        self.begin(call("a"), m=thing("x"))
        renamed = call("b") + moved("module.a", "module.b")
        self.assertIn("-> Write both of its addresses inside the same module",
                      self.advice(renamed + moved("module.a.T.x", "module.b.T.y"), "review", m=thing("y")))
        self.keeps_all(renamed + moved("module.b.T.x", "module.b.T.y"))


class AnOrderThatIsNeededStays(Applied):

    def test_if_a_reference_is_cut_instead_of_the_depends_on(self):
        waiter = thing("app", "depends_on = [terraform_data.grant]")
        self.begin(thing("grant") + waiter)
        self.assertIn("that is not needed, or else a reference",
                      self.advice(thing("grant", "input = terraform_data.app.id") + waiter, "validate"))
        self.keeps_all(thing("grant", 'input = "app"') + waiter)
        self.assertEqual(0, self.run_main("why", "terraform_data.app", "terraform_data.grant").status)

    def test_if_each_resource_of_a_module_refers_to_the_variable_that_replaces_its_depends_on(self):
        lookup = block("data.aws_vpc.a") + block("aws_subnet.a", "vpc_id = data.aws_vpc.a.id")
        told = self.advice(thing("net") + call("m", "depends_on = [terraform_data.net]"), "review", "-all",
                           m=lookup + thing("app"))
        self.assertIn("refer to that in each resource that has to wait", told)
        self.root(thing("net") + call("m", "net = terraform_data.net.id"),
                  m=block('variable "net"') + lookup + thing("app", "input = var.net"))
        self.assertEqual(0, self.run_main("why", "module.m.terraform_data.app", "terraform_data.net").status)


class OfTwoBlocksWithOneName(Applied):

    def test_the_one_that_has_failed_goes(self):
        old, new = (block(f"aws_iam_role.{name}", 'name = "deploy"') for name in ("old", "new"))
        self.assertIn("Give aws_iam_role.new its own name, or remove that one",
                      self.advice(old + new, error="Error: Role with name deploy already exists\n  with aws_iam_role.new,\n"))

    def test_but_not_if_it_has_an_object_whose_update_has_failed(self):
        text = "".join(block(f"aws_db_instance.{name}", 'identifier = "shop"') for name in "ab")
        self.assertRegex(self.advice(text, error="Error: updating it: shop already exists\n  with aws_db_instance.b,\n"),
                         r"Give aws_db_instance.b its own identifier\.")


class WhatUsesAProviderMovesWithoutADestroy(Applied):

    def test_by_forgetting_it_in_the_old_root_module(self):
        text = block("x_cluster.a") + block('provider "helm"', "host = x_cluster.a.endpoint") + block("helm_release.a")
        self.assertIn("Import there what is applied, and forget it here with destroy = false", self.advice(
            text, error="Error: Kubernetes cluster unreachable: no configuration has been provided\n  with helm_release.a,\n"))
        self.begin(thing("release"))
        log = self.applied(block("removed", "from = terraform_data.release", "lifecycle { destroy = false }"))
        self.assertEqual(("", False), (self.held(), "Destroying" in log))
