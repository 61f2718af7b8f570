"""Reports on many stacks and environments: short, and never at the cost of production."""
from check.effects import BACKEND, bucket
from check.ways_out import CALL, LOSS, MAJOR, READER, REMOTE, STAGE, TWO, Following
from native import block

NAMES = "alpha beta demo dev int nonprod preproduction production".split()
STAGED_LOSS = STAGE + bucket('"«a¦b»-${var.stage}"')
DOUBT = STAGE + block("data.aws_ssm_parameter.a", 'name = "a"') + bucket('«"a"¦data.aws_ssm_parameter.a.type»')


def in_each_environment(text, stacks=("app",)):
    files = {f"{stack}/{name}.tfvars": f'stage = "{name}"' for stack in stacks for name in NAMES}
    return {**files, **{f"{stack}/main.tf": text for stack in stacks}}


class Reading(Following):

    def text(self, *options):
        return " ".join(self.run_main("review", "-since=HEAD", *options).out.split())

    def comment(self, *options):
        return self.text("-format=markdown", *options)


class Production(Reading):

    def test_its_values_are_the_first_that_are_shown(self):
        self.change(in_each_environment(STAGED_LOSS))
        self.commit({})
        for told in (self.text("-since=HEAD~"), self.comment("-since=HEAD~")):
            self.assertRegex(told.partition('"a-')[2], "^production")

    def test_it_is_chosen_among_environments_with_equal_stakes(self):
        self.change(in_each_environment(STAGED_LOSS, ["."]))
        done = self.run_main("order", "-since=HEAD")
        self.assertIn("It is for the environment production.", done.out + done.err)

    def test_it_also_comes_first_where_each_environment_is_a_folder(self):
        calls = {f"live/{name}/main.tf": CALL.replace("../", "../../") for name in NAMES}
        self.change({**calls, "modules/m/main.tf": LOSS})
        self.assertIn("| `live/production`, `live/alpha`", self.comment())
        self.assertIn("In module.m of live/production,", self.text())
        self.assertIn("Destroyed in live/production,", self.text())
        self.assertIn(f"stakes={len(NAMES)}:", self.text())
        self.assertIn("Inside live/production,", self.run_main("diff").out)

    def test_its_finding_is_not_the_one_that_is_folded(self):
        self.change({f"{name}/main.tf": LOSS for name in NAMES})
        self.assertIn("`production/main.tf", self.comment().partition("<details>")[0])
        self.assertIn("at production/main.tf", self.text())

    def test_it_is_named_among_the_readers_of_an_output(self):
        readers = {f"{name}/main.tf": READER for name in NAMES}
        self.change({**readers, "app/main.tf": BACKEND + block('output "o"', "value = «1¦2»")})
        self.assertIn("in production, alpha,", self.text())

    def test_a_finding_in_a_shared_module_does_not_give_it_the_name_of_another(self):
        call = STAGE + block('module "m"', 'source = "../modules/m"', "stage = var.stage")
        self.change({"app/main.tf": call, "app/dev.tfvars": 'stage = "dev"', "modules/m/main.tf": STAGED_LOSS,
                     "web/main.tf": call, "web/prod.tfvars": 'stage = "prod"'})
        self.assertRegex(self.text(), r"In module.m of web \(prod\), app \(dev\), that replaces")

    def test_the_option_all_names_each_environment(self):
        self.change(in_each_environment(STAGE + LOSS))
        heading = self.text("-all").partition("Destroyed in app (")[2].partition(")")[0]
        self.assertEqual(NAMES, sorted(heading.split(", ")))


class EqualRows(Reading):

    def test_those_of_two_stacks_share_a_line_that_names_both(self):
        self.change(in_each_environment(STAGED_LOSS, ("app", "web")))
        self.assertIn("| `app`, `web` | production, alpha, beta and 5 more, each | 1 | 0 | **1** |", self.comment())

    def test_what_one_reason_accepts_stands_once(self):
        self.after(self.change(in_each_environment(STAGED_LOSS, ("app", "web"))))
        self.assertIn(f"aws_s3_bucket.a in app, web ({', '.join(NAMES)}): We have read", self.text())
        self.assertEqual(1, self.comment().count("We have read"))


class WhatIsAccepted(Reading):

    def test_a_risk_names_its_environments(self):
        answer = self.after(self.change({**TWO, "app/main.tf": DOUBT}))
        self.assertEqual(["dev.tfvars", "prod.tfvars"], [each["environment"] for each in answer["accepted"]])
        self.assertIn("in app (dev, prod) (possible-loss)", self.text())

    def test_so_does_a_finding_that_is_no_loss(self):
        role = block("aws_iam_role.a", 'name = "a"', 'path = var.stage == "prod" ? "«/a/¦/b/»" : "/"',
                     "lifecycle { create_before_destroy = true }")
        self.after(self.change({**TWO, "app/main.tf": STAGE + role}))
        self.assertIn("in app (prod) (name-taken)", self.text())

    def test_a_finding_of_the_change_is_shown_also_if_its_comment_names_no_rule(self):
        role = block("aws_iam_role.a", 'name = "a"', 'path = "«/a/¦/b/»"', "lifecycle { create_before_destroy = true }")
        self.change({"app/main.tf": "«¦# minigraph:ignore It is gone.\n»" + role})
        self.assertIn("(name-taken): It is gone.", self.text())

    def test_each_environment_keeps_its_own_reason(self):
        start = "# minigraph:ignore rule=possible-loss environment"
        comments = f"«¦{start}=dev Empty.\n{start}=prod Saved.\n»"
        answer = self.change({**TWO, "app/main.tf": DOUBT.replace("resource", comments + "resource")})
        self.assertEqual(["Empty.", "Saved."], [each["reason"] for each in answer["accepted"]])

    def test_the_risk_of_a_row_that_no_environment_chooses_gets_the_name_of_none(self):
        table = block("locals", 'names = { dev = "a", prod = "a", live = "«a¦b»" }')
        answer = self.change({**TWO, "app/main.tf": STAGE + table + bucket("local.names[var.stage]")})
        self.assertNotIn("environment=", self.text())
        self.assertIn("| dev, prod, each |", self.comment())
        self.after(answer)
        self.assertIn("aws_s3_bucket.a in app (assumption)", self.text())

    def test_a_plain_comment_does_not_make_an_uncertain_loss_harmless(self):
        for text in (DOUBT, STAGE + block("acme_thing.a", "size = «1¦2»")):
            self.change({**TWO, "app/main.tf": text.replace("resource", "«¦# minigraph:ignore It is empty.\n»resource")})
            for told in (self.text(), self.comment()):
                self.assertRegex(told, r"This change passes.* in app \(dev, prod\) \S+: It is empty.")
                self.assertNotRegex(told, "harmless|Nothing is lost")

    def test_a_risk_is_not_called_harmless_and_its_objects_stay_in_sight(self):
        self.after(self.change({**TWO, "app/main.tf": DOUBT}))
        self.assertNotIn("harmless", self.comment())
        self.assertIn("-/+ aws_s3_bucket.a (uncertain)", self.text())


class WhatIsNotChecked(Reading):

    def test_it_is_never_said_to_destroy_or_change_nothing(self):
        answer = self.change({"app/main.tf": MAJOR + bucket('"a"')})
        self.assertIn("| **?** | 🟡", self.comment())
        self.after(answer)
        self.assertIn("No resource is known to change.", self.comment())

    def test_its_row_is_not_equal_to_one_that_is_checked(self):
        text = bucket('"a"') + "«¦# minigraph:ignore\n»" + block("aws_iam_role.a")
        self.change({"app/main.tf": text, "web/main.tf": MAJOR + text})
        self.assertIn("| `web` | 0 | 0 | **?** |", self.comment())

    def test_comments_that_are_all_needed_are_one_paste(self):
        self.change({"app/main.tf": REMOTE, "web/main.tf": REMOTE.replace("2»", "3»")})
        self.assertRegex(self.text(), r"Add this to [^#]*.minigraph.hcl, [^#]*# [^#]*stack=app [^#]*# [^#]*stack=web ")

    def test_the_advice_on_a_row_speaks_only_of_fields_that_it_has(self):
        self.change({"app/main.tf": block("awscc_s3_bucket.a", 'bucket_name = "«a¦b»"')})
        self.assertIn('later changes. Look up the arguments in the provider\'s documentation, and remove from "updates" each'
                      " argument that forces a replacement. For", self.text())
