"""Leaves the files of a stack as an apply does that is killed in a step."""
from unittest import mock

from native import block
from support import main, unwrapped
from tables import Specs

JOURNAL = ".terraform.tfstate.journal"
ENTRIES = f"{JOURNAL}/entries"
FILE = block("local_file.f", 'filename = "f.txt"', 'content = "whole"')
OTHER = block("local_file.g", 'filename = "g.txt"', 'content = "other"')
NOT_SAVED = """The state file is unchanged. Run "minigraph refresh" to update the state file before you use OpenTofu or
Terraform, which do not read the journal."""
SWITCH_BACK = "If you have switched branches since, switch back first."


class AfterAKill(Specs):

    def killed(self, text, operation="create", kind="local_file"):
        """Apply, and then put back the files as they were when a step began."""
        self.root(text)
        provider, kept = main.PROVIDERS[kind], {}
        real = getattr(provider, operation)

        def step(*given):
            kept.update({name: self.text(name) for name in (ENTRIES, "terraform.tfstate")})
            return real(*given)
        with mock.patch.object(provider, operation, step):
            self.done("apply")
        self.finished = self.state()
        self.files(kept)

    def recovered(self):
        ran = self.run_main("plan")
        self.assertEqual(0, ran.status, ran.err)
        told = unwrapped(ran.err).replace(unwrapped(NOT_SAVED), "").replace(SWITCH_BACK, "")
        return " ".join([told, *self.planned()])
