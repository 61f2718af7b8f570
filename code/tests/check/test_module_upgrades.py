"""What the check says of a version bump, and that its advice works once it is pasted."""
from __future__ import annotations

import json
import re

from native import ROOT_MODULE, Committed, block
from stacks.test_fetching import WithLibrary, call


def side_of(texts, side):
    return {name: re.sub(r"(?s)«(.*?)¦(.*?)»", side, text) for name, text in texts.items()}


class Upgrading(WithLibrary, Committed):

    bumps = 0

    def upgrade(self, module, *lines, root="", as_unit=False, **files):
        """Release both sides of a module, bump its call, and return the comment up to its first fold."""
        self.bumps += 1
        self.in_library("rm -rq .")
        for tag, side in (("old", r"\1"), ("new", r"\2")):
            self.release(f"{tag}{self.bumps}", {"README.md": tag, **side_of({"main.tf": module, **files}, side)})
        source = f"{self.url}?ref=«old¦new»{self.bumps}"
        texts = {"main.tf": call(source, *lines, "# here") + ROOT_MODULE + root}
        if as_unit:
            texts = {"terragrunt.hcl": block("terraform", f'source = "{source}"') + block("inputs =", *lines, "# here")}
        self.commit(side_of(texts, r"\1"))
        self.files(side_of(texts, r"\2"))
        return self.comment()

    def comment(self):
        return self.run_main("review", "-since=HEAD", "-get", "-format=markdown").out.partition("<details>")[0]

    def checked(self):
        return json.loads(self.run_main("review", "-since=HEAD", "-get", "-json").out)


class AdviceIsForTheCaller(Upgrading):

    def test_a_taken_name_gets_another_name(self):
        module = block('variable "name"') + block(
            "aws_lb_target_group.g", "name = var.name", "port = «80¦81»", "lifecycle { create_before_destroy = true }")
        comment = self.upgrade(module, 'name = "a"')
        self.assertIn("another name in the same change", comment)
        self.assertIn("only the module's author", comment)
        self.assertIn("passes", self.upgrade(module, 'name = "«a¦b»"'))

    def test_what_is_in_use_is_detached_first(self):
        module = block("aws_security_group.g", 'description = "«a¦b»"') + block('output "id"', "value = aws_security_group.g.id")
        comment = self.upgrade(module, root=block("aws_instance.i", "vpc_security_group_ids = [module.m.id]"))
        self.assertIn("first make `aws_instance.i` stop using", comment)
        self.assertNotIn("create_before_destroy", comment)
        self.assertIn("passes", self.upgrade(module, root=block("aws_instance.i")))

    def test_no_value_is_to_be_written_into_the_module_of_a_unit(self):
        module = block("aws_iam_role.r", 'name = "«a¦b»"') + block("aws_eks_cluster.c", "role_arn = aws_iam_role.r.arn")
        self.assertNotIn("write the present value", self.upgrade(module, as_unit=True))
