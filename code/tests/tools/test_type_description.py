"""How tools/type_table/describe.py prints the rows of a team's own provider. The provider here is made up."""
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import cases
from native import Committed
from support import CODE

SDK = '''package lumber
func Provider() *schema.Provider {
  return &schema.Provider{ResourcesMap: map[string]*schema.Resource{"lumber_shed": shed(), "lumber_pile": pile()}}
}
func pile() *schema.Resource { return &schema.Resource{Create: create, Update: update, Schema: elsewhere.Fields()} }
func shed() *schema.Resource {
  return &schema.Resource{Create: create, Update: update, Schema: map[string]*schema.Schema{%s}}
}
'''
FRAMEWORK = '''package lumber
const ownName = "lumber"
func (p *own) Metadata(_ context.Context, _ provider.MetadataRequest, resp *provider.MetadataResponse) {
  resp.TypeName = ownName
}
func (r *shed) Metadata(_ context.Context, req resource.MetadataRequest, resp *resource.MetadataResponse) {
  resp.TypeName = req.ProviderTypeName + "_shed"
}
func (r *shed) Create() {}
func (r *shed) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
  resp.Schema = schema.Schema{Attributes: map[string]schema.Attribute{
    "site": schema.StringAttribute{Required: true, PlanModifiers: []planmodifier.String{lib.RequiresReplace()}},
  }}
}
'''
FIXED = '"site": {Required: true, ForceNew: true},'
MOVABLE = '"site": {Required: true},'
FIXED_ROW = "lumber_shed | unlabelled | always site | arguments site"
MOVABLE_ROW = "lumber_shed | unlabelled | always | arguments site"


class Described(Committed):

    def release(self, source: str, tag: str = "", folder: str = ".") -> None:
        self.commit({f"{folder}/lumber/provider.go": source})
        if tag:
            self.git(f"tag {tag}")

    def described(self, *words: object) -> subprocess.CompletedProcess[str]:
        command = [sys.executable, CODE / "tools/type_table/describe.py", *(words or [self.directory])]
        return subprocess.run([*map(str, command)], capture_output=True, text=True, check=False)

    def rows(self, *words: object) -> list[str]:
        return [line for line in self.described(*words).stdout.splitlines() if line.startswith("lumber_")]

    def scratch(self) -> Path:
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        return Path(folder)

    def assert_refused(self, reason: str, *words: object) -> None:
        done = self.described(*words)
        self.assertEqual((1, ""), (done.returncode, done.stdout))
        self.assertIn(reason, done.stderr.splitlines()[-1])


class TheSourceThatIsRead(Described):

    def test_it_is_the_highest_finished_release_unless_a_tag_is_named(self) -> None:
        self.release(SDK % FIXED, "1.10.0")
        self.release(SDK % MOVABLE, "v1.9.0")
        self.git("tag v2.0.0-rc1")
        self.assertEqual([FIXED_ROW], self.rows())
        self.assertEqual([MOVABLE_ROW], self.rows(self.directory, "1.9.0"))
        self.assert_refused("has no tag v3.0.0. Its newest is 1.10.0.", self.directory, "v3.0.0")

    def test_a_bare_clone_without_tags_is_read_at_its_last_commit(self) -> None:
        self.release(SDK % FIXED)
        bare = self.scratch()
        self.git(f"clone -q --bare . {bare}")
        self.assertEqual([FIXED_ROW], self.rows(bare))

    def test_a_folder_without_git_is_read_as_it_is_and_stays_so(self) -> None:
        folder = self.scratch()
        (folder / "provider.go").write_text(SDK % FIXED)
        self.assertEqual([FIXED_ROW], self.rows(folder))
        self.assertEqual([folder / "provider.go"], [*folder.iterdir()])

    def test_of_a_larger_repository_only_the_named_folder_counts(self) -> None:
        self.release(SDK % MOVABLE, "v1.0.0", "one")
        self.release(SDK % FIXED, folder="other")
        self.assertEqual([FIXED_ROW], self.rows(Path(self.directory) / "other"))

    def test_a_folder_without_a_provider_is_refused(self) -> None:
        self.release("package main\nfunc main() {}\n", "v1.0.0")
        self.assert_refused("holds no Terraform provider at v1.0.0")
        self.assert_refused("it has no Go files", self.scratch())
        self.assert_refused("is no folder", self.scratch() / "missing")


class TheBlock(Described):

    def test_a_provider_of_the_framework_tells_its_own_name(self) -> None:
        self.release(FRAMEWORK)
        self.assertEqual(["lumber_shed | unlabelled | always site | strict | arguments site"], self.rows())

    def test_a_type_that_was_not_read_completely_gets_no_row_and_is_listed(self) -> None:
        self.release(SDK % FIXED, "v1.0.0")
        done = self.described()
        self.assertNotIn("lumber_pile", done.stdout)
        self.assertIn("so they get no row:\n    lumber_pile\n", done.stderr)

    def test_minigraph_accepts_it_and_stops_only_a_replacement(self) -> None:
        self.release(SDK % (FIXED + '''
            "shelves": {Optional: true}, "sign": {Optional: true, Default: "${name} %{if} END"},
            "door": {Type: schema.TypeSet, Optional: true, Set: hash, Elem: &schema.Resource{
              Schema: map[string]*schema.Schema{"side": {Required: true, ForceNew: true}}}},'''))
        shed = 'resource "lumber_shed" "tools" {\n  site = "%s"\n  shelves = %d\n}\n'
        self.commit({".minigraph.hcl": self.described().stdout, "main.tf": shed % ("north", 3)})
        review = [*cases.program().command, "review", "-since=HEAD", "-fail-on=risk"]
        for edit, statuses in ((("north", 4), [0]), (("south", 3), [2, 3])):
            (Path(self.directory) / "main.tf").write_text(shed % edit)
            done = subprocess.run(review, cwd=self.directory, capture_output=True, text=True, check=False)
            self.assertIn(done.returncode, statuses, done.stdout + done.stderr)
