"""Which files count as the pipeline's, and what it costs to read them."""
import sys
from unittest import mock

from native import ROOT_MODULE, Committed, Edited, block
from support import main

STACK = ROOT_MODULE + block('variable "stage"', 'default = "dev"') + block("aws_db_instance.a", "storage_encrypted = false")
SETS_STAGE = "export TF_VAR_stage=prod\n"


class APipelineFile(Committed):

    def verdict(self, texts):
        """Return the verdict on an edit that is a loss only if something sets the variable."""
        self.commit({"main.tf": STACK, **texts})
        return self.reviewed({"main.tf": STACK.replace("false", 'var.stage != "dev"')})[1]["verdict"]

    def test_it_is_a_script_that_a_clone_has(self):
        for name in (".env", "bin/deploy"):
            self.setUp()
            self.assertEqual("risk", self.verdict({name: SETS_STAGE}))

    def test_also_in_the_encoding_of_powershell(self):
        self.assertEqual("risk", self.verdict({"deploy.ps1": '$env:TF_VAR_stage = "prod"'.encode("utf-16")}))

    def test_or_one_that_is_yet_to_be_added(self):
        self.assertEqual("pass", self.verdict({}))
        self.assertEqual("risk", self.reviewed({"deploy.sh": SETS_STAGE})[1]["verdict"])

    def test_a_file_that_git_ignores_is_none(self):
        self.assertEqual("pass", self.verdict({".gitignore": ".env\nlocal/\n", ".env": SETS_STAGE, "local/a.sh": SETS_STAGE}))

    def test_nor_is_a_program_of_which_only_the_start_is_read(self):
        with mock.patch.object(main, "read_bytes", wraps=main.read_bytes) as read:
            self.assertEqual("pass", self.verdict({"ci/tofu.sh": b"\x7fELF\2\1\1" + bytes(10_000) + SETS_STAGE.encode()}))
        sizes = [each.args[1] for each in read.call_args_list if each.args[0].endswith("tofu.sh")]
        self.assertLessEqual(max(sizes), main.BYTES_THAT_TELL_BINARY)

    def test_one_beyond_the_limit_may_set_any_variable(self):
        with mock.patch.object(main, "MAX_PIPELINE_FILE", 100):
            self.assertEqual("pass", self.verdict({"scripts/seed": "data\n" * 21}))
            self.assertEqual("risk", self.verdict({"deploy.sh": "true\n" * 21}))

    def test_also_under_an_unusual_name_if_it_passes_one(self):
        with mock.patch.object(main, "MAX_PIPELINE_FILE", 100):
            self.assertEqual("risk", self.verdict({"Dockerfile": "RUN true\n" * 21 + "RUN terraform apply -var stage=a\n"}))

    def test_but_its_own_edit_is_no_risk(self):
        self.commit({"main.tf": STACK, "load.sh": "cat seed.sql | psql\n", "seed.sql": "data\n" * 21})
        with mock.patch.object(main, "MAX_PIPELINE_FILE", 100):
            self.assertEqual("pass", self.reviewed({"seed.sql": "more\n" * 21})[1]["verdict"])

    def test_so_may_such_a_file_that_a_script_sources(self):
        with mock.patch.object(main, "MAX_PIPELINE_FILE", 100):
            self.assertEqual("risk", self.verdict({"deploy.sh": "source prod.conf\n", "prod.conf": "true\n" * 21}))


class AnExchangedValue(Committed):
    STACK = ROOT_MODULE + block('variable "stage"', 'default = "dev"') + block("aws_s3_bucket.a", "bucket = var.stage")

    def is_seen(self, name, text):
        self.setUp()
        self.commit({"main.tf": self.STACK, name: text.replace("VALUE", "blue")})
        self.assertEqual("risk", self.reviewed({name: text.replace("VALUE", "green")})[1]["verdict"], text)

    def test_inside_a_condition_of_github(self):
        self.is_seen(".github/workflows/apply.yml", "jobs:\n  a:\n    steps:\n      - run: terraform apply"
                     " -var=\"stage=${{ github.ref == 'main' && 'VALUE' || 'dev' }}\"\n")

    def test_as_a_default_in_make_or_a_shell(self):
        self.is_seen("Makefile", "export TF_VAR_stage ?= VALUE\napply:\n\tterraform apply\n")
        self.is_seen("deploy.sh", ': "${STAGE:=VALUE}"\nterraform apply -var "stage=$STAGE"\n')

    def test_after_a_message_in_the_same_command(self):
        self.is_seen("Makefile", 'apply:\n\t@echo "a; b"; echo c; \\\n\tterraform apply -var stage=VALUE\n')

    def test_in_a_parameter_of_jenkins_that_has_a_description(self):
        self.is_seen("Jenkinsfile", "string(name: 'STAGE', description: 'Which', defaultValue: 'VALUE')\n"
                     'sh "terraform apply -var stage=${params.STAGE}"\n')

    def test_beside_or_below_its_name_in_yaml(self):
        self.is_seen("buildspec.yml", "variables:\n  - Name: TF_VAR_stage\n    Value: VALUE\n")
        self.is_seen(".drone.yml", "environment:\n  TF_VAR_stage:\n    from_secret: VALUE\n")

    def test_in_a_workflow_of_circleci(self):
        self.is_seen(".circleci/config.yml", "jobs:\n  apply:\n    steps:\n"
                     "      - run: terraform apply -var stage=<< parameters.stage >>\n"
                     "workflows:\n  all:\n    jobs:\n      - apply: {stage: VALUE}\n")


class ADroppedValue(Edited):
    """A job for prod is edited. Another file, preview.sh, goes on passing the same values."""

    def verdict(self, script, **others):
        return self.answer({
            "app/main.tf": AnExchangedValue.STACK, "app/prod.tfvars": 'stage = "prod"',
            "preview.sh": "terraform plan -var stage=blue -var-file=prod.tfvars\n", "release.sh": script,
            **{f"{name}.sh": text for name, text in others.items()}})["verdict"]

    def test_is_a_risk_although_another_file_passes_that_very_value(self):
        for script in ("terraform apply« -var stage=blue¦»", "terraform apply« -var-file=prod.tfvars¦»",
                       "«export TF_VAR_stage=blue\n¦»tofu apply", "«export TF_VAR_stage=blue\n¦»make apply"):
            self.assertEqual("risk", self.verdict(script), script)

    def test_also_if_its_own_file_keeps_another_value(self):
        for script in ("terraform init -backend-config=s3.hcl\nterraform apply« -var-file=prod.tfvars¦»",
                       "terraform apply -var stage=test\nterraform apply« -var stage=blue¦»"):
            self.assertEqual("risk", self.verdict(script), script)

    def test_but_not_if_terraform_is_no_longer_run_with_it(self):
        for script in ("«terraform apply -var stage=blue¦»", "«terraform apply -var stage=blue¦echo done»",
                       "terraform apply -var stage=test«\nterraform apply -var stage=blue¦»"):
            self.assertEqual("pass", self.verdict(script), script)

    def test_nor_if_a_file_that_never_names_terraform_keeps_another_value(self):
        self.assertEqual("pass", self.verdict("TF_VAR_stage=test make apply«\nTF_VAR_stage=green make apply¦»"))

    def test_nor_if_it_moves_to_another_file(self):
        self.assertEqual("pass", self.verdict("«export TF_VAR_stage=green¦. ./values.sh»\nterraform apply",
                                              values="«¦export TF_VAR_stage=green»"))


class ADeletedTfvarsFileHasMovedOnlyIfTheChangeAddsWhatTakesItsPlace(Edited):
    FILES = {"app/main.tf": AnExchangedValue.STACK + block('variable "size"', "default = 1"),
             "app/env/prod/terraform.tfvars": 'stage = "prod"', "app/uat.tfvars": 'stage = "uat"«¦\nsize = 2»',
             "app/env/dev/terraform.tfvars": '«stage = "dev"¦»', "app/common.tfvars": "«size = 1¦»"}

    def is_reported(self, options, added="", text='stage = "dev"', script="terraform apply -var-file={}", more=()):
        files = {**self.FILES, "deploy.sh": script.format(options), **dict(more)}
        return "deploy.sh" in self.left_out(files | ({f"app/{added}": f"«¦{text}»"} if added else {}))

    def test_a_switch_to_a_file_that_exists_already_is_a_risk_however_it_is_spelled(self):
        for path in ("uat.tfvars", "env/prod/terraform.tfvars", "./env/prod/terraform.tfvars", '"$PWD/uat.tfvars"',
                     "env/$STAGE/terraform.tfvars", "$STAGE.tfvars", "../app/env/dev/../prod/terraform.tfvars"):
            self.assertTrue(self.is_reported(f"«env/dev/terraform.tfvars¦{path}»"), path)

    def test_also_if_the_change_adds_another_file_of_that_name(self):
        for folder in ("prod", "$STAGE"):
            self.assertTrue(self.is_reported(f"env/«dev¦{folder}»/terraform.tfvars", "env/qa/terraform.tfvars"), folder)

    def test_also_if_another_job_passes_that_file_already(self):
        script = ("terraform apply -var-file=«env/dev/terraform¦uat».tfvars{0}\n"
                  "terraform apply -var-file=uat.tfvars{0}")
        self.assertTrue(self.is_reported("« -var-file=common.tfvars¦»", "common.auto.tfvars", "size = 1", script))

    def test_a_job_may_follow_its_file_to_a_new_path(self):
        for path in ("env/test/terraform.tfvars", "./env/test/terraform.tfvars", "$TOP/app/env/test/terraform.tfvars",
                     "/workspace/app/env/test/terraform.tfvars"):
            self.assertFalse(self.is_reported(f"«env/dev/terraform.tfvars¦{path}»", "env/test/terraform.tfvars"), path)

    def test_even_if_a_stack_in_which_it_does_not_run_has_that_path_already(self):
        other = {"db/main.tf": AnExchangedValue.STACK, "db/dev.tfvars": 'stage = "dev"'}
        self.assertEqual([False, True], [
            self.is_reported("«env/dev/terraform¦dev».tfvars", "dev.tfvars", script=script, more=other)
            for script in ("terraform -chdir=app apply -var-file={}", "terraform -chdir=$STACK apply -var-file={}")])

    def test_a_job_may_not_drop_a_file_whose_variables_no_new_file_sets(self):
        for added in ((), ("other.auto.tfvars", 'stage = "a"'), ("sizes.tfvars", "size = 1")):
            self.assertTrue(self.is_reported("uat.tfvars« -var-file=common.tfvars¦»", *added), added)
            self.assertTrue(self.is_reported("", *added, script="terraform apply« -var-file=common.tfvars¦»"), added)

    def test_nor_one_that_is_only_edited(self):
        options = "env/prod/terraform.tfvars« -var-file=uat.tfvars¦»"
        self.assertTrue(self.is_reported(options, "a.auto.tfvars", 'stage = "a"\nsize = 1'))

    def test_the_file_that_one_job_follows_excuses_no_other_job_that_drops_it(self):
        script = ("terraform apply -var-file=uat.tfvars -var-file=«¦env/»common.tfvars\n"
                  "terraform apply -var-file=env/prod/terraform.tfvars{}")
        self.assertEqual([True, False], [
            self.is_reported(options, "env/common.tfvars", "size = 1", script)
            for options in ("« -var-file=common.tfvars¦»", " -var-file=«¦env/»common.tfvars")])

    def test_a_job_may_go_together_with_its_file(self):
        self.assertFalse(self.is_reported("", script="terraform init«\nterraform apply -var-file=common.tfvars¦»"))


class ATfvarsFileThatTerraformNowLoadsByItself(Edited):
    """It reaches prod too, although only the job of dev passed it."""

    FILES = {"app/main.tf": AnExchangedValue.STACK, "app/prod.tfvars": "# nothing", "app/common.tfvars": '«stage = "a"¦»',
             "prod.sh": "terraform -chdir=app apply -var-file=prod.tfvars"}

    def is_reported(self, name, script):
        found = self.answer({**self.FILES, f"app/{name}": '«¦stage = "a"»', "dev.sh": script})
        return any(each["what"] == "dev.sh" for each in found["stakes"])

    def test_is_a_risk_also_if_the_job_follows_it(self):
        self.assertTrue(self.is_reported("common.auto.tfvars", "terraform -chdir=app apply -var-file=common«¦.auto».tfvars"))

    def test_casts_no_doubt_on_a_job_that_follows_another_file(self):
        for added in ("app/team.auto.tfvars", "net/terraform.tfvars"):
            found = self.answer({**self.FILES, "net/main.tf": AnExchangedValue.STACK, added: "«¦# nothing yet»",
                                 "app/shared.tfvars": '«¦stage = "a"»',
                                 "dev.sh": "terraform -chdir=app apply -var-file=«common¦shared».tfvars"})
            self.assertNotIn("dev.sh", [each["what"] for each in found["stakes"]], added)

    def test_unlike_one_that_a_job_still_has_to_name(self):
        for name in ("shared.tfvars", "env/common.auto.tfvars"):
            self.assertFalse(self.is_reported(name, f"terraform -chdir=app apply -var-file=«common.tfvars¦{name}»"), name)


class TheWorkOnAScript(Committed):

    def test_a_quote_that_ends_on_a_later_line_is_not_searched_in_every_way(self):
        command = 'USAGE="' + "\\n $(date -u) " * 200
        self.assertEqual(["USAGE"], [each.name for each in main.values_in_command(command)])

    def calls_for(self, size):
        """Return how many calls main.py makes in a check beside a script with so many variables.

        Calls inside the standard library do not count: it polls until git has ended.
        """
        script = "".join(f"export TF_VAR_v{at}=1\ncd app\nterraform apply\n" for at in range(size))
        self.commit({"app/main.tf": STACK, "deploy.sh": script})
        self.files({"app/main.tf": STACK.replace("false", "true")})
        calls = []
        sys.setprofile(lambda frame, *_: calls.append(frame.f_globals is vars(main)))
        try:
            self.run_main("review", "-since=HEAD")
        finally:
            sys.setprofile(None)
        return sum(calls)

    def test_a_line_that_repeats_a_variable_is_kept_once(self):
        self.commit({"main.tf": STACK, "deploy.sh": "terraform apply" + " -var stage=a" * 5000})
        self.assertEqual(1, len(main.inputs_by_name(main.Snapshot(self.directory))["TF_VAR_stage"]))

    def test_it_grows_no_faster_than_the_script(self):
        self.calls_for(1)  # this fills the caches
        small, medium, large = map(self.calls_for, (100, 200, 400))
        self.assertLess(large - medium, 2.2 * (medium - small))
