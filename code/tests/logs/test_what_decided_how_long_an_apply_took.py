"""A step waits for a dependency, for a worker, or for what the files do not show."""
import json
import re

from engine import Engine
from native import block
from support import unwrapped

KEPT = ".terraform.tfstate.timings"
VERBS = {"+": ("Creating...", "Creation"), "-": ("Destroying... [id=1]", "Destruction")}


def log_of(steps, stamped=True):
    """Return the log of steps such as "-a 0 4", which destroys x_y.a from second 0 to 4."""
    lines = []
    for word, start, end in map(str.split, steps.split(",")):
        begins, ends = VERBS[word[0]]
        name, start, end = f"x_y.{word[1:]}", float(start), float(end)
        lines += [(start, 1, f"{name}: {begins}"),
                  (end, 0, f"{name}: {ends} complete after {int(end - start)}s")]
    return "".join(f"2026-01-01T10:00:{time:06.3f}Z " * stamped + f"{line}\n"
                   for time, _, line in sorted(lines))


def blocks(names):
    return "".join(block(f"x_y.{name}") for name in names)


class Waiting(Engine):

    def asked(self, text, log, *words):
        self.files({"main.tf": text, "apply.log": log})
        return self.done("timings", "apply.log", *words)

    def causes(self, text, log):
        """Return the waits for a worker, the other waits with their guesses, and if there is an estimate."""
        found = json.loads(self.asked(text, log, "-json"))
        steps = {each["address"][4:]: each for each in found["steps"]}
        self.assertEqual(bool(found["workers"]), "no_estimate" not in found)
        return ({name: each["waited"] for name, each in steps.items() if each["waited"]},
                {name: each.get("began_after", "")[4:5] for name, each in steps.items() if "unexplained" in each},
                bool(found["workers"]))


class AWaitForAWorker(Waiting):

    def test_is_one_in_which_all_were_busy(self):
        self.assertEqual(({"b": 4}, {}, True), self.causes(blocks("ab"), log_of("+a 0 4, +b 4 8")))

    def test_is_none_in_which_one_was_free(self):
        self.assertEqual(({}, {"c": "b"}, True),
                         self.causes(blocks("abc"), log_of("+a 0 1, +b 0 4, +c 4 8")))

    def test_goes_on_while_a_busy_machine_hands_a_worker_over(self):
        steps = ", ".join(f"+{name} {at * 1.2:.1f} {at * 1.2 + 1.1:.1f}" for at, name in enumerate("abcdefghij"))
        self.assertEqual({}, self.causes(blocks("abcdefghij"), log_of(steps))[1])

    def test_is_none_if_the_log_tells_of_more_workers(self):
        log = "$ tofu apply -parallelism=5\n" + log_of("+a 0 4, +b 4 8")
        self.assertEqual(({}, {"b": "a"}, True), self.causes(blocks("ab"), log))
        self.assertNotIn("too low", self.asked(blocks("ab"), log))

    def test_keeps_its_estimate_if_several_were_busy_and_no_block_is_gone(self):
        log = log_of("-a 0 4, -b 0 4, -c 4 8, +a 4 5")
        self.assertEqual(({"c": 4}, {}, True), self.causes(blocks("abc"), log))
        self.assertIn("That is not sure", self.asked(blocks("abc"), log))

    def test_is_not_sure_in_a_destroy_whose_workers_the_log_does_not_tell(self):
        log = log_of("-a 0 4, -b 4 8")
        self.assertEqual(({"b": 4}, {}, True), self.causes(blocks("ab"), log))
        self.assertRegex(unwrapped(self.asked(blocks("ab"), log)),
                         "may have decided.*That is not sure.*too low, if the run had only 1 worker:")
        self.assertNotIn("That is not sure", self.asked(blocks("ab"), "tofu destroy -parallelism=1\n" + log))


class WhatOnlyTheStateKnows(Waiting):
    REMOVED = log_of("-a 0 4, -b 4 8, +c 0 1")

    def test_a_removed_block_gives_a_guess_and_no_estimate(self):
        self.assertEqual(({}, {"b": "a"}, False), self.causes(blocks("c"), self.REMOVED))
        self.assertRegex(unwrapped(self.asked(blocks("c"), self.REMOVED)),
                         "do not show what decided.*perhaps for x_y.a .*files lack x_y.a, x_y.b.*no estimate")

    def test_so_does_what_a_removed_block_may_hold_up(self):
        self.assertEqual(({}, {"b": "a"}, False), self.causes(blocks("b"), log_of("-a 0 4, +b 4 8")))

    def test_also_if_a_step_without_time_lies_between(self):
        starts = log_of("-a 0 4, -b 0 4", stamped=False)
        for instant in ("c", "cd"):
            log = starts + "".join(log_of(f"+{name} 0 0", stamped=False).splitlines(True)[line]
                                   for name in f"{instant}e" for line in (1, 0))
            self.assertEqual(({}, dict.fromkeys(f"{instant}e", "b"), False), self.causes(blocks("cde"), log))

    def test_and_a_log_with_only_removed_blocks(self):
        self.assertEqual(({}, {"b": "a"}, False), self.causes(blocks("c"), log_of("-a 0 4, -b 4 8", stamped=False)))

    def test_and_a_dropped_reference(self):
        log = log_of("-b 0 4, -a 4 8, +a 8 9, +b 8 9")
        self.assertFalse(self.causes(blocks("ab"), log)[2])

    def test_but_not_a_removed_block_for_which_nothing_waits(self):
        self.assertEqual(({}, {}, True), self.causes(blocks("b"), log_of("-a 0 4, +b 0 8")))

    def test_has_a_look_of_its_own_and_a_line_in_the_legend(self):
        picture = self.asked(blocks("c"), self.REMOVED, "-format=svg")
        self.assertEqual((2, 0), (picture.count('<path class="unseen"'), picture.count('class="queue"')))
        self.assertIn("waits for what the files do not show</text>", picture)

    def test_a_destroy_waits_for_whole_blocks(self):
        text = block("x_y.a", "count = 2") + block("x_y.b", "v = x_y.a[0].id")
        self.assertEqual(({}, {}, True), self.causes(text, log_of("-b 0 4, -a[0] 4 5, -a[1] 4 9")))


class TheHeadline(Waiting):

    def test_names_the_workers_in_a_run_of_a_second(self):
        log = log_of("+a 0 0.2, +b 0.2 0.4, +c 0.4 0.6, +d 0.6 0.8")
        for words in ([], ["-format=svg"]):
            self.assertIn("The workers decided", self.asked(blocks("abcd"), log, *words))

    def test_says_when_whole_seconds_are_too_coarse(self):
        log = log_of("+a 0 1, +b 1 2", stamped=False)
        for words in ([], ["-format=svg"]):
            self.assertIn("too coarse", self.asked(blocks("ab"), log, *words))

    def test_the_strips_of_a_run_and_of_its_estimate_have_one_scale(self):
        picture = self.asked(blocks("ab"), log_of("+a 0 4, +b 4 8"), "-format=svg", "-parallelism=2")
        strips = re.findall(r'class="busy" d="M\d+ (\d+)V(\d+)', picture)
        self.assertEqual([15, 30], [int(bottom) - int(top) for bottom, top in strips])


class ARunOfOurOwn(Engine):

    def chain(self):
        found = json.loads(self.done("timings", "-json"))
        self.assertTrue(found["workers"])
        return [each["address"].rpartition(".")[2] for each in found["chain"]]

    def test_has_the_chain_of_removed_blocks_whatever_the_files_are_now(self):
        self.applied(block("random_pet.a") + block("random_pet.b", "prefix = random_pet.a.id"))
        self.applied(block("locals"))
        self.assertEqual(["b", "a"], self.chain())
        self.files({"main.tf": "resource {"})
        self.assertEqual(["b", "a"], self.chain())

    def test_has_the_destroy_of_a_deposed_object(self):
        pet = block("random_pet.a", "length = 2", block("lifecycle", "create_before_destroy = true"))
        self.applied(pet)
        self.applied(pet.replace("2", "3"))
        self.assertEqual(["a", "a"], self.chain())

    def test_gets_no_advice_of_more_workers_for_steps_that_need_none(self):
        self.applied(block("terraform_data.a", "count = 300"))
        found = json.loads(self.done("timings", "-json"))
        self.assertEqual(1, len({*found["workers"].values()}))

    def test_has_a_record_that_grows_with_the_steps_and_not_with_their_pairs(self):
        self.applied(block("terraform_data.a", "count = 100")
                     + block("terraform_data.b", "count = 100", "depends_on = [terraform_data.a]"))
        self.done("destroy")
        self.assertLess(sum(map(len, json.loads(self.text(KEPT).partition("\n")[0])["needs"])), 1000)

    def test_counts_as_a_log_if_an_earlier_release_has_kept_it_or_it_is_damaged(self):
        self.applied(block("random_pet.a") + block("random_pet.b", "prefix = random_pet.a.id"))
        record, _, log = self.text(KEPT).partition("\n")
        for text in (log, f"{record[:40]}\n{log}"):
            self.files({KEPT: text})
            self.assertEqual(["a", "b"], self.chain())
