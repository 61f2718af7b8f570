"""A fresh plan speaks for its own state and inputs, and for no others."""
import base64
import json

from check.planning import ENVIRONMENTS, LOWER, NAME, OLD_BUCKET, VALUES, VARIABLES, Planning, backend, shown
from native import ROOT_MODULE, block
from support import run


class ItsSilenceHoldsInItsOwnEnvironment(Planning):

    def verdict(self, head, files, folder="."):
        stack = head + VARIABLES + block("aws_s3_bucket.a", f"bucket = {NAME}") + OLD_BUCKET
        self.assertEqual("fail", self.edit(files={"app/main.tf": stack, **files})["verdict"])
        return self.with_plans(**{folder: shown("one" if files.keys() & VALUES.keys() else "dev")})["verdict"]

    def test_a_stack_with_one_state_and_no_input_from_outside_has_no_other(self):
        self.assertEqual("pass", self.verdict(backend("a"), VALUES))

    def test_a_variable_from_outside_keeps_the_loss_as_a_risk(self):
        self.assertEqual("risk", self.verdict(backend("a"), {}))
        self.assertRegex(self.report(), "aws_s3_bucket.old.*declare")

    def test_so_does_a_state_or_a_workspace_or_a_value_of_the_pipeline(self):
        self.assertEqual("risk", self.verdict(ROOT_MODULE, VALUES))
        self.assertEqual("risk", self.verdict(ROOT_MODULE.replace("s3", "local"), VALUES, "dev"))
        self.assertEqual("risk", self.verdict(backend("a") + block("locals", "a = terraform.workspace"), VALUES))
        self.assertEqual("risk", self.verdict(backend("a"), {**VALUES, "app/go.sh": "terraform apply -var stage=$1\n"}, "dev"))

    def test_until_the_environments_are_declared_or_a_comment_accepts_it(self):
        self.verdict(ROOT_MODULE, {})
        self.verdict_with(self.again()["not_compared"][0]["paste"][-1])
        self.assertEqual("pass", self.again()["verdict"])
        self.assertEqual("pass", self.verdict(ROOT_MODULE, {".minigraph.hcl": block('environment "dev"', 'stacks = ["app"]')}))

    def test_an_empty_local_backend_is_one_state_unless_the_plan_is_named_for_an_environment(self):
        for kind, name, verdict in (("local", "plan", "pass"), ("local", "dev", "risk"), ("s3", "plan", "risk")):
            self.verdict(ROOT_MODULE.replace("s3", kind) + f"# {name}\n", VALUES)
            self.put()
            self.files({f"plans/app/{name}.json": shown("one")})
            self.assertEqual(verdict, self.again()["verdict"], (kind, name))

    def test_a_deleted_module_is_such_a_loss_without_being_downloaded(self):
        self.edit(NAME, "«" + block('module "m"', 'source = "a/b/c"') + "¦»", {})
        self.assertEqual("risk", self.with_plans(dev=shown())["verdict"])

    def test_an_update_of_the_edited_argument_is_no_silence(self):
        self.edit('"${var.owner}-${var.stage}«¦-2»"', files={})
        plan = shown(new="acme-dev-2", actions=["update"])
        self.assertEqual("pass", self.with_plans(dev=plan)["verdict"])
        plan["resource_changes"][0]["change"].update(actions=["no-op"], before={"bucket": "acme-dev-2"})
        self.assertEqual("risk", self.with_plans(dev=plan)["verdict"])


class OneThatCreatesWhatShouldExistMayHaveAnotherState(Planning):

    def test_so_it_ends_no_loss_and_no_risk(self):
        for name, new, more in (('"${var.owner}-${var.stage}«¦-2»"', "acme-prod-2", ""), (LOWER, "", ""), (NAME, "", OLD_BUCKET)):
            verdict = self.edit(name, more + block("terraform_data.b"))["verdict"]
            plan = shown("prod", new, actions=["create"], prior_state={})
            plan["resource_changes"].append({"address": "terraform_data.b", "change": {"actions": ["no-op"]}})
            plan["configuration"]["root_module"]["resources"].append({"mode": "managed", "type": "terraform_data", "name": "b"})
            self.assertEqual(verdict, self.with_plans(prod=plan)["verdict"])
            self.assertIn("creates aws_s3_bucket.a, which should exist", self.report())


class OneWithTheValuesOfAnotherEnvironmentIsNotOfThisOne(Planning):

    def verdict(self, planned_owner, prod="", dev=""):
        """Plan both. Prod has the default owner, and the tfvars file of dev sets another."""
        self.setUp()
        stack = ROOT_MODULE + block('variable "stage"') + block('variable "owner"', 'default = "acme"')
        stack += block("aws_s3_bucket.a", 'bucket = "${var.owner}-${«var.stage¦lower(var.stage)»}"')
        self.edit(files={"app/main.tf": stack, "app/prod.tfvars": prod + "\n", "app/dev.tfvars": dev + 'owner = "us"\n'})
        plans = {"dev": shown("a", owner="us"), "prod": shown("b", owner=planned_owner)}
        for plan in plans.values():
            plan["configuration"]["root_module"]["variables"]["owner"] = {"default": "acme"}
        return self.with_plans(**plans)["verdict"]

    def test_also_if_this_one_leaves_them_to_their_defaults(self):
        for prod in ("# all defaults", '«owner = "acme"¦»'):
            self.assertEqual("risk", self.verdict("us", prod), prod)
            self.assertIn("has the variables of dev", self.report())

    def test_a_job_may_still_override_a_default(self):
        self.assertEqual(["pass", "pass"], [self.verdict("acme"), self.verdict("third")])

    def test_even_with_one_value_that_the_other_has_too(self):
        self.assertEqual("pass", self.verdict("us", dev='stage = "a"\n'))


class OnePlanDoesNotSettleTwoRuns(Planning):

    def verdict(self, places, **second):
        plan = shown("one", timestamp="2026-05-04T10:00:00Z")
        self.put()
        self.files({f"plans/{place}/a.json": each for place, each in zip(places, (plan, {**plan, **second}))})
        return self.again()["verdict"]

    def test_of_one_stack(self):
        self.edit(files={})
        self.assertEqual("risk", self.verdict(["app/dev", "app/prod"]))
        self.assertRegex(self.report(), r"is the same as \S*plans/app/dev/a.json")

    def test_nor_of_two_units(self):
        unit = block("terraform", 'source = "../app"') + 'inputs = { stage = "one", owner = get_env("O") }\n'
        module = VARIABLES + block("aws_s3_bucket.a", f"bucket = {LOWER}")
        self.edit(files={"app/main.tf": module, "dev/terragrunt.hcl": unit, "prod/terragrunt.hcl": unit})
        self.assertEqual("risk", self.verdict(["dev", "prod"]))

    def test_equal_plans_from_different_times_are_two(self):
        self.edit(files={})
        self.assertEqual("pass", self.verdict(["app/dev", "app/prod"], timestamp="2026-05-04T10:00:01Z"))

    def test_so_are_different_ones_from_the_same_second(self):
        self.edit(files={})
        self.assertEqual("pass", self.verdict(["app/dev", "app/prod"], **shown("two")))

    def test_a_copy_that_does_not_count_anyway_leaves_the_original_alone(self):
        self.edit()
        plan = shown(timestamp="2026-05-04T10:00:00Z")
        self.assertEqual(["plan", "forecast"], [each["from"] for each in self.with_plans(dev=plan, prod=plan)["evidence"]])


class ItClearsOnlyTheFilesThatItReads(Planning):

    def test_whatever_chooses_the_folder(self):
        for choice in ("terraform.workspace", "lower(var.stage)", "trimspace(terraform.workspace)"):
            name = f'one([for each in fileset({choice}, "*.txt") : file("${{{choice}}}/${{each}}")])'
            self.edit("local.name", block("locals", f"name = {name}"), {"app/dev/a.txt": "acme-dev", "app/prod/a.txt": "«a¦b»"})
            plans = {each: shown(each, bucket={"references": ["local.name"]}) for each in ("dev", "prod")}
            self.assertEqual("risk", self.with_plans(dev=plans["dev"])["verdict"], choice)
            plans["prod"]["resource_changes"][0]["change"].update(actions=["update"], after={"bucket": "b"})
            self.assertEqual("pass", self.with_plans(**plans)["verdict"], choice)


class ANewOutputIsAChangedOutput(Planning):

    def with_reader(self, writer, name='«"acme-dev"¦try(data.terraform_remote_state.a.outputs.id, "acme-dev")»'):
        state = block("data.terraform_remote_state.a", 'backend = "s3"', 'config = { bucket = "states", key = "names" }')
        self.edit("local.name", state + block("locals", f"name = {name}"), {"names/main.tf": writer})
        plan = shown(bucket={"references": ["local.name"]})
        plan["configuration"]["root_module"]["resources"].append({
            "mode": "data", "type": "terraform_remote_state", "name": "a",
            "expressions": {"backend": {"constant_value": "s3"},
                            "config": {"constant_value": {"bucket": "states", "key": "names"}}}})
        answer = self.in_production(plan)
        self.assertIn("plan", [each["from"] for each in answer["evidence"]])
        return answer["verdict"]

    def test_as_the_plan_of_its_reader_still_has_the_fallback(self):
        self.assertEqual("risk", self.with_reader(backend("names") + '«¦output "id" { value = "a" }»'))

    def test_also_in_a_new_stack(self):
        self.assertEqual("risk", self.with_reader("«¦" + backend("names") + 'output "id" { value = "a" }»'))

    def test_an_old_one_is_in_the_plan(self):
        self.assertEqual("pass", self.with_reader(backend("names") + 'output "id" { value = "a" }\n«¦output "b" { value = 1 }»'))

    def test_a_mock_is_such_a_fallback(self):
        source = block("terraform", 'source = "../m"')
        mock = block('dependency "a"', 'config_path = "../names"', 'mock_outputs = { id = "acme" }')
        self.checked("", **{
            "main.tf": "", ".gitignore": "plans\n", "m/main.tf": VARIABLES + block("aws_s3_bucket.a", f"bucket = {NAME}"),
            "names/terragrunt.hcl": "«¦inputs = {}»\n", "names/main.tf": '«¦output "id" { value = "a" }»\n',
            "app/terragrunt.hcl": source + f'«¦{mock}»inputs = {{ stage = "dev", owner = «"acme"¦dependency.a.outputs.id» }}\n'})
        self.assertEqual("risk", self.with_plans(**{".": shown()})["verdict"])


class AValueThatOnlyThePlanHasIsHidden(Planning):

    def test_also_if_it_is_encoded_in_a_block_with_for_each(self):
        for keys in ('["dev"]', "[var.stage]"):
            for function, encode in (("base64encode", lambda text: base64.b64encode(text.encode()).decode()),
                                     ("upper", str.upper)):
                self.edit(f'{function}("${{var.owner}}«1¦2»")\nfor_each = toset({keys})', files={})
                plan = shown(new=encode("hunter2"), owner="hunter", bucket={"references": ["var.owner"]}, prior_state={})
                plan["resource_changes"][0]["address"] += '["dev"]'
                plan["resource_changes"][0]["change"]["before"]["bucket"] = encode("hunter1")
                plan["configuration"]["root_module"]["resources"][0]["for_each_expression"] = {
                    "references": ["var.stage"] if "var" in keys else []}
                self.put(dev=plan)
                for words in (["-since=HEAD"], ["-since=HEAD", "-json"], [], ["-json"]):
                    told = self.run_main("review", "-plan=plans", "-all", *words).out
                    self.assertIn("aws_s3_bucket.a[", told)
                    self.assertNotIn(encode("hunter"), told)

    def test_but_not_the_committed_text_around_it(self):
        text = '"${var.owner}-${var.stage}«¦-2»"'
        for name, more, bucket in ((text, "", ["var.owner", "var.stage"]),
                                   ("local.a", block("locals", f"a = {text}"), ["local.a"])):
            self.edit(name, more)
            self.put(**{each: shown(each, f"hunter22-{each}-2", "hunter22", {"references": bucket}) for each in ("dev", "prod")})
            self.commit({})
            told = self.report("-since=HEAD~", "-format=markdown")
            self.assertIn('"${...}-prod-2"', told)
            self.assertNotRegex(told, "hunter22|sensitive")


class CiMayGiveAPlanItsOwnValues(Planning):

    def source(self, build, files, stage="dev"):
        self.edit(more=block('variable "build"'), files=files)
        plan = shown(stage)
        plan["variables"]["build"] = {"value": build}
        plan["configuration"]["root_module"]["variables"]["build"] = {}
        return self.with_plans(dev=plan)["evidence"][0]["from"]

    def test_it_may_override_a_tfvars_file(self):
        for written, build in (('"local"', "4f26ef0"), ("false", True), ("[1]", [2])):
            self.assertEqual("plan", self.source(build, {"app/terraform.tfvars": f"build = {written}\n"}))

    def test_but_no_value_that_the_change_edits(self):
        self.assertEqual("forecast", self.source("c", {"app/terraform.tfvars": 'build = "«a¦b»"\n'}))

    def test_nor_one_that_tells_environments_apart(self):
        self.assertEqual("forecast", self.source("b", {"app/dev.tfvars": 'build = "a"\n', "app/prod.tfvars": 'build = "b"\n'}))

    def test_nor_one_that_names_what_is_at_risk(self):
        self.assertEqual("forecast", self.source("a", {"app/terraform.tfvars": 'stage = "prod"\n'}))

    def test_a_tfvars_file_that_the_job_writes_is_no_edit(self):
        for name, text in (("job.auto.tfvars", 'stage = "prod"'), ("terraform.tfvars.json", '{"stage": "prod"}'),
                           ("ci.tfvars", 'stage = "prod"'), ("ignored.auto.tfvars", 'stage = "prod"')):
            self.edit(files={".gitignore": f"plans\nignored.*\n# {name}\n"})
            self.files({f"app/{name}": text})
            answer = self.with_plans(dev=shown(), prod=shown("prod"))
            self.assertEqual(("pass", {"plan"}), (answer["verdict"], {each["from"] for each in answer["evidence"]}), name)
            self.git("clean -qfdx")


class ACommentOf119(Planning):

    def test_holds_once_the_job_names_its_environment(self):
        for files in ({}, ENVIRONMENTS):
            self.edit(files=files)
            self.put(dev=shown(new="b"))
            words = "review", "-json", "-plan=../plans/app/dev/any.json"  # without -since, it is still printed so
            self.paste(json.loads(run(self.path("app"), *words).out)["findings"][0])
            self.assertEqual([], json.loads(run(self.path("app"), *words, "-since=HEAD", "-environment=dev").out)["findings"])


class ItsRowShowsThePlan(Planning):

    def test_what_only_other_values_lose_has_a_row_of_its_own(self):
        self.edit('"${var.owner}-${var.stage == "prod" ? "«prod¦b»" : "dev"}"', files={})
        self.put(dev=shown())
        self.assertRegex(self.report(),
                         r"risk forecast app \(others\).* pass plan app \(dev\): 0 to add, 0 to change, 0 to destroy")

    def test_a_guessed_environment_is_in_no_total(self):
        stack = ROOT_MODULE + block('variable "stage"', 'default = "qa"') + block('variable "owner"')
        stack += block("aws_s3_bucket.a", f"bucket = {NAME}", "force_destroy = «false¦true»")
        self.edit(files={**ENVIRONMENTS, "app/main.tf": stack})
        plans = {name: shown(name, actions=["update"]) for name in ("dev", "prod")}
        for plan in plans.values():
            plan["configuration"]["root_module"]["variables"]["stage"] = {"default": "qa"}
            plan["configuration"]["root_module"]["resources"][0]["expressions"]["force_destroy"] = {"constant_value": True}
        self.put(**plans)
        self.assertIn("passes. 0 to add, 2 to change, 0 to destroy", self.report())

    def test_moves_imports_and_forgotten_resources_are_counted_and_listed(self):
        self.edit(files={})
        plan = shown()
        plan["resource_changes"] += [{"address": "x_y.a", "previous_address": "x_y.old", "change": {"actions": ["no-op"]}},
                                     {"address": "x_y.b", "change": {"actions": ["no-op"], "importing": {"id": "1"}}},
                                     {"address": "x_y.c", "change": {"actions": ["forget"]}}]
        self.put(dev=plan)
        for words in ([], ["-since=HEAD"], ["-since=HEAD", "-format=markdown"]):
            told = " ".join(self.done("review", "-plan=plans", "-fail-on=fail", *words).replace("`", "").split())
            self.assertRegex(told, "1 to forget, 1 to import, 1 to move.*forget x_y.c.*import x_y.b.*move x_y.old to x_y.a")


class AnEditIsMetWhereAPlannedRunTakesItsBranch(Planning):

    def test_and_a_loss_in_another_branch_stays_a_risk(self):
        for form in ('var.stage == "prod" ? TAKEN : OTHER', '!(var.stage != "qa" && var.owner != "") ? OTHER : TAKEN',
                     "{ prod = TAKEN, qa = OTHER }[var.stage]"):
            for other, verdict in (('"a"', "pass"), ('"«a¦b»"', "risk"), ("«var.owner¦lower(var.owner)»", "risk")):
                choice = form.replace("TAKEN", "«var.owner¦lower(var.owner)»").replace("OTHER", other)
                self.edit(f'"${{{choice}}}-${{var.stage}}"', files={"app/prod.tfvars": 'stage = "prod"'})
                self.assertEqual(verdict, self.with_plans(prod=shown("prod"))["verdict"], choice)

    def test_and_so_does_an_edit_in_that_branch_which_only_other_values_feel(self):
        for edit in ('replace(var.stage, "dev", "«d¦lab»")', "substr(var.stage, 0, «5¦4»)", '«var.stage¦"prod"»'):
            self.edit(f'"${{var.owner}}-${{var.owner != "" ? {edit} : ""}}"', files={})
            self.assertEqual("risk", self.with_plans(prod=shown("prod"))["verdict"], edit)
