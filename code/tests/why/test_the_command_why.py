"""why: what decides the order between two things, as an answer for people and for scripts."""
import json
import os

from native import Stacks, block
from support import FIXTURES, deps, main, unwrapped, write

SHOP = """
variable "region" {
  default = "north"
}

locals {
  place = "${var.region}-1"
}

resource "cloud_network" "shop" {
  zone = local.place
}

resource "cloud_address" "shop" {
  network = cloud_network.shop.id
}

resource "cloud_machine" "shop" {
  network = cloud_network.shop.id
  address = cloud_address.shop.ip
}

resource "cloud_bucket" "logs" {
  depends_on = [cloud_address.shop]
}
"""


class Shop(Stacks):
    """A small stack in native syntax."""

    def setUp(self) -> None:
        super().setUp()
        write(self.directory, "main.tf", SHOP)


class APathIsNamedEdgeByEdge(Shop):
    def test_the_shortest_one_with_argument_text_and_place(self) -> None:
        self.assertEqual(self.done("why", "cloud_machine.shop", "var.region").splitlines(), [
            "Yes, through 3 dependencies:", "cloud_machine.shop", "  | network uses .id (main.tf:19)", "cloud_network.shop",
            "  | zone (main.tf:11)", "local.place", "  | place (main.tf:7)", "var.region"])

    def test_all_shows_the_longer_ones_behind_it(self) -> None:
        paths = self.done("why", "-all", "machine.shop", "network.shop").strip().split("\n\n")
        self.assertEqual([path.count("  | ") for path in paths], [1, 2])

    def test_through_the_arguments_and_outputs_of_a_module(self) -> None:
        write(self.directory, "more.tf", 'module "web" {\n  source = "./web"\n  net = cloud_network.shop.id\n}\n'
                                         'resource "cloud_alarm" "web" {\n  on = module.web.page\n}\n')
        os.mkdir(self.path("web"))
        write(self.path("web"), "main.tf", 'variable "net" {}\nresource "cloud_page" "a" {\n  net = var.net\n}\n'
                                           'output "page" {\n  value = cloud_page.a.id\n}\n')
        steps = [line.split(": ")[0] for line in self.done("why", "cloud_alarm.web", "cloud_network.shop").splitlines()]
        self.assertEqual(steps[1::2], ["cloud_alarm.web", "module.web.output.page", "module.web.cloud_page.a",
                                       "module.web.var.net", "cloud_network.shop"])

    def test_paths_come_shortest_first_and_no_more_than_asked_for(self) -> None:
        graph = deps("a>b c d, b>e, c>b, d>e, e>f")
        self.assertEqual(main.shortest_paths(graph, {"a"}, {"f"}, 2), [["a", "b", "e", "f"], ["a", "d", "e", "f"]])

    def test_twenty_thousand_steps_are_no_trouble(self) -> None:
        chain = {str(number): {str(number + 1)} for number in range(20_000)}
        chain["20000"] = set()
        self.assertEqual(len(main.shortest_paths(chain, {"0"}, {"20000"}, 1)[0]), 20_001)


class TheStatusIsTheAnswer(Shop):
    def test_0_where_the_first_waits_for_the_second(self) -> None:
        self.assertEqual(self.run_main("why", "cloud_bucket.logs", "cloud_address.shop").status, 0)

    def test_1_where_neither_waits(self) -> None:
        ran = self.run_main("why", "cloud_bucket.logs", "cloud_machine.shop")
        self.assertEqual((ran.status, ran.out), (1, "No, neither waits for the other: they can run at the same time\n"))

    def test_1_where_it_is_the_other_way_round(self) -> None:
        ran = self.run_main("why", "cloud_address.shop", "cloud_bucket.logs")
        self.assertEqual((ran.status, ran.out.splitlines()[0]), (1, "No, it is the other way round:"))

    def test_2_for_a_name_that_is_not_there_with_the_nearest_one(self) -> None:
        ran = self.run_main("why", "cloud_machine.shop", "cloud_adress.shop")
        self.assertEqual((ran.status, ran.err.split()[-1]), (2, '"cloud_address.shop"?'))

    def test_2_for_a_file_that_cannot_be_read(self) -> None:
        write(self.directory, "broken.tf", 'resource "cloud_bucket" "x" {')
        self.assertEqual(self.run_main("why", "cloud_machine.shop", "cloud_network.shop").status, 2)

    def test_2_for_words_that_make_no_question(self) -> None:
        self.assertEqual([self.run_main("why").status, self.run_main("why", "a", "b", "-what").status], [2, 2])


class ADataSourceBehindAnotherOne(Stacks):
    """OpenTofu 1.11.5 and Terraform 1.15.5 read "b" during the plan wherever the answer is not "Yes"."""

    LATE, AFTER = "depends_on = [x_y.r]", "depends_on = [data.x_y.a]"
    CONDITION = block("lifecycle", block("postcondition", "condition = self.id != null", 'error_message = "-"'))

    def answer(self, end, a=(LATE,), b=(AFTER,)):
        self.root(block("x_y.r") + block("data.x_y.first", self.LATE) + block("data.x_y.a", *a) + block("data.x_y.b", *b))
        return unwrapped(self.done("why", "data.x_y.b", end))

    def test_does_not_wait_for_the_resource_that_delays_the_other(self):
        self.assertRegex(self.answer("x_y.r"), r"\AIt depends on that, but its read does not wait.* A data source in its"
                         r" depends_on does not delay a read.* -> depends_on = \[data.x_y.a, x_y.r\]\Z")

    def test_nor_for_the_other_if_that_is_read_late(self):
        self.assertRegex(self.answer("data.x_y.a"), r"\AIt depends on that, but .* If a change of x_y.r delays data.x_y.a"
                         r" until the apply, data.x_y.b is read first.* -> depends_on = \[data.x_y.a, x_y.r\]\Z")

    def test_waits_if_both_are_read_during_the_plan(self):
        for lines in ((), ["depends_on = [data.x_y.first]"], [self.CONDITION]):
            self.assertRegex(self.answer("data.x_y.a", a=lines), r"\AYes", lines)

    def test_waits_if_it_names_the_resource_too_or_has_a_condition(self):
        for lines in (["depends_on = [data.x_y.a, x_y.r]"], [self.AFTER, self.CONDITION]):
            self.assertRegex(self.answer("data.x_y.a", b=lines), r"\AYes", lines)

    def test_waits_if_it_uses_the_result_of_the_other_whatever_delays_that(self):
        for lines in ([self.LATE], ["depends_on = [data.x_y.first]", self.CONDITION]):
            self.assertRegex(self.answer("data.x_y.a", lines, [self.AFTER, "of = data.x_y.a.result"]), r"\AYes", lines)

    def test_waits_if_the_call_of_its_module_has_the_depends_on(self):
        self.root(block("x_y.r") + block("data.x_y.a", self.LATE) + block('module "m"', 'source = "./m"', self.AFTER),
                  m=block("data.x_y.b"))
        for end in ("x_y.r", "data.x_y.a"):
            self.assertRegex(self.done("why", "module.m.data.x_y.b", end), r"\AYes", end)


class OtherQuestions(Shop):
    def test_one_name_shows_what_it_needs_and_what_needs_it(self) -> None:
        self.assertEqual(self.done("why", "address.shop"), (
            "cloud_address.shop (main.tf:14), wave 2 of 3\n\n"
            "Needs 1 directly, 1 in all:\n"
            "  cloud_network.shop  network uses .id (main.tf:15)\n\n"
            "Needed by 2 directly, 2 in all:\n"
            "  cloud_machine.shop  address uses .ip (main.tf:20)\n"
            "  cloud_bucket.logs  depends_on (main.tf:24)\n\n"
            'To see what would change if it were replaced, use "diff -replace=address.shop".\n'))

    def test_it_names_the_resources_behind_variables_and_no_constants(self) -> None:
        self.root('resource "x_key" "k" {}\nmodule "m" {\n  source = "./m"\n  key = x_key.k.id\n  size = 1\n}\n',
                  m='variable "key" {}\nvariable "size" {}\nresource "x_db" "d" {\n  key = var.key\n  size = var.size\n}\n')
        text = self.done("why", "x_db.d")
        self.assertIn("x_key.k key, through var.key (m/main.tf:4)", " ".join(text.split()))
        self.assertNotIn("size", text)
        self.assertIn("Other values: var.size.", self.done("why", "x_db.d", "-all"))

    def test_a_module_that_it_waits_for_has_one_line_and_a_long_list_is_cut(self) -> None:
        users = "".join(f'resource "x_y" "u{at}" {{ v = x_y.hub.id }}\n' for at in range(50))
        self.root('module "m" { source = "./m" }\nresource "x_y" "hub" { depends_on = [module.m] }\n' + users,
                  m='resource "x_y" "a" {}\nresource "x_y" "b" {}\n')
        text = self.done("why", "hub")
        self.assertIn("  module.m (2 resources)  depends_on (main.tf:2)\n", text)
        self.assertIn("  ... 37 more, all x_y; -all shows them\n", text)
        self.assertEqual(50, self.done("why", "hub", "-all").count("v uses .id"))

    def test_it_does_not_read_the_data_sources_of_its_provider_or_those_that_its_module_waits_for(self) -> None:
        self.root('data "x_y" "far" { provider = x.b }\nprovider "x" { alias = "b" }\nprovider "x" { v = data.x_y.far.id }\n'
                  'module "m" {\n  source = "./m"\n  depends_on = [data.x_y.far]\n}\n',
                  m='data "x_y" "own" {}\nresource "x_db" "d" { v = data.x_y.own.id }\n')
        self.assertIn("It reads: data.x_y.own.\n", self.done("why", "x_db.d"))

    def test_a_depends_on_along_the_way_is_named_and_hands_no_value_to_an_output(self) -> None:
        self.root('resource "x_net" "n" {}\nmodule "m" {\n  source = "./m"\n  depends_on = [x_net.n]\n}\n'
                  'resource "x_db" "d" { v = module.m.o }\noutput "o" { value = module.m.o }\n', m='output "o" { value = 1 }\n')
        text = self.done("why", "x_net.n")
        self.assertIn("v, through module.m.o (main.tf:6, then depends_on of module.m)", " ".join(text.split()))
        self.assertNotIn("Outputs that use it", text)

    def test_an_unknown_count_comes_after_the_answer_and_a_count_of_zero_before(self) -> None:
        self.root('variable "n" {}\nresource "x_db" "d" { count = var.n }\n')
        self.assertRegex(self.done("why", "x_db.d"), r"(?s)\Ax_db.d \(main.tf:2\).*Needed by.*do not tell which instances")
        self.assertRegex(self.done("why", "x_db.d", "-var=n=0"), r"\Ax_db.d is switched off")

    def test_a_destroy_goes_the_other_way(self) -> None:
        self.assertEqual(self.done("why", "-destroy", "cloud_network.shop", "cloud_address.shop").splitlines(), [
            "Yes, directly:", "cloud_network.shop", "  | needed by the next one: network uses .id (main.tf:15)",
            "cloud_address.shop"])

    def test_json_has_the_answer_and_its_edges(self) -> None:
        self.assertEqual(json.loads(self.done("why", "-json", "cloud_address.shop", "cloud_network.shop")), {
            "answer": "waits", "paths": [[{
                "address": "cloud_address.shop", "needs": "cloud_network.shop",
                "cause": "network = cloud_network.shop.id (main.tf:15)"}]]})

    def test_nothing_waits_for_the_attachment_of_the_lesson(self) -> None:
        self.directory = str(FIXTURES / "lesson-aws")
        self.assertEqual(self.run_main("why", "instance.app", "role_policy_attachment.read_releases").status, 1)
