"""A file of variables is read as OpenTofu reads it, and a mistake in it never becomes a default."""
import os

from engine import Engine, file, output
from features import needs_pipes
from native import block
from support import unwrapped

GUESTS = block('variable "guests"', "default = {}") + file("card", '"x"', "for_each = var.guests")


class AMistakeDeletesNothing(Engine):

    def setUp(self):
        super().setUp()
        self.applied(GUESTS.replace("default = {}", "type = any\ndefault = {}"), "-var=guests={ ida = 1 }")

    def check(self, name, text, sentence, *words):
        self.files({name: text})
        self.stops(sentence, *words)
        self.assertIn(sentence, unwrapped(self.refused("validate", *words)))
        self.assertEqual(self.held(), 'local_file.card["ida"]')

    def test_a_variable_block_is_refused(self):
        self.check("terraform.tfvars", '\nvariable "guests" {\n  default = { max = 1 }\n}\n',
                   "terraform.tfvars:2: This file gives values, and cannot declare a variable. Write NAME = VALUE")

    def test_so_is_its_spelling_in_json(self):
        self.check("a.auto.tfvars.json", {"variable": {"guests": {"default": {}}}}, "cannot declare a variable")

    def test_a_value_without_its_equals_sign_is_refused(self):
        self.check("prod.tfvars", "guests {\n  max = 1\n}\n", 'prod.tfvars:1: "guests" is written as a block. Write guests = {',
                   "-var-file=prod.tfvars")

    def test_a_name_that_json_has_twice_is_refused(self):
        self.check("terraform.tfvars.json", '{"guests": {"ida": 1},\n"guests": {}}',
                   'terraform.tfvars.json:2: "guests" is set twice.')

    def test_so_is_a_key_inside_a_value(self):
        self.check("terraform.tfvars.json", '{"guests": {"ida": 1, "ida": 2}}', 'A key in "guests" is set twice.')

    def test_a_loop_does_not_hide_a_reference(self):
        self.check("terraform.tfvars", "guests = { for name in var.names : name => 1 }\n", "without references")

    def test_a_comment_in_json_is_no_variable(self):
        self.files({"terraform.tfvars.json": {"//": "the list", "guests": {"ida": 1}}})
        self.assertEqual(self.run_main("plan").err, "")


@needs_pipes
class AFileMayBeAPipe(Engine):

    def piped(self, text):
        reading, writing = os.pipe()
        self.addCleanup(os.close, reading)
        os.write(writing, text.encode())
        os.close(writing)
        return f"-var-file=/dev/fd/{reading}"

    def test_the_engine_reads_it_in_either_syntax(self):
        for text, word in (('word = "heron"', "heron"), ('\n{"word": "${stork}"}', "${stork}")):
            self.applied(block('variable "word"') + output("word", "var.word"), self.piped(text))
            self.assertEqual(self.value("word"), word)

    def test_a_question_reads_it_once_however_often_it_loads_the_stack(self):
        self.root(GUESTS)
        self.assertIn("local_file.card (x2)", self.done("order", self.piped("guests = { a = 1, b = 2 }")))

    def test_a_pipe_that_nobody_names_is_not_waited_for(self):
        self.root(GUESTS)
        os.mkfifo(self.path("terraform.tfvars"))
        self.stops("may be set in terraform.tfvars, and that file cannot be read")


class AnAttributeThatTheTypeLacks(Engine):

    def test_is_named_unless_the_variable_is_sensitive(self):
        self.files({"terraform.tfvars": 'v = { a = "x", walnut = 1 }'})
        for is_sensitive in (False, True):
            self.root(block('variable "v"', "type = object({ a = string })", f"sensitive = {str(is_sensitive).lower()}"))
            warning = self.run_main("plan").err
            self.assertIn("Attribute is ignored", warning)
            self.assertEqual("walnut" not in warning, is_sensitive)
