"""Advice that promises to keep something is followed, and the forecast then shows that it is kept.

One diff fits several intentions. The check's advice keeps the object, whichever the author had.
"""
import os
import re
import shlex

from check.keeping import BUCKET, Following
from native import ROOT_MODULE, Committed, block
from support import unwrapped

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


class Intending(Following):

    def report(self, *words):
        return self.run_main("review", "-since=HEAD", *words).out

    def advice(self, old, new, **modules):
        return unwrapped(self.advised(old, new, **modules)["fix"])


class AResourceThatMovesToAnotherRootModule(Intending):

    SUBNET = block("aws_subnet.a", 'cidr_block = "10.0.1.0/24"')
    OTHER = block("aws_subnet.b", 'cidr_block = "10.0.2.0/24"', 'vpc_id = "vpc-2"', 'availability_zone = "b"')
    MOVE = ("If you are moving resources to another root module, import each of them there, and forget each here with a removed"
            ' block that has destroy = false, or with "terraform state rm".')

    def group(self, *ids):
        return block("aws_db_subnet_group.a", f"subnet_ids = [{', '.join(ids)}]")

    def test_is_kept_by_the_first_advice_however_its_user_now_finds_it(self):
        state = block("data.terraform_remote_state.a", 'backend = "s3"')
        for source, link in ((state, "data.terraform_remote_state.a.outputs.id"),
                             (block("data.aws_subnet.a"), "data.aws_subnet.a.id"),
                             (block('variable "subnet"'), "var.subnet"), ("", '"subnet-0a1b"')):
            new = source + self.OTHER + self.group(link, "aws_subnet.b.id")
            old = f"# {link}\n" + self.SUBNET + self.OTHER + self.group("aws_subnet.a.id", "aws_subnet.b.id")
            self.assertEqual(f"{self.MOVE} If you mean to destroy it, apply", self.advice(old, new).partition(" twice")[0], link)
            self.assertEqual([], self.destroyed(new + block("removed", "from = aws_subnet.a", "lifecycle { destroy = false }")))

    def test_a_single_instance_is_forgotten_by_a_command_as_no_removed_block_takes_it(self):
        old, new = (block("aws_subnet.a", f"count = {count}") for count in (2, 1))
        advice = self.advice(old + self.group("aws_subnet.a[1].id"), new + self.group('"subnet-0a1b"'))
        self.assertIn('forget each here with "terraform state rm".', advice)

    def test_one_that_moves_into_a_new_remote_module_gets_a_moved_block_instead(self):
        new = block('module "net"', 'source = "acme/net/aws"') + self.group("module.net.subnet")
        self.assertRegex(self.advice(self.SUBNET + self.group("aws_subnet.a.id"), new),
                         "If they move into module.net, add moved blocks instead")
        self.assertEqual([], self.destroyed(new + block("moved", "from = aws_subnet.a", "to = module.net.aws_subnet.this")))

    def test_is_not_mentioned_if_its_user_gains_another_kind_of_link(self):
        old, new = (block("aws_instance.a", line) for line in ("vpc_security_group_ids = [aws_security_group.a.id]",
                                                               'vpc_security_group_ids = []\niam_instance_profile = "web"'))
        self.assertRegex(self.advice(block("aws_security_group.a") + old, new), "^Apply twice")

    def test_is_not_mentioned_if_its_user_drops_it_or_takes_another_of_this_stack(self):
        for kept, new in ((self.OTHER, self.group()), (self.OTHER, self.OTHER + self.group("aws_subnet.b.id")),
                          ("", self.OTHER + self.group("aws_subnet.b.id"))):
            old = f"# {len(new)}\n" + self.SUBNET + kept + self.group("aws_subnet.a.id")
            self.assertRegex(self.advice(old, new), "^Apply twice", new)


class AMovedBlockWhoseSourceIsStillDeclared(Intending):

    def moved(self, old, new):
        return block("moved", f"from = {old}", f"to = {new}")

    def test_is_swapped_if_nothing_has_its_target_and_that_keeps_the_object(self):
        call = block('module "@"', 'source = "./store"')
        for text, address in ((BUCKET.replace('"a"', '"@"'), "aws_s3_bucket.@"), (call, "module.@")):
            old, new = (address.replace("@", name) for name in "ab")
            self.advised(text.replace("@", "a"), text.replace("@", "b") + self.moved(new, old), store=BUCKET)
            self.assertIn(f"If {new} is the new address, swap from and to. If it is to move to {old}, declare it as {old}.",
                          unwrapped(self.report()))
            self.assertEqual([], self.destroyed(text.replace("@", "b") + self.moved(old, new)))

    def test_never_loses_the_only_block_for_a_key_or_for_a_move_that_leads_back(self):
        self.commit({"main.tf": ROOT_MODULE + BUCKET})
        a, b = "aws_s3_bucket.a", "aws_s3_bucket.b"
        for moves in (self.moved(a, f"{a}[0]"), self.moved(a, b) + self.moved(b, a)):
            self.files({"main.tf": ROOT_MODULE + BUCKET + moves})
            self.assertRegex(unwrapped(self.report()),
                             "swap from and to. [^,]*, declare it as .* Otherwise remove the moved block")

    def test_loses_the_old_block_if_its_target_is_declared_or_moves_on_or_may_be_in_a_download(self):
        remote = block('module "m"', 'source = "acme/store/aws"')
        self.commit({"main.tf": ROOT_MODULE + BUCKET})
        for rest, target in ((BUCKET.replace('"a"', '"b"'), "aws_s3_bucket.b"), (remote, "module.m.aws_s3_bucket.b"),
                             (BUCKET.replace('"a"', '"c"') + self.moved("aws_s3_bucket.b", "aws_s3_bucket.c"),
                              "aws_s3_bucket.b")):
            rest += self.moved("aws_s3_bucket.a", target)
            self.files({"main.tf": ROOT_MODULE + BUCKET + rest})
            self.assertIn(f"If it is to move to {target}, remove the block of aws_s3_bucket.a", unwrapped(self.report()))
            self.assertEqual(target.startswith("module"), "swap" in self.report())
            self.assertEqual([], self.destroyed(rest))


class AMoveThatIsNotRecognised(Intending):

    REMOTE = block('module "m"', 'source = "acme/store/aws"', "@")

    def test_is_kept_by_the_moved_block_that_comes_first(self):
        unknown = block('variable "name"') + block("aws_s3_bucket.files", "bucket = var.name", 'tags = { a = "b" }',
                                                   "force_destroy = true")
        for kept, new, home, target in (
                ("", self.REMOTE.replace("@", ""), "a resource in module.m", "module.m.aws_s3_bucket.this"),
                (self.REMOTE.replace("@", ""), self.REMOTE.replace("@", "create = true"), "a resource in module.m",
                 "module.m.aws_s3_bucket.this"),
                ("# alone\n", unknown, "aws_s3_bucket.files", "aws_s3_bucket.files")):
            self.assertRegex(self.advice(BUCKET + kept, new),
                             f"^If you have only moved it to {home}, add a moved block. To avoid the loss")
            _, answer = self.reviewed({"main.tf": ROOT_MODULE + new + block("moved", "from = aws_s3_bucket.a", f"to = {target}")})
            self.assertEqual([], [each for each in answer["changes"] if each["action"] in ("delete", "replace") and each["sure"]])

    def test_is_not_mentioned_beside_another_type_another_name_or_a_module_that_stays(self):
        remote = self.REMOTE.replace("@", "")
        for kept, new in (("", block("aws_sqs_queue.a")), ("# named\n", block("aws_s3_bucket.b", 'bucket = "mail"')),
                          (remote, remote)):
            self.assertRegex(self.advice(BUCKET + kept, new), "^To avoid that, undo the edit")

    def test_nor_beside_a_module_that_only_gets_another_version_or_tags(self):
        for old, new in (('version = "1.0.0"', 'version = "1.1.0"'), ("", "tags = { a = 1 }")):
            self.assertRegex(self.advice(BUCKET + self.REMOTE.replace("@", old), self.REMOTE.replace("@", new)), "^To avoid that")

    def test_its_home_has_the_key_without_which_the_move_would_destroy_it(self):
        new = block('variable "name"') + block("aws_s3_bucket.files", "count = 1", "bucket = var.name", "force_destroy = true")
        self.assertIn("moved it to aws_s3_bucket.files[0],", self.advice(BUCKET, new))

    def test_nor_if_the_known_parts_of_the_names_differ(self):
        old, new = (block('variable "env"') + block(f"aws_s3_bucket.{name}", f'bucket = "${{var.env}}-{name}"')
                    for name in ("logs", "mail"))
        self.assertRegex(self.advice(old, new), "^To avoid that, undo the edit")


class AnEqualPassword(Intending):

    PASSWORD = block("random_password.a", "length = 20")
    SCHEMA = block('variable "name"') + block("postgresql_schema.a", "name = var.name")

    def call(self, label, name):
        return block(f'module "{label}"', 'source = "./db"', f'name = "{name}"')

    def rules(self, old, new, **modules):
        self.advised(old, new, **modules)
        return sorted(rule for rule, _ in self.found({}))

    def test_is_no_rename_of_a_module_whose_data_has_another_name(self):
        inner = block('module "login"', 'source = "./login"')
        for rest in (self.PASSWORD, block("random_id.a", "byte_length = 4"), inner):
            self.assertEqual(["data-loss"], self.rules(self.call("reports", "reports"), self.call("logins", "logins"),
                                                       db=self.SCHEMA + rest, **{"db/login": self.PASSWORD}), rest)

    def test_moves_along_with_data_of_the_same_name(self):
        finding = self.advised(self.call("old", "reports"), self.call("new", "reports"), db=self.SCHEMA + self.PASSWORD)
        self.assertEqual([], self.destroyed_after_pasting(finding))

    def test_moves_with_a_module_that_is_renamed_and_only_drops_its_data(self):
        self.commit({"main.tf": ROOT_MODULE + self.call("old", "a"), "db/main.tf": self.SCHEMA + self.PASSWORD})
        found = self.found({"main.tf": ROOT_MODULE + self.call("new", "a"),
                            "db/main.tf": block('variable "name"') + self.PASSWORD + block("aws_sns_topic.a")})
        self.assertEqual(["data-loss", "renamed"], sorted(dict(found)))

    def test_is_still_a_rename_if_nothing_else_would_stop_the_change(self):
        self.assertEqual(["renamed"],
                         self.rules(self.call("old", "a"), self.call("new", "b"), db=block('variable "name"') + self.PASSWORD))


class AListInADownloadedModule(Intending):

    def test_keeps_its_objects_if_only_its_end_changes(self):
        call = block('module "m"', 'source = "acme/store/aws"', "names = [%s]")
        self.files({".terraform/modules/m/main.tf": block('variable "names"') + block(
            "aws_s3_bucket.a", "count = length(var.names)", "bucket = var.names[count.index]"), ".gitignore": ".terraform\n",
            ".terraform/modules/modules.json": {"Modules": [
                {"Key": "m", "Source": "registry.terraform.io/acme/store/aws", "Version": "1.0.0",
                 "Dir": ".terraform/modules/m"}]}})
        advice = self.advice(call % '"b"', call % '"a", "b"')
        self.assertRegex(advice, "^Undo the edit, and change only the end of the list")
        self.assertNotIn("moved block", advice)
        self.assertEqual([], self.destroyed(call % '"b", "a"'))


class AdviceThatDropsSomethingHasItsCondition(Intending):

    def test_objects_whose_provider_only_gets_another_password_stay_in_the_state(self):
        text = (block("aws_secretsmanager_secret_version.a", 'secret_string = "@"')
                + block("postgresql_database.a", 'name = "shop"')
                + block('provider "postgresql"', "password = aws_secretsmanager_secret_version.a.secret_string"))
        finding = self.advised(text.replace("@", "first-word"), text.replace("@", "other-word"))
        self.assertRegex(finding["fix"], "^If those objects outlive .* only credentials change, accept the finding")
        [comment] = finding["paste"]
        lines = self.text("main.tf").splitlines(keepends=True)
        lines.insert(comment["line"] - 1, comment["text"].replace("REASON", "The password rotates.") + "\n")
        status, answer = self.reviewed({"main.tf": "".join(lines)})
        self.assertEqual((0, []), (status, [each for each in answer["changes"] if "postgresql" in each["address"]]))

    def test_a_new_name_is_said_to_replace_the_machine_that_it_does_replace(self):
        text = block("aws_security_group.a", '# = "web"', 'description = "@"', "%s") + block(
            "aws_instance.a", "security_groups = [aws_security_group.a.name]")
        old, new = (text.replace("#", "name").replace("@", word) % "" for word in ("one", "two"))
        self.assertIn("A new name may replace aws_instance.a", self.advice(old, new))
        self.assertNotIn("aws_instance.a", self.destroyed())
        self.assertIn("aws_instance.a",
                      self.destroyed(text.replace("#", "name_prefix") % "lifecycle { create_before_destroy = true }"))

    def test_a_user_of_the_id_gets_no_such_sentence(self):
        text = block("aws_security_group.a", 'name = "web"', 'description = "@"') + block(
            "aws_instance.a", "vpc_security_group_ids = [aws_security_group.a.id]")
        self.assertNotIn("A new name", self.advice(text.replace("@", "one"), text.replace("@", "two")))

    def test_another_name_lets_the_successor_come_while_the_old_object_serves(self):
        text = block("aws_lb_target_group.@", 'name = "%s"', "port = %d", "lifecycle { create_before_destroy = true }") + block(
            "aws_lb_listener.a", "default_action { target_group_arn = aws_lb_target_group.@.arn }")
        self.assertRegex(self.advice(text.replace("@", "a") % ("web", 80), text.replace("@", "b") % ("web", 81)),
                         "^Give aws_lb_target_group.b another name. Or, if you can do without")
        self.assertEqual([], self.found({"main.tf": ROOT_MODULE + text.replace("@", "b") % ("web-2", 81)}))
        self.assertEqual(["aws_lb_target_group.a"], self.destroyed())

    def test_a_new_exclusive_owner_is_written_in_the_form_that_only_adds(self):
        old = block("aws_iam_role_policy_attachment.a", 'role = "one"', 'policy_arn = "arn:p"')
        new = block("aws_iam_policy_attachment.b", 'roles = ["two"]', 'policy_arn = "arn:p"')
        self.assertRegex(self.advice(old, old + new),
                         "^If aws_iam_policy_attachment.b is new, write it as aws_iam_role_policy_attachment ")
        added = old + old.replace('"a"', '"b"').replace("one", "two")
        self.assertEqual(([], []), (self.found({"main.tf": ROOT_MODULE + added}), self.destroyed()))


class ACommandIsForOneState(Intending):

    def commands(self, old, new, **values):
        """Return the commands of a report by the comment above them."""
        self.commit({"main.tf": ROOT_MODULE + block('variable "v"') + old,
                     **{f"{name}.tfvars": f"v = {value}\n" for name, value in values.items()}})
        self.files({"main.tf": ROOT_MODULE + block('variable "v"') + new})
        found = re.findall(r"# In (.*):\n((?: *terraform .*\n)+)", self.report())
        self.assertEqual(self.report().count("terraform state"), len(found))
        return {states: unwrapped(lines) for states, lines in found}

    def test_each_environment_forgets_just_what_it_would_lose(self):
        text = block("aws_s3_bucket.a", "count = var.v%s")
        commands = self.commands(text % "", text % " - 1", dev=2, qa=2, prod=4)
        self.assertEqual({"dev, qa": "terraform state rm 'aws_s3_bucket.a[1]'",
                          "prod": "terraform state rm 'aws_s3_bucket.a[3]'"}, commands)
        self.assertEqual({"aws_s3_bucket.a[1]", "aws_s3_bucket.a[3]"}, {*self.destroyed()})

    def test_each_moves_its_object_to_its_own_key(self):
        commands = self.commands(block("aws_s3_bucket.a", "bucket = var.v"),
                                 block("aws_s3_bucket.a", "for_each = toset([var.v])", "bucket = each.key"),
                                 dev='"one"', prod='"two"')
        self.assertEqual({name: f"""terraform state mv aws_s3_bucket.a 'aws_s3_bucket.a["{key}"]'"""
                          for name, key in (("dev", "one"), ("prod", "two"))}, commands)

    def test_each_imports_its_own_object(self):
        old, new = (block(f"kubernetes_namespace{end}.a", "metadata { name = var.v }") for end in ("", "_v1"))
        self.assertEqual(
            {name: f"terraform state rm kubernetes_namespace.a terraform import kubernetes_namespace_v1.a shop-{name}"
                          for name in ("dev", "prod")}, self.commands(old, new, dev='"shop-dev"', prod='"shop-prod"'))
        self.assertNotIn("import {", self.report())

    def test_one_import_block_serves_environments_with_the_same_id(self):
        old, new = (block(f"kubernetes_namespace{end}.a", 'metadata { name = "shop" }') for end in ("", "_v1"))
        self.assertEqual({}, self.commands(old, new, dev=1, prod=2))
        self.assertEqual([], self.destroyed_after_pasting(*self.reviewed({})[1]["findings"]))

    def test_the_root_module_is_named_beside_another_stack(self):
        text = ROOT_MODULE + block("aws_s3_bucket.a", "count = %d")
        self.commit({"main.tf": text % 2, "dev/main.tf": text % 2})
        self.files({"main.tf": text % 1, "dev/main.tf": text % 1})
        self.assertEqual(["dev", "the root module"], sorted(", ".join(re.findall("# In (.*):", self.report())).split(", ")))

    def test_a_unit_gets_the_command_of_terragrunt_and_one_comment_for_all_its_commands(self):
        text = "".join(block(f"aws_s3_bucket.{name}", "count = local.copies") for name in "ab") + block("locals", "copies = %d")
        self.commit({"app/terragrunt.hcl": "inputs = {}\n", "app/main.tf": text % 2})
        self.files({"app/main.tf": text % 1})
        self.assertIn("# In app: terragrunt state rm 'aws_s3_bucket.a[1]' terragrunt state rm 'aws_s3_bucket.b[1]'",
                      unwrapped(self.report()))

    def test_two_stacks_with_the_same_address_both_get_theirs(self):
        text = ROOT_MODULE + block("aws_s3_bucket.a", "count = %d")
        self.commit({"app/main.tf": text % 2, "web/main.tf": text % 2})
        self.files({"app/main.tf": text % 1, "web/main.tf": text % 1})
        self.assertEqual(["app", "web"], re.findall(r"# In (.*):\n *terraform state rm", self.report()))


class APlanThatDestroysNothing(Intending):

    def test_is_not_enough_for_another_state_or_for_resources_that_cannot_be_seen(self):
        job = "jobs:\n  a:\n    steps:\n      - run: terraform init -backend-config=key=%s\n"
        unit = 'terraform { source = "../build" }\ninputs = { backups = %s }\n'
        for path, text in ((".github/workflows/a.yml", job), ("db/terragrunt.hcl", unit)):
            self.commit({"main.tf": ROOT_MODULE + BUCKET, path: text % "7"})
            self.files({path: text % "0"})
            self.assertRegex(unwrapped(self.report()),
                             "destroyed, replaced or created again, or loses data in an update. If not, accept")


class TheFirstStepHelps(Intending):

    def test_a_copied_environment_gets_its_own_key_and_keeps_its_new_name(self):
        text = 'terraform {\n  backend "s3" {\n    bucket = "states"\n    key = "%s"\n  }\n}\n' + block("aws_s3_bucket.a",
                                                                                                        'bucket = "%s"')
        self.commit({"dev/main.tf": text % ("dev", "dev")})
        self.files({"staging/main.tf": text % ("dev", "staging")})
        self.assertEqual("Give it a state of its own,", re.search("-> ([^,]*,)", self.report())[1])
        self.assertNotIn("undo", self.report())
        self.assertEqual(0, self.reviewed({"staging/main.tf": text % ("staging", "staging")})[0])
        other = text.replace('"a"', '"b"')
        self.files({"staging/main.tf": text % ("dev", "staging"), "prod/main.tf": other % ("prod", "prod")})
        self.git("add prod")
        self.git("commit -qm prod")
        self.files({"prod/main.tf": other % ("prod", "live")})
        self.assertEqual(["To keep it", "Give it a", "First fix the"], re.findall(r"-> (\w+ \w+ \w+)", self.report()))

    def test_a_protected_database_is_told_both_steps_that_let_it_pass(self):
        text = block("aws_db_instance.a", 'username = "%s"', "lifecycle { prevent_destroy = %s }")
        self.advised(text % ("ann", "true"), text % ("bob", "true"))
        report = self.report()
        self.assertRegex(unwrapped(report),
                         "To keep it, undo that edit. .* ignore comment is not enough.* prevent_destroy = false")
        comment = re.search("# minigraph:ignore .*", report)[0].replace("REASON", "It is empty.")
        self.assertEqual(0, self.reviewed({"main.tf": f"{ROOT_MODULE}{comment}\n" + text % ("bob", "false")})[0])

    def test_a_lookup_that_may_find_a_lost_object_is_folded_unless_that_loss_is_accepted(self):
        reader = block('variable "name"') + block("data.aws_s3_bucket.a", "bucket = var.name") + block(
            "aws_sqs_queue.a", "name = data.aws_s3_bucket.a.id")
        self.commit({"a/main.tf": ROOT_MODULE + BUCKET, "b/main.tf": ROOT_MODULE + reader})
        for rest, is_shown in (("", False), (block("removed", "from = aws_s3_bucket.a", "lifecycle { destroy = true }"), True)):
            self.files({"a/main.tf": ROOT_MODULE + rest})
            shown, _, folded = self.report("-format=markdown").partition("<details>")
            self.assertEqual((is_shown, not is_shown), ("may look" in shown, "may look" in folded))

    def test_one_that_surely_finds_it_is_shown(self):
        for name, is_shown in (('"photos"', True), ('"pho${var.name}"', False)):
            reader = block('variable "name"') + block("data.aws_s3_bucket.a", f"bucket = {name}")
            self.commit({"a/main.tf": ROOT_MODULE + BUCKET, "b/main.tf": ROOT_MODULE + reader})
            self.files({"a/main.tf": ROOT_MODULE})
            self.assertEqual(is_shown, "look" in self.report("-format=markdown").partition("<details>")[0], name)

    def test_a_lookup_is_told_once_even_if_one_workspace_is_surer_of_it_than_another(self):
        kept = ROOT_MODULE + block('variable "account"') + block(
            "locals", 'name = { dev = "dev", prod = var.account }[terraform.workspace]')
        bucket = block("aws_s3_bucket.a", 'bucket = "photos-${local.name}"')
        for name in ('"photos-dev"', '"photos-${var.name}"'):
            reader = block('variable "name"') + block("data.aws_s3_bucket.a", f"bucket = {name}")
            self.commit({"a/main.tf": kept + bucket, "b/main.tf": ROOT_MODULE + reader})
            self.files({"a/main.tf": kept})
            self.assertEqual(1, len(re.findall("looks? up", self.report("-format=markdown"))), name)

    def test_the_last_line_counts_the_paragraphs(self):
        text = block("locals", 'name = "@"') + "".join(block(f"aws_s3_bucket.{name}", f'bucket = "${{local.name}}-{name}"')
                                                       for name in "abc")
        self.advised(text.replace("@", "one"), text.replace("@", "two"))
        self.assertEqual((1, "1 finding; 3 resources would be replaced."),
                         (self.report().count("error ("), self.report().splitlines()[-1]))


class AdviceThatWouldHideALaterLoss(Intending):

    def test_a_folder_is_not_skipped_if_that_skips_the_stacks_below_it(self):
        code = block('provider "aws"') + block('variable "name"', 'default = "%s"') + block("aws_s3_bucket.a",
                                                                                            "bucket = var.name")
        self.files({"infra/prod/terraform.tfvars": 'name = "logs"\n'})
        os.symlink("../main.tf", self.path("infra/prod/main.tf"))
        self.commit({"infra/main.tf": code % "old"})
        self.files({"infra/main.tf": code % "new"})
        self.assertIn("If infra is never applied on its own, accept the risk.", unwrapped(self.report()))

    def test_nor_is_the_parent_of_some_units(self):
        self.commit({"live/terragrunt.hcl": "inputs = {}\n", "live/common.tf": block("locals", "a = 1"),
                     "live/app/main.tf": BUCKET,
                     "live/app/terragrunt.hcl": "include { path = find_in_parent_folders() }\n"})
        self.files({"live/common.tf": block("locals", "a = 2")})
        self.assertIn("If nothing applies it, accept the risk.", unwrapped(self.report("-all")))


class NoDependsOnIsAdvised(Intending):

    def test_if_it_would_delay_another_read_that_replaces_a_resource(self):
        module = (block('variable "name"') + block("data.aws_s3_bucket.a", "bucket = var.name")
                  + block("data.aws_caller_identity.a")
                  + block("aws_s3_bucket.logs", "bucket = data.aws_caller_identity.a.account_id"))
        call = block('module "m"', 'source = "./m"', "name = %s")
        advice = self.advice(call % '"old"', BUCKET + call % "aws_s3_bucket.a.bucket", m=module)
        self.assertIn("Pass the values in instead of looking them up.", advice)
        self.assertEqual([], self.destroyed())

    def test_if_it_would_close_a_cycle_that_the_advised_output_does_not(self):
        text = block('module "q"', 'source = "acme/q/aws"', 'name = "jobs"', "%s") + block(
            "aws_cloudwatch_metric_alarm.a", "dimensions = { QueueName = %s }")
        self.commit({"main.tf": ROOT_MODULE + text % ("", "module.q.name")})
        advice = self.found({"main.tf": ROOT_MODULE + text % ("alarm = aws_cloudwatch_metric_alarm.a.arn", '"jobs"')})
        self.assertRegex(dict(advice)["hidden-dependency"], "^Use the output of module.q again")
        self.assertEqual(
            [], self.found({"main.tf": ROOT_MODULE + text % ("alarm = aws_cloudwatch_metric_alarm.a.arn", "module.q.name")}))
