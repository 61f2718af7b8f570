"""The native syntax as real files write it: where an expression ends, what it refers to, which names are no references."""

from native import Stacks, drawing, nodes, plain

import main


class Expressions(Stacks):
    """Which of the resources a, b, c and d an expression refers to."""

    def test_operators_calls_and_conditionals_are_looked_into(self) -> None:
        for expression, expected in (
                ('terraform_data.a.id != "" ? terraform_data.b.id : terraform_data.c.id', "a b c"),
                ('!can(terraform_data.a.id) || 1.5 + 2 > length(terraform_data.b.id) && -1 <= 3 % 2', "a b"),
                ('format("%s", [terraform_data.a.id, terraform_data.b.id]...)', "a b"),
                ('(terraform_data.a.id)', "a"),
                ('{ a = 1 }.a', ""),
                ('[terraform_data.a.id][0]', "a"),
                ('terraform_data.a.output[terraform_data.b.id].x', "a b"),
                ('provider::x::f(terraform_data.a.id)', "a")):
            with self.subTest(expression):
                if "::" in expression:  # the real tool would want that provider
                    found = main.references_in(main.template_tree(f"${{{expression}}}"))
                    self.assertEqual(["terraform_data.a"], [use.target for use in found])
                else:
                    self.assertEqual(expected, self.uses(expression))

    def test_an_expression_ends_at_a_line_break_outside_of_brackets(self) -> None:
        self.assertEqual("a b c", self.uses("""[
    terraform_data.a.id
    ,
    terraform_data.b.id, # the last one
    (
      terraform_data.c.id
    ),
  ]"""))

    def test_inside_brackets_an_operator_may_stand_on_the_next_line(self) -> None:
        self.assertEqual("a b c", self.uses("""(
    terraform_data.a.id != "" // a comment
    ? terraform_data.b.id     /* and
                                 another */
    : terraform_data.c.id
  )"""))

    def test_comments_stand_behind_and_between_everything(self) -> None:
        self.assertEqual("x>a b", self.arrows(plain("a b c") + """
# terraform_data.c
// terraform_data.c "
/* terraform_data.c { */ resource /* here */ "terraform_data" /* too */ "x" { # and here {
  /* before */ input /* between */ = /* in front */ terraform_data.a.id /* behind
  and on */
  triggers_replace = [ # "
    terraform_data.b.id, // ]
    /* terraform_data.c.id */
  ] # }
} // the end"""))

    def test_members_of_an_object_are_parted_by_commas_or_line_breaks(self) -> None:
        self.assertEqual("a b c d", self.uses("""{
    a = terraform_data.a.id, b : terraform_data.b.id
    "c-${terraform_data.c.id}" = 1
    (terraform_data.d.id) = 2
    5 = "number"
  }"""))

    def test_the_keys_of_an_object_are_no_references(self) -> None:
        self.assertEqual("", self.uses("{ terraform_data = 1, var : 2 }"))

    def test_splats_and_legacy_indexes(self) -> None:
        for expression in ("terraform_data.%s[*].id", "terraform_data.%s.*.id", "terraform_data.%s.0.id",
                           "terraform_data.%s[0].id",
                           "terraform_data.%s[length([1])].id", "terraform_data . %s [ 0 ] . id",
                           "terraform_data.%s[0].output[*].x[0]"):
            with self.subTest(expression):
                self.assertEqual("x>many", self.arrows(
                    'resource "terraform_data" "many" { count = 2 }\n'
                    f'resource "terraform_data" "x" {{\n  input = {expression % "many"}\n}}'))

    def test_numbers_are_no_traversals(self) -> None:
        self.assertEqual("", self.uses("[1.5, 1e3, 0.1E-2, -7]"))

    def test_loop_variables_hide_other_names(self) -> None:
        for expression, expected in (
                ("[for x in terraform_data.a.output : x.id if x != terraform_data.b.id]", "a b"),
                ("{ for k, v in terraform_data.a.output : k => v... if v.x }", "a"),
                ("{ for terraform_data in [terraform_data.a] : terraform_data.b => 1 }", "a"),
                ("[for x in [1] : [for y in terraform_data.a.output : x.a + y.b]]", "a"),
                ('"%{ for x in terraform_data.a.output ~} ${x.id} %{ endfor }${terraform_data.b.id}"', "a b"),
                ('"%{ for terraform_data in [1] }${terraform_data.a}%{ endfor }${terraform_data.b.id}"', "b")):
            with self.subTest(expression):
                self.assertEqual(expected, self.uses(expression))


class Strings(Stacks):

    def test_templates_hold_strings_that_hold_templates(self) -> None:
        self.assertEqual("a b", self.uses('"x${join("}", ["${terraform_data.a.id}", "{"])}y${terraform_data.b.id}"'))

    def test_doubled_marks_and_lone_ones_are_text(self) -> None:
        self.assertEqual("a",
                         self.uses('"$${terraform_data.b.id} %%{ if x } 100% $5 $ % ${terraform_data.a.id} \\"${1}\\" \\\\"'))

    def test_directives_refer_too(self) -> None:
        self.assertEqual("a b c", self.uses(
            '"%{ if terraform_data.a.id == "" }x%{ else }${ terraform_data.b.id }%{ endif ~} ${~ terraform_data.c.id ~}"'))

    def test_escapes_stand_for_characters(self) -> None:
        body = main.read_native('locals {\n  x = "a\\n\\t\\"\\\\\\u00e9\\U0001f600$${y}"\n}', "main.tf")["locals"][0]
        self.assertEqual('a\n\t"\\\u00e9\U0001f600$${y}', body["x"])

    def test_a_heredoc_is_a_template_without_escapes(self) -> None:
        self.assertEqual("a b", self.uses("""<<-EOT
      "quoted" \\ ${terraform_data.a.id} }
      EOT is not the end here
      %{ if terraform_data.b.id != "" }$${terraform_data.c.id}%{ endif }
    EOT"""))

    def test_heredocs_stand_in_calls_and_lists(self) -> None:
        self.assertEqual("a b", self.uses("""[trimspace(<<EOT
${terraform_data.a.id} ) ]
EOT
  ), <<-"X"
  X
  , terraform_data.b.id]""".replace('<<-"X"', "<<-X")))

    def test_a_heredoc_keeps_the_line_ends_of_its_file(self) -> None:
        body = main.read_native("locals {\r\n  x = <<E\r\na\r\nb\r\nE\r\n}\r\n", "main.tf")["locals"][0]
        self.assertEqual("a\r\nb\r\n", body["x"])

    def test_a_tab_counts_as_one_space_and_a_blank_line_as_none(self) -> None:
        body = main.read_native("locals {\n  x = <<-E\n\t\ta\n        b\n \n   c\n  E\n}", "main.tf")["locals"][0]
        self.assertEqual("a\n      b\n \n c\n", body["x"])

    def test_the_margin_of_an_indented_heredoc_goes(self) -> None:
        body = main.read_native("locals {\n  x = <<-E\n      a\n        b\n\n      c\n    E\n  y = <<E\n  a\nE\n}",
                                "main.tf")["locals"][0]
        self.assertEqual(("a\n  b\n\nc\n", "  a\n"), (body["x"], body["y"]))


class Blocks(Stacks):

    def test_labels_may_be_written_without_quotes(self) -> None:
        self.assertEqual("x>a", self.arrows(plain("a") + "resource terraform_data x { input = terraform_data.a.id }\nlocals{}"))

    def test_settings_mean_something_at_the_top_level_of_a_block_only(self) -> None:
        self.assertEqual("cloud_box.x>a b c d", self.arrows(plain("a b c d") + """
resource "cloud_box" "x" {
  inner {
    provider   = terraform_data.a.id
    depends_on = terraform_data.b.id
    lifecycle { ignore_changes = terraform_data.c.id }
    count      = [for_each, terraform_data.d.id][1]
  }
}
""".replace("for_each, ", "")))

    def test_a_dynamic_block_names_its_own_value(self) -> None:
        self.assertEqual("cloud_box.x>a b c", self.arrows(plain("a b c") + """
resource "cloud_box" "x" {
  dynamic "rule" {
    for_each = terraform_data.a.output
    labels   = [rule.key]
    content {
      port = rule.value.port
      dynamic "source" {
        for_each = rule.value.sources
        iterator = from
        content { cidr = "${from.value.cidr}${terraform_data.b.id}" }
      }
    }
  }
  dynamic "terraform_data" {
    for_each = terraform_data.c.output
    content { x = terraform_data.value }
  }
}
"""))

    def test_blocks_of_one_type_may_stand_side_by_side(self) -> None:
        self.assertEqual("cloud_box.x>a b", self.arrows(plain("a b") + """
resource "cloud_box" "x" {
  disk { id = terraform_data.a.id }
  disk { id = terraform_data.b.id }
  disk {}
}
"""))


class Files(Stacks):

    def test_a_byte_order_mark_and_line_ends_of_two_signs(self) -> None:
        text = (plain("a") + 'resource "terraform_data" "x" {\n  input = <<E\n${terraform_data.a.id}\nE\n}').replace("\n", "\r\n")
        self.files({"main.tf": b"\xef\xbb\xbf" + text.encode(), "empty.tf": "", "blank.tf": "\n", "comment.tf": "# no line end"})
        self.assertEqual("x>a", drawing(self.done("graph")))

    def test_both_spellings_make_one_stack(self) -> None:
        self.files({"main.tf": plain("a"),
                    "x.tf.json": '{"resource": {"terraform_data": {"x": {"input": "${terraform_data.a.id}"}}}}'})
        self.assertEqual("x>a", drawing(self.done("graph")))

    def test_a_tofu_file_hides_the_tf_file_of_its_name_and_spelling(self) -> None:
        self.files({"a.tf": "broken", "a.tofu": plain("a"), "b.tf": plain("b"), "b.tofu.json": "{}",
                    "c.tf.json": "broken", "c.tofu.json": "{}"})
        self.assertEqual("a b", nodes(self.done("graph")))

    def test_an_override_file_changes_single_arguments(self) -> None:
        self.files({"a_override.tf": 'resource "terraform_data" "x" { input = terraform_data.c.id }',
                    "main.tf": plain("a b c") + """
resource "terraform_data" "x" {
  input            = terraform_data.a.id
  triggers_replace = terraform_data.b.id
}
""", "override.tf": 'resource "terraform_data" "a" { input = terraform_data.b.id }'})
        self.assertEqual("a>b, x>b c", drawing(self.done("graph")))


class Mistakes(Stacks):
    """One error for one mistake: file and line, what was found, what would be right."""

    CASES = [
        ("locals {\n  x = [1, 2\n}", "main.tf line 2", 'Unclosed "["'),
        ("locals {\n  x = 1\n", "main.tf line 1", 'Unclosed "{"'),
        ('locals {\n  x = "a\n}', "main.tf line 2", "Unterminated string"),
        ('locals {\n  x = "${1"\n}', "main.tf line 2", "Unterminated string"),
        ('locals {\n  x = "\\d"\n}', "main.tf line 2", "Invalid escape sequence"),
        ("locals {\n\n  x = <<E\n}", "main.tf line 3", 'End the heredoc with "E" on a line of its own.'),
        ("locals {\n  x =\n}", "main.tf line 2", "Missing value"),
        ("locals {\n  x = 1\n  x = 2\n}", "main.tf line 3", 'Argument "x" is set twice'),
        ("locals {\n  x = 1 2\n}", "main.tf line 2", "Expected a line break, but found a number"),
        ("locals {\n  x = 1e999999999\n}", "main.tf line 2", "has more than 100000 digits"),
        ("locals {\n  x = " + "9" * 100_001 + "\n}", "main.tf line 2", "has more than 100000 digits"),
        ("locals {\n  x = 1e100000\n}", "main.tf line 2", "has more than 100000 digits"),
        ("locals {\n  x = " + "[" * 900 + "]" * 900 + "\n}", "main.tf line 1", "Nested too deeply"),
        ("locals {\n  x = 'a'\n}", "main.tf line 2", 'Use double quotes (")'),
        ("locals {\n  x = 1 +\n}", "main.tf line 2", 'put the expression in parentheses'),
        ("locals {\n  x = ${local.y}\n  y = 1\n}", "main.tf line 2", 'write a reference without ${ }'),
        ("locals {\n  x = true ? 1 : 2 : 3\n}", "main.tf line 2", "Write a condition as TEST ? A : B."),
        ('locals {\n  x = "${HOME:-x}"\n}', "main.tf line 2", 'write "$${" instead'),
        ("locals {\n  - x\n}", "main.tf line 2", "NAME = VALUE"),
        ('variable "x" {\n  default = ["a" "b"]\n}', "main.tf line 2", "Expected a comma"),
        ('variable "x" {\n  type = object({ a = string b = string })\n}', "main.tf line 2", 'Expected a comma or a line break'),
        ('module "x" {\n  sorce = "./x"\n}', "main.tf line 1", "source"),
        ("x = 1", "main.tf line 1", "Only blocks are allowed here"),
        ('resource "terraform_data" {}', "main.tf line 1", 'Write resource "TYPE" "NAME" { ... }.'),
        ("resources {}", "main.tf line 1", 'Did you mean "resource"?'),
    ]

    def test_each_has_its_line_and_its_advice(self) -> None:
        for text, line, advice in self.CASES:
            with self.subTest(text):
                self.root(text)
                errors = self.refused("validate")
                self.assertIn(f"on {line}:", errors)
                self.assertIn(advice, " ".join(errors.split()))
                self.assertEqual(1, errors.count("Error: "), errors)
