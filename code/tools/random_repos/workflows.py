"""Draws the variables that CI sets, so that a commit can add, rename or retire them."""
from choices import FOCUS, Choices, Run, block

USES = ("@", '@ != "dev"', '@ == "prod"', "false", '"dev"', 'length(@) > 3', '@ == "dev" ? "dev" : "other"')
COUNTS = ("var.copies", "var.is_large ? var.copies : 1", "max(var.copies, 1)")


def with_workflow(draw: Choices, directory: str, runs: list[Run]) -> list[Run]:
    """Add a resource that follows a variable, and a workflow. Return the runs with what that sets."""
    name = draw.pick("value", f"{FOCUS} variable", "tier", "tier", "phase", "")
    use = draw.pick("value", f"{FOCUS} use", *USES).replace("@", f"var.{name}" if name else '"dev"')
    draw.files[f"{directory}/tier.tf"] = block('resource "terraform_data" "tiered"', f"triggers_replace = [{use}]")
    if name:
        draw.files[f"{directory}/tier.tf"] += block(f'variable "{name}"', 'default = "dev"')
        if draw.pick("value", f"{FOCUS} is pinned", False, False, False, True):
            draw.files[f"{directory}/tier.auto.tfvars"] = f'{name} = "dev"\n'
    value = draw.pick("value", f"{FOCUS} workflow sets", "prod", "prod", "qa", "")
    # A TF_VAR_ may keep its old name, since nothing refuses it. A -var has to follow the variable.
    prefix, given = draw.pick("fixed", "workflow form", ("TF_VAR_", name), ("TF_VAR_", "tier"), ("-var=", name))
    words = (f"{prefix}{given}={value}",) if given and value else ()
    step = ["- run: tofu apply" + "".join(f" {each}" for each in words if each.startswith("-"))]
    if draw.pick("fixed", "workflow names the directory", True, False):
        step.append(f"  working-directory: {directory}")
    if words and prefix == "TF_VAR_":
        step += ["  env:", f"    TF_VAR_{given}: {value}"]
    draw.files[".github/workflows/deploy.yml"] = "jobs:\n  deploy:\n    steps:\n" + "".join(f"      {line}\n" for line in step)
    draw.outside.add("the values of the workflow")
    return [run._replace(pipeline_words=words) if run.directory == directory else run for run in runs]


def with_count_from_ci(draw: Choices, directory: str, runs: list[Run]) -> list[Run]:
    """Add a count that no file has, until a commit pins it. Return the runs with its value."""
    unknown = draw.pick("fixed", "unknown count", *COUNTS)
    count = "count = " + draw.pick("slip", f"{FOCUS} count is pinned", unknown, "1", "1", "2")
    head = 'resource "terraform_data" "copy"'
    counted = block(head, count)
    if draw.pick("fixed", "a module is counted", False, True):
        draw.files["modules/copy/main.tf"] = block(head)
        counted = block('module "copy"', count, 'source = "../../modules/copy"')
    draw.files[f"{directory}/copies.tf"] = (
        block('variable "copies"', "type = number")
        + block('variable "is_large"', "default = true")
        + counted)
    draw.outside.add("a count from CI")
    words = (f"TF_VAR_copies={draw.pick('fixed', 'copies', 1, 2, 3, 3)}",)
    return [run._replace(pipeline_words=words) for run in runs]


def with_jobs(draw: Choices, runs: list[Run]) -> list[Run]:
    """Return the runs with the stage that CI gives to each. A workflow may show that."""
    lines = ["jobs:"]
    for run in runs:
        init = "tofu init" + "".join(f" -backend-config={each}" for each in run.backend_config)
        lines += [
            f"  {run.environment}:",
            "    env:",
            f"      TF_VAR_stage: {run.environment}",
            f"      TF_WORKSPACE: {run.workspace or run.environment}",
            "    steps:",
            f"      - run: {init} && tofu apply",
            f"        working-directory: {run.directory}"]
    if draw.pick("fixed", "the jobs are in the repository", True, False):
        draw.files[".github/workflows/deploy.yml"] = "\n".join([*lines, ""])
    draw.outside.add("the stage from CI")
    return [run._replace(pipeline_words=(f"TF_VAR_stage={run.environment}",)) for run in runs]
