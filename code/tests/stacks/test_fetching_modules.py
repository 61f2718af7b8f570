"""What -get fetches, keeps and says. The real tool does the work, from this machine alone.

The lines that we read from it are those of "tofu get" 1.11 and "terraform get" 1.15.
"""
import http.server
import json
import os
import select
import shutil
import signal
import subprocess
import sys
import threading
import time
from pathlib import Path
from unittest import mock

import main
from bytecode import MAIN, compiled
from native import Committed, block
from stacks.fetching import WithCache, WithLibrary, bucket, call
from support import PATIENCE
from tables import Specs

BUCKET = "module.m.aws_s3_bucket.b"


class FromGit(WithLibrary):

    def test_both_releases_are_fetched_and_a_second_run_downloads_nothing(self):
        self.assertEqual(([f"replace {BUCKET}"], [], [f"Downloading {self.url}//store?ref=v{n}.0.0" for n in (1, 2)]),
                         self.got(self.bump))
        self.assertEqual(([f"replace {BUCKET}"], [], []), self.got(self.bump))
        self.assertEqual(["main.tf"], os.listdir(self.path("new")))
        self.assertEqual(2, len(self.entries()))
        self.assertEqual([], list(self.cache.rglob(".git")))

    def test_a_call_whose_download_another_takes_its_source_from_is_fetched_too(self):
        text = call("./.terraform/modules/kit/store", 'name = "«a¦b»"') + call(f"{self.url}?ref=v1.0.0", name="kit")
        self.assertEqual(([f"replace {BUCKET}"], []), self.got(text)[:2])

    def test_a_download_for_other_values_of_get_env_serves_the_plain_run_too(self):
        module = block('variable "name"') + call(f"{self.url}//store?ref=v1.0.0", "name = lower(var.name)")
        for name, changes in (("«a¦A»", []), ("«a¦b»", [f"replace {BUCKET}"])):
            unit = f'inputs = {{ name = "{name}", unused = get_env("STAGE", "") }}\n'
            self.assertEqual((changes, []), self.got({"main.tf": module, "terragrunt.hcl": unit})[:2])

    def test_a_release_that_is_computed_is_a_bump_too(self):
        text = block("locals", 'v = "«v1.0.0¦v2.0.0»"') + call(f"{self.url}//store?ref=${{local.v}}")
        self.assertEqual([f"replace {BUCKET}"], self.got(text)[0])
        self.assertIn("-get", self.answer(text)["not_compared"][0]["fix"])

    def test_each_caller_of_a_wrapper_gets_its_own_release(self):
        texts = {"main.tf": call("./outer", 'v = "v1.0.0"', name="a") + call("./outer", 'v = "«v1.0.0¦v2.0.0»"', name="b"),
                 "outer/main.tf": block('variable "v"') + call("../inner", "v = var.v", name="in"),
                 "inner/main.tf": block('variable "v"') + call(f"{self.url}//store?ref=${{var.v}}")}
        self.assertEqual(([f"replace module.b.module.in.{BUCKET}"], []), self.got(texts)[:2])

    def test_a_module_whose_output_feeds_the_change_is_fetched_too(self):
        self.release("o1", {"names/main.tf": block('output "name"', 'value = "a"')})
        text = call(f"{self.url}//names?ref=o1") + block("aws_s3_bucket.own", 'bucket = «"a"¦module.m.name»')
        self.assertEqual(([], []), self.got(text)[:2])
        self.assertIn("-get", self.answer(text)["not_compared"][0]["fix"])

    def test_a_call_that_is_told_the_name_of_a_changed_file_is_fetched(self):
        self.release("f1", {"files/main.tf": block('variable "name"') + block("aws_s3_bucket.b", "bucket = file(var.name)")})
        for written in ('"data/a.txt"', '"./data/a.txt"', "local.p"):
            texts = {"main.tf": block("locals", 'p = "${path.module}/data/a.txt"')
                     + call(f"{self.url}//files?ref=f1", f"name = {written}"), "data/a.txt": "«a¦b»"}
            self.assertEqual(([f"replace {BUCKET}"], []), self.got(texts)[:2], written)
            (part,) = self.answer(texts)["not_compared"]
            self.assertRegex(f"{part['reason']} {part['fix']}", "may read data/a.txt.*-get")

    def test_a_part_of_the_name_is_enough_for_a_doubt_and_other_texts_are_not(self):
        for written, doubts in (('"data/a"', 1), ('"${terraform.workspace}.txt"', 1), ('["other/a.txt", "/", "*", ""]', 0)):
            texts = {"main.tf": call(f"{self.url}//store?ref=nowhere", f"name = {written}"), "data/a.txt": "«a¦b»"}
            self.assertEqual(doubts, len(self.answer(texts)["not_compared"]), written)

    def test_a_file_that_nothing_here_reads_may_be_for_any_module(self):
        self.release("f1", {"files/main.tf": block("aws_s3_bucket.b", 'bucket = file("${path.root}/a.txt")')})
        self.assertEqual([f"replace {BUCKET}"], self.got({"main.tf": call(f"{self.url}//files?ref=f1"), "a.txt": "«a¦b»"})[0])
        text = call(f"{self.url}//store?ref=nowhere") + block("terraform_data.a", 'input = file("a.txt")')
        self.assertEqual((["update terraform_data.a"], [], []), self.got({"main.tf": text, "a.txt": "«a¦b»"}))

    def test_a_call_that_goes_may_hold_data_until_it_is_fetched(self):
        text = call(f"{self.url}//store?ref=v1.0.0", "count = «1¦0»")
        (part,) = self.answer(text)["not_compared"]
        self.assertRegex(f"{part['reason']} {part['fix']}", "whether it holds data.*-get")
        self.assertEqual((["delete module.m[0].aws_s3_bucket.b"], []), self.got(text)[:2])

    def test_a_call_that_the_change_cannot_affect_is_left_alone(self):
        other = call(f"{self.url}//store?ref=nowhere", name="other")
        self.assertEqual([], self.got(self.bump + other)[1])

    def test_a_branch_is_resolved_once_in_each_run_and_the_answer_says_to_what(self):
        self.release("v3.0.0", {"second/main.tf": bucket("")})
        text = call(f"{self.url}//store?ref=trunk", 'name = "«a¦b»"') + call(
            f"{self.url}//second?ref=trunk", 'name = "«a¦b»"', name="n")
        for _ in range(2):
            changes, _, lines = self.got(text)
            self.assertEqual((2, 1), (len(changes), len(lines)))
        commit = self.in_library("rev-parse HEAD")
        self.assertEqual([{"source": f"{self.url}?ref=trunk", "version": "", "resolved": commit}], self.document["modules"])
        self.assertIn(f"resolved to {commit}", self.compared(text, "-get").out)
        self.assertEqual([], self.entries())

    def test_a_tag_that_stands_for_the_latest_of_its_line_is_not_kept(self):
        self.in_library("tag v2")
        self.got(call(f"{self.url}//store?ref=v2", 'name = "«a¦b»"'))
        self.assertEqual([], self.entries())

    def test_modules_inside_are_fetched_too_although_the_tool_refuses_the_outer_one(self):
        needs = block("terraform", 'required_version = "< 0.13"', block(
            "required_providers", 'aws = { source = "hashicorp/aws", configuration_aliases = [aws.x] }'))
        for number in (1, 2):
            self.release(f"o{number}", {"outer/main.tf": needs + call(f"{self.url}//store?ref=v{number}.0.0", name="in")})
        self.assertEqual((["replace module.m.module.in.aws_s3_bucket.b"], []),
                         self.got(call(f"{self.url}//outer?ref=«o1¦o2»"))[:2])

    def test_the_path_of_a_module_stays_and_its_files_are_read(self):
        text = block("terraform_data.p", "input = path.module") + block("terraform_data.f", 'input = file("${path.module}/a")')
        for number in "12":
            self.release(f"f{number}", {"files/main.tf": text, "files/a": number})
        self.assertEqual(["update module.m.terraform_data.f"], self.got(call(f"{self.url}//files?ref=«f1¦f2»"))[0])

    def test_a_changed_file_in_it_that_may_be_read_is_named(self):
        for number in "12":
            self.release(f"f{number}", {"files/main.tf": block("data.archive_file.a", 'source_dir = "${path.module}"'),
                                        "files/a.py": number})
        self.assertIn("It may read .terraform/modules/m/files/a.py", self.got(call(f"{self.url}//files?ref=«f1¦f2»"))[1][0])

    def test_the_source_of_a_unit_is_fetched(self):
        unit = {"terragrunt.hcl": block("terraform", f'source = "{self.url}//store?ref=«v1.0.0¦v2.0.0»"')}
        self.assertEqual((["replace aws_s3_bucket.b"], []), self.got(unit)[:2])
        self.assertIn("-get", self.answer(unit)["not_compared"][0]["fix"])

    def test_a_file_of_the_download_stays_where_a_generate_block_says_skip(self):
        fallback = block('generate "g"', 'path = "main.tf"', 'if_exists = "skip"', 'contents = "# empty"')
        unit = block("terraform", f'source = "{self.url}//store?ref=v1.0.0"') + 'inputs = { name = "«a¦b»" }\n'
        self.assertEqual(["replace aws_s3_bucket.b"], self.got({"terragrunt.hcl": unit + fallback})[0])

    def test_one_that_fails_is_named_once(self):
        for source, words in (("store?ref=«v1.0.0¦v9»", "could not be fetched. .*v9"),
                              ("«store¦nothing»?ref=v1.0.0", "has no folder nothing")):
            (reason,) = self.got(call(f"{self.url}//{source}"))[1]
            self.assertRegex(reason, words)
            self.assertFalse(self.document["complete"])

    def test_two_runs_may_meet(self):
        self.compared(self.bump)
        command = [sys.executable, "-c", "import main; main.command()", "diff", "-get", "-json", "old", "new"]
        environment = {**os.environ, "PYTHONPATH": os.path.dirname(compiled(MAIN))}
        runs = [subprocess.Popen(command, cwd=self.directory, env=environment, stdout=subprocess.PIPE,
                                 stderr=subprocess.DEVNULL) for _ in range(3)]
        self.assertEqual([BUCKET] * 3, [json.loads(each.communicate()[0])["changes"][0]["address"] for each in runs])
        self.assertEqual(2, len(self.entries()))


class ExactlyWhatWasAskedFor(WithLibrary):

    def test_a_damaged_entry_is_fetched_again(self):
        self.got(self.bump)
        for damage in (Path.unlink, lambda path: path.write_text(path.read_text().replace("x-", "  ") + "#")):
            for path in list(self.cache.rglob("main.tf")):
                damage(path)
            changes, _, lines = self.got(self.bump)
            self.assertEqual(([f"replace {BUCKET}"], 2), (changes, len(lines)))
            self.assertEqual([], self.got(self.bump)[2])

    def test_a_branch_is_not_kept_even_if_a_tag_has_its_name(self):
        for words in ("tag next", "branch next"):
            self.in_library(words)
        self.got(call(f"{self.url}//store?ref=«v1.0.0¦next&depth=1»"))
        self.assertEqual(1, len(self.entries()))

    def test_nothing_tells_what_was_applied_from_a_branch_that_is_replaced(self):
        for tag, changes in (("v2.0.0", []), ("v1.0.0", [False])):
            _, reasons, _ = self.got(call(f"{self.url}//store?ref=«trunk¦{tag}»"))
            self.assertIn("Nothing tells which version of", reasons[0])
            self.assertEqual(changes, [each["sure"] for each in self.document["changes"]])

    def test_the_same_holds_if_the_module_becomes_a_local_one(self):
        texts = {"main.tf": call(f"«{self.url}//store?ref=trunk¦./m»"), "m/main.tf": f"«¦{bucket('x-')}»"}
        self.assertIn("Nothing tells which version of", self.got(texts)[1][0])

    def test_the_same_holds_for_the_source_of_a_unit(self):
        unit = block("terraform", f'source = "{self.url}//store?ref=«trunk¦v2.0.0»"')
        self.assertIn("Nothing tells which version of", self.got({"terragrunt.hcl": unit})[1][0])

    def test_a_branch_that_stays_raises_no_doubt(self):
        self.assertEqual(([f"replace {BUCKET}"], []), self.got(call(f"{self.url}//store?ref=trunk", 'name = "«a¦b»"'))[:2])

    def test_a_module_that_calls_itself_is_refused_at_once(self):
        for tag, inner in (("round", f"{self.url}//self?ref=round"), ("local", "./")):
            self.release(tag, {"self/main.tf": call(inner, name="a") + call(inner, name="b")})
            with mock.patch.object(main, "has_come_round", wraps=main.has_come_round) as watch:
                for _ in ("fetched", "from the cache"):
                    ran = self.compared(block("aws_vpc.a") + f"«¦{call(f'{self.url}//self?ref={tag}')}»", "-get")
                    self.assertEqual(1, ran.status)
                    self.assertIn("Module calls itself", ran.err)
            self.assertTrue(main.has_come_round(*watch.call_args.args), "the tool was not ended at once")

    def test_git_is_told_to_ignore_the_cache(self):
        self.got(self.bump)
        self.assertEqual("*\n", (self.cache / ".gitignore").read_text())


class SinceARevision(WithLibrary, Committed):

    def test_each_question_takes_it_and_a_stale_download_is_passed_over(self):
        self.commit({"main.tf": call(f"{self.url}//store?ref=v1.0.0"), ".gitignore": ".terraform"})
        record = {"Key": "m", "Dir": ".terraform/modules/m/store", "Source": f"{self.url}//store?ref=v1.0.0"}
        self.files({"main.tf": call(f"{self.url}//store?ref=v2.0.0"), ".terraform/modules/m/store/main.tf": bucket(""),
                    ".terraform/modules/modules.json": {"Modules": [record]}})
        for command in ("review", "order", "why", "graph"):
            self.assertIn("aws_s3_bucket.b", self.run_main(command, "-since=HEAD", "-get").out, command)
        self.assertEqual(2, self.run_main("review", "-since=HEAD", "-get").status)

    def test_it_brings_the_edit_behind_a_plan(self):
        self.commit({"main.tf": call(f"{self.url}//store?ref=v1.0.0")})
        self.files({"main.tf": call(f"{self.url}//store?ref=v2.0.0"), "plan.txt": (
            f'Terraform will perform the following actions:\n\n  # {BUCKET} must be replaced\n-/+ resource "aws_s3_bucket"'
            ' "b" {\n      ~ bucket = "a" -> "x-a" # forces replacement\n    }\n\nPlan: 1 to add, 0 to change, 1 to destroy.\n')})
        self.assertIn("store/main.tf:5", self.done("why", "-plan=plan.txt", "-since=HEAD", "-get"))


class FromARegistry(WithLibrary):

    def setUp(self):
        super().setUp()
        url = self.url

        class Registry(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                *_, version, last = self.path.split("/")
                listed = json.dumps({"modules": [{"versions": [{"version": "1.0.0"}, {"version": "2.0.0"}]}]}).encode()
                self.send_response(200 if last == "versions" else 204)
                self.send_header("X-Terraform-Get", f"{url}//store?ref=v{version}")
                self.end_headers()
                self.wfile.write(listed if last == "versions" else b"")

            def log_message(self, *_):
                pass
        server = http.server.HTTPServer(("127.0.0.1", 0), Registry)
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        (self.outside / "rc").write_text(block('host "modules.example.com"', (
            f'services = {{ "modules.v1" = "http://127.0.0.1:{server.server_port}/v1/" }}')))
        os.environ["TF_CLI_CONFIG_FILE"] = str(self.outside / "rc")

    def test_a_range_is_resolved_and_its_release_is_kept(self):
        source = "modules.example.com/acme/store/aws"
        self.assertEqual([f"replace {BUCKET}"], self.got(call(source, 'version = "«1.0.0¦>= 1.0»"'))[0])
        self.assertEqual([{"source": source, "version": ">= 1.0", "resolved": "2.0.0"}], self.document["modules"])
        self.assertEqual(([f"replace {BUCKET}"], [], []), self.got(call(source, 'version = "«= 1.0.0¦2.0.0»"')))

    def test_the_old_side_of_a_raised_range_is_the_newest_release_that_only_it_allows(self):
        def changes(versions):
            found, reasons, _ = self.got(call("modules.example.com/acme/store/aws", f'version = "«{versions}»"'))
            return ", ".join(found + reasons) or "nothing"
        self.agree(f"""
            >= 1.0¦>= 2.0  ->  replace {BUCKET}
            >= 1.0¦> 1.0.0  ->  replace {BUCKET}
            ~> 1.0¦~> 2.0  ->  replace {BUCKET}
            >= 1.5¦>= 2.0  ->  nothing
            >= 2.0¦>= 1.0  ->  nothing
            2.0¦>= 2.0  ->  nothing""", changes)
        changes(">= 1.0¦>= 2.0")
        self.assertEqual([(">= 1.0, < 2.0", "1.0.0"), (">= 2.0", "2.0.0")],
                         [(each["version"], each["resolved"]) for each in self.document["modules"]])

    def test_that_holds_also_if_the_call_is_renamed_and_its_objects_are_moved(self):
        moved = block("moved", f"from = {BUCKET}", "to = module.n.aws_s3_bucket.b")
        text = call("modules.example.com/acme/store/aws", 'version = ">= «1¦2».0"', name="«m¦n»") + f"«¦{moved}»"
        self.assertEqual(["replace module.n.aws_s3_bucket.b"], self.got(text)[0])

    def test_it_holds_only_for_the_environment_that_raises_the_range(self):
        stack = block('variable "v"') + block('variable "n"') + call("modules.example.com/acme/store/aws", "version = var.v")
        self.got({"main.tf": stack + block("terraform_data.a", "input = var.n"),
                  "dev.tfvars": 'v = ">= «1¦2».0"\nn = 1', "prod.tfvars": 'v = ">= 1.0"\nn = «1¦2»'})
        replaced = [each for each in self.document["changes"] if each["action"] == "replace"]
        self.assertEqual(["dev.tfvars"], [each["environment"] for each in replaced])

    def test_a_range_that_gives_way_to_another_source_is_open(self):
        old = call("modules.example.com/acme/store/aws", 'version = ">= 1.0"')
        new = call(f"{self.url}//store?ref=v2.0.0")
        self.assertIn("Nothing tells which version of", self.got(f"«{old}¦{new}»")[1][0])

    def test_a_unit_may_name_it(self):
        unit = block("terraform", 'source = "tfr://modules.example.com/acme/store/aws?version=«1¦2».0.0"')
        self.assertEqual(["replace aws_s3_bucket.b"], self.got({"terragrunt.hcl": unit})[0])


class BehindAVersionManager(WithCache):

    def test_the_tool_starts_where_the_command_does_and_works_in_an_empty_folder(self):
        self.tool(f"echo $start > '{self.outside}/start'; ls > '{self.outside}/files'")
        self.got(call("git::file:///nowhere?ref=«v1¦v2»"))
        self.assertTrue(os.path.samefile(self.directory, (self.outside / "start").read_text().strip()))
        self.assertEqual(["main.tf", "printed"], (self.outside / "files").read_text().split())


class WhenTheToolFails(WithCache):
    """A script stands in for the tool, so nothing here leaves the machine."""

    BUMP = call("git::https://user:hunter2@git.example.invalid/a.git?ref=«v1¦v2»&sshkey=c2VjcmV0")

    def test_without_the_option_nothing_runs_and_the_advice_names_it(self):
        self.tool(f"touch '{self.outside}/ran'")
        self.assertIn("-get", self.answer(self.BUMP)["not_compared"][0]["fix"])
        self.assertEqual(["tofu"], os.listdir(self.outside))

    def test_one_that_fails_blocks_only_a_change_that_reaches_its_module(self):
        self.tool("echo 'Error: Failed'; exit 1")
        for ref, verdict in (("v1", "pass"), ("«v1¦v2»", "risk")):
            self.got({"main.tf": call(f"git::file:///nowhere?ref={ref}"), ".tool-versions": "nodejs «1¦2»"})
            self.assertEqual(verdict, self.document["verdict"])

    def test_logins_are_hidden(self):
        self.tool("echo 'Error: Failed'; tr -d ' ' < main.tf; exit 1")
        ran = self.compared(self.BUMP, "-get")
        self.assertIn("could not be fetched. Failed", ran.out)
        self.assertNotRegex(ran.out + ran.err, "hunter2|c2VjcmV0")

    def test_one_that_hangs_is_ended(self):
        self.tool("sleep 600")
        os.environ["MINIGRAPH_GET_SECONDS"] = "0"
        self.assertIn("It took more than 0 s", self.got(self.BUMP)[1][0])
        self.assertEqual([], self.entries())

    def test_however_the_run_is_stopped_no_download_goes_on_and_no_login_stays(self):
        os.mkfifo(self.outside / "alive")
        self.tool(f"exec 3> '{self.outside}/alive'; sleep 600")
        self.compared(self.BUMP)
        for number in (signal.SIGTERM, signal.SIGHUP, signal.SIGKILL):
            with subprocess.Popen([sys.executable, "-c", "import main; main.command()", "diff", "old", "new", "-get"],
                                  cwd=self.directory, env={**os.environ, "PYTHONPATH": os.path.dirname(compiled(MAIN))},
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
                with open(self.outside / "alive") as pipe:  # it opens when a download has begun, and ends with the last
                    process.send_signal(number)
                    self.assertTrue(select.select([pipe], [], [], PATIENCE)[0], number)
            for _ in range(20 * PATIENCE):
                time.sleep(0.05 if self.entries() else 0)
            self.assertEqual([], self.entries())

    def test_what_a_power_cut_has_left_goes_with_the_next_run(self):
        (self.cache / "scratch-old").mkdir(parents=True)
        (self.cache / "scratch-old" / "main.tf").write_text("hunter2")
        self.tool("exit 1")
        self.got(self.BUMP)
        self.assertEqual([], self.entries())

    def test_one_that_is_not_installed_is_named(self):
        with mock.patch.object(shutil, "which", lambda name: None):
            self.assertIn("Neither tofu nor terraform is installed.", self.got(self.BUMP)[1][0])

    def test_a_cache_that_cannot_be_written_does_not_stop_it(self):
        self.tool("mkdir -p .terraform/modules/m; echo '- m in .terraform/modules/m'")
        os.environ["XDG_CACHE_HOME"] = str(self.outside / "tofu")
        self.assertIn("Downloads are not kept", self.got(self.BUMP)[2][0])

    def test_the_option_needs_a_change_and_a_limit_in_seconds(self):
        self.assertIn("-get needs -since", self.refused("review", "-get"))
        os.environ["MINIGRAPH_GET_SECONDS"] = "soon"
        self.assertIn('cannot be "soon"', self.compared(self.BUMP, "-get").err)


class AMountedDownload(Specs):

    def test_each_question_goes_to_the_disk_that_has_the_path(self):
        self.files({"download/a.tf": ""})
        os.symlink("a.tf", self.path("download/link.tf"))
        repository = mock.Mock(is_alone=False, **{"is_ignored.return_value": True, "is_in_submodule.return_value": True,
                                                  "link_target.return_value": "own.tf"})
        disk = main.MountedDisk(repository)
        disk.mount("/stack/.terraform/modules/m", self.path("download"))
        answers = [(disk.link_target(path), disk.is_ignored(path), disk.is_in_submodule(path))
                   for path in ("/stack/link.tf", "/stack/.terraform/modules/m/link.tf")]
        self.assertEqual([("own.tf", True, True), ("a.tf", False, False)], answers)


class Constraints(Specs):
    """tools/real_tools/judge.py draws more of these for the real tool."""

    def test_modules_and_providers_have_rules_of_their_own(self):
        def allowed(row):
            constraints, version = row.split(" takes ")
            kinds = {"modules": main.module_allows, "providers": main.allows}
            return " ".join(name for name, allows in kinds.items() if allows(constraints, version)) or "neither"
        self.agree("""
            >= 1.0 takes 3.0.0-rc1  ->  neither
            3.0.0-rc1 takes 3.0.0-rc1  ->  modules providers
            >= 3.0.0-rc.2 takes 3.0.0-rc.10  ->  modules
            3.0.0-rc1, >= 3.0.0-rc.2 takes 3.0.0-rc1  ->  modules
            >= 3.0.0-rc1 takes 3.1.0-rc1  ->  neither
            != 3.0.0 takes 3.0.0-rc1  ->  modules
            ~> 3.0.0-rc1 takes 3.0.0  ->  providers
            ~> 5 takes 6.0.0  ->  modules
            ~> 5.1, != 5.3.0 takes 5.4.2  ->  modules providers
            about 5 takes 5.0.0  ->  neither""", allowed)


class EachDoubtAboutADownloadEarnsItsPlace(WithLibrary):

    def is_needed(self, mechanism, text):
        self.assertEqual("risk", self.answer(text, "-get")["verdict"])
        sources = [each for each in main.UNCHECKED_SOURCES if each.__name__ != mechanism]
        with mock.patch(f"main.{mechanism}", lambda *_: []), mock.patch("main.UNCHECKED_SOURCES", sources):
            self.assertEqual("pass", self.answer(text, "-get")["verdict"])

    def test_a_branch_may_have_been_applied_at_any_commit(self):
        self.is_needed("untold_versions", call(f"{self.url}//store?ref=«trunk¦v2.0.0»"))

    def test_a_script_in_a_module_may_decide_a_name(self):
        text = block("data.external.e", 'program = ["sh", "${path.module}/name.sh"]') + bucket("${data.external.e.result.a}")
        for tag in ("v3.0.0", "v4.0.0"):
            self.release(tag, {"store/main.tf": text, "store/name.sh": f"echo {tag}"})
        self.is_needed("differing_downloads", call(f"{self.url}//store?ref=«v3.0.0¦v4.0.0»"))
