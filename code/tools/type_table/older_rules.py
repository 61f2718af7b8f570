"""Add to a row what held in the major releases before those that it was written from.

The row says the same of its own releases afterwards. It gains only what bears on a replacement.
"""
from collections.abc import Container, Iterator

from provider_rules import Rules
from rows import BY_RELEASE, Row, paths_down_to, row_of

RULES = ("always", "sometimes", "counted")
Releases = list[tuple[str, dict[str, Rules]]]
Bounded = tuple[str, str, str]  # a fact, its first release, and the first one without it


def major_of(release: str) -> int:
    """Return 4 for 4.67."""
    return int(release.partition(".")[0])


def understood(name: str, releases: Releases) -> list[tuple[str, Rules]]:
    """Return a type's rules in the major releases after the last in which one may have escaped."""
    found: list[tuple[str, Rules]] = []
    unclear = -1
    for release, types in releases:
        if name in types and types[name].is_whole:
            found.append((release, types[name]))
        elif name in types or found:  # a type does not go and come back, so the reader missed it
            unclear = major_of(release)
    return [each for each in found if major_of(each[0]) > unclear]


def bounded(word: str) -> Bounded:
    """Split "size@4.2-" into ("size", "4.2", "")."""
    fact, _, span = word.partition("@")
    start, _, end = span.partition("-")
    return fact, start, end


def path_in(word: str) -> str:
    """Return "size" for "size=8@4.2-"."""
    return bounded(word)[0].partition("=")[0]


def opened(words: list[str], blocks: set[str], paths: set[str]) -> Iterator[str]:
    """Yield some rules, but for each of these blocks the same rule for the paths in it."""
    for word in words:
        path = path_in(word)
        inner = [each + word[len(path):] for each in paths
                 if path in blocks and each.rpartition(".")[0] == path]
        yield from opened(inner, blocks, paths) if inner else [word]


def joined(older: list[str], newer: list[str], border: str) -> list[str]:
    """Return the words of one field, from those that hold before a release and from it on."""
    then = [*map(bounded, older)]
    spans = [(fact, start, end) for fact, start, end in then if end]
    lasting = {fact: start for fact, start, end in then if not end}
    spans += [(fact, start or lasting.pop(fact, border), end)
              for fact, start, end in map(bounded, newer)]
    spans += [(fact, start, border) for fact, start in lasting.items()]
    return [f"{fact}@{start}-{end}" if start or end else fact for fact, start, end in spans]


def removed_arguments(older: list[str], newer: list[str], border: str) -> list[str]:
    """Return the words for the arguments that only the releases before a border have."""
    known = {block: names.split(",")
             for block, _, names in (each.rpartition("=") for each in newer)}
    words = []
    for block, _, names in (each.rpartition("=") for each in older):
        if removed := [name for name in names.split(",") if name not in known.get(block, ())]:
            words.append(f"{block}={','.join(removed)}@-{border}".lstrip("="))
    return words


def with_older_rules(name: str, row: Row, releases: Releases) -> Row:
    """Return a row that also serves some whole major releases, as far as they are understood."""
    history = understood(name, releases)
    if not history or "unrated" in row:
        return row
    border = f"{major_of(releases[-1][0]) + 1}.0"
    older = row_of(history)
    paths = {*rules.arguments for _, rules in history}
    settable = {path for _, rules in history for path, each in rules.arguments.items()
                if each.is_settable}
    for field in ("always", "sometimes"):  # a rule that stayed needs the same path on both sides
        blocks = {*paths_down_to(path_in(word))[:-1] for word in row.get(field, ())}
        older[field] = [*opened(older.get(field, []), blocks, settable)]
    ruled = {path_in(word) for each in (older, row) for field in RULES
             for word in each.get(field, ())}
    around = {*paths_down_to(path) for path in ruled}

    def matters(word: str) -> bool:
        path = path_in(word)
        return path in paths and (path in around or not ruled.isdisjoint(paths_down_to(path)))

    found = {**row, "since": [f"{major_of(history[0][0])}.0.0"]}
    for field in {*RULES, *BY_RELEASE}:
        then, now = ([*filter(matters, each.get(field, ()))] for each in (older, row))
        others = [word for word in row.get(field, ()) if not matters(word)]
        if words := joined(then, now, border) + others:
            found[field] = words
    removed = removed_arguments(older["arguments"], row["arguments"], border)
    return {**found, "arguments": row["arguments"] + removed}


def rows_of_removed_types(known: Container[str], releases: Releases) -> dict[str, Row]:
    """Return a row for each type that the last of some releases has, but that is not known after it."""
    histories = {name: understood(name, releases) for name in releases[-1][1] if name not in known}
    return {name: {**row_of(history), "since": [f"{major_of(history[0][0])}.0.0"]}
            for name, history in histories.items() if history}
