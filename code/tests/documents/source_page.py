"""Copies the present code of main.py into outputs/docs/source.md."""
import functools
import re
import textwrap

from documents.source_records import with_present_records
from support import CODE

PAGE = CODE.parent / "outputs" / "docs" / "source.md"
COPY = re.compile(r"^```python (\S+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)


@functools.cache
def source() -> str:
    return (CODE / "main.py").read_text(encoding="utf-8")


def lesson() -> list[str]:
    """Return the functions of the part LESSON, in the order of the file."""
    return re.findall(r"(?m)^def (\w+)", source().partition("# === LESSON")[2].partition("# === READ")[0])


def definition(name: str) -> str:
    """Return the text of a function of main.py, or of a method such as "Apply.run", without decorators."""
    owner, _, function = name.rpartition(".")
    start = re.search(rf"(?m)^class {owner}\b", source()).end() if owner else 0
    indent = "    " if owner else ""
    found = re.compile(rf"(?m)^{indent}def {function}\(.*\n(?:\n*{indent} .*\n)+").search(source(), start)
    return textwrap.dedent(found[0])


def copied_anew() -> str:
    """Return the page with the present code and the present records in its blocks."""
    page = with_present_records(PAGE.read_text(encoding="utf-8"))
    return COPY.sub(lambda block: f"```python {block[1]}\n{definition(block[1])}```", page)
