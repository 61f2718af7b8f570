"""The walk: order, cap, overlap, failure and skip, stop. Nothing here sleeps: barriers and counters."""
import random
import threading
import time
import unittest
from typing import Any
from unittest import mock

from support import PATIENCE, allowed, deps

import main

Heard = list[tuple[str, Any, str | None]]


def failing(*names: str) -> Any:
    """Return a visit that fails for the names."""
    def visit(node: str) -> str:
        if node in names:
            raise RuntimeError(f"{node} broke")
        return node.upper()
    return visit


def supervised(**methods: Any) -> main.Supervisor:
    """Return a supervisor that has some functions in place of its methods."""
    supervisor = main.Supervisor()
    vars(supervisor).update(methods)
    return supervisor


def told(result: main.Walk) -> dict[str, str]:
    """Return what each failed node said."""
    return {node: str(error) for node, error in result.failed.items()}


class Watch:
    """Notes in ``early`` what a node that starts needs and that has not ended."""

    def __init__(self, graph: dict[str, Any]) -> None:
        self.graph = graph
        self.ended: set[str] = set()
        self.early: list[str] = []

    def begin(self, node: str) -> bool:
        """A node starts."""
        self.early += self.graph[node] - self.ended
        return True

    def end(self, node: str, outcome: Any, error: Any) -> None:
        """A node has ended."""
        self.ended.add(node)


class InFlight:
    """A visit that counts how many run at once; ``cap`` of them wait for each other."""

    def __init__(self, cap: int) -> None:
        self.lock, self.full = threading.Lock(), threading.Barrier(cap, timeout=PATIENCE)
        self.now = self.most = 0

    def __call__(self, node: str) -> None:
        with self.lock:
            self.now += 1
            self.most = max(self.most, self.now)
        self.full.wait()
        with self.lock:
            self.now -= 1


def started(graph: dict[str, Any], parallelism: int = 1) -> list[str]:
    """Return the nodes in the order in which a walk starts them."""
    seen: list[str] = []

    def begin(node: str) -> bool:
        seen.append(node)
        return True
    main.walk(graph, lambda node: None, parallelism, supervisor=supervised(prepare=begin))
    return seen


class Order(unittest.TestCase):

    def test_it_holds_in_random_graphs_at_any_parallelism(self) -> None:
        source = random.Random(1)
        for number in range(40):
            names = [f"n{n}" for n in range(source.randrange(1, 14))]
            graph = {name: {other for other in names[:place] if source.random() < 0.3} for place, name in enumerate(names)}
            watch = Watch(graph)
            result = main.walk(graph, failing(), source.choice((1, 2, 10)),
                               supervised(prepare=watch.begin, finish=watch.end))
            self.assertEqual(([], set(names)), (watch.early, set(result.completed)), number)

    def test_a_walk_without_workers_is_refused(self) -> None:
        self.assertRaises(ValueError, started, deps("a"), 0)

    def test_the_longest_chain_of_dependents_goes_first(self) -> None:
        self.assertEqual(["z", "a", "y", "b", "x"], started(deps("x>y, y>z, b>a")))

    def test_among_equals_the_smallest_name_goes_first(self) -> None:
        self.assertEqual(["a", "b", "c"], started(deps("c, a, b")))

    def test_a_node_that_becomes_ready_may_pass_one_that_has_waited(self) -> None:
        self.assertEqual(["a", "b", "c", "d", "m"], started(deps("d>c, c>b, b>a, m")))

    def test_a_name_that_is_only_needed_is_visited_too(self) -> None:
        self.assertEqual(["b", "a"], main.walk(deps("a>b"), failing()).completed)

    def test_nothing_to_visit_is_fine(self) -> None:
        result = main.walk({}, failing())
        self.assertEqual(([], {}, {}, []), (result.completed, result.failed, result.skipped, result.unstarted))

    def test_a_loop_is_refused_before_anything_is_visited(self) -> None:
        seen: list[str] = []
        with self.assertRaises(main.CycleError) as caught:
            main.walk(deps("a>b, b>c, c>b, d"), seen.append)
        self.assertEqual((["b", "c", "b"], []), (caught.exception.path, seen))

    def test_the_graph_that_is_given_stays_as_it_is(self) -> None:
        graph = deps("a>b, b>c")
        main.walk(graph, failing("b"))
        self.assertEqual(deps("a>b, b>c"), graph)


class Parallelism(unittest.TestCase):

    def test_never_more_are_in_flight_than_the_cap(self) -> None:
        for cap in (1, 2, 3):
            visit = InFlight(cap)
            result = main.walk({f"n{number:02}": set() for number in range(cap * 4)}, visit, cap)
            self.assertEqual((cap, {}), (visit.most, result.failed))

    def test_a_node_is_prepared_only_when_a_worker_is_free(self) -> None:
        heard: list[str] = []

        def begin(node: str) -> bool:
            heard.append(f"start {node}")
            return True
        main.walk(deps("a, b"), failing(), 1,
                  supervised(prepare=begin, finish=lambda node, outcome, error: heard.append(f"end {node}")))
        self.assertEqual(["start a", "end a", "start b", "end b"], heard)


class OneCoordinator(unittest.TestCase):
    """Only visit runs in a worker; what changes belongs to the calling thread."""

    def test_prepare_and_finish_run_in_the_calling_thread(self) -> None:
        coordinators: list[int] = []
        workers: list[int] = []

        def begin(node: str) -> bool:
            here()
            return True

        def here(*_: Any) -> None:
            coordinators.append(threading.get_ident())
        main.walk(deps("a>b, c"), lambda node: workers.append(threading.get_ident()), 2,
                  supervisor=supervised(prepare=begin, finish=here, tick=here))
        self.assertEqual(({threading.get_ident()}, False), (set(coordinators), threading.get_ident() in workers))

    def test_finish_is_given_what_visit_returned_or_raised(self) -> None:
        heard: Heard = []
        main.walk(deps("a>b, c"), failing("c"), 1,
                  supervisor=supervised(finish=lambda node, outcome, error: heard.append((node, outcome, error and str(error)))))
        self.assertEqual([("b", "B", None), ("a", "A", None), ("c", None, "c broke")], heard)

    def test_false_from_prepare_means_that_there_is_nothing_to_do(self) -> None:
        visited: list[str] = []
        result = main.walk(deps("a>junction, junction>b"), visited.append, 1,
                           supervised(prepare=lambda node: node != "junction"))
        self.assertEqual((["b", "a"], ["b", "junction", "a"]), (visited, result.completed))

    def test_an_instant_node_is_visited_by_the_coordinator_and_ends_like_any_other(self) -> None:
        here: dict[str, bool] = {}

        def visit(node: str) -> None:
            here[node] = threading.current_thread() is threading.main_thread()
            if node == "c":
                raise ValueError("no")
        result = main.walk(deps("a>b, b, c, d>c"), visit, supervisor=supervised(is_instant=lambda node: node != "a"))
        self.assertEqual({"a": False, "b": True, "c": True}, here)
        self.assertEqual((["b", "a"], {"c": "no"}, {"d": "c"}), (result.completed, told(result), result.skipped))

    def test_the_coordinator_looks_around_while_nothing_ends(self) -> None:
        ticks: list[int] = []
        enough = threading.Event()

        def tick() -> None:
            ticks.append(1)
            if len(ticks) == 5:
                enough.set()
        with mock.patch.object(main, "TURN", 0.001):
            result = main.walk(deps("a"), lambda node: enough.wait(PATIENCE), supervisor=supervised(tick=tick))
        self.assertEqual((["a"], True), (result.completed, enough.is_set()))


class Failure(unittest.TestCase):

    def test_a_skipped_node_names_the_failure_behind_it_however_far(self) -> None:
        result = main.walk(deps("a>b, b>c, c>d, e>d2"), failing("d", "d2"))
        self.assertEqual({"a": "d", "b": "d", "c": "d", "e": "d2"}, result.skipped)

    def test_of_two_causes_the_smallest_name_is_given(self) -> None:
        result = main.walk(deps("a>x y, x, y"), failing("x", "y"))
        self.assertEqual({"a": "x"}, result.skipped)

    def test_an_error_in_prepare_fails_the_node(self) -> None:
        def prepare(node: str) -> bool:
            raise ValueError("not ready")
        result = main.walk(deps("a>b"), failing(), supervisor=supervised(prepare=prepare))
        self.assertEqual(({"b": "not ready"}, {"a": "b"}), (told(result), result.skipped))

    def test_an_error_in_finish_fails_the_node(self) -> None:
        def finish(node: str, outcome: Any, error: Any) -> None:
            raise ValueError("not recorded")
        result = main.walk(deps("a>b"), failing(), supervisor=supervised(finish=finish))
        self.assertEqual(({"b": "not recorded"}, {"a": "b"}), (told(result), result.skipped))

    def test_the_error_itself_is_kept(self) -> None:
        result = main.walk(deps("a"), failing("a"))
        self.assertEqual(RuntimeError, type(result.failed["a"]))

    def test_failure_reaches_down_a_chain_of_ten_thousand(self) -> None:
        chain = {f"n{number}": {f"n{number - 1}"} if number else set() for number in range(10_000)}
        self.assertEqual(9_999, len(main.walk(chain, failing("n0")).skipped))


class Stopping(unittest.TestCase):

    def test_nothing_new_starts_and_what_runs_is_waited_for(self) -> None:
        visited: list[str] = []
        result = main.walk(deps("a>b, b>c, d"), visited.append, 1, supervisor=supervised(is_stopped=lambda: bool(visited)))
        self.assertEqual((["c"], ["c"], ["a", "b", "d"], {}),
                         (visited, result.completed, result.unstarted, result.skipped))

    def test_what_needs_a_failed_node_is_skipped_and_not_unstarted(self) -> None:
        failed: list[str] = []
        result = main.walk(deps("a>b, z"), failing("b"), 1, supervisor=supervised(is_stopped=lambda: bool(failed),
                           finish=lambda node, outcome, error: failed.append(node)))
        self.assertEqual(({"a": "b"}, ["z"]), (result.skipped, result.unstarted))

    def test_stopped_from_the_start_nothing_runs(self) -> None:
        self.assertEqual(["a", "b"], main.walk(deps("a>b"), failing(), supervisor=supervised(is_stopped=lambda: True)).unstarted)


class Cost(unittest.TestCase):

    def test_twenty_thousand_nodes_take_a_moment(self) -> None:
        """About 20 microseconds a node on a quiet machine; ten times that is allowed here."""
        graph = {f"n{number}": {f"n{number // 2}"} if number else set() for number in range(20_000)}
        began = time.process_time()
        main.walk(graph, lambda node: None, supervisor=supervised(prepare=lambda node: False))
        self.assertLess(time.process_time() - began, allowed(4))
