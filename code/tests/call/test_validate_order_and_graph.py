"""What one command knows of a fault, the others do not call clean, and each tells it once."""
import json

from native import Committed, block, plain

GOOD = plain("a b") + block('module "m"', 'source = "./m"')


def moved(old, new):
    return block("moved", f"from = {old}", f"to = {new}")


class OneFault(Committed):
    FAULTS = {
        "two moves to one address": moved("terraform_data.x", "terraform_data.a") + moved("terraform_data.y", "terraform_data.a"),
        "two moves from one address": moved("terraform_data.x", "terraform_data.a")
        + moved("terraform_data.x", "terraform_data.b"),
        "moves in a circle": moved("terraform_data.x", "terraform_data.y") + moved("terraform_data.y", "terraform_data.x"),
        "a move from what is still declared": moved("terraform_data.a", "terraform_data.b"),
        "a move to another type": moved("random_pet.x", "terraform_data.a"),
        "a move from a module to a resource": moved("module.x", "terraform_data.a"),
        "a removed block for what is still declared": block("removed", "from = terraform_data.a"),
        "an import into a block that a module lacks": block("import", "to = module.m.terraform_data.x", 'id = "1"'),
        "a reference to nothing": block("terraform_data.c", "input = terraform_data.x.id"),
        "an output that a module lacks": block("terraform_data.c", "input = module.m.x"),
        "a loop": block("terraform_data.c", "input = terraform_data.d.id")
        + block("terraform_data.d", "input = terraform_data.c.id"),
        "a count below zero": block("terraform_data.c", "count = -1"),
        "a key that a table lacks": block("locals", "t = { a = 1 }") + block("terraform_data.c", 'input = local.t["b"]'),
    }

    def test_no_command_that_looks_for_faults_passes_what_stops_the_plan(self):
        self.commit({"main.tf": GOOD, "m/main.tf": plain("inner")})
        commands = ("validate", "review", "review -since=HEAD", "plan")
        self.assertEqual([0] * 4, [self.run_main(*each.split()).status for each in commands])
        passed = []
        for name, text in self.FAULTS.items():
            self.files({"main.tf": GOOD + text})
            ran = {each: self.run_main(*each.split()) for each in commands}
            if "Warning: " in ran["validate"].err:  # it keeps the status of the real validate
                del ran["validate"]
            passed += [f"{each}: {name}" for each in ran if not ran[each].status]
        self.assertEqual([], passed)

    def test_an_output_that_a_module_lacks_stops_only_the_branch_that_is_taken(self):
        text = GOOD + block("locals", "on = false", "v = local.on ? module.m.x : 1") + block("x_y.c", "v = local.v")
        self.commit({"main.tf": GOOD, "m/main.tf": plain("inner")})
        for value, statuses in (("false", [0, 3]), ("true", [2, 1])):
            self.files({"main.tf": text.replace("false", value)})
            self.assertEqual(statuses, [self.run_main("review", *words).status for words in ([], ["-since=HEAD"])])

    def test_a_review_does_not_blame_the_files_for_a_default_that_a_pipeline_can_override(self):
        self.root(block('variable "n"', "default = -1") + block("x_y.a", "count = var.n"))
        self.assertEqual([], json.loads(self.run_main("review", "-json").out)["findings"])


class OneLoop(Committed):
    PARTS = block('variable "v"') + "".join(block(f"x_y.{name}", "v = var.v") for name in "abcd") + block('output "id"',
                                                                                                          "value = x_y.a.id")

    def loops(self):
        findings = json.loads(self.run_main("review", "-json").out)["findings"]
        errors = json.loads(self.run_main("validate", "-json").out)["error_count"]
        return errors, sum(each["rule"] == "loop" for each in findings)

    def test_the_loops_that_one_line_closes_are_told_once(self):
        self.root(block('module "m"', 'source = "./m"', "v = x_y.z.id") + block("x_y.z", "depends_on = [module.m]"), m=self.PARTS)
        self.assertEqual((1, 1), self.loops())
        self.assertIn("More cycles run through", " ".join(self.refused("validate").split()))

    def test_one_that_only_a_key_makes_says_so(self):
        self.root(block('module "m"', 'source = "./m"', 'for_each = toset(["a"])', "v = x_y.z.id")
                  + block("x_y.z", 'for_each = toset(["a"])', "v = module.m[each.key].id"), m=self.PARTS)
        self.assertIn("names no single output of module.m", " ".join(self.refused("validate").split()))

    def test_loops_that_need_an_edit_each_are_each_told(self):
        self.root(block("x_y.hub", "a = x_y.a.id", "b = x_y.b.id") + block("x_y.a", "v = x_y.hub.id")
                  + block("x_y.b", "v = x_y.hub.id"))
        self.assertEqual((2, 2), self.loops())

    def test_depends_on_makes_a_sure_loop_between_modules_that_are_not_here(self):
        text = block('module "a"', 'source = "x/a/y"', "v = module.b.id") + block('module "b"', 'source = "x/b/y"', "LINE")
        for line, loops in (("depends_on = [module.a]", (1, 1)), ("v = module.a.id", (0, 0))):
            self.root(text.replace("LINE", line))
            self.assertEqual(loops, self.loops(), line)
