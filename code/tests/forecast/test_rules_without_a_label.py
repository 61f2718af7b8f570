"""A type can have rules without a label, and rules belong to the provider that was read."""
from unittest import mock

from check.advice import Following
from native import block
from support import main

from rows import shortened  # isort: skip

ROWS = ["lumber | version 1.0.0 1.4.0 | source mill/lumber mill/timber",
        "lumber_nail | always size", "lumber_shed | always site | unlabelled", "lumber_store | always site | data",
        "lumber_webhook | always site | unlabelled"]


class WithRows(Following):

    rows = ROWS

    def setUp(self):
        super().setUp()
        lines = sorted({*main.TYPE_TABLE.strip().splitlines(), *self.rows}, key=lambda line: line.partition(" ")[0])
        patch = mock.patch.object(main, "TYPE_TABLES", [main.TYPE_TABLES[0], "\n".join(["", *lines, ""])])
        patch.start()
        self.addCleanup(patch.stop)

    def answer(self, resource, source="mill/lumber", settings="", version=">= 1"):
        needs = block("terraform", block("required_providers", f'lumber = {{ source = "{source}", version = "{version}" }}'))
        return self.checked((needs if source else "") + resource, **{".minigraph.hcl": settings})

    def verdicts(self, kind, **more):
        """Return those on an update, a replacement and a deletion."""
        edits = block(f"{kind}.a", "shelves = «1¦2»"), block(f"{kind}.a", 'site = "«a¦b»"'), f"«{block(f'{kind}.a')}¦»"
        return " ".join(self.answer(each, **more)["verdict"] for each in edits)


class RulesNeedNoLabel(WithRows):

    def test_an_update_passes_and_a_replacement_or_a_deletion_is_a_risk(self):
        self.assertEqual("pass risk risk", self.verdicts("lumber_shed"))

    def test_a_stateless_ending_is_a_label(self):
        self.assertEqual("pass pass pass", self.verdicts("lumber_webhook"))

    def test_a_team_can_say_the_same(self):
        self.assertEqual("pass risk risk", self.verdicts("acme_shed", settings='types = "acme_shed | unlabelled | always site"'))

    def test_a_row_of_the_team_is_a_label_also_in_the_change_that_adds_it(self):
        for row, verdicts in (("lumber_shed | data", "pass fail fail"), ("lumber_shed", "pass pass pass"),
                              ("lumber_shed | updates shelves", "pass pass pass"), ("lumber_shed | unlabelled",
                                                                                    "pass risk risk")):
            for settings in (f'types = "{row}"', f'«¦types = "{row}"»'):
                self.assertEqual(verdicts, self.verdicts("lumber_shed", settings=settings), settings)

    def test_but_one_without_a_label_takes_none_away(self):
        settings = 'types = "lumber_store | unlabelled\\nlumber_nail | unlabelled"'
        self.assertEqual("pass fail fail", self.verdicts("lumber_store", settings=settings))
        self.assertEqual("pass pass pass", self.verdicts("lumber_nail", settings=settings))


class TheReportSaysHowToLabelAType(WithRows):

    def test_with_a_row_that_claims_no_rule(self):
        [part] = self.answer(block("lumber_shed.a", 'site = "«a¦b»"'))["not_compared"]
        self.assertIn("\nlumber_shed | ...\n", part["fix"])
        self.assertNotIn("describe.py", part["fix"])

    def test_or_in_the_row_that_the_team_has(self):
        settings = 'types = "acme_shed | unlabelled | always site"'
        [part] = self.answer(block("acme_shed.a", 'site = "«a¦b»"'), settings=settings)["not_compared"]
        self.assertIn('write data in place of "unlabelled"', part["fix"])

    def test_a_type_without_rules_points_to_the_tool_that_reads_its_source(self):
        [part] = self.answer(block("acme_shed.a", 'site = "«a¦b»"'))["not_compared"]
        self.assertIn("code/tools/type_table/describe.py", part["fix"])


class RulesHoldForTheSourcesThatWereRead(WithRows):

    def test_on_any_registry_host(self):
        for source in ("Mill/Lumber", "registry.opentofu.org/mill/lumber", "mirror.example.com/mill/timber"):
            self.assertEqual("pass fail fail", self.verdicts("lumber_store", source=source), source)

    def test_another_publisher_gets_no_rules_and_no_label_but_that_a_type_holds_data(self):
        for source in ("acme/lumber", "example.com/acme/lumber", ""):
            self.assertEqual("risk risk risk", self.verdicts("lumber_nail", source=source), source)
            self.assertEqual("risk risk fail", self.verdicts("lumber_store", source=source), source)

    def test_a_touched_stack_with_another_publisher_changes_no_verdict_on_its_neighbour(self):
        needs = block("terraform", block("required_providers", 'lumber = { source = "acme/lumber" }'),
                      'backend "s3" { key = "b" }')
        own = block("terraform", block("required_providers", 'lumber = { source = "mill/lumber" }'),
                    'backend "s3" { key = "a" }')
        for folder in ("aa", "zz"):
            for kind, verdict in (("lumber_store", "fail"), ("lumber_shed", "risk")):
                for edit in (block(f"{kind}.a", 'site = "«a¦b»"'), f"«{block(f'{kind}.a')}¦»"):
                    self.setUp()
                    answer = self.checked("", **{
                        "main.tf": "", "mm/main.tf": own + block("lumber_nail.n") + edit,
                        f"{folder}/main.tf": needs + block(f"{kind}.b") + block('output "o"', "value = «1¦2»")})
                    self.assertEqual(verdict, answer["verdict"], (folder, edit))

    def test_the_report_names_the_sources_that_have_rules(self):
        [part] = self.answer(block("lumber_store.a", "shelves = «1¦2»"), source="")["not_compared"]
        self.assertIn("rules for lumber only from mill/lumber or mill/timber", " ".join(part["fix"].split()))

    def test_but_not_for_a_type_that_those_sources_lack(self):
        [part] = self.answer(block("lumber_other.a", "shelves = «1¦2»"), source="")["not_compared"]
        self.assertNotIn("mill/lumber", part["fix"])

    def test_the_version_counts_also_if_the_source_has_another_name(self):
        self.assertEqual("risk",
                         self.answer(block("lumber_store.a", "shelves = «1¦2»"), "mill/timber", version="~> 0.9")["verdict"])

    def test_a_stack_that_the_change_does_not_touch_takes_no_rules_away(self):
        needs = block("terraform", block("required_providers", 'lumber = { source = "acme/lumber" }'),
                      'backend "s3" { key = "b" }')
        self.files({"other/main.tf": needs + block("lumber_store.a")})
        self.assertEqual("pass fail fail", self.verdicts("lumber_store"))


class ASmallProviderCannotSeeTheUsersOfAnother(WithRows):

    def rules(self, *user):
        answer = self.answer(block("lumber_nail.a", 'name = "nail-«1¦2»"', "size = «1¦2»") + block(*user))
        return [each["rule"] for each in answer["findings"]]

    def test_so_they_do_not_hold_back_its_destroy(self):
        for user in (("aws_lambda_function.b", "image_uri = lumber_nail.a.name"),
                     ("google_cloud_run_v2_service.b", "template { containers { image = lumber_nail.a.id } }"),
                     ("azurerm_linux_web_app.b", "site_config { app_command_line = lumber_nail.a.name }")):
            self.assertEqual([], self.rules(*(line.replace("{ ", "{\n").replace(" }", "\n}") for line in user)), user)

    def test_but_its_own_users_may(self):
        self.assertEqual(["gone-while-used"], self.rules("lumber_store.b", "nail = lumber_nail.a.name"))


class LabelsOfEarlierReleasesHoldByName(WithRows):

    rows = [f"{ROWS[0]} | labelled", *ROWS[1:]]

    def test_but_the_rules_do_not(self):
        self.assertEqual("risk risk fail", self.verdicts("lumber_store", source="acme/lumber"))
        self.assertEqual("pass pass pass", self.verdicts("lumber_nail", source="acme/lumber"))
        self.assertEqual("risk risk risk", self.verdicts("lumber_shed", source="acme/lumber"))


class ALongRowNamesEachArgumentOnce(WithRows):

    NAMES = [f"argument_number_{number}" for number in range(5)]
    LINE = f"lumber_long | always {' '.join(NAMES)} old@-1.2 | arguments {','.join(NAMES)},old,size disk=kind"
    rows = [ROWS[0], *shortened([LINE])]

    def test_and_is_read_as_if_it_listed_them_all(self):
        self.assertIn("| arguments +,old,size disk=kind", self.rows[1])
        self.assertEqual(main.fields_in(self.LINE), main.written_row("lumber_long"))
