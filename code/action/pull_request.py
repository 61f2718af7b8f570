"""Read and write the comments of a pull request, through GitHub's REST API."""
import itertools
import json
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from http.client import HTTPException
from typing import Any, NamedTuple
from urllib.error import HTTPError
from urllib.parse import urljoin, urlsplit
from urllib.request import HTTPRedirectHandler, Request, build_opener

JOB_LOGIN = "github-actions[bot]"
PAUSES = (1, 3)  # seconds before a request is tried again
MAX_WAIT = 120  # seconds that all requests together wait for a rate limit to end
MAX_WAITS = 3
# GitHub's page "Best practices for using the REST API" asks for a second between many writes.
FEW_WRITES = 3  # as many as it takes to post a comment, delete one and mark one
WRITE_PAUSE = 1
REDIRECTS = (301, 302, 303, 307, 308)
MAX_REDIRECTS = 5


class ApiError(Exception):
    """GitHub has refused a request, or with status 0 has not answered it."""

    def __init__(self, status: int) -> None:
        super().__init__(f"HTTP {status}" if status else "no answer")
        self.status = status

    @property
    def is_temporary(self) -> bool:
        """Whether the server is in trouble. It may still have carried the request out."""
        return self.status == 0 or self.status >= 500


class RateLimit(ApiError):
    """GitHub takes no request for some seconds."""

    def __init__(self, status: int, seconds: float) -> None:
        super().__init__(status)
        self.seconds = seconds


class TooQuick(RateLimit):
    """GitHub takes no new comment for some seconds. Other requests may go on."""


class Locked(ApiError):
    """The conversation is locked, which no permission of a job overcomes."""


class MovedAway(ApiError):
    """A redirect leads to another host, which gets neither the token nor the report."""


class NoRedirects(HTTPRedirectHandler):
    """Leaves redirects to the caller, as urllib would turn a POST into a GET, or refuse it."""

    def redirect_request(self, *args: Any, **kwargs: Any) -> None:
        """Make no further request."""


def origin_of(url: str) -> tuple[str, str]:
    """Return the scheme of an address, and its host with the port unless that is the usual one."""
    parts = urlsplit(url)
    usual_port = ":443" if parts.scheme == "https" else ":80"
    return parts.scheme, parts.netloc.lower().removesuffix(usual_port)


def redirected(request: Request, status: int, location: str) -> Request:
    """Return the same request for another address. A 303 names a result, which is only read."""
    url = urljoin(request.full_url, location)
    if origin_of(url) != origin_of(request.full_url):
        raise MovedAway(status)
    if status == 303:
        return Request(url, headers=request.headers)
    return Request(url, request.data, request.headers, method=request.get_method())


def response_to(request: Request) -> Any:
    """Make a request, and follow its redirects on the same host."""
    opener = build_opener(NoRedirects)
    for _ in range(MAX_REDIRECTS):
        try:
            return opener.open(request, timeout=20)
        except HTTPError as reply:
            location = reply.headers.get("Location")
            if reply.code not in REDIRECTS or not location:
                raise
            reply.close()
            request = redirected(request, reply.code, location)
    return opener.open(request, timeout=20)


def error_of(reply: HTTPError) -> ApiError:
    """Tell refusals apart. For rate limits, see GitHub's page "Rate limits for the REST API"."""
    after, reset = (reply.headers.get(name, "") for name in ("retry-after", "x-ratelimit-reset"))
    is_used_up = reply.headers.get("x-ratelimit-remaining") == "0"
    text = b""
    with suppress(OSError, HTTPException):
        text = reply.read(1000).lower()
    if reply.code == 403 and b"is locked" in text:
        return Locked(reply.code)
    if reply.code == 422 and (b"too quickly" in text or b'"abuse"' in text):
        return TooQuick(reply.code, int(after) if after.isdecimal() else 60)
    says_so = b"rate limit" in text
    if not (reply.code == 429 or reply.code == 403 and (after or is_used_up or says_so)):
        return ApiError(reply.code)
    if after.isdecimal():
        return RateLimit(reply.code, int(after))
    if is_used_up and reset.isdecimal():
        return RateLimit(reply.code, int(reset) - time.time())
    return RateLimit(reply.code, 60)


class Reply(NamedTuple):
    """The JSON of a response, and whether another page follows."""

    data: Any
    has_more: bool


@dataclass
class PullRequest:
    """A pull request, and the way to reach it."""

    api: str
    repository: str
    number: int
    token: str
    is_job_token: bool
    sleep: Callable[[float], None] = time.sleep
    writes: int = 0
    waits: tuple[float, ...] = ()  # for rate limits
    limit: RateLimit | None = None  # one that lasts too long, after which we send nothing

    @property
    def issues(self) -> str:
        """The path below which the API has the comments."""
        return f"repos/{self.repository}/issues"

    def send_once(self, method: str, path: str, body: str) -> Reply:
        """Have a request carried out at most once. Each wait for a rate limit is longer."""
        while not self.limit:
            if method != "GET":
                self.pace_write()
            try:
                return self.exchange(method, path, body)
            except RateLimit as error:
                pause = max(error.seconds, 2 * max(self.waits, default=0), 1)
                if len(self.waits) < MAX_WAITS and sum(self.waits) + pause <= MAX_WAIT:
                    self.waits += (pause,)
                    self.sleep(pause)
                elif isinstance(error, TooQuick):
                    raise
                else:
                    self.limit = error
        raise self.limit

    def pace_write(self) -> None:
        """Count a write, and wait before it if there are many."""
        self.writes += 1
        if self.writes > FEW_WRITES:
            self.sleep(WRITE_PAUSE)

    def exchange(self, method: str, path: str, body: str) -> Reply:
        """Make a request, with the text of a comment if there is one."""
        headers = {"Accept": "application/vnd.github+json", "Content-Type": "application/json",
                   "User-Agent": "minigraph", "Authorization": f"Bearer {self.token}"}
        data = json.dumps({"body": body}).encode() if body else None
        try:
            request = Request(f"{self.api.rstrip('/')}/{path}", data, headers, method=method)
            with response_to(request) as response:
                return Reply(json.loads(response.read() or "{}"),
                             'rel="next"' in response.headers.get("Link", ""))
        except HTTPError as error:
            with error:
                raise error_of(error) from None
        except (OSError, HTTPException, ValueError):
            raise ApiError(0) from None

    def send(self, method: str, path: str, body: str = "") -> Reply:
        """Make a request, and repeat it while the server is in trouble."""
        for pause in PAUSES:
            try:
                return self.send_once(method, path, body)
            except ApiError as error:
                if not error.is_temporary:
                    raise
            self.sleep(pause)
        return self.send_once(method, path, body)

    def head(self) -> str:
        """Return the newest commit, or "" if GitHub does not tell it."""
        with suppress(ApiError, LookupError, TypeError):
            reply = self.send("GET", f"repos/{self.repository}/pulls/{self.number}")
            return str(reply.data["head"]["sha"])
        return ""

    @cached_property
    def login(self) -> str:
        """Return who writes with the token, or "" for an app, which may not ask that."""
        if self.is_job_token:
            return JOB_LOGIN
        with suppress(ApiError, LookupError, TypeError):
            return str(self.send("GET", "user").data["login"])
        return ""

    def own_comments(self) -> Iterator[tuple[str, str]]:
        """Yield the path and the text of each comment that the token has written, oldest first."""
        login = self.login
        for page in itertools.count(1):
            path = f"{self.issues}/{self.number}/comments?per_page=100&page={page}"
            reply = self.send("GET", path)
            for comment in reply.data:
                user = comment.get("user") or {}
                is_ours = (user.get("login") in (login, JOB_LOGIN) if login
                           else user.get("type") == "Bot")
                if is_ours:
                    yield f"{self.issues}/comments/{comment['id']}", comment.get("body") or ""
            if not reply.has_more:
                return

    def post(self, body: str) -> None:
        """Add a comment. It is sent again only if it has not arrived."""
        path = f"{self.issues}/{self.number}/comments"
        for pause in PAUSES:
            try:
                self.send_once("POST", path, body)
                return
            except ApiError as error:
                if not error.is_temporary:
                    raise
            self.sleep(pause)
            if any(text.strip() == body.strip() for _, text in self.own_comments()):
                return
        self.send_once("POST", path, body)

    def change(self, method: str, path: str, body: str = "") -> None:
        """Edit or delete a comment, unless it is gone already."""
        try:
            self.send(method, path, body)
        except ApiError as error:
            if error.status != 404:
                raise
