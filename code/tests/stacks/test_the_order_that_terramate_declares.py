"""The order that Terramate declares is followed, and that of another wrapper is not known."""
import json

from native import Committed, block, plain


class Wrapped(Committed):

    def stacks(self, lines, bare=()):
        """Commit a stack block for each directory, and a resource unless it is among the ``bare`` ones."""
        self.commit({**{f"{name}/stack.tm.hcl": block("stack", line) for name, line in lines.items()},
                     **{f"{name}/main.tf": plain("a") for name in lines if name not in bare}})

    def waves(self, *words):
        return " | ".join(map(" ".join, json.loads(self.done("order", "-json", *words))["waves"]))


class TheStackBlockOfTerramate(Wrapped):

    def test_paths_begin_at_the_stack_or_at_the_root_and_mean_all_stacks_below(self):
        self.stacks({"s/net/a": "", "s/net/b": "", "s/db": 'after = ["../net"]\nbefore = ["/s/app"]', "s/app": ""})
        self.assertEqual("s/net/a s/net/b | s/db | s/app", self.waves())
        self.assertRegex(self.done("why", "s/app", "s/db"), r"stack.before = \S*/s/app\S* \(s/db/stack.tm.hcl:3\)")

    def test_the_root_is_where_a_version_is_required(self):
        self.files({"s/root.tm": block("terramate", 'required_version = "~> 0.9"'), "s/c/.tmskip": ""})
        self.stacks({"s/a": 'after = ["/b"]', "s/b": "", "s/c": 'after = ["/a"]'})
        self.assertEqual("s/b s/c | s/a", self.waves())

    def test_a_colon_between_tags_is_and_and_a_comma_is_or(self):
        self.stacks({"a": 'tags = ["x", "y"]', "b": 'tags = ["x"]', "c": 'tags = ["z"]', "d": 'after = ["tag:x:y,z"]'})
        self.assertEqual([0, 1, 0], [self.run_main("why", "d", each).status for each in "abc"])

    def test_a_parent_comes_first_and_one_without_code_passes_the_order_on(self):
        self.stacks({"a": "", "a/b": "", "c": 'after = ["/a"]', "c/d": ""}, bare=["c"])
        self.assertEqual("a | a/b | c/d", self.waves())

    def test_a_cycle_changes_no_verdict(self):
        self.stacks({"a": 'after = ["/b"]', "b": 'after = ["/a"]'})
        self.assertIn('"before"', self.refused("order"))
        self.done("review")


class AnOrderThatWeDoNotRead(Wrapped):

    def unknown(self, file):
        ran = self.run_main("why", "a", "b")
        self.assertEqual((2, True), (ran.status, file in ran.out), ran)

    def test_is_one_with_a_computed_list(self):
        for own, other, file in (("after = global.first", "", "a/"), ("", 'before = ["/${global.next}"]', "b/"),
                                 ('after = ["tag:x"]', "tags = tm_concat([], [])", "a/"), ("after = [", "", "a/")):
            self.stacks({"a": own, "b": other})
            self.unknown(f"{file}stack.tm.hcl:")

    def test_or_of_root_modules_in_the_folders_of_stacks(self):
        self.files({"a/tf/main.tf": plain("a"), "b/tf/main.tf": plain("a")})
        self.stacks({"a": 'after = ["../b"]', "b": ""}, bare="ab")
        self.assertEqual(2, self.run_main("why", "a/tf", "b/tf").status)

    def test_or_that_of_another_wrapper(self):
        for file in ("a.tfcomponent.hcl", "config/app.rb", "atmos.yaml"):
            self.commit({"a/main.tf": plain("a"), "b/main.tf": plain("a"), file: ""})
            self.unknown(file)


class AFileThatTerragruntMarksAsRead(Wrapped):

    def test_touches_its_unit_when_it_comes_changes_or_goes(self):
        for pattern in ("${get_repo_root()}/sql/*.sql", "../sql/{*.sql,**/*.sql}", "../sql/**.sql"):
            self.commit({"a/terragrunt.hcl": block("locals", f'files = mark_glob_as_read("{pattern}")'), "a/main.tf": plain("a"),
                         "b/main.tf": plain("a"), "sql/1.sql": "1"})
            for files, waves in (({"sql/2.sql": "2"}, "a"), ({"sql/1.sql": "2"}, "a"), ({}, "a"), ({"sql/a.txt": ""}, "")):
                self.files(files)
                self.git("add -A" if files else "rm -q sql/1.sql")
                self.assertEqual((waves, "pass"), (self.waves("-since=HEAD"), self.reviewed({})[1]["verdict"]))
                self.git("reset -q --hard")
