"""What is asked where there is nothing to answer from, and plans away from their stack.

Every usual layout gets a useful answer at its top, and the words of other tools lead somewhere.
What a command does if its output is slow or full, or its input is no text.
"""
import errno
import io
import json
import os
import select
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

from native import Committed, block
from support import InStack, main, unwrapped, write

import bytecode
from engine import Engine, file, output, thing


class WithoutConfiguration(InStack):
    """A question is refused with what is here instead, never answered with "No findings"."""

    def said(self, *words: str) -> str:
        """Return the error of a command in one line."""
        return " ".join(self.refused(*words).split())

    def test_every_question_is_refused(self) -> None:
        for words in ("validate", "order", "graph", "review"):
            error = self.said(words)
            self.assertIn("No configuration files", error)
            self.assertNotIn("destroy", error)

    def test_directories_below_that_have_one_are_named(self) -> None:
        for name in ("prod", ".terraform", "examples/one"):
            os.makedirs(self.path(name))
            write(self.path(name), "main.tf", "")
        self.assertIn("Found configuration files in prod, examples/one. Try the option -chdir=", self.said("order"))
        self.assertIn("/prod.", self.said("order"))

    def test_a_file_that_an_editor_renamed_is_named(self) -> None:
        write(self.directory, "main.tf.txt", "")
        self.assertIn("main.tf.txt is not read because of its extension: rename it to main.tf.", self.said("review"))

    def test_a_unit_of_terragrunt_is_called_one(self) -> None:
        write(self.directory, "terragrunt.hcl", "")
        self.assertIn("This is a Terragrunt unit", self.said("order"))


def references(*texts: str) -> Any:
    """Return an expression as a plan's JSON has it."""
    return {"references": list(texts)}


def resource(kind: str, name: str, **expressions: Any) -> Any:
    """Return a resource as a plan's JSON configures it."""
    return {"address": f"{kind}.{name}", "mode": "managed", "type": kind, "name": name,
            "provider_config_key": kind.partition("_")[0], "expressions": expressions}


SHOWN = {
    "format_version": "1.2", "planned_values": {},
    "resource_changes": [
        {"address": address, "provider_name": "example/cloud", "change": {"actions": ["create"], "before": None, "after": {}}}
        for address in ("cloud_net.a", "cloud_box.b", "module.m.cloud_disk.d", "module.m.cloud_copy.c", "cloud_lamp.l")],
    "configuration": {
        "provider_config": {"cloud": {"name": "cloud", "full_name": "example/cloud"}},
        "root_module": {
            "resources": [
                resource("cloud_net", "a"), resource("cloud_box", "b", disk=references("module.m.id", "module.m")),
                resource("cloud_lamp", "l", on=references("local.switch"), label={"constant_value": "${not} a reference"})],
            "module_calls": {"m": {
                "source": "example/m/cloud", "expressions": {"net": references("cloud_net.a.id", "cloud_net.a")},
                "module": {
                    "variables": {"net": {}},
                    "outputs": {"id": {"expression": references("cloud_copy.c.id", "cloud_copy.c")}},
                    "resources": [resource("cloud_disk", "d", net=references("var.net")),
                                  resource("cloud_copy", "c", rules=[{"of": references("cloud_disk.d[0].id", "cloud_disk.d[0]",
                                                                                       "cloud_disk.d")}])]}}}}}}


class PlansInJson(InStack):
    """What show -json printed knows its configuration, wherever it is read."""

    def setUp(self) -> None:
        super().setUp()
        write(self.directory, "plan.json", SHOWN)

    def waves(self) -> Any:
        """Return the waves."""
        return json.loads(self.done("order", "-json", "-plan=plan.json"))["waves"]

    def test_the_order_follows_its_references_inside_modules_too(self) -> None:
        self.assertEqual(self.waves(), [["cloud_lamp.l", "cloud_net.a"], ["module.m.cloud_disk.d"],
                                        ["module.m.cloud_copy.c"], ["cloud_box.b"]])

    def test_local_values_are_not_in_it_and_a_line_says_so(self) -> None:
        for command in ("order", "why"):
            ran = self.run_main(command, "-plan=plan.json")
            self.assertIn("omits local values", " ".join((ran.out + ran.err).split()))

    def test_without_its_configuration_it_says_what_is_missing(self) -> None:
        write(self.directory, "plan.json", {name: part for name, part in SHOWN.items() if name != "configuration"})
        for command in ("order", "why"):
            ran = self.run_main(command, "-plan=plan.json")
            self.assertIn("This plan comes without its configuration", ran.out + ran.err)

    def test_the_plans_own_directory_has_them(self) -> None:
        write(self.directory, "main.tf", """
resource "cloud_net" "a" {}
resource "cloud_box" "b" {
  disk = module.m.id
}
resource "cloud_lamp" "l" {
  on = local.switch
}
locals {
  switch = cloud_box.b.id
}
module "m" {
  source = "example/m/cloud"
  net    = cloud_net.a.id
}
""")
        self.assertEqual(self.waves()[-2:], [["cloud_box.b"], ["cloud_lamp.l"]])
        self.assertNotIn("local values", self.done("order", "-plan=plan.json"))

    def test_another_directory_does_not_matter(self) -> None:
        write(self.directory, "main.tf", 'resource "cloud_net" "a" {\n  on = cloud_box.b.id\n}\nresource "cloud_box" "b" {}\n')
        self.assertEqual(self.waves()[0], ["cloud_lamp.l", "cloud_net.a"])

    def test_why_says_that_something_has_no_step(self) -> None:
        plan = {**SHOWN, "resource_changes": SHOWN["resource_changes"][1:]}  # type: ignore[index]
        write(self.directory, "plan.json", plan)
        ran = self.run_main("why", "-plan=plan.json", "cloud_box.b", "cloud_net.a")
        self.assertEqual(ran.status, 2)
        self.assertIn("Error: The plan does not change cloud_net.a", ran.err)


NETWORK = block("aws_vpc.a") + block("aws_subnet.b", "vpc_id = aws_vpc.a.id")
CYCLE = block("aws_vpc.a", "a = aws_vpc.b.id") + block("aws_vpc.b", "a = aws_vpc.a.id")


class OneRootModuleInAFolder(Committed):

    def test_people_get_its_resources_and_scripts_get_the_stack(self):
        self.files({"terraform/main.tf": NETWORK})
        self.assertRegex(self.done("order"), r"(?s)\Awave 1: terraform\n.*\n  wave 2: aws_subnet.b\n")
        for words in ("graph -format=html", "graph -format=svg", "graph -format=mermaid", "order aws_vpc.a"):
            self.assertIn("subnet", self.done(*words.split()), words)
        for words in ("order -json", "graph", "graph -json"):
            self.assertNotIn("subnet", self.done(*words.split()), words)

    def test_its_cycle_is_shown_and_leaves_the_exit_code_alone(self):
        self.files({"terraform/main.tf": CYCLE})
        ran = self.run_main("order")
        self.assertEqual((0, True), (ran.status, "Cycle" in ran.err))

    def test_a_picture_says_which_module_is_not_downloaded(self):
        self.root(block('module "m"', 'source = "acme/m/aws"'))
        for form in ("html", "svg", "mermaid"):
            self.assertIn("not downloaded: run terraform get", self.done("graph", f"-format={form}"))


class ARepositoryOfModules(Committed):

    def test_each_module_is_listed_validated_and_reviewed(self):
        self.files({"modules/net/main.tf": NETWORK, "modules/bad/main.tf": CYCLE})
        self.assertIn("wave 1: modules/bad, modules/net", self.done("order"))
        self.assertIn("Cycle: aws_vpc.a", self.refused("validate"))
        self.assertEqual(2, self.run_main("review").status)


class ARuleBlock(Committed):

    def test_a_plain_review_says_what_it_has_suppressed(self):
        self.files({"main.tf": CYCLE, ".minigraph.hcl": 'rule "loop" { enabled = false }'})
        self.assertEqual([{"rule": "loop", "address": "aws_vpc.a"}], json.loads(self.done("review", "-json"))["suppressed"])
        for words in ((), ("-format=markdown",)):
            self.assertIn("Suppressed by", self.done("review", *words))

    def test_a_mistake_in_it_is_an_error(self):
        for text, told in (('rule "late-raed" { enabled = false }', 'Did you mean "late-read"?'),
                           ('rule "data-loss" { enabled = false }', "cannot be disabled"),
                           ('rule "possible-loss" { enabled = false }', "cannot be disabled"),
                           ('rule "loop" { enabled = true }\n' * 2, "two rule blocks"),
                           ('rule "loop" {}', "Invalid rule block"), ("rule { enabled = false }", "Invalid rule block")):
            self.files({"main.tf": NETWORK, ".minigraph.hcl": text})
            self.assertIn(told, self.refused("review"))


class Habits(Committed):

    def test_each_gets_our_word_for_it(self):
        for words, hint in {"graph -target=a.b": "-focus", "order -target=a.b": "order ADDRESS", "lint": "minigraph review",
                            "graph -o g.svg": "> FILE", "graph -Tsvg": "-format=svg", "order -module-depth=1": "minigraph graph",
                            "graph -destroy": "-type=plan-destroy", "order -workspace=a": "TF_WORKSPACE",
                            "review -env=a": "-environment", "--recursive": "all stacks",
                            "review --disable-rule=a": "{ enabled = false }"}.items():
            told = unwrapped(self.refused(*words.split()))
            self.assertEqual((True, False), (hint in told, "Did you mean" in told), words)

    def test_depth_without_focus_gets_a_warning(self):
        self.root(NETWORK)
        self.assertIn("-depth has no effect", self.run_main("graph", "-depth=1").err)


class TheReportCanBeActedOn(Committed):

    def test_no_command_has_a_hidden_key(self):
        text = block("aws_s3_bucket.a", 'for_each = toset(split(",", var.v))', "bucket = each.key") + 'variable "v" {}\n'
        self.commit({"main.tf": text})
        self.root(text.replace('split(",", var.v)', '[split(",", var.v)[0]]'))
        told = unwrapped(self.run_main("review", "-since=HEAD", "-var=v=a,b").out)
        self.assertEqual((True, False), ("terraform state list" in told, "state rm '" in told))

    def test_an_encrypted_tfvars_file_blocks_only_if_it_changes(self):
        text = 'variable "v" {}\n' + block("aws_s3_bucket.a", "bucket = var.v")
        for name in ("terraform.tfvars", "prod.tfvars"):
            self.commit({"main.tf": text, name: b"\0GITCRYPT\0a"})
            self.assertEqual("pass", self.reviewed({"main.tf": text + NETWORK})[1]["verdict"])
            self.assertEqual("risk", self.reviewed({name: b"\0GITCRYPT\0b"})[1]["verdict"])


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
