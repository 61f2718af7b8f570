"""Which runs two revisions have, and which old run has the objects of a new one. «OLD¦NEW» marks an edit."""
from __future__ import annotations

import re

from native import block
from tables import Checked


def backend(key):
    return block("terraform", block('backend "s3"', 'bucket = "b"', f'key = "{key}"'))


def network(cidr, name="a"):
    return block(f"aws_vpc.{name}", f"cidr_block = {cidr}")


ENV = block('variable "env"', 'default = "dev"')
BY_ENV = ENV + network('{ dev = "a", prod = "«b¦c»" }[var.env]')


class AStackFollowsItsState(Checked):

    def test_into_another_directory_however_much_its_text_changes(self):
        self.says(self.outcome({"a/main.tf": f"«{backend('k')}{network(1)}¦»", "modules/m/main.tf": f"«¦{network(1)}»",
                                "b/main.tf": "«¦" + backend("k") + block('module "m"', 'source = "../modules/m"') + "»"}), """
            delete b; create b""")

    def test_when_it_is_split_the_part_with_the_backend_loses_the_rest(self):
        self.says(self.outcome({"all/main.tf": f"«{backend('k')}{network(1)}{network(2, 'b')}¦»",
                                "one/main.tf": f"«¦{backend('k')}{network(1)}»",
                                "two/main.tf": f"«¦{backend('new')}{network(2, 'b')}»"}), "delete one; create two")

    def test_and_a_new_stack_in_its_old_directory_begins_anew(self):
        self.says(self.outcome({"prod/main.tf": backend("«k¦new»") + network("«1¦2»"),
                                "legacy/main.tf": f"«¦{backend('k')}{network(1)}»"}), "create prod")

    def test_where_the_backends_do_not_tell_a_directory_needs_most_of_the_words_of_a_removed_one(self):
        def moved(kept):
            words = [f"«old{at}¦»" for at in range(40 - kept)] + [f"kept{at}" for at in range(kept)]
            old = block("terraform", block('backend "s3"')) + network(1) + f"# {' '.join(words)}\n"
            return self.outcome({"a/main.tf": "«" + old.replace("«", "").replace("¦»", "") + "¦»",
                                 "b/main.tf": "«¦" + re.sub("«.*?»", "", old) + "»"})
        self.assertEqual(["state b", "create b; delete a"], [moved(20), moved(10)])

    def test_a_local_path_counts_from_the_directory_of_the_stack(self):
        text = block("terraform", block('backend "local"', 'path = "../a.tfstate"')) + network(1)
        for place, result in (("s/b", "nothing"), ("t/b", "create t/b; delete s/a")):
            self.says(self.outcome({"s/a/main.tf": f"«{text}¦»", f"{place}/main.tf": f"«¦{text}»"}), result)

    def test_the_inputs_of_a_run_may_give_it_another_one(self):
        self.says(self.outcome({"main.tf": backend("${var.key}") + block('variable "key"') + network(1),
                                "a.tfvars": 'key = "«a¦c»"', "b.tfvars": 'key = "b"'}), "state .")

    def test_files_of_backend_settings_may_exchange_theirs(self):
        self.says(self.outcome({"main.tf": block("terraform", block('backend "s3"', 'bucket = "b"')) + network(1),
                                "a.tfbackend": 'key = "«a¦b»"', "b.tfbackend": 'key = "«b¦a»"'}), "state .")

    def test_a_name_that_is_made_from_the_directory_changes_when_it_moves(self):
        text = backend("k") + network("basename(abspath(path.root))")
        self.says(self.outcome({"a/main.tf": f"«{text}¦»", "b/main.tf": f"«¦{text}»"}), "replace b")


class TwoRunsOnOneState(Checked):
    STAGING = {"staging/main.tf": backend("staging") + network(1)}

    def test_a_copy_that_keeps_its_backend_replaces_what_the_original_has(self):
        texts = {**self.STAGING, "prod/main.tf": f"«¦{backend('staging')}{network(2)}»"}
        self.says(self.outcome(texts), "replace prod")
        self.says(self.findings(texts), """
            shared-state (error): prod has the same state as staging. Each apply would destroy or replace what the other
            has made. -> Give it a state of its own, with another key or path in its backend.""")

    def test_or_may_if_the_original_changes_too(self):
        self.says(self.outcome({"staging/main.tf": backend("k") + network("«1¦2»"),
                                "prod/main.tf": f"«¦{backend('k')}{network(2)}»"}), "replace? prod; replace staging")

    def test_so_it_is_for_an_edited_backend_and_for_a_copied_file_of_settings(self):
        self.says(self.rules({**self.STAGING, "prod/main.tf": backend("«prod¦staging»") + network(2)}), "shared-state")
        self.says(self.rules({"main.tf": block("terraform", block('backend "s3"', 'bucket = "b"')) + network(1),
                              "a/backend.hcl": 'key = "a"', "b/backend.hcl": '«¦key = "a"»'}), "shared-state")

    def test_only_the_name_of_the_workspace_is_a_sign_that_a_copy_has_other_states(self):
        def rules(value):
            text = backend("k") + network(1) + block("locals", f"name = {value}", "team = { workspace = 1 }")
            return self.rules({"a/main.tf": text, "b/main.tf": f"«¦{text}»"})
        self.assertEqual(["", "shared-state"], [rules("terraform.workspace"), rules("local.team.workspace")])

    def test_and_for_a_copied_file_of_variables_that_chooses_the_state(self):
        texts = {"main.tf": backend("${var.key}") + block('variable "key"') + network(1), "prod.tfvars": 'key = "prod"'}
        self.assertEqual(["shared-state", ""],
                         [self.rules({**texts, "qa.tfvars": f'«¦key = "{key}"»'}) for key in ("prod", "qa")])

    def test_a_backend_that_comes_through_a_link_is_the_state_of_the_stack_that_links(self):
        texts = {"common/backend.tf": backend("one"), "a/backend.tf": "-> ../common/backend.tf", "a/main.tf": network(1),
                 "b/backend.tf": "-> «¦../common/backend.tf»", "b/main.tf": f"«¦{network(2)}»"}
        self.assertEqual("shared-state", self.rules(texts))

    def test_a_directory_with_nothing_but_lent_files_is_no_stack(self):
        self.says(self.outcome({"common/vpc.tf": network("«1¦2»"), "a/vpc.tf": "-> ../common/vpc.tf"}), "replace a")

    def test_a_changed_output_names_the_readers_of_its_readers_too(self):
        def stack(name, value):
            return backend(name) + block('output "o"', f"value = {value}")

        def reading(name):
            return block("data.terraform_remote_state.s", 'backend = "s3"', f'config = {{ bucket = "b", key = "{name}" }}')
        passed_on = "data.terraform_remote_state.s.outputs.o"
        self.assertIn("may change b, and then c.", self.left_out({
            "a/main.tf": stack("a", "«1¦2»"), "b/main.tf": reading("a") + stack("b", passed_on),
            "c/main.tf": reading("b") + stack("c", passed_on)}))
        self.assertIn("may get another value, which may change b.", self.left_out({
            "a/main.tf": stack("a", "module.m.o") + block('module "m"', 'source = "a/b/c"', 'version = "«1¦2».0.0"'),
            "b/main.tf": reading("a") + stack("b", passed_on)}))

    def test_a_lent_file_need_not_be_valid_on_its_own(self):
        self.says(self.outcome({"common/out.tf": block('output "o"', "value = aws_vpc.«a¦b».id"),
                                "a/out.tf": "-> ../common/out.tf",
                                "a/main.tf": block("aws_vpc.a") + block("aws_vpc.b")}), "nothing")

    def test_it_is_no_finding_if_workspaces_or_the_pipeline_may_tell_them_apart(self):
        texts = {**self.STAGING, "prod/main.tf": f"«¦{backend('staging')}{network('terraform.workspace')}»"}
        self.assertEqual(("", "replace? prod; state prod; possible-loss aws_vpc.a"), (self.rules(texts), self.outcome(texts)))
        texts = {**self.STAGING, "test/main.tf": backend("staging") + network(3),
                 "prod/main.tf": f"«¦{backend('staging')}{network(2)}»"}
        self.assertEqual(("", "create prod"), (self.rules(texts), self.outcome(texts)))


class WhatInferenceRejectsStaysPossible(Checked):

    def test_a_file_from_outside_that_sets_a_variable_with_a_default(self):
        self.says(self.outcome({"s/app/main.tf": BY_ENV, "e/dev.tfvars": 'env = "dev"', "e/prod.tfvars": 'env = "prod"'}), """
            replace? s/app ../../e/prod.tfvars; possible-run s/app""")

    def test_and_then_the_default_that_it_overrides_may_never_be_used(self):
        self.says(self.outcome({"s/app/main.tf": ENV.replace("dev", "«a¦b»") + network("var.env"),
                                "e/prod.tfvars": 'env = "prod"'}), "replace? s/app; possible-run s/app")

    def test_a_file_beside_a_backend(self):
        self.says(self.outcome({"main.tf": BY_ENV, "e/prod/terraform.tfvars": 'env = "prod"', "e/prod/b.tf": backend("k")}), """
            replace? . e/prod/terraform.tfvars; possible-run .""")

    def test_a_file_under_another_name_or_below_a_folder_of_modules(self):
        for name, text in (("s/app/envs/prod.json", '{"env": "prod"}'), ("s/modules/prod.tfvars", 'env = "prod"')):
            self.assertIn("possible-run s/app", self.outcome({"s/app/main.tf": BY_ENV, name: text}))

    def test_a_shared_file_that_changes_what_the_own_files_leave_alone(self):
        self.assertIn("replace? s/app prod.tfvars + ../../all/main.tfvars", self.outcome({
            "s/app/main.tf": ENV + block('variable "size"') + network("var.env"), "s/app/prod.tfvars": "size = 1",
            "s/net/main.tf": block('variable "env"') + network(1), "all/main.tfvars": 'env = "«a¦b»"'}))

    def test_two_files_that_make_one_environment(self):
        text = ENV + block('variable "at"', 'default = "eu"') + network('"${var.env}${var.at}" == "produs" ? "«a¦b»" : "c"')
        files = {f"{key}/{word}.tfvars": f'{key} = "{word}"' for key, word in (
            ("env", "dev"), ("env", "prod"), ("at", "eu"), ("at", "us"))}
        self.says(self.outcome({"main.tf": text, **files}), "replace? . at/us.tfvars + env/prod.tfvars; possible-run .")

    def test_a_directory_with_a_backend_or_with_variables_of_its_own(self):
        call = block('module "m"', 'source = "../base"', 'env = "dev"')
        self.says(self.outcome({"app/main.tf": call, "base/main.tf": BY_ENV, "base/terraform.tfvars": 'env = "prod"'}), """
            replace? base; possible-run base""")
        self.says(self.outcome({"app/main.tf": call, "base/main.tf": BY_ENV,
                                ".live/main.tf": backend("k") + call.replace("dev", "prod")}), """
            replace? .live; possible-run .live""")

    def test_an_example_without_such_a_sign_is_not_run(self):
        self.says(self.outcome({"main.tf": BY_ENV, "examples/a/main.tf": block(
            'module "m"', 'source = "../.."', 'env = "prod"')}), "assumption aws_vpc.a")

    def test_a_folder_whose_files_others_link_to_is_no_more_than_possible(self):
        self.says(self.outcome({"shared/a.tf": network("local.a"), "shared/b.tf": block("locals", "a = «1¦2»"),
                                "prod/a.tf": "-> ../shared/a.tf", "prod/b.tf": block("locals", "a = 3")}), """
            replace? shared; possible-run shared; unused-file shared""")

    def test_it_adds_no_update_and_no_destruction_that_another_run_shows(self):
        files = {"e/prod.tfvars": 'env = "prod"'}
        self.says(self.outcome({"s/app/main.tf": ENV + network('"${var.env}«a¦b»"'), **files}), "replace s/app")
        self.says(self.outcome({"s/app/main.tf": BY_ENV.replace("cidr_block", "enable_dns_support"), **files}), "nothing")

    def test_the_advice_ends_the_doubt_in_the_change_that_follows_it(self):
        for texts, result in (
                ({"s/app/main.tf": BY_ENV, "e/prod.tfvars": 'env = "prod"'}, "replace s/app e-prod"),
                ({"s/app/main.tf": BY_ENV, "e/dev.tfvars": 'env = "dev"', "e/prod.tfvars": 'env = "prod"'},
                 "replace s/app e-prod"),
                ({"app/main.tf": block('module "m"', 'source = "../base"', 'env = "dev"'), "base/main.tf": BY_ENV,
                  "base/terraform.tfvars": 'env = "prod"'}, "replace base default")):
            advice = self.answer(texts)["not_compared"][0]["fix"].partition("\n")[2]
            self.assertEqual([], [name for name in texts if name.startswith("e/") and name not in advice])
            self.says(self.outcome({**texts, ".minigraph.hcl": f"«¦{advice}»"}), result)


class WhoseFileItIs(Checked):
    TEXTS = {"shop/main.tf": block('variable "stage"') + block('variable "owner"') + network("var.owner"),
             "shop/env/live.tfvars": 'stage = "live"\nowner = "a"',
             "shop/store/main.tf": block('variable "stage"') + block('variable "cidr"', "default = 0") + network("var.cidr")}

    def test_the_stack_that_declares_its_variables_has_it_whatever_it_is_called(self):
        for name in ("live-store", "other"):
            self.says(self.outcome({**self.TEXTS, f"shop/env/{name}.tfvars": 'stage = "live"\ncidr = «1¦2»'}), f"""
                replace shop/store ../env/{name}.tfvars""")

    def test_a_new_file_that_cannot_be_run_alone_is_a_part_of_the_one_that_gave_it_a_key(self):
        texts = {"main.tf": block('variable "size"') + ENV + network("var.env"),
                 "prod.tfvars": 'size = 1\n«env = "p"¦»', "more.tfvars": '«¦env = "p"»'}
        self.says(self.outcome(texts), "nothing")
        self.assertIn("replace? . prod.tfvars", self.outcome({**texts, "more.tfvars": '«¦env = "p"\nsize = 2»'}))

    def test_an_empty_file_is_an_environment_that_takes_the_defaults(self):
        self.says(self.outcome({"main.tf": ENV + network('"${var.env}«a¦b»"'), "dev.tfvars": "# All defaults are right.",
                                "prod.tfvars": 'env = "prod"'}), "replace . dev.tfvars; replace . prod.tfvars")


class ARequiredVariableNeedsAValue(Checked):
    STACK = block('variable "env"') + network("var.env") + "«¦" + block('variable "zone"') + "»"

    def test_in_each_environment_if_another_one_sets_it(self):
        self.says(self.outcome({"main.tf": self.STACK + block('variable "token"'), "dev.tfvars": 'env = "d"\n«¦zone = 1»',
                                "prod.tfvars": 'env = "p"'}), "lacking-value prod.tfvars")

    def test_and_in_a_stack_that_had_all_its_values_in_the_files(self):
        texts = {"main.tf": self.STACK, "terraform.tfvars": 'env = "d"'}
        self.says(self.outcome(texts), "lacking-value .")
        self.says(self.outcome({**texts, "terraform.tfvars": 'env = "d"\n«¦zone = 1»'}), "nothing")

    def test_but_the_pipeline_may_give_one_more_if_it_gives_others(self):
        self.says(self.outcome({"main.tf": self.STACK + backend("k")}), "nothing")
