#!/usr/bin/env python3
"""Compares validate with "tofu validate" on drawn modules, many of them in one root.

    python3 code/tools/real_tools/random_validations.py [--seed N] [--count N] [--four-types] [--all]

A module has typed, untyped and sensitive variables, a local value, and one drawn block. An error that
only we report is false, unless the plan of that module fails too, with each set of values that is tried.
False errors are printed and fail the run. The other differences are counted, and printed with --all.
"""
import argparse
import json
import random
import re
import shutil
import sys
from pathlib import Path

import workshop  # noqa: F401
from runner import Minigraph, Program, real_tool, scratch

# The settings of each variable, and the values with which a plan is tried.
VARIABLES = {
    "s": ("type = string", '"a"', '"1"', "null"),
    "n": ("type = number", "1", "0", "2"),
    "b": ("type = bool", "true", "false", "true"),
    "l": ("type = list(string)", '["a", "b"]', "[]", '["1"]'),
    "set": ("type = set(string)", '["a"]', "[]", '["a", "b"]'),
    "m": ("type = map(string)", '{ a = "a" }', "{}", '{ a = "1", b = "2" }'),
    "o": ("type = object({ a = string, b = optional(list(string), []) })", '{ a = "a" }', "null", '{ a = "1", b = ["a"] }'),
    "rows": ("type = list(object({ a = string }))", '[{ a = "a" }]', "[]", '[{ a = "1" }, { a = "b" }]'),
    "table": ("type = map(any)", '{ a = { a = "a" } }', "{}", '{ a = "a" }'),
    "any": ("", '{ a = "a" }', "null", '["a"]'),
    "secret": ("type = string\n  sensitive = true", '"a"', '"b"', '"1"'),
    "secrets": ("type = map(string)\n  sensitive = true", '{ a = "a" }', "{}", '{ b = "b" }')}
# The forms of a (S)tring, (N)umber, (B)ool, (L)ist, (M)ap, (O)bject or (A)ny value. " ¦ " parts them.
LEAVES = {
    "S": '"a" ¦ "1" ¦ var.s ¦ var.s ¦ var.secret ¦ var.o.a ¦ var.any ¦ null ¦ var.m["a"] ¦ var.any.a',
    "N": "0 ¦ 1 ¦ 2 ¦ var.n ¦ var.n ¦ var.any",
    "B": "true ¦ false ¦ var.b ¦ var.b ¦ var.b ¦ var.any",
    "L": '[] ¦ ["a", "b"] ¦ var.l ¦ var.set ¦ var.o.b ¦ var.rows ¦ var.any ¦ null ¦ [var.secret]',
    "M": '{} ¦ { a = "a" } ¦ var.m ¦ var.table ¦ var.secrets ¦ var.any ¦ null ¦ { a = "a", b = var.secret }',
    "O": '{ a = "a" } ¦ var.o ¦ var.rows[0] ¦ var.any ¦ null ¦ var.table["a"]',
    "A": "@S ¦ @N ¦ @B ¦ @L ¦ @M ¦ @O"}
FORMS = {
    "S": '''"x-${@S}" ¦ (@B ? @S : @S) ¦ (@B ? @S : @N) ¦ try(@S, @S) ¦ try((@O).a, null) ¦ (@O).a ¦ coalesce(@S, @S) ¦ lower(@S)
        lookup(@M, "a", @S) ¦ join(",", @L) ¦ jsonencode(@A) ¦ one(@L) ¦ element(@L, @N) ¦ (@M)["a"] ¦ sensitive(@S)
        nonsensitive(@S) ¦ format("%s-%v", @S, @A) ¦ tostring(@N) ¦ "%{ if @B }${@S}%{ endif }" ¦ (@O == null ? "" : (@O).a)''',
    "N": "length(@L) ¦ length(@M) ¦ (@B ? @N : @N) ¦ (@B ? 1 : 0) ¦ (@N + @N) ¦ max(@N, @N) ¦ try(length(@L), 0) ¦ tonumber(@S)",
    "B": '''(@A == null) ¦ (@A != null) ¦ (@S == @S) ¦ (@N > 0) ¦ (@B && @B) ¦ (@B || @B) ¦ !@B ¦ can(@A) ¦ contains(@L, @S)
        alltrue([@B, @B]) ¦ (@B ? @B : @B) ¦ try((@O).a != "", false) ¦ anytrue([for x in @L : x == @S])''',
    "L": '''[@S, @S] ¦ [@O, @O] ¦ (@B ? @L : @L) ¦ (@B ? @L : []) ¦ (@B ? [@A] : []) ¦ [for x in @L : x if @B] ¦ keys(@M)
        [for k, v in @M : k] ¦ values(@M) ¦ concat(@L, @L) ¦ toset(@L) ¦ toset(@L) ¦ tolist(@L) ¦ flatten([@L, @L]) ¦ compact(@L)
        try(@L, []) ¦ (@O)[*] ¦ (@L)[*].a ¦ coalesce(@L, []) ¦ distinct(@L) ¦ setunion(@L, @L) ¦ coalescelist(@L, @L)''',
    "M": '''{ a = @S, b = @S } ¦ { a = @O, b = @O } ¦ { a = @L, b = @L } ¦ (@B ? @M : @M) ¦ (@B ? @M : {}) ¦ merge(@M, @M)
        { for k, v in @M : k => v if @B } ¦ { for x in @L : x => @A } ¦ { for k, v in @M : k => @S } ¦ tomap(@M) ¦ try(@M, {})
        coalesce(@M, {}) ¦ { (@S) = @S } ¦ zipmap(["a"], [@A]) ¦ nonsensitive(@M) ¦ merge(@M, @B ? { c = @S } : {})''',
    "O": '{ a = @S } ¦ { a = @S, b = @L } ¦ (@B ? @O : @O) ¦ (@B ? @O : null) ¦ merge(@O, @O) ¦ try(@O, @O) ¦ coalesce(@O, @O)',
    "A": LEAVES["A"]}
# The type of a variable in a called module, with the kind of value that is passed.
PASSED = {"string": "S", "number": "N", "bool": "B", "any": "A", "list(string)": "L", "set(string)": "L", "list(any)": "L",
          "set(any)": "L", "map(string)": "M", "map(any)": "M", "map(list(string))": "M", "map(map(any))": "M",
          "object({ a = string })": "O", "object({ a = any, b = optional(any) })": "O", "list(object({ a = string }))": "L",
          'map(object({ a = optional(string, "a") }))': "M"}
REPEATED = ("", "", "count = @N", "count = @B ? 1 : 0", "for_each = @M", "for_each = @M", "for_each = toset(@L)")
RESOURCE = 'resource "null_resource" "x" {\n  REPEATED\n  triggers = { a = jsonencode(@A) }\n}\n'
OWN_RESOURCE = 'resource "terraform_data" "x" {\n  REPEATED\n  input = @A\n}\n'
CALL = 'module "x" {\n  source = "./inner"\n  REPEATED\n  given = PASSED\n}\n'
DYNAMIC = '''resource "tls_cert_request" "x" {
  private_key_pem = "key"
  dynamic "subject" {
    for_each = @L
    content { organization = jsonencode([@S, subject.value]) }
  }
}
'''
CONNECTION = 'resource "null_resource" "x" {\n  connection { host = @S }\n}\n'
IN_ONE_RUN = 100  # the memory of the real tool grows with them


def filled(chance: random.Random, text: str, depth: int, own: dict[str, str]) -> str:
    """Return a text with an expression for each @KIND. ``own`` has further references, by their kinds."""
    def expression(hole: re.Match[str]) -> str:
        kind = chance.choice("SNBLMO") if chance.random() < 0.02 else hole[1]
        if kind in own and chance.random() < 0.3:
            return own[kind]
        is_leaf = depth <= 0 or chance.random() < 0.25
        form = chance.choice(re.split(r" ¦ |\n +", (LEAVES if is_leaf else FORMS)[kind]))
        return filled(chance, form, depth - (kind != "A"), own)
    return re.sub(r"@([SNBLMOA])", expression, text)


def drawn_module(seed: int, has_four_types: bool) -> dict[str, str]:
    """Return the files of one module."""
    chance = random.Random(seed)
    kind = chance.choice("SLMO")
    local = filled(chance, f"locals {{\n  x = @{kind}\n}}\n", chance.choice([0, 1, 2]), {})
    shapes = [OWN_RESOURCE, CALL] if has_four_types else [RESOURCE, CALL] * 4 + [DYNAMIC] * 2 + [CONNECTION]
    wanted, passed = chance.choice([*PASSED.items()])
    block = chance.choice(shapes).replace("REPEATED", chance.choice(REPEATED)).replace("PASSED", f"@{passed}")
    text = local + filled(chance, block, chance.choice([1, 2, 2]), {kind: "local.x"})
    used = sorted({*re.findall(r"var\.(\w+)", text)})
    files = {"main.tf": text,
             "variables.tf": "".join(f'variable "{name}" {{\n  {VARIABLES[name][0]}\n}}\n' for name in used)}
    return files | ({"inner/main.tf": f'variable "given" {{\n  type = {wanted}\n}}\n'} if "./inner" in text else {})


def write_root(root: Path, modules: dict[str, dict[str, str]], values: int, has_four_types: bool) -> None:
    """Write a root module that calls some modules with one set of values."""
    calls = [] if has_four_types else ['resource "null_resource" "other_type" {}\n']
    for name, files in modules.items():
        for file, text in files.items():
            (root / name / file).parent.mkdir(parents=True, exist_ok=True)
            (root / name / file).write_text(text, encoding="utf-8")
        given = [f"  {each} = {VARIABLES[each][1 + values]}\n" for each in re.findall(r'"(\w+)" {', files["variables.tf"])]
        calls.append(f'module "{name}" {{\n  source = "./{name}"\n{"".join(given)}}}\n')
    (root / "main.tf").write_text("".join(calls), encoding="utf-8")


def errors_by_module(diagnostics: list[dict]) -> dict[str, str]:
    """Return the first error in each module. One outside of them means that the tool has not judged all."""
    found: dict[str, str] = {}
    for each in (each for each in diagnostics if each["severity"] == "error"):
        name = re.search(r"\bm\d+(?=/)", each.get("range", {}).get("filename", ""))
        if not name:
            sys.exit(f"An error belongs to no module: {each}")
        found.setdefault(name[0], f"{each['summary']}: {each['detail']}")
    return found


def always_fail(tool: Program, root: Path, modules: dict[str, dict[str, str]], has_four_types: bool) -> set[str]:
    """Return the modules whose plans fail with each set of values."""
    failing = {*modules}
    for values in range(3):
        if failing:
            write_root(root, {name: modules[name] for name in sorted(failing)}, values, has_four_types)
            tool.run(str(root), "init")
            lines = map(json.loads, tool.run(str(root), "plan", "-json").out.splitlines())
            failing &= errors_by_module([line["diagnostic"] for line in lines if "diagnostic" in line]).keys()
    return failing


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--count", type=int, default=IN_ONE_RUN)
    parser.add_argument("--four-types", action="store_true", help="draw only what the engine runs")
    parser.add_argument("--all", action="store_true", help="print each difference")
    given = parser.parse_args()
    tool, ours = real_tool() or sys.exit("This needs tofu or terraform."), Minigraph()
    seeds = range(given.seed, given.seed + given.count)
    counts = dict.fromkeys(("refused by the real tool", "missed", "refused as each plan fails", "false errors"), 0)
    for start in range(0, given.count, IN_ONE_RUN):
        modules = {f"m{seed}": drawn_module(seed, given.four_types) for seed in seeds[start:start + IN_ONE_RUN]}
        root = Path(scratch("validations-"))
        write_root(root, modules, 0, given.four_types)
        tool.run(str(root), "init")
        real, own = (errors_by_module(json.loads(each.run(str(root), "validate", "-json").out)["diagnostics"])
                     for each in (tool, ours))
        proven = always_fail(tool, root, {name: modules[name] for name in own.keys() - real}, given.four_types)
        false, missed = own.keys() - real - proven, real.keys() - own
        for kind, found in zip(counts, (real, missed, proven, false)):
            counts[kind] += len(found)
            for name in sorted(found) if found is false or given.all and found is not real else ():
                files = modules[name]
                print(f"{name} ({kind}): {(own | real)[name]}\n{files['main.tf']}{files.get('inner/main.tf', '')}")
        shutil.rmtree(root)
    print(f"{given.count} modules:", ", ".join(f"{number} {name}" for name, number in counts.items()))
    return int(counts["false errors"] > 0)


if __name__ == "__main__":
    sys.exit(main())
