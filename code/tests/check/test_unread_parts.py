"""The check: what was not read is not checked."""
from native import block
from stacks.fetching import WithLibrary

STACK = "live/terragrunt.stack.hcl"


def unit(name, *lines, label="a", source="../units/store", kind="unit"):
    return block(f'{kind} "{label}"', f'source = "{source}"', f'path = "{label}"', f"values = {{ name = {name} }}", *lines)


class FetchedUnits(WithLibrary):

    def test_get_brings_a_stack_its_units_and_their_modules(self):
        inner = block("terraform", f'source = "{self.url}//store?ref=v1.0.0"') + "inputs = { name = values.name }"
        self.release("v3.0.0", {"unit/terragrunt.hcl": inner,
                                "stack/terragrunt.stack.hcl": unit("values.name", source=f"{self.url}//unit?ref=v3.0.0")})
        for kind in ("unit", "stack"):
            found = self.got({STACK: unit('"«a¦b»"', source=f"{self.url}//{kind}?ref=v3.0.0", kind=kind)})
            self.assertEqual((["replace aws_s3_bucket.b"], []), found[:2])

    def test_a_failed_download_is_named(self):
        _, (reason,), _ = self.got({STACK: unit('"«a¦b»"', source=f"{self.url}//unit?ref=v9")})
        self.assertIn("could not be fetched", reason)
