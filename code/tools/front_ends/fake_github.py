"""A stand-in for GitHub on loopback: one private repository, and the comments of pull request 7."""
import base64
import json
import os
import shutil
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs

ACTION = Path(__file__).resolve().parents[2] / "action"
TOKEN = "made-up"
LOGIN = "Basic " + base64.b64encode(f"x-access-token:{TOKEN}".encode()).decode()
JOB = {"login": "github-actions[bot]", "type": "Bot"}
LOCKED = {"message": "Unable to create comment because issue is locked."}
TOO_QUICK = {"message": "Validation Failed",
             "errors": [{"resource": "IssueComment", "message": "was submitted too quickly"}]}
BY_NAME, BY_ID = "/api/v3/repos/acme/live/", "/api/v3/repositories/1/"


def bucket(name: str) -> str:
    """Return a stack that loses data when the name changes."""
    return f'resource "aws_s3_bucket" "a" {{ bucket = "{name}" }}\n'


def copy_action(folder: Path, compiled: str) -> None:
    """Lay the action out beside a main.py that starts the compiled one, which saves seconds."""
    shutil.copytree(ACTION, folder / "action")
    (folder / "main.py").write_text(
        f"#!{sys.executable}\nimport os, sys\n"
        f"os.execv(sys.executable, [sys.executable, '-S', {compiled!r}, *sys.argv[1:]])\n")
    (folder / "main.py").chmod(0o755)


class Api:
    """The requests of the REST API that the action makes, without a server."""

    def __init__(self, newest: str = "") -> None:
        self.comments: dict[int, dict[str, Any]] = {}
        self.last_number = 0
        self.user = JOB  # whose the token is
        self.newest = newest
        self.is_locked = False
        self.refusals: list[dict[str, Any]] = []  # the JSON of a 422 for the next new comments

    def head(self) -> str:
        """Return the newest commit of the pull request."""
        return self.newest

    def add_comment(self, body: str, user: dict[str, str] | None) -> dict[str, Any]:
        """Add a comment, and return it. A deleted user is None."""
        self.last_number += 1
        self.comments[self.last_number] = {"id": self.last_number, "body": body, "user": user}
        return self.comments[self.last_number]

    def bodies(self) -> list[str]:
        """Return the text of each comment."""
        return [each["body"] for each in self.comments.values()]

    def answer(self, method: str, address: str, body: str) -> tuple[int, Any, dict[str, str]]:
        """Return the status, the JSON and the headers for an address below that of the API."""
        path, _, query = address.removeprefix("repos/acme/live/").partition("?")
        request = f"{method} {path}"
        route, _, number = request.rpartition("/")
        if len(body) > 65_536:
            return 422, {}, {}
        if request == "GET user":
            return 403 if self.user["type"] == "Bot" else 200, self.user, {}
        if request == "GET pulls/7":
            return 200, {"head": {"sha": self.head()}}, {}
        if request == "GET issues/7/comments":
            size, page = (int(parse_qs(query)[name][0]) for name in ("per_page", "page"))
            rest = list(self.comments.values())[size * (page - 1):]
            link = {"Link": f'<?per_page={size}&page={page + 1}>; rel="next"'}
            return 200, rest[:size], link if rest[size:] else {}
        if request == "POST issues/7/comments":
            if self.is_locked:
                return 403, LOCKED, {}
            if self.refusals:
                return 422, self.refusals.pop(0), {}
            return 201, self.add_comment(body, self.user), {}
        if route == "PATCH issues/comments" and int(number) in self.comments:
            self.comments[int(number)] = {**self.comments[int(number)], "body": body}
            return 200, self.comments[int(number)], {}
        if route == "DELETE issues/comments" and self.comments.pop(int(number), None):
            return 204, b"", {}
        return 404, {}, {}


class GitHub(HTTPServer, Api):
    """The server, with what authors and actions/checkout do to its repository."""

    def __init__(self, scratch: Path) -> None:
        HTTPServer.__init__(self, ("127.0.0.1", 0), Handler)
        Api.__init__(self)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.scratch, self.origin, self.clone = scratch, scratch / "acme/live", scratch / "clone"
        self.is_read_only = False
        self.faults: dict[str, int] = {}  # the status for the next request with a method
        self.limits: list[tuple[int, dict[str, str]]] = []  # the status and headers for the next ones
        self.redirect = 0  # the status for each request that has the repository's name
        self.moved_to = self.url + BY_ID  # where that leads
        self.requests: list[tuple[str, str, bytes]] = []  # the method, path and data of each
        self.variables = {"GITHUB_SERVER_URL": self.url, "GITHUB_API_URL": f"{self.url}/api/v3",
                          "GITHUB_REPOSITORY": "acme/live"}
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(scratch), "no_proxy": "*",
                            "GIT_CONFIG_NOSYSTEM": "1"}
        self.origin.mkdir(parents=True)
        self.git("init", "-b", "main", "--template=")
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def close(self) -> None:
        """Stop serving."""
        self.shutdown()
        self.server_close()

    def git(self, *words: str) -> str:
        """Run git in the hosted repository."""
        author = ["-c", "user.name=t", "-c", "user.email=t@example.invalid"]
        return subprocess.run(["git", *author, *words], cwd=self.origin, env=self.environment,
                              check=True, capture_output=True, text=True).stdout.strip()

    def push(self, branch: str, texts: dict[str, str]) -> str:
        """Commit files to a branch, and return the commit."""
        self.git("checkout", *([] if self.git("branch", "--list", branch) else ["-b"]), branch)
        for name, text in texts.items():
            (self.origin / name).parent.mkdir(parents=True, exist_ok=True)
            (self.origin / name).write_text(text)
        self.git("add", "-A")
        self.git("commit", "--allow-empty", "-m", "Next")
        return self.git("rev-parse", "HEAD")

    def pull_request(self, source: str = "acme/live") -> dict[str, Any]:
        """Merge the branch "topic" with "main" as the branch "merge", and return the event."""
        self.git("checkout", "-B", "merge", "main")
        self.git("merge", "--no-ff", "-m", "Merge", "topic")
        head = {"ref": "topic", "sha": self.git("rev-parse", "topic"),
                "repo": {"full_name": source}}
        base = {"ref": "main", "sha": self.git("rev-list", "--max-parents=0", "main")}  # outdated
        return {"number": 7, "pull_request": {"number": 7, "head": head, "base": base}}

    def merge_group(self) -> dict[str, Any]:
        """Rebase the branch "topic" on "main" as the branch "merge", and return the event."""
        self.git("checkout", "-B", "merge", "topic")
        self.git("rebase", "main")
        return {"merge_group": {"base_sha": self.git("rev-parse", "main"),
                                "head_sha": self.git("rev-parse", "merge")}}

    def check_out(self, branch: str = "merge", depth: int = 1, keeps_login: bool = True) -> None:
        """Make the job's clone anew. Depth 0 is all history."""
        shutil.rmtree(self.clone, ignore_errors=True)
        login = ["-c", f"http.{self.url}/.extraheader=Authorization: {LOGIN}"]
        self.git(*(["clone", *login] if keeps_login else [*login, "clone"]), "--branch", branch,
                 *([f"--depth={depth}"] if depth else []), f"{self.url}/acme/live", str(self.clone))
        self.git("-C", str(self.clone), "checkout", "--detach")

    def head(self) -> str:
        """Return the tip of the branch "topic"."""
        return self.git("rev-parse", "topic")


class Handler(BaseHTTPRequestHandler):
    """Answers one request of git or of the REST API."""

    server: GitHub

    def log_message(self, format: str, *args: Any) -> None:
        """Keep quiet."""

    def reply(self, status: int, data: Any = b"", headers: dict[str, str] | None = None) -> None:
        """Send bytes as they are, and all else as JSON."""
        self.send_response(status)
        for name, value in (headers or {}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(data if isinstance(data, bytes) else json.dumps(data).encode())

    def answer(self) -> None:
        """Check the login, and hand the request on."""
        data = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        path, _, query = self.path.partition("?")
        is_api = path.startswith("/api/v3/")
        self.server.requests.append((self.command, path, data))
        if self.headers.get_all("Authorization") != [f"Bearer {TOKEN}" if is_api else LOGIN]:
            self.reply(401)
        elif not is_api:
            self.answer_git(path, query, data)
        elif self.server.redirect and path.startswith(BY_NAME):
            location = self.server.moved_to + self.path.removeprefix(BY_NAME)
            self.reply(self.server.redirect, {"message": "Moved"}, {"Location": location})
        elif self.server.limits:
            status, headers = self.server.limits.pop(0)
            self.reply(status, {"message": "API rate limit exceeded"}, headers)
        elif self.command in self.server.faults:
            self.reply(self.server.faults.pop(self.command))
        elif self.server.is_read_only and self.command != "GET":
            self.reply(403)
        else:
            address = self.path.replace(BY_ID, BY_NAME).removeprefix("/api/v3/")
            body = json.loads(data or "{}").get("body", "")
            self.reply(*self.server.answer(self.command, address, body))

    do_GET = do_POST = do_PATCH = do_DELETE = answer

    def answer_git(self, path: str, query: str, data: bytes) -> None:
        """Let git's own server answer."""
        variables = {"GIT_PROJECT_ROOT": str(self.server.scratch), "GIT_HTTP_EXPORT_ALL": "1",
                     "PATH_INFO": path, "QUERY_STRING": query, "REQUEST_METHOD": self.command,
                     "CONTENT_TYPE": self.headers.get("Content-Type", ""),
                     "HTTP_CONTENT_ENCODING": self.headers.get("Content-Encoding", ""),
                     "GIT_PROTOCOL": self.headers.get("Git-Protocol", "")}
        done = subprocess.run(["git", "http-backend"], input=data, capture_output=True,
                              env={**self.server.environment, **variables})
        self.wfile.write(b"HTTP/1.0 200 OK\r\n" + done.stdout)
