"""An edit that stops the check in a plain tfvars file stops it however the value arrives."""
import random

from check.advice import Following
from native import ROOT_MODULE, Edited, block, handed
from support import sampled

WORDS = ("orders", "mail", "Relay", "v2", "CORE", "eu")
USES = (("aws_s3_bucket", "bucket"), ("google_storage_bucket", "name"), ("azurerm_storage_account", "name"))
MAY_FAIL = 'private = try(yamldecode(file("private.yaml")), {})\ntoken = local.private.token'
READ, OTHER = (f'read_terragrunt_config("../{name}.hcl").locals' for name in ("own", "other"))
DEFAULTS = (f"try({READ}.it, VALUE)", f"can({READ}) ? {READ}.it : VALUE", f"merge({{ it = VALUE }}, try({READ}, {{}})).it",
            f'lookup(try({READ}, {{}}), "it", VALUE)', f"try(try({READ}, {{}}).it, VALUE)", f"try({READ}.it, {OTHER}.it, VALUE)")


def drawn_edits(seed):
    """Yield a module, a type, and an old and a new value of it, for each type."""
    draw = random.Random(seed)
    a, b = draw.sample(WORDS, 2)
    low = draw.randrange(50)
    for kind, *values in (("string", f'"{a}"', f'"{b}"'), ("string", f'"x__{a}__y"', f'"x__{b}__y"'),
                          ("bool", *draw.sample(["true", "false"], 2)), ("number", low, low + 1),
                          ("number", f"{low}.25", f"{low}.5"), ("list(string)", f'["{a}"]', f'["{b}"]'),
                          ("map(bool)", f"{{ {a} = true }}", f"{{ {a} = false }}")):
        resource, argument = draw.choice(USES)
        module = block('variable "it"', f"type = {kind}") + block(f"{resource}.a", f"{argument} = md5(jsonencode(var.it))")
        yield module, kind, *values


def unit(module, expression, private='"mine"'):
    return {"m/main.tf": module,
            **dict.fromkeys(("live/own.hcl", "live/other.hcl"), block("locals", MAY_FAIL, f"it = {private}")),
            "live/app/terragrunt.hcl": block("terraform", 'source = "../../m"') + f"inputs = {{ it = {expression} }}\n"}


class AStopStaysAStop(Following):

    def verdict(self, files):
        return self.checked("", **files)["verdict"]

    def test_a_plain_tfvars_file_loses_each(self):
        for module, _, old, new in drawn_edits(1):
            self.assertEqual("fail", self.verdict({"main.tf": ROOT_MODULE + module, "terraform.tfvars": f"it = «{old}¦{new}»"}),
                             old)

    def test_when_another_root_module_hands_it_over(self):
        for module, kind, old, new in sampled(drawn_edits(1), 2):
            edit = f"«{old}¦{new}»"
            text = f"jsonencode({edit})" if "(" in kind else edit
            for admin in (handed("it", text, f"hcl = {str('(' in kind).lower()}"), handed("TF_VAR_it", text, category="env"),
                          block("spacelift_environment_variable.a", 'stack_id = "app"', 'name = "TF_VAR_it"', f"value = {text}")):
                with self.subTest(admin):
                    self.assertEqual(
                        "risk", self.verdict({"admin/main.tf": ROOT_MODULE + admin, "app/main.tf": ROOT_MODULE + module}))

    def test_when_it_is_the_default_behind_a_file_that_may_fail(self):
        for seed, form in sampled(enumerate(DEFAULTS), 2):
            for module, _, old, new in drawn_edits(seed):
                with self.subTest(form=form, old=old):
                    self.assertEqual("risk", self.verdict(unit(module, form.replace("VALUE", f"«{old}¦{new}»"), old)))

    def test_when_a_key_beside_it_has_double_underscores(self):
        draw = random.Random(2)
        for size, (resource, argument) in enumerate(USES, 3):
            module = block('variable "it"') + block(f"{resource}.a", "for_each = toset(var.it)", f"{argument} = each.key")
            values = f'it = [«"gone", ¦»"{"__".join(draw.sample(WORDS, size))}"]'
            self.assertEqual("fail", self.verdict({"main.tf": ROOT_MODULE + module, "terraform.tfvars": values}))


class AUnitIsComparedAgainWithoutItsTriedFile(Edited):

    def verdict(self, use, expression, **more):
        return self.answer({**unit(block('variable "it"') + block("aws_s3_bucket.a", use), expression), **more})["verdict"]

    def test_the_default_of_a_tag_passes(self):
        for form in DEFAULTS:
            self.assertEqual("pass", self.verdict("tags = { a = var.it }", form.replace("VALUE", '"«a¦b»"')))

    def test_a_file_that_only_the_default_reads_counts(self):
        for form in DEFAULTS:
            self.assertEqual("risk", self.verdict("bucket = var.it", form.replace("VALUE", 'file("../name.txt")'),
                                                  **{"live/name.txt": "«a¦b»"}))

    def test_so_does_an_edit_of_the_module_that_only_the_default_meets(self):
        self.assertEqual("risk", self.verdict('bucket = var.it == "live" ? "«a¦b»" : "c"', f'try({READ}.it, "live")'))

    def test_and_a_row_that_get_env_chooses_for_the_default(self):
        row = '{ dev = "a", prod = "«b¦c»" }[get_env("STAGE", "dev")]'
        self.assertEqual("risk", self.verdict("bucket = var.it", f"try({READ}.it, {row})"))

    def test_a_unit_that_cannot_do_without_the_file_is_never_run_without_it(self):
        self.assertEqual("pass", self.verdict("bucket = var.it", f'{{ a = try({READ}, {{}}).it, b = "«a¦b»" }}.a'))
