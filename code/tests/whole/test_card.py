"""What minigraph was ordered as, point by point. No figure is worth giving one of these up."""
import shutil
import subprocess
import sys
import threading
import unittest
from pathlib import Path
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from support import CODE, FIXTURES, InStack, deps, main

from bytecode import compiled, main_tree

TOP = CODE.parent


def python(*words, directory):
    return subprocess.run([sys.executable, *words], cwd=directory, capture_output=True, text=True)


class TheRepository(unittest.TestCase):

    def test_its_top_level_has_four_entries_besides_dotfiles(self):
        self.assertEqual(["LICENSE", "README.md", "code", "outputs"],
                         sorted(path.name for path in TOP.iterdir() if not path.name.startswith(".")))

    def test_only_the_two_artifacts_stand_beside_the_manual(self):
        self.assertEqual(["docs", "prompt-explain-tofu-graph.md", "skill-iac-dependency-review.md"],
                         sorted(path.name for path in (TOP / "outputs").glob("[!.]*")))

    def test_the_program_is_one_file_beside_its_packaging(self):
        self.assertEqual(["main.py"], [path.name for path in CODE.glob("*.py")])
        self.assertTrue((CODE / "pyproject.toml").is_file())

    def test_the_specs_have_exact_copies_of_the_demo_and_the_cycle(self):
        for name in ("cycle", "demo"):
            self.assertEqual((FIXTURES / name / "main.tf.json").read_bytes(),
                             (CODE / "tests" / "fixtures" / name / "main.tf.json").read_bytes())

    def test_no_path_is_a_symbolic_link_which_windows_would_check_out_as_text(self):
        paths = [*TOP.iterdir(), *CODE.rglob("*"), *(TOP / "outputs").rglob("*")]
        self.assertEqual([], [path for path in paths if path.is_symlink() and ".terraform" not in path.parts])

    def test_git_changes_no_line_ending(self):
        self.assertIn("* -text", (TOP / ".gitattributes").read_text().splitlines())

    def test_the_smoke_test_compares_our_picture_with_that_of_tofu(self):
        script = (CODE / "smoke.sh").read_text()
        self.assertEqual([], [word for word in ("tofu", "main.py", " graph", "diff") if word not in script])

    def test_unittest_discovers_the_specs_without_options(self):
        count = "import unittest; print(unittest.defaultTestLoader.discover('.', 'test_card.py').countTestCases())"
        for directory in (CODE, CODE / "tests"):
            self.assertGreater(int(python("-c", count, directory=directory).stdout), 5)


class TheProgram(InStack):

    def test_it_holds_the_whole_pipeline(self):
        stages = {"load_config", "reference_target", "config_graph", "find_cycle", "plan_resource", "with_unknown_computed",
                  "apply_graph", "walk"}
        self.assertEqual(set(), stages - {getattr(node, "name", "") for node in main_tree().body})
        self.assertLessEqual({"local_file", "random_pet", "terraform_data", "time_sleep"}, set(main.PROVIDERS))

    def test_a_copy_of_it_runs_the_six_commands_with_nothing_but_the_standard_library(self):
        shutil.copy(CODE / "main.py", self.directory)
        self.stack({"terraform_data": {"a": {}, "b": {"input": "${terraform_data.a.id}"}}})
        commands = ["validate", "order", "graph", "plan", "apply", "destroy"]
        ways = [["-I", "main.py"], *[["-E", "-m", "main"]] * 5]  # only the second way keeps what it has compiled
        self.assertEqual([0] * 6, [python("-S", *way, each, directory=self.directory).returncode
                                   for way, each in zip(ways, commands)])


class TheWalker(InStack):

    def test_it_is_a_thread_pool_executor_with_one_worker_for_each_of_parallelism(self):
        threads = []
        with mock.patch("main.ThreadPoolExecutor", wraps=ThreadPoolExecutor) as pool:
            main.walk(deps("a>b, c"), lambda node: threads.append(threading.current_thread().name), 7)
        pool.assert_called_once_with(7)
        self.assertEqual(["ThreadPoolExecutor"] * 3, [name.partition("-")[0] for name in threads])

    def test_a_command_that_walks_nothing_does_not_import_the_pool(self):
        self.stack({"terraform_data": {"a": {}}})
        imports = python("-X", "importtime", compiled(CODE / "main.py"), "order", directory=self.directory).stderr
        self.assertEqual((True, False), ("json" in imports, "concurrent" in imports))

    def test_what_few_commands_need_is_not_imported_at_the_start(self):
        found = python("-S", "-c", "import sys, main; print(*sys.modules)",
                       directory=Path(compiled(CODE / "main.py")).parent).stdout.split()
        self.assertEqual({"json"}, {"base64", "difflib", "glob", "json", "textwrap"}.intersection(found))
