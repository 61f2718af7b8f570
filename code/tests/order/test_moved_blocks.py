"""What moved and removed blocks do in a plan and an apply.

Moved blocks run on the old objects as in the real tools.

OpenTofu 1.11.5 and Terraform 1.15.5 plan these as they stand here; code/tools/real_tools/random_moves.py draws more.
«OLD¦NEW» marks an edit.
"""
from unittest import mock

from native import Edited, block
from support import main

from engine import Engine, call, file, moved, thing


class Moves(Engine):

    def test_objects_keep_their_ids_through_keys_chains_and_modules(self):
        self.applied(thing("a", "count = 2") + thing("b") + call("m"), m=thing("c"))
        self.root(thing("a", "for_each = { x = 1 }") + thing("b", "count = 1") + call("n") + call("k", "count = 1")
                  + moved("T.a[0]", 'T.a["x"]') + moved("T.a[1]", "T.z") + moved("T.z", "module.n.T.c")
                  + moved("module.m", "module.k[0]"))
        self.assertEqual(("", 2), (self.actions(), self.run_main("plan", "-detailed-exitcode").status))
        self.assertIn('"action":"move"', self.done("plan", "-json"))
        self.assertIn("# terraform_data.b has moved to terraform_data.b[0]", self.done("apply"))
        self.assertEqual('a["x"] b[0] module.k[0].c module.n.c', self.held())
        self.done("plan", "-detailed-exitcode")

    def test_a_leftover_move_from_another_type_does_nothing(self):
        for old in ("null_resource.a", "null_resource.a[0]", "random_id.a"):
            self.applied(thing("a") + moved(old, "T.a"))
            self.assertEqual("a", self.held())

    def test_a_move_that_the_real_tools_refuse_changes_nothing(self):
        self.applied(thing("a", "count = 1"))
        for text, words in ((thing("a") + moved("T.a", "T.b"), "still declared"),
                            (thing("a", "count = 1") + moved("T.a[0]", "T.b"), "still declared"),
                            (moved("T.a", "T.b") + moved("T.b", "T.a"), "form a cycle"),
                            (moved("T.a[0]", "T.a[0]"), "to the same address"),
                            (moved("T.a", "T.b") + moved("T.a", "T.c"), "on the same side"),
                            (moved("T.a", "random_pet.b"), "of one type"), (moved("T.a[local.x]", "T.b"), "written out")):
            self.root(text)
            self.stops(words)
            self.assertEqual("a[0]", self.held())

    def test_a_target_has_to_cover_a_move_that_a_new_count_implies(self):
        self.applied(thing("a") + thing("b"))
        self.root(thing("a", "count = 1") + thing("b", "input = 2"))
        self.stops("-target leaves out a move", "-target=terraform_data.b")
        self.stops("-exclude leaves out a move", "-exclude=terraform_data.a")

    def test_a_target_has_to_cover_both_names(self):
        self.applied(thing("a"))
        self.root(thing("b") + moved("T.a", "T.b"))
        self.stops("this one lacks terraform_data.a.", "-target=terraform_data.b")
        self.done("apply", "-target=terraform_data.b", "-target=terraform_data.a")

    def test_a_place_that_is_taken_is_named(self):
        self.applied(thing("a") + thing("b"))
        self.root(thing("b") + moved("T.a", "T.b"))
        self.assertIn("Warning: terraform_data.a cannot move", self.told("plan"))

    def test_a_run_that_dies_leaves_each_object_one_name_and_each_number_its_digits(self):
        self.applied(thing("a"))
        before = self.text()
        self.root(call("m") + moved("T.a", "module.m.T.b"), m=thing("b", "input = 1 / 3"))
        with mock.patch.object(main.Recording, "save"):
            self.assertIn("# (moved from terraform_data.a)", self.done("apply"))
        self.assertEqual(("module.m.b", "", before), (self.held(), self.actions(), self.text("terraform.tfstate.backup")))


class Removals(Engine):

    def test_an_object_is_forgotten_unless_the_block_asks_to_destroy_it(self):
        self.applied(thing("b") + call("m", "count = 1"), m=file("a", '"x"'))
        told = self.applied(block("removed", "from = module.m")
                            + block("removed", "from = terraform_data.b", block("lifecycle", "destroy = true")))
        self.assertIn("1 destroyed, 1 forgotten.", told)
        self.assertEqual(("", "x"), (self.held(), self.text("a.txt")))

    def test_a_faulty_block_is_refused(self):
        for lines, words in ((["from = terraform_data.a"], "still declared"), (["from = terraform_data.b[0]"], "without a key"),
                             (["from = terraform_data.b", block("lifecycle", "destroy = []")], "true or false")):
            self.root(thing("a") + block("removed", *lines))
            self.stops(words)


TOFU = {".terraform.lock.hcl": '# This file is maintained automatically by "tofu init".\n'}


def module_call(name, *lines):
    return block(f'module "{name}"', f'source = "./modules/{name}"', *lines)


class AMoveOntoSomethingIsSkipped(Edited):

    def test_a_module_stays_if_its_target_has_any_object(self):
        self.assertEqual("create module.b.x, delete module.a.x", ", ".join(sorted(self.forecast({
            "main.tf": f"«{module_call('a')}¦{moved('module.a', 'module.b')}»" + module_call("b"),
            "modules/a/main.tf": f"«{block('x_y.x')}¦»",
            "modules/b/main.tf": block("x_y.other") + f"«¦{block('x_y.x')}»"}).split(", "))))

    def test_a_block_stays_if_its_target_has_any_instance(self):
        self.assertEqual('delete a["x"], create b["x"]', self.forecast(
            "«" + block("x_y.a", "for_each = { x = 1 }") + "¦" + moved("x_y.a", "x_y.b") + "»"
            + block("x_y.b", "for_each = { y = 1«¦, x = 1» }")))

    def test_in_a_chain_the_first_move_runs_first(self):
        self.assertEqual("delete a", self.forecast(
            f"«{block('x_y.a') + block('x_y.b')}¦{block('x_y.c') + moved('x_y.b', 'x_y.c') + moved('x_y.a', 'x_y.b')}»"))


class ANewCountKeepsTheObject(Edited):

    def test_unless_an_old_moved_block_names_it(self):
        self.assertEqual("", self.forecast(block("x_y.a", "«¦count = 1»")))
        self.assertEqual("delete a, create a[0]", self.forecast(block("x_y.a", "«¦count = 1»") + moved("x_y.old", "x_y.a")))

    def test_unless_its_module_is_renamed_at_the_same_time(self):
        self.assertEqual("delete module.b.x, create module.b.x[0]", self.forecast({
            "main.tf": block('module "«a¦b»"', 'source = "./modules/m"') + f"«¦{moved('module.a', 'module.b')}»",
            "modules/m/main.tf": block("x_y.x", "«¦count = 1»")}))

    def test_opentofu_keeps_a_module_too_unless_that_has_a_moved(self):
        files = {**TOFU, "main.tf": module_call("m", "«¦count = 1»"), "modules/m/main.tf": block("x_y.x")}
        self.assertEqual("", self.forecast(files))
        files["modules/m/main.tf"] += moved("x_y.old", "x_y.x")
        self.assertEqual("delete module.m.x, create module.m[0].x", self.forecast(files))


TEAMS = block('variable "teams"') + block('variable "size"')


class AMoveOfOneKeyLeavesTheUnknownKeys(Edited):
    """One object stands for all keys of a block whose for_each or count is unknown."""

    def buckets(self, name, repeated, bucket):
        return block(f"aws_s3_bucket.{name}", repeated, f'bucket = "{bucket}"')

    def test_an_old_move_hides_no_replacement_and_makes_no_change(self):
        for repeated, old, new in (("for_each = var.teams", '["ops"]', '["platform"]'), ("for_each = var.teams", "", '["a"]'),
                                   ("for_each = var.teams", "[0]", '["a"]'), ("count = var.size", "[0]", "[2]")):
            move = moved(f"aws_s3_bucket.a{old}", f"aws_s3_bucket.a{new}")
            with self.subTest(move):
                forecast = self.forecast(TEAMS + self.buckets("a", repeated, "«x¦y»") + move)
                self.assertRegex(forecast, r"\Areplace\? a\[.\]\Z")
                self.assertEqual("", self.forecast(TEAMS + self.buckets("a", repeated, "x") + move + "«¦locals { a = 1 }»"))

    def test_nor_does_one_of_a_module_instance(self):
        self.assertEqual("replace? module.m[*].a", self.forecast({
            "main.tf": TEAMS + module_call("m", "for_each = var.teams") + moved('module.m["ops"]', 'module.m["platform"]'),
            "modules/m/main.tf": self.buckets("a", "", "«x¦y»")}))

    def test_a_new_move_compares_the_instance_that_it_names(self):
        move = "«¦" + moved('aws_s3_bucket.a["ops"]', 'aws_s3_bucket.a["platform"]') + "»"
        named_by_key = self.buckets("a", "for_each = var.teams", "x-${each.key}")
        self.assertEqual('replace? a["platform"]', self.forecast(TEAMS + named_by_key + move))
        self.assertEqual("", self.forecast(TEAMS + self.buckets("a", "for_each = var.teams", "x") + move))

    def test_the_other_instances_of_a_deleted_block_may_be_destroyed(self):
        for repeated, key, rest in (("for_each = var.teams", '["ops"]', "[*]"), ("count = var.size", "[0]", "[1]")):
            self.assertEqual(f"delete? a{rest}", self.forecast(
                f"{TEAMS}«{self.buckets('a', repeated, 'x')}¦{self.buckets('b', '', 'x')}"
                f"{moved(f'aws_s3_bucket.a{key}', 'aws_s3_bucket.b')}»"))

    def test_a_count_of_at_most_one_has_no_others(self):
        self.assertEqual("", self.forecast(f"{TEAMS}«{self.buckets('a', 'count = var.size > 1 ? 1 : 0', 'x')}¦"
                                           f"{self.buckets('b', '', 'x')}{moved('aws_s3_bucket.a[0]', 'aws_s3_bucket.b')}»"))
