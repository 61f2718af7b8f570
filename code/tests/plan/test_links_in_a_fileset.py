"""In the engine, fileset() follows links to directories. Each value is that of OpenTofu 1.11.5."""
import json
import os
from unittest import mock

from engine import Engine, output
from features import needs_links
from support import main, unwrapped


@needs_links
class WithLinks(Engine):

    def setUp(self):
        super().setUp()
        self.files({"d/a.txt": "", "d/lib/b.txt": "", "other/c.txt": ""})

    def links(self, **targets):
        for name, target in targets.items():
            os.symlink(target, self.path(name.replace("_", "/")))

    def found(self, pattern):
        self.applied(output("o", f'fileset("d", "{pattern}")'))
        return " ".join(json.loads(self.done("output", "-json", "o")))

    def error(self, pattern):
        self.root(output("o", f'fileset("d", "{pattern}")'))
        return unwrapped(self.refused("plan"))


class ALinkToADirectoryIsFollowed(WithLinks):

    def test_beside_it_and_out_of_the_folder(self):
        self.links(d_lib64="lib", d_out="../other")
        self.assertEqual("a.txt lib/b.txt lib64/b.txt out/c.txt", self.found("**/*.txt"))
        self.assertEqual("out/c.txt", self.found("*/c.txt"))

    def test_also_upwards_if_the_pattern_has_an_end(self):
        self.links(d_here=".")
        self.assertEqual("here/a.txt lib/b.txt", self.found("*/*.txt"))


class AnErrorNamesTheLink(WithLinks):

    def test_that_leads_to_a_folder_above(self):
        self.links(d_lib_up="../..")
        self.assertIn("lib/up, a link back to a directory above it", self.error("**"))

    def test_that_closes_a_loop_with_another(self):
        self.links(d_out="../other", other_back="../d/lib", d_lib_again="../../other")
        self.assertIn("lib/again/back, a link back", self.error("**"))

    def test_that_is_broken(self):
        self.links(d_gone="nowhere")
        self.assertIn("gone, a broken link", self.error("*"))

    def test_that_is_one_too_many(self):
        self.links(d_one="lib", d_two="lib")
        with mock.patch.object(main, "MAX_FOLLOWED_LINKS", 1):
            self.assertIn("over 1 links to directories, such as two", self.error("**"))
