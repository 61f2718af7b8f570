"""Each file in baselines/ is a test. code/tools/spec_quality/baselines.py explains them, and rewrites their recorded part."""
import unittest
from functools import partialmethod
from pathlib import Path
from unittest import mock

import support

import baselines


class Baselines(unittest.TestCase):

    def holds(self, path):
        if faults := baselines.faults_of(path):
            self.fail(f"{faults}\nIf this is meant, run: python3 code/tools/spec_quality/baselines.py --accept")


for each in baselines.case_paths():
    setattr(Baselines, f"test_{each.parent.name}/{each.stem}", partialmethod(Baselines.holds, each))


class Accepting(support.InStack):

    def test_it_rewrites_the_recorded_part_and_never_the_verdict(self):
        path = Path(self.path("case.txt"))
        text = 'A tag.\n\nverdict: fail\n\n--- main.tf\nresource "aws_vpc" "a" { tags = { a = «1¦2» } }\n'
        path.write_text(text, encoding="utf-8")
        self.assertIn("verdict must be ['fail']", baselines.faults_of(path, accept=True))
        self.assertEqual(text, path.read_text(encoding="utf-8"))
        path.write_text(text.replace("fail", "pass"), encoding="utf-8")
        self.assertIn("+aws_vpc.a update", baselines.faults_of(path))
        self.assertEqual(("", ""), (baselines.faults_of(path, accept=True), baselines.faults_of(path)))

    def test_it_refuses_another_fingerprint(self):
        path = Path(self.path("case.txt"))
        path.write_text('A loss.\n\nverdict: fail\nat risk: aws_s3_bucket.a lost\n\n--- main.tf\n'
                        'resource "aws_s3_bucket" "a" { bucket = "«a¦b»" }\n', encoding="utf-8")
        self.assertEqual("", baselines.faults_of(path, accept=True))
        with mock.patch("main.identity_symbol", lambda _: "another symbol"):
            self.assertIn("a fingerprint has changed", baselines.faults_of(path, accept=True))
