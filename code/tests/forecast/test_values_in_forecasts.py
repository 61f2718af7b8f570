"""What a forecast knows of values that only the state has. «OLD¦NEW» marks an edit."""
from native import block, lock
from tables import Specs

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
