"""tools/type_table/write.py corrects the real table from a copy of this clone alone."""
import re
import shutil
import subprocess
import sys
from pathlib import Path

import write
from native import Stacks
from support import CODE

ORIGINAL = (CODE / "main.py").read_text(encoding="utf-8")


class InACopy(Stacks):

    def setUp(self):
        super().setUp()
        self.tools = Path(shutil.copytree(write.HERE, self.path("code/tools/type_table")))
        self.main = Path(shutil.copy(CODE / "main.py", self.path("code")))
        self.corrections = (self.tools / "corrections.txt").read_text()

    def written(self, *lines):
        """Run the tool with more corrections. Return its errors, and the new rows by their names."""
        (self.tools / "corrections.txt").write_text(self.corrections + "".join(f"\n# Why.\n{each}\n" for each in lines))
        done = subprocess.run([sys.executable, self.tools / "write.py"], capture_output=True, text=True, check=False)
        self.assertEqual(bool(done.stderr), bool(done.returncode), done.stderr)
        changed = {*self.main.read_text(encoding="utf-8").splitlines()}.difference(ORIGINAL.splitlines())
        return done.stderr, {line.partition(" ")[0]: line for line in changed}


class ANewCorrection(InACopy):

    def test_is_all_that_changes_the_table(self):
        self.assertEqual("", self.written()[0])
        self.assertTrue(ORIGINAL == self.main.read_text(encoding="utf-8"), "Run write.py, and commit what it changes.")
        self.assertTrue(write.CORRECTED.read_text() == (self.tools / write.CORRECTED.name).read_text(), "Run write.py.")

    def test_changes_its_own_row(self):
        _, rows = self.written("aws_vpc | always enable_dns_support", "google_sql_database | no always name",
                               "azurerm_storage_account | no always location | sometimes location")
        self.assertEqual(["aws_vpc", "azurerm_storage_account", "google_sql_database"], sorted(rows))
        self.assertRegex(rows["aws_vpc"], r"\| always [^|]*enable_dns_support")
        self.assertNotRegex(rows["google_sql_database"], r"\| always [^|]*\bname")
        self.assertRegex(rows["google_sql_database"], r"\| arguments [^|]*\bname")  # "+" no longer stands for it

    def test_gives_a_type_its_label(self):
        name = re.search(r"(?m)^(\w+) .* unlabelled$", ORIGINAL.partition("\nTYPE_TABLE = ")[2])[1]
        _, rows = self.written(f"{name} | data")
        self.assertEqual((True, False), ("| data" in rows[name], "unlabelled" in rows[name]))

    def test_with_a_misspelled_field_is_refused(self):
        errors, rows = self.written("aws_vpc | allways tags")
        self.assertEqual((True, {}), ('"allways" of aws_vpc is no field' in errors, rows))

    def test_with_a_misspelled_argument_is_refused_and_gets_the_nearest_name(self):
        for line, nearest in (("aws_sqs_queue | always dealy_seconds", "delay_seconds"),
                              ("aws_vpc | no always cidr_blok", "cidr_block"),
                              ("aws_instance | defaults root_block_device.volume_sise=8@5.0-", "root_block_device.volume_size")):
            errors, rows = self.written(line)
            self.assertEqual((True, {}), (f'Did you mean "{nearest}"?' in errors, rows), errors)

    def test_may_name_an_argument_that_a_correction_lists_or_that_only_older_versions_have(self):
        errors, rows = self.written("aws_vpc | always newer", "aws_vpc | arguments newer", "aws_sqs_queue | always older@-4.0")
        self.assertEqual(("", ["aws_sqs_queue", "aws_vpc"]), (errors, sorted(rows)))


class WhatOnlyTheSourceCanDo(InACopy):

    def test_a_deleted_correction_names_the_clone(self):
        _, rows = self.written("aws_vpc | always tags")
        errors, after = self.written()
        self.assertRegex(errors, r"always:tags for aws_vpc is deleted.*\n.*Clone .*terraform-provider-aws")
        self.assertEqual(rows, after)

    def test_but_one_may_be_reversed(self):
        self.written("aws_vpc | always tags")
        self.assertEqual(("", {}), self.written("aws_vpc | no always tags"))

    def test_a_type_without_a_row_names_the_clone(self):
        self.assertRegex(self.written("google_no_such_type | always a")[0], r"has no row.*\n.*terraform-provider-google")
