"""What a command does if its output is slow or full, or its input is no text."""
import errno
import io
import json
import os
import select
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import bytecode
from engine import Engine, file, output, thing
from native import block
from support import main, unwrapped


class AProcess(Engine):

    def started(self, *words, stdout, stderr=subprocess.PIPE, unbuffered=""):
        return subprocess.Popen([sys.executable, bytecode.compiled(bytecode.MAIN), f"-chdir={self.directory}", *words],
                                stdout=stdout, stderr=stderr, env={**os.environ, "PYTHONUNBUFFERED": unbuffered})


class AllOutputArrivesOnANonBlockingPipe(AProcess):

    def read_late(self, *words, unbuffered):
        """Return all that a command prints into a pipe which is read only once it is full."""
        reader, writer = os.pipe()
        os.set_blocking(writer, False)
        with self.started(*words, stdout=writer, stderr=writer, unbuffered=unbuffered) as process, open(reader) as pipe:
            while process.poll() is None and select.select([], [writer], [], 0)[1]:
                select.select([], [], [], 0.01)
            self.assertFalse(os.get_blocking(writer), "the parent shares that setting")
            os.close(writer)
            return pipe.read()

    def test_the_log_of_an_apply_and_a_large_output(self):
        for unbuffered in ("", "1"):
            self.root(thing("a") + output("o", f'format("%300000s", "{unbuffered}")'))
            self.assertIn("Apply complete!", self.read_late("apply", unbuffered=unbuffered))
            found = json.loads(self.read_late("output", "-json", unbuffered=unbuffered))
            self.assertEqual(300_000, len(found["o"]["value"]))

    def test_also_for_a_program_that_calls_main(self):
        self.applied(output("o", 'format("%300000s", "")'))
        reader, writer = os.pipe()
        os.set_blocking(writer, False)
        with open(reader) as pipe, ThreadPoolExecutor() as pool:
            text = pool.submit(pipe.read)
            with open(writer, "w") as stream, mock.patch.multiple(sys, stdout=stream, __stdout__=stream,
                                                                  stderr=io.StringIO()):
                status = main.main([f"-chdir={self.directory}", "output", "-raw", "o"])
            self.assertEqual((0, 300_000), (status, len(text.result())))

    def test_errors_too(self):
        self.root("".join(thing(f"a{number}", f"input = var.v{number}") for number in range(900)))
        self.assertEqual(self.refused("validate"), self.read_late("validate", unbuffered="1"))


class AProgramThatCallsMain(Engine):

    def test_keeps_its_own_streams_and_the_order_of_its_lines(self):
        with open(self.path("out"), "w") as out, open(self.path("err"), "w") as err:
            with mock.patch.multiple(sys, stdout=out, __stdout__=out, stderr=err, __stderr__=err):
                print("before")
                main.main(["version"])
                print("after")
                self.assertEqual((out, err), (sys.stdout, sys.stderr))
        self.assertRegex(self.text("out"), r"(?s)\Abefore\nminigraph v.*\nafter\n\Z")

    def test_has_streams_that_need_not_be_comparable(self):
        stream = mock.MagicMock(spec=io.StringIO(), **{"__eq__.side_effect": AttributeError})
        with mock.patch.multiple(sys, stdout=stream, stderr=io.StringIO()):
            self.assertEqual(0, main.main(["version"]))

    def test_needs_no_flush_on_its_own_stderr(self):
        with mock.patch.multiple(sys, stdout=io.StringIO(), stderr=mock.Mock(spec=["write", "isatty"])):
            self.assertEqual(0, main.main(["version"]))


@unittest.skipUnless(os.path.exists("/dev/full"), "needs /dev/full")
class AStdoutThatTakesNoByte(AProcess):

    def test_is_an_error_before_anything_is_done(self):
        self.root(thing("a"))
        for words in (["plan", "-json"], ["apply", "-json"], ["-help"]):
            with open("/dev/full", "w") as full, self.started(*words, stdout=full) as process:
                told = process.communicate()[1].decode()
            self.assertEqual((1, True, False), (process.returncode, "no space left" in told, "Traceback" in told), told)
        self.assertEqual(["main.tf"], self.names())

    def test_has_the_exit_code_of_an_error_of_its_command(self):
        with mock.patch.object(main.View, "write_raw", side_effect=OSError(errno.ENOSPC, "No space left")):
            self.assertEqual([1, 2], [self.run_main(*words).status for words in (["plan", "-json"], ["why", "-help"])])


class AVariableWithAByteThatIsNotUtf8(Engine):
    LATIN_1 = b"caf\xe9".decode("utf-8", "surrogateescape")

    def setUp(self):
        super().setUp()
        self.root(block('variable "text"', 'default = "a"') + file("a", "var.text"))

    def test_is_refused_by_name_before_the_plan(self):
        for command in ("plan", "apply"):
            self.assertIn("-var gives var.text a byte", unwrapped(self.refused(command, f"-var=text={self.LATIN_1}")))
            with mock.patch.dict(os.environ, TF_VAR_text=self.LATIN_1):
                self.assertIn("TF_VAR_text gives var.text a byte", unwrapped(self.refused(command)))
        self.assertNotIn("a.txt", self.names())

    def test_stops_no_command_that_only_reads(self):
        with mock.patch.dict(os.environ, TF_VAR_text=self.LATIN_1):
            for command in ("validate", "order", "graph", "review"):
                self.done(command)

    def test_does_no_harm_if_it_is_overridden_or_not_declared(self):
        with mock.patch.dict(os.environ, TF_VAR_text=self.LATIN_1, TF_VAR_other=self.LATIN_1):
            self.done("apply", "-var=text=café")
        self.assertEqual("café", self.text("a.txt"))


class AJsonPlanWithANumberThatJsonLacks(Engine):

    def test_among_its_variables_is_damaged(self):
        self.root(block('variable "n"', "default = 1") + thing("a", "input = var.n"))
        plan = self.shown()
        for value in (float("nan"), [float("inf")], {"a": float("-inf")}):
            self.files({"plan.json": json.dumps({**plan, "variables": {"n": {"value": value}}})})
            for command in ("review", "order"):
                self.assertRegex(unwrapped(self.refused(command, "-plan=plan.json")), "plan.json: .* is not a JSON value")
