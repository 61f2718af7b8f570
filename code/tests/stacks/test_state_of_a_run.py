"""Each side of a run has a state, by which stacks and environments are paired. «OLD¦NEW» marks an edit."""
from __future__ import annotations

from native import block
from tables import Checked

VPC = block("aws_vpc.a", "cidr_block = var.cidr") + block('variable "cidr"')
FIXED = 's3; bucket = "b"; key = "k"'


def backend(row):
    """Return the backend for a text such as: gcs; bucket = "b"."""
    kind, *lines = row.split("; ")
    return block("terraform", block(f'backend "{kind}"', *lines))


class TwoStatesAreEqual(Checked):

    def edited(self, row):
        return self.outcome({"main.tf": backend(row) + block("aws_vpc.a") + block('variable "a"') + block('variable "b"')})

    def test_only_if_what_we_cannot_compute_is_made_of_equal_parts(self):
        self.agree("""
            acme; name = "«a¦b»"  ->  state .
            acme; name = "a"«¦ # as before»  ->  nothing
            s3; bucket = "b"; key = "${var.«a¦b»}/k"  ->  state .
            s3; bucket = "b"; key = "${var.a}/k"; encrypt = «false¦true»  ->  nothing
            remote; organization = "o"; workspaces { name = var.«a¦b» }  ->  state .""", self.edited)

    def test_only_on_one_server(self):
        self.agree("""
            kubernetes; secret_suffix = "s"; config_context = "«a¦b»"  ->  state .
            consul; path = "p"; address = "«a¦b»"  ->  state .
            pg; conn_str = "c"; table_name = "«a¦b»"  ->  state .
            remote; workspaces { tags = ["«a¦b»"] }  ->  state .
            remote; «¦hostname = "app.terraform.io"»; workspaces { name = "a" }  ->  nothing
            s3; key = "k"; «endpoint = "a"¦endpoints = { s3 = "a" }»  ->  nothing
            s3; key = "k"; «endpoint = "a"¦endpoints = { s3 = "b" }»  ->  state .""", self.edited)

    def test_a_unit_gets_its_state_with_the_variables_of_its_environment(self):
        settings = block('environment "live"', 'stacks = ["a"]', 'env = { STAGE = "«a¦b»" }')
        unit = block("remote_state", 'backend = "s3"', 'config = { bucket = "b", key = get_env("STAGE") }')
        self.says(self.outcome({".minigraph.hcl": settings, "a/terragrunt.hcl": unit, "a/main.tf": block("aws_vpc.a")}), """
            state a""")


class ACopyOfAStack(Checked):

    def copied(self, row):
        texts = {"a/main.tf": backend(row.replace("OWN", "a")) + block("aws_vpc.a", "cidr_block = 1"),
                 "b/main.tf": "«¦" + backend(row.replace("OWN", "b")) + block("aws_vpc.a", "cidr_block = 2") + "»"}
        return " ".join([self.rules(texts), self.outcome(texts).partition("; possible-loss")[0]]).strip()

    def test_has_its_state_as_surely_as_the_files_name_that(self):
        self.agree("""
            gcs; bucket = "b"; prefix = "p"  ->  shared-state replace b
            gcs; bucket = "b"  ->  replace? b; state b
            kubernetes; secret_suffix = "s"  ->  replace? b; state b
            remote; organization = "o"; workspaces { prefix = "p-" }  ->  replace? b; state b
            acme; name = "n"  ->  replace? b; state b
            acme  ->  create b
            s3; bucket = "b"  ->  create b""", self.copied)

    def test_has_another_on_another_server(self):
        self.agree("""
            kubernetes; namespace = "n"; secret_suffix = "s"; config_context = "OWN"  ->  create b
            s3; bucket = "b"; key = "k"; endpoints = { s3 = "OWN" }  ->  create b
            acme; name = "OWN"  ->  create b""", self.copied)


class AnEnvironmentFollowsItsState(Checked):
    RENAMED = {"prod.tfvars": "«cidr = 1¦»", "live.tfvars": "«¦cidr = 1»"}

    def test_if_it_is_the_only_one_on_a_state_that_the_backend_names(self):
        texts = {"main.tf": backend(FIXED) + VPC, **self.RENAMED}
        self.says(self.outcome(texts), "nothing")
        self.says(self.outcome({**texts, "live.tfvars": "«¦cidr = 2»"}), "replace . live.tfvars")

    def test_if_its_variables_choose_the_state(self):
        texts = {"main.tf": backend('s3; bucket = "b"; key = var.key') + block('variable "key"') + VPC,
                 "dev.tfvars": 'key = "d"\ncidr = 3', "prod.tfvars": '«key = "p"\ncidr = 1¦»'}
        self.says(self.outcome({**texts, "live.tfvars": '«¦key = "p"\ncidr = 2»'}), "replace . live.tfvars")
        self.assertIn("create . live.tfvars", self.outcome({**texts, "live.tfvars": '«¦key = "l"\ncidr = 2»'}))

    def test_if_a_file_of_backend_settings_is_named_like_it(self):
        self.says(self.outcome({
            "main.tf": backend('s3; bucket = "b"') + VPC, "env/dev/terraform.tfvars": "cidr = 3",
            "env/dev/backend.hcl": 'key = "d"', "env/prod/terraform.tfvars": "«cidr = 1¦»",
            "env/prod/backend.hcl": '«key = "p"¦»',
            "env/live/terraform.tfvars": "«¦cidr = 2»", "env/live/backend.hcl": '«¦key = "p"»'}),
            "replace . env/live/terraform.tfvars")

    def test_if_the_settings_declare_it(self):
        settings = block('environment "«prod¦live»"', 'stacks = ["."]', 'var_files = ["«prod¦live».tfvars"]')
        self.says(self.outcome({"main.tf": backend(FIXED) + VPC, ".minigraph.hcl": settings, **self.RENAMED}), "nothing")

    def test_only_perhaps_if_a_pipeline_may_choose_the_state_by_its_name(self):
        for text in (VPC, backend(FIXED) + VPC + block("locals", "a = terraform.workspace")):
            self.says(self.outcome({"main.tf": text, **self.RENAMED}), "state live.tfvars")

    def test_only_perhaps_if_it_had_another_state_under_its_own_name(self):
        found = self.outcome({"main.tf": backend('s3; bucket = "b"; key = var.key') + block('variable "key"') + VPC,
                              "a.tfvars": 'key = "«a¦b»"\ncidr = 1', "b.tfvars": 'key = "«b¦a»"\ncidr = 2'})
        self.assertIn("replace? . a.tfvars; replace? . b.tfvars; state a.tfvars", found)

    def test_not_if_several_have_that_state(self):
        texts = {"main.tf": backend(FIXED) + VPC, "prod.tfvars": "cidr = 1", "dev.tfvars": "«¦cidr = 2»"}
        self.assertEqual(("", "create . dev.tfvars"), (self.rules(texts), self.outcome(texts)))
        self.assertIn("state prod.tfvars", self.outcome({**texts, **self.RENAMED, "dev.tfvars": "cidr = 2"}))
