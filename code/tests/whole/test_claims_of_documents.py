"""What outputs/ claims beyond its commands (test_documents.py runs those): the worked answer, the usual suspects."""
from __future__ import annotations

import re
import unittest
from collections import Counter
from typing import Iterator

from support import CODE, FIXTURES, InStack, main, write
from .test_documents import blocks

OUTPUTS = CODE.parent / "outputs"
SKILL = (OUTPUTS / "skill-iac-dependency-review.md").read_text(encoding="utf-8")
PROMPT = (OUTPUTS / "prompt-explain-tofu-graph.md").read_text(encoding="utf-8")

SUSPECTS = """
resource "aws_iam_role" "app" {}
resource "aws_iam_instance_profile" "app" { role = aws_iam_role.app.name }
resource "aws_iam_role_policy_attachment" "app" { role = aws_iam_role.app.name }
resource "aws_vpc" "main" {}
resource "aws_subnet" "app" { vpc_id = aws_vpc.main.id }
resource "aws_internet_gateway" "main" { vpc_id = aws_vpc.main.id }
resource "aws_nat_gateway" "main" { subnet_id = aws_subnet.app.id }
resource "aws_route_table" "app" { vpc_id = aws_vpc.main.id }
resource "aws_route_table_association" "app" {
  subnet_id      = aws_subnet.app.id
  route_table_id = aws_route_table.app.id
}
resource "aws_route" "out" {
  route_table_id = aws_route_table.app.id
  nat_gateway_id = aws_nat_gateway.main.id
}
resource "aws_security_group" "app" { vpc_id = aws_vpc.main.id }
resource "aws_vpc_security_group_ingress_rule" "app" { security_group_id = aws_security_group.app.id }
resource "aws_s3_bucket" "builds" {}
resource "aws_s3_object" "build" { bucket = aws_s3_bucket.builds.id }
resource "aws_instance" "app" {
  subnet_id              = aws_subnet.app.id
  iam_instance_profile   = aws_iam_instance_profile.app.name
  vpc_security_group_ids = [aws_security_group.app.id]
  user_data              = "aws s3 sync s3://${aws_s3_bucket.builds.id} /srv"
}
resource "aws_acm_certificate" "site" {}
resource "aws_acm_certificate_validation" "site" { certificate_arn = aws_acm_certificate.site.arn }
resource "aws_lb" "site" {}
resource "aws_lb_listener" "https" { certificate_arn = aws_acm_certificate.site.arn }
resource "aws_route53_record" "site" { records = [aws_lb.site.dns_name] }
resource "aws_secretsmanager_secret" "key" {}
resource "aws_secretsmanager_secret_version" "key" { secret_id = aws_secretsmanager_secret.key.id }
resource "aws_ecs_task_definition" "app" { container_definitions = aws_secretsmanager_secret.key.arn }
resource "aws_ecs_service" "app" { task_definition = aws_ecs_task_definition.app.arn }
resource "google_project_service" "sql" { service = "sqladmin.googleapis.com" }
resource "google_sql_database_instance" "main" {}
resource "helm_release" "certificates" { chart = "cert-manager" }
resource "kubectl_manifest" "issuer" { yaml_body = "apiVersion: cert-manager.io/v1" }
"""


def table_below(text: str, sentence: str) -> Iterator[tuple[str, str]]:
    """Yield the pairs of types in the first two columns of the table that follows a sentence."""
    rows = text.split(sentence)[1].split("\n\n")[1].split("\n")[2:]
    for row in rows:
        first, second = [re.findall(r"`(\w+)`", cell) for cell in row.split("|")[1:3]]
        yield from ((needed, second[0]) for needed in first)


class TheUsualSuspects(InStack):
    """The two tables of the runbook, on a stack that has each pair."""

    def findings(self) -> set[tuple[str, str]]:
        """Return the types of the pairs that `review` names."""
        write(self.directory, "main.tf", SUSPECTS)
        said = self.run_main("review").out
        return {(needed, waiter) for waiter, needed in re.findall(r"(\w+)\.\w+ can run before (\w+)\.", said)}

    def test_review_names_each_pair_of_the_first_table(self) -> None:
        pairs = set(table_below(SKILL, "`review` finds these"))
        self.assertGreater(len(pairs), 4)
        self.assertEqual(set(), pairs - self.findings())

    def test_review_names_no_pair_of_the_second(self) -> None:
        pairs = set(table_below(SKILL, "It cannot judge the following"))
        self.assertGreater(len(pairs), 4)
        self.assertEqual(set(), pairs & self.findings())
        self.assertEqual(set(), {kind for pair in pairs for kind in pair if f'"{kind}"' not in SUSPECTS})


class FrontMatter(unittest.TestCase):
    def test_both_artifacts_begin_with_their_name_and_a_description_on_one_line(self) -> None:
        for text, name in ((SKILL, "iac-dependency-review"), (PROMPT, "prompt-explain-tofu-graph")):
            self.assertRegex(text, rf"\A---\nname: {name}\ndescription: .{{40,}}\n---\n\n# ")


class TheWorkedAnswer(unittest.TestCase):
    """The example of the prompt: what it answers is what minigraph computes on the same stack."""

    @classmethod
    def setUpClass(cls) -> None:
        template, answer = [block.text for block in blocks(PROMPT) if block.language == "markdown"]
        cls.heads = [re.findall(r"^## .*$", text, re.MULTILINE) for text in (template, answer)]
        cls.sections = re.split(r"^## .*\n", answer, flags=re.MULTILINE)
        cls.deps = main.resource_graph(main.config_graph(main.load_config(str(FIXTURES / "release")))[0])

    heads: list[list[str]]
    sections: list[str]
    deps: dict[str, set[str]]

    def test_the_shape_is_that_of_the_template(self) -> None:
        self.assertEqual(self.heads[0], self.heads[1])
        self.assertEqual(len(self.heads[0]), 7)

    def test_resources(self) -> None:
        managed = sorted(Counter(node.split(".")[0] for node in self.deps if not node.startswith("data.")).items())
        listed = ", ".join(f"{kind} {count}" for kind, count in managed)
        self.assertIn(f"{sum(count for _, count in managed)} resources: {listed}\n", self.sections[1])

    def test_waves_are_those_of_the_input_for_creating_and_for_destroying(self) -> None:
        console = next(block.text for block in blocks(PROMPT) if block.language == "console")
        order, destroy = [console.split(f"$ minigraph order{option}\n")[1].split("\n$ ")[0] for option in ("", " -destroy")]
        self.assertEqual(self.sections[2].strip(), order)
        waves = re.findall("^wave .*$", self.sections[5], re.MULTILINE)
        self.assertEqual(waves, re.findall("^wave .*$", destroy.replace(" (destroy)", ""), re.MULTILINE))

    def test_edges_are_those_of_the_reduced_graph(self) -> None:
        edges = [f"{node} -> {need}" for node, needs in sorted(main.transitive_reduction(self.deps).items())
                 for need in sorted(needs)]
        self.assertEqual(self.sections[3].strip(), f"explicit: none\nimplicit: {', '.join(edges)}")
