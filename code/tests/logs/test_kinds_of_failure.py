"""What an error says decides where timings looks for the reason."""
import json

import main
from native import block
from tables import Specs


class TheWords(Specs):

    def kinds(self, table):
        """Compare rows of the form "ACTION: ERROR  ->  KIND"."""
        self.agree(table, lambda row: main.kind_of_error(*row.split(": ", 1)[::-1]).value)

    def test_each_kind_is_known_for_the_large_providers(self):
        self.kinds("""
            create: NoSuchEntity: The role with name a cannot be found, NotFound  ->  too-early
            create: Error 403: Cloud Run API has not been used in project 1 before  ->  too-early
            create: Status=403 Code="AuthorizationFailed"  ->  too-early
            delete: DependencyViolation: resource sg-1 has a dependent object  ->  in-use
            delete: Code="InUseSubnetCannotBeDeleted"  ->  in-use
            update: Code="AnotherOperationInProgress"  ->  busy
            create: Error 409: There were concurrent policy changes  ->  busy
            create: Error 409: The metadata for bucket "a" was edited during the operation; try again., conflict  ->  busy
            create: EntityAlreadyExists: Role with name a already exists  ->  exists
            create: server name is already used (uniqueness_error)  ->  exists
            create: InvalidSubnet.Range: The CIDR is invalid  ->  invalid
            create: VpcLimitExceeded  ->  quota
            create: connection reset by peer  ->  other""")

    def test_an_azure_resource_that_is_updating_is_busy_and_a_volume_that_stays_is_in_use(self):
        self.kinds("""
            create: ReferencedResourceNotProvisioned: It is in Updating state since PutSubnetOperation  ->  busy
            delete: Code="ReferencedResourceNotProvisioned" Message="Resource is in Updating state"  ->  busy
            create: ReferencedResourceNotProvisioned: Resource is in Failed state  ->  too-early
            delete: Persistent volume claim data still exists with finalizers: [kubernetes.io/pvc-protection]  ->  in-use
            delete: Persistent volume pvc-1 still exists (Bound)  ->  in-use
            create: persistentvolumeclaims "data" already exists  ->  exists
            delete: Namespace shop still exists  ->  other""")

    def test_a_race_is_not_taken_for_what_its_code_says(self):
        self.kinds("""
            create: MalformedPolicyDocument: Invalid principal in policy  ->  too-early
            create: InvalidParameterValueException: The role cannot be assumed  ->  too-early
            create: InvalidParameterValue: something new  ->  other
            create: RequestLimitExceeded  ->  busy
            create: Quota exceeded for requests per minute  ->  busy
            create: ResourceInUseException: Table already exists  ->  exists
            delete: the name must be a valid one  ->  other""")

    def test_the_names_and_commands_of_the_user_say_nothing(self):
        self.kinds("""
            create: creating a queue (not-found): it broke  ->  other
            create: The resource 'projects/p/networks/duplicate-net' was not found  ->  too-early
            create: Function already exist: concurrent-jobs  ->  exists
            create: creating "throttled" at https://example.test/denied  ->  other
            create: Error running command 'echo already exists': exit status 1  ->  other""")


class Failed(Specs):
    STACK = block("x_net.n") + "".join(block(name, "net = x_net.n.id") for name in ("x_app.a", "x_door.b"))
    BESIDE = ("x_door.b: Creating...", "x_app.a: Creating...", "x_door.b: Creation complete after 2s [id=door-1]")

    def failures(self, *lines, stack=None):
        self.root(stack or self.STACK)
        self.files({"log": "\n".join(lines) + "\n"})
        return json.loads(self.done("timings", "log", "-json"))["ending"]["failed"]

    def found(self, *lines, stack=None):
        """Return the kind of each failure, and each suspect with its advice."""
        return "; ".join(" | ".join([str(each["kind"]), *(f"{one['address']}: {one['fix']}" for one in each["suspects"])])
                         for each in self.failures(*lines, stack=stack))

    def report(self):
        return " ".join(self.done("timings", "log").split())


class TheWholeError(Failed):

    def test_it_is_read_over_all_its_lines_also_behind_a_prefix(self):
        error = ("╷", "│ Error: creating it: Error 400: Bad", "│ ", "│   with x_app.a,", "│   on main.tf line 3:",
                 "│    3: throttled = 1", "│ ", "│ Original Error: door-1 does not", "│ exist", "╵")
        for prefix in ("", "09:15:00.100 STDOUT tofu: "):
            failure, = self.failures(*(prefix + line for line in self.BESIDE + error))
            self.assertEqual(("too-early", "creating it: Error 400: Bad"), (failure["kind"], failure["error"]))
            self.assertIn("The error mentions its id.", failure["suspects"][0]["reason"])

    def test_an_error_inside_an_error_is_no_second_one(self):
        failure, = self.failures(*self.BESIDE, "Error: a -- Original Error: Code=429", "  with x_app.a,")
        self.assertEqual("a -- Original Error: Code=429", failure["error"])


class NotAboutOrder(Failed):

    def test_it_gets_no_guess_and_says_so(self):
        for error, words in (("it already exists", "import block"), ("CIDR is out of range", "A value is invalid"),
                             ("quota exceeded", "A quota is used up")):
            self.assertEqual([], self.failures(*self.BESIDE, f"Error: {error}")[0]["suspects"])
            self.assertEqual("exists" not in error, "That is not about order" in self.report())
            self.assertIn(words, self.report())

    def test_any_other_error_gets_a_suspect_only_by_its_words(self):
        self.assertEqual("other", self.found(*self.BESIDE, "Error: boom"))
        self.assertIn('run "minigraph why x_app.a -all"', self.report())
        self.assertIn("other | x_door.b: ", self.found(*self.BESIDE, "Error: boom at x_door.b"))
        self.assertIn("(a guess):", self.report())

    def test_a_name_may_be_taken_by_an_object_that_is_still_to_go(self):
        self.assertIn("exists | x_app.old (destroy): If that is the same object under its old address, add a moved",
                      self.found("x_app.old: Destroying...", "x_app.a: Creating...",
                                 "x_app.old: Destruction complete after 5s", "Error: it already exists"))
        self.assertNotIn("not about order", self.report())
        self.assertIn("create_before_destroy", self.found(
            "# x_app.a must be replaced", "x_app.a: Creating...", "Error: it already exists"))
        self.assertEqual("exists", self.found("x_app.a: Destroying...", "x_app.a: Destruction complete after 5s",
                                              "x_app.a: Creating...", "Error: it already exists"))

    def test_or_by_a_log_group_that_aws_has_made_for_a_function(self):
        self.assertEqual(
            "exists | aws_lambda_function.f: depends_on = [aws_cloudwatch_log_group.g] in aws_lambda_function.f",
            self.found("aws_lambda_function.f: Creating...", "aws_lambda_function.f: Creation complete after 5s",
                       "aws_cloudwatch_log_group.g: Creating...", "Error: it already exists",
                       stack=block("aws_lambda_function.f", 'function_name = "f"')
                       + block("aws_cloudwatch_log_group.g", 'name = "/aws/lambda/f"')))


class AnObjectThatWasPresentButIsNowAbsent(Failed):
    SUMMARY = "Provider produced inconsistent result after apply\n\n"
    DETAIL = 'When applying changes to x_app.a, provider "provider[\\"x\\"]"\nproduced an unexpected new value{}, but now absent.'

    def explained(self, text):
        self.root(self.STACK)
        self.files({"log": text})
        return " ".join(self.done("explain", "log").split())

    def test_may_have_lost_a_race(self):
        for words in (": Root object was present", ": Root\nresource was present", " for was present"):
            told = self.explained(f"Error: {self.SUMMARY}{self.DETAIL.format(words)}")
            self.assertRegex(told, "x_app.a.* The error does not tell whether this is about order", words)

    def test_is_found_without_the_word_error_however_long_the_text_is(self):
        text = self.SUMMARY + self.DETAIL.format(": Root object was present") + "\n\nThis is a bug in the provider.\n" * 9
        self.assertRegex(self.explained(text), "x_app.a.* The error does not tell")

    def test_an_attribute_that_is_absent_is_the_fault_of_the_provider(self):
        told = self.explained(f"Error: {self.SUMMARY}{self.DETAIL.format(': .tags: was present')}")
        self.assertIn("That is not about order", told)


class InUse(Failed):

    def test_the_holder_gets_the_line_and_a_known_edge_comes_first(self):
        stack = block("aws_iam_user.u", 'name = "bot"') + block("aws_iam_access_key.k", 'user = "bot"')
        self.assertEqual("in-use | aws_iam_access_key.k: user = aws_iam_user.u.name in aws_iam_access_key.k", self.found(
            "aws_iam_user.u: Destroying...", "aws_iam_access_key.k: Destroying...",
            "aws_iam_access_key.k: Destruction complete after 1s", "Error: DeleteConflict", stack=stack))

    def test_a_replacement_gets_no_guess_and_is_no_destroy(self):
        for plan in (["Plan: 1 to add, 2 to change, 1 to destroy."], []):
            self.assertEqual("in-use", self.found(*plan, "x_net.n: Destroying...", "Error: ResourceInUse"))
            self.assertTrue(self.report().startswith("Apply: "))
        self.assertEqual("in-use", self.found("Plan: 0 to add, 0 to change, 1 to destroy.", "x_net.n: Destroying...",
                                              "Error: ResourceInUse"))
        self.assertTrue(self.report().startswith("Destroy: "))

    def test_a_destroy_that_hangs_counts_but_not_one_that_has_just_begun(self):
        def after(time):
            return self.found("x_door.b: Destroying...", "x_app.a: Destroying...", "x_door.b: Destruction complete after 5s",
                              f"x_app.a: Still destroying... [id=a, {time} elapsed]")
        self.assertEqual("None", after("10s"))
        self.assertEqual("in-use", after("5m0s"))
        self.assertIn("It may be slow, or the object may still be in use.", self.report())

    def test_a_suspect_in_a_downloaded_module_is_named_without_a_line(self):
        self.files({".terraform/modules/m/main.tf": self.STACK, ".terraform/modules/modules.json": {"Modules": [
            {"Key": "m", "Source": "registry.terraform.io/a/b/c", "Dir": ".terraform/modules/m"}]}})
        self.assertIn("in-use | module.m.x_door.b: Run it again, which may be enough. That block is in", self.found(
            "module.m.x_door.b: Destroying...", "module.m.x_app.a: Destroying...",
            "module.m.x_door.b: Destruction complete after 5s", "Error: in use by module.m.x_door.b",
            stack=block('module "m"', 'source = "a/b/c"')))


class Busy(Failed):

    def test_another_instance_of_the_block_is_a_suspect_but_not_what_calls_no_api(self):
        self.says(self.found("time_sleep.t: Creating...", "x_y.a[0]: Creating...", "x_y.a[1]: Creating...",
                             "x_y.a[0]: Creation complete after 2s", "time_sleep.t: Creation complete after 2s",
                             "Error: AnotherOperationInProgress", stack=block("x_y.a", "count = 2") + block("time_sleep.t")),
                  "busy | x_y.a[0]: No depends_on can order the instances of one block. Lower the parallelism, as with"
                  " -parallelism=1")


class AllLinesTogether(Failed):

    def test_they_make_no_loop(self):
        names = [f"x_y.{name}" for name in "abcd"]
        for error in ("throttled", f"not found: {names}", f"boom: {names}"):
            failures = self.failures(*(f"{name}: Creating..." for name in names),
                                     *(f"Error: {error}\n  with {name}," for name in names), stack="".join(map(block, names)))
            advised = {each["step"]: {one["address"] for one in each["suspects"]} for each in failures}
            self.assertEqual(3, sum(map(len, advised.values())))
            self.assertFalse(main.find_cycle(advised))

    def test_each_call_of_a_module_is_told_of_its_own_race(self):
        self.files({"m/main.tf": block("aws_iam_role.r") + block("aws_iam_role_policy.p", "role = aws_iam_role.r.name")
                    + block("aws_eks_cluster.c", "role_arn = aws_iam_role.r.arn")})
        lines = [f"module.{name}.{line}" for line in ("aws_iam_role_policy.p: Creating...", "aws_eks_cluster.c: Creating...",
                                                      "aws_iam_role_policy.p: Creation complete after 2s") for name in "ab"]
        failures = self.failures(*lines, *(f"Error: denied\n  with module.{name}.aws_eks_cluster.c," for name in "ab"),
                                 stack="".join(block(f'module "{name}"', 'source = "./m"') for name in "ab"))
        self.assertEqual([1, 1], [len(each["did_not_wait_for"]) for each in failures])
