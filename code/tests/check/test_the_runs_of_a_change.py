"""Which runs two revisions have, and which old run has the objects of a new one.

A change since a revision: which stacks it touches, and what it destroys.
«OLD¦NEW» marks an edit.
"""
import json
import os

from native import Committed, block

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
        behind = self.answer({
            "a/main.tf": stack("a", "«1¦2»"), "b/main.tf": reading("a") + stack("b", passed_on),
            "c/main.tf": reading("b") + stack("c", passed_on) + block("aws_sqs_queue.q", f"delay_seconds = {passed_on}")})
        self.assertEqual(["c"], [each["stack"] for each in behind["stacks_behind"]])
        self.assertIn("The output value o of the stack may change.", self.left_out({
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


BUCKET = 'resource "aws_s3_bucket" "logs" { bucket = "logs" }\n'
CALL = 'module "a" { source = "./m" }\n'
RACE = 'resource "aws_iam_role" "r" { name = "app" }\nresource "aws_iam_role_policy" "p" { role = "app" }\n'


class WhatItDestroys(Committed):

    def test_a_renamed_module_gets_one_moved_block_and_with_it_nothing_is_destroyed(self):
        self.commit({"main.tf": CALL, "m/main.tf": BUCKET + 'resource "x_y" "z" { count = 2 }'})
        self.assertEqual([("renamed", "moved { from = module.a to = module.b }")],
                         self.found({"main.tf": CALL.replace('"a"', '"b"')}))
        self.assertEqual(3, len(json.loads(self.done("diff", "-json"))["destroyed"]))
        self.assertEqual([], self.found({"moved.tf": "moved {\n from = module.a\n to = module.b\n}"}))

    def test_count_becomes_for_each_by_the_values(self):
        self.commit({"main.tf": 'resource "x_y" "z" {\n count = 2\n v = ["b", "a"][count.index]\n}'})
        found = self.found({"main.tf": 'resource "x_y" "z" {\n for_each = toset(["a", "b"])\n v = each.key\n}'})
        self.assertEqual(['moved { from = x_y.z[0] to = x_y.z["b"] }', 'moved { from = x_y.z[1] to = x_y.z["a"] }'],
                         [fix for _, fix in found])

    def test_an_element_from_the_middle_shifts_the_others_but_the_last_does_not(self):
        self.commit({"main.tf": 'variable "l" {}\nresource "x_y" "z" {\n count = length(var.l)\n v = var.l[count.index]\n}',
                     "env/prod.tfvars": "l = [1, 2, 3]"})
        self.assertEqual("index-shift", self.found({"env/prod.tfvars": "l = [1, 3]"}, "env/prod.tfvars")[0][0])
        self.assertEqual("index-shift", self.found({"env/prod.tfvars": "l = [0, 1, 2, 3]"})[0][0])
        self.assertEqual([], self.found({"env/prod.tfvars": "l = [1, 2]"}))

    def test_a_shift_shows_in_a_part_of_an_argument(self):
        text = 'locals { l = %s }\nresource "x_z" "p" { count = 3 }\nresource "x_y" "z" {\n count = length(local.l)\n v = %s\n}'
        for value in ("{ name = local.l[count.index], at = count.index }", '"${local.l[count.index]}-${x_z.p[count.index].id}"'):
            self.commit({"main.tf": text % ("[1, 2, 3]", value)})
            self.assertEqual(["index-shift"], [rule for rule, _ in self.found({"main.tf": text % ("[1, 3]", value)})])
            self.assertEqual([], self.found({"main.tf": text % ("[1, 2]", value)}))

    def test_objects_are_told_apart_by_what_they_refer_to(self):
        self.commit({"ends.tf": 'resource "x_z" "p" {}\nresource "x_z" "q" {}',
                     "main.tf": 'resource "x_y" "a" { v = x_z.q.id }\nresource "x_y" "b" { v = x_z.p.id }'})
        found = self.found({"main.tf": 'resource "x_y" "c" {\n for_each = { p = x_z.p.id, q = x_z.q.id }\n v = each.value\n}'})
        self.assertIn(("renamed", 'moved { from = x_y.a to = x_y.c["q"] }'), found)

    def test_after_a_moved_block_no_index_is_added_by_itself(self):
        self.commit({"main.tf": 'resource "x_y" "a" {}'})
        self.files({"main.tf": 'resource "x_y" "b" { count = 1 }\nmoved {\n from = x_y.a\n to = x_y.b\n}'})
        self.assertEqual(["x_y.b"], json.loads(self.done("diff", "-json"))["destroyed"])

    def test_a_move_is_read_in_any_spelling_and_needs_a_free_target(self):
        self.commit({"main.tf": 'resource "x_y" "a" { count = 2 }\nresource "x_y" "b" {}'})
        self.files({"main.tf": 'resource "x_y" "b" {}\nresource "x_y" "c" { for_each = { k = 1 } }\n'
                               'moved {\n from = x_y.a.0\n to = x_y.c[ "k" ]\n}\nmoved {\n from = x_y.a[1]\n to = x_y.b\n}'})
        self.assertEqual(["x_y.a[1]"], json.loads(self.done("diff", "-json"))["destroyed"])

    def test_ignored_files_and_absolute_paths_are_the_same_in_both_revisions(self):
        self.commit({".gitignore": "x", "x": "", "main.tf":
                     'resource "aws_s3_bucket" "a" { for_each = toset(["${abspath(".")}${fileexists("x")}"]) }'})
        self.assertEqual([], self.found({"more.tf": ""}))

    def test_lost_data_is_an_error_until_a_removed_block_says_so(self):
        self.commit({"main.tf": BUCKET})
        self.assertEqual(["data-loss"], [rule for rule, _ in self.found({"main.tf": BUCKET.replace("logs", "other")})])
        self.assertEqual([], self.found({"r.tf": "removed {\n from = aws_s3_bucket.logs\n lifecycle { destroy = true }\n}"}))

    def test_a_new_count_destroys_nothing_even_if_it_is_not_known(self):
        self.commit({"main.tf": BUCKET})
        for count in ("1", "data.x_y.z.n"):
            self.assertEqual([], self.found({
                "main.tf": f'data "x_y" "z" {{}}\nresource "aws_s3_bucket" "logs" {{ count = {count} }}'}))


class WherePullRequestsAreChecked(Committed):

    def test_the_hook_sees_a_range_that_only_deletes_a_file(self):
        self.commit({"app/main.tf": 'resource "x_y" "z" {}', "app/data.tf": BUCKET})
        os.remove(self.path("app/data.tf"))
        self.commit({})
        os.environ.update(PRE_COMMIT="1", PRE_COMMIT_FROM_REF="HEAD~1", PRE_COMMIT_TO_REF="HEAD")
        self.assertEqual(["data-loss"], [rule for rule, _ in self.found({})])

    def test_an_old_finding_stays_old_after_git_mv_and_a_moved_block(self):
        self.commit({"app/main.tf": RACE})
        self.git("mv app shop")
        self.assertEqual([], self.found({"shop/main.tf": RACE.replace('"r"', '"s"'),
                                         "shop/moved.tf": "moved {\n from = aws_iam_role.r\n to = aws_iam_role.s\n}"}))


class WhichStacksItTouches(Committed):

    def setUp(self):
        super().setUp()
        self.commit({
            "net/main.tf": 'module "a" { source = "../modules/a" }', "modules/a/main.tf": 'module "b" { source = "../b" }',
            "modules/b/main.tf": 'locals { text = file("${path.module}/../../data/x.txt") }', "data/x.txt": "", "root.hcl": "",
            "app/terragrunt.hcl": 'include { path = "../root.hcl" }\ndependencies { paths = ["../net"] }',
            "old/main.tf": BUCKET})

    def touched(self):
        answer = json.loads(self.done("order", "-json", "-since=HEAD"))
        return [(each["stack"], each["file"]) for each in answer["touched"]], answer["dependents"], answer["removed"]

    def test_each_is_listed_with_its_file_and_those_that_depend_on_it_apart(self):
        for name in ("data/x.txt", "modules/b/more.tf", "net/env/prod.tfvars"):
            self.files({name: "# changed"})
            self.assertEqual(([("net", name)], ["app"], []), self.touched())
            self.commit({})

    def test_a_path_inside_a_command_counts(self):
        self.commit({"old/run.tf": 'resource "x_y" "z" { command = format("sh %s/../data/y.sh", path.module) }'})
        self.files({"data/y.sh": "true"})
        self.assertEqual([("old", "data/y.sh")], self.touched()[0])

    def test_an_include_counts_and_a_document_does_not(self):
        self.files({"root.hcl": "locals { a = 1 }", "net/README.md": "new"})
        self.git("rm -rq old")
        self.assertEqual(([("app", "root.hcl")], [], ["old"]), self.touched())

    def test_diff_has_the_report_the_edges_between_stacks_and_the_order_inside(self):
        self.files({"app/terragrunt.hcl": "", "old/main.tf": 'output "a" { value = 1 }'})
        self.assertRegex(self.done("diff"),
                         r"(?s)Forecast in old.*1 to delete.*Edges that are gone:\n  app needs net.*Inside old:")
