"""Spreads the specs over the cores, under plain unittest.

Each folder gives unittest a stand-in for each of its specs. When the first stand-in runs, all are
known, and a few processes begin to take the specs from one queue. A stand-in waits for its spec,
and ends as that has ended. MINIGRAPH_ONE_PROCESS=1 switches this off, for a debugger or coverage.
On Windows, which has no fork, it is always off.
"""
import gc
import importlib
import itertools
import json
import os
import select
import struct
import sys
import traceback
import unittest
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

import support

import cases

SPECS_IN_A_BATCH = 8
QUICK_FOLDERS = ("tutorial.", "graph.", "read.", "order.")  # these come first, so that a run shows progress at once
LONG_RUN = 1000  # specs
NUMBER = struct.Struct("H")  # of a batch; the whole queue has to fit into a pipe


class Outcome(NamedTuple):
    """How a spec ended: what failed, and why it, or a part of it, was skipped."""

    failed: str
    skipped: str


def outcomes_of(specs: list[unittest.TestCase]) -> list[Outcome]:
    """Run some specs of one class in this process, and return how each ended."""
    result = unittest.TestResult()
    unittest.TestSuite(specs).run(result)

    def texts_for(spec: unittest.TestCase, told: list[tuple[unittest.TestCase, str]]) -> str:
        owners = [(getattr(test, "test_case", test), text) for test, text in told]  # that of a subtest
        return "\n".join(text for owner, text in owners if owner is spec or owner not in specs)  # or setUpClass
    failures = [*result.failures, *result.errors, *((each, "it was to fail") for each in result.unexpectedSuccesses)]
    return [Outcome(texts_for(spec, failures), texts_for(spec, result.skipped)) for spec in specs]


class Workers:
    """The processes that run some specs."""

    def __init__(self, count: int) -> None:
        self.count = count
        self.specs: list[unittest.TestCase] = []
        self.ended: dict[int, Outcome] = {}
        self.has_started = False
        self.pipes: dict[int, tuple[int, bytearray]] = {}  # each with its process, and what it has sent

    def stand_ins(self, specs: unittest.TestSuite) -> unittest.TestSuite:
        """Take some specs, and return what unittest gets in their place."""
        first = len(self.specs)
        self.specs += single(specs)
        self.specs.sort(key=lambda spec: not spec.id().startswith(QUICK_FOLDERS))
        return unittest.TestSuite(StandIn(self, number) for number in range(first, len(self.specs)))

    def batches(self) -> Iterator[list[int]]:
        """Yield the numbers of the specs that run together. A class is set up only once."""
        for kind, group in itertools.groupby(range(len(self.specs)), lambda number: type(self.specs[number])):
            numbers = [*group]
            is_set_up = any("setUpClass" in vars(each) for each in kind.__mro__ if each is not unittest.TestCase)
            size = len(numbers) if is_set_up else SPECS_IN_A_BATCH
            yield from (numbers[start:start + size] for start in range(0, len(numbers), size))

    def start(self) -> None:
        """Fill the queue, and start the processes."""
        self.has_started = True
        if len(self.specs) > LONG_RUN:
            tutorial = os.path.relpath(support.CODE / "tests" / "tutorial")
            print(f"{len(self.specs):,} specs take minutes. The tutorial's take seconds:"
                  f" python3 -m unittest discover -s {tutorial}", file=sys.stderr)
        cases.compiled(support.CODE / "main.py")  # once, for all of them
        batches = [*self.batches()]
        queue, filling = os.pipe()
        os.write(filling, b"".join(map(NUMBER.pack, range(len(batches)))))
        os.close(filling)
        gc.freeze()  # or each process would copy, and search again and again, all that is loaded
        sys.stdout.flush()
        sys.stderr.flush()
        for _ in range(min(self.count, len(batches))):
            reading, writing = os.pipe()
            if not (process := os.fork()):
                for each in (reading, *self.pipes):  # so a write fails once nobody waits any more
                    os.close(each)
                self.work(batches, queue, writing)
            os.close(writing)
            self.pipes[reading] = process, bytearray()
        os.close(queue)

    def work(self, batches: list[list[int]], queue: int, writing: int) -> None:
        """Run batches until the queue is empty, write a line for each spec, and end this process."""
        try:
            with os.fdopen(writing, "w", encoding="utf-8") as lines:
                while taken := os.read(queue, NUMBER.size):
                    numbers = batches[NUMBER.unpack(taken)[0]]
                    for line in zip(numbers, outcomes_of([self.specs[each] for each in numbers])):
                        print(json.dumps(line), file=lines, flush=True)
        finally:
            os._exit(0)

    def receive(self) -> None:
        """Wait until a process tells something, or ends."""
        for pipe in select.select([*self.pipes], [], [])[0]:
            process, sent = self.pipes[pipe]
            if not (more := os.read(pipe, 1 << 16)):
                os.close(pipe)
                os.waitpid(process, 0)
                del self.pipes[pipe]
            *lines, sent[:] = (sent + more).split(b"\n")
            self.ended.update((number, Outcome(*outcome)) for number, outcome in map(json.loads, lines))

    def outcome(self, number: int) -> Outcome:
        """Wait for a spec, and return how it ended."""
        if not self.has_started:
            self.start()
        is_last = number == len(self.specs) - 1
        while self.pipes and (is_last or number not in self.ended):
            self.receive()
        return self.ended.get(number, Outcome("its process ended without a word", ""))


class StandIn(unittest.TestCase):
    """Takes the place of a spec that runs in another process, under its name."""

    def __init__(self, workers: Workers, number: int) -> None:
        super().__init__("ends_as_the_other_does")
        self.workers, self.number = workers, number

    @property
    def spec(self) -> unittest.TestCase:
        """The one at its place in the order of the run, which is settled only once all are loaded."""
        return self.workers.specs[self.number]

    def id(self) -> str:
        return self.spec.id()

    def __str__(self) -> str:
        return str(self.spec)

    def shortDescription(self) -> str | None:
        return self.spec.shortDescription()

    def ends_as_the_other_does(self) -> None:
        failed, skipped = self.workers.outcome(self.number)
        if failed:
            self.fail("in another process:\n" + failed)
        if skipped:
            self.skipTest(skipped)


class Unloaded(unittest.TestCase):
    """Stands for a file of specs that could not be loaded, and ends as the loading has."""

    def __init__(self, module: str, ending: Exception) -> None:
        super().__init__()
        self.module, self.ending = module, ending

    def __str__(self) -> str:
        return self.module

    def runTest(self) -> None:
        raise self.ending


def single(specs: unittest.TestSuite) -> Iterator[unittest.TestCase]:
    """Yield the specs of a suite and of the suites in it."""
    for item in specs:
        if isinstance(item, unittest.TestSuite):
            yield from single(item)
        else:
            yield item


WORKERS = Workers(min(os.cpu_count() or 1, 8) + 1)  # one more than the cores, as some specs wait


def specs_in(module: str, loader: unittest.TestLoader) -> unittest.TestSuite | unittest.TestCase:
    """Return the specs of a file. If it cannot be loaded, return a spec that fails with the error.

    unittest would make that spec a method with the name of the folder, and "run" then never runs.
    """
    try:
        return loader.loadTestsFromModule(importlib.import_module(module))
    except unittest.SkipTest as skip:
        return Unloaded(module, skip)
    except (Exception, SystemExit):
        return Unloaded(module, AssertionError(f"{module} cannot be loaded:\n{traceback.format_exc()}"))


def spread(package: str) -> Callable[..., unittest.TestSuite]:
    """Return the load_tests of a folder of specs."""
    def load_tests(loader: unittest.TestLoader, _: unittest.TestSuite, pattern: str | None) -> unittest.TestSuite:
        files = sorted(Path(sys.modules[package].__path__[0]).glob(pattern or "test*.py"))
        specs = unittest.TestSuite(specs_in(f"{package}.{each.stem}", loader) for each in files if each.stem != "__init__")
        is_spread = hasattr(os, "fork") and not os.environ.get("MINIGRAPH_ONE_PROCESS")
        return WORKERS.stand_ins(specs) if is_spread else specs
    return load_tests
