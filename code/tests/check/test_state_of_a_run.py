"""Each side of a run has a state, by which stacks and environments are paired. «OLD¦NEW» marks an edit."""
from __future__ import annotations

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

    def without_dev(self, layout, more=(), **keys):
        """Delete the files of dev. Each of the ``keys`` is that of a backend file, and dr has no tfvars file."""
        files = {"main.tf": backend("s3") + block('variable "stage"') + block("aws_s3_bucket.a", "bucket = var.stage")}
        for stage, key in {"dev": "dev", "prod": "prod", "uat": "uat", **keys}.items():
            texts = f'bucket = "s"\nkey = "{key}"', "" if stage == "dr" else f'stage = "{stage}"'
            files.update({name.format(stage): f"«{text}¦»" if stage == "dev" else text for name, text in zip(layout, texts)})
        return self.answer({**files, **dict(more)})

    def test_leaves_its_objects_behind_and_changes_no_other_backend(self):
        for layout in self.LAYOUTS:
            found = self.without_dev(layout)
            self.assertEqual(("pass", [True]), (found["verdict"], [each["stays_behind"] for each in found["changes"]]), layout)

    def test_may_leave_its_backend_file_while_that_of_another_goes(self):
        found = self.without_dev(self.LAYOUTS[0], {"env/uat/terraform.tfvars": '«stage = "uat"¦»'})
        self.assertEqual("pass", found["verdict"])

    def test_hides_no_deleted_backend_file_that_is_not_its_own(self):
        for layout, name in zip(self.LAYOUTS, ("backend.tfvars", "backend/shared.hcl", "dr.s3.tfbackend")):
            found = self.without_dev(layout, {name: '«bucket = "s"\nkey = "k"¦»'})
            self.assertIn("state", [each["kind"] for each in found["not_compared"]], name)

    def test_hides_no_job_that_switches_from_its_backend_file_to_another(self):
        init = "terraform init -backend-config={}.s3.tfbackend\n".format
        apply = "terraform apply -var-file=prod.tfvars\n"
        for script, verdict in ((init("«dev¦prod»") + apply, "risk"), (f"«{init('dev')}¦»{init('prod')}{apply}", "pass"),
                                (init("«dev¦$STAGE»") + apply, "pass")):
            self.assertEqual(verdict, self.without_dev(self.LAYOUTS[2], {"deploy.sh": script})["verdict"], script)

    def test_hides_no_edit_of_another_backend_file(self):
        for keys in ({"prod": "«prod¦other»"}, {"prod": "«prod¦uat»", "uat": "«uat¦prod»"}, {"dr": "«dr¦other»"}):
            self.assertIn("state", [each["kind"] for each in self.without_dev(self.LAYOUTS[0], **keys)["not_compared"]], keys)
