"""A failure has one account: when its step runs, what it lacks, and where its values come from."""
from logs.explaining import Explaining
from native import ROOT_MODULE, block
from support import unwrapped

RELEASE = block("helm_release.app", 'name = "wiki"')


class TheErrorDecidesTheDirection(Explaining):

    def test_what_is_gone_is_needed_what_holds_needs_and_else_there_is_no_line(self):
        text = block("x_app.a") + block("x_key.b", 'name = "main-key"')
        for words, lines in (("not found", ["depends_on = [x_key.b]"]), ("failed", []), ("cannot delete: not found", []),
                             ("Forbidden: it is attached to it", ["depends_on = [x_app.a] in x_key.b"]),
                             ("is still using it", ["depends_on = [x_app.a] in x_key.b"])):
            error = f'Error: deleting app: "main-key" {words}\n  with x_app.a,\n'
            for log in ("", "x_app.a: Destroying...\nx_key.b: Destroying...\nx_key.b: Destruction complete after 1s\n"):
                for command in ("explain", "timings"):
                    self.assertEqual(lines, self.lines(text, log + error, command=command), (words, log, command))

    def test_a_refused_step_needs_the_grants_of_the_account_that_its_error_names(self):
        text = RELEASE + block("kubernetes_service_account.a", 'metadata { name = "installer" }')
        for name, subject in (("own", "kubernetes_service_account.a.metadata[0].name"), ("other", '"backup"')):
            text += block(f"kubernetes_role_binding.{name}", f"subject {{ name = {subject} }}")
        error = 'helm_release.app: Destroying...\nError: pods is forbidden: User "system:a:installer" cannot delete pods'
        self.assertEqual(["depends_on = [kubernetes_service_account.a, kubernetes_role_binding.own]"], self.lines(text, error))

    def test_and_its_access_to_the_cluster(self):
        files = {"main.tf": RELEASE + block('module "eks"', 'source = "./eks"'), "eks/main.tf": block("aws_eks_access_entry.a")}
        for words in ("Unauthorized", "cluster unreachable: the server has asked for the client to provide credentials"):
            self.assertEqual(["depends_on = [module.eks]"], self.lines(files, f"helm_release.app: Destroying...\nError: {words}"))

    def test_one_line_has_what_a_rule_knows_and_what_the_error_names(self):
        text = block("x_role.a", 'name = "READER"') + block("x_user.a", 'name = "LOAD_BOT"')
        text += block("x_grant.a", 'role_name = "READER"', 'members = ["LOAD_BOT"]')
        log = "".join(f"x_{kind}.a: Creating...\n" for kind in ("role", "user", "grant"))
        log += "x_role.a: Creation complete after 2s\nx_user.a: Creation complete after 2s\n"
        self.assertEqual(["depends_on = [x_role.a, x_user.a]"],
                         self.lines(text, log + "Error: User 'LOAD_BOT' does not exist\n  with x_grant.a,\n"))


class ADataSourceIsReadInThePlanUnlessSomethingDelaysIt(Explaining):
    MISSING = "Error: account not found\n  with module.m.data.x_account.a[0],\n"

    def stack(self, value="x_account.a.name", call=""):
        return {"main.tf": block("x_account.a", 'name = "worker"') + block('module "m"', 'source = "./m"', f"name = {value}",
                                                                           call),
                "m/main.tf": block('variable "name"') + block("data.x_account.a", "count = 1", "name = var.name")
                + block("locals", "mail = data.x_account.a[0].mail", 'member = "a:${local.mail}"')}

    def test_explain_and_why_say_so_for_a_known_value_in_a_variable(self):
        self.assertEqual(["depends_on = [x_account.a] in module.m"], self.lines(self.stack(), self.MISSING))
        self.assertRegex(unwrapped(self.done("why", "module.m.data.x_account.a", "x_account.a")),
                         r"read during the plan, before x_account.a exists.*depends_on = \[x_account.a\] in module.m")

    def test_also_if_only_its_null_is_refused_later(self):
        error = ('Error: Invalid template interpolation value\n  on m/main.tf line 9, in locals:\n'
                 '   9:   member = "a:${local.mail}"\nThe expression result is null.\n')
        told = self.explained(self.stack(), error)
        self.assertIn("read during the plan", told)
        self.assertNotIn("not about order", told)

    def test_and_for_its_provider(self):
        text = block("x_server.a") + block('provider "y"', "host = x_server.a.ip") + block("data.y_user.a")
        self.assertEqual(["depends_on = [x_server.a]"], self.lines(text, "Error: no answer\n  with data.y_user.a,\n"))
        self.assertIn("read during the plan", self.done("why", "data.y_user.a", "x_server.a"))

    def test_one_that_decides_instances_must_not_be_delayed(self):
        text = block("x_server.a") + block('provider "y"', "host = x_server.a.ip") + block("data.y_user.a")
        told = self.explained(text + block("x_y.a", "count = data.y_user.a.size"), "Error: not found\n  with data.y_user.a,\n")
        self.assertEqual((True, False), ("-target=x_server.a" in told, "depends_on =" in told))

    def test_but_not_if_it_is_delayed_or_may_be(self):
        for files in (self.stack("x_account.a.id"), self.stack("x_account.a.mail"),
                      self.stack(call="depends_on = [x_account.a]")):
            told = self.explained(files, self.MISSING) + self.done("why", "module.m.data.x_account.a", "x_account.a")
            self.assertNotIn("during the plan", told)


class AnotherStackMayHaveToComeFirst(Explaining):
    STATE = block("data.terraform_remote_state.n", 'backend = "local"', 'config = { path = "../net/terraform.tfstate" }')

    def lacking(self, files, code, output="zone"):
        error = (f"Error: Unsupported attribute\n  on main.tf line 8:\n   8:   a = {code}\n"
                 'This object does not have an attribute named "zone".\n')
        return self.explained({"a/main.tf": ROOT_MODULE, "net/main.tf": block("x_y.a") + block(f'output "{output}"', "value = 1"),
                               **files}, error)

    def test_for_a_new_output_in_a_remote_state(self):
        for code in ("data.terraform_remote_state.n.outputs.zone", "local.n.zone"):
            files = {"app/main.tf": ROOT_MODULE + self.STATE + block("locals", "n = data.terraform_remote_state.n.outputs",
                                                                     f"a = {code}")}
            self.assertIn("Apply net first", self.lacking(files, code))
            self.assertIn("not about order", self.lacking(files, code, output="zones"))

    def test_but_not_if_something_else_lacks_the_attribute(self):
        for code in ("data.terraform_remote_state.n.zone", "data.terraform_remote_state.n.outputs.a.zone"):
            files = {"app/main.tf": ROOT_MODULE + self.STATE + block("locals", f"a = {code}")}
            self.assertIn("not about order", self.lacking(files, code))

    def test_or_in_a_dependency(self):
        unit = block('dependency "n"', 'config_path = "../net"') + "inputs = {\n  a = dependency.n.outputs.zone\n}\n"
        files = {"app/terragrunt.hcl": unit, "app/main.tf": block("x_y.a"), "net/terragrunt.hcl": "inputs = {}"}
        self.assertRegex(self.lacking(files, "dependency.n.outputs.zone"), "-> Apply net first.$")

    def test_for_a_lookup_or_a_state_that_is_not_there(self):
        files = {"net/main.tf": block("x_vpc.a", 'name = "shop"'),
                 "app/main.tf": ROOT_MODULE + self.STATE + block("data.x_vpc.a", 'name = "shop"')}
        for error, advice in (("no matching VPC found\n  with data.x_vpc.a,", "Apply net first"),
                              ("Unable to find remote state\n  with data.terraform_remote_state.n,",
                               "If net is new, apply it first")):
            self.assertIn(advice, self.explained(files, f"Error: {error}\n"))


class ACycleThroughOneObject(Explaining):

    def advice(self, value, used):
        self.root(block("locals", f"a = {value}", "b = local.a") + block("x_y.a", f"a = {used}"))
        return unwrapped(self.refused("validate"))

    def test_ends_if_that_is_split(self):
        for value, used in (("{ name = 1, id = x_y.a.id }", "local.a.name"), ("{ name = 1, id = x_y.a.id }", 'local.b["name"]'),
                            ("merge({ name = 1 }, { id = x_y.a.id })", "local.a.name"),
                            ("{ in = { name = 1, id = x_y.a.id } }", "local.a.in.name")):
            self.assertIn("split local.a", self.advice(value, used))

    def test_but_not_if_the_very_attribute_leads_on(self):
        for used in ("local.a.id", "local.a", "[local.a.name, local.a.id]"):
            self.assertNotIn("split local.a", self.advice("{ name = 1, id = x_y.a.id }", used))


class AUnitWithARemoteSource(Explaining):

    def test_needs_a_download_although_it_has_a_file_of_its_own(self):
        files = {"terragrunt.hcl": block("terraform", 'source = "tfr:///a/b/c?version=1.0.0"'), "a.tf": block('provider "x"')}
        told = self.explained(files, "Error: not found\n  with x_y.a,\n")
        self.assertEqual((True, False), ("-get" in told, "Run this in the directory" in told))


class ALongQuoteIsReadOnce(Explaining):

    def test_also_one_that_is_full_of_dots(self):
        error = ('Error: Attempt to get attribute from null value\n\n  on main.tf line 2, in resource "x_y" "a":\n'
                 f'   2: a = "{"a." * 10_000}"\n\nThis value is null, so it does not have any attributes.')
        self.assertIn("x_y.a", self.explained(block("x_y.a", "a = 1"), error))
