"""What `plan`, `apply` and `destroy` take: four types, in either spelling; all else is refused first."""
import json
import os
import re
import shutil
import unittest
import unittest.mock

from features import needs_links, needs_pipes
from native import Stacks, plain
from support import FIXTURES, write



class TheDemoInBothSpellings(Stacks):

    def setUp(self) -> None:
        super().setUp()
        self.directories = [self.path("demo"), self.path("demo-native")]
        for directory in self.directories:
            shutil.copytree(FIXTURES / os.path.basename(directory), directory)

    def both(self, *words: str) -> list[str]:
        """Return what a command prints on the demo in JSON and on the one in native syntax."""
        found = []
        for directory in self.directories:
            with unittest.mock.patch.object(self, "directory", directory):
                found.append(self.done(*words))
        return found

    def states(self) -> list[str]:
        """Return the objects and outputs of both states; what is random in them, and what follows from it, has one name."""
        found = []
        for directory in self.directories:
            state = self.state(os.path.join(directory, "terraform.tfstate"))
            text = json.dumps([state["resources"], state["outputs"]], indent=1, sort_keys=True)
            text = text.replace(state["outputs"]["release"]["value"], "PET")
            found.append(re.sub(r'("(?:id|content_\w+)": )"[^"]{20,}"', r"\1RANDOM", text))
        return found

    def test_order_graph_and_plan_are_the_same(self) -> None:
        for words in (["validate"], ["order"], ["order", "-json"], ["graph"], ["graph", "-type=plan"], ["plan"],
                      ["graph", "-type=apply"]):
            with self.subTest(words):
                self.assertEqual(*self.both(*words))

    def test_log_and_state_are_the_same_and_a_second_run_has_nothing_to_do(self) -> None:
        self.assertEqual(*(sorted(re.sub(r'\[id=.*?\]|"[a-z]+-[a-z]+"', "", log).splitlines()) for log in self.both("apply")))
        self.assertEqual(*self.states())
        for text in self.both("plan"):
            self.assertIn("No changes.", text)

    def test_one_spelling_takes_over_from_the_other(self) -> None:
        self.both("apply")
        os.remove(self.path("demo/main.tf.json"))
        shutil.copy(FIXTURES / "demo-native" / "main.tf", self.path("demo"))
        self.assertIn("No changes.", self.both("plan")[0])


class NothingGoesBecauseItWasNotUnderstood(Stacks):
    """Whatever a file declares, and whatever is wrong with it: refused before the state is touched."""

    def setUp(self) -> None:
        super().setUp()
        self.files({"main.tf": plain("a"), "more.tf": """
resource "local_file" "kept" {
  filename = "kept.txt"
  content  = "x"
}
"""})
        self.done("apply")
        with open(self.path("terraform.tfstate"), "rb") as file:
            self.before = file.read()

    def check(self, *parts: str) -> None:
        """Check that plan, apply and destroy's planned steps leave state and file alone, and that the error has these parts."""
        for command in ("plan", "apply"):
            ran = self.run_main(command)
            self.assertEqual((1, ""), (ran.status, ran.out))
            for part in parts:
                self.assertIn(part, " ".join(ran.err.split()))
            with open(self.path("terraform.tfstate"), "rb") as file:
                self.assertEqual(self.before, file.read())
            self.assertTrue(os.path.exists(self.path("kept.txt")))

    def test_a_file_that_is_broken(self) -> None:
        write(self.directory, "more.tf", 'resource "local_file" "kept" {\n')
        self.check("on more.tf line 1:", 'Unclosed "{"')

    @needs_links
    def test_a_file_that_cannot_be_read(self) -> None:
        os.remove(self.path("more.tf"))
        os.symlink("nowhere", self.path("more.tf"))
        self.check("more.tf: no such file or directory")

    @needs_pipes
    def test_a_file_that_has_become_a_fifo(self) -> None:
        os.remove(self.path("more.tf"))
        os.mkfifo(self.path("more.tf"))
        self.check("more.tf")

    def test_a_directory_that_has_lost_all_its_files(self) -> None:
        os.remove(self.path("main.tf"))
        os.remove(self.path("more.tf"))
        self.check("No configuration files", "use the destroy command")

    def test_a_resource_outside_of_the_subset(self) -> None:
        for change, names, advice in (
                ("provider = other", "provider (local_file.kept)", ""),
                ("provisioner \"local-exec\" {\n  command = 1\n}", "provisioner (local_file.kept)", "")):
            with self.subTest(change):
                write(self.directory, "more.tf",
                      f'resource "local_file" "kept" {{\n  filename = "kept.txt"\n  content = "x"\n  {change}\n}}')
                self.check(f"Not supported: {names}", "on more.tf line 4:", advice, "Nothing was changed",
                           "work on any configuration")

    def test_any_other_block(self) -> None:
        for text, names, advice in (
                ('data "x_y" "d" {}', "data (data.x_y.d)", "local_file"),
                ('variable "v" { ephemeral = true }', "ephemeral (var.v)", ""),
                ('removed {\n  from = terraform_data.b\n  provisioner "local-exec" {}\n}', "provisioner", ""),
                ('module "m" { source = "acme/m/local" }', "missing module (module.m)", "tofu get"),
                ('resource "cloud_box" "b" {}', 'resource type "cloud_box"', "local_file, random_pet, terraform_data"),
                ('import {\n  to = terraform_data.a\n  id = "x"\n}', "import", ""),
                ('check "c" {\n  data "local_file" "d" {}\n}', "a data source in a check (check.c)", ""),
                ('provider "local" { x = 1 }', "provider (provider.local)", ""),
                ('terraform {\n  backend "s3" {}\n}', "backend", "terraform.tfstate")):
            with self.subTest(text):
                write(self.directory, "other.tf", text)
                self.check(names, "on other.tf line ", advice)

    def test_a_saved_plan_of_the_time_before_is_stale_not_carried_out(self) -> None:
        self.done("plan", "-out=p")
        self.done("apply", "-replace=terraform_data.a")
        self.assertIn("stale", self.refused("apply", "p"))

    def test_what_no_file_declares_any_more_is_destroyed(self) -> None:
        """The rule has another side."""
        os.remove(self.path("more.tf"))
        self.done("apply")
        self.assertFalse(os.path.exists(self.path("kept.txt")))
