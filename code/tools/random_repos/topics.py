"""Lists the topics: situations in which a check is easily misled.

A draw has at most one topic. Its last stack then gets a resource called "focus", which depends
on that situation, and most commits edit something that leads there.
"""
from typing import NamedTuple

PLAIN, OWN_FILES, UNITS = ("plain",), ("own files",), ("terragrunt",)
WITH_FILES = ("own files", "tree", "settings")
WITHOUT_UNITS = (*PLAIN, *WITH_FILES, "workspaces")
STYLES = (*WITHOUT_UNITS, *UNITS)
JOBS = ("jobs",)  # Only a variable from CI and the state tell the environments apart.
WRITTEN = ("written",)
BACKEND_FILES = "a file for each environment"
FREE_DRAWS = 7  # This many draws of each round have no topic.


class Topic(NamedTuple):
    """What a repository must be like for a situation to arise."""

    name: str
    way: str = ""  # This is how the focus gets its value.
    styles: tuple[str, ...] = STYLES
    backends: tuple[str, ...] = ("written", "written", "given to init", "")
    stacks: tuple[int, ...] = (1, 1, 2)
    has_defaults: bool = False  # If so, no variable of a stack is required.
    has_stages: bool = False  # If so, one unit serves all environments, and STAGE tells which.
    aim: str = ""  # Commits prefer those choices of the focus that have this in their name.


FREE = Topic("none", stacks=(1, 2, 2, 3))

# These are about which runs there are, and what they read.
RUNS = (
    Topic("nested-stack", "setting", OWN_FILES, stacks=(2,)),
    Topic("two-files", "grid", OWN_FILES, stacks=(1,), has_defaults=True, aim="prod west"),
    Topic("empty-file", "table", OWN_FILES, has_defaults=True, aim="dev"),
    Topic("outside-files", "table", OWN_FILES, has_defaults=True, aim="prod"),
    Topic("beside-backend", "table", OWN_FILES, ("",), has_defaults=True, aim="prod"),
    Topic("other-ending", "setting", OWN_FILES),
    Topic("required-variable", "literal", WITH_FILES),
    Topic("file-by-environment", "environment", WITH_FILES, has_defaults=True, aim="prod"),
    Topic("hidden-stack", "shared table", PLAIN + OWN_FILES, WRITTEN, (2,)),
    Topic("called-stack", "table", PLAIN, ("", "", "written"), has_defaults=True, aim="prod"),
    Topic("linked-folder", "linked folder", WITHOUT_UNITS),
    Topic("moved-stack", "literal", WITHOUT_UNITS, WRITTEN),
    Topic("split-stack", "literal", PLAIN, WRITTEN),
    Topic("copied-stack", "literal", PLAIN, WRITTEN),
    Topic("foreign-variables", "foreign variables", WITHOUT_UNITS, stacks=(2,)),
    Topic("chosen-path", "chosen path", (*WITHOUT_UNITS, "workspaces", "workspaces")),
    Topic("data-source", "data source", WITHOUT_UNITS),
    Topic("broken-lock", "literal", WITHOUT_UNITS),
    Topic("terraform", "twins", WITHOUT_UNITS),
    Topic("state-in-workspace", "state", ("workspaces",), ("written", ""), (2,)),
    Topic("state-given-to-init", "state", PLAIN + OWN_FILES, ("given to init",), (2,)),
    Topic("submodule", "setting", ("settings",)),
    Topic("stage-picks-file", "setting", UNITS, stacks=(1,), has_stages=True, aim="prod"),
)

# These are about values that are hard or impossible to compute.
UNKNOWNS = (
    Topic("deep-merge", "merged", UNITS, stacks=(1,)),
    Topic("feature", "setting", UNITS, stacks=(1,)),
    Topic("generate-attribute", "literal", UNITS, stacks=(1,)),
    Topic("read-inputs", "setting", UNITS, stacks=(1,)),
    Topic("read-include", "setting", UNITS, stacks=(1,)),
    Topic("tried-read", "setting", UNITS, stacks=(1,), aim="typo"),
    Topic("bare-include", "setting", UNITS, stacks=(1,)),
    Topic("generated-data", "literal", UNITS, stacks=(1,), aim="generated"),
    Topic("working-directory", "literal", UNITS, stacks=(1,), aim="generated"),
    Topic("read-dependency", "setting", UNITS, stacks=(2,), aim="output"),
    Topic("computed-dependency", "setting", UNITS, stacks=(1,)),
    Topic("run-cmd", "setting", UNITS, stacks=(1,)),
    Topic("stage-picks-row", "setting", UNITS, stacks=(1,), has_stages=True, aim="prod"),
    Topic("stage-picks-keys", "setting", UNITS, stacks=(1,), has_stages=True, aim="prod"),
    Topic("try-either", "either", WITHOUT_UNITS),
)

PIPELINE = Topic("pipeline-variables", "literal", PLAIN + OWN_FILES)  # A workflow overrides defaults.

# These get a further plan: of dev after its apply, and of prod with the state of dev.
APPLIED_BRANCH = Topic(
    "applied-branch", "literal", JOBS * 3 + OWN_FILES, (BACKEND_FILES, "written"), (1,))
OTHER_STATE = Topic(
    "other-state", "literal", JOBS + WITH_FILES, (BACKEND_FILES, "written"), (1,))

# In these, a loss hides behind a count or behind a fresh plan.
HIDDEN_LOSSES = (
    Topic("pinned-count", "literal", PLAIN + OWN_FILES, stacks=(1,)),
    Topic("tried-output", "new output", PLAIN + OWN_FILES, ("written", ""), (2,)),
    Topic("mocked-output", "setting", UNITS, stacks=(2,), aim="output"),
    APPLIED_BRANCH,
    OTHER_STATE,
)

# In these, an edit is harmless in dev, which alone has a plan.
UPGRADE = Topic("opaque-upgrade", "literal", JOBS, (BACKEND_FILES, "written"), (1,))
SUITING_DEFAULT = Topic("suiting-default", "literal", JOBS, (BACKEND_FILES, "written"), (1,))

# Here an edit is harmless in prod. Only a file that git ignores tells that it is not so in dev.
IGNORED_FILES = Topic("ignored-files", "literal", WITH_FILES, stacks=(1,))

# Here an output gains, loses or changes a key, and another stack reads one key or the whole.
OBJECT_OUTPUT = Topic("object-output", "object output", PLAIN + OWN_FILES, ("written", ""), (2,), aim="key")

IN_TWO_STAGES = APPLIED_BRANCH, OTHER_STATE, UPGRADE, SUITING_DEFAULT, IGNORED_FILES

# Consecutive seeds go through these in turn.
ROUND = (*RUNS, *UNKNOWNS, *[FREE] * FREE_DRAWS, IGNORED_FILES, PIPELINE, *HIDDEN_LOSSES,
         UPGRADE, SUITING_DEFAULT, OBJECT_OUTPUT)
