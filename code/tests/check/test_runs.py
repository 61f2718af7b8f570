"""Which runs two revisions have, and which old run has the objects of a new one. «OLD¦NEW» marks an edit."""
from native import block
from tables import Checked


def backend(key):
    return block("terraform", block('backend "s3"', 'bucket = "b"', f'key = "{key}"'))


def network(cidr, name="a"):
    return block(f"aws_vpc.{name}", f"cidr_block = {cidr}")


ENV = block('variable "env"', 'default = "dev"')
BY_ENV = ENV + network('{ dev = "a", prod = "«b¦c»" }[var.env]')


class TwoRunsOnOneState(Checked):
    STAGING = {"staging/main.tf": backend("staging") + network(1)}

    def test_a_copy_that_keeps_its_backend_replaces_what_the_original_has(self):
        texts = {**self.STAGING, "prod/main.tf": f"«¦{backend('staging')}{network(2)}»"}
        self.says(self.outcome(texts), "replace prod")
        self.says(self.findings(texts), """
            shared-state (error): prod has the same state as staging. Each apply would destroy or replace what the other
            has made. -> Give it a state of its own, with another key or path in its backend.""")

    def test_a_changed_output_names_the_readers_of_its_readers_too(self):
        def stack(name, value):
            return backend(name) + block('output "o"', f"value = {value}")

        def reading(name):
            return block("data.terraform_remote_state.s", 'backend = "s3"', f'config = {{ bucket = "b", key = "{name}" }}')
        passed_on = "data.terraform_remote_state.s.outputs.o"
        self.assertIn("may affect b, and then c.", self.left_out({
            "a/main.tf": stack("a", "«1¦2»"), "b/main.tf": reading("a") + stack("b", passed_on),
            "c/main.tf": reading("b") + stack("c", passed_on)}))
        self.assertIn("may change. That may affect b.", self.left_out({
            "a/main.tf": stack("a", "module.m.o") + block('module "m"', 'source = "a/b/c"', 'version = "«1¦2».0.0"'),
            "b/main.tf": reading("a") + stack("b", passed_on)}))


class WhatInferenceRejectsStaysPossible(Checked):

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
