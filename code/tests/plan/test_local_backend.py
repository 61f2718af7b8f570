"""The path of the local backend says where the state is, for every command."""
from __future__ import annotations

import json
import os
import subprocess

from engine import Engine, output, thing
from native import block
from support import unwrapped

STACK = thing("a") + output("id", "terraform_data.a.id")


def backend(*lines, kind="local"):
    return block("terraform", block(f'backend "{kind}"', *lines))


NAMED = backend('path = "states/harbour.tfstate"')


class EveryCommandObeysIt(Engine):

    def setUp(self):
        super().setUp()
        self.applied(NAMED + STACK)

    def test_the_state_and_all_that_goes_with_it_are_there(self):
        self.done("taint", "terraform_data.a")
        self.assertEqual(self.names(), ["main.tf", "states"])
        self.assertEqual(sorted(os.listdir(self.path("states"))),
                         [".harbour.tfstate.timings", "harbour.tfstate", "harbour.tfstate.backup"])

    def test_those_that_read_find_it(self):
        found = self.state("states/harbour.tfstate")["outputs"]["id"]["value"]
        for words in ("show", "show -json", "output", "state show terraform_data.a", "plan", "refresh"):
            self.assertIn(found, self.done(*words.split()), words)
        self.assertIn("Apply:", self.done("timings"))
        self.root(NAMED)
        for words in ("state list", "order -destroy", "graph", "graph -type=apply"):
            self.assertIn("terraform_data.a", self.done(*words.split()), words)

    def test_those_that_write_find_it(self):
        self.done("state", "mv", "terraform_data.a", "terraform_data.b")
        self.assertIn("1 destroyed", self.done("destroy"))
        self.assertEqual(self.state("states/harbour.tfstate")["resources"], [])

    def test_the_option_state_goes_first(self):
        self.assertIn("1 to add", self.done("plan", "-state=other.tfstate"))

    def test_a_broken_file_does_not_lead_to_another_state(self):
        self.root(NAMED + "resource {")
        self.assertIn("on main.tf line", self.refused("state", "list"))

    def test_nor_does_a_misspelled_argument(self):
        self.root(NAMED.replace("path", "pth") + STACK)
        self.assertIn('Did you mean "path"?', self.refused("output"))

    def test_a_comment_is_no_backend(self):
        self.applied(STACK)
        self.root("# the backend: local state\nresource {")
        self.assertEqual(self.held(), "a")


class ThePathMayBeComputed(Engine):

    def setUp(self):
        super().setUp()
        self.root(backend('path = "${local.folder}/${var.stage}.tfstate"') + STACK
                  + block('variable "stage"', 'default = "dev"') + block("locals", 'folder = "${path.root}/states"'))

    def test_each_value_has_a_state_of_its_own(self):
        self.done("apply", "-var=stage=prod")
        self.assertEqual(self.held("-var=stage=prod"), "a")
        self.assertIn("1 to add", self.done("plan"))
        self.assertIn('There is no variable "stag"', self.refused("state", "list", "-var=stag=prod"))

    def test_a_saved_plan_goes_to_the_state_that_it_was_made_for(self):
        self.done("plan", "-var=stage=prod", "-out=p")
        self.assertEqual(self.names(), ["main.tf", "p"])
        self.done("apply", "p")
        self.assertTrue(os.path.exists(self.path("states/prod.tfstate")))

    def test_an_override_file_wins(self):
        self.files({"override.tf": backend('path = "mine.tfstate"')})
        self.done("apply")
        self.assertIn("mine.tfstate", self.names())

    def test_also_over_a_backend_that_we_cannot_reach(self):
        self.root(backend(kind="s3") + STACK)
        self.test_an_override_file_wins()

    def test_a_number_is_a_name_but_no_name_has_a_null_byte(self):
        self.applied(backend("path = 5") + STACK)
        self.assertIn("5", self.names())
        self.root(backend(r'path = "a\u0000b"') + STACK)
        self.assertIn("Invalid path of the local backend", self.refused("plan"))


class NoRunStartsFromNothingWhileAStateIsThere(Engine):

    def setUp(self):
        super().setUp()
        self.applied(STACK)
        self.root(NAMED + STACK)

    def initialised(self, path):
        self.files({".terraform/terraform.tfstate": {"backend": {"type": "local", "config": {"path": path}}}})

    def test_the_usual_file_is_used_until_the_advice_is_followed(self):
        ran = self.run_main("apply")
        self.assertIn("No changes.", ran.out)
        self.assertIn("Warning: The state is still in", ran.err)
        subprocess.run(ran.err.splitlines()[-1], shell=True, check=True)
        ran = self.run_main("plan", "-detailed-exitcode")
        self.assertEqual((ran.status, ran.err), (0, ""))

    def test_of_two_states_the_named_one_counts(self):
        self.files({"states/harbour.tfstate": json.dumps({"version": 4, "resources": []})})
        ran = self.run_main("plan")
        self.assertIn("1 to add", ran.out)
        self.assertIn("Warning: There are two states", ran.err)

    def test_an_empty_file_is_no_state(self):
        self.files({"states/harbour.tfstate": ""})
        self.assertEqual(self.held(), "a")

    def test_another_spelling_of_the_usual_file_is_no_second_state(self):
        self.root(backend('path = "./terraform.tfstate"') + STACK)
        self.assertEqual(self.run_main("plan").err, "")

    def test_the_path_that_a_real_init_was_given_counts(self):
        os.rename(self.path("terraform.tfstate"), self.path("given.tfstate"))
        self.initialised("given.tfstate")
        self.root(backend() + STACK)
        self.assertEqual((self.held(), self.run_main("plan").err), ("a", ""))

    def test_if_that_init_has_chosen_another_state_than_the_block_neither_is_touched(self):
        os.rename(self.path("terraform.tfstate"), self.path("prod.tfstate"))
        self.initialised("prod.tfstate")
        for command in ("apply", "destroy"):
            self.assertIn("It is not clear which state is meant", self.refused(command))
        self.assertEqual(self.held("-state=prod.tfstate"), "a")

    def test_an_init_that_is_asked_to_move_the_state_says_that_it_does_not(self):
        os.rename(self.path("terraform.tfstate"), self.path("former.tfstate"))
        self.assertIn("Warning: No state was moved", self.run_main("init", "-migrate-state").err)

    def test_a_backend_that_we_cannot_reach_is_named(self):
        self.root(backend(kind="s3") + STACK)
        for words in ("output", "show", "state list", "taint terraform_data.a"):
            self.assertIn('cannot reach the backend "s3"', unwrapped(self.run_main(*words.split()).err), words)
