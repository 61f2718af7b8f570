"""A type is known by its row and not by a word in a name, and an answer does not depend on how many there are."""
import json
import random
import unittest

from native import Edited, block
from plans.cutting import CutAtEachLine
from support import data, main

FIRST = "lifecycle { create_before_destroy = true }"


class NamesDecideNothing(Edited):

    def messages(self, text):
        return " ".join(each["message"] for each in self.answer(text)["findings"])

    def test_only_a_type_that_is_a_file_is_told_that_it_deletes_the_new_one(self):
        function = block("aws_lambda_function.local_proxy", 'function_name = "f"', 'filename = "f.zip"',
                         'package_type = "«Zip¦Image»"', FIRST)
        self.assertIn("the name has to be unique", self.messages(function))
        self.assertIn("deletes the new file", self.messages(block("local_file.a", 'filename = "f"', 'content = "«a¦b»"', FIRST)))

    def test_only_the_row_makes_an_argument_a_document_whose_layout_does_not_count(self):
        policy = r'policy = "{«¦ »\"a\": 1}"'
        self.assertEqual("", self.forecast(block("aws_iam_policy.a", policy)))
        self.assertEqual("update? a", self.forecast(block("other_rule.a", policy)))

    def test_only_the_row_makes_the_elements_of_a_list_distinct(self):
        for source, told in (("aws_availability_zones", "replace a"), ("other_time_zones", "replace? a")):
            self.assertEqual(told, self.forecast(block(f"data.{source}.z") + block(
                "aws_subnet.a", f"availability_zone = slice(data.{source}.z.names, 0, 2)[«0¦1»]")))

    def test_a_function_reads_its_file_whatever_stands_before_the_bracket(self):
        for gap in ("\t", "\n", " # c\n", " /* c */ "):
            self.assertEqual("replace a", self.forecast({"x.txt": "«a¦b»", "main.tf": block(
                "aws_db_instance.a", f'db_name = (file{gap}("x.txt"))')}), repr(gap))


class NothingIsCutOff(CutAtEachLine, Edited):

    def causes(self, text, *printed):
        self.files({"main.tf": text, "plan.txt": "  # x_y.a will be updated in-place\n" + block('~ resource "x_y" "a"', *printed)
                    + "Plan: 0 to add, 1 to change, 0 to destroy.\n"})
        return [each["cause"] for each in json.loads(self.done("why", "-plan=plan.txt", "-json"))["causes"]]

    def test_an_old_value_is_found_at_the_end_of_a_long_table(self):
        table = block("locals", f"sizes = {list(range(100, 300))}") + block('variable "n"', "default = 0")
        self.assertEqual(["var.n"], self.causes(table + block("x_y.a", "v = local.sizes[var.n]"), "~ v = 299 -> 100"))

    def test_the_changed_hole_is_found_among_many(self):
        values = block("locals", *(f'v{n} = "{n}"' for n in range(200)))
        text = ",".join(f"${{local.v{n}}}" for n in range(200))
        new = ",".join(map(str, range(200)))
        self.assertEqual(["local.v150"], self.causes(values + block("x_y.a", f'v = "{text}"'),
                                                     f'~ v = "{new.replace("150", "old")}" -> "{new}"'))

    def test_a_value_is_followed_however_deep_it_lies(self):
        nested = "{ k = " * 15 + "«1¦2»" + " }" * 15
        text = block("locals", f"a = {nested}", "b = local.a", "c = local.b") + block("x_y.a", "v = local.c" + ".k" * 15)
        self.assertIn("(main.tf:2)", self.answer(text)["changes"][0]["cause"])

    def test_a_value_that_names_a_part_of_itself_ends_the_search(self):
        text = block("locals", "a = local.a.b") + block("x_y.a", "v = local.a", "same = local.a", "w = 2")
        self.assertIn("x_y.a.w", self.causes(text, "~ v = 1 -> 2", "~ w = 1 -> 2"))


class TheMostSimilarElement(unittest.TestCase):

    def test_the_index_finds_what_trying_each_would(self):
        draw = random.Random(1)
        for _ in range(300):
            wanted, *values = ({name: draw.randrange(3) for name in "abcd"} for _ in range(draw.randrange(2, 12)))
            shared = [len(main.Lookalikes.parts_of(wanted) & main.Lookalikes.parts_of(each)) for each in values]
            self.assertEqual(shared.index(max(shared)), main.Lookalikes(values).nearest(wanted))


class APlanOfOurOwn(Edited):

    def test_it_knows_that_it_was_made_with_destroy(self):
        self.files({"main.tf.json": data(a={})})
        self.done("apply")
        self.done("plan", "-destroy", "-out=p")
        self.assertIn("the plan was made with -destroy", self.done("why", "-plan=p"))
