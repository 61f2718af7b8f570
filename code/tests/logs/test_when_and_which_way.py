"""A failure has one account: when its step runs, what it lacks, and where its values come from."""
from __future__ import annotations

import re

from native import Committed, block
from support import unwrapped

RELEASE = block("helm_release.app", 'name = "wiki"')


class Explaining(Committed):

    def explained(self, files, error, *words, command="explain"):
        self.files({**({"main.tf": files} if isinstance(files, str) else files), "e.txt": error})
        return unwrapped(self.done(command, self.path("e.txt"), *words))

    def lines(self, files, error, **more):
        return re.findall(r"depends_on = \[.*?\](?: in [\w.]+)?", self.explained(files, error, **more))


class TheErrorDecidesTheDirection(Explaining):

    def test_what_is_gone_is_needed_what_holds_needs_and_else_there_is_no_line(self):
        text = block("x_app.a") + block("x_key.b", 'name = "main-key"')
        for words, lines in (("not found", ["depends_on = [x_key.b]"]), ("failed", []),
                             ("is still using it", ["depends_on = [x_app.a] in x_key.b"])):
            error = f'Error: deleting app: "main-key" {words}\n  with x_app.a,\n'
            for log in ("", "x_app.a: Destroying...\nx_key.b: Destroying...\nx_key.b: Destruction complete after 1s\n"):
                for command in ("explain", "timings"):
                    self.assertEqual(lines, self.lines(text, log + error, command=command), (words, log, command))

    def test_a_refused_step_needs_the_grants_of_the_account_that_its_error_names(self):
        text = RELEASE + block("kubernetes_service_account.a", 'metadata { name = "installer" }')
        for name, subject in (("own", "kubernetes_service_account.a.metadata[0].name"), ("other", '"backup"')):
            text += block(f"kubernetes_role_binding.{name}", f"subject {{ name = {subject} }}")
        error = 'helm_release.app: Destroying...\nError: pods is forbidden: User "system:a:installer" cannot delete resource "pods"'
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
