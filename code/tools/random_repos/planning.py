"""Lets the real tools plan a drawn commit, as CI does before anything of it is applied."""
import json
from pathlib import Path

from applying import Outcome, Pipeline, call, outcome_of
from choices import FOCUS, Run
from topics import APPLIED_BRANCH, OTHER_STATE

WHOLE, STALE, TARGETED = "whole", "stale", "targeted"
APPLIED, FOREIGN = "applied", "foreign"
SAVED, SHOWN = "tfplan", "tfplan.json"


def plan_folder(scratch: Path, kind: str, number: int) -> Path:
    """Return where a draw keeps both forms of a plan, by the number of its run."""
    return scratch / "planned" / f"{number}-{kind}"


def plan(pipeline: Pipeline, run: Run, folder: Path, *options: str) -> Outcome:
    """Save a plan in both forms. One that fails may be saved too."""
    folder.mkdir(parents=True)
    done = pipeline.call(run, "plan", "-json", "-input=false", f"-out={folder / SAVED}", *options)
    if (folder / SAVED).exists():
        place = pipeline.top / run.directory
        # Terragrunt would only start the tool in its cache, and take several times as long.
        place = next((each.parent for each in place.glob(".terragrunt-cache/**/.terraform")), place)
        shown = call(place, pipeline.revision.tool, "show", "-json", str(folder / SAVED))
        if not shown.status:
            (folder / SHOWN).write_text(shown.out)
        elif not done.status:
            raise RuntimeError(f"The plan in {folder} cannot be shown: {shown.err}")
    return outcome_of(run, done)


def harmless_target(folder: Path) -> str:
    """Return the address of something that a plan does not destroy."""
    changes = json.loads((folder / SHOWN).read_text())["resource_changes"]
    return next((each["address"] for each in changes if "delete" not in each["change"]["actions"]),
                "terraform_data.absent")


def plan_with_state_of_dev(pipeline: Pipeline, run: Run, folder: Path, real: Outcome) -> None:
    """Plan as a job that forgets to switch the state, if the run loses what only it has.

    That plan creates the focus. For another loss, it may look just like one after an apply.
    """
    dev = pipeline.revision.runs[0]
    if [f"terraform_data.{FOCUS}[0]"] in real.lost:
        plan(pipeline, dev._replace(var_files=run.var_files, pipeline_words=run.pipeline_words),
             folder)


def plan_applied_branch(scratch: Path, new: Pipeline) -> None:
    """Plan dev once more, now that it has the new revision."""
    if new.revision.topic == APPLIED_BRANCH:
        plan(new, new.revision.runs[0], plan_folder(scratch, APPLIED, 0))


def make_plans(scratch: Path, old: Pipeline, new: Pipeline) -> None:
    """Plan each run. One that loses something also gets a targeted plan, and one of the old revision."""
    losing = {}
    for number, run in enumerate(new.revision.runs):
        whole = plan_folder(scratch, WHOLE, number)
        outcome = plan(new, run, whole)
        if outcome.lost and not outcome.error:
            losing[run.directory, run.environment, run.region] = number
            plan(new, run, plan_folder(scratch, TARGETED, number), f"-target={harmless_target(whole)}")
            if new.revision.topic == OTHER_STATE and run.environment == "prod":
                plan_with_state_of_dev(new, run, plan_folder(scratch, FOREIGN, number), outcome)
    if not losing:
        return
    old.check_out()
    for run in old.revision.runs:
        if (key := (run.directory, run.environment, run.region)) in losing:
            plan(old, run, plan_folder(scratch, STALE, losing[key]))
    new.check_out()
