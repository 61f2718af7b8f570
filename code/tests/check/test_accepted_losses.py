"""An accepted loss is in plain sight, and a comment can say which one it means. «OLD¦NEW» marks an edit."""
import re

from native import Committed, block
from tables import Checked

STORE = block("aws_s3_bucket.a", "for_each = var.names", "bucket = each.value")
FILES = {"dev.tfvars": 'names = { "my tmp" = "«a¦b»" }', "prod.tfvars": 'names = { x = "«c¦d»", y = "«e¦f»" }'}


class ACommentCanBeNarrow(Checked):

    def texts(self, *comments):
        added = "".join(f"# minigraph:ignore {each}\n" for each in comments)
        return {"main.tf": block('variable "names"') + f"«¦{added}»" + STORE, **FILES}

    def failing(self, *comments):
        return [each["address"].partition(".a")[2] for each in self.answer(self.texts(*comments))["findings"]]

    def test_the_printed_one_names_all_that_it_accepts_and_can_be_narrowed(self):
        advised, = {re.search(r'"# minigraph:ignore (.*)REASON"', each["fix"])[1]
                    for each in self.answer(self.texts())["findings"]}
        self.assertRegex(advised, r"^rule=data-loss environment=dev,prod instance=aws_s3_bucket.a\[my%20tmp],\S+ stakes=3:")
        self.assertEqual([[], ['["x"]']], [self.failing(f"{each} Empty.") for each in (advised, advised.replace(",prod", ""))])

    def test_in_a_shared_module_it_names_the_stack(self):
        call = block('module "m"', 'source = "../m"') + block('provider "aws"')
        bucket = block("aws_s3_bucket.a", 'bucket = "«a¦b»"')
        texts = {"dev/main.tf": call, "prod/main.tf": call, "m/main.tf": bucket}
        advice = self.answer(texts)["findings"][0]["fix"]
        comment = re.search('"(# minigraph:ignore rule=data-loss stack=dev,prod .*)"', advice)[1]
        comment = comment.replace(",prod", "").replace("REASON", "It is empty.")
        found = self.answer({**texts, "m/main.tf": f"«¦{comment}\n»{bucket}"})
        self.assertEqual(("fail", ["dev"]), (found["verdict"], [each["stack"] for each in found["accepted"]]))


class TheReportSaysWhatIsAccepted(Committed):

    def test_at_its_top_and_in_json_with_the_reason(self):
        self.commit({"main.tf": block("aws_s3_bucket.a", 'bucket = "a"')})
        status, found = self.reviewed({
            "main.tf": "# minigraph:ignore It is <b>empty.\n" + block("aws_s3_bucket.a", 'bucket = "b"')})
        self.assertEqual((0, [{"address": "aws_s3_bucket.a", "reason": "It is <b>empty.", "stack": ".", "environment": "",
                               "rule": "data-loss"}]),
                         (status, found["accepted"]))
        self.assertTrue(self.done("review", "-since=HEAD").startswith(
            "This change passes.\n1 to add, 0 to change, 1 to destroy.\n\n"
            "Accepted losses:\n  aws_s3_bucket.a: It is <b>empty.\n"))
        comment = self.done("review", "-since=HEAD", "-format=markdown")
        self.assertEqual((True, False), ("Accepted" in comment.splitlines()[4], " <b>" in comment))

    def test_a_removed_block_accepts_too(self):
        self.commit({"main.tf": block("aws_s3_bucket.a", 'bucket = "a"')})
        _, found = self.reviewed({"main.tf": block("removed", "from = aws_s3_bucket.a", block("lifecycle", "destroy = true"))})
        self.assertEqual(["A removed block names it with destroy = true."], [each["reason"] for each in found["accepted"]])
