"""Which edit a change is traced to, in a forecast and in a plan. «OLD¦NEW» marks it.

why blames a variable without a value only if the edit brings it in.
A type is known by its row and not by a word in a name, and an answer does not depend on how many there are.
"""
import json
import random
import unittest

from native import Committed, Edited, block, lock
from plans.cutting import CutAtEachLine
from support import data, main

from tables import Specs

LOCALS = """\
variable "env" { default = "prod" }
variable "on" { default = true }
variable "x" {}
locals {
  name  = "shop"
  sizes = {
    dev  = 1
    prod = 3
  }
  ports = [80, 443]
  tags  = { Team = "web" }
  off   = false
}
"""


class InTheTextOfAPlan(CutAtEachLine, Specs):
    """A row is WHAT IS WRITTEN | WHAT THE PLAN PRINTS. Only the new files are there."""

    def causes(self, row, *words):
        written, printed = (side.split("; ") for side in row.split(" | "))
        self.files({"main.tf": LOCALS + block("x_y.a", *written), "plan.txt": (
            "x_y.a: Refreshing state...\n  # x_y.a will be updated in-place\n" + block('~ resource "x_y" "a"', *printed)
            + "Plan: 0 to add, 1 to change, 0 to destroy.\n")})
        found = json.loads(self.done("why", "-plan=plan.txt", "-json", *words))["causes"]
        return "; ".join(each["text"] for each in found).replace("main.tf:", "line ")

    def test_if_the_old_value_is_still_there_the_choice_has_changed(self):
        self.agree("""
            v = local.sizes[var.env] | ~ v = 1 -> 3  ->  var.env may have been edited (line 1)
            v = local.sizes[var.env] | ~ v = 2 -> 3
                ->  x_y.a.v: 2 is now 3, from local.sizes.prod (line 8)
            v = var.on ? 3 : 1 | ~ v = 1 -> 3  ->  x_y.a.v: 1 is now 3, from var.on (line 2)
            v = var.on ? 3 : 1 | ~ v = 2 -> 3  ->  x_y.a.v: 2 is now 3 (line 15)
            v = var.on ? local.name : null | + v = "shop"
                ->  local.name may have been edited (line 5), or var.on may have been edited (line
                2)
            v = local.ports[1] | ~ v = 80 -> 443  ->  x_y.a.v: 80 is now 443 (line 15)
            v = local.ports[1] | ~ v = 81 -> 443
                ->  x_y.a.v: 81 is now 443, from local.ports[1] (line 10)
            v = coalesce(null, local.name) | ~ v = "a" -> "shop"
                ->  x_y.a.v: "a" is now "shop", from local.name (line 5)""", self.causes)

    def test_a_condition_is_traced_to_the_sides_that_can_have_flipped(self):
        self.agree("""
            v = !var.on | ~ v = true -> false  ->  x_y.a.v: true is now false, from var.on (line 2)
            v = var.on && local.off | ~ v = true -> false
                ->  x_y.a.v: true is now false, from local.off (line 12)
            v = var.on || local.off | ~ v = false -> true
                ->  x_y.a.v: false is now true, from var.on (line 2)
            v = var.on && !local.off | ~ v = false -> true
                ->  var.on may have been edited (line 2), or local.off may have been edited (line
                12)""", self.causes)

    def test_a_template_is_laid_over_its_old_result(self):
        self.agree("""
            v = "${local.name}-${var.env}" | ~ v = "shop-dev" -> "shop-prod"
                ->  x_y.a.v: "shop-dev" is now "shop-prod", from var.env (line 1)
            v = "${local.name}-${var.env}" | ~ v = "a-b" -> "shop-prod"
                ->  x_y.a.v: "a-b" is now "shop-prod", so local.name may have been edited (line 5),
                or var.env may have been edited (line 1)
            v = "${local.name}-${var.env}" | ~ v = "shop_prod" -> "shop-prod"
                ->  x_y.a.v: "shop_prod" is now "shop-prod" (line 15)
            v = "${var.env}.${var.env}" | ~ v = "dev.dev" -> "prod.prod"
                ->  x_y.a.v: "dev.dev" is now "prod.prod", from var.env (line 1)
            v = upper(local.name) | ~ v = "A" -> "SHOP"
                ->  x_y.a.v: "A" is now "SHOP", so local.name may have been edited (line 5)
            v = file("a.txt") | ~ v = "a" -> "b"  ->  the file a.txt may have been edited
            """, self.causes)

    def test_an_element_leads_to_the_collection_that_holds_it(self):
        self.agree("""
            v = concat(local.ports, [22]) | ~ v = [; 80,; + 443,; 22,; ]
                ->  x_y.a.v: [80,22] is now [80,443,22], from local.ports (line 10)
            v = sort(local.ports) | ~ v = [; 443,; - 22,; 80,; ]
                ->  x_y.a.v: [443,22,80] is now [443,80], from local.ports (line 10)
            v = [local.name, "b"] | ~ v = [; - "a",; + "shop",; "b",; ]
                ->  x_y.a.v: ["a","b"] is now ["shop","b"], from local.name (line 5)
            v = [local.name] | ~ v = [; - "a",; "shop",; ]
                ->  x_y.a.v: ["a","shop"] is now ["shop"] (line 15)
            v = [for p in local.ports : p] | ~ v = [; 80,; - 22,; + 443,; ]
                ->  x_y.a.v: [80,22] is now [80,443], from local.ports[1] (line 10)
            v = merge(local.tags, {}) | ~ v = {; - "Old" = "a" -> null; }
                ->  x_y.a.v.Old: "a" is gone, so local.tags.Old may have been edited (line 11)
            v = merge(local.tags, var.x) | ~ v = {; ~ "Team" = "a" -> "web"; }
                ->  x_y.a.v.Team: "a" is now "web", so local.tags.Team may have been edited (line
                11), or var.x may have been edited (line 3)
            v = jsonencode({ n = local.name }) | ~ v = jsonencode(; ~ {; ~ n = "a" -> "shop"; }; )
                ->  x_y.a.v.n: "a" is now "shop", from local.name (line 5)""", self.causes)

    def test_an_inner_block_leads_to_what_makes_it(self):
        dynamic = 'dynamic "r" {; for_each = local.ports; content {; port = r.value; }; }; '
        self.agree("""
            name = 1 | r {; port = 80; }; ~ r {; ~ port = 22 -> 443; }
                ->  x_y.a.r: [{"port":80},{"port":22}] is now [{"port":80},{"port":443}], from
                local.ports[1] (line 10)
            name = 1 | r {; port = 80; }; + r {; + port = 443; }
                ->  local.ports may have been edited (line 10)
            s {; n = local.name; } | ~ s {; ~ n = "a" -> "shop"; }
                ->  x_y.a.s[0].n: "a" is now "shop", from local.name (line 5)
            """, lambda row: self.causes(dynamic + row))

    def test_an_argument_that_is_not_written(self):
        self.agree("""
            v = 1 | - w = 1 -> null  ->  x_y.a.w is no longer set (line 14)
            v = 1 | ~ w = 1 -> 2  ->  x_y.a.w is changed by the provider (line 14)
            v = 1 | ~ w = 1 -> (known after apply)
                ->  Neither the plan nor the configuration shows why""", self.causes)

    def test_a_given_value_leads_to_its_option(self):
        self.says(self.causes('v = var.env | ~ v = "dev" -> "test"', "-var=env=test"), """
            x_y.a.v: "dev" is now "test", from var.env (-var)""")

    def test_of_long_values_only_the_part_that_differs_is_shown(self):
        old, new = (f'"{"a" * 40}{middle}{"z" * 45}"' for middle in "12")
        self.says(self.causes(f"v = {new} | ~ v = {old} -> {new}"), """
            x_y.a.v: "...aaaaaaaaaaaaaaaaaaaa1zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz..." is now
                "...aaaaaaaaaaaaaaaaaaaa2zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz..." (line 15)""")
        same = f'"{"a" * 70}",'
        self.agree("""
            - 1,; + 2,  ->  x_y.a.v: 1 is now 2 (line 15)
            + 2,  ->  x_y.a.v: [...] is now [..., 2] (line 15)
            - 1,; + 2,; + 3,  ->  x_y.a.v: [..., 1] is now [..., 2,3] (line 15)
            """, lambda lines: self.causes(f"v = [] | ~ v = [; {same}; {lines}; ]"))

    def test_deletions_without_a_reason_are_a_destroy(self):
        self.files({"main.tf": block("x_y.a"), "plan.txt": (
            "  # x_y.a will be destroyed\n" + block('- resource "x_y" "a"')
            + "Plan: 0 to add, 0 to change, 1 to destroy.\n")})
        self.says(self.done("why", "-plan=plan.txt", "x_y.a"), """
            x_y.a is destroyed because the plan destroys every object and gives no reason, as with
                -destroy.

            x_y.a waits for nothing.

            Nothing waits for x_y.a.""")


class InAForecast(Specs):

    def causes(self, texts):
        texts = {**lock("aws", "6.46.0"), **({"main.tf": texts} if isinstance(texts, str) else texts)}  # v is made up
        return "; ".join(f"{each['action']} {each['address']}: {each['cause'] or 'no cause'}"
                         for each in self.answer(texts)["changes"]).replace("main.tf:", "line ")

    def through_locals(self, row):
        code, *values = row.split("; ")
        return self.causes(block("locals", *values) + block("aws_vpc.a", *code.split(" & ")))

    def test_the_place_is_the_line_that_was_edited(self):
        self.agree(r"""
            v = local.b; a = «1¦2»; b = local.a  ->  update aws_vpc.a: v 1 -> 2 (line 2)
            v = local.«a¦b»; a = 1; b = 2  ->  update aws_vpc.a: v 1 -> 2 (line 6)
            v = local.a.y; a = {; x = «1¦2»; y = «3¦4»; }  ->  update aws_vpc.a: v 3 -> 4 (line 4)
            v = local.a; a = {; x = 1; y = [«3¦4»]; }  ->  update aws_vpc.a: v.y [3] -> [4] (line 4)
            v = local.a ? 1 : 2; b = 0; a = «true¦false»  ->  update aws_vpc.a: v 1 -> 2 (line 3)
            v = "${local.a}-${local.b}"; a = 1; b = «1¦2»
                ->  update aws_vpc.a: v "1-1" -> "1-2" (line 3)
            v = local.a; a = <<-T; one; «two¦three»; T
                ->  update aws_vpc.a: v "one\ntwo\n" -> "one\nthree\n" (line 2)
            v = local.a & w = local.b; a = «1¦2»; b = «3¦4»
                ->  update aws_vpc.a: v 1 -> 2 (line 2), and other values too
            v = local.a & cidr_block = local.b; a = «1¦2»; b = «3¦4»
                ->  replace aws_vpc.a: cidr_block 3 -> 4 (line 3)
            «v = 1¦»; a = 1  ->  update aws_vpc.a: v 1 -> null (line 4)
            v = sensitive(local.a); a = «1¦2»
                ->  update aws_vpc.a: v changes (sensitive value) (line 2)
            password = local.a; a = "«a¦b»"
                ->  update aws_vpc.a: password changes (sensitive value) (line 2)
            """, self.through_locals)

    def test_instances_come_and_go_with_what_decides_them(self):
        self.agree("""
            count = local.n; n = «1¦2»  ->  create aws_vpc.a[1]: local.n: 1 is now 2 (line 2)
            count = local.on ? 1 : 0; on = «true¦false»
                ->  delete aws_vpc.a[0]: local.on: true is now false (line 2)
            for_each = local.m; m = {; a = 1; «¦b = 2»; }
                ->  create aws_vpc.a["b"]: local.m.b: now 2 (line 4)
            «count = 1¦for_each = { a = 1 }»; a = 1
                ->  create aws_vpc.a["a"]: no cause; delete aws_vpc.a[0]: aws_vpc.a now has for_each
                instead of count; to keep the resource, write a moved block (line 4)
            lifecycle { enabled = local.on }; on = «true¦false»
                ->  delete aws_vpc.a: local.on: true is now false (line 2)""", self.through_locals)

    def test_an_argument_that_a_module_no_longer_gets(self):
        self.says(self.causes({
            "main.tf": block('module "m"', 'source = "./m"', "«size = 2¦»"),
            "m/main.tf": block('variable "size"', "default = 1")
            + block("aws_vpc.a", "v = var.size")}), """
            update module.m.aws_vpc.a: v 2 -> 1 (line 1)""")

    def test_a_file_that_a_function_reads(self):
        self.says(self.causes({"main.tf": block("aws_vpc.a", 'count = length(file("n"))'),
                               "n": "a«b¦»"}), "delete aws_vpc.a[1]: the file n was edited")

    def test_a_data_source_with_other_arguments_may_give_another_result(self):
        self.says(self.causes(block("data.x_y.d", "name = «1¦2»")
                              + block("aws_vpc.a", "v = data.x_y.d.id")), """
            update aws_vpc.a: v changes (line 2)""")

    def test_a_policy_counts_by_its_content(self):
        def policy(row):
            return self.forecast(block('variable "x"') + block("aws_iam_policy.a", row))
        self.agree("""
            policy = jsonencode({ a = var.x, b = «1¦2» })  ->  update a
            policy = jsonencode({ a = var.x«¦.a», b = 1 })  ->  update? a
            policy = jsonencode({ a = var.x, b = [«¦1»] })  ->  update a
            policy = «"a"¦var.x»  ->  update? a
            description = "«a¦b»${var.x}«¦.»"  ->  replace a
            tags = { a = «1¦2», at = timestamp() }  ->  update? a""", policy)


class TheWayBackInAForecast(Committed, Specs):

    def test_it_names_each_object_and_reference_down_to_the_edit(self):
        stack = (block("locals", 'cidr = "%s"') + block("aws_vpc.v", "cidr_block = local.cidr")
                 + block("aws_subnet.s", "vpc_id = aws_vpc.v.id")
                 + block("data.x_y.d", "depends_on = [aws_subnet.s]")
                 + block("aws_instance.i", "ami = data.x_y.d.id"))
        self.commit({"main.tf": stack % "a"})
        self.root(stack % "b" + block("x_y.new"))
        self.says(self.done("why", "-since=HEAD"), """
            4 changes, 2 causes:
            local.cidr: "a" is now "b" (main.tf:2)
              replaces 3: aws_instance.i, aws_subnet.s, aws_vpc.v
              Only depends_on = aws_subnet.s (main.tf:11) makes it replace aws_instance.i, as that
              delays the reading of data.x_y.d. Change that line.
            x_y.new is new (main.tf:16)
              adds 1: x_y.new""")
        self.says(self.done("why", "-since=HEAD", "aws_instance.i"), """
            aws_instance.i is replaced: ami = data.x_y.d.id (main.tf:14)
            data.x_y.d is read during apply: depends_on = aws_subnet.s (main.tf:11)
            aws_vpc.v is replaced: cidr_block = local.cidr (main.tf:5)
            local.cidr: "a" is now "b" (main.tf:2)

            aws_instance.i is replaced because local.cidr changed: "a" is now "b" (main.tf:2);
                data.x_y.d is read during apply, because of depends_on = aws_subnet.s (main.tf:11).

            aws_instance.i waits for aws_instance.i (destroy): a replacement destroys the old object
                first
            aws_instance.i waits for aws_subnet.s (destroy): a create or update waits for the
                destroy of the old objects that it needs or needed
            aws_instance.i waits for aws_vpc.v (destroy): a create or update waits for the destroy
                of the old objects that it needs or needed
            aws_instance.i waits for data.x_y.d: an object is created or updated after everything
                that it needs

            Nothing waits for aws_instance.i.""")

    def test_a_late_read_that_comes_from_a_reference_is_named_too(self):
        stack = (block("aws_vpc.v", 'cidr_block = "%s"') + block("data.x_y.d", "of = aws_vpc.v.cidr_block")
                 + block("aws_instance.i", "ami = data.x_y.d.id"))
        self.commit({"main.tf": stack % "a"})
        self.root(stack % "b")
        self.assertIn("data.x_y.d is read during the apply, since it refers to what changes: of = aws_vpc.v.cidr_block"
                      " (main.tf:5). Its unknown result replaces aws_instance.i. If the value that it refers to and its own"
                      " result both stay the same, pass that value through a local value. That ends the delay, unless"
                      " another reference, a depends_on or a condition also causes it. But a first apply may then read"
                      " too early.",
                      " ".join(self.done("why", "-since=HEAD").split()))


class WhatCannotBeComputed(Specs):

    def action(self, code):
        text = (block('variable "x"') + block('variable "y"') + block("x_y.o") + block("x_y.p")
                + block("locals", "edited = «1¦2»") + block("aws_s3_bucket.a", f"bucket = {code}"))
        return self.forecast(text).removesuffix(" a") or "nothing"

    def test_partly_known_texts_differ_if_no_values_can_make_them_equal(self):
        self.agree("""
            "«a¦b»${var.«x¦y»}"  ->  replace
            "${var.«x¦y»}«a¦b»"  ->  replace
            "«a¦ab»${var.«x¦y»}"  ->  replace?
            "«ab¦a»${var.«x¦y»}"  ->  replace?
            "${var.«x¦y»}«a¦ba»"  ->  replace?
            "${var.«x¦y»}«ba¦a»"  ->  replace?
            «"${var.x}-m-${var.y}"¦"a-m-b"»  ->  replace?
            «"${var.x}-m-${var.y}"¦"-m-b"»  ->  replace?
            «"${var.x}-m-${var.y}"¦"a-n-b"»  ->  replace
            «"${var.x}"¦"a"»  ->  replace?
            "${var.x}-${local.edited}"  ->  replace
            "${upper(var.x)}«-¦_»${upper(var.y)}"  ->  replace""", self.action)

    def test_it_may_change_with_all_that_goes_into_it(self):
        self.agree("""
            try(var.x.a, local.edited)  ->  replace?
            try(local.edited, var.x.a)  ->  replace
            try(var.x.a, "b", «1¦2»)  ->  replace?
            format("%«5¦6»s", var.x)  ->  replace?
            «format("%v", var.x)¦var.x»  ->  nothing
            «format("%q", var.x)¦var.x»  ->  replace?
            pathexpand("~/«a¦b»")  ->  replace
            pathexpand("~«/¦_»a")  ->  replace
            var.x[*].«a¦b»  ->  replace?
            uuidv5(var.x, «1¦2»)  ->  replace?
            var.x ? "a" : local.edited  ->  replace?
            «upper¦lower»(var.x)  ->  replace?
            bcrypt(«3¦7»)  ->  replace?
            join("", [for a in var.x : «upper¦lower»(a)])  ->  replace?""", self.action)

    def test_it_stays_if_they_all_do(self):
        self.agree("""
            "${var.x}${local.edited > 0}"  ->  nothing
            try(x_y.o.name, local.edited)  ->  nothing
            can(var.x.a) ? "a" : "b${local.edited * 0}"  ->  nothing""", self.action)


class BetweenRevisions(Specs):

    def place(self, row):
        lines, *others = row.split(" | ")
        found = self.answer(block('variable "x"') + block("aws_vpc.a", *lines.split("; "))
                            + "".join(block(*each.split("; ")) for each in others))["changes"]
        return "; ".join(each["cause"] for each in found).replace("main.tf:", "line ")

    def test_the_innermost_place_that_differs_is_named(self):
        self.agree(r"""
            v = var.m.b | variable "m"; default = {; a = 1; b = «1¦2»; }  ->  v 1 -> 2 (line 9)
            v = local.l | locals; l = [; 1,; local.n,; ]; n = «1¦2»  ->  v [1,1] -> [1,2] (line 11)
            v = local.l | locals; l = [; 1,; «¦2,»; ]  ->  v [1] -> [1,2] (line 7)
            v = local.m | locals; m = {; «a¦b» = 1; }  ->  v.b null -> 1 (line 7)
            v = local.m.a | locals; m = merge({; a = «1¦2»; })  ->  v 1 -> 2 (line 8)
            v = local.m[var.x] | locals; m = {; a = local.n; }; n = «1¦2»
                ->  v changes (line 10)
            b {; v = local.n; }; b {; v = 1; } | locals; n = «2¦3»  ->  b[0].v 2 -> 3 (line 12)
            dynamic "b" {; for_each = [1]; content {; v = local.n; }; } | locals; n = «2¦3»
                ->  b[0].v 2 -> 3 (line 12)
            v = local.j | locals; j = <<-T; {; "a": "«one¦two»"; }; T
                ->  v "{\n\"a\": \"one\"\n}\n" -> "{\n\"a\": \"two\"\n}\n" (line 9)
            v = "${var.x}${local.n}" | locals; n = «2¦3»  ->  v "${...}2" -> "${...}3" (line 7)
            v = «var.x.a¦var.x.b»  ->  v changes (line 4)
            v = local.«a¦b» | locals; «a¦b» = «1¦2»  ->  v 1 -> 2 (line 4)""", self.place)

    def test_a_template_file_that_stays_is_not_blamed(self):
        self.says(self.answer({"main.tf": block("locals", "n = «1¦2»") + block(
            "aws_vpc.a", 'count = templatefile("t", { n = local.n })'), "t": "${3 - n}"}
        )["changes"][0]["cause"], "local.n: 1 is now 2 (main.tf:2)")

    def test_long_values_are_cut_only_beyond_sixty_characters(self):
        self.agree("""
            57  ->  v "b" -> "Aaab" (line 4)
            58  ->  v "b" -> "Aaaab..." (line 4)
            """, lambda size: self.place(f'v = "«¦{"a" * int(size)}»b"').replace("a" * 55, "A"))


class TheCauseOfAnEditedText(Committed):

    def cause(self, old, new):
        stack = block('variable "team"') + block("terraform", block('backend "s3"'))
        self.commit({"main.tf": stack + block("aws_s3_bucket.a", f"bucket = {old}")})
        self.root(stack + block("aws_s3_bucket.a", f"bucket = {new}"))
        return self.done("why", "aws_s3_bucket.a", "-since=HEAD")

    def test_is_no_variable_that_it_has_always_had(self):
        for old in ('"${var.team}-1"', 'lower("1${var.team}")', 'join("1", [var.team, "a"])'):
            self.assertNotIn("now depends on", self.cause(old, old.replace("1", "2")), old)

    def test_is_a_variable_that_it_gets(self):
        self.assertIn("now depends on var.team", self.cause('"a"', "var.team"))


FIRST = "lifecycle { create_before_destroy = true }"


class NamesDecideNothing(Edited):

    def messages(self, text):
        return " ".join(each["message"] for each in self.answer(text)["findings"])

    def test_only_a_type_that_is_a_file_is_told_that_it_deletes_the_new_one(self):
        function = block("aws_lambda_function.local_proxy", 'function_name = "f"', 'filename = "f.zip"',
                         'package_type = "«Zip¦Image»"', FIRST)
        self.assertIn("the name has to be unique", self.messages(function))
        self.assertIn("deletes the new file", self.messages(block("local_file.a", 'filename = "f"', 'content = "«a¦b»"', FIRST)))

    def test_only_the_row_makes_an_argument_a_document_whose_layout_does_not_count(self):
        policy = r'policy = "{«¦ »\"a\": 1}"'
        self.assertEqual("", self.forecast(block("aws_iam_policy.a", policy)))
        self.assertEqual("update? a", self.forecast(block("other_rule.a", policy)))

    def test_only_the_row_makes_the_elements_of_a_list_distinct(self):
        for source, told in (("aws_availability_zones", "replace a"), ("other_time_zones", "replace? a")):
            self.assertEqual(told, self.forecast(block(f"data.{source}.z") + block(
                "aws_subnet.a", f"availability_zone = slice(data.{source}.z.names, 0, 2)[«0¦1»]")))

    def test_a_function_reads_its_file_whatever_stands_before_the_bracket(self):
        for gap in ("\t", "\n", " # c\n", " /* c */ "):
            self.assertEqual("replace a", self.forecast({"x.txt": "«a¦b»", "main.tf": block(
                "aws_db_instance.a", f'db_name = (file{gap}("x.txt"))')}), repr(gap))


class NothingIsCutOff(CutAtEachLine, Edited):

    def causes(self, text, *printed):
        self.files({"main.tf": text, "plan.txt": "  # x_y.a will be updated in-place\n" + block('~ resource "x_y" "a"', *printed)
                    + "Plan: 0 to add, 1 to change, 0 to destroy.\n"})
        return [each["cause"] for each in json.loads(self.done("why", "-plan=plan.txt", "-json"))["causes"]]

    def test_an_old_value_is_found_at_the_end_of_a_long_table(self):
        table = block("locals", f"sizes = {list(range(100, 300))}") + block('variable "n"', "default = 0")
        self.assertEqual(["var.n"], self.causes(table + block("x_y.a", "v = local.sizes[var.n]"), "~ v = 299 -> 100"))

    def test_the_changed_hole_is_found_among_many(self):
        values = block("locals", *(f'v{n} = "{n}"' for n in range(200)))
        text = ",".join(f"${{local.v{n}}}" for n in range(200))
        new = ",".join(map(str, range(200)))
        self.assertEqual(["local.v150"], self.causes(values + block("x_y.a", f'v = "{text}"'),
                                                     f'~ v = "{new.replace("150", "old")}" -> "{new}"'))

    def test_a_value_is_followed_however_deep_it_lies(self):
        nested = "{ k = " * 15 + "«1¦2»" + " }" * 15
        text = block("locals", f"a = {nested}", "b = local.a", "c = local.b") + block("x_y.a", "v = local.c" + ".k" * 15)
        self.assertIn("(main.tf:2)", self.answer(text)["changes"][0]["cause"])

    def test_a_value_that_names_a_part_of_itself_ends_the_search(self):
        text = block("locals", "a = local.a.b") + block("x_y.a", "v = local.a", "same = local.a", "w = 2")
        self.assertIn("x_y.a.w", self.causes(text, "~ v = 1 -> 2", "~ w = 1 -> 2"))


class TheMostSimilarElement(unittest.TestCase):

    def test_the_index_finds_what_trying_each_would(self):
        draw = random.Random(1)
        for _ in range(300):
            wanted, *values = ({name: draw.randrange(3) for name in "abcd"} for _ in range(draw.randrange(2, 12)))
            shared = [len(main.Lookalikes.parts_of(wanted) & main.Lookalikes.parts_of(each)) for each in values]
            self.assertEqual(shared.index(max(shared)), main.Lookalikes(values).nearest(wanted))


class APlanOfOurOwn(Edited):

    def test_it_knows_that_it_was_made_with_destroy(self):
        self.files({"main.tf.json": data(a={})})
        self.done("apply")
        self.done("plan", "-destroy", "-out=p")
        self.assertIn("the plan was made with -destroy", self.done("why", "-plan=p"))
