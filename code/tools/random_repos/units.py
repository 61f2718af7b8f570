"""Draws the units of Terragrunt, and the ways in which an input gets to them."""
import os
import re

from choices import FOCUS, NEW_OUTPUT, Run, assignments, block
from modules import Module, Modules

STAGE = 'get_env("STAGE", "dev")'
WORD = re.compile('"."(?! =)')  # It matches a word in a value, but not a key.
INCLUDE_ROOT = block('include "root"', 'path = find_in_parent_folders("root.hcl")')


def generated(name: str, contents: str) -> list[str]:
    """Return the arguments that generate a file. An @ in its contents stands for the stage."""
    escaped = contents.replace("\n", "\\n").replace('"', '\\"').replace("@", STAGE)
    return [f'path = "{name}.tf"', 'if_exists = "overwrite"', f'contents = "{escaped}"']


def write_root(repository: Modules, inputs: dict[str, str]) -> None:
    """Write the file that all units include."""
    stage = "-${@}" if repository.topic.has_stages else ""
    state = repository.state_path("${path_relative_to_include()}" + stage)
    backend = block("terraform", block('backend "local"', f'path = "{state}"'))
    triggers = f"triggers_replace = {repository.text('generated')}"
    tags = block('resource "terraform_data" "tags"', triggers)
    repository.files["live/root.hcl"] = (
        block('generate "backend"', *generated("backend", backend))
        + block('generate "tags"', *generated("tags", tags))
        + block("inputs =", *assignments(inputs)))


class Unit:
    """The files of Terragrunt for one stack in one environment."""

    def __init__(self, repository: Modules, stack: Module, environment: str) -> None:
        self.repository = repository
        self.files = repository.files
        self.stack = stack
        self.environment = environment
        self.parent = f"live/{environment}"
        self.directory = f"{self.parent}/{stack.name}"
        self.locals = {"env": 'read_terragrunt_config(find_in_parent_folders("env.hcl"))'}
        self.parts: dict[str, str] = {}  # These are further blocks and attributes, by name.
        self.needed: list[Run] = []  # These further units have to be applied first.

    def write(self) -> dict[str, str]:
        """Write the unit, and return the inputs that it expects from root.hcl."""
        repository = self.repository
        self.files.setdefault(f"{self.parent}/env.hcl", block("locals"))
        found = repository.settings(self.stack, self.environment, ["root", "common", "own"])
        inputs = {name: self.input(name, value) for name, value in found["own"].items()}
        strategies = ["shallow", "deep"]
        if repository.topic.name == "deep-merge":
            strategies = ["deep"]
            found["common"][FOCUS] = self.half("common")
            inputs[FOCUS] = self.half(self.environment)
        if repository.topic.name == "generate-attribute":
            self.generate_by_attribute()
        if repository.topic.name == "generated-data":
            self.generate_data()
        if repository.topic.name == "working-directory":
            self.count_by_directory()
        if repository.topic.name == "bare-include":
            self.files[f"{self.parent}/bare.hcl"] = block("inputs =", f"{FOCUS} = {inputs.pop(FOCUS)}")
            self.parts["bare"] = block("include", 'path = "../bare.hcl"')
        common = f"live/_common/{self.stack.name}.hcl"
        top = repository.pick("harmless", "source", "${get_repo_root()}", "../../..")
        self.files[common] = (
            block("terraform", f'source = "{top}//{self.stack.directory}"')
            + block("inputs =", *assignments(found["common"])))
        include_common = block(
            'include "common"',
            f'path = "{os.path.relpath(common, self.directory)}"',
            f'merge_strategy = "{repository.pick("fixed", "merge", *strategies)}"')
        self.files[f"{self.directory}/terragrunt.hcl"] = "".join([
            INCLUDE_ROOT,
            include_common,
            block("locals", *assignments(self.locals)),
            *self.parts.values(),
            block("inputs =", *assignments(inputs))])
        return found["root"]

    def half(self, side: str) -> str:
        """Return what one of two files gives to an input that is merged deeply."""
        table = self.repository.table(f"{FOCUS} {side}", "both", side)
        return f"{{ map = {table}, list = [{self.repository.text(f'{FOCUS} {side} item')}] }}"

    def generate_by_attribute(self) -> None:
        triggers = f"triggers_replace = {self.repository.text(f'{FOCUS} generated')}"
        arguments = generated("lock", block('resource "terraform_data" "lock"', triggers))
        if self.repository.pick("fixed", "generate is read", True, True, False):
            read = self.read_config("generate", block('generate "lock"', *arguments))
            self.parts["generate"] = f"generate = {read}.generate\n"
        else:
            self.parts["generate"] = block("generate =", block("lock =", *arguments))

    def generate_data(self) -> None:
        """Generate a JSON file, which a resource reads."""
        contents = f"contents = jsonencode({self.repository.text(f'{FOCUS} generated')})"
        self.parts["data"] = block('generate "data"', 'path = "data.json"', 'if_exists = "overwrite"',
                                   "disable_signature = true", contents)
        self.files[f"{self.directory}/data.tf"] = block(
            'resource "terraform_data" "data"', 'triggers_replace = jsondecode(file("${path.cwd}/data.json"))')

    def count_by_directory(self) -> None:
        """Add a resource that exists only because the module runs below the unit."""
        self.files[f"{self.directory}/here.tf"] = block(
            'resource "terraform_data" "here"',
            f'count = strcontains(abspath(path.root), "/{self.directory}/") ? 1 : 0',
            f"triggers_replace = {self.repository.text(f'{FOCUS} generated')}")

    def read_config(self, name: str, text: str) -> str:
        """Write a file beside the unit, and return the local value that holds what it defines."""
        self.files[f"{self.parent}/{name}.hcl"] = text
        self.locals[name] = f'read_terragrunt_config(find_in_parent_folders("{name}.hcl"))'
        return f"local.{name}"

    def input(self, name: str, value: str) -> str:
        """Return an expression for an input. The way of the focus is named by the topic."""
        repository = self.repository
        ways = ["own", "env.hcl", "env.hcl", "yaml", "tfvars"]
        ways += ["dependency"] * 2 * bool(repository.stacks)
        ways += ["feature", "read-inputs", "read-include"]
        ways += ["read-dependency"] * bool(repository.stacks)
        if name == FOCUS:
            ways = [repository.topic.name]
        return {
            "own": self.own,
            "env.hcl": self.from_env_file,
            "yaml": self.from_yaml,
            "tfvars": self.also_in_tfvars,
            "dependency": self.from_dependency,
            "feature": self.from_feature,
            "read-inputs": self.from_read_inputs,
            "read-include": self.from_read_include,
            "tried-read": self.from_tried_read,
            "bare-include": self.own,
            "read-dependency": self.from_read_dependency,
            "computed-dependency": self.from_computed_dependency,
            "mocked-output": self.from_new_output,
            "run-cmd": self.from_command,
            "stage-picks-file": self.from_file_of_stage,
            "stage-picks-row": self.from_row_of_stage,
            "stage-picks-keys": self.from_row_of_stage,
        }[repository.pick("way", f"{name} input", *ways)](name, value)

    # --- Each of the next methods returns an expression that stands for a value. ---

    def own(self, name: str, value: str) -> str:
        return value

    def from_env_file(self, name: str, value: str) -> str:
        path = f"{self.parent}/env.hcl"
        self.files[path] = self.files[path].removesuffix("}\n") + f"  {name} = {value}\n}}\n"
        return f"local.env.locals.{name}"

    def from_yaml(self, name: str, value: str) -> str:
        self.files[f"{self.parent}/{name}.yaml"] = value.replace(" =", ":")
        return f'yamldecode(file(find_in_parent_folders("{name}.yaml")))'

    def also_in_tfvars(self, name: str, value: str) -> str:
        self.repository.add_lines(f"{self.directory}/terraform.tfvars", {name: value})
        return value

    def from_dependency(self, name: str, value: str) -> str:
        self.parts["net"] = block('dependency "net"', 'config_path = "../net"')
        return WORD.sub("dependency.net.outputs.value", value)

    def from_feature(self, name: str, value: str) -> str:
        word = WORD.search(value)
        if not word:
            return value
        self.parts[name] = block(f'feature "{name}"', f"default = {word[0]}")
        return WORD.sub(f"feature.{name}.value", value, count=1)

    def from_read_inputs(self, name: str, value: str) -> str:
        return self.read_config(name, block("inputs =", f"k = {value}")) + ".inputs.k"

    def from_read_include(self, name: str, value: str) -> str:
        self.files[f"{self.parent}/{name}_base.hcl"] = block("inputs =", f"k = {value}")
        include = block('include "base"', f'path = "{name}_base.hcl"')
        return self.read_config(name, include) + ".inputs.k"

    def from_tried_read(self, name: str, value: str) -> str:
        unused = "local.typo" if self.repository.slips(f"{name} typo") else "local.k"
        self.files[f"{self.parent}/{name}.hcl"] = block("locals", f"k = {value}", f"unused = {unused}")
        return f'try(read_terragrunt_config("../{name}.hcl").locals.k, "fallback")'

    def from_read_dependency(self, name: str, value: str) -> str:
        output = "value"
        if name == FOCUS:
            output = self.repository.export(self.repository.stacks[0], name)
        dependency = block('dependency "net"', 'config_path = "${get_terragrunt_dir()}/net"')
        read = self.read_config(name, dependency)
        return WORD.sub(f"{read}.dependency.net.outputs.{output}", value)

    def from_computed_dependency(self, name: str, value: str) -> str:
        """Depend on one of three small units, each of which puts out its own name."""
        for word in ("a", "b", "c"):
            directory = f"{self.parent}/zone-{word}"
            self.files[f"{directory}/terragrunt.hcl"] = INCLUDE_ROOT
            self.files[f"{directory}/main.tf"] = block('output "value"', f'value = "{word}"')
            self.needed.append(Run(directory, self.environment))
        path = f'config_path = "../zone-${{{self.from_env_file(name, value)}}}"'
        self.parts["zone"] = block('dependency "zone"', path)
        return "dependency.zone.outputs.value"

    def from_new_output(self, name: str, value: str) -> str:
        """Let a commit add an output to another unit, and read it with a fallback."""
        repository = self.repository
        if not repository.slips(f"{name} output is new"):
            return value
        output = repository.export(repository.stacks[0], NEW_OUTPUT)
        head, path = f'dependency "{name}"', 'config_path = "../net"'
        use = f"dependency.{name}.outputs.{output}"
        if repository.pick("fixed", f"{name} is tried", False, False, True):
            self.parts[name] = block(head, path)
            return f"try({use}, {value})"
        self.parts[name] = block(
            head, path,
            f"mock_outputs = {{ {output} = {value} }}",
            'mock_outputs_merge_strategy_with_state = "shallow"')
        return use

    def from_command(self, name: str, value: str) -> str:
        self.repository.outside.add("run_cmd")
        self.files[f"{self.parent}/{name}.txt"] = value.strip('"')
        return f'run_cmd("--terragrunt-quiet", "cat", "../{name}.txt")'

    def from_file_of_stage(self, name: str, value: str) -> str:
        for stage in ("dev", "prod"):
            word = self.repository.text(f"{name} {stage}")
            self.files[f"{self.parent}/values/{stage}.hcl"] = block("locals", f"k = {word}")
        path = f"${{get_terragrunt_dir()}}/../values/${{{STAGE}}}.hcl"
        self.locals[name] = f'read_terragrunt_config("{path}")'
        return f"local.{name}.locals.k"

    def from_row_of_stage(self, name: str, value: str) -> str:
        self.locals[name] = self.repository.table(name, "dev", "prod")
        return f"local.{name}[{STAGE}]"
