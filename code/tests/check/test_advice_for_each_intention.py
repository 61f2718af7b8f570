"""One diff fits several intentions. The check's advice keeps the object, whichever the author had."""
import os
import re

from check.keeping import BUCKET, Following
from native import ROOT_MODULE, block
from support import unwrapped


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
