"""List where minigraph differs from the recorded cases on purpose, and why."""

from case_tools import Facts

# Where minigraph differs on purpose: (kind, name, step) -> facts that replace the recorded ones.
ON_PURPOSE: dict[tuple[str, str, int], Facts] = {
    # With -target, Terraform leaves the old half of a replacement for the next run. We finish what the plan shows.
    ("graph", "target-leaves-deposed", 1): {
        "apply_summary": "Apply complete! Resources: 1 added, 1 changed, 1 destroyed.",
        "steps": ["terraform_data.a", "terraform_data.a (destroy)", "terraform_data.b"],
        "step_edges": [
            ["terraform_data.a (destroy)", "terraform_data.b"],
            ["terraform_data.b", "terraform_data.a"],
        ],
        "events": ["terraform_data.a", "terraform_data.a (destroy)", "terraform_data.b"],
        "state": {
            "terraform_data.a": {"create_before_destroy": True},
            "terraform_data.b": {"dependencies": ["terraform_data.a"]},
            "terraform_data.c": {"dependencies": ["terraform_data.a", "terraform_data.b"]},
        },
    },
    ("bugs", "023-cbd-same-filename", 1): {
        "files": {"out/pet.txt": "fixed"}
    },  # the new object keeps its file
    ("bugs", "023-cbd-same-filename", 2): {
        "files": {"out/pet.txt": "fixed"},
        "actions": {},
        "unknown": {},
        "plan_summary": "No changes.",
        "steps": [],
    },
    ("graph", "rtb-forms", 2): {"plan_exit": 1},  # OpenTofu refuses an attribute that does not exist
    ("graph", "target-leaves-deposed", 2): {
        "actions": {"terraform_data.a": "no-op", "terraform_data.b": "no-op", "terraform_data.c": "no-op"},
        "plan_summary": "No changes. Your infrastructure matches the configuration.",
        "apply_summary": "Apply complete! Resources: 0 added, 0 changed, 0 destroyed.",
        "steps": [],
        "step_edges": [],
        "events": [],
    },
}

# These cases still run, and are reported once they no longer differ.
DELIBERATE = {
    "rtb-create": "OpenTofu 1.12 and later replace on the creation of a named resource.",
    "expr-number-negative-zero": "Zeros have no sign in minigraph.",
    "56-local_file": "Zeros have no sign in minigraph.",
    "struct-block-data": "Only a provider knows which data sources there are.",
    "struct-block-module": "A module that is not there is no error before plan.",
    "struct-unknown-provider": "Only a provider knows which types there are.",
    "ref-tofu-workspace": "The reference is valid in OpenTofu 1.9 and later.",
    "struct-terraform-required-version-unmet": "OpenTofu 1.12 and later ignore it in *.tf.json.",
    "90-random_pet": "An empty prefix is no prefix; the real provider fails over it by mistake.",
}
NOT_RUN = {"205-time_sleep": "minigraph would begin this wait of 292 years, which overflows in Go."}
# test_providers.py compares the exact words of errors at apply, so it has more exceptions.
OTHERWISE = {
    **DELIBERATE,
    **NOT_RUN,
    **dict.fromkeys(
        (
            "11-local_file",
            "12-local_file",
            "42-local_file",
            "184-local_file",
            "187-local_file",
            "188-local_file",
            "190-local_file",
            "212-local_file",
        ),
        "refused as well, the reason in the words of Python and the system",
    ),
}
