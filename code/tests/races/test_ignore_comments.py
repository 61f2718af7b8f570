"""Code is invalid only if the language makes it so, and a comment accepts an error that we get wrong."""
from native import Committed, Edited, block
from support import sampled

BACKEND = block("terraform", block('backend "s3"', 'key = "k"'))
SERVICE = block("acme_service.a", 'search = { size = 1, hot = { zones = 2 } }', 'tags = { team = "a" }',
                "nodes = [{ size = 1 }, { size = 2 }]", block("auth", 'user = "u"', block("token", "days = 1")))


def output(value):
    return block('output "o"', f"value = {value}")


def bucket(name, *lines):
    return block("aws_s3_bucket.b", f"bucket = {name}", *lines)


class OnlyTheSchemaKnowsTheShape(Edited):

    def test_no_member_and_no_shape_of_a_nested_value_is_an_error(self):
        for value in ("A.auth.user", "A.auth[0].user", "A.auth.token.id", "A.auth[0].token[0].id", "A.auth[*].id",
                      "A.search.url", "A.search.hot.id", "A.nodes[1].id", 'lookup(A.auth, "id")', "one(A.auth).id",
                      "merge(A.search, {}).url", "[for each in A.nodes : each.id]", "sensitive(A.search).url"):
            found = self.answer(BACKEND + SERVICE + f"«¦{output(value.replace('A.', 'acme_service.a.'))}»")
            self.assertEqual("pass", found["verdict"], value)

    def test_try_does_not_fall_back_for_an_unwritten_member(self):
        self.assertEqual("replace? b", self.forecast(SERVICE + bucket('«"x"¦try(acme_service.a.search.url, "x")»')))
        self.root(SERVICE + bucket(1, "count = can(acme_service.a.search.url) ? 1 : 0"))
        self.assertIn("aws_s3_bucket.b", self.done("order").partition("critical")[0])

    def test_what_is_gone_through_is_a_collection(self):
        source = block("x_y.c", 'data = { a = "1"«, b = "2"¦» }', block("metadata", 'name = "n"', "size = «1¦2»"))
        self.assertEqual('delete b["b"], update? c', self.forecast(
            source + bucket("one(x_y.c.metadata).name", "for_each = x_y.c.data")))

    def test_an_action_after_its_resource_closes_no_cycle(self):
        text = (block("aws_vpc.a", block("lifecycle", block("action_trigger", "events = [after_create]",
                                                            'condition = self.id != ""', "actions = [action.x_y.z]")))
                + block("aws_subnet.b", "vpc_id = aws_vpc.a.id")
                + block('action "x_y" "z"', block("config", "id = aws_subnet.b.id")))
        self.root(text)
        self.done("review")
        self.root(text.replace("after_", "before_"))
        self.assertIn("Cycle", self.refused("validate"))


class ACommentAcceptsAnError(Committed):

    WRONG = {"invalid": [output('{ a = 1 }["b"]'), output("aws_vpc.none.id"),
                         block("aws_vpc.v", 'cidr_block = cidrhost("x", 1)')],
             "loop": [block("aws_vpc.v", "a = aws_vpc.w.id") + block("aws_vpc.w", "a = aws_vpc.v.id")]}

    def setUp(self):
        super().setUp()
        self.commit({"main.tf": BACKEND + bucket('"a"')})

    def verdict(self, text, name='"a"'):
        return self.reviewed({"main.tf": BACKEND + bucket(name) + text})[1]["verdict"]

    def test_it_needs_the_rule_and_a_reason_and_hides_no_loss(self):
        for rule, texts in sampled(self.WRONG.items(), 2):
            for text in texts:
                for words in ("It plans.", f"rule={rule}", f"rule={rule} REASON"):
                    self.assertEqual("fail", self.verdict(f"# minigraph:ignore {words}\n{text}"), words)
                accepted = f"# minigraph:ignore rule={rule} It plans.\n{text}"
                self.assertEqual(("fail", "pass"), (self.verdict(accepted, '"b"'), self.verdict(accepted)), text)
                self.done("validate")
                self.done("review")

    def test_the_printed_comment_works_before_and_after_its_merge(self):
        for text in sum(self.WRONG.values(), []):
            _, answer = self.reviewed({"more.tf": text})
            paste = answer["findings"][0]["paste"][0]
            lines = text.split("\n")
            lines.insert(paste["line"] - 1, paste["text"].replace("REASON", "It plans."))
            self.assertEqual("pass", self.reviewed({"more.tf": "\n".join(lines)})[1]["verdict"])
            self.done("review")

    def test_what_the_value_decides_is_a_risk(self):
        text = block("locals", "# minigraph:ignore rule=invalid It plans.", 'name = { a = "a" }["b"]')
        self.assertEqual("risk", self.verdict(text, "local.name"))

    def test_also_in_a_later_change(self):
        text = block("locals", 'rows = [{ name = "a" }]', "# minigraph:ignore rule=invalid It plans.", "name = local.rows.name")
        self.commit({"main.tf": BACKEND + bucket("local.name") + text})
        self.assertEqual("risk", self.verdict(text.replace('"a"', '"b"'), "local.name"))

    def test_a_syntax_error_stays_an_error(self):
        self.assertEqual("fail", self.verdict("# minigraph:ignore rule=invalid It plans.\n" + output("1 +* 2")))

    def test_a_comment_that_is_no_longer_needed_fails_no_change(self):
        for words in ("It was in doubt.", "stakes=1:abcdef It was in doubt."):
            self.assertEqual("pass", self.verdict(f"# minigraph:ignore {words}\n" + output(1)))


class TheCommandsAgree(Committed):

    def statuses(self, text):
        self.files({"more.tf": text})
        return [self.run_main(*words.split()).status for words in ("validate", "review", "review -since=HEAD")]

    def test_on_a_wrong_default_in_any_stack(self):
        for kind in ("terraform_data", "aws_vpc"):
            self.commit({"main.tf": block(f"{kind}.a"), "more.tf": ""})
            for lines in ([f"default = {kind}.a.id"], ["type = number", 'default = "x"']):
                self.assertEqual([1, 2, 1], self.statuses(block('variable "v"', *lines) + output("var.v")))

    def test_on_what_current_versions_take(self):
        self.commit({"main.tf": block("terraform_data.a") + block('variable "p"', "default = true")})
        declined = [block("random_pet.p", block("lifecycle", "prevent_destroy = var.p")), output("terraform_data.a.store"),
                    block("terraform_data.s", block("store", "input = 1")) + output("terraform_data.s.store.output"),
                    block("terraform_data.d", block('dynamic "store"', "for_each = [1]", block("content", "input = 1"))),
                    block('provider "aws"', block("default_tags", "tags = {}"))]
        for text in (*declined, output('contains(["a", null], null)'), output('cidrsubnets("fd00::/16", 48)')):
            self.assertEqual([0, 0, 0], self.statuses(text), text)
            if text in declined:
                self.assertIn("Not supported", self.refused("plan"))

    def test_on_errors_that_may_not_stop_a_plan(self):
        self.commit({"main.tf": block("aws_vpc.a")})
        unused = block('provider "aws"', 'alias = "b"', "region = var.none")
        quoted = block('variable "v"', 'type = "list"')
        for text in (unused, quoted + block("terraform", 'required_version = "~> 0.11.6"')):
            self.assertEqual([0, 0, 0], self.statuses(text), text)
        for text in (unused + block("aws_vpc.b", "provider = aws.b"), quoted, output("local.made")):
            self.assertEqual([1, 2, 1], self.statuses(text), text)
        self.commit({"more.tf": "", "Makefile": "all:\n\t./write-locals > made.tf\n"})
        self.assertEqual([0, 0, 0], self.statuses(output("local.made")))


class WhatOnlyLooksInvalid(Committed):

    def test_a_depends_on_that_names_no_output_waits_for_the_module_with_a_warning(self):
        call = block('module "m"', 'source = "./m"')
        self.root(call + block("terraform_data.b", "depends_on = [module.m.a]"), m=block("terraform_data.a"))
        ran = self.run_main("why", "terraform_data.b", "module.m.terraform_data.a")
        self.assertEqual((0, 0), (ran.status, self.run_main("validate").status))
        self.assertIn("depends_on names no output", ran.err)
        self.root(call + block("terraform_data.b", "input = module.m.a"))
        self.assertEqual(1, self.run_main("validate").status)

    def test_a_module_may_output_a_secret_once_something_calls_it(self):
        self.commit({"m/main.tf": block("aws_iam_access_key.k") + block('output "o"', "value = aws_iam_access_key.k.secret")})
        self.assertEqual(2, self.run_main("review", "m").status)
        self.commit({"live/main.tf": block('module "m"', 'source = "../m"')})
        self.assertEqual(0, self.run_main("review", "m").status)


class ASlipThatOnlyValidateRefuses(Committed):
    SLIPS = '{"resource": {"time_slep": {"a": {}}}}', '{"variable": {"v": {"type": "${string}", "default": ""}}}'

    def test_is_no_new_error_when_the_last_cloud_resource_goes_and_hides_no_loss(self):
        for slip in self.SLIPS:
            self.setUp()
            self.commit({"main.tf": BACKEND + bucket('"a"'), "more.tf.json": slip})
            self.assertEqual(["data-loss"], [rule for rule, _ in self.found({"main.tf": BACKEND})])
            self.refused("validate")
