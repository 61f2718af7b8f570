"""Each tool says what it does, the guide for developers names its folder, and no tool needs the specs."""
import ast
import re
import sys
import unittest

from support import CODE

TOOLS = sorted((CODE / "tools").rglob("*.py"))


class TheTools(unittest.TestCase):

    def test_each_begins_its_docstring_with_a_sentence_of_its_own(self):
        summaries = {}
        for path in TOOLS:
            with self.subTest(path.name):
                docstring = ast.get_docstring(ast.parse(path.read_text(encoding="utf-8"))) or ""
                summary = docstring.split("\n\n")[0]
                self.assertRegex(summary, r"(?s)\A[A-Z].* .*\.\Z")
                self.assertEqual(path, summaries.setdefault(summary, path))

    def test_the_guide_names_each_folder_and_each_tool_outside_the_folders(self):
        guide = (CODE / "README.md").read_text(encoding="utf-8")
        names = {f"code/tools/{path.name}" if path.parent == CODE / "tools" else f"| `{path.parent.name}` |" for path in TOOLS}
        self.assertEqual([], [name for name in sorted(names) if name not in guide])

    def test_the_first_tool_that_a_command_imports_stands_beside_it_as_no_other_is_on_the_path_yet(self):
        for path in TOOLS:
            text = path.read_text(encoding="utf-8")
            own = [name for name in re.findall(r"(?m)^(?:from|import) (\w+)", text) if name not in sys.stdlib_module_names]
            if own and text.startswith("#!"):
                self.assertTrue([*path.parent.glob(f"{own[0]}*")], path.name)

    def test_none_imports_from_the_specs(self):
        specs = "|".join(path.stem for path in (CODE / "tests").iterdir() if path.stem.isalpha() and path.stem != "run")
        self.assertEqual([], [path.name for path in TOOLS if re.search(rf"(?m)^ *(from|import) ({specs})\b", path.read_text())])
