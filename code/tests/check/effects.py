"""Edits of a stack with a backend and a bucket, and the verdict on each."""
from native import block
from tables import Checked

BACKEND = block("terraform", block('backend "s3"', 'bucket = "states"', 'key = "app"'))
HARMLESS = block("terraform_data.note", "input = «1¦2»")


def bucket(name, *lines):
    return block("aws_s3_bucket.a", f"bucket = {name}", *lines)


class Effects(Checked):

    def verdict(self, text, more=None):
        """Return the verdict, which a harmless edit beside the change must leave as it is."""
        alone, beside = (self.answer({"app/main.tf": BACKEND + text + extra, **(more or {})})["verdict"]
                         for extra in ("", HARMLESS))
        self.assertEqual(alone, beside, text)
        return alone
