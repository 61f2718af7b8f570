"""A few random stacks, the same in minigraph and in the real tool (longer hunts: differential.py)."""

import os
import random
import unittest
from concurrent.futures import ProcessPoolExecutor
from collections.abc import Iterator
from itertools import pairwise

import cases
import comparing
import differential
import drawn_edits

STACKS = int(os.environ.get("MINIGRAPH_STACKS", "2"))  # CI asks for more


def hunt(seed: int) -> differential.Hunt:
    """Compare a plain stack, which needs no provider. CI also compares stacks with modules."""
    return differential.hunt(differential.read_options(["--plain", "--short", "--no-shrink"]), seed)


class RandomStacks(unittest.TestCase):
    """Plans, step graphs, logs and states are the real tool's, and both can work on one state."""

    @unittest.skipIf(cases.real_tool() is None, "needs tofu or terraform on PATH to compare with")
    def test_both_tools_agree_on_random_stacks_and_edits(self) -> None:
        with ProcessPoolExecutor(2) as pool:
            hunts = list(pool.map(hunt, range(1, STACKS + 1)))
        for seed, found, place, _ in hunts:
            with self.subTest(f"seed {seed}"):
                self.assertEqual(found, [], place)
        self.assertEqual(STACKS, len(hunts))


class Harm(unittest.TestCase):

    def test_only_a_worse_action_than_the_real_one_is_counted_apart(self):
        real = {"actions": {"a": "update", "b": "delete", "c": "replace", "d": "no-op"}}
        ours = {"actions": {"a": "replace", "b": "no-op", "c": "create_before_destroy replace", "d": "update", "e": "create"}}
        self.assertEqual(["destroys more: replace a, update d"], comparing.extra_destruction(real, ours))
        self.assertEqual([], comparing.extra_destruction(real, real))


class TheGenerator(unittest.TestCase):
    """The stacks are the same every time, and a difference can be made small."""

    def test_a_seed_always_gives_the_same_moves(self) -> None:
        self.assertEqual(differential.moves(random.Random(7)), differential.moves(random.Random(7)))

    def test_nothing_is_triggered_by_what_a_destroy_may_have_taken_away(self) -> None:
        behind = [after for seed in range(400) for before, after in self.pairs(seed) if before.command == "destroy"]
        self.assertGreater(len(behind), 20)
        self.assertEqual([], [move for move in behind if "replace_triggered_by" in str(move.config)])

    @staticmethod
    def pairs(seed: int) -> Iterator[tuple[differential.Move, differential.Move]]:
        """Yield each move of a stack with the one behind it."""
        moves = differential.moves(random.Random(seed))
        return pairwise(moves)

    def test_a_stack_shrinks_to_what_still_differs(self) -> None:
        scenario = differential.moves(random.Random(2))
        small = differential.shrink(
            scenario, lambda moves: any("create_before_destroy" in str(move) for move in moves)
        )
        resources = [differential.section(move.config, "resource") for move in small]
        self.assertEqual([len(found) for found in resources], [1])
        self.assertEqual([list(body) for body in resources[0].values()], [["lifecycle"]])

    def test_what_referred_to_a_dropped_resource_says_so(self) -> None:
        config = {
            "resource": {
                "terraform_data": {
                    "a": {},
                    "b": {"input": "x${terraform_data.a.id}", "depends_on": ["terraform_data.a"]},
                }
            }
        }
        self.assertEqual(
            differential.without(config, "resource", "a"),
            {"resource": {"terraform_data": {"b": {"input": "xgone", "depends_on": []}}}},
        )


class StacksWithModules(unittest.TestCase):
    """The drawer reaches every feature, and the comparison sees instances in modules."""

    def test_a_seed_always_gives_the_same_moves(self) -> None:
        self.assertEqual(drawn_edits.modular_moves(random.Random(7)), drawn_edits.modular_moves(random.Random(7)))

    def test_thirty_seeds_draw_every_feature(self) -> None:
        text = str([drawn_edits.modular_moves(random.Random(seed)) for seed in range(30)])
        features = ("TF_VAR_", "-var=", "-var-file=", "auto.tfvars", "sensitive", "count =", "for_each =", "from = module.",
                    "removed {", 'data "local_file"', "depends_on = [module.", "replace_triggered_by", "postcondition",
                    "create_before_destroy", "-target=module.", "-exclude=", "-replace=", 'resource "local_file"',
                    "for_each = fileset(", "fileexists(")
        self.assertEqual([], [feature for feature in features if feature not in text])

    def test_native_files_shrink_to_what_still_differs(self) -> None:
        text = 'variable "v" {\n}\n\nresource "terraform_data" "a" {\n  count = 2\n  input = 1\n}\n'
        small = differential.shrink([differential.Move({}, files={"main.tf": text})], lambda moves: "count = 2" in str(moves))
        self.assertEqual({"main.tf": 'resource "terraform_data" "a" {\n  count = 2\n}\n'}, small[0].files)

    def test_a_missing_wait_of_an_instance_in_a_module_is_told(self) -> None:
        step = r'"module.m[\"x.y z\"].terraform_data.a[0]"'
        drawings = (f'{step} -> "module.m.var.v"\n"module.m.var.v" -> "data.local_file.f"', f'{step}\n"data.local_file.f"')
        theirs, mine = ({"step_graph": cases.step_graph(dot, {}), "actions": {}} for dot in drawings)
        self.assertEqual(['missing wait: module.m["x.y z"].terraform_data.a[0] for data.local_file.f'],
                         comparing.same_steps(theirs, mine))
