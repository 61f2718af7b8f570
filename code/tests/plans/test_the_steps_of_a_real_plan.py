"""Plans of real stacks: what their files hold, the order of their steps, what is dangerous in them.

The forecast, the text and the saved plan of one edit give the same order.
Where OpenTofu and Terraform differ, and what their logs and providers really do.
«OLD¦NEW» marks an edit.
"""
import io
import json
import unittest
import zipfile
from typing import Any

from check.ways_out import Following
from main import Finding, MinigraphError, PlannedConfig, RealPlan, Recorded, StepGraph, Tool
from native import Stacks, block
from support import RECORDED, drawn, main, planned_change

PLANS = RECORDED / "plans"


def fixture(name: str) -> RealPlan:
    """Return the plan in a fixture."""
    return main.read_real_plan((PLANS / name).read_bytes(), name)


def config_of(text: str, **modules: str) -> PlannedConfig:
    """Return the configuration with this main.tf, and one for each module."""
    texts = {"": {"main.tf": text}, **{name: {"main.tf": module} for name, module in modules.items()}}
    return main.planned_configuration(main.load_config("", texts))


def plan_of(changes: dict[str, str], recorded: dict[str, str] | None = None, targets: str = "",
            **values: Any) -> RealPlan:
    """Return a plan: {"aws_a.x": "delete, create"}, with what the state records: {"aws_b.y": "aws_a.x"}.

    "^" before the recorded needs stands for create_before_destroy, "aws_a.x:1" for the deposed object 1.
    """
    found = []
    for name, action in changes.items():
        address, _, deposed = name.partition(":")
        kind = address.rpartition("module.")[2].split(".")[-2].partition("_")[0]
        found.append(planned_change(address, action, deposed, provider=f'provider["registry.terraform.io/hashicorp/{kind}"]'))
    objects = {address: Recorded(tuple(needs.lstrip("^").split()), needs.startswith("^"))
               for address, needs in (recorded or {}).items()}
    return RealPlan(found, main.PlanSource(binds_real_tool=False), objects, targets=targets.split())


def steps_only(graph: StepGraph) -> dict[str, Any]:
    """Return the reduced graph of the steps."""
    return main.transitive_reduction(main.contract(graph.deps, graph.steps))


def order(plan: RealPlan, config: PlannedConfig) -> str:
    """Return the drawn order of the steps of a plan."""
    return drawn(steps_only(main.real_graph(plan, config)))


class PlanFiles(unittest.TestCase):
    """What terraform wrote with plan -out is read without terraform."""

    def test_a_plan_file_holds_changes_state_and_configuration(self) -> None:
        plan = fixture("certificate.plan")
        change = next(change for change in plan.changes if change.name == "terraform_data.certificate")
        self.assertEqual((main.Action.CREATE_THEN_DELETE, "a", main.LATER),
                         (change.action, change.before["input"], change.after["id"]))
        moved = next(change for change in plan.changes if change.previous)
        self.assertEqual(("terraform_data.summary", "terraform_data.report"), (moved.name, str(moved.previous)))
        recorded = plan.objects["terraform_data.certificate"]
        self.assertTrue(recorded.create_before_destroy)
        self.assertEqual(["main.tf"], list(plan.files["pool"]))

    def test_the_json_of_it_says_the_same_changes(self) -> None:
        packed, shown = ({(change.name, change.action): (change.before, change.after) for change in plan.changes}
                         for plan in (fixture("certificate.plan"), fixture("certificate.json")))
        self.assertEqual(packed.keys(), shown.keys())
        self.assertEqual([before for before, _ in packed.values()], [shown[key][0] for key in packed])

    def test_its_steps_are_in_the_order_of_the_real_engine(self) -> None:
        plan = fixture("certificate.plan")
        graph = steps_only(main.real_graph(plan, main.planned_configuration(main.load_config("", plan.files))))
        lines = [*[name, *(f"    {need}" for need in sorted(graph[name]))] for name in sorted(graph)]
        self.assertEqual((PLANS / "certificate.txt").read_text(encoding="utf-8").splitlines(), lines)


class OtherFiles(unittest.TestCase):
    """What is no plan is refused with the reason, whatever it is."""

    def refusal(self, data: bytes) -> str:
        with self.assertRaises(MinigraphError) as caught:
            main.read_real_plan(data, "x")
        return caught.exception.diagnostics[0].summary

    def test_a_plan_cut_off_anywhere_is_damaged(self) -> None:
        data = (PLANS / "certificate.plan").read_bytes()
        found = {self.refusal(data[:size]) for size in range(2, len(data), 97)}
        self.assertEqual({"The file is damaged"}, found)

    def test_what_lacks_a_part_says_so(self) -> None:
        for text in ('{"resource_changes": [null]}', '{"resource_changes": [{"address": "a.b"}]}'):
            self.assertEqual("Incomplete plan", self.refusal(f'{{"format_version": "1.2", {text[1:]}'.encode()))

    def test_a_list_of_changes_that_is_cut_off_is_noticed_too(self) -> None:
        with zipfile.ZipFile(PLANS / "certificate.plan") as archive:
            members = {name: archive.read(name) for name in archive.namelist()}
        for size in range(3, len(members["tfplan"]), 211):
            buffer = io.BytesIO()
            with zipfile.ZipFile(buffer, "w") as archive:
                for name, content in members.items():
                    archive.writestr(name, content[:size] if name == "tfplan" else content)
            try:
                main.read_real_plan(buffer.getvalue(), "x")  # the end of a change is as good as the end of all
            except MinigraphError as error:
                self.assertEqual("The file is damaged", error.diagnostics[0].summary)

    def test_an_encrypted_plan_says_what_to_do(self) -> None:
        self.assertEqual("The plan is encrypted", self.refusal(b'{"meta": {}, "encrypted_data": "c2VjcmV0"}'))

    def test_a_state_some_text_and_a_newer_form_are_no_plans(self) -> None:
        for data in (b'{"version": 4, "resources": []}', b"Terraform will perform", b"", b"[]", b"{}"):
            self.assertEqual("Not a plan", self.refusal(data))
        newer = json.dumps({"format_version": "2.0", "planned_values": {}}).encode()
        self.assertEqual("Unsupported plan format", self.refusal(newer))


class Instances(unittest.TestCase):
    """Dependencies are between resources; a plan has their instances."""

    def test_every_instance_waits_for_all_instances_of_what_it_needs(self) -> None:
        config = config_of('resource "aws_a" "x" {}\nresource "aws_b" "y" { a = aws_a.x[*].id }')
        plan = plan_of(dict.fromkeys(["aws_a.x[0]", "aws_a.x[1]", 'aws_b.y["k.1"]', 'aws_b.y["l"]'], "create"))
        self.assertEqual('aws_b.y["k.1"]>aws_a.x[0] aws_a.x[1], aws_b.y["l"]>aws_a.x[0] aws_a.x[1]', order(plan, config))

    def test_who_names_one_instance_waits_for_that_one(self) -> None:
        config = config_of('resource "aws_a" "x" {}\nresource "aws_b" "y" { a = aws_a.x[0].id }')
        plan = plan_of({"aws_a.x[0]": "create", "aws_a.x[1]": "create", "aws_b.y": "create"})
        self.assertEqual("aws_b.y>aws_a.x[0]", order(plan, config))

    def test_and_for_the_others_if_that_one_does_not_change(self) -> None:
        config = config_of('resource "aws_a" "x" {}\nresource "aws_b" "y" { a = aws_a.x[0].id }')
        plan = plan_of({"aws_a.x[0]": "no-op", "aws_a.x[1]": "create", "aws_b.y": "update"})
        self.assertEqual("aws_b.y>aws_a.x[1]", order(plan, config))

    def test_destroys_wait_within_an_instance_of_a_module_and_not_across(self) -> None:
        names = [f'module.m["{key}"].aws_{name}' for key in "pq" for name in ("a.x", "b.y")]
        plan = plan_of(dict.fromkeys(names, "delete"), {name: "module.m.aws_a.x" for name in names if "aws_b" in name})
        self.assertEqual('module.m["p"].aws_a.x (destroy)>module.m["p"].aws_b.y (destroy),'
                         ' module.m["q"].aws_a.x (destroy)>module.m["q"].aws_b.y (destroy)',
                         order(plan, config_of("")).replace(", ", ", "))

    def test_a_check_of_one_instance_is_no_step(self) -> None:
        config = config_of('''resource "aws_a" "x" { count = 2 }
check "one" {
  assert {
    condition     = aws_a.x[0].id != ""
    error_message = "none"
  }
}''')
        self.assertNotIn("check.one", config.deps)

    def test_thousands_of_instances_list_no_pairs(self) -> None:
        config = config_of('resource "aws_a" "x" {}\nresource "aws_b" "y" { a = aws_a.x }')
        names = [f"aws_{name}[{number}]" for name in ("a.x", "b.y") for number in range(1000)]
        plan = plan_of(dict.fromkeys(names, "delete, create"), {name: "aws_a.x" for name in names if "aws_b" in name})
        graph = main.real_graph(plan, config)
        waves = [graph.steps.keys() & wave for wave in main.waves(graph.deps)]
        self.assertEqual([1000] * 4, [len(wave) for wave in waves if wave])
        self.assertLess(sum(map(len, graph.deps.values())), 20_000)


class Destroys(unittest.TestCase):
    """The flag that the state records decides for what only goes away."""

    config = config_of('resource "aws_b" "y" {}')

    def test_an_update_comes_after_the_destroy_of_what_it_needed(self) -> None:
        plan = plan_of({"aws_a.x": "delete", "aws_b.y": "update"}, {"aws_b.y": "aws_a.x"})
        self.assertEqual("aws_b.y>aws_a.x (destroy)", order(plan, self.config))

    def test_with_the_recorded_flag_it_comes_before(self) -> None:
        plan = plan_of({"aws_a.x": "delete", "aws_b.y": "update"}, {"aws_a.x": "^", "aws_b.y": "aws_a.x"})
        self.assertEqual("aws_a.x (destroy)>aws_b.y", order(plan, self.config))

    def test_a_deposed_object_keeps_its_key_and_an_old_half_has_none(self) -> None:
        plan = plan_of({"aws_b.y": "create, delete", "aws_b.y:4f": "delete"}, {"aws_b.y": ""})
        self.assertEqual("aws_b.y (destroy deposed 4f)>aws_b.y, aws_b.y (destroy)>aws_b.y", order(plan, self.config))

    def test_what_a_target_only_needed_keeps_its_old_half(self) -> None:
        config = config_of('resource "aws_a" "x" {}\nresource "aws_b" "y" { a = aws_a.x.id }')
        plan = plan_of({"aws_a.x": "create, delete", "aws_b.y": "update"}, {"aws_b.y": "aws_a.x"}, "aws_b.y")
        self.assertEqual(["aws_a.x", "aws_b.y"], sorted(main.real_graph(plan, config).steps))

    def test_the_rule_between_two_steps_has_words(self) -> None:
        config = config_of('resource "aws_a" "x" {}\nresource "aws_b" "y" { a = aws_a.x.id }')
        plan = plan_of({"aws_a.x": "create, delete", "aws_b.y": "update"}, {"aws_b.y": "aws_a.x"})
        graph = main.real_graph(plan, config)
        self.assertEqual("an old object waits for the updates of the objects that used it",
                         main.rule_between(graph, "aws_a.x (destroy)", "aws_b.y"))
        self.assertEqual("", main.rule_between(graph, "aws_b.y", "aws_a.x (destroy)"))


CLUSTER = """
resource "aws_cluster" "c" {}
provider "kube" { host = aws_cluster.c.endpoint }
resource "kube_space" "s" {}
"""


class Providers(unittest.TestCase):
    """What lives behind a provider is reached through what the provider is set up from."""

    def test_a_namespace_is_destroyed_after_its_cluster_was_replaced(self) -> None:
        plan = plan_of({"aws_cluster.c": "delete, create", "kube_space.s": "delete"}, {"kube_space.s": "aws_cluster.c"})
        self.assertEqual("aws_cluster.c>aws_cluster.c (destroy), kube_space.s (destroy)>aws_cluster.c",
                         order(plan, config_of(CLUSTER)))

    def test_and_before_it_if_the_cluster_only_goes(self) -> None:
        plan = plan_of({"aws_cluster.c": "delete", "kube_space.s": "delete"}, {"kube_space.s": "aws_cluster.c"})
        self.assertEqual("aws_cluster.c (destroy)>kube_space.s (destroy)", order(plan, config_of(CLUSTER)))


def findings(plan: RealPlan, text: str, **values: dict[str, Any]) -> list[Finding]:
    """Return the findings in a plan; ``values`` has attributes before and after by the name of the resource."""
    changes = []
    for change in plan.changes:
        before, after = values.get(change.name.rpartition(".")[2], ({}, {}))
        changes.append(change._replace(before=before, after=after))
    plan, config = plan._replace(changes=changes), config_of(text)
    return [finding.published() for _, finding in main.change_findings(main.WayBack(plan, config))]


class Dangers(unittest.TestCase):
    """Each danger is found where it is, named with who suffers, and told with what helps."""

    pair = 'resource "aws_cert" "c" {}\nresource "aws_listener" "l" { cert = aws_cert.c.arn }'
    uses = {"aws_listener.l": "aws_cert.c", "aws_cert.c": ""}

    def test_gone_while_in_use(self) -> None:
        plan = plan_of({"aws_cert.c": "delete, create", "aws_listener.l": "no-op"}, self.uses)
        held = {"cert": "arn:1"}
        found = findings(plan, self.pair, c=({"arn": "arn:1"}, {"arn": None}), l=(held, held))
        self.assertEqual([Finding(
            "gone-while-used", "warning", "aws_cert.c", "aws_listener.l",
            "aws_listener.l still uses aws_cert.c when it is destroyed, so the apply may fail."
            " The plan does not touch that user, so it may need a second apply.",
            "Set lifecycle { create_before_destroy = true } in aws_cert.c.")], found)

    def test_what_two_cannot_share_has_to_change_before_one_can_come_first(self) -> None:
        plan = plan_of({"aws_subnet.s": "delete, create", "aws_instance.i": "no-op"}, {"aws_instance.i": "aws_subnet.s"})
        held = {"subnet": "s1"}
        found = findings(plan, 'resource "aws_subnet" "s" {}\nresource "aws_instance" "i" { subnet = aws_subnet.s.id }',
                         s=({"id": "s1", "cidr_block": "10.0.0.0/24"}, {"cidr_block": "10.0.0.0/24"}), i=(held, held))
        self.assertIn("Give the new object another cidr_block: two objects cannot share one.", found[0].fix)

    def test_a_service_goes_on_without_its_old_task_definition(self) -> None:
        plan = plan_of({"aws_ecs_task_definition.t": "delete, create", "aws_ecs_service.s": "update"},
                       {"aws_ecs_service.s": "aws_ecs_task_definition.t"})
        held = {"task_definition": "arn:1"}
        self.assertEqual([], findings(
            plan, 'resource "aws_ecs_task_definition" "t" {}\n'
            'resource "aws_ecs_service" "s" { task_definition = aws_ecs_task_definition.t.arn }',
            t=({"arn": "arn:1"}, {"arn": None}), s=(held, {"task_definition": None})))

    def test_not_in_use_if_nobody_holds_its_name(self) -> None:
        plan = plan_of({"aws_cert.c": "delete, create", "aws_listener.l": "no-op"}, self.uses)
        self.assertEqual([], findings(plan, self.pair, c=({"arn": "arn:1"}, {}), l=({"cert": "arn:2"}, {})))

    def test_removed_before_its_user_lets_go(self) -> None:
        plan = plan_of({"aws_cert.c": "delete", "aws_listener.l": "update"}, self.uses)
        found = findings(plan, 'resource "aws_listener" "l" {}', c=({"id": "c1"}, {}), l=({"cert": "c1"}, {"cert": "c2"}))
        self.assertEqual([("removed-too-early", "aws_cert.c", "aws_listener.l")], [item[:1] + item[2:4] for item in found])

    def test_a_provider_that_rests_on_a_replaced_object(self) -> None:
        plan = plan_of({"aws_cluster.c": "delete, create", "kube_space.s": "no-op"},
                       {"kube_space.s": "aws_cluster.c", "aws_cluster.c": ""})
        found = findings(plan, CLUSTER)
        self.assertEqual([("lost-with-provider", "error", "aws_cluster.c", "kube_space.s")], [item[:4] for item in found])

    def test_a_rename_without_moved(self) -> None:
        plan = plan_of({"aws_role.old": "delete", "aws_role.new": "create"}, {"aws_role.old": ""})
        found = findings(plan, 'resource "aws_role" "new" {}', old=({"name": "app"}, {}), new=({}, {"name": "app"}))
        self.assertEqual(["moved {\n  from = aws_role.old\n  to   = aws_role.new\n}"], [item.fix for item in found])

    def test_a_new_key_for_a_subnet_is_a_rename_too(self) -> None:
        plan = plan_of({'aws_subnet.s["a"]': "delete", 'aws_subnet.s["b"]': "create"}, {'aws_subnet.s["a"]': ""})
        held = {"cidr_block": "10.0.0.0/24"}
        changes = [change._replace(**{side: held}) for change, side in zip(plan.changes, ("before", "after"))]
        plan, config = plan._replace(changes=changes), config_of('resource "aws_subnet" "s" { for_each = { b = 1 } }')
        self.assertEqual([("renamed", 'moved {\n  from = aws_subnet.s["a"]\n  to   = aws_subnet.s["b"]\n}')],
                         [(item.rule, item.fix) for _, item in main.change_findings(main.WayBack(plan, config))])

    def test_a_new_one_under_a_name_still_taken(self) -> None:
        plan = plan_of({"aws_role.r": "create, delete"}, {"aws_role.r": "^"})
        same = {"name": "app"}
        self.assertEqual(["name-taken"], [item.rule for item in findings(plan, 'resource "aws_role" "r" {}', r=(same, same))])

    def test_it_is_a_warning_where_another_block_asks_for_create_before_destroy(self) -> None:
        plan = plan_of({"aws_role.r": "create, delete"}, {"aws_role.r": "^"})
        text = """resource "aws_role" "r" {}
resource "aws_task" "t" {
  role = aws_role.r.id
  lifecycle { create_before_destroy = true }
}"""
        found = findings(plan, text, r=({"name": "app"}, {"name": "app"}))
        self.assertEqual([("name-taken", "warning")], [item[:2] for item in found])
        self.assertIn("because aws_task.t depends on it", found[0].message)

    def test_an_order_that_a_move_lost(self) -> None:
        plan = plan_of({"aws_net.new": "delete, create", "aws_vm.v": "delete"}, {"aws_vm.v": "aws_net.old", "aws_net.new": ""})
        plan.changes[0] = plan.changes[0]._replace(previous=main.read_address("aws_net.old"))
        found = findings(plan, 'resource "aws_net" "new" {}')
        self.assertEqual([("order-lost", "aws_net.new", "aws_vm.v")], [item[:1] + item[2:4] for item in found])

    def test_many_instances_are_one_finding(self) -> None:
        names = [f"aws_role.r[{number}]" for number in range(3)]
        plan = plan_of(dict.fromkeys(names, "create, delete"), dict.fromkeys(names, "^"))
        values = {name.rpartition(".")[2]: ({"name": name}, {"name": name}) for name in names}
        found = findings(plan, 'resource "aws_role" "r" {}', **values)
        self.assertEqual(["That goes for 2 other instances of the block too."], [item.message[-49:] for item in found])

    def test_a_first_apply_raises_none(self) -> None:
        same = {"name": "app", "arn": "app"}
        plan = plan_of({"aws_cert.c": "create", "aws_listener.l": "create"})
        self.assertEqual([], findings(plan, self.pair, c=({}, same), l=({}, same)))


FIRST = "lifecycle { create_before_destroy = true }"
TEXT = """
  # terraform_data.user must be replaced
+/- resource "terraform_data" "user" {
      ~ triggers_replace = "x" -> 1
    }

  # terraform_data.old will be destroyed
  - resource "terraform_data" "old" {
      - id = "x" -> null
    }

Plan: 1 to add, 0 to change, 2 to destroy.

Error: Cycle: terraform_data.user, terraform_data.user (destroy deposed 1f), terraform_data.old (destroy)
"""


def leaving(flag, kind="terraform_data"):
    """Return an edit that replaces a block, and deletes another that it has used."""
    user = block("terraform_data.user", f"triggers_replace = [«{kind}.old.id¦»]", flag)
    return {"main.tf": f"«{block(f'{kind}.old')}¦»" + user}


def rules(answer):
    return [each["rule"] for each in answer["findings"]]


class Loops(Following):

    def test_the_forecast_fails_where_the_real_tools_end_in_a_cycle_also_across_providers(self):
        for kind in ("terraform_data", "random_pet"):
            finding, = self.change(leaving(f"«¦{FIRST}»", kind))["findings"]
            self.assertEqual(("loop", 3), (finding["rule"], finding["message"].count("\n") + 1))
            self.assertIn(f"create_before_destroy to {kind}.old", finding["fix"])

    def test_it_is_uncertain_if_only_the_state_knows_an_inherited_flag(self):
        self.assertEqual([], rules(self.change(leaving(FIRST))))
        self.assertIn("It is uncertain whether", str(json.loads(self.run_main("order", "-since=HEAD", "-json").out)["notes"]))

    def test_a_text_that_ends_in_the_error_explains_it_or_names_the_command_that_does(self):
        self.change(leaving(FIRST))
        self.assertIn("loop", rules(self.reviewed({"plan.txt": TEXT}, "-plan=plan.txt")[1]))
        for words in (["review", "-plan=plan.txt"], ["timings", "plan.txt"]):
            self.assertIn("minigraph explain -since=COMMIT", self.run_main(*words).out)

    def test_the_advice_to_create_first_warns_if_it_would_close_one(self):
        text = block("aws_security_group.a", 'name = «aws_vpc.old.id¦"b"»', 'description = "«a¦b»"') + block(
            "aws_instance.a", "vpc_security_group_ids = [aws_security_group.a.id]")
        for old, warns in ((f"«{block('aws_vpc.old')}¦»", True), (block("aws_vpc.old"), False)):
            finding, = self.change({"main.tf": old + text})["findings"]
            self.assertEqual(warns, "Apply that setting alone first" in finding["fix"])


class Steps(Following):

    def nodes(self, text):
        self.change({"main.tf": text})
        return {each["address"]: each for each in json.loads(self.run_main("graph", "-since=HEAD", "-json").out)["nodes"]}

    def test_a_deleted_block_waits_for_what_its_provider_needs(self):
        nodes = self.nodes(block("terraform_data.a", "input = «1¦2»") + f"«{block('tls_private_key.k')}¦»"
                           + block('provider "tls"', block("proxy", "url = terraform_data.a.id")))
        self.assertEqual(2, nodes["tls_private_key.k (destroy)"]["wave"])

    def test_a_data_source_is_read_and_not_created(self):
        nodes = self.nodes(block("terraform_data.a", "input = «1¦2»") + block("data.x_y.d", "name = terraform_data.a.output"))
        self.assertEqual("read", nodes["data.x_y.d"]["action"])

    def test_a_trigger_that_names_the_key_of_a_map_with_a_dot_is_uncertain(self):
        for step, is_sure in ((".k", False), ('["k"]', True)):
            text = block("random_pet.a", 'keepers = { k = "«1¦2»" }') + block(
                "terraform_data.b", block("lifecycle", f"replace_triggered_by = [random_pet.a.keepers{step}]"))
            self.assertEqual(is_sure, self.change({"main.tf": text})["changes"][-1]["sure"])

    def test_the_remark_that_opentofu_repeats_is_no_part_of_the_old_value(self):
        line = main.printed_line('  ~ a = "x" # forces replacement -> (known after apply) # forces replacement')
        self.assertEqual(('"x" -> (known after apply)', True), (line.text, line.forces))


class Findings(Following):

    def test_a_self_link_is_a_use_and_a_filter_is_none(self):
        for name, found in (("default_service", ["removed-too-early"]), ("filter_values", [])):
            text = f"«{block('google_compute_backend_service.a')}¦»" + block(
                "google_compute_url_map.m", f'{name} = «google_compute_backend_service.a.self_link¦"b"»')
            self.assertEqual(found, rules(self.change({"main.tf": text})))

    def test_the_lifecycle_of_opentofu_may_read_a_variable_and_keep_a_replaced_object(self):
        for line, found in (("prevent_destroy = var.on", {"prevent-destroy", "data-loss"}),
                            ("prevent_destroy = !var.on", {"data-loss"}), ("destroy = false", set())):
            text = block('variable "on"', "default = true") + block("aws_s3_bucket.a", 'bucket = "«a¦b»"',
                                                                    block("lifecycle", line))
            self.assertEqual(found, set(rules(self.change({"main.tofu": text}))), line)


TOFU, TERRAFORM = Tool("OpenTofu", (1, 11, 5)), Tool("Terraform", (1, 15, 5))
PAIR = 'resource "x_y" "a" {}\nresource "x_y" "b" { v = x_y.a.id }\n'


def planned(text, changes, tool, objects=None, **more):
    """Return the steps of a plan and its configuration. The module ./m holds PAIR."""
    texts = {"": {"main.tf": text}, "m": {"main.tf": PAIR}}
    plan = main.understood(RealPlan(changes, objects=objects or {}, files=texts, tool=tool, **more))
    config = main.planned_configuration(main.load_config("", texts), tool)
    return main.real_graph(plan, config), config


def waits(*given, **more):
    graph = planned(*given, **more)[0]
    return main.contract(graph.deps, graph.steps)


class APlanKnowsItsTool(unittest.TestCase):

    def test_opentofu_runs_the_instances_of_a_module_apart(self):
        changes = [planned_change(f"module.m[{key}].x_y.{name}", "create") for key in (0, 1) for name in "ab"]
        found = [waits('module "m" {\n source = "./m"\n count = 2\n}', changes, tool)["module.m[0].x_y.b"]
                 for tool in (TOFU, TERRAFORM)]
        self.assertEqual([{"module.m[0].x_y.a"}, {"module.m[0].x_y.a", "module.m[1].x_y.a"}], found)

    def test_only_terraform_orders_forgetting(self):
        changes, objects = [planned_change("x_y.a", "delete"), planned_change("x_y.b", "forget")], {"x_y.b": Recorded(("x_y.a",))}
        self.assertEqual([set(), {"x_y.b (forget)"}],
                         [waits("", changes, tool, objects)["x_y.a (destroy)"] for tool in (TOFU, TERRAFORM)])

    def test_an_action_is_a_step_before_or_after_its_trigger(self):
        runs = [main.Invocation((0, 0), f"action.x_y.{name}", "x_y.a", name == "first") for name in ("first", "last")]
        self.assertEqual([["action.x_y.first"], ["x_y.a"], ["action.x_y.last"]],
                         main.waves(waits(PAIR, [planned_change("x_y.a", "create")], TERRAFORM, invocations=runs)))

    def test_an_action_that_we_do_not_know_is_not_taken_for_another(self):
        graph = planned(PAIR, [planned_change("x_y.a", TERRAFORM.action_of(10))], TERRAFORM)[0]
        self.assertEqual(["x_y.a (unknown action)"], [*graph.steps])
        self.assertIn("does not know the action of x_y.a (number 10)", graph.notes[0])

    def test_a_loop_of_the_real_tool_stays_with_the_reason_for_each_edge(self):
        changes = [planned_change(f"x_y.{name}", "delete, create") for name in "ab"]
        objects = {"x_y.a": Recorded(("x_y.b",)), "x_y.b": Recorded(("x_y.a",))}
        loop, = main.step_loops(main.RealPlan(changes, objects=objects), *planned(PAIR, changes, TOFU, objects), None)
        self.assertIn("x_y.b needs x_y.a (main.tf:2)", loop.detail)
        self.assertIn("the state records that x_y.a needs x_y.b", loop.detail)


class TheLogIsBelieved(Stacks):

    def report(self, *lines, words=()):
        self.files({"main.tf": PAIR, "log": "\n".join(lines)})
        ran = self.run_main("timings", *words, "log")
        return ran.out + ran.err

    def test_a_wait_that_it_contradicts_is_dropped(self):
        found = json.loads(self.report("x_y.a: Creating...", "x_y.b: Creating...", "x_y.a: Creation complete after 5s",
                                       "x_y.b: Creation complete after 6s", words=["-json"]))
        self.assertEqual(6, found["workers"]["10"])

    def test_a_gap_between_steps_is_no_lack_of_workers(self):
        def is_lacking(second, start):
            return "Parallelism was too low" in self.report(
                "10:00:00 x_y.a: Creating...", "10:00:05 x_y.a: Creation complete after 5s",
                f"10:00:{start:02} {second}: Creating...", f"10:00:{start + 5} {second}: Creation complete after 5s")
        self.assertFalse(is_lacking("x_y.b", 20))
        self.files({"apart.tf": 'resource "x_y" "c" {}'})
        self.assertFalse(is_lacking("x_y.c", 20), "every worker was free for 15 seconds")
        self.assertTrue(is_lacking("x_y.c", 5), "this one needs no other, and could have run beside it")

    def test_the_error_of_a_destroy_finds_its_step_by_the_id(self):
        self.assertIn("Failed: x_y.b (destroy): deleting (n-1)", self.report(
            "x_y.a: Destroying... [id=n]", "x_y.b: Destroying... [id=n-1]", "Error: deleting (n-1)", "Error: deleting (n)"))

    def test_a_failed_run_of_terragrunt_leads_with_the_failure(self):
        said = [("net", "x_y.a: Creating...\nx_y.a: Creation complete after 1s"), ("db", "x_y.a: Creating...\nError: full")]
        lines = [json.dumps({"time": "10:00:00", "working-dir": unit, "msg": text}) for unit, text in said]
        self.assertRegex(self.report(*lines, "* Unit '/r/app' did not run due to a failure in '/r/db'"),
                         r"\Adb failed: full\nNever ran: app\.\n")

    def test_a_concise_log_is_called_one(self):
        self.assertIn("-concise", self.report("Apply complete! Resources: 1 added, 0 changed, 0 destroyed."))


class AsTheRealOnesDo(Stacks):

    def test_an_empty_lifecycle_is_none(self):
        self.stack({"terraform_data": {"a": {"lifecycle": None}, "b": {"lifecycle": []}}})
        self.assertIn("2 to add", self.done("plan"))

    def test_a_null_is_added_to_keepers_in_place_but_not_taken_away(self):
        for keepers, plan in ((None, "1 to add"), ({"a": None}, "1 to change"), ({}, "1 to destroy")):
            self.stack({"random_pet": {"a": {"keepers": keepers}}})
            self.assertIn(plan, self.done("apply"))

    def test_a_duration_that_overflows_is_an_error(self):
        self.stack({"time_sleep": {"a": {"create_duration": "2562048h"}}})
        self.assertIn("too long", self.refused("apply"))

    def test_an_encrypted_state_is_called_one(self):
        self.files({"main.tf": PAIR, "terraform.tfstate": {"encrypted_data": "AAAA"}})
        self.assertIn("encrypted", self.refused("order", "-destroy"))
