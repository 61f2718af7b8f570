#!/usr/bin/env python3
"""Write the screenshots in outputs/docs/images from our own fixtures.

It needs chromium, an emoji font, playwright and markdown-it-py.

Each picture holds a hash of the answer that it shows, so --check can name those that are out of date, without a browser.
"""
import hashlib
import os
import shutil
import struct
import subprocess
import sys
import tempfile
import zlib
from pathlib import Path
from typing import NamedTuple
from collections.abc import Sequence

import workshop  # noqa: F401
from runner import CODE

FIXTURES = CODE / "fixtures"
IMAGES = CODE.parent / "outputs" / "docs" / "images"
PROGRAM = [sys.executable, str(CODE / "main.py")]
FLAGS = ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync"]
# It looks roughly like a comment on a pull request.
COMMENT = """<!doctype html><meta charset="utf-8"><style>
body { margin: 8px; color: #1f2328; font: 14px/1.5 system-ui, "Noto Sans", sans-serif }
article { border: 1px solid #d1d9e0; border-radius: 6px; padding: 0 16px 16px }
h3 { font-size: 1.25em; margin: 16px 0 } p { margin: 12px 0 0 } details { margin-top: 12px }
table { border-collapse: collapse } th, td { border: 1px solid #d1d9e0; padding: 5px 13px }
tr:nth-child(2n) { background: #f6f8fa }
code { font: 85% ui-monospace, monospace; background: #eff1f3; border-radius: 6px; padding: .2em .4em; white-space: nowrap }
</style><article>BODY</article>"""


class Shown(NamedTuple):
    """An answer, and how it is photographed."""

    text: str
    width: int
    height: int = 0  # a comment is as high as it needs to be
    chosen: str = ""  # the box of a page that is clicked


def printed(command: Sequence[str], directory: Path) -> str:
    """Return what a command prints, whatever variables of git or Terraform are set."""
    plain = {name: value for name, value in os.environ.items() if not name.startswith(("GIT_", "PRE_COMMIT"))}
    return subprocess.run(command, cwd=directory, env=plain, capture_output=True, encoding="utf-8").stdout


def commit(directory: Path) -> None:
    """Commit all files of a directory."""
    for words in ("init -q", "add -A", "commit -qm Next --no-gpg-sign"):
        printed(["git", "-c", "user.name=me", "-c", "user.email=me@example.com", *words.split()], directory)


def pages(program: Sequence[str]) -> dict[str, Shown]:
    """Return what each picture shows, by the name of its file."""
    with tempfile.TemporaryDirectory() as scratch:
        shop = Path(scratch, "shop")
        shutil.copytree(FIXTURES / "change" / "before", shop)
        commit(shop)
        # With its old time and size, git would take a file for unchanged.
        shutil.copytree(FIXTURES / "change" / "after", shop, dirs_exist_ok=True, copy_function=shutil.copyfile)
        change = printed([*program, "graph", "-since=HEAD", "-format=html"], shop)
        commit(shop)  # a comment shows only what is committed
        comment = printed([*program, "review", "-since=HEAD~", "-format=markdown"], shop)
        # The title of a page names the repository, so it must not depend on the name of this clone.
        tickets = shutil.copytree(FIXTURES / "tickets", Path(scratch, "tickets"))
        stack = printed([*program, "graph", "-format=html"], tickets)
    return {"comment.png": Shown(comment, 860), "page-change.png": Shown(change, 1000, 400),
            "page.png": Shown(stack, 1300, 620, "module.database.aws_db_instance.main")}


def stamp_of(shown: Shown) -> bytes:
    """Return what a picture of an answer is marked with."""
    return hashlib.sha256(shown.text.encode()).hexdigest().encode()


def stamped(png: bytes, stamp: bytes) -> bytes:
    """Return a PNG file with a chunk of text behind its header, which has 33 bytes."""
    chunk = b"tEXtSource\0" + stamp
    return png[:33] + struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) + png[33:]


def stale_screenshots(program: Sequence[str]) -> str:
    """Return a line for each screenshot that was taken of another answer than the present one."""
    return "".join(f"outputs/docs/images/{name} is out of date. CI needs a new one: python3 code/tools/front_ends/pictures.py\n"
                   for name, shown in pages(program).items() if stamp_of(shown) not in (IMAGES / name).read_bytes()[:200])


def take_screenshots() -> None:
    """Take each screenshot."""
    from markdown_it import MarkdownIt
    from playwright.sync_api import sync_playwright
    with sync_playwright() as driver, tempfile.TemporaryDirectory() as scratch:
        browser = driver.chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)
        for name, shown in pages(PROGRAM).items():
            file = Path(scratch, "page.html")
            file.write_text(shown.text if shown.height else COMMENT.replace(
                "BODY", MarkdownIt().enable("table").render(shown.text)), encoding="utf-8")
            page = browser.new_page(viewport={"width": shown.width, "height": shown.height or 100})
            page.goto(f"{file.as_uri()}#{shown.chosen}")
            (IMAGES / name).write_bytes(stamped(page.screenshot(full_page=True), stamp_of(shown)))


if __name__ == "__main__":
    if sys.argv[1:] == ["--check"]:
        sys.exit(stale_screenshots(PROGRAM) or 0)
    take_screenshots()
