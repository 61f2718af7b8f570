"""Work out what Go code builds, such as a schema, without running it.

What the source does not decide is ``Opaque``. Under such a condition both branches are taken, and what they
assign becomes opaque too. A call that leaves the repository is only noted, with its arguments.
"""
import re
from collections import ChainMap
from collections.abc import Iterator
from typing import Any, NamedTuple

from go_source import Declaration, Revision
from go_syntax import Node, parsed

MOST_CALLS_INSIDE = 24
# A few schemas, such as those of firewalls, have a million parts. After so many calls, code without a rule is left out.
CALLS_IN_FULL = 3000
WORDS_OF_RULES = ("ForceNew", "RequiresReplace", "RequiresReplaceIf", "RequiresReplaceIfConfigured", "SetNew", "SetNewComputed")
# These fields hold much code and no rule.
UNREAD = re.compile(r"Validat|Description|Deprecat|Importer|Timeouts|StateUpgraders|Identity|\A(Create|Read|Update|Delete)")
RULE_FIELDS = ("ForceNew", "PlanModifiers", "CustomizeDiff")
# These functions of libraries get a schema, and set no rule in it.
ONLY_READING = re.compile(r"\A(append|len|make|new|delete|copy|Clone|Copy|Keys|Values)\Z|Hash|Serialize|Print|print|Errorf")
# What a function makes of a type of Go is never known, and it takes minutes to walk all of its branches.
REFLECTING = re.compile(r"func [^{\n]*\breflect\.(Value|Type|StructField)\b")
CONSTANTS = {"true": True, "false": False, "nil": None}
ZEROS = {"bool": False, "string": "", "int": 0}


class Opaque(NamedTuple):
    """A value that is not known, such as the result of the function ``name`` on ``arguments``."""

    name: str = ""
    arguments: tuple[Any, ...] = ()


MADE_FUNCTION = "(a function that a library has made)"  # names the call of a result such as that of customdiff.All


class Struct(dict[Any, Any]):
    """A struct or a map. ``kind`` and ``package`` name the type of a struct."""

    kind = ""
    package = ""
    is_filled = False  # whether code that is not here has written into it
    is_lent = False  # whether it is a schema that such code has got, and may have changed


class Scope(NamedTuple):
    """Where names are looked up: the local ones, the package, and the imports of the file."""

    names: ChainMap[str, Any]
    package: str
    declaration: Declaration

    def inner(self) -> Scope:
        return self._replace(names=self.names.new_child())


class Closure(NamedTuple):
    """A function, with the receiver if it is a method."""

    node: Node
    scope: Scope
    receiver: tuple[Any, ...] = ()


class Package(NamedTuple):
    directory: str
    name: str


class Several(tuple[Any, ...]):
    """The results of a function that has more than one."""


WITHOUT_RULES = Struct()  # stands for a schema, or a map of them, in which nothing replaces the object


class Leaving(Exception):
    """A return or a continue that is sure to happen."""


def is_schema(value: Any) -> bool:
    """Return whether a value is a schema, a resource of the SDK, or a map of schemas."""
    if not isinstance(value, Struct):
        return False
    parts = [value] if value.kind else value.values()
    return any(isinstance(each, Struct) and not each.package and each.kind.endswith(("Schema", "Resource", "Attribute"))
               for each in parts)


def is_plain(value: Any) -> bool:
    return value is None or isinstance(value, (str, int, float))


def attribute_name(constant: str) -> str:
    """Return kms_key_id for AttrKMSKeyID. The copy of the AWS provider lacks the package of these constants."""
    name = constant.removeprefix("Attr").replace("VPCID", "VpcID").replace("CloudWatch", "Cloudwatch")
    return "_".join(re.findall(r"[A-Z]+\d*s(?![a-z])|[A-Z]+\d*(?![a-z])|[A-Z][a-z]+\d*", name)).lower()


class Machine:
    """Evaluates the declarations of one revision. ``calls`` has all that went to code which is not here."""

    def __init__(self, revision: Revision) -> None:
        self.revision = revision
        self.calls: list[Opaque] = []
        self.active: list[Node] = []  # the functions that are running
        self.results: list[Any] = []  # what the present one may return
        self.unsure = 0  # how many unknown conditions lie around the present statement, in its function
        self.call_count = 0
        self.has_asked_to_replace = False  # whether the field RequiresReplace of anything was used
        self.has_lost_rule = False  # whether a rule may have been set in a place that we do not know
        self.with_rules: dict[str, set[str]] = {}  # the names in each package that lead to a rule
        self.used: dict[tuple[str, str], Declaration | None] = {}
        self.globals: dict[tuple[str, str], Any] = {}

    def declaration(self, package: str, name: str) -> Declaration | None:
        """Look a name up, and note that in ``used``."""
        self.used[package, name] = self.revision.declaration(package, name)
        return self.used[package, name]

    def declared(self, package: str, name: str) -> Any:
        """Return the value of a name in a package, or an opaque one."""
        if (package, name) not in self.globals:
            self.globals[package, name] = Opaque(name)
            declaration = self.declaration(package, name)
            if declaration and (node := parsed(declaration.text)):
                self.globals[package, name] = self.value(node, Scope(ChainMap(), package, declaration))
        return self.globals[package, name]

    def fields_of(self, struct: Struct) -> Iterator[tuple[str, Node, Scope, bool]]:
        """Yield (name, type, scope, whether it is embedded) for each field of a struct that has a named type."""
        declaration = self.declaration(struct.package, f"type {struct.kind}")
        if declaration:
            scope = Scope(ChainMap(), struct.package, declaration)
            for name, home, kind in re.findall(r"(?m)^[\t ]+(?:(\w+)[\t ]+)?\*?(?:(\w+)\.)?(\w+)(?:\[.*\])?\s*(?:[`/].*)?$",
                                               declaration.text):
                yield name or kind, ("field", ("name", home), kind) if home else ("name", kind), scope, not name

    def member(self, owner: Any, name: str, depth: int = 0) -> Any:
        """Return a field or a method, also of an embedded struct."""
        if isinstance(owner, Package):
            is_constant = owner.name == "names" and name.startswith("Attr") and not owner.directory
            return attribute_name(name) if is_constant else self.declared(owner.directory, name)
        if not isinstance(owner, Struct) or depth > 4:
            return Opaque(name)
        if name in owner:
            return owner[name]
        method = self.declared(owner.package, f"{owner.kind}.{name}")
        if isinstance(method, Closure):
            return method._replace(receiver=(owner,))
        for field, kind, scope, is_embedded in () if owner.is_filled else self.fields_of(owner):
            if field == name:
                return owner.setdefault(field, self.zero(kind, scope))
            if is_embedded:
                found = self.member(owner.setdefault(field, self.zero(kind, scope)), name, depth + 1)
                if not isinstance(found, Opaque):
                    return found
        is_flag = name in ("ForceNew", "Computed", "Optional", "Required")  # of a schema, whose type is not here
        return False if is_flag else Opaque(name)

    def zero(self, kind: Node | None, scope: Scope) -> Any:
        """Return the empty value of a type."""
        if kind and kind[0] == "list type":
            return []
        struct = Struct()
        if kind and kind[0] == "name":
            struct.kind, struct.package = kind[1], scope.package
        elif kind and kind[0] == "field" and isinstance(home := self.value(kind[1], scope), Package):
            struct.kind, struct.package = kind[2], home.directory
        return ZEROS.get(struct.kind, struct)

    def composite(self, kind: Node | None, entries: list[Node], scope: Scope) -> Any:
        """Return the value of a literal such as T{a: 1}."""
        inner = kind[1] if kind and kind[0] in ("map type", "list type") else None

        def part(node: Node) -> Any:
            is_bare = node[0] == "composite" and not node[1]
            return self.composite(inner, node[2], scope) if is_bare else self.value(node, scope)
        if entries and entries[0][0] is None or kind and kind[0] == "list type":
            items = [part(node) for _, node in entries]
            found = self.zero(kind, scope)
            if not isinstance(found, Struct) or not (names := [name for name, *_ in self.fields_of(found)]):
                return items
            found.update(zip(names, items))
            return found
        found = self.zero(kind, scope)
        for key, node in entries if isinstance(found, Struct) else ():
            is_field = key[0] == "name" and not (kind and kind[0] == "map type")
            name = key[1] if is_field else self.value(key, scope)
            is_unread = is_field and UNREAD.search(name) and node[0] != "function"  # a wrapper may ask if it is there
            found[name if is_plain(name) else Opaque()] = Opaque() if is_unread else part(node)
        return found

    def named(self, name: str, scope: Scope) -> Any:
        """Return the value of a bare name."""
        if name in scope.names:
            return scope.names[name]
        if name in CONSTANTS:
            return CONSTANTS[name]
        if imported := scope.declaration.imports.get(name):
            return Package(self.revision.directory_of(imported), name)
        found = self.declared(scope.package, name)
        if isinstance(found, Opaque) and (dotted := scope.declaration.imports.get(".")):
            return self.declared(self.revision.directory_of(dotted), name)
        return found

    def value(self, node: Node, scope: Scope) -> Any:
        """Return the value of an expression."""
        kind = node[0]
        if kind == "value":
            return node[1]
        if kind == "name":
            return self.named(node[1], scope)
        if kind == "field":
            self.has_asked_to_replace |= node[2] == "RequiresReplace"
            return self.member(self.value(node[1], scope), node[2])
        if kind == "composite":
            return self.composite(node[1], node[2], scope)
        if kind == "function":
            return Closure(node, scope)
        if kind in ("zero", "map type", "list type"):
            return self.zero(node[1] if kind == "zero" else node, scope)
        if kind == "call":
            arguments = []
            for each in node[2]:
                value = self.value(each[1] if each[0] == "spread" else each, scope)
                arguments += value if each[0] == "spread" and isinstance(value, list) else [value]
            return self.call(self.value(node[1], scope), *arguments)
        if kind == "index":
            whole, key = self.value(node[1], scope), self.value(node[2], scope)
            if isinstance(whole, Struct) and is_plain(key):
                return whole.get(key, Opaque())
            is_position = isinstance(whole, list) and key in range(len(whole))
            return whole[key] if is_position else whole if isinstance(whole, (Closure, Opaque)) else Opaque()
        if kind == "unary":
            value = self.value(node[2], scope)
            return {"!": not value, "-": -value}.get(node[1], Opaque()) if isinstance(value, (int, float)) else Opaque()
        return operation(node[1], self.value(node[2], scope), self.value(node[3], scope)) if kind == "binary" else Opaque()

    def has_no_rule(self, function: Closure) -> bool:
        """Return whether a function leads to no word of a rule in its package."""
        package, declaration = function.scope.package, function.scope.declaration
        if package not in self.with_rules:
            words = {name: set(re.findall(r"\w+", each.text)) for name, each in self.revision.package(package).items()}
            found = self.with_rules[package] = set(WORDS_OF_RULES)
            while more := {name for name in words.keys() - found if not found.isdisjoint(words[name])}:
                found |= more
        return declaration.name not in self.with_rules[package]

    def call(self, function: Any, *arguments: Any) -> Any:
        """Return the result of a call."""
        if isinstance(function, Closure) and REFLECTING.match(function.scope.declaration.text):
            function = Opaque(function.scope.declaration.name)
        if not isinstance(function, Closure):
            name = function.name if isinstance(function, Opaque) else ""
            self.calls.append(Opaque(name, arguments))
            if isinstance(function, Opaque) and function.arguments:
                self.calls.append(Opaque(MADE_FUNCTION, (function,)))
            for each in arguments if name.startswith(("Decode", "Get", "As", "Unmarshal")) else ():
                if isinstance(each, Struct):
                    each.is_filled = True
            if not ONLY_READING.search(name):
                for each in filter(is_schema, arguments):
                    each.is_lent = True
            return library_call(name, arguments)
        _, names, body = function.node
        self.call_count += 1
        is_endless = len(self.active) > MOST_CALLS_INSIDE or sum(each is function.node for each in self.active) > 1
        is_late = self.call_count > CALLS_IN_FULL and len(self.active) > 2
        if (is_endless or is_late) and self.has_no_rule(function):
            return WITHOUT_RULES if "schema." in function.scope.declaration.text.partition("{\n")[0] else Opaque()
        if is_endless:
            return Opaque()
        values = [*function.receiver, *arguments]
        scope = function.scope.inner()
        for number, name in enumerate(names):
            is_rest = name.startswith("...")
            scope.names[name.lstrip(".")] = values[number:] if is_rest else [*values, *[Opaque()] * len(names)][number]
        before, self.results, self.unsure = (self.results, self.unsure), [], 0
        self.active.append(function.node)
        try:
            self.run(body, scope)
        except Leaving:
            pass
        self.active.pop()
        results = [each for each in self.results if each is not None and not (type(each) is Several and each[0] is None)]
        has_nil = len(results) < len(self.results)
        self.results, self.unsure = before
        is_one = results and all(each is results[0] or is_plain(each) and each == results[0] for each in results)
        return results[0] if is_one else None if has_nil and not results else Opaque()

    def assign(self, target: Node, value: Any, scope: Scope, is_new: bool) -> None:
        """Give a value to a name, a field or an entry."""
        if target[0] == "name":
            key = target[1]
            # A variable of the package keeps its value for the rest of the function.
            of_package = {} if self.unsure or key == "_" else scope.names.maps[-1]
            owner: Any = scope.names if is_new else next((each for each in scope.names.maps if key in each), of_package)
        elif target[0] in ("field", "index"):
            owner = self.value(target[1], scope)
            key = target[2] if target[0] == "field" else self.value(target[2], scope)
            if not isinstance(owner, Struct) or owner is WITHOUT_RULES:
                is_from_library = isinstance(owner, Opaque) and owner.name not in ("", "Elem", "Schema")
                self.has_asked_to_replace |= key == "RequiresReplace"
                self.has_lost_rule |= key in RULE_FIELDS and value is not False and not is_from_library
                return
        else:
            return
        key = key if is_plain(key) else Opaque()
        # An entry that may be added does no harm, because nobody can use an argument that is not there.
        is_in_doubt = self.unsure and not is_new and (target[0] == "field" or key in owner)
        is_in_doubt = is_in_doubt and not (key not in owner and value == {})  # an empty map in the place of nil
        is_longer = isinstance(value, list) and isinstance(owner.get(key), list)
        owner[key] = Opaque() if is_in_doubt and owner.get(key) is not value and not is_longer else value

    def maybe(self, body: list[Node], scope: Scope) -> None:
        """Run statements that may not be reached."""
        self.unsure += 1
        self.run(body, scope.inner())
        self.unsure -= 1

    def loop(self, targets: list[Node], whole: Any, body: list[Node], scope: Scope) -> None:
        """Run a loop for each element, or once if they are not known."""
        is_known = isinstance(whole, (Struct, list))
        pairs = list(whole.items() if isinstance(whole, Struct) else enumerate(whole)) if is_known else [(Opaque(), Opaque())]
        for pair in pairs:
            inner = scope.inner()
            for target, value in zip(targets, pair):
                self.assign(target, value, inner, True)
            try:
                self.run(body, inner) if is_known else self.maybe(body, inner)
            except Leaving as leaving:
                if leaving.args != ("continue",):
                    raise

    def run(self, body: list[Node], scope: Scope) -> None:
        """Run statements."""
        for kind, *parts in body:
            if kind == "do":
                self.value(parts[0], scope)
            elif kind == "assign":
                self.run_assignment(*parts, scope)
            elif kind in ("block", "group"):
                self.run(parts[0], scope.inner() if kind == "block" else scope)
            elif kind == "range":
                self.loop(parts[0], self.value(parts[1], scope), parts[2], scope)
            elif kind == "if" and isinstance(holds := self.value(parts[0], scope), bool):
                self.run(parts[1] if holds else parts[2], scope.inner())
            elif kind == "if":
                self.maybe(parts[1], scope)
                self.maybe(parts[2], scope)
            else:
                if kind == "return":
                    values = [self.value(each, scope) for each in parts[0]] or [None]
                    self.results.append(values[0] if len(values) == 1 else Several(values))
                if not self.unsure:
                    raise Leaving(kind)

    def run_assignment(self, sign: str, targets: list[Node], nodes: list[Node], scope: Scope) -> None:
        values = [self.value(each, scope) for each in nodes]
        if len(targets) > len(values):
            is_found = nodes[0][0] == "index" and isinstance(values[0], Struct)  # value, ok := table[key]
            values = list(values[0]) if isinstance(values[0], Several) else [values[0], is_found or Opaque()]
        for target, value in zip(targets, [*values, *[Opaque()] * len(targets)]):
            self.assign(target, value if sign in ("=", ":=") else Opaque(), scope, sign == ":=")


def as_text(value: Any) -> str:
    """Return a piece of a text. What is not known is most often the index in a path such as "a.0.b"."""
    return str(value) if isinstance(value, (str, int)) else "0"


def operation(sign: str, left: Any, right: Any) -> Any:
    """Return the result of a binary operator."""
    if sign in ("&&", "||"):
        deciding = sign == "||"
        return deciding if deciding in (left, right) else left if left is right is (not deciding) else Opaque()
    if sign in ("==", "!=") and not any(isinstance(each, Opaque) for each in (left, right)):
        is_empty = None in (left, right) and not (left or right)  # an empty value may stand for nil
        return Opaque() if is_empty and left is not right else (left == right) == (sign == "==")
    if sign == "+" and (isinstance(left, str) or isinstance(right, str)):
        return as_text(left) + as_text(right)
    if type(left) is type(right) is int:
        return {"+": left + right, "*": left * right, ">": left > right, "<": left < right}.get(sign, Opaque())
    return Opaque()


def library_call(name: str, arguments: tuple[Any, ...]) -> Any:
    """Return the result of a function that is built in, or of one from Go's library that schemas use."""
    first, *rest = arguments or [Opaque()]
    if name in ("string", "int", "int32", "int64", "float64", "bool", "make", "new") or name == "Getenv":
        return "" if name == "Getenv" else first
    if name == "append" and isinstance(first, list):
        return first + rest
    if name == "len" and isinstance(first, (list, Struct)):
        return len(first)
    if name == "Sprintf" and isinstance(first, str):
        pieces = iter([*map(as_text, rest), *"0" * first.count("%")])
        return re.sub(r"%(\[\d\])?[a-z]", lambda _: next(pieces), first)
    if name == "EqualFold" and all(isinstance(each, str) for each in arguments):
        return first.lower() == rest[0].lower()
    if name == "Clone" and isinstance(first, Struct):
        return Struct(first)
    if name == "Copy" and isinstance(first, Struct) and rest:
        first.update(rest[0] if isinstance(rest[0], Struct) else {Opaque(): Opaque()})
    if name == "delete" and isinstance(first, Struct) and is_plain(rest[0]):
        first.pop(rest[0], None)
    return first if name in ("OnceValue", "CustomizeDiffShim", "CustomizeDiffFunc") else Opaque(name, arguments)
