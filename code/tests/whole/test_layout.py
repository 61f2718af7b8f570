"""How main.py is laid out: its header, the direction of use, what it imports, what it says of itself."""
import ast
import gc
import io
import re
import runpy
import shutil
import subprocess
import sys
import unittest
from collections.abc import Iterator
from unittest import mock

import main
from documents.source_page import COPY, PAGE
from support import CODE, FIXTURES, InStack, run

from bytecode import compiled, main_code, main_tree

SOURCE = (CODE / "main.py").read_text(encoding="utf-8")
TREE = main_tree()
ENGINE = SOURCE.partition("\n# ### THE QUESTIONS")[0]
RULES = {"=": "part", "-": "section"}


def banners() -> list[tuple[str, str, int]]:
    """Return ("part" or "section", its name, its line) for every banner, in the order of the file."""
    found = [re.fullmatch(r"# ([-=])\1{2} (.+?) \1+", line) for line in SOURCE.splitlines()]
    return [(RULES[banner[1]], banner[2], number) for number, banner in enumerate(found, 1) if banner]


BANNERS = banners()
STARTS = [(at, name) for kind, name, at in BANNERS if kind == "section"]


def section_at(line: int) -> str:
    """Return the section that a line of the file stands in, "" above the first."""
    return max((start for start in STARTS if start[0] <= line), default=(0, ""))[1]


def defined() -> dict[str, str]:
    """Return every name that the module defines at its top level, with its section."""
    found: dict[str, str] = {}
    for node in TREE.body:
        if isinstance(node, (ast.FunctionDef, ast.ClassDef)):
            found[node.name] = section_at(node.lineno)
        for target in node.targets if isinstance(node, ast.Assign) else [node.target] if isinstance(node, ast.AnnAssign) else []:
            found.update({name.id: section_at(node.lineno) for name in ast.walk(target) if isinstance(name, ast.Name)})
    return found


def names_used(node: ast.AST, skipped: tuple[str, ...] = ("annotation", "returns")) -> set[str]:
    """Return the names of others that a piece of code uses; by default without annotations, which nothing evaluates."""
    used: set[str] = set()
    own: set[str] = set()  # its variables and parameters
    pending: list[ast.AST] = [node]
    while pending:
        item = pending.pop()
        if isinstance(item, ast.Name):
            (used if isinstance(item.ctx, ast.Load) else own).add(item.id)
            continue
        if isinstance(item, ast.arg):
            own.add(item.arg)
        for name in item._fields:
            value = getattr(item, name, None)
            if name not in skipped:
                pending += [child for child in (value if isinstance(value, list) else [value]) if isinstance(child, ast.AST)]
    return used - own


def public(body: list[ast.stmt], prefix: str = "") -> Iterator[tuple[str, ast.AST]]:
    """Yield the public functions, classes and methods with their names."""
    for node in body:
        if isinstance(node, (ast.FunctionDef, ast.ClassDef)) and not node.name.startswith("_"):
            yield prefix + node.name, node
            if isinstance(node, ast.ClassDef):
                yield from public(node.body, f"{node.name}.")


class Contents(unittest.TestCase):

    def test_the_header_names_every_part_in_order_and_fits_on_a_screen(self) -> None:
        header = ast.get_docstring(TREE) or ""
        self.assertEqual([name for kind, name, _ in BANNERS if kind == "part"],
                         re.findall(r"(?m)^    ([A-Z]+) ", header))
        self.assertLess(header.count("\n"), 50)

    def test_an_example_stands_under_every_section_banner(self) -> None:
        lines = SOURCE.splitlines()
        bare = [name for kind, name, at in BANNERS if kind == "section" and not re.match("# [^-]", lines[at])]
        self.assertEqual([], bare)

    def test_blank_lines_stand_before_every_banner(self) -> None:
        lines = SOURCE.splitlines()
        self.assertEqual([], [name for _, name, at in BANNERS if lines[at - 2] != ""])

    def test_a_banner_can_be_found_by_one_search(self) -> None:
        names = [name for _, name, _ in BANNERS]
        self.assertEqual(len(names), len(set(names)))


class TheSpecs(unittest.TestCase):
    FOLDERS = {"PICTURES": "page"}
    OF_A_WHOLE_PART = {"check/baselines", "check/laws", "run/crashes", "run/processes"}

    def test_a_file_is_named_after_a_section_of_the_part_that_its_folder_is_named_after(self) -> None:
        sections, folder = set(), ""
        for kind, name, _ in banners():
            if kind == "part":
                folder = self.FOLDERS.get(name, name.lower())
            else:
                sections.add(f"{folder}/{'_'.join(re.findall('[a-z]+', name.lower()))}")
        folders = {each.partition("/")[0] for each in sections}
        files = {f"{path.parent.name}/{path.stem.removeprefix('test_').partition('__')[0]}"
                 for path in CODE.glob("tests/*/test_*.py") if path.parent.name in folders}
        self.assertEqual(self.OF_A_WHOLE_PART, files - sections)


class OneDirection(unittest.TestCase):

    def test_a_section_uses_only_names_from_itself_and_above_except_in_the_lesson(self) -> None:
        order = [""] + [name for _, name in STARTS]
        where, wrong = defined(), []
        for node in TREE.body:
            here = order.index(section_at(node.lineno))
            wrong += [f"line {node.lineno} ({order[here]}) uses {name} of {where[name]}" for name in sorted(names_used(node))
                      if name in where and order.index(where[name]) > here and part_at(node.lineno) != "LESSON"]
        self.assertEqual([], wrong)

    def test_not_even_an_annotation_names_a_later_part_and_the_lesson_none_behind_run(self) -> None:
        order = ["", *(name for kind, name, _ in BANNERS if kind == "part")]
        parts = {name: order.index(part_at(at)) for at, name in STARTS}
        home = {name: parts.get(section, 0) for name, section in defined().items()}
        upward = [name for node in TREE.body for here in [order.index(part_at(node.lineno).replace("LESSON", "RUN"))]
                  for name in names_used(node, ()) if home.get(name, 0) > here]
        self.assertEqual([], upward)

    def test_every_name_is_defined_once(self) -> None:
        found = [node.name for node in TREE.body if isinstance(node, (ast.FunctionDef, ast.ClassDef))]
        found += [target.id for node in TREE.body if isinstance(node, ast.Assign)
                  for target in node.targets if isinstance(target, ast.Name)]
        self.assertEqual([], sorted({name for name in found if found.count(name) > 1}))

    def test_the_engine_ends_with_main_and_the_command_that_calls_it(self) -> None:
        functions = re.findall(r"(?m)^def (\w+)", ENGINE)
        self.assertEqual(["main", "command"], functions[-2:])


def part_at(line: int) -> str:
    """Return the part that a line of the file stands in, "" above the first."""
    return max(((at, name) for kind, name, at in BANNERS if kind == "part" and at <= line), default=(0, ""))[1]


class TheFirstPart(unittest.TestCase):

    def test_it_is_a_graph_engine_that_runs_alone_within_800_lines(self) -> None:
        text = SOURCE.partition("# === LESSON ===")[0]
        self.assertLess(text.count("\n"), 800)
        part: dict = {"__name__": "first_part"}
        try:
            exec(text, part)
        finally:
            gc.enable()  # the file switches it on again only at its end
        deps = {"a": {"b", "c"}, "b": {"c"}, "c": set()}
        self.assertEqual([["c"], ["b"], ["a"]], part["waves"](deps))
        self.assertEqual(["c", "b", "a"], part["critical_path"](deps))
        self.assertEqual({"b"}, part["transitive_reduction"](deps)["a"])
        self.assertEqual(["c", "b", "a"], part["walk"](deps, len).completed)
        with self.assertRaisesRegex(part["CycleError"], "a -> b -> c -> a"):
            part["waves"]({**deps, "c": {"a"}})


class TheLesson(unittest.TestCase):

    def test_all_that_its_page_shows_stands_in_the_first_two_parts_within_1400_lines(self) -> None:
        listed = {name.partition(".")[0] for name, _ in COPY.findall(PAGE.read_text(encoding="utf-8"))}
        found = {node.name: node for node in TREE.body if getattr(node, "name", "") in listed}
        self.assertIn("plan_nodes", listed)
        self.assertEqual(listed, found.keys())
        self.assertEqual({"GRAPH", "LESSON"}, {part_at(node.lineno) for node in found.values()})
        self.assertLess(next(at for _, name, at in BANNERS if name == "READ"), 1400)


class ARecord(unittest.TestCase):

    def test_refuses_a_field_without_a_default_behind_one_that_has_one(self) -> None:
        with self.assertRaisesRegex(TypeError, "Pair.second"):
            type(main.NamedTuple)("Pair", (), {"__annotations__": {"first": "int", "second": "int"}, "first": 1})


class TheEngineAlone(InStack):
    """The cut file is a proof of the boundary, and no product."""

    CALLS = ("validate", "order", "graph", "plan -out=saved", "order -plan=saved", "graph -plan=saved -json",
             "apply saved", "order -destroy", "state list", "destroy")

    def test_it_uses_no_name_of_the_questions(self) -> None:
        end = ENGINE.count("\n")
        own = {name for name, section in defined().items() if section in {"", *(each for at, each in STARTS if at < end)}}
        used = {*names_used(node, ()) for node in TREE.body if node.lineno < end}
        self.assertEqual(set(), used & defined().keys() - own)

    def test_only_the_last_part_adds_to_its_tables(self) -> None:
        changes = [node for node in TREE.body if isinstance(node, ast.Expr) and node.lineno > ENGINE.count("\n")]
        self.assertEqual({"JOIN"}, {part_at(node.lineno) for node in changes})

    def test_it_runs_the_six_commands_as_the_whole_file_does(self) -> None:
        def ending(words: str, status: int, out: str) -> tuple[int, str]:  # an apply has times and random names
            return status, "".join(re.findall(".*complete!.*", out)) if words.startswith(("apply", "destroy")) else out

        with open(self.path("engine.py"), "w", encoding="utf-8") as file:
            file.write(ENGINE)
        for name in ("cut", "whole"):
            shutil.copytree(FIXTURES / "demo", self.path(name))
        for words in self.CALLS:
            cut = subprocess.run([sys.executable, "-Ec", "import engine; engine.command()", "-chdir=cut", *words.split()],
                                 cwd=self.directory, capture_output=True, text=True)
            whole = run(self.path("whole"), *words.split())
            self.assertEqual(ending(words, whole.status, whole.out.replace(self.path("whole"), "cut")),
                             ending(words, cut.returncode, cut.stdout), cut.stderr)


class AsAScript(unittest.TestCase):

    def test_the_command_runs_only_after_the_table_of_types_is_defined(self) -> None:
        words = ["main.py", f"-chdir={FIXTURES / 'release'}", "review"]  # a review looks types up
        with mock.patch("sys.argv", words), mock.patch("os._exit") as leave, mock.patch("gc.disable"), \
                mock.patch("signal.signal"), mock.patch("sys.stdout", io.StringIO()), mock.patch("sys.stderr", io.StringIO()):
            runpy.run_path(compiled(CODE / "main.py"), run_name="__main__")
        leave.assert_called_once_with(2)

    def test_an_import_leaves_the_garbage_collector_as_it_was(self) -> None:
        for switch, is_on in ((gc.disable, False), (gc.enable, True)):
            switch()
            exec(main_code(), {"__name__": "imported"})
            self.assertEqual(is_on, gc.isenabled())


class OneFile(unittest.TestCase):

    def test_only_the_standard_library_is_imported(self) -> None:
        nodes = [node for node in ast.walk(TREE) if isinstance(node, (ast.Import, ast.ImportFrom))]
        imported = {name.name for node in nodes if isinstance(node, ast.Import) for name in node.names}
        imported |= {node.module or "" for node in nodes if isinstance(node, ast.ImportFrom)}
        self.assertEqual([], sorted(name for name in imported if name.partition(".")[0] not in sys.stdlib_module_names))

    def test_every_public_function_class_and_method_says_what_it_is(self) -> None:
        silent = [name for name, node in public(TREE.body)
                  if not ast.get_docstring(node)]  # type: ignore[arg-type]
        self.assertEqual([], silent)

    def test_the_first_line_of_a_docstring_is_a_sentence(self) -> None:
        texts = {name: (ast.get_docstring(node) or "").partition("\n\n")[0]  # type: ignore[arg-type]
                 for name, node in public(TREE.body)}
        self.assertEqual([], [name for name, text in texts.items() if text[-1:] not in (".", "?", "'", '"', ":")])
