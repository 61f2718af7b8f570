"""The tools are all on the developers' page, and none of them needs the specs."""
import re
import unittest

from support import CODE

TOOLS = sorted((CODE / "tools").rglob("*.py"))


class TheTools(unittest.TestCase):

    def test_each_is_on_the_page_with_its_folder(self):
        page = (CODE / "README.md").read_text()
        names = {name for path in TOOLS for name in path.relative_to(CODE / "tools").parts}
        self.assertEqual([], [name for name in sorted(names) if f"`{name}`" not in page])

    def test_none_imports_from_the_specs(self):
        specs = "|".join(path.stem for path in (CODE / "tests").iterdir() if path.stem.isalpha() and path.stem != "run")
        self.assertEqual([], [path.name for path in TOOLS if re.search(rf"(?m)^ *(from|import) ({specs})\b", path.read_text())])
