#!/usr/bin/env python3
"""Write the table of types at the end of main.py, from the source of the providers and from corrections.txt.

CLONES is a folder with a clone of each provider that is to be read, with its tags. The rows of the other providers
stay as they are. Every release is read from the major one at which the provider's rows begin, patches and
pre-releases too. A new provider begins at its previous major release. That takes seconds for a small provider,
and a quarter of an hour for all.
The types of aws, azurerm and google that hold data are also read in the major releases of OLDER.

A type gets a row only if corrections.txt says what is lost with it, or harmless_types.txt that nothing is, because a row
without "data" lets the type be destroyed. The types that neither file has are printed, and so are those that have a page in
the provider's documents but were not found in its source.

Small providers get rules for every type. Of a large one, a type that used_types.txt lacks gets the row "NAME | unrated".
The older releases of aws come from a second clone, Pulumi's fork. google is read from both google and google-beta, and a
rule on which they differ becomes uncertain. A new provider needs its owner in OWNERS or OWNERS_WITHOUT_RULES.

A release is a tag, or a newer release branch. For a missing clone, the command that makes it is printed, and so is each
file that a clone lacks. Empty the folder of --cache after you change the reader.
"""
from __future__ import annotations

import argparse
import pickle
import re
import shlex
import subprocess
import sys
import textwrap
import time
from collections.abc import Container, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing
from itertools import groupby
from pathlib import Path
from typing import Optional

from go_source import Repository, Revision
from older_rules import Releases, major_of, with_older_rules
from provider_rules import Argument, Rules, rules_by_release
from rows import Row, correct, corrections_in, harmless_in, line_of, row_of, shortened

HERE = Path(__file__).parent
MAIN = HERE.parents[1] / "main.py"
OWNERS = {
    "aws": "lonegunmanb",
    "azurerm": "hashicorp", "google": "hashicorp", "cloudflare": "cloudflare", "datadog": "DataDog", "azuread": "hashicorp",
    "kubernetes": "hashicorp", "digitalocean": "digitalocean", "github": "integrations", "hcloud": "hetznercloud",
    "fastly": "fastly", "flux": "fluxcd", "helm": "hashicorp", "postgresql": "cyrilgdn", "auth0": "auth0", "keycloak": "keycloak",
    "pagerduty": "PagerDuty", "snowflake": "snowflakedb", "tfe": "hashicorp", "vault": "hashicorp",
    "azapi": "Azure", "buildkite": "buildkite", "doppler": "DopplerHQ", "mongodbatlas": "mongodb", "okta": "okta", "ovh": "ovh",
    "scaleway": "scaleway", "sentry": "jianyuan", "vercel": "vercel", "oci": "oracle", "talos": "siderolabs", "vsphere": "vmware",
    # Two providers have each of these names. Their versions do not overlap, so they are read as one, the lower first.
    "cloudfoundry": "cloudfoundry-community cloudfoundry", "proxmox": "bpg Telmate"}
# Of these providers only the names of the types are read.
OWNERS_WITHOUT_RULES = {"docker": ["kreuzwerker"], "ec": ["elastic"], "elasticstack": ["elastic"], "grafana": ["grafana"],
                        "kubectl": ["gavinbunney", "alekc"], "linode": ["linode"], "nomad": ["hashicorp"],
                        "render": ["render-oss"], "authentik": ["goauthentik"], "libvirt": ["dmacvicar"],
                        "onepassword": ["1Password"], "truenas": ["deevus", "dariusbakunas", "PjSalty"],
                        "gitlab": ["gitlabhq"]}  # since 3.19, its copy on GitHub has only the docs
PROVIDERS = [*OWNERS, *OWNERS_WITHOUT_RULES]
SUFFIXES = {"aws": "-index",  # a third party's copy of the source, by release; the original is too large to clone
            "google": "-beta"}  # it has the same types, with more arguments
TWINS = ("google",)  # the clone without that suffix is read too, as a rule can differ between the two
WHOLE = ("azuread", "cloudflare", "digitalocean", "fastly", "flux", "github", "hcloud", "helm", "kubernetes",
         "postgresql")
SECOND_OWNERS = {"Telmate": 2, "cloudfoundry": 1}  # where each takes over from the first owner, which no row tells
# The earlier major releases that teams still lock, and whose clone has them. The fork of aws has
# the original's tags of version 4, and is much smaller.
OLDER = {"aws": ("pulumi", (4,)), "azurerm": ("hashicorp", (3,)), "google": ("hashicorp", (4, 5))}
TAG = re.compile(r"v\d+\.\d+\.\d+(-[0-9A-Za-z.]+)?")
DOCS = ("docs/resources/", "website/docs/r/")  # a page for each type
# A correction with only these needs no rules.
LOSS_FIELDS = ("data", "spared", "kinds", "drifts", "blank", "guarded", "boots", "detaches",
               "filled", "snapshot", "protected", "overwrites", "machine")
Readings = dict[str, dict[str, Rules]]  # the rules of each type, by the commit that has them


def release_order(tag: str) -> tuple[list[int], bool, list[str]]:
    """Return a key that sorts v1.2.0-rc9 before v1.2.0-rc10, and that before v1.2.0."""
    numbers, _, suffix = tag.removeprefix("v").partition("-")
    words = [each.zfill(20) if each.isdigit() else each
             for each in re.findall(r"\d+|[^\d.]+", suffix)]
    return [*map(int, numbers.split("."))], not suffix, words


def chosen_tags(tags: list[str], oldest: Optional[int] = None) -> list[str]:
    """Return the tags from one major release on, the oldest first. By default that is the last finished but one."""
    major_of = {tag: release_order(tag)[0][0] for tag in tags if TAG.fullmatch(tag)}
    if oldest is None:
        newest = max((major for tag, major in major_of.items() if "-" not in tag), default=0)
        oldest = max(newest - 1, min(newest, 1))
    return sorted((tag for tag, major in major_of.items() if major >= oldest), key=release_order)


def first_major(provider: str, owner: str) -> Optional[int]:
    """Return the major release at which the present rows of a provider begin. Teams still lock that one."""
    row = re.search(rf"(?m)^{provider} \| version (\d+)", MAIN.read_text(encoding="utf-8"))
    return SECOND_OWNERS.get(owner, int(row[1]) if row else None)


def bound_of(release: str) -> str:
    """Return a release as a span has it: 4.10 for 4.10.0, but all of 2.9.8 or 3.0.0~rc.0."""
    return release if "~" in release else release.removesuffix(".0")


def owners_of(provider: str) -> list[str]:
    """Return who has a provider of this name on GitHub."""
    return OWNERS_WITHOUT_RULES.get(provider) or OWNERS[provider].split()


def clone_of(provider: str, owner: str, clones: Path, is_twin: bool = False) -> Path:
    """Return where a provider's clone is, or stop with the command that makes it."""
    suffix = SUFFIXES.get(provider, "") if owner in owners_of(provider) and not is_twin else ""
    name = f"terraform-provider-{provider}{suffix}"
    usual = clones / (name if len(owners_of(provider)) == 1 else f"{owner}+{name}")
    for place in (clones / f"{owner}+{name}" / "repo", clones / f"{owner}+{name}", usual):
        if (place / ".git").exists() or (place / "HEAD").exists():
            return place
    sys.exit(f"There is no clone of {provider} in {clones}. This makes one:\n"
             f"    git clone --bare https://github.com/{owner}/{name} {shlex.quote(str(usual))}")


def revisions_of(repository: Repository, oldest: Optional[int]) -> dict[str, str]:
    """Map each release that is read, such as v1.2.0, to its revision, or stop if there is none.

    A release that is newer than all tags is read from its branch, such as release-8.0.0.
    """
    revisions = {tag: tag for tag in repository.git("tag").split()}
    tagged = chosen_tags([*revisions])
    if not tagged:
        sys.exit(f"The clone {repository.command[-1]} has no tag such as v1.2.0. Run git fetch --tags there.")
    for branch in repository.git("for-each-ref", "--format=%(refname)", "refs/heads", "refs/remotes").split():
        found = re.search(r"/release-(\d+\.\d+\.\d+)\Z", branch)
        if found and release_order(found[1]) > release_order(tagged[-1]):
            revisions[f"v{found[1]}"] = branch
    return {release: revisions[release] for release in chosen_tags([*revisions], oldest)}


def older_revisions(repository: Repository, majors: tuple[int, ...]) -> dict[str, str]:
    """Map each finished release of some major ones to its tag, or stop if a first one lacks."""
    tags = [tag for tag in repository.git("tag").split()
            if TAG.fullmatch(tag) and "-" not in tag and major_of(tag[1:]) in majors]
    for first in sorted({f"v{major}.0.0" for major in majors}.difference(tags)):
        sys.exit(f"The clone {repository.command[-1]} lacks {first}. Run git fetch --tags there.")
    return {tag: tag for tag in sorted(tags, key=release_order)}


def with_progress(releases: list[str], doing: str) -> Iterator[str]:
    """Yield some releases, and say every few seconds how far the work on them is."""
    told = time.monotonic()
    for number, release in enumerate(releases, 1):
        if time.monotonic() - told >= 5:
            print(f"{doing}, release {number} of {len(releases)}", file=sys.stderr, flush=True)
            told = time.monotonic()
        yield release


def documented_types(provider: str, owner: str, clone: Path) -> set[str]:
    """Return the types that have a page in some release. A few pages are misnamed, so a title or an example must agree."""
    found: set[str] = set()
    with closing(Repository(clone)) as repository:
        tags = [*revisions_of(repository, first_major(provider, owner)).values()]
        for tag in with_progress(tags, f"{provider}: reading the documents"):
            pages = repository.git("ls-tree", "--name-only", tag, *DOCS).splitlines()
            names = {f"{provider}_{Path(page).name.partition('.')[0].removeprefix(f'{provider}_')}" for page in pages}
            if names - found:
                search = ["grep", "-ohE", f'(resource "|^# |page_title: "){provider}_[a-z0-9_]+', tag, "--", *DOCS]
                text = subprocess.run([*repository.command, *search], capture_output=True, text=True, check=False).stdout
                found |= names.intersection(re.findall(r"\w+", text))
    return found


def read_missing(provider: str, repository: Repository, commits: list[str], used: set[str],
                 readings: Readings) -> int:
    """Add the commits and the used types that some readings lack. Return how many were read."""
    new = [commit for commit in commits if commit not in readings]
    lacking = {name for commit in commits for name, rules in readings.get(commit, {}).items()
               if not rules.is_read and (provider in WHOLE or name in used)}
    partial = [commit for commit in commits if lacking & readings.get(commit, {}).keys()]
    for unread, is_wanted in ((new, lambda name: provider in WHOLE or name in used),
                              (partial, lambda name: name in lacking)):
        revisions = (Revision(repository, commit) for commit in with_progress(unread, f"{provider}: reading the source"))
        for commit, types in zip(unread, rules_by_release(revisions, provider, is_wanted)):
            wanted = {name: rules for name, rules in types.items() if is_wanted(name)}
            readings.setdefault(commit, types).update(wanted)
    return len(new) + len(partial)


def releases_of(provider: str, owner: str, clone: Path, used: set[str], cache: Optional[Path],
                twin: Optional[Path], majors: tuple[int, ...] = ()) -> Releases:
    """Return the rules in each release of one owner's provider. A "~" stands for its "-".

    With ``majors``, those are read in the place of the latest ones. With a ``twin``, a rule is only
    as sure as that clone has it too.
    """
    saved = cache and cache / f"{owner}+{provider}.readings"
    readings: Readings = pickle.loads(saved.read_bytes()) if saved and saved.exists() else {}
    sys.setrecursionlimit(5000)
    with closing(Repository(clone)) as repository:
        chosen = (older_revisions(repository, majors) if majors
                  else revisions_of(repository, first_major(provider, owner)))
        commits = repository.git("rev-parse", *(f"{each}^0" for each in chosen.values())).split()
        count = read_missing(provider, repository, commits, used, readings)
    print(f"{provider}: {len(readings[commits[-1]])} types in {[*chosen][-1]}, read {count} of"
          f" {len(commits)} releases", file=sys.stderr)
    for path in sorted(repository.lacking):
        print(f"{provider}: the clone lacks {path} in some release, so what it declares was not read", file=sys.stderr)
    found = {tag: readings[commit] for tag, commit in zip(chosen, commits)}
    if twin:
        with closing(Repository(twin)) as repository:
            tags = sorted(found.keys() & set(repository.git("tag").split()), key=release_order)
            commits = repository.git("rev-parse", *(f"{each}^0" for each in tags)).split()
            count += read_missing(provider, repository, commits, used, readings)
        found.update((tag, agreed_rules(found[tag], readings[commit])) for tag, commit in zip(tags, commits))
    if saved and count:
        saved.write_bytes(pickle.dumps(readings))
    return [(tag[1:].replace("-", "~"), types) for tag, types in found.items()]


def agreed_rules(types: dict[str, Rules], twin: dict[str, Rules]) -> dict[str, Rules]:
    """Return the rules of one release, with a doubt wherever its twin has another rule or default."""
    def agreed(own: Argument, other: Optional[Argument]) -> Argument:
        if not (other and own.is_settable and other.is_settable):
            return own
        if own.rule != other.rule:
            own = own._replace(rule="sometimes")
        if (own.is_computed, own.default) != (other.is_computed, other.default):
            own = own._replace(is_computed=False, default="?")
        return own
    return {name: rules._replace(arguments={path: agreed(each, twin.get(name, rules).arguments.get(path))
                                            for path, each in rules.arguments.items()})
            for name, rules in types.items()}


def provider_of(name: str) -> str:
    """Return the provider that the row of this name belongs to."""
    return name.removeprefix("data.").partition("_")[0]


def rows_of(provider: str, releases: Releases, used: set[str], labelled: Container[str]) -> dict[str, Row]:
    """Return the row of a provider, and those of its labelled types."""
    names = {name for _, types in releases for name in types if name in labelled and (provider in WHOLE or name in used)}
    # A pre-release is a draft once a finished release follows it. Until then, teams may live on it.
    finished = max((at for at, each in enumerate(releases) if "~" not in each[0]), default=0)
    drafts = {release for release, _ in releases[:finished] if "~" in release}
    rows = {name: row_of([(bound_of(release), types[name])
                          for release, types in releases if name in types], drafts)
            for name in names}
    return {provider: {"version": [releases[0][0], releases[-1][0]]}, **rows}


def older_rows(provider: str, clone: Path, rows: dict[str, Row],
               cache: Optional[Path], twin: Optional[Path]) -> dict[str, Row]:
    """Return some rows of a provider with the rules of its major releases in OLDER."""
    owner, majors = OLDER[provider]
    releases = [(bound_of(release), types)
                for release, types in releases_of(provider, owner, clone, {*rows}, cache, twin, majors)]
    return {name: with_older_rules(name, row, releases) for name, row in rows.items()}


def report(title: str, names: set[str]) -> None:
    """Print some types under a title, if there are any."""
    if names:
        print(title, textwrap.indent(textwrap.fill(" ".join(sorted(names)), 120), "    "), sep="\n", file=sys.stderr)


def with_table(source: str, rows: dict[str, Row], unread: Container[str] = ()) -> str:
    """Return main.py with another table, in which the rows of the unread providers stay.

    The fields stand in the order in which main.py explains them.
    """
    order = re.findall(r"(?m)^#   (\w+)", source[source.index("# --- facts about types"):source.index("\nTypeRow = ")])
    start = source.index('\nTYPE_TABLE = r"""\n') + len('\nTYPE_TABLE = r"""\n')
    end = source.index('"""', start)
    lines = [line for line in source[start:end].splitlines() if provider_of(line.partition(" ")[0]) in unread]
    new_rows = sorted(name for name in rows if provider_of(name) not in unread)
    for _, names in groupby(new_rows, provider_of):  # no row may be "like" one of another provider
        lines += shortened([line_of(name, rows[name], order) for name in names])
    lines.sort(key=lambda line: line.partition(" ")[0])
    return source[:start] + "\n".join([*lines, ""]) + source[end:]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("clones", type=Path, metavar="CLONES")
    parser.add_argument("providers", nargs="*", metavar="PROVIDER", help=f"any of {', '.join(PROVIDERS)} (default: all)")
    parser.add_argument("--cache", type=Path, metavar="FOLDER", help="keep what was read there, to try corrections quickly")
    options = parser.parse_args()
    providers = options.providers or PROVIDERS
    if strangers := sorted(set(providers) - set(PROVIDERS)):
        parser.error(f"{strangers[0]} is not among the providers that are read; add it to OWNERS")
    clones = {provider: [clone_of(provider, owner, options.clones) for owner in owners_of(provider)] for provider in providers}
    older_clones = {provider: clone_of(provider, OLDER[provider][0], options.clones)
                    for provider in providers if provider in OLDER}
    twins = {provider: clone_of(provider, OWNERS[provider], options.clones, is_twin=True)
             for provider in providers if provider in TWINS}
    unread = OWNERS.keys() - providers
    corrections = list(corrections_in((HERE / "corrections.txt").read_text()))
    listed = re.sub("#.*", "", (HERE / "used_types.txt").read_text()).split()
    used = {*listed, *(name for name, fields in corrections if any(field[0] not in LOSS_FIELDS for field in fields))}
    harmless = harmless_in((HERE / "harmless_types.txt").read_text())
    holders = {name for name, fields in corrections if any(field[0] == "data" for field in fields)}
    if both := sorted(harmless & holders):
        sys.exit(f"{both[0]} is in harmless_types.txt, but corrections.txt gives it data. Take it out of one of them.")
    if options.cache:
        options.cache.mkdir(exist_ok=True)
    rows: dict[str, Row] = {}
    types = {provider: {name for owner, clone in zip(owners_of(provider), clones[provider])
                        for name in documented_types(provider, owner, clone)}
             for provider in providers}
    labelled = harmless | holders
    with ProcessPoolExecutor() as pool:
        jobs = {provider: [pool.submit(releases_of, provider, owner, clone, used, options.cache, twins.get(provider))
                           for owner, clone in zip(owners_of(provider), clones[provider])]
                for provider in providers if provider in OWNERS}
        for provider, parts in jobs.items():
            releases = [each for part in parts for each in part.result()]
            rows.update(rows_of(provider, releases, used, labelled))
            in_source = {name for _, found in releases for name in found}
            report(f"{provider}: these types have a page, but were not found in the source:", types[provider] - in_source)
            types[provider] |= in_source
    for provider, clone in older_clones.items():
        stateful = {name: rows[name] for name in holders & types[provider] if name in rows}
        rows.update(older_rows(provider, clone, stateful, options.cache, twins.get(provider)))
    for name, fields in corrections:
        is_type = "_" in name and "*" not in name and not name.startswith("data.")
        if name in labelled or name not in types.get(provider_of(name), ()):
            correct(rows.setdefault(name, {"unrated": []} if is_type else {}), fields)
    for name in sorted(set(listed) - rows.keys()):
        if name not in types.get(provider_of(name), [name]):
            print(f"No release has {name}.", file=sys.stderr)
    for name in harmless:
        rows.setdefault(name, {"unrated": []})
    for provider in providers:
        report(f"{provider}: these types get no row. They are not in harmless_types.txt, and corrections.txt gives them no data:",
               types[provider] - labelled)
    MAIN.write_text(with_table(MAIN.read_text(), rows, unread))


if __name__ == "__main__":
    main()
