"""Follows the advice of the check: it pastes what is offered, and asks again."""
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from judging import Entry, Verdict

BAD_ADVICE = "BAD ADVICE"
MOST_TRIED = 4  # texts of one answer
Stop = tuple[str, ...]


def stops_in(answer: Entry) -> dict[Stop, list[Entry]]:
    """Map each finding and each risk to what it offers to paste."""
    found: dict[Stop, list[Entry]] = {}
    for each in answer["findings"]:
        found.setdefault(("finding", each["rule"], each["address"], each["message"]), []).extend(each.get("paste", ()))
    for each in answer["not_compared"]:
        if each["risk"]:
            found.setdefault(("risk", each["kind"], each["address"], each["stack"], each["reason"]), []).extend(
                each.get("paste", ()))
    return found


def paste(top: Path, records: Iterable[Entry]) -> None:
    """Write some texts into their files. The lowest goes first, so that the other lines stay right."""
    for line, file, text in sorted({(each["line"], each["file"], each["text"]) for each in records}, reverse=True):
        path = top / file
        lines = path.read_bytes().removesuffix(b"\n").split(b"\n") if path.exists() else []
        lines.insert(line - 1 if line else len(lines), text.replace("REASON", "We have read the plan.").encode())
        path.write_bytes(b"\n".join([*lines, b""]))


@contextmanager
def pasted(top: Path, records: list[Entry]) -> Iterator[None]:
    """Have some texts in their files for a while."""
    before = {path: path.read_bytes() if path.exists() else None for path in (top / each["file"] for each in records)}
    paste(top, records)
    try:
        yield
    finally:
        for path, content in before.items():
            if content is None:
                path.unlink()
            else:
                path.write_bytes(content)


def follow(top: Path, ask: Callable[[], Entry], real_error: Callable[[], str]) -> Iterator[Verdict]:
    """Paste what a stop offers: it has to go, no other finding may, and the real tool has to agree."""
    before = stops_in(ask())
    # The first stop of each kind stands for the others. What has to be filled in is left to people.
    choices = {(stop[1], accepts): (stop, records) for stop in reversed(before) for accepts in (True, False)
               if (records := [each for each in before[stop] if each["accepts"] == accepts and "..." not in each["text"]])}
    for stop, records in list(choices.values())[:MOST_TRIED]:
        text = records[0]["text"]
        with pasted(top, records):
            after = stops_in(ask())
            error = real_error() if text.startswith(("moved", "removed")) else ""
        # A block acts on the plan, so it may mend more. A comment is for the stops that have offered it.
        covered = [each for each, offers in before.items() if any(offer in records for offer in offers)]
        left = {each[:3] for each in [*covered, *after]}
        vanished = [each for each in before if each[0] == "finding" and each[:3] not in left
                    and not text.startswith(("moved", "removed"))]
        if stop in after or vanished or error:
            fault = error or (f"{vanished[0]} vanishes" if vanished else f"{stop} stays")
            yield Verdict(BAD_ADVICE, f"with {text}: {fault}")
        else:
            yield Verdict(f"advice followed ({text.removeprefix('# ').split()[0]})")
