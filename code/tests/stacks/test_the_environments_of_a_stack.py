"""With which files of variables, and in which workspaces, a stack is compared."""
import json
import os
import re

from native import Committed, block
from support import CODE, run
from tables import Checked


def stack(*variables):
    """Return a stack whose bucket is named after its variables. "a=" has a default, and "a" is required."""
    names = [each.rstrip("=") for each in variables]
    return (block("terraform", block('backend "s3"'))
            + "".join(block(f'variable "{each.rstrip("=")}"', *['default = "d"'] * each.endswith("=")) for each in variables)
            + block("aws_s3_bucket.b", 'bucket = "' + "-".join(f"${{var.{name}}}" for name in names) + '"'))


def environment(name, files, *lines, stacks="stacks/*"):
    listed = ", ".join(f'"{each}"' for each in files.split())
    return block(f'environment "{name}"', f'stacks = ["{stacks}"]', f"var_files = [{listed}]", *lines)


class Bound(Checked):

    def bound(self, stacks, files):
        """Return the files of each environment after an edit of every stack. A file maps to the variables that it sets."""
        texts = {f"{place}/main.tf": stack(*variables.split()) + "locals { a = «1¦2» }" for place, variables in stacks.items()}
        texts.update({f"{name}.tfvars": "\n".join([f"# {name}", *(f'{key} = "x"' for key in keys.split())])
                      for name, keys in files.items()})
        return "; ".join(f"{each['stack']}: {' + '.join(each['var_files']).replace('.tfvars', '')}{'' if each['sure'] else '?'}"
                         for each in self.answer(texts).get("environments", ())) or "nothing"


class WithoutSettings(Bound):

    def test_a_file_with_the_name_of_a_stack_is_its_alone_and_lies_over_the_common_one(self):
        files = {f"vars/{stage}/{name}": keys for stage in ("live", "test") for name, keys in (("common", "a b"), ("db", "b c"))}
        self.says(self.bound({"s/db": "a b c", "s/web": "a c="}, files), """
            s/db: vars/live/common + vars/live/db; s/db: vars/test/common + vars/test/db;
            s/web: vars/live/common; s/web: vars/test/common""")

    def test_the_longest_name_counts_and_it_may_stand_beside_that_of_the_environment(self):
        self.says(self.bound({"s/chat": "a=", "s/chat-test": "a="}, {"v/live-chat": "a", "v/chat-test.live": "a"}), """
            s/chat: v/live-chat; s/chat-test: v/chat-test.live""")

    def test_any_other_file_belongs_to_the_stacks_that_require_one_of_its_variables(self):
        self.says(self.bound({"s/db": "a", "s/web": "a="}, {"envs/live/live": "a", "envs/test/test": "a"}), """
            s/db: envs/live/live; s/db: envs/test/test""")

    def test_it_reaches_no_further_than_the_nearest_stacks_and_each_level_adds_a_layer(self):
        self.says(self.bound({"one/eu/db": "a b c", "two/eu/db": "a b c"}, {
            "config/common": "a", "one/config/account": "b", "one/config/region": "c", "two/config/account": "b c"}), """
            one/eu/db: config/common + one/config/account + one/config/region; two/eu/db: config/common + two/config/account""")

    def test_a_file_named_after_a_directory_of_some_stacks_leaves_the_others_alone(self):
        self.says(self.bound({"live/db": "a", "test/db": "a"}, {"vars/live": "a", "vars/test": "a"}), """
            live/db: vars/live; test/db: vars/test""")

    def test_a_word_in_the_name_of_a_stack_may_be_an_environment_too(self):
        self.says(self.bound({"s/smoke-test": "a"}, {"v/live/common": "a", "v/test/common": "a"}), """
            s/smoke-test: v/live/common; s/smoke-test: v/test/common""")

    def test_where_a_stack_lacks_its_own_file_it_is_not_run_or_only_may_be(self):
        files = {"v/live/common": "a", "v/test/common": "a"}
        for variables, own, rest in (("a b", "b", ""), ("a b=", "", ""), ("a b=", "b", "; s/db: v/test/common?")):
            self.says(self.bound({"s/db": variables}, {**files, "v/live/db": own}), f"s/db: v/live/common + v/live/db{rest}")

    def test_own_files_take_a_shared_one_only_if_they_need_it(self):
        files = {"tfvars/live": "a b", "db/tfvars/live": "a b", "web/tfvars/live": "c", "tools/other/live": "a b d"}
        self.says(self.bound({"db": "a b", "web": "a b c d"}, files), """
            db: db/tfvars/live; web: tfvars/live + web/tfvars/live""")

    def test_a_longer_name_is_an_alternative_unless_it_needs_the_shorter_one(self):
        self.says(self.bound({"s/db": "a b"}, {"v/live": "a b", "v/live-eu": "a b"}), "s/db: v/live-eu; s/db: v/live")
        self.says(self.bound({"s/db": "a b"}, {"v/defaults": "a b", "v/live": "b", "v/test": "b"}), """
            s/db: v/defaults + v/live; s/db: v/defaults + v/test""")

    def test_an_own_common_file_lies_beneath_the_others_even_if_all_has_a_default(self):
        self.says(self.bound({"app": "a= b="}, {"app/e/common": "a b", "app/e/live": "a", "app/e/test": "a"}), """
            app: app/e/common + app/e/live; app: app/e/common + app/e/test""")

    def test_stacks_whose_names_differ_in_one_word_take_the_file_with_that_word(self):
        self.says(self.bound({"s/db-live": "a", "s/db-test": "a"}, {"v/live": "a", "v/test": "a"}), """
            s/db-live: v/live; s/db-test: v/test""")

    def test_the_files_of_modules_and_examples_belong_to_no_stack(self):
        self.says(self.bound({"s/db": "a"}, {"modules/x/live": "a", "examples/live": "a", "v/a.auto": "a"}), "nothing")

    def test_an_edit_reaches_the_stacks_that_declare_its_variable_and_the_answer_names_the_files(self):
        texts = {"s/db/main.tf": stack("a", "b"), "s/web/main.tf": stack("a"), "v/live.tfvars": 'a = "1"\nb = "«1¦2»"'}
        self.says(self.outcome(texts), "replace s/db ../../v/live.tfvars")
        self.assertIn(f"Compared with:\n  {self.directory}/new/v/live.tfvars for s/db (live)\n", self.compared(texts).out)
        self.says(self.outcome({**texts, "v/live.tfvars": 'a = "1" # «¦why»'}), "nothing")

    def test_a_stack_that_might_use_a_file_is_named_with_a_block_that_settles_it(self):
        texts = {"s/db/main.tf": stack("a"), "s/web/main.tf": stack("a="), "v/live.tfvars": 'a = "«1¦2»"'}
        self.says(self.outcome(texts), """
            replace s/db ../../v/live.tfvars; replace? s/web ../../v/live.tfvars;
            possible-run s/web""")
        advice = self.answer(texts)["not_compared"][0]["fix"].partition("\n")[2]
        self.says(self.outcome({**texts, ".minigraph.hcl": f"«¦{advice}»"}), """
            replace s/db ../../v/live.tfvars; replace s/web v-live""")


class WithSettings(Bound):
    TEXTS = {"stacks/shop/main.tf": stack("a="), "stacks/mail/main.tf": stack("a="), "c/base.tfvars": 'a = "base"',
             "c/x-shop.tfvars": 'a = "«1¦2»"'}
    LIVE = environment("live", "c/base.tfvars c/x-${stack}.tfvars")

    def with_settings(self, text, **more):
        return self.outcome({**self.TEXTS, ".minigraph.hcl": text, **more})

    def test_a_change_cannot_weaken_its_own_check(self):
        for settings in (f"«{self.LIVE}¦»", self.LIVE + '«¦skip = ["stacks/shop"]»',
                         environment("live", "c/base.tfvars c/«x-${stack}¦copy».tfvars"),
                         f"«¦{environment('live', 'c/base.tfvars')}»",
                         environment("live", "c/base.tfvars c/x-shop.tfvars", stacks="stacks/«*¦mail»")):
            self.assertIn("replace stacks/shop", self.with_settings(settings, **{"c/copy.tfvars": 'a = "1"'}), settings)

    def test_what_is_skipped_is_not_checked_and_the_answer_says_so(self):
        texts = {"stacks/a/main.tf": stack("a="), "t/new/main.tf": stack("a=") + "«¦locals { a = var.later }»",
                 ".minigraph.hcl": 'skip = ["t/*"]'}
        found = self.answer(texts)
        self.assertEqual((True, ["t/new/main.tf"]), (found["complete"], found["skipped"]))
        self.assertIn("skips them", run(self.path("new"), "order").err)

    def test_a_mistake_is_an_error_with_its_line(self):
        def error(text):
            text = text.replace("; ", "\n").replace("LIVE", 'environment "live" {\nstacks = ["stacks/*"]')
            ran = self.compared({**self.TEXTS, ".minigraph.hcl": f"# settings\n{text}"})
            lines = ran.err.strip().splitlines()
            return f"{ran.status} {lines[0][7:]}, {lines[2].partition('.minigraph.hcl ')[2].rstrip(':')}"
        self.agree("""
            skip = [  ->  1 Unclosed "[", line 2
            skips = []  ->  1 There is no setting "skips" here, line 2
            skip = "stacks"  ->  1 Invalid value for skip, line 2
            skip = []; skip = []  ->  1 Argument "skip" is set twice, line 3
            skip = ["c",; "d/*"]  ->  1 "d/*" matches nothing, line 3
            skip = ["../a"]  ->  1 The path leaves the repository, line 2
            environment {; }  ->  1 Invalid environment, line 2
            environment "a" {; }  ->  1 The environment has no stacks, line 2
            environment "a" {; stacks = ["stack/*"]; }  ->  1 "stack/*" matches no stack, line 3
            LIVE; var_file = []; }  ->  1 There is no setting "var_file" here, line 4
            LIVE; var_files = ["c/${stage}.tfvars"]; }  ->  1 Invalid value for var_files, line 4
            LIVE; var_files = ["c/${stack}.tfvars"]; }  ->  1 No stack has this file, line 4
            LIVE; workspace = []; }  ->  1 Invalid value for workspace, line 4
            LIVE; }; LIVE; }  ->  1 "live" is declared twice, line 5""", error)


class InsideAStack(Committed):

    def test_the_files_and_the_settings_of_the_whole_repository_count(self):
        self.commit({"s/db/main.tf": stack("a"), "s/web/main.tf": stack("a="), "v/live/db.tfvars": 'a = "1"',
                     "v/test/db.tfvars": 'a = "1"', "c/x.tfvars": 'a = "1"',
                     ".minigraph.hcl": environment("e", "c/x.tfvars", stacks="s/web")})
        self.files({"v/live/db.tfvars": 'a = "2"', "v/test/db.tfvars": 'a = "2"', "c/x.tfvars": 'a = "2"'})
        for place, names in (("db", "live, test"), ("web", "e")):
            found = json.loads(run(self.path(f"s/{place}"), "review", "-json", "-since=HEAD").out)
            self.assertTrue(found["complete"])
            self.assertIn(f"is replaced in {names}, because", found["findings"][0]["message"])

    def test_a_file_may_be_a_link_to_another(self):
        self.files({"v/live/b.tfvars": 'a = "1"'})
        os.symlink("b.tfvars", self.path("v/live/a.tfvars"))
        self.commit({"s/a/main.tf": stack("a"), "s/b/main.tf": stack("a")})
        self.assertEqual(["s/a", "s/b"], [each["stack"] for each in self.reviewed({"v/live/b.tfvars": 'a = "2"'})[1]["changes"]])

    def test_a_block_to_paste_is_code_in_markdown(self):
        self.commit({"s/db/main.tf": stack("a="), "v/live.tfvars": 'a = "1"'})
        self.files({"v/live.tfvars": 'a = "2"'})
        self.assertIn('```\nenvironment "v-live" {\n  stacks    = ["s/db"]\n  var_files = ["v/live.tfvars"]\n}\n```',
                      self.run_main("review", "-since=HEAD", "-format=markdown").out)


class WorkspaceTables(Bound):

    def by_workspace(self, table, name, **more):
        text = block("locals", f"t = {{ {table} }}", "space = terraform.workspace") + block("aws_s3_bucket.b", f"bucket = {name}")
        return self.outcome({"main.tf": text + more.pop("rest", ""), **more})

    def test_a_selected_workspace_is_the_only_one(self):
        os.environ["TF_WORKSPACE"] = "test"
        self.says(self.by_workspace('live = "«a¦b»", test = "c"', "local.t[local.space]"), "nothing")


class LayoutsOfFiles(Checked):

    def test_shared_files_are_layered_and_a_stack_with_its_own_files_takes_no_others(self):
        stacks = {"db": "owner region size", "web": "owner region", "dns": "ttl"}
        files = {"stacks/dns/dev": "ttl", "stacks/dns/prod": "ttl", "vars/common": "owner",
                 "vars/dev/region": "region", "vars/dev/db": "size",
                 "vars/prod/region": "region", "vars/prod/db": "size"}
        texts = {f"{path}.tfvars": f'{name} = "a"\n' for path, name in files.items()}
        for name, required in stacks.items():
            variables = "".join(block(f'variable "{each}"') for each in required.split())
            texts[f"stacks/{name}/main.tf"] = variables + block("aws_vpc.a", "tags = { a = «1¦2» }")
        found = self.answer(texts)
        runs = [" ".join([os.path.basename(each["stack"]), *each["var_files"]])
                for each in found["environments"]]
        self.assertCountEqual(runs, [
            "db vars/common.tfvars vars/dev/region.tfvars vars/dev/db.tfvars",
            "db vars/common.tfvars vars/prod/region.tfvars vars/prod/db.tfvars",
            "web vars/common.tfvars vars/dev/region.tfvars",
            "web vars/common.tfvars vars/prod/region.tfvars",
            "dns stacks/dns/dev.tfvars",
            "dns stacks/dns/prod.tfvars"])
        self.assertTrue(found["complete"])

    def test_each_layout_in_the_manual_gives_dev_and_prod(self):
        page = (CODE.parent / "outputs" / "docs" / "environments.md").read_text()
        rows = re.findall(r"(?m)^\| (`\S+\.tfvars`.*) \| `dev`, `prod`", page)
        self.assertEqual(2, len(rows))
        for row in rows:
            paths = re.findall(r"`(\S+)`", row)
            shared = [path for path in paths if "common" in path]
            texts = {path: 'owner = "a"' if path in shared else 'size = "a"' for path in paths}
            variables = block('variable "size"') + block('variable "owner"') * len(shared)
            texts["app/main.tf"] = variables + block("aws_vpc.a", "tags = { a = «1¦2» }")
            self.assertEqual([[*shared, path] for path in paths if path not in shared],
                             [each["var_files"] for each in self.answer(texts)["environments"]])
