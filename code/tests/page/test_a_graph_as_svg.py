"""What a change looks like: what runs later stands to the right, and what matters comes first."""
import json
import random
import re
from itertools import pairwise

import main
from check.ways_out import LOSS, REMOTE, STAGE, Following
from native import block
from support import sampled


class TheSteps(Following):

    def test_a_later_wave_stands_to_the_right_also_across_modules(self):
        for seed in sampled(range(60), 12):
            draw = random.Random(seed)
            names = [f"module.m{draw.randrange(4)}.x_{'t' * draw.randint(3, 30)}.n{at}" for at in range(20)]
            reach = draw.choice([1, 3, 20])
            deps = {name: {draw.choice(names[max(0, at - reach):at]) for _ in range(draw.randint(seed % 2, 2)) if at}
                    for at, name in enumerate(names)}
            picture = main.render_svg(main.Drawn(deps, actions=dict.fromkeys(deps, "create")), "")
            lefts = {name: int(left) for name, left in re.findall(r'<title>(\S+)</title><rect x="(\d+)"', picture)}
            linked = set().union(*deps.values(), (name for name in deps if deps[name]))
            waves = [{lefts[name] for name in linked.intersection(wave)} for wave in main.waves(deps)]
            self.assertTrue(all(max(one) < min(other) for one, other in pairwise(waves)), seed)

    def test_a_change_of_one_stack_opens_on_them_and_a_loss_stands_out(self):
        self.change({"app/main.tf": LOSS + block("aws_vpc.a", 'cidr_block = "10.«0¦1».0.0/16"')})
        for form in ("svg", "html"):
            first = self.run_main("graph", "-since=HEAD", f"-format={form}").out.partition("</svg>")[0]
            self.assertEqual(["create", "create", "destroy", "lost"], sorted(re.findall(r'<g class="(\w+)[^>]*data-name', first)))

    def test_nested_modules_leave_room_for_the_type(self):
        outer = "module.content_delivery_network.module.public_interface"
        names = [f"{outer}.x_bucket_lifecycle_rule.main", f"{outer}.module.documents.x_bucket_lifecycle_rule.main"]
        picture = main.render_svg(main.Drawn(dict.fromkeys(names, set()), actions=dict.fromkeys(names, "create")))
        self.assertEqual(2, picture.count(">+ x_bucket_lifecycle_rule<"))
        self.assertIn(">module.documents<", picture)


class TheSvgAndThePage(Following):

    def boxes(self, form, *options):
        picture = self.done("graph", f"-format={form}", *options).partition("</svg>")[0]
        found = re.findall(r'<g class="(\w*).*<title>(.*)</title><rect x="(\d+)".*>(\d*)</text></g>', picture)
        return {name: (int(wave or 0), int(left), color) for color, name, left, wave in found}

    def test_both_have_the_waves_of_order_whatever_data_sources_lie_between(self):
        for seed in sampled(range(8), 2):
            draw = random.Random(seed)
            names = [f"{draw.choice(['', 'data.'])}x_y.n{at}" for at in range(10)]
            self.change({"main.tf": "".join(block(name, f"v = [{', '.join(draw.sample(names[:at], min(at, 1)))}]")
                                            for at, name in enumerate(names))})
            waves = json.loads(self.done("order", "-json"))["waves"]
            for form in ("svg", "html"):
                boxes = self.boxes(form)
                self.assertEqual({name: number for number, wave in enumerate(waves, 1) for name in wave},
                                 {name: wave for name, (wave, *_) in boxes.items() if wave})

    def test_a_part_of_a_change_keeps_the_order_of_the_whole(self):
        chain = "".join(block(f"x_y.n{at}", f"v = x_y.n{at - 1}.id" if at else "") for at in range(7))
        self.change({"main.tf": f"«¦{chain}»"})
        boxes = sorted(self.boxes("svg", "-since=HEAD", "-focus=x_y.n0", "-focus=x_y.n6", "-depth=1").values())
        self.assertEqual([1, 2, 6, 7], [wave for wave, _, _ in boxes])
        self.assertEqual(sorted({left for _, left, _ in boxes}), [left for _, left, _ in boxes])

    def test_a_large_change_has_the_same_boxes_in_both(self):
        many = block("x_y.a", "count = 9") + block("x_y.b", "count = 9", "depends_on = [x_y.a]")
        call = block('module "m"', 'source = "./m"')
        self.change({"main.tf": f"«¦{many}{call}»", "m/main.tf": block("x_y.c", "count = 90")})
        boxes = self.boxes("svg", "-since=HEAD")
        self.assertEqual(self.boxes("html", "-since=HEAD"), boxes)
        self.assertEqual("create", boxes["module.m"][2])

    def test_a_bar_is_no_level_of_the_depth(self):
        many = block("x_y.a", "count = 9") + block("x_y.b", "count = 9", "depends_on = [x_y.a]")
        self.change({"main.tf": f"«¦{many}»"})
        self.assertEqual(10, len(self.boxes("svg", "-since=HEAD", "-focus=x_y.b[0]", "-depth=1")))

    def test_a_folded_module_stands_no_further_left_than_its_first_step(self):
        numbers = {"x_y.a": 2, **{f"module.m.x_y.b[{at}]": 5 for at in range(90)}}
        deps = {"x_y.first": set(), **dict.fromkeys(numbers, {"x_y.first"})}
        drawn = main.Drawn(deps, actions=dict.fromkeys(deps, "create"), waves=numbers)
        lefts = dict(re.findall(r'<title>(\S+)</title><rect x="(\d+)"', main.render_svg(main.folded(drawn))))
        self.assertLess(int(lefts["x_y.a"]), int(lefts["module.m"]))

    def test_each_edge_of_a_loop_of_steps_is_red(self):
        gone = block("terraform_data.a", "input = terraform_data.b.id", "lifecycle { create_before_destroy = true }")
        self.change({"main.tf": f"«{gone}¦»" + block("terraform_data.b", "triggers_replace = «1¦2»")
                     + block("terraform_data.c", "input = [«terraform_data.a.id, ¦»terraform_data.b.id]")})
        for form in ("svg", "html"):
            picture = self.run_main("graph", "-since=HEAD", "-draw-cycles", f"-format={form}").out
            self.assertEqual({"loop"}, {*re.findall(r'<path class="(\w*)".*data-link', picture)})


class TheComment(Following):

    def comment(self, texts):
        self.change(texts)
        return self.run_main("review", "-since=HEAD", "-format=markdown").out

    def test_many_environments_share_a_line_and_do_not_hide_production(self):
        files = {f"app/{name}.tfvars": f'stage = "{name}"' for name in "alpha beta demo preproduction production".split()}
        text = self.comment({**files, "app/main.tf": STAGE + LOSS})
        self.assertIn("In production, alpha, beta and 2 more, that replaces", text)
        self.assertIn("| production, alpha, beta and 2 more, each |", text)

    def test_if_only_modules_are_missing_the_headline_says_that(self):
        self.assertIn("This change is only partly checked without -get", self.comment({"app/main.tf": REMOTE}).splitlines()[0])
