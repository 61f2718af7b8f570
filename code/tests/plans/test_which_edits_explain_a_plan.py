"""What the other changes in a plan, and the values that stay, tell about the cause of a change."""
import json

from native import block
from tables import Specs, planned, resource

VARIABLES = "".join(block(f'variable "{name}"', f'default = "{name}"') for name in "pq")


class InJson(Specs):

    def causes(self, text, *changes, modules=None, words=(), **more):
        """Return the causes of a plan that was made from this text."""
        self.root(text, **modules or {})
        self.show_json(text, changes, modules or {}, **more)
        found = json.loads(self.done("why", "-plan=p", "-json", *words))
        if words:
            return "\n".join([*found["because"], found["sentence"]])
        return "; ".join(each["text"] + " [" + ", ".join(
            name for outcome, names in each.items() if isinstance(names, list) for name in names
        ) + "]" for each in found["causes"]).replace("x_y.", "").replace("main.tf:", "line ")


def edited(address, before, after, **more):
    return planned(address, "update", {"v": before}, {"v": after}, **more)


def stays(address, **values):
    return planned(address, "no-op", values, values)


class WhatStaysClearsASuspect(InJson):

    USER = VARIABLES.replace('default = "p"', "default = true") + block(
        "x_y.a", "v = f(var.p, var.q)")

    def test_if_the_value_shows_in_it(self):
        self.agree("""
            w = var.p  ->  var.q may have been edited (line 5) [a]
            w = "-${var.p}"  ->  var.q may have been edited (line 5) [a]
            w = [var.p]  ->  var.q may have been edited (line 5) [a]
            w = upper(var.p)
                ->  var.p may have been edited (line 2), or var.q may have been edited (line 5) [a]
            w = var.p == "" ? 1 : 2
                ->  var.p may have been edited (line 2), or var.q may have been edited (line 5) [a]
            w { n = var.p }
                ->  var.p may have been edited (line 2), or var.q may have been edited (line 5) [a]
            w = var.p; lifecycle { ignore_changes = [w] }
                ->  var.p may have been edited (line 2), or var.q may have been edited (line 5) [a]
            count = var.p ? 1 : 0  ->  var.q may have been edited (line 5) [a]
            """, lambda lines: self.causes(
            self.USER + block("x_y.b", *lines.split("; ")), edited("x_y.a", 1, 2),
            stays("x_y.b[0]" if "count" in lines else "x_y.b", w="same")))

    def test_but_not_a_count_that_has_changed(self):
        self.says(self.causes(
            self.USER + block("x_y.b", "count = var.p ? 2 : 1"),
            edited("x_y.a", 1, 2), stays("x_y.b[0]", id="0"),
            planned("x_y.b[1]", "create", None, {"id": "1"})), """
            b.count: 1 is now 2, from var.p (line 2) [a, b[1]]""")


class AmongSuspects(InJson):

    def test_the_one_that_explains_most_is_chosen_and_then_the_next(self):
        text = VARIABLES + block('variable "r"') + "".join(
            block(f"x_y.{name}", f"v = f({code})") for name, code in (
                ("a", "var.p"), ("b", "var.p"), ("c", "var.p, var.q"), ("d", "var.q, var.r"),
                ("e", "var.p, var.q")))
        self.says(self.causes(text, *(edited(f"x_y.{name}", 1, 2) for name in "abcde")), """
            var.p may have been edited (line 2) [a, b, c, e]; var.q may have been edited (line 5),
                or var.r may have been edited (line 7) [d]""")

    def test_the_values_of_the_root_come_before_those_of_a_module(self):
        self.says(self.causes(
            VARIABLES + block('module "m"', 'source = "./m"', "v = var.p"),
            edited("module.m.x_y.a", 1, 2), modules={"m": (
                block('variable "v"') + block("locals", "own = 1")
                + block("x_y.a", "v = f(local.own, var.v)"))}), """
            var.p may have been edited (line 2) [module.m.a]""")

    def test_only_four_are_named(self):
        names = "abcdef"
        self.agree("""
            4
                ->  local.a (line 2), or local.b (line 3), or local.c (line 4), or local.d (line 5)
                [a]
            5
                ->  local.a (line 2), or local.b (line 3), or local.c (line 4), or local.d (line 5),
                or one of 1 more [a]""", lambda count: self.causes(
            block("locals", *(f"{name} = 1" for name in names))
            + block("x_y.a", f"v = f({', '.join('local.' + name for name in names[:int(count)])})"),
            edited("x_y.a", 1, 2)).replace(" may have been edited", ""))

    def test_a_data_source_is_one_because_its_old_result_is_missing(self):
        self.says(self.causes(
            block("data.x_y.d", "name = var.p") + VARIABLES + block("x_y.b", "w = var.p")
            + block("x_y.a", "v = data.x_y.d.id"), edited("x_y.a", 1, 2), stays("x_y.b", w="p"),
        ).partition(" may ")[0], "data.d")


class ThroughObjects(InJson):

    TEXT = VARIABLES + block("x_y.a", "name = var.p", "size = var.q")

    def test_a_user_gets_the_cause_of_the_argument_that_it_names(self):
        source = planned("x_y.a", "update", {"name": "o", "size": "s", "id": "i"},
                         {"name": "p", "size": "q", "id": "i"})
        self.agree("""
            x_y.a.name
                ->  a.name: "o" is now "p", from var.p (line 2) [a, b]; a.size: "s" is now "q", from
                var.q (line 5) [a]
            upper(x_y.a.size)
                ->  a.size: "s" is now "q", from var.q (line 5) [a, b]; a.name: "o" is now "p", from
                var.p (line 2) [a]
            x_y.a
                ->  a.name: "o" is now "p", from var.p (line 2) [a, b]; a.size: "s" is now "q", from
                var.q (line 5) [a, b]
            x_y.a.id
                ->  b.v: "o" is now "p" (line 12) [b]; a.name: "o" is now "p", from var.p (line 2)
                [a]; a.size: "s" is now "q", from var.q (line 5) [a]""", lambda code: self.causes(
            self.TEXT + block("x_y.b", f"v = {code}"), source, edited("x_y.b", "o", "p")))

    def test_only_what_forces_a_replacement_reaches_its_users(self):
        source = planned("x_y.a", "delete create", {"name": "o", "size": "s", "id": "i"},
                         {"name": "p", "size": "q"}, after_unknown={"id": True},
                         replace_paths=[["size"]])
        user = planned("x_y.b", "update", {"v": "i"}, {}, after_unknown={"v": True})
        self.says(self.causes(self.TEXT + block("x_y.b", 'v = "${var.p}-${x_y.a.id}"'),
                              source, user), """
            a.size: "s" is now "q", from var.q (line 5) [a, b]; a.name: "o" is now "p", from var.p
                (line 2) [a]""")

    def test_a_list_of_instances_changes_with_those_that_come_or_go(self):
        text = block("x_y.a", "count = 1") + block("x_y.b", "v = x_y.a[*].id")
        self.says(self.causes(
            text, stays("x_y.a[0]", id="0"), edited("x_y.b", ["0", "1"], ["0"]),
            planned("x_y.a[1]", "delete", {"id": "1"}, action_reason="delete_because_count_index")
        ), "a.count: 2 is now 1 (line 2) [a[1], b]")

    def test_an_attribute_that_is_not_written_counts_if_it_forces_or_nothing_else_changes(self):
        def causes(row):
            action, after, *forced = row.split("; ")
            return self.causes(self.TEXT, planned(
                "x_y.a", action, {"name": "o", "w": 1}, {"name": "p", "w": json.loads(after)},
                replace_paths=[forced or ["name"]] if action != "update" else []))
        self.agree("""
            update; null
                ->  a.w is no longer set (line 7) [a]; a.name: "o" is now "p", from var.p (line 2)
                [a]
            update; 2  ->  a.name: "o" is now "p", from var.p (line 2) [a]
            delete create; null  ->  a.name: "o" is now "p", from var.p (line 2) [a]
            delete create; 2; w
                ->  a.w is changed by the provider (line 7) [a]; a.name: "o" is now "p",
                from var.p (line 2) [a]""", causes)


class InstancesOfModules(InJson):

    MODULE = {"m": block('variable "n"', "default = 1") + block("x_y.a", "count = var.n")}

    def test_the_outermost_level_that_has_changed_is_blamed(self):
        def causes(row):
            line, *objects = row.split("; ")
            return self.causes(block('module "m"', 'source = "./m"', line), stays("x_y.z"), *(
                planned(f"module.m{address}", action, None if action == "create" else {"id": 1},
                        None if action == "delete" else {"id": 1})
                for action, address in map(str.split, objects)), modules=self.MODULE)
        self.agree("""
            count = 2; no-op [0].x_y.a[0]; create [1].x_y.a[0]
                ->  module.m.count: 1 is now 2 (line 3) [module.m[1].a[0]]
            count = 1; no-op [0].x_y.a[0]; delete [1].x_y.a[0]
                ->  module.m.count: 2 is now 1 (line 3) [module.m[1].a[0]]
            n = 2; no-op .x_y.a[0]; create .x_y.a[1]
                ->  module.m.a.count: 1 is now 2, from module.m.n (line 3) [module.m.a[1]]
            n = 0; delete .x_y.a[0]
                ->  module.m.a.count: 1 is now 0, from module.m.n (line 3) [module.m.a[0]]
            n = 1; create .x_y.a[0]
                ->  module.m is new (line 1), or module.m.n may have been edited (line 3)
                [module.m.a[0]]
            for_each = { b = 1 }; delete ["a"].x_y.a[0]; create ["b"].x_y.a[0]
                ->  module.m.for_each: ["a"] is now ["b"] (line 3) [module.m["a"].a[0],
                module.m["b"].a[0]]""", causes)

    def test_a_block_that_is_gone_needs_the_reason_of_the_plan(self):
        self.agree("""
            delete delete_because_no_resource_config  ->  a is no longer in the configuration [a]
            forget  ->  a is no longer in the configuration [a]
            delete  ->  Neither the plan nor the configuration shows why [a]
            """, lambda row: self.causes(block("x_y.z"), stays("x_y.z"), planned(
            "x_y.a", row.split()[0], {"id": 1}, action_reason=row.partition(" ")[2])))


class OneCauseForAll(InJson):

    def test_needs_several_new_objects_and_no_old_one(self):
        text = block("x_y.a") + block("x_y.b") + block("data.x_y.d")
        new = [planned(f"x_y.{name}", "create", None, {"id": name}) for name in "ab"]
        read = planned("data.x_y.d", "read", None, {})
        self.says(self.causes(text, *new, read, state={"data.x_y.e": []}), """
            the stack has no objects yet [a, b]""")
        self.says(self.causes(text, new[0], read), "a is new (line 1) [a]")
        self.says(self.causes(text, *new, state={"data.x_y.e": [], "x_y.z": []}), """
            a is new (line 1) [a]; b is new (line 3) [b]""")

    def test_or_nothing_but_deletions_without_a_reason(self):
        gone = [planned(f"x_y.{name}", "delete", {"id": name}) for name in "ab"]
        self.says(self.causes(block("x_y.a") + block("x_y.b"), *gone), """
            the plan destroys every object and gives no reason, as with -destroy [a, b]""")


class Secrets(InJson):

    def test_a_text_that_is_marked_elsewhere_is_hidden_from_five_characters_on(self):
        self.agree("""
            abcd  ->  a.v: "old" is now "-abcd-" (line 2) [a]
            abcde  ->  a.v: another sensitive value (line 2) [a]""", lambda text: self.causes(
            block("x_y.a", "v = 1") + block("x_y.b"), edited("x_y.a", "old", f"-{text}-"),
            planned("x_y.b", "no-op", {"k": text}, {"k": text}, after_sensitive={"k": True})))

    def test_a_value_on_its_way_through_something_sensitive_is_hidden(self):
        self.agree("""
            var.secret  ->  a: another sensitive value, from var.secret (line 9) [a]
            sensitive(var.p)  ->  a: another sensitive value, from var.p (line 2) [a]
            upper(var.secret)  ->  var.secret may have been edited (line 9) [a]
            f(var.p, var.secret)
                ->  a.v: another sensitive value, so var.p may have been edited (line 2), or
                var.secret may have been edited (line 9) [a]
            var.token  ->  a.v: another sensitive value, from var.token (line 12) [a]
            """, lambda code: self.causes(
            VARIABLES + block('variable "secret"', "sensitive = true", 'default = "s"')
            + block('variable "token"', 'default = "s"') + block("x_y.a", f"v = {code}"),
            edited("x_y.a", "o", "s")))


class Collections(InJson):

    def told_of(self, row):
        lines, before, after = row.split(" | ")
        values = block("locals", "ports = [1, 2]", "on = true", "m = { a = 1 }")
        return self.causes(VARIABLES + values + block("x_y.a", *lines.split("; ")),
                           edited("x_y.a", json.loads(before), json.loads(after)))

    def test_inner_blocks_are_paired_by_what_they_have_in_common(self):
        self.agree("""
            v { n = var.p }; v { n = var.q } | [{"n": "q"}, {"n": "o"}] | [{"n": "q"}, {"n": "p"}]
                ->  a.v: [{"n":"q"},{"n":"o"}] is now [{"n":"q"},{"n":"p"}], from var.p (line 2) [a]
            v { n = var.p } | [{"n": "o"}, {"n": "p"}] | [{"n": "p"}]
                ->  a.v: [{"n":"o"},{"n":"p"}] is now [{"n":"p"}] (line 13) [a]
            v { n = var.p } | [{"n": "p", "z": 1}] | [{"n": "p", "z": 2}]
                ->  Neither the plan nor the configuration shows why [a]
            dynamic "v" {; for_each = [1]; content { n = var.p }; } | [{"n": "o"}] | [{"n": "p"}]
                ->  a.v[0].n: "o" is now "p", from var.p (line 2) [a]
            dynamic "v" {; for_each = [local.m]; iterator = i; content { n = i.value.a }; } | [{"n":
                0}] | [{"n": 1}]
                ->  a.v[0].n: 0 is now 1, from local.m.a (line 10) [a]
            dynamic "v" {; for_each = local.ports; content { n = v.value }; } | [{"n": 1}] | [{"n":
                1}, {"n": 2}]
                ->  local.ports may have been edited (line 8) [a]
            dynamic "w" {; for_each = [1]; content {}; }; v = var.p | "o" | "p"
                ->  a.v: "o" is now "p", from var.p (line 2) [a]""", self.told_of)

    def test_a_key_or_a_member_that_is_computed(self):
        self.agree("""
            v = { (var.p) = var.q } | {"p": "o"} | {"p": "q"}
                ->  a.v.p: "o" is now "q", from var.q (line 5) [a]
            v = tomap({ a = { b = var.p }, c = var.q }) | {"a": {"b": "o"}} | {"a": {"b": "p"}}
                ->  a.v.a.b: "o" is now "p", from var.p (line 2) [a]
            v = { for k in ["a"] : k => { n = var.p } } | {"a": {"n": "o"}} | {"a": {"n": "p"}}
                ->  a.v.a.n: "o" is now "p", from var.p (line 2) [a]
            v = { for k in ["a"] : k => var.p... } | {"a": ["o"]} | {"a": ["p"]}
                ->  var.p may have been edited (line 2), or a.v[0] may have been edited (line 13)
                [a]
            v = { a = 1, b = var.p } | null | {"a": 1, "b": "p"}
                ->  a.v may have been edited (line 13), or var.p may have been edited (line 2) [a]
            v = { a = 1 } | null | {"a": 1}  ->  a.v: now {"a":1} (line 13) [a]
            v = merge([{ a = 2 }, local.m]...).a | 0 | 1
                ->  a.v: 0 is now 1, from local.m.a (line 10) [a]
            v = merge({ a = 2 }, local.m).a | 0 | 1
                ->  a.v: 0 is now 1, from local.m.a (line 10) [a]
            v = ([local.m][*].a)[0] | 0 | 1  ->  a.v: 0 is now 1, from local.m.a (line 10) [a]
            v = try(local.m.b, var.p) | "o" | "p"  ->  a.v: "o" is now "p", from var.p (line 2) [a]
            v = try(local.m.a, var.p) | 0 | 1  ->  a.v: 0 is now 1, from local.m.a (line 10) [a]
            v = local.on ? var.p : var.q | "q" | "p"
                ->  a.v: "q" is now "p", from local.on (line 9) [a]
            v = !local.on ? var.p : var.q | "p" | "q"
                ->  a.v: "p" is now "q", from local.on (line 9) [a]
            v = local.on ? [] : [1] | [2] | []  ->  local.on may have been edited (line 9) [a]
            v = distinct(local.ports) | [1] | [1, 2]
                ->  a.v: [1] is now [1,2], from local.ports (line 8) [a]
            v = lookup(local.m, var.p, var.q) | "o" | "q"
                ->  a.v: "o" is now "q", from var.q (line 5) [a]
            v = keys(local.m) | "o" | ["a"]
                ->  a.v: "o" is now ["a"], so local.m may have been edited (line 10) [a]
            """, self.told_of)


class WithoutTheFiles(Specs):

    def test_a_single_reference_is_followed_if_its_value_is_the_new_one(self):
        def causes(row):
            *references, value = row.split()
            self.plan([edited("x_y.a", "a", "b")], resource("a", *references),
                      module={"variables": {"v": {}, "w": {}}},
                      variables={"v": {"value": json.loads(value)}})
            return json.loads(self.done("why", "-plan=p", "-json"))["causes"][0]["text"]
        self.agree("""
            var.v "b"  ->  x_y.a.v: another value, from var.v
            var.v "c"  ->  x_y.a.v: another value, so var.v may have been edited
            var.v 1  ->  x_y.a.v: another value, from var.v
            var.v var.w "b"
                ->  x_y.a.v: another value, so var.v may have been edited, or var.w may have been
                edited""", causes)
