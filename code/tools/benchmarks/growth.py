"""Measures stacks whose shape invites work for each pair of blocks, at two sizes."""
import argparse
import json
import tempfile
from pathlib import Path
from typing import NamedTuple
from collections.abc import Callable, Sequence

from benchmarks.measuring import Cost, commit_all, measure, minigraph_command, two_sizes
from benchmarks.tables import print_table

STEEPEST = 15  # for ten times the size, beyond the cost of starting
NOISE = Cost(0.1, 0.1, 8.0)  # a cost below this counts as this much
CHECK = ("review -since=HEAD",)
PICTURES = ("graph -format=svg", "graph -format=html")


class Shape(NamedTuple):
    """The files of a commit, those of a change, and the commands that run on the change."""

    before: dict[str, str]
    after: dict[str, str]
    commands: Sequence[str]


def repeated(text: str, count: int, start: int = 0) -> str:
    """Return a text many times, with its number for @ and the number before for <."""
    return "".join(text.replace("@", str(at)).replace("<", str(at - 1)) for at in range(start, count))


def with_edit(files: dict[str, str], *commands: str) -> Shape:
    """Return a shape whose change turns "blue" into "green"."""
    return Shape(files, {name: text.replace("blue", "green") for name, text in files.items()}, commands)


def funnel(size: int) -> Shape:
    """Half of the resources meet in a local value, which the others put into texts of their own."""
    half = size // 2
    return with_edit({"main.tf": (
        f'locals {{\n  color = "blue"\n  ids = join("+", [{repeated("terraform_data.up@.id, ", half)}])\n}}\n'
        + repeated('resource "terraform_data" "up@" { triggers_replace = local.color }\n', half)
        + repeated('resource "terraform_data" "down@" { triggers_replace = "@:${local.ids}" }\n', half))},
        "plan", "review", *PICTURES, "graph -type=plan-destroy -format=svg", *CHECK)


def deep_modules(size: int) -> Shape:
    """Each module has twenty resources, and calls the next."""
    own = 'variable "color" {}\n' + repeated('resource "terraform_data" "r@" { triggers_replace = var.color }\n', 20)
    call = 'module "inner" {{\n  source = "{}"\n  color = {}\n}}\n'
    files = {f"level{at}/main.tf": own + call.format(f"../level{at - 1}", "var.color") * (at > 0)
             for at in range(size // 20 + 1)}
    return with_edit({**files, "main.tf": call.format(f"./level{size // 20}", '"blue"')}, *PICTURES, *CHECK)


def long_calculation(size: int) -> Shape:
    """Each local value comes from the one before, and each tenth has a user."""
    steps = repeated("  step@ = trimspace(local.step<)\n", size + 10, start=1)
    users = repeated('resource "terraform_data" "r@" { triggers_replace = local.step@0 }\n', size // 10 + 1, start=1)
    return with_edit({"main.tf": f'locals {{\n  step0 = "blue"\n{steps}}}\n{users}'}, *CHECK)


def partners(size: int) -> Shape:
    """Each instance is replaced with the instance of another block that has its key."""
    keys = f"  for_each = toset({json.dumps([f'n{at}' for at in range(size // 2)])})\n"
    return with_edit({"main.tf": (
        f'resource "terraform_data" "lead" {{\n{keys}  input = "blue"\n}}\n'
        f'resource "terraform_data" "follow" {{\n{keys}'
        "  lifecycle { replace_triggered_by = [terraform_data.lead[each.key]] }\n}\n")}, *CHECK, "why -since=HEAD")


def renames(size: int) -> Shape:
    """Each bucket gets another label, and no moved block."""
    return with_edit({"main.tf": repeated('resource "aws_s3_bucket" "blue@" { bucket = "files-@" }\n', size)},
                     *CHECK, "why -since=HEAD")


def shared_policy(size: int) -> Shape:
    """A data source lists half of the resources, and the others use it."""
    half = size // 2
    return with_edit({"main.tf": (
        'locals { color = "blue" }\n'
        + repeated('resource "aws_sqs_queue" "q@" { name = "${local.color}-@" }\n', half)
        + 'data "aws_iam_policy_document" "all" {\n'
        + f'  statement {{ resources = [{repeated("aws_sqs_queue.q@.arn, ", half)}] }}\n}}\n'
        + repeated('resource "aws_iam_policy" "p@" { policy = data.aws_iam_policy_document.all.json }\n', half))},
        "order", "review", *PICTURES, *CHECK)


def accounts(size: int) -> Shape:
    """Each bucket has a provider block of its own, which assumes a role that the stack makes."""
    return with_edit({"main.tf": repeated(
        'resource "aws_iam_role" "r@" { name = "blue-@" }\n'
        'provider "aws" {\n  alias = "a@"\n  assume_role { role_arn = aws_iam_role.r@.arn }\n}\n'
        'resource "aws_s3_bucket" "b@" { provider = aws.a@ }\n', size // 2)}, "validate", "order", "review", *CHECK)


def handover(size: int) -> Shape:
    """Half of the buckets are forgotten, and as many are imported."""
    before = repeated('resource "aws_s3_bucket" "old@" { bucket = "old-@" }\n', size // 2)
    after = repeated('removed {\n  from = aws_s3_bucket.old@\n  lifecycle { destroy = false }\n}\n'
                     'import {\n  to = aws_s3_bucket.new@\n  id = "new-@"\n}\n'
                     'resource "aws_s3_bucket" "new@" { bucket = "new-@" }\n', size // 2)
    return Shape({"main.tf": before}, {"main.tf": after}, ("validate", "review", *CHECK))


def file_for_each(size: int) -> Shape:
    """Each resource has a file of its own, and all render one template."""
    block = 'resource "terraform_data" "r@" { triggers_replace = templatefile("start.tftpl", { number = @ }) }\n'
    files = {f"part{at}.tf": repeated(block, at + 1, start=at) for at in range(size)}
    return with_edit({**files, "start.tftpl": "blue ${number}\n"}, "plan", *PICTURES, *CHECK)


def wide_object(size: int) -> Shape:
    """One map has an entry for each output, and one resource takes all of it."""
    entries = repeated('    key@ = "blue-@"\n', size)
    return with_edit({"main.tf": (
        f'locals {{\n  table = {{\n{entries}  }}\n}}\nresource "terraform_data" "all" {{ input = local.table }}\n'
        + repeated('output "o@" { value = terraform_data.all.input.key@ }\n', size))},
        "plan", "apply", "diff", *CHECK)


def long_depends_on(size: int) -> Shape:
    """One resource lists all others in its depends_on, and most of those need the first."""
    return with_edit({"main.tf": (
        'resource "terraform_data" "r0" { input = "blue" }\n'
        + repeated('resource "terraform_data" "r@" { input = terraform_data.r0.id }\n', size, start=1)
        + f'resource "terraform_data" "last" {{ depends_on = [{repeated("terraform_data.r@, ", size)}] }}\n')},
        "review", *CHECK)


def accepted_losses(size: int) -> Shape:
    """Each bucket is replaced, and has a comment that accepts it."""
    bucket = 'resource "aws_s3_bucket" "b@" { bucket = "%s-@" }\n'
    accepted = "# minigraph:ignore It is a cache.\n" + bucket % "green"
    return Shape({"main.tf": repeated(bucket % "blue", size)}, {"main.tf": repeated(accepted, size)}, CHECK)


def refusals(size: int) -> Shape:
    """The log of an apply in which the cloud refuses each tenth topic."""
    count = size // 10 + 2
    topics = repeated('resource "aws_sns_topic" "t@" { name = "news-@" }\n', 10 * count)
    error = "\nError: creating SNS Topic (news-@0): AccessDenied\n\n  with aws_sns_topic.t@0,\n"
    log = repeated("aws_sns_topic.t@0: Creating...\n", count, start=1) + repeated(error, count, start=1)
    return Shape({"main.tf": topics}, {"apply.log": log}, ("explain apply.log",))


SHAPES: tuple[Callable[[int], Shape], ...] = (
    funnel, deep_modules, long_calculation, partners, renames,
    shared_policy, accounts, handover, file_for_each, wide_object,
    long_depends_on, accepted_losses, refusals)


def write_shape(shape: Shape, directory: Path) -> None:
    """Commit the old files of a shape in a directory, and write the new ones."""
    for files in (shape.before, shape.after):
        for path, text in {**files, ".gitignore": "log.txt\n*.tfstate*\n"}.items():
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_text(text)
        if files is shape.before:
            commit_all(directory)


def costs_of(shape: Shape, runs: int) -> dict[str, Cost]:
    """Return the least that each command of a shape takes."""
    with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as name:
        directory = Path(name)
        write_shape(shape, directory)
        return {command: min((measure(minigraph_command(directory, command), directory, (0, 2, 3))
                              for _ in range(1 if command == "apply" else runs)), key=lambda cost: cost.processor)
                for command in shape.commands}


def bench_growth(options: argparse.Namespace) -> list[str]:
    """Print how time and memory grow from 200 to 2,000 blocks, in shapes that invite work for each pair."""
    start = costs_of(Shape({}, {}, ["version"]), 3)["version"]
    rows, missed = [], []
    for shape in SHAPES:
        small, large = (costs_of(shape(size), options.runs) for size in two_sizes(options, 200, 2000))
        for command in small:
            _, time, memory = ((much - base) / max(little - base, least)
                               for little, much, base, least in zip(small[command], large[command], start, NOISE))
            rows.append((f"{shape.__name__}: {command}", f"{large[command].processor:.2f}", f"{time:.1f}",
                         f"{large[command].mebibytes:.0f}", f"{memory:.1f}"))
            if max(time, memory) > STEEPEST:
                missed.append(f"{command} grows faster than its input in {shape.__name__}")
    print("\nthe larger size, and its growth")
    print_table(("shape and command", "cpu", "growth", "MiB", "growth"), rows)
    return missed
