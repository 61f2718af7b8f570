#!/usr/bin/env python3
"""Print a "types" block for .minigraph.hcl, with the rules of a provider that the table of types lacks.

CLONE is a folder with the provider's source in Go, written with Terraform's SDK or its plugin framework. It is read at
TAG, or else at its newest release. Without any release, its last commit is read, and without git, its files as they
are. Nothing of the provider is built or run. What could not be read is listed on stderr, and stays a risk.

    describe.py ../terraform-provider-acme v1.2.0 >> .minigraph.hcl
"""
import argparse
import os
import re
import subprocess
import sys
import tempfile
import textwrap
from collections import ChainMap, Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager
from itertools import filterfalse
from pathlib import Path
from typing import NoReturn

from go_source import Repository, Revision
from go_syntax import Node, Parser
from go_values import Machine, Scope
from provider_rules import NO_PROVIDER_CODE, Rules, registrations_in, rules_by_release
from rows import Row, line_of, row_of

RELEASE = re.compile(r"v?(\d+(?:\.\d+)+)(-[0-9A-Za-z.-]+)?(?:\+[0-9A-Za-z.-]+)?")
# The fields that a team may write and the source tells, in the order of a row.
FIELDS = ["unlabelled", "always", "sometimes", "counted", "refreshes", "kept", "defaults", "sets", "loose", "strict",
          "secret", "arguments"]
PATH = re.compile(r"[\w-]+(\.[\w-]+)*")
OWN_NAME = re.compile(r'(?m)\.TypeName = ("[\w-]+"|[\w.]+$)')  # as a provider or a type of the framework says it
DOCS = re.compile(r"(?m)^(?:docs/resources|website/docs/r)/([\w-]+)\.[\w.]+$")
ADVICE = """\
# The rules of the provider {provider}, read from its source {where}. Read them again for another version.
# With "unlabelled", an update in place passes, and a replacement or a deletion is a risk. To label a type,
# write data in place of unlabelled if anything is lost with such an object, or delete that field if nothing is."""


def fail(message: str) -> NoReturn:
    sys.exit(f"describe.py: {message}")


def git(folder: Path, *words: str) -> str | None:
    """Return what a command of git prints, or None if it fails."""
    done = subprocess.run(["git", "-C", str(folder), *words], capture_output=True, text=True, errors="replace", check=False)
    return None if done.returncode else done.stdout.strip()


def newest_release(tags: list[str]) -> str | None:
    """Return the tag with the highest version. A pre-release counts only if there is no finished one."""
    def order(tag: re.Match[str]) -> tuple[bool, list[int], list[str]]:
        suffix = [each.zfill(20) for each in re.findall(r"\d+|[^\d.]+", tag[2] or "")]
        return not suffix, [*map(int, tag[1].split("."))], suffix
    found = max(filter(None, map(RELEASE.fullmatch, tags)), key=order, default=None)
    return found[0] if found else None


@contextmanager
def files_as_tree(folder: Path) -> Iterator[tuple[Path, str]]:
    """Yield a scratch repository, and its tree with the Go files of a folder."""
    with tempfile.TemporaryDirectory() as scratch:
        git(Path(scratch), "init", "--bare")
        for pattern in ("*.go", "go.mod"):
            git(folder, f"--git-dir={scratch}", "--work-tree=.", "add", "--force", "--", pattern)
        yield Path(scratch), git(Path(scratch), "write-tree") or fail(f"git cannot read the files of {folder}.")


@contextmanager
def source_in(folder: Path, tag: str | None) -> Iterator[tuple[Path, str, str]]:
    """Yield a repository, the tree to read, and words for it. The provider may be a part of a larger repository."""
    inside = git(folder, "rev-parse", "--show-prefix")
    tags = (git(folder, "tag") or "").split()
    if tag:
        names = (tag, f"v{tag}", tag.removeprefix("v"))
    else:  # the tags of a larger repository are not those of the provider
        names = (None if inside else newest_release(tags)) or "HEAD",
    for name in () if inside is None else names:
        if tree := git(folder, "rev-parse", "--verify", "--quiet", "--end-of-options", f"{name}:{inside}"):
            if name == "HEAD" and not tag:
                print(f"{folder} has no tag such as v1.2.0, so its last commit is read.", file=sys.stderr)
            yield folder, tree, "at its last commit" if name == "HEAD" else f"at {name}"
            return
    if tag and inside is None:
        fail(f"{folder} is no git repository, so it has no tag {tag}.")
    if tag:
        newest = newest_release(tags)
        fail(f"{folder} has no tag {tag}. " + (f"Its newest is {newest}." if newest else "Run git fetch --tags there."))
    print(f"{folder} has no commit in git, so its files are read as they are.", file=sys.stderr)
    with files_as_tree(folder) as (scratch, tree):
        yield scratch, tree, "as it was in its folder"


def prefixes_of(nodes: list[Node], machine: Machine, scope: Scope) -> Iterator[str]:
    """Yield the provider in each expression that is the name of a type, or that a provider gives as its own."""
    is_provider = "provider.MetadataResponse" in scope.declaration.text
    for node in nodes:
        name = machine.value(node, scope)
        if isinstance(name, str) and re.match(r"[a-z][a-z0-9-]*_", name + "_" * is_provider):
            yield name.partition("_")[0]


def provider_names(revision: Revision, folder: Path) -> list[str]:
    """Return what the names of the types may begin with, the likeliest first."""
    own: Counter[str] = Counter()
    listed: Counter[str] = Counter()
    machine = Machine(revision)
    for package in filterfalse(NO_PROVIDER_CODE.search, revision.files):
        for each in revision.every(package):
            scope = Scope(ChainMap(), package, each)
            own.update(prefixes_of([Parser(text).expression() for text in OWN_NAME.findall(each.text)], machine, scope))
            if re.search(r"\]\*\w+\.Resource\b|ResourcesMap", each.text):
                listed.update(prefixes_of([key for key, _ in registrations_in(each.text)], machine, scope))
    places = re.findall(r"terraform-provider-([a-z0-9-]+)", f"{revision.module} {folder.resolve().name}")
    # A type of the framework takes any name that it is offered, so what the source says goes first.
    return [*dict.fromkeys(name for counts in (own, listed) for name, _ in counts.most_common(3)), *places]


def types_in(revision: Revision, folder: Path) -> tuple[str, dict[str, Rules]]:
    """Return the name of the provider in a revision, and its types."""
    for provider in dict.fromkeys(provider_names(revision, folder)):
        if types := next(rules_by_release([revision], provider, bool)):
            return provider, types
    return "", {}


def team_row(rules: Rules) -> Row | None:
    """Return the row of a type in the fields that a team may write, or None if they cannot hold its rules."""
    if not rules.is_whole or not all(map(PATH.fullmatch, rules.arguments)):
        return None
    row = row_of([("", rules)])
    # A set with a hash of its own may hide a difference, so none is sure.
    for word in row.get("hashed", ()):
        path = word.partition("=")[0]
        row["loose"] = [path, *(each for each in row.get("loose", ()) if each.partition("=")[0] != path)]
    return {"unlabelled": [], "always": [], **{field: words for field, words in row.items()
                                               if field in FIELDS and (words or field == "strict")}}


def block_of(rows: dict[str, Row]) -> str:
    """Return some rows as an argument of HCL. No word of a row has a brace, so none begins a template."""
    return "\n".join(["types = <<END", *(line_of(name, row, FIELDS) for name, row in rows.items()), "END"])


def report(title: str, names: set[str]) -> None:
    """Print some names under a title, if there are any."""
    if names:
        lines = textwrap.fill(" ".join(sorted(names)), 116, break_on_hyphens=False, break_long_words=False)
        print(title, textwrap.indent(lines, "    "), sep="\n", file=sys.stderr)


def describe(folder: Path, tag: str | None) -> None:
    """Print the block for the provider in a folder, and what is missing in it."""
    with source_in(folder, tag) as (place, tree, where), closing(Repository(place)) as repository:
        revision = Revision(repository, tree)
        provider, types = types_in(revision, folder)
        pages = DOCS.findall(git(place, "ls-tree", "-r", "--full-tree", "--name-only", tree) or "")
    report("The clone lacks these files, so what they declare was not read:", repository.lacking)
    if not types:
        reason = "its Go files define no resource type that can be found" if revision.files else "it has no Go files"
        fail(f"{folder} holds no Terraform provider {where.replace('was in its folder', 'is')}: {reason}.")
    rows = {name: row for name, rules in types.items() if (row := team_row(rules))}
    documented = {f"{provider}_{page.removeprefix(f'{provider}_')}" for page in pages}
    report("The rules of these types could not be read completely, so they get no row:", types.keys() - rows.keys())
    report("These types have a page in the documents, but were not found in the source:", documented - types.keys())
    report('The source does not tell when these arguments replace an object, so they are under "sometimes":',
           {f"{name}.{path}" for name, row in rows.items() for path in row.get("sometimes", ())})
    if not rows:
        fail(f"No type of {provider} could be read completely. Write their rows from its documents.")
    print(ADVICE.format(provider=provider, where=where), block_of(rows), sep="\n")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clone", type=Path, metavar="CLONE", help="a folder with the source of the provider")
    parser.add_argument("tag", nargs="?", metavar="TAG", help="a tag, a branch or a commit (default: the newest release)")
    options = parser.parse_args()
    if not options.clone.is_dir():
        fail(f"{options.clone} is no folder. Clone the provider's repository, and name the clone.")
    for name in ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"):  # in a hook, they name the team's own repository
        os.environ.pop(name, None)
    sys.setrecursionlimit(5000)
    try:
        describe(options.clone, options.tag)
    except (OSError, LookupError) as failure:
        fail(str(failure))


if __name__ == "__main__":
    main()
