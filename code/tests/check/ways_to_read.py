"""Ways in which the stack store reads the zone of base. other has the same outputs, and store has a volume there.

They follow the documents of the backends and of Terragrunt.
"""
from typing import NamedTuple

from native import block

WRITER = 'resource "terraform_data" "a" {}\noutput "zone" { value = "a" }\noutput "spare" { value = "unused" }\n'
STATE = "data.terraform_remote_state.s"


class Way(NamedTuple):
    files: dict[str, str]
    code: str = "{}/main.tf"  # the file of each writer
    writers: tuple[str, ...] = ("base",)  # those that store waits for


def volume(zone):
    return block("aws_ebs_volume.disk", f"availability_zone = {zone}", "size = 8")


def reading(kind, settings, *more, stack="base"):
    return block(STATE, *more, f'backend = "{kind}"', f"config = {{ {settings.replace('NAME', stack).replace(';', ',')} }}")


def plain(kind, settings, reader, writers=("base",), **modules):
    """Return three root modules. NAME in the settings of their backends stands for the name of each."""
    files = {f"{name}/backend.tf": block("terraform", block(f'backend "{kind}"', *settings.replace("NAME", name).split("; ")))
             for name in ("base", "other", "store")}
    files |= {f"modules/{name}/main.tf": text for name, text in modules.items()}
    return Way(files | {"base/main.tf": WRITER, "other/main.tf": WRITER, "store/main.tf": reader}, writers=writers)


def unit(path, inputs, code=""):
    return {"store/main.tf": code or block('variable "zone"') + volume("var.zone"),
            "store/terragrunt.hcl": block('dependency "b"', f'config_path = "{path}"') + f"inputs = {inputs}\n"}


def units(path, inputs, *code):
    files = {f"{name}/{file}": text for name in ("base", "other")
             for file, text in (("main.tf", WRITER), ("terragrunt.hcl", "inputs = {}\n"))}
    return Way(files | unit(path, inputs, *code))


def stack_files(path, inputs, *more, is_nested=False):
    """Return a unit that reads one of a terragrunt.stack.hcl, which is not generated."""
    files = unit(path, inputs)
    for name in ("base", "other"):
        made = block('unit "site"', f'source = "${{get_repo_root()}}/catalog/{name}"', 'path = "place"', *more)
        files |= {f"modules/{name}/main.tf": WRITER, f"{name}/terragrunt.stack.hcl": made,
                  f"catalog/{name}/terragrunt.hcl": block("terraform", f'source = "${{get_repo_root()}}/modules/{name}"')}
        if is_nested:
            files |= {f"catalog/{name}-stack/terragrunt.stack.hcl": made, f"{name}/terragrunt.stack.hcl": block(
                'stack "inner"', f'source = "../catalog/{name}-stack"', 'path = "inside"', *more)}
    return Way(files, "modules/{}/main.tf")


def call(name, *arguments, module="m"):
    return block(f'module "{name}"', f'source = "../modules/{module}"', *arguments)


S3 = 'bucket = "states"; key = "NAME.tfstate"'
PREFIXED = 'bucket = "states"; key = "terraform.tfstate"; workspace_key_prefix = "NAME"'
AZURE = 'storage_account_name = "a"; container_name = "c"; key = "NAME"'
OCI = 'namespace = "n"; bucket = "b"; key = "state"; workspace_key_prefix = "NAME"'
LOCAL, NEXT_DOOR = 'path = "terraform.tfstate"', 'path = "../NAME/terraform.tfstate"'
PROD, BOTH = 'workspace = "prod"', ("base", "other")
DISK, ZONE = volume(f"{STATE}.outputs.zone"), "{ zone = dependency.b.outputs.site.zone }"
TAKES_NET = block('variable "net"') + volume("var.net.zone")
WAYS = {
    "a prefix of workspaces": plain("s3", PREFIXED, reading("s3", PREFIXED, PROD) + DISK),
    "a prefix and the own workspace": plain("s3", PREFIXED, reading("s3", PREFIXED, "workspace = terraform.workspace") + DISK),
    "a key that spells the workspace": plain(
        "s3", PREFIXED, reading("s3", 'bucket = "states"; key = "base/prod/terraform.tfstate"') + DISK),
    "a prefix of oci": plain("oci", OCI, reading("oci", OCI, PROD) + DISK),
    "a workspace of azurerm": plain("azurerm", AZURE, reading("azurerm", AZURE, PROD) + DISK),
    "a workspace of consul": plain("consul", 'path = "NAME"', reading("consul", 'path = "NAME"', PROD) + DISK),
    "a folder of workspaces": plain("local", 'workspace_dir = "states"',
                                    reading("local", 'workspace_dir = "../base/states"', PROD) + DISK),
    "the usual folder of workspaces": plain(
        "local", LOCAL,
        reading("local", 'workspace_dir = "../base/terraform.tfstate.d"', "workspace = terraform.workspace") + DISK),
    "an instance of for_each": plain("local", LOCAL, reading(
        "local", NEXT_DOOR, 'for_each = toset(["base", "other"])', stack="${each.key}")
        + volume(f'{STATE}["base"].outputs.zone'), BOTH),
    "an instance of count": plain("local", LOCAL, reading(
        "local", NEXT_DOOR, "count = 2", stack='${["other", "base"][count.index]}') + volume(f"{STATE}[1].outputs.zone"), BOTH),
    "a module that is called for each state": plain(
        "local", LOCAL, call("a", 'name = "base"') + call("b", 'name = "other"') + volume("module.a.zone"), BOTH,
        m=block('variable "name"') + reading("local", NEXT_DOOR, stack="${var.name}")
        + block('output "zone"', f"value = {STATE}.outputs.zone")),
    "all outputs to a module": plain(
        "local", LOCAL, reading("local", NEXT_DOOR) + call("m", f"net = {STATE}.outputs"), m=TAKES_NET),
    "all outputs through a local and two modules": plain(
        "local", LOCAL, reading("local", NEXT_DOOR) + block("locals", f"all = {{ base = {STATE}.outputs }}")
        + call("m", "all = local.all"),
        m=block('variable "all"') + block('module "n"', 'source = "../n"', "net = var.all.base"), n=TAKES_NET),
    "the file of a unit": units("../base/terragrunt.hcl", "{ zone = dependency.b.outputs.zone }"),
    "all outputs as the inputs": units("../base", "dependency.b.outputs"),
    "all outputs merged into the inputs": units("../base", "merge({ size = 1 }, dependency.b.outputs)"),
    "all outputs as one input": units("../base", "{ net = dependency.b.outputs }", TAKES_NET),
    "the folder of a stack file": stack_files("../base", ZONE),
    "a stack file": stack_files("../base/terragrunt.stack.hcl", ZONE),
    "a stack without its dot folder": stack_files("../base", ZONE, "no_dot_terragrunt_stack = true"),
    "a unit inside a stack": stack_files("../base/.terragrunt-stack/place", "{ zone = dependency.b.outputs.zone }"),
    "a nested stack": stack_files("../base", "{ zone = dependency.b.outputs.inner.site.zone }", "no_dot_terragrunt_stack = true",
                                  is_nested=True),
    "all outputs of a unit of a stack": stack_files("../base", "dependency.b.outputs.site")}
