"""explain knows the rules of a review, and claims no more than its log shows."""
import shutil

from logs.explaining import Explaining
from native import block
from races.examples_of_rules import EXAMPLES
from races.respelling import SPELLINGS, Respelled


def example_of(waiter):
    return next(each for each in EXAMPLES if f"{waiter}.then" in each)


def created(*addresses):
    return "".join(f"{each}: Creating...\n{each}: Creation complete after 1s [id=x]\n" for each in addresses)


def destroyed(*addresses):
    return "".join(f"{each}: Destroying... [id=x]\n{each}: Destruction complete after 1s\n" for each in addresses)


def error(text, *lines):
    return "".join(["╷\n", *(f"│ {line}\n" for line in (f"Error: {text}", "", *lines)), "╵\n"])


class Logs(Explaining):

    def answer(self, files, log):
        shutil.rmtree(self.directory)
        return self.explained(files, log)


class AFailedCreate(Logs):
    ERRORS = {
        "aws_s3_bucket_acl": "creating S3 Bucket ACL: AccessControlListNotSupported: The bucket does not allow ACLs",
        "aws_ecs_service": "InvalidParameterException: The target group does not have an associated load balancer.",
        "google_storage_notification": "googleapi: Error 403: The service account does not have permission to publish, forbidden",
        "azurerm_key_vault_secret": "checking for presence of existing Secret: StatusCode=403 Code=\"Forbidden\"",
        "aws_s3_bucket_replication_configuration": "InvalidRequest: Versioning must be 'Enabled' on the bucket",
        "aws_config_config_rule": "NoAvailableConfigurationRecorderException: You must create a configuration recorder"}

    def answers(self, names, is_reversed):
        """Yield the needed block and the answer, for each error in each spelling."""
        for waiter, text in self.ERRORS.items():
            for name in names:
                spelling = SPELLINGS[name]
                stack = Respelled(example_of(waiter), spelling, is_reversed)
                address = f"module.{spelling.then}." * bool(spelling.then) + f"{waiter}.then" + '["a"]' * spelling.has_for_each
                log = f"{address}: Creating...\n" + error(text, f"  with {address},")
                yield f"{waiter}, {name}", stack.addresses["first"], self.answer(stack.files(), log)

    def test_the_needed_block_is_named_in_each_spelling(self):
        for name, needed, answer in self.answers(SPELLINGS, is_reversed=False):
            with self.subTest(name):
                self.assertIn(needed, answer)
                self.assertNotIn("wrong way", answer)

    def test_after_a_depends_on_on_the_wrong_side_no_retry_or_sleep_is_advised(self):
        for name, needed, answer in self.answers(("plain", "JSON", "for_each", "all in a module", "the waiter in a module",
                                                  "the needed block in a module", "all at once"), is_reversed=True):
            with self.subTest(name):
                self.assertIn(f"{needed}, as a depends_on points the wrong way", answer)
                self.assertNotRegex(answer, r"(?i)time_sleep|No rule of|(apply|try) again|second apply|may work")

    def test_the_new_depends_on_is_placed_at_the_block_that_has_to_wait(self):
        bucket = "bucket = aws_s3_bucket.b.id"
        files = {"main.tf": block("aws_s3_bucket.b"), "acl.tf": block("aws_s3_bucket_acl.a", bucket),
                 "owner.tf": block("aws_s3_bucket_ownership_controls.o", bucket, "depends_on = [aws_s3_bucket_acl.a]")}
        log = "aws_s3_bucket_acl.a: Creating...\n" + error(self.ERRORS["aws_s3_bucket_acl"], "  with aws_s3_bucket_acl.a,")
        self.assertIn("at acl.tf:1", self.answer(files, log))


class AFailedDestroy(Logs):
    NETWORK = block("aws_vpc.main") + block("aws_subnet.nodes", "vpc_id = aws_vpc.main.id") + block(
        "aws_security_group.nodes", "vpc_id = aws_vpc.main.id")
    ROLE = block("aws_iam_role.nodes") + block("aws_iam_role_policy_attachment.cni", "role = aws_iam_role.nodes.name")
    POLICY = "aws_iam_role_policy_attachment.cni"

    def nodes(self, *lines, subnet="aws_subnet.nodes.id"):
        return block("aws_eks_node_group.pool", "node_role_arn = aws_iam_role.nodes.arn", f"subnet_ids = [{subnet}]",
                     block("remote_access", "source_security_group_ids = [aws_security_group.nodes.id]"), *lines)

    def held(self, files, address, *gone):
        return self.answer(files, destroyed(*gone) + f"{address}: Destroying... [id=x]\n"
                           + error("deleting (x): DependencyViolation: resource x has a dependent object"))

    def test_what_the_user_of_a_held_object_has_lost_too_early_is_named(self):
        plain = self.NETWORK + self.ROLE + self.nodes()
        inner = block('variable "subnet"') + self.ROLE + block(
            "aws_eks_node_group.pool", "node_role_arn = aws_iam_role.nodes.arn", "subnet_ids = [var.subnet]")
        called = self.NETWORK + block('module "eks"', 'source = "./eks"', "subnet = aws_subnet.nodes.id")
        for name, (files, address, prefix) in {
            "a subnet": (plain, "aws_subnet.nodes", ""),
            "a security group": (plain, "aws_security_group.nodes", ""),
            "through a local value": (self.NETWORK + self.ROLE + block("locals", "id = aws_subnet.nodes.id")
                                      + self.nodes(subnet="local.id"), "aws_subnet.nodes", ""),
            "in a module": ({"main.tf": called, "eks/main.tf": inner}, "aws_subnet.nodes", "module.eks."),
        }.items():
            with self.subTest(name):
                answer = self.held(files, address, prefix + self.POLICY, f"{prefix}aws_eks_node_group.pool")
                self.assertIn(f"does not depend on {prefix}{self.POLICY}", answer)
                self.assertNotIn("a little later", answer)

    def test_it_is_not_blamed_if_it_cannot_be_the_cause(self):
        both = (self.POLICY, "aws_eks_node_group.pool")
        for name, (nodes, gone) in {
            "the user waits": (self.nodes(f"depends_on = [{self.POLICY}]"), both[::-1]),
            "the policy is still there": (self.nodes(), both[1:]),
            "the nodes are elsewhere": (self.nodes(subnet='"subnet-9"'), both),
        }.items():
            with self.subTest(name):
                self.assertNotIn("does not depend on", self.held(self.NETWORK + self.ROLE + nodes, "aws_subnet.nodes", *gone))


class AnErrorOfTheLanguage(Logs):
    FILES = block("aws_instance.web") + block('output "address"', "value = aws_instance.web.ipv6_addresses[0]")
    PLACE = ('  on main.tf line 4, in output "address":', "   4:   value = aws_instance.web.ipv6_addresses[0]", "")
    ERRORS = ("Invalid index", "Invalid function argument", "Attempt to get attribute from null value", "Error in function call",
              "Invalid template interpolation value", "Unsupported attribute", "Invalid for_each argument",
              "Invalid value for variable")
    NOTHING_RAN = "(?i)before any step|not about order"

    def test_after_steps_have_run_nobody_says_that_none_has(self):
        changed = "aws_instance.web: Modifying... [id=x]\naws_instance.web: Modifications complete after 1s [id=x]\n"
        for steps in (created("aws_instance.web"), changed, destroyed("aws_instance.old")):
            for text in self.ERRORS:
                with self.subTest(text, steps=steps):
                    self.assertNotRegex(self.answer(self.FILES, steps + error(text, *self.PLACE)), self.NOTHING_RAN)

    def test_nor_if_the_error_names_its_resource(self):
        files = block("aws_instance.web") + block("aws_eip.web", "address = aws_instance.web.ipv6_addresses[0]")
        log = created("aws_instance.web") + error("Invalid index", "  with aws_eip.web,",
                                                  '  on main.tf line 4, in resource "aws_eip" "web":')
        self.assertNotRegex(self.answer(files, log), self.NOTHING_RAN)

    def test_without_steps_it_is_still_said(self):
        for start in ("", "aws_instance.web: Refreshing state... [id=x]\n",
                      "data.aws_ami.a: Reading...\ndata.aws_ami.a: Read complete after 1s [id=x]\n"):
            with self.subTest(start):
                self.assertRegex(self.answer(self.FILES, start + error("Invalid index", *self.PLACE)), self.NOTHING_RAN)
