"""What decided the time of a run, the picture of that run, and the same run with other workers."""
import json
import unittest
import xml.etree.ElementTree as ElementTree

from support import FIXTURES, InStack, deps, main


def log(*steps):
    """Return the log of steps such as ("x_y.a", 0, 5). One that ends with None has failed."""
    events = []
    for name, start, end in steps:
        address, destroy, _ = name.partition(" (destroy)")
        began, ended = ("Destroying...", "Destruction") if destroy else ("Creating...", "Creation")
        events.append((start, 1, f"{address}: {began}"))
        if end is not None:
            events.append((end, 0 if end > start else 2, f"{address}: {ended} complete after {end - start}s"))
    errors = [f"\nError: it broke\n\n  with {name},\n" for name, _, end in steps if end is None]
    return "".join(f"{line}\n" for *_, line in sorted(events)) + "".join(errors)


def report(text, graph="", **asked):
    return main.timings_report(text, deps(graph) if graph else None, asked=main.TimingsAsked(**asked))


class Picture:

    def __init__(self, text, graph="", **asked):
        self.root = ElementTree.fromstring(report(text, graph, draws=True, **asked)[0])
        self.rows = [each for each in self.root.findall("{*}g") if "sample" not in each.get("class")]
        self.labels = [each.find("{*}text").text for each in self.rows]
        self.words = " ".join(each.text for each in self.root.findall("{*}text"))

    def row(self, label):
        return self.rows[self.labels.index(label)]

    def widths(self, label):
        return [int(bar.get("width")) for row, own in zip(self.rows, self.labels) if own == label
                for bar in row.findall("{*}rect[@class='bar']")]


ONE_WORKER = log(("x_y.db", 0, 370), ("x_y.a", 370, 380), ("x_y.b", 380, 397))
APART = "x_y.b>x_y.a, x_y.db"
IN_TURN = log(("x_y.a", 0, 10), ("x_y.b", 10, 20), ("x_y.c", 20, 30))


class TheChainIsTheSlowestOne(unittest.TestCase):

    def test_also_if_another_one_ends_last_and_it_has_no_time_to_spare(self):
        document = report(ONE_WORKER, APART)[1]
        self.assertEqual([("x_y.db", 0)], [(each["address"], each["slack"]) for each in document["chain"]])

    def test_of_equal_chains_noise_does_not_choose(self):
        for first, second in ((1.001, 1.004), (1.004, 1.001)):
            steps = [main.Timed(f"x_y.{name}", "create", 0, end, end, 0, 1) for name, end in zip("ab", (first, second))]
            self.assertEqual(["x_y.a"], main.timings_of(steps, deps("x_y.a, x_y.b")).chain)

    def test_if_the_run_took_clearly_longer_the_workers_have_decided(self):
        text = report(IN_TURN, "x_y.a, x_y.b, x_y.c")[0]
        self.assertEqual("The workers decided the time, and not the dependencies.", text.split("\n")[1])
        self.assertNotIn("The chain that decided", text)
        self.assertNotIn("workers decided", report(IN_TURN, "x_y.c>x_y.b, x_y.b>x_y.a")[0])

    def test_all_lists_every_step(self):
        text = report(log(("x_y.db", 0, 900), *((f"x_y.a[{at}]", 0, 1) for at in range(9))), "x_y.db, x_y.a", whole=True)[0]
        self.assertEqual(9, text.count("x_y.a["))


class ARunHasAPicture(unittest.TestCase):

    def test_with_a_row_for_each_step_by_its_start_and_a_tooltip(self):
        picture = Picture(ONE_WORKER, APART)
        self.assertEqual((["x_y.db", "x_y.a", "x_y.b"], "chain"), (picture.labels, picture.row("x_y.db").get("class")))
        self.assertEqual(["x_y.a ran for 10s, from 6m10s to 6m20s. It waited 6m10s for a worker.",
                          "x_y.b ran for 17s, from 6m20s to 6m37s. It waited for x_y.a."],
                         [each.find("{*}title").text for each in picture.rows[1:]])

    def test_a_step_of_no_time_is_visible(self):
        self.assertEqual([main.THINNEST_BAR], Picture(log(("x_y.a", 0, 0))).widths("x_y.a"))

    def test_destroys_failures_and_skipped_steps_have_words(self):
        picture = Picture(log(("x_y.old (destroy)", 0, 4), ("x_y.a", 4, None)), "x_y.b>x_y.a, x_y.old")
        self.assertEqual([("x_y.old (destroy)", "4s"), ("x_y.a", "failed"), ("x_y.b", "skipped")],
                         [tuple(text.text for text in row.findall("{*}text")) for row in picture.rows])

    def test_a_long_run_folds_all_but_the_chain_and_the_failures(self):
        steps = [("x_y.db", 0, 900), ("x_y.n[0]", 0, None), *((f"x_y.n[{at}]", 0, 50) for at in range(1, 30)),
                 *((f"x_y.s{at}", 0, 1) for at in range(100))]
        self.assertEqual(["x_y.db", "x_y.n[0]", "x_y.n (x29)", "100 shorter steps"], Picture(log(*steps), "x_y.db").labels)
        self.assertEqual(len(steps), len(Picture(log(*steps), "x_y.db", whole=True).rows))

    def test_a_long_address_loses_its_modules_first_and_text_stays_text(self):
        name = f'module.{"m" * 80}.x_y.a["<b>&"]'
        picture = Picture(log((name, 0, 1)))
        self.assertEqual((True, True), (picture.labels[0].endswith('.x_y.a["<b>&"]'), len(picture.labels[0]) <= 56))
        self.assertIn(name, picture.rows[0].find("{*}title").text)

    def test_without_the_configuration_it_says_what_is_missing(self):
        self.assertIn("the slowest chain and the waits are missing", Picture(ONE_WORKER).words)


class OtherWorkers(InStack):

    def test_the_estimate_is_a_run_like_any_other(self):
        text, document, _ = report(IN_TURN, "x_y.a, x_y.b, x_y.c", workers=2)
        self.assertEqual((20, 30, [0, 0, 10]), (document["total"], document["real_total"],
                                                [each["start"] for each in document["steps"]]))
        self.assertIn("Estimate for -parallelism=2: 20s", text)

    def test_it_stands_below_the_real_run_on_one_axis(self):
        picture = Picture(IN_TURN, "x_y.a, x_y.b, x_y.c", workers=3)
        real, estimated = picture.widths("x_y.a")
        self.assertEqual(real, estimated)
        self.assertRegex(picture.words, "^Apply: 30s.*Estimate for -parallelism=3: 10s")

    def test_there_is_none_where_it_cannot_be_trusted(self):
        queued = log(*((f"x_y.a[{at}]", 0, 10 * (at + 1)) for at in range(6)))
        for text, graph, why in ((queued, "x_y.a", "wait for a lock"), (IN_TURN, "", "does not have the dependencies"),
                                 (log(("x_y.a", 0, 5), ("x_y.b", 5, None)), "x_y.b>x_y.a", "did not finish")):
            self.assertIn(why, report(text, graph, workers=2)[1]["no_estimate"])
            self.assertRegex(Picture(text, graph, workers=2).words, f"^(?!.*Estimate for).*There is no estimate.*{why}")

    def test_the_demo_with_one_worker_would_take_a_second_with_ten(self):
        self.directory = str(FIXTURES / "demo")
        ran = self.run_main("timings", "-parallelism=10", "-json", "../runs/one-worker.log")
        self.assertEqual(1, round(json.loads(ran.out)["total"]))
