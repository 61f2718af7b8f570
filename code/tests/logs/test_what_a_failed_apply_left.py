"""Advice works from the state that a failure has left, and no answer is a dead end.

Advice on a stack that is applied is followed with the engine, and each object is still there afterwards.
"""
import re

from logs.explaining import Explaining
from native import ROOT_MODULE, block
from support import run, unwrapped

from engine import Engine, call, moved, thing

ROLE = block("aws_iam_role.a", 'name = "job-runner"') + "".join(
    block(f"aws_iam_role_policy_attachment.{name}", "role = aws_iam_role.a.name") for name in "ab")
FUNCTION = block("aws_lambda_function.a", 'function_name = "resize"', "role = aws_iam_role.a.arn") + block(
    "aws_cloudwatch_log_group.a", 'name = "/aws/lambda/resize"')
GRANTS = ["depends_on = [aws_iam_role_policy_attachment.a, aws_iam_role_policy_attachment.b]"]


class OnlyAGrantToTheRefusedAccountIsASuspect(Explaining):

    def test_the_object_of_a_call_is_not_that_account(self):
        for kind in ("x_job", "aws_eks_cluster", "aws_sfn_state_machine"):
            for caller, lines in (("user/ci", []), ("assumed-role/job-runner/x", GRANTS)):
                error = (f"Error: User: arn:aws:iam::1:{caller} is not authorized to perform: iam:PassRole on resource:"
                         f" arn:aws:iam::1:role/job-runner\n  with {kind}.a,\n")
                self.assertEqual(lines, self.lines(ROLE + block(f"{kind}.a", "role_arn = aws_iam_role.a.arn"), error), kind)

    def test_a_role_that_lacks_a_permission_needs_all_its_grants(self):
        error = "Error: creating it: The provided execution role does not have permissions\n  with aws_lambda_function.a,\n"
        self.assertEqual(GRANTS, self.lines(ROLE + FUNCTION, error))

    def test_a_log_group_explains_no_other_error(self):
        self.assertNotIn("log_group", self.explained(
            ROLE + FUNCTION, "Error: creating it: the layer was not found\n  with aws_lambda_function.a,\n"))


class WhatIsGoneHasToComeBack(Explaining):

    def test_before_the_next_destroy_unlike_what_still_holds(self):
        text = block("x_app.a") + block("x_key.b", 'name = "main-key"')
        for words, is_advised in (("not found", True), ("is still using it", False)):
            told = self.explained(text, f'Error: deleting app: "main-key" {words}\n  with x_app.a,\n')
            self.assertEqual(is_advised, "apply with -target=x_key.b" in told)


class ATargetCoversWhatALookupFinds(Explaining):

    def test_or_none_is_advised(self):
        for kind, maker, target in (("aws_subnets", "aws_subnet.a", True), ("aws_subnet_ids", "aws_subnet.a", True),
                                    ("aws_route_tables", "aws_route_table.a", True), ("aws_instances", "x_group.a", False)):
            text = block("aws_vpc.a") + "".join(block(each, "vpc_id = aws_vpc.a.id") for each in (maker, f"data.{kind}.a"))
            told = self.explained(text + block("x_y.a", f"for_each = toset(data.{kind}.a.ids)"),
                                  "Error: Invalid for_each argument\n  with x_y.a,\nIt cannot be determined until apply.")
            self.assertEqual((target, target), ("-target=" in told, f"-target={maker}" in told), told)


class NoAnswerIsADeadEnd(Explaining):

    def test_a_step_may_need_time_only_if_the_log_has_just_created_its_dependency(self):
        text = block("x_role.a") + block("x_other.a") + block("x_key.a", "role = x_role.a.id")
        for first, is_advised in (("x_role", True), ("x_other", False), ("", False)):
            log = first and f"{first}.a: Creating...\n{first}.a: Creation complete after 1s\nx_key.a: Creating...\n"
            told = self.explained(text, log + "Error: creating key: invalid principal\n  with x_key.a,\n")
            self.assertEqual(is_advised, "time_sleep" in told, told)

    def test_a_name_that_exists_may_be_about_order(self):
        self.assertNotIn("not about order", self.explained(block("x_y.a"), "Error: it already exists\n  with x_y.a,\n"))

    def test_so_is_an_output_that_the_reader_misses_however_the_error_lists_the_others(self):
        state = block("data.terraform_remote_state.a", 'backend = "local"', 'config = { path = "../base/terraform.tfstate" }')
        self.commit({"base/main.tf": block('output "port"', "value = 1"),
                     "app/main.tf": state + block("x_y.a", "b = data.terraform_remote_state.a.outputs.port")})
        for others in ('1 attribute "host"', "2 attributes", "no attributes"):
            self.files({"app/e.txt": 'Error: Unsupported attribute\n\n  on main.tf line 6, in resource "x_y" "a":\n'
                                     "   6:   b = data.terraform_remote_state.a.outputs.port\n    ├────────────────\n"
                                     f"    │ data.terraform_remote_state.a.outputs is object with {others}\n\n"
                                     'This object does not have an attribute named "port".\n'})
            self.assertIn('declares the output "port"', unwrapped(run(self.path("app"), "explain", "e.txt").out))

    def test_why_has_the_remedy_of_review(self):
        text = block("aws_instance.a", 'ami = "1"') + block("aws_ebs_volume.a", "availability_zone = aws_instance.a.id")
        self.commit({"main.tf": text})
        self.files({"main.tf": text.replace('"1"', '"2"')})
        for words in (["review"], ["why"], ["why", "aws_ebs_volume.a"]):
            self.assertIn("To keep", unwrapped(self.run_main(*words, "-since=HEAD").out), words)

    def test_validate_names_the_types_that_it_has_not_checked_and_the_one_that_may_be_meant(self):
        for kind, meant in (("local_fle", "local_file"), ("random_pett", "random_pet"), ("time_static", ""), ("random_id", "")):
            self.files({"main.tf": block(f"{kind}.a") + block("aws_vpc.a")})
            told = unwrapped(self.done("validate"))
            self.assertEqual((True, bool(meant)), (kind in told, f'you mean "{meant}' in told), told)


class WhatTheLogShowsDestroyedIsRestoredAndNotMoved(Explaining):

    def after(self, old, new, gone, failed, is_finished=True):
        self.commit({"main.tf": old, "table/main.tf": block("aws_dynamodb_table.t", 'name = "orders"')})
        end = f"{gone}: Destruction complete after 1s\n" * is_finished
        log = f"{gone}: Destroying...\n{failed}: Creating...\n{end}Error: Table already exists: orders\n  with {failed},\n"
        return self.explained(new, log if is_finished else log.partition("\n")[2])

    def test_no_moved_block_is_offered_for_a_renamed_block_key_or_module(self):
        table, call = block("aws_dynamodb_table.@", 'name = "orders"'), block('module "@"', 'source = "./table"')
        keyed = block("aws_dynamodb_table.t", 'for_each = toset(["@"])', 'name = "orders"')
        for text, address in ((table, "aws_dynamodb_table.@"), (call, "module.@.aws_dynamodb_table.t"),
                              (keyed, 'aws_dynamodb_table.t["@"]')):
            words = [each.replace("@", name) for each in (text, address) for name in "ab"]
            told = self.after(*words)
            self.assertRegex(
                told, "This apply has destroyed [^ ]* -> If you need the data, undelete .* import it. Otherwise apply again")
            self.assertNotIn("moved", told)
            self.assertIn("moved {", self.after(words[0] + "\n", *words[1:], is_finished=False))


class AMovedBlockGoesWhereItsAddressesBegin(Explaining):

    def test_into_the_root_module_and_not_into_that_of_the_resource(self):
        rules = block('variable "names"') + block("x_rule.r", "for_each = toset(var.names)", "name = each.key")
        calls = "".join(block(f'module "{name}"', 'source = "@/rules"', f"names = {{{name}}}") for name in ("day", "night"))
        for file, start, prefix in (("main.tf", ".", ""), ("outer/main.tf", "..", "module.outer.")):
            old, new = (calls.replace("@", start).replace("{day}", day).replace("{night}", night)
                        for day, night in (('["a"]', "[]"), ("[]", '["a"]')))
            self.commit({"rules/main.tf": rules, "main.tf": block('module "outer"', 'source = "./outer"'), file: old})
            told = self.explained({file: new},
                                  f'Error: a rule called a already exists\n  with {prefix}module.night.x_rule.r["a"],')
            self.assertRegex(told, rf"moved {{.*}} in {re.escape(self.path('main.tf'))} ")
            self.assertNotIn("at rules/main.tf", told)


class AdviceIsNeverWhatTheCodeHas(Explaining):

    SAFE = (block("data.azurerm_client_config.me") + block("azurerm_key_vault.v", 'name = "safe"')
            + block("azurerm_key_vault_access_policy.me", "key_vault_id = azurerm_key_vault.v.id",
                    "object_id = data.azurerm_client_config.me.object_id")
            + block('output "name"', "value = azurerm_key_vault.v.name") + block('output "id"', "value = azurerm_key_vault.v.id"))
    FILES = {"main.tf": block('module "safe"', 'source = "./safe"')
             + block('module "db"', 'source = "./db"', "id = module.safe.id"),
             "safe/main.tf": SAFE,
             "db/main.tf": block('variable "id"') + block("data.azurerm_resource_group.a")
             + block("azurerm_mssql_server.a", "location = data.azurerm_resource_group.a.location")
             + block("azurerm_key_vault_secret.a", "key_vault_id = var.id")}
    ERROR = "Error: writing it: 403 Forbidden\n  with module.db.azurerm_key_vault_secret.a,\n"
    LINE = "depends_on = [azurerm_key_vault_access_policy.me]"

    def test_the_output_that_is_passed_already_gets_the_depends_on(self):
        for told in (self.explained(self.FILES, self.ERROR), unwrapped(self.run_main("review", "-all").out)):
            self.assertIn(f'add this to the output "id" (safe/main.tf:13): {self.LINE}', told)

    def test_with_that_line_the_race_is_gone(self):
        self.files({**self.FILES, "safe/main.tf": self.SAFE.replace('"id" {', f'"id" {{\n{self.LINE}')})
        self.assertEqual(0, self.run_main("review", "-all").status)


class ForKeysThatAreUnknownUntilApply(Explaining):

    ERROR = 'Error: Invalid for_each argument\n\n  on %s line 2, in resource "x_job" "a":\n'

    def test_a_boolean_is_advised_only_if_both_results_of_a_condition_have_known_keys(self):
        for keys, advice in (("length(local.ids) > 0 ? local.ids : toset([])", "fixed keys"),
                             ('x_key.a.id == "" ? {} : { (x_key.a.id) = 1 }', "fixed keys"),
                             ('x_key.a.id == "" ? {} : x_key.a.on ? {} : { (x_key.a.id) = 1 }', "fixed keys"),
                             ('x_key.a.id == "" ? {} : { main = x_key.a.id }', "boolean variable"),
                             ('x_key.a.id == "" ? toset([]) : toset(["main"])', "boolean variable")):
            text = block("x_job.a", f"for_each = {keys}") + block("x_key.a") + block("locals", 'ids = toset(["a", x_key.a.id])')
            self.assertIn(advice, self.explained(text, self.ERROR % "main.tf"), keys)

    def test_a_depends_on_is_removed_where_it_stands(self):
        self.files({"m/main.tf": block("x_job.a", "for_each = toset([data.x_zone.a.name])") + block("data.x_zone.a")})
        text = block("x_key.a") + block('module "m"', 'source = "./m"', "depends_on = [x_key.a]")
        line = text.splitlines().index('module "m" {') + 1
        self.assertRegex(self.explained(text, self.ERROR % "m/main.tf"), f"Remove depends_on from module.m .* at main.tf:{line}")


class AnObjectThatExistsIsImported(Explaining):

    def test_only_if_nothing_else_manages_it(self):
        for lines in ([], ["lifecycle { create_before_destroy = true }"]):
            told = self.explained(block("aws_iam_role.a", 'name = "deploy"', *lines),
                                  "Error: it already exists\n  with aws_iam_role.a,\n")
            self.assertRegex(told, r"If [^.]*no other resource, stack or environment manages that object, [^.]*import")
            self.assertEqual(1, told.count("import"))


class ObjectsWithoutTheirProvider(Explaining):

    PROVIDER = block('provider "aws"', 'region = "a"')
    ERROR = (
        "Error: Provider configuration not present\n\nTo work with module.old.aws_s3_bucket.a (orphan) its original provider\n"
             'configuration at module.old.provider["registry.terraform.io/hashicorp/aws"] is required,'
             " but it has been removed.\n")

    def call(self, name):
        return ROOT_MODULE + block(f'module "{name}"', 'source = "./m"')

    def setUp(self):
        super().setUp()
        self.commit({"main.tf": self.call("old"), "m/main.tf": self.PROVIDER + block("aws_s3_bucket.a", 'bucket = "photos"')})

    def destroyed(self, files):
        return [each["address"] for each in self.reviewed(files)[1]["changes"] if each["action"] == "delete"]

    def test_are_kept_by_the_first_advice_if_their_module_is_renamed(self):
        self.assertRegex(self.explained(self.call("new"), self.ERROR),
                         "-> If you have only renamed or moved those objects, add a moved block")
        self.assertEqual([],
                         self.destroyed({"main.tf": self.call("new") + block("moved", "from = module.old", "to = module.new")}))

    def test_are_destroyed_only_by_the_advice_for_whoever_means_that(self):
        told = self.explained(ROOT_MODULE, self.ERROR)
        self.assertRegex(told, "such as module.old.aws_s3_bucket.a. -> .* If you mean to destroy them,"
                               " put module.old back with its provider block but without")
        self.assertNotRegex(told, "-target|Keep that block")
        self.assertEqual(["module.old.aws_s3_bucket.a"],
                         self.destroyed({"main.tf": self.call("old"), "m/main.tf": self.PROVIDER}))


class AStateWithoutOutputsIsAppliedOnlyIfItIsNew(Explaining):

    STATE = block("data.terraform_remote_state.a", 'backend = "local"', 'config = { path = "../base/terraform.tfstate" }')
    LACKS = ('Error: Unsupported attribute\n\n  on main.tf line 6, in resource "x_y" "a":\n   6:   b = @.outputs.port\n'
             '    ├────────────────\n    │ @.outputs is object with %s\n\nThis object does not have an attribute named "port".\n')

    def told(self, files, error):
        self.commit({"base/main.tf": block('output "port"', "value = 1"), **files, "app/e.txt": error})
        return unwrapped(run(self.path("app"), "explain", "e.txt").out)

    def test_as_a_renamed_folder_would_get_all_its_objects_a_second_time(self):
        files = {"app/main.tf": self.STATE + block("x_y.a", "b = data.terraform_remote_state.a.outputs.port")}
        for error in ("/r/base/terragrunt.hcl is a dependency of /r/app/terragrunt.hcl but detected no outputs\n",
                      "Error: Unable to find remote state\n  with data.terraform_remote_state.a,\nNo stored state was found.\n",
                      self.LACKS.replace("@", "data.terraform_remote_state.a") % "no attributes"):
            self.assertRegex(self.told(files, error), r"-> If \S*base is new, apply it first. Otherwise check its state key")

    def test_one_that_only_lacks_an_output_is_applied_and_gets_no_mock_that_an_apply_would_take(self):
        files = {"base/terragrunt.hcl": "\n", "app/main.tf": block('variable "port"'), "app/terragrunt.hcl": block(
            'dependency "a"', 'config_path = "../base"') + "inputs = { port = dependency.a.outputs.port }\n"}
        told = self.told(files, self.LACKS.replace("@", "dependency.a") % '1 attribute "host"')
        self.assertRegex(told, r"-> Apply \S*base first.")
        self.assertNotIn("mock", told)


class AWebhookThatDoesNotAnswer(Explaining):

    FILES = (block("x_cluster.a", "size = 2") + block('provider "helm"', "host = x_cluster.a.endpoint")
             + block("helm_release.gate") + block("helm_release.shop", "@"))
    ERROR = 'Error: failed calling webhook "a.example.com": Post "https://gate.infra.svc:443/":\n%s\n  with helm_release.shop,\n'

    def test_may_be_one_that_this_apply_installs_even_if_the_cluster_changes(self):
        self.commit({"main.tf": self.FILES.replace("@", "").replace("2", "1")})
        for words in ('no endpoints available for service "gate"', "dial tcp 10.0.0.1:443: connect: connection refused",
                      'service "gate" not found'):
            told = self.explained(self.FILES.replace("@", ""), self.ERROR % words)
            self.assertRegex(told, "If this apply installs it, make this resource wait .* depends_on")
            self.assertNotIn("-target", told)

    def test_one_that_has_answered_needs_no_wait(self):
        error = 'Error: admission webhook "a.example.com" denied the request\n  with helm_release.shop,\n'
        self.assertNotIn("If this apply installs", self.explained(self.FILES.replace("@", ""), error))


class AnObjectWithoutAName(Explaining):

    def test_may_free_another_block_of_create_before_destroy_under_a_condition(self):
        text = block("aws_route.a") + block("aws_instance.a", "depends_on = [aws_route.a]",
                                            "lifecycle { create_before_destroy = true }")
        told = self.explained(text, "Error: RouteAlreadyExists\n  with aws_route.a,\n")
        self.assertIn("If aws_instance.a may be destroyed before its successor exists, you can remove", told)


KEYS = "Error: Invalid for_each argument\n  with terraform_data.user,\nIt cannot be determined until apply.\n"


class Applied(Engine):

    def ids(self):
        return {each["attributes"]["id"] for resource in self.state()["resources"] for each in resource["instances"]}

    def begin(self, text, **modules):
        self.applied(text, **modules)
        self.first_ids = self.ids()

    def advice(self, text, *words, error="", **modules):
        self.root(text, **modules)
        self.files({"e.txt": error})
        ran = self.run_main(*words or ("explain", self.path("e.txt")))
        return unwrapped(ran.out + ran.err)

    def keeps_all(self, text, **modules):
        self.applied(text, **modules)
        self.assertLessEqual(self.first_ids, self.ids())


class ANewAddressGetsAMovedBlock(Applied):

    def test_if_a_block_is_split_because_its_instances_refer_to_each_other(self):
        self.begin(thing("node", "count = 2"))
        told = self.advice(thing("node", "count = 2", "input = count.index == 0 ? null : terraform_data.node[0].id"),
                           error="Error: Cycle: terraform_data.node[1], terraform_data.node[0]\n")
        self.assertRegex(told, "split the resource in two. Add a moved block for each applied instance")
        self.keeps_all(thing("first") + thing("node", "input = terraform_data.first.id")
                       + moved("T.node[0]", "T.first") + moved("T.node[1]", "T.node"))

    def test_if_keys_no_longer_come_from_a_resource(self):
        source = block("local_file.a", 'filename = "a.txt"', 'content = "a"')
        text = source + thing("user", "for_each = toset([local_file.a.filename])")
        self.begin(text)
        self.assertIn("with a moved block for each key that changes", self.advice(text, error=KEYS))
        self.keeps_all(source + thing("user", "for_each = { main = local_file.a.filename }")
                       + moved('T.user["a.txt"]', 'T.user["main"]'))


class MovedBlocksThatFormACycle(Applied):

    def test_a_rename_is_undone_by_removing_the_older_block(self):
        self.begin(thing("b") + moved("T.a", "T.b"))
        self.assertIn("If you are undoing a rename, remove the older moved block",
                      self.advice(thing("a") + moved("T.a", "T.b") + moved("T.b", "T.a"), "review"))
        self.keeps_all(thing("a") + moved("T.b", "T.a"))

    def test_two_addresses_are_swapped_in_the_state(self):
        text = thing("@", "triggers_replace = 1") + thing("#", "triggers_replace = 2")
        self.begin(text.replace("@", "a").replace("#", "b"))
        swapped = text.replace("@", "b").replace("#", "a")
        self.assertIn('"terraform state mv" with a temporary address',
                      self.advice(swapped + moved("T.a", "T.b") + moved("T.b", "T.a"), "review"))
        self.root(swapped)
        for old, new in ("at", "ba", "tb"):
            self.done("state", "mv", f"terraform_data.{old}", f"terraform_data.{new}")
        self.keeps_all(swapped)


class AMovedBlockThatCrossesAMovedModule(Applied):

    def test_is_written_inside_that_module(self):
        self.begin(call("a"), m=thing("x"))
        renamed = call("b") + moved("module.a", "module.b")
        self.assertIn("-> Write both of its addresses inside the same module",
                      self.advice(renamed + moved("module.a.T.x", "module.b.T.y"), "review", m=thing("y")))
        self.keeps_all(renamed + moved("module.b.T.x", "module.b.T.y"))


class AnOrderThatIsNeededStays(Applied):

    def test_if_a_reference_is_cut_instead_of_the_depends_on(self):
        waiter = thing("app", "depends_on = [terraform_data.grant]")
        self.begin(thing("grant") + waiter)
        self.assertIn("that is not needed, or else a reference",
                      self.advice(thing("grant", "input = terraform_data.app.id") + waiter, "validate"))
        self.keeps_all(thing("grant", 'input = "app"') + waiter)
        self.assertEqual(0, self.run_main("why", "terraform_data.app", "terraform_data.grant").status)

    def test_if_each_resource_of_a_module_refers_to_the_variable_that_replaces_its_depends_on(self):
        lookup = block("data.aws_vpc.a") + block("aws_subnet.a", "vpc_id = data.aws_vpc.a.id")
        told = self.advice(thing("net") + call("m", "depends_on = [terraform_data.net]"), "review", "-all",
                           m=lookup + thing("app"))
        self.assertIn("refer to that in each resource that has to wait", told)
        self.root(thing("net") + call("m", "net = terraform_data.net.id"),
                  m=block('variable "net"') + lookup + thing("app", "input = var.net"))
        self.assertEqual(0, self.run_main("why", "module.m.terraform_data.app", "terraform_data.net").status)


class OfTwoBlocksWithOneName(Applied):

    def test_the_one_that_has_failed_goes(self):
        old, new = (block(f"aws_iam_role.{name}", 'name = "deploy"') for name in ("old", "new"))
        self.assertIn("Give aws_iam_role.new its own name, or remove that one",
                      self.advice(old + new, error="Error: Role with name deploy already exists\n  with aws_iam_role.new,\n"))

    def test_but_not_if_it_has_an_object_whose_update_has_failed(self):
        text = "".join(block(f"aws_db_instance.{name}", 'identifier = "shop"') for name in "ab")
        self.assertRegex(self.advice(text, error="Error: updating it: shop already exists\n  with aws_db_instance.b,\n"),
                         r"Give aws_db_instance.b its own identifier\.")


class WhatUsesAProviderMovesWithoutADestroy(Applied):

    def test_by_forgetting_it_in_the_old_root_module(self):
        text = block("x_cluster.a") + block('provider "helm"', "host = x_cluster.a.endpoint") + block("helm_release.a")
        self.assertIn("Import there what is applied, and forget it here with destroy = false", self.advice(
            text, error="Error: Kubernetes cluster unreachable: no configuration has been provided\n  with helm_release.a,\n"))
        self.begin(thing("release"))
        log = self.applied(block("removed", "from = terraform_data.release", "lifecycle { destroy = false }"))
        self.assertEqual(("", False), (self.held(), "Destroying" in log))
