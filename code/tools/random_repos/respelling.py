"""Spells the modules of a drawn revision in other ways that do the same.

A draw writes each block from the first column, with one argument on a line, so text is enough to
find those. What is inside an expression is found in its syntax tree.
"""
import os
import re
from collections.abc import Callable, Iterator

import workshop  # noqa: F401
import main

Files = dict[str, str]
BLOCK = re.compile(r'(?ms)^(\w+)( [^\n]*?)?(\{\}$|\{$.*?^\}$)\n?')
ARGUMENT = re.compile(r"(?m)^(  (\w+) *= )(.+)$")
WITH_VALUES = ("resource", "data", "locals", "output", "module")
NOT_VALUES = ("source", "version", "depends_on", "provider", "providers", "sensitive")
NOT_PLAIN = (".tofu", ".tf.json", "override.tf")
STAYS_IN_ROOT = ("variable", "terraform", "provider")


def rewritten(code: str, change: Callable[[main.Expression, main.Expression | None, str], str]) -> str:
    """Return an expression in which each node is what ``change`` makes of it, its parent and its text."""
    def text_of(node: main.Expression, parent: main.Expression | None) -> str:
        pieces = []
        at = node.start
        for part in sorted(node.parts, key=lambda each: each.start):
            # The parser makes up some parts, and reads a template inside a template from a text of its own.
            if part.source is node.source and at <= part.start < part.end <= node.end:
                pieces += [node.source[at:part.start], text_of(part, node)]
                at = part.end
        return change(node, parent, "".join([*pieces, node.source[at:node.end]]))
    tree = main.tree_of("${[" + code + "]}")
    return text_of(tree, None)[1:-1] if tree.kind == "tuple" else code


def with_arguments(files: Files, change: Callable[[str, re.Match[str], re.Match[str]], str]) -> Files:
    """Return files in which each value of an argument is what ``change`` makes of its file, block and line."""
    def in_block(name: str, block: re.Match[str]) -> str:
        if block[1] not in WITH_VALUES:
            return block[0]
        return ARGUMENT.sub(lambda line: line[0] if line[2] in NOT_VALUES else line[1] + change(name, block, line), block[0])
    return {name: BLOCK.sub(lambda block, name=name: in_block(name, block), text) if name.endswith(".tf") else text
            for name, text in files.items()}


def through_functions(files: Files) -> Files:
    """Pass each variable, each local and each key through a function that changes nothing."""
    def change(node: main.Expression, parent: main.Expression | None, text: str) -> str:
        if node.kind != "reference":
            return text
        is_key = parent is not None and parent.kind == "index" and parent.parts[1] is node
        if is_key and node.value.root in ("var", "terraform"):
            return f"lower({text})"  # all drawn words are in lower case
        return f"one([{text}])" if node.value.root in ("var", "local") else text
    return with_arguments(files, lambda name, block, line: rewritten(line[3], change))


def through_locals(files: Files) -> Files:
    """Give each argument of a resource or a call a local of its own, if it is the same for all instances."""
    added: Files = dict.fromkeys(files, "")

    def change(name: str, block: re.Match[str], line: re.Match[str]) -> str:
        roots = {node.value.root for node in main.nodes_in(main.tree_of("${" + line[3] + "}")) if node.kind == "reference"}
        if block[1] in ("locals", "output") or roots & {"each", "count", "self"} or name.endswith("override.tf"):
            return line[3]
        local = re.sub(r"\W+", "_", f"via{block[2]}{line[2]}")
        added[name] += f"\nlocals {{\n  {local} = {line[3]}\n}}\n"
        return f"local.{local}"
    return {name: text + added[name] for name, text in with_arguments(files, change).items()}


def plain_directories(files: Files, links: Files) -> Iterator[str]:
    """Yield the directories of stacks whose blocks all stand in files of their own."""
    for place in sorted({os.path.dirname(name) for name in files if name.endswith(".tf") and name.startswith("stacks/")}):
        has_links = any(name.startswith(f"{place}/") for name in links)
        if not has_links and not any(os.path.dirname(name) == place and name.endswith(NOT_PLAIN) for name in files):
            yield place


def into_a_module(files: Files, places: set[str]) -> Files:
    """Move all blocks of some directories into a module, except for their variables and settings."""
    found = dict(files)
    for place in places:
        own = {name: text for name, text in files.items() if name.endswith(".tf") and os.path.dirname(name) == place}
        blocks = [*BLOCK.finditer(text.replace("path.module", "path.root")) for text in own.values()]
        variables, outputs = ([each[2].strip(' "') for each in blocks if each[1] == kind] for kind in ("variable", "output"))
        inner = "".join(each[0] + "\n" for each in blocks if each[1] not in STAYS_IN_ROOT)
        for name, text in own.items():
            found[name] = BLOCK.sub(lambda each: each[0] * (each[1] in STAYS_IN_ROOT), text) + "\n"
        found[f"{place}/inner/main.tf"] = inner.replace('source = ".', 'source = "../.') + "".join(
            f'variable "{name}" {{}}\n' for name in variables)
        passed = "".join(f"  {name} = var.{name}\n" for name in variables)
        found[f"{place}/call.tf"] = f'module "inner" {{\n  source = "./inner"\n{passed}}}\n' + "".join(
            f'output "{name}" {{\n  value = module.inner.{name}\n}}\n' for name in outputs)
    return found
