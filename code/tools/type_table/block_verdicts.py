"""Judge minigraph's forecasts by what a real provider planned for the same edits. This needs no provider."""
import json
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import NamedTuple


class Case(NamedTuple):
    """An edit with the provider's answer. It is one line of a saved file."""

    source: str
    release: str
    type: str
    path: str
    kind: str
    aimed: bool  # whether a rule of the type's row concerned one of its blocks when the edit was drawn
    before: str  # the body of the resource
    after: str
    real: str  # "replace", "update" or "no-op"
    forced_by: list[str]


def save(cases: list[Case], file: Path) -> None:
    """Write one line of JSON for each case."""
    file.write_text("".join(json.dumps(case._asdict()) + "\n" for case in cases), encoding="utf-8")


def load(file: Path) -> list[Case]:
    """Return the cases of a saved file."""
    try:
        return [Case(**json.loads(line)) for line in file.read_text(encoding="utf-8").splitlines()]
    except (ValueError, TypeError) as error:
        sys.exit(f"{file} was not written by --save: {error}")


def forecasts(cases: dict[int, Case], source: str, release: str, program: Path) -> dict[int, str]:
    """Return what one run of "minigraph diff" says of each case, such as "may replace" or "no change"."""
    with tempfile.TemporaryDirectory() as folder:
        for side in ("before", "after"):
            stack = Path(folder, side)
            stack.mkdir()
            (stack / ".terraform.lock.hcl").write_text(f'provider "{source}" {{\n  version = "{release}"\n}}\n')
            (stack / "main.tf").write_text("".join(
                f'resource "{case.type}" "n{number}" {{\n{getattr(case, side)}}}\n' for number, case in cases.items()))
        done = subprocess.run([sys.executable, str(program.resolve()), "diff", "before", "after", "-json"],
                              cwd=folder, capture_output=True, text=True, check=False)
    report = json.loads(done.stdout) if done.stdout.startswith("{") else {}
    if "changes" not in report:
        sys.exit(f"{program} made no forecast:\n{done.stderr or done.stdout}")
    said = {each["address"]: f"{'sure' if each['sure'] else 'may'} {each['action']}" for each in report["changes"]}
    return {number: said.get(f"{case.type}.n{number}", "no change") for number, case in cases.items()}


def verdict(real: str, forecast: str) -> str:
    """Return "right", "missed", "false" or "needless". Only replacements are judged."""
    if real == "replace":
        return "right" if forecast.endswith("replace") else "missed"
    return {"sure replace": "false", "may replace": "needless"}.get(forecast, "right")


def judge(cases: list[Case], program: Path) -> int:
    """Print each fault and the totals of each provider. Return 1 if a replacement is missed or false."""
    if not cases:
        sys.exit("There is no edit to judge.")
    failed = False
    for source, release in sorted({(case.source, case.release) for case in cases}):
        own = {number: case for number, case in enumerate(cases, 1) if (case.source, case.release) == (source, release)}
        totals: Counter[str] = Counter()
        for number, forecast in forecasts(own, source, release, program).items():
            case = own[number]
            word = verdict(case.real, forecast)
            totals[word] += 1
            if word != "right":
                print(f"{word} {case.type}.{case.path}: {case.kind} (edit {number}): planned {case.real}, forecast {forecast}")
        replaced = sum(case.real == "replace" for case in own.values())
        print(f"{source.rpartition('/')[2]} {release}: {len(own)} edits in {len({case.type for case in own.values()})} types, "
              f"{replaced} replace: {totals['missed']} missed, {totals['false']} false, {totals['needless']} needless")
        failed |= bool(totals["missed"] or totals["false"])
    return int(failed)
