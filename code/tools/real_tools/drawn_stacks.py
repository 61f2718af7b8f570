"""Draw a stack with variables, instances and modules. ``drawn_edits.py`` changes it."""
import random
from collections.abc import Sequence

from drawn_blocks import Block, Expression, Module, Reference, module_text
from drawn_values import LITERALS, SECRET, TYPES, Values

# Each stack has only some features, so that a fault in one of them does not cover all others.
FEATURES = {"modules": 0.75, "secrets": 0.35, "data": 0.3, "create_before_destroy": 0.5, "triggers": 0.4, "conditions": 0.3}
AUTOMATIC_FILES = ("terraform.tfvars", "a.auto.tfvars", "b.auto.tfvars")
NAMED_FILE = "named.tfvars"
SOURCES = (*AUTOMATIC_FILES, NAMED_FILE, "TF_VAR_", "-var")
KINDS = (*TYPES, "string", "string", "any", "any")


class ModularStack:
    """A root module, the modules below it, and the values of its variables."""

    def __init__(self, dice: random.Random, types: Sequence[str] = ("terraform_data",),
                 sources: Sequence[str] = SOURCES, without: Sequence[str] = ()) -> None:
        self.dice = dice
        self.types = types
        self.features = {name for name, share in FEATURES.items() if dice.random() < share} - set(without)
        self.named = 0  # how many names it has given
        self.given: dict[str, dict[str, str]] = {source: {} for source in sources}
        self.read_text = "first\n"
        self.root = self.new_module("")
        for variable in self.root.having("var"):
            self.give(variable)

    def draws(self, feature: str, share: float) -> bool:
        """Return whether a feature is to be used this time."""
        return feature in self.features and self.dice.random() < share

    def name(self, letter: str) -> str:
        """Return a name that nothing has had."""
        self.named += 1
        return f"{letter}{self.named}"

    def values(self, module: Module, block: Block) -> Values:
        """Return the drawer of the expressions of a block."""
        values = Values(self.dice, module.before(block), "secrets" in self.features, keys=block.prefix != "output")
        return values.early() if block.is_early else values

    def new_module(self, path: str) -> Module:
        """Return a module with variables, some blocks and outputs."""
        module = Module(path, [self.new_variable() for _ in range(2 if path else 4)])
        for _ in range(self.dice.randint(1, 3) if path else self.dice.randint(3, 6)):
            self.add_block(module, len(module.blocks))
        for _ in range(2):
            output = Block("output", self.name("o"), self.dice.choice(KINDS))
            module.blocks.append(output)
            self.fill(module, output)
        return module

    def new_variable(self) -> Block:
        """Return a variable with a type, and perhaps with a default and rules."""
        kind = self.dice.choice(KINDS)
        block = Block("var", self.name("v"), kind, arguments={"type": [TYPES[kind]]})
        block.is_early = kind != "any" and self.dice.random() < 0.6
        if self.dice.random() < 0.6:
            block.arguments["default"] = [self.dice.choice(LITERALS[kind])]
            if kind != "any" and self.dice.random() < 0.3:
                block.arguments["nullable"] = ["false"]
        if not block.is_early and self.draws("secrets", 0.4):
            block.arguments["sensitive"] = ["true"]
        if self.draws("conditions", 0.3):
            block.conditions["validation"] = [f'jsonencode({block.address}) != "never"']
        return block

    def give(self, variable: Block) -> None:
        """Give a variable of the root its value anew, often from several sources that compete."""
        for values in self.given.values():
            values.pop(variable.name, None)
        least = 0 if "default" in variable.arguments else 1
        for source in self.dice.sample(list(self.given), self.dice.randint(least, 3)):
            text = self.dice.choice(LITERALS[variable.kind])
            if variable.kind == "string" and "sensitive" in variable.arguments:
                text = f'"{SECRET}-{self.dice.randint(1, 3)}"'
            is_bare = variable.kind == "string" and not source.endswith(".tfvars")
            self.given[source][variable.name] = text.strip('"') if is_bare else text

    def add_block(self, module: Module, place: int) -> None:
        """Put a new call, data source, local or resource into a module."""
        if self.draws("modules", (0.35, 0.2, 0)[module.path.count("/")]):
            block = self.new_call(module)
        elif self.draws("data", 0.3):
            block = Block("data.local_file", self.name("d"))
        elif self.dice.random() < 0.12:
            block = Block("local", self.name("l"), self.dice.choice(KINDS), is_early=self.dice.random() < 0.4)
        else:
            block = Block(self.dice.choice(self.types), self.name("r"), self.dice.choice(KINDS))
        module.blocks.insert(place, block)
        self.fill(module, block)
        if block.prefix != "local":
            block.repeat = self.values(module, block).repeat()
            self.set_rules(module, block)

    def new_call(self, module: Module) -> Block:
        """Return a call of a new module, or a second call of a module."""
        name = self.name("m")
        calls = module.having("module")
        if calls and self.dice.random() < 0.3:
            return Block("module", name, called=self.dice.choice(calls).called)
        return Block("module", name, called=self.new_module(f"{module.path}{name}/"))

    def fill(self, module: Module, block: Block) -> None:
        """Draw the arguments of a block anew."""
        values = self.values(module, block)
        if block.called:
            block.arguments = {"source": [f'"./{block.called.path.split("/")[-2]}"']}
            block.arguments.update({each.name: self.passed(values, each) for each in block.called.having("var")})
        else:
            block.arguments = {name: values.filled(form, 2) for name, form in self.forms(block).items()}
        if block.prefix == "local_file":
            block.lifecycle["ignore_changes"] = ["[filename]"]

    def passed(self, values: Values, variable: Block) -> Expression:
        """Return what a call passes for a variable, which may be nothing if it has a default."""
        if "default" in variable.arguments and self.dice.random() < 0.25:
            return ["null"] if "nullable" in variable.arguments else []
        return (values.early() if variable.is_early else values).value(variable.kind)

    def forms(self, block: Block) -> dict[str, str]:
        """Return the forms of the arguments of a block."""
        own = block.kind.upper()
        digest = "md5(jsonencode([ANY]))"
        return {
            "local": {block.name: own},
            "output": {"value": own, **({"sensitive": "true"} if self.draws("secrets", 0.15) else {})},
            "terraform_data": {"input": own, **({"triggers_replace": "ANY"} if self.dice.random() < 0.5 else {})},
            "data.local_file": {"filename": self.dice.choice(('"${path.root}/read.txt"', '"read${substr(STRING, 0, 0)}.txt"'))},
            # No two objects ever share a file, however they are moved or replaced.
            "local_file": {"filename": '"out/${uuid()}.txt"', "content": digest},
            "time_sleep": {"create_duration": '"20ms"', "destroy_duration": '"10ms"', "triggers": f"{{ text = {digest} }}"},
            "random_pet": {"length": "5", "keepers": f"{{ text = {digest} }}"},
        }[block.prefix]

    def set_rules(self, module: Module, block: Block) -> None:
        """Draw the depends_on of a block anew, and the lifecycle of a resource."""
        others = [other for other in module.before(block) if other.prefix not in ("var", "local", "output")]
        block.depends_on = self.one_of(others, "") if self.dice.random() < (0.25 if block.is_resource else 0.4) else []
        if not block.is_resource:
            return
        block.lifecycle["create_before_destroy"] = ["true"] if self.draws("create_before_destroy", 0.3) else []
        triggers = [other for other in others if other.prefix == "terraform_data" and other.repeat.sure_keys]
        attribute = self.dice.choice(("", ".id", ".output"))
        block.triggered_by = self.one_of(triggers, attribute) if self.draws("triggers", 0.4) else []
        block.conditions = {}
        if self.draws("conditions", 0.3):
            block.conditions["precondition"] = self.values(module, block).filled("STRING != path.cwd", 1)
        if self.draws("conditions", 0.3):
            block.conditions["postcondition"] = ['self.id != ""']

    def one_of(self, blocks: list[Block], attribute: str) -> list[Reference]:
        """Return a reference to one of the blocks or to one of its instances, if there is any block."""
        return [Reference(self.dice.choice(blocks), attribute, self.dice.choice(("bare", "one")), "")] if blocks else []

    def files(self) -> dict[str, str]:
        """Return all files by their paths."""
        files = {f"{module.path}main.tf": module_text(module) for module in self.root.tree()}
        for source, values in self.given.items():
            if source.endswith(".tfvars") and values:
                files[source] = "".join(f"{name} = {text}\n" for name, text in values.items())
        return {**files, "read.txt": self.read_text}

    def options(self) -> list[str]:
        """Return the options that set variables. Their order is random, and the last one wins."""
        options = [f"-var={name}={text}" for name, text in self.given["-var"].items()]
        options += [f"-var-file={NAMED_FILE}"] if self.given[NAMED_FILE] else []
        return self.dice.sample(options, len(options))

    def environment(self) -> dict[str, str]:
        """Return the variables of the environment that set variables."""
        return {f"TF_VAR_{name}": text for name, text in self.given["TF_VAR_"].items()}
