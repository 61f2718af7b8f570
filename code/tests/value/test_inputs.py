"""Where the variables of a root module come from, and which values are refused."""
import os
import re

from native import block
from tables import Specs


class Given(Specs):

    def declare(self, *lines):
        self.root(block('variable "v"', *lines)
                  + block("x_y.a", "for_each = toset([jsonencode(var.v)])"))


class Precedence(Given):

    def test_each_source_wins_over_those_before_it(self):
        self.declare('default = "default"')
        found = [self.keys()]
        os.environ["TF_VAR_v"] = "environment"
        found.append(self.keys())
        for name in ("terraform.tfvars", "terraform.tfvars.json", "a.auto.tfvars", "b.auto.tfvars"):
            self.files({name: {"v": name} if name.endswith("json") else f'v = "{name}"\n'})
            found.append(self.keys())
        self.files({"c.tfvars": 'v = "c"\n'})
        found += [self.keys("-var=v=option", "-var-file=c.tfvars"),
                  self.keys("-var-file=c.tfvars", "-var=v=option")]
        self.says(" ".join(found), """
            "default" "environment" "terraform.tfvars" "terraform.tfvars.json" "a.auto.tfvars"
                "b.auto.tfvars" "c" "option"
            """)

    def test_a_file_that_may_be_chosen_leaves_its_variables_open(self):
        def with_file(name):
            self.files({f"{self.count}/main.tf": self.text("main.tf"),
                        f"{self.count}/{name}": "v = 2\n"})
            self.count += 1
            return self.keys(place=str(self.count - 1))
        self.count = 0
        self.declare("default = 1")
        self.agree("""
            prod.tfvars
                ->  var.v, which depends on the file that you choose, as with -var-file=prod.tfvars
            env/eu/a/prod.tfvars
                ->  var.v, which depends on the file that you choose, as with
                -var-file=env/eu/a/prod.tfvars
            env/eu/a/b/prod.tfvars  ->  1
            example.tfvars  ->  1
            examples/a.tfvars  ->  1
            .terraform/a.tfvars  ->  1""", with_file)

    def test_the_workspace_is_the_selected_one(self):
        self.root(block("x_y.a", "for_each = toset([terraform.workspace])"))
        found = [self.keys()]
        self.files({".terraform/environment": "stage\n"})
        found.append(self.keys())
        os.environ["TF_WORKSPACE"] = "prod"
        self.says(" | ".join([*found, self.keys()]), """
            terraform.workspace, which is known only if you select a workspace or set TF_WORKSPACE |
                stage | prod""")


class TextOnTheCommandLine(Given):

    def test_the_type_decides_how_it_is_read(self):
        def read(row):
            kind, _, text = row.partition(" gets ")
            self.declare(f"type = {kind}")
            return self.keys(f"-var=v={text}")
        self.agree("""
            string gets [1]  ->  "[1]"
            number gets 1.50  ->  1.5
            list(string) gets [1]  ->  ["1"]
            any gets { a = 1 }  ->  {"a":1}
            list(number) gets [for x in [1] : x]  ->  [1]
            number gets a  ->  Error: Invalid value for var.v -var: a number is required.
            list(string) gets a
                ->  Error: Invalid value for var.v -var: a value such as ["a"] or { a = 1 },
                which a shell needs inside single quotes, is required.
            list(string) gets [upper("a")]
                ->  Error: Invalid value for var.v -var: a value such as ["a"] or { a = 1 },
                which a shell needs inside single quotes, is required.
            tuple([string]) gets []
                ->  Error: Invalid value for var.v -var: a list of 1 element is required.
            object({ a = string }) gets {}
                ->  Error: Invalid value for var.v -var: the attribute "a" is required.""", read)

    def test_a_wrong_option_is_refused(self):
        self.declare()
        self.agree("""
            -var=v  ->  Error: Invalid -var option Write it as -var=NAME=VALUE.
            -var=1v=1  ->  Error: Invalid -var option Write it as -var=NAME=VALUE.
            -var=vv=1
                ->  Error: There is no variable "vv" -var sets it, but the root module does not
                declare it.
            -var-file=none.tfvars
                ->  Error: Invalid tfvars file none.tfvars: File cannot be read: no such file
                or directory.""", self.keys)


class BrokenFiles(Given):

    def test_the_error_has_the_line_but_never_the_text(self):
        self.declare()
        found = []
        for name, text in (("a.tfvars", "v = 1\n}\n"), ("b.tfvars", "\nv = var.secret\n"),
                           ("c.tfvars.json", "[]"), ("d.tfvars", "v = 1".encode("utf-16"))):
            self.files({name: text})
            found.append(self.keys(f"-var-file={name}"))
        self.says("\n".join(found), """
            Error: Invalid tfvars file on a.tfvars line 2: 2: }
                a.tfvars:2: Unexpected "}". Remove it, or open the block above.
            Error: Invalid tfvars file on b.tfvars line 2: 2: v = **********
                b.tfvars:2: "v" must be a valid value, without references or function calls.
            Error: Invalid tfvars file on c.tfvars.json line 1: 1: [] c.tfvars.json:1: Expected a JSON object.
            Error: Invalid tfvars file on d.tfvars line 1: 1: v = * d.tfvars:1: The file is UTF-16.
                Save the file as UTF-8, without a byte order mark. In PowerShell, this converts it:
                [IO.File]::WriteAllText("$PWD/FILE", [IO.File]::ReadAllText("$PWD/FILE"))""")


class Repetition(Specs):

    def test_count_and_for_each_refuse_what_the_real_tools_refuse(self):
        def keys(line):
            self.root(block("x_y.a", line))
            return re.sub(", which has a value that minigraph cannot.*", " fails", self.keys())
        self.agree("""
            count = "2"  ->  0 1
            count = 0 - 1  ->  x_y.a's count at main.tf:2 fails
            count = 1 / 2  ->  x_y.a's count at main.tf:2 fails
            count = one([])  ->  x_y.a's count at main.tf:2 fails
            count = 100001  ->  x_y.a's count, which is too large. The limit is 100,000 instances
            for_each = { b = 1, a = null }  ->  a b
            for_each = concat(["a"])  ->  x_y.a's for_each at main.tf:2 fails
            for_each = toset([1])  ->  x_y.a's for_each at main.tf:2 fails
            for_each = upper("a")  ->  x_y.a's for_each at main.tf:2 fails
            for_each = sensitive({ a = 1 })  ->  a key of x_y.a, which may be a secret""", keys)

    def test_an_argument_of_a_resource_is_known_unless_the_provider_decides_it(self):
        def keys(code):
            self.root(block("x_y.b", 'name = "n"', "none = null", "size = 1", block("disk"),
                            block("lifecycle", "ignore_changes = [size]"))
                      + block("terraform_data.c", "input = [2, 1]") + block("data.x_y.d")
                      + block('module "far"', 'source = "a/b/c"')
                      + block("x_y.a", f"for_each = toset([jsonencode({code})])"))
            return self.keys()
        self.agree("""
            x_y.b.name  ->  "n"
            terraform_data.c.input  ->  [2,1]
            x_y.b.none  ->  x_y.b.none, which only the provider knows
            x_y.b.size  ->  x_y.b.size, which only the provider knows
            x_y.b.disk  ->  x_y.b.disk, which only the provider knows
            x_y.b.other  ->  x_y.b.other, which only the provider knows
            x_y.b.arn  ->  x_y.b.arn, which is unknown until apply
            data.x_y.d.id  ->  data.x_y.d.id, which is read during the plan
            module.far.out
                ->  module.far.out, which comes from a module that "terraform init" has to fetch
            """, keys)

    def test_an_object_type_takes_only_its_attributes_from_a_resource(self):
        self.root(block("x_y.b", 'name = "n"') + block('module "m"', 'source = "./m"', "b = x_y.b")
                  + block("x_y.a", "for_each = module.m.b"),
                  m=block('variable "b"', "type = object({ name = string })")
                  + block('output "b"', "value = var.b"))
        self.says(self.keys(), "name")


class Conversion(Given):

    def test_the_environment_is_read_like_an_option(self):
        self.declare("type = list(number)")
        os.environ["TF_VAR_v"] = "[1]"
        self.assertEqual("[1]", self.keys())

    def test_null_is_kept_unless_the_variable_is_not_nullable(self):
        def value(row):
            code, *lines = row.split("; ")
            self.root(block('module "m"', 'source = "./m"', f"v = {code}") + block('variable "x"')
                      + block("x_y.a", "for_each = toset([jsonencode(module.m.o)])"),
                      m=block('variable "v"', "default = 1", *lines)
                      + block('output "o"', "value = var.v == null"))
            return self.keys().partition(",")[0]
        self.agree("""
            null  ->  true
            null; nullable = false  ->  false
            upper(var.x); nullable = false  ->  false
            var.x  ->  var.x""", value)

    def test_files_above_count_only_if_no_stack_is_there(self):
        self.declare("default = 1")
        self.files({".git/HEAD": "", "a.tfvars": "v = 2\n", "app/main.tf": self.text("main.tf")})
        self.assertEqual("1", self.keys(place="app"))
        os.remove(self.path("main.tf"))
        self.says(self.keys(place="app"), """
            var.v, which depends on the file that you choose, as with -var-file=../a.tfvars""")
