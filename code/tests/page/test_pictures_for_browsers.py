"""Which boxes the picture of a large graph has, and what can be done with them.

-module-depth, -exclude and -direction in every format, and what a picture says that it does not know.
"""
import html
import json
import random
import re
import shutil

from native import ROOT_MODULE, Committed, block
from support import main, sampled

TYPES = ("aws_iam_role", "aws_iam_policy", "aws_s3_bucket", "aws_s3_bucket_policy", "aws_vpc", "x_y")


class Pictured(Committed):

    def boxes_in(self, picture):
        """Map the name of each box to the size that it tells."""
        found = re.findall(r'data-name="(.*?)">.*?class="name".*?>(.*?)</text>', picture)
        return {json.loads(html.unescape(name)): int(size[1]) if (size := re.search(r" \((\d+)\)\Z", label)) else None
                for name, label in found}

    def boxes(self, *words):
        return self.boxes_in(self.done("graph", "-format=svg", *words))

    def page(self):
        """Return the data of the page, and the boxes of each of its pictures."""
        page = self.done("graph", "-format=html")
        data = json.loads(re.search('id="data">(.*)</script>', page)[1])
        pictures = re.findall(r"(?s)<template>(.*?)</template>", page)
        return data, dict(zip(data["pictures"], map(self.boxes_in, pictures)))

    def many(self, kind, number, *lines):
        return "".join(block(f"{kind}.n{at}", *lines) for at in range(number))


class TheLargestBoxOpens(Pictured):

    def test_a_module_that_is_nearly_all_shows_its_files(self):
        self.files({"main.tf": block('module "m"', 'source = "./m"') + self.many("x_own", 4),
                    **{f"m/{name}.tf": self.many(f"x_{name}", 25) for name in "abc"}})
        self.assertEqual({"module.m./a.tf": 25, "module.m./b.tf": 25, "module.m./c.tf": 25, "./main.tf/x_own.*": 4}, self.boxes())

    def test_one_file_shows_its_services_and_the_largest_of_them_its_types(self):
        self.root(self.many("aws_api_gateway_method", 40) + self.many("aws_api_gateway_resource", 30)
                  + self.many("aws_iam_role", 3) + self.many("aws_iam_policy", 3)
                  + self.many("aws_vpc", 2) + self.many("aws_vpc_endpoint", 2) + block("x_y.alone"))
        self.assertEqual({"./main.tf/aws_api_gateway_method.*": 40, "./main.tf/aws_api_gateway_resource.*": 30,
                          "./main.tf/aws_iam_*": 6, "./main.tf/aws_vpc*": 4, "x_y.alone": None}, self.boxes())

    def test_but_no_type_collapses_in_a_picture_that_is_merely_tall(self):
        self.root(self.many("aws_iam_role", 25)
                  + "".join(block(f"aws_lambda_function.n{at}", f"role = aws_iam_role.n{at}.arn") for at in range(25)))
        self.assertEqual([None] * 50, [*self.boxes().values()])

    def test_a_file_with_just_one_module_is_that_module(self):
        self.files({**{f"{name}.tf": block(f'module "{name}"', 'source = "./m"') for name in "abcd"},
                    "m/main.tf": self.many("x_y", 25)})
        self.assertEqual({f"module.{name}": 25 for name in "abcd"}, self.boxes())

    def test_modules_that_are_not_downloaded_keep_their_names(self):
        self.root(self.many("x_y", 90) + "".join(block(f'module "{name}"', f'source = "acme/{name}/aws"') for name in "ab"))
        self.assertEqual({"./main.tf/x_y.*": 90, "module.a": None, "module.b": None}, self.boxes())

    def test_a_file_with_such_a_module_says_so_above_its_name(self):
        self.files({**{f"{name}.tf": self.many(f"x_{name}", 30) for name in "abcd"},
                    "e.tf": block("x_y.e") + block('module "e"', 'source = "acme/e/aws"')})
        self.assertRegex(self.done("graph", "-format=svg"), r">\(incomplete\)</text><text[^>]*>e.tf \(2\)<")

    def test_the_last_of_very_many_siblings_stay_together_but_not_what_holds_data(self):
        self.files({**{f"{name}.tf": self.many(f"x_{name}", 30) for name in "abc"}, "z.tf": block("aws_kms_key.z"),
                    **{f"small{at}.tf": block(f"x_s.n{at}") for at in range(30)}})
        self.assertLessEqual({"./a.tf": 30, "./others": 23, "aws_kms_key.z": None}.items(), self.boxes().items())

    def test_they_never_make_a_cycle(self):
        for seed in range(20):
            draw = random.Random(seed)
            names = [f"{draw.choice(['x_y', 'x_y', 'aws_s3_bucket'])}.n{at}" for at in range(80)]
            deps = {name: {*draw.sample(names[:at], min(at, 1))} for at, name in enumerate(names)}
            drawn = main.Drawn(deps, tree={name: [f"./f{at // 2}.tf"] for at, name in enumerate(names)})
            tree = main.with_others(drawn, main.siblings_for_one_box(drawn)).tree
            boxes = main.collapsed(drawn, {name: tree[name][0] for name in names}).deps
            self.assertEqual((True, None), ("./others" in boxes, main.find_cycle(boxes)), seed)

    def test_a_small_graph_gets_an_overview_if_it_is_too_wide(self):
        for at, name in enumerate("abcd"):
            self.files({f"{name}.tf": "".join(block(f"x_long_type_name.n{n}", f"v = x_long_type_name.n{n - 1}.id" if n else "")
                                              for n in range(5 * at, 5 * at + 5))})
        self.assertEqual({f"./{name}.tf": 5 for name in "abcd"}, self.boxes())

    def test_but_not_if_there_is_room_for_them(self):
        self.files({**{f"{name}.tf": self.many(f"x_{name}", 30) for name in "abc"},
                    **{f"small{at}.tf": block(f"x_s.n{at}") for at in range(12)}})
        self.assertEqual(15, len(self.boxes()))

    def test_a_box_stays_closed_if_its_chain_would_make_the_picture_too_wide(self):
        chain = "".join(block(f"x_link{at}.n", f"v = x_link{at - 1}.n.id" if at else "") for at in range(12))
        self.files({"chain.tf": chain, **{f"{name}.tf": self.many(f"x_{name}", 11) for name in "abcd"}})
        self.assertEqual(12, self.boxes()["./chain.tf"])


class TheNameOfABox(Pictured):

    def setUp(self):
        super().setUp()
        self.files({"iam.tf": self.many("aws_iam_role", 2) + self.many("aws_iam_policy", 2) + block("x_y.iam"),
                    "main.tf": block('module "m"', 'source = "./m"'),
                    "m/iam.tf": block("x_y.inner"), "m/net.tf": block("x_y.net") + block('module "n"', 'source = "../n"'),
                    "n/main.tf": block("x_y.deep")})

    def test_focus_and_exclude_take_it(self):
        whole = {*self.boxes()}
        roles = {"aws_iam_role.n0", "aws_iam_role.n1"}
        service = roles | {"aws_iam_policy.n0", "aws_iam_policy.n1"}
        for name, members in {"iam.tf": service | {"x_y.iam"}, "./iam.tf": service | {"x_y.iam"},
                              "module.m/iam.tf": {"module.m.x_y.inner"}, "iam.tf/aws_iam_*": service, "iam_*": service,
                              "aws_iam_role.*": roles, "module.n": {"module.m.module.n.x_y.deep"},
                              "net.tf": {"module.m.x_y.net", "module.m.module.n.x_y.deep"}}.items():
            self.assertEqual(members, {*self.boxes(f"-focus={name}")}, name)
            self.assertEqual(whole - members, {*self.boxes(f"-exclude={name}")}, name)
            self.assertEqual("", self.run_main("graph", f"-exclude={name}").err)

    def test_a_part_of_its_name_is_not_enough(self):
        self.files({"old_dns.tf": block("x_y.old")})
        self.assertIn("matches nothing", self.run_main("graph", "-exclude=dns.tf").err)

    def test_a_file_that_is_not_there_is_refused(self):
        self.assertIn('There is no "dns.tf"', self.run_main("graph", "-focus=dns.tf").err)


class AnyStack(Pictured):

    def draw(self, seed):
        dice = random.Random(seed)
        files = {}
        for folder, calls in (("", "ab"), ("a/", "c"), ("b/", ""), ("c/", "")):
            names = [f"{folder}f{at}.tf" for at in range(dice.choice((1, 3, 15)))]
            written = []
            for at in range(dice.choice((12, 20, 45))):
                lines = [f"v = {dice.choice(written)}.id"] if written and dice.random() < 0.6 else []
                written.append(f"{dice.choice(TYPES)}.n{at}")
                name = dice.choice(names)
                files[name] = files.get(name, "") + block(written[-1], *lines)
            for call in calls:
                source = f"../{call}" if folder else f"./{call}"
                files[names[0]] = files.get(names[0], "") + block(f'module "{call}"', f'source = "{source}"')
        shutil.rmtree(self.directory)
        self.files(files)

    def test_each_resource_is_in_one_box_that_tells_its_size_and_opens_in_all_three_formats(self):
        for seed in sampled(range(8), 2):
            self.draw(seed)
            data, pictures = self.page()
            first = pictures[""]
            self.assertEqual(first, self.boxes())
            self.assertCountEqual(data["nodes"], [*data["groups"].get(name, [name]) for name in first])
            for picture in pictures.values():
                for name, size in picture.items():
                    self.assertEqual(len(data["groups"][name]) if name in pictures else None, size, (seed, name))
            labels = re.findall(r'(?m)^  n\d+\["(.*)"\]', self.done("graph", "-format=mermaid"))
            self.assertCountEqual(first.values(), [int(size[1]) if (size := re.search(r"\((\d+)\)\Z", label)) else None
                                                   for label in labels])
            largest = max(filter(first.get, first), key=first.get)
            self.assertEqual(first[largest], len({*self.boxes("-full")} - {*self.boxes("-full", f"-exclude={largest}")}))


class MermaidFollowsOurColumns(Pictured):

    def chart(self, weights, **marks):
        deps = {node: {need for user, need in weights if user == node} for edge in weights for node in edge}
        return main.render_mermaid(main.Drawn(deps, sizes=dict.fromkeys(deps, 2), weights=weights, **marks))

    def test_what_is_last_is_declared_first(self):
        chart = self.chart({("./c.tf", "./b.tf"): 5, ("./b.tf", "./a.tf"): 5, ("./a.tf", "./c.tf"): 1})
        self.assertEqual(["c", "b", "a"], re.findall(r'\["(\w)\.tf', chart))

    def test_two_opposite_edges_are_one_that_starts_at_the_later_box(self):
        chart = self.chart({("./b.tf", "./a.tf"): 5, ("./a.tf", "./b.tf"): 1})
        self.assertEqual(["n1 <--> n0"], re.findall(r"n\d \S+ n\d", chart))

    def test_that_edge_is_dashed_only_if_both_are(self):
        weights = {("./b.tf", "./a.tf"): 5, ("./a.tf", "./b.tf"): 1}
        for explicit, arrow in (([*weights][:1], "<-->"), ([*weights][1:], "<-->"), (weights, "<-.->")):
            self.assertEqual([f"n1 {arrow} n0"], re.findall(r"n\d \S+ n\d", self.chart(weights, explicit={*explicit})))

    def test_the_legend_is_one_line_outside_the_frame_of_the_boxes(self):
        inside, _, outside = self.chart({("./b.tf", "./a.tf"): 1}).rpartition("  end\n")
        self.assertEqual(["n0", "n1"], re.findall(r'(\w+)\["', inside.partition("subgraph")[2]))
        self.assertIn('legend["arrow: needs, (7): size"]', outside)

    def test_a_module_that_no_edge_leaves_runs_from_left_to_right_too(self):
        chart = self.chart({("module.m./b.tf", "module.m./a.tf"): 1})
        self.assertIn('subgraph "module.m"\n  direction RL\n', chart)


class TheFindingsOfAPage(Pictured):

    def test_they_are_counted_as_review_counts_them(self):
        self.root(block("aws_internet_gateway.g", "vpc_id = aws_vpc.v.id") + block("aws_vpc.v")
                  + block("aws_subnet.s", "vpc_id = aws_vpc.v.id")
                  + self.many("aws_nat_gateway", 3, "subnet_id = aws_subnet.s.id", 'allocation_id = "a"'))
        part = self.page()[0]["parts"][""]
        self.assertEqual((3, 1), (len(part["findings"]), part["findingCount"]))
        self.assertIn("1 finding in", self.run_main("review").out)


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
        # The third is in the part for the folder m, which nothing calls any more.
        self.assertEqual(["lost"] * 3, re.findall(r'<g class="(\w+)[^>]*><title>module.n<', page))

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


class WhatAChangeLeavesUnchecked(Pictured):

    def setUp(self):
        super().setUp()
        self.commit({"main.tf": ROOT_MODULE + block("x_y.a"), "run.sh": "terraform apply\n"})
        self.files({"main.tf": ROOT_MODULE + block("x_y.a") + "# soon\n", "run.sh": "terraform apply -target=x_y.a\n"})

    def test_is_listed_on_the_page(self):
        self.assertRegex(self.done("graph", "-since=HEAD", "-format=html"), r'\["Not checked", \["run.sh: It changes -target')

    def test_keeps_a_picture_from_saying_that_nothing_changes(self):
        self.assertIn("No resource is known to change.", self.done("graph", "-since=HEAD", "-format=svg"))
