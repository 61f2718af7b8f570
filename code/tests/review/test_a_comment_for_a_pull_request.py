"""The comment for a pull request is read at a glance.

A comment never hides the worst behind a fold.
"""
import re
import shutil
from unittest import mock

from native import ROOT_MODULE, Committed, block
from support import FIXTURES, main, run

BUCKET = block('variable "name"') + block("aws_s3_bucket.a", "bucket = var.name")


class Comment(Committed):

    def comment(self, before, after, *words):
        self.commit(before)
        self.commit(after)
        return self.run_main("review", "-since=HEAD~", "-format=markdown", *words).out

    def above_the_fold(self, *sides):
        return self.comment(*sides).partition("<details>")[0].replace(f"{self.directory}/", "")


class ACountThatKeepsABucketInOneEnvironment(Comment):

    def setUp(self):
        super().setUp()
        stack = ROOT_MODULE + BUCKET
        self.told = self.above_the_fold({"main.tf": stack, "test.tfvars": 'name = "a"', "prod.tfvars": 'name = "b"'},
                                        {"main.tf": stack.replace("bucket =", 'count = var.name == "a" ? 1 : 0\nbucket =')})

    def test_state_rm_gets_the_address_that_the_state_still_has(self):
        self.assertIn("terraform state rm aws_s3_bucket.a\n", self.told)

    def test_the_untold_doubt_about_the_other_colours_no_row(self):
        self.assertEqual(["| prod | 0 | 0 | **1** | 🔴 |"], re.findall(r"(?m)^\| (?:test|prod).*", self.told))


class OneParagraphForEachCause(Comment):
    ZONE = (block("azurerm_resource_group.g", 'name = "a"', 'location = "x"')
            + block("azurerm_dns_zone.z", 'name = "z"', "resource_group_name = azurerm_resource_group.g.name"))
    TWO = ROOT_MODULE + block("aws_s3_bucket.a", 'bucket = "a"') + block("aws_sqs_queue.q", 'name = "a-q"')

    def edited(self, text, *words):
        return self.comment({"main.tf": text}, {"main.tf": text.replace('= "a', '= "b')}, *words)

    def test_an_edit_is_named_once_with_all_that_it_destroys_and_its_comment_is_folded(self):
        shown, _, folded = self.edited(self.ZONE).partition("<details>")
        self.assertEqual((1, 2), (shown.count("main.tf:2"), shown.count("\n- `azurerm_")))
        self.assertEqual((0, 1), (shown.count("minigraph:ignore"), folded.count("minigraph:ignore")))

    def test_the_comments_for_several_blocks_are_one_paste_into_the_settings(self):
        lines = re.findall(r"(?m)^# minigraph:ignore .* block=.*", self.edited(self.TWO))
        self.assertEqual(2, len(lines))
        self.files({".minigraph.hcl": "\n".join(lines).replace("REASON", "It is empty.")})
        self.assertIn("This change passes.", self.done("review", "-since=HEAD"))

    def test_a_comment_that_stays_in_effect_after_the_merge_goes_above_its_block(self):
        wrong = block('output "o"', "value = var.none")
        text = self.comment({"main.tf": self.TWO}, {"main.tf": self.TWO.replace('= "a', '= "b') + wrong})
        self.assertRegex(text, r"(?s)Add this to `[^`]*.minigraph.hcl`.*Also add this above `main.tf:\d+`[^#]*# [^#]*=invalid")

    def test_the_headline_of_an_upgrade_names_the_provider_and_one_sentence_advises_a_plan(self):
        text = block('provider "aws"', 'version = "~> 5.0"') + block("aws_s3_bucket.a")
        told = self.comment({"main.tf": text}, {"main.tf": text.replace("5.0", "6.0")})
        self.assertTrue(told.startswith("### 🟡 This change may lose data: the aws provider goes from version 5 to 6\n"))
        self.assertEqual(["If CI makes plans, let them settle this: pass them to `review -plan=DIR`."],
                         [line for line in told.split("<details>")[0].split("\n") if "plan" in line])
        self.assertIn("main.tf`: partly checked", told)

    def test_a_risk_beside_a_loss_has_its_own_list(self):
        text = block('provider "aws"', 'version = "~> 5.0"') + block("aws_s3_bucket.a", 'bucket = "a"')
        told = self.comment({"main.tf": text}, {"main.tf": text.replace("5.0", "6.0").replace('= "a"', '= "b"')})
        self.assertIn("at `main.tf:2` | `aws_s3_bucket.a`, with its data |\n", told)

    def test_copies_of_a_stack_that_lose_the_same_share_a_paragraph(self):
        sides = ({f"{name}/main.tf": ROOT_MODULE + block("google_bigquery_table.t", 'table_id = "t"', *lines) for name in "ab"}
                 for lines in ([block("range_partitioning", 'field = "f"')], []))
        self.assertEqual(1, self.above_the_fold(*sides).count("\n🔴 **"))

    def test_the_harm_of_the_headline_is_that_of_its_cause(self):
        def stack(name):
            return block("terraform", block('backend "s3"')) + block("aws_s3_bucket.a", f'bucket = "{name}"')
        self.commit({"old/main.tf": stack("a")})
        self.git("mv old new")
        self.files({"new/main.tf": stack("b")})
        told = self.run_main("review", "-since=HEAD", "-format=markdown").out
        self.assertRegex(told, r"(?s)\A### 🟡 This change may lose data: `aws_s3_bucket.a.bucket` changes"
                               ".*the same state")

    def test_environment_blocks_are_folded(self):
        text = ROOT_MODULE + block('variable "v"') + block("aws_s3_bucket.a", 'bucket = "a"')
        shown, _, folded = self.comment({"main.tf": text}, {"main.tf": text.replace('= "a"', "= var.v")}).partition("<details>")
        self.assertEqual((False, True), ('environment "' in shown, 'environment "' in folded))

    def test_a_module_is_named_once(self):
        before = {"main.tf": ROOT_MODULE + block('module "m"', 'source = "./m"'), "m/main.tf": self.ZONE}
        self.assertEqual(1, self.above_the_fold(before, {"m/main.tf": self.ZONE.replace('= "a"', '= "b"')}).count("module.m"))

    def test_a_command_in_a_code_span_has_no_quotes(self):
        self.assertEqual("Run `terraform init -upgrade`.", main.markdown_text('Run "terraform init -upgrade".'))

    def test_a_setting_is_one_piece_of_code(self):
        self.assertEqual("Write `type = list`.", main.markdown_text("Write type = list."))
        self.assertEqual('Did you mean `"a.b"`?', main.markdown_text('Did you mean "a.b"?'))


class ARiskSaysWhatIsAtStakeAndWhyThatIsOpen(Comment):
    REMOTE = ROOT_MODULE + block('module "m"', 'source = "acme/m/aws"', "size = 1")

    def edited(self, text, old, new, name="main.tf"):
        return self.above_the_fold({name: text}, {name: text.replace(old, new)})

    def test_a_loss_that_needs_other_values_is_listed_and_is_said_to_need_them(self):
        text = (ROOT_MODULE + block('variable "stage"', 'default = "dev"')
                + block("aws_s3_bucket.a", 'bucket = var.stage == "prod" ? "old" : "test"'))
        told = self.edited(text, '"old"', '"new"')
        self.assertIn("| `aws_s3_bucket.a`, with its data |", told)
        self.assertIn('| what happens if `var.stage` is `"prod"` |', told)

    def test_the_reason_does_not_repeat_the_list(self):
        told = self.edited(ROOT_MODULE + block('variable "v"') + block("aws_s3_bucket.a", 'bucket = "a"'), '= "a"', "= var.v")
        self.assertIn("| not known | where | at stake |\n|---|---|---|\n| `var.v`, which has no value", told)

    def test_a_module_that_is_not_here_may_destroy_anything(self):
        self.assertIn("| ? | 0–1 | **?** |", self.edited(self.REMOTE, "size = 1", "size = 2"))

    def test_a_file_at_stake_keeps_its_first_dot(self):
        self.commit({"main.tf": ROOT_MODULE + block("x_y.a"), ".run.sh": "terraform apply -var-file=a.tfvars\n"})
        self.files({".run.sh": "terraform apply -var-file=b.tfvars\n"})
        self.assertRegex(self.run_main("review", "-since=HEAD").out, r"at stake: (/\S*/)?\.run\.sh")

    def test_edits_with_one_doubt_share_a_row_and_its_advice(self):
        told = self.edited(ROOT_MODULE + block("acme_hook.a", "patch = 1") + block("acme_hook.b", "patch = 1"), "= 1", "= 2")
        self.assertIn("| whether a change of patch replaces `acme_hook` | `main.tf:5`, `main.tf:8` |"
                      " `acme_hook.a`<br>`acme_hook.b` |", told)
        self.assertEqual(1, told.count("accept the risk"))

    def test_what_other_values_may_do_to_such_a_module_is_left_out_but_can_be_accepted(self):
        text = (ROOT_MODULE + block('variable "stage"', 'default = "dev"') + block(
            'module "m"', 'source = "acme/m/aws"', "size = 1", 'name = var.stage == "prod" ? "old" : "test"'))
        told = self.comment({"main.tf": text}, {"main.tf": text.replace("= 1", "= 2").replace("old", "new")})
        self.assertNotIn("what happens if", told.partition("<details>")[0])
        self.assertIn("rule=module-to-fetch,assumption", told)

    def test_that_other_values_remove_such_a_module_is_told(self):
        text = (ROOT_MODULE + block('variable "stage"', 'default = "dev"') + block(
            'module "m"', 'source = "acme/m/aws"', "size = 5", 'count = var.stage == "prod" ? 5 : 1'))
        self.assertIn('what happens if `var.stage` is `"prod"`', self.edited(text, " 5", " 0"))

    def test_a_module_of_several_stacks_counts_once(self):
        sides = ({f"{name}/main.tf": ROOT_MODULE + "".join(
            block(f'module "{call}"', 'source = "acme/m/aws"', f"{call} = {size}") for call in "abc")
            for name in ("dev", "prod")} for size in (1, 2))
        self.assertIn("3 modules such as `module.a` in prod", self.above_the_fold(*sides))

    def test_several_stacks_in_the_middle_of_a_lead_are_only_named(self):
        sides = ({f"{name}/main.tf": block("terraform", block('backend "s3"', f'bucket = "{bucket}"', f'key = "{name}"'))
                  + block("aws_vpc.a") for name in ("dev", "prod")} for bucket in "ab")
        self.assertIn("the backend of prod, dev changes", self.above_the_fold(*sides))

    def test_many_such_modules_are_counted(self):
        text = ROOT_MODULE + "".join(block(f'module "{name}"', 'source = "acme/m/aws"', f"{name} = 1") for name in "abc")
        self.assertIn("to check 3 modules such as `module.a`\n", self.edited(text, "= 1", "= 2"))

    def test_no_sentence_points_to_the_fold_below_it(self):
        self.assertNotIn("If this is intended", self.edited(self.REMOTE, "size = 1", "size = 2"))

    def test_how_to_fill_in_folded_code_is_folded_too(self):
        told = self.edited(ROOT_MODULE + block("acme_db.a", "size = 1"), "size = 1", "size = 2")
        self.assertIn("for all later changes. See *Code to paste* below.", told)

    def test_a_stack_whose_name_is_a_plain_word_is_called_a_stack(self):
        told = self.edited(ROOT_MODULE + block("aws_s3_bucket.a", "policy = 1"), "= 1", '= file("a")', "terraform/main.tf")
        self.assertIn("cannot check the stack terraform", told)


class AFailure(Comment):
    BEFORE = {"db/main.tf": BUCKET + block('variable "n"', "default = 0") + block("aws_vpc.a", "count = var.n"),
              "vars/dev/db.tfvars": 'name = "d"', "vars/prod/db.tfvars": 'name = "p"'}
    AFTER = {"vars/dev/db.tfvars": 'name = "d"\nn = 2', "vars/prod/db.tfvars": '\nname = "q"'}

    def test_it_has_the_verdict_then_a_table_then_the_edit_with_what_it_destroys(self):
        self.assertEqual("""\
### 🔴 This change loses data: `var.name` changes

| stack | environment | add | change | destroy | |
|---|---|--:|--:|--:|---|
| `db` | prod | 1 | 0 | **1** | 🔴 |
| `db` | dev | 2 | 0 | 0 | 🟢 |

🔴 **`var.name` changes** from `"p"` to `"q"` at `vars/prod/db.tfvars:2`. In prod, that replaces:
- `aws_s3_bucket.a` (its bucket changes), with its data

To keep it, undo that edit.

""", self.above_the_fold(self.BEFORE, self.AFTER))

    def test_the_least_important_is_left_out_and_it_says_so(self):
        with mock.patch("main.MAX_COMMENT", 550 + 2 * len(self.directory)):
            text = self.comment(self.BEFORE, self.AFTER)
        self.assertEqual((True, True, False), ("data-loss" in text, "Left out to fit" in text, "- replace" in text))

    def test_the_folder_that_long_paths_share_is_said_once(self):
        sides = ({f"infrastructure/deployments/{name}/main.tf": block("aws_s3_bucket.a", f'bucket = "{value}"')
                  for name in ("db", "dns")} for value in "ab")
        self.assertRegex(self.comment(*sides), r"(?s)\nIn `infrastructure/deployments`:\n.*\| `db`, `dns`, each \|")

    def test_equal_rows_share_a_line_and_further_ones_are_folded(self):
        def stacks(extra):
            return {f"s{at}/main.tf": block("aws_vpc.a", f"count = {extra * min(at, 7)}") for at in range(1, 11)}
        text = self.comment({**stacks(0), "db/main.tf": block("aws_eip.a") + block("x_y.a")},
                            {**stacks(1), "db/main.tf": block("x_y.a")})
        shown, _, folded = text.partition("<details>")
        self.assertEqual((5, 3), (shown.count("\n| `"), folded.count("\n| `")))
        self.assertRegex(text, r"(?s)\| `db` .*<summary>3 more rows</summary>")


class TheListOfWhatIsAlsoDestroyed(Comment):

    def test_has_only_what_no_cause_has_named(self):
        role, topic = block("aws_iam_role.worker", "count = 2", 'path = "/w/"'), block("aws_sns_topic.news", 'name = "n"')
        told = self.above_the_fold({"main.tf": ROOT_MODULE + role + topic},
                                   {"main.tf": ROOT_MODULE + role.replace("worker", "runner")})
        self.assertEqual("- delete `aws_sns_topic.news`", told.partition("**Also destroyed or replaced**")[2].strip())


class ARisk(Comment):

    def test_only_the_environment_that_has_it_is_marked_and_the_uncertain_count_is_a_range(self):
        stack = block('variable "v"') + block("aws_opensearch_domain.a", "engine_version = var.v", "tags = { t = var.t }")
        text = self.above_the_fold(
            {"main.tf": stack + block('variable "t"'), "dev.tfvars": 'v = "a"\nt = 1', "prod.tfvars": 'v = "a"\nt = 1'},
            {"dev.tfvars": 'v = "a"\nt = 2', "prod.tfvars": 'v = "b"\nt = 1'})
        self.assertRegex(text, r"(?s)\A### 🟡 This change may lose data: `var.v` changes\n.*"
                               r"\| prod \| 0–1 \| 0 \| \*\*0–1\*\* \| 🟡 \|\n"
                               r"\| dev \| 0 \| 1 \| 0 \| 🟢 \|.*\| `aws_opensearch_domain.a` in prod")


class APass(Comment):

    def test_it_is_two_lines_and_a_fold(self):
        text = self.comment({"main.tf": block("aws_vpc.a")}, {"main.tf": block("aws_vpc.a") + block("aws_vpc.b")})
        self.assertRegex(text, r"(?s)\A### 🟢 This change passes\n\n1 to add, 0 to change, 0 to destroy.\n\n"
                               r"<details>.*- create `aws_vpc.b`.*</details>\n\Z")


class ADiagram(Comment):

    def test_it_appears_only_for_a_finding_about_the_order_and_has_short_labels(self):
        policy = block("aws_s3_bucket_policy.a", "bucket = aws_s3_bucket.a.id")
        self.assertNotIn("mermaid", self.comment({"main.tf": BUCKET + policy, "a.tfvars": 'name = "a"'},
                                                 {"a.tfvars": 'name = "b"'}))
        text = run(FIXTURES / "release", "review", "-plan=new-domain.tfplan", "-format=markdown").out
        self.assertEqual(["create aws_acm_certificate<br>site", "destroy aws_acm_certificate<br>site",
                          "update aws_lb_listener<br>https"], re.findall(r'n\d\["(.*)"\]', text))
        self.assertIn("flowchart TB", text.partition("<details>")[2])


class UsersText(Comment):

    def test_it_stays_text(self):
        for text, shown in {"ask @all, see #1.": "ask `@all`, see `#1`.", 'a["<b> *c*"]': '`a["<b> *c*"]`',
                            "`a``\n\n# b": "``` `a`` ``` `#` b", "www.example.com": "`www.example.com`",
                            "eu-west-1 (a.tf:1), GH-1": "eu-west-1 (`a.tf:1`), `GH-1`"}.items():
            self.assertEqual(shown, main.markdown_text(text))

    def test_also_in_the_table(self):
        text = self.comment({"a|b @c/main.tf": BUCKET, "a|b @c/x|<i>.tfvars": 'name = "a"', "d/main.tf": block("x_y.a")},
                            {"a|b @c/x|<i>.tfvars": 'name = "b"'})
        self.assertIn("| `a\\|b @c` | `x\\|<i>` | 1 |", text)


class AReviewOfTheFiles(Comment):

    def test_it_has_a_verdict_too(self):
        self.assertTrue(run(FIXTURES / "release", "review", "-format=markdown").out.startswith("### 🔴 "))
        self.root(block("x_y.a"))
        self.assertEqual("### 🟢 No findings in 1 resource\n", self.done("review", "-format=markdown"))


def lost(kind, name):
    return block(f"{kind}.{name}", f'name = "{name}"')


def log_groups(number):
    """Return files that each have one log group, and sort before storage.tf."""
    return {f"logs{each:03}.tf": lost("aws_cloudwatch_log_group", f"g{each}") for each in range(number)}


DATABASE = {"storage.tf": lost("aws_db_instance", "orders")}


class Comments(Committed):

    def comment(self, gone, stays=(), edited=()):
        """Return the comment on a change that empties some files, and its part outside the folds."""
        self.commit({"main.tf": ROOT_MODULE, **gone, **dict(stays)})
        self.files({**dict.fromkeys(gone, ""), **dict(edited)})
        text = self.run_main("review", "-since=HEAD", "-format=markdown").out
        return text, text.partition("<details>")[0]


class TheHeadline(Comments):

    def test_counts_the_other_causes_of_loss(self):
        _, shown = self.comment(log_groups(2) | DATABASE)
        self.assertRegex(shown, r"\A.*log_group.g0` is removed, and there are 2 more causes of loss\n")

    def test_leaves_a_full_comment_within_the_limit_of_github_however_long_it_is(self):
        whole, _ = self.comment({f"{each}.tf": lost("aws_s3_bucket", f"{'b' * 900}{each}") for each in range(40)})
        self.assertIn("Left out to fit", whole)
        self.assertLessEqual(len(whole.encode()), 65_536)

    def test_of_a_single_loss_counts_no_other_finding_or_risk(self):
        _, shown = self.comment(DATABASE | {"z.tf": block("acme_thing.a")})
        self.assertRegex(shown, r"\A.*`aws_db_instance.orders` is removed\n")


class EachBlockThatLosesDataIsNamed(Comments):

    def test_in_one_list_after_the_fifth_cause_whose_advice_stays_folded(self):
        whole, shown = self.comment(log_groups(6) | DATABASE)
        self.assertIn("**2 more causes of loss are folded below.** That destroys:\n"
                      "- `aws_cloudwatch_log_group.g5`, with its data\n- `aws_db_instance.orders`, with its data\n", shown)
        self.assertEqual([False, True], ["from = aws_db_instance.orders" in each for each in (shown, whole)])

    def test_five_causes_need_no_such_list(self):
        self.assertNotIn("folded", self.comment(log_groups(4) | DATABASE)[1])

    def test_also_if_one_cause_has_many(self):
        _, shown = self.comment({"all.tf": "".join(log_groups(12).values()) + lost("aws_s3_bucket", "z")})
        self.assertEqual(13, shown.count(", with its data"))

    def test_a_list_of_dozens_ends_in_a_count_but_has_each_type(self):
        for files in (log_groups(60) | DATABASE, {"all.tf": "".join(log_groups(60).values()) + DATABASE["storage.tf"]}):
            self.setUp()
            whole, shown = self.comment(files)
            self.assertIn("- `aws_db_instance.orders`, with its data", shown)
            self.assertRegex(shown, r"and \d+ more resources")
            self.assertIn("minigraph:ignore", whole)


class AListOfRisksThatIsCut(Comments):

    def test_has_each_type(self):
        profile = 'provider "aws" {{ profile = "{}" }}'.format
        for number in (6, 7, 40):
            self.setUp()
            _, shown = self.comment({}, log_groups(number) | DATABASE | {"aws.tf": profile("a")}, {"aws.tf": profile("b")})
            self.assertIn("aws_db_instance.orders", shown, number)


class TheRowOnOtherBackendSettingsOfAJob(Comments):

    def test_is_never_folded(self):
        job = "terraform init -backend-config=key={}\n".format
        _, shown = self.comment(log_groups(6), {"deploy.sh": job("old")}, {"deploy.sh": job("new")})
        self.assertIn("now passes other tfvars files or backend settings", shown)

    def test_unlike_that_of_another_assumption(self):
        job = "terraform apply -var name={}\n".format
        bucket = block('variable "name"') + block("aws_s3_bucket.a", "bucket = var.name")
        whole, shown = self.comment(log_groups(6), {"deploy.sh": job("old"), "b.tf": bucket}, {"deploy.sh": job("new")})
        self.assertEqual([False, True], ["changes `var.name`" in each for each in (shown, whole)])


class ADeletedStack(Committed):

    def comment(self, *blocks):
        self.commit({"old/main.tf": ROOT_MODULE + "".join(blocks), "app/main.tf": ROOT_MODULE + block("aws_vpc.a")})
        shutil.rmtree(self.path("old"))
        return self.done("review", "-since=HEAD", "-format=markdown", "-fail-on=fail").partition("<details>")[0]

    def test_names_what_holds_data(self):
        shown = self.comment(block("aws_s3_bucket.files", "count = 2"), block("aws_vpc.a"), *DATABASE.values())
        self.assertIn("4 objects are left behind in old."
                      " Data may stay in `aws_db_instance.orders`, `aws_s3_bucket.files`.\n", shown)

    def test_an_ip_address_is_no_data(self):
        self.assertNotIn("Data", self.comment(block("aws_eip.a"), block("aws_vpc.a")))
        self.assertEqual(0, self.run_main("review", "-since=HEAD").status)

    def test_many_log_groups_hide_no_bucket(self):
        self.assertRegex(self.comment(*log_groups(20).values(), block("aws_s3_bucket.z")), "aws_s3_bucket.z.* and 11 more")
