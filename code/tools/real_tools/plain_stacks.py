"""Draw JSON stacks of terraform_data with plain references, and take them through edits."""
import copy
import random
import re
from typing import Any
from collections.abc import Callable

from scenarios import Config, Move

NAMES = ("a", "b", "c-1", "d_x", "e", "f-g-h", "for", "h2", "i", "j--k")
LOCALS = ("l", "m-n", "o_p", "q")
OUTPUTS = ("out", "o-2", "z_3")
WORDS = ("x", "y", "v1", "v2", "true", "1", "", "é <&>")

# moves(Random(1))  ->  [Move({"resource": ...}, "apply"), Move(..., "apply", ("-replace=a.x",)), ...]


class Stack:
    """A configuration under edit. ``order`` holds resources and locals; each refers to earlier ones alone."""

    def __init__(self, dice: random.Random, size: int) -> None:
        self.dice = dice
        self.order: list[str] = []
        self.bodies: dict[str, Any] = {}
        self.outputs: dict[str, Any] = {}
        self.settled: set[str] = (
            set()
        )  # what surely exists: terraform and OpenTofu differ on replace_triggered_by a creation
        for _ in range(size):
            self.add_resource()
        for name in dice.sample(LOCALS, dice.randint(0, 3)):
            self.place(f"local.{name}")
        for name in dice.sample(OUTPUTS, dice.randint(0, 2)):
            self.outputs[name] = {"value": self.value(self.order, 1)}
        self.repair()

    def add_resource(self) -> None:
        """Put a new resource somewhere in the order."""
        free = [name for name in NAMES if f"terraform_data.{name}" not in self.bodies]
        if free:
            self.place(f"terraform_data.{self.dice.choice(free)}")

    def place(self, node: str) -> None:
        """Put a node at a random place, with a value that refers to what stands before it."""
        at = self.dice.randint(0, len(self.order))
        self.order.insert(at, node)
        self.bodies[node] = (
            self.value(self.order[:at], 2) if node.startswith("local.") else self.body(self.order[:at])
        )

    def body(self, before: list[str]) -> dict[str, Any]:
        """Return arguments for a resource that may refer to these nodes."""
        dice, body = self.dice, {}
        if dice.random() < 0.8:
            body["input"] = self.value(before, 2)
        if dice.random() < 0.5:
            body["triggers_replace"] = (
                self.value(before, 2) if dice.random() < 0.6 else dice.choice(WORDS[:4])
            )
        if before and dice.random() < 0.25:
            body["depends_on"] = sorted(set(dice.choices(before, k=dice.randint(1, 2))))
        lifecycle: dict[str, Any] = {}
        if dice.random() < 0.3:
            lifecycle["create_before_destroy"] = dice.choice((True, True, True, False, "true"))
        resources = [node for node in before if node in self.settled]
        if resources and dice.random() < 0.3:
            lifecycle["replace_triggered_by"] = [
                dice.choice(resources) + dice.choice(("", "", ".input", ".output", ".id"))
            ]
        if lifecycle:
            body["lifecycle"] = lifecycle
        return body

    def value(self, before: list[str], depth: int) -> Any:
        """Return a random value that may refer to these nodes."""
        kind = self.dice.random()
        if kind < 0.2 or not before:
            return self.literal()
        if kind < 0.65 or depth == 0:
            return self.reference(before)
        if kind < 0.75:
            return self.text(before)
        if kind < 0.87:
            return [self.value(before, depth - 1) for _ in range(self.dice.randint(0, 3))]
        found = {
            self.dice.choice("kmn"): self.value(before, depth - 1) for _ in range(self.dice.randint(1, 3))
        }
        if self.dice.random() < 0.15:
            found[self.text(before)] = "by key"
        return found

    def literal(self) -> Any:
        """Return a value without references."""
        return self.dice.choice(
            (*WORDS, 1, 0, 1.5, -2, True, False, None, [], {}, ["p", 2], {"k": "v", "m": [1]}, "$${x} %%{y}")
        )

    def reference(self, before: list[str]) -> str:
        """Return one plain reference, to a whole object, an attribute, or something inside."""
        node = self.dice.choice(before)
        if node.startswith("local."):
            return "${" + node + self.inside(self.bodies[node]) + "}"
        attribute = self.dice.choice(
            ("id", "id", "id", "id", "input", "output", "output", "triggers_replace", "")
        )
        inside = self.inside(self.bodies[node].get("input")) if attribute in ("input", "output") else ""
        gap = self.dice.choice(("", "", "", " "))
        return "${" + gap + node + (f".{attribute}" if attribute else "") + inside + gap + "}"

    def inside(self, value: Any) -> str:
        """Return steps into a literal object or list, or nothing."""
        if self.dice.random() < 0.5:
            return ""
        if isinstance(value, dict) and any(re.match(r"^[a-z]$", key) for key in value):
            key = self.dice.choice(sorted(key for key in value if re.match(r"^[a-z]$", key)))
            return self.dice.choice((f".{key}", f'["{key}"]'))
        if isinstance(value, list) and value:
            return f"[{self.dice.randrange(len(value))}]"
        return ""

    def text(self, before: list[str]) -> str:
        """Return a string that holds several references to things that are strings."""
        resources = [node for node in before if node.startswith("terraform_data.")]
        parts = [
            f"${{{self.dice.choice(resources)}.id}}" for _ in range(self.dice.randint(1, 3)) if resources
        ]
        return "-".join(["t", *parts])

    def repair(self) -> None:
        """Write anew whatever refers to something that is gone, stands later, or has another shape now."""
        for _ in range(20):
            broken = [
                node
                for at, node in enumerate(self.order)
                if not self.holds(self.bodies[node], self.order[:at])
            ]
            for node in broken:
                at = self.order.index(node)
                self.bodies[node] = self.mended(self.bodies[node], self.order[:at])
            lost = [name for name, body in self.outputs.items() if not self.holds(body, self.order)]
            for name in lost:
                self.outputs[name] = {"value": self.value(self.order, 1)}
            if not broken and not lost:
                return
        raise AssertionError("the stack cannot be repaired")

    def mended(self, body: Any, before: list[str]) -> Any:
        """Return a body in which the broken arguments are written anew."""
        if not isinstance(body, dict) or not set(body) <= {
            "input",
            "triggers_replace",
            "depends_on",
            "lifecycle",
        }:
            return self.value(before, 1)
        fresh = {}
        for key, item in body.items():
            if key == "depends_on":
                item = [node for node in item if node in before]
            elif key == "lifecycle":
                rtb = [text for text in item.get("replace_triggered_by", ()) if self.node_of(text) in before]
                item = {
                    **{name: flag for name, flag in item.items() if name != "replace_triggered_by"},
                    **({"replace_triggered_by": rtb} if rtb else {}),
                }
            elif not self.holds(item, before):
                item = self.value(before, 1)
            if item not in ({}, []) or key in ("input", "triggers_replace"):
                fresh[key] = item
        return fresh

    @staticmethod
    def node_of(text: str) -> str:
        """Return the node that a bare reference names."""
        return ".".join(text.split(".")[:2])

    def holds(self, value: Any, before: list[str]) -> bool:
        """Return whether every reference in a value is good."""
        if isinstance(value, dict):
            if set(value) & {"depends_on", "lifecycle"}:
                bare = [
                    *value.get("depends_on", ()),
                    *value.get("lifecycle", {}).get("replace_triggered_by", ()),
                ]
                if any(self.node_of(text) not in before for text in bare):
                    return False
            return all(self.holds(key, before) and self.holds(item, before) for key, item in value.items())
        if isinstance(value, list):
            return all(self.holds(item, before) for item in value)
        if not isinstance(value, str):
            return True
        found = re.findall(r"(?<!\$)\$\{ ?(terraform_data|local)\.([\w-]+)([^} ]*) ?\}", value)
        return all(self.leads_somewhere(f"{kind}.{name}", rest, before) for kind, name, rest in found)

    def leads_somewhere(self, node: str, rest: str, before: list[str]) -> bool:
        """Return whether one reference names an earlier node and something that it has."""
        if node not in before:
            return False
        steps = re.findall(r"\.([\w-]+)|\[\"([\w-]+)\"\]|\[(\d+)\]", rest)
        value = self.bodies[node]
        if node.startswith("terraform_data."):
            if len(steps) < 2:
                return True
            value = value.get("input")
            steps = steps[1:]
        for name, key, index in steps:
            if index:
                if not isinstance(value, list) or int(index) >= len(value):
                    return False
                value = value[int(index)]
            elif not isinstance(value, dict) or (name or key) not in value:
                return False
            else:
                value = value[name or key]
        return True

    def edit(self) -> None:
        """Make one random change."""
        self.dice.choice(self.edits())()
        self.repair()

    def edits(self) -> list[Callable[[], None]]:
        """Return the changes that can be made, the more telling ones several times."""
        return [
            self.add_resource,
            self.remove,
            self.remove,
            self.change_input,
            self.change_input,
            self.change_trigger,
            self.change_trigger,
            self.change_trigger,
            self.toggle_order,
            self.toggle_order,
            self.redirect,
            self.redirect,
            self.swap,
            self.swap,
            self.drop_dependency,
            self.drop_dependency,
            self.explicit,
            self.trigger,
            self.change_local,
            self.change_output,
        ]

    def resource(self) -> tuple[str, dict[str, Any]]:
        """Return a random resource with its arguments."""
        node = self.dice.choice([node for node in self.order if node.startswith("terraform_data.")])
        return node, self.bodies[node]

    def before(self, node: str) -> list[str]:
        """Return the nodes that this one may refer to."""
        return self.order[: self.order.index(node)]

    def remove(self) -> None:
        """Remove a resource (never the last one)."""
        node, _ = self.resource()
        if sum(other.startswith("terraform_data.") for other in self.order) > 1:
            self.order.remove(node)
            del self.bodies[node]

    def change_input(self) -> None:
        """Give a resource another plain input."""
        _, body = self.resource()
        body["input"] = self.literal()

    def change_trigger(self) -> None:
        """Force the replacement of a resource."""
        _, body = self.resource()
        body["triggers_replace"] = f"t{self.dice.randint(1, 99)}"

    def toggle_order(self) -> None:
        """Turn create_before_destroy on or off."""
        _, body = self.resource()
        lifecycle = dict(body.get("lifecycle", {}))
        if lifecycle.pop("create_before_destroy", False) is False:
            lifecycle["create_before_destroy"] = True
        body["lifecycle"] = lifecycle

    def redirect(self) -> None:
        """Let an argument refer to something else."""
        node, body = self.resource()
        body[self.dice.choice(("input", "input", "triggers_replace"))] = self.value(self.before(node), 1)

    def swap(self) -> None:
        """Turn round which of two resources refers to the other."""
        (left, _), (right, _) = self.resource(), self.resource()
        first, second = sorted((self.order.index(left), self.order.index(right)))
        self.order[first], self.order[second] = self.order[second], self.order[first]
        self.repair()
        late = self.order[second]
        if first != second and late.startswith("terraform_data."):
            self.bodies[late][self.dice.choice(("input", "triggers_replace"))] = (
                f"${{{self.order[first]}.id}}"
            )

    def drop_dependency(self) -> None:
        """Remove an argument."""
        _, body = self.resource()
        if body:
            del body[self.dice.choice(sorted(body))]

    def explicit(self) -> None:
        """Give a resource another depends_on."""
        node, body = self.resource()
        if self.before(node):
            body["depends_on"] = [self.dice.choice(self.before(node))]

    def trigger(self) -> None:
        """Give a resource a replace_triggered_by."""
        node, body = self.resource()
        resources = [other for other in self.before(node) if other in self.settled]
        if resources:
            body["lifecycle"] = {
                **body.get("lifecycle", {}),
                "replace_triggered_by": [self.dice.choice(resources)],
            }

    def drop_triggers(self) -> None:
        """Take every replace_triggered_by away: what it names may not be there any more."""
        for node, body in self.bodies.items():
            if node.startswith("terraform_data."):
                body.get("lifecycle", {}).pop("replace_triggered_by", None)

    def change_local(self) -> None:
        """Write a local anew, or add one."""
        node = f"local.{self.dice.choice(LOCALS)}"
        if node in self.bodies:
            self.bodies[node] = self.value(self.before(node), 2)
        else:
            self.place(node)

    def change_output(self) -> None:
        """Write an output anew, add one, or remove one."""
        name = self.dice.choice(OUTPUTS)
        if self.outputs.pop(name, None) is None or self.dice.random() < 0.5:
            self.outputs[name] = {"value": self.value(self.order, 1)}

    def config(self) -> Config:
        """Return the configuration as it would be written."""
        resources = {
            node.partition(".")[2]: self.bodies[node]
            for node in self.order
            if node.startswith("terraform_data.")
        }
        names = {
            node.partition(".")[2]: self.bodies[node] for node in self.order if node.startswith("local.")
        }
        parts = {"locals": names, "resource": {"terraform_data": resources}, "output": self.outputs}
        return copy.deepcopy({key: part for key, part in parts.items() if part})


def moves(dice: random.Random, target: bool = True) -> list[Move]:
    """Return a random stack taken through a few edits, up to its destruction."""
    stack = Stack(dice, dice.randint(3, 6))
    found = [Move(stack.config())]
    stack.settled = {node for node in stack.order if node.startswith("terraform_data.")}
    for _ in range(dice.randint(2, 3)):
        if dice.random() < 0.07:
            found.append(
                Move(
                    stack.config(),
                    "destroy",
                    any_target(dice, stack) if target and dice.random() < 0.7 else (),
                )
            )
            stack.settled = set()
            stack.drop_triggers()
        for _ in range(dice.randint(2, 5)):
            stack.edit()
        found.append(Move(stack.config(), "apply", any_args(dice, stack, target)))
        if not any(arg.startswith("-target") for arg in found[-1].args):
            stack.settled = {node for node in stack.order if node.startswith("terraform_data.")}
    if dice.random() < 0.4:
        stack.edit()
    found.append(Move(stack.config(), "destroy", ("-refresh=false",) if dice.random() < 0.2 else ()))
    return found


def any_args(dice: random.Random, stack: Stack, target: bool) -> tuple[str, ...]:
    """Return arguments for an apply, mostly none."""
    kind = dice.random()
    if kind < 0.12:
        return (f"-replace={stack.resource()[0]}",)
    if kind < 0.22 and target:
        return any_target(dice, stack)
    return ("-refresh=false",) if kind < 0.26 else ()


def any_target(dice: random.Random, stack: Stack) -> tuple[str, ...]:
    """Return one or two targets."""
    return tuple(sorted({f"-target={stack.resource()[0]}" for _ in range(dice.randint(1, 2))}))
