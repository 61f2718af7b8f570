"""Moved blocks run on the old objects as in the real tools. «OLD¦NEW» marks an edit.

OpenTofu 1.11.5 and Terraform 1.15.5 plan these as they stand here; code/tools/real_tools/random_moves.py draws more.
"""
from __future__ import annotations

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
