"""A sentence of a report is true of the object that it is about."""
from __future__ import annotations

from native import ROOT_MODULE, block
from tables import Specs


class Told(Specs):

    def told(self, texts, *words):
        return " ".join(self.compared(texts, *words).out.split())


class TheValuesOfAnEditAreThoseOfTheLostInstance(Told):

    def sizes(self, row):
        disks = block("google_compute_disk.a", f"for_each = {{ {row} }}", "name = each.key", "size = «each.value¦200»")
        return self.told(ROOT_MODULE + disks).partition("(data-loss): ")[2].partition(" at ")[0]

    def test_and_none_if_the_lost_ones_differ(self):
        self.agree("""
            a = 100, b = 500  ->  google_compute_disk.a.size changes from 500 to 200
            a = 500, b = 100  ->  google_compute_disk.a.size changes from 500 to 200
            a = 100, b = 500, c = 500  ->  google_compute_disk.a.size changes from 500 to 200
            a = 500, b = 500  ->  google_compute_disk.a.size changes from 500 to 200
            a = 100, b = 500, c = 700  ->  google_compute_disk.a.size changes""", self.sizes)
