"""The same change gets the same verdict in every clone, and a git that fails has not said "no"."""
import contextlib
import os
import subprocess
from unittest import mock

from native import ROOT_MODULE, Committed, block
from support import main, run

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
