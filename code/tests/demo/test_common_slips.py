"""The commonest slips of a learner get a hint, and doing what it says gives a plan."""
import json
import re

from demo.editing import DEMO, in_pet
from support import InStack, main, unwrapped, write

QUOTES = "If you mean a text, put it in double quotes"
WRAP = 'Put an expression inside "${...}"'
VARIABLE = 'variable "v" {}\n'


def pet(lines):
    return f'resource "random_pet" "p" {{\n{lines}\n}}\n'


class WithASlip(InStack):

    def told(self, text, name="main.tf", *words):
        write(self.directory, name, text)
        return unwrapped(self.refused("plan", *words))

    def follow(self, edit, hint, name="main.tf"):
        """Check the hint for the old side of a text with «OLD¦NEW», and plan its new side."""
        self.assertIn(hint, self.told(re.sub(r"(?s)«(.*?)¦.*?»", r"\1", edit), name), edit)
        write(self.directory, name, re.sub(r"(?s)«.*?¦(.*?)»", r"\1", edit))
        self.done("plan")


class ATextWithoutQuotes(WithASlip):

    def test_is_told_to_add_them_in_a_variable_and_in_a_resource(self):
        for text in ("dev", "t3.micro", "us-east-1", "hello world", "30s", "./out/a"):
            for block in ('variable "v" {\ndefault = @\n}', 'variable "v" {\ndefault = 1\ndescription = @\n}', pet("prefix = @")):
                self.follow(block.replace("@", f'«{text}¦"{text}"»'), QUOTES)

    def test_and_in_a_tfvars_file(self):
        write(self.directory, "main.tf", VARIABLE)
        for edit in ('v = «dev¦"dev"»', 'v = [«a¦"a"»]', 'v = { size = «t3.micro¦"t3.micro"» }'):
            self.follow(edit, QUOTES, "terraform.tfvars")

    def test_a_reference_or_a_call_is_not(self):
        for code in ("var.other", "terraform.workspace", "locals.env", "random_pet.p.id", 'upper("a")', '"a-${local.b}"'):
            told = self.told(f'variable "v" {{\ndefault = {code}\n}}')
            self.assertEqual((False, True), (QUOTES in told, "Compute it in a locals block" in told), code)
        for lines in ("prefix = random_pet.q.id", "depends_on = [q]", "prefix = var.v var.v", "prefix = local.",
                      "prefix = terraform.workspace.", "for_each = names"):
            self.assertNotIn(QUOTES, self.told(VARIABLE + pet(lines)))
        self.assertNotIn(QUOTES, self.told('variable "v" {\ntype = list string\n}'))

    def test_beside_a_reference_in_a_default_both_cures_are_told(self):
        self.assertIn(f"{QUOTES}. Otherwise, compute it in a locals block.", self.told('variable "v" {\ndefault = [a, var.x]\n}'))

    def test_quotes_inside_quotes_are_not_taken_for_a_second_argument(self):
        self.assertNotIn("a line of its own", self.told(pet('prefix = "echo "NAME=x" > f"')))


class AWrongBracketInJson(WithASlip):

    def followed(self, text):
        """Return a text after the first step that its error gives, or None if it gives none."""
        with self.assertRaises(main.SyntaxProblem) as raised:
            main.read_json(text)
        step = re.search(r'match: (?:add the missing "(.)"|remove the "(.)"|write "(.)" in place of the "(.)") in column (\d+)'
                         r"(?: of line (\d+))?", raised.exception.detail)
        if not step:
            return None
        line = int(step[6] or text.count("\n", 0, raised.exception.position) + 1)
        start = sum(map(len, text.splitlines(keepends=True)[:line - 1])) + int(step[5]) - 1
        return text[:start] + (step[1] or step[3] or "") + text[start + bool(step[2] or step[4]):]

    def brackets(self, sign):
        return [each.start() for each in main.JSON_TOKEN.finditer(DEMO) if each[0] == sign]

    def test_each_missing_opening_brace_of_the_demo_is_put_back(self):
        for at in self.brackets("{"):
            self.assertEqual(json.loads(DEMO), json.loads(self.followed(DEMO[:at] + DEMO[at + 1:])), at)

    def test_so_is_each_missing_bracket_of_a_list_and_each_one_of_the_other_kind(self):
        slips = [DEMO[:at] + DEMO[at + 1:] for sign in "[]" for at in self.brackets(sign)]
        slips += [DEMO[:at] + other + DEMO[at + 1:] for sign, other in ("[{", "]}", "{[", "}]") for at in self.brackets(sign)]
        for text in slips:
            self.assertEqual(json.loads(DEMO), json.loads(self.followed(text)), text)

    def test_a_bracket_that_may_be_missing_or_too_many_gets_both_steps(self):
        self.assertRegex(self.told(in_pet('"prefix": "a"]'), "main.tf.json"), r'add the missing "\[".*, or remove the "\]"')

    def test_a_pair_of_the_other_kind_is_named(self):
        self.follow(in_pet('"keepers": «["a": "b"]¦{"a": "b"}»'), 'it needs "{" and "}"', "main.tf.json")
        self.follow(in_pet('"depends_on": «{"time_sleep.warm_a"}¦["time_sleep.warm_a"]»'), 'it needs "[" and "]"', "main.tf.json")

    def test_a_wrong_comma_or_colon_is_not_blamed_on_one(self):
        for wrong, words in (('"prefix": "a" "separator": "-"', "','"), ('"prefix": "a": "separator": "-"', "','"),
                             ('"prefix", "a"', "':'")):
            told = self.told(in_pet(wrong), "main.tf.json")
            self.assertEqual((True, False), (f"Expecting {words}" in told, "do not match" in told))


class AJsonExpressionWithoutItsMarks(WithASlip):

    def test_is_told_to_add_them(self):
        for argument, code in (('"for_each": @', r'toset([\"a\"])'), ('"count": @', "length(local.out_dir)"),
                               ('"keepers": @', "{ a = 1 }"), ('"lifecycle": {"enabled": @}', "1 < 2"),
                               ('"lifecycle": {"precondition": {"condition": @, "error_message": "No."}}', "path.module != 1")):
            edit = argument.replace("@", f'"«{code}¦${{{code}}}»"')
            self.follow(DEMO.replace('"random_pet": {', f'"random_pet": {{"q": {{{edit}}},'), WRAP, "main.tf.json")

    def test_a_mere_word_and_native_syntax_are_not(self):
        self.assertNotIn(WRAP, self.told({"resource": {"random_pet": {"p": {"count": "two"}}}}, "main.tf.json"))
        write(self.directory, "main.tf.json", {})
        self.assertNotIn(WRAP, self.told(pet('count = "var.n"')))


class ASettingInTheWrongPlace(WithASlip):

    def test_at_the_top_level_belongs_into_the_terraform_block(self):
        for setting in ("required_providers {}", 'backend "local" {}', 'required_version = ">= 1"'):
            self.follow(f"«¦terraform {{\n»{setting}\n«¦}}»", 'into a "terraform" block')

    def test_inside_lifecycle_belongs_outside(self):
        for setting in ("depends_on = []", "count = 1"):
            self.follow(pet(f"«¦{setting}»\nlifecycle {{\n«{setting}¦»\n}}"), 'Move it out of "lifecycle"')
            write(self.directory, "main.tf", pet(f"lifecycle {{\n{setting}\n}}"))
            self.assertIn('Move it out of "lifecycle"', unwrapped(self.refused("validate")))


class TheVarOption(WithASlip):

    def test_is_told_to_leave_out_the_prefix(self):
        self.assertIn('Leave out "var.": -var=v=VALUE', self.told(VARIABLE, "main.tf", "-var", "var.v=prod"))
        self.assertIn("Write it as -var=NAME=VALUE", self.told(VARIABLE, "main.tf", "-var", "var.v"))

    def test_is_told_to_keep_its_quotes_from_the_shell(self):
        told = self.told('variable "v" { type = list(string) }', "main.tf", "-var=v=[a]")
        self.assertIn("a shell needs inside single quotes", told)


class ASlipOfSyntax(WithASlip):

    def test_two_arguments_on_one_line_need_lines_of_their_own(self):
        hint = "Put each argument and the closing brace on a line of its own, without commas"
        self.follow('resource "random_pet" "p" {«¦\n» length = 2«,¦\n» prefix = "a" «¦\n»}', hint)
        self.follow(pet('length = 2« ¦\n»prefix = "a"'), hint)
        self.follow(pet("length = 2«,¦»"), "Remove this comma")

    def test_a_space_after_the_name_of_a_heredoc_has_to_go(self):
        self.follow(pet("prefix = <<-EOF« ¦»\na\nEOF"), "Remove the space at the end of this line")
        self.follow(pet("prefix = <<« ¦»EOF\na\nEOF"), "Write a name right after <<")

    def test_the_name_of_an_argument_has_no_quotes(self):
        self.follow(pet('«"length"¦length» = 2'), "without quotes")

    def test_a_backslash_does_not_escape_an_interpolation(self):
        self.follow(pet(r'prefix = "«\¦$»${HOME}"'), 'write "$${"')
        self.follow(pet(r'prefix = "a«\¦\\»${path.module}"'), r'For a backslash before a value, write "\\"')
        write(self.directory, "main.tf", "")
        self.follow(in_pet(r'"prefix": "«\¦$»${HOME}"'), 'write "$${"', "main.tf.json")

    def test_utf_16_is_not_told_to_get_a_byte_order_mark(self):
        told = self.told(DEMO.encode("utf-16"), "main.tf.json")
        self.assertEqual((True, False), ("without a byte order mark" in told, "Out-File" in told))


class ANameLikeThatOfAMetaArgument(InStack):

    def test_is_valid_for_a_local_value_an_input_and_a_key(self):
        write(self.directory, "main.tf", """
            resource "terraform_data" "a" { input = "one" }
            locals {
              depends_on           = "old"
              replace_triggered_by = "${terraform_data.a.output}-two"
            }
            module "m" {
              source               = "./m"
              replace_triggered_by = [local.replace_triggered_by, local.depends_on]
            }
            resource "terraform_data" "b" { input = { replace_triggered_by = module.m.o } }
            output "o" { value = terraform_data.b.output.replace_triggered_by }""")
        write(self.directory, "override.tf", 'locals { depends_on = upper("three") }')
        main.make_directories(self.path("m"), 0o755)
        write(self.directory, "m/main.tf", 'variable "replace_triggered_by" {}\n'
                                           'output "o" { value = join("-", var.replace_triggered_by) }')
        self.done("validate")
        self.assertIn("wave 2: terraform_data.b", self.done("order"))
        self.done("apply")
        self.assertEqual("one-two-THREE", self.done("output", "-raw", "o"))
