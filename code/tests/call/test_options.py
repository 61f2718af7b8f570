"""How words become commands and options, what is refused, and the layout of errors and help."""
import contextlib
import io
import re
import unittest
from typing import Any

from support import InStack, main, write

from main import COMMANDS, Diagnostic, MinigraphError, Place


def parsed(line: str) -> tuple[dict[str, Any], list[str]]:
    """Return the options that do not have their defaults, and the arguments."""
    words = line.split()
    name = main.command_in(words)
    options, arguments = main.read_options(name, words[len(name.split()):])
    defaults, _ = main.read_options(name, [])
    return {option: value for option,
            value in options.items() if value != defaults[option]}, arguments


def refusal(line: str) -> str:
    """Return the error of a command line that is refused."""
    try:
        found = parsed(line)
    except MinigraphError as error:
        return str(error)
    raise AssertionError(f"{line} was read as {found}")


class Options(unittest.TestCase):
    def test_one_dash_or_two_equals_or_space_are_the_same(self) -> None:
        for line in ("plan -out=f", "plan --out=f", "plan -out f", "plan --out f"):
            self.assertEqual(parsed(line), ({"out": "f"}, []))

    def test_every_option_of_every_command_has_both_spellings(self) -> None:
        values = {"": "", "false": "=false", "true": "=false", "N": "=3", "10s": "=1s", "fail": "=fail", "SIDE": "=dependents"}
        for name in COMMANDS:
            for option, known in main.options_of(name).items():
                words = f"-{option}{values.get(known.shown.lstrip('='), '=x')}"
                with self.subTest(command=name, option=option):
                    self.assertEqual([*parsed(f"{name} {words}")[0]], [option])
                    self.assertEqual(parsed(f"{name} {words}"), parsed(f"{name} -{words}"))

    def test_the_later_of_two_options_wins_and_repeatable_ones_add_up(self) -> None:
        self.assertEqual(parsed("plan -out=a -out=b -target=a.b -target c.d")[0],
                         {"out": "b", "target": ["a.b", "c.d"]})

    def test_a_switch_never_takes_the_next_word_for_its_value(self) -> None:
        self.assertEqual(parsed("apply -auto-approve plan.out"), ({}, ["plan.out"]))
        self.assertEqual(parsed("apply -json plan.out"), ({"json": True}, ["plan.out"]))
        self.assertEqual(parsed("plan -refresh=false -lock=0 -json=true")[0],
                         {"refresh": False, "lock": False, "json": True})

    def test_options_may_stand_behind_the_arguments(self) -> None:
        self.assertEqual(parsed("apply saved.plan -no-color"), ({"no-color": True}, ["saved.plan"]))
        self.assertEqual(parsed("state rm a.b -dry-run c.d"), ({"dry-run": True}, ["a.b", "c.d"]))

    def test_durations_have_a_unit_and_no_worker_at_all_is_the_default(self) -> None:
        self.assertEqual(parsed("plan -lock-timeout=1m1.5s")[0], {"lock-timeout": 61.5})
        self.assertEqual(parsed("plan -parallelism=0")[0], {})

    def test_an_unknown_option_is_refused_with_the_nearest_one(self) -> None:
        self.assertIn('has no option -auto-aprove. Did you mean "-auto-approve"?',
                      refusal("apply -auto-aprove"))
        self.assertIn("has no option -out", refusal("apply -out=x"))
        self.assertIn("has no option -auto", refusal("apply -auto"))

    def test_values_that_cannot_be_read_are_refused_by_name(self) -> None:
        self.assertIn("-out needs a value: -out=...", refusal("plan -out"))
        for line, option in (("plan -lock=maybe", "-lock"),
                             ("plan -parallelism=x", "-parallelism"),
                             ("plan -parallelism=-1", "-parallelism"),
                             ("plan -lock-timeout=5", "-lock-timeout")):
            self.assertIn(f"{option} cannot be ", refusal(line))


class WordsAroundThem(InStack):
    def test_near_misses_get_the_name_that_was_meant(self) -> None:
        for words, meant in (("plna", "plan"), ("aply plan.out", "apply"),
                             ("state lst", "state list"), ("stat list", "state list")):
            self.assertIn(f'Did you mean "{meant}"?', self.refused(*words.split()))

    def test_the_directory_can_stand_before_and_behind_the_command(self) -> None:
        write(self.directory, "main.tf", 'resource "x_y" "z" {}\n')
        for words in (["-chdir", self.directory, "order"], ["order", f"-chdir={self.directory}"]):
            with contextlib.redirect_stdout(io.StringIO()) as out:
                self.assertEqual(0, main.main(words))
            self.assertIn("wave 1: x_y.z\n", out.getvalue())

    def test_nobody_is_led_to_forget_an_object(self) -> None:
        self.assertNotIn("Did you mean", self.refused("state", "mv", "a", "b"))

    def test_commands_of_the_real_tools_get_what_to_do_instead(self) -> None:
        for command in ("console", "fmt", "import", "workspace"):
            self.assertIn("Run this command with terraform or tofu instead.", self.refused(command))

    def test_an_option_of_a_command_does_not_go_before_it(self) -> None:
        self.assertIn("Write the command first and its options after it", self.refused("-no-color", "plan"))

    def test_too_many_and_too_few_arguments_are_refused(self) -> None:
        self.assertIn('Unexpected argument "b"', self.refused("apply", "a", "b"))
        self.assertIn('Unexpected argument "x"', self.refused("plan", "x"))
        self.assertIn("taint needs ADDRESS", self.refused("taint"))

    def test_what_makes_no_sense_together_is_refused_before_anything_is_read(self) -> None:
        for words in ("-destroy -refresh-only", "-destroy -replace=a.b",
                      "-refresh-only -replace=a.b", "-target=a.b -exclude=a.c"):
            self.assertIn("cannot be used together", self.refused("plan", *words.split()))
        self.assertIn("cannot be used together", self.refused("destroy", "-replace=a.b"))

    def test_a_target_is_the_address_of_a_resource(self) -> None:
        for text in ("", "nope", "a.b.c", "a.", "a.b[x]", "a.b[*]", "module.x.a"):
            self.assertIn("An address is TYPE.NAME", self.refused("plan", f"-target={text}"))

    def test_version_is_a_command_and_an_option(self) -> None:
        self.assertEqual(self.done("version"), f"minigraph v{main.VERSION}\n")
        self.assertEqual(self.done("--version"), self.done("version"))


class Json(InStack):
    """-json and -format=json are one option."""

    def test_both_print_the_same_wherever_there_is_one(self) -> None:
        self.stack({"x_y": {"a": {}}})
        for name in ("order", "graph", "validate", "review"):
            self.assertEqual(self.run_main(name, "-json"), self.run_main(name, "-format=json"), name)

    def test_a_log_is_json_however_the_option_is_spelled(self) -> None:
        self.stack({"terraform_data": {"a": {}}})
        for words in ("-json", "-json=1", "-format=json", "--format json"):
            self.assertEqual({"{"}, {line[:1] for line in self.done("plan", *words.split()).splitlines()}, words)

    def test_a_named_format_wins_as_it_did_in_the_second_release(self) -> None:
        self.stack({"x_y": {"a": {}}})
        self.assertEqual(self.done("review", "-format=sarif"), self.done("review", "-json", "-format=sarif"))

    def test_a_format_that_a_command_lacks_is_refused_with_those_that_it_has(self) -> None:
        self.assertIn("Use json", self.refused("order", "-format=svg"))


class Help(InStack):
    def test_it_is_asked_for_before_or_behind_the_command_and_goes_to_stdout(self) -> None:
        for words in ("plan -help", "plan -out=x extra --help", "-help plan", "-h plan"):
            ran = self.run_main(*words.split())
            self.assertEqual((ran.status, ran.out, ran.err), (0, main.help_text("plan"), ""))

    def test_help_can_be_the_command(self) -> None:
        self.assertEqual(main.help_text("plan"), self.done("help", "plan"))
        self.assertEqual(main.help_text(""), self.done("help"))

    def test_help_for_a_misspelled_command_suggests_the_right_one(self) -> None:
        self.assertIn('minigraph has no command "ordr". Did you mean "order"?', self.refused("help", "ordr"))

    def test_help_for_state_lists_its_commands(self) -> None:
        self.assertIn("minigraph state list", self.done("help", "state"))
        self.assertRegex(self.done("state", "-help"), r"(?s)\AUsage: .* state COMMAND.*  list .*  rm ")

    def test_each_command_shows_its_own_formats(self) -> None:
        self.assertRegex(self.done("graph", "-help"), "-format=.*mermaid")
        self.assertRegex(self.done("review", "-help"), "-format=.*sarif")
        self.assertNotRegex(self.done("order", "-help"), "mermaid|sarif")

    def test_it_names_every_option_of_a_command(self) -> None:
        for name, command in COMMANDS.items():
            text = main.help_text(name)
            self.assertIn(str(command.run.__doc__).splitlines()[0], text)
            options = {*command.options.split(), "no-color"} - {*command.unlisted}
            self.assertEqual([option for option in options if f"\n  -{option}" not in text], [])
            self.assertIn(f"{name} [options] {command.arguments}".strip(), text)

    def test_no_option_that_it_lists_is_refused_whatever_else_is_given(self) -> None:
        write(self.directory, "main.tf", 'variable "v" {\n  default = 1\n}\nresource "terraform_data" "a" {}\n')
        write(self.directory, "empty.tfvars", "")
        values = {"ADDRESS": "terraform_data.a", "N": "2", "FORMAT": "json", "NAME=VALUE": "v=2", "FILE": "file"}
        for name in ("init", "plan", "apply", "refresh", "destroy"):
            for option, shown in re.findall(r"^  -([\w-]+)=?(\S*)", self.done(name, "-help"), re.MULTILINE):
                value = "empty.tfvars" if option == "var-file" else values.get(shown, shown or "true")
                with self.subTest(f"{name} -{option}"):
                    self.assertNotEqual(1, self.run_main(name, f"-{option}={value}".replace("=file", f"={option}")).status)

    def test_an_option_that_it_leaves_out_is_still_read_and_refused_with_its_reason(self) -> None:
        write(self.directory, "main.tf", "")
        self.done("destroy", "-destroy", "-refresh-only=false")
        self.assertIn("cannot be used together", self.refused("destroy", "-replace=terraform_data.a"))
        self.assertNotIn("Did you mean", self.refused("destroy", "-replac"))

    def test_a_target_of_a_destroy_takes_along_what_needs_it(self) -> None:
        self.assertRegex(self.done("destroy", "-help"), "-target=ADDRESS +Destroy only .* and its\\s+dependents")
        self.assertRegex(self.done("plan", "-help"), "-target=ADDRESS +Include only .* and its\\s+dependencies")

    def test_an_option_that_several_commands_have_says_what_it_does_in_each(self) -> None:
        for option in ("all", "destroy", "full", "plan", "replace", "since", "type"):
            texts = [offered[option].about for offered in map(main.offered_options, COMMANDS) if option in offered]
            self.assertCountEqual(set(texts), texts, option)
        self.assertIn("why A is destroyed after B", main.offered_options("why")["destroy"].about)

    def test_every_listed_option_has_a_text_and_every_text_has_its_option(self) -> None:
        for name in COMMANDS:
            offered = main.offered_options(name)
            self.assertEqual([], [option for option, each in offered.items() if not each.about], name)
            self.assertLessEqual(COMMANDS[name].own.keys(), offered.keys(), name)

    def test_a_command_that_takes_a_revision_or_a_plan_leads_to_their_forms(self) -> None:
        for name in COMMANDS:
            text, options = main.help_text(name), main.options_of(name)
            if '"minigraph review -help"' in text:
                text += main.help_text("review")
            self.assertEqual("since" in options, "\n  A..B " in text, name)
            self.assertEqual("plan" in options, "terraform show -json" in text, name)

    def test_each_command_lists_its_own_exit_codes(self) -> None:
        codes = {name: "".join(re.findall(r"(?m)^  (\d)  ", main.help_text(name))) for name in COMMANDS}
        self.assertEqual({**dict.fromkeys(COMMANDS, "01"), "plan": "012", "why": "012", "review": "0123"}, codes)

    def test_the_general_help_names_the_exit_code_of_a_risk(self) -> None:
        self.assertIn("with 3 for a risk", main.help_text(""))

    def test_the_bare_program_shows_every_command_with_the_main_six_first_and_fails(self) -> None:
        self.assertEqual((self.run_main().status, self.run_main("-help").status), (1, 0))
        self.assertEqual(self.run_main().out, self.run_main("-help").out)
        shown = self.run_main().out
        self.assertEqual([name for name in COMMANDS if not re.search(rf"(  |, |minigraph ){name}\b", shown)], [])
        self.assertEqual(re.findall(r"(?m)^  (\w+)", shown)[:6], "validate order graph plan apply destroy".split())
        self.assertLessEqual(len(shown.splitlines()), 24)

    def test_the_first_screen_of_a_main_command_has_the_plain_example_and_the_options_of_the_lesson(self) -> None:
        for name, wanted in {"validate": [], "order": ["  -destroy "], "plan": ["  -out=", "  -target="],
                             "graph": ["dot -Tsvg", "  -type=", "  -full ", "  -draw-cycles "],
                             "apply": ["  -parallelism=", "  -target=", "  -replace="], "destroy": ["  -target="]}.items():
            screen = "\n".join(main.help_text(name).splitlines()[:24])
            self.assertRegex(screen, rf"For example:\n  minigraph {name}(\n| \| dot)")
            self.assertEqual([], [each for each in wanted if each not in screen], name)

    def test_each_option_stands_under_one_heading_and_no_heading_is_empty(self) -> None:
        for name in COMMANDS:
            text = "\n".join(main.option_lines(name))
            self.assertEqual(sorted(main.offered_options(name)), sorted(re.findall(r"(?m)^  -([a-z-]+)", text)), name)
            self.assertNotRegex(text, r"(?m)^\w.*:(\n\n|\Z)")

    def test_no_line_is_wider_than_a_terminal(self) -> None:
        lines = "".join(map(main.help_text, ["", *COMMANDS])).split("\n")
        self.assertEqual([line for line in lines if len(line) > 80], [])


class Errors(unittest.TestCase):
    PLACE = Place("main.tf.json", 17, 22, '        "input": "x${local.l}"')

    def test_what_and_where_come_first_and_then_what_would_be_right(self) -> None:
        error = Diagnostic("Bad", "Mend it.", place=self.PLACE, address="terraform_data.x")
        self.assertEqual(main.diagnostic_text(error), (
            "\nError: Bad\n\n  with terraform_data.x,\n"
            "  on main.tf.json line 17:\n"
            '  17:         "input": "x${local.l}"\n\nMend it.\n'))

    def test_a_long_line_of_source_is_cut_around_the_place(self) -> None:
        source = "a" * 50_000 + "HERE" + "b" * 50_000
        place = Place("main.tf.json", 1, 50_001, source=source)
        shown = main.diagnostic_text(Diagnostic("Bad", place=place))
        self.assertRegex(shown, r"\n   1: \.\.\.a+HEREb+\.\.\.\n")
        self.assertEqual([line for line in shown.split("\n") if len(line) > 80], [])
        self.assertNotIn("...", main.diagnostic_text(Diagnostic("Bad", place=self.PLACE)))

    def test_running_text_is_wrapped_and_what_is_laid_out_is_not(self) -> None:
        edge = f'terraform_data.a needs terraform_data.c: input = "{"x" * 80}" (main.tf.json:3)'
        command = "  minigraph apply " + "long " * 20
        text = main.diagnostic_text(Diagnostic("Cycle", f"{edge}\n{command}\n{'word ' * 40}",
                                               severity="warning", rows=1))
        self.assertTrue(text.startswith(f"\nWarning: Cycle\n\n{edge}\n{command}\nword"))
        self.assertEqual([line for line in text.split("\n")[5:] if len(line) > 78], [])

    def test_a_terminal_gets_colors(self) -> None:
        self.assertEqual(main.painted("\nError: x\n  + a = 1\n  # b\n"),
                         "\n\033[1;31mError: x\033[0m\n"
                         "\033[32m  +\033[0m a = 1\n\033[1m  # b\033[0m\n")
