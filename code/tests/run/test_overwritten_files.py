"""An apply asks nobody, so it destroys no bytes that it did not write."""
import errno
import os
from pathlib import Path
from unittest import mock

from engine import Engine
from features import needs_modes
from native import block
from support import main, unwrapped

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
