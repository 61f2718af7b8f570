"""The check: what was not read is not checked."""
from native import block
from stacks.test_fetching import WithLibrary
from tables import Checked

STACK = "live/terragrunt.stack.hcl"
STORE = {"modules/store/main.tf": 'variable "name" {}\n' + block("aws_s3_bucket.a", "bucket = var.name")}
SOURCE = block("terraform", 'source = "${get_repo_root()}/modules/store"')
CATALOG = {**STORE, "root.hcl": "locals {}", "units/store/terragrunt.hcl": SOURCE + "inputs = { name = values.name }"}
REMOTE = "git::https://example.invalid/catalog.git//unit?ref=v1"


def unit(name, *lines, label="a", source="../units/store", kind="unit"):
    return block(f'{kind} "{label}"', f'source = "{source}"', f'path = "{label}"', f"values = {{ name = {name} }}", *lines)


class RemoteUnits(Checked):

    def test_any_edit_of_one_asks_for_its_source(self):
        for text in (unit('"«a¦b»"', source=REMOTE), unit('"a"', source=REMOTE + "«¦.1»"),
                     unit('"«a¦b»"', source=REMOTE, kind="stack"), f"locals {{}}\n«{unit(1, source=REMOTE)}¦»"):
            self.assertEqual("module-to-fetch live/a", self.outcome({STACK: text}), text)

    def test_it_may_include_a_file_above_it(self):
        self.assertEqual("module-to-fetch live/a",
                         self.outcome({STACK: unit('"a"', source=REMOTE), "root.hcl": "inputs = { a = «1¦2» }"}))

    def test_an_edit_of_its_neighbor_leaves_it_alone(self):
        self.assertEqual("replace live/a", self.outcome({**CATALOG, STACK: unit('"«a¦b»"') + unit(1, label="b", source=REMOTE)}))

    def test_what_was_generated_from_one_release_says_nothing_of_another(self):
        made = {"live/.terragrunt-stack/a/terragrunt.hcl": CATALOG["units/store/terragrunt.hcl"], "root.hcl": "locals {}"}
        self.assertEqual("module-to-fetch live/a", self.outcome({**STORE, **made, STACK: unit(1, source=REMOTE + "«¦.1»")}))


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


class FilesOfTerragrunt(Checked):

    def in_unit(self, text, more=None):
        return self.outcome({**STORE, "root.hcl": "locals {}", "a/terragrunt.hcl": SOURCE + text, **(more or {})})

    def test_a_stack_file_has_the_units_of_what_it_includes(self):
        for name, text in (("more.hcl", block('include "i"', 'path = "more.hcl"')),
                           ("terragrunt.autoinclude.stack.hcl", unit(1))):
            self.assertEqual("replace live/a", self.outcome({**CATALOG, STACK: text, f"live/{name}": unit('"«a¦b»"')}))

    def test_a_stack_file_may_choose_its_row_by_the_environment(self):
        text = unit('{ dev = "d", prod = "«a¦b»" }[get_env("STAGE", "dev")]')
        self.assertNotEqual("pass", self.answer({**CATALOG, STACK: text})["verdict"])

    def test_the_file_that_terragrunt_merges_by_itself_overrides_the_unit(self):
        merged = {"a/terragrunt.autoinclude.hcl": 'inputs = { name = "«a¦b»" }'}
        self.assertEqual("replace a", self.in_unit('inputs = { name = "x" }', merged))

    def test_all_locals_can_be_the_inputs(self):
        for inputs in ("local", "merge(local, { other = 1 })", "{ for key, item in local : key => item }"):
            self.assertEqual("replace a", self.in_unit(block("locals", 'name = "«a¦b»"') + f"inputs = {inputs}"))

    def test_a_name_that_we_cannot_resolve_may_stand_for_what_is_edited(self):
        self.assertIn("replace? a", self.in_unit(block("locals", 'name = "«a¦b»"') + "inputs = { name = future.name }"))

    def test_a_block_or_a_file_that_we_do_not_know_is_open(self):
        self.assertEqual("other-tool a", self.in_unit(block("future", "name = «1¦2»")))
        self.assertEqual("other-tool a/terragrunt.future.hcl", self.in_unit("", {"a/terragrunt.future.hcl": "b = «1¦2»"}))
        for text in (unit(1, block("expansion", "count = «2¦1»")), unit(1) + block("future", "name = «1¦2»")):
            self.assertEqual("other-tool live/a", self.outcome({**CATALOG, STACK: text}))


class ReadersThatCannotBeLoaded(Checked):

    def test_one_may_look_up_any_object_of_the_type(self):
        texts = {"a/main.tf": block("aws_iam_role.r", 'name = "«one¦two»"'),
                 "b/main.tf": block("data.aws_iam_role.r", "name = (")}
        self.assertEqual("replace a; unreadable b", self.outcome(texts))

    def test_one_may_read_any_output(self):
        texts = {"a/main.tf": block('output "o"', "value = «1¦2»"), "b/main.tf": block("data.terraform_remote_state.a", "b = (")}
        self.assertEqual("output a", self.outcome(texts))
