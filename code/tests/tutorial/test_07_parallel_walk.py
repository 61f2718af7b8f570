"""Stage 7: a pool of threads visits each node as soon as all that it needs is done.

The walk takes a graph, a function that visits one node, and the number of workers.
Read next, in outputs/docs/source.md: Walk.start(), Walk.end(), walk(), Apply.run(), Apply.prepare(), Apply.work(),
Apply.finish() and RandomPet.create().
"""
import threading
import unittest
from unittest import mock

from lesson import PATIENCE, Lesson, deps, main, started


class Order(unittest.TestCase):

    def test_a_node_is_visited_after_all_the_nodes_that_it_needs(self):
        visited = []
        main.walk(deps("a>b c, b>d, c>d"), visited.append, parallelism=1)
        self.assertEqual(["d", "b", "c", "a"], visited)

    def test_a_failure_skips_what_needs_the_failed_node_and_lets_the_rest_finish(self):
        def visit(node):
            if node == "b":
                raise RuntimeError("b broke")
        result = main.walk(deps("top>a, a>b, b>c, x>c, y"), visit)
        self.assertEqual({"b": "b broke"}, {node: str(error) for node, error in result.failed.items()})
        self.assertEqual({"a": "b", "top": "b"}, result.skipped)  # both are skipped because of b
        self.assertEqual((["c", "x", "y"], []), (sorted(result.completed), result.unstarted))


class Parallelism(unittest.TestCase):
    """Two visits get past a Barrier(2) only if they wait at it at the same time. Otherwise both fail."""

    def test_two_nodes_that_do_not_need_each_other_run_at_the_same_time(self):
        barrier = threading.Barrier(2, timeout=PATIENCE)
        result = main.walk(deps("a, b"), lambda node: barrier.wait(), parallelism=2)
        self.assertEqual({}, result.failed)

    def test_with_one_worker_no_two_nodes_run_at_the_same_time(self):
        barrier = threading.Barrier(2, timeout=0.05)
        result = main.walk(deps("a, b"), lambda node: barrier.wait(), parallelism=1)
        self.assertEqual({"a", "b"}, set(result.failed))

    def test_a_node_of_the_second_wave_does_not_wait_for_the_whole_first_wave(self):
        barrier = threading.Barrier(2, timeout=PATIENCE)  # b, of wave 2, meets slow, of wave 1
        result = main.walk(deps("b>a, slow"), lambda node: node == "a" or barrier.wait(), parallelism=2)
        self.assertEqual({}, result.failed)


class TheApplyCommand(Lesson):
    """started() lists the steps of a log in the order in which they began."""

    def test_ten_steps_start_before_the_first_ends_unless_parallelism_gives_another_number(self):
        self.stack({"time_sleep": {name: {"create_duration": "1s"} for name in "abcdefghijkl"}})
        for options, workers in (([], 10), (["-parallelism=3"], 3)):
            until_the_first_end = self.done("apply", *options).partition("Creation complete")[0]
            self.assertEqual(workers, len(started(until_the_first_end)))
            self.done("destroy")

    def test_a_step_calls_its_provider_between_two_lines_of_the_log(self):
        self.stack({"time_sleep": {"nap": {"create_duration": "5s"}}})
        with mock.patch.object(main.Stop, "sleep") as sleep:  # so no time passes
            log = self.done("apply")
        sleep.assert_called_once_with(5)
        self.assertRegex(log, r"time_sleep.nap: Creating\.\.\.\ntime_sleep.nap: Creation complete after 0s \[id=.+\]\n")
