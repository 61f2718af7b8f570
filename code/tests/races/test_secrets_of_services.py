"""A service of Google needs a secret at once only if the platform is told to read it."""
from native import Stacks, block

SECRET = block("google_secret_manager_secret.s", 'secret_id = "s"') + block(
    "google_secret_manager_secret_version.s", "secret = google_secret_manager_secret.s.id")


class TheNameOfASecret(Stacks):

    def is_race(self, kind, path):
        *blocks, argument = path.split(".")
        text = f"{argument} = google_secret_manager_secret.s.secret_id"
        for name in reversed(blocks):
            text = block(name, text)
        self.root(SECRET + block(f"google_{kind}.a", text))
        return "hidden-dependency" in self.run_main("review").out

    def test_in_a_mount_it_is_a_hidden_dependency(self):
        for row in (("cloud_run_service", "template.spec.containers.env.value_from.secret_key_ref.name"),
                    ("cloud_run_service", "template.spec.volumes.secret.secret_name"),
                    ("cloud_run_v2_service", "template.containers.env.value_source.secret_key_ref.secret"),
                    ("cloud_run_v2_job", "template.template.volumes.secret.secret"),
                    ("cloudfunctions_function", "secret_volumes.secret"),
                    ("cloudfunctions2_function", "service_config.secret_environment_variables.secret")):
            self.assertTrue(self.is_race(*row), row)

    def test_in_a_plain_environment_variable_it_is_none(self):
        for row in (("cloud_run_service", "template.spec.containers.env.value"),
                    ("cloud_run_v2_service", "template.containers.env.value"),
                    ("cloudfunctions2_function", "service_config.environment_variables")):
            self.assertFalse(self.is_race(*row), row)


class InstancesOfOneBlock(Stacks):

    def waits(self, mounted, filled):
        self.root(block("google_secret_manager_secret.all", 'for_each = toset(["a", "b"])', "secret_id = each.key")
                  + block("locals", 'b = google_secret_manager_secret.all["b"]', 'key = "b"')
                  + block("google_cloudfunctions2_function.f", block("service_config", *(
                      block("secret_environment_variables", f"secret = {each}.secret_id") for each in mounted)))
                  .replace("ALL", "google_secret_manager_secret.all")
                  + block("google_secret_manager_secret_version.v", f"secret = google_secret_manager_secret.all{filled}.id"))
        return "hidden-dependency" in self.run_main("review").out

    def test_are_not_paired_if_both_keys_are_written_out_and_differ(self):
        self.assertFalse(self.waits(['ALL["a"]'], '["b"]'))

    def test_are_paired_if_any_use_may_be_of_the_same_instance(self):
        for mounted in (['ALL["b"]'], ['ALL["a"]', 'ALL["b"]'], ['ALL["a"]', "local.b"], ['ALL["a"]', "ALL[local.key]"]):
            self.assertTrue(self.waits(mounted, '["b"]'), mounted)
        self.assertTrue(self.waits(['ALL["a"]'], "[terraform.workspace]"))
