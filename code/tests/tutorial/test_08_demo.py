"""The stages together: the commands of outputs/docs/tutorial.md on fixtures/demo/main.tf.json.

Keep that file open beside this one.
"""
import re

from lesson import Lesson, block, files, sleepless, started


class OnTheDemo(Lesson):

    def setUp(self):
        super().setUp()
        self.copy("demo")


class Looking(OnTheDemo):

    def test_validate_accepts_the_demo(self):
        self.assertEqual("Success! The configuration is valid.\n", self.done("validate"))

    def test_the_demo_has_six_resources_in_its_first_wave_and_a_critical_path_of_four_steps(self):
        self.assertEqual(
            "wave 1: local_file.versioned, random_pet.name, time_sleep.warm_a, time_sleep.warm_b, time_sleep.warm_c,"
            " time_sleep.warm_d\n"
            "wave 2: local_file.pointer, terraform_data.release\n"
            "wave 3: local_file.config\n"
            "wave 4: local_file.index\n"
            "critical path (4 steps): random_pet.name -> terraform_data.release -> local_file.config -> local_file.index\n",
            self.done("order"))

    def test_the_picture_of_the_demo_has_six_arrows_and_the_two_from_depends_on_are_dashed(self):
        self.assertEqual([
            '  "local_file.config" -> "terraform_data.release";',
            '  "local_file.index" -> "local_file.config";',
            '  "local_file.index" -> "time_sleep.warm_a" [style = "dashed"];',
            '  "local_file.index" -> "time_sleep.warm_b" [style = "dashed"];',
            '  "local_file.pointer" -> "local_file.versioned";',
            '  "terraform_data.release" -> "random_pet.name";',
        ], [line for line in self.done("graph").splitlines() if "->" in line])

    def test_the_first_plan_knows_the_content_of_the_index_file_but_not_that_of_the_config_file(self):
        plan = self.done("plan")
        self.assertIn("      + content              = (known after apply)\n", block(plan, "local_file.config"))
        self.assertIn("      + content              = <<-EOT\n            see ./out/config.txt\n        EOT\n",
                      block(plan, "local_file.index"))
        self.assertIn("\nPlan: 10 to add, 0 to change, 0 to destroy.\n", plan)


class Applying(OnTheDemo):
    """sleepless() counts the sleeps of time_sleep without waiting for them."""

    def test_with_one_worker_the_four_sleeps_of_the_demo_run_one_after_the_other(self):
        with sleepless() as sleeps:
            log = self.done("apply", "-parallelism=1")
        self.assertEqual((4.0, 1), (sleeps.seconds, sleeps.most_at_once))
        lines = re.findall(r"^(\S+): (?:Creating|Creation complete)", log, re.MULTILINE)
        self.assertEqual(lines[::2], lines[1::2])  # each resource is complete before the next one starts

    def test_by_default_the_four_sleeps_of_the_demo_run_at_the_same_time(self):
        with sleepless(together=4) as sleeps:
            self.done("apply")
        self.assertEqual((4.0, 4), (sleeps.seconds, sleeps.most_at_once))

    def test_an_apply_ends_with_its_counts_and_the_output_whatever_the_parallelism(self):
        for options in (["-parallelism=1"], []):
            self.assertRegex(self.done("apply", *options),
                             r"\n\nApply complete! Resources: 10 added, 0 changed, 0 destroyed\.\n\n"
                             r'Outputs:\n\nrelease = "[a-z]+-[a-z]+"\n$')
            self.done("destroy")


class Destroying(OnTheDemo):
    """started() lists the steps of a log in the order in which they began."""

    def test_destroy_starts_with_the_resources_that_nothing_needs(self):
        self.done("apply", "-parallelism=1")
        self.assertEqual(["local_file.index (destroy)", "local_file.pointer (destroy)", "time_sleep.warm_c (destroy)",
                          "time_sleep.warm_d (destroy)"], started(self.done("destroy"))[:4])

    def test_destroy_walks_the_critical_path_backwards_and_ends_with_the_pet(self):
        self.done("apply", "-parallelism=1")
        waves = re.findall(r"^wave \d: (.*)$", self.done("order", "-destroy"), re.MULTILINE)
        self.assertEqual((4, "random_pet.name (destroy)"), (len(waves), waves[-1]))
        chain = ["local_file.index (destroy)", "local_file.config (destroy)", "terraform_data.release (destroy)",
                 "random_pet.name (destroy)"]
        self.assertEqual(chain, [step for step in started(self.done("destroy")) if step in chain])

    def test_destroy_removes_all_ten_resources_and_leaves_the_configuration_and_the_state_files(self):
        self.done("apply", "-parallelism=1")
        self.assertTrue(self.done("destroy").endswith("\nDestroy complete! Resources: 10 destroyed.\n"))
        self.assertEqual({"main.tf.json", "terraform.tfstate", "terraform.tfstate.backup", ".terraform.tfstate.timings"},
                         files(self.directory))


class Replacing(OnTheDemo):
    """local_file.versioned has create_before_destroy, and local_file.pointer contains its filename."""

    def test_a_new_filename_replaces_the_versioned_file_and_the_pointer_to_it(self):
        self.done("apply")
        self.edit("/v1.txt", "/v2.txt")
        plan = self.done("plan")
        self.assertIn('\n+/- resource "local_file" "versioned" {\n', block(plan, "local_file.versioned"))  # create first
        self.assertIn('\n-/+ resource "local_file" "pointer" {\n', block(plan, "local_file.pointer"))  # destroy first
        self.assertIn('"./out/v1.txt" -> "./out/v2.txt" # forces replacement', block(plan, "local_file.versioned"))
        self.assertIn("\nPlan: 2 to add, 0 to change, 2 to destroy.\n", plan)

    def test_the_old_versioned_file_is_destroyed_only_after_the_pointer_has_moved(self):
        self.done("apply")
        self.edit("/v1.txt", "/v2.txt")
        self.assertIn('  "local_file.versioned (destroy)" -> "local_file.pointer";\n', self.done("graph", "-type=apply"))
        self.assertEqual(["local_file.pointer (destroy)", "local_file.versioned", "local_file.pointer",
                          "local_file.versioned (deposed)"], started(self.done("apply")))
        self.assertEqual({"out/v2.txt"}, {name for name in files(self.directory) if name.startswith("out/v")})
        self.assertEqual("current=./out/v2.txt\n", self.text("out/pointer.txt"))


class FromStartToEnd(OnTheDemo):

    def test_every_command_of_the_tutorial_succeeds_without_a_warning_and_nothing_is_left_to_do(self):
        def quietly(*commands):
            for command in commands:
                ran = self.run_main(*command.split())
                self.assertEqual((0, ""), (ran.status, ran.err), command)
            return ran.out
        quietly("validate", "order", "graph", "plan", "apply -parallelism=1", "order -destroy", "destroy", "apply")
        self.edit("/v1.txt", "/v2.txt")
        quietly("plan", "graph -type=apply", "apply")
        self.assertIn("\nNo changes. Your infrastructure matches the configuration.\n", quietly("plan"))


class BreakingItOnPurpose(Lesson):

    def test_every_command_refuses_the_cycle_fixture_and_shows_the_line_behind_each_edge(self):
        self.copy("cycle")  # it also has a terraform_data.d, which needs a but is no part of the cycle
        error = (
            "\nError: Cycle: terraform_data.a -> terraform_data.c -> terraform_data.b -> terraform_data.a\n\n"
            "terraform_data.a needs terraform_data.c: input = terraform_data.c.output (main.tf.json:3)\n"
            "terraform_data.c needs terraform_data.b: input = terraform_data.b.output (main.tf.json:5)\n"
            "terraform_data.b needs terraform_data.a: input = terraform_data.a.output (main.tf.json:4)\n\n"
            "No order exists: each of these needs the next one first. To break the cycle,\n"
            "let both sides read a common local value, or split a resource in two. Adding\n"
            "a depends_on cannot help.\n")
        for command in ("validate", "order", "graph", "plan", "apply"):
            ran = self.run_main(command)
            self.assertEqual((1, "", error), (ran.status, ran.out, ran.err), command)
            self.assertNotIn("terraform_data.d", ran.err)
            self.assertEqual({"main.tf.json"}, files(self.directory), command)

    def test_a_release_that_reads_the_index_file_closes_a_cycle_through_the_config_file(self):
        self.copy("demo")
        self.edit("${random_pet.name.id}", "${local_file.index.id}")
        self.assertIn("Error: Cycle: local_file.config -> terraform_data.release -> local_file.index -> local_file.config\n",
                      self.refused("validate"))
