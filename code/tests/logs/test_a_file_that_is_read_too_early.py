"""file() reads as soon as its path is known, so a depends_on cannot cure it in the plan."""
from engine import Engine, file, thing
from support import unwrapped

ERROR = """Error: Invalid function argument

  on main.tf line 2, in resource "terraform_data" "use":
   2:   input = file("start.txt")

Invalid value for "path" parameter: no file exists at "start.txt"; this function works only with files that are
distributed as part of the configuration source code.
"""
READER = thing("use", 'input = file("start.txt")')


class Explain(Engine):

    def explained(self, text, log=ERROR):
        self.root(text)
        self.files({"error.txt": log})
        return unwrapped(self.run_main("explain", self.path("error.txt")).out)

    def test_advises_the_attribute_of_the_writer_which_works(self):
        told = self.explained(READER + file("start", '"hello"'))
        self.assertEqual((True, False), ("such as local_file.start.content" in told, "depends_on =" in told))
        self.applied(thing("use", "input = local_file.start.content") + file("start", '"hello"'))

    def test_does_not_take_a_resource_that_only_mentions_the_file_for_its_writer(self):
        told = self.explained(READER + thing("other", 'input = "start.txt"') + file("end", '"bye"'))
        self.assertIn("If a resource writes that file, use its attribute instead. Otherwise correct the path.", told)
        self.assertNotIn("depends_on =", told)
        self.assertIn('terraform_data.other has that path too: input = "start.txt"', told)

    def test_does_not_take_the_writer_of_a_file_in_another_folder_for_its_writer(self):
        told = self.explained(READER + file("start", '"hello"'), ERROR.replace('at "start.txt', 'at "src/start.txt'))
        self.assertNotIn("local_file.start", told)

    def test_advises_no_content_of_a_writer_that_copies_a_source(self):
        told = self.explained(READER + 'resource "local_file" "start" {\nfilename = "start.txt"\nsource = "main.tf"\n}\n')
        self.assertIn("Use the source or the content that local_file.start is given", told)

    def test_advises_an_output_for_a_writer_in_a_module(self):
        self.files({"m/main.tf": file("start", '"hello"')})
        told = self.explained(READER + 'module "m" { source = "./m" }\n')
        self.assertIn("Pass what module.m.local_file.start writes through an output", told)

    def test_advises_a_depends_on_if_the_path_comes_from_a_resource(self):
        log = ERROR.replace('"start.txt")', 'terraform_data.path.output)\n    │ terraform_data.path.output is "start.txt"')
        stack = thing("use", "input = file(terraform_data.path.output)") + thing("path", 'input = "start.txt"')
        self.assertIn("depends_on = [local_file.start]", self.explained(stack + file("start", '"hello"'), log))
