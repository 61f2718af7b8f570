"""Operators, conversions and loops. Results but "open" are those of OpenTofu 1.11.5."""
from native import block
from tables import Values


class Arithmetic(Values):

    def test_exact_results_are_known(self):
        self.check(r"""
            [1.5 * 2, 7 % -4, -4 % 2, 1 / 8, 0 * 5, -(1.5), -"2"]  ->  [3,3,0,0.125,0,-1.5,-2]
            [1 < 1, 1 <= 1, 1 > 1, 1 >= 1, "2" > 1]  ->  [false,true,false,true,true]
            1 + null  ->  error
            null + 1  ->  error
            1 + "a"  ->  error
            1 + true  ->  error""")

    def test_a_result_is_rounded_in_binary_as_the_real_tools_round_it(self):
        self.check(r"""
            [1 / 3 < 0.5, floor(0.1 * 25)]  ->  [true,2]
            [0.1 + 0.2, 0.1 + 0.2 == 0.3, 0.1 + 0.2 < 0.3, floor(1 / 3 * 3)]  ->  [0.3,true,false,1]
            [0.5 % 0.3 < 0.2, length(tostring(1 / 3))]  ->  [true,157]
            length("a") / length("abc")  ->  0.33333333333333333334
            [0 * -1, [7][-length([])]]  ->  [-0,7]
            1 / 0  ->  open""")

    def test_a_length_is_never_negative_so_some_comparisons_may_be_known(self):
        self.check(r"""
            length(local.u) + 1  ->  late
            length(local.u) * 0  ->  open
            length(local.u) > 0  ->  late
            length(local.u) == 0  ->  late
            length(local.u) < 1  ->  late
            0 < length(local.u)  ->  late
            length(local.u) >= 0  ->  open
            length(local.u) < 0  ->  open
            0 <= length(local.u)  ->  open
            length(local.u) > -1  ->  open""")


class Equality(Values):

    def test_it_compares_types_too(self):
        self.check(r"""
            [1 == 1.0, 1 == true, [1] == [1], { a = 1 } != { a = 2 }]  ->  [true,false,true,true]
            [tolist([1]) == [1], toset([1]) == tolist([1]), tomap({ a = 1 }) == { a = 1 }]
                ->  [false,false,false]
            [[tolist([1])] == [[1]], toset([1, 2]) == toset([2, 1])]  ->  [false,true]
            [null == null, var.none == null, 1 == null, null == []]  ->  [true,true,false,false]
            var.empty == tolist([])  ->  open""")

    def test_an_unknown_value_is_late_unless_its_start_or_its_type_decides(self):
        self.check(r"""
            local.u == "a"  ->  late
            local.u != null  ->  true
            "a-${local.u}" == "b"  ->  false
            "b" != "a-${local.u}"  ->  true
            "a${local.u}" == "b"  ->  late
            local.u == 1  ->  open
            [local.u] == ["a"]  ->  open
            var.x == null  ->  open""")


class Logic(Values):

    def test_one_side_can_decide(self):
        self.check(r"""
            [true && "true", true && false, false || false, !"false"]  ->  [true,false,false,true]
            [false && {}.a, true || {}.a]  ->  [false,true]
            [local.u == "a" && false, local.u == "a" || true]  ->  [false,true]
            true && {}.a  ->  error
            local.u == "a" && true  ->  late
            !(local.u == "a")  ->  late
            var.x && {}.a  ->  open
            true && null  ->  open
            1 && true  ->  error
            !null  ->  error""")


class Conditionals(Values):

    def test_the_other_result_still_affects_the_type(self):
        self.check(r"""
            [true ? 1 : "a", true ? true : "a", true ? 1 : null, "false" ? 1 : 2]
                ->  ["1","true",1,2]
            [true ? [1] : ["a"], true ? [1] : ["a", "b"]]  ->  [["1"],["1"]]
            [true ? { a = 1 } : { a = "x" }, true ? { a = 1 } : { b = "x" }]
                ->  [{"a":"1"},{"a":"1"}]
            true ? [2, 1, 2] : toset([3])  ->  [1,2]
            (true ? toset([1]) : tolist([2])) == tolist([1])  ->  true
            true ? 1 : "${{}.a}-"  ->  open
            true ? 1 : local.u  ->  "1"
            null ? 1 : 2  ->  error
            true ? 1 : []  ->  open
            true ? { a = 1, b = [] } : tomap({})  ->  {"a":1,"b":[]}""")

    def test_beside_an_open_result_only_the_content_is_sure(self):
        self.check(r"""
            [true ? [1, 2] : var.x, true ? { a = 1 } : var.x]  ->  [[1,2],{"a":1}]
            true ? [2, 1] : var.x  ->  open
            (true ? [1] : var.x) == [1]  ->  open
            (true ? [1] : var.x) == [2]  ->  false
            (true ? [1] : var.x) == toset([2])  ->  open
            keys(true ? { a = 1 } : var.x) == ["a"]  ->  open
            merge(true ? { a = 1 } : var.x, {}) == { a = 1 }  ->  open
            concat(true ? [1] : var.x, []) == [1]  ->  open
            (true ? [1] : var.x)[*] == [1]  ->  open""")

    def test_an_unknown_condition_matters_only_if_the_results_differ(self):
        self.check(r"""
            [var.x ? "a" : "a", local.u == "a" ? 1 : 1]  ->  ["a",1]
            local.u == "a" ? 1 : 2  ->  late
            local.u == "a" ? "a" : "a"  ->  late
            local.u == "a" ? [] : [1]  ->  late
            (local.u == "a" ? "a" : "b") == null  ->  false
            (local.u == "a" ? "a" : null) == null  ->  late
            length(local.u == "a" ? [1] : [2])  ->  1
            local.u == "a" ? var.x : 1  ->  open
            var.x ? 1 : 2  ->  open""")


class Conversions(Values):

    def test_between_plain_values(self):
        self.check(r"""
            [tostring(1.50), tostring(true), tonumber("1e2"), tonumber("-.5"), tobool("true")]
                ->  ["1.5","true",100,-0.5,true]
            [tostring(null), tolist(null)]  ->  [null,null]
            tonumber(" 1")  ->  error
            tonumber(true)  ->  error
            tobool("yes")  ->  error
            tobool(1)  ->  error
            tostring([])  ->  error
            tonumber("inf")  ->  open
            tonumber("-0")  ->  open
            tonumber(var.empty)  ->  open""")

    def test_elements_get_a_common_type(self):
        self.check(r"""
            [tolist([1, "a", true]), tolist([null, 1]), tomap({ a = 1, b = "x" })]
                ->  [["1","a","true"],[null,1],{"a":"1","b":"x"}]
            tolist([{ a = 1 }, { a = "x" }])  ->  [{"a":"1"},{"a":"x"}]
            tolist([[1], ["a", "b"]])  ->  [["1"],["a","b"]]
            tolist({})  ->  error
            tomap([])  ->  error
            tolist([1, true])  ->  open
            tolist([null, [1]])  ->  open""")


def variable(name, kind, default):
    return block(f'variable "{name}"', f"type = {kind}", f"default = {default}")


class TypedVariables(Values):

    scope = Values.scope + "".join([
        variable("pair", "tuple([string, number])", '[1, "2"]'),
        variable("wide", "object({ a = bool })", '{ a = "true", more = 1 }'),
        variable("deep", "object({ a = optional(object({ b = optional(number, 1) }), {}) })",
                 "{ a = null }"),
        variable("loose", "list(any)", '[1, "a"]'),
        variable("nothing", "list(string)", "null")])

    def test_a_default_is_converted(self):
        self.check(r"""
            [var.pair, var.wide, var.deep, var.loose]
                ->  [["1",2],{"a":true},{"a":{"b":1}},["1","a"]]
            true ? [1] : var.nothing  ->  ["1"]
            var.nothing[*]  ->  error
            var.none[*]  ->  []""")


class Indexes(Values):

    def test_a_key_has_to_be_there(self):
        self.check(r"""
            [[1, 2]["1"], { 1 = "a" }[1], [[5]].0[0]]  ->  [2,"a",5]
            [1][1]  ->  error
            [1][-1]  ->  error
            [1][0.5]  ->  error
            [1].a  ->  error
            { a = 1 }.b  ->  error
            toset([1])[0]  ->  error
            [1][null]  ->  error
            var.none[0]  ->  error
            "a"[0]  ->  error""")

    def test_an_unknown_key_or_collection_gives_an_unknown_element(self):
        self.check(r"""
            [1][length(local.u)]  ->  late
            split(",", local.u)[0]  ->  late
            split(",", local.u).a  ->  open
            var.x.a[0]  ->  open
            { (local.u) = 1 }  ->  late
            terraform_data.n[1].id  ->  late
            terraform_data.n[2].id  ->  error""")

    def test_a_splat_keeps_the_form_of_its_list(self):
        self.check(r"""
            [{ a = 1 }[*].a, toset([2, 1])[*]]  ->  [[1],[1,2]]
            tolist([{ a = 1 }])[*].a == tolist([1])  ->  true
            length(terraform_data.n[*].id)  ->  2
            [for i in [0, 1] : length(terraform_data.n[*].id)]  ->  [2,2]
            [for x in [[{ a = 1 }], []] : x[*].a]  ->  [[1],[]]
            var.x[*].a  ->  open""")


class Loops(Values):

    def test_keys_and_conditions(self):
        self.check(r"""
            [for i, x in ["a", "b"] : i if x != "a"]  ->  [1]
            [for k, v in toset(["b", "a"]) : k]  ->  ["a","b"]
            { for x in [1, 2] : x => x * 2 }  ->  {"1":2,"2":4}
            { for x in [1, 1] : x => x }  ->  error
            { for x in [1] : null => x }  ->  error
            [for x in "a" : x]  ->  error
            [for x in null : x]  ->  error
            [for x in [1] : x if 1]  ->  error
            [for x in [] : x if 1]  ->  error
            [for x in [] : x if x]  ->  []""")

    def test_only_unknown_keys_and_conditions_hide_the_length(self):
        self.check(r"""
            length([for x in [1, 2] : local.u])  ->  2
            length([for x in [1] : x if local.u == "a"])  ->  late
            length({ for x in [1] : local.u => x })  ->  late
            length([for x in split(",", local.u) : x])  ->  late
            [for x in var.x : x if false]  ->  []
            [for x in var.x : x if true]  ->  open
            length([for x in toset([local.u, "a"]) : x])  ->  open
            { for x in toset([local.u, "a"]) : x => 1 }  ->  late""")

    def test_a_template_takes_only_plain_values(self):
        self.check(r"""
            "${1}${true}"  ->  "1true"
            "${[1]}"  ->  [1]
            "a${[1]}"  ->  error
            "a${null}"  ->  error
            "a${{}}"  ->  error
            "%{if false}a%{else}b%{endif}"  ->  "b"
            """)


class TryAndCan(Values):

    def test_they_fall_back_only_on_what_is_sure_to_fail(self):
        self.check(r"""
            [try(1, 2), try({}.a, [][0], 3), can({}.a), can(1)]  ->  [1,3,false,true]
            try({}.a)  ->  error
            try(local.u, 1)  ->  late
            can(local.u)  ->  late
            try(terraform_data.u, 1)  ->  late
            try(terraform_data.n[5].id, "none")  ->  "none"
            try(true ? 1 : upper(var.x), 2)  ->  "1"
            try(sensitive({}).a, 1)  ->  secret""")  # the real tool would show this one


class Files(Values):

    def setUp(self):
        super().setUp()
        self.files({"d/a.txt": "a", "d/b.md": "${n}", "d/e/c.txt": "", "d/e/f/g.txt": ""})

    def test_they_are_read_and_tested(self):
        self.check(r"""
            [file("d/a.txt"), filebase64("d/a.txt"), filemd5("d/a.txt") == md5("a")]
                ->  ["a","YQ==",true]
            [fileexists("d/a.txt"), fileexists("none")]  ->  [true,false]
            fileexists("d")  ->  error
            file("d")  ->  error
            file("~/a")  ->  open
            file(".git/config")  ->  open
            basename(abspath("d/e/.."))  ->  "d"
            [templatefile("d/b.md", { n = [1] }), length(templatefile("d/b.md", { n = [local.u] }))]
                ->  [[1],1]
            templatefile("d/b.md", {})  ->  open
            templatestring(file("d/b.md"), { n = 1 })  ->  1
            [path.module, path.root]  ->  [".","."]""")

    def test_a_template_loses_its_byte_order_mark_and_a_plain_file_keeps_it(self):
        self.files({"list.tpl": "\ufeff[${n}]", "whole.tpl": "\ufeff${[n]}"})
        self.check(r"""
            jsondecode(templatefile("list.tpl", { n = 1 }))  ->  [1]
            templatefile("whole.tpl", { n = 1 })  ->  [1]
            templatestring(file("list.tpl"), { n = 1 })  ->  "[1]"
            substr(urlencode(file("list.tpl")), 0, 9)  ->  "%EF%BB%BF"
            length(templatefile("d/a.txt", {}))  ->  1""")

    def test_a_star_stays_in_its_directory(self):
        self.check(r"""
            fileset("d", "*")  ->  ["a.txt","b.md"]
            fileset("d", "*/*.txt")  ->  ["e/c.txt"]
            fileset("", "d/e/**")  ->  ["d/e/c.txt","d/e/f/g.txt"]
            fileset("d", "{a,b}.*")  ->  ["a.txt","b.md"]
            fileset("d", "[a-b].??")  ->  ["b.md"]
            fileset("none", "*")  ->  []
            fileset("d", "a**")  ->  ["a.txt"]
            fileset("d", "a,b")  ->  []
            fileset("d", "*/../*")  ->  ["a.txt","b.md"]""")

    def test_two_stars_go_deeper_if_they_are_a_whole_name_once_the_braces_are_spelled_out(self):
        self.check(r"""
            fileset("d", "{**/*.txt,**/*.md,**/*.x}")  ->  ["a.txt","b.md","e/c.txt","e/f/g.txt"]
            fileset("d", "{e/**,b.md}")  ->  ["b.md","e/c.txt","e/f/g.txt"]
            fileset("d", "{x,{**/g.txt,y}}")  ->  ["e/f/g.txt"]
            fileset("d", "{e/,x}**")  ->  ["e/c.txt","e/f/g.txt"]
            fileset("d", "**/*.{md,x,y}")  ->  ["b.md"]
            fileset("d", "{**,x}.txt")  ->  ["a.txt"]
            fileset("d", "e{**/*.txt,x}")  ->  ["e/c.txt"]
            fileset("d", "**{.txt,.md}")  ->  ["a.txt","b.md"]
            fileset("d", "**/{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}{a,b}")  ->  open""")


class Modules(Values):

    scope = (Values.scope + block('module "one"', 'source = "./m"', "size = 2", "name = null")
             + block('module "each"', 'source = "./m"', "for_each = { a = 1, b = 3 }",
                     "size = each.value")
             + block('module "counted"', 'source = "./m"', "count = 2", 'size = "${count.index}"',
                     "name = local.u"))

    def setUp(self):
        super().setUp()
        self.files({"m/main.tf": (
            block('variable "size"', "type = number") + block("terraform_data.a")
            + block('variable "name"', 'default = "web"', "nullable = false")
            + block('output "double"', "value = 2 * var.size")
            + block('output "name"', "value = var.name")
            + block('output "id"', "value = terraform_data.a.id")
            + block('output "home"', "value = path.module")
            + block('output "key"', 'value = "k"', "sensitive = true"))})

    def test_an_output_is_computed_from_the_arguments_of_its_instance(self):
        self.check(r"""
            module.one.double  ->  4
            { for key, each in module.each : key => each.double }  ->  {"a":2,"b":6}
            module.counted[*].double  ->  [0,2]
            [module.one.name, module.each.a.name, module.one.home]  ->  ["web","web","m"]
            module.counted[0].name  ->  late
            module.one.id  ->  late
            module.one.key  ->  secret
            try(module.each["a"][lower("none")], 1)  ->  1""")


class TypesOfResults(Values):

    def test_the_form_of_a_common_type(self):
        self.check(r"""
            (true ? tolist([1]) : [2, 3]) == tolist([1])  ->  true
            (true ? [2, 1] : split(",", local.u)) == tolist(["2", "1"])  ->  true
            true ? [2, 1] : [var.x, 1]  ->  [2,1]
            true ? tolist([1]) : ["a"]  ->  ["1"]
            true ? toset([1]) : ["a"]  ->  [1]
            true ? 1 : "${tostring(1 / 0)}-"  ->  open
            true ? toset([1]) : toset(["a"])  ->  ["1"]
            (true ? tomap({ a = 1 }) : { a = 2 }) == tomap({ a = 1 })  ->  true
            (true ? { a = 1 } : { a = 2 }) == { a = 1 }  ->  true
            (true ? { a = 1 } : { b = 2 }) == tomap({ a = 1 })  ->  true
            true ? { a = 1, b = true } : { a = "x", b = false }  ->  {"a":"1","b":true}
            true ? [1, 1 / 3 > 0] : [1.5, "a"]  ->  [1,"true"]
            tolist([1, 1.5, floor(1 / 3)])  ->  [1,1.5,0]
            length(tolist([1, 1.5, 1 / 3]))  ->  3
            tolist(["a", true, 1, 1.5])  ->  ["a","true","1","1.5"]
            tolist([]) == tolist([])  ->  true
            regexall("(a)", "a") == tolist([["a"]])  ->  true
            merge(tomap({ a = 1 }), null) == { a = 1 }  ->  true
            tolist(true ? null : var.empty)  ->  null
            tolist(true ? null : [1])  ->  null""")

    def test_an_unknown_value_keeps_its_type(self):
        self.check(r"""
            true ? 1 : split(",", local.u)[0]  ->  "1"
            true ? 1 : (local.u == "a" ? "b" : "c")  ->  "1"
            true ? 1 : (local.u == "a" ? ["b"] : ["c"])[0]  ->  "1"
            true ? 1 : format("%#x", 1)  ->  open
            true ? 1 : can(local.u) ? 2 : 3  ->  1
            length(local.u == "a" ? { a = 1 } : { a = 2 })  ->  1
            length(local.u == "a" ? [1] : [1, 2])  ->  late
            (local.u == "a" ? [1] : [])[0]  ->  late
            (local.u == "a" ? "b" : "c") == "d"  ->  late
            (local.u == "a" ? 1 : 2) == 3  ->  open
            (local.u == "a" ? local.u : "c") == "d"  ->  open
            local.u == "a" ? [1] : [2]  ->  open
            local.u == "a" ? null : null  ->  null
            local.u == terraform_data.n[0].id  ->  late
            length(local.u) == "a"  ->  open
            length(local.u) * 2  ->  late
            length(local.u) - 0  ->  late
            split(",", local.u)[*]  ->  late
            local.u[*]  ->  open
            jsondecode(local.u)[*].a  ->  late
            index([1], length(local.u))  ->  late
            setunion(split(",", local.u), ["a"])  ->  open
            max(length(local.u), 1) == 0  ->  late""")

    def test_a_secret_stays_one_inside_an_unknown_value(self):
        self.check(r"""
            length(var.x ? [sensitive(1)] : [2])  ->  secret
            length({ for x in [1, 2] : x == 1 ? local.u : var.x => x })  ->  late""")

    def test_try_knows_where_a_doubt_comes_from(self):
        self.check(r"""
            try(true ? 1 : var.x, 2)  ->  1
            try(true ? [1] : flatten(var.x), 2)  ->  [1]
            try(length([[local.u]]), 2)  ->  1
            try([[local.u], 1], 2)  ->  late
            [for i in [1] : try(terraform_data.n[*].input, 2)]  ->  open
            try(terraform_data.u.input, 1)  ->  "in"
            """)


class EqualValues(Values):

    def test_every_element_has_to_have_the_same_type(self):
        self.check("""
            [1, ["a"]] == [1, ["a"]]  ->  true
            [1, ["a"]] == [1, tolist(["a"])]  ->  false""")
