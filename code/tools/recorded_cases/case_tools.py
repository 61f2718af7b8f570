"""Run minigraph or a real tool in a directory."""

from __future__ import annotations

import atexit
import base64
import contextlib
import functools
import importlib
import io
import json
import os
import py_compile
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path
from typing import Any, Mapping, NamedTuple, Optional

TESTS = Path(__file__).resolve().parents[2] / "tests"
CODE = Path(os.environ.get("MINIGRAPH_CODE", TESTS.parent))
RECORDED = TESTS / "recorded"
KINDS = ("json", "graph", "bugs", "providers")

Case = dict[str, Any]
Facts = dict[str, Any]
Edge = tuple[str, str]  # (step, the step that it waits for)
Event = tuple[str, str]  # (step, "start" or "end")
Deps = dict[str, set[str]]


class Outcome(NamedTuple):
    """What one command did: exit status, standard output, standard error."""

    status: int
    out: str
    err: str

    @property
    def crashed(self) -> bool:
        """Return whether the command ended in a traceback."""
        return "Traceback (most recent call last)" in self.err

    @property
    def refused(self) -> bool:
        """Return whether the command said clearly that it will not do it."""
        return self.status == 1 and not self.crashed and "Error: " in self.err


def load_main() -> Any:
    """Return the module code/main.py."""
    if str(CODE) not in sys.path:
        sys.path.insert(0, str(CODE))
    return importlib.import_module("main")


class Minigraph:
    """minigraph in this process."""

    name = "minigraph"

    def run(self, directory: str, *argv: str, environment: Optional[Mapping[str, str]] = None) -> Outcome:
        """Return the outcome of main(["-chdir=directory", *argv])."""
        main = load_main()
        out, err = captured_stream(), captured_stream()
        handlers = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}
        here = os.getcwd()
        before = {name: os.environ.get(name) for name in environment or ()}
        set_environment(environment or {})
        with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
            try:
                status = main.main([f"-chdir={directory}", *argv])
            except SystemExit as stop:
                status = stop.code if isinstance(stop.code, int) else 1
            except Exception:
                traceback.print_exc()
                status = -1
        os.chdir(here)
        set_environment(before)
        for number, handler in handlers.items():
            signal.signal(number, handler)
        return Outcome(status or 0, captured_text(out), captured_text(err))


def set_environment(settings: Mapping[str, Optional[str]]) -> None:
    """Set variables of our own environment. None removes one."""
    for name, text in settings.items():
        if text is None:
            del os.environ[name]
        else:
            os.environ[name] = text


def captured_stream() -> io.TextIOWrapper:
    """Return a stream that takes text and bytes like a real one."""
    return io.TextIOWrapper(io.BytesIO(), encoding="utf-8", errors="surrogateescape", newline="\n")


def captured_text(stream: io.TextIOWrapper) -> str:
    """Return everything that was written to the stream."""
    stream.flush()
    return stream.buffer.getvalue().decode("utf-8", "replace")  # type: ignore[attr-defined, no-any-return]


class Program:
    """A tool that runs as a program of its own in the directory."""

    def __init__(self, name: str, command: list[str]) -> None:
        self.name = name
        self.command = command

    def run(self, directory: str, *argv: str, environment: Optional[Mapping[str, str]] = None) -> Outcome:
        """Return the outcome of the command line."""
        done = subprocess.run(
            [*self.command, *argv], cwd=directory, env={**clean_environment(), **(environment or {})}, capture_output=True
        )
        return Outcome(
            done.returncode, done.stdout.decode("utf-8", "replace"), done.stderr.decode("utf-8", "replace")
        )

    def start(self, directory: str, *argv: str) -> "subprocess.Popen[str]":
        """Return the running process; its standard output can be read line by line."""
        return subprocess.Popen(
            [*self.command, *argv],
            cwd=directory,
            env=clean_environment(),
            bufsize=1,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
        )


def clean_environment() -> dict[str, str]:
    """Return an environment in which the real tools ask nobody and read no settings."""
    kept = {name: text for name, text in os.environ.items() if not name.startswith("TF_")}
    settings = {"CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1", "PYTHONUNBUFFERED": "1"}
    return {**kept, **settings, "GOGC": "off"}  # a run of the real tool ends before it needs its memory back


def memory() -> Optional[str]:
    """Return where directories lie in memory, if anywhere: nothing in them must outlive a power cut."""
    return "/dev/shm" if "TMPDIR" not in os.environ and os.access("/dev/shm", os.W_OK) else None


def scratch(prefix: str) -> str:
    """Return a new directory, in memory where the system has one."""
    return os.path.realpath(tempfile.mkdtemp(prefix=prefix, dir=memory()))


def real_tool() -> Optional[Program]:
    """Return tofu or terraform, whichever is on PATH."""
    for name in ("tofu", "terraform"):
        if shutil.which(name):
            return Program(name, [name])
    return None


def program() -> Program:
    """Return minigraph as a program: compiled, and without the packages of the site, it starts in a third of the time."""
    return Program("program", [sys.executable, "-S", compiled(CODE / "main.py")])


@functools.lru_cache(maxsize=None)
def compiled(source: Path) -> str:
    """Return the compiled form of a file of Python, which runs (and is imported) like the file itself."""
    directory = tempfile.mkdtemp(prefix="minigraph-compiled-", dir=memory())
    atexit.register(shutil.rmtree, directory, ignore_errors=True)
    target = os.path.join(directory, f"{source.stem}.pyc")
    py_compile.compile(str(source), target, doraise=True)
    return target


def write_files(directory: str, files: dict[str, Any], names: Optional[dict[str, str]] = None) -> None:
    """Write the files of a case (``names``: only these, under the new name)."""
    for name, content in files.items():
        if names is not None and name not in names:
            continue
        path = Path(directory, name if names is None else names[name])
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(
            content.encode("utf-8") if isinstance(content, str) else base64.b64decode(content["base64"])
        )


STAGES = ("validate", "plan", "apply")


def first_refusal(tool: Any, directory: str) -> tuple[Optional[str], Outcome]:
    """Return the first stage that ends badly, with its outcome; None where all end well."""
    outcome = Outcome(0, "", "")
    for stage in STAGES:
        extra = ["-auto-approve"] if stage == "apply" else []
        outcome = tool.run(directory, stage, "-no-color", *extra)
        if outcome.status:
            return stage, outcome
    return None, outcome


def planned(tool: Any, directory: str, args: list[str], environment: Optional[Mapping[str, str]] = None) -> tuple[Outcome, Any]:
    """Return the outcome of plan -out=plan.bin and the plan document."""
    outcome = tool.run(directory, "plan", "-no-color", "-out=plan.bin", *args, environment=environment)
    if outcome.status:
        return outcome, {}
    shown = tool.run(directory, "show", "-json", "plan.bin")
    try:
        return outcome, json.loads(shown.out)
    except ValueError:
        return Outcome(shown.status or -1, shown.out, shown.err or "show -json printed no JSON"), {}


def error_lines(err: str) -> str:
    """Return the error summaries of a text in one line."""
    lines = [
        line.strip("│ ")
        for line in err.splitlines()
        if "Error: " in line or re.search(r"\bon \S+ line \d+", line)
    ]
    return " | ".join(lines)[:300] or last_line(err)


def last_line(text: str) -> str:
    """Return the last line of a text that is not blank."""
    return next((line.strip() for line in reversed(text.splitlines()) if line.strip()), "(silent)")


def show(value: Any) -> str:
    """Return a compared value in short."""
    text = json.dumps(value, ensure_ascii=False, sort_keys=True, default=str)
    return text if len(text) < 400 else text[:400] + "..."
