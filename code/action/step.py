"""The step of action.yml: run the check once, and publish its report however it ends."""
import html
import json
import os
import re
import secrets
import shlex
import signal
import subprocess
import sys
import tempfile
import traceback
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple

from base_commit import (Checkout, SetupError, base_of, ends_of, head_of_change, require_change,
                         trust_workspace)
from comments import Use
from job import Stamp, given, identity, marker_of, matrix, title
from pull_request import ApiError, Locked, MovedAway, PullRequest, RateLimit

PROGRAM = Path(__file__).resolve().parents[1] / "main.py"
VERDICTS = {"### 🟢": "pass", "### 🟡": "risk", "### 🔴": "fail"}  # by how a report begins
UNTOUCHED = re.compile(r"(?m)^No resource [a-z ]+\. No stack is touched\.$")
MAX_LOG = 20_000  # characters of error messages in the summary


class Outcome(NamedTuple):
    """How the check has ended."""

    status: int
    verdict: str
    report: str
    problem: str = ""  # why there is no verdict
    log: str = ""  # never for the comment, in which GitHub masks no secrets
    commit: str = ""  # the one that was checked


NO_CHANGE = ("This event is about no pull request, so nothing is checked."
             " To check it, add `-since=REVISION` to `arguments`.")
CRASHED = ("The check has crashed, and gave no verdict. This is a bug in minigraph."
           " The job's log and summary have the lines to report.")
SKIPPED = Outcome(0, "skipped", f"### minigraph is skipped\n\n{NO_CHANGE}\n")


def failure(problem: str, log: str = "") -> Outcome:
    """Return the outcome of a check that has no report of its own."""
    report = f"### 🔴 minigraph has failed, so this change is not checked\n\n{problem}\n"
    return Outcome(1, "error", report, problem, log)


def further_arguments() -> list[str]:
    """Return the words of the input "arguments"."""
    try:
        return shlex.split(given("ARGUMENTS"))
    except ValueError:
        raise SetupError("The input `arguments` has an unfinished quote or escape.") from None


def given_since() -> str | None:
    """Return the value of the last -since among those, if there is one."""
    values = re.findall("\0--?since[=\0]([^\0]*)", "\0".join(["", *further_arguments(), ""]))
    return values[-1] if values else None


def command_line(event: dict[str, Any], token: str) -> list[str]:
    """Return the arguments of minigraph that the inputs and the event stand for."""
    directory = given("DIRECTORY") or "."
    if not os.path.isdir(directory):
        raise SetupError("The input `directory` names no directory. Add `actions/checkout`"
                         " before this step, and give a path from the workspace.")
    further = further_arguments()
    options = {word.lstrip("-").partition("=")[0] for word in further if word.startswith("-")}
    if options & {"format", "json"}:
        raise SetupError("The report is Markdown. Take `-format` and `-json` out of `arguments`.")
    if given("GET").lower() not in ("true", "false", ""):
        raise SetupError("The input `get` must be `true` or `false`.")
    words = [f"-chdir={directory}", "review", "-committed", "-format=markdown",
             f"-fail-on={given('FAIL_ON') or 'risk'}"]
    trust_workspace(directory)
    checkout, since = Checkout(directory, token), given_since()
    if since is None:
        words.append(f"-since={base_of(event, checkout)}")
    else:
        require_change(event, checkout, since)
    if given("PLANS"):
        words.append(f"-plan={given('PLANS')}")
    if given("GET").lower() == "true":
        words.append("-get")
    return words + further


def review(words: list[str]) -> Outcome:
    """Run minigraph. A report counts only if it agrees with the exit code."""
    done = subprocess.run([sys.executable, str(PROGRAM), *words], capture_output=True,
                          stdin=subprocess.DEVNULL, encoding="utf-8", errors="replace")
    print(done.stderr, end="")
    verdict = next((word for sign, word in VERDICTS.items() if done.stdout.startswith(sign)), "")
    if verdict and done.returncode in (0, 2, 3):
        return Outcome(done.returncode, verdict, done.stdout)
    has_crashed = "Traceback (most recent call last)" in done.stderr
    failed = failure(CRASHED if has_crashed else "See the job's log or summary for the error.",
                     done.stderr)
    return failed._replace(report=done.stdout) if verdict == "fail" else failed


def check(event: dict[str, Any], token: str) -> Outcome:
    """Return an outcome whatever happens, since an older comment must not stand."""
    try:
        if head_of_change(event) is None and given_since() is None:
            return SKIPPED
        return review(command_line(event, token))
    except SetupError as error:
        return failure(str(error))
    except KeyboardInterrupt:
        return failure("The job was cancelled, or ran out of time.")
    except Exception:
        traceback.print_exc()
        return failure("See the job's log for the error.")


def checked_commit() -> str:
    """Return the commit that the check is about, or "" if git cannot tell."""
    with suppress(SetupError, OSError):
        _, last = ends_of(given_since() or "")
        return Checkout(given("DIRECTORY") or ".", token="").commit(last)
    return ""


@contextmanager
def commands_stopped() -> Iterator[None]:
    """Have the runner take all that is printed meanwhile as text."""
    word = secrets.token_hex(16)
    print(f"::stop-commands::{word}", flush=True)
    try:
        yield
    finally:
        print(f"\n::{word}::", flush=True)


def framed(outcome: Outcome) -> str:
    """Return a report, below its name and what its heading does not tell."""
    name = title()
    parts = [f"`{name}`"] if name else []
    if outcome.verdict == "pass" and outcome.status:
        parts.append("🔴 **The check fails with `-strict`,** since some parts are unchecked.")
    if given("PLANS") and os.environ.get("JOB_STATUS") == "failure":
        parts.append("🔴 **An earlier step has failed,** so plans may be missing.")
    return "\n\n".join([*parts, outcome.report])


def append(variable: str, text: str) -> None:
    """Add to one of the files that the runner reads after the step."""
    with open(os.environ[variable], "a", encoding="utf-8") as file:
        file.write(text)


def write_files(outcome: Outcome) -> None:
    """Write the report outside the checkout, then the outputs and the job summary."""
    folder = tempfile.mkdtemp(prefix="minigraph-", dir=os.environ.get("RUNNER_TEMP"))
    report = Path(folder, "report.md")
    report.write_text(outcome.report, encoding="utf-8")
    append("GITHUB_OUTPUT", f"verdict={outcome.verdict}\nreport={report}\n")
    log = outcome.log and f"\n<pre>{html.escape(outcome.log[-MAX_LOG:], quote=False)}</pre>\n"
    append("GITHUB_STEP_SUMMARY", framed(outcome) + log)


def use_of(request: dict[str, Any], outcome: Outcome) -> Use:
    """Return what this use of the action has to say on a pull request."""
    return Use(marker=marker_of(identity(request)),
               stamp=Stamp.of_this_job(),
               commit=request["head"].get("sha", ""),
               report=framed(outcome),
               blocks=bool(outcome.status),
               is_idle=not outcome.status and bool(UNTOUCHED.search(outcome.report)),
               is_leg=bool(matrix()),
               checked=outcome.commit)


def write_comment(event: dict[str, Any], token: str, outcome: Outcome) -> None:
    """Bring the comment up to date, or say in the log and the summary why it is not."""
    request = event["pull_request"]
    place = PullRequest(os.environ["GITHUB_API_URL"], os.environ["GITHUB_REPOSITORY"],
                        request.get("number") or event["number"], token,
                        os.environ.get("IS_JOB_TOKEN") == "true")
    try:
        if not use_of(request, outcome).publish(place):
            print("::notice::The pull request has a newer commit, so this report is not posted.")
    except ApiError as error:
        text = f"Could not update the comment ({error}), so an older one may be out of date."
        source = (request["head"].get("repo") or {}).get("full_name", place.repository)
        level = "warning"
        if isinstance(error, RateLimit):
            text += " GitHub's rate limit is reached. Run the job again later."
        elif isinstance(error, Locked):
            text += " The conversation is locked. Unlock it, and run the job again."
        elif isinstance(error, MovedAway):
            text += " GitHub redirects to another host, to which the token is not sent."
        elif error.status == 403 and source != place.repository:
            level, text = "notice", "A fork cannot comment, so the report is only in the summary."
        elif error.status in (403, 404):
            text += " Add `pull-requests: write` to `permissions`, or set `comment: false`."
        print(f"::{level}::{text}")
        append("GITHUB_STEP_SUMMARY", f"\n{text}\n")


def main() -> int:
    """Check, publish, and return the exit code of the check."""
    token = os.environ.pop("INPUT_TOKEN", "").strip()  # what we start must not inherit it
    event = json.loads(Path(os.environ["GITHUB_EVENT_PATH"]).read_bytes())
    with commands_stopped():
        outcome = check(event, token)
        if event.get("pull_request"):
            outcome = outcome._replace(commit=checked_commit())
        print(outcome.report)
    if outcome is SKIPPED:
        print(f"::notice::{NO_CHANGE}")
    if outcome.status:
        reason = outcome.problem or "The job summary has the report."
        print(f"::error::minigraph ended with exit code {outcome.status}. {reason}")
    try:
        write_files(outcome)
    finally:
        is_open = event.get("pull_request") and event.get("action") != "closed"
        if is_open and given("COMMENT").lower() != "false":
            write_comment(event, token, outcome)
    return outcome.status


if __name__ == "__main__":
    os.dup2(1, 2)  # In one stream, nothing can overtake the line that stops commands.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    sys.exit(main())
