"""Whoever writes main.tf.json by hand gets one error for one mistake, at its line, with a step that works."""
import json
import os
import re

from demo.editing import DEMO, PET, in_pet
from support import InStack, main, unwrapped, write


def at_top(text):
    return DEMO.replace('  "output": {', f'  {text},\n  "output": {{')


def in_resource(text):
    return DEMO.replace('"resource": {\n', f'"resource": {{\n    {text},\n')


class InTheDemo(InStack):

    def error_of(self, text, name="main.tf.json"):
        """Return the line and the advice of the only error that validate finds. The plan has to stop too."""
        write(self.directory, name, text)
        self.refused("plan")
        [error] = json.loads(self.run_main("validate", "-json").out)["diagnostics"]
        return error["range"]["start"]["line"], error["detail"]

    def plans(self, text):
        write(self.directory, "main.tf.json", text)
        self.done("plan")

    def paste(self, text, wrong, pattern, **blanks):
        """Put the part of the advice that a pattern finds in place of the mistake, and plan."""
        line, advice = self.error_of(text)
        self.assertIn(wrong, text.splitlines()[line - 1])
        self.assertRegex(advice, pattern)
        right = re.search(pattern, advice)[1]
        for blank, value in blanks.items():
            right = right.replace(blank, value)
        self.plans(text.replace(wrong, right))

    def follow(self, text, line, words, repaired=DEMO):
        """Check the line and some words of the error, and plan the text in which the step is taken."""
        found, advice = self.error_of(text)
        self.assertIn(words, advice)
        self.assertEqual(line, found, advice)
        self.plans(repaired)


class ANameInsideInterpolation(InTheDemo):

    def test_is_refused_with_its_exact_replacement(self):
        os.mkdir(self.path("m"))
        write(self.directory, "m/main.tf.json", {})
        for text, wrong in (
                (at_top('"moved": {"from": @, "to": "random_pet.name"}'), '"${random_pet.old}"'),
                (at_top('"moved": [{"from": "random_pet.old", "to": @}]'), r'"${random_pet.new[\"a\"]}"'),
                (at_top('"removed": {"from": @, "lifecycle": {"destroy": false}}'), '"${random_pet.old}"'),
                (in_pet('"lifecycle": {"ignore_changes": ["prefix", @]}'), '"${length}"'),
                (in_pet('"lifecycle": {"ignore_changes": @}'), '"${all}"'),
                (at_top('"variable": {"v": {"type": @, "default": []}}'), '"${list(string)}"'),
                (in_pet('"provider": @'), '"${random}"'),
                (at_top('"module": {"m": {"source": "./m", "providers": {"local": @}}}'), '"${local}"')):
            self.paste(text.replace("@", wrong), wrong, r'without \$\{ \}\. Write (".*")\.')

    def test_is_right_where_an_argument_only_has_such_a_name(self):
        self.plans(in_pet('"keepers": {"provider": "${local.out_dir}", "type": "${local.out_dir}"}'))
        self.plans(at_top('"variable": {"v": {"default": {"type": "${string}"}}}'))


class ATypeThatNoProviderHas(InTheDemo):

    def test_gets_the_name_that_was_meant(self):
        for right, wrong in (("local_file", "local_files"), ("time_sleep", "time_slep"), ("random_pet", "randompet"),
                             ("terraform_data", "terraform_datas")):
            self.paste(DEMO.replace(f'"{right}"', f'"{wrong}"'), f'"{wrong}"', r'Did you mean (".*")\?')
        self.paste(at_top('"data": {"local_files": {"d": {"filename": "main.tf.json"}}}'), '"local_files"', r'mean (".*")\?')

    def test_is_no_real_type_and_no_type_of_another_source(self):
        source = '"terraform": {"required_providers": {"local": {"source": "acme/local"}}}'
        for text in (in_resource('"random_id": {"a": {}}'), in_resource('"local_sensitive_file": {"a": {}}'),
                     in_resource('"local_files": {"a": {"provider": "acme"}}'),
                     f'{{{source}, "resource": {{"local_files": {{"a": {{}}}}}}}}'):
            write(self.directory, "main.tf.json", text)
            self.done("validate")


class ABlockAtTheWrongLevel(InTheDemo):

    def test_inside_resource_is_told_to_move_to_the_top(self):
        for block, value in (('"output": {"o": {"value": 1}}', "2"), ('"variable": {"n": {"default": 2}}', '"${var.n}"'),
                             ('"locals": {"n": 2, "m": 3}', '"${local.n}"')):
            wrong, right = (each(block).replace(PET, f'{{"length": {value}}}') for each in (in_resource, at_top))
            self.follow(wrong, 4, 'Move it to the top level, beside "resource".', right)

    def test_a_type_at_the_top_is_told_to_move_into_resource(self):
        pet = '"random_pet": {"other": {}}'
        wrong, right = (each(pet).replace("random_pet.name", "random_pet.other") for each in (at_top, in_resource))
        self.follow(wrong, 37, 'belongs in a "resource" block: {"resource": {"random_pet": {"NAME": {...}}}}', right)

    def test_a_resource_without_its_name_is_one_error(self):
        for arguments in ('"length": 2', '"length": 2, "prefix": "a", "keepers": {"a": "b"}'):
            self.follow(DEMO.replace(f'"name": {PET}', arguments), 5, 'If "length" is an argument, a level is missing above it.')

    def test_a_variable_or_an_output_without_its_argument_is_told_that(self):
        for kind, written in (("variable", '"n": 3'), ("output", '"n": 3'), ("output", '"value": 3')):
            block = f'"{kind}": {{{written}}}'
            self.paste(at_top(block), block, r"Write \{(.*)\}\.", VALUE="3")

    def test_a_type_and_a_name_in_one_key_are_told_their_levels(self):
        block = '"random_pet.other": {"length": 3}'
        self.paste(in_resource(block), block, r"Write (.*)\.", **{"...": '"length": 3'})

    def test_a_lifecycle_beside_the_resources_is_told_to_move_into_one(self):
        self.follow(DEMO.replace('"warm_d": {', '"lifecycle": {"prevent_destroy": true},\n"warm_d": {'), 34,
                    "Move it inside one of them.",
                    DEMO.replace('"warm_d": {', '"warm_d": {"lifecycle": {"prevent_destroy": true}, '))

    def test_a_local_value_in_the_form_of_an_output_is_told_the_difference(self):
        write(self.directory, "main.tf.json", DEMO.replace('"${path.module}/out"', '{"value": "out"}'))
        self.assertIn('a local value is declared without "value"', unwrapped(self.refused("validate")))

    def test_a_misspelled_word_at_the_top_is_one_error(self):
        variables = at_top('"variables": {"n": {"default": 2}}').replace(PET, '{"length": "${var.n}"}')
        self.paste(variables, '"variables"', r'mean (".*")\?')
        self.paste(DEMO.replace('"locals"', '"local"'), '"local"', r'mean (".*")\?')
        self.paste(DEMO.replace('"resource"', '"resources"'), '"resources"', r'mean (".*")\?')

    def test_a_setting_of_terraform_is_not_taken_for_a_type(self):
        self.assertNotIn("resource", self.error_of(at_top('"required_providers": {}'))[1])

    def test_hides_no_other_mistake(self):
        write(self.directory, "main.tf.json", at_top('"variables": {"n": {}}').replace(PET, '{"length": "${var.other}"}'))
        self.assertEqual(2, self.refused("validate").count("Error:"))


class ASyntaxErrorPointsToWhereTheUserHasToEdit(InTheDemo):

    def braces(self, text):
        """Yield where each closing brace is, with its line and the line of its opening brace."""
        opened = []
        for token in main.JSON_TOKEN.finditer(text):
            line = text.count("\n", 0, token.start()) + 1
            if token[0] == "{":
                opened.append(line)
            elif token[0] == "}":
                yield token.start(), line, opened.pop()

    def test_for_each_brace_that_is_missing_or_too_many(self):
        for text in (DEMO, json.dumps(json.loads(DEMO), indent="\t")):
            for at, line, first_line in self.braces(text):
                for rest in (text[at + 1:], text[at + 1:].removeprefix(",")):
                    found, advice = self.error_of(text[:at] + rest)
                    self.assertEqual((first_line, True), (found, '"}"' in advice), advice)
                found, advice = self.error_of(f"{text[:at]}}}{text[at:]}")
                self.assertEqual((line, True), (found, "too many" in advice), advice)

    def test_without_indentation_no_line_is_blamed_for_sure(self):
        flat = re.sub(r"(?m)^ +", "", DEMO)
        self.follow(flat.replace(PET, PET + "}"), 36, 'up to here there is one "}" too many')

    def test_nor_if_the_indentation_is_uneven_or_the_fault_is_another(self):
        uneven = DEMO.replace("\n    },", "\n        },")
        for text in (uneven.replace('"1s"}\n', '"1s"}}\n'), DEMO[1:],
                     DEMO.replace('"time_sleep.warm_b"]', '"time_sleep.warm_b"\n}')):
            self.assertNotIn("By the indentation", self.error_of(text)[1])

    def test_a_comma_stays_a_comma(self):
        self.follow(DEMO.replace('"1s"},', '"1s"}', 1), 32, "Line 31 lacks a comma")
        self.follow(DEMO.rstrip() + ",", 40, "one comma too many")

    def test_for_a_value_that_needs_quotes(self):
        self.follow(DEMO.replace('"1s"', "1s", 1), 31, "Put it in quotes")
        self.follow(DEMO.replace('"versioned\\n"', '"x", "file_permission": 0600'), 22, "Put it in quotes",
                    DEMO.replace('"versioned\\n"', '"x", "file_permission": "0600"'))
        self.follow(DEMO.replace('"${path.module}/out"', "/tmp/out"), 2, "JSON strings need double quotes.")

    def test_for_a_backslash(self):
        self.paste(DEMO.replace("versioned\\n", "C:\\data"), "\\d", r'write "(.*)"\.')

    def test_for_a_file_in_the_other_syntax(self):
        self.assertIn('Add ".json" to the end of its name.', self.error_of(DEMO, "main.tf")[1])
        os.rename(self.path("main.tf"), self.path("main.tf.json"))
        self.done("plan")
        self.assertIn('Remove ".json"', self.error_of('# A pet\nresource "random_pet" "a" {}\n')[1])
        os.rename(self.path("main.tf.json"), self.path("main.tf"))
        self.done("plan")

    def test_for_a_tfvars_file_in_the_other_syntax(self):
        self.plans(at_top('"variable": {"n": {"default": 1}}'))
        for wrong, right, text in (("a.tfvars", "a.tfvars.json", '{"n": 2}'), ("b.tfvars.json", "b.tfvars", "n = 2")):
            write(self.directory, wrong, text)
            self.assertIn("the end of its name.", unwrapped(self.refused("plan", f"-var-file={wrong}")))
            write(self.directory, right, text)
            self.done("plan", f"-var-file={right}")

    def test_for_a_comment(self):
        for comment in ('// pets\n"x": {}', '"//": "pets"'):
            self.follow(in_resource(comment), 4, 'a property named "//" among the arguments', in_pet('"//": "pets"'))


class AnExampleCanBePastedIntoJson(InTheDemo):

    def test_for_a_list_of_addresses(self):
        for setting in ('"depends_on": @', '"lifecycle": {"replace_triggered_by": @}'):
            self.paste(in_pet(setting.replace("@", '"time_sleep.warm_c"')), '"time_sleep.warm_c"', r"such as (.*)\.",
                       TYPE="time_sleep", NAME="warm_c")

    def test_for_a_lifecycle(self):
        text = in_pet('"lifecycle": {"ignore_changes": "prefix"}')
        self.paste(text, '"prefix"', r"like (\[.*\])")
        self.paste(text, '"prefix"', r'just (".*?")')
        for wrong in ('"prevent_destroy"', "false"):
            self.paste(in_pet(f'"lifecycle": {wrong}'), wrong, r"such as (.*)\.")

    def test_for_a_set(self):
        self.paste(DEMO.replace('"warm_d": {', '"warm_d": {"for_each": ["x"], '), '["x"]', r"as in (.*)\.")

    def test_for_a_type(self):
        for wrong in ('["string"]', r'"list(\"string\")"'):
            self.paste(at_top(f'"variable": {{"v": {{"type": {wrong}, "default": []}}}}'), wrong, r'("list\(number\)")')

    def test_for_an_instance_key(self):
        for repetition in ('"count": 1', '"for_each": {"a": 1}'):
            self.paste(in_pet(repetition), "random_pet.name", r"such as (.*)\.", KEY="a")

    def test_for_the_settings_of_terraform_and_of_a_module(self):
        self.paste(at_top('"terraform": {"backend": "local"}'), '"backend": "local"', r"as in (.*)\.")
        alias = '"provider": {"local": {"alias": "other"}}'
        self.paste(at_top(f'{alias}, "terraform": {{"required_providers": {{"local": {{"configuration_aliases": "x"}}}}}}'),
                   '"x"', r"such as (.*)\.")
        os.mkdir(self.path("m"))
        write(self.directory, "m/main.tf.json", {})
        self.paste(at_top(f'{alias}, "module": {{"m": {{"source": "./m", "providers": []}}}}'), '"providers": []',
                   r"Write (.*)\.")

    def test_for_quotes_inside_an_expression(self):
        self.paste(DEMO.replace("random_pet.name.id", "upper('a')"), "'", r"write each as (.*)\.")

    def test_for_an_address_that_moves(self):
        text = at_top('"moved": {"from": "old", "to": "random_pet.name"}')
        self.assertNotIn("quotes", self.error_of(text)[1])
        self.paste(text, "old", r"as in (\S+),", TYPE="random_pet", NAME="old")

    def test_or_the_setting_is_named_in_words(self):
        secret = DEMO.replace('"${terraform_data.release.output}"}', '"${sensitive(1)}"@}')
        self.follow(secret.replace("@", ""), 38, 'Set "sensitive" to true', secret.replace("@", ', "sensitive": true'))
        write(self.directory, "main.tf.json", at_top('"removed": {"from": "random_pet.old"}'))
        self.assertIn('a "lifecycle" in which "destroy" is false', unwrapped(self.run_main("plan").err))
        write(self.directory, "main.tf.json", at_top('"removed": {"from": "random_pet.old", "lifecycle": {"destroy": false}}'))
        self.assertEqual("", self.run_main("plan").err)

    def test_a_trigger_keeps_its_quotes(self):
        self.follow(in_pet('"lifecycle": {"replace_triggered_by": ["each.key"]}, "for_each": {}').replace("name.id", "name"),
                    5, "takes addresses whose keys", in_pet('"lifecycle": {"replace_triggered_by": ["time_sleep.warm_a"]}'))

    def test_a_cycle_of_local_files_speaks_of_no_cloud(self):
        for text in (DEMO.replace("random_pet.name.id", "local_file.index.id"), in_pet('"depends_on": ["local_file.index"]'),
                     DEMO.replace('"${path.module}/out"', '"${local.b}", "b": "${local.out_dir}"')):
            write(self.directory, "main.tf.json", text)
            self.assertRegex(unwrapped(self.refused("validate")), "To break the cycle(?!.*(cloud|security group))")


class AMistakeInANameHasAWayOut(InTheDemo):

    def test_a_bare_name_is_told_its_address(self):
        self.follow(DEMO.replace("${local.out_dir}/v1", "${out_dir}/v1"), 21, "Did you mean local.out_dir?")
        self.follow(DEMO.replace('"time_sleep.warm_a"', '"warm_a"'), 18, "Did you mean time_sleep.warm_a?")
        self.follow(DEMO.replace("${random_pet.name.id}", "${name}"), 8, "Did you mean random_pet.name.id?")

    def test_an_address_without_its_type_or_its_name_is_told_the_whole(self):
        self.paste(DEMO.replace("random_pet.name.id", "name.id"), "name.id", r"Did you mean (.*)\?")
        self.paste(DEMO.replace("random_pet.name.id", "random_pet.id"), "random_pet.id", r"as in (.*)\.", NAME="name")

    def test_each_beside_count_is_told_its_counterpart(self):
        for wrong, repetition in (("each.key", '"count": 1'), ("count.index", '"for_each": {"a": 1}')):
            text = in_resource(f'"terraform_data": {{"n": {{{repetition}, "input": "${{{wrong}}}"}}}}')
            self.paste(text, wrong, r"write (.*)\.")

    def test_main_json_is_told_its_extension(self):
        write(self.directory, "main.json", DEMO)
        self.assertIn("rename it to main.tf.json", unwrapped(self.refused("plan")))

    def test_a_variable_of_a_shell_is_told_its_escape(self):
        self.paste(DEMO.replace("versioned\\n", "cd ${HOME}"), "${HOME}", r'write "(.*)"\.')

    def test_a_word_alone_is_not_taken_for_that(self):
        self.assertNotIn("shell", self.error_of(DEMO.replace("versioned\\n", "${micro}"))[1])

    def test_an_undeclared_variable_or_local_value_is_told_its_block(self):
        for name in ("var.words", "local.words"):
            text = DEMO.replace(PET, f'{{"length": "${{{name}}}"}}')
            block = re.search(r"at the top level: (.*)\.", self.error_of(text)[1])[1]
            self.plans(text.replace("{", f"{{{block.replace('VALUE', '2')},", 1))

    def test_a_typo_in_a_lifecycle_is_one_error(self):
        self.paste(DEMO.replace("before_destroy", "before_destory"), '"create_before_destory"', r'mean (".*")\?')

    def test_a_local_value_as_a_trigger_is_one_error(self):
        trigger = in_pet('"lifecycle": {"replace_triggered_by": ["@"]}')
        holder = trigger.replace('"release": {"input"', '"dir": {"input": "${local.out_dir}"}, "release": {"input"')
        self.follow(trigger.replace("@", "local.out_dir"), 5, "the input of a terraform_data",
                    holder.replace("@", "terraform_data.dir"))
