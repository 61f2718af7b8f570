"""The check does each piece of work once. These specs count work, and bench.py measures time."""
import gc
import os
import sys
import unittest
from unittest import mock

from native import block
from support import main
from tables import Checked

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
