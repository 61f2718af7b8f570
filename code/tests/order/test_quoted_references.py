"""A text that spells a reference makes no edge, and gets a warning."""
import json
import shutil

from native import Stacks, block, drawing
from support import unwrapped

HEADING = "A text that looks like a reference"
AROUND = {"around.tf": block("random_pet.name") + block("random_pet.many", "count = 2")
          + block("random_pet.keyed", 'for_each = toset(["a"])') + block('module "net"', 'source = "./net"'),
          "net/main.tf": block('output "id"', 'value = "1"')}
SPELLED = ("random_pet.name.id", "random_pet.many[0].id", 'random_pet.keyed["a"].id', "random_pet.many[*].id", "module.net.id")


def native(value):
    return {"main.tf": block("terraform_data.app", f"input = {json.dumps(value)}")}


def in_json(value):
    return {"main.tf.json": {"resource": {"terraform_data": {"app": {"input": value}}}}}


class Quoting(Stacks):

    def lay_out(self, files):
        shutil.rmtree(self.directory)
        self.files({**AROUND, **files})

    def told(self, *words):
        ran = self.run_main(*words)
        self.assertEqual(ran.status, 0, ran.out + ran.err)
        return unwrapped(ran.out + ran.err)

    def findings(self):
        return [each for each in json.loads(self.run_main("review",
                                                          "-json").out)["findings"] if each["rule"] == "quoted-reference"]

    def spellings(self):
        """Write each text in each syntax, and yield its mended line."""
        for text in SPELLED:
            for files, line in ((native(text), f"input = {text}"), (in_json(text), f'"input": {json.dumps(f"${{{text}}}")}')):
                self.lay_out(files)
                yield line


class EachCommandShowsTheMendedLine(Quoting):

    def warns(self, *words):
        for line in self.spellings():
            with self.subTest(line):
                told = self.told(*words)
                self.assertEqual(told.count(HEADING), 1, told)
                self.assertIn(line, told)

    def test_validate_warns_and_succeeds(self):
        self.warns("validate")

    def test_plan_warns_and_succeeds(self):
        self.warns("plan")

    def test_why_mentions_it(self):
        self.warns("why", "terraform_data.app")

    def test_review_has_a_finding(self):
        for line in self.spellings():
            with self.subTest(line):
                self.assertEqual([(each["address"], each["fix"].splitlines()[-1]) for each in self.findings()],
                                 [("terraform_data.app", line)])

    def test_why_mentions_it_for_the_named_block_and_for_no_other(self):
        for text, target in (("random_pet.name.id", "random_pet.name"), ("module.net.id", "module.net")):
            with self.subTest(text):
                self.lay_out(native(text))
                self.assertIn(HEADING, self.told("why", target))
                self.assertIn(HEADING, self.run_main("why", "terraform_data.app", target).err)
                self.assertNotIn(HEADING, self.told("why", "random_pet.many"))

    def test_the_graph_gets_no_edge(self):
        self.lay_out(native("random_pet.name.id"))
        self.assertEqual(drawing(self.done("graph")), "")


class WhereSuchATextCounts(Quoting):

    def test_wherever_a_reference_could_stand(self):
        text = '"random_pet.name.id"'
        for name, files in {
            "a list": native(["random_pet.name.id"]),
            "a list in JSON": in_json(["random_pet.name.id"]),
            "an object": native({"pet": "random_pet.name.id"}),
            "an inner block": {"main.tf": block("aws_instance.a", block("network_interface", f"network_interface_id = {text}"))},
            "an output": {"main.tf": block('output "a"', f"value = {text}")},
            "a local value": {"main.tf": block("locals", f"a = {text}")},
            "a local value in JSON": {"main.tf.json": {"locals": {"a": "random_pet.name.id"}}},
            "a call": {"main.tf": block('module "a"', 'source = "./a"', f"pet = {text}"), "a/main.tf": block('variable "pet"')},
            "a provider": {"main.tf": block('provider "aws"', f"profile = {text}")},
            "a module that is called twice": {
                "main.tf": block('module "a"', 'source = "./a"') + block('module "b"', 'source = "./a"'),
                "a/main.tf": block("random_pet.name") + native("random_pet.name.id")["main.tf"]},
            "of a data source": {"main.tf": block("data.aws_ami.a") + block("aws_instance.a", 'ami = "data.aws_ami.a.id"')},
            "of an attribute that sounds like a file": {"main.tf": block("data.aws_iam_policy_document.a") + block(
                "aws_iam_policy.a", 'policy = "data.aws_iam_policy_document.a.json"')},
        }.items():
            with self.subTest(name):
                self.lay_out(files)
                self.assertEqual((len(self.findings()), self.told("validate").count(HEADING)), (1, 1))

    def test_only_if_the_whole_value_names_an_attribute_of_a_declared_block(self):
        for text in ("see random_pet.name.id", "random_pet.name.id is it", "random_pet.other.id", "random_pet.name",
                     "module.net.other",
                     "random_pet.name.txt", "${random_pet.name.id}", "www.shop.example", "terraform_data.app.id"):
            for spell in (native, in_json):
                with self.subTest(text, syntax=spell.__name__):
                    self.lay_out(spell(text))
                    self.assertEqual(self.findings(), [])
                    self.assertNotIn(HEADING, self.told("validate"))

    def test_not_as_a_label_beside_the_reference_itself(self):
        self.lay_out({"main.tf": block("terraform_data.app", 'input = ["random_pet.name.id", random_pet.name.id]')})
        self.assertEqual([], self.findings())

    def test_the_mended_line_picks_an_instance_where_one_is_needed(self):
        self.lay_out(native("random_pet.many.id"))
        self.assertIn("input = random_pet.many[0].id", self.told("validate"))

    def test_not_where_no_value_is_meant(self):
        for files in ({"main.tf": block('output "a"', "value = 1", 'description = "random_pet.name.id"')},
                      {"main.tf": block('variable "a"', 'default = "random_pet.name.id"')},
                      {"main.tf.json": {"resource": {"terraform_data": {"app": {
                          "//": "random_pet.name.id", "lifecycle": {"replace_triggered_by": ["random_pet.name.id"]}}}}}}):
            with self.subTest(files):
                self.lay_out(files)
                self.assertNotIn(HEADING, self.told("validate"))
