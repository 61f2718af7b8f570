"""In a terminal, a list is rows, and the most important row is first."""
import json
import random
import re
import unittest
from unittest import mock

from native import Edited, block
from support import main, sampled

ADDRESS = r"(?:module\.\w+\.)*\w+_\w+\.\w+(?:\[\d\])?"


class ACut(unittest.TestCase):

    def test_it_takes_rows_from_the_end_and_counts_resources(self):
        rows = [main.ListRow(name, rank=(-at,), kind="x_y", size=2) for at, name in enumerate("abcd")]
        self.assertEqual(["  d", "  ... 6 more, all x_y; -all shows them"], main.list_lines(rows, 1))

    def test_it_shows_each_kind_of_danger_with_its_cause_and_counts_the_others(self):
        rows = [*map(main.ListRow, "abc"), *(main.ListRow(name, dangers=("loss",), parent=2) for name in "de")]
        self.assertEqual(["c", "  d", "... 3 more (loss: 1)"], main.list_lines(rows, 2, margin="", hint=""))

    def test_a_deep_row_names_its_parent_and_is_indented_no_further(self):
        rows = [main.ListRow(f"n{at}", parent=at - 1 if at else None) for at in range(3000)]
        self.assertEqual(" " * 26 + "n2999  below n2998", main.list_lines(rows)[-1])

    def test_an_address_is_never_wrapped(self):
        address = 'x_y.a["' + "long key " * 20 + '"]'
        self.assertEqual(f"{address}:", main.list_lines([main.ListRow(address, detail=": " + "word " * 30)], margin="")[0])


class OnDrawnStacks(Edited):

    def drawn_stacks(self):
        for seed in sampled(range(3), 1):
            draw = random.Random(seed)
            text = block("terraform_data.n0")
            for at in range(1, 70):
                needs = ", ".join(f"terraform_data.n{draw.randrange(at // 3 + 1)}[*].id" for _ in range(2))
                text += block(f"terraform_data.n{at}", f"{draw.choice(['input', *['triggers_replace'] * 4])} = [{needs}]",
                              draw.choice(["", "", "count = 3"]))
            self.root(block('module "m"', 'source = "./m"'), m=text)
            yield

    def total(self, rows, text):
        return sum(int(size or 1) for size, _ in rows) + sum(map(int, re.findall(r"\.\.\. (\d+) more", text)))

    def test_rows_and_rests_add_up_and_all_has_every_address_and_why_accepts_each(self):
        for _ in self.drawn_stacks():
            replace = "diff", "-replace=terraform_data.n0"
            in_waves = sum(json.loads(self.done("order", "-json"))["waves"], [])
            changed = [each["address"] for each in json.loads(self.done(*replace, "-json"))["changes"]]
            for words, start, every in ((["order"], r" +\d+  ", in_waves), (replace, r"(?:-/\+|  ~) +", changed)):
                row = re.compile(rf"(?m)^{start}(?:(\d+) instances like )?({ADDRESS})")
                text = self.done(*words)
                self.assertIn(" more", text)
                self.assertEqual(len(every), self.total(row.findall(text), text))
                self.assertCountEqual(every, [name for _, name in row.findall(self.done(*words, "-all"))])
                self.assertEqual({0}, {self.run_main("why", name).status for _, name in row.findall(text)})

    def test_the_number_is_that_of_all_dependents_also_in_several_passes(self):
        draw = random.Random(150)
        deps = {f"n{at}": {f"n{draw.randrange(at)}" for _ in range(min(at, 2))} for at in range(60)}
        counted = {*draw.sample(sorted(deps), 40)}
        with mock.patch.object(main, "BITS", 7):
            self.assertEqual({node: len(main.reachable(main.invert(deps), node) & counted) for node in counted},
                             main.dependents_counted(deps, counted))


class WhatHoldsForManyRows(Edited):

    def test_a_doubt_about_a_module_is_said_once(self):
        self.root(block('variable "n"') + block('module "m"', 'source = "./m"', "count = var.n"),
                  m="".join(block(f"x_y.n{at}") for at in range(30)))
        self.assertIn("(?) holds for all 30 resources in module.m.", self.done("order"))
        self.assertNotIn(" (?)", self.done("order"))

    def test_a_danger_is_a_mark_that_is_explained_once(self):
        self.root(block("aws_vpc.v") + "".join(
            block(f"aws_security_group.{name}", "vpc_id = aws_vpc.v.id")
            + block(f"aws_db_instance.{name}", f"vpc_security_group_ids = [aws_security_group.{name}.id]") for name in "abc"))
        text = self.done("diff", "-replace=aws_vpc.v")
        self.assertEqual((3, 1), (text.count("(vpc_id)  ! in use\n  ~     aws_db"), text.count("may fail")))

    def test_review_says_why_it_counts_more_than_order(self):
        self.root(block("x_y.a") + block("x_y.b", "count = 0"))
        self.assertIn("also counts 1 resource without instances", " ".join(self.done("review").split()))


class AChange(Edited):

    def test_a_known_name_carries_a_cascade_but_an_edit_of_its_own_is_a_root(self):
        text = self.compared(block("aws_iam_role.r", 'name = "«a¦b»"')
                             + block("aws_iam_role_policy.p", "role = aws_iam_role.r.name")
                             + block("aws_iam_user.u", 'name = "${aws_iam_role.r.name}-«a¦b»"')).out
        self.assertIn("\n-/+   aws_iam_role_policy.p  (role)\n", text)
        self.assertIn("\n  ~ aws_iam_user.u:", text)

    def test_what_is_destroyed_leads_its_wave(self):
        actions = {**{f"a_b.n{at}": "create" for at in range(90)}, "x_y.z (destroy)": "destroy"}
        deps = {**{name: set() for name in actions}, "a_b.n1": {"a_b.n0"}}
        self.assertIn("wave 1 (90):\n  0  x_y.z (destroy)\n  1  a_b.n0\n",
                      main.order_answer(main.Drawn(deps, actions=actions)).text(False))

    def test_instances_with_different_causes_share_no_row(self):
        self.root(block("terraform_data.a", "count = 2")
                  + block("terraform_data.b", "count = 6", "input = terraform_data.a[count.index % 2].id"))
        self.assertEqual(2, self.done("diff", "-replace=terraform_data.a").count("~   3 instances like"))

    def test_dangers_get_their_rows_before_the_other_waves_share_the_rest(self):
        self.assertEqual([4, 20], main.rows_per_wave([[main.ListRow("a")] * 50, [main.ListRow("b", dangers=("loss",))] * 20], 25))

    def test_a_sure_update_does_not_get_the_mark_of_another_instance(self):
        text = self.compared(block("aws_opensearch_domain.d", 'for_each = { a = "«1¦2»", b = "1" }',
                                   "engine_version = each.value", 'tags = { a = "«1¦2»" }')).out
        self.assertEqual(1, text.count("! possible loss"))
