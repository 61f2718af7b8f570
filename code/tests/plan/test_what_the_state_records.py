"""The marks and dependencies in the state are those that OpenTofu 1.11.5 records, since it goes on from them."""
from engine import Engine, call, condition, output, thing
from native import block

FIRST = "create_before_destroy = true"


class AnObject(Engine):

    def record(self, name):
        entry, = (each for each in self.state()["resources"] if each["name"] == name)
        return entry["instances"][0]

    def test_keeps_the_mark_of_a_secret_inside_a_secret(self):
        self.applied(thing("a", 'input = sensitive([sensitive("x"), "y"])'))
        self.assertEqual(sorted(map(len, self.record("a")["sensitive_attributes"])), [1, 2])

    def test_needs_what_its_module_has_just_forgotten(self):
        self.applied(call("m"), m=thing("old"))
        self.applied(call("m") + thing("a", "depends_on = [module.m]"), m=block("removed", "from = terraform_data.old"))
        self.assertEqual(self.record("a")["dependencies"], ["module.m.terraform_data.old"])

    def test_inherits_creating_first_from_one_whose_conditions_are_checked(self):
        user = thing("b", "depends_on = [terraform_data.a]",
                     block("lifecycle", FIRST, condition("postcondition", 'self.id != ""')))
        self.applied(thing("a") + user)
        self.applied(thing("a", "for_each = { k = 1 }") + user)
        self.assertTrue(self.record("a")["create_before_destroy"])

    def test_does_not_inherit_it_from_a_new_one_that_names_another_instance(self):
        user = thing("b", "input = terraform_data.a[1].id",
                     block("lifecycle", FIRST, condition("postcondition", 'self.id != ""')))
        self.applied(thing("a", "count = 2") + user)
        self.assertNotIn("create_before_destroy", self.record("a"))

    def test_no_longer_inherits_it_from_one_that_a_destroy_leaves_out(self):
        self.applied(thing("a") + thing("b", "depends_on = [terraform_data.a]", block("lifecycle", FIRST)) + thing("c"))
        self.done("destroy", "-exclude=terraform_data.b")
        self.assertNotIn("create_before_destroy", self.record("a"))


class AnOutput(Engine):

    def test_of_a_destroyed_target_stays_in_the_state_but_destroy_does_not_print_it(self):
        for options in ([], ["-json", "-auto-approve"]):
            self.applied(thing("a", 'input = "gone"') + output("o", 'upper(terraform_data.a.output)'))
            self.assertNotIn("GONE", self.done("destroy", "-target=terraform_data.a", *options).partition("Destroy complete")[2])
            self.assertEqual("GONE", self.value("o"))
