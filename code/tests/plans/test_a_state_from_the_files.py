"""In what order a destroy goes, for every object in a state and for stacks that have none here."""
import json
from typing import Any

from native import Stacks

import main


def state(**needs: str) -> str:
    """Return a state file with these objects: aws_b="aws_a" for aws_b.x, which was made with the help of aws_a.x."""
    resources = []
    for kind, others in needs.items():
        recorded: dict[str, Any] = {"schema_version": 0, "attributes": {"id": kind}, "sensitive_attributes": []}
        if others:
            recorded["dependencies"] = [f"{other}.x" for other in others.split()]
        provider = "terraform.io/builtin/terraform" if kind == "terraform_data" else "registry.terraform.io/hashicorp/aws"
        resources.append({"mode": "managed", "type": kind, "name": "x", "provider": f'provider["{provider}"]',
                          "instances": [recorded]})
    return json.dumps({"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "l", "outputs": {},
                       "resources": resources})


class Destroying(Stacks):

    def test_every_object_in_the_state_goes_after_those_that_need_it(self) -> None:
        self.files({"main.tf": "", "terraform.tfstate": state(aws_vpc="", aws_subnet="aws_vpc", terraform_data="aws_subnet")})
        found = json.loads(self.done("order", "-destroy", "-json"))
        self.assertEqual([["terraform_data.x (destroy)"], ["aws_subnet.x (destroy)"], ["aws_vpc.x (destroy)"]], found["waves"])
        drawing = self.done("graph", "-type=plan-destroy")
        self.assertIn('"aws_vpc.x (destroy)" -> "aws_subnet.x (destroy)"', drawing)

    def test_without_a_state_it_is_the_order_of_the_configuration_turned_round(self) -> None:
        self.root('resource "aws_vpc" "x" {}\nresource "aws_subnet" "x" { vpc_id = aws_vpc.x.id }\n'
                  'data "aws_ami" "x" { owner = aws_subnet.x.id }\n')
        shown = self.done("order", "-destroy")
        self.assertIn("wave 1: aws_subnet.x (destroy)\nwave 2: aws_vpc.x (destroy)\n", shown)
        self.assertIn(main.NO_STATE.split(",")[0], shown)
class AnEditAfterTheApply(Stacks):
    """A destroy refreshes first, and so takes the edges of the files."""

    def waves(self):
        return [[name.split()[0] for name in wave] for wave in json.loads(self.done("order", "-destroy", "-json"))["waves"]]

    def test_a_new_depends_on_counts_for_the_four_types(self):
        self.root('resource "terraform_data" "a" {}\nresource "terraform_data" "b" {}')
        self.done("apply")
        self.root('resource "terraform_data" "a" {}\nresource "terraform_data" "b" { depends_on = [terraform_data.a] }')
        self.assertEqual([["terraform_data.b"], ["terraform_data.a"]], self.waves())

    def test_a_reversed_one_counts_for_any_type_and_a_deleted_block_keeps_its_place(self):
        self.files({"terraform.tfstate": state(aws_a="aws_b", aws_b="", aws_c="aws_b"),
                    "main.tf": 'resource "aws_a" "x" {}\nresource "aws_b" "x" { depends_on = [aws_a.x] }'})
        self.assertEqual([["aws_c.x"], ["aws_b.x"], ["aws_a.x"]], self.waves())
        self.assertIn("aws_a.x on aws_b.x", "".join(self.run_main("order", "-destroy")[1:]))
