"""Edit a drawn stack as people do, and take it through a sequence of commands."""
import random
from collections.abc import Sequence

from drawn_blocks import SINGLE, Block, Module, Repeat
from drawn_files import written_and_read
from drawn_stacks import ModularStack
from scenarios import Move

WRITTEN_FILES = "written_files"  # a feature that lies beside the stack, in a file of its own
# Each of these must stop the plan, and leave the state alone.
MISTAKES = (
    'variable "missing" {\n}',
    'variable "low" {\n  default = 1\n  validation {\n    condition = var.low > 1\n    error_message = "It is low."\n  }\n}',
    'resource "terraform_data" "late" {\n  count = length(uuid())\n}',
    'resource "terraform_data" "secret" {\n  for_each = sensitive(toset(["a"]))\n}',
    'resource "terraform_data" "list" {\n  for_each = ["a"]\n}',
    'resource "terraform_data" "beyond" {\n  count = 2\n  input = ["a"][count.index]\n}',
    'output "open" {\n  value = [sensitive("a")]\n}')


def moved(source: str, target: str) -> str:
    """Return a moved block."""
    return f"moved {{\n  from = {source}\n  to = {target}\n}}"


def rewrite(stack: ModularStack, module: Module, block: Block) -> None:
    """Give a block other arguments."""
    stack.fill(module, block)


def force_replacement(stack: ModularStack, module: Module, block: Block) -> None:
    """Change what replaces the objects of a block."""
    if block.prefix == "terraform_data":
        block.arguments["triggers_replace"] = [f'"{stack.name("t")}"']
    else:
        stack.fill(module, block)


def change_rules(stack: ModularStack, module: Module, block: Block) -> None:
    """Give a block another depends_on and lifecycle."""
    stack.set_rules(module, block)


def change_instances(stack: ModularStack, module: Module, block: Block) -> None:
    """Give a block other instances, without a moved block."""
    block.repeat = stack.values(module, block).repeat()


def add(stack: ModularStack, module: Module, block: Block) -> None:
    """Put a new block behind this one."""
    stack.add_block(module, module.blocks.index(block) + 1)


def delete(stack: ModularStack, module: Module, block: Block) -> None:
    """Take a block away."""
    module.blocks.remove(block)


def turn_round(stack: ModularStack, module: Module, block: Block) -> None:
    """Put a block last, so that it may need those that needed it."""
    module.blocks.remove(block)
    module.blocks.insert(-len(module.having("output")), block)
    stack.fill(module, block)


def remove(stack: ModularStack, module: Module, block: Block) -> None:
    """Put a removed block in place of a block. No file is forgotten, because it would count as lost."""
    module.blocks.remove(block)
    if block.prefix == "data.local_file":
        return
    may_hold_files = block.prefix in ("module", "local_file") and "local_file" in stack.types
    destroy = "true" if may_hold_files or stack.dice.random() < 0.3 else "false"
    module.history.append(f"removed {{\n  from = {block.address}\n  lifecycle {{\n    destroy = {destroy}\n  }}\n}}")


def rename(stack: ModularStack, module: Module, block: Block) -> None:
    """Rename a block, sometimes by a chain of two moves."""
    for _ in range(stack.dice.choice((1, 1, 2))):
        old = block.address
        block.name = stack.name(block.name[0])
        if block.prefix != "data.local_file":
            module.history.append(moved(old, block.address))


def imply_move(stack: ModularStack, module: Module, block: Block) -> None:
    """Add or drop a count, which moves the first object of a resource by itself."""
    block.repeat = SINGLE if block.repeat.argument else Repeat("count", ["2"], ("[0]", "[1]"))


def move_instances(stack: ModularStack, module: Module, block: Block) -> None:
    """Give a block another kind of keys, and move some instances to them."""
    old = block.repeat
    while block.repeat.argument == old.argument or not block.repeat.sure_keys:
        change_instances(stack, module, block)
    if block.prefix != "data.local_file":
        for source, target in zip(likely_keys(old), reversed(block.repeat.sure_keys)):
            module.passing.append(moved(block.address + source, block.address + target))


def move_across(stack: ModularStack, module: Module, block: Block) -> None:
    """Move a resource into a module beside it, or a resource of a called module out of it."""
    calls = [block] if block.called else module.having("module")
    if not calls or block.prefix == "data.local_file":
        return rename(stack, module, block)
    call = stack.dice.choice(calls)
    assert call.called
    inside = f"{call.address}{stack.dice.choice(likely_keys(call.repeat))}."
    sides = [(module, ""), (call.called, inside)]
    (source, old_prefix), (target, new_prefix) = reversed(sides) if block.called else sides
    resources = [each for each in source.blocks if each.is_resource] if block.called else [block]
    for resource in resources[:1]:
        old = old_prefix + resource.address
        resource.name = stack.name("r")
        source.blocks.remove(resource)
        target.blocks.insert(-len(target.having("output")), resource)
        module.passing.append(moved(old, new_prefix + resource.address))


def likely_keys(repeat: Repeat) -> tuple[str, ...]:
    """Return keys that a block has, or that it often has."""
    return repeat.sure_keys or (("[0]", "[1]") if repeat.argument == "count" else ('["a"]', '["b"]'))


CHANGES = (rewrite, rewrite, force_replacement, force_replacement, force_replacement, change_rules, change_instances,
           add, add, delete, turn_round, remove)
MOVES = (rename, rename, imply_move, move_instances, move_instances, move_across)


def addressable(module: Module) -> list[Block]:
    """Return the resources, data sources and calls of a module."""
    return [block for block in module.blocks if block.prefix not in ("var", "local", "output")]


def edit(stack: ModularStack, moves: int) -> None:
    """Make the edits between two commands: some changes, and then so many moves."""
    dice = stack.dice
    for module in stack.root.tree():
        module.passing.clear()
        if dice.random() < 0.4:
            module.history.clear()
        if dice.random() < 0.3:
            stack.fill(module, dice.choice(module.having("output") + module.having("local")))
    for variable in dice.sample(stack.root.having("var"), dice.randint(0, 2)):
        stack.give(variable)
    if dice.random() < 0.3:
        stack.read_text = stack.name("text") + "\n"
    settled: list[Block] = []  # A second move of one block could contradict the first.
    for change in dice.choices(CHANGES, k=dice.randint(1, 4)) + dice.choices(MOVES, k=moves):
        places = [(module, block) for module in stack.root.tree() for block in addressable(module) if block not in settled]
        if not places:
            stack.add_block(stack.root, len(stack.root.having("var")))
            continue
        module, block = dice.choice(places)
        change(stack, module, block)
        if change in MOVES:
            settled.append(block)


def addresses(module: Module, instances_only: bool) -> list[str]:
    """Return addresses for options: those of resource instances, or also those of blocks and modules."""
    found = []
    for block in addressable(module):
        instances = [block.address + key for key in likely_keys(block.repeat)]
        if block.called:
            found += [f"{each}.{inner}" for each in instances for inner in addresses(block.called, instances_only)]
        if not instances_only:
            found += [block.address, *instances]
        elif block.is_resource:
            found += instances
    return found


def move_of(stack: ModularStack, command: str, option: str = "") -> Move:
    """Return a command on the stack as it is now. An option that ends in "=" gets one or two addresses."""
    options = [option] if option else []
    if option.endswith("="):
        known = addresses(stack.root, option == "-replace=")
        options = [option + each for each in stack.dice.sample(known, min(len(known), stack.dice.randint(1, 2)))]
    return Move({}, command, (*options, *stack.options()), stack.files(), stack.environment(), stack.dice.random() < 0.5)


def modular_moves(dice: random.Random, without: Sequence[str] = ()) -> list[Move]:
    """Return a stack with modules taken through three rounds of edits, up to its destruction."""
    stack = ModularStack(dice, without=without)
    found = [move_of(stack, "apply")]
    for _ in range(3):
        if dice.random() < 0.07:
            found.append(move_of(stack, "destroy", dice.choice(("-target=", "-exclude="))))
        if dice.random() < 0.05:
            stack.root.passing.append(dice.choice(MISTAKES))
            found.append(move_of(stack, "apply"))
        option = dice.choices(("", "-replace=", "-target=", "-exclude=", "-refresh=false"), (60, 14, 12, 10, 4))[0]
        # The real tools refuse a plan that leaves out a move, so few partial plans get one.
        edit(stack, dice.choice((0, 0, 0, 0, 1) if option in ("-target=", "-exclude=") else (0, 1, 1, 2)))
        found.append(move_of(stack, "apply", option))
    if dice.random() < 0.25:
        edit(stack, dice.randint(0, 1))
    found.append(move_of(stack, "destroy"))
    if WRITTEN_FILES in without or dice.random() >= 0.4:
        return found
    return [move._replace(files={**move.files, "written.tf": text})
            for move, text in zip(found, written_and_read(dice, len(found)))]
