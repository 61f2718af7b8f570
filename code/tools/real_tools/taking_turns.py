#!/usr/bin/env python3
"""Kill a run of minigraph, let git and the real tool take turns, and check what minigraph then does to the files.

    python3 code/tools/real_tools/taking_turns.py --count 200 --seed 1000

Each story ends with minigraph's apply or destroy, after which these have to hold:

1. A file that "state rm" has released is still there.
2. Each other file on the disk is in the state, or minigraph has named it.
3. After a destroy, no file is left that the state had.
4. After an apply, the real tool plans no change.

Exits with 1 otherwise. Needs git and tofu or terraform on the PATH, and the providers local and time.
"""
import argparse
import json
import os
import random
import shutil
import subprocess
import sys
from pathlib import Path

from judge import Trial
import workshop  # noqa: F401
import crash
from runner import call

NAMES = "abc"
DIE_IN_SLEEP = "main.pause = lambda *given: os.kill(os.getpid(), signal.SIGKILL)"
PLAIN_GIT = {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}
AUTHOR = ["-c", "user.name=Somebody", "-c", "user.email=somebody@example.com"]


def stack(versions: dict[str, int]) -> str:
    """Return a stack with a file for each name. Every edit replaces a sleep that comes between a and the others."""
    files = {name: {"filename": f"{name}{version if name == 'b' else ''}.txt", "content": f"version {version}",
                    "depends_on": [] if name == "a" else ["time_sleep.middle"]} for name, version in versions.items()}
    sleep = {"create_duration": "1ms", "triggers": {"edit": str(versions)},
             "depends_on": ["local_file.a"] if "a" in files else []}
    return json.dumps({"resource": {"time_sleep": {"middle": sleep}, **({"local_file": files} if files else {})}})


class Story:
    """One directory that both programs use, and what has happened in it."""

    def __init__(self, tool: str) -> None:
        self.versions = dict.fromkeys(NAMES, 1)
        self.trial = Trial(tool, {"main.tf.json": stack(self.versions)})
        self.directory = Path(self.trial.directory)
        self.released: set[str] = set()
        self.notes = ""
        self.turns: list[str] = []

    def edit(self, versions: dict[str, int]) -> None:
        """Write the configuration with these versions of the files."""
        self.turns.append(f"edit {versions}")
        self.versions = versions
        (self.directory / "main.tf.json").write_text(stack(versions))

    def ours(self, command: str, is_killed: bool = False) -> int:
        """Run minigraph, and return its exit code."""
        self.turns.append(f"minigraph {command}{' (killed)' if is_killed else ''}")
        ended = crash.run(self.directory, command, patch=DIE_IN_SLEEP if is_killed else "")
        self.notes += ended.stderr
        return ended.status

    def theirs(self, command: str) -> None:
        """Run the real tool."""
        self.turns.append(f"{self.trial.tool} {command}")
        self.trial.real(command, *(["-auto-approve"] if command in ("apply", "destroy") else []))

    def git(self, *words: str) -> None:
        """Run git, without the settings of whoever plays the story."""
        self.turns.append(f"git {' '.join(words)}")
        subprocess.run(["git", *AUTHOR, *words], cwd=self.directory, env={"PATH": os.environ["PATH"], **PLAIN_GIT},
                       check=True, stdout=subprocess.DEVNULL)

    def commit(self) -> None:
        """Put the configuration into a new repository, and the state if there is one."""
        self.git("init", "--quiet")
        self.git("add", *(name for name in ("main.tf.json", crash.STATE) if (self.directory / name).exists()))
        self.git("commit", "--message=Start")

    def release(self, name: str) -> None:
        """Let the real tool forget a file that it manages, and delete the block."""
        if path := self.managed().get(name):
            self.turns.append(f"{self.trial.tool} state rm local_file.{name}")
            done = call(self.directory, self.trial.tool, "state", "rm", f"local_file.{name}")
            assert not done.status, done.err
            self.released.add(path)
            self.edit({each: version for each, version in self.versions.items() if each != name})

    def managed(self) -> dict[str, str]:
        """Return the path of each resource whose file is on the disk as the state file has it."""
        found = {}
        for entry in (crash.raw_state(self.directory) or {}).get("resources", ()):
            for attributes in (each["attributes"] for each in entry["instances"] if entry["type"] == "local_file"):
                path = self.directory / attributes["filename"]
                if path.exists() and path.read_text() == attributes["content"]:
                    found[entry["name"]] = path.name
        return found

    def faults_of_last_run(self, command: str) -> list[str]:
        """Let minigraph finish the story, and return the rules that it breaks."""
        had = set(self.managed().values())
        if self.ours(command):
            return [f"it fails: {self.notes}"]
        present = {path.name for path in self.directory.glob("*.txt")}
        unmanaged = present - set(self.managed().values()) - self.released
        faults = [f"the released {name} is deleted" for name in self.released - present]
        faults += [f"{name} is left behind in silence" for name in unmanaged if name not in self.notes]
        if command == "destroy":
            faults += [f"{name} is not destroyed" for name in had & present]
        elif self.trial.real("plan", "-detailed-exitcode", may_fail=True).status:
            faults.append("the real tool still plans a change")
        return faults


def faults_of(tool: str, seed: int) -> list[str]:
    """Play the story with this seed. If it breaks a rule, return its turns and the faults."""
    dice, story = random.Random(seed), Story(tool)
    first, killed = story.versions, "apply"
    is_applied = dice.random() < 0.8
    if is_applied:
        dice.choice([story.ours, story.theirs])("apply")
    story.commit()
    if is_applied:
        killed = dice.choice(["apply", "destroy"])
        story.edit({**first, dice.choice(NAMES): 2})
    story.ours(killed, is_killed=True)
    # git comes before the real tool, whose own work no journal could bring back.
    undoing = dice.choice([[], ["checkout", "--quiet", "."], ["stash"]])
    if undoing:
        story.git(*undoing)
    if undoing or dice.random() < 0.4:
        story.edit(first)
    turns = dice.randint(0 if undoing else 1, 3)
    for turn in dice.choices(["apply", "apply", "destroy", "refresh", "plan", "release", "release"], k=turns):
        if turn == "release":
            story.release(dice.choice(NAMES))
        else:
            story.theirs(turn)
    faults = story.faults_of_last_run(dice.choice(["apply", "destroy"]))
    return story.turns + faults if faults else []


def main() -> int:
    """Play the stories that the command line asks for."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--count", type=int, default=20, help="stories (default 20)")
    parser.add_argument("--seed", type=int, default=1, help="that of the first story (default 1)")
    parser.add_argument("--tool", default="tofu" if shutil.which("tofu") else "terraform")
    options = parser.parse_args()
    failed = 0
    for seed in range(options.seed, options.seed + options.count):
        if lines := faults_of(options.tool, seed):
            failed += 1
            print(f"seed {seed}:", *lines, sep="\n    ", flush=True)
    print(f"{options.count - failed} of {options.count} stories hold")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
