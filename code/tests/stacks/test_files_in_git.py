"""A revision is exactly what git has, whatever the work tree and its settings do.

The check in the checkouts that teams have: partial clones, and modules that a script fetches.
The same change gets the same verdict in every clone, and a git that fails has not said "no".
"""
import contextlib
import json
import os
import shutil
import subprocess
import unittest
from pathlib import Path
from unittest import mock

from check.effects import BACKEND, bucket
from check.ways_out import Following
from native import ROOT_MODULE, Committed, block
from support import main, run, temporary_directory

POINTER = "version https://git-lfs.github.com/spec/v1\noid sha256:{}\nsize 25\n"


def bucket_of(name):
    return block("aws_s3_bucket.a", f"bucket = {name}")


class Compared(Committed):

    def changes(self, *words):
        """Return the changes of diff as "replace?", and whether the answer is complete."""
        found = json.loads(self.run_main("diff", *words, "-json").out)
        return " ".join(each["action"] + "?" * (not each["sure"]) for each in found["changes"]), found["complete"]


class TwoCommits(Compared):

    def setUp(self):
        super().setUp()
        stack = block('variable "name"', 'default = "NAME"') + bucket_of("var.name")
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
        self.files({"terraform.tfvars": 'name = "c"', "my_override.tf": bucket_of('"c"'), ".minigraph.hcl": "broken {"})
        self.assert_the_loss_is_found()

    def test_nor_does_the_workspace_that_is_selected_here(self):
        self.commit({"main.tf": bucket_of('terraform.workspace == "dev" ? "a" : "b"')})
        self.commit({"main.tf": bucket_of('terraform.workspace == "dev" ? "a" : "c"')})
        before = self.changes("HEAD~1..HEAD")
        self.files({".terraform/environment": "dev"})
        self.assertEqual((before, True), (self.changes("HEAD~1..HEAD"), before[0].startswith("replace")))

    def test_nor_does_an_ignored_file_in_a_submodule(self):
        self.files({"m/main.tf": block('variable "name"') + bucket_of("var.name"), "m/.gitignore": "override.tf"})
        for words in ("init -q", "add -A", "commit -qm first"):
            self.git(f"-C m {words}")
        for name in "ab":
            self.commit({"main.tf": block('module "m"', 'source = "./m"', f'name = "{name}"')})
        self.files({"m/override.tf": bucket_of('"c"')})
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
        self.commit({"main.tf": bucket_of('"a"')})
        self.git("checkout -qb theirs")
        self.commit({"main.tf": bucket_of('"b"')})
        self.git("update-ref refs/remotes/origin/main HEAD")

    def own_work(self, *branch):
        self.git(" ".join(["checkout -q", *branch]))
        self.commit({"own.tf": block("aws_vpc.own")})

    def status(self, since, **variables):
        with mock.patch.dict(os.environ, variables):
            return self.run_main("review", f"-since={since}").status

    def only_an_own_loss_fails(self, since, **variables):
        self.assertEqual(0, self.status(since, **variables))
        self.files({"main.tf": bucket_of('"c"')})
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
        self.commit({"app/main.tf": bucket_of('"a"')})
        os.environ["XDG_CACHE_HOME"] = self.path("cache")
        self.files({"cache/minigraph/modules/1/files/main.tf": block("terraform", block('backend "s3"')) + bucket_of('"b"')})
        self.assertEqual(("", True), self.changes("HEAD"))
        self.assertNotIn("cache", self.run_main("order").out)


class AFileParsesTheSame(unittest.TestCase):

    def test_unless_more_than_its_layout_differs(self):
        for old, new in (("a = <<E\nx\nE\n", "a = <<E\r\nx\r\nE\r\n"), ("a = max([1]...)", "a = max([1]. . .)"),
                         ("a = { for k in b :\nk => k }", "a = { for k in b :,\nk => k }"), ("a = p::f()", "a = p: :f()"),
                         ("a = 1", "# minigraph:ignore Fine.\na = 1")):
            self.assertNotEqual(main.parsed_form(old, "a.tfvars"), main.parsed_form(new, "a.tfvars"), new)
        self.assertEqual(main.parsed_form("a = 1\nb = 2\n", "a.tfvars"), main.parsed_form("a=1 # c\r\n\r\nb=2", "a.tfvars"))


CALL = block('module "m"', 'source = "./vendor/kit/store"', 'name = "«a¦b»"')
STORE = block('variable "name"') + bucket("var.name")


class InAPartialClone(Committed):

    def setUp(self):
        super().setUp()
        holder = temporary_directory()
        self.addCleanup(holder.cleanup)
        self.origin = Path(holder.name, "origin")
        self.commit({f"s{at}/main.tf": BACKEND + bucket(f'"b{at}"') for at in range(8)})
        self.commit({"s0/main.tf": BACKEND + bucket('"other"')})
        self.git("config uploadpack.allowFilter true")
        self.git("config uploadpack.allowAnySHA1InWant true")
        shutil.move(self.directory, self.origin)
        os.mkdir(self.directory)
        self.git(f"clone -q --filter=blob:none --sparse {self.origin.as_uri()} .")
        self.git("sparse-checkout set s0")

    def test_all_missing_settings_come_in_one_fetch_besides_that_of_the_diff(self):
        trace = self.origin.with_name("trace")
        os.environ["GIT_TRACE"] = str(trace)
        self.assertEqual(2, self.run_main("review", "-since=HEAD~1").status)
        self.assertIn(trace.read_text().count("built-in: git fetch "), (1, 2))

    def test_a_failed_fetch_is_an_error_with_the_file_and_no_comment_to_paste(self):
        shutil.rmtree(self.origin)
        ran = self.run_main("review", "-since=HEAD~1")
        self.assertEqual((1, ""), (ran.status, ran.out))
        self.assertRegex(ran.err, r"(?s)Git could not fetch s\d/main.tf.*partial clone.*does not appear")


class ModulesInAnIgnoredFolder(Following):

    def test_that_they_are_missing_is_said_first_and_once(self):
        self.change({"main.tf": CALL, ".gitignore": "/vendor/"})
        report = " ".join(self.run_main("review", "-since=HEAD").out.split())
        self.assertRegex(report, r"^This change is only partly checked: the modules in vendor are missing\.")
        self.assertEqual(1, report.count("The step that fetches it must run before minigraph"))

    def test_the_comment_for_a_loss_in_them_goes_into_this_repository(self):
        answer = self.change({"main.tf": CALL, ".gitignore": "/vendor/", "vendor/kit/store/main.tf": STORE})
        self.assertEqual({".minigraph.hcl"}, {Path(each["file"]).name for each in answer["findings"][0]["paste"]})
        self.assertEqual("pass", self.after(answer)["verdict"])

    def test_their_defaults_are_not_shown_but_make_no_for_each_sensitive(self):
        topics = block('variable "names"', "default = {}") + block("aws_sns_topic.t", "for_each = var.names")
        call = block('module "m"', 'source = "./vendor/kit"', "names = { «¦a = 1» }")
        answer = self.change({"main.tf": call, ".gitignore": "/vendor/", "vendor/kit/main.tf": topics})
        self.assertEqual("pass", answer["verdict"])


class AdviceThatHasBeenFollowed(Following):

    def test_new_environments_that_count_only_after_the_merge_are_not_asked_for_again(self):
        names = block("locals", 'names = { dev = "d", prod = "«a¦b»" }')
        self.change({"main.tf": block('variable "stage"') + names + bucket("local.names[var.stage]"),
                     "terraform.tfvars": 'stage = "dev"'})
        answer = self.asked({".minigraph.hcl": block('environment "dev"', 'stacks = ["."]')})
        self.assertRegex(answer["not_compared"][0]["fix"], "only once they are merged")


STACK = ROOT_MODULE + block('variable "name"', 'default = "logs"') + block("aws_s3_bucket.a", "bucket = var.name")
INLINED = STACK.replace("var.name", '"logs"')  # a loss only if something sets the variable
SETS_NAME = "export TF_VAR_name=audit\n"


@contextlib.contextmanager
def failing_git(command):
    """Let one command of git end as it does for a fatal error."""
    start = main.started_git

    def started(directory, index, *words):
        return start(directory, index, *(("rev-parse", "--verify", "no such thing") if command in words else words))
    with mock.patch.object(main, "started_git", started):
        yield


class TheSearchForScriptsOnlySavesTime(Committed):

    def verdict(self):
        return self.reviewed({"main.tf": INLINED})[1]["verdict"]

    def test_no_setting_hides_a_script(self):
        for setting in ("color.ui always", "color.grep always", "submodule.recurse true", "grep.patternType mistyped"):
            self.setUp()
            self.commit({"main.tf": STACK, "bin/deploy": SETS_NAME})
            self.git(f"config {setting}")
            self.assertEqual("risk", self.verdict(), setting)

    def test_nor_does_a_pattern_that_would_ignore_it_or_an_attribute(self):
        for texts in ({".gitignore": "bin/\n"}, {".gitattributes": "deploy -diff\n"}, {".gitattributes": "* binary\n"}):
            self.setUp()
            self.commit({"main.tf": STACK, "bin/deploy": SETS_NAME})
            self.commit(texts)
            self.assertEqual("risk", self.verdict(), texts)

    def test_nor_does_a_mark_in_the_index(self):
        for mark in ("--skip-worktree", "--assume-unchanged"):
            self.setUp()
            self.commit({"main.tf": STACK, "bin/deploy": SETS_NAME})
            self.git(f"update-index {mark} bin/deploy")
            self.assertEqual("risk", self.verdict(), mark)

    def test_nor_does_a_link_or_an_encoding_that_git_calls_binary(self):
        os.symlink("steps.txt", self.path("deploy"))
        self.commit({"main.tf": STACK, "steps.txt": SETS_NAME})
        self.assertEqual("risk", self.verdict())
        self.setUp()
        self.commit({"main.tf": STACK, "deploy.cmd": "set TF_VAR_name=audit\r\n".encode("utf-16")})
        self.assertEqual("risk", self.verdict())

    def test_nor_does_the_name_of_a_picture_or_an_archive(self):
        self.commit({"main.tf": STACK, "bin/deploy.jar": SETS_NAME})
        self.assertEqual("risk", self.verdict())

    def test_a_link_has_the_edit_of_its_target(self):
        os.symlink("steps.txt", self.path("deploy"))
        self.commit({"main.tf": STACK, "steps.txt": SETS_NAME})
        self.assertEqual("risk", self.reviewed({"steps.txt": SETS_NAME.replace("audit", "other")})[1]["verdict"])

    def test_that_edit_is_reported_once_under_the_name_of_the_edited_file(self):
        for line in ("export TF_VAR_name={}\n", "terraform apply -var-file={}.tfvars\n"):
            self.setUp()
            for name in ("deploy.sh", "release.sh"):
                os.symlink("ci/run.sh", self.path(name))
            self.commit({"main.tf": STACK, "a.tfvars": "# a", "b.tfvars": "# b", "ci/run.sh": line.format("a")})
            parts = self.reviewed({"ci/run.sh": line.format("b")})[1]["not_compared"]
            self.assertEqual(["ci/run.sh"], [each["address"] for each in parts], line)

    def test_a_link_to_a_document_is_no_script(self):
        os.symlink("README.md", self.path(".cursorrules"))
        self.commit({"main.tf": STACK, "README.md": SETS_NAME})
        self.assertEqual("pass", self.verdict())

    def test_unless_the_link_itself_is_named_like_a_pipeline_file(self):
        for name, target in ((".envrc", ".gitenv"), ("deploy.sh", "RUNBOOK.md"), ("Makefile", "license")):
            self.setUp()
            os.symlink(target, self.path(name))
            self.commit({"main.tf": STACK, target: SETS_NAME})
            self.assertEqual("risk", self.verdict(), name)

    def test_no_link_has_the_edit_of_a_document(self):
        self.files({".github/CODEOWNERS": "* @team\n"})
        os.symlink("../README.md", self.path(".github/instructions"))
        self.commit({"main.tf": STACK, "README.md": SETS_NAME})
        self.assertEqual("pass", self.reviewed({"README.md": SETS_NAME.replace("audit", "other")})[1]["verdict"])

    def test_if_it_fails_the_files_are_read_also_those_that_are_yet_to_be_added(self):
        self.commit({"main.tf": STACK, ".gitignore": "mine/\n", "mine/deploy": SETS_NAME, "bin/lint": "tflint\n"})
        with failing_git("grep"):
            self.assertEqual("pass", self.verdict())
            self.files({"bin/deploy": SETS_NAME})
            self.assertEqual("risk", self.reviewed({"main.tf": STACK.replace("var.name", "lower(var.name)")})[1]["verdict"])

    def test_it_spares_the_reading_of_other_files_whatever_the_settings(self):
        self.commit({"main.tf": STACK, "src/app.py": "print()\n"})
        self.files({"src/new.py": "print()\n", ".git/info/exclude": "built.py\n", "src/built.py": SETS_NAME})
        self.git("config color.ui always")
        self.git("config submodule.recurse true")
        with mock.patch.object(main, "script_text", wraps=main.script_text) as read:
            self.assertEqual("pass", self.verdict())
        self.assertEqual([], [each.args[1] for each in read.call_args_list if each.args[1].endswith(".py")])


class AScriptWhoseOldVersionGitCannotGive(Committed):

    def verdict(self, name, old, new):
        self.setUp()
        self.commit({"main.tf": STACK, name: old, "plan.sh": "terraform plan -var name=blue\n",
                     ".gitattributes": f"{name} filter=vault\n"})
        for setting in ("clean cat", "smudge false", "required true"):
            self.git(f"config filter.vault.{setting}")
        return self.reviewed({name: new})[1]["verdict"]

    def test_may_have_passed_another_value(self):
        apply = "terraform apply -var name={}\n".format
        for name in ("deploy.sh", "bin/deploy"):
            for new in (apply("green"), apply("blue"), "terraform apply\n"):
                self.assertEqual("risk", self.verdict(name, apply("red"), new), (name, new))

    def test_is_none_if_it_is_a_binary_file_or_an_example(self):
        self.assertEqual("pass", self.verdict("logo.xcf", b"gimp\0a", b"gimp\0b"))
        self.assertEqual("pass", self.verdict("examples/run", "a", "b"))

    def test_nor_if_it_is_named_like_a_picture_or_an_archive(self):
        for name in ("logo.png", "layer.zip", "docs/Shot.PNG", "docs/pipeline.png", ".github/banner.png"):
            self.assertEqual("pass", self.verdict(name, "a pointer to a large file", "another"), name)


class AHookDoesNotChangeWhatGitIsAsked(Committed):

    def test_by_how_its_caller_writes_paths(self):
        self.commit({"main.tf": STACK, "terraform.tfvars": 'name = "a"', ".gitignore": "my.auto.tfvars"})
        self.commit({"terraform.tfvars": 'name = "b"', "my.auto.tfvars": 'name = "a"'})
        for kind in ("LITERAL", "GLOB", "NOGLOB", "ICASE"):
            with mock.patch.dict(os.environ, {f"GIT_{kind}_PATHSPECS": "1"}):
                self.assertEqual(2, self.run_main("review", "-since=HEAD^", "-committed").status, kind)

    def test_nor_by_holding_back_the_output_or_by_naming_another_file_of_settings(self):
        self.commit({"main.tf": STACK})
        with mock.patch.dict(os.environ, GIT_FLUSH="0", GIT_CONFIG=os.devnull, GIT_SSH_COMMAND="ssh -4"):
            names = main.git(self.directory, "-c", "alias.env=!env", "env")
        self.assertEqual([False, False, True], [f"\nGIT_{name}=" in f"\n{names}" for name in ("FLUSH", "CONFIG", "SSH_COMMAND")])


class AUnitWhoseIncludedFileIsMissing(Committed):
    """Nobody can apply it, unless a job may write that file."""

    UNIT = block('include "site"', 'path = "../conf/site.hcl"') + block("terraform", 'source = "../module"')

    def verdict(self, texts):
        self.commit({"module/main.tf": STACK, "live/terragrunt.hcl": self.UNIT, **texts})
        return self.reviewed({"module/main.tf": INLINED})[1]["verdict"]

    def test_is_never_applied_if_git_says_that_it_does_not_ignore_the_file(self):
        self.assertEqual("pass", self.verdict({"conf/README": "-"}))

    def test_may_be_applied_if_git_fails_to_say(self):
        with failing_git("check-ignore"):
            self.assertEqual("risk", self.verdict({"conf/README": "-"}))

    def test_or_if_the_file_is_in_a_submodule(self):
        self.files({"conf/README": "-"})
        for words in ("init -q --template=", "add -A", "commit -qm first"):
            self.git(f"-C conf {words}")
        self.assertEqual("risk", self.verdict({}))

    def test_behind_a_link_the_place_that_it_leads_to_decides(self):
        for ignored, verdict in (("shared/site.hcl", "risk"), ("other.hcl", "pass")):
            self.setUp()
            os.symlink("shared", self.path("conf"))
            self.assertEqual(verdict, self.verdict({"shared/README": "-", ".gitignore": ignored}), ignored)

    def test_a_link_to_nothing_may_be_replaced_if_git_ignores_the_link_itself(self):
        self.files({"conf/README": "-"})
        os.symlink("nothing.hcl", self.path("conf/site.hcl"))
        self.assertEqual("risk", self.verdict({".gitignore": "site.hcl"}))


class AnInvalidDirectoryWithoutASignOfUse(Committed):
    INVALID = {"draft/main.tf": block("aws_s3_bucket.a", "bucket = var.undeclared")}

    def setUp(self):
        super().setUp()
        self.commit({"app/main.tf": STACK, "db/main.tf": STACK})

    def test_is_validated_while_it_is_new_also_if_git_status_would_not_show_it(self):
        self.files(self.INVALID)
        self.git("config status.showUntrackedFiles no")
        self.assertIn("undeclared", self.refused("validate"))

    def test_is_skipped_only_if_git_says_that_it_has_no_edits(self):
        self.commit(self.INVALID)
        self.done("validate")
        with failing_git("status"):
            self.assertIn("undeclared", self.refused("validate"))

    def test_also_if_it_calls_a_module_outside_of_the_repository(self):
        self.files({"outside/main.tf": "", "inner/app/main.tf": STACK, "inner/db/main.tf": STACK,
                    "inner/draft/main.tf": self.INVALID["draft/main.tf"] + block('module "m"', 'source = "../../outside"')})
        for words in ("init -q --template=", "add -A", "commit -qm first"):
            self.git(f"-C inner {words}")
        self.assertEqual(0, run(self.path("inner"), "validate").status)


class TheSettingsOfGitDiff(Committed):

    def test_hide_no_conflict_outside_of_the_working_directory(self):
        self.commit({"app/main.tf": STACK, "notes": "a\n"})
        self.git("branch other")
        self.commit({"notes": "b\n"})
        self.git("checkout -q other")
        self.commit({"notes": "c\n"})
        with self.assertRaises(subprocess.CalledProcessError):
            self.git("merge -")
        self.git("config diff.relative true")
        self.assertIn("The merge has conflicts", run(self.path("app"), "review", "-since=HEAD", "-committed").err)

    def test_make_no_edit_of_a_file_that_is_only_touched(self):
        self.commit({"main.tf": STACK})
        self.git("config diff.autoRefreshIndex false")
        os.utime(self.path("main.tf"), (1, 1))
        self.assertNotIn("main.tf", "".join(self.run_main("review", "-since=HEAD", "-committed")[1:]))


class ASettingThatGitFailsToGive(Committed):

    def test_is_an_error_if_it_tells_whether_a_link_is_checked_out_as_a_file(self):
        os.symlink("main.tf", self.path("link"))
        self.commit({"main.tf": STACK})
        with failing_git("core.symlinks"):
            self.assertIn("Error: git", self.refused("review", "-since=HEAD"))
