"""Whole stacks on one line, for tables about the words of the language.

"<<" and ">>" are the braces of a block, and "; " ends a line. "T a" is a terraform_data, and "T.a" refers to it.
The text is main.tf, up to a word such as "@m/main.tf", which begins another file.
"""
import os
import re
import shutil
import subprocess
import unittest

from engine import Engine

with_real_tool = unittest.skipUnless(os.environ.get("MINIGRAPH_REAL_WORDS"), "set MINIGRAPH_REAL_WORDS=1 to ask tofu")


class Words(Engine):

    def lay_out(self, stack):
        """Write the files of a stack into the emptied directory."""
        shutil.rmtree(self.directory)
        text = re.sub(r"\bT (\w+)", r'resource "terraform_data" "\1"', re.sub(r"\bT\.", "terraform_data.", stack))
        text = text.replace("<< ", "{\n").replace(">>", "\n}\n").replace("; ", "\n")
        first, *others = re.split(r"@(\S+) ", text)
        self.files({"main.tf": first + "\n", **{name: body + "\n" for name, body in zip(others[::2], others[1::2])}})

    def is_valid_for_tofu(self, stack):
        self.lay_out(stack)
        commands = ["init", "validate"] if re.search("module|provider|backend|local_|random_|time_", stack) else ["validate"]
        return all(subprocess.run(["tofu", command], cwd=self.directory, capture_output=True,
                                  stdin=subprocess.DEVNULL).returncode == 0 for command in commands)
