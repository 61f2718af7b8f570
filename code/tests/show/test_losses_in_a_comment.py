"""A comment never hides the worst behind a fold."""
import shutil

from native import ROOT_MODULE, Committed, block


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
