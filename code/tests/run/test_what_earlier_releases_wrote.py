"""What users of earlier releases had keeps working: what those stored, typed and wrote. Named after what they had."""
import __future__
import ast
import json
import os
import re
import shutil
from typing import Any
from unittest import mock

from support import CODE, RECORDED, InStack, main, write


def left_behind() -> dict[str, dict[str, str]]:
    """Return the files that a killed run and a saved plan of each release have left: {"9ad7bf5 killed": {...}}."""
    lines = (RECORDED / "releases.jsonl").read_text(encoding="utf-8").splitlines()
    return {f"{item['release']} {item['left']}": item["files"] for item in map(json.loads, lines)}


LEFT = left_behind()


class Stored(InStack):
    """State, journal and saved plan open whole."""

    def lay_out(self, name: str) -> None:
        """Write the files of one fixture."""
        for file, text in LEFT[name].items():
            write(self.directory, file, text)

    def ids(self) -> dict[str, Any]:
        """Return the id of each current object."""
        return {f"{entry['type']}.{entry['name']}": item["attributes"]["id"]
                for entry in self.state()["resources"] for item in entry["instances"] if "deposed" not in item}

    def test_a_journal_after_kill_9(self) -> None:
        """The steps that had ended are neither lost nor done again."""
        for release, made in (("9ad7bf5", "local_file.map local_file.sign random_pet.gardener terraform_data.path"),
                              ("840435a", "local_file.sign terraform_data.bed terraform_data.seed"),
                              ("4f26ef0", "terraform_data.seed"), ("53e460d", "terraform_data.seed")):
            with self.subTest(release):
                self.lay_out(f"{release} killed")
                self.assertEqual(self.done("state", "list").split(), made.split())
                log = self.done("apply")
                self.assertIn("No changes.", self.done("plan"))
                created = re.findall(r"^(\S+): Creating", log, re.MULTILINE)
                self.assertEqual([address for address in created if address in made.split()], [])
                self.assertFalse(os.path.exists(self.path(".terraform.tfstate.journal")))
                self.assertLessEqual(set(made.split()), self.ids().keys())
                for name in os.listdir(self.directory):
                    os.unlink(self.path(name))

    def test_a_journal_of_a_newer_release_is_refused_and_kept(self) -> None:
        self.stack({"terraform_data": {"a": {}}})
        write(self.directory, ".terraform.tfstate.journal", '{"minigraph_journal":9,"base":0}\n')
        self.assertIn("a newer minigraph wrote it", " ".join(self.refused("apply").split()))
        self.assertTrue(os.path.exists(self.path(".terraform.tfstate.journal")))

    def test_a_saved_plan(self) -> None:
        """It is shown, drawn and applied."""
        for release, file, steps in (("9ad7bf5", "plan.out", "4 to add, 1 to change, 4 to destroy"),
                                     ("840435a", "saved.plan", "3 to add, 1 to change, 3 to destroy")):
            with self.subTest(release):
                self.lay_out(f"{release} planned")
                self.assertIn(steps, self.done("show", file))
                changes = json.loads(self.done("show", "-json", file))["resource_changes"]
                self.assertIn(["local_file.sign", ["create", "delete"]],
                              [[item["address"], item["change"]["actions"]] for item in changes])
                self.assertIn('"local_file.sign (destroy)"', self.done("graph", f"-plan={file}"))
                self.assertIn("Apply complete!", self.done("apply", file))
                self.assertIn("Saved the plan", self.done("plan", f"-out={file}"))

    def test_a_plan_that_showed_the_id_of_a_secret_pet_applies_and_hides_it(self) -> None:
        self.lay_out("7fcf6bf planned with a secret")
        told = self.done("show", "saved.plan") + self.done("apply", "saved.plan")
        self.assertIn("1 added, 0 changed, 1 destroyed", told)
        self.assertNotIn("walnut", told)

    def test_a_plan_that_left_objects_with_keys_alone_still_does(self) -> None:
        """Its state also has nulls without a type, which must replace nothing."""
        self.lay_out("7fcf6bf planned")
        self.assertIn("1 added, 0 changed, 0 destroyed", self.done("apply", "saved.plan"))
        self.assertIn("terraform_data.row[0]", self.done("state", "list"))

    def test_a_plan_that_was_worded_otherwise_and_has_a_default_that_is_refused_now(self) -> None:
        """That release also ignored the path of the backend, and left "deprecated" out of the state."""
        self.lay_out("723c31e planned")
        self.assertIn('~ port = 1 -> "2"', self.done("show", "saved.plan"))
        self.done("show", "-json", "saved.plan")
        self.assertIn("0 added, 2 changed, 0 destroyed", self.done("apply", "saved.plan"))

    def test_a_plan_of_format_5(self) -> None:
        self.lay_out("53e460d planned")
        self.assertIn("1 to add, 1 to change, 1 to destroy", self.done("show", "saved.plan"))
        self.assertIn("1 added, 1 changed, 1 destroyed", self.done("apply", "saved.plan"))

    def test_all_of_them_open_under_a_local_backend(self) -> None:
        for name, files in LEFT.items():
            with self.subTest(name):
                self.lay_out(name)
                listed = self.done("state", "list")
                write(self.directory, "place_override.tf", 'terraform {\n  backend "local" { path = "new/kept.tfstate" }\n}\n')
                self.assertEqual(self.done("state", "list"), listed)
                self.assertIn("Apply complete!", self.done("apply", *(files.keys() & {"plan.out", "saved.plan"})))
                shutil.rmtree(self.directory)
                os.mkdir(self.directory)

    def test_a_stack_with_opentofus_build_of_a_provider(self) -> None:
        for source in ("opentofu/random", "registry.opentofu.org/OpenTofu/random"):
            self.stack({"random_pet": {"a": {}}}, terraform={"required_providers": {"random": {"source": source}}})
            self.done("apply")
            self.assertEqual(self.state()["resources"][0]["provider"], 'provider["registry.opentofu.org/opentofu/random"]')
            self.assertIn("1 destroyed", self.done("destroy"))

    def test_an_older_plan_that_would_now_do_something_else_is_shown_with_a_warning(self) -> None:
        for release in ("723c31e", "4f26ef0"):
            self.lay_out(f"{release} planned")
            with mock.patch.object(main, "forces_replacement", lambda *_: True):
                ran = self.run_main("show", "saved.plan")
                self.assertIn("must be replaced", ran.out)
                self.assertIn("It differs from what was saved", " ".join(ran.err.split()))
                self.assertIn("Saved plan is out of date", self.refused("apply", "saved.plan"))

    def test_rewording_the_output_invalidates_no_plan_of_any_format(self) -> None:
        source = (CODE / "main.py").read_text(encoding="utf-8")
        tree = ast.parse(source[source.index("# --- values as text"):source.index("# --- errors and warnings")])
        for node in ast.walk(tree):
            if isinstance(node, ast.Constant) and isinstance(node.value, str):
                node.value = node.value.replace(" ", " so ")
        reworded = compile(tree, "reworded", "exec", __future__.annotations.compiler_flag)  # as main.py has it

        def applies(file: str) -> None:
            with mock.patch.dict(vars(main)):
                exec(reworded, vars(main))
                self.assertIn("Apply so complete!", self.done("apply", file))
            shutil.rmtree(self.directory)
            os.mkdir(self.directory)
        self.stack({"random_pet": {"a": {}}})
        self.done("plan", "-out=today")
        applies("today")
        for name, files in LEFT.items():
            for file in files.keys() & {"plan.out", "saved.plan"}:
                self.lay_out(name)
                applies(file)

    def test_a_damaged_one_says_so(self) -> None:
        self.lay_out("9ad7bf5 planned")
        write(self.directory, "plan.out", LEFT["9ad7bf5 planned"]["plan.out"].replace("autumn", "winter"))
        self.assertIn("The file is damaged: its checksum does not match.", self.refused("apply", "plan.out"))


class Typed(InStack):
    """Options, arguments and environment variables do what they did."""

    def setUp(self) -> None:
        super().setUp()
        self.stack({"terraform_data": {"a": {"input": 1}, "b": {"input": "${terraform_data.a.id}"}}})

    def test_state_out_writes_there_and_leaves_the_old_file(self) -> None:
        self.done("apply")
        before = self.state()
        self.stack({"terraform_data": {"a": {"input": 2}}})
        self.done("apply", "-state-out=new.tfstate")
        self.assertEqual(self.state(), before)
        self.assertEqual([entry["name"] for entry in self.state("new.tfstate")["resources"]], ["a"])
        self.done("taint", "-state-out=marked.tfstate", "terraform_data.b")
        self.assertEqual([self.state("marked.tfstate")["resources"][1]["instances"][0]["status"], self.state()],
                         ["tainted", before])

    def test_backup_names_the_copy_of_the_old_state(self) -> None:
        self.done("apply")
        before = self.state()
        self.done("taint", "-backup=kept", "terraform_data.a")
        self.assertEqual(self.state("kept"), before)
        self.done("untaint", "-backup=-", "terraform_data.a")
        self.assertFalse(os.path.exists(self.path("terraform.tfstate.backup")))
        self.assertIn("The backup cannot be written", self.refused("taint", "-backup=nowhere/x", "terraform_data.a"))
        os.symlink("terraform.tfstate", self.path("terraform.tfstate.backup"))
        self.assertIn("The backup cannot be written", self.refused("taint", "terraform_data.a"))

    def test_state_rm_keeps_a_copy_with_the_time_in_its_name(self) -> None:
        self.done("apply")
        with mock.patch.object(main.time, "time", lambda: 1_800_000_000.5):
            self.done("state", "rm", "terraform_data.b")
            self.done("state", "rm", "terraform_data.a")
        self.assertEqual(sorted(name for name in os.listdir(self.directory) if name.endswith(".backup")),
                         ["terraform.tfstate.1800000000.backup", "terraform.tfstate.1800000001.backup"])

    def test_compact_warnings_have_one_line_each(self) -> None:
        ran = self.run_main("plan", "-compact-warnings", "-target=terraform_data.a")
        self.assertEqual((ran.status, ran.err), (0, "Warning: Resource targeting is in effect\n"))

    def test_version_takes_any_words(self) -> None:
        for words in ("version now", "-v", "version -json x"):
            self.assertIn(main.VERSION, self.done(*words.split()))

    def test_tf_cli_args_stand_before_what_is_typed(self) -> None:
        with mock.patch.dict(os.environ, TF_CLI_ARGS_plan="-target=terraform_data.a -no-color", TF_CLI_ARGS="-lock=false"):
            self.assertIn("Plan: 1 to add", self.done("plan"))
        with mock.patch.dict(os.environ, TF_CLI_ARGS_plan="'"):
            self.assertIn("TF_CLI_ARGS_plan: No closing quotation.", self.refused("plan"))

    def test_a_typo_is_refused_in_a_variable_that_only_minigraph_reads(self):
        self.stack({"terraform_data": {"a": {}}})
        for command in ("review", "order", "diff"):
            with mock.patch.dict(os.environ, {f"TF_CLI_ARGS_{command}": "-failon=risk"}):
                self.assertIn("no option -failon", self.refused(command))
        with mock.patch.dict(os.environ, TF_CLI_ARGS_graph="-failon=risk", TF_CLI_ARGS="-input=false"):
            self.done("graph")

    def test_spellings_of_the_real_tools(self) -> None:
        self.done("apply", "-input=False", "-lock=t", "-parallelism=+3", "-lock-timeout=0", "-target=resource.terraform_data.a")
        self.assertEqual(self.done("state", "list", "--", "resource.terraform_data.a"), "terraform_data.a\n")

    def test_a_state_without_a_configuration_is_drawn(self) -> None:
        self.done("apply")
        os.unlink(self.path("main.tf.json"))
        self.assertIn('"terraform_data.a" [label', self.done("graph"))

    def test_a_configuration_with_errors_ends_order_with_1(self) -> None:
        self.stack({"terraform_data": {"a": {"inptu": 1}}})
        self.assertIn('Did you mean "input"?', self.refused("order"))

    def test_output_raw_wants_a_name(self) -> None:
        self.assertIn("minigraph output -raw NAME", self.refused("output", "-raw"))


class Read(InStack):
    """JSON keys stay."""

    def test_of_version(self) -> None:
        self.assertEqual([*json.loads(self.done("version", "-json"))], ["minigraph_version", "terraform_version", "platform"])

    def test_of_a_shown_plan(self) -> None:
        self.stack({"terraform_data": {"a": {"input": "${local.x}"}, "b": {}}}, locals={"x": "${terraform_data.b.id}"},
                   output={"o": {"value": "x", "sensitive": True, "description": "why"}})
        self.done("plan", "-out=p")
        shown = json.loads(self.done("show", "-json", "p"))
        self.assertEqual(shown["relevant_attributes"], [{"resource": "terraform_data.b", "attribute": ["id"]}])
        configured = shown["configuration"]
        self.assertEqual(configured["provider_config"],
                         {"terraform": {"name": "terraform", "full_name": "terraform.io/builtin/terraform"}})
        first = configured["root_module"]["resources"][0]
        self.assertEqual([first["provider_config_key"], first["schema_version"], first["expressions"]["input"]],
                         ["terraform", 0, {"references": ["local.x"]}])
        self.assertEqual(configured["root_module"]["outputs"]["o"],
                         {"expression": {"constant_value": "x"}, "sensitive": True, "description": "why"})


class Written(InStack):
    """A resource type that a program adds, as the guide describes."""

    def test_it_is_checked_updated_kept_and_recovered(self) -> None:
        class Lamp(main.Provider):
            def update(self, planned: Any, runtime: Any) -> Any:
                return {**planned, "id": f"{planned['id']}+"}

            def create(self, planned: Any, runtime: Any) -> Any:
                if planned["watts"] == 13:
                    raise main.StepError("It flickers", "Thirteen is too few.", {**planned, "id": "half"})
                return {**planned, "id": "lamp"}

            def recover(self, planned: Any, runtime: Any) -> Any:
                return "whole", {**planned, "id": "found"}

        def check(args: Any) -> Any:
            return [main.Problem("watts", "Too bright", "A lamp has 100 watts at most.")] if args["watts"] == 500 else []
        schema = main.Schema({"watts": None}, set(), set(), {"id"}, {"id"}, {"watts": "number", "id": "string"})
        with mock.patch.dict(main.SCHEMAS, lamp=schema), mock.patch.dict(main.PROVIDERS, lamp=Lamp()), \
                mock.patch.dict(main.CHECKS, lamp=check):
            self.stack({"lamp": {"a": {"watts": 500}}})
            self.assertIn("A lamp has 100 watts at most.", self.refused("plan"))
            self.stack({"lamp": {"a": {"watts": 13}}})
            self.assertIn("It flickers", self.refused("apply"))
            self.assertEqual(self.objects(), {"lamp.a": ["tainted"]})
            self.stack({"lamp": {"a": {"watts": 40}}})
            self.done("apply")
            self.stack({"lamp": {"a": {"watts": 60}}})
            self.assertIn("[id=lamp+]", self.done("apply"))
            state, planned = main.State(), main.Instance("lamp", {"watts": 1, "id": None})
            told = main.settle(state, main.Entry("start", "lamp.b", "lamp.b", "create", instance=planned),
                               main.Runtime(lambda seconds: None, lambda: 0.0))
            self.assertIn("was adopted", told)
            self.assertEqual(state.objects["lamp.b"].attributes["id"], "found")
