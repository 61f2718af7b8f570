"""What a forecast says of a change is true of that very object, and leads to something to act on."""
from native import Edited, block, moved


class EachObjectHasItsOwnCause(Edited):

    def causes(self, texts):
        return [each["cause"] for each in self.answer(texts)["changes"]]

    def test_each_key_that_leaves_a_map_is_the_cause_of_its_own_object(self):
        self.assertEqual(["var.disks.a: 1 is gone (main.tf:2)", "var.disks.b: 2 is gone (main.tf:2)"], self.causes(
            block('variable "disks"', "default = { «a = 1, b = 2, ¦»c = 3 }")
            + block("terraform_data.d", "for_each = var.disks")))

    def test_of_the_files_in_a_fileset_only_the_edited_one_is_named(self):
        self.assertEqual(["the file conf/b.yaml was edited"], self.causes({
            "main.tf": block("locals", 'hosts = [for name in fileset(path.module, "conf/*.yaml") : yamldecode(file(name))]')
            + block("terraform_data.x", "for_each = toset(flatten(local.hosts))"),
            "conf/a.yaml": "[a]", "conf/b.yaml": "[b«, c¦»]"}))


class ADoubtIsExplained(Edited):

    def test_an_edit_that_breaks_a_for_each_is_called_an_error_with_its_line(self):
        self.assertRegex(self.compared(block("terraform_data.x", 'for_each = { for name in ["a"«¦, "a"»] : name => 1 }')).err,
                         r"(?s)Error: .*main\.tf line 2")

    def test_a_missing_module_is_not_surely_destroyed_if_something_is_taken_out_of_it(self):
        call = block('module "s"', 'source = "example/store/aws"')
        kept = block("removed", "from = module.s.aws_s3_bucket.this", block("lifecycle", "destroy = false"))
        for after, expected in (("", "delete module.s"), (kept, "delete? module.s"),
                                (moved("module.s.aws_s3_bucket.this", "aws_s3_bucket.this"), "delete? module.s")):
            self.assertEqual(expected, self.forecast(block("terraform_data.other") + f"«{call}¦{after}»"))


class AMovedBlockIsOfferedOnlyWhereItHelps(Edited):

    def test_an_object_that_follows_a_replaced_one_would_be_replaced_in_spite_of_it(self):
        grant = block('resource "azurerm_role_assignment" "«old¦new»"', "scope = azurerm_route_table.t.id", 'principal_id = "p"')
        self.assertEqual(["renamed", ""], [self.rules(block("azurerm_route_table.t", f'name = "{name}"') + grant)
                                           for name in ("one", "«one¦two»")])

    def test_an_object_follows_one_that_is_renamed_but_not_one_that_is_lost(self):
        policy = block('resource "aws_iam_role_policy" "«old¦new»"', 'name = "p"', "role = aws_iam_role.«old¦new».id")
        self.assertEqual(["renamed renamed", ""], [
            self.rules(block('resource "aws_iam_role" "«old¦new»"', f'name = "{name}"') + policy)
            for name in ("one", "«one¦two»")])


class MovesInsideEachOther(Edited):

    def test_a_move_whose_two_ends_lie_in_the_two_ends_of_another_is_a_loop(self):
        for row in """
                module.a    module.b module.a.x_y.c    module.b.x_y.d    loop
                module.a    module.b module.a[0].x_y.c module.b.x_y.d    loop
                module.a    module.b module.b.x_y.c    module.a.x_y.d    loop
                module.b[0] module.b module.b[0].x_y.c module.b.x_y.d    loop
                module.a[0] module.b module.a[1].x_y.c module.b.x_y.d
                module.a[0] module.b module.a[0].x_y.c module.b[1].x_y.d
                module.a    module.b module.a.x_y.c    x_y.d
                module.a    module.b module.a.x_y.c    module.a.x_y.d
                module.a    module.b module.b.x_y.c    module.b.x_y.d""".strip().splitlines():
            outer, to_outer, inner, to_inner, *rule = row.split()
            with self.subTest(row):
                self.assertEqual(rule, self.rules(
                    block("terraform_data.other") + f"«¦{moved(outer, to_outer)}{moved(inner, to_inner)}»").split())


class AGeneratedFileThatIsNotKnown(Edited):
    UNIT = block("terraform", 'source = "./module"') + block('generate "more"', 'path = "more.tf"', "contents = %s")

    def test_it_hides_no_deleted_block(self):
        self.assertEqual("delete db", self.forecast({
            "terragrunt.hcl": self.UNIT % 'run_cmd("make")',
            "module/main.tf": block("terraform_data.other") + f"«{block('aws_db_instance.db')}¦»"}))

    def test_what_it_held_before_may_still_be_in_it(self):
        self.assertEqual("delete? db", self.forecast({
            "terragrunt.hcl": self.UNIT % r'«"resource \"aws_db_instance\" \"db\" {}"¦run_cmd("make")»',
            "module/main.tf": block("terraform_data.other")}))


class ADefaultOfTheEnvironmentIsOnlyOneCase(Edited):

    def test_an_edited_block_that_it_switches_off_is_named_as_not_compared(self):
        database = block("aws_db_instance.db", 'count = var.stage == "test" ? 0 : 1')
        self.assertEqual("aws_db_instance.db: It may be destroyed. That depends on $NO_SUCH_STAGE, which the pipeline"
                         " may set.", self.left_out({
            "terragrunt.hcl": block("terraform", 'source = "./module"') + 'inputs = { stage = get_env("NO_SUCH_STAGE", "test") }',
            "module/main.tf": block('variable "stage"') + block("terraform_data.other") + f"«{database}¦»"}))


class AReferenceThatGivesWayToAName(Edited):

    def test_the_order_is_lost_if_a_missing_module_gets_that_name(self):
        call = block('module "role"', 'source = "example/role/aws"', 'role_name = "app"')
        for lines, rules in ((['role = «module.role.name¦"app"»'], "hidden-dependency"),
                             (['role = «module.role.name¦"other"»'], ""), (['role = "app"«¦ # as before»'], ""),
                             (['role = «module.role.name¦"app"»', "depends_on = [module.role]"], "")):
            self.assertEqual(rules, self.rules(call + block("aws_iam_role_policy_attachment.a", *lines)))
