#!/usr/bin/env python3
"""Write the table of types at the end of main.py, from the source of the providers and from corrections.txt.

CLONES is a folder with a git directory OWNER+NAME or OWNER+NAME/repo for each provider below. Every minor
release of the present and the previous major one is read, which takes about a quarter of an hour.
"""
from __future__ import annotations

import argparse
import pickle
import re
import sys
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from pathlib import Path
from typing import Optional

from go_source import Repository, Revision
from provider_rules import Rules, rules_by_release
from rows import Row, correct, corrections_in, line_of, row_of, shortened

HERE = Path(__file__).parent
MAIN = HERE.parents[1] / "main.py"
OWNERS = {
    "aws": "lonegunmanb",
    "azurerm": "hashicorp", "google": "hashicorp", "cloudflare": "cloudflare", "datadog": "DataDog", "azuread": "hashicorp",
    "kubernetes": "hashicorp", "digitalocean": "digitalocean", "github": "integrations", "hcloud": "hetznercloud",
    "fastly": "fastly", "helm": "hashicorp", "postgresql": "cyrilgdn", "auth0": "auth0", "keycloak": "keycloak",
    "pagerduty": "PagerDuty", "snowflake": "snowflakedb", "tfe": "hashicorp", "vault": "hashicorp"}
SUFFIXES = {"aws": "-index",  # a third party's copy of the source, by release; the original is too large to clone
            "google": "-beta"}  # it has the same types, with more arguments
WHOLE = ("azuread", "cloudflare", "digitalocean", "fastly", "github", "hcloud", "helm", "kubernetes", "postgresql")
MAJORS = {"fastly": 5}  # it has had so many major releases in three years, and lock files still have the first
Releases = list[tuple[str, dict[str, Rules]]]


def chosen_tags(tags: list[str], majors: int = 2) -> list[str]:
    """Return the first tag of each minor release in the last major ones, and the newest tag."""
    versions = sorted(tuple(map(int, tag[1:].split("."))) for tag in tags if re.fullmatch(r"v\d+\.\d+\.\d+", tag))
    oldest = max(versions[-1][0] + 1 - majors, min(versions[-1][0], 1))
    firsts = {each[:2]: each for each in reversed(versions) if each[0] >= oldest}
    return ["v" + ".".join(map(str, each)) for each in sorted({*firsts.values(), versions[-1]})]


def releases_of(provider: str, clones: Path, used: set[str], cache: Optional[Path]) -> Releases:
    """Return the rules in each release of a provider."""
    saved = cache and cache / f"{provider}.pickle"
    if saved and saved.exists():
        return pickle.loads(saved.read_bytes())
    sys.setrecursionlimit(5000)
    clone = clones / f"{OWNERS[provider]}+terraform-provider-{provider}{SUFFIXES.get(provider, '')}"
    repository = Repository(clone / "repo" if (clone / "repo").is_dir() else clone)
    tags = chosen_tags(repository.git("tag").split(), MAJORS.get(provider, 2))
    revisions = (Revision(repository, tag) for tag in tags)
    found = list(zip((tag[1:] for tag in tags),
                     rules_by_release(revisions, provider, lambda name: provider in WHOLE or name in used)))
    repository.close()
    print(f"{provider}: {len(found[-1][1])} types in {tags[-1]}, {len(tags)} releases", file=sys.stderr)
    if saved:
        saved.write_bytes(pickle.dumps(found))
    return found


def rows_of(provider: str, releases: Releases, used: set[str]) -> dict[str, Row]:
    """Return the row of a provider, and those of its types."""
    names = {name for _, types in releases for name in types if provider in WHOLE or name in used}
    rows = {name: row_of([(release.rpartition(".")[0], types[name]) for release, types in releases if name in types])
            for name in names}
    return {provider: {"version": [releases[0][0], releases[-1][0]]}, **rows}


def with_table(source: str, rows: dict[str, Row]) -> str:
    """Return main.py with another table. The fields stand in the order in which main.py explains them."""
    order = re.findall(r"(?m)^#   (\w+)", source[source.index("# --- facts about types"):source.index("\nTypeRow = ")])
    start = source.index('\nTYPE_TABLE = r"""\n') + len('\nTYPE_TABLE = r"""\n')
    lines = shortened([line_of(name, row, order) for name, row in sorted(rows.items())])
    return source[:start] + "\n".join([*lines, ""]) + source[source.index('"""', start):]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("clones", type=Path, metavar="CLONES")
    parser.add_argument("--cache", type=Path, metavar="FOLDER", help="keep what was read there, to try corrections quickly")
    options = parser.parse_args()
    corrections = list(corrections_in((HERE / "corrections.txt").read_text()))
    listed = re.sub("#.*", "", (HERE / "used_types.txt").read_text()).split()
    used = {*listed, *(name for name, _ in corrections)}
    if options.cache:
        options.cache.mkdir(exist_ok=True)
    rows: dict[str, Row] = {}
    with ProcessPoolExecutor() as pool:
        read = partial(releases_of, clones=options.clones, used=used, cache=options.cache)
        for provider, releases in zip(OWNERS, pool.map(read, OWNERS)):
            rows.update(rows_of(provider, releases, used))
    for name, fields in corrections:
        is_type = "_" in name and "*" not in name and not name.startswith("data.")
        correct(rows.setdefault(name, {"unrated": []} if is_type else {}), fields)
    for name in sorted(set(listed) - rows.keys()):
        print(f"No release has {name}.", file=sys.stderr)
    MAIN.write_text(with_table(MAIN.read_text(), rows))


if __name__ == "__main__":
    main()
