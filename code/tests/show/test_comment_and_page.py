"""A comment for the pull request, and what the page holds. tools/front_ends/drive_page.py tries its script in a browser."""
from __future__ import annotations

import json
import re
from unittest import mock

from native import Committed, block
from support import FIXTURES, main, run


class TheComment(Committed):

    def comment(self):
        policy = block("aws_s3_bucket_policy.a", "bucket = aws_s3_bucket.a.id")
        self.commit({"db/main.tf": block("aws_s3_bucket.a", 'bucket = "a"') + policy, "a|pp/terragrunt.hcl": ""})
        self.files({"db/main.tf": block("aws_s3_bucket.a", 'bucket = "b"') + policy,
                    "a|pp/terragrunt.hcl": block("dependencies", 'paths = ["../db"]'), "a|pp/main.tf": block("x_y.a"),
                    "unit/terragrunt.hcl": block("terraform", 'source = "git::x"')})
        return self.run_main("review", "-since=HEAD", "-format=markdown").out

    def test_it_has_the_verdict_the_losses_the_gaps_the_stacks_in_order_and_a_picture(self):
        parts = ["**minigraph: This change loses data. This answer is incomplete: 1 part could not be checked. 1 finding",
                 "**data-loss** (error)", "db/main.tf:1`: `aws_s3_bucket.a` is replaced",
                 "**Destroyed**", "**Not compared**", "| db | 2 | 0 | 0 | 0 | 0 |\n| `a\\|pp` | 0",
                 "<details>", "</details>", "```mermaid"]
        self.assertRegex(self.comment(), "(?s)^" + ".*".join(map(re.escape, parts)))

    def test_the_least_important_is_left_out_and_it_says_so(self):
        with mock.patch("main.MAX_COMMENT", 700):
            text = self.comment()
        self.assertEqual((True, True, False), ("data-loss" in text, "Left out to fit" in text, "mermaid" in text))

    def test_users_text_stays_text(self):
        for text, shown in {"ask @all, see #1.": "ask `@all`, see `#1`.", 'a["<b> *c*"]': '`a["<b> *c*"]`',
                            "`a``\n\n# b": "``` `a`` ``` `#` b", "www.example.com": "`www.example.com`"}.items():
            self.assertEqual(shown, main.markdown_text(text))

    def test_a_plan_gets_one_too(self):
        self.assertIn("- replace `aws_acm_certificate.site`", run(FIXTURES / "release", "review", "-plan=new-domain.tfplan",
                                                                  "-format=markdown").out)


class ThePage(Committed):

    def data(self, *words):
        page = self.done("graph", "-format=html", *words)
        self.assertEqual(2, page.count("</script>"))
        return json.loads(re.search('id="data">(.*)</script>', page)[1])

    def test_a_node_has_its_place_its_wave_and_its_instances_and_an_edge_its_argument(self):
        self.root(block("x_y.a", 'for_each = toset(["</script>", "ftp://me:pw@host"])') + block("x_y.b", "v = x_y.a"))
        data = self.data()
        self.assertEqual({"wave": 1, "place": "main.tf:1", "instances": 'x_y.a["</script>"], x_y.a["ftp://(hidden)@host"]'},
                         data["nodes"]["x_y.a"])
        self.assertEqual({"x_y.b": {"x_y.a": "v = x_y.a (main.tf:5)"}}, data["written"])

    def test_each_folded_module_has_a_picture_of_its_own(self):
        self.root(block('module "m"', 'source = "./m"') + block("x_y.a"), m="".join(block(f"x_y.n{at}") for at in range(81)))
        self.assertEqual([["", "module.m"], [""]], [self.data(*words)["pictures"] for words in ([], ["-full"])])

    def test_a_step_of_a_forecast_has_its_action_and_its_cause(self):
        self.commit({"main.tf": block("random_pet.a", "length = 1")})
        self.root(block("random_pet.a", "length = 3"))
        node = self.data("-since=HEAD")["nodes"]["random_pet.a (destroy)"]
        self.assertEqual(("replace", "length 1 -> 3 (main.tf:2)"), (node["action"], node["cause"]))
