"""A mistake at the root of a monorepo gets as true an answer as inside one stack."""
from native import ROOT_MODULE, Committed, block, plain
from support import main, unwrapped


class AtTheRoot(Committed):

    def setUp(self):
        super().setUp()
        self.files({"app/main.tf": ROOT_MODULE + plain("web disk") + block("x_y.web"), "dns/main.tf": ROOT_MODULE + plain("a")})

    def test_a_template_whose_files_are_not_there_is_an_example(self):
        include = block("include", 'path = find_in_parent_folders("root.hcl")')
        for text in (include, include + block('dependency "a"', 'config_path = "../vpc"'), block("include", 'path = "../a.hcl"')):
            self.files({"examples/a/terragrunt.hcl": text + block("terraform", 'source = "../../app"')})
            self.assertNotIn("examples", self.done("order"))

    def test_an_ambiguous_name_is_blamed_in_either_place(self):
        for names in (["web", "terraform_data.disk"], ["data.disk", "web"], ["web"]):
            self.assertIn('"web" is ambiguous', self.run_main("why", *names).err)

    def test_a_unit_that_is_not_downloaded_may_have_any_name(self):
        self.files({"unit/terragrunt.hcl": block("terraform", 'source = "tfr:///a/b/c?version=1.0.0"')})
        for words in (["why", "x_y.z"], ["order", "x_y.z"], ["diff", "-replace=x_y.z"]):
            self.assertIn("not downloaded: unit", unwrapped(self.run_main(*words).err))

    def test_an_error_has_the_directory_of_its_stack(self):
        self.files({"app/more.tf": block("x_y.b", "a = var.none")})
        for words in (["order", "./app"], ["graph", "app"], ["order", "x_y.b"]):
            self.assertIn("app/more.tf line 2", self.run_main(*words).err)

    def test_destroy_is_not_advised_without_a_state(self):
        for command in ("plan", "apply"):
            self.assertNotIn("destroy", self.refused(command))

    def test_chdir_may_follow_the_command_with_a_space(self):
        self.assertEqual(("app", ["order", "-json"]), main.directory_and_words(["order", "--chdir", "app", "-json"]))

    def test_diff_leads_from_an_address_to_replace(self):
        self.commit({})
        for address in ("x_y.web", "module.a.x_y.b[0]"):
            self.assertIn(f"-replace={address}", self.refused("diff", address))
        self.assertIn("git fetch", self.refused("diff", "origin/release_1.x"))
