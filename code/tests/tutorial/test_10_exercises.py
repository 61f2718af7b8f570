"""Three exercises that extend the engine. main.py has solved them, and these specs say what a solution must do."""
from lesson import Lesson, failing, files, started, unwrapped


class Exercise1PreventDestroy(Lesson):
    """Easy: a plan that would destroy a protected resource fails. Search main.py for "Instance cannot be destroyed"."""

    def test_a_protected_resource_can_be_updated_in_place(self):
        self.stack({"terraform_data": {"database": {"input": "v1", "lifecycle": {"prevent_destroy": True}}}})
        self.done("apply")
        self.edit("v1", "v2")
        self.assertIn("  # terraform_data.database will be updated in-place\n", self.done("plan"))

    def test_a_plan_that_would_replace_a_protected_resource_fails_and_names_the_argument(self):
        self.stack({"terraform_data": {"database": {"triggers_replace": "v1", "lifecycle": {"prevent_destroy": True}}}})
        self.done("apply")
        self.edit("v1", "v2")
        error = unwrapped(self.refused("plan"))
        self.assertIn("Error: Instance cannot be destroyed", error)
        self.assertIn("terraform_data.database", error)
        self.assertIn("a change of triggers_replace forces replacement", error)

    def test_destroy_fails_and_removes_nothing_if_one_resource_is_protected(self):
        self.stack({"terraform_data": {"database": {"lifecycle": {"prevent_destroy": True}}, "cache": {}}})
        self.done("apply")
        self.assertIn("Error: Instance cannot be destroyed", self.refused("destroy"))
        self.assertEqual({"terraform_data.cache", "terraform_data.database"}, set(self.objects()))


class Exercise2Target(Lesson):
    """Medium: -target limits a run to a part of the graph. Read kept_nodes() in main.py."""

    def test_a_targeted_plan_takes_the_target_and_all_that_it_needs_and_warns_that_it_is_partial(self):
        self.copy("demo")
        self.assertEqual([f"{address} will be created" for address in (
            "local_file.config", "local_file.index", "random_pet.name", "terraform_data.release", "time_sleep.warm_a",
            "time_sleep.warm_b")], self.planned("-target=local_file.index"))
        plan = self.run_main("plan", "-target=local_file.index")
        self.assertIn("Plan: 6 to add, 0 to change, 0 to destroy.\n", plan.out)
        self.assertIn("\nWarning: Resource targeting is in effect\n", plan.err)
        self.done("apply", "-target=local_file.index")
        self.assertEqual(6, len(self.objects()))

    def test_a_targeted_destroy_takes_the_target_and_all_that_needs_it(self):
        self.copy("demo")
        self.done("apply")
        before = set(self.objects())
        log = self.done("destroy", "-target=random_pet.name")
        self.assertIn("Plan: 0 to add, 0 to change, 4 to destroy.\n", log)
        self.assertIn("\nDestroy complete! Resources: 4 destroyed.\n", log)
        self.assertEqual({"random_pet.name", "terraform_data.release", "local_file.config", "local_file.index"},
                         before - set(self.objects()))
        self.assertEqual(["release"], list(self.state()["outputs"]))


class Exercise3DeposedObjects(Lesson):
    """Hard: create_before_destroy survives a failure to destroy the old object. Read the class State in main.py."""

    def test_an_old_object_whose_destroy_fails_stays_deposed_in_the_state_until_the_next_apply_destroys_it(self):
        self.stack({"local_file": {"page": {
            "filename": "v1.txt", "content": "hello", "lifecycle": {"create_before_destroy": True}}}})
        self.done("apply")
        self.edit("v1.txt", "v2.txt")
        with failing("local_file", "delete"):
            self.refused("apply")
        self.assertEqual({"local_file.page": ["current", "deposed"]}, self.objects())
        self.assertEqual({"v1.txt", "v2.txt"}, {name for name in files(self.directory) if name.endswith(".txt")})

        self.assertRegex(self.done("plan"), r"# local_file\.page \(deposed object \w{8}\) will be destroyed")
        self.assertEqual(["local_file.page (deposed)"], started(self.done("apply")))
        self.assertEqual({"local_file.page": ["current"]}, self.objects())
        self.assertEqual({"v2.txt"}, {name for name in files(self.directory) if name.endswith(".txt")})
