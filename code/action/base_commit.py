"""Find the commit that a change is compared with, and fetch it if the checkout lacks it."""
from __future__ import annotations

import base64
import os
import re
import subprocess
from typing import Any, NamedTuple

NOT_FETCHED = ("The base of this change is not in the checkout, and git could not fetch it."
               " Add `fetch-depth: 0` to `actions/checkout`.")


class SetupError(Exception):
    """The workflow lacks something. The text goes into the comment, so it quotes no input."""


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
        at = int(os.environ.get("GIT_CONFIG_COUNT") or 0)
        return {"GIT_CONFIG_COUNT": str(at + 2),
                f"GIT_CONFIG_KEY_{at}": key,
                f"GIT_CONFIG_VALUE_{at}": "",  # drops a header that the clone has stored
                f"GIT_CONFIG_KEY_{at + 1}": key,
                f"GIT_CONFIG_VALUE_{at + 1}": f"Authorization: Basic {secret}"}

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
            raise SetupError("The checkout does not contain this change. Run on `pull_request`"
                             " or `merge_group`, and leave `ref` out of `actions/checkout`.")
        # The author may have merged a later commit of the target than the event names.
        tip = branch and self.tip_of(branch)
        targets = [base, tip] if tip and not self.contains(tip, head) else [base]
        point = self.git("merge-base", "HEAD", *targets)
        if not point:
            raise SetupError("This change shares no history with its base."
                             " Add `-since=REVISION` to `arguments`.")
        return point

    def tip_of(self, branch: str) -> str:
        """Return the latest commit of a remote branch, or "" if it is out of reach."""
        name = f"refs/remotes/origin/{branch}"
        if not self.commit(name):
            self.fetch("--unshallow", f"refs/heads/{branch}:{name}")
        return self.commit(name)


def base_of(event: dict[str, Any], checkout: Checkout) -> str:
    """Return the base of a pull request or a merge group. Raise SetupError if there is none."""
    here = checkout.commit("HEAD")
    if not here:
        raise SetupError("Git cannot read a checkout here. Add `actions/checkout` before this step."
                         " If that has a `path`, set `directory` to it.")
    if group := event.get("merge_group"):
        if here == group.get("head_sha", here):
            return checkout.fetched(group["base_sha"])
        return checkout.branch_point(group["head_sha"], group["base_sha"])
    if request := event.get("pull_request"):
        head, base = request["head"].get("sha", here), request["base"]
        parents = checkout.parents()
        if parents[1:] == [head]:  # GitHub's test merge, which may be on a later base
            return checkout.fetched(parents[0])
        target = base.get("sha") or checkout.tip_of(base["ref"])
        if not target:
            raise SetupError(NOT_FETCHED)
        return checkout.branch_point(head, target, base.get("ref", ""))
    raise SetupError("This event has no base to compare with. Run on `pull_request` or"
                     " `merge_group`, or add `-since=REVISION` to `arguments`.")
