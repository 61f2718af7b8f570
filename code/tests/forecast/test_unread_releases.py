"""What tools/type_table makes of a release that has a type in a form which it cannot read."""
import unittest

import rows
from provider_rules import Argument, Rules
from unread_releases import with_doubts

WHOLE = Rules({"name": Argument("always"), "size": Argument()}, {}, False, True)
PARTIAL = Rules({"name": Argument()}, {}, False, False)


class AReleaseThatWasNotReadBorrowsNoRules(unittest.TestCase):
    def row(self, *history, documented=()):
        """Return the row for the releases 1.0, 2.0 and so on. None is one in which the type was not found."""
        readings = {f"{at}.0": {"box": rules} if rules else {} for at, rules in enumerate(history, 1)}
        pages = {release: {"box"} if release in documented else set() for release in readings}
        return rows.row_of([(release, types["box"]) for release, types in with_doubts(readings, pages).items() if types])

    def test_all_is_uncertain_where_the_type_was_read_in_part(self):
        self.assertEqual(["name@-2.0", "size@-2.0"], self.row(PARTIAL, WHOLE)["sometimes"])

    def test_so_it_is_where_only_its_page_was_found(self):
        self.assertEqual(["name@2.0-", "size@2.0-"], self.row(WHOLE, None, documented=["2.0"])["sometimes"])

    def test_a_release_without_the_type_leaves_no_doubt(self):
        self.assertNotIn("sometimes", self.row(None, WHOLE, None))

    def test_a_type_whose_last_form_was_read_in_part_stays_without_rules(self):
        self.assertIn("unrated", self.row(WHOLE, PARTIAL))
