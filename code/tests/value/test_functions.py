"""The functions, refusals included. Results but "open" are those of OpenTofu 1.11.5."""
import json

from tables import Values


class Texts(Values):

    def test_case_and_trimming(self):
        self.check(r"""
            [upper("aé"), lower("AÉ"), title("ab-c d_e 1f")]  ->  ["AÉ","aé","Ab-C D_e 1f"]
            upper("aß")  ->  "Aß"
            upper("ŉ")  ->  "ŉ"
            [trim("-a-", "-"), trimspace(" a\n"), chomp("a\r\n\n")]  ->  ["a","a","a"]
            [trimprefix("aab", "a"), trimsuffix("abb", "b")]  ->  ["ab","ab"]
            [startswith("ab", "a"), endswith("ab", "a"), strcontains("ab", "b")]
                ->  [true,false,true]""")

    def test_a_mark_counts_with_its_letter_and_joining_scripts_are_left_open(self):
        self.check(r"""
            [length("aé"), strrev("abé")]  ->  [2,"éba"]
            length("q\u0301")  ->  1
            length("a\r\n")  ->  2
            [length("\u0cef"), length("\u1200")]  ->  [1,1]
            [length("\u0d15"), length("\u0d00"), length("\u11ff")]  ->  [1,1,1]
            length("\u0e0a\u0e37\u0e48\u0e2d")  ->  2
            length("\U0001f468\u200d\U0001f469\u200d\U0001f467")  ->  1
            length("\u0915\u094d\u0937")  ->  open
            length("\U0001f1e6")  ->  1
            length("\U0001f1ff\U0001f1e6\U0001f44d\U0001f3fd")  ->  2
            length("\U0001f600")  ->  1""")

    def test_parts_of_a_text(self):
        self.check(r"""
            [substr("hello", 1, 2), substr("hello", -2, -1), substr("hello", 0, 0), substr("a", 5,
                1)]
                ->  ["el","lo","",""]
            substr("hello", -1, 0)  ->  "o"
            substr("hello", -3, 1)  ->  "l"
            [split(",", "a,,b"), split("", "ab"), split(",", "")]  ->  [["a","","b"],["a","b"],[""]]
            [join("-", ["a", 1], ["b"]), join("-", [])]  ->  ["a-1-b",""]
            join("-", ["a", null])  ->  error
            join("-")  ->  error
            [indent(2, "a\nb"), indent(0, "a\nb")]  ->  ["a\n  b","a\nb"]
            indent(-1, "a")  ->  error""")

    def test_paths(self):
        self.check(r"""
            [for path in ["a/b.c", "a/b/", "/", ""] : basename(path)]  ->  ["b.c","b","/","."]
            [for path in ["a/b/c", "a", "//a"] : dirname(path)]  ->  ["a/b",".","/"]
            pathexpand("a/~")  ->  "a/~"
            pathexpand("~/a")  ->  open""")

    def test_encodings_and_checksums(self):
        self.check(r"""
            [base64encode("é"), base64decode("w6k="), urlencode("a b/é")]
                ->  ["w6k=","é","a+b%2F%C3%A9"]
            base64decode("w6k")  ->  error
            md5("a")  ->  "0cc175b9c0f1b6a831c399e269772661"
            base64sha256("a")  ->  "ypeBEsobvcr6wjGzmiPcTaeG7/gUfE5yuYB3ha/uSLs="
            uuidv5("dns", "a")  ->  "4f3f2898-69e3-5a0d-820a-c4e87987dbce"
            uuidv5("6ba7b810-9dad-11d1-80b4-00c04fd430c8", "a")
                ->  "4f3f2898-69e3-5a0d-820a-c4e87987dbce"
            jsondecode("{\"a\": [1.50, null]}")  ->  {"a":[1.5,null]}
            jsonencode({ b = "<", a = [true, null] })  ->  "{\"a\":[true,null],\"b\":\"\\u003c\"}"
            jsondecode("{")  ->  error
            jsondecode("[1,]")  ->  error
            jsondecode("1]")  ->  open""")

    def test_csv_needs_a_value_for_each_column(self):
        self.check(r"""
            csvdecode("a,b\r\n1,\"x\"\"y\"\n\n2,3")  ->  [{"a":"1","b":"x\"y"},{"a":"2","b":"3"}]
            csvdecode("a,b\n")  ->  []
            csvdecode("a,b\n1\n")  ->  error
            csvdecode("a,a\n1,2\n")  ->  error
            csvdecode("a\nx\"y\n")  ->  error
            csvdecode("a\n\"x\"y\n")  ->  error""")


class Formats(Values):

    def test_each_verb(self):
        self.check(r"""
            format("%s %v %q %t 100%%", 1, [1], "a", "true")  ->  "1 [1] \"a\" true 100%"
            format("%d %x %X %o %b", 10, 255, 255, 8, 5)  ->  "10 ff FF 10 101"
            format("%f %.1f %.0f %f", 1.5, 2.26, 7, 0)  ->  "1.500000 2.3 7 0.000000"
            format("%v %v %v %v", null, 0, 999999, 0.001)  ->  "null 0 999999 0.001"
            format("%[2]s %[1]s %s", "a", "b")  ->  "b a b"
            """)

    def test_width_and_flags(self):
        self.check(r"""
            format("%3s|%-3s|%3d|%-3d|", "a", "a", 1, 1)  ->  "  a|a  |  1|1  |"
            format("%03d|%-03d|%+d|%0d|%06.2f", 1, 1, 1, 1, 1.5)  ->  "001|1  |+1|1|001.50"
            format("%3q|%3v", "", 1)  ->  " \"\"|  1"
            """)

    def test_wrong_arguments_are_refused(self):
        self.check(r"""
            format("%s")  ->  error
            format("a", 1)  ->  error
            format("%s", null)  ->  error
            format("%d", 1.5)  ->  error
            format("%d", "a")  ->  error
            format("%s", [1])  ->  error
            format("%t", 1)  ->  error""")

    def test_numbers_are_rounded_and_get_exponents_as_in_go(self):
        self.check(r"""
            format("%e %.1e %g", 1, 0, 1234567)  ->  "1.000000e+00 0.0e+00 1.234567e+06"
            format("%.1f %.1s %#v", 0.25, "ab", "c")  ->  "0.2 a \"c\""
            format("%v %v %v", 1000000, 0.0001, -0.00001)  ->  "1e+06 0.0001 -1e-05"
            format("%03s %-03s", "a", "b")  ->  "00a b00"
            format("%.2g", 1)  ->  open""")

    def test_corners_of_go_are_left_open(self):
        self.check(r"""
            format("%")  ->  error
            format("%[0]s", 1)  ->  error
            format("%5t", true)  ->  "true"
            format("%3s", "\u0d15\u0d4d")  ->  open""")

    def test_an_unknown_argument_leaves_the_start_known(self):
        self.check(r"""
            format("a-%s", local.u)  ->  late
            format("a-%s", local.u) == "b"  ->  false
            format("a-%s", local.u) == "a-"  ->  late
            format("%s-%s", "a", local.u) == "b"  ->  late
            format("%v", [local.u])  ->  late""")

    def test_formatlist_repeats_single_values(self):
        self.check(r"""
            formatlist("%s-%s", ["a", "b"], 1)  ->  ["a-1","b-1"]
            formatlist("%s", "a")  ->  ["a"]
            formatlist("%s", [])  ->  []
            formatlist("%s%s", [1], [1, 2])  ->  error
            length(formatlist("%s%s", [1, 2], local.u))  ->  2
            formatlist("%s", split(",", local.u))  ->  open""")


class Patterns(Values):

    def test_groups_decide_the_form_of_a_result(self):
        self.check(r"""
            [regex("b+", "abbc"), regex("(a)(x)?", "a"), regex("(?P<n>b)", "ab"), regex("(?<n>b)",
                "ab")]
                ->  ["bb",["a",null],{"n":"b"},{"n":"b"}]
            regex("x", "a")  ->  error
            regex("(?P<n>a)(b)", "ab")  ->  error
            [regexall("a*", "baab"), regexall("", "ab"), regexall("x", "a")]
                ->  [["","aa",""],["","",""],[]]
            regexall("(\\w)=(\\d)", "a=1 b=2")  ->  [["a","1"],["b","2"]]""")

    def test_the_syntax_is_that_of_go(self):
        self.check(r"""
            [regexall("a$", "a\n"), regexall("(?m)a$", "a\n"), regexall("a\\z", "a")]
                ->  [[],["a"],["a"]]
            [regex("(?i)a", "A"), regex("[[:upper:]&|]+", "aB&|"), regexall("\\w", "é")]
                ->  ["A","B\u0026|",[]]
            regex("^(ab)+$", "abab")  ->  ["ab"]
            regex("a|(b)", "b")  ->  ["b"]
            regex("é", "é")  ->  "é"
            """)

    def test_what_go_refuses_is_an_error(self):
        for pattern in r"""(?=a)a a++ a{2}{3} *.a (a)\1 \Z \e [k-a] [a-\d] [a [[:nope:]] (?x) a) .{1,1024} (a{40}){30} a{2,1}
                           \x{110000} (?P<n>a)(b)""".split():
            self.check(f'can(regexall({json.dumps(pattern)}, "a"))  ->  false')

    def test_classes_flags_and_escapes_mean_what_they_mean_in_go(self):
        self.check(r"""
            [regex("[\\w-\\.]+", "a-b.c@"), regex("[+--]", "+"), regex("[]a]+", "a]")]  ->  ["a-b.c","+","a]"]
            [regex("[[:^space:]]+", " ab "), regexall("\\s", "\u000b"), regex("[^\\W_]", "_a")]  ->  ["ab",[],"a"]
            [regex("\\p{L}+", "1éa"), regex("\\PL", "é1"), regex("[\\p{Lu}\\pN]+", "aÉ1")]  ->  ["éa","1","É1"]
            [regex("^(?i)é", "É"), regex("a(?i)b", "aB"), regexall("(?i:a)(?-i)b", "AB")]  ->  ["É","aB",[]]
            [regex("(?U)a+", "aa"), regex("(?U)a+?", "aa"), regex("(?s).", "\n")]  ->  ["a","aa","\n"]
            [regex("\\Q(\\E", "a(b"), regex("\\x{41}\\102", "AB"), regex("a{,2}", "a{,2}")]  ->  ["(","AB","a{,2}"]
            [regex("(a*)*", "aa"), regex("(a*)+", "b"), regex("\\B", "")]  ->  [["aa"],[""],""]""")

    def test_only_the_lower_counts_force_rounds_that_match_nothing(self):
        self.check(r"""
            regex("^(?:\\d{0,3}\\.?){4}$", "1.2.3")  ->  "1.2.3"
            regex("^(?:[0-9a-f]{0,4}:?){2,8}$", "a::7")  ->  "a::7"
            regex("(?:a?){2,40}b", "ab")  ->  "ab"
            regex("(?:(?:a?){2}(?:b?){2}(?:c?){2}){2}", "abc")  ->  "abc"
            regex("((a?){6}){6}b", "a")  ->  open
            regex("(((a?){3}){0,1}){3}b", "a")  ->  open""")

    def test_what_we_cannot_translate_is_left_open(self):
        self.check(r"""
            regex("\\p{Greek}", "a")  ->  open
            regex("(?P<n>a)|(?P<n>b)", "a")  ->  open
            regex("((a*)*)*", "a")  ->  open
            regex("(a?){40}b", "a")  ->  open""")


class Numbers(Values):

    def test_rounding_and_signs(self):
        self.check(r"""
            [abs(-1.5), abs(0), abs(2), ceil(-1.5), floor(-1.5)]  ->  [1.5,0,2,-1,-2]
            [signum(-9), signum(0), signum(9)]  ->  [-1,0,1]
            [min(2, "1"), max([1, 3]...), sum([1, "2.5"])]  ->  [1,3,3.5]
            sum([])  ->  error
            max()  ->  error""")

    def test_powers_and_logarithms_have_the_digits_of_floating_point(self):
        self.check(r"""
            [pow(2, 53), pow(-3, 3), pow(5, 0), pow(1, 63)]  ->  [9007199254740992,-27,1,1]
            [pow(2, 54), pow(1, 64), pow(1.5, 2), pow(2, -1)]  ->  [18014398509481984,1,2.25,0.5]
            [pow(2, 0.5), log(8, 2), log(1000, 10)]  ->  [1.4142135623730951,3,2.9999999999999996]
            pow(10, -1) + 1  ->  1.1000000000000000055511151231257827021181583404541015625""")

    def test_parseint_takes_the_digits_of_its_base(self):
        self.check(r"""
            [parseint("-10", 2), parseint("fF", 16), parseint("z", 36)]  ->  [-2,255,35]
            parseint("2", 2)  ->  error
            parseint("0", 1)  ->  error
            parseint("z", 37)  ->  35""")

    def test_a_range_has_at_most_1024_numbers(self):
        self.check(r"""
            [range(3), range(1, 3), range(3, 1), range(1, 6, 2), range(0), range(-2)]
                ->  [[0,1,2],[1,2],[3,2],[1,3,5],[],[0,-1]]
            length(range(1024))  ->  1024
            range(1025)  ->  error
            range(1, 3, -1)  ->  error
            range(0, 1, 0.5)  ->  [0,0.5]""")


class Networks(Values):

    def test_subnets_and_hosts(self):
        self.check(r"""
            [cidrsubnet("10.0.0.9/16", 8, 255), cidrsubnet("10.0.0.0/24", 8, 1),
                cidrsubnet("10.0.0.0/8", 0, 0)]
                ->  ["10.0.255.0/24","10.0.0.1/32","10.0.0.0/8"]
            cidrsubnet("fd00::/56", 8, 2)  ->  "fd00:0:0:2::/64"
            cidrsubnets("10.0.0.0/24", 2, 2, 1)  ->  ["10.0.0.0/26","10.0.0.64/26","10.0.0.128/25"]
            cidrsubnets("10.0.0.0/30", 2, 2, 1)  ->  ["10.0.0.0/32","10.0.0.1/32","10.0.0.2/31"]
            cidrsubnets("fd00::/16", 32)  ->  ["fd00::/48"]
            [cidrhost("10.0.0.0/24", 5), cidrhost("10.0.0.0/24", -1), cidrnetmask("10.0.0.0/12")]
                ->  ["10.0.0.5","10.0.0.255","255.240.0.0"]
            [cidrcontains("10.0.0.0/8", "10.1.2.3"), cidrcontains("10.0.0.0/8", "10.0.0.0/7"),
                cidrcontains("10.0.0.0/8", "10.0.0.1/9")]
                ->  [true,false,true]""")

    def test_what_does_not_fit_is_refused(self):
        self.check(r"""
            cidrsubnet("10.0.0.0/16", 8, 256)  ->  error
            cidrsubnet("10.0.0.0/24", 9, 0)  ->  error
            cidrsubnet("10.0.0.0", 1, 0)  ->  error
            cidrsubnet("10.0.0.0/8", 1, -1)  ->  open
            cidrsubnets("10.0.0.0/8", 1, 1, 1)  ->  error
            cidrsubnets("10.0.0.0/8", 0)  ->  error
            cidrsubnets("fd00::/8", 33)  ->  open
            cidrnetmask("fd00::/8")  ->  error""")


class Lists(Values):

    def test_picking_elements(self):
        self.check(r"""
            [element(["a", "b"], 0), element(["a", "b"], 3)]  ->  ["a","b"]
            element([], 0)  ->  error
            element(["a"], -1)  ->  open
            element(toset(["a"]), 0)  ->  error
            element(["a"], 0.5)  ->  error
            [one([]), one(["a"]), one(toset([1]))]  ->  [null,"a",1]
            one([1, 2])  ->  error
            one("a")  ->  error
            index(["a", "b", "b"], "b")  ->  1
            index(["a"], "b")  ->  error
            [slice([1, 2, 3], 1, 3), slice([1], 0, 0), slice([1], 1, 1)]  ->  [[2,3],[],[]]
            slice([1], 0, 2)  ->  error
            slice([1], 1, 0)  ->  error
            slice([1], -1, 0)  ->  error""")

    def test_rearranging(self):
        self.check(r"""
            [reverse([1, "a"]), reverse(toset([1, 2])), sort([10, 9, "a"]), distinct([2, 1, 2])]
                ->  [["a",1],[2,1],["10","9","a"],[2,1]]
            sort(["a", null])  ->  error
            compact(["a", "", null, "b"])  ->  ["a","b"]
            [chunklist([1, 2, 3], 2), chunklist([1, 2], 0), chunklist([], 0)]
                ->  [[[1,2],[3]],[[1,2]],[]]
            chunklist([1], -1)  ->  error
            flatten([1, [[2], []], { a = [3] }, toset([5, 4])])  ->  [1,2,{"a":[3]},4,5]
            flatten("a")  ->  error
            [concat([1], ["a"]), concat(tolist([1]), tolist(["a"]))]  ->  [[1,"a"],["1","a"]]
            concat([1], "a")  ->  error""")

    def test_questions(self):
        self.check(r"""
            [contains(["a"], "a"), contains(["a"], "b"), contains([1], "1"), contains([[1]], [1]),
                contains([1, 2], 2)]
                ->  [true,false,false,true,true]
            contains("a", "a")  ->  error
            contains([1], null)  ->  open
            [alltrue([]), alltrue([true, "false"]), anytrue([]), anytrue([false, "true"])]
                ->  [true,false,false,true]
            [length({ a = 1 }), length([])]  ->  [1,0]
            length(1)  ->  error
            length(null)  ->  error""")

    def test_the_first_that_is_not_empty(self):
        self.check(r"""
            [coalesce(null, "", "a"), coalesce(0, 1), coalesce(1, "a"), coalesce(false, true)]
                ->  ["a",0,"1",false]
            coalesce("", null)  ->  error
            keys(coalesce({ a = { b = 1 }, c = [] }, tomap({})))  ->  ["a","c"]
            coalescelist([], [1], [2])  ->  [1]
            coalescelist([], [])  ->  error
            coalescelist(toset([1]))  ->  open""")

    def test_sets(self):
        self.check(r"""
            [setunion([2], [1, "2"]), setintersection([1, 2], [2, 3]), setsubtract([1, 2], [2])]
                ->  [["1","2"],[2],[1]]
            setproduct([2, 1], ["a"])  ->  [[2,"a"],[1,"a"]]
            setproduct(toset([2]), ["b", "a"])  ->  [[2,"a"],[2,"b"]]
            [toset([10, 9, 10]), toset(["b", null, "a"]), toset([true, false])]
                ->  [[9,10],["a","b",null],[false,true]]
            toset([{ a = 9 }, { a = 10 }, { a = null }])  ->  [{"a":10},{"a":9},{"a":null}]
            toset([tomap({ b = true }), tomap({ a = true }), tomap({ a = false })])
                ->  [{"a":false},{"a":true},{"b":true}]
            toset([tolist(["b"]), tolist(["a", "c"]), tolist(["a"])])
                ->  [["a","c"],["a"],["b"]]""")


class Maps(Values):

    def test_keys_and_values(self):
        self.check(r"""
            [keys({ b = 1, a = 2 }), values({ b = 1, a = 2 }), values(tomap({ a = 1, b = "x" }))]
                ->  [["a","b"],[2,1],["1","x"]]
            keys([1])  ->  error
            keys(tomap({ a = 1 })) == tolist(["a"])  ->  true
            keys({ a = 1 }) == ["a"]  ->  true
            transpose({ a = ["x", "y"], b = ["x"] })  ->  {"x":["a","b"],"y":["a"]}
            transpose({ a = [null] })  ->  error""")

    def test_lookup_converts_its_default_to_the_type_of_a_map(self):
        self.check(r"""
            [lookup({ a = 1 }, "a"), lookup({ a = 1 }, "b", "2"), lookup(tomap({ a = 1 }), "b",
                "2")]
                ->  [1,"2",2]
            lookup({}, "a", null)  ->  null
            lookup({}, "a")  ->  error
            lookup({}, "a", 1, 2)  ->  error""")

    def test_merge_gives_a_map_only_if_it_gets_maps_of_one_type(self):
        self.check(r"""
            [merge(), merge({ a = 1, b = 1 }, null, { b = 2 })]  ->  [{},{"a":1,"b":2}]
            merge([1])  ->  error
            merge(tomap({ a = 1 }), tomap({ a = 2 })) == tomap({ a = 2 })  ->  true
            merge(tomap({ a = 1 }), { a = 2 }) == { a = 2 }  ->  true
            merge(tomap({ a = 1 }), tomap({ a = "x" })) == { a = "x" }  ->  true""")

    def test_pairing_needs_lists_of_one_length(self):
        self.check(r"""
            zipmap(["a"], [1, 2])  ->  error
            zipmap(["a"], tolist([1])) == tomap({ a = 1 })  ->  true
            matchkeys(["i", "j"], [1, 2], ["2"])  ->  ["j"]
            matchkeys(["i"], [], [])  ->  error""")


class PartlyKnownArguments(Values):

    def test_what_only_moves_elements_keeps_the_others_known(self):
        self.check(r"""
            [element([local.u, 1], 1), concat([local.u], [2])[1], reverse([3, local.u])[1]]
                ->  [1,2,3]
            [merge({ a = local.u }, { b = 1 }).b, lookup({ a = local.u, b = 2 }, "b")]  ->  [1,2]
            [length(flatten([[local.u], 1])), length(slice([local.u, 1], 0, 1))]  ->  [2,1]
            keys(zipmap(["a"], [local.u]))  ->  ["a"]
            coalesce("a", local.u)  ->  "a"
            coalescelist([1], split(",", local.u))  ->  [1]
            contains([local.u, "a"], "a")  ->  true""")

    def test_the_rest_is_late(self):
        self.check(r"""
            upper(local.u)  ->  late
            join("", ["a", local.u])  ->  late
            length(local.u)  ->  late
            contains([local.u], "a")  ->  late
            lookup({ a = 1 }, local.u, 2)  ->  late
            zipmap([local.u], [1])  ->  late
            coalesce(local.u, "a")  ->  late
            coalescelist(split(",", local.u), [1])  ->  late
            flatten([split(",", local.u)])  ->  late
            slice(split(",", local.u), 0, 1)  ->  late
            slice([1], 0, length(local.u))  ->  late
            max(split(",", local.u)...)  ->  late""")

    def test_a_result_that_cannot_be_null_is_not(self):
        self.check(r"""
            [upper(local.u) == null, coalesce(local.u, "a") == null]  ->  [false,false]""")

    def test_what_the_known_part_decides_is_known(self):
        self.check("""
            [anytrue([local.u == "a", true]), alltrue([false, local.u == "a"])]  ->  [true,false]
            [startswith("a-${local.u}", "a"), startswith("a-${local.u}", "b")]  ->  [true,false]
            [length("a-${local.u}") > 0, 2 <= length("a-${local.u}"), length("a-${local.u}") == 1]  ->  [true,true,false]
            [length(jsonencode({ a = local.u })) > 0, jsonencode([local.u]) == ""]  ->  [true,false]
            [length(sort([local.u, "a"])), length(toset([local.u, "a"])) > 0]  ->  [2,true]""")

    def test_but_no_more_than_that(self):
        self.check("""
            length("a-${local.u}") > 2  ->  late
            length("${local.u}a") > 0  ->  late
            anytrue([false, local.u == "a"])  ->  open
            startswith("a-${local.u}", "a-b")  ->  open
            length(toset(sort([local.u, "a"])))  ->  open""")

    def test_where_the_real_tools_see_more_it_is_open(self):
        self.check(r"""
            sort(["a", local.u])  ->  open
            index([local.u], "a")  ->  open
            tonumber([local.u])  ->  open
            element(local.u, 0)  ->  open""")

    def test_a_missing_input_wins_unless_the_result_is_late_in_any_case(self):
        self.check(r"""
            replace(local.u, var.x, "a")  ->  open
            join(var.x, [local.u])  ->  late
            "${var.x}${local.u}"  ->  late
            length(slice(var.x, 1, 3))  ->  2
            flatten([var.x])  ->  open
            lookup(var.x, "a", 1)  ->  open
            lookup(var.x, local.u, 1)  ->  late""")


class Secrets(Values):

    def test_what_only_moves_elements_keeps_the_others_visible(self):
        self.check(r"""
            [element([sensitive(1), 2], 1), length([sensitive(1)]), keys({ a = sensitive(1) })]
                ->  [2,1,["a"]]
            flatten([[sensitive(1)], 2])[1]  ->  2
            nonsensitive(sensitive("a"))  ->  "a"
            nonsensitive("a")  ->  "a"
            """)

    def test_all_else_that_has_seen_a_secret_is_one(self):
        self.check(r"""
            length(sensitive([1]))  ->  secret
            flatten([sensitive([1]), 2])[1]  ->  secret
            length(toset([sensitive(1), 2]))  ->  secret
            keys(zipmap([sensitive("a")], [1]))  ->  secret
            contains([sensitive(1)], 2)  ->  secret
            sensitive({ a = 1 }).a  ->  secret
            [1, 2][sensitive(0)]  ->  secret
            sensitive(true) ? 1 : 2  ->  secret
            [sensitive(1)] == [2]  ->  secret
            [for x in sensitive([1]) : 2]  ->  secret
            "%{for x in [sensitive(1)]}${x}%{endfor}"  ->  secret
            max(sensitive([1])...)  ->  secret
            can(sensitive(1))  ->  secret""")  # the real tool would show this one


class LargeResults(Values):

    def test_they_end_at_the_limit(self):
        self.check(r"""
            format("%30000000s", "a")  ->  too large
            indent(30000000, "a")  ->  too large
            setproduct(range(999), range(999))  ->  too large
            length(format("%100000s", "a"))  ->  100000""")


class Yaml(Values):

    def test_the_margin_of_a_block_of_text(self):
        self.check(r"""
            yamldecode("a:\n  b: |\n  c: 1")  ->  {"a":{"b":null,"c":1}}
            yamldecode("a:\n  b: |\n   x\n")  ->  {"a":{"b":"x\n"}}
            yamldecode("a:\n  b: |1\n    x\n")  ->  {"a":{"b":" x\n"}}
            yamldecode("|\n x\n")  ->  "x\n"
            yamldecode("|1\n  x\n")  ->  " x\n"
            yamldecode("a: |\nb: 1")  ->  {"a":null,"b":1}""")

    def test_what_may_follow_a_marker_an_anchor_or_a_key(self):
        self.check(r"""
            yamldecode("--- 1")  ->  1
            yamldecode("2026-01-31T24:00:00Z")  ->  "2026-01-31T24:00:00Z"
            yamldecode("2026-01-31 24:00:00")  ->  "2026-01-31 24:00:00"
            yamldecode("2026-01-31 23:24:24")  ->  "2026-01-31T23:24:24Z"
            yamldecode("--- a: 1")  ->  error
            yamldecode("a: &x b: 1")  ->  open
            yamldecode("-\n- 1")  ->  [null,1]
            yamldecode("a:\n  b:\n- 1")  ->  error
            yamldecode("1\n---\n")  ->  error
            yamldecode("[1]\n2")  ->  error
            yamldecode("- 2024-01-02T03:04:05Z")  ->  ["2024-01-02T03:04:05Z"]
            yamldecode("- 2024-01-02T03:04:05")  ->  open
            yamldecode("? a")  ->  open""")


class Corners(Values):

    def test_of_numbers(self):
        self.check(r"""
            format("%.1f", 0.2500000015)  ->  "0.3"
            format("%.1f", 0.2499999985)  ->  "0.2"
            format("%.1f", 0.2500000005)  ->  "0.3"
            [range(2, 2), abs(0.5), basename("//")]  ->  [[],0.5,"/"]
            100000000 * 1000000000  ->  100000000000000000
            1073741824 * 1073741824  ->  1152921504606846976
            chunklist([1], 0)  ->  [[1]]
            base64decode("YQ=!")  ->  error""")

    def test_of_collections_with_several_types(self):
        self.check(r"""
            merge(tomap({ a = 1 }), tomap({ b = 2 }), {}) == { a = 1, b = 2 }  ->  true
            merge(tomap({ a = 1 })) == tomap({ a = 1 })  ->  true
            concat(tolist([1]), ["a"])  ->  [1,"a"]
            coalescelist([1], toset([2]))  ->  open
            coalescelist([1], local.u)  ->  open
            coalescelist(null, [1])  ->  open
            contains([1, var.x], 1)  ->  true""")

    def test_of_unknown_arguments(self):
        self.check(r"""
            format("%s", "a-${local.u}") == "b"  ->  late
            format("%q", local.u)  ->  late
            formatlist("%s%s", [1], var.x)  ->  open
            flatten([var.x.a])  ->  open
            flatten([terraform_data.u.output])  ->  open
            flatten([jsondecode(local.u)])  ->  late
            lookup(jsondecode(local.u), "a", 1)  ->  late
            reverse(split(",", local.u))  ->  open
            keys(jsondecode(local.u))  ->  open
            index(split(",", local.u), local.u)  ->  late
            jsonencode(local.u) == "a"  ->  open
            upper(local.u) == "a"  ->  late
            element(split(",", local.u), 0) == "a"  ->  open
            length(local.u) + 1 == 1  ->  open
            [1, 2][length(local.u)] == 3  ->  open
            slice(split(",", local.u), 0, 1)[0] == "a"  ->  open
            terraform_data.u.output  ->  late
            pathexpand("~/a") == "/b"  ->  open""")


class Times(Values):

    def test_a_date_has_each_verb_in_its_own_zone(self):
        self.check(r"""
            formatdate("EEEE, DD-MMM-YY hh:mm:ss ZZZ", "2026-01-02T23:12:01Z")  ->  "Friday, 02-Jan-26 23:12:01 UTC"
            formatdate("MMMM D, H 'o''clock' aa Z", "2026-03-04T00:00:00-08:00")  ->  "March 4, 12 o'clock am -08:00"
            formatdate("YYY", "2026-01-02T23:12:01Z")  ->  error
            formatdate("YYYY", "2026-02-30T23:12:01Z")  ->  error
            formatdate("YYYY", "2026-01-02")  ->  error""")

    def test_times_are_shifted_and_compared(self):
        self.check(r"""
            timeadd("2026-03-01T00:00:00+01:00", "-1h30m")  ->  "2026-02-28T22:30:00+01:00"
            timeadd("2026-03-01T00:00:00.5Z", "500ms")  ->  "2026-03-01T00:00:01Z"
            timeadd("2026-03-01T00:00:00Z", "1d")  ->  error
            timeadd("2026-01-31T24:00:00Z", "0s")  ->  error
            timecmp("2026-01-31T24:00:00Z", "2026-02-01T00:00:00Z")  ->  error
            formatdate("DD", "2026-01-31T24:00:00+01:00")  ->  error
            timeadd("2026-01-24T23:24:24.123456789Z", "0s")  ->  "2026-01-24T23:24:24Z"
            timecmp("2026-03-01T01:00:00+01:00", "2026-03-01T00:00:00Z")  ->  0
            timecmp("2026-03-01T00:00:00+01:00", "2026-03-01T00:00:00Z")  ->  -1""")


class Encodings(Values):

    def test_yaml_has_quotes_blocks_and_wrapped_lines(self):
        self.check(r"""
            yamlencode({ b = [1, { c = null, d = [] }], a = { e = "\t\u0001" } })
                ->  "\"a\":\n  \"e\": \"\\t\\x01\"\n\"b\":\n- 1\n- \"c\": null\n  \"d\": []\n"
            yamlencode(["a\nb", " c\n", "d\n\n"])  ->  "- |-\n  a\n  b\n- |2\n   c\n- |+\n  d\n\n"
            yamlencode({ "a\nb" = 1 })  ->  "? |-\n  a\n  b\n: 1\n"
            split("\n", yamlencode(join(" ", range(33))))[1]  ->  "  31 32\""
            [yamlencode(1)]  ->  ["1\n...\n"]""")

    def test_other_encodings_go_both_ways(self):
        self.check(r"""
            [textencodebase64("é", "UTF-16LE"), textdecodebase64("6Q==", "ISO-8859-1")]  ->  ["6QA=","é"]
            textencodebase64("a", "UTF-16")  ->  open
            base64decode("6Q==")  ->  error
            base64gunzip("H4sIAAAAAAAAA0sEAEO+t+gBAAAA")  ->  "a"
            base64gunzip("YQ==")  ->  error
            urldecode("a+%C3%A9")  ->  "a é"
            urldecode("%z")  ->  error
            can(regex("^(?=.*a)", "a"))  ->  false
            can(cidrhost("300.0.0.0/8", 0))  ->  false""")
