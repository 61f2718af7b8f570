"""Edits of a Terragrunt unit that lose objects. Terragrunt 1.0.6 plans each loss on a twin.

Which file Terraform gets, if a module, a unit and a generate block have one. Terragrunt 1.0.6 agrees with each.
"""
import re

from native import Committed, block
from support import unwrapped

from tables import Checked

BUCKET = block("aws_s3_bucket.a", 'bucket = "a"')
GONE, ADDED = f"«{BUCKET}¦»", f"«¦{BUCKET}»"
INCLUDE = block('include "root"', 'path = find_in_parent_folders("root.hcl")')
STATE = block("remote_state", 'backend = "s3"', 'generate = { path = "backend.tf", if_exists = "overwrite" }',
              'config = { bucket = "s", key = basename(path_relative_to_include()) }')
UNIT, MODULE = "live/app/terragrunt.hcl", "modules/db/main.tf"


def unit(folder="db", *more):
    return INCLUDE + block("terraform", f'source = "../../modules//{folder}"') + "".join(more)


def generate(path, contents, *more):
    return block('generate "g"', f'path = "{path}"', 'if_exists = "overwrite"', f"contents = {contents}", *more)


class Units(Checked):
    FILES = {"live/root.hcl": STATE, UNIT: unit(), MODULE: BUCKET, "modules/db/README.md": "a",
             "modules/docs/README.md": "a"}

    def verdict(self, files):
        return self.answer({**self.FILES, **files})["verdict"]

    def report(self, files):
        return re.sub(r"\S*\bnew/", "", " ".join(self.compared({**self.FILES, **files}).out.split()))


class AUnitThatLosesItsCodeLosesItsObjects(Units):
    WAYS = {
        "The code of the unit is removed from modules/db.": {MODULE: GONE, "modules/db/aws/main.tf": ADDED},
        "The code of the unit is removed from live/app.": {MODULE: "", "live/app/main.tf": GONE},
        "terraform.source changes at live/app/terragrunt.hcl:5.": {UNIT: unit("«db¦»")},
        "terraform.source changes at live/app/terragrunt.hcl:8.": {UNIT: unit("${local.m}", block("locals", 'm = "«db¦docs»"'))},
        "terraform.source is removed at live/app/terragrunt.hcl.": {UNIT: f"«{unit()}¦{INCLUDE}»"}}

    def test_the_report_names_the_edit_and_no_file_that_is_not_there(self):
        for edit, files in self.WAYS.items():
            told = self.report(files)
            self.assertIn(f"{edit} That destroys: * aws_s3_bucket.a, with its data", told)
            self.assertIn("correct its source, or delete the unit", told)
            self.assertNotRegex(told, r"(in|from|to) \S*\.tf\b|stay behind")

    def test_the_finding_stands_in_the_file_of_the_unit(self):
        finding, = self.answer({**self.FILES, MODULE: GONE})["findings"]
        self.assertTrue(finding["file"].endswith(UNIT), finding["file"])

    def test_a_generated_provider_block_is_no_code(self):
        told = self.report({MODULE: GONE, "live/root.hcl": STATE + generate("p.tf", '"terraform {}"')})
        self.assertIn("The code of the unit is removed", told)

    def test_a_unit_of_a_stack_file_counts_too(self):
        stack = block('unit "app"', 'source = "../catalog/app"', 'path = "app"', 'values = { m = "«db¦docs»" }')
        template = INCLUDE + block("terraform", 'source = "${get_parent_terragrunt_dir()}/../modules//${values.m}"')
        self.assertEqual("fail", self.verdict({UNIT: "", "live/terragrunt.stack.hcl": stack,
                                               "catalog/app/terragrunt.hcl": template}))

    def excluded(self, row):
        exclude = block("exclude", *row.split("; ")) + block("locals", "off = true") + block('feature "f"', "default = true")
        return self.verdict({UNIT: unit("«db¦docs»", exclude)})

    def test_so_does_an_excluded_one_unless_nothing_can_run_it(self):
        self.agree("""
            if = true; actions = ["all"]  ->  fail
            if = true; actions = ["all"]; no_run = false  ->  fail
            if = false; actions = ["all"]; no_run = true  ->  fail
            if = true; actions = ["destroy"]; no_run = true  ->  fail
            if = feature.f.value; actions = ["all"]; no_run = true  ->  fail
            if = get_env("OFF", "true"); actions = ["all"]; no_run = true  ->  fail
            if = true; actions = ["all"]; no_run = true  ->  pass
            if = local.off; actions = ["all"]; no_run = "true"  ->  pass""", self.excluded)

    def test_but_a_deleted_unit_leaves_them_behind(self):
        self.assertIn("these stay behind", self.report({UNIT: f"«{unit()}¦»", MODULE: GONE}))

    def test_code_may_move_if_the_unit_still_has_it(self):
        for files in ({MODULE: GONE, "modules/db/aws/main.tf": ADDED, UNIT: unit("db«¦/aws»")},
                      {MODULE: GONE, "live/app/main.tf": ADDED}, {MODULE: GONE, "modules/db/db.tofu": ADDED}):
            self.assertEqual("pass", self.verdict(files), files)

    def test_a_unit_that_had_no_code_loses_nothing(self):
        self.assertEqual("pass", self.verdict({UNIT: unit("docs", "«¦inputs = { a = 1 }»")}))

    def test_a_deleted_block_is_still_told_as_that(self):
        self.assertIn("aws_s3_bucket.a is removed from", self.report({MODULE: f"«{BUCKET}¦locals {{}}»"}))


class AFileOfReadTfvarsFile(Units):

    def edited(self, name, text):
        inputs = f'inputs = try(jsondecode(read_tfvars_file("{name}")), {{}})'
        module = block('variable "name"', 'default = "a"') + block("aws_s3_bucket.a", "bucket = var.name")
        return self.verdict({UNIT: unit("db", inputs), MODULE: module, f"live/app/{name}": text})

    def test_is_passed_on_as_it_is_if_it_is_json(self):
        self.assertEqual(["fail", "pass"], [self.edited("s.json", each) for each in (
            '{"policy": "${aws:username}", "name": "«a¦b»"}', '{"policy": "${aws:«a¦b»}", "name": "a"}')])

    def test_sets_nothing_if_it_is_empty_or_gone(self):
        for text in ('«name = "b"¦# none»', '«name = "b"¦»'):
            self.assertEqual("fail", self.edited("s.txt", text), text)

    def test_is_an_unknown_value_if_we_cannot_read_it(self):
        for text in ('name = lower("«a¦b»")', 'name = "«a¦b»"\nother = var.x', 'name = "«a¦b»"\n{'):
            self.assertEqual("risk", self.edited("s.txt", text), text)

    def test_or_if_terragrunt_rejects_it(self):
        self.assertEqual("risk", self.edited("s.txt", 'name = "b"«¦\ntags {}»'))
        self.assertEqual("risk", self.edited("s.json", '«¦\ufeff»{"name": "b"}'))


class ASwitchMayBeAText(Units):

    def test_disable_ends_a_generated_file(self):
        contents = '"resource \\"aws_s3_bucket\\" \\"b\\" {}"'
        for switch, verdict in (('"true"', "fail"), ('"1"', "fail"), ('get_env("OFF", "true")', "fail"), ('"false"', "pass")):
            more = generate("b.tf", contents, f"«¦disable = {switch}»")
            self.assertEqual(verdict, self.verdict({UNIT: unit("db", more)}), switch)

    def test_a_tfvars_file_that_is_not_disabled_counts(self):
        module = block('variable "name"') + block("aws_s3_bucket.a", "bucket = var.name")
        more = generate("a.auto.tfvars", '"name = \\"«a¦b»\\""', 'disable = "false"')
        self.assertEqual("fail", self.verdict({UNIT: unit("db", more), MODULE: module}))

    FLAG = block('feature "off"', 'default = "true"')

    def test_beside_a_feature_flag_it_hides_no_loss_as_a_job_may_set_that_flag(self):
        contents = '"resource \\"aws_s3_bucket\\" \\"b\\" { bucket = \\"%s\\" }"'
        switch = "disable = feature.off.value"
        edits = (generate("b.tf", contents % "«a¦b»", switch), "«" + generate("b.tf", contents % "a", switch) + "¦»",
                 generate("b.tf", contents % "a", f"«¦{switch}»"), generate("b.tf", '"locals { a = «1¦2» }"', switch))
        self.assertEqual(["fail", "fail", "risk", "pass"], [self.verdict({UNIT: unit("db", self.FLAG, each)}) for each in edits])

    def test_nor_a_changed_output_of_a_dependency(self):
        self.assertEqual(["risk", "pass"], [self.with_dependency(switch, self.FLAG, mock="a", output="«a¦b»")
                                            for switch in ("skip_outputs = feature.off.value", "skip_outputs = true")])

    def with_dependency(self, switch, more="", mock="«a¦b»", output="a"):
        dependency = block('dependency "d"', 'config_path = "../d"', f'mock_outputs = {{ name = "{mock}" }}', switch)
        return self.verdict({UNIT: unit("db", more, dependency, "inputs = { name = dependency.d.outputs.name }"),
                             MODULE: block('variable "name"') + block("aws_s3_bucket.a", "bucket = var.name"),
                             "live/d/terragrunt.hcl": INCLUDE, "live/d/main.tf": block('output "name"', f'value = "{output}"')})

    def test_enabled_and_skip_outputs_select_the_mock_outputs(self):
        self.agree("""
            enabled = "false"  ->  fail
            skip_outputs = "true"  ->  fail
            enabled = "true"  ->  pass
            skip_outputs = "false"  ->  pass""", self.with_dependency)


class WhatTerragruntCopiesAndWrites(Units):

    def test_an_empty_generated_file_that_begins_or_ceases_to_overwrite_code_is_a_risk(self):
        for edit in ("«¦{}»", "«{}¦»"):
            self.assertEqual(["risk", "pass"], [self.verdict({UNIT: unit("db", edit.format(generate(name, '""')))})
                                                for name in ("main.tf", "other.tf")])

    def test_also_over_a_file_of_the_unit_and_by_a_switch_that_we_do_not_know(self):
        own = {MODULE: "locals {}", "live/app/own.tf": BUCKET}
        self.assertIn("A generate block may empty or remove own.tf",
                      self.report({**own, UNIT: unit("db", "«¦" + generate("own.tf", '""') + "»")}))
        self.assertEqual("risk", self.verdict({UNIT: unit("db", generate("main.tf", '""', 'disable = run_cmd("«a¦b»")'))}))

    def test_so_is_a_block_that_moves_into_the_overwritten_file(self):
        self.assertEqual("risk", self.verdict({UNIT: unit("db", generate("off.tf", '""')), MODULE: "locals {}\n" + GONE,
                                               "modules/db/off.tf": "locals {}\n" + ADDED}))

    def test_so_is_an_edit_of_an_if_disabled_that_we_do_not_know(self):
        more = generate("main.tf", '""', "disable = true", 'if_disabled = run_cmd("«a¦b»")')
        self.assertEqual("risk", self.verdict({UNIT: unit("db", more)}))

    def test_so_is_an_edit_below_an_override_file_that_may_be_gone(self):
        files = {MODULE: block("aws_s3_bucket.a", 'bucket = "«a¦b»"'), "modules/db/override.tf": BUCKET}
        for settings in ((), ('disable = "true"', 'if_disabled = "remove"')):
            self.assertEqual("risk", self.verdict({**files, UNIT: unit("db", generate("override.tf", '""', *settings))}))

    def test_a_generated_file_with_contents_is_no_such_risk(self):
        for name, text in (("p.tf", "locals { a = %s }"), ("a.auto.tfvars", "a = %s")):
            more = generate(name, f'"{text % "«1¦2»"}"')
            self.assertEqual("pass", self.verdict({UNIT: unit("db", more), f"modules/db/{name}": text % 0,
                                                   MODULE: BUCKET + block('variable "a"')}), name)

    def test_an_edit_of_another_file_is_judged_as_ever(self):
        for more in (generate("off.tf", '""'), generate("off.tf", '""', "disable = true", 'if_disabled = "remove"')):
            files = {UNIT: unit("db", more), "modules/db/off.tf": "locals {}«¦  # a comment is no edit»"}
            self.assertEqual(["pass", "fail"], [
                self.verdict({**files, MODULE: block("aws_s3_bucket.a", f"tags = {{ a = «1¦{value}» }}")})
                for value in ("2", "local.undeclared")], more)

    def test_an_empty_generated_file_hides_no_loss_in_the_file_that_it_may_overwrite(self):
        for more in (generate("main.tf", '""'), generate("main.tf", '""', 'disable = run_cmd("is-off") == "yes"'),
                     generate("main.tf", '""', "disable = feature.f.value") + block('feature "f"', "default = false"),
                     generate("${get_terragrunt_dir()}/main.tf", '""'),
                     generate("main.tf", '""').replace('"overwrite"', '"overwrite_terragrunt"')):
            renamed = block("aws_s3_bucket.a", 'bucket = "«a¦b»"')
            self.assertNotEqual("pass", self.verdict({UNIT: unit("db", more), MODULE: renamed}), more)

    def test_a_disabled_block_that_removes_a_file_of_the_module_is_a_risk(self):
        for name, switch, verdict in (("main.tf", '"true"', "risk"), ("main.tf", "true", "risk"), ("other.tf", "true", "pass")):
            more = generate(name, '"locals {}"', f"disable = {switch}", 'if_disabled = "remove"')
            self.assertEqual(verdict, self.verdict({UNIT: unit("db", f"«¦{more}»")}), more)

    def test_an_empty_file_that_is_skipped_overwrites_nothing(self):
        more = generate("main.tf", '""').replace("overwrite", "skip")
        self.assertEqual("pass", self.verdict({UNIT: unit("db", f"«¦{more}»")}))

    def with_patterns(self, row):
        source = block("terraform", 'source = "../../modules//db"', row)
        return self.verdict({UNIT: INCLUDE + source + 'inputs = { a = "«a¦b»" }'})

    def test_an_edit_of_include_in_copy_is_a_risk(self):
        self.agree("""
            «include_in_copy = [".tables"]¦»  ->  risk
            include_in_copy = [".«tables¦other»"]  ->  risk
            «¦include_in_copy = [".tables"]»  ->  risk
            include_in_copy = [".tables"]  ->  pass""", self.with_patterns)


class ASharedState(Units):

    def test_is_placed_in_the_file_of_the_unit(self):
        state = STATE.replace("basename(path_relative_to_include())", '"k"')
        for files in ({"live/b/terragrunt.hcl": f"«¦{unit()}»"},
                      {"live/b/terragrunt.hcl": f"«¦{INCLUDE}»", "live/b/main.tf": ADDED}):
            found = self.answer({**self.FILES, "live/root.hcl": state, **files})["findings"]
            file, = (each["file"] for each in found if each["rule"] == "shared-state")
            self.assertTrue(file.endswith("live/b/terragrunt.hcl"), file)


MODULE_TEXT = block("aws_s3_bucket.a", 'bucket = "shop-${local.suffix}"', 'tags = { a = "red" }')
RETAGGED = MODULE_TEXT.replace("red", "«red¦blue»")
SOURCE = 'source = "${get_repo_root()}/modules/db"'
STACK = block('unit "db"', 'source = "../units/db"', 'path = "db"')
INCLUDE_FROM_TOP = block('include "root"', 'path = "${get_repo_root()}/root.hcl"')


def suffix(text):
    return f'locals {{ suffix = "{text}" }}\n'


def generate_file(text, *more, path="naming.tf", if_exists="overwrite"):
    return block('generate "g"', f'path = "{path}"', f'if_exists = "{if_exists}"', f"contents = <<EOF\n{suffix(text)}EOF", *more)


def excluding(*patterns):
    return block("terraform", SOURCE, f"exclude_from_copy = [{', '.join(patterns)}]")


class AUnit(Committed):

    def verdict(self, unit, files, is_generated=True):
        """Return the exit code for an edit of a unit, or of a template. A name without a folder is one of its files."""
        self.setUp()
        files = {"modules/db/main.tf": MODULE_TEXT, "terragrunt.hcl": unit, **files}
        if is_generated:
            files["live/terragrunt.stack.hcl"] = STACK
        for side, write in ((r"\1", self.commit), (r"\2", self.files)):
            write({name if "/" in name else f"units/db/{name}": re.sub("(?s)«(.*?)¦(.*?)»", side, text)
                   for name, text in files.items()})
        ran = self.run_main("review", "-since=HEAD", "-fail-on=risk")
        self.report = unwrapped(ran.out + ran.err)
        return ran.status

    def gives(self, status, unit, files):
        """Check the exit code for a generated unit and for a plain one."""
        for is_generated in (True, False):
            self.assertEqual(status, self.verdict(unit, files, is_generated), self.report)


class AGenerateBlockWritesLast(AUnit):
    UNIT = block("terraform", SOURCE)

    def test_so_a_stub_or_a_leftover_of_that_name_hides_no_edit(self):
        self.gives(2, self.UNIT + generate_file("«a¦b»"), {"naming.tf": suffix("a")})
        leftover = "# Generated by Terragrunt. Sig: nIlQXj57tbuaRZEa\n" + suffix("a")
        self.gives(2, self.UNIT + generate_file("«a¦b»", if_exists="overwrite_terragrunt"), {"naming.tf": leftover})

    def test_unless_it_skips_the_file_or_is_disabled(self):
        for idle in (generate_file("«a¦b»", if_exists="skip"), generate_file("«a¦b»", "disable = true")):
            self.gives(0, self.UNIT + idle, {"naming.tf": suffix("a")})

    def test_it_does_not_skip_a_file_that_is_not_copied(self):
        self.gives(2, excluding('"naming.tf"') + generate_file("«a¦b»", if_exists="skip"), {"naming.tf": suffix("a")})

    def test_if_it_may_be_disabled_an_edit_of_either_file_stops(self):
        switch = 'disable = get_env("OFF", "") != ""'
        self.gives(3, self.UNIT + generate_file("«a¦b»", switch), {"naming.tf": suffix("a")})
        self.assertIn("does not know whether Terragrunt leaves out or overwrites naming.tf", self.report)
        self.gives(2, self.UNIT + generate_file("a", switch), {"naming.tf": suffix("«a¦b»")})

    def test_so_does_one_of_a_file_that_a_feature_flag_may_keep(self):
        unit = self.UNIT + block('feature "own"', "default = false")
        self.gives(2, unit + generate_file("a", "disable = feature.own.value"), {"naming.tf": suffix("«a¦b»")})
        self.gives(0, unit + generate_file("a", "disable = false"), {"naming.tf": suffix("a"), "modules/db/main.tf": RETAGGED})

    def test_a_file_that_makes_terragrunt_fail_is_not_overwritten(self):
        self.gives(2, self.UNIT + generate_file("a", if_exists="overwrite_terragrunt"), {"naming.tf": suffix("«a¦b»")})

    def test_with_a_full_path_it_counts_only_in_the_second_run_so_its_edit_is_a_risk(self):
        path = "${get_terragrunt_dir()}/naming.tf"
        self.gives(3, self.UNIT + generate_file("«a¦b»", path=path), {"naming.tf": suffix("a")})
        self.gives(0, self.UNIT + generate_file("a", path=path), {"naming.tf": suffix("a"), "modules/db/main.tf": RETAGGED})


class AFileThatIsNotCopiedHidesNoEdit(AUnit):
    FILES = {"modules/db/naming.tf": suffix("«a¦b»"), "trial_override.tf": suffix("trial")}

    def test_if_a_plain_pattern_names_it(self):
        for pattern in ("*_override.tf", "**/*_override.tf", "./trial_override.tf", "{trial,test}_override.tf"):
            self.gives(2, excluding('"*.md"', f'"{pattern}"'), self.FILES)

    def test_if_an_included_file_names_it(self):
        root = block("terraform", 'exclude_from_copy = ["*_override.tf"]')
        self.gives(2, INCLUDE_FROM_TOP + block("terraform", SOURCE), {**self.FILES, "./root.hcl": root})

    def test_but_one_that_is_copied_still_counts(self):
        for patterns in ('"*.md"', '"*.{md,txt}"', '"docs/**"'):
            self.gives(0, excluding(patterns), self.FILES)

    def test_if_it_is_not_certain_the_edit_is_a_risk(self):
        for pattern in ('"[t]*_override.tf"', '"?rial_override.tf"',
                        'get_env("SKIP", "*_override.tf")', 'run_cmd("echo", "none")'):
            self.gives(3, excluding(pattern), self.FILES)
        root = block("terraform", "copy_terraform_lock_file = true")  # then 1.0.6 ignores the unit's own patterns
        self.gives(3, INCLUDE_FROM_TOP + excluding('"*_override.tf"'), {**self.FILES, "./root.hcl": root})

    def test_so_it_is_if_the_file_lies_in_the_module(self):
        self.gives(3, excluding('"*_override.tf"'),
                   {"modules/db/naming.tf": suffix("«a¦b»"), "modules/db/trial_override.tf": suffix("trial")})


class ATemplate(AUnit):

    def test_has_the_lock_file_of_its_units(self):
        removal = f'«{MODULE_TEXT}¦{block("removed", "from = aws_s3_bucket.a")}»' + suffix("a")
        for host, status in (("registry.opentofu.org", 0), ("registry.terraform.io", 2)):
            lock = block(f'provider "{host}/hashicorp/aws"', 'version = "6.19.0"')
            self.gives(status, block("terraform", SOURCE), {"modules/db/main.tf": removal, ".terraform.lock.hcl": lock})

    def test_may_have_its_module_in_a_subfolder(self):
        unit = block("terraform", 'source = "./module"')
        self.gives(0, unit, {"units/db/module/main.tf": RETAGGED + suffix("a")})
        self.gives(2, unit, {"units/db/module/main.tf": MODULE_TEXT + suffix("«a¦b»")})
        self.gives(2, unit, {"units/db/module/main.tf": MODULE_TEXT, "naming.tf": suffix("«a¦b»")})

    def test_may_lay_a_file_over_a_child_of_that_module(self):
        child = {"units/db/module/main.tf": block('module "c"', 'source = "./child"'),
                 "units/db/module/child/main.tf": MODULE_TEXT,
                 "units/db/module/child/naming.tf": suffix("a"), "units/db/child/naming.tf": suffix("«a¦b»")}
        self.assertEqual(3, self.verdict(block("terraform", 'source = "./module"'), child))
