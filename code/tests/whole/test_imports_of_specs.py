"""What several files need stands in a module of its own: an imported class of specs would run twice."""
import ast
import unittest

from support import CODE


def imports_of_specs(text: str) -> list[int]:
    """Return the lines at which a program imports a ``test_*`` module, or a name from one."""
    lines = []
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            paths = [getattr(node, "module", None) or "", *(each.name for each in node.names)]
            if any(part.startswith("test_") for path in paths for part in path.split(".")):
                lines.append(node.lineno)
    return lines


class AFileOfSpecs(unittest.TestCase):

    def test_no_spec_and_no_tool_imports_from_it(self):
        paths = [*(CODE / "tests").rglob("*.py"), *(CODE / "tools").rglob("*.py")]
        self.assertEqual([], [f"{path.relative_to(CODE)}:{line}" for path in sorted(paths)
                              for line in imports_of_specs(path.read_text(encoding="utf-8"))])

    def test_each_form_of_an_import_is_found(self):
        for text in ("import test_a", "import run.test_a as a", "from run.test_a import b", "from .test_a import b",
                     "from run import b, test_a", "from . import test_a as a", "def f(): import test_a"):
            self.assertEqual([1], imports_of_specs(text), text)
