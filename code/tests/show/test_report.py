"""The report on a change is read in ten seconds, and its causes are those that force."""
from __future__ import annotations

import json

from native import Committed, block
from tables import Specs

PLAN = "Terraform will perform the following actions:\n\n  # {0}.a must be replaced\n-/+ resource \"{0}\" \"a\" {{\n{1}\n    }}\n"
PLAN += "\nPlan: 1 to add, 0 to change, 1 to destroy.\n"


def buckets(count):
    names = json.dumps([f"n{number}" for number in range(count)])
    return block("aws_s3_bucket.a", f"for_each = toset({names})", "bucket = each.key")


class Report(Specs, Committed):

    def after(self, before, after, *words):
        self.commit(before)
        self.files(after)
        return self.run_main("review", "-since=HEAD", *words)


class AlikeThingsShareALine(Report):

    def test_objects_of_a_block_with_one_cause_do_and_all_keeps_each(self):
        text = self.after({"main.tf": buckets(200)}, {"main.tf": buckets(1)}).out
        self.assertIn('  - 199 objects like aws_s3_bucket.a["n1"]: ', text)
        self.assertEqual((True, True), (text.count("\n") < 20, len(text) < 1500))
        self.assertEqual(199, self.told("review", "-since=HEAD", "-all").count("\n  - aws_s3_bucket"))
        self.assertEqual(199, len(self.reviewed({})[1]["changes"]))
        self.assertIn("199 objects like", self.told("review", "-since=HEAD", "-format=markdown"))
        self.assertIn("199 objects like", self.told("diff"))

    def test_environments_with_the_same_lines_do(self):
        files = {f"{name}.tfvars": 'a = "x"' for name in "abc"}
        declared = block('variable "a"')
        text = self.after({**files, "main.tf": declared + block("aws_vpc.a")}, {"main.tf": declared}).out
        self.assertIn("Destroyed with a.tfvars, b.tfvars and 1 more:\n  - aws_vpc.a: no longer in main.tf\n", text)

    def test_equal_reasons_do(self):
        calls = ["".join(block(f'module "m{at}"', 'source = "a/b/c"', f'version = "{version}"') for at in range(5))
                 for version in "12"]
        self.assertIn("  module.m0, module.m1 and 3 more (5 in all): Its source or version has changed",
                      self.after({"main.tf": calls[0]}, {"main.tf": calls[1]}).out)

    def test_a_long_list_of_unlike_ones_is_cut(self):
        many = "".join(block(f"aws_vpc.n{at}") for at in range(90))
        text = self.after({"main.tf": many + block("x_y.a")}, {"main.tf": block("x_y.a")}).out
        self.assertIn("... and 74 more lines, which -all shows", text)

    def test_a_repeated_error_is_printed_once(self):
        broken = "".join(block(f"x_y.{name}", "a = var.gone") for name in "abc")
        ran = self.after({"main.tf": block('variable "gone"') + broken}, {"main.tf": broken}, "-format=markdown")
        self.assertEqual((1, 1), (ran.out.count("**invalid**"), ran.err.count("Error:")))


class WhatComesFirst(Report):

    def test_the_verdict_and_the_loss_with_how_to_avoid_it(self):
        text = self.after({"z.tf": block("aws_s3_bucket.a", 'bucket = "a"'), "a.tf": block("aws_vpc.a")},
                          {"z.tf": block("aws_s3_bucket.a", 'bucket = "b"'), "a.tf": block("aws_vpc.b")}).out
        self.assertRegex(text, r"(?s)\AThis change loses data.\n\n\S*z.tf.*-> To keep the data, take back what changes bucket"
                               r".*If you mean it.*a.tf.*Destroyed:")

    def test_a_replacement_that_creates_first_has_its_own_sign(self):
        first = block("lifecycle", "create_before_destroy = true")
        self.assertIn("\n+/- aws_vpc.a: cidr_block", self.compared(block("aws_vpc.a", 'cidr_block = "«a¦b»"', first)).out)

    def test_the_markdown_of_one_replacement_has_no_table_and_no_picture(self):
        text = self.after(*({"main.tf": block("aws_vpc.a", f'cidr_block = "{each}"')} for each in "ab"), "-format=markdown").out
        self.assertEqual((True, False, False), ("- replace `aws_vpc.a`" in text, "|" in text, "mermaid" in text))


class TheCauseForces(Report):

    def causes(self, kind, lines, body, *words):
        self.files({"main.tf": body, "plan.txt": PLAN.format(kind, "\n".join(f"      ~ {line}" for line in lines))})
        return json.loads(self.done("why", "-json", "-plan=plan.txt", *words))["causes"]

    def test_an_edit_that_only_updates_is_not_blamed(self):
        found = self.causes("terraform_data", ['input = "a" -> "b"', 'triggers_replace = "c" -> "d"'],
                            block("terraform_data.a", 'input = "b"', 'triggers_replace = "d"'))
        self.assertEqual([("terraform_data.a.triggers_replace", True), ("terraform_data.a.input", False)],
                         [(each["cause"], "replaces" in each) for each in found])

    def test_what_git_shows_to_be_unedited_is_no_suspect(self):
        body = (block('variable "v"', 'default = "a"') + block("data.x_y.d", "name = var.v")
                + block("terraform_data.a", "triggers_replace = data.x_y.d.image"))
        self.commit({"main.tf": body})
        found, = self.causes("terraform_data", ['triggers_replace = "1" -> "2"'], body, "-since=HEAD")
        self.assertRegex(found["text"], r"data.x_y.d may have a different result than before \(main.tf:\d+\)\Z")

    def test_brackets_in_a_value_are_no_color(self):
        found, = self.causes("terraform_data", ['triggers_replace = "x[5m]" -> "x[10m]"'],
                             block("terraform_data.a", 'triggers_replace = "x[10m]"'))
        self.assertIn('"x[5m]" is now "x[10m]"', found["text"])

    def test_white_space_alone_is_a_cause(self):
        found, = self.causes("local_file", ["content = jsonencode( # whitespace changes force replacement\n"
                                            "            {\n                a = 1\n            }\n        )"],
                             block("local_file.a", 'content = "{ \\"a\\": 1 }"'))
        self.assertIn("local_file.a.content has other white space", found["text"])


class ThePageOfAForecast(Report):

    def test_it_grows_as_the_instances_do(self):
        def size(count):
            users = block("aws_s3_bucket_policy.a", f"count = {count}", "bucket = aws_s3_bucket.a[count.index].id")
            old, new = (block("aws_s3_bucket.a", f"count = {count}", f'bucket = "{name}${{count.index}}"') + users
                        for name in "ab")
            self.commit({"main.tf": old})
            self.files({"main.tf": new})
            return len(self.done("graph", "-since=HEAD", "-format=html"))
        self.assertLess(size(100), 4.4 * size(25))
