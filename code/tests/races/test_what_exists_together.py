"""review: which written names count as a dependency, and which blocks can exist together."""
import json
from unittest import mock

from native import block
from support import main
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
            """, self.beside(block("local_file.f", 'filename = "out/key.pem"', 'content = "a"')))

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


class WhatABlockSays(Reviewed):
    """A public policy has to wait for the block that allows public access."""

    BUCKET = block("aws_s3_bucket.b") + block(
        "aws_s3_bucket_public_access_block.open", "bucket = aws_s3_bucket.b.id",
        "block_public_policy = false")

    def is_public(self, code):
        found = self.fixes(
            self.BUCKET + block('variable "who"', 'default = "*"')
            + block("locals", 'all = { Principal = "*" }', 'one = { who = "*", other = "me" }')
            + block("data.aws_iam_policy_document.d", block("principals", 'identifiers = ["*"]'))
            + block("data.x_y.d", 'identifiers = ["*"]')
            + block("aws_s3_bucket_policy.p", "bucket = aws_s3_bucket.b.id", f"policy = {code}"))
        return "private" if found == "nothing" else "public"

    def test_locals_variables_and_policy_documents_are_read_too(self):
        self.agree("""
            jsonencode({ Action = "a", Principal = "*", Sid = "s" })  ->  public
            jsonencode({ Principal = "me", Action = "*" })  ->  private
            jsonencode({ Principal = "*", Effect = "Deny" })  ->  private
            jsonencode(local.all)  ->  public
            "Principal: ${var.who}"  ->  public
            "Principal: ${local.one.other}"  ->  private
            "${jsonencode({ Principal = "*" })} "  ->  public
            data.aws_iam_policy_document.d.json  ->  public
            data.x_y.d.json  ->  private""", self.is_public)


class InOneModule(Reviewed):
    """A scaling policy has to wait for its target, if both are in the same place."""

    def meet(self, row):
        target, policy = (side.split("; ") for side in row.split(" | "))
        found = self.fixes(
            block('provider "aws"', 'region = "a"') + block("x_y.a") + block("x_y.b")
            + block('provider "aws"', 'alias = "same"', 'region = "a"')
            + block('provider "aws"', 'alias = "far"', 'region = "b"')
            + block("aws_appautoscaling_target.t", *target)
            + block("aws_appautoscaling_policy.p", *policy))
        return "apart" if found == "nothing" else "together"

    def test_the_provider_and_the_arguments_tell_the_place(self):
        self.agree("""
            v = 1 | provider = aws  ->  together
            v = 1 | provider = aws.same  ->  together
            v = 1 | provider = aws.far  ->  apart
            provider = aws.far | provider = aws.far  ->  together
            resource_id = "a" | resource_id = "b"  ->  apart
            resource_id = "a" | v = 1  ->  together
            resource_id = x_y.a.id | resource_id = x_y.a.id  ->  together
            resource_id = x_y.a.id | resource_id = x_y.b.id  ->  apart
            resource_id = x_y.a.id | resource_id = "b"  ->  together""", self.meet)

    def test_a_default_does_not_switch_a_block_off_but_an_option_does(self):
        self.root(block('variable "on"', "default = false") + block("aws_appautoscaling_policy.p")
                  + block("aws_appautoscaling_target.t", "count = var.on ? 1 : 0"))
        self.assertEqual([2, 0, 2], [self.run_main("review", *words).status
                                     for words in ([], ["-var=on=false"], ["-var=on=true"])])


class SeveralThatWouldDo(Reviewed):

    STACK = (block("aws_iam_role.r")
             + block("aws_iam_role_policy.p", "role = aws_iam_role.r.id")
             + block("aws_iam_role_policy.q", "role = aws_iam_role.r.id"))

    def test_with_one_of_them_the_other_is_a_note(self):
        self.agree("""
            aws_eks_cluster.c; role_arn = aws_iam_role.r.arn
                ->  warning: depends_on = [aws_iam_role_policy.p, aws_iam_role_policy.q]; warning:
                depends_on = [aws_iam_role_policy.p, aws_iam_role_policy.q]
            aws_eks_cluster.c; role_arn = aws_iam_role.r.arn; depends_on = [aws_iam_role_policy.p]
                ->  note: depends_on = [aws_iam_role_policy.p, aws_iam_role_policy.q]
            aws_lambda_function.f; role = aws_iam_role.r.arn
                ->  note: depends_on = [aws_iam_role_policy.p, aws_iam_role_policy.q]; note:
                depends_on = [aws_iam_role_policy.p, aws_iam_role_policy.q]
            """, self.beside(self.STACK))


class Google(Reviewed):

    def test_the_api_for_accounts_is_only_a_note(self):
        self.assertEqual("note: depends_on = [google_project_service.s]", self.fixes(
            block("google_project_service.s", 'service = "iam.googleapis.com"') + block("google_service_account.a")))

    APIS = "".join(block(f"google_project_service.{name}", f'service = "{name}.googleapis.com"')
                   for name in ("pubsub", "network", "networksecurity"))

    def test_the_longest_name_of_an_api_counts_and_a_pause_stands_for_its_api(self):
        pause = block("time_sleep.t", 'create_duration = "30s"', "depends_on = [google_project_service.pubsub]")
        self.agree("""
            google_network_security_rule.a
                ->  warning: depends_on = [google_project_service.networksecurity]
            google_pubsub_topic.a  ->  warning: depends_on = [time_sleep.t]
            google_pubsub_topic.a; depends_on = [google_project_service.pubsub]  ->  nothing
            google_pubsub_topic.a; depends_on = [time_sleep.t]  ->  nothing
            """, self.beside(self.APIS + pause))

    def test_a_look_up_that_waits_does_not_prove_that_the_api_is_on(self):
        self.agree("""
            data.google_pubsub_topic.d  ->  nothing
            data.google_pubsub_topic.d; depends_on = [google_project_service.pubsub]
                ->  warning: depends_on = [google_project_service.pubsub]
            data.google_other.d  ->  warning: depends_on = [google_project_service.pubsub]
            """, self.beside(self.APIS + block("google_pubsub_topic.a")))


class Loops(Reviewed):

    def test_the_finding_is_at_the_first_edge(self):
        def first(text):
            self.root(text)
            found = json.loads(self.run_main("review", "-json").out)["findings"][0]
            return found["address"], found["needs"], found["line"]
        self.assertEqual(("x_y.a", "x_y.b", 2), first(
            block("x_y.a", "v = x_y.b") + block("x_y.b", "v = x_y.c")
            + block("x_y.c", "v = x_y.a")))
        self.assertEqual(("x_y.a", "x_y.b", 1), first("".join(
            block("moved", f"from = x_y.{old}", f"to = x_y.{new}")
            for old, new in ("ab", "bc", "ca"))))

    def test_an_output_that_a_module_lacks_is_no_loop(self):
        self.root(block('module "m"', 'source = "./m"', "v = x_y.a.id") + block("x_y.a", "v = module.m.old"),
                  m=block('variable "v"') + block('output "new"', "value = 1"))
        for command in ("validate", "order"):
            self.assertIn('module.m has no output "old"', self.told(command))
            self.assertNotIn("Cycle", self.told(command))

    def test_a_manifest_names_one_of_the_clusters_that_it_waits_for(self):
        self.says(self.fixes(
            block("aws_eks_cluster.a") + block("aws_eks_cluster.b") + block("kubernetes_manifest.m")
            + block('provider "kubernetes"', "host = [aws_eks_cluster.a.id, aws_eks_cluster.b.id]")
        ), """
            warning: Apply once with -target=aws_eks_cluster.a. If the manifest is new, you can move it to a
                later stack""")


class AnIdInPlaceOfAName(Reviewed):

    def test_it_replaces_the_instance_at_every_plan(self):
        self.agree("""
            aws_instance.i; security_groups = [aws_security_group.g.id]  ->  warning: Rename that argument to
                vpc_security_group_ids.
            aws_instance.i; security_groups = ["sg-01"]  ->  warning: Rename that argument to vpc_security_group_ids.
            aws_instance.i; security_groups = [aws_security_group.g.name]  ->  nothing
            aws_instance.i; security_groups = ["sg-01"]; count = 0  ->  nothing
            aws_instance.i; security_groups = ["sg-01"]; lifecycle { ignore_changes = [security_groups] }  ->  nothing
            aws_instance.i; security_groups = ["sg-01"]; lifecycle { ignore_changes = all }  ->  nothing
            aws_lb.i; security_groups = [aws_security_group.g.id]  ->  nothing""", self.beside(block("aws_security_group.g")))


class AnIgnoreComment(Reviewed):

    def test_holds_for_all_lines_of_its_block_and_for_no_other(self):
        late = block("x_y.a", "", "", "for_each = toset([x_y.new.id])")
        comment, new = "# minigraph:ignore known\n", block("x_y.new")
        self.says("\n".join(self.fixes(text) for text in (
            new + comment + late, comment + new + late, late + comment + new)), """
            nothing
            warning: Remove this comment.; warning: Give the elements fixed keys, with a moved block for each that exists,
            or apply once with
                -target=x_y.new
            warning: Give the elements fixed keys, with a moved block for each that exists,
            or apply once with -target=x_y.new; warning:
                Remove this comment.""")
        self.files({"a.tf": comment + new})
        self.says(self.fixes(late), """
            warning: Remove this comment.; warning: Give the elements fixed keys, with a moved block for each that exists,
            or apply once with
                -target=x_y.new""")


class ARuleOfOnesOwn(Reviewed):

    def test_it_can_ask_for_an_argument_of_the_waiter(self):
        rule = main.Hidden("It fails.", "x_first", "", "x_second", only_with="disk")
        with mock.patch("main.HIDDEN", [rule]):
            self.agree("""
            x_second.a; disk {}  ->  warning: depends_on = [x_first.a]
            x_second.a; dynamic "disk" {; for_each = [1]; content {}; }
                ->  warning: depends_on = [x_first.a]
            x_second.a; size = 1  ->  nothing""", self.beside(block("x_first.a")))
