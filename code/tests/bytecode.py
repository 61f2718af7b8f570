"""Gives the specs, and the processes that they start, one compiled form of main.py.

Compiling it takes seconds. The code comes from the run that has started this one, or from __pycache__,
where either is current. Otherwise it is compiled once, also where nothing can be cached: in a read-only
clone, or with PYTHONDONTWRITEBYTECODE.
"""
import ast
import atexit
import functools
import importlib.util
import marshal
import os
import shutil
import sys
import tempfile
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType

import runner
import cases

MAIN = Path(__file__).resolve().parent.parent / "main.py"
compiled_anew = runner.compiled


def header() -> bytes:
    """Return the start of a .pyc file for main.py as it is now. It has a hash of the source."""
    return importlib.util.MAGIC_NUMBER + (1).to_bytes(4, "little") + importlib.util.source_hash(MAIN.read_bytes())


@functools.cache
def main_code() -> CodeType:
    """Return the code of main.py."""
    handed = Path(os.environ.get("MINIGRAPH_COMPILED", ""))
    data = handed.read_bytes() if handed.is_file() else b""
    if data.startswith(start := header()):
        return marshal.loads(data.removeprefix(start))
    return SourceFileLoader("main", str(MAIN)).get_code("main")


@functools.cache
def main_tree() -> ast.Module:
    """Return the syntax tree of main.py."""
    return ast.parse(MAIN.read_text(encoding="utf-8"))


def imported_main() -> ModuleType:
    """Import main.py. Unlike an import statement, this keeps its code for ``compiled``."""
    if "main" not in sys.modules:
        module = sys.modules["main"] = importlib.util.module_from_spec(importlib.util.spec_from_file_location("main", MAIN))
        exec(main_code(), vars(module))
    return sys.modules["main"]


@functools.cache
def compiled(source: Path) -> str:
    """Return a .pyc file that runs, and is imported, like a file of Python."""
    if source != MAIN:
        return compiled_anew(source)
    directory = tempfile.mkdtemp(prefix="minigraph-compiled-", dir=cases.memory())
    atexit.register(shutil.rmtree, directory, ignore_errors=True)
    target = Path(directory, "main.pyc")
    target.write_bytes(header() + marshal.dumps(main_code()))
    os.environ["MINIGRAPH_COMPILED"] = str(target)
    return str(target)


cases.compiled = runner.compiled = compiled  # so the tools that the specs call share it too
