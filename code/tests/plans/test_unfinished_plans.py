"""No plan passes for what it is not: a failed one, one that destroys all, or a log that leaves something out."""
import json
import os

from native import ROOT_MODULE, Committed, block
from support import unwrapped
from tables import Specs, planned

BUCKET = "aws_s3_bucket.a"
CODE = ROOT_MODULE + block(BUCKET, 'bucket = "a"')
PROTECTED = ROOT_MODULE + block(BUCKET, 'bucket = "a"', block("lifecycle", "prevent_destroy = true"))


def named(address):
    kind, name = address.split(".", 1)
    return {"addr": address, "module": "", "resource": address, "resource_type": kind,
            "resource_name": name.partition("[")[0], "implied_provider": kind.partition("_")[0]}


def event(kind, message, **more):
    return {"@level": "info", "@message": message, "@module": "tofu.ui", **more, "type": kind}


def refresh(address=BUCKET):
    return event("refresh_start", f"{address}: Refreshing state... [id=a]", hook={"resource": named(address)})


def change(action, address=BUCKET, **more):
    return event("planned_change", f"{address}: Plan to {action}", change={"resource": named(address), "action": action, **more})


def drift(action, address=BUCKET):
    return event("resource_drift", f"{address}: Drift detected ({action})", change={"resource": named(address), "action": action})


def log(*events, separators=(",", ":")):
    """Return what "plan -json" prints for these events."""
    actions = [each["change"]["action"] for each in events if each["type"] == "planned_change"]
    add, update, remove = (actions.count(action) + actions.count("replace") * (action != "update")
                           for action in ("create", "update", "delete"))
    summary = event("change_summary", f"Plan: {add} to add, {update} to change, {remove} to destroy.",
                    changes={"add": add, "change": update, "remove": remove, "operation": "plan"})
    start = event("version", "OpenTofu 1.11.5", tofu="1.11.5", ui="1.2")
    return "".join(json.dumps(each, separators=separators) + "\n" for each in (start, *events, summary))


class Reviewed(Specs):

    def review(self, *words, **files):
        self.files({"main.tf": files.pop("code", CODE), **files})
        ran = self.run_main("review", "-plan=p", *words)
        self.report = unwrapped(ran.out + ran.err)
        return ran.status


class OurOwnSavedPlan(Reviewed):

    def review_of(self, *lines):
        code = block('variable "ok"', "default = false") + block("terraform_data.a", *lines)
        self.files({"main.tf": code})
        self.run_main("plan", "-out=p")
        return self.review(code=code) if os.path.exists(self.path("p")) else None

    def condition(self, kind):
        return block("lifecycle", block(kind, "condition = var.ok", 'error_message = "Not yet."'))

    def test_does_not_pass_after_a_failed_precondition(self):
        self.assertNotEqual(0, self.review_of(self.condition("precondition")))

    def test_does_not_pass_after_a_failed_postcondition(self):
        self.assertNotEqual(0, self.review_of(self.condition("postcondition")))

    def test_does_not_pass_after_a_failed_function(self):
        self.assertNotEqual(0, self.review_of('input = tonumber("${var.ok}x")'))

    def test_passes_if_it_has_succeeded(self):
        self.assertEqual(0, self.review_of("input = var.ok"))


class APlanThatDestroysAll(Reviewed):

    def test_accepts_no_loss_as_json(self):
        self.show_json(CODE, [planned(BUCKET, "delete", {"bucket": "a"}, provider="aws")], {}, state={BUCKET: []})
        self.assertEqual(2, self.review(), self.report)
        self.assertIn("without -destroy", self.report)

    def test_accepts_no_loss_as_a_log(self):
        self.assertEqual(2, self.review(p=log(refresh(), change("delete"))), self.report)
        self.assertNotIn("deposed", self.report)

    def test_passes_if_nothing_holds_data(self):
        code = ROOT_MODULE + block("terraform_data.a")
        self.show_json(code, [planned("terraform_data.a", "delete", {})], {}, state={"terraform_data.a": []})
        self.assertEqual(0, self.review(code=code), self.report)


class ADeposedObjectWithData(Reviewed):

    def stops_as_deposed(self, *words, **files):
        self.assertEqual(3, self.review(*words, code=PROTECTED, **files), self.report)
        self.assertIn("deposed", self.report)
        self.assertNotRegex(self.report, "prevent.destroy|-destroy")

    def test_stops_a_json_plan(self):
        values = {"bucket": "a"}
        self.show_json(CODE, [planned(BUCKET, "no-op", values, values, provider="aws"),
                              planned(BUCKET, "delete", {"bucket": "old"}, provider="aws", deposed="00aa11bb")], {},
                       state={BUCKET: []})
        self.stops_as_deposed()

    def test_stops_a_log(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), change("delete")))

    def test_stops_a_log_with_two_of_them(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), refresh(), change("delete"), change("delete")))

    def test_stops_a_log_that_also_updates_the_live_object(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), change("update"), change("delete")))

    def test_stops_a_log_that_was_written_again_with_blanks(self):
        self.stops_as_deposed(p=log(refresh(), refresh(), change("delete"), separators=(", ", ": ")))

    def test_does_not_cover_the_loss_of_the_live_object(self):
        self.assertEqual(2, self.review(p=log(refresh(), refresh(), change("delete"), change("delete"))), self.report)

    def test_is_not_made_up_from_the_refresh_of_an_earlier_command(self):
        earlier = "".join(log(refresh()).splitlines(True)[:-1])
        self.assertEqual(2, self.review(p=earlier + log(refresh(), change("delete"))), self.report)
        self.assertNotIn("deposed", self.report)

    def test_is_no_risk_without_data(self):
        address = "terraform_data.a"
        text = log(refresh(address), refresh(address), change("delete", address))
        self.assertEqual(0, self.review(p=text, code=ROOT_MODULE + block(address)), self.report)


class ALog(Reviewed):

    def test_is_not_whole_if_nothing_creates_what_is_gone(self):
        self.assertEqual(3, self.review("-strict", p=log(refresh(), drift("delete"))), self.report)
        self.assertIn("-refresh-only", self.report)

    def test_is_whole_without_changes(self):
        self.assertEqual(0, self.review("-strict", p=log(refresh())), self.report)

    def test_is_whole_if_an_object_has_only_drifted(self):
        self.assertEqual(0, self.review("-strict", p=log(refresh(), drift("update"))), self.report)

    def test_is_whole_if_it_creates_what_is_gone(self):
        self.assertEqual(0, self.review("-strict", p=log(refresh(), drift("delete"), change("create"))), self.report)


class ATriggerOutsideOfLifecycle(Committed):
    TRIGGER = "replace_triggered_by = [terraform_data.t]"

    def code(self, *lines):
        return {"main.tf": ROOT_MODULE + block("terraform_data.t") + block("aws_sqs_queue.a", 'name = "a"', *lines)}

    def test_is_an_error_that_says_where_it_belongs(self):
        self.commit(self.code())
        self.files(self.code(self.TRIGGER))
        self.assertIn('"lifecycle" block', self.refused("review", "-since=HEAD"))
        self.assertIn('"lifecycle" block', self.refused("diff", "HEAD"))

    def test_can_be_mended(self):
        self.commit(self.code(self.TRIGGER))
        for lines in ([], [block("lifecycle", self.TRIGGER)]):
            self.files(self.code(*lines))
            self.done("review", "-since=HEAD")
            self.done("diff", "HEAD")
