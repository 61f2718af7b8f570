"""Stage 1: the *.tf.json files of a directory become one configuration.

Read next, in outputs/docs/source.md: read_json() and declare().
"""
import unittest

from lesson import InStack, config, unwrapped, write


class Loading(unittest.TestCase):
    """config() writes a main.tf.json into a new directory, and returns what load_config() makes of it."""

    def test_a_resource_is_stored_with_its_arguments_under_its_type_and_name(self):
        loaded = config({"resource": {"random_pet": {"name": {"length": 2}}}})
        self.assertEqual({"length": 2}, loaded.blocks["random_pet.name"].body)

    def test_local_values_and_outputs_have_addresses_too(self):
        loaded = config({"locals": {"folder": "out"}, "output": {"where": {"value": "${local.folder}"}}})
        self.assertEqual({"local.folder", "output.where"}, set(loaded.blocks))

    def test_all_the_files_of_a_directory_form_one_configuration(self):
        loaded = config({"locals": {"a": 1}}, other_tf_json={"locals": {"b": 2}})
        self.assertEqual({"local.a", "local.b"}, set(loaded.blocks))


class Mistakes(InStack):
    """self.stack() writes resources into main.tf.json. self.refused() runs a command that must fail."""

    def test_invalid_json_is_refused_with_its_file_and_line(self):
        write(self.directory, "main.tf.json", '{\n  "locals": {"a": 1,}\n}\n')
        self.assertIn("Error: Invalid JSON\n\n  on main.tf.json line 2:\n", self.refused("validate"))

    def test_an_argument_that_the_resource_type_does_not_have_is_refused(self):
        self.stack({"local_file": {"note": {"filename": "note.txt", "content": "hello", "mode": "0644"}}})
        self.assertIn('An argument named "mode" is not expected here', unwrapped(self.refused("plan")))

    def test_a_resource_that_lacks_a_required_argument_is_refused(self):
        self.stack({"local_file": {"note": {"content": "hello"}}})
        self.assertIn('The argument "filename" is required', unwrapped(self.refused("plan")))
