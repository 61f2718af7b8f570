"""An error inside a long value is reported at its own line and column. A "§" marks that place."""
from native import Stacks, block
from read.marked_errors import Marked

TEAMS = block("locals", "teams = { red = 1 }")


FORMS = ('jsonencode({\n  a = "X"\n  # X\n  b = §X\n})', '<<E\nX\n  $${X} ${§X}\nE', '<<-E\n    X\n\n      a ${§X}\n    E',
         '"\\n\\u00e9 X ${§X}"', 'upper(\n  "\\tX${lower(\n"\\"${§X}")}")', 'trimspace(<<-E\n    X\n    ${1 + §X}\n  E\n)',
         '[\n  "X",\n  "a${§X}",\n]', '{\n  "X" : "a" == §X\n}', '<<E\n%{ if true ~}\n${§X}\n%{ endif }\nE')


class InEachFormOfAValue(Marked):

    def test_an_undeclared_name(self):
        for form in FORMS:
            self.error(block("terraform_data.a", "input = " + form.replace("X", "var.nobody")))

    def test_a_wrong_key(self):
        for form in FORMS:
            self.error(block("terraform_data.a", "input = " + form.replace("X", "local.teams.pink")), beside=TEAMS)

    def test_a_wrong_sign(self):
        for form in FORMS:
            self.error(block("terraform_data.a", "input = " + form.replace("X", "@")).replace("\n", "\r\n"))

    def test_a_string_of_a_json_file(self):
        self.error('{"locals": {"a":\n  "\\n\\u00e9 var.nobody ${§var.nobody}"}}', "main.tf.json")


class TheCauseOfAnEdge(Stacks):

    def test_it_is_the_line_of_the_reference_and_not_of_an_equal_text(self):
        self.root(block("x_y.b", "v = merge({", '  note = "x_y.a.id"', "  id = x_y.a.id", "})") + block("x_y.a"))
        self.assertIn("main.tf:4", self.done("why", "x_y.b", "x_y.a"))
