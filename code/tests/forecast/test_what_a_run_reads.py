"""What a run reads is observed with its own inputs, and only that clears it. «OLD¦NEW» marks an edit."""
import json
import os
import pathlib
from unittest import mock

from native import Committed, block
from support import IS_WHOLE, main, run, sampled
from tables import Checked

from applying import create
from choices import Draw
from drawing import Revision
from topics import ROUND

OTHER = {"other/main.tf": block("x_y.a")}


def network(cidr):
    return block("aws_vpc.a", f"cidr_block = {cidr}")


class ARunReads(Checked):

    def test_perhaps_one_beside_the_file_that_get_env_chooses(self):
        unit = 'inputs = read_terragrunt_config("../values/${get_env("NO_SUCH_STAGE", "dev")}.hcl").locals\n'
        texts = {"app/terragrunt.hcl": unit, "app/main.tf": block('variable "a"') + network("var.a"),
                 "values/dev.hcl": block("locals", "a = 1"), "values/prod.hcl": block("locals", "a = «2¦3»")}
        self.says(self.outcome(texts), "inputs app")
        os.environ["NO_SUCH_STAGE"] = "prod"
        self.says(self.outcome(texts), "replace app")


class WhatCannotBeFollowedIsAPattern(Checked):

    def with_edit_of(self, name, *blocks):
        return self.outcome({**OTHER, "app/main.tf": block('variable "x"') + block("x_y.a") + "".join(blocks), name: "«a¦b»"})

    def test_a_data_source_may_read_what_looks_like_a_path(self):
        self.agree("""
            pattern = "${path.module}/k8s/*.yaml"  ->  unseen-read app
            pattern = "${path.module}/k8s/*.json"  ->  nothing
            anything = "k8s/a.yaml"  ->  unseen-read app
            path = "k8s"  ->  unseen-read app
            name = "k8s"  ->  nothing
            path = var.x  ->  nothing
            path = "/"  ->  nothing""", lambda line: self.with_edit_of("app/k8s/a.yaml", block("data.x_y.d", line)))

    def test_a_run_that_was_too_much_work_to_observe_may_read_anything(self):
        many = block("locals", 'many = [for a in range(900) : [for b in range(900) : "${a}${b}"]]')
        reader = block("x_y.a", 'v = [local.many, file("a.txt")]')
        with mock.patch.object(main, "MAX_STEPS", 100):
            self.assertIn("unseen-read app", self.outcome({"app/main.tf": many + reader, "data/a.yaml": "«a¦b»"}))


class TheFilterOnlySparesWork(Checked):

    def test_the_answer_is_the_same_without_it(self):
        topics = [each for each in ROUND if "submodule" not in each.name]
        spared = []
        may_concern = main.Observer.may_concern

        def recorded(observer, each):
            spared.append(not may_concern(observer, each))
            return not spared[-1]
        for seed in sampled(range(40), 8):
            scratch = pathlib.Path(self.path(str(seed)))
            scratch.mkdir()
            draw = Draw(str(seed), topics[seed % len(topics)], scratch)
            old = Revision(draw).make()
            create(scratch / "top", old, Revision(draw, old.some_edits()).make())
            before = sum(spared)
            with mock.patch.object(main.Observer, "may_concern", recorded):
                filtered = run(str(scratch / "top"), "diff", "-json", "HEAD^")
            if sum(spared) > before:  # otherwise that was the run without the filter already
                with mock.patch.object(main.Observer, "may_concern", lambda observer, each: True):
                    self.assertEqual(filtered, run(str(scratch / "top"), "diff", "-json", "HEAD^"), f"seed {seed}")
        self.assertGreater(sum(spared), 10 if IS_WHOLE else 0)


class AModuleThatRefusesItsInput(Checked):

    def test_the_files_that_it_may_read_still_count(self):
        module = block('variable "n"', "type = number") + block("aws_s3_bucket.a", 'bucket = file("${var.n}.txt")')
        texts = {"main.tf": block('module "m"', 'source = "./m"', 'n = "x"'), "m/main.tf": module, "a.txt": "«a¦b»"}
        self.assertIn("It may read a.txt", self.left_out(texts))


class InADirectoryWithASpace(Committed):

    def test_a_command_still_names_its_script(self):
        self.directory = self.path("my work")
        script = "${get_terragrunt_dir()}/../a.sh"
        hook = block("terraform", block('before_hook "h"', f'execute = ["sh", "-c", "sh {script} now"]'))
        self.commit({"hook/terragrunt.hcl": hook, "run/terragrunt.hcl": f'inputs = {{ a = run_cmd("{script}") }}', "a.sh": "1",
                     "hook/main.tf": block("x_y.a"), "run/main.tf": block('variable "a"') + block("x_y.a", "v = var.a")})
        self.files({"a.sh": "2"})
        touched = json.loads(self.done("order", "-since=HEAD", "-json"))["touched"]
        self.assertEqual(["hook", "run"], [each["stack"] for each in touched])
