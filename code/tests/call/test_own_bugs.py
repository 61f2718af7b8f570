"""An unexpected exception is told as a bug of minigraph."""
import contextlib
import io
import sys
from unittest import mock

from support import InStack, main


class ACrash(InStack):

    def crashed(self, *words):
        """Return the exit code and the errors of the console script, when it has a bug."""
        with contextlib.ExitStack() as stack:
            stack.enter_context(mock.patch.object(main, "run_named_command", lambda *_: {}["lacking"]))
            stack.enter_context(mock.patch.object(main, "gc"))
            stack.enter_context(mock.patch.object(main, "exit_status", lambda argv: main.run_command(argv)))
            stack.enter_context(mock.patch.object(sys, "argv", ["minigraph", *words]))
            leave = stack.enter_context(mock.patch.object(main, "leave"))
            errors = stack.enter_context(contextlib.redirect_stderr(io.StringIO()))
            main.command()
        return leave.call_args.args[0], errors.getvalue()

    def test_is_ours_and_comes_with_what_to_report(self):
        status, told = self.crashed("review", "-since=main...")
        self.assertEqual(1, status)
        self.assertRegex(told, rf"(?s)bug in minigraph.*version: {main.VERSION},.*command: minigraph review -since=main\.\.\.\n"
                               r"Traceback.*KeyError: 'lacking'\n\Z")

    def test_is_no_answer_of_why(self):
        self.assertEqual([2, 2], [self.crashed(*words.split())[0] for words in ("why a b", "-chdir . why a b")])

    def test_does_not_print_the_values_of_variables(self):
        told = self.crashed("plan", "-var=password=hunter22", "-var", "token=hunter22")[1]
        self.assertIn("plan -var=password=... -var token=...\n", told)

    def test_reaches_a_program_that_calls_main(self):
        with mock.patch.object(main, "run_named_command", lambda *_: {}["lacking"]):
            self.assertRaises(KeyError, main.main, ["order"])
