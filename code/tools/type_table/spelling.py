"""Prove that a DiffSuppressFunc or a StateFunc hides only other spellings of a value.

Those are the case of letters, spaces, and a last dot or slash. Code that is not understood here counts as hiding more.
"""

from go_syntax import NOTHING, Node
from go_values import Closure, Machine, Opaque

Origins = dict[str, str]  # the parameter of which each variable holds some spelling
SPACES = " \t\r\n"
RESPELLING = ("ToLower", "ToUpper", "TrimSpace", "ToString", "string")
CUT_OFF = {"TrimSuffix": SPACES + "./", "TrimRight": SPACES + "./", "Trim": SPACES, "TrimLeft": SPACES, "TrimPrefix": SPACES}
IS_TEXT = ("binary", "==", NOTHING, ("name", "string"))  # a case in a switch over types
MOST_HELPERS_INSIDE = 4


class HidesMore(Exception):
    """The function may take two values for the same although they differ in more than spelling."""


class Proof:
    """Follows the values through one function."""

    def __init__(self, machine: Machine, function: Closure, depth: int = 0) -> None:
        self.machine = machine
        self.function = function
        self.depth = depth
        self.is_comparison = len(function.node[1]) == 4  # it is given the key, both values and the object

    def holds(self) -> bool:
        """Return whether the function hides only spellings."""
        names = self.function.node[1]
        if self.depth > MOST_HELPERS_INSIDE or not (self.is_comparison or len(names) == 1):
            return False
        try:
            self.after(self.function.node[2], {name: name for name in (names[1:3] if self.is_comparison else names)})
        except HidesMore:
            return False
        return True

    def origin(self, node: Node, origins: Origins) -> str:
        """Return the parameter of which an expression is some spelling, or ""."""
        if node[0] != "call" or not node[2]:
            return origins.get(node[1], "") if node[0] == "name" else ""
        callee = self.machine.value(node[1], self.function.scope)
        first, *rest = node[2]
        texts = [each[1] for each in rest if each[0] == "value" and isinstance(each[1], str)]
        name = callee.name if isinstance(callee, Opaque) else ""
        if isinstance(callee, Closure):
            respells = not rest and Proof(self.machine, callee, self.depth + 1).holds()
        elif name in CUT_OFF:
            respells = len(texts) == 1 and not texts[0].strip(CUT_OFF[name])
        elif name in ("Replace", "ReplaceAll"):
            respells = len(texts) == 2 and not "".join(texts).strip(SPACES)
        else:
            respells = name in RESPELLING and not rest
        return self.origin(first, origins) if respells else ""

    def shows_alike(self, test: Node, origins: Origins) -> bool:
        """Return whether a condition holds only if the old and the new value are spellings of each other."""
        if test[:2] in (("binary", "&&"), ("binary", "||")):
            return (any if test[1] == "&&" else all)(self.shows_alike(each, origins) for each in test[2:])
        is_folded = test[0] == "call" and test[1] == ("field", ("name", "strings"), "EqualFold")
        sides = test[2] if is_folded else test[2:] if test[:2] == ("binary", "==") else ()
        return test == ("name", "false") or len({self.origin(each, origins) for each in sides} - {""}) == 2

    def after(self, body: list[Node], origins: Origins, is_alike: bool = False) -> Origins | None:
        """Return what the variables hold after some statements, or None if those always return.

        ``is_alike`` says that they are reached only with two spellings of one value.
        """
        for kind, *parts in body:
            if kind == "return" and len(parts[0]) == 1:
                if is_alike or (self.shows_alike if self.is_comparison else self.origin)(parts[0][0], origins):
                    return None
                raise HidesMore
            if kind == "assign" and parts[0] in ("=", ":=") and len(parts[1]) == len(parts[2]) and all(
                    target[0] == "name" for target in parts[1]):
                origins = {**origins, **{target[1]: self.origin(value, origins) for target, value in zip(*parts[1:])}}
                continue
            if kind == "block":
                ends = [self.after_block(parts[0], origins, is_alike)]
            elif kind == "if":
                test, then, otherwise = parts
                ends = [self.after_block(then, origins, is_alike or self.shows_alike(test, origins))]
                if test != IS_TEXT or otherwise and otherwise[0][0] == "if":  # the value is always a text
                    ends.append(self.after_block(otherwise, origins, is_alike))
            else:
                raise HidesMore
            reached = [each for each in ends if each is not None]
            if not reached:
                return None
            origins = {name: origin for name, origin in reached[0].items() if reached[-1].get(name) == origin}
        return origins

    def after_block(self, body: list[Node], origins: Origins, is_alike: bool) -> Origins | None:
        """Do the same for statements in braces. What they declare ends with them, and may have hidden an outer name."""
        found = self.after(body, origins, is_alike)
        inner = {target[1] for each in body if each[:2] == ("assign", ":=") for target in each[2]}
        return found and {name: origin for name, origin in found.items() if name not in inner or origins.get(name) == origin}
