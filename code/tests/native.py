"""Stacks in native syntax for the specs: written from short texts, drawn by ``minigraph graph``.

Resources are terraform_data and data sources terraform_remote_state, which the real tool knows without any provider.
"""
import json
import os
import re
import shutil
import subprocess
import textwrap
from pathlib import Path

from support import InStack, drawn, write

from baselines import make_repository

SHORT = re.compile(r"terraform_(?:data|remote_state)\.")


def plain(names: str) -> str:
    """Return a terraform_data without arguments for each name."""
    return "".join(f'resource "terraform_data" "{name}" {{}}\n' for name in names.split())


def drawing(picture: str) -> str:
    """Return the arrows of a DOT text as ``drawn`` writes them, without the types that are used here: "b>a, c>a b"."""
    graph: dict[str, set[str]] = {}
    for node, need in re.findall(r'^ *"(.*?)" -> "(.*?)"', picture, re.MULTILINE):
        graph.setdefault(SHORT.sub("", node), set()).add(SHORT.sub("", need))
    return drawn(graph)


def nodes(picture: str) -> str:
    """Return the nodes of a DOT text, sorted, without the types that are used here."""
    found = re.findall(r'^ *"(.*?)" \[label', picture, re.MULTILINE)
    return " ".join(sorted(SHORT.sub("", node) for node in found))


class Stacks(InStack):
    """Specs on what the commands say of a directory."""

    def files(self, texts: dict[str, object]) -> None:
        """Write files by their paths."""
        for path, text in texts.items():
            os.makedirs(os.path.dirname(self.path(path)), exist_ok=True)
            write(self.directory, path, text)

    def root(self, text: str, **modules: str) -> None:
        """Write main.tf, and a main.tf in a directory beside it for each module."""
        self.files({"main.tf": text, **{f"{name}/main.tf": module for name, module in modules.items()}})

    def arrows(self, text: str, **modules: str) -> str:
        """Return the arrows that ``graph`` draws for these files."""
        self.root(text, **modules)
        return drawing(self.done("graph"))

    def uses(self, expression: str) -> str:
        """Return which of a, b, c and d a resource waits for that has this expression as its input."""
        text = f'resource "terraform_data" "x" {{\n  input = {expression}\n}}\n'
        return self.arrows(plain("a b c d") + text).replace("x>", "")


class Committed(Stacks):
    """Specs on a change of the work tree since a commit."""

    def git(self, words):
        subprocess.run(["git", "-C", self.directory, "-c", "user.name=t", "-c", "user.email=t@example.invalid",
                        "-c", "maintenance.auto=0", *words.split()], check=True, capture_output=True)

    def commit(self, texts):
        self.files(texts)
        if not os.path.exists(self.path(".git")):
            make_repository(Path(self.directory))
        self.git("add -A")
        self.git("commit -qm next")

    def found(self, texts, *words):
        """Return the rule and the advice of each finding that these files add."""
        self.files(texts)
        answer = json.loads(self.run_main("review", "-json", "-since=HEAD", *words).out)
        return [(each["rule"], " ".join(each["fix"].split())) for each in answer["findings"]]

    def reviewed(self, texts, *words):
        """Return the exit status and the JSON of a review after these files are written."""
        self.files(texts)
        ran = self.run_main("review", "-json", "-since=HEAD", *words)
        return ran.status, json.loads(ran.out)


class Edited(Stacks):
    """Specs on an edit that need no git: the two revisions are the directories old and new."""

    def compared(self, texts, *words):
        """Run diff on files in which each «OLD¦NEW» marks an edit. A file without text is not there."""
        texts = {"main.tf": texts} if isinstance(texts, str) else texts
        for side, kept in (("old", r"\1"), ("new", r"\2")):
            shutil.rmtree(self.path(side), ignore_errors=True)
            os.mkdir(self.path(side))
            chosen = {f"{side}/{name}": re.sub(r"(?s)«(.*?)¦(.*?)»", kept, textwrap.dedent(text)) for name, text in texts.items()}
            self.files({name: text for name, text in chosen.items() if text})
        return self.run_main("diff", "old", "new", *words)

    def answer(self, texts, *words):
        """Return the JSON of ``compared``."""
        return json.loads(self.compared(texts, "-json", *words).out)

    def forecast(self, texts, *words):
        """Return the changes as "replace a, update? b[0]", without the types. The "?" marks what is not sure."""
        return ", ".join(f"{each['action']}{'' if each['sure'] else '?'} " + re.sub(r"\w+_\w+\.", "", each["address"])
                         for each in self.answer(texts, *words)["changes"])

    def rules(self, texts):
        """Return the rules of the new findings."""
        return " ".join(each["rule"] for each in self.answer(texts)["findings"])

    def left_out(self, texts):
        """Return a line for all that is not compared."""
        return "\n".join(f"{each['address']}: {each['reason']}" for each in self.answer(texts)["not_compared"])

ROOT_MODULE = 'terraform {\n  backend "s3" {}\n}\n'  # without it, a directory is a reusable module


def block(heading: str, *lines: str) -> str:
    """Return a block with one argument on each line. A heading such as "x_y.z" stands for a resource."""
    if " " not in heading and "." in heading:
        *mode, kind, name = heading.split(".")
        heading = f'{"".join(mode) or "resource"} "{kind}" "{name}"'
    return "\n".join([f"{heading} {{", *(textwrap.indent(line.rstrip("\n"), "  ") for line in lines), "}\n"])


def lock(provider: str, version: str) -> dict[str, str]:
    """Return a lock file with one provider, by its name."""
    return {".terraform.lock.hcl": block(f'provider "registry.terraform.io/hashicorp/{provider}"', f'version = "{version}"')}


def handed(key, value, *more, group="live", category="terraform"):
    return block(f"tfe_variable.{group}_{key}", f'variable_set_id = "{group}"', f'category = "{category}"',
                 f'key = "{key}"', f"value = {value}", *more)


def moved(old, new):
    return block("moved", f"from = {old}", f"to = {new}")


def requires(version, source="hashicorp/aws", name="aws"):
    return block("terraform", block("required_providers", f'{name} = {{ source = "{source}", version = "{version}" }}'))
