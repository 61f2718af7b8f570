"""What the forecast makes of the language of the newest Terraform and OpenTofu, and of words that it has never heard of."""
from native import ROOT_MODULE, block, lock
from tables import Specs

BY_TERRAFORM = lock("aws", "6.58.0")
BY_OPENTOFU = {name: text.replace("terraform.io", "opentofu.org") for name, text in BY_TERRAFORM.items()}


def requiring(versions):
    return block("terraform", f'required_version = "{versions}"') if versions else ""


class TheTypeInConvert(Specs):
    """Terraform 1.15.5 has judged each row with known values."""

    def fate(self, code):
        return self.forecast(block('variable "x"') + block("terraform_data.a", f"triggers_replace = {code}")) or "nothing"

    def test_counts_like_any_other_input(self):
        self.agree("""
            convert({}, object({ a = optional(string, "«x¦y»") })).a  ->  replace a
            convert("01", «string¦number»)  ->  replace a
            join("", convert(["b", "a"], «list¦set»(string)))  ->  replace a
            convert({ a = 1, b = 2 }, object({ a = number«, b = number¦» }))  ->  replace a
            convert(var.x, object({ a = optional(string, "«x¦y»") })).a  ->  replace? a
            convert(var.x, «string¦number»)  ->  replace? a""", self.fate)

    def test_changes_nothing_that_it_leaves_as_it_is(self):
        self.agree("""
            convert({ a = "z" }, object({ a = optional(string, "«x¦y»") })).a  ->  nothing
            convert({}, object({ a = optional(string, "x"), b = optional(string, "«x¦y»") })).a  ->  nothing
            join("", convert(["a", "b"], «list¦set»(string)))  ->  nothing
            convert({ a = var.x, b = "«x¦y»" }, object({ a = string, b = string })).a  ->  nothing
            convert(var.x, object({ a = «¦ »string }))  ->  nothing""", self.fate)

    def test_a_conversion_that_we_cannot_make_is_unknown_and_no_error(self):
        self.assertEqual("", self.rules(block('variable "k"') + block(
            "terraform_data.a", "input = «1¦convert({ a = 1 }, object({ (var.k) = string }))»")))

    def test_the_engine_still_refuses_the_function_as_opentofu_1_11_does(self):
        self.root(block("terraform_data.a", 'input = convert("1", number)'))
        self.assertIn("Not supported: function", self.refused("plan"))


class ANewInstanceOfWhatReplaceTriggeredByNames(Specs):

    def fate(self, row, locked=BY_OPENTOFU):
        repetition, end = row.split("; ")
        text = block("terraform_data.t", repetition, "input = 1") + block(
            "aws_ebs_volume.v", block("lifecycle", f"replace_triggered_by = [terraform_data.t{end}]"))
        return "may replace" if "replace? v" in self.forecast({"main.tf": text, **locked}) else "nothing"

    def test_may_replace_as_in_opentofu_1_12(self):
        self.agree("""
            count = «1¦2»;   ->  may replace
            for_each = toset(["a"«¦, "b"»]);   ->  may replace
            count = «1¦2»; [«0¦1»]  ->  may replace
            for_each = toset(["a"«¦, "b"»]); ["«a¦b»"].input  ->  may replace""", self.fate)

    def test_but_not_its_sibling_nor_one_that_goes(self):
        self.agree("""
            count = «1¦2»; [0]  ->  nothing
            for_each = toset(["a"«¦, "b"»]); ["a"].id  ->  nothing
            count = «2¦1»;   ->  nothing""", self.fate)

    def test_nor_under_terraform(self):
        self.assertEqual("nothing", self.fate("count = «1¦2»; ", BY_TERRAFORM))


class AReplacementUnderDestroyFalse(Specs):

    def answer_under(self, row):
        versions, tool = row.split("; ")
        locked = {"Terraform": BY_TERRAFORM, "OpenTofu": BY_OPENTOFU, "no lock": {}}[tool]
        bucket = block("aws_s3_bucket.a", 'bucket = "«a¦b»"', "lifecycle { destroy = false }")
        return self.answer({"main.tf": ROOT_MODULE + requiring(versions.strip("-")) + bucket, **locked})

    def test_may_destroy_the_object_in_terraform_before_1_16_3(self):
        self.agree("""
            1.16.2; no lock  ->  risk
            ~> 1.16.0; no lock  ->  risk
            >= 1.16; Terraform  ->  risk
            -; Terraform  ->  risk
            >= 1.16.3; Terraform  ->  pass
            ~> 1.17; no lock  ->  pass
            >= 1.16; OpenTofu  ->  pass
            >= 1.12; no lock  ->  pass""", lambda row: self.answer_under(row)["verdict"])

    def test_the_reason_names_the_version_and_not_the_provider(self):
        part, = self.answer_under("-; Terraform")["not_compared"]
        self.assertIn("Terraform 1.16.0 to 1.16.2", part["reason"])
        self.assertNotIn("provider", part["reason"])

    def test_any_other_doubt_keeps_its_own_reason(self):
        for text in (block("aws_s3_bucket.a", "count = «1¦var.x»", "lifecycle { destroy = false }"),
                     f"«{block('aws_s3_bucket.a', 'count = var.x')}¦»", block("aws_s3_bucket.a", 'bucket = «"a"¦var.x»')):
            self.assertNotIn("1.16", self.left_out({"main.tf": ROOT_MODULE + block('variable "x"') + text, **BY_TERRAFORM}))


class AMoveFromNullResourceToTerraformData(Specs):
    """OpenTofu 1.11.5 and Terraform 1.15.5 have judged each row with known values."""

    def verdict(self, row, versions="", user="aws_s3_bucket", **locked):
        moved = block("moved", "from = null_resource.m", "to = terraform_data.m")
        code = (ROOT_MODULE + requiring(versions) + block("aws_vpc.a") + block('variable "x"', "type = string")
                + block('resource "«null_resource¦terraform_data»" "m"', row) + f"«¦{moved}»"
                + block(f"{user}.a", "bucket = «null_resource¦terraform_data».m.id"))
        return self.answer({"main.tf": code, **locked})["verdict"]

    def test_keeps_the_object_whose_triggers_stay_the_same_strings(self):
        self.agree("""
            «¦input = 1»  ->  pass
            «triggers¦triggers_replace» = { a = "1" }  ->  pass
            «triggers = { a = 1 }¦triggers_replace = { a = "1" }»  ->  pass
            «triggers¦triggers_replace» = { a = var.x, b = "${aws_vpc.a.id}-b" }  ->  pass""", self.verdict)

    def test_replaces_it_for_another_value_or_type(self):
        self.agree("""
            «triggers¦triggers_replace» = { a = "«1¦2»" }  ->  fail
            «triggers¦input» = { a = "1" }  ->  fail
            «¦triggers_replace = { a = "1" }»  ->  fail
            «triggers = {}¦»  ->  fail
            «triggers¦triggers_replace» = { a = 1 }  ->  risk
            «triggers¦triggers_replace» = tomap({ a = "1" })  ->  risk
            «triggers = { a = "1" }¦triggers_replace = ["1"]»  ->  risk""", self.verdict)

    def test_changes_it_if_a_trigger_is_sensitive_since_the_move_loses_that_mark(self):
        self.assertEqual("risk", self.verdict('«triggers¦triggers_replace» = { a = sensitive("1") }'))

    def moved_with(self, triggers, more=""):
        moved = block("moved", "from = null_resource.m", "to = terraform_data.m")
        return self.answer(ROOT_MODULE + block('resource "«null_resource¦terraform_data»" "m"', triggers) + f"«¦{moved}»" + more)

    def test_shows_no_sensitive_trigger_that_goes(self):
        secret = block('variable "s"', 'default = "pw7x"', "sensitive = true")
        for triggers in ('{ a = sensitive("pw7x") }', "{ a = var.s }", 'sensitive({ a = "pw7x" })'):
            found = self.moved_with(f"«triggers = {triggers}¦»", secret)
            self.assertEqual((1, False), (len(found["changes"]), "pw7x" in str(found)), triggers)

    def watched(self, trigger):
        more = (block("random_password.p") + block("aws_ssm_parameter.p", 'value = "v"')
                + block("locals", "p = random_password.p.result")
                + block("aws_s3_bucket.a", "lifecycle { replace_triggered_by = [«null_resource¦terraform_data».m] }"))
        return self.moved_with(f"«triggers¦triggers_replace» = {{ a = {trigger} }}", more)["verdict"]

    def test_may_update_it_if_a_trigger_has_a_reference_since_a_provider_can_mark_that(self):
        self.agree("""
            sha1(random_password.p.result)  ->  risk
            "${local.p}x"  ->  risk
            aws_ssm_parameter.p.value  ->  risk
            upper("v")  ->  pass""", self.watched)

    def test_passes_even_then_if_no_data_depends_on_it(self):
        self.assertEqual("pass", self.verdict('«triggers = { a = "1" }¦triggers_replace = ["1"]»', user="aws_s3_bucket_policy"))

    def test_stays_a_risk_if_required_version_allows_no_version_that_can_do_it(self):
        self.assertEqual("risk", self.verdict("«¦input = 1»", "~> 1.5.0"))

    def test_needs_one_minor_version_more_of_opentofu_than_of_terraform(self):
        for versions, locked, verdict in (("~> 1.9.0", BY_TERRAFORM, "pass"), ("~> 1.9.0", BY_OPENTOFU, "risk"),
                                          ("~> 1.9.0", {}, "risk"), ("~> 1.10.0", BY_OPENTOFU, "pass"),
                                          (">= 1.6", BY_OPENTOFU, "pass")):
            self.assertEqual(verdict, self.verdict("«¦input = 1»", versions, **locked), (versions, locked))


class ASettingThatWeDoNotKnow(Specs):

    def verdict(self, row):
        place, setting = row.split(": ")
        lifecycles = {place: block("lifecycle", setting)}
        bucket = block("aws_s3_bucket.a", 'bucket = "a"', 'tags = { a = "«a¦b»" }', lifecycles.get("resource", ""))
        return self.answer({
            "main.tf": ROOT_MODULE + block("terraform", setting * (place == "terraform"))
            + block('module "m"', 'source = "./m"', lifecycles.get("module", "")),
            "m/main.tf": block("locals", "edited = «true¦false»", "same = true") + bucket
            + block("terraform", setting * (place == "terraform in a module"))})["verdict"]

    def test_is_a_risk_if_its_value_changes_or_it_goes(self):
        self.agree("""
            module: present = «true¦false»  ->  risk
            resource: retention { days = «7¦0» }  ->  risk
            resource: «retained = true¦»  ->  risk
            resource: retained = local.edited  ->  risk
            terraform: state_policy { keep = «true¦false» }  ->  risk
            terraform in a module: purge = «false¦true»  ->  risk""", self.verdict)

    def test_but_not_beside_another_edit_or_in_another_layout(self):
        self.agree("""
            module: present = true  ->  pass
            resource: retained = local.same  ->  pass
            resource: retained = «1>0¦1 > 0»  ->  pass
            terraform: state_policy { keep = true }  ->  pass""", self.verdict)

    def test_also_in_a_removed_block_in_a_resource_named_terraform_or_if_it_only_ends_like_a_known_one(self):
        for text in (block("removed", "from = aws_s3_bucket.old", block("lifecycle", "destroy = false", "purge = «false¦true»")),
                     block("locals", "a = «1¦2»") + block("aws_s3_bucket.terraform", "lifecycle { kept = local.a }"),
                     block("aws_s3_bucket.a", block("lifecycle", "«skip_destroy = true¦»"))):
            self.assertIn("does not know what the lifecycle setting", self.left_out(ROOT_MODULE + text), text)

    def test_nor_if_a_typo_is_corrected(self):
        self.assertEqual("pass", self.verdict("resource: «prevent_destory¦prevent_destroy» = true"))


class AnUnknownFunctionOrArgument(Specs):
    MISTAKES = (block("aws_vpc.a", 'cidr_block = widened("a")'), block("terraform_data.a", 'input = widened("a")'),
                block('variable "v"', 'summary = "a"'), block("aws_vpc.a", "lifecycle { retained = true }"))

    def test_is_an_error_that_says_so_if_only_newer_versions_than_we_know_are_allowed(self):
        for mistake in self.MISTAKES:
            for versions, is_newer in ((">= 1.17", True), ("~> 2.0", True), (">= 1.16", False), ("", False)):
                self.root(requiring(versions) + block('module "m"', 'source = "./m"'), m=mistake)
                told = " ".join(self.refused("validate").split())
                self.assertEqual(is_newer, "newer than minigraph knows" in told, (versions, mistake))

    def test_does_not_become_a_new_error_as_required_version_rises(self):
        self.assertEqual("pass", self.answer(requiring(">= 1.«5¦40»") + self.MISTAKES[2])["verdict"])
