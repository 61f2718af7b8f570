"""Draws modules: their resources, their calls, and the many ways in which a value gets there."""
import os
from dataclasses import dataclass, field

from choices import FOCUS, NEW_OUTPUT, Choices, Draw, block
from topics import FREE, WITH_FILES

# The next two tables have an @ where an expression, a word or a folder goes.
FUNCTIONS = (
    'merge({ k = "a" }, { k = @ }).k',
    'merge({ k = @ }, { k = "a" }).k',
    'lookup({ a = "b", b = "a" }, @, "b")',
    'try({ a = "b" }[@], "c")',
    "[for each in [@] : lower(each)][0]",
    '"${@}"',
    '(@ == "a" ? "b" : "c")',
    'coalesce(@, "a")',
    "jsondecode(jsonencode(@))",
)
READERS = (  # Each has the name of a file, its text, and the expression that reads it.
    ("x.txt", "@", 'file("@/x.txt")'),
    ("x.sh", "@", 'filemd5("@/x.sh")'),
    ("x.tpl", "@${x}", 'templatefile("@/x.tpl", { x = "" })'),
    ("x.yaml", "k: @", 'yamldecode(file("@/x.yaml")).k'),
    ("x.json", '{"k": "@"}', 'try(jsondecode(file("@/x.json")).k, "a")'),
    ("x.txt", "@", '(fileexists("@/x.txt") ? file("@/x.txt") : "a")'),
    ("@.yaml", "", 'join("", fileset("@", "*.yaml"))'),
    ("src/x.py", "@", 'join("", [for f in fileset("@", "**/*.py") : filemd5("@/${f}")])'),
)
EITHER = """\
variable "is_first" {}
variable "name" {}
variable "size" {}
resource "terraform_data" "first" {
  count            = var.is_first ? 1 : 0
  triggers_replace = var.name
  input            = var.size
}
resource "terraform_data" "second" {
  count            = var.is_first ? 0 : 1
  triggers_replace = var.name
  input            = var.size
}
output "name" {
  value = try(terraform_data.first[0].triggers_replace, terraform_data.second[0].triggers_replace)
}
output "id" {
  value = try(terraform_data.first[0].id, terraform_data.second[0].id)
}
"""


@dataclass
class Module:
    """A directory of configuration, and the variables that have to be given to it."""

    name: str
    directory: str
    is_root: bool = False
    # Each variable has a form, and may be required.
    variables: dict[str, tuple[str, bool]] = field(default_factory=dict)
    ids: list[str] = field(default_factory=list)  # These change if an object is replaced.

    def path(self, target: str) -> str:
        """Return how an expression in the module names a path of the repository."""
        return "${path.module}/" + os.path.relpath(target, self.directory)

    def source(self, target: str) -> str:
        """Return the argument with which the module calls a directory of the repository."""
        path = os.path.relpath(target, self.directory)
        return f'source = "{path}"' if path.startswith("..") else f'source = "./{path}"'


class Modules(Choices):
    """The modules of one revision of a repository, or of one release of its library."""

    def __init__(self, draw: Draw, edits: tuple[str, ...] = ()) -> None:
        super().__init__(draw, edits)
        self.style = "library"
        self.backend = ""
        self.environments: list[str] = []
        self.stacks: list[Module] = []  # These are applied before the one that is being drawn.
        self.modules: dict[str, Module] = {}
        self.releases: dict[str, Modules] = {}  # The keys are the tags of the library.

    def write(self, at: Module, name: str, text: str) -> None:
        """Put a block into one of the files of a module."""
        file = self.pick("harmless", f"{name} file", *["main.tf"] * 24, *["more.tf"] * 12, "link")
        path = f"{at.directory}/{file}"
        if file == "link":
            path = f"common/{at.name}/linked.tf"
            self.link(f"{at.directory}/linked.tf", path)
        remark = self.pick("harmless", f"{name} remark", "", "\n", "# Ask before you edit.\n")
        self.files[path] += remark + text

    def state_path(self, stack: str) -> str:
        return f"{self.draw.scratch}/states/{stack}/terraform.tfstate"

    def names_environment(self) -> bool:
        """Return whether files of variables set var.environment."""
        if self.topic.has_defaults:
            return True
        is_named = self.pick("fixed", "files name their environment", True, True, False)
        return is_named and self.style in WITH_FILES

    def export(self, stack: Module, name: str) -> str:
        """Give a stack an output that is a plain word, and return its name."""
        output = block(f'output "{name}"', f"value = {self.text(f'{name} output')}")
        self.files[f"{stack.directory}/{name}_output.tf"] = output
        return name

    # --- Each of the next methods returns an expression whose value is a string. ---

    def value(self, at: Module, name: str, depth: int = 2) -> str:
        ways = ["literal", "variable", "variable", "variable", "file", "file", "twins"]
        if depth > 0:
            ways += ["local", "local", "function", "function", "output", "chosen path", "either"]
        if self.style == "workspaces":
            ways += ["workspace"] * 3
        if at.is_root and self.names_environment():
            ways += ["environment", "environment", "table"]
        if at.is_root and self.stacks and self.style != "terragrunt":
            ways += ["state", "state", "foreign variables"]
        return self.by_way(self.pick("way", f"{name} way{depth}", *ways), at, name, depth)

    def by_way(self, way: str, at: Module, name: str, depth: int) -> str:
        nesting = {
            "local": self.local,
            "function": self.function,
            "output": self.output,
            "chosen path": self.chosen_path,
            "either": self.either,
        }
        if way in nesting:
            return nesting[way](at, name, depth)
        return {
            "literal": self.literal,
            "variable": self.variable,
            "setting": self.setting,
            "merged": self.merged,
            "file": self.read,
            "data source": self.data_source,
            "foreign variables": self.foreign_variables,
            "twins": self.twins,
            "linked folder": self.linked_folder,
            "workspace": self.by_workspace,
            "environment": self.file_by_environment,
            "table": self.row_by_environment,
            "grid": self.cell_by_region,
            "shared table": self.shared_table,
            "state": self.from_state,
            "new output": self.from_new_output,
            "object output": self.from_object_output,
        }[way](at, name)

    def literal(self, at: Module, name: str) -> str:
        return self.text(name)

    def local(self, at: Module, name: str, depth: int) -> str:
        label = f"{name}_{depth}" + self.pick("harmless", f"{name} label", "", "_new")
        inner = self.value(at, name, depth - 1)
        self.write(at, f"{name} local{depth}", block("locals", f"{label} = {inner}"))
        return f"local.{label}"

    def function(self, at: Module, name: str, depth: int) -> str:
        function = self.pick("way", f"{name} function{depth}", *FUNCTIONS)
        return function.replace("@", self.value(at, name, depth - 1))

    def output(self, at: Module, name: str, depth: int) -> str:
        return self.call(at, f"{name}_{depth}", "names") + ".value"

    def chosen_path(self, at: Module, name: str, depth: int) -> str:
        """Read one of two files, as a condition decides."""
        paths = []
        for each in ("left", "right"):
            path = f"{at.directory}/flags/{name}_{depth}_{each}.txt"
            self.files[path] = self.word(f"{name} {each}")
            paths.append(at.path(path))
        if self.style == "workspaces":
            condition = 'terraform.workspace == "prod"'
        else:
            condition = f'{self.value(at, name, depth - 1)} == "a"'
        return f'file({condition} ? "{paths[0]}" : "{paths[1]}")'

    def either(self, at: Module, name: str, depth: int) -> str:
        """Take an attribute from whichever of two resources a module creates."""
        self.files["modules/either/main.tf"] = EITHER
        label = f"{name}_either{depth}"
        self.write(at, label, block(
            f'module "{label}"',
            at.source("modules/either"),
            "is_first = " + self.pick("value", f"{label} is first", "true", "false"),
            f"name = {self.value(at, name, depth - 1)}",
            f"size = {self.text(f'{label} size')}"))
        # An id is known too late for count or for_each. The focus never feeds those.
        output = self.pick("fixed", f"{label} output", "name", *["id"] * 2 * (name == FOCUS))
        return f"module.{label}.{output}"

    def variable(self, at: Module, name: str) -> str:
        form = self.pick("way", f"{name} form", "string", "string", "not null", "object", "list")
        may_be_required = not (at.is_root and self.topic.has_defaults)
        is_required = may_be_required and self.pick("way", f"{name} is required", True, False)
        word = self.text(f"{name} default")
        collection = self.pick("way", f"{name} type", "list(string)", "set(string)")
        kind, default, use = {
            "string": ("string", word, f"var.{name}"),
            "not null": ("string\nnullable = false", word, f"var.{name}"),
            "object": (f"object({{ k = optional(string, {word}) }})", "{}", f"var.{name}.k"),
            "list": (collection, f'[{word}, "b"]', f'join("", var.{name})'),
        }[form]
        lines = f"type = {kind}", "" if is_required else f"default = {default}"
        self.write(at, f"{name} variable", block(f'variable "{name}"', *lines))
        at.variables[name] = form, is_required
        return use

    def setting(self, at: Module, name: str) -> str:
        """Use a variable that each environment sets."""
        default = self.pick("fixed", f"{name} default", "", 'default = "a"')
        self.write(at, f"{name} variable", block(f'variable "{name}"', "type = string", default))
        at.variables[name] = "setting", not default
        return f"var.{name}"

    def merged(self, at: Module, name: str) -> str:
        """Use a variable whose parts Terragrunt merges from two files."""
        kind = "type = object({ map = map(string), list = list(string) })"
        self.write(at, f"{name} variable", block(f'variable "{name}"', kind))
        uses = "jsonencode(@)", "jsonencode(@.map)", 'join("", @.list)', "@.map.both"
        return self.pick("fixed", f"{name} part", *uses).replace("@", f"var.{name}")

    def read(self, at: Module, name: str) -> str:
        folder = self.pick("place", f"{name} folder", f"{at.directory}/files", "data", "data/new")
        targets = [f"{folder}/{name}"]
        if self.pick("fixed", f"{name} is linked", False, False, False, True):
            targets = [f"data/{name}_blue", f"data/{name}_green"]
            self.link(f"{folder}/{name}", self.pick("place", f"{name} target", *targets))
        file, text, use = self.pick("way", f"{name} reader", *READERS)
        for number, target in enumerate(targets):
            word = self.word(f"{name} other" if number else name)
            if not self.slips(f"{name} file{number} is deleted"):
                self.files[f"{target}/{file.replace('@', word)}"] = text.replace("@", word)
        return use.replace("@", at.path(f"{folder}/{name}"))

    def data_source(self, at: Module, name: str) -> str:
        folder = self.pick("fixed", f"{name} folder", f"{at.directory}/files", "data")
        path = f"{folder}/{name}.txt"
        self.files[path] = self.word(name)
        source = block(f'data "local_file" "{name}"', f'filename = "{at.path(path)}"')
        self.write(at, f"{name} source", source)
        return f"data.local_file.{name}.content"

    def foreign_variables(self, at: Module, name: str) -> str:
        """Decode a file of variables that belongs to another stack."""
        other = self.stacks[0]
        stem = "terraform" if name == FOCUS else f"{name}.auto"
        path = f"{other.directory}/{stem}.tfvars.json"
        self.files[path] = f'{{"{name}": {self.text(name)}}}\n'
        self.files[f"{other.directory}/{name}.tf"] = block(f'variable "{name}"') + block(
            f'resource "terraform_data" "{name}_note"', f"input = var.{name}")
        return f'jsondecode(file("{at.path(path)}")).{name}'

    def twins(self, at: Module, name: str) -> str:
        """Define a local value in two files, of which one wins."""
        first = block("locals", f"{name} = {self.text(name)}")
        second = block("locals", f"{name} = {self.text(f'{name} twin')}")
        hows = ["tofu"] if name == FOCUS else ["override", "override", "link", "link", "tofu"]
        how = self.pick("way", f"{name} twin", *hows)
        if how == "link":
            targets = f"common/blue/{name}.tf", f"common/green/{name}.tf"
            self.files.update(zip(targets, (first, second)))
            self.link(f"{at.directory}/{name}.tf", self.pick("place", f"{name} target", *targets))
            return f"local.{name}"
        self.files[f"{at.directory}/{name}.tf"] = first
        if name == FOCUS or self.pick("place", f"{name} has a twin", True, True, False):
            ending = ".tofu" if how == "tofu" else "_override.tf"
            self.files[f"{at.directory}/{name}{ending}"] = second
        return f"local.{name}"

    def linked_folder(self, at: Module, name: str) -> str:
        """Link to files in a folder that would be a valid stack, although nobody applies it."""
        self.files["shared/db.tf"] = block(
            'resource "terraform_data" "db"', f"triggers_replace = local.{name}")
        self.files["shared/zone.tf"] = block("locals", f"{name} = {self.text(f'{name} shared')}")
        self.link(f"{at.directory}/db.tf", "shared/db.tf")
        if self.pick("place", f"{name} zone is linked", False, False, True):
            self.link(f"{at.directory}/zone.tf", "shared/zone.tf")
        else:
            self.files[f"{at.directory}/zone.tf"] = block("locals", f"{name} = {self.text(name)}")
        return f"local.{name}"

    def by_workspace(self, at: Module, name: str) -> str:
        table = self.table(name, "dev", "prod")
        for each in ("dev", "prod"):
            self.files[f"{at.directory}/{name}/{each}.yaml"] = f"k: {self.word(f'{name} {each}')}"
        return self.pick(
            "way", f"{name} table",
            f"{table}[terraform.workspace]",
            f'lookup({table}, terraform.workspace, "a")',
            f'(terraform.workspace == "prod" ? {self.text(f"{name} prod")} : "a")',
            f'yamldecode(file("${{path.module}}/{name}/${{terraform.workspace}}.yaml")).k')

    def file_by_environment(self, at: Module, name: str) -> str:
        for each in ("dev", "prod"):
            self.files[f"data/{name}/{each}.yaml"] = f"k: {self.word(f'{name} {each}')}"
        self.files[f"data/{name}/test.yaml"] = "k: a"
        return f'yamldecode(file("{at.path(f"data/{name}")}/${{var.environment}}.yaml")).k'

    def row_by_environment(self, at: Module, name: str) -> str:
        return f'lookup({self.table(name, "dev", "prod")}, var.environment, "a")'

    def cell_by_region(self, at: Module, name: str) -> str:
        dev, prod = (self.table(f"{name} {each}", "east", "west") for each in ("dev", "prod"))
        return f'(var.environment == "prod" ? {prod} : {dev})[var.region]'

    def shared_table(self, at: Module, name: str) -> str:
        """Take one row of a table in a module, whose other row the first stack takes."""
        table = f'{{ first = "a", last = {self.text(name)} }}'
        self.files["modules/table/main.tf"] = block('variable "row"') + block(
            'output "value"', f"value = {table}[var.row]")
        for stack, row in ((self.stacks[0], "first"), (at, "last")):
            self.files[f"{stack.directory}/table.tf"] = block(
                'module "table"', stack.source("modules/table"), f'row = "{row}"')
        return "module.table.value"

    def from_state(self, at: Module, name: str) -> str:
        other = self.pick("way", f"{name} stack", *self.stacks)
        path = os.path.relpath(f"{other.directory}/terraform.tfstate", at.directory)
        if self.backend:
            path = self.state_path(other.name)
        if self.backend == "given to init":
            self.outside.add("the state that a stack reads")
        if self.environments:
            workspaces = ["${terraform.workspace}"] if self.style == "workspaces" else []
            workspaces += [] if workspaces and name == FOCUS else ["prod"]
            path += f".d/{self.pick('way', f'{name} workspace', *workspaces)}/terraform.tfstate"
        self.write(at, f"{name} state", block(
            f'data "terraform_remote_state" "{name}"',
            'backend = "local"',
            f'config = {{ path = "{path}" }}'))
        if name in (FOCUS, NEW_OUTPUT):
            output = self.export(other, name)
        else:
            output = self.pick("way", f"{name} output", "value", "value", "id")
        return f"data.terraform_remote_state.{name}.outputs.{output}"

    def from_new_output(self, at: Module, name: str) -> str:
        """Let a commit add an output to another stack, and read it with a fallback."""
        fallback = '"old"'
        if not self.slips(f"{name} output is new"):
            return fallback
        outputs, _, output = self.from_state(at, NEW_OUTPUT).rpartition(".")
        return self.pick(
            "fixed", f"{name} fallback",
            f"try({outputs}.{output}, {fallback})",
            f'lookup({outputs}, "{output}", {fallback})')

    def from_object_output(self, at: Module, name: str) -> str:
        """Let a commit add, remove or change a key of an output, and read one key or the whole."""
        site = self.from_state(at, name)
        keys = ["kept", "other", *["new"] * self.slips(f"{name} key comes")]
        keys += [] if self.slips(f"{name} key goes") else ["old"]
        self.files[f"{self.stacks[0].directory}/{name}_output.tf"] = block(
            f'output "{name}"', f"value = {self.table(f'{name} key', *keys)}")
        return self.pick(
            "fixed", f"{name} use", *[f"{site}.kept"] * 3, f'{site}["old"]', f'try({site}.new, "none")',
            f'lookup({site}, "old", "none")', f"jsonencode({site})", f'join("-", keys({site}))',
            f'join("-", [for each in {site} : each])', f"tostring(length({site}))",
            f'merge({{ new = "none" }}, {site}).new')

    # --- The next methods write blocks and modules. ---

    def given(self, name: str, form: str, value: str) -> str:
        """Return a value in the form that a variable takes."""
        if form in ("string", "setting"):
            return value
        if form == "list":
            return f'[{value}, "b"]'
        is_empty = self.pick("way", f"{name} is empty", *[False] * 5, True)
        if form == "object":
            return "{}" if is_empty else f'{{ "k" = {value} }}'
        return "null" if is_empty and self.slips(f"{name} null") else value

    def repeat(self, at: Module, name: str) -> str:
        """Return a line with count or for_each, or an empty one."""
        lines = 'for_each = toset([@, "b"])', 'count = @ == "a" ? 1 : 2'
        line = self.pick("way", f"{name} repeat", *[""] * 4, *lines)
        return line and line.replace("@", self.value(at, f"{name}_n", 1))

    def label(self, at: Module, prefix: str, name: str) -> str:
        """Return the name of a block that a commit may rename."""
        how = self.pick("slip", f"{name} is renamed", "", "with moved", "without moved")
        if how == "with moved":
            moved = block("moved", f"from = {prefix}.{name}", f"to = {prefix}.{name}_new")
            self.write(at, f"{name} moved", moved)
        return f"{name}_new" if how else name

    def resource(self, at: Module, name: str) -> None:
        kinds = ("null_resource", "triggers"), *[("terraform_data", "triggers_replace")] * 24
        kind, argument = self.pick("fixed", f"{name} kind", *kinds)
        # Init sees only the default workspace, so it would not fetch a provider that has gone.
        fates = ["deleted", "forgotten"] if kind == "terraform_data" else []
        fate = self.pick("slip", f"{name} goes", "", *fates)
        if fate == "forgotten":
            lifecycle = block("lifecycle", "destroy = false")
            self.write(at, name, block("removed", f"from = {kind}.{name}", lifecycle))
        if fate:
            return
        label = self.label(at, kind, name)
        repeat = self.repeat(at, name)
        head = f'resource "{kind}" "{label}"'
        after = self.pick("fixed", f"{name} follows", '""', *at.ids[-2:])
        triggers = f"{argument} = {{ k = {self.value(at, name)}, after = {after} }}"
        self.write(at, name, block(head, repeat, triggers))
        if self.pick("place", f"{name} is overridden", *[False] * 9, True):
            triggers = f"{argument} = {{ k = {self.text(f'{name} override')} }}"
            self.files[f"{at.directory}/override.tf"] += block(head, triggers)
        if not repeat:
            at.ids.append(f"{kind}.{label}.id")

    def callee(self, at: Module, name: str, called: str) -> tuple[Module, str]:
        """Return the module that a block calls, and its source argument."""
        if called == "library":
            tag = self.pick("value", f"{name} ref", "v1", "v2")
            module = self.release(tag).modules["service"]
            address = f"git::file://{self.draw.scratch}/library//{module.directory}?ref={tag}"
            return module, f'source = "{address}"'
        module = self.module(called)
        if at.is_root and self.pick("place", f"{name} is linked", *[False] * 9, True):
            # Terragrunt copies what a link leads to, so the link has to stay beside its target.
            far = [] if self.style == "terragrunt" else [f"links/{called}"]
            link = self.pick("fixed", f"{name} link", f"{module.directory}_link", *far)
            self.link(link, module.directory)
            return module, at.source(link)
        return module, at.source(module.directory)

    def call(self, at: Module, name: str, called: str) -> str:
        """Write a module block, and return its address."""
        module, source = self.callee(at, name, called)
        label = self.label(at, "module", name)
        repeat = "" if called == "names" else self.repeat(at, name)
        parent = self.pick("fixed", f"{name} follows", '""', *at.ids[-2:])
        lines = [repeat, source, f"parent = {parent}"]
        for variable, (form, is_required) in module.variables.items():
            key = f"{name}_{variable}"
            if is_required:
                is_given = not self.slips(f"{key} is left out")
            else:
                is_given = self.pick("way", f"{key} is given", True, True, False)
            if is_given:
                lines.append(f"{variable} = {self.given(key, form, self.value(at, key, 0))}")
        self.write(at, f"{name} call", block(f'module "{label}"', *lines))
        if not repeat and called != "names":
            at.ids.append(f"module.{label}.id")
        return f"module.{label}"

    def fill(self, at: Module, *callees: str) -> None:
        """Write the resources, the calls and the outputs of a module."""
        self.files[f"{at.directory}/main.tf"] += ""
        count = 0 if at.name == "names" else self.pick("fixed", at.name, 1, 2, 2)
        for name in (f"{at.name}{number}" for number in range(count)):
            self.resource(at, name)
            if called := self.pick("fixed", f"{name} calls", "", "", *callees):
                self.call(at, f"{name}m", called)
        value = self.value(at, f"{at.name}_out", 1 if count else 0)
        outputs = block('output "value"', f"value = {value}")
        outputs += block('output "id"', f"value = {at.ids[-1] if at.ids else value}")
        self.write(at, f"{at.name} outputs", outputs)

    def module(self, name: str) -> Module:
        if name not in self.modules:
            directory = self.pick("place", f"{name} directory", f"modules/{name}", f"lib/{name}")
            at = self.modules[name] = Module(name, directory, ids=["var.parent"])
            self.write(at, f"{name} parent", block('variable "parent"'))
            self.fill(at, *["disk"] * (name == "service"))
        return self.modules[name]

    def release(self, tag: str) -> Modules:
        """Return a release of the library. The second is the first with an edit."""
        if tag not in self.releases:
            draw = self.draw._replace(seed=f"{self.draw.seed} library", topic=FREE)
            edits = self.release("v1").some_edits() if tag == "v2" else ()
            self.releases[tag] = Modules(draw, edits)
            self.releases[tag].module("service")
        return self.releases[tag]

    def settings(self, at: Module, environment: str,
                 places: list[str]) -> dict[str, dict[str, str]]:
        """Return the variables that each place sets. Only the last belongs to the environment."""
        found: dict[str, dict[str, str]] = {place: {} for place in places}
        last = len(places) - 1
        for name, (form, is_required) in at.variables.items():
            if form == "setting":
                found[places[last]][name] = self.text(f"{name} in {environment}")
                continue
            # If the home of a variable is beyond the last place, none has to set it.
            homes = range(last if is_required else last + 3)
            home = self.pick("way", f"{name} home", last, last, *homes)
            for number, place in enumerate(places):
                key = f"{name} in {environment if number == last else number}"
                if number == home:
                    is_set = not self.slips(f"{key} is dropped")
                else:
                    is_set = self.pick("way", f"{key} too", *[False] * 7, True)
                if is_set:
                    found[place][name] = self.given(key, form, self.text(key))
        return found
