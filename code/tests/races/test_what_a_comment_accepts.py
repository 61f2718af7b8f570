"""A printed comment covers what its author saw, and no more.

An accepted loss is in plain sight, and a comment can say which one it means.
«OLD¦NEW» marks an edit.
"""
import json
import os
import re
import shutil
import tempfile
from pathlib import Path
from unittest import mock

from check.effects import BACKEND, bucket
from check.ways_out import CALL, LOSS, MAJOR, READER, REMOTE, STAGE, TWO, Following
from native import Committed, block
from stacks.fetching import WithLibrary
from support import main, sampled, temporary_directory

import second_push
from following import stops_in
from tables import Checked

ROWS = '{ dev = "«a¦b»", prod = "p" }[var.stage]'
DEFAULT = block('variable "stage"', 'default = "dev"')
UNIT = block("terraform", 'source = "tfr:///a/b/c?version=«1¦2».0.0"') + 'inputs = {\n  name = "kept"\n}\n'


def offers_in(answer):
    return sorted({each["text"] for offers in stops_in(answer).values() for each in offers if each["accepts"]})


class Accepted(Following):

    def accept(self, texts):
        answer = self.change(texts if isinstance(texts, dict) else {"app/main.tf": texts})
        self.assertEqual("pass", self.after(answer)["verdict"], texts)

    def printed(self, *words):
        ran = self.run_main("review", "-since=HEAD", *words)
        return " ".join(ran.out.split())


class ASecondLoss(Accepted):

    def is_stopped(self, texts, old, new, name="app/main.tf"):
        self.accept(texts)
        answer = self.edited(old, new, name)
        self.assertNotEqual("pass", answer["verdict"], texts)
        printed = self.printed()
        self.assertEqual("pass", self.after(answer)["verdict"], texts)
        return printed

    def test_in_another_row_makes_the_comment_lapse_and_gets_the_next(self):
        for stage in (STAGE, DEFAULT):
            printed = self.is_stopped(stage + bucket(ROWS), '"p"', '"q"')
            self.assertRegex(printed, r"The comment at .*app/main.tf:\d+ has expired")

    def test_in_another_row_behind_an_object_that_holds_nothing(self):
        seed = block("random_id.a", f"keepers = {{ a = {ROWS} }}")
        for stage in (STAGE, DEFAULT):
            self.is_stopped(stage + seed + bucket("random_id.a.hex"), '"p"', '"q"')

    def test_in_another_row_behind_an_output(self):
        for stage in (STAGE, DEFAULT):
            self.is_stopped({"app/main.tf": BACKEND + stage + block('output "o"', f"value = {ROWS}"), "web/main.tf": READER},
                            '"p"', '"q"')

    def test_in_another_row_among_many_edits(self):
        others = "".join(block(f"aws_vpc.v{number}", "tags = { a = «1¦2» }") for number in range(30))
        self.is_stopped(DEFAULT + bucket(ROWS.replace("var.stage", "lower(var.stage)")) + others, '"p"', '"q"')

    def test_behind_a_switch_that_is_off(self):
        self.is_stopped(STAGE + block('variable "on"', "default = false") + bucket('var.on ? "p" : "«a¦b»"'), '"p"', '"q"')

    def test_of_an_object_that_may_go_and_is_renamed_if_it_stays(self):
        count = 'count = «1¦var.stage == "dev" ? 0 : 1»'
        for text in (bucket('"p"', count), block('module "m"', 'source = "acme/m/aws"', count, 'name = "p"')):
            self.is_stopped(STAGE + text, '"p"', '"q"')

    def test_by_the_same_edit_under_another_key_of_a_file_that_we_cannot_weigh(self):
        for rows in ("a = {\n on = %s\n}\nb = {\n on = %s\n}", "all = [\n{\nname = 1\non = %s\n},\n{\nname = 2\non = %s\n}\n]"):
            text = UNIT.replace('name = "kept"', rows)
            self.accept({"app/terragrunt.hcl": text % ("«true¦false»", "true")})
            later = re.sub("«1¦2»", "2", text % ("true", "false"))
            self.assertEqual("risk", self.asked({"app/terragrunt.hcl": later})["verdict"], rows)

    def test_of_another_instance(self):
        self.is_stopped(bucket("each.value", 'for_each = { a = "«a¦b»", p = "p" }'), '"p"', '"q"')

    def test_among_more_than_the_comment_lists(self):
        rows = "".join(f'k{number} = "«a¦b»{number}", ' for number in range(20))
        self.is_stopped(bucket("each.value", f'for_each = {{ {rows}p = "p" }}'), '"p"', '"q"')

    def test_in_a_stack_that_shares_the_file(self):
        self.change({"common/main.tf": STAGE + bucket("var.stage"), "dev/terraform.tfvars": 'stage = "a"',
                     "prod/terraform.tfvars": 'stage = "a"'})
        for name in ("dev", "prod"):
            os.symlink("../common/main.tf", self.path(f"{name}/main.tf"))
        self.commit({})
        answer = self.edited('"a"', '"b"', "dev/terraform.tfvars")
        self.assertIn("stack=dev ", offers_in(answer)[0])
        self.assertEqual("pass", self.after(answer)["verdict"])
        self.assertEqual("fail", self.edited('"a"', '"b"', "prod/terraform.tfvars")["verdict"])

    def test_in_the_job_of_another_environment(self):
        with mock.patch.dict(os.environ, TF_VAR_stage="dev"):
            self.accept(STAGE + bucket(ROWS))
        with mock.patch.dict(os.environ, TF_VAR_stage="prod"):
            self.assertEqual("fail", self.edited('"p"', '"q"')["verdict"])

    def test_in_the_inputs_of_a_unit_whose_module_we_lack(self):
        self.is_stopped({"app/terragrunt.hcl": UNIT}, "kept", "ke pt", "app/terragrunt.hcl")

    def test_of_the_next_change_even_if_that_edits_the_old_comment(self):
        self.accept(block("random_id.a", 'keepers = { a = "«1¦2»" }') + bucket("random_id.a.hex"))
        self.commit({})
        self.edited('"2"', '"3"')
        answer = self.edited("read the plan", "read the next plan")
        self.assertEqual(["fail", "pass"], [answer["verdict"], self.after(answer)["verdict"]])

    def test_drawn_stories_have_the_right_answers(self):
        for seed in sampled((22, 1016, 1021, 1854), 1):
            with tempfile.TemporaryDirectory() as scratch:
                found = [(name, fault) for name, fault, _ in second_push.story(seed, Path(scratch).resolve())]
            self.assertGreater(len(found), 1)
            self.assertEqual([], [each for each in found if each[1]])


class TheMarkStays(Accepted):
    STOPS = [LOSS, STAGE + bucket(ROWS), MAJOR + bucket('"a"'), REMOTE, block("acme_thing.a", "size = «1¦2»"),
             STAGE + bucket('"${abspath(path.module)}${var.stage}«a¦b»"')]

    def test_after_fmt(self):
        for texts in ({"app/main.tf": REMOTE}, {"app/terragrunt.hcl": UNIT}):
            self.accept(texts)
            self.assertEqual("pass", self.edited("name = ", "  name    =  ", *texts)["verdict"])

    def test_after_an_edit_of_something_else_and_a_rebase(self):
        for text in sampled(self.STOPS, 2):
            self.accept(block("aws_vpc.v", "tags = { a = 1 }") + text)
            self.assertEqual("pass", self.edited("a = 1", "a = 2")["verdict"], text)
            pushed = Path(self.path("app/main.tf")).read_text()
            self.git("stash -q")
            self.commit({"app/main.tf": block("aws_vpc.w") + Path(self.path("app/main.tf")).read_text()})
            self.assertEqual("pass", self.asked({"app/main.tf": block("aws_vpc.w") + pushed})["verdict"], text)

    def test_if_the_lost_object_gets_a_tag_or_yet_another_name(self):
        self.accept(bucket('"«a¦b»"', "tags = { a = 1 }"))
        self.assertEqual(["pass", "pass"], [self.edited(*each)["verdict"] for each in (("a = 1", "a = 2"), ('"b"', '"c"'))])

    def test_if_an_object_in_doubt_gets_a_tag(self):
        self.accept(block('provider "aws"', 'profile = "«a¦b»"') + bucket('"a"', "tags = { a = 1 }"))
        self.assertEqual("pass", self.edited("a = 1", "a = 2")["verdict"])

    def test_in_another_clone_and_from_the_directory_of_the_stack(self):
        for text in sampled(self.STOPS, 2):
            self.accept(text)
            with temporary_directory() as other:
                shutil.copytree(self.directory, f"{other}/clone")
                for place in ("clone", "clone/app"):
                    with mock.patch.object(self, "directory", f"{other}/{place}"):
                        self.assertEqual("pass", self.asked()["verdict"], text)

    def test_with_other_private_values(self):
        self.accept(block('variable "pin"') + block('module "m"', 'source = "acme/m/aws"', 'pin = «"a"¦var.pin»'))
        with mock.patch.dict(os.environ, TF_VAR_pin="1"):
            self.assertEqual("pass", self.asked()["verdict"])
        self.assertEqual("pass", self.reviewed({}, "-var=pin=2")[1]["verdict"])

    def test_where_only_one_environment_is_checked(self):
        self.accept({**TWO, "app/main.tf": STAGE + bucket('"${var.stage}«a¦b»"')})
        self.assertEqual("pass", self.reviewed({}, "-environment=prod")[1]["verdict"])

    def test_for_the_real_plan_of_the_same_change_but_only_with_its_history(self):
        self.accept(LOSS)
        change = {"actions": ["delete", "create"], "before": {"bucket": "a", "id": "a"}, "after": {"bucket": "b"},
                  "replace_paths": [["bucket"]]}
        written = {"address": "aws_s3_bucket.a", "mode": "managed", "type": "aws_s3_bucket", "name": "a",
                   "expressions": {"bucket": {"constant_value": "b"}}}
        self.files({"app/plan.json": json.dumps({
            "format_version": "1.2", "resource_changes": [{"address": "aws_s3_bucket.a", "change": change}],
            "configuration": {"root_module": {"resources": [written]}}})})
        for words, verdict in ((["-since=HEAD"], "pass"), ([], "fail")):
            with mock.patch.object(self, "directory", self.path("app")):
                self.assertEqual(verdict, json.loads(self.run_main("review", "-json", "-plan=plan.json", *words).out)["verdict"])

    def test_whatever_words_a_reason_has(self):
        failing = "locals {\n  a = «1¦2»\n}\n" + block("aws_vpc.a", "cidr_block = [0, 1][local.a]", "count = length(var.stage)")
        for text in (MAJOR + bucket("a"), STAGE + failing):
            first = offers_in(self.change({"app/main.tf": text}))
            made = main.NotCompared.__new__
            with mock.patch.object(main.NotCompared, "__new__", lambda cls, kind, address, reason, *more, made=made, **named:
                                   made(cls, kind, address, f"Look: {reason}", *more, **named)):
                self.assertIn("Look: ", self.printed())
                self.assertEqual(first, offers_in(self.asked({})))

    def test_whatever_a_trial_is_called(self):
        first = offers_in(self.change({"app/main.tf": DEFAULT + bucket(ROWS.replace('"p"', '"«p¦q»"'))}))
        with mock.patch.object(main.TrialName, "__str__", lambda name: f"trial {name.value}"):
            self.assertEqual(first, offers_in(self.asked({})))


def earlier(words, count=1, version=""):
    """Return a new comment with a fingerprint that matches nothing."""
    return f"«¦# minigraph:ignore {words} stakes={count}:abcdef{version} It is empty.\n»"


def renamed(name, *lines):
    return block(f"aws_s3_bucket.{name}", f'bucket = "«{name}¦{name}2»"', *lines)


class OnlyTheFingerprintCounts(Accepted):

    def verdict(self, text, **more):
        return self.change({"app/main.tf": text, **more})["verdict"]

    def test_one_that_matches_accepts_whatever_its_version(self):
        offer, = offers_in(self.change({"app/main.tf": renamed("a")}))
        for version in ("", ":v2", ":v5", ":v8"):
            printed = re.sub(r":v\d+ REASON", f"{version} It is empty.", offer)
            self.assertEqual("pass", self.verdict(f"«¦{printed}\n»" + renamed("a")), version)

    def test_one_that_does_not_match_has_expired_whatever_its_version_and_filters(self):
        for words in sampled(("rule=data-loss", "rule=unknown-type", "block=aws_s3_bucket.a", ""), 2):
            for version in ("", ":v4", ":v8"):
                self.assertEqual("fail", self.verdict(earlier(words, 1, version) + renamed("a")))
                self.assertIn("app/main.tf:1 has expired", self.printed())

    def test_also_in_the_settings_and_in_the_form_of_an_edit(self):
        self.assertEqual("fail", self.verdict(renamed("a"), **{".minigraph.hcl": earlier("stack=app")}))
        self.assertEqual("risk", self.verdict("«¦# minigraph:ignore rule=module-to-fetch edit=56a5a2 It is empty.\n»" + REMOTE))

    def test_also_beside_a_placeholder_of_a_pipeline(self):
        placeholder = {"app/terraform.tfvars": 'stage = "#{STAGE}#"'}
        self.assertEqual("fail", self.verdict(earlier("rule=possible-loss", 1, ":v5") + renamed("a") + STAGE, **placeholder))

    def test_one_that_matches_in_part_accepts_only_that_part(self):
        text = block("aws_s3_bucket.a", 'bucket = "«a¦b»-${var.stage}"') + STAGE
        files = {f"app/{name}.tfvars": f'stage = "{name}"' for name in ("dev", "prod")}
        offer, = offers_in(self.change({"app/main.tf": text, **files}))
        printed = re.sub(r"stakes=2:(\w+),\w+:v\d+ REASON", r"stakes=2:\1,abcdef It is empty.", offer)
        self.assertEqual("fail", self.verdict(f"«¦{printed}\n»{text}", **files))

    def test_one_that_matches_accepts_nothing_else(self):
        offer, = offers_in(self.change({"app/main.tf": renamed("a")}))
        settings = {".minigraph.hcl": "«¦" + re.sub(r":v\d+ REASON", " It is empty.\n»", offer)}
        self.assertEqual("pass", self.verdict(renamed("a"), **settings))
        self.assertEqual("fail", self.verdict(renamed("a") + renamed("b"), **settings))

    def test_one_of_a_later_version_asks_for_an_upgrade(self):
        offer, = offers_in(self.change({"app/main.tf": renamed("a")}))
        self.assertEqual("fail", self.verdict("«¦" + offer.replace(":v8 REASON", ":v9 It is empty.\n»") + renamed("a")))
        self.assertIn("app/main.tf:1 is from a later release. Upgrade", self.printed())


class WithoutHistoryACommentAcceptsOneLoss(Accepted):
    """Without -since, a comment may have been merged long ago."""

    OLD = {"id": "db", "identifier": "db", "engine": "mysql", "password": "walnut", "instance_class": "small"}

    def answer(self, comment="", before=(), forced="engine", **more):
        change = {"actions": ["delete", "create"], "before": self.OLD | dict(before), "after": self.OLD | {forced: "new"},
                  "replace_paths": [[forced]], **more}
        resource = {"address": "aws_db_instance.a", "mode": "managed", "type": "aws_db_instance", "name": "a"}
        self.files({"main.tf": comment + block("aws_db_instance.a"), "plan.json": json.dumps({
            "format_version": "1.2", "resource_changes": [{**resource, "change": change}],
            "configuration": {"root_module": {"resources": [resource]}}})})
        return json.loads(self.run_main("review", "-json", "-plan=plan.json").out)

    def comment(self, **plan):
        offer, = offers_in(self.answer(**plan))
        return offer.replace("REASON", "It is empty.\n")

    def test_it_accepts_this_loss_also_after_drift_of_another_argument(self):
        for before in ({}, {"instance_class": "large"}):
            self.assertEqual("pass", self.answer(self.comment(), before)["verdict"])

    def test_but_not_that_of_a_successor_with_the_same_name(self):
        for later in ({"before": {"engine": "postgres"}}, {"before": {"id": "db-2"}}, {"forced": "identifier"}):
            self.assertEqual("fail", self.answer(self.comment(), **later)["verdict"], later)

    def test_no_secret_is_in_its_fingerprint(self):
        marked = {"before_sensitive": {"engine": True}}
        for name, more in (("password", {}), ("engine", marked)):
            first, second = (self.comment(forced=name, before={name: value, "id": value}, **more) for value in ("one", "two"))
            self.assertEqual(first, second)


class OtherComments(Accepted):

    def test_of_two_that_have_lapsed_each_loss_names_its_own(self):
        answer = self.change({"app/main.tf": "".join(earlier("rule=data-loss", 1, ":v5") + renamed(name) for name in "ab")})
        self.assertEqual(["1", "5"], [re.search(r"main.tf:(\d) has expired", each["remark"])[1] for each in answer["findings"]])

    def test_the_word_reason_is_no_reason(self):
        printed = offers_in(self.change({"app/main.tf": LOSS}))[0]
        for comment in (printed, printed.replace("REASON", ""), "# minigraph:ignore REASON", "# minigraph:ignore <reason>."):
            self.assertEqual("fail", self.change({"app/main.tf": f"«¦{comment}\n»{LOSS}"})["verdict"], comment)
            self.assertIn("app/main.tf:1 accepts nothing until it gives your reason.", self.printed())

    def test_one_for_a_race_holds_after_its_merge_until_it_is_taken_away(self):
        role = block("aws_iam_role.a", 'name = "runner"')
        self.accept(block("aws_vpc.v") + "«¦" + role + block("aws_iam_instance_profile.a", 'role = "runner"') + "»")
        self.commit({})
        self.assertEqual(0, self.run_main("review").status)
        self.assertEqual("pass", self.asked({"app/more.tf": block("aws_vpc.a")})["verdict"])
        self.edited("minigraph:ignore", "")
        self.assertEqual(2, self.run_main("review").status)


class OneDecision(Accepted):

    def test_takes_one_paste(self):
        stacks = [f"s{number}" for number in range(9)]
        shared = block("locals", 'name = "«a¦b»"')
        for texts in sampled(({"modules/m/main.tf": LOSS, **{f"{name}/main.tf": CALL for name in stacks}},
                              {f"{name}/main.tf": MAJOR + bucket('"a"') for name in stacks},
                              {f"{name}/main.tf": REMOTE for name in stacks}, {f"{name}/terragrunt.hcl": UNIT for name in stacks},
                              {"app/main.tf": BACKEND + "«" + "".join(block(f"aws_s3_bucket.{name}") for name in stacks) + "¦»"},
                              {"app/main.tf": BACKEND + shared + bucket("local.name") + block("acme_thing.a", "size = local.name")
                               + block('output "o"', "value = local.name"), "web/main.tf": READER}), 2):
            answer = self.change(texts)
            self.assertEqual(1, len(offers_in(answer)), texts)
            self.assertLess(len(offers_in(answer)[0]), 220)
            self.assertEqual("pass", self.after(answer)["verdict"], texts)

    def test_its_comment_is_no_data_that_another_module_may_read(self):
        call = block('module "m"', 'source = "acme/m/aws"', 'path = "${path.module}/${var.stage}"')
        self.accept({"main.tf": STAGE + call, "app/terragrunt.hcl": UNIT})

    def test_its_comment_draws_no_other_stack_into_the_change(self):
        def call(name):
            return CALL.replace("source", f'stage = "{name}"\nsource')
        self.accept({"app/main.tf": call("«a¦b»"), "web/main.tf": call("a"), "modules/m/main.tf": STAGE + bucket("var.stage")})
        self.assertIn("minigraph:ignore", Path(self.path("modules/m/main.tf")).read_text())
        self.assertIn("No findings in app", self.printed())

    def test_two_take_two(self):
        answer = self.change({"app/main.tf": LOSS + block("aws_s3_bucket.b", 'bucket = "«c¦d»"')})
        self.assertEqual(2, len(offers_in(answer)))

    def test_what_no_comment_can_end_says_so_and_prints_the_edit(self):
        answer = self.change({"app/main.tf": bucket('"«a¦b»"', block("lifecycle", "prevent_destroy = true"))})
        finding, = self.after(answer)["findings"]
        self.assertRegex(finding["fix"], r"^This cannot be ignored\..*:\nprevent_destroy = false\Z")
        self.assertEqual("pass", self.edited("prevent_destroy = true", finding["fix"].split("\n")[-1])["verdict"])


class OnlyThisRepositoryAccepts(WithLibrary):
    ACCEPTING = ["# minigraph:ignore Only our example has it.\n" + block("aws_s3_bucket.b", 'bucket = "other"'),
                 block("removed", "from = aws_s3_bucket.b", block("lifecycle", "destroy = true"))]

    def test_and_no_download_of_a_module_or_a_unit(self):
        for number, text in enumerate(self.ACCEPTING):
            self.release(f"v3.0.{number}", {"store/main.tf": text})
            source = f'source = "{self.url}//store?ref=«v1.0.0¦v3.0.{number}»"'
            for texts in ({"main.tf": block('module "m"', source)}, {"app/terragrunt.hcl": block("terraform", source)}):
                self.got(texts)
                self.assertEqual(("fail", None), (self.document["verdict"], self.document.get("accepted")), texts)
                self.assertIn("minigraph:ignore", self.document["findings"][0]["paste"][0]["text"])


class NoSubmoduleAccepts(Accepted):

    def test_with_a_comment_or_a_removed_block(self):
        self.files({"m/main.tf": block("aws_s3_bucket.b", 'bucket = "a"')})
        for words in ("init -q", "add -A", "commit -qm one"):
            self.git(f"-C m {words}")
        self.commit({"app/main.tf": block('module "m"', 'source = "../m"')})
        for text in OnlyThisRepositoryAccepts.ACCEPTING:
            self.assertEqual("fail", self.asked({"m/main.tf": text})["verdict"], text)


class Sarif(Accepted):

    def results(self):
        run, = json.loads(self.run_main("review", "-since=HEAD", "-format=sarif").out)["runs"]
        return [(each["ruleId"], each["level"], each["locations"][0]["physicalLocation"]["artifactLocation"]["uri"],
                 each.get("suppressions")) for each in run["results"]]

    def test_has_each_risk_as_a_result_and_each_acceptance_as_a_suppression(self):
        answer = self.change({"app/main.tf": LOSS, "web/terragrunt.hcl": UNIT})
        self.assertEqual([("data-loss", "error", "app/main.tf", None),
                          ("module-to-fetch", "warning", "web/terragrunt.hcl", None)], self.results())
        self.after(answer)
        why = [{"kind": "inSource", "status": "accepted", "justification": "We have read the plan."}]
        self.assertEqual([("data-loss", "note", ".minigraph.hcl", why), ("module-to-fetch", "note", ".minigraph.hcl", why)],
                         self.results())
        self.edited("kept", "other", "web/terragrunt.hcl")
        self.assertEqual([[], why], [each[3] for each in self.results()])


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
            "This change passes, and replaces 1 resource: aws_s3_bucket.a.bucket changes.\n"
            "1 to add, 0 to change, 1 to destroy.\n\n"
            "Accepted losses:\n  aws_s3_bucket.a: It is <b>empty.\n"))
        comment = self.done("review", "-since=HEAD", "-format=markdown")
        self.assertEqual((True, False), ("Accepted" in comment.splitlines()[4], " <b>" in comment))

    def test_a_removed_block_accepts_too(self):
        self.commit({"main.tf": block("aws_s3_bucket.a", 'bucket = "a"')})
        _, found = self.reviewed({"main.tf": block("removed", "from = aws_s3_bucket.a", block("lifecycle", "destroy = true"))})
        self.assertEqual(["A removed block names it with destroy = true."], [each["reason"] for each in found["accepted"]])
