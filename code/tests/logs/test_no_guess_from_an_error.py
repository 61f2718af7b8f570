"""explain names no suspect that the error rules out."""
from __future__ import annotations

import json

from native import Stacks, block


class Errors(Stacks):

    def failed(self, error, address):
        self.files({"error.txt": f"Error: {error}\n  with {address},\n"})
        return json.loads(self.run_main("explain", "-json", "error.txt").out)["failed"]

    def suspects(self, error, address):
        return [each["address"] for each in self.failed(error, address)[0]["suspects"]]


class AnErrorThatNamesAnObject(Errors):

    def test_only_that_name_counts(self):
        self.root(block("kubernetes_namespace.n", 'metadata { name = "shop-front" }') + block("kubernetes_config_map.c"))
        for error, found in (('namespaces "billing" not found', []), ("namespace billing does not exist", []),
                             ("no such namespace: team-a", []), ("the namespace was not found", ["kubernetes_namespace.n"])):
            self.assertEqual(found, self.suspects(error, "kubernetes_config_map.c"), error)


class ARuleAboutDeleting(Errors):

    def test_it_explains_no_failed_create(self):
        self.root(block("aws_iam_role.r") + block("aws_iam_role_policy.p", "role = aws_iam_role.r.id")
                  + block("aws_batch_compute_environment.b", "service_role = aws_iam_role.r.arn"))
        self.assertEqual([[], ["aws_iam_role_policy.p"]], [
            self.suspects("creating it: ImageNotFound", "aws_batch_compute_environment.b"),
            [each for each in ("aws_iam_role_policy.p",) if each in self.done("why", "aws_batch_compute_environment.b", "-all")]])


class TheWordCycle(Errors):

    def test_it_is_no_cycle_without_an_address(self):
        self.root(block("aws_vpc.a"))
        [failure] = self.failed("creating it: no such billing Cycle: weekly.", "aws_vpc.a")
        self.assertEqual("aws_vpc.a", failure["step"])
