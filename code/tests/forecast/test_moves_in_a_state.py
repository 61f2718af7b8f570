"""Moved blocks run on the old objects as in the real tools. «OLD¦NEW» marks an edit.

OpenTofu 1.11.5 and Terraform 1.15.5 plan these as they stand here; code/tools/real_tools/random_moves.py draws more.
"""
from native import Edited, block

TOFU = {".terraform.lock.hcl": '# This file is maintained automatically by "tofu init".\n'}


def moved(old, new):
    return block("moved", f"from = {old}", f"to = {new}")


def call(name, *lines):
    return block(f'module "{name}"', f'source = "./modules/{name}"', *lines)


class AMoveOntoSomethingIsSkipped(Edited):

    def test_a_module_stays_if_its_target_has_any_object(self):
        self.assertEqual("create module.b.x, delete module.a.x", ", ".join(sorted(self.forecast({
            "main.tf": f"«{call('a')}¦{moved('module.a', 'module.b')}»" + call("b"),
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

    def test_opentofu_keeps_a_module_too_unless_that_has_a_moved_block(self):
        files = {**TOFU, "main.tf": call("m", "«¦count = 1»"), "modules/m/main.tf": block("x_y.x")}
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
            "main.tf": TEAMS + call("m", "for_each = var.teams") + moved('module.m["ops"]', 'module.m["platform"]'),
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
