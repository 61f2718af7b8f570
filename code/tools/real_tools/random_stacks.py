"""Seeded random stacks of terraform_data with nested modules, count and for_each, which need no provider."""
import random

REPEATS = ["", "", "", "count = 2", "count = var.n", "count = var.n > 1 ? 1 : 0", 'for_each = toset(["a", "b"])',
           'for_each = { for i in range(var.n) : "k${i}" => var.in }']
# These can or cannot be planned, depending on whether var.in is known.
RISKY = ['count = var.in != "" ? 1 : 0', "count = var.in != null ? 1 : 0", "count = length([var.in])",
         "for_each = toset([var.in])", "for_each = { k = var.in }", 'count = "x-${var.in}" == "" ? 0 : 1',
         "count = length(compact([var.in]))", 'count = var.n > 0 || var.in == "" ? 1 : 0',
         'count = length(toset([var.in, "a"])) > 0 ? 1 : 0', "count = length(try([var.in], []))"]


def module(chance: random.Random, depth: int, repeats: list[str]) -> dict[str, str]:
    """Return the files of a module and of those that it calls. A new var.round replaces or updates its objects."""
    files, addresses, values = {}, [], ["var.in", '"fixed"']
    text = 'variable "in" { default = "x" }\nvariable "n" { default = 2 }\nvariable "round" { default = 0 }\n'
    for number in range(chance.randint(2, 4)):
        lines = [chance.choice(repeats)]
        if addresses and chance.random() < 0.2:
            lines.append(f"depends_on = [{chance.choice(addresses)}]")
        if depth and chance.random() < 0.5:
            address, head, attribute = f"module.m{number}", f'module "m{number}"', "out"
            lines += [f'source = "./m{number}"', f"in = {chance.choice(values)}", "round = var.round",
                      f"n = {chance.choice(['0', '1', 'var.n'])}"]
            files.update({f"m{number}/{name}": each for name, each in module(chance, depth - 1, repeats).items()})
        else:
            address, head, attribute = f"terraform_data.r{number}", f'resource "terraform_data" "r{number}"', "id"
            lines.append(f"{chance.choice(['input', 'triggers_replace'])} = [{chance.choice(values)}, {chance.choice(values)},"
                         f" {chance.choice(['0', 'var.round'])}]")
            if chance.random() < 0.1:
                lines.append("lifecycle { create_before_destroy = true }")
        text += f"{head} {{\n" + "".join(f"  {line}\n" for line in lines if line) + "}\n"
        addresses.append(address)
        values.append(f'join(",", [for each in {address} : each.{attribute}])' if lines[0] else f"{address}.{attribute}")
        if lines[0] == "count = 2":
            values.append(f"{address}[1].{attribute}")
    return {**files, "main.tf": f'{text}output "out" {{ value = {chance.choice(values)} }}\n'}
