"""Every usual layout gets a useful answer at its top, and the words of other tools lead somewhere."""
import json

from native import Committed, block
from support import unwrapped

NETWORK = block("aws_vpc.a") + block("aws_subnet.b", "vpc_id = aws_vpc.a.id")
CYCLE = block("aws_vpc.a", "a = aws_vpc.b.id") + block("aws_vpc.b", "a = aws_vpc.a.id")


class OneRootModuleInAFolder(Committed):

    def test_people_get_its_resources_and_scripts_get_the_stack(self):
        self.files({"terraform/main.tf": NETWORK})
        self.assertRegex(self.done("order"), r"(?s)\Awave 1: terraform\n.*\n  wave 2: aws_subnet.b\n")
        for words in ("graph -format=html", "graph -format=svg", "graph -format=mermaid", "order aws_vpc.a"):
            self.assertIn("subnet", self.done(*words.split()), words)
        for words in ("order -json", "graph", "graph -json"):
            self.assertNotIn("subnet", self.done(*words.split()), words)

    def test_its_cycle_is_shown_and_leaves_the_exit_code_alone(self):
        self.files({"terraform/main.tf": CYCLE})
        ran = self.run_main("order")
        self.assertEqual((0, True), (ran.status, "Cycle" in ran.err))

    def test_a_picture_says_which_module_is_not_downloaded(self):
        self.root(block('module "m"', 'source = "acme/m/aws"'))
        for form in ("html", "svg", "mermaid"):
            self.assertIn("not downloaded: run terraform get", self.done("graph", f"-format={form}"))


class ARepositoryOfModules(Committed):

    def test_each_module_is_listed_validated_and_reviewed(self):
        self.files({"modules/net/main.tf": NETWORK, "modules/bad/main.tf": CYCLE})
        self.assertIn("wave 1: modules/bad, modules/net", self.done("order"))
        self.assertIn("Cycle: aws_vpc.a", self.refused("validate"))
        self.assertEqual(2, self.run_main("review").status)


class ARuleBlock(Committed):

    def test_a_plain_review_says_what_it_has_suppressed(self):
        self.files({"main.tf": CYCLE, ".minigraph.hcl": 'rule "loop" { enabled = false }'})
        self.assertEqual([{"rule": "loop", "address": "aws_vpc.a"}], json.loads(self.done("review", "-json"))["suppressed"])
        for words in ((), ("-format=markdown",)):
            self.assertIn("Suppressed by", self.done("review", *words))

    def test_a_mistake_in_it_is_an_error(self):
        for text, told in (('rule "late-raed" { enabled = false }', 'Did you mean "late-read"?'),
                           ('rule "data-loss" { enabled = false }', "cannot be disabled"),
                           ('rule "possible-loss" { enabled = false }', "cannot be disabled"),
                           ('rule "loop" { enabled = true }\n' * 2, "two rule blocks"),
                           ('rule "loop" {}', "Invalid rule block"), ("rule { enabled = false }", "Invalid rule block")):
            self.files({"main.tf": NETWORK, ".minigraph.hcl": text})
            self.assertIn(told, self.refused("review"))


class Habits(Committed):

    def test_each_gets_our_word_for_it(self):
        for words, hint in {"graph -target=a.b": "-focus", "order -target=a.b": "order ADDRESS", "lint": "minigraph review",
                            "graph -o g.svg": "> FILE", "graph -Tsvg": "-format=svg", "order -module-depth=1": "minigraph graph",
                            "graph -destroy": "-type=plan-destroy", "order -workspace=a": "TF_WORKSPACE",
                            "review -env=a": "-environment", "--recursive": "all stacks",
                            "review --disable-rule=a": "{ enabled = false }"}.items():
            told = unwrapped(self.refused(*words.split()))
            self.assertEqual((True, False), (hint in told, "Did you mean" in told), words)

    def test_depth_without_focus_gets_a_warning(self):
        self.root(NETWORK)
        self.assertIn("-depth has no effect", self.run_main("graph", "-depth=1").err)


class TheReportCanBeActedOn(Committed):

    def test_no_command_has_a_hidden_key(self):
        text = block("aws_s3_bucket.a", 'for_each = toset(split(",", var.v))', "bucket = each.key") + 'variable "v" {}\n'
        self.commit({"main.tf": text})
        self.root(text.replace('split(",", var.v)', '[split(",", var.v)[0]]'))
        told = unwrapped(self.run_main("review", "-since=HEAD", "-var=v=a,b").out)
        self.assertEqual((True, False), ("terraform state list" in told, "state rm '" in told))

    def test_an_encrypted_tfvars_file_blocks_only_if_it_changes(self):
        text = 'variable "v" {}\n' + block("aws_s3_bucket.a", "bucket = var.v")
        for name in ("terraform.tfvars", "prod.tfvars"):
            self.commit({"main.tf": text, name: b"\0GITCRYPT\0a"})
            self.assertEqual("pass", self.reviewed({"main.tf": text + NETWORK})[1]["verdict"])
            self.assertEqual("risk", self.reviewed({name: b"\0GITCRYPT\0b"})[1]["verdict"])
