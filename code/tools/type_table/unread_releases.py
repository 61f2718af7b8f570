"""Keep a type's rules out of the releases that have the type in a form which was not read."""
from provider_rules import Rules

Readings = dict[str, dict[str, Rules]]  # the rules of each type, by the commit or the release that has them


def in_doubt(rules: Rules) -> Rules:
    """Return the same arguments, of which any may replace the object."""
    return rules._replace(arguments={path: each._replace(rule="sometimes") if each.is_settable else each
                                     for path, each in rules.arguments.items()})


def with_doubts(readings: Readings, pages: dict[str, set[str]]) -> Readings:
    """Return some readings in which all is uncertain where a type was read in part, or has only a page.

    ``pages`` has the types that are documented in each release. The oldest release comes first.
    """
    found = {release: dict(types) for release, types in readings.items()}
    for name in {*types for types in readings.values()}:
        history = [types[name] for types in readings.values() if name in types]
        if not history[-1].is_whole:
            continue  # it gets no rules at all
        arguments = {path: each for rules in history for path, each in rules.arguments.items()}
        doubted = in_doubt(history[-1]._replace(arguments=arguments))
        for release, types in found.items():
            if not types[name].is_whole if name in types else name in pages[release]:
                types[name] = doubted
    return found
