"""Six questions that learners are asked, each answered by the output of a command on a few lines of configuration."""
from __future__ import annotations

import unittest
from typing import Any
from unittest import mock

from support import FIXTURES, Ran, main, run, temporary_directory, write
from .test_demo import Sleepless, block, copied, edit, started


def data(**named: Any) -> dict[str, Any]:
    """Return a configuration of terraform_data resources; a text is an input, an object the whole body."""
    bodies = {name: body if isinstance(body, dict) else {"input": body} for name, body in named.items()}
    return {"resource": {"terraform_data": bodies}}


def asked(content: Any, *commands: str) -> list[Ran]:
    """Return what commands say, one after the other, of one configuration: a text is in the native syntax."""
    with temporary_directory() as directory:
        write(directory, "main.tf" if isinstance(content, str) else "main.tf.json", content)
        return [run(directory, *command.split()) for command in commands]


class Before(unittest.TestCase):
    """Resource B has `bucket_arn = aws_s3_bucket.a.arn` and is written above resource A. In what order are they created?"""

    def test_a_is_created_first_because_b_needs_it_wherever_they_are_written(self) -> None:
        order, = asked('resource "aws_backup" "b" {\n  bucket_arn = aws_s3_bucket.a.arn\n}\n'
                       'resource "aws_s3_bucket" "a" {}\n', "order")
        self.assertEqual(order.out, (
            "wave 1: aws_s3_bucket.a\nwave 2: aws_backup.b\n"
            "critical path (2 steps): aws_s3_bucket.a -> aws_backup.b\n"))


class Check1(unittest.TestCase):
    """Four independent time_sleep of one second each: what does -parallelism=1 change compared with the default?"""

    def test_only_how_many_run_at_once_the_order_that_edges_give_stays(self) -> None:
        sleeps = {"resource": {"time_sleep": {name: {"create_duration": "1s"} for name in "abcd"}}}
        one, ten = Sleepless(), Sleepless(together=4)
        with mock.patch.dict(main.PROVIDERS, time_sleep=one):
            order_before, _, = asked(sleeps, "order", "apply -parallelism=1")
        with mock.patch.dict(main.PROVIDERS, time_sleep=ten):
            order_after, _ = asked(sleeps, "order", "apply")
        self.assertEqual((one.seconds, one.most), (4.0, 1))  # one after the other: 4 seconds
        self.assertEqual((ten.seconds, ten.most), (4.0, 4))  # all four at the same time: 1 second
        self.assertEqual(order_before, order_after)


class Check2(unittest.TestCase):
    """Why is the content of config (known after apply) and that of index a literal, though index depends on config?"""

    def test_index_uses_only_an_argument_that_is_known_now(self) -> None:
        with temporary_directory() as directory:
            before = run(copied("demo", directory), "plan").out
            edit(directory, "see ${local_file.config.filename}", "see ${local_file.config.id}")
            after = run(directory, "plan").out
        unknown = "      + content              = (known after apply)\n"
        self.assertIn(unknown, block(before, "local_file.config"))
        self.assertNotIn(unknown, block(before, "local_file.index"))
        self.assertIn(unknown, block(after, "local_file.index"))  # the same edge, another value


class Check3(unittest.TestCase):
    """A create_before_destroy resource must be replaced, another references it: in what order do the steps run?"""

    def test_create_the_new_one_update_the_dependent_destroy_the_old_one(self) -> None:
        stack = data(certificate={"triggers_replace": "1", "lifecycle": {"create_before_destroy": True}},
                     listener="${terraform_data.certificate.id}")
        with temporary_directory() as directory:
            write(directory, "main.tf.json", stack)
            run(directory, "apply")
            edit(directory, '"triggers_replace": "1"', '"triggers_replace": "2"')
            order, apply = run(directory, "order", "-type=apply"), run(directory, "apply")
        self.assertEqual(order.out.split("\n")[:3], [
            "wave 1: terraform_data.certificate", "wave 2: terraform_data.listener",
            "wave 3: terraform_data.certificate (destroy)"])
        self.assertEqual(started(apply.out), [
            "terraform_data.certificate", "terraform_data.listener", "terraform_data.certificate (deposed)"])


class After1(unittest.TestCase):
    """Two security groups' inline rules reference each other's ids: Error: Cycle. What fixes it?"""

    LOOP = (FIXTURES / "groups" / "main.tf").read_text()
    FIXED = """
resource "aws_security_group" "web" {}
resource "aws_security_group" "database" {}
resource "aws_vpc_security_group_egress_rule" "web" {
  security_group_id            = aws_security_group.web.id
  referenced_security_group_id = aws_security_group.database.id
}
resource "aws_vpc_security_group_ingress_rule" "database" {
  security_group_id            = aws_security_group.database.id
  referenced_security_group_id = aws_security_group.web.id
}
"""

    def test_rules_in_resources_of_their_own_that_reference_both_groups(self) -> None:
        broken, = asked(self.LOOP, "validate")
        self.assertIn("Error: Cycle: aws_security_group.database -> aws_security_group.web -> aws_security_group.database\n",
                      broken.err)
        fixed, = asked(self.FIXED, "order")
        self.assertEqual(fixed.out.split("\n")[0], "wave 1: aws_security_group.database, aws_security_group.web")

    def test_depends_on_only_adds_edges_so_the_loop_stays(self) -> None:
        wish = 'name = "web"\n  depends_on = [aws_security_group.database]\n'
        wished, = asked(self.LOOP.replace('name = "web"\n', wish), "validate")
        self.assertEqual(wished.status, 1)
        self.assertIn("Error: Cycle: ", wished.err)


class After2(unittest.TestCase):
    """The instance boots before the policy attachment that nothing references: what is the right change?"""

    STACK = (FIXTURES / "release" / "main.tf").read_text()
    ATTACHMENT = "aws_iam_role_policy_attachment.read_releases"
    WHY = f"why aws_instance.app {ATTACHMENT}"

    def with_line(self, line: str) -> str:
        """Return the stack with one more line in the instance."""
        return self.STACK.replace('resource "aws_instance" "app" {\n', f'resource "aws_instance" "app" {{\n  {line}\n')

    def test_without_an_edge_they_can_run_at_the_same_time_and_review_says_so(self) -> None:
        why, review = asked(self.STACK, self.WHY, "review")
        self.assertEqual((why.status, review.status), (1, 2))
        self.assertIn(f"depends_on = [{self.ATTACHMENT}]\n", review.out)

    def test_the_line_that_review_proposes_adds_the_edge_and_makes_it_silent(self) -> None:
        why, review = asked(self.with_line(f"depends_on = [{self.ATTACHMENT}]"), self.WHY, "review")
        self.assertEqual((why.status, review.status, review.out), (0, 0, "No findings in 10 resources and 1 data source.\n"))

    def test_a_real_reference_does_so_too_and_carries_the_value(self) -> None:
        why, review = asked(self.with_line(f"tags = {{ Policy = {self.ATTACHMENT}.id }}"), self.WHY, "review")
        self.assertEqual((why.status, review.status), (0, 0))
