"""A cache of modules, a tool that fills it, and a local library to fetch from."""
import json
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from native import block
from support import temporary_directory
from tables import Specs

HAS_TOOL = shutil.which("tofu") or shutil.which("terraform") or os.environ.get("MINIGRAPH_REAL_GET")


def bucket(prefix):
    return block('variable "name"', 'default = "a"') + block("aws_s3_bucket.b", f'bucket = "{prefix}${{var.name}}"')


def call(source, *lines, name="m"):
    return block(f'module "{name}"', f'source = "{source}"', *lines)


class WithCache(Specs):

    def setUp(self):
        super().setUp()
        holder = temporary_directory()
        self.addCleanup(holder.cleanup)
        self.outside = Path(holder.name)
        self.cache = self.outside / "cache" / "minigraph" / "modules"
        os.environ["XDG_CACHE_HOME"] = str(self.outside / "cache")

    def tool(self, script):
        """Let a shell script stand in for tofu."""
        (self.outside / "tofu").write_text(f'#!/bin/sh\nstart=$PWD; cd "${{1#-chdir=}}"\n{script}\n')
        (self.outside / "tofu").chmod(0o755)
        os.environ["PATH"] = f"{self.outside}{os.pathsep}{os.environ['PATH']}"

    def entries(self):
        return [name for name in os.listdir(self.cache) if name != ".gitignore"]

    def got(self, texts):
        """Return the changes with -get, what is not compared, and the lines of stderr."""
        ran = self.compared(texts, "-get", "-json")
        self.document = json.loads(ran.out)
        return ([f"{each['action']} {each['address']}" for each in self.document["changes"]],
                [each["reason"] for each in self.document["not_compared"]], ran.err.splitlines())


@unittest.skipUnless(HAS_TOOL, "needs tofu or terraform")
class WithLibrary(WithCache):

    def setUp(self):
        super().setUp()
        self.library = self.outside / "library"
        self.url = f"git::file://{self.library}"
        self.library.mkdir()
        self.in_library("init -q -b trunk")
        self.release("v1.0.0", {"store/main.tf": bucket("")})
        self.release("v2.0.0", {"store/main.tf": bucket("x-")})

    def in_library(self, words):
        return subprocess.check_output(["git", "-C", self.library, "-c", "user.name=t", "-c", "user.email=t@example.invalid",
                                        *words.split()], text=True).strip()

    def release(self, tag, texts):
        for name, text in texts.items():
            (self.library / name).parent.mkdir(exist_ok=True)
            (self.library / name).write_text(text)
        for words in ("add -A", "commit -qm next", f"tag {tag}"):
            self.in_library(words)

    @property
    def bump(self):
        return call(f"{self.url}//store?ref=«v1.0.0¦v2.0.0»")
