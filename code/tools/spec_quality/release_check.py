#!/usr/bin/env python3
"""Replays real commits with this main.py and an earlier one, and prints what differs.

    python3 code/tools/spec_quality/release_check.py EARLIER CLONE... [--commits N] [--comments FOLDER]

It takes the last first-parent commits of each clone that edit Terraform files. The clone is only read.
At the root of the newest, it also runs order, graph, validate and diff. A line is printed for each
"verdict", "headline" and other "output" that differs, for each commit that is "slow" or "skipped", and
for each law that this main.py breaks:

    traceback  No command crashes.
    place      Each place that the comment gives for an edit is edited in git's diff.
    unused     A local value that is added and never used is not blamed.
    naming     The report names or counts all that is at risk. This is law 1 of laws_of_reports.py.

Git can pair equal lines of different blocks, so look at the diff before you fix a place.

The exit code is 1 if a law is broken, and 2 if an argument is wrong or no commit could be replayed.
"""
import argparse
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import zip_longest
from pathlib import Path
from typing import NamedTuple

import workshop  # noqa: F401
import laws_of_reports

CODE = Path(__file__).resolve().parents[2]
LAWS = ("traceback", "place", "unused", "naming")
VERDICTS = {0: "pass", 1: "error", 2: "fail", 3: "risk"}  # by exit code
UNFINISHED = "unfinished"
SLOW_SECONDS = 10  # of processor time
MOST_SECONDS = 120  # by the clock
TERRAFORM_ENDINGS = (".tf", ".tf.json", ".tofu", ".tfvars", ".tfvars.json", "terragrunt.hcl")
REVIEW = ("review", "-since=HEAD~", "-fail-on=risk", "-format=markdown")
OTHER_COMMANDS = ("order", "order -since=HEAD~", "graph", "validate", "diff HEAD~")
UNUSED = "release_check_unused"
IMPORT = "import sys; sys.path.insert(0, sys.argv.pop(1)); import main"

PLACE = re.compile(r"`([^`]+):(\d+)`")
PLACES_OF_EDIT = re.compile(r" at (`[^`]+:\d+`(?:, `[^`]+:\d+`)*)")
# A heredoc, a string or a comment. Brackets and keywords inside of these do not count.
NOT_CODE = re.compile(r'<<-?([\w-]+)\r?\n.*?^[ \t]*\1\r?$|"(?:\\.|[^"\\\n])*"|/\*.*?\*/|(?:#|//)[^\n]*', re.M | re.S)


class CannotCheck(Exception):
    """An argument is wrong, or a clone lacks what a commit needs."""


class Programs(NamedTuple):
    """The folders of the two versions of main.py."""

    earlier: Path
    present: Path


class Review(NamedTuple):
    """What one program says about one commit."""

    verdict: str
    comment: str
    crash: str  # the last line of a traceback, or ""
    seconds: float

    @property
    def headline(self) -> str:
        return next((line.lstrip("# ") for line in self.comment.splitlines() if line.startswith("#")), "(none)")


class Place(NamedTuple):
    file: str
    line: int


class Remark(NamedTuple):
    """One line of the output."""

    kind: str
    detail: str


def git(folder: Path, *words: str, may_fail: bool = False) -> str:
    """Return what git prints. With ``may_fail``, return as much as it printed before an error."""
    done = subprocess.run(["git", "-C", str(folder), "-c", "core.quotePath=false", *words], capture_output=True,
                          env={**os.environ, "GIT_LFS_SKIP_SMUDGE": "1"}, check=False)
    if done.returncode and not may_fail:
        reason = done.stderr.decode(errors="replace").strip().partition("\n")[0]
        raise CannotCheck(f"git {words[0]} failed: {reason}")
    return done.stdout.decode(errors="replace")


def last_line(text: str) -> str:
    return text.strip().rpartition("\n")[2]


# --- the two programs


def source_of(earlier: str) -> bytes:
    """Return the text of a main.py that is named by its path, or by a commit of this project."""
    if os.path.isfile(earlier):
        return Path(earlier).read_bytes()
    try:
        return git(CODE, "cat-file", "blob", f"{earlier}:code/main.py").encode()
    except CannotCheck:
        raise CannotCheck(f"{earlier} is neither a file nor a commit of this project with code/main.py") from None


def run_python(statements: str, program: Path, top: Path, *words: str) -> subprocess.CompletedProcess[str]:
    # With -I, no file of the repository can stand in for a module, and no variable turns the bytecode off.
    return subprocess.run([sys.executable, "-I", "-X", "utf8", "-c", statements, str(program), *words], cwd=top,
                          stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8", errors="replace",
                          timeout=MOST_SECONDS, check=False)


def installed(source: bytes, folder: Path) -> Path:
    """Put a program into a new folder, and import it once so that later runs need not compile it."""
    folder.mkdir()
    (folder / "main.py").write_bytes(source)
    done = run_python(f"{IMPORT}; main.command", folder, folder)
    if done.returncode:
        raise CannotCheck(f"the {folder.name} program is no main.py of minigraph: {last_line(done.stderr)}")
    return folder


def review(program: Path, top: Path, words: Iterable[str] = REVIEW) -> Review:
    """Run the pull request check, or another command, on the changes in a work tree."""
    before = os.times()
    try:
        done = run_python(f"{IMPORT}; main.command()", program, top, *words)
    except subprocess.TimeoutExpired:
        return Review(UNFINISHED, "", "", MOST_SECONDS)
    after = os.times()
    seconds = after.children_user + after.children_system - before.children_user - before.children_system
    if "Traceback (most recent call last)" in done.stderr or done.returncode not in VERDICTS:
        return Review("crash", done.stdout, last_line(done.stderr) or f"exit code {done.returncode}", seconds)
    return Review(VERDICTS[done.returncode], done.stdout, "", seconds)


# --- the commits


def last_commits(top: Path, count: int) -> list[str]:
    """Return the newest commits that edit Terraform files. A lacking commit ends the history."""
    return git(top, "rev-list", "--first-parent", "--min-parents=1", f"--max-count={count}", "HEAD", "--",
               *(f"*{ending}" for ending in TERRAFORM_ENDINGS), may_fail=True).split()


def lacking_files(top: Path, commit: str) -> set[str]:
    """Return the files of a commit and of its parent whose content is not in the clone."""
    revisions = (commit, f"{commit}^")
    objects = git(top, "rev-list", "--objects", "--no-object-names", "--missing=print", "--no-walk", *revisions)
    missing = {line[1:] for line in objects.split() if line.startswith("?")}
    listing = "".join(git(top, "ls-tree", "-rz", revision) for revision in revisions)
    return {file for blob, file in re.findall(r"\d+ \w+ (\w+)\t([^\0]+)\0", listing) if blob in missing}


def stage_commit(top: Path, commit: str) -> None:
    """Check a commit out on top of its parent. Files that the clone lacks are on neither side."""
    lacking = lacking_files(top, commit)
    if needed := sorted(file for file in lacking if file.endswith(TERRAFORM_ENDINGS)):
        raise CannotCheck(f"the clone lacks {needed[0]}")
    trees = []
    for revision in (f"{commit}^", commit):
        git(top, "read-tree", revision)
        git(top, "update-index", "--force-remove", "--", *lacking)
        trees.append(git(top, "write-tree").strip())
    old_tree, new_tree = trees
    git(top, "read-tree", "--reset", "-u", new_tree)
    git(top, "clean", "-qffdx")
    base = git(top, "commit-tree", "-m", "base", old_tree).strip() if lacking else f"{commit}^"
    # A comment would hide the values of a change that is not committed.
    git(top, "update-ref", "--no-deref", "HEAD", git(top, "commit-tree", "-m", "change", "-p", base, new_tree).strip())


# --- the laws


def cause_lines(comment: str) -> list[str]:
    """Return the first line of each cause in a comment, which names its edits."""
    return [line for line in comment.splitlines() if line.startswith(("🔴 **", "🟡 **"))]


def places_of_edits(comment: str) -> list[Place]:
    lists = [*PLACES_OF_EDIT.findall(line) for line in cause_lines(comment)]
    return sorted({Place(file, int(line)) for each in lists for file, line in PLACE.findall(each)})


def edited_lines(top: Path) -> dict[Path, set[int]]:
    """Return the lines that git's diff edits in each file. The neighbours of deleted lines stand for them."""
    diff = git(top, "diff", "HEAD~", "--cached", "--unified=0", "--find-renames", "-l0", "--no-prefix", "--no-color",
               "--no-ext-diff", "--no-textconv", "--text")
    edited: dict[Path, set[int]] = {}
    for section in re.split(r"(?m)^diff --git ", diff):
        if header := re.search(r"(?m)^\+\+\+ ([^\t\n]+)", section):
            lines = edited.setdefault(top.resolve() / header[1], set())
            for start, length in re.findall(r"(?m)^@@ \S+ \+(\d+),?(\d*) @@", section):
                count = 2 if length == "0" else int(length or 1)
                lines.update(range(int(start), int(start) + count))
    return edited


def masked(text: str) -> str:
    """Return a text of the same lines, in which each heredoc, string and comment is an empty pair of brackets."""
    return NOT_CODE.sub(lambda match: "(" + "\n" * match[0].count("\n") + ")", text)


def extent(text: str, first: int) -> range:
    """Return the lines from ``first`` to the one that closes the brackets which it opens."""
    depth = 0
    for number, line in enumerate(masked(text).split("\n")[first - 1:], first):
        depth += sum(map(line.count, "([{")) - sum(map(line.count, ")]}"))
        if depth <= 0:
            return range(first, number + 1)
    return range(first, first + 1)


def place_law(top: Path, comment: str) -> Iterator[Remark]:
    """Yield each place of an edit whose argument or block git's diff leaves as it is."""
    places = places_of_edits(comment)
    edited = edited_lines(top) if places else {}
    for file, line in places:
        path = (top / file).resolve()
        if path not in edited or edited[path].isdisjoint(extent(path.read_text("utf-8", "replace"), line)):
            yield Remark("place", f"{file}:{line} is not edited")


def add_unused_local(path: Path, name: str) -> int | None:
    """Add a local value to a file, beside its others if it has some. Return its line, or None if none fits."""
    text = path.read_bytes().decode(errors="surrogateescape")
    lines = text.split("\n")
    starts = [number for number, line in enumerate(masked(text).split("\n"), 1) if line.rstrip() == "locals {"]
    if starts:
        start = starts[0]
    elif path.suffix == ".tf":
        start = len(lines) + 1
        lines += ["locals {", "}", ""]
    else:
        return None
    lines.insert(start, f"  {name} = 1")
    path.write_bytes("\n".join(lines).encode(errors="surrogateescape"))
    return start + 1


def unused_law(program: Path, top: Path) -> Iterator[Remark]:
    """Add an unused local value to each edited file, and yield those that the comment then blames."""
    files = git(top, "diff", "HEAD~", "--cached", "--name-only", "-z", "--no-renames", "--diff-filter=AM", "--",
                "*.tf", "*terragrunt.hcl", ":!*override.tf").split("\0")[:-1]  # an override cannot add a value
    added = {}
    for number, file in enumerate(files):
        name = f"{UNUSED}_{number}_"  # the last character keeps one name from being the start of another
        # A link may lead out of the scratch clone.
        if not (top / file).is_symlink() and (line := add_unused_local(top / file, name)):
            added[name] = Place(file, line)
    if not added:
        return
    again = review(program, top)
    if again.crash:
        yield Remark("traceback", f"with an unused local value: {again.crash}")
    causes, places = "\n".join(cause_lines(again.comment)), places_of_edits(again.comment)
    for name, place in added.items():
        if name in causes or place in places:
            yield Remark("unused", f"the value added at {place.file}:{place.line} is blamed")


def naming_law(top: Path) -> list[Remark]:
    """Try law 1 of laws_of_reports.py, which needs the records behind the report and so runs in this process."""
    start = os.getcwd()
    os.chdir(top)
    try:
        answer = laws_of_reports.review(["-since=HEAD~"])
        results = list(laws_of_reports.naming(*answer)) if answer else []
    except Exception as error:  # a crash with -all is a result, and must not end the replay
        return [Remark("traceback", f"while the naming was tried: {error!r}")]
    finally:
        os.chdir(start)
    return [Remark("naming", each) for each in results if each != laws_of_reports.NAMED]


# --- the replay


def differences(earlier: Review, present: Review) -> Iterator[Remark]:
    if earlier.verdict != present.verdict:
        yield Remark("verdict", f"{earlier.verdict} -> {present.verdict}")
    if earlier.headline != present.headline:
        yield Remark("headline", f"{earlier.headline} -> {present.headline}")


def other_commands(programs: Programs, top: Path) -> Iterator[Remark]:
    """Yield each other read-only command that crashes, or that answers otherwise than it did."""
    for line in OTHER_COMMANDS:
        earlier, present = (review(program, top, line.split()) for program in programs)
        if present.crash:
            yield Remark("traceback", f"{line}: {present.crash}")
        elif present.verdict == UNFINISHED:
            yield Remark("slow", f"{line}: stopped after {MOST_SECONDS} s")
        elif earlier.verdict != present.verdict:
            yield Remark("output", f"{line}: {earlier.verdict} -> {present.verdict}")
        elif earlier.comment != present.comment:
            pairs = zip_longest(earlier.comment.splitlines(), present.comment.splitlines(), fillvalue="")
            then, now = next((pair for pair in pairs if pair[0] != pair[1]), ("", ""))
            yield Remark("output", f"{line}: {then.strip()} -> {now.strip()}")


def laws_tried(program: Path, top: Path, answer: Review) -> Iterator[Remark]:
    """Yield what is wrong with an answer. This edits the work tree."""
    if answer.crash:
        yield Remark("traceback", answer.crash)
    if answer.verdict == UNFINISHED:
        yield Remark("slow", f"stopped after {MOST_SECONDS} s")
    elif answer.seconds > SLOW_SECONDS:
        yield Remark("slow", f"{answer.seconds:.0f} s")
    yield from place_law(top, answer.comment)
    if answer.verdict in ("fail", "risk"):
        yield from naming_law(top)
    if answer.verdict in ("fail", "risk", "pass"):
        yield from unused_law(program, top)


def replay(clone: Path, programs: Programs, count: int, comments: Path | None) -> Counter[str]:
    """Print the remarks on the last commits of a clone. Count them by kind, and the replayed as "commits"."""
    counts: Counter[str] = Counter()

    def tell(commit: str, remarks: Iterable[Remark]) -> None:
        for kind, detail in remarks:
            counts[kind] += 1
            print(f"{kind:9} {clone} {commit[:10]}: {detail}", flush=True)

    with tempfile.TemporaryDirectory(prefix="minigraph-release-") as scratch:
        top = Path(scratch).resolve()
        try:
            git(top, "clone", "--quiet", "--shared", "--no-checkout", "--config=core.autocrlf=false",
                "--config=user.name=replay", "--config=user.email=replay@example.invalid", str(clone.resolve()), ".")
        except CannotCheck as error:
            tell("HEAD", [Remark("skipped", str(error))])
            return counts
        commits = last_commits(top, count)
        if not commits:
            tell("HEAD", [Remark("skipped", "no commit with a parent in the clone edits Terraform files")])
        for commit in commits:
            try:
                stage_commit(top, commit)
            except CannotCheck as error:
                tell(commit, [Remark("skipped", str(error))])
                continue
            earlier, present = review(programs.earlier, top), review(programs.present, top)
            if not counts["commits"]:
                tell(commit, other_commands(programs, top))
            counts["commits"] += 1
            if comments:
                name = "-".join([*clone.resolve().parts[-2:], commit[:10]]).lstrip("/.-")
                (comments / f"{name}.earlier.md").write_text(earlier.comment, encoding="utf-8")
                (comments / f"{name}.present.md").write_text(present.comment, encoding="utf-8")
            tell(commit, differences(earlier, present))
            tell(commit, laws_tried(programs.present, top, present))
    return counts


def check_arguments(options: argparse.Namespace) -> None:
    """Refuse what is wrong before the first replay, and make the folder for the comments."""
    if options.commits < 1:
        raise CannotCheck(f"--commits must be 1 or more, not {options.commits}")
    for clone in options.clones:
        if not clone.is_dir() or not git(CODE, "ls-remote", str(clone.resolve()), "HEAD", may_fail=True):
            raise CannotCheck(f"{clone} is not the top folder of a git repository whose HEAD git can read")
    if options.comments:
        try:
            options.comments.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            raise CannotCheck(f"cannot make the folder {options.comments}: {error.strerror}") from None


def command(words: list[str], present: Path = CODE / "main.py") -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("earlier", metavar="EARLIER", help="a commit of this project, or the path of a main.py")
    parser.add_argument("clones", metavar="CLONE", nargs="+", type=Path, help="a work tree or a bare repository")
    parser.add_argument("--commits", metavar="N", type=int, default=10, help="how many of each clone (default: 10)")
    parser.add_argument("--comments", metavar="FOLDER", type=Path, help="keep both comments on each commit there")
    options = parser.parse_args(words)
    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory(prefix="minigraph-programs-") as scratch:
        try:
            source = source_of(options.earlier)
            check_arguments(options)
            programs = Programs(installed(source, Path(scratch, "earlier")),
                                installed(present.read_bytes(), Path(scratch, "present")))
        except CannotCheck as error:
            parser.error(str(error))
        for clone in options.clones:
            counts += replay(clone, programs, options.commits, options.comments)
    broken = sum(counts[law] for law in LAWS)
    print(f"commits: {counts['commits']}, skipped: {counts['skipped']}, other verdicts: {counts['verdict']},",
          f"other headlines: {counts['headline']}, other outputs: {counts['output']},",
          f"slow: {counts['slow']}, broken laws: {broken}")
    if not counts["commits"]:
        return 2
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(command(sys.argv[1:]))
