"""Measures the questions of a working day on large inputs, beside an earlier main.py if --against names one."""
import argparse
import tempfile
from collections.abc import Callable
from pathlib import Path

from benchmarks.engine import other_program
from benchmarks.growth import Shape, repeated, with_edit, write_shape
from benchmarks.measuring import MAIN, Cost, measure, minigraph_command
from benchmarks.tables import print_table

BACKEND = 'terraform {\n  backend "s3" {\n    bucket = "states"\n    key    = "NAME"\n  }\n}\n'
READER = 'data "terraform_remote_state" "up" {\n  backend = "s3"\n  config  = { bucket = "states", key = "NAME" }\n}\n'
FORMATS = ("", " -format=markdown", " -json", " -format=sarif")


def queues(stacks: int, each: int) -> dict[str, str]:
    """Return the files of some stacks with queues, all of which have the tag "blue"."""
    queue = 'resource "aws_sqs_queue" "q@" {\n  name = "NAME-@"\n  tags = { team = "blue" }\n}\n'
    return {f"s{at}/main.tf": (BACKEND + repeated(queue, each)).replace("NAME", f"s{at}") for at in range(stacks)}


def one_of_many_edited(size: int) -> Shape:
    """A question in one stack, while 500 stacks have edits."""
    error = "Error: creating SQS Queue (s1-1): QueueAlreadyExists\n\n  with aws_sqs_queue.q1,\n"
    questions = ("explain error.txt", "why aws_sqs_queue.q1 -since=HEAD", "order -since=HEAD")
    return with_edit({**queues(size // 2, 30), "s1/error.txt": error}, *(f"s1: {each}" for each in questions))


def only_one_edited(size: int) -> Shape:
    """The same questions without the other edits."""
    before, after, commands = one_of_many_edited(size)
    return Shape(before, {"s1/main.tf": after["s1/main.tf"]}, commands)


def new_tag(size: int) -> Shape:
    """A new tag on 2,000 queues in 50 stacks."""
    return with_edit(queues(size // 20, 40), "review -since=HEAD")


def templates(size: int) -> Shape:
    """1,000 calls of templatefile, with 300 lines each."""
    call = 'resource "local_file" "f@" {\n  filename = "f@"\n  content  = templatefile("a.tftpl", { name = "n@" })\n}\n'
    return with_edit({"main.tf": repeated(call, size), "a.tftpl": repeated("line @ is for ${name}\n", 300)}, "validate")


def missing_files(size: int) -> Shape:
    """3,000 calls of file() for files that are not there."""
    reader = 'resource "aws_ssm_parameter" "p@" { value = file("${path.module}/gone@.txt") }\n'
    return with_edit({"main.tf": repeated(reader, 3 * size)}, "validate")


def waiting_calls(size: int) -> Shape:
    """1,000 calls of a small module, each with a depends_on for a module of 1,000 resources."""
    call = 'module "s@" {\n  source     = "./step"\n  depends_on = [module.base]\n}\n'
    return with_edit({"main.tf": 'module "base" { source = "./base" }\n' + repeated(call, size),
                      "base/main.tf": repeated('resource "terraform_data" "r@" {}\n', size),
                      "step/main.tf": 'resource "terraform_data" "a" {}\n'}, "graph -format=html")


def job_for_one_stack(size: int) -> Shape:
    """The check of one stack among 200, whose new range replaces subnets in the 9 that read it."""
    files = {}
    for at in range(size // 5):
        network = f"s{at - at % 10}"
        text = 'resource "aws_vpc" "a" { cidr_block = "10.0.0.0/16" }\noutput "id" { value = aws_vpc.a.id }\n'
        if at % 10:
            text = READER.replace("NAME", network) + repeated(
                'resource "aws_subnet" "n@" { vpc_id = data.terraform_remote_state.up.outputs.id }\n', 20)
        files[f"s{at}/main.tf"] = BACKEND.replace("NAME", f"s{at}") + text
    return Shape(files, {"s0/main.tf": files["s0/main.tf"].replace("10.0.", "10.1.")},
                 [f"s0: review -since=HEAD{each}" for each in FORMATS])


def protected_cascade(size: int) -> Shape:
    """A protected network, with which 10,000 subnets are replaced."""
    return with_edit({".minigraph.hcl": "protect {}\n", "main.tf": (
        BACKEND + 'resource "aws_vpc" "a" { cidr_block = "10.${length("blue")}.0.0/16" }\n'
        + repeated('resource "aws_subnet" "n@" { vpc_id = aws_vpc.a.id }\n', 10 * size))},
        *(f"review -since=HEAD{each}" for each in FORMATS))


SHAPES: list[Callable[[int], Shape]] = [one_of_many_edited, only_one_edited, new_tag, templates, missing_files,
                                        waiting_calls, job_for_one_stack, protected_cascade]


def least_cost(directory: Path, command: str, source: Path, runs: int) -> Cost:
    """Return the least that a command takes. An earlier program may refuse what is new."""
    stack, _, words = command.rpartition(": ")
    allowed = (0, 2, 3) if source is MAIN else (0, 1, 2, 3)
    costs = [measure(minigraph_command(directory / stack, words, source), directory, allowed) for _ in range(runs)]
    return min(costs, key=lambda cost: cost.processor)


def bench_everyday(options: argparse.Namespace) -> list[str]:
    """Print what everyday questions take on large inputs. With --against, that program runs them too."""
    rows, took = [], {}
    with tempfile.TemporaryDirectory(prefix="minigraph-bench-") as holder:
        sources = [MAIN, *([other_program(options.against, Path(holder))] if options.against else [])]
        for make in SHAPES:
            shape, directory = make(40 if options.tiny else 1000), Path(holder, make.__name__)
            write_shape(shape, directory)
            for command in shape.commands:
                costs = [least_cost(directory, command, source, options.runs) for source in sources]
                took[make, command] = costs[0].processor
                rows.append((f"{make.__name__}, {command}",
                             *(*(f"{each.processor:.2f}", f"{each.mebibytes:.0f}") for each in costs)))
    print("\nEveryday questions")
    print_table(("input and command", "cpu", "MiB", *("its cpu", "its MiB") * bool(options.against)), rows)
    missed = [f"{command} takes over twice as long while other stacks have edits" for make, command in took
              if make is one_of_many_edited and took[make, command] > 2 * took[only_one_edited, command]]
    return missed + ["validate of 1,000 templates takes over 2 s"] * (took[templates, "validate"] > 2)
