"""Draws two stacks in which each object has a cell of a table, so that an edit of a cell is known to lose it."""
from itertools import product
from random import Random
from typing import NamedTuple

from choices import block
from respelling import Files

SITES, ROWS = ("east", "west"), ("dev", "prod")
# The objects "x" and "y" are in one block, "b" is in their file, "c" in the next file, and "d" in another module.
COLUMNS = ("x", "y", "b", "c", "d")
NOTE = "note"  # this column only updates something
STAGES = ("files", "declared", "default", "unknown", "workspace")
SHARINGS = ("copy", "link", "module", "unit")
HOLDERS = ("store", "store", "seeded", "remote", "unrated", "read")


class Cell(NamedTuple):
    site: str
    row: str
    column: str

    def value(self, age: int) -> str:
        return f'"{"-".join(self)}-{age}"'


CELLS = [Cell(*each) for each in product(SITES, ROWS, COLUMNS)]


def with_edit(files: Files, cell: Cell) -> Files:
    return {name: text.replace(cell.value(1), cell.value(2)) for name, text in files.items()}


def holder(kind: str, name: str, value: str, *lines: str) -> str:
    """Return blocks that lose something, or may, if a value changes."""
    note = f"input = local.row.{NOTE}"
    if kind == "remote":
        return block(f'module "{name}"', 'source = "acme/store/aws"', *lines, f"name = {value}")
    if kind == "unrated":
        return block(f'resource "acme_other" "{name}"', *lines, f"size = {value}")
    if kind == "read" and not lines:
        return block(f'output "{name}"', f"value = {value}")
    seed = ""
    if kind == "seeded":
        seed = block(f'resource "terraform_data" "{name}"', *lines, f"triggers_replace = {value}")
        value = f"terraform_data.{name}{'[each.key]' * bool(lines)}.id"
    return seed + block(f'resource "acme_store" "{name}"', *lines, f"triggers_replace = {value}", note)


def backend(key: str) -> str:
    return block("terraform", block('backend "s3"', 'bucket = "sites"', f'key = "{key}"'))


def table_of(site: str) -> str:
    def row_of(row: str) -> str:
        return ", ".join(f"{column} = {Cell(site, row, column).value(1)}" for column in (*COLUMNS, NOTE))
    return "{\n" + "".join(f"    {row} = {{ {row_of(row)} }}\n" for row in ROWS) + "  }"


def drawn_sites(chance: Random) -> tuple[Files, Files, str]:
    """Return the files and the links of the two stacks, and the words for how they are built."""
    stage, sharing = chance.choice(STAGES), chance.choice(SHARINGS)
    kinds = [chance.choice(HOLDERS) for _ in range(3)]
    kinds = ["store" if kind == "read" and sharing in ("module", "unit") else kind for kind in kinds]
    default = ['default = "dev"'] * (stage == "default")
    variable = block('variable "stage"', *default)
    chooser = "terraform.workspace" if stage == "workspace" else "var.stage"
    head = block('variable "cells"', "type = any") + variable * (stage != "workspace")
    head += block("locals", f"row = var.cells[{chooser}]")
    code = {"main.tf": head + holder(kinds[0], "a", "each.value", "for_each = { x = local.row.x, y = local.row.y }")
            + holder(kinds[1], "b", "local.row.b"),
            "more.tf": holder(kinds[2], "c", "local.row.c") + block(
                'module "d"', 'source = "../../parts/inner"', "name = local.row.d")}
    files = {"parts/inner/main.tf": block('variable "name"') + block('resource "acme_store" "d"', "triggers_replace = var.name")}
    links: Files = {}
    if sharing != "copy":
        files.update({f"parts/site/{name}": text for name, text in code.items()})
    for site in SITES:
        home = f"sites/{site}"
        if sharing == "unit":
            files[f"{home}/terragrunt.hcl"] = block("terraform", 'source = "../..//parts/site"') + (
                f"inputs = {{\n  cells = {table_of(site)}\n}}\n")
        elif sharing == "module":
            passed = ["stage = var.stage"] * (stage != "workspace")
            files[f"{home}/main.tf"] = backend(site) + variable * bool(passed) + block(
                'module "site"', 'source = "../../parts/site"', f"cells = {table_of(site)}", *passed)
        else:
            files.update({f"{home}/backend.tf": backend(site), f"{home}/terraform.tfvars": f"cells = {table_of(site)}\n"})
            if sharing == "copy":
                files.update({f"{home}/{name}": text for name, text in code.items()})
            else:
                links.update({f"{home}/{name}": f"../../parts/site/{name}" for name in code})
        if stage == "files":
            files.update({f"{home}/{row}.tfvars": f'stage = "{row}"\n' for row in ROWS})
        if read := [name for name, kind in zip("bc", kinds[1:]) if kind == "read"]:
            state = block('data "terraform_remote_state" "site"', 'backend = "s3"',
                          f'config = {{ bucket = "sites", key = "{site}" }}')
            files[f"readers/{site}/main.tf"] = backend(f"reader-{site}") + state + "".join(block(
                f'resource "acme_store" "{name}"', f"triggers_replace = data.terraform_remote_state.site.outputs.{name}")
                for name in read)
    if stage == "declared":
        files[".minigraph.hcl"] = "".join(block(f'environment "site-{row}"', 'stacks = ["sites/*"]',
                                                f'vars = {{ stage = "{row}" }}') for row in ROWS)
    return files, links, " ".join([stage, sharing, *kinds])
