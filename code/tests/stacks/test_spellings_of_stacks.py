"""Modules and stacks are found however their paths and names are spelled."""
import json

from native import ROOT_MODULE, block
from stacks.repositories import Declaring, reads, stack
from support import run, unwrapped


def call(source, *lines):
    return block('module "names"', f"source = {source}", *lines)


class Repository(Declaring):

    def begin(self, files):
        """Make a new repository with one commit."""
        self.setUp()
        self.commit(files)


class ALocalModuleAtAFullPath(Repository):
    BUCKET = block("aws_s3_bucket.files", "bucket = module.names.bucket")
    SOURCES = ('abspath("../modules/names")', '"${abspath(path.module)}/../modules/names"', '"${local.top}/modules/names"',
               '"${path.cwd}/../modules/names/"', '"${path.module}/../modules/names"', '"TOP/modules/names"',
               '"../modules/names"', r'"..\\modules\\names"', r'"..\\modules/names"')

    def module(self, bucket, note="a"):
        text = block('output "bucket"', f'value = "{bucket}"') + block("terraform_data.a", f'input = "{note}"')
        return {"modules/names/main.tf": text}

    def edited(self, source, edit):
        """Return the status and the text of the check of an edit."""
        self.setUp()
        top = block("locals", 'top = abspath("${path.root}/..")')
        self.commit({"app/main.tf": ROOT_MODULE + top + call(source.replace("TOP", self.directory)) + self.BUCKET,
                     **self.module("files")})
        self.commit(edit)
        ran = self.run_main("review", "-since=HEAD~1", "-fail-on=risk")
        return ran.status, unwrapped(ran.out + ran.err)

    def test_an_edit_that_replaces_a_bucket_stops_the_check(self):
        for source in self.SOURCES:
            with self.subTest(source):
                status, text = self.edited(source, self.module("uploads"))
                self.assertEqual(status, 2, text)
                self.assertIn("aws_s3_bucket.files", text)

    def test_a_harmless_edit_passes(self):
        for source in self.SOURCES:
            with self.subTest(source):
                status, text = self.edited(source, self.module("files", note="b"))
                self.assertEqual(status, 0, text)
                self.assertNotRegex(text, "not downloaded|No resource changes")

    def test_the_module_is_applied(self):
        for source in (r'".\\modules\\names"', r'"./modules\\names\\"', 'abspath("modules/names")'):
            with self.subTest(source):
                self.setUp()
                self.files({"main.tf": call(source), **self.module("files")})
                self.done("apply")
                self.assertEqual(self.done("state", "list"), "module.names.terraform_data.a\n")

    def test_what_is_not_here_is_still_missing(self):
        for source in ('"/no/such/names"', '"acme/names/aws"', '"git::https://git.example/names.git"'):
            with self.subTest(source):
                self.root(call(source))
                self.assertIn("module.names", self.refused("plan"))


def in_cloud(workspaces):
    return block("terraform", block("cloud", 'organization = "acme"', block("workspaces", workspaces))) + block(
        'variable "stage"') + block("terraform_data.a") + block('output "id"', "value = 1")


def outputs_of(workspace):
    return block("data.tfe_outputs.net", 'organization = "acme"', f'workspace = "{workspace}"')


class AValueKeepsAnEdgeOrRefutesIt(Repository):
    NET = in_cloud('tags = ["net"]')

    def test_the_order_that_is_likely_without_it_stays(self):
        remote = block("data.terraform_remote_state.net", 'backend = "remote"',
                       'config = { organization = "acme", workspaces = { name = "net-${var.stage}" } }')
        for reader in (outputs_of("net-${var.stage}"), outputs_of("${var.stage}-net"), remote,
                       outputs_of("${local.name}") + block("locals", 'name = "net-${var.stage}"')):
            self.begin({"net/main.tf": self.NET, "app/main.tf": in_cloud('tags = ["app"]') + reader,
                        "live.tfvars": 'stage = "live"\n'})
            for words in ((), ("-var=stage=live",), ("-var-file=live.tfvars",)):
                with self.subTest(reader, words=words):
                    self.assertEqual(self.waves(*words), "net | app")

    def test_a_name_that_is_known_decides(self):
        reader = in_cloud('name = "app"') + outputs_of("net-${var.stage}")
        self.begin({"net/main.tf": in_cloud('name = "net-live"'), "app/main.tf": reader})
        self.assertEqual([self.waves(*words) for words in ((), ("-var=stage=live",), ("-var=stage=test",))],
                         ["net | app", "net | app", "app net"])


class WhyOfAnOutput(Repository):
    NET = stack("net") + block('output "id"', "value = terraform_data.a.id") + block('output "other"', "value = 1")
    STATE = "data.terraform_remote_state.net.outputs"

    def answers(self, reader):
        """Return the answers at the top of the repository, and in the stack."""
        self.begin({"net/main.tf": self.NET, "billing/main.tf": stack("billing") + reader})
        return [unwrapped(run(self.path(inside), "why", "output.id").out) for inside in ("", "net")]

    def test_it_names_the_stacks_that_read_it(self):
        for value in (f"{self.STATE}.id", f'{self.STATE}["id"]', "local.net.id", f'lookup({self.STATE}, "id", "")'):
            with self.subTest(value):
                local = block("locals", f"net = {self.STATE}") * value.startswith("local")
                for answer in self.answers(reads("net") + local + block("terraform_data.b", f"input = {value}")):
                    self.assertIn("billing", answer)
                    self.assertNotRegex(answer, r"(?i)nothing needs|No other resource needs it\.")

    def test_it_names_no_stack_that_reads_something_else(self):
        for reader in ("", reads("net") + block("terraform_data.b", f"input = {self.STATE}.other"),
                       reads("dns") + block("terraform_data.b", "input = data.terraform_remote_state.dns.outputs.id")):
            with self.subTest(reader):
                for answer in self.answers(reader):
                    self.assertIn("output.id", answer)
                    self.assertNotIn("billing", answer)


class BackendSettingsAtTheTop(Repository):
    BELOW = {"net/main.tf": stack("net"), "app/main.tf": stack("app", "net")}

    def test_they_hide_no_stack(self):
        for name, text in {"backend-config.tf": 'bucket = "states"\nencrypt = true\n',
                           "backend.tf": '# for init\nstorage_account_name = "states"\ncontainer_name = "all"\n',
                           "state.tofu": 'bucket = "states"\nassume_role = { role_arn = "arn" }\n',
                           "region.tf": 'region = "eu-west-1"\ndynamodb_table = "locks"\n',
                           "backend.tf.json": json.dumps({"bucket": "states"})}.items():
            with self.subTest(name):
                self.begin({name: text, **self.BELOW})
                self.assertEqual(self.waves(), "net | app")

    def test_a_faulty_stack_at_the_top_is_still_refused(self):
        for files in ({"main.tf": 'resource "terraform_data" "a" {\n'},
                      {"main.tf": 'bucket = "states"\n' + block("terraform_data.a")},
                      {"main.tf": block("terraform_data.a"), "backend.tf": 'bucket = "states"\n'}):
            with self.subTest(files):
                self.begin({**files, **self.BELOW})
                self.refused("order")
