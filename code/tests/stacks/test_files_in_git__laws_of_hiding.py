"""Where a value comes from decides whether it is hidden. How it looks decides nothing."""
import json
import os
import re
import sys
from unittest import mock

from native import ROOT_MODULE, Committed, block
from support import IS_WHOLE, main, run, sampled, temporary_directory, unwrapped, write

FORMS = ("review -all", "review -json", "review -format=markdown", "review -format=sarif",
         "diff -all", "diff -json", "why", "why -json", "order", "order -json", "graph",
         "graph -json", "graph -format=html", "graph -format=svg", "graph -format=mermaid")
CANARY, PIECE = "plumquincefig", "quince"  # plain letters, so that no guess can hide it
VARIABLE = block('variable "v"', 'default = "FILL"')
LOCAL = block("locals", 'v = "FILL"')
UNIT = 'inputs = {\n  v = VALUE\n}\n'
INCLUDING = block('include "job"', 'path = "local.hcl"')
GENERATING = block('generate "v"', 'path = "v_generated.tf"', 'if_exists = "overwrite"',
                   'contents = "locals {\\n v = \\"FILL\\"\\n}\\n"')
GIVER = {"m.tf": block('module "giver"', 'source = "./giver"'),
         "giver/main.tf": block('output "v"', 'value = "FILL"')}


def bucket(*lines, name="a"):
    return block(f"aws_s3_bucket.{name}", *lines)


def filled_in(expression, files):
    """Return a way on which a job writes over the placeholder of committed files."""
    return expression, files, files


def unit_with(value):
    return {"v.tf": VARIABLE.replace("FILL", "unset"), "terragrunt.hcl": UNIT.replace("VALUE", value)}


# Each way in has an expression, what is committed, and what a job writes. FILL is the canary there.
WAYS = {
    "ignored tfvars": ("var.v", {"v.tf": VARIABLE}, {"local.auto.tfvars": 'v = "FILL"\n'}),
    "untracked tfvars": ("var.v", {"v.tf": VARIABLE}, {"job.auto.tfvars.json": '{"v": "FILL"}'}),
    "ignored local": ("local.v", {}, {"local.tf": LOCAL}),
    "override": ("local.v", {"v.tf": LOCAL}, {"override.tf": LOCAL}),
    "shell": ("var.v", {"v.tf": VARIABLE}, {"$TF_VAR_v": "FILL"}),
    "nonsensitive": ("nonsensitive(var.v)", {"v.tf": VARIABLE}, {"$TF_VAR_v": "FILL"}),
    "ignored data": ('jsondecode(file("local.json")).v', {}, {"local.json": '{"v": "FILL"}'}),
    "filled-in local": filled_in("local.v", {"v.tf": LOCAL}),
    "filled-in default": filled_in("var.v", {"v.tf": VARIABLE}),
    "filled-in data": filled_in('yamldecode(file("v.yaml")).v', {"v.yaml": "v: FILL\n"}),
    "filled-in module": filled_in("module.giver.v", GIVER),
    "filled-in inputs": filled_in("var.v", unit_with('"FILL"')),
    "filled-in generate": filled_in("local.v", {"terragrunt.hcl": GENERATING}),
    "inputs from the shell": ("var.v", unit_with('get_env("JOB_V", "")'), {"$JOB_V": "FILL"}),
    "inputs from an ignored file": ("var.v", unit_with('file("local.txt")'), {"local.txt": "FILL"}),
    "inputs from an ignored config": (
        "var.v", unit_with('read_terragrunt_config("local.hcl").locals.v'), {"local.hcl": LOCAL}),
    "ignored include": ("var.v", {"v.tf": VARIABLE, "terragrunt.hcl": INCLUDING},
                        {"local.hcl": UNIT.replace("VALUE", '"FILL"')})}

# Each way out has @ for the expression. The change is «OLD¦NEW», and it edits local.stage.
USES = {
    "value": bucket('bucket = "${local.stage}${upper(@)}"'),
    "former value": bucket('bucket = «upper(@)¦"plain"»'),
    "instance key": bucket("for_each = toset([@, upper(@)])", "bucket = local.stage"),
    "lost instance": bucket('for_each = toset([«upper(@)¦"plain"»])', "bucket = each.key"),
    "key of a module": block('module "m"', 'source = "./plain"', "for_each = toset([upper(@)])",
                             "name = local.stage"),
    "map key": bucket('bucket = "a"', "tags = { (upper(@)) = local.stage }")
    + block("terraform_data.a", "triggers_replace = { (upper(@)) = local.stage }"),
    "former map key": block("locals", "map = { a = 1«, (upper(@)) = 2¦» }")
    + block("terraform_data.a", "triggers_replace = local.map"),
    "missing key": bucket('bucket = local.stage == "old" ? "a" : { a = "a" }[upper(@)]'),
    "repeated key": bucket('tags = { for n in local.stage == "old" ? [1] : [1, 2] : jsonencode({ a = upper(@) }) => n }'),
    "missing key in quotes": bucket('bucket = local.stage == "old" ? "a" : { a = "a" }[jsonencode({ a = upper(@) })]'),
    "wrong number": bucket('bucket = local.stage == "old" ? "a" : tonumber(upper(@))'),
    "wrong address": bucket('bucket = local.stage == "old" ? "a" : cidrhost(upper(@), 1)'),
    "wrong count": bucket('count = local.stage == "old" ? 1 : upper(@)', 'bucket = "a"'),
    "key twice": bucket('bucket = "a"', 'tags = { for each in [1«¦, 2»] : upper(@) => each }'),
    "path": bucket('bucket = local.stage == "old" ? "a" : file("${upper(@)}.txt")'),
    "validation": block('module "m"', 'source = "./checked"', 'name = "${local.stage}${upper(@)}"'),
    "precondition": bucket('bucket = "a"', block("lifecycle", block(
        "precondition", 'condition = local.stage == "old"', 'error_message = "Bad ${upper(@)}."'))),
    "provider": block('provider "aws"', 'region = "${local.stage}${@}"') + bucket('bucket = "a"'),
    "import": bucket("bucket = local.stage") + block("import", "to = aws_s3_bucket.a", "id = @"),
    "lookup": block('data "aws_vpc" "a"', 'tags = { Name = "${local.stage}${upper(@)}" }')
    + block("aws_subnet.a", "vpc_id = data.aws_vpc.a.id"),
    "same name": bucket("bucket = upper(@)") + "«¦" + bucket("bucket = upper(@)", name="b") + "»",
    "rename": block("aws_sqs_queue.«a¦b»", "name = upper(@)"),
    "name in use": block("aws_sqs_queue.a", "name = upper(@)", 'fifo_queue = «false¦true»',
                         block("lifecycle", "create_before_destroy = true")),
    "switch": block("locals", "mode = upper(@)")
    + bucket('count = local.mode == "" || local.stage == "old" ? 1 : 0', 'bucket = "a"')}
MODULES = {"plain/main.tf": block('variable "name"') + bucket("bucket = var.name"),
           "checked/main.tf": bucket("bucket = var.name") + block('variable "name"', block(
               "validation", 'condition = startswith(var.name, "old")',
               'error_message = "Bad: ${var.name}."'))}


class InJob(Committed):

    def setUp(self):
        super().setUp()
        os.environ["CI"] = "true"

    def change(self, files):
        for side in (r"\1", r"\2"):
            self.commit({".gitignore": "local*\n", **{
                name: re.sub("(?s)«(.*?)¦(.*?)»", side, text) for name, text in files.items()}})

    def told(self, form):
        ran = self.run_main(*form.split(), "-since=HEAD~")
        return f"{ran.out}{ran.err}exit {ran.status}"


class AnIgnoredFileWhoseValuesDecideNothing(InJob):
    STACK = (ROOT_MODULE + block('variable "spare"', "default = []")
             + block('variable "api_token"', "default = []")
             + bucket('for_each = toset(["audit2024"])', 'bucket = "«logs¦trail»-${each.key}"')
             + block("terraform_data.Build01", 'input = [aws_s3_bucket.a, filemd5("local.js")]'))

    def changes_no_byte(self, name, text):
        def outputs(words):
            self.files({"customer01/local.js": "run()\n",
                        f"customer01/{name}": text.replace("WORDS", json.dumps(words))})
            return {form: self.told(form) for form in (FORMS[0], *sampled(FORMS[1:], 2))}
        self.change({"customer01/main.tf": self.STACK})
        plain = outputs(["nothing"])
        words = sorted({*re.findall(r"[\w-]+", " ".join(plain.values()))})
        self.assertIn("logs-audit2024", words)
        self.assertEqual(plain, outputs(words))

    def test_changes_no_byte_as_a_tfvars_file(self):
        self.changes_no_byte("local.auto.tfvars", "spare = WORDS\n")

    def test_changes_no_byte_as_the_value_of_a_token(self):
        self.changes_no_byte("local.auto.tfvars", "api_token = WORDS\n")

    def test_changes_no_byte_as_a_configuration_file(self):
        self.changes_no_byte("local.tf", block("locals", "spare = WORDS"))

    def test_changes_no_byte_as_a_built_script(self):
        self.changes_no_byte("local.js", "run(WORDS)\n")


class AValueThatIsInNoCommit(InJob):

    def leaks(self, way, use, forms):
        expression, committed, of_job = WAYS[way]
        modules = {name: text for name, text in MODULES.items() if name.split("/")[0] in USES[use]}
        self.change({"main.tf": ROOT_MODULE + block("locals", 'stage = "«old¦new»"'), **committed,
                     "uses.tf": USES[use].replace("@", expression), **modules})
        given = {name: text.replace("FILL", CANARY) for name, text in of_job.items()}
        os.environ.update({name[1:]: text for name, text in given.items() if name[0] == "$"})
        self.files({name: text for name, text in given.items() if name[0] != "$"})
        found = {form: re.search(f"(?is).{{0,90}}{PIECE}.{{0,20}}", self.told(form)) for form in forms}
        return {form: each[0] for form, each in found.items() if each}

    def test_is_in_no_output_whichever_way_it_comes_and_goes(self):
        """Each way in meets two ways out, and each way out meets two ways in."""
        for turn in sampled(range(2 * len(USES)), 6):
            way, use = [*WAYS][turn % len(WAYS)], [*USES][turn % len(USES)]
            with self.subTest(way=way, use=use):
                self.doCleanups()
                self.setUp()
                self.assertEqual({}, self.leaks(way, use, FORMS[turn % 2:8:2] + FORMS[12:13]))


def replaced(*lines):
    return block("terraform_data.a", *lines)


class AValueThatOnlyTheJobOfAPlanHas(InJob):
    """The base was applied with one canary, and the change is planned with another."""

    READING = block('data "local_file" "v"', 'filename = "local.txt"')
    WAYS = {
        "shell": ("var.v", {"v.tf": VARIABLE}, {"$TF_VAR_v": "FILL"}),
        "option": ("var.v", {"v.tf": VARIABLE}, {"-var": "v=FILL"}),
        "outside file": ("var.v", {"v.tf": VARIABLE}, {"-var-file": 'v = "FILL"\n'}),
        "data source": ("data.local_file.v.content", {"v.tf": READING}, {"local.txt": "FILL"}),
        **{name: WAYS[name] for name in ("ignored tfvars", "ignored local", "ignored data", "filled-in local")}}
    USES = (replaced('triggers_replace = "${local.stage}${upper(@)}"')
            + block("terraform_data.b", "triggers_replace = [@, local.stage]")
            + block("terraform_data.c", "for_each = toset([@, upper(@)])", "triggers_replace = local.stage")
            + block("terraform_data.d", "triggers_replace = { (upper(@)) = local.stage }")
            + block("terraform_data.e", "triggers_replace = terraform_data.f.output")
            + block("terraform_data.f", "input = upper(@)")
            + block('module "m"', 'source = "./m"', "for_each = toset([title(@)])"))
    FORMS = ("review -all", "review -json", "review -format=markdown", "review -format=sarif", "why -all", "why -json",
             "order -all", "order -json", "graph", "graph -format=html", "graph -format=svg", "graph -format=mermaid")

    def give(self, of_job, value):
        """Do what the job does, and return its options."""
        options = []
        for name, text in of_job.items():
            text = text.replace("FILL", value)
            if name == "-var-file":
                write(self.outside, "job.tfvars", text)
                text = f"{self.outside}/job.tfvars"
            if name[0] == "$":
                os.environ[name[1:]] = text
            elif name[0] == "-":
                options.append(f"{name}={text}")
            else:
                self.files({name: text})
        return options

    def planned(self, expression, committed, of_job):
        self.outside = self.enterContext(temporary_directory())
        files = {".gitignore": "local*\n*terraform.tfstate*\n", "m/main.tf": replaced(), **committed,
                 "main.tf": self.USES.replace("@", expression), "stage.tf": block("locals", 'stage = "old"')}
        self.commit(files)
        self.done("apply", *self.give(of_job, f"old{CANARY}"))
        self.commit({**files, "stage.tf": block("locals", 'stage = "new"')})
        options = self.give(of_job, f"new{CANARY}")
        self.done("plan", "-out=local.tfplan", *options)
        return options

    def outputs(self, options):
        for form in self.FORMS:
            bases = [[], ["-since=HEAD~"], ["-since=HEAD~", "-committed"]]
            for base in bases if form.startswith("review") else bases[:2]:
                own = options if base and form.startswith("review") else []
                ran = self.run_main(*form.split(), "-plan=local.tfplan", *base, *own)
                self.assertNotEqual("", ran.out, (form, base, ran.err))
                yield " ".join([form, *base]), ran.out + ran.err

    def test_is_in_no_output_whichever_way_it_comes_and_goes(self):
        for way, parts in sampled(self.WAYS.items(), 1):
            with self.subTest(way=way):
                self.doCleanups()
                self.setUp()
                found = {form: re.search(f"(?is).{{0,90}}{PIECE}.{{0,20}}", told)
                         for form, told in self.outputs(self.planned(*parts))}
                self.assertFalse([(form, each[0]) for form, each in found.items() if each])

    def test_stays_hidden_in_a_module_that_the_change_removes(self):
        self.commit({".gitignore": "local*\n*terraform.tfstate*\n", "main.tf": block('module "m"', 'source = "./m"'),
                     "m/main.tf": replaced('for_each = toset([file("local.txt")])')})
        self.files({"local.txt": CANARY})
        self.done("apply")
        self.commit({"main.tf": replaced()})
        self.done("plan", "-out=local.tfplan")
        self.assertEqual([], [form for form, told in self.outputs([]) if PIECE in told])

    def test_is_shown_once_a_commit_has_it(self):
        self.planned("local.v", {"v.tf": LOCAL}, {})
        for form, told in self.outputs([]):
            self.assertNotIn("hidden value", told, form)
        told = self.run_main("review", "-all", "-plan=local.tfplan", "-since=HEAD~").out
        self.assertRegex(told, r'c\["FILL"\]: local.stage: "old" is now "new"')


class WhereGitCannotTell(InJob):

    def setUp(self):
        super().setUp()
        self.stack_files = {"main.tf": VARIABLE + bucket("for_each = toset([upper(var.v)])", 'bucket = "«a¦b»"')}

    def told_of(self, directory="."):
        self.files({f"{directory}/local.auto.tfvars": f'v = "{CANARY}"\n'})
        forms = [f"{form} -replace=aws_s3_bucket.a" for form in FORMS if not form.startswith("why")]
        found = [run(self.path(directory), *form.split()) for form in (*forms, "graph -format=html")]
        self.assertEqual([], [each for each in found if PIECE in (each.out + each.err).lower()])
        self.assertEqual([], [each for each in found if "aws_s3_bucket" not in each.out])
        return found

    def assert_said_once(self, found, reason):
        for each in found:
            self.assertEqual((1, True), (each.err.count("Values are hidden"), reason in each.err))

    def test_a_checkout_of_another_owner_hides_and_says_why(self):
        self.change(self.stack_files)
        os.environ["GIT_TEST_ASSUME_DIFFERENT_OWNER"] = "1"
        self.assert_said_once(self.told_of(), "safe.directory")

    def test_a_job_without_git_hides_and_says_why(self):
        self.change(self.stack_files)
        with mock.patch("subprocess.Popen", side_effect=FileNotFoundError(2, "No such file or directory")):
            self.assert_said_once(self.told_of(), "Cannot run git")

    def test_a_submodule_has_only_the_files_that_it_tracks(self):
        self.files({"infra/main.tf": self.stack_files["main.tf"].replace("«a¦b»", "a"), "infra/.gitignore": "local*\n"})
        for words in ("init -q", "add -A", "commit -qm stack"):
            self.git(f"-C infra {words}")
        self.commit({"README.md": "The stack is a submodule."})
        self.assertIn('aws_s3_bucket.a["FILL"]', self.run_main("diff", "-replace=aws_s3_bucket.a", "-all").out)
        self.told_of("infra")


class AFileInNoCommitThatDecides(InJob):
    VPC = block("aws_vpc.a", "cidr_block = VALUE", 'instance_tenancy = "«default¦dedicated»"')
    NOTE = "which is in no commit, so another clone may get another result"

    def assert_named(self, is_named, value, name, text):
        self.change({"main.tf": ROOT_MODULE + VARIABLE + self.VPC.replace("VALUE", value)})
        self.files({name: text})
        for form in ("review", "diff", "review -format=markdown"):
            self.assertEqual(is_named, f"{name}, {self.NOTE}" in unwrapped(self.told(form)).replace("`", ""), form)

    def test_is_named_if_it_sets_a_variable(self):
        self.assert_named(True, "var.v", "local.auto.tfvars", 'v = "a"\n')

    def test_is_named_if_it_has_code(self):
        self.assert_named(True, "local.v", "local.tf", LOCAL)

    def test_is_named_if_it_overrides_code(self):
        self.assert_named(True, "var.v", "local_override.tf", VARIABLE)

    def test_is_named_if_a_function_reads_it(self):
        self.assert_named(True, 'file("local.txt")', "local.txt", "a")

    def test_is_not_named_if_no_edit_meets_its_values(self):
        self.assert_named(False, '"10.0.0.0/16"', "local.auto.tfvars", 'v = "a"\n')


class AHiddenKey(InJob):
    KEYS = block("locals", 'keys = ["FILL-a", "FILL-b"]')

    def setUp(self):
        super().setUp()
        self.change({"keys.tf": self.KEYS, "main.tf": ROOT_MODULE + bucket(
            "for_each = toset(local.keys)", 'bucket = "«old¦new»-${upper(each.key)}"')})
        self.files({"keys.tf": self.KEYS.replace("FILL", CANARY)})

    def comment(self):
        return re.search("# minigraph:ignore .* REASON", self.told("review -format=markdown"))[0]

    def accept_with(self, comment):
        self.files({"main.tf": self.text("main.tf").replace("resource ", f"{comment}\nresource ")})
        self.assertRegex(self.told("review"), "exit 0$")

    def test_tells_instances_apart(self):
        for form in ("diff -all", "diff -json", "review -json", "graph", "graph -format=html"):
            self.assertRegex(self.told(form), r"(?s)hidden value 1\).*hidden value 2\)", form)

    def test_is_accepted_by_the_printed_comment(self):
        self.assertNotIn("hidden", self.comment())
        self.accept_with(self.comment().replace("REASON", "We mean it."))

    def test_is_accepted_by_a_comment_that_its_author_has_seen(self):
        del os.environ["CI"]
        paste = json.loads(self.told("review -json").rpartition("exit")[0])["findings"][0]["paste"]
        os.environ["CI"] = "true"
        self.accept_with(paste[-1]["text"].replace("REASON", "We mean it."))


class WithoutARevision(InJob):

    QUESTIONS = ("validate", "validate -json", "order -all", "order -json", "graph -json", "graph -format=html")

    def assert_hidden_only_in_a_job(self, *forms):
        def told(form):
            ran = self.run_main(*form.split())
            return (ran.out + ran.err).lower(), ran.status
        in_job = {form: told(form) for form in forms}
        del os.environ["CI"]
        at_home = {form: told(form) for form in forms}
        self.assertEqual([], [form for form in forms if PIECE in in_job[form][0]])
        self.assertEqual([each[1] for each in at_home.values()], [each[1] for each in in_job.values()])
        self.assertIn(PIECE, "".join(each[0] for each in at_home.values()))

    def test_no_question_quotes_a_line_of_an_ignored_file(self):
        self.change({"main.tf": bucket('bucket = "«a¦b»"')})
        self.files({"local.tf": block("locals", f'v = "{CANARY}" oops')})
        self.assert_hidden_only_in_a_job(*self.QUESTIONS, "why aws_s3_bucket.a", "diff -replace=aws_s3_bucket.a")

    def test_a_replacement_has_no_key_of_an_ignored_file(self):
        self.change({"main.tf": ROOT_MODULE + VARIABLE + bucket("for_each = toset([upper(var.v)])", 'bucket = "«a¦b»"')})
        self.files({"local.auto.tfvars": f'v = "{CANARY}"\n'})
        self.assert_hidden_only_in_a_job("why aws_s3_bucket.a -all", *(
            f"{form} -replace=aws_s3_bucket.a"
            for form in ("review -all", "review -format=markdown", "diff -json", "order", "graph")))

    def test_an_edge_between_stacks_has_no_key_of_a_state_that_a_job_has_written(self):
        reader = ROOT_MODULE + block('data "terraform_remote_state" "r"', 'backend = "s3"',
                                     'config = { bucket = "b", key = "FILL/b" }')
        self.change({"a/main.tf": ROOT_MODULE + bucket('bucket = "«a¦b»"'), "b/main.tf": reader})
        self.files({"b/main.tf": reader.replace("FILL", CANARY)})
        self.assert_hidden_only_in_a_job(*self.QUESTIONS, "why b")

    def test_an_edge_between_stacks_has_no_name_that_an_ignored_file_gives_to_a_lookup(self):
        start, name = ROOT_MODULE + block('variable "v"'), 'bucket = "${var.v}-«a¦b»"'
        self.change({"a/main.tf": start + bucket(name), "b/main.tf": start + block('data "aws_s3_bucket" "a"', name)})
        self.files({f"{stack}/local.auto.tfvars": f'v = "{CANARY}"\n' for stack in "ab"})
        self.assert_hidden_only_in_a_job(*self.QUESTIONS, "why b a")

    def test_a_job_quotes_no_line_of_an_ignored_file(self):
        self.change({"main.tf": bucket('bucket = "«a¦b»"')})
        self.files({"local.tf": block("locals", f'v = "{CANARY}" oops')})
        for words in ([], ["-json"], ["-format=markdown"], ["-format=sarif"]):
            ran = self.run_main("review", *words)
            self.assertIn("local.tf", ran.out + ran.err)
            self.assertNotIn(PIECE, ran.out + ran.err)
        del os.environ["CI"]
        ran = self.run_main("review")
        self.assertIn(CANARY, ran.out + ran.err)

    def test_a_value_that_only_a_plan_has_is_hidden_until_a_file_has_it(self):
        def told():
            return "".join(self.done(*form.split(), "-plan=plan.json") for form in
                           ("why", "why -json", "graph", "graph -json", "graph -format=html"))
        change = {"actions": ["delete", "create"], "replace_paths": [["bucket"]],
                  "before": {"bucket": "old"}, "after": {"bucket": CANARY.upper()}}
        self.change({"main.tf": block('variable "v"') + bucket("bucket = «¦upper»(var.v)")})
        self.files({"plan.json": {
            "format_version": "1.2", "terraform_version": "1.9.0", "variables": {"v": {"value": CANARY}},
            "resource_changes": [{"address": "aws_s3_bucket.a", "mode": "managed", "name": "a",
                                  "type": "aws_s3_bucket", "change": change}],
            "configuration": {"root_module": {"variables": {"v": {}}, "resources": [
                {"address": "aws_s3_bucket.a", "mode": "managed", "type": "aws_s3_bucket", "name": "a",
                 "expressions": {"bucket": {"references": ["var.v"]}}}]}}}})
        self.assertIn("var.v", told())
        self.assertNotIn(PIECE, told().lower())
        self.commit({"prod.tfvars": f'v = "{CANARY}"\n'})
        self.assertIn(PIECE, told().lower())


class HidingGrowsWithTheInput(InJob):

    def assert_linear(self, once, repeated):
        """Each # in a repeated file becomes a number. The job writes its secret in place of OLD."""
        def calls(count):
            files = dict(once)
            for number in map(str, range(count)):
                for name, text in repeated.items():
                    name = name.replace("#", number)
                    files[name] = files.get(name, "") + text.replace("#", number)
            self.commit(files)
            self.files({name: text.replace("OLD", CANARY) for name, text in files.items()})
            made = []
            sys.setprofile(lambda frame, *_: made.append(frame.f_globals is vars(main)))
            try:
                told = self.run_main("review", "-since=HEAD").out
            finally:
                sys.setprofile(None)
            self.assertIn("aws_s3_bucket.", told)
            self.assertNotIn(PIECE, told)
            return sum(made)
        calls(1)  # it fills what lasts longer than a command
        few, more, most = (calls(count * (2 if IS_WHOLE else 1)) for count in (10, 20, 40))
        self.assertLess(most - more, 2.1 * (more - few))

    def test_for_many_edited_blocks(self):
        self.assert_linear({}, {"main.tf": block("aws_s3_bucket.b#", 'bucket = "OLD#"')})

    def test_for_many_blocks_that_read_files(self):
        self.assert_linear({"edited.tf": bucket('bucket = "OLD"')},
                           {"main.tf": block("aws_s3_bucket.b#", 'bucket = file("f#")'), "f#": "name#"})

    def test_for_one_block_that_reads_many_files(self):
        self.assert_linear({"main.tf": bucket('for_each = fileset(".", "f*")', "bucket = file(each.key)")},
                           {"f#": "OLD#"})

    def test_for_the_keys_of_a_folder_of_built_files(self):
        self.commit({".gitignore": "dist\n", "main.tf": bucket('for_each = fileset("dist", "*")',
                                                               'bucket = filemd5("dist/${each.key}")')})
        self.files({f"dist/f{number}": f"text {number}" for number in range(20)})
        with mock.patch.object(main.Uncommitted, "is_in_private_line", return_value=False) as search:
            self.done("diff", "-replace=aws_s3_bucket.a")
        self.assertLess(search.call_count, 5)

    def test_for_the_forecasts_of_a_page(self):
        self.commit({"main.tf": "".join(bucket('bucket = file("f")', name=f"b{number}") for number in range(20)), "f": "a"})
        self.files({"f": CANARY})
        with mock.patch.object(main.ValueFlow, "with_text", autospec=True, side_effect=main.ValueFlow.with_text) as search:
            self.assertNotIn(PIECE, self.done("graph", "-format=html"))
        self.assertLess(search.call_count, 20)

    def test_for_many_edited_stacks(self):
        self.assert_linear({}, {"s#/main.tf": ROOT_MODULE + block("locals", 'v = "OLD#"') + bucket("bucket = local.v")})


class WhatAJobWritesIntoATrackedFile(InJob):

    def assert_hidden(self, files):
        self.change({"app/main.tf": ROOT_MODULE + bucket('bucket = "«old¦new»"'), "other/main.tf": ROOT_MODULE, **files})
        self.files({name: text.replace("FILL", CANARY) for name, text in files.items() if "FILL" in text})
        for form in ("review -all", "review -json", "order -all", "graph -format=html"):
            self.assertNotIn(CANARY, self.told(form), form)

    def test_is_not_the_key_of_a_remote_state(self):
        self.assert_hidden({"app/v.tf": VARIABLE + block(
            'data "terraform_remote_state" "r"', 'backend = "s3"', 'config = { bucket = "b", key = "${var.v}/b" }')})

    def test_is_not_the_name_of_an_output_that_a_stack_reads(self):
        backend = block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "k"'))
        reading = block('data "terraform_remote_state" "r"', 'backend = "s3"', 'config = { bucket = "b", key = "k" }')
        self.assert_hidden({"other/main.tf": backend + block('output "a"', "value = 1"),
                            "app/v.tf": reading + bucket('bucket = data.terraform_remote_state.r.outputs["FILL"]', name="b")})
        told = self.done("why", "other") + self.done("graph", "-format=html")
        self.assertEqual((False, True), (CANARY in told, "outputs: (hidden value 1)" in told))

    def test_is_not_the_path_of_a_dependency(self):
        self.assert_hidden({"app/terragrunt.hcl": block('dependency "d"', 'config_path = "../FILL"')})

    def test_is_not_a_value_of_a_proposed_environment(self):
        read = bucket('bucket = file("config/${var.v}.txt")', name="b")
        self.assert_hidden({"app/v.tf": VARIABLE, "app/b.tf": read, "app/config/prod.txt": "«b¦c»"})

    def test_is_not_the_default_beside_a_value_that_decides_a_loss(self):
        table = bucket('bucket = var.v == "prod" ? "«x¦y»" : "z"', name="b")
        self.assert_hidden({"app/v.tf": VARIABLE, "app/b.tf": table})

    def test_is_not_the_source_of_a_module(self):
        self.assert_hidden({"app/m.tf": block('module "m"', 'source = "./FILL"')})

    def test_is_not_a_name_that_a_template_lacks(self):
        self.assert_hidden({"app/t.tpl": "${FILL}", "app/t.tf": bucket('bucket = templatefile("t.tpl", {})', name="b")})


class AKeyThatAnotherStackComputes(InJob):
    WRITER = block('variable "names"', "type = set(string)") + block(
        "aws_vpc.a", "for_each = var.names", 'cidr_block = "10.0.0.0/16"') + block(
        'output "ids"', "value = { for name, each in aws_vpc.a : name => each.id }")
    SUBNETS = block("aws_subnet.a", 'for_each = { for name, id in IDS : "${upper(name)}-public" => id }',
                    "vpc_id = each.value")

    def assert_hidden(self, files):
        self.commit({".gitignore": "job*\n", "net/main.tf": self.WRITER, **files})
        self.files({"net/job.auto.tfvars": f'names = ["{CANARY}"]'})
        for form in ("diff", "diff -json", "review -format=markdown"):
            ran = self.run_main(*form.split(), "-replace=aws_vpc.a")
            self.assertIn("aws_subnet.a", ran.out, form)
            self.assertNotIn(CANARY.upper(), (ran.out + ran.err).upper(), form)

    def reading(self):
        return block('data "terraform_remote_state" "r"', 'backend = "s3"', 'config = { bucket = "b", key = "k" }'
                     ) + self.SUBNETS.replace("IDS", "data.terraform_remote_state.r.outputs.ids")

    def backend(self):
        return {"net/backend.tf": block("terraform", block('backend "s3"', 'bucket = "b"', 'key = "k"'))}

    def test_is_hidden_behind_a_remote_state(self):
        self.assert_hidden({**self.backend(), "web/main.tf": ROOT_MODULE + self.reading()})

    def test_is_hidden_where_a_module_reads_it(self):
        self.assert_hidden({**self.backend(), "web/m/main.tf": self.reading(),
                            "web/main.tf": ROOT_MODULE + block('module "m"', 'source = "./m"')})

    def test_is_hidden_behind_a_dependency(self):
        unit = block('dependency "net"', 'config_path = "../net"') + "inputs = { ids = dependency.net.outputs.ids }\n"
        self.assert_hidden({"net/terragrunt.hcl": "inputs = {}\n", "web/terragrunt.hcl": unit,
                            "web/main.tf": 'variable "ids" {}\n' + self.SUBNETS.replace("IDS", "var.ids")})


class AFailedLookupInASecret(InJob):
    """Its error would show the value, or list the keys that it has."""

    def assert_hidden(self, files, lookup):
        self.change(files)
        self.files({"net/local.auto.tfvars": f'secret = "{CANARY}"'})
        for form in ("review", "review -json", "review -format=markdown", "graph -format=html"):
            told = self.told(form)
            self.assertNotIn(CANARY, told, form)
            self.assertIn(f"{lookup} does not exist", " ".join(told.split()).replace("`", ""), form)

    def across(self, output):
        state = 'bucket = "b"', 'key = "k"'
        return {"net/main.tf": block("terraform", block('backend "s3"', *state)) + 'variable "secret" {}\n' + output,
                "web/main.tf": ROOT_MODULE + block("aws_s3_bucket.a", "bucket = data.terraform_remote_state.r.outputs.o.a")
                + block('data "terraform_remote_state" "r"', 'backend = "s3"', f"config = {{ {', '.join(state)} }}")}

    def test_shows_no_sensitive_output(self):
        output = block('output "o"', 'value = «{ a = "a" }¦var.secret»', "sensitive = true")
        self.assert_hidden(self.across(output), "outputs.o.a")

    def test_lists_no_key_that_a_job_gave_to_another_stack(self):
        self.assert_hidden(self.across(block('output "o"', 'value = { «a¦b» = "a", (var.secret) = "c" }')), "outputs.o.a")

    def test_shows_no_sensitive_local_value(self):
        self.assert_hidden({"net/main.tf": ROOT_MODULE + block('variable "secret"', "sensitive = true")
                            + block("locals", 'o = «{ a = "a" }¦var.secret»')
                            + block("aws_s3_bucket.a", "bucket = local.o.a")}, "local.o.a")


class AnErrorBesideAFileOfAJob(InJob):

    def validated(self, text, **files):
        self.commit({".gitignore": "job*\n", "main.tf": text, **files})
        self.files({"job.txt": CANARY})
        ran = self.run_main("validate")
        self.assertEqual(1, ran.status)
        self.assertNotIn(CANARY, ran.out + ran.err)
        return ran.err

    def test_keeps_its_detail_if_it_takes_nothing_from_that_file(self):
        text = bucket('bucket = filemd5("job.txt")') + bucket('bucket = templatefile("t.tpl", {})', name="b")
        self.assertIn("listen_port", self.validated(text, **{"t.tpl": "${listen_port}"}))

    def test_keeps_it_in_another_argument_that_reads_a_committed_file(self):
        text = block("locals", 'a = file("job.txt")', 'b = tonumber(file("ours.txt"))')
        self.assertIn("a number is required", self.validated(text, **{"ours.txt": "committed"}))

    def test_loses_it_if_a_local_hands_the_content_on(self):
        self.validated(block("locals", 'a = file("job.txt")', "b = tonumber(local.a)"))

    def test_loses_it_if_a_committed_template_reads_the_file(self):
        self.validated(block("locals", 'a = tonumber(templatefile("t.tpl", {}))'), **{"t.tpl": 'x${file("job.txt")}'})

    def test_loses_it_in_a_second_call_of_a_template_that_loops_over_the_file(self):
        text = block("locals", 'a = templatefile("t.tpl", {})', 'b = [0][templatefile("./t.tpl", {})]')
        self.validated(text, **{"t.tpl": '${join("", [for each in ["job.txt"] : file(each)])}'})

    def test_loses_it_in_each_of_two_calls_that_read_the_file(self):
        self.validated(block("locals", 'a = file("job.txt")', 'b = tonumber(file("./job.txt"))',
                             'c = tonumber(file(  "job.txt"))'))
