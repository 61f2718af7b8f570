"""Seeded random expressions. Most are well typed; some are wrong on purpose, and some hold an unknown value."""
from __future__ import annotations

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
LEAVES = {
    "S": r'"a" ¦ "b" ¦ "" ¦ "a,b" ¦ " Web-01 x" ¦ "2" ¦ "true" ¦ "é<" ¦ "a/b.c/" ¦ "x\ny\n" ¦ local.u ¦ var.none',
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
        element(@L, @N) ¦ lookup(@M, @S, @A) ¦ (@B ? @S : @A) ¦ try(@M.a, @S) ¦ one(@L)''',
    "N": '''(@N + @N * @N) ¦ (@N - @N) ¦ (@N / @N) ¦ (@N % @N) ¦ -(@N) ¦ length(@L) ¦ length(@L) ¦ length(@M) ¦ length(@S)
        max(@N, @N) ¦ min(@L...) ¦ abs(@N) ¦ ceil(@N) ¦ floor(@N) ¦ signum(@N) ¦ pow(@N, @N) ¦ sum(@L) ¦ tonumber(@S)
        parseint(@S, 16) ¦ index(@L, @S) ¦ (@B ? @N : @N) ¦ (@B ? @N : @S)''',
    "B": '''(@A == @A) ¦ (@L == @L) ¦ (@M != @M) ¦ (@S != "") ¦ (@A == null) ¦ (@N < @N) ¦ (@N >= @N) ¦ (length(@L) > 0)
        (@B && @B) ¦ (@B || @B && @B) ¦ !@B ¦ can(@A) ¦ contains(@L, @A) ¦ alltrue([@B, @B]) ¦ anytrue([@B, @B])
        startswith(@S, @S) ¦ endswith(@S, @S) ¦ strcontains(@S, @S) ¦ tobool(@S)''',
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


def expression(chance: random.Random, kind: str = "", depth: int = 3) -> str:
    """Return an expression of a kind, such as "S" for a string."""
    if not kind or chance.random() < 0.02:
        kind = chance.choice("SNBLM")
    is_leaf = depth <= 0 or depth < 3 and chance.random() < 0.4
    form = chance.choice(re.split(r" ¦ |\n +", (LEAVES if is_leaf else FORMS)[kind]))
    text = re.sub(r"@(\w)", lambda hole: expression(chance, hole[1], depth - 1), form)
    return f"({text})" if kind == "N" else text
