"""What a forecast knows of values that only the state has.

When two values that are not known count as equal, and what a doubt about them advises.
«OLD¦NEW» marks an edit.
"""
import json
import os
import random
import re

from native import ROOT_MODULE, block, lock
from support import IS_WHOLE, main, sampled

import random_expressions
from tables import Checked, Specs

OPEN = block('variable "x"') + block('variable "y"')


def user(code):
    return block("terraform_data.user", f"triggers_replace = {code}")


class Forecasts(Specs):

    def forecast(self, texts, *words):
        """Lock a release that the table was read from, as the arguments here are made up."""
        texts = {"main.tf": texts} if isinstance(texts, str) else texts
        return super().forecast({**lock("aws", "6.46.0"), **texts}, *words)

    def changes(self, row):
        """Answer a row of the form ADDRESS; LINE; LINE | THE ARGUMENT OF A USER."""
        lines, _, code = row.partition(" | ")
        return self.forecast(OPEN + block(*lines.split("; ")) + (code and user(code))) or "nothing"


class TwoValues(Forecasts):

    def test_they_differ_surely_only_if_no_provider_could_take_them_for_the_same(self):
        self.agree("""
            aws_vpc.a; v = «{ a = 1 }¦[1]»  ->  update? a
            aws_vpc.a; v = «"a"¦["a"]»  ->  update? a
            aws_vpc.a; v = [«1, var.x¦2, var.y»]  ->  update a
            aws_vpc.a; v = [«var.x¦var.y»]  ->  update? a
            aws_vpc.a; v = [«{ a = 1 }, 1¦{ a = 2 }, 1»]  ->  update a
            aws_vpc.a; v = «null¦upper(var.x)»  ->  update a
            aws_vpc.a; v = «null¦var.x»  ->  update? a
            aws_vpc.a; v = "«a¦A»"  ->  update? a
            aws_vpc.a; v = "«x/¦»a"  ->  update a
            aws_vpc.a; v = "«arn:x/a¦b»"  ->  update a
            aws_vpc.a; v = "«arn:x/¦»a"  ->  update? a
            aws_vpc.a; v = "«ab¦ba»${var.x}"  ->  update a
            aws_vpc.a; v = "${md5("«a¦b»${var.x}")}-a"  ->  update a
            aws_vpc.a; v = "${md5("«a¦b»${var.x}")}-${var.«x¦y»}"  ->  update? a
            aws_vpc.a; location = "«a¦b»"  ->  update a
            aws_vpc.a; location = «"a"¦var.x»  ->  update? a
            random_pet.a; prefix = "«a¦A»"  ->  replace a
            random_pet.a; prefix = «"a"¦var.x»  ->  replace? a
            random_pet.a; length = «2¦"2"»  ->  nothing""", self.changes)

    def test_an_argument_that_is_added_with_an_empty_value_may_be_no_change(self):
        self.agree("""
            aws_vpc.a; «¦v = 0»  ->  nothing
            aws_vpc.a; «¦v = 1»  ->  update a
            aws_vpc.a; «¦v = []»  ->  nothing
            aws_vpc.a; b { «¦v = 0» }  ->  update? a
            aws_vpc.a; b { «¦v = 1» }  ->  update? a
            aws_vpc.a; m = { a = { «¦v = 1» } }  ->  update a
            aws_vpc.a; «¦b {}»  ->  update? a
            aws_vpc.a; b { v = 1 }; «¦b {}»  ->  update a
            aws_vpc.a; b { v = 1 }; «¦b { v = 1 }»  ->  update? a
            aws_security_group.a; ingress { v = «1¦2» }; ingress { v = «2¦1» }  ->  update? a
            aws_acm_certificate.a; subject_alternative_names = [«¦"a", »"b"]  ->  replace a
            aws_db_instance.a; «¦availability_zone = timestamp()»  ->  replace? a""", self.changes)

    def test_a_number_that_may_only_grow(self):
        self.agree("""
            google_compute_disk.a; size = «10¦"10.0"»  ->  replace? a
            google_compute_disk.a; size = «"010"¦10»  ->  update a
            google_compute_disk.a; size = «1¦0»  ->  replace a
            google_compute_disk.a; size = «0¦1»  ->  update a""", self.changes)

    def test_an_unknown_block_may_hide_an_argument_that_replaces(self):
        self.agree("""
            aws_instance.a; root_block_device = «var.x¦var.y»  ->  replace? a
            aws_instance.a; tags = «var.x¦var.y»  ->  update? a""", self.changes)

    def test_a_part_of_a_terraform_data_can_be_ignored(self):
        self.agree("""
            terraform_data.a; input = { a = «1¦2», b = 1 }; lifecycle { ignore_changes = [input.a] }
                ->  nothing
            terraform_data.a; input = { a = 1, b = «1¦"1"» }; lifecycle { ignore_changes = [input.a]
                }
                ->  update a
            terraform_data.a; input = «1¦"1"»; lifecycle { ignore_changes = [triggers_replace] }
                ->  update a""", self.changes)


class WhatAUserSees(Forecasts):

    def test_of_an_object_that_stays(self):
        self.agree("""
            aws_vpc.a; v = «1¦2»; w = 1 | aws_vpc.a.v  ->  update a, replace user
            aws_vpc.a; v = «1¦2»; w = «1¦2» | aws_vpc.a.w  ->  update a, replace user
            aws_vpc.a; v = «1¦2»; w = 1 | aws_vpc.a.w  ->  update a
            aws_vpc.a; v = «1¦2» | aws_vpc.a  ->  update a, replace? user
            aws_vpc.a; v = 1 | «1¦aws_vpc.a.v»  ->  nothing
            aws_vpc.a; v = 1 | «null¦aws_vpc.a.id»  ->  replace user
            aws_vpc.a; v = 1 | «try(aws_vpc.a.other, 1)¦aws_vpc.a.other»  ->  nothing
            aws_s3_bucket.a; bucket = "b" | aws_s3_bucket.a.«bucket¦id»  ->  nothing
            terraform_data.a; input = 1 | «1¦terraform_data.a.output»  ->  nothing
            terraform_data.a; input = 1 | «1¦terraform_data.a.id»  ->  replace? user
            x_y.a; b { v = 1 } | «1¦x_y.a.b[0].v»  ->  nothing
            x_y.a; b { v = 1 }; b { v = 2 } | «1¦x_y.a.b[0].v»  ->  replace? user
            x_y.a; b { v = 1 } | x_y.a.b[0].«w¦z»  ->  replace? user""", self.changes)

    def test_of_an_argument_whose_changes_are_ignored(self):
        self.agree("""
            aws_vpc.a; v = «1¦2»; lifecycle { ignore_changes = [v] } | aws_vpc.a.v  ->  nothing
            aws_vpc.a; v = 1; lifecycle { ignore_changes = [v] } | «1¦aws_vpc.a.v»
                ->  replace? user
            random_pet.a; length = 1; lifecycle { ignore_changes = [length] } |
                «1¦random_pet.a.length»
                ->  nothing
            aws_vpc.a; v = 1; cidr_block = «1¦2»; lifecycle { ignore_changes = [v] } | aws_vpc.a.v
                ->  replace a, replace? user""", self.changes)

    def test_of_an_object_that_is_replaced(self):
        self.agree("""
            terraform_data.a; triggers_replace = «1¦2» | terraform_data.a.output  ->  replace a
            terraform_data.a; triggers_replace = «1¦2»; input = 1 | terraform_data.a.output
                ->  replace a, replace user
            terraform_data.a; triggers_replace = «1¦2»; input = 1 | terraform_data.a.input
                ->  replace a
            aws_vpc.a; cidr_block = «1¦2» | aws_vpc.a.owner_id  ->  replace a, replace user
            aws_vpc.a; cidr_block = «1¦2» | aws_vpc.a.ipv4_ipam_pool_id
                ->  replace a, replace? user
            aws_vpc.a; cidr_block = «1¦2» | aws_vpc.a.enable_dns_support
                ->  replace a, replace? user
            aws_vpc.a; cidr_block = «1¦2»; b { v = 1 } | aws_vpc.a.b[0].w
                ->  replace a, replace? user
            aws_instance.a; ami = «1¦2» | aws_instance.a.availability_zone
                ->  replace a, replace user
            aws_s3_bucket.a; bucket = "«a¦b»" | aws_s3_bucket.a.id  ->  replace a, replace user
            time_offset.a; offset_days = «1¦2» | time_offset.a.unix  ->  replace? user, update a
            """, self.changes)

    def test_of_instances_that_are_not_known(self):
        self.agree("""
            aws_vpc.a; count = var.x ? 2 : 0; v = «1¦2»  ->  update? a[0], update? a[1]
            aws_vpc.a; count = var.x ? 0 : var.y ? 1 : 3; v = «1¦2»
                ->  update? a[0], update? a[1], update? a[2]
            aws_vpc.a; count = var.x ? 2 : 0; v = «0¦count.index»  ->  update? a[1]
            aws_vpc.a; count = var.x; v = «0¦count.index»  ->  update? a[0]
            aws_vpc.a; lifecycle { enabled = var.x }; v = «1¦2»  ->  update? a
            aws_vpc.a; for_each = toset(var.x); v = each.«key¦value»  ->  nothing
            aws_vpc.a; for_each = var.x; v = each.«key¦value»  ->  update? a[*]
            aws_vpc.a; for_each = var.«x¦y»  ->  delete? a[*], create? a[*]
            aws_vpc.a; count = var.x; v = «1¦2» | aws_vpc.a[*].id  ->  update? a[0]
            """, self.changes)

    def test_of_a_module(self):
        def changes(row):
            call, code = row.split(" | ")
            return self.forecast({
                "main.tf": OPEN + block('module "m"', *call.split("; ")) + user(code),
                "m/main.tf": block('variable "v"') + block('output "o"', "value = var.v")
                + block('output "same"', "value = 1")}) or "nothing"
        self.agree("""
            source = "./m"; v = «1¦2» | module.m.o  ->  replace user
            source = "./m"; v = «1¦2» | module.m.same  ->  nothing
            source = "./m"; v = «1¦2» | module.m  ->  replace? user
            source = "./m"; v = «1¦(1)» | module.m  ->  nothing
            source = "«./m¦a/b/c»"; v = 1 | module.m.o  ->  replace? user""", changes)

    def test_of_a_variable_whose_optional_attribute_gets_another_default(self):
        self.says(self.forecast(
            block('variable "v"',
                  "type = object({ a = optional(number, «1¦2»), b = optional(bool) })")
            + user("var.v.a")), "replace? user")


class Providers(Forecasts):

    def test_default_tags_reach_the_types_that_take_them(self):
        def changes(row):
            settings, *lines = row.split("; ")
            return self.forecast(block('provider "aws"', settings) + block(*lines)) or "nothing"
        self.agree("""
            default_tags { tags = { a = «1¦2» } }; aws_vpc.a  ->  update a
            default_tags { tags = { a = «1¦2» } }; aws_route.a  ->  nothing
            max_retries = «1¦2»; aws_vpc.a  ->  nothing""", changes)

    def test_one_that_is_added_is_taken_to_have_been_there(self):
        self.assertEqual("", self.forecast(
            "«¦" + block('provider "aws"', 'region = "a"') + "»" + block("aws_vpc.a")))


class Lifecycles(Forecasts):

    def test_only_the_arguments_that_surely_replace_are_named(self):
        change, = self.answer(OPEN + block(
            "aws_instance.a", "ami = «1¦2»", "subnet_id = «1¦var.x»", "v = «1¦2»"))["changes"]
        self.assertEqual(["ami"], change["forced_by"])

    def test_an_object_that_is_forgotten_is_not_deleted(self):
        self.agree("""
            aws_vpc.a; count = «1¦0»; lifecycle { destroy = false }  ->  nothing
            aws_vpc.a; count = «1¦0»; lifecycle { destroy = true }  ->  delete a[0]
            """, self.changes)

    def test_an_import_stands_for_a_create(self):
        self.agree("""
            to = aws_vpc.a[0]  ->  create a[1]
            to = aws_vpc.a[each.key]; for_each = [0, 1]  ->  nothing
            to = aws_vpc.b[each.key]; for_each = [0, 1]  ->  create a[0], create a[1]
            """, lambda lines: self.forecast(
            block("x_y.z") + "«¦" + block("aws_vpc.a", "count = 2")
            + block("import", *lines.split("; ")) + "»") or "nothing")

    def test_a_data_source_waits_for_a_module_but_not_for_what_a_resource_needs(self):
        def changes(target):
            return self.forecast({
                "main.tf": block("aws_vpc.v", "v = «1¦2»") + block("x_y.b", "v = aws_vpc.v.id")
                + block('module "m"', 'source = "./m"') + user("data.x_y.d.id")
                + block("data.x_y.d", f"depends_on = [{target}]"),
                "m/main.tf": block("aws_vpc.w", "v = «1¦2»")})
        self.agree("""
            aws_vpc.v  ->  update v, update module.m.w, replace user
            x_y.b  ->  update v, update module.m.w
            module.m  ->  update v, update module.m.w, replace user""", changes)

    def test_a_secret_of_the_provider_or_of_a_dynamic_block_is_not_shown(self):
        def cause(row):
            return self.answer(block(*row.split("; ")))["changes"][0]["cause"]
        self.agree("""
            local_sensitive_file.a; content = "«a¦b»"
                ->  content changes (sensitive value) (main.tf:2)
            aws_vpc.a; dynamic "b" {; for_each = sensitive([«1¦2»]); content { v = b.value }; }
                ->  b changes (sensitive value) (main.tf:3)
            aws_vpc.a; dynamic "b" {; for_each = [«1¦2»]; content { v = b.value }; }
                ->  b[0].v 1 -> 2 (main.tf:3)""", cause)


class WhatAForecastCompares(Specs):

    def test_one_ignored_key_is_enough_to_look_inside_a_value(self):
        self.assertEqual("", self.forecast(block(
            "terraform_data.a", "input = { a = «1¦2», b = 1 }",
            block("lifecycle", 'ignore_changes = [input["a"], triggers_replace]'))))

    def test_a_provider_may_drop_an_empty_entry_of_a_map(self):
        self.assertEqual(["update? a", "update a"], [
            self.forecast(block("aws_vpc.a", f'tags = {{ a = "a"«¦, b = "{text}"» }}')) for text in ("", "b")])

    def test_a_null_that_a_variable_no_longer_takes_is_told_from_an_argument_that_is_gone(self):
        user = block("terraform_data.a", "count = var.v == null ? 1 : 0")
        for line, nullable, expected in (("v = null", "«¦nullable = false»", "now gets its default"),
                                         ("«v = null¦»", "", "is no longer set")):
            change, = self.answer({"m/main.tf": block('variable "v"', "default = 1", nullable) + user,
                                   "main.tf": block('module "m"', 'source = "./m"', line)})["changes"]
            self.assertIn(f"module.m.v {expected}", change["cause"])


OPEN_VARIABLES = "".join(block(f'variable "{name}"') for name in "smx")
MODULE = block('variable "v"') + block("terraform_data.a", "triggers_replace = var.v")


def unit(text, module=MODULE):
    """Return the files of a unit of Terragrunt."""
    return {"main.tf": module, "terragrunt.hcl": text + "\n"}


class EqualMeansMadeOfEqualParts(Specs):

    def test_an_unknown_without_a_recipe_equals_no_other(self):
        self.assertNotEqual(*(main.value_symbol(main.unknown_because("same name")) for _ in range(2)))

    def faults(self, seeds):
        """Return how many edits were called idle, and those that are not for some drawn values."""
        pairs = [random_expressions.edited_pair(random.Random(seed)) for seed in seeds]
        self.root(random_expressions.SCOPE + "".join(block(f'variable "{name}"') for name in random_expressions.DRAWN))
        config = main.load_config(self.directory)

        def symbols(pair, given):
            inputs = main.Inputs(self.directory)
            inputs.variables = {name: main.Given(main.constant_value(f"${{{code}}}"), "") for name, code in given.items()}
            root = main.ModuleInstance(config, inputs)
            try:
                values = [root.compute(main.template_tree(f"${{{code}}}")) for code in pair]
            except main.InvalidValue:  # no plan is made then
                return set()
            return {main.value_symbol(value) for value in values if main.is_known(value) or not given}
        idle = [pair for pair in pairs if len(symbols(pair, {})) == 1]
        chance = random.Random(0)
        draws = [{name: chance.choice(codes) for name, codes in random_expressions.DRAWN.items()} for _ in range(12)]
        return len(idle), [(pair, given) for pair in idle for given in draws if len(symbols(pair, given)) > 1]

    def test_what_is_called_the_same_after_an_edit_is_so_for_drawn_values(self):
        idle, faults = self.faults(sampled(range(600), 120))
        self.assertEqual([], faults[:1])
        self.assertGreater(idle, 100 if IS_WHOLE else 10)

    def test_a_row_is_made_of_the_unknown_key_that_chooses_it(self):
        table = block("locals", 't = { a = { name = "p" }, b = { name = "q" } }')
        for chosen in ("local.t[var.«s¦x»]", "local.t[var.«s¦x»].name", "lookup(local.t, var.«s¦x»).name"):
            user = block("terraform_data.a", f"triggers_replace = {chosen}")
            self.assertEqual("replace? a", self.forecast(OPEN_VARIABLES + table + user))

    def test_a_part_that_may_fail_counts_for_try_although_its_value_is_dropped(self):
        for code in ('try(merge(var.m["«a¦b»"], { name = var.s }), { name = "other" }).name',
                     'keys(try({ a = regex("^«a¦b»", var.s) }, {}))'):
            self.assertEqual("replace? a",
                             self.forecast(OPEN_VARIABLES + block("terraform_data.a", f"triggers_replace = {code}")))

    def test_the_function_index_depends_on_the_whole_list_unlike_an_index_in_brackets(self):
        text = OPEN_VARIABLES + block("terraform_data.a", "triggers_replace = index([var.x, 5, «1, 2¦2, 1»], 1)")
        self.assertEqual("replace? a", self.forecast(text))

    def test_a_mock_counts_if_it_fills_up_the_outputs_of_an_apply(self):
        def forecast(lines):
            needs = block('dependency "d"', 'config_path = "../d"', 'mock_outputs = { a = "«a¦b»" }', *lines.split("; "))
            return self.forecast(unit(needs + "inputs = { v = dependency.d.outputs.a }")) or "nothing"
        self.agree("""
            enabled = true  ->  nothing
            skip_outputs = true  ->  replace a
            mock_outputs_merge_with_state = true  ->  replace? a
            mock_outputs_merge_with_state = true; mock_outputs_allowed_terraform_commands = ["plan"]  ->  nothing
            """, forecast)

    def test_a_command_depends_on_where_it_runs(self):
        files = {f"{name}/c.hcl": block("locals", 'v = run_cmd("pwd")') for name in "ab"}
        texts = unit('inputs = { v = read_terragrunt_config("«a¦b»/c.hcl").locals.v }')
        self.assertEqual("replace? a", self.forecast({**files, **texts}))

    def test_a_generated_file_that_may_hold_any_block_leaves_its_unit_open(self):
        made = block('generate "g"', 'path = "provider.tf"', 'contents = "# made\\n${run_cmd("a")}"')
        self.assertIn("provider.tf, which needs run_cmd()", self.left_out(unit(made + 'inputs = { other = "«a¦b»" }')))

    def test_a_cause_is_found_through_a_loop_over_what_is_not_known(self):
        table = block("locals", 't = { for each in [for name in var.x : { name = "«a¦b»${name}" }] : each.name => each }')
        self.assertIn("delete?", self.forecast(OPEN_VARIABLES + table + block("terraform_data.a", "for_each = local.t")))

    def test_what_terragrunt_does_not_let_us_compute_is_made_of_its_arguments(self):
        needs = block('dependency "d"', 'config_path = "../«a¦b»"')
        self.assertEqual(["replace? a"] * 3, [self.forecast(unit(text)) for text in (
            needs + "inputs = { v = dependency.d.outputs.id }",
            'inputs = { v = run_cmd("«a¦b»") }',
            'inputs = merge({ v = "«a¦b»" }, run_cmd("a"))')])

    def test_a_secret_is_compared_like_any_other_value_and_never_shown(self):
        os.environ["MINIGRAPH_STAGE"] = "live"
        texts = unit('inputs = { v = { live = ["kept"«, "canary"¦»] }[get_env("MINIGRAPH_STAGE")] }',
                     block('variable "v"', "type = set(string)") + block("terraform_data.a", "for_each = var.v"))
        found = self.answer(texts)
        self.assertEqual([("delete", True)], [(each["action"], each["sure"]) for each in found["changes"]])
        self.assertNotIn("canary", json.dumps(found) + self.compared(texts).out)


class WhatIsPlainlyUnchanged(Specs):

    def test_keys_are_compared_apart_from_values(self):
        self.agree("""
            { for name in var.x : name => «1¦2» }  ->  update? a[*]
            merge(var.m, { a = «1¦2» })  ->  update? a[*]
            { for name in var.x : "${name}«a¦b»" => 1 }  ->  delete? a[*], create? a[*]
            toset(["a", var.s«¦, "b"»])  ->  create? a[*]
            toset(["a", var.s«, "b"¦»])  ->  delete? a[*]
            toset(concat(var.x, [«¦"b"»]))  ->  create? a[*]
            merge(var.m, { «a¦b» = 1 })  ->  delete? a[*], create? a[*]
            """, lambda code: self.forecast(OPEN_VARIABLES + block("terraform_data.a", f"for_each = {code}", *(
                [] if code.startswith("toset") else ["input = each.value"]))))

    def test_a_column_in_which_no_row_has_changed(self):
        def forecast(code):
            table = block("locals", 't = { a = { name = "a", size = «1¦2» }, b = { name = "b", size = 1 } }')
            return self.forecast(OPEN_VARIABLES + table + block("terraform_data.a", f"triggers_replace = {code}")) or "nothing"
        self.agree("""
            local.t[var.s].name  ->  nothing
            lookup(local.t, var.s, local.t.a).name  ->  nothing
            (var.x ? local.t.a : local.t.b).name  ->  nothing
            local.t[var.s].size  ->  replace? a
            """, forecast)

    def test_an_id_is_never_empty(self):
        text = block("terraform_data.a") + block("terraform_data.b", 'triggers_replace = «terraform_data.a.id¦""»')
        self.assertEqual("replace b", self.forecast(text))

    def test_an_attribute_that_an_update_keeps(self):
        roles = "".join(block(f"aws_iam_role.{name}", "count = var.x", f'name = "{name}"', 'description = "«a¦b»"')
                        for name in "ab")
        for code in ("try(aws_iam_role.a[0].name, aws_iam_role.b[0].name)", "aws_iam_role.a[*].name",
                     "var.s ? aws_iam_role.a[0].name : null"):
            with self.subTest(code):
                self.assertNotIn("replace", self.forecast({
                    "m/main.tf": OPEN_VARIABLES + roles + block('output "name"', f"value = {code}"),
                    "main.tf": OPEN_VARIABLES + block('module "m"', 'source = "./m"', "s = var.s", "m = var.m", "x = var.x")
                    + block("terraform_data.user", "triggers_replace = module.m.name")}))


class EveryDoubtHasAWayOut(Checked):
    TABLE = '{ test = "a", live = "«b¦c»" }'

    def answer(self, texts, *words):
        """Return the answer for root modules, as a reusable module gets no advice about its inputs."""
        backends = {name.replace("main", "backend"): ROOT_MODULE for name in texts if name.endswith("main.tf")}
        return super().answer({**texts, **({} if "terragrunt.hcl" in texts else backends)}, *words)

    def advised(self, texts, value=""):
        """Return the outcome of an edit in a repository that has followed the first advice."""
        advice = self.answer(texts)["not_compared"][0]["fix"].partition("\n")[2].replace("...", value)
        found = [self.outcome({**texts, ".minigraph.hcl": each}) for each in (advice, f"«¦{advice}»")]
        self.assertEqual(*found)  # it works in the change that brings it, too
        return found[0]

    def test_the_keys_of_a_table_become_environments(self):
        texts = {"main.tf": block('variable "s"') + block("terraform_data.a", f"triggers_replace = {self.TABLE}[var.s]")}
        self.assertEqual("replace . live", self.advised(texts))

    def test_a_file_that_another_value_would_choose(self):
        texts = {**unit('inputs = { v = file("${get_env("MINIGRAPH_STAGE", "test")}.txt") }'),
                 "test.txt": "a", "live.txt": "«b¦c»"}
        self.assertEqual("replace . live", self.advised(texts))

    def test_a_value_that_the_files_do_not_know_has_to_be_filled_in(self):
        texts = {"main.tf": block("terraform_data.a", 'triggers_replace = «"a"¦terraform.workspace»')}
        self.assertEqual("nothing", self.advised(texts, "a"))
        advice = self.answer(texts)["not_compared"][0]["fix"].partition("\n")[2]
        self.assertIn("A value is not filled in", self.compared({**texts, ".minigraph.hcl": advice}).err)

    def test_a_secret_is_never_advised_into_the_settings(self):
        found = self.answer({"main.tf": block('variable "s"', "sensitive = true")
                             + block("terraform_data.a", 'triggers_replace = «"a"¦var.s»')})
        self.assertRegex(found["not_compared"][0]["fix"], "^Set TF_VAR_s in the environment of the check")

    def test_nor_is_one_offered_as_a_value_to_try(self):
        os.environ["TF_VAR_key"] = "canary"
        text = OPEN_VARIABLES + block('variable "key"', "sensitive = true") + block(
            "terraform_data.a", 'triggers_replace = var.s == var.key ? "«a¦b»" : "c"')
        self.assertNotIn("canary", json.dumps(self.answer({"main.tf": text})))

    def test_an_input_in_a_path_is_asked_for(self):
        texts = {"main.tf": block('variable "s"') + block("terraform_data.a", 'triggers_replace = file("${var.s}.txt")'),
                 "live.txt": "«a¦b»"}
        self.assertEqual("replace . default", self.advised(texts, "live"))

    def test_stacks_that_lack_the_same_input_share_one_block(self):
        text = block('variable "s"') + block("terraform_data.a", f"triggers_replace = {self.TABLE}[var.s]")
        self.assertEqual("replace a live; replace b live", self.advised({f"{name}/main.tf": text for name in "ab"}))

    def test_what_only_the_cloud_knows_needs_a_real_plan(self):
        found = self.answer({"main.tf": block("data.x_y.z")
                             + block("terraform_data.a", 'triggers_replace = «"a"¦data.x_y.z.name»')})
        part, = found["not_compared"]
        self.assertRegex(part["reason"] + part["fix"], "depends on data.x_y.z.name.*Read a real plan")

    def test_the_root_is_what_has_changed_and_not_its_neighbour(self):
        text = "".join(block(f"data.x_y.{name}", f'name = "{name}"') for name in "abc") + block(
            "terraform_data.a", 'triggers_replace = md5("${data.x_y.a.id}${data.x_y.«b¦c».id}")')
        self.assertIn("depends on data.x_y.c.id", self.left_out({"main.tf": text}))

    def test_many_doubts_with_one_root_are_one_line(self):
        text = block('variable "s"') + block("aws_s3_bucket.a0", 'bucket = «"a"¦var.s»') + "".join(
            block(f"aws_s3_bucket.a{at + 1}", f"bucket = aws_s3_bucket.a{at}.id") for at in range(9))
        told = self.compared(text).out.replace("\n    ", " ")
        self.assertRegex(told, r"at stake: \.\.\. and 4 more resources at risk")  # six of the ten are listed
        lines = re.findall(r"risk \(possible-loss\).*", told)
        self.assertEqual(1, len(lines))
        self.assertRegex(lines[0], r"var\.s")

    def test_an_expression_that_could_never_be_applied_destroys_nothing(self):
        text = block('variable "v"', 'default = ["a"«¦,» "b"]') + block("terraform_data.a", "for_each = toset(var.v)")
        self.assertEqual("unreadable .", self.outcome({"main.tf": text}))
