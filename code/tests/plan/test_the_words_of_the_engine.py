"""The engine skips no word: it obeys each, refuses it, or names it in a warning. See `words.py` for the notation.

The table has each block and argument of the schemas in internal/configs of OpenTofu 1.11.5, of its local backend, and
of the later releases that FORMS knows. The part between « and » is the word. A stack is applied twice, with 1 and then
with 2 for var.n, and what is seen is all that this prints, the files that it leaves, and the state.

    obeyed: TEXT    the text is seen with the word, and is not without it
    refused: TEXT   the apply fails with the text, before anything runs
    warned: TEXT    the apply succeeds, with a warning that has the text
    idle            nothing differs, as the real tool does nothing with the word either
"""
import re

from support import main, shell_with, unwrapped
from tables import rows
from words import Words

FAILS = 'condition = var.n == "0"; error_message = "Not zero."'
MODULE = 'module "m" << source = "./m"; '
INSIDE = "@m/main.tf T inner << >>"
LOCAL = 'resource "local_file" "f" << filename = "f.txt"; content = "x" >>'
READER = 'data "local_file" "d" << filename = "read.txt"; '
WORDS = f'''
    resource | «T a << >>»  ->  obeyed: terraform_data.a: Creating
    resource.count | T a << «count = 1» >>  ->  obeyed: a[0]: Creating
    resource.for_each | T a << «for_each = {{ k = 1 }}» >>  ->  obeyed: a["k"]: Creating
    resource.depends_on | T b << >> T a << «depends_on = [T.b]» >>  ->  obeyed: "dependencies": [ "terraform_data.b" ]
    resource.provider | T a << «provider = terraform» >>  ->  idle
    resource.provider | T a << «provider = other» >>  ->  refused: Not supported: provider
    resource.connection | T a << «connection << host = "x" >>» >>  ->  refused: Not supported: connection
    resource.provisioner | T a << «provisioner "local-exec" << command = "true" >>» >>  ->  refused: provisioner
    resource._ | T a << «_ << input = 1 >>» >>  ->  refused: Not supported: _
    resource.locals | T a << «locals << >>» >>  ->  refused: "locals" is
    resource.lifecycle | T a << «lifecycle << >>» >>  ->  idle
    lifecycle.create_before_destroy | T a << triggers_replace = var.n; lifecycle << «create_before_destroy = true» >> >>
        ->  obeyed: +/- resource
    lifecycle.prevent_destroy | T a << triggers_replace = var.n; lifecycle << «prevent_destroy = true» >> >>
        ->  obeyed: Instance cannot be destroyed
    lifecycle.ignore_changes | T a << input = var.n; lifecycle << «ignore_changes = [input]» >> >>  ->  obeyed: No changes.
    lifecycle.replace_triggered_by | T b << input = var.n >> T a << lifecycle << «replace_triggered_by = [T.b]» >> >>
        ->  obeyed: a will be replaced
    lifecycle.enabled | T a << lifecycle << «enabled = var.n == "1"» >> >>  ->  obeyed: because enabled is false
    lifecycle.precondition precondition.condition precondition.error_message |
        T a << lifecycle << «precondition << {FAILS} >>» >> >>  ->  obeyed: Not zero.
    lifecycle.postcondition postcondition.condition postcondition.error_message |
        T a << lifecycle << «postcondition << {FAILS} >>» >> >>  ->  obeyed: Not zero.
    lifecycle.destroy | T a << lifecycle << «destroy = false» >> >>  ->  refused: Not supported: destroy
    lifecycle.action_trigger action_trigger.events action_trigger.actions action_trigger.condition action_trigger.on_failure |
        T a << lifecycle << «action_trigger << events = []; actions = [] >>» >> >>  ->  refused: action_trigger
    data | «{READER} >>»  ->  obeyed: data.local_file.d: Reading
    data | «data "http" "d" << >>»  ->  refused: The only data source
    data.count data.for_each | {READER} «count = 1» >>  ->  obeyed: d[0]: Reading
    data.depends_on | T b << >> {READER} «depends_on = [T.b]» >>  ->  obeyed: will be read during apply
    data.lifecycle | {READER} «lifecycle << postcondition << {FAILS} >> >>» >>  ->  obeyed: Not zero.
    data.provider | {READER} «provider = local» >>  ->  idle
    data._ data.locals | {READER} «_ << >>» >>  ->  refused: Not supported: _
    ephemeral ephemeral.lifecycle | «ephemeral "random_password" "p" << >>»  ->  refused: Not supported: ephemeral
    action action.count action.for_each action.provider action.config | «action "a_b" "c" << >>»  ->  refused: action
    list | «list "a_b" "c" << >>»  ->  refused: Not supported: list
    import import.to import.id import.identity import.for_each import.provider |
        T a << >> «import << to = T.a; id = "x" >>»  ->  refused: Not supported: import
    variable variable.default | variable "v" << «default = "heron"» >> output "o" << value = var.v >>  ->  obeyed: heron
    variable.type | variable "v" << default = "7"; «type = number» >> output "o" << value = var.v >>  ->  obeyed: o = 7
    variable.type | variable "v" << default = {{ typo = 1 }}; «type = object({{}})» >>  ->  warned: no attribute "typo"
    variable.description | variable "v" << default = 1; «description = "x"» >>  ->  idle
    variable.sensitive | variable "v" << default = 1; «sensitive = true» >> T a << input = var.v >>
        ->  obeyed: (sensitive value)
    variable.nullable | variable "v" << default = 5; «nullable = false» >> output "o" << value = var.v >>
        @terraform.tfvars v = null  ->  obeyed: o = 5
    variable.ephemeral | variable "v" << default = 1; «ephemeral = true» >>  ->  refused: Not supported: ephemeral
    variable.deprecated | variable "v" << «deprecated = "Use w."» >> @terraform.tfvars v = 1  ->  warned: Use w.
    variable.deprecated | {MODULE} v = 1 >> @m/main.tf variable "v" << «deprecated = "Use w."» >>  ->  warned: Use w.
    variable.const | variable "v" << default = 1; «const = true» >>  ->  warned: does not know "const"
    variable.validation validation.condition validation.error_message |
        variable "v" << default = 1; «validation << condition = var.v > 1; error_message = "Too few." >>» >>
        ->  obeyed: Too few.
    locals | «locals << a = "heron" >>» output "o" << value = local.a >>  ->  obeyed: heron
    output output.value | «output "o" << value = "heron" >>»  ->  obeyed: o = "heron"
    output.description | output "o" << value = 1; «description = "x"» >>  ->  idle
    output.sensitive | output "o" << value = 1; «sensitive = true» >>  ->  obeyed: o = (sensitive value)
    output.ephemeral | output "o" << value = 1; «ephemeral = true» >>  ->  refused: Not supported: ephemeral
    output.deprecated | output "o" << value = 1; «deprecated = "Use p."» >>  ->  obeyed: "deprecated": "Use p."
    output.deprecated | {MODULE} >> locals << a = module.m.o >> @m/main.tf output "o" << value = 1; «deprecated = "Use p."» >>
        ->  warned: module.m.o is deprecated
    output.depends_on | {MODULE} >> T a << input = module.m.o >> {INSIDE} output "o" << value = 1; «depends_on = [T.inner]» >>
        ->  obeyed: "dependencies": [ "module.m.terraform_data.inner" ]
    output.precondition | output "o" << value = 1; «precondition << {FAILS} >>» >>  ->  obeyed: Not zero.
    output.postcondition | output "o" << value = 1; «postcondition << {FAILS} >>» >>  ->  refused: "postcondition"
    output.type | output "o" << value = 1; «type = string» >>  ->  warned: does not know "type"
    module module.source | «{MODULE} >>» {INSIDE}  ->  obeyed: module.m.terraform_data.inner: Creating
    module.version | {MODULE} «version = "1.0"» >> {INSIDE}  ->  refused: Only a module from a registry
    module.count | {MODULE} «count = 1» >> {INSIDE}  ->  obeyed: module.m[0]
    module.for_each | {MODULE} «for_each = {{ k = 1 }}» >> {INSIDE}  ->  obeyed: module.m["k"]
    module.depends_on | T b << >> {MODULE} «depends_on = [T.b]» >> {INSIDE}  ->  obeyed: "dependencies": [ "terraform_data.b" ]
    module.providers | {MODULE} «providers = {{ local = local }}» >> {INSIDE}  ->  idle
    module.providers | {MODULE} «providers = {{ local = random }}» >> {INSIDE}  ->  refused: Provider type mismatch
    module.lifecycle | {MODULE} «lifecycle << enabled = var.n == "1" >>» >> {INSIDE}  ->  obeyed: inner will be destroyed
    module.locals | {MODULE} «locals = 1» >> {INSIDE}  ->  refused: is reserved
    module._ module.provider | {MODULE} «_ << >>» >> {INSIDE}  ->  refused: "_"
    module.ignore_nested_deprecations | {MODULE} «ignore_nested_deprecations = true» >> {INSIDE}  ->  warned: does not know
    moved moved.from moved.to | T a << for_each = toset([var.n]) >> «moved << from = T.a["1"]; to = T.a["2"] >>»
        ->  obeyed: Moved object still exists
    removed removed.from | «removed << from = T.a >>»  ->  warned: The removed block of terraform_data.a does not say
    removed.lifecycle | T a << >> «removed << from = T.a; lifecycle << destroy = true >> >>»  ->  obeyed: is still declared
    removed.provisioner removed.connection | removed << from = T.a; «provisioner "local-exec" << >>» >>  ->  refused: provisioner
    check check.assert assert.condition assert.error_message | «check "c" << assert << {FAILS} >> >>»  ->  warned: Not zero.
    check.data | check "c" << «{READER} >>» assert << {FAILS} >> >>  ->  refused: a data source in a check
    provider provider.alias | «provider "local" << alias = "b" >>» {LOCAL}  ->  idle
    provider.version | provider "local" << «version = "1.4.0"» >> {LOCAL}  ->  warned: behaves like 2.9.0
    provider.for_each | provider "local" << alias = "b"; «for_each = {{}}» >>  ->  refused: they take no settings
    provider.count provider.depends_on provider.source provider.lifecycle provider.locals provider._ |
        provider "local" << «count = 1» >>  ->  refused: they take no settings
    terraform terraform.required_version | terraform << «required_version = ">= 1.6"» >>  ->  idle
    terraform.required_version | terraform << «required_version = ">= 7.0"» >>  ->  warned: required_version is not met
    terraform.experiments | terraform << «experiments = [a]» >>  ->  refused: Unsupported experiments
    terraform.language | terraform << «language = TF2021» >>  ->  idle
    terraform.language | terraform << «language = TF2030» >>  ->  refused: The only edition
    language.compatible_with | «language << compatible_with << opentofu = "1.12" >> >>»  ->  warned: does not know "language"
    language.edition | «language << edition = tofu2024 >>»  ->  warned: does not know "language"
    language.experiments | «language << experiments = [] >>»  ->  warned: does not know "language"
    language | «language << >>»  ->  warned: does not know "language"
    terraform.backend backend.path | T a << >> terraform << backend "local" << «path = "kept.json"» >> >>  ->  obeyed: kept.json
    backend.workspace_dir | T a << >> terraform << backend "local" << «workspace_dir = "others"» >> >>  ->  idle
    terraform.backend | terraform << «backend "s3" << >>» >>  ->  refused: Not supported: backend
    terraform.backend | {MODULE} >> @m/main.tf terraform << «backend "s3" << >>» >>  ->  warned: "backend" is ignored
    terraform.cloud | terraform << «cloud << >>» >>  ->  refused: Not supported: backend (cloud)
    terraform.state_store | terraform << «state_store "x" << >>» >>  ->  refused: Not supported: backend (state_store)
    terraform.encryption | terraform << «encryption << >>» >>  ->  refused: cannot encrypt
    terraform.provider_meta | {LOCAL} terraform << «provider_meta "local" << a = 1 >>» >>  ->  refused: takes none
    terraform.provider_meta | terraform << «provider_meta "aws" << a = 1 >>» >>  ->  idle
    terraform.required_providers required_providers.source | {LOCAL} terraform << required_providers <<
        «local = {{ source = "registry.opentofu.org/HashiCorp/local", version = "~> 2.5" }}» >> >>  ->  idle
    required_providers.source | {LOCAL} terraform << required_providers << «local = {{ source = "acme/local" }}» >> >>
        ->  refused: Not supported: provider source (local_file.f)
    required_providers.version | {LOCAL} terraform << required_providers << «local = {{ version = "2.1.0" }}» >> >>
        ->  warned: The version of hashicorp/local is not met
    required_providers.configuration_aliases | {MODULE} >> @m/main.tf terraform << required_providers <<
        «local = {{ configuration_aliases = [local.b] }}» >> >>  ->  obeyed: Missing provider configuration
    override.lifecycle | T a << >> @override.tf T a << lifecycle << «enabled = false» >> >>  ->  warned: "enabled" is ignored
    override.lifecycle | T a << input = var.n; lifecycle << ignore_changes = [input] >> >>
        @override.tf T a << lifecycle << «ignore_changes = []» >> >>  ->  idle
'''
ROWS = [(*map(str.strip, given.split("|", 1)), *result.partition(": ")[::2]) for given, result in rows(WORDS)]


class EachWordCounts(Words):

    def seen(self, stack, kept):
        """Return the status of the first apply, and all that both applies show."""
        self.lay_out('variable "n" << >> ' + re.sub("«(.*?)»", kept, stack) + " @read.txt x")
        runs = []
        for number in "12":
            with shell_with(TF_VAR_n=number):
                runs.append(self.run_main("apply"))
        state = self.text() if "terraform.tfstate" in self.names() else ""
        text = unwrapped(" ".join([*(ran.out + ran.err for ran in runs), *self.names(), state]))
        return runs[0].status, re.sub(r'[0-9a-f-]{36,}|"content_base64\w*": "[^"]*"', "", text)

    def each(self, verdict):
        for _, stack, found, text in ROWS:
            if found == verdict:
                yield text, self.seen(stack, r"\1"), self.seen(stack, "")

    def test_one_that_is_obeyed_makes_a_difference(self):
        for text, (_, with_it), (_, without) in self.each("obeyed"):
            self.assertIn(text, with_it)
            self.assertNotIn(text, without)

    def test_one_that_is_refused_stops_the_apply_before_anything_runs(self):
        for text, (status, with_it), (status_without, _) in self.each("refused"):
            self.assertEqual((status, status_without, "Creating" in with_it), (1, 0, False), with_it)
            self.assertIn(text, with_it)

    def test_one_that_is_warned_of_lets_the_apply_go_on(self):
        for text, (status, with_it), (_, without) in self.each("warned"):
            self.assertEqual((status, "Warning: " in with_it, "Warning: " in without), (0, True, False), with_it)
            self.assertIn(text, with_it)

    def test_one_that_is_idle_changes_nothing(self):
        for _, with_it, without in self.each("idle"):
            self.assertEqual(with_it, without)
            self.assertEqual(with_it[0], 0)

    def test_the_table_has_each_word_that_the_reader_lets_through(self):
        known = {f"{kind}.{word.rstrip('!?*+')}" for kind, words in main.FORMS.items() for word in words.split() if word != "..."}
        listed = {*words.split() for words, *_ in ROWS}
        self.assertEqual({*known, *main.BLOCK_LABELS} - listed, set())
        self.assertEqual({verdict for _, _, verdict, _ in ROWS}, {"obeyed", "refused", "warned", "idle"})
