"""What a change looks like: what runs later stands lower, and what matters comes first."""
import random
import re

import main
from native import block
from stacks.test_ways_out import LOSS, REMOTE, STAGE, Following


class TheSteps(Following):

    def test_a_later_wave_stands_lower_also_across_modules_and_twenty_steps_fit_a_laptop(self):
        for seed in range(60):
            draw = random.Random(seed)
            names = [f"module.m{draw.randrange(4)}.x_{'t' * draw.randint(3, 30)}.n{at}" for at in range(20)]
            reach = draw.choice([1, 3, 20])
            deps = {name: {draw.choice(names[max(0, at - reach):at]) for _ in range(draw.randint(seed % 2, 2)) if at}
                    for at, name in enumerate(names)}
            picture = main.render_svg(main.Drawn(deps, actions=dict.fromkeys(deps, "create")), "")
            tops = {name: int(top) for name, top in re.findall(r'<title>(\S+)</title><rect x="\d+" y="(\d+)"', picture)}
            waves = [[tops[name] for name in wave] for wave in main.waves(deps)]
            self.assertTrue(all(max(one) + main.BOX_HEIGHT < min(other) for one, other in zip(waves, waves[1:])), seed)
            width, height = map(int, re.search(r'viewBox="0 0 (\d+) (\d+)"', picture).groups())
            self.assertGreaterEqual(min(main.SCREEN_WIDTH / width, main.SCREEN_HEIGHT / height), 0.8, seed)

    def test_a_change_of_one_stack_opens_on_them_and_a_loss_stands_out(self):
        self.change({"app/main.tf": LOSS + block("aws_vpc.a", 'cidr_block = "10.«0¦1».0.0/16"')})
        for form in ("svg", "html"):
            first = self.run_main("graph", "-since=HEAD", f"-format={form}").out.partition("</svg>")[0]
            self.assertEqual(["create", "create", "destroy", "lost"], sorted(re.findall(r'<g class="(\w+)"', first)))


class TheComment(Following):

    def comment(self, texts):
        self.change(texts)
        return self.run_main("review", "-since=HEAD", "-format=markdown").out

    def test_many_environments_share_a_line_and_do_not_hide_production(self):
        files = {f"app/{name}.tfvars": f'stage = "{name}"' for name in "alpha beta demo preproduction production".split()}
        text = self.comment({**files, "app/main.tf": STAGE + LOSS})
        self.assertIn("replaced in all 5 environments", text)
        self.assertIn("| production, alpha, beta and 2 more, each |", text)

    def test_if_only_modules_are_missing_the_headline_says_that(self):
        self.assertIn("This change needs", self.comment({"app/main.tf": REMOTE}).splitlines()[0])
