"""review -since as a check that a team requires: every touched stack is compared, or named."""
import json
import os
import random
import shutil
from unittest import mock
import re

from native import Committed, Edited, block
from support import main, run, sampled

BUCKET = block("aws_s3_bucket.logs", 'bucket = "logs"')
OTHER = block("terraform_data.other")
DATABASES = block('variable "names"') + block("aws_db_instance.each", "for_each = toset(var.names)", "identifier = each.key")
REMOTE = block('module "store"', 'source = "example/store/aws"', 'version = "1.0.0"')


def backend(key):
    return block("terraform", block('backend "s3"', 'bucket = "states"', f'key = "{key}"'))


def needs(unit):
    return block("dependencies", f'paths = ["../{unit}"]')


class ADeletedDatabaseIsNeverPassedInSilence(Committed):

    def layouts(self, home, names):
        """Return ways in which a list of names reaches the stack in ``home``."""
        up, own = os.path.relpath(".", home), {f"{home}/main.tf": DATABASES}
        return [
            {f"{home}/main.tf": DATABASES.replace('"names" {', f'"names" {{\n  default = {names}')},
            *({**own, name: f"names = {names}"} for name in (
                f"{home}/terraform.tfvars", f"{home}/env/prod.tfvars", "shared/values/prod.tfvars")),
            {f"{home}/main.tf": DATABASES.replace("var.names", f'jsondecode(file("{up}/names.json"))'), "names.json": names},
            {f"{home}/main.tf": block('module "db"', f'source = "{up}/modules/db"', f"names = {names}"),
             "modules/db/main.tf": DATABASES},
            {f"{home}/main.tf": block('module "db"', 'source = "example/db/aws"', f"names = {names}")},
            {f"{home}/terragrunt.hcl": block("terraform", f'source = "{up}/modules/db"') + f"inputs = {{ names = {names} }}",
             "modules/db/main.tf": DATABASES}]

    def test_wherever_the_stack_lies_however_its_inputs_arrive_and_from_wherever_one_asks(self):
        chance, top = random.Random(40), self.directory
        for number in sampled(range(16), 4):
            self.directory = os.path.join(top, str(number))
            home = chance.choice([".", "live/db", "envs/test", "examples/db", ".infra", "modules/live", "net/inner"])
            before, after = (self.layouts(home, names)[number % 8] for names in ('["a", "orders"]', '["a"]'))
            self.commit({"net/main.tf": OTHER, **before})
            place = self.path(chance.choice([".", home, os.path.dirname(home)]))
            same = json.loads(run(place, "review", "-json", "-since=HEAD").out)
            self.files(after)
            edited = json.loads(run(place, "review", "-json", "-since=HEAD").out)
            with self.subTest(files=after, place=place):
                self.assertEqual([[], [], []], [same[key] for key in ("findings", "changes", "not_compared")])
                self.assertTrue("orders" in str(edited["findings"]) or edited["not_compared"])


class WhatGitCallsCleanIsNoChange(Committed):
    LISTED = block("aws_s3_bucket.each", 'for_each = toset(split("\\n", file("names.txt")))')

    def test_both_sides_get_the_line_ends_that_git_stores(self):
        self.commit({"main.tf": self.LISTED, "names.txt": "a\nb\n", ".gitattributes": "*.txt eol=crlf"})
        self.assertEqual(['aws_s3_bucket.each["b"]'], self.reviewed({"names.txt": "a\r\n"})[1]["destroyed"])

    def test_what_a_sparse_checkout_leaves_out_is_not_deleted(self):
        self.commit({"app/main.tf": OTHER, "db/main.tf": BUCKET})
        self.commit({"db/main.tf": BUCKET + OTHER})
        self.git("sparse-checkout set app")
        changes = json.loads(self.done("review", "-json", "-since=HEAD~1"))["changes"]
        self.assertEqual([("db", "create")], [(each["stack"], each["action"]) for each in changes])

    def test_a_link_leads_where_it_led_in_its_revision(self):
        os.symlink("modules/one", self.path("current"))
        self.commit({"main.tf": block('module "m"', 'source = "./current"'),
                     "modules/one/a.tf": BUCKET, "modules/two/b.tf": OTHER})
        os.remove(self.path("current"))
        os.symlink("modules/two", self.path("current"))
        self.assertEqual(["module.m.aws_s3_bucket.logs"], self.reviewed({})[1]["destroyed"])

    def test_a_module_behind_a_link_finds_its_sibling_where_it_really_is(self):
        self.files({"app/main.tf": block('module "m"', 'source = "./service"'), "modules/disk/main.tf": BUCKET,
                    "modules/service/main.tf": block('module "disk"', 'source = "../disk"')})
        os.symlink("../modules/service", self.path("app/service"))
        self.commit({})
        _, answer = self.reviewed({"modules/disk/main.tf": OTHER})
        self.assertEqual(["module.m.module.disk.aws_s3_bucket.logs"], answer["destroyed"])

    def test_a_submodule_is_read_at_its_old_commit_or_named(self):
        self.files({"m/main.tf": BUCKET})
        for words in ("init -q", "add -A", "commit -qm one"):
            self.git(f"-C m {words}")
        self.commit({"main.tf": block('module "m"', 'source = "./m"'), ".gitmodules": ""})
        self.assertEqual(["module.m.aws_s3_bucket.logs"], self.reviewed({"m/main.tf": OTHER})[1]["destroyed"])
        shutil.rmtree(self.path("m"))
        os.mkdir(self.path("m"))
        self.git(f"update-index --cacheinfo 160000,{'1' * 40},m")
        status, answer = self.reviewed({"more.tf": block('module "n"', 'source = "./m"')})
        self.assertEqual((3, ["m"]), (status, [each["address"] for each in answer["not_compared"]]))

    def test_git_is_started_as_often_for_many_files_as_for_one(self):
        self.commit({f"{number}.tf": block(f"x_y.n{number}") for number in range(9)})
        starts = []
        for count in (1, 9):
            with mock.patch("main.started_git", wraps=main.started_git) as started:
                self.reviewed({f"{number}.tf": "" for number in range(count)})
            starts.append(started.call_count)
        self.assertEqual(starts[0], starts[1])

    def test_the_hook_sees_the_index_and_not_the_work_tree(self):
        self.commit({"modules/m/main.tf": BUCKET, "app/main.tf": OTHER})
        self.files({"modules/m/main.tf": BUCKET.replace('" "logs"', '" "archive"')})
        self.git("add -A")
        os.environ["PRE_COMMIT"] = "1"
        untracked = {"modules/m/moved.tf": block("moved", "from = aws_s3_bucket.logs", "to = aws_s3_bucket.archive")}
        self.assertEqual(["renamed"], [rule for rule, _ in self.found(untracked, "modules/m/main.tf", "app/main.tf")])

    def test_a_chosen_file_of_variables_has_its_old_content_under_any_name(self):
        self.commit({"db/main.tf": DATABASES, "prod.vars": 'names = ["a"]'})
        for name in ("prod.vars", self.path("prod.vars")):
            self.assertEqual(2, self.reviewed({"prod.vars": "names = []"}, f"-var-file={name}")[0])
        self.assertIn("lacks this file", str(self.reviewed({"new.tfvars": "names = []"}, "-var-file=new.tfvars")))


class ItListsWhatIsDestroyed(Committed):

    def test_with_the_stack_and_the_file_of_variables_and_without_failing(self):
        self.commit({"app/main.tf": DATABASES.replace("aws_db_instance", "aws_vpc"), "app/prod.tfvars": 'names = ["a", "b"]',
                     "app/test.tfvars": 'names = ["b"]', "gone/main.tf": BUCKET, "store/a.tf": OTHER, "store/b.tf": REMOTE})
        self.git("rm -rq gone store/b.tf")
        self.files({"app/prod.tfvars": 'names = ["a"]'})
        self.assertEqual("""\
This change is only partly checked without -get: module.store is removed.
Incomplete: 1 part is not checked.

Not known:
risk (module-to-fetch): module.store in store: It is destroyed, and only its files would tell whether it holds data.
  where:    module.store is removed from store/b.tf
  at stake: module.store in store
  -> Rerun with -get, which downloads modules with tofu or terraform.

Destroyed in app (prod):
  - aws_vpc.each["b"]: var.names: ["a","b"] is now ["a"] (app/prod.tfvars:1)

Destroyed in store:
  - module.store: no longer in store/b.tf

Removed, so these stay behind until somebody destroys them:
  1 object in gone

If this is intended:
  Accept a risk only if a real plan loses nothing that you need, and creates
    nothing that already exists.
  Add this to .minigraph.hcl, and put your reason in place of REASON:
  # minigraph:ignore rule=module-to-fetch stack=store block=module.store stakes=1:X:v8 REASON

1 risk in 3 touched stacks; 2 resources would be destroyed; 1 resource left
behind.
""".split(), re.sub(r"stakes=1:\w+", "stakes=1:X", self.done("review", "-since=HEAD", "-fail-on=fail")
                    .replace(f"{self.directory}/", "")).split())

    def test_the_last_block_of_a_stack_is_placed_in_the_file_that_held_it(self):
        self.commit({"db/a.tf": block('provider "aws"'), "db/storage.tf": BUCKET, "app/main.tf": OTHER})
        self.git("rm -q db/storage.tf")
        result, = json.loads(self.run_main("review", "-since=HEAD", "-format=sarif").out)["runs"][0]["results"]
        self.assertEqual({"artifactLocation": {"uri": "db/storage.tf"}, "region": {"startLine": 1}},
                         result["locations"][0]["physicalLocation"])

    def test_an_installed_module_stands_for_its_own_version_only(self):
        self.commit({"main.tf": REMOTE, ".gitignore": ".terraform", ".terraform/modules/s/main.tf": BUCKET})
        for key, text, told in (("store", REMOTE.replace("1.0", "2.0"), "(module-to-fetch): module.store: Its"),
                                ("files", REMOTE.replace('"store"', '"files"'), "from = module.store")):
            self.files({"main.tf": text,
                        ".terraform/modules/modules.json": {"Modules": [{"Key": key, "Dir": ".terraform/modules/s"}]}})
            self.assertIn(told, self.run_main("review", "-since=HEAD").out)


class ItNamesWhatItCannotCompare(Edited):

    def test_each_with_its_reason(self):
        for told, texts in {
            "module.store: Its source or version": REMOTE.replace("1.0.0", "«1¦2».0.0"),
            "module.m: The change reaches its input size": block('module "m"', 'source = "a/b/c"', "size = «1¦2»"),
            "The old revision has a file that cannot be read": BUCKET + "«{¦»",
            "The old revision has variables": {"main.tf": DATABASES, "terraform.tfvars": "names = [«¦]»"},
            "is too large": block("x_y.z", "count = «200000¦300000»"),
            "The backend of the stack changes": BUCKET + backend("«a¦b»"),
            "Its module is not downloaded": {"terragrunt.hcl": block("terraform", 'source = "git::x?ref=«1¦2»"')},
            "may be among the inputs": {"main.tf": DATABASES, "terragrunt.hcl": 'inputs = run_cmd("«a¦b»")'},
            "It may be destroyed": DATABASES.replace("var.names", "var.names«¦.some»"),
            "It may read a.txt": {
                "main.tf": block('variable "v"') + block("x_y.z", "text = file(var.v)"), "a.txt": "«1¦2»"},
            "modules/m: No root module": {"main.tf": OTHER, "modules/m/main.tf": f"«{BUCKET}¦»"},
        }.items():
            with self.subTest(told):
                self.assertIn(told, self.left_out(texts))


class OnlyNewProblemsFailIt(Committed):

    def test_an_error_of_validate(self):
        broken = block("x_y.a", "v = var.gone")
        self.commit({"main.tf": broken})
        self.assertEqual(0, self.reviewed({"main.tf": OTHER + broken})[0])
        self.done("order", "-since=HEAD")
        status, answer = self.reviewed({"more.tf": block("x_y.b", "v = local.gone")})
        self.assertEqual((1, [("invalid", "x_y.b")]), (status, [(each["rule"], each["address"]) for each in answer["findings"]]))
        self.assertIn("local.gone", self.refused("order", "-since=HEAD"))

    def test_what_a_syntax_error_was_hiding_is_not_new(self):
        self.commit({"a.tf": block("x_y.a", "v = var.gone"), "b.tf": "locals {"})
        self.assertEqual(0, self.reviewed({"b.tf": ""}, "-fail-on=fail")[0])

    def test_a_loop_of_moved_blocks(self):
        self.commit({"main.tf": block("x_y.b") + block("moved", "from = x_y.a", "to = x_y.b")})
        self.assertIn("loop", dict(self.found({"back.tf": block("moved", "from = x_y.b", "to = x_y.a")})))

    def test_a_loop_or_a_lost_dependency_between_stacks(self):
        self.commit({"a/terragrunt.hcl": needs("b"), "b/terragrunt.hcl": needs("a"), "lost/terragrunt.hcl": needs("nowhere"),
                     "c/terragrunt.hcl": needs("d"), "d/terragrunt.hcl": "", "d/main.tf": OTHER})
        for texts, status in (({"d/more.tf": BUCKET}, 0), ({"d/more.tf": "{"}, 1),
                              ({"d/more.tf": "", "d/terragrunt.hcl": needs("c")}, 1)):
            self.files(texts)
            for command in ("review", "order"):
                ran = self.run_main(command, "-since=HEAD")
                self.assertEqual((status, False), (ran.status, "nowhere" in ran.err + ran.out))


class ItsAdviceIsSafeToPaste(Edited):

    def test_keeping_the_object_comes_first_whatever_another_stack_imports(self):
        for name in ("logs", "other"):
            adopted = block("aws_s3_bucket.new") + block("import", "to = aws_s3_bucket.new", f'id = "{name}"')
            finding, = self.answer({"a/main.tf": f"«{BUCKET}¦»{OTHER}", "b/main.tf": f"«¦{adopted}»{OTHER}"})["findings"]
            self.assertRegex(finding["fix"], r"(?s)\ATo avoid that.*destroy = false.*true")

    def test_an_address_in_a_command_is_quoted(self):
        finding, = self.answer({"main.tf": DATABASES, "terraform.tfvars": "names = [«\"it's\"¦»]"})["findings"]
        self.assertIn("""state rm 'aws_db_instance.each["it'"'"'s"]'\n""", finding["fix"])
