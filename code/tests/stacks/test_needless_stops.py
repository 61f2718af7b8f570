"""The check: everyday edits pass, while their dangerous twins are still stopped."""
from native import block
from stacks.test_effects_of_edits import Effects, bucket
from stacks.test_ways_out import STAGE, Following


class ADataSourceThatReadsAChangedFile(Effects):

    def test_its_result_is_weighed_by_what_it_reaches(self):
        for source, result in ((block("data.archive_file.a", 'source_dir = "src"'), "data.archive_file.a.output_md5"),
                               (block("data.external.a", 'program = ["make"]'), "data.external.a.result.name")):
            users = block("aws_lambda_function.a", f"source_code_hash = {result}") + bucket('"a"'), bucket(result)
            self.assertEqual(["pass", "risk"], [self.verdict(source + each, {"app/src/a.py": "«1¦2»"}) for each in users])

    def test_that_says_nothing_of_a_function_which_may_read_the_file_too(self):
        text = block("data.archive_file.a", 'source_dir = "src"') + block('variable "v"') + bucket('file("src/${var.v}")')
        self.assertEqual("risk", self.verdict(text, {"app/src/a.py": "«1¦2»"}))


class ANewEnvironment(Effects):

    def with_rows(self, rows, name="local.rows[var.stage]"):
        return self.verdict(block('variable "stage"', "type = string") + block("locals", f"rows = {{ {rows} }}") + bucket(name))

    def test_it_has_nothing_to_lose(self):
        self.assertEqual("pass", self.with_rows('dev = "a"«¦, demo = "b"»'))

    def test_nor_has_the_row_of_a_second_table_that_only_it_leads_to(self):
        for name, verdict in (("x", "pass"), ("«x¦z»", "risk")):
            self.assertEqual(verdict, self.with_rows('dev = { net = "a" }«¦, demo = { net = "b" }»',
                                                     f'{{ a = "{name}"«¦, b = "y"» }}[local.rows[var.stage].net]'))

    def test_it_hides_neither_an_edited_row_nor_a_renamed_one(self):
        for rows in ('dev = "«a¦c»"«¦, demo = "b"»', 'dev = "a", «test = "c"¦demo = "b"»'):
            self.assertEqual("risk", self.with_rows(rows))

    def test_with_a_fallback_it_may_have_been_there_before(self):
        for name in ('try(local.rows[var.stage], "x")', 'lookup(local.rows, var.stage, "x")',
                     'contains(keys(local.rows), var.stage) ? local.rows[var.stage] : "x"'):
            self.assertEqual("risk", self.with_rows('dev = "a"«¦, demo = "b"»', name), name)


class AScript(Effects):

    def test_it_is_the_pipeline_only_if_it_leads_to_terraform(self):
        for more, other, verdict in (("cc a.c", "terraform apply", "pass"), ("terraform apply", "true", "risk"),
                                     ("../ci/run.sh", "terraform apply", "risk"), ("", ". tools/a.sh; tofu apply", "risk")):
            files = {"tools/a.sh": f"PREFIX=«a¦b»\n{more}\n", "ci/run.sh": other}
            self.assertEqual(verdict, self.verdict(block('variable "prefix"') + bucket("var.prefix"), files), files)


class AScriptThatWeHaveNotSearched(Following):

    def test_it_counts_as_the_pipeline(self):
        texts = {"app/main.tf": STAGE + bucket("var.stage"), "node_modules/a.sh": "STAGE=«a¦b»\nterraform apply\n"}
        self.assertEqual("risk", self.change(texts)["verdict"])
