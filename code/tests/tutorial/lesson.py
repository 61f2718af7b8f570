"""What the specs in this folder share: a directory to work in, readers of plans and logs, and sleeps that take no time."""
import contextlib
import os
import re
import shutil
import sys
import threading
from pathlib import Path
from typing import Any
from collections.abc import Iterator
from unittest import mock

sys.path.append(str(Path(__file__).resolve().parent.parent))  # so that the specs also run from this folder
from support import FIXTURES, PATIENCE, InStack, config, deps, failing, files_left_in, main, unwrapped, write  # noqa: E402, F401


class Lesson(InStack):
    """A fresh directory for each spec. InStack has the methods that run commands in it."""

    def copy(self, fixture: str) -> None:
        """Copy the files of a fixture into the directory."""
        shutil.copytree(FIXTURES / fixture, self.directory, dirs_exist_ok=True, copy_function=shutil.copyfile,
                        ignore=shutil.ignore_patterns("*.tfstate*", "out"))  # in case someone has applied it there
        os.chmod(self.directory, 0o700)  # the clone may be read-only

    def edit(self, old: str, new: str, name: str = "main.tf.json") -> None:
        """Replace a text in a file, as sed would."""
        self.assertIn(old, self.text(name))
        Path(self.path(name)).write_text(self.text(name).replace(old, new), encoding="utf-8")

    def argument(self, address: str, name: str) -> str:
        """Return what the plan prints for one attribute of a new resource."""
        return re.findall(rf"^ +\+ {name} += (.*)$", block(self.done("plan"), address), re.MULTILINE)[0]

    def steps(self) -> list[str]:
        """Return the waves of the next apply, with the type terraform_data left out of the addresses."""
        order = self.done("order", "-type=apply").replace("terraform_data.", "")
        return re.findall(r"^wave \d+: (.*)$", order, re.MULTILINE)


def files(directory: str) -> set[str]:
    """Return the files below a directory."""
    return {Path(where, name).relative_to(directory).as_posix()
            for where, _, names in os.walk(directory) for name in files_left_in(where) if name in names}


def started(log: str) -> list[str]:
    """Return the steps of a log in the order in which they started."""
    found = re.findall(r"^(\w+\.\w+)( \(deposed object \w+\))?: (Creating|Modifying|Destroying)\.\.\.", log, re.MULTILINE)
    return [address + (" (deposed)" if deposed else " (destroy)" if verb == "Destroying" else "")
            for address, deposed, verb in found]


def block(plan: str, address: str) -> str:
    """Return the block of one resource in the text of a plan."""
    return re.findall(rf"^  # {address} [^\n]*\n.*?^    \}}$", plan, re.MULTILINE | re.DOTALL)[0]


class Sleepless(main.Provider):
    """time_sleep without its sleep: adds up what was asked for, and counts how many sleep at once.

    With ``together`` a sleep ends only when that many sleep at the same time.
    """

    def __init__(self, together: int = 1) -> None:
        self.seconds, self.now, self.most_at_once = 0.0, 0, 0
        self.lock, self.barrier = threading.Lock(), threading.Barrier(together, timeout=PATIENCE)

    def create(self, planned: dict[str, Any], runtime: Any) -> dict[str, Any]:
        with self.lock:
            self.now += 1
            self.most_at_once = max(self.most_at_once, self.now)
            self.seconds += main.parse_duration(planned["create_duration"])
        self.barrier.wait()
        with self.lock:
            self.now -= 1
        return {**planned, "id": "2026-01-01T00:00:00Z"}


@contextlib.contextmanager
def sleepless(together: int = 1) -> Iterator[Sleepless]:
    """Put a Sleepless in the place of time_sleep, and yield it."""
    provider = Sleepless(together)
    with mock.patch.dict(main.PROVIDERS, time_sleep=provider):
        yield provider
