"""The side of && or || that decides spares the other one."""
from native import Stacks, block


class AGuardProtectsAnUnsetVariable(Stacks):

    def planned_with(self, condition, *words):
        validation = block("validation", f"condition = {condition}", 'error_message = "Choose another."')
        self.root(block('variable "x"', "type = string", "default = null", validation) + block("terraform_data.a"))
        return self.run_main("plan", *words)

    def test_the_other_side_need_not_be_computable(self):
        for condition in ('var.x == null || contains(["a"], var.x)', 'contains(["a"], var.x) || var.x == null',
                          '!(var.x != null && !contains(["a"], var.x))', 'var.x == null || length(var.x) == 1'):
            self.assertIn("1 to add", self.planned_with(condition).out, condition)
            self.assertIn("Choose another.", self.planned_with(condition, "-var=x=bb").err, condition)

    def test_without_a_deciding_side_it_still_stops_the_plan(self):
        self.assertEqual(1, self.planned_with('var.x != null || contains(["a"], var.x)').status)
