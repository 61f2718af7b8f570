"""The path of the local backend says where the state is, for every command."""
import json
import os
import shlex
from unittest import mock

from engine import Engine, output, thing
from features import needs_modes
from native import block
from support import main, unwrapped

STACK = thing("a") + output("id", "terraform_data.a.id")


def backend(*lines, kind="local"):
    return block("terraform", block(f'backend "{kind}"', *lines))


NAMED = backend('path = "states/harbour.tfstate"')


class EveryCommandObeysIt(Engine):

    def setUp(self):
        super().setUp()
        self.applied(NAMED + STACK)

    def test_the_state_and_all_that_goes_with_it_are_there(self):
        self.done("taint", "terraform_data.a")
        self.assertEqual(self.names(), [".terraform", "main.tf", "states"])
        self.assertEqual(sorted(os.listdir(self.path("states"))),
                         [".harbour.tfstate.timings", "harbour.tfstate", "harbour.tfstate.backup"])

    def test_those_that_read_find_it(self):
        found = self.state("states/harbour.tfstate")["outputs"]["id"]["value"]
        for words in ("show", "show -json", "state pull", "output", "state show terraform_data.a", "plan", "refresh"):
            self.assertIn(found, self.done(*words.split()), words)
        self.assertIn("Apply:", self.done("timings"))
        self.root(NAMED)
        for words in ("state list", "order -destroy", "graph", "graph -type=apply"):
            self.assertIn("terraform_data.a", self.done(*words.split()), words)

    def test_those_that_write_find_it(self):
        self.done("state", "mv", "terraform_data.a", "terraform_data.b")
        self.assertIn("1 destroyed", self.done("destroy"))
        self.assertEqual(self.state("states/harbour.tfstate")["resources"], [])

    def test_the_option_state_goes_first(self):
        self.assertIn("1 to add", self.done("plan", "-state=other.tfstate"))

    def test_a_broken_file_does_not_lead_to_another_state(self):
        self.root(NAMED + "resource {")
        self.assertIn("on main.tf line", self.refused("state", "list"))

    def test_nor_does_a_misspelled_argument(self):
        self.root(NAMED.replace("path", "pth") + STACK)
        self.assertIn('Did you mean "path"?', self.refused("output"))

    def test_a_comment_is_no_backend(self):
        self.root(STACK)
        self.done("init", "-migrate-state")
        self.root("# the backend: local state\nresource {")
        self.assertEqual(self.held(), "a")


class ThePathMayBeComputed(Engine):

    def setUp(self):
        super().setUp()
        self.root(backend('path = "${local.folder}/${var.stage}.tfstate"') + STACK
                  + block('variable "stage"', 'default = "dev"') + block("locals", 'folder = "${path.root}/states"'))

    def test_each_value_has_a_state_of_its_own(self):
        self.done("apply", "-var=stage=prod")
        self.assertEqual(self.held("-var=stage=prod"), "a")
        self.assertIn("1 to add", self.done("plan"))
        self.assertIn('There is no variable "stag"', self.refused("state", "list", "-var=stag=prod"))

    def test_a_saved_plan_goes_to_the_state_that_it_was_made_for(self):
        self.done("plan", "-var=stage=prod", "-out=p")
        self.assertNotIn("states", self.names())
        self.done("apply", "p")
        self.assertTrue(os.path.exists(self.path("states/prod.tfstate")))

    def test_an_override_file_wins(self):
        self.files({"override.tf": backend('path = "mine.tfstate"')})
        self.done("apply")
        self.assertIn("mine.tfstate", self.names())

    def test_also_over_a_backend_that_we_cannot_reach(self):
        self.root(backend(kind="s3") + STACK)
        self.test_an_override_file_wins()

    def test_a_number_is_a_name_but_no_name_has_a_null_byte(self):
        self.applied(backend("path = 5") + STACK)
        self.assertIn("5", self.names())
        self.root(backend(r'path = "a\u0000b"') + STACK)
        self.assertIn("Invalid path of the local backend", self.refused("plan"))


class NoRunStartsFromNothingWhileAStateIsThere(Engine):

    def setUp(self):
        super().setUp()
        self.applied(STACK)
        self.root(NAMED + STACK)

    def initialised(self, path):
        self.files({".terraform/terraform.tfstate": {"backend": {"type": "local", "config": {"path": path}}}})

    def test_the_usual_file_is_used_until_the_advice_is_followed(self):
        ran = self.run_main("apply")
        self.assertIn("No changes.", ran.out)
        self.assertIn("Warning: The state is still in", ran.err)
        self.done(*shlex.split(ran.err.splitlines()[-1])[2:])
        ran = self.run_main("plan", "-detailed-exitcode")
        self.assertEqual((ran.status, ran.err), (0, ""))

    def test_of_two_states_the_named_one_counts(self):
        self.files({"states/harbour.tfstate": json.dumps({"version": 4, "resources": []})})
        ran = self.run_main("plan")
        self.assertIn("1 to add", ran.out)
        self.assertIn("Warning: There are two states", ran.err)

    def test_an_empty_file_is_no_state(self):
        self.files({"states/harbour.tfstate": ""})
        self.assertEqual(self.held(), "a")

    def test_another_spelling_of_the_usual_file_is_no_second_state(self):
        self.root(backend('path = "./terraform.tfstate"') + STACK)
        self.assertEqual(self.run_main("plan").err, "")

    def test_the_path_that_a_real_init_was_given_counts(self):
        os.rename(self.path("terraform.tfstate"), self.path("given.tfstate"))
        self.initialised("given.tfstate")
        self.root(backend() + STACK)
        self.assertEqual((self.held(), self.run_main("plan").err), ("a", ""))

    def test_if_that_init_has_chosen_another_state_than_the_block_neither_is_touched(self):
        os.rename(self.path("terraform.tfstate"), self.path("prod.tfstate"))
        self.initialised("prod.tfstate")
        for command in ("apply", "destroy"):
            self.assertIn("Backend configuration changed", self.refused(command))
        self.assertEqual(self.held("-state=prod.tfstate"), "a")

    def test_an_init_that_finds_no_state_to_move_says_so(self):
        os.rename(self.path("terraform.tfstate"), self.path("former.tfstate"))
        self.assertIn("Warning: No state was copied", self.run_main("init", "-migrate-state").err)

    def test_a_backend_that_we_cannot_reach_is_named(self):
        self.root(backend(kind="s3") + STACK)
        for words in ("output", "show", "state list", "taint terraform_data.a"):
            self.assertIn('cannot reach the backend "s3"', unwrapped(self.run_main(*words.split()).err), words)


class AnEditOfThePathStopsTheEngine(Engine):

    def setUp(self):
        super().setUp()
        self.applied(NAMED + STACK)

    def test_until_the_state_is_migrated(self):
        computed = backend("path = local.path") + block("locals", 'path = "deep/down/a"')
        for edited in (backend('path = "b"'), computed, computed.replace("down", "under"), ""):
            self.root(edited + STACK)
            for command in ("init", "plan", "apply", "destroy"):
                self.assertIn("Backend configuration changed", self.refused(command))
            self.done("init", "-migrate-state")
            self.assertIn("No changes.", self.done("apply"))

    def test_or_is_moved_by_hand(self):
        self.root(STACK)
        os.rename(self.path("states/harbour.tfstate"), self.path("terraform.tfstate"))
        self.assertIn("No changes.", self.done("apply"))

    def test_reconfigure_starts_anew_and_leaves_the_old_state(self):
        for edited in ("", backend('path = "b"')):
            self.root(edited + STACK)
            self.done("init", "-reconfigure")
            self.assertIn("1 added", self.done("apply"))
        self.assertEqual(self.held("-state=states/harbour.tfstate"), "a")

    def test_a_migration_overwrites_a_state_only_by_force(self):
        self.applied(backend('path = "b"') + thing("other"), "-state=b")
        self.assertIn("already has a state", self.refused("init", "-migrate-state"))
        self.assertIn("cannot be used together", self.refused("init", "-migrate-state", "-reconfigure"))
        self.done("init", "-force-copy")
        self.assertEqual((self.held(), self.held("-state=b.backup")), ("a", "other"))

    def test_each_value_of_a_variable_migrates_its_own_state(self):
        text = backend('path = "old/${var.stage}"') + 'variable "stage" {}\n' + thing("a", "input = var.stage")
        self.root(text)
        self.done("init", "-reconfigure", "-var=stage=dev")
        options = "-var=stage=dev", "-var=stage=prod"
        for option in options:
            self.done("apply", option)
        self.root(text.replace("old/", "new/"))
        self.assertIn("No state was copied", self.run_main("init", "-migrate-state", "-var=stage=test").err)
        for option in options:
            self.stops("Backend configuration changed", option)
            self.done("init", "-migrate-state", option)
            self.assertIn("No changes.", self.done("plan", option))

    def test_so_does_an_edit_inside_the_same_tfvars_file(self):
        self.files({"main.tf": backend("path = var.p") + 'variable "p" {}\n' + STACK, "a.tfvars": 'p = "one"'})
        self.done("init", "-migrate-state", "-var-file=a.tfvars")
        self.files({"a.tfvars": 'p = "two"'})
        self.stops("Backend configuration changed", "-var-file=a.tfvars")

    def test_a_damaged_record_is_named(self):
        self.files({".terraform/minigraph-backend.json": "[{"})
        self.stops("minigraph-backend.json is damaged")


class TheLatestInitOfEitherToolDecides(Engine):
    DEV = 2664254278  # what OpenTofu 1.11 and Terraform 1.15 record for a block with path = "dev.tfstate"

    def real_init(self, path, checksum=1, **record):
        """Leave what an init of tofu leaves, later than all else and earlier than what follows."""
        for place, _, names in os.walk(self.directory):
            for name in names:
                os.utime(os.path.join(place, name), (1000, 1000))
        found = {"backend": {"type": "local", "config": {"path": path}, "hash": checksum}}
        self.files({".terraform/terraform.tfstate": {"version": 3, **found, **record}})
        os.utime(self.path(".terraform/terraform.tfstate"), (2000, 2000))

    def starts_anew(self, *options):
        ran = self.run_main("apply", *options)
        self.assertEqual((ran.status, ran.err), (0, ""))
        self.assertIn("1 added, 0 changed, 0 destroyed", ran.out)

    def test_each_backend_config_has_its_own_state(self):
        self.root(backend() + STACK)
        for path in (None, "dev.tfstate", "prod.tfstate"):
            self.real_init(path)
            self.starts_anew()
        self.real_init("dev.tfstate")
        self.assertIn("No changes.", self.done("apply"))

    def test_it_settles_an_edit_of_the_path(self):
        self.applied(NAMED + STACK)
        self.root(backend('path = "b"') + STACK)
        self.real_init("b")
        ran = self.run_main("apply")
        self.assertIn("1 added, 0 changed, 0 destroyed", ran.out)
        self.assertIn("harbour.tfstate is left as it is", unwrapped(ran.err))

    def test_a_first_one_knows_nothing_of_our_state_so_that_can_still_be_copied(self):
        self.applied(NAMED + STACK)
        self.root(backend('path = "b"') + STACK)
        self.real_init("b")
        self.done("init", "-migrate-state")
        self.assertIn("No changes.", self.done("apply"))

    def test_our_reconfigure_drops_its_backend_config(self):
        self.root(backend() + STACK)
        self.real_init("prod.tfstate")
        self.starts_anew()
        self.done("init", "-reconfigure")
        self.starts_anew()

    def test_a_path_that_is_deleted_from_the_block_was_no_backend_config(self):
        self.applied(backend('path = "dev.tfstate"') + STACK)
        self.real_init("dev.tfstate", self.DEV)
        self.root(backend() + STACK)
        self.stops("Backend configuration changed")

    def test_and_the_removal_of_the_backend(self):
        self.applied(NAMED + STACK)
        self.root(STACK)
        self.real_init(None, backend=None)
        self.starts_anew()

    def test_but_not_an_edit_that_comes_after_it(self):
        self.applied(backend('path = "dev.tfstate"') + STACK)
        self.real_init("dev.tfstate", self.DEV)
        self.root(NAMED + STACK)
        self.stops("Backend configuration changed")

    def test_its_backend_config_overrides_the_block_until_our_own_init(self):
        self.applied(backend('path = "dev.tfstate"') + STACK)
        self.real_init("prod.tfstate", self.DEV)
        self.starts_anew()
        self.assertIn("1 destroyed", self.done("destroy"))
        self.assertEqual(self.held("-state=dev.tfstate"), "a")
        self.done("init", "-reconfigure")
        self.assertEqual(self.held(), "a")

    def test_our_init_counts_also_if_it_repeats_our_last_record(self):
        self.applied(NAMED + STACK)
        self.done("apply", "-state=b")
        self.real_init("b")
        self.stops("Backend configuration changed")
        self.done("init", "-reconfigure")
        self.assertIn("No changes.", self.done("apply"))

    def test_an_init_for_one_value_of_a_variable_says_nothing_of_another(self):
        self.root(backend('path = "${var.stage}.tfstate"') + 'variable "stage" {}\n' + STACK)
        self.real_init("dev.tfstate", self.DEV)
        self.starts_anew("-var=stage=dev")
        self.starts_anew("-var=stage=prod")
        self.real_init("dev.tfstate", self.DEV)
        self.assertIn("No changes.", self.done("apply", "-var=stage=prod"))


class AMigrationCopiesTheState(Engine):

    def migrated(self, old):
        self.applied(old + STACK)
        self.root(backend('path = "b"') + STACK)
        self.done("init", "-migrate-state")
        self.assertEqual((self.held(), self.run_main("plan").err), ("a", ""))

    def test_the_old_file_stays_for_whoever_else_uses_it(self):
        self.migrated(NAMED)
        self.assertEqual(self.held("-state=states/harbour.tfstate"), "a")

    def test_also_if_a_backend_has_named_the_usual_file(self):
        self.migrated(backend())
        self.assertEqual(self.held("-state=terraform.tfstate"), "a")

    def test_one_that_no_backend_named_becomes_a_backup_or_tofu_would_migrate_it_again(self):
        self.migrated("")
        self.assertNotIn("terraform.tfstate", self.names())
        self.assertEqual(self.held("-state=terraform.tfstate.backup"), "a")

    def test_no_other_environment_goes_on_with_the_old_file(self):
        self.applied(backend() + STACK)
        self.root(backend('path = "${var.stage}.tfstate"') + 'variable "stage" {}\n' + STACK)
        self.done("init", "-migrate-state", "-var=stage=prod")
        self.stops("Backend configuration changed", "-var=stage=dev")

    def test_nor_does_a_backend_that_comes_back(self):
        self.applied(NAMED + STACK)
        self.root(STACK)
        self.done("init", "-migrate-state")
        self.applied(STACK + thing("newer"))
        self.root(NAMED + STACK + thing("newer"))
        self.stops("Backend configuration changed")

    def test_a_copy_of_the_directory_may_give_an_older_init_a_later_time(self):
        self.migrated(NAMED)
        self.files({".terraform/terraform.tfstate": {"backend": {"type": "local", "config": {"path": "states/harbour.tfstate"}}}})
        os.utime(self.path(".terraform/minigraph-backend.json"), (0, 0))
        self.assertIn("No changes.", self.done("plan"))

    @needs_modes
    def test_the_copy_has_the_mode_of_the_old_file(self):
        self.applied(NAMED + STACK)
        os.chmod(self.path("states/harbour.tfstate"), 0o640)
        self.root(backend('path = "b"') + STACK)
        self.done("init", "-migrate-state")
        self.assertEqual(os.stat(self.path("b")).st_mode & 0o777, 0o640)


class NothingIsLost(Engine):

    def test_the_unknown_fields_of_a_resource_are_written_back(self):
        self.applied(STACK)
        state = self.state()
        state["resources"][0]["owner"] = {"team": "shop"}
        self.files({"terraform.tfstate": state})
        self.done("apply", "-replace=terraform_data.a")
        self.done("state", "mv", "terraform_data.a", "terraform_data.b")
        self.applied(thing("c") + block("moved", "from = terraform_data.b", "to = terraform_data.c"))
        self.root(backend('path = "b"') + thing("c"))
        self.done("init", "-migrate-state")
        self.assertEqual(self.state("b")["resources"][0]["owner"], {"team": "shop"})

    def test_a_full_disk_leaves_the_last_backup_whole(self):
        def half(file, other):
            other.write(b"{")
            raise OSError(28, "No space left on device")
        self.applied(STACK)
        self.done("taint", "terraform_data.a")
        before = self.names(), self.text("terraform.tfstate.backup")
        with mock.patch.object(main, "copy_mode", half):
            self.refused("untaint", "terraform_data.a")
        self.assertEqual((self.names(), self.text("terraform.tfstate.backup")), before)

    def test_another_run_may_make_the_folder_first(self):
        def twice(*arguments, make=os.mkdir):
            make(*arguments)
            make(*arguments)
        self.root(NAMED + STACK)
        with mock.patch.object(os, "mkdir", twice):
            self.done("apply")

    def test_the_attributes_of_a_newer_provider_are_written_back_with_their_marks(self):
        self.applied(thing("a", "input = 1"))
        state = self.state()
        stored = state["resources"][0]["instances"][0]
        stored["attributes"]["store"] = {"sensitive_output": "walnut"}
        stored["sensitive_attributes"] = [[{"type": "get_attr", "value": name} for name in ("store", "sensitive_output")]]
        self.files({"terraform.tfstate": state})
        self.assertIn("No changes.", self.done("plan"))
        self.assertNotIn("walnut", self.applied(thing("a", "input = 2")) + self.done("show"))
        written = self.state()["resources"][0]["instances"][0]
        self.assertEqual((written["attributes"]["store"], written["sensitive_attributes"]),
                         (stored["attributes"]["store"], stored["sensitive_attributes"]))

    def test_state_pull_prints_the_state_or_nothing(self):
        self.root(STACK)
        self.assertEqual(self.done("state", "pull"), "")
        self.applied(thing("a", r'input = ["\u009b", "##[error]", 0.1]'))
        self.assertEqual(json.loads(self.done("state", "pull")), self.state())
