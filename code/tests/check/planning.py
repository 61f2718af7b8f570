"""Writes the plans of a stack's environments, and hands them to the check."""
import shutil

from check.advice import Following
from native import ROOT_MODULE, block
from support import unwrapped

VARIABLES = block('variable "stage"') + block('variable "owner"')
LOWER = '"${«var.owner¦lower(var.owner)»}-${var.stage}"'
ENVIRONMENTS = {f"app/{name}.tfvars": f'stage = "{name}"\n' for name in ("dev", "prod")}
REFERENCES = {"references": ["var.owner", "var.stage"]}
NAME = '"${var.owner}-${var.stage}"'
OLD_BUCKET = "«" + block("aws_s3_bucket.old", 'bucket = "old"') + "¦»"
VALUES = {"app/terraform.tfvars": 'stage = "one"\nowner = "acme"\n'}


def shown(stage="dev", new="", owner="acme", bucket=REFERENCES, actions=None, **more):
    """Return the JSON of a plan for one bucket, which is replaced if it gets a ``new`` name."""
    old = f"{owner}-{stage}"
    resource = {"address": "aws_s3_bucket.a", "mode": "managed", "type": "aws_s3_bucket", "name": "a"}
    change = {"actions": actions or (["delete", "create"] if new else ["no-op"]), "before": {"bucket": old},
              "after": {"bucket": new or old}, "replace_paths": [["bucket"]] if new else []}
    module = {"resources": [{**resource, "expressions": {"bucket": bucket}}], "variables": {"stage": {}, "owner": {}}}
    return {"format_version": "1.2", "variables": {"stage": {"value": stage}, "owner": {"value": owner}},
            "resource_changes": [{**resource, "change": change}], "configuration": {"root_module": module},
            "prior_state": {"values": {"root_module": {"resources": [resource]}}}, **more}


def backend(key):
    return block("terraform", block('backend "s3"', 'bucket = "states"', f'key = "{key}"'))


class Planning(Following):

    def edit(self, name=LOWER, more="", files=ENVIRONMENTS):
        """Edit the bucket of the stack app, and return the check without plans."""
        stack = ROOT_MODULE + VARIABLES + block("aws_s3_bucket.a", f"bucket = {name}") + more
        return self.checked("", **{"main.tf": "", ".gitignore": "plans\n", "app/main.tf": stack, **files})

    def put(self, **plans):
        shutil.rmtree(self.path("plans"), ignore_errors=True)
        self.files({f"plans/app/{name}/any.json": plan for name, plan in plans.items()})

    def with_plans(self, **plans):
        self.put(**plans)
        return self.again()

    def in_production(self, plan):
        """Return the check with a plan of dev, and the same plan with the stage of prod."""
        return self.with_plans(dev=plan, prod={**plan, "variables": {**plan["variables"], "stage": {"value": "prod"}}})

    def again(self):
        return self.reviewed({}, "-plan=plans")[1]

    def report(self, *words):
        return unwrapped(self.run_main("review", "-since=HEAD", "-plan=plans", *words).out)

    def paste(self, source):
        comment = source["paste"][-1]["text"].replace("REASON", "We mean it.")
        self.files({"app/main.tf": self.text("app/main.tf").replace("resource ", f"{comment}\nresource ")})
