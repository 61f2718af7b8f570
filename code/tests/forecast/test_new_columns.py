"""A BigQuery table may gain a column. Any other edit of its schema stays a risk."""
from native import block
from tables import Specs

ID = '{ name = "id", type = "INTEGER", mode = "REQUIRED" }'


class Schemas(Specs):

    def edited(self, columns, form="jsonencode([{}])"):
        """Return the forecast and the verdict for a table with some columns. ID stands for a required one."""
        schema = form.format(columns.replace("ID", ID))
        found = self.answer(block('variable "x"') + block("google_bigquery_table.a", f"schema = {schema}"))
        return " ".join([*(each["action"] + "?" * (not each["sure"]) for each in found["changes"]), found["verdict"]])


class AnUpdateInPlace(Schemas):

    def test_adds_columns_that_are_not_required(self):
        self.agree("""
            ID«¦, { name = "a", type = "STRING" }»  ->  update pass
            «¦{ name = "a", type = "STRING", mode = "NULLABLE" }, »ID  ->  update pass
            ID«¦, { name = "a", type = "STRING", mode = "repeated" }, { name = "b", type = "DATE" }»  ->  update pass""",
                   self.edited)

    def test_gives_a_column_another_description(self):
        self.agree("""
            { name = "a", type = "STRING", description = "«a¦b»" }  ->  update pass
            { name = "a", type = "STRING"«¦, description = "b"» }«¦, { name = "b", type = "DATE" }»  ->  update pass
            { name = "a", type = "RECORD", fields = [{ name = "b", description = "«a¦b»" }] }  ->  update pass""", self.edited)

    def test_also_if_the_schema_is_written_as_a_text(self):
        self.assertEqual("update pass", self.edited('{"name": "a"}«¦, {"name": "b"}»', "<<END\n[{}]\nEND"))


class ARisk(Schemas):

    def test_is_a_new_column_that_is_required_or_whose_name_is_taken(self):
        self.agree("""
            { name = "a" }«¦, ID»  ->  replace? risk
            ID«¦, { name = "a", mode = "required" }»  ->  replace? risk
            ID«¦, { name = "Id" }»  ->  replace? risk
            ID«¦, { type = "STRING" }»  ->  replace? risk""", self.edited)

    def test_is_any_other_edit_of_an_old_column(self):
        self.agree("""
            { name = "a", type = "«STRING¦DATE»" }«¦, { name = "b" }»  ->  replace? risk
            { name = "a", mode = "«NULLABLE¦REPEATED»" }  ->  replace? risk
            ID, { name = "«a¦b»" }  ->  replace? risk
            ID«, { name = "a" }¦»  ->  replace? risk
            { name = "a", fields = [{ name = "b" }«, { name = "description" }¦»] }  ->  replace? risk""", self.edited)

    def test_is_a_schema_that_is_not_known(self):
        self.agree("""
            { name = "a", type = var.x }«¦, { name = "b" }»  ->  replace? risk
            ID«¦, { name = "b", mode = var.x }»  ->  replace? risk""", self.edited)
        self.assertEqual("replace? risk", self.edited("ID", "«null¦jsonencode([{}])»"))

    def test_the_schema_of_external_data_has_a_rule_of_its_own(self):
        table = block("google_bigquery_table.a", block("external_data_configuration", 'schema = jsonencode([«¦{ name = "a" }»])'))
        self.assertIn("replace", self.forecast(table))
