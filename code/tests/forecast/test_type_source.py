"""How tools/type_table reads the rules of a type from Go. The provider here is made up."""
from __future__ import annotations

import sys
import textwrap

import main
from native import Committed
from support import CODE

sys.path.insert(0, str(CODE / "tools" / "type_table"))
import go_source  # noqa: E402
import provider_rules  # noqa: E402
import rows  # noqa: E402
import write  # noqa: E402

HEAD = '''package acme
import (
\t"github.com/hashicorp/terraform-plugin-sdk/v2/helper/schema"
\tcommon "example.com/acme/terraform-provider-acme/shared"
)
'''
SDK = '''
func Provider() *schema.Provider {
  return &schema.Provider{
    DataSourcesMap: map[string]*schema.Resource{"acme_box": {Read: read, Schema: nil}},
    ResourcesMap: map[string]*schema.Resource{"acme_box": box()},
  }
}
func box() *schema.Resource {
  fields := map[string]*schema.Schema{
    FIELDS
  }
  MORE
  return &schema.Resource{Create: create, Schema: fields, CustomizeDiff: CUSTOM}
}
'''
FRAMEWORK = '''
func (r *box) Metadata(_ context.Context, req resource.MetadataRequest, resp *resource.MetadataResponse) {
  resp.TypeName = req.ProviderTypeName + "_box"
}
func (r *box) Create() {}
func (r *box) Schema(ctx context.Context, req resource.SchemaRequest, resp *resource.SchemaResponse) {
  resp.Schema = schema.Schema{Attributes: map[string]schema.Attribute{
    FIELDS
  }}
}
'''
SHARED = '''package shared
const Zone = "zone"
func Name(forces bool) *schema.Schema { return &schema.Schema{Required: true, ForceNew: forces} }
'''


def sdk(fields, more="", custom="nil"):
    return SDK.replace("FIELDS", fields).replace("MORE", more).replace("CUSTOM", custom)


class Source(Committed):

    def row(self, *releases):
        """Return the fields of acme_box, after each text has been a release."""
        tags = []
        for text in releases:
            self.commit({"acme/box.go": HEAD + textwrap.dedent(text), "shared/a.go": SHARED})
            tags.append(f"1.{len(tags)}")
            self.git(f"tag -f {tags[-1]}")
        repository = go_source.Repository(self.directory)
        self.addCleanup(repository.close)
        found = provider_rules.rules_by_release((go_source.Revision(repository, tag) for tag in tags), "acme", bool)
        row = rows.row_of([(tag, types["acme_box"]) for tag, types in zip(tags, found)])
        return rows.line_of("", row, sorted(row)).removeprefix(" | ")


class TheSDK(Source):

    def test_flags_count_also_through_helpers_constants_and_later_assignments(self):
        self.assertEqual("always name size zone | defaults tier=low | kept size | secret key", self.row(sdk('''
            "name": common.Name(true), "note": common.Name(false), common.Zone: common.Name(true),
            "size": {Optional: true, Computed: true}, // ForceNew: true
            "tier": {Optional: true, Default: "low", Description: `func } {`},
            "key": {Optional: true, Sensitive: true},''', 'fields["size"].ForceNew = true')))

    def test_a_forcing_block_counts_only_by_its_number_and_a_set_moves_as_a_whole(self):
        inner = 'Elem: &schema.Resource{Schema: map[string]*schema.Schema{"a": common.Name(%s), "b": common.Name(false)}}'
        self.assertEqual("always rule.a | counted disk | sets rule | sometimes rule.b", self.row(sdk(f'''
            "disk": {{Type: schema.TypeList, Optional: true, ForceNew: true, {inner % "false"}}},
            "rule": {{Type: schema.TypeSet, Optional: true, {inner % "true"}}},''')))

    def test_what_the_source_does_not_decide_is_never_sure(self):
        self.assertEqual("sometimes a b", self.row(sdk(
            '"a": elsewhere.Schema(), "b": common.Name(false),', 'if elsewhere.IsOn() { fields["b"].ForceNew = true }')))
        self.assertEqual("unrated", self.row(sdk("", "fields = elsewhere.Fields()")))

    def test_a_custom_diff_names_what_may_replace_and_what_may_become_unknown(self):
        fields = '"a": common.Name(false), "b": common.Name(false), "c": common.Name(false), "version": {Computed: true},'
        self.assertEqual("refreshes version=c | sometimes a", self.row(sdk(fields, custom='''customdiff.All(
            customdiff.ForceNewIf("a", func(d *schema.ResourceDiff) bool { return d.Get("b").(string) == "x" }),
            func(d *schema.ResourceDiff) error {
              switch { case d.HasChange("c"): return d.SetNewComputed("version") }
              return nil
            })''')))
        self.assertEqual("sometimes b c", self.row(sdk(fields, custom='''func(d *schema.ResourceDiff) error {
            for _, key := range d.Pick("b", "c") { d.ForceNew(key) }
            return nil }''')))

    def test_a_named_result_and_a_decoded_model_are_followed(self):
        text = sdk('"a": named(), "b": common.Name(false),', custom='''func(d *schema.ResourceDiff) error {
            var state Model
            d.DecodeDiff(&state)
            if state.Mode == "x" { d.ForceNew("b") }
            return nil }''')
        self.assertEqual("always a | sometimes b", self.row(
            text + "type Model struct {\n\tMode string\n}\nfunc named() (s *schema.Schema) { s = common.Name(true); return }"))

    def test_a_suppressed_difference_has_a_kind_unless_it_is_only_in_case(self):
        forcing = '{Optional: true, ForceNew: true, DiffSuppressFunc: %s},'
        self.assertEqual("always a b c d | loose a b=name d=presence", self.row(sdk(
            '"a": ' + forcing % "other.Equal" + '"b": ' + forcing % "other.CompareSelfLink"
            + '"c": ' + forcing % "func(k, old, new string) bool { return strings.EqualFold(old, new) }"
            + '"d": ' + forcing % 'func(k, old, new string) bool { return new == "" }')))


class TheFramework(Source):

    def test_plan_modifiers_count_and_a_computed_value_is_unknown_unless_one_keeps_it(self):
        text = FRAMEWORK.replace("FIELDS", '''
            "a": schema.StringAttribute{Required: true, PlanModifiers: []planmodifier.String{m.RequiresReplace()}},
            "b": schema.StringAttribute{Required: true, PlanModifiers: []planmodifier.String{m.RequiresReplaceIf(f)}},
            "c": schema.BoolAttribute{Optional: true, Computed: true, Default: booldefault.StaticBool(false)},
            "id": schema.StringAttribute{Computed: true, PlanModifiers: []planmodifier.String{m.UseStateForUnknown()}},
            "at": schema.StringAttribute{Computed: true},''')
        self.assertEqual("always a | defaults c=false | refreshes at | sometimes b | strict", self.row(text))


class Releases(Source):

    def test_a_rule_has_the_releases_in_which_it_holds_among_those_with_the_argument(self):
        self.assertEqual("always a@-1.1 b@1.1-1.2 c", self.row(
            sdk('"a": common.Name(true), "b": common.Name(false),'),
            sdk('"a": common.Name(false), "b": common.Name(true),'),
            sdk('"a": common.Name(false), "b": common.Name(false), "c": common.Name(true),')))

    def test_each_minor_release_of_two_major_ones_is_read(self):
        self.assertEqual(["v2.0.0", "v2.1.1", "v3.0.0", "v3.0.2"], write.chosen_tags(
            "v1.9.0 v2.0.0 v2.0.1 v2.1.1 v3.0.0-beta v3.0.0 v3.0.1 v3.0.2".split()))


class Corrections(Source):

    def test_they_add_and_remove_words_and_need_a_reason(self):
        row = {"sometimes": ["a", "b@1.1-"], "unrated": []}
        for _, fields in rows.corrections_in("# Why.\nx_y | no sometimes b | no unrated\n    | always b | data"):
            rows.correct(row, fields)
        self.assertEqual({"sometimes": ["a"], "always": ["b"], "data": []}, row)
        self.assertRaises(ValueError, list, rows.corrections_in("x_y | data"))

    def test_the_table_has_all_of_them(self):
        table = {name: main.written_row(name) for name, _ in self.corrections()}
        corrected = {name: dict(row) for name, row in table.items()}
        for name, fields in self.corrections():
            rows.correct(corrected[name], fields)
        self.assertEqual([], [name for name in table if {field: set(words) for field, words in table[name].items()}
                              != {field: set(words) for field, words in corrected[name].items()}])

    def corrections(self):
        return rows.corrections_in((write.HERE / "corrections.txt").read_text())
