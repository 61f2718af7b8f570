"""Compare scenarios from public bug reports."""

import signal
import sys
import tempfile
import time
from pathlib import Path
from typing import Any
from collections.abc import Callable

from case_facts import (
    SUMMARY,
    most_in_flight,
    plain,
    plan_facts,
    read_events,
    read_state,
    state_document,
    stored_values,
)
from case_steps import (
    check_places,
    check_step,
    check_steps,
    compare,
    compare_fact,
    first_match,
    graph_facts,
    prepare,
    take_step,
    written_files,
)
from case_tools import Case, Facts, error_lines, first_refusal, last_line, planned, show, write_files
from runner import CODE, Program, compiled, program

WITH_LONG_SLEEPS = """
import signal, sys
sys.path.insert(0, sys.argv.pop(1))
import main
sleep, go_on = main.Stop.sleep, []
signal.signal(signal.SIGUSR1, lambda *_: go_on.append(True))
def sleep_until_told(stop, seconds):
    while seconds > 1 and not go_on:
        sleep(stop, 0.02)
    sleep(stop, 0 if go_on else seconds)
main.Stop.sleep = sleep_until_told
main.command()
"""


def check_bugs(tool: Any, case: Case, directory: str) -> list[str]:
    """Return where the tool disagrees on a bug case."""
    number = case["name"][:3]
    if number in SPECIAL:
        return [] if tool.name == "terraform" else SPECIAL[number](tool, case, directory)
    if "inputs" in case:
        return [
            f"{item['input']}: {text}"
            for item in case["inputs"]
            for text in check_input(tool, case, item, directory)
        ]
    return check_steps(tool, case, directory)


def check_input(tool: Any, case: Case, item: Facts, directory: str) -> list[str]:
    """Return where the tool disagrees on one configuration of a json-syntax bug case."""
    place = tempfile.mkdtemp(dir=directory)
    write_files(place, case["files"], {item["input"]: "main.tf.json"})
    inside, stage, outcome = item.get("subset", True), *first_refusal(tool, place)
    if outcome.crashed:
        return [f"crashed: {last_line(outcome.err)}"]
    good = item["valid"] and "fails" not in item
    if stage is None and not good:
        return ["accepted, but the real engine refuses it"]
    if stage is not None:
        if good:
            return (
                []
                if outcome.refused and not inside
                else [f"refused at {stage}, but it is valid: {error_lines(outcome.err)}"]
            )
        return [] if outcome.refused and not inside else check_places(item, outcome.err)
    wanted = {"resource_edges": item["resource_edges"]}
    if "files_after_apply" in item:
        wanted["files"] = item["files_after_apply"]
    found = compare(wanted, {**graph_facts(tool, place), "files": written_files(place)})
    values = stored_values(state_document(place))
    return found + [
        f"output {name} is {show(values.get('output.' + name))}, the real engine's {show(plain(value))}"
        for name, value in item.get("outputs", {}).items()
        if values.get(f"output.{name}") != plain(value)
    ]


def check_interrupt(tool: Any, case: Case, directory: str) -> list[str]:
    """Return what is wrong after an interrupt: exit status, what is saved, what the next plan wants."""
    found = []
    cue = {"110": "time_sleep.late: Creation complete", "118": ": Destroying..."}[case["name"][:3]]
    for number, step in enumerate(case["steps"]):
        if step.get("config"):
            write_files(directory, case["files"], {step["config"]: "main.tf.json"})
        if "SIGINT" not in step.get("run", ""):
            found += [
                f"step {number + 1}: {text}"
                for text in compare(step["facts"], take_step(tool, directory, step))
            ]
            continue
        wait_for_next_second()
        status, log = interrupted(directory, cue)
        if status != 1 or "Traceback" in log:
            found.append(f"step {number + 1}: exit {status}, expected 1: {last_line(log)}")
        found += [
            f"step {number + 1}: {text}"
            for text in compare_fact("state", step["facts"]["state"], read_state(directory))
        ]
    return found


def wait_for_next_second() -> None:
    """Wait until the clock shows another second: ids of time_sleep have no finer resolution."""
    time.sleep(1.02 - time.time() % 1)


def program_with_long_sleeps() -> Program:
    """Return minigraph, in which a sleep of over a second lasts until SIGUSR1 or an interrupt.

    So it cannot end before a busy machine has sent the signal.
    """
    folder = str(Path(compiled(CODE / "main.py")).parent)
    return Program("program", [sys.executable, "-S", "-c", WITH_LONG_SLEEPS, folder])


def interrupted(directory: str, cue: str) -> tuple[int, str]:
    """Return exit status and log of an apply that is interrupted when a line with the cue appears."""
    process = program_with_long_sleeps().start(directory, "apply", "-no-color", "-auto-approve")
    lines = []
    assert process.stdout is not None
    for line in process.stdout:
        lines.append(line)
        if cue in line:
            process.send_signal(signal.SIGINT)
            cue = "\0"
    process.stdout.close()
    return process.wait(), "".join(lines)


def check_two_at_once(tool: Any, case: Case, directory: str) -> list[str]:
    """Return what is wrong when a second apply and a plan start while an apply is running."""
    write_files(directory, case["files"], {case["steps"][0]["config"]: "main.tf.json"})
    first = program_with_long_sleeps().start(directory, "apply", "-no-color", "-auto-approve")
    assert first.stdout is not None
    for line in first.stdout:
        if "Creating..." in line:
            break
    found = []
    beside = {command: program().start(directory, command, "-no-color") for command in ("apply", "plan")}
    for command, process in beside.items():
        text = process.communicate()[0]
        missing = [word for word in ("lock", "Who:", "OperationTypeApply", "Created:") if word not in text]
        if process.returncode != 1 or missing:
            found.append(
                f"{command} beside a running apply: exit {process.returncode}, does not say {missing}"
            )
    waiting = program().start(directory, "plan", "-no-color", "-lock-timeout=120s")
    first.send_signal(signal.SIGUSR1)
    text = waiting.communicate()[0]
    if waiting.returncode:
        found.append(f"plan -lock-timeout=120s: exit {waiting.returncode}: {error_lines(text)}")
    first.communicate()
    if first.wait():
        found.append(f"the first apply: exit {first.returncode}")
    return found


def check_damaged_states(tool: Any, case: Case, directory: str) -> list[str]:
    """Return which damaged state files are read otherwise than by the real engine, or written over."""
    found = []
    config = next(name for name in case["files"] if name.endswith(".tf.json"))
    for item in case["inputs"]:
        place = tempfile.mkdtemp(dir=directory)
        write_files(place, case["files"], {config: "main.tf.json"})
        tool.run(place, "apply", "-no-color", "-auto-approve")  # the files that the states speak of
        write_files(place, case["files"], {f"states/{item['state']}": "terraform.tfstate"})
        before = Path(place, "terraform.tfstate").read_bytes()
        outcome = tool.run(place, "plan", "-no-color")
        applied = tool.run(place, "apply", "-no-color", "-auto-approve")
        if outcome.crashed or applied.crashed:
            found.append(f"{item['state']}: crashed: {last_line(outcome.err + applied.err)}")
        elif outcome.status and (not outcome.refused or "terraform.tfstate" not in outcome.err):
            found.append(f"{item['state']}: refused without naming the file: {error_lines(outcome.err)}")
        elif item["plan_exit"] and not outcome.status and item["state"] not in MAY_READ:
            found.append(f"{item['state']}: read without complaint ({first_match(SUMMARY, outcome.out)})")
        elif outcome.status and Path(place, "terraform.tfstate").read_bytes() != before:
            found.append(f"{item['state']}: refused, yet the file was changed")
        elif not item["plan_exit"] and outcome.status and item["state"] not in MAY_REFUSE:
            found.append(f"{item['state']}: refused, the real engine reads it: {error_lines(outcome.err)}")
        elif not item["plan_exit"] and not outcome.status:
            found += [
                f"{item['state']}: {text}"
                for text in compare_fact("plan_summary", item["summary"], first_match(SUMMARY, outcome.out))
            ]
    return found


MAY_READ = ("unknown-provider.tfstate",)  # what minigraph does not know it carries along
MAY_REFUSE = (
    "zero-bytes.tfstate",
    "version-3.tfstate",
    "no-instances.tfstate",
)  # "never taken as empty" is better still


def check_parallelism(tool: Any, case: Case, directory: str) -> list[str]:
    """Return where the cap does not cap, or an odd value is not refused."""
    found = []
    for run in case["runs"]:
        place = tempfile.mkdtemp(dir=directory)
        write_files(place, case["files"], {"step1.tf.json": "main.tf.json"})
        outcome = tool.run(place, "apply", "-no-color", "-auto-approve", f"-parallelism={run['parallelism']}")
        most = most_in_flight(
            [event for event in read_events(outcome.out, {}) if event[0].startswith("time_sleep.")]
        )
        if outcome.status != run["exit"] or most != min(4, run["parallelism"]):
            found.append(f"-parallelism={run['parallelism']}: exit {outcome.status}, {most} at once")
    for odd in case["odd_values"]:
        outcome = tool.run(directory, "plan", "-no-color", f"-parallelism={odd['parallelism']}")
        refused = outcome.status == 1 and "parallelism" in outcome.err
        if odd["exit"] == 1 and not refused:
            found.append(
                f"-parallelism={odd['parallelism']}: exit {outcome.status}: {last_line(outcome.err)}"
            )
    return found


def check_no_barrier(tool: Any, case: Case, directory: str) -> list[str]:
    """Return a sentence where b2 does not start before long is done."""
    write_files(directory, case["files"], {"step1.tf.json": "main.tf.json"})
    events = read_events(tool.run(directory, "apply", "-no-color", "-auto-approve").out, {})
    place = {event: number for number, event in enumerate(events)}
    if ("time_sleep.b2", "start") not in place or ("time_sleep.long", "end") not in place:
        return [f"events missing: {events}"]
    return (
        []
        if place["time_sleep.b2", "start"] < place["time_sleep.long", "end"]
        else ["b2 waited for the whole first wave"]
    )


def check_exclude(tool: Any, case: Case, directory: str) -> list[str]:
    """Return where -exclude plans something else than the accepted design says."""
    found = []
    config = next(name for name in sorted(case["files"]) if name.endswith(".tf.json"))
    write_files(directory, case["files"], {config: "main.tf.json"})
    for flag, expected in case["exclude_expectations"].items():
        outcome, document = planned(tool, directory, [flag])
        actions = sorted(
            name for name, action in plan_facts(document)["actions"].items() if action != "no-op"
        )
        if outcome.status or actions != sorted(expected["planned"]):
            found.append(
                f"{flag}: exit {outcome.status}, plans {actions}, expected {sorted(expected['planned'])}"
            )
    both = tool.run(
        directory, "plan", "-no-color", "-target=terraform_data.mid", "-exclude=terraform_data.side"
    )
    return found + ([] if both.refused else [f"-target with -exclude: exit {both.status}"])


def check_typo(tool: Any, case: Case, directory: str) -> list[str]:
    """Return a sentence where an address that matches nothing is neither passed over nor refused by name."""
    step = case["steps"][-1]
    for earlier in case["steps"][:-1]:
        check_step(tool, case, earlier, directory)
    write_files(directory, case["files"], {"step1.tf.json": "main.tf.json"})
    outcome = tool.run(directory, "plan", "-no-color", *step["args"])
    address = step["args"][0].partition("=")[2]
    if outcome.crashed:
        return [f"crashed: {last_line(outcome.err)}"]
    if outcome.status == 0:
        return compare_fact("plan_summary", "No changes.", first_match(SUMMARY, outcome.out))
    return (
        []
        if outcome.refused and address in outcome.err
        else [f"{step['args'][0]}: exit {outcome.status} without naming it"]
    )


def check_saved_plan(tool: Any, case: Case, directory: str) -> list[str]:
    """Return a sentence where a file that is still there is reported as destroyed and forgotten."""
    first, second, last = case["steps"]
    found = check_step(tool, case, first, directory)[0] + check_step(tool, case, second, directory)[0]
    for line in last["before"]:
        prepare(directory, line)
    outcome = tool.run(directory, "apply", "-no-color", "plan.bin")
    kept = "local_file.v (deposed)" in read_state(directory)
    if outcome.crashed or (outcome.status == 1 and not kept):
        found.append(f"exit {outcome.status}: {last_line(outcome.err)}, deposed object kept: {kept}")
    return found


def check_depends_on_text(tool: Any, case: Case, directory: str) -> list[str]:
    """Return a sentence where "${...}" in depends_on is not refused at its line."""
    write_files(directory, case["files"], {"step1.tf.json": "main.tf.json"})
    outcome = tool.run(directory, "validate", "-no-color")
    if not outcome.refused:
        return [f"exit {outcome.status}: {last_line(outcome.err)}"]
    return check_places({"places": [["main.tf.json", 10]]}, outcome.err)


SPECIAL: dict[str, Callable[[Any, Case, str], list[str]]] = {
    "029": check_typo,
    "034": check_depends_on_text,
    "044": check_typo,
    "047": check_exclude,
    "110": check_interrupt,
    "112": check_two_at_once,
    "113": check_damaged_states,
    "115": check_parallelism,
    "116": check_no_barrier,
    "118": check_interrupt,
    "149": check_saved_plan,
}
