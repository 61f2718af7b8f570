"""What lies behind a long start of a file, a value or an error counts like the rest."""
import json
from unittest import mock

from native import Committed, block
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
        for path in ("live.tfbackend", "backend.hcl", "backends/live.conf", "live.cfg", "config/live.tfvars"):
            with self.subTest(path):
                self.assertEqual(3, self.status_after(path, text.format("a"), text.format("b")))

    def test_knows_a_plan_whose_keys_are_sorted(self):
        plan = {"format_version": "1.2", "resource_changes": [],
                "configuration": {"root_module": {"variables": {"a": {"description": "x" * 100_000}}}}}
        self.files({"live.json": json.dumps(plan, sort_keys=True), "other.json": json.dumps({"configuration": "x" * 100_000})})
        self.assertEqual([True, False], [main.looks_like_plan(self.path(each)) for each in ("live.json", "other.json")])

    def test_and_one_whose_changes_come_before_its_version(self):
        self.files({"live.json": json.dumps({"resource_changes": [{"address": "x" * 100_000}], "format_version": "1.2"}),
                    "schema.json": json.dumps({"provider_schemas": {"variables": "x" * 100_000}, "format_version": "1.0"})})
        self.assertEqual([True, False], [main.looks_like_plan(self.path(each)) for each in ("live.json", "schema.json")])


class Explain(Committed):

    def explained(self, errors):
        blocks = "".join(f'resource "aws_sqs_queue" "q{number}" {{}}\n' for number in range(len(errors)))
        log = "".join(f"╷\n│ Error: creating queue {number}\n│ \n│   with aws_sqs_queue.q{number},\n│ \n{text}╵\n"
                      for number, text in enumerate(errors))
        self.files({"main.tf": blocks, "errors.txt": log})
        return unwrapped(self.done("explain", "errors.txt"))

    def test_reads_a_box_to_its_end(self):
        self.assertIn("exists", self.explained(["│ a line\n" * 100 + "│ QueueAlreadyExists\n"]).rpartition("Failed")[2])

    def without_a_box(self, summary, detail):
        self.files({"main.tf": 'resource "aws_sqs_queue" "q" {}', "errors.txt": (
            f"Error: creating queue\n{summary}\n  with aws_sqs_queue.q,\n  on main.tf line 1, in resource:\n\n{detail}")})
        return unwrapped(self.done("explain", "errors.txt")).rpartition("Failed")[2]

    def test_reads_an_error_without_a_box_up_to_its_place(self):
        self.assertIn("exists", self.without_a_box("a line\n" * 100 + "QueueAlreadyExists\n", ""))

    def test_and_says_where_it_stops_behind_that(self):
        self.assertIn("only 60 lines were read", self.without_a_box("", "a line\n" * 100 + "QueueAlreadyExists\n"))
        self.assertNotIn("were read", self.without_a_box("", "a line\n" * 10))

    def test_knows_the_name_of_the_last_of_many_instances(self):
        self.files({"main.tf": 'resource "aws_s3_bucket" "a" {\n  count = 300\n  bucket = "files-${count.index}-x"\n}\n'
                               'resource "aws_sqs_queue" "q" { name = "q" }\n',
                    "errors.txt": "Error: creating queue: NoSuchBucket: files-299-x does not exist\n\n  with aws_sqs_queue.q,\n"})
        self.assertIn("quotes a value of aws_s3_bucket.a[299]", unwrapped(self.done("explain", "errors.txt")))

    def test_says_when_it_traces_only_the_first_failures(self):
        self.assertIn("Only the first 10 of the 11 failures", self.explained(["│ AccessDenied\n"] * 11))
        self.assertNotIn("Only the first", self.explained(["│ AccessDenied\n"] * 10))


class AFlatChainOfOperators(Committed):

    def test_is_planned_however_long_it_is(self):
        for sign, operand, last, value in (("||", "var.a == 0", "true", "true"), ("&&", "var.a == 1", "false", "false"),
                                           ("+", "var.a", "2 - 1", "2001"), ("*", "var.a", "7", "7")):
            with self.subTest(sign):
                chain = f" {sign} ".join([*[operand] * 2000, last])
                self.root(f'variable "a" {{ default = 1 }}\noutput "o" {{ value = {chain} }}\n')
                self.assertRegex(self.done("plan"), rf"o += {value}\n")

    def test_a_subtraction_keeps_its_order(self):
        self.root(f'output "o" {{ value = {" - ".join(["1"] * 100)} }}\n')
        self.assertRegex(self.done("plan"), "o += -98\n")


class ATangleOfManyCycles(Committed):

    def refused_with(self, size):
        every = [f"terraform_data.r{number}" for number in range(size)]
        self.root("".join(block(name, f"depends_on = [{', '.join(each for each in every if each != name)}]") for name in every))
        return unwrapped(self.run_main("validate", "-json").out)

    def test_says_that_the_search_has_stopped(self):
        self.assertEqual(1, self.refused_with(9).count("stopped after 20 cycles"))
        self.assertNotIn("stopped after", self.refused_with(3))


class ALackOfMemory(Committed):

    def test_is_an_error_and_no_bug(self):
        self.root('resource "terraform_data" "a" {}')
        with mock.patch.object(main, "make_plan", side_effect=MemoryError):
            self.assertIn("Error: Out of memory", self.refused("plan"))
