"""An example of the manual changes only its own folder, wherever its reader stands and whatever they did before."""
import re
import subprocess
import unittest
from pathlib import Path

import support
from documents.examples import PAGES, README, blocks, clone, prose, save_files, typed_in, with_own_tmp

# It stands in for the program, whose output test_documents.py compares. Like it, it writes where it applies.
STAND_IN = """#!/bin/sh
case $1 in -chdir=*) cd "${1#-chdir=}" || exit 1; shift;; esac
case $1 in apply|destroy) echo "$1" >> terraform.tfstate;; esac
"""
BUCKET = 'resource "aws_s3_bucket" "a" { bucket = "old web small v1 shop-logs" }\n'
READERS_REPOSITORY = ("git init -q -b main && git add . && git -c user.name=a -c user.email=a@example.com commit -qm own"
                      " && echo staged > staged.txt && git add staged.txt && echo secret > private.tfvars")
DOCUMENTS = {path.name: path.read_text(encoding="utf-8") for path in [README, *PAGES]}


def files_in(directory: Path) -> dict[Path, bytes]:
    """Return the content of each file below a directory, also those of git."""
    return {path.relative_to(directory): path.read_bytes() for path in directory.rglob("*") if path.is_file()}


def changed_by(document: str, saves_files: bool) -> list[str]:
    """Type the commands of a document twice, from inside a repository. Return the files of it that they change."""
    script = "\n".join(item.command for block in blocks(document) for item in typed_in(block))
    if not script:
        return []
    with support.temporary_directory() as name:
        directory = Path(name).resolve()
        environment = clone(directory, short=True)
        (directory / "bin" / "minigraph").write_text(STAND_IN)
        own = directory / "own"
        (own / "app").mkdir(parents=True)
        for file in ("main.tf", "app/main.tf"):
            support.write(str(own), file, BUCKET)
        subprocess.run(["bash", "-c", READERS_REPOSITORY], cwd=own, env=environment, check=True)
        before = files_in(own)
        for _ in range(2):
            if saves_files:
                save_files(document, directory)
            subprocess.run(["bash"], input=with_own_tmp(script, directory), cwd=own, env=environment,
                           capture_output=True, text=True)
        return sorted({str(path) for path, _ in before.items() ^ files_in(own).items()})


class TheReadersRepository(unittest.TestCase):

    def test_stays_as_it_is_when_a_page_is_typed_twice(self):
        for name, document in DOCUMENTS.items():
            with self.subTest(name):
                self.assertEqual([], changed_by(document, saves_files=True))

    def test_stays_as_it_is_when_the_reader_forgets_to_save_the_files(self):
        for name, document in DOCUMENTS.items():
            with self.subTest(name):
                self.assertEqual([], changed_by(document, saves_files=False))

    def test_would_be_edited_after_a_cd_that_is_skipped(self):
        page = "```console\n$ mkdir /tmp/a && cd /tmp/a\n$ echo new > main.tf\n```\n"
        self.assertEqual(["main.tf"], changed_by(page, saves_files=True))


class Folders(unittest.TestCase):

    def test_no_two_pages_share_one(self):
        used = [*{*re.findall(r"/tmp/([\w.-]+)", document)} for document in DOCUMENTS.values()]
        self.assertEqual([], [folder for folder in used if used.count(folder) > 1])

    def test_a_sentence_names_each_file_to_save(self):
        for path in PAGES:  # a rendered page hides what follows the language of a fence
            names = [block.name for block in blocks(DOCUMENTS[path.name]) if "/" in block.name]
            self.assertEqual([], [name for name in names if f"`{name}`" not in prose(path)], path.name)
