"""init, refresh and state mv, which courses teach beside plan and apply."""
import os
from unittest import mock

from engine import Engine, call, file, thing
from native import block
from support import main, unwrapped


class InitWritesNothing(Engine):

    def test_it_takes_the_usual_options(self):
        self.root(call("m") + file("f", '"x"'), m=thing("a"))
        for words in ("", "-upgrade -input=false -no-color", "-backend=false -get=true", "-reconfigure -lockfile=readonly",
                      "-migrate-state -force-copy -lock-timeout=1s", "-plugin-dir=x", "-backend-config=path=x"):
            self.assertIn('Go on with "minigraph plan".', self.done("init", *words.split()))
        self.assertEqual(self.names(), ["m", "main.tf"])

    def test_a_module_that_has_to_be_downloaded_fails_it(self):
        self.root(block('module "m"', 'source = "acme/m/local"'))
        self.assertIn('module.m are not downloaded on main.tf line 1: 1: module "m" {'
                      ' minigraph downloads nothing. Run "tofu get"',
                      unwrapped(self.refused("init")))
        self.done("init", "-get=false")

    def test_so_does_a_file_that_cannot_be_read(self):
        self.root("resource {")
        self.assertIn("on main.tf line 1", self.refused("init"))

    def test_with_other_types_it_says_what_will_work(self):
        self.root(block("aws_vpc.a"))
        ran = self.run_main("init")
        self.assertEqual(ran.status, 0)
        self.assertIn("Warning: Unsupported resource type \"aws_vpc\"", ran.err)
        self.assertIn('Go on with "minigraph order".', ran.out)

    def test_an_option_that_would_have_to_be_written_down_is_refused(self):
        self.root(block("terraform", block('backend "local"')))
        self.assertIn("-backend-config is not supported", self.refused("init", "-backend-config=path=x.tfstate"))
        self.assertIn("-from-module is not supported", self.refused("init", "-from-module=x"))


class RefreshIsAnApplyThatChangesNoObject(Engine):

    def test_it_forgets_what_is_gone_and_makes_nothing(self):
        self.applied(file("f", '"x"') + thing("a"))
        os.remove(self.path("f.txt"))
        self.root(file("f", '"x"') + thing("b"))
        self.assertIn("local_file.f has been deleted", self.done("refresh"))
        self.assertEqual(self.held(), "a")


class StateMvRenames(Engine):

    def setUp(self):
        super().setUp()
        self.applied(thing("a") + thing("row", "count = 2", "input = terraform_data.a.id") + call("m") + file("f", '"x"'),
                     m=thing("in"))
        self.before = self.text()

    def moved(self, pair):
        self.files({"terraform.tfstate": self.before})
        words = pair.replace("T.", "terraform_data.").split()
        ran = self.run_main("state", "mv", *words)
        if ran.status:
            self.assertEqual(self.text(), self.before)
            return unwrapped(ran.err).replace("terraform_data.", "").removesuffix(" Nothing was changed.")
        return self.held().replace("local_file.f ", "")

    def test_an_object_a_resource_or_a_module(self):
        self.agree("""
            T.a T.b  ->  b row[0] row[1] module.m.in
            T.a T.a[0]  ->  a[0] row[0] row[1] module.m.in
            T.row T.line  ->  a line[0] line[1] module.m.in
            T.row[1] T.row["x"]  ->  a row["x"] row[0] module.m.in
            T.row[1] T.last  ->  a last row[0] module.m.in
            T.a module.m.T.a  ->  row[0] row[1] module.m.a module.m.in
            module.m module.n[0]  ->  a row[0] row[1] module.n[0].in
            module.m module.m.module.n  ->  a row[0] row[1] module.m.module.n.in""", self.moved)

    def test_the_only_instance_can_lose_its_key(self):
        self.done("state", "mv", "terraform_data.a", "terraform_data.a[0]")
        self.before = self.text()
        self.assertEqual(self.moved("T.a[0] T.a"), "a row[0] row[1] module.m.in")
        self.assertIn("The state already has row[0]", self.moved("T.row[1] T.row"))

    def test_it_never_overwrites_or_changes_a_type(self):
        self.agree("""
            T.a T.row[1]  ->  Error: a cannot become row[1] The state already has row[1].
            T.a T.row  ->  Error: a cannot become row The state already has row[0], row[1].
            T.row T.b[0]  ->  Error: row cannot become b[0] It has count or for_each. Move one instance, or leave the key
                out of b[0].
            T.a local_file.a  ->  Error: a cannot become local_file.a Both addresses have to name modules, or resources
                of one type.
            T.rows T.b  ->  Error: No such object in the state The state does not contain rows. Did you mean "row[1]"?
            T.a  ->  Error: minigraph state mv needs ADDRESS NEW_ADDRESS Run "minigraph state mv -help" for usage.""",
                   self.moved)

    def test_an_object_of_another_type_is_left_alone(self):
        self.before = self.before.replace('"local_file"', '"aws_vpc"')
        self.assertIn("minigraph does not change aws_vpc.f", self.moved("aws_vpc.f aws_vpc.g"))

    def test_nothing_still_needs_the_old_name(self):
        self.moved("T.a T.b")
        self.assertNotIn("terraform_data.a", self.text())

    def test_the_old_state_is_kept_and_a_dry_run_changes_nothing(self):
        self.assertEqual(self.done("state", "mv", "-dry-run", "local_file.f", "local_file.g"),
                         'Would move "local_file.f" to "local_file.g"\n')
        self.assertEqual(self.text(), self.before)
        self.done("state", "mv", "local_file.f", "local_file.g")
        self.assertEqual([self.text(name) for name in self.names() if name.endswith(".backup")], [self.before])

    def test_it_needs_the_lock(self):
        with mock.patch.object(main.StateFile, "open", lambda *_: False):
            self.assertIn("Error acquiring the state lock", self.moved("T.a T.b"))
