"""-replace on the read-only commands, and how all commands count dependents and find an address.

The tree of a forecast has every link, and neither edges nor notes push its rows away.
"""
import json
import os
import re
import shlex
from random import Random
from unittest import mock

from native import ROOT_MODULE, Committed, Edited, Stacks, block
from support import IS_WHOLE, main, run, sampled, temporary_directory, unwrapped

from random_replacements import SpreadingStack

CHAIN = (block("terraform_data.net", 'input = "blue"')
         + block("terraform_data.sub", "triggers_replace = terraform_data.net.id")
         + block("terraform_data.route", "input = terraform_data.sub.id")
         + block("terraform_data.label", "input = terraform_data.net.input")
         + block("terraform_data.waiter", "depends_on = [terraform_data.net]"))
READS_NET = block("data.terraform_remote_state.net", 'backend = "local"', 'config = { path = "../net/terraform.tfstate" }')


class Supposed(Committed):

    def answer(self, *words):
        return json.loads(self.run_main(*words, "-json").out)

    def error(self, *words):
        """Return the message of a command that fails. The exit code of why differs from that of the others."""
        ran = self.run_main(*words)
        self.assertEqual((True, ""), (ran.status > 0, ran.out))
        return ran.err

    def changes(self, *names, more=()):
        """Return the changes as "replace a, update? b", without the types. The "?" marks what is not sure."""
        found = self.answer("diff", *(f"-replace={name}" for name in names), *more)["changes"]
        return ", ".join(f"{each['action']}{'' if each['sure'] else '?'} " + re.sub(r"\w+_\w+\.", "", each["address"])
                         for each in found)


class TheForecast(Supposed):

    def test_it_needs_no_git_and_follows_the_unknown_values(self):
        self.root(CHAIN)
        self.assertEqual("replace net, update route, replace sub", self.changes("terraform_data.net"))
        self.assertIn("-/+   terraform_data.sub  (triggers_replace)", self.done("diff", "-replace=terraform_data.net"))

    def test_an_uncommitted_edit_counts_as_applied_unless_a_revision_is_named(self):
        self.commit({"main.tf": CHAIN})
        self.root(CHAIN + block("terraform_data.new"))
        self.assertEqual("replace label", self.changes("terraform_data.label"))
        self.assertEqual("replace label, create new", self.changes("terraform_data.label", more=["HEAD"]))

    def test_what_a_revision_lacks_is_only_created(self):
        self.commit({"main.tf": CHAIN})
        self.root(CHAIN + block("terraform_data.new"))
        self.assertEqual("create new", self.changes("terraform_data.new", more=["HEAD"]))

    def test_a_key_means_one_instance_and_no_key_means_all(self):
        self.root(block('module "m"', 'source = "./m"', 'for_each = toset(["a", "b"])'),
                  m=block("terraform_data.x", "count = 2"))
        self.assertEqual('replace module.m["a"].x[1], replace module.m["b"].x[0]',
                         self.changes('module.m["a"].terraform_data.x[1]', 'module.m["b"].terraform_data.x[0]'))
        self.assertEqual('replace module.m["a"].x[1], replace module.m["b"].x[1]', self.changes("module.m.terraform_data.x[1]"))

    def test_under_an_unknown_count_it_is_supposed_to_exist(self):
        self.root(block('variable "n"') + block("terraform_data.x", "count = var.n"))
        self.assertEqual("replace x[0]", self.changes("terraform_data.x[3]"))

    def test_another_instance_of_its_block_is_not_supposed_with_it(self):
        self.root(block('variable "on"', "type = bool") + block("terraform_data.x", "count = var.on ? 2 : 0"))
        self.assertEqual("replace? x[0], replace x[1]", self.changes("terraform_data.x[1]"))
        self.assertIn("supposing that it exists", " ".join(self.answer("order", "-replace=terraform_data.x[1]")["notes"]))

    def test_an_index_beyond_the_highest_count_supposes_nothing(self):
        self.root(block('variable "on"', "type = bool") + block("terraform_data.x", "count = var.on ? 1 : 0"))
        self.assertEqual("replace? x[0]", self.changes("terraform_data.x[5]"))

    def test_what_stands_under_the_same_count_exists_too(self):
        self.root(block('variable "on"', "type = bool") + block('module "m"', 'source = "./m"', "count = var.on ? 1 : 0"),
                  m=block("terraform_data.a") + block("terraform_data.b", "triggers_replace = terraform_data.a.id"))
        self.assertEqual("replace module.m[0].a, replace module.m[0].b", self.changes("module.m.terraform_data.a"))

    def test_its_users_are_named_although_a_condition_hides_the_value(self):
        self.root(block('variable "on"') + block("aws_iam_role.a", "count = var.on ? 1 : 0", 'name = "runner"')
                  + block("aws_iam_instance_profile.b", 'role = var.on ? aws_iam_role.a[0].name : "other"')
                  + block("aws_vpc.waits", "depends_on = [aws_iam_role.a]"))
        danger, = self.answer("diff", "-replace=aws_iam_role.a")["dangers"]
        self.assertEqual(["aws_iam_instance_profile.b"], danger["users"])
        self.assertIn("may still use", danger["text"])

    def test_a_missing_module_that_takes_a_value_from_it_is_not_checked(self):
        self.root(block("aws_iam_role.a", 'name = "runner"') + block("locals", "role = aws_iam_role.a.name")
                  + block('module "takes"', 'source = "x/y/aws"', "role = local.role")
                  + block('module "waits"', 'source = "x/y/aws"', "depends_on = [aws_iam_role.a]"))
        found = self.answer("diff", "-replace=aws_iam_role.a")["not_compared"]
        self.assertEqual(["module.takes"], [each["address"] for each in found])
        self.assertIn('"notChecked": ["module.takes: It gets a value', self.done("graph", "-format=html"))

    def test_it_sets_off_replace_triggered_by(self):
        self.root(block("terraform_data.a")
                  + block("terraform_data.b", "lifecycle { replace_triggered_by = [terraform_data.a] }"))
        self.assertEqual("replace a, replace b", self.changes("terraform_data.a"))

    def test_that_stays_inside_one_instance_of_a_module_and_so_does_a_deferred_read(self):
        self.root(block('module "m"', 'source = "./m"', "count = 2"),
                  m=block("terraform_data.a") + block("data.x_y.d", "depends_on = [terraform_data.a]")
                  + block("terraform_data.b", "lifecycle { replace_triggered_by = [terraform_data.a] }")
                  + block("terraform_data.c", "input = data.x_y.d.id"))
        self.assertEqual("replace module.m[1].a, replace module.m[1].b, update module.m[1].c",
                         self.changes("module.m[1].terraform_data.a"))

    def test_a_read_that_only_one_of_the_tools_may_defer_is_uncertain(self):
        user = block("terraform_data.b", "input = data.x_y.d.id")
        self.root(block("terraform_data.a", "count = 1") + block("data.x_y.first", "v = terraform_data.a[0].id")
                  + block("data.x_y.d", "depends_on = [data.x_y.first]") + user
                  + block('module "m"', 'source = "./m"', "depends_on = [terraform_data.a[0]]"), m=block("data.x_y.d") + user)
        self.assertEqual("update? module.m.b, replace a[0], update? b", self.changes("terraform_data.a"))

    def test_an_ignored_timestamp_is_renewed_with_its_object(self):
        self.root(block("terraform_data.a", "input = timestamp()", "lifecycle { ignore_changes = [input] }")
                  + block("terraform_data.b", "triggers_replace = terraform_data.a.input") + block("terraform_data.c"))
        self.assertEqual("replace a, replace? b", self.changes("terraform_data.a"))
        self.assertEqual("replace c", self.changes("terraform_data.c"))

    def test_each_environment_has_its_own_unless_one_is_chosen(self):
        self.files({"main.tf": block('variable "n"') + block("terraform_data.x", "count = var.n"),
                    "dev.tfvars": "n = 1", "prod.tfvars": "n = 2"})
        self.assertEqual(3, self.changes("terraform_data.x").count("replace "))
        self.assertEqual("replace x[0]", self.changes("terraform_data.x", more=["-environment=dev"]))

    def test_what_lies_behind_a_missing_module_or_an_unknown_type_is_uncertain(self):
        self.root(block("terraform_data.a") + block('module "far"', 'source = "acme/far/aws"', "v = terraform_data.a.id")
                  + block("acme_thing.t", "v = terraform_data.a.id") + block("terraform_data.b", "input = module.far.id")
                  + block("terraform_data.c", "input = acme_thing.t.id") + block("terraform_data.d", "depends_on = [module.far]"))
        found = self.answer("diff", "-replace=terraform_data.a")
        self.assertEqual([("terraform_data.b", "module.far"), ("terraform_data.c", "acme_thing.t")],
                         [(each["address"], each["through"]) for each in found["uncertain"]])
        self.assertFalse(found["complete"])
        self.assertIn("b, through module.far (not downloaded)\n  terraform_data.c, through acme_thing.t (which may be replaced)",
                      self.done("diff", "-replace=terraform_data.a"))


class TheOtherCommands(Supposed):

    def test_order_and_graph_show_the_steps_and_why_the_chain(self):
        self.root(CHAIN)
        asked = "-replace=terraform_data.net"
        self.assertEqual([["terraform_data.sub (destroy)"], ["terraform_data.net (destroy)"], ["terraform_data.net"],
                          ["terraform_data.sub"], ["terraform_data.route"]], self.answer("order", asked)["waves"])
        self.assertIn('"terraform_data.net" -> "terraform_data.net (destroy)"', self.run_main("graph", asked).out)
        self.assertIn('<g class="destroy', self.run_main("graph", asked, "-format=html").out)
        self.assertIn("was named with -replace", self.answer("why", asked, "terraform_data.route")["sentence"])

    def test_review_reports_the_dangers_and_offers_no_comment_in_any_format(self):
        self.root(block("aws_s3_bucket.a", 'bucket = "a"') + block("acme_store.b", "v = aws_s3_bucket.a.arn"))
        for form in ("", "json", "markdown", "sarif"):
            ran = self.run_main("review", "-replace=aws_s3_bucket.a", "-all", *[f"-format={form}"] * bool(form))
            self.assertEqual(2, ran.status)
            self.assertIn("would be lost", unwrapped(ran.out))
            self.assertNotIn("minigraph:ignore", ran.out)

    def test_prevent_destroy_stops_it(self):
        self.root(block("terraform_data.a", "lifecycle { prevent_destroy = true }"))
        self.assertEqual("fail", self.answer("review", "-replace=terraform_data.a")["verdict"])


class AQuestion(Supposed):

    def test_each_loss_has_one_line_without_advice_and_the_forecast_follows(self):
        self.root(block("aws_kms_key.k") + block("aws_backup_vault.v", 'name = "v"', "kms_key_arn = aws_kms_key.k.arn"))
        self.assertEqual(["Forecast: 2 to replace.", "This assumes that the current configuration is what was applied.", "",
                          "Losses:", "  aws_backup_vault.v, with its data",
                          "  aws_kms_key.k, with its key, which cannot be made again", "",
                          "-/+ aws_kms_key.k: named with -replace  ! loss", "-/+   aws_backup_vault.v  (kms_key_arn)  ! loss"],
                         self.done("diff", "-replace=aws_kms_key.k").splitlines())

    def test_the_first_doubt_of_each_kind_is_told_with_its_reason(self):
        self.root(block('variable "n"') + block("terraform_data.a", "count = var.n") + "".join(
            block(f"terraform_data.{name}", "count = var.n", "triggers_replace = terraform_data.a[0].id") for name in "bc"))
        said = " ".join(self.done("diff", "-replace=terraform_data.a").split())
        self.assertEqual(1, said.count("supposing that it exists"))
        self.assertRegex(said, r"Why it is uncertain: terraform_data.b\[0\]: That depends on .* Add -all for 1 more")
        self.assertNotIn("c[0]: That", said)
        self.assertRegex(self.done("diff", "-replace=terraform_data.a", "-all"), r"It may(.|\n)*\n    terraform_data.c\[0\]\n")

    def test_an_uncertain_replacement_of_what_holds_data_says_so(self):
        self.root(block('variable "n"') + block("random_id.a")
                  + block("aws_s3_bucket.a", "count = var.n", "bucket = random_id.a.hex"))
        said = " ".join(self.done("diff", "-replace=random_id.a").split())
        self.assertIn("Its data may be lost. That depends on var.n", said)

    def test_what_needs_other_values_is_only_named(self):
        self.root(block('variable "on"', "default = false") + block("aws_sns_topic.a")
                  + block("aws_sns_topic_subscription.b", "count = var.on ? 1 : 0", "topic_arn = aws_sns_topic.a.arn"))
        self.assertIn("these may change too (-all says how):\n  aws_sns_topic_subscription.b\n",
                      self.done("diff", "-replace=aws_sns_topic.a"))

    def test_the_tfvars_files_that_it_uses_are_not_called_compared(self):
        self.commit({"app/main.tf": block("terraform", 'backend "s3" {}') + block('variable "n"')
                     + block("terraform_data.x", "input = var.n"), "config/prod.tfvars": "n = 1"})
        self.assertRegex(self.done("diff", "-replace=terraform_data.x"), r"The forecast uses:\n  .*config/prod.tfvars")

    def test_an_environment_is_called_one(self):
        self.files({"main.tf": block('variable "n"') + block("terraform_data.x", "input = var.n"), "blue.tfvars": "n = 1"})
        self.assertIn("Forecast in blue: ", self.done("diff", "-replace=terraform_data.x"))

    def test_an_error_in_the_files_is_said_to_weaken_the_forecast(self):
        self.root(block("aws_vpc.a", "cidr_block = var.nowhere"))
        ran = self.run_main("diff", "-replace=aws_vpc.a")
        self.assertIn("The forecast may be incomplete, as the files have errors.", ran.out)
        self.assertIn("var.nowhere", ran.err)

    def test_a_late_read_names_the_depends_on_behind_it(self):
        self.root(block("terraform_data.a") + block("data.x_y.d", "depends_on = [terraform_data.a]")
                  + block("terraform_data.b", "triggers_replace = data.x_y.d.id"))
        self.assertIn("The depends_on in data.x_y.d delays", " ".join(self.done("diff", "-replace=terraform_data.a").split()))

    def test_a_provider_that_the_caller_of_a_module_passes_in_is_no_error(self):
        self.root(block("aws_vpc.a", "provider = aws.shared"))
        ran = self.run_main("diff", "-replace=aws_vpc.a")
        self.assertEqual((0, ""), (ran.status, ran.err))
        self.assertIn("-/+ aws_vpc.a: named with -replace", ran.out)

    def test_the_end_of_an_address_will_do_as_for_why(self):
        self.root(block('module "m"', 'source = "./m"') + block("aws_vpc.twin") + block("aws_subnet.twin"),
                  m=block("aws_vpc.inner", "count = 2"))
        for name, count in (("inner", 2), ("vpc.inner", 2), ("aws_vpc.inner[1]", 1)):
            changes = self.answer("diff", f"-replace={name}")["changes"]
            self.assertEqual((count, "module.m.aws_vpc.inner[1]"), (len(changes), changes[-1]["address"]))
        self.assertIn("ambiguous", self.error("diff", "-replace=twin"))


class Refusals(Supposed):

    def test_each_says_what_would_be_right(self):
        self.root(CHAIN + block("x_y.two", "count = 2") + block("x_y.off", "count = 0") + block("data.x_y.d")
                  + block('module "m"', 'source = "./m"') + block('module "far"', 'source = "acme/far/aws"'),
                  m=block("x_y.inner"))
        for name, words in {"terraform_data.nett": 'Did you mean "terraform_data.net"',
                            "x_y.two[2]": "x_y.two[0], x_y.two[1]", "x_y.off": "switches it off",
                            "data.x_y.d": "managed resource",
                            "module.m": "module.m.x_y.inner", "module.far.x_y.a": "not downloaded"}.items():
            for command in ("diff", "order", "graph", "why", "review"):
                self.assertIn(words, " ".join(self.error(command, f"-replace={name}").split()))

    def test_a_value_is_no_resource_and_an_old_name_gets_the_new_one(self):
        self.root(CHAIN + block('variable "v"') + block("moved", "from = terraform_data.was", "to = terraform_data.net"))
        self.assertIn("takes a managed resource", self.error("diff", "-replace=var.v"))
        self.assertIn("renames it to terraform_data.net", self.error("diff", "-replace=terraform_data.was"))

    def test_a_plan_or_a_destroy_cannot_be_combined_with_it(self):
        self.root(CHAIN)
        self.assertIn("-replace and -plan", self.error("review", "-replace=terraform_data.net", "-plan=p"))
        self.assertIn("-destroy", self.error("order", "-replace=terraform_data.net", "-destroy"))


class Dependents(Supposed):

    def test_why_goes_on_to_the_resources_and_counts_as_order_does(self):
        self.root(block("x_y.queue") + block('module "m"', 'source = "./m"', "v = x_y.queue.id")
                  + block("x_y.off", "count = 0", "v = x_y.queue.id"),
                  m=block('variable "v"') + block("data.x_y.d", "v = var.v") + block("x_y.user", "v = data.x_y.d.id")
                  + block("x_y.next", "v = x_y.user.id") + block("x_y.bystander"))
        text = self.done("why", "x_y.queue")
        self.assertIn("Needed by 1 directly, 2 in all:\n  module.m.x_y.user  v, through data.x_y.d.id", text)
        self.assertRegex(text, r'"diff -replace=x_y.queue".\n\Z')
        found = self.answer("why", "x_y.queue")
        self.assertEqual(["module.m.var.v", "x_y.off"], [each["address"] for each in found["needed_by"]])
        self.assertEqual({"direct": ["module.m.x_y.user"], "all": self.answer("order", "x_y.queue")["places"][0]["after"]},
                         found["dependents"])


class AtTheRootOfAMonorepo(Supposed):

    def setUp(self):
        super().setUp()
        self.files({"net/main.tf": CHAIN + block("x_y.both") + block('output "id"', "value = terraform_data.net.id")
                    + block('output "color"', "value = terraform_data.net.input"),
                    "app/main.tf": READS_NET + block("x_y.both", "v = data.terraform_remote_state.net.outputs.id"),
                    "idle/main.tf": READS_NET + block("x_y.idle", "v = data.terraform_remote_state.net.outputs.color")})

    def commands(self, name):
        return [["why", name], ["order", name], ["graph", f"-focus={name}"], ["diff", f"-replace={name}"],
                ["review", f"-replace={name}"], ["order", f"-replace={name}"], ["graph", f"-replace={name}"]]

    def test_every_command_finds_the_stack_of_an_address(self):
        for words in self.commands("terraform_data.net"):
            self.assertIn(".sub", self.run_main(*words).out, words)

    def test_if_several_have_it_each_gets_a_command_that_works(self):
        for words in self.commands("x_y.both"):
            advised = re.findall(r"minigraph ('?-chdir=\S.*)", self.error(*words))
            self.assertEqual([words, words], [shlex.split(each)[1:] for each in advised])

    def test_a_directory_in_that_command_leads_to_the_stack_in_every_format(self):
        for more in ([], ["-json"]):
            ran = run(self.path(".."), "review", self.path(".").rstrip("/."), "-replace=x_y.both", *more)
            self.assertRegex(ran.out + ran.err, r"review \S*.*/app'? -replace=x_y.both")

    def test_it_may_be_behind_a_link_to_a_deeper_folder(self):
        with temporary_directory() as outside:
            os.symlink(self.path("net"), link := f"{outside}/link")
            for directory in (link, f"{link}/main.tf", "../app"):
                self.assertIn("x_y.both", run(link, "review", directory, "-replace=x_y.both").out)
            self.assertEqual(0, run(link, "validate", "../app").status)

    def test_review_takes_only_one_directory(self):
        self.assertIn("takes one directory", self.error("review", "net", "app", "-replace=x_y.both"))

    def test_two_addresses_choose_the_stack_that_has_both(self):
        found = self.answer("diff", "-replace=x_y.both", "-replace=terraform_data.label")["changes"]
        self.assertEqual(["net", "net"], [each["stack"] for each in found])

    def test_an_address_is_found_in_a_downloaded_module(self):
        listed = {"Modules": [{"Key": "m", "Source": "registry.terraform.io/a/b/c", "Dir": ".terraform/modules/m"}]}
        self.files({"app/m.tf": block('module "m"', 'source = "a/b/c"'),
                    "app/.terraform/modules/modules.json": json.dumps(listed),
                    "app/.terraform/modules/m/main.tf": block("x_y.deep") + block("x_y.user", "v = x_y.deep.id")})
        self.assertIn("module.m.x_y.user", self.run_main("why", "x_y.deep").out)

    def test_a_wrong_one_gets_the_nearest_of_any_stack(self):
        for words in self.commands("terraform_data.nett"):
            self.assertIn('Did you mean "terraform_data.net"', self.error(*words))

    def test_changed_outputs_are_listed_with_their_readers(self):
        for command in ("diff", "review"):
            self.assertEqual([{"name": "id", "sure": True, "stack": "net", "read_by": ["app"]}],
                             self.answer(command, "-replace=terraform_data.net")["outputs"])
            self.assertIn("Changed outputs:\n  id in net, read by app\n",
                          self.run_main(command, "-replace=terraform_data.net").out)

    def test_inside_a_stack_of_a_repository_the_readers_are_found_too(self):
        self.commit({})
        found = json.loads(run(self.path("net"), "diff", "-replace=terraform_data.net", "-json").out)
        self.assertEqual([["../app"]], [each["read_by"] for each in found["outputs"]])

    def test_beside_a_revision_the_other_stacks_are_still_compared(self):
        self.commit({})
        self.files({"idle/more.tf": block("x_y.new")})
        found = self.answer("review", "-since=HEAD", "-replace=terraform_data.label")["changes"]
        self.assertCountEqual([("idle", "create"), ("net", "replace")], [(each["stack"], each["action"]) for each in found])


def roots_in(text):
    return re.findall(r"(?m)^(?:-/\+|\+/-|  [-+~]) (\S.*?)(?::| \(uncertain|  |$)", text)


class EachChangeHangsBelowANamedResource(Stacks):

    def test_so_it_does_in_drawn_stacks(self):
        effects = 0
        for seed in sampled(range(30), 6):
            self.files({f"{seed}/{name}": text for name, text in SpreadingStack(Random(seed)).files().items()})
            first_wave = json.loads(run(self.path(str(seed)), "order", "-json").out)["waves"][0]
            for name in [each for each in first_wave if not main.is_data(each)][:2]:
                text = run(self.path(str(seed)), "diff", f"-replace={name}", "-all").out
                self.assertLessEqual({*map(main.without_keys, roots_in(text))}, {name}, f"{seed}: {text}")
                effects += len(re.findall(r"(?m)^(?:-/\+|\+/-|  ~)  ", text))
        self.assertGreater(effects, 50 if IS_WHOLE else 5)

    def test_so_does_the_user_of_a_member_of_a_nested_block(self):
        self.root(block("azurerm_linux_web_app.a", block("identity", 'type = "SystemAssigned"'))
                  + block("azurerm_role_assignment.r", "principal_id = azurerm_linux_web_app.a.identity[0].principal_id"))
        self.assertIn("-/+   azurerm_role_assignment.r  (principal_id", self.done("diff", "-replace=azurerm_linux_web_app.a"))

    def test_so_does_the_user_of_a_splat_over_an_unknown_count(self):
        self.root(block("data.aws_availability_zones.z") + block("aws_vpc.v")
                  + block("aws_subnet.s", "count = length(data.aws_availability_zones.z.names)", "vpc_id = aws_vpc.v.id")
                  + block('module "m"', 'source = "./m"', "subnets = aws_subnet.s"),
                  m=block('variable "subnets"') + block("aws_elasticache_serverless_cache.c", "subnet_ids = var.subnets.*.id"))
        self.assertEqual(["aws_vpc.v"], roots_in(self.done("diff", "-replace=aws_vpc.v")))

    def test_a_data_source_in_between_is_named(self):
        self.root(block("aws_iam_role.a") + block("data.aws_route53_zone.z", "depends_on = [aws_iam_role.a]")
                  + block("aws_route53_record.r", "zone_id = data.aws_route53_zone.z.id"))
        self.assertIn("(zone_id, through data.aws_route53_zone.z)", self.done("diff", "-replace=aws_iam_role.a"))


class TheOrderOfAChangeIsShort(Edited):

    def test_it_leads_with_what_stays_and_leaves_other_edges_to_all(self):
        text = block("x_y.hub") + "".join(
            f'«{block(f"x_y.gone{n}", "a = x_y.hub.id")}¦»' + block(f"x_y.freed{n}", "«depends_on = [x_y.hub]¦»")
            + block(f"x_y.bound{n}", "«¦depends_on = [x_y.hub]»") for n in range(20))
        order = re.search(r"(?s)These now wait.*?\n\n", self.compared(text).out)[0].strip()
        self.assertLessEqual(len(order.splitlines()), 15)
        self.assertRegex(order, r"(?s)bound0 for x_y.hub.*freed0 for x_y.hub.*-all also shows 20")
        self.assertEqual(60, self.compared(text, "-all").out.count(" needs x_y.hub"))


class RowsComeBeforeNotes(Stacks):

    def test_a_note_names_three_modules(self):
        self.root(block('variable "n"') + "".join(block(f'module "m{n}"', 'source = "./m"', "count = var.n") for n in range(40)),
                  m=block("x_y.a") + block("x_y.b"))
        self.assertRegex(self.done("order"), r"module.m1,\s+module.m10\s+and\s+37\s+more")

    def test_a_sure_loss_is_not_at_risk_too(self):
        self.root(ROOT_MODULE + block('variable "name"', 'default = ""') + block("random_string.s")
                  + block("aws_s3_bucket.lost", 'bucket = var.name == "" ? random_string.s.result : var.name')
                  + block("aws_s3_bucket.spare", 'bucket = var.name == "" ? "a" : random_string.s.result'))
        at_risk = re.search(r"(?s)At risk:.*?\n\n", self.done("diff", "-replace=random_string.s"))[0]
        self.assertEqual(["spare"], re.findall(r"aws_s3_bucket\.(\w+)", at_risk))


class OneWayToWrap(Stacks):

    def test_a_command_and_an_address_stay_whole_but_a_long_message_breaks(self):
        words = "a b " * 30
        for quote, is_whole in ((f'"minigraph {words}"', True), (f'x_y.z["{words}"]', True), (f'"{words}"', False)):
            self.assertEqual(is_whole, quote in main.wrapped(f"See {quote}."))

    def test_no_row_overruns_a_terminal(self):
        row = main.ListRow("a" * 72, "-/+ ", "  (user_pool_id)", mark="  ! loss")
        with mock.patch.object(main, "fitting_width", lambda widest: min(widest, 79)):
            self.assertEqual([f"-/+ {row.address}", "        (user_pool_id) ! loss"], main.list_lines([row], margin=""))

    def test_an_edge_between_two_steps_wraps(self):
        cycle = main.cycle_diagnostic(["a", "b", "a"], ["  a waits for b: " + "because " * 40], "")
        self.assertLessEqual(max(map(len, main.diagnostic_text(cycle).splitlines())), 100)

    def test_a_place_keeps_its_directory(self):
        self.root(block("x_y.a") + block('module "m"', 'source = "./m"', "v = x_y.a.id"),
                  m=block('variable "v"') + block("x_y.b", "a = var.v"))
        self.assertIn("(m/main.tf:4)", self.done("why", "x_y.a"))


class Habits(Committed):

    def test_diff_takes_its_revision_with_since_too(self):
        self.commit({"main.tf": block("x_y.a")})
        self.commit({"main.tf": block("x_y.b")})
        self.assertEqual(self.done("diff", "HEAD~1"), self.done("diff", "-since=HEAD~1"))
        self.assertIn("given twice", self.refused("diff", "-since=HEAD~1", "HEAD"))

    def test_a_replacement_that_creates_first_is_red(self):
        self.assertIn("\033[31m+/-", main.painted("+/- resource"))
