"""Find the commit that a change is compared with, and fetch it if the checkout lacks it.

1. GitHub's merge commit is compared with its first parent. That takes a fetch of one commit.
2. A merge group is compared with its parent. That takes a fetch of one commit too.
3. The head of a pull request is compared with the merge base, which takes the history of both.
   If the job is merging the target in, it is compared with what that merge brings.
4. Any other event is compared by the -since in the input "arguments".
The older commits of submodules are never fetched.

The fetch works even with `persist-credentials: false`. The step fails if the checkout lacks the
change, as the default checkout of `pull_request_target` does.
"""
import base64
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any, NamedTuple

EVENTS_OF_CHANGES = "pull_request", "merge_group"  # how their names begin
NOT_FETCHED = ("The base of this change is not in the checkout, and git could not fetch it."
               " Add `fetch-depth: 0` to `actions/checkout`.")

LACKS_CHANGE = ("The checkout does not contain this change. Run on `pull_request` or `merge_group`,"
                " and leave `ref` out of `actions/checkout`.")


class SetupError(Exception):
    """The workflow lacks something. The text goes into the comment, so it quotes no input."""


def git_settings(*pairs: tuple[str, str]) -> dict[str, str]:
    """Return the variables that give git some more settings, without any file."""
    start = int(os.environ.get("GIT_CONFIG_COUNT") or 0)
    found = {"GIT_CONFIG_COUNT": str(start + len(pairs))}
    for at, (key, value) in enumerate(pairs, start):
        found |= {f"GIT_CONFIG_KEY_{at}": key, f"GIT_CONFIG_VALUE_{at}": value}
    return found


def trust_workspace(directory: str) -> None:
    """Let our own calls of git read the clones in the workspace. In a container, another owns them.

    Git trusts a repository by its exact path, so each submodule has to be named too.
    """
    workspace = os.environ.get("GITHUB_WORKSPACE")
    start = Path(directory).resolve()
    places = [start, *start.parents] if workspace else []
    trusted = []
    for place in places:  # the list grows in the loop
        is_inside = place.is_relative_to(Path(workspace or "").resolve())
        if is_inside and place not in trusted and (place / ".git").exists():
            trusted.append(place)
            listed = place / ".gitmodules"
            text = listed.read_text("utf-8", "replace") if listed.is_file() else ""
            places += [(place / each.strip()).resolve()
                       for each in re.findall(r"(?m)^[ \t]*path *=(.*)", text)]
    os.environ.update(git_settings(*(("safe.directory", each.as_posix()) for each in trusted)))


class Checkout(NamedTuple):
    """A directory in the job's clone, and the token with which more can be fetched."""

    directory: str
    token: str

    def git(self, *words: str, **variables: str) -> str | None:
        """Return what git prints, or None if it fails. Its complaints go to the log."""
        done = subprocess.run(["git", "-C", self.directory, *words], stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, encoding="utf-8", errors="replace",
                              env={**os.environ, "GIT_TERMINAL_PROMPT": "0", **variables})
        return None if done.returncode else done.stdout.strip()

    def commit(self, name: str) -> str:
        """Return the commit that a name stands for, or "" if the clone lacks it."""
        return self.git("rev-parse", "--quiet", "--verify", f"{name}^{{commit}}") or ""

    def head(self) -> str:
        """Return the commit that is checked out, or say what keeps git from reading it."""
        if not shutil.which("git"):
            raise SetupError("Git is not installed. Install it before `actions/checkout`.")
        if found := self.commit("HEAD"):
            return found
        start = Path(self.directory).resolve()
        if any((each / ".git").exists() for each in (start, *start.parents)):
            raise SetupError("Git refuses this checkout, and the log says why. If another user owns"
                             " it, it has to be in the workspace, and git has to be 2.38 or later.")
        raise SetupError("Git cannot read a checkout here. Add `actions/checkout` before this step."
                         " If that has a `path`, set `directory` to it.")

    def contains(self, later: str, earlier: str) -> bool:
        """Return whether one commit has another in its history."""
        return self.git("merge-base", "--is-ancestor", earlier, later) is not None

    def is_shallow(self) -> bool:
        """Return whether some history is missing."""
        return self.git("rev-parse", "--is-shallow-repository") == "true"

    def parents(self) -> list[str]:
        """Return the parents of HEAD. In a shallow clone, only the raw commit names them."""
        header = (self.git("cat-file", "commit", "HEAD") or "").partition("\n\n")[0]
        return re.findall(r"(?m)^parent (\w+)$", header)

    def fetch(self, if_shallow: str, *names: str) -> bool:
        """Fetch with the clone's login, or else with the token. Return whether that worked."""
        depth = [if_shallow] if self.is_shallow() else []
        words = ["fetch", "--quiet", "--no-tags", "--no-recurse-submodules", *depth, "origin"]
        return any(self.git(*words, *names, **login) is not None for login in ({}, self.login()))

    def login(self) -> dict[str, str]:
        """Return variables with which git sends the token to GitHub alone, and stores nothing."""
        server = os.environ.get("GITHUB_SERVER_URL")
        if not (server and self.token):
            return {}
        key = f"http.{server}/.extraheader"
        secret = base64.b64encode(f"x-access-token:{self.token}".encode()).decode()
        # The empty value drops a header that the clone has stored.
        return git_settings((key, ""), (key, f"Authorization: Basic {secret}"))

    def fetched(self, commit: str) -> str:
        """Return a commit, once the clone has it."""
        if not (self.commit(commit) or self.fetch("--depth=1", commit)):
            raise SetupError(NOT_FETCHED)
        return commit

    def branch_point(self, head: str, base: str, branch: str = "") -> str:
        """Return the latest commit that HEAD shares with the target of a change."""
        if self.is_shallow() or not self.commit(base):
            if not self.fetch("--unshallow", base, head):
                raise SetupError(NOT_FETCHED)
        if not (self.commit(head) and self.contains("HEAD", head)):
            raise SetupError(LACKS_CHANGE)
        # The author may have merged a later commit of the target than the event names.
        tip = branch and self.tip_of(branch)
        targets = [base, tip] if tip and not self.contains(tip, head) else [base]
        point = self.git("merge-base", "HEAD", *targets)
        if not point:
            raise SetupError("This change shares no history with its base."
                             " Add `-since=REVISION` to `arguments`.")
        merged = self.commit("MERGE_HEAD") and self.git("merge-base", "MERGE_HEAD", *targets)
        return merged if merged and self.contains(merged, point) else point

    def tip_of(self, branch: str) -> str:
        """Return the latest commit of a remote branch, or "" if it is out of reach."""
        name = f"refs/remotes/origin/{branch}"
        if not self.commit(name):
            self.fetch("--unshallow", f"refs/heads/{branch}:{name}")
        return self.commit(name)


def is_merged_as(request: dict[str, Any], commit: str) -> bool:
    """Return whether a commit is the one that has brought a pull request into its target."""
    return bool(request.get("merged")) and request.get("merge_commit_sha") == commit


def head_of_change(event: dict[str, Any]) -> str | None:
    """Return the head of the pull request that an event is about, "" if it is not told, or None."""
    if request := event.get("pull_request"):
        return str(request["head"].get("sha", ""))
    if group := event.get("merge_group"):
        return str(group.get("head_sha", ""))
    for name in ("workflow_run", "check_suite", "check_run"):
        run = event.get(name) or {}
        if run.get("pull_requests") or run.get("event", "").startswith(EVENTS_OF_CHANGES):
            return str(run.get("head_sha", ""))
    is_named_so = os.environ.get("GITHUB_EVENT_NAME", "").startswith(EVENTS_OF_CHANGES)
    return "" if is_named_so or "pull_request" in (event.get("issue") or {}) else None


def ends_of(since: str) -> tuple[str, str]:
    """Return the two revisions that a value of -since compares."""
    start, *rest = re.split(r"\.\.\.?", since, maxsplit=1)
    return start, "".join(rest) or "HEAD"


def require_change(event: dict[str, Any], checkout: Checkout, since: str) -> None:
    """Raise SetupError unless what a workflow's own -since compares has the event's change."""
    head, here = head_of_change(event), checkout.head()
    start, last = ends_of(since)
    end = checkout.commit(last)
    if head is None or not end or is_merged_as(event.get("pull_request") or {}, end):
        return
    if not head:  # as after a comment, for which the default checkout is the default branch
        if end == os.environ.get("GITHUB_SHA") or end == checkout.commit(start):
            raise SetupError(LACKS_CHANGE)
        return
    if head == end or end == here and head in checkout.parents():
        return
    if checkout.is_shallow():
        checkout.fetch("--unshallow", head)
    if not (checkout.commit(head) and checkout.contains(end, head)):
        raise SetupError(LACKS_CHANGE)


def base_of(event: dict[str, Any], checkout: Checkout) -> str:
    """Return the base of a pull request or a merge group. Raise SetupError if there is none."""
    here = checkout.head()
    if group := event.get("merge_group"):
        if here == group.get("head_sha", here):
            return checkout.fetched(group["base_sha"])
        return checkout.branch_point(group["head_sha"], group["base_sha"])
    if request := event.get("pull_request"):
        head, base = request["head"].get("sha", here), request["base"]
        parents = checkout.parents()
        is_test_merge = parents[1:] == [head]  # GitHub's, which may be on a later base
        if is_test_merge and not checkout.commit("MERGE_HEAD"):
            return checkout.fetched(parents[0])
        target = base.get("sha") or checkout.tip_of(base["ref"])
        if not target:
            raise SetupError(NOT_FETCHED)
        if is_merged_as(request, here):  # perhaps by a squash, which lacks the head
            return checkout.fetched(target)
        return checkout.branch_point(head, target, base.get("ref", ""))
    raise SetupError("This event has no base to compare with. Run on `pull_request` or"
                     " `merge_group`, or add `-since=REVISION` to `arguments`.")
