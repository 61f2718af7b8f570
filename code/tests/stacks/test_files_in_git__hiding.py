"""What is in no commit stays out of a job's log and of a comment. What is committed is still shown.

A value that is in no commit stays out of each answer on a change.
«OLD¦NEW» marks an edit.
"""
import json
import os
from pathlib import Path
from random import Random
from unittest import mock

from native import ROOT_MODULE, Committed, block
from support import main, sampled, temporary_directory, unwrapped

import cross

WORD, NUMBER, TOKEN = "plumtree", "73914", "Zq8MadeUp31x"
FORMS = ("review -all", "review -json", "review -format=markdown", "review -format=sarif", "diff -all", "diff -json",
         "why", "why -json", "graph", "graph -json", "graph -format=html")
IGNORED = {".gitignore": "local*\nprovider.tf\n"}


def bucket(name, *more):
    return block("aws_s3_bucket.a", f"bucket = {name}", *more)


def volume(size):
    return block("aws_ebs_volume.a", 'availability_zone = "a"', f"size = {size}")


def local(value):
    return block("locals", f"name = {value}")


class OnLaptop(Committed):
    """The change is the last commit, and whatever is written after it."""

    def setUp(self):
        super().setUp()
        for name in ("CI", "TF_BUILD", "TF_IN_AUTOMATION", "BUILD_NUMBER", "CODEBUILD_CI", "PRE_COMMIT"):
            os.environ.pop(name, None)

    def history(self, old, new=None):
        self.commit({"backend.tf": ROOT_MODULE, **IGNORED, **old})
        self.commit({"notes.md": "A change.\n", **(new or {})})

    def told(self, form="review -all"):
        ran = self.run_main(*form.split(), "-since=HEAD~")
        return unwrapped(ran.out + ran.err)

    def hides(self, secret, status=2):
        """The status shows that the check has seen the change, and so had a reason to tell the value."""
        self.assertEqual(status, self.run_main("review", "-since=HEAD~").status, self.told())
        leaks = {form: told[max(0, told.lower().index(secret.lower()) - 100):][:160]
                 for form in sampled(FORMS, 2, self._testMethodName) if secret.lower() in (told := self.told(form)).lower()}
        self.assertFalse(leaks)


class InJob(OnLaptop):

    def setUp(self):
        super().setUp()
        os.environ["CI"] = "true"

    def fill_in(self, texts, secret=WORD, placeholder="FILL", status=2):
        """Commit some files, and write a secret over their placeholder as a job would."""
        self.history(texts)
        self.files({name: text.replace(placeholder, secret) for name, text in texts.items()})
        self.hides(secret, status)


class AFileThatGitIgnores(OnLaptop):

    def change(self, ignored):
        def stage(name):
            return {"main.tf": block('variable "stage"', f'default = "{name}"')}
        self.history(stage("old"), stage("new"))
        self.files(ignored)

    def test_keeps_a_word_in_lower_case(self):
        self.change({"local.tf": bucket(f'"{WORD}-${{var.stage}}"')})
        self.hides(WORD)

    def test_keeps_a_number(self):
        self.change({"local.tf": bucket(f'format("%s-%d", var.stage, {NUMBER})')})
        self.hides(NUMBER)

    def test_keeps_a_value_in_json_syntax(self):
        self.change({"local.tf.json": {"resource": {"aws_s3_bucket": {"a": {"bucket": WORD + "-${var.stage}"}}}}})
        self.hides(WORD)

    def test_keeps_what_it_gives_to_a_committed_module(self):
        self.commit({"store/main.tf": block('variable "name"') + bucket("var.name")})
        self.change({"local.tf": block('module "m"', 'source = "./store"', f'name = "{WORD}-${{var.stage}}"')})
        self.hides(WORD)

    def test_keeps_the_key_of_an_instance(self):
        self.change({"local.tf": bucket("var.stage", f'for_each = toset(["{WORD}"])')})
        self.hides(WORD)


class AnErrorInAFileThatGitIgnores(OnLaptop):

    def error(self, name, text, secret=WORD):
        self.history({"main.tf": bucket('"old"') + block('variable "gone"', "default = 1")}, {"main.tf": bucket('"new"')})
        self.files({name: text})
        self.assertIn(name, self.told())
        self.hides(secret, self.run_main("review", "-since=HEAD~").status)

    def test_quotes_no_text(self):
        self.error("local.tf", local(f'["{WORD}", var.gone]'))
        self.assertIn("in no commit", self.told())

    def test_quotes_no_number(self):
        self.error("local.tf", local(f"{NUMBER} + var.gone"), NUMBER)

    def test_quotes_no_line_of_a_heredoc(self):
        self.error("local.tf", f"locals {{\n  name = <<END\n{WORD} ${{var.gone}}\nEND\n}}\n")

    def test_quotes_no_json(self):
        self.error("local.tf.json", f'{{"locals": {{"name": "{WORD}",}}}}')

    def test_quotes_no_value_that_lacks_its_quotes(self):
        self.error("local.tf", local(f"{WORD} + var.gone"))


class AnUntrackedFileOfAJob(InJob):

    def change(self, text, untracked, secret=WORD):
        self.history({"main.tf": text})
        self.files(untracked)
        self.hides(secret)

    def test_keeps_an_overridden_argument(self):
        self.change(bucket('"old"'), {"override.tf": bucket(f'"{WORD}"')})
        self.assertIn("in no commit", self.told())

    def test_keeps_an_overridden_number(self):
        self.change(volume(99999), {"a_override.tf": block("aws_ebs_volume.a", f"size = {NUMBER}",
                                                            f'availability_zone = "z{NUMBER}"')}, NUMBER)

    def test_keeps_an_overridden_local_in_json_syntax(self):
        self.change(local('"old"') + bucket("upper(local.name)"), {"override.tf.json": {"locals": {"name": WORD}}})

    def test_keeps_a_variable(self):
        self.change(block('variable "name"', 'default = "old"') + bucket('"a-${var.name}"'),
                    {"terraform.tfvars": f'name = "{WORD}"\n'})

    def test_keeps_a_number_in_a_map_of_variables(self):
        self.change(block('variable "pins"', "default = { a = 1 }") + bucket("tostring(var.pins.a)"),
                    {"job.auto.tfvars.json": {"pins": {"a": int(NUMBER)}}}, NUMBER)


class WhatAJobWritesIntoATrackedFile(InJob):

    def test_is_hidden_in_an_argument(self):
        self.fill_in({"main.tf": bucket('"FILL"')})

    def test_is_hidden_as_a_number(self):
        self.fill_in({"main.tf": bucket("11111")}, NUMBER, "11111")

    def test_is_hidden_behind_a_local_and_a_function(self):
        self.fill_in({"main.tf": bucket("upper(local.name)"), "names.tf": local('"FILL"')})

    def test_is_hidden_in_a_heredoc(self):
        self.fill_in({"main.tf": "locals {\n  name = <<END\nFILL\nEND\n}\n" + bucket("trimspace(local.name)")})

    def test_is_hidden_in_json_syntax(self):
        self.fill_in({"main.tf.json": json.dumps({"locals": {"name": "FILL"}, "resource": {
            "aws_s3_bucket": {"a": {"bucket": "${local.name}"}}}}, indent=2)})

    def test_is_hidden_inside_a_module(self):
        self.fill_in({"main.tf": block('module "m"', 'source = "./store"', 'name = "FILL"'),
                      "store/main.tf": block('variable "name"') + bucket('"a-${var.name}"')})

    def test_is_hidden_behind_the_output_of_a_module(self):
        self.fill_in({"main.tf": block('module "m"', 'source = "./names"') + bucket("module.m.name"),
                      "names/main.tf": block('output "name"', 'value = "FILL"')})

    def test_is_hidden_in_a_tfvars_file(self):
        self.fill_in({"main.tf": block('variable "name"') + bucket("var.name"), "terraform.tfvars": 'name = "FILL"\n'})

    def test_is_hidden_in_a_data_file(self):
        self.fill_in({"main.tf": local('yamldecode(file("a.yaml"))') + bucket("local.name.key"), "a.yaml": "key: FILL\n"})

    def test_is_hidden_in_a_file_beside_the_module(self):
        self.fill_in({"main.tf": bucket('"a-${trimspace(file("${path.module}/a.txt"))}"'), "a.txt": "FILL\n"})

    def test_is_hidden_in_a_template(self):
        self.fill_in({"main.tf": bucket('templatefile("a.tpl", { a = 1 })'), "a.tpl": "FILL-${a}"})

    def test_is_hidden_in_the_inputs_of_a_unit(self):
        self.fill_in({"main.tf": block('variable "name"') + bucket("var.name"),
                      "terragrunt.hcl": 'inputs = {\n  name = "FILL"\n}\n'})

    def test_is_hidden_in_a_text_file_that_a_unit_reads(self):
        self.fill_in({"main.tf": block('variable "name"') + bucket("var.name"), "name.txt": "FILL",
                      "terragrunt.hcl": 'inputs = {\n  name = file("name.txt")\n}\n'})

    def test_is_hidden_in_the_key_of_an_instance(self):
        self.fill_in({"main.tf": bucket("each.key", 'for_each = toset(["FILL"])')})

    def test_is_hidden_in_the_key_of_a_map(self):
        self.fill_in({"main.tf": block("terraform_data.a", "triggers_replace = { FILL = 1 }")}, status=0)

    def test_is_hidden_in_the_region_of_a_provider(self):
        self.fill_in({"main.tf": block('provider "aws"', 'region = "FILL"') + bucket('"a"')}, status=3)

    def test_is_hidden_in_the_settings_of_a_backend(self):
        self.fill_in({"backend.tf": block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "FILL"')),
                      "main.tf": bucket('"a"')}, status=3)

    def test_is_hidden_where_an_error_tells_a_value(self):
        self.fill_in({"main.tf": bucket('"a"', "count = local.name"), "names.tf": local('"7"')}, WORD, "7", 1)

    def test_is_hidden_where_a_committed_line_looks_it_up(self):
        self.history({"main.tf": local('{ only = "a" }') + bucket("local.name[var.key]"),
                      "keys.tf": block('variable "key"', 'default = "only"')})
        self.files({"keys.tf": block('variable "key"', f'default = "{WORD}"')})
        self.assertIn("does not exist", self.told())
        self.hides(WORD, self.run_main("review", "-since=HEAD~").status)

    def test_is_hidden_if_it_looks_like_a_token(self):
        self.fill_in({"main.tf": bucket("each.key", 'for_each = toset(["FILL"])')}, TOKEN)


class WhatIsCommitted(InJob):

    def test_is_shown_beside_a_secret_that_is_unknown(self):
        rest = block('variable "team"') + block('variable "key"') + local('[{ name = "API_KEY", value = var.key }]')
        self.history({"main.tf": rest + bucket('"${var.team}-drafts"')}, {"main.tf": rest + bucket('"${var.team}-uploads"')})
        self.assertRegex(self.told(), "drafts.*uploads")

    def shows_both_names(self):
        for form in ("review", "review -format=markdown", "diff", "why"):
            self.assertRegex(self.told(form), "before.*after", form)

    def test_is_shown_after_a_job_has_formatted_it(self):
        self.history({"main.tf": bucket('"before"')}, {"main.tf": 'resource "aws_s3_bucket" "a" {\nbucket="after"\n}\n'})
        self.files({"main.tf": bucket('"after"')})
        self.shows_both_names()

    def test_is_shown_beside_an_ignored_provider(self):
        self.history({"main.tf": bucket('"a-${local.name}"') + local('"before"')},
                     {"main.tf": bucket('"a-${local.name}"') + local('"after"')})
        self.files({"provider.tf": block('provider "aws"', 'region = "eu-west-1"', f'token = "{TOKEN}"')})
        self.shows_both_names()
        self.hides(TOKEN)

    def test_is_shown_beside_a_line_that_a_job_has_written(self):
        self.history({"main.tf": bucket('"before"', 'tags = { a = "FILL" }')},
                     {"main.tf": bucket('"after"', 'tags = { a = "FILL" }')})
        self.files({"main.tf": bucket('"after"', f'tags = {{ a = "{WORD}" }}')})
        self.shows_both_names()
        self.hides(WORD)

    def test_is_quoted_by_an_error(self):
        self.history({"main.tf": bucket('"before"')}, {"main.tf": bucket('"after" oops')})
        self.assertIn('"after" oops', self.told())


class AnAuthor(OnLaptop):

    def test_sees_an_edit_of_a_tracked_file_except_in_what_is_made_to_be_posted(self):
        self.history({"main.tf": bucket('"old"')})
        self.files({"main.tf": bucket(f'"{TOKEN}"')})
        for form in ("review", "review -json", "diff", "why"):
            self.assertIn(TOKEN, self.told(form), form)
        for form in ("review -format=markdown", "review -format=sarif"):
            self.assertIn("aws_s3_bucket.a", self.told(form))
            self.assertNotIn(TOKEN, self.told(form), form)

    def test_sees_a_file_that_is_not_added_yet(self):
        self.history({"main.tf": bucket('"old"')})
        self.files({"override.tf": bucket(f'"{TOKEN}"')})
        self.assertIn(TOKEN, self.told())

    def test_sees_the_line_of_a_typo(self):
        self.history({"main.tf": bucket('"old"')})
        self.files({"main.tf": bucket(f'"{WORD}" oops')})
        self.assertIn(f'"{WORD}" oops', self.told())

    def test_is_no_job_if_the_variable_says_false(self):
        os.environ["CI"] = "false"
        self.test_sees_a_file_that_is_not_added_yet()


class ARisk(OnLaptop):

    def setUp(self):
        super().setUp()
        call = block('module "db"', 'source = "example/db/aws"', 'version = "VERSION"')
        self.history({"main.tf": call.replace("VERSION", "1.0.0")}, {"main.tf": call.replace("VERSION", "2.0.0")})

    def test_exits_with_3_unless_only_failures_count(self):
        statuses = [self.run_main("review", "-since=HEAD~", *words).status
                    for words in ([], ["-json"], ["-fail-on=risk"], ["-fail-on=fail"])]
        self.assertEqual([3, 3, 3, 0], statuses)

    def test_asks_for_an_option_on_the_command_line(self):
        self.assertIn("Rerun with -get", self.told("review"))

    def test_asks_for_an_argument_of_the_hook_under_pre_commit(self):
        os.environ["PRE_COMMIT"] = "1"
        self.assertIn("args: [-get]", self.told("review"))
        self.assertNotIn("Rerun with -get", self.told("review"))


def state_at(key):
    return block("terraform", block('backend "s3"', 'bucket = "states"', f'key = "{key}"'))


class AStackBehindAChange(InJob):
    READER = state_at("store") + block("data.terraform_remote_state.names", 'backend = "s3"',
                                       'config = { bucket = "states", key = "names" }')
    NAMES = "data.terraform_remote_state.names.outputs.names"

    def follow(self, file, *arguments):
        def writer(suffix):
            return state_at("names") + block('variable "customers"', "default = {}") + block(
                'output "names"', f'value = {{ for name, place in var.customers : name => "${{place}}-{suffix}" }}')
        self.commit({**IGNORED, "names/main.tf": writer(1), "names/a.auto.tfvars": "customers = {}\n",
                     "store/main.tf": self.READER + block("aws_s3_bucket.a", *arguments)})
        self.commit({"names/main.tf": writer(2)})
        self.files({f"names/{file}": f'customers = {{ {WORD} = "north" }}\n'})
        for form in ("review -all", "review -format=markdown", "diff -all -json", "graph -format=html"):
            self.assertNotIn(WORD, self.told(form))
        self.assertRegex(self.told(), r"store\b.* loses ")

    def test_shows_no_key_of_an_ignored_file(self):
        self.follow("local.auto.tfvars", f"for_each = {self.NAMES}", "bucket = each.value")

    def test_shows_no_key_that_a_job_has_written_into_a_tracked_file(self):
        self.follow("a.auto.tfvars", f"for_each = {self.NAMES}", "bucket = each.value")

    def test_names_no_such_key_as_the_origin_of_a_value(self):
        self.follow("local.auto.tfvars", f"bucket = values({self.NAMES})[0]")


class AnErrorOfValidate(InJob):
    CALL = block('module "m"', 'source = "./m"', 'url = jsondecode(file("local.json")).url', 'size = "large"')
    MODULE = block('variable "size"', "type = number") + block('variable "url"', block(
        "validation", 'condition = startswith(var.url, "https:")', 'error_message = "Not secure: ${var.url}"'))

    def validated(self, text, **others):
        self.history({"main.tf": text, **others})
        self.files({"local.json": json.dumps({"url": WORD, TOKEN: 1})})
        told = self.refused("validate") + self.run_main("validate", "-json").out
        self.assertNotRegex(told, f"(?i){WORD}|{TOKEN}")
        return unwrapped(told)

    def test_has_no_message_that_repeats_a_value_of_a_job(self):
        self.assertIn("Invalid value for variable", self.validated(bucket('"a"') + self.CALL, **{"m/main.tf": self.MODULE}))

    def test_lists_no_keys_of_such_a_file(self):
        self.assertIn("Unsupported attribute", self.validated(bucket('jsondecode(file("local.json")).name')))

    def test_shows_nothing_that_is_computed_from_it_in_a_stack_of_the_four_types(self):
        self.assertIn("line 2", self.validated(local('{ (upper(file("local.json"))) = 1 }.name'), **{"backend.tf": ""}))

    def test_keeps_its_details_if_it_is_about_another_argument(self):
        self.assertIn("a number is required", self.validated(bucket('"a"') + self.CALL, **{"m/main.tf": self.MODULE}))


class TheLawOfSecrets(Committed):
    LOSS = cross.FOLDER / "providers" / "deleted-zone-of-a-provider-with-two-publishers-fails.txt"

    def faults(self):
        """Try each place, and not only those that a seed would draw."""
        with mock.patch.object(Random, "sample", lambda _, among, count: among if "an ignored file" in among else among[:count]):
            return cross.faults_of("secrets", self.LOSS, 1)

    def test_holds_in_each_place(self):
        self.assertEqual([], self.faults())

    def test_fails_in_each_place_if_nothing_is_hidden(self):
        with mock.patch.object(main.GitDisk, "note_origin", lambda *_: None):
            with mock.patch.object(main.GitDisk, "is_in_no_commit", lambda *_: False):
                faults = "\n".join(self.faults())
        self.assertEqual([], [place for place in cross.law_of_secrets.PLACES if f"in {place}," not in faults])


HOOK = "MadeUp0"
FORM_WORDS = (["review", "-json"], ["review", "-format=markdown", "-all"], ["review", "-format=sarif"], ["graph", "-format=html"])
VARIABLE = block('variable "hook"')


class WhatIsInNoCommit(Committed):

    def change(self, value, before=VARIABLE, **others):
        self.commit({"main.tf": before + bucket('"a"'), ".gitignore": "secret*\n", **others})
        self.files({"main.tf": before + bucket(value)})

    def is_hidden(self, *words, forms=(*FORM_WORDS, ["review", "-all"])):
        for form in forms:
            ran = self.run_main(*form, "-since=HEAD", *words)
            self.assertIn("aws_s3_bucket.a", ran.out, form)
            self.assertNotIn(HOOK, ran.out + ran.err, form)
        self.assertEqual(["data-loss"], [each["rule"] for each in self.reviewed({}, *words)[1]["findings"]])

    def test_a_variable_of_the_shell(self):
        self.change("var.hook")
        with mock.patch.dict(os.environ, TF_VAR_hook=HOOK):
            self.is_hidden()

    def test_a_value_on_the_command_line(self):
        self.change("var.hook")
        self.is_hidden(f"-var=hook={HOOK}")

    def test_a_file_of_variables_that_git_ignores(self):
        self.change("var.hook")
        self.files({"secret.auto.tfvars": f'hook = "{HOOK}"'})
        self.is_hidden()

    def test_a_file_of_variables_outside_of_the_repository(self):
        self.change("var.hook")
        with temporary_directory() as outside:
            Path(outside, "a.tfvars").write_text(f'hook = "{HOOK}"')
            self.is_hidden(f"-var-file={outside}/a.tfvars")

    def test_a_file_that_is_not_added_shows_only_to_its_author(self):
        self.change("var.hook")
        self.files({"made.auto.tfvars": f'hook = "{HOOK}"'})
        self.is_hidden(forms=FORM_WORDS)
        self.assertIn(HOOK, self.run_main("review", "-since=HEAD").out)
        self.git("add -A")
        self.assertIn(HOOK, self.run_main("review", "-since=HEAD", "-json").out)

    def test_what_a_function_reads_from_an_ignored_file(self):
        for read in ('yamldecode(file("secret.yaml")).hook', 'templatefile("secret.yaml", {})'):
            self.change(read, before=f"# {read}\n")
            self.files({"secret.yaml": f"hook: {HOOK}"})
            self.is_hidden()

    def test_a_local_or_a_default_in_an_ignored_override(self):
        before = block("locals", 'hook = "a"') + block('variable "hook"', 'default = "a"')
        self.change('"${local.hook}${var.hook}"', before + block('output "a"', "value = local.hook"))
        self.files({"secret_override.tf": before.replace('"a"', f'"{HOOK}"')})
        self.is_hidden()

    def test_a_hidden_name_still_has_to_fit_the_id_of_its_import(self):
        self.commit({"main.tf": VARIABLE})
        text = VARIABLE + bucket("var.hook") + block("import", "to = aws_s3_bucket.a", 'id = "other"')
        _, found = self.reviewed({"main.tf": text}, f"-var=hook={HOOK}")
        self.assertEqual(("risk", False), (found["verdict"], HOOK in str(found)))

    def test_what_a_unit_reads_from_an_ignored_file(self):
        self.change("var.hook", **{"terragrunt.hcl": 'inputs = { hook = read_terragrunt_config("secret.hcl").locals.hook }'})
        self.files({"secret.hcl": block("locals", f'hook = "{HOOK}"')})
        self.is_hidden()

    def test_the_real_tools_do_not_take_it_for_a_secret(self):
        self.commit({"main.tf": VARIABLE, ".gitignore": "secret*\n"})
        uses = block('output "a"', 'value = [var.hook, file("secret.txt")]') + block('output "b"', 'value = file("secret.txt")')
        uses += block("aws_vpc.a", 'for_each = toset([var.hook, file("secret.txt")])')
        status, found = self.reviewed({"main.tf": VARIABLE + uses, "secret.txt": HOOK}, f"-var=hook={HOOK}x")
        self.assertEqual((0, "pass"), (status, found["verdict"]))
        self.assertNotIn(HOOK, str(found))
