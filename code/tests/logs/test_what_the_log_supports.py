"""explain shows what the files know, and timings promises only what the log supports."""
import json

from native import Stacks, block
from support import main, run, unwrapped


class WhateverTheWords(Stacks):

    def explained(self, text, *words):
        self.files({"error.txt": text})
        return unwrapped(self.done("explain", "error.txt", *words))

    def test_the_unordered_holder_of_a_quoted_value_is_named_as_a_guess(self):
        self.root(block("x_group.made", 'name = "lab-leads"') + block("x_member.m", 'group = "lab-leads"'))
        self.assertRegex(self.explained("Error: frobnicating 'lab-leads' went sideways\n  with x_member.m,\n"),
                         "this is a guess. The error quotes a value of x_group.made.*minigraph why x_member.m")
        self.assertNotIn("x_group.made", self.explained("Error: frobnicating 'board' went sideways\n  with x_member.m,\n"))

    def test_a_cycle_in_the_files_is_shown(self):
        self.root(block("x_y.a", "v = x_y.b.id") + block("x_y.b", "v = x_y.a.id"))
        self.assertIn("x_y.a needs x_y.b", self.explained("Error: the graph goes round\n"))

    def test_so_is_one_between_units_also_inside_one(self):
        self.files({f"{name}/terragrunt.hcl": block('dependency "d"', f'config_path = "../{other}"')
                    for name, other in ("ab", "ba")})
        self.files({"a/main.tf": block("x_y.a"), "b/main.tf": block("x_y.b"), "root.hcl": "\n"})
        self.assertIn("b/terragrunt.hcl:2", self.explained("ERROR the queue cannot be built\n"))
        self.assertIn("b/terragrunt.hcl:2", run(self.path("a"), "explain", "../error.txt").out)

    def test_what_waits_is_listed_once_and_only_if_it_can_exist(self):
        self.root(block("x_y.a") + block("x_y.b", "count = 1", "v = x_y.a.id") + block("x_y.c", "v = x_y.b[0].id")
                  + block("x_y.off", "count = 0", "v = x_y.a.id"))
        answer = json.loads(self.explained("x_y.a: Creating...\n\nError: no\n\n  with x_y.a,\n", "-json"))
        self.assertEqual(["x_y.b", "x_y.c"], answer["failed"][0]["not_begun"])


class APromiseOfTime(Stacks):

    def report(self, spans):
        steps = [main.Timed(f"x_y.a[{at}]", "create", start, end, end, start + 0.5, end) for at, (start, end) in enumerate(spans)]
        return unwrapped(main.render_timings(main.timings_of(steps, {"x_y.a": set()})))

    def test_steps_that_end_one_after_another_get_none(self):
        report = self.report((max(0, at - 9), at + 1) for at in range(24))
        self.assertIn("looks like a lock", report)
        self.assertNotIn("-parallelism", report)

    def test_a_short_queue_beside_the_chain_takes_none_away(self):
        queue = [main.Timed(f"x_q.a[{at}]", "create", 0, at, at, 0) for at in range(1, 6)]
        self.assertEqual([[], ["x_q"]], [main.queued_types(queue, chain, best=10) for chain in ([], queue[-1:])])

    def test_it_goes_beyond_fifty_workers_if_those_gain(self):
        self.assertIn("-parallelism=60 would take 5s", self.report((at // 10 * 5, at // 10 * 5 + 5) for at in range(60)))

    def test_a_wait_between_instances_of_a_module_is_not_put_down_to_depends_on(self):
        self.root(block('module "m"', 'source = "./m"', "count = 2"), m=block("x_y.a") + block("x_y.b", "depends_on = [x_y.a]"))
        log = "Terraform will perform the following actions:\n"
        for name, keys in (("a", "01"), ("b", "10")):
            log += "".join(f"module.m[{key}].x_y.{name}: Creating...\n" for key in keys)
            log += "".join(f"module.m[{key}].x_y.{name}: Creation complete after {took}s\n" for key, took in zip(keys, (5, 50)))
        self.files({"apply.log": log})
        report = unwrapped(self.done("timings", "apply.log"))
        self.assertIn("Terraform makes the instances of a module wait for each other", report)
        self.assertNotIn("only because of", report)
