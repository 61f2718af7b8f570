"""One root module sets the variables of another. Each edit that passes has a twin that stops."""
from check.advice import Following
from native import ROOT_MODULE, block, handed

APP = (block('variable "buckets"', "type = map(object({ name = string, team = string }))") + block(
    "aws_s3_bucket.each", "for_each = var.buckets", "bucket = each.value.name", "tags = { team = each.value.team }")
    + "".join(block(f'variable "{name}"', 'default = ""') for name in ("prefix", "name", "team"))
    + block("aws_s3_bucket.one", 'bucket = "${var.prefix}${var.name}"', "tags = { team = var.team }"))


def buckets(entries, *more, encode="provider::terraform::encode_expr"):
    return handed("buckets", f"{encode}({{ {entries} }})", "hcl = true", *more)


class Handing(Following):

    def verdict(self, admin, app=APP):
        return self.checked(admin, **{"app/main.tf": ROOT_MODULE + app})["verdict"]

    def report(self):
        return self.run_main("review", "-since=HEAD").out


class KnownValuesAreCompared(Handing):

    def test_a_tag_passes_and_a_name_or_a_key_stops(self):
        for encode in ("provider::terraform::encode_expr", "jsonencode"):
            entries = ('a = { name = "a", team = "«x¦y»" }', 'a = { name = "«a¦b»", team = "x" }',
                       '«a¦b» = { name = "a", team = "x" }')
            self.assertEqual(["pass", "risk", "risk"], [self.verdict(buckets(each, encode=encode)) for each in entries])

    def test_the_instance_that_goes_is_named_unless_the_variable_is_sensitive(self):
        entries = '«mail = { name = "m", team = "x" }, ¦»logs = { name = "l", team = "x" }'
        self.verdict(buckets(entries))
        self.assertIn('at stake: aws_s3_bucket.each["mail"] in app, with its data', self.report())
        self.verdict(buckets(entries, "sensitive = true"))
        self.assertIn("at stake: aws_s3_bucket.each in app, with its data", self.report())

    def test_spacelift_hides_a_value_by_default(self):
        self.assertEqual("risk", self.verdict(block("spacelift_environment_variable.v", 'name = "TF_VAR_buckets"',
                                                    'value = jsonencode({ «hush¦b» = { name = "a", team = "" } })')))
        self.assertNotIn("hush", self.report())

    def test_the_old_value_goes_through_the_old_code(self):
        app = APP.replace("${var.name}", "${«var.name¦lower(var.name)»}").replace("type =", "default = {}\ntype =")
        self.assertEqual(["risk", "pass"], [self.verdict(handed("name", name), app) for name in ('"«A¦a»"', '"«a¦A»"')])

    def test_a_value_that_is_unknown_unfit_or_new_may_be_any(self):
        for admin in (block('variable "v"') + handed("buckets", 'var.v["«a¦b»"]', "hcl = true"),
                      buckets('a = { name = "«a¦b»" }'), "«¦" + handed("name", '"a"') + "»"):
            self.assertEqual("risk", self.verdict(admin), admin)

    def test_a_switch_that_stays_may_be_on_whatever_its_default(self):
        app = APP.replace('bucket = "$', 'count = var.team == "" ? 0 : 1\n  bucket = "$')
        self.assertEqual("risk", self.verdict(handed("name", '"«a¦b»"') + handed("team", '"x"'), app))


class VariablesOfOneRunnerChangeTogether(Handing):

    def test_a_letter_may_move_between_two_of_one_set_but_not_of_two_sets(self):
        self.assertEqual(["pass", "risk"], [
            self.verdict(handed("prefix", '"«a¦ab»"') + handed("name", '"«bc¦c»"', group=group)) for group in ("live", "test")])

    def test_not_if_another_resource_may_override_one_of_them(self):
        self.assertEqual("risk", self.verdict(handed("prefix", '"«a¦ab»"') + handed("name", '"«bc¦c»"')
                                              + handed("name", '"own"', group="own")))

    def test_two_switches_that_only_destroy_together_stop(self):
        app = APP.replace('bucket = "${var.prefix}${var.name}"', 'count = var.prefix == "b" && var.name == "b" ? 0 : 1')
        self.assertEqual("risk", self.verdict(handed("prefix", '"«a¦b»"') + handed("name", '"«a¦b»"'), app))

    def test_a_tag_is_not_blamed_for_the_name_beside_it(self):
        self.verdict(handed("team", '"«a¦b»"') + handed("name", '"«a¦b»"'))
        self.assertEqual(1, self.report().count("risk (assumption)"))

    def test_two_sets_that_swap_their_values_stop(self):
        self.assertEqual("risk", self.verdict(handed("name", '"«a¦b»"') + handed("name", '"«b¦a»"', group="test")))


class OptionsInTheEnvironment(Handing):

    def test_only_var_and_var_file_count(self):
        for options, verdict in {"-var name=a -parallelism=«5¦9»": "pass", "-var=team=«a¦b»": "pass",
                                 "-var-file«=¦ ./»a.tfvars": "pass", "-var 'name=«a¦b»'": "risk",
                                 "-var-file=«a¦b».tfvars": "risk", "-lock=false«¦ -var-file=a.tfvars»": "risk",
                                 "${timestamp()}«a¦b»": "risk"}.items():
            self.assertEqual(verdict, self.verdict(handed("TF_CLI_ARGS_plan", f'"{options}"', category="env")), options)


class UnitsBelowAProjectRoot(Following):

    def test_each_gets_the_variable(self):
        for root, name, source, verdict in (
                ("live", "TF_VAR_name", "../../m", "risk"), ("live", "TF_VAR_team", "../../m", "pass"),
                ("other", "TF_VAR_name", "../../m", "pass"), ("live", "PREFIX", "../../m", "risk"),
                ("live", "TF_VAR_name", "git::https://example.com/m.git?ref=v1", "risk")):
            admin = block("spacelift_stack.s", f'project_root = "{root}"') + block(
                "spacelift_environment_variable.v", "stack_id = spacelift_stack.s.id", f'name = "{name}"', 'value = "«a¦b»"')
            unit = block("terraform", f'source = "{source}"') + 'inputs = { prefix = get_env("PREFIX", "") }\n'
            self.assertEqual(verdict, self.checked(admin, **{"m/main.tf": APP, "live/app/terragrunt.hcl": unit})["verdict"])
