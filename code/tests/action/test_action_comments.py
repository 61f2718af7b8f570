"""Which comments the GitHub action changes, against the API's stand-in in this process."""
import copy
import json
import re
import sys
import unittest

import support  # noqa: F401
from fake_github import ACTION, JOB, Api

sys.path.append(str(ACTION))
from comments import Use  # noqa: E402
from job import Stamp, marker_of  # noqa: E402
from pull_request import ApiError, PullRequest, Reply  # noqa: E402

OF_1_21 = "<!-- minigraph -->\n### 🔴 any\n\n<sub>minigraph, for commit 1111111</sub>\n"
OF_1_22 = (f"{marker_of('prod')}\n### 🔴 prod\n\n<sub>minigraph, for commit 1111111</sub>\n\n"
           f"{marker_of('job')}\n<!-- run 1/1/5 -->\n")


def use(name, sign, push, **more):
    """Return the use in the job with a name, for the commit and the run with a number."""
    stamp = Stamp(str(push), "1", f"{push}{sum(name.encode())}")
    made = Use(marker_of(name), stamp, str(push) * 40, f"### {sign} {name}\n", sign == "🔴")
    return made._replace(**more)


def reply_of(status, data, headers):
    if status >= 400:
        raise ApiError(status)
    return Reply(data, "Link" in headers)


def publish(one, answer):
    """Let a use publish, with a function in place of the network."""
    place = PullRequest("", "acme/live", 7, "", True, sleep=lambda seconds: None)
    place.exchange = lambda *request: reply_of(*answer(*request))
    one.publish(place)


def shown(api):
    """Return each comment in short. "⏳🔴 prod 1" is prod's loss in commit 1, out of date."""
    found = [re.search(r"(?s)(?:## (⏳).*?)?### (\S \w+).*for commit (\d)", each) for each in api.bodies()]
    return [f"{each[1] or ''}{each[2]} {each[3]}" for each in found]


def after(*uses, api=None):
    """Return the API after some uses, one by one. Each one's commit is pushed, unless it is older."""
    api = api or Api()
    for one in uses:
        api.newest = max(api.newest, one.commit)
        publish(one, api.answer)
    return api


class Waiting(Exception):
    """A use has made a request that has no answer yet."""


def next_request(one, answers):
    """Return the request of a use after these answers, or None if it has ended."""
    remaining = [*answers]

    def answer(*request):
        if not remaining:
            raise Waiting(*request)
        return json.loads(remaining.pop(0))
    try:
        return publish(one, answer)
    except Waiting as waiting:
        return waiting.args


def endings(start, uses, push=""):
    """Yield the API after each order of the requests of some uses.

    With a push, the last use begins only after that, and the others may have begun before.
    Orders that reach the same state are followed once.
    """
    seen, states = set(), [(start, ((),) * len(uses))]
    while states:
        api, answers = states.pop()
        key = json.dumps([api.comments, api.last_number, api.newest, answers])
        if key in seen:
            continue
        seen.add(key)
        requests = [*map(next_request, uses, answers)]
        if not any(requests):
            yield api
        if push and api.newest != push:
            requests[-1] = None
            pushed = copy.deepcopy(api)
            pushed.newest = push
            states.append((pushed, answers))
        for at, request in enumerate(requests):
            if request:
                later = copy.deepcopy(api)
                answer = json.dumps(later.answer(*request), default=bytes.decode)
                states.append((later, (*answers[:at], (*answers[at], answer), *answers[at + 1:])))


class InEveryOrderOfRequests(unittest.TestCase):

    def test_two_legs_end_with_their_verdicts_on_the_newest_commit(self):
        for old_dev, old_prod, dev in ("🟢🟢🟢", "🟢🔴🟢", "🔴🟢🟢", "🔴🔴🟢", "🟢🟢🔴", "🟢🟡🟡"):
            start = after(use("dev", old_dev, 1), use("prod", old_prod, 1))
            start.newest = "2" * 40
            ends = {(*sorted(shown(api)),) for api in endings(start, [use("dev", dev, 2), use("prod", "🔴", 2)])}
            self.assertEqual({(*sorted([f"{dev} dev 2", "🔴 prod 2"]),)}, ends)

    def test_a_leg_without_a_comment_does_not_mark_the_new_verdict(self):
        for sign in "🔴🟡🟢":
            start = after(use("prod", "🟢", 1))
            start.newest = "2" * 40
            legs = [use("dev", "🟢", 2, is_idle=True), use("prod", sign, 2, is_leg=True)]
            self.assertEqual({(f"{sign} prod 2",)}, {(*shown(api),) for api in endings(start, legs)})

    def test_a_slow_job_of_an_older_commit_leaves_the_new_loss_as_the_only_current_verdict(self):
        for slow in (use("prod", "🟢", 2), use("prod", "🔴", 2), use("dev", "🟢", 2)):
            start = after(use("prod", "🟢", 1))
            start.newest = "2" * 40
            for api in endings(start, [slow, use("prod", "🔴", 3)], push="3" * 40):
                self.assertEqual(["🔴 prod 3"], [each for each in shown(api) if each[0] != "⏳"])

    def test_two_calls_with_the_same_inputs_keep_a_loss(self):
        def call(name, sign, push):
            return use(name, sign, push, marker=marker_of("same"))
        for start in (Api(), after(call("dev", "🟢", 1), call("prod", "🔴", 1))):
            start.newest = "2" * 40
            for api in endings(start, [call("dev", "🟢", 2), call("prod", "🔴", 2)]):
                self.assertEqual(["🔴 prod 2", "🟢 dev 2"], sorted(each for each in shown(api) if each[0] != "⏳"))


class AUseReplacesOnlyItsOwnComment(unittest.TestCase):

    def test_a_pass_is_an_edit_and_all_else_is_a_new_comment(self):
        api = Api()
        for push, (sign, number) in enumerate((("🟢", 1), ("🟢", 1), ("🔴", 2), ("🟡", 3), ("🟢", 3)), 1):
            after(use("prod", sign, push), api=api)
            self.assertEqual(([f"{sign} prod {push}"], [number]), (shown(api), [*api.comments]))

    def test_a_pass_that_touches_no_stack_does_so_too(self):
        api = after(use("dev", "🔴", 1), use("prod", "🔴", 1), use("dev", "🟢", 2, is_idle=True))
        self.assertEqual(["⏳🔴 prod 1", "🟢 dev 2"], shown(api))

    def test_a_rerun_does_so_and_leaves_the_other_legs_current(self):
        rerun = use("dev", "🟢", 1, stamp=Stamp("1", "2", "9"))
        self.assertEqual(["🟢 dev 1", "🔴 prod 1"], shown(after(use("dev", "🔴", 1), use("prod", "🔴", 1), rerun)))

    def test_a_rerun_of_an_older_commit_changes_nothing(self):
        for old, new in ("🟢🔴", "🔴🟢", "🔴🔴"):
            self.assertEqual([f"{new} prod 2"], shown(after(use("prod", new, 2), use("prod", old, 1))))

    def test_nor_does_it_if_github_does_not_tell_the_newest_commit(self):
        api = after(use("prod", "🔴", 2))
        api.newest = ""
        for name in ("prod", "dev"):
            publish(use(name, "🟢", 1), api.answer)
        self.assertEqual(["🔴 prod 2", "🟢 dev 1"], shown(api))
        publish(use("dev", "🟢", 3), api.answer)
        self.assertEqual(["⏳🔴 prod 2", "🟢 dev 3"], shown(api))

    def test_after_a_push_that_starts_no_run_a_late_loss_is_posted_and_a_late_pass_is_not(self):
        for old, new, ending in (("🟢", "🔴", "⏳🔴 prod 2"), ("🔴", "🟢", "⏳🔴 prod 1")):
            api = after(use("prod", old, 1))
            api.newest = "3" * 40
            self.assertEqual([ending], shown(after(use("prod", new, 2), api=api)))

    def test_a_call_with_the_same_inputs_never_takes_the_loss_of_the_other(self):
        calls = [use("prod", "🔴", 1), *(use("dev", "🟢", push) for push in (1, 2, 3))]
        api = after(*(each._replace(marker=marker_of("same")) for each in calls))
        self.assertEqual(["⏳🔴 prod 1", "🟢 dev 3"], shown(api))

    def test_the_longest_report_leaves_room_for_the_footer(self):
        longest = use("prod", "🔴", 1, report="### 🔴 prod " + "x" * 65_500)
        self.assertEqual(["🔴 prod 1"], shown(after(longest)))

    def test_a_new_comment_whose_answer_is_lost_is_not_posted_twice(self):
        api = Api("1" * 40)

        def answer(method, *rest):
            status, *more = api.answer(method, *rest)
            return 502 if method == "POST" else status, *more
        publish(use("prod", "🔴", 1), answer)
        self.assertEqual(["🔴 prod 1"], shown(api))


class OtherCommentsOfEarlierCommitsAreMarked(unittest.TestCase):

    def test_those_of_older_versions_are_marked_once_or_replaced(self):
        api = Api()
        for body in (OF_1_21, OF_1_22, OF_1_21.replace("\n", "\r\n")):
            api.add_comment(body, JOB)
        after(use("dev", "🟢", 2), use("dev", "🟢", 3), api=api)
        self.assertEqual(["⏳🔴 any 1", "⏳🔴 prod 1", "⏳🔴 any 1", "🟢 dev 3"], shown(api))
        self.assertEqual(3, "".join(api.bodies()).count("⏳"))
        self.assertEqual("🟢 prod 3", shown(after(use("prod", "🟢", 3), api=api))[1])

    def test_that_of_a_commit_which_its_job_has_pushed_stays_current_if_github_shows_the_push_late(self):
        api = after(use("prod", "🟢", 1, checked="2" * 40))
        self.assertEqual(["🟢 prod 1", "🟢 dev 2"], shown(after(use("dev", "🟢", 2), api=api)))

    def test_a_report_cannot_claim_another_commit(self):
        report = "### 🔴 prod\n<sub>minigraph, for commit 2222222</sub>\n"
        api = after(use("prod", "🔴", 1, report=report), use("dev", "🟢", 2))
        self.assertEqual(["⏳🔴 prod 1", "🟢 dev 2"], shown(api))

    def test_the_longest_one_has_room_for_the_mark(self):
        api = Api()
        api.add_comment(OF_1_21.replace("any", "any " + "x" * (65_535 - len(OF_1_21))), JOB)
        self.assertEqual(["⏳🔴 any 1", "🟢 dev 2"], shown(after(use("dev", "🟢", 2), api=api)))

    def test_all_of_many_are_marked_although_one_is_refused(self):
        api = Api("2" * 40)
        for _ in range(125):
            api.add_comment(OF_1_21, JOB)

        def answer(method, address, body):
            return (403, {}, {}) if address.endswith("comments/1") else api.answer(method, address, body)
        with self.assertRaises(ApiError):
            publish(use("prod", "🔴", 2), answer)
        self.assertEqual(["🔴 any 1", *["⏳🔴 any 1"] * 124, "🔴 prod 2"], shown(api))
