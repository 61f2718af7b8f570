"""Draws one revision of a repository: its stacks, their environments, and the runs to make."""
import os

from choices import FOCUS, Draw, Run, block
from modules import Module, Modules
from topics import (BACKEND_FILES, IGNORED_FILES, IN_TWO_STAGES, OTHER_STATE, SUITING_DEFAULT,
                    UPGRADE)
from units import Unit, write_root
from workflows import with_count_from_ci, with_jobs, with_workflow

LOCK = '# This file is maintained automatically by "@ init".\n'
# Init drops this entry, since nothing uses the provider. So its version need not be installed.
TERRAFORM_ENTRY = block('provider "registry.terraform.io/hashicorp/random"', 'version = "3.9.0"')
CONFLICT = "<<<<<<< HEAD\n# ours\n=======\n# theirs\n>>>>>>> main\n"
TIDYING = f"{FOCUS} is tidied"


def focus_block(value: str, argument: str = "triggers_replace") -> str:
    return block(f'resource "terraform_data" "{FOCUS}"', f"{argument} = {value}")


class Revision(Modules):
    """All files of a repository at one commit, and how its pipeline applies them."""

    def __init__(self, draw: Draw, edits: tuple[str, ...] = ()) -> None:
        super().__init__(draw, edits)
        self.style = self.pick("fixed", "style", *self.topic.styles)
        self.backend = self.pick("fixed", "backend", *self.topic.backends)
        self.tool = "terraform" if self.topic.name == "terraform" else "tofu"
        self.runs: list[Run] = []
        self.root_inputs: dict[str, str] = {}  # These go into Terragrunt's root.hcl.
        self.check_variables: dict[str, str] = {}  # The check has these in its environment.
        self.submodule = ""  # It says how config/ is checked out, if that is a submodule.
        self.ignored: dict[str, str] = {}  # These files are in the work tree, but in no commit.

    def make(self) -> Revision:
        self.environments = self.choose_environments()
        count = self.pick("fixed", "stacks", *self.topic.stacks)
        names = ("net", "app", "web")[:min(count, 2) if self.style == "terragrunt" else count]
        for name in names:
            self.stacks.append(self.stack(name, bool(self.topic.way) and name == names[-1]))
        self.add_relatives(self.stacks[-1])
        self.add_locks()
        if self.topic.name == "pipeline-variables":
            self.runs = with_workflow(self, self.stacks[-1].directory, self.runs)
        if self.style == "jobs":
            self.runs = with_jobs(self, self.runs)
        if self.topic.name == "pinned-count":
            self.runs = with_count_from_ci(self, self.stacks[-1].directory, self.runs)
        if self.style == "terragrunt":
            write_root(self, self.root_inputs)
        if self.style == "settings":
            self.add_settings()
        if self.topic.name == "submodule":
            self.submodule = self.pick("fixed", "submodule", "full", "shallow")
        if self.submodule == "shallow":
            self.outside.add("the old commit of a submodule")
        # No stack reads this script, so an edit of it must raise no doubt.
        kind, name = ("value", FOCUS) if self.topic.name == "chosen-path" else ("harmless", "tidy")
        self.files["scripts/tidy.py"] = self.pick(kind, f"{name} script", "pass\n", "print()\n")
        return self

    def some_edits(self) -> tuple[str, ...]:
        if self.topic == IGNORED_FILES:  # Any other loss would block the commit, and hide this one.
            return (TIDYING,)
        return super().some_edits()

    def choose_environments(self) -> list[str]:
        if self.style == "plain":
            return []
        if self.topic.has_stages:
            self.outside.add("get_env")
            if self.pick("fixed", "the check is told the stage", False, False, True):
                self.check_variables["STAGE"] = "prod"
                return ["prod"]
            return ["dev", "prod"]
        if self.topic.name in ("computed-dependency", "mocked-output"):  # Each unit takes long.
            return ["prod"]
        if self.topic in IN_TWO_STAGES:
            return ["dev", "prod"]
        more = [] if self.style == "workspaces" else [["dev", "prod", "test"]]
        return self.pick("slip", "environments", ["dev", "prod"], ["prod"], *more)

    def add_locks(self) -> None:
        """Write the lock files, which tell by whose rules the forecast has to go."""
        lock = LOCK.replace("@", self.tool) + TERRAFORM_ENTRY * (self.tool == "terraform")
        for run in self.runs:
            self.files[f"{run.directory}/.terraform.lock.hcl"] = lock
        if self.topic.name == "broken-lock" and self.slips(f"{FOCUS} lock is broken"):
            self.files[f"{self.runs[-1].directory}/.terraform.lock.hcl"] += CONFLICT

    def add_settings(self) -> None:
        for name in self.environments:
            self.files[".minigraph.hcl"] += block(
                f'environment "{name}"',
                'stacks = ["stacks/*"]',
                f'var_files = ["config/base.tfvars", "config/{name}-${{stack}}.tfvars"]')

    # --- The next methods draw stacks. ---

    def stack(self, name: str, has_focus: bool) -> Module:
        at = Module(name, self.directory_of(name, has_focus), is_root=True)
        if self.backend and self.style != "terragrunt":
            keeps_state = not has_focus or self.split() != "the part keeps the state"
            state = name if keeps_state else f"{name}-rest"
            self.write(at, f"{name} backend", self.backend_block(state))
        # A stack that holds only the focus looks nothing like its old self after a move.
        may_be_bare = has_focus and self.topic.name == "moved-stack"
        if not (may_be_bare and self.pick("fixed", "stack is bare", True, False)):
            library = ["library"] * self.pick("fixed", "library", 0, 0, 2)
            self.fill(at, "service", "disk", *library)
        if has_focus:
            self.focus(at)
        if self.style == "terragrunt":
            self.units(at)
            return at
        for environment in self.environments or [""]:
            self.environment(at, environment, has_focus)
        return at

    def directory_of(self, name: str, has_focus: bool) -> str:
        if self.topic.name == "nested-stack":
            return f"stacks/net/{name}" if has_focus else f"stacks/{name}"
        folder = "stacks"
        if has_focus and self.topic.name == "hidden-stack":
            folder = self.pick("fixed", "hidden folder", ".deploy", "examples")
        # A stack without a backend would leave its state behind.
        is_moved = bool(self.backend) and self.slips(f"{name} is moved")
        if has_focus and (self.move() or self.split() == "the rest moves"):
            is_moved = True
        if is_moved and self.backend == "given to init" and self.style != "terragrunt":
            self.outside.add("the state of a moved stack")
        return f"{folder}/{name}-new" if is_moved else f"{folder}/{name}"

    def move(self) -> str:
        """Return how the focus goes into a module while its stack moves, if it does."""
        if self.topic.name != "moved-stack":
            return ""
        return self.pick("slip", f"{FOCUS} moves", "", "with moved", *["without moved"] * 2)

    def split(self) -> str:
        """Return how the focus becomes a stack of its own, if it does."""
        if self.topic.name != "split-stack":
            return ""
        hows = "the rest stays", "the rest moves", "the part keeps the state"
        return self.pick("slip", f"{FOCUS} is split off", "", *hows)

    def focus(self, at: Module) -> None:
        """Write the resource that depends on the topic."""
        path = f"{at.directory}/resource.tf"
        # Where the topic is not about a value, the edits should go to the topic itself.
        name = "constant" if self.topic.way == "literal" else FOCUS
        value = self.by_way(self.topic.way, at, name, 1)
        if self.topic.name == "stage-picks-keys":
            self.files[path] = focus_block(f'toset([{value}, "b"])', "for_each")
        elif self.topic in IN_TWO_STAGES:
            self.files[path] = self.staged_focus(value)
        elif self.move():
            self.files["modules/part/main.tf"] = focus_block(value)
            self.files[path] = block('module "part"', at.source("modules/part"))
        elif self.split():
            self.files["stacks/part/main.tf"] = focus_block(value)
        else:
            self.files[path] = focus_block(value)
        if self.move() == "with moved":
            address = f"terraform_data.{FOCUS}"
            self.files[path] += block("moved", f"from = {address}", f"to = module.part.{address}")

    def staged_focus(self, value: str) -> str:
        """Return a focus that a commit may destroy, in all stages or in the only one with it."""
        others = block('variable "stage"') + block(
            'resource "terraform_data" "release"', "input = var.stage")
        if self.topic == UPGRADE:
            return others + self.upgraded_focus()
        if self.topic == SUITING_DEFAULT:
            return others + self.focus_with_default()
        if self.topic == IGNORED_FILES:
            return others + self.focus_with_owner()
        fates = ["replaced"] if self.topic == OTHER_STATE else ["replaced", "deleted", "renamed"]
        fate = self.pick("slip", f"{FOCUS} goes", "", *fates)
        if fate == "deleted":
            return others
        label = f"{FOCUS}_new" if fate == "renamed" else FOCUS
        return others + block(
            f'resource "terraform_data" "{label}"',
            'count = var.stage == "prod" ? 1 : 0' if self.topic == OTHER_STATE else "",
            "triggers_replace = " + ('"new"' if fate == "replaced" else value))

    def upgraded_focus(self) -> str:
        """Return the call of a remote module, whose next version replaces what only prod has."""
        for tag in ("v1", "v2"):
            self.release(tag).files["replica/main.tf"] = block('variable "stage"') + block(
                f'resource "terraform_data" "{FOCUS}"', 'count = var.stage == "prod" ? 1 : 0',
                f'triggers_replace = "{tag}"')
        tag = "v2" if self.slips(f"{FOCUS} is upgraded") else "v1"
        source = f"git::file://{self.draw.scratch}/library//replica?ref={tag}"
        return block('module "replica"', f'source = "{source}"', "stage = var.stage")

    def focus_with_default(self) -> str:
        """Return a focus whose name may become a variable, with the name in dev as its default."""
        if not self.slips(f"{FOCUS} gets a variable"):
            return focus_block('"orders-${var.stage}"')
        return block('variable "table"', 'default = "orders-dev"') + focus_block("var.table")

    def focus_with_owner(self) -> str:
        """Return a focus whose name may be tidied, which changes it for the owner in dev alone."""
        name = "lower(var.owner)" if self.slips(TIDYING) else "var.owner"
        return block('variable "owner"') + focus_block(name)

    def add_relatives(self, at: Module) -> None:
        """Add the stack that is split from another, is copied from it, or calls it."""
        if self.split():
            state = at.name if self.split() == "the part keeps the state" else "part"
            self.add_plain_stack("part", self.backend_block(state))
        if self.topic.name == "called-stack":
            source = Module("standby", "stacks/standby").source(at.directory)
            backend = self.backend_block("standby") if self.backend else ""
            self.add_plain_stack(
                "standby", backend + block('module "base"', source, 'environment = "dev"'))
        if self.topic.name == "copied-stack":
            if self.slips(f"{FOCUS} is copied"):
                self.copy(at)
        elif self.style == "plain" and self.backend == "written" and self.slips("net is copied"):
            self.add_plain_stack("copy", self.backend_block("net"))

    def add_plain_stack(self, name: str, text: str) -> None:
        self.files[f"stacks/{name}/main.tf"] += text
        self.runs.append(Run(f"stacks/{name}", backend_config=self.given_to_init(name)))

    def copy(self, at: Module) -> None:
        """Copy a stack with its backend, and give the focus another value there."""
        for entries in (self.files, self.links):
            for path, content in list(entries.items()):
                if path.startswith(f"{at.directory}/"):
                    entries["stacks/copy" + path.removeprefix(at.directory)] = content
        self.files["stacks/copy/resource.tf"] = focus_block('"copy"')
        self.runs.append(Run("stacks/copy"))

    def backend_settings(self, state: str) -> dict[str, str]:
        return {"path": self.state_path(state), "workspace_dir": f"{self.state_path(state)}.d"}

    def backend_block(self, state: str) -> str:
        settings = self.backend_settings(state) if self.backend == "written" else {}
        lines = (f'{key} = "{value}"' for key, value in settings.items())
        return block("terraform", block('backend "local"', *lines))

    def given_to_init(self, state: str) -> tuple[str, ...]:
        settings = self.backend_settings(state) if self.backend == "given to init" else {}
        return tuple(f"{key}={value}" for key, value in settings.items())

    # --- The next methods draw environments. ---

    def units(self, at: Module) -> None:
        for name in ["any"] if self.topic.has_stages else self.environments:
            unit = Unit(self, at, name)
            self.root_inputs.update(unit.write())
            stages = self.environments if self.topic.has_stages else [name]
            self.runs += unit.needed
            self.runs += [Run(unit.directory, stage) for stage in stages]

    def var_files(self, at: Module, name: str) -> list[str]:
        """Return the files that the pipeline passes with -var-file."""
        stack = os.path.basename(at.directory)
        if self.style == "jobs":
            return []
        if self.style == "tree":
            common = self.pick("fixed", "common file", [], ["vars/common.tfvars"])
            return [*common, f"vars/{name}/{stack}.tfvars"]
        if self.style == "settings":
            return ["config/base.tfvars", f"config/{name}-{stack}.tfvars"]
        if self.style == "own files" or name and self.pick("fixed", "with files", True, False):
            return [self.own_file(at, name)]
        return []

    def own_file(self, at: Module, name: str) -> str:
        if self.topic.name == "nested-stack":
            stem = f"{name}-{at.name}" if self.stacks else name
            return f"stacks/net/env/{stem}.tfvars"
        if self.topic.name == "outside-files":
            return f"environments/{name}.tfvars"
        if self.topic.name == "beside-backend":
            return f"{at.directory}/env/{name}/terraform.tfvars"
        endings = ["tfvars"]
        if self.topic.name == "other-ending":
            endings = ["vars", "tofuvars", "TFVARS"]
        folder = self.pick("place", f"{at.name} variables", "env/", "env/", "vars/", "")
        return f"{at.directory}/{folder}{name}.{self.pick('fixed', 'ending', *endings)}"

    def environment(self, at: Module, name: str, has_focus: bool) -> None:
        chosen = self.var_files(at, name)
        automatic = [f"{at.directory}/terraform.tfvars", f"{at.directory}/my.auto.tfvars"]
        for path in chosen:
            self.files[path] += ""
        if self.names_environment():
            self.name_environment(at, name or "prod", chosen[-1] if chosen else automatic[0])
        found = self.settings(at, name if chosen else "all", automatic + chosen)
        for path, values in found.items():
            self.add_lines(path, values)
        if self.topic.name == "empty-file" and name == "dev":
            self.files[chosen[-1]] = self.pick("fixed", "empty file", "", "# Defaults will do.\n")
        if self.topic.name == "beside-backend":
            # This is the state that the run uses, as if the pipeline copied the file in.
            state = f'path = "terraform.tfstate.d/{name}/terraform.tfstate"'
            backend = block("terraform", block('backend "local"', state))
            self.files[f"{at.directory}/env/{name}/backend.tf"] = backend
        if self.topic.name == "required-variable" and has_focus:
            self.require_variable(at, name, chosen[-1])
        if self.topic in IN_TWO_STAGES and chosen:
            self.add_lines(chosen[-1], {"stage": f'"{name}"'})
        if self.topic == IGNORED_FILES:
            self.add_lines(chosen[-1], {"owner": '"QA-team"' if name == "dev" else '"shop"'})
        run = Run(at.directory, name, "", tuple(chosen), self.given_to_init(at.name))
        if self.backend == BACKEND_FILES:
            run = self.with_backend_file(run, f"{at.name}-{name}")
        self.runs += self.in_regions(run) if self.topic.name == "two-files" else [run]

    def with_backend_file(self, run: Run, state: str) -> Run:
        """Return a run whose state a file for init chooses, and not its workspace."""
        file = f"backends/{run.environment}.tfbackend"
        self.add_lines(f"{run.directory}/{file}", {"path": f'"{self.state_path(state)}"'})
        return run._replace(backend_config=(file,), workspace="default")

    def name_environment(self, at: Module, name: str, path: str) -> None:
        defaults = ['default = "dev"'] + [""] * (not self.topic.has_defaults)
        default = self.pick("fixed", "environment default", *defaults)
        self.files[f"{at.directory}/environment.tf"] = block('variable "environment"', default)
        self.add_lines(path, {"environment": f'"{name}"'})

    def require_variable(self, at: Module, environment: str, path: str) -> None:
        """Let a commit add a required variable, and perhaps forget it in one environment."""
        forgotten = self.pick("slip", f"{FOCUS} is required", "", "dev", "prod", "nowhere")
        if not forgotten:
            return
        self.files[f"{at.directory}/owner.tf"] = block('variable "owner"') + block(
            'resource "terraform_data" "owner"', "input = var.owner")
        if environment != forgotten:
            self.add_lines(path, {"owner": '"a"'})

    def in_regions(self, run: Run) -> list[Run]:
        """Return a run for each region, with a second file of variables."""
        self.files[f"{run.directory}/region.tf"] = block('variable "region"', 'default = "east"')
        runs = []
        for region in ("east", "west"):
            path = f"{run.directory}/region/{region}.tfvars"
            self.add_lines(path, {"region": f'"{region}"'})
            runs.append(run._replace(region=region, var_files=(*run.var_files, path)))
        return runs


def ignore_var_files(old: Revision, new: Revision) -> None:
    """In some draws, let git ignore the files of the environments, as GitHub's template does.

    A file that the commit edits stays in git, since no check could know its old values.
    """
    is_drawn = old.pick("fixed", "git ignores tfvars", True, False, False)
    if old.submodule or not (is_drawn or old.topic == IGNORED_FILES):
        return
    passed = {path for run in old.runs for path in run.var_files if path.endswith(".tfvars")}
    unchanged = sorted(path for path in passed if old.files[path] == new.files.get(path))
    if not unchanged:
        return
    for revision in (old, new):
        revision.ignored = {path: revision.files.pop(path) for path in unchanged}
        revision.files[".gitignore"] += "*.tfvars\n"
