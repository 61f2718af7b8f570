"""Times the engine on instances in repeated and nested modules.

Each service has ten instances, five of them in a nested module. Each front reads one of the backs.
"""
import argparse
import functools
import json
import tempfile
from pathlib import Path

from benchmarks.measuring import GROWTH, Cost, measure, medians, minigraph_command, real_tool, terraform_command
from benchmarks.tables import HEADER, print_table, row

MODULES_SPEEDUP = 5.0  # plan and apply of 1,000 instances in modules, times tofu
MODULE_COMMANDS = ("plan", "apply", "plan again", "destroy")
MODULE_FILES = {
    "main.tf": """variable "names" { type = set(string) }
module "back" {
  source   = "./service"
  for_each = var.names
  name     = each.key
}
module "front" {
  source   = "./service"
  for_each = var.names
  name     = module.back[each.key].id
}
output "ids" { value = { for name, service in module.front : name => service.id } }
""",
    "service/main.tf": """variable "name" { type = string }
resource "terraform_data" "disk" {
  count = 5
  input = "${upper(var.name)}-${count.index}"
}
module "hosts" {
  source = "./hosts"
  disks  = terraform_data.disk[*].id
}
output "id" { value = module.hosts.ids[0] }
""",
    "service/hosts/main.tf": """variable "disks" { type = list(string) }
resource "terraform_data" "host" {
  count = length(var.disks)
  input = { disk = var.disks[count.index] }
}
output "ids" { value = terraform_data.host[*].id }
"""}
# Each instance of this module gets the whole map, which has an entry for each of them.
LARGE_MAP_FILES = {
    "main.tf": """variable "names" { type = set(string) }
locals { table = { for name in var.names : name => { size = length(name) } } }
module "site" {
  source   = "./site"
  for_each = var.names
  name     = each.key
  table    = local.table
}
""",
    "site/main.tf": """variable "name" { type = string }
variable "table" { type = map(object({ size = string, tier = optional(string, "small") })) }
resource "terraform_data" "host" { input = var.table[var.name] }
"""}
# The files of each stack, and how many instances it makes for one name.
MODULE_STACKS = {"in modules": (MODULE_FILES, 20), "of a module with a large map": (LARGE_MAP_FILES, 1)}


def run_modules(stack: str, size: int, tool: str | None = None) -> dict[str, Cost]:
    """Return what one run of the commands takes on so many instances, with minigraph or with a real tool."""
    line = functools.partial(terraform_command, tool) if tool else minigraph_command
    files, for_one_name = MODULE_STACKS[stack]
    names = json.dumps({"names": [f"s{number}" for number in range(size // for_one_name)]})
    with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
        directory = Path(name)
        for path, text in {**files, "terraform.tfvars.json": names}.items():
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_text(text)
        if tool:
            measure(line(directory, "init"), directory)
        return {command: measure(line(directory, command), directory) for command in MODULE_COMMANDS}


def bench_modules(options: argparse.Namespace) -> list[str]:
    """Print the time and the memory of the engine for instances in repeated and nested modules."""
    return [*bench_module_stack(stack, options) for stack in MODULE_STACKS]


def bench_module_stack(stack: str, options: argparse.Namespace) -> list[str]:
    """Print the tables for one of MODULE_STACKS, and return the targets that were missed."""
    tool = real_tool(options)
    missed = []
    before: dict[str, Cost] = {}
    for size_before, size in zip([0, *options.sizes], options.sizes):
        ours = medians([run_modules(stack, size) for _ in range(options.runs)])
        is_compared = tool and size <= options.terraform_limit
        theirs = medians([run_modules(stack, size, tool) for _ in range(options.terraform_runs)]) if is_compared else {}
        print(f"\n{size:,} instances {stack} (median of {options.runs})")
        print_table(HEADER, [row(name, ours[name], before.get(name), theirs.get(name)) for name in MODULE_COMMANDS])
        for name, old in before.items():
            growth = max(ours[name].seconds / old.seconds, ours[name].mebibytes / old.mebibytes)
            if growth > GROWTH * size / size_before / 10:
                missed.append(f"{size:,} {stack}, {name}: {growth:.1f} times the time or the memory of {size_before:,}")
        if theirs and size == 1000:
            missed += [f"1,000 {stack}, {name}: less than {MODULES_SPEEDUP:.0f} times as fast as the real tool"
                       for name in ("plan", "apply") if theirs[name].seconds < MODULES_SPEEDUP * ours[name].seconds]
        before = ours
    return missed
