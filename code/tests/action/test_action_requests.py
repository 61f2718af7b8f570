"""How the GitHub action makes its requests, against stand-ins on loopback. Nothing waits."""
import os
import sys
import unittest
from pathlib import Path
from unittest import mock

import support
from fake_github import ACTION, BY_ID, BY_NAME, JOB, TOKEN, TOO_QUICK, GitHub

sys.path.append(str(ACTION))
from pull_request import ApiError, Locked, MovedAway, PullRequest, RateLimit  # noqa: E402

FIRST = "repos/acme/live/issues/comments/1"


class WithServer(unittest.TestCase):

    def setUp(self):
        direct = mock.patch.dict(os.environ, no_proxy="*")
        direct.start()
        self.addCleanup(direct.stop)
        self.hub = self.server()
        self.pauses = []
        self.place = PullRequest(f"{self.hub.url}/api/v3", "acme/live", 7, TOKEN, True,
                                 sleep=self.pauses.append)

    def server(self):
        holder = support.temporary_directory()
        self.addCleanup(holder.cleanup)
        hub = GitHub(Path(holder.name))
        self.addCleanup(hub.close)
        return hub

    def refusal(self):
        """Return the error with which a new comment fails."""
        with self.assertRaises(ApiError) as caught:
            self.place.post("new")
        return caught.exception


class ManyWrites(WithServer):

    def test_after_the_first_three_each_kind_waits_a_second_and_no_read_does(self):
        for body in "abc":
            self.place.post(body)
        self.assertEqual(([], 3), (self.pauses, len([*self.place.own_comments()])))
        self.place.post("d")
        self.place.change("PATCH", FIRST, "e")
        self.place.change("DELETE", FIRST)
        self.assertEqual((3, [1, 1, 1]), (len([*self.place.own_comments()]), self.pauses))


class ARedirect(WithServer):

    def test_on_the_same_host_it_keeps_the_token_the_method_and_the_body(self):
        for self.hub.redirect in (301, 302, 307, 308):
            self.place.post("a")
            [(path, _)] = self.place.own_comments()
            self.place.change("PATCH", path, "b")
            self.assertEqual(["b"], self.hub.bodies())
            self.place.change("DELETE", path)
            self.assertEqual([], self.hub.bodies())

    def test_its_address_may_be_relative(self):
        self.hub.redirect, self.hub.moved_to = 307, BY_ID
        self.place.post("a")
        self.assertEqual(["a"], self.hub.bodies())

    def test_a_303_names_a_result_which_is_only_read(self):
        self.hub.redirect = 303
        self.place.change("PATCH", FIRST, "a")
        self.assertEqual(("GET", f"{BY_ID}issues/comments/1", b""), self.hub.requests[-1])

    def test_another_server_or_scheme_gets_neither_the_token_nor_the_report(self):
        other = self.server()
        for url in (other.url, other.url.removeprefix("http:"), self.hub.url.replace("http", "https")):
            for self.hub.redirect in (301, 302, 303, 307, 308):
                self.hub.moved_to = url + BY_ID
                self.assertIsInstance(self.refusal(), MovedAway)
                self.assertRaises(MovedAway, list, self.place.own_comments())
        self.assertEqual([], other.requests)

    def test_a_circle_ends(self):
        self.hub.redirect, self.hub.moved_to = 307, BY_NAME
        self.assertEqual((307, 6), (self.refusal().status, len(self.hub.requests)))


class ARefusedComment(WithServer):

    def test_one_that_came_too_quickly_is_sent_again_after_a_minute(self):
        self.hub.refusals = [TOO_QUICK]
        self.place.post("a")
        self.assertEqual(([60], ["a"]), (self.pauses, self.hub.bodies()))

    def test_so_is_one_that_counts_as_abuse(self):
        self.hub.refusals = [{"message": "Validation Failed", "errors": [{"code": "abuse"}]}]
        self.place.post("a")
        self.assertEqual(([60], ["a"]), (self.pauses, self.hub.bodies()))

    def test_if_that_lasts_it_is_a_rate_limit_but_an_old_comment_can_still_be_marked(self):
        self.hub.add_comment("old", JOB)
        self.hub.refusals = [TOO_QUICK] * 9
        self.assertIsInstance(self.refusal(), RateLimit)
        self.place.change("PATCH", FIRST, "marked")
        self.assertEqual(([60], ["marked"]), (self.pauses, self.hub.bodies()))

    def test_another_422_is_not_sent_again(self):
        self.hub.refusals = [{"message": "Validation Failed"}]
        self.assertEqual((ApiError, [], 1), (type(self.refusal()), self.pauses, len(self.hub.requests)))

    def test_nor_is_one_for_a_locked_conversation(self):
        self.hub.is_locked = True
        self.assertEqual((Locked, [], 1), (type(self.refusal()), self.pauses, len(self.hub.requests)))
