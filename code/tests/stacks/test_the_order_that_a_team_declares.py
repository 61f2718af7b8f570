"""A team states the order of its stacks, and the code is held against it.

Where an order block no longer fits the repository, the output says so.
"""
import itertools
import json
import random
import re
import shutil

from native import block
from stacks.repositories import ASKS, MAKES, USUAL, Declaring, order, reads, repository, stack
from support import main, run, sampled, unwrapped


class TheWavesFollowIt(Declaring):

    def test_in_an_apply_and_a_destroy(self):
        self.files(repository(USUAL))
        self.assertEqual(["net | dns | apps/blog apps/shop", "apps/blog apps/shop | dns | net"],
                         [self.waves(), self.waves("-destroy")])

    def test_a_stack_is_in_its_first_step(self):
        self.files(repository(order(["net", "apps/shop"], "**")))
        self.assertEqual("apps/shop net | apps/blog dns", self.waves())

    def test_a_module_that_it_names_is_a_stack_too(self):
        self.files({".minigraph.hcl": order("b", "a"), "all/main.tf": stack("all") + block('module "a"', 'source = "../a"'),
                    "a/main.tf": block("terraform_data.a"), "b/main.tf": stack("b")})
        self.assertEqual("all b | a", self.waves())

    def test_through_a_step_outside_the_directory(self):
        self.commit(repository(order("apps/shop", "net") + order("net", "apps/blog")))
        self.assertEqual("shop | blog", self.waves(inside="apps"))
        self.assertIn(".minigraph.hcl:", run(self.path("apps"), "why", "blog", "shop").out)

    def test_and_through_one_that_a_change_does_not_touch_which_is_no_dependent(self):
        self.commit(repository(USUAL))
        self.files({f"{name}/more.tf": block("terraform_data.b") for name in ("net", "apps/shop")})
        answer = json.loads(self.done("order", "-json", "-since=HEAD"))
        self.assertEqual(([["net"], ["apps/shop"]], []), (answer["waves"], answer["dependents"]))
        self.assertEqual([True], [each["declared"] for each in json.loads(self.done("graph", "-json", "-since=HEAD"))["edges"]])

    def test_a_likely_edge_against_it_gives_way_and_one_along_it_is_confirmed(self):
        self.files(repository(USUAL, net=ASKS, dns=MAKES))
        self.assertEqual(("net | dns | apps/blog apps/shop", 1), (self.waves(), self.why("net", "dns")[0]))
        self.assertIn("declares the opposite", self.run_main("order").err)
        self.files(repository(USUAL, net=MAKES, dns=ASKS))
        self.assertRegex(str(self.why("dns", "net")), r"\(0, .*aws_ssm_parameter")

    def test_a_sure_one_wins_with_a_warning(self):
        self.files(repository(USUAL, net=reads("apps/shop")))
        self.assertEqual("dns | apps/shop | net | apps/blog", self.waves())
        self.assertIn("The waves follow the code", unwrapped(self.run_main("order").err))

    def test_why_gives_the_reason_of_the_code_or_else_the_line(self):
        self.files(repository(order("net", "apps/*"), dns=reads("net"), **{"apps/shop": reads("dns")}))
        self.assertNotIn("declared", self.why("apps/shop", "net")[1])
        for words in (["apps/blog", "net"], ["-destroy", "net", "apps/blog"]):
            self.assertRegex(self.why(*words)[1], r"Yes.*the declared order \(\S*.minigraph.hcl:1\)")

    def test_every_format_tells_its_edges_from_the_others(self):
        self.files(repository(USUAL, dns=reads("net")))
        for words in ([], ["-type=plan-destroy"]):
            edges = json.loads(self.done("graph", "-json", *words))["edges"]
            self.assertEqual([False, True, True], sorted("declared" in each for each in edges))
            for form, sign in (("dot", "dashed"), ("mermaid", "declared order"), ("svg", "declared order"),
                               ("html", "the declared order")):
                self.assertIn(sign, self.done("graph", f"-format={form}", *words))

    def test_wide_steps_meet_in_one_point_of_a_picture(self):
        self.files(repository(order("a*", "b*"), "a1 a2 a3 a4 b1 b2 b3 b4"))
        self.assertEqual(8, self.done("graph", "-format=mermaid").count("-.->"))

    def test_the_law_of_the_waves(self):
        draw = random.Random(179)
        for _ in sampled(range(40), 6):
            names = [f"{place}/{name}" for place in "xy" for name in "abcde" if place == "x" or draw.random() < .7]
            edges = {(one, two) for one, two in itertools.combinations(draw.sample(names, len(names)), 2)
                     if one[0] == two[0] and draw.random() < .2}
            step = {name: draw.randrange(3) for name in draw.sample("abcde", 4)}
            steps = [[name for name in step if step[name] == number] for number in sorted({*step.values()})]
            shutil.rmtree(self.directory)
            self.files({".minigraph.hcl": order(*steps, within="*"),
                        **{f"{name}/main.tf": stack(name, *(two for one, two in edges if one == name)) for name in names}})
            declared = {(one, two) for one in names for two in names
                        if one[0] == two[0] and step.get(one[2], -1) > step.get(two[2], 9)}
            opposed = main.loop_edges({name: {two for one, two in edges | declared if one == name} for name in names})
            apply, destroy = ({name: at for at, wave in enumerate(self.waves(*words).split("|")) for name in wave.split()}
                              for words in ([], ["-destroy"]))
            drawn = {(each["address"], each["needs"]) for each in json.loads(self.done("graph", "-json", "-full"))["edges"]}
            for one, two in edges | declared - opposed | drawn:
                self.assertEqual((True, True, one[0]), (apply[one] > apply[two], destroy[one] < destroy[two], two[0]),
                                 (one, two, steps, edges))
            self.assertEqual(2 if opposed else 0, self.run_main("review").status)


class AMistakeIsAnErrorWithItsLine(Declaring):

    def test_whatever_it_is(self):
        for text, words in ((order("net", "dsn"), '"dsn" matches no stack'), (order("net", "apps"), 'mean "apps/**"'),
                            (order("net", within="envs/*"), '"envs/*" matches no'), (order("net", 1), "list of steps"),
                            (order([["net"]]), "list of steps"), ('order { stacks = "net" }', "list of steps"),
                            ("order {}", "list of steps"), ('order = ["net"]', "Invalid order block"),
                            ('order { within = ["a"] }', "one path"), (order("../net"), "leaves the repository"),
                            (USUAL + order("apps/shop", "net"), "contradict each other")):
            self.files(repository(text))
            self.assertRegex(told := unwrapped(self.refused("order")), r"minigraph\.hcl line \d")
            self.assertIn(words, told)


class TheCheckGuardsIt(Declaring):

    def conflicts(self, files, *words):
        self.answer = self.reviewed(files, *words)[1]
        return [(each["rule"], each["address"], each["needs"]) for each in self.answer["findings"]]

    def paste(self):
        paste = self.answer["findings"][0]["paste"][-1]
        lines = self.text(paste["file"]).splitlines(True)
        lines.insert(max(0, (paste["line"] or 0) - 1), paste["text"].replace("REASON", "We mean it.") + "\n")
        self.files({paste["file"]: "".join(lines)})

    def test_a_new_read_of_a_later_stack_fails_with_both_lines(self):
        self.commit(repository(USUAL))
        self.assertEqual([("declared-order", "net", "apps/shop")], self.conflicts({"net/read.tf": reads("apps/shop")}))
        for words in (["-format=markdown"], ["-format=sarif"], ["net"]):
            self.assertRegex(self.run_main("review", "-since=HEAD", *words).out, r"(?s)read\.tf:\d.*minigraph\.hcl:1")

    def test_also_through_a_stack_that_no_block_names(self):
        self.commit(repository(order("net", "apps/*"), net=reads("dns")))
        self.assertEqual([("declared-order", "net", "apps/shop")], self.conflicts({"dns/read.tf": reads("apps/shop")}))

    def test_or_through_two_blocks_together(self):
        self.commit(repository(order("net", "dns") + order("apps/blog", "apps/shop"), net=reads("apps/shop")))
        self.assertIn(("declared-order", "apps/blog", "dns"), self.conflicts({"apps/blog/read.tf": reads("dns")}))

    def test_so_does_a_block_against_the_code_until_a_comment_accepts_it_for_good(self):
        source = block("terraform", 'source = "../m"')
        units = {"m/main.tf": block("terraform_data.a"), "net/terragrunt.hcl": source,
                 "dns/terragrunt.hcl": source + block('dependency "a"', 'config_path = "../net"')}
        for files in (repository("", dns=reads("net")), units):
            self.setUp()
            self.commit(files)
            self.assertEqual([("declared-order", "dns", "net")], self.conflicts({".minigraph.hcl": order("dns", "net")}))
            self.assertEqual(2, self.run_main("review").status)
            self.paste()
            self.assertEqual(([], 0), (self.conflicts({}), self.run_main("review").status))

    def test_an_old_conflict_is_not_blamed_on_a_change_that_renames_a_stack_and_its_pattern(self):
        self.commit(repository(USUAL, net=reads("dns")))
        self.git("mv net base")
        self.assertEqual([], self.conflicts({".minigraph.hcl": USUAL.replace("net", "base")}))

    def test_the_rule_can_be_disabled(self):
        self.commit(repository(USUAL + 'rule "declared-order" { enabled = false }'))
        self.assertEqual([], self.conflicts({"net/read.tf": reads("dns")}))


class NumberedFoldersGetABlockToPaste(Declaring):

    def test_which_makes_their_waves(self):
        for names, waves in (("2-b 10-c 1-a", "1-a | 2-b | 10-c"), ("01_a/x 01_b 02_c/y/z", "01_a/x 01_b | 02_c/y/z"),
                             ("e/p/1-a e/p/2-b e/q/1-a e/q/2-b", "e/p/1-a e/q/1-a | e/p/2-b e/q/2-b")):
            shutil.rmtree(self.directory)
            self.files(repository("", names))
            self.assertNotIn("|", self.waves())
            only, = re.findall(r"(?s)order \{.*?\}", self.done("order"))
            self.files({".minigraph.hcl": only})
            self.assertEqual(waves, self.waves())

    def test_unless_an_edge_opposes_or_implies_it(self):
        for more in ({"1-a": reads("2-b")}, {"2-b": reads("1-a")}):
            self.files(repository("", "1-a 2-b", **more))
            self.assertTrue(self.done("order").endswith("Declare that order in .minigraph.hcl.\n"))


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
