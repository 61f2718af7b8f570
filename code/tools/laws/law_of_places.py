"""A job for each touched stack comes to the verdict of the root, and each format names each loss.

The law needs several stacks, each of which is there before and after the change. A file that belongs
to no stack, such as a pipeline, is the matter of no such job, so nothing may be at stake for one.
A job in the folder of a stack also stops for the edits of other stacks, so it is tried only alone.
"""
import json
from collections.abc import Iterator
from pathlib import Path
from random import Random

from asking import CHECK, VERDICTS, ask

from baselines import Case, main, repository_of

FORMS = ("review -all", "review -json", "review -all -format=markdown", "review -all -format=sarif", "diff -all",
         "diff -json", "graph -format=html")


def broken(case: Case, draw: Random) -> Iterator[str]:
    """Ask at the root, and then for each touched stack, by its path or from its folder as the seed says."""
    if case.options:
        return
    with repository_of(case):
        root = ask(*CHECK)
        stacks = root.stacks
        is_plain = all(each.pair.former and not (each.pair.is_module or each.pair.is_possible)
                       and Path(each.name).is_dir() for each in stacks)
        if root.status == 1 or not (stacks and is_plain and len(stacks[0].snapshot.stacks) > 1):
            return
        if any(each.name == "." for each in stacks) or any(each.stack == "." for each in root.records.verdict.risks):
            return
        jobs = [ask(*CHECK, each.name) if stacks[1:] or draw.random() < 0.5 else ask(f"-chdir={each.name}", *CHECK)
                for each in stacks]
        worst = max((each.verdict for each in jobs), key=VERDICTS.index)
        if worst != root.verdict:
            yield f"the root says {root.verdict}, and the jobs for its stacks say {worst}"
        lost = {main.without_keys(each.what) for each in root.records.stakes
                if each.harm is main.Harm.LOST and each.is_open}
        for form in FORMS if lost else ():
            text = ask(*form.split(), "-since=HEAD").text
            yield from (f"{form} does not name {name}" for name in sorted(lost)
                        if json.dumps(name)[1:-1] not in text and name.rpartition(".")[2] not in text)
