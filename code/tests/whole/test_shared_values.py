"""A wrong cache hit is a wrong verdict. code/tools/spec_quality/sharing.py compares on many more inputs.

The check does each piece of work once. These specs count work, and bench.py measures time.
"""
import gc
import os
import random
import sys
import unittest
from unittest import mock

from native import block
from support import main, sampled

import baselines
import sharing
from tables import Checked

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


STORE = 'variable "name" {}\n' + block("aws_s3_bucket.a", "bucket = var.name")


class WorkDoneOnce(Checked):

    def calls(self, owner, name, texts):
        with mock.patch.object(owner, name, autospec=True, side_effect=getattr(owner, name)) as spy:
            self.found = self.answer(texts)
        return spy.call_count

    def units(self, count, rows):
        table = ", ".join(f's{number} = "n{number}"' for number in range(rows))
        root = block("locals", 'stage = get_env("STAGE", "s0")', f"names = {{ for k, v in {{ {table} }} : k => v }}",
                     "note = «1¦2»") + "inputs = { name = local.names[local.stage], note = local.note }"
        own = block("include", 'path = "../root.hcl"') + block("terraform", 'source = "../m"')
        return {"root.hcl": root, "m/main.tf": STORE + 'variable "note" {}',
                **{f"u{number}/terragrunt.hcl": own for number in range(count)}}

    def test_units_share_the_locals_of_a_file_that_they_include(self):
        self.assertEqual(*(self.calls(main.Evaluator, "compute_for", self.units(count, 2)) for count in (1, 5)))

    def test_a_further_call_that_hashes_a_folder_costs_the_same_for_any_size_of_it(self):
        module = block("terraform_data.a", 'triggers_replace = sha1(join("", [for f in fileset(".", "src/*") : filesha1(f)]))')

        def steps(calls, files):
            return self.calls(main, "behind_lead", {
                "main.tf": "".join(block(f'module "m{number}"', 'source = "./m"') for number in range(calls)),
                "m/main.tf": module, "src/edited": "«1¦2»", **{f"src/{number}": "1" for number in range(files)}})
        self.assertEqual(steps(4, 2) - steps(2, 2), steps(4, 20) - steps(2, 20))
        self.assertEqual(1, len({str(each["cause"]).replace("m0", "m1") for each in self.found["changes"]}))

    def test_a_loop_that_picks_by_equality_inside_another_goes_through_its_elements_once(self):
        def conditions(size):
            text = block("locals", f'members = [for n in range({size}) : {{ team = "T${{n}}" }}]',
                         f'teams = [for n in range({size}) : "t${{n}}"]',
                         "pairs = [for team in local.teams : [for each in local.members : team if lower(each.team) == team]]")
            return self.calls(main.Evaluator, "condition", {
                "main.tf": text + block("aws_s3_bucket.a", 'bucket = "«a¦b»-${length(flatten(local.pairs))}"')})
        self.assertLessEqual(conditions(100), 10 * conditions(10))
        self.assertIn("a-10", str(self.found["changes"]))

    def test_a_collection_that_many_others_hold_is_spelled_out_once(self):
        table = {str(number): [number] for number in range(50)}
        with mock.patch.object(main, "value_symbol", wraps=main.value_symbol) as spy:
            main.value_symbol([[table] for _ in range(50)])
        self.assertLess(spy.call_count, 200)
        unknown = [[main.UNKNOWN]]
        self.assertNotEqual(main.value_symbol(unknown), main.value_symbol(unknown))

    def test_a_script_that_only_lies_in_a_stack_costs_no_forecast(self):
        self.assertEqual(0, self.calls(main, "compare_run", {"app/main.tf": STORE, "app/tidy.sh": "rm «a¦b»"}))
        self.assertEqual("pass", self.found["verdict"])

    def test_beyond_the_limit_for_the_trials_of_a_stack_the_rest_is_a_risk(self):
        texts = {"main.tf": 'variable "stage" { default = "dev" }\n'
                            + block("aws_s3_bucket.a", 'tags = { a = var.stage == "prod" ? "«1¦2»" : "0" }')}
        self.assertEqual("pass", self.answer(texts)["verdict"])
        with mock.patch.object(main, "MAX_STEPS_OF_TRIALS", 1):
            answer = self.answer(texts)
        self.assertEqual("risk", answer["verdict"])
        self.assertIn("Not all other values of its variables were tried", str(answer["not_compared"]))

    def test_a_long_check_tells_of_its_progress_in_ci_but_not_into_a_pipe(self):
        for value in ("true", ""):
            os.environ["CI"] = value
            with mock.patch.object(main, "PROGRESS_EVERY", 0):
                self.assertEqual(bool(value), "Still comparing u0 (" in self.compared(self.units(1, 2), "-json").err)


class TheInstalledCommand(unittest.TestCase):

    def test_it_runs_in_a_frame_with_room_for_deep_evaluations(self):
        """Else CPython maps and unmaps memory whenever a call crosses the end of a piece of its stack."""
        sizes = []
        self.addCleanup(gc.enable)
        self.addCleanup(setattr, main.exit_status, "__code__", main.exit_status.__code__)
        with mock.patch.object(main, "run_command", lambda _: sizes.append(sys._getframe(1).f_code.co_stacksize)):
            with mock.patch.object(main, "leave"), mock.patch.object(main, "open_streams"):
                main.command()
        self.assertGreater(sizes[0] * 8, 16 << 10)
