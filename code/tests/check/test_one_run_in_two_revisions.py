"""An edit that stops the check in a plain tfvars file stops it however the value arrives.

Where the files tell the outcome, the check gives no "may".
Each edited value has an effect, or a reason why it has none.
«OLD¦NEW» marks an edit.
"""
import random
import re
from unittest import mock

from check.advice import Following
from check.effects import BACKEND, Effects, bucket
from native import ROOT_MODULE, Committed, Edited, block, handed
from support import main, sampled

from tables import Checked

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


KEYED_BACKEND = block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "k"'))
NAMED = block('variable "v"') + block("aws_s3_bucket.a", "bucket = var.v")
TABLE = '{ test = "a", live = "«b¦c»" }'


class AnErrorThatFollowsFromTheFilesFails(Checked):

    def ending(self, texts):
        """Return the verdict of a change in a stack that has a backend, and its exit status."""
        texts = {**texts, "main.tf": KEYED_BACKEND + texts["main.tf"]}
        return self.answer(texts)["verdict"], self.compared(texts).status

    def test_a_key_that_a_data_file_lacks_although_no_object_uses_it(self):
        text = block("locals", 'all = yamldecode(file("a.yaml"))') + f"«¦{block('output o', 'value = local.all.size')}»"
        self.assertEqual(("fail", 1), self.ending({"main.tf": text, "a.yaml": "name: a"}))
        self.assertEqual(("pass", 0), self.ending({"main.tf": text, "a.yaml": "size: 1"}))

    def test_a_value_that_a_module_refuses(self):
        self.assertEqual(("fail", 1), self.ending({
            "main.tf": block('module "m"', 'source = "./m"', "v = local.v") + block("locals", 'v = «1¦"one"»'),
            "m/main.tf": block('variable "v"', "type = number") + block("terraform_data.a", "input = var.v")}))

    def test_a_validation_that_turns_false(self):
        rule = block("validation", "condition = var.v < 5", 'error_message = "no"')
        self.assertEqual(("fail", 1), self.ending({"main.tf": block('variable "v"', rule), "terraform.tfvars": "v = «1¦9»"}))

    def test_two_moved_blocks_from_one_address(self):
        moves = "".join(block("moved", "from = terraform_data.a", f"to = terraform_data.{name}") for name in "bc")
        blocks = block("terraform_data.b") + block("terraform_data.c")
        self.assertEqual(("fail", 1), self.ending({"main.tf": f"{blocks}«¦{moves}»"}))

    def test_but_not_two_from_a_module_that_is_gone_as_opentofu_accepts_those(self):
        moves = "".join(block("moved", "from = module.n.terraform_data.a", f"to = terraform_data.{name}") for name in "bc")
        blocks = block("terraform_data.b") + block("terraform_data.c")
        self.assertEqual(("risk", 0), self.ending({"main.tf": f"{blocks}«¦{moves}»"}))

    def test_but_not_a_file_that_the_pipeline_may_make(self):
        self.assertEqual(("risk", 0), self.ending({"main.tf": block("terraform_data.a", 'input = «1¦file("built.zip")»')}))

    def test_nor_the_lack_of_such_a_file(self):
        for code in ('tolist(fileset("build", "*.zip"))[0]', '(fileexists("a.json") ? jsondecode(file("a.json")) : {}).url'):
            self.assertEqual(0, self.ending({"main.tf": block("terraform_data.a", f"input = «1¦{code}»")})[1], code)

    def test_nor_a_default_that_is_there_to_be_overridden(self):
        rule = "«¦" + block("validation", 'condition = var.v != ""', 'error_message = "no"') + "»"
        self.assertEqual(("risk", 0), self.ending({"main.tf": block('variable "v"', 'default = ""', rule)}))
        self.assertEqual(("risk", 0), self.ending({"main.tf": block('variable "v"', rule),
                                                   "terragrunt.hcl": 'inputs = { v = get_env("MINIGRAPH_V", "") }\n'}))

    def test_nor_an_expression_in_a_module_that_may_have_no_instance(self):
        self.assertEqual(0, self.ending({
            "main.tf": block('variable "n"') + block('module "m"', 'source = "./m"', "count = var.n", "t = { «a¦b» = 1 }"),
            "m/main.tf": block('variable "t"') + block("terraform_data.a", 'input = var.t["a"]')})[1])

    def test_it_advises_no_plan_since_none_can_be_made(self):
        text = KEYED_BACKEND + block('variable "t"') + block("aws_s3_bucket.a", 'bucket = var.t["a"]')
        found = self.answer({"main.tf": text, "terraform.tfvars": 't = { «a¦b» = "x" }'})
        self.assertEqual({main.MEND_FIRST}, {each["fix"] for each in found["not_compared"]})
        self.assertEqual([False], [each["sure"] for each in found["changes"]])

    def test_nor_a_default_that_the_pipeline_may_override(self):
        text = block('variable "token"') + block('variable "key"', 'default = "x"')
        text += block("terraform_data.a", "input = «1¦{ dev = 1 }[var.key]»")
        self.assertEqual(0, self.ending({"main.tf": text})[1])

    def test_nor_an_expression_of_a_block_that_may_have_no_instance(self):
        text = block("variable n") + block("variable t") + block("terraform_data.a", "count = var.n", "input = «1¦var.t.b»")
        self.assertEqual(0, self.ending({"main.tf": text, "terraform.tfvars": "t = { a = 1 }"})[1])


class WhatGitIgnoresIsNotOursToJudge(Committed):

    def test_variables_in_a_hidden_folder_are_private(self):
        self.commit({"main.tf": NAMED, ".gitignore": ".local", ".local/mine.tfvars": 'v = "a"', "prod.tfvars": 'v = "p"'})
        _, found = self.reviewed({"main.tf": NAMED.replace("var.v", '"${var.v}x"')})
        self.assertEqual(["prod.tfvars"], [each["environment"] for each in found["changes"]])

    def test_for_a_module_in_an_ignored_folder_the_advice_is_to_fill_it(self):
        call = block('module "m"', 'source = "./vendor/m"', "v = 1")
        self.commit({"main.tf": call, ".gitignore": "vendor"})
        status, found = self.reviewed({"main.tf": call.replace("1", "2")})
        self.assertEqual((3, "risk"), (status, found["verdict"]))
        self.assertIn("The step that fetches it must run before minigraph", found["not_compared"][0]["fix"])


class ATableThatGetEnvChoosesFromIsComparedForEachKey(Checked):

    def unit(self, code, module=NAMED):
        return self.outcome({"main.tf": module, "terragrunt.hcl": f"inputs = {{ v = {code} }}\n"})

    def test_in_a_large_stack_only_if_something_is_at_stake(self):
        code = f'{TABLE}[get_env("MINIGRAPH_STAGE")]'
        with mock.patch("main.LARGE_STACK", 1):
            self.assertEqual("replace . MINIGRAPH_STAGE=live", self.unit(code))
            self.assertRegex(self.unit(code, block('variable "v"') + block("aws_vpc.a", "cidr_block = var.v")), r"^replace\? \.;")


STAGE = block('variable "stage"', 'default = "dev"')
NAMES = block("locals", 'names = { dev = "d", prod = "«a¦b»" }')


class AnEditThatNoRunMeets(Effects):

    def test_it_is_a_risk_however_its_row_is_chosen(self):
        for default, key in sampled((("false", 'var.v ? "prod" : "dev"'), ("0", '["dev", "prod"][var.v]'),
                                     ('"DEV"', "lower(var.v)"), ('{ stage = "dev" }', "var.v.stage"), ('["dev"]', "var.v[0]"),
                                     ('"dev-eu"', 'split("-", var.v)[0]'), ("null", 'coalesce(var.v, "dev")')), 2):
            text = block('variable "v"', f"default = {default}") + NAMES + bucket(f"local.names[{key}]")
            self.assertEqual("risk", self.verdict(text), key)

    def test_it_is_a_risk_wherever_its_table_is_written(self):
        table = '{ dev = "d", prod = "«a¦b»" }'
        inner = {"m/main.tf": 'variable "t" {}\nvariable "k" {}\n' + bucket("var.t[var.k]")}
        for text, more in (
                (block('variable "t"', f"default = {table}") + bucket("var.t[lower(var.stage)]"), {}),
                ('variable "t" {}\n' + bucket("var.t[lower(var.stage)]"), {"app/terraform.tfvars": f"t = {table}"}),
                (bucket('yamldecode(file("t.yaml"))[lower(var.stage)]'), {"app/t.yaml": "dev: d\nprod: «a¦b»\n"}),
                (bucket('templatefile("t.tpl", { s = lower(var.stage) })'), {"app/t.tpl": 'x%{ if s != "dev" }«a¦b»%{ endif }'}),
                (block('module "m"', 'source = "../m"', f"t = {table}", "k = lower(var.stage)"), inner)):
            self.assertEqual("risk", self.verdict(STAGE + text, more), text)

    def test_the_answer_names_its_line_and_what_it_reaches(self):
        part, = self.answer({"main.tf": NAMES + BACKEND + STAGE + bucket("local.names[lower(var.stage)]")})["not_compared"]
        self.assertEqual("aws_s3_bucket.a", part["address"])
        self.assertIn("main.tf:2", part["reason"])

    def test_no_value_of_a_new_row_is_blamed_if_nothing_can_choose_that_row(self):
        rows = block("locals", 'a = { dev = { name = "d" }«¦, qa = { name = "q", team = "x" }» }')
        text = rows + NAMES + BACKEND + STAGE + bucket('"${local.a.dev.name}-${local.names[lower(var.stage)]}"')
        part, = self.answer({"main.tf": text})["not_compared"]
        self.assertEqual(["main.tf:5"], re.findall(r"main.tf:\d+", part["reason"]))


class AReasonForNoEffect(Effects):

    def test_these_edits_leave_nothing_open(self):
        for text in (NAMES + bucket("var.stage"), NAMES + bucket("local.names.dev"), bucket('«"a"¦lower("A")»'),
                     block('variable "v"', 'default = "a"', 'description = "«x¦y»"') + bucket("var.v"),
                     block("locals", '«one¦two» = { dev = "d", prod = "p" }') + bucket("local.«one¦two»[var.stage]")):
            self.assertEqual("nothing", self.outcome({"main.tf": BACKEND + STAGE + text}), text)
