"""An error says what it misses, and only what can supply that is blamed."""
from logs.explaining import Explaining
from native import block
from support import run, unwrapped

ROLE = block("aws_iam_role.a", 'name = "api-role"')
ROLE += block("aws_iam_role_policy_attachment.a", "role = aws_iam_role.a.name")
FUNCTION = block("aws_lambda_function.a", "role = aws_iam_role.a.arn")


def log(error, failed="aws_lambda_function.a", before="aws_iam_role.a", beside="aws_iam_role_policy_attachment.a"):
    lines = [f"{before}: Creating...", f"{before}: Creation complete after 1s"]
    lines += [f"{beside}: Creating...", f"{failed}: Creating...", f"{beside}: Creation complete after 2s"]
    return "\n".join([*lines, f"Error: {error}", f"  with {failed},", ""])


class AGrantOrAPause(Explaining):

    def test_supplies_no_object_that_nothing_makes(self):
        for error, noun in (("Source image 1.dkr.ecr.aws/api:1 does not exist", "image"),
                            ("The specified bucket does not exist", "bucket"), ("Layer 'tools-3' was not found", "layer"),
                            ("The subnet ID 'subnet-0abc1234' does not exist", "subnet"),
                            ("Queue with name jobs-1 not found", "queue"), ("The topic ARN does not exist", "topic")):
            with self.subTest(error):
                told = self.explained(ROLE + FUNCTION, log(error))
                self.assertIn(f"no block here that makes that {noun}", told)
                self.assertNotRegex(told, "depends_on|time_sleep")

    def test_explains_a_refusal_also_if_that_may_be_a_missing_object(self):
        for error in ("AccessDenied: not authorized", "Bucket b-1 does not exist, or you have no permission to read it"):
            self.assertEqual(["depends_on = [aws_iam_role_policy_attachment.a]"], self.lines(ROLE + FUNCTION, log(error)))

    def test_a_pause_follows_the_block_that_makes_what_is_missed(self):
        self.assertIn("time_sleep", self.explained(ROLE + FUNCTION, log("Role api-role not found")))
        self.assertNotIn("time_sleep", self.explained(ROLE + FUNCTION, log("Role other-role not found")))

    def test_a_pause_also_follows_what_makes_it_on_the_side(self):
        for maker, lines, error in (
                ("azurerm_linux_web_app.a", block("identity"), "Principal 3f2a9c1e5b7d does not exist"),
                ("google_project_service.a", "", "Service account service-1@gcp-sa-x.iam.gserviceaccount.com does not exist"),
                ("github_team.a", 'name = "Web Team"', "Team web-team not found"),
                ("aws_eip.a", "", "The allocation ID 'eipalloc-0123456789' does not exist"),
                ("aws_subnet.a", "", "The subnet ID 'subnet-0abc1234' does not exist"),
                ("aws_ec2_transit_gateway.a", "", "Transit Gateway tgw-0123456789 was deleted or does not exist")):
            with self.subTest(maker):
                files = block(maker, lines) + block("x_rule.a", f"depends_on = [{maker}]") + block("random_id.a")
                self.assertIn("time_sleep", self.explained(files, log(error, "x_rule.a", maker, "random_id.a")))

    def test_a_pause_also_follows_the_block_that_gives_the_missing_id(self):
        for line, thing in (("security_group_id = x_cluster.a.config[0].group_id", "security group"),
                            ("volume_id = x_cluster.a.disk[0].id", "volume"), ("subnet_ids = [x_cluster.a.net]", "subnet")):
            files = block("x_cluster.a") + block("x_rule.a", line) + block("random_id.a")
            error = f"The {thing} ID 'x-0abc12345' does not exist"
            self.assertIn("time_sleep", self.explained(files, log(error, "x_rule.a", "x_cluster.a", "random_id.a")), line)

    def test_a_block_whose_name_is_not_known_may_make_it(self):
        image = block("docker_registry_image.a", 'name = "${aws_iam_role.a.id}:1"')
        self.assertNotIn("no block here", self.explained(ROLE + FUNCTION + image, log("Source image a.io/api:1 does not exist")))

    def test_a_provisioner_is_named_as_what_may_make_it(self):
        push = block("terraform_data.push", block('provisioner "local-exec"', 'command = "make push"'))
        self.assertIn("If what terraform_data.push runs makes it",
                      self.explained(ROLE + FUNCTION + push, log("Source image api:1 does not exist")))

    def test_so_is_a_template_of_the_cloud(self):
        for kind in ("aws_cloudformation_stack", "azurerm_resource_group_template_deployment"):
            self.assertIn(f"If what {kind}.a runs makes it",
                          self.explained(ROLE + FUNCTION + block(f"{kind}.a"), log("Bucket b-1 does not exist")))

    def test_a_subscription_is_no_script(self):
        files = ROLE + FUNCTION + block("aws_sns_topic_subscription.a")
        self.assertNotIn("subscription", self.explained(files, log("Bucket b-1 does not exist")))


class ANameThatNoBlockMakes(Explaining):

    def told(self, line, error):
        return self.explained(ROLE + block("aws_s3_bucket.a", 'bucket = "acme-code"')
                              + block("aws_lambda_function.a", line), log(error, beside="aws_s3_bucket.a"))

    def test_is_shown_with_its_line(self):
        self.assertRegex(self.told('layers = ["layer:deps:7"]', "Layer layer:deps:7 does not exist"),
                         r"correct its name.*layer:deps:7.*main.tf:\d")

    def test_is_not_blamed_on_a_block_with_another_name(self):
        error = "The specified bucket does not exist"
        self.assertNotIn("aws_s3_bucket.a", self.told('s3_bucket = "other-code"', error))
        for line in ('s3_bucket = "acme-code"', "s3_bucket = aws_iam_role.a.id", ""):
            self.assertIn("aws_s3_bucket.a", self.told(line, error), line)


class AGuessOfWhyThatRanAtTheSameTime(Explaining):
    FILES = block("x_site.a") + block("x_stage.a", "site = x_site.a.id")

    def advised(self, error, line=""):
        return self.lines(self.FILES + block("x_rule.a", "site = x_site.a.id", line),
                          log(error, "x_rule.a", "x_site.a", "x_stage.a"))

    def test_gets_a_line_that_ends_the_race(self):
        line, = self.advised("404 Not Found")
        self.assertEqual(("depends_on = [x_stage.a]", []), (line, self.advised("404 Not Found", line)))
        self.assertIn("Yes, directly", self.done("why", "x_rule.a", "x_stage.a"))

    def test_gets_none_if_the_error_misses_something_else(self):
        self.assertEqual([], self.advised("Team t-1 not found"))


class AChangeThatNeedsTwoApplies(Explaining):
    HELD = 'x_part.a: Destroying... [id=base]\nError: part [base] is still in use\n'

    def test_a_former_user_is_suspected_however_it_referred_to_the_object(self):
        for use in ("display_name = x_part.a.name", 'display_name = "base"', 'display_name = "a"\ndepends_on = [x_part.a]'):
            with self.subTest(use):
                self.commit({"main.tf": block("x_part.a", 'name = "base"') + block("aws_sns_topic.a", use)})
                self.assertRegex(self.explained(block("aws_sns_topic.a"), self.HELD), "aws_sns_topic.a.*Apply twice")

    def test_a_missing_argument_that_is_written_is_null_until_an_update(self):
        error = 'Error: Missing required argument\n  with x_grant.a,\nThe argument "who" is required.\n'
        service = block("x_service.a") + block("locals", "who = x_service.a.identity[0].id")
        self.assertIn("Apply twice: first with -target=x_service.a",
                      self.explained(service + block("x_grant.a", "who = local.who"), error))
        for value in ("null", "true ? null : local.who"):
            self.assertIn("not about order", self.explained(service + block("x_grant.a", f"who = {value}"), error))


class ALogOfOlderTerragrunt(Explaining):
    ERROR = "Error: bucket logs-1 not found\n\n  on main.tf line 1, in resource \"x_rule\" \"a\":\n\n"

    def test_ends_an_error_at_its_own_lines(self):
        for end in ("Releasing state lock. This may take a few moments...\nERRO[0105] Hit multiple errors:\n",
                    "ERRO[0004] 1 error occurred:\n\t* exit status 1, timed out acquiring the state lock\n",
                    "time=2022-06-16T19:50:47Z level=error msg=1 error occurred:\n\t* locking state\n"):
            self.assertIn("Something was not found", self.explained(block("x_rule.a"), self.ERROR + end))

    def test_names_the_unit_that_has_failed_and_not_those_that_it_has_stopped(self):
        units = {f"{name}/{file}": text for name in ("app", "web")
                 for file, text in (("terragrunt.hcl", "inputs = {}\n"),
                                    ("main.tf", block("x_rule.a") + block(f"x_bucket.{name}", 'name = "logs-1"')))}
        end = ("ERRO[0004] Module /ci/live/web has finished with an error: 1 error occurred:\n"
               "ERRO[0004] Module /ci/live/app has finished with an error: Cannot process module Module /ci/live/app\n")
        self.assertIn("x_bucket.web", self.explained(units, self.ERROR + end))


class AdviceOnACycle(Explaining):

    def advice(self, files):
        self.files({"main.tf": files} if isinstance(files, str) else files)
        return unwrapped(run(self.path(""), "validate").err)

    def test_has_a_local_value_only_for_what_the_files_give(self):
        def pair(name):
            return block("x_nic.a", f"name = {name}") + block("x_vm.a", 'name = "web"', "nic = x_nic.a.id")
        self.assertIn("a common local value", self.advice(pair("x_vm.a.name")))
        self.assertEqual("", self.advice(pair("local.name") + block("locals", 'name = "web"')))
        self.assertIn("No depends_on or local value can help", self.advice(pair("x_vm.a.address")))
        self.assertEqual("", self.advice(pair('"a"') + block("x_label.a", "nic = x_nic.a.id", "name = x_vm.a.address")))

    def test_has_one_for_an_id_that_is_a_written_name(self):
        self.assertIn("a common local value", self.advice(block("aws_s3_bucket.a", 'bucket = "a"', "tags = x_key.a.tags_all")
                                                          + block("x_key.a", "of = aws_s3_bucket.a.arn")))

    def test_takes_no_set_of_values_for_keys(self):
        self.assertNotIn("only the keys", self.advice(
            block("locals", "ips = toset([x_vm.a.ip])") + block("x_vm.a", "of = values(x_wall.a)")
            + block("x_wall.a", "for_each = local.ips")))

    def test_lets_a_reader_of_keys_take_them_from_their_source(self):
        servers = block("locals", 'names = { a = 1 }') + block("x_vm.a", "for_each = local.names", "wall = x_wall.a.id")
        for reading in ("keys(%s)", "[for name, vm in %s : name]", "length(%s)"):
            self.assertIn("reads only the keys of x_vm.a", self.advice(servers + block("x_wall.a", "of = " + reading % "x_vm.a")))
            self.assertEqual("", self.advice(servers + block("x_wall.a", "of = " + reading % "local.names")))
        self.assertNotIn("only the keys", self.advice(servers + block("x_wall.a", "of = [for vm in x_vm.a : vm.ip]")))

    def test_names_the_output_of_a_module_that_has_no_count(self):
        def stack(value):
            return {"m/main.tf": block("x_cluster.a") + block("kubernetes_secret.a")
                    + block('output "host"', "value = x_cluster.a.id"),
                    "main.tf": block('module "m"', 'source = "./m"') + block("locals", f"m = {value}")
                    + block('provider "kubernetes"', "host = local.m.host")}
        self.assertRegex(self.advice(stack("module.m")), r"as in module\.m\.host\.\s*\Z")
        self.assertEqual("", self.advice(stack("{ host = module.m.host }")))


class ReviewWarnsOnlyWhereItsAdviceHelps(Explaining):

    def rules(self, text):
        self.files({"main.tf": text})
        return unwrapped(run(self.path(""), "review").out)

    def test_instances_that_read_their_own_block_form_a_cycle(self):
        def servers(repetition, host):
            return block("x_vm.a", repetition, block("connection", f"host = {host}"))
        for repetition, host in (("count = 2", "x_vm.a[count.index].ip"), ('for_each = toset(["a", "b"])', "x_vm.a[each.key].ip"),
                                 ("count = 3", "x_vm.a[*].ip[0]")):
            self.assertIn("Write self instead", self.rules(servers(repetition, host)))
            self.assertIn("No findings", self.rules(servers(repetition, "self.ip")))
        for repetition, host in (("count = 1", "x_vm.a[count.index].ip"), ("count = 2", "x_vm.a[0].ip")):
            self.assertIn("No findings", self.rules(servers(repetition, host)))

    def test_a_pause_that_follows_a_resource_stays_behind_it(self):
        def stack(line):
            return (block("google_project_service.a", 'service = "sqladmin.googleapis.com"')
                    + block("google_sql_database_instance.a", line)
                    + block("time_sleep.a", 'create_duration = "9s"',
                            "depends_on = [google_sql_database_instance.a, google_project_service.a]"))
        line = "depends_on = [google_project_service.a]"
        self.assertIn(line, self.rules(stack("")))
        self.assertNotIn("hidden-dependency", self.rules(stack(line)))

    def test_a_job_waits_for_no_grant_to_people(self):
        def stack(members):
            secret = "google_secret_manager_secret.a.id"
            return (block("google_secret_manager_secret.a") + block("google_cloud_run_v2_job.a", f"secret = {secret}")
                    + block("google_secret_manager_secret_iam_binding.a", f"secret_id = {secret}", f"members = {members}",
                            'role = "roles/secretmanager.viewer"'))
        self.assertIn("No findings", self.rules(stack('["group:a@example.com", "user:b@example.com"]')))
        self.assertIn("hidden-dependency", self.rules(stack('["group:a@example.com", "serviceAccount:b@example.com"]')))
