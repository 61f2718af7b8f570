"""Each file that is meant as a plan is read, and goes to the run that it singles out."""
import gzip
import json
import lzma
import os
import random
import shutil
import zipfile
from unittest import mock

from check.planning import ENVIRONMENTS, Planning, shown
from support import main, sampled, unwrapped

LOSS = json.dumps(shown("prod", "b")).encode()


class NothingThatIsMeantAsAPlanIsPassedOver(Planning):

    def setUp(self):
        super().setUp()
        self.edit('"${var.owner}-${var.stage}"')

    def beside_dev(self, files):
        self.put(dev=shown())
        self.files({f"plans/{name}": text for name, text in files.items()})
        return self.run_main("review", "-since=HEAD", "-plan=plans")

    def test_a_shell_pattern_may_name_several(self):
        self.put(dev=shown(), prod=shown("prod", "b"))
        self.assertEqual(2, self.reviewed({}, "-plan", "plans/app/dev/any.json", "plans/app/prod/any.json")[0])

    def test_a_compressed_one_is_read(self):
        self.assertEqual(2, self.beside_dev({"app/prod/a.gz": gzip.compress(LOSS)}).status)

    def test_so_is_a_text_that_has_no_better_form_beside_it(self):
        text = '  # aws_s3_bucket.a must be replaced\n-/+ resource "a" "b" {\n}\nPlan: 1 to add, 0 to change, 1 to destroy.'
        self.assertEqual(2, self.beside_dev({"app/prod/plan.txt": text}).status)

    def test_one_that_cannot_be_read_is_an_error(self):
        for name, text in (("plan.out", ""), ("prod.plan", ""), ("any.json", ""), ("tfplan.xz", lzma.compress(LOSS)),
                           ("plan.json", "Error: no credentials")):
            ran = self.beside_dev({f"app/prod/{name}": text})
            self.assertEqual((1, True), (ran.status, f"prod/{name}" in ran.err), name)

    def test_so_is_a_link_to_nothing(self):
        for name in ("plans/app/prod", "plans/app/tfplan"):
            self.put(dev=shown())
            os.symlink("nowhere", self.path(name))
            self.assertIn(name, self.refused("review", "-plan=plans"))

    def test_and_an_archive_of_several(self):
        with zipfile.ZipFile(self.path("all.zip"), "w") as archive:
            for name in ("dev.tfplan", "prod.tfplan"):
                archive.writestr(name, gzip.compress(LOSS))
        self.assertIn("several", self.refused("review", "-plan=all.zip"))

    def test_what_only_lies_beside_plans_is_none(self):
        files = {"app/dev/._tfplan": b"\0\5\26\7", "app/dev/plan.err": "", "plan.md": "Plan: 1 to add", "a.zip": b"PK\3\4",
                 "prices/plan.json": {"tier": 1}, "plan.txt": "No changes. Plan: 1 to add"}
        self.assertEqual(0, self.beside_dev(files).status)

    def test_nor_is_a_log_a_comment_or_a_program_that_has_the_word_in_its_name(self):
        for name, text in (("app/dev/plan_error.txt", ""), ("app/dev/plan_comment.txt", "Plan: 1 to add"),
                           ("reports/plan-summary.txt", "No changes. "), ("plan-errors-dev.log", ""),
                           ("bin/terraform-plan-summary", b"\x7fELF\0"), ("bin/tf-plan", "#!/bin/sh\necho Error: no")):
            self.assertEqual(0, self.beside_dev({name: text}).status, name)
        for name in ("prod.tfplan", "plan-prod-eu.txt", "tfplan-network"):
            self.assertEqual(1, self.beside_dev({f"app/dev/{name}": ""}).status, name)

    def test_folders_that_link_to_each_other_are_searched_once(self):
        self.beside_dev({f"{number}/log": "a" for number in range(12)})
        for one in range(12):
            for other in range(12):
                os.symlink(f"../{other}", self.path(f"plans/{one}/{other}"))
        self.done("review", "-plan=plans")

    def test_a_plan_has_a_limit_of_size(self):
        with mock.patch.object(main, "MAX_PLAN_FILE", 100):
            self.assertRegex(unwrapped(self.beside_dev({}).err), "any.json is larger than the limit")

    def test_a_text_needs_the_directory_of_its_stack(self):
        self.files({"plan.txt": "No changes. Your infrastructure matches the configuration."})
        self.assertIn("-chdir", self.refused("review", "-plan=plan.txt", "-environment=dev"))


class APlanIsTakenWhereItLies(Planning):

    def settled(self, files, *words):
        """Return the file of each settled environment."""
        self.files(files)
        answer = self.reviewed({}, "-plan=.", *words)[1]
        self.git("clean -qfdx")
        return {each["environment"]: os.path.relpath(each["plan"], self.directory)
                for each in answer["evidence"] if each["from"] == "plan"}

    def test_side_by_side_in_artifacts_or_in_a_cache(self):
        self.edit()
        for form in ("app/{}.tfplan", "plan-{}/tfplan", "app/plans/{}.json", "app/build/{}.json", "app/plan-{}/a.json",
                     "out/app/{}/a.json", "app/.terragrunt-cache/a/b/{}.tfplan"):
            files = {name: form.format(name) for name in ("dev", "prod")}
            self.assertEqual(files, self.settled({file: shown(name) for name, file in files.items()}))

    def test_its_name_is_its_environment_if_no_file_knows_one(self):
        self.edit(files={})
        files = {"app/dev.tfplan": shown(), "app/prod.tfplan": shown("prod")}
        self.assertEqual(["dev", "prod"], [*self.settled(files)])
        self.files(files)
        self.assertRegex(unwrapped(self.done("review", "-plan=.")), r"app \(dev\).*app \(prod\)")

    def test_an_option_chooses_among_them(self):
        self.edit()
        self.assertEqual(["prod"], [*self.settled({"app/dev.tfplan": shown(), "app/prod.tfplan": shown("prod")},
                                                  "-environment=prod")])

    def test_but_it_leaves_out_no_plan_whose_variable_names_the_chosen_environment(self):
        self.edit()
        self.files({"plan-dev-portal/a.json": shown("prod", "b"), "plan-dev/a.json": shown()})
        self.assertEqual(2, self.reviewed({}, "-plan=.", "-environment=prod")[0])

    def test_its_values_overrule_its_name_only_if_another_run_sets_them(self):
        self.edit()
        self.assertEqual({"prod": "app/dev.json"}, self.settled({"app/dev.json": shown("prod")}))

    def test_a_twin_stack_that_sets_none_does_not_get_it(self):
        self.edit(files={})
        stack = self.text("app/main.tf").replace("lower(var.owner)", "«var.owner¦lower(var.owner)»")
        self.edit(files={"app/main.tf": "", "dev/main.tf": stack, "prod/main.tf": stack, "dev/terraform.tfvars": 'stage = "dev"'})
        self.assertEqual({}, self.settled({"plan-dev/a.json": shown("pr12")}))

    def test_a_log_a_copy_and_the_files_of_the_repository_are_no_further_plans(self):
        self.edit(files={**ENVIRONMENTS, "policy/prod.json": json.dumps(shown("prod")), "mock-tfplan.json": "{}"})
        log = "No changes. Your infrastructure matches the configuration."
        with zipfile.ZipFile(self.path("backup-plan.zip"), "w") as archive:
            archive.writestr("index.py", "pass")
        files = {"app/dev.tfplan": shown(), "app/dev.plan.log": log, "logs/plan-dev.txt": log, "app/plan_stderr.txt": "",
                 "a/.terragrunt-cache/b/c/app/dev.tfplan": shown(), "app/.terragrunt-cache/b/c/dev.tfplan": ""}
        self.assertEqual({"dev": "app/dev.tfplan"}, self.settled(files))

    def test_nor_is_the_test_data_of_a_module_in_the_cache(self):
        for source, own, data in (("tfr:///a/b/c?version=1.0.0", "tfplan", "tests/data/plan.json"),
                                  ("git::https://h.example/a.git//m?ref=v1", "m/plans/tfplan", "m/policy/tfplan"),
                                  ("../m", "tfplan", "sample.json")):
            self.edit(files={"u/terragrunt.hcl": f'terraform {{ source = "{source}" }}', "m/sample.json": LOSS.decode(),
                             "m/main.tf": "# A module"})
            self.files({f"u/.terragrunt-cache/a/b/{own}": shown(), f"u/.terragrunt-cache/a/b/{data}": LOSS})
            answer = self.reviewed({}, "-plan=.")[1]
            self.assertEqual([own], [each["plan"].partition("/a/b/")[2] for each in answer["evidence"] if each["plan"]])
            self.git("clean -qfdx")

    def test_a_plan_in_a_download_of_which_git_cannot_say_what_it_tracks_still_counts(self):
        self.edit(files={"u/terragrunt.hcl": 'terraform { source = "git::https://h.example/a.git?ref=v1" }'})
        self.files({"u/.terragrunt-cache/a/b/tfplan": LOSS, "u/.terragrunt-cache/a/b/.git": "gitdir: gone"})
        self.assertEqual(2, self.reviewed({}, "-plan=.")[0])

    def test_each_that_fits_several_runs_is_named_and_its_loss_counts(self):
        self.edit(files={f"app/{name}.tfvars": 'stage = "dev"' for name in ("dev", "prod")})
        self.files({"plans/one.json": shown(), "plans/two.json": shown(new="b")})
        self.assertRegex(self.report(), r"loses data.*one\.json.*two\.json fits no single")

    def test_it_never_settles_a_run_that_neither_its_content_nor_its_path_singles_out(self):
        draw = random.Random(173)
        for _ in sampled(range(8), 1):
            stages = {name: draw.choice("aab") for name in ["dev", *draw.sample(["prod", "prod-eu", "pre-prod", "qa"], 2)]}
            shutil.rmtree(self.path("app"), ignore_errors=True)
            self.edit(files={f"app/{name}.tfvars": f'stage = "{stage}"' for name, stage in stages.items()})
            for _ in range(5):
                origins = {}
                for number, name in enumerate(draw.sample(sorted(stages), draw.randint(1, 3))):
                    label = draw.choice([name, name, f"job{number}", f"dev-qa-prod-preprod-{number}"])
                    origins[draw.choice(["app/{}.tfplan", "plan-{}/tfplan", "out/{}.json"]).format(label)] = name, label
                singled_out = {name: file for file, (name, label) in origins.items()
                               if label == name or [*stages.values()].count(stages[name]) == 1}
                self.assertEqual(singled_out, self.settled({file: shown(stages[name]) for file, (name, _) in origins.items()}),
                                 stages)


class AJobNeedsNoPlanForWhatItDoesNotCheck(Planning):

    def twins(self):
        self.edit(files={})
        stack = self.text("app/main.tf").replace("lower(var.owner)", "«var.owner¦lower(var.owner)»")
        self.edit(files={"app/main.tf": "", "envs/dev/main.tf": stack, "envs/prod/main.tf": stack})

    def status(self, *words):
        return self.run_main("review", "-since=HEAD", "-fail-on=risk", *words).status

    def test_none_if_no_stack_is_touched(self):
        for name, status in (('"a"', 0), ('"a"\nforce_destroy = «true¦false»', 1)):
            self.edit(name, files={"README.md": "«a¦b»"})
            self.assertEqual([status] * 4, [self.status(f"-plan={each}") for each in (".", "plans", "a.tfplan", "*/tfplan")])

    def test_a_path_narrows_the_check(self):
        self.twins()
        self.files({"envs/dev/tfplan": shown()})
        for plan in (".", "envs/dev", "envs/dev/tfplan", "envs/*/tfplan"):
            self.assertEqual([3, 0], [self.status(f"-plan={plan}", *paths) for paths in ([], ["envs/dev"])], plan)

    def test_but_gets_no_plan_of_a_twin(self):
        self.twins()
        self.files({"envs/dev/tfplan": shown()})
        self.assertEqual([1, 1], [self.status(f"-plan={each}", "envs/prod") for each in (".", "envs/dev/tfplan")])
        self.files({"dev-x.json": shown()})
        self.assertEqual(3, self.status("-plan=dev-x.json", "envs/prod"))

    def test_nor_its_loss(self):
        self.twins()
        self.files({"envs/dev/tfplan": shown(new="b"), "envs/prod/tfplan": shown("prod")})
        self.assertEqual([2, 0], [self.status("-plan=.", f"envs/{each}") for each in ("dev", "prod")])

    def test_a_pattern_names_all_plans_whoever_expands_it(self):
        self.twins()
        self.files({"envs/dev/tfplan": shown(new="b"), "envs/prod/tfplan": shown("prod")})
        for words in (["envs/*/tfplan"], ["**/tfplan"], [self.path("envs/*")], ["envs/dev", "envs/prod"]):
            answer = self.reviewed({}, "-plan", *words)[1]
            self.assertEqual(("fail", ["plan"] * 2), (answer["verdict"], [each["from"] for each in answer["evidence"]]), words)

    def test_a_plan_that_a_wrapper_has_printed_twice_counts_once(self):
        self.edit(files={})
        plan = json.dumps(shown("prod", owner="100%"))
        for second, status in ((plan, 0), (plan.replace("%", "%25"), 0), (LOSS.decode(), 1)):
            self.files({"a.json": f"[command]terraform-bin show -json tfplan\n{plan}\n::debug::stdout: {second}%0A\n"})
            self.assertEqual(status, self.status("-plan=a.json"))


class AStackMayBeNamedLikeAFormat(Planning):

    def test_and_its_name_in_a_path_singles_it_out(self):
        self.edit(files={})
        stack = self.text("app/main.tf").replace("lower(var.owner)", "«var.owner¦lower(var.owner)»")
        self.edit(files={"app/main.tf": "", "cache/main.tf": stack, "log/main.tf": stack})
        self.assertEqual("pass", self.reviewed({f"plans/{name}.json": shown("prod") for name in ("cache", "log")},
                                               "-plan=plans")[1]["verdict"])
