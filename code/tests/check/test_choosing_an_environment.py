"""Environments have short names, -environment chooses one, and every path opens from where the command ran."""
import contextlib
import io
import json
import os
import re

import main
from native import Committed, block
from support import run
from tables import Specs

STACK = (block('variable "name"') + block('variable "n"', "default = 0") + block("aws_s3_bucket.a", "bucket = var.name")
         + block("aws_vpc.more", "count = var.n"))


class AName(Specs):

    def test_it_is_made_of_the_words_that_tell_the_files_apart(self):
        self.agree("""
            ../../variables/staging/db.tfvars ../../variables/prod/db.tfvars  ->  staging prod
            env/shop-dev.tfvars env/shop-prod.tfvars.json  ->  dev prod
            terraform.dev.tfvars terraform.default.tfvars  ->  dev default
            eu-west-1.tfvars eu-west-2.tfvars  ->  eu-west-1 eu-west-2
            prod/eu.tfvars prod/us.tfvars dev/eu.tfvars  ->  prod-eu prod-us dev-eu
            ../deploy/prod/db.tfvars  ->  prod
            vars.tfvars  ->  vars
            env/prod.tfvars vars/prod.tfvars  ->  env-prod vars-prod""",
            lambda row: " ".join(main.short_names(row.split(), "db").values()))

    def test_a_workspace_gives_its_own(self):
        self.assertIn("Forecast in live:", self.compared(
            block("locals", 'sizes = { live = "«a¦b»", test = "a" }')
            + block("aws_vpc.a", "cidr_block = local.sizes[terraform.workspace]")).out)


class TwoEnvironments(Specs, Committed):

    def setUp(self):
        super().setUp()
        self.commit({"stacks/db/main.tf": STACK, "stacks/dns/main.tf": block("aws_vpc.a"),
                     "vars/dev/db.tfvars": 'name = "d"', "vars/prod/db.tfvars": 'name = "p"'})
        self.files({"vars/dev/db.tfvars": 'name = "d"\nn = 3', "vars/prod/db.tfvars": 'name = "q"'})

    def inside(self, *words):
        ran = run(self.path("stacks/db"), *words)
        return " ".join((ran.out + ran.err).split())


class TheOption(TwoEnvironments):

    def test_it_chooses_the_values_of_every_question(self):
        for name, instances in (("dev", 3), ("prod", 0)):
            found = json.loads(run(self.path("stacks/db"), "order", "-json", f"-environment={name}").out)
            self.assertEqual(instances, len(found["instances"]["aws_vpc.more"]))
        self.assertIn("switched off", self.inside("why", "aws_vpc.more", "-environment=prod"))
        for command in ("validate", "review", "graph", "order"):
            self.done(command, "-environment=dev")

    def test_it_limits_the_check_and_says_what_that_leaves_out(self):
        status, found = self.reviewed({}, "-environment=dev")
        self.assertEqual((0, True, {"../../vars/dev/db.tfvars"}),
                         (status, found["complete"], {each["environment"] for each in found["changes"]}))
        self.assertIn("Not checked: stacks/db (prod).", self.told("diff", "-environment=dev"))
        self.assertEqual(2, self.reviewed({}, "-environment=prod")[0])

    def test_a_stack_is_left_out_only_if_each_of_its_environments_is_known_to_be_another(self):
        files = {"web": "dev", "mail": "values", "shop": "production", "logs": "prod/eu"}
        self.commit({**{f"stacks/{name}/main.tf": STACK for name in files},
                     **{f"stacks/{name}/{file}.tfvars": 'name = "a"' for name, file in files.items()}})
        self.assertEqual([[f"stacks/{name}" for name in ("db", "dns", "logs", "mail", "shop")]],
                         json.loads(self.done("order", "-json", "-environment=prod"))["waves"])
        _, found = self.reviewed({f"stacks/{name}/{file}.tfvars": 'name = "b"' for name, file in files.items()},
                                 "-environment=prod")
        self.assertEqual(("prod", ["stacks/logs", "stacks/mail", "stacks/shop"]),
                         (found["environment"], [each["stack"] for each in found["changes"]]))
        self.assertEqual([["stacks/logs", "stacks/mail", "stacks/shop"]],
                         json.loads(self.done("order", "-json", "-since=HEAD", "-environment=prod"))["waves"])
        self.assertIn("This holds in prod, which `-environment` selects.",
                      self.told("review", "-since=HEAD", "-environment=prod", "-format=markdown"))

    def test_a_named_stack_without_environments_takes_the_name_of_another(self):
        self.done("validate", "-environment=prod", "stacks/db", "stacks/dns")

    def test_a_part_of_a_name_has_to_be_unique_in_a_single_stack(self):
        self.files({"one/main.tf": STACK, **{f"one/{name}.tfvars": 'name = "a"' for name in ("live-eu", "live-us", "test")}})
        self.assertIn("Known environments: live-eu, live-us.", run(self.path("one"), "order", "-environment=live").err)

    def test_a_workspace_that_the_change_leaves_alone_passes(self):
        def stack(name):
            return {"w/main.tf": block("aws_s3_bucket.a", f'bucket = {{ live = "a", test = "{name}" }}[terraform.workspace]')}
        self.commit(stack("a"))
        self.assertEqual([0, 2], [self.reviewed(stack("b"), f"-environment={name}")[0] for name in ("live", "test")])

    def test_a_wrong_name_lists_the_right_ones(self):
        for words in (["order"], ["review", "-since=HEAD"]):
            self.says(self.told(*words, "-environment=prd"),
                      'Error: There is no environment "prd". Did you mean "prod"? Known environments: dev, prod.')
        self.assertIn("cannot be used together", self.told("order", "-environment=dev", "-var-file=x"))

    def test_the_fallback_of_a_workspace_table_is_not_listed(self):
        name = 'lookup({ live = "a", test = "b" }, terraform.workspace, "c")'
        self.files({"w/main.tf": block("aws_s3_bucket.a", f"bucket = {name}")})
        self.assertIn("Known environments: live, test.", run(self.path("w"), "order", "-environment=x").err)

    def test_the_settings_and_the_tables_of_a_unit_give_names_too(self):
        self.files({".minigraph.hcl": block('environment "live"', 'stacks = ["stacks/db"]', 'vars = { name = "a", n = 2 }'),
                    "unit/main.tf": STACK,
                    "unit/terragrunt.hcl": 'inputs = { name = "a", n = { small = 1, large = 4 }[get_env("SIZE")] }'})
        self.assertIn("aws_vpc.more (x2)", self.inside("order", "-environment=live"))
        self.assertIn("aws_vpc.more (x4)", run(self.path("unit"), "order", "-environment=large").out)


class WithoutTheOption(TwoEnvironments):

    def test_a_change_shows_the_one_with_the_most_at_stake_and_names_the_others(self):
        told = self.inside("order", "-since=HEAD")
        self.assertIn("aws_s3_bucket.a (destroy)", told)
        self.assertIn("It is for the environment prod. The change also reaches dev.", told)

    def test_only_the_old_side_of_a_range_was_applied(self):
        self.commit({})
        self.assertIn("if HEAD~1 is what was applied", self.inside("order", "-since=HEAD~1..HEAD"))

    def test_a_comment_may_have_the_short_name_or_that_of_the_file(self):
        for name, status in (("prod", 0), ("../../vars/prod/db.tfvars", 0), ("dev", 2)):
            text = STACK.replace('resource "aws_s3', f'# minigraph:ignore environment={name} Empty.\nresource "aws_s3')
            self.assertEqual(status, self.reviewed({"stacks/db/main.tf": text})[0])

    def test_new_settings_do_not_make_an_object_count_twice(self):
        settings = block('environment "live"', 'stacks = ["stacks/db"]', 'var_files = ["vars/prod/db.tfvars"]', 'workspace = "w"')
        _, found = self.reviewed({".minigraph.hcl": settings})
        self.assertEqual(["live"], [each["environment"] for each in found["changes"] if each["action"] == "replace"])


class APath(TwoEnvironments):

    def test_it_opens_from_where_the_command_ran(self):
        self.addCleanup(os.chdir, os.getcwd())
        for place, start in ((".", []), ("stacks/db", []), ("stacks", ["-chdir=db"])):
            os.chdir(self.path(place))
            for words in (["review", "-since=HEAD", "-all"], ["review", "-since=HEAD", "-format=markdown"], ["diff"]):
                with contextlib.redirect_stdout(io.StringIO()) as out:
                    main.main([*start, *words])
                paths = set(re.findall(r"[\w./]+\.tf(?:vars)?\b", out.getvalue()))
                self.assertGreater(len(paths), 2)
                self.assertEqual([], [each for each in paths if not os.path.isfile(each)], (place, words))

    def test_json_keeps_it_as_it_is_seen_from_the_stack(self):
        change, = (each for each in self.reviewed({})[1]["changes"] if each["action"] == "replace")
        self.assertEqual(('bucket "p" -> "q" (../../vars/prod/db.tfvars:1)', "../../vars/prod/db.tfvars:1"),
                         (change["cause"], change["edited_at"]))


class OneThatRepeatsAnother(Specs, Committed):
    """An answer about all environments says a loss once. One about a single environment has to say it there."""

    def setUp(self):
        super().setUp()
        self.commit({"main.tf": STACK, "terraform.tfvars": 'name = "dev"', "prod.tfvars": 'name = "prod"',
                     "qa.tfvars": 'name = "qa"'})
        self.files({"main.tf": STACK.replace("bucket = var.name", 'bucket = "z${var.name}"')})

    def test_the_run_without_a_file_keeps_its_loss_when_it_is_chosen(self):
        self.assertNotIn('"zdev"', self.run_main("diff", "HEAD").out)
        self.assertIn('bucket "dev" -> "zdev"', self.run_main("diff", "HEAD", "-environment=default").out)
        self.assertEqual(2, self.run_main("review", "-since=HEAD", "-environment=default").status)


class ARiskThatSeveralShare(Specs, Committed):

    def test_each_has_it_when_it_is_chosen_although_the_whole_answer_tells_it_once(self):
        text = (block('variable "region"', 'default = "eu"') + block("locals", 'regions = { eu = "e", us = "u" }')
                + STACK.replace("= var.name", '= "${var.name}${local.regions[lower(var.region)]}"'))
        self.commit({"main.tf": text, "dev.tfvars": 'name = "dev"', "prod.tfvars": 'name = "prod"'})
        self.files({"main.tf": text.replace('"u"', '"v"')})
        self.assertEqual([3, 3, 3], [self.run_main("review", "-since=HEAD", "-fail-on=risk", *words).status
                                     for words in ([], ["-environment=dev"], ["-environment=prod"])])


class OneWithSeveralRuns(Specs, Committed):
    """The check in one environment covers each run that is made of it."""

    FILES = {"dev.tfvars": 'name = "dev"', "prod.tfvars": 'name = "prod"'}
    TABLE = block("locals", 'regions = { eu = "e", us = "u" }')

    def runs_at_stake(self, files, path, old, new, name="prod"):
        """Return the short names of the runs that replace something, or may, after one edit."""
        self.commit(files)
        self.files({path: files[path].replace(old, new)})
        found = json.loads(self.run_main("diff", "HEAD", "-json", f"-environment={name}").out)
        self.assertNotEqual("pass", found["verdict"])
        short = {each["name"]: each["short_name"] for each in found["environments"]}
        return sorted(short[each["environment"]] for each in found["changes"])

    def by_workspace(self):
        return self.TABLE + STACK.replace("= var.name", '= "${var.name}${local.regions[terraform.workspace]}"')

    def test_its_file_may_be_used_in_several_workspaces(self):
        self.assertEqual(["prod-us"], self.runs_at_stake({**self.FILES, "main.tf": self.by_workspace()}, "main.tf", '"u"', '"v"'))

    def test_so_may_its_block_in_the_settings(self):
        settings = "".join(block(f'environment "{name}"', 'stacks = ["."]', f'vars = {{ name = "{name}" }}')
                           for name in ("dev", "prod"))
        self.assertEqual(["prod-us"], self.runs_at_stake({".minigraph.hcl": settings, "main.tf": self.by_workspace()},
                                                         "main.tf", '"u"', '"v"'))

    def test_a_unit_may_split_it_by_a_variable_of_the_shell(self):
        files = {**self.FILES, "terragrunt.hcl": self.TABLE + 'inputs = { region = local.regions[get_env("R")] }',
                 "main.tf": block('variable "region"') + STACK.replace("= var.name", '= "${var.name}${var.region}"')}
        self.assertEqual(["prod-us"], self.runs_at_stake(files, "terragrunt.hcl", '"u"', '"v"'))

    def test_its_file_may_be_combined_with_another(self):
        text = "".join(block(f'variable "{name}"', 'default = "x"') for name in ("name", "region"))
        files = {**{f"env/{path}": line for path, line in self.FILES.items()},
                 "region/us.tfvars": 'region = "u"', "region/eu.tfvars": 'region = "e"',
                 "main.tf": text + block("aws_s3_bucket.a", 'bucket = "${var.name}${var.region}"')}
        self.assertEqual(["prod-region-us"], self.runs_at_stake(files, "region/us.tfvars", '"u"', '"v"'))

    def test_default_also_means_a_file_of_that_name(self):
        files = {**self.FILES, "main.tf": STACK, "terraform.tfvars": 'name = "t"', "default.tfvars": 'name = "d"'}
        self.assertEqual(["default.tfvars"], self.runs_at_stake(files, "default.tfvars", '"d"', '"e"', "default"))
