"""Stories of the engine in real processes, on every system. CI also runs them with a Windows Python."""
import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
import time
import unittest
from pathlib import Path

from engine import file, thing
from features import ON_WINDOWS
from native import block
from support import CODE, FIXTURES, PATIENCE, files_left_in, main, temporary_directory, unwrapped

import bytecode

STATE = "terraform.tfstate"
SLEEP = block("time_sleep.s", 'create_duration = "%s"', "depends_on = [local_file.a]")
# Runs the command of each line that it reads, so that several processes can start theirs at one moment.
WAITING_FOR_COMMANDS = """
for line in sys.stdin:
    sys.stdout = sys.stderr = io.StringIO()
    print(main.main(line.split()), file=sys.__stdout__, flush=True)
"""
only_on_windows = unittest.skipUnless(ON_WINDOWS, "only on Windows does an open file keep others out")


class WithProcesses(unittest.TestCase):

    def setUp(self):
        holder = temporary_directory()
        self.addCleanup(holder.cleanup)
        self.directory = Path(holder.name)

    def root(self, text):
        (self.directory / "main.tf").write_bytes(text.encode())

    def start(self, *words, code="sys.exit(main.main())"):
        folder = os.path.dirname(bytecode.compiled(CODE / "main.py"))
        code = f"import io, signal, sys\nsys.path.insert(0, {folder!r})\nimport main\n{code}"
        process = subprocess.Popen([sys.executable, "-c", code, *words], cwd=self.directory,
                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.addCleanup(lambda: (process.kill(), process.stdout.closed or process.communicate()))
        return process

    def ended(self, process, status=0):
        out, err = process.communicate(timeout=PATIENCE)
        self.assertEqual(status, process.returncode, err.decode())
        return unwrapped(err.decode()) if status else out.decode()

    def done(self, *words):
        return self.ended(self.start(*words))

    def refused(self, *words):
        return self.ended(self.start(*words), 1)

    def wait_for(self, process, words):
        self.assertTrue(any(words.encode() in line for line in process.stdout), f"it never printed {words}")

    def sleeping_apply(self, duration="10m"):
        """Return an apply that has written a.txt, and sleeps."""
        self.root(file("a", '"a"') + SLEEP % duration)
        process = self.start("apply")
        self.wait_for(process, "time_sleep.s: Creating")
        return process

    def held(self, state=STATE):
        return sorted(each["name"] for each in json.loads((self.directory / state).read_bytes())["resources"])

    def litter(self):
        return [name for name in os.listdir(self.directory) if name.endswith((".journal", ".lock.info", ".tmp"))]


class TheDemo(WithProcesses):

    def test_lives_through_all_six_commands(self):
        demo = (FIXTURES / "demo" / "main.tf.json").read_bytes()
        (self.directory / "main.tf.json").write_bytes(demo.replace(b'"1s"', b'"10ms"'))
        printed = "".join(self.done(command) for command in ("validate", "order", "graph", "plan"))
        self.assertEqual((False, ["main.tf.json"]), ("\r" in printed, files_left_in(self.directory)))
        self.assertIn("10 added", self.done("apply"))
        self.done("plan", "-detailed-exitcode")
        self.assertIn("10 destroyed", self.done("destroy"))
        self.assertEqual(([], [], 10), (self.held(), self.litter(), len(self.held(f"{STATE}.backup"))))


class AStack(WithProcesses):

    def test_takes_a_saved_plan_once_and_then_the_state_commands(self):
        self.root(thing("a") + thing("b"))
        self.done("plan", "-out=next.plan")
        self.done("apply", "next.plan")
        self.assertIn("Saved plan is stale", self.refused("apply", "next.plan"))
        self.done("state", "mv", "terraform_data.a", "terraform_data.c")
        self.done("state", "rm", "terraform_data.b")
        self.assertEqual((["c"], []), (self.held(), self.litter()))

    def test_replaces_and_destroys_a_read_only_file_and_keeps_its_bytes(self):
        for word in ("one", "two"):
            self.root(file("a", f'"{word}\\né\\n"', 'file_permission = "0400"'))
            self.done("apply")
            self.assertEqual(f"{word}\né\n".encode(), (self.directory / "a.txt").read_bytes())
        self.done("destroy")
        self.assertFalse((self.directory / "a.txt").exists())


class TheLock(WithProcesses):

    @contextlib.contextmanager
    def lock_of_the_real_tools(self):
        """Yield whether the state could be locked with their call, and their range of bytes."""
        with open(self.directory / STATE, "a+b") as state:
            if ON_WINDOWS:
                import ctypes
                import msvcrt
                handle = ctypes.c_void_p(msvcrt.get_osfhandle(state.fileno()))
                from_start = ctypes.create_string_buffer(32)
                yield bool(ctypes.windll.kernel32.LockFileEx(handle, 3, 0, 0, ctypes.c_uint32(2 ** 32 - 1), from_start))
            else:
                yield main.take_lock(state)

    def test_keeps_out_a_second_process_and_the_real_tools_but_no_reader(self):
        self.sleeping_apply()
        self.assertIn("OperationTypeApply", self.refused("plan"))
        with self.lock_of_the_real_tools() as is_taken:
            self.assertFalse(is_taken)
        self.done("state", "list")

    def test_of_the_real_tools_keeps_us_out_until_it_ends(self):
        self.root(thing("a"))
        with self.lock_of_the_real_tools():
            self.assertIn("Error acquiring the state lock", self.refused("apply"))
            waiting = self.start("apply", "-lock-timeout=60s")
            self.wait_for(waiting, "Acquiring state lock")
        self.ended(waiting)
        self.assertEqual(["a"], self.held())

    def test_lets_commands_that_start_together_create_an_object_once(self):
        """MINIGRAPH_RACES sets the number of trials."""
        self.root(block("random_pet.p", "length = 6")
                  + block("local_file.f", 'filename = "out/${random_pet.p.id}"', 'content = "x"'))
        processes = [self.start(code=WAITING_FOR_COMMANDS) for _ in range(3)]
        for trial in range(int(os.environ.get("MINIGRAPH_RACES", 40))):
            folder = self.directory / str(trial)
            folder.mkdir()
            shutil.copyfile(self.directory / "main.tf", folder / "main.tf")
            commands = ["apply", "apply"]
            commands.insert(trial % 3, "plan")
            for process, command in zip(processes, commands):
                os.write(process.stdin.fileno(), f"-chdir={trial} {command}\n".encode())
            ends = [(command, int(process.stdout.readline())) for process, command in zip(processes, commands)]
            if ("apply", 0) in ends:
                self.assertEqual((["f", "p"], 1), (self.held(f"{trial}/{STATE}"), len(os.listdir(folder / "out"))))
            else:  # The file that a refused command has made stays, since the plan held its lock.
                self.assertEqual(["main.tf"], [name for name in os.listdir(folder) if name != STATE])
                self.assertFalse((folder / STATE).exists() and (folder / STATE).stat().st_size)


class ARunThatIsEnded(WithProcesses):

    def test_by_a_kill_is_recovered(self):
        process = self.sleeping_apply()
        process.kill()
        process.wait()
        self.done("destroy")
        self.assertEqual((False, [], []), ((self.directory / "a.txt").exists(), self.held(), self.litter()))

    def test_by_any_of_the_signals_to_stop_saves_what_was_done(self):
        self.root(file("a", '"a"') + SLEEP % "2000h")
        for number in [signal.SIGINT, signal.SIGBREAK if ON_WINDOWS else signal.SIGTERM]:
            (self.directory / STATE).unlink(missing_ok=True)
            code = ("sleep = main.Stop.sleep\n"
                    f"main.Stop.sleep = lambda *given: (signal.raise_signal({number:d}), sleep(*given))\n"
                    "sys.exit(main.main())")
            self.assertIn("Interrupt received", self.ended(self.start("apply", code=code), 1))
            self.assertEqual((["a"], []), (self.held(), self.litter()))


@only_on_windows
class AFileThatAnotherProgramHasOpen(WithProcesses):

    def test_is_waited_for(self):
        self.root(file("a", '"a"'))
        self.done("apply")
        with open(self.directory / "a.txt"):
            process = self.start("destroy")
            self.wait_for(process, "Destroying")
            time.sleep(0.3)
        self.ended(process)
        self.assertEqual([], self.held())

    def test_is_named_in_the_end_and_the_journal_keeps_the_work(self):
        self.root(thing("a"))
        self.done("apply")
        self.root(thing("a") + thing("b"))
        with open(self.directory / f"{STATE}.backup", "w"):
            self.assertIn("backup: another program is using the file", self.refused("apply"))
        self.done("refresh")
        self.assertEqual((["a", "b"], []), (self.held(), self.litter()))
