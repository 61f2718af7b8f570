"""What a user wrote or did, and minigraph did not use, is named."""
from native import ROOT_MODULE, Committed, block
from support import RECORDED, run, unwrapped

BUCKET = ROOT_MODULE + block("aws_s3_bucket.a", 'bucket = "a"')
RENAMED = BUCKET.replace('bucket = "a"', 'bucket = "b"')


class Telling(Committed):

    def told(self, *words):
        """Return all that a command prints, on one line."""
        ran = self.run_main(*words)
        return unwrapped(ran.out + ran.err).replace(f"{self.directory}/", "")

    def comment(self, *words):
        return self.run_main("review", "-since=HEAD", "-format=markdown", *words).out.replace(f"{self.directory}/", "")


class TheHeadlineSaysThatAnUnknownTypeIsDestroyed(Telling):

    def headline(self, old, new):
        self.commit({"main.tf": ROOT_MODULE + old})
        self.files({"main.tf": ROOT_MODULE + new})
        return self.comment().splitlines()[0]

    def test_if_several_blocks_go(self):
        self.assertIn("it destroys `acme_disk.a`, `acme_server.b`",
                      self.headline(block("acme_disk.a") + block("acme_server.b"), ""))

    def test_if_an_instance_goes(self):
        self.assertIn("it destroys `acme_disk.a`",
                      self.headline(block("acme_disk.a", "count = 2"), block("acme_disk.a", "count = 1")))

    def test_but_not_if_that_is_uncertain(self):
        old, new = (block('variable "n"') + block("acme_disk.a", f"count = var.n + {more}") for more in (1, 0))
        self.assertNotIn("it destroys", self.headline(old, new))


class ALeadingRuleNameIsAFilter(Telling):

    def status(self, words):
        self.commit({"main.tf": BUCKET + f"# {words}\n"})
        self.files({"main.tf": RENAMED.replace("resource", f"# minigraph:ignore{words}\nresource")})
        return self.run_main("review", "-since=HEAD").status

    def test_a_comment_for_another_rule_accepts_no_loss(self):
        for words in (" hidden-dependency It retries.", ": hidden-dependency", ":two-owners", " hidden-dependency: It retries.",
                      " hidden-dependency,two-owners It retries.", " hidden_dependency It retries.", " [late-read] It is slow.",
                      " Hidden-Dependancy It retries.", " environment=default hidden-dependency It retries.",
                      " renamed,name-taken It is new."):
            self.assertEqual(2, self.status(words), words)

    def test_a_comment_for_the_loss_accepts_it(self):
        for words in (" data-loss It is empty.", " data-loss", " hidden-dependency, data-loss - It is empty.",
                      " rule=data-loss hidden-dependency is another matter."):
            self.assertEqual(0, self.status(words), words)

    def test_a_reason_that_begins_with_an_ordinary_word_keeps_its_meaning(self):
        for words in (" renamed on purpose", " renamed, as it is empty", " one-off migration", " re-created empty",
                      " It is no hidden-dependency.", " read-only copy"):
            self.assertEqual(0, self.status(words), words)


class SettingsBelowTheRootAreNamed(Telling):

    def setUp(self):
        super().setUp()
        self.commit({f"terraform/{name}/main.tf": BUCKET.replace("{}", f'{{ key = "{name}" }}') for name in ("app", "net")})

    def test_by_each_read_only_command_around_or_below_them(self):
        self.commit({"terraform/.minigraph.hcl": 'types = "aws_sqs_queue | data"'})
        for words in ("order", "validate", "review", "graph", "diff", "why app net", "order terraform",
                      "graph terraform/app", "review -since=HEAD", "review -since=HEAD -format=sarif"):
            self.assertRegex(self.told(*words.split()), "terraform/.minigraph.hcl is not read.*at the root of the repository",
                             words)

    def test_so_is_a_file_without_the_dot(self):
        for name in ("minigraph.hcl", "terraform/minigraph.hcl", "terraform/app/minigraph.hcl"):
            self.commit({name: "skip = []"})
            for words in ("order", "review -since=HEAD", "validate terraform/app"):
                self.assertRegex(self.told(*words.split()), f"{name} is not read.*begin with a dot", words)
            self.git(f"rm -q {name}")

    def test_in_the_comment_and_in_json(self):
        self.commit({".github/.minigraph.hcl": 'skip = ["terraform"]'})
        self.assertIn("`.github/.minigraph.hcl` is not read", self.comment())
        self.assertIn("is not read", self.reviewed({})[1]["unused"][0])

    def test_order_no_longer_asks_for_the_file_that_is_there(self):
        self.assertIn("Declare that order in .minigraph.hcl at the root", unwrapped(run(self.path("terraform"), "order").out))
        self.files({"terraform/.minigraph.hcl": block("order", 'stacks = ["net", "app"]')})
        self.assertNotIn("Declare that order", unwrapped(run(self.path("terraform"), "order").out))

    def test_but_not_those_of_a_fixture_or_a_download(self):
        places = "tests/fixtures/a", "examples/b", "vendor/c", "terraform/app/.terraform/modules/d", "fetched/e"
        self.commit({".gitignore": "fetched\n", **{f"{each}/.minigraph.hcl": "skip = []" for each in places}})
        self.assertNotIn("not read", self.told("order") + self.told("review", "-since=HEAD"))


class UncommittedChangesThatAreLeftOutAreNamed(Telling):

    def errors(self, files, *words):
        self.commit({"main.tf": BUCKET, ".gitignore": "*.tfvars\n", ".terraform.lock.hcl": ""})
        self.files(files)
        ran = self.run_main("review", *words or ("-since=HEAD", "-committed"))
        self.git("reset -q --hard")
        self.git("clean -qfdx")
        self.git("update-ref -d HEAD")
        return unwrapped(ran.err)

    def test_a_tfvars_file_of_the_job_without_the_advice_to_commit_it(self):
        for name in ("a.auto.tfvars", "terraform.tfvars", "globex.tfvars"):
            told = self.errors({name: 'a = "hunter22"'})
            self.assertIn(f"-committed does not read the untracked {name}.", told)
            self.assertNotRegex(told, r"hunter22|\bcommit\b")

    def test_an_edit_and_a_new_file_without_their_values(self):
        for name, text in (("main.tf", RENAMED + "# hunter22"), ("new.tf", block("aws_s3_bucket.hunter22"))):
            told = self.errors({name: text})
            self.assertIn(f"-committed leaves out the uncommitted changes of {name}.", told)
            self.assertNotIn("hunter22", told)

    def test_also_for_a_range_that_ends_at_the_checkout(self):
        self.assertIn("uncommitted changes of main.tf", self.errors({"main.tf": RENAMED}, "-since=HEAD...HEAD"))

    def test_what_init_and_plan_write_gets_no_note(self):
        self.assertEqual("", self.errors({".terraform.lock.hcl": "# new", "tfplan": "", ".terraform/modules/a/main.tf": ""}))


class AnOptionWithoutEffectIsNamed(Telling):

    def setUp(self):
        super().setUp()
        self.commit({"app/main.tf": BUCKET + block('variable "stage"'), "net/main.tf": BUCKET + block('variable "cidr"')})

    def test_a_variable_that_no_stack_declares(self):
        self.files({"a.tfvars": 'stag = "a"\ncidr = "b"'})
        self.assertIn('-var sets stag, which no root module here declares. Did you mean "stage"?',
                      self.told("order", "-var=stag=a"))
        self.assertIn("a.tfvars sets stag, which", self.told("review", "-since=HEAD", "-var-file=a.tfvars"))

    def test_but_not_one_of_another_stack_in_a_shared_file(self):
        self.files({"a.tfvars": 'stage = "a"\ncidr = "b"'})
        self.assertNotIn("declares", self.told("order", "-var-file=a.tfvars") + self.told("graph", "app", "-var-file=a.tfvars"))

    def test_destroy_and_values_beside_a_plan(self):
        plan = f"-plan={RECORDED}/plans/certificate.plan"
        self.assertIn("-destroy has no effect with -plan", self.told("order", plan, "-destroy"))
        self.assertIn("-type=plan-destroy has no effect with -since",
                      self.told("graph", "app", "-since=HEAD", "-type=plan-destroy"))
        self.assertIn("-var has no effect here", self.told("why", plan, "-var=stage=a"))
        self.assertIn("-var has no effect here", self.told("review", plan, "-var=stage=a"))
        self.assertNotIn("no effect", self.told("order", plan))

    def test_a_mistake_in_the_settings_is_a_note_inside_one_stack(self):
        for text in ('rule "late-read" { enabled = false', 'skipp = ["a"]', 'types = "aws_sqs_queue | date"'):
            self.files({".minigraph.hcl": text})
            ran = run(self.path("app"), "order")
            self.assertEqual(0, ran.status)
            self.assertIn(".minigraph.hcl:1 has a mistake, and is not used", unwrapped(ran.err), text)


class AnIgnoreCommentThatAcceptsNothingIsNamed(Telling):

    def report(self, files, old=BUCKET):
        self.commit({"main.tf": old + f"# {files.keys()} {len(str(files))}\n"})
        self.files({"main.tf": RENAMED, **files})
        told = self.told("review", "-since=HEAD")
        self.git("clean -qfd")
        return told

    def above(self, comment, text=RENAMED):
        return {"main.tf": text.replace("resource", f"{comment}\nresource")}

    def test_in_a_file_whose_comments_are_not_read(self):
        self.assertIn("comment at terraform.tfvars:1 accepts nothing in this change. minigraph reads comments only in",
                      self.report({"terraform.tfvars": "# minigraph:ignore It is empty."}))

    def test_in_the_settings_without_a_stack(self):
        self.assertIn("it needs stack= or file=",
                      self.report({".minigraph.hcl": "# minigraph:ignore rule=data-loss It is empty."}))

    def test_in_the_settings_with_a_filter_that_a_loss_does_not_match(self):
        for limit in ("block=aws_s3_bucket.b", "environment=qa", "rule=name-taken"):
            self.assertIn(f"accepts nothing in this change. The ignore comment has {limit}, but",
                          self.report({".minigraph.hcl": f"# minigraph:ignore stack=. {limit} It is empty."}))

    def test_in_another_spelling(self):
        for comment in ("# minigraph: ignore It is empty.", "# minigraph-ignore It is empty.",
                        "/* minigraph:ignore It is empty. */"):
            self.assertIn("main.tf:4 accepts nothing in this change. It has to begin with", self.report(self.above(comment)),
                          comment)

    def test_apart_from_its_block(self):
        self.assertIn("Write it directly above the block", self.report(self.above("# minigraph:ignore It is empty.\n")))

    def test_with_a_filter_that_a_risk_does_not_match(self):
        old, new = (text.replace("aws_s3_bucket", "acme_disk") for text in (BUCKET, RENAMED))
        self.assertIn("has rule=name-taken, but the rule here is unknown-type",
                      self.report(self.above("# minigraph:ignore rule=name-taken It is empty.", new), old))

    def test_with_a_rule_that_does_not_exist_also_without_a_change(self):
        self.files(self.above("# minigraph:ignore rule=hiden-dependency It retries."))
        self.assertIn('main.tf:4 silences nothing. There is no rule "hiden-dependency". Did you mean', self.told("review"))

    def test_but_not_one_that_works_beside_another_loss(self):
        other = block("aws_s3_bucket.b", 'bucket = "c"')
        told = self.report(self.above("# minigraph:ignore It is empty."), BUCKET + other)
        self.assertIn("loses data", told)
        self.assertNotIn("accepts nothing", told)


class ASettingThatDoesNotCountIsNamed(Telling):

    def test_a_new_skip_or_disabled_rule_that_would_end_the_stop(self):
        disk = BUCKET.replace("aws_s3_bucket", "acme_disk")
        self.commit({"app/main.tf": disk})
        for text in ('skip = ["app"]', 'rule "unknown-type" { enabled = false }'):
            self.files({"app/main.tf": disk.replace('bucket = "a"', 'bucket = "b"'), ".minigraph.hcl": text})
            self.assertIn("counts only once it is merged", self.comment(), text)

    def test_a_row_with_a_misspelled_type(self):
        rule = ROOT_MODULE + block("aws_iam_role.a", 'name = "a"')
        self.commit({"main.tf": rule, ".minigraph.hcl": 'types = "aws_iam_roles | data"'})
        self.files({"main.tf": rule.replace('name = "a"', 'name = "b"')})
        self.assertIn('The row "aws_iam_roles" in .minigraph.hcl is not used for this change. Did you mean "aws_iam_role"?',
                      self.told("review", "-since=HEAD"))
