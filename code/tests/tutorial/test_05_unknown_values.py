"""Stage 5: the plan computes what it can. What only an apply can tell is "(known after apply)".

Read next, in outputs/docs/source.md: with_unknown_computed(), joined_text(), plan_resource(), plan_object(),
plan_block(), plan_nodes() and make_plan().
"""
from lesson import Lesson, main


class Schemas(Lesson):
    """Each resource type has a schema, which tells the plan what it cannot see in the configuration."""

    def test_an_argument_that_is_left_out_gets_its_default(self):
        self.stack({"random_pet": {"name": {}}})
        self.assertEqual("2", self.argument("random_pet.name", "length"))

    def test_the_schema_names_the_arguments_whose_change_forces_a_replacement(self):
        self.assertEqual({"length", "separator", "prefix", "keepers"}, main.SCHEMAS["random_pet"].force_new)
        self.assertEqual({"triggers"}, main.SCHEMAS["time_sleep"].force_new)  # a duration changes in place


class UnknownValues(Lesson):
    """self.argument() returns what the plan prints for one attribute of a resource."""

    def test_the_id_of_a_new_resource_is_unknown_while_its_arguments_are_known(self):
        self.stack({"random_pet": {"name": {"length": 3}}})
        self.assertEqual("(known after apply)", self.argument("random_pet.name", "id"))
        self.assertEqual("3", self.argument("random_pet.name", "length"))

    def test_a_string_with_an_unknown_part_is_unknown_as_a_whole(self):
        self.stack({"random_pet": {"name": {}}, "terraform_data": {"greeting": {"input": "Hello, ${random_pet.name.id}"}}})
        self.assertEqual("(known after apply)", self.argument("terraform_data.greeting", "input"))

    def test_a_reference_to_a_known_argument_of_a_new_resource_is_known(self):
        self.stack({"random_pet": {"name": {"length": 3}},
                    "terraform_data": {"size": {"input": "${random_pet.name.length} words"}}})
        self.assertEqual('"3 words"', self.argument("terraform_data.size", "input"))

    def test_depends_on_passes_no_value_and_so_makes_nothing_unknown(self):
        self.stack({"random_pet": {"name": {}},
                    "terraform_data": {"greeting": {"input": "Hello", "depends_on": ["random_pet.name"]}}})
        self.assertEqual('"Hello"', self.argument("terraform_data.greeting", "input"))

    def test_an_update_in_place_keeps_the_id_so_that_what_reads_it_does_not_change(self):
        self.stack({"terraform_data": {"subnet": {"input": "small"}, "server": {"input": "${terraform_data.subnet.id}"}}})
        self.done("apply")
        self.edit("small", "large")
        self.assertEqual(["terraform_data.subnet will be updated in-place"], self.planned())

    def test_one_replacement_cascades_as_far_as_its_unknown_values_flow(self):
        self.stack({
            "random_pet": {"name": {"length": 2}},
            "terraform_data": {"release": {"input": "${random_pet.name.id}"}},
            "local_file": {"config": {"filename": "config.txt", "content": "${terraform_data.release.output}"},
                           "index": {"filename": "index.html", "content": "see ${local_file.config.filename}"}}})
        self.done("apply")
        self.edit('"length": 2', '"length": 3')
        self.assertCountEqual([
            "random_pet.name must be replaced",
            "terraform_data.release will be updated in-place",  # its input is unknown, and can change in place
            "local_file.config must be replaced",  # its content is unknown, and cannot
        ], self.planned())  # index reads only a filename, which stays the same
