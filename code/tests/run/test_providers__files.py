"""An apply asks nobody, so it destroys no bytes that it did not write.

One file has many paths: relative, absolute and through links. The engine knows it under each.
"""
import errno
import os
from pathlib import Path
from unittest import mock

from features import needs_links, needs_modes
from native import block
from support import failing, main, run, unwrapped

from engine import Engine, output

FOLDER = ".terraform.tfstate.overwritten"


def file(name="a", content="new", filename="a.txt"):
    return block(f"local_file.{name}", f'filename = "{filename}"', f'content = "{content}"')


class Overwriting(Engine):

    def kept(self):
        """Return the texts of the copies."""
        return sorted(each.read_text() for each in Path(self.path(FOLDER)).glob("[!.]*"))


class AForeignFileIsKept(Overwriting):

    def setUp(self):
        super().setUp()
        self.files({"a.txt": "mine"})
        self.root(file())

    def test_in_a_folder_that_git_ignores_and_the_apply_names_the_copy(self):
        ran = self.run_main("apply")
        name = unwrapped(ran.out).partition("is kept as ")[2].split()[0].rstrip(".")
        self.assertEqual(("new", ["mine"], "*\n"), (self.text("a.txt"), self.kept(), self.text(f"{FOLDER}/.gitignore")))
        self.assertEqual(("mine", ""), (Path(name).read_text(), ran.err))

    def test_a_json_log_stays_json_so_the_name_goes_to_stderr(self):
        ran = self.run_main("apply", "-json", "-auto-approve")
        self.assertEqual([False, True], ["is kept as" in unwrapped(text) for text in (ran.out, ran.err)])

    def test_each_time_and_a_later_repair_does_not_replace_it(self):
        self.done("apply")
        self.done("destroy")
        self.files({"a.txt": "mine again"})
        self.done("apply")
        for edit in ("first edit", "last edit"):
            self.files({"a.txt": edit})
            self.done("apply")
        self.assertEqual(["first edit", "last edit", "mine", "mine again"], self.kept())

    def test_even_if_an_object_has_the_same_bytes_elsewhere(self):
        self.applied(file("b", "mine", "b.txt"))
        self.applied(file())
        self.assertEqual(["mine"], self.kept())

    def test_also_an_edit_that_no_refresh_has_seen(self):
        self.done("apply", "-backup=-")
        self.files({"a.txt": "edit"})
        self.root(file(content="newer"))
        self.done("apply", "-refresh=false")
        self.assertEqual(["edit"], self.kept())

    @needs_modes
    def test_a_large_one_is_moved_and_the_new_file_has_its_mode(self):
        os.chmod(self.path("a.txt"), 0o640)
        inode = os.stat(self.path("a.txt")).st_ino
        with mock.patch.object(main, "MAX_COMPARED_FILE", 3):
            self.done("apply")
        [copy] = Path(self.path(FOLDER)).glob("[!.]*")
        modes = [os.stat(self.path(each)).st_mode & 0o777 for each in ("a.txt", FOLDER)]
        self.assertEqual((inode, "new", [0o640, 0o700]), (copy.stat().st_ino, self.text("a.txt"), modes))

    def test_but_it_is_copied_if_it_has_another_name(self):
        os.link(self.path("a.txt"), self.path("twin.txt"))
        with mock.patch.object(main, "MAX_COMPARED_FILE", 3):
            self.done("apply")
        self.assertEqual(("new", ["mine"]), (self.text("twin.txt"), self.kept()))

    def test_one_that_cannot_be_written_stays_and_gets_no_copy(self):
        def refusing(path, mode="r", *more, **named):
            if mode == "ab":
                raise PermissionError(errno.EACCES, "Permission denied")
            return open(path, mode, *more, **named)
        with mock.patch.object(main, "MAX_COMPARED_FILE", 3), mock.patch("main.open", refusing, create=True), \
                mock.patch("time.sleep"):
            self.refused("apply")
        self.assertEqual(("mine", []), (self.text("a.txt"), self.kept()))

    def test_in_another_folder_if_another_user_has_made_the_usual_one(self):
        os.mkdir(self.path(FOLDER))
        with mock.patch("os.access", lambda path, _: not path.endswith(FOLDER)):
            self.done("apply")
        self.assertEqual(["mine"], [each.read_text() for each in Path(self.directory).glob(f"{FOLDER}.*/[!.]*")])

    def test_or_else_it_is_not_overwritten(self):
        self.files({FOLDER: "this is no folder"})
        self.assertIn("Cannot keep the file", self.refused("apply"))
        self.assertEqual("mine", self.text("a.txt"))

    def test_unless_backups_are_off(self):
        self.done("apply", "-backup=-")
        self.assertNotIn(FOLDER, self.names())


class NothingIsKept(Overwriting):

    def test_of_a_file_that_is_empty_or_has_the_new_bytes(self):
        self.files({"a.txt": "", "b.txt": "new"})
        self.applied(file() + file("b", filename="b.txt"))
        self.assertNotIn(FOLDER, self.names())

    def test_of_what_an_object_has_written_there(self):
        for content in ("one", "two"):
            self.applied(file(content=content) + file("b", content + "!", "./a.txt"))
        self.assertNotIn(FOLDER, self.names())


class EachContentIsKeptOnce(Overwriting):

    def test_however_often_it_is_repaired(self):
        self.applied(file())
        for edit in ("an hour of work", "new\n", "an hour of work", "new\n"):
            self.files({"a.txt": edit})
            self.done("apply")
        self.assertEqual(["an hour of work", "new\n"], self.kept())

    def test_and_again_if_its_copy_was_edited(self):
        self.applied(file())
        for _ in range(2):
            for copy in Path(self.path(FOLDER)).glob("[!.]*"):
                copy.write_text("work in the copy")
            self.files({"a.txt": "mine"})
            self.done("apply")
        self.assertEqual(["mine", "work in the copy"], self.kept())


class AFileThatIsItsOwnOriginal(Overwriting):

    def outlives_destroy(self, argument, more=""):
        self.files({"a.txt": "mine", "b.txt": "mine"})
        self.applied(block("local_file.a", 'filename = "a.txt"', argument) + more)
        self.done("destroy")
        return self.kept() == ["mine"]

    def test_is_kept_as_a_source(self):
        self.assertTrue(self.outlives_destroy('source = "./a.txt"'))

    def test_is_kept_if_a_function_reads_it(self):
        self.assertTrue(self.outlives_destroy('content = file("${path.module}/a.txt")'))

    def test_is_kept_if_a_data_source_reads_it(self):
        self.assertTrue(self.outlives_destroy("content = data.local_file.a.content",
                                              block('data "local_file" "a"', 'filename = "a.txt"')))

    def test_is_kept_at_its_destroy_if_no_create_has_done_that(self):
        self.files({"a.txt": "mine"})
        self.applied(block("local_file.a", 'filename = "a.txt"', 'source = "a.txt"'), "-backup=-")
        self.done("destroy")
        self.assertEqual((["mine"], False), (self.kept(), "a.txt" in self.names()))

    def test_but_the_copy_of_another_file_is_not(self):
        self.assertFalse(self.outlives_destroy('source = "b.txt"'))


class ADestroy(Overwriting):

    def test_names_the_folder_only_if_it_has_copies(self):
        for found, is_named in (({}, False), ({"a.txt": "an old secret"}, True)):
            self.files(found)
            self.applied(file())
            ran = self.run_main("destroy")
            self.assertEqual(is_named, FOLDER in ran.out + ran.err)

    def test_names_the_folder_of_a_second_user_too(self):
        self.files({f"{FOLDER}.0a1b2c/copy": "an old secret"})
        self.applied(file())
        ran = self.run_main("destroy")
        self.assertIn(f"{FOLDER}.0a1b2c", ran.out + ran.err)


CREATES_FIRST = block("lifecycle", "create_before_destroy = true")
PRIVATE = 'file_permission = "0600"'


def at(name, path, *lines, content="x"):
    return block(f"local_file.{name}", f'filename = "{path}"', f'content = "{content}"', *lines)


class WithLinks(Engine):

    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))

    def link(self, name, target):
        os.symlink(target, self.path(name))

    def mode(self, name):
        return os.stat(self.path(name)).st_mode & 0o777


class AnApplyKeepsAFileThatAnObjectStillLeadsTo(WithLinks):

    @needs_links
    def test_when_the_path_is_spelled_differently(self):
        os.makedirs(self.path("etc/sub"))
        self.link("folder", "etc")
        self.link("deep", "etc/sub")
        for number, path in enumerate(("etc/f", self.path("etc/f"), "folder/f", "deep/../f", "etc/f")):
            self.applied(at(f"n{number}", path, CREATES_FIRST))
            self.assertEqual("x", self.text("etc/f"), path)
        self.done("destroy")
        self.assertEqual(["sub"], os.listdir(self.path("etc")))

    @needs_links
    def test_when_it_was_written_through_a_row_of_links(self):
        for old in ("real", "middle"):
            self.link("middle", "real")
            self.link("outer", "middle")
            self.applied(at("f", old, CREATES_FIRST))
            self.applied(at("f", "outer", CREATES_FIRST))
            self.assertEqual(("x", True), (self.text("outer"), os.path.islink(self.path("outer"))))
            self.done("destroy")
            os.unlink(self.path("middle"))

    @needs_links
    def test_when_the_object_behind_a_link_is_unchanged(self):
        self.link("alias", "real")
        self.applied(at("a", "real") + at("b", "alias"))
        self.applied(at("b", "alias"))
        self.assertIn("No changes.", self.done("plan"))

    @needs_links
    def test_when_only_the_file_system_knows_that_two_paths_are_one(self):
        """That is so for README and readme on macOS. Here, a link stands in that minigraph cannot resolve."""
        self.link("here", ".")
        self.applied(at("f", "f", CREATES_FIRST))
        with mock.patch.object(main.ManagedFiles, "entry_of", lambda files, path: path):
            self.applied(at("f", "here/f", CREATES_FIRST))
        self.assertEqual("x", self.text("f"))

    def test_when_the_destroy_of_its_other_object_fails(self):
        self.applied(at("a", "f") + at("b", "./f", "depends_on = [local_file.a]"))
        with failing("local_file", "delete", when=lambda attributes: attributes["filename"] == "f"):
            self.refused("destroy")
        self.assertEqual("x", self.text("f"))


class AnApplyForgetsNoFile(WithLinks):

    @needs_links
    def test_whose_path_only_looks_like_another(self):
        os.makedirs(self.path("far/deep"))
        self.link("link", "far/deep")
        self.applied(at("a", "link/../n.txt") + at("b", "n.txt"))
        self.done("destroy")
        self.assertEqual((["deep"], False), (os.listdir(self.path("far")), "n.txt" in self.names()))

    @needs_links
    def test_that_a_link_which_also_goes_leads_to(self):
        self.link("alias", "real")
        self.applied(at("a", "real", "depends_on = [local_file.b]") + at("b", "alias"))
        self.done("destroy")
        self.assertNotIn("real", self.names())

    def test_that_has_a_hard_link_which_stays(self):
        self.applied(at("a", "one"))
        os.link(self.path("one"), self.path("two"))
        self.applied(at("b", "two"))
        self.assertEqual((False, "x"), ("one" in self.names(), self.text("two")))


class ANewObjectWritesThroughALink(WithLinks):

    @needs_links
    def test_that_two_objects_name(self):
        self.files({"kept": "old"})
        self.link("profile", "kept")
        self.applied(at("a", "profile") + at("b", "./profile"))
        self.assertEqual(("kept", "x"), (os.readlink(self.path("profile")), self.text("kept")))

    @needs_modes
    def test_and_keeps_the_mode_of_a_file_that_no_destroy_is_about(self):
        self.files({"netrc": "old"})
        os.chmod(self.path("netrc"), 0o600)
        self.applied(at("a", "netrc") + at("b", self.path("netrc")))
        self.assertEqual(0o600, self.mode("netrc"))


@needs_modes
class AReplacementGetsItsOwnPermissions(WithLinks):

    def test_if_it_comes_before_the_destroy(self):
        self.link("alias", "real")
        for old, new in (("f", "f"), ("g", self.path("g")), ("real", "alias")):
            self.applied(at("f", old, CREATES_FIRST))
            self.applied(at("f", new, CREATES_FIRST, PRIVATE, content="secret"))
            self.assertEqual(("secret", 0o600), (self.text(new), self.mode(new)), new)

    def test_if_its_path_is_a_link_whose_target_everybody_can_read(self):
        self.link("token", "kept")
        self.applied(at("f", "token", CREATES_FIRST))
        self.applied(at("f", "token", CREATES_FIRST, PRIVATE, content="secret"))
        self.assertEqual(("secret", 0o600, "x"), (self.text("token"), self.mode("token"), self.text("kept")))

    def test_if_an_unchanged_object_names_the_file_too(self):
        self.applied(at("a", "f") + at("b", "f"))
        self.applied(at("a", "f", PRIVATE) + at("b", "f"))
        self.assertEqual(0o600, self.mode("f"))


@needs_modes
class ASharedFileIsAsPrivateAsItsMostPrivateObject(WithLinks):

    def test_if_the_other_object_stays_or_is_forgotten(self):
        for other in (at("a", "f"), block("removed", "from = local_file.a", block("lifecycle", "destroy = false"))):
            self.setUp()
            self.applied(at("a", "f"))
            self.applied(other + at("b", "./f", PRIVATE, content="secret"))
            self.assertEqual(0o600, self.mode("f"))

    def test_whichever_of_two_new_objects_comes_first(self):
        for first, second in ((PRIVATE, ""), ("", PRIVATE)):
            self.setUp()
            self.link("alias", "f")
            self.applied(at("a", "f"))
            self.applied(at("a", "f", first, content="y") + at("b", "alias", second, "depends_on = [local_file.a]"))
            self.assertEqual(0o600, self.mode("f"))

    def test_but_a_pipe_keeps_its_mode_as_a_device_does(self):
        os.mkfifo(self.path("pipe"))
        self.addCleanup(os.close, os.open(self.path("pipe"), os.O_RDONLY | os.O_NONBLOCK))
        self.applied(at("a", "pipe", PRIVATE) + at("b", "pipe", PRIVATE))
        self.assertEqual(0o644, self.mode("pipe"))

    def test_but_a_file_of_the_user_keeps_its_mode_as_in_the_real_provider(self):
        self.files({"f": "old"})
        self.applied(at("a", "f", PRIVATE))
        self.assertEqual(0o644, self.mode("f"))


@needs_links
class InADirectoryBehindALink(WithLinks):
    """The values are those of OpenTofu 1.11.5 and Terraform 1.15.5."""

    PATHS = output("o", '"${path.cwd} ${abspath("../x")} ${file("../name.txt")}"')

    def setUp(self):
        super().setUp()
        self.addCleanup(os.chdir, os.getcwd())
        self.top = os.path.realpath(self.directory)
        self.files({"envs/prod/main.tf": self.PATHS, "envs/name.txt": "right", "name.txt": "wrong"})
        self.link("live", "envs/prod")

    def ran(self, entered, *words, chdir="."):
        """Run a command from a shell whose $PWD is a path below the top, and return what it prints."""
        os.chdir(f"{self.top}/{entered}")
        os.environ["PWD"] = f"{self.top}/{entered}"
        ran = run(chdir, *words)
        self.assertEqual(0, ran.status, ran.err)
        return ran.out

    def paths(self, entered, chdir="."):
        self.ran(entered, "apply", chdir=chdir)
        return self.ran(entered, "output", "-raw", "o", chdir=chdir).replace(self.top, "TOP")

    def test_paths_are_spelled_as_the_shell_has_entered_it(self):
        for entered in ("live", "live/", "envs/../live"):
            self.assertEqual("TOP/live TOP/x right", self.paths(entered))

    def test_chdir_leads_to_the_real_directory(self):
        self.assertEqual("TOP TOP/envs/x right", self.paths("", chdir="live"))

    def test_a_pwd_of_another_directory_does_not_count(self):
        os.chdir(self.path("live"))
        for stale in (self.top, f"{self.top}/gone", "."):
            os.environ["PWD"] = stale
            self.assertEqual(f"{self.top}/envs/prod", main.as_entered(""))

    def test_a_new_folder_above_it_lies_beside_the_real_directory(self):
        self.files({"envs/prod/main.tf": at("f", "${path.module}/../out/f")})
        self.ran("", "apply", chdir="live")
        self.assertEqual(("x", False), (self.text("envs/out/f"), "out" in self.names()))

    def test_a_fileset_above_it_keeps_its_instances(self):
        self.files({"envs/prod/main.tf": block("terraform_data.a", 'for_each = fileset("../pages", "*")'), "envs/pages/p": ""})
        self.ran("envs/prod", "apply")
        self.assertIn("No changes.", self.ran("", "plan", chdir="live"))

    def test_a_file_that_was_made_under_the_real_path_survives_its_replacement(self):
        for lifecycle in ("", CREATES_FIRST):
            self.files({"envs/prod/main.tf": at("f", "${path.cwd}/f", lifecycle)})
            self.ran("envs/prod", "apply")
            self.assertIn("1 added, 0 changed, 1 destroyed", self.ran("live", "apply"))
            self.assertEqual("x", self.text("live/f"))

    def test_a_local_backend_under_path_cwd_is_one_state_under_both_names(self):
        backend = block("terraform", block('backend "local"', 'path = "${path.cwd}/s.tfstate"'))
        self.files({"envs/prod/main.tf": backend + at("f", "f")})
        self.ran("envs/prod", "apply")
        self.assertIn("No changes.", self.ran("live", "plan"))


class AFileWithOtherContentIsNotCalledDeleted(WithLinks):

    def notes(self, *words):
        return self.done(*words).partition("\nNote: ")[2].partition("\nResource actions")[0]

    def test_if_it_was_edited_by_hand(self):
        self.applied(at("a", "a") + at("b", "b"))
        self.files({"a": "edited"})
        os.unlink(self.path("b"))
        for words in (("plan", "-out=p"), ("show", "p")):
            self.says(self.notes(*words), """
                Objects have changed outside of minigraph
                  # local_file.a has changed
                  # (its file has other content)
                  # local_file.b has been deleted""")

    @needs_links
    def test_if_another_resource_has_written_it_nobody_else_is_blamed(self):
        self.link("alias", "f")
        self.applied(at("a", "f") + at("b", "alias", "depends_on = [local_file.a]", content="y"))
        for options in ((), ("-target=local_file.a",)):
            self.says(self.notes("plan", *options), """
                Objects that share a file have overwritten it
                  # local_file.a has changed
                  # (its file is also written by local_file.b)""")

    def test_and_the_printed_plan_is_still_read(self):
        self.applied(at("a", "f") + at("b", "f", "depends_on = [local_file.a]", content="y") + at("c", "c"))
        self.files({"c": "edited"})
        self.files({"plan.txt": self.done("plan", "-out=p")})
        for plan in ("plan.txt", "p"):
            self.assertEqual(2, self.done("why", f"-plan={plan}").count("has changed since the last apply"))
        self.assertIn("wave 1: local_file.a, local_file.c\n", self.done("order", "-plan=plan.txt"))
