"""What the files know of an error is told before anything is guessed."""
import json

from native import block
from tables import Specs

UNKNOWN = ('Error: Invalid count argument\n\n  on m/main.tf line 3, in resource "x_y" "a":\n\n'
           'The "count" value depends on resource attributes that cannot be determined\nuntil apply.\n')
LATE_COUNT = {"main.tf": block("aws_iam_policy.p") + block('module "m"', 'source = "./m"', "arn = aws_iam_policy.p.arn"),
              "m/main.tf": block('variable "arn"') + block("x_y.a", 'count = var.arn == "" ? 0 : 1')}
EXISTS = "Error: creating IAM Role (r): EntityAlreadyExists\n\n  with aws_iam_role.r,\n"
ROLE = block("aws_iam_role.r", 'name = "r"')
CREATES_FIRST = ROLE + block("aws_iam_instance_profile.p", "role = aws_iam_role.r.name",
                             block("lifecycle", "create_before_destroy = true"))


class Told(Specs):

    def answers(self, files, log):
        """Return the answer of timings as text and as JSON."""
        self.files({**files, "log": log})
        return " ".join(self.done("timings", "log").split()), json.loads(self.done("timings", "log", "-json"))


class AFinding(Told):

    def test_a_count_that_is_unknown_gets_its_source_and_no_edge(self):
        text, found = self.answers(LATE_COUNT, UNKNOWN)
        failed, = found["ending"]["failed"]
        self.assertEqual(("unknown-until-apply", [], ["aws_iam_policy.p"]),
                         (failed["kind"], failed["suspects"], [each["needs"] for each in failed["findings"]]))
        self.assertNotIn("depends_on = [", text)

    def test_the_error_settles_it_where_a_review_could_not_know(self):
        late = LATE_COUNT["m/main.tf"].replace('""', "data.x_y.me.id") + block("data.x_y.me")
        text, _ = self.answers({**LATE_COUNT, "m/main.tf": late}, UNKNOWN)
        self.assertIn("-target=aws_iam_policy.p", text)
        self.assertIn("No findings", self.done("review"))

    def test_keys_that_only_newer_tools_know_get_their_source_too(self):
        text = (block("random_pet.p") + block("locals", 'tags = { a = "x-${random_pet.p.id}" }')
                + block("x_y.a", "for_each = { for k, v in local.tags : k => v if v != null }"))
        self.assertIn("-target=random_pet.p", self.answers({"main.tf": text}, UNKNOWN.replace('"x_y" "a"', "“x_y” “a”"))[0])

    def test_a_look_up_that_finds_nothing_may_be_read_before_its_object_is_made(self):
        files = {"main.tf": block("aws_s3_bucket.b", 'bucket = "logs"') + block("locals", "name = aws_s3_bucket.b.bucket")
                 + block("data.aws_s3_bucket.b", "bucket = local.name")}
        text, _ = self.answers(files, "Error: not found\n\n  with data.aws_s3_bucket.b,\n")
        self.assertIn("is read during the plan, before aws_s3_bucket.b exists", text)

    def test_of_several_names_in_an_error_the_words_for_the_type_choose(self):
        files = {"main.tf": block("x_security_rule.a", 'name = "open"') + block("x_subnet.b", 'name = "front"')}
        _, found = self.answers(files, 'Error: creating Security Rule (Name: "open"): refused for front')
        self.assertEqual("x_security_rule.a", found["ending"]["failed"][0]["step"])

    def test_a_name_that_exists_is_about_order_if_the_new_object_comes_first(self):
        text, _ = self.answers({"main.tf": CREATES_FIRST}, EXISTS)
        self.assertIn("aws_iam_instance_profile.p depends on it and has create_before_destroy", text)
        self.assertNotIn("not about order", text)

    def test_it_is_not_otherwise_or_if_the_log_shows_that_nothing_is_replaced(self):
        new = "Plan: 2 to add, 0 to change, 0 to destroy.\naws_iam_role.r: Creating...\n"
        for text, log in ((ROLE, EXISTS), (CREATES_FIRST, new + EXISTS)):
            self.assertIn("with an import block", self.answers({"main.tf": text}, log)[0])


class TheEndOfADestroy(Told):
    NET = (block("aws_vpc.v") + block("aws_internet_gateway.g", "vpc_id = aws_vpc.v.id")
           + block("aws_route_table.t", "gateway_id = aws_internet_gateway.g.id")
           + block("aws_subnet.s", "vpc_id = aws_vpc.v.id", "map_public_ip_on_launch = true")
           + block("aws_instance.i", "subnet_id = aws_subnet.s.id"))

    def test_only_what_a_destroy_takes_later_is_said_to_wait(self):
        _, found = self.answers({"main.tf": self.NET},
                                "aws_internet_gateway.g: Still destroying... [id=igw-1, 19m50s elapsed]\n\n"
                                "Error: deleting Gateway (igw-1): DependencyViolation: has mapped public address(es).\n")
        failed, = found["ending"]["failed"]
        self.assertEqual((["aws_vpc.v (destroy)"], "aws_instance.i"), (failed["not_begun"], failed["suspects"][0]["address"]))


class SeveralUnits(Told):

    def test_each_one_that_failed_is_told_from_its_own_files(self):
        units = {"roles": {"main.tf": CREATES_FIRST}, "plain": {"main.tf": ROLE}, "late": LATE_COUNT}
        logs = {"roles": "aws_iam_role.r: Creating...\n" + EXISTS, "late": UNKNOWN, "plain": "aws_iam_role.r: Creating...\n"
                + EXISTS}
        files = {f"{unit}/{name}": text for unit, own in units.items() for name,
                 text in {**own, "terragrunt.hcl": "inputs = {}"}.items()}
        log = "".join(f"09:00:00.000 STDOUT [{unit}] tofu: {line}\n" for unit, text in logs.items() for line in text.splitlines())
        _, found = self.answers(files, log)
        endings = {**{unit: each["ending"] for unit, each in found["units"].items()}, **found["failed_plans"]}
        self.assertEqual({"roles": ["name-taken"], "plain": [], "late": ["unknown-until-apply"]},
                         {unit: [each["rule"] for each in ending["failed"][0].get("findings", ())] for unit,
                          ending in endings.items()})
