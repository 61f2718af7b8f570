#!/usr/bin/env python3
"""Try colours and completion as a user meets them: in bash and zsh, on a pseudo-terminal. It needs both on PATH.

The lines that set the completion up are those of outputs/docs/install.md.
"""
import os
import pty
import re
import select
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import workshop  # noqa: F401
from runner import CODE

SETUP = re.findall(r"(?m)^((?:autoload|complete -o).*)", (CODE.parent / "outputs" / "docs" / "install.md").read_text())
PROGRAM = f"""#!{sys.executable}
import os, sys
if "ONLY_ECHO" in os.environ and "COMP_LINE" not in os.environ:
    sys.exit(print(*sys.argv[1:]))
sys.path[0] = {str(CODE)!r}
import main
main.command()
"""
COLOR = re.compile(r"\x1b\[[\d;]*m")


class InBash(unittest.TestCase):
    SHELL = ["bash", "--norc", "--noprofile"]
    LINES = [line for line in SETUP if line.startswith("complete")]

    def setUp(self) -> None:
        self.home = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.home)
        self.stack = shutil.copytree(CODE / "fixtures" / "release", self.home / "release")
        (self.home / "minigraph").write_text(PROGRAM)
        (self.home / "minigraph").chmod(0o755)
        self.environment = {"PATH": f"{self.home}:{os.environ['PATH']}", "HOME": str(self.home), "TERM": "xterm"}
        child, self.terminal = pty.fork()
        if not child:
            os.chdir(self.stack)
            os.execvpe(self.SHELL[0], self.SHELL, self.environment)
        self.addCleanup(os.waitpid, child, 0)
        self.addCleanup(os.close, self.terminal)
        self.typed("; ".join(self.LINES))

    def typed(self, keys: str) -> str:
        """Type a line, and return what its commands print."""
        os.write(self.terminal, f"echo BEG''IN; {keys}; echo E''ND\n".encode())
        printed = b""
        deadline = time.monotonic() + 60
        while b"END\r\n" not in printed:
            if not select.select([self.terminal], [], [], max(0, deadline - time.monotonic()))[0]:
                self.fail(f"The shell has printed only {printed!r}.")
            printed += os.read(self.terminal, 65536)
        return printed.decode().rpartition("BEGIN\r\n")[2].partition("END\r\n")[0].replace("\r\n", "\n")

    def completed(self, words: str) -> str:
        """Type Tab after some words, and return the arguments that the command then gets."""
        self.typed("export ONLY_ECHO=1")
        return self.typed(f"minigraph {words}\t").strip()

    def test_tab_completes_commands_options_values_and_addresses(self) -> None:
        for words, whole in (("rev", "review"), ("state li", "state list"), ("review -str", "review -strict"),
                             ("graph -format=ht", "graph -format=html"), ("why aws_inst", "why aws_instance.app"),
                             ("graph -focus=aws_lb_l", "graph -focus=aws_lb_listener.https"),
                             ("-chdir=../release order aws_s3", "-chdir=../release order aws_s3_bucket.releases"),
                             ("timings app", "timings apply.log")):
            self.assertEqual(whole, self.completed(words))
        self.assertEqual(sorted(os.listdir(CODE / "fixtures" / "release")), sorted(os.listdir(self.stack)))

    def test_an_answer_has_colours_unless_they_are_switched_off_and_the_same_text(self) -> None:
        command = "minigraph review -plan=new-domain.tfplan"
        plain = subprocess.run(command.split(), cwd=self.stack, env=self.environment, capture_output=True, text=True).stdout
        colored = self.typed(f"{command} 2> /dev/null")
        for part in ("\x1b[1;33mwarning\x1b[0m", "\x1b[31m-/+\x1b[0m", "\x1b[1;31m2 findings"):
            self.assertIn(part, colored)
        self.assertEqual(plain, COLOR.sub("", colored))
        for line in (f"{command} -no-color 2> /dev/null", f"NO_COLOR=1 {command} 2> /dev/null", f"{command} 2> /dev/null | cat"):
            self.assertEqual(plain, self.typed(line))


class InZsh(InBash):
    SHELL = ["zsh", "--no-rcs", "-o", "emacs"]
    LINES = SETUP


if __name__ == "__main__":
    unittest.main()
