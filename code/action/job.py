"""Tell this use of the action from those in other jobs and legs, each of which has a comment."""
import hashlib
import json
import os
import re
from typing import Any, NamedTuple

MAX_NAME = 80  # characters; a report leaves some 500 of a comment's 65,536
SINCE_A_COMMIT = re.compile(r"-+since[= ]+\S*[0-9a-f]{7}\S*")  # which may be another at each push


def given(name: str) -> str:
    """Return an input of the action."""
    return os.environ.get(f"INPUT_{name}", "").strip()


def context(name: str) -> dict[str, Any]:
    """Return a context of the workflow, which action.yml hands over as JSON."""
    return json.loads(os.environ.get(name) or "null") or {}


def matrix() -> dict[str, Any]:
    """Return the values of this leg. act has them only for the default of an input."""
    return context("JOB_MATRIX") or context("INPUT_LEG")


def given_name() -> str:
    """Return the name in the input "comment", if it has one."""
    return "" if given("COMMENT").lower() in ("true", "false") else given("COMMENT")


def title() -> str:
    """Return what a comment calls its job, as in "infra / plan (prod)"."""
    names = os.environ.get("GITHUB_WORKFLOW"), os.environ.get("GITHUB_JOB")
    job = given_name() or " / ".join(os.path.basename(each) for each in names if each)
    # Of an object, only the first value counts, which is usually its name.
    values = (next(iter(each.values()), "") if isinstance(each, dict) else each
              for name, each in matrix().items() if not re.search("(?i)token|secret|passw", name))
    leg = ", ".join(str(each) for each in values if each != job)
    text = f"{job[-MAX_NAME // 2:]} ({leg})" if leg else job
    return re.sub(r"[`\s]+", " ", text)[:MAX_NAME]


def marker_of(name: str) -> str:
    """Return the hidden first line by which the next run finds a comment."""
    return f"<!-- minigraph {hashlib.sha256(name.encode()).hexdigest()[:16]} -->"


def inputs() -> list[str]:
    """Return the name of this use, or else its inputs. The usual lists are those of 1.22.0."""
    if given_name():
        return [given_name()]
    plans = given("PLANS").replace(os.environ.get("RUNNER_TEMP", ""), "")
    arguments = SINCE_A_COMMIT.sub("", given("ARGUMENTS")).strip()
    found = [given("DIRECTORY") or ".", plans, arguments]
    for name, default in (("FAIL_ON", "risk"), ("GET", "false")):
        if given(name).lower() not in ("", default):
            found.append(f"{name}={given(name).lower()}")
    return found


def identity(request: dict[str, Any]) -> str:
    """Return all that sets this use apart, without what changes from one push to the next."""
    workflow = os.environ.get("GITHUB_WORKFLOW_REF", "").partition("@")[0]
    text = json.dumps([workflow or os.environ.get("GITHUB_WORKFLOW"), os.environ.get("GITHUB_JOB"),
                       matrix(), os.environ.get("TF_WORKSPACE"), *inputs()],
                      sort_keys=True).replace(os.environ.get("GITHUB_WORKSPACE", ""), "")
    changing = [request["head"].get("sha", ""), request["base"].get("sha", ""),
                os.environ.get("GITHUB_SHA", ""), os.environ.get("GITHUB_RUN_ID", "")]
    for word in sorted(re.findall("[0-9a-f]{7,}", text), key=len, reverse=True):
        if any(each.startswith(word) for each in changing):
            text = text.replace(word, "")
    return text


class Stamp(NamedTuple):
    """Which job of which run has written a comment."""

    run: str = ""
    attempt: str = ""
    job: str = ""

    @staticmethod
    def of_this_job() -> Stamp:
        """Return our own. An Enterprise Server may not tell the number of the job."""
        return Stamp(os.environ.get("GITHUB_RUN_ID", ""), os.environ.get("GITHUB_RUN_ATTEMPT", ""),
                     str(context("JOB_CONTEXT").get("check_run_id") or ""))

    def is_beside(self, other: Stamp) -> bool:
        """Return whether these are two jobs of one attempt of a run."""
        return (self.run, self.attempt) == (other.run, other.attempt) and self.job != other.job

    def is_later_than(self, other: Stamp) -> bool:
        """Return whether this run seems to have begun later. GitHub only promises unique IDs."""
        return int(self.run or 0) > int(other.run or 0)
