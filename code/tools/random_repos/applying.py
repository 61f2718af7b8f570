"""Commits the revisions of a draw, and lets the real tools apply them."""
import json
import os
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import workshop  # noqa: F401
import runner
from runner import call
from choices import Run
from drawing import Revision

SUBMODULE = "config"
INIT = "init", "-reconfigure", "-no-color", "-input=false"  # A commit may change a backend.
APPLY = "apply", "-auto-approve", "-json", "-input=false"
GIT = (
    "git",
    "-c", "user.name=t",
    "-c", "user.email=t@example.com",
    "-c", "maintenance.auto=0",  # It would start another process after each commit.
    "-c", "protocol.file.allow=always",  # The submodule is a repository in the scratch directory.
)

os.environ.pop("STAGE", None)  # The drawn units read it, so the user's own value would change a draw.


class Outcome(NamedTuple):
    """What the real tool did in a run."""

    run: Run
    lost: list[list[str]]  # Each destroyed object has an address, and a moved one has two.
    error: str


def git(top: Path, *words: str) -> str:
    done = call(top, *GIT, *words)
    if done.status:
        raise RuntimeError(f"git {' '.join(words)} failed in {top}: {done.err}")
    return done.out.strip()


def commit(top: Path, tag: str, files: dict[str, str], links: dict[str, str],
           submodule_commit: str = "") -> None:
    """Make a commit that holds exactly these files."""
    top.mkdir(exist_ok=True)
    if (top / ".git").exists():
        git(top, "rm", "-rqf", "--ignore-unmatch", ".")
    else:
        git(top, "init", "-q", "--template=")
    for path in (*files, *links):
        (top / path).parent.mkdir(parents=True, exist_ok=True)
        if path in links:
            (top / path).symlink_to(links[path])
        else:
            (top / path).write_text(files[path])
    git(top, "add", "-Af")
    if submodule_commit:
        git(top, "update-index", "--add", "--cacheinfo", f"160000,{submodule_commit},{SUBMODULE}")
    git(top, "commit", "-q", "--allow-empty", "-m", tag)
    git(top, "tag", tag)


def commit_with_submodule(top: Path, tag: str, revision: Revision) -> None:
    """Commit one folder to a repository of its own, and the rest with a pointer to that."""
    inner_top = top.with_name(SUBMODULE)
    prefix = f"{SUBMODULE}/"
    outer = {path: text for path, text in revision.files.items() if not path.startswith(prefix)}
    inner = {path.removeprefix(prefix): text
             for path, text in revision.files.items() if path not in outer}
    commit(inner_top, tag, inner, {})
    outer[".gitmodules"] = (
        f'[submodule "{SUBMODULE}"]\n  path = {SUBMODULE}\n  url = file://{inner_top}\n')
    commit(top, tag, outer, revision.links, git(inner_top, "rev-parse", "HEAD"))


def write_ignored(top: Path, revision: Revision) -> None:
    """Put the files that git ignores into a work tree, as a job fetches them."""
    for path, text in revision.ignored.items():
        (top / path).parent.mkdir(parents=True, exist_ok=True)
        (top / path).write_text(text)


def create(top: Path, old: Revision, new: Revision) -> None:
    """Create the repository with its two commits, and those that it refers to."""
    user = old if old.releases else new
    for tag in ("v1", "v2") if user.releases else ():
        release = user.release(tag)
        commit(top.with_name("library"), tag, release.files, release.links)
    for tag, revision in (("old", old), ("new", new)):
        if revision.submodule:
            commit_with_submodule(top, tag, revision)
        else:
            commit(top, tag, revision.files, revision.links)
    if new.submodule:
        depth = ["--depth=1"] if new.submodule == "shallow" else []
        git(top, "submodule", "-q", "update", "--init", *depth)
    write_ignored(top, new)


def outcome_of(run: Run, done: runner.Outcome) -> Outcome:
    lines = [json.loads(line) for line in done.out.splitlines() if line.startswith("{")]
    changes = [line["change"] for line in lines if line["type"] == "planned_change"]
    lost = [sorted({each[key]["addr"] for key in ("resource", "previous_resource") if key in each})
            for each in changes if each["action"] in ("delete", "replace")]
    errors = [line["@message"] for line in lines if line["@level"] == "error"]
    error = errors[0] if errors else " ".join(done.err.split())[-300:] or "failed"
    return Outcome(run, lost, error if done.status else "")


class Pipeline:
    """A clone in which the real tools work, at one revision."""

    def __init__(self, top: Path, revision: Revision, tag: str) -> None:
        self.top = top
        self.revision = revision
        self.tag = tag
        self.started: dict[Path, runner.Outcome] = {}  # how init ended
        self.backends: dict[Path, tuple[str, ...]] = {}  # what init was given
        self.stages: dict[Path, str] = {}  # for which stage a unit has its cache

    def check_out(self) -> None:
        """Go to the revision, and keep only the states and the ignored tfvars files."""
        git(self.top, "checkout", "-qf", self.tag)
        git(self.top, "clean", "-ffdxq", "-e", "terraform.tfstate*")
        if self.revision.submodule:
            git(self.top, "submodule", "-q", "update", "--init")
        write_ignored(self.top, self.revision)
        self.started.clear()

    def call(self, run: Run, *words: str) -> runner.Outcome:
        """Plan or apply a run with its inputs."""
        return (self.call_unit if self.revision.style == "terragrunt" else self.call_stack)(run, *words)

    def call_unit(self, run: Run, *words: str) -> runner.Outcome:
        place = self.top / run.directory
        for attempt in range(3):
            if attempt or self.stages.get(place) != run.environment:
                # The cache would remember the backend of another stage.
                shutil.rmtree(place / ".terragrunt-cache", ignore_errors=True)
            self.stages[place] = run.environment
            done = call(place, "terragrunt", *words, TG_TF_PATH="tofu", TG_NO_COLOR="1", STAGE=run.environment)
            if "could not read package directory" not in outcome_of(run, done).error:  # two jobs met in the plugin cache
                break
        return done

    def call_stack(self, run: Run, *words: str) -> runner.Outcome:
        place = self.top / run.directory
        if place not in self.started or self.backends[place] != run.backend_config:
            self.backends[place] = run.backend_config
            settings = [f"-backend-config={each}" for each in run.backend_config]
            self.started[place] = call(place, self.revision.tool, *INIT, *settings)
        if self.started[place].status:
            return self.started[place]
        files = [f"-var-file={self.top / each}" for each in run.var_files]
        name = "-".join(filter(None, (run.environment, run.region)))
        workspace = run.workspace or name or "default"
        options = [each for each in run.pipeline_words if each.startswith("-")]
        variables = dict(each.split("=") for each in run.pipeline_words if each not in options)
        return call(place, self.revision.tool, *words, *files, *options, TF_WORKSPACE=workspace, **variables)

    def apply(self) -> list[Outcome]:
        """Apply all runs in their order, so that each reads the new outputs of the others."""
        return [outcome_of(run, self.call(run, *APPLY)) for run in self.revision.runs]


def apply_both(top: Path, old: Revision, new: Revision,
               between: Callable[[Pipeline, Pipeline], None] | None = None,
               afterwards: Callable[[Pipeline], None] | None = None) -> tuple[str, list[Outcome]]:
    """Return the error of the old revision, or else what the new one does after it.

    The tools work in a clone, which goes with the states afterwards. So the check never sees
    more than it would in a fresh checkout. `between` finds the old revision applied and the new
    one checked out, and has to leave them so. `afterwards` finds the new one applied.
    """
    clone = top.with_name("applied")
    git(top, "clone", "-q", ".", str(clone))
    before, after = Pipeline(clone, old, "old"), Pipeline(clone, new, "new")
    before.check_out()
    error = max(each.error for each in before.apply())
    outcomes = []
    if not error:
        after.check_out()
        if between:
            between(before, after)
        outcomes = after.apply()
        if afterwards:
            afterwards(after)
    shutil.rmtree(clone)
    shutil.rmtree(top.with_name("states"), ignore_errors=True)
    return error, outcomes
