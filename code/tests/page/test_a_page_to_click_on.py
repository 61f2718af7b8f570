"""What the page holds. tools/front_ends/drive_page.py tries its script in a browser."""
import html
import json
import re
import shutil
from unittest import mock

from native import Committed, block
from support import FIXTURES, main


class Page(Committed):

    def picture(self, *words, number=0):
        return re.findall(r"(?s)<template>(.*?)</template>", self.done("graph", "-format=html", *words))[number]

    def boxes(self, *words, number=0):
        """Return the class and the two lines of each box."""
        found = re.findall(r'<g class="(\w+).*?<text.*?>(.*?)</text><text.*?>(.*?)</text>', self.picture(*words, number=number))
        return [html.unescape(" | ".join(each)) for each in found]

    def data(self, *words):
        page = self.done("graph", "-format=html", *words)
        self.assertEqual(2, page.count("</script>"))
        return json.loads(re.search('id="data">(.*)</script>', page)[1])


class TheData(Page):

    def test_a_node_has_its_place_its_wave_and_its_instances_and_an_edge_its_argument(self):
        self.root(block("x_y.a", 'for_each = toset(["</script>", "ftp://me:pw@host"])') + block("x_y.b", "v = x_y.a"))
        data = self.data()
        self.assertEqual({"wave": 1, "place": "main.tf:1", "label": ["", "x_y", "a", " (x2)"], "isResource": True,
                          "classes": ["node", "critical", "counted", "numbered"],
                          "instances": 'x_y.a["</script>"], x_y.a["ftp://(hidden)@host"]'},
                         data["nodes"]["x_y.a"])
        self.assertEqual({"x_y.b": {"x_y.a": "v = x_y.a (main.tf:5)"}}, data["needs"])

    def test_each_folded_module_has_a_picture_of_its_own(self):
        self.root(block('module "m"', 'source = "./m"') + block("x_y.a"), m="".join(block(f"x_y.n{at}") for at in range(161)))
        self.assertEqual([["", "all modules", "module.m"], [""]], [self.data(*words)["pictures"] for words in ([], ["-full"])])

    def test_an_open_module_is_known_but_lists_nothing_as_each_around_it_would_repeat_that(self):
        self.root(block('module "m"', 'source = "./m"'), m=block("x_y.a") + block("x_y.b"))
        self.assertEqual({"module.m": []}, self.data()["groups"])

    def test_that_picture_has_the_direct_neighbors_of_the_module_too(self):
        self.root(block('module "m"', 'source = "./m"', "v = x_y.near.id") + block("x_y.near", "v = x_y.far.id")
                  + block("x_y.far"), m=block('variable "v"') + block("x_y.a", "v = var.v"))
        self.assertCountEqual(["node | x_y | a", "node | x_y | near"], self.boxes("-module-depth=0", number=2))

    def test_a_data_source_has_no_box_but_can_be_found(self):
        self.root(block("data.x_y.d") + block("x_y.a", "v = data.x_y.d.id"))
        self.assertEqual(("main.tf:1", ["node | x_y | a"]), (self.data()["sources"]["data.x_y.d"]["place"], self.boxes()))

    def test_a_step_of_a_forecast_has_its_action_and_its_cause(self):
        self.commit({"main.tf": block("random_pet.a", "length = 1")})
        self.root(block("random_pet.a", "length = 3"))
        node = self.data("-since=HEAD")["nodes"]["random_pet.a (destroy)"]
        self.assertEqual(("replace", "length 1 -> 3 (main.tf:2)"), (node["action"], node["cause"]))


class IfReplaced(Page):

    def test_each_resource_has_what_diff_replace_says(self):
        for fixture in ("tickets", "release", "shop"):
            shutil.rmtree(self.directory)
            shutil.copytree(FIXTURES / fixture, self.directory)
            data = self.data()
            self.assertEqual({name for name, node in data["nodes"].items() if "isResource" in node}, data["replacements"].keys())
            for name, forecast in data["replacements"].items():
                answer = json.loads(self.run_main("diff", "-json", f"-replace={name}").out)
                self.assertEqual(*({(main.without_keys(each["address"]), each["action"], each["sure"])
                                    for each in side["changes"]} for side in (answer, forecast)), name)
                self.assertEqual([each["address"] for each in answer["uncertain"]], [each for each, _ in forecast["uncertain"]])
                self.assertEqual(answer["dangers"], forecast.get("dangers", []), name)

    def test_it_names_the_argument_the_loss_and_prevent_destroy(self):
        self.root(block("random_id.a") + block("aws_s3_bucket.b", "count = 2", "bucket = random_id.a.hex",
                                               block("lifecycle", "prevent_destroy = true")))
        self.assertEqual({"address": "aws_s3_bucket.b", "action": "replace", "sure": True, "instances": 2, "through": ["bucket"],
                          "loses": "data", "prevented": True},
                         (forecast := self.data()["replacements"]["random_id.a"])["changes"][0])
        self.assertEqual(["data-loss", "prevent-destroy"], [*dict.fromkeys(each["rule"] for each in forecast["dangers"])])

    def test_it_lists_what_uses_a_resource_that_keeps_its_name_and_says_that_no_step_mends_that(self):
        self.root(block("aws_iam_role.r", 'name = "app"')
                  + block("aws_iam_role_policy_attachment.a", "role = aws_iam_role.r.name"))
        forecast = self.data()["replacements"]["aws_iam_role.r"]
        self.assertEqual(["aws_iam_role_policy_attachment.a"], forecast["users"])
        self.assertIn("may need a second apply", forecast["dangers"][0]["text"])

    def test_an_older_provider_is_named_once_and_makes_nothing_uncertain(self):
        self.root(block("terraform", block("required_providers", 'aws = { version = "~> 2.0" }')) + block("random_id.a")
                  + block("aws_iam_policy.p", "policy = random_id.a.hex")
                  + block("aws_iam_role_policy_attachment.a", "policy_arn = aws_iam_policy.p.arn"))
        forecast = self.data()["replacements"]["random_id.a"]
        self.assertEqual(([], 1), (forecast["uncertain"], len(forecast["notes"])))

    def test_what_takes_a_value_from_a_type_without_rules_is_uncertain(self):
        self.root(block("random_id.a") + block("x_y.b", "v = random_id.a.hex") + block("aws_vpc.c", "cidr_block = x_y.b.id"))
        self.assertEqual([["aws_vpc.c", "x_y.b"]], self.data()["replacements"]["random_id.a"]["uncertain"])

    def test_the_first_forecast_of_a_page_is_as_whole_as_the_others(self):
        self.root(block("aws_s3_bucket.a") + block('module "m"', 'source = "x/y/z"', "v = aws_s3_bucket.a.arn")
                  + block("aws_vpc.b", "cidr_block = module.m.range") + block("aws_subnet.c", "vpc_id = aws_vpc.b.id"))
        uncertain = self.data()["replacements"]["aws_s3_bucket.a"]["uncertain"]
        self.assertEqual(["aws_subnet.c", "aws_vpc.b"], [name for name, _ in uncertain])

    def test_production_comes_first_and_another_environment_adds_what_it_alone_has(self):
        self.files({"main.tf": block('variable "n"') + block("aws_vpc.a") + block("aws_vpc.b", "count = var.n"),
                    "dev.tfvars": "n = 1", "prod.tfvars": "n = 0"})
        self.assertEqual({"aws_vpc.a": "prod", "aws_vpc.b": "dev"},
                         {name: each["environment"] for name, each in self.data()["replacements"].items()})

    def test_a_root_module_with_a_table_of_workspaces_has_forecasts(self):
        self.root(block("locals", 'ranges = { dev = "10.1.0.0/16", prod = "10.2.0.0/16" }')
                  + block("aws_vpc.a", "cidr_block = local.ranges[terraform.workspace]"))
        self.assertEqual("prod", self.data()["replacements"]["aws_vpc.a"]["environment"])

    def test_when_the_steps_run_out_what_holds_data_has_had_its_turn(self):
        self.root(block("aws_iam_role.a") + block("aws_s3_bucket.b") + block("aws_vpc.c"))
        with mock.patch.object(main, "MOST_REPLACEMENT_STEPS", 1):
            self.assertEqual(["aws_s3_bucket.b"], [*self.data()["replacements"]])

    def test_the_resources_of_one_shared_map_do_not_all_repeat_its_wide_reach(self):
        ids = "\n".join(f"a{at} = x_y.a{at}.id" for at in range(120))
        self.root(block("locals", f"ids = {{\n{ids}\n}}")
                  + "".join(block(f"x_y.a{at}") + block(f"terraform_data.b{at}", "input = local.ids") for at in range(120)))
        with mock.patch.object(main, "comparable_text", wraps=main.comparable_text) as spelled:
            forecasts = self.data()["replacements"]
        self.assertEqual(121, len(forecasts["x_y.a0"]["changes"]))
        self.assertLess(len(forecasts), 20)
        self.assertLess(spelled.call_count, 10 * 120 * len(forecasts))  # and not once for each reader and entry

    def by_interest(self, dependents):
        graph = {f"output.{name}{at}": {name} for name, count in dependents.items() for at in range(count)}
        return main.in_order_of_interest(dependents, {**graph, **dict.fromkeys(dependents, set())})

    def test_after_that_the_types_take_turns_with_their_largest_hubs(self):
        self.assertEqual(["aws_s3_bucket.d", "aws_sns_topic.a", "aws_lb.c", "aws_sns_topic.b"], self.by_interest(
            {"aws_sns_topic.a": 3, "aws_sns_topic.b": 2, "aws_lb.c": 1, "aws_s3_bucket.d": 0}))

    def test_what_nothing_depends_on_comes_last(self):
        self.assertEqual(["aws_lb.a", "aws_lb.b", "aws_route.leaf"],
                         self.by_interest({"aws_lb.a": 2, "aws_lb.b": 1, "aws_route.leaf": 0}))

    def test_a_hub_with_hundreds_of_dependents_has_its_forecast(self):
        self.root(block("aws_vpc.hub") + block("aws_subnet.s", "count = 400", "vpc_id = aws_vpc.hub.id"))
        changes = self.data()["replacements"]["aws_vpc.hub"]["changes"]
        self.assertEqual({"aws_vpc.hub": 1, "aws_subnet.s": 400}, {each["address"]: each["instances"] for each in changes})

    def test_a_disabled_rule_is_no_danger_on_the_page_either(self):
        self.root(block("aws_iam_role.a", 'name = "runner"') + block("aws_iam_instance_profile.b", "role = aws_iam_role.a.name"))
        self.assertEqual("gone-while-used", self.data()["replacements"]["aws_iam_role.a"]["dangers"][0]["rule"])
        self.files({".minigraph.hcl": 'rule "gone-while-used" {\n  enabled = false\n}\n'})
        self.assertNotIn("dangers", self.data()["replacements"]["aws_iam_role.a"])


class AFlatRootModule(Page):

    def flat(self, *names):
        self.files({name: "".join(block(f"x_y.n{at}_{each}", f"v = x_y.n0_{each}.id" if at else "") for each in range(25))
                    for at, name in enumerate(names)})

    def boxes(self, *words):
        return sorted(re.findall(r"<g class=\"node.*?<title>(.*?)</title>", self.done("graph", "-format=svg", *words)))

    def test_it_collapses_by_file_and_each_file_opens_with_what_is_in_it(self):
        self.flat("net.tf", "data.tf", "module.a.tf", "<b>&.tf")
        self.assertEqual(["./&lt;b&gt;&amp;.tf", "./data.tf", "./module.a.tf", "./net.tf"], self.boxes())
        data = self.data()
        self.assertEqual({"./net.tf": 25, "./data.tf": 25, "./module.a.tf": 25, "./<b>&.tf": 25},
                         {name: len(nodes) for name, nodes in data["groups"].items() if name in data["pictures"]})

    def test_with_full_and_in_other_formats_all_stays(self):
        self.flat("a.tf", "b.tf", "c.tf", "d.tf")
        self.assertEqual(100, len(self.boxes("-full")))
        self.assertEqual(100, len(json.loads(self.done("graph", "-format=json"))["nodes"]))
        self.assertNotIn("a.tf", self.done("graph"))

    def test_so_does_the_one_module_that_a_root_module_calls(self):
        self.flat("m/a.tf", "m/b.tf", "m/c.tf", "m/d.tf")
        self.files({"main.tf": block('module "m"', 'source = "./m"') + block("x_y.own")})
        self.assertEqual([*(f"module.m./{name}.tf" for name in "abcd"), "x_y.own"], self.boxes())
        self.assertIn("module.m.x_y.n0_0", self.data()["groups"]["module.m./a.tf"])

    def test_the_nodes_of_the_call_itself_do_no_harm(self):
        self.root(block('module "m"', 'source = "./m"'), m=block("x_y.a") + block("x_y.b"))
        self.assertIn("module.m.x_y.a", self.boxes("-type=plan"))

    def test_a_file_of_one_type_stays_a_box_however_few_there_are(self):
        self.files({name: "".join(block(f"x_y.{name[0]}{each}") for each in range(45)) for name in ("a.tf", "b.tf")})
        self.assertEqual(["./a.tf", "./b.tf"], self.boxes())


class ABox(Page):

    def test_it_has_the_type_above_the_name_and_what_all_share_is_said_once(self):
        self.root("".join(block(f"aws_vpc.shop_{name}") for name in "abc") + block("random_id.shop_d"))
        self.assertEqual(["node | vpc | a", "node | vpc | b", "node | vpc | c", "node | random_id | d"], self.boxes())
        self.assertIn("aws_ is omitted from resource types. All names begin with shop_", self.picture())

    def test_so_is_a_key_that_all_share(self):
        labels, notes = main.block_labels(main.Drawn({f'{name}_y.{name}["shop"]': set() for name in "abc"}))
        self.assertEqual((["a", "b", "c"], ['All have the key ["shop"].']), ([each.name for each in labels.values()], notes))

    def test_it_stands_in_the_frame_of_its_module_or_of_its_folder(self):
        self.root(block('module "m"', 'source = "./m"'), m=block("x_y.a"))
        self.assertRegex(self.picture(), r'class="frame".*>module.m</text>')
        labels, notes = main.stack_labels(main.Drawn({f"live/{name}": set() for name in ("eu/a", "eu/b", "us/web/c")}))
        self.assertEqual(([(("eu",), "", "a"), (("eu",), "", "b"), ((), "us/web", "c")], ["All are in the folder live."]),
                         ([*labels.values()], notes))

    def test_frames_nest_but_none_holds_only_one_other(self):
        names = ["module.a.x_y.a", "module.a.module.b.module.c.x_y.a"]
        titles = re.findall(r'class="frame".*>(.*)</text>', main.render_svg(main.Drawn(dict.fromkeys(names, set()))))
        self.assertEqual(["module.a", "module.b.module.c"], titles)

    def test_a_data_source_says_so_before_its_type(self):
        labels, _ = main.block_labels(main.Drawn(dict.fromkeys(["aws_a.a", "aws_b.b", "data.aws_ami.web"], set())))
        self.assertEqual(("data.ami", "web"), labels["data.aws_ami.web"][1:])

    def test_in_a_change_only_a_step_has_one(self):
        others = block('provider "aws"', "region = var.r") + block('variable "r"', 'default = "a"')
        others += "".join(block(f"aws_sns_topic.t{at}") for at in range(25))
        self.commit({"main.tf": others + block("aws_vpc.a", 'cidr_block = "a"')})
        self.root(others + block("aws_vpc.a", 'cidr_block = "b"'))
        self.assertEqual(["create | + aws_vpc | a", "destroy | - aws_vpc | a"], self.boxes("-since=HEAD"))

    def test_a_folded_module_has_the_color_of_its_gravest_step(self):
        self.commit({"main.tf": block('module "m"', 'source = "./m"'), "m/main.tf": block("aws_vpc.old")})
        self.files({"m/main.tf": block("aws_sns_topic.new", "count = 90"), "more.tf": block("x_y.a")})
        self.assertEqual(["destroy | module | m (91)", "create | + x_y | a"], self.boxes("-since=HEAD"))


class AChangeOfManyStacks(Page):

    def setUp(self):
        super().setUp()
        reads = block("data.terraform_remote_state.s", 'backend = "local"', 'config = { path = "../db/terraform.tfstate" }')
        self.commit({"db/main.tf": block('variable "v"') + block("aws_s3_bucket.a", "bucket = var.v"),
                     "db/dev.tfvars": 'v = "d"', "db/prod.tfvars": 'v = "p"', "app/main.tf": reads + block("x_y.a"),
                     "web/main.tf": block("aws_vpc.a"), "idle/main.tf": block("x_y.a"), "far/main.tf": block("x_y.a")})
        self.files({"db/prod.tfvars": 'v = "q"', "web/main.tf": block("aws_vpc.a") + block("aws_vpc.b"),
                    "far/main.tf": block("x_y.a", "v = 1")})

    def test_it_shows_the_touched_ones_by_their_verdict_and_their_readers(self):
        found = json.loads(self.done("graph", "-since=HEAD", "-json"))
        self.assertEqual({"db": "fail", "far": "risk", "web": "pass", "app": "reader"},
                         {each["address"]: each["verdict"] for each in found["nodes"]})
        self.assertEqual([("app", "db")], [(each["address"], each["needs"]) for each in found["edges"]])
        self.assertIn("fail | fail | db", self.boxes("-since=HEAD"))
        self.assertIn('"db (fail)"', self.done("graph", "-since=HEAD", "-format=mermaid"))

    def test_those_in_a_new_loop_fail(self):
        self.files({f"{name}/reads.tf": block("data.terraform_remote_state.s", 'backend = "local"',
                                              f'config = {{ path = "../{other}/terraform.tfstate" }}')
                    for name, other in (("web", "idle"), ("idle", "web"))})
        found = json.loads(self.run_main("graph", "-since=HEAD", "-json").out)
        self.assertEqual(["db", "idle", "web"], sorted(each["address"] for each in found["nodes"] if each["verdict"] == "fail"))

    def test_each_touched_one_has_a_picture_of_its_steps(self):
        data = self.data("-since=HEAD")
        self.assertEqual(["create | + aws_s3_bucket | a", "lost | - aws_s3_bucket | a"],
                         self.boxes("-since=HEAD", number=data["pictures"].index("db")))
        self.assertEqual([["db: aws_s3_bucket.a (destroy)"]], [each["nodes"] for each in data["parts"]["db"]["findings"]])
        self.assertIn("It is for the environment prod.", data["parts"]["db"]["notes"])


class AllPictures(Page):

    def sizes(self, *words):
        """Return the number of boxes in HTML, SVG and Mermaid."""
        svg, mermaid = (self.done("graph", f"-format={form}", *words) for form in ("svg", "mermaid"))
        return [len(self.boxes(*words)), svg.count("data-name="), len(re.findall(r"(?m)^  n\d+\[", mermaid))]

    def test_above_45_boxes_they_collapse_by_file_unless_they_are_full(self):
        self.files({f"{name}.tf": "".join(block(f"x_y.{name}{at}") for at in range(12)) for name in "abcd"})
        self.assertEqual(([4] * 3, [48] * 3), (self.sizes(), self.sizes("-full")))
        self.assertIn('["a.tf (12)"]', self.done("graph", "-format=mermaid"))

    def test_a_data_source_has_a_box_only_if_it_is_asked_for(self):
        self.root(block("data.x_y.d") + block("x_y.a", "v = data.x_y.d.id"))
        self.assertEqual([[1] * 3, [2] * 3, [2] * 3], [self.sizes(), self.sizes("-full"), self.sizes("-focus=data.x_y.d")])
        self.assertEqual({"x_y.a": 1, "data.x_y.d": None},
                         {name: node.get("wave") for name, node in self.data("-full")["nodes"].items()})

    def test_a_directory_of_data_sources_shows_them(self):
        self.root(block("data.x_y.d"))
        self.assertEqual([1] * 3, self.sizes())

    def test_each_says_in_itself_how_many_resources_have_no_instances(self):
        self.root(block("x_y.a") + block("x_y.b", "count = 0") + block("data.x_y.c", "count = 0"))
        for form in ("html", "svg", "mermaid"):
            self.assertIn("Not shown: 1 resource without instances.", self.done("graph", f"-format={form}"))

    def test_none_holds_the_directory_that_it_was_made_in(self):
        self.root(block("locals", 'text = file("${path.cwd}/absent.yml")') + block("x_y.a", "count = length(local.text)"))
        self.assertIn("the file absent.yml", self.data()["parts"][""]["remark"].replace("\n", " "))
