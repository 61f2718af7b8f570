"""Each typo is found where it is, and the message says what would be right. A "§" marks that place."""
import json

from native import ROOT_MODULE, Committed, block

from read.marked_errors import OTHER_TYPE, Typos


class EveryExpressionIsParsed(Typos):

    def test_also_one_that_no_command_uses(self):
        self.check({block("x_y.a", block("lifecycle", "ignore_changes = [a\n§b]")): "comma",
                    block("terraform", block("required_providers", "aws = { source = §'a/b' }")): "double quotes",
                    block("terraform", block('backend "s3"', "key = §'a'")): "double quotes",
                    block("locals", "a = { b = 1 +§, b = 2 }"): "Expected a value",
                    block("x_y.a", "depends_on = [aws_vpc.other §aws_vpc.other]"): "comma"})

    def test_a_line_break_ends_an_entry_of_an_object_also_inside_a_call(self):
        self.in_a_block({"v = merge({\n a = var.x§.\n b = 1\n})": "after this dot",
                         "v = merge({\n a =§\n 1\n})": "Expected a value",
                         "v = merge({\n a = true\n §? 1 : 2\n})": "Expected a value"})

    def test_it_does_not_inside_further_brackets(self):
        self.root(block("x_y.a", "v = merge({ # a\n\n a = (true\n ? 1\n : 2), // b\n c = {\n for k in [] :\n k => k\n }\n})"))
        self.done("validate")


class TheMessage(Typos):

    def test_it_names_a_missing_sign(self):
        self.in_a_block({'v = ["a"\n§"b"]': 'Expected a comma or "]", but found a string.',
                         "v = max(1 §2)": 'Expected a comma or ")", but found a number.',
                         "v = { a = 1 §b = 2 }": "Expected a comma or a line break, but found a name.",
                         "v = merge({ a = 1 §b = 2 })": "Expected a comma or a line break",
                         'v §"a"': 'Expected "="', "v §[1]": 'Expected "="', "v §var.a": 'Expected "="',
                         "v = {\n a §1\n b = 2\n}": 'Expected "="', 'v = {\n "a" §1\n}': 'Expected "="',
                         "v = merge({ a §1 })": 'Expected "="', "v = true ? 1 §2": 'Expected ":"'})

    def test_it_shows_the_line_that_lacks_a_comma(self):
        self.root(block("x_y.a", 'v = [\n"a"\n# b\n"c"\n]'))
        self.assertIn('line 5:\n   3:   "a"\n   5:   "c"\n', self.run_main("validate").err)
        self.files({"main.tf": OTHER_TYPE, "terraform.tfvars": 'v = [\n"a"\n"c"\n]'})
        self.assertIn('line 3:\n   2: "*"\n   3: "*"\n', self.run_main("validate").err)

    def test_it_blames_the_line_that_ends_in_an_operator(self):
        self.in_a_block({'v = true ?§\n"a" :\n"b"': "in parentheses", "v = true &&§ # c\nfalse": "in parentheses",
                         'v = {\n a = true ? "a" :§\n "b"\n}': "in parentheses", "v = max({ a = 1 +§\n 2 })": "in parentheses"})
        self.root("")
        self.check({"a = 1 +§\n2": "in parentheses"}, "terraform.tfvars")

    def test_it_names_a_sign_too_many(self):
        self.in_a_block({"v = 1§,": "Remove this comma", "v = [1,§, 2]": "Remove this comma", "v {}§,": "Remove this comma",
                         "v = { a = 1,§, }": "Remove this comma", 'v = "a"§;': "semicolon", "v {}§;": "semicolon",
                         "v = 1§~": 'found "~"', "v = §~1": 'found "~"'})

    def test_it_calls_curly_quotes_what_they_are(self):
        self.in_a_block({"v = §“a”": "curly", 'v = "a§”': "curly", "v = [§‘a’]": "curly"})
        self.check({'resource "x_y" §“a” {}\n': "curly"})

    def test_it_calls_a_merge_conflict_what_it_is(self):
        conflict = "§<<<<<<< HEAD\nX\n=======\nX\n>>>>>>> other\n"
        self.check({start + conflict.replace("X", line) + end: "Merge conflict" for start, line, end in (
            ("", "locals {}", ""), ("locals {\n", "a = 1", "}"), ("locals {\na = max(\n", "1,", ")\n}"))})
        self.root("")
        self.check({"{\n" + conflict: "Merge conflict"}, "main.tf.json")

    def test_it_fits_the_mistake_in_a_json_file(self):
        self.check({'{"locals": {"a": §True}}': "true, false and null", '§```json\n{}\n```': "Markdown", "§": "empty",
                    '{"locals": {"a": §var.b}}': "inside a string", '{"locals": {"a": §“b”}}': "curly",
                    '{"resource": {"x_y": {"a": {"depends_on": [§"${aws_vpc.other}"]}}}}': "without ${ }"}, "main.tf.json")


class InATfvarsFile(Typos):

    def test_a_fault_has_its_place(self):
        self.check({'a = [\n  "x"\n  §"y"\n]': "comma", 'a = {\n  b = 1\n  c = §var.d\n}': "without references",
                    'a = 1\nb §"x"': 'Expected "="'}, "terraform.tfvars")

    def test_so_has_a_value_of_the_wrong_type(self):
        self.files({"terraform.tfvars": '\na = "x"', "main.tf": OTHER_TYPE + block('variable "a"', "type = number")})
        self.assertIn('on terraform.tfvars line 2:\n   2: a = "*"', self.run_main("order").err)

    def test_what_a_pipeline_decrypts_or_fills_in_is_no_typo(self):
        for text in ("\0GITCRYPT\0", 'a = "${STAGE}"'):
            self.files({"terraform.tfvars": text, "main.tf": OTHER_TYPE})
            self.done("validate")

    def test_its_line_is_shown_without_any_value(self):
        self.assertEqual('token = ["******" "*"]', self.error('token = ["a,[b]=" §"c"]', "terraform.tfvars")["snippet"]["code"])
        for text in ('a = "x" §hunter2', "a §hunter2", "a = §'hunter2'", 'a = §"hunter2', "a = §hunter2", "hunter2§"):
            self.assertNotIn("hunter", json.dumps(self.error(text, "terraform.tfvars")))


class InAPullRequest(Committed):

    def test_a_new_typo_fails(self):
        text = ROOT_MODULE + block("aws_vpc.a", "lifecycle { ignore_changes = [a, b] }")
        self.commit({"main.tf": text})
        self.assertEqual(["invalid"], [rule for rule, _ in self.found({"main.tf": text.replace(",", "")})])

    def test_so_does_one_in_a_file_of_terragrunt(self):
        self.commit({"app/main.tf": block("aws_vpc.a"), "app/terragrunt.hcl": "inputs = { a = [1, 2] }"})
        self.assertIn("comma", str(self.found({"app/terragrunt.hcl": "inputs = { a = [1 2] }"})))

    def test_an_old_typo_hides_no_other_block(self):
        text = ROOT_MODULE + block("aws_vpc.a", "lifecycle { ignore_changes = [a b] }")
        self.commit({"main.tf": text + block("aws_s3_bucket.b")})
        self.assertEqual(["data-loss"], [rule for rule, _ in self.found({"main.tf": text})])
