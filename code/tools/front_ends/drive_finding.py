#!/usr/bin/env python3
"""Check in headless Chromium that searches, addresses, links and the way back lead where a reader expects."""
import unittest

from browsing import PHONE, InABrowser

QUEUE = "aws_sqs_queue.orders"
VPC = "module.network.aws_vpc.main"
WIDE = "注文処理キュー本番環境東京リージョン"


class AnAddress(InABrowser):
    FIXTURE = "tickets"

    def test_of_a_replaced_resource_leads_to_its_loss_on_both_steps(self):
        self.edit(('= "orders"', '= "sales"'))
        for step in (QUEUE, f"{QUEUE} (destroy)"):
            self.open("-since=HEAD", node=step)
            self.assertIn("unread messages", self.page.inner_text("aside p.bad"))

    def test_of_an_instance_leads_to_its_block(self):
        self.write({"more.tf": 'module "m" {\n  source = "./m"\n  count = 2\n}\n',
                    "m/main.tf": 'resource "x_y" "a" { for_each = toset(["b c", "d]"]) }'})
        for address in ('module.m[0].x_y.a["b c"]', 'module.m[1].x_y.a["d]"]', "module.m[*].x_y.a"):
            self.open(node=address)
            self.assertEqual(["module.m.x_y.a"], self.boxes(".chosen"))
            self.page.fill("input", address)
            self.assertEqual(["module.m.x_y.a"], self.links())

    def test_of_a_step_with_a_key_finds_only_that_instance(self):
        self.write({"more.tf": 'resource "aws_vpc" "a" {\n  count = 2\n  cidr_block = "10.8.0.0/16"\n}\n'})
        self.edit(("10.8.", "10.9."), name="more.tf")
        self.open("-since=HEAD")
        self.page.fill("input", "aws_vpc.a[1]")
        self.assertEqual(["aws_vpc.a[1]", "aws_vpc.a[1] (destroy)"], self.links())

    def test_of_an_open_module_marks_what_is_in_it(self):
        self.open(node="module.network")
        self.assertRegex(self.panel(), r"(?s)\Amodule.network.*Needed by \d directly")
        self.assertEqual([each for each in self.boxes() if each.startswith("module.network.")], self.boxes(".hit"))

    def test_of_an_open_module_inside_a_collapsed_one_opens_that(self):
        self.write({"more.tf": 'module "m" { source = "./m" }', "m/n/main.tf": 'resource "x_y" "a" {}',
                    "m/main.tf": 'module "n" { source = "./n" }\n'
                                 + "".join(f'resource "x_y" "b{at}" {{}}\n' for at in range(90))})
        self.open(node="module.m.module.n")
        self.assertIn("module.m.module.n.x_y.a", self.boxes())

    def test_of_an_open_module_marks_the_steps_of_its_instances(self):
        self.write({"more.tf": 'module "m" {\n  source = "./m"\n  count = 2\n}\n',
                    "m/main.tf": 'resource "aws_vpc" "a" { cidr_block = "10.8.0.0/16" }'})
        self.edit(("10.8.", "10.9."), name="m/main.tf")
        self.open("-since=HEAD", node="module.m[1]")
        self.assertLessEqual({"module.m[1].aws_vpc.a", "module.m[1].aws_vpc.a (destroy)"}, {*self.boxes(".hit")})

    def test_keeps_a_search_which_stays_text(self):
        self.open()
        self.page.fill("input", "<img src=x>&zoom=9")
        self.page.keyboard.press("End")
        self.page.reload()
        self.assertEqual(("<img src=x>&zoom=9", "0 found", 0),
                         (self.page.input_value("input"), self.panel(), self.page.locator("img").count()))


class ALink(InABrowser):
    FIXTURE = "tickets"

    def test_opens_in_a_new_tab_what_a_click_shows(self):
        self.open(node=VPC)
        self.look("all")
        self.page.select_option("select", "users")
        with self.page.context.expect_page() as opened:
            self.page.click("aside > a", modifiers=["ControlOrMeta"])
        self.assertEqual([VPC], self.boxes(".chosen"))
        self.page.click("aside > a")
        clicked = self.boxes(), self.panel()
        self.page = opened.value
        self.page.wait_for_selector("main g")
        self.assertEqual(clicked, (self.boxes(), self.panel()))


class ASearchAmongCollapsedModules(InABrowser):
    WINDOW = {**PHONE, "viewport": {"width": 360, "height": 740}}

    def setUp(self):
        super().setUp()
        self.write({"main.tf": 'module "a" { source = "./a" }\nmodule "b" { source = "./b" }\n',
                    **{f"{name}/main.tf": f'resource "x_{name}" "one" {{}}\nresource "x_{name}" "two" {{}}\n' for name in "ab"}})
        self.open("-module-depth=0", node="module.a")

    def test_has_room_to_be_tapped_and_then_the_whole_width(self):
        self.assertGreater(self.page.locator("input").bounding_box()["width"], 80)
        self.page.tap("input")
        self.assertGreater(self.page.locator("input").bounding_box()["width"], 300)

    def test_leaves_no_module_in_the_header_that_lacks_the_hit(self):
        self.page.fill("input", "x_b.one")
        self.page.click("aside a")
        self.assertNotIn("module.a", self.page.text_content("#where"))


class TheWayBack(InABrowser):
    FIXTURE = "tickets"
    WINDOW = {"viewport": {"width": 1280, "height": 500}}

    def scrolled(self):
        return self.page.evaluate("panel.scrollTop")

    def test_keeps_the_hits_of_a_search(self):
        for way in (self.back, self.page.go_back):
            self.open()
            self.page.fill("input", "aws_sqs")
            hits = self.panel(), self.boxes(".hit")
            self.page.click("aside a")
            way()
            self.assertEqual(hits, (self.panel(), self.boxes(".hit")))

    def test_leaves_no_old_text_in_the_field(self):
        self.open(node=VPC)
        self.page.fill("input", "aws_sqs")
        self.back()
        self.assertEqual("", self.page.input_value("input"))

    def test_keeps_the_position_and_the_folds_of_the_panel(self):
        for way in (self.back, self.page.go_back):
            self.open()
            self.page.locator("aside summary").first.click()
            last = self.page.locator("aside a").last
            last.scroll_into_view_if_needed()
            left = self.scrolled(), self.panel()
            self.assertGreater(left[0], 0)
            last.click()
            way()
            self.assertEqual(left, (self.scrolled(), self.panel()))

    def test_of_the_button_is_that_of_the_browser(self):
        self.open()
        self.click(VPC)
        self.page.click("aside > a")
        self.back()
        self.assertEqual([VPC], self.boxes(".chosen"))
        self.back()
        self.assertEqual(([], True), (self.boxes(".chosen"), self.page.is_disabled("#back")))

    def test_from_an_address_that_somebody_sent_leads_to_the_whole(self):
        self.open(node=VPC)
        self.back()
        self.assertEqual((11, True), (len(self.boxes()), self.page.is_disabled("#back")))


class NoTextIsHidden(InABrowser):
    WINDOW = PHONE

    def overflowing(self):
        return self.page.locator("main g").evaluate_all("""all => all.filter(box => {
            const [rect, name] = ["rect", ".name"].map(each => box.querySelector(each).getBBox());
            const wide = [...box.querySelector(".name").textContent].filter(each => each > "\\u2e80").length;
            return Math.max(name.width, 12 * wide) + 8 > rect.width;  // also without a font that has them
        }).map(box => box.textContent)""")

    def test_by_the_edge_of_a_box_with_wide_letters(self):
        self.write({"main.tf": f'resource "x_y" "{WIDE}" {{}}\nresource "x_y" "b" {{ of = x_y.{WIDE}.id }}'})
        self.open()
        self.assertEqual([], self.overflowing())
        self.click("x_y.b")
        for picture in ("direct", "all"):
            self.look(picture)
            self.assertEqual((2, []), (len(self.boxes()), self.overflowing()))

    def test_by_the_button_more(self):
        self.write({"main.tf": 'resource "x_y" "a" {}'})
        self.open()
        for _ in ("More", "Less"):
            button, legend, panel = (self.page.locator(each).bounding_box() for each in ("#grow", "footer", "aside"))
            self.assertLessEqual(button["y"] + button["height"], panel["y"])
            self.assertLessEqual(legend["x"] + legend["width"], button["x"])
            self.page.tap("#grow")


if __name__ == "__main__":
    unittest.main()
