"""Hold a stack with modules while it is edited, and write it in native syntax.

A reference points at a block, and gets its text only when the files are written.
So it follows a new name or a new ``count``, and becomes a literal once its block is out of sight.
"""
from dataclasses import dataclass, field
from typing import NamedTuple
from collections.abc import Iterator


class Reference(NamedTuple):
    """A use of another block of the same module."""

    block: Block
    attribute: str  # It has its dot, and is empty for the whole object.
    form: str  # It is "one" instance, "all" by a loop, all by a "splat", or the "bare" address.
    fallback: str


class OwnKey(NamedTuple):
    """The key of the instance that is being computed, as a string."""

    attribute: str  # It is "key" or "value".


Expression = list[str | Reference | OwnKey]


class Repeat(NamedTuple):
    """How a block gets its instances."""

    argument: str  # It is "count", "for_each" or empty.
    value: Expression
    sure_keys: tuple[str, ...]  # These instances exist whatever the variables say. Each key has its brackets.


SINGLE = Repeat("", [], ("",))
HEADS = {"var": 'variable "{}"', "output": 'output "{}"', "module": 'module "{}"', "local": "locals",
         "data.local_file": 'data "local_file" "{}"'}


@dataclass(eq=False)
class Block:
    """A variable, local, resource, data source, module call or output."""

    prefix: str  # It is the address without the name.
    name: str
    kind: str = "string"  # It is the type of the value, and a key of ``drawn_values.LITERALS``.
    is_early: bool = False  # The value is known in every plan and is no secret, so it may decide on instances.
    repeat: Repeat = SINGLE
    arguments: dict[str, Expression] = field(default_factory=dict)
    lifecycle: dict[str, Expression] = field(default_factory=dict)
    depends_on: list[Reference] = field(default_factory=list)
    triggered_by: list[Reference] = field(default_factory=list)
    conditions: dict[str, Expression] = field(default_factory=dict)
    called: Module | None = None

    @property
    def address(self) -> str:
        """Return the address within the module."""
        return f"{self.prefix}.{self.name}"

    @property
    def is_resource(self) -> bool:
        """Return whether this is a managed resource."""
        return self.prefix not in HEADS


@dataclass(eq=False)
class Module:
    """A directory. Each of its blocks sees only those before it."""

    path: str  # It ends in a slash, and is empty for the root.
    blocks: list[Block] = field(default_factory=list)
    history: list[str] = field(default_factory=list)  # These moved and removed blocks stay valid for ever.
    passing: list[str] = field(default_factory=list)  # These blocks hold only until the next edits.

    def before(self, block: Block) -> list[Block]:
        """Return the blocks that this one sees."""
        return self.blocks[:self.blocks.index(block)]

    def having(self, prefix: str) -> list[Block]:
        """Return the blocks of one sort."""
        return [block for block in self.blocks if block.prefix == prefix]

    def tree(self) -> list[Module]:
        """Return this module and all below it, each of them once."""
        below = [*block.called.tree() for block in self.blocks if block.called]
        return list(dict.fromkeys([self, *below]))


def may_be_secret(block: Block, seen: set[Block]) -> bool:
    """Return whether a sensitive value may reach the block."""
    if block in seen:
        return False
    seen.add(block)
    parts = [*value for value in block.arguments.values()]
    if "sensitive" in block.arguments or block.prefix == "local_file":
        return True
    if any(isinstance(part, str) and "sensitive(" in part for part in parts):
        return True
    sources = [part.block for part in parts if isinstance(part, Reference)]
    sources += block.called.having("output") if block.called else []
    return any(may_be_secret(source, seen) for source in sources)


def reference_text(reference: Reference) -> str:
    """Return a reference as it fits the present name and instances of its block."""
    block, attribute, form, fallback = reference
    if form == "bare":
        return block.address
    if form == "one" and block.repeat.sure_keys:
        return block.address + block.repeat.sure_keys[-1] + attribute
    if form == "one":
        key = "[0]" if block.repeat.argument == "count" else '["a"]'
        return f"try({block.address}{key}{attribute}, {fallback})"
    if not block.repeat.argument:
        return f"[{block.address}{attribute}]"
    if form == "all":
        return f"[for one in {block.address} : one{attribute}]"
    instances = block.address if block.repeat.argument == "count" else f"values({block.address})"
    return f"({instances}[*]{attribute})"


def expression_text(expression: Expression, owner: Block, visible: list[Block]) -> str:
    """Return an expression as it is written in a block."""
    text = ""
    for part in expression:
        if isinstance(part, Reference):
            text += reference_text(part) if part.block in visible else part.fallback
        elif isinstance(part, OwnKey):
            text += {"count": "tostring(count.index)", "for_each": f"each.{part.attribute}", "": '"a"'}[owner.repeat.argument]
        else:
            text += part
    return text


def address_lines(argument: str, references: list[Reference], visible: list[Block]) -> list[str]:
    """Return the line of a list of addresses, or no line if none of them is in sight."""
    addresses = [reference_text(each) if each.block.repeat.sure_keys else each.block.address
                 for each in references if each.block in visible]
    return [f"{argument} = [{', '.join(addresses)}]"] if addresses else []


def braced(head: str, lines: list[str]) -> list[str]:
    """Return the lines of a block."""
    return [f"{head} {{", *(f"  {line}" for line in lines), "}"]


def block_text(block: Block, module: Module) -> str:
    """Return a block with one argument on each line, which the shrinking relies on."""
    visible = module.before(block)

    def assigned(arguments: dict[str, Expression]) -> Iterator[str]:
        return (f"{name} = {expression_text(value, block, visible)}" for name, value in arguments.items() if value)

    arguments = {block.repeat.argument: block.repeat.value, **block.arguments}
    if block.prefix == "output" and not module.path and may_be_secret(block, set()):
        arguments["sensitive"] = ["true"]
    lines = [*assigned(arguments), *address_lines("depends_on", block.depends_on, visible)]
    rules = [*assigned(block.lifecycle), *address_lines("replace_triggered_by", block.triggered_by, visible)]
    for name, condition in block.conditions.items():
        rules += braced(name, list(assigned({"condition": condition, "error_message": ['"It does not hold."']})))
    lines += braced("lifecycle", rules) if rules and block.is_resource else rules
    head = HEADS.get(block.prefix, f'resource "{block.prefix}" "{{}}"').format(block.name)
    return "\n".join(braced(head, lines))


def module_text(module: Module) -> str:
    """Return the file of a module, with an empty line between its blocks."""
    return "\n\n".join([*(block_text(block, module) for block in module.blocks), *module.history, *module.passing]) + "\n"
