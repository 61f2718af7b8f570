"""A blocked change stays blocked beside an unrelated change, whichever folder sorts first."""
from __future__ import annotations

import functools
import re
from collections.abc import Iterator
from random import Random

from asking import CHECK, ask, below, is_movable

from baselines import FOLDER, Case, case_paths, parse_case, repository_of

USUAL_PROVIDERS = {"aws", "terraform"}  # nearly every pair has one of these in common
NAMES = re.compile(r'\b(?:key|prefix)\s*=\s*"?([^\s"]+)|(?:TF_VAR_|-var\W+)(\w+)')


def providers_of(case: Case) -> set[str]:
    return {name for text in case.files.values() for name in re.findall(r'resource "([a-z0-9]+)_', text)}


@functools.lru_cache(maxsize=None)
def passing_cases() -> dict[str, tuple[Case, set[str]]]:
    """Return the baselines that can be a neighbour, each with its providers."""
    cases = {str(path.relative_to(FOLDER)): parse_case(path.read_text(encoding="utf-8")) for path in case_paths()}
    return {name: (case, providers_of(case)) for name, case in cases.items()
            if case.expected["verdict"] == ["pass"] and is_movable(case)}


def drawn_neighbours(case: Case, draw: Random) -> list[str]:
    """Return any baseline, and one with a provider in common. A rare provider is preferred."""
    own = providers_of(case)
    akin = [[name for name, (_, providers) in passing_cases().items() if providers & wanted]
            for wanted in (own - USUAL_PROVIDERS, own)]
    every = [*passing_cases()]
    return [draw.choice(every), draw.choice(akin[0] or akin[1] or every)]


def shared_names(case: Case) -> set[str]:
    """Return the names by which a change reaches beyond its folder: states, and variables of a pipeline."""
    return {state or variable for text in case.files.values() for state, variable in NAMES.findall(text)}


def is_library(case: Case) -> bool:
    """Return whether a case has only modules. A new one is then checked because no root module is there."""
    return all(name.startswith("modules/") for name in case.files)


def broken(case: Case, draw: Random) -> Iterator[str]:
    """Put the case into the folder mm, and a drawn neighbour before it and after it."""
    def is_blocked(others: dict[str, str]) -> bool:
        with repository_of(case._replace(files=below("mm", case) | others)):
            return ask(*CHECK).is_blocked

    if case.expected["verdict"] == ["pass"] or not is_movable(case) or is_library(case):
        return
    any_one, akin = drawn_neighbours(case, draw)
    for name, folder in ((any_one, draw.choice(["aa", "zz"])), (akin, "aa"), (akin, "zz")):
        other, _ = passing_cases()[name]
        if shared_names(case).isdisjoint(shared_names(other)) and not is_blocked(below(folder, other)):
            yield f"it passes beside {name} in {folder}"
