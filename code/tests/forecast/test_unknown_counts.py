"""A count that the files do not tell may be any number."""
from native import ROOT_MODULE, Edited, block

START = ROOT_MODULE + block('variable "n"') + block('variable "a"')


class AnUnknownCountIsNotOneInstance(Edited):

    def counted(self, line):
        return self.forecast(START + block("aws_efs_file_system.x", line))

    def test_pinning_it_may_delete_the_next_index(self):
        for count in ("var.n", "var.a ? var.n : 1", "length(var.n)", "var.a ? 0 : var.n + 1"):
            self.assertEqual("delete? x[1]", self.counted(f"count = «{count}¦1»"), count)

    def test_so_may_removing_it(self):
        self.assertIn("delete? x[1]", self.counted("«count = var.n¦»"))

    def test_the_indexes_below_the_new_count_may_exist_already(self):
        self.assertEqual({"create? x[1]", "delete? x[2]"}, {*self.counted("count = «var.n¦2»").split(", ")})

    def test_that_holds_for_a_module_and_through_a_moved_block(self):
        files = {"main.tf": START + block('module "m"', 'source = "./m"', "count = «var.n¦1»"),
                 "m/main.tf": block("aws_efs_file_system.x")}
        self.assertEqual("delete? module.m[1].x", self.forecast(files))
        move = block("moved", "from = aws_efs_file_system.x", "to = aws_efs_file_system.y")
        text = START + block("aws_efs_file_system.«x¦y»", "count = «var.n¦1»") + f"«¦{move}»"
        self.assertIn("delete? y[1]", self.forecast(text))

    def test_and_for_a_module_that_is_not_downloaded(self):
        self.assertEqual("risk", self.answer(START + block('module "m"', 'source = "a/b/c"', "count = «var.n¦1»"))["verdict"])

    def test_an_edit_of_a_later_index_counts_beside_a_constant_branch(self):
        text = block("aws_s3_bucket.x", "count = var.a ? var.n : 1", 'bucket = ["a", "«b¦c»"][count.index]')
        self.assertEqual("risk", self.answer(START + text)["verdict"])

    def test_a_choice_between_numbers_has_no_more_than_the_higher(self):
        self.assertEqual("", self.counted("count = «var.a ? 1 : 0¦1»"))
