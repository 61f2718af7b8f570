"""Where an order block no longer fits the repository, the output says so."""
import json
import re

from native import block
from stacks.repositories import ASKS, MAKES, USUAL, Declaring, order, reads, repository, stack
from support import unwrapped


class Changing(Declaring):

    def told(self, *words):
        ran = self.run_main(*words)
        return ran.status, unwrapped(ran.out + ran.err).replace(f"{self.directory}/", "")

    def comment(self):
        return self.told("review", "-since=HEAD", "-format=markdown")


class AStackInNoStepIsNamed(Changing):

    def test_by_order_which_counts_many(self):
        self.files(repository(USUAL, "net dns apps/blog billing"))
        self.assertRegex(self.told("order")[1], "in no step of an order block.*: billing")
        self.files({f"more/s{number:02}/main.tf": stack(f"s{number}") for number in range(40)})
        notes = [self.run_main("order", *words).err for words in ([], ["-all"])]
        self.assertEqual([False, True], ["more/s39" in each for each in notes])
        self.assertIn("41 stacks are in no step", notes[0])

    def test_by_the_check_of_the_change_that_adds_it_and_by_no_later_one(self):
        self.commit(repository(USUAL))
        self.files({"billing/main.tf": stack("billing"), "apps/wiki/main.tf": stack("wiki")})
        status, told = self.comment()
        self.assertEqual((0, ["billing"]), (status, re.findall("names (.*?), which this change adds", told)))
        self.commit({})
        self.files({"billing/more.tf": block("terraform_data.b")})
        self.assertNotIn("order block", self.comment()[1])

    def test_also_in_one_directory_of_a_block(self):
        self.commit(repository(order("net", "app", within="envs/*"), "envs/a/net envs/a/app envs/b/net envs/b/app"))
        self.git("mv envs/b/app envs/b/shop")
        self.assertIn("names `envs/b/shop`, which", self.comment()[1])

    def test_but_not_without_a_block(self):
        self.files(repository(""))
        self.assertNotIn("no step", self.told("order")[1])


class ThePrintedBlockListsWhatItLeavesOut(Changing):

    def test_in_a_comment_that_can_be_pasted(self):
        self.files(repository("", "01-net 02-app billing tools/ci"))
        printed = self.done("order").partition(".minigraph.hcl:\n")[2]
        self.assertTrue(printed.endswith("}\n# Add these stacks to a step too:\n#   billing\n#   tools/ci\n"), printed)
        self.files({".minigraph.hcl": printed})
        self.assertEqual("01-net billing tools/ci | 02-app", self.waves())


class AnEntryThatAnEarlierOneTakesIsNamed(Changing):

    def test_with_its_line_and_the_first_step_still_wins(self):
        for entry in ("apps/shop", "apps/s*"):
            self.files(repository(f'order {{\n  stacks = [\n    "net", "dns",\n    "apps/*",\n    "{entry}",\n  ]\n}}\n'))
            self.assertIn(f'"{entry}" at .minigraph.hcl:5 has no effect, because "apps/*"', self.told("order")[1])
            self.assertEqual("net | dns | apps/blog apps/shop", self.waves())

    def test_by_the_check_only_in_the_change_that_brings_it(self):
        self.commit(repository(USUAL))
        self.files({".minigraph.hcl": order("net", "dns", "apps/*", "apps/shop")})
        self.assertIn("has no effect", self.comment()[1])
        self.commit({})
        self.assertNotIn("has no effect", self.comment()[1])

    def test_but_not_a_wildcard_for_all_the_rest(self):
        for settings in (order("net", "dns", "apps/*", "**"), order("net", "dns", "apps/shop", "apps/*")):
            self.files(repository(settings))
            self.assertNotIn("has no effect", self.told("order")[1])


class ALikelyDependencyAgainstTheBlockIsToldOnce(Changing):

    def test_with_both_lines_and_without_another_verdict(self):
        by_variable = block('variable "prefix"') + reads("dns").replace('"dns" }', '"${var.prefix}dns" }')
        for text in (by_variable, ASKS):
            self.setUp()
            self.commit(repository(USUAL, dns=MAKES))
            self.files({"net/read.tf": text})
            status, told = self.told("review", "-since=HEAD", "-format=markdown", "-fail-on=fail")
            self.assertEqual(0, status)
            self.assertRegex(told, r"net now seems to depend on dns: .*net/read.tf:\d.*order block at `.minigraph.hcl:1`")
            self.commit({})
            self.files({"net/more.tf": block("terraform_data.b")})
            self.assertNotIn("order block", self.comment()[1])

    def test_a_block_that_overrules_a_guess_gets_no_note(self):
        self.commit(repository("", net=ASKS, dns=MAKES))
        self.files({".minigraph.hcl": USUAL})
        self.assertNotIn("order block", self.comment()[1])


class AStaleEntryDoesNotHideTheReport(Changing):

    BUCKET = block("aws_s3_bucket.a", 'bucket = "«a»"')

    def setUp(self):
        super().setUp()
        self.commit(repository(order("site-base", "site-ledger", "site-edge"), "site-base site-ledger site-edge",
                               **{"site-ledger": self.BUCKET, "site-edge": block("aws_vpc.a") + block("aws_kms_key.k")}))

    def test_a_rename_names_the_new_directory_and_the_moved_state(self):
        self.git("mv site-ledger books")
        self.files({"books/main.tf": stack("books") + self.BUCKET})
        for words in (["review", "-since=HEAD", "-format=markdown"], ["review", "-since=HEAD"], ["diff"]):
            status, told = self.told(*words)
            self.assertEqual(1, status)
            self.assertRegex(told, "moves .?site-ledger.? to books")
            self.assertRegex(told, "another state|move the state")
            self.assertNotIn("Did you mean", told)

    def test_a_deletion_says_so_beside_a_loss_elsewhere(self):
        self.git("rm -rq site-base")
        self.files({"site-edge/main.tf": stack("site-edge") + block("aws_vpc.a")})
        status, told = self.comment()
        self.assertEqual(1, status)
        self.assertRegex(told, r"loses a key.*\.minigraph.hcl:\d.*This change removes .?site-base")

    def test_the_order_of_such_a_change_is_still_refused(self):
        self.git("mv site-ledger books")
        ran = self.run_main("order", "-json", "-since=HEAD")
        self.assertEqual((1, ""), (ran.status, ran.out))
        self.assertIn("moves site-ledger to books", unwrapped(ran.err))


class TheListsOfAChangeAreInOrder(Changing):

    def answer(self):
        return json.loads(self.run_main("order", "-json", "-since=HEAD").out)

    def test_the_dependents_can_be_applied_and_have_their_waves(self):
        self.commit(repository("", "net storage cluster bastion other", storage=reads("net"), cluster=reads("net"),
                               bastion=reads("cluster")))
        self.files({"net/more.tf": block("terraform_data.b")})
        answer = self.answer()
        self.assertEqual([[["net"]], ["cluster", "storage", "bastion"], [["net"], ["cluster", "storage"], ["bastion"]]],
                         [answer[key] for key in ("waves", "dependents", "waves_with_dependents")])
        self.assertRegex(self.told("order", "-since=HEAD")[1], "cluster storage bastion")

    def test_a_touched_stack_waits_for_a_dependent_between(self):
        self.commit(repository("", "net cluster app", cluster=reads("net"), app=reads("cluster")))
        self.files({f"{name}/more.tf": block("terraform_data.b") for name in ("net", "app")})
        self.assertEqual([["net"], ["cluster"], ["app"]], self.answer()["waves_with_dependents"])

    def test_a_folder_is_in_no_wave_from_the_change_that_skips_it(self):
        self.commit(repository("", "net cluster app old", cluster=reads("net"), app=reads("cluster")))
        self.git("mv old archive")
        self.files({"net/more.tf": block("terraform_data.b"), "templates/a/main.tf": block("terraform_data.b"),
                    ".minigraph.hcl": 'skip = ["templates/*", "archive", "cluster"]'})
        answer = self.answer()
        self.assertEqual([[["net"]], [["net"], ["app"]]], [answer["waves"], answer["waves_with_dependents"]])
        self.assertRegex(self.run_main("order", "-since=HEAD").err, "Skipped by .minigraph.hcl: .*cluster")

    def test_the_removed_ones_can_be_destroyed(self):
        self.commit(repository(order("b", "c"), "a b c kept other", b=reads("a")))
        self.git("rm -rq a b c .minigraph.hcl")
        self.assertEqual(["c", "b", "a"], self.answer()["removed"])
        self.assertRegex(self.told("order", "-since=HEAD")[1], "destroy them: c b a")


class ACollapsedPictureKeepsTheOrder(Changing):

    def test_folders_between_which_the_steps_go_back_and_forth_stay_open(self):
        steps = [f"{folder}/a-stack-with-a-long-name-{number}" for number, folder in enumerate(
            "setup setup setup company transit company transit tenants tenants tenants".split())]
        self.files(repository(order(*steps), " ".join(steps)))
        names = re.findall(r'<text class="name" x="([\d.]+)"[^>]*>([^<]+)', self.done("graph", "-format=svg"))
        from_left = [re.sub(r".*name-| .*", "", name) for _, name in sorted(names, key=lambda each: float(each[0]))]
        self.assertEqual(["setup/", "3", "4", "5", "6", "tenants/"], from_left)
