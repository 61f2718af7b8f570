"""Find the resource types in one release of a provider, and what a change of each argument does.

The meaning of the flags is that of helper/schema/schema.go in terraform-plugin-sdk, and of the plan modifiers
in terraform-plugin-framework.
"""
import re
from collections import ChainMap, Counter
from collections.abc import Callable, Iterable, Iterator
from functools import cache, partial
from typing import Any, NamedTuple

from go_source import Declaration, Revision
from go_syntax import Node, parsed
from go_values import MADE_FUNCTION, WITHOUT_RULES, Closure, Machine, Opaque, Scope, Struct, is_plain
from spelling import Proof

NO_PROVIDER_CODE = re.compile(r"(\A|/)(vendor|tools?|scripts|examples|migration|acceptance|testdata|generate|sweep\w*)(/|\Z)")
# A function that makes a type of the framework, or a wrapper of the provider's own around a type and its name.
CONSTRUCTOR = re.compile(r"\Afunc \w+\(\) (\w*resource\.Resource\w*|\*(?!\w*schema\w*\.|pluginsdk\.)\w+\.Resource) \{")
REGISTERING = ("RegisterResource", "registerSDKResourceFactory")  # each gets a name and a type
# What a function for DiffSuppressFunc or StateFunc ignores, by its name. "" is what minigraph never counts as sure anyway.
IGNORED_BY_NAME = (("(?i)selflink|resourcename|relativepath|resourceid", "name"), ("(?i)cidr", "cidr"),
                   ("(?i)case|\\A(Normalize|StateFunc|DiffSuppressFunc)(Location)?\\Z|hashsum|ToLower|ToUpper", ""))
VALUE_KINDS = ("Bool", "Dynamic", "Float32", "Float64", "Int32", "Int64", "List", "Map", "Number", "Object", "Set", "String")
NESTING = ("Elem", "Schema", "NestedObject", "Attributes", "Blocks")
FLAGS = ("Optional", "Required", "Computed")
COMBINING = ("All", "Sequence", "If", "IfValue", "IfValueChange")  # these and the next are those of helper/customdiff
CUSTOM_DIFFS = (*COMBINING, "ForceNewIf", "ForceNewIfChange", "ComputedIf", "ValidateChange", "ValidateValue")
KNOWN_MODIFIER = re.compile("StateForUnknown|RequiresReplace")
# Whoever gets one of these parameters can ask for a replacement. PLAN stands for its value.
PLAN_PARAMETER = re.compile(r"(\w+) \*(?:\w+\.ResourceDiff|\w+\.ModifyPlanResponse|planmodifier\.\w+Response)\b")
PLAN = Opaque("(the plan)")
SETS_RULE = re.compile(r"\.ForceNew = (?!false)")
TIDYING = {"ToLower", "ToUpper", "EqualFold", "TrimSpace", "TrimSuffix", "Sum", "Sum256", "EncodeToString", "string", ""}


class Argument(NamedTuple):
    """What the source says of an argument or attribute."""

    rule: str = ""  # "always", "sometimes", or "" for an update in place
    is_block: bool = False
    is_counted: bool = False  # whether a block that comes or goes replaces the object
    is_settable: bool = True
    is_computed: bool = False
    is_steady: bool = True  # whether a computed value stays known in an update
    is_set: bool = False
    is_secret: bool = False
    default: Any = None  # "?" if it has one that the source does not tell
    ignores: str = ""  # the kind of difference that the provider may not count
    hashed: tuple[str, ...] | None = None  # what a set of blocks is known to read, if it has a hash of its own


class Rules(NamedTuple):
    """What the source says of a type."""

    arguments: dict[str, Argument]
    renewed: dict[str, list[str]]  # the arguments whose update may make each attribute unknown
    is_framework: bool
    is_whole: bool  # False if a rule may have escaped us
    is_read: bool = True


UNREAD = Rules({}, {}, False, False, False)  # those of a type that is only known to be there


def nodes_in(tree: Any) -> Iterator[Node]:
    """Yield all nodes of a tree."""
    pending = [tree]
    for node in pending:  # the list grows in the loop
        if isinstance(node, (tuple, list)):
            pending += node
        if isinstance(node, tuple) and node and isinstance(node[0], str):
            yield node


@cache
def registrations_in(text: str) -> list[tuple[Node, Node]]:
    """Return each pair of expressions in a declaration that may be the name of a type and its definition."""
    found = []
    for node in nodes_in(parsed(text)):
        if node[0] == "composite":
            fields = {key[1]: value for key, value in node[2] if key and key[0] == "name"}
            name, definition = fields.get("TypeName") or fields.get("Name"), fields.get("Factory") or fields.get("Schema")
            found += [(name, definition)] if name and definition else []
            found += [(key, value) for key, value in node[2] if key and node[1] and node[1][0] == "map type"]
        elif node[0] == "call" and node[1][-1] in REGISTERING and len(node[2]) == 2:
            found.append((node[2][0], node[2][1]))
        elif node[0] == "assign" and node[2][0][0] == "index":
            found.append((node[2][0][2], node[3][0]))
    return found


def is_of_sdk(definition: Struct) -> bool:
    """Return whether a definition is a resource of the SDK, which has its functions in fields."""
    return any(str(key).startswith("Create") for key in definition)


def without_update(rules: Rules) -> Rules:
    """Return the rules of a type without a function Update. The SDK demands that its plain arguments replace it."""
    def lacks_rule(path: str, each: Argument) -> bool:
        return "." not in path and each.is_settable and not (each.rule or each.is_counted or each.is_computed)
    missed = {path for path, each in rules.arguments.items() if lacks_rule(path, each)}
    return rules._replace(arguments={
        path: each._replace(rule=each.rule or "sometimes") if path.partition(".")[0] in missed else each
        for path, each in rules.arguments.items()})


def lends_plan(calls: list[Opaque]) -> bool:
    """Return whether code that is not here gets the plan, and so may ask for a replacement."""
    known = {*CUSTOM_DIFFS, "Printf", "Sprintf", "Errorf"}
    return any(each is PLAN for call in calls if call.name not in known for each in call.arguments)


def parts_of(wrapper: Any) -> list[Struct]:
    """Return a struct, and the structs in its fields down to two levels."""
    found = level = [wrapper] if isinstance(wrapper, Struct) else []
    for _ in range(2):
        level = [each for outer in level if outer.package for each in outer.values() if isinstance(each, Struct)]
        found = found + level
    return found


@cache
def later_steps_in(text: str) -> str:
    """Return the calls and the assignments of ForceNew by which a function may change the types that it has listed."""
    callees = [node[1][1] for node in nodes_in(parsed(text)) if node[0] == "do" and node[1][0] == "call"]
    names = [".".join(each[-1] for each in (callee[1], callee) if isinstance(each, tuple) and isinstance(each[-1], str))
             for callee in callees if callee[0] in ("name", "field")]
    names += re.findall(r"ResourcesMap(?::| =) +([\w.]+)\((?!\))", text)
    names += re.findall(r"([\w.]+)\([\w.]*ResourcesMap\b", text)
    return " ".join([*(f"{name}(" for name in names), *SETS_RULE.findall(text)])


Used = dict[tuple[str, str], Declaration | None]


class Reader:
    """Reads the types of one release. ``names`` keeps what each constructor names, from one release to the next."""

    def __init__(self, revision: Revision, provider: str,
                 names: dict[tuple[str, str], tuple[Used, str]] | None = None) -> None:
        self.names = {} if names is None else names
        self.is_changed_later = False  # whether the provider sets rules in its types after they are built
        self.initialized: set[tuple[str, str]] = set()  # the names in each function init that sets a rule
        self.revision = revision
        self.provider = provider
        self.machine = Machine(revision)
        self.is_whole = True
        self.has_rules: dict[int, tuple[Any, bool]] = {}  # for each part of a schema by its id, with the part

    def definitions(self) -> dict[str, list[partial[Any]]]:
        """Map each name to what may define it. A data source often has the name of a resource."""
        found: dict[str, list[partial[Any]]] = {}
        mentions = re.compile(rf'"{self.provider}_\w+"(: |\] =|,\n)|ResourcesMap|func ProviderResources\('
                              rf'|({"|".join(REGISTERING)})\(')
        for package in filter(lambda each: not NO_PROVIDER_CODE.search(each), self.revision.files):
            for each in self.revision.every(package):
                scope = Scope(ChainMap(), package, each)
                kind, _, method = each.name.partition(".")
                self.note_later_changes(scope)
                if method in ("Metadata", "ResourceType"):
                    make = partial(self.machine.zero, ("name", kind), scope)
                    found.setdefault(self.name_of(make()), []).append(make)
                elif has_match(CONSTRUCTOR, each.text):  # it goes first, as it may fill fields that the schema reads
                    make = partial(self.machine.value, ("name", each.name), scope)
                    found.setdefault(self.name_made_by(package, each.name), []).insert(0, make)
                elif not each.name.startswith("type ") and has_match(mentions, each.text):
                    for key, definition in registrations_in(each.text):
                        name = self.machine.value(key, scope)
                        if isinstance(name, str):
                            found.setdefault(name, []).append(partial(self.machine.value, definition, scope))
        return {name: makers for name, makers in found.items() if re.fullmatch(rf"{self.provider}_[a-z0-9_]+", name)}

    def note_later_changes(self, scope: Scope) -> None:
        """Note if a declaration sets rules in schemas that others have built."""
        name, text, _ = scope.declaration
        if name == "init" and re.search(r"ForceNew|RequiresReplace|schema\.Schema\b", text):
            self.initialized.update((scope.package, word) for word in re.findall(r"(\w+)(?:[.\[,]| =)", text))
        if "ResourcesMap" in text and text.startswith("func"):
            steps = scope._replace(declaration=scope.declaration._replace(text=later_steps_in(text)))
            self.is_changed_later |= bool(SETS_RULE.search(self.source_behind(steps, depth=2)))

    def source_behind(self, scope: Scope, depth: int = 5) -> str:
        """Return the text of a declaration, and of the functions of the repository that it calls."""
        found = {(scope.package, scope.declaration.name): scope.declaration}
        for _ in range(depth):
            for (package, own_name), declaration in list(found.items()):
                for owner, name in set(re.findall(r"(?:(\w+)\.)?(\w+)(?:\[[\w.]+\])?\(", declaration.text)):
                    if owner in declaration.imports:
                        key = self.revision.directory_of(declaration.imports[owner]), name
                    else:
                        key = package, f"{own_name.partition('.')[0]}.{name}" if owner else name
                    if key not in found and (called := self.machine.declaration(*key)):
                        found[key] = called
        return " ".join(each.text for each in found.values())

    def is_same(self, used: Used) -> bool:
        """Return whether some declarations of another release are the same in this one."""
        return all(self.revision.declaration(*key) == each for key, each in used.items())

    def name_made_by(self, package: str, constructor: str) -> str:
        """Return the name of the type that a function makes. A wrapper has it in a field."""
        key = package, constructor
        if key not in self.names or not self.is_same(self.names[key][0]):
            self.start_afresh()
            self.machine.used = {}
            parts = parts_of(self.machine.call(self.machine.declared(*key)))
            names = [*map(self.name_of, parts[:1]), *(each.get("Name") for each in parts)]
            own = (name for name in names if isinstance(name, str) and name.startswith(f"{self.provider}_"))
            self.names[key] = self.machine.used, next(own, "")
            self.machine.used = {}
        return self.names[key][1]

    def start_afresh(self) -> None:
        self.machine.globals.clear()  # the code of one type may change a schema that it shares
        self.machine.calls.clear()
        self.machine.call_count = 0
        self.machine.has_lost_rule = False
        self.has_rules.clear()
        self.is_whole = True

    def method(self, owner: Struct, name: str, *arguments: Any) -> Any:
        return self.machine.call(self.machine.member(owner, name), *arguments)

    def name_of(self, owner: Struct) -> str:
        """Return the name that a type gives itself. Some providers add their own to it later."""
        answer = Struct()
        self.method(owner, "Metadata", Opaque(), Struct(ProviderTypeName=self.provider), answer)
        name = answer.get("TypeName") or self.method(owner, "ResourceType")
        return f"{self.provider}_{name.removeprefix(self.provider + '_')}" if isinstance(name, str) else ""

    def resource(self, makers: list[partial[Any]]) -> Struct | None:
        """Return the first definition that is a resource."""
        for make in makers:
            self.start_afresh()
            found = make()
            found = self.machine.call(found, Opaque()) if isinstance(found, Closure) else found
            found = found[0] if isinstance(found, tuple) and isinstance(found[0], Struct) else found
            found = found.get("Resource", found) if isinstance(found, Struct) else None
            is_wrapper = isinstance(found, Struct) and found.kind == "Resource"
            for each in parts_of(found)[:None if is_wrapper else 1]:
                if is_of_sdk(each) or isinstance(self.machine.member(each, "Create"), Closure):
                    return each
        return None

    def rules(self, makers: list[partial[Any]]) -> Rules | None:
        """Return the rules of the first definition that is a resource."""
        found = self.resource(makers)
        if found is None:
            return None
        rules = self.rules_of(found)
        return rules._replace(is_whole=False) if self.machine.has_lost_rule or found.is_lent else rules

    def rules_of(self, found: Struct) -> Rules:
        """Return the rules of a resource, whichever library it is written with."""
        if is_of_sdk(found):
            rules = self.sdk_rules(self.schema_in(found), found.get("CustomizeDiff"))
            return rules if any(str(key).startswith("Update") for key in found) else without_update(rules)
        if not isinstance(self.machine.member(found, "Arguments"), Closure):
            return self.framework_rules(found)
        custom = self.method(found, "CustomizeDiff")  # Azure wraps the SDK in types of its own
        return self.sdk_rules(self.method(found, "Arguments"), custom.get("Func") if isinstance(custom, Struct) else None)

    def schema_in(self, resource: Struct) -> Any:
        return self.machine.call(resource["SchemaFunc"]) if "SchemaFunc" in resource else resource.get("Schema")

    def entries(self, schemas: Any, prefix: str) -> Iterator[tuple[str, Any]]:
        """Yield the path and the schema of each entry of a map."""
        self.is_whole &= isinstance(schemas, Struct) and all(isinstance(name, str) for name in schemas)
        self.is_whole &= not getattr(schemas, "is_lent", False)
        for name, schema in schemas.items() if isinstance(schemas, Struct) else ():
            is_deep = prefix.count(".") > 2  # down there only a rule is of interest
            if isinstance(name, str) and name != "timeouts":
                is_plain_part = schema is WITHOUT_RULES or is_deep and not self.may_have_rule(schema)
                is_result = isinstance(schema, Struct) and schema.get("Computed") and not schema.get("Optional")
                is_foreign = isinstance(schema, Struct) and (schema.is_lent or schema.package and schema.keys().isdisjoint(FLAGS))
                yield prefix + name, Opaque() if is_foreign else Struct(Optional=not is_result) if is_plain_part else schema

    def may_have_rule(self, schema: Any) -> bool:
        """Return False if nothing in a part of a schema replaces the object."""
        if not isinstance(schema, Struct):
            return isinstance(schema, Opaque)
        if id(schema) not in self.has_rules:
            self.has_rules[id(schema)] = schema, False
            inner = [value for name, value in schema.items() if not str(name)[0].isupper() or name in NESTING]
            modifiers = schema.get("PlanModifiers") or []
            codes = map(self.code_of, modifiers if isinstance(modifiers, list) else [modifiers])
            self.has_rules[id(schema)] = schema, bool(schema.get("ForceNew")) or any(
                "RequiresReplace" in code for code in codes) or any(map(self.may_have_rule, inner))
        return self.has_rules[id(schema)][1]

    def ignored_by(self, function: Any) -> str:
        """Return the kind of difference that a function may hide, or "" if it only tidies up case and spaces."""
        if function is None:
            return ""
        name = function.name if isinstance(function, Opaque) else ""
        if isinstance(function, Closure) and function.node is parsed(function.scope.declaration.text):
            name = function.scope.declaration.name
        for pattern, kind in IGNORED_BY_NAME:
            if re.search(pattern, name):
                return kind
        if not isinstance(function, Closure):
            return "any"
        called = {each.name for each in self.calls_of(function)}
        texts = {node[1] for node in nodes_in(function.node) if node[0] == "value"} - {".", " ", 1}
        if called - {""} and called <= TIDYING and not texts:
            return ""
        if texts and texts <= {"", "0", "1"} and called <= TIDYING | {"Id"}:
            return "presence"
        return "spelling" if Proof(self.machine, function).holds() else "any"

    def hashed_by(self, function: Any) -> tuple[str, ...] | None:
        """Return the keys that the hash of a set surely reads, or None if it is the usual one, which reads all."""
        if function is None:
            return None
        if isinstance(function, Opaque):
            if function.name == "HashResource":
                return None
            return tuple(each for each in function.arguments if isinstance(each, str))  # a library makes it from the keys
        if not isinstance(function, Closure):
            return ()
        nodes = list(nodes_in(function.node))
        if any(node[0] == "name" and node[1] == "delete" for node in nodes):  # it names keys to leave them out
            return ()
        keys = [self.machine.value(node[2], function.scope) for node in nodes if node[0] == "index"]
        given = (function.scope.names.get(node[1]) for node in nodes if node[0] == "name")  # as to a maker of hashes
        keys += [*each for each in given if isinstance(each, list)]
        return tuple(key for key in keys if isinstance(key, str))

    def calls_of(self, function: Closure) -> list[Opaque]:
        """Return the calls that leave the repository when a function runs, also in the functions that it passes on."""
        calls = self.machine.calls = []
        self.run_on_plan(function)
        runs: Counter[int] = Counter()  # one function may be made for several arguments, or pass itself on
        for call in calls:  # the list grows in the loop
            for each in call.arguments:
                if isinstance(each, Closure) and runs[id(each.node)] < 12:
                    runs[id(each.node)] += 1
                    self.run_on_plan(each)
        self.machine.calls = []
        return calls

    def run_on_plan(self, function: Closure) -> None:
        """Call a function with unknown arguments, of which only the plan is told apart."""
        plans = PLAN_PARAMETER.findall(function.scope.declaration.text)
        names = function.node[1][len(function.receiver):]
        self.machine.call(function, *(PLAN if name in plans else Opaque() for name in names))

    def sdk_arguments(self, schemas: Any, prefix: str = "") -> dict[str, Argument]:
        """Return the arguments of a schema of the SDK, at every depth."""
        found = {}
        for path, schema in self.entries(schemas, prefix):
            if not isinstance(schema, Struct):
                found[path] = Argument("sometimes")
                continue
            forces = schema.get("ForceNew", False)
            rule = "always" if forces is True else "" if forces is False else "sometimes"
            element = schema.get("Elem", Struct())
            is_block = isinstance(element, Struct) and ("Schema" in element or "SchemaFunc" in element)
            is_settable = bool(schema.get("Optional") or schema.get("Required"))
            inner = self.sdk_arguments(self.schema_in(element), f"{path}.") if is_block and is_settable else {}
            is_set = getattr(schema.get("Type"), "name", "") == "TypeSet"
            hiders = [each.get(name) for each in (schema, element) if isinstance(each, Struct)
                      for name in ("DiffSuppressFunc", "StateFunc")]
            kinds = {self.ignored_by(each) for each in hiders} - {""}
            default = "?" if "DefaultFunc" in schema else schema.get("Default")
            # Any edit of a set's element removes it and adds another, with all its forcing arguments.
            # What leaves the rule of a block in doubt may also go through the arguments in it.
            if is_set and any(each.rule for each in inner.values()) or rule == "sometimes":
                inner = {name: each._replace(rule=each.rule or "sometimes") for name, each in inner.items()}
            # Some providers write the bare type of a map's elements, as in "Elem: schema.TypeString".
            may_be_block = isinstance(element, Opaque) and not element.name.startswith("Type")
            found[path] = Argument(
                "sometimes" if may_be_block and is_settable and not rule else "" if is_block else rule,
                is_block, is_block and bool(rule), is_settable, bool(schema.get("Computed")), True, is_set,
                bool(schema.get("Sensitive")), (default or None) if is_plain(default) else "?",
                "any" if len(kinds) > 1 else "".join(kinds),
                self.hashed_by(schema.get("Set")) if is_set and is_block else None)
            found.update(inner)
        return found

    def sdk_rules(self, schemas: Any, custom: Any) -> Rules:
        """Return the rules of a type of the SDK, with those of its CustomizeDiff."""
        arguments = self.sdk_arguments(schemas)
        renewed: dict[str, list[str]] = {}
        pending = [custom]
        for part in pending:  # the list grows in the loop
            inner = part.arguments if isinstance(part, Opaque) else ()
            self.is_whole &= not isinstance(part, Opaque) or part.name in CUSTOM_DIFFS
            if isinstance(part, Opaque) and not (inner and isinstance(inner[0], str)):  # All or Sequence
                pending += inner
            elif part is not None:
                calls = [part] if isinstance(part, Opaque) else []
                calls += [*self.calls_of(each) for each in (*inner, part) if isinstance(each, Closure)]
                self.add_custom_rules(calls, arguments, renewed)
                self.is_whole &= not lends_plan(calls)
                if isinstance(part, Opaque) and part.name in COMBINING:  # as in IfValue("a", condition, ForceNewIf(...))
                    pending += [each for each in inner[-1:] if isinstance(each, Opaque)]
                wrapped = [call.arguments[0] for call in calls if call.name == MADE_FUNCTION]
                pending += [each for each in wrapped if re.match("All|Sequence|ForceNew|ComputedIf|If", each.name)
                            and not any(each is seen for seen in pending)]
        return Rules(arguments, renewed, False, self.is_whole)

    def add_custom_rules(self, calls: list[Opaque], arguments: dict[str, Argument], renewed: dict[str, list[str]]) -> None:
        """Add what one function of a custom diff does."""
        def paths_given_to(pattern: str, most: int | None = 1) -> list[str]:
            return [re.sub(r"\.(\d+|#|%)(?=\.|\Z)", "", each) if isinstance(each, str) else ""
                    for call in calls if re.fullmatch(pattern, call.name) for argument in call.arguments[:most]
                    for each in (argument if isinstance(argument, list) else [argument])]
        seen = sorted(path for path in set(paths_given_to(".*", None)) if path in arguments and arguments[path].is_settable)
        forced = paths_given_to("ForceNew(If|IfChange)?")
        if any(path not in arguments for path in forced):  # it may go through the changed keys below some path
            forced += [path.rstrip(".") for path in paths_given_to("GetChangedKeysPrefix")]
        written = paths_given_to("SetNew|SetNewComputed|ComputedIf")
        # 1. ForceNew fails for an argument without a change. So only that one replaces, unless the function has
        #    changed it, or we cannot tell which it is. Then each argument that it looks at may be the cause.
        changes_forcing = any(path in forced or path in arguments and arguments[path].rule for path in written
                              if path not in ("project", "region", "zone"))  # those come from the provider's settings
        is_indirect = changes_forcing or any(path not in arguments for path in forced)
        self.is_whole &= not is_indirect or bool(seen) or not forced
        for path in {*forced, *(seen if is_indirect else ())} & arguments.keys():
            for name, each in arguments.items():
                if f"{name}.".startswith(f"{path}.") and (path in forced or name == path):
                    arguments[name] = each._replace(rule=each.rule or "sometimes")
        # 2. An argument whose change it clears does not always replace.
        for path in set(paths_given_to("Clear")) & arguments.keys():
            arguments[path] = arguments[path]._replace(ignores="any")
        # 3. What it makes unknown depends on the arguments that it looks at, or on all if it lists the changed ones.
        looks_at_all = any(re.search("ChangedKeys|HasChangesExcept|UpdatedKeys", call.name) for call in calls)
        for name in filter(None, paths_given_to("SetNewComputed|ComputedIf")):
            causes = {path.partition(".")[0] for path in seen} - {name}
            renewed[name] = sorted({*renewed.get(name, ()), *(["*"] if looks_at_all or not causes else causes)})

    def code_of(self, value: Any) -> str:
        """Return the names and the source behind a plan modifier. One that we cannot read may replace the object."""
        if isinstance(value, Struct):
            members = (self.machine.member(value, f"PlanModify{kind}") for kind in VALUE_KINDS)
            methods = [each for each in members if isinstance(each, Closure)]
            doubts = ["RequiresReplace"] if not methods or any(map(self.may_replace, methods)) else []
            return " ".join(["custom", value.kind, *(each.scope.declaration.text for each in methods), *doubts])
        return value.name if isinstance(value, Opaque) and KNOWN_MODIFIER.search(value.name) else "custom RequiresReplace"

    def may_replace(self, method: Closure) -> bool:
        """Return whether the method of a plan modifier may ask for a replacement, or let other code do so."""
        given = [each.scope for each in method.receiver[0].values() if isinstance(each, Closure)]
        sources = map(self.source_behind, [method.scope, *given])
        self.machine.has_asked_to_replace = False
        is_lent = lends_plan(self.calls_of(method))
        return is_lent or self.machine.has_asked_to_replace or any("RequiresReplace" in each for each in sources)

    def framework_arguments(self, owner: Any, prefix: str = "", outer: str = "") -> dict[str, Argument]:
        """Return the attributes and blocks of a schema of the framework. ``outer`` is the rule of what holds them."""
        found = {}
        for field in ("Attributes", "Blocks"):
            for path, schema in self.entries(owner.get(field, Struct()) if isinstance(owner, Struct) else None, prefix):
                if not isinstance(schema, Struct):
                    found[path] = Argument(outer or "sometimes")
                    continue
                nested = schema.get("NestedObject", schema)
                lists = [each.get("PlanModifiers") or [] for each in (schema, nested) if isinstance(each, Struct)]
                codes = [self.code_of(each) for listed in lists for each in (listed if isinstance(listed, list) else [listed])]
                rule = "sometimes" if any("RequiresReplace" in code for code in codes) else outer
                if outer == "always" or {"RequiresReplace", "RequiresReplaceIfConfigured"}.intersection(codes):
                    rule = "always"
                is_settable = field == "Blocks" or bool(schema.get("Optional") or schema.get("Required"))
                default = schema.get("Default")
                if default is not None:
                    is_static = isinstance(default, Opaque) and default.name.startswith("Static") and default.arguments
                    default = default.arguments[0] if is_static and is_plain(default.arguments[0]) else "?"
                is_steady = not schema.get("Computed") or default is not None or any(
                    re.search("StateForUnknown|StateValue", code) for code in codes)
                is_custom = rule and any(code.startswith("custom") and "PlanValue =" in code and "IsUnknown" not in code
                                         for code in codes)
                ignores = "any" if is_custom else "presence" if "RequiresReplaceIfConfigured" in codes else ""
                inner = {}
                if is_settable and not schema.kind.startswith("Map") and (nested is not schema or "Nested" in schema.kind):
                    inner = self.framework_arguments(nested, f"{path}.", rule)
                elif "NestedObject" in schema and self.may_have_rule(nested):
                    rule = rule or "sometimes"  # its paths have keys in them
                # A result that replaces the object may change with any argument, if it is unknown or worked out.
                is_unknown = not is_steady and any(code.startswith("RequiresReplace") for code in codes)
                is_derived = rule and any("PlanValue =" in code and re.search(r"\.(Config|Plan)\.", code) for code in codes)
                self.is_whole &= is_settable or bool(prefix) or not (is_unknown or is_derived)
                found[path] = Argument(rule if is_settable else "", bool(inner), False, is_settable,
                                       bool(schema.get("Computed")) and default is None, is_steady,
                                       schema.kind.startswith("Set"), bool(schema.get("Sensitive")), default, ignores)
                found.update(inner)
        return found

    def framework_rules(self, resource: Struct) -> Rules:
        """Return the rules of a type of the plugin framework, with those of its ModifyPlan."""
        answer = Struct(Schema=Struct())
        self.method(resource, "Schema", Opaque(), Opaque(), answer)
        arguments = self.framework_arguments(answer["Schema"])
        self.is_whole &= bool(arguments)
        modify = self.machine.member(resource, "ModifyPlan")
        # An unknown value differs from the old one, so any update may replace the object.
        source = self.source_behind(modify.scope) if isinstance(modify, Closure) else ""
        self.is_whole &= "Plan.Set" in source or not any(
            each.rule == "always" and not (each.is_steady or each.ignores or "." in path) for path, each in arguments.items())
        if isinstance(modify, Closure):
            self.machine.has_asked_to_replace = False
            calls = self.calls_of(modify)
            self.is_whole &= not lends_plan(calls)
            if self.machine.has_asked_to_replace or re.search(r"\.RequiresReplace\b[^(]", source):
                named = {each if isinstance(each, str) else "" for call in calls if call.name == "Root"
                         for each in call.arguments}
                self.is_whole &= "" not in named and any(arguments[name].is_settable for name in named & arguments.keys())
                arguments = {path: each._replace(rule=each.rule or "sometimes") if path.partition(".")[0] in named else each
                             for path, each in arguments.items()}
        return Rules(arguments, {}, True, self.is_whole)


@cache
def has_match(pattern: re.Pattern[str], text: str) -> bool:
    """Return whether a pattern is found. Most declarations are the same in many releases."""
    return bool(pattern.search(text))


def rules_by_release(revisions: Iterable[Revision], provider: str,
                     is_wanted: Callable[[str], bool]) -> Iterator[dict[str, Rules]]:
    """Yield the rules of the types in each release, or UNREAD for those that are not wanted.

    A type is read again only if its source differs.
    """
    known: dict[str, tuple[Any, dict[Any, Any], Rules | None]] = {}
    names: dict[tuple[str, str], tuple[Used, str]] = {}
    for revision in revisions:
        reader = Reader(revision, provider, names)
        found = {}
        for name, makers in sorted(reader.definitions().items()):
            written = [make.args[0] for make in makers]
            before, used, rules = known.get(name, (None, {}, None))
            if is_wanted(name) and (before != written or not reader.is_same(used)):
                reader.machine.used = used = {}
                rules = reader.rules(makers)
                known[name] = written, used, rules
            elif not is_wanted(name) and not rules and before != written:
                reader.machine.used = {}
                rules = None if reader.resource(makers) is None else UNREAD
                known[name] = written, {}, rules
            if rules:
                is_initialized = any(used[key] for key in reader.initialized.intersection(used))
                is_changed = is_initialized or reader.is_changed_later and not rules.is_framework
                found[name] = rules._replace(is_whole=False) if is_changed else rules
        yield found
