"""smoke.sh judges our graph by that of a real tool, and a fault in main.py cannot fool it.

A script with a fixed answer stands in for the tool, except in the last class.
"""
import os
import shlex
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

import bytecode
from support import CODE, InStack, sampled, write

from case_tools import write_files

REAL_TOOL = shutil.which("tofu") or shutil.which("terraform")

STACK = """
resource "terraform_data" "left" {}
resource "terraform_data" "right" {}
locals { right = terraform_data.right.id }
resource "terraform_data" "roof" { input = [terraform_data.left.id, local.right] }
resource "terraform_data" "flag" { input = [terraform_data.left.id, terraform_data.roof.id] }
"""
# The edges that "tofu graph -type=plan" of OpenTofu 1.11.5 draws for it, without the provider's close and the root.
ITS_GRAPH = r"""
"[root] local.right (expand)" -> "[root] terraform_data.right (expand)"
"[root] terraform_data.flag (expand)" -> "[root] terraform_data.roof (expand)"
"[root] terraform_data.left (expand)" -> "[root] provider[\"terraform.io/builtin/terraform\"]"
"[root] terraform_data.right (expand)" -> "[root] provider[\"terraform.io/builtin/terraform\"]"
"[root] terraform_data.roof (expand)" -> "[root] local.right (expand)"
"[root] terraform_data.roof (expand)" -> "[root] terraform_data.left (expand)"
"""


@unittest.skipUnless(os.name == "posix" and shutil.which("bash"), "needs bash")
class Smoke(InStack):
    """The directory holds a stack, a copy of smoke.sh, and the folder bin, which is first on the PATH."""

    def setUp(self):
        super().setUp()
        write(self.directory, "main.tf", STACK)
        shutil.copy(CODE / "smoke.sh", self.directory)
        os.mkdir(self.path("bin"))
        os.environ["PATH"] = self.path("bin") + os.pathsep + os.environ["PATH"]
        self.program("python3", f'exec {shlex.quote(sys.executable)} "$@"')

    def program(self, name, script):
        """Put a shell script on the PATH."""
        write(self.directory, f"bin/{name}", f"#!/bin/sh\n{script}\n")
        os.chmod(self.path(f"bin/{name}"), 0o755)

    def tofu_draws(self, dot):
        """Let tofu answer with this graph."""
        self.program("tofu", f"cat <<'END'\n{dot}\nEND")

    def smoke(self, fault="", words=("smoke.sh", ".")):
        """Return the exit status and the lines about the stack. ``fault`` is code that changes ``main``."""
        compiled = str(Path(bytecode.compiled(bytecode.MAIN)).parent)
        write(self.directory, "main.py", f"import sys\nsys.path.insert(0, {compiled!r})\nimport main\n{fault}\nmain.command()\n")
        done = subprocess.run(["bash", *words], cwd=self.directory, capture_output=True, encoding="utf-8")
        self.assertEqual("", done.stderr)
        return done.returncode, [" ".join(line.split()) for line in done.stdout.splitlines()[:-1]]


class OurGraphCountsAsItIsPrinted(Smoke):

    def setUp(self):
        super().setUp()
        self.tofu_draws(ITS_GRAPH)

    def differences(self, fault):
        """Return the differences for which smoke.sh fails."""
        status, lines = self.smoke(fault)
        self.assertEqual(1, status, lines)
        return [line.replace("terraform_data.", "") for line in lines[1:]]

    def test_a_sound_graph_is_the_same(self):
        self.assertEqual((0, ["same .: 4 resources, 3 edges"]), self.smoke())

    def test_an_edge_that_the_reduction_loses_is_a_difference(self):
        fault = "main.transitive_reduction = lambda deps: {node: set(sorted(deps[node])[-1:]) for node in deps}"
        self.assertEqual(["only in tofu: roof -> left"], self.differences(fault))

    def test_an_added_edge_is_a_difference(self):
        fault = ("sound = main.render_dot\n"
                 "main.render_dot = lambda deps, *more: sound({**deps, 'terraform_data.left': {'terraform_data.right'}}, *more)")
        self.assertEqual(["only in minigraph: left -> right"], self.differences(fault))

    def test_an_edge_that_a_longer_path_implies_is_a_difference(self):
        self.assertEqual(["only in minigraph: flag -> left"], self.differences("main.reduced_around = lambda deps: deps"))

    def test_an_edge_that_is_lost_with_the_local_value_on_its_way_is_a_difference(self):
        fault = "main.contract = lambda deps, keep, *_: {node: deps[node] & set(keep) for node in keep}"
        self.assertEqual(["only in tofu: roof -> right"], self.differences(fault))

    def test_a_node_that_is_no_resource_is_a_difference(self):
        self.assertIn("only in minigraph: local.right", self.differences("main.is_resource = lambda address: True"))


class WhatOnlyTheStateHasIsNoDifference(Smoke):

    def with_deleted_block(self):
        """Leave terraform_data.goes in the state."""
        write(self.directory, "main.tf", STACK + 'resource "terraform_data" "goes" {}\n')
        self.done("apply")
        write(self.directory, "main.tf", STACK)

    def test_an_orphan_or_a_deposed_object_stands_for_its_block_whatever_its_key(self):
        self.with_deleted_block()
        for rest in sampled((" (orphan)", "[0] (orphan)", r'[\"[::1] \\\" -> x\"] (orphan)', " (deposed 00000001)"), 2):
            self.tofu_draws(f'{ITS_GRAPH}"[root] terraform_data.goes{rest}"')
            self.assertEqual((0, ["same .: 5 resources, 3 edges"]), self.smoke(), rest)

    def test_we_need_not_draw_a_deleted_data_source_or_an_orphan_of_a_remote_state(self):
        self.tofu_draws(f'{ITS_GRAPH}"[root] data.local_file.in (orphan)"\n"[root] terraform_data.goes (orphan)"')
        self.assertEqual((0, ["same .: 4 resources, 3 edges"]), self.smoke())

    def test_a_block_that_the_tool_does_not_know_at_all_is_still_a_difference(self):
        self.with_deleted_block()
        self.tofu_draws(ITS_GRAPH)
        self.assertEqual((1, ["differs .: 5 resources, 3 edges", "only in minigraph: terraform_data.goes"]), self.smoke())


class WhatCannotBeComparedIsNamed(Smoke):

    def test_if_only_the_tool_refuses_it_is_named(self):
        self.program("tofu", "echo 'Error: Too new' >&2; exit 1")
        self.assertEqual((1, ["differs .: only tofu refuses it:", "Error: Too new"]), self.smoke())

    def test_if_only_minigraph_refuses_it_is_named(self):
        self.tofu_draws(ITS_GRAPH)
        self.assertEqual((1, ["differs .: only minigraph refuses it:", "Error: Too new"]),
                         self.smoke("sys.exit('Error: Too new')"))

    def test_a_stack_with_actions_is_skipped(self):
        self.tofu_draws(f'{ITS_GRAPH}"[root] action.local_command.x triggered by terraform_data.flag (plan)"')
        self.assertEqual((1, ["skipped .: it has actions, and the graph of tofu does not show when they run"]), self.smoke())

    def test_a_stack_that_the_tool_draws_but_does_not_validate_is_refused_by_both(self):
        self.program("tofu", 'case "$*" in *validate*) echo "Error: Theirs" >&2; exit 1;; esac')
        self.assertEqual((1, ["skipped .: both refuse it, but not for a cycle:", "Error: Theirs", "Error: Ours"]),
                         self.smoke("sys.exit('Error: Ours')"))

    def test_a_named_directory_that_is_skipped_fails_the_run_although_another_is_the_same(self):
        self.tofu_draws(ITS_GRAPH)
        self.assertEqual((1, ["same .: 4 resources, 3 edges", "skipped bin: it holds no configuration"]),
                         self.smoke(words=("smoke.sh", ".", "bin")))

    def test_of_the_fixtures_only_the_demo_fails_the_run_if_it_is_skipped(self):
        self.program("tofu", f"test -f \"${{1#-chdir=}}/broken\" && echo Error >&2 && exit 1\ncat <<'END'\n{ITS_GRAPH}\nEND")
        write_files(self.directory, {"tests/plain_shell.py": (CODE / "tests/plain_shell.py").read_text(encoding="utf-8"),
                                     **{f"fixtures/{name}/main.tf": STACK for name in ("demo", "other", "sound")}})
        for name, status in (("other", 0), ("demo", 1)):
            write_files(self.directory, {f"fixtures/{name}/broken": ""})
            self.assertEqual(status, self.smoke(words=["smoke.sh"])[0], name)


class TheScriptFindsMainPy(Smoke):

    def setUp(self):
        super().setUp()
        self.tofu_draws(ITS_GRAPH)

    def test_through_a_link(self):
        os.symlink("../smoke.sh", self.path("bin/smoke"))
        self.assertEqual(0, self.smoke(words=("bin/smoke", "."))[0])

    def test_with_cdpath_set(self):
        os.environ["CDPATH"] = "."
        self.assertEqual(0, self.smoke(words=("bin/../smoke.sh", "."))[0])


class ACycleIsTheSameIfItsMembersAre(Smoke):

    def judged(self, needs, *cycles, fault=""):
        """Return the status for local values with these needs, if the tool names these cycles."""
        lines = [f"{name} = [{', '.join(f'local.{each}' for each in others)}]" for name, others in needs.items()]
        write(self.directory, "main.tf", "locals {\n" + "\n".join(lines) + "\n}\n")
        self.tofu_refuses(*(", ".join(f"local.{name} (expand)" for name in cycle) for cycle in cycles))
        return self.smoke(fault)[0]

    def tofu_refuses(self, *cycles):
        self.program("tofu", "".join(f"echo 'Error: Cycle: {cycle}' >&2\n" for cycle in cycles) + "exit 1")

    def test_a_shortcut_hides_no_member(self):
        self.assertEqual(0, self.judged({"a": "b", "b": "ac", "c": "a"}, "cab"))

    def test_a_member_that_only_one_side_has_is_a_difference(self):
        self.assertEqual(1, self.judged({"a": "b", "b": "a", "c": "a"}, "cab"))
        self.assertEqual(1, self.judged({"a": "b", "b": "ac", "c": "a"}, "ab"))

    def test_two_cycles_are_not_one_cycle_of_all_their_members(self):
        apart = {"a": "b", "b": "a", "c": "ad", "d": "c"}
        self.assertEqual((0, 1), (self.judged(apart, "ab", "dc"), self.judged(apart, "abcd")))

    def test_the_variables_and_outputs_of_a_module_are_members_and_its_start_and_end_are_not(self):
        write_files(self.directory, {"m/main.tf": 'variable "v" {}\noutput "o" { value = var.v }\n',
                                     "main.tf": 'module "a" {\n  source = "./m"\n  v = module.a.o\n}\n'})
        self.tofu_refuses("module.a.var.v (expand, reference), module.a.var.v (expand, input), module.a (close), "
                          "module.a.output.o (expand)")
        self.assertEqual((0, ["same .: both refuse: a cycle of module.a.output.o, module.a.var.v"]), self.smoke())


@unittest.skipUnless(REAL_TOOL, "needs tofu or terraform")
class WithARealTool(Smoke):

    def real(self, *words):
        """Run a command of the tool, which must end well."""
        subprocess.run([REAL_TOOL, *words], cwd=self.directory, capture_output=True, check=True)

    def test_blocks_that_are_deleted_renamed_or_moved_and_not_yet_applied_are_no_difference(self):
        kept = STACK + """
            module "emptied" {
              source     = "./inner"
              for_each   = toset(["a.b]"])
              depends_on = [terraform_data.flag]
            }
            resource "terraform_data" "behind_the_module" { depends_on = [module.emptied, terraform_data.flag] }
        """
        os.mkdir(self.path("inner"))
        write(self.directory, "inner/main.tf", 'resource "terraform_data" "inside" { count = 2 }\n')
        write(self.directory, "main.tf", kept + r"""
            module "deleted" { source = "./inner" }
            resource "terraform_data" "größe-1" { for_each = toset(["[::1]:80", "a\"] -> \"b\\"]) }
            resource "terraform_data" "tainted" { input = terraform_data.flag.id }
            resource "terraform_data" "old_name" {}
            resource "terraform_data" "from" {}
        """)
        self.real("init")
        self.real("apply", "-auto-approve")
        self.real("taint", "terraform_data.tainted")
        write(self.directory, "inner/main.tf", "")
        write(self.directory, "main.tf", kept + """
            resource "terraform_data" "new_name" {}
            resource "terraform_data" "to" {}
            moved {
              from = terraform_data.from
              to   = terraform_data.to
            }
        """)
        self.real("init")
        self.assertEqual((0, ["same .: 13 resources, 4 edges"]), self.smoke())
