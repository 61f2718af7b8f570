"""What must hold when a value that the plan could not know turns out bad, in each place of the language.

A stack is applied with the bad value, looked at, mended, applied again and destroyed. The draws are seeded.
"""
import json
import os
import random
import re
from typing import NamedTuple

from engine import Engine, call, condition, output, thing
from native import block

# The id of the pet is a few words with dashes, and no plan that creates the pet knows it.
ERRORS = (
    "tonumber(random_pet.late.id)",
    "random_pet.late.id * 2",
    "jsondecode(random_pet.late.id)",
    'split("-", random_pet.late.id)[9]',
    '{ key = "text" }[random_pet.late.id]',
    'file("${random_pet.late.id}.txt")',
    'join("", [for word in split("-", random_pet.late.id) : tonumber(word)])',
    "tonumber(sensitive(random_pet.late.id))",
)
# Some places take these, and others refuse them.
MISFITS = (
    "random_pet.late.id",
    "sensitive(random_pet.late.id)",
    "substr(random_pet.late.id, 0, 0)",
    '(random_pet.late.id == "" ? "text" : null)',
    'jsondecode(random_pet.late.id == "" ? "" : "[1]")',
    'jsondecode(random_pet.late.id == "" ? "" : "{}")',
)


class Place(NamedTuple):
    """The root and the module m of a stack, in which VALUE stands for the late value."""

    root: str
    module: str = ""
    fitting: str = '"text"'
    is_used: bool = True  # If it is false, an error there need not stop the apply.


def reader(expression):
    return thing("reader", f"input = {expression}")


def guarded(kind, test, message='"It does not hold."'):
    return thing("a", block("lifecycle", condition(kind, test, message))) + reader("terraform_data.a.id")


def passed(*rules, read="var.v"):
    """Return the root and the module of a stack that gives the value to a variable with these rules."""
    return call("m", "v = VALUE"), block('variable "v"', *rules) + reader(read)


LOCAL = block("locals", "a = VALUE")
PLACES = {
    "input": Place(thing("a", "input = VALUE") + reader("terraform_data.a.output")),
    "triggers_replace": Place(thing("a", "triggers_replace = [VALUE]")),
    "content": Place(block("local_file.a", 'filename = "a.txt"', "content = VALUE")),
    "content_base64": Place(block("local_file.a", 'filename = "a.txt"', "content_base64 = VALUE"), fitting='"dGV4dA=="'),
    "filename": Place(block("local_file.a", "filename = VALUE", 'content = "text"')),
    "file_permission": Place(block("local_file.a", 'filename = "a.txt"', 'content = "text"', "file_permission = VALUE"),
                             fitting='"0600"'),
    "length": Place(block("random_pet.a", "length = VALUE"), fitting="3"),
    "prefix": Place(block("random_pet.a", "prefix = VALUE")),
    "all keepers": Place(block("random_pet.a", "keepers = VALUE"), fitting="{}"),
    "one keeper": Place(block("random_pet.a", "keepers = { key = VALUE }")),
    "create_duration": Place(block("time_sleep.a", "create_duration = VALUE"), fitting='"1ms"'),
    "a trigger of a sleep": Place(block("time_sleep.a", 'create_duration = "1ms"', "triggers = { key = VALUE }")),
    "create_before_destroy": Place(thing("a", "triggers_replace = VALUE", block("lifecycle", "create_before_destroy = true"))
                                   + reader("terraform_data.a.id")),
    "one of three instances": Place(thing("a", "count = 3", "input = count.index == 1 ? VALUE : null")
                                    + output("o", "terraform_data.a[0].id")),
    "each.value": Place(thing("a", 'for_each = { bad = VALUE, good = "text" }', "input = each.value")),
    "data source": Place(block("data.local_file.a", "filename = VALUE") + reader("data.local_file.a.content"),
                         fitting='"main.tf"'),
    "unused local": Place(LOCAL, is_used=False),
    "local of a resource": Place(LOCAL + reader("local.a")),
    "local in try": Place(LOCAL + reader('try(local.a, "other")')),
    "local of an output": Place(LOCAL + output("o", "local.a")),
    "output": Place(output("o", "VALUE")),
    "sensitive output": Place(output("o", "VALUE", "sensitive = true")),
    "precondition of an output": Place(output("o", "1", condition("precondition", 'VALUE == "text"'))),
    "part of a precondition": Place(guarded("precondition", 'VALUE != "other"')),
    "whole precondition": Place(guarded("precondition", "VALUE"), fitting="true"),
    "postcondition": Place(guarded("postcondition", "VALUE != self.id")),
    "error_message": Place(guarded("postcondition", 'self.id != "" && can(regex("^text$", VALUE))', "VALUE")),
    "check": Place(block('check "c"', condition("assert", 'VALUE == "text"')), is_used=False),
    "variable": Place(*passed()),
    "unused variable": Place(*passed(read="1"), is_used=False),
    "variable with a type": Place(*passed("type = number"), fitting="1"),
    "variable that is not nullable": Place(*passed("nullable = false")),
    "variable with a validation": Place(*passed(condition("validation", 'var.v == "text"'))),
    "variable that is handed back": Place(call("m", "v = VALUE") + output("o", "module.m.o"),
                                          block('variable "v"') + output("o", "var.v")),
    "output of a module": Place(call("m") + reader("module.m.o"), output("o", "VALUE")),
    "unused output of a module": Place(call("m"), output("o", "VALUE"), is_used=False),
    "all instances of a module": Place(call("m", "count = 2") + output("o", "module.m"), output("o", "VALUE")),
}
BYSTANDER = thing("bystander", "input = 1") + output("bystander", "terraform_data.bystander.output")
WAYS = ("apply", "apply -json", "apply saved")


class ALateBadValue(Engine):
    """No command crashes, the state has all that was created, and a mended stack goes on from there."""

    def write_stack(self, place, value, generation):
        """Write a stack. A new generation replaces the pet, so the value is late again."""
        pet = block("random_pet.late", f"keepers = {{ generation = {generation} }}")
        module = (pet if "VALUE" in place.module else "") + place.module
        self.root((pet + BYSTANDER + place.root).replace("VALUE", value), m=module.replace("VALUE", value))

    def passes_the_plan(self, place, value):
        """Write the stack with a value, and save its plan. The plan can already refuse some types and secrets."""
        self.write_stack(place, value, 2)
        return self.run_main("plan", "-out=saved").status == 0

    def status_of(self, *words):
        """Run a command that may fail, and check the state that it leaves."""
        ran = self.run_main(*words)
        self.assertIn(ran.status, (0, 1), ran.err)
        self.assertNotIn("Traceback", ran.out + ran.err)
        lines = ran.out.splitlines()
        if "-json" in words:
            lines = [json.loads(line)["@message"] for line in lines]
        created = re.findall(r"(?m)^(\S+): Creation complete", "\n".join(lines))
        if words[0] == "apply":
            self.assertIn("random_pet.late", " ".join(created), ran.out + ran.err)
            self.assertIn("terraform_data.bystander", self.objects())
        self.assertLessEqual(set(created), set(self.done("state", "list").split()))
        return ran.status

    def go_through(self, place, values, way, is_first):
        """Apply the first value that the plan lets pass, in a new stack or in one that has worked."""
        fitting = f'(random_pet.late.id == "" ? null : {place.fitting})'
        if not is_first:
            self.write_stack(place, fitting, 1)
            self.done("apply")
        value = next(each for each in values if self.passes_the_plan(place, each))
        status = self.status_of(*way.split())
        if value in ERRORS and place.is_used:
            self.assertEqual(1, status, value)
        self.status_of("output")
        self.status_of("plan")
        self.write_stack(place, fitting, 2)
        self.done("apply")
        self.done("destroy")
        self.assertEqual("", self.held())

    def try_every_place(self, values):
        dice, top = random.Random(1), self.directory
        for name, place in PLACES.items():
            shuffled, way, is_first = dice.sample(values, len(values)), dice.choice(WAYS), dice.random() < 0.5
            self.directory = os.path.join(top, name)
            with self.subTest(name, values=shuffled, way=way, is_first=is_first):
                self.go_through(place, shuffled, way, is_first)

    def test_an_error_fails_the_apply_wherever_it_is_used_and_loses_nothing(self):
        self.try_every_place(ERRORS)

    def test_a_null_a_secret_or_a_wrong_type_loses_nothing(self):
        self.try_every_place(MISFITS)
