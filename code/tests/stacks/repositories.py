"""Writes repositories whose stacks read each other or have a declared order."""
import json
import re

from native import Committed, block
from support import run, unwrapped

MAKES = block("aws_ssm_parameter.a", 'name = "/shop/port"')
ASKS = block("data.aws_ssm_parameter.a", 'name = "/shop/port"')


def reads(name):
    return block(f"data.terraform_remote_state.{re.sub('[^a-z]', '_', name)}", 'backend = "s3"',
                 f'config = {{ bucket = "states", key = "{name}" }}')


def stack(name, *needs):
    backend = block("terraform", block('backend "s3"', 'bucket = "states"', f'key = "{name}"'))
    return backend + block("terraform_data.a") + "".join(map(reads, needs))


def order(*steps, within=""):
    return block("order", within and f'within = "{within}"', f"stacks = {json.dumps(steps)}")


def repository(settings, names="net dns apps/blog apps/shop", **more):
    return {".minigraph.hcl": settings, **{f"{name}/main.tf": stack(name) + more.get(name, "") for name in names.split()}}


USUAL = order("net", "dns", "apps/*")


class Declaring(Committed):

    def waves(self, *words, inside=""):
        found = json.loads(run(self.path(inside), "order", "-json", *words).out)["waves"]
        return " | ".join(" ".join(each) for each in found).replace(" (destroy)", "")

    def why(self, *words):
        ran = self.run_main("why", *words)
        return ran.status, unwrapped(ran.out)
