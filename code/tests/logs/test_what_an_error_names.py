"""An answer rests on what the error names, and begins with the failure."""
from __future__ import annotations

import re

from native import Stacks, block
from support import unwrapped


class Explaining(Stacks):

    def told(self, text, error, **files):
        self.files({"main.tf": text, "error.txt": f"Error: {error}\n", **files})
        return unwrapped(self.done("explain", "error.txt"))


class ARoleInAnArn(Explaining):

    ERROR = "Nonexistent role: arn:aws:iam::1:role/team/build-agent\n  with aws_ssm_activation.a,"
    STACK = block("aws_iam_instance_profile.p", 'name = "build-agent"') + block("aws_ssm_activation.a")

    def test_a_role_of_that_name_is_meant_and_no_instance_profile(self):
        for role in ("", block("aws_iam_role.r", 'name = "build-agent"')):
            told = self.told(self.STACK + role, self.ERROR)
            self.assertEqual((bool(role), False), ("aws_iam_role.r" in told, "instance_profile" in told))

    def test_the_failure_comes_first_and_the_files_that_were_used_last(self):
        self.assertRegex(self.told(self.STACK, self.ERROR), r"\AFailed: .*Using the current files only.*-since\.\Z")


class AMockOutput(Explaining):

    def test_it_is_named_only_if_the_error_quotes_it_and_the_block_gets_it(self):
        unit = block('dependency "net"', 'config_path = "../net"', 'mock_outputs = { ids = ["vpc-mocked"] }') + (
            "inputs = { vpc = dependency.net.outputs.ids[0] }\n")
        text = block('variable "vpc"') + block("aws_subnet.a", "vpc_id = var.vpc") + block("aws_subnet.b")
        for quote, name, is_named in (("vpc-mocked", "a", True), ("vpc-real", "a", False), ("vpc-mocked", "b", False)):
            told = self.told(text, f"{quote} does not exist\n  with aws_subnet.{name},", **{"terragrunt.hcl": unit})
            self.assertEqual(is_named, "mock value of dependency.net.outputs.ids" in told, told)


class ALateRead(Explaining):

    def test_the_targets_are_all_that_it_waits_for(self):
        text = ("".join(block(f"random_pet.{name}") for name in "abcde")
                + block("locals", 'both = "${random_pet.b.id}-${random_pet.c.id}"')
                + block("data.x_y.first", "a = random_pet.a.id", "b = local.both")
                + block("data.x_y.second", "a = data.x_y.first.id", "depends_on = [random_pet.d]")
                + block("x_y.z", "count = length(data.x_y.second.ids)"))
        told = self.told(text, "Invalid count argument\n  with x_y.z,\nThe value cannot be determined until apply.")
        self.assertEqual([*"abcd"], sorted(re.findall(r"-target=random_pet.(\w)", told)))

    def test_they_cover_each_instance_of_its_module(self):
        module = block("random_pet.a") + block("x_y.z", "count = length(random_pet.a.id)")
        told = self.told(block('module "m"', 'source = "./m"', "count = 2"), "Invalid count argument\n  with module.m[0].x_y.z,\n"
                         "The value cannot be determined until apply.", **{"m/main.tf": module})
        self.assertEqual(["0", "1"], re.findall(r"-target='module.m\[(\d)\].random_pet.a'", told))
