"""explain names no suspect that the error rules out."""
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

    def test_a_short_name_counts_too(self):
        self.root(block("kubernetes_namespace.n", 'metadata { name = "app" }') + block("kubernetes_config_map.c"))
        for name, found in (("app", ["kubernetes_namespace.n"]), ("app-2", []), ("db", [])):
            self.assertEqual(found, self.suspects(f'namespaces "{name}" not found', "kubernetes_config_map.c"), name)


class ARuleAboutDeleting(Errors):

    def test_it_explains_no_failed_create(self):
        self.root(block("aws_iam_role.r") + block("aws_iam_role_policy.p", "role = aws_iam_role.r.id")
                  + block("aws_batch_compute_environment.b", "service_role = aws_iam_role.r.arn"))
        self.assertEqual([[], ["aws_iam_role_policy.p"]], [
            self.suspects("creating it: ImageNotFound", "aws_batch_compute_environment.b"),
            [each for each in ("aws_iam_role_policy.p",) if each in self.done("why", "aws_batch_compute_environment.b", "-all")]])

    def test_its_dependency_counts_if_the_error_says_that_it_lacks(self):
        self.root(block("aws_iam_role.r") + block("aws_iam_role_policy.p", "role = aws_iam_role.r.id")
                  + block("aws_ecs_service.s", "iam_role = aws_iam_role.r.arn") + block("aws_vpc.v")
                  + block("aws_internet_gateway.g", "vpc_id = aws_vpc.v.id") + block("aws_subnet.s", "vpc_id = aws_vpc.v.id")
                  + block("aws_lb.l", "subnets = [aws_subnet.s.id]"))
        for error, address, needed in (("Unable to assume role", "aws_ecs_service.s", "aws_iam_role_policy.p"),
                                       ("VPC vpc-1 has no internet gateway", "aws_lb.l", "aws_internet_gateway.g")):
            [suspect] = self.failed(f"creating it: {error}", address)[0]["suspects"]
            self.assertEqual(needed, suspect["address"])
            self.assertNotRegex(str(suspect), "delet|detach")

    def test_it_explains_a_release_that_cannot_be_uninstalled(self):
        self.root(block("aws_eks_cluster.c") + block("aws_eks_node_group.n", "cluster_name = aws_eks_cluster.c.name")
                  + block('provider "helm"', "kubernetes { host = aws_eks_cluster.c.endpoint }") + block("helm_release.h"))
        self.assertEqual(["aws_eks_node_group.n"],
                         self.suspects("uninstallation completed with 1 error(s): timed out", "helm_release.h"))


class TheWordCycle(Errors):

    def test_it_is_no_cycle_without_an_address(self):
        self.root(block("aws_vpc.a"))
        [failure] = self.failed("creating it: no such billing Cycle: weekly.", "aws_vpc.a")
        self.assertEqual("aws_vpc.a", failure["step"])
