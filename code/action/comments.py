"""Which comments a use of the action changes. There are two rules.

1. It replaces only the comment with its own workflow, job, matrix, and name or else inputs.
2. It marks our other comments of earlier commits as out of date, and keeps their reports.

GitHub has no conditional edit, so a mark puts back the text that was read some seconds before.
That cannot overwrite a loss or a risk, since only a pass is ever edited into an old comment.
But if several jobs end within those seconds, a mark can put an old report in place of a new pass.

The last line of a comment names its commit. If the comment cannot be written, the step logs a
warning, and still ends with the exit code of the check.
"""
import itertools
import random
import re
from contextlib import suppress
from typing import NamedTuple

from job import Stamp
from pull_request import ApiError, PullRequest

MAX_BODY = 65_536  # characters
MARKS_PER_LOOK = 10
MARK = "## ⏳ Out of date\n\nThe report below is from an earlier commit or run.\n\n"
SHARED = "<!-- shared -->"
# The first line and the end of a comment, as each version from 1.21.0 on writes them.
MARKER = re.compile(r"<!-- minigraph( [0-9a-f]{16})? -->")
FOOTER = re.compile(r"(?:\n<sub>minigraph, for commit (\w+)</sub>)?(?:\s*\n<!-- [^>\n]* -->)*\s*\Z")
STAMP = re.compile(r"<!-- run (\d*)/(\d*)/(\d*) -->")


def is_green(report: str) -> bool:
    """Return whether a report passes, and has no warning above its heading."""
    first_sign = re.search("(?m)^(?:### )?([🟢🟡🔴])", report)
    return first_sign is not None and first_sign[1] == "🟢"


def fitted(start: str, report: str, footer: str) -> str:
    """Return the text of a comment. The longest reports lose their end to the other parts."""
    room = MAX_BODY - len(start) - len(footer)
    return start + report[:room] + footer


def checked_line(commit: str) -> str:
    """Return the hidden line with the commit that a job has checked. It may push that later."""
    return f"<!-- checked {commit} -->"


class Comment(NamedTuple):
    """A comment that the action has written."""

    path: str
    marker: str
    report: str
    footer: str
    commit: str  # its first characters
    is_marked: bool

    @staticmethod
    def read(path: str, body: str) -> Comment | None:
        """Take a comment apart, if it is one of ours. A browser may have changed its line ends."""
        marker, _, text = body.replace("\r\n", "\n").partition("\n")
        footer = FOOTER.search(text)
        if not (MARKER.fullmatch(marker) and footer):
            return None
        report = text[:footer.start()].removeprefix(MARK)
        return Comment(path, marker, report, footer[0], footer[1] or "", text.startswith(MARK))

    @property
    def stamp(self) -> Stamp:
        """Who has written it. 1.21.0 does not tell that."""
        found = STAMP.search(self.footer)
        return Stamp(*found.groups()) if found else Stamp()

    def is_for(self, commit: str) -> bool:
        """Return whether it is known to be about a commit."""
        is_named = bool(self.commit) and commit.startswith(self.commit)
        return is_named or checked_line(commit) in self.footer

    def marked(self) -> str:
        """Return its text with the mark."""
        return fitted(f"{self.marker}\n{MARK}", self.report, self.footer)


def our_comments(place: PullRequest) -> list[Comment]:
    """Return the comments of all uses of the action, oldest first."""
    return [*filter(None, itertools.starmap(Comment.read, place.own_comments()))]


class Use(NamedTuple):
    """A use of the action, with what it has to say."""

    marker: str
    stamp: Stamp
    commit: str  # the head of the pull request in the event
    report: str
    blocks: bool
    is_idle: bool = False  # no stack is touched, which is worth no new comment
    is_leg: bool = False
    checked: str = ""  # what the job has checked: that head, a test merge, or a commit of its own

    def publish(self, place: PullRequest) -> bool:
        """Apply both rules. Return False if the report is held back for a newer commit."""
        comments, head = self.look(place)
        own = [each for each in comments if each.marker == self.marker]
        is_late = self.is_late(own, head)
        is_shared = self.is_shared(own)
        old = [] if is_late else self.replaced(own, is_shared)
        is_silent = is_late or self.is_idle and not old
        may_edit = not is_shared and self.may_edit(old, comments)
        try:
            if not is_silent:
                replace(place, old, self.body(head, is_shared), may_edit)
        except ApiError:
            with suppress(ApiError):
                self.mark_outdated(place, left_over=old)
            raise
        self.mark_outdated(place, left_over=[])
        return not is_late

    def look(self, place: PullRequest) -> tuple[list[Comment], str]:
        """Return our comments and the newest commit. In this order, none is for a newer one."""
        comments = our_comments(place)
        return comments, place.head() if self.commit else ""

    def is_late(self, own: list[Comment], head: str) -> bool:
        """Return whether the report has been overtaken.

        A blocking one still counts until it has a successor, as a bot's push may start no run.
        """
        if head and head in (self.commit, self.checked):
            return False
        if head and not self.blocks:
            return True
        return any(each.is_for(head) or each.stamp.is_later_than(self.stamp) for each in own)

    def is_shared(self, own: list[Comment]) -> bool:
        """Return whether another job has our marker too.

        That happens if two calls of a reusable workflow give the action the same inputs.
        """
        stamps = [self.stamp, *(each.stamp for each in own)]
        is_seen = any(one.is_beside(other) for one, other in itertools.combinations(stamps, 2))
        return is_seen or any(SHARED in each.footer for each in own)

    def replaced(self, own: list[Comment], is_shared: bool) -> list[Comment]:
        """Return what the report replaces. If that may be another job's, it says the same."""
        if not is_shared:
            return own
        earlier = [each for each in own if not each.stamp.is_beside(self.stamp)]
        if is_green(self.report):
            return [each for each in earlier if is_green(each.report)][:1]
        return [each for each in earlier if each.report.strip() == self.report.strip()][:1]

    def may_edit(self, old: list[Comment], comments: list[Comment]) -> bool:
        """Return whether an edit will do, which notifies nobody.

        It does for a pass, unless other legs are likely to be marking that comment right now.
        """
        if self.blocks or not is_green(self.report) or not old:
            return False
        is_alone = len(comments) == 1 and not self.is_leg
        return is_alone or old[-1].is_marked or old[-1].is_for(self.commit)

    def body(self, head: str, is_shared: bool) -> str:
        """Return the text of our comment."""
        is_own_push = bool(head) and head == self.checked
        commit = self.checked if is_own_push else self.commit
        lines = [""]
        if commit:
            lines.append(f"<sub>minigraph, for commit {commit[:7]}</sub>\n")
        if self.checked:
            lines.append(checked_line(self.checked))
        if is_shared:
            lines.append(SHARED)
        lines.append(f"<!-- run {'/'.join(self.stamp)} -->\n")
        return fitted(f"{self.marker}\n", self.report, "\n".join(lines))

    def is_outdated(self, comment: Comment, head: str) -> bool:
        """Return whether a comment is for an earlier commit than the newest."""
        if head:
            return not comment.is_for(head)
        is_like_ours = not self.commit or comment.is_for(self.commit)
        return not (is_like_ours or comment.stamp.is_later_than(self.stamp))

    def mark_outdated(self, place: PullRequest, left_over: list[Comment]) -> None:
        """Mark the comments of earlier commits, and those that we have failed to replace.

        Many legs may be at it. Each takes a few by chance and looks again, to save requests.
        """
        tried: set[str] = set()
        errors: list[ApiError] = []
        while True:
            comments, head = self.look(place)
            unmarked = [each for each in comments if not (each.is_marked or each.path in tried)]
            due = [each for each in unmarked if self.is_outdated(each, head) or each in left_over]
            for comment in random.sample(due, min(len(due), MARKS_PER_LOOK)):
                tried.add(comment.path)
                try:
                    place.change("PATCH", comment.path, comment.marked())
                except ApiError as error:
                    errors.append(error)
            if len(due) <= MARKS_PER_LOOK:
                break
        if errors:
            raise errors[0]


def replace(place: PullRequest, old: list[Comment], body: str, may_edit: bool) -> None:
    """Put a text in place of some comments. They go only once the new text is there."""
    edited = None
    if may_edit:
        with suppress(ApiError):
            place.send("PATCH", old[-1].path, body)
            edited = old[-1]
    if not edited:
        place.post(body)
    for comment in old:
        if comment != edited:
            place.change("DELETE", comment.path)
