"""What lies behind a long start of a file, a value or an error counts like the rest."""
from __future__ import annotations

import json
from unittest import mock

from native import Committed
from support import main, unwrapped

BUCKETS = ('terraform {\n  backend "s3" {}\n}\nvariable "names" { default = "a" }\n'
           'resource "aws_s3_bucket" "a" {\n  for_each = toset(split(",", var.names))\n  bucket = each.key\n}\n')


class TheCheck(Committed):

    def status_after(self, path, old, new):
        self.setUp()
        self.commit({"main.tf": BUCKETS, path: old})
        return self.reviewed({path: new})[0]

    def test_sees_the_end_of_a_long_value_in_a_script(self):
        names = ",".join(f"bucket-{number}" for number in range(1500))
        for form in ("terraform apply -var names={}", "terraform apply -var 'names={}'", 'export TF_VAR_names="{}"'):
            with self.subTest(form):
                self.assertEqual(3, self.status_after("deploy.sh", form.format(f"{names},last"), form.format(names)))

    def test_sees_the_key_in_a_long_file_of_backend_settings(self):
        text = "# a remark\n" * 3000 + 'bucket = "states"\nkey = "{}"\n'
        for path in ("live.tfbackend", "backend.hcl", "backends/live.conf"):
            with self.subTest(path):
                self.assertEqual(3, self.status_after(path, text.format("a"), text.format("b")))

    def test_knows_a_plan_whose_keys_are_sorted(self):
        plan = {"format_version": "1.2", "resource_changes": [],
                "configuration": {"root_module": {"variables": {"a": {"description": "x" * 100_000}}}}}
        self.files({"live.json": json.dumps(plan, sort_keys=True), "other.json": json.dumps({"configuration": "x" * 100_000})})
        self.assertEqual([True, False], [main.looks_like_plan(self.path(each)) for each in ("live.json", "other.json")])


class Explain(Committed):

    def explained(self, errors):
        blocks = "".join(f'resource "aws_sqs_queue" "q{number}" {{}}\n' for number in range(len(errors)))
        log = "".join(f"╷\n│ Error: creating queue {number}\n│ \n│   with aws_sqs_queue.q{number},\n│ \n{text}╵\n"
                      for number, text in enumerate(errors))
        self.files({"main.tf": blocks, "errors.txt": log})
        return unwrapped(self.done("explain", "errors.txt"))

    def test_reads_a_box_to_its_end(self):
        self.assertIn("exists", self.explained(["│ a line\n" * 100 + "│ QueueAlreadyExists\n"]).rpartition("Failed")[2])

    def test_says_when_it_traces_only_the_first_failures(self):
        self.assertIn("Only the first 10 of the 11 failures", self.explained(["│ AccessDenied\n"] * 11))
        self.assertNotIn("Only the first", self.explained(["│ AccessDenied\n"] * 10))


class ALackOfMemory(Committed):

    def test_is_an_error_and_no_bug(self):
        self.root('resource "terraform_data" "a" {}')
        with mock.patch.object(main, "make_plan", side_effect=MemoryError):
            self.assertIn("Error: Out of memory", self.refused("plan"))
