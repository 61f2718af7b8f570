"""What an apply shows on a terminal, and how it ends when its output or its user stops it."""
import io
import itertools
import os
import re
import signal
from unittest import mock

from native import block
from support import main
from tables import Specs

STACK = (block("time_sleep.a", 'create_duration = "1h"')
         + block("terraform_data.b", "input = time_sleep.a.id"))


class Terminal(io.StringIO):

    def isatty(self):
        return True


class OnATerminal(Specs):

    stream = Terminal

    def test_a_status_line_names_what_runs_and_what_waits_for_it_and_goes_at_the_end(self):
        self.root(STACK)
        ticks = itertools.count()
        with mock.patch("os.get_terminal_size", return_value=os.terminal_size((200, 24))), \
                mock.patch("time.monotonic", lambda: next(ticks) / 2), \
                mock.patch("signal.alarm"), mock.patch.dict(os.environ, TERM="xterm"):
            shown = self.done("apply", "-no-color").split("\r\x1b[K")
        lines = dict.fromkeys(re.sub(r"\d+s", "Ns", each) for each in shown if "\n" not in each)
        self.says("\n".join(lines), """
            0 of 2 done
            0 of 2 done · 1 running, longest time_sleep.a (Ns) · terraform_data.b waits for it · at
                least Ns to go
            1 of 2 done
            1 of 2 done · 1 running, longest terraform_data.b (Ns)""")
        self.says(shown[-1], "Apply complete! Resources: 2 added, 0 changed, 0 destroyed.")


class AnInterrupt(Specs):

    def test_the_running_step_ends_and_no_other_begins(self):
        self.root(STACK)

        def interrupted(stop, seconds):
            signal.getsignal(signal.SIGINT)(signal.SIGINT, None)
        with mock.patch.object(main.Stop, "sleep", interrupted), mock.patch("os.write") as written:
            ran = self.run_main("apply")
        self.assertEqual((1, {"time_sleep.a": ["current"]}), (ran.status, self.objects()))
        self.says(written.call_args.args[1].decode() + ran.err, """
            Interrupt received.
            Please wait for minigraph to exit or data loss may occur.
            Gracefully shutting down...

            The run did not complete: 1 completed, 1 not started.
            What was done is in the state; a new run goes on from there.""")

    def test_before_the_first_step_nothing_is_changed(self):
        self.root(STACK)
        with mock.patch("main.make_plan", lambda *_: signal.raise_signal(signal.SIGTERM)), \
                mock.patch("os.write"):
            self.says(self.refused("apply"), """
            Error: Interrupted

            No step had started; nothing was changed.""")


class OutputThatFails(Specs):

    def applied(self, error):
        """Apply with an output that fails from the first step on."""
        class Failing(io.StringIO):
            def write(self, text):
                if "Creat" in text:
                    raise error
                return super().write(text)
        self.root(STACK)
        self.stream = Failing
        return self.run_main("apply").status, [*self.objects()]

    def test_a_full_disk_does_not_stop_the_work(self):
        self.assertEqual((0, ["terraform_data.b", "time_sleep.a"]), self.applied(OSError))

    def test_a_closed_pipe_stops_it_after_the_running_step(self):
        self.assertEqual((141, ["time_sleep.a"]), self.applied(BrokenPipeError))
