"""Plans end a stop only if they cover their stack. Otherwise the forecast stays for the others."""
import re

from check.planning import LOWER, NAME, OLD_BUCKET, VARIABLES, Planning, backend, shown
from native import ROOT_MODULE, block
from support import sampled


class Covering(Planning):

    def verdict(self, plans, *words, stack="app", head=ROOT_MODULE, files=()):
        """Return the verdict on an edit that is a risk without plans. ``plans`` maps paths to stages."""
        text = head + VARIABLES + block("aws_s3_bucket.a", f"bucket = {LOWER}") + f"# {plans}\n"
        self.assertEqual("risk", self.edit(files={"app/main.tf": "", f"{stack}/main.tf": text, **dict(files)})["verdict"])
        self.put()
        self.files({f"plans/{name}": shown(plan) if isinstance(plan, str) else plan for name, plan in plans.items()})
        return self.reviewed({}, "-plan=plans", *words)[1]["verdict"]


class APlanOfDevDoesNotSpeakForProd(Covering):

    def test_its_row_stands_beside_the_forecast_and_one_sentence_says_why(self):
        self.assertEqual("risk", self.verdict({"app/dev/a.json": "dev"}))
        self.assertRegex(self.report(), r"risk forecast app \(others\).* pass plan app \(dev\).*"
                                        r"No plan of app is known to be of production.*Plan production, declare")

    def test_nor_does_it_with_a_tfvars_file_of_its_own(self):
        self.assertEqual("risk", self.verdict({"a.json": "dev"}, files={"app/dev.tfvars": 'stage = "dev"'}))

    def test_nor_with_a_backend_that_ci_may_override(self):
        for stage in ("dev", "shop-staging", "QA2"):
            self.assertEqual("risk", self.verdict({"a.json": stage}, head=backend("a")), stage)

    def test_nor_do_several_lower_stages(self):
        self.assertEqual("risk", self.verdict({"dev.json": "dev", "qa.json": "qa"}))

    def test_nor_a_stack_whose_name_only_has_such_a_word(self):
        for stack in ("dev-portal", "prod-catalog", "nonprod/app"):
            self.setUp()
            self.assertEqual("risk", self.verdict({"a.json": "dev"}, stack=stack), stack)

    def test_a_loss_that_is_accepted_for_dev_is_not_accepted_for_the_others(self):
        self.edit(files={})
        self.paste({"paste": [{"text": "# minigraph:ignore rule=data-loss environment=dev REASON"}]})
        self.assertEqual("risk", self.with_plans(dev=shown(new="b"))["verdict"])

    def test_an_edit_that_passes_without_plans_gets_no_further_row(self):
        self.edit(NAME, block("locals", "a = «1¦2»"), {})
        self.assertEqual(["plan"], [each["from"] for each in self.with_plans(dev=shown())["evidence"]])


class PlansCoverAStack(Covering):

    def test_if_its_environments_are_declared(self):
        settings = {".minigraph.hcl": block('environment "dev"', 'stacks = ["app"]')}
        self.assertEqual("pass", self.verdict({"a.json": "dev"}, files=settings))

    def test_if_an_option_chooses_one(self):
        self.assertEqual("pass", self.verdict({"a.json": "dev"}, "-environment=dev"))
        self.assertIn("only from these plans: dev.", self.report("-environment=dev"))

    def test_if_tfvars_files_name_them(self):
        files = {f"app/{name}.tfvars": f'stage = "{name}"' for name in ("eu", "us")}
        self.assertEqual("pass", self.verdict({"eu.json": "eu", "us.json": "us"}, files=files))

    def test_if_its_path_names_a_stage(self):
        self.assertEqual("pass", self.verdict({"a.json": "dev"}, stack="envs/dev"))

    def test_also_as_one_word_of_a_folder_that_has_a_sibling(self):
        self.assertEqual("pass", self.verdict({"a.json": "dev"}, stack="eu-dev", files={"us-prod/main.tf": backend("b")}))

    def test_if_one_is_of_production(self):
        for plans in ({"a.json": "Production"}, {"prod.json": "p"}, {"a.json": "shop-dev", "b.json": "shop-prd"},
                      {"dev.json": "a", "prod-eu.json": "b", "prod-us.json": "c"}, {"a.json": "dev", "b.json": "prod-eu"}):
            self.assertEqual("pass", self.verdict(plans), plans)

    def test_but_not_if_one_only_mentions_it(self):
        for plans in sampled(({"prod-dr.json": "a"}, {"plan-fix-prod-names/a.json": "a"}, {"prod.json": "dev"},
                              {"a.json": shown("dev", owner="production")}, {"dev.json": "dev", "prod-dr.json": "prod-dr"},
                              {"a.json": shown("pr-12", owner="production")},
                              {"a.json": "pre-prod"}, {"app/dev/a.json": "dev", "app/prod/a.json": "dev"}), 3):
            self.assertEqual("risk", self.verdict(plans), plans)

    def test_if_nothing_shows_a_second_state(self):
        self.assertEqual("pass", self.verdict({"a.json": "one"}, head=backend("a")))

    def test_also_with_one_file_of_backend_settings(self):
        for option, verdict in (("main.tfbackend", "pass"), ("secret_key=$A", "pass"), ("$A.tfbackend", "risk")):
            files = {"app/main.tfbackend": 'bucket = "b"\nkey = "k"', "app/go.sh": f"terraform init -backend-config={option}"}
            self.assertEqual(verdict, self.verdict({"a.json": "one"}, files=files), option)

    def test_as_a_pipeline_may(self):
        for line in ("TF_WORKSPACE=$1 terraform apply", "terraform init -backend-config=key=$1", "tofu workspace select $1"):
            self.assertEqual("risk", self.verdict({"a.json": "one"}, head=backend("a"), files={"app/go.sh": line}), line)

    def test_and_then_they_end_a_sure_loss_too(self):
        self.assertEqual("fail", self.edit(NAME, OLD_BUCKET, {})["verdict"])
        self.assertEqual("pass", self.with_plans(dev=shown(), prod=shown("prod"))["verdict"])


class TheRiskCanBeAccepted(Covering):

    def test_by_the_comment_that_the_report_prints(self):
        self.verdict({"a.json": "dev"})
        self.paste(self.again()["not_compared"][0])
        self.assertEqual("pass", self.again()["verdict"])

    def test_or_by_that_of_the_check_without_plans(self):
        self.paste(self.edit(files={})["not_compared"][0])
        self.assertEqual("pass", self.with_plans(dev=shown())["verdict"])


class APathChoosesOnlyWithNoWordLeftOver(Covering):

    def test_among_equal_environments(self):
        files = {f"app/{name}.tfvars": 'stage = "a"' for name in ("dev", "prod")}
        for name, verdict in (("prod-dr.json", "risk"), ("plan-fix-prod-names/plan.json", "risk"),
                              ("build/app-prod.json", "pass"), ("plan-prod-4711/plan.json", "pass")):
            self.assertEqual(verdict, self.verdict({"dev.json": "a", name: "a"}, files=files), name)

    def test_a_word_of_all_paths_is_not_left_over(self):
        files = {f"app/{name}.tfvars": 'stage = "a"' for name in ("dev", "prod")}
        self.assertEqual("pass", self.verdict({"shop-dev.json": "a", "shop-prod.json": "a"}, files=files))


class TheOnlyPlanIsNotCalledDefault(Covering):

    def loss(self, name):
        """Return the report on a sure loss, with one plan of that name."""
        self.edit('"«a¦b»-${var.stage}"', f"# {name}\n", {})
        self.put()
        self.files({f"plans/{name}": shown("dev", "b-dev", owner="a", bucket={"references": ["var.stage"]})})
        return self.report()

    def test_it_has_the_stage_that_its_path_names(self):
        for name, stage in (("dev.json", "dev"), ("plan-staging.json", "staging")):
            self.assertRegex(self.loss(name), rf"fail plan app \({stage}\).*fail forecast app \(others\)")

    def test_or_no_name_at_all(self):
        told = self.loss("a.json")
        self.assertNotIn("default", told)
        self.assertIn("In the planned environment, an environment without a plan, that replaces", told)

    def test_its_name_does_not_change_the_comment_that_accepts_the_loss(self):
        self.assertEqual(*(re.search("# minigraph:ignore.*REASON", self.loss(name))[0] for name in ("dev.json", "a.json")))
