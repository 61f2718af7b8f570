"""Cut a scenario down to the least that still shows a difference."""
import copy
import re
import time
from typing import Any
from collections.abc import Callable, Iterator

from scenarios import Config, Move


def shrink(scenario: list[Move], differs: Callable[[list[Move]], bool], seconds: float = 120) -> list[Move]:
    """Return a smaller scenario that still differs, for as long as there is time."""
    end = time.monotonic() + seconds
    start = 0  # The candidates before this one have failed, so they are tried last.
    while True:
        candidates = list(enumerate(smaller_ones(scenario)))
        for number, candidate in candidates[start:] + candidates[:start]:
            if time.monotonic() > end:
                return scenario
            if differs(candidate):
                scenario, start = candidate, number
                break
        else:
            return scenario


def smaller_ones(scenario: list[Move]) -> Iterator[list[Move]]:
    """Yield scenarios with one thing less: a move, a node, an argument, a part of a value."""
    for at in range(len(scenario) - 1, -1, -1):
        if len(scenario) > 1:
            yield scenario[:at] + scenario[at + 1 :]
    yield from with_less_text(scenario)
    for kind in ("resource", "locals", "output"):
        for name in sorted({*section(move.config, kind) for move in scenario}):
            yield [move._replace(config=without(move.config, kind, name)) for move in scenario]
    for at, move in enumerate(scenario):
        for arg in move.args:
            rest = tuple(other for other in move.args if other != arg)
            yield scenario[:at] + [move._replace(args=rest)] + scenario[at + 1 :]
        for config in simpler(move.config):
            yield scenario[:at] + [move._replace(config=config)] + scenario[at + 1 :]


def with_less_text(scenario: list[Move]) -> Iterator[list[Move]]:
    """Yield scenarios whose native files lack a block or an argument, or have a plain string for a value."""
    texts = [text for move in scenario for name, text in move.files.items() if name.endswith(".tf")]
    heads = [*reversed(re.findall(r'(?m)^\w+ (?:".*|\{\n.* =.*)', text)) for text in texts]
    lines = [*re.findall(r"(?m)^( +\w+ = )(.*)", text) for text in texts]
    edits = [(rf"(?ms)^{re.escape(head)}$.*?^\}}\n+", "") for head in heads]
    for start, value in lines:
        line = rf"(?m)^{re.escape(start + value)}\n"
        edits.append((line, ""))
        if value != '"a"':
            edits.append((line, f'{start}"a"\n'))
    for pattern, new in dict.fromkeys(edits):
        yield [move._replace(files={name: re.sub(pattern, new, text) for name, text in move.files.items()})
               for move in scenario]


def section(config: Config, kind: str) -> dict[str, Any]:
    """Return the resources, locals or outputs of a configuration by name."""
    found: dict[str, Any] = config.get(kind, {})
    return found.get("terraform_data", {}) if kind == "resource" else found


def without(config: Config, kind: str, name: str) -> Config:
    """Return a configuration without a resource, local or output; what referred to it says "gone"."""
    config = copy.deepcopy(config)
    section(config, kind).pop(name, None)
    node = {"resource": f"terraform_data.{name}", "locals": f"local.{name}"}.get(kind)
    return forgetting(config, node) if node else config


def forgetting(value: Any, node: str) -> Any:
    """Return a value in which nothing refers to the node."""
    if isinstance(value, dict):
        return {forgetting(key, node): forgetting(item, node) for key, item in value.items()}
    if isinstance(value, list):
        return [
            forgetting(item, node)
            for item in value
            if not (isinstance(item, str) and re.match(rf"{re.escape(node)}(\.|$)", item))
        ]
    if isinstance(value, str):
        return re.sub(rf"\$\{{ ?{re.escape(node)}(?![\w-])[^}}]*\}}", "gone", value)
    return value


def simpler(config: Config) -> Iterator[Config]:
    """Yield configurations with one argument less, or with a plain string for a value."""
    for name, body in section(config, "resource").items():
        for key in body:
            smaller = copy.deepcopy(config)
            del section(smaller, "resource")[name][key]
            yield smaller
            if isinstance(body[key], (dict, list)) and key != "lifecycle":
                for part in body[key].values() if isinstance(body[key], dict) else body[key]:
                    if key != "depends_on":
                        smaller = copy.deepcopy(config)
                        section(smaller, "resource")[name][key] = part
                        yield smaller
