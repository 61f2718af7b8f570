"""Asks for the advice on an edit, pastes it, and tells what is still destroyed."""
from native import ROOT_MODULE, Committed, block

BUCKET = block("aws_s3_bucket.a", 'bucket = "photos"')


class Following(Committed):

    def advised(self, old, new, **modules):
        """Return the first finding on an edit of the root module."""
        self.commit({"main.tf": ROOT_MODULE + old, **{f"{name}/main.tf": text for name, text in modules.items()}})
        return self.reviewed({"main.tf": ROOT_MODULE + new})[1]["findings"][0]

    def destroyed(self, text=None):
        """Return what is deleted or replaced now, or with another root module."""
        _, answer = self.reviewed({} if text is None else {"main.tf": ROOT_MODULE + text})
        return [each["address"] for each in answer["changes"] if each["action"] in ("delete", "replace")]

    def destroyed_after_pasting(self, *findings):
        self.assertTrue(self.destroyed())
        for each in (*finding["paste"] for finding in findings):
            if not each["accepts"]:
                with open(self.path(each["file"]), "a") as file:
                    file.write(f"\n{each['text']}\n")
        return self.destroyed()
