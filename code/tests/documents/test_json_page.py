"""json.md names each key that a read-only command prints. support.run checks that for every spec."""
import json
import shutil
from unittest import mock

from support import FIXTURES, InStack

import json_keys

RELEASE = FIXTURES / "release"
COMMAND_LINES = (["review"], ["review", "-replace=aws_instance.app"], ["diff", "-replace=aws_instance.app"], ["order"],
                 ["why", "aws_instance.app"], ["graph"], ["explain", f"{RELEASE}/failed.log"],
                 ["timings", f"{RELEASE}/apply.log"])


class ThePage(InStack):

    def setUp(self):
        super().setUp()
        shutil.copy(RELEASE / "main.tf", self.directory)

    def test_names_the_keys_of_each_command(self):
        self.assertCountEqual(json_keys.SECTIONS, {words[0] for words in COMMAND_LINES})
        for words in COMMAND_LINES:
            with self.subTest(words):
                self.assertTrue(json.loads(self.run_main(*words, "-json").out))

    def test_a_spec_fails_if_it_lacks_one(self):
        with mock.patch.dict(json_keys.texts(), order=json_keys.texts()["order"].replace("`critical_path`", "")):
            with self.assertRaisesRegex(AssertionError, "json.md lacks these keys: critical_path$"):
                self.run_main("order", "-json")

    def test_an_inner_key_counts_too_but_no_name_of_the_user(self):
        printed = json.dumps({"findings": [{"rule": "", "novel": 1}], "stacks": {"net": {"same": True}}})
        self.assertEqual(["findings.novel"], json_keys.undescribed(["diff", "-json"], printed))
