"""However a stack is read, the order has its edge, and the check stops just the edits that reach the reader."""
import json

from native import Committed, block

from check.ways_to_read import LOCAL, NEXT_DOOR, PREFIXED, PROD, STATE, WAYS, call, plain, reading, volume

# The stack, its old and its new text, and whether the check stops.
EDITS = (("base", 'value = "a"', 'value = "b"', True), ("base", '"zone"', '"place"', True),
         ("base", '"unused"', '"idle"', False), ("base", 'output "spare" { value = "unused" }', "", False),
         ("other", 'value = "a"', 'value = "b"', False))


class Reading(Committed):

    def edges(self):
        found = json.loads(self.run_main("graph", "-json").out)["edges"]
        return {(each["address"].split("/")[0], each["needs"].split("/")[0]) for each in found}

    def stops(self, way, stack, old, new):
        file = way.code.format(stack)
        self.files({file: way.files[file].replace(old, new)})
        ran = self.run_main("review", "-since=HEAD")
        self.files({file: way.files[file]})
        self.assertNotEqual(1, ran.status, ran.err)
        return ran.status != 0


class EachWay(Reading):

    def holds(self, way):
        self.commit(way.files)
        self.assertEqual({("store", each) for each in way.writers}, self.edges())
        self.assertEqual([], [edit for *edit, stops in EDITS if self.stops(way, *edit) != stops])


for name, way in WAYS.items():
    setattr(EachWay, f"test_follows_{name.replace(' ', '_')}", lambda self, way=way: self.holds(way))


class AllOutputsThatAreHandedOn(Reading):

    def stops_without_spare(self, module):
        way = plain("local", LOCAL, reading("local", NEXT_DOOR) + call("m", f"net = {STATE}.outputs"), m=module)
        self.commit(way.files)
        return self.stops(way, *EDITS[3][:3])

    def test_are_all_taken_by_a_function(self):
        self.assertTrue(self.stops_without_spare(block('variable "net"') + volume("md5(jsonencode(var.net))")))

    def test_are_taken_by_a_type_that_requires_them(self):
        self.assertTrue(self.stops_without_spare(
            block('variable "net"', "type = object({ zone = string, spare = string })") + volume("var.net.zone")))

    def test_are_not_needed_by_an_optional_attribute_that_nothing_uses(self):
        self.assertFalse(self.stops_without_spare(
            block('variable "net"', "type = object({ zone = string, spare = optional(string) })") + volume("var.net.zone")))


class AStateUnderAnotherPrefix(Reading):

    def test_is_kept_by_no_stack_here(self):
        way = plain("s3", PREFIXED, reading("s3", PREFIXED, PROD, stack="elsewhere") + volume(f"{STATE}.outputs.zone"))
        self.commit(way.files)
        self.assertEqual((set(), False), (self.edges(), self.stops(way, *EDITS[0][:3])))


class AStackFile(Reading):
    WAY = WAYS["the folder of a stack file"]

    def test_may_get_a_new_reader(self):
        self.commit({name: text for name, text in self.WAY.files.items() if not name.startswith("store/")})
        self.assertEqual(0, self.reviewed(self.WAY.files)[0])

    def test_has_readers_that_a_replacement_reaches_before_they_are_generated(self):
        self.commit({
            "catalog/net/main.tf": block("aws_vpc.main") + block('output "id"', "value = aws_vpc.main.id"),
            "catalog/net/terragrunt.hcl": "inputs = {}\n",
            "catalog/app/main.tf": block('variable "id"') + block("aws_subnet.a", "vpc_id = var.id"),
            "catalog/app/terragrunt.hcl": block('dependency "net"', 'config_path = "../net"')
            + "inputs = dependency.net.outputs\n",
            "prod/terragrunt.stack.hcl": "".join(block(f'unit "{name}"', f'source = "../catalog/{name}"', f'path = "{name}"')
                                                 for name in ("net", "app"))})
        self.assertIn("aws_subnet.a", self.done("diff", "-replace=aws_vpc.main"))
