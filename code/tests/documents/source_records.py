"""Computes the records that outputs/docs/source.md shows, by running the engine on the example of that page.

The blocks marked `pycon` are one session at Python's prompt. It has the names of main.py, and those of ``example``.
"""
import ast
import json
import re
from pathlib import Path
from typing import Any
from unittest import mock

import support
from support import main

SESSION = re.compile(r"^```pycon\n(.*?)^```$", re.MULTILINE | re.DOTALL)
EXAMPLE = re.compile(r"^```json\n(.*?)^```$", re.MULTILINE | re.DOTALL)
LEFT_OUT = {"spot", "node", "block", "change", "whole", "action_reason", "kinds", "forms", "source"}
WIDTH = 100


def with_present_records(page: str) -> str:
    """Return the page with what each line of its session gives now."""
    names = {**vars(main), **example(EXAMPLE.findall(page)[0])}

    def played(block: re.Match[str]) -> str:
        lines = re.findall(r"(?m)^>>> (.*)", block[1])
        return "```pycon\n" + "".join(f">>> {line}\n{answer(line, names)}" for line in lines) + "```"

    return SESSION.sub(played, page)


def example(text: str) -> dict[str, Any]:
    """Return the names that the page gives to its example, and to the plans of it."""
    with support.temporary_directory() as directory, mock.patch.object(main, "pet_words", return_value=["keen", "loon"]):
        support.write(directory, "main.tf.json", text)
        support.run(directory, "apply")
        state = main.read_state(Path(directory, "terraform.tfstate").read_text(encoding="utf-8"), "")
    return {"config": support.config(text), "state": state,
            "first_plan": plan_of(text, main.State()),
            "count_plan": plan_of(text, main.State(), release={"count": 2}),
            "second_plan": plan_of(text, state, pet={"length": 3}),
            "cbd_plan": plan_of(text, state, pet={"length": 3, "lifecycle": {"create_before_destroy": True}})}


def plan_of(text: str, state: main.State, pet: main.Attributes | None = None,
            release: main.Attributes | None = None) -> main.Plan:
    """Return the plan of the example, with more arguments in its two resources."""
    content = json.loads(text)
    content["resource"]["random_pet"]["name"].update(pet or {})
    content["resource"]["terraform_data"]["release"].update(release or {})
    stack = main.plannable(support.config(content))
    return main.make_plan(stack, state.copy(), main.PlanOptions(), lambda address, key, found: found.attributes)


def answer(line: str, names: dict[str, Any]) -> str:
    """Run one line, and return what the prompt prints for it."""
    if not isinstance(ast.parse(line).body[0], ast.Expr):
        exec(line, names)
        return ""
    value = eval(line, names)
    return "" if value is None else f"{laid_out(value, 0)}\n"


def members(value: Any) -> tuple[str, list[tuple[str, Any]], str] | None:
    """Return the brackets of a record or a collection, and each member with its label. Keys and sets are sorted."""
    if hasattr(value, "_fields"):
        usual = value._field_defaults
        return f"{type(value).__name__}(", [(f"{name}=", each) for name, each in value._asdict().items()
                                            if name not in LEFT_OUT and (name, each) not in usual.items()], ")"
    if isinstance(value, dict):
        return "{", [(f"{key!r}: ", value[key]) for key in sorted(value)], "}"
    if isinstance(value, list):
        return "[", [("", each) for each in value], "]"
    if isinstance(value, set) and value:
        return "{", [("", each) for each in sorted(value)], "}"
    return None


def on_one_line(value: Any) -> str:
    """Return a value as Python writes it, without the fields that the page leaves out."""
    parts = members(value)
    if not parts:
        return repr(value)
    opening, inner, closing = parts
    return opening + ", ".join(label + on_one_line(each) for label, each in inner) + closing


def laid_out(value: Any, column: int) -> str:
    """Return a value that begins at a column, on as many lines as it needs."""
    parts = members(value)
    if not parts or column + len(on_one_line(value)) < WIDTH:
        return on_one_line(value)
    opening, inner, closing = parts
    column += len(opening)
    lines: list[str] = []
    for label, each in inner:
        text = label + laid_out(each, column + len(label))
        if lines and hasattr(value, "_fields") and column + len(f"{lines[-1]}, {text}") < WIDTH:
            lines[-1] += f", {text}"
        else:
            lines.append(text)
    return opening + f",\n{' ' * column}".join(lines) + closing
