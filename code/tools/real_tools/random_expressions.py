"""Seeded random expressions. Most are well typed; some are wrong on purpose, and some hold an unknown value."""
import random
import re

SCOPE = """
resource "terraform_data" "u" { input = "in" }
resource "terraform_data" "n" { count = 2 }
locals {
  u = terraform_data.u.id
}
variable "none" {
  type    = string
  default = null
}
variable "no_list" {
  type    = list(string)
  default = null
}
variable "no_map" {
  type    = map(string)
  default = null
}
variable "no_bool" {
  type    = bool
  default = null
}
variable "empty" {
  type    = list(string)
  default = []
}
variable "rules" {
  type    = map(object({ port = optional(number, 80), tags = optional(set(string)) }))
  default = { a = {}, b = { port = "443", tags = ["y", "x"] } }
}
"""
# The forms of a (S)tring, (N)umber, (B)ool, (L)ist, (M)ap or (A)ny value. " ¦ " parts them, and @S stands for a string.
# @Z stands for a null, @P for a regular expression, and @T for a text to match.
LEAVES = {
    "S": r'"a" ¦ "b" ¦ "" ¦ "a,b" ¦ " Web-01 x" ¦ "2" ¦ "true" ¦ "é<" ¦ "a/b.c/" ¦ "x\ny\n" ¦ local.u ¦ var.none',
    "Z": 'null ¦ var.none ¦ tostring(null) ¦ var.no_list ¦ var.no_map ¦ var.no_bool ¦ tonumber(null)',
    "N": "0 ¦ 1 ¦ 1 ¦ 2 ¦ 3 ¦ -1 ¦ 10 ¦ 2.5 ¦ 0.1 ¦ var.rules.b.port",
    "B": 'true ¦ false ¦ true ¦ false ¦ (local.u == "a")',
    "L": '[] ¦ ["b", "a", "b"] ¦ [1, 2] ¦ ["a"] ¦ var.empty ¦ var.rules.b.tags ¦ [local.u, "a"] ¦ terraform_data.n[*].id',
    "M": '{} ¦ { a = 1, b = 2 } ¦ { b = "x", c = null } ¦ { a = local.u } ¦ var.rules ¦ var.rules.a',
    "A": "@S ¦ @S ¦ @N ¦ @B ¦ @L ¦ @M ¦ null"}
FORMS = {
    "S": r'''"x-${@S}" ¦ "${@A}${@N}" ¦ "a %{~ if @B } b %{ else ~} c%{ endif }" ¦ "%{ for k, v in @L }${k}=${v};%{ endfor }"
        upper(@S) ¦ lower(@S) ¦ title(@S) ¦ trimspace(@S) ¦ chomp(@S) ¦ strrev(@S) ¦ trim(@S, @S) ¦ trimprefix(@S, @S)
        trimsuffix(@S, @S) ¦ substr(@S, @N, @N) ¦ replace(@S, @S, @S) ¦ replace(@S, "/(a|b)?-*/", "<$1>") ¦ join(@S, @L)
        format("%s-%03d", @S, @N) ¦ format("%v|%5s|%q", @A, @S, @S) ¦ format("%.2f %x", @N, @N) ¦ jsonencode(@A)
        tostring(@A) ¦ coalesce(@S, @A) ¦ basename(@S) ¦ dirname(@S) ¦ md5(@S) ¦ base64encode(@S) ¦ urlencode(@S)
        indent(@N, @S) ¦ regex("[a-z]+$", @S) ¦ cidrsubnet("10.1.2.0/16", @N, @N) ¦ cidrhost("10.0.0.0/30", @N)
        element(@L, @N) ¦ lookup(@M, @S, @A) ¦ (@B ? @S : @A) ¦ try(@M.a, @S) ¦ one(@L)
        yamlencode(@A) ¦ yamlencode({ (@S) = [@A, @M], b = join(@S, range(40)) }) ¦ urldecode(@S) ¦ base64decode(@S)
        format("%e|%g|%#v|%.2s|%+08.1f", @N, @N, @A, @S, @N) ¦ textencodebase64(@S, "UTF-16LE")
        formatdate("EEE D MMM YY H:mm aa ZZZ${@S}", timeadd("2026-02-28T22:30:00+02:00", "${@N}h"))''',
    "N": '''(@N + @N * @N) ¦ (@N - @N) ¦ (@N / @N) ¦ (@N % @N) ¦ -(@N) ¦ length(@L) ¦ length(@L) ¦ length(@M) ¦ length(@S)
        max(@N, @N) ¦ min(@L...) ¦ abs(@N) ¦ ceil(@N) ¦ floor(@N) ¦ signum(@N) ¦ pow(@N, @N) ¦ sum(@L) ¦ tonumber(@S)
        ceil(log(@N, 2)) ¦ parseint(@S, 16) ¦ index(@L, @S) ¦ (@B ? @N : @N) ¦ (@B ? @N : @S)''',
    "B": '''(@A == @A) ¦ (@L == @L) ¦ (@M != @M) ¦ (@S != "") ¦ (@A == null) ¦ (@N < @N) ¦ (@N >= @N) ¦ (length(@L) > 0)
        (@B && @B) ¦ (@B || @B && @B) ¦ !@B ¦ can(@A) ¦ contains(@L, @A) ¦ alltrue([@B, @B]) ¦ anytrue([@B, @B])
        startswith(@S, @S) ¦ endswith(@S, @S) ¦ strcontains(@S, @S) ¦ tobool(@S)
        (var.none == null || contains(@L, var.none)) ¦ (var.none != null && startswith(var.none, @S))
        (length(var.empty) == 0 || var.empty[0] == @S) ¦ (contains([@S], var.none) || @B)''',
    "L": '''[@A, @A] ¦ [@S, @S] ¦ [for x in @L : x if @B] ¦ [for k, v in @M : k] ¦ [for k, v in @L : "${k}${v}"] ¦ tolist(@L)
        toset(@L) ¦ toset(@L) ¦ concat(@L, @L) ¦ flatten([@L, @A]) ¦ distinct(@L) ¦ compact(@L) ¦ sort(@L) ¦ reverse(@L)
        slice(@L, @N, @N) ¦ split(@S, @S) ¦ keys(@M) ¦ values(@M) ¦ range(@N) ¦ range(@N, @N, @N) ¦ chunklist(@L, @N)
        setunion(@L, @L) ¦ setsubtract(@L, @L) ¦ setintersection(@L, @L) ¦ setproduct(@L, @L) ¦ coalescelist(@L, @L)
        formatlist("%s:%v", @L, @A) ¦ regexall("[a-z]*", @S) ¦ matchkeys(@L, @L, @L) ¦ (@A)[*] ¦ [@M, @M][*].a
        [@M].*.b ¦ (@B ? @L : @L) ¦ (@B ? @L : []) ¦ cidrsubnets("10.0.0.0/8", @N, @N, 4)''',
    "M": '''{ a = @A, (@S) = @A } ¦ { for x in @L : x => @A } ¦ { for k, v in @M : k => v if @B } ¦ { for x in @L : x => 1... }
        merge(@M, @M) ¦ merge([@M, null]...) ¦ tomap(@M) ¦ zipmap(@L, @L) ¦ transpose({ a = @L }) ¦ (@B ? @M : @M)
        (@B ? @M : {}) ¦ jsondecode(jsonencode(@M))''',
    "A": '@S ¦ @N ¦ @B ¦ @L ¦ @M ¦ (@L)[@N] ¦ (@M)[@S] ¦ try(@A, @A) ¦ uuidv5("url", @S) ¦ pathexpand(@S)'
         ' ¦ cidrcontains("10.0.0.0/15", "10.${@N}.0.1") ¦ [for x in setproduct(toset(@L), @L) : x]'
         ' ¦ yamldecode("k: ${@S}\\nl:\\n- [${@A}]")'}


FORMS["S"] += """ ¦ replace(@T, "/@P/", "<$1|$0|$${n}>") ¦ replace(@T, "/@P/", "") ¦ try(tostring(regex("@P", @T)), "none")"""
FORMS["B"] += """ ¦ can(regex("@P", @T)) ¦ can(regex("^@P$", @T)) ¦ (length("a-${@S}") > @N) ¦ (length(jsonencode(@A)) == @N)"""
FORMS["L"] += """ ¦ regexall("@P", @T) ¦ regexall("@P", @T)"""
LEAVES["T"] = (r'"" ¦ "a" ¦ "aab" ¦ "Ab-1 b" ¦ "a.b@k_S" ¦ "a\nb\n" ¦ "ab{,2}]" ¦ "\u000b\t a" ¦ "Éé\u212aß\u017f" ¦ "αΣς٣€"')
# Go's syntax, construct by construct, with some that it refuses. In a group, # stands for another pattern.
ATOMS = r"""a a a b b k s é σ . . ^ $ - ] { \A \z \Z \b \B \d \D \s \S \w \W \. \- \_ \n \t \v \e \1 \0 \141 \x61 \x6 \x{e9} \C
    \Qa.\E \Q( \pL \PL \p{Lu} \p{^Ll} \pN \p{Sc} \p{Any} \p{Greek} [ab] [^a] [a-k] [k-a] [\w-\.] [a-\d] []a] [^]] [+--] [a [\b]
    [[:alpha:]] [[:^space:]] [^[:upper:]\d] [[:punct:]] [[:nope:]] [:alpha:] [\PL\n] [^\W_] [a&&b] [a-] (?i) (?-i) (?m) (?s) (?U)
    (#) (#) (#) (#|#) (|#) (?:#) (?:#|#) (?i:#) (?is-m:#) (?P<n>#) (?<m>#) (?=#) (?x:#) (# ) #|#""".split()
REPEATS = [""] * 14 + "* * + + ? ? *? +? ?? {2} {0} {1,} {0,2} {1,2}? {2,} {,2} {2,1} {01} {40} {1001} ** ++".split()


def pattern(chance: random.Random, depth: int = 2) -> str:
    """Return a regular expression."""
    atoms = [each for each in ATOMS if depth or "#" not in each]
    text = "".join(chance.choice(atoms) + chance.choice(REPEATS) for _ in range(chance.choice([1, 1, 2, 3])))
    return re.sub("#", lambda _: pattern(chance, depth - 1), text)


def expression(chance: random.Random, kind: str = "", depth: int = 3, with_null: bool = False) -> str:
    """Return an expression of a kind, such as "S" for a string. ``with_null`` makes one of its arguments a null."""
    if kind == "P":
        return pattern(chance).replace("\\", "\\\\").replace("${", "$${")
    if kind in ("T", "Z"):
        return chance.choice(LEAVES[kind].split(" ¦ "))
    if not kind or chance.random() < 0.02:
        kind = chance.choice("SNBLM")
    if depth == 3 and chance.random() < 0.15:
        return chance.choice(['try({}, "failed")', "can({})"]).format(expression(chance, kind, 1, with_null=True))
    is_leaf = not with_null and (depth <= 0 or depth < 3 and chance.random() < 0.4)
    form = chance.choice(re.split(r" ¦ |\n +", (LEAVES if is_leaf else FORMS)[kind]))
    holes = [*re.finditer("@[SNBLMAT]", form)]
    if with_null and holes:
        start, end = chance.choice(holes).span()
        form = f"{form[:start]}@Z{form[end:]}"
    text = re.sub(r"@([A-Z])", lambda hole: expression(chance, hole[1], depth - 1), form)
    return f"({text})" if kind == "N" else text


# Each of these variables has no value. With it stand the values that are drawn for it.
DRAWN = {"s": ['"a"', '"b"', '"c"'], "n": ["0", "1", "2"], "b": ["true", "false"],
         "l": ["[]", '["a"]', '["b", "a"]', '["c", "c", "a"]'],
         "m": ["{}", "{ a = { a = 1 } }", '{ a = { a = "a", b = "b" }, b = { a = "c", b = ["c"] } }']}
# Forms in which only a part of a value counts: a (K)ey, a (R)ow, a (T)able, a list of rows (Q), or a (V)alue.
PARTS = {
    "K": '"a" ¦ "b" ¦ "c" ¦ var.s ¦ var.s',
    "C": 'var.b ¦ var.s == @K ¦ length(@T) > 1 ¦ @R == null ¦ can(@V) ¦ contains(keys(@T), @K)',
    "R": """{ a = @K, b = @K } ¦ { a = @V, b = @V } ¦ { a = @K } ¦ (@T)[@K] ¦ lookup(@T, @K, @R) ¦ (@Q)[var.n] ¦ (@Q)[0]
        element(@Q, var.n) ¦ one(@Q) ¦ (@C ? @R : @R) ¦ try(@R, @R) ¦ merge(@R, @R) ¦ coalesce(@R, @R) ¦ { (@K) = @K, b = @K }""",
    "T": """{ a = @R, b = @R } ¦ var.m ¦ { for x in distinct(var.l) : x => @R } ¦ { for k, v in @T : k => merge(v, @R) if @C }
        merge(@T, @T) ¦ (@C ? @T : @T) ¦ zipmap([@K, @K], [@R, @R]) ¦ { (@K) = @R } ¦ try(@T, @T) ¦ tomap(@T)
        { for v in @Q : v.a => v } ¦ { for k, v in @T : "${k}${@K}" => { a = v.b, b = k } }""",
    "Q": """[@R, @R] ¦ [@R] ¦ values(@T) ¦ concat(@Q, @Q) ¦ flatten([@Q, @R]) ¦ [for x in var.l : { a = x, b = @K }] ¦ (@R)[*]
        [for v in @Q : v if v.a != @K] ¦ (@C ? @Q : @Q) ¦ coalescelist(@Q, @Q) ¦ tolist(toset(@Q)) ¦ distinct(@Q)""",
    "V": """@K ¦ (@R).a ¦ (@R).b ¦ (@R).a ¦ (@Q)[*].a ¦ keys(@T) ¦ keys(@R) ¦ length(@Q) ¦ try((@R).b, @K) ¦ lookup(@R, "b", @K)
        [for v in @T : v.a] ¦ [for k, v in @T : k] ¦ (@C ? @V : @V) ¦ (@T)[@K].a"""}


def partly_used(chance: random.Random, kind: str = "V", depth: int = 4) -> str:
    """Return an expression that uses only parts of collections, some of which are not known."""
    forms = re.split(r" ¦ |\n +", PARTS[kind])
    form = chance.choice(forms if depth > 0 or kind == "K" else forms[:1])
    return re.sub(r"@(\w)", lambda hole: partly_used(chance, hole[1], depth - 1), form)


def edited_pair(chance: random.Random) -> tuple[str, str]:
    """Return an expression over the DRAWN variables, and the same with another literal in one place."""
    text = partly_used(chance) if chance.random() < 0.7 else (
        expression(chance).replace("local.u", "var.s").replace("terraform_data.n[*].id", "var.l"))
    literals = list(re.finditer(r'"[abc]"|(?<=[ (\[])[0-3](?=[ ,)\]])', text))
    if not literals:
        return edited_pair(chance)
    spot = chance.choice(literals)
    other = chance.choice([each for each in DRAWN["s" if '"' in spot[0] else "n"] if each != spot[0]])
    return text, text[:spot.start()] + other + text[spot.end():]
