"""Measures how the check of one stack grows with its instances, blocks, modules and values."""
import argparse
import itertools
import json
import tempfile
from pathlib import Path
from typing import Any

from benchmarks.measuring import GROWTH, commit_all, fastest, measure, minigraph_command, two_sizes
from benchmarks.tables import cells, print_table

EDITED_STACK = """
variable "prefix" {}
variable "keys" {}
variable "items" {}
resource "aws_s3_bucket" "by_key" {
  for_each = toset(var.keys)
  bucket   = "${var.prefix}-${each.key}"
}
resource "aws_s3_bucket" "by_place" {
  count  = length(var.items)
  bucket = var.items[count.index]
}
resource "aws_s3_bucket_versioning" "by_place" {
  count  = length(var.items)
  bucket = aws_s3_bucket.by_place[count.index].id
}
"""


def bench_edits(options: argparse.Namespace) -> list[str]:
    """Print what the review of each kind of edit takes, at two numbers of instances."""
    took: dict[str, list[float]] = {}
    for size in options.sizes:
        names = [f"n{number}" for number in range(size)]
        edits: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {
            "add": ({"keys": names[:1]}, {"keys": names}), "remove": ({"keys": names}, {"keys": names[:1]}),
            "rename": ({"keys": names}, {"keys": names}), "shift": ({"items": names}, {"items": names[1:]}),
            "replace": ({"keys": names}, {"keys": names, "prefix": "b"})}
        for kind, sides in edits.items():
            with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
                directory = Path(name)
                for is_new, values in enumerate(sides):
                    label = "renamed" if is_new and kind == "rename" else "by_key"
                    variables = {"prefix": "a", "keys": [], "items": [], **values}
                    (directory / "main.tf").write_text(EDITED_STACK.replace("by_key", label))
                    (directory / "terraform.tfvars.json").write_text(json.dumps(variables))
                    if not is_new:
                        commit_all(directory)
                command = minigraph_command(directory, "review -since=HEAD")
                took.setdefault(kind, []).append(fastest(command, directory, options.runs))
    print("\nreview -since, processor seconds")
    print_table(("edit", *(f"{size:,}" for size in options.sizes)),
                [(kind, *(f"{each:.2f}" for each in times)) for kind, times in took.items()])
    most = 1.2 * options.sizes[-1] / options.sizes[0]
    return [f"{kind} grows faster than its size" for kind, times in took.items() if times[-1] > most * times[0]]


MANY_BLOCKS = {  # One of many blocks, by its NUMBER. The change writes "new" in place of "old".
    "roles with one name": '''resource "aws_iam_role" "rNUMBER" { name = "web" }
resource "aws_iam_role_policy" "pNUMBER" {
  role   = "web"
  policy = "old"
}
''',
    "losses that a variable decides": 'resource "aws_s3_bucket" "bNUMBER" { bucket = var.old }\n',
    "losses that a secret decides": '''data "aws_ssm_parameter" "dNUMBER" { name = "old-NUMBER" }
resource "aws_s3_bucket" "bNUMBER" { bucket = data.aws_ssm_parameter.dNUMBER.value }
'''}


def bench_blocks(options: argparse.Namespace) -> list[str]:
    """Print what the check takes for 300 and for 3,000 edited blocks that share a name, or are each in doubt."""
    took: dict[str, list[float]] = {}
    sizes = two_sizes(options, 300, 3000)
    for (kind, text), size in itertools.product(MANY_BLOCKS.items(), sizes):
        with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
            directory = Path(name)
            blocks = "".join(text.replace("NUMBER", str(number)) for number in range(size))
            (directory / "root.tf").write_text('provider "aws" {}\nvariable "old" {}\nvariable "new" {}\n')
            (directory / "main.tf").write_text(blocks)
            commit_all(directory)
            (directory / "main.tf").write_text(blocks.replace("old", "new"))
            command = minigraph_command(directory, "review -since=HEAD")
            took.setdefault(kind, []).append(fastest(command, directory, options.runs))
    print("\nreview -since, processor seconds")
    print_table(("blocks", *(f"{size:,}" for size in sizes), "growth"),
                [(kind, f"{small:.2f}", f"{large:.2f}", f"{large / small:.1f}") for kind, (small, large) in took.items()])
    return [f"ten times the {kind} take over 12 times as long" for kind, (small, large) in took.items() if large > 12 * small]


SERVICE_OF_A_PLATFORM = """
variable "name" {}
variable "memory" { default = 128 }
data "aws_caller_identity" "me" {}
data "aws_iam_policy_document" "read" { source_policy_documents = [aws_sqs_queue.jobs.arn] }
resource "aws_sqs_queue" "jobs" { name = "${var.name}-${data.aws_caller_identity.me.account_id}" }
resource "aws_iam_role" "run" { name = var.name }
resource "aws_iam_role_policy" "read" {
  role   = aws_iam_role.run.name
  policy = data.aws_iam_policy_document.read.json
}
resource "aws_lambda_function" "work" {
  function_name = var.name
  role          = aws_iam_role.run.arn
  memory_size   = var.memory
}
"""


def write_platform(directory: Path, size: int) -> None:
    """Commit a stack of about so many resources, in modules that all wait for one. Then edit a line of that."""
    calls = "".join(f'module "s{at}" {{\n  source = "./service"\n  name = "s{at}-${{var.stage}}"\n'
                    "  depends_on = [module.base]\n}\n" for at in range(size // 8))
    base = "".join(f'resource "aws_sns_topic" "t{at}" {{ display_name = "old" }}\n' for at in range(size // 2))
    files = {"main.tf": f'variable "stage" {{}}\nmodule "base" {{ source = "./base" }}\n{calls}',
             "service/main.tf": SERVICE_OF_A_PLATFORM, "base/main.tf": base,
             **{f"{stage}.tfvars": f'stage = "{stage}"\n' for stage in ("dev", "test", "staging", "prod")}}
    for name, text in files.items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(text)
    commit_all(directory)
    (directory / "base/main.tf").write_text(base.replace("old", "new", 1))


def bench_platform(options: argparse.Namespace) -> list[str]:
    """Print what the review of one edit takes in a stack with many modules, data sources and environments."""
    costs = []
    for size in options.sizes:
        with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
            write_platform(Path(name), size)
            command = minigraph_command(Path(name), "review -since=HEAD")
            costs.append(min(measure(command, Path(name), (0, 2, 3)) for _ in range(options.runs)))
    print("\nreview -since of one edit")
    print_table(("resources", "seconds", "cpu", "MiB"), [(f"{size:,}", *cells(cost)) for size, cost in zip(options.sizes, costs)])
    most = GROWTH / 10 * options.sizes[-1] / options.sizes[0]
    return [f"the {what} of one edit grows faster than the stack" for what, field in (("time", 1), ("memory", 2))
            if costs[-1][field] > most * costs[0][field]]


def large_values(size: int) -> dict[str, dict[str, str]]:
    """Return stacks in which a file with ``size`` rows decides much. A change edits the word OLD."""
    rows = json.dumps({f"n{number}": {"team": f"T{number}", "note": "same" if number else "OLD"} for number in range(size)})
    start = 'variable "rows" { default = null }\nlocals {\n  rows = jsondecode(file("rows.json"))\n  %s\n}\n'
    bucket = 'resource "aws_s3_bucket" "a" {\n  for_each = %s\n  bucket = each.value.note\n}\n'
    join = ("own = merge([for name, row in local.rows : "
            "{ for key, each in local.rows : key => each if lower(each.team) == lower(row.team) }]...)")
    open_rows = "own = { for name, row in local.rows : name => merge(row, { all = try(var.rows[name], local.rows) }) }"
    missing = ('state = jsondecode(file("absent.json"))\n  own = { for name, row in local.rows : '
               "name => try(local.state[name], local.rows[name]) }")
    shapes = {"a join of two loops": start % join + bucket % "local.own",
              "rows that hold the whole table": start % open_rows + bucket % "try(var.rows, local.own)",
              "a table beside a missing file": start % missing + bucket % "local.own"}
    stacks = {name: {"main.tf": text, "rows.json": rows} for name, text in shapes.items()}
    environments = {f"env/e{number}.tfvars": f'rows = "{number}"\n' for number in range(size // 10)}
    return {**stacks, "a script beside many environments": {
        "main.tf": start % "" + bucket % "local.rows", "rows.json": rows[:rows.index("}") + 1] + "}",
        "tidy.sh": "echo NEARBY\n", **environments}}


def bench_values(options: argparse.Namespace) -> list[str]:
    """Print what the review of a change takes where one large value decides, at two sizes."""
    took: dict[str, list[float]] = {}
    sizes = two_sizes(options, 50, 500)
    for size in sizes:
        for shape, files in large_values(size).items():
            with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
                directory = Path(name)
                (directory / "env").mkdir()
                for file, text in files.items():
                    (directory / file).write_text(text)
                commit_all(directory)
                edited = "tidy.sh" if "tidy.sh" in files else "rows.json"
                (directory / edited).write_text(files[edited].replace("OLD", "NEW").replace("NEARBY", "NEW"))
                command = minigraph_command(directory, "review -since=HEAD")
                took.setdefault(shape, []).append(fastest(command, directory, options.runs))
    print("\nreview -since with a large value, processor seconds")
    print_table(("shape", *(f"{size} rows" for size in sizes)),
                [(shape, *(f"{each:.2f}" for each in times)) for shape, times in took.items()])
    return [f"{shape} takes over 15 times as long at ten times the size"
            for shape, (small, large) in took.items() if large > 15 * small]
