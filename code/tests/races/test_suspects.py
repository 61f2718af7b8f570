"""Guesses at what a resource should wait for: from the files for why, and with the log for timings."""
import json
from unittest import mock

import main
from native import block
from tables import Specs

NET = block("x_net.shop") + block("x_app.a", "net = x_net.shop.id")
DOOR = block("x_door.b", "net = x_net.shop.id")
BUSY = "Error: another operation is in progress"

# An app often needs a door, and the other way round. Together with nearness, that is enough for a line.
with_evidence = mock.patch.object(main.Suspicion, "clue_from_types", lambda self, *nodes, **_: (
    main.Clue(0, "", evidence=0.5) if {self.survey.found[each].kind for each in nodes} == {"x_app", "x_door"} else None))


class Guesses(Specs):

    def guessed(self, text, address="x_app.a", *words, **modules):
        """Return a line for each suspect."""
        self.root(text, **modules)
        found = json.loads(self.done("why", "-json", address, *words))["suspects"]
        return "\n".join(f"{each['address']}: {each['reason']} -> {each['fix']}" for each in found)


class FromTheFiles(Guesses):

    def test_each_clue_is_a_reason(self):
        self.says(self.guessed(NET + DOOR), "x_door.b: Both use x_net.shop. ->")
        self.assertIn('Both have "mail" in their names.', self.guessed(block("x_y.mail_app") + block("x_z.mail"), "x_y.mail_app"))
        self.assertIn('mentions "mail"', self.guessed(block("x_app.a", 'host = "mail.example"') + block("x_z.mail")))
        self.assertIn("x_app.c has it in its depends_on.",
                      self.guessed(block("x_app.a") + block("x_z.b") + block("x_app.c", "depends_on = [x_z.b]")))
        self.assertIn("often make their aws_ecs_service wait for their aws_lb_listener.",
                      self.guessed(block("aws_ecs_service.a") + block("aws_lb_listener.b"), "aws_ecs_service.a"))

    def test_there_is_no_guess_without_one(self):
        self.assertEqual("", self.guessed(block("x_app.a", "mail = 1") + block("x_z.mail")))
        self.assertEqual("", self.guessed(NET + block("x_door.b", "depends_on = [x_net.shop]")))
        self.assertEqual("", self.guessed(block("x_app.a", 'password = "mail-1"') + block("x_z.mail")))
        self.assertEqual("", self.guessed(NET + block("x_door.b")))
        self.assertNotIn("Guesses", self.done("why", "x_app.a"))

    def test_a_word_that_two_blocks_of_one_type_share_is_none(self):
        self.assertEqual("", self.guessed(block("x_y.mail_data") + block("x_y.shop_data"), "x_y.mail_data"))

    def test_what_calls_no_api_gets_none(self):
        self.assertEqual("", self.guessed(block("random_password.mail") + block("x_y.mail"), "random_password.mail"))
        self.assertIn("x_y.mail", self.guessed(
            block("null_resource.mail", 'provisioner "local-exec" {}') + block("x_y.mail"), "null_resource.mail"))

    def test_without_all_people_read_only_the_strong_ones(self):
        self.root(NET + DOOR + block("x_z.z") + block("x_app.c", "net = x_net.shop.id", "depends_on = [x_door.b]"))
        found = json.loads(self.done("why", "-json", "x_app.a"))["suspects"]
        self.assertEqual([("x_door.b", True), ("x_app.c", False)], [(each["address"], each["strong"]) for each in found])
        self.assertNotIn("\n  x_app.c", self.done("why", "x_app.a"))
        self.assertIn("\n  x_door.b", self.done("why", "x_app.a"))

    def test_none_turns_an_edge_around_that_a_rule_asks_for(self):
        self.assertEqual("", self.guessed(block("aws_iam_user.mail", 'name = "bot"')
                                          + block("aws_iam_access_key.mail", 'user = "bot"'), "aws_iam_user.mail"))

    def test_what_all_share_is_no_reason(self):
        self.assertEqual("", self.guessed(NET + "".join(block(f"x_door.n{n}", "net = x_net.shop.id") for n in range(40))))

    def test_a_rule_comes_first_and_there_are_three_at_most(self):
        text = (block("aws_iam_role.r") + block("aws_eks_cluster.c", "role_arn = aws_iam_role.r.arn")
                + "".join(block(f"x_y.n{n}", "role = aws_iam_role.r.arn") for n in range(4))
                + block("aws_iam_role_policy.z", "role = aws_iam_role.r.name"))
        lines = self.guessed(text, "aws_eks_cluster.c").splitlines()
        self.assertEqual(3, len(lines))
        self.assertIn("aws_iam_role_policy.z: Without these permissions", lines[0])

    def test_what_is_ordered_or_never_there_is_none(self):
        for line in ("app = x_app.a.id", "count = 0"):
            self.assertEqual("", self.guessed(NET + block("x_door.b", "net = x_net.shop.id", line)), line)

    @with_evidence
    def test_the_line_keeps_what_is_there_and_ends_the_guess(self):
        def stack(line):
            return block("x_net.shop") + block("x_y.c") + DOOR + block("x_app.a", "net = x_net.shop.id", line)
        line = self.guessed(stack("depends_on = [x_y.c]")).partition("-> ")[2]
        self.assertEqual("depends_on = [x_y.c, x_door.b]", line)
        self.assertEqual("", self.guessed(stack(line)))

    @with_evidence
    def test_across_modules_the_line_goes_to_the_call_unless_that_makes_a_loop(self):
        inner = block('variable "net"') + block("x_app.a", "net = var.net")
        inner += block("x_y.b") + block('output "o"', "value = x_y.b.id")
        root = block("x_net.shop") + block('module "m"', 'source = "./m"', "net = x_net.shop.id")
        self.assertIn("-> depends_on = [x_door.b] in module.m", self.guessed(root + DOOR, "module.m.x_app.a", m=inner))
        self.assertIn("-> No depends_on can stand for the whole module here. Pass a value of x_door.b to module.m.x_app.a",
                      self.guessed(root + DOOR.replace("}", "  o = module.m.o\n}"), "module.m.x_app.a", m=inner))

    @with_evidence
    def test_in_a_destroy_no_line_is_offered_as_either_may_need_the_other(self):
        self.says(self.guessed(NET + DOOR, "x_app.a", "-destroy"),
                  "x_door.b: Both use x_net.shop. ->")

    @with_evidence
    def test_people_read_them_last_and_as_guesses(self):
        self.root(NET + DOOR)
        self.assertTrue(self.done("why", "x_app.a", "-all").endswith(
            "\nGuesses at what it should wait for, but does not:\n"
            "  x_door.b\n    Both use x_net.shop.\n    -> depends_on = [x_door.b]\n"))


class FromALog(Specs):
    STACK = NET + DOOR + block("x_far.c") + block("x_slow.d") + block("x_far.e")

    def guessed(self, *lines):
        self.root(self.STACK)
        self.files({"log": "\n".join(lines) + "\n"})
        failure, = json.loads(self.done("timings", "log", "-json"))["ending"]["failed"]
        return "\n".join(f"{each['address']}: {each['reason']} -> {each['fix']}" for each in failure["suspects"])

    def created(self, name, seconds, identity="i"):
        return f"{name}: Creating...\n{name}: Creation complete after {seconds}s [id={identity}]"

    def test_if_something_is_busy_what_ran_at_that_moment_is_a_suspect_and_what_was_done_is_none(self):
        self.says(self.guessed(self.created("x_door.b", 1), self.created("x_slow.d", 50), "x_far.c: Creating...",
                               "x_app.a: Creating...", "x_far.c: Creation complete after 2s", BUSY, "  with x_app.a,"),
                  "x_far.c: It ran at the same time. ->")

    def test_what_has_just_ended_needs_a_better_clue_than_a_neighbor(self):
        steps = self.created("x_far.c", 1), self.created("x_door.b", 1, "door-4711"), "x_app.a: Creating..."
        self.says(self.guessed(*steps, "Error: no"), "")
        self.assertIn("x_door.b: The error mentions its id.", self.guessed(*steps, "Error: no door-4711"))

    def test_what_the_error_names_comes_first_also_in_its_later_lines(self):
        found = self.guessed("x_door.b: Creating...", self.created("x_far.e", 1, "far-123"), "x_app.a: Creating...",
                             "x_door.b: Creation complete after 3s", "Error: no", "", "far-123 is not ready", "  with x_app.a,")
        self.assertTrue(found.startswith("x_far.e: The error mentions its id."), found)
        self.assertNotIn("far-123", found)  # the id of a random_string is its value

    def test_the_detail_of_its_own_error_counts_but_not_the_code_that_is_quoted(self):
        log = [self.created("x_far.c", 1, "far-1"), self.created("x_far.e", 1, "far-2"), "x_app.a: Creating..."]
        log += ["Error: no", "  with x_app.a,", "  on main.tf line 3:", '   3: a = "far-1"', "", "far-2 is off"]
        self.says(self.guessed(*log), "x_far.e: The error mentions its id. It had just ended. -> depends_on = [x_far.e]")

    def test_an_object_in_a_missing_module_speaks_for_that_module(self):
        self.STACK += block('module "far"', 'source = "a/b/c"')
        self.assertIn("module.far: The error mentions its id.", self.guessed(
            self.created("module.far.x_y.a", 1, "far-2"), "x_app.a: Creating...", "Error: far-2 is off"))

    def test_so_does_that_in_a_json_log(self):
        events = [{"@message": line} for line in [*self.created("x_far.e", 1, "far-2").split("\n"), "x_app.a: Creating..."]]
        events.append({"@message": "Error: no", "diagnostic": {"summary": "no", "detail": "far-2 is off", "address": "x_app.a"}})
        self.assertIn("x_far.e: The error mentions its id.",
                      self.guessed(*(json.dumps({**each, "@timestamp": "2026-01-01T00:00:00Z"}) for each in events)))

    def test_a_log_without_times_does_not_tell_when_the_step_failed(self):
        self.assertIn("x_far.c: It may have run at the same time.", self.guessed(
            "x_app.a: Creating...", self.created("x_slow.d", 3), self.created("x_far.c", 1), BUSY, "  with x_app.a,"))

    @with_evidence
    def test_a_destroy_is_called_one_and_may_have_failed_for_either_order(self):
        log = ["x_door.b: Destroying... [id=door-4711]", "x_app.a: Destroying... [id=app-1]",
               "x_door.b: Destruction complete after 5s"]
        self.assertIn("-> depends_on = [x_app.a] in x_door.b", self.guessed(*log, "Error: DependencyViolation: door-4711"))
        self.assertTrue(self.guessed(*log, "Error: door-4711 was not found").endswith("-> depends_on = [x_door.b]"))
        told = self.done("timings", "log")
        self.assertTrue(told.startswith("Destroy: "), told)
        self.assertIn("These wait for it, so any change to them was not made: x_net.shop (destroy).", " ".join(told.split()))
