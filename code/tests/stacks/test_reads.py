"""What a run reads is observed with its own inputs, and only that clears it. «OLD¦NEW» marks an edit."""
from __future__ import annotations

import os
import pathlib
import sys
from unittest import mock

from native import block
from support import CODE, main, run
from tables import Checked

sys.path.append(str(CODE / "tools" / "random_repos"))

from applying import create  # noqa: E402
from choices import Draw  # noqa: E402
from drawing import Revision  # noqa: E402
from topics import ROUND  # noqa: E402

OTHER = {"other/main.tf": block("x_y.a")}


def network(cidr):
    return block("aws_vpc.a", f"cidr_block = {cidr}")


class ARunReads(Checked):
    CHOOSER = block('variable "env"', 'default = "dev"') + network('file("../../config/${var.env}.txt")')
    CONFIG = {"config/dev.txt": "a", "config/prod.txt": "«b¦c»"}

    def test_the_file_that_its_own_variables_choose(self):
        self.says(self.outcome({"s/app/main.tf": self.CHOOSER, **self.CONFIG, "v/dev/app.tfvars": 'env = "dev"',
                                "v/prod/app.tfvars": 'env = "prod"'}), "replace s/app ../../v/prod/app.tfvars")

    def test_perhaps_one_beside_the_file_that_a_default_chooses_unless_another_run_explains_it(self):
        texts = {"s/app/main.tf": self.CHOOSER, **self.CONFIG}
        self.says(self.outcome(texts), "inputs s/app")
        self.says(self.outcome({**texts, "s/live/main.tf": self.CHOOSER.replace("dev", "prod")}), "replace s/live")
        self.says(self.outcome({**texts, "s/dns/main.tf": network('file("../../config/prod.txt")')}), """
            replace s/dns; inputs s/app""")
        self.says(self.outcome({**texts, "config/prod.txt": "b", "config/notes.json": "«a¦b»"}), "nothing")

    def test_perhaps_one_beside_the_file_that_get_env_chooses(self):
        unit = 'inputs = read_terragrunt_config("../values/${get_env("NO_SUCH_STAGE", "dev")}.hcl").locals\n'
        texts = {"app/terragrunt.hcl": unit, "app/main.tf": block('variable "a"') + network("var.a"),
                 "values/dev.hcl": block("locals", "a = 1"), "values/prod.hcl": block("locals", "a = «2¦3»")}
        self.says(self.outcome(texts), "inputs app")
        os.environ["NO_SUCH_STAGE"] = "prod"
        self.says(self.outcome(texts), "replace app")

    def test_the_file_of_each_workspace_that_has_one(self):
        self.says(self.outcome({"main.tf": network('file("config/${terraform.workspace}.txt")'), **self.CONFIG}), """
            replace . workspace prod""")

    def test_the_files_of_another_stack(self):
        self.says(self.outcome({"app/main.tf": network('jsondecode(file("../net/terraform.tfvars.json")).a'),
                                "net/main.tf": block('variable "a"') + block("x_y.a"),
                                "net/terraform.tfvars.json": '{"a": «1¦2»}'}), "replace app")

    def test_each_link_on_the_way_and_a_name_that_was_not_there(self):
        self.says(self.outcome({**OTHER, "app/main.tf": network('file("../current/a")'), "current": "-> v«1¦2»",
                                "v1/a": "one", "v2/a": "two"}), "replace app")
        self.says(self.outcome({**OTHER, "app/main.tf": network('fileexists("../flag")'), "flag": "«¦on»"}), "replace app")

    def test_the_file_that_tells_the_instances_of_a_module(self):
        call = block('module "m"', 'source = "./m"', 'for_each = jsondecode(file("keys.json"))')
        self.says(self.outcome({"main.tf": call, "m/main.tf": block('module "n"', 'source = "../n"'), "n/main.tf": network(1),
                                "keys.json": '{"a": 1«, "b": 2¦»}'}), "delete .")

    def test_a_template_although_its_variables_are_not_known(self):
        texts = {"main.tf": block('variable "x"') + network('templatefile("t", var.x)'), "t": "«a¦b»"}
        self.says(self.outcome(texts), "replace? .; possible-loss aws_vpc.a")
        self.says(self.outcome({**texts, "t": '${file("inner")}', "inner": "«a¦b»"}), "replace? .; possible-loss aws_vpc.a")

    def test_a_new_file_that_a_function_reads_is_not_suspected_of_feeding_a_command_too(self):
        text = block("data.external.e", 'program = ["date"]') + f"«¦{network('file(local.name)')}»"
        text += block("locals", 'name = "a.txt"')
        self.says(self.outcome({"main.tf": text, "a.txt": "«¦a»"}), "create .")

    def test_a_sentence_or_a_bare_slash_names_no_file_elsewhere(self):
        text = block('module "m"', 'source = "a/b/c"', 'description = "It ends here."') + block("data.x_y.z", 'path = "/*"')
        self.says(self.outcome({**OTHER, "app/main.tf": text, "scripts/run.sh": "«a¦b»"}), "nothing")

    def test_a_file_in_a_loop_that_cannot_be_computed(self):
        self.says(self.outcome({**OTHER, "data/a.txt": "«a¦b»", "app/main.tf": block('variable "x"') + network(
            'join("", [for each in var.x : "${each}${file("../data/a.txt")}"])')}), "replace? app; possible-loss aws_vpc.a")

    def test_a_file_behind_a_switch_if_values_come_from_outside(self):
        text = block('variable "on"', "default = false") + block('variable "token"') + block(
            "aws_vpc.a", "count = var.on ? 1 : 0", 'cidr_block = file("../a.txt")')
        self.says(self.outcome({**OTHER, "app/main.tf": text, "a.txt": "«a¦b»"}), "inputs aws_vpc.a")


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

    def test_also_through_a_link_in_its_folder(self):
        self.says(self.outcome({**OTHER, "app/main.tf": block("data.archive_file.a", 'source_dir = "src"'),
                                "app/src/lib": "-> ../../lib", "lib/a.py": "«a¦b»"}), "unseen-read app")

    def test_a_command_may_read_what_it_names_and_what_lies_in_its_stack(self):
        command = block("data.external.e", 'program = ["sh", "../bin/a.sh"]')
        self.agree("""
            bin/a.sh  ->  unseen-read app
            bin/b.sh  ->  nothing
            app/b.sh  ->  unseen-read app
            app/README.md  ->  nothing""", lambda name: self.with_edit_of(name, command))

    def test_and_a_file_whose_name_stands_in_its_script(self):
        self.says(self.outcome({**OTHER, "app/main.tf": block("data.external.e", 'program = ["sh", "a.sh"]'),
                                "app/a.sh": 'cat "$TOP/data/n.txt"', "data/n.txt": "«a¦b»"}), "unseen-read app")

    def test_a_path_of_which_nothing_is_known_leads_to_no_workflow_and_no_document(self):
        self.agree("""
            ci/a.yaml  ->  unseen-read app
            .config/a.yaml  ->  unseen-read app
            .github/workflows/a.yaml  ->  nothing
            README.md  ->  nothing""", lambda name: self.with_edit_of(name, network("file(var.x)")))

    def test_a_run_that_was_too_much_work_to_observe_may_read_anything(self):
        many = block("locals", 'many = [for a in range(900) : [for b in range(900) : "${a}${b}"]]')
        reader = block("x_y.a", 'v = [local.many, file("a.txt")]')
        with mock.patch.object(main, "MAX_STEPS", 100):
            self.assertIn("unseen-read app", self.outcome({"app/main.tf": many + reader, "data/a.yaml": "«a¦b»"}))

    def test_a_key_for_a_cloud_or_a_machine_raises_no_doubt(self):
        for text in (block('provider "x"', "credentials = file(var.x)"),
                     block("x_y.b", block("connection", "private_key = file(var.x)"))):
            self.says(self.with_edit_of("ci/a.yaml", text), "nothing")

    def test_a_module_whose_source_is_not_known_may_be_any_that_fits(self):
        call = block('module "m"', 'source = "../parts/${var.x}"')
        self.assertIn("unseen-read app", self.outcome({"app/main.tf": block('variable "x"') + call,
                                                       "parts/a/main.tf": network("«1¦2»")}))


class TheFilterOnlySparesWork(Checked):

    def test_it_lets_a_run_through_whose_module_is_chosen_by_its_variables(self):
        self.assertIn("replace app prod.tfvars", self.outcome({
            "app/main.tf": block('variable "kind"') + block('module "m"', 'source = "../modules/${var.kind}"'),
            "app/prod.tfvars": 'kind = "a"', "modules/a/main.tf": block('module "n"', 'source = "../../lib/modules/n"'),
            "lib/modules/n/main.tf": network("«1¦2»")}))

    def test_the_answer_is_the_same_without_it(self):
        topics = [each for each in ROUND if "submodule" not in each.name]
        spared = []
        may_concern = main.Observer.may_concern

        def recorded(observer, each):
            spared.append(not may_concern(observer, each))
            return not spared[-1]
        for seed in range(int(os.environ.get("ROUNDS", 40))):
            scratch = pathlib.Path(self.path(str(seed)))
            scratch.mkdir()
            draw = Draw(str(seed), topics[seed % len(topics)], scratch)
            old = Revision(draw).make()
            create(scratch / "top", old, Revision(draw, old.some_edits()).make())
            answers = []
            for function in (recorded, lambda observer, each: True):
                with mock.patch.object(main.Observer, "may_concern", function):
                    answers.append(run(str(scratch / "top"), "diff", "-json", "HEAD^"))
            self.assertEqual(*answers, f"seed {seed}")
        self.assertGreater(sum(spared), 10)


class AModuleThatRefusesItsInput(Checked):

    def test_the_files_that_it_may_read_still_count(self):
        module = block('variable "n"', "type = number") + block("aws_s3_bucket.a", 'bucket = file("${var.n}.txt")')
        texts = {"main.tf": block('module "m"', 'source = "./m"', 'n = "x"'), "m/main.tf": module, "a.txt": "«a¦b»"}
        self.assertIn("It may read a.txt", self.left_out(texts))
