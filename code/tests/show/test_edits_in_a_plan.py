"""A plan shows the edit, hides no more than the secret, and its JSON is that of OpenTofu."""
import json
import textwrap

from engine import Engine, call, output, thing
from native import block
from support import unwrapped


class AnEditHasALineOfItsOwn(Engine):

    def edit(self, old, new):
        """Return the lines of the input in the plan that changes it."""
        self.applied(thing("a", f"input = {old}"))
        self.root(thing("a", f"input = {new}"))
        self.plan_text = self.done("plan")
        return textwrap.dedent(self.plan_text[self.plan_text.index("      ~ input"):self.plan_text.index("      ~ output")])

    def check(self, old, new, lines):
        self.assertEqual(self.edit(old, new), textwrap.dedent(lines).lstrip("\n").rstrip(" "))

    def test_deep_in_a_map(self):
        self.check('{ a = { port = 1, host = "x", gone = true }, b = 2 }',
                   '{ a = { port = 2, host = "x", "n e w" = null }, b = 2 }', """
            ~ input  = {
                ~ a = {
                    - gone    = true -> null
                    + "n e w" = null
                    ~ port    = 1 -> 2
                      # (1 unchanged attribute hidden)
                  }
                  # (1 unchanged attribute hidden)
              }
            """)

    def test_in_a_json_text(self):
        self.check('jsonencode({ zones = ["a", "b", { n = 1 }] })', 'jsonencode({ zones = ["b", { n = 2 }] })', """
            ~ input  = jsonencode(
                ~ {
                    ~ zones = [
                        - "a",
                          # (1 unchanged element hidden)
                        ~ {
                            ~ n = 1 -> 2
                          },
                      ]
                  }
              )
            """)

    def test_also_where_an_element_comes_beside_it(self):
        self.check('[{ n = "a", v = 1 }, 5]', '[{ n = "a", v = 2 }, "new", 5]', """
            ~ input  = [
                ~ {
                    ~ v = 1 -> 2
                      # (1 unchanged attribute hidden)
                  },
                + "new",
                  # (1 unchanged element hidden)
              ]
            """)

    def test_texts_that_only_spell_the_same_json_are_shown_as_texts(self):
        self.check('"[1]"', '"[ 1 ]"', '~ input  = "[1]" -> "[ 1 ]"\n')

    def test_a_sensitive_key_hides_only_itself(self):
        self.check('{ user = "ida", word = sensitive("walnut") }', '{ user = "max", word = sensitive("hazel") }', """
            ~ input  = {
                ~ user = "ida" -> "max"
                ~ word = (sensitive value)
              }
            """)
        shown = self.plan_text + self.done("show")
        self.assertEqual([word for word in ("walnut", "hazel") if word in shown], [])
        change = self.shown()["resource_changes"][0]["change"]
        self.assertEqual(change["after_sensitive"], {"input": {"word": True}})
        self.assertEqual(change["before_sensitive"], {"input": {"word": True}, "output": {"word": True}})

    def test_a_secret_stays_hidden_when_it_moves_or_loses_its_mark(self):
        for old, new in (('["a", sensitive("walnut")]', '[sensitive("walnut")]'), ('{ k = "walnut" }', '{ k = sensitive("x") }'),
                         ('{ k = sensitive("walnut") }', "[1]"), ('sensitive({ k = "walnut" })', "{ k = 1 }")):
            self.edit(old, new)
            self.assertNotIn("walnut", self.plan_text, old)


class TheJsonOfAPlan(Engine):

    def module(self, text, **modules):
        self.root(text, **modules)
        return self.shown()["configuration"]["root_module"]

    def test_an_expression_has_a_constant_value_or_references(self):
        around = thing("b", "count = 1", "input = { k = 1 }") + call("m", "count = 1") + block('variable "v"', "default = [1]")

        def form(code):
            found = self.module(thing("a", f"input = {code}") + around, m=output("o", "1"))["resources"][0]
            return json.dumps(found["expressions"]["input"]).replace("terraform_data", "T")
        self.agree(r"""
            "a$${b}"  ->  {"constant_value": "a${b}"}
            { k = [1 + 1, null] }  ->  {"constant_value": {"k": [2, null]}}
            upper("a")  ->  {}
            "x${var.v[0]}"  ->  {"references": ["var.v[0]", "var.v"]}
            terraform_data.b[0].input["k"]
                ->  {"references": ["T.b[0].input[\"k\"]", "T.b[0].input", "T.b[0]", "T.b"]}
            terraform_data.b[*].id  ->  {"references": ["T.b"]}
            module.m[0].o  ->  {"references": ["module.m[0].o", "module.m[0]"]}
            [for x in var.v : "${x}${path.module}"]  ->  {"references": ["var.v", "path.module"]}""", form)

    def test_a_variable_has_its_type_and_its_default(self):
        self.files({"terraform.tfvars": "b = 1"})
        found = self.module(block('variable "a"', "type = object({ n = string, m = optional(set(number), [1]) })",
                                  "default = { n = 5 }")
                            + block('variable "b"', 'description = "Any."'))
        self.assertEqual(found["variables"], {
            "a": {"type": ["object", {"m": ["set", "number"], "n": "string"}, ["m"]], "default": {"m": [1], "n": "5"}},
            "b": {"description": "Any.", "required": True}})

    def test_an_output_has_what_it_waits_for(self):
        found = self.module(thing("a", "count = 1")
                            + output("o", "1", 'deprecated = "Use p."', "depends_on = [terraform_data.a[0]]"))
        self.assertEqual(found["outputs"]["o"], {"expression": {"constant_value": 1}, "deprecated": "Use p.",
                                                 "depends_on": ["terraform_data.a[0]"]})

    def test_a_set_lists_its_known_elements_before_the_others(self):
        self.root(thing("a") + output("o", 'setunion(toset([terraform_data.a.id, "z"]), ["b", "z"])'))
        change = self.shown()["output_changes"]["o"]
        self.assertEqual((change["after"], change["after_unknown"]), (["b", "z", None], [False, False, True]))


class AnErrorInAFunctionNamesTheArgument(Engine):

    def test_and_says_why_it_is_wrong(self):
        def error(code):
            self.root(output("o", code))
            return unwrapped(self.refused("plan")).partition(f"In {code}: ")[2]
        self.agree("""
            upper([1])  ->  argument 1 is a list, but a string is required.
            join(",", "a")  ->  argument 2, "a", is a string, but a list is required.
            substr("a", 0)  ->  it takes at least 3 arguments, and has got 2.
            format("%s %d", "a", "b")  ->  argument 3, "b", is wrong: a number is required.
            lookup({ a = 1 }, "b")  ->  argument 2, "b", is wrong: a key of the map, or a default, is required.
            slice([1], 0, 5)  ->  argument 3, 5, is wrong: an index inside the list is required.
            merge({}, [1])  ->  argument 2, [1], is wrong: a map is required.
            index(["a"], "b")  ->  argument 2, "b", is wrong: an element of the list is required.
            cidrsubnet("10.0.0.0/24", 2, 4)  ->  argument 3, 4, is wrong: a number that fits into 2 bits is required.
            timecmp("2026-01-31T12:00:00Z", "noon")
                ->  argument 2, "noon", is wrong: a time such as "2026-01-31T12:00:00Z" is required.""", error)


class TheStateIsOneThatTofuCanShow(Engine):

    def test_it_names_the_registry_of_the_lock_file_also_for_older_objects(self):
        self.applied(block("random_pet.a"))
        self.files({".terraform.lock.hcl": block('provider "registry.opentofu.org/hashicorp/random"', 'version = "3.9.0"')})
        self.applied(block("random_pet.a") + block("random_pet.b"))
        self.assertEqual({entry["provider"] for entry in self.state()["resources"]},
                         {'provider["registry.opentofu.org/hashicorp/random"]'})

    def test_it_follows_what_an_output_says_about_being_deprecated(self):
        self.applied(output("o", "1", 'deprecated = "Use p."'))
        self.root(output("o", "1"))
        self.assertEqual(self.run_main("plan", "-detailed-exitcode").status, 2)
        self.done("apply")
        self.assertEqual(self.state()["outputs"]["o"], {"value": 1, "type": "number"})
