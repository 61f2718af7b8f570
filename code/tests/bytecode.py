"""Gives the specs, and the processes that they start, one compiled form of main.py.

Compiling it takes seconds. The code comes from __pycache__ where that is current. Otherwise it is
compiled once, also where nothing can be cached: in a read-only clone, or with PYTHONDONTWRITEBYTECODE.
"""
import atexit
import functools
import importlib.util
import marshal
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


@functools.cache
def main_code() -> CodeType:
    """Return the code of main.py, as an import finds it."""
    return SourceFileLoader("main", str(MAIN)).get_code("main")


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
    header = importlib.util.MAGIC_NUMBER + bytes(12)  # the flags, time and size matter only beside a source
    target.write_bytes(header + marshal.dumps(main_code()))
    return str(target)


cases.compiled = runner.compiled = compiled  # so the tools that the specs call share it too
