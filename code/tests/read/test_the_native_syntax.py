"""The native syntax as real files write it: where an expression ends, what it refers to, which names are no references.

Syntax of the newer releases of Terraform and OpenTofu, and the edges that it makes.
Each typo is found where it is, and the message says what would be right. A "§" marks that place.
"""
import json
import os

from native import ROOT_MODULE, Committed, Stacks, block, drawing, nodes, plain
from read.marked_errors import OTHER_TYPE, Typos
from support import InStack, main, write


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


LAMPS = 'resource "cloud_lamp" "a" {}\nresource "cloud_lamp" "b" {}\n'


class Edges(InStack):
    """Who waits for whom."""

    def assert_waits(self, text: str, first: str, second: str, **modules: str) -> None:
        """Check that one waits for the other, and not the other way round."""
        write(self.directory, "main.tf", text)
        for name, content in modules.items():
            os.makedirs(self.path(name), exist_ok=True)
            write(self.path(name), "main.tf", content)
        ran = self.run_main("why", first, second)
        self.assertEqual(ran.status, 0, ran.out + ran.err)
        self.assertEqual(self.run_main("why", second, first).status, 1)

    TRIGGER = LAMPS + """
action "cloud_call" "ring" {
  config {
    on = cloud_lamp.b.id
  }
}
resource "cloud_door" "front" {
  lifecycle {
    action_trigger {
      events  = [%s]
      actions = [action.cloud_call.ring]
    }
  }
}
"""

    def test_an_action_runs_after_the_resource_that_triggers_it(self) -> None:
        self.assert_waits(self.TRIGGER % "after_create", "action.cloud_call.ring", "cloud_door.front")
        self.assert_waits(self.TRIGGER % "after_create", "action.cloud_call.ring", "cloud_lamp.b")

    def test_or_before_it(self) -> None:
        self.assert_waits(self.TRIGGER % "before_update", "cloud_door.front", "action.cloud_call.ring")

    def status_with_caller(self, versions: str, event: str = "before_update", named: str = "cloud_door.front.id") -> int:
        text = (self.TRIGGER % event).replace("cloud_lamp.b.id", named) + "locals { door = cloud_door.front.id }\n"
        write(self.directory, "main.tf", f'terraform {{ required_version = "{versions}" }}\nmodule "m" {{ source = "./m" }}\n')
        os.makedirs(self.path("m"), exist_ok=True)
        write(self.path("m"), "main.tf", text)
        return self.run_main("validate").status

    def test_from_terraform_1_16_on_an_action_may_name_the_resource_that_calls_it(self) -> None:
        for versions, event in ((">= 1.16", "before_update"), ("1.17.1", "before_create, after_create"),
                                (">= 1.0", "before_destroy")):
            self.assertEqual(0, self.status_with_caller(versions, event), versions)
            self.assertEqual(0, self.run_main("why", "module.m.cloud_door.front", "module.m.action.cloud_call.ring").status)

    def test_but_not_where_an_earlier_version_may_run_nor_through_another_block(self) -> None:
        self.assertEqual([1, 1, 1], [self.status_with_caller("~> 1.15.0"), self.status_with_caller(">= 1.14"),
                                     self.status_with_caller(">= 1.16", named="local.door")])

    def test_an_instance_of_a_provider_waits_for_its_settings_and_its_key(self) -> None:
        text = LAMPS + ('provider "cloud" {\n  alias    = "w"\n  for_each = toset(["n"])\n  host     = other_host.a.id\n}\n'
                        'resource "other_host" "a" {}\nresource "cloud_door" "c" {\n  provider = cloud.w[%s]\n}\n')
        self.assert_waits(text % '"n"', "cloud_door.c", "other_host.a")
        self.assert_waits(text % "other_host.a.name", "cloud_door.c", "other_host.a")

    def test_a_module_that_gets_one_too(self) -> None:
        self.assert_waits(
            'provider "cloud" {\n  alias = "w"\n  host  = other_host.a.id\n}\nresource "other_host" "a" {}\n'
            'module "m" {\n  source    = "./m"\n  providers = { cloud = cloud.w["n"] }\n}\n',
            "module.m.cloud_lamp.x", "other_host.a", m='resource "cloud_lamp" "x" {}\n')

    def test_enabled_holds_for_all_in_a_module(self) -> None:
        self.assert_waits(LAMPS + 'module "m" {\n  source = "./m"\n  lifecycle {\n    enabled = cloud_lamp.a.on\n  }\n}\n',
                          "module.m.cloud_lamp.x", "cloud_lamp.a", m='resource "cloud_lamp" "x" {}\n')

    def test_a_variable_called_enabled_holds_for_its_users_alone(self) -> None:
        write(self.directory, "main.tf", LAMPS + 'module "m" {\n  source  = "./m"\n  enabled = cloud_lamp.a.on\n}\n')
        os.makedirs(self.path("m"))
        write(self.path("m"), "main.tf", 'variable "enabled" {}\nresource "cloud_lamp" "x" {}\n')
        self.assertEqual(self.run_main("why", "module.m.cloud_lamp.x", "cloud_lamp.a").status, 1)

    def test_what_is_imported_into_a_module_waits_for_its_id(self) -> None:
        self.assert_waits(LAMPS + 'import {\n  to = module.m.cloud_lamp.x["k"]\n  id = cloud_lamp.a.id\n}\n'
                          'module "m" {\n  source = "./m"\n}\n',
                          "module.m.cloud_lamp.x", "cloud_lamp.a", m='resource "cloud_lamp" "x" {}\n')

    def test_such_an_id_needs_its_edge_even_beside_depends_on(self) -> None:
        write(self.directory, "main.tf", 'resource "x_y" "a" {}\nresource "x_y" "b" {\n  depends_on = [x_y.a]\n}\n'
              'import {\n  to = x_y.b\n  id = x_y.a.id\n}\n')
        self.assertIn("id uses .id", self.done("why", "x_y.b", "x_y.a"))
        self.assertNotIn("dashed", self.done("graph"))


class ComputedSources(InStack):
    MAIN = 'variable "flavor" {}\nmodule "box" {\n  source = "./boxes/${var.flavor}"\n}\n'

    def test_such_a_module_is_not_here_before_init(self) -> None:
        write(self.directory, "main.tf", self.MAIN)
        self.assertIn("module.box", self.done("order"))

    def test_and_where_init_found_it_afterwards(self) -> None:
        write(self.directory, "main.tf", self.MAIN)
        for name in (".terraform/modules", "boxes/red"):
            os.makedirs(self.path(name))
        write(self.path("boxes/red"), "main.tf", LAMPS)
        write(self.path(".terraform/modules"), "modules.json", {"Modules": [
            {"Key": "box", "Source": "./boxes/red", "Dir": "boxes/red"}]})
        self.assertIn("module.box.cloud_lamp.a", self.done("order"))


class Overrides(InStack):
    """Inner blocks are replaced type by type, as in the real tools."""

    def needs(self, override: str) -> object:
        """Return what the resource needs once a second file has overridden it."""
        write(self.directory, "main.tf", LAMPS + """
resource "cloud_wall" "w" {
  count = 1
  dynamic "egress" {
    for_each = [cloud_lamp.a.id]
    content {}
  }
}
""")
        write(self.directory, "override.tf", f'resource "cloud_wall" "w" {{\n{override}}}\n')
        return [edge["needs"] for edge in json.loads(self.done("graph", "-format=json"))["edges"]]

    def test_another_type_is_added(self) -> None:
        self.assertEqual(self.needs('  dynamic "ingress" {\n    for_each = [cloud_lamp.b.id]\n    content {}\n  }\n'),
                         ["cloud_lamp.a", "cloud_lamp.b"])

    def test_the_same_type_is_replaced(self) -> None:
        self.assertEqual(self.needs("  egress {\n    to = cloud_lamp.b.id\n  }\n"), ["cloud_lamp.b"])

    def test_for_each_may_come_where_count_was(self) -> None:
        self.assertEqual(self.needs("  for_each = { x = cloud_lamp.b.id }\n"), ["cloud_lamp.a", "cloud_lamp.b"])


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
