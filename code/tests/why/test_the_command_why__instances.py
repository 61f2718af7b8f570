"""A key in a question is used, or the answer says that it is not."""
from native import Stacks, block
from support import unwrapped

from engine import thing

OVENS = thing("oven", "count = 3")


class AQuestionAboutOneInstance(Stacks):

    def asked(self, text, *words):
        self.files({"main.tf": OVENS + text})
        ran = self.run_main(*words)
        return ran.status, unwrapped(ran.out + ran.err)

    def waits(self, text, key, *more):
        return self.asked(text, "why", "terraform_data.a", f"terraform_data.oven[{key}]", *more)

    def test_is_answered_with_yes_only_for_the_instance_that_is_used(self):
        text = thing("a", "input = terraform_data.oven[0].id")
        self.assertEqual(0, self.waits(text, 0)[0])
        status, said = self.waits(text, 2)
        self.assertEqual(1, status)
        self.assertIn("it waits only for terraform_data.oven[0]", said)

    def test_takes_a_number_for_the_key_that_it_becomes(self):
        text = thing("k", 'for_each = toset(["0", "1"])') + thing("a", "input = terraform_data.k[0].id")
        asked = [self.asked(text, "why", "terraform_data.a", f'terraform_data.k["{key}"]')[0] for key in "01"]
        self.assertEqual([0, 1], asked)

    def test_follows_a_local_and_another_resource(self):
        text = block("locals", "id = terraform_data.oven[1].id") + thing("b", "input = local.id") + thing(
            "a", "depends_on = [terraform_data.b]")
        self.assertEqual([1, 0], [self.waits(text, key)[0] for key in (0, 1)])

    def test_is_yes_if_any_reference_takes_the_whole_block(self):
        for more in ("terraform_data.oven[*].id", "terraform_data.oven[length([])].id"):
            self.assertEqual(0, self.waits(thing("a", f"input = [terraform_data.oven[0].id, {more}]"), 2)[0])

    def test_is_refused_for_an_instance_that_does_not_exist(self):
        status, said = self.waits(thing("a", "input = terraform_data.oven[0].id"), 7)
        self.assertEqual(2, status)
        self.assertIn("There is no instance terraform_data.oven[7]", said)

    def test_says_where_it_is_about_the_whole_block(self):
        text = thing("a", "input = terraform_data.oven[0].id")
        for words in (["why"], ["order"], ["why", "-destroy", "terraform_data.a"]):
            self.assertIn("about all instances of terraform_data.oven, not only about terraform_data.oven[2].",
                          self.asked(text, *words, "terraform_data.oven[2]")[1])
