"""explain first finds what supplies the thing that a step misses, and then asks how that is ordered."""
from logs.explaining import Explaining
from native import block


def failed(address, text, log=""):
    return f"{log}{address}: Creating...\nError: {text}\n\n  with {address},\n"


ROLE = block("aws_iam_role.r", 'name = "job-runner"')
FUNCTION = block("aws_lambda_function.f", 'function_name = "resize"', "role = aws_iam_role.r.arn")
LOGS = block("aws_cloudwatch_log_group.g", "name = aws_lambda_function.f.function_name")
ROLE_MADE = "aws_iam_role.r: Creating...\naws_iam_role.r: Creation complete after 1s\n"
REFUSED = failed("aws_lambda_function.f", "The provided execution role does not have permissions to call"
                 " CreateNetworkInterface on EC2", ROLE_MADE)
QUEUE = 'name = "orders-in"'
NO_QUEUE = 'creating job: queue "orders-in" does not exist'


def policy(name, action, resource='"*"'):
    return block(f"aws_iam_role_policy.{name}", "role = aws_iam_role.r.id",
                 f'policy = jsonencode({{ Action = "{action}", Resource = {resource} }})')


class OneThatIsNotOrdered(Explaining):
    OTHER_POOL = block("x_node_pool.n", 'name = "batch"') + block("x_binding.b", 'member = "in:shop.id.example[a/b]"')
    NO_POOL = failed("x_binding.b", "Identity Pool does not exist (shop.id.example)")

    def test_gets_a_line_and_its_equal_value_beats_a_similar_word(self):
        for maker in (block("x_cluster.c", 'identity { workload_pool = "shop.id.example" }'),
                      block("x_pool_config.c", 'name = "shop.id.example"')):
            self.assertRegex(self.explained(self.OTHER_POOL + maker, self.NO_POOL), r"depends_on = \[x_\w+\.c\]")

    def test_is_not_another_user_of_that_value(self):
        self.assertEqual([], self.lines(self.OTHER_POOL + block("x_job.c", 'pool = "shop.id.example"'), self.NO_POOL))


class WhatIsMissed(Explaining):

    def test_is_the_assignment_if_nothing_is_assigned(self):
        text = block("x_schema.s") + block("x_metastore.m") + block("x_metastore_assignment.a")
        said = self.explained(text, "Error: cannot create schema: No metastore assigned\n  with x_schema.s,\n")
        self.assertIn("x_metastore_assignment.a", said)
        self.assertNotIn("x_metastore.m", said)

    def test_is_missed_by_the_one_block_whose_type_the_heading_has(self):
        text = block("x_net_floatingip_associate_v2.a") + block("x_net_port_v2.p")
        self.assertIn("x_net_floatingip_associate_v2.a", self.explained(
            text, "Error: Error associating x_net_floatingip_associate_v2 floating_ip a with port b: Resource not found"))


class OneThatComesLater(Explaining):

    def test_is_named_with_the_path_by_which_it_waits_and_no_retry_is_advised(self):
        said = self.explained(ROLE + FUNCTION + LOGS + policy("p", "ec2:*", "aws_cloudwatch_log_group.g.arn"), REFUSED)
        self.assertIn("aws_iam_role_policy.p depends on aws_lambda_function.f through aws_cloudwatch_log_group.g", said)
        self.assertIn("do without aws_cloudwatch_log_group.g.arn (main.tf:", said)
        self.assertNotIn("apply again", said)

    def test_may_hold_the_name_that_is_missed(self):
        text = block("x_job.j", 'input = "orders-in"') + block("x_queue.q", QUEUE, "owner = x_job.j.id")
        self.assertIn("x_queue.q depends on x_job.j, and so comes only after it",
                      self.explained(text, failed("x_job.j", NO_QUEUE)))

    def test_is_destroyed_first(self):
        error = "Error: deleting function: its role does not have permissions\n  with aws_lambda_function.f,\n"
        self.assertIn("and so is destroyed first",
                      self.explained(ROLE + FUNCTION + policy("p", "ec2:*", "aws_lambda_function.f.arn"), error))

    def test_is_not_blamed_if_another_grant_may_give_the_same(self):
        text = ROLE + FUNCTION + LOGS + policy("late", "logs:PutLogEvents", "aws_cloudwatch_log_group.g.arn")
        said = self.explained(text + policy("free", "ec2:*"), REFUSED)
        self.assertIn("depends_on = [aws_iam_role_policy.free]", said)
        self.assertNotIn("cannot work", said)

    def test_is_not_blamed_beside_a_grant_whose_actions_the_files_do_not_spell(self):
        text = ROLE + FUNCTION + LOGS + policy("late", "ec2:CreateNetworkInterface", "aws_cloudwatch_log_group.g.arn")
        attached = block("aws_iam_role_policy_attachment.a", "role = aws_iam_role.r.name", 'policy_arn = "managed"')
        for other in (attached, policy("wide", "ec2:*"), policy("begun", "ec2:Create*")):
            self.assertNotIn("cannot work", self.explained(text + other, REFUSED))

    def test_is_blamed_if_it_alone_names_the_refused_action(self):
        text = ROLE + FUNCTION + LOGS + policy("late", "ec2:CreateNetworkInterface", "aws_cloudwatch_log_group.g.arn")
        self.assertIn("aws_iam_role_policy.late depends on", self.explained(text + policy("free", "s3:GetObject"), REFUSED))


class OneThatComesEarlier(Explaining):
    TEXT = block("x_queue.q", QUEUE) + block("x_job.j", "input = x_queue.q.id")

    def test_may_need_a_pause(self):
        log = "x_queue.q: Creating...\nx_queue.q: Creation complete after 1s\n"
        self.assertIn("time_sleep", self.explained(self.TEXT, failed("x_job.j", NO_QUEUE, log)))

    def test_shows_that_other_files_were_applied_if_the_log_has_it_later(self):
        log = "x_queue.q: Creating...\nx_job.j: Creating...\nx_queue.q: Creation complete after 9s\n"
        said = self.explained(self.TEXT, f"{log}Error: {NO_QUEUE}\n\n  with x_job.j,\n")
        self.assertIn("other files have been applied", said)
        self.assertNotIn("time_sleep", said)

    def test_contradicts_nothing_if_a_paste_only_lacks_its_lines(self):
        plan = "  # x_queue.q will be created\n  # x_job.j will be created\nPlan: 2 to add, 0 to change, 0 to destroy.\n"
        self.assertNotIn("other files", self.explained(self.TEXT, failed("x_job.j", NO_QUEUE, plan)))


class InADestroy(Explaining):
    TEXT = (block('module "eks"', 'source = "acme/eks/aws"') + block('provider "helm"', "host = module.eks.host")
            + block("helm_release.lb", 'chart = "aws-load-balancer-controller"') + block("helm_release.app", 'chart = "wiki"'))
    ERROR = "Error: Kubernetes cluster unreachable: the server has asked for the client to provide credentials\n"

    def log(self, gone):
        return f"helm_release.app: Destroying...\n{gone}: Destroying...\n{gone}: Destruction complete after 1s\n{self.ERROR}"

    def test_a_rule_about_creates_blames_nothing(self):
        self.assertEqual([], self.lines(self.TEXT, self.log("helm_release.lb")))

    def test_the_log_shows_a_grant_in_a_module_that_is_not_downloaded(self):
        self.assertEqual(["depends_on = [module.eks]"], self.lines(self.TEXT, self.log("module.eks.aws_eks_access_entry.a")))
