"""The state file is the old text or the new one, whichever write fails and whenever a signal comes."""
import errno
import io
import itertools
import json
import os
import signal
from pathlib import Path
from unittest import mock

import crash
from engine import Engine, thing
from features import needs_signals
from native import block
from support import main, unwrapped

STACK = block('variable "n"', "default = 2") + thing("a", "count = var.n", 'input = format("%900d", count.index)')


def failing_last_write():
    """Let each write of the state file fail, except for those of a run that goes on."""
    write = main.StateFile.write

    def fail(file, text):
        if next(main.pieces_of(text), b"").startswith(b"{"):
            raise OSError(errno.EIO, "Input/output error")
        write(file, text)
    return mock.patch.object(main.StateFile, "write", fail)


class Disk:
    """Stands in for open() in main.py. ``room`` says how many bytes of a write the disk takes."""

    def __init__(self):
        self.has_failed = False

    def freed(self, size):
        """Take note that a file has shrunk."""

    def open(self, path, mode="r", buffering=-1, **more):
        if mode not in ("wb", "a+b"):
            return open(path, mode, buffering, **more)
        file = FileOnDisk(path, mode)
        file.disk = self
        if not buffering:
            return file
        return io.BufferedRandom(file) if mode == "a+b" else io.BufferedWriter(file)


class FileOnDisk(io.FileIO):

    def write(self, data):
        size = self.disk.room(len(data))
        if not size:
            self.disk.has_failed = True
            raise OSError(errno.ENOSPC, "No space left on device")
        return super().write(data[:size])

    def truncate(self, size):
        self.disk.freed(os.fstat(self.fileno()).st_size - size)
        return super().truncate(size)


class FailsOnce(Disk):

    def __init__(self, number, share):
        super().__init__()
        self.shares = itertools.chain([1] * number, [share, 0] if share else [0], itertools.repeat(1))

    def room(self, size):
        return int(size * next(self.shares))


class FillsUp(Disk):

    def __init__(self, free):
        super().__init__()
        self.free = free

    def room(self, size):
        taken = min(size, self.free)
        self.free -= taken
        return taken

    def freed(self, size):
        self.free += size


class AWriteThatFails(Engine):

    def setUp(self):
        super().setUp()
        self.applied(STACK)
        self.before = self.text()

    def ids(self):
        return [each["attributes"]["id"] for each in self.state()["resources"][0]["instances"]]

    def run_on(self, disk, *words):
        """Run a command on the first state. Whatever happens, the state file is whole and the ids stay."""
        for name in self.names():
            if name.startswith((".terraform.", "terraform.")):
                os.unlink(self.path(name))
        Path(self.path("terraform.tfstate")).write_text(self.before)
        first = self.ids()[0]
        with mock.patch.object(main, "open", disk.open, create=True):
            ran = self.run_main(*words)
        self.assertEqual(first, self.ids()[0], ran.err)
        marks = ("", " ") if crash.JOURNAL in self.names() else ("",)
        is_old = self.text() in [self.before + mark for mark in marks]
        self.assertTrue(is_old or self.state()["serial"] > json.loads(self.before)["serial"])
        return ran

    def check_apply(self, disk):
        ran = self.run_on(disk, "apply", "-var=n=5")
        made = {line.partition("[id=")[2][:-1] for line in ran.out.splitlines() if "Creation complete" in line}
        if made - {*self.ids()}:
            self.assertRegex(unwrapped(ran.err), "(?s)The journal .*tfstate.journal .*minigraph refresh")
        self.done("apply", "-var=n=5")
        self.assertEqual(5, len(self.ids()))
        # Only if the disk takes neither the journal nor the state, a step is lost. The error names it.
        named = ran.err.count("create terraform_data.a[") if isinstance(disk, FillsUp) else 0
        self.assertLessEqual(len(made - {*self.ids()}), named, ran.err)

    def each_write_in_turn(self, check):
        for share in (0, 0.5):
            for number in itertools.count():
                check(disk := FailsOnce(number, share))
                if not disk.has_failed:
                    break
            self.assertGreater(number, 1)

    def test_in_an_apply_forgets_no_object(self):
        self.each_write_in_turn(self.check_apply)

    def test_in_state_rm_or_in_a_saved_plan_leaves_the_state_whole(self):
        for words in (("state", "rm", "terraform_data.a[1]"), ("plan", "-out=p", "-var=n=5")):
            def check(disk, words=words):
                self.run_on(disk, *words)
                self.done("apply")
                self.assertEqual(2, len(self.ids()))
            self.each_write_in_turn(check)

    def test_in_a_command_on_the_state_says_what_to_run(self):
        told = unwrapped(self.run_on(FillsUp(1000), "taint", "terraform_data.a[0]").err)
        self.assertIn("no space left on device. No object is forgotten. Run the command again", told)

    def test_on_a_disk_of_any_size_cuts_nothing(self):
        for free in itertools.count(0, 2000):
            self.check_apply(disk := FillsUp(free))
            if not disk.has_failed:
                break

    def test_in_a_recovery_says_that_the_journal_still_has_the_objects(self):
        with failing_last_write():
            self.refused("apply", "-var=n=5")
            for words in (("apply", "-var=n=5"), ("state", "rm", "terraform_data.a[0]")):
                self.assertRegex(unwrapped(self.refused(*words)), "(?s)nput/output error.*tfstate.journal has.*minigraph refresh")
        self.assertIn("0 added", self.done("apply", "-var=n=5"))


class ASignalWaitsUntilTheStateFileIsWhole(Engine):
    AFTER_TRUNCATE = """
import sys
signal.signal({number}, signal.SIG_DFL)  # a job in the background ignores some
def send(frame, event, called):
    text = event == "c_return" and called.__name__ == "truncate" and frame.f_back and frame.f_back.f_back
    if text and text.f_back.f_code.co_name == "refill" and next(main.pieces_of(text.f_back.f_locals["text"]))[:1] == b"{{":
        sys.setprofile(None)
        os.kill(os.getpid(), {number})
sys.setprofile(send)
"""

    def interrupted(self, number, *words):
        ended = crash.run(Path(self.directory), *words, patch=self.AFTER_TRUNCATE.format(number=int(number)))
        self.assertNotEqual(0, ended.status, ended)
        self.assertNotIn("Traceback", ended.stderr)
        return ended.stderr

    def count(self):
        return len(self.state()["resources"][0]["instances"])

    @needs_signals
    def test_in_an_apply_in_state_rm_and_in_a_recovery(self):
        for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
            self.applied(STACK)
            self.interrupted(number, "apply", "-var=n=3")
            self.assertEqual(3, self.count(), number)
            self.interrupted(number, "state", "rm", "terraform_data.a[2]")
            self.assertEqual(2, self.count(), number)
            with failing_last_write():
                self.refused("apply", "-var=n=4")
            self.assertNotIn("nothing was changed", self.interrupted(number, "apply", "-var=n=4"))
            self.assertEqual(4, self.count(), number)


class AStateThatIsLeftWithItsPadding(Engine):

    def test_is_read_like_any_other(self):
        self.applied(STACK)
        with open(self.path("terraform.tfstate"), "a") as file:
            file.write(" " * 5000)
        self.assertIn("No changes", self.done("plan"))
