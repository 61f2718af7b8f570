"""A revision is exactly what git has, whatever the work tree and its settings do."""
import json
import os
import unittest
from pathlib import Path
from unittest import mock

from native import Committed, block
from support import main

POINTER = "version https://git-lfs.github.com/spec/v1\noid sha256:{}\nsize 25\n"


def bucket(name):
    return block("aws_s3_bucket.a", f"bucket = {name}")


class Compared(Committed):

    def changes(self, *words):
        """Return the changes of diff as "replace?", and whether the answer is complete."""
        found = json.loads(self.run_main("diff", *words, "-json").out)
        return " ".join(each["action"] + "?" * (not each["sure"]) for each in found["changes"]), found["complete"]


class TwoCommits(Compared):

    def setUp(self):
        super().setUp()
        stack = block('variable "name"', 'default = "NAME"') + bucket("var.name")
        self.commit({"main.tf": stack.replace("NAME", "a"), ".gitignore": "*.tfvars\n*override.tf\n.minigraph.hcl\n"})
        self.commit({"main.tf": stack.replace("NAME", "b")})
        self.undone = {"main.tf": stack.replace("NAME", "a")}

    def assert_the_loss_is_found(self):
        for words in (["HEAD~1..HEAD"], ["HEAD~1...HEAD"], ["HEAD~1", "HEAD"]):
            self.assertEqual(("replace", True), self.changes(*words), words)
        self.assertEqual(2, self.run_main("review", "-since=HEAD~1..HEAD").status)

    def test_an_edit_that_is_not_committed_does_not_count(self):
        self.files(self.undone)
        self.assert_the_loss_is_found()
        self.assertEqual(("", True), self.changes("HEAD~1..."))

    def test_nor_does_one_that_git_was_told_to_overlook(self):
        for flag in ("assume-unchanged", "skip-worktree"):
            self.git(f"update-index --{flag} main.tf")
            self.files(self.undone)
            self.assert_the_loss_is_found()
            self.git(f"update-index --no-{flag} main.tf")

    def test_nor_does_an_ignored_file(self):
        self.files({"terraform.tfvars": 'name = "c"', "my_override.tf": bucket('"c"'), ".minigraph.hcl": "broken {"})
        self.assert_the_loss_is_found()

    def test_nor_does_the_workspace_that_is_selected_here(self):
        self.commit({"main.tf": bucket('terraform.workspace == "dev" ? "a" : "b"')})
        self.commit({"main.tf": bucket('terraform.workspace == "dev" ? "a" : "c"')})
        before = self.changes("HEAD~1..HEAD")
        self.files({".terraform/environment": "dev"})
        self.assertEqual((before, True), (self.changes("HEAD~1..HEAD"), before[0].startswith("replace")))

    def test_nor_does_an_ignored_file_in_a_submodule(self):
        self.files({"m/main.tf": block('variable "name"') + bucket("var.name"), "m/.gitignore": "override.tf"})
        for words in ("init -q", "add -A", "commit -qm first"):
            self.git(f"-C m {words}")
        for name in "ab":
            self.commit({"main.tf": block('module "m"', 'source = "./m"', f'name = "{name}"')})
        self.files({"m/override.tf": bucket('"c"')})
        self.assert_the_loss_is_found()

    def test_unless_the_command_line_names_it(self):
        self.files({"mine.tfvars": 'name = "c"'})
        self.assertEqual("", self.changes("HEAD~1..HEAD", "-var-file=mine.tfvars")[0])


class WorkThatIsMergedAlready(Compared):
    """Somebody else has renamed a bucket on origin/main, and the local main is behind."""

    def setUp(self):
        super().setUp()
        self.git("init -q")
        self.git("symbolic-ref HEAD refs/heads/main")
        self.commit({"main.tf": bucket('"a"')})
        self.git("checkout -qb theirs")
        self.commit({"main.tf": bucket('"b"')})
        self.git("update-ref refs/remotes/origin/main HEAD")

    def own_work(self, *branch):
        self.git(" ".join(["checkout -q", *branch]))
        self.commit({"own.tf": block("aws_vpc.own")})

    def status(self, since, **variables):
        with mock.patch.dict(os.environ, variables):
            return self.run_main("review", f"-since={since}").status

    def only_an_own_loss_fails(self, since, **variables):
        self.assertEqual(0, self.status(since, **variables))
        self.files({"main.tf": bucket('"c"')})
        self.git("add -A")
        self.assertEqual(2, self.status(since, **variables))

    def test_it_is_no_part_of_a_branch_that_starts_from_it(self):
        self.own_work("-b topic origin/main")
        self.only_an_own_loss_fails("main...")

    def test_the_remote_is_the_one_that_the_branch_tracks(self):
        self.git("remote add home .")
        self.git("update-ref refs/remotes/home/trunk main")
        self.git("branch --set-upstream-to=home/trunk main")
        self.assertEqual(2, self.status("main..."))
        for remote in ("home/trunk", "upstream/main"):
            self.git("update-ref refs/remotes/home/trunk main")
            self.git(f"update-ref refs/remotes/{remote} theirs")
            self.assertEqual(0, self.status("refs/heads/main..."))

    def test_a_local_branch_that_is_ahead_still_counts(self):
        self.git("update-ref refs/remotes/origin/main main")
        self.git("branch -f main theirs")
        self.own_work("-b topic")
        self.only_an_own_loss_fails("main...")

    def test_a_name_of_a_commit_means_only_that(self):
        self.git("symbolic-ref refs/remotes/origin/HEAD refs/remotes/origin/main")
        self.assertEqual(("replace", True), self.changes("main~0..."))

    def test_nor_is_it_part_of_an_unfinished_merge(self):
        self.own_work("-b topic main")
        self.git("merge -q --no-commit origin/main")
        self.assertEqual((0, 2), (self.status("main..."), self.status("HEAD")))
        self.only_an_own_loss_fails("HEAD", PRE_COMMIT="1")

    def test_also_in_the_hook_that_runs_before_the_merge_is_recorded(self):
        self.own_work("-b topic main")
        self.git("merge -q --no-commit origin/main")
        incoming = self.text(".git/MERGE_HEAD").strip()
        os.unlink(self.path(".git/MERGE_HEAD"))
        self.only_an_own_loss_fails("HEAD", GIT_INDEX_FILE=".git/index", **{f"GITHEAD_{incoming}": "origin/main"})

    def test_or_in_a_pull_on_the_default_branch(self):
        self.own_work("main")
        self.git("merge -q --no-commit origin/main")
        self.only_an_own_loss_fails("HEAD", PRE_COMMIT="1")

    def test_nor_is_it_when_a_branch_that_has_it_takes_in_an_older_one(self):
        self.own_work("-b colleague main")
        self.git("checkout -qb topic origin/main")
        self.git("merge -q --no-commit colleague")
        self.only_an_own_loss_fails("HEAD", PRE_COMMIT="1")

    def test_but_a_branch_that_no_shared_one_has_is_new_work(self):
        self.git("update-ref refs/remotes/origin/main main")
        self.own_work("main")
        for branch in ("main", "-b production"):
            self.git(f"checkout -q {branch}")
            self.git("merge -q --no-commit theirs")
            self.assertEqual(2, self.status("HEAD", PRE_COMMIT="1"))
            self.git("merge --abort")


class AnEncryptedTfvarsFile(Compared):
    VALUE = "ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]"
    FORMS = (("terraform.tfvars", "\0GITCRYPT\0AAAA"),
             ("terraform.tfvars", json.dumps({"data": VALUE, "sops": {"mac": VALUE}})),
             ("terraform.tfvars", f"name={VALUE}\nsops_mac={VALUE}\n"),
             ("terraform.tfvars", f"data: {VALUE}\nsops:\n    mac: {VALUE}\n"),
             ("terraform.tfvars.json", json.dumps({"name": VALUE, "sops": {"mac": VALUE}})))
    STACK = block('variable "name"', 'default = "a"') + block("aws_s3_bucket.a", "bucket = var.name", "tags = { a = 1 }")

    def test_it_is_a_risk_only_when_it_changes(self):
        for name, text in self.FORMS:
            self.commit({"main.tf": self.STACK, name: text})
            self.assertEqual("pass", self.reviewed({"main.tf": self.STACK.replace("1", "2")})[1]["verdict"], text)
            self.assertEqual("risk", self.reviewed({name: text.replace("AAAA", "BBBB")})[1]["verdict"], text)
            os.unlink(self.path(name))

    def test_a_file_that_only_holds_such_a_text_is_read(self):
        self.commit({"main.tf": self.STACK, "terraform.tfvars": f'name = "a"\nblob = "{self.VALUE}"'})
        self.assertEqual("fail", self.reviewed({"terraform.tfvars": f'name = "b"\nblob = "{self.VALUE}"'})[1]["verdict"])


class LargeFiles(Compared):
    STACK = block("aws_s3_bucket.a", 'for_each = try(jsondecode(file("a.json")), {})', "tags = { a = 1 }")

    def test_a_pointer_is_not_the_content(self):
        self.commit({"main.tf": self.STACK, "a.json": POINTER.format("1")})
        for text in ('{"a": 1}', POINTER.format("2")):
            self.files({"a.json": text})
            self.assertFalse(self.changes("HEAD")[1])
            self.assertIn("the file a.json, which is in Git LFS", " ".join(self.run_main("diff", "HEAD").out.split()))

    def test_the_same_pointer_is_the_same_content_for_every_function(self):
        for code in ('file("a")', 'filemd5("a")', 'templatefile("a", {})'):
            stack = block("terraform_data.a", f"triggers_replace = {code}", "input = 1")
            self.commit({"main.tf": stack, "a": POINTER.format("1")})
            self.files({"main.tf": stack.replace("= 1", "= 2")})
            self.assertEqual(("update", True), self.changes("HEAD"), code)
            self.files({"a": POINTER.format("2")})
            self.assertEqual(("replace?", False), self.changes("HEAD"), code)


class LineEnds(Compared):
    STACK = 'resource "terraform_data" "a" {\n  input = 1\n  triggers_replace = <<END\na\nEND\n}\n'

    def after_saving(self, line_end):
        Path(self.path("main.tf")).write_bytes(self.STACK.replace("1", "2").replace("\n", line_end).encode())
        return self.changes("HEAD")[0]

    def test_those_that_git_converts_are_the_same_on_both_sides(self):
        self.commit({"main.tf": self.STACK})
        for setting in ("true", "input"):
            self.git(f"config core.autocrlf {setting}")
            self.assertEqual(["update"] * 2, [self.after_saving("\n"), self.after_saving("\r\n")], setting)

    def test_that_holds_for_an_attribute_and_for_a_file_that_is_renamed(self):
        self.commit({"main.tf": self.STACK, ".gitattributes": "*.tf eol=crlf\n"})
        self.git("mv main.tf other.tf")
        self.assertEqual("", self.changes("HEAD")[0])

    def test_those_that_it_would_commit_are_a_change(self):
        self.commit({"main.tf": self.STACK})
        self.git("config core.autocrlf false")
        self.assertEqual("replace", self.after_saving("\r\n"))


class TheCacheInsideTheRepository(Compared):

    def test_it_is_no_part_of_the_change_and_has_no_stacks(self):
        self.commit({"app/main.tf": bucket('"a"')})
        os.environ["XDG_CACHE_HOME"] = self.path("cache")
        self.files({"cache/minigraph/modules/1/files/main.tf": block("terraform", block('backend "s3"')) + bucket('"b"')})
        self.assertEqual(("", True), self.changes("HEAD"))
        self.assertNotIn("cache", self.run_main("order").out)


class AFileParsesTheSame(unittest.TestCase):

    def test_unless_more_than_its_layout_differs(self):
        for old, new in (("a = <<E\nx\nE\n", "a = <<E\r\nx\r\nE\r\n"), ("a = max([1]...)", "a = max([1]. . .)"),
                         ("a = { for k in b :\nk => k }", "a = { for k in b :,\nk => k }"), ("a = p::f()", "a = p: :f()"),
                         ("a = 1", "# minigraph:ignore Fine.\na = 1")):
            self.assertNotEqual(main.parsed_form(old, "a.tfvars"), main.parsed_form(new, "a.tfvars"), new)
        self.assertEqual(main.parsed_form("a = 1\nb = 2\n", "a.tfvars"), main.parsed_form("a=1 # c\r\n\r\nb=2", "a.tfvars"))
