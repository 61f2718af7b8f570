"""review: which written names count as a dependency, and which blocks can exist together."""
from __future__ import annotations

import json

from stacks import block
from tables import Specs


class Reviewed(Specs):

    def fixes(self, text):
        self.root(text)
        found = json.loads(self.run_main("review", "-json", "-all").out)["findings"]
        return "; ".join(f"{each['level']}: {each['fix']}" for each in found) or "nothing"

    def beside(self, text):
        """Return what answers a row of the form ADDRESS; LINE; LINE, in a stack with this text."""
        return lambda row: self.fixes(text + block(*row.split("; ")))


class AWrittenName(Reviewed):

    def test_it_counts_in_an_argument_that_is_named_after_the_type(self):
        self.agree("""
            aws_x.a; role = "app"  ->  warning: role = aws_iam_role.r.name
            aws_x.a; role_name = "app"  ->  warning: role_name = aws_iam_role.r.name
            aws_x.a; role_arn = "arn:aws:iam::1:role/app"
                ->  warning: role_arn = aws_iam_role.r.arn
            aws_x.a; roles = ["app", "other"]  ->  warning: depends_on = [aws_iam_role.r]
            aws_x.a; resource_id = "role/cluster/app"  ->  warning: depends_on = [aws_iam_role.r]
            aws_x.a; role = "other"  ->  nothing
            aws_x.a; owner = "app"  ->  nothing
            aws_x.a; tags = { role = "app" }  ->  nothing
            aws_x.a; logs {; enabled = false; role = "app"; }  ->  nothing
            google_x.a; role = "app"  ->  nothing
            data.aws_x.a; role = "app"  ->  nothing
            """, self.beside(block("aws_iam_role.r", 'name = "app"')))

    def test_a_reference_is_proposed_only_if_it_can_name_the_instance(self):
        roles = block("aws_iam_role.r", 'for_each = toset(["a"])', "name = each.key")
        self.agree("""
            aws_x.a; for_each = toset(["a"]); role = each.key
                ->  warning: role = aws_iam_role.r[each.key].name
            aws_x.a; role = "a"  ->  warning: depends_on = [aws_iam_role.r]""", self.beside(roles))

    def test_a_look_up_has_to_ask_for_what_the_object_has(self):
        self.agree("""
            data.aws_x.a; name = "app"  ->  warning: depends_on = [aws_x.made]
            data.aws_x.a; name = "other"  ->  nothing
            data.aws_x.a; name = "app"; zone = "a"  ->  nothing
            data.aws_x.a; size = 1  ->  nothing
            """, self.beside(block("aws_x.made", 'name = "app"', "size = 1")))

    def test_a_file_is_used_as_a_source_or_in_a_command(self):
        self.agree("""
            x_y.a; source = "./out/key.pem"  ->  warning: depends_on = [local_file.f]
            x_y.a; source = "key.pem"  ->  nothing
            x_y.a; provisioner "local-exec" { command = "ssh -i out/key.pem" }
                ->  warning: depends_on = [local_file.f]
            x_y.a; note = "out/key.pem"  ->  nothing
            """, self.beside(block("local_file.f", 'filename = "out/key.pem"')))

    def test_a_log_group_belongs_to_the_function_of_its_name(self):
        self.agree("""
            aws_lambda_function.a; function_name = "app"
                ->  warning: depends_on = [aws_cloudwatch_log_group.g]
            aws_lambda_function.a; function_name = "other"  ->  nothing
            aws_eks_cluster.a; name = "app"  ->  nothing
            """, self.beside(block("aws_cloudwatch_log_group.g", 'name = "/aws/lambda/app"')))

    def test_a_manifest_belongs_to_the_chart_of_its_group(self):
        self.agree("""
            kubectl_manifest.a; yaml_body = "apiVersion: cert-manager.io/v1"
                ->  warning: depends_on = [helm_release.h]
            kubectl_manifest.a; yaml_body = "apiVersion: my-cert-manager.io/v1"  ->  nothing
            """, self.beside(block("helm_release.h", 'chart = "repo/cert-manager"')))


class TwoCounts(Reviewed):
    """A row has the count of a cluster and that of the policy which it would need."""

    def meet(self, row):
        cluster, policy = row.split(" | ")
        found = self.fixes(
            block('variable "a"') + block('variable "b"') + block("aws_iam_role.r")
            + block("aws_iam_role_policy.p", f"count = {policy}", "role = aws_iam_role.r.id")
            + block("aws_eks_cluster.c", f"count = {cluster}", "role_arn = aws_iam_role.r.arn"))
        return "apart" if found == "nothing" else "together"

    def test_conditions_that_contradict_each_other(self):
        self.agree("""
            var.a ? 1 : 0 | !var.a ? 1 : 0  ->  apart
            var.a && var.b ? 1 : 0 | var.b ? 0 : 1  ->  apart
            var.a || var.b ? 0 : 1 | var.b ? 1 : 0  ->  apart
            var.a == "x" ? 1 : 0 | "y" == var.a ? 1 : 0  ->  apart
            var.a == "x" ? 1 : 0 | var.a != "x" ? 1 : 0  ->  apart
            var.a == true ? 1 : 0 | var.a == false ? 1 : 0  ->  apart
            length(var.a) > 0 ? 1 : 0 | length(var.a) == 0 ? 1 : 0  ->  apart
            length(var.a) | length(var.a) == 0 ? 1 : 0  ->  apart
            var.a ? "1" : "0" | var.a ? "0" : "1"  ->  apart""", self.meet)

    def test_conditions_that_can_both_hold(self):
        self.agree("""
            var.a ? 1 : 0 | var.b ? 0 : 1  ->  together
            var.a || var.b ? 1 : 0 | var.b ? 0 : 1  ->  together
            var.a ? 1 : 2 | var.a ? 0 : 1  ->  together
            var.a == "x" ? 1 : 0 | var.a != "y" ? 1 : 0  ->  together
            var.a != "x" ? 1 : 0 | var.a != "y" ? 1 : 0  ->  together
            var.a == "x" ? 1 : 0 | var.a == var.b ? 1 : 0  ->  together
            length(var.a) > 1 ? 0 : 1 | length(var.a) > 0 ? 1 : 0  ->  together""", self.meet)


class AHeadStart(Reviewed):

    def test_two_minutes_make_a_note_of_a_warning(self):
        self.agree("""
            119s  ->  warning: depends_on = [time_sleep.t, aws_s3_bucket_ownership_controls.o]
            2m  ->  note: depends_on = [time_sleep.t, aws_s3_bucket_ownership_controls.o]
            """, lambda length: self.fixes(
            block("aws_s3_bucket.b") + block("time_sleep.t", f'create_duration = "{length}"')
            + block("aws_s3_bucket_ownership_controls.o", "bucket = aws_s3_bucket.b.id")
            + block("aws_s3_bucket_acl.a", "bucket = aws_s3_bucket.b.id",
                    "depends_on = [time_sleep.t]")))
