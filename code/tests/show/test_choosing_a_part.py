"""-module-depth, -exclude and -direction in every format, and what a picture says that it does not know."""
import json
import re

from native import Committed, block

FORMATS = ("dot", "json", "mermaid", "svg", "html")


class Chosen(Committed):
    """vpc <- role <- module.m (app <- module.n (job)) <- dns, and a bystander."""

    def setUp(self):
        super().setUp()
        self.root(block("x_y.vpc") + block("x_iam.role", "v = x_y.vpc.id") + block("x_y.bystander")
                  + block('module "m"', 'source = "./m"', "v = x_iam.role.id") + block("x_y.dns", "v = module.m.o"),
                  m=block('variable "v"') + block("x_y.app", "v = var.v") + block('output "o"', "value = module.n.o")
                  + block('module "n"', 'source = "../n"', "v = x_y.app.id"),
                  n=block('variable "v"') + block("x_y.job", "v = var.v") + block('output "o"', "value = x_y.job.id"))

    def answer(self, *words):
        return json.loads(self.run_main("graph", "-json", *words).out)

    def edges(self, *words):
        return [f"{each['address']} > {each['needs']}" for each in self.answer(*words)["edges"]]

    def boxes(self, form, *words):
        """Return the last word of the name of each box."""
        text = self.run_main("graph", f"-format={form}", *words).out.partition("</svg>")[0]
        pattern = {"dot": r'"(.*)" \[label', "json": r'"address": "(.*)",\s*"wave"', "mermaid": r'n\d+\["([\w.]*)'}
        return sorted(name.rpartition(".")[2] for name in re.findall(pattern.get(form, "<title>(.*?)</title><rect x"), text))


class ModuleDepth(Chosen):

    def test_it_collapses_the_modules_below_it_in_every_format(self):
        for form in FORMATS:
            for depth, inner in (("0", ["m"]), ("1", ["app", "n"]), ("2", ["app", "job"]), ("-1", ["app", "job"])):
                self.assertCountEqual(["vpc", "role", "dns", "bystander", *inner], self.boxes(form, f"-module-depth={depth}"))

    def test_a_collapsed_module_keeps_its_edges_and_tells_its_size(self):
        self.assertCountEqual(["x_iam.role > x_y.vpc", "x_y.dns > module.m", "module.m > x_iam.role"],
                              self.edges("-module-depth=0"))
        self.assertIn({"address": "module.m", "wave": 3, "collapsed": 2}, self.answer("-module-depth=0")["nodes"])

    def test_it_holds_beside_full_and_keeps_many_modules_open(self):
        self.assertIn("m", self.boxes("svg", "-module-depth=0", "-full"))
        self.files({"n/more.tf": "".join(block(f"x_y.n{at}") for at in range(90))})
        self.assertIn("n89", self.boxes("svg", "-module-depth=2"))

    def test_the_modules_around_a_focus_stay_open(self):
        self.assertEqual(["app", "dns", "n", "role", "vpc"], self.boxes("dot", "-module-depth=0", "-focus=module.m.x_y.app"))

    def test_an_edge_to_it_is_dashed_only_if_all_in_it_are(self):
        self.files({"more.tf": block("x_y.late", "depends_on = [module.m]")})
        self.assertEqual({"x_y.late"}, {each["address"] for each in self.answer("-module-depth=0")["edges"] if each["explicit"]})

    def test_a_reference_that_a_path_implies_still_makes_it_solid(self):
        self.files({"more.tf": block("x_y.late", "v = module.m.first", "depends_on = [module.m]"),
                    "m/more.tf": block('output "first"', "value = x_y.app.id")})
        self.assertEqual([], [each for each in self.answer("-module-depth=0")["edges"] if each["explicit"]])

    def test_neither_it_nor_exclude_hides_a_cycle(self):
        self.files({"n/more.tf": block("x_y.p", "v = x_y.q.id") + block("x_y.q", "v = x_y.p.id")})
        for option in ("-module-depth=0", "-exclude=*.q"):
            self.assertEqual(2, self.run_main("graph", "-draw-cycles", option).out.count('color = "red"'))

    def test_modules_that_need_each_other_keep_the_waves_of_their_first_blocks(self):
        self.root(block('module "a"', 'source = "./m"', "v = module.b.o")
                  + block('module "b"', 'source = "./m"', "v = module.a.o"),
                  m=block('variable "v"') + block("x_y.one") + block("x_y.two", "v = var.v")
                  + block('output "o"', "value = x_y.one.id"))
        self.assertEqual([1, 1], [each["wave"] for each in self.answer("-module-depth=0")["nodes"]])

    def test_beside_an_opened_module_a_collapsed_one_still_shows_its_loss(self):
        self.commit({"n/more.tf": block("aws_s3_bucket.a", 'bucket = "a"'), "b/main.tf": block("terraform_data.a", "input = 1")
                     + block('output "o"', "value = terraform_data.a.output"),
                     "main.tf": block('module "b"', 'source = "./b"') + block('module "n"', 'source = "./n"', "v = module.b.o"),
                     "n/main.tf": block('variable "v"') + block("terraform_data.c", "input = var.v")})
        self.files({"n/more.tf": block("aws_s3_bucket.a", 'bucket = "b"'), "b/main.tf": block("terraform_data.a", "input = 2")
                    + block('output "o"', "value = terraform_data.a.output")})
        page = self.run_main("graph", "-since=HEAD", "-module-depth=0", "-format=html").out
        self.assertEqual(["lost", "lost"], re.findall(r'<g class="(\w+)[^>]*><title>module.n<', page))

    def test_a_value_that_is_no_depth_is_refused(self):
        self.assertIn('-module-depth cannot be "deep"', self.refused("graph", "-module-depth=deep"))


class Exclude(Chosen):

    def test_every_format_hides_what_matches_and_says_how_many(self):
        for form in FORMATS:
            self.assertEqual(["app", "dns", "job", "vpc"], self.boxes(form, "-exclude=*_iam.*", "-exclude=x_y.by*"))
        for form in {*FORMATS} - {"json"}:
            self.assertIn("-exclude hides 1 resource.", self.done("graph", f"-format={form}", "-exclude=*_iam.*"))
        self.assertEqual(["x_iam.role"], self.answer("-exclude=*_iam.*")["hidden"])

    def test_the_order_that_passes_through_it_stays(self):
        self.assertEqual(["x_y.dns > x_y.vpc"], self.edges("-exclude=x_iam.role", "-exclude=module.m"))

    def test_such_an_edge_is_dashed_if_it_would_not_exist_without_depends_on(self):
        self.root(block("x_y.a") + block("x_y.b", "v = x_y.a.id") + block("x_y.c", "depends_on = [x_y.b]")
                  + block("x_y.d", "v = x_y.a.id", "depends_on = [x_y.b]"))
        self.assertEqual([True, False], [each["explicit"] for each in self.answer("-exclude=x_y.b")["edges"]])

    def test_a_pattern_that_matches_nothing_gets_a_warning(self):
        ran = self.run_main("graph", "-exclude=iam", "-exclude=x_y.vpc")
        self.assertEqual((0, ["iam"]), (ran.status, re.findall('-exclude="(.*)" matches nothing', ran.err)))

    def test_a_focus_does_not_vanish_and_its_depth_counts_what_is_drawn(self):
        self.assertEqual(["app", "role"], self.boxes("dot", "-focus=role", "-exclude=x_*", "-depth=1"))
        self.assertEqual(["app", "vpc"], self.boxes("dot", "-focus=vpc", "-exclude=x_iam.*", "-depth=1"))

    def test_among_steps_brackets_are_text_and_a_block_names_its_instances(self):
        self.commit({"main.tf": block("x_y.a")})
        self.root(block("x_y.a") + block("x_y.b", "count = 9") + block("x_y.c", "count = 9", "depends_on = [x_y.b]"))
        self.assertEqual(["x_y.b[1]"], self.answer("-since=HEAD", "-exclude=x_y.b[1]")["hidden"])
        picture = self.done("graph", "-since=HEAD", "-format=svg", "-exclude=x_y.b")
        self.assertIn("-exclude hides 9 steps.", picture)
        self.assertNotIn('class="join"', picture)

    def test_the_page_does_not_list_it_either_but_knows_the_whole_critical_path(self):
        self.files({"more.tf": block("data.x_iam.d")})
        page = self.done("graph", "-format=html", "-exclude=*x_iam.*")
        data = json.loads(re.search('id="data">(.*)</script>', page)[1])
        self.assertEqual((False, {}, 5), ("x_iam.role" in data["nodes"], data["sources"], len(data["parts"][""]["critical"])))
        self.assertIn("-exclude hides 1 resource and 1 data source.", page)

    def test_a_hub_stays_as_a_dot_so_that_the_edges_do_not_multiply(self):
        self.root("".join(block(f"x_y.a{at}") + block(f"x_y.b{at}", "v = x_iam.hub.id") for at in range(30))
                  + block("x_iam.hub", f"v = [{', '.join(f'x_y.a{at}' for at in range(30))}]"))
        picture = self.done("graph", "-format=svg", "-exclude=x_iam.*")
        self.assertEqual([60, 1, 0], [picture.count(each) for each in ("data-link", 'class="join"', ">hub<")])


class Direction(Chosen):

    def test_it_limits_a_focus_to_one_side_in_every_format(self):
        for form in FORMATS:
            self.assertEqual(["app", "dns", "job"], self.boxes(form, "-focus=app", "-direction=dependents"))
            self.assertEqual(["app", "role", "vpc"], self.boxes(form, "-focus=app", "-direction=dependencies"))

    def test_without_a_focus_it_gets_a_warning(self):
        self.assertIn("-direction has no effect without -focus", self.run_main("graph", "-direction=dependents").err)

    def test_another_word_is_refused_with_the_right_ones(self):
        self.assertRegex(self.refused("graph", "-direction=up"), r'(?s)cannot be "up".*dependencies.*dependents')


class WhatIsNotKnown(Committed):

    def setUp(self):
        super().setUp()
        self.files({"app/main.tf": block('variable "k"') + block("x_y.a") + "".join(
            block(f"data.terraform_remote_state.{name}", 'backend = "s3"', 'config = { bucket = "b", key = var.k }')
            for name in ("network", "dns")), "idle/main.tf": block("x_y.a"),
            "web/main.tf": block("data.terraform_remote_state.app", 'backend = "local"',
                                 'config = { path = "../app/terraform.tfstate" }') + block("x_y.a")})

    def pictures(self, *words):
        return [self.run_main("graph", f"-format={form}", *words).out for form in ("mermaid", "svg", "html")]

    def test_a_stack_tells_how_many_remote_states_are_unresolved_and_the_panel_which(self):
        for picture in self.pictures():
            self.assertEqual(["app"], re.findall(r"(\w+) \(\d unresolved\)", picture))
            self.assertIn("app (2 unresolved)", picture)
            self.assertRegex(picture, r"2 dependencies are unresolved|.unresolved.: \[.data.terraform_remote_state")

    def test_so_does_a_terragrunt_unit(self):
        self.files({"unit/main.tf": block("x_y.a"),
                    "unit/terragrunt.hcl": block('dependency "db"', 'config_path = run_cmd("find-it")')})
        for picture in self.pictures():
            self.assertIn("unit (1 unresolved)", picture)

    def test_so_does_the_destroy_graph(self):
        for picture in self.pictures("-type=plan-destroy"):
            self.assertIn("(2 unresolved)", picture)

    def test_so_does_a_stack_in_a_change(self):
        self.commit({})
        self.files({"app/more.tf": block("x_y.b")})
        for picture in self.pictures("-since=HEAD"):
            self.assertIn("(2 unresolved)", picture)

    def test_the_doubt_of_a_hidden_stack_passes_to_its_dependents(self):
        for picture in self.pictures("-exclude=app"):
            self.assertIn("web (2 unresolved)", picture)

    def test_a_collapsed_module_is_incomplete_if_one_in_it_is_not_downloaded(self):
        self.root(block('module "m"', 'source = "./m"'), m=block('module "far"', 'source = "acme/far/aws"') + block("x_y.a"))
        for picture in self.pictures("-module-depth=0"):
            self.assertIn("m (2, incomplete)", picture)


class AnOverview(Committed):

    def labels(self, *words):
        return re.findall(r'n\d+\["(.*)"\]', self.run_main("graph", "-format=mermaid", *words).out)

    def stacks(self, regions, count):
        self.files({f"live/{stage}/{region}/s{at}/main.tf": block("x_y.a")
                    for stage in ("dev", "prod") for region in regions for at in range(count)})

    def test_two_edges_at_a_collapsed_module_imply_no_third(self):
        self.root(block('module "db"', 'source = "./two"') + block('module "app"', 'source = "./two"', "a = module.db.a")
                  + block('module "alarms"', 'source = "./two"', "a = module.db.b", "b = module.app.b"),
                  two="".join(block(f'variable "{name}"', "default = 1") + block(f"x_y.{name}", f"v = var.{name}")
                              + block(f'output "{name}"', f"value = x_y.{name}.id") for name in "ab"))
        self.assertEqual(3, self.done("graph", "-format=mermaid", "-module-depth=0").count("-->"))

    def test_the_focus_is_marked_in_each_picture(self):
        self.root(block("x_y.a") + block("x_y.b", "v = x_y.a.id"))
        for form in ("svg", "html"):
            picture = self.done("graph", f"-format={form}", "-focus=b")
            self.assertEqual(["x_y.b"], re.findall(r"focus[^>]*><title>(.*?)<", picture))
        self.assertRegex(self.done("graph", "-format=mermaid", "-focus=b"), r"(?s)style n1 fill.*blue: focus")

    def test_the_folders_of_many_stacks_collapse(self):
        self.stacks("abc", 14)
        self.assertEqual([f"live/{stage}/{region}/ (14)" for stage in ("dev", "prod") for region in "abc"], self.labels())
        self.assertEqual(["live/dev/ (42)", "live/prod/ (42)"], self.labels("-module-depth=0"))
        self.assertEqual(84, len(self.labels("-full")))
        self.assertEqual(84, self.done("graph").count("[label="))

    def test_each_has_a_picture_that_opens(self):
        self.stacks("ab", 2)
        page = self.done("graph", "-format=html", "-module-depth=0")
        data = json.loads(re.search('id="data">(.*)</script>', page)[1])
        self.assertLessEqual({"live/dev/", "live/dev/a/"}, {*data["pictures"]})

    def test_the_legend_has_a_sample_only_of_what_is_drawn(self):
        self.root(block("x_y.a", "count = 2") + block("x_y.b", "depends_on = [x_y.a]"))
        self.assertEqual(["depends_on", "critical path", "wave", "instances"],
                         re.findall('class="meaning"[^>]*>(.*?)<', self.done("graph", "-format=svg")))

    def test_not_downloaded_cuts_no_name_short(self):
        name = "a_module_with_a_name_of_forty_characters"
        self.root(block(f'module "{name}"', 'source = "a/b/c"'))
        self.assertRegex(self.done("graph", "-format=svg"), rf">module \(not downloaded\)</text><text[^>]*>{name}<")

    def test_its_style_has_nothing_that_a_drawing_program_lacks(self):
        self.root(block("x_y.a"))
        style = re.search(r'(?s)<style id="picture">(.*?)</style>', self.done("graph", "-format=html"))[1]
        self.assertEqual([], re.findall(r"var\(|#\w{8}\b|#\w{4}\b|~|rgba", style))
