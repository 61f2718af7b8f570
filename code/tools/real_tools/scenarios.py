"""Hold a sequence of configurations and commands, and write it to disk."""
import json
import shlex
import tempfile
from pathlib import Path
from typing import Any, NamedTuple
from collections.abc import Mapping

Config = dict[str, Any]


class Move(NamedTuple):
    """One configuration and what is done with it."""

    config: Config  # It is the main.tf.json of a plain stack, and empty for a stack with modules.
    command: str = "apply"  # or "destroy"
    args: tuple[str, ...] = ()
    files: Mapping[str, str] = {}
    environment: Mapping[str, str] = {}
    is_saved: bool = True  # If it is false, the tools plan again as they apply.

    @property
    def is_partial(self) -> bool:
        """Return whether the command leaves a part of the stack out."""
        return any(arg.startswith(("-target", "-exclude")) for arg in self.args)

    @property
    def variables(self) -> list[str]:
        """Return the options that set variables."""
        return [arg for arg in self.args if arg.startswith("-var")]

    def all_files(self) -> Mapping[str, str]:
        """Return the text of each file by its path."""
        return self.files or {"main.tf.json": json.dumps(self.config, indent=1) + "\n"}


def put_files(directory: Path, files: Mapping[str, str]) -> None:
    """Write a configuration in place of the one before it."""
    for path in [*directory.rglob("*.tf"), *directory.glob("*.tfvars")]:
        path.unlink()
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, encoding="utf-8")


def write_reproduction(scenario: list[Move], found: list[str], seed: int, keep: str | None) -> str:
    """Write a scenario with a script that runs it in either tool; return its directory."""
    place = Path(keep or tempfile.mkdtemp(prefix="reproduction-"), f"seed-{seed}")
    lines = ["#!/bin/sh", "# sh run.sh tofu    or    sh run.sh 'python3 .../code/main.py'", "rm -rf work; mkdir work; cd work"]
    for number, move in enumerate(scenario, 1):
        put_files(place / f"step{number}", move.all_files())
        settings = "".join(f"{name}={shlex.quote(text)} " for name, text in move.environment.items())
        options = shlex.join(["-no-color", "-input=false", *(["-destroy"] if move.command == "destroy" else []), *move.args])
        lines += [f"rm -f *.tfvars; cp -R ../step{number}/. .", "case $1 in tofu | terraform) $1 init >/dev/null; esac"]
        if move.is_saved:
            lines += [f"{settings}$1 plan -out=plan{number} {options} && case $1 in",
                      f"    tofu) $1 apply -no-color {shlex.join([*move.variables, f'plan{number}'])};;",
                      f"    *) $1 apply -no-color plan{number}; esac"]
        else:
            lines.append(f"{settings}$1 apply -auto-approve {options}")
    (place / "run.sh").write_text("\n".join(lines) + "\n", encoding="utf-8")
    (place / "differences.txt").write_text("\n".join(found) + "\n", encoding="utf-8")
    return str(place)
