"""A wrong cache hit is a wrong verdict. code/tools/spec_quality/sharing.py compares on many more inputs."""
import random
import unittest

from native import block
from support import main, sampled

import baselines
import sharing

# These look alike, and some operation tells each from the others.
VALUES = ('"1"', "1", "true", '"true"', "1.5", "null", "tostring(null)", 'sensitive("1")', "var.open", "var.other",
          "var.secret", '"a${var.open}"', '["1"]', 'tolist(["1"])', 'toset(["1"])', '[sensitive("1")]', "[var.open]",
          '{ a = "1" }', 'tomap({ a = "1" })', "{ a = var.secret }", "{ a = var.open }", "{ b = 1 }", "x_y.z", "x_y.z.id")
USES = ("jsonencode(@)", 'try(@[0], @.a, "none")', '@ == ["1"] ? "a" : "b"', "[for each in [@] : try(each[0], each.a, 0)]",
        "can(length(@))", "{ row = { cell = @ } }", "flatten([@][*])", "[for var in [@] : coalesce(var, 0)]")


class TheAnswerIsTheSameWithoutSharing(unittest.TestCase):

    def test_on_the_baselines(self):
        paths = random.Random(1).sample(baselines.case_paths(), 25)
        self.assertEqual([], [*filter(sharing.differs_on_baseline, sampled(paths, 5))])

    def test_on_random_repositories(self):
        self.assertEqual([], [*filter(sharing.differs_on_draw, sampled(random.Random(1).sample(range(1000), 6), 2))])

    def test_on_sensitive_unknown_and_similar_values(self):
        module = block('variable "v"') + "".join(
            block(f"terraform_data.u{number}", f"triggers_replace = {use.replace('@', 'var.v')}")
            for number, use in enumerate(USES))
        for seed in sampled(range(2), 1):
            root = block('variable "open"') + block('variable "other"') + block('variable "secret"', "sensitive = true")
            root += block("x_y.z") + "".join(
                block(f'module "m{number}"', 'source = "./m"', f"v = «{old}¦{new}»")
                for number, (old, new) in enumerate(zip(VALUES, random.Random(seed).sample(VALUES, len(VALUES)))))
            with baselines.repository_of(baselines.Case("", {}, [], {"main.tf": root, "m/main.tf": module}, "")):
                self.assertIn('"replace"', sharing.answer()[1])
                self.assertFalse(sharing.differs(["-since=HEAD"]), seed)

    def test_on_an_error_that_only_the_new_revision_reaches(self):
        text = block("locals", 'note = file("missing.txt")') + block("aws_db_instance.a", "tags = { a = «1¦local.note» }")
        with baselines.repository_of(baselines.Case("", {}, [], {"main.tf": text}, "")):
            self.assertFalse(sharing.differs(["-since=HEAD"]))

    def test_the_unknown_that_stands_for_any_value_is_never_shared(self):
        form_of = main.SharedValues().form_of
        self.assertEqual([None] * 2, [form_of(main.UNKNOWN), form_of([main.unknown_from("upper", [main.UNKNOWN])])])

    def test_no_shared_function_has_an_input_besides_its_arguments(self):
        self.assertEqual(set(), main.FUNCTIONS.keys() & {*main.IMPURE, *main.FILE_FUNCTIONS, *main.UNIT_FUNCTIONS})


class OpenPartsAreWeighedTogether(unittest.TestCase):
    """A pipeline gives several variables other values. Each is an open part of its own."""

    KINDS = ('aws_sns_topic.# name = @', 'aws_iam_role.# name = @', 'aws_vpc.# cidr_block = @', 'aws_sns_topic.# count = @',
             'aws_s3_bucket.# tags = { a = @ }', 'aws_s3_bucket.# bucket = @', 'x_y.# v = @')

    def case(self, uses):
        text = block("terraform", block('backend "s3"')) + "".join(
            block(f'variable "v{at}"') + block(*use.replace("#", f"r{at}").replace("@", f"var.v{at}").split(" ", 1))
            for at, use in enumerate(uses))
        flows = {f".github/workflows/w{at}.yml": "jobs:\n  a:\n    steps:\n      - run: terraform apply\n        env:\n"
                 f"          TF_VAR_v{at}: ${{{{ secrets.«OLD¦NEW» }}}}\n" for at in range(len(uses))}
        return baselines.repository_of(baselines.Case("", {}, [], {"main.tf": text, **flows}, ""))

    def test_harmless_ones_take_one_forecast(self):
        with self.case(self.KINDS[:3] * 3):
            together = sharing.counted_work()["forecasts"]
            with sharing.switched_off():
                self.assertEqual(together + 8, sharing.counted_work()["forecasts"])

    def test_the_answer_is_that_of_weighing_each(self):
        for seed in sampled(range(8), 2):
            with self.case(random.Random(seed).choices(self.KINDS[:3 + seed], k=6)):
                self.assertFalse(sharing.differs(["-since=HEAD"]), seed)


class TheGainIsKept(unittest.TestCase):

    def test_the_repository_of_the_benchmark_takes_this_much_work(self):
        """If a feature needs more, measure it with bench.py --platform before you raise a count."""
        with baselines.repository_of(sharing.PLATFORM):
            self.assertEqual({"loads": 40, "graphs": 8, "forecasts": 28, "comparisons": 240, "evaluations": 4236},
                             sharing.counted_work())
