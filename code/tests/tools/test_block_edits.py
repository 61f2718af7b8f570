"""How check_rows.py draws edits of blocks and judges their forecasts. The schema here is made up, and no provider runs."""
import contextlib
import io
import unittest
from pathlib import Path

from support import CODE

import block_plans
import block_verdicts
import cases
from block_edits import AFTER, BEFORE, Drawing, Edit, kinds_for
from scratch_stack import Refusal

DISK = {"nesting_mode": "list", "block": {"attributes": {
    "kind": {"type": "string", "required": True},
    "shared": {"type": "bool", "optional": True},
    "size": {"type": "number", "optional": True, "computed": True}}}}
BOX = {"attributes": {"id": {"type": "string", "optional": True, "computed": True}}, "block_types": {"disk": DISK}}


class EditsKeepToTheSchema(unittest.TestCase):
    def test_a_block_that_stands_at_most_once_is_only_added_or_removed(self) -> None:
        self.assertEqual(kinds_for({**DISK, "max_items": 1}), ["add the first block", "remove the only block"])

    def test_a_block_that_stands_exactly_once_is_not_edited(self) -> None:
        self.assertEqual(kinds_for({**DISK, "min_items": 1, "max_items": 1}), [])

    def test_a_prepended_block_leaves_the_old_one_as_it_was(self) -> None:
        edit = Edit("acme_box", BOX, "disk", "prepend a second block")
        self.assertEqual(edit.text(AFTER), '  disk {\n    kind = "madeup2"\n  }\n' + edit.text(BEFORE))

    def test_the_same_seed_draws_the_same_edits(self) -> None:
        drawings = [Drawing({"acme_box": {"always": ["disk.kind"]}}, {"acme_box": {"block": BOX}}, 7) for _ in range(2)]
        first, second = ([drawing.edit(aimed=True) for _ in range(20)] for drawing in drawings)
        self.assertEqual(first, second)

    def test_an_error_at_a_block_repairs_the_argument_that_it_names(self) -> None:
        edit = Edit("acme_box", BOX, "disk", "add the first block")
        block_plans.repair(edit, [Refusal("n0_1", "disk", 'expected kind to be one of ["ssd" "hdd"], got madeup1')])
        self.assertEqual(edit.values, {"disk.kind": ["ssd", "hdd"]})


class StatesAreMadeUpInTwoWays(unittest.TestCase):
    def test_the_cloud_chooses_a_computed_argument_or_leaves_it_empty(self) -> None:
        edit = Edit("acme_box", BOX, "disk", "remove the only block")
        created = {"after": {"disk": [{"kind": "ssd", "shared": None}]}, "after_unknown": {"disk": [{"size": True}]}}
        disks = [block_plans.made_up_state(edit, created, {"after": {}}, chosen)["disk"] for chosen in (True, False)]
        self.assertEqual(disks, [[{"kind": "ssd", "shared": False, "size": size}] for size in (10, 0)])


class OnlyReplacementsAreJudged(unittest.TestCase):
    def test_each_forecast_has_one_verdict_for_each_plan(self) -> None:
        forecasts = ["no change", "sure update", "may update", "may replace", "sure replace"]
        verdicts = {real: [block_verdicts.verdict(real, each) for each in forecasts] for real in ("replace", "update")}
        self.assertEqual(verdicts, {"replace": ["missed", "missed", "missed", "right", "right"],
                                    "update": ["right", "right", "right", "needless", "false"]})

    def test_the_real_program_is_judged_and_a_false_replacement_fails(self) -> None:
        case = block_verdicts.Case("registry.opentofu.org/hashicorp/aws", "6.46.0", "aws_vpc", "cidr_block", "change", True,
                                   'cidr_block = "10.1.0.0/16"\n', 'cidr_block = "10.2.0.0/16"\n', "replace", [])
        with contextlib.redirect_stdout(io.StringIO()):
            program = Path(cases.compiled(CODE / "main.py"))
            statuses = [block_verdicts.judge([each], program) for each in (case, case._replace(real="update"))]
        self.assertEqual(statuses, [0, 1])
