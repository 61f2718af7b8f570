"""Six questions. Each class asks one, and its specs answer it, so try your own answer first.

Some use the native syntax of main.tf. read_native() in main.py reads it into the same form as JSON.
"""
from lesson import Lesson, block, sleepless, started, write


class Question1(Lesson):
    """Resource B references resource A, and is written above it. In what order are they created?"""

    def test_a_referenced_resource_is_created_first_wherever_it_is_written(self):
        write(self.directory, "main.tf", """
            resource "aws_backup" "b" { bucket_arn = aws_s3_bucket.a.arn }
            resource "aws_s3_bucket" "a" {}
        """)
        self.assertEqual("wave 1: aws_s3_bucket.a\nwave 2: aws_backup.b\n"
                         "critical path (2 steps): aws_s3_bucket.a -> aws_backup.b\n", self.done("order"))


class Question2(Lesson):
    """There are four independent sleeps of one second each. What does -parallelism=1 change?"""

    def test_parallelism_changes_how_many_steps_run_at_once_and_never_the_graph(self):
        self.stack({"time_sleep": {name: {"create_duration": "1s"} for name in "abcd"}})
        order = self.done("order")
        with sleepless() as one:
            self.done("apply", "-parallelism=1")
        self.done("destroy")
        self.assertEqual(order, self.done("order"))
        with sleepless(together=4) as ten:
            self.done("apply")
        self.assertEqual((4.0, 1), (one.seconds, one.most_at_once))  # the apply takes four seconds
        self.assertEqual((4.0, 4), (ten.seconds, ten.most_at_once))  # the apply takes one second


class Question3(Lesson):
    """In the demo, index depends on config. Why is the content of config unknown, but not that of index?"""

    def test_unknowns_follow_the_values_that_are_read_and_not_the_edges(self):
        self.copy("demo")
        unknown = "      + content              = (known after apply)\n"
        self.assertIn(unknown, block(self.done("plan"), "local_file.config"))
        self.assertNotIn(unknown, block(self.done("plan"), "local_file.index"))
        self.edit("see ${local_file.config.filename}", "see ${local_file.config.id}")  # the same edge, another value
        self.assertIn(unknown, block(self.done("plan"), "local_file.index"))


class Question4(Lesson):
    """A resource with create_before_destroy is replaced, and another references it. In what order do the steps run?"""

    def test_the_new_object_is_created_then_its_dependent_is_updated_then_the_old_object_is_destroyed(self):
        self.stack({"terraform_data": {
            "certificate": {"triggers_replace": "v1", "lifecycle": {"create_before_destroy": True}},
            "listener": {"input": "${terraform_data.certificate.id}"}}})
        self.done("apply")
        self.edit("v1", "v2")
        self.assertEqual(["wave 1: terraform_data.certificate", "wave 2: terraform_data.listener",
                          "wave 3: terraform_data.certificate (destroy)"], self.done("order", "-type=apply").splitlines()[:3])
        self.assertEqual(["terraform_data.certificate", "terraform_data.listener", "terraform_data.certificate (deposed)"],
                         started(self.done("apply")))


class Question5(Lesson):
    """The inline rules of two security groups (fixtures/groups) reference each other. What fixes the cycle?"""

    def test_depends_on_cannot_break_a_cycle_because_it_only_adds_edges(self):
        self.copy("groups")
        self.assertIn("Error: Cycle: aws_security_group.database -> aws_security_group.web -> aws_security_group.database\n",
                      self.refused("validate"))
        self.edit('name = "web"\n', 'name = "web"\n  depends_on = [aws_security_group.database]\n', "main.tf")
        self.assertIn("Error: Cycle: ", self.refused("validate"))

    def test_rules_in_resources_of_their_own_break_the_cycle_between_two_security_groups(self):
        write(self.directory, "main.tf", """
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
        """)
        self.assertEqual("wave 1: aws_security_group.database, aws_security_group.web", self.done("order").splitlines()[0])


class Question6(Lesson):
    """An instance (fixtures/release) boots before its policy is attached, and is denied access. What is the fix?

    `why A B` succeeds if A waits for B. `review` exits with 2 if it finds an edge missing.
    """

    def test_an_instance_does_not_wait_for_a_policy_attachment_that_nothing_references(self):
        self.copy("release")
        self.refused("why", "aws_instance.app", "aws_iam_role_policy_attachment.read_releases")
        review = self.run_main("review")
        self.assertEqual(2, review.status)
        self.assertIn("depends_on = [aws_iam_role_policy_attachment.read_releases]\n", review.out)

    def test_depends_on_makes_the_instance_wait_for_the_policy_attachment(self):
        self.copy("release")
        self.edit('"aws_instance" "app" {\n',
                  '"aws_instance" "app" {\n  depends_on = [aws_iam_role_policy_attachment.read_releases]\n', "main.tf")
        self.done("why", "aws_instance.app", "aws_iam_role_policy_attachment.read_releases")
        self.assertEqual("No findings in 10 resources and 1 data source.\n", self.done("review"))

    def test_a_reference_to_the_policy_attachment_also_makes_the_instance_wait_for_it(self):
        self.copy("release")
        self.edit('"aws_instance" "app" {\n',
                  '"aws_instance" "app" {\n  tags = { Policy = aws_iam_role_policy_attachment.read_releases.id }\n', "main.tf")
        self.done("why", "aws_instance.app", "aws_iam_role_policy_attachment.read_releases")
        self.done("review")
