"""Each side of a run has a state, by which stacks and environments are paired. «OLD¦NEW» marks an edit."""
from native import block
from tables import Checked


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


class ARetiredEnvironment(Checked):
    LAYOUTS = (("env/{}/backend.tfvars", "env/{}/terraform.tfvars"), ("backend/{}.hcl", "vars/{}.tfvars"),
               ("{}.s3.tfbackend", "{}.tfvars"))

    def without_dev(self, layout):
        files = {"main.tf": backend("s3") + block('variable "stage"') + block("aws_s3_bucket.a", "bucket = var.stage")}
        for stage in ("dev", "prod", "uat"):
            texts = f'bucket = "s"\nkey = "{stage}"', f'stage = "{stage}"'
            files.update({name.format(stage): f"«{text}¦»" if stage == "dev" else text for name, text in zip(layout, texts)})
        return self.answer(files)

    def test_is_a_risk_if_its_backend_file_goes(self):
        for layout in self.LAYOUTS:
            self.assertIn("state", [each["kind"] for each in self.without_dev(layout)["not_compared"]], layout)
