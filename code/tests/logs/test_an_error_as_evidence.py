"""An error may be the last guard of some data, so explain names the loss before any way past it.

`explain` finds the way out of a cycle that only the steps of a change have.
"""
import json
import re

from logs.explaining import Explaining
from native import ROOT_MODULE, Committed, block
from support import sampled

HELD = "Once this error is fixed, "
FIRST = "lifecycle { create_before_destroy = true }"
BUCKET = block("aws_s3_bucket.a", 'bucket = "«logs¦audit»"')
NOT_EMPTY = "aws_s3_bucket.a: Destroying...\nError: deleting S3 Bucket (logs): BucketNotEmpty: it is not empty\n"
DATABASE = block("aws_db_instance.a", 'identifier = "shop"', 'username = "«ann¦bob»"', "@")
TAKEN = "Error: creating RDS DB Instance (shop): DBInstanceAlreadyExists\n  with aws_db_instance.a,\n"
CLUSTER = (block("aws_eks_cluster.a", 'name = "shop"', 'role_arn = "«one¦two»"')
           + block('provider "kubernetes"', "host = aws_eks_cluster.a.endpoint") + block("kubernetes_namespace.a"))
UNREACHABLE = 'Error: Get "http://localhost/api": dial tcp 127.0.0.1:80: connection refused\n  with kubernetes_namespace.a,\n'
UNKNOWN_KEYS = "Error: Invalid for_each argument\n  with x_y.a,\nIt cannot be determined until apply."


def side(text, number):
    return ROOT_MODULE + re.sub(r"(?s)«(.*?)¦(.*?)»", rf"\{number}", text).replace("@", "")


class AfterAnEdit(Explaining):

    def after(self, text, error):
        """Return what explain says of an error that follows the edit in a text."""
        self.commit({"main.tf": side(text, 1), "e.txt": f"{text}{error}"})
        return self.explained(side(text, 2), error)

    def destroyed(self, text):
        _, answer = self.reviewed({"main.tf": text})
        return [each["address"] for each in answer["changes"] if each["action"] in ("delete", "replace")]


class TheLossComesFirst(AfterAnEdit):

    def test_the_advised_undo_keeps_the_object_whatever_error_has_guarded_it(self):
        for text, error, lost in sampled((
                (BUCKET, NOT_EMPTY, "aws_s3_bucket.a"),
                (f"«{side(BUCKET, 1).removeprefix(ROOT_MODULE)}¦»", NOT_EMPTY, "aws_s3_bucket.a"),
                (DATABASE, "aws_db_instance.a: Destroying...\nError: deleting it: disable deletion protection\n",
                 "aws_db_instance.a"),
                (DATABASE, "aws_db_instance.a: Destroying...\nError: deleting it: AccessDenied\n", "aws_db_instance.a"),
                (DATABASE.replace("@", FIRST), TAKEN, "aws_db_instance.a"),
                (DATABASE.replace("@", "lifecycle { prevent_destroy = true }"),
                 "Error: Instance cannot be destroyed\n  with aws_db_instance.a,\n", "aws_db_instance.a"),
                (CLUSTER, UNREACHABLE, "aws_eks_cluster.a")), 2):
            told = self.after(text, error)
            first_advice = told.partition("-> T")[2]
            self.assertRegex(told.partition("-> T")[0], f"{HELD}{lost} is (replaced|destroyed).* would be lost")
            self.assertRegex(first_advice, "^o (keep|avoid)[^.]* undo the edit")
            self.assertIn(lost, self.destroyed(side(text, 2)))
            self.assertEqual([], self.destroyed(side(text, 1)))

    def test_the_way_past_the_error_is_still_there_and_has_its_condition(self):
        self.assertRegex(self.after(BUCKET, NOT_EMPTY), "If you mean to lose its data, first remove its contents")
        self.assertRegex(self.after(CLUSTER, UNREACHABLE),
                         "fix only the error, that loss happens.* prevent_destroy.* -target=aws_eks_cluster.a")

    def test_a_failed_destroy_without_data_guards_what_waits_for_it(self):
        text = block("aws_efs_file_system.a", "encrypted = «false¦true»") + block(
            "aws_efs_mount_target.a", "file_system_id = aws_efs_file_system.a.id")
        told = self.after(text, "aws_efs_mount_target.a: Destroying...\nError: deleting it: AccessDenied\n")
        self.assertIn(f"{HELD}aws_efs_file_system.a is replaced", told)

    def test_the_moved_block_that_is_offered_keeps_a_renamed_object(self):
        text = 'resource "aws_db_instance" "«a¦b»" {\n  identifier = "shop"\n}\n'
        told = self.after(text, "aws_db_instance.a: Destroying...\nError: deleting it: disable deletion protection\n")
        old, new = re.search(r"moved \{ from = (\S+) to = (\S+) }", told).groups()
        self.assertEqual([], self.destroyed(side(text, 2) + block("moved", f"from = {old}", f"to = {new}")))

    def test_a_target_that_would_replace_something_says_so_even_without_data(self):
        text = block("terraform_data.key", "triggers_replace = «1¦2»") + block("x_y.a",
                                                                               "for_each = toset([terraform_data.key.id])")
        self.assertRegex(self.after(text, UNKNOWN_KEYS), f"{HELD}terraform_data.key is replaced. -> To keep it, undo.* -target=")

    def test_a_target_that_is_only_renamed_is_kept_by_its_moved_block(self):
        text = side(CLUSTER, 1).removeprefix(ROOT_MODULE).replace('cluster" "a"', 'cluster" "«a¦b»"').replace("cluster.a",
                                                                                                              "cluster.«a¦b»")
        self.assertRegex(self.after(text, UNREACHABLE),
                         f"{HELD}aws_eks_cluster.a is destroyed.* moved {{.* -target=aws_eks_cluster.b")

    def test_a_module_that_is_not_downloaded_gets_the_condition_instead(self):
        text = (block('module "eks"', 'source = "acme/eks/aws"', 'name = "«a¦b»"')
                + block('provider "kubernetes"', "host = module.eks.host") + block("kubernetes_namespace.a"))
        self.assertRegex(self.after(text, UNREACHABLE), "-target=module.eks.* only if it replaces nothing")

    def test_a_cycle_names_the_loss_before_its_cut(self):
        text = DATABASE + "«" + block("x_user.old", "host = aws_db_instance.a.address", FIRST) + "¦»"
        told = self.after(text, "Error: Cycle: aws_db_instance.a, x_user.old (destroy), aws_db_instance.a (destroy)\n")
        self.assertRegex(told, f"{HELD}aws_db_instance.a is replaced.* undo the edit.* that loss happens. (Apply|Set)")

    def test_json_has_it_as_the_first_finding(self):
        self.after(DATABASE.replace("@", FIRST), TAKEN)
        [failure] = json.loads(self.done("explain", self.path("e.txt"), "-json"))["failed"]
        self.assertEqual(["data-loss", "name-taken"], [each["rule"] for each in failure["findings"]])


class AnApplyThatIsPartlyDone(AfterAnEdit):

    def test_an_instance_that_is_gone_is_not_named_beside_one_that_is_held(self):
        text = block("aws_s3_bucket.a", 'for_each = toset(["x", "y"])', 'bucket = "${each.key}-«1¦2»"')
        log = ('aws_s3_bucket.a["x"]: Destroying...\naws_s3_bucket.a["y"]: Destroying...\n'
               'aws_s3_bucket.a["x"]: Destruction complete after 1s\nError: deleting S3 Bucket (y-1): BucketNotEmpty\n')
        self.assertRegex(self.after(text, log),
                         rf'{HELD}the change destroys aws_s3_bucket.a\["y"\]. .* undo the edit for just these')

    def test_a_refused_instance_keeps_its_undo_beside_one_that_has_timed_out(self):
        text = block("aws_s3_bucket.a", 'for_each = toset(["x", "y"])', 'bucket = "${each.key}-«1¦2»"')
        log = ('aws_s3_bucket.a["x"]: Destroying...\naws_s3_bucket.a["y"]: Destroying...\n'
               'Error: deleting S3 Bucket (x-1): BucketNotEmpty\n  with aws_s3_bucket.a["x"],\n'
               'Error: waiting for S3 Bucket (y-1) delete: timeout\n  with aws_s3_bucket.a["y"],\n')
        self.assertRegex(self.after(text, log), "BucketNotEmpty.* undo the edit.* timeout.* It may be gone already")

    def test_a_successor_that_has_failed_too_leaves_the_undo(self):
        text = DATABASE.replace("@", f"depends_on = [x_y.b]\n{FIRST}") + block("x_y.b", "triggers = «1¦2»") + block(
            "x_y.a", "size = «1¦2»", "depends_on = [x_y.b]")
        told = self.after(text, f"Error: updating it: not found\n  with x_y.a,\n{TAKEN}")
        self.assertNotIn("successor is created", told)
        self.assertIn("undo the edit", told)

    def test_no_moved_block_is_offered_to_an_address_that_has_its_object(self):
        text = 'resource "aws_s3_bucket" "«a¦b»" {\n  bucket_prefix = "logs"\n}\n'
        told = self.after(text, "aws_s3_bucket.b: Creating...\naws_s3_bucket.b: Creation complete after 1s\n" + NOT_EMPTY)
        self.assertIn("has created aws_s3_bucket.b, so a moved block no longer keeps the old object. Back up", told)
        self.assertNotIn("moved {", told)

    def test_a_refusal_is_one_whatever_the_provider_was_waiting_for_and_the_object_is_called(self):
        for words in ("waiting for delete: it is already being used by a machine", "deleting (shop-not-found): AccessDenied"):
            self.assertIn("undo the edit", self.after(DATABASE, f"aws_db_instance.a: Destroying...\nError: {words}\n"))


class NoUndoIsOffered(AfterAnEdit):

    def test_for_an_object_that_went_before_the_failed_step(self):
        error = "Error: creating S3 Bucket (audit): BucketAlreadyExists\n  with aws_s3_bucket.a,\n"
        for log in (
            "", "aws_s3_bucket.a: Destroying...\naws_s3_bucket.a: Destruction complete after 1s\naws_s3_bucket.a: Creating...\n"):
            self.assertNotIn("undo", self.after(BUCKET, log + error))

    def test_for_one_that_the_cloud_has_begun_to_delete_or_cannot_find(self):
        for words in ("waiting for it to be deleted: timeout", "deleting it: DBInstanceNotFound", "it is already being deleted",
                      "polling after Delete: context canceled"):
            told = self.after(DATABASE, f"aws_db_instance.a: Destroying...\nError: {words}\n")
            self.assertRegex(told, "would be lost. -> It may be gone already")
            self.assertNotIn("undo", told)

    def test_for_a_deposed_object_which_the_next_apply_destroys_in_any_case(self):
        log = ("aws_s3_bucket.a: Creating...\naws_s3_bucket.a: Creation complete after 1s\n"
               + NOT_EMPTY.replace(".a:", ".a (deposed object 1a2b3c4d):"))
        told = self.after(block("aws_s3_bucket.a", 'bucket = "«logs¦audit»"', FIRST), log)
        self.assertRegex(told, "would be lost. -> Its successor is created already.* Back up")
        self.assertNotIn("undo the edit", told)


class AnErrorThatGuardsNothing(AfterAnEdit):

    def test_names_no_loss_of_another_resource(self):
        text = BUCKET + "«¦" + block("x_y.a") + "»"
        self.assertNotIn(HELD, self.after(text, "Error: creating it: not found\n  with x_y.a,\n"))

    def test_gets_its_target_without_a_condition_if_the_source_is_new(self):
        told = self.after("«¦" + side(CLUSTER, 1).removeprefix(ROOT_MODULE) + "»", UNREACHABLE)
        self.assertIn("Apply that first, with -target=aws_eks_cluster.a.", told)
        self.assertNotIn("only if", told)


class WithoutAForecast(Explaining):

    def test_what_holds_data_is_emptied_only_by_whoever_means_to_lose_that(self):
        for kind, start in (("aws_s3_bucket", "To keep it, undo any edit"), ("aws_ecr_repository", "To keep it, undo any edit"),
                            ("x_store", "If it holds data, back that up"), ("aws_subnet", "What holds it has to stop using it")):
            told = self.explained(block(f"{kind}.a"), f"Error: deleting it: it is in use\n  with {kind}.a,\n")
            self.assertIn(f"still in use. {start}", told)

    def test_a_target_is_confirmed_only_if_it_replaces_nothing(self):
        keys = block("x_key.a") + block("x_y.a", "for_each = toset([x_key.a.id])")
        for text, error in ((side(CLUSTER, 2), UNREACHABLE), (keys, UNKNOWN_KEYS)):
            self.assertRegex(self.explained(text, error), "-target=.* only if it replaces nothing")

    def test_a_new_name_for_a_database_comes_after_the_undo(self):
        self.assertRegex(self.explained(side(DATABASE.replace("@", FIRST), 2), TAKEN), "-> To keep its data, undo the edit")

    def test_also_if_only_the_log_shows_the_replacement(self):
        log = ("  # aws_db_instance.a must be replaced\n+/- resource \"aws_db_instance\" \"a\" {\n    }\n\n"
               "Plan: 1 to add, 0 to change, 1 to destroy.\naws_db_instance.a: Creating...\n")
        self.assertRegex(self.explained(block("x_y.b"), log + TAKEN), "-> To keep its data, undo the edit")


ROOT = """
module "p" {
  source = "./p"
  v      = "v1"
}
resource "terraform_data" "deployment" {
  triggers_replace = module.p.v
  lifecycle { create_before_destroy = true }
  depends_on = [module.p]
}
resource "terraform_data" "stage" { input = terraform_data.deployment.id }
"""
KEPT = """
variable "v" {}
output "v" { value = var.v }
resource "terraform_data" "f" { input = var.v }
"""
DELETED = """
resource "terraform_data" "integration" { input = [terraform_data.f.id, 2] }
resource "terraform_data" "route" { input = [terraform_data.integration.id, 2] }
"""
ERROR = ("Error: Cycle: terraform_data.stage (expand), terraform_data.stage, terraform_data.deployment (expand),"
         " module.p (close), terraform_data.deployment, module.p.terraform_data.integration (destroy),"
         " module.p.terraform_data.route (destroy), module.p.terraform_data.f,"
         " terraform_data.deployment (destroy deposed 6b4c8b44)\n")


class ACycleWithADeposedObject(Committed):

    def test_it_is_explained_from_the_old_files_and_split_into_two_applies(self) -> None:
        self.commit({"main.tf": ROOT, "p/main.tf": KEPT + DELETED})
        self.files({"main.tf": ROOT.replace("v1", "v3"), "p/main.tf": KEPT, "error.txt": ERROR})
        said = " ".join(self.run_main("explain", "error.txt").out.split())
        self.assertIn("Error: Cycle: module.p.terraform_data.f -> module.p.terraform_data.integration (destroy)"
                      " -> terraform_data.deployment (destroy) -> module.p.terraform_data.f", said)
        self.assertIn("the state records that terraform_data.deployment needs module.p.terraform_data.integration"
                      " (old main.tf:", said)
        self.assertRegex(said, r"Apply in two steps: first add only create_before_destroy to"
                               r" module.p.terraform_data.integration \S+ module.p.terraform_data.route \S+ in the old files")


class TheCutOfACycleKeepsWhatIsStillUsed(Committed):

    NET = 'resource "local_file" "net" {\n  filename = "net.conf"\n  content = "%s"\n}\n'
    OLD = 'resource "terraform_data" "old" {\n  input = local_file.net.id\n  lifecycle { create_before_destroy = true }\n}\n'
    WEB = 'resource "terraform_data" "web" { input = %s.id }\n'
    ERROR = "Error: Cycle: terraform_data.old (destroy), local_file.net (destroy), local_file.net\n"

    def advice(self, old, new):
        self.commit({"main.tf": self.NET % 1 + self.OLD + old, ".gitignore": "*.tfstate*\n*.conf\n"})
        self.done("apply")
        self.files({"main.tf": self.NET % 2 + new, "error.txt": self.ERROR})
        return " ".join(self.done("explain", "error.txt").split())

    def test_its_user_moves_on_before_the_old_object_goes(self):
        moved_on = self.WEB % "local_file.net"
        self.assertIn("first remove the old dependency", self.advice(self.WEB % "terraform_data.old", moved_on))
        self.files({"main.tf": self.NET % 1 + moved_on})
        log = self.done("apply")
        self.assertLess(log.index("web: Modifications complete"), log.index("old: Destroying"))

    def test_an_object_without_users_is_still_targeted(self):
        self.assertIn("first with -target=terraform_data.old,", self.advice("", ""))


class AModuleWithoutItsForEach(Committed):

    def test_keeps_its_objects_by_the_advised_moved_block(self):
        module = ('variable "peer" { default = "" }\nresource "terraform_data" "db" {}\n'
                  'resource "terraform_data" "rule" { input = var.peer }\noutput "id" { value = terraform_data.db.id }\n')
        root = 'module "svc" {\n  source = "./svc"\n  %s\n}\nresource "terraform_data" "gate" { input = module.svc%s.id }\n'
        keyed, peer = 'for_each = toset(["a"])\n', "peer = terraform_data.gate.id"
        self.files({"svc/main.tf": module, "main.tf": root % (keyed, '[keys(module.svc)[0]]')})
        self.done("apply")
        self.files({"main.tf": root % (keyed + peer, '[keys(module.svc)[0]]')})
        self.assertRegex(" ".join(self.refused("validate").split()), "without count or for_each.* add a moved block")
        self.files({"main.tf": root % (peer, "") + 'moved {\n  from = module.svc["a"]\n  to = module.svc\n}\n'})
        self.assertIn("0 added, 1 changed, 0 destroyed", self.done("apply"))
