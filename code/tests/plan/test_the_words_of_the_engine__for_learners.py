"""An error that a learner meets gives its reason."""
from native import block
from support import unwrapped

from engine import Engine, thing

DRAFT = block("local_file.draft", 'filename = "out/${local.name}"', 'content = "x"') + block("locals", 'name = "d.txt"')


class Mistaken(Engine):

    def gives(self, text, reason):
        self.root(text)
        self.assertIn(reason, unwrapped(self.refused("plan")))


class AFileThatIsNotThere(Mistaken):

    def test_names_the_resource_that_writes_it(self):
        for call in ('file("out/d.txt")', 'filemd5("${path.module}/out/d.txt")', 'templatefile("out/d.txt", {})',
                     "file(local_file.draft.filename)"):
            self.gives(DRAFT + thing("a", f"input = {call}"), "But local_file.draft writes that file only in the apply.")

    def test_names_no_resource_that_writes_another_one(self):
        self.gives(DRAFT + thing("a", 'input = file("d.txt")'), "If a resource writes that file, use an attribute")

    def test_is_told_inside_a_module_too(self):
        self.root(block('module "m"', 'source = "./m"'), m=thing("a", 'input = file("${path.module}/d.txt")'))
        for command in ("validate", "plan"):
            self.assertIn("the file m/d.txt is not there", unwrapped(self.refused(command)))


class AMetaArgument(Mistaken):

    def test_is_not_what_a_local_value_of_that_name_is(self):
        self.root(block("locals", "count = local.count"))
        self.assertNotIn("instances", self.refused("validate"))

    def test_a_computed_key_in_depends_on(self):
        self.gives(thing("a", "count = 2", "depends_on = [terraform_data.a[count.index - 1]]"),
                   "must be a constant, as the order is decided before any value is computed.")

    def test_a_computed_list_of_dependencies(self):
        self.gives(thing("a") + thing("b", "depends_on = true ? [terraform_data.a] : []"), "No variable, condition or function")

    def test_an_interpolated_dependency(self):
        self.gives(thing("a") + thing("b", 'depends_on = ["${terraform_data.a}"]'), "Write terraform_data.a without")

    def test_a_count_or_a_for_each_of_another_type(self):
        self.gives(thing("a", "count = true"), "this is a bool. Write CONDITION ? 1 : 0.")
        self.gives(thing("a", 'count = ["a"]'), "Put length() around it")
        self.gives(thing("a", "for_each = toset([80])"), "this set has a number.")
        self.gives(thing("a", 'for_each = toset(["a", null])'), "this set has null. Take that out with compact().")

    def test_a_for_each_that_needs_all_instances_of_a_block(self):
        self.gives(thing("a", "count = 2") + thing("b", "for_each = toset(terraform_data.a[*].id)"),
                   "with this option: -target=terraform_data.a")

    def test_each_wrong_entry_of_ignore_changes(self):
        for entries, reason in {"[all]": "without brackets", "[terraform_data.a.input]": "Leave out the address",
                                "[tags]": 'terraform_data has no argument "tags"', "local.names": "Write the list out"}.items():
            self.gives(thing("a", block("lifecycle", f"ignore_changes = {entries}")), reason)

    def test_a_lifecycle_that_is_computed_or_misplaced(self):
        self.gives('variable "v" {}\n' + thing("a", block("lifecycle", "create_before_destroy = var.v")),
                   "read before any value is computed")
        self.gives(block("lifecycle", "prevent_destroy = true"), "Move it into a resource.")
        self.gives(thing("a", block('dynamic "lifecycle"', "for_each = []", block("content"))), "cannot be dynamic")

    def test_a_remote_backend_is_named_by_its_type(self):
        self.gives(block("terraform", block('backend "gcs"')) + thing("a"), "Not supported: backend (gcs)")


class AValue(Mistaken):

    def test_an_index_beyond_a_list_or_in_a_set(self):
        self.gives(thing("a", "input = [1, 2][2]"), "there is no index 2 in a list of length 2.")
        self.gives(thing("a", "input = toset([1, 2])[0]"), "the elements of a set have no index.")

    def test_a_key_that_two_elements_give(self):
        self.gives(thing("a", 'input = { for each in [1, 2] : "k" => each }'), 'two elements give the key "k"')

    def test_a_failed_condition_tells_what_it_has_met_but_no_secret(self):
        self.root(block("locals", "size = 3", 'word = sensitive("plum")') + thing("a", block("lifecycle", block(
            "precondition", 'condition = [local.size, local.word] == []', 'error_message = "Too small."'))))
        said = unwrapped(self.refused("plan"))
        self.assertEqual((True, False), ("local.size is 3." in said, "plum" in said))


class MovedBlocksThatWaitForEachOther(Mistaken):

    def module_moves(self, old="terraform_data.x", new="terraform_data.y"):
        self.files({"m/main.tf": thing("y", "count = 2") + block("moved", f"from = {old}", f"to = {new}")})
        return block('module "m"', 'source = "./m"', "count = 2")

    def test_a_caller_repeats_the_move_of_its_module_for_one_instance(self):
        again = block("moved", "from = module.m[0].terraform_data.x[0]", "to = module.m[0].terraform_data.y[0]")
        self.gives(self.module_moves() + again, "If that block already makes this move, remove this one.")

    def test_a_caller_only_continues_it(self):
        onward = block("moved", "from = module.m[0].terraform_data.y[5]", "to = terraform_data.z")
        self.applied(self.module_moves() + onward + thing("z"))

    def test_moves_in_other_instances_of_a_module_do_not_meet(self):
        self.applied(self.module_moves() + block(
            "moved", "from = module.m[2].terraform_data.a", "to = module.m[3].terraform_data.b") + block(
            "moved", "from = module.m[4].terraform_data.b", "to = module.m[5].terraform_data.a"))
