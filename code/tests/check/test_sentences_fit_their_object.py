"""A sentence of a report is true of the object that it is about."""
from native import ROOT_MODULE, block
from tables import Specs


class Told(Specs):

    def told(self, texts, *words):
        return " ".join(self.compared(texts, *words).out.split())


class TheValuesOfAnEditAreThoseOfTheLostInstance(Told):

    def sizes(self, row):
        disks = block("google_compute_disk.a", f"for_each = {{ {row} }}", "name = each.key", "size = «each.value¦200»")
        return self.told(ROOT_MODULE + disks).partition("(data-loss): ")[2].partition(" at ")[0]

    def test_and_none_if_the_lost_ones_differ(self):
        self.agree("""
            a = 100, b = 500  ->  google_compute_disk.a.size changes from 500 to 200
            a = 500, b = 100  ->  google_compute_disk.a.size changes from 500 to 200
            a = 100, b = 500, c = 500  ->  google_compute_disk.a.size changes from 500 to 200
            a = 500, b = 500  ->  google_compute_disk.a.size changes from 500 to 200
            a = 100, b = 500, c = 700  ->  google_compute_disk.a.size changes""", self.sizes)


class TheRowOfAnUpdate(Told):

    def cause(self, row):
        change, = self.answer(ROOT_MODULE + block("aws_security_group.a", *row.split("; ")))["changes"]
        return change["cause"].partition(")")[2] or "only that"

    def test_says_if_more_differs_than_it_shows(self):
        self.agree("""
            tags = { a = "«a¦b»", b = "«a¦b»" }  ->  , and other values too
            tags = { a = "«a¦b»" }; revoke_rules_on_delete = «false¦true»  ->  , and other values too
            tags = { a = "«a¦b»", b = "a" }  ->  only that
            egress { to_port = 1 }; «egress {; from_port = 25; to_port = 25; }¦»  ->  only that""", self.cause)

    def test_also_if_a_rule_is_put_before_another(self):
        rules = ("«¦" + block("rule", 'id = "tidy"', "filter {}", "expiration { days = 30 }") + "»"
                 + block("rule", 'id = "«¦old »drafts"', 'filter { prefix = "drafts/" }', "expiration { days = 15 }"))
        self.assertIn("and other values too", self.told(block("aws_s3_bucket_lifecycle_configuration.a", 'bucket = "b"', rules)))


class ALookup(Told):

    def verb(self, row):
        name, *lookup = row.split("; ")
        kind = "aws_ssm_parameters_by_path" if lookup[0].startswith("path") else "aws_ssm_parameter"
        start = ROOT_MODULE + block('variable "s"')
        told = self.left_out({"a/main.tf": start + f"«{block('aws_ssm_parameter.a', f'name = {name}')}¦»",
                              "b/main.tf": start + block(f"data.{kind}.d", *lookup)})
        return "looks up" if "looks up" in told else "may look up" if "may look up" in told else told

    def test_is_sure_only_for_the_same_name_or_a_path_that_covers_it(self):
        self.agree("""
            "shop-cache"; name = "shop-cache"  ->  looks up
            "${var.s}-cache"; name = "${var.s}-new-cache"  ->  may look up
            "${var.s}-cache"; name = "shop-cache"  ->  may look up
            "shop-cache"; name = "${var.s}-cache"  ->  may look up
            "/shop/key"; path = "/shop"  ->  looks up
            "/shop/${var.s}"; path = "/shop/"  ->  looks up
            "/shop/db/key"; path = "/shop"; recursive = true  ->  looks up
            "/shop/db/key"; path = "/shop"  ->  may look up
            "/shop/db/key"; path = "/${var.s}/db"  ->  may look up""", self.verb)


class AnObjectThatIsDestroyedBeforeTheUpdateOfItsUser(Told):

    def claim(self, user, argument):
        groups = "«" + block("aws_security_group.old") + "¦" + block("aws_security_group.new", 'name = "b"') + "»"
        found = self.answer(groups + block(f"{user}.a", argument.format("aws_security_group.«old¦new».id")))["findings"]
        return next(each["message"] for each in found if each["rule"] == "removed-too-early")

    def test_is_told_with_a_condition_if_that_update_may_be_a_replacement(self):
        self.assertEqual("If the plan updates acme_thing.a in place, as it may, aws_security_group.old is destroyed"
                         " before the update that makes acme_thing.a stop using it.", self.claim("acme_thing", "group = {}"))

    def test_and_flatly_if_it_is_sure(self):
        self.assertRegex(self.claim("aws_instance", "vpc_security_group_ids = [{}]"), r"\Aaws_security_group.old is destroyed")


class WhatAPasteKeeps(Told):

    def not_kept(self, more=""):
        module = (block('variable "logs"', 'default = ""') + block("aws_s3_bucket.a")
                  + block('output "id"', "value = aws_s3_bucket.a.id")
                  + block("aws_s3_bucket_logging.a", "bucket = aws_s3_bucket.a.id", "target_bucket = var.logs"))
        calls = block('module "logs"', 'source = "./m"') + block('module "reports"', 'source = "./m"', "logs = module.logs.id")
        told = self.told({"main.tf": f"{ROOT_MODULE}«{calls}{more}¦»", "m/main.tf": module})
        self.assertIn("from = module.reports", told)
        return told.partition("these dependents: ")[2].partition(". ")[0]

    def test_also_counts_if_a_command_keeps_instances(self):
        module = (block('variable "logs"', 'default = ""') + block("aws_s3_bucket.a")
                  + block('output "id"', "value = aws_s3_bucket.a.id") + block("aws_s3_bucket_policy.a", "bucket = var.logs"))
        calls = (block("locals", "n = «2¦1»") + block('module "a"', 'source = "./m"', "count = local.n")
                 + block('module "b"', 'source = "./m"', "count = local.n", "logs = module.a[count.index].id"))
        told = self.told({"main.tf": ROOT_MODULE + calls, "m/main.tf": module})
        self.assertEqual((True, False), ("state rm 'module.b[1]'" in told, "does not keep" in told))

    def test_is_not_among_the_dependents_that_it_does_not_keep(self):
        self.assertEqual("", self.not_kept())
        self.assertEqual("aws_s3_bucket_policy.a", self.not_kept(block("aws_s3_bucket_policy.a", "bucket = module.logs.id")))


class ANameThatIsTaken(Told):
    GROUP = block("aws_db_parameter_group.a", 'name = "a"', 'family = "postgres«15¦16»"',
                  "lifecycle { create_before_destroy = true }")
    USERS = {"attached": block("aws_db_instance.a", "parameter_group_name = aws_db_parameter_group.a.name"),
             "through a local": block("locals", "group = aws_db_parameter_group.a.name")
             + block("aws_db_instance.a", "parameter_group_name = local.group"),
             "unused": "", "only ordered": block("aws_db_instance.a", "depends_on = [aws_db_parameter_group.a]"),
             "in a text": block("aws_iam_policy.a", "policy = aws_db_parameter_group.a.arn")}
    WAYS = """
        attached  ->  a new name
        through a local  ->  a new name
        unused  ->  both
        only ordered  ->  both
        in a text  ->  both"""

    def ways_in(self, told):
        self.assertIn("name_prefix", told)
        return "both" if "remove create_before_destroy" in told else "a new name"

    def test_is_freed_only_by_a_new_name_while_something_is_attached(self):
        self.agree(self.WAYS, lambda user: self.ways_in(self.told(self.GROUP + self.USERS[user])))

    def explained(self, user):
        self.files({"main.tf": self.GROUP.replace("«15¦16»", "16") + self.USERS[user], "error.txt": (
            "Error: creating RDS DB Parameter Group (a): DBParameterGroupAlreadyExists: Parameter group a already exists\n\n"
            '  with aws_db_parameter_group.a,\n  on main.tf line 1, in resource "aws_db_parameter_group" "a":\n')})
        return self.ways_in(" ".join(self.run_main("explain", "error.txt").out.split()))

    def test_also_in_explain(self):
        self.agree(self.WAYS, self.explained)
