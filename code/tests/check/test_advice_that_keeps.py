"""Advice that promises to keep something is followed, and the forecast then shows that it is kept."""
import re
import shlex

from check.keeping import BUCKET, Following
from native import ROOT_MODULE, Committed, block

GUARD = block("aws_s3_bucket_public_access_block.a", "bucket = aws_s3_bucket.a.id")


def call(name, *lines):
    return block(f'module "{name}"', f'source = "./{name}"', *lines)


class ARemovedBlock(Following):

    def test_it_keeps_a_deleted_resource(self):
        self.assertEqual([], self.destroyed_after_pasting(self.advised(BUCKET, "")))

    def test_it_keeps_all_of_a_deleted_module_call(self):
        finding = self.advised(call("store"), "", store=BUCKET + GUARD + block("aws_vpc.v"))
        self.assertEqual([], self.destroyed_after_pasting(finding))

    def test_it_keeps_the_outermost_call_that_is_gone(self):
        finding = self.advised(call("app", "count = 2"), "", app=call("store") + block("aws_vpc.v"), **{"app/store": BUCKET})
        self.assertEqual([], self.destroyed_after_pasting(finding))

    def test_the_one_that_accepts_a_loss_names_only_what_is_lost(self):
        finding = self.advised(call("store"), "", store=BUCKET + GUARD)
        self.assertIn("from = module.store.aws_s3_bucket.a\n", finding["paste"][-1]["text"])

    def test_the_advice_names_a_deleted_neighbour_that_it_does_not_keep(self):
        finding = self.advised(BUCKET + GUARD, "")
        [neighbour] = self.destroyed_after_pasting(finding)
        self.assertIn(f"a does not keep these dependents: {neighbour}.", finding["fix"])

    def test_the_advice_names_what_the_kept_object_needs(self):
        needs = block("aws_db_subnet_group.a") + block("random_password.a", "length = 9")
        finding = self.advised(needs + block("aws_db_instance.a", "db_subnet_group_name = aws_db_subnet_group.a.name",
                                             "password = random_password.a.result"), "")
        self.assertIn(f"these dependencies: {', '.join(self.destroyed_after_pasting(finding))}.", finding["fix"])

    def test_many_dependencies_do_not_push_out_the_dependents(self):
        needs = "".join(block(f"random_id.{name}") for name in "abcd")
        bucket = block("aws_s3_bucket.a", 'bucket = "${random_id.a.hex}${random_id.b.hex}${random_id.c.hex}${random_id.d.hex}"')
        self.assertIn("; nor these dependents: aws_s3_bucket_public_access_block.a.",
                      self.advised(needs + bucket + GUARD, "")["fix"])

    def test_the_advice_says_to_import_an_object_that_is_declared_elsewhere(self):
        self.assertIn("import it if you declare it elsewhere, and add", self.advised(BUCKET, "")["fix"])


class AProtectedObject(Following):
    DATABASE = block("aws_db_instance.a", 'db_name = "a"', "deletion_protection = true")
    STEP = "If you mean to lose it, first apply its old block with deletion protection off"

    def test_needs_an_apply_without_its_protection_before_it_is_deleted_or_replaced(self):
        for new in ("", self.DATABASE.replace('db_name = "a"', 'db_name = "b"')):
            self.setUp()
            self.assertIn(self.STEP, self.advised(self.DATABASE, new)["fix"])

    def test_that_step_passes_and_is_then_no_longer_asked_for(self):
        unprotected = self.DATABASE.replace("true", "false")
        self.advised(self.DATABASE, "")
        self.assertEqual([], self.destroyed(unprotected))
        self.assertNotIn("protection", self.advised(unprotected, "")["fix"])


class ANewNameIsSaidToReplaceAUser(Following):

    def test_unless_the_argument_that_holds_it_is_updated_in_place(self):
        group = block("aws_db_parameter_group.a", 'name = "a"', 'family = "postgres15"')
        for user, is_said in (("aws_db_instance.a", False), ("acme_database.a", True)):
            self.setUp()
            old = group + block(user, "parameter_group_name = aws_db_parameter_group.a.name")
            self.assertEqual(is_said, "A new name may replace" in self.advised(old, old.replace("15", "16"))["fix"], user)


class AHeadline(Following):

    def test_that_names_one_finding_says_that_there_are_more(self):
        record = {"dns.tf": block("cloudflare_record.old", 'name = "a"')}
        servers = {"servers.tf": block("hcloud_server.old", "count = 3", 'name = "b"')}
        for files, ending in (({**record, **servers}, "record.new, and there is 1 more finding."), (record, "record.new.")):
            self.setUp()
            self.commit({"main.tf": ROOT_MODULE, **files})
            self.files({name: text.replace('"old"', '"new"') for name, text in files.items()})
            self.assertRegex(self.run_main("review", "-since=HEAD").out.splitlines()[0], f"{ending}$")


class AMovedUnit(Committed):

    def test_is_told_that_the_migration_takes_both_folders(self):
        state = block("remote_state", 'backend = "s3"', 'config = { bucket = "s", key = path_relative_to_include() }',
                      'generate = { path = "backend.tf", if_exists = "overwrite" }')
        unit = block("include", 'path = find_in_parent_folders("root.hcl")')
        self.commit({"root.hcl": state, "old/terragrunt.hcl": unit, "old/main.tf": BUCKET})
        self.git("mv old new")
        [part] = self.reviewed({})[1]["not_compared"]
        self.assertIn('"terragrunt backend migrate OLD NEW", in a checkout that has both folders.', part["fix"])


class ACommandOnTheState(Following):

    def test_it_keeps_all_of_a_module_instance_that_goes_and_no_other(self):
        finding = self.advised(call("store", "count = 2"), call("store", "count = 1"), store=block("aws_s3_bucket.a") + GUARD)
        [forgotten] = shlex.split(re.search("terraform state rm (.*)", finding["fix"])[1])
        self.assertEqual([f"{forgotten}.aws_s3_bucket.a", f"{forgotten}.aws_s3_bucket_public_access_block.a"], self.destroyed())


class AnotherAddress(Following):

    def test_a_moved_block_keeps_a_renamed_resource(self):
        self.assertEqual([], self.destroyed_after_pasting(self.advised(BUCKET, BUCKET.replace('"a"', '"b"'))))

    def test_a_moved_block_keeps_all_of_a_renamed_module(self):
        finding = self.advised(call("store"), call("store").replace('"store"', '"depot"'), store=BUCKET + GUARD)
        self.assertEqual([], self.destroyed_after_pasting(finding))

    def test_a_removed_and_an_import_block_keep_a_resource_under_an_alias_of_its_type(self):
        old, new = (block(f"kubernetes_namespace{end}.a", 'metadata { name = "shop" }') for end in ("", "_v1"))
        self.assertEqual([], self.destroyed_after_pasting(self.advised(old, new)))

    def test_for_each_with_moved_blocks_keeps_the_rest_of_a_list(self):
        old, new = (block("aws_s3_bucket.a", f"count = length({names})", f"bucket = {names}[count.index]")
                    for names in ('["x", "y"]', '["y"]'))
        self.assertIn("change count to for_each, with a moved block for each index", self.advised(old, new)["fix"])
        keyed = block("aws_s3_bucket.a", 'for_each = toset(["x", "y"])', "bucket = each.key")
        moves = [block("moved", f"from = aws_s3_bucket.a[{at}]", f'to = aws_s3_bucket.a["{key}"]') for at, key in enumerate("xy")]
        self.assertEqual([], self.destroyed("".join([keyed, *moves])))


class NoMovedBlock(Following):

    def rules_for(self, kind, old, *news):
        """Return the first rule for each new body of a renamed block."""
        self.commit({"main.tf": ROOT_MODULE + block(f"{kind}.a", *old)})
        return [self.found({"main.tf": ROOT_MODULE + block(f"{kind}.b", *new)})[0][0] for new in news]

    def test_is_offered_if_a_name_gets_longer_under_an_unknown_count(self):
        name = 'name = "${terraform.workspace}-tasks%s"'
        count = 'count = terraform.workspace == "trial" ? 0 : 1'
        self.assertEqual(["renamed", "data-loss"], self.rules_for(
            "aws_cloudwatch_log_group", [name % ""], [name % "", count], [name % "-nightly", count]))

    def test_is_offered_if_a_new_argument_replaces_the_resource(self):
        same = ['identifier = "shop"', 'engine = "postgres"']
        self.assertEqual(["renamed", "data-loss"], self.rules_for(
            "aws_db_instance", same, [*same, "multi_az = true"], [*same, "storage_encrypted = true"]))


class AllAdviceOfOneReport(Following):

    DATABASE = block("aws_db_instance.d")

    def test_what_keeps_a_deleted_resource_fits_the_move_of_its_module(self):
        self.advised(call("app"), call("shop"), app=BUCKET + self.DATABASE, shop=BUCKET)
        findings = self.reviewed({})[1]["findings"]
        forgotten = re.findall("terraform state rm (.*)", "\n".join(each["fix"] for each in findings))
        self.assertEqual(["module.app.aws_db_instance.d"], forgotten)
        self.assertEqual(["module.shop.aws_db_instance.d"], self.destroyed_after_pasting(*findings))

    def test_a_removed_block_for_a_module_fits_a_move_out_of_it(self):
        self.advised(call("app"), BUCKET, app=BUCKET + self.DATABASE)
        self.assertEqual([], self.destroyed_after_pasting(*self.reviewed({})[1]["findings"]))

    def test_a_command_forgets_no_module_instance_that_a_move_takes_something_from(self):
        self.advised(call("app", "count = 1"), call("app", "count = 0") + BUCKET, app=BUCKET + self.DATABASE)
        fixes = "\n".join(each["fix"] for each in self.reviewed({})[1]["findings"])
        self.assertEqual(["'module.app[0].aws_db_instance.d'"], re.findall("terraform state rm (.*)", fixes))


class ForTheVersionOfTheStack(Following):

    def advised_for(self, versions, old, new, **modules):
        pinned = block("terraform", f'required_version = "{versions}"')
        return self.advised(pinned + old, pinned + new, **modules)

    def assert_only_a_comment_is_pasted(self, finding):
        [paste] = finding["paste"]
        with open(self.path(paste["file"]), "a+") as file:
            file.seek(0)
            lines = file.readlines()
            lines.insert(max(paste["line"] - 1, 0), paste["text"].replace("REASON", "It is meant.") + "\n")
            file.truncate(0)
            file.writelines(lines)
        self.assertTrue(paste["text"].startswith("# minigraph:ignore"))
        self.assertEqual(0, self.reviewed({})[0])

    def test_below_1_7_a_command_keeps_a_deleted_resource_and_a_comment_accepts_it(self):
        finding = self.advised_for("~> 1.5.0", BUCKET, "")
        self.assertIn("terraform state rm aws_s3_bucket.a", finding["fix"])
        self.assertNotIn("removed", finding["fix"])
        self.assert_only_a_comment_is_pasted(finding)

    def test_a_module_can_rule_the_block_out_too(self):
        finding = self.advised(BUCKET + call("aged"), call("aged"), aged=block("terraform", 'required_version = "< 1.6"'))
        self.assertNotIn("removed", finding["fix"])

    def test_opentofu_1_9_gets_no_removed_block(self):
        self.files({".terraform.lock.hcl": block('provider "registry.opentofu.org/hashicorp/aws"', 'version = "6.0.0"')})
        self.assertNotIn("removed", self.advised_for("~> 1.9.0", BUCKET, "")["fix"])

    def test_the_versions_are_named_if_the_stack_allows_others(self):
        self.assertIn("Terraform 1.7+ or OpenTofu 1.10+", self.advised_for(">= 1.8", BUCKET, "")["fix"])

    def test_they_are_not_named_if_it_allows_no_other(self):
        self.assertNotIn("needs", self.advised_for(">= 1.10", BUCKET, "")["fix"])

    def test_below_1_1_a_command_moves_each_instance_of_a_module(self):
        pinned = block("terraform", 'required_version = "1.0.11"')
        self.commit({"main.tf": ROOT_MODULE + pinned + call("store", "count = 2"), "store/main.tf": BUCKET})
        [finding] = self.reviewed({"store/main.tf": BUCKET.replace('"a"', '"b"')})[1]["findings"]
        self.assertEqual([[f"module.store[{at}].aws_s3_bucket.{name}" for name in "ab"] for at in (0, 1)],
                         [*map(shlex.split, re.findall("terraform state mv (.*)", finding["fix"]))])
        self.assert_only_a_comment_is_pasted(finding)

    def test_no_command_moves_what_a_later_one_takes_out_of_the_state(self):
        pinned = ROOT_MODULE + block("terraform", 'required_version = "1.0.11"')
        self.commit({"main.tf": pinned + call("store"), "store/main.tf": BUCKET + block("aws_db_instance.d", 'identifier = "d"')})
        findings = self.reviewed({"main.tf": pinned + block('module "depot"', 'source = "./store"'),
                                  "store/main.tf": BUCKET})[1]["findings"]
        self.assertCountEqual(["mv module.store.aws_s3_bucket.a module.depot.aws_s3_bucket.a",
                               "rm module.store.aws_db_instance.d"],
                              re.findall("terraform state (.*)", "\n".join(each["fix"] for each in findings)))

    def test_commands_take_the_place_of_a_removed_and_an_import_block(self):
        old, new = (block(f"kubernetes_namespace{end}.a", 'metadata { name = "shop" }') for end in ("", "_v1"))
        finding = self.advised_for("~> 1.4.0", old, new)
        self.assertIn("terraform state rm kubernetes_namespace.a\nterraform import kubernetes_namespace_v1.a shop",
                      finding["fix"])
        self.assert_only_a_comment_is_pasted(finding)


class AnUndoneEdit(Following):

    def test_the_named_argument_is_enough_and_other_edits_can_stay(self):
        edited = block("aws_s3_bucket.a", 'bucket = "films"', "force_destroy = true")
        self.assertIn("undo the edit that changes bucket.", self.advised(BUCKET, edited)["fix"])
        self.assertEqual([], self.destroyed(edited.replace("films", "photos")))

    def test_it_may_be_that_of_the_resource_which_gives_the_name(self):
        old = block("random_pet.p", "length = 2") + block("aws_s3_bucket.a", "bucket = random_pet.p.id", "force_destroy = false")
        edited = old.replace("2", "3").replace("false", "true")
        self.assertIn("random_pet.p, which is replaced. Or undo the edit that replaces that", self.advised(old, edited)["fix"])
        self.assertEqual([], self.destroyed(edited.replace("= 3", "= 2")))


class AnInheritedCreateBeforeDestroy(Following):

    def test_stays_so_that_the_machine_gets_its_successor_first(self):
        text = block("aws_iam_instance_profile.a", "@", 'path = "/#/"') + block(
            "aws_instance.a", 'ami = "#"', "depends_on = [aws_iam_instance_profile.a]",
            "lifecycle { create_before_destroy = true }")
        named, prefixed = (text.replace("@", f'{name} = "web"') for name in ("name", "name_prefix"))
        advice = self.advised(named.replace("#", "1"), named.replace("#", "2"))["fix"]
        self.assertEqual("Keep create_before_destroy, and use name_prefix instead of the name.", advice)
        self.assertEqual([], self.found({"main.tf": ROOT_MODULE + prefixed.replace("#", "2")}))
        self.assertRegex(self.done("order", "-since=HEAD"), r"(?s)aws_instance.a\b.*aws_instance.a \(destroy\)")
