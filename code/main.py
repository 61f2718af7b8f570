#!/usr/bin/env python3
"""minigraph: in what order will this run, and what decides it?

Reads any Terraform or OpenTofu directory, turns every reference into an edge, refuses loops, and
shows the order. For local_file, random_pet, terraform_data and time_sleep it also plans with
unknown values, builds a second graph of create and destroy steps, and walks it with workers.

    python3 main.py validate | order | why | review | graph    in any directory with configuration
    python3 main.py plan | apply | destroy                     where only these four types occur
    python3 main.py -help                                      commands; for one: COMMAND -help

text -> blocks -> values -> graph -> order -> plan -> steps -> run -> answers -> words -> commands

The reading path: these functions, in this order, are the engine.

  config_graph          every reference is an edge
  find_cycle            a graph with a loop has no order
  waves                 what can run together
  critical_path         the longest chain: no number of workers can beat it
  transitive_reduction  the picture without the edges that a path implies
  plan_resource         what happens to one object, and where an unknown forces a replacement
  effective_cbd         how create_before_destroy spreads
  apply_graph           the rules of order between creates, updates and destroys
  walk                  workers take what is ready; what needs a failed step is skipped
  Apply                 each step: its entry in the journal, its provider, the state

More starting points: read_native turns native syntax into the form of JSON syntax, Parser makes
a tree of an expression, Evaluator computes it, and review_config decides what review reports.

Contents (search for the name of a section; each uses only what stands above it):

  READ  limits · names, values, errors · expressions · the expression tree · the native syntax ·
        the JSON syntax · places · the configuration · modules
  VALUE known and unknown values · types and operators · formats and patterns · functions ·
        evaluator · inputs · instances of modules and blocks · where a value comes from · loading a
        stack
  ORDER cycles, waves, paths · the configuration graph · transitive reduction and pictures ·
        pictures for browsers · checking names
  PLAN  schemas · state · the four types in a configuration · what minigraph plans itself ·
        checking values · the change of one object · planning · the apply graph
  RUN   the walk · providers · the state file and its lock · the journal · what the first release
        wrote · recovery · applying
  ASK   plans of real stacks · plan files · the steps of a real plan · what is dangerous in a plan
        · what a plan changes · where a changed value comes from · which edits explain a plan ·
        hidden dependencies · what exists together · findings · what a change destroys · reviewing
        directories · Terragrunt units · the order of many stacks · two revisions · the stacks that
        a change touches · the log of an apply · what decided how long an apply took · what a
        failed apply left
  SHOW  states and plans as JSON · values as text · plans and states as text · errors and warnings
        · progress · showing timings
  CALL  what a command works with · making and saving plans · commands that show something ·
        commands that change something · commands that answer questions · the command line
"""
import errno
import gc
import os
import signal
import sys

if __name__ == "__main__":
    gc.disable()  # cuts the CPU time of a large apply by a fifth; memory is freed at exit anyway
    if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        signal.signal(signal.SIGINT, signal.SIG_DFL)  # no traceback for Ctrl-C during the imports
import functools
import itertools
import json
import math
import operator
import re
import time
from collections import Counter
from contextlib import suppress
from decimal import Context, Decimal
from functools import partial
from heapq import heapify, heappop, heappush
from json.encoder import encode_basestring  # writes a string as JSON and keeps non-ASCII characters
from typing import (AbstractSet, Any, BinaryIO, Callable, Collection, Iterable, Iterator, Mapping,
                    NamedTuple, Optional, Sequence, Union, cast)
from weakref import WeakValueDictionary

# What other programs may rely on: the names of the lesson, and those that the manual has offered.
__all__ = [
    "Apply", "Attributes", "CHECKS", "Cause", "Change", "ConfigError", "CycleError", "Deps",
    "Evaluator", "Finding", "HIDDEN", "Hidden", "LOOKS", "MinigraphError", "Missing", "PROVIDERS",
    "Problem", "Provider", "RULES", "Runtime", "SCHEMAS", "Schema", "Spot", "StepError", "Survey",
    "UNKNOWN", "apply_graph", "config_graph", "critical_path", "destroy_node",
    "effective_cbd", "find_cycle", "is_known", "load_config", "main", "make_plan",
    "parse_resource", "plan_resource", "reachable", "recover", "reference_target", "render_dot",
    "resource_graph", "state_deps", "stringify", "template_parts", "transitive_reduction", "walk",
    "waves", "with_unknown_computed"]

# === READ =============================================================================


# --- limits ---------------------------------------------------------------------------
# Every limit on input stands here. Each is far above what public stacks need.

MAX_EXPONENT = 100_000  # limits the digits of a number, because numbers are printed in full
MAX_NESTING = 100  # levels of brackets in one expression
MAX_MODULE_BLOCKS = 500_000  # blocks in called modules, counted once for each call
MAX_VARYING_MODULES = 10_000  # calls of modules that compute the source of another module
MAX_INSTANCES = 100_000  # instances of one block, and of all modules together
MAX_VALUE_SIZE = 20_000_000  # characters in one value, where an element counts as ELEMENT_SIZE
ELEMENT_SIZE = 40
MAX_UNPACKED = 256 << 20  # bytes in a zip or gzip file, once it is unpacked
RECORDED_LIMIT = 1_000_000  # above this many dependencies, a state records only the direct ones
MOST_ROUNDS = 50  # how many rounds of a "for" are searched for where its result comes from
MOST_COMPARED = 300  # above this many new objects of a type, only equal ones count as renamed
MAX_ESCAPING = 4  # levels of escaping in a log, as when JSON is nested in a JSON string
MAX_STACK_FILES = 20  # levels of terragrunt.stack.hcl files inside each other
MAX_MADE_UNITS = 10_000  # units that one terragrunt.stack.hcl generates
MAX_STEPS = 1_000_000  # steps of evaluation in one stack; each character of its files adds one
MAX_BACKTRACKING = 200_000_000  # the ways in which a regular expression could split up a text


# --- names, values, errors ------------------------------------------------------------
# "local_file.a" needs "local.dir"  ->  Deps {"local_file.a": {"local.dir"}, "local.dir": set()}

Deps = dict[str, set[str]]  # a graph: maps each address to the addresses that it needs
# A value is None, a bool, int, Decimal, str (a template), list, dict, Map, Typed or Unknown.
Value = Any
Document = dict[str, Value]  # a JSON object
Path = tuple[Any, ...]  # keys that lead to a part of a value: ("keepers", "a") or ("input", 0)


class Spot(NamedTuple):
    """A location in a file. Its line number is computed only when it has to be displayed."""

    file: str
    at: int = 0  # the offset in the file, in characters
    near: str = ""  # if set, the location is the next occurrence of this text after the offset
    path: Path = ()  # JSON files use this key path to give the location, instead of ``at``


class Place(NamedTuple):
    """A line and column, both counted from 1. ``byte`` is the offset of the line's first byte."""

    file: str
    line: int
    column: int = 1
    source: str = ""
    byte: int = 0


class Diagnostic(NamedTuple):
    """One error or warning: what is wrong (summary), why or what to do (detail), and where."""

    summary: str
    detail: str = ""
    spot: Optional[Spot] = None
    place: Optional[Place] = None  # the line and column, which ``placed()`` computes from ``spot``
    address: str = ""  # the block at fault, printed on a line such as "with aws_vpc.main,"
    severity: str = "error"


class MinigraphError(Exception):
    """An error that the user can correct. Any other exception that reaches the user is a bug."""

    def __init__(self, problem: Union[str, Diagnostic, Sequence[Diagnostic]],
                 detail: str = "") -> None:
        if isinstance(problem, str):
            problem = Diagnostic(problem, detail)
        self.trail: list[Any] = []  # the path to the faulty value in its block: ["keepers", "a"]
        self.diagnostics = [problem] if isinstance(problem, Diagnostic) else list(problem)
        super().__init__("; ".join(f"{item.summary}: {item.detail}".rstrip(": ")
                                   for item in self.diagnostics))


class ConfigError(MinigraphError):
    """The configuration is invalid, unreadable or unsupported."""


class StateError(MinigraphError):
    """A state, journal or plan file cannot be used, or the state is locked. Nothing was changed."""


class CycleError(MinigraphError):
    """The graph has a loop, so it cannot be ordered. ``path`` lists the loop: ["a", "b", "a"]."""

    def __init__(self, path: Sequence[str], diagnostics: Sequence[Diagnostic] = ()) -> None:
        self.path = list(path)
        super().__init__(list(diagnostics) or [Diagnostic("Cycle: " + " -> ".join(self.path))])


KEY = r'\[(?:\d+|"(?:[^"\\]|\\.)*")\]'  # the key of an instance: [0] or ["a"]
KEY_ESCAPES = str.maketrans({"\n": r"\n", "\r": r"\r", "\t": r"\t", '"': r"\"", "\\": r"\\"})


class LazyPattern:
    """A regular expression that is compiled on first use, because most commands need only a few."""

    def __init__(self, pattern: str, flags: int = 0) -> None:
        self.source = pattern, flags

    def __getattr__(self, name: str) -> Any:
        method = vars(self)[name] = getattr(re.compile(*self.source), name)
        return method


lazy_pattern = cast("Callable[..., re.Pattern[str]]", LazyPattern)


def module_of(address: str) -> tuple[str, str]:
    """Split off the module path: module.net.aws_vpc.main gives ("module.net", "aws_vpc.main")."""
    if not address.startswith("module."):
        return "", address
    match = re.match(rf"(?:module\.[^.\[]+(?:{KEY})?\.)+", address)
    end = match.end() if match else 0
    return address[:end].rstrip("."), address[end:]


# Suggestions are slow: comparing two names takes 10 to 100 microseconds. So a run has a budget of
# comparisons, and ``did_you_mean`` stops suggesting names when it is used up.
comparisons_left = [20_000]


def did_you_mean(name: str, candidates: Collection[str]) -> str:
    """Return ' Did you mean "x"?' for the most similar candidate, or "" if none is similar."""
    import difflib  # imported here because it is only needed for error messages
    comparisons_left[0] -= len(candidates)
    if comparisons_left[0] < 0:
        return ""
    near = difflib.get_close_matches(name, sorted(candidates), 1, 0.7)
    return f' Did you mean "{near[0]}"?' if near else ""


def some(names: Sequence[str], most: int = 5) -> str:
    """Join the first ``most`` names with commas and count the rest, as in "a, b and 3 more"."""
    shown, more = ", ".join(names[:most]), len(names) - most
    return f"{shown} and {more} more" if more > 0 else shown


def counted(number: int, noun: str) -> str:
    """Return "1 step" or "3 steps"."""
    return f"{number} {noun}" if number == 1 else f"{number} {noun}s"


def present(**pairs: Value) -> Document:
    """Return the keyword arguments that are not empty. Terraform omits empty fields too."""
    return {key: value for key, value in pairs.items() if value}


def type_and_name(address: str) -> tuple[str, str]:
    """Return the type and the name in an address such as local_file.a."""
    kind, _, name = address.partition(".")
    return kind, name


def key_text(key: Any) -> str:
    """Format an instance key as a plan does: [0] or ["a"]. If the key is None, return ""."""
    if not isinstance(key, str):
        return "" if key is None else f"[{key}]"
    text = key.translate(KEY_ESCAPES).replace("${", "$${").replace("%{", "%%{")
    for sign in () if text.isprintable() else set(text):
        if not sign.isprintable():
            code = ord(sign)
            text = text.replace(sign, f"\\u{code:04x}" if code < 65536 else f"\\U{code:08x}")
    return f'["{text}"]'


def without_keys(address: str) -> str:
    """Strip all instance keys from an address: module.m["a"].x.y[0] becomes module.m.x.y."""
    return re.sub(KEY, "", address)


@functools.lru_cache(maxsize=None)
def steps_text(path: Path) -> str:
    """Format a path of keys and indexes in HCL syntax, such as .tags["a b"][0]."""
    return "".join(f".{step}" if is_name(str(step)) else key_text(step) for step in path)


def is_name(text: str) -> bool:
    """Return whether a text has only letters, digits, _ and -, and begins with a letter or _."""
    return text.replace("-", "0").isidentifier()


def written_part(value: Value, path: Path) -> tuple[Value, Path]:
    """Follow a path as far as possible. Return the value reached and the remaining steps."""
    for number, step in enumerate(path):
        is_there = step in value if isinstance(value, dict) else (
            isinstance(value, list) and isinstance(step, int) and step < len(value))
        if not is_there:
            return value, path[number:]
        value = value[step]
    return value, ()


def as_map(value: Value) -> Document:
    """Return a value if it is a map, otherwise an empty map."""
    return value if isinstance(value, dict) else {}


class Unreadable(ValueError):
    """Raised for a number that has too many digits, or for NaN or Infinity in JSON."""

    def __init__(self, word: str, problem: str) -> None:
        self.word = word[:20]
        super().__init__(f"{self.word} {problem}")


PRECISION = Context(prec=154)  # Terraform and OpenTofu keep 512 bits, about 154 decimal digits


def read_number(text: str) -> Union[int, Decimal]:
    """Return an int if the number is whole and has at most 154 digits, else a Decimal."""
    if len(text) < 16 and text.lstrip("-").isdigit():
        return int(text)
    try:
        number = PRECISION.normalize(PRECISION.create_decimal(text))
    except ArithmeticError:
        number = Decimal("inf")
    if not number.is_finite() or abs(number.adjusted()) > MAX_EXPONENT:
        raise Unreadable(text, f"has more than {MAX_EXPONENT} digits")
    is_whole = number == number.to_integral_value()
    return int(number) if is_whole and number.adjusted() < PRECISION.prec else number


# --- expressions ----------------------------------------------------------------------
# "a-${aws_vpc.x.id}"  ->  [("lit", "a-"), ("ref", "aws_vpc.x.id")], a reference to aws_vpc.x

COMMENT = r"/\*(?:[^*]|\*(?!/))*\*/"
# BLANKS must match any text in only one way; otherwise it backtracks exponentially.
BLANKS = rf"(?:[ \t\r\n\f\v]|(?:\#|//)[^\n]*(?:\n|\Z)|{COMMENT})*"
NAME = r"[^\W\d][\w-]*"
STEP = rf'\s*(?:\.\s*(?:{NAME}|\d+|\*)|\[\s*(?:\d+|"[^"\\$%\n]*"|\*)\s*\])'
TRAVERSAL = lazy_pattern(rf"{NAME}(?:{STEP})*")
DOTTED = lazy_pattern(rf"{NAME}(?:\.{NAME})*")  # the common case: a.b.c, without indexes
PLAIN_INTERPOLATION = lazy_pattern(rf"(?<!\$)\$\{{({NAME}(?:\.{NAME})+)\}}")
STEPS = lazy_pattern(rf'\.\s*({NAME}|\*)|(?:\.|\[)\s*(\d+)|\[\s*(?:"([^"]*)"|(\*))\s*\]')
HEREDOC = lazy_pattern(rf"<<(-?)({NAME})\r?\n")
STRING_MARK = lazy_pattern(
    r'\\(?:u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|.)|"|\n|(?<!\$)\$+\{|(?<!%)%+\{', re.DOTALL)
# In a run of dollar signs, only the first can start a match. That keeps the search linear.
TEMPLATE_MARK = lazy_pattern(r"(?<!\$)\$+\{|(?<!%)%+\{")
ESCAPES = {"n": "\n", "r": "\r", "t": "\t", '"': '"', "\\": "\\"}
ESCAPE_ADVICE = 'If "${" is meant for another program, such as a shell, write "$${" instead.'
CLOSING = {"(": ")", "[": "]", "{": "}"}
CONSTANTS = {"true": True, "false": False, "null": None}
# Matches the tokens needed to find an expression's end: delimiters, brackets, quotes, <<, comments.
END_MARK = lazy_pattern(
    r'["(\[{)\]}\n,=:]|<<-?(?=[^\W\d])|#[^\n]*|//[^\n]*|/\*.*?(?:\*/|\Z)|\Z', re.DOTALL)


class SyntaxProblem(Exception):
    """A syntax error. ``position`` is its offset in the text being parsed."""

    def __init__(self, position: int, summary: str, detail: str = "") -> None:
        super().__init__(summary)
        self.position, self.summary, self.detail = position, summary, detail


def code_end(text: str, start: int, stops: str) -> tuple[int, int]:
    """Return the end of an expression, and the position of the delimiter after it.

    Comments can lie between the two. A delimiter is a character in ``stops`` outside of brackets,
    an unmatched closing bracket, or the end of the text.
    """
    opened: list[tuple[str, int]] = []
    comments: list[tuple[int, int]] = []
    position = start
    while True:
        match = END_MARK.search(text, position)
        assert match  # \Z matches the end of the text
        mark, place, position = match[0], match.start(), match.end()
        if mark.startswith(("#", "//", "/*")):
            comments.append((place, position))
        elif mark == '"':
            position = quoted(text, place)[1]
        elif mark.startswith("<"):
            position = heredoc(text, place)[1]
        elif mark in CLOSING:
            opened.append((mark, place))
        elif not opened:
            if mark in stops + ")]}":  # also true at the end of the text, where mark is ""
                break
        elif mark in ")]}":
            sign, opening = opened.pop()
            if CLOSING[sign] != mark:
                raise unclosed(sign, opening)
    end = place
    while comments and not text[comments[-1][1]:end].strip():
        end = comments.pop()[0]
    return start + len(text[start:end].rstrip()), place


def unclosed(sign: str, position: int) -> SyntaxProblem:
    """Return the error for an unclosed bracket."""
    return SyntaxProblem(position, f'Unclosed "{sign}"', f'Add the missing "{CLOSING[sign]}".')


def quoted(text: str, start: int) -> tuple[str, int]:
    """Return a quoted string's text, and where it ends. Escapes are decoded, except inside ${ }."""
    pieces, position = [], start + 1
    while True:
        match = STRING_MARK.search(text, position)
        if match is None or match[0] == "\n":
            raise SyntaxProblem(start, "Unterminated string",
                                "A closing quote or a closing brace is missing on this line.")
        pieces.append(text[position:match.start()])
        mark, position = match[0], match.end()
        if mark == '"':
            content = "".join(pieces)
            return trimmed_template(content) if "\n" in content else content, position
        if len(mark) > 2 and mark[0] == "\\":
            pieces.append(chr(min(int(mark[2:], 16), sys.maxunicode)))
        elif mark[0] == "\\":
            if mark[1] not in ESCAPES:
                raise SyntaxProblem(match.start(), "Invalid escape sequence",
                                    f'Unknown escape "{mark}". For a backslash, write "\\\\".')
            pieces.append(ESCAPES[mark[1]])
        else:
            if len(mark) == 2:
                position = closing_brace(text, match.start())
            pieces.append(text[match.start():position])


def closing_brace(text: str, start: int) -> int:
    """Return the end of the interpolation ${ } or directive %{ } that begins at ``start``."""
    plain = PLAIN_INTERPOLATION.match(text, start)
    if plain:
        return plain.end()
    end = code_end(text, start + 2, "")[1]
    if text[end:end + 1] != "}":
        raise SyntaxProblem(start, "Unclosed template interpolation",
                            f'This "{text[start:start + 2]}" has no closing "}}". {ESCAPE_ADVICE}')
    return end + 1


def heredoc(text: str, start: int) -> tuple[str, int]:
    """Return the text inside a heredoc, and the position after its end mark."""
    opening = HEREDOC.match(text, start)
    if opening is None:
        raise SyntaxProblem(start, "Invalid heredoc", "Write a name right after <<, as in <<EOT."
                            " The text begins on the next line.")
    mark = re.compile(rf"^[ \t]*{re.escape(opening[2])}[ \t]*\r?$", re.MULTILINE)
    closing = mark.search(text, opening.end())
    if closing and "<<" in text[opening.end():closing.start()]:
        closing = mark_outside(text, opening.end(), mark)
    if closing is None:
        raise SyntaxProblem(start, "Unterminated heredoc",
                            f'End the heredoc with "{opening[2]}" on a line of its own.')
    content = text[opening.end():closing.start()]
    if opening[1]:
        lines = content.split("\n")
        # HCL trims at ~ first. So a line after ~} does not begin, and one with {~ has no margin.
        begins = [at for at, line in enumerate(lines)
                  if line.strip() and not (at and lines[at - 1].rstrip().endswith("~}"))]
        margin = min((0 if lines[at].lstrip().startswith(("${~", "%{~"))
                      else len(lines[at]) - len(lines[at].lstrip()) for at in begins), default=0)
        for at in begins:
            lines[at] = lines[at][margin:]
        content = "\n".join(lines)
    return content, closing.end()


def mark_outside(text: str, start: int, mark: "re.Pattern[str]") -> "Optional[re.Match[str]]":
    """Find the end mark of a heredoc, skipping any heredocs that are nested in it."""
    position = start
    while True:
        closing, inner = mark.search(text, position), TEMPLATE_MARK.search(text, position)
        if closing is None or inner is None or closing.start() < inner.start():
            return closing
        position = closing_brace(text, inner.start()) if len(inner[0]) == 2 else inner.end()


def template_pieces(text: str) -> Iterator[tuple[str, str, int, int]]:
    """Yield (literal text, the "${" or "%{" after it, where that code begins, where it ends).

    The last piece has no code. The escapes $${ and %%{ become the plain texts ${ and %{.
    """
    literal, position = "", 0
    while match := TEMPLATE_MARK.search(text, position):
        literal += text[position:match.start()]
        position = match.end()
        if len(match[0]) > 2:
            literal += match[0][1:]
        else:
            position = closing_brace(text, match.start())
            yield literal, match[0], match.end(), position - 1
            literal = ""
    yield literal + text[position:], "", len(text), len(text)


def trimmed_template(text: str) -> str:
    """Drop all white space beside each ~ of a quoted string, where it trims across line breaks."""
    found, position = "", 0
    for _, mark, start, end in template_pieces(text):
        literal = text[position:start - len(mark)]
        literal = literal.lstrip() if found.endswith("~}") else literal
        found += literal.rstrip() if text.startswith("~", start) else literal
        found, position = found + text[start - len(mark):end + 1], end + 1
    return found


def template_parts(text: str) -> list[tuple[str, str]]:
    """Split a template into ("lit", text), ("ref", expression) and ("directive", "if x") pairs.

    An interpolation that trims white space, such as ${~ x ~}, becomes ("trimming", "x").
    """
    parts = []
    for literal, mark, start, end in template_pieces(text):
        code, kind = text[start:end], {"${": "ref", "%{": "directive", "": "lit"}[mark]
        if kind == "ref" and "~" in (code[:1], code[-1:]):
            kind = "trimming"
        parts += [("lit", literal), (kind, code.strip("~").strip())]
    return [part for part in parts if part != ("lit", "")] or [("lit", "")]


class Reference(NamedTuple):
    """A traversal such as aws_vpc.main.id."""

    text: str
    root: str  # "resource", "data", "local", "var", "module", or a built-in name such as "each"
    target: str  # the address of the referenced block, or "" if there is no block, as in each.key
    steps: Path = ()  # the attribute names and indexes after the address: ("id",)
    indexed: bool = False  # whether a key or index follows the address: aws_vpc.main[0]
    whole: Path = ()  # every name and index from the first one on: ("aws_vpc", "main", "id")


# Built-in names, which can be used without being declared.
NO_BLOCK = ("caller", "count", "each", "path", "self", "terraform", "tofu")
# The number of parts in each kind of address. For example, data.aws_ami.main has three.
BLOCK_OBJECTS = {"action": 3, "data": 3, "ephemeral": 3, "local": 2, "module": 2, "var": 2}


def traversal_steps(text: str) -> Path:
    """Return the names and indexes of a traversal: a.b["c"][0] gives ("a", "b", "c", 0)."""
    steps: list[Any] = re.findall(rf"\A{NAME}", text)
    for name, number, key, star in STEPS.findall(text):
        steps.append(int(number[:18]) if number else name or star or key)
    return tuple(steps)


@functools.lru_cache(maxsize=None)
def parse_reference(text: str) -> Reference:
    """Return a traversal as a reference; ``resource.TYPE.NAME`` means the same as ``TYPE.NAME``."""
    if DOTTED.fullmatch(text):
        steps: Path = tuple(text.split("."))
        names = len(steps)
    else:  # only the names before the first key or index can belong to the address
        steps = traversal_steps(text)
        names = re.split(r"\[|\.\s*\d", text)[0].count(".") + 1
    root, whole = steps[0], steps
    if root == "resource" and len(steps) > 2:
        steps, names = steps[1:], names - 1
    elif root not in NO_BLOCK and root not in BLOCK_OBJECTS:
        root = "resource"
    size = BLOCK_OBJECTS.get(root, 2)
    if root in NO_BLOCK or names < size:
        return Reference(text, root, "", steps[1:], False, whole)
    indexed = names == size < len(steps)
    return Reference(text, root, ".".join(steps[:size]), steps[size:], indexed, whole)


# --- the expression tree --------------------------------------------------------------
# "${var.on ? 1 : 0}"  ->  Expression("conditional", parts=(the reference var.on, 1, 0))

FIXED_STEP = rf'\s*(?:\.\s*(?:{NAME}|\d+)|\[\s*(?:\d+|"[^"\\$%\n]*")\s*\])'
TOKEN = lazy_pattern(
    rf"""{BLANKS}(?:
    (?P<call>{NAME}(?:::{NAME})*[ \t]*\()
    |(?P<traversal>{NAME}(?:{FIXED_STEP})*)
    |(?P<number>\d+(?:\.\d+)?(?:[eE][-+]?\d+)?)
    |(?P<string>"|<<-?(?=[^\W\d]))
    |(?P<splat>\.\s*\*|\[\s*\*\s*\])
    |(?P<attribute>\.\s*(?:{NAME}|\d+))
    |(?P<sign>\.\.\.|=>|==|!=|<=|>=|&&|\|\||.|\Z))""", re.DOTALL | re.VERBOSE)
TOKEN_ADVICE = {"'": ' Use double quotes (") around strings.',
                ":": " Write a condition as TEST ? A : B.",
                "$": " Outside of quotes, write a reference without ${ }."}
PRECEDENCE = {"||": 1, "&&": 2, "==": 3, "!=": 3, "<": 4, "<=": 4, ">": 4, ">=": 4, "+": 5, "-": 5,
              "*": 6, "/": 6, "%": 6}
FOR = lazy_pattern(rf"{BLANKS}for\s+({NAME})(?:\s*,\s*({NAME}))?\s+in\b", re.DOTALL)

FUNCTION_NAMES = set("""
abs abspath alltrue anytrue assumeequal assumelistlength assumelistlengthmax assumelistlengthmin
assumemaplength assumemaplengthmax assumemaplengthmin assumenotnull assumesetlength
assumesetlengthmax assumesetlengthmin assumestringprefix base64decode base64encode base64gunzip
base64gzip base64sha256 base64sha512 basename bcrypt can ceil chomp chunklist cidrcontains cidrhost
cidrnetmask cidrsubnet cidrsubnets coalesce coalescelist compact concat contains convert csvdecode
dirname distinct element endswith ephemeralasnull file filebase64 filebase64sha256 filebase64sha512
fileexists filemd5 fileset filesha1 filesha256 filesha512 flatten floor format formatdate formatlist
indent index issensitive join jsondecode jsonencode keys length list log lookup lower map matchkeys
max md5 merge min nonsensitive one parseint pathexpand plantimestamp pow range regex regexall
replace reverse rsadecrypt sensitive setintersection setproduct setsubtract setunion sha1 sha256
sha512 signum slice sort split startswith strcontains strrev substr sum templatefile templatestring
textdecodebase64 textencodebase64 timeadd timecmp timestamp title tobool tolist tomap tonumber toset
tostring transpose trim trimprefix trimspace trimsuffix try upper urldecode urlencode uuid uuidv5
values yamldecode yamlencode zipmap""".split())  # as of Terraform 1.17-dev and OpenTofu 1.13-dev
TYPE_WORDS = {"string", "number", "bool", "any", "list", "set", "map", "object", "tuple",
              "optional", *CONSTANTS}


class Expression(NamedTuple):
    """A node of the tree. What ``value`` and ``parts`` hold depends on its kind:

        literal      the value
        reference    a Reference
        template                                 the pieces of a string
        tuple                                    the elements
        object                                   keys and values in turn
        call         the name of the function    the arguments
        spread                                   the list in f(list...)
        operator     the sign                    one operand or two
        conditional                              condition, result if true, result if false
        index                                    collection, key
        splat        the Reference, if it is one collection, what to take from each "element"
        for          a Loop                      collection, condition, key, value
        written      a list or object of a block, which still holds templates
    """

    kind: str
    value: Any = None
    parts: tuple[Any, ...] = ()
    source: str = ""  # the template in which the node stands, from ``start`` to ``end``
    start: int = 0
    end: int = 0

    @property
    def text(self) -> str:
        """The expression as it is written."""
        return self.source[self.start:self.end]


class Loop(NamedTuple):
    """The variables of a "for", and what it makes: "tuple", "object", "groups" or "template"."""

    key: str
    value: str
    makes: str


ALWAYS, NO_KEY = Expression("literal", True), Expression("literal", "")


def constant(word: str, position: int = 0) -> Value:
    """Return the value of a number, true, false or null."""
    if word in CONSTANTS:
        return CONSTANTS[word]
    try:
        return read_number(re.sub(r"\s", "", word))
    except ValueError as error:
        raise SyntaxProblem(position, "Invalid number", f"{error}.") from None


class Parser:
    """Reads one expression, with a method for each rule of hclsyntax/spec.md in hashicorp/hcl."""

    def __init__(self, text: str, start: int, stop: int) -> None:
        self.text, self.stop = text, stop
        self.brackets = [""]  # the open brackets; directly inside "{", a line break ends a member
        self.kind = self.token = ""  # the next token, which lies between ``start`` and ``end``
        self.start = self.end = self.done = start  # ``done`` is where the previous token ended
        self.advance()

    def advance(self, position: int = 0) -> str:
        """Return the next token and move past it, or move to ``position`` if that is given."""
        passed, self.done = self.token, position or self.end
        match = TOKEN.match(self.text, self.done, self.stop)
        assert match and match.lastgroup  # the group "sign" matches anything
        self.kind = kind = match.lastgroup
        self.token = match[kind]
        self.start, self.end = match.span(kind)
        return passed

    def accept(self, sign: str) -> bool:
        """Move past the next token if it is ``sign``, and return whether it was."""
        return self.token == sign and bool(self.advance())

    def expect(self, *signs: str) -> None:
        """Move past the next token, which has to be one of ``signs``."""
        if self.token not in signs:
            raise self.unexpected()
        self.advance()

    def unexpected(self) -> SyntaxProblem:
        """Return the error for a token that does not belong where it stands."""
        advice = TOKEN_ADVICE.get(self.token, "")
        if re.match(r":[-=?+\d]", self.text[self.start:]):  # this looks like ${VAR:-value}
            advice = f" {ESCAPE_ADVICE}"
        detail = f'"{self.token}" is not expected here.{advice}' if self.token else (
            "A value is missing at the end of the expression.")
        return SyntaxProblem(self.start, "Invalid expression", detail)

    def node(self, start: int, kind: str, value: Any, *parts: Expression) -> Expression:
        """Return a node that reaches from ``start`` to the last token that was read."""
        return Expression(kind, value, parts, self.text, start, self.done)

    def goes_on(self) -> bool:
        """Return False if a line break has just ended a member of an object."""
        return self.brackets[-1] != "{" or "\n" not in self.text[self.done:self.start]

    def whole(self) -> Expression:
        """Read an expression after which nothing may follow."""
        found = self.expression()
        self.expect("")
        return found

    def expression(self, bracket: str = "") -> Expression:
        """Read an operation, or a chain of conditionals, that stands inside ``bracket``."""
        self.brackets.append(bracket or self.brackets[-1])
        if len(self.brackets) > MAX_NESTING + 2:
            raise SyntaxProblem(self.start, "Nested too deeply",
                                f"Use at most {MAX_NESTING} levels of brackets.")
        found, choices = self.operation(0), []
        while self.accept("?"):
            choices.append((found, self.expression()))
            self.expect(":")
            found = self.operation(0)
        for condition, result in reversed(choices):
            found = self.node(condition.start, "conditional", None, condition, result, found)
        self.brackets.pop()
        return found

    def operation(self, weakest: int) -> Expression:
        """Read operands that are joined by operators with a precedence above ``weakest``."""
        start = self.start
        if self.token in ("-", "!"):
            found = self.node(start, "operator", self.advance(), self.operation(PRECEDENCE["*"]))
        else:
            found = self.steps(self.term())
        while PRECEDENCE.get(self.token, 0) > weakest and self.goes_on():
            sign = self.advance()
            found = self.node(start, "operator", sign, found, self.operation(PRECEDENCE[sign]))
        return found

    def steps(self, found: Expression, dots_only: bool = False) -> Expression:
        """Read the attributes, indexes and splats that follow a term."""
        while self.kind == "attribute" or not dots_only and (
                self.kind == "splat" or self.token == "[" and self.goes_on()):
            start, kind, token = self.start, self.kind, self.advance()
            if kind == "splat":
                each = self.steps(self.node(start, "element", None), token[0] == ".")
                whole = found.kind == "reference" and TRAVERSAL.match(self.text, found.start)
                reference = parse_reference(whole[0]) if whole else None
                found = self.node(found.start, "splat", reference, found, each)
                continue
            if kind == "attribute":
                key = self.node(start, "literal", traversal_steps(token)[0])
            else:
                key = self.expression("[")
                self.expect("]")
            found = self.node(found.start, "index", None, found, key)
        return found

    def term(self) -> Expression:
        """Read a literal, a reference, a call, or something in brackets."""
        start, kind, token = self.start, self.kind, self.token
        if kind == "number" or token in CONSTANTS:
            return self.node(start, "literal", constant(self.advance(), start))
        if kind == "traversal":
            self.advance()
            if self.token == "(" and is_name(token) and self.goes_on() and self.accept("("):
                return self.node(start, "call", token, *self.elements(")"))  # after a line break
            return self.node(start, "reference", parse_reference(token))
        if kind == "call":
            name = self.advance()[:-1].rstrip().removeprefix("core::")
            return self.node(start, "call", name, *self.elements(")"))
        if kind == "string":
            text, end = (quoted if token == '"' else heredoc)(self.text, start)
            self.advance(end)
            try:
                inner = template_tree(text) if "{" in text else Expression("literal", text)
            except SyntaxProblem as problem:
                raise SyntaxProblem(start + problem.position, problem.summary,
                                    problem.detail) from None
            return self.node(start, inner.kind, inner.value, *inner.parts)
        self.expect(*CLOSING)
        if token == "(":
            inner = self.expression("(")
            self.expect(")")
            return self.node(start, inner.kind, inner.value, *inner.parts)
        if head := FOR.match(self.text, self.start):
            return self.loop(start, head, CLOSING[token])
        if token == "[":
            return self.node(start, "tuple", None, *self.elements("]"))
        return self.node(start, "object", None, *self.members())

    def elements(self, closing: str) -> list[Expression]:
        """Read the elements of a tuple or the arguments of a call, and the closing bracket."""
        found = []
        while self.token != closing:
            found.append(self.expression("("))
            if closing == ")" and self.accept("..."):
                found[-1] = self.node(found[-1].start, "spread", None, found[-1])
                break
            if not self.accept(","):
                break
        self.expect(closing)
        return found

    def members(self) -> list[Expression]:
        """Read the keys and values of an object, and the closing brace."""
        found = []
        while not self.accept("}"):
            word = self.token if self.kind == "traversal" else ""
            key = self.expression("{")
            if key.text == word:  # a bare name is the key itself, not a reference
                key = self.node(key.start, "literal", word)
            self.expect("=", ":")
            found += [key, self.expression("{")]
            if self.token == "," or (
                    self.token != "}" and "\n" not in self.text[self.done:self.start]):
                self.expect(",")
        return found

    def loop(self, start: int, head: "re.Match[str]", closing: str) -> Expression:
        """Read the rest of a "for" expression. ``head`` is its beginning: for k, v in."""
        self.advance(head.end())
        collection, condition, key, makes = self.expression("("), ALWAYS, NO_KEY, "tuple"
        self.expect(":")
        value = self.expression("(")
        if closing == "}":
            if not self.accept("=>"):
                raise SyntaxProblem(self.start, "Invalid for expression",
                                    'Use "=>" between key and value: {for x in y : x => x}.')
            key, value = value, self.expression("(")
            makes = "groups" if self.accept("...") else "object"
        if re.match(r"if\b", self.token):  # "if(" looks like a call
            self.advance(self.start + len("if"))
            condition = self.expression("(")
        self.expect(closing)
        return self.node(start, "for", loop_in(head, makes), collection, condition, key, value)


def loop_in(head: "re.Match[str]", makes: str) -> Loop:
    """Return the loop that begins with "for v in" or "for k, v in"."""
    return Loop(head[1], head[2], makes) if head[2] else Loop("", head[1], makes)


def template_items(text: str) -> Iterator[Expression]:
    """Yield the literals, interpolations and directives of a template, trimmed where ~ says so."""
    trims = False
    for literal, mark, start, end in template_pieces(text):
        # HCL reads a heredoc or a file line by line, so ~ trims no more than one line.
        lines = literal.splitlines(keepends=True) or [""]
        if trims:
            lines[0] = lines[0].lstrip()
        if text.startswith("~", start):
            start, lines[-1] = start + 1, lines[-1].rstrip()
        trims = text.endswith("~", start, end)
        end = end - 1 if trims else end
        if literal:
            yield Expression("literal", "".join(lines))
        if mark == "${":
            yield Parser(text, start, end).whole()
        elif mark:
            word = text[start:end].strip()
            head = FOR.match(text, start) or re.compile(r"\s*if\b").match(text, start)
            if head:
                loop = loop_in(head, "template") if head.groups() else None
                yield Expression("opening", loop, (Parser(text, head.end(), end).whole(),))
            elif word in ("else", "endif", "endfor"):
                yield Expression("closing", word, start=start)
            else:
                raise SyntaxProblem(start, "Invalid template directive", 'Expected "if", "else",'
                                    ' "endif", "for" or "endfor". Escape a literal "%{" as "%%{".')


def template_until(items: Iterator[Expression], *ends: str) -> tuple[Expression, str]:
    """Nest the items up to one of the directives in ``ends``. Return them and that directive."""
    parts: list[Expression] = []
    for item in items:
        if item.kind == "closing":
            if item.value in ends:
                return Expression("template", None, tuple(parts)), item.value
            raise SyntaxProblem(
                item.start, f"Unexpected {item.value} directive", f"Write %{{ {ends[0]} }} first."
                if ends else "It has no matching %{ if } or %{ for }.")
        if item.kind == "opening" and item.value:
            body = template_until(items, "endfor")[0]
            item = Expression("for", item.value, (*item.parts, ALWAYS, NO_KEY, body))
        elif item.kind == "opening":
            body, word = template_until(items, "endif", "else")
            other = template_until(items, "endif")[0] if word == "else" else NO_KEY
            item = Expression("conditional", None, (*item.parts, body, other))
        parts.append(item)
    if ends:
        raise SyntaxProblem(0, "Unexpected end of template", f"%{{ {ends[0]} }} is missing.")
    return Expression("template", None, tuple(parts)), ""


@functools.lru_cache(maxsize=None)
def template_tree(text: str) -> Expression:
    """Return the tree of a template, or raise SyntaxProblem. "${x}" alone is the tree of x."""
    pieces = PLAIN_INTERPOLATION.split(text)
    if "{" not in "".join(pieces[::2]):  # fast path: literals and references alternate
        parts = tuple([
            Expression("reference", parse_reference(piece), (), piece, 0, len(piece))
            if number % 2 else Expression("literal", piece)
            for number, piece in enumerate(pieces) if piece]) or (NO_KEY,)
    else:
        try:
            parts = template_until(template_items(text))[0].parts
        except RecursionError:
            raise SyntaxProblem(0, "Nested too deeply",
                                f"Use at most {MAX_NESTING} levels of brackets.") from None
    return parts[0] if len(parts) == 1 else Expression("template", None, parts, text, 0, len(text))


def tree_of(written: Value) -> Expression:
    """Return the tree of an argument. Bad syntax, reported elsewhere, gives the kind "invalid"."""
    if isinstance(written, str) and "{" in written:
        try:
            return template_tree(written)
        except SyntaxProblem:
            return Expression("invalid")
    return Expression("written" if isinstance(written, (dict, list)) else "literal", written)


def nodes_in(tree: Expression) -> list[Expression]:
    """Return every node of a tree, also those in the templates of a written list or object."""
    nodes = [tree]
    for node in nodes:  # the list grows in the loop
        nodes += node.parts
        if node.kind == "written":
            nodes += map(tree_of, [*node.value, *as_map(node.value).values()])
    return nodes


def references_in(tree: Expression, hidden: frozenset[str] = frozenset()) -> list[Reference]:
    """Return the references in a tree from left to right, without the loop variables ``hidden``.

    A call of an unknown function is returned with root="function", so that it can be reported.
    That is left out inside can(), try() and the results of a conditional, which may hide the error.
    """
    found = []
    pending = [(tree, hidden, False)]
    while pending:
        node, hidden, guarded = pending.pop()
        kind, parts = node.kind, node.parts
        if kind in ("reference", "splat") and node.value:
            parts = parts[1:]
            if node.value.whole[0] not in hidden:
                found.append(node.value)
        elif kind == "call":
            if not (node.value in FUNCTION_NAMES or node.value.startswith("provider::") or guarded):
                found.append(Reference(node.value, "function", ""))
            guarded = guarded or node.value in ("can", "try")
            parts = parts[:1] if node.value == "convert" else parts  # the second one is a type
        elif kind == "for":
            collection, condition, key, value = parts
            inner, parts = hidden | {node.value.key, node.value.value}, (collection,)
            pending += [(part, inner, guarded) for part in (condition, value, key)]
        elif kind == "conditional":
            condition, if_true, if_false = parts
            pending += [(if_false, hidden, True), (if_true, hidden, True)]
            parts = (condition,)
        for part in reversed(parts):
            pending.append((part, hidden, guarded))
    return found


# One part of a template: literal text, a reference, or None for anything that "plan" refuses.
Part = Union[str, Reference, None]


@functools.lru_cache(maxsize=None)
def parse_template(text: str) -> tuple[Part, ...]:
    """Return the parts of a template as "plan" sees them. Invalid syntax gives (None,)."""
    tree = tree_of(text)
    is_joined = tree.kind == "template" and tree.start == 0
    return tuple(map(plain_part, tree.parts if is_joined else [tree]))


def plain_part(node: Expression) -> Part:
    """Return the text between interpolations, or a reference with nothing around it, or None."""
    if node.kind == "reference":
        before, after = node.source[:node.start].rstrip(), node.source[node.end:].lstrip()
        is_trimmed = before.endswith("~") or after.startswith("~")
        return node.value if node.text == node.value.text and not is_trimmed else None
    return node.value if node.kind == "literal" and not node.source else None


def address_tree(written: str) -> Expression:
    """Return the tree of an address, which a JSON file writes without ${ }."""
    return tree_of(written if written.startswith("${") else f"${{{written}}}")


def address_in(written: Value) -> Optional[Reference]:
    """Return what an argument such as ``from`` names. It may be written with or without ${ }."""
    tree = tree_of(written)
    if tree.kind == "literal" and isinstance(tree.value, str):
        tree = tree_of(f"${{{tree.value}}}")
    return tree.value if tree.kind == "reference" else None


# --- the native syntax ----------------------------------------------------------------
# Native syntax is converted to its JSON equivalent: input = a.b.id  ->  {"input": "${a.b.id}"}

Body = dict[str, Value]  # arguments by name, and nested blocks as lists: {"ingress": [{...}]}


class WrittenBody(dict[str, Any]):
    """A parsed block body or object that remembers where each argument is in the file."""

    __slots__ = ("spots",)

    def __init__(self) -> None:
        self.spots: dict[str, Spot] = {}


class WrittenList(list[Any]):
    """A parsed list that remembers where each element is in the file."""

    def __init__(self) -> None:
        self.spots: list[Spot] = []

    def add(self, value: Value, spot: Spot) -> None:
        """Append an element."""
        self.append(value)
        self.spots.append(spot)


class NestedBlocks(WrittenList):
    """All blocks of one type. Their labels are nested keys: {"aws_vpc": {"main": {...}}}."""


BLOCK_LABELS = {  # how many labels a block at the top level has
    "resource": 2, "data": 2, "ephemeral": 2, "action": 2, "list": 2, "module": 1, "variable": 1,
    "output": 1, "provider": 1, "check": 1, "locals": 0, "terraform": 0, "moved": 0, "import": 0,
    "removed": 0, "language": 0}
BLOCK_FORMS = ("", '"NAME" ', '"TYPE" "NAME" ')  # shown in errors; indexed by the number of labels
SKIPPED = lazy_pattern(BLANKS)
SPACE = lazy_pattern(rf"(?:[ \t]|{COMMENT})*")
# A fast path for "NAME = VALUE" lines whose value is a simple literal or a reference.
PLAIN_ARGUMENT = lazy_pattern(
    rf'({NAME})[ \t]*=[ \t]*'
    rf'(?:"([^"\\$%\n]*)"|(-?\d+|true|false|null)|({NAME}(?:\.{NAME})+))[ \t]*(?=\r?\n)')
ARGUMENT = lazy_pattern(rf"({NAME})(?:[ \t]|{COMMENT})*=(?!=)")
BLOCK_HEAD = lazy_pattern(rf'({NAME})(?![\w-])((?:[ \t]|"[^"\n]*"|{NAME}(?![\w-])|{COMMENT})*)\{{')
LABEL = lazy_pattern(rf'{COMMENT}|"([^"\n]*)"|({NAME})')
NUMBER = lazy_pattern(r"-?[ \t]*\d+(?:\.\d+)?(?:[eE][-+]?\d+)?")
OBJECT_KEY = lazy_pattern(rf"({NAME}|\d+)\s*(?:=(?![=>])|:)")


def skip_blanks(text: str, position: int, blanks: "re.Pattern[str]" = SKIPPED) -> int:
    """Return the position after any white space and comments."""
    match = blanks.match(text, position)
    return match.end() if match else position


def read_native(text: str, file: str) -> WrittenBody:
    """Parse a .tf file into the structure of a .tf.json file.

    Labels become nested keys, literals become Python values, and expressions become templates. So
    resource "x" "a" { n = 1 + 2 } gives {"resource": [{"x": {"a": {"n": "${1 + 2}"}}}]}.
    """
    blocks = WrittenBody()
    position = skip_blanks(text, 0)
    while position < len(text):
        head = BLOCK_HEAD.match(text, position)
        if head is None:
            raise SyntaxProblem(position, "Expected a block",
                                'Only blocks are allowed here, such as "locals { a = 1 }". Put the'
                                " opening brace on the same line as the name of the block.")
        count = BLOCK_LABELS.get(head[1])
        if count is not None and count != len(labels_in(head[2])):
            raise SyntaxProblem(position, "Wrong number of labels",
                                f"Write {head[1]} {BLOCK_FORMS[count]}{{ ... }}.")
        position = skip_blanks(text, nested_block(text, head, file, blocks))
    return blocks


def labels_in(text: str) -> list[str]:
    """Return the labels of a block, which may be written with or without quotes."""
    return [match[1] or match[2] or "" for match in LABEL.finditer(text)
            if not match[0].startswith("/*")]


def nested_block(text: str, head: "re.Match[str]", file: str, body: WrittenBody) -> int:
    """Read the block that begins with ``head``, add it to ``body``, and return where it ends."""
    spot = Spot(file, head.start())
    inner, end = native_body(text, head.end(), file, "\n")
    for label in reversed(labels_in(head[2])):
        outer = WrittenBody()
        outer[label], outer.spots[label] = inner, spot
        inner = outer
    others = body.setdefault(head[1], NestedBlocks())
    if not isinstance(others, NestedBlocks):
        raise SyntaxProblem(spot.at, f'"{head[1]}" is an argument and a block',
                            f'Use either "{head[1]} = ..." or "{head[1]} {{ ... }}", not both.')
    body.spots.setdefault(head[1], spot)
    others.add(inner, spot)
    end_line(text, end, "a block")
    return end


LINE_END = lazy_pattern(rf"(?:[ \t]|{COMMENT})*(?:\r?\n|\#|//|\Z)")


def end_line(text: str, position: int, what: str) -> None:
    """Refuse text that follows an argument or a block on the same line."""
    if not LINE_END.match(text, position):
        line = text[position:position + 40].partition("\n")[0].strip()
        raise SyntaxProblem(position, f"Missing line break after {what}",
                            f'Remove "{line}", or move it to the next line.')


def native_body(text: str, position: int, file: str, stops: str) -> tuple[WrittenBody, int]:
    """Return the content of a block or an object, and the position after its closing brace.

    ``stops`` are the characters that end an argument: a line break, and in an object also a comma.
    A block that is written on one line can hold only one argument.
    """
    opening, body = position - 1, WrittenBody()
    on_one_line = stops == "\n" and position > 0 and not LINE_END.match(text, position)
    while True:
        position = skip_blanks(text, position)
        if text.startswith("}", position):
            return body, position + 1
        spot = Spot(file, position)
        plain = None if on_one_line else PLAIN_ARGUMENT.match(text, position)
        if plain:
            name, value, word, reference = plain.groups()
            position = plain.end()
            if reference:
                value = "${" + reference + "}"
            elif word:
                value = constant(word)
        else:
            head = BLOCK_HEAD.match(text, position) if stops == "\n" else None
            if head and on_one_line:
                raise SyntaxProblem(opening, "Invalid block on one line",
                                    "Use several lines for a block that holds another block.")
            if head:
                position = nested_block(text, head, file, body)
                continue
            name, position = argument_name(text, position, file, opening, stops)
            value, position = native_value(text, position, file, stops)
            if text.startswith(",", position):
                position += 1
            if on_one_line and text[position:position + 1] != "}":
                raise SyntaxProblem(opening, "Invalid block on one line",
                                    "Put each argument and the closing brace on a line of its own.")
            if stops == "\n" and not on_one_line:
                end_line(text, position, "an argument")
        if name in body and stops == "\n":
            raise SyntaxProblem(spot.at, f'Argument "{name}" is set twice', "Remove one of them.")
        body[name], body.spots[name] = value, spot


def argument_name(text: str, position: int, file: str, opening: int, stops: str) -> tuple[str, int]:
    """Return the name of an argument or the key of an object, and where the value begins."""
    key = (ARGUMENT if stops == "\n" else OBJECT_KEY).match(text, position)
    if key:
        return key[1], key.end()
    if text[position:position + 1] in ("", ")", "]"):
        raise unclosed("{", opening)
    if stops != "\n":
        value, end = native_value(text, position, file, "=:")
        if text[end:end + 1] in ("=", ":"):
            tree = tree_of(value)  # the brackets in (local.a) = 1 only mark a reference
            return f"${{{tree.value.text}}}" if tree.kind == "reference" else str(value), end + 1
    line = text[position:position + 40].partition("\n")[0]
    raise SyntaxProblem(position, "Expected an argument or a block",
                        f'Found "{line}". Write an argument as "NAME = VALUE".')


def native_value(text: str, start: int, file: str, stops: str) -> tuple[Value, int]:
    """Return the value of an argument or element, and the position of the delimiter after it.

    Literals become Python values. Other expressions become "${...}" strings, as in JSON files.
    """
    start = skip_blanks(text, start, SPACE if "\n" in stops else SKIPPED)
    first = text[start:start + 1]
    literal: Optional[tuple[Value, int]] = None
    if first == '"':
        literal = quoted(text, start)
    elif first == "<":
        literal = heredoc(text, start)
    elif first == "[" and not FOR.match(text, start + 1):
        literal = native_list(text, start + 1, file)
    elif first == "{" and not FOR.match(text, start + 1):
        literal = native_body(text, start + 1, file, "\n,")
    end, stop = code_end(text, literal[1] if literal else start, stops)
    if literal and end <= literal[1]:
        return literal[0], stop
    code = text[start:end]
    if not code:
        raise SyntaxProblem(start, "Missing value", "Write a value here, or null for no value.")
    if code in CONSTANTS or NUMBER.fullmatch(code):
        return constant(code, start), stop
    closing = "\n}" if "<<" in code else "}"  # a heredoc's end marker needs a line of its own
    return "${" + code + closing, stop


def native_list(text: str, position: int, file: str) -> tuple[WrittenList, int]:
    """Return the elements of a list, and the position after its closing bracket."""
    opening, items = position - 1, WrittenList()
    while True:
        position = skip_blanks(text, position)
        if text.startswith("]", position):
            return items, position + 1
        spot = Spot(file, position)
        value, position = native_value(text, position, file, ",")
        items.add(value, spot)
        if text[position:position + 1] not in (",", "]"):
            raise unclosed("[", opening)
        if text[position] == ",":
            position += 1


# --- the JSON syntax ------------------------------------------------------------------
# JSON files already have the structure that we need. Line numbers are computed only on demand.


class Repeated(list[Any]):
    """All values of a key that occurs more than once in the same JSON object."""


def json_object(pairs: list[tuple[str, Value]]) -> Document:
    """Build a dict that keeps every value of a duplicate key, because Terraform reads them all."""
    body = dict(pairs)
    if len(body) == len(pairs):
        return body
    groups: dict[str, Repeated] = {}
    for key, value in pairs:
        groups.setdefault(key, Repeated()).append(value)
    return {key: values if len(values) > 1 else values[0] for key, values in groups.items()}


def refuse_constant(text: str) -> None:
    """Raise Unreadable: NaN and Infinity are not JSON, though Python's reader accepts them."""
    raise Unreadable(text, "is not a JSON value")


def exact_json(text: str, make: Optional[Callable[[Any], Value]] = None) -> Value:
    """Parse JSON with numbers as int or Decimal, never float. Raise ValueError on bad input."""
    return json.loads(text, object_pairs_hook=make, parse_float=read_number,
                      parse_int=read_number, parse_constant=refuse_constant)


def with_texts(value: Value, change: Callable[[str], str]) -> Value:
    """Return a copy of a value with ``change`` applied to every string, including object keys."""
    if isinstance(value, dict):
        return {change(key): with_texts(item, change) for key, item in value.items()}
    if isinstance(value, list):
        return type(value)(with_texts(item, change) for item in value)
    return change(value) if isinstance(value, str) else value


def composed(text: str) -> str:
    """Normalize a string to Unicode NFC, as Terraform does, and replace any lone surrogates."""
    if text.isascii():
        return text
    from unicodedata import normalize
    return normalize("NFC", re.sub("[\ud800-\udfff]", "\ufffd", text))


JSON_HINTS = {  # maps the character at which JSON parsing failed to a hint for the user
    **dict.fromkeys("/#", 'JSON does not allow comments. Use a property named "//" instead.'),
    **dict.fromkeys("}],", "A value is missing, or there is one comma too many."),
    "'": "JSON strings need double quotes.",
    "\ufeff": "Save the file without a byte order mark."}
JSON_BLANKS = lazy_pattern(r"[\s,:]*")


def read_json(text: str) -> Value:
    """Parse a configuration file in JSON syntax, or raise SyntaxProblem with a hint."""
    try:
        blocks = exact_json(text, json_object)
    except json.JSONDecodeError as error:
        found, before = text[error.pos:error.pos + 1], text[:error.pos].rstrip()
        if not text[error.pos:].strip():
            code_end(text, 0, "")  # raises SyntaxProblem for the bracket that is not closed
        hint = JSON_HINTS.get(found, "")
        if not hint and error.msg == "Expecting value":
            hint = 'Write a reference inside a string: "${...}".'
        too_many = found in ("}", "]") and before.endswith((",", ":"))
        raise SyntaxProblem(len(before) - 1 if too_many else error.pos, "Invalid JSON",
                            f"{error.msg}. {hint}".rstrip()) from None
    except Unreadable as error:
        place = re.search(rf'(?<![\w"]){re.escape(error.word)}', text)
        raise SyntaxProblem(place.start() if place else 0, "Invalid JSON", f"{error}.") from None
    return blocks if text.isascii() and "\\u" not in text else with_texts(blocks, composed)


# Maps each key or index of a JSON value to one (offset, nested Places) pair per occurrence.
# The extra key "}" locates the closing bracket, so that errors can point at the end of a block.
Places = dict[Any, list[tuple[int, Any]]]


@functools.lru_cache(maxsize=None)
def json_places(text: str) -> Places:
    """Return where each key and element of a JSON text begins."""
    return places_inside(text, skip_blanks(text, 0, JSON_BLANKS))[0]


read_scalar = json.JSONDecoder(parse_int=str, parse_float=str).raw_decode


def places_inside(text: str, position: int) -> tuple[Places, int]:
    """Return where the parts of one value begin, and where the value ends."""
    places: Places = {}
    sign = text[position]
    if sign not in "[{":
        return places, read_scalar(text, position)[1]
    position = skip_blanks(text, position + 1, JSON_BLANKS)
    while text[position] not in "]}":
        start, key = position, len(places)
        if sign == "{":
            key, position = read_scalar(text, position)
            position = skip_blanks(text, position, JSON_BLANKS)
        inner, position = places_inside(text, position)
        places.setdefault(key, []).append((start, inner))
        position = skip_blanks(text, position, JSON_BLANKS)
    places["}"] = [(position, {})]
    return places, position + 1


# --- places ---------------------------------------------------------------------------
# Spot("a.tf.json", path=("resource", "aws_vpc"))
#   ->  Place("a.tf.json", 3, 5, '    "aws_vpc": {', 18)


@functools.lru_cache(maxsize=None)
def line_starts(text: str) -> list[int]:
    """Return where the lines of a text begin."""
    return [0, *(match.end() for match in re.finditer("\n", text))]


def position_of(spot: Spot, text: str) -> int:
    """Return the offset of a spot in the text of its file."""
    position, places, steps = spot.at, json_places(text) if spot.path else {}, iter(spot.path)
    for step in steps:
        found = places.get(step)
        if not found:
            break
        position, places = found[next(steps, 0) if len(found) > 1 else 0]
    return max(position, text.find(spot.near, position))


def place_of(spot: Spot, text: str) -> Place:
    """Return the line and column of a spot. ``text`` is the content of its file."""
    from bisect import bisect_right
    offset = position_of(spot, text)
    number = bisect_right(line_starts(text), offset)
    start = line_starts(text)[number - 1]
    end = text.find("\n", start)
    source = text[start:end if end >= 0 else len(text)].rstrip("\r")
    byte = start if text.isascii() else len(text[:start].encode("utf-8", "replace"))
    return Place(spot.file, number, offset - start + 1, source, byte)


def placed(diagnostics: Iterable[Diagnostic], sources: dict[str, str]) -> list[Diagnostic]:
    """Add a line and column to each diagnostic, drop duplicates, and sort by file and line."""
    found: dict[Diagnostic, None] = {}
    for diagnostic in diagnostics:
        spot = diagnostic.spot
        if spot and diagnostic.place is None and spot.file in sources:
            diagnostic = diagnostic._replace(place=place_of(spot, sources[spot.file]))
        found[diagnostic] = None
    return sorted(found, key=lambda item: item.place or Place("", 0))


# --- the configuration ----------------------------------------------------------------
# resource "aws_vpc" "main" { cidr_block = var.cidr }
#   ->  config.blocks {"aws_vpc.main": Block(...)}, config.uses {"aws_vpc.main": [var.cidr]}

ADDRESSES = {  # how the labels of a block form its address
    "resource": "{}.{}", "data": "data.{}.{}", "ephemeral": "ephemeral.{}.{}", "variable": "var.{}",
    "output": "output.{}", "module": "module.{}", "provider": "provider.{}", "check": "check.{}",
    "action": "action.{}.{}"}
RESOURCES = ("resource", "data", "ephemeral")  # the kinds of blocks that declare resources


class Block(NamedTuple):
    """A block of a module. Each local value becomes a block of its own, with one argument."""

    address: str
    kind: str
    body: Body
    spot: Spot


class Use(NamedTuple):
    """One occurrence of a reference in a block. ``explicit`` is true for a depends_on entry."""

    reference: Reference
    block: Block
    path: Path
    explicit: bool = False

    @property
    def argument(self) -> str:
        """The path of the argument as people write it: ingress.security_groups[0]."""
        listed = len(self.path) > 1 and self.path[-2] in BARE_REFERENCES
        return path_text(self.path[:-1] if listed else self.path, self.block.body)

    @property
    def spot(self) -> Spot:
        """The location of the reference in its file."""
        return spot_inside(self.block, self.path)._replace(near=self.reference.text)


def path_text(path: Path, value: Value) -> str:
    """Format a path, as in ingress[0].from_port. The index is omitted for an unrepeated block."""
    text = ""
    for step in path:
        inside, value = value, value[step]
        if isinstance(step, int):
            text += "" if isinstance(inside, NestedBlocks) and len(inside) == 1 else f"[{step}]"
        else:
            text += f".{step}" if is_name(step) else f'["{step}"]'
    return text.lstrip(".")


def spot_inside(block: Block, path: Path) -> Spot:
    """Return the location of the value at ``path``, falling back to the enclosing value."""
    spot, value = block.spot, block.body
    for number, step in enumerate(path):
        if isinstance(value, list) and step not in range(len(value)):
            break
        if isinstance(value, WrittenBody):
            spot = value.spots.get(step, spot)
        elif isinstance(value, WrittenList):
            spot = value.spots[step]
        elif spot.file.endswith(".json"):
            return Spot(spot.file, path=(*spot.path, *path[number:]))
        if not isinstance(value, (dict, list)) or isinstance(value, dict) and step not in value:
            break
        value = value[step]
    return spot


def wrong(block: Block, path: Path, summary: str, detail: str) -> Diagnostic:
    """Return an error about one part of a block."""
    return Diagnostic(summary, detail, spot_inside(block, path), address=block.address)


class Config:
    """The configuration of one directory: its blocks, their references, and any errors."""

    def __init__(self, sources: dict[str, str]) -> None:
        self.sources = sources  # maps each file name to the file's text; shared by all modules
        self.blocks: dict[str, Block] = {}
        self.uses: dict[str, list[Use]] = {}  # the references of each block
        self.triggered: dict[str, list[Use]] = {}  # extra references, caused by action_trigger
        self.modules: dict[str, Optional["Config"]] = {}  # a module with missing files maps to None
        self.others: list[Block] = []  # unnamed blocks: terraform, import, moved, removed
        self.expressions: list[tuple[Block, Path]] = []  # templates that minigraph cannot evaluate
        self.problems: list[Diagnostic] = []
        self.incomplete = False  # whether blocks may be missing because a file is unreadable
        self.handed: set[str] = set()  # provider configurations that callers pass to this module
        self.is_excerpt = False  # whether only the files that order stacks have been parsed
        self.directory = ""  # where the files are, seen from the root module
        self.inputs: Optional["Inputs"] = None  # what a root module gets from outside its files

    def of_kind(self, *kinds: str) -> Iterator[Block]:
        """Yield the blocks of the given kinds."""
        return (block for block in [*self.blocks.values(), *self.others] if block.kind in kinds)

    def report(self, spot: Spot, summary: str, detail: str = "") -> None:
        """Add an error."""
        self.problems.append(Diagnostic(summary, detail, spot))

    def line_of(self, spot: Spot) -> str:
        """Return the file and line of a spot: main.tf:12, or "" if the file was not read."""
        text = self.sources.get(spot.file)
        return "" if text is None else f"{spot.file}:{place_of(spot, text).line}"


CONFIG_FILE = r"\.(tf|tofu)(\.json)?"


def configuration_files(directory: str) -> list[str]:
    """Return the names of the configuration files in reading order: override files come last."""
    try:
        found = {name for name in os.listdir(directory)
                 if not os.path.isdir(os.path.join(directory, name))}
    except OSError as error:
        raise ConfigError("Directory cannot be read", f"{directory}: {reason_of(error)}.") from None
    # As in OpenTofu, x.tofu replaces x.tf. It sorts later, so it overwrites the entry here.
    chosen = {re.sub(r"\.tf(\.json)?\Z", r".tofu\1", name): name for name in sorted(found)}
    names = [name for in_tofu, name in chosen.items()
             if in_tofu.endswith((".tofu", ".tofu.json")) and not name.startswith(".")]
    return sorted(names, key=lambda name: (is_override(name), os.fsencode(name)))


def is_override(name: str) -> bool:
    """Return whether a file overrides what the ordinary files declare."""
    return re.search(rf"(\A|_)override{CONFIG_FILE}\Z", name) is not None


def read_bytes(path: str) -> bytes:
    """Return a file's content. Raise OSError for a pipe or device, as reading one could hang."""
    if is_waiting(path):
        raise OSError(errno.EINVAL, "it is a pipe or a device, not a file", path)
    with open(path, "rb") as file:
        return file.read()


def is_waiting(path: str) -> bool:
    """Return whether a file is a fifo, a socket or a device, so that reading it may never end."""
    return os.path.exists(path) and not (os.path.isfile(path) or os.path.isdir(path))


def reason_of(error: Exception) -> str:
    """Return the reason that the system gives for a failure, in lower case."""
    return str(getattr(error, "strerror", None) or error).lower()


def encoding_of(data: bytes) -> str:
    """Return the encoding of a file: UTF-8, or UTF-16, which PowerShell and some editors write."""
    if data[:2] in (b"\xff\xfe", b"\xfe\xff"):
        return "utf-16"
    zeros = data[:200].count(0) * 3 > len(data[:200]) > 0
    return ("utf-16-le" if data[1:2] == b"\0" else "utf-16-be") if zeros else "utf-8"


def read_directory(directory: str, config: Config, shown: str) -> dict[str, str]:
    """Map each configuration file's name to its text, and report unreadable files."""
    texts = {}
    for name in configuration_files(directory):
        file = os.path.join(shown, name)
        try:
            data = read_bytes(os.path.join(directory, name))
            texts[name] = data.decode(encoding_of(data), "replace")
            problem = encoding_problem(data)
            if problem and (encoding_of(data) != "utf-8" or not name.endswith(".json")):
                config.report(Spot(file, problem.position), problem.summary, problem.detail)
        except OSError as error:
            config.report(Spot(file), "File cannot be read", f"{file}: {reason_of(error)}.")
            config.incomplete = True
    return texts


def encoding_problem(data: bytes) -> Optional[SyntaxProblem]:
    """Return an error if a configuration file is not valid UTF-8, else None."""
    if encoding_of(data) != "utf-8":
        return SyntaxProblem(0, "The file is UTF-16", "Save the file as UTF-8. In PowerShell, use"
                             ' "| Out-File -Encoding utf8 FILE" instead of "> FILE".')
    try:
        data.decode("utf-8")
    except UnicodeDecodeError as error:
        return SyntaxProblem(
            len(data[:error.start].decode("utf-8")), "The file is not UTF-8",
            f"The byte 0x{data[error.start]:02x} here belongs to another encoding, such as"
            " Windows-1252. Save the file as UTF-8.")
    return None


# Characters that are invisible or look like a space. Terraform does not accept them as spaces.
INVISIBLE = "[\u00a0\u00ad\u1680\u180e\u2000-\u200f\u2028-\u202f\u205f-\u2064\u3000\ufeff]"
IN_CODE = lazy_pattern(  # skips strings, comments and heredocs, where such characters are allowed
    r'"(?:[^"\\\n]|\\.)*"|#[^\r\n]*|//[^\r\n]*|/\*.*?\*/'
    r"|<<-?([^\W\d][\w-]*)\n.*?^[ \t]*\1[ \t]*$"
    rf"|({INVISIBLE})|(\r(?!\n))", re.DOTALL | re.MULTILINE)


def check_characters(text: str) -> None:
    """Refuse invisible characters and old Mac line ends, which are hard to see in an editor."""
    if text.isascii() and "\r" not in text:
        return
    for found in IN_CODE.finditer(text):
        if found[2]:
            from unicodedata import name
            called = name(found[2], "invisible character").lower()
            raise SyntaxProblem(
                found.start(), "Invisible character",
                f"The {called} (U+{ord(found[2]):04X}) here was probably pasted from a web page"
                " or a word processor. Delete it, or replace it with an ordinary space.")
        if found[3]:
            raise SyntaxProblem(found.start(), "Old Mac line endings",
                                "Lines end in CR only. Save the file with LF or CRLF line endings.")


def declare_files(config: Config, texts: dict[str, str], shown: str) -> None:
    """Parse the files and add their blocks. ``shown`` is the directory's name in messages."""
    for name, text in texts.items():
        file = os.path.join(shown, name)
        native = not name.endswith(".json")
        source = config.sources[file] = text.removeprefix("\ufeff") if native else text
        if any(item.spot and item.spot.file == file for item in config.problems):
            config.incomplete = True  # the wrong encoding is already reported
            continue
        try:
            if native:
                check_characters(source)
            blocks = read_native(source, file) if native else read_json(source)
            declare_all(config, Block("", "file", blocks, Spot(file)), is_override(name))
        except (SyntaxProblem, RecursionError) as error:
            if isinstance(error, RecursionError):
                error = SyntaxProblem(0, "Nested too deeply", "Use fewer levels of brackets.")
            config.report(Spot(file, error.position), error.summary, error.detail)
            config.incomplete = True


def read_files(config: Config, texts: dict[str, str], shown: str) -> None:
    """Add the blocks that the files of a directory declare, and the references in them."""
    declare_files(config, texts, shown)
    for block in [*config.blocks.values(), *config.of_kind("import")]:
        config.uses.setdefault(block.address, []).extend(uses_in(block, config))
    for block in config.of_kind("resource"):
        turn_triggers(block, config)


def turn_triggers(block: Block, config: Config) -> None:
    """Reverse the dependency between a resource and its "after" actions, such as after_create.

    Each action waits for the resource, and the resource inherits the action's dependencies.
    """
    late = {(*place, *path, "actions")
            for _, settings, place in nested_blocks(block.body, "lifecycle")
            for _, trigger, path in nested_blocks(settings, "action_trigger")
            if "before_" not in str(trigger.get("events"))}
    for use in config.uses[block.address] if late else ():
        if use.path[:-1] in late:
            action = use.reference.target
            turned = use.reference._replace(target=block.address, root="resource", steps=())
            config.triggered.setdefault(action, []).append(use._replace(reference=turned))
            config.triggered.setdefault(block.address, []).extend(config.uses.get(action, ()))
    config.uses[block.address] = [use for use in config.uses[block.address]
                                  if use.path[:-1] not in late]


def declare_all(config: Config, file: Block, override: bool) -> None:
    """Add the blocks of a file. With ``override``, they change blocks that other files declare."""
    if isinstance(file.body, list):  # a JSON file may be a list of objects
        for number, body in enumerate(file.body):
            inner = file._replace(body=body, spot=spot_inside(file, (number,)))
            declare_all(config, inner, override)
        return
    if not isinstance(file.body, dict):
        config.report(file.spot, "Expected blocks", 'Write a JSON object: {"resource": ...}.')
        return
    for kind, value in file.body.items():
        if kind not in BLOCK_LABELS:
            if kind != "//":
                config.report(spot_inside(file, (kind,)), f'Unsupported block type "{kind}"',
                              f"Not a top-level block type.{did_you_mean(kind, BLOCK_LABELS)}")
            continue
        for labels, body, path in blocks_under(Nested((), value, (kind,)), BLOCK_LABELS[kind]):
            spot = spot_inside(file, path)
            is_complete = len(labels) == BLOCK_LABELS[kind]
            if is_complete and isinstance(body, dict):
                declare(config, labels, Block("", kind, body, spot), override)
            elif not is_complete or body is not None:
                keys = [f'"{kind}"', *BLOCK_FORMS[BLOCK_LABELS[kind]].split()]
                config.report(spot, "Expected a block",
                              "Write {" + ": {".join(keys) + ": {...}" + "}" * len(keys) + ".")


def declare(config: Config, labels: tuple[str, ...], block: Block, override: bool) -> None:
    """Add one block, under the address that its labels form."""
    _, kind, body, spot = block
    if kind == "locals":
        for name in body:
            if name != "//":
                value = WrittenBody()
                value[name], value.spots[name] = body[name], spot_inside(block, (name,))
                local = Block(f"local.{name}", "local", value, value.spots[name])
                add_block(config, local, (name,), override)
    elif kind not in ADDRESSES:
        # Give an import block its target's address, so the target gets the import's dependencies.
        config.others.append(block._replace(address=block_named(str(body.get("to", "")))))
    else:
        address = ADDRESSES[kind].format(*labels)
        if kind == "provider" and body.get("alias"):
            address += f".{body['alias']}"
        add_block(config, Block(address, kind, body, spot), labels, override)
        for inner in nested_blocks(body, "data", 2) if kind == "check" else ():
            data = Block("", "data", inner.body, spot_inside(block, inner.path))
            declare(config, inner.labels, data, override)


def block_named(written: str) -> str:
    """Return an address without keys, even computed ones: module.m.a.b for module.m[k].a.b[0]."""
    tree, names = address_tree(written), ""
    while tree.kind == "index":
        tree, key = tree.parts
        names = key.text + names if key.text.startswith(".") else names
    return without_keys(tree.text) + names


def add_block(config: Config, block: Block, names: tuple[str, ...], override: bool) -> None:
    """Add a named block. With ``override``, it changes the existing block of the same address."""
    for name in names:
        if not is_name(name):
            config.report(block.spot, f'Invalid {block.kind} name "{name}"',
                          "Use only letters, digits, _ and -, and begin with a letter or _.")
    if override and "depends_on" in block.body:
        config.report(spot_inside(block, ("depends_on",)), "Unsupported override",
                      "An override file cannot set depends_on. Set it in the original block.")
    base = config.blocks.get(block.address)
    default_provider = block.kind == "provider" and "alias" not in block.body
    if base is None and override and not (config.incomplete or default_provider):
        config.report(block.spot, f"Nothing to override: {block.address}",
                      "Override files only change existing blocks. Put new ones in other files.")
    elif base is not None and not override:
        config.report(block.spot, f"Duplicate {block.kind} {block.address}",
                      f"It is already declared at {config.line_of(base.spot)}.")
    else:
        config.blocks[block.address] = overridden(base, block) if base else block


LIFECYCLE_FLAGS = ("create_before_destroy", "prevent_destroy")
LIFECYCLE_OVERRIDES = (*LIFECYCLE_FLAGS, "ignore_changes", "//")


def overridden(base: Block, new: Block) -> Block:
    """Return ``base`` overridden by ``new``: inner blocks are replaced, but lifecycle is merged."""
    body, settings = WrittenBody(), WrittenBody()
    lifecycle, dynamic = NestedBlocks(), NestedBlocks()
    replaced = {*new.body, *(found.labels[0] for found in nested_blocks(new.body, "dynamic", 1))}
    for block in (base, new):
        for name, value in block.body.items():
            if name != "dynamic" and (block is new or name not in replaced):
                body[name], body.spots[name] = value, spot_inside(block, (name,))
        for labels, inner, path in nested_blocks(block.body, "dynamic", 1):
            if block is new or labels[0] not in replaced:
                labelled = WrittenBody()
                labelled[labels[0]], labelled.spots[labels[0]] = inner, spot_inside(block, path)
                dynamic.add(labelled, spot_inside(block, path))
        for _, inner, path in nested_blocks(block.body, "lifecycle"):
            for name, value in inner.items():
                if block is base or name in LIFECYCLE_OVERRIDES:
                    settings[name], settings.spots[name] = value, spot_inside(block, (*path, name))
    if dynamic:
        body["dynamic"], body.spots["dynamic"] = dynamic, dynamic.spots[0]
    if settings:
        lifecycle.add(settings, next(iter(settings.spots.values())))
        body["lifecycle"] = lifecycle
    return base._replace(body=body)


class Nested(NamedTuple):
    """A block inside another one, with its labels, arguments and path in the outer block."""

    labels: tuple[str, ...]
    body: Value
    path: Path


def blocks_under(found: Nested, label_count: int) -> Iterator[Nested]:
    """Yield the blocks of one type, without checking that they are valid."""
    labels, value, path = found
    if isinstance(value, list) and (value or not label_count):
        for number, item in enumerate(value):
            yield from blocks_under(Nested(labels, item, (*path, number)), label_count)
    elif isinstance(value, dict) and value and label_count:
        for label, item in value.items():
            inner = Nested((*labels, label), item, (*path, label))
            yield from blocks_under(inner, label_count - 1)
    else:
        yield found


def nested_blocks(body: Body, kind: str, label_count: int = 0) -> list[Nested]:
    """Return the inner blocks of one type."""
    if kind not in body:
        return []
    whole = Nested((), body[kind], (kind,))
    return [found for found in blocks_under(whole, label_count)
            if isinstance(found.body, dict) and len(found.labels) == label_count]


def settings_of(body: Body, kind: str) -> Body:
    """Return the arguments of the first inner block of a type, or {} if there is no such block."""
    found = nested_blocks(body, kind)
    return found[0].body if found else {}


NAMING = ("//", "provider")
NO_REFERENCES = {  # arguments in which a name such as aws.west does not mean a resource
    "resource": NAMING, "data": NAMING, "ephemeral": NAMING,
    "module": ("//", "source", "version", "providers"), "action": NAMING,
    "variable": ("//", "type", "default", "description"), "output": ("//", "description", "type"),
    "provider": ("//", "alias", "version"), "import": ("//", "to", "provider")}
LIFECYCLE_REFERENCES = ("precondition", "postcondition", "replace_triggered_by", "enabled",
                        "destroy", "prevent_destroy", "action_trigger")
# These arguments are lists of addresses, which JSON files write without ${ }.
BARE_REFERENCES = ("depends_on", "replace_triggered_by")
# These arguments take keywords, not references, as in a provisioner's "when = destroy".
KEYWORDS = ("when", "on_failure", "events")
# A template found in a block: (its path, its text, the loop variables in scope).
Text = tuple[Path, str, frozenset[str]]


def referring_arguments(block: Block) -> Iterator[tuple[Path, Value]]:
    """Yield the arguments that can create dependencies: ``count``, but not ``ignore_changes``."""
    naming = NO_REFERENCES.get(block.kind, ())
    for name, value in block.body.items():
        if name == "lifecycle" and block.kind in RESOURCES:
            for _, settings, path in nested_blocks(block.body, name):
                yield from (((*path, setting), settings[setting])
                            for setting in LIFECYCLE_REFERENCES if setting in settings)
        elif name in ("provider", "providers") and name in naming:
            yield from provider_keys(name, value)
        elif name not in naming:
            yield (name,), value


def provider_keys(name: str, value: Value) -> Iterator[tuple[Path, Value]]:
    """Yield the index expressions of provider references: each.key for aws.west[each.key]."""
    if isinstance(value, str):
        tree = address_tree(value)
        if tree.kind == "index":
            yield (name,), f"${{{tree.parts[1].text}}}"
    elif name == "providers" and isinstance(value, dict):
        for inner, item in value.items():
            for _, key_value in provider_keys(name, item):
                yield (name, inner), key_value
    else:
        yield (name,), value


def uses_in(block: Block, config: Config) -> list[Use]:
    """Return a block's references."""
    uses: list[Use] = []
    for path, value in referring_arguments(block):
        if path[-1] in BARE_REFERENCES:
            uses += bare_references(block, path, value, config)
        else:
            uses += argument_uses(block, path, value, config)
    if not block.spot.file.endswith(".json"):
        for name in NO_REFERENCES.get(block.kind, ()):  # check these arguments for syntax only
            if name in block.body:
                argument_uses(block, (name,), block.body[name], config)
    return uses


def argument_uses(block: Block, path: Path, value: Value, config: Config) -> list[Use]:
    """Return the references in one argument. Invalid templates are reported and skipped."""
    uses: list[Use] = []
    for place, text, hidden in templates_of(path, value):
        parts = parse_template(text)
        if None not in parts and not hidden:  # fast path: only text and plain references
            uses += [Use(part, block, place) for part in parts if isinstance(part, Reference)]
            continue
        config.expressions.append((block, place))
        try:
            uses += [Use(reference, block, place)
                     for reference in references_in(template_tree(text), hidden)]
        except SyntaxProblem as problem:
            line = text[text.rfind("\n", 0, problem.position) + 1:].partition("\n")[0]
            config.report(spot_inside(block, place)._replace(near=line), problem.summary,
                          problem.detail)
    return uses


def templates_of(path: Path, value: Value) -> list[Text]:
    """Return the templates in one argument."""
    if isinstance(value, str):
        return [(path, value, frozenset())] if "{" in value else []
    found: list[Text] = []
    templates_in({path[-1]: value}, path[:-1], frozenset(), found)
    return found


def templates_in(value: Value, path: Path, hidden: frozenset[str], found: list[Text]) -> None:
    """Add every string and object key that may hold ${ } or %{ } to ``found``."""
    if isinstance(value, str):
        if "{" in value:
            found.append((path, value, hidden))
    elif isinstance(value, list):
        for number, item in enumerate(value):
            templates_in(item, (*path, number), hidden, found)
    elif isinstance(value, dict):
        for key, item in value.items():
            if "{" in key:
                found.append(((*path, key), key, hidden))
            if key == "dynamic" and not isinstance(item, str):
                for labels, body, place in nested_blocks(value, key, 1):
                    names = hidden | {labels[0], str(body.get("iterator", "")).strip("${}")}
                    templates_in(body.get("for_each"), (*path, *place, "for_each"), hidden, found)
                    templates_in({**body, "for_each": None, "iterator": None}, (*path, *place),
                                 names, found)
            elif key not in KEYWORDS or path[:1] not in (("provisioner",), ("lifecycle",)):
                templates_in(item, (*path, key), hidden, found)


def bare_references(block: Block, path: Path, value: Value, config: Config) -> list[Use]:
    """Return the references of a list of addresses, such as depends_on."""
    explicit, found = path == ("depends_on",), []
    for number, item in enumerate(value if isinstance(value, list) else [""]):
        text = item.strip() if isinstance(item, str) else ""
        spot = spot_inside(block, (*path, number))
        if text.startswith("${") and not spot.file.endswith(".json"):
            text = text[2:-1]
        try:
            tree = Parser(text, 0, len(text)).whole()
            if explicit and tree.kind not in ("reference", "splat"):
                raise SyntaxProblem(0, "Invalid expression")
            found += [Use(reference, block, (*path, number), explicit)
                      for reference in references_in(tree)]
        except SyntaxProblem:
            config.report(spot, "Invalid expression",
                          f"{path[-1]} must be a list of addresses, such as [aws_vpc.main].")
    return found


# --- modules --------------------------------------------------------------------------
# module.net.id, where the module has an output "id"  ->  the node "module.net.output.id"


def declared(config: Config, reference: Reference) -> Optional[Block]:
    """Return the block that a reference names, or None if there is no such block."""
    block = config.blocks.get(reference.target)
    return None if block and reference.root == "resource" and block.kind != "resource" else block


def output_name(reference: Reference) -> str:
    """Return the name of the module output that a reference uses, or "" for all outputs."""
    steps = reference.steps[int(reference.indexed):]
    return str(steps[0]) if steps and "*" not in reference.steps[:1] else ""


def reference_target(reference: Reference, config: Config) -> str:
    """Return the address of the graph node that a reference depends on, or "" if there is none.

    For example, module.net.id depends on one output, while module.net depends on the whole module.
    """
    if declared(config, reference) is None:
        return ""
    child = config.modules.get(reference.target)
    if child and f"output.{output_name(reference)}" in child.blocks:
        return f"{reference.target}.output.{output_name(reference)}"
    return reference.target


def handed_over(call: Block) -> dict[str, str]:
    """Return the provider configurations that a module call passes: {"aws": "aws.west"}."""
    passed = call.body.get("providers")
    return {provider_name(name): provider_name(value)
            for name, value in passed.items()} if isinstance(passed, dict) else {}


def provider_name(written: Value) -> str:
    """Strip the ${ } and any index from a provider reference: aws.west["a"] gives aws.west."""
    return str(written).strip("${}").partition("[")[0]


def installed_modules(directory: str) -> dict[str, str]:
    """Map each installed module to its directory: {"eks.kms": ".terraform/modules/eks.kms"}."""
    data = os.path.join(directory, os.environ.get("TF_DATA_DIR") or ".terraform")
    try:
        found = json.loads(read_bytes(os.path.join(data, "modules", "modules.json")))
        return {entry["Key"]: entry["Dir"] for entry in found["Modules"] if entry["Key"]}
    except (OSError, ValueError, LookupError, TypeError):
        return {}


def backend_block(config: Config) -> Optional[Nested]:
    """Return the backend or cloud block of a module, with its type as the label."""
    for settings in reversed([*config.of_kind("terraform")]):  # an override file comes last
        for found in nested_blocks(settings.body, "backend", 1):
            return found
        for found in nested_blocks(settings.body, "cloud"):
            return found._replace(labels=("cloud",))
    return None


# === VALUE ============================================================================


# --- known and unknown values ---------------------------------------------------------
# is_known({"a": UNKNOWN, "b": 1})  ->  False;  same(1, True)  ->  False
# type_of([1, "x"])  ->  ["tuple", ["number", "string"]]


class Origin(NamedTuple):
    """Why a value is unknown: it is unknown until apply, or it is not in the files."""

    name: str  # what is unknown, such as aws_vpc.main.id or var.region
    reason: str = "minigraph cannot compute"  # completes the sentence "It needs NAME, which ..."
    resource: str = ""  # the object to wait for; this is empty if the value is not in the files
    delay: Optional[Use] = None  # the reference that keeps a data source from being read early


NO_ORIGIN = Origin("an expression")


class Unknown:
    """A value that is not known yet. If its type is known, ``sample`` is a value of that type."""

    # How the value is made of others, such as ("template", "a-", another unknown).
    recipe: tuple[Any, ...] = ()
    depth = 0  # how many recipes are nested in this one
    not_null = False
    prefix = ""  # how an unknown string is known to begin
    refined = False  # whether the real tools may know bounds of the value, which we do not track

    def __init__(self, sample: Value = None, origin: Origin = NO_ORIGIN) -> None:
        self.sample = sample  # lets type errors be caught before the value is known
        self.origin = origin

    def __repr__(self) -> str:
        return "UNKNOWN"

    def but(self, **changes: Value) -> "Unknown":
        """Return a copy in which some fields differ."""
        other = Unknown()
        vars(other).update(vars(self), **changes)
        return other


UNKNOWN = Unknown()


class LazyObject(Unknown):
    """An instance of a resource or module. Each attribute is computed only when it is asked for."""

    not_null = True

    def __init__(self, address: str, attribute: Callable[[str], Value],
                 is_resource: bool = False) -> None:
        super().__init__(None, Origin(address, "minigraph knows only one attribute at a time"))
        self.attribute, self.is_resource = attribute, is_resource


class Sensitive(NamedTuple):
    """A value that must never be printed. Whatever is computed from it is sensitive too."""

    value: Value

    def __repr__(self) -> str:
        return "(sensitive value)"


class Null(NamedTuple):
    """A null that has a type, as in a typed variable. Values beside it are converted to match."""

    sample: Value


class Map(dict[str, Any]):
    """A map, such as the keepers of a random_pet. A plain dict represents an object."""

    element: Value = ""  # a sample of the type of its elements


class ListValue(list[Any]):
    """A list, whose elements have one type. A plain Python list represents a tuple."""

    element: Value = ""


class SetValue(ListValue):
    """A set, in the order in which Terraform goes through it."""


class LooseList(list[Any]):
    """A list, set or tuple: only a provider's schema could say which."""


class LooseMap(dict[str, Any]):
    """A map or an object: only a provider's schema could say which."""


class Typed(NamedTuple):
    """A value paired with its Terraform type, for types like set(string) that JSON cannot show."""

    value: Value
    type: Value


class InvalidValue(ConfigError):
    """The real tools refuse this expression too. Nothing else makes try() fall back."""


class LimitReached(ConfigError):
    """A value is too large, or computing it is too much work."""


class NotComputed(ValueError):
    """A corner of the language that minigraph lacks. The value becomes unknown, not an error."""


def require(holds: object, what: str) -> None:
    """Raise InvalidValue unless a condition holds. ``what`` says what would be right."""
    if not holds:
        raise InvalidValue("Unsuitable value", f"{what} is required")


def check_size(size: int) -> None:
    """Raise LimitReached for a value of more than MAX_VALUE_SIZE characters."""
    if size > MAX_VALUE_SIZE:
        raise LimitReached("Value too large", f"The limit for one value is {MAX_VALUE_SIZE:,}"
                           f" characters or {MAX_VALUE_SIZE // ELEMENT_SIZE:,} elements.")


def unmarked(value: Value) -> Value:
    """Return a value without the wrappers Sensitive and Null. Its elements keep theirs."""
    if isinstance(value, Sensitive):
        value = value.value
    return None if isinstance(value, Null) else value


def as_sensitive(value: Value) -> Sensitive:
    """Return a value with the mark that keeps it from being printed."""
    return value if isinstance(value, Sensitive) else Sensitive(value)


def collection_like(model: Value, items: Value) -> Value:
    """Return a collection of ``items`` that has the same type as ``model``."""
    made = type(model)(items)
    if isinstance(model, (ListValue, Map)):
        made.element = model.element
    return made


def wholly_unmarked(value: Value) -> Value:
    """Return a value without the wrappers Sensitive and Null at any depth."""
    value = unmarked(value)
    if isinstance(value, dict):
        return collection_like(value, zip(value, map(wholly_unmarked, value.values())))
    return collection_like(value, map(wholly_unmarked, value)) if isinstance(value, list) else value


def sample_of(value: Value) -> Value:
    """Return the value itself, or a sample of the same type if the value is unknown or null."""
    if isinstance(value, Sensitive):
        value = value.value
    return value.sample if isinstance(value, (Unknown, Null)) else value


def leaves_of(value: Value) -> list[Value]:
    """Return all that a value holds except for collections. A mark comes before what it wraps."""
    found, pending = [], [value]
    for item in pending:  # the list grows in the loop
        if isinstance(item, (dict, list)):
            pending += item.values() if isinstance(item, dict) else item
            continue
        found.append(item)
        if isinstance(item, Sensitive):
            pending.append(item.value)
    return found


def unknowns_in(value: Value) -> list[Unknown]:
    """Return the unknown parts of a value."""
    return [leaf for leaf in leaves_of(value) if isinstance(leaf, Unknown)]


def holds_secret(value: Value) -> bool:
    """Return whether any part of a value is sensitive."""
    return any(isinstance(leaf, Sensitive) for leaf in leaves_of(value))


# The result of these is unknown until apply if one input is, whatever the other inputs are.
ALWAYS_LATE = ("template", "toset", "compact", "distinct", "join", "concat", "flatten")
RECIPE_DEPTH = 30


def unknown_from(operation: str, inputs: Sequence[Value], sample: Value = None,
                 blamed: Value = None) -> Unknown:
    """Return the unknown result of an operation. It has the origin of ``blamed`` or of an input.

    An input that is not in the files usually wins: if we had it, the result might be known.
    """
    causes = unknowns_in(list(inputs) if blamed is None else blamed) or [UNKNOWN]
    choose = max if operation in ALWAYS_LATE else min
    result = Unknown(sample, choose(causes, key=lambda each: bool(each.origin.resource)).origin)
    result.refined = any(each.refined for each in causes)
    result.not_null = sample is not None
    result.depth = 1 + max(getattr(each, "depth", 0) for each in [*causes, *inputs])
    result.recipe = (operation, *inputs)
    if result.depth > RECIPE_DEPTH:  # start anew, so that nobody has to recurse without end
        result.recipe, result.depth = ("opaque", id(result)), 0
    return result


def operation_of(value: Value) -> str:
    """Return what made an unknown value, such as "template" or "==", and "" for other values."""
    return str(value.recipe[0]) if isinstance(value, Unknown) and value.recipe else ""


def in_doubt(value: Unknown) -> Unknown:
    """Return an unknown value that the real tools might know already during the plan."""
    return value.but(origin=value.origin._replace(resource=""))


def is_known(value: Value) -> bool:
    """Return whether a value and everything in it is known."""
    if isinstance(value, dict):
        return all(is_known(item) for item in value.values())
    if isinstance(value, list):
        return all(is_known(item) for item in value)
    return not isinstance(value, Unknown)


def number_text(number: Union[int, Decimal]) -> str:
    """Return a number as Terraform writes it: all digits, no exponent, no trailing zeros."""
    return str(number) if isinstance(number, int) else format(PRECISION.normalize(number), "f")


TYPES = {str: "string", bool: "bool", int: "number", Decimal: "number"}


def type_of(value: Value) -> Value:
    """Return the type as a state file writes it: "string", ["tuple", [...]], ["map", "string"]."""
    if type(value) in TYPES:
        return TYPES[type(value)]
    if isinstance(value, Typed):
        return value.type
    if isinstance(value, Map):
        return ["map", "string"]
    if isinstance(value, dict):
        return ["object", {key: type_of(item) for key, item in value.items()}]
    if isinstance(value, list):
        return ["tuple", [type_of(item) for item in value]]
    return "dynamic"


def same(left: Value, right: Value) -> bool:
    """Return whether two values are known, equal and of the same Terraform type."""
    return bool(left == right) and is_known(left) and type_of(left) == type_of(right)


SECRET_NAME = lazy_pattern("passw|secret|token|private_key|credential", re.IGNORECASE)
HIDDEN_VALUE = "(sensitive value)"
MOST_SHOWN = 60  # values with more characters than this are truncated


def without_credentials(text: str) -> str:
    """Return a text without the user and password of any URL in it, and without ?token=..."""
    text = re.sub(r"(?<=://)[^/\s\"]*@", "(hidden)@", text)
    return re.sub(r"(?i)((?:password|secret|token|sig|key)=)[^&\s\"]+", r"\1(hidden)", text)


def shown_text(value: Value, name: str = "", most: int = MOST_SHOWN) -> str:
    """Return a value for an answer. Every value that a question prints has to come through here.

    It is hidden if it is marked as sensitive, or if it is text under a name such as "password".
    """
    if isinstance(value, Sensitive) or SECRET_NAME.search(name) and value and (
            isinstance(value, (str, dict, list))):
        return HIDDEN_VALUE
    if isinstance(value, Unknown):
        return "(known after apply)" if value.origin.resource else "(not known)"
    if isinstance(value, dict):
        text = "{" + ",".join(f"{shown_text(key, '', most)}:{shown_text(item, key, most)}"
                              for key, item in value.items()) + "}"
    elif isinstance(value, list):
        text = "[" + ",".join(shown_text(item, "", most) for item in value) + "]"
    elif isinstance(value, str):
        text = encode_basestring(without_credentials(value))
    else:
        text = number_text(value) if isinstance(value, Decimal) else json.dumps(unmarked(value))
    return text if len(text) <= most else f"{text[:most]}..."


# --- types and operators --------------------------------------------------------------
# A type is written as a sample of it: convert([1, "a", 1], SetValue())  ->  SetValue(["1", "a"])

STRING, NUMERIC, BOOL, ANY = "", 0, False, None
TRUTHS = {True: True, False: False, "true": True, "false": False, "1": True, "0": False}


class ObjectType(dict[str, Any]):
    """The type object({...}). ``defaults`` has an entry for each optional attribute."""

    defaults: Document


class Rounded(Decimal):
    """A number such as 1/3. The real tools round it in binary, so its last digits are unknown."""


def collection_type(form: Any, element: Value) -> Value:
    """Return a type such as set(number). ``form`` is ListValue, SetValue or Map."""
    made = form()
    made.element = element
    return made


def common_type(values: Iterable[Value]) -> Value:
    """Return the type to which all values are converted, following cty/convert/unify.go."""
    samples = [sample for sample in map(sample_of, values) if sample is not None]
    forms = set(map(type, samples))
    if forms <= {int, Decimal, Rounded}:
        return NUMERIC if forms else ANY
    if forms == {bool}:
        return BOOL
    if str in forms and forms <= {str, bool, int, Decimal, Rounded}:
        return STRING
    declared_types = [each.element for each in samples if isinstance(each, (ListValue, Map))]
    if all(issubclass(form, list) for form in forms):
        if not declared_types and len(set(map(len, samples))) == 1:
            return [common_type(column) for column in zip(*samples)]
        form = SetValue if SetValue in forms and ListValue not in forms else ListValue
        if SetValue in forms and len(forms) > 1:  # then the elements of the others do not count
            return common_type(each for each in samples if type(each) is form)
        return collection_type(form, common_type(itertools.chain(declared_types, *samples)))
    if all(issubclass(form, dict) for form in forms):
        if not declared_types and all(each.keys() == samples[0].keys() for each in samples):
            return {key: common_type(each[key] for each in samples) for key in samples[0]}
        inside = itertools.chain(declared_types, *(each.values() for each in samples))
        return collection_type(Map, common_type(inside))
    raise NotComputed


def convert(value: Value, kind: Value) -> Value:
    """Return a value as one of the given type, or raise InvalidValue."""
    if kind is ANY or type(value) is type(kind) and type(kind) in TYPES:
        return value
    if isinstance(value, Sensitive):
        return as_sensitive(convert(value.value, kind))
    if isinstance(value, (Null, Unknown)) or isinstance(value, (ListValue, Map)) and not value:
        if not may_convert(sample_of(value), kind):
            raise NotComputed
    if value is None or isinstance(value, Null):
        return Null(kind)
    if isinstance(value, LazyObject) and isinstance(kind, ObjectType) and not kind.defaults:
        value = {name: value.attribute(name) for name in kind}
    if isinstance(value, Unknown):
        if isinstance(kind, (ListValue, Map)) and kind.element is ANY:
            kind = collection_type(type(kind), getattr(value.sample, "element", ANY))
        return value.but(sample=kind)
    if isinstance(kind, (list, dict)):
        return convert_collection(value, kind)
    if kind is BOOL:
        require(isinstance(value, str) and value in TRUTHS, "true or false")
        return TRUTHS[value]
    if kind == STRING:
        require(isinstance(value, (int, Decimal)), "a string")
        if isinstance(value, Rounded):
            raise NotComputed
        return str(value).lower() if isinstance(value, bool) else number_text(value)
    if isinstance(value, str):
        if re.fullmatch(r"[+-]?([iI]nf|[0-9.]+[pP].*)|-[0.]+", value):
            raise NotComputed
        require(re.fullmatch(r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?", value),
                "a number")
        return read_number(value)
    require(isinstance(value, Decimal), "a number")
    return value


def may_convert(sample: Value, kind: Value) -> bool:
    """Return False if no value of one type can be converted to another type."""
    if sample is ANY or kind is ANY:
        return True
    if any(isinstance(sample, form) != isinstance(kind, form) for form in (list, dict)):
        return False
    if isinstance(sample, (ListValue, Map)) and isinstance(kind, (ListValue, Map)):
        return may_convert(sample.element, kind.element)
    return {type(sample), type(kind)} != {bool, int}


def convert_collection(value: Value, kind: Value) -> Value:
    """Return a known value as a list, set, tuple, map or object."""
    form = list if isinstance(kind, list) else dict
    require(isinstance(value, form), "a list" if form is list else "a map or an object")
    loose = type(value) if isinstance(value, (LooseList, LooseMap)) else form
    if isinstance(kind, (ListValue, Map)):
        if not isinstance(kind, SetValue):
            in_order(value)
        items = [convert(item, kind.element)
                 for item in (value if form is list else value.values())]
        if any(leaf is ANY for leaf in leaves_of(type_outline(kind))):
            element = common_type(items or [kind.element, getattr(value, "element", ANY)])
            typed = null_collections(items)
            items = [convert(item, element) for item in items]
            if null_collections(items) > typed:
                raise NotComputed  # the real tools may refuse a bare null beside a collection
            kind = collection_type(type(kind), element)
        if isinstance(kind, SetValue):
            return set_of(items, kind)
        return collection_like(kind, items if form is list else zip(value, items))
    if form is list:
        require(len(value) == len(kind), f"a list of {counted(len(kind), 'element')}")
        return loose(map(convert, value, kind))
    defaults, found = getattr(kind, "defaults", {}), {}
    for name in kind:
        require(name in value or name in defaults, f'the attribute "{name}"')
        found[name] = convert(or_default(value.get(name), defaults.get(name)), kind[name])
    return loose(found)


def null_collections(value: Value) -> int:
    """Return how many nulls in a value have the type of a collection."""
    return len([leaf for leaf in leaves_of(value)
                if isinstance(leaf, Null) and isinstance(leaf.sample, (list, dict))])


def or_default(value: Value, default: Value) -> Value:
    """Return ``default`` in place of null. An unknown value might be null, but the result isn't."""
    if default is None:
        return value
    if isinstance(value, Unknown) and not value.not_null:
        return unknown_from("default", [value, default], blamed=value).but(refined=True)
    return default if unmarked(value) is None else value


def type_outline(kind: Value) -> Value:
    """Return a type in a form that can be compared with ==."""
    if isinstance(kind, (ListValue, Map)):
        return [type(kind), type_outline(kind.element)]
    if isinstance(kind, dict):
        return {name: type_outline(item) for name, item in kind.items()}
    if isinstance(kind, list):
        return [type_outline(item) for item in kind]
    return None if kind is ANY else type(kind)


def set_of(items: list[Value], kind: Value) -> Value:
    """Return a set. An unknown element may equal another one, so it makes the set unknown."""
    if holds_secret(items):
        return Sensitive(set_of(wholly_unmarked(items), kind))
    if len(items) < 2:
        return collection_like(kind, items)
    if not is_known(items):
        return unknown_from("toset", [items], kind).but(refined=True)
    unique = list({identity_of(item): item for item in items}.values())
    if isinstance(kind.element, (list, dict)):
        return collection_like(kind, unique)
    nulls = [item for item in unique if unmarked(item) is None]
    return collection_like(kind, sorted(item for item in unique if item not in nulls) + nulls)


def identity_of(value: Value) -> Value:
    """Return something hashable that is equal for known values with equal content."""
    value = unmarked(value)
    if isinstance(value, dict):
        return dict, frozenset(zip(value, map(identity_of, value.values())))
    if isinstance(value, list):
        return list, (frozenset if isinstance(value, SetValue) else tuple)(map(identity_of, value))
    if isinstance(value, Rounded):
        raise NotComputed
    return isinstance(value, bool), value


def has_order(value: Value) -> bool:
    """Return False for a set of objects or lists, whose order the language does not define."""
    return not (isinstance(value, SetValue) and len(value) > 1
                and isinstance(value.element, (list, dict)))


def in_order(value: Value) -> Value:
    """Return a collection for a use in which the order of its elements matters."""
    if not has_order(value):
        raise NotComputed
    return value


def whole_value(value: Value) -> int:
    """Return a known value as an integer, or raise InvalidValue."""
    number = convert(value, NUMERIC)
    require(isinstance(number, int), "a whole number")
    return int(number)


def pairs_of(collection: Value) -> list[tuple[Value, Value]]:
    """Return the keys and elements of a collection, in the order in which "for" visits them."""
    if isinstance(collection, dict):
        return [(key, collection[key]) for key in sorted(collection)]
    require(isinstance(collection, list), "a collection")
    keys = collection if isinstance(collection, SetValue) else range(len(collection))
    return list(zip(keys, collection))


JSON_ESCAPES = {ord(sign): f"\\u{ord(sign):04x}" for sign in "<>&\u2028\u2029"}


def encode_json(value: Value) -> str:
    """Return a known value as jsonencode() writes it."""
    if isinstance(value, dict):
        members = [f"{encode_json(key)}:{encode_json(value[key])}" for key in sorted(value)]
        return "{" + ",".join(members) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(encode_json, in_order(value))) + "]"
    if isinstance(value, str):
        return encode_basestring(value).translate(JSON_ESCAPES)
    return "null" if value is None else str(convert(value, STRING))


def describe(value: Value) -> str:
    """Return how an error message describes a value, such as "a list of length 2"."""
    value = value.value if isinstance(value, Typed) else value
    if isinstance(value, list):
        return f"a list of length {len(value)}"
    if isinstance(value, dict):
        return f"an object with the keys {some([*value])}" if value else "an empty object"
    return encode_json(value)


class MissingElement(InvalidValue):
    """A collection lacks a key. try() meets this often, so the explanation is made on demand."""

    def __init__(self, collection: Value, key: Value, text: str) -> None:
        self.collection, self.key, self.text, self.trail = collection, key, text, []

    @functools.cached_property
    def diagnostics(self) -> list[Diagnostic]:  # type: ignore[override]
        """The error, with a similar key if there is one."""
        hint = did_you_mean(str(self.key), as_map(self.collection))
        return [Diagnostic("Unsupported attribute", f"{self.text} does not exist: there is no"
                           f' "{self.key}" in {describe(self.collection)}.{hint}')]


def follow(value: Value, steps: Sequence[Any], text: str = "") -> Value:
    """Index into a value with each of ``steps`` in turn, such as ("tags", 0) for x.tags[0]."""
    for number, step in enumerate(steps):
        if isinstance(value, Sensitive):
            return as_sensitive(follow(value.value, steps[number:], text))
        if isinstance(step, Unknown):
            value = unknown_from("index", [value, step], blamed=step).but(refined=True)
        elif isinstance(value, LazyObject) and isinstance(step, str):
            value = value.attribute(step)
        elif isinstance(value, Unknown):
            sample = value.sample
            if isinstance(sample, (ListValue, Map)) and not sample:
                if isinstance(sample, list) and is_name(str(step)) or isinstance(sample, SetValue):
                    raise NotComputed
                sample = sample.element
            elif operation_of(value) == "?" and written_part(sample, (step,))[1]:
                value, sample = in_doubt(value), None
            elif sample is not None:
                sample = sample_of(follow(sample, [step], text))
            value = unknown_from("index", [value, step])
            value.sample = sample
        elif isinstance(value, dict) and convert(step, STRING) in value:
            value = value[convert(step, STRING)]
        elif (isinstance(value, list) and not isinstance(value, SetValue)
              and not is_name(str(step)) and 0 <= whole_value(step) < len(value)):
            value = value[whole_value(step)]
        else:
            raise MissingElement(unmarked(value), step, text)
    return value


def stringify(value: Value, name: str) -> Value:
    """Convert a value for interpolation. Raise InvalidValue for null, a list or an object."""
    if value is None or isinstance(sample_of(value), (list, dict, Typed)):
        found = sample_of(value)
        raise InvalidValue("Invalid template interpolation value",
                           f"{name} cannot be part of a string, because it is {describe(found)}.")
    return value if isinstance(value, (str, Unknown)) else convert(value, STRING)


def joined_text(pieces: Sequence[Value]) -> Value:
    """Join strings. If some are unknown, the result is too, but it remembers the known pieces."""
    lengths = [len(piece) for piece in pieces if isinstance(piece, str)]
    check_size(sum(lengths))
    if len(lengths) == len(pieces):
        return composed("".join(pieces))
    result = unknown_from("template", [piece for piece in pieces if piece != ""], STRING)
    first = next(piece for piece in pieces if isinstance(piece, Unknown))
    result.refined = not first.origin.resource
    # The real tools leave out a last letter, because an accent might follow it.
    result.prefix = re.sub(r"[^\W_]\Z", "", "".join(pieces[:pieces.index(first)]))
    return result


def are_equal(left: Value, right: Value) -> Value:
    """Return the result of ==, which compares types too. Both sides are without secrets."""
    for one, other in ((left, right), (right, left)):
        if other is None and (not isinstance(one, Unknown) or one.not_null):
            return one is None
        if isinstance(other, str) and not other.startswith(getattr(one, "prefix", "")):
            return False
    if not (is_known(left) and is_known(right)):
        return unknown_comparison("==", left, right)
    if identity_of(left) != identity_of(right):
        if isinstance(left, LooseList) != isinstance(right, LooseList) and SetValue in (
                type(left), type(right)):
            raise NotComputed
        return False
    return same_types(left, right)


def same_types(left: Value, right: Value) -> bool:
    """Return whether two values with equal content are of the same type."""
    if isinstance(left, (LooseList, LooseMap)) or isinstance(right, (LooseList, LooseMap)):
        raise NotComputed
    if not isinstance(sample_of(left), (list, dict)) and unmarked(left) is not None:
        return True
    if type(left) is not type(right) and unmarked(left) is not None:
        return False
    if type(left) in (list, dict):
        return all(same_types(item, right[key]) for key, item in pairs_of(left))
    one, other = (type_outline(common_type([side])) for side in (left, right))
    if one != other:
        raise NotComputed  # we may have lost track of the type of a null or an empty collection
    return True


def unknown_comparison(sign: str, left: Value, right: Value) -> Unknown:
    """Return the result of comparing an unknown value. Its type or bounds might decide it."""
    result = unknown_from(sign, [left, right], BOOL)
    forms = {type(sample_of(side)) for side in (left, right)} - {type(None)}
    is_open = len(forms) < 2 and not any(isinstance(side, (list, dict)) for side in (left, right))
    for one, other, obvious in ((left, right, ("<", ">=")), (right, left, (">", "<="))):
        if operation_of(one) == "length" and isinstance(other, (int, Decimal)):
            is_open = other > 0 or other == 0 and sign not in obvious
    return result if is_open and not result.refined else in_doubt(result)


COMPARISONS = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
ARITHMETIC = {"+": PRECISION.add, "-": PRECISION.subtract, "*": PRECISION.multiply,
              "/": PRECISION.divide, "%": PRECISION.remainder}
ROUNDING_ERROR = Decimal("1e-9")


def calculated(sign: str, left: Value, right: Value) -> Value:
    """Return the result of an operator on two numbers."""
    require(left is not None and right is not None, "a number")
    left, right = convert(left, NUMERIC), convert(right, NUMERIC)
    if isinstance(left, Unknown) or isinstance(right, Unknown):
        if sign in COMPARISONS:
            return unknown_comparison(sign, left, right)
        result = unknown_from(sign, [left, right], NUMERIC).but(refined=True)
        return in_doubt(result) if sign == "*" and 0 in (left, right) else result
    if sign in COMPARISONS:
        if Rounded in (type(left), type(right)) and abs(left - right) < ROUNDING_ERROR:
            raise NotComputed
        return COMPARISONS[sign](left, right)
    number = ARITHMETIC[sign](left, right)
    is_binary = all(type(side) is not Rounded and side == float(side) for side in (left, right))
    if is_binary and len(number.as_tuple().digits) < 19:
        if number.is_zero() and number.is_signed() and sign != "%":
            raise NotComputed  # the real tools have a negative zero
        return read_number(str(number))
    if sign == "%" or abs(number - number.to_integral_value()) < ROUNDING_ERROR:
        raise NotComputed
    return Rounded(number)


# --- formats and patterns -------------------------------------------------------------
# formatted("%s-%02d", "web", 7)  ->  "web-07";  decode_yaml("a: [1]")  ->  {"a": [1]}


def single_letters(text: str) -> str:
    """Return a text if each of its characters is one letter, as the real tools count letters."""
    from unicodedata import category
    if "\r\n" in text or not text.isascii() and any(
            category(sign) in ("Mn", "Mc", "Me", "Cf", "Sk") or "\u0d00" <= sign <= "\u11ff"
            or "\U0001f1e6" <= sign <= "\U0001f1ff" for sign in text):
        raise NotComputed
    return text


def formatted(pattern: str, *values: Value) -> Value:
    """Return the result of format()."""
    pieces: list[Value] = []
    position = used = 0
    for match in re.finditer(r"(?s)[^%]+|%%|%([-+0]*)(\d*)(\.\d+)?(?:\[(\d+)\])?(.?)", pattern):
        flags, width, precision, index, verb = match.groups()
        if verb is None:
            pieces.append(match[0].replace("%%", "%"))
            continue
        if not verb or verb not in "svqtdxXobf" or index == "0":
            raise NotComputed
        position = int(index or position + 1)
        used = max(used, position)
        require(position <= len(values), "one more argument")
        value = values[position - 1]
        check_size((int(width or 0) + int((precision or ".0")[1:])) * (len(pieces) + 1))
        if is_known(value):
            pieces.append(formatted_value(value, flags, int(width or 0), precision or "", verb))
        else:
            is_plain = match[0] in ("%s", "%v") and isinstance(value, Unknown)
            pieces.append(value if is_plain else unknown_from(match[0], [value]))
    require(used == len(values), "a verb for each argument")
    text = joined_text(pieces)
    if isinstance(text, Unknown):  # the real tools look no further than the first verb
        text.prefix = re.sub(r"[^\W_]\Z", "", pattern.partition("%")[0])
    return text


def formatted_value(value: Value, flags: str, width: int, precision: str, verb: str) -> str:
    """Return one argument of format() as text."""
    require(value is not None or verb == "v", "a value other than null")
    if verb in "dxXobf":
        number = convert(value, NUMERIC) if verb == "f" else whole_value(value)
        if verb == "f":
            precision = precision or ".6"
            nearby = {format(number + ROUNDING_ERROR * side, f"{precision}f") for side in (-1, 1)}
            if number and len(nearby) > 1:
                raise NotComputed
            number = Decimal(number)
        padding = f"0{width}" if "0" in flags and "-" not in flags and width else ""
        text = format(number, f"{'+' if '+' in flags else ''}{padding}{precision}{verb}")
    elif precision or flags.strip("-") or verb == "t" and width:
        raise NotComputed
    elif verb == "v":
        if type(value) in (int, Decimal) and value and not 0.0001 < abs(value) < 1e6:
            raise NotComputed  # Go may write it with an exponent
        text = value if isinstance(value, str) else encode_json(value)
    else:
        text = convert(convert(value, BOOL) if verb == "t" else value, STRING)
        text = encode_json(text) if verb == "q" else text
    if width:
        single_letters(text)
    return text.ljust(width) if "-" in flags else text.rjust(width)


def formatted_list(pattern: str, *values: Value) -> Value:
    """Return the result of formatlist()."""
    if any(isinstance(each, Unknown) and each.sample != STRING for each in values):
        return in_doubt(unknown_from("formatlist", [pattern, *values], ListValue()))
    lengths = {len(in_order(each)) for each in values if isinstance(each, list)} or {1}
    require(len(lengths) == 1, "the same length for all lists")
    found, size = ListValue(), 0
    for number in range(lengths.pop()):
        row = [each[number] if isinstance(each, list) else each for each in values]
        found.append(formatted(pattern, *row))
        size += len(str(found[-1]))
        check_size(size)
    return found


POSIX_CLASSES = {"alpha": "a-zA-Z", "digit": "0-9", "alnum": "a-zA-Z0-9", "lower": "a-z",
                 "upper": "A-Z", "space": r"\s", "word": r"\w", "xdigit": "0-9a-fA-F"}
PATTERN_PIECE = r"(?s)\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]|\(\?(?:P?<\w+>|[ims]*[:)])?|."


def pattern_matches(pattern: str, text: str) -> "list[re.Match[str]]":
    """Return the matches of a regular expression of Go, if Python would find the same ones.

    Go needs linear time, but Python backtracks. So a pattern that could take very long on this
    text is not tried.
    """
    pieces = re.findall(PATTERN_PIECE, pattern)
    outline = "".join(piece[0] for piece in pieces)  # without the content of classes and escapes
    flags = "".join(piece for piece in pieces if piece.startswith("(?") and "<" not in piece)
    repeats = sum(map(outline.count, "*+{"))
    ways = math.comb(len(text) + repeats + 1, repeats + 1) << sum(map(outline.count, "?"))
    ways <<= outline.count(")") if "|" in outline else 0
    if re.search(r"\(.*[*+?{|].*\)[*+{]", outline):
        ways = (2 + repeats + outline.count("|")) ** min(len(text), 64)
    if (ways > MAX_BACKTRACKING or "(?" in pieces or re.search(r"[*+?}]\+|\{,", outline)
            or "\v" in text or re.search(r"\\[0-9ZuUN]", pattern)
            or "i" in flags and not text.isascii()
            or any(piece.startswith("(?") and piece.endswith(")") for piece in pieces[1:])):
        raise NotComputed
    for number, piece in enumerate(pieces):
        if piece == r"\z" or piece == "$" and "m" not in flags:
            pieces[number] = r"\Z"
        elif piece.startswith("["):
            inside = re.sub(r"\[:(\w+):\]", lambda name: POSIX_CLASSES[name[1]], piece[1:])
            if "--" in inside:
                raise NotComputed
            pieces[number] = "[" + re.sub(r"\\(.)|([\[&~|])", r"\\\1\2", inside)
        elif piece.startswith("(?<"):
            pieces[number] = piece.replace("?", "?P")
    search, position = re.compile("".join(pieces), re.ASCII).search, 0
    found: list[re.Match[str]] = []
    while position <= len(text) and (match := search(text, position)):
        if not found or match.end() > found[-1].end():  # Go skips an empty match after another
            found.append(match)
            check_size(len(found) * ELEMENT_SIZE)
        position = max(match.end(), match.start() + 1)
    return found


def pattern_results(pattern: str, text: str) -> Value:
    """Return the result of regexall()."""
    found = []
    for match in pattern_matches(pattern, text):
        require(len(match.groupdict()) in (0, len(match.groups())), "a name for each group")
        found.append(match.groupdict() or list(match.groups()) or match[0])
    return convert(found, collection_type(ListValue, ANY)) if "(" in pattern else ListValue(found)


def replaced_text(text: str, old: str, new: str) -> str:
    """Return the result of replace(), for which /.../ is a regular expression."""
    if len(old) < 2 or old[0] != "/" or old[-1] != "/":
        check_size(text.count(old) * len(new))
        return text.replace(old, new)
    pieces, position, matches = [], 0, pattern_matches(old[1:-1], text)
    check_size(len(matches) * len(new) + len(text) * new.count("$"))
    for match in matches:
        groups = {str(number): match[number] for number in range(len(match.groups()) + 1)}
        groups.update(match.groupdict(), **{"$": "$"})
        pieces.append(text[position:match.start()])
        for number, piece in enumerate(re.split(r"\$(\$|\w+|\{\w+\})", new)):
            pieces.append(groups.get(piece.strip("{}")) or "" if number % 2 else piece)
        position = match.end()
    return "".join(pieces) + text[position:]


YAML_WORDS = {spelling: value for words, value in (
    ("y yes on true", True), ("n no off false", False), ("null ~ ", None))
    for word in words.split(" ") for spelling in (word, word.title(), word.upper())}
YAML_QUOTED = r""""(?:[^"\\]|\\.)*"|'(?:[^']|'')*'"""
YAML_KEY = rf"""({YAML_QUOTED}|[^\s"'\[{{#](?:(?! #).)*?) ?:(?: +|\Z)"""


def decode_yaml(text: str) -> Value:
    """Return the value of plain YAML: one document without anchors, tags or folded text."""
    lines = text.removeprefix("\ufeff").replace("\r\n", "\n").split("\n")[::-1]  # the next is last
    if yaml_margin(lines) == 0 and lines[-1].rstrip() == "---":
        lines.pop()
    if yaml_margin(lines) < 0 or not "".join(lines).isprintable():
        raise NotComputed
    value = yaml_block(lines, -1)
    if yaml_margin(lines) >= 0:
        raise NotComputed
    return value


def yaml_margin(lines: list[str]) -> int:
    """Drop blank lines and comments. Return the indentation of the next line, -1 at the end."""
    while lines and lines[-1].lstrip()[:1] in ("", "#"):
        lines.pop()
    return len(lines[-1]) - len(lines[-1].lstrip()) if lines else -1


def yaml_block(lines: list[str], outer: int, after_key: bool = False) -> Value:
    """Take the value from ``lines`` that is indented further than ``outer``."""
    margin, items, members = yaml_margin(lines), [], {}
    if margin > outer or after_key and margin == outer:  # a list may be level with its key
        while yaml_margin(lines) == margin and lines[-1][margin:margin + 2] in ("-", "- "):
            lines[-1] = lines[-1].replace("-", " ", 1)
            items.append(yaml_block(lines, margin))
    if items or margin <= outer:
        return items or None
    while yaml_margin(lines) == margin and (key := re.match(YAML_KEY, lines[-1][margin:])):
        rest = lines.pop()[margin + key.end():]
        members[yaml_key(yaml_scalar(key[1].rstrip()))] = (
            yaml_block(lines, margin, True) if rest[:1] in ("", "#")
            else yaml_value(rest, lines, margin))
    return members or yaml_value(lines.pop().strip(), lines, outer)


def yaml_value(text: str, lines: list[str], outer: int) -> Value:
    """Return the value that begins with ``text``. A block of text goes on in ``lines``."""
    if text.rstrip() in ("|", "|-"):
        block = []
        while lines and not lines[-1][:outer + 1].strip():
            block.append(lines.pop())
        margin = len(block[0]) - len(block[0].lstrip())
        if not block[0].strip() or any(line[:margin].strip() for line in block):
            raise NotComputed
        content = "\n".join(line[margin:] for line in block) + ("\n" if lines else "")
        return content.rstrip("\n") + ("\n" if content[-1] == "\n" and "-" not in text else "")
    if text[0] not in "[{\"'":
        return yaml_scalar(text.partition(" #")[0].rstrip())
    found = re.findall(rf"""{YAML_QUOTED}| #.*|[\[\]{{}},]|:(?= )|(?<=["']):"""
                       r"|\S(?:(?!: | #)[^\[\]{},])*", text)
    tokens = [token.strip() for token in reversed(found) if not token.startswith(" #")]
    value = yaml_flow(tokens)
    if tokens:
        raise NotComputed
    return value


def yaml_flow(tokens: list[str]) -> Value:
    """Take a value such as [a, {b: 1}] from the end of ``tokens``."""
    opening, keys, items = tokens.pop(), [], []
    if "?" in opening and opening[0] not in "\"'":
        raise NotComputed
    if opening not in ("[", "{"):
        return yaml_scalar(opening)
    while tokens[-1] != CLOSING[opening]:
        if opening == "{":
            keys.append(yaml_key(yaml_scalar(tokens.pop())))
            if tokens.pop() != ":":
                raise NotComputed
        items.append(yaml_flow(tokens))
        if tokens[-1] != CLOSING[opening] and tokens.pop() != ",":
            raise NotComputed
    tokens.pop()
    return dict(zip(keys, items)) if opening == "{" else items


def yaml_key(key: Value) -> str:
    """Return the key of a YAML mapping as a string."""
    if key in (None, "<<"):
        raise NotComputed
    return str(convert(key, STRING))


def yaml_scalar(text: str) -> Value:
    """Return a string, number, bool or null. Dates and rare spellings of numbers are left out."""
    if re.fullmatch(YAML_QUOTED, text):
        return json.loads(text) if text[0] == '"' else text[1:-1].replace("''", "'")
    if re.fullmatch(r"0|-?[1-9][0-9]{0,14}|-?(0|[1-9][0-9]{0,7})\.[0-9]{1,7}", text):
        return read_number(text)
    if re.search(r"""(?i)^[&*!|>%@`"',\[\]{}#]|^([-?]|---|\.\.\.)( |$)|:( |$)|^\d{4}-\d\d?-\d"""
                 r"|^[-+]?(0[xob]\w+|\.inf|\.nan|[\d_]*(\.[\d_]*)?(e[-+]?\d+)?)$", text):
        raise NotComputed
    return YAML_WORDS.get(text, text)


def decode_json(text: str) -> Value:
    """Return the result of jsondecode()."""
    require(re.match(r'\s*([-"\[{\d]|true|false|null)', text), "JSON")
    return with_texts(exact_json(text), composed)


def decode_csv(text: str) -> Value:
    """Return the result of csvdecode()."""
    import csv
    if '"' in re.sub(r'(?m)(?:^|(?<=,))"(?:[^"]|"")*"', "", text):  # Go refuses a bare quote
        raise NotComputed
    try:
        names, *rows = filter(None, csv.reader(
            re.findall(".*\n|.+", text.replace("\r\n", "\n")), strict=True))
    except csv.Error:
        raise NotComputed from None
    require(all(len(row) == len(set(names)) for row in [names, *rows]), "a value for each column")
    kind = collection_type(ListValue, dict.fromkeys(names, STRING))
    return collection_like(kind, (dict(zip(names, row)) for row in rows))


# --- functions ------------------------------------------------------------------------
# FUNCTIONS["split"].run(",", "a,b")  ->  ListValue(["a", "b"])


class Function(NamedTuple):
    """A function of the language. ``Evaluator.apply`` handles unknown and sensitive arguments.

    ``takes`` has a key of PARAMETERS for each argument. "?" marks an optional one, "*" any number.
    ``needs`` says how much has to be known: "all", the "outline" of collections, or "nothing".
    """

    takes: str
    gives: Value  # the type of the result, or ANY if it varies or may be null
    run: Callable[..., Value]
    needs: str = "all"


ANY_LIST, ANY_SET, ANY_MAP = (collection_type(form, ANY) for form in (ListValue, SetValue, Map))
STRINGS = ListValue()
PARAMETERS = {"string": STRING, "number": NUMERIC, "whole": NUMERIC, "strings": STRINGS,
              "bools": collection_type(ListValue, BOOL), "list": ANY_LIST, "set": ANY_SET,
              "sequence": ANY, "map": ANY, "value": ANY, "nullable": ANY}


def checked_arguments(function: Function, values: Sequence[Value]) -> Iterator[Value]:
    """Yield the arguments of a call, converted to what the function takes."""
    words = function.takes.split()
    most = len(values) if function.takes.endswith("*") else len(words)
    require(sum(map(str.isalpha, words)) <= len(values) <= most, "another number of arguments")
    for number, value in enumerate(values):
        word = words[min(number, len(words) - 1)].rstrip("?*")
        require(word == "nullable" or unmarked(value) is not None, "a value other than null")
        if isinstance(value, Unknown):
            kind = {"sequence": ANY_LIST, "map": ANY_MAP}.get(word, PARAMETERS[word])
            require(may_convert(value.sample, kind), "another type")
        else:
            if word == "sequence":
                require(isinstance(value, list) and not isinstance(value, SetValue), "a list")
            require(word != "map" or isinstance(value, dict), "a map")
            value = whole_value(value) if word == "whole" else convert(value, PARAMETERS[word])
        yield value


def without_nulls(items: Iterable[Value]) -> list[Value]:
    """Return the elements of a list, or raise InvalidValue if one is null."""
    found = list(items)
    require(all(unmarked(item) is not None for item in found), "a list without null")
    return found


def length_of(value: Value) -> Value:
    """Return the result of length(). The type of a tuple or an object settles it."""
    if not isinstance(value, Unknown):
        require(isinstance(value, (str, list, dict)), "a collection or a string")
        return len(single_letters(value) if isinstance(value, str) else value)
    if type(value.sample) in (list, dict, ObjectType):
        return len(value.sample)
    return unknown_from("length", [value], NUMERIC)


def looked_up(table: Value, key: Value, *default: Value) -> Value:
    """Return the result of lookup()."""
    if isinstance(table, Map):
        default = tuple(convert(each, common_type([table.element])) for each in default)
    if isinstance(key, Unknown) or type(table) is Unknown:
        return unknown_from("lookup", [table, key, *default],
                            blamed=key if isinstance(key, Unknown) else table)
    try:
        return follow(table, [key])
    except MissingElement:
        require(default, "a default")
        return default[0]


def first_present(*values: Value) -> Value:
    """Return the result of coalesce()."""
    kind = common_type(values)
    for value in values:
        if isinstance(value, Unknown):
            return unknown_from("coalesce", values, kind, value).but(not_null=True)
        if unmarked(value) not in (None, ""):
            return convert_beside(value, values)
    raise InvalidValue("Unsuitable value", "an argument that is not empty is required")


def convert_beside(value: Value, others: Sequence[Value]) -> Value:
    """Convert one of several possible results to the type that they have in common."""
    if any(each.sample is None for each in unknowns_in(value)):
        return value  # its own type is open, so the other ones cannot settle it
    value = convert(value, common_type([value, *others]))
    is_open = any(each.sample is None for each in unknowns_in(list(others)))
    if is_open and any(isinstance(unmarked(each), Unknown) for each in others):
        return loosely_typed(value)
    return value


def loosely_typed(value: Value) -> Value:
    """Return what is sure about a value after its conversion to a type that we do not know."""
    if type(value) is list:
        if all(type(item) in TYPES for item in value) and convert(value, ANY_SET) != value:
            raise NotComputed  # as a set it would have another order, or fewer elements
        return LooseList(value)
    return LooseMap(value) if type(value) is dict else value


def first_filled(*lists: Value) -> Value:
    """Return the result of coalescelist()."""
    found = [each for each in map(unmarked, lists) if each]
    if any(type(each) not in (list, ListValue, LooseList, Unknown) or type(sample_of(each)) in (
            SetValue, Map, dict, *TYPES) for each in lists):
        raise NotComputed
    require(found, "a list that is not empty")
    return unknown_from("coalescelist", lists, blamed=found[0]).but(not_null=True) if isinstance(
        found[0], Unknown) else found[0]


def merged_maps(*tables: Value) -> Value:
    """Return the result of merge(), which is a map only if all arguments are maps of one type."""
    found: Document = {}
    for table in map(unmarked, tables):
        require(table is None or isinstance(table, dict), "a map")
        found.update(table or {})
    samples = [sample_of(table) for table in tables]
    if not all(isinstance(sample, dict) or sample is None for sample in samples):
        raise NotComputed
    if samples and all(isinstance(sample, Map) for sample in samples):
        if all(type_outline(sample) == type_outline(samples[0]) for sample in samples):
            return collection_like(samples[0], found)
    return LooseMap(found) if LooseMap in map(type, samples) else found


def concatenated(*lists: Value) -> Value:
    """Return the result of concat(), which is a list only if all arguments are lists."""
    check_size(sum(map(len, lists)) * ELEMENT_SIZE)
    items = list(itertools.chain(*lists))
    if all(isinstance(each, ListValue) for each in lists):
        return convert(items, common_type(lists))
    return LooseList(items) if LooseList in map(type, lists) else items


def flattened(items: Value) -> Value:
    """Return the result of flatten(). An unknown element that may be a list makes it unknown."""
    require(isinstance(items, list), "a list")
    found, pending, is_secret = [], [items], False
    while pending:
        item = pending.pop()
        inner = unmarked(item)
        if isinstance(inner, list):
            pending += reversed(in_order(inner))
            is_secret = is_secret or item is not inner
        elif type(inner) is Unknown and isinstance(inner.sample, (list, type(None))):
            result = unknown_from("flatten", [items], blamed=inner)
            return in_doubt(result) if inner.sample is None and not inner.recipe else result
        else:
            found.append(item)
    return Sensitive(found) if is_secret else found


def list_from(table: Value, items: Iterable[Value], element: Value) -> Value:
    """Return the keys or values of a map as a list, and those of an object as a tuple."""
    if isinstance(table, Map):
        return collection_like(collection_type(ListValue, element), items)
    return LooseList(items) if isinstance(table, LooseMap) else list(items)


def element_at(items: Value, index: int) -> Value:
    """Return the result of element()."""
    require(items, "a list that is not empty")
    if index < 0:
        raise NotComputed  # the versions differ
    return items[index % len(items)]


def only_element(items: Value) -> Value:
    """Return the result of one()."""
    require(isinstance(items, list) and len(items) < 2, "a list of one element at most")
    return items[0] if items else convert(None, getattr(items, "element", ANY))


def sliced(items: Value, start: int, end: int) -> Value:
    """Return the result of slice()."""
    require(0 <= start <= end <= len(items), "an index inside the list")
    return collection_like(items, items[start:end])


def has_element(items: Value, wanted: Value) -> Value:
    """Return the result of contains()."""
    require(isinstance(items, list), "a list")
    if unmarked(wanted) is None:
        raise NotComputed
    if isinstance(wanted, str) and wanted in items:
        return True
    results = [are_equal(unmarked(item), unmarked(wanted)) for item in items
               if not (isinstance(item, str) and isinstance(wanted, str))]
    if True in results or is_known(results):
        return True in results
    return unknown_from("contains", [items, wanted], BOOL, results)


def zipped(keys: Value, values: Value) -> Value:
    """Return the result of zipmap()."""
    if not is_known(keys):
        return unknown_from("zipmap", [keys, values], blamed=keys)
    require(len(keys) == len(values), "one value for each key")
    found = dict(zip(map(unmarked, without_nulls(keys)), values))
    if not is_known([*found]):
        raise NotComputed
    if isinstance(values, ListValue):
        found = collection_like(collection_type(Map, values.element), found)
    return Sensitive(found) if holds_secret(keys) else found


def number_range(*numbers: Value) -> Value:
    """Return the result of range(), which the real tools limit to 1024 elements."""
    start, end, *step = (0, *numbers) if len(numbers) == 1 else numbers
    found = range(start, end, *step or [-1 if end < start else 1])
    require(len(found) <= 1024 and (found or start == end), "a range of at most 1024 numbers")
    return collection_like(collection_type(ListValue, NUMERIC), found)


def set_product(*factors: Value) -> Value:
    """Return the result of setproduct(), which is a list if no argument is a set."""
    lists = [convert(factor, ANY_LIST) for factor in factors]
    check_size(math.prod(map(len, lists)) * len(lists) * ELEMENT_SIZE)
    form = SetValue if SetValue in map(type, factors) else ListValue
    return convert([list(row) for row in itertools.product(*lists)],
                   collection_type(form, [each.element for each in lists]))


def set_operation(combine: Callable[..., Value], *sets: Value) -> Value:
    """Return the union, intersection or difference of sets."""
    kind = common_type(sets)
    tables = [{identity_of(item): item for item in convert(each, kind)} for each in sets]
    kept = combine(*map(set, tables))
    return set_of([table[key] for table in tables for key in table if key in kept], kind)


def matching_keys(values: Value, keys: Value, wanted: Value) -> Value:
    """Return the result of matchkeys()."""
    require(len(keys) == len(values), "one key for each value")
    kind = common_type([keys, wanted])
    chosen = set(map(identity_of, convert(wanted, kind)))
    return collection_like(values, (value for value, key in zip(values, convert(keys, kind))
                                    if identity_of(key) in chosen))


def transposed(table: Value) -> Value:
    """Return the result of transpose()."""
    found = collection_type(Map, STRINGS)
    for key, items in pairs_of(convert(table, found)):
        for item in without_nulls(unmarked(items)):
            found.setdefault(item, ListValue()).append(key)
    return found


def in_chunks(items: Value, size: int) -> Value:
    """Return the result of chunklist()."""
    require(size >= 0, "a size that is not negative")
    size = size or len(items) or 1
    return collection_like(collection_type(ListValue, collection_like(items, ())), (
        collection_like(items, items[start:start + size]) for start in range(0, len(items), size)))


def joined_lists(separator: str, *lists: Value) -> Value:
    """Return the result of join()."""
    items = without_nulls(itertools.chain(*lists))
    return joined_text([piece for item in items for piece in (separator, item)][1:])


def split_text(separator: str, text: str) -> Value:
    """Return the result of split()."""
    check_size(text.count(separator) * ELEMENT_SIZE)
    return ListValue(text.split(separator) if separator else text)


def substring(text: str, offset: int, length: int) -> str:
    """Return the result of substr()."""
    if offset < 0 and length == 0:
        raise NotComputed
    return single_letters(text)[offset:][:length if length >= 0 else None]


def in_case(change: Callable[[str], str], text: str) -> str:
    """Change the case of a text letter by letter, as Go does."""
    found = change(text) if text.isascii() else "".join(map(change, text))
    if len(found) != len(text):
        raise NotComputed
    return found


def indented_text(width: int, text: str) -> str:
    """Return the result of indent()."""
    require(width >= 0, "a width that is not negative")
    check_size(width * (1 + text.count("\n")))
    return text.replace("\n", "\n" + " " * width)


def parsed_integer(text: Value, base: int) -> int:
    """Return the result of parseint()."""
    if not 2 <= base <= 36 or len(text) > 64:
        raise NotComputed
    digits = "0123456789abcdefghijklmnopqrstuvwxyz"[:base]
    require(re.fullmatch(f"(?ai)[-+]?[{digits}]+", text), "a whole number")
    return int(text, base)


def exact_power(base: Value, exponent: Value) -> Value:
    """Return the result of pow(), if 64-bit floating point gives it exactly."""
    if type(base) is not int or exponent not in range(64) or abs(base) ** exponent > 2 ** 53:
        raise NotComputed
    return base ** exponent


def ip_network(prefix: str) -> Value:
    """Return the network that a prefix such as 10.0.0.0/16 names."""
    import ipaddress
    require(re.fullmatch(r"[0-9a-fA-F:.]+/[0-9]+", prefix), "a CIDR prefix")
    return ipaddress.ip_network(prefix, strict=False)


def subnet_of(prefix: str, bits: int, number: int) -> str:
    """Return the result of cidrsubnet()."""
    network = ip_network(prefix)
    length = network.prefixlen + bits
    if min(bits, number) < 0:
        raise NotComputed
    require(length <= network.max_prefixlen and number < 1 << bits, "a larger network")
    return f"{network[number << network.max_prefixlen - length]}/{length}"


def subnets_of(prefix: str, *sizes: int) -> Value:
    """Return the result of cidrsubnets(): each subnet begins at the next address that fits it."""
    found, used, room = ListValue(), 0, ip_network(prefix).num_addresses
    for bits in sizes:
        require(1 <= bits <= 32, "a number of bits from 1 to 32")
        size = room >> bits
        number = (used + size - 1) // size
        found.append(subnet_of(prefix, bits, number))
        used = (number + 1) * size
    return found


def encoded_bytes(form: str, data: Union[str, bytes]) -> str:
    """Return a checksum or an encoding, by a name such as "md5", "base64sha256" or "base64"."""
    import base64
    import hashlib
    data = data.encode() if isinstance(data, str) else data
    if form != "base64":
        data = hashlib.new(form.removeprefix("base64"), data).digest()
    return base64.b64encode(data).decode() if form.startswith("base64") else data.hex()


def decoded_base64(text: str) -> str:
    """Return the result of base64decode()."""
    import base64
    if len(text) % 4:
        raise NotComputed
    return base64.b64decode(text, validate=True).decode()


def encoded_url(text: str) -> str:
    """Return the result of urlencode()."""
    from urllib.parse import quote_plus
    return quote_plus(text)


CHECKSUMS = ("md5", "sha1", "sha256", "sha512", "base64sha256", "base64sha512")
CASTS = {"tostring": STRING, "tonumber": NUMERIC, "tobool": BOOL, "tolist": ANY_LIST,
         "toset": ANY_SET, "tomap": ANY_MAP}
FUNCTIONS: dict[str, Function] = {
    **{name: Function("nullable", ANY, partial(convert, kind=kind), "nothing")
       for name, kind in CASTS.items()},
    **{name: Function("string", STRING, partial(encoded_bytes, name)) for name in CHECKSUMS},
    "abs": Function("number", NUMERIC, lambda n: n if n >= 0 else calculated("-", 0, n)),
    "alltrue": Function("bools", BOOL, lambda items: all(map(unmarked, items))),
    "anytrue": Function("bools", BOOL, lambda items: any(map(unmarked, items))),
    "base64decode": Function("string", STRING, decoded_base64),
    "base64encode": Function("string", STRING, partial(encoded_bytes, "base64")),
    "basename": Function("string", STRING,
                         lambda path: os.path.basename(path.rstrip("/")) or path[:1] or "."),
    "ceil": Function("number", NUMERIC, math.ceil),
    "chomp": Function("string", STRING, lambda text: text.rstrip("\r\n")),
    "chunklist": Function("list whole", ANY_LIST, in_chunks, "outline"),
    "cidrhost": Function("string whole", STRING, lambda prefix, n: str(ip_network(prefix)[n])),
    "cidrnetmask": Function("string", STRING,
                            lambda prefix: str(ip_network(prefix.replace(":", " ")).netmask)),
    "cidrsubnet": Function("string whole whole", STRING, subnet_of),
    "cidrsubnets": Function("string whole*", STRINGS, subnets_of),
    "coalesce": Function("nullable*", ANY, first_present, "nothing"),
    "coalescelist": Function("nullable*", ANY, first_filled, "nothing"),
    "compact": Function("strings", STRINGS, lambda items: ListValue(filter(unmarked, items))),
    "concat": Function("sequence sequence*", ANY, concatenated, "outline"),
    "contains": Function("value nullable", BOOL, has_element, "outline"),
    "csvdecode": Function("string", ANY_LIST, decode_csv),
    "dirname": Function("string", STRING,
                        lambda path: os.path.normpath(os.path.dirname(path)).replace("//", "/")),
    "distinct": Function("list", ANY_LIST, lambda items: collection_like(
        items, {identity_of(item): item for item in items}.values())),
    "element": Function("sequence whole", ANY, element_at, "outline"),
    "endswith": Function("string string", BOOL, str.endswith),
    "flatten": Function("value", ANY, flattened, "outline"),
    "floor": Function("number", NUMERIC, math.floor),
    "format": Function("string nullable*", STRING,
                       lambda *values: formatted(*wholly_unmarked(list(values))), "nothing"),
    "formatlist": Function("string nullable*", STRINGS, lambda *values: formatted_list(
        *wholly_unmarked(list(values))), "nothing"),
    "indent": Function("whole string", STRING, indented_text),
    "index": Function("sequence value", NUMERIC, lambda items, wanted: follow(
        [at for at, item in enumerate(items) if are_equal(unmarked(item), wanted)], [0])),
    "join": Function("string strings strings*", STRING, joined_lists),
    "jsondecode": Function("string", ANY, decode_json),
    "jsonencode": Function("nullable", STRING, lambda value: encode_json(wholly_unmarked(value))),
    "keys": Function("map", ANY, lambda table: list_from(table, sorted(table), STRING), "outline"),
    "length": Function("value", NUMERIC, length_of, "nothing"),
    "lookup": Function("map string nullable?", ANY, looked_up, "nothing"),
    "lower": Function("string", STRING, partial(in_case, str.lower)),
    "matchkeys": Function("list list list", ANY_LIST, matching_keys),
    "max": Function("number number*", NUMERIC, lambda *numbers: max(numbers)),
    "merge": Function("nullable*", ANY, merged_maps, "outline"),
    "min": Function("number number*", NUMERIC, lambda *numbers: min(numbers)),
    "one": Function("value", ANY, only_element, "outline"),
    "parseint": Function("value whole", NUMERIC, parsed_integer),
    "pow": Function("number number", NUMERIC, exact_power),
    "range": Function("number number? number?", ANY_LIST, number_range),
    "regex": Function("string string", ANY, lambda *texts: follow(pattern_results(*texts), [0])),
    "regexall": Function("string string", ANY_LIST, pattern_results),
    "replace": Function("string string string", STRING, replaced_text),
    "reverse": Function("value", ANY, lambda items: items[::-1] if type(items) is list else convert(
        convert(items, ANY_LIST)[::-1], collection_type(ListValue, items.element)), "outline"),
    "sensitive": Function("nullable", ANY, as_sensitive, "nothing"),
    "setintersection": Function("set set*", ANY_SET, partial(set_operation, set.intersection)),
    "setproduct": Function("value value value*", ANY, set_product, "outline"),
    "setsubtract": Function("set set", ANY_SET, partial(set_operation, set.difference)),
    "setunion": Function("set set*", ANY_SET, partial(set_operation, set.union)),
    "signum": Function("whole", NUMERIC, lambda number: max(-1, min(1, number))),
    "slice": Function("sequence whole whole", ANY, sliced, "outline"),
    "sort": Function("strings", STRINGS, lambda items: ListValue(sorted(without_nulls(items)))),
    "split": Function("string string", STRINGS, split_text),
    "startswith": Function("string string", BOOL, str.startswith),
    "strcontains": Function("string string", BOOL, operator.contains),
    "strrev": Function("string", STRING, lambda text: single_letters(text)[::-1]),
    "substr": Function("string whole whole", STRING, substring),
    "sum": Function("list", NUMERIC, lambda items: functools.reduce(
        partial(calculated, "+"), map(unmarked, items or [None]), 0)),
    "title": Function("string", STRING, lambda text: re.sub(
        r"(?<![\w\x80-\U0010ffff])\w", lambda letter: in_case(str.title, letter[0]), text)),
    "transpose": Function("map", collection_type(Map, STRINGS), transposed),
    "trim": Function("string string", STRING, str.strip),
    "trimprefix": Function("string string", STRING, str.removeprefix),
    "trimspace": Function("string", STRING, str.strip),
    "trimsuffix": Function("string string", STRING, str.removesuffix),
    "upper": Function("string", STRING, partial(in_case, str.upper)),
    "urlencode": Function("string", STRING, encoded_url),
    "values": Function("map", ANY, lambda table: list_from(
        table, map(table.get, sorted(table)), getattr(table, "element", ANY)), "outline"),
    "yamldecode": Function("string", ANY, decode_yaml),
    "zipmap": Function("strings sequence", ANY, zipped, "outline")}
# These only move elements around, so a sensitive element does not make the others sensitive.
KEEPING_MARKS = {"coalesce", "coalescelist", "concat", "element", "flatten", "keys", "length",
                 "lookup", "merge", "one", "reverse", "slice", "values", "zipmap", *CASTS}
# The real tools can know the result of these, or its length, although an argument is partly known.
SEEING_MORE = {"alltrue", "anytrue", "contains", "keys", "matchkeys", "reverse", "sort",
               "setunion", "startswith", "templatefile", "templatestring"}


def found_above(directory: str, name: str) -> str:
    """Find ``name`` in a directory or its parents. Return its path, or "" if it is not found."""
    while not os.path.exists(os.path.join(directory, name)):
        if directory == os.path.dirname(directory):
            return ""
        directory = os.path.dirname(directory)
    return os.path.join(directory, name)


# The copies of git revisions, by their directory. They write a file only when it is asked for.
REVISIONS: "WeakValueDictionary[str, Revision]" = WeakValueDictionary()


class Files:
    """The files that expressions may read: regular ones, in the repository or in its modules."""

    def __init__(self, directory: str, top: str = "") -> None:
        self.directory = os.path.abspath(directory)  # where relative paths begin
        self.top = os.path.dirname(found_above(self.directory, ".git")) or top or self.directory
        self.work_tree = REVISIONS[self.top].top if self.top in REVISIONS else self.top
        self.roots = {self.top, self.work_tree}
        self.overlay = ""  # the directory of a unit, whose files Terragrunt copies over these
        self.made: list[str] = []  # the files that Terragrunt generates here
        self.asked: set[str] = set()  # the files and directories that expressions have named

    def path(self, name: str) -> str:
        """Return where a file really is, if it may be read."""
        written = os.path.join(self.directory, name)
        if is_inside(written, self.work_tree) and not is_inside(written, self.top):
            written = self.top + written[len(self.work_tree):]
        inside = os.path.relpath(written, self.directory)
        above = os.path.join(self.overlay, inside) if self.overlay and inside[:2] != ".." else ""
        for each in filter(None, (written, above)) if self.top in REVISIONS else ():
            REVISIONS[self.top].fetch(os.path.normpath(each))
        if os.path.isdir(above) and os.path.isdir(written) or any(
                inside == "." or is_inside(os.path.normpath(each), inside) for each in self.made):
            raise NotComputed
        written = above if os.path.exists(above) else written
        path = os.path.realpath(written)
        self.asked.update((os.path.normpath(written), path))
        if name.startswith("~") or ".git" in path.split(os.sep) or is_waiting(path) or not any(
                is_inside(path, os.path.realpath(root)) for root in self.roots):
            raise NotComputed
        return path

    def absolute(self, name: str) -> str:
        """Return the result of abspath(). In the copy of a revision, it names the work tree."""
        path = os.path.normpath(os.path.join(self.directory, name))
        return self.work_tree + path[len(self.top):] if is_inside(path, self.top) else path

    def content(self, name: str) -> bytes:
        """Return a file's content."""
        path = self.path(name)
        require(os.path.isfile(path), "a file that exists")
        check_size(os.path.getsize(path))
        return read_bytes(path)

    def encoded(self, form: str, name: str) -> str:
        """Return the result of a function such as filemd5()."""
        return encoded_bytes(form, self.content(name))

    def exists(self, name: str) -> bool:
        """Return the result of fileexists()."""
        require(not os.path.isdir(self.path(name)), "a file")
        return os.path.exists(self.path(name))

    def matching(self, directory: str, pattern: str) -> Value:
        """Return the result of fileset()."""
        fixed = os.path.dirname(re.split(r"[*?\[{]", pattern)[0])
        rest, found = pattern[len(fixed):].lstrip("/"), []
        start = self.path(f"{directory or '.'}/{fixed}")
        signs = {"**/": "(?:.*/)?", "**": ".*", "*": "[^/]*", "?": "[^/]", "{": "(?:", "}": ")",
                 ",": "|"}
        if re.search(r"\\|\.\.?/|[^/]\*\*|\*\*[^/]|\[!|(^|\})[^{]*,", rest) or rest.count("*") > 6:
            raise NotComputed
        form = re.sub(r"(\[[\w^-]+\])|\*\*/?|.", lambda piece: (
            piece[1] or signs.get(piece[0]) or re.escape(piece[0])), rest)
        for place, below, names in os.walk(start):
            inside = place[len(start):].replace(os.sep, "/")
            if "**" not in rest and inside.count("/") >= rest.count("/"):
                below.clear()
            if any(os.path.islink(os.path.join(place, name)) for name in below):
                raise NotComputed
            base = os.path.join(self.directory, directory)
            found += [os.path.relpath(f"{base}/{fixed}{inside}/{name}", base) for name in names
                      if re.fullmatch(form, f"{inside}/{name}"[1:])
                      and os.path.isfile(os.path.join(place, name))]
        return SetValue(sorted(found))

    def functions(self) -> dict[str, Function]:
        """Return the functions that look at files."""
        return {
            **{f"file{form}": Function("string", STRING, partial(self.encoded, form))
               for form in (*CHECKSUMS, "base64")},
            "abspath": Function("string", STRING, self.absolute),
            "file": Function("string", STRING, lambda name: self.content(name).decode()),
            "fileexists": Function("string", BOOL, self.exists),
            "fileset": Function("string string", SetValue(), self.matching)}


def is_inside(path: str, directory: str) -> bool:
    """Return whether a path is a directory itself or lies below it."""
    return os.path.join(path, "").startswith(os.path.join(directory, ""))


# --- evaluator ------------------------------------------------------------------------
# {"content": "see ${local_file.a.filename}"} and the values planned so far
#   ->  {"content": "see ./a.txt"}

Bound = Mapping[str, Value]  # the values of loop variables, and of "each" and "count"
UNBOUND: Bound = {}
ANY_ELEMENT = Unknown(origin=Origin("an element", resource="none"))  # it is in no result
# What Python raises in a corner that a function does not cover. The value is then not known.
CORNERS = (ValueError, TypeError, LookupError, AttributeError, ArithmeticError, OSError, re.error,
           SyntaxProblem)
KNOWN_BEFORE = {  # the attributes of built-in objects, which are known before anything runs
    "path": ("module", "root", "cwd"), "terraform": ("workspace", "applying"),
    "tofu": ("workspace", "applying")}


class Contents(NamedTuple):
    """How large a value is, and whether any part of it is unknown or sensitive."""

    size: int
    unknown: bool = False
    secret: bool = False


class Postponed(Exception):
    """Unwinds Python's stack when too many values wait for each other. See ``Work.remembered``."""


class Work:
    """What the evaluators of one stack share: the budget, and the values computed so far."""

    def __init__(self, steps: float = math.inf) -> None:
        self.steps = steps
        self.measured: dict[int, tuple[Value, Contents]] = {}  # keeps values, so no id is reused
        self.values: dict[Any, Value] = {}
        self.waiting: dict[Any, Callable[[], Value]] = {}  # the values being computed, in order
        self.depth = 0
        self.saw_secret = False  # whether the present operation has looked into a sensitive value
        self.doubts = 0  # counts operations that might fail if we had what is not in the files
        self.short_circuits = True  # before Terraform 1.12, false && unknown was unknown
        self.has_short_circuited = False

    def spend(self, steps: int) -> None:
        """Take steps from the budget, or raise LimitReached."""
        self.steps -= steps
        if self.steps < 0:
            raise LimitReached("Too much to compute", f"The limit is {MAX_STEPS:,} steps, and one"
                               " more for each character of the configuration.")

    def contents(self, value: Value) -> Contents:
        """Measure a value, or raise LimitReached. Each collection is gone through only once."""
        if isinstance(value, Sensitive):
            return self.contents(value.value)._replace(secret=True)
        if not isinstance(value, (dict, list)):
            return Contents(len(value) if isinstance(value, str) else 0, isinstance(value, Unknown))
        if id(value) not in self.measured:
            size, unknown, secret = ELEMENT_SIZE * len(value), False, False
            for item in [*value, *value.values()] if isinstance(value, dict) else value:
                if isinstance(item, str):
                    size += len(item)
                else:
                    inner = self.contents(item)
                    size += inner.size
                    unknown, secret = unknown or inner.unknown, secret or inner.secret
            check_size(size)
            self.spend(len(value) // 8)
            self.measured[id(value)] = value, Contents(size, unknown, secret)
        return self.measured[id(value)][1]

    def go_through(self, value: Value) -> None:
        """Pay for an operation that looks at the whole of a value."""
        self.spend(self.contents(value).size // (4 * ELEMENT_SIZE))

    def remembered(self, owner: object, name: str, compute: Callable[[], Value]) -> Value:
        """Return a named value, computing it only once. One that has an error is not known.

        A chain of locals can be longer than Python's stack is deep. So at some depth the stack is
        unwound, and the outermost call computes what was waiting, starting from the far end.
        """
        key = owner, name
        if key in self.values:
            return self.values[key]
        if key in self.waiting:
            return Unknown(origin=Origin(name, "depends on itself"))
        self.waiting[key] = compute
        if self.depth > 12:
            raise Postponed
        while key not in self.values:
            try:
                self.finish(next(reversed(self.waiting)))
            except Postponed:
                if self.depth:
                    raise
        return self.values[key]

    def finish(self, key: tuple[object, str]) -> None:
        """Compute a value that is waiting, apart from the operation that asked for it."""
        before = self.depth, self.saw_secret, self.doubts
        self.depth += 1
        try:
            self.values[key] = value_or_unknown(key[1], self.waiting[key])
            del self.waiting[key]
        finally:
            self.depth, self.saw_secret, self.doubts = before


def value_or_unknown(name: str, compute: Callable[[], Value]) -> Value:
    """Return what ``compute`` gives. If it fails, return an unknown value that says why."""
    try:
        return compute()
    except LimitReached as error:
        limit = error.diagnostics[0].detail.rstrip(".")
        return Unknown(origin=Origin(name, f"is too large. {limit}"))
    except MinigraphError:  # the message is left out, because it could quote a secret
        return Unknown(origin=Origin(name, "has an error that a real plan will explain"))
    except (RecursionError, *CORNERS):
        return Unknown(origin=Origin(name))


class Evaluator:
    """Evaluates arguments of the configuration, with the values planned or applied so far.

    There is a method ``compute_KIND`` for each kind of Expression. Subclasses differ in where
    ``resolve`` finds the value of a reference.
    """

    def __init__(self, cwd: str = "", work: Optional[Work] = None) -> None:
        self.values: Document = {}  # values by address; a missing address counts as unknown
        self.marks: dict[str, tuple[Path, ...]] = {}  # address -> the sensitive parts of its value
        self.known_before: Document = {
            "module": ".", "root": ".", "cwd": cwd, "workspace": "default"}
        self.work = work or Work()
        self.functions: dict[str, Function] = {}  # functions besides those in FUNCTIONS

    def learn(self, address: str, value: Value, sensitive: tuple[Path, ...]) -> None:
        """Store the value of an address, for the expressions that refer to it."""
        self.values[address] = value
        if sensitive:
            self.marks[address] = sensitive

    def resolve(self, part: Part) -> Value:
        """Evaluate one part of a template. The result is unknown if it cannot be computed."""
        if part is None or isinstance(part, str):
            return UNKNOWN if part is None else part
        if part.target in self.values:
            return follow(self.values[part.target], part.steps, part.text)
        if part.root in KNOWN_BEFORE and part.steps:
            return self.known_before.get(part.steps[0], UNKNOWN)
        return UNKNOWN

    def evaluate(self, value: Value, path: Path = (), bound: Bound = UNBOUND) -> Value:
        """Evaluate all templates in a value. On failure, ``error.trail`` locates the template."""
        if isinstance(value, str):
            try:
                return self.template(value, bound) if "{" in value else composed(value)
            except MinigraphError as error:
                error.trail = list(path)
                raise
        if isinstance(value, Repeated):
            twice = ConfigError("Duplicate argument", f'"{path[-1]}" is set twice.')
            twice.trail = [*path, 1]
            raise twice
        if isinstance(value, list):
            return [self.evaluate(item, (*path, at), bound) for at, item in enumerate(value)]
        return self.object(value, path, bound) if isinstance(value, dict) else value

    def template(self, text: str, bound: Bound = UNBOUND) -> Value:
        """Evaluate a template to a string. A lone expression such as "${a.b}" keeps its type."""
        parts = parse_template(text)
        if type(self) is Evaluator and len(parts) > 1 and None not in parts and not bound:
            return self.plain_text(parts)
        return self.compute(tree_of(text), bound)

    def plain_text(self, parts: Sequence[Part]) -> Value:
        """Join text and references. This skips the origins of unknowns, which "plan" never asks."""
        pieces = [part if isinstance(part, str) else stringify(self.resolve(part), part.text)
                  for part in parts if part]
        return joined_text(pieces) if Unknown not in map(type, pieces) else Unknown(STRING)

    def object(self, value: Document, path: Path = (), bound: Bound = UNBOUND) -> Value:
        """Evaluate the keys and values of an object. An unknown key makes the object unknown."""
        return object_of([self.evaluate(key, (*path, key), bound) for key in value],
                         [self.evaluate(value[key], (*path, key), bound) for key in value])

    def sensitive_paths(self, name: str, raw: Value) -> set[Path]:
        """Return the paths to the parts of an argument that refer to sensitive values."""
        found = set()
        for path, text, _ in templates_of((name,), raw) if self.marks else ():
            # If a key is computed, as in "${local.a}", mark the whole object as sensitive.
            cut = next((place for place, step in enumerate(path) if "{" in str(step)), None)
            for part in parse_template(text):
                if isinstance(part, Reference):
                    for mark in self.marks.get(part.target, ()):
                        shared = min(len(mark), len(part.steps))
                        if mark[:shared] == part.steps[:shared]:
                            found.add((*path, *mark[shared:])[:cut])
        return found

    def compute(self, node: Expression, bound: Bound = UNBOUND) -> Value:
        """Return the value of a tree. It is sensitive if any ``operand`` was."""
        if node.kind == "literal":
            return composed(node.value) if isinstance(node.value, str) else node.value
        work = self.work
        work.spend(1)
        outside, work.saw_secret = work.saw_secret, False
        try:
            value = getattr(self, f"compute_{node.kind}")(node, bound)
        except CORNERS:
            value = Unknown(STRING if node.kind == "template" else ANY)
            if node.kind == "call":
                value = Unknown(getattr(FUNCTIONS.get(node.value), "gives", ANY),
                                Origin(f"{node.value}()"))
            value.recipe = ("opaque", id(value))
        except InvalidValue:
            work.saw_secret |= outside  # that a secret causes an error tells something about it
            raise
        inner = value.value if isinstance(value, Sensitive) else value
        if isinstance(inner, (dict, list)):
            work.contents(inner)
        elif type(inner) is Unknown and not inner.origin.resource:
            work.doubts += 1
        is_secret, work.saw_secret = work.saw_secret, outside
        return Sensitive(inner) if is_secret else value

    def opened(self, value: Value, deeply: bool = False) -> Value:
        """Take the sensitive mark off a value, and put it on the result of the operation."""
        if isinstance(value, Sensitive):
            self.work.saw_secret, value = True, value.value
        if deeply and self.work.contents(value).secret:
            self.work.saw_secret, value = True, wholly_unmarked(value)
        return value

    def operand(self, node: Expression, bound: Bound) -> Value:
        """Return a value that an operation is going to look at."""
        return unmarked(self.opened(self.compute(node, bound)))

    def condition(self, node: Expression, bound: Bound) -> Value:
        """Return True, False or an unknown value."""
        value = self.operand(node, bound)
        require(value is not None, "true or false")
        return convert(value, BOOL)

    def compute_invalid(self, node: Expression, bound: Bound) -> Value:
        """Return an unknown value for a syntax error, which is reported when the file is read."""
        raise NotComputed

    def compute_written(self, node: Expression, bound: Bound) -> Value:
        """Return the value of a list or object that stands directly in a block."""
        return self.evaluate(node.value, (), bound)

    def compute_reference(self, node: Expression, bound: Bound) -> Value:
        """Return the value of a.b[0]."""
        whole = node.value.whole
        if whole[0] in bound:
            return follow(bound[whole[0]], whole[1:], node.value.text)
        return self.resolve(node.value)

    def compute_template(self, node: Expression, bound: Bound) -> Value:
        """Return the value of "a-${b}"."""
        text = joined_text([stringify(self.operand(part, bound), part.text) for part in node.parts])
        self.work.go_through(text)
        return text

    def compute_tuple(self, node: Expression, bound: Bound) -> Value:
        """Return the value of [a, b]."""
        return [self.compute(part, bound) for part in node.parts]

    def compute_object(self, node: Expression, bound: Bound) -> Value:
        """Return the value of { a = b }."""
        values = self.compute_tuple(node, bound)
        return object_of(values[::2], values[1::2])

    def compute_index(self, node: Expression, bound: Bound) -> Value:
        """Return the value of a[b]."""
        collection, key = (self.operand(part, bound) for part in node.parts)
        require(key is not None and collection is not None, "a value other than null")
        return follow(collection, [key])

    def compute_splat(self, node: Expression, bound: Bound) -> Value:
        """Return the value of a[*].b. A single value counts as a list of one."""
        collection, each = node.parts
        items = self.opened(self.compute(collection, bound))
        if type(items) is Unknown:
            result = unknown_from("splat", [items, each.text])
            return in_doubt(result) if items.not_null and items.sample != [] else result
        if unmarked(items) is None:
            require(not isinstance(sample_of(items), list), "a list that is not null")
            return []
        found = [self.compute(each, {**bound, "*": item})
                 for item in (in_order(items) if isinstance(items, list) else [items])]
        if isinstance(items, ListValue):
            return convert(found if each.parts else items, ANY_LIST)
        return LooseList(found) if isinstance(items, LooseList) else found

    def compute_element(self, node: Expression, bound: Bound) -> Value:
        """Return the element that a splat has reached."""
        return bound["*"]

    def compute_spread(self, node: Expression, bound: Bound) -> Value:
        """Return the list in f(list...)."""
        return self.compute(node.parts[0], bound)

    def compute_operator(self, node: Expression, bound: Bound) -> Value:
        """Return the value of a + b, a == b, !a and so on."""
        sign = node.value
        if sign in ("&&", "||"):
            return self.logical(node, bound)
        if sign == "!":
            return negated(self.condition(node.parts[0], bound))
        values = [self.operand(part, bound) for part in node.parts]
        if sign in ("==", "!="):
            if None not in values:
                values = [self.opened(value, deeply=True) for value in values]
                self.work.go_through(values[0])
                self.work.go_through(values[1])
            return are_equal(*values) if sign == "==" else negated(are_equal(*values))
        if len(values) == 2:
            return calculated(sign, *values)
        number, = values
        return number.copy_negate() if type(number) is Decimal else calculated("*", -1, number)

    def logical(self, node: Expression, bound: Bound) -> Value:
        """Return the value of && or ||. One side can decide it, even if the other one fails."""
        deciding, sides, failure = node.value == "||", [], None
        for part in node.parts:
            try:
                side = self.operand(part, bound)
            except InvalidValue as error:
                failure = error
                continue
            if side is None:
                raise NotComputed
            sides.append(convert(side, BOOL))
        is_late = any(isinstance(side, Unknown) and side.origin.resource for side in sides)
        if deciding in sides and (self.work.short_circuits or not is_late):
            self.work.has_short_circuited |= is_late
            return deciding
        if failure:
            raise failure if is_known(sides) else NotComputed
        return not deciding if is_known(sides) else unknown_from(node.value, sides, BOOL)

    def possible_result(self, node: Expression, bound: Bound) -> Value:
        """Return a result that a conditional may not choose. Its errors do not count."""
        before = self.work.doubts, self.work.saw_secret
        try:
            return self.compute(node, bound)
        except InvalidValue:
            return Unknown(STRING if node.kind == "template" else ANY)
        finally:
            self.work.doubts, self.work.saw_secret = before

    def compute_conditional(self, node: Expression, bound: Bound) -> Value:
        """Return the value of a ? b : c. The result that is not chosen still affects the type."""
        test, if_true, if_false = node.parts
        holds = self.condition(test, bound)
        if isinstance(holds, Unknown):
            results = [self.opened(self.possible_result(each, bound), deeply=True)
                       for each in (if_true, if_false)]
            self.work.go_through(results)
            return either_of(holds, *results)
        value = self.compute(if_true if holds else if_false, bound)
        other = self.possible_result(if_false if holds else if_true, bound)
        if other is None or type(value) is type(other) and type(value) in TYPES:
            return value
        self.work.go_through([value, other])
        found = convert_beside(value, [other])
        if any(each.origin.reason == NO_ORIGIN.reason for each in unknowns_in(other)):
            if (if_false if holds else if_true).kind not in ("reference", "index"):
                self.work.doubts += 1  # the two types may not fit together
            if not unknowns_in(value) and identity_of(found) != identity_of(value):
                raise NotComputed  # the other result may fail, and then it has no type
        return found

    def compute_for(self, node: Expression, bound: Bound) -> Value:
        """Return the value of [for ...], {for ...} or %{ for }."""
        source, test, key, _ = node.parts
        loop, collection = node.value, self.operand(source, bound)
        if not isinstance(collection, Unknown):
            if not collection and test is not ALWAYS:  # an error in the condition still counts
                self.condition(test, {**bound, loop.key: ANY_ELEMENT, loop.value: ANY_ELEMENT})
            is_keyed = loop.makes == "object"
            return self.looped(node, collection if is_keyed else in_order(collection), bound)
        result = unknown_from("for", [collection, node.text, id(self)])
        if not collection.origin.resource:  # a condition that is always false leaves nothing
            inner = {**bound, loop.key: UNKNOWN, loop.value: UNKNOWN}
            if self.opened(self.possible_result(test, inner)) is False:
                return self.looped(node, [], bound)
        elif operation_of(collection) == "toset":  # the real tools go through such a set
            if not isinstance(self.looped(node, SetValue(collection.recipe[1]), bound), Unknown):
                return in_doubt(result)
        return result

    def rounds(self, node: Expression, collection: Value,
               bound: Bound) -> Iterator[tuple[Value, Bound, Value]]:
        """Yield (key of the element, loop variables, value of the condition) for a "for"."""
        for key, item in pairs_of(collection):
            self.work.spend(1)
            inner = {**bound, node.value.key: key, node.value.value: item}
            yield key, inner, node.parts[1] is ALWAYS or self.condition(node.parts[1], inner)

    def looped(self, node: Expression, collection: Value, bound: Bound) -> Value:
        """Return what a "for" makes of a known collection."""
        _, _, key, value = node.parts
        makes, keys, items = node.value.makes, [], []
        for _, inner, is_kept in self.rounds(node, collection, bound):
            if is_kept is True:
                keys.append(stringify(self.operand(key, inner), "The key"))
                items.append(self.compute(value, inner) if is_known(keys[-1]) else UNKNOWN)
            elif is_kept is not False:
                keys.append(is_kept)
        if not is_known(keys):
            blamed = max(unknowns_in(keys), key=lambda each: bool(each.origin.resource))
            return unknown_from("for", [keys, node.text, id(self)], blamed=blamed)
        if makes == "template":
            return joined_text([self.opened(item) for item in items])
        if makes == "object":
            require(len(set(keys)) == len(keys), "another key for each element")
            return dict(zip(keys, items))
        groups: Document = {}
        for name, item in zip(keys, items):
            groups.setdefault(name, []).append(item)
        return groups if makes == "groups" else items

    def compute_call(self, node: Expression, bound: Bound) -> Value:
        """Return the value of f(a, b)."""
        name = node.value
        is_spread = bool(node.parts) and node.parts[-1].kind == "spread"
        if name in ("try", "can") and not is_spread:
            return self.attempt(node, bound)
        values = self.compute_tuple(node, bound)
        if is_spread:
            rest = self.opened(values.pop())
            if isinstance(rest, Unknown):
                return unknown_from(f"{name}...", self.opened([*values, rest], True), blamed=rest)
            require(isinstance(rest, list), "a list")
            values += in_order(rest)
        if name == "nonsensitive":
            return values[0].value if isinstance(values[0], Sensitive) else values[0]
        values = [self.opened(each, name not in KEEPING_MARKS) for each in values]
        try:
            return self.apply(name, values)
        except InvalidValue:
            if unknowns_in(values):  # the real tools may return an unknown before they notice
                raise NotComputed from None
            raise

    def attempt(self, node: Expression, bound: Bound) -> Value:
        """Return the value of try() or can(). If we cannot tell what fails, it is not known."""
        for part in node.parts:
            doubts = self.work.doubts
            try:
                value = self.compute(part, bound)
            except InvalidValue:
                continue
            unknowns = unknowns_in(value) if self.work.contents(value).unknown else []
            ids = [each.attribute("id") for each in unknowns  # a new object holds an unknown id
                   if isinstance(each, LazyObject) and each.is_resource]
            late = [each for each in unknowns + unknowns_in(ids) if each.origin.resource]
            if self.work.doubts > doubts or late:
                result = unknown_from(node.value, [self.opened(value, True), node.text],
                                      BOOL if node.value == "can" else ANY, late or unknowns)
                return in_doubt(result) if self.work.doubts > doubts else result
            if node.value == "try":
                return value
            self.opened(value)  # that it succeeds tells something about a secret
            return True
        require(node.value == "can", "an argument that succeeds")
        return False

    def apply(self, name: str, values: list[Value]) -> Value:
        """Call a function. The result is unknown if too little is known of its arguments."""
        function = self.functions.get(name) or FUNCTIONS.get(name)
        if name in ("templatefile", "templatestring"):
            function = Function("string map", ANY, partial(self.rendered, name), "outline")
        if function is None:
            return unknown_from(name, values, blamed=Unknown(origin=Origin(f"{name}()")))
        values = list(checked_arguments(function, values))
        if name not in ("length", "lookup", "element", "contains"):
            for value in values:
                self.work.go_through(value)
        blamed = [value for value in values if isinstance(value, Unknown)
                  or function.needs == "all" and self.work.contents(value).unknown]
        if blamed and function.needs != "nothing":
            result = unknown_from(name, values, function.gives, blamed)
            result.refined |= function.gives is ANY or name == "jsonencode"
            is_bare = all(isinstance(each, Unknown) and not each.recipe for each in values)
            if name in SEEING_MORE and not is_bare or name == "index" and is_known(values[1]):
                return in_doubt(result)
            return result
        found = function.run(*values)
        if isinstance(found, str):
            check_size(len(found))
            self.work.go_through(found)
            return composed(found)
        return found

    def rendered(self, name: str, template: str, variables: Document) -> Value:
        """Return the result of templatefile() or templatestring()."""
        text = self.apply("file", [template]) if name == "templatefile" else template
        tree = template_tree(text)
        if references_in(tree, frozenset(variables)):
            raise NotComputed
        return self.compute(tree, variables)


def object_of(keys: list[Value], values: list[Value]) -> Value:
    """Return an object. It is unknown or sensitive if one of its keys is."""
    if all(isinstance(key, str) for key in keys):
        return dict(sorted(dict(zip(keys, values)).items()))
    names = [stringify(unmarked(key), "The key") for key in keys]
    found = object_of(names, values) if is_known(names) else unknown_from(
        "object", [names, values], blamed=names)
    return Sensitive(found) if holds_secret(keys) else found


def negated(value: Value) -> Value:
    """Return the result of the operator "!"."""
    return unknown_from("!", [value], BOOL) if isinstance(value, Unknown) else not value


def either_of(holds: Unknown, one: Value, other: Value) -> Value:
    """Return the value of a conditional whose condition is unknown."""
    sides = [unmarked(one), unmarked(other)]
    unknowns = unknowns_in(sides)
    is_typed = all(each.sample is not None for each in unknowns)
    kind = common_type([one, other]) if is_typed else ANY
    if not unknowns and identity_of(one) == identity_of(other):
        if not holds.origin.resource or type(sides[0]) in (int, Decimal, type(None)):
            return convert(one, kind)
    result = unknown_from("?", [holds, *sides], kind, holds)
    result.not_null = all(getattr(side, "not_null", side is not None) for side in sides)
    result.refined = kind != STRING or bool(unknowns)
    lengths = [len(side) for side in sides if isinstance(side, (list, dict))]
    is_alike = len(lengths) == 2 and len(set(lengths)) == 1
    is_open = any(isinstance(side, Unknown) and not side.origin.resource for side in sides)
    return in_doubt(result) if is_alike or is_open else result


# --- inputs ---------------------------------------------------------------------------
# TF_VAR_zones=2 minigraph order -var=zones=3  ->  Inputs.variables {"zones": Given("3", "-var")}

VARIABLE_FILE = lazy_pattern(r"(?!.*(example|sample|template)\.).*\.tfvars(\.json)?")
READ_ALWAYS = lazy_pattern(r"terraform\.tfvars(\.json)?|.*\.auto\.tfvars(\.json)?")
NOT_GIVEN = "has no value: pass it with -var or -var-file"


class Settings(NamedTuple):
    """A parsed file such as a.tfvars or terragrunt.hcl, with its syntax error if it has one."""

    body: Body
    text: str = ""
    problem: Optional[SyntaxProblem] = None


def read_settings(path: str) -> Settings:
    """Return the settings in a file, or no settings and the reason why it cannot be read."""
    try:
        return parsed_settings(read_bytes(path), path)
    except (OSError, ValueError) as error:  # a ValueError means that the name holds a NUL
        return Settings({}, "", SyntaxProblem(0, f"File cannot be read: {reason_of(error)}"))


@functools.lru_cache(maxsize=None)  # many stacks read the same file
def parsed_settings(data: bytes, path: str) -> Settings:
    """Parse the content of a file of settings."""
    text = data.decode(encoding_of(data), "replace").removeprefix("\ufeff")
    try:
        if encoding_of(data) != "utf-8":
            return Settings({}, text, encoding_problem(data))
        if path.endswith(".json"):
            body = read_json(text)
            if not isinstance(body, dict):
                raise SyntaxProblem(0, "Expected a JSON object")
            return Settings(body, text)
        check_characters(text)
        body, end = native_body(f"{text}\n}}", 0, path, "\n")  # a file is like the body of a block
        if end <= len(text):
            raise SyntaxProblem(end - 1, 'Unexpected "}"', "Remove it, or open the block above.")
        return Settings(body, text)
    except SyntaxProblem as problem:
        problem.position = max(0, min(problem.position, len(text)))
        return Settings({}, text, problem)
    except RecursionError:
        return Settings({}, text, SyntaxProblem(0, "Nested too deeply"))


class Given(NamedTuple):
    """The value of a root variable, and where it comes from."""

    value: Value
    source: str  # such as "-var" or "prod.tfvars"
    is_text: bool = False  # whether the type of the variable decides how to read the value
    file: Optional[Block] = None  # the file that sets it, with an argument for each variable


class Inputs:
    """What a root module gets from outside. What is added later takes precedence."""

    def __init__(self, directory: str, top: str = "") -> None:
        self.directory, self.files = directory or ".", Files(directory, top)
        self.variables: dict[str, Given] = {}
        self.others: Optional[Origin] = None  # set if any other variable may have a value too
        self.workspace = selected_workspace(directory)
        self.sources: dict[str, str] = {}  # the text of each file of variables
        self.unchosen: list[str] = []  # the files that only a -var-file would bring in
        self.options: Sequence[tuple[str, str]] = ()  # the -var and -var-file that were given
        self.chosen = {"-var"}  # the sources that the command line names
        self.problems: list[Diagnostic] = []
        self.objects: Mapping[str, Document] = {}  # the attributes of objects, if a plan has them
        self.generated: dict[str, str] = {}  # the files that Terragrunt adds to the root module

    def give_up(self, reason: str) -> None:
        """Note that something which we cannot read may set any variable."""
        self.variables, self.others = {}, Origin("", reason)

    def add_usual(self, options: Sequence[tuple[str, str]] = ()) -> "Inputs":
        """Add the environment, the files that are always read, and then -var and -var-file."""
        for name, text in os.environ.items():
            if name.startswith("TF_VAR_"):
                self.variables[name[len("TF_VAR_"):]] = Given(text, name, True)
        names = variable_files(self.directory)
        always = [name for name in names if READ_ALWAYS.fullmatch(name) and os.sep not in name]
        paths = {name: name for name in always}
        for name in os.listdir(self.files.directory) if self.files.overlay else ():
            if READ_ALWAYS.fullmatch(name):  # it is in the module of a unit
                path = os.path.join(self.files.directory, name)
                paths.setdefault(name, os.path.relpath(path, self.directory))
        for name in sorted(paths, key=lambda name: (".auto." in name, name)):
            self.add_file(paths[name])
        above = os.path.dirname(os.path.abspath(self.directory))
        shared = [os.path.join("..", name) for name in os.listdir(above) if ".tfvars" in name] if (
            is_inside(above, self.files.top) and os.path.isdir(above)) else []
        names += sorted(shared) if shared and not configuration_files(above) else []
        for name in () if "var-file" in dict(options) else names:
            if name not in always and VARIABLE_FILE.fullmatch(name):
                self.leave_open(name)
        for option, text in options:
            name, equals, value = text.partition("=")
            if option == "var-file":
                self.chosen.add(text)
                self.add_file(text)
            elif not equals or not is_name(name):
                raise ConfigError("Invalid -var option", "Write it as -var=NAME=VALUE.")
            else:
                self.variables[name] = Given(value, "-var", True)
        return self

    def leave_open(self, name: str) -> None:
        """Treat a file's variables as unknown, because the user may or may not choose it."""
        self.unchosen.append(name)
        settings = read_settings(os.path.join(self.directory, name))
        reason = f"depends on the file that you choose, as with -var-file={self.unchosen[0]}"
        if settings.problem:
            self.give_up(reason)
        for key in settings.body:
            self.variables[key] = Given(Unknown(origin=Origin(f"var.{key}", reason)), "")

    def add_file(self, name: str) -> None:
        """Add a file of variables. An error never quotes it, because it may hold secrets."""
        path = os.path.join(self.directory, name)
        body, text, problem = read_settings(path)
        self.sources[name] = text
        file = Block(name, "file", body, Spot(name))
        for key, written in body.items():
            value = written if name.endswith(".json") else constant_value(written)
            self.variables[key] = Given(value, name, False, file)
            if value is UNKNOWN:
                problem = SyntaxProblem(spot_inside(file, (key,)).at, f'"{key}" must be a valid'
                                        " value, without references or function calls")
        if problem:
            line = f":{place_of(Spot(name, problem.position), text).line}" if text else ""
            if os.path.exists(path) or name in self.chosen:  # a link may wait for a private file
                self.problems.append(Diagnostic(
                    "Invalid file of variables", f"{name}{line}: {problem.summary}."))
            self.give_up(f"may be set in {name}, and that file cannot be read")
            if name in self.chosen:
                raise ConfigError(self.problems)

    def place(self, name: str, steps: Path = ()) -> str:
        """Return where a variable, or a part of it, is set: "prod.tfvars:3" or "-var"."""
        given = self.variables[name]
        if given.file is None:
            return given.source
        spot = spot_inside(given.file, (name, *steps))
        return f"{given.source}:{place_of(spot, self.sources[given.source]).line}"


def selected_workspace(directory: str) -> str:
    """Return the name of the workspace that is selected, or "" if none is."""
    file = os.path.join(directory, os.environ.get("TF_DATA_DIR") or ".terraform", "environment")
    name = os.environ.get("TF_WORKSPACE", "")
    if name or not os.path.isfile(file):
        return name
    return read_bytes(file).decode("utf-8", "replace").strip()


def variable_files(directory: str, endings: tuple[str, ...] = (".tfvars", ".tfvars.json")
                   ) -> list[str]:
    """Return the .tfvars files of a stack, also in folders like env/ that are not stacks."""
    found = []
    for place, below, names in os.walk(directory):
        inside = place[len(directory):].strip(os.sep)
        if inside and any(re.search(rf"{CONFIG_FILE}\Z|^terragrunt", name) for name in names):
            below.clear()
            continue
        below[:] = [name for name in below if not name.startswith(".") and name != "node_modules"
                    and inside.count(os.sep) < 2]
        found += [os.path.join(inside, name) for name in names if name.endswith(endings)]
    return sorted(found)


def constant_value(written: Value) -> Value:
    """Return a value that must not use names or functions, or UNKNOWN if it is no such value."""
    nodes = nodes_in(tree_of(written))
    has_loop = any(node.kind == "for" for node in nodes)
    if any(node.kind in ("call", "invalid") or node.kind == "reference" and not has_loop
           for node in nodes):
        return UNKNOWN
    return value_or_unknown("a value", partial(Evaluator(work=Work(MAX_STEPS)).evaluate, written))


def type_tree(variable: Block) -> Expression:
    """Return the tree of a variable's type, which a JSON file writes without ${ }."""
    written = str(variable.body.get("type", "any"))
    return tree_of(written if written.startswith("${") else f"${{{written}\n}}")


def type_in(node: Expression) -> Value:
    """Return the type that an expression such as list(string) names."""
    if node.kind == "reference":
        return {"string": STRING, "number": NUMERIC, "bool": BOOL, "any": ANY, "list": ANY_LIST,
                "map": ANY_MAP}[node.text]
    inner = node.parts[0]
    if node.value == "optional":
        return type_in(inner)
    if node.value == "tuple":
        return [type_in(part) for part in inner.parts]
    if node.value != "object":
        form = {"list": ListValue, "set": SetValue, "map": Map}[node.value]
        return collection_type(form, type_in(inner))
    kind = ObjectType()
    kind.defaults = {}
    for key, part in zip(inner.parts[::2], inner.parts[1::2]):
        kind[key.value] = type_in(part)
        if part.value == "optional":
            kind.defaults[key.value] = (
                Evaluator(work=Work(MAX_STEPS)).compute(part.parts[1]) if part.parts[1:] else None)
    return kind


def is_set(block: Block, flag: str, default: bool = False) -> bool:
    """Return the value of a flag such as ``sensitive``."""
    return block.body.get(flag, default) in (True, "true")


def given_value(given: Given, variable: Block) -> Value:
    """Return what a variable is given. A text is an expression, unless the type is a plain one."""
    is_plain = "type" not in variable.body or (
        type_tree(variable).text in ("string", "number", "bool"))
    if not given.is_text or not is_known(given.value) or holds_secret(given.value):
        return given.value
    if is_plain and unmarked(given.value) is None:
        raise NotComputed  # a plain variable may get the text "null" from Terragrunt
    if not isinstance(given.value, str):  # Terragrunt passes it as JSON
        return encode_json(wholly_unmarked(given.value)) if is_plain else given.value
    if is_plain:
        return given.value
    value = constant_value(f"${{{given.value}\n}}")
    require(value is not UNKNOWN, 'a value such as ["a"] or { a = 1 }')
    return value


# --- instances of modules and blocks --------------------------------------------------
# count = var.zones, with zones = 2  ->  {"aws_subnet.a": ["aws_subnet.a[0]", "aws_subnet.a[1]"]}

SINGLE = {None: None}  # the instances of a block without count or for_each
SOME_KEY = Unknown()  # stands for any instance of a block
# Without schemas, only these attributes are sure to be unknown until their object exists.
SURELY_COMPUTED = (
    r".*\.(id|arn|self_link|unique_id|(invoke|qualified|execution)_arn|arn_suffix)"
    r"|aws_\w+\.(dns_name|(private|public)_(ip|dns)|endpoint|default_\w+_id|main_route_table_id)"
    r"|aws_route53_zone\.(zone_id|name_servers)|aws_kms_key\.key_id"
    r"|random_\w+\.(result|hex|dec|b64_\w+)|tls_\w+\.(public|private)_key_(pem|openssh)"
    r"|google_project\.number|azurerm_user_assigned_identity\.(principal|client)_id")
KNOWN_EARLY = ("time_static.", "time_offset.", "time_rotating.")  # their id can be in the plan


def argument_names(body: Body) -> set[str]:
    """Return the names of a block's arguments and inner blocks, dynamic ones too."""
    return {*body, *(found.labels[0] for found in nested_blocks(body, "dynamic", 1))}


def ignored_arguments(body: Body) -> set[str]:
    """Return the arguments in ignore_changes: they change only if the object is replaced."""
    listed = settings_of(body, "lifecycle").get("ignore_changes", [])
    if not isinstance(listed, list):
        return set(body)
    return {reference.whole[0] for reference in map(address_in, listed) if reference}


def repetition_of(block: Block) -> Path:
    """Return the path of the count, for_each or lifecycle.enabled of a block, or ()."""
    for name in ("count", "for_each"):
        if name in block.body:
            return (name,)
    for _, settings, path in nested_blocks(block.body, "lifecycle"):
        if "enabled" in settings:
            return (*path, "enabled")
    return ()


class ModuleInstance(Evaluator):
    """Evaluates one instance of a module from the files. A value is computed when it is needed."""

    def __init__(self, config: Config, inputs: Inputs, parent: Optional["ModuleInstance"] = None,
                 call: Optional[Block] = None, key: Value = None) -> None:
        super().__init__(work=parent.work if parent else Work(MAX_STEPS + sum(
            map(len, [*config.sources.values(), *inputs.sources.values()]))))
        self.config, self.inputs = config, inputs
        self.parent, self.call, self.key = parent, call, key
        self.prefix: str = f"{parent.address_of(call, key)}." if parent and call else ""
        self.functions = parent.functions if parent else inputs.files.functions()
        self.children: dict[tuple[str, Value], ModuleInstance] = {}
        unselected = Unknown(STRING, Origin(
            "terraform.workspace", "is known only if you select a workspace or set TF_WORKSPACE"))
        self.known_before.update(module=config.directory or ".", cwd=inputs.files.absolute("."),
                                 workspace=inputs.workspace or unselected)

    def address_of(self, block: Block, key: Value = None) -> str:
        """Return the full address of an instance of a block in this module."""
        return self.prefix + block.address + ("" if key is SOME_KEY else key_text(key))

    def remembered(self, name: str, compute: Callable[..., Value], *arguments: Value) -> Value:
        """Return a value of this module, which is computed only once."""
        return self.work.remembered(self, self.prefix + name, partial(compute, *arguments))

    def resolve(self, part: Part) -> Value:
        """Return the value of a reference."""
        if not isinstance(part, Reference) or part.root in KNOWN_BEFORE:
            return super().resolve(part)
        block = declared(self.config, part)
        if block is None and part.root == "var":  # a generated file may declare it
            block = Block(part.target, "variable", {}, Spot(""))
        if block is None:
            return Unknown(origin=Origin(self.prefix + part.text, "is not declared"))
        return follow(self.value_of(block), part.steps, part.text)

    def value_of(self, block: Block) -> Value:
        """Return the value of a local, a variable, an output, a resource or a module call."""
        return self.remembered(block.address, self.block_value, block)

    def block_value(self, block: Block) -> Value:
        """Compute what ``value_of`` returns."""
        name = block.address.partition(".")[2]
        if block.kind == "local":
            return self.argument(block, (name,))
        if block.kind in ("variable", "output"):
            value = self.variable(block, name) if block.kind == "variable" else (
                convert(self.argument(block, ("value",)), type_in(type_tree(block))))
            is_secret = is_set(block, "sensitive") or is_set(block, "ephemeral")
            return as_sensitive(value) if is_secret else value
        keys = self.instances(block)
        if isinstance(keys, Unknown):
            return in_doubt(unknown_from("instances", [keys, self.address_of(block)]))
        read = self.output if block.kind == "module" else self.attribute
        objects = {key: LazyObject(self.address_of(block, key), partial(read, block, key),
                                   block.kind == "resource") for key in keys}
        if "count" in block.body:
            return list(objects.values())
        return objects if "for_each" in block.body else objects.get(None)

    def argument(self, block: Block, path: Path, key: Value = None) -> Value:
        """Return the value of an argument in one instance of a block."""
        written, rest = written_part(block.body, path)
        return None if rest else self.compute(tree_of(written), self.bound_in(block, key))

    def known_argument(self, block: Block, path: Path, key: Value = None) -> Value:
        """Like ``argument``, but a value that has an error is unknown."""
        return value_or_unknown(self.address_of(block, key) + steps_text(path),
                                partial(self.argument, block, path, key))

    def variable(self, block: Block, name: str) -> Value:
        """Return the value of a variable, converted to its type."""
        value = default = Unknown(origin=Origin(self.address_of(block), NOT_GIVEN))
        if "default" in block.body:
            is_json = block.spot.file.endswith(".json")  # there, a default is not a template
            value = default = block.body["default"] if is_json else (
                self.argument(block, ("default",)))
        if self.parent and self.call:
            if name in self.call.body:
                value = self.parent.argument(self.call, (name,), self.key)
        elif name in self.inputs.variables:
            value = given_value(self.inputs.variables[name], block)
        elif self.inputs.others:
            value = Unknown(origin=self.inputs.others._replace(name=block.address))
        if not is_set(block, "nullable", True) and value is not default:
            value = or_default(value, default)
        if "type" in block.body:
            self.work.go_through(value)
        return convert(value, type_in(type_tree(block)))

    def has_default(self, block: Block) -> bool:
        """Return whether the value of a variable equals its default."""
        def compare() -> bool:
            default = convert(self.argument(block, ("default",)), type_in(type_tree(block)))
            return bool(identity_of(default) == identity_of(self.value_of(block)))
        return "default" in block.body and self.remembered(f"{block.address}=", compare) is True

    def instances(self, block: Block) -> Value:
        """Return {key: each.value} for the instances of a block, or an unknown value."""
        path = repetition_of(block)
        if not path:
            return SINGLE
        return self.remembered(f"{block.address}.{path[-1]}", self.expanded, block, path)

    def expanded(self, block: Block, path: Path) -> Value:
        """Compute what ``instances`` returns. ``path`` leads to count, for_each or enabled."""
        marked = self.argument(block, path)
        value = unmarked(marked)
        if isinstance(value, Unknown):
            return value
        require(value is not None, "a value other than null")
        if path[-1] == "enabled":
            return SINGLE if convert(value, BOOL) else {}
        count = whole_value(value) if path[-1] == "count" else len(value)
        require(count >= 0, "a count that is not negative")
        if count > MAX_INSTANCES:
            raise LimitReached("Too many instances", f"The limit is {MAX_INSTANCES:,} instances.")
        self.work.spend(count)
        if path[-1] == "count":
            return dict.fromkeys(range(count))
        if marked is not value:
            return Unknown(origin=Origin(f"a key of {self.address_of(block)}", "may be a secret"))
        if isinstance(value, dict):
            return dict(pairs_of(value))
        require(isinstance(value, (SetValue, LooseList)) or value == [], "a map or a set")
        if not is_known(value):
            return unknown_from("toset", [value])
        require(all(isinstance(item, str) for item in value), "a set of strings")
        return dict(zip(value, value))

    def bound_in(self, block: Block, key: Value) -> Bound:
        """Return the values of ``each`` and ``count`` in one instance of a block."""
        if key is None:
            return UNBOUND
        instances = self.instances(block)
        if key is not SOME_KEY:
            value = as_map(instances).get(key, UNKNOWN)
        else:
            source = self.remembered(f"{block.address}[*]", self.argument, block,
                                     repetition_of(block))
            blamed = in_doubt(instances) if isinstance(instances, Unknown) else UNKNOWN
            key = unknown_from("each.key", [source], blamed=blamed)
            value = key if isinstance(sample_of(source), SetValue) else (
                unknown_from("each.value", [source], blamed=blamed))
        return {"each": {"key": key, "value": value}, "count": {"index": key}}

    def keys_of(self, block: Block) -> list[Value]:
        """Return the keys of a block's instances, or [SOME_KEY] if they are not known."""
        instances = self.instances(block)
        return [SOME_KEY] if isinstance(instances, Unknown) else list(instances)

    def child(self, call: Block, key: Value) -> Optional["ModuleInstance"]:
        """Return an instance of a called module, or None if it is missing or calls itself."""
        config = self.config.modules.get(call.address)
        if (call.address, key) not in self.children:
            if config is None or any(config is module.config for module in self.outwards()):
                return None
            self.children[call.address, key] = ModuleInstance(config, self.inputs, self, call, key)
        return self.children[call.address, key]

    def outwards(self) -> Iterator["ModuleInstance"]:
        """Yield this module and those around it, the root module last."""
        module: Optional[ModuleInstance] = self
        while module:
            yield module
            module = module.parent

    def calls_around(self) -> list[Block]:
        """Return the module blocks that lead to this module, the innermost first."""
        return [module.call for module in self.outwards() if module.call]

    def inwards(self) -> list["ModuleInstance"]:
        """Return this module and the instances of all modules in it, as far as the budget goes."""
        found = [self]
        for module in found:  # the list grows in the loop
            for address, config in module.config.modules.items():
                call = module.config.blocks[address]
                keys = module.keys_of(call)
                if config and len(keys) > 1 and (address, keys[-1]) not in module.children:
                    cost = len(keys) * (20 + len(config.blocks) // 4)
                    if cost > self.work.steps:
                        keys = [SOME_KEY]
                    else:
                        self.work.steps -= cost
                found += filter(None, (module.child(call, key) for key in keys))
                if len(found) > MAX_INSTANCES:
                    raise LimitReached("Too many modules", f"The limit is {MAX_INSTANCES:,}"
                                       " instances of modules. Make a count or for_each smaller.")
        return found

    def doubt(self) -> Optional[Unknown]:
        """Return why it is not known which instances this module has, or None if it is known."""
        for module in self.outwards():
            if module.key is SOME_KEY and module.parent and module.call:
                found = module.parent.instances(module.call)
                return found if isinstance(found, Unknown) else Unknown(origin=Origin(
                    module.prefix[:-1], f"is too large. The limit is {MAX_STEPS:,} steps"))
        return None

    def output(self, call: Block, key: Value, name: str) -> Value:
        """Return an output of a called module."""
        child = self.child(call, key)
        if child is None or child.config.incomplete:
            return Unknown(origin=Origin(f"{self.address_of(call, key)}.{name}",
                                         'comes from a module that "terraform init" has to fetch'))
        if f"output.{name}" not in child.config.blocks:
            if child.config.is_excerpt:
                raise NotComputed
            raise MissingElement({}, name, call.address)
        return child.value_of(child.config.blocks[f"output.{name}"])

    def attribute(self, block: Block, key: Value, name: str) -> Value:
        """Return an attribute of a resource or data source."""
        return self.remembered(f"{block.address}{key_text(key)}.{name}", self.planned_attribute,
                               block, key, name)

    def planned_attribute(self, block: Block, key: Value, name: str) -> Value:
        """Compute what ``attribute`` returns, as the first plan of the stack would see it."""
        address, kind = self.address_of(block, key), block.address.rpartition(".")[0]
        origin = Origin(f"{address}.{name}", "only the provider knows")
        if name in self.inputs.objects.get(address, ()):
            value = self.inputs.objects[address][name]
            if isinstance(value, float):
                return read_number(repr(value))
            return LooseList(value) if isinstance(value, list) else value
        if name in block.body:
            if isinstance(block.body[name], NestedBlocks) or name in ignored_arguments(block.body):
                return Unknown(origin=origin)
            value = self.argument(block, (name,), key)
            if kind == "terraform_data":
                return value
            return Unknown(origin=origin) if unmarked(value) is None else loosely_typed(value)
        if block.kind == "data":
            delay = self.remembered(f"{block.address}{key_text(key)} (delay)", self.delay, block,
                                    key)
            return Unknown(origin=delay.origin._replace(name=origin.name))
        is_copy = f"{kind}.{name}" == "terraform_data.output" and (
            type(sample_of(self.attribute(block, key, "input"))) in TYPES)
        if (not self.is_created(block) or block.address.startswith(KNOWN_EARLY)
                or not (is_copy or re.fullmatch(SURELY_COMPUTED, f"{kind}.{name}"))):
            return Unknown(origin=origin)
        value = Unknown(ANY if name in ("result", "output", "name_servers") else STRING,
                        origin._replace(reason="is unknown until apply", resource=address))
        value.not_null = f"{kind}.{name}" == "terraform_data.id"
        return value

    def is_created(self, block: Block) -> bool:
        """Return whether a first plan creates the objects of a block, instead of importing them."""
        *_, root = self.outwards()
        return block.kind == "resource" and (
            without_keys(self.address_of(block)) not in root.imported)

    @functools.cached_property
    def imported(self) -> set[str]:
        """The resources that the import blocks of this module name."""
        return {block.address for block in self.config.others if block.kind == "import"}

    def creates_any(self, block: Block) -> bool:
        """Return whether a resource or a module call is sure to create an object."""
        keys = [key for key in self.keys_of(block) if key is not SOME_KEY]
        children = filter(None, (self.child(block, key) for key in keys))
        return bool(keys) and self.is_created(block) or any(
            child.creates_any(inner) for child in children
            for inner in child.config.of_kind("resource", "module"))

    def waits_of(self, block: Block) -> Iterator[tuple["ModuleInstance", Use]]:
        """Yield the references that delay a data source while what they name has changes."""
        holder: Optional[Block] = block
        for module in self.outwards():
            for use in module.config.uses.get(holder.address, ()) if holder else ():
                if use.explicit or holder is block and use.reference.root == "resource":
                    yield module, use
            holder = module.call

    def delay(self, block: Block, key: Value) -> Unknown:
        """Return the result of a data source, with the reason if a first plan cannot read it.

        It has to wait if it names a new resource, if depends_on around it does, or if one of its
        arguments is unknown until apply.
        """
        late = "is not read until apply"
        for module, use in self.waits_of(block):
            target = declared(module.config, use.reference)
            if target and module.creates_any(target):
                return Unknown(origin=Origin("", late, module.address_of(target), use))
        for name in block.body:
            if name not in ("count", "for_each", "depends_on", "provider", "lifecycle", "dynamic"):
                for each in unknowns_in(self.known_argument(block, (name,), key)):
                    if each.origin.resource:
                        return Unknown(origin=each.origin._replace(reason=late))
        return Unknown(origin=Origin("", "is read during the plan"))


def root_instance(config: Config) -> ModuleInstance:
    """Return an evaluator for a root module, with the inputs that it was loaded with."""
    return ModuleInstance(config, config.inputs or Inputs(""))


def input_problems(root: ModuleInstance) -> list[Diagnostic]:
    """Return an error for each value from outside that the real tools would refuse."""
    found = list(root.inputs.problems)
    for name, given in root.inputs.variables.items():
        block = root.config.blocks.get(f"var.{name}")
        if block is None and given.source == "-var" and not root.config.incomplete:
            names = [each.address[len("var."):] for each in root.config.of_kind("variable")]
            found.append(Diagnostic(f'There is no variable "{name}"', "-var sets it, but the root"
                                    f" module does not declare it.{did_you_mean(name, names)}"))
        try:
            with suppress(LimitReached, *CORNERS):
                if block:
                    root.variable(block, name)
        except InvalidValue as error:
            found.append(Diagnostic(f"Invalid value for var.{name}", f"{root.inputs.place(name)}:"
                                    f" {error.diagnostics[0].detail}."))
    return found


# Maps each block to the addresses of its instances, or to the unknown value that hides them.
Instances = dict[str, Union[list[str], Unknown]]


def instances_of(root: ModuleInstance) -> Instances:
    """Return the instances of all resources and missing modules, except in modules that are off."""
    found: Instances = {}
    for module in root.inwards():
        prefix, doubt = without_keys(module.prefix), module.doubt()
        for block in module.config.of_kind("module", "action", *RESOURCES):
            if module.config.modules.get(block.address):
                continue
            keys, listed = module.instances(block), found.setdefault(prefix + block.address, [])
            if isinstance(listed, Unknown) or not keys:
                continue
            if doubt or isinstance(keys, Unknown):
                found[prefix + block.address] = doubt or keys
            else:
                listed += [module.address_of(block, key) for key in keys]
    return found


# --- where a value comes from ---------------------------------------------------------
# count = local.on ? 1 : 0  ->  local.on  ->  var.backups  ->  false (terraform.tfvars:3)

PASSING_ON = ("sensitive", "nonsensitive", "jsonencode", *CASTS)  # these keep a value's parts


class Term(NamedTuple):
    """An expression in one instance of a block. ``steps`` select the part of it that matters."""

    module: ModuleInstance
    block: Block
    key: Value
    path: Path  # where the expression's argument is in the block
    node: Expression
    steps: Path = ()
    bound: Bound = UNBOUND
    loops: Mapping[str, Any] = {}  # the Term that gives each loop variable its value
    within: Path = ()  # the keys of the objects around the node, inside its argument

    @property
    def value(self) -> Value:
        """The value of the part that matters, or None if the expression has no such part."""
        def compute() -> Value:
            if self.node.kind == "given":
                whole = self.module.value_of(self.block)
            else:
                is_encoded = self.steps and self.calls("jsonencode")
                whole = self.module.compute(self.node.parts[0] if is_encoded else self.node,
                                            self.bound)
            with suppress(InvalidValue):
                return follow(whole, self.steps)
            return None
        return value_or_unknown("an expression", compute)

    @property
    def name(self) -> str:
        """What the argument is called: local.tags.Owner, var.zones or module.net.cidr."""
        is_named = self.block.kind in ("local", "output", "variable")  # var.a, not var.a.default
        steps = self.path[1:] if is_named else self.path
        return without_keys(self.module.address_of(self.block)) + steps_text(steps + self.within)

    @property
    def spot(self) -> Spot:
        """Where the expression is written."""
        spot = spot_inside(self.block, self.path)
        text, node = self.module.config.sources.get(spot.file, ""), self.node
        code = node.source[len("${"):node.end]  # the ${ may not be in the file
        start = text.find(code, spot.at) if "\n" in code else -1
        return spot if start < 0 else spot._replace(at=start + max(0, node.start - len("${")))

    @property
    def place(self) -> str:
        """The file and line of the expression, or the option that gives the value."""
        name = self.block.address[len("var."):]
        place = self.module.inputs.place(name, self.steps) if self.node.kind == "given" else ""
        if place not in ("", "the plan"):
            return place
        return self.module.config.line_of(self.spot)

    @property
    def identity(self) -> tuple[Any, ...]:
        """Something hashable that is equal for equal terms."""
        rounds = tuple(loop.steps for loop in self.loops.values())
        return (id(self.module), self.block.address, self.key, self.path, self.node.kind,
                self.node.source, self.node.start, self.node.end, self.steps, rounds)

    def calls(self, *names: str) -> bool:
        """Return whether the expression is a call of one of these functions."""
        return self.node.kind == "call" and self.node.value in names and bool(self.node.parts)

    def part(self, node: Expression, *steps: Any) -> "Term":
        """Return the term of a node inside this one."""
        return self._replace(node=node, steps=steps)

    def member(self, step: Any, *steps: Any) -> "Term":
        """Return the term of an element of a written list or object."""
        return self._replace(path=(*self.path, step), node=tree_of(self.node.value[step]),
                             steps=steps)


def term_at(module: ModuleInstance, block: Block, path: Path, key: Value = None) -> Term:
    """Return the term of an argument. ``path`` may go on into its value."""
    written, rest = written_part(block.body, path)
    return Term(module, block, key, path[:len(path) - len(rest)], tree_of(written), rest,
                module.bound_in(block, key))


def definitions_of(term: Term) -> list[Term]:
    """Return the terms that define what a reference names. A computed attribute has none."""
    module, reference = term.module, term.node.value
    root, steps = reference.whole[0], [*reference.whole[1:], *term.steps]
    if f"{root}.value" in term.loops and steps[:1] == ["value"]:  # it is in a dynamic block
        root, steps = f"{root}.value", steps[1:]
    if root in term.loops:
        return [term.loops[root]._replace(steps=(*term.loops[root].steps, *steps))]
    if root == "each" and steps[:1] == ["value"] and "for_each" in term.block.body:
        return [term_at(module, term.block, ("for_each", term.key, *steps[1:]))]
    block, steps = declared(module.config, reference), [*reference.steps, *term.steps]
    if block is None or root in term.bound:
        return []
    name = block.address.partition(".")[2]
    if block.kind == "local":
        return [term_at(module, block, (name, *steps))]
    if block.kind == "variable":
        return [variable_term(module, block, tuple(steps))]
    found = []
    for key, rest in instances_named(term, block):
        child = module.child(block, key)
        for output in child.config.of_kind("output") if child else ():
            if child and (not rest or output.address == f"output.{rest[0]}"):
                found.append(term_at(child, output, ("value", *rest[1:])))
        if block.kind != "module" and rest and rest[0] in block.body:
            found.append(term_at(module, block, rest, key))
    return found


def instances_named(term: Term, block: Block) -> list[tuple[Value, Path]]:
    """Return the keys of the instances that a reference names, each with the steps into it."""
    steps = (*term.node.value.steps, *term.steps)
    if "count" not in block.body and "for_each" not in block.body:
        return [(None, steps)]
    if steps and not isinstance(steps[0], Unknown):
        return [(steps[0], steps[1:])]
    return [(key, steps[1:]) for key in term.module.keys_of(block)]


def variable_term(module: ModuleInstance, block: Block, steps: Path) -> Term:
    """Return the term that gives a variable its value: an argument, an input or the default."""
    name = block.address[len("var."):]
    if module.parent and module.call and name in module.call.body:
        if is_set(block, "nullable", True) or unmarked(
                module.parent.known_argument(module.call, (name,), module.key)) is not None:
            return term_at(module.parent, module.call, (name, *steps), module.key)
    given = None if module.parent else module.inputs.variables.get(name)
    # A plan may also list the variables that have their default.
    if given and not (given.source == "the plan" and module.has_default(block)):
        return Term(module, block, None, (), Expression("given"), steps)
    if "default" not in block.body:
        return Term(module, block, None, (), Expression("invalid"))
    return term_at(module, block, ("default", *steps))


class Sources(NamedTuple):
    """What the value of a term comes from."""

    inputs: list[Term]
    is_copy: bool = False  # whether the value is that of the only input, unchanged
    choosers: list[Term] = []  # the conditions and keys that chose the inputs


def sources_of(term: Term) -> Sources:
    """Take one step back from a term, along the branch, key or argument that was really taken."""
    node, steps = term.node, term.steps
    parts = [term.part(part) for part in node.parts]
    if node.kind == "reference":
        found = definitions_of(term)
        return Sources(found, len(found) == 1 and not isinstance(term.value, LazyObject))
    if node.kind == "conditional":
        holds = TRUTHS.get(key_from(parts[0]))
        taken = node.parts[1:] if holds is None else [node.parts[1 if holds else 2]]
        return Sources([term.part(each, *steps) for each in taken], holds is not None, parts[:1])
    if node.kind == "index" or term.calls("lookup", "element") and parts[1:]:
        key, table = key_from(parts[1]), unmarked(parts[0].value)
        if isinstance(table, list) and table and isinstance(key, int):
            key %= len(table)
        elif isinstance(table, dict) and key is not SOME_KEY:
            key = convert(key, STRING)
            if key not in table and parts[2:]:
                return Sources([term.part(node.parts[2], *steps)], True, parts[:2])
        return Sources([term.part(node.parts[0], key, *steps)], key is not SOME_KEY, [parts[1]])
    if node.kind == "splat":
        inner = [each.value for each in nodes_in(node.parts[1]) if each.kind == "literal"]
        first = steps[0] if steps else SOME_KEY
        return Sources([term.part(node.parts[0], first, *reversed(inner), *steps[1:])],
                       first is not SOME_KEY)
    if node.kind in ("written", "tuple", "object", "for"):
        return collection_sources(term)
    return call_sources(term, parts) if node.kind == "call" else Sources(parts)


def key_from(term: Term) -> Value:
    """Return the value of a key or a condition, or SOME_KEY if it is unknown or a secret text."""
    value = term.value
    return unmarked(value) if type(value) in TYPES or type(unmarked(value)) is bool else SOME_KEY


def call_sources(term: Term, arguments: list[Term]) -> Sources:
    """Return the argument of a call that gave the part that matters, or else all arguments."""
    steps = term.steps
    if term.calls(*PASSING_ON):
        return Sources([arguments[0]._replace(steps=steps)], True)
    if term.calls("merge") and steps:
        unsure: list[Term] = []
        for argument in reversed(arguments):
            table = unmarked(argument.value)
            if argument.node.kind == "spread" and isinstance(table, list):
                holders = [at for at, each in enumerate(table) if steps[0] in as_map(each)]
                if holders:
                    return Sources([term.part(argument.node.parts[0], holders[-1], *steps)], True)
            elif steps[0] in as_map(table):
                return Sources([argument._replace(steps=steps), *unsure], not unsure)
            elif isinstance(table, Unknown):
                unsure.append(argument._replace(steps=steps))
        return Sources([each._replace(steps=steps) for each in arguments])
    if term.calls("try", "coalesce", "coalescelist"):
        for number, argument in enumerate(arguments):
            try:
                value = unmarked(term.module.compute(argument.node, term.bound))
            except ConfigError:
                continue
            if isinstance(value, Unknown) and not value.origin.resource:
                return Sources([each._replace(steps=steps) for each in arguments[number:]])
            if term.calls("try") or value not in (None, "", []):
                return Sources([argument._replace(steps=steps)], True, arguments[:number])
    return Sources(arguments)


def collection_sources(term: Term) -> Sources:
    """Return the element of a collection that matters, or else everything that it is made of."""
    node, wanted = term.node, term.steps[0] if term.steps else SOME_KEY
    if node.kind == "written" and term.steps and not written_part(node.value, (wanted,))[1]:
        return Sources([term.member(*term.steps)], True)
    whole, known = term._replace(steps=()), term.module.work.values
    if whole.identity not in known:  # each instance of a for_each asks for another element
        members, choosers = collection_members(whole)
        known[whole.identity] = members, choosers, dict(members)
    members, choosers, by_key = known[whole.identity]
    if wanted in by_key and SOME_KEY not in by_key:
        return Sources([by_key[wanted]._replace(steps=term.steps[1:])], True,
                       choosers if node.kind == "object" else [])
    found = (member._replace(steps=term.steps[1:]) for key, member in members
             if key == wanted or SOME_KEY in (key, wanted))
    return Sources([*itertools.islice(found, MOST_ROUNDS if node.kind == "for" else None)], False,
                   choosers)


def collection_members(term: Term) -> tuple[list[tuple[Value, Term]], list[Term]]:
    """Return the (key, term) of each element of a collection, and what chose the keys."""
    node = term.node
    members: list[tuple[Value, Term]] = []
    choosers: list[Term] = []
    if node.kind == "for":
        members, choosers = loop_members(term)
    elif node.kind == "written" and isinstance(node.value, list):
        members = [(number, term.member(number)) for number in range(len(node.value))]
    elif node.kind == "written":
        for name in node.value:
            key = term.member(name).part(tree_of(name))
            members.append((key_from(key) if "{" in name else name, term.member(name)))
            choosers += [key] if "{" in name else []
    elif node.kind == "tuple":
        members = [(number, term.part(part)._replace(within=(*term.within, number)))
                   for number, part in enumerate(node.parts)]
    else:
        for label, part in zip(node.parts[::2], node.parts[1::2]):
            within = (*term.within, label.value) if label.kind == "literal" else term.within
            members.append((key_from(term.part(label)), term.part(part)._replace(within=within)))
            choosers += [] if label.kind == "literal" else [term.part(label)]
    return members, choosers


def loop_members(term: Term) -> tuple[list[tuple[Value, Term]], list[Term]]:
    """Return the (key, term) of each element that a "for" makes, and what chose the elements."""
    source, test, label, body = term.node.parts
    loop, collection = term.node.value, unmarked(term.part(source).value)
    rounds: list[tuple[Value, Bound, Value]] = [
        (SOME_KEY, {**term.bound, loop.key: UNKNOWN, loop.value: UNKNOWN}, UNKNOWN)]
    with suppress(ConfigError, *CORNERS):
        rounds = list(term.module.rounds(term.node, collection, term.bound))
    members: list[tuple[Value, Term]] = []
    choosers = [term.part(source)]
    for position, bound, is_kept in rounds:
        element = term.part(source, *([] if isinstance(collection, SetValue) else [position]))
        inner = term._replace(bound=bound, loops={**term.loops, loop.value: element})
        choosers += [inner.part(each) for each in (test, label) if each.kind != "literal"]
        key = len(members) if loop.makes == "tuple" else key_from(inner.part(label))
        if is_kept is not False:
            is_sure = is_kept is True and loop.makes in ("tuple", "object")
            members.append((key if is_sure else SOME_KEY, inner.part(body)))
    return members, choosers[:MOST_ROUNDS]


def deciding_terms(start: Term) -> list[Term]:
    """Return the written values that make a count 0, a condition false or a for_each empty."""
    found, pending, seen = [], [start], set()
    while pending:
        term = pending.pop()
        if term.identity in seen:
            continue
        seen.add(term.identity)
        inputs, _, choosers = sources_of(term)
        if term.node.kind == "operator" and term.node.value in ("&&", "||"):
            deciding = term.node.value == "||"
            inputs = [each for each in inputs if unmarked(each.value) is deciding][:1] or inputs
        if term.node.kind not in ("reference", "written"):
            inputs = [each for each in inputs if references_in(each.node)]
            if term.node.kind == "for" and choosers[1:]:
                choosers = choosers[1:]  # there are elements, so the condition drops them
            inputs = inputs or [each for each in choosers if references_in(each.node)]
        if term.node.kind == "written" or not inputs:
            found.append(term)
        else:
            pending += reversed(inputs)
    return found


def way_to_origin(start: Term, origin: Origin) -> list[Term]:
    """Return the references through which an unknown value reaches a term, nearest first."""
    way, seen = [], {start.identity}
    term: Optional[Term] = start
    while term:
        if term.node.kind == "reference" and term.node.value.whole[0] not in term.loops:
            way.append(term)
        inputs, _, choosers = sources_of(term)
        term = next((each for each in [*choosers, *inputs] if each.identity not in seen and any(
            part.origin.name == origin.name for part in unknowns_in(each.value))), None)
        seen.update([term.identity] if term else ())
    return way


def awaited_objects(value: Unknown) -> list[str]:
    """Return all blocks that have to be applied before a value is known."""
    found, seen = [value], {value}
    for each in found:  # the list grows in the loop
        for part in unknowns_in(list(each.recipe)):
            if part not in seen:
                seen.add(part)
                found.append(part)
    addresses = [each.origin.resource for each in found if each.origin.resource]
    return [*dict.fromkeys(location if "[" in module_of(location)[0] else without_keys(location)
                           for location in addresses)]


# --- loading a stack ------------------------------------------------------------------
# module "net" { source = "./net" }  ->  config.modules {"module.net": the configuration in ./net}

# Maps each module path to its files: {"eks.kms": {"main.tf": "..."}}. The root has an empty path.
ModuleTexts = dict[str, dict[str, str]]


def missing_module_text(directory: str, place: str) -> str:
    """Say why no module is at a place. A git submodule that was not fetched is left empty."""
    nearest = place
    while nearest and not os.path.isdir(os.path.join(directory, nearest)):
        nearest = os.path.dirname(nearest)
    with suppress(OSError):
        if nearest and not os.listdir(os.path.join(directory, nearest)):
            return (f"The directory {nearest} is empty. If it is a git submodule, run"
                    ' "git submodule update --init".')
    return f"There is no directory {place}."


def load_config(directory: str, texts: Optional[ModuleTexts] = None,
                inputs: Optional[Inputs] = None) -> Config:
    """Return the configuration of a directory and of the modules that it calls.

    A directory is read only once, even if several modules call it. Downloaded modules are read
    from where ``terraform init`` put them. If ``texts`` is given, it replaces the files on disk.
    """
    root = Config({})
    inputs = root.inputs = inputs or (Inputs(directory) if texts else Inputs(directory).add_usual())
    files = texts[""] if texts else read_directory(directory or ".", root, "")
    read_files(root, {**files, **inputs.generated}, "")
    installed = {key: f".terraform/modules/{key}" for key in texts} if texts else (
        installed_modules(directory))
    known = {os.path.realpath(directory or "."): root}
    pending = [(root_instance(root), "")]  # the modules to search for calls, each with its path
    for module, path in pending:  # the list grows in the loop
        config = module.config
        for call in config.of_kind("module"):
            key = path + call.address[len("module."):]
            relative = local_source(module, call)
            place = relative or installed.get(key, "")
            real = os.path.realpath(os.path.join(directory, place))
            is_there = key in texts if texts else os.path.isdir(real) and bool(os.listdir(real))
            is_new = place and is_there and (real not in known or (
                varies_by_call(known[real]) and len(pending) < MAX_VARYING_MODULES
                and all(each.config.directory != place for each in module.outwards())))
            if is_new:
                child = known[real] = Config(root.sources)
                child.directory = place
                inputs.files.roots.add(real)
                files = texts[key] if texts else read_directory(real, child, place)
                read_files(child, files, place)
                pending.append((ModuleInstance(child, inputs, module, call), f"{key}."))
            if relative and not is_there and not texts and (
                    "/.terraform/" not in f"/{call.body['source']}"):
                config.report(spot_inside(call, ("source",)), "Module not found",
                              missing_module_text(directory, place))
            child_config = config.modules[call.address] = known.get(real) if place else None
            if child_config:
                child_config.handed |= handed_over(call).keys()
    check_module_size(root)
    return root


def local_source(module: ModuleInstance, call: Block) -> str:
    """Return the directory of a called module, seen from the root, or "" if it is not local."""
    source = module.known_argument(call, ("source",))
    if not isinstance(source, str) or not source.startswith(("./", "../")):
        return ""
    return os.path.normpath(os.path.join(module.config.directory, source.replace("\0", "?")))


def varies_by_call(config: Config) -> bool:
    """Return whether a module computes the source of another, so that calls cannot share it."""
    return any(tree_of(call.body.get("source")).kind != "literal"
               for call in config.of_kind("module"))


def check_module_size(root: Config) -> None:
    """Refuse modules that call each other so often that their graph would fill the memory."""
    sizes: dict[Config, int] = {}
    pending = [(root, False)]
    while pending:
        config, is_left = pending.pop()
        children = [child for child in config.modules.values() if child]
        if is_left:
            sizes[config] = sum(1 + len(child.blocks) + sizes[child] for child in children)
        elif config not in sizes:
            sizes[config] = 0
            pending += [(config, True), *((child, False) for child in children)]
    if sizes[root] > MAX_MODULE_BLOCKS:
        raise LimitReached("Too many modules", f"The limit is {MAX_MODULE_BLOCKS:,} blocks in"
                           " modules, counted once for each call. Ask about a part of the stack.")


# === ORDER ============================================================================


# --- cycles, waves, paths -------------------------------------------------------------
# {"a": {"b", "c"}, "b": {"d"}, "c": {"d"}}
#   ->  waves [["d"], ["b", "c"], ["a"]], critical path ["d", "b", "a"]
# A node without dependencies, such as "d", does not have to be a key of the graph.

Edge = tuple[str, str]  # (a, b) means that a needs b
LOOPS_A_TANGLE = 20  # the maximum number of loops to list per strongly connected component


def invert(deps: Deps) -> Deps:
    """Return the reversed graph, which maps each node to the nodes that need it."""
    needed_by: Deps = {node: set() for node in deps}
    for node, found in deps.items():
        for dep in found:
            needed_by.setdefault(dep, set()).add(node)
    return needed_by


def waves(deps: Deps) -> list[list[str]]:
    """Group the nodes into waves (sorted lists). A node depends only on nodes in earlier waves.

    Kahn's algorithm, O(V log V + E). Raises CycleError with a loop, such as ["a", "b", "a"].
    """
    needed_by = invert(deps)
    waiting = {node: len(deps.get(node, ())) for node in needed_by}
    ready = [node for node, count in waiting.items() if not count]
    result = []
    while ready:
        result.append(sorted(ready))
        released = []
        for node in ready:
            for dependent in needed_by[node]:
                waiting[dependent] -= 1
                if not waiting[dependent]:
                    released.append(dependent)
        ready = released
    if any(waiting.values()):
        raise CycleError(find_cycle(deps) or [])
    return result


def topological_order(deps: Deps) -> list[str]:
    """Return all nodes, ordered so that each node comes after its dependencies."""
    return [node for wave in waves(deps) for node in wave]


def critical_path(deps: Deps) -> list[str]:
    """Return the longest dependency chain, in execution order. Ties are broken alphabetically."""
    path: list[str] = []
    for wave in reversed(waves(deps)):
        found = deps[path[-1]].intersection(wave) if path else wave
        path.append(min(found))
    return path[::-1]


def reachable(deps: Deps, *nodes: str) -> set[str]:
    """Return everything that the nodes need, directly or indirectly."""
    found: set[str] = set()
    pending = list(nodes)
    while pending:
        new = deps.get(pending.pop(), set()) - found
        found |= new
        pending.extend(new)
    return found


def closure(deps: Deps, limit: int) -> Optional[dict[str, tuple[str, ...]]]:
    """Return the transitive closure of a graph, or None if it has more than ``limit`` edges."""
    result: dict[str, tuple[str, ...]] = {}
    interned: dict[tuple[str, ...], tuple[str, ...]] = {}  # to store equal tuples only once
    total = 0
    for node in topological_order(deps):
        direct = deps.get(node, set())
        found = direct.union(*(result[dep] for dep in direct))
        total += len(found)
        if total > limit:
            return None
        needs = tuple(sorted(found))
        result[node] = interned.setdefault(needs, needs)
    return result


def shortest_paths(deps: Deps, starts: set[str], goals: set[str], most: int,
                   needed_by: Optional[Deps] = None) -> list[list[str]]:
    """Return up to ``most`` paths from one of the starts to one of the goals, shortest first."""
    needed_by = needed_by or invert(deps)  # callers can pass this in to avoid recomputing it
    tangled = {node for members in (tangles(deps) if most > 1 else ()) for node in members}
    distance = dict.fromkeys(goals, 0)  # the number of edges from each node to the nearest goal
    found = list(goals)
    for node in found:  # breadth-first search: the list grows during the loop
        for user in needed_by[node]:
            if user not in distance:
                distance[user] = distance[node] + 1
                found.append(user)
    paths: list[list[str]] = []
    steps = [("", 0)]  # the search tree, as (node, index of its parent in this list)
    ahead = [(distance[start], distance[start], start, 0)
             for start in starts - goals if start in distance]
    heapify(ahead)  # items: (length of the path, edges left to go, node, index of the step before)
    while ahead and len(paths) < most:
        length, left, node, step = heappop(ahead)
        passed: list[str] = []
        if left == 0 or node in tangled:
            before = step
            while before:
                earlier, before = steps[before]
                passed.append(earlier)
        if left == 0:
            paths.append([*reversed(passed), node])
            continue
        steps.append((node, step))
        for need in (deps.get(node, set()) & distance.keys()).difference(passed):
            onward = distance[need]
            heappush(ahead, (length - left + 1 + onward, onward, need, len(steps) - 1))
    return paths


def shortest_path(deps: Deps, start: str, goal: str, needed_by: Optional[Deps] = None) -> list[str]:
    """Return the shortest dependency path from ``start`` to ``goal``, or [] if there is none."""
    found = shortest_paths(deps, {start}, {goal}, 1, needed_by)
    return found[0] if found else [start] if start == goal else []


def find_cycle(deps: Deps) -> Optional[list[str]]:
    """Return any loop, such as ["a", "b", "a"], or None. ``find_cycles`` finds shorter ones.

    This is a depth-first search. Reaching a node that is still on the current path closes a loop.
    """
    status: dict[str, str] = {}
    path: list[str] = []
    pending: list[Optional[str]] = [*sorted(deps, reverse=True)]
    while pending:
        node = pending.pop()
        if node is None:  # None marks that all dependencies of path[-1] have been explored
            status[path.pop()] = "done"
        elif node not in status:
            status[node] = "visiting"
            path.append(node)
            pending += [None, *sorted(deps.get(node, ()), reverse=True)]
        elif status[node] == "visiting":
            return path[path.index(node):] + [node]
    return None


def left_behind(graph: Mapping[str, Collection[str]]) -> list[str]:
    """Return the nodes of a graph in depth-first postorder."""
    left: list[str] = []
    seen: set[str] = set()
    pending = [(node, False) for node in graph]
    while pending:
        node, is_left = pending.pop()
        if is_left:
            left.append(node)
        elif node not in seen:
            seen.add(node)
            pending.append((node, True))
            pending += [(following, False) for following in graph.get(node, ())]
    return left


def components(deps: Deps) -> list[list[str]]:
    """Return the strongly connected components, with dependencies before their dependents.

    This is Kosaraju's algorithm, which takes O(V + E).
    """
    waiting = left_behind(invert(deps))
    seen = set(waiting)
    result = []
    for node in reversed(waiting):
        if node in seen:
            seen.remove(node)
            members = [node]
            for member in members:
                new = deps.get(member, set()) & seen
                seen -= new
                members += new
            result.append(members)
    return result


def tangles(deps: Deps) -> list[list[str]]:
    """Return the strongly connected components that contain a loop, as sorted lists."""
    if find_cycle(deps) is None:  # twice as fast as looking for components
        return []
    return sorted(sorted(members) for members in components(deps)
                  if len(members) > 1 or members[0] in deps.get(members[0], ()))


def condensed(deps: Deps) -> tuple[Deps, dict[str, list[str]]]:
    """Merge each loop into a node like "a <-> b". Return (new graph, {merged node: members})."""
    knots = {" <-> ".join(members): members for members in tangles(deps)}
    if not knots:
        return deps, knots
    home = {member: knot for knot, members in knots.items() for member in members}
    result: Deps = {}
    for node, found in deps.items():
        place = home.get(node, node)
        needs = {home.get(need, need) for need in found}
        result[place] = result.get(place, set()).union(needs) - {place}
    return result, knots


def within(deps: Deps, members: Iterable[str]) -> Deps:
    """Return the subgraph that has only ``members`` and the edges between them."""
    together = frozenset(members)
    return {node: deps[node] & together for node in members}


def loop_edges(deps: Deps) -> set[Edge]:
    """Return every edge that is part of a loop."""
    return {(node, dep) for members in tangles(deps)
            for node, found in within(deps, members).items() for dep in found}


def find_cycles(deps: Deps) -> list[list[str]]:
    """Return the loops, shortest first, at most 20 per strongly connected component."""
    loops: list[list[str]] = []
    for members in tangles(deps):
        tangle = within(deps, members)
        uncovered = loop_edges(tangle)
        for _ in range(LOOPS_A_TANGLE):
            if not uncovered:
                break
            node, dep = min(uncovered)  # pick an edge that is not yet in any listed loop
            ring = shortest_path(tangle, dep, node)
            first = ring.index(min(ring))
            loops.append([*ring[first:], *ring[:first], ring[first]])
            uncovered.difference_update(zip(loops[-1], loops[-1][1:]))
    return sorted(loops, key=lambda loop: (len(loop), loop))


def contract(deps: Deps, keep: Iterable[str]) -> Deps:
    """Return the graph of the names in ``keep``. A path through other names becomes one edge."""
    kept = frozenset(keep)
    others = {node: found - kept for node, found in deps.items() if node not in kept}
    through: Deps = {}  # maps each dropped node to the kept nodes that it leads to
    for members in components(others):  # dependencies come first
        beyond: set[str] = set()
        for member in members:
            beyond |= deps.get(member, set()) & kept
            beyond.update(*(through[dep] for dep in others.get(member, ()) if dep in through))
        through.update(dict.fromkeys(members, beyond))
    return {node: (found & kept).union(*(through.get(dep, ()) for dep in found - kept))
            for node, found in deps.items() if node in kept}


def deciding_edges(deps: Deps, keep: AbstractSet[str]) -> Deps:
    """Return a graph of ``keep`` that has the waves and the critical path of the contracted one.

    Contracting a node that joins two large groups makes an edge for every pair. Here each node
    keeps only its latest dependency, and the members of a loop form a ring.
    """
    found: Deps = {}
    latest: dict[str, tuple[int, str]] = {}  # (minus its wave, its name) for what a node stands for
    for members in components(deps):
        wave, name = min((latest[need] for node in members for need in deps.get(node, ())
                          if need in latest), default=(0, ""))
        kept = sorted(node for node in members if node in keep)
        for node, following in zip(kept, kept[1:] + kept[:1]):
            found[node] = {name, following} - {"", node}
        latest.update(dict.fromkeys(members, (wave - 1, kept[0]) if kept else (wave, name)))
    return found


def contracted_around(deps: Deps, keep: AbstractSet[str], named: Sequence[set[str]]) -> Deps:
    """Return those edges of the contracted graph that touch one group, or lie between two."""
    found: Deps = {node: set() for node in keep}
    ends, users = set().union(*named), invert(deps)
    if len(named) > 1:
        between = ends | reachable(deps, *ends) & reachable(users, *ends)
        return {**found, **contract(within(deps, between), keep)}
    onward, back = ({node: graph[node] for node in graph.keys() - keep} for graph in (deps, users))
    for node in ends:
        found[node] |= (deps[node] | reachable(onward, *deps[node])) & keep
        for user in (users[node] | reachable(back, *users[node])) & keep:
            found[user].add(node)
    return found


# --- the configuration graph ----------------------------------------------------------
# aws_subnet.a { vpc_id = local.vpc }, locals { vpc = aws_vpc.b.id }
#   ->  {"aws_subnet.a": {"local.vpc"}, "local.vpc": {"aws_vpc.b"}, "aws_vpc.b": set()}


class Scope(NamedTuple):
    """The root module, or a called module. Two calls of the same module make two scopes."""

    prefix: str  # what all addresses in the module start with: "module.net."
    config: Config
    call: Optional[Block] = None
    parent: Optional["Scope"] = None
    # Every block in this module waits for these nodes, which represent the count, for_each and
    # depends_on arguments of the enclosing module calls.
    gates: frozenset[str] = frozenset()


@functools.lru_cache(maxsize=None)
def edges_of(config: Config, address: str) -> list[tuple[str, Use]]:
    """Return a block's dependencies as pairs of (target address, reference to that target)."""
    uses = config.uses[address] + config.triggered.get(address, [])
    found = ((reference_target(use.reference, config), use) for use in uses)
    return [(target, use) for target, use in found if target]


class Cause(NamedTuple):
    """Why an edge exists, such as vpc_id = aws_vpc.main.id in line 3 of main.tf."""

    argument: str  # such as "vpc_id"; empty if ``text`` is an explanation rather than a reference
    text: str
    spot: Optional[Spot]
    explicit: bool = False  # whether the edge exists only because of depends_on


# A reference in one of these arguments of a module call makes the whole module wait.
CALL_SETTINGS = ("count", "for_each", "depends_on", "lifecycle", "providers")
NOT_INSTALLED = "The files of these modules are missing"
CALL = " (call)"  # suffix of the node for a module's CALL_SETTINGS, as in "module.net (call)"
Needed = tuple[str, Optional[Use]]  # (address of a dependency, the reference causing it or None)


class OpenEnd(NamedTuple):
    """A place where the files do not tell what a node waits for."""

    node: str
    reason: str  # the heading under which such places are listed
    text: str  # the argument, with its file and line
    possible: frozenset[str] = frozenset()  # the nodes that it might wait for
    likely: tuple[str, ...] = ()  # those of them for which the graph has an edge


class Causes:
    """Why each edge of a configuration graph exists. A ``Cause`` is made only when asked for."""

    def __init__(self) -> None:
        self.scopes: dict[str, Scope] = {}
        self.uses: dict[Edge, Use] = {}
        self.between_stacks: dict[Edge, Cause] = {}
        self.explicit: set[Edge] = set()  # the edges that exist only because of depends_on
        # Maps each missing module to its definite dependencies (from count, depends_on, etc.).
        # Input variables are left out, because an input may affect only part of the module.
        self.missing: Deps = {}
        self.open: list[OpenEnd] = []
        self.likely: set[Edge] = set()  # the edges that the files suggest but do not prove

    def edges(self, node: str, needed: Iterable[Needed]) -> set[str]:
        """Return a node's dependencies, and record the first reference to each as the edge's cause.
        A depends_on entry counts as the cause only if no other reference creates the same edge.
        """
        found: set[str] = set()
        for target, use in needed:
            edge = node, target
            if use and target != node and (
                    target not in found or edge in self.explicit and not use.explicit):
                self.uses[edge] = use
                (self.explicit.add if use.explicit else self.explicit.discard)(edge)
            found.add(target)
        return found - {node}

    def block_of(self, node: str) -> Optional[Block]:
        """Return the block of a node, or None if the configuration has no such block."""
        match = re.match(r"((?:module\.[^.]+\.)*)(.*?)( \(call\))?\Z", node)
        assert match
        scope = self.scopes.get(match[1])
        return scope.config.blocks.get(match[2]) if scope else None

    def __getitem__(self, edge: Edge) -> Cause:
        use = self.uses.get(edge)
        if edge in self.between_stacks:
            return self.between_stacks[edge]
        if use:
            return Cause(use.argument, use.reference.text, use.spot, use.explicit)
        node, need = edge
        text = "the module contains it"
        if node in self.missing:
            text = "a provider that the module may use"
        elif need.endswith(CALL):
            text = "everything in the module waits for the settings of its call, such as count"
        elif ".provider." in f".{need}":
            text = "the configuration of its provider"
        block = self.block_of(node)
        return Cause("", text, block.spot if block else None)


def scopes_in(config: Config) -> list[Scope]:
    """Return the root module and every called module, without the cost of finding their edges."""
    found, pending = [], [Scope("", config)]
    while pending:
        scope = pending.pop()
        found.append(scope)
        calls = scope.config.of_kind("module")
        pending += filter(None, (called_scope(scope, call) for call in calls))
    return found


def config_graph(config: Config) -> tuple[Deps, Causes]:
    """Return the dependency graph of a configuration and its modules, and the cause of each edge.

    Each block is a node, and each reference is an edge: ``needs_of`` lists the addresses that a
    block refers to, and they are stored as ``deps[node]``. A module call needs everything inside
    it. A module whose files are missing is a single node, so some of its edges are guesses.
    """
    deps: Deps = {}
    causes = Causes()
    may_use: Deps = {}  # maps each provider to the missing modules that may use it
    pending = [Scope("", config)]
    while pending:
        scope = pending.pop()
        causes.scopes[scope.prefix] = scope
        for block in scope.config.blocks.values():
            if block.kind == "check":
                continue
            node, needed = scope.prefix + block.address, needs_of(scope, block)
            inner = called_scope(scope, block)
            if inner:
                pending.append(inner)
                needed += [(inner.prefix + address, None)
                           for address, held in inner.config.blocks.items()
                           if held.kind not in ("provider", "check")]
                for gate in inner.gates - scope.gates:
                    deps[gate] = causes.edges(gate, call_settings(scope, block))
            elif block.kind == "module" and scope.config.modules.get(block.address) is None:
                causes.missing[node] = {need for need, _ in call_settings(scope, block)} - {node}
                for provider in providers_at_hand(scope, block):
                    may_use.setdefault(provider, set()).add(node)
            deps[node] = causes.edges(node, needed)
    for scope in causes.scopes.values():
        for block in scope.config.of_kind("import"):  # the target may be in a called module
            node = scope.prefix + block.address
            if block.address not in scope.config.blocks and node in deps:
                deps[node] |= causes.edges(node, [
                    (scope.prefix + target, use)
                    for target, use in edges_of(scope.config, block.address)])
    for provider, modules in may_use.items():
        for node in modules - reachable(deps, provider):  # skip modules that would form a loop
            deps[node].add(provider)
    for node, sure in sorted(causes.missing.items()):
        call, guessed = causes.block_of(node), deps[node] - sure
        assert call
        causes.likely.update((node, need) for need in guessed)
        causes.open.append(OpenEnd(node, NOT_INSTALLED, f"its source ({config.line_of(call.spot)})",
                                   frozenset(guessed), tuple(sorted(guessed))))
    return deps, causes


def certain(deps: Deps, causes: Causes) -> Deps:
    """Return the graph without the edges that are only guessed for missing modules."""
    return {**deps, **causes.missing} if causes.missing else deps


def called_scope(scope: Scope, call: Block) -> Optional[Scope]:
    """Return the scope inside a module call, or None if the module is missing or calls itself."""
    child, above = scope.config.modules.get(call.address), scope
    if child is None:
        return None
    while above.parent and above.config is not child:
        above = above.parent
    if above.config is child:  # a recursive module; "terraform init" would never finish
        scope.config.report(spot_inside(call, ("source",)), "Module calls itself",
                            f"{call.address} would include itself forever. Change its source.")
        return None
    node, gates = scope.prefix + call.address, scope.gates
    if len(call_settings(scope, call)) > len(gates):
        gates = frozenset([node + CALL])
    return Scope(f"{node}.", child, call, scope, gates)


def call_settings(scope: Scope, call: Block) -> list[Needed]:
    """Return the dependencies that a module call imposes on every block in the module."""
    return [(gate, None) for gate in scope.gates] + [
        (scope.prefix + target, use) for target, use in edges_of(scope.config, call.address)
        if use.path[0] in CALL_SETTINGS]


def needs_of(scope: Scope, block: Block) -> list[Needed]:
    """Return the dependencies of a block, including those that apply to its whole module.

    A variable also needs the value that is passed in, and a resource needs its provider.
    """
    found: list[Needed] = [(gate, None) for gate in scope.gates]
    if scope.config.modules.get(block.address) is None:
        found += [(scope.prefix + target, use)
                  for target, use in edges_of(scope.config, block.address)]
    if block.kind == "variable" and scope.call and scope.parent:
        name, outside = block.address[len("var."):], scope.parent
        found += [(outside.prefix + target, use)
                  for target, use in edges_of(outside.config, scope.call.address)
                  if use.path[0] == name]
    if block.kind in RESOURCES:
        provider = provider_node(scope, block)
        if provider:
            found.append((provider, None))
    return found


def provider_node(scope: Scope, block: Block) -> str:
    """Return the node of a resource's provider, or "" if that provider has no dependencies."""
    return provider_settings(scope, provider_of(block))


def provider_of(block: Block) -> str:
    """Return the name of a resource's provider in its module, with the alias: aws.west."""
    named = block.body.get("provider")
    kind = block.address.split(".")[-2]
    return provider_name(named) if isinstance(named, str) else kind.partition("_")[0]


def providers_at_hand(scope: Scope, call: Block) -> set[str]:
    """Return the provider configurations that a module may use, passed by its call or inherited."""
    names = set(handed_over(call).values())
    # Assume a source like "acme/vpc/aws" uses only aws. A source with "addon" may use any provider.
    for_one = re.fullmatch(r"(?!.*addon)(?:[^/]+/)?[^/.]+/[^/]+/([^/]+)(//.*)?",
                           str(call.body.get("source")))
    around: Optional[Scope] = scope
    while around:
        names |= {block.address[len("provider."):] for block in around.config.of_kind("provider")
                  if "alias" not in block.body
                  and (not for_one or f"provider.{for_one[1]}" == block.address)}
        around = around.parent
    return {provider_settings(scope, name) for name in names} - {""}


def provider_settings(scope: Scope, name: str) -> str:
    """Return a provider's graph node, or "" if the provider depends on no other block."""
    scope, address = provider_block(scope, name)
    return f"{scope.prefix}{address}" if address and edges_of(scope.config, address) else ""


def provider_block(scope: Scope, name: str) -> tuple[Scope, str]:
    """Return the scope and address of a provider's block. The address is "" if there is none."""
    while f"provider.{name}" not in scope.config.blocks:
        if scope.call is None or scope.parent is None:
            return scope, ""
        given = handed_over(scope.call)
        if name in given:
            name = given[name]
        elif "." in name:
            return scope, ""
        else:  # the parent module may have another name for the same provider
            source = provider_sources(scope.config).get(name, f"hashicorp/{name}")
            others = provider_sources(scope.parent.config)
            name = next((other for other in others if others[other] == source), name)
        scope = scope.parent
    return scope, f"provider.{name}"


@functools.lru_cache(maxsize=None)  # cached because it is called for each resource
def provider_sources(config: Config) -> dict[str, str]:
    """Return the source of each provider: {"github": "integrations/github"}."""
    found = {}
    for settings in config.of_kind("terraform"):
        for name, needs in settings_of(settings.body, "required_providers").items():
            source = needs.get("source") if isinstance(needs, dict) else None
            found[name] = str(source or f"hashicorp/{name}").lower().replace(
                "registry.terraform.io/", "")
    return found


def is_resource(address: str) -> bool:
    """Return whether a node is a resource, data source, ephemeral resource or action."""
    first = module_of(address)[1].partition(".")[0]
    return first not in ("local", "var", "output", "module", "provider")


def is_data(address: str) -> bool:
    """Return whether a node is a data source, which is read but never made or destroyed."""
    return module_of(address)[1].startswith("data.")


def resource_graph(deps: Deps, others: Iterable[str] = ()) -> Deps:
    """Reduce a graph to its resources and ``others``, keeping the order between them."""
    return contract(deps, {node for node in deps if is_resource(node)}.union(others))


def explicit_edges(deps: Deps, causes: Causes, contracted: Deps) -> set[Edge]:
    """Return those edges of a contracted graph that exist only because of depends_on."""
    if not causes.explicit:
        return set()
    implicit = {node: {dep for dep in found if (node, dep) not in causes.explicit}
                for node, found in deps.items()}
    rest = contract(implicit, contracted)
    return {(node, dep) for node, found in contracted.items() for dep in found - rest[node]}


def cycle_error(config: Config, deps: Deps, causes: Causes) -> Optional[CycleError]:
    """Return an error that lists the loops and the cause of each edge, or None if there are none.

    If loops run through a downloaded module, and removing one reference in the user's own files
    breaks them all, only the shortest of them is shown.
    """
    found: dict[tuple[str, ...], Diagnostic] = {}
    deps = certain(deps, causes)
    for members in tangles(deps):
        tangle = within(deps, members)
        loops = find_cycles(tangle)
        cuts = own_cuts(tangle, loops[0], config, causes)
        for loop in loops[:1] if cuts else loops:
            found[tuple(loop)] = loop_shown(loop, config, causes, cuts)
    paths = sorted(found, key=lambda path: (len(path), path))
    return CycleError(paths[0], [found[path] for path in paths]) if found else None


def own_cuts(tangle: Deps, loop: list[str], config: Config, causes: Causes) -> list[str]:
    """Return the lines in the user's own files where removing one reference breaks all loops."""
    spots = {edge: causes[edge].spot for edge in zip(loop, loop[1:])}
    own = {edge: spot for edge, spot in spots.items()
           if spot and not spot.file.startswith(".terraform")}
    if len(own) == len(spots):  # no part of the loop is in a downloaded module
        return []
    return [config.line_of(spot) for (node, need), spot in own.items()
            if not find_cycle({**tangle, node: tangle[node] - {need}})]


def loop_shown(loop: list[str], config: Config, causes: Causes, cuts: list[str]) -> Diagnostic:
    """Return the error for one loop. It explains each edge and suggests how to break the loop."""
    lines = []
    hint = ("To break the loop, let both sides read a common local value, or split a resource in"
            " two, such as a security group and its rules. Adding a depends_on cannot help.")
    for node, need in zip(loop, loop[1:]):
        cause = causes[node, need]
        lines.append(f"{node} needs {need}: {cause_text(cause, config)}")
        if cause.explicit:
            hint = "To break the loop, remove a depends_on entry listed above."
    if cuts:
        hint = ("Part of the loop is in a downloaded module. To break the loop in your own files,"
                f" hard-code the value at {' or '.join(cuts)}, or omit that argument.")
    if causes.between_stacks:
        hint = ("To break the loop, pass one of the values through a variable or a provider's"
                " data source instead, or split a directory in two.")
    lines += ["", f"No order exists: each of these needs the next one first. {hint}"]
    return Diagnostic("Cycle: " + " -> ".join(loop), "\n".join(lines))


def cause_text(cause: Cause, config: Config) -> str:
    """Return a cause in one line: security_groups = aws_security_group.b.id (main.tf:12)."""
    line = config.line_of(cause.spot) if cause.spot else ""
    argument = f"{cause.argument} = " if cause.argument else ""
    return f"{argument}{cause.text}" + (f" ({line})" if line else "")


# --- transitive reduction and pictures ------------------------------------------------
# {"a": {"b", "c"}, "b": {"c"}, "c": set()}  ->  {"a": {"b"}, "b": {"c"}, "c": set()}  ->  digraph

BITS = 8192  # how many nodes ``implied_edges`` checks per pass; this limits memory use


def transitive_reduction(deps: Deps) -> Deps:
    """Return the graph without edges that a longer path implies. A cyclic graph stays as is."""
    reduced = {node: set(found) for node, found in deps.items()}
    try:
        order = topological_order(deps)
    except CycleError:
        return reduced
    number = {node: position for position, node in enumerate(order)}
    needs = [[number[dep] for dep in deps.get(node, ())] for node in order]
    for start in range(0, len(order), BITS):
        for position, target in implied_edges(needs, start):
            reduced[order[position]].discard(order[target])
    return reduced


def reduced_around(deps: Deps) -> Deps:
    """Return the transitive reduction of a graph that may have loops. All edges in loops stay."""
    whole, knots = condensed(deps)
    reduced = transitive_reduction(whole)
    home = {member: node for node in invert(whole) for member in knots.get(node, [node])}
    return {node: {need for need in found
                   if home[need] == home[node] or home[need] in reduced[home[node]]}
            for node, found in deps.items()}


def implied_edges(needs: list[list[int]], start: int) -> Iterator[tuple[int, int]]:
    """Yield the redundant edges whose target's number is in ``range(start, start + BITS)``."""
    bits = {start + place: 1 << place for place in range(min(BITS, len(needs) - start))}
    reach: dict[int, int] = {}  # node number -> bit mask of the nodes that it can reach
    for position in range(start, len(needs)):
        direct = beyond = 0
        for target in needs[position]:
            direct |= bits.get(target, 0)
            beyond |= reach.get(target, 0)
        reach[position] = direct | beyond
        if direct & beyond:
            for target in needs[position]:
                if beyond & bits.get(target, 0):
                    yield position, target


def sort_key(address: str) -> tuple[Any, ...]:
    """Return a key for Terraform's order: module, then data sources first, then type and name."""
    module, rest = module_of(address)
    kind, _, name = rest.removeprefix("data.").partition(".")
    return module.split("."), not rest.startswith("data."), kind, name


def frames(order: Iterable[str]) -> Iterator[tuple[str, Iterator[str]]]:
    """Group sorted nodes by the path of their module, which is "" for the root module."""
    return itertools.groupby(order, lambda node: module_of(node)[0])


def drawing_order(deps: Deps) -> tuple[dict[str, int], list[Edge]]:
    """Sort the graph for drawing. Return the index of each node, and the sorted edges."""
    order = sorted(set(deps).union(*deps.values()), key=sort_key)
    rank = {node: position for position, node in enumerate(order)}
    return rank, [(node, need) for node in order
                  for need in sorted(deps.get(node, ()), key=rank.__getitem__)]


def render_dot(deps: Deps, explicit: Collection[Edge] = (), red: Collection[Edge] = ()) -> str:
    """Return the graph in DOT, with ``explicit`` edges dashed and a frame around each module."""
    order, edges = drawing_order(deps)
    names = {node: encode_basestring(node) for node in order}
    lines = ["digraph G {", '  rankdir = "RL";', '  node [shape = rect, fontname = "sans-serif"];']
    if not order:
        lines.append("  /* There is nothing to draw. */")
    for module, nodes in frames(order):
        indent = "    " if module else "  "
        if module:
            lines += [f"  subgraph {encode_basestring('cluster_' + module)} {{",
                      f"    label = {encode_basestring(module)}", '    fontname = "sans-serif"']
        lines += [f"{indent}{names[node]} [label={encode_basestring(module_of(node)[1])}];"
                  for node in nodes]
        if module:
            lines.append("  }")
    for node, need in edges:
        styles = ['style = "dashed"'] if (node, need) in explicit else []
        if (node, need) in red:
            styles.append('color = "red", penwidth = "2.0"')
        style = f" [{', '.join(styles)}]" if styles else ""
        lines.append(f"  {names[node]} -> {names[need]}{style};")
    return "\n".join([*lines, "}", ""])


BRING_MODULES = '"terraform init" or "terraform get" downloads them.'


def near_nodes(deps: Deps, nodes: Iterable[str], depth: int) -> set[str]:
    """Return these nodes and their neighbors in both directions, up to ``depth`` edges away."""
    found = set(nodes)
    for graph in (deps, invert(deps)):
        seen, layer = set(nodes), set(nodes)
        for _ in range(depth):
            layer = set().union(*(graph.get(node, ()) for node in layer)) - seen
            if not layer:
                break
            seen |= layer
        found |= seen
    return found


def matching(name: str, deps: Deps) -> set[str]:
    """Return the nodes that match ``name``: an address, a module, or a suffix of an address."""
    typed, name = name, name.rstrip("/")  # shells complete the name of a directory with a slash
    if name in deps:
        return {name}
    found = {node for node in deps if node.startswith((f"{name}[", f"{name}/"))
             or node.startswith(f"{name}.") and name.startswith("module.")}
    if found and not any(node.endswith(f"/{typed}") for node in deps):
        return found
    endings = tuple(f"{sign}{name}" for sign in "._/")
    ends = sorted(node for node in deps if node.endswith(endings)) or sorted(
        node for node in deps if node.removesuffix(" (destroy)").endswith(endings))
    if len(ends) == 1:
        return set(ends)
    if ends:
        raise ConfigError(f'"{name}" is ambiguous',
                          f"Write one of these in full: {', '.join(ends[:8])}.")
    module = module_of(name)[0]
    while module and module not in deps:
        module = module.rpartition(".module.")[0]
    if module and not any(node.startswith(f"{module}.") for node in deps):
        raise ConfigError(f"The files of {module} are not here",
                          f"They are needed to look inside the module. Running {BRING_MODULES}")
    raise ConfigError(f'There is no "{name}"',
                      f"Nothing in the graph has this name.{did_you_mean(name, deps)}")


# --- pictures for browsers ------------------------------------------------------------
# {"a": {"b"}}  ->  <svg> with b in the first column, a in the second, an arrow from a to b

ROW, LANE, GAP, GUTTER = 22, 8, 8, 70  # in pixels: box height, lane height, row gap, column gap
LETTER = 7.3  # width of a letter in the font below
PICTURE_STYLE = """
svg { background: #fff; font: 12px ui-monospace, Menlo, Consolas, monospace }
svg a { display: none; cursor: zoom-in } svg a rect { fill: transparent; stroke: none }
rect { fill: #f4f6fa; stroke: #6b7a90 } text { fill: #1b2430 } path { fill: none; stroke: #8a97a8 }
.frame { fill: #8a97a81a; stroke: #8a97a8; stroke-dasharray: none } .title { fill: #5a6778 }
.explicit { stroke-dasharray: 5 3 } .loop { stroke: #d22; stroke-width: 2 }
marker path { fill: #8a97a8; fill: context-stroke }
.create rect { fill: #d7f5dd } .update rect { fill: #fdf0c4 } .destroy rect { fill: #fbd5d5 }
.replace rect { fill: #ead9f8 } .likely { stroke-dasharray: 1 3 }
rect.critical, path.critical { stroke: #d9730d; stroke-width: 2.5 }
@media (prefers-color-scheme: dark) {
svg { background: #15191f } rect { fill: #232a34; stroke: #7d8da3 } text { fill: #e4e9f0 }
path { stroke: #7d8da3 } .title { fill: #a3b0c2 }
.create rect { fill: #1d4a2a } .update rect { fill: #574813 } .destroy rect { fill: #5c2323 }
.replace rect { fill: #47295f } }
"""

# A picture larger than the window is shrunk to fit; a click shows it at full size.
FIT = ("@media (max-width: {0}px), (max-height: {1}px) {{ #whole:not(:target) {{ width: 100vw;"
       " height: 100vh }} #whole:not(:target) a {{ display: inline }} }}\n")
ARROW_HEAD = (
    '<marker id="need" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="{0}" markerHeight="{0}"'
    ' markerUnits="userSpaceOnUse" orient="auto-start-reverse">'
    '<path d="M0 0 8 4 0 8Z" style="stroke:none"/></marker>')


class Drawn(NamedTuple):
    """A graph to draw."""

    deps: Deps
    explicit: set[Edge] = set()
    red: set[Edge] = set()  # edges on loops
    actions: dict[str, str] = {}  # node -> its planned action, such as "create"
    notes: Sequence[str] = ()
    noun: str = "resource"
    sizes: dict[str, int] = {}  # the number of nodes inside each folded module
    weights: dict[Edge, int] = {}  # the number of edges merged into each line between two boxes
    marks: dict[str, str] = {}  # what follows a name: " (x3)" for 3 instances, or " (?)"
    whole: Deps = {}  # the graph with its joining nodes, if ``deps`` has only the deciding edges
    critical: Sequence[str] = ()  # the nodes or boxes on the critical path, in its order
    remark: str = ""  # explains ``marks`` and ``left_out``
    facts: Document = {}  # further keys of a JSON answer
    likely: AbstractSet[Edge] = frozenset()
    left_out: AbstractSet[str] = frozenset()  # the blocks that have no instances


MOST_BOXES = 80  # a picture with more boxes is too hard to read


def modules_around(node: str) -> list[str]:
    """Return the modules that contain a node, outermost first: ["module.a", "module.b[0]"]."""
    return re.findall(rf"module\.[^.\[]+(?:{KEY})?", module_of(node)[0])


def foldings(nodes: Iterable[str], opened: Sequence[Any] = ()) -> Iterator[dict[str, str]]:
    """Yield {node: name of its box} dicts, each with one more level of modules folded."""
    modules = {node: modules_around(node) for node in nodes}
    least = {node: max((len(os.path.commonprefix([found, path])) for path in opened), default=0)
             for node, found in modules.items()}  # how many module levels -focus keeps expanded
    for depth in range(max([1, *map(len, modules.values())]), 0, -1):
        cut = {node: max(depth, least[node] + 1) for node in modules}
        yield {node: ".".join(found[:cut[node]]) if len(found) >= cut[node] else node
               for node, found in modules.items()}


def folded(drawn: Drawn, focus: Sequence[set[str]] = ()) -> Drawn:
    """Shrink a large graph by dropping data sources and folding modules into single boxes."""
    if len(drawn.deps) <= MOST_BOXES or drawn.red:
        return drawn
    kept = {node for node in drawn.deps if not is_data(node)}
    only_data = [nodes for nodes in focus if kept.isdisjoint(nodes)]  # a focus must not vanish
    deps = contract(drawn.deps, kept.union(*only_data))
    opened = [os.path.commonprefix([modules_around(node) for node in nodes]) for nodes in focus]
    for box in foldings(deps, opened):
        if len(set(box.values())) <= MOST_BOXES:
            break
    result: Deps = {name: set() for name in box.values()}
    weights: dict[Edge, int] = Counter()
    for node, found in deps.items():
        for need in found:
            if box[node] != box[need]:
                result[box[node]].add(box[need])
                weights[box[node], box[need]] += 1
    sizes = Counter(name for node, name in box.items() if name != node)
    return drawn._replace(deps=result, sizes=sizes, weights=weights,
                          critical=[box.get(node, node) for node in drawn.critical])


def critical_nodes(drawn: Drawn) -> list[str]:
    """Return the critical path that ``order`` shows, with the data sources that lie on it."""
    steps = {node for node in drawn.deps if drawn.actions or not is_data(node)}
    deps, knots = condensed(deciding_edges(drawn.deps, steps))
    path = [knots.get(node, [node])[0] for node in critical_path(deps)]
    found, users = path[:1], invert(drawn.deps)
    for need, node in zip(path, path[1:]):
        found += [node] if need in drawn.deps[node] else (
            shortest_path(drawn.deps, node, need, users)[-2::-1])
    return found if path[1:] and not drawn.red else []


def legend_of(drawn: Drawn) -> str:
    """Return one line that explains the signs which a picture uses."""
    marks = set(drawn.marks.values())
    signs = {"arrow: needs": True, "orange: critical path": drawn.critical, "red: loop": drawn.red,
             "dashed: depends_on": drawn.explicit, "dotted: likely": drawn.likely,
             "(x3): instances": marks - {" (?)"}, "(?): may not exist": " (?)" in marks,
             "(7): folded blocks": drawn.sizes}
    return ", ".join(text for text, is_used in signs.items() if is_used)


def packed_columns(deps: Deps) -> dict[str, int]:
    """Return ``columns_of``, but with the unconnected nodes of each module spread over columns."""
    column, users = columns_of(deps), invert(deps)
    alone = sorted((node for node in column if not deps.get(node) and not users[node]),
                   key=sort_key)
    width = max(max(column.values(), default=0) + 1, math.isqrt(len(alone) // 4))
    for _, nodes in frames(alone):
        group = list(nodes)
        across = min(width, 1 + (len(group) - 1) // 3)
        column.update((node, number % across) for number, node in enumerate(group))
    return column


def columns_of(deps: Deps) -> dict[str, int]:
    """Map each node to its column, which is its wave number. Ignore edges that close a loop."""
    order = {node: sorted(deps[node], reverse=True) for node in sorted(deps, reverse=True)}
    place = {node: number for number, node in enumerate(left_behind(order))}
    without = {node: {need for need in found if place[need] < place[node]}
               for node, found in deps.items()}
    return {node: number for number, wave in enumerate(waves(without)) for node in wave}


def label_of(drawn: Drawn, node: str) -> str:
    """Return the label of a node's box. For a folded module, it includes the node count."""
    name = module_of(node)[1] + drawn.marks.get(node, "")
    return f"{name} ({drawn.sizes[node]})" if node in drawn.sizes else name


def box_width(drawn: Drawn, node: str) -> float:
    """Return how wide the box of a node is."""
    return len(label_of(drawn, node)) * LETTER + 16


class Picture:
    """The layout of a graph: each wave gets a column, and each module gets a band of rows.

    Long edges run through lanes: thin rows between the boxes. Edges from the same box on the left
    share their lanes. ``middle`` holds the y coordinate of the center of each box and lane.
    """

    def __init__(self, drawn: Drawn) -> None:
        self.drawn, self.column = drawn, packed_columns(drawn.deps)
        self.links: dict[Edge, None] = {}  # edges as (left node, right node), ignoring direction
        last = dict(self.column)  # the rightmost column in which each node needs a box or lane
        for node, found in sorted(drawn.deps.items()):
            for need in sorted(found):
                left, right = sorted((node, need), key=self.column.__getitem__)
                self.links[left, right] = None
                last[left] = max(last[left], self.column[right] - 1)
        self.critical = set(drawn.critical)
        self.alone = self.column.keys() - {node for link in self.links for node in link}
        # bands[module][column] lists the nodes that have a box or lane in that column.
        self.bands: dict[str, dict[int, list[str]]] = {}
        for node in sorted(self.column, key=sort_key):
            band = self.bands.setdefault(module_of(node)[0], {})
            for column in range(self.column[node], last[node] + 1):
                band.setdefault(column, []).append(node)
        self.widths = [0.0] * (max(self.column.values(), default=0) + 1)
        for node, column in self.column.items():
            self.widths[column] = max(self.widths[column], box_width(drawn, node))
        self.left = [20.0]
        for width in self.widths:
            self.left.append(self.left[-1] + width + GUTTER)
        self.middle: dict[tuple[str, int], float] = {}
        self.frames: list[tuple[str, float, float]] = []
        for _ in range(4):  # each pass improves the positions that the previous pass chose
            self.height = self.place_rows()

    def place_rows(self) -> float:
        """Sort and stack each column by ``wanted_height``. Return the height of the picture."""
        wanted = {place: self.wanted_height(*place) for place in self.middle}
        self.frames = []
        top = 20.0
        for module in sorted(self.bands, key=lambda path: path.split(".")):
            top += ROW if module else 0
            bottom = top
            for is_alone in (False, True):  # the unconnected boxes form a grid below the others
                start = bottom
                for column, nodes in self.bands[module].items():
                    nodes.sort(key=lambda node: wanted.get((node, column), 0.0))
                    height = start
                    for node in [node for node in nodes if (node in self.alone) == is_alone]:
                        size = ROW if column == self.column[node] else LANE
                        self.middle[node, column] = height + size / 2
                        height += size + GAP
                    bottom = max(bottom, height)
            self.frames += [(module, top, bottom)] if module else []
            top = bottom + GAP
        return top

    def wanted_height(self, node: str, column: int) -> float:
        """Return the ideal y coordinate of a box or lane: level with its neighbors on the left."""
        if column > self.column[node]:
            return self.middle[node, column - 1]
        needs = [self.middle[need, column - 1] for need in self.drawn.deps.get(node, ())
                 if (need, column - 1) in self.middle]
        return sum(needs) / len(needs) if needs else self.middle[node, column]

    def curve(self, node: str, column: int, other: str) -> str:
        """Return the line from a box or lane in one column to a box or lane in the next column."""
        edge, end = round(self.left[column] + self.widths[column]), round(self.left[column + 1])
        start = edge
        if column == self.column[node]:
            start = round(self.left[column] + box_width(self.drawn, node))
        before = round(self.middle[node, column])
        after, bend = round(self.middle[other, column + 1]), (edge + end) // 2
        return f"M{start} {before} H{edge} C{bend} {before} {bend} {after} {end} {after}"


def render_svg(drawn: Drawn) -> str:
    """Return the graph as a picture that every browser shows, in light and in dark mode."""
    picture = Picture(drawn)
    legend, critical = legend_of(drawn), set(zip(drawn.critical, drawn.critical[1:]))
    width = round(max(picture.left[-1], len(legend) * LETTER + 40))
    height = round(picture.height) + ROW
    lines = [f'<svg xmlns="http://www.w3.org/2000/svg" id="whole" width="{width}"'
             f' height="{height}" viewBox="0 0 {width} {height}">',
             f"<style>{PICTURE_STYLE}{FIT.format(width, height)}</style>",
             ARROW_HEAD.format(12 if drawn.weights else 7), *frames_drawn(picture)]
    loads: dict[tuple[str, int], int] = Counter()  # lane -> total weight of the edges in it
    passed: dict[tuple[str, int], set[str]] = {}  # lane -> CSS classes of the edges in it
    for left, right in picture.links:
        mark, last = link_mark(drawn, left, right), picture.column[right] - 1
        mark += " critical" if {(left, right), (right, left)} & critical else ""
        weight = drawn.weights.get((left, right), 0) + drawn.weights.get((right, left), 0)
        for column in range(picture.column[left], last):
            loads[left, column] += weight
            passed.setdefault((left, column), set()).add(mark)
        ends = ' marker-end="url(#need)"' if right in drawn.deps.get(left, ()) else ""
        if left in drawn.deps.get(right, ()) and picture.column[left] == last:
            ends += ' marker-start="url(#need)"'
        ends += thickness(weight)
        lines.append(f'<path class="{mark}" d="{picture.curve(left, last, right)}"{ends}/>')
    for (node, column), marks in passed.items():
        mark = "loop" if "loop" in marks else max(sorted(marks),
                                                  key=lambda each: "critical" in each)
        ends = ' marker-start="url(#need)"' if column == picture.column[node] else ""
        line = f"{picture.curve(node, column, node)} h{picture.widths[column + 1]:.0f}"
        lines.append(f'<path class="{mark}" d="{line}"{ends}{thickness(loads[node, column])}/>')
    lines += [box_drawn(picture, node) for node in picture.column]
    lines.append(f'<text class="title" x="20" y="{height - 12}">{legend}</text>')
    cover = f'<title>Click to enlarge</title><rect width="{width}" height="{height}"/>'
    return "\n".join([*lines, f'<a href="#whole">{cover}</a>', "</svg>", ""])


def thickness(edges: int) -> str:
    """Return the SVG attribute for the width of a line. More merged edges make it thicker."""
    return f' style="stroke-width: {min(5, edges.bit_length())}"' if edges > 1 else ""


def box_drawn(picture: Picture, node: str) -> str:
    """Return the box of a node, with its whole address as a tooltip."""
    from html import escape
    label, column = label_of(picture.drawn, node), picture.column[node]
    left, top = round(picture.left[column]), round(picture.middle[node, column] - ROW / 2)
    width = round(box_width(picture.drawn, node))
    mark = ' class="critical"' if node in picture.critical else ""
    return (
        f'<g class="{picture.drawn.actions.get(node, "node")}"><title>{escape(node)}</title>'
        f'<rect x="{left}" y="{top}" width="{width}" height="{ROW}" rx="3"{mark}/>'
        f'<text x="{left + 8}" y="{top + 15}">{escape(label)}</text></g>')


def link_mark(drawn: Drawn, left: str, right: str) -> str:
    """Return the CSS class of an edge: "loop", "likely", "explicit" (depends_on) or "plain"."""
    edge = (right, left) if left in drawn.deps.get(right, ()) else (left, right)
    if edge in drawn.red:
        return "loop"
    if edge in drawn.likely:
        return "likely"
    return "explicit" if edge in drawn.explicit else "plain"


def frames_drawn(picture: Picture) -> Iterator[str]:
    """Yield an SVG frame around each module, including its nested modules."""
    from html import escape
    for module, top, _ in picture.frames:
        inside = [frame for frame in picture.frames if f"{frame[0]}.".startswith(f"{module}.")]
        columns = [column for name, _, _ in inside for column in picture.bands[name]]
        margin = 14 - 3 * module.count("module.")
        left = round(picture.left[min(columns)] - margin)
        right = round(picture.left[max(columns)] + picture.widths[max(columns)] + margin)
        bottom = round(max(frame[2] for frame in inside))
        above = round(top) - ROW + 2
        yield (f'<rect class="frame" x="{left}" y="{above}" width="{right - left}"'
               f' height="{bottom - above - 2}"/>'
               f'<text class="title" x="{left + 6}" y="{above + 14}">{escape(module)}</text>')


def mermaid_label(text: str) -> str:
    """Escape text for a Mermaid label. For example, a double quote becomes "#34;"."""
    return re.sub(r"[^\w .\-:/,=@\[\]()]", lambda sign: f"#{ord(sign[0])};", text)


def render_mermaid(drawn: Drawn) -> str:
    """Return the graph as a Mermaid flowchart, which GitHub and GitLab draw in Markdown."""
    number, edges = drawing_order(drawn.deps)
    lines = ["flowchart RL"]
    for module, nodes in frames(number):
        if module:
            lines.append(f'  subgraph "{mermaid_label(module)}"')
        lines += [f'  n{number[node]}["{mermaid_label(label_of(drawn, node))}"]' for node in nodes]
        if module:
            lines.append("  end")
    for node, need in edges:
        arrow = "-.->" if (node, need) in drawn.explicit else "-->"
        arrow = "-. likely .->" if (node, need) in drawn.likely else arrow
        lines.append(f"  n{number[node]} {arrow} n{number[need]}")
    red = [str(position) for position, edge in enumerate(edges) if edge in drawn.red]
    if red:
        lines.append(f"  linkStyle {','.join(red)} stroke:red")
    lines += [f"  style n{number[node]} stroke:#d9730d,stroke-width:3px"
              for node in dict.fromkeys(drawn.critical) if node in number]
    lines += [f"  legend[\"{legend_of(drawn)}\"]", "  style legend fill:none,stroke:none"]
    return "\n".join([*lines, ""])


# --- checking names -------------------------------------------------------------------
# module "net" { cidr = "..." }, but the files of the module declare no variable "cidr"
#   ->  Diagnostic("Unsupported argument", ...)

REPEATED_BY = {"each": "for_each", "count": "count"}
SELF_PLACES = {"provisioner", "connection", "postcondition"}
ROOT_HINTS = {  # advice for references with a mistaken prefix, such as "vars.x"
    "locals": "A local value is referred to as local.NAME.",
    "vars": "A variable is referred to as var.NAME.",
    "variable": "A variable is referred to as var.NAME.",
    "output": "A module cannot refer to its own outputs. Use the output's expression instead.",
    "env": "The environment cannot be read: pass the value in a variable."}
# The arguments and inner blocks of each block type. "!" marks a required argument. After a block,
# "*" means any number, "+" at least one, "?" at most one. "..." means that a provider or module
# declares more. Taken from internal/configs of Terraform 1.17-dev and OpenTofu 1.13-dev.
CONDITION = "condition! error_message!"
FORMS = {
    "terraform": "required_version experiments language backend* cloud* required_providers*"
                 " provider_meta* encryption* state_store*",
    "output": "value! description sensitive ephemeral depends_on precondition* deprecated type",
    "variable": "type default description sensitive nullable ephemeral deprecated const"
                " validation*",
    "module": "source! version providers count for_each depends_on lifecycle? locals"
              " ignore_nested_deprecations ...",
    "resource": "lifecycle? connection? provisioner* ...", "data": "lifecycle? ...",
    "ephemeral": "lifecycle? ...", "action": "count for_each provider config?",
    "moved": "from! to!", "removed": "from! lifecycle? provisioner* connection?",
    "import": "to! id identity for_each provider", "check": "assert+ data?",
    "lifecycle": "create_before_destroy prevent_destroy ignore_changes replace_triggered_by destroy"
                 " enabled precondition* postcondition* action_trigger*",
    "action_trigger": "events! actions! condition on_failure",
    "precondition": CONDITION, "postcondition": CONDITION, "validation": CONDITION,
    "assert": CONDITION}
RESERVED = {"source", "version", "count", "for_each", "depends_on", "providers", "lifecycle",
            "locals", "provider", "_"}  # module blocks use these names, so variables cannot


def unexpected(body: Body, names: list[str], path: Path) -> Iterator[tuple[Path, str, str]]:
    """Yield a problem for each argument that is not one of the allowed ``names``."""
    for name in body:
        if name not in names:
            yield ((*path, name), "Unsupported argument",
                   f'An argument named "{name}" is not expected here.{did_you_mean(name, names)}')


def form_problems(kind: str, body: Body, path: Path = ()) -> Iterator[tuple[Path, str, str]]:
    """Check a block against ``FORMS``, and yield (path, summary, detail) for each problem."""
    words = FORMS[kind].split()
    names = [word.rstrip("!?*+") for word in words] + ["//"]
    if "..." not in words:
        yield from unexpected(body, names, path)
    for word in words:
        name, mark = word.rstrip("!?*+"), word[-1]
        if mark == "!" and name not in body:
            yield (*path, "}"), "Missing required argument", f'{kind} needs the argument "{name}".'
        inner = nested_blocks(body, name) if mark in "?*+" and name in body else []
        if mark == "?" and len(inner) > 1:
            yield ((*path, *inner[1].path), f"Duplicate {name} block",
                   f"Only one {name} block is allowed in each {kind} block.")
        if mark == "+" and not inner:
            yield (*path, "}"), f"Missing {name} block", f"A {kind} block needs at least one."
        if name in FORMS:
            for found in inner:
                yield from form_problems(name, found.body, (*path, *found.path))


def check_names(config: Config) -> list[Diagnostic]:
    """Return the errors in the arguments and references of one directory."""
    found = []
    for block in [*config.blocks.values(), *config.others]:
        found += [wrong(block, *problem) for problem in check_arguments_of(config, block)]
        for use in config.uses.get(block.address, ()):
            problem = check_reference(config, use)
            if problem:
                found.append(problem._replace(spot=use.spot, address=block.address))
    return [*found, *check_once(config), *(() if config.incomplete else lacking_providers(config))]


def check_arguments_of(config: Config, block: Block) -> Iterator[tuple[Path, str, str]]:
    """Check the arguments of a block, and yield (path, summary, detail) for each problem."""
    if block.kind in FORMS:
        yield from form_problems(block.kind, block.body)
    child = config.modules.get(block.address) if block.kind == "module" else None
    if child and not child.incomplete:
        yield from check_call(block, child)
    if block.kind in ("output", "variable"):
        if block.body.get("sensitive", False) not in [*TRUTHS]:  # the value may be unhashable
            yield ("sensitive",), "Unsuitable value", 'Set "sensitive" to true or false.'
        if not isinstance(block.body.get("description", ""), (str, int)):
            yield ("description",), "Unsuitable value", '"description" must be a string.'
    if block.kind == "variable":
        yield from variable_problems(block)
    yield from constant_conditions(config, block)
    kind = block.address.partition(".")[0]
    if kind.startswith("terraform_") and kind != "terraform_data":
        yield (), "Unsupported resource type", "The built-in provider has only terraform_data."
    repeats = [spot_inside(block, (name,)).file for name in ("count", "for_each")
               if name in block.body and block.kind in ("module", *RESOURCES)]
    if len(repeats) == 2 and repeats[0] == repeats[1]:  # an override file may add the second one
        yield ("for_each",), "count and for_each together", "A block can have only one of the two."


def constant_conditions(config: Config, block: Block) -> Iterator[tuple[Path, str, str]]:
    """Yield the conditions that refer to nothing, and so always have the same result."""
    places = [(name, body, path) for name in ("validation", "precondition", "assert")
              for _, body, path in nested_blocks(block.body, name)]
    for _, settings, place in nested_blocks(block.body, "lifecycle"):
        places += [(name, body, (*place, *path)) for name in ("precondition", "postcondition")
                   for _, body, path in nested_blocks(settings, name)]
    for name, body, path in places:
        used = {use.path[:len(path) + 1] for use in config.uses.get(block.address, ())}
        if "condition" in body and (*path, "condition") not in used:
            yield ((*path, "condition"), "Constant condition",
                   f"This {name} block checks nothing, because its condition has no references.")


NO_PROVIDER = "Provider configuration not present"


def lacking_providers(config: Config) -> Iterator[Diagnostic]:
    """Yield an error for each provider alias that is used but never configured."""
    known = config.handed | aliases_wanted(config)
    for block in config.of_kind(*RESOURCES):
        named = block.body.get("provider")
        name = provider_name(named) if isinstance(named, str) else ""
        if "." in name and name not in known and f"provider.{name}" not in config.blocks:
            known.add(name)  # report it only once
            yield wrong(block, ("provider",), NO_PROVIDER,
                        f"Add a provider block for {name}. If the parent module passes it in, list"
                        " it under configuration_aliases in required_providers instead.")


def aliases_wanted(config: Config) -> set[str]:
    """Return the provider configurations that a module expects from its caller."""
    found: set[str] = set()
    for settings in config.of_kind("terraform"):
        for needs in settings_of(settings.body, "required_providers").values():
            wanted = needs.get("configuration_aliases") if isinstance(needs, dict) else None
            found.update(map(provider_name, wanted if isinstance(wanted, list) else ()))
    return found


def check_call(call: Block, child: Config) -> Iterator[tuple[Path, str, str]]:
    """Check a module call for unknown arguments, missing arguments and missing providers."""
    variables = {block.address[len("var."):]: block for block in child.of_kind("variable")}
    names = [*variables, *(word.rstrip("!?*+") for word in FORMS["module"].split()), "//"]
    yield from unexpected(call.body, names, ())
    for name, variable in variables.items():
        if "default" not in variable.body and name not in call.body:
            yield (("}",), "Missing required argument",
                   f'{call.address} needs the argument "{name}".')
    own = {block.address[len("provider."):] for block in child.of_kind("provider")
           if block.body.keys() - {"alias"}}
    for name in sorted(aliases_wanted(child) - own - handed_over(call).keys()):
        yield (("providers",) if "providers" in call.body else (), "Missing provider configuration",
               f"Add this to the module block: providers = {{ {name} = ... }}.")


def variable_problems(variable: Block) -> Iterator[tuple[Path, str, str]]:
    """Yield what is wrong with the name of a variable or with its type."""
    name, kind = variable.address[len("var."):], str(variable.body.get("type", ""))
    if name in RESERVED:
        yield (), f'"{name}" is a reserved name', "Give the variable another name."
    if kind in TYPE_WORDS and not variable.spot.file.endswith(".json"):
        yield ("type",), "Quoted type", f"Types are written without quotes: type = {kind}."
    for node in nodes_in(type_tree(variable)):
        word = node.value if node.kind == "call" else node.text
        if node.kind in ("call", "reference") and word not in TYPE_WORDS:
            yield (("type",), "Invalid type", f'There is no type "{word}".'
                   f"{did_you_mean(word, TYPE_WORDS)}")


def check_once(config: Config) -> Iterator[Diagnostic]:
    """Yield an error for each duplicate of a block such as backend, except in override files."""
    seen: dict[str, Spot] = {}
    for block in config.of_kind("terraform"):
        for name in ("backend", "cloud", "required_providers"):
            for found in nested_blocks(block.body, name, int(name == "backend")):
                spot = spot_inside(block, found.path)
                overrides = is_override(os.path.basename(spot.file))
                first = spot if overrides else seen.setdefault(name, spot)
                if first is not spot:
                    yield Diagnostic(f"Duplicate {name} block",
                                     f"The first one is at {config.line_of(first)}.", spot)


def check_reference(config: Config, use: Use) -> Optional[Diagnostic]:
    """Return what is wrong with a reference, or None if it is valid or cannot be checked."""
    reference = use.reference
    root, target, steps = reference.root, reference.target, reference.steps
    if root == "function":
        return Diagnostic(f"There is no function {reference.text}",
                          f"Check the spelling.{did_you_mean(reference.text, FUNCTION_NAMES)}")
    if use.path[0] == "provisioner" and root not in DESTROY_ROOTS and runs_at_destroy(use):
        return Diagnostic("Invalid reference in a destroy provisioner",
                          "A destroy provisioner can use only self, count.index and each.key.")
    if "dynamic" in use.path and "content" in use.path:
        return None  # Terraform checks a dynamic block's content only if for_each has elements
    if use.path[0] == "connection" and "provisioner" not in use.block.body:
        return None  # without provisioners, nothing uses the connection
    if root in NO_BLOCK:
        return check_known(use)
    if not target:
        return Diagnostic("Invalid reference", f'"{reference.text}" is not an address. Write '
                          "TYPE.NAME, data.TYPE.NAME, local.NAME, var.NAME or module.NAME.")
    block = declared(config, reference)
    if block is None:
        hint = ROOT_HINTS.get(target.split(".")[0]) or did_you_mean(target, config.blocks).strip()
        return None if config.incomplete else Diagnostic(
            f"Reference to undeclared {target}",
            f"No block declares {target} in this module. {hint}".rstrip())
    if root == "module":
        return check_output(config, use)
    if block.kind not in ("local", *RESOURCES):
        return None
    if target == use.block.address and not use.explicit and SELF_PLACES.isdisjoint(use.path):
        return Diagnostic("Self-reference",
                          f"{target} cannot use its own value, which does not exist yet.")
    if block.kind == "local" or not steps:
        return None
    if use.explicit and not reference.indexed:
        return Diagnostic("Invalid depends_on reference",
                          f'"depends_on" takes whole resources, not attributes. Write {target}.')
    repeated = "count" in block.body or "for_each" in block.body
    if repeated and not reference.indexed and steps[0] != "*":
        return Diagnostic("Missing instance key", f"{target} has count or for_each. Choose one"
                          f' instance of it, such as {target}[0] or {target}["KEY"].')
    if reference.indexed and not repeated and steps[0] != "*" and "enabled" not in block.body:
        return Diagnostic("Unexpected instance key",
                          f"{target} has no count or for_each. Write {target} without [...].")
    return None


DESTROY_ROOTS = ("self", "path", "terraform", "tofu", "count", "each")


def runs_at_destroy(use: Use) -> bool:
    """Return whether a reference is inside a provisioner with when = destroy."""
    return any("destroy" in str(body.get("when")) for _, body, path in nested_blocks(
        use.block.body, "provisioner", 1) if use.path[:len(path)] == path)


def check_known(use: Use) -> Optional[Diagnostic]:
    """Return what is wrong with a reference to a built-in name, such as path.root, or None."""
    root, steps = use.reference.root, use.reference.steps
    right = ""
    if root == "self" and SELF_PLACES.isdisjoint(use.path):
        right = "Only provisioners, connections and postconditions can use self."
    elif root in REPEATED_BY and REPEATED_BY[root] not in use.block.body:
        right = f'"{root}" can be used only in a block that sets {REPEATED_BY[root]}.'
    elif root in KNOWN_BEFORE and (not steps or steps[0] not in KNOWN_BEFORE[root]):
        right = f"Write {' or '.join(f'{root}.{name}' for name in KNOWN_BEFORE[root])}."
    return Diagnostic(f'Invalid "{root}" reference', right) if right else None


def check_output(config: Config, use: Use) -> Optional[Diagnostic]:
    """Return what is wrong with a reference to an output of a module."""
    target, name = use.reference.target, output_name(use.reference)
    body, child = config.blocks[target].body, config.modules.get(target)
    # If the module has count or for_each, the "x" in module.NAME.x is a key, not an output.
    repeated = ("count" in body or "for_each" in body) and not use.reference.indexed
    if not child or child.incomplete or not name or repeated or f"output.{name}" in child.blocks:
        return None
    outputs = [block.address[len("output."):] for block in child.of_kind("output")]
    tried = any(node.kind == "call" and node.value in ("try", "can")
                for node in nodes_in(tree_of(use.block.body.get(use.path[0]))))
    return None if tried else Diagnostic(
        "Unsupported attribute", f'{target} has no output "{name}".{did_you_mean(name, outputs)}')


# === PLAN =============================================================================


# --- schemas --------------------------------------------------------------------------
# {"length": "3"} of a random_pet
#   ->  {"length": 3, "separator": "-", "prefix": None, "keepers": None}

Attributes = dict[str, Value]  # the attributes of an object or a resource block, by name


class Schema(NamedTuple):
    """What a resource type accepts and returns, as the current provider releases declare it."""

    arguments: Attributes  # argument -> its default
    required: set[str]
    force_new: set[str]  # changing one of these arguments replaces the object
    computed: set[str]  # set by the provider, so read-only in a configuration
    stable: set[str] = set()  # computed attributes that an in-place update does not change
    kinds: dict[str, str] = {}  # every attribute -> "string", "number", "map" or "dynamic"
    sensitive: set[str] = set()
    source: str = ""  # "hashicorp/local", or "" for terraform_data, which is built in
    forms: dict[str, tuple[str, str]] = {}  # argument -> (regex to match, description for errors)
    choice: Sequence[str] = ()  # at least one of these arguments must be set
    most: int = 1  # the maximum number of ``choice`` arguments that may be set


class Problem(tuple[str, str, str]):
    """A problem with an argument: the argument's name, a summary, and advice."""

    def __new__(cls, argument: str, summary: str, detail: str,
                severity: str = "error") -> "Problem":
        """Return a problem. ``severity`` is "error" or "warning"."""
        problem = super().__new__(cls, (argument, summary, detail))
        problem.severity = severity
        return problem

    severity: str


CHECKS: dict[str, Callable[[Attributes], list[Problem]]] = {}  # validators for user-defined types

CONTENTS = ("content", "content_base64", "source", "sensitive_content")
PERMISSIONS = ("file_permission", "directory_permission")
HASHES = ("content_md5", "content_sha1", "content_sha256", "content_sha512", "content_base64sha256",
          "content_base64sha512")
DURATIONS = ("create_duration", "destroy_duration")
MODE = (r"0?[0-7]{3}|\+[0-7]{2,3}|-00+", 'three or four octal digits, such as "0644"')
DURATION = (r"[0-9]+(\.[0-9]+)?(ms|s|m|h)", 'a number followed by ms, s, m or h, such as "30s"')

SCHEMAS: dict[str, Schema] = {
    "local_file": Schema(
        arguments={"filename": None, **dict.fromkeys(CONTENTS),
                   **dict.fromkeys(PERMISSIONS, "0777")},
        required={"filename"}, force_new={"filename", *CONTENTS, *PERMISSIONS},
        computed={"id", *HASHES}, sensitive={"sensitive_content"}, source="hashicorp/local",
        kinds=dict.fromkeys(("filename", *CONTENTS, *PERMISSIONS, "id", *HASHES), "string"),
        forms=dict.fromkeys(PERMISSIONS, MODE), choice=CONTENTS),
    "random_pet": Schema(
        arguments={"length": 2, "separator": "-", "prefix": None, "keepers": None},
        required=set(), force_new={"length", "separator", "prefix", "keepers"},
        computed={"id"}, stable={"id"}, source="hashicorp/random",
        kinds={"length": "number", "separator": "string", "prefix": "string", "keepers": "map",
               "id": "string"},
        forms={"length": (r"-?[0-9]{1,18}", "a whole number of at most 18 digits")}),
    "terraform_data": Schema(
        arguments={"input": None, "triggers_replace": None}, required=set(),
        force_new={"triggers_replace"}, computed={"id", "output"}, stable={"id"},
        kinds={"input": "dynamic", "triggers_replace": "dynamic", "output": "dynamic",
               "id": "string"}),
    "time_sleep": Schema(
        arguments={"create_duration": None, "destroy_duration": None, "triggers": None},
        required=set(), force_new={"triggers"},
        computed={"id"}, stable={"id"}, source="hashicorp/time",
        kinds={"create_duration": "string", "destroy_duration": "string", "triggers": "map",
               "id": "string"},
        forms=dict.fromkeys(DURATIONS, DURATION), choice=DURATIONS, most=2)}


def to_string(value: Value) -> Value:
    """Convert a number or bool to a string. Raise ValueError for a collection."""
    if isinstance(sample_of(value), (list, dict, Typed)):
        raise ValueError("string required.")
    if isinstance(value, bool):
        return "true" if value else "false"
    return number_text(value) if isinstance(value, (int, Decimal)) else value


def to_number(value: Value) -> Value:
    """Convert a numeric string to a number. Raise ValueError if the value cannot be one."""
    if isinstance(value, str) and re.fullmatch(r"[+-]?[0-9]+(\.[0-9]+)?([eE][+-]?[0-9]+)?", value):
        return read_number(value)
    if isinstance(sample_of(value), (bool, list, dict, Typed)) or isinstance(value, str):
        raise ValueError("a number is required.")
    return value


def to_map(value: Value) -> Value:
    """Convert an object to a Map of strings. Raise ValueError if the value cannot be one."""
    found = sample_of(value)
    if found is None:
        return value
    if not isinstance(found, dict):
        raise ValueError("map of string required.")
    result = Map()
    for key in sorted(found):
        try:
            result[key] = to_string(found[key])
        except ValueError as error:
            raise ValueError(f'element "{key}": {error}') from None
    return value if isinstance(value, Unknown) else result


CONVERSIONS: dict[str, Callable[[Value], Value]] = {
    "string": to_string, "number": to_number, "map": to_map, "dynamic": lambda value: value}


def convert_arguments(type_name: str, body: Attributes) -> tuple[Attributes, list[Problem]]:
    """Convert arguments to their schema types. Invalid ones are reported and become unknown."""
    schema = SCHEMAS[type_name]
    args: Attributes = {}
    problems = [Problem(name, "Read-only attribute", f"Remove {name}: only the provider sets it.")
                for name in sorted(schema.computed & body.keys()) if body[name] is not None]
    for name, default in schema.arguments.items():
        try:
            value = CONVERSIONS[schema.kinds[name]](body.get(name))
        except ValueError as error:
            value = UNKNOWN
            problems.append(Problem(name, "Incorrect attribute value type",
                                    f'Inappropriate value for attribute "{name}": {error}'))
        if value is None and name in schema.required:
            problems.append(Problem(name, "Missing required argument",
                                    f'The argument "{name}" is required.'))
        args[name] = default if value is None else value
    return args, problems


def check_arguments(type_name: str, args: Attributes) -> list[Problem]:
    """Validate converted arguments as the provider would, skipping unknown values."""
    schema = SCHEMAS[type_name]
    found = CHECKS[type_name](args) if type_name in CHECKS else []
    problems = [problem for problem in found if problem.severity == "error"]
    given = [name for name in schema.choice if args[name] is not None]
    settled = all(is_known(args[name]) for name in given)
    if schema.choice and settled and not 0 < len(given) <= schema.most:
        wanted = "Exactly one" if schema.most == 1 else "At least one"
        detail = f"{wanted} of {', '.join(schema.choice)} must be set (found {len(given)})."
        problems.append(Problem(schema.choice[0], "Invalid attribute combination", detail))
    for name, (pattern, words) in schema.forms.items():
        value = args[name]
        if value is not None and is_known(value) and not re.fullmatch(pattern, str(value)):
            shown = json.dumps(value, ensure_ascii=False) if isinstance(value, str) else value
            detail = f"{name} has to be {words}, not {shown}."
            problems.append(Problem(name, "Unsuitable value", detail))
    return problems


# --- state ----------------------------------------------------------------------------
# {"version": 4, "resources": [{"type": "local_file", "name": "a", ...}], ...}
#   <->  State.objects["local_file.a"]

DIRECT = "minigraph_dependencies"  # a state file with this key records only direct dependencies
TERRAFORM_VERSION = "1.11.4"  # state files and JSON output have the format of this release
VERSION = "1.1.0"  # minigraph's own version, also used in the package metadata


class Instance(NamedTuple):
    """One object that exists, as a state file records it."""

    type: str
    attributes: Attributes  # already converted to the types in the schema
    tainted: bool = False
    dependencies: tuple[str, ...] = ()
    create_before_destroy: bool = False
    sensitive: tuple[Path, ...] = ()  # paths of the values that are not shown
    provider: str = ""
    extra: Optional[Document] = None  # keys that minigraph does not use, but writes back


class OutputValue(NamedTuple):
    """An output of the root module. ``extra`` preserves keys that minigraph does not know."""

    value: Value
    sensitive: bool = False
    extra: Document = {}


class State:
    """A state file in memory. Parts that minigraph does not know are written back unchanged."""

    def __init__(self, lineage: str = "", serial: int = 0) -> None:
        self.lineage, self.serial = lineage, serial
        self.terraform_version = TERRAFORM_VERSION
        self.objects: dict[str, Instance] = {}
        self.deposed: dict[str, dict[str, Instance]] = {}  # address -> deposed key -> object
        self.outputs: dict[str, OutputValue] = {}
        self.foreign: list[Document] = []  # resources that minigraph cannot plan or apply
        self.rest: Document = {"check_results": None}  # other top-level keys, written back as read
        self.direct = False  # True if indirect dependencies are omitted (see RECORDED_LIMIT)

    def copy(self) -> "State":
        """Return an independent copy. Instances are immutable, so they can be shared."""
        from copy import copy
        twin = copy(self)
        twin.objects, twin.outputs = dict(self.objects), dict(self.outputs)
        twin.deposed = {address: dict(found) for address, found in self.deposed.items()}
        return twin

    def objects_of(self, address: str) -> dict[str, Instance]:
        """Return the current and deposed objects at an address. The current one's key is empty."""
        current = {"": self.objects[address]} if address in self.objects else {}
        return {**current, **dict(sorted(self.deposed.get(address, {}).items()))}

    def every_object(self) -> list[tuple[str, str, Instance]]:
        """Return (address, deposed key, instance) for every object, current objects first."""
        current = [(address, "", instance) for address, instance in self.objects.items()]
        return current + [(address, key, instance) for address, found in self.deposed.items()
                          for key, instance in found.items()]

    def put(self, instance: Instance, address: str, deposed: str = "") -> None:
        """Store an object at an address. With a ``deposed`` key, store it as a deposed object."""
        if deposed:
            self.deposed.setdefault(address, {})[deposed] = instance
        else:
            self.objects[address] = instance

    def take(self, address: str, deposed: str = "") -> Optional[Instance]:
        """Remove an object and return it, or return None if there is none."""
        if not deposed:
            return self.objects.pop(address, None)
        others = self.deposed.get(address, {})
        instance = others.pop(deposed, None)
        if not others:
            self.deposed.pop(address, None)
        return instance

    def set_output(self, name: str, value: Value, sensitive: bool) -> None:
        """Store an output, or remove it if the value is null. Ignore unknown values."""
        if value is None:
            self.outputs.pop(name, None)
        elif is_known(value):
            known = self.outputs.get(name, OutputValue(None))
            self.outputs[name] = OutputValue(value, sensitive, known.extra)

    def holds_nothing(self) -> bool:
        """Return whether the state has neither objects nor outputs."""
        return not (self.objects or self.deposed or self.outputs or self.foreign)


DAMAGE = (KeyError, TypeError, ValueError, AttributeError, ArithmeticError)  # raised by bad files


def damage(problem: Exception) -> str:
    """Turn an exception from reading a file into a phrase for an error message."""
    if isinstance(problem, KeyError):
        return f"{problem} is missing"
    if isinstance(problem, OSError):
        return reason_of(problem)
    return str(problem).rstrip(".") if isinstance(problem, ValueError) else (
        "a part of it has the wrong type")


def state_error(path: str, detail: str) -> StateError:
    """Return the error to raise when minigraph cannot use a state file."""
    return StateError("Unsupported state file", f"{path}: {detail}. Nothing was changed.")


def read_state(text: str, path: str) -> State:
    """Parse a state file, or raise StateError. An empty text gives an empty state."""
    if not text.strip():
        return State()
    place = ""
    try:
        raw = exact_json(text)
        if "encrypted_data" in raw:
            raise ValueError('OpenTofu has encrypted it. To read it, save the output of "tofu state'
                             ' pull" in another directory')
        if not same(raw.pop("version"), 4):
            raise ValueError("only version 4 is supported")
        state = State(str(raw.pop("lineage", None) or ""), int(raw.pop("serial", None) or 0))
        state.terraform_version = str(raw.pop("terraform_version", None) or "")
        state.direct = raw.pop(DIRECT, None) == "direct"
        outputs, resources = raw.pop("outputs", None) or {}, raw.pop("resources", None) or []
        state.rest.update(raw)
        for name, output in outputs.items():
            place = f"in outputs.{name}, "
            value = decode(output["value"], output["type"])
            extra = {key: output[key] for key in output.keys() - {"value", "type", "sensitive"}}
            state.outputs[name] = OutputValue(value, output.get("sensitive") is True, extra)
        for number, entry in enumerate(resources):
            place = f"in resources[{number}], "
            read_resource_entry(state, entry)
    except (RecursionError, *DAMAGE) as problem:
        raise state_error(path, f"{place}{damage(problem)}") from None
    return state


def read_resource_entry(state: State, entry: Document) -> None:
    """Add a resource from a state file to ``state``. If unsupported, keep it as raw JSON."""
    mode, kind, name, instances = (entry[key] for key in ("mode", "type", "name", "instances"))
    if not all(isinstance(text, str) for text in (entry.get("module", ""), mode, kind, name)):
        raise ValueError('"module", "mode", "type" and "name" must be strings')
    if not (isinstance(instances, list) and all(map(is_instance, instances))):
        raise ValueError('"instances" is not a list of objects with attributes')
    known = kind in SCHEMAS and mode == "managed" and "module" not in entry
    if instances and all("provider" in item for item in instances):
        known = False  # minigraph cannot plan resources that use OpenTofu's provider for_each
    if not known or any("index_key" in item for item in instances):
        state.foreign.append(entry)
        return
    address = f"{kind}.{name}"
    for item in instances:
        key = item.get("deposed", "")
        if key in state.deposed.get(address, {}) or not key and address in state.objects:
            raise ValueError(f"{address} is in the file twice")
        state.put(read_instance(kind, item, entry["provider"]), address, key)


def is_instance(item: Value) -> bool:
    """Return whether an entry of "instances" is well-formed, whatever its resource type is."""
    return (isinstance(item, dict) and isinstance(item.get("attributes") or {}, dict)
            and isinstance(item.get("deposed", ""), str))


def read_instance(type_name: str, raw: Document, provider: str) -> Instance:
    """Parse an entry of "instances". Raise ValueError if it does not fit the schema."""
    rest = dict(raw)
    if rest.pop("schema_version", 0) != 0:
        raise ValueError("a newer provider wrote the object (its schema_version is not 0)")
    found, kinds = rest.pop("attributes"), SCHEMAS[type_name].kinds
    rest.pop("deposed", None)
    return Instance(
        type_name, {name: decode(found.get(name), kinds[name]) for name in sorted(kinds)},
        tainted=rest.pop("status", None) == "tainted",
        dependencies=tuple(map(str, rest.pop("dependencies", None) or ())),
        create_before_destroy=rest.pop("create_before_destroy", None) is True,
        sensitive=read_paths(rest.pop("sensitive_attributes", None)),
        provider=str(provider), extra=rest)


def decode(value: Value, kind: Value) -> Value:
    """Decode a state file value of type ``kind``. For example, a set becomes a ``Typed``."""
    if value is None or TYPES.get(type(value)) == kind:
        return value
    if kind == "dynamic" and isinstance(value, dict):
        return decode(value["value"], value["type"])
    if kind in ("string", "number", "map"):
        return CONVERSIONS[kind](value)
    if kind == ["map", "string"]:
        return to_map(value)
    if isinstance(kind, list) and len(kind) == 2:
        shape, inner = kind
        if shape == "tuple" and isinstance(value, list) and len(value) == len(inner):
            return [decode(*pair) for pair in zip(value, inner)]
        if shape == "object" and value.keys() == inner.keys():
            return {key: decode(value[key], inner[key]) for key in value}
        if shape in ("list", "set", "map"):
            return Typed(value, kind)
    raise ValueError(f"{value!r} is not of the type {kind!r}")


def plain(value: Value) -> Value:
    """Convert a value to plain JSON data by unwrapping every ``Typed`` and ``Map`` in it."""
    if isinstance(value, Typed):
        return value.value
    if isinstance(value, dict):
        return {key: plain(item) for key, item in value.items()}
    return [plain(item) for item in value] if isinstance(value, list) else value


def read_paths(raw: Value) -> tuple[Path, ...]:
    """Return the paths in "sensitive_attributes" as tuples such as ("input", "password", 0)."""
    return tuple(
        tuple(step["value"]["value"] if step["type"] == "index" else step["value"] for step in path)
        for path in raw or () if path)


def write_path(path: Path) -> Value:
    """Return a path such as ("input", "password", 0) in the form that state files use."""
    steps: list[Value] = [{"type": "get_attr", "value": path[0]}]
    for step in path[1:]:
        kind = "number" if isinstance(step, int) else "string"
        steps.append({"type": "index", "value": {"value": step, "type": kind}})
    return steps


def write_attribute(value: Value, kind: str) -> Value:
    """Return an attribute for a state file. Dynamic values are stored with their type."""
    if value is None or kind != "dynamic":
        return value
    return {"value": plain(value), "type": type_of(value)}


def instance_document(instance: Instance, deposed: str = "") -> Document:
    """Serialize an object as an entry of "instances" in a state file."""
    kinds = SCHEMAS[instance.type].kinds
    return {
        "schema_version": 0,
        "attributes": {name: write_attribute(value, kinds[name])
                       for name, value in instance.attributes.items()},
        "sensitive_attributes": [write_path(path) for path in sorted(instance.sensitive, key=repr)],
        **present(status="tainted" if instance.tainted else "", deposed=deposed,
                  dependencies=list(instance.dependencies),
                  create_before_destroy=instance.create_before_destroy),
        **(instance.extra or {})}


def resource_document(state: State, address: str) -> Document:
    """Serialize all objects at an address as an entry of "resources" in a state file."""
    found = state.objects_of(address)
    first, *_ = found.values()
    kind, name = type_and_name(address)
    return {
        "mode": "managed", "type": kind, "name": name, "provider": first.provider,
        "instances": [instance_document(instance, key) for key, instance in found.items()]}


SCALAR_TEXT: dict[type, Callable[[Any], str]] = {
    str: encode_basestring, int: str, Decimal: number_text, type(None): lambda _: "null",
    bool: lambda value: "true" if value else "false"}


def json_text(value: Value, pad: str = "") -> str:
    """Return a value as indented JSON with exact numbers. ``pad`` indents the closing bracket."""
    scalar = SCALAR_TEXT.get(type(value))
    if scalar:
        return scalar(value)
    inner = f"{pad}  "
    if isinstance(value, dict):
        opening, closing = "{}"
        parts = [f"{encode_basestring(key)}: {json_text(value[key], inner)}" for key in value]
    else:
        opening, closing = "[]"
        parts = [json_text(item, inner) for item in value]
    if not parts:
        return opening + closing
    return f"{opening}\n{inner}" + f",\n{inner}".join(parts) + f"\n{pad}{closing}"


def plain_number(value: Union[Decimal, Unknown]) -> Optional[float]:
    """Return a Decimal as a float, and None (null in JSON) for an unknown value."""
    return float(value) if isinstance(value, Decimal) else None


compact_json = json.JSONEncoder(  # serializes a value as one line of JSON
    ensure_ascii=False, check_circular=False, separators=(",", ":"), default=plain_number).encode


def state_pieces(state: State) -> Iterator[str]:
    """Yield the text of a state file in pieces, because the whole text may be 120 MB long."""
    outputs = {
        name: {"value": plain(value), "type": type_of(value), **present(sensitive=sensitive),
               **dict(sorted(extra.items()))}
        for name, (value, sensitive, extra) in sorted(state.outputs.items())}
    head = json_text({
        "version": 4, "terraform_version": TERRAFORM_VERSION, "serial": state.serial,
        "lineage": state.lineage, "outputs": outputs})
    tail = json_text({DIRECT: "direct", **state.rest} if state.direct else state.rest)
    entries: list[tuple[tuple[str, ...], Value]] = [
        (("", "managed", *type_and_name(address)), address)
        for address in state.objects.keys() | state.deposed.keys()]
    entries += [((entry.get("module", ""), entry["mode"], entry["type"], entry["name"]), entry)
                for entry in state.foreign]
    yield head[:-len("\n}")] + ',\n  "resources": ['  # no closing brace yet: more keys follow
    before = "\n    "
    for _, entry in sorted(entries, key=lambda item: item[0]):
        document = resource_document(state, entry) if isinstance(entry, str) else entry
        yield before + json_text(document, "    ")
        before = ",\n    "
    yield ("\n  ]," if entries else "],") + tail[len("{"):] + "\n"


def state_text(state: State) -> str:
    """Return the state file as text."""
    return "".join(state_pieces(state))


def same_content(left: State, right: State) -> bool:
    """Return whether two states hold the same objects and outputs."""
    # An Instance is never changed, only replaced by a new one, so comparing identities is enough.
    objects = [{(address, key): id(instance) for address, key, instance in state.every_object()}
               for state in (left, right)]
    outputs = [{name: list(output) for name, output in state.outputs.items()}
               for state in (left, right)]
    return objects[0] == objects[1] and same(*outputs) and left.direct == right.direct


def state_deps(state: State) -> Deps:
    """Return what each object needs, as the state file has recorded it."""
    return {**{address: set() for address in state.deposed},
            **{address: set(item.dependencies) for address, item in state.objects.items()}}


def carried_address(entry: Document) -> str:
    """Return the address of an entry of "resources", such as module.net.data.aws_ami.main."""
    module = f"{entry['module']}." if entry.get("module") else ""
    mode = "data." if entry["mode"] == "data" else ""
    return f"{module}{mode}{entry['type']}.{entry['name']}"


def objects_in(state: Document) -> Iterator[tuple[str, Document, str]]:
    """Yield (address, raw instance, provider) for each object in a state file."""
    for entry in state["resources"]:
        for item in entry["instances"]:
            address = carried_address(entry) + key_text(item.get("index_key"))
            yield address, item, str(entry.get("provider") or item.get("provider") or "")


def new_id() -> str:
    """Return 16 random bytes in the form of a UUID."""
    code = os.urandom(16).hex()
    return "-".join((code[:8], code[8:12], code[12:16], code[16:20], code[20:]))


# --- the four types in a configuration ------------------------------------------------
# resource "terraform_data" "a" { input = 1, depends_on = [...] }
#   ->  Resource("terraform_data.a", "terraform_data", {"input": 1}, ...)

# minigraph cannot plan these arguments. Terraform 1.16 added "store" to terraform_data.
UNPLANNED = ("count", "for_each", "provider", "provisioner", "connection", "store", "_")
META_ARGUMENTS = ("depends_on", "lifecycle", *UNPLANNED, "//")
LIFECYCLE_SETTINGS = (*LIFECYCLE_FLAGS, "ignore_changes", "replace_triggered_by")
# Lifecycle settings that are valid but cannot be planned. "//" is a JSON comment and is ignored.
OTHER_SETTINGS = ("precondition", "postcondition", "enabled", "destroy", "action_trigger", "//")


class Resource(NamedTuple):
    """A resource of one of the four types in ``SCHEMAS``, with its lifecycle settings."""

    address: str
    type: str
    body: Attributes  # the unevaluated arguments, excluding meta-arguments such as count
    block: Block
    create_before_destroy: bool = False
    prevent_destroy: bool = False
    ignored: tuple[Path, ...] = ()  # the paths to the arguments in ignore_changes
    triggers: tuple[Use, ...] = ()


def parse_resource(config: Config, block: Block) -> tuple[Resource, list[Diagnostic]]:
    """Parse a resource block. Return the resource and the errors for any invalid arguments."""
    kind, _ = type_and_name(block.address)
    names = SCHEMAS[kind].kinds
    body = {name: value for name, value in block.body.items() if name not in META_ARGUMENTS}
    resource, problems = with_lifecycle(config, Resource(block.address, kind, body, block))
    for name, value in body.items():
        if name not in names:
            hint = did_you_mean(name, [*names, "depends_on", "lifecycle"])
            if name in LIFECYCLE_SETTINGS:
                hint = f' Did you mean "{name}" inside "lifecycle"?'
            problems.append(wrong(block, (name,), "Unsupported argument",
                                  f'An argument named "{name}" is not expected here.{hint}'))
        elif isinstance(value, NestedBlocks):
            problems.append(wrong(block, (name,), "Unsupported block",
                                  f'"{name}" is an argument, not a block. Write "{name} = ...".'))
    return resource, problems


def with_lifecycle(config: Config, resource: Resource) -> tuple[Resource, list[Diagnostic]]:
    """Return the resource with its lifecycle settings added, and the errors in these settings."""
    block = resource.block
    if block.body.get("lifecycle") in (None, []):
        return resource, []
    blocks = nested_blocks(block.body, "lifecycle")
    if len(blocks) != 1:
        again = isinstance(block.body["lifecycle"], Repeated)
        return resource, [
            wrong(block, ("lifecycle", 1) if again else ("lifecycle",), "Unsuitable lifecycle",
                  f"Found {len(blocks)} lifecycle blocks. Put all settings in a single one.")]
    _, settings, path = blocks[0]
    problems = [wrong(block, (*path, name), "Unsupported argument",
                      f'lifecycle has no "{name}".{did_you_mean(name, LIFECYCLE_SETTINGS)}')
                for name in settings if name not in (*LIFECYCLE_SETTINGS, *OTHER_SETTINGS)]
    written = {name: settings.get(name, False) for name in LIFECYCLE_FLAGS}
    flags = {name: TRUTHS.get(value) if isinstance(value, (str, bool)) else None
             for name, value in written.items()}
    problems += [wrong(block, (*path, name), "Unsuitable value", f"Set {name} to true or false.")
                 for name, flag in flags.items() if flag is None]
    triggers = tuple(use for use in config.uses[block.address]
                     if "replace_triggered_by" in use.path)
    problems += [wrong(block, use.path, "Invalid reference",
                       "replace_triggered_by can only refer to resources and their attributes.")
                 for use in triggers if use.reference.root not in ("resource", "each", "count")]
    ignored, found = read_ignored(block, settings, path)
    return resource._replace(
        create_before_destroy=flags["create_before_destroy"] is True, ignored=ignored,
        prevent_destroy=flags["prevent_destroy"] is True, triggers=triggers), problems + found


def read_ignored(block: Block, settings: Body,
                 path: Path) -> tuple[tuple[Path, ...], list[Diagnostic]]:
    """Parse ignore_changes. Return the ignored paths and the errors for any unknown names."""
    names, found, problems = settings.get("ignore_changes", []), [], []
    schema = SCHEMAS[type_and_name(block.address)[0]]
    if names in ("all", "${all}"):
        return tuple((name,) for name in schema.arguments), []
    for number, name in enumerate(names if isinstance(names, list) else [None]):
        reference = address_in(name)
        steps = reference.whole if reference else (str(name),)
        found.append(steps)
        if steps[0] not in schema.kinds:
            detail = ("ignore_changes takes a list of arguments, like [input], or the keyword all."
                      + did_you_mean(str(steps[0]), schema.arguments))
            place = (*path, "ignore_changes", number)
            problems.append(wrong(block, place, "Unsupported attribute", detail))
    return tuple(found), problems


# --- what minigraph plans itself ------------------------------------------------------
# a directory with terraform_data, locals and outputs  ->  Stack
# a directory with a data source  ->  ConfigError that names the data source

# The advice to show for each feature that only terraform and tofu can plan.
OUTSIDE = {
    "count": "Write one resource block for each object: minigraph plans only simple examples.",
    "for_each": "Write one resource block for each object: minigraph plans only simple examples.",
    "variable": "Put the value into locals: minigraph plans only simple examples.",
    "data": "Put the value into locals instead.",
    "module": "Put the resources of the module into this directory instead.",
    "expression": "minigraph evaluates only plain references, such as ${terraform_data.a.output}.",
    "resource type": f"For learning, minigraph plans only {', '.join(SCHEMAS)}. For other types,"
                     ' run "terraform plan -out=plan.out", then "minigraph order -plan=plan.out".',
    "backend": "Remove the block: minigraph keeps the state in the file terraform.tfstate.",
}


class Outside(NamedTuple):
    """One use of a feature that minigraph cannot plan, such as "count"."""

    what: str
    address: str
    spot: Spot


class Stack(NamedTuple):
    """A root module that can be planned: it uses only ``SCHEMAS`` types and plain references."""

    config: Config
    resources: dict[str, Resource]
    locals: dict[str, Block]
    outputs: dict[str, Block]


def plannable(config: Config) -> Stack:
    """Convert a configuration to a ``Stack``. Raise ConfigError if any part cannot be planned."""
    problems, resources = config.problems or refusals(outside(config)), {}
    if not problems:
        for block in config.of_kind("resource"):
            resources[block.address], found = parse_resource(config, block)
            problems += found
    if problems:
        raise ConfigError(placed(problems, config.sources))
    return Stack(config, resources, {block.address: block for block in config.of_kind("local")},
                 {block.address: block for block in config.of_kind("output")})


def refusals(found: Sequence[Outside]) -> list[Diagnostic]:
    """Return one error for each unsupported feature in ``found``, pointing at its first use."""
    groups: dict[str, list[Outside]] = {}
    for item in found:
        groups.setdefault(item.what, []).append(item)
    problems = []
    if "resource type" in groups:  # this error has no workaround, so omit all the others
        groups = {"resource type": groups["resource type"]}
    for what, items in groups.items():
        names = list(dict.fromkeys(item.address for item in items))
        advice = OUTSIDE.get(what, "Remove this part to see a plan of the rest.")
        problems.append(Diagnostic(
            f"minigraph does not plan this: {what} ({some(names, 3)})",
            f"{advice} Nothing was changed. The commands validate, order, graph, why and review"
            " work on any configuration.", items[0].spot))
    return problems


def outside(config: Config) -> list[Outside]:
    """Return everything in a root module that minigraph does not plan."""
    found: list[Outside] = []
    for block in [*config.blocks.values(), *config.others]:
        kind, address = block.kind, block.address or block.kind
        if kind == "resource" and type_and_name(address)[0] not in SCHEMAS:
            found.append(Outside("resource type", address, block.spot))
        elif kind in ("resource", "local", "output"):
            found += outside_in(block)
        elif kind == "terraform":
            stores = [("backend", labels)
                      for labels, _, _ in nested_blocks(block.body, "backend", 1)]
            stores += [(name, ()) for name in ("cloud", "encryption") if name in block.body]
            found += [Outside("backend", name, spot_inside(block, (name,)))
                      for name, labels in stores if labels != ("local",)]
        elif kind != "provider" or block.body.keys() - {"//"}:
            found.append(Outside(kind, address, block.spot))
    for block, path in config.expressions:
        is_ours = block.kind in ("local", "output") or type_and_name(block.address)[0] in SCHEMAS
        if is_ours and path[0] not in NO_REFERENCES.get(block.kind, ()):
            found.append(Outside("expression", block.address, spot_inside(block, path)))
    return found


def outside_in(block: Block) -> list[Outside]:
    """Return the features in a block that minigraph cannot plan, such as count."""
    refused = {"resource": UNPLANNED, "output": ("precondition",)}.get(block.kind, ())
    places: list[Path] = [(name,) for name in refused if name in block.body]
    places += [(*path, name) for _, settings, path in nested_blocks(block.body, "lifecycle")
               for name in settings if name in OTHER_SETTINGS]
    return [Outside(path[-1], block.address, spot_inside(block, path)) for path in places
            if path[-1] != "//"]


# --- checking values ------------------------------------------------------------------
# resource "random_pet" "p" { length = [1] }  ->  Diagnostic("Incorrect attribute value type", ...)


def errors_among(found: Iterable[Diagnostic]) -> list[Diagnostic]:
    """Return the diagnostics that are errors."""
    return [item for item in found if item.severity == "error"]


def at_fault(error: MinigraphError, address: str, block: Optional[Block],
             path: Path = ()) -> list[Diagnostic]:
    """Return the diagnostics of an error, pointing at the argument that caused it."""
    spot = spot_inside(block, tuple(error.trail) or path) if block else None
    return [item if item.spot else item._replace(spot=spot, address=address)
            for item in error.diagnostics]


def evaluate_argument(evaluator: Evaluator, block: Block, name: str) -> tuple[Value, set[Path]]:
    """Return the value of one argument and the paths to its sensitive parts."""
    raw = block.body.get(name)
    try:
        return evaluator.evaluate(raw, (name,)), evaluator.sensitive_paths(name, raw)
    except MinigraphError as error:
        raise ConfigError(at_fault(error, block.address, block, (name,))) from None


def evaluate_arguments(evaluator: Evaluator,
                       resource: Resource) -> tuple[Attributes, tuple[Path, ...]]:
    """Return the values of a resource's arguments, and the paths to their sensitive parts."""
    body: Attributes = {}
    paths: set[Path] = set()
    errors: list[Diagnostic] = []
    for name in resource.body:
        try:
            body[name], hidden = evaluate_argument(evaluator, resource.block, name)
            paths |= hidden
        except ConfigError as error:
            errors += error.diagnostics
    if errors:
        raise ConfigError(errors)
    args, problems = convert_arguments(resource.type, body)
    for argument, summary, detail in problems or check_arguments(resource.type, args):
        if (argument,) in paths:
            detail = "The value is sensitive, so the details are not shown."
        path = (argument if argument in resource.body else "}",)
        errors.append(wrong(resource.block, path, summary, detail))
    if errors:
        raise ConfigError(errors)
    return args, tuple(sorted(paths, key=repr))


def evaluate_value(evaluator: Evaluator, block: Block) -> Value:
    """Return the value of a local or an output, and store it in the evaluator."""
    name = "value" if block.kind == "output" else block.address[len("local."):]
    value, hidden = evaluate_argument(evaluator, block, name)
    evaluator.learn(block.address, value, tuple(path[1:] for path in hidden))
    return value


@functools.lru_cache(maxsize=None)
def unknown_object(kind: str) -> Attributes:
    """Return an unknown value for each attribute of a resource type."""
    samples = {"string": "", "number": 0}
    return {name: Unknown(samples.get(form)) for name, form in SCHEMAS[kind].kinds.items()}


class PlainEvaluator(Evaluator):
    """Computes only what "plan" would accept, so that validate judges nothing else."""

    def template(self, text: str, bound: Bound = UNBOUND) -> Value:
        """Evaluate a template in which everything but text and plain references is unknown."""
        parts = parse_template(text)
        with suppress(LimitReached):
            if len(parts) > 1:
                found = self.plain_text(parts)
                return Unknown(STRING) if None in parts else found
            if None not in parts:
                return super().template(text)
        return Unknown(STRING) if len(parts) > 1 else UNKNOWN


def check_values(config: Config) -> list[Diagnostic]:
    """Return the errors in all values that minigraph can compute before anything runs."""
    evaluator, found = PlainEvaluator(), []
    needs = {address: {target for target, _ in edges_of(config, address)
                       if target in config.blocks and target != address and target[:7] != "module."}
             for address in config.blocks}
    for address in topological_order(needs):
        block = config.blocks[address]
        kind, _ = type_and_name(address)
        try:
            if block.kind == "resource" and kind in SCHEMAS:
                if block.body.keys().isdisjoint(("count", "for_each", "store")):
                    evaluator.values[address] = unknown_object(kind)
                resource, problems = parse_resource(config, block)
                found += problems
                for use in resource.triggers:
                    evaluator.resolve(use.reference)
                if not problems:
                    evaluate_arguments(evaluator, resource)
            elif block.kind in ("local", "output"):
                evaluate_value(evaluator, block)
        except MinigraphError as error:
            found += at_fault(error, address, block, ("lifecycle",))
    return found


def check_config(config: Config, causes: Causes, values: bool = True) -> list[Diagnostic]:
    """Return the errors and warnings in all modules. With ``values``, also check values."""
    found: list[Diagnostic] = []
    for module in {id(scope.config): scope.config for scope in causes.scopes.values()}.values():
        problems = module.problems + check_names(module)
        known = {item.spot._replace(near="") for item in problems if item.spot}
        found += problems
        if values:
            found += [item for item in check_values(module) if item.spot not in known]
    return placed(found, config.sources)


def validated(config: Config, deps: Deps, causes: Causes, values: bool) -> list[Diagnostic]:
    """Return the warnings about a configuration. If it has errors, raise them instead."""
    cycle = cycle_error(config, deps, causes)
    if cycle:
        raise cycle
    found = check_config(config, causes, values)
    if errors_among(found):
        raise ConfigError(errors_among(found))
    return found


# --- the change of one object ---------------------------------------------------------
# prior {"input": 1}, arguments {"input": 2}  ->  Change("terraform_data.a", ..., "update", ...)


class Change(NamedTuple):
    """What the plan does to one object."""

    address: str
    type: str
    verb: str  # create, update, replace, delete or noop
    reason: str  # why the object is replaced, such as "the object is tainted"
    before: Optional[Attributes]  # None if there was no object
    after: Optional[Attributes]  # None after a delete; may hold unknown values
    create_before_destroy: bool = False
    forced: Sequence[str] = ()  # the arguments that force a replacement
    deposed: str = ""  # the object's key if it is deposed
    action_reason: str = ""  # as in the JSON of a plan, such as "replace_because_tainted"
    before_sensitive: tuple[Path, ...] = ()
    after_sensitive: tuple[Path, ...] = ()


class OutputChange(NamedTuple):
    """What the plan does to one root output. ``verb`` is create, update, delete or noop."""

    name: str
    verb: str
    before: Value
    after: Value
    sensitive_before: bool = False
    sensitive_after: bool = False


def with_unknown_computed(type_name: str, args: Attributes,
                          before: Optional[Attributes] = None) -> Attributes:
    """Return ``args`` plus the computed attributes. Attributes that may change are unknown."""
    schema = SCHEMAS[type_name]
    attributes = dict(args)
    for name in schema.computed:
        if before and name in schema.stable:
            attributes[name] = before[name]
        elif name != "output":
            attributes[name] = Unknown("")
        elif args["input"] is not None or before:  # terraform_data copies input to output
            attributes[name] = Unknown(sample_of(args["input"]))
        else:
            attributes[name] = None
    return dict(sorted(attributes.items()))


def hidden_paths(type_name: str, paths: Iterable[Path]) -> tuple[Path, ...]:
    """Return ``paths`` plus the paths that the type's schema marks as sensitive, sorted."""
    own = [(name,) for name in SCHEMAS[type_name].sensitive]
    found = {repr(path): path for path in [*own, *paths]}
    return tuple(found[text] for text in sorted(found))


def without_ignored(resource: Resource, args: Attributes, prior: Instance) -> Attributes:
    """Return the arguments, with everything listed in ignore_changes reset to its prior value."""
    for path in resource.ignored:
        if path[0] in args:
            args = {**args, path[0]: with_prior(args[path[0]], prior.attributes[path[0]], path[1:])}
    return args


def with_prior(value: Value, prior: Value, path: Path) -> Value:
    """Return ``value`` with the part at ``path`` reset to what it was in ``prior``.

    In a map, this can add or remove a key. Other types change only if both values contain ``path``.
    """
    if not path:
        return prior
    step = path[0]
    if isinstance(value, Map) or isinstance(prior, Map) and value is None:
        items = {**(value or {}), step: (prior or {}).get(step)}
        return Map({name: item for name, item in items.items() if item is not None})
    try:
        kept = type(value)(value)
        kept[step] = with_prior(value[step], prior[step], path[1:])
    except (LookupError, TypeError):
        return value
    return kept


def only_adds_nulls(old: Value, new: Value) -> bool:
    """Return whether new keepers differ only by added nulls, which the provider takes in place."""
    if isinstance(new, Unknown) or old is not None and new is None:
        return new is None and not old
    return bool({**dict.fromkeys(new or ()), **(old or {})} == new)


def plan_resource(evaluator: Evaluator, resource: Resource, prior: Optional[Instance],
                  cbd: bool = False, requested: bool = False, triggered: bool = False) -> Change:
    """Return the change that makes an object match its configuration.

    An unknown argument may turn out different, so it counts as changed and can force replacement.
    Pass ``requested`` if -replace names the object, ``triggered`` if replace_triggered_by fires.
    """
    written, paths = evaluate_arguments(evaluator, resource)
    args = without_ignored(resource, written, prior) if prior else written
    before = prior.attributes if prior else {}
    changed = [name for name in sorted(args) if not same(args[name], before.get(name))]
    forced = [] if prior is None or prior.tainted else [
        name for name in changed if name in SCHEMAS[resource.type].force_new
        and not (name == "keepers" and only_adds_nulls(before[name], args[name]))]
    verb, reason, code = "replace", "", ""
    if prior is None:
        verb, code = "create", "replace_by_triggers" if triggered else ""
    elif triggered:
        reason, code = "something in replace_triggered_by changes", "replace_by_triggers"
    elif prior.tainted:
        reason, code = "the object is tainted", "replace_because_tainted"
    elif requested:
        reason, code = "-replace names this object", "replace_by_request"
    elif forced:
        reason = f"a change of {', '.join(forced)} forces replacement"
        code = "replace_because_cannot_update"
    else:
        verb = "update" if changed else "noop"
    if verb == "noop":
        after = dict(before)
    elif verb == "update":
        after = with_unknown_computed(resource.type, args, before)
    else:  # ignore_changes does not apply to a new object
        after = with_unknown_computed(resource.type, written)
    return Change(
        resource.address, resource.type, verb, reason, prior and before, after, cbd, forced,
        action_reason=code, after_sensitive=hidden_paths(resource.type, paths),
        before_sensitive=hidden_paths(resource.type, prior.sensitive) if prior else ())


# --- planning -------------------------------------------------------------------------
# Config, State, PlanOptions  ->  Plan with a Change for every object


class PlanOptions(NamedTuple):
    """The command-line options for a plan. ``mode`` is "normal", "destroy" or "refresh-only"."""

    mode: str = "normal"
    refresh: bool = True
    targets: Sequence[str] = ()
    excludes: Sequence[str] = ()
    replaces: Sequence[str] = ()


class Plan:
    """Everything that planning found; ``changes`` and ``drift`` are sorted by address."""

    def __init__(self, stack: Stack, state: State, options: PlanOptions, cwd: str = "") -> None:
        self.stack, self.options, self.mode = stack, options, options.mode
        self.partial = bool(options.targets or options.excludes)
        self.before_refresh, self.prior = state, state.copy()  # only ``prior`` is refreshed
        self.changes: list[Change] = []
        self.drift: list[Change] = []
        self.outputs: list[OutputChange] = []
        self.errors: list[Diagnostic] = []
        self.warnings: list[Diagnostic] = []
        self.notes: list[str] = []  # messages about dependencies that were dropped to break loops
        self.timestamp = ""
        self.kept: set[str] = set()  # the nodes that remain after -target or -exclude
        self.deps: Deps = {}  # what each resource, local and output needs
        self.configured: Deps = {}  # dependencies between resources, direct or through locals
        self.uses_configured: set[str] = set()  # objects ordered by their configured dependencies
        self.uses_stored: set[str] = set()  # objects ordered by their dependencies in the state
        self.create_before_destroy: set[str] = set()
        self.evaluator = Evaluator(cwd)
        self.steps: Optional[StepGraph] = None

    def changed(self) -> list[Change]:
        """Return the changes that do something."""
        return [change for change in self.changes if change.verb != "noop"]

    def does_nothing(self) -> bool:
        """Return whether applying would change neither objects nor outputs."""
        idle = all(output.verb == "noop" for output in self.outputs)
        return idle and not (self.drift if self.mode == "refresh-only" else self.changed())


# read(address, deposed key, instance) returns the object as it is now, or None if it is gone.
Read = Callable[[str, str, Instance], Optional[Attributes]]


def make_plan(stack: Stack, state: State, options: PlanOptions, read: Read, cwd: str = "") -> Plan:
    """Return the plan for a configuration. If the plan has ``errors``, it is incomplete."""
    deps, causes = config_graph(stack.config)
    plan = Plan(stack, state, options, cwd)
    evaluates = options.mode != "destroy" or options.refresh and not state.holds_nothing()
    if options.refresh or options.mode != "destroy":
        # Planning finds errors only in the values it evaluates. If it may skip any, check them now.
        unseen = (plan.partial or not evaluates or options.mode == "refresh-only"
                  or any(resource.triggers for resource in stack.resources.values()))
        plan.warnings += validated(stack.config, deps, causes, values=unseen)
    plan.deps = within(deps, [*stack.resources, *stack.locals, *stack.outputs])
    plan.configured = resource_graph(plan.deps)
    plan.warnings += plan_warnings(options, stack, state)
    plan.kept = kept_nodes(plan)
    plan.create_before_destroy = effective_cbd(stack, plan.configured, plan.kept)
    failed = refresh(plan, read) if options.refresh else set()
    if evaluates:
        plan_nodes(plan, failed)
    if plan.errors:  # if the configuration itself has errors, raise those instead
        validated(stack.config, deps, causes, values=True)
    if options.mode == "destroy":
        plan_destroy(plan)
    elif options.mode == "normal":
        plan_removed(plan)
    if not plan.partial:
        plan.outputs += [
            OutputChange(name, "delete", output.value, None, output.sensitive)
            for name, output in plan.prior.outputs.items()
            if options.mode == "destroy" or f"output.{name}" not in stack.outputs]
    plan.changes.sort(key=lambda change: (*sort_key(change.address), change.deposed))
    plan.outputs.sort(key=lambda change: change.name)
    plan.errors = placed(plan.errors, stack.config.sources)
    return plan


def plan_warnings(options: PlanOptions, stack: Stack, state: State) -> list[Diagnostic]:
    """Return warnings about options, and about objects that minigraph does not plan.

    Two cases are dangerous enough to raise an error: an -exclude that matches nothing, and a
    resource without count whose objects in the state have keys.
    """
    found = []
    if options.targets or options.excludes:
        found.append(Diagnostic(
            "Resource targeting is in effect", "This plan leaves out a part of the configuration."
            " Plan again without -target and -exclude afterwards."))
    known = {*stack.resources, *state.objects, *state.deposed}
    given = {"exclude": options.excludes, "target": options.targets, "replace": options.replaces}
    for option, addresses in given.items():
        for address in [address for address in addresses if address not in known]:
            found.append(Diagnostic(f"-{option}={address} matches nothing",
                                    "Neither the configuration nor the state has such a resource."
                                    + did_you_mean(address, known)))
            if option == "exclude":
                raise MinigraphError(found[-1])
    others = [entry for entry in state.foreign if entry["mode"] == "managed" and entry["instances"]]
    for entry in others:
        resource = stack.resources.get(carried_address(entry))
        if resource and options.mode == "normal":
            keyed = [address for address, *_ in objects_in({"resources": [entry]})]
            raise ConfigError(placed([Diagnostic(
                "Instances with keys in the state",
                f"The state holds {', '.join(keyed)}, but the resource has no count or for_each."
                " minigraph cannot rename objects. Apply the configuration with terraform or"
                f" tofu first, or run:\n    terraform state mv '{keyed[0]}' {resource.address}",
                resource.block.spot, address=resource.address)], stack.config.sources))
    if others:
        found.append(Diagnostic(
            "Objects left alone",
            f"These objects stay as they are: {some(sorted(map(carried_address, others)), 3)}."
            " minigraph cannot plan modules, count, for_each or most resource types. To change"
            " these objects, use tofu or terraform."))
    return [item._replace(severity="warning") for item in found]


def effective_cbd(stack: Stack, deps: Deps, kept: Optional[set[str]] = None) -> set[str]:
    """Return the resources that are replaced with create_before_destroy.

    A resource's dependencies inherit the setting, even if they set it to false. Otherwise the
    steps could form a loop. If ``kept`` is given, read the setting only from those resources.
    """
    asking = {name for name, resource in stack.resources.items() if resource.create_before_destroy}
    if kept is not None:
        asking &= kept
    return asking | reachable(deps, *asking)


def kept_nodes(plan: Plan) -> set[str]:
    """Return the nodes to plan: all, or those that remain after -target or -exclude.

    -target keeps the targets and their dependencies. -exclude drops the named resources and their
    dependents. An output is kept if it depends on a resource and all its dependencies are kept.
    """
    deps = plan.deps
    everything = {*deps, *plan.prior.objects, *plan.prior.deposed}
    if not plan.partial:
        return everything
    kept = selected(plan, everything, invert(deps) if plan.options.excludes else deps)
    backed = set(plan.stack.resources)  # grows to include every node that depends on a resource
    for node in topological_order(deps):
        if node in plan.stack.resources:
            continue
        if not backed.isdisjoint(deps[node]):
            backed.add(node)
        kept.discard(node)
        if deps[node] <= kept and (node in plan.stack.locals or node in backed):
            kept.add(node)
    return kept


def selected(plan: Plan, everything: set[str], taken_along: Deps) -> set[str]:
    """Apply -target or -exclude to the named nodes and all nodes they reach in ``taken_along``."""
    named = plan.options.excludes or plan.options.targets
    found = reachable(taken_along, *named).union(named)
    return everything - found if plan.options.excludes else everything & found


def refresh(plan: Plan, read: Read) -> set[str]:
    """Reread the objects to detect deleted ones. Return the addresses that could not be read."""
    failed: set[str] = set()
    objects = [item for item in plan.prior.every_object() if item[0] in plan.kept]
    for address, key, instance in sorted(objects, key=lambda item: (sort_key(item[0]), item[1])):
        try:
            if read(address, key, instance) is None:
                plan.drift.append(deletion(address, key, instance))
                plan.prior.take(address, key)
        except MinigraphError as error:
            failed.add(address)
            plan.errors += error.diagnostics
    return failed


def plan_nodes(plan: Plan, failed: set[str]) -> None:
    """Plan the kept nodes in dependency order. Skip a node if one of its dependencies failed."""
    planned: dict[str, Change] = {}
    only_shown = plan.mode == "refresh-only"
    for address in topological_order(plan.deps):
        if address not in plan.kept:
            continue
        if address in failed or not failed.isdisjoint(plan.deps[address]):
            failed.add(address)
            continue
        try:
            if address in plan.stack.locals:
                evaluate_value(plan.evaluator, plan.stack.locals[address])
            elif address in plan.stack.outputs:
                output = plan_output(plan, address[len("output."):])
                if is_known(output.after) or not only_shown:
                    plan.outputs.append(output)
            elif only_shown:
                leave_object(plan, address)
            else:
                change = planned[address] = plan_node(plan, address, planned)
                if plan.mode == "normal":
                    plan.changes.append(change)
                    guard(plan, change)
        except MinigraphError as error:
            failed.add(address)
            if not only_shown:
                plan.errors += error.diagnostics


def leave_object(plan: Plan, address: str) -> None:
    """Plan no change to an object. Outputs that refer to it get the values in the state."""
    instance = plan.prior.objects.get(address)
    if instance:
        found = instance.attributes
        plan.evaluator.learn(address, found, instance.sensitive)
        plan.changes.append(Change(address, instance.type, "noop", "", found, found))


def plan_node(plan: Plan, address: str, planned: dict[str, Change]) -> Change:
    """Return the change of one resource, and store its planned attributes in the evaluator.

    As in Terraform, a changed object keeps the dependencies recorded in the state. It also gets
    the dependencies in the configuration, unless -refresh=false is given.
    """
    resource, prior = plan.stack.resources[address], plan.prior.objects.get(address)
    change = plan_resource(
        plan.evaluator, resource, prior, cbd=address in plan.create_before_destroy,
        requested=address in plan.options.replaces,
        triggered=is_triggered(resource, planned, prior is None))
    plan.evaluator.learn(address, change.after, change.after_sensitive)
    is_changed = prior is not None and change.verb != "noop"
    if is_changed:
        plan.uses_stored.add(address)
    if plan.options.refresh or not is_changed:
        plan.uses_configured.add(address)
    return change


def is_triggered(resource: Resource, planned: dict[str, Change], new: bool) -> bool:
    """Return whether a resource or attribute in replace_triggered_by is going to change.

    As in OpenTofu 1.13, creating a listed resource counts, unless ``resource`` is also new. So does
    adding or removing a listed attribute. An attribute missing both before and after is an error.
    """
    for use in resource.triggers:
        reference = use.reference
        change = planned.get(reference.target)
        if change is None or change.verb == "noop" or new and change.verb == "create":
            continue
        if not reference.steps or change.before is None:
            return True
        found: list[Value] = []
        for side in (change.before, change.after):
            try:
                found.append(follow(side, reference.steps, reference.text))
            except MinigraphError as error:
                missing = error
        if not found:
            raise ConfigError(at_fault(missing, resource.address, resource.block, use.path))
        if len(found) == 1 or not same(*found):
            return True
    return False


def guard(plan: Plan, change: Change) -> None:
    """Refuse a change that would destroy an object with prevent_destroy."""
    resource = plan.stack.resources.get(change.address)
    destroyed = change.verb in ("delete", "replace") and not change.deposed
    if destroyed and resource and resource.prevent_destroy:
        why = f" The reason is that {change.reason}." if change.reason else ""
        raise MinigraphError(Diagnostic(
            "Instance cannot be destroyed",
            f"{change.address} has prevent_destroy set, but the plan would destroy it.{why}\n\n"
            f"Remove prevent_destroy, or plan without this object:\n    -exclude={change.address}",
            resource.block.spot, address=change.address))


def plan_output(plan: Plan, name: str) -> OutputChange:
    """Return the change of one root output, and store its new value in ``plan.prior``."""
    output = plan.stack.outputs[f"output.{name}"]
    sensitive = TRUTHS[output.body.get("sensitive", False)]
    after = evaluate_value(plan.evaluator, output)
    if output.address in plan.evaluator.marks and not sensitive:
        raise ConfigError(Diagnostic(
            "Output refers to sensitive values",
            "Set sensitive = true in the output to confirm that this is intended.", output.spot))
    stored = plan.before_refresh.outputs.get(name)
    plan.prior.set_output(name, after, sensitive)
    if stored is None:
        verb = "noop" if after is None else "create"
        return OutputChange(name, verb, None, after, False, sensitive)
    verb = "noop" if stored.sensitive == sensitive and same(stored.value, after) else "update"
    return OutputChange(name, verb, stored.value, after, stored.sensitive, sensitive)


def plan_removed(plan: Plan) -> None:
    """Plan to destroy deposed objects, and objects that are no longer configured."""
    for address, key, instance in plan.prior.every_object():
        if address not in plan.kept:
            continue
        change = deletion(address, key, instance)
        if key:
            plan.changes.append(change)
        elif address not in plan.stack.resources:
            plan.changes.append(change._replace(action_reason="delete_because_no_resource_config"))
            plan.uses_stored.add(address)


def deletion(address: str, deposed: str, instance: Instance) -> Change:
    """Return the change that destroys one object."""
    return Change(address, instance.type, "delete", "", instance.attributes, None,
                  instance.create_before_destroy, deposed=deposed,
                  before_sensitive=hidden_paths(instance.type, instance.sensitive))


def plan_destroy(plan: Plan) -> None:
    """Plan to destroy all objects, or only the targets and the objects that need them."""
    plan.uses_stored |= plan.prior.objects.keys() - plan.uses_configured
    chosen = {*plan.prior.objects, *plan.prior.deposed}
    if plan.partial:
        needs = recorded_needs(plan)
        chosen = selected(plan, chosen, needs if plan.options.excludes else invert(needs))
    plan.changes = [deletion(*item) for item in plan.prior.every_object() if item[0] in chosen]
    for change in plan.changes:
        try:
            guard(plan, change)
        except MinigraphError as error:
            plan.errors += error.diagnostics
    plan.outputs = []
    if plan.errors:
        plan.changes = []


def recorded_needs(plan: Plan) -> Deps:
    """Return what each object needs, according to the configuration, the state or both."""
    needs: Deps = {}
    for graph, users in ((plan.configured, plan.uses_configured),
                         (state_deps(plan.before_refresh), plan.uses_stored)):
        for address in users & graph.keys():
            needs.setdefault(address, set()).update(graph[address])
    return needs


# --- the apply graph ------------------------------------------------------------------
# replace a (create_before_destroy), update b that needs a
#   ->  {"b": {"a"}, "a (destroy)": {"a", "b"}, "a": set()}

# Each create, update or destroy in a plan is one step. The rules below say why one step waits for
# another. Steps that form a loop ignore the rules in GIVING_WAY, one by one, until it is broken.
NEED_READY = "an object is created or updated after everything that it needs"
USER_GONE = "an object is destroyed after the objects that used it"
PLANNED_USER_GONE = "an object is destroyed after those that need it in the configuration"
OLD_FIRST = "a replacement destroys the old object first"
NEED_GONE = "a create or update waits for the destroy of the old objects that it needs or needed"
USER_GONE_FIRST = "an object changes only after the objects that used it are destroyed"
NEW_FIRST = "with create_before_destroy the new object comes first"
USERS_MOVED = "an old object waits for the updates of the objects that used it"
NEEDS_SETTLED = "an old object waits for the updates of what it used"
PROVIDER_READY = "a provider is set up before it destroys anything"
GIVING_WAY = (PLANNED_USER_GONE, NEED_GONE, USER_GONE_FIRST, NEEDS_SETTLED, USERS_MOVED, USER_GONE)


class Step(NamedTuple):
    """One unit of work in an apply: creating, updating or destroying an object."""

    name: str
    address: str
    destroys: bool = False
    late: bool = False  # whether this destroy comes last, as with create_before_destroy
    deposed: str = ""  # the key of an object that an earlier run has deposed
    provider: str = ""  # the provider that makes and destroys the object
    settings: str = ""  # the graph node of the provider's configuration block
    change: Any = None  # the planned change that the step carries out


class Needs(NamedTuple):
    """The dependencies between objects, taken from either the configuration or the state."""

    name: str
    first: Deps  # maps each object to its current or former dependencies
    onward: Deps  # used to find indirect dependencies; empty if ``first`` already includes them
    rule: str = USER_GONE  # the rule that puts destroys in order
    # These steps do not wait for the objects in ``first`` to be destroyed. For example, a new
    # cluster cannot wait for a Kubernetes namespace to be deleted: deleting it needs the cluster.
    deaf: AbstractSet[str] = frozenset()


class StepGraph(NamedTuple):
    """What each step waits for."""

    deps: Deps  # contains the steps, plus helper nodes that each represent a group of steps
    steps: dict[str, Step]
    rules: dict[str, Deps]  # maps each rule to the edges that it adds
    notes: list[str]  # messages about dependencies that were dropped to break loops

    def wait(self, step: Step, others: Iterable[str], rule: str) -> None:
        """Make ``step`` wait for ``others``, and record ``rule`` as the reason."""
        if others:
            waits = self.rules.setdefault(rule, {})
            waits[step.name] = waits.get(step.name, set()).union(others) - {step.name}


def destroy_node(address: str, deposed: str = "") -> str:
    """Return the name of a destroy step, with the object's key if an earlier run deposed it."""
    return f"{address} (destroy deposed {deposed})" if deposed else f"{address} (destroy)"


def apply_graph(steps: Sequence[Step], configured: Deps, sources: Sequence[Needs]) -> StepGraph:
    """Return what each step waits for, following Terraform's ordering rules.

    Creates and updates follow ``configured``, the graph of the configuration. Destroys follow
    ``sources``, which include the state, because an old object may no longer be configured. Rule 8
    is in ``between_providers``. If the rules form a loop, ``break_loops`` removes it later.
    """
    graph = StepGraph(dict(configured), {step.name: step for step in steps}, {}, [])
    applies = [step for step in steps if not step.destroys]
    destroys = [step for step in steps if step.destroys]
    early = [step for step in destroys if not step.late]
    late = [step for step in destroys if step.late]
    made = {step.address: step for step in applies}

    # 1. An object is created or updated after everything that it needs.
    for step in applies:
        graph.wait(step, configured.get(step.name, ()), NEED_READY)

    # 2. An object is destroyed after everything that needs it.
    for needs in sources:
        wait_for_users(graph, destroys, destroys, needs, needs.rule)

    # 3. In a replacement, the old object is destroyed before the new one is created.
    for step in early:
        if step.address in made:
            graph.wait(made[step.address], [step.name], OLD_FIRST)

    # 4. Creating or updating an object waits for any destroys among its dependencies.
    for needs in sources:
        wait_for_needs(graph, applies, early, needs, NEED_GONE)

    # 5. Creating or updating an object waits for any destroys among its dependents.
    for needs in sources:
        wait_for_users(graph, applies, early, needs, USER_GONE_FIRST)

    # 6. With create_before_destroy, rules 3 to 5 are reversed: the old object is destroyed last.
    for step in late:
        if step.address in made:
            graph.wait(step, [step.address], USERS_MOVED if step.deposed else NEW_FIRST)
    for needs in sources:
        heard = [step for step in applies if step.name not in needs.deaf]
        wait_for_needs(graph, late, heard, needs, NEEDS_SETTLED)
        wait_for_users(graph, late, applies, needs, USERS_MOVED)

    # 7. A provider destroys objects only after the dependencies of its configuration are ready.
    for step in destroys:
        if step.settings in configured:
            graph.wait(step, [step.settings], PROVIDER_READY)
    return joined(graph)


def joined(graph: StepGraph) -> StepGraph:
    """Merge the edges from all rules into ``graph.deps``, and return the graph."""
    for name in graph.steps:
        graph.deps[name] = set().union(*(waits.get(name, ()) for waits in graph.rules.values()))
    return graph


# Listing every indirect dependency in a chain of 100,000 objects would take 5 billion edges. So
# each object gets a no-op helper node that represents the rest of the chain.


def wait_for_users(graph: StepGraph, waiting: Sequence[Step], steps: Sequence[Step], needs: Needs,
                   rule: str) -> None:
    """Make each step in ``waiting`` wait for its dependents among ``steps``."""
    if not waiting:
        return
    found: Deps = {}
    for step in steps:
        for name in needs.first.get(step.address, ()):
            found.setdefault(name, set()).add(step.name)
    if needs.onward:
        pass_on(graph, found, needs.onward, f"{rule}, users, {needs.name}")
    for step in waiting:
        if step.name not in needs.deaf:
            graph.wait(step, found.get(step.address, ()), rule)


def wait_for_needs(graph: StepGraph, waiting: Sequence[Step], steps: Sequence[Step], needs: Needs,
                   rule: str) -> None:
    """Make each step in ``waiting`` wait for its dependencies among ``steps``."""
    if not waiting or not steps:
        return
    found: Deps = {}
    for step in steps:
        found.setdefault(step.address, set()).add(step.name)
    label = f"{rule}, {needs.name}"
    pass_on(graph, found, invert(needs.onward), label)
    for step in waiting:
        names = found.keys() & needs.first.get(step.address, set())
        graph.wait(step, {f"{name} ({label})" for name in names}, rule)


def pass_on(graph: StepGraph, found: Deps, onward: Deps, label: str) -> None:
    """Propagate the dependencies in ``found`` along ``onward``, using no-op helper nodes."""
    pending = list(found)
    while pending:
        name = pending.pop()
        node = f"{name} ({label})"
        graph.deps[node] = found[name]
        for other in onward.get(name, ()):
            if other not in found:
                found[other] = set()
                pending.append(other)
            found[other].add(node)


def between_providers(steps: Sequence[Step], configured: Deps,
                      sources: Sequence[Needs]) -> list[Needs]:
    """Apply rule 8: a provider's dependencies never wait for that provider to destroy objects.

    For example, a Kubernetes namespace is destroyed through its cluster. If the cluster is
    replaced, the new one must not wait until the namespace is destroyed. To find such cases, this
    function ignores create_before_destroy, as Terraform does.
    """
    made = {step.name for step in steps if not step.destroys}
    providers = {step.settings: step.provider for step in steps if step.destroys}
    others = {node: {step.name for step in steps if step.provider != provider}
              for node, provider in providers.items() if made & reachable(configured, node)}
    if not others:
        return list(sources)
    unturned = [step._replace(late=False) for step in steps]
    graph = apply_graph(unturned, configured, parted(sources, steps, others))
    before = {node: names & reachable(graph.deps, node) for node, names in others.items()}
    return parted(sources, steps, before)


def parted(sources: Sequence[Needs], steps: Sequence[Step], deaf: Deps) -> list[Needs]:
    """Split each source by provider. Steps in ``deaf[p]`` don't wait for provider p's destroys."""
    found = []
    for needs in sources:
        rest = dict(needs.first)
        for node, names in deaf.items():
            own = {step.address for step in steps if step.settings == node} & rest.keys()
            first = {address: rest.pop(address) for address in own}
            found.append(needs._replace(name=f"{needs.name}, {node}", first=first, deaf=names))
        found.append(needs._replace(first=rest))
    return found


def break_loops(graph: StepGraph) -> StepGraph:
    """Return the graph without loops. To break them, drop the rules in GIVING_WAY one by one."""
    given_up: dict[Edge, str] = {}
    loops = tangles(graph.deps)
    passing = {node: found for node, found in graph.deps.items() if node not in graph.steps}
    for rule in GIVING_WAY:
        if loops:
            for members in loops:
                for edge in give_way(graph.rules.get(rule, {}), set(members), passing):
                    given_up.setdefault(edge, rule)
            loops = tangles(joined(graph).deps)
    held = {name: reachable(graph.deps, name) for name, _ in given_up}
    notes = [f"{name} does not wait for {other}: that would close a loop. Usually, {rule}."
             for (name, other), rule in sorted(given_up.items()) if other not in held[name]]
    needed = reachable(graph.deps, *graph.steps).union(graph.steps)
    deps = {name: found for name, found in graph.deps.items() if name in needed}
    return graph._replace(deps=deps, notes=notes)


def give_way(waits: Deps, loop: set[str], passing: Deps) -> set[Edge]:
    """Remove from ``waits`` the edges between members of ``loop``, and return those edges."""
    given_up = set()
    for name in loop & waits.keys():
        inside = waits[name] & loop
        behind = (inside | reachable(passing, *inside)) - passing.keys()  # skip helper nodes
        waits[name] = (waits[name] | behind) - loop
        given_up |= {(name, other) for other in behind & loop - {name}}
    return given_up


def steps_of(changes: Iterable[Change]) -> list[Step]:
    """Return the steps that carry out the changes. A replacement needs two steps."""
    steps = []
    for change in changes:
        address, deposed = change.address, change.deposed
        if change.verb in ("create", "update", "replace"):
            steps.append(Step(address, address, change=change))
        if change.verb in ("delete", "replace"):
            late = change.create_before_destroy or bool(deposed)
            name = destroy_node(address, deposed)
            steps.append(Step(name, address, True, late, deposed, change=change))
    return steps


def needs_in_state(state: State, objects: Iterable[str]) -> Needs:
    """Return the dependencies that the state records for ``objects``."""
    stored = state_deps(state)
    first = {address: stored[address] for address in objects if address in stored}
    return Needs("recorded", first, stored if state.direct else {})


def plan_steps(plan: Plan) -> StepGraph:
    """Return the steps of a plan with their order. The first call stores them in ``plan.steps``."""
    if plan.steps is None:
        graph = plan.configured
        first = {address: graph[address] for address in plan.uses_configured if address in graph}
        sources = [Needs("configured", first, graph, PLANNED_USER_GONE),
                   needs_in_state(plan.before_refresh, plan.uses_stored)]
        plan.steps = break_loops(apply_graph(steps_of(plan.changed()), graph, sources))
        plan.notes = plan.steps.notes
    return plan.steps


def destroy_graph(state: State) -> StepGraph:
    """Return the steps that destroy everything in a state. No configuration is needed."""
    changes = [deletion(*item) for item in state.every_object()]
    return break_loops(apply_graph(steps_of(changes), {}, [needs_in_state(state, state.objects)]))


# === RUN ==============================================================================


# --- the walk -------------------------------------------------------------------------
# Visits nodes in dependency order. If b needs a, then a runs first; if a fails, b is skipped.

TURN = 1.0  # the longest wait between two calls of ``tick``, in seconds


class Walk:
    """The progress of a graph walk: which nodes are waiting, running, done, failed or skipped."""

    def __init__(self, deps: Deps, weigh: Callable[[str], float]) -> None:
        self.chains = dependent_chains(deps, weigh)
        self.dependents = invert(deps)
        self.waiting = {node: len(found) for node, found in deps.items()}
        self.ready = [(-self.chains[node], node) for node in deps if not deps[node]]
        heapify(self.ready)
        self.running: set[str] = set()
        self.completed: list[str] = []
        self.failed: dict[str, BaseException] = {}
        self.skipped: dict[str, str] = {}  # maps each skipped node to the failed node it needs
        self.unstarted: list[str] = []  # nodes that never ran because the walk was stopped

    def start(self) -> str:
        """Start the ready node with the longest chain of dependents, and return it."""
        _, node = heappop(self.ready)
        self.running.add(node)
        return node

    def end(self, node: str, error: Optional[BaseException] = None) -> None:
        """Record a node's result. On success, queue the dependents that are now ready."""
        self.running.remove(node)
        if error is not None:
            self.failed[node] = error
            return
        self.completed.append(node)
        for dependent in self.dependents[node]:
            self.waiting[dependent] -= 1
            if not self.waiting[dependent]:
                heappush(self.ready, (-self.chains[dependent], dependent))

    def close(self) -> None:
        """Classify each node that never ran as skipped (a dependency failed) or unstarted."""
        causes: dict[str, str] = {}
        for cause in sorted(self.failed):
            pending = [cause]
            while pending:
                new = [name for name in self.dependents[pending.pop()] if name not in causes]
                causes.update(dict.fromkeys(new, cause))
                pending.extend(new)
        self.skipped = dict(sorted(causes.items()))
        ended = {*self.completed, *self.failed, *causes}
        self.unstarted = sorted(self.waiting.keys() - ended)


def dependent_chains(deps: Deps, weigh: Callable[[str], float]) -> dict[str, float]:
    """Map each node to its own weight plus that of its heaviest chain of dependents."""
    weights = {node: weigh(node) for node in deps}
    chains = dict(weights)
    for node in reversed(topological_order(deps)):
        for needed in deps[node]:
            chains[needed] = max(chains[needed], chains[node] + weights[needed])
    return chains


def walk(deps: Deps, visit: Callable[[str], Any], parallelism: int = 10, *,
         prepare: Callable[[str], bool] = lambda node: True,
         finish: Callable[[str, Any, Optional[BaseException]], None] = lambda *_: None,
         tick: Callable[[], None] = lambda: None,
         stopped: Callable[[], bool] = lambda: False,
         weigh: Callable[[str], float] = lambda node: 1,
         instant: Callable[[str], bool] = lambda node: False) -> Walk:
    """Visit every node after its dependencies, running at most ``parallelism`` nodes at once.

    For each node, the walk calls ``prepare``, ``visit`` and ``finish``. If ``prepare`` returns
    false, the node has no work. If ``prepare`` or ``visit`` raises an error, the node fails:
    everything that needs it is skipped, and the rest goes on.

    Only ``visit`` runs in a worker thread; ``instant`` nodes skip the thread to save 50 us each.
    ``weigh`` estimates durations, so that the longest chain starts first. ``tick`` is called
    regularly. No node starts once ``stopped`` returns true. The walk takes O((V + E) log V) time.
    """
    import queue
    from concurrent.futures import ThreadPoolExecutor
    walked = Walk(deps, weigh)
    ended: queue.SimpleQueue[tuple[str, Any, Optional[BaseException]]] = queue.SimpleQueue()

    def work(node: str) -> None:
        try:
            ended.put((node, visit(node), None))
        except BaseException as error:  # catch bugs too; the caller of ``walk`` re-raises them
            ended.put((node, None, error))

    with ThreadPoolExecutor(parallelism) as pool:
        while walked.running or (walked.ready and not stopped()):
            tick()
            if walked.ready and len(walked.running) < parallelism and not stopped():
                node = walked.start()
                try:
                    to_do = prepare(node)
                except Exception as error:
                    walked.end(node, error)
                    continue
                if not to_do:
                    walked.end(node)
                elif instant(node):
                    work(node)
                else:
                    pool.submit(work, node)
                continue
            try:
                node, made, failure = ended.get(timeout=TURN)
            except queue.Empty:
                continue
            finish(node, made, failure)
            walked.end(node, failure)
    walked.close()
    return walked


# --- providers ------------------------------------------------------------------------
# random_pet: create({"length": 2, ..., "id": UNKNOWN}, runtime)
#   ->  {"length": 2, ..., "id": "calm-otter"}


class StepError(MinigraphError):
    """A provider call failed. If it still created an object, ``attributes`` describes it."""

    def __init__(self, summary: str, detail: str = "",
                 attributes: Optional[Attributes] = None) -> None:
        super().__init__(summary, detail)
        self.attributes = attributes


class Runtime(NamedTuple):
    """The context passed to every provider call. Times are in seconds."""

    sleep: Callable[[float], None]  # raises StepError if the run is stopped; do not catch it
    now: Callable[[], float]  # returns the current Unix time
    directory: str = ""  # the base for relative paths; "" means the working directory
    shared: bool = False  # whether another local_file object manages the same file


class Provider:
    """Manages the objects of one resource type. By default, they exist only in the state."""

    instant = False  # whether all calls are so quick that they need no worker thread

    def read(self, attributes: Attributes, runtime: Runtime) -> Optional[Attributes]:
        """Return the object as it is now, or None if it is gone."""
        return attributes

    def create(self, planned: Attributes, runtime: Runtime) -> Attributes:
        """Make the object and return all of its attributes. None of them may be unknown."""
        return planned

    def update(self, planned: Attributes, runtime: Runtime) -> Attributes:
        """Change the object in place and return all of its attributes."""
        return planned

    def delete(self, prior: Attributes, runtime: Runtime) -> None:
        """Remove the object. If this raises no error, the object is also removed from the state."""

    def recover(self, planned: Attributes, runtime: Runtime) -> tuple[str, Optional[Attributes]]:
        """Inspect an interrupted create. Return ("absent", "whole" or "partial", attributes)."""
        return "absent", None


class LocalFile(Provider):
    """The local_file resource. A file whose content has changed on disk counts as deleted."""

    instant = True  # one thread makes all calls, so two objects never write the same file at once

    def read(self, attributes: Attributes, runtime: Runtime) -> Optional[Attributes]:
        """Return the attributes, or None if the file is gone or has other content."""
        try:
            found = read_file(attributes["filename"], runtime)
        except FileNotFoundError:
            return None
        except OSError as error:
            raise file_failure("Read", f"open {attributes['filename']}", error) from None
        return attributes if sha1_of(found) == attributes["id"] else None

    def create(self, planned: Attributes, runtime: Runtime) -> Attributes:
        """Write the file, making missing directories on the way.

        As in the real provider, links are followed, and an existing file normally keeps its mode.
        """
        content = content_of(planned, runtime)
        path = os.path.join(runtime.directory, planned["filename"])
        flags = os.O_WRONLY | os.O_CREAT | os.O_TRUNC
        try:
            if not planned["filename"]:
                raise FileNotFoundError(errno.ENOENT, "No such file or directory")
            make_directories(os.path.dirname(path), int(planned["directory_permission"], 8))
            if runtime.shared and os.path.isfile(path):
                os.unlink(path)  # recreate the file so that it gets this resource's permissions
            with open(os.open(path, flags, int(planned["file_permission"], 8)), "wb") as file:
                file.write(content)
        except (OSError, ValueError) as error:
            raise file_failure("Create", f"open {planned['filename']}", error) from None
        return {**planned, **hashes_of(content)}

    def delete(self, prior: Attributes, runtime: Runtime) -> None:
        """Remove the file, unless its content has changed or another object owns it, too."""
        if runtime.shared or self.read(prior, runtime) is None:
            return
        try:
            os.unlink(os.path.join(runtime.directory, prior["filename"]))
        except OSError as error:
            raise file_failure("Delete", f"remove {prior['filename']}", error) from None

    def recover(self, planned: Attributes, runtime: Runtime) -> tuple[str, Optional[Attributes]]:
        """Check how much of the file an interrupted create wrote; see ``Provider.recover``."""
        try:
            wanted = content_of(planned, runtime)
            found = read_file(planned["filename"], runtime)
        except (OSError, StepError):
            return "absent", None
        if not wanted.startswith(found):
            return "absent", None
        return "whole" if found == wanted else "partial", {**planned, **hashes_of(found)}


class RandomPet(Provider):
    """A name made of random words, kept only in the state."""

    instant = True

    def create(self, planned: Attributes, runtime: Runtime) -> Attributes:
        """Generate a random lowercase name as the id. The prefix, if any, keeps its case."""
        prefix, separator = planned["prefix"], planned["separator"]
        name = separator.lower().join(pet_words(planned["length"]))
        return {**planned, "id": f"{prefix}{separator}{name}" if prefix else name}


class TerraformData(Provider):
    """The terraform_data resource, which copies its input to its output in the state."""

    instant = True

    def create(self, planned: Attributes, runtime: Runtime) -> Attributes:
        """Return the object with a new id."""
        return {**self.update(planned, runtime), "id": new_id()}

    def update(self, planned: Attributes, runtime: Runtime) -> Attributes:
        """Return the planned object. If its output is unknown, use the input as output."""
        if isinstance(planned["output"], Unknown):
            return {**planned, "output": planned["input"]}
        return planned


@functools.lru_cache(maxsize=1)  # many log lines fall in the same second
def time_text(seconds: float) -> str:
    """Return a time as Terraform writes it: 2026-01-31T12:00:00Z."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


class TimeSleep(Provider):
    """An object whose create and delete sleep for a given time. An update takes no time."""

    def create(self, planned: Attributes, runtime: Runtime) -> Attributes:
        """Wait for create_duration, then return the object with the current time as its id."""
        pause(planned["create_duration"], runtime)
        return {**planned, "id": time_text(runtime.now())}

    def delete(self, prior: Attributes, runtime: Runtime) -> None:
        """Wait for the destroy_duration that the state recorded."""
        pause(prior["destroy_duration"], runtime)


PROVIDERS: dict[str, Provider] = {
    "local_file": LocalFile(), "random_pet": RandomPet(), "terraform_data": TerraformData(),
    "time_sleep": TimeSleep()}


def file_failure(verb: str, doing: str, error: Exception) -> StepError:
    """Build the error for a failed file operation. ``doing`` describes it, e.g. "open a.txt"."""
    return StepError(f"{verb} local file error", f"Original Error: {doing}: {reason_of(error)}")


def read_file(filename: str, runtime: Runtime) -> bytes:
    """Return the bytes of a file."""
    with open(os.path.join(runtime.directory, filename or ""), "rb") as file:
        return file.read()


def make_directories(path: str, mode: int) -> None:
    """Make a directory and its missing parents; only new directories get the mode."""
    path, missing = os.path.normpath(path), []
    while path and not os.path.exists(path):
        missing.append(path)
        path = os.path.dirname(path)
    for path in reversed(missing):
        os.mkdir(path, mode)


def content_of(attributes: Attributes, runtime: Runtime) -> bytes:
    """Return the bytes to write to a local_file, or raise StepError if they cannot be read."""
    import base64
    source, encoded = attributes["source"], attributes["content_base64"]
    try:
        if source is not None:
            return read_file(source, runtime)
        if encoded is not None:
            return base64.b64decode("".join(encoded.split()), validate=True)
    except (OSError, ValueError) as error:
        doing = "content_base64" if source is None else f"open {source}"
        raise file_failure("Create", doing, error) from None
    text: str = attributes["sensitive_content"] or attributes["content"] or ""
    return text.encode()


def sha1_of(content: bytes) -> str:
    """Return the id that a local_file with this content has."""
    import hashlib
    return hashlib.sha1(content, usedforsecurity=False).hexdigest()


def hashes_of(content: bytes) -> Attributes:
    """Return the seven computed attributes of a local_file with this content."""
    import base64
    import hashlib
    found = {"id": sha1_of(content)}
    for name in HASHES:
        kind = name.replace("content_", "").replace("base64", "")
        code = hashlib.new(kind, content, usedforsecurity=False).digest()
        found[name] = base64.b64encode(code).decode() if "base64" in name else code.hex()
    return found


def pause(duration: Optional[str], runtime: Runtime) -> None:
    """Sleep for a duration such as "30s", if one is given."""
    if duration:
        try:
            runtime.sleep(parse_duration(duration))
        except ValueError as error:
            raise StepError("Time sleep error", str(error)) from None


SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}


def parse_duration(text: str) -> float:
    """Convert a duration such as "1h30m" to seconds. Raise ValueError if it is malformed."""
    part = r"([0-9]+(?:\.[0-9]+)?)(ns|us|ms|s|m|h)"
    if not re.fullmatch(f"(?:{part})+", text):
        raise ValueError(f'"{text}" is not a duration such as "90s" or "1h30m"')
    seconds = sum(float(number) * SECONDS[unit] for number, unit in re.findall(part, text))
    if seconds >= 2 ** 63 / 1e9:  # Go counts nanoseconds in 64 bits
        raise ValueError(f'"{text}" is too long: a duration can be at most 2562047h')
    return seconds


def pet_words(length: int) -> list[str]:
    """Return ``length`` random words (two if ``length`` < 1). The last word is an animal name."""
    import random
    length = length if length > 0 else 2
    lists = [PET_ADVERBS] * (length - 2) + [PET_ADJECTIVES, PET_NAMES][-length:]
    return [random.choice(words.split()) for words in lists]


# The word lists for random_pet. They differ from those of the real provider.
PET_ADVERBS = """
ably actively amply aptly ardently boldly bravely briefly brightly briskly broadly calmly candidly
carefully certainly cheerily clearly cleverly closely cordially curiously daringly dearly decently
deeply deftly directly eagerly early earnestly easily equally evenly exactly fairly famously
fearlessly firmly fluently fondly formally frankly freely freshly fully gently gladly globally
gracefully gratefully greatly handily happily heartily highly honestly hopefully humbly ideally
jovially joyfully justly keenly kindly lively loudly loyally lucidly merrily mildly modestly
naturally neatly newly nicely nimbly nobly notably openly orderly patiently perfectly plainly
playfully pleasantly politely promptly properly proudly quickly quietly radiantly rapidly readily
really richly rightly safely serenely sharply sincerely smartly smoothly socially softly solidly
soundly steadily strongly superbly surely sweetly swiftly thankfully tidily truly usefully vastly
vividly warmly willingly wisely"""
PET_ADJECTIVES = """
able active agile airy alert amber ample apt artful awake balanced beaming bold bookish bouncy brave
breezy bright brisk bubbly busy calm candid careful caring cheerful chilly chipper civil clean clear
clever cosmic cosy crafty crisp curious dainty dapper daring dazzling deft devoted diligent dreamy
eager early earnest easy elated elegant eminent epic fair faithful famous fancy fast fearless
festive fine firm fluent fluffy fond frank free fresh friendly frosty fun gallant game generous
gentle genuine gifted giving glad gleaming glowing golden good graceful grand grateful great green
groovy handy happy hardy harmonic hearty helpful honest hopeful humble ideal informed inspired
inventive jaunty jolly jovial joyful just keen kind lasting leading learned light lively loyal lucid
lucky lunar magical major mellow merry mighty mild mindful mint modest musical natural neat nifty
nimble noble open orderly organic patient peaceful peppy perky playful pleasant plucky poetic polite
prime proper proud punctual pure quaint quick quiet radiant rapid rational ready real refined regal
relaxed rich robust rosy royal rugged rustic sandy selfless serene sharp shiny silent silver simple
sincere sleek smart smiling smooth snug sociable soft solid sound spirited splendid spry stable
steady stellar stoic sturdy subtle sunny superb sure sweet swift tactful talented timely tireless
tranquil trim true trusty unique upbeat useful valiant valued vast verdant vivid warm watchful
wealthy welcome well willing winning wise witty zany zealous zesty"""
PET_NAMES = """
aardvark albatross alpaca ant anteater antelope armadillo avocet axolotl badger bandicoot barracuda
basilisk beagle bear beaver bee beetle bison bittern boar bobcat buffalo bulldog bustard buzzard
caiman camel capybara caracal cardinal caribou cat catfish chamois cheetah chickadee chinchilla
chipmunk cockatoo collie colt condor coot coral corgi cormorant cougar coyote crane cricket crow
cuckoo curlew dachshund deer dingo dipper dodo dolphin donkey dormouse dove dragon dragonfly duck
eagle echidna egret eider elephant elk emu falcon ferret finch firefly flamingo fox frog gazelle
gecko gerbil gibbon giraffe gnu goat goldfish goose gopher gorilla goshawk griffin grouse guppy
hamster hare hawk hedgehog heron hippo hoopoe hornbill horse hound husky hyena ibex ibis iguana
impala jackal jackdaw jaguar jay jellyfish kestrel kingfisher kite kiwi koala kookaburra ladybird
lamb lapwing lark lemming lemur leopard lion lizard llama loon lynx macaque macaw magpie mallard
manatee mandrill mantis marlin marmoset marmot marten martin meerkat merlin mole mongoose monkey
moose moth mouse mule narwhal newt numbat ocelot octopus okapi opossum orca oriole osprey ostrich
otter owl panda pangolin panther parakeet parrot partridge peacock pelican penguin peregrine
pheasant pigeon pika platypus pony poodle porcupine porpoise possum puffin puma python quail quetzal
rabbit raccoon ram raven redshank reindeer rhino roadrunner robin roe sable salamander sandpiper
seahorse seal serval shark sheep shrew skink skipper skylark sloth snail spaniel sparrow squirrel
stag starfish starling stingray stork sturgeon swallow swan swift tapir tarsier terrapin terrier
thrush tiger toad tortoise toucan turtle vole wagtail wallaby walrus warbler weasel whale whippet
wolf wombat woodcock wren yak zebra"""


# --- the state file and its lock ------------------------------------------------------
# Reads and writes terraform.tfstate, under a lock that keeps other commands from using it.


def beside(path: str, suffix: str) -> str:
    """Return the path of a hidden file beside a state file, such as .terraform.tfstate.journal."""
    directory, name = os.path.split(path)
    return os.path.join(directory, f".{name.removeprefix('.')}.{suffix}")


def open_private(path: str) -> BinaryIO:
    """Open a file for writing. New files get mode 0600 because they may hold secrets."""
    return open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb")


def digest(data: bytes) -> str:
    """Return the checksum of some bytes."""
    import hashlib
    return hashlib.sha256(data).hexdigest()


def remove_quietly(path: str) -> None:
    """Remove a file, ignoring errors."""
    with suppress(OSError):
        os.unlink(path)


class StateFile:
    """The state file that a command uses, locked as Terraform and OpenTofu lock it.

    A process loses its POSIX lock as soon as it closes any descriptor of the file. So the file is
    opened only once and rewritten in place. If a crash interrupts that, the journal has the data.
    """

    def __init__(self, path: str, operation: str, timeout: float = 0, lock: bool = True,
                 waiting: Callable[[], None] = lambda: None) -> None:
        self.path, self.info_path = path, beside(path, "lock.info")
        self.made, self.locked = not os.path.exists(path), False
        try:
            self.acquire(timeout, lock, waiting)
            if lock:
                self.write_info(operation)
        except OSError as error:
            raise StateError("Error opening the state file",
                             f"{path}: {reason_of(error)}. Nothing was changed.") from None

    def acquire(self, timeout: float, lock: bool, waiting: Callable[[], None]) -> None:
        """Open the file and take its lock, trying again twice a second until the timeout."""
        if self.open(lock):
            return
        if timeout:
            waiting()
        for _ in range(int(2 * timeout)):
            time.sleep(0.5)
            if self.open(lock):
                return
        raise self.contention()

    def open(self, lock: bool) -> bool:
        """Open the file and take its lock; return false if another process holds it."""
        try:
            import fcntl
        except ImportError:
            raise StateError("This command needs macOS or Linux", "minigraph cannot lock the state"
                             " file on Windows. These commands still work: validate, order, why,"
                             " review, graph and timings.") from None
        self.file = open(self.path, "a+b")
        if not lock:
            return True
        with suppress(BlockingIOError, PermissionError):
            fcntl.lockf(self.file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            self.locked = not self.is_elsewhere()  # another command may have removed the file
        if not self.locked:
            self.file.close()
        return self.locked

    def contention(self) -> StateError:
        """Build the error for a state that is already locked, naming the lock holder if known."""
        holder = "none"
        with suppress(OSError, *DAMAGE):
            found = json.loads(read_bytes(self.info_path))
            holder = "".join(f"\n  {name}: {found[name]}" for name in found)
        return StateError(
            "Error acquiring the state lock",
            f"Another process is using {self.path}.\n\nLock Info: {holder}\n\n"
            "Wait for that process to finish, or pass -lock-timeout=60s to keep retrying.")

    def write_info(self, operation: str) -> None:
        """Write the lock.info file, which tells Terraform and OpenTofu who holds the lock."""
        info = {
            "ID": new_id(), "Operation": operation, "Info": "",
            "Who": f"{os.environ.get('USER', os.getuid())}@{os.uname().nodename}",
            "Version": VERSION, "Created": time_text(time.time()), "Path": self.path}
        with open_private(self.info_path) as file:
            file.write(json.dumps(info).encode())

    def is_elsewhere(self) -> bool:
        """Return whether someone has removed or replaced the file since we opened it."""
        try:
            return not os.path.samestat(os.stat(self.path), os.fstat(self.file.fileno()))
        except OSError:
            return True

    def read(self) -> bytes:
        """Return the contents of the file."""
        self.file.seek(0)
        return self.file.read()

    def copy_to(self, other: BinaryIO) -> None:
        """Copy the contents to another file in chunks, because a state can exceed 100 MB."""
        self.file.seek(0)
        other.writelines(iter(lambda: self.file.read(1 << 20), b""))

    def size(self) -> int:
        """Return how many bytes the file has."""
        return os.fstat(self.file.fileno()).st_size

    def write(self, state: State) -> None:
        """Overwrite the file with ``state`` and sync it to disk."""
        self.file.truncate(0)
        self.file.writelines(piece.encode("utf-8", "replace") for piece in state_pieces(state))
        self.file.flush()
        os.fsync(self.file.fileno())

    def __enter__(self) -> "StateFile":
        return self

    def __exit__(self, *_: object) -> None:
        """Release the lock, and remove the file if this command made it and it is still empty."""
        if self.locked:
            remove_quietly(self.info_path)
        if self.made and not self.size():
            remove_quietly(os.path.realpath(self.path))  # remove the file, not a link to it
        self.file.close()
        self.locked = False


# --- the journal ----------------------------------------------------------------------
# {"did": "start", "step": "local_file.a", "address": "local_file.a", "verb": "create", ...}
# {"did": "end", "step": "local_file.a", ..., "instance": {...}}

SYNC_EVERY = 0.5  # the shortest time between two syncs of the journal, in seconds


class Entry(NamedTuple):
    """One line of the journal: what a step is about to do, or how it went."""

    did: str  # start, end or fail
    step: str
    address: str
    verb: str  # create, update, delete, read
    deposed: str = ""  # the deposed key, if the step acts on a deposed object
    depose: str = ""  # the deposed key that a create step gives to the object it replaces
    instance: Optional[Instance] = None  # the step's result, or the planned object if did="start"


def record(state: State, entry: Entry) -> None:
    """Apply one journal entry to the state. Both live runs and crash recovery use this."""
    if entry.did == "start":
        if entry.verb == "create":
            old = state.take(entry.address)
            if old and entry.depose:
                state.put(old, entry.address, entry.depose)
    elif entry.instance:  # the object was made or changed, at least in part
        state.put(entry.instance, entry.address)
    elif entry.did == "end":
        state.take(entry.address, entry.deposed)
    elif entry.depose:  # the create failed, so make the deposed object current again
        old = state.take(entry.address, entry.depose)
        if old:
            state.put(old, entry.address)


class Journal:
    """A write-ahead log for crash recovery. It holds the old state and the progress of steps."""

    def __init__(self, file: StateFile) -> None:
        self.path, self.synced = beside(file.path, "journal"), 0.0
        self.file = open_private(self.path)
        self.note({"minigraph_journal": 2, "base": file.size()})
        file.copy_to(self.file)
        self.sync()

    def note(self, document: Document) -> None:
        """Append one JSON line, and flush it at once in case this process is killed."""
        self.file.write(compact_json(document).encode("utf-8", "replace") + b"\n")
        self.file.flush()

    def append(self, entry: Entry) -> None:
        """Append an entry. Call this before starting a step and before reporting its result."""
        document = entry._asdict()
        if entry.instance:
            document["provider"] = entry.instance.provider
            document["instance"] = instance_document(entry.instance)
        self.note(document)

    def sync(self, every: float = 0) -> None:
        """Sync the journal to disk, unless the last sync was less than ``every`` seconds ago."""
        if not every or time.monotonic() - self.synced >= every:
            self.file.flush()
            os.fsync(self.file.fileno())
            self.synced = time.monotonic()

    def end(self) -> None:
        """Remove the journal: the state file is up to date, so there is nothing to recover."""
        remove_quietly(self.path)
        self.file.close()


def keep_backup(file: StateFile, path: str) -> None:
    """Copy the state file to ``path``, unless the file is empty or no path is given."""
    if path and file.size():
        with open(path, "wb") as copy:
            file.copy_to(copy)


def write_safely(file: StateFile, state: State, backup: str = "",
                 journal: Optional[Journal] = None) -> None:
    """Copy the old state to ``backup``, write the new one, and then remove the journal."""
    keep_backup(file, backup)
    journal = journal or Journal(file)  # keeps the old state in case we crash while writing
    state.serial += 1
    state.lineage = state.lineage or new_id()
    file.write(state)
    if file.is_elsewhere():
        raise OSError("the file was removed or replaced during the run")
    journal.end()


# --- what the first release wrote -----------------------------------------------------
# These functions convert journals and saved plans of the first release (format 1) to format 2.

FIRST_PLAN = b'{"minigraph_plan":1,'  # the first bytes of a saved plan in format 1


def entries_of_first_release(known: bytes, header: Document,
                             documents: list[Document]) -> tuple[list[Document], bool]:
    """Convert the entries of a journal from format 1 to format 2.

    Also return whether the state file (``known``) is still as the interrupted run left it.
    """
    sums = [header.get("state"), *(item["state"] for item in documents if item["did"] == "write")]
    return [{name: value for name, value in document.items() if name != "returns"}
            for document in documents if document["did"] != "write"], digest(known.strip()) in sums


def plan_of_first_release(data: bytes) -> Document:
    """Convert a saved plan from format 1 to format 2. Raise ValueError if it is damaged."""
    body, _, seal = data.rpartition(b',"digest":"')
    if seal.rstrip() != digest(body + b"}").encode() + b'"}':
        raise ValueError("its checksum does not match")
    saved: Document = exact_json(data.decode())
    return {
        "sources": saved["sources"], "options": saved["options"], "state": saved["state"],
        "timestamp": saved["timestamp"],
        "gone": [[change["address"], change["deposed"]] for change in saved["drift"]],
        "planned": [[change["address"], change["deposed"], change["verb"]]
                    for change in saved["changes"]]}


# --- recovery -------------------------------------------------------------------------
# If a run is killed, its state is rebuilt from the journal and from the files it was writing.


def recover(path: str, known: bytes, runtime: Runtime) -> Optional[tuple[State, list[str]]]:
    """Rebuild the state of a killed run. Return (state, messages), or None if there is no journal.

    ``path`` is the journal, and ``known`` is the content of the state file. If the state file is
    newer than the journal, return that state plus any new objects it lacks. No file is written.
    """
    if not os.path.exists(path):
        return None
    try:
        head, newline, rest = read_bytes(path).partition(b"\n")
        header = exact_json(head.decode()) if newline else {"minigraph_journal": 2, "base": 1}
        if header["minigraph_journal"] not in (1, 2):
            raise ValueError("a newer minigraph wrote it")
        length = header["base"]
        if len(rest) < length:
            return None  # the run was killed before its first step
        state = read_state(rest[:length].decode(), path)
        lines = rest[length:].split(b"\n")[:-1]  # drop the last line, which is empty or truncated
        documents, written_by_run = [exact_json(line.decode()) for line in lines], False
        if header["minigraph_journal"] == 1:
            documents, written_by_run = entries_of_first_release(known, header, documents)
        entries = [read_entry(document) for document in documents]
    except (OSError, *DAMAGE) as problem:
        raise StateError(
            "Journal cannot be read",
            f"{path}: {damage(problem)}. Nothing was changed. The journal records what an earlier"
            " run did. Repair the file, or delete it to continue without recovery.") from None
    newer = None if written_by_run else newer_state(known, state)
    remarks = replay(state, entries, runtime)
    if newer is None:
        return state, remarks
    made = {entry.address for entry in entries if entry.verb == "create"}
    return newer, add_missing(newer, state, made)


def read_entry(document: Document) -> Entry:
    """Return the entry that one line of a journal holds."""
    provider = document.pop("provider", "")
    entry = Entry(**document)
    if {type(text) for name, text in document.items() if name != "instance"} != {str}:
        raise ValueError("an entry has a field that should be a string")
    if not entry.instance:
        return entry
    kind, _ = type_and_name(entry.address)
    return entry._replace(instance=read_instance(kind, document["instance"], provider))


def replay(state: State, entries: list[Entry], runtime: Runtime) -> list[str]:
    """Apply the journal's entries to the state, and return summary lines for the user."""
    for entry in entries:
        record(state, entry)
    last = {entry.step: entry for entry in entries}
    cut_off = sorted(step for step, entry in last.items() if entry.did == "start")
    remarks = [f"{step}: {settle(state, last[step], runtime)}" for step in cut_off]
    return [f"steps that had ended: {len(last) - len(cut_off)}", *remarks]


def settle(state: State, entry: Entry, runtime: Runtime) -> str:
    """Record the outcome of an interrupted step, and return a message that describes it."""
    if entry.verb != "create":
        return f"its {entry.verb} was interrupted and will be done again"
    made = recovered_file(entry.instance, runtime) if entry.instance else None
    record(state, entry._replace(did="end" if made else "fail", instance=made))
    if made is None:
        return "its create was interrupted and left nothing"
    if made.tainted:
        return "its create was interrupted; a part of the object exists, so it is tainted"
    return "its create was interrupted, but the object exists as planned and was adopted"


def recovered_file(planned: Instance, runtime: Runtime) -> Optional[Instance]:
    """Return the (possibly partial) object left by an interrupted create, or None."""
    outcome, attributes = PROVIDERS[planned.type].recover(planned.attributes, runtime)
    if attributes is None:
        return None
    return planned._replace(attributes=attributes, tainted=outcome == "partial")


def newer_state(known: bytes, base: State) -> Optional[State]:
    """Return the state in ``known`` if it is readable and newer than ``base``, else None."""
    try:
        found = read_state(known.decode(), "")
    except (StateError, ValueError):
        return None  # a crash cut off the file while it was being written
    if base.lineage and found.lineage not in ("", base.lineage):
        raise StateError(
            "Journal belongs to a different state",
            "The state file and the journal beside it do not belong together: their lineages"
            " differ. Nothing was changed. Restore the right state file, or move the journal away.")
    return found if found.serial > base.serial else None


def add_missing(newer: State, rebuilt: State, made: set[str]) -> list[str]:
    """Add to ``newer`` any missing objects that the killed run created. Return a note for each."""
    remarks = []
    for address in sorted(made & rebuilt.objects.keys()):
        found, other = rebuilt.objects[address], newer.objects.get(address)
        if other and all(other.attributes.get(name) == found.attributes.get(name)
                         for name in ("id", "filename")):
            continue
        key = digest(str(found.attributes["id"]).encode())[:8] if other else ""
        newer.put(found, address, key)
        remarks.append(f"{address}: added to the state, because the interrupted run created it")
    return remarks


# --- applying -------------------------------------------------------------------------
# Runs the steps of a plan and writes the resulting state to terraform.tfstate.

Emit = Callable[..., None]  # emit(kind, **what) reports progress, as text or as JSON lines


class Stop:
    """A request to end the run early, such as Ctrl-C. It wakes up steps that are sleeping."""

    def __init__(self) -> None:
        import threading
        self.event = threading.Event()

    def sleep(self, seconds: float) -> None:
        """Sleep, or raise StepError when told to stop."""
        if self.event.wait(min(seconds, 1e9)):  # cap the timeout, since huge values overflow
            raise StepError("Interrupted", "The run was told to stop.")


def reader(stack: Stack, runtime: Runtime, emit: Emit) -> Read:
    """Return a callback that refreshes one object during planning and reports its progress."""
    def read(address: str, key: str, instance: Instance) -> Optional[Attributes]:
        entry = Entry("start", "", address, "read", key)
        emit("refresh_start", entry=entry, attributes=instance.attributes)
        try:
            found = PROVIDERS[instance.type].read(instance.attributes, runtime)
        except StepError as error:
            block = stack.config.blocks.get(address)
            raise MinigraphError(at_fault(error, address, block)) from None
        emit("refresh_complete", entry=entry, attributes=found or {})
        return found
    return read


def with_key(address: str, deposed: str) -> str:
    """Format an address for display, adding the deposed key if there is one."""
    return f"{address} (deposed object {deposed})" if deposed else address


def provider_address(type_name: str, host: str) -> str:
    """Return a resource type's provider in state-file form: provider["HOST/hashicorp/local"]."""
    source = SCHEMAS[type_name].source
    name = f"{host}/{source}" if source else "terraform.io/builtin/terraform"
    return f'provider["{name}"]'


def provider_host(state: State) -> str:
    """Return the registry host of the state's providers, by default registry.terraform.io."""
    named = [instance.provider for _, _, instance in state.every_object()]
    named += [str(entry.get("provider")) for entry in state.foreign]
    found = re.search('"([^/"]+)/hashicorp/', " ".join(named))
    return found[1] if found else "registry.terraform.io"


def recorded_dependencies(plan: Plan, state: State) -> dict[str, tuple[str, ...]]:
    """Return each resource's dependencies. Omit indirect ones if RECORDED_LIMIT is exceeded."""
    needs = closure(plan.configured, RECORDED_LIMIT)
    state.direct = needs is None
    if needs is not None:
        return needs
    direct = transitive_reduction(plan.configured)
    return {address: tuple(sorted(found)) for address, found in direct.items()}


class Task(NamedTuple):
    """A running step, with its journal entry and the object it creates, updates or destroys."""

    entry: Entry
    instance: Instance
    shared: bool = False  # whether another object owns the same file
    started: float = 0.0
    told: int = 0  # the elapsed seconds last reported, as in "Still creating... [10s elapsed]"


def updated(provider: Provider, prior: Instance, planned: Instance, runtime: Runtime) -> Attributes:
    """Call ``provider.update``, also supporting its old signature (prior, planned, runtime)."""
    update: Callable[..., Attributes] = provider.update
    if update.__code__.co_argcount > 3:
        return update(prior.attributes, planned.attributes, runtime)
    return update(planned.attributes, runtime)


class Apply:
    """Applies a plan by passing each step through ``prepare``, ``work`` and ``finish``."""

    def __init__(self, plan: Plan, file: StateFile, runtime: Runtime, emit: Emit, stop: Stop,
                 backup: str = "") -> None:
        self.plan, self.file, self.runtime = plan, file, runtime
        self.emit, self.stop, self.backup = emit, stop, backup
        self.status: Callable[["Apply"], None] = lambda run: None  # draws the status line
        self.clock, self.ticked = time.monotonic, 0.0
        self.graph, self.state = plan_steps(plan), plan.prior.copy()
        self.host = provider_host(plan.before_refresh)
        self.needs: dict[str, tuple[str, ...]] = {}  # each resource's dependencies, for the state
        self.cbd = effective_cbd(plan.stack, plan.configured)  # includes untargeted resources
        self.owners: dict[str, int] = {}  # the number of objects that manage each file path
        self.new_keys: dict[str, str] = {}  # the deposed keys assigned in this run, by address
        self.settled: set[str] = set()  # the locals that are already evaluated
        self.tasks: dict[str, Task] = {}
        self.counts = {"create": 0, "update": 0, "delete": 0}
        self.errors: list[Diagnostic] = []
        self.journal: Optional[Journal] = None
        self.broken: Optional[OSError] = None  # why the journal or the state could not be written

    def run(self, parallelism: int) -> "Apply":
        """Carry out the steps, noting each in the journal, and then write the state file."""
        if self.plan.mode == "normal":
            self.needs = recorded_dependencies(self.plan, self.state)
            for change in self.plan.changes:
                if change.verb == "noop":
                    self.keep(change.address, self.needs[change.address])
        for _, _, instance in self.state.every_object():
            self.own(instance, 1)
        if self.graph.steps:
            try:
                self.journal = Journal(self.file)
            except OSError as error:
                raise StateError(
                    "The journal cannot be written",
                    f"{beside(self.file.path, 'journal')}: {reason_of(error)}. Nothing was"
                    " changed, because crash recovery is impossible without a journal.") from None
        try:
            self.walked = walk(
                self.graph.deps, self.work, parallelism, prepare=self.prepare, finish=self.finish,
                tick=self.tick, weigh=self.weigh,
                instant=lambda node: PROVIDERS[self.tasks[node].instance.type].instant,
                stopped=lambda: self.stop.event.is_set() or self.broken is not None)
            self.store_outputs()
        finally:
            self.save()
        self.errors = placed(list(self.explained()), self.plan.stack.config.sources)
        return self

    def keep(self, address: str, needs: Sequence[str]) -> None:
        """Record an object's dependencies and create_before_destroy, and change nothing else."""
        old = self.state.objects[address]
        new = old._replace(dependencies=tuple(needs), create_before_destroy=address in self.cbd)
        if new != old:
            self.state.put(new, address)

    def weigh(self, node: str) -> float:
        """Estimate a step's duration in seconds: its sleep time, if known, plus a millisecond."""
        step = self.graph.steps.get(node)
        if step is None:
            return 0.0
        duration = (step.change.before.get("destroy_duration") if step.destroys
                    else step.change.after.get("create_duration"))
        try:
            return 0.001 + parse_duration(str(duration))
        except ValueError:  # there is no duration, or it is not known yet
            return 0.001

    def prepare(self, node: str) -> bool:
        """Log and report the start of a step. Return False if the step has nothing to do."""
        step = self.graph.steps.get(node)
        if step is None:
            return False
        task = self.destroy_task(step) if step.destroys else self.apply_task(step)
        if task is None:
            return False
        self.note(task.entry)
        if self.broken:
            raise self.broken
        record(self.state, task.entry)
        others = self.own(task.instance, -1 if step.destroys else 1)
        self.tasks[node] = task._replace(shared=others > 0, started=self.clock())
        self.emit("apply_start", entry=task.entry, attributes=task.instance.attributes)
        return True

    def own(self, instance: Instance, number: int) -> int:
        """Adjust the owner count of the object's file. Return the number of other owners."""
        path = os.path.normpath(instance.attributes.get("filename") or "")
        before = self.owners.get(path, 0)
        self.owners[path] = before + number
        return min(before, before + number)

    def note(self, entry: Entry) -> None:
        """Write an entry to the journal; if that fails, no further step starts."""
        try:
            if self.journal and not self.broken:
                self.journal.append(entry)
        except OSError as error:
            self.broken = error

    def destroy_task(self, step: Step) -> Task:
        """Return the task of a destroy step."""
        key = self.key_of(step)
        entry = Entry("start", step.name, step.address, "delete", key)
        return Task(entry, self.state.objects_of(step.address)[key])

    def key_of(self, step: Step) -> str:
        """Return the deposed key of the object that a step destroys, or "" if there is none."""
        return (step.deposed or self.new_keys.get(step.address, "")) if step.destroys else ""

    def apply_task(self, step: Step) -> Optional[Task]:
        """Return the task of a create or update, or None if an update has nothing to change."""
        address, plan = step.address, self.plan
        old = self.state.objects.get(address)
        prior = old if step.change.verb == "update" else None
        self.settle_locals(address)
        change = plan_resource(plan.evaluator, plan.stack.resources[address], prior)
        if change.verb == "replace":
            raise MinigraphError(
                "Planned update turned into a replacement",
                f"Now that all values are known, {change.reason}. Plan and apply again.")
        if prior and change.verb == "noop":  # with all values known, nothing changes
            added = self.needs[address] if plan.options.refresh else ()  # this matches Terraform
            self.keep(address, sorted({*prior.dependencies, *added}))
            plan.evaluator.learn(address, prior.attributes, prior.sensitive)
            return None
        instance = Instance(
            change.type, change.after or {}, dependencies=self.needs[address],
            create_before_destroy=address in self.cbd, sensitive=change.after_sensitive,
            provider=old.provider if old else provider_address(change.type, self.host),
            extra=prior.extra if prior else None)
        entry = Entry("start", step.name, address, change.verb)
        if old and change.verb == "create":
            key = self.new_keys[address] = os.urandom(4).hex()
            entry = entry._replace(depose=key)
        if type(PROVIDERS[change.type]).recover is not Provider.recover:
            entry = entry._replace(instance=instance)  # ``recover`` needs the planned object
        return Task(entry, instance)

    def settle_locals(self, address: str) -> None:
        """Evaluate the locals that a node needs, in the order of their dependencies."""
        plan, pending = self.plan, [address]
        while pending:
            missing = [needed for needed in plan.deps[pending[-1]]
                       if needed in plan.stack.locals and needed not in self.settled]
            if missing:
                pending += missing
                continue
            node = pending.pop()
            if node in plan.stack.locals and node not in self.settled:
                evaluate_value(plan.evaluator, plan.stack.locals[node])
                self.settled.add(node)

    def work(self, node: str) -> Optional[Attributes]:
        """Call the provider. This runs in a worker thread, unless the provider is ``instant``."""
        entry, instance, shared, *_ = self.tasks[node]
        provider, runtime = PROVIDERS[instance.type], self.runtime._replace(shared=shared)
        if entry.verb == "create":
            return provider.create(instance.attributes, runtime)
        if entry.verb == "update":
            return updated(provider, self.state.objects[entry.address], instance, runtime)
        provider.delete(instance.attributes, runtime)
        return None

    def finish(self, node: str, outcome: Optional[Attributes],
               error: Optional[BaseException]) -> None:
        """Record in the state and in the journal how a step ended, and tell the user.

        A failed step leaves the state unchanged, but any object it created is saved as tainted.
        """
        task = self.tasks.pop(node)
        instance = task.instance
        entry = task.entry._replace(did="fail" if error else "end", instance=None)
        if isinstance(error, StepError) and error.attributes:
            entry = entry._replace(
                instance=instance._replace(attributes=error.attributes, tainted=True))
        elif outcome:
            instance = instance._replace(attributes=outcome)
            entry = entry._replace(instance=instance)
            self.plan.evaluator.learn(entry.address, outcome, instance.sensitive)
        elif error:  # undo what ``prepare`` did to the count of owners
            self.own(instance, -1 if entry.verb == "create" else 1)
        record(self.state, entry)
        self.note(entry)
        if error is None:
            self.counts[entry.verb] += 1
        self.emit("apply_errored" if error else "apply_complete", entry=entry,
                  attributes=instance.attributes, elapsed=int(self.clock() - task.started))

    def tick(self) -> None:
        """Report each running step every ten seconds, and sync the journal now and then."""
        if self.clock() < self.ticked + 0.1:
            return
        self.ticked = self.clock()
        for node, task in self.tasks.items():
            seconds = int(self.clock() - task.started) // 10 * 10
            if seconds > task.told:
                self.tasks[node] = task._replace(told=seconds)
                self.emit("apply_progress", entry=task.entry,
                          attributes=task.instance.attributes, elapsed=seconds)
        if self.journal:
            self.journal.sync(SYNC_EVERY)
        self.status(self)

    def store_outputs(self) -> None:
        """Store the outputs, even after a failure. Outputs still unknown keep their old values."""
        plan, state = self.plan, self.state
        if plan.mode == "destroy" and not plan.partial:
            state.outputs.clear()
        for change in plan.outputs:
            if change.verb != "delete" and plan.mode == "normal":
                try:
                    self.settle_locals(f"output.{change.name}")
                    change = plan_output(plan, change.name)
                except MinigraphError:
                    continue
            state.set_output(change.name, change.after, change.sensitive_after)

    def save(self) -> None:
        """Write the state if anything in it has changed, and then remove the journal."""
        try:
            if self.broken:
                return
            if not same_content(self.plan.before_refresh, self.state):
                write_safely(self.file, self.state, self.backup, self.journal)
            elif self.journal:
                self.journal.end()
        except OSError as error:
            self.broken = error

    def explained(self) -> Iterator[Diagnostic]:
        """Yield a diagnostic for each failed step. Re-raise exceptions that indicate a bug."""
        for node, error in self.walked.failed.items():
            if isinstance(error, OSError):
                continue  # the journal failed, which is reported below
            if not isinstance(error, MinigraphError):
                raise error
            step = self.graph.steps[node]
            block = None if step.destroys else self.plan.stack.config.blocks[step.address]
            yield from at_fault(error, with_key(step.address, self.key_of(step)), block)
        if self.broken:
            where = self.broken.filename or self.file.path
            yield Diagnostic("Failed to save the state", f"{where}: {reason_of(self.broken)}. The"
                             " journal beside the state file records what was done. The next apply"
                             " or destroy reads the journal and corrects the state.")


# === ASK ==============================================================================


# --- plans of real stacks -------------------------------------------------------------
# Reads a plan made by Terraform or OpenTofu (a plan file or ``show -json`` output) into a RealPlan.


class Location(NamedTuple):
    """The parts of an object's address. The examples are for module.m["a"].aws_x.y[0]."""

    module: str  # module.m["a"].
    resource: str  # aws_x.y
    key: str  # [0]
    block: str  # module.m.aws_x.y (a state lists dependencies in this form, without keys)


@functools.lru_cache(maxsize=None)
def location_of(address: str) -> Location:
    """Return the parts of an object's address."""
    rest = module_of(address)[1]
    resource = without_keys(rest)
    return Location(
        address.removesuffix(rest), resource, rest[len(resource):], without_keys(address))


def provider_source(recorded: str) -> str:
    """Extract SOURCE from a provider address of the form provider["SOURCE"].alias."""
    return recorded.partition('["')[2].partition('"]')[0]


LATER = Unknown(origin=Origin("a planned value", "is unknown until apply", "its object"))


class Tool(NamedTuple):
    """The program that wrote a plan or a log. All that differs between the two stands here."""

    name: str = ""  # "OpenTofu", "Terraform", or "" if nothing tells
    version: tuple[int, ...] = ()

    @property
    def runs_modules_apart(self) -> bool:
        """Whether a direct reference waits only inside its own instance of a module.

        It depends on whether transform_diff.go ties an instance to the node of its whole block.
        """
        return self.name == "OpenTofu" or () < self.version < (1, 7)

    @property
    def orders_forgetting(self) -> bool:
        """Whether forgetting an object is ordered like destroying it."""
        return self.name != "OpenTofu"

    @property
    def waits_for_actions(self) -> bool:
        """Whether a resource also waits for the dependencies of the actions that follow it."""
        return self.version >= (1, 16)

    @property
    def moves_by_itself(self) -> tuple[str, ...]:
        """The kinds of block that keep their object when they get or lose a count."""
        return ("resource", "module") if self.name == "OpenTofu" else ("resource",)

    @property
    def destroys_removed(self) -> bool:
        """Whether a removed block without a lifecycle destroys its objects."""
        return self.name != "OpenTofu"

    def action_of(self, code: int) -> str:
        """Return the action that a number in a plan file stands for (planfile.proto)."""
        own = {9: "open",
               10: "forget, create"} if self.name == "OpenTofu" else {9: "create, forget"}
        return {**PLAN_ACTIONS, **own}.get(code, f"number {code}")

    def reason_of(self, code: int) -> str:
        """Return the "action_reason" that a number in a plan file stands for."""
        reasons = PLAN_REASONS + (TOFU_REASONS if self.name == "OpenTofu" else ())
        return reasons[code] if code < len(reasons) else f"number {code}"


ANY_TOOL = Tool()
PLAN_ACTIONS = {0: "no-op", 1: "create", 2: "read", 3: "update", 5: "delete", 6: "delete, create",
                7: "create, delete", 8: "forget"}
KNOWN_ACTIONS = {*PLAN_ACTIONS.values(), "create, forget", "forget, create"}
PLAN_REASONS = (  # the "action_reason" names, indexed by their numeric code in a plan file
    "", "replace_because_tainted", "replace_by_request", "replace_because_cannot_update",
    "delete_because_no_resource_config", "delete_because_wrong_repetition",
    "delete_because_count_index", "delete_because_each_key", "delete_because_no_module",
    "replace_by_triggers", "read_because_config_unknown", "read_because_dependency_pending",
    "delete_because_no_move_target", "read_because_check_nested")
TOFU_REASONS = ("delete_because_enabled_false", "forgot_because_lifecycle_destroy_in_state",
                "forgot_because_lifecycle_destroy_in_config")
TOFU_SIGNS = ('"tofu init"', "registry.opentofu.org", "OpenTofu v", "OpenTofu will", '"tofu.ui"',
              " tofu: ", ": Open complete")


def tool_of(text: str, version: str = "") -> Tool:
    """Return the tool whose traces are in a text, such as a lock file or a log."""
    told = re.search(r"OpenTofu v?(\d[\d.]+)", text) or re.search(r"Terraform v?(\d[\d.]+)", text)
    numbers = tuple(map(int, re.findall(r"\d{1,6}", version or (told[1] if told else ""))[:3]))
    if any(sign in text for sign in TOFU_SIGNS):
        return Tool("OpenTofu", numbers)
    return Tool("Terraform" if numbers or "Terraform " in text else "", numbers)


class Invocation(NamedTuple):
    """One planned run of an action of Terraform."""

    position: tuple[int, ...]  # the numbers of its action_trigger block and of its place in there
    address: str
    trigger: str  # the object that sets it off, or "" for -invoke
    is_before: bool


class Planned(NamedTuple):
    """One planned change of one object."""

    address: str
    action: str  # "create", "delete, create" and so on
    deposed: str = ""  # the key of an object that an earlier run has deposed
    previous: str = ""  # the old address, if the object was moved
    provider: str = ""  # provider["registry.terraform.io/hashicorp/aws"].alias
    before: Attributes = {}  # empty if the object does not exist yet
    after: Attributes = {}  # values known only after apply appear as LATER
    reason: str = ""  # the "action_reason" field in the plan's JSON
    forced: tuple[str, ...] = ()  # the arguments that force a replacement
    secret: frozenset[str] = frozenset()  # the attributes that contain something sensitive
    marks: tuple[Path, ...] = ()  # the paths of the sensitive values, if the plan has them

    @property
    def block(self) -> str:
        """The address without keys."""
        return location_of(self.address).block

    @property
    def secret_paths(self) -> tuple[Path, ...]:
        """The paths of the values that must not be shown."""
        return self.marks or tuple((name,) for name in sorted(self.secret))


class Recorded(NamedTuple):
    """What the state records about an object."""

    dependencies: tuple[str, ...] = ()
    create_before_destroy: bool = False
    attributes: Attributes = {}


class RealPlan(NamedTuple):
    """A plan made by Terraform or OpenTofu, with everything needed to order its steps."""

    changes: list[Planned]
    objects: dict[str, Recorded]  # each object's metadata from the state, by address
    files: ModuleTexts  # the configuration
    targets: list[str]  # the addresses passed to -target
    notes: list[str]  # warnings about information missing from the plan
    is_shown: bool = False  # whether the plan was read from the output of show -json
    drift: Sequence[Planned] = ()  # changes made outside Terraform, and changed data sources
    variables: Attributes = {}  # the values given for the root module's variables
    tool: Tool = ANY_TOOL
    is_destroy: bool = False  # whether the plan says that it was made with -destroy
    invocations: Sequence[Invocation] = ()


CUT_SHORT = "Planning stopped early with an error, so some changes may be missing."
FLAG_UNKNOWN = ('The output of "show -json" does not say which removed objects had'
                " create_before_destroy; this order assumes that none had it.")
NO_CONFIGURATION = ("This plan comes without its configuration, so dependencies and causes may be"
                    ' missing. Pass the complete output of "show -json".')
HOW_TO_PLAN = ("Use a saved plan or its JSON form. These commands make them:\n"
               "  terraform plan -out=plan.out\n  terraform show -json plan.out > plan.json")
NOT_PLANS = {  # files often mistaken for a plan, each with a regex that recognizes it
    "an empty file": r"\s*\Z",
    'a link to a cloud plan, which "show -json" can fetch': r'\s*\{\s*"remote_plan_format"',
    "a state": r'(?s)\s*\{.{0,500}"(serial|lineage)"',
    'the log of "plan -json" or "apply -json"': r'(?s).{0,500}\{"@level"',
    "the text of a plan": r"(?s).*(will perform the following|Plan: \d+ to |No changes\.)",
    'the log of an apply (try "minigraph timings")': r"(?s).*(Apply complete!|: Creating\.\.\.)"}


def plan_in(text: str, name: str) -> Document:
    """Find and parse the JSON plan in ``text``, ignoring any other output around it."""
    with suppress(ValueError):  # there may be other text around the plan, or no plan at all
        whole = json.loads(text)
        if isinstance(whole, dict) and {"planned_values", "resource_changes"} & whole.keys():
            return whole
    plans, end = [], 0
    for found in re.finditer(r'\{\s*"format_version"\s*:', text):
        if found.start() >= end:  # skip matches nested inside the previous plan
            try:
                plan, end = json.JSONDecoder().raw_decode(text, found.start())
            except ValueError as error:
                raise MinigraphError("Damaged plan", f"{name}: {error}. {HOW_TO_PLAN}") from None
            if {"planned_values", "resource_changes"} & plan.keys():
                plans.append(plan)
    if len(plans) > 1:
        raise MinigraphError(f"{name} holds {len(plans)} plans", "Pass a file with a single plan.")
    if plans:
        return dict(plans[0])
    if re.match(r'(?s)\s*\{.*"(encrypted_data|encryption_version)"', text):
        raise MinigraphError("The plan is encrypted", "Decrypt it on a machine that has the key,"
                             f" and use the result instead:\n  tofu show -json {name} > plan.json")
    kinds = [kind for kind, form in NOT_PLANS.items() if re.match(form, text)]
    raise MinigraphError("Not a plan", f"{name} is {[*kinds, 'of unknown type'][0]}. {HOW_TO_PLAN}")


def read_shown_plan(data: bytes, name: str) -> RealPlan:
    """Return the plan in the output of ``show -json``, or raise an error if it is anything else."""
    text = data.decode(encoding_of(data), "replace").removeprefix("\ufeff")
    plan = plan_in(text, name)
    version = str(plan.get("format_version"))
    if not version.startswith(("0.", "1.")):
        raise MinigraphError("Unsupported plan format", f"{name} has format {version}, but only 0"
                             ' and 1 are supported. Pass the file saved by "plan -out" instead.')
    notes = [FLAG_UNKNOWN] if '"delete"' in text else []
    notes += [CUT_SHORT] if plan.get("errored") else []
    notes += [] if "configuration" in plan else [NO_CONFIGURATION]
    try:
        changes = [shown_change(item) for item in plan.get("resource_changes") or ()]
        drift = [shown_change(item) for item in plan.get("resource_drift") or ()]
        variables = {key: item.get("value") for key, item in (plan.get("variables") or {}).items()}
        objects, files = shown_objects(plan), shown_files(plan)
        tool = tool_of(" ".join({change.provider for change in changes}),
                       str(plan.get("terraform_version")))
        if tool.version >= (1, 8) and "applyable" not in plan:  # only Terraform writes this key
            tool = tool._replace(name="OpenTofu")
        return understood(RealPlan(
            changes, objects, files, [], notes, True, drift, variables, tool,
            invocations=[*map(shown_invocation, plan.get("action_invocations") or ())]))
    except (LookupError, *DAMAGE) as error:
        raise MinigraphError("Incomplete plan", f"{name}: {damage(error)}. {HOW_TO_PLAN}") from None


def understood(plan: RealPlan) -> RealPlan:
    """Return a plan without differences that mean nothing, and note what we do not know."""
    changes = [change._replace(action="no-op") if change.action == "open" else change
               for change in plan.changes]
    for what, known in (("action", KNOWN_ACTIONS), ("reason", PLAN_REASONS + TOFU_REASONS)):
        strange = [f"{change.address} ({getattr(change, what)})" for change in changes
                   if getattr(change, what) not in known]
        if strange:
            plan.notes.append(f"minigraph does not know the {what} of {some(strange)}, so this"
                              " answer may be incomplete. A newer minigraph may know it.")
    drift = {change.address: change for change in plan.drift}
    return plan._replace(
        changes=[without_habits(each, drift.get(each.address)) for each in changes])


ADDED_TAGS = {  # tags_all merges a resource's tags with its provider's default_tags
    "tags_all": ("tags", ("default_tags", 0, "tags")),
    "terraform_labels": ("labels", ("default_labels",))}


def without_habits(change: Planned, drift: Optional[Planned]) -> Planned:
    """Return a change without the differences that only the habits of real providers make.

    They store an unset argument as "", 0, false or [], but plan it as null. And after a default
    tag is edited, a refresh moves its old value into the object's own tags.
    """
    if change.action == "no-op" or not (change.before and change.after):
        return change
    before = dict(change.before)
    for name, (own, _) in ADDED_TAGS.items():
        if drift and drift.before.get(name) and drift.before[name] == drift.after.get(name):
            before[own] = drift.before.get(own)
    evened = {name: was if name in change.forced else evened_out(was, change.after.get(name))
              for name, was in before.items()}
    return change._replace(before=before if evened == change.after else evened)


def evened_out(was: Value, becomes: Value) -> Value:
    """Return an old value in which each empty part is spelled as the new value spells it."""
    if was == becomes or not (was or becomes):
        return becomes
    if isinstance(was, dict) and isinstance(becomes, dict):
        return {name: evened_out(item, becomes.get(name)) for name, item in was.items()
                if item or name in becomes}
    if isinstance(was, list) and isinstance(becomes, list):
        if len(was) == len(becomes) == 1:
            return [evened_out(was[0], becomes[0])]
        new = {essence_of(item): item for item in becomes}
        if all(map(as_map, was)) and len(was) == len(new) and new.keys() == essence_of(was):
            return becomes  # providers sort lists of objects
        return [new.get(essence_of(item), item) for item in was]
    return was


def essence_of(value: Value) -> Value:
    """Return something hashable that leaves out order, types and empty parts, as providers may."""
    value = unmarked(value)
    if isinstance(value, dict):
        parts = ((name, essence_of(item)) for name, item in value.items())
        return frozenset(part for part in parts if part[1]) or ""
    if isinstance(value, list):
        return frozenset(map(essence_of, value)) or ""
    return "true" if value is True else str(value or "")


def shown_invocation(item: Document) -> Invocation:
    """Return the run of an action from its JSON."""
    trigger = item.get("lifecycle_action_trigger") or {}
    return Invocation(
        (trigger.get("action_trigger_block_index", 0), trigger.get("actions_list_index", 0)),
        item["address"], trigger.get("triggering_resource_address", ""),
        trigger.get("action_trigger_event", "").lower().startswith("before"))


def shown_files(plan: Document) -> ModuleTexts:
    """Convert the configuration in a JSON plan to one .tf.json text per module."""
    whole = plan.get("configuration") or {}
    providers = (whole.get("provider_config") or {}).items()
    handed_on = {key: key for key, _ in providers if ":" not in key}
    texts: ModuleTexts = {}
    pending = [("", whole.get("root_module") or {})]
    while pending:
        path, module = pending.pop()
        blocks = shown_blocks(module)
        for name, call in (module.get("module_calls") or {}).items():
            pending.append((f"{path}{name}.", call.get("module") or {}))
            blocks["module"][name] = {**shown_body(call), "source": "shown", "providers": handed_on}
        here = "module." + ".module.".join(path[:-1].split(".")) if path else ""
        for provider in [each for _, each in providers if each.get("module_address", "") == here]:
            blocks["provider"].setdefault(provider["name"], []).append(
                {**shown_body(provider), **present(alias=provider.get("alias"))})
        texts[path[:-1]] = {"plan.json": json.dumps(blocks)}
    return texts


def shown_blocks(module: Document) -> Document:
    """Return the resources, outputs and variables of a module as blocks of a .tf.json file."""
    blocks: Document = {"resource": {}, "data": {}, "module": {}, "provider": {}, "output": {}}
    for item in module.get("resources") or ():
        kinds = blocks.setdefault("resource" if item["mode"] == "managed" else item["mode"], {})
        provider = item.get("provider_config_key", "").rpartition(":")[2]
        kinds.setdefault(item["type"], {})[item["name"]] = {
            **shown_body(item), **present(provider=provider)}
    for name, item in (module.get("outputs") or {}).items():
        blocks["output"][name] = {"value": shown_value(item.get("expression") or {}),
                                  **present(depends_on=item.get("depends_on"))}
    return {**blocks, "variable": module.get("variables") or {}}


def shown_body(item: Document) -> Body:
    """Turn a block of a plan's JSON into the arguments that it would have in a .tf.json file."""
    settings = {name: shown_value(item[f"{name}_expression"]) for name in ("count", "for_each")
                if f"{name}_expression" in item}
    provisioners = [{found["type"]: as_map(shown_value(found.get("expressions")))}
                    for found in item.get("provisioners") or ()]
    return {**as_map(shown_value(item.get("expressions"))), **settings,
            **present(depends_on=item.get("depends_on"), provisioner=provisioners)}


# The JSON of a plan lists what an expression refers to, but not what it computes from that.
UNSHOWN = "provider::plan::expression"


def shown_value(value: Value) -> Value:
    """Turn an expression of a plan's JSON into a constant, or a call of UNSHOWN."""
    if value == {}:
        return f"${{{UNSHOWN}()}}"
    if isinstance(value, list):
        return [shown_value(item) for item in value]
    if not isinstance(value, dict):
        return value
    if "references" in value:
        return f"${{{UNSHOWN}({', '.join(whole_references(value['references']))})}}"
    if "constant_value" in value:
        return with_texts(value["constant_value"],  # "${" in a constant is plain text
                          lambda text: text.replace("${", "$${").replace("%{", "%%{"))
    return {name: shown_value(item) for name, item in value.items()}


def whole_references(texts: Sequence[str]) -> list[str]:
    """Drop redundant references: a JSON plan lists both a.b.id and a.b, so keep only a.b.id."""
    return [text for before, text in zip(["", *texts], texts)
            if not before.startswith((f"{text}.", f"{text}["))
            and not text.startswith("provider::")]  # OpenTofu lists functions too


def shown_change(item: Document) -> Planned:
    """Return one planned change from its JSON."""
    change = item["change"]
    marks = (*marked_paths(change.get("before_sensitive")),
             *marked_paths(change.get("after_sensitive")))
    return Planned(
        item["address"], ", ".join(change["actions"]), item.get("deposed", ""),
        item.get("previous_address", ""), f'provider["{item.get("provider_name", "")}"]',
        change.get("before") or {},
        as_map(with_later(change.get("after"), change.get("after_unknown"))),
        item.get("action_reason", ""), tuple(path[0] for path in change.get("replace_paths", ())),
        frozenset(path[0] for path in marks if path), marks)


def marked_paths(mask: Value, path: Path = ()) -> Iterator[Path]:
    """Yield the paths at which a mask such as after_sensitive is true."""
    if mask is True:
        yield path
    for step, inner in pairs_of(mask) if isinstance(mask, (dict, list)) else ():
        yield from marked_paths(inner, (*path, step))


def with_later(value: Value, unknown: Value) -> Value:
    """Put LATER in each part of ``value`` where ``unknown``, the after_unknown mask, is true."""
    if unknown is True:
        return LATER
    if unknown and isinstance(unknown, dict):
        known = value if isinstance(value, dict) else {}
        return {**known, **{name: with_later(known.get(name), part)
                            for name, part in unknown.items() if part or name in known}}
    if unknown and isinstance(unknown, list) and isinstance(value, list):
        return [with_later(*pair) for pair in zip(value, unknown)] + value[len(unknown):]
    return value


def shown_objects(plan: Document) -> dict[str, Recorded]:
    """Return each object's recorded dependencies, from the prior state in a JSON plan."""
    objects = {}
    pending = [((plan.get("prior_state") or {}).get("values") or {}).get("root_module") or {}]
    while pending:
        module = pending.pop()
        pending.extend(module.get("child_modules", ()))
        for item in module.get("resources", ()):
            objects[item["address"]] = Recorded(tuple(item.get("depends_on", ())), False,
                                                as_map(item.get("values")))
    return objects


# --- plan files -----------------------------------------------------------------------
# A plan file stores its changes as protocol buffers, with attribute values encoded in MessagePack.

# The field numbers in the protocol buffer messages of a plan file.
VARIABLES, RESOURCE_CHANGES, TARGETS, DRIFT, ERRORED = 2, 3, 5, 18, 20
TOOL_VERSION, PLAN_MODE, INVOCATIONS = 14, 17, 30
ADDRESS, DEPOSED_KEY, PREVIOUS_ADDRESS, PROVIDER, CHANGE = 13, 7, 14, 8, 9
FORCING_PATHS, REASON = 11, 12
ACTION, VALUES, SENSITIVE_PATHS = 1, 2, (3, 4)
# Before Terraform 1.1, each part of a change's address was stored in a separate field.
OLD_MODULE, OLD_MODE, OLD_TYPE, OLD_NAME, OLD_KEY, OLD_NUMBER = 1, 2, 3, 4, 5, 6


def read_plan_members(members: Mapping[str, bytes]) -> RealPlan:
    """Parse a binary plan file, given the members of its zip archive."""
    plan = list(fields(members["tfplan"]))
    # The lock file shows whether OpenTofu made the plan. The version number does not.
    tool = tool_of(members.get(".terraform.lock.hcl", b"")[:80].decode("utf-8", "replace"),
                   dict(plan).get(TOOL_VERSION, b"").decode())
    changes = [read_change(content, tool) for number, content in plan
               if number == RESOURCE_CHANGES]
    targets = [content.decode() for number, content in plan if number == TARGETS]
    files: ModuleTexts = {}
    for member in sorted(members, key=lambda path: (is_override(os.path.basename(path)), path)):
        folder, file = os.path.split(member)
        if folder.startswith("tfconfig/m-"):
            text = members[member].decode("utf-8", "replace")
            files.setdefault(folder[len("tfconfig/m-"):], {})[file] = text
    notes = [CUT_SHORT] if (ERRORED, 1) in plan else []
    state = json.loads(members["tfstate"])
    drift = [read_change(content, tool) for number, content in plan if number == DRIFT]
    drift += data_read_anew(json.loads(members.get("tfstate-prev", b'{"resources": []}')), state)
    given = [dict(fields(content)) for number, content in plan if number == VARIABLES]
    variables = {item[1].decode(): unpack_value(dict(fields(item[2]))[1], 0)[0] for item in given}
    invocations = [read_invocation(content) for number, content in plan if number == INVOCATIONS]
    return understood(RealPlan(changes, recorded_objects(state), files, targets, notes, False,
                               drift, variables, tool, (PLAN_MODE, 1) in plan, invocations))


def read_invocation(content: bytes) -> Invocation:
    """Return the run of an action from its bytes. The events with odd numbers come before."""
    found = dict(fields(content))
    trigger = dict(fields(found.get(6, b"")))
    return Invocation((trigger.get(3, 0), trigger.get(4, 0)), found[1].decode(),
                      trigger.get(1, b"").decode(), trigger.get(2, 0) % 2 == 1)


def stored_attributes(item: Document) -> Attributes:
    """Return the attributes of an object in a state file, without the types of dynamic ones."""
    return {name: value["value"] if {*as_map(value)} == {"value", "type"} else value
            for name, value in (item.get("attributes") or {}).items()}


def data_read_anew(before: Document, after: Document) -> Iterator[Planned]:
    """Yield the data sources whose result differs between the two states."""
    old = {address: item for address, item, _ in objects_in(before) if is_data(address)}
    for address, item, _ in objects_in(after):
        was, becomes = stored_attributes(old.get(address, item)), stored_attributes(item)
        if was != becomes:
            marks = [read_paths(each.get("sensitive_attributes")) for each in (old[address], item)]
            yield Planned(address, "read", before=was, after=becomes, marks=sum(marks, ()))


def old_address(found: dict[int, Any]) -> str:
    """Assemble a change's address from the separate fields used before Terraform 1.1."""
    texts = {number: value.decode() if isinstance(value, bytes) else value
             for number, value in found.items() if number <= OLD_NUMBER}
    key = texts.get(OLD_KEY, texts.get(OLD_NUMBER))
    names = [texts.get(OLD_MODULE), "data" if texts.get(OLD_MODE) else "", texts.get(OLD_TYPE),
             texts.get(OLD_NAME)]
    return ".".join(filter(None, names)) + key_text(key)


def read_change(content: bytes, tool: Tool) -> Planned:
    """Return one planned change from its bytes in a plan file."""
    found = dict(fields(content))
    if ADDRESS not in found:
        found[ADDRESS] = old_address(found).encode()
    change = list(fields(found[CHANGE]))
    action = tool.action_of(dict(change).get(ACTION, 0))
    packed = [dict(fields(value))[1] for number, value in change if number == VALUES]
    values = [as_map(unpack_value(value, 0)[0]) for value in packed]
    if action == "create":
        values.insert(0, {})
    if action == "no-op":
        values *= 2
    address, deposed, previous, provider = (found.get(number, b"").decode() for number in (
        ADDRESS, DEPOSED_KEY, PREVIOUS_ADDRESS, PROVIDER))
    reason = tool.reason_of(found.get(REASON, 0))
    forced = [packed_path(path) for number, path in fields(content) if number == FORCING_PATHS]
    marks = tuple(packed_path(path) for number, path in change if number in SENSITIVE_PATHS)
    before, after = [*values, {}, {}][:2]
    return Planned(address, action, deposed, previous, provider, before, after, reason,
                   tuple(path[0] for path in forced if path),
                   frozenset(path[0] for path in marks if path), marks)


def packed_path(path: bytes) -> Path:
    """Return a path in a plan file, such as ("tags", "a"). It ends before an element of a set."""
    steps = [content.decode() if number == 1 else unpack_value(dict(fields(content))[1], 0)[0]
             for _, step in fields(path) for number, content in fields(step)]
    return tuple(itertools.takewhile(lambda step: isinstance(step, (str, int)), steps))


def fields(content: bytes) -> Iterator[tuple[int, Any]]:
    """Yield the number and value of each field in a protocol buffer message."""
    at = 0
    while at < len(content):
        tag, at = packed_number(content, at)
        number, kind = tag >> 3, tag & 7
        size, at = {1: (8, at), 5: (4, at)}.get(kind) or packed_number(content, at)
        if kind == 0:
            yield number, size  # a varint has no length prefix, so ``size`` is its value
            continue
        if kind > 5 or at + size > len(content):
            raise ValueError("its list of changes is cut off or garbled")
        yield number, content[at:at + size]
        at += size


def packed_number(content: bytes, at: int) -> tuple[int, int]:
    """Decode the protobuf varint at offset ``at``. Return its value and the next offset."""
    number = shift = 0
    while content[at] > 127:
        number |= (content[at] & 127) << shift
        shift += 7
        at += 1
    return number | content[at] << shift, at + 1


# The first byte of a MessagePack value gives its type. SIZED_KINDS maps that byte to (type, width
# of the length field). The type "unknown" marks a value that is known only after apply.
CONSTANT_BYTES = {0xc0: None, 0xc2: False, 0xc3: True}
NUMBER_FORMS = "fdBHIQbhiq"  # the ``struct`` format for each type byte from 0xca to 0xd3
SIZED_KINDS = {0xc4: ("text", 1), 0xc5: ("text", 2), 0xc6: ("text", 4),
               0xc7: ("unknown", 1), 0xc8: ("unknown", 2), 0xc9: ("unknown", 4),
               0xd9: ("text", 1), 0xda: ("text", 2), 0xdb: ("text", 4),
               0xdc: ("list", 2), 0xdd: ("list", 4), 0xde: ("object", 2), 0xdf: ("object", 4)}


def unpack_value(content: bytes, at: int) -> tuple[Any, int]:
    """Decode the MessagePack value at offset ``at``. Return it and the next offset."""
    code = content[at]
    at += 1
    if code < 0x80:
        return code, at
    if code >= 0xe0:
        return code - 0x100, at
    if code in CONSTANT_BYTES:
        return CONSTANT_BYTES[code], at
    if 0xca <= code <= 0xd3:
        from struct import calcsize, unpack_from
        form = f">{NUMBER_FORMS[code - 0xca]}"
        return unpack_from(form, content, at)[0], at + calcsize(form)
    kind, size, at = packed_size(content, code, at)
    if kind == "text":
        return content[at:at + size].decode("utf-8", "replace"), at + size
    if kind == "unknown":
        return LATER, at + 1 + size
    typed = size == 2 and content[at] in (0xc4, 0xc5)  # dynamic values come as [type, value] pairs
    items = []
    for _ in range(size * 2 if kind == "object" else size):
        item, at = unpack_value(content, at)
        items.append(item)
    if kind == "object":
        return dict(zip(items[::2], items[1::2])), at
    return items[1] if typed else items, at


def packed_size(content: bytes, code: int, at: int) -> tuple[str, int, int]:
    """Return the kind of a MessagePack value, its size, and where its content begins."""
    if code in SIZED_KINDS:
        kind, width = SIZED_KINDS[code]
        return kind, int.from_bytes(content[at:at + width], "big"), at + width
    if code < 0x90:
        return "object", code & 15, at
    if code < 0xa0:
        return "list", code & 15, at
    if code < 0xc0:
        return "text", code & 31, at
    return "unknown", 1 << code - 0xd4, at


def recorded_objects(state: Document) -> dict[str, Recorded]:
    """Map the address of each non-deposed object in a state to its recorded metadata."""
    return {address: Recorded(tuple(item.get("dependencies") or ()),
                              bool(item.get("create_before_destroy")), stored_attributes(item))
            for address, item, _ in objects_in(state) if "deposed" not in item}


def destroying_all(state: Document) -> RealPlan:
    """Return the plan that destroys every object in a state file."""
    changes = [Planned(address, "delete", item.get("deposed", ""), provider=provider)
               for address, item, provider in objects_in(state) if not is_data(address)]
    return RealPlan(changes, recorded_objects(state), {}, [], [])


def damaged(name: str, error: Exception) -> MinigraphError:
    """Return the error for a plan file or an archive that cannot be read."""
    return MinigraphError("The file is damaged", f"{name} cannot be read ({error}). Copy the"
                          " file again in binary mode, or create it again.")


def check_unpacked(size: int, name: str) -> None:
    """Refuse a packed file whose content is larger than MAX_UNPACKED."""
    if size > MAX_UNPACKED:
        raise LimitReached("The packed file is too large", f"{name} unpacks to more than the limit"
                           f" of {MAX_UNPACKED >> 20} MiB. Unpack a log yourself, and pass a plan"
                           ' as the output of "show -json".')


def members_of(data: bytes, name: str) -> dict[str, bytes]:
    """Unpack zip or gzip data into {file name: contents}. Plain data gives {name: data}."""
    import gzip
    import io
    import zipfile
    try:
        if data[:2] == b"\x1f\x8b":
            with gzip.open(io.BytesIO(data)) as stream:
                check_unpacked(stream.seek(MAX_UNPACKED + 1), name)  # this keeps nothing in memory
            data = gzip.decompress(data)
        if data[:2] == b"PK":
            with zipfile.ZipFile(io.BytesIO(data)) as archive:
                check_unpacked(sum(each.file_size for each in archive.infolist()), name)
                return {each.filename: archive.open(each).read(each.file_size + 1)
                        for each in archive.infolist()
                        if not each.is_dir() and not each.filename.startswith("__MACOSX/")}
    except LimitReached:
        raise
    except Exception as error:  # a damaged file can cause nearly any exception
        raise damaged(name, error) from None
    if data[257:262] == b"ustar":
        raise MinigraphError("This is a tar archive", f"Unpack {name} first.")
    return {name: data}


def read_real_plan(data: bytes, name: str) -> RealPlan:
    """Parse a plan saved by ``plan -out`` or printed by ``show -json``."""
    members = members_of(data, name)
    inner = [each for each in members if members[each].startswith((b"PK", b"\x1f\x8b"))]
    if "tfplan" not in members and inner:
        return read_real_plan(members[inner[0]], f"{inner[0]} in {name}")
    if len(members) == 1:
        return read_shown_plan(members.popitem()[1], name)
    try:
        return read_plan_members(members)
    except Exception as error:
        raise damaged(name, error) from None


# --- the steps of a real plan ---------------------------------------------------------
# If a has count = 2 and b uses a[0], the graph is {"a[0]": set(), "a[1]": set(), "b": {"a[0]"}}.


class PlannedConfig(NamedTuple):
    """The dependency graph of a plan's configuration, and the provider each resource uses."""

    deps: Deps
    settings: dict[str, str]  # maps each resource block to its provider's graph node
    providers: dict[str, str]  # maps a name like provider["hashicorp/aws"] to its graph node
    causes: Causes


def planned_inputs(plan: RealPlan, directory: str) -> Inputs:
    """Return a plan's variables. If a .tfvars file here has the same value, point at that file."""
    inputs = Inputs(directory)
    candidates = []
    for name in sorted(variable_files(inputs.directory), key=lambda name: (
            bool(READ_ALWAYS.fullmatch(name)), ".auto." in name)):
        inputs.variables = {}
        inputs.add_file(name)
        candidates.append(inputs.variables)
    inputs.variables, inputs.others = {}, None  # a plan may omit those that have their default
    for name, value in plan.variables.items():
        value = exact_json(compact_json(value))
        alike = [found[name]
                 for found in candidates if name in found and found[name].value == value]
        is_sure = len(alike) == 1 or alike and READ_ALWAYS.fullmatch(alike[-1].source)
        inputs.variables[name] = alike[-1] if is_sure else Given(value, "the plan")
    return inputs


def planned_configuration(config: Config, tool: Tool = ANY_TOOL) -> PlannedConfig:
    """Return the graph of a configuration, with extra nodes for instances such as aws_x.y[0]."""
    deps, causes = config_graph(config)
    deps = certain(deps, causes)
    found = PlannedConfig(deps, {}, {}, causes)
    for scope in causes.scopes.values():
        sources = provider_sources(scope.config)
        for block in scope.config.blocks.values():
            node = scope.prefix + block.address
            if block.kind in RESOURCES:
                found.settings[node] = provider_node(scope, block)
                if block.address in scope.config.triggered and not tool.waits_for_actions:
                    deps[node] = {need for need, use in needs_of(scope, block)
                                  if need != node and not (use and use.block.kind == "action")}
            if block.kind == "provider":
                _, name, *alias = block.address.split(".")
                recorded = f'provider["{sources.get(name, f"hashicorp/{name}")}"]'
                found.providers[scope.prefix + ".".join([recorded, *alias])] = node
            single = single_instances(scope, block) if node in deps else {}  # skip check blocks
            for target, instances in single.items():
                deps[node] = deps[node] - {target} | instances
                deps.update((instance, {target}) for instance in instances)
    return found


def single_instances(scope: Scope, block: Block) -> Deps:
    """Return the instances that a block refers to by key: {"aws_x.y": {"aws_x.y[0]"}}."""
    single: Deps = {}
    whole = set()
    for target, use in needs_of(scope, block):
        if use and use.reference.indexed and use.reference.steps[0] != "*":
            single.setdefault(target, set()).add(target + key_text(use.reference.steps[0]))
        else:
            whole.add(target)
    return {target: instances for target, instances in single.items() if target not in whole}


def real_graph(plan: RealPlan, config: PlannedConfig) -> StepGraph:
    """Build the graph of a plan's steps with ``apply_graph``. A loop of the real tool stays."""
    steps = real_steps(plan, config)
    loose = {step.name: step for step in steps if step.change.action not in KNOWN_ACTIONS
             or step.change.action == "forget" and not plan.tool.orders_forgetting}
    steps = [step for step in steps if step.name not in loose]
    has_destroys = any(step.destroys for step in steps)
    needs = needs_of_objects(plan, steps if has_destroys else [], config.deps)
    configured = with_instances(steps, config.deps, plan.tool)
    steps += action_steps(plan, config, configured)
    graph = apply_graph(steps, configured, between_providers(steps, configured, [needs]))
    graph.steps.update(loose)
    graph.deps.update((name, set()) for name in loose)
    if find_cycle(graph.deps) and not has_real_loop(graph, plan):
        graph = break_loops(graph)
    graph.notes.extend(plan.notes)
    return targeted(graph, plan.targets, configured) if plan.targets else graph


def has_real_loop(graph: StepGraph, plan: RealPlan) -> bool:
    """Return whether the real tool refuses these steps with "Error: Cycle".

    It avoids loops that a destroy would close between two providers. And the JSON of a plan does
    not say in which direction the edges of a removed object go.
    """
    for members in tangles(graph.deps) if plan.files else ():
        steps = [graph.steps[name] for name in members if name in graph.steps]
        for provider in {step.change.provider for step in steps}:
            unsure = {step.name for step in steps if step.change.provider != provider
                      or plan.is_shown and step.change.action == "delete"}
            if any(len(graph.steps.keys() & loop) > 1
                   for loop in tangles(within(graph.deps, set(members) - unsure))):
                return True
    return False


def action_steps(plan: RealPlan, config: PlannedConfig, configured: Deps) -> list[Step]:
    """Return a step for each run of an action, and add what it waits for to ``configured``."""
    steps, runs = [], Counter(each.address for each in plan.invocations)
    earlier: dict[tuple[str, bool], list[tuple[Invocation, str]]] = {}
    for each in sorted(plan.invocations):
        name, block, trigger = each.address, without_keys(each.address), without_keys(each.trigger)
        if runs[name] > 1:
            name += f" ({'before' if each.is_before else 'after'} {each.trigger})"
        uses = config.causes.uses
        configured[block] = {need for need in config.deps.get(block, ())
                             if (block, need) not in uses
                             or uses[block, need].block.kind == "action"}
        others = earlier.setdefault((trigger, each.is_before), [])
        configured[name] = configured[block] | {
            step for other, step in others if other.position < each.position}
        others.append((each, name))
        if each.is_before:
            for node in [trigger, *configured.get(trigger, ())]:
                if without_keys(node) == trigger:
                    configured[node] = configured.get(node, set()) | {name}
        elif trigger:
            configured[name].add(trigger)
            for module in itertools.accumulate(modules_around(trigger), "{}.{}".format):
                configured[module] = configured.get(module, set()) | {name}
        steps.append(Step(name, name, change=Planned(each.address, "invoke")))
    return steps


def step_loops(graph: StepGraph, config: PlannedConfig) -> list[Diagnostic]:
    """Return an error for each loop among the steps of a plan, with the reason for each edge."""
    found = []
    for members in tangles(graph.deps):
        steps = contract(within(graph.deps, members), graph.steps)
        for loop in find_cycles({name: needs - {name} for name, needs in steps.items()})[:1]:
            lines = [f"  {name} waits for {other}: {step_reason(graph, config, name, other)}"
                     for name, other in zip(loop, loop[1:])]
            found.append(Diagnostic("Cycle: " + " -> ".join(loop), "\n".join([
                *lines, "", "The real tool cannot apply this plan. Apply in two steps: first remove"
                " the old dependency, or set create_before_destroy alike on all of these, without"
                " replacing anything. Then make the rest of the change."]),
                address=graph.steps[loop[0]].address))
    return found


def step_reason(graph: StepGraph, config: PlannedConfig, name: str, other: str) -> str:
    """Return the rule behind an edge, and whether the files or the state give the dependency."""
    rule = rule_between(graph, name, other)
    user, used = (without_keys(graph.steps[each].address) for each in (name, other))
    if rule in (USER_GONE, USER_GONE_FIRST, USERS_MOVED):
        user, used = used, user
    if user == used:
        return rule
    if used not in reachable(config.deps, user):
        return f"{rule}, and the state records that {user} needs {used}"
    spot = config.causes[user, without_keys(shortest_path(config.deps, user, used)[1])].spot
    line = config.causes.scopes[""].config.line_of(spot) if spot else ""
    return f"{rule}, and {user} needs {used} ({line or 'in the configuration'})"


def real_steps(plan: RealPlan, config: PlannedConfig) -> list[Step]:
    """Return the steps of a plan. A replacement becomes two steps: a create and a destroy."""
    steps = []
    for change in plan.changes:
        address, action = change.address, change.action
        if action == "no-op" or is_data(address) and action != "read":
            continue
        recorded_name = re.sub(r'\["[^/"]*/', '["', change.provider)
        settings = config.settings.get(change.block, config.providers.get(recorded_name, ""))
        provider = provider_source(change.provider)
        if action not in KNOWN_ACTIONS:
            steps.append(Step(f"{address} (unknown action)", address, change=change))
            continue
        if action not in ("delete", "forget"):
            steps.append(Step(address, address, False, False, "", provider, settings, change))
        if action in ("create", "read", "update"):
            continue
        late = action.startswith("create, ") or bool(change.deposed)  # destroy after create
        if action in ("delete", "forget"):
            late = late or plan.objects.get(address, Recorded()).create_before_destroy
        forgets = "forget" in action
        name = f"{address} (forget)" if forgets else destroy_node(address, change.deposed)
        steps.append(Step(name, address, True, late, change.deposed, provider, settings, change))
    return steps


def with_instances(steps: Sequence[Step], configured: Deps, tool: Tool = ANY_TOOL) -> Deps:
    """Return the graph of the configuration, with a node added for each create, update and read.

    A block that refers to aws_x.y waits for all its instances. One that refers to aws_x.y[0] waits
    only for that instance. If that instance is unchanged, it waits for all, as in Terraform.
    """
    graph = dict(configured)
    every: Deps = {}  # maps each block to a set of both its instances and its dependencies
    same_key: Deps = {}  # maps module.m.x.y[0] to {module.m[0].x.y[0], module.m[1].x.y[0], ...}
    for step in steps:
        if step.destroys:
            continue
        where = location_of(step.name)
        graph[step.name] = configured.get(where.block, set())
        if where.block != step.name:
            every.setdefault(where.block, set(graph[step.name])).add(step.name)
        if where.key and where.block + where.key != step.name:
            same_key.setdefault(where.block + where.key, set()).add(step.name)
    graph.update({**every, **same_key})
    if tool.runs_modules_apart:
        part_module_instances(graph, [step.name for step in steps if not step.destroys], configured)
    return graph


def part_module_instances(graph: Deps, names: Sequence[str], configured: Deps) -> None:
    """Let each step wait only for those resources of its module that are in its own instance.

    It still waits for all that such a resource needs, in every instance of the module.
    """
    inside = {name: location_of(name) for name in names if "[" in location_of(name).module}
    keyed = {where.block + where.key for where in inside.values() if where.key}
    for name, where in inside.items():
        graph.setdefault(f"{where.module}{where.resource} (all)", set()).add(name)
    for name, where in inside.items():
        needs, graph[name] = graph[name], set()
        for need in needs:
            other = location_of(need)
            if other.module != without_keys(where.module) or not is_resource(need):
                graph[name].add(need)
            elif need in keyed:
                graph[name] |= inside.keys() & {where.module + other.resource + other.key}
            else:
                graph[name] |= graph.keys() & {f"{where.module}{other.resource} (all)"}
                graph[name] |= configured.get(other.block, set())


def needs_of_objects(plan: RealPlan, steps: Sequence[Step], configured: Deps) -> Needs:
    """Return the direct and indirect dependencies of each step's object.

    They come from the state for existing objects, and from the configuration for new ones. Within
    a module, an object depends only on objects in the same module instance, such as module.m["a"].
    """
    where = {step.address: location_of(step.address) for step in steps}
    homes = {location.block: without_keys(location.module) for location in where.values()}
    onward: Deps = {}
    for address, location in where.items():
        here = f"{location.module}{location.resource}[*]"
        onward.setdefault(here, set()).add(address)
        onward.setdefault(f"every {location.block}", set()).add(here)
    first: Deps = {}
    behind: Deps = {}
    for address, location in where.items():
        home, block = homes[location.block], location.block
        if address in plan.objects and not is_data(address):
            listed = set(plan.objects[address].dependencies)
        else:
            if block not in behind:
                behind[block] = reachable(configured, block)
            listed = behind[block]
        first[address] = {
            f"{location.module}{need[len(home):]}[*]" if homes[need] == home else f"every {need}"
            for need in homes.keys() & listed}
    return Needs("recorded", first, onward)


def targeted(graph: StepGraph, targets: Sequence[str], configured: Deps) -> StepGraph:
    """Restrict the graph to the steps selected by -target and their dependencies."""
    named = [without_keys(target) for target in targets]
    blocks = [node for node in configured if is_part(node, named)]
    kept = reachable(configured, *blocks) & graph.steps.keys()
    kept.update(name for name, step in graph.steps.items() if is_part(step.address, targets))
    kept |= reachable(graph.deps, *kept)
    return graph._replace(
        deps={name: found & kept for name, found in graph.deps.items() if name in kept},
        steps={name: step for name, step in graph.steps.items() if name in kept})


def is_part(address: str, targets: Sequence[str]) -> bool:
    """Return whether an address is a target, an instance of a target, or inside a target module."""
    return any(address == target or address.startswith((f"{target}.", f"{target}["))
               for target in targets)


def rule_between(graph: StepGraph, name: str, other: str) -> str:
    """Return the rule that makes one step wait directly for another, or "" if none does."""
    for rule, waits in graph.rules.items():
        groups = [waits.get(name, set())]
        seen: set[str] = set()
        for group in groups:  # the list grows in the loop
            if other in group:
                return rule
            helpers = {node for node in group if node not in graph.steps and node not in seen}
            seen |= helpers
            groups += [graph.deps.get(node, set()) for node in helpers]
    return ""


# --- what is dangerous in a plan ------------------------------------------------------
# Finds risky changes, such as a certificate that is destroyed while a listener still uses it.

IDENTITIES = ("id", "arn", "self_link", "name")  # attributes commonly used to refer to an object
NAMES = ("name", "bucket", "function_name", "identifier", "cluster_identifier", "key_name",
         "filename")
PLACES = (  # attributes that scope a name: two objects in different regions can share a name
    "namespace", "location", "region", "project", "zone", "zone_id", "resource_group_name",
    "vpc_id", "role", "user", "group", "cluster", "path", "parent", "type")
OWN_WORDS = {*NAMES, "id", "arn", "tags", "tags_all", "labels"}  # an object's own names and tags
# Prefixes of resource types whose objects can be destroyed without breaking their dependents.
ONLY_VALUES = ("random_", "null_", "time_", "tls_", "terraform_", "aws_ecs_task_definition",
               "aws_batch_job_definition")
DESTROYING = ("delete", "delete, create", "create, delete")
ONLY_ONE = {  # maps a resource type to the argument whose value must be unique
    "aws_nat_gateway": "allocation_id", "aws_subnet": "cidr_block",
    "azurerm_subnet": "address_prefixes", "google_compute_subnetwork": "ip_cidr_range"}


class Finding(NamedTuple):
    """Something that will or may go wrong."""

    rule: str
    level: str
    address: str  # the resource that has the problem
    needs: str  # the other resource that the message is about
    message: str
    fix: str
    file: str = ""
    line: int = 0


class PlanReview(NamedTuple):
    """The input shared by the rules that check a plan for dangers, such as ``name_taken``."""

    plan: RealPlan
    graph: StepGraph
    config: PlannedConfig
    direct: Deps  # the resources each block refers to, directly or through locals and outputs
    holders: dict[str, list[Planned]]  # maps each destroyed name or id to the objects that use it

    def users(self, change: Planned, *actions: str) -> list[Planned]:
        """Return the users of the changed object whose planned action is one of ``actions``."""
        found = {user.address: user for text in identities(change.before)
                 for user in self.holders[text] if user.action in actions}
        return [found[address] for address in sorted(found)]


def plan_findings(plan: RealPlan, graph: StepGraph, config: PlannedConfig) -> list[Finding]:
    """Return the dangers in a plan, rule by rule. A plan that destroys nothing has none."""
    gone = real_changes(plan, *DESTROYING)
    if not gone:
        return []
    holders: dict[str, list[Planned]] = {}
    for change in gone:
        holders.update((text, []) for text in identities(change.before))
    for change in real_changes(plan, "update", "no-op"):
        for text in strings_in(change.before) & holders.keys():
            holders[text].append(change)
    providers = set(config.providers.values())
    named = {node: needs - providers for node, needs in config.deps.items()}
    review = PlanReview(plan, graph, config, contract(named, config.settings), holders)
    rules = lost_with_provider, removed_too_early, gone_while_used, name_taken, order_lost
    return one_a_block(finding for rule in rules for finding in rule(review))


def one_a_block(findings: Iterable[Finding]) -> list[Finding]:
    """Merge findings that report the same problem for several instances of a block."""
    groups: dict[tuple[str, str, str], list[Finding]] = {}
    for finding in findings:
        blocks = location_of(finding.address).block, location_of(finding.needs).block
        groups.setdefault((finding.rule, *blocks), []).append(finding)
    found = []
    for first, *others in groups.values():
        if others:
            more = "another instance" if len(others) == 1 else f"{len(others)} other instances"
            first = first._replace(message=f"{first.message} The same holds for {more}.")
        found.append(first)
    return found


def real_changes(plan: RealPlan, *actions: str) -> list[Planned]:
    """Filter changes by action, omitting data sources, deposed objects and ONLY_VALUES types."""
    return [change for change in plan.changes
            if change.action in actions and not change.deposed and not is_data(change.address)
            and not location_of(change.address).resource.startswith(ONLY_VALUES)]


def lost_with_provider(review: PlanReview) -> Iterator[Finding]:
    """Report resources that are destroyed while a provider's configuration still needs them."""
    settings = review.config.settings
    made: dict[str, list[str]] = {}
    for address in sorted(review.plan.objects):
        location = location_of(address)
        if settings.get(location.block) and not is_data(address):
            made.setdefault(settings[location.block], []).append(address)
    managed = {block for block in settings if not is_data(block)}
    rests_on = contract(review.config.deps, managed.union(made))
    for change in real_changes(review.plan, *DESTROYING):
        for node in made:
            if change.block not in rests_on[node]:
                continue
            before = reachable(review.graph.deps, destroy_node(change.address))
            lost = [address for address in made[node] if destroy_node(address) not in before]
            if lost:
                yield Finding(
                    "lost-with-provider", "error", change.address, lost[0],
                    f"{node} gets its settings from {change.address}. Once that resource is"
                    f" destroyed, the provider can no longer manage {some(lost)}.",
                    f"Apply twice: first remove what {node} manages, then change {change.address}.")


def twins(plan: RealPlan) -> Iterator[tuple[Planned, Planned]]:
    """Yield (destroyed, created) pairs that look like one object moved to a new address."""
    gone: dict[tuple[str, str], list[Planned]] = {}
    for old in real_changes(plan, "delete"):
        gone.setdefault(type_and_label(old.address, old.before), []).append(old)
    for new in real_changes(plan, "create"):
        for old in gone.get(type_and_label(new.address, new.after), ()):
            if same_name(old.address, old.before, new.after) or shared_alone(old, new):
                yield old, new


def shared_alone(old: Planned, new: Planned) -> str:
    """Return the argument that must be unique but is equal in both objects, if there is one."""
    name = ONLY_ONE.get(location_of(old.address).resource.partition(".")[0], "")
    return name if old.before.get(name) and old.before[name] == new.after.get(name) else ""


def removed_too_early(review: PlanReview) -> Iterator[Finding]:
    """Yield a finding for each object that is destroyed before its users stop using it."""
    moved = {old.address for old, _ in twins(review.plan)}  # ``loss_findings`` reports these
    for change in real_changes(review.plan, "delete"):
        users = [user.address for user in review.users(change, "update")
                 if change.block in review.plan.objects.get(user.address, Recorded()).dependencies
                 and not identities(change.before) & strings_in(user.after)
                 and destroy_node(change.address) in reachable(review.graph.deps, user.address)]
        if users and change.address not in moved:
            yield Finding(
                "removed-too-early", "warning", change.address, users[0],
                f"{change.address} is destroyed before the update that makes {some(users)} stop"
                " using it. Most clouds refuse to destroy an object that is in use.",
                f'Apply twice: first keep {change.block} and add "lifecycle {{'
                f' create_before_destroy = true }}" to it, then remove {change.address}.')


def gone_while_used(review: PlanReview) -> Iterator[Finding]:
    """Yield a finding for each object that is destroyed and recreated while others use it."""
    found = []
    for change in real_changes(review.plan, "delete, create"):
        users = [user for user in review.users(change, "update", "no-op")
                 if change.block in review.direct.get(user.block, ())]
        if not users:
            continue
        silent = [user.address for user in users if user.action == "no-op"]
        names = silent + [user.address for user in users if user.action == "update"]
        graph = review.graph
        after = reachable(invert(graph.deps), destroy_node(change.address))
        steps = len(after & reachable(graph.deps, change.address) & graph.steps.keys())
        message = f"{change.address} is gone while in use by {some(names)}: it is destroyed first"
        message += f" and recreated {steps} other steps later" if steps > 1 else ", then recreated"
        if silent:
            message += f". The plan's text does not mention {some(silent)}"
        found.append((not silent, -steps, Finding(
            "gone-while-used", "warning", change.address, names[0], f"{message}.",
            create_first(review, change))))
    return (finding for _, _, finding in sorted(found))


def create_first(review: PlanReview, change: Planned) -> str:
    """Return advice to set create_before_destroy, naming the blocks that would inherit it."""
    text = f"lifecycle {{ create_before_destroy = true }} in {change.block}"
    reach = reachable(review.config.deps, change.block) & review.config.settings.keys()
    spread = sorted(block for block in reach if not is_data(block))
    if spread:
        text += f"; it then applies to {some(spread)} too"
    name = clashing_name(change)
    if name:
        text += f". Two objects cannot both be named {name}: vary the name, e.g. with name_prefix"
    only = shared_alone(change, change)
    if only:
        return f"Give the new object another {only}: two objects cannot share one. Then set {text}."
    return f"{text}."


def who_asks(config: PlannedConfig, block: str) -> str:
    """Return the block whose create_before_destroy applies to ``block``, or "" if none does."""
    needed_by, nearest = invert(config.deps), [block]
    for node in nearest:  # breadth-first search: the loop appends to this list
        found = config.causes.block_of(node)
        settings = settings_of(found.body, "lifecycle") if found else {}
        if settings.get("create_before_destroy") in (True, "true"):
            return node
        nearest += sorted(needed_by.get(node, set()).difference(nearest))
    return ""


def name_taken(review: PlanReview) -> Iterator[Finding]:
    """Report replacements that are created while the old object still has the same name."""
    for change in real_changes(review.plan, "create, delete"):
        name = clashing_name(change)
        if name:
            asking = who_asks(review.config, change.block)
            because = ""
            if asking not in ("", change.block):
                because = f", because {asking} depends on it and has create_before_destroy"
            is_file = "filename" in change.before and "local_" in change.block
            result = "Destroying the old one then deletes the new file." if is_file else (
                "That fails if the name has to be unique.")
            yield Finding(
                "name-taken", "warning" if because or is_file else "note", change.address,
                change.address,
                f'The new {change.address} is created while the old one is still named {name}'
                f"{because}. {result}",
                "Change the name too, for example with name_prefix, or remove create_before_destroy"
                f" from {asking or change.block}.")


def order_lost(review: PlanReview) -> Iterator[Finding]:
    """Report objects that may be destroyed before their dependents because of a ``moved`` block."""
    moved = [change for change in real_changes(review.plan, *DESTROYING) if change.previous]
    for change in moved:
        old, users = without_keys(change.previous), []
        for user in real_changes(review.plan, "delete"):
            known = review.plan.objects.get(user.address, Recorded()).dependencies
            if old in known and change.block not in known:
                users.append(user.address)
        if users:
            yield Finding(
                "order-lost", "warning", change.address, users[0],
                f"{change.address} can be destroyed before {some(users)}. In the state, dependents"
                f" of {change.address} still refer to its old address, {change.previous}.",
                "Apply twice: first only the moved block, then the other changes.")


def identities(attributes: Attributes) -> set[str]:
    """Return the strings that identify an object, such as its id, ARN and name."""
    found = [attributes.get(name) for name in IDENTITIES]
    return {text for text in found if text and isinstance(text, str)}


def strings_in(attributes: Attributes) -> set[str]:
    """Return all strings in an object's attributes, except its own names, ids and tags."""
    others = {name: value for name, value in attributes.items() if name not in OWN_WORDS}
    return {text for _, text in texts_in(others)}


def texts_in(value: Value) -> Iterator[tuple[str, str]]:
    """Yield (key, string) for each nested string. For {"a": False}, yield ("a", "a = false")."""
    pending = [("", value)]
    while pending:
        argument, value = pending.pop()
        if isinstance(value, str):
            yield argument, value
        elif isinstance(value, dict):
            pending.extend(value.items())
        elif isinstance(value, list):
            pending.extend((argument, item) for item in value)
        elif value is False:
            yield argument, f"{argument} = false"


def with_metadata(attributes: Attributes) -> Attributes:
    """Return the known attributes, with those of the block in which Kubernetes keeps the name."""
    found = {**attributes, **settings_of(attributes, "metadata")} if isinstance(
        attributes.get("metadata"), list) else attributes
    return {name: value for name, value in found.items() if value is not LATER}


def type_and_label(address: str, attributes: Attributes) -> tuple[str, str]:
    """Return an object's type and name. The name is the first non-empty attribute in NAMES."""
    attributes = with_metadata(attributes)
    names = [str(attributes[name]) for name in NAMES if attributes.get(name)]
    return location_of(address).resource.partition(".")[0], "".join(names[:1])


def named_after(kind: str, arguments: Iterable[str]) -> list[str]:
    """Return the arguments named after the type, such as node_group_name for aws_eks_node_group."""
    return [name for name in arguments if re.search("_(name|id|identifier)$", name)
            and f"_{kind}".endswith(f"_{name.rpartition('_')[0]}")]


def same_name(address: str, before: Attributes, after: Attributes) -> str:
    """Return the name that two objects would clash over, or "" if they can exist together."""
    before, after = with_metadata(before), with_metadata(after)
    for place in PLACES:
        if after.get(place) and before.get(place) and after[place] != before[place]:
            return ""
    kind = location_of(address).resource.partition(".")[0]
    same = [before[name] for name in (*NAMES, *named_after(kind, before))
            if before.get(name) and before[name] == after.get(name)]
    return str(same[0]) if same else ""


def clashing_name(change: Planned) -> str:
    """Return, ready to print, the name that an object shares with its replacement, or ""."""
    name = same_name(change.address, change.before, change.after)
    is_secret = any(name in leaves_of(written_part(change.before, path)[0])
                    for path in change.secret_paths)
    return name and shown_text(Sensitive(name) if is_secret else name, most=200)


# --- what a plan changes --------------------------------------------------------------
# tags {"a": 1, "b": 2} become {"a": 1, "b": 3}  ->  Lead(the term of tags.b, was=2, becomes=3)

HAPPENED = {"replace_because_tainted": "is tainted",
            "replace_by_request": "is replaced on request (-replace)"}
CHANGED_OUTSIDE = "was changed outside of Terraform and is set back"
RETURNED, DOUBTED = "has a different result than before", "may have a different result than before"
BLOCK_GONE = ("delete_because_no_resource_config", "delete_because_no_module",
              "delete_because_no_move_target")
OUTCOMES = {"update": "updates", "create": "adds", "delete": "removes", "forget": "forgets",
            "read": "reads"}  # the other known actions are replacements
ORDER = {"replaces": "is replaced", "removes": "is destroyed", "updates": "is updated",
         "adds": "is new", "forgets": "is forgotten", "reads": "is read during apply",
         "affects": "gets an action that minigraph does not know"}
# How sure a cause is: git shows it, the plan says it, the new value leads to it, or it may be one.
SETTLED, RECORDED, TRACED, SUSPECTED = range(4)
UNSEEN = Unknown()  # an old value that the plan does not show


class Lead(NamedTuple):
    """A value that has changed, or may have, on the way from an object back to an edit."""

    term: Term
    was: Value
    becomes: Value
    rank: int = TRACED
    start: Any = None  # the Lead of the argument in which the plan shows the change
    is_indirect: bool = False  # whether a reference lies on the way
    is_secret: bool = False
    is_keys: bool = False  # whether ``was`` and ``becomes`` are only the keys of the value

    def to(self, term: Term, *values: Value) -> "Lead":
        """Return the lead one step further back, with its old and new value if they differ."""
        was, becomes = values or (self.was, self.becomes)
        return Lead(term, was, becomes, self.rank, self.start or self,
                    self.is_indirect or self.term.node.kind == "reference",
                    self.is_secret, self.is_keys and not values)

    @property
    def sounds_secret(self) -> bool:
        """Whether the argument that changes has a name like "token", so its values are hidden."""
        return SECRET_NAME.search(str((self.start or self).term.steps)) is not None

    def suspect(self, term: Term) -> "Lead":
        """Return the lead to an input of which the plan shows neither the old nor the new value."""
        return self.to(term, UNSEEN, UNSEEN)._replace(rank=SUSPECTED)


class Edit(NamedTuple):
    """The root cause of a change. Without ``what``, it is the value at the end of ``lead``."""

    name: str
    what: str = ""
    lead: Optional[Lead] = None
    rank: int = RECORDED
    rivals: tuple[Any, ...] = ()  # other edits that would explain the same changes


class Delay(NamedTuple):
    """A reference that keeps a data source from being read during the plan."""

    module: ModuleInstance
    use: Use


Behind = Union[Lead, Edit, Delay, str]  # the direct cause of a change; a str is an object's address
UNEXPLAINED = Edit("Neither the plan nor the configuration", "shows why")


def outcome_of(change: Planned) -> str:
    """Return what a plan does to an object, as a key of ORDER."""
    return OUTCOMES.get(change.action, "replaces" if change.action in KNOWN_ACTIONS else "affects")


def levels(address: str) -> Iterator[tuple[str, str]]:
    """Yield the address and instance key of each enclosing module, and then of the object."""
    where = location_of(address)
    for match in re.finditer(rf"module\.[^.\[]+({KEY})?\.", where.module):
        key = match[1] or ""
        yield where.module[:match.end() - 1 - len(key)], key
    yield where.module + where.resource, where.key


def key_value(key: str) -> Any:
    """Parse an instance key such as [0] or ["a"] into its value. No key gives None."""
    if not key.startswith('["'):
        return int(key[1:-1]) if key else None
    return tree_of(f"${{{key[1:-1]}}}").value


def instance_keys(changes: Iterable[Planned]) -> dict[str, tuple[set[str], set[str]]]:
    """Map each block and module call to its instance keys before and after the plan."""
    found: dict[str, tuple[set[str], set[str]]] = {}
    for change in changes:
        for level, key in levels(change.address):
            before, after = found.setdefault(level, (set(), set()))
            if change.action != "create":
                before.add(key)
            if change.action not in ("delete", "forget"):
                after.add(key)
    return found


def term_of(root: ModuleInstance, address: str) -> Optional[Term]:
    """Return the body of an object or module instance, or None if the configuration lacks it."""
    module: Optional[ModuleInstance] = root
    found = None
    for level, key in levels(address):
        block = module.config.blocks.get(module_of(level)[1]) if module else None
        if module is None or block is None:
            return None
        found = term_at(module, block, (), key_value(key))
        module = module.child(block, found.key)
    return found


class PlanFacts:
    """A plan, with an evaluator that has its variables and objects. ``old`` has earlier files."""

    def __init__(self, plan: RealPlan, config: PlannedConfig, old: Optional[Config] = None) -> None:
        self.plan = plan
        self.drift = {change.address: change for change in plan.drift}
        self.objects = {change.address: change for change in plan.drift if is_data(change.address)}
        self.objects.update((each.address, each) for each in plan.changes if not each.deposed)
        self.keys = instance_keys(self.objects.values())
        self.parsed_keys: dict[str, list[list[Value]]] = {}
        self.renamed = {new.address: gone.address for gone, new in twins(plan)}
        self.blocks: dict[str, list[Planned]] = {}
        for change in self.objects.values():
            self.blocks.setdefault(change.block, []).append(change)
        self.root = self.evaluator(config.causes.scopes[""].config, "after")
        self.old = self.evaluator(old, "before") if old else None

    def evaluator(self, config: Config, side: str) -> ModuleInstance:
        """Return an evaluator that sees the objects as they are "before" or "after" the plan."""
        from copy import copy
        inputs = copy(config.inputs or Inputs(""))
        inputs.objects = {**{name: each.attributes for name, each in self.plan.objects.items()},
                          **{name: getattr(each, side) for name, each in self.objects.items()}}
        root = ModuleInstance(config, inputs)
        root.work.steps += 1000 * len(self.objects)
        return root

    @functools.cached_property
    def secrets(self) -> set[str]:
        """The sensitive texts. Providers copy some of them into attributes without a mark."""
        values = [written_part(side, path) for change in self.objects.values()
                  for path in change.secret_paths for side in (change.before, change.after)]
        values += [(module.value_of(block), ()) for root in filter(None, (self.root, self.old))
                   for module in root.inwards() for block in module.config.of_kind("variable")
                   if is_set(block, "sensitive")]
        return {text for value, rest in values if not rest for text in leaves_of(value)
                if isinstance(text, str) and len(text) > 4}

    @functools.cached_property
    def unchanged(self) -> set[Path]:
        """The named values that cannot have changed, because an unchanged argument uses them."""
        pending = []
        for changes in self.blocks.values():
            change = changes[0]
            body = term_of(self.root, change.address) if change.before and change.after else None
            if body is None:
                continue
            for name in body.block.body.keys() - ignored_arguments(body.block.body):
                if change.before.get(name) and change.before[name] == change.after.get(name):
                    pending.append(body.member(name))
            if "count" in body.block.body and all(each.before and each.after for each in changes):
                pending.append(body.member("count"))
        found: set[Path] = set()
        for term in pending:  # the list grows in the loop
            kind = term.node.kind
            if kind == "reference" and term.node.value.root in ("var", "local", "module"):
                pending += [each for each in definitions_of(term) if value_key(each) not in found]
                found.update(map(value_key, definitions_of(term)))
            elif kind in ("template", "written") and not isinstance(term.node.value, NestedBlocks):
                pending += sources_of(term).inputs
            elif kind == "conditional" and term.path == ("count",):
                pending += sources_of(term).choosers
        return found

    def sorted_keys(self, level: str) -> list[list[Value]]:
        """Return the keys of a block's instances before and after the plan."""
        if level not in self.parsed_keys:
            self.parsed_keys[level] = [[*map(key_value, sorted(side))] for side in self.keys[level]]
        return self.parsed_keys[level]

    def stays(self, term: Term) -> bool:
        """Return whether a value, or one that contains it, is known not to have changed."""
        key = value_key(term)
        return any(key[:size] in self.unchanged for size in range(1, len(key) + 1))


def value_key(term: Term) -> Path:
    """Return what identifies a part of a named value in one instance of a module."""
    return (term.module.address_of(term.block, term.key), *term.path, *term.steps)


def differences(was: Value, becomes: Value, path: Path = (),
                whole: Collection[Path] = ()) -> Iterator[tuple[Path, Value, Value]]:
    """Yield the smallest parts of a value that change, also inside JSON text.

    A list of several elements stays together, as it may be a set. So do the paths in ``whole``.
    """
    if was == becomes:
        return
    old, new = was, becomes
    if isinstance(was, str) and isinstance(becomes, str) and was.lstrip()[:1] in ("[", "{"):
        with suppress(ValueError):
            new = json.loads(becomes)
            old = evened_out(json.loads(was), new)
    if old == new:
        return
    if path in whole or (old is was) != (new is becomes):
        yield path, was, becomes
    elif isinstance(old, dict) and isinstance(new, dict):
        for name in {**old, **new}:
            yield from differences(old.get(name), new.get(name), (*path, name), whole)
    elif all(isinstance(side, list) and len(side) == 1 and as_map(side[0]) for side in (old, new)):
        yield from differences(old[0], new[0], (*path, 0), whole)
    else:
        yield path, old, new


def what_changed(facts: PlanFacts, change: Planned) -> list[list[Behind]]:
    """Return the possible causes of each thing that changes in an object."""
    address, drift = change.address, facts.drift.get(change.address)
    body = term_of(facts.root, address)
    if change.reason in HAPPENED:
        return [[Edit(address, HAPPENED[change.reason])]]
    if drift and drift.action == "delete":
        return [[Edit(address, "was removed outside of Terraform")]]
    if body is None or change.action in ("create", "delete", "forget"):
        return [changed_instances(facts, change, body)]
    found: list[list[Behind]] = []
    if change.reason == "replace_by_triggers":
        found.append([
            Lead(term_at(body.module, body.block, use.path, body.key).part(
                Expression("reference", use.reference)), UNSEEN, LATER)
            for use in body.module.config.uses[body.block.address]
            if "replace_triggered_by" in use.path
        ] or [edit_in(body, address, "is replaced because of replace_triggered_by")])
    if change.reason == "read_because_dependency_pending":
        found.append([Delay(*each) for each in body.module.waits_of(body.block)])
    found += ([each] for each in changed_arguments(facts, change, body))
    if not found and change is drift:
        return [[edit_in(body, address, RETURNED)]]
    return found


def edit_in(body: Term, name: str, what: str, rank: int = RECORDED) -> Edit:
    """Return a cause that has a place but no values."""
    return Edit(name, what, Lead(body, UNSEEN, UNSEEN), rank)


def changed_arguments(facts: PlanFacts, change: Planned, body: Term) -> list[Behind]:
    """Return a lead for each changed part of an argument, or else what the provider changes."""
    written, marks = body.block.body, change.secret_paths
    names = argument_names(written)
    skipped = ignored_arguments(written).union(META_ARGUMENTS)
    drift = None if is_data(change.address) else facts.drift.get(change.address)
    found: list[Behind] = []
    unwritten: list[Behind] = []
    for path, was, becomes in differences(change.before, change.after, (), set(marks) - {()}):
        name = path[0]
        lead = Lead(body._replace(steps=path), was, becomes if change.before else LATER,
                    is_secret=any(path[:len(mark)] == mark[:len(path)] for mark in marks))
        own, default = ADDED_TAGS.get(name, ("", ()))
        is_own_tag = own and (not path[1:] or any(
            path[1] in as_map(side.get(own)) for side in (change.before, change.after)))
        if name in skipped or is_own_tag or not change.before and is_known(becomes):
            continue
        if drift and is_set_back(change, drift, path):
            found.append(Edit(lead_name(lead), CHANGED_OUTSIDE, lead))
        elif own and (provider := provider_term(body)):
            found.append(lead._replace(term=provider._replace(steps=(*default, *path[1:]))))
        elif name in names:
            found.append(lead)
        elif is_known(becomes) and not is_data(change.address):
            is_removed = not becomes or facts.old and name in getattr(
                getattr(term_of(facts.old, change.address), "block", None), "body", ())
            what = "is no longer set" if is_removed else "gets another value from the provider"
            is_cause = name in change.forced or change.action == "update" and is_removed
            (found if is_cause else unwritten).append(edit_in(body, f"{body.name}.{name}", what))
    return found or unwritten


def is_set_back(change: Planned, drift: Planned, path: Path) -> bool:
    """Return whether a plan only undoes what the refresh found at a path."""
    stored, found, planned = (
        essence_of(None if rest and not isinstance(value, str) else value)
        for value, rest in (written_part(side, path)
                            for side in (drift.before, change.before, change.after)))
    return bool(stored == planned != found)


def provider_term(body: Term) -> Optional[Term]:
    """Return the body of the provider block that a resource uses."""
    name = provider_of(body.block)
    for module in body.module.outwards():
        if f"provider.{name}" in module.config.blocks:
            return term_at(module, module.config.blocks[f"provider.{name}"], ())
        name = handed_over(module.call).get(name, name) if module.call else name
    return None


def changed_instances(facts: PlanFacts, change: Planned, body: Optional[Term]) -> list[Behind]:
    """Return the reasons why an object is added or removed, such as a changed count."""
    if body is None:
        if change.reason not in BLOCK_GONE and change.action != "forget":
            return []  # the plan was made from another configuration
        gone = next(level for level, _ in levels(change.address) if not term_of(facts.root, level))
        return [Edit(without_keys(gone), "is no longer in the configuration")]
    side = 0 if change.action == "create" else 1
    # Blame the outermost module of which a whole instance comes or goes. What is inside it may
    # have been switched on or off too.
    found: list[Behind] = []
    for level, key in levels(change.address):
        if key not in facts.keys[level][side]:
            causes = changed_keys(facts, change, level, term_of(facts.root, level) or body)
            if not found and all(facts.keys[level]):
                return causes
            found += causes
    return found


def changed_keys(facts: PlanFacts, change: Planned, level: str, body: Term) -> list[Behind]:
    """Return why a block or a module call has other instances than before."""
    before, after = facts.sorted_keys(level)
    forms = {int: "count", str: "for_each"}
    old, new = (forms.get(type(keys[0]), "") if keys else None for keys in (before, after))
    if before and after and old != new:
        form = f"now has {new}" if new else f"no longer has {old}"
        form += f" instead of {old}" if old and new else ""
        return [edit_in(body, body.name, f"{form}; to keep the object, write a moved block")]
    if change.address in facts.renamed and not before:
        return [edit_in(body, body.name, f"is new, and {facts.renamed[change.address]} with the"
                        " same name is destroyed; to keep the object, write a moved block")]
    if facts.old and not before and not term_of(facts.old, level):
        return [edit_in(body, body.name, "is new", SETTLED)]
    path = repetition_of(body.block)
    found: list[Behind] = []
    if not before and not facts.old:
        found.append(edit_in(body, body.name, "is new", SUSPECTED))
    if path:
        values: Document = {"count": (len(before), len(after)), "for_each": (before, after),
                            "enabled": (bool(before), bool(after))}
        was, becomes = values[path[-1]]
        found.append(Lead(term_at(body.module, body.block, path), was, becomes,
                          TRACED if before else SUSPECTED, is_keys=path[-1] == "for_each"))
    return found


def lead_name(lead: Lead) -> str:
    """Return the name of a lead's value. The keys inside a secret are left out."""
    term = lead.term
    if lead.is_secret and lead.start:
        return term._replace(path=term.path[:1], within=()).name
    return term.name + steps_text(tuple(itertools.takewhile(is_known, term.steps)))


# --- where a changed value comes from -------------------------------------------------
# name = "${local.app}-db" was "shop-db" and becomes "bank-db"  ->  local.app was "shop"

IMPURE = ("timestamp", "plantimestamp", "uuid", "bcrypt")


def behind_lead(facts: PlanFacts, lead: Lead) -> list[Behind]:
    """Take one step back from a changed value: to its inputs, to an object, or to an edit."""
    term, node = lead.term, lead.term.node
    named = declared(term.module.config, node.value) if node.kind == "reference" else None
    if is_set(term.block, "sensitive") or term.calls("sensitive") or named and (
            is_set(named, "sensitive")):
        lead = lead._replace(is_secret=True)
    if lead.rank == SETTLED and (settled := compared_with_old(facts, lead)) is not None:
        return settled
    if named and named.kind in RESOURCES and node.value.whole[0] not in term.bound:
        return changed_objects(facts, lead, named) or edit_at(lead, by_default=True)
    if node.kind == "call" and node.value in IMPURE:
        return [edit_in(term, lead_name(lead), f"calls {node.value}(), which returns something"
                        " else every time")]
    if node.kind == "written" and term.steps and "dynamic" in as_map(node.value):
        blocks, choosers = made_blocks(term)
        if choosers:
            return changed_elements(lead, blocks, choosers, term.steps[1:])
    sources = sources_of(term)
    if lead.rank == SETTLED:
        return [lead.to(each) for each in [*sources.inputs, *sources.choosers]]
    if lead.becomes is LATER:
        return [lead.to(each) for each in [*sources.inputs, *sources.choosers]
                if sources.is_copy or unknowns_in(each.value)]
    found = copied_from(lead, sources) if sources.is_copy else computed_from(lead, sources)
    found = [each for each in found if not (isinstance(each, Lead) and all_stay(facts, each.term))]
    return found or edit_at(lead, by_default=bool(sources.inputs) or node.kind == "reference")


def all_stay(facts: PlanFacts, term: Term) -> bool:
    """Return whether a term is a named value, or an operand naming one, that has not changed."""
    is_operand = term.node.kind == "reference" and not is_argument(term)
    found = definitions_of(term) if is_operand else [term]
    return bool(found) and all(is_argument(each) and facts.stays(each) for each in found)


def is_argument(term: Term) -> bool:
    """Return whether a term is all that is written at its path, and not an operand in there."""
    return term.node.kind in ("given", "written", "invalid") or (
        term.node == tree_of(written_part(term.block.body, term.path)[0]))


def edit_at(lead: Lead, by_default: bool = False) -> list[Behind]:
    """Return the edit of a lead's own place. A mere suspect is not blamed ``by_default``."""
    term = lead.term
    is_providers = term.block.kind in RESOURCES and term.node.kind == "written" and (
        term.steps and lead.becomes)
    if lead.becomes is LATER or lead.rank == SETTLED or is_providers or (
            by_default and lead.rank == SUSPECTED):
        return []
    return [Edit(lead_name(lead), "", lead, lead.rank)]


def changed_objects(facts: PlanFacts, lead: Lead, block: Block) -> list[Behind]:
    """Return the changed objects, or arguments of objects, that a reference names."""
    module = lead.term.module
    found: list[Behind] = []
    for key, steps in instances_named(lead.term, block):
        address, body = module.address_of(block, key), term_at(module, block, (), key)
        change = facts.objects.get(address)
        if change is None and block.kind == "data" and facts.plan.is_shown:  # it has no old result
            found.append(edit_in(body, body.name, DOUBTED, SUSPECTED))
            found += [lead.to(body)] if lead.rank == SETTLED else (
                changed_operands(lead, [body]) or [lead.suspect(body)])
        if change is None or change.action == "no-op":
            continue
        was, becomes = (written_part(side, steps)[0] for side in (change.before, change.after))
        if not (steps and change.before and change.after):
            found.append(address)
        elif was != becomes and steps[0] in block.body:
            found += [each._replace(rank=min(each.rank, lead.rank)) if isinstance(each, Lead)
                      else each
                      for each in changed_arguments(facts, change, body)
                      if argument_of(each) == steps[0]]
        elif was != becomes:
            is_result = block.kind == "data" and not changed_arguments(facts, change, body)
            name = lead_name(Lead(body._replace(steps=steps), was, becomes))
            found.append(edit_in(body, body.name if lead.is_secret else name, RETURNED)
                         if is_result and is_known(becomes) else address)
    before, after = facts.keys.get(module.address_of(block), (set(), set()))
    if len(instances_named(lead.term, block)) == len(after):  # it names those that are gone too
        found += [module.address_of(block) + key for key in sorted(before - after)]
    return found


def argument_of(cause: Behind) -> str:
    """Return the argument of an object that a direct cause of its change is about, or ""."""
    lead = cause.lead if isinstance(cause, Edit) else cause
    if isinstance(lead, Lead) and lead.term.steps:
        return str(lead.term.steps[0])
    return cause.name.rpartition(".")[2] if isinstance(cause, Edit) else ""


def copied_from(lead: Lead, sources: Sources) -> list[Behind]:
    """Follow a value that was passed on. If the old one is still there, the choice has changed."""
    term, (source,), choosers = lead.term, sources.inputs, sources.choosers
    onward = lead.to(source)
    suspects: list[Behind] = [lead.suspect(each)
                              for each in choosers if each.node.kind != "literal"]
    if lead.was is UNSEEN:
        return [onward, *suspects]
    others = []
    if term.node.kind == "conditional":
        others = [term.part(each, *term.steps) for each in term.node.parts[1:]]
        holds = unmarked(choosers[0].value)
        suspects = [lead.to(choosers[0], not holds, holds)]
    elif choosers and len(source.steps) > len(term.steps):
        others = elements_beside(source._replace(steps=()), term.steps)
    elif term.node.kind == "reference" and term.node.text.endswith("]") and not source.steps:
        others = elements_beside(term_at(source.module, source.block, source.path[:-1]), ())
    if any(essence_of(compared_part(lead, each)) == essence_of(lead.was) for each in others):
        if lead.was or source.node.kind == "literal":
            return suspects
    elif not choosers or others and lead.becomes or (
            source.node.kind != "literal" and lead.becomes):
        return [onward]
    return [each._replace(rank=SUSPECTED) for each in [onward, *suspects] if isinstance(each, Lead)]


def elements_beside(table: Term, steps: Path) -> list[Term]:
    """Return the elements of a table that could have been chosen instead."""
    value = unmarked(table.value)
    keys = value if isinstance(value, dict) else range(len(value) if isinstance(value, list) else 0)
    return [table._replace(steps=(key, *steps)) for key in itertools.islice(keys, MOST_ROUNDS)]


def compared_part(lead: Lead, term: Term) -> Value:
    """Return the value of a term, or only its keys if that is what the lead is about."""
    value = wholly_unmarked(term.value)
    return list(value) if lead.is_keys and isinstance(value, dict) else value


def computed_from(lead: Lead, sources: Sources) -> list[Behind]:
    """Return the inputs whose change shows in a result, or else all of them as suspects."""
    term, (inputs, _, choosers) = lead.term, sources
    kind = term.node.kind
    if kind in ("written", "tuple", "object") and not choosers:
        if lead.is_keys and isinstance(unmarked(term.value), dict) or not any(
                node.kind in ("reference", "call") for node in nodes_in(term.node)) and (
                not isinstance(term.node.value, NestedBlocks)):
            return edit_at(lead)
    if kind in ("written", "tuple", "for") and not lead.is_keys and not term.steps and all(
            isinstance(side, list) for side in (lead.was, lead.becomes)):
        return changed_elements(lead, inputs, choosers)
    if kind == "operator" and term.node.value in ("!", "&&", "||") and type(lead.was) is bool:
        now = lead.becomes != (term.node.value == "!")
        flipped = [lead.to(each, not now, now) for each in inputs
                   if unmarked(each.value) is not (not now)]
        return [each._replace(rank=SUSPECTED) if flipped[1:] else each for each in flipped]
    if term.calls(UNSHOWN) and len(inputs) == 1 and not term.steps and (
            not isinstance(unmarked(inputs[0].value), str)):
        return [lead.to(inputs[0])]
    inputs = [each for each in [*inputs, *choosers] if each.node.kind != "literal"]
    found = changed_operands(lead, inputs)
    if found is not None:
        return found
    if term.calls("merge") and term.steps:  # a key is gone, and any argument may have had it
        return [lead.to(each)._replace(rank=SUSPECTED) for each in inputs]
    return [*map(lead.suspect, inputs), *read_files_of(lead, SUSPECTED),
            *(edit_at(lead._replace(rank=SUSPECTED)) if inputs else ())]


def read_files_of(lead: Lead, rank: int) -> list[Behind]:
    """Return the file that a call such as templatefile() reads, as a cause."""
    term = lead.term
    if term.node.kind != "call" or "file" not in term.node.value or not term.node.parts:
        return []
    name = term.part(term.node.parts[0]).value
    name = os.path.normpath(name) if isinstance(name, str) else f"that {term.name} reads"
    return [Edit(f"the file {name}", "was edited" if rank == SETTLED else "may have been edited",
                 None, rank)]


def changed_operands(lead: Lead, inputs: list[Term]) -> Optional[list[Behind]]:
    """Return the inputs that hold what is new in a text or a list, or None if we cannot tell."""
    was, becomes = lead.was, lead.becomes
    if was is UNSEEN:
        return None
    if isinstance(was, list) and isinstance(becomes, list):
        added = set(map(essence_of, becomes)) - set(map(essence_of, was))
        values = [(each, compared_part(lead, each)) for each in inputs]
        return [lead.to(each) if essence_of(value) == essence_of(becomes)
                else lead.to(each, UNSEEN, value)._replace(is_keys=lead.is_keys)
                for each, value in values if isinstance(value, list) and (
                    added.intersection(map(essence_of, value))
                    or value and essence_of(value) == essence_of(becomes))] or None
    if not (isinstance(was, str) and isinstance(becomes, str)):
        return None
    fitting: list[Behind] = []
    new: list[Behind] = []
    is_complete, pending = lead.term.node.kind == "template", list(inputs)
    for term in itertools.islice(pending, MOST_ROUNDS):  # the list grows in the loop
        value = unmarked(term.value)
        if isinstance(value, (dict, list)):
            pending += [term._replace(steps=(*term.steps, key)) for key, _ in pairs_of(value)]
        text = convert(value, STRING) if type(value) in TYPES else ""
        is_complete = is_complete and bool(text)
        old = replaced_piece(was, becomes, text)
        if old is not None:
            fitting.append(lead.to(term, int(old) if type(value) is int and re.fullmatch(
                "[0-9]{1,18}", old) else old, value))
        elif len(text) > 2 and text in becomes and text not in was:
            new.append(lead.to(term, UNSEEN, value))
    return fitting or new or ([] if is_complete else None)


def replaced_piece(was: str, becomes: str, piece: str) -> Optional[str]:
    """Return what stood in place of a piece of text, if that alone explains the difference."""
    around = becomes.split(piece) if piece else []
    choices = [around] if around[1:] else []
    choices += [[piece.join(around[:at]), piece.join(around[at:])]
                for at in range(1, min(len(around), MOST_ROUNDS))]
    for texts in choices:
        size = (len(was) - sum(map(len, texts))) // (len(texts) - 1)
        old = was[len(texts[0]):][:size]
        if size > 0 and old.join(texts) == was and ("\n" in old) == ("\n" in piece):
            return old
    return None


def made_blocks(body: Term) -> tuple[list[Term], list[Term]]:
    """Return the inner blocks that ``body.steps`` begin with, and the for_each of dynamic ones."""
    def inner(*path: Any) -> Term:
        return term_at(body.module, body.block, (*body.path, *path), body.key)._replace(
            bound=body.bound, loops=body.loops)
    name, choosers = body.steps[0], []
    blocks = [inner(*each.path) for each in nested_blocks(body.node.value, name)]
    for labels, settings, path in nested_blocks(body.node.value, "dynamic", 1):
        if labels != (name,):
            continue
        source, named = inner(*path, "for_each"), address_in(settings.get("iterator"))
        iterator, items = named.text if named else name, unmarked(source.value)
        choosers.append(source)
        for key, item in pairs_of(items) if isinstance(items, (dict, list)) else [(UNKNOWN,) * 2]:
            element = source._replace(steps=() if isinstance(items, SetValue) else (key,))
            blocks += [inner(*path, *content.path)._replace(
                bound={**body.bound, iterator: {"key": key, "value": item}},
                loops={**body.loops, f"{iterator}.value": element})
                for content in nested_blocks(settings, "content")]
    return blocks, choosers


def changed_elements(lead: Lead, members: list[Term], choosers: list[Term],
                     steps: Path = ()) -> list[Behind]:
    """Follow the elements of a list that differ. A plan may list them in another order."""
    if lead.rank == SETTLED or lead.becomes is LATER or steps and len(members) == 1:
        return [lead.to(each) for each in [*(each._replace(steps=steps[1:]) for each in members),
                                           *(choosers if not steps else ())]]
    was, becomes = (side if isinstance(side, list) else [] for side in (lead.was, lead.becomes))
    old, new = ({essence_of(item): item for item in side} for side in (was, becomes))
    gone = [old[key] for key in old if key not in new]
    came = [new[key] for key in new if key not in old]
    if not members or not came or len(came) != len(gone) or len(came) > MOST_ROUNDS:
        late = [lead.to(each, UNSEEN, LATER) for each in members if not is_known(came)]
        is_resized = len(was) != len(becomes) and not choosers
        return [*map(lead.suspect, choosers), *(edit_at(lead) if is_resized else late)]
    values = [each.value for each in members]
    found: list[Behind] = []
    for item in came:
        member = members[most_alike(item, values)]
        for path, before, after in differences(gone.pop(most_alike(item, gone)), item):
            if before or after:
                found.append(lead.to(member._replace(steps=path), before, after))
    return found


def most_alike(value: Value, others: list[Value]) -> int:
    """Return the position of the value among ``others`` that has most in common with this one."""
    def parts(item: Value) -> frozenset[Value]:
        essence = essence_of(item)
        return essence if isinstance(essence, frozenset) else frozenset([essence])
    own = parts(value)
    return max(range(len(others)), key=lambda at: len(own & parts(others[at])))


def compared_with_old(facts: PlanFacts, lead: Lead) -> Optional[list[Behind]]:
    """Return the edits that git shows at a lead's place, or None if we have to look further."""
    term, module = lead.term, facts.old
    for each in reversed([*term.module.outwards()]):
        if module and each.call:
            call = module.config.blocks.get(each.call.address)
            module = module.child(call, each.key) if call else None
    block = module.config.blocks.get(term.block.address) if module else None
    if module is None or block is None:
        return []
    if files := read_files_of(lead, SETTLED):
        name = Expression("call", "file", term.node.parts[:1])
        texts = [term.part(name)._replace(module=each).value for each in (module, term.module)]
        if is_known(texts) and texts[0] != texts[1]:
            return files
    if not is_argument(term):
        return None
    path = (*term.path, *term.steps)
    old = variable_term(module, block, path[len(term.path[:1]):]) if block.kind == "variable" else (
        term_at(module, block, path, term.key))
    if term.node.kind == "given" and not term.module.inputs.variables[term.name[len("var."):]].file:
        return []  # it comes from the command line, of which git knows nothing
    return edits_between(lead, old)


def edits_between(lead: Lead, old: Term) -> Optional[list[Behind]]:
    """Compare what is written for a value in two revisions. None means that it reads the same."""
    term, node = lead.term, lead.term.node
    if node.kind == "written" and term.steps:
        if term.steps[0] is SOME_KEY or not written_part(node.value, term.steps[:1])[1]:
            return None
        if old.node.kind == "written" and old.steps:  # neither has it, but a dynamic block may
            return None
    was, becomes = old.value, term.value
    if not unknowns_in([was, becomes]) and was == becomes:
        return []
    if node.kind == old.node.kind == "written" and not (term.steps or old.steps):
        if len(node.value) == len(old.node.value) and {*as_map(node.value)} == {
                *as_map(old.node.value)}:
            return None
    elif node.kind != "given" and tree_outline(node) == tree_outline(old.node) and (
            term.block.kind == old.block.kind):
        return None
    if term.block.kind == "variable" and old.block.kind == "module" and term.module.parent:
        call = term_at(term.module.parent, term.module.call or old.block, ())
        return [edit_in(call, f"{call.name}.{old.path[0]}", "is no longer set", SETTLED)]
    found = []
    for path, before, after in [*differences(was, becomes)] or [((), was, becomes)]:
        inner = term._replace(steps=(*term.steps, *path))
        while inner.steps and inner.node.kind != "reference" and sources_of(inner).is_copy:
            inner = sources_of(inner).inputs[0]
        found.append(lead.to(inner, before, after))
    return [Edit(lead_name(each), "", each, SETTLED) for each in found]


def tree_outline(tree: Expression) -> list[Value]:
    """Return a tree in a form that does not change with spacing or comments."""
    return [(node.kind, node.value, len(node.parts)) for node in nodes_in(tree)]


# --- which edits explain a plan -------------------------------------------------------
# Example: subnet.a uses vpc.v.id, and vpc.v uses var.cidr. If a plan replaces both resources,
# we follow these references backward and report the edit of var.cidr as the cause.


class WayBack:
    """The graph that leads from each change in a plan back to the edits that caused it."""

    def __init__(self, plan: RealPlan, config: PlannedConfig, old: Optional[Config] = None) -> None:
        self.facts = PlanFacts(plan, config, old)
        self.objects = self.facts.objects
        self.deps: Deps = {}
        self.nodes: dict[str, Behind] = {}
        self.names: dict[Any, str] = {}  # the node of each cause, by what identifies the cause
        self.edits: dict[str, list[Edit]] = {}  # the ways on which each edit was reached
        self.heads: dict[str, str] = {}  # maps the node of each change to its object's address
        self.pending: list[str] = []
        for address, change in self.objects.items() if not whole_cause(self) else ():
            if change.action != "no-op":
                self.add_object(address, change)
        for node in self.pending:  # the list grows in the loop
            cause = self.nodes[node]
            if isinstance(cause, Lead):
                self.deps[node] = set(map(self.node_of, behind_lead(self.facts, cause)))
            elif isinstance(cause, Delay):
                target = without_keys(cause.module.prefix) + cause.use.reference.target
                self.deps[node] = {
                    change.address for block in reachable(config.deps, target) | {target}
                    for change in self.facts.blocks.get(block, ())
                    if change.action not in ("no-op", "read")}

    def add_object(self, address: str, change: Planned) -> None:
        """Add the changes of an object. If some force a replacement, only those affect others."""
        self.deps[address], forcing = set(), set()
        for number, causes in enumerate(what_changed(self.facts, change) or [[]]):
            head = f"{address} <- {number}"
            if self.facts.old:
                causes += [each._replace(rank=SETTLED) for each in causes if isinstance(each, Lead)]
            self.deps[head] = set(map(self.node_of, causes))
            self.deps[address] |= self.deps[head]
            if any(argument_of(each) in change.forced for each in causes):
                forcing |= self.deps[head]
            if not is_data(address):
                self.heads[head] = address
        self.deps[address] = forcing or self.deps[address]

    def node_of(self, cause: Behind) -> str:
        """Return the node of a cause, and add it if it is new."""
        if isinstance(cause, str):
            return cause
        key: Path
        if isinstance(cause, Lead):
            values = id(cause.was) if isinstance(cause.was, (dict, list)) else cause.was
            key = (cause.term.identity, values, cause.becomes is LATER, cause.rank, cause.is_secret,
                   cause.sounds_secret)
        elif isinstance(cause, Edit):
            key = (edit_place(cause), cause.rank)
        else:
            key = (cause.module, cause.use.spot)
        if key not in self.names:
            self.names[key] = f"#{len(self.names):07}"
            self.nodes[self.names[key]], self.deps[self.names[key]] = cause, set()
            self.pending.append(self.names[key])
        if isinstance(cause, Edit):
            self.edits.setdefault(self.names[key], []).append(cause)
        return self.names[key]


def edit_place(edit: Edit) -> Path:
    """Return what identifies an edit. A line of a module is one edit for all its calls."""
    if edit.lead is None or edit.what:
        return edit.name, edit.what
    return edit.lead.term.block.spot, edit.name[len(without_keys(edit.lead.term.module.prefix)):]


def whole_cause(way: WayBack) -> Optional[Edit]:
    """Return the cause of a plan that creates or destroys everything, or else None."""
    plan = way.facts.plan
    changes = [each for each in plan.changes
               if not module_of(each.address)[1].startswith(("data.", "ephemeral."))]
    if plan.is_destroy:
        return Edit("the plan", "was made with -destroy")
    if len(changes) > 1 and all(map(is_data, plan.objects)) and not plan.drift and all(
            each.action == "create" for each in changes):
        return Edit("the stack", "has no objects yet")
    if plan.is_shown and changes and all(
            each.action == "delete" and not each.reason for each in changes):
        return Edit("the plan", "destroys every object and gives no reason, as with -destroy")
    return None


def doubt_of(edit: Edit) -> int:
    """Rank a suspect from 0 (likely) upwards: people edit their own values most often."""
    if edit.lead is None:
        return 0
    term = edit.lead.term
    is_value = term.node.kind in ("literal", "given", "written", "invalid") and (
        is_argument(term) or bool(term.within) or term.block.kind == "variable")
    return (2 if term.module.parent else 0) + (0 if is_value and edit.what != DOUBTED else 1)


def explain(way: WayBack) -> list[tuple[Edit, list[Planned]]]:
    """Return a few edits that explain the whole plan, each with the changes that it explains.

    Every edit that a change leads to is named. For changes that have only suspects, this is a
    greedy set cover: it picks the suspect that explains the most of those that remain.
    """
    whole = whole_cause(way)
    if whole:
        return [(whole, [change for address, change in sorted(way.objects.items())
                         if change.action != "no-op" and not is_data(address)])]
    edits = {node: found[0] for node, found in way.edits.items()}
    reached = contract(way.deps, [*way.heads, *edits])
    explains: Deps = {}
    suspects: Deps = {}
    for head in way.heads:
        best = min((edits[node].rank for node in reached[head]), default=SUSPECTED)
        most = {SETTLED: RECORDED, RECORDED: TRACED}.get(best, best)
        for node in reached[head]:
            if edits[node].rank <= most:
                (suspects if best == SUSPECTED else explains).setdefault(node, set()).add(head)
    sure: dict[Path, str] = {}  # the edits that are sure, by their place and each place around it
    for node in sorted(explains, key=lambda node: (edits[node].rank, node)):
        spot, name = edit_place(edits[node])
        places = [(spot, name[:end.start()]) for end in re.finditer(r"[.\[]|\Z", name)]
        outer = next(each for place in places
                     if (each := way.names.get((place, edits[node].rank), "")) in explains)
        explains[outer] = explains.pop(node) | explains.get(outer, set())
        for place in places:
            sure.setdefault(place, outer)
    for node, heads in suspects.items():
        explains.get(sure.get(edit_place(edits[node]), ""), set()).update(heads)
    left = set(way.heads).difference(*explains.values())
    ahead = sorted((-len(heads), doubt_of(edits[node]), node) for node, heads in suspects.items())
    while ahead:
        count, doubt, node = heappop(ahead)
        heads = suspects[node] & left
        if len(heads) == -count:
            edits[node] = edits[node]._replace(rivals=tuple(
                edits[each] for each in sorted(reached[min(heads)] - {node})
                if heads <= suspects[each] and doubt_of(edits[each]) <= doubt))
            explains[node] = heads
            left -= heads
        elif heads:
            heappush(ahead, (-len(heads), doubt, node))
    found = [(edits[node], {way.heads[head] for head in explains[node]})
             for node in sorted(explains)]
    found.append((UNEXPLAINED, set(way.heads.values()).difference(*(each for _, each in found))))
    return [(edit, [way.objects[address] for address in sorted(addresses)])
            for edit, addresses in sorted(found, key=lambda cause: -len(cause[1])) if addresses]


def shown_values(was: Value, becomes: Value) -> list[str]:
    """Format an old and a new value. Long values are shortened to the part that differs."""
    texts = [shown_text(side, most=MAX_VALUE_SIZE) for side in (was, becomes)]
    if max(map(len, texts)) <= MOST_SHOWN:
        return texts
    if isinstance(was, list) and isinstance(becomes, list):
        shared = set(map(essence_of, was)).intersection(map(essence_of, becomes))
        sides = [[each for each in side if essence_of(each) not in shared]
                 for side in (was, becomes)]
        if len(sides[0]) == len(sides[1]) == 1:  # only one element differs
            return shown_values(sides[0][0], sides[1][0])
        if shared and any(sides):
            return [f"[..., {shown_text(side)[1:]}" if side else "[...]" for side in sides]
    start = max(0, len(os.path.commonprefix(texts)) - 20)
    return [("..." if start else "") + text[start:start + MOST_SHOWN]
            + ("..." if text[start + MOST_SHOWN:] else "") for text in texts]


def old_and_new(way: WayBack, lead: Lead, is_secret: bool) -> str:
    """Return '"a" is now "b"' for a lead, unless one of the two is sensitive."""
    term, sides = lead.term, [lead.was, lead.becomes]
    name = steps_text((*term.path, *term.within, *term.steps)) if (
        term.block.kind in ("module", *RESOURCES)) else module_of(lead_name(lead))[1]
    is_secret = is_secret or holds_secret(sides) or any(
        secret in text for text in leaves_of(sides) if isinstance(text, str)
        for secret in way.facts.secrets)
    if any(HIDDEN_VALUE in shown_text(Sensitive(side) if is_secret else side, name)
           for side in sides):
        return "another sensitive value"
    was, becomes = shown_values(*sides)
    if unmarked(lead.was) is None or isinstance(lead.was, Unknown):
        return f"now {becomes}"
    return f"{was} is gone" if unmarked(lead.becomes) is None else f"{was} is now {becomes}"


def place_of_edit(edit: Edit) -> str:
    """Return the file and line of an edit, or "" if it has none."""
    if edit.lead is None:
        return ""
    term = edit.lead.term
    if term.node.kind == "written":
        term = term_at(term.module, term.block, (*term.path, *term.steps))
    written, new = written_part(term.block.body, term.path)[0], edit.lead.becomes
    if term.steps and isinstance(new, str) and isinstance(written, str) and written.count(new) == 1:
        return term.module.config.line_of(term.spot._replace(near=new))  # it is in a long text
    return term.place


def edit_sentence(way: WayBack, edit: Edit, changed: str = ":") -> str:
    """Return what was edited and where, and as much of its values as there is evidence for.

    A plan shows the old value of an argument, but not its old expression. So only git can tell
    that a variable had this value. Without git, we speak of the argument.
    """
    def placed_text(each: Edit, text: str) -> str:
        return f"{text} ({place_of_edit(each)})".removesuffix(" ()")
    if edit.lead and edit.what == CHANGED_OUTSIDE:
        values = old_and_new(way, edit.lead, edit.lead.is_secret)
        return placed_text(edit, f"{edit.name} {edit.what}: {values}")
    if edit.what or edit.rank == SUSPECTED or edit.lead is None:
        texts = [placed_text(each, f"{each.name} {each.what or 'may have been edited'}")
                 for each in (edit, *edit.rivals)]
        more = f", or one of {len(texts) - 4} more" if texts[4:] else ""
        return ", or ".join(texts[:4]) + more
    leads = [each.lead for each in way.edits[way.names[edit_place(edit), edit.rank]] if each.lead]
    lead = min(leads, key=lambda each: (each.is_secret, each.sounds_secret, each.was is UNSEEN))
    is_secret = lead.is_secret or any(
        each.is_secret and (edit.rank == SETTLED or (each.start or each).was == each.was)
        for each in leads)
    if edit.rank == SETTLED or not lead.is_indirect:
        return placed_text(edit, f"{edit.name}{changed} {old_and_new(way, lead, is_secret)}")
    is_secret = is_secret or old_and_new(way, lead, False).endswith("sensitive value")
    start = lead.start._replace(start=lead.start, is_secret=True) if lead.is_secret and (
        not lead.start.is_secret) else lead.start
    return placed_text(edit, f"{lead_name(start)}{changed} {old_and_new(way, start, is_secret)},"
                       f" from {edit.name}")


def explanation(way: WayBack) -> list[Document]:
    """Return the causes of a plan. Those that replace or update many objects come first."""
    found = []
    for edit, objects in explain(way):
        outcomes = {outcome: [each.address for each in objects if outcome_of(each) == outcome]
                    for outcome in ORDER}
        found.append({"cause": edit.name, "place": place_of_edit(edit),
                      "text": edit_sentence(way, edit), **present(**outcomes)})
    return sorted(found, key=lambda cause: {"replaces", "updates"}.isdisjoint(cause))


def chain_of(way: WayBack, address: str, config: Config) -> tuple[list[str], str]:
    """Trace a change back to the edit that caused it. Return the steps and a summary sentence."""
    state, whole = ORDER[outcome_of(way.objects[address])], whole_cause(way)
    if whole:
        return [], f"{address} {state} because {edit_sentence(way, whole)}."
    ends = sorted(reachable(way.deps, address) & way.edits.keys())
    found = next(((edit, node) for edit, _ in explain(way) for node in ends
                  if edit_place(edit) == edit_place(way.edits[node][0])
                  or is_part(edit.name, [way.edits[node][0].name])), None)
    if found is None:
        return [], f"{address} changes, and neither the plan nor the configuration shows why."
    lines, late, subject, (edit, end) = [], "", "", found
    for node in shortest_path(way.deps, address, end):
        cause = way.nodes.get(node)
        if node in way.objects:
            subject = f"{node} {ORDER[outcome_of(way.objects[node])]}"
            if is_data(node) and node in way.facts.drift:
                subject = f"{node} returns something else"
        elif isinstance(cause, Delay):
            use = cause.use
            reason = cause_text(Cause(use.argument, use.reference.text, use.spot), config)
            lines.append(f"{subject}: {reason}")
            late = f"; {subject}, because of {reason}"
        elif isinstance(cause, Lead) and cause.term.node.kind == "reference":
            path = cause.term.path[:1] if cause.is_secret else cause.term.path
            use = Use(cause.term.node.value, cause.term.block, path)
            reason = cause_text(Cause(use.argument, use.reference.text, use.spot), config)
            lines.append(f"{subject or lead_name(cause)}: {reason}")
            subject = ""
    lines.append(edit_sentence(way, edit))
    because = edit_sentence(way, edit, " changed:")
    if because.startswith(f"{address} {state}"):  # avoid saying "x is new because x is new"
        return lines, f"{because}."
    if because.startswith(f"{address} "):
        because = f"it{because[len(address):]}"
    return lines, f"{address} {state} because {because}{late}."


def order_asked(change: Planned, planned: PlannedConfig, config: Config) -> list[str]:
    """If an object inherits create_before_destroy, explain from where and suggest a fix."""
    asking = who_asks(planned, change.block) if change.action == "create, delete" else ""
    block = planned.causes.block_of(asking)
    name = clashing_name(change)
    if block is None or asking == change.block:
        return []
    advice = f"-> Remove create_before_destroy from {asking}."
    if name:
        advice = (f'-> Two objects cannot both be named {name}. Let the name change, as with'
                  f" name_prefix, or remove create_before_destroy from {asking}.")
    return [f"{change.address} is created before the old one is destroyed, because {asking} needs"
            f" it and asks for create_before_destroy ({config.line_of(block.spot)}).", advice]


def late_reads(way: WayBack) -> Iterator[Finding]:
    """Report objects that are replaced only because depends_on delays reading a data source."""
    waits = {node: each for node, each in way.nodes.items()
             if isinstance(each, Delay) and each.use.explicit}
    at_once = {node: needs.difference(waits) for node, needs in way.deps.items()}
    explained = reachable(invert(at_once), *way.edits) if waits else set()
    for wait in sorted(waits):
        for address in sorted(reachable(invert(way.deps), wait) - explained):
            if address in way.objects and outcome_of(way.objects[address]) == "replaces":
                data, entry = shortest_path(way.deps, address, wait)[-2], waits[wait]
                where = without_keys(entry.module.address_of(entry.use.block))
                yield Finding(
                    "late-read", "warning", address, data,
                    f"{address} is replaced only because the plan cannot read {data} yet. The"
                    f" depends_on in {where} delays reading it until other changes are done.",
                    f"In {where}, replace depends_on with a reference in an argument.")


# --- hidden dependencies --------------------------------------------------------------
# For example, an instance must wait for its role's policy, but refers only to the role.


class Hidden(NamedTuple):
    """A rule for a dependency between two resources that do not refer to each other.

    For example, an instance (``waiter``) must wait for a policy (``needed``) if both use the same
    role (``shared``). These three fields are regular expressions for resource types.
    """

    wrong: str  # a sentence that tells the user what goes wrong without the dependency
    needed: str = ""
    shared: str = ""
    waiter: str = ""
    through: str = ""  # intermediate resource types that may link ``waiter`` to ``shared``
    also: str = ""  # if set, waiter and needed must also share a resource of this type
    waiter_says: str = ""  # regex for the waiter's arguments, with NAME for the name of ``needed``
    needed_says: str = ""
    shared_says: str = ""
    each: bool = False  # if true, wait for every matching resource; otherwise one is enough
    weak: bool = False  # if true, the dependency rarely matters and is reported only with -all
    only_with: str = ""  # an argument or inner block that the waiter must have
    about: str = ""  # what release 840435a called ``needed_says``


SAME_MODULE = ""  # a value for Hidden.shared: being in the same module is enough
ROLE = "aws_iam_role"
POLICY = "aws_iam_role_policy(_attachment|_attachments_exclusive)?|aws_iam_policy_attachment"
NO_AGENT = r"\A(?!.*(AmazonSSM|RoleforSSM|CloudWatchAgent))"  # skip agent policies: agents retry
GRANT = "azurerm_role_assignment|azurerm_key_vault_access_policy"
CLOSED = "public_network_access_enabled = false|default_action = Deny"

HIDDEN = [  # learned from public stacks, where depends_on was often added after a failed apply
    Hidden("The instance would start without the permissions that its user_data may need.",
           POLICY, ROLE, "aws_instance",
           "aws_iam_instance_profile", waiter_says=r"\buser_data\w* = ", needed_says=NO_AGENT),
    Hidden("The instance would start without the permissions that its startup script may need.",
           r"google_(?!service_account)\w+_iam_(member|binding)", "google_service_account",
           "google_compute_instance", waiter_says=r"startup.script\S* = ",
           needed_says=r"\A(?!.*role = roles/(logging|monitoring))"),
    Hidden("Without these permissions, no node can join the cluster, and a destroy leaves network"
           " interfaces behind.", POLICY, ROLE, "aws_eks_(cluster|node_group)"),
    Hidden("Destroying the stack hangs if the role's permissions are deleted first.",
           POLICY, ROLE, "aws_(batch_compute_environment|ecs_service)"),
    Hidden("The apply fails while the service's IAM role lacks these permissions.",
           POLICY, ROLE, "aws_(apprunner_service|mwaa_environment)"),
    Hidden("The role lacks permissions at first, so the AWS provider retries for a few minutes.",
           POLICY, ROLE, "aws_(backup_selection|cloudtrail|codebuild_project|eks_fargate_profile"
           "|cloudwatch_log_(destination|subscription_filter)|codepipeline|datasync_location_s3"
           r"|dms_\w+|glue_crawler|kinesis_firehose_delivery_stream"
           "|lambda_(event_source_mapping|function)|quicksight_data_source|scheduler_schedule"
           "|sfn_state_machine)", weak=True),
    Hidden("AWS refuses an ACL until the ownership controls of the bucket allow ACLs.",
           "aws_s3_bucket_ownership_controls", "aws_s3_bucket", "aws_s3_bucket_acl"),
    Hidden("AWS refuses a public policy or ACL while the bucket still blocks public access.",
           "aws_s3_bucket_public_access_block", "aws_s3_bucket", "aws_s3_bucket_(policy|acl)",
           waiter_says=r"\A(?!.*Deny).*(acl = public-|identifiers = [*]|Principal\W+(AWS\W+)?[*])",
           needed_says="block_public_(policy|acls) = false"),
    Hidden("AWS refuses replication until versioning is enabled for the bucket.",
           "aws_s3_bucket_versioning", "aws_s3_bucket", "aws_s3_bucket_replication_configuration",
           each=True),
    Hidden("The apply fails while AWS is not allowed to write logs to the bucket.",
           "aws_s3_bucket_policy", "aws_s3_bucket", "aws_(elb|cloudtrail|redshift_logging)"),
    Hidden("The apply fails while the policy of the queue or topic does not allow the messages.",
           "aws_(sqs_queue|sns_topic)_policy", "aws_(sqs_queue|sns_topic)",
           "aws_(s3_bucket_notification|cloudtrail)"),
    Hidden("The apply fails while S3 or the load balancer is not allowed to invoke the function.",
           "aws_lambda_permission", "aws_lambda_(function|alias)",
           "aws_(s3_bucket_notification|lb_target_group_attachment)", "aws_lambda_alias"),
    Hidden("The apply fails while the secret has no value.",
           "aws_secretsmanager_secret_version", "aws_secretsmanager_secret",
           r"aws_apprunner_service|data\.aws_secretsmanager_secret_version"),
    Hidden("A NAT gateway needs an internet gateway. Otherwise, apply and destroy can fail.",
           "aws_internet_gateway(_attachment)?", "aws_vpc", "aws_nat_gateway", "aws_subnet",
           waiter_says=r"\A(?!.*connectivity_type = private)"),
    Hidden("AWS refuses an Elastic IP address in a VPC that has no internet gateway yet.",
           "aws_internet_gateway(_attachment)?", "aws_vpc", "aws_eip(_association)?",
           "aws_(instance|network_interface|subnet)"),
    Hidden("The deployment fails, or goes live without this part of the API.",
           "aws_api_gateway_(integration|method)(_response)?|aws_api_gateway_rest_api_policy",
           "aws_api_gateway_rest_api", "aws_api_gateway_deployment", each=True),
    Hidden("AWS refuses an integration response until the integration itself exists.",
           "aws_api_gateway_integration", "aws_api_gateway_method",
           "aws_api_gateway_integration_response"),
    Hidden("API Gateway cannot write logs until aws_api_gateway_account gives it a logging role.",
           "aws_api_gateway_account", SAME_MODULE, "aws_api_gateway_(stage|method_settings)",
           waiter_says="destination_arn|logging_level", each=True),
    Hidden("The apply fails if AWS has already auto-created this log group.",
           "aws_cloudwatch_log_group", "aws_api_gateway_rest_api", "aws_api_gateway_stage",
           needed_says="API-Gateway-Execution-Logs", each=True),
    Hidden("The apply fails while the AWS service is not enabled in the account.",
           "aws_((securityhub|macie2)_account|quicksight_account_subscription)", SAME_MODULE,
           r"aws_(securityhub|macie2|quicksight)_(?!account)\w+"),
    Hidden("The apply fails while AWS Config has no recorder in the region.",
           "aws_config_configuration_recorder", SAME_MODULE,
           "aws_config_(delivery_channel|config_rule|conformance_pack)"),
    Hidden("AWS Config cannot start its recorder without a delivery channel.",
           "aws_config_delivery_channel", SAME_MODULE, "aws_config_configuration_recorder_status"),
    Hidden("Creating the add-on can time out while the cluster has no nodes to run it on.",
           "aws_eks_(node_group|fargate_profile)", "aws_eks_cluster", "aws_eks_addon",
           waiter_says=r"addon_name = (?!vpc-cni|kube-proxy|\S*agent|\$)"),
    Hidden("AWS refuses the access policy until the IAM principal has an access entry.",
           "aws_eks_access_entry", SAME_MODULE, "aws_eks_access_policy_association", weak=True),
    Hidden("The ECS service fails if no listener uses its target group within a few minutes.",
           "aws_a?lb_listener(_rule)?", "aws_a?lb_target_group", "aws_ecs_service", weak=True),
    Hidden("AWS refuses the certificate until it is validated.",
           "aws_acm_certificate_validation", "aws_acm_certificate",
           "aws_(a?lb_listener(_certificate)?|cloudfront_distribution"
           "|api_?gateway(v2)?_domain_name)"),
    Hidden("SES cannot verify the domain until the DNS record exists, and the apply can time out.",
           "aws_route53_record", "aws_ses_domain_identity", "aws_ses_domain_identity_verification"),
    Hidden("The apply fails while the scalable target does not exist.",
           "aws_appautoscaling_target", SAME_MODULE,
           "aws_appautoscaling_(policy|scheduled_action)"),
    Hidden("Without this service-linked role, AWS refuses to create the domain in a VPC.",
           "aws_iam_service_linked_role", SAME_MODULE, "aws_(opensearch|elasticsearch)_domain",
           waiter_says="subnet_ids", needed_says="(opensearch|es).*amazonaws", each=True),
    Hidden("AWS refuses to create a collection that no encryption policy covers yet.",
           "aws_opensearchserverless_security_policy", SAME_MODULE,
           "aws_opensearchserverless_collection", needed_says="type = encryption"),
    Hidden("The apply fails while AWS is not allowed to write to the log group.",
           "aws_cloudwatch_log_resource_policy", SAME_MODULE,
           r"aws_(route53\w*_log\w*|(opensearch|elasticsearch)_domain)", waiter_says="log_group"),
    Hidden("The apply fails while the transit gateway is not attached to the VPC.",
           "aws_ec2_transit_gateway_vpc_attachment", "aws_ec2_transit_gateway", "aws_route",
           also="aws_vpc"),
    Hidden("The apply fails while the network has no private connection to Google services.",
           "google_service_networking_connection", "google_compute_network",
           "google_(alloydb_(cluster|instance)|apigee_organization|memcache_instance"
           "|sql_database_instance)"),
    Hidden("The apply fails while Pub/Sub or BigQuery is not allowed to write to the target.",
           r"google_(storage_bucket|bigquery_\w+|service_account)_iam_\w+",
           r"google_(storage_bucket|bigquery_\w+|service_account)",
           "google_(pubsub_subscription|bigquery_data_transfer_config)"),
    Hidden("The apply fails while Cloud Storage is not allowed to post to the topic.",
           r"google_pubsub_topic_iam_\w+", "google_pubsub_topic", "google_storage_notification"),
    Hidden("The apply fails while Google Cloud is not allowed to use the key.",
           r"google_kms_(crypto_key|key_ring)_iam_\w+", "google_kms_(crypto_key|key_ring)",
           "google_(storage_bucket|sql_database_instance|bigquery_dataset|container_cluster"
           "|pubsub_topic|secret_manager_secret|artifact_registry_repository|compute_disk)",
           "google_kms_crypto_key"),
    Hidden("The apply fails while the secret has no value, or the service has no access to it.",
           r"google_secret_manager_secret_(version|iam_\w+)", "google_secret_manager_secret",
           r"google_(cloud_run(_v2)?_(job|service)|cloudfunctions2?_function)", each=True),
    Hidden("Kubernetes refuses new services until the AWS load balancer controller is ready.",
           "helm_release", SAME_MODULE, "helm_release",
           waiter_says=r"\bchart = (?!\S*(crd|csi|\braw\b))",
           needed_says=r"\A(?!.*MutatorWebhook).*chart = aws-load-balancer-controller"),
    Hidden("The release can time out while the cluster has no nodes to run the chart on.",
           "google_container_node_pool|aws_eks_node_group",
           "google_container_cluster|aws_eks_cluster", "helm_release", r"data\..*"),
    Hidden("The account that runs the apply is not allowed to write to this vault or store yet.",
           GRANT, "azurerm_(app_configuration|key_vault)",
           "azurerm_(app_configuration_(feature|key)|key_vault_(secret|key|certificate))",
           needed_says=r"(object|principal)_id = \S*client_config"),
    Hidden("The apply fails while Azure is not allowed to use the key.",
           GRANT, "azurerm_key_vault(_key)?",
           "azurerm_(storage_account_customer_managed_key|mssql_server_transparent_data_encryption"
           r"|databricks_workspace\w*_customer_managed_key|application_gateway)",
           "azurerm_key_vault_key", each=True),
    Hidden("The apply can fail while the identity of the cluster lacks these permissions.",
           GRANT, "azurerm_user_assigned_identity", "azurerm_kubernetes_cluster"),
    Hidden("The apply fails while the managed identity has no access to the vault or registry.",
           GRANT, "azurerm_user_assigned_identity",
           r"azurerm_(api_management|application_gateway|container_(app|group)|mssql_server"
           r"|\w+_flexible_server|storage_account)", waiter_says=r"key_vault_\w*id = |registry"),
    Hidden("The apply fails while Event Grid is not allowed to deliver to the target.",
           "azurerm_role_assignment", r"(data\.)?azurerm_(eventhub|servicebus_(queue|topic))",
           r"azurerm_eventgrid_\w*event_subscription"),
    Hidden("Azure refuses the host name until a DNS record points at the app.",
           r"azurerm_dns_\w+_record", r"azurerm_(app_service|(linux|windows)_\w+_app)",
           "azurerm_app_service_custom_hostname_binding", waiter_says=r"\bhostname = NAME\."),
    Hidden("The apply can fail while the storage account is being changed or cannot be reached.",
           "azurerm_private_endpoint|azurerm_storage_account_network_rules",
           "azurerm_storage_account", "azurerm_storage_(container|share|queue|table)",
           waiter_says="storage_account_name = ", shared_says=CLOSED, each=True),
    Hidden("The apply fails while the private DNS zone is not linked to the network.",
           "azurerm_private_dns_zone_virtual_network_link", "azurerm_private_dns_zone",
           "azurerm_(postgresql|mysql)_flexible_server"),
    Hidden("The apply fails while a dataset or service that the pipeline uses does not exist.",
           r"azurerm_data_factory_(custom_dataset|dataset_\w+|linked_service_\w+)",
           r"(data\.)?azurerm_data_factory", "azurerm_data_factory_pipeline",
           waiter_says=r"\bNAME\b", each=True),
    Hidden("The apply fails while the metric of the alert does not exist.",
           "google_logging_metric", SAME_MODULE, "google_monitoring_alert_policy",
           waiter_says=r"/user/NAME\b", each=True)]

BY_NAME = Hidden("Terraform does not wait for a resource whose name is hard-coded.", each=True)
LOOKED_UP = Hidden("The data source finds nothing, as the object does not exist yet.", each=True)
OWN_LOG = Hidden("The apply fails if AWS has already auto-created this log group.", each=True)
BY_FILE = Hidden("It needs a file that does not exist yet.", each=True)
API_OFF = Hidden("The apply fails while the Google API is not enabled in the project.")
NO_AGENT_YET = Hidden("Google creates this service account only after its API is enabled.")
UNKNOWN_KIND = Hidden("Kubernetes does not know the manifest's kind until the chart is installed.")

# Maps the prefix of a Google resource type or service agent to its API ("" if it needs none).
APIS = {
    "bigtable": "bigtableadmin", "cloudrun": "run", "gcfadminrobot": "cloudfunctions",
    "iampolicy": "", "identityplatform": "identitytoolkit", "kms": "cloudkms",
    "projectiamcustom": "iam", "scc": "securitycenter", "serverlessrobotprod": "run",
    "serviceaccount": "iam", "sql": "sqladmin", "vertexai": "aiplatform", "workbench": "notebooks"}
# These APIs are on by default, or are prerequisites for enabling other APIs.
ALWAYS_ON = {"bigquery", "cloudresourcemanager", "logging", "monitoring", "serviceusage", "storage"}
CHARTS = {  # maps a Helm chart to the Kubernetes API group it installs, where their names differ
    "argo-cd": "argoproj.io", "argo-events": "argoproj.io", "argo-rollouts": "argoproj.io",
    "argo-workflows": "argoproj.io", "aws-load-balancer-controller": "elbv2.k8s.aws",
    "base": "istio.io", "flux2": "toolkit.fluxcd.io", "istio-base": "istio.io",
    "kube-prometheus-stack": "monitoring.coreos.com", "rook-ceph": "ceph.rook.io",
    "prometheus-operator-crds": "monitoring.coreos.com", "sealed-secrets": "bitnami.com"}
LOG_GROUPS = {  # maps a resource type to the log group that AWS creates for it automatically
    "aws_codebuild_project": "/aws/codebuild/{}", "aws_eks_cluster": "/aws/eks/{}/cluster",
    "aws_lambda_function": "/aws/lambda/{}"}
WITH_NAMES = {  # maps a regex for a hard-coded ARN or IAM member to the attribute to use instead
    r"\w+_arn = arn:.*:([\w-]+)[:/]([^:/]+)": "arn",
    r"member = (serviceAccount):([^@]+)@.*": "member"}
NO_USE = {"cidr_blocks", "count", "depends_on", "destination_cidr_block", "environment", "for_each",
          "lifecycle", "provisioner", "tags", "triggers"}  # Survey.uses skips these arguments
GRANTEES = ("principal_id", "object_id", "member")  # the arguments that say who gets a permission
STORING = r"azurerm_(app_configuration_key|key_vault_secret)"  # their "value" is only stored
WATCHERS = r"aws_cloudwatch_(dashboard|metric_alarm)|google_monitoring_\w+"  # skipped by by_name
# Two resources are considered unrelated if they differ in one of these arguments.
HOMES = ("cluster_name", "principal_arn", "project", "region", "resource_group_name", "resource_id")


class Missing(NamedTuple):
    """A dependency that a rule (``row``) requires: ``waiter`` must run after ``needed``."""

    row: Hidden
    waiter: str
    needed: str
    reference: str = ""


class Found(NamedTuple):
    """A resource or a module call. ``kind`` is the resource type, without a suffix such as _v1."""

    scope: Scope
    block: Block
    kind: str = ""  # data.aws_vpc, for example

    @property
    def node(self) -> str:
        """The block's full address, which is its node in the graph."""
        return self.scope.prefix + self.block.address

    @property
    def collection(self) -> str:
        """The block's count or for_each in a form to compare, or "" if it has neither."""
        path = repetition_of(self.block)
        if not path:
            return ""
        return value_symbol(typical_instance(self.scope).known_argument(self.block, path))

    @property
    def arguments(self) -> set[str]:
        """The names of the block's arguments and inner blocks."""
        return argument_names(self.block.body)

    def value(self, written: Value) -> Value:
        """Return the value that something written in the block has in any of its instances."""
        module = typical_instance(self.scope)
        bound = module.bound_in(self.block, typical_key(self.block))
        return value_or_unknown(self.node, partial(module.compute, tree_of(written), bound))

    def text(self, argument: str) -> str:
        """Return an argument as a string, with locals and variables replaced by their values."""
        return comparable_text(self.value(self.block.body.get(argument)))

    def texts_in_instances(self, argument: str) -> list[str]:
        """Return the ``text`` of an argument in each instance, if the instances are known."""
        module = typical_instance(self.scope)
        return [comparable_text(module.known_argument(self.block, (argument,), key))
                for key in module.keys_of(self.block) if key not in (None, SOME_KEY)]


def typical_key(block: Block) -> Value:
    """Return the key that stands for any instance of a block."""
    return SOME_KEY if repetition_of(block) else None


@functools.lru_cache(maxsize=4)
def reviewed_root(config: Config, is_open: bool) -> ModuleInstance:
    """Return the evaluator for a review. With ``is_open``, only -var and -var-file give values."""
    from copy import copy
    inputs = copy(config.inputs or Inputs(""))
    given = {name: each for name, each in inputs.variables.items() if each.source}
    if is_open:
        inputs.give_up(NOT_GIVEN)
        inputs.workspace = ""
    inputs.variables = {name: each for name, each in given.items()
                        if not is_open or each.source in inputs.chosen}
    return ModuleInstance(config, inputs)


def typical_instance(scope: Scope, is_open: bool = False) -> ModuleInstance:
    """Return an evaluator that stands for any instance of a module."""
    calls = []
    while scope.parent and scope.call:
        calls.append(scope.call)
        scope = scope.parent
    module = reviewed_root(scope.config, is_open)
    for call in reversed(calls):
        module = module.child(call, typical_key(call)) or module
    return module


MODULE_TYPES = {  # what well-known modules make
    "eks/aws": "aws_eks_cluster", "ecs/aws": "aws_ecs_cluster", "s3-bucket/aws": "aws_s3_bucket",
    "lambda/aws": "aws_lambda_function", "dynamodb-table/aws": "aws_dynamodb_table",
    "sqs/aws": "aws_sqs_queue", "sns/aws": "aws_sns_topic", "ecr/aws": "aws_ecr_repository",
    "network/google": "google_compute_network",
    "kubernetes-engine/google": "google_container_cluster"}


def made_by(source: str) -> str:
    """Return the type that a module of the registry makes, or a name such as "aws_module"."""
    provider = source.partition("//")[0].rpartition("/")[2]
    return MODULE_TYPES.get(source.partition("/")[2], f"{provider}_module")


class Survey:
    """An index of a configuration's resources, used to search for hidden dependencies."""

    def __init__(self, deps: Deps, causes: Causes) -> None:
        self.deps, self.causes = deps, causes
        self.found: dict[str, Found] = {}  # all resources and data sources, by node
        self.types: dict[str, list[str]] = {}  # nodes by type
        used = {node: {need for need in needs if not need.endswith(CALL)}
                for node, needs in deps.items() if node not in causes.missing}
        for prefix, scope in causes.scopes.items():
            for block in scope.config.of_kind("resource", "data"):
                node, kind = prefix + block.address, block.address.rpartition(".")[0]
                self.found[node] = Found(scope, block, re.sub(r"_v\d\Z", "", kind))
                self.types.setdefault(self.found[node].kind, []).append(node)
                used[node] = {prefix + need for need, use in edges_of(scope.config, block.address)
                              if NO_USE.isdisjoint(use.path)
                              and not (use.path == ("value",) and re.match(STORING, kind))}
        self.uses = contract(used, self.found)  # maps each resource to the resources it refers to
        self.used_by = invert(self.uses)
        for node in causes.missing:  # only ``by_name`` looks at these
            home, name = module_of(node)
            scope = causes.scopes[home and f"{home}."]
            call = scope.config.blocks[name]
            self.found[node] = Found(scope, call, made_by(str(call.body.get("source"))))
        self.texts = functools.lru_cache(maxsize=None)(self.texts_of)

    @functools.cached_property
    def possible(self) -> Instances:
        """The instances of each block, as far as they do not depend on root variables."""
        return instances_of(typical_instance(self.causes.scopes[""], is_open=True))

    @functools.cached_property
    def root(self) -> ModuleInstance:
        """The evaluator of the stack, with the values that a plan would get."""
        return root_instance(self.causes.scopes[""].config)

    def may_exist(self, node: str) -> bool:
        """Return False for a resource that is switched off, whatever the root variables are."""
        return bool(self.possible.get(node))

    def of_type(self, pattern: str) -> list[str]:
        """Return the resources whose type matches a pattern."""
        matches = re.compile(pattern).fullmatch
        return [node for kind, nodes in self.types.items() if matches(kind) for node in nodes]

    def users(self, shared: str, passed: set[str]) -> set[str]:
        """Return the resources that use ``shared``, directly or through those in ``passed``."""
        users: set[str] = set()
        pending = [shared]
        while pending:
            new = self.used_by[pending.pop()] - users
            users |= new
            pending += new & passed
        return users

    def says(self, node: str, pattern: str) -> bool:
        """Return whether a pattern is found in a resource or in the policies that it uses."""
        return not pattern or re.search(pattern, self.texts(node), re.DOTALL) is not None

    def texts_of(self, node: str) -> str:
        """Return the arguments of a resource and its IAM policies as "name = value" lines."""
        policies = [used for used in self.uses[node] if "aws_iam_policy" in self.found[used].kind]
        beyond = [used for policy in policies for used in self.uses[policy]]
        return "\n".join(everything_said(self.found[name]) for name in (node, *policies, *beyond))

    def share(self, kind: str, *nodes: str) -> bool:
        """Return whether the nodes share a resource of type ``kind``. An empty type gives True."""
        reached = [reachable(self.uses, node) for node in nodes if kind]
        return not kind or not set(self.of_type(kind)).isdisjoint(set.intersection(*reached))


def row_of_840435a(row: Hidden) -> Hidden:
    """Return a rule in today's form, if it was written for release 840435a.

    That release had only_with, about, each and weak where ``also`` and the next three stand now.
    The name of an argument is told from a type by its first word, which is no provider's name.
    """
    provider = re.split(r"[\W_]", row.needed)[0]
    each: Value = row.needed_says
    if isinstance(each, bool) or is_name(row.also) and not row.also.startswith(provider):
        return row._replace(
            also="", only_with=row.also, waiter_says="", needed_says=row.waiter_says or row.about,
            shared_says="", each=row.each or bool(each), weak=row.weak or bool(row.shared_says))
    return row._replace(needed_says=row.about) if row.about else row


def by_type(survey: Survey) -> Iterator[Missing]:
    """Yield the dependencies that the rules in HIDDEN require."""
    for row in HIDDEN:
        row = row_of_840435a(row)
        waiters = {node for node in survey.of_type(row.waiter)
                   if not row.only_with or row.only_with in survey.found[node].arguments}
        objects, passed = set(survey.of_type(row.shared)), set(survey.of_type(row.through))
        for needed in survey.of_type(row.needed) if waiters else ():
            if row.shared == SAME_MODULE:
                scope = survey.found[needed].scope
                users = {node for node in waiters if survey.found[node].scope is scope}
            else:
                users = {user for node in survey.uses[needed] & objects
                         if survey.says(node, row.shared_says)
                         for user in survey.users(node, passed)}
            users &= waiters
            if users and survey.says(needed, row.needed_says):
                # The DNS name "@" means the domain itself. "asuid.HOST" verifies HOST for Azure.
                name = own_name(survey.found[needed])[0].removeprefix("asuid.")
                name = r"\S+" if name in ("@", "asuid") else re.escape(name) or "(?!)"
                yield from (Missing(row, waiter, needed) for waiter in users
                            if survey.says(waiter, row.waiter_says.replace("NAME", name))
                            and survey.share(row.also, waiter, needed)
                            and not grants_to_another(survey, waiter, needed))


def grants_to_another(survey: Survey, waiter: str, needed: str) -> bool:
    """Return whether a grant is for an identity of this stack that the waiter does not use."""
    grant = survey.found[needed]
    named = [grant.scope.prefix + target for target, use in edges_of(
        grant.scope.config, grant.block.address) if use.path[0] in GRANTEES]
    identities = {node for node in named if node in survey.uses and (
        not survey.found[node].kind.startswith(("data.", "google_project_service")))}
    return bool(identities) and identities.isdisjoint(reachable(survey.uses, waiter) | {waiter})


SYMBOL = r"\$\{[0-9a-f]{16}\}"  # stands for an unknown value in a text


def value_symbol(value: Value) -> str:
    """Return a text that is equal for values that are sure to be equal, even unknown ones."""
    value = unmarked(value)
    if isinstance(value, Unknown):
        return unknown_symbol(value)
    if isinstance(value, dict):
        value = [list(pair) for pair in pairs_of(value)]
    return f"[{','.join(map(value_symbol, value))}]" if isinstance(value, list) else repr(value)


@functools.lru_cache(maxsize=None)
def unknown_symbol(value: Unknown) -> str:
    """Return a short name for an unknown value, which depends only on how the value is made."""
    recipe = value_symbol(list(value.recipe)) if value.recipe else value.origin.name
    return "${" + digest(recipe.encode("utf-8", "replace"))[:16] + "}"


def comparable_text(value: Value) -> str:
    """Return a string with a symbol in place of each unknown piece, and "" for other values."""
    value = unmarked(value)
    if operation_of(value) == "template":
        return template_symbol(value)
    if isinstance(value, Unknown):
        return value_symbol(value)
    return str(value) if type(value) in (str, int) else ""


@functools.lru_cache(maxsize=None)
def template_symbol(value: Unknown) -> str:
    """Return a partly known string for ``comparable_text``. A very long one becomes one symbol."""
    text = "".join(map(comparable_text, value.recipe[1:]))
    return text if len(text) < 100_000 else value_symbol(value)


WILDCARD = "\0"  # stands for an unknown piece of a name


def name_pattern(value: Value) -> str:
    """Return a partly known name with a WILDCARD for each piece that is unknown."""
    return re.sub(f"(?:{SYMBOL})+", WILDCARD, comparable_text(value)) or WILDCARD


def may_be_same(one: str, other: str) -> bool:
    """Return whether two partly known names can turn out to be equal."""
    if WILDCARD not in one:
        one, other = other, one
    if WILDCARD not in one:
        return one == other
    first, *middle, last = one.split(WILDCARD)
    if WILDCARD in other:
        start, *_, end = other.split(WILDCARD)
        return (first.startswith(start) or start.startswith(first)) and (
            last.endswith(end) or end.endswith(last))
    position = len(first)
    for piece in middle:
        position = other.find(piece, position)
        if position < 0:
            return False
        position += len(piece)
    return other.startswith(first) and other[position:].endswith(last)


def everything_said(found: Found, *names: str) -> str:
    """Return a resource's arguments as "name = value" lines, following locals and variables.

    Both branches of a condition count, and an argument that is only a reference is named too.
    """
    lines: dict[str, None] = {}
    module, block, seen = typical_instance(found.scope), found.block, set()
    pending = [(name, term_at(module, block, (name,))) for name in names or block.body
               if name in block.body]
    while pending:
        name, term = pending.pop()
        node = term.node
        if node.kind == "written":
            for step in node.value if isinstance(node.value, dict) else range(len(node.value)):
                pending.append((step if isinstance(step, str) else name, term.member(step)))
        elif node.kind == "object":
            pending += [(key.value if key.kind == "literal" else name, term.part(part))
                        for key, part in zip(node.parts[::2], node.parts[1::2])]
        elif node.kind in ("literal", "given"):
            for key, text in texts_in({name: wholly_unmarked(term.value)}):
                lines[text if text.endswith(" = false") else f"{key} = {text}"] = None
        elif node.kind == "reference":
            lines[f"{name} = ${{{node.value.text}}}"] = None
            for each in definitions_of(term) if node.value.root in ("var", "local") else ():
                if (name, each.identity) not in seen and not (
                        each.steps and each.node.kind == "written"):
                    seen.add((name, each.identity))
                    pending.append((name, each))
        else:
            if node.kind == "template":
                lines[f"{name} = {comparable_text(term.part(node).value)}"] = None
            pending += [(name, term.part(part)) for part in node.parts
                        if node.kind != "template" or part.kind != "literal"]
    return "\n".join(lines)


def own_name(found: Found) -> tuple[str, str]:
    """Return a resource's cloud name and the argument that sets it, such as ("logs", "bucket")."""
    metadata = settings_of(found.block.body, "metadata")
    if metadata:
        return comparable_text(found.value(metadata.get("name"))), "metadata[0].name"
    own = named_after(found.kind, found.block.body)
    names = [name for name in (*own, "name", "bucket", "identifier") if name in found.block.body]
    return (found.text(names[0]), names[0]) if names else ("", "")


def by_name(survey: Survey) -> Iterator[Missing]:
    """Yield the resources that hard-code the name of another one instead of referring to it.

    For example, role = "web" names the aws_iam_role that is called "web". The argument must be
    named after the type, like role or role_name. Names that two blocks share are skipped.
    """
    named: dict[tuple[str, str], dict[Spot, list[tuple[str, str]]]] = {}
    for node, found in survey.found.items():
        kind = found.kind
        in_cluster = kind.startswith(("kubernetes_", "k8s_"))
        if kind.startswith("data.") or in_cluster and not kind.endswith("_namespace"):
            continue  # Kubernetes itself waits for missing objects, except for a namespace
        words, (name, attribute) = kind.split("_"), own_name(found)
        names = {name, *found.texts_in_instances(attribute)} - {""}
        for first, each in itertools.product(range(1, len(words)), names):
            named.setdefault(("_".join(words[first:]), each), {}).setdefault(
                found.block.spot, []).append((node, attribute))
    known_ends = {end for end, _ in named}
    for waiter, found in survey.found.items():
        if found.block.kind == "data" or re.fullmatch(WATCHERS, found.kind):
            continue
        for argument, text, (end, name, whole) in names_used(found, known_ends):
            blocks = [each for each in named.get((end, name), {}).values()
                      if can_mean(found, end, survey.found[each[0][0]])]
            for needed, attribute in blocks[0] if len(blocks) == 1 else ():
                other = survey.found[needed]
                home = "".join(re.findall(r"@([\w-]+)\.iam", text)[:1]) or project_of(found)
                if not (other.kind.startswith("google_") and differ(home, project_of(other))):
                    yield Missing(BY_NAME, waiter, needed,
                                  argument and f"{argument} = {{}}.{whole or attribute}")


def can_mean(waiter: Found, end: str, other: Found) -> bool:
    """Return whether an argument like zone_name can mean a resource whose type ends that way."""
    start = other.kind.removesuffix(end).split("_")[:-1]
    family = "_".join(start[:1] if len(start) < 3 else start[:2])  # else it needs the same service
    return (waiter.kind.startswith((f"{family}_", "helm_release"))
            and not f"_{waiter.kind}".endswith(f"_{end}"))


def names_used(found: Found, ends: set[str]) -> Iterator[tuple[str, str, tuple[str, str, str]]]:
    """Yield (argument, its text, what ``named_in`` finds) for each name that a block spells out.

    The argument is "" if the name is only a part of it, so that no reference can replace it.
    """
    body = found.block.body
    for argument, written in texts_in({name: value for name, value in body.items() if name not in (
            "tags", "labels", "source") and settings_of(body, name).get("enabled") is not False}):
        single = argument.removesuffix("s")
        if ends.isdisjoint(named_in(each, "")[0] for each in (argument, single)) and (
                not single.endswith(("_arn", "member", "resource_id"))):
            continue
        if any(each.root == "resource" for each in references_in(tree_of(written))) and (
                tree_of(written).kind != "template"):
            continue  # it refers to the object that it means
        value = unmarked(found.value(written))
        for text in map(comparable_text, value if isinstance(value, list) else [value]):
            yield "" if isinstance(value, list) else argument, text, named_in(argument, text)
            if single != argument:
                yield "", text, named_in(single, text)
            if argument == "resource_id" and (path := re.fullmatch(r"(\w+)[/:](.*)", text)):
                yield from (("", text, (path[1], name, ""))
                            for name in re.split("[/:]", path[2])[-2:])


def differ(one: str, other: str) -> bool:
    """Return whether two comparable texts are sure to be different values."""
    return bool(one and other) and not may_be_same(name_pattern(one), name_pattern(other))


def project_of(found: Found) -> str:
    """Return a resource's Google project, falling back to the provider's project."""
    provider = found.scope.config.blocks.get("provider.google")
    own = found.text("project")
    return own or (Found(found.scope, provider).text("project") if provider else "")


def named_in(argument: str, text: str) -> tuple[str, str, str]:
    """Parse a hard-coded name or ARN into (type, name, attribute), like ("role", "app", "arn")."""
    for pattern, attribute in WITH_NAMES.items():
        match = re.fullmatch(pattern, f"{argument} = {text}")
        if match:
            return re.sub("-|(?=[A-Z])", "_", match[1]).lower(), match[2], attribute
    return re.sub(r"_(name|id|arn|identifier)\Z", "", argument), text, ""


def by_look_up(survey: Survey) -> Iterator[Missing]:
    """Yield the data sources that look up an object which the same stack creates."""
    for waiter, found in survey.found.items():
        body, kind = found.block.body, found.kind
        made = survey.types.get(kind[len("data."):], ()) if found.block.kind == "data" else ()
        asked = body.keys() - {"depends_on", "provider"}
        if not made or not any(re.search("(name|_id|bucket|identifier)$", name) for name in asked):
            continue
        texts = {name: found.text(name) for name in asked}
        if "" in texts.values():
            continue
        for needed in made:
            other = survey.found[needed]
            # Skip conditional resources, which are often an alternative to the data source.
            if asked <= other.block.body.keys() and not other.collection:
                if texts == {name: other.text(name) for name in asked}:
                    yield Missing(LOOKED_UP, waiter, needed)


def by_own_log(survey: Survey) -> Iterator[Missing]:
    """Yield resources that must wait for their log group, because AWS would auto-create it."""
    groups = {survey.found[node].text("name"): node
              for node in survey.types.get("aws_cloudwatch_log_group", ())}
    for kind, pattern in LOG_GROUPS.items() if groups else ():
        for waiter in survey.types.get(kind, ()):
            name = survey.found[waiter].text("function_name" if "lambda" in kind else "name")
            needed = groups.get(pattern.format(name))
            if name and needed:
                yield Missing(OWN_LOG, waiter, needed)


def by_file(survey: Survey) -> Iterator[Missing]:
    """Yield the resources whose provisioner or source uses a file written by the same stack."""
    files = {node: survey.found[node].text("filename")
             for node in survey.of_type("local_(sensitive_)?file")}
    for waiter in survey.uses.keys() - files.keys() if files else ():
        found = survey.found[waiter]
        commands = [comparable_text(found.value(text)) for argument, text in texts_in(
            found.block.body.get("provisioner")) if argument in ("command", "interpreter")]
        paths = {os.path.normpath(comparable_text(found.value(text)))
                 for argument, text in texts_in(
            found.block.body) if argument in ("source", "source_file", "filename")}
        for needed, file in files.items():
            if len(file) > 4 and (os.path.normpath(file) in paths
                                  or any(file in command for command in commands)):
                yield Missing(BY_FILE, waiter, needed)


def needs_api(name: str, api: str) -> bool:
    """Return whether a resource type or service agent, such as "pubsub_topic", needs ``api``."""
    words = re.sub("[_-]", "", name)
    named = [APIS[start] for start in APIS if words.startswith(start)]
    return api in (named or itertools.accumulate(re.findall("[a-z]+", name)))


def apis_switched_on(survey: Survey) -> dict[str, set[str]]:
    """Return which resources enable each Google API: {"run": {"google_project_service.run"}}."""
    found: dict[str, set[str]] = {}
    for node in survey.of_type("google_project_services?"):
        said = everything_said(survey.found[node], "service", "services", "for_each")
        ending = r"\.googleapis\.com"
        if "}.googleapis.com" in said:  # then for_each has names like "run"
            ending = "$"
        for api in set(re.findall(rf"(?m) = ([\w-]+){ending}", said)) - ALWAYS_ON:
            found.setdefault(api, set()).add(node)
    # If a data source uses an API without waiting for it, the API must already be enabled.
    for kind, nodes in survey.types.items() if found else ():
        for api in [*found] if kind.startswith("data.google_") else ():
            if needs_api(kind[len("data.google_"):], api) and any(
                    found[api].isdisjoint(reachable(survey.deps, node)) for node in nodes):
                del found[api]
    return found


def by_api(survey: Survey) -> Iterator[Missing]:
    """Yield resources that must wait until a Google API is enabled, including any time_sleep."""
    services = apis_switched_on(survey)
    pauses = {need: sleep for sleep in survey.types.get("time_sleep", ())
              for need in survey.deps[sleep]}
    for waiter in survey.of_type(r"google_(?!project_service)\w+") if services else ():
        found = survey.found[waiter]
        members = everything_said(found, "member", "members")
        # Find Google service agents, such as service-1@gcp-sa-pubsub.iam.gserviceaccount.com.
        agents = re.findall(r"@(?:gcp-sa-)?(?:cloud-)?([\w-]+)\.iam\.gservice", members)
        for api, nodes in services.items():
            row = API_OFF if needs_api(found.kind[len("google_"):], api) else NO_AGENT_YET
            if row is API_OFF or any(needs_api(agent, api) for agent in agents):
                for needed in nodes:
                    if needed not in pauses or needed not in reachable(survey.deps, waiter):
                        yield Missing(row, waiter, pauses.get(needed, needed))


def by_kind(survey: Survey) -> Iterator[Missing]:
    """Yield the Kubernetes manifests whose kind is installed by a Helm chart of the same stack."""
    charts = {node: survey.found[node].text("chart").rpartition("/")[2]
              for node in survey.types.get("helm_release", ())}
    for waiter in survey.of_type("kubectl_manifest"):  # depends_on cannot help kubernetes_manifest
        said = everything_said(survey.found[waiter], "yaml_body", "manifest")
        groups = re.findall(r"(?<![\w./-])([a-z][\w-]*(?:\.[\w-]+)+)/v\d", said)
        for needed, chart in charts.items():
            brought = CHARTS.get(chart, re.sub(r"-(crds?|operator)\Z", "", chart) + ".")
            if chart and any(f".{brought}" in f".{group}" for group in groups):
                yield Missing(UNKNOWN_KIND, waiter, needed)


RULES = (by_type, by_name, by_look_up, by_own_log, by_file, by_api, by_kind)


# --- what exists together -------------------------------------------------------------
# Detect mutually exclusive blocks, such as `count = var.a ? 1 : 0` and `count = var.a ? 0 : 1`.

# A condition is (subject, value, is_equal), with the symbols of an unknown and of another value.
Condition = tuple[str, str, bool]
EMPTY = "empty"  # the symbol for false, 0 and an empty collection
IMPOSSIBLE = frozenset([("", EMPTY, True), ("", EMPTY, False)])


def conditions_for(value: Value, holds: bool) -> frozenset[Condition]:
    """Return what follows if a value is true or not empty. ``holds=False`` asks the opposite."""
    value = unmarked(value)
    if isinstance(value, Unknown):
        return conditions_behind(value, holds)
    is_filled = bool(value) and value not in ("0", "false")
    return frozenset() if is_filled == holds else IMPOSSIBLE


@functools.lru_cache(maxsize=None)
def conditions_behind(value: Unknown, holds: bool) -> frozenset[Condition]:
    """Return the ``conditions_for`` an unknown value, by looking at how it is made."""
    operation, *inputs = value.recipe or ("",)
    if operation == "?":
        test, if_true, if_false = inputs
        for result, other, chosen in ((if_true, if_false, False), (if_false, if_true, True)):
            if contradictory(conditions_for(result, holds)):  # so ``other`` is taken
                return conditions_for(test, chosen) | conditions_for(other, holds)
    if operation == ("&&" if holds else "||"):
        return frozenset().union(*(conditions_for(each, holds) for each in inputs))
    if operation in ("!", "length") or operation == ">" and inputs[1] == 0:
        return conditions_for(inputs[0], holds != (operation == "!"))
    if operation == "==":
        subject, other = sorted(inputs, key=is_known)
        if other is True or other == 0:
            return conditions_for(subject, holds == bool(other))
        return frozenset([(value_symbol(subject), value_symbol(other), holds)])
    return frozenset([(value_symbol(value), EMPTY, not holds)])


def contradictory(found: Collection[Condition]) -> bool:
    """Return whether conditions contradict each other, such as var.a == 1 and var.a == 2."""
    values: dict[str, str] = {}
    for subject, value, is_equal in found:
        if (subject, value, not is_equal) in found:
            return True
        is_constant = value != EMPTY and "${" not in value
        if is_equal and is_constant and values.setdefault(subject, value) != value:
            return True
    return False


def existence(found: Found) -> frozenset[Condition]:
    """Return the conditions under which a resource exists, whatever the root variables are."""
    result: frozenset[Condition] = frozenset()
    block: Optional[Block] = found.block
    for module in typical_instance(found.scope, is_open=True).outwards():
        if block and repetition_of(block):
            result |= conditions_for(module.known_argument(block, repetition_of(block)), True)
        block = module.call
    return result


def alias_of(found: Found) -> str:
    """Return the alias of a resource's provider, such as "west", as the root module names it."""
    scope = found.scope
    family = found.kind.rpartition(".")[2].partition("_")[0]
    name = provider_name(found.block.body.get("provider") or family)
    name = handed_over(found.block).get(name, name)
    while scope.call and scope.parent:
        name, scope = handed_over(scope.call).get(name, name), scope.parent
    return name.partition(".")[2]


def account_of(found: Found) -> Document:
    """Return the settings of a resource's provider that can choose an account or a region."""
    scope, address = provider_block(found.scope, provider_of(found.block))
    provider = Found(scope, scope.config.blocks.get(address, found.block))
    return {name: value_symbol(provider.value(written))
            for name, written in provider.block.body.items() if address
            and name not in ("alias", "default_tags", "ignore_tags", "default_labels")}


def together(one: Found, other: Found) -> bool:
    """Return whether two resources can be in the same account, region, cluster and so on."""
    for name in HOMES:
        values = [each.value(each.block.body.get(name)) for each in (one, other)]
        made_by = {each.origin.resource for each in values if isinstance(each, Unknown)} - {""}
        if differ(*map(comparable_text, values)) or len(made_by) > 1:
            return False
    return alias_of(one) == alias_of(other) or account_of(one) == account_of(other) != {}


# --- findings -------------------------------------------------------------------------
# Turn missing dependencies, loops and needless depends_on entries into findings, each with a fix.

Located = tuple[Spot, Finding]
IMPLIED = "implied"  # the level of advice that other advice covers; it is never shown
LEVELS = ("error", "warning", "note")  # notes are shown only with -all


class Order:
    """A reachability index. It stores each node's transitive dependencies as a bitmask."""

    def __init__(self, deps: Deps, names: Iterable[str], calls: Collection[str] = ()) -> None:
        # A dependency on module.m.x also counts as one on module.m, if module.m is in ``calls``.
        self.bits = {name: 1 << number for number, name in enumerate(names)}
        marks = dict(self.bits)
        for node in deps if calls else ():
            for match in re.finditer(r"(?:\A|\.)module\.[^.]+(?=\.)", node):
                if node[:match.end()] in calls:
                    marks[node] = marks.get(node, 0) | self.bits[node[:match.end()]]
        self.behind: dict[str, int] = {}
        for members in components(deps):
            found = 0
            for need in set().union(*(deps[member] for member in members)):
                found |= self.behind.get(need, 0) | marks.get(need, 0)
            self.behind.update(dict.fromkeys(members, found))

    def waits(self, name: str, other: str) -> bool:
        """Return whether node ``name`` needs node ``other``, directly or through other nodes."""
        return self.behind[name] & self.bits[other] > 0


class Gap(NamedTuple):
    """A missing dependency. The fix is to add ``needed`` to the depends_on of ``waiter``."""

    pair: Missing
    waiter: Found
    needed: Found
    level: str = "warning"


def gaps(survey: Survey, waiters: Optional[Collection[str]] = None) -> list[Gap]:
    """Return the dependencies that the configuration needs but does not declare.

    The RULES propose pairs, mostly from the table HIDDEN. We drop those that are already ordered,
    that never exist together, or that depends_on cannot fix. Doubtful pairs become notes, and the
    rest warnings. If ``waiters`` is given, only those resources are checked.
    """
    pairs = sorted({pair for rule in RULES for pair in rule(survey)
                    if waiters is None or pair.waiter in waiters},
                   key=lambda pair: (pair.waiter, pair.needed, pair.reference, pair.row))
    possible = [Gap(pair, seen_from(survey, pair.waiter, pair.needed),
                    seen_from(survey, pair.needed, pair.waiter)) for pair in pairs]
    names = dict.fromkeys(name for pair in pairs for name in (pair.waiter, pair.needed))
    ends = dict.fromkeys(end.node for gap in possible for end in (gap.waiter, gap.needed))
    order = Order(survey.deps, {**names, **ends}, ends.keys() - survey.found.keys())
    connected = {pair for pair in pairs if order.waits(pair.waiter, pair.needed)
                 or order.waits(pair.needed, pair.waiter)}
    satisfied = {(pair.row, pair.waiter) for pair in connected if not pair.row.each}
    nearest: dict[tuple[str, Spot], int] = {}  # used to pick the module call nearest to the waiter
    for gap in possible:
        target = gap.pair.waiter, survey.found[gap.pair.needed].block.spot
        nearest[target] = max(len(gap.waiter.scope.prefix), nearest.get(target, 0))
    found: dict[tuple[Spot, Spot], Gap] = {}  # keyed by source position to avoid duplicates
    for gap in possible:
        row, place = gap.pair.row, (gap.waiter.block.spot, gap.needed.block.spot)
        makes_loop = order.waits(gap.needed.node, gap.waiter.node)
        target = gap.pair.waiter, survey.found[gap.pair.needed].block.spot
        is_nearest = len(gap.waiter.scope.prefix) == nearest[target]
        if (gap.pair in connected or makes_loop or place in found or place[0] == place[1]
                or not is_nearest or not can_meet(survey, gap.pair)
                or gap.waiter.block.kind == "module" and not can_wait(survey, gap.waiter.node)):
            continue
        has_other = (row, gap.pair.waiter) in satisfied
        found[place] = gap._replace(level="note") if has_other or is_minor(gap) else gap
    kept = without_loops(survey.deps, found.values())
    return kept if waiters else without_implied(with_head_starts(survey, kept), order)


# Creating one of these takes minutes.
SLOW_TYPES = (r"aws_(eks_(cluster|node_group)|db_instance|rds_cluster_instance|msk_cluster"
              r"|cloudfront_distribution|(opensearch|elasticsearch)_domain"
              r"|elasticache_(cluster|replication_group))|google_(container_(cluster|node_pool)"
              r"|sql_database_instance|redis_instance)|azurerm_(kubernetes_cluster|redis_cache"
              r"|api_management|\w+_flexible_server|(application|virtual_network)_gateway)")


def with_head_starts(survey: Survey, found: list[Gap]) -> list[Gap]:
    """Lower a warning to a note if something slow holds the waiter back for minutes anyway."""
    if not found:
        return found
    slow = survey.of_type(SLOW_TYPES)
    for node in survey.types.get("time_sleep", ()):
        with suppress(ValueError):
            if parse_duration(survey.found[node].text("create_duration")) >= 120:
                slow.append(node)
    order = Order(survey.deps, filter(survey.may_exist, slow))

    def is_safe(pair: Missing) -> bool:
        ours = order.behind[pair.waiter]
        theirs = order.behind[pair.needed] | order.bits.get(pair.needed, 0)
        is_repeated = "api_gateway" in pair.waiter  # a new deployment does not wait again
        return (ours != theirs and ours & theirs == theirs and pair.needed in survey.uses
                and not is_repeated
                and "destroy" not in pair.row.wrong.lower())  # no head start helps on the way back
    return [gap._replace(level="note") if is_safe(gap.pair) else gap for gap in found]


def without_implied(found: list[Gap], order: Order) -> list[Gap]:
    """Mark each gap that closes by itself once another one is mended."""
    waiters: dict[str, int] = {}  # who is told to wait for a node, as a bitmask
    covered: dict[str, int] = {}  # what a node will wait for through its new dependencies
    for pair in (gap.pair for gap in found if gap.level == "warning"):
        if not (order.waits(pair.waiter, pair.waiter) or order.waits(pair.needed, pair.needed)):
            waiters[pair.needed] = waiters.get(pair.needed, 0) | order.bits[pair.waiter]
            covered[pair.waiter] = covered.get(pair.waiter, 0) | order.behind[pair.needed]
    return [gap._replace(level=IMPLIED)
            if order.behind[gap.pair.waiter] & waiters.get(gap.pair.needed, 0)
            or order.bits[gap.pair.needed] & covered.get(gap.pair.waiter, 0) else gap
            for gap in found]


def is_minor(gap: Gap) -> bool:
    """Return whether a gap is minor, so that only -all shows it.

    Gaps between modules are often false alarms, and users cannot fix gaps in downloaded modules.
    """
    siblings = gap.waiter.block.kind == gap.needed.block.kind == "module"
    return (gap.pair.row.weak or siblings and gap.pair.row is not BY_NAME
            or is_downloaded(gap.waiter.block.spot))


def can_meet(survey: Survey, pair: Missing) -> bool:
    """Return whether the two resources of a pair can exist at the same time and belong together."""
    waiter, needed = survey.found[pair.waiter], survey.found[pair.needed]
    fit = pair.row.shared != SAME_MODULE or together(waiter, needed)
    return (fit and not contradictory(existence(waiter) | existence(needed))
            and survey.may_exist(pair.waiter) and survey.may_exist(pair.needed))


def can_wait(survey: Survey, call: str) -> bool:
    """Return whether Terraform would accept a depends_on on a module.

    The module must not configure a provider, or use its own data sources in count or for_each.
    """
    scopes = survey.causes.scopes
    inside = [scopes[f"{call}."]] if f"{call}." in scopes else []
    for scope in inside:  # the list grows in the loop
        inside += filter(None, (scopes.get(f"{scope.prefix}{m}.") for m in scope.config.modules))
    data = {each.prefix + block.address for each in inside for block in each.config.of_kind("data")}
    counts = {scope.prefix + target for scope in inside for block in scope.config.blocks.values()
              for target, use in edges_of(scope.config, block.address)
              if use.path[0] in ("count", "for_each")}
    return not any(any(scope.config.of_kind("provider")) for scope in inside) and (
        not data or data.isdisjoint(counts | reachable(survey.deps, *counts)))


def without_loops(deps: Deps, found: Collection[Gap]) -> list[Gap]:
    """Return the missing dependencies that can be added without creating a loop."""
    advised = dict(deps)
    for gap in found:
        waiter, needed = gap.waiter.node, {gap.needed.node}
        for node in deps if gap.waiter.block.kind == "module" else (waiter,):
            if node == waiter or node.startswith(f"{waiter}."):
                advised[node] = advised[node] | needed
    looped = loop_edges(advised) if found else set()
    return [gap for gap in found if (gap.waiter.node, gap.needed.node) not in looped]


def seen_from(survey: Survey, node: str, other: str) -> Found:
    """Return ``node`` itself, or its module call, as seen from the two nodes' common module."""
    found = survey.found[node]
    theirs = survey.found[other].scope.prefix
    while not theirs.startswith(found.scope.prefix) and found.scope.parent and found.scope.call:
        found = Found(found.scope.parent, found.scope.call)
    return found


def depends_on(block: Block, needs: Iterable[str]) -> str:
    """Return the whole depends_on line of a block, with ``needs`` added."""
    now = [str(name).strip("${}") for name in block.body.get("depends_on") or ()]
    names = dict.fromkeys([*now, *needs])
    if block.spot.file.endswith(".json"):
        return f'"depends_on": {json.dumps([*names], ensure_ascii=False)}'
    return f"depends_on = [{', '.join(names)}]"


def hidden_dependencies(survey: Survey) -> Iterator[Located]:
    """Yield a finding for each missing dependency, using module-relative addresses."""
    found = gaps(survey)
    wanted: dict[tuple[Spot, str], list[str]] = {}  # the entries to add to each block's depends_on
    for gap in found:
        wanted.setdefault((gap.waiter.block.spot, gap.level), []).append(gap.needed.block.address)
    for gap in found:
        pair, (scope, block, _), needed_block = gap.pair, gap.waiter, gap.needed.block
        first = wanted.get((block.spot, "warning"), [])
        more = wanted[block.spot, "note"] if gap.level == "note" else []
        waiter, needed = (name[len(scope.prefix):] for name in (pair.waiter, pair.needed))
        yield block.spot, Finding(
            "hidden-dependency", gap.level, block.address, needed_block.address,
            f"{waiter} can run before {needed}. {pair.row.wrong}",
            reference_to(gap) or depends_on(block, first + more))


def reference_to(gap: Gap) -> str:
    """Return a fix like "role = aws_iam_role.a.name", or "" if only depends_on would work."""
    waiter, needed = gap.waiter, gap.needed
    if not gap.pair.reference or waiter.node != gap.pair.waiter or needed.block.kind == "module":
        return ""
    address = needed.block.address
    if needed.collection:
        if "for_each" not in needed.block.body or needed.collection != waiter.collection:
            return ""
        address += "[each.key]"
    return gap.pair.reference.format(address)


def loops(survey: Survey) -> Iterator[Located]:
    """Yield a finding for each loop."""
    for loop in find_cycles(certain(survey.deps, survey.causes)):
        cause = survey.causes[loop[0], loop[1]]
        yield cause.spot or Spot(""), Finding(
            "loop", "error", loop[0], loop[1],
            f"Each of these waits for the next one, so none can be first: {' -> '.join(loop)}.",
            'Remove one of these references. Run "minigraph validate" to see where they are.')


def written_twice(survey: Survey) -> Iterator[Located]:
    """Yield a finding for each depends_on entry that other dependencies already imply."""
    deps = certain(survey.deps, survey.causes)
    if find_cycle(deps):
        return
    entries = [(node, found, found.scope.prefix + target) for node, found in survey.found.items()
               for target, use in edges_of(found.scope.config, found.block.address) if use.explicit
               and node in survey.uses]
    order, needed_by = Order(deps, {target for _, _, target in entries}), invert(deps)
    for node, (scope, block, _), target in entries:
        if target in survey.causes.missing or not survey.may_exist(node):
            continue  # without a module's files, nobody can tell whether depends_on is needed
        others = [need for need in sorted(deps[node])
                  if need != target and order.waits(need, target)]
        if (node, target) in survey.causes.explicit and not others:
            continue
        path = [node, *(shortest_path(deps, others[0], target, needed_by) if others else [target])]
        yield block.spot, Finding(
            "redundant-depends-on", "note", node, target,
            f"{node} waits for {target} even without this entry in depends_on, through this"
            f" path: {' -> '.join(path)}.",
            f"Remove {target[len(scope.prefix):]} from depends_on.")


def delayed_reads(survey: Survey) -> Iterator[Located]:
    """Report each depends_on that can delay reading a data source. Skip unused data sources."""
    for prefix, scope in survey.causes.scopes.items():
        for block in scope.config.of_kind("data", "module"):
            needs = [str(name).strip("${}") for name in block.body.get("depends_on") or ()]
            node = prefix + block.address
            late = [name for name, found in survey.found.items() if needs
                    and found.block.kind == "data" and f"{name}.".startswith(f"{node}.")
                    and survey.may_exist(name)]
            unknown = sorted({user for name in late for user in survey.used_by[name]} - {*late})
            if unknown:
                yield block.spot, Finding(
                    "delayed-read", "note", node, prefix + needs[0],
                    f"A plan that changes {needs[0]} cannot read {late[0]}, because of depends_on."
                    f" So the plan cannot show which values {some(unknown, 3)} will get.",
                    f"If possible, remove depends_on and use {needs[0]} in an argument instead.")


def blocked_terms(root: ModuleInstance) -> dict[str, tuple[Term, Unknown]]:
    """Return each count, for_each or enabled that is unknown until apply, by its block."""
    found: dict[str, tuple[Term, Unknown]] = {}
    for module in root.inwards():
        for block in () if module.doubt() else module.config.of_kind("module", *RESOURCES):
            value = module.instances(block)
            if isinstance(value, Unknown) and value.origin.resource:
                found.setdefault(without_keys(module.address_of(block)),
                                 (term_at(module, block, repetition_of(block)), value))
    return found


def unknown_instances(survey: Survey) -> Iterator[Located]:
    """Report each block whose instances a plan from an empty state cannot know."""
    blocked = blocked_terms(survey.root)
    for node, (switch, value) in blocked.items():
        yield blocked_finding(node, switch, value)
    if survey.root.work.has_short_circuited:
        older = root_instance(survey.root.config)
        older.work.short_circuits = False
        for node, (switch, value) in blocked_terms(older).items():
            if node not in blocked:
                spot, finding = blocked_finding(node, switch, value)
                yield spot, finding._replace(level="note", message=finding.message + (
                    " This holds only for older versions, such as Terraform 1.11, in which && and"
                    " || need both sides."))


def blocked_finding(node: str, switch: Term, value: Unknown) -> Located:
    """Return the finding for one such block, at the line where the user can change something."""
    origin, argument, delay = value.origin, switch.path[-1], value.origin.delay
    way = way_to_origin(switch, origin)
    calls = switch.module.calls_around()
    spots = [term.spot for term in reversed(way) if any(term.block is call for call in calls)]
    first = way[0].node.value.text if way else origin.name
    verb = "takes its keys from" if argument == "for_each" else "depends on"
    told = f"Its {argument} ({switch.place}) {verb} {first}"
    told += "" if origin.name.endswith(first) else f", which holds {origin.name}"
    if operation_of(value) == "try":
        advice = "Read the value without try(), which makes all of it unknown"
    elif argument == "for_each" and operation_of(value) != "?":
        advice = "Give the elements fixed keys"
        if operation_of(value) == "for" and any(
                each.sample is BOOL for each in unknowns_in(value.recipe[1])):
            advice = "Filter the elements by a boolean of their own"
    elif operation_of(value) == "length":
        advice = "Count something that is written in the files"
    else:
        advice = "Let a boolean of its own decide"
    if delay:
        told += (f". That is not read until apply, because {delay.block.address} has"
                 f" {delay.argument} = {delay.reference.text}")
        advice = "Pass the values in instead of looking them up"
        if delay.explicit:
            advice = f"Remove depends_on from {delay.block.address}"
            spots.insert(0, delay.spot)
    elif is_data(origin.name):
        told += ". That is not read until apply, because one of its arguments is unknown"
        advice = "Pass the values in instead of looking them up"
    targets = " ".join(f"-target='{name}'" if "[" in name else f"-target={name}"
                       for name in awaited_objects(value))
    return own_spot([*spots, switch.spot, *(call.spot for call in calls)]), Finding(
        "unknown-until-apply", "warning", node, without_keys(origin.resource),
        f"{node} cannot be planned until {origin.resource} exists. {told}.",
        f"{advice}, or apply once with {targets}")


def own_spot(spots: Sequence[Spot]) -> Spot:
    """Return the first of some places that is not in a downloaded module."""
    return min(spots, key=is_downloaded)


def is_downloaded(spot: Spot) -> bool:
    """Return whether a place is in a module that init has fetched, where nobody should edit."""
    return ".terraform" in spot.file.split(os.sep)


CLUSTER_TYPES = r"(aws_eks|google_container|kind|\w+_(kubernetes|lke|k8s|containerengine))_cluster"


def early_manifests(survey: Survey) -> Iterator[Located]:
    """Report each kubernetes_manifest whose cluster is new: planning it needs the cluster's API."""
    manifests = survey.of_type("kubernetes_manifest")
    existing = instances_of(survey.root) if manifests else {}
    made = {node for node, found in existing.items() if found and isinstance(found, list)}
    clusters = made.intersection(survey.of_type(CLUSTER_TYPES)) - survey.root.imported
    for node in sorted(made.intersection(manifests)):
        scope, block, _ = survey.found[node]
        spots = [call.spot for call in typical_instance(scope).calls_around()]
        for cluster in sorted(reachable(survey.deps, provider_node(scope, block)) & clusters)[:1]:
            yield own_spot([block.spot, *spots]), Finding(
                "unknown-until-apply", "warning", node, cluster,
                f"{node} cannot be planned until {cluster} exists. Its provider asks the cluster"
                " for the manifest's schema during the plan.",
                f"Move the manifest to a later stack, or apply once with -target={cluster}")


LOOKS = (loops, unknown_instances, early_manifests, hidden_dependencies, written_twice,
         delayed_reads)


# --- what a change destroys -----------------------------------------------------------
# aws_s3_bucket.a is now called aws_s3_bucket.b  ->  Move(old=aws_s3_bucket.a, new=aws_s3_bucket.b)

# An address as (name, key) for each module and then the resource: (("module.m", 0), ("x.y", None))
Levels = tuple[tuple[str, Value], ...]
HOLDING_DATA = (
    r"aws_(db_instance|(rds|docdb|neptune|redshift|msk|memorydb|elasticache)_cluster|s3_bucket"
    r"|dynamodb_table|ebs_volume|(efs|fsx_\w+)_file_system|elasticache_replication_group|kms_key"
    r"|(opensearch|elasticsearch)_domain|ecr_repository|secretsmanager_secret|backup_vault"
    r"|cognito_user_pool|kinesis_stream|sqs_queue)"
    r"|google_(sql_database(_instance)?|storage_bucket|bigquery_(dataset|table)|kms_crypto_key"
    r"|compute_(region_)?disk|(spanner|firestore)_database|alloydb_cluster|secret_manager_secret"
    r"|(bigtable|filestore|redis|spanner)_instance|artifact_registry_repository|project)"
    r"|azurerm_(storage_(account|container|share)|managed_disk|key_vault|container_registry"
    r"|(mssql|mysql|postgresql)(_flexible)?_(server|database|server_database)|redis_cache"
    r"|cosmosdb_(account|\w+_(database|container)))"
    r"|kubernetes_(persistent_volume(_claim)?|namespace)(_v1)?")


class Move(NamedTuple):
    """A moved block. ``home`` names the modules around it, and its addresses begin there."""

    home: tuple[str, ...]
    old: Levels
    new: Levels

    def of(self, address: Levels) -> Optional[Levels]:
        """Return where the block moves an object, or None if it does not apply to it."""
        start, end = len(self.home), len(self.home) + len(self.old)
        if [name for name, _ in address[:end]] != [*self.home, *(name for name, _ in self.old)]:
            return None
        old, new = self.old, self.new
        if old[-1][1] is None and new[-1][1] is None:  # without keys, it moves all instances
            old, new = (with_last_key(side, address[end - 1][1]) for side in (old, new))
        fits = all(key is SOME_KEY or key == other
                   for (_, key), (_, other) in zip(address[start:end], old))
        return (*address[:start], *new, *address[end:]) if fits else None


def with_last_key(address: Levels, key: Value) -> Levels:
    """Return an address with another key at its end."""
    return (*address[:-1], (address[-1][0], key))


def levels_in(address: str) -> Levels:
    """Split an address into its levels."""
    return tuple((module_of(level)[1], key_value(key)) for level, key in levels(address))


def levels_text(address: Levels, unknown: str = "") -> str:
    """Return an address as text, with ``unknown`` in place of a key that is not known."""
    return ".".join(name + (unknown if key is SOME_KEY else key_text(key)) for name, key in address)


def written_levels(written: str) -> Levels:
    """Return an address in any of its spellings, such as a.b.0 or a.b[ "x" ], as levels."""
    tree, text = address_tree(written), ""
    while tree.kind == "index":
        tree, key = tree.parts
        is_attribute = key.text.startswith(".") and isinstance(key.value, str)
        text = (f".{key.value}" if is_attribute else key_text(key.value)) + text
    steps = [f".{name}" if name else key_text(int(number[:18]) if number else key)
             for name, number, key, _ in STEPS.findall(f".{tree.text}")]
    with suppress(ValueError):
        return levels_in("".join(steps)[1:] + text)
    return ((written, None),)  # it is not an address, so it matches nothing


def moves_in(config: Config, kind: str = "moved") -> list[Move]:
    """Return the moved blocks of all modules. A "removed" block counts as a move to itself."""
    found = []
    for scope in scopes_in(config):
        for block in scope.config.of_kind(kind):
            old, new = (written_levels(str(block.body.get(name, block.body.get("from"))))
                        for name in ("from", "to"))
            found.append(Move(tuple(modules_around(f"{scope.prefix}x")), old, new))
    return found


# Moves by the names in their old address, and by its last key. SOME_KEY stands for all keys.
MoveIndex = dict[tuple[tuple[str, ...], Value], list[Move]]


def indexed_moves(config: Config) -> MoveIndex:
    """Return the moved blocks of all modules in a form in which one is found quickly."""
    found: MoveIndex = {}
    for move in moves_in(config):
        for key in (move.old[-1][1], SOME_KEY):
            found.setdefault(((*move.home, *(name for name, _ in move.old)), key), []).append(move)
    return found


def moved_address(address: Levels, moves: MoveIndex) -> Levels:
    """Return where a chain of moved blocks takes an object. The most specific one goes first."""
    done: set[Move] = set()
    while move := next((
            each for size in range(len(address), 0, -1) for key in (address[size - 1][1], None)
            for each in moves.get((tuple(name for name, _ in address[:size]), key), ())
            if each not in done and each.of(address)), None):
        address = move.of(address) or address
        done.add(move)
    return address


def moved_block(node: str, moves: MoveIndex) -> str:
    """Return the name that a node of the graph has after the moves."""
    name, space, rest = node.partition(" ")
    address = moved_address(tuple((level, SOME_KEY) for level, _ in levels_in(name)), moves)
    return without_keys(levels_text(address)) + space + rest


class Described(NamedTuple):
    """An object before or after a change, with what tells it from others."""

    kind: str  # its type, or the source of a module that is not here
    traits: Document  # something hashable for each argument, or None if that is unknown
    arguments: Document  # the values that the traits stand for
    is_sure: bool = True  # whether the files show that it exists

    @property
    def label(self) -> Value:
        """The name that the object has in the cloud, or None."""
        names = [*NAMES, *named_after(self.kind, self.traits), ONLY_ONE.get(self.kind, "")]
        return next(filter(None, map(self.traits.get, names)), None)

    @property
    def look(self) -> Value:
        """Something hashable that is equal for objects which we cannot tell apart."""
        return self.kind, frozenset(self.traits.items())

    def details(self) -> Document:
        """Return the traits, and by their paths the known strings and numbers inside them."""
        found, pending = dict(self.traits), list(self.arguments.items())
        for path, marked in pending:  # the list grows in the loop
            value = unmarked(marked)
            if operation_of(value) == "template":
                value = list(value.recipe[1:])
            if isinstance(value, (dict, list)):
                pairs = pairs_of(value) if isinstance(value, dict) else enumerate(value)
                pending += [(f"{path}[{key!r}]", item) for key, item in pairs]
            elif type(value) in (str, int):
                found.setdefault(path, value)
        return found


Objects = dict[Levels, Described]


def objects_of(root: ModuleInstance) -> dict[Levels, Term]:
    """Return the body of each managed object, and of each module whose files are not here."""
    found = {}
    for module in root.inwards():
        around = [(each.call.address, each.key) for each in module.outwards() if each.call][::-1]
        for block in module.config.of_kind("resource", "module"):
            for key in () if module.config.modules.get(block.address) else module.keys_of(block):
                found[(*around, (block.address, key))] = term_at(module, block, (), key)
    return found


def with_first_indexes(address: Levels, body: Term) -> Levels:
    """Put 0 for the index of each unknown count: if the block has any object, it has that one."""
    blocks = [body.block, *body.module.calls_around()]
    return tuple((name, key if key is not SOME_KEY or "for_each" in block.body
                  else {"count": 0}.get(repetition_of(block)[-1]))
                 for (name, key), block in zip(address, reversed(blocks)))


def described(body: Term, is_sure: bool, stable: Collection[str]) -> Described:
    """Return an object as the files describe it. References count only to ``stable`` objects."""
    block, traits = body.block, {}
    arguments = {name: body.member(name).value
                 for name in block.body.keys() - {*META_ARGUMENTS, "providers", "version"}}
    for name, value in arguments.items():
        is_open = any(body.key is SOME_KEY or each.origin.name.rpartition(".")[0] not in stable
                      for each in unknowns_in(value))
        if unmarked(value) is not None:
            traits[name] = None if is_open else value_symbol(value)
    kind = type_and_name(block.address)[0] if block.kind == "resource" else (
        str(block.body.get("source")).partition("?")[0])
    return Described(kind, traits, arguments,
                     is_sure and body.key is not SOME_KEY and not body.module.doubt())


def kept_as(root: ModuleInstance, address: Levels, implied: Sequence[str] = ()) -> Optional[Levels]:
    """Return the address at which a configuration may still have an object, or None.

    Blocks of the ``implied`` kinds move between index 0 and no index without a moved block.
    """
    module: Optional[ModuleInstance] = root
    for at, (name, key) in enumerate(address):
        if module is None or module.config.incomplete:
            break
        block = module.config.blocks.get(name)
        if block is None:
            return None
        form = next((form for word, form in (("count", int), ("for_each", str))
                     if word in block.body), type(None))
        moves = block.kind in implied or implied and "enabled" in repetition_of(block)
        if moves and key in (None, 0) and form is not str:
            key = 0 if form is int else None
            address = (*address[:at], (name, key), *address[at + 1:])
        keys = module.instances(block)
        is_open = isinstance(keys, Unknown)
        if key is SOME_KEY:
            if form is not str or not keys:
                return None
        elif not isinstance(key, form) or not is_open and key not in keys:
            return None
        module = module.child(block, typical_key(block) if is_open or key is SOME_KEY else key)
    return address


def losses_between(old: Config, new: Config) -> tuple[list[str], list[Located]]:
    """Return the objects that an apply of ``new`` destroys after one of ``old``, and findings."""
    root, moves = root_instance(new), indexed_moves(new)
    sure, now = objects_of(root_instance(old)), objects_of(root)
    then, inputs = dict(sure), root.inputs
    is_module = not (backend_block(old) or any(each.source for each in inputs.variables.values())
                     or os.path.exists(os.path.join(inputs.directory, "terraform.tfstate")))
    # A module's callers choose its values, so the blocks that are off by default count too.
    for found, config in ((then, old), (now, new)) if is_module else ():
        blocks = {without_keys(levels_text(address)) for address in found}
        found.update((address, body)
                     for address, body in objects_of(reviewed_root(config, True)).items()
                     if without_keys(levels_text(address)) not in blocks)
    tool = tool_of(read_settings(os.path.join(inputs.directory, ".terraform.lock.hcl")).text)
    forgotten = forgotten_blocks(new, tool)
    stable = {"var", *map(levels_text, then.keys() & now.keys()),
              *filter(is_data, old.blocks.keys() & new.blocks.keys())}
    before: Objects = {}
    gone = []
    for first, body in then.items():
        start = with_first_indexes(first, body)
        address = moved_address(start, moves)
        if address in then and moved_address(address, moves) == address:
            address = start  # the real tools do not move an object onto another one
        implied = tool.moves_by_itself if address[-1] == start[-1] else ()
        kept = kept_as(root, address, implied)
        if first not in sure or body.key is SOME_KEY or body.module.doubt():  # it may have been off
            kept = kept or kept_as(reviewed_root(new, True), address, implied)
        before[kept or address] = described(body, first in sure, stable)
        if kept is None and not is_part(without_keys(levels_text(address)), forgotten):
            gone.append(address)
    after = {with_first_indexes(address, body): described(body, True, stable)
             for address, body in now.items()}
    return ([levels_text(address) for address in gone if before[address].is_sure],
            loss_findings(root, before, after, gone, {}))


def forgotten_blocks(config: Config, tool: Tool) -> list[str]:
    """Return what removed blocks take out of the state without destroying it."""
    return [scope.prefix + block_named(str(block.body.get("from")))
            for scope in scopes_in(config)
            for block in scope.config.of_kind("removed")
            if settings_of(block.body, "lifecycle").get("destroy", tool.destroys_removed) is False]


def planned_losses(way: WayBack) -> list[Located]:
    """Return the findings on what a plan destroys, by the same rules as for two revisions."""
    changes = [each for each in way.objects.values() if not is_data(each.address)]
    if whole_cause(way) or not any(each.action in DESTROYING for each in changes):
        return []
    written: Deps = {}  # the arguments that any block of a type sets; the others are the provider's
    for scope in scopes_in(way.facts.root.config):
        for block in scope.config.of_kind("resource"):
            written.setdefault(type_and_name(block.address)[0], set(NAMES)).update(block.body)
    before: Objects = {}
    after: Objects = {}
    for change in changes:
        kind = type_and_name(location_of(change.address).resource)[0]
        for found, side in ((before, change.before), (after, change.after)):
            if side:
                arguments = {name: value for name, value in side.items() if value and (
                    name in written.get(kind, ()) or name == ONLY_ONE.get(kind))}
                found[levels_in(change.address)] = Described(kind, {
                    name: essence_of(value) if is_known(value) else None
                    for name, value in arguments.items()}, arguments)
    replaced = {levels_in(each.address): (
        f"a change of {some(sorted(set(each.forced)))} forces that" if each.forced
        else "it " + HAPPENED.get(each.reason, "has replace_triggered_by"))
        for each in changes if each.action in DESTROYING[1:] and each.before}
    gone = [levels_in(each.address) for each in changes if each.action == "delete" and each.before]
    return loss_findings(way.facts.root, before, after, gone, replaced)


def renamed_objects(gone: Objects, came: Objects) -> dict[Levels, Levels]:
    """Pair objects that are destroyed with new ones that look like the same thing."""
    unknown = {(each.kind, name) for each in [*gone.values(), *came.values()]
               for name, trait in each.traits.items() if trait is None}

    def content(each: Described) -> Value:
        return frozenset(item
                         for item in each.traits.items() if (each.kind, item[0]) not in unknown)
    tests: list[Callable[[Levels, Described], Value]] = [
        lambda address, each: (content(each), each.label, address[1:], address[-1]),
        lambda address, each: (content(each), each.label, address[-1]),
        lambda address, each: (content(each), each.label, address[-1][0]),
        lambda address, each: each.label and (each.label, *map(each.traits.get, PLACES))]
    pairs: dict[Levels, Levels] = {}
    left = dict(came)
    for test in tests:
        groups: dict[Value, list[Levels]] = {}
        for address, each in reversed(left.items()):
            groups.setdefault((each.kind, test(address, each)), []).append(address)
        for address, each in gone.items():
            key = each.kind, test(address, each)
            if address not in pairs and key[1] and groups.get(key):
                pairs[address] = groups[key].pop()
                del left[pairs[address]]
    near: dict[Value, list[Levels]] = {}
    for address, each in left.items():
        near.setdefault(each.kind, []).append(address)
        near.setdefault((each.kind, address[-1][1]), []).append(address)
    scored = [(likeness(old, each, new, left[new]), old, new) for old, each in gone.items()
              if old not in pairs for new in near.get(
                  each.kind if len(near.get(each.kind, ())) <= MOST_COMPARED
                  else (each.kind, old[-1][1]), [])[:MOST_COMPARED]]
    for score, old, new in sorted(scored, key=lambda item: -item[0]):
        if score >= 0.5 and old not in pairs and new in left:
            pairs[old] = new
            del left[new]
    return pairs


def likeness(old: Levels, one: Described, new: Levels, other: Described) -> float:
    """Return the share of arguments in which two objects agree. Their addresses break ties."""
    names = [name for name in {**one.traits, **other.traits}
             if None not in (one.traits.get(name, ""), other.traits.get(name, ""))]
    both = [name for name in names if name in one.traits and name in other.traits]
    same = [name for name in both if one.traits[name] == other.traits[name]]
    is_sibling = [(name, type(key)) for name, key in old] == [(name, type(key))
                                                              for name, key in new]
    if one.label and other.label and one.label != other.label or is_sibling and same != names:
        return 0.0
    words = [set(re.findall(r"[^\W_]+", levels_text(side))) for side in (old, new)]
    share = 2 * len(same) / (len(names) + len(both)) if names else 1.0
    return share + len(words[0] & words[1]) / len(words[0] | words[1]) / 100


def fewest_moves(root: ModuleInstance, pairs: dict[Levels, Levels],
                 before: Objects) -> dict[Move, list[Levels]]:
    """Return the moved blocks that keep the objects, each as general as it can be."""
    found: dict[Move, list[Levels]] = {}
    under: dict[tuple[str, Value], list[Levels]] = {}
    for address in before:
        for level in {*address, *((name, None) for name, _ in address)}:
            under.setdefault(level, []).append(address)

    @functools.lru_cache(maxsize=None)
    def is_right(move: Move) -> bool:
        taken = move._replace(old=move.new, new=move.old)
        return not any(taken.of(each) for each in under.get(move.new[-1], ())) and all(
            pairs[each] == target if each in pairs else not kept_as(root, each)
            for each in under[move.old[-1]] if (target := move.of(each)))
    for old, new in pairs.items():
        *general, single = possible_moves(root, old, new)
        found.setdefault(next(filter(is_right, general), single), []).append(old)
    return found


def possible_moves(root: ModuleInstance, old: Levels, new: Levels) -> Iterator[Move]:
    """Yield the moved blocks that take an object to a new address, the most general first."""
    for cut in reversed(range(min(len(old), len(new)))):
        source, target = old[:len(old) - cut], new[:len(new) - cut]
        if old[len(source):] != new[len(target):] or cut and kept_as(root, source):
            continue
        shared = 0
        while shared < min(len(source), len(target)) - 1 and source[shared] == target[shared]:
            shared += 1
        home = term_of(root, levels_text(target[:shared + 1]))
        is_own = home and not is_downloaded(home.block.spot)
        is_whole = source[-1][1] == target[-1][1] and not term_of(root, levels_text(source))
        for start in (shared, 0) if is_own else (0,):
            names = tuple(name for name, _ in source[:start])
            if is_whole:
                yield Move(names, *(with_last_key(each[start:], None) for each in (source, target)))
            yield Move(names, source[start:], target[start:])


def shifted_objects(before: Objects, after: Objects
                    ) -> Iterator[tuple[list[Levels], list[tuple[Levels, Levels]]]]:
    """Yield the objects under a count whose elements shift, and the (old, new) place of each."""
    rows: dict[tuple[Levels, Levels], list[Levels]] = {}
    for address in {**before, **after}:
        for at, (_, key) in enumerate(address):
            if isinstance(key, int):
                rows.setdefault((with_last_key(address[:at + 1], None), address[at + 1:]),
                                []).append(address)
    for row in rows.values():
        old, shifts = [each for each in row if each in before], []
        if not old or len(old) == len([each for each in row if each in after]):
            continue
        then, now = ({each: side[each].details() for each in row if each in side}
                     for side in (before, after))
        for name in sorted(then[old[0]]):
            places = {then[each].get(name): each for each in old}
            if len(places) == len(old) and None not in places:  # this detail tells them apart
                for each, details in now.items():
                    trait = details.get(name)
                    source = places.get(trait)
                    if source and (source not in now or now[source].get(name) not in (trait, None)):
                        shifts.append((source, each))
        if shifts:
            yield old, [*dict.fromkeys(shifts)]


def loss_findings(root: ModuleInstance, before: Objects, after: Objects, gone: list[Levels],
                  replaced: dict[Levels, str]) -> list[Located]:
    """Report renamed objects, shifted lists and lost data. A removed block means it is intended."""
    def finding(rule: str, lost: Sequence[Levels], other: Levels, told: str, fix: str,
                place: Levels) -> Located:
        holders = [levels_text(each)
                   for each in lost if re.fullmatch(HOLDING_DATA, before[each].kind)]
        if holders:
            told += f" The data in {some(holders, 3)} would be lost."
        if not any(before[each].is_sure for each in lost):
            told += " That holds only where it exists, which the files do not tell."
        return nearest_spot(root, place), Finding(
            rule, "error" if holders else "warning", levels_text(lost[0]), levels_text(other),
            told, fix)
    intended = [".".join([*move.home, levels_text(move.old)])
                for move in moves_in(root.config, "removed")] if gone else []
    gone = [each for each in gone if not is_part(without_keys(levels_text(each)), intended)]
    pairs = renamed_objects({each: before[each] for each in gone},
                            {address: each
                             for address, each in after.items() if address not in before})
    found, told = [], set(pairs)
    looks = Counter((each[:-1], before[each].look) for each in pairs)
    for move, lost in fewest_moves(root, pairs, before).items():
        old, new = (levels_text(side, "[KEY]") for side in (move.old, move.new))
        what = "it" if len(lost) == 1 else f"its {len(lost)} objects"
        if "[KEY]" in old + new:
            what += ". Put in the key, which the files do not tell"
        elif "module." in move.old[-1][0] and old.removesuffix("[0]") == new.removesuffix("[0]"):
            what += ". OpenTofu 1.11 makes this move by itself, but Terraform does not"
        elif len(lost) == 1 and looks[lost[0][:-1], before[lost[0]].look] > 1:
            what += ". Other objects look the same from here, so check that this is the right pair"
        found.append(finding(
            "renamed", lost, pairs[lost[0]], f"{old} is destroyed, and {new} is created."
            f" If that is a rename, a moved block in this file keeps {what}.",
            f"moved {{\n  from = {old}\n  to   = {new}\n}}", pairs[lost[0]][:len(move.home) + 1]))
    unpaired = set(gone) - told
    for row, shifts in shifted_objects({each: before[each] for each in before if each not in told},
                                       after):
        lost = [each for each in row if each in unpaired]
        what = (f"{some([*map(levels_text, lost)], 3)} is destroyed, but the element that left the"
                f" list is {levels_text(shifts[0][1])}") if lost else (
            f"The elements of {without_keys(levels_text(row[0]))} shift, which can replace objects")
        told.update(lost)
        steps = [f"{levels_text(new)} gets the values of {levels_text(old)}" for old, new in shifts]
        found.append(finding(
            "index-shift", lost or [shifts[0][0]], shifts[0][1], f"{what}. {some(steps, 3)}.",
            "First change count to for_each, with a moved block for each index. Then edit the"
            " list.", row[0]))
    groups: dict[tuple[str, str], list[Levels]] = {}
    for each in [*gone, *replaced]:
        if each not in told and re.fullmatch(HOLDING_DATA, before[each].kind):
            groups.setdefault((without_keys(levels_text(each)), replaced.get(each, "")),
                              []).append(each)
    for (block, reason), lost in groups.items():
        how = f"is replaced, because {reason}" if reason else "is destroyed"
        fix = 'write "# minigraph:ignore REASON" above the block.' if term_of(root, block) else (
            f"say so:\nremoved {{\n  from = {block}\n  lifecycle {{ destroy = true }}\n}}")
        found.append(finding("data-loss", lost, (), f"{levels_text(lost[0])} {how}.",
                             f"If you mean it and have a backup, {fix}", lost[0]))
    return found


def nearest_spot(root: ModuleInstance, address: Levels) -> Spot:
    """Return the place of an object's block, or of the nearest module call in the user's files."""
    found = [term_of(root, levels_text(address[:size])) for size in range(len(address), 0, -1)]
    return own_spot([*(each.block.spot for each in found if each),
                     Spot(next(iter(root.config.sources), ""), -1)])


# --- reviewing directories ------------------------------------------------------------
# A "# minigraph:ignore REASON" comment silences a block that begins on the same line or the next.

IGNORE = r"(#|//)\s*minigraph:ignore\b"


class Reviewed(NamedTuple):
    """The result of a review: findings, how many resources were checked, and errors in files."""

    findings: list[Finding]
    checked: int
    problems: list[Diagnostic]
    missing: int = 0  # how many modules were not checked, as their files are missing
    destroyed: tuple[str, ...] = ()  # the objects that a change destroys
    data_sources: int = 0  # how many of the checked blocks are data sources


def file_and_line(spot: Spot, config: Config) -> tuple[str, int]:
    """Return the file and the line of a spot. It is 0 in a plan's JSON, or if a block is gone."""
    if spot.file not in config.sources or spot.at < 0:
        return os.path.basename(spot.file), 0
    return spot.file, place_of(spot, config.sources[spot.file]).line


def ignored_lines(causes: Causes, config: Config) -> dict[tuple[str, int], tuple[str, int]]:
    """Map each silenced (file, line) to the (file, line) of its minigraph:ignore comment."""
    found = {}
    for file, text in config.sources.items():
        lines = text.split("\n") if "minigraph:ignore" in text else ()
        for number, line in enumerate(lines, 1):
            if re.search(IGNORE, line) and not file.endswith(".json"):
                found[file, number] = found[file, number + 1] = (file, number)
    for scope in causes.scopes.values():
        for block in scope.config.blocks.values():
            if "minigraph:ignore" in str(block.body.get("//", "")):
                place = file_and_line(block.spot, config)
                found[place] = place
    return found


def reading_errors(config: Config) -> list[Diagnostic]:
    """Return the errors that were found while reading a configuration and its modules."""
    problems = [item for scope in scopes_in(config) for item in scope.config.problems]
    return placed(errors_among(problems), config.sources)


def review_config(config: Config, losses: Sequence[Located] = ()) -> Reviewed:
    """Run the checks in LOOKS, and return the findings that no minigraph:ignore silences.

    A loop is an error. A missing dependency is usually a warning, and ``gaps`` decides what counts
    as one. A depends_on that is redundant or delays a data source is a note, shown only with -all.
    ``losses`` are the findings on what a change destroys, which a comment can silence too.
    """
    deps, causes = config_graph(config)
    survey, ignored = Survey(deps, causes), ignored_lines(causes, config)
    starts = {file_and_line(block.spot, config) for scope in causes.scopes.values() if ignored
              for block in scope.config.blocks.values()}
    found = []
    # A comment on what holds data may acknowledge a loss that only -since or -plan can see.
    holders = survey.of_type(HOLDING_DATA) if ignored else []
    used = {ignored.get(file_and_line(nearest_spot(survey.root, levels_in(node)), config))
            for node in holders}
    for spot, finding in itertools.chain(losses, *(look(survey) for look in LOOKS)):
        file, line = file_and_line(spot, config)
        above = [each for each in starts if each[0] == file and each[1] <= line]
        silenced = ignored.get((file, line)) or ignored.get(max(above, default=(file, line)))
        if silenced and finding.rule != "loop":
            used.add(silenced)
        elif finding.level != IMPLIED and (finding.rule == "loop" or not is_downloaded(spot)):
            found.append(finding._replace(file=file, line=line))
    for file, line in sorted(set(ignored.values()) - used):
        if not os.path.dirname(file):  # modules get this check when they are reviewed themselves
            found.append(Finding(
                "unused-ignore", "warning", "", "", "minigraph:ignore has no finding to silence.",
                "Remove this comment.", file, line))
    return Reviewed(found, len(survey.uses), reading_errors(config),
                    len(causes.missing), (), sum(map(is_data, survey.uses)))


def from_outside(item: Diagnostic, directory: str) -> Diagnostic:
    """Return the diagnostic with ``directory`` prepended to its file path."""
    if item.place is None:
        return item._replace(summary=f"{directory}: {item.summary}")
    file = os.path.normpath(os.path.join(directory, item.place.file))
    return item._replace(place=item.place._replace(file=file))


def alike(findings: Iterable[Finding]) -> list[list[Finding]]:
    """Group findings that have the same fix or the same cause, so they can be shown together."""
    blocks: dict[tuple[str, int, str, str, str], list[Finding]] = {}
    for item in findings:
        mended = item.file, item.line, item.level, item.address, item.fix
        blocks.setdefault(mended, []).append(item)
    groups: dict[tuple[str, ...], list[Finding]] = {}
    for (file, _, level, address, _), found in blocks.items():
        lacks = [f"{item.needs} {item.message.partition('. ')[2]}" for item in found]
        own = "" if found[0].rule == "hidden-dependency" else address
        module = os.path.dirname(file)
        groups.setdefault((module, level, found[0].rule, own, *sorted(lacks)), []).extend(found)
    return list(groups.values())


def review(directories: Iterable[str], load: Callable[[str], Config] = load_config) -> Reviewed:
    """Review each directory, and return the findings without duplicates, most severe first."""
    return merged_reviews((directory, review_config(load(directory))) for directory in directories)


def merged_reviews(results: Iterable[tuple[str, Reviewed]]) -> Reviewed:
    """Return the reviews of several directories as one."""
    findings: dict[tuple[str, int, str, str], Finding] = {}
    problems, modules, destroyed = [], {}, []
    for directory, result in results:
        modules[directory] = result  # a module counts once, even if several units run it
        destroyed += [*result.destroyed]
        problems += [from_outside(item, directory) for item in result.problems]
        for finding in result.findings:
            file = os.path.normpath(os.path.join(directory, finding.file))
            pair = f"{module_of(finding.address)[1]} {module_of(finding.needs)[1]}"
            pair += finding.message if finding.rule in ("renamed", "data-loss") else ""
            key = file, finding.line, finding.rule, pair
            findings.setdefault(key, finding._replace(file=file))
    order = sorted(findings.values(),
                   key=lambda item: (LEVELS.index(item.level), item.file, item.line, item))
    return Reviewed(order, sum(each.checked for each in modules.values()),
                    [*dict.fromkeys(problems)], sum(each.missing for each in modules.values()),
                    tuple(destroyed), sum(each.data_sources for each in modules.values()))


# --- Terragrunt units -----------------------------------------------------------------
# app/terragrunt.hcl: dependency "vpc" { config_path = "../vpc" }  ->  ("vpc", Cause(...))

UNIT, UNITS = "terragrunt.hcl", "terragrunt.stack.hcl"
GENERATED = ".terragrunt-stack"  # where Terragrunt puts the units of a terragrunt.stack.hcl
TAKING_VARIABLES = ["apply", "console", "destroy", "import", "plan", "push", "refresh"]


class UnitFile(Evaluator):
    """Evaluates a file of Terragrunt: a unit's own, one that it includes, or one that it reads."""

    def __init__(self, path: str, unit: "Unit", directory: str,
                 body: Optional[Body] = None) -> None:
        super().__init__(work=unit.work)
        self.path, self.unit = path, unit
        self.directory = directory  # what get_terragrunt_dir() returns
        self.settings = read_settings(path)
        self.body = self.settings.body if body is None else body
        self.locals = {name: value for found in nested_blocks(self.settings.body, "locals")
                       for name, value in found.body.items()}
        self.names = unit.names
        unit.asked.add(path)

    def resolve(self, part: Part) -> Value:
        """Return the value of a reference. The outputs of a dependency are not in the files."""
        assert isinstance(part, Reference)
        root, name, *steps = (*part.whole, None) if len(part.whole) == 1 else part.whole
        if root in self.names:
            return follow(self.names[root], part.whole[1:])
        if root == "local" and name in self.locals:
            return follow(self.local(name), steps)
        if root == "include" and "" in self.unit.included:
            return follow(self.unit.included[""].exposed(), part.whole[1:])
        if root == "include" and name in self.unit.included:
            return follow(self.unit.included[name].exposed(), steps)
        return Unknown(origin=Origin(part.text, "only Terragrunt knows"))

    def local(self, name: str) -> Value:
        """Return a local value."""
        return self.work.remembered(self, f"local.{name}",
                                    partial(self.compute, tree_of(self.locals[name])))

    def value(self, written: Value) -> Value:
        """Return the value of something that is written in the file."""
        if isinstance(written, dict) and not any("{" in name for name in written):
            return {name: self.value(item) for name, item in written.items()}
        value = value_or_unknown(self.path, partial(self.compute, tree_of(written)))
        return None if isinstance(value, Null) else value

    def exposed(self) -> Value:
        """Return the file as read_terragrunt_config() and include.NAME show it."""
        def section(name: str) -> Value:
            if self.settings.problem or name not in ("locals", "inputs") or (
                    name == "inputs" and "include" in self.body):
                return UNKNOWN
            if name == "locals":
                return {local: self.local(local) for local in self.locals}
            return self.value(self.body.get(name))
        return LazyObject(self.path, lambda name: self.work.remembered(
            self, name, partial(section, name)))

    def apply(self, name: str, values: list[Value]) -> Value:
        """Call a function. Few files need all of Terragrunt's, so the rows are made on demand."""
        if name in UNIT_FUNCTIONS:
            row = UNIT_FUNCTIONS[name]
            self.functions[name] = row._replace(run=partial(row.run, self))
        elif name not in FUNCTIONS and "file" not in self.functions:
            files = Files(os.path.dirname(self.path), self.unit.top)
            files.asked, files.work_tree = self.unit.asked, files.top
            self.functions.update(files.functions())
        return super().apply(name, values)

    def parent_directory(self, *label: str) -> str:
        """Return the directory of the included file that path_relative_to_include() means."""
        included = self.unit.included
        if self in included.values():
            return os.path.dirname(self.path)
        if self is not self.unit.own or not included:
            return self.directory
        file, = [included[label[0]]] if label else included.values()
        return os.path.dirname(file.path)

    def in_parent_folders(self, name: str = UNIT, *fallback: str) -> str:
        """Return the result of find_in_parent_folders()."""
        place = self.directory
        while place != os.path.dirname(place):
            place = os.path.dirname(place)
            path = os.path.normpath(os.path.join(place, name))
            if self.unit.top in REVISIONS:
                REVISIONS[self.unit.top].fetch(path)
            if os.path.exists(path):
                return path
            self.unit.asked.add(path)  # if a change has deleted it, another file is found now
        require(fallback, "a file of this name")
        return fallback[0]

    def other_file(self, name: str, *default: Value) -> Value:
        """Return the result of read_terragrunt_config()."""
        path = os.path.normpath(os.path.join(self.directory, name))
        path = os.path.join(path, UNIT) if os.path.isdir(path) else path
        if not os.path.exists(self.unit.readable.path(path)):
            return default[0]
        if path not in self.unit.read:
            self.unit.read[path] = UnitFile(path, self.unit, os.path.dirname(path))
        return self.unit.read[path].exposed()

    def environment(self, name: str, *default: str) -> Value:
        """Return the result of get_env(). A variable of the environment may hold a secret."""
        if name in os.environ:
            return Sensitive(os.environ[name])
        return default[0] if default else Unknown(STRING, Origin(f"${name}", "is not set"))


UNIT_FUNCTIONS = {  # each gets the UnitFile first; run_cmd() and its like are never run
    "find_in_parent_folders": Function("string? string?", STRING, UnitFile.in_parent_folders),
    "get_env": Function("string string?", STRING, UnitFile.environment),
    "get_original_terragrunt_dir": Function("", STRING, lambda file: file.unit.directory),
    "get_parent_terragrunt_dir": Function("string?", STRING, UnitFile.parent_directory),
    "get_path_from_repo_root": Function(
        "", STRING, lambda file: os.path.relpath(file.directory, file.unit.top)),
    "get_path_to_repo_root": Function(
        "", STRING, lambda file: os.path.relpath(file.unit.top, file.directory)),
    "get_repo_root": Function("", STRING, lambda file: file.unit.top),
    "get_terraform_commands_that_need_vars": Function("", STRINGS, lambda file: TAKING_VARIABLES),
    "get_terragrunt_dir": Function("", STRING, lambda file: file.directory),
    "mark_as_read": Function("string", STRING,
                             lambda file, name: file.unit.readable.path(name) and name),
    "path_relative_from_include": Function("string?", STRING, lambda file, *label: os.path.relpath(
        file.parent_directory(*label), file.directory)),
    "path_relative_to_include": Function("string?", STRING, lambda file, *label: os.path.relpath(
        file.directory, file.parent_directory(*label))),
    "read_terragrunt_config": Function("string nullable?", ANY, UnitFile.other_file),
    "read_tfvars_file": Function("string", STRING, lambda file, name: encode_json(constant_value(
        read_settings(file.unit.readable.path(name)).body or UNKNOWN)))}


class Need(NamedTuple):
    """A dependency of a stack, as far as the files tell."""

    target: Value  # a directory or a StateName; either may be partly unknown
    cause: Cause
    is_sure: bool = True  # False if a condition that is not known can switch it off


class Unit:
    """A unit of Terragrunt. ``files`` has its own file first, then those that it inherits from."""

    def __init__(self, directory: str, top: str = "", path: str = "", values: Value = None) -> None:
        self.directory, self.work = directory, Work(MAX_STEPS)
        self.readable = Files(directory, top or outermost_settings(directory))
        self.top, self.asked = self.readable.top, self.readable.asked
        beside = os.path.join(directory, "terragrunt.values.hcl")
        if values is None and os.path.isfile(beside):
            values = constant_value(read_settings(beside).body)
        self.names: Document = {} if values is None else {"values": values}
        self.included: dict[str, UnitFile] = {}  # by label
        self.deep: set[UnitFile] = set()  # the includes with merge_strategy = "deep"
        self.read: dict[str, UnitFile] = {}  # by path
        self.unread: list[Cause] = []  # the places that name a file which we cannot read
        self.own = UnitFile(path or os.path.join(directory, UNIT), self, directory)
        self.files = [self.own]
        body = self.own.body
        for labels, settings, place in nested_blocks(body, "include", 1) or (
                nested_blocks(body, "include")):
            name = unmarked(self.own.value(settings.get("path")))
            if not isinstance(name, str) or not os.path.isfile(
                    name := os.path.normpath(os.path.join(directory, name))):
                self.unread.append(self.cause(self.own, "include.path", (*place, "path")))
                continue
            file = self.included["".join(labels)] = UnitFile(name, self, directory)
            if settings.get("merge_strategy") == "deep":
                self.deep.add(file)
            if settings.get("merge_strategy") != "no_merge":
                self.files.insert(1, file)  # a later include overrides an earlier one

    def cause(self, file: UnitFile, argument: str, path: Path) -> Cause:
        """Return an argument as it is written, with its place."""
        spot = spot_inside(Block("", "", file.body, Spot(file.path)), path)
        return Cause(argument, written_text(written_part(file.body, path)[0]), spot)

    def setting(self, block: str, name: str) -> Value:
        """Return an argument of a block such as ``terraform``, from the first file that has it."""
        for file in self.files:
            settings = settings_of(file.body, block) if block else file.body
            if name in settings:
                return file.value(settings[name])
        return None

    def labelled(self, kind: str) -> dict[str, list[tuple[UnitFile, Nested]]]:
        """Return the blocks of a type by their label, with more than one only in a deep merge."""
        found: dict[str, list[tuple[UnitFile, Nested]]] = {}
        for file in self.files:
            for block in nested_blocks(file.body, kind, 1):
                if block.labels[0] not in found or file in self.deep:
                    found.setdefault(block.labels[0], []).append((file, block))
        return found

    def needs(self) -> Iterator[Need]:
        """Yield the directories that the unit names as dependencies."""
        yield from (Need(UNKNOWN, cause) for cause in self.unread)
        for label, blocks in self.labelled("dependency").items():
            enabled = next((unmarked(file.value(block.body["enabled"])) for file, block in blocks
                            if "enabled" in block.body), True)
            file, block = max(blocks, key=lambda each: "config_path" in each[1].body)
            cause = self.cause(file, f"dependency.{label}.config_path",
                               (*block.path, "config_path"))
            if enabled not in (False, "false"):
                yield self.need(file.value(block.body.get("config_path")), cause, is_known(enabled))
        for file in self.files:
            for _, settings, place in nested_blocks(file.body, "dependencies"):
                paths = file.value(settings.get("paths", []))
                for number, path in enumerate(paths if isinstance(paths, list) else [UNKNOWN]):
                    yield self.need(path, self.cause(
                        file, "dependencies.paths", (*place, "paths", number)), True)

    def need(self, path: Value, cause: Cause, is_sure: bool) -> Need:
        """Return the dependency on a path, which may name a unit's directory or its file."""
        if not isinstance(unmarked(path), str):
            return Need(unmarked(path) or UNKNOWN, cause, is_sure)
        target = os.path.normpath(os.path.join(self.directory, unmarked(path)))
        if isinstance(path, str):
            cause = cause._replace(text=os.path.relpath(target, self.directory))
        return Need(os.path.dirname(target) if target.endswith(".hcl") else target, cause, is_sure)

    @functools.cached_property
    def module(self) -> str:
        """The directory of the module that the unit runs, or "" if that module is not here."""
        source = unmarked(self.setting("terraform", "source"))
        if source is None:
            return os.path.dirname(self.own.path)
        # A condition may choose between a remote source and a local one.
        for each in source.recipe[2:] if operation_of(source) == "?" else [source]:
            if isinstance(each, str):
                place = os.path.normpath(os.path.join(self.directory, each.replace("//", "/")))
                if os.path.isdir(place):
                    return place
        return ""

    def is_excluded(self) -> Value:
        """Return whether an apply of all units leaves this one out. The answer may be unknown."""
        actions = self.setting("exclude", "actions")
        if isinstance(actions, list) and any(
                action in actions for action in ("all", "all_except_output", "apply")):
            return unmarked(self.setting("exclude", "if"))
        return unmarked(self.own.value(self.own.body.get("skip")))

    @functools.cached_property
    def generated(self) -> dict[str, Optional[str]]:
        """The files that ``generate`` blocks write, with None for those that we cannot compute."""
        found: dict[str, Optional[str]] = {}
        for label, ((file, block), *_) in self.labelled("generate").items():
            settings = as_map(file.value(block.body))
            name = settings["path"] if isinstance(settings.get("path"), str) else f"{label}.tf"
            is_kept = settings.get("if_exists") == "skip" and (
                os.path.exists(os.path.join(self.module, name)))
            if re.search(rf"({CONFIG_FILE}|\.tfvars(\.json)?)\Z", name) and not is_kept and (
                    settings.get("disable") is not True and "/" not in name.removeprefix("./")):
                found[name.removeprefix("./")] = generated_text(name, settings.get("contents"))
        return found

    @property
    def uncomputed(self) -> list[str]:
        """The generated configuration files whose content we cannot compute."""
        return [name for name, text in self.generated.items()
                if text is None and ".tfvars" not in name]

    def inputs(self, options: Sequence[tuple[str, str]] = ()) -> Inputs:
        """Return what the unit gives its module. Terragrunt passes ``inputs`` as TF_VAR_NAME."""
        inputs = Inputs(self.directory, self.top)
        inputs.files.directory, inputs.files.asked = self.module or self.directory, self.asked
        inputs.files.roots.add(inputs.files.directory)
        inputs.generated = {name: text for name, text in self.generated.items() if text}
        if self.module not in ("", self.directory) and os.path.isdir(self.directory):
            inputs.generated.update(read_directory(self.directory, Config({}), ""))
            inputs.files.overlay = self.directory
        inputs.files.made = [str(file.value(block.body.get("path")))
                             for (file, block), *_ in self.labelled("generate").values()]
        if self.unread:
            inputs.give_up("may be set in an included file that minigraph cannot read")
        for file in reversed(self.files):
            self.add_inputs(inputs, file)
        extra = self.variable_options()
        inputs.add_usual([*(extra or ()), *options])
        if extra is None or any(".tfvars" in name for name in self.generated):
            kept = {name: given for name, given in inputs.variables.items()
                    if given.source in inputs.chosen}
            inputs.give_up("Terragrunt may set in a way that minigraph cannot follow")
            inputs.variables = kept
        return inputs

    def add_inputs(self, inputs: Inputs, file: UnitFile) -> None:
        """Add the ``inputs`` of one file."""
        name, written = os.path.relpath(file.path, self.directory), file.body.get("inputs", {})
        inputs.sources[name] = file.settings.text
        spot = spot_inside(Block("", "", file.body, Spot(name)), ("inputs",))
        value = UNKNOWN if file.settings.problem else file.value(written)
        for table in value.recipe[1:] if operation_of(value) == "merge" else [value]:
            if not isinstance(table, dict):
                inputs.give_up(f"may be among the inputs in {name} that only Terragrunt knows")
            for key, item in as_map(table).items():
                if self.deep and key in inputs.variables and isinstance(item, (list, dict)):
                    item = Unknown(origin=Origin(f"var.{key}", "Terragrunt merges from two files"))
                block = Block(name, "file", as_map(written), spot)
                inputs.variables[key] = Given(item, name, True, block)

    def variable_options(self) -> Optional[list[tuple[str, str]]]:
        """Return the files of variables in ``extra_arguments``, or None if it sets more."""
        found = []
        blocks = {block.labels: as_map(file.value(block.body)) for file in reversed(self.files)
                  for block in nested_blocks(settings_of(file.body, "terraform"),
                                             "extra_arguments", 1)}
        for settings in blocks.values():
            if isinstance(settings.get("commands"), list) and not any(
                    name in settings["commands"] for name in ("plan", "apply")):
                continue
            words = leaves_of(settings.get("arguments", []))
            names = leaves_of([settings.get(f"{how}_var_files", [])
                               for how in ("required", "optional")])
            if not all(isinstance(each, str) for each in names) or any(
                    "-var" in comparable_text(word) for word in words) or any(
                    name.startswith("TF_VAR_") for name in as_map(settings.get("env_vars"))):
                return None
            paths = [os.path.normpath(os.path.join(self.directory, name)) for name in names]
            self.asked.update(paths)
            found += [("var-file", os.path.relpath(path, self.directory)) for path in paths
                      if not read_settings(path).problem]
        return found


def outermost_settings(directory: str) -> str:
    """Return the highest directory above a unit that has .hcl files. Without git, it is the top."""
    top = directory
    while directory != os.path.dirname(directory):
        with suppress(OSError):
            top = directory if any(name.endswith(".hcl") for name in os.listdir(directory)) else top
        directory = os.path.dirname(directory)
    return top


def written_text(written: Value) -> str:
    """Return an argument as it is written, on one line."""
    return without_credentials(" ".join(written.split())) if isinstance(written, str) else "..."


def generated_text(name: str, contents: Value) -> Optional[str]:
    """Return a generated file, or None. An unknown piece in a string stays an unknown value."""
    text = re.sub(SYMBOL, "${uuid()}", comparable_text(contents))
    try:
        if isinstance(contents, Sensitive) or ".tfvars" in name:
            return None
        blocks = read_json(text) if name.endswith(".json") else read_native(text, name)
        is_valid = all(node.kind != "invalid" for node in nodes_in(tree_of(blocks)))
        return text if is_valid and contents is not None else None
    except (SyntaxProblem, RecursionError):
        return None


def unit_in(directory: str) -> Optional[Unit]:
    """Return the unit whose directory this is, or None."""
    place = os.path.abspath(directory)
    for path in (os.path.join(place, name) for name in (f"{UNIT}.json", UNIT)):
        if os.path.isfile(path) and ".terragrunt-cache" not in place:
            return Unit(place, path=path)
    return None


def units_made(stack: Unit, above: tuple[str, ...] = ()) -> Iterator[Unit]:
    """Yield the units that a terragrunt.stack.hcl generates. ``stack`` evaluates that file."""
    file, made = stack.own, []
    for kind in ("unit", "stack"):
        for labels, body, path in nested_blocks(file.body, kind, 1):
            name = file.value(body.get("path"))
            hidden = "" if file.value(body.get("no_dot_terragrunt_stack")) is True else GENERATED
            place = os.path.normpath(os.path.join(
                stack.directory, hidden, name if isinstance(name, str) else labels[0]))
            stack.names.setdefault(kind, {})[labels[0]] = {"path": place, "name": labels[0]}
            made.append((kind, labels[0], body, path, place))
    for kind, label, body, path, place in made:
        name, source = UNIT if kind == "unit" else UNITS, file.value(body.get("source"))
        own = os.path.normpath(os.path.join(os.path.dirname(file.path), str(source), name))
        own = own if os.path.isfile(own) else os.path.join(place, name)  # it may be generated
        unit = Unit(place, stack.top, own, file.value(body.get("values", {})))
        unit.asked |= stack.asked
        unit.read.update(stack.read, **{file.path: file})
        if not os.path.isfile(own) or own in above or len(above) > MAX_STACK_FILES:
            unit.files.clear()
            unit.unread.append(stack.cause(file, f"{kind}.{label}.source", (*path, "source")))
        elif kind == "stack" and not unit.own.settings.problem:
            yield from units_made(unit, (file.path, *above))
            continue
        if "autoinclude" in body:
            unit.files.insert(0, UnitFile(file.path, stack, stack.directory,
                                          settings_of(body, "autoinclude")))
        yield unit


# --- the order of many stacks ---------------------------------------------------------
# app reads the state of vpc  ->  StackOrder({"app": {"vpc"}, "vpc": set()}, causes, ...)

# A state is identified by its backend type and location: ("s3", "my-bucket", "vpc.tfstate").
# An unknown piece of a name is written as WILDCARD.
StateName = tuple[str, ...]
STATE_NAMES = {  # for each backend type, the arguments that identify a state
    "azurerm": ("storage_account_name", "container_name", "key"), "consul": ("path",),
    "cos": ("bucket", "prefix", "key"), "gcs": ("bucket", "prefix"), "http": ("address",),
    "kubernetes": ("namespace", "secret_suffix"), "local": ("path",),
    "oss": ("bucket", "prefix", "key"), "pg": ("conn_str", "schema_name"),
    "remote": ("organization", "workspaces"), "s3": ("bucket", "key")}
READERS = ("data.terraform_remote_state.", "data.tfe_outputs.")
TOOL_FOLDERS = ("node_modules", ".git", ".terraform", ".venv", ".terragrunt-cache", GENERATED)
SAMPLES = lazy_pattern(r"(^|/)(examples?|tests|\.[^/]+)(/|$)")  # only a unit is a stack in there
# A module in a matching directory counts as a test or shared code, unless it has a backend.
NO_STACK = lazy_pattern(r"(modules?|(^|/)test)(/|$)")
# A file can affect the order of stacks only if its text matches this pattern.
DECIDING = lazy_pattern(
    r'^\s*(terraform|module|locals|variable)\b|"(terraform|module|locals|variable)"\s*:'
    r'|terraform_remote_state|tfe_outputs', re.MULTILINE)
WORKING = lazy_pattern(
    r'^\s*(resource|data|module|output)\b|"(resource|data|module|output)"\s*:', re.MULTILINE)
ELSEWHERE = "These stacks read a state that no stack here writes, so edges may be missing"
UNDETERMINED = "These stacks have a dependency that cannot be determined from the files"
LIKELY = "These edges are likely, but the files do not prove them"
EXCLUDED = "These stacks are left out, because Terragrunt excludes them"
DANGLING = "These stacks name a dependency that is no unit here"


class StackOrder(NamedTuple):
    """The order of several stacks. A stack is a directory that is applied on its own."""

    deps: Deps
    causes: Causes
    files: Config  # source texts and errors, used to show the file and line of each cause
    notes: dict[str, list[str]]  # notes for the user, as lines grouped by heading
    directories: "Directories"


def state_name(kind: Value, settings: Value, directory: str) -> StateName:
    """Return which state a backend or data source uses."""
    kind, found = name_pattern(kind), {**as_map(unmarked(settings))}
    spaces = settings_of(found, "workspaces")
    found["workspaces"] = spaces.get("name") or name_pattern(spaces.get("prefix")).rstrip(
        WILDCARD) + WILDCARD
    if kind == "local" and isinstance(settings, dict):
        path = name_pattern(found.get("path") or "terraform.tfstate")
        found["path"] = path if path.startswith(WILDCARD) else (
            os.path.normpath(os.path.join(directory, path)))
    kind = "remote" if kind == "cloud" else kind
    return (kind, *(name_pattern(found.get(name)).rstrip("/")
                    for name in STATE_NAMES.get(kind, ("",))))


class Backend(NamedTuple):
    """Where a stack may keep its state."""

    state: StateName
    workspaces: str = ""  # how the names of its other workspaces begin, such as "env:/"

    def keeps(self, read: StateName) -> bool:
        """Return whether the files say that a state is kept here."""
        own, name = self.state[-1], read[-1]
        if self.workspaces and name.startswith(self.workspaces):
            name = name[len(self.workspaces):].partition("/")[2] if self.state[0] == "s3" else ""
        return name in (own, "") and WILDCARD not in name and self.is_near(read)

    def may_keep(self, read: StateName) -> bool:
        """Return whether a state could be kept here, depending on what is not known."""
        return WILDCARD in (read[0], self.state[0]) or (
            self.is_near(read) and may_be_same(self.state[-1], read[-1]))

    def is_near(self, read: StateName) -> bool:
        """Return whether a state can be of this type and in this bucket or organization."""
        return read[0] == self.state[0] and all(map(may_be_same, self.state[:-1], read))


def backend_from(kind: Value, settings: Value, directory: str) -> Backend:
    """Return the backend that a block with these settings configures."""
    prefix = settings_of(as_map(settings), "workspaces").get("prefix")
    if kind == "s3":
        prefix = f"{as_map(settings).get('workspace_key_prefix', 'env:')}/"
    return Backend(state_name(kind, settings, directory), prefix if isinstance(prefix, str) else "")


def states_read(module: ModuleInstance, block: Block, directory: str) -> Iterator[Need]:
    """Yield the state that each instance of a data source reads."""
    instances = module.instances(block)
    rounds = [module.bound_in(block, key) for key in module.keys_of(block)]
    if operation_of(instances) == "?" and "for_each" in block.body and all(
            isinstance(each, (dict, list)) for each in instances.recipe[2:]):
        rounds = [{"each": {"key": key if isinstance(key, str) else item, "value": item}}
                  for each in instances.recipe[2:] for key, item in pairs_of(each)]
    for bound in rounds:
        body = {name: value_or_unknown(name, partial(module.compute, tree_of(written), bound))
                for name, written in block.body.items()}
        path: Path = ("workspace",)
        if block.address.startswith("data.tfe_outputs."):
            settings = {**body, "workspaces": {"name": body.get("workspace")}}
            state = state_name("remote", settings, directory)
        else:
            state = state_name(body.get("backend"), body.get("config", {}), directory)
            path = ("config", STATE_NAMES.get(state[0], ("",))[-1])
        value = written_part(body, path)[0]
        text = as_map(value).get("name", value)
        if not isinstance(text, str):
            written, rest = written_part(block.body, path)
            path, text = path[:1] if rest else path, as_map(written).get("name", written)
            if rest and tree_of(written).kind != "reference":  # it may hold credentials too
                text = "(computed)"
        cause = Cause(f"{block.address}.{path[-1]}", written_text(text), spot_inside(block, path))
        yield Need(state, cause, not isinstance(instances, Unknown) and not module.doubt())


class Directories:
    """The stacks in a directory tree. Only files that can affect their order are parsed."""

    def __init__(self, top: str, options: Sequence[tuple[str, str]] = ()) -> None:
        self.top, self.options = os.path.realpath(top), options
        self.files = Config({})
        self.configs: dict[str, Config] = {}
        self.working: set[str] = set()  # directories with resources, data, modules or outputs
        self.settings: dict[str, list[str]] = {}  # .tfvars files of a directory and its subfolders
        self.samples: list[str] = []  # examples and tests that are left out despite their backend
        self.reading: set[str] = set()  # directories whose expressions may name other files
        self.units: dict[str, Unit] = {}
        self.roots: dict[str, ModuleInstance] = {}
        repository = Files(self.top, outermost_settings(self.top)).top
        makers = []
        for place, below, names in os.walk(self.top):
            below[:] = sorted(name for name in below if name not in TOOL_FOLDERS)
            is_module = any(re.search(rf"{CONFIG_FILE}$", name) for name in names)
            if is_module and not SAMPLES.search(self.name(place)):
                self.config_in(place)
            elif is_module and UNIT not in names and any(
                    'backend "' in text for text in read_directory(place, Config({}), "").values()):
                self.samples.append(self.name(place))
            around = place if is_module or UNIT in names else os.path.dirname(place)
            self.settings.setdefault(around, []).extend(
                os.path.join(place, name) for name in sorted(names)
                if VARIABLE_FILE.fullmatch(name))
            for name in sorted({UNIT, f"{UNIT}.json"}.intersection(names)):
                self.units[place] = Unit(place, repository, os.path.join(place, name))
            if UNITS in names:
                makers.append(Unit(place, repository, os.path.join(place, UNITS)))
        self.stacks = self.applied(self.add_made(makers))  # maps each stack to its module, or ""

    def add_made(self, makers: list[Unit]) -> set[str]:
        """Add the units of stack files. Return the directories that only serve as templates."""
        made = {maker: [*itertools.islice(units_made(maker), MAX_MADE_UNITS + 1)]
                for maker in makers}
        used = {path for maker, units in made.items() for unit in units for path in unit.read
                if path != maker.own.path}
        for maker, units in made.items():
            if len(units) > MAX_MADE_UNITS:
                raise LimitReached("Too many units", f"{self.name(maker.own.path)} generates more"
                                   f" than the limit of {MAX_MADE_UNITS:,} units.")
            if maker.own.settings.problem:
                units = [maker]
            if maker.own.path not in used:
                self.units.update((unit.directory, unit) for unit in units)
        return {os.path.dirname(unit.own.path) for units in made.values() for unit in units
                if os.path.dirname(unit.own.path) != unit.directory}

    def name(self, path: str) -> str:
        """Return a path as users see it: relative to ``top``, and without .terragrunt-stack."""
        inside = path[len(self.top) + 1:] if path.startswith(self.top + os.sep) else (
            os.path.relpath(path, self.top))
        return inside.replace(os.sep, "/").replace(f"{GENERATED}/", "")

    def config_in(self, directory: str) -> Config:
        """Load a directory's configuration, skipping files that cannot affect the stack order."""
        if directory not in self.configs:
            config = self.configs[directory] = Config(self.files.sources)
            config.is_excerpt = True
            config.directory, shown = directory, self.name(directory or self.top)
            texts = read_directory(directory, config, shown) if os.path.isdir(directory) else {}
            if any(map(WORKING.search, texts.values())):
                self.working.add(directory)
            declare_files(config, {name: text for name, text in texts.items()
                                   if DECIDING.search(text)}, shown)
            sources = "".join(str(call.body.get("source")) for call in config.of_kind("module"))
            text = "".join(texts.values())
            if "file" in text or "path." in text or text.count("../") > sources.count("../"):
                self.reading.add(directory)
            self.files.problems += config.problems
        return self.configs[directory]

    def modules_in(self, root: Config) -> list[Config]:
        """Return a module and all local modules that it calls, at any depth."""
        found = [root]
        for config in found:  # the list grows in the loop
            for call in config.of_kind("module") if not config.modules else ():
                place = local_source(ModuleInstance(config, self.no_inputs), call)
                config.modules[call.address] = self.config_in(place) if place else None
            found += [child for child in dict.fromkeys(config.modules.values())
                      if child and child not in found]
        return found

    @functools.cached_property
    def no_inputs(self) -> Inputs:
        """The inputs with which the source of a module is computed: defaults only."""
        return Inputs(self.top)

    def applied(self, patterns: set[str]) -> dict[str, str]:
        """Find the stacks: Terragrunt units, modules with a backend, and modules nobody calls."""
        parents = {file.path for unit in self.units.values() for file in unit.included.values()}
        found = {place: unit.module for place, unit in self.units.items()
                 if unit.own.path not in parents and place not in patterns}
        plain = sorted(self.configs.keys() - {self.top, *found, *found.values(), *patterns,
                                              *map(os.path.dirname, parents)})
        called = {child.directory for config in [*self.configs.values()]
                  for child in self.modules_in(config)[1:]}
        for place in plain:
            config, is_called = self.configs[place], place in called or (
                NO_STACK.search(self.name(place)))
            if backend_block(config) or not is_called and (
                    place in self.working or config.incomplete):
                found[place] = place
        return found

    def config_of(self, stack: str) -> Config:
        """Return a stack's root module, with the files that Terragrunt adds to it."""
        config = self.config_in(self.stacks[stack] or stack)
        if stack not in self.units:
            return config
        whole = Config(self.files.sources)
        whole.directory, whole.incomplete = config.directory, config.incomplete
        for part in (config, self.config_in(stack)):
            whole.blocks.update(part.blocks)
            whole.others += part.others
        declare_files(whole, {name: text for name, text in self.units[stack].generated.items()
                              if text and DECIDING.search(text)}, self.name(stack))
        return whole

    def options_for(self, stack: str) -> list[tuple[str, str]]:
        """Return -var and -var-file for a stack. A file may be in each stack, or above them."""
        options = []
        for option, text in self.options:
            if option == "var-file" and not os.path.exists(os.path.join(stack, text)):
                text = os.path.join(self.top, text)
            if option == "var" or os.path.exists(text) or not os.path.isabs(text):
                options.append((option, text))
        return options

    def load(self, stack: str) -> Config:
        """Return the whole configuration of a stack."""
        return load_stack(self.stacks[stack], self.options_for(stack), self.units.get(stack))

    def inputs_of(self, stack: str, config: Config) -> Inputs:
        """Return a stack's inputs. Files nearby fill in what has no other value, if they agree."""
        options = self.options_for(stack)
        inputs = self.units[stack].inputs(options) if stack in self.units else (
            Inputs(stack, self.top).add_usual(options))
        directory, taken = stack, {name for name, each in inputs.variables.items() if each.source}
        while len(directory) >= len(self.top) and directory != os.sep:
            files = [read_settings(path).body for path in self.settings.get(directory, ())]
            for name in set().union(*files) - taken:
                values = [body[name] for body in files if name in body]
                block = config.blocks.get(f"var.{name}")
                if not (block and "default" in block.body) and values[1:] == values[:-1]:
                    inputs.variables[name] = Given(constant_value(values[0]), "a file nearby")
                    inputs.files.asked.update(self.settings[directory])
                elif block and any(value != block.body.get("default") for value in values):
                    inputs.variables[name] = Given(
                        Unknown(origin=Origin(block.address, NOT_GIVEN)), "")
                taken.add(name)
            directory = os.path.dirname(directory)
        return inputs

    def root_of(self, stack: str, config: Config) -> ModuleInstance:
        """Return the evaluator of a stack's root module."""
        if stack not in self.roots:
            self.roots[stack] = ModuleInstance(config, self.inputs_of(stack, config))
        return self.roots[stack]

    @functools.cached_property
    def backends(self) -> list[tuple[str, Backend]]:
        """Each place where a stack may keep its state, with the name of the stack."""
        return [(self.name(stack), backend) for stack in self.stacks
                for backend in self.backends_of(stack)]

    def backends_of(self, stack: str) -> list[Backend]:
        """Return where a stack keeps its state: one place for each file of backend settings."""
        unit, config = self.units.get(stack), self.config_of(stack)
        if unit and (kind := unit.setting("remote_state", "backend")):
            return [backend_from(kind, unit.setting("remote_state", "config"), stack)]
        block = backend_block(config)
        if block is None:
            is_open = config.incomplete or unit and (
                unit.unread or not unit.module or None in unit.generated.values())
            return [backend_from(UNKNOWN if is_open else "local", {}, stack)]
        settings = block.body
        if templates_of(("backend",), settings):
            settings = as_map(value_or_unknown(
                "the backend", partial(self.root_of(stack, config).evaluate, settings)))
        own = backend_from(block.labels[0], settings, stack)
        names = variable_files(stack, (".tfbackend", ".hcl", ".conf", ".config", ".tfvars")) if (
            WILDCARD in own.state) else []
        files = [read_settings(os.path.join(stack, name)).body for name in names
                 if "backend" in name or not name.endswith(".tfvars")]
        found = [backend_from(block.labels[0], {**settings, **body}, stack) for body in files]
        return [each for each in found if each != own] or [own]

    def needs(self, stack: str) -> Iterator[Need]:
        """Yield a stack's dependencies. A file that cannot be read may hide any dependency."""
        unit, config = self.units.get(stack), self.config_of(stack)
        for file in [*unit.files, *unit.read.values()] if unit else ():
            _, self.files.sources[self.name(file.path)], problem = file.settings
            if problem:
                spot = Spot(self.name(file.path), problem.position)
                self.files.report(spot, problem.summary, problem.detail)
                yield Need(UNKNOWN, Cause("", "a file has errors", spot))
        for need in unit.needs() if unit else ():
            assert need.cause.spot
            spot = need.cause.spot._replace(file=self.name(need.cause.spot.file))
            yield need._replace(cause=need.cause._replace(spot=spot))
        modules = self.modules_in(config)
        if any(each.incomplete for each in modules):
            spots = [item.spot for each in modules for item in each.problems]
            yield Need(UNKNOWN, Cause("", "a file has errors", next(iter(spots), None)))
        if any(address.startswith(READERS) for each in modules for address in each.blocks):
            for module in self.root_of(stack, config).inwards():
                for block in module.config.of_kind("data"):
                    if block.address.startswith(READERS):
                        yield from states_read(module, block, stack)

    def keepers(self, node: str, state: StateName) -> tuple[str, list[str], list[str]]:
        """Return (why it is not sure, the stacks that keep a state, those that might keep it)."""
        found = {name: backend.state for name, backend in self.backends if backend.keeps(state)}
        if len(found) == 1 or len(set(found.values())) == 1 and (
                WILDCARD not in "".join(next(iter(found.values())))):
            return "", [*found], []
        found = found or {name: backend.state for name, backend in self.backends
                          if backend.may_keep(state) and name != node}
        wanted = telling_words(state[-1])
        fitting = [name for name, kept in found.items() if wanted and telling_words(kept[-1]) and (
            WILDCARD not in kept[-1] or telling_words(kept[-1]) <= wanted)]
        fitting = fitting or [name for name in found
                              if wanted and telling_words(os.path.basename(name)) == wanted]
        if len(fitting) == 1:
            return LIKELY, fitting, [*found]
        return UNDETERMINED if found else ELSEWHERE, [], [*found]

    def targets(self, node: str, need: Need) -> tuple[str, list[str], list[str]]:
        """Return (why it is not sure, the stacks that a dependency names, those that it might)."""
        target = need.target
        if isinstance(target, tuple):
            return self.keepers(node, target)
        if not isinstance(target, str):
            end = name_pattern(target).rpartition(WILDCARD)[2].rpartition("./")[2].rstrip("/.")
            return UNDETERMINED, [], [self.name(stack) for stack in self.stacks
                                      if stack.endswith(end) or end.endswith(".hcl")]
        found = [target] if target in self.stacks else [
            stack for stack in self.stacks if is_inside(stack, os.path.join(target, GENERATED))
            or stack == os.path.realpath(target)]
        if not found and need.is_sure and need.cause.spot and not any(
                os.path.exists(os.path.join(target, name)) for name in (UNIT, UNITS)):
            self.files.problems.append(Diagnostic(
                "Dependency not found", f"{node} depends on {need.cause.text}, but there is no"
                f" {UNIT} there. Correct the path.", need.cause.spot, severity="warning"))
        return "" if found else DANGLING, [*map(self.name, found)], []

    def repeated(self) -> list[str]:
        """Return the stacks that use terraform.workspace or have more than one .tfvars file."""
        by_workspace = {os.path.dirname(file) for file, text in self.files.sources.items()
                        if "terraform.workspace" in text}
        return sorted(self.name(stack) for stack, module in self.stacks.items()
                      if self.name(module or stack) in by_workspace
                      or len(self.settings.get(stack, ())) > 1)


def telling_words(name: str) -> set[str]:
    """Return the words in the name of a state that can tell one stack from another."""
    return set(re.findall(r"[^\W_]+", name)) - {"terraform", "tfstate", "state", "env"}


def holds_configuration(directory: str) -> bool:
    """Return whether a directory is there, and is a module or a unit."""
    return os.path.isdir(directory) and (
        bool(configuration_files(directory)) or os.path.isfile(os.path.join(directory, UNIT)))


def is_stack(directory: str) -> bool:
    """Return whether a directory declares a resource, module call or output."""
    for name in configuration_files(directory):
        try:
            text = read_bytes(os.path.join(directory, name)).decode("utf-8", "replace")
        except OSError:
            return True  # assume that an unreadable file declares a resource
        # Data sources do not count, because a parent directory may hold them for its stacks.
        if any("data" not in found[0] for found in WORKING.finditer(text)):
            return True
    return False


def stacks_below(directory: str, options: Sequence[tuple[str, str]] = ()) -> Optional[StackOrder]:
    """Order the stacks under a directory. Return None if it has none or is itself a stack."""
    if is_stack(directory or "."):
        return None
    below = Directories(directory or ".", options)
    if not below.stacks.keys() - {below.top}:
        return None
    for option, text in options:
        if option == "var-file" and not any(
                os.path.isfile(os.path.join(place, text)) for place in (below.top, *below.stacks)):
            raise ConfigError("Invalid file of variables", f"{text} is not here or in any stack.")
    deps: Deps = {below.name(stack): set() for stack in below.stacks}
    causes = Causes()
    for stack in below.stacks:
        node = below.name(stack)
        for need in below.needs(stack):
            doubt, found, possible = below.targets(node, need)
            doubt = doubt or ("" if need.is_sure else LIKELY)
            for name in sorted(set(found) - {node}):  # a stack may read its own state
                if name not in deps[node] or not doubt and (node, name) in causes.likely:
                    causes.between_stacks[node, name] = need.cause
                    (causes.likely.add if doubt else causes.likely.discard)((node, name))
                deps[node].add(name)
            if doubt:
                causes.open.append(OpenEnd(node, doubt, cause_text(need.cause, below.files),
                                           frozenset(possible + found) - {node}, tuple(found)))
    for node, name in loop_edges(deps) & causes.likely:  # a guess never makes a loop
        deps[node].remove(name)
    excluded = {below.name(stack): below.units[stack].is_excluded()
                for stack in below.stacks if stack in below.units}
    return StackOrder(deps, causes, below.files, {
        EXCLUDED: [name for name, value in excluded.items() if value is True],
        "Terragrunt may exclude these stacks, but the files do not tell": [
            name for name, value in excluded.items() if not is_known(value)],
        "These are not stacks, because other units include them or are generated from them": [
            *map(below.name, sorted(below.units.keys() - {*below.stacks, below.top}))],
        "These have a backend, but are left out as examples or tests": below.samples,
        "These stacks appear once, not once per workspace or variable file": below.repeated()},
        below)


def load_stack(directory: str, options: Sequence[tuple[str, str]] = (),
               unit: Optional[Unit] = None) -> Config:
    """Return the configuration in a directory, with its inputs and what ``unit`` adds to it."""
    inputs = unit.inputs(options) if unit else Inputs(directory).add_usual(options)
    inputs.options = options
    config = load_config(directory or ".", inputs=inputs)
    if unit and (unit.unread or not unit.module or unit.uncomputed):
        config.incomplete = True
    return config


def module_of_unit(directory: str, unit: Optional[Unit]) -> str:
    """Return the directory of a Terragrunt unit's local source module, or "" if there is none."""
    if unit is None or unit.module in ("", unit.directory):
        return ""
    return os.path.normpath(os.path.join(directory, os.path.relpath(unit.module, unit.directory)))


def load_stack_or_unit(directory: str, options: Sequence[tuple[str, str]]) -> Config:
    """Return the configuration in a directory, or the one that the unit in it runs."""
    unit = unit_in(directory)
    return load_stack(module_of_unit(directory, unit) or directory, options, unit)


# --- two revisions --------------------------------------------------------------------
# aws_instance.app has lost its depends_on since HEAD
#   ->  OrderChange(gone=[Told("aws_instance.app", "aws_iam_policy.p", "depends_on = ...")], ...)

LINK, SUBMODULE = "120000", "160000"  # modes of entries in a git tree
# These files are always copied from git. Others follow when an expression reads them.
KEPT_FILES = lazy_pattern(rf"{CONFIG_FILE}$|\.(hcl|tfvars)(\.json)?$|\.(tfbackend|conf|config)$")


def git(directory: str, *words: str, given: bytes = b"") -> bytes:
    """Return what a git command prints; if it fails, raise MinigraphError with its message."""
    import subprocess
    # A hook gets these from git, and they hold only at the top of the work tree.
    environment = {name: value for name, value in os.environ.items()
                   if name not in ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE")}
    try:
        done = subprocess.run(["git", "-C", directory or ".", *words], input=given,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              env={**environment, "LC_ALL": "C"})  # keep its messages in English
    except OSError as error:
        raise MinigraphError("Cannot run git", "minigraph needs git to read old versions. Check"
                             f" that git is installed: {reason_of(error)}.") from None
    if done.returncode:
        said = done.stderr.decode("utf-8", "replace").strip()
        if "not a git repository" in said:
            raise MinigraphError("This is not a git repository",
                                 'To compare two directories, run "minigraph diff OLD NEW".')
        raise MinigraphError(f"git {words[0]} failed", said.removeprefix("fatal: "))
    return done.stdout


def commit_of(directory: str, revision: str) -> str:
    """Return the commit that a revision names, or "" in a repository without commits.

    A...B is the commit at which B branched off from A. Without B, it means A...HEAD.
    """
    name, dots, other = revision.partition("...")
    name, commit = name.partition("..")[0] or "HEAD", ""
    for each in () if name.startswith("-") else (name, f"origin/{name}"):  # CI has no local main
        with suppress(MinigraphError):
            commit = git(directory, "rev-parse", "--verify", f"{each}^{{commit}}").decode().strip()
            break
    if commit and dots:
        end = commit_of(directory, other or "HEAD")
        with suppress(MinigraphError):
            return git(directory, "merge-base", commit, end).decode().strip()
    elif commit:
        return commit
    is_shallow = git(directory, "rev-parse", "--is-shallow-repository").strip() == b"true"
    if name == "HEAD" and not commit:
        return ""
    branch = name.removeprefix("origin/")
    wanted = f" {branch}:refs/remotes/origin/{branch}" if re.fullmatch(
        r"(?![0-9a-f]{7,}$)\w[\w./-]*", branch) else ""
    if is_shallow:
        raise MinigraphError(f'This shallow clone does not reach "{revision}"',
                             f"Fetch its history first:\n  git fetch --unshallow origin{wanted}")
    if commit:
        raise MinigraphError(f'"{revision}" names no commit', "The two have no history in common.")
    raise MinigraphError(f'Unknown git revision "{name}"',
                         "Name a branch, a tag or a commit. To compare with the point where"
                         ' your branch started, add three dots, as in "main...".'
                         + (wanted and f" To fetch a branch, run:\n  git fetch origin{wanted}"))


def git_names(directory: str, *words: str) -> list[str]:
    """Return the entries that a git command lists with the option -z."""
    return os.fsdecode(git(directory, words[0], "-z", *words[1:])).split("\0")[:-1]


class Revision:
    """A temporary copy of a git revision's configuration, deleted when this object is freed."""

    def __init__(self, directory: str, revision: str) -> None:
        self.commit = commit_of(directory, revision)
        self.top = os.fsdecode(git(directory, "rev-parse", "--show-toplevel")).rstrip("\n")
        self.modes: dict[str, str] = {}  # the files of the commit that are not yet in the copy
        self.ignored: list[str] = []  # the directories that git ignores

    @functools.cached_property
    def root(self) -> str:
        """The top of the copy, which is made when it is first needed."""
        import tempfile
        self.holder = tempfile.TemporaryDirectory(prefix="minigraph-")
        root = self.__dict__["root"] = os.path.join(os.path.realpath(self.holder.name),
                                                    os.path.basename(self.top))
        os.makedirs(os.path.join(root, ".git"))
        REVISIONS[root] = self
        for line in git_names(self.top, "ls-tree", "-r", self.commit) if self.commit else ():
            entry, _, name = line.partition("\t")
            if entry.startswith(SUBMODULE):  # the commit lacks its files, so use the current ones
                self.keep(name, os.fsencode(os.path.join(self.top, name)), True)
            elif "\n" not in name:
                self.modes[name] = entry[:6]
        self.copy([name for name, mode in self.modes.items()
                   if mode == LINK or KEPT_FILES.search(name)])
        for name in git_names(self.top, "ls-files", "-oi", "--exclude-standard", "--directory"):
            path = os.path.join(self.top, name)  # what git ignores was probably there before too
            if not name.endswith("/") and not os.path.lexists(os.path.join(root, name)):
                self.keep(name, os.fsencode(path), True)
            elif name.endswith("/"):
                self.ignored.append(name)
        return root

    @functools.cached_property
    def changed(self) -> list[str]:
        """The paths of the files that differ in the work tree, new and deleted ones too."""
        names = git_names(self.top, "ls-files", "-o" if self.commit else "-co",
                          "--exclude-standard")
        if self.commit:
            names += git_names(self.top, "diff", "--name-only", "--no-renames", self.commit, "--")
        return [os.path.join(self.top, name) for name in sorted(names)
                if set(name.split("/")).isdisjoint(TOOL_FOLDERS)
                and not name.endswith((".tfstate", ".backup"))]

    @functools.cached_property
    def renamed(self) -> dict[str, str]:
        """The former name of each directory that "git mv" has moved."""
        words = git_names(self.top, "diff", "--name-status", "-M", "--diff-filter=R", self.commit,
                          "--", "*.tf", "*.tofu", "*.tf.json", "*.hcl") if self.commit else []
        pairs = Counter((os.path.dirname(new), os.path.dirname(old))
                        for old, new in zip(words[1::3], words[2::3]) if KEPT_FILES.search(new))
        return {new: old for (new, old), _ in reversed(pairs.most_common())
                if not holds_configuration(os.path.join(self.root, new))
                and not holds_configuration(os.path.join(self.top, old))}

    def copy(self, names: list[str]) -> None:
        """Write files of the commit into the copy."""
        asked = os.fsencode("".join(f"{self.commit}:{name}\n" for name in names))
        packed, position = git(self.top, "cat-file", "--batch", given=asked) if names else b"", 0
        for name in names:
            end = packed.index(b"\n", position)
            size, position = packed[position:end].split()[-1], end + 1
            is_link = self.modes.pop(name) == LINK
            if size.isdigit():  # otherwise, the clone lacks this file
                self.keep(name, packed[position:position + int(size)], is_link)
                position += int(size) + 1

    def fetch(self, path: str) -> None:
        """Write a file or a directory into the copy, because an expression reads it."""
        name = os.path.relpath(os.path.realpath(path), self.root)
        if f"{name}/".startswith(tuple(self.ignored)):
            raise NotComputed
        if not os.path.isfile(path):
            self.copy([name] if name in self.modes else [
                each for each in self.modes if each.startswith(f"{name}/") or name == "."])

    def load(self, directory: str, options: Sequence[tuple[str, str]] = ()) -> Config:
        """Return the configuration that the stack or unit in a directory had."""
        place = self.place(directory)
        for option, name in options:
            if option == "var-file":
                self.fetch(os.path.join(place, name))
        options = [(option, text if option == "var" or os.path.exists(os.path.join(place, text))
                    else os.path.abspath(os.path.join(directory, text)))
                   for option, text in options]
        return load_stack_or_unit(place, options)

    def keep(self, name: str, content: bytes, is_link: bool) -> None:
        """Write a file into the copy. If ``is_link``, create a symlink to ``content`` instead."""
        path = os.path.join(self.root, name)
        if not is_inside(os.path.realpath(path), self.root):
            return
        os.makedirs(os.path.dirname(path), exist_ok=True)
        if is_link:
            target = os.path.normpath(os.path.join(os.path.dirname(path), os.fsdecode(content)))
            if target.startswith((self.root, self.top)):
                os.symlink(content, os.fsencode(path))
            return
        with open(path, "wb") as file:
            file.write(content)

    def place(self, directory: str) -> str:
        """Return where ``directory`` is in the copy, after symlinking its .terraform there."""
        here = os.path.realpath(directory or ".")
        name = os.path.relpath(here, os.path.realpath(self.top))
        there = os.path.normpath(os.path.join(self.root, self.renamed.get(name, name)))
        if not is_inside(there, self.root):
            raise MinigraphError(f"{directory} is not in this repository",
                                 "Use -chdir to go there.")
        os.makedirs(there, exist_ok=True)
        modules = os.path.join(here, ".terraform")
        if os.path.isdir(modules) and not os.path.lexists(os.path.join(there, ".terraform")):
            os.symlink(modules, os.path.join(there, ".terraform"))
        return there


class Told(NamedTuple):
    """A dependency edge with a printable cause, such as "vpc_id = aws_vpc.main.id (main.tf:3)"."""

    address: str
    needs: str
    cause: str


class OrderChange(NamedTuple):
    """The difference between two orders: new edges (``came``), lost edges (``gone``) and so on."""

    came: list[Told]
    gone: list[Told]
    now_waits: Deps  # maps each resource to the resources it waits for now but did not before
    no_longer: Deps  # what each resource no longer waits for
    added: list[str]  # new resources that are not part of any edge in ``came``
    removed: list[str]
    destroyed: list[str] = []  # the objects that have no place in the new version


def order_change(old: Config, new: Config) -> OrderChange:
    """Compare two versions of a configuration and return how their dependencies differ."""
    after, before = config_graph(new), config_graph(old)
    moves = indexed_moves(new)
    renamed = {node: moved_block(node, moves) for node in before[0] if moves}
    graphs: list[Deps] = []
    edges: list[dict[Edge, Told]] = []
    for config, (deps, causes), names in (
            (old, before, renamed), (new, after, {})):
        deciding = {node for node in deps if is_resource(node)}.union(causes.missing)
        leading = reachable(invert(deps), *deciding) | deciding  # resources and their dependents
        told = [Told(names.get(node, node), names.get(need, need),
                     cause_text(causes[node, need], config))
                for node, found in deps.items() for need in found & leading
                if (node, need) in causes.uses]
        edges.append({(edge.address, edge.needs): edge for edge in told})
        graphs.append({names.get(node, node): {names.get(need, need) for need in found}
                       for node, found in deps.items()})
    both = sorted(node for node in graphs[0].keys() & graphs[1].keys() if is_resource(node))
    orders = [Order(graph, both) for graph in graphs]
    waits: list[Deps] = []
    for one, other in (orders[::-1], orders):
        waits.append({node: {need for need in both if one.waits(node, need)
                             and not other.waits(node, need)}
                      for node in both if one.behind[node] & ~other.behind[node]})
    came, gone = edges[1].keys() - edges[0].keys(), edges[0].keys() - edges[1].keys()
    ends = {end for edge in came | gone for end in edge}
    added, removed = (sorted(node for node in one.keys() - other.keys() - ends if is_resource(node))
                      for one, other in (graphs[::-1], graphs))
    return OrderChange(
        [edges[1][edge] for edge in sorted(came)], [edges[0][edge] for edge in sorted(gone)],
        waits[0], waits[1], added, removed)


def new_findings(now: list[Finding], then: list[Finding], config: Config) -> list[Finding]:
    """Return a stack's findings that it did not have before, even under other addresses."""
    def short(address: str) -> str:
        return module_of(without_keys(address))[1]
    moved = {move.old[-1][0]: move.new[-1][0] for move in moves_in(config)}
    exact = {(os.path.dirname(each.file), each.rule, each.address, each.needs) for each in then}
    known = Counter((each.rule, *(moved.get(short(name), short(name))
                                  for name in (each.address, each.needs))) for each in then)
    found = []
    for is_new, each in sorted(((os.path.dirname(each.file), each.rule, each.address, each.needs)
                                not in exact, each) for each in now):
        key = each.rule, short(each.address), short(each.needs)
        known[key] -= 1
        if is_new and known[key] < 0:
            found.append(each)
    return found


def with_file(config: Config, name: str) -> Config:
    """Load a stack again, with one of the files of variables that were not chosen."""
    inputs = root_instance(config).inputs
    return load_stack_or_unit(inputs.directory, [("var-file", name), *inputs.options])


def review_change(old: Config, new: Config) -> Reviewed:
    """Return what a change destroys, with any of its files of variables, and its new findings."""
    destroyed, losses = losses_between(old, new)
    for name in root_instance(new).inputs.unchosen:
        try:
            gone, found = losses_between(with_file(old, name), with_file(new, name))
        except ConfigError:  # the file is new, or it cannot be read
            continue
        known = {(each.rule, each.address, each.fix) for _, each in losses}
        destroyed += gone
        losses += [(spot, each._replace(message=f"{each.message} This is with -var-file={name}."))
                   for spot, each in found if (each.rule, each.address, each.fix) not in known]
    result = review_config(new, losses)
    then = review_config(old).findings if result.findings else []
    return result._replace(findings=new_findings(result.findings, then, new),
                           destroyed=tuple(dict.fromkeys(destroyed)))


def review_since(revision: Revision, new: Config) -> Reviewed:
    """Review a stack or a unit against a revision."""
    inputs = root_instance(new).inputs
    if holds_configuration(revision.place(inputs.directory)):
        return review_change(revision.load(inputs.directory, inputs.options), new)
    then = review_config(revision.load(inputs.files.directory))  # a new unit may run an old module
    result = review_config(new)
    return result._replace(findings=new_findings(result.findings, then.findings, new))


# --- the stacks that a change touches -------------------------------------------------
# modules/net/main.tf has changed  ->  {"live/net": Touch("modules/net/main.tf", "in a module ...")}

DOCUMENTS = lazy_pattern(
    r"(?i)(\.(md|rst|adoc|tftest\.hcl)|/(readme|license|codeowners|\.git\w+))\Z")


class Touch(NamedTuple):
    """A changed file, and why it matters to a stack."""

    file: str
    reason: str
    is_sure: bool = True


def touched_stacks(tree: Directories, changed: Sequence[str]) -> dict[str, Touch]:
    """Return the stacks that changed files touch, or may touch, each with the first such file."""
    homes = {stack: [stack, *(each.directory for each in tree.modules_in(tree.config_of(stack)))]
             for stack in tree.stacks}
    owners = {*tree.configs, *tree.units}
    owned: dict[str, list[str]] = {}  # the changed files of each module or unit, and its folders
    for path in changed:
        place = path  # a submodule of git is listed as a directory
        while place not in owners and place != os.path.dirname(place):
            place = os.path.dirname(place)
        if not DOCUMENTS.search(path):
            owned.setdefault(place, []).append(path)
    shared = [(path, stacks_around(tree, path)) for place in sorted(owned) for path in owned[place]
              if place not in tree.stacks and re.search(
                  r"\.(tfvars(\.json)?|tfbackend)\Z|backend[^/]*\.(hcl|conf)\Z|-versions?\Z", path)]
    others = [path for path in changed if not re.search(rf"{CONFIG_FILE}\Z|/{UNIT}\Z", path)]
    found, every = {}, set(changed)
    for stack, places in homes.items():
        touches = [touch for place in dict.fromkeys(places) for touch in module_touches(
            place, owned, every, "its own file" if place == stack else "in a module that it uses")]
        if not any(touch.is_sure for touch in touches):
            touches += read_touches(tree, stack, every, others)
        touches += [Touch(path, "it may be run with this file", False)
                    for path, around in shared if is_inside(stack, around)]
        if touches:
            touch = max(touches, key=lambda each: each.is_sure)
            found[tree.name(stack)] = touch._replace(file=tree.name(touch.file))
    return found


def stacks_around(tree: Directories, path: str) -> str:
    """Return the nearest directory above a file that has stacks in it."""
    while not any(is_inside(stack, path) for stack in tree.stacks):
        path = os.path.dirname(path)
    return path


def module_touches(place: str, owned: dict[str, list[str]], changed: set[str],
                   reason: str) -> Iterator[Touch]:
    """Yield the changed files in the directory of a module or unit, also through links."""
    for path in owned.get(place, ()):
        is_beside = os.path.dirname(path) == place
        if KEPT_FILES.search(path) and (is_beside or ".tfvars" in path):
            yield Touch(path, reason)
        elif not re.search(rf"{CONFIG_FILE}\Z|/{UNIT}\Z", path):
            yield Touch(path, "it is among the stack's files, so it may be used", False)
    real = os.path.realpath(place)
    for entry in sorted(os.scandir(real),
                        key=lambda each: each.name) if os.path.isdir(real) else ():
        if (entry.is_symlink() or real != place) and os.path.realpath(entry) in changed:
            yield Touch(os.path.realpath(entry), f"{reason}, through a link")
    while real != os.path.dirname(real):
        real = os.path.dirname(real)
        if real in changed:
            yield Touch(real, "a submodule of git that it uses")


def read_touches(tree: Directories, stack: str, changed: set[str],
                 others: list[str]) -> Iterator[Touch]:
    """Yield the changed files that a stack includes or reads. ``others`` are not configuration."""
    unit, home = tree.units.get(stack), tree.stacks[stack] or stack
    patterns: set[str] = set()
    if unit:
        unit.variable_options()
        for file in {*unit.files, *unit.included.values()}:
            file.value(file.locals)
        for file in {*unit.files, *unit.included.values(), *unit.read.values()}:
            hooks = {**settings_of(file.body, "terraform"), "source": None}
            body = [file.locals, hooks, *map(file.body.get, ("inputs", "generate"))]
            for place in {os.path.dirname(file.path), stack} if others else ():
                patterns.update(paths_named(file, body, UNBOUND, place))
        for path in sorted(unit.asked & changed):
            yield Touch(path, "it includes or reads this file")
        source = name_pattern(unit.setting("terraform", "source"))
        if unit.unread or not unit.module and source.startswith((WILDCARD, ".", "/")):
            yield from (Touch(path, "not all of its files are known, so it may use this one", False)
                        for path in sorted(changed) if KEPT_FILES.search(path)
                        and os.path.dirname(path) not in tree.stacks)
    modules = tree.modules_in(tree.config_of(stack)) if others and tree.stacks[stack] else []
    if modules and (tree.settings.get(stack)
                    or any(each.directory in tree.reading for each in modules)):
        root = root_instance(tree.load(stack))
        for name in root.inputs.unchosen + [*root.inputs.sources]:
            patterns.update(paths_named(
                root, read_settings(os.path.join(stack, name)).body if ".tfvars" in name else {},
                UNBOUND, home))
        for module in root.inwards():
            for block in module.config.blocks.values():
                body = [item for name, item in block.body.items()
                        if (block.kind, name) not in (("module", "source"), ("variable", "type"))]
                for key in [None] if block.kind == "local" else module.keys_of(block):
                    patterns.update(paths_named(module, body, module.bound_in(block, key), home))
        patterns |= root.inputs.files.asked & changed
    patterns = {each for each in patterns if not is_inside(stack, each)}  # only the start of a path
    for path, pattern in itertools.product(others, sorted(patterns)):
        if path == pattern:
            yield Touch(path, "an expression reads this file")
        elif may_be_same(pattern, path) or may_be_same(f"{pattern}/{WILDCARD}", path):
            if not (DOCUMENTS.search(path) and pattern in (WILDCARD, stack)):
                yield Touch(path, "an expression may read this file", False)


@functools.lru_cache(maxsize=None)
def path_nodes(written: str) -> list[tuple[Expression, bool]]:
    """Return the parts of an argument that may hold a path, each with whether it surely is one."""
    found, may_hold = [], False
    for node in nodes_in(tree_of(written)):
        name = node.value if node.kind == "call" else ""
        if name == "fileset" and node.parts[1:]:
            pieces = node.parts[0], tree_of("/"), node.parts[1]
            found.append((Expression("template", None, pieces), True))
        elif node.parts and re.search("file|^read_|_read$", name):
            found.append((node.parts[0], True))
        may_hold |= (name in UNIT_FUNCTIONS or node.kind == "literal" and "../" in str(node.value)
                     or node.kind == "reference" and node.value.root in ("path", "local"))
    return [*found, (tree_of(written), False)] if found or may_hold else []


def paths_named(evaluator: Evaluator, body: Value, bound: Bound, directory: str) -> Iterator[str]:
    """Yield the paths that functions in some arguments read, or that their values mention."""
    for _, written in texts_in(body):
        for node, is_path in path_nodes(written):
            value = value_or_unknown("a path", partial(evaluator.compute, node, bound))
            for text in map(name_pattern, leaves_of(value)):
                for word in [text] if is_path else re.split(r"[\s\"'=;]", text):
                    if is_path or word.startswith((".", "/")) and "/" in word and (
                            "../" in word or re.match(r"/[\w.]", word)):
                        yield path_pattern(directory, word)


def path_pattern(directory: str, name: str) -> str:
    """Return the full form of a path, with a WILDCARD for each piece that is unknown or a glob."""
    name = re.sub(r"\*\*/?|[*?]|\{[^{}]*\}|\[[^\[\]]*\]", WILDCARD, name)
    if name.startswith(WILDCARD):
        return WILDCARD + name.rpartition("..")[2].lstrip(WILDCARD)
    path = os.path.normpath(os.path.join(directory, name))
    return path if WILDCARD in path else os.path.realpath(path)


def removed_stacks(revision: Revision, tree: Directories) -> list[str]:
    """Return the stacks that a revision had and that are gone. Usually no copy is needed."""
    if not any(path.endswith(UNITS) or KEPT_FILES.search(path) and not os.path.exists(path)
               for path in revision.changed):
        return []
    old = Directories(revision.place(tree.top))
    return sorted({*map(old.name, old.stacks)} - {*map(tree.name, tree.stacks)})


# --- the log of an apply --------------------------------------------------------------
# "aws_vpc.a: Creation complete after 12s"  ->  Mark("end", ..., "aws_vpc.a", "create", 12.0)
# all marks of one apply  ->  LoggedApply([Timed("aws_vpc.a", "create", start=0, end=12), ...])

LOG_ACTIONS = {  # for each action, the words logged when it starts and when it ends
    "create": ("Creating", "Creation"), "update": ("Modifying", "Modifications"),
    "delete": ("Destroying", "Destruction"), "read": ("Refreshing state", "Refresh")}


LOGGED = {word.lower(): action for action, words in LOG_ACTIONS.items() for word in words}
LOGGED.update(dict.fromkeys(("reading", "read", "refreshing"), "read"))
LOGGED.update({"opening": "open", "closing": "close", "renewing": "renew", "renewal": "renew"})
LOGGED.update({word: word for word in ("open", "close", "renew", "invoke")})
LOGGED.pop("refreshing state")  # "Refreshing state..." is logged by the plan, not by the apply
READING = ("read", "open", "renew", "close")  # actions that can also happen during planning
FRESH = r"(?:(?<![\w.*\\])|(?<=\\[nrt]))"  # matches at the start of a word or after a literal \n
MASK = r"\*|\[MASKED\]|\[REDACTED\]"  # what CI systems print instead of a secret
MASKED_NAME = rf"(?:[^\W\d]|{MASK})(?:[\w-]|{MASK})*"
MASKED_KEY = r'(?:\[(?:[\d*]+|"(?:[^"\\]|\\.)*")\]|\.\d+)?'  # an index: [0], ["key"] or legacy .0
STEP_END = lazy_pattern(  # the address before ": Creating..."
    rf"{FRESH}((?:module\.{MASKED_NAME}{MASKED_KEY}\.)*(?:data\.|ephemeral\.|action\.)?"
    rf"{MASKED_NAME}\.{MASKED_NAME}{MASKED_KEY})(?: \(deposed object (\w+)\))?\Z")
ELAPSED = r"((?:[\d*]{1,9}h)?(?:[\d*]{1,9}m)?[\d*]{1,9}s)"
STILL = lazy_pattern(rf"{ELAPSED} elapsed[\])]")
SIGN = lazy_pattern(  # matches an event, such as ": Creation complete" or "Apply complete!"
    rf": (Still )?((?i:{'|'.join(LOGGED)}))(\.\.\.| complete| errored)(?![\w.]|\\*\"+\])"
    rf"(?: after {ELAPSED})?"
    r"|(Plan: (?=[\d*]+ to )|(?:Apply|Destroy) complete!|Error: |Error applying plan"
    r"|Entering directory (?=['`])|with (?=[\w*-]+\.[^,]{1,300},))")
SIGNS = {
    "...": "start", " complete": "end", " errored": "failed", "Plan: ": "plan", "with ": "blamed",
    "Entering directory ": "place",
    "Apply complete!": "done", "Destroy complete!": "done"}  # everything else means "error"
# Matches the prefix of text that the log merely quotes, such as a provisioner's output.
QUOTED = (
    r"\((?:\w+-exec|ansible|chef|file|habitat|puppet|salt-masterless)\): "
    r"""|\s=\s+\\*["']|[^\W\d]\Z(?<!\\[nrt])""")
QUOTED_STEP = rf"""{QUOTED}|│|\\u2502|Error: |Warning: |[\w*]\[\\*"+[^"]*\Z"""
TERMINAL = (  # matches ANSI color codes (even without the ESC character) and hidden CI markers
    r"(?:\x1b|\^\[|\\{1,4}(?:u001[bB]|x1[bB]|033|e))\[[\d;?]*[A-Za-z]"
    r"|\x1b[_\]][^\x07\x1b\r\n]*\x07?|\[\d\d?(?:;\d\d?)*m(?!\d)")
TIME = r"(?<!\d)(\d\d):(\d\d):(\d\d(?:[.,]\d+)?)"
STAMP = rf"\d{{4}}[-/]\d\d[-/]\d\dT?|{TIME}(?:Z|[+-]\d\d:?\d\d| [AP]M)?"
REACH = 1000  # how many characters of context to read on each side of a log event
DAY = 86400.0
ROUNDING = 2.0  # the margin of error, in seconds, for times in a log without time stamps


class Mark(NamedTuple):
    """One event in a log."""

    kind: str  # the type of event: "still", "error" or a value of SIGNS, such as "start"
    number: int  # its index among all marks of the log
    stamp: Optional[float]  # the time of day in the line, in seconds
    around: str  # the text before and after the event on its log line
    text: str = ""  # the rest of the line after a phrase such as "Error: " or "Apply complete!"
    address: str = ""
    action: str = ""
    seconds: Optional[float] = None  # how long the step had run by then, if the log says so
    deposed: str = ""


class Timed(NamedTuple):
    """One step of an apply. Its times are seconds since the first step began."""

    address: str
    action: str  # create, update, delete, read, open, renew or close
    start: float
    end: Optional[float]  # None if the log does not show it
    seen: float  # the time at which the log last mentioned the step
    began: float  # the index of the step's first log event; used to order steps with equal times
    ended: float = float("inf")  # the index of its last log event, or infinity if it never ended
    failed: bool = False
    deposed: str = ""

    @property
    def seconds(self) -> float:
        """The step's duration. An unfinished step counts up to its last mention in the log."""
        return self.seen - self.start

    @property
    def is_untimed(self) -> bool:
        """Whether the step failed and the log does not say how long it had run."""
        return self.failed and self.end is None and self.seen <= self.start

    @property
    def running(self) -> bool:
        """Whether the log ends before the step does."""
        return self.end is None and not self.failed


class LoggedApply(NamedTuple):
    """What a log says about one apply."""

    steps: list[Timed]
    unit: str  # the name of this apply, if several ran side by side
    clock: Optional[float]  # the time of day when it began, if known
    errors: list[tuple[str, str]]  # (first line of the message, resource address) for each error
    done: str  # the summary after "Apply complete!", such as "3 added, 0 changed, ..."
    masked: bool  # whether the log hides how long steps took


def decoded_log(data: bytes, name: str) -> str:
    """Decode a log in UTF-8, in UTF-16 (PowerShell) or in cp1252 (old Windows programs)."""
    members = members_of(data, name)  # some CI systems zip their logs
    if len(members) != 1:
        raise MinigraphError(f"{name} holds {counted(len(members), 'file')}",
                             f"Unpack this archive and pass a single log: {some([*members], 20)}."
                             if members else "Name a file that holds the log of an apply.")
    data, = members.values()
    text = data.decode(encoding_of(data), "replace").removeprefix("\ufeff").replace("\u00a0", " ")
    if "\ufffd" in text and data.decode("utf-8", "ignore").isascii():
        return data.decode("cp1252", "replace")  # the non-ASCII bytes are not UTF-8
    return text


def logged_applies(text: str) -> list[LoggedApply]:
    """Return each apply in a log, oldest first. Ignore data sources read during planning."""
    text = unit_lines(text)
    marks = log_marks(with_action_steps(event_lines(text) or text))
    runs: list[tuple[str, list[Mark]]] = []
    latest: dict[str, list[Mark]] = {}
    for mark, unit in zip(marks, units_of(marks)):
        run = latest.get(unit, [])
        while mark.kind == "plan" and run and run[-1].action in READING:
            run.pop()
        last = run[-1].kind if run else "done"
        after_errors = mark.kind == "start" and last in ("error", "blamed")  # a new apply begins
        if last == "done" or mark.kind == "plan" or after_errors:
            run = latest[unit] = []
            runs.append((unit, run))
        if mark.address or run:
            run.append(mark)
    return [timed_apply(unit, run) for unit, run in runs if run]


def unit_lines(text: str) -> str:
    """Convert the JSON log of Terragrunt to its usual form, with the unit's name in each line."""
    def converted(line: "re.Match[str]") -> str:
        with suppress(RecursionError, *DAMAGE):
            found = json.loads(line[0])
            start = f"{found['time']} [{found['working-dir']}] " if "working-dir" in found else ""
            return "\n".join(start + part for part in found["msg"].splitlines())
        return line[0]
    return re.sub(r'\{"time":.*', converted, text) if '"working-dir"' in text else text


def with_action_steps(text: str) -> str:
    """Rewrite "Action started: action.a.b" as "action.a.b: Invoke...", the form of other steps."""
    endings = {"started": "...", "complete": " complete", "failed": " errored"}
    if "Action " not in text:
        return text
    return re.sub(r"(?:(?<!\S)\S+(?:\.trigger\[\d+\]| \(\d+\)): )?Action (started|complete|failed):"
                  rf" ((?:[\w.-]|{KEY})+)", lambda said: f"{said[2]}: Invoke{endings[said[1]]}",
                  text)


def event_lines(text: str) -> str:
    """Convert a -json log to plain text lines, keeping any prefix before each JSON object."""
    decode = json.JSONDecoder(strict=False).raw_decode
    starts = [found.start() for found in re.finditer(r'\{\s*\\{0,7}"@', text)]
    lines = []
    for start, end in zip(starts, [*starts[1:], len(text)]):
        before = text[max(0, start - REACH):start].rpartition("\n")[2].rpartition("}")[2]
        event = re.sub(r"[\r\n]+", "", text[start:end])
        for _ in range(MAX_ESCAPING):
            event = unescaped(event) if re.match(r"\{\s*\\", event) else event
        with suppress(ValueError, KeyError, RecursionError):  # events may be cut off or lack keys
            found = decode(event)[0]
            message = " ".join(found["@message"].splitlines())
            lines.append(f"{found['@timestamp']} {before} {message}")
            lines.append(f"{before} with {found['diagnostic']['address']},")
    return "\n".join(lines)


def unescaped(text: str) -> str:
    """Undo one level of escaping: CSV's doubled quotes or JSON's backslashes."""
    if '[""' in text:
        return text.replace('""', '"')
    text = re.sub(r"(?<!\\)\\[nrt]", "\n", text)
    return re.sub(r"\\(?:u([0-9a-fA-F]{4})|(.))",
                  lambda sign: chr(int(sign[1], 16)) if sign[1] else sign[2], text)


def lines_within(line: str) -> list[str]:
    """Return the log lines that were joined into one ``line``, for example in a JSON string."""
    # Real line breaks have the fewest backslashes. Those with more are inside a quoted value.
    least = min(map(len, re.findall(r"(\\+)[nr]", line)), default=1)
    parts = [line]
    for end in (r"\}\s*,\s*\{", r"""["'],\s*["']""", rf"<br\s*/?>|(?<!\\)\\{{{least}}}[nr]"):
        parts = [piece for part in parts
                 for piece in (re.split(end, part) if len(SIGN.findall(part)) > 1 else [part])]
    return parts[:1] if re.search(r'\s=\s+"[^"]*\Z', parts[0]) else parts  # skip a multi-line value


def log_marks(text: str) -> list[Mark]:
    """Extract the apply events from a text log, ignoring any unrelated output."""
    found: list[tuple[str, int, Mark]] = []
    least: dict[str, int] = {}
    place = ""  # the current directory, from GNU Make's latest "Entering directory" message
    for line in re.finditer(r"[^\r\n]+", re.sub(TERMINAL, "", text)):
        signs = SIGN.findall(line[0])
        for part in lines_within(line[0]) if len(signs) > 1 else [line[0]] if signs else []:
            for before, mark in marks_in(part, len(found), place):
                place = mark.text if mark.kind == "place" else place
                word, margin = margin_of(before) if before else ("", 0)
                found.append((word, margin, mark))
                if mark.address:
                    least[word] = min(margin, least.get(word, margin))
    # Drop events with extra indentation: they come from another log that is quoted in this one.
    return [mark for word, margin, mark in found
            if margin <= least.get(word, margin) + 1 or mark.kind in ("error", "blamed")]


def margin_of(before: str) -> tuple[str, int]:
    """Return the last word in the prefix of a log line, and the width of the indent after it."""
    edge = before.rstrip(" \t\"'\\+~=->")
    word = re.findall(r"[^\W\d]+", edge[-50:])[-1:]
    return "".join(word), len(re.sub(r"[\"'\\]", "", before[len(edge):]))


def marks_in(line: str, number: int, place: str) -> Iterator[tuple[str, Mark]]:
    """Yield (preceding text, event) for each event in a log line, numbering from ``number``."""
    since = 0
    if "&" in line:
        line = re.sub("&(?:quot|#34);", '"', line)
    for sign in SIGN.finditer(line):
        still, word, how, took, landmark = sign.groups()
        before = line[max(since, sign.start() - REACH):sign.start()]
        text, behind = line[sign.end():sign.end() + REACH], place
        address = deposed = ""
        if word:
            before, address, deposed = step_at_end(before)
        if (word and not address) or (
                before and re.search(QUOTED_STEP if word else QUOTED, before)):
            continue
        since = sign.end() if word else sign.start()  # keep "Error: " in the next event's prefix
        if before.count('"') % 2 or before.endswith("'"):  # the line is quoted, as in JSON
            text, *rest = re.split(r"""\\*["'](?=[\s,})\]]|\Z)""", text, maxsplit=1)
            behind = "".join([*rest, place])
        if still:
            took = "".join(STILL.findall(text)[:1])
        around = f"{before}\n{behind}" if before or behind else ""
        yield before, Mark(
            "still" if still else SIGNS.get(how or landmark, "error"), number,
            time_in(around) if around else None, re.sub(STAMP, "", around) if around else "",
            text.strip(" ,"), address,
            LOGGED[word.lower()] if word else "", seconds_told(took), deposed)
        number += 1


def step_at_end(text: str) -> tuple[str, str, str]:
    """Split "text aws_vpc.a (deposed object 1f2e)" into "text ", "aws_vpc.a" and "1f2e"."""
    for _ in range(MAX_ESCAPING):  # each pass removes one level of escaping from ["key"]
        found = STEP_END.search(text)
        if found:
            return text[:found.start()], found[1], found[2] or ""
        if '"]' not in text:
            break
        text = unescaped(text)
    return text, "", ""


@functools.lru_cache(maxsize=10_000)
def seconds_told(length: str) -> Optional[float]:
    """Return the seconds in a duration such as 1m20s, or None if it is missing or masked by ***."""
    return parse_duration(length) if length and "*" not in length else None


def time_in(text: str) -> Optional[float]:
    """Return the first clock time in a text, such as 10:15:30, in seconds since midnight."""
    found = re.search(TIME, text)
    if not found:
        return None
    return int(found[1]) * 3600 + int(found[2]) * 60 + float(found[3].replace(",", "."))


def units_of(marks: Sequence[Mark]) -> list[str]:
    """Name the apply that logged each event. Names are empty unless applies ran in parallel.

    Tools such as Terragrunt print the name at a fixed position in each line. So look for a word
    that varies between steps but is the same on each step's start and end lines.
    """
    words = {around: words_around(around) for around in {mark.around for mark in marks}}
    steps = [mark for mark in marks if mark.address]
    lost = beginnings_lost(steps, [""] * len(steps))
    places = []
    for place in sorted({place for mark in steps for place in words[mark.around]}):
        names = [words[mark.around].get(place, "") for mark in steps]
        units = len(set(names))
        if (not 1 < units < len(names) or not all(names)
                or beginnings_lost(steps, names) != lost):
            continue
        changes = sum(name != after for name, after in zip(names, names[1:]))
        if changes >= units or not any(name[:1].isdigit() for name in names):  # skip counters
            places.append(place)
    return [" ".join(filter(None, (words[mark.around].get(place) for place in places)))
            for mark in marks]


def words_around(around: str) -> dict[int, str]:
    """Map positions to a log line's words. Words after the event get negative positions."""
    before, _, behind = around.partition("\n")
    words = dict(enumerate(re.findall(r"[\w./@#-]+", before)))
    words.update((~place, word) for place, word in enumerate(
        reversed(re.findall(r"[\w./@#-]+", behind))))
    return words


def beginnings_lost(steps: Sequence[Mark], names: Sequence[str]) -> int:
    """Count events with no matching start event, assuming event i is from apply ``names[i]``."""
    begun = set()
    lost = 0
    for step, name in zip(steps, names):
        key = (name, step.address, step.action)
        if step.kind == "start":
            begun.add(key)
        elif key not in begun:
            lost += 1
    return lost


def stamped_times(marks: Sequence[Mark]) -> list[float]:
    """Return the elapsed seconds at each log event, or [] if there are no usable time stamps."""
    times: list[float] = []
    now, last, longest = 0.0, marks[0].stamp, 0.0
    begun = set()
    for mark in marks:
        if mark.stamp is None or last is None:
            if mark.address:
                return []
        elif (mark.stamp - last) % DAY < DAY / 2:  # time moved forward, perhaps past midnight
            now += (mark.stamp - last) % DAY
            last = mark.stamp
        times.append(now)
        if mark.kind == "start":
            begun.add((mark.address, mark.action))
        elif (mark.address, mark.action) in begun:
            longest = max(longest, mark.seconds or 0.0)
    # If the whole log seems shorter than its longest step, the time stamps cannot be trusted.
    return times if now >= longest - ROUNDING else []


def timed_apply(unit: str, marks: Sequence[Mark]) -> LoggedApply:
    """Build one apply's steps, errors and times from its log events."""
    times = stamped_times(marks)
    steps = timed_steps(marks, times)
    first = min(step.start for step in steps)  # below 0 if a step began before the log
    errors: list[tuple[str, str]] = []
    for mark in marks:
        if mark.kind == "error":
            errors.append((mark.text, ""))
        elif mark.kind == "blamed" and errors:
            errors[-1] = (errors[-1][0], mark.text)
    failed = {step.address for step in steps if step.failed}
    ids = {mark.address: found for mark in marks if mark.address in failed
           for found in re.findall(r"^\[id=([^\],]+)", mark.text)}
    errors = [(text, address or owner_of_error(text, ids)) for text, address in errors]
    return LoggedApply(
        [step._replace(start=step.start - first, end=None if step.end is None else step.end - first,
                       seen=step.seen - first) for step in steps],
        unit, (marks[0].stamp or 0.0) + first if times else None, errors,
        marks[-1].text if marks[-1].kind == "done" else "",
        not times and any(mark.kind == "end" and mark.seconds is None for mark in marks))


def owner_of_error(text: str, ids: dict[str, str]) -> str:
    """Return the only object whose id is in an error. The error of a destroy has no address."""
    owners = [address for address, found in ids.items()
              if found in text and re.search(rf"(?<![\w./-]){re.escape(found)}(?!\.?[\w/-])", text)]
    return owners[0] if len(owners) == 1 else ""


def timed_steps(marks: Sequence[Mark], times: Sequence[float]) -> list[Timed]:
    """Return the steps of one apply, in the order in which they began.

    Without time stamps, times are estimated from lines like "Still creating... [10s elapsed]".
    """
    steps: list[Timed] = []
    running: dict[tuple[str, str], list[int]] = {}
    unended: dict[int, int] = {}  # maps each unfinished step to its latest event (both by index)
    now = 0.0
    for line, mark in enumerate(marks):
        now = times[line] if times else now
        if not mark.address:
            if mark.kind in ("error", "done"):
                end_lost_steps(steps, unended, now, mark.kind == "error")
            continue
        key = (mark.address, mark.action)
        if mark.kind == "still" and key in running and not running[key]:
            continue  # ignore a "Still ..." line that was logged after its step ended
        numbers = running.setdefault(key, [])
        if mark.kind == "start" or not numbers:  # the log may lack the step's first line
            numbers.append(len(steps))
            start = now - (mark.seconds or 0.0)
            steps.append(Timed(mark.address, mark.action, start if times else max(0.0, start), None,
                               now, mark.number, deposed=mark.deposed))
        number = numbers[-1 if mark.kind == "start" else 0]  # assume the oldest step ends first
        step = steps[number]
        told = not times and mark.seconds is not None
        now = max(now, step.start + (mark.seconds or 0.0)) if told else now
        if mark.kind in ("start", "still"):
            steps[number] = step._replace(seen=now, failed=False)
            unended[number] = mark.number
        else:
            numbers.pop(0)
            unended.pop(number, None)
            steps[number] = step._replace(
                start=now - (mark.seconds or 0.0) if told else step.start, end=now, seen=now,
                ended=mark.number, failed=mark.kind == "failed")
    return steps


def end_lost_steps(steps: list[Timed], unended: dict[int, int], now: float, failed: bool) -> None:
    """Mark every unfinished step as completed, or as failed if ``failed`` is set."""
    # Errors are printed last, so a step may have failed long before ``now``. But if it is the
    # only unfinished step, assume that the apply was waiting for it and that it ran until ``now``.
    was_last = len(unended) == 1 and now > max(step.seen for step in steps)
    for number in unended:
        step = steps[number]
        if failed:
            steps[number] = step._replace(seen=now if was_last else step.seen, end=None,
                                          ended=unended[number] + 0.5, failed=True)
        else:
            steps[number] = step._replace(seen=now, end=now)
    unended.clear()


def starts_of(applies: Sequence[LoggedApply]) -> list[float]:
    """Return when each of several applies began, in seconds after the first one."""
    starts: list[float] = []
    for apply in applies:
        clock, first = apply.clock, applies[0].clock
        if clock is not None and first is not None:
            starts.append((clock - first + DAY / 2) % DAY - DAY / 2)
            continue
        # Without time stamps, assume that this apply began when the previous logged step ended.
        starts.append(max((
            start + step.seen for start, other in zip(starts, applies) for step in other.steps
            if step.ended < apply.steps[0].began), default=0.0))
    return [start - min(starts) for start in starts]


# --- what decided how long an apply took ----------------------------------------------
# Combine the logged step times with the dependency graph to find the critical path.

WORKERS = (1, 2, 4, 6, 10, 20, 30, 50)


class Timings(NamedTuple):
    """An apply's timing analysis. The fields from ``needs`` on are empty without a graph."""

    steps: dict[str, Timed]  # by name, such as aws_vpc.a or aws_vpc.a (destroy)
    total: float
    work: float
    rows: dict[str, int]  # maps each step to its row in the timeline (one row per worker)
    needs: Deps = {}
    waited: dict[str, float] = {}  # how long a step waited for a worker
    slack: dict[str, float] = {}  # how much later a step could end without delaying the apply
    chain: list[str] = []  # the critical path: each step in it waited for the previous one
    workers: dict[int, float] = {}  # maps a worker count to the predicted duration of the apply


def timings_of(logged: Sequence[Timed], graph: Optional[Deps] = None,
               tool: Tool = ANY_TOOL) -> Timings:
    """Return where an apply spent its time. ``graph`` says what each resource or local needs."""
    steps: dict[str, Timed] = {}
    seen: dict[str, int] = {}
    for step in logged:
        name = step_name(step)
        seen[name] = seen.get(name, 0) + 1
        if seen[name] > 1:  # a -json log does not mark deposed objects, so names can repeat
            name = f"{name} #{seen[name]}"
        steps[name] = step
    needs: Deps = {}
    decided: dict[str, str] = {}
    if graph and any(without_keys(step.address) in graph for step in logged):
        needs = believed_needs(logged_needs(steps, graph, tool), steps)
        decided = last_needs(needs, steps)
    if all(step.began == step.ended for step in logged):
        steps = rebuilt_from_ends(steps, decided)
    total = max(step.seen for step in steps.values())
    seconds = {name: step.seconds for name, step in steps.items()}
    found = Timings(steps, total, sum(seconds.values()), worker_rows(steps))
    if not needs:
        return found
    chain = [max(steps, key=lambda name: (
        not steps[name].is_untimed, steps[name].running, steps[name].seen, steps[name].ended))]
    while decided[chain[-1]]:
        chain.append(decided[chain[-1]])
    ready = {name: steps[decided[name]].seen if decided[name] else 0.0 for name in steps}
    return found._replace(
        needs=needs, chain=chain[::-1], slack=slack_of(steps, needs, total),
        waited={name: max(0.0, step.start - ready[name]) for name, step in steps.items()},
        workers=predicted_times(needs, seconds, WORKERS))


def step_name(step: Timed) -> str:
    """Return the name of a step, such as aws_vpc.a or aws_vpc.a (destroy)."""
    if step.action == "delete":
        return destroy_node(step.address, step.deposed)
    if step.action in ("renew", "close"):
        return f"{step.address} ({step.action})"
    return step.address


def worker_rows(steps: dict[str, Timed]) -> dict[str, int]:
    """Assign each step a timeline row (1, 2, ...) so that steps in the same row never overlap."""
    busy: list[tuple[float, int]] = []  # a heap of (when the row becomes free, row number)
    free: list[int] = []
    rows = {}
    for name in sorted(steps, key=lambda name: steps[name].began):
        while busy and busy[0][0] <= steps[name].began:
            heappush(free, heappop(busy)[1])
        rows[name] = heappop(free) if free else len(busy) + 1
        heappush(busy, (steps[name].ended, rows[name]))
    return rows


def rebuilt_from_ends(steps: dict[str, Timed], decided: dict[str, str]) -> dict[str, Timed]:
    """Estimate step times when the log has only completion lines, respecting dependency order."""
    result = dict(steps)
    now = 0.0
    for name in sorted(steps, key=lambda name: steps[name].ended):
        step, need = steps[name], decided.get(name)
        now = max(now, step.seen, result[need].seen + step.seconds if need else 0.0)
        start = now - step.seconds
        result[name] = step._replace(start=start, end=now, seen=now, began=start, ended=now)
    return result


def believed_needs(needs: Deps, steps: dict[str, Timed]) -> Deps:
    """Return a graph in topological order, without the waits that the log contradicts."""
    believed: Deps = {}
    ends: dict[str, tuple[float, float]] = {}  # the line and the time by which a node was done
    for name in topological_order(needs):
        step, found = steps.get(name), set(needs.get(name, ()))
        pending = list(found) if step and step.began < step.ended else []
        seen = set(pending)
        while step and pending:
            need = pending.pop()
            line, time = ends[need]
            if line > step.began and time > step.start:  # it may have waited for a part of this
                found.remove(need)
                pending += believed[need] - seen
                found |= believed[need] - seen
                seen |= believed[need]
        believed[name] = found
        ends[name] = (step.ended, step.seen) if step and step.ended < math.inf else max(
            (ends[need] for need in found), default=(-1.0, 0.0))
    return believed


def logged_needs(steps: dict[str, Timed], graph: Deps, tool: Tool = ANY_TOOL) -> Deps:
    """Build the dependency graph of the logged steps, including the destroy steps."""
    found, closing = [], []
    for name, step in steps.items():
        destroys = step.action == "delete"
        late = destroys and steps.get(step.address, step).began < step.began
        if step.action in ("renew", "close"):
            closing.append(name)
        else:
            found.append(Step(name, step.address, destroys, late, step.deposed))
    needs = with_instances([Step(step.address, step.address) for step in found], graph, tool)
    if any(step.destroys for step in found):
        needs = break_loops(apply_graph(found, needs, [Needs("logged", needs, needs)])).deps
    users = invert(needs) if closing else {}
    for name in closing:  # an ephemeral resource closes after all the steps that use it
        address = steps[name].address
        needs[name] = {address, *reachable(users, address)} & set(needs)
    for name, step in steps.items():  # a repeated step ("X #2") has the same dependencies as X
        needs.setdefault(name, needs.get(step.address, set()))
    # One action can run many times, before and after. Each run follows what ended just before it.
    runs = {name: set(sorted((other for other in steps if steps[other].ended < step.began),
                             key=lambda other: steps[other].ended)[-1:])
            for name, step in steps.items() if step.action == "invoke" and name != step.address}
    return {**needs, **runs}


def last_needs(needs: Deps, steps: dict[str, Timed]) -> dict[str, str]:
    """Map each node to the last step it waited for, or to an empty string if there was none."""
    ends = {name: (step.ended if step.end is None else step.seen, step.ended, name)
            for name, step in steps.items()}
    last: dict[str, tuple[float, float, str]] = {}
    decided: dict[str, str] = {}
    for name in needs:
        began = float("inf")
        if name in steps and steps[name].began < steps[name].ended:  # its start is known
            began = steps[name].start + ROUNDING
        # Skip dependencies that ended after this step began: the step did not wait for them.
        found = [last[need] for need in needs[name] if last[need][0] <= began]
        latest = max(found, default=(0.0, -1.0, ""))
        decided[name], last[name] = latest[2], ends.get(name, latest)
    return decided


def slack_of(steps: dict[str, Timed], needs: Deps, total: float) -> dict[str, float]:
    """Return how much time each step had to spare. ``needs`` is in topological order."""
    latest = dict.fromkeys(needs, total)
    for name in reversed(list(needs)):
        start = latest[name] - steps[name].seconds if name in steps else latest[name]
        for need in needs[name]:
            latest[need] = min(latest[need], start)
    return {name: max(0.0, latest[name] - step.seen) for name, step in steps.items()}


def predicted_times(needs: Deps, seconds: dict[str, float],
                    workers: Iterable[int]) -> dict[int, float]:
    """Return how long tofu or terraform would take with each number of workers.

    Steps run in the order in which they become ready. Locals and outputs take no time, but they
    also have to wait for a worker.
    """
    names = [name for name in needs if name not in seconds] + list(seconds)
    rank = {name: number for number, name in enumerate(names)}
    users: list[list[int]] = [[] for _ in names]
    for number, name in enumerate(names):
        for need in needs[name]:
            users[rank[need]].append(number)
    counts = [len(needs[name]) for name in names]
    lengths = [seconds.get(name, 0.0) for name in names]
    return {count: served(users, counts, lengths, count) for count in workers}


def served(users: list[list[int]], counts: list[int], lengths: list[float], workers: int) -> float:
    """Simulate an apply and return its duration. Step i has ``counts[i]`` dependencies."""
    waiting = list(counts)
    queue = [number for number, count in enumerate(waiting) if not count]
    running: list[tuple[float, int]] = []
    now, started = 0.0, 0
    while started < len(queue) or running:
        for number in queue[started:started + workers - len(running)]:
            heappush(running, (now + lengths[number], number))
            started += 1
        now, number = heappop(running)
        for user in users[number]:
            waiting[user] -= 1
            if not waiting[user]:
                queue.append(user)
    return now


def elapsed_text(seconds: int) -> str:
    """Return whole seconds as the log writes them: 0s, 21s, 1m0s, 1h0m0s."""
    minutes, hours = seconds // 60, seconds // 3600
    if hours:
        return f"{hours}h{minutes % 60}m{seconds % 60}s"
    return f"{minutes}m{seconds % 60}s" if minutes else f"{seconds}s"


def length_text(seconds: float) -> str:
    """Return a duration as text: 0.25s, 41s, 12m5s."""
    return f"{seconds:.2g}s" if seconds < 9.95 else elapsed_text(round(seconds))


def seconds_number(time: Optional[float]) -> Optional[Decimal]:
    """Return seconds for JSON, rounded to thousandths."""
    return None if time is None else Decimal(str(round(time, 3)))


# --- what a failed apply left ---------------------------------------------------------
# Work out which steps finished, which failed and why, and which never started.

PLANNED_NAME = r'(?<!\S)((?:[^\s:"]|"(?:[^"\\\n]|\\.)*")+)'  # such as aws_vpc.a["two words"]
LISTED = lazy_pattern(  # matches a planned change, such as "# aws_vpc.a will be created"
    rf"(?m)# {PLANNED_NAME} (?:will|must) be (created|updated|destroyed|replaced)"
    rf"|# {PLANNED_NAME} is tainted, so must be (replaced)"
    rf"|{PLANNED_NAME}: Plan to (create|update|delete|replace)$")


class Race(NamedTuple):
    """Something that a failed step needed but did not wait for."""

    needed: str
    outcome: str  # what happened to the needed resource, such as "which failed too"
    fix: str  # the line to add to the configuration, so that the step waits
    is_there: bool  # True if the needed resource now exists, so a second apply may succeed


class Failure(NamedTuple):
    """A failed step of an apply."""

    name: str
    seconds: Optional[float]  # None if the log does not say
    error: str  # the first line of the error message
    not_begun: list[str]  # the steps that could not begin because this one failed
    is_sure: bool  # False if the log just stops, without an error for this step
    races: list[Race] = []


class Ending(NamedTuple):
    """How a failed apply ended."""

    done: list[str]
    failures: list[Failure]
    others: list[str]  # planned steps that never began but do not depend on a failed step
    sure: bool  # True if the log includes the plan, so the planned steps are known
    errors: list[str]  # error messages that are not tied to any step


def listed_in(text: str) -> dict[str, str]:
    """Map each address in the log's last plan to its action: {"aws_vpc.main": "create"}."""
    plans = re.split(r"(?m)^\W*Plan: \d+ to ", re.sub(TERMINAL, "", text))
    last = next(filter(None, map(LISTED.findall, reversed(plans))), [])
    pairs = [filter(None, groups) for groups in last]  # each pair is (address, verb)
    return {address: {"destroyed": "delete"}.get(word, word.rstrip("d")) for address, word in pairs}


def not_begun(steps: dict[str, Timed], listed: dict[str, str]) -> dict[str, Timed]:
    """Return the planned steps that never began, by name."""
    begun = {(step.address, "delete" if step.action == "delete" else "create")
             for step in steps.values()}
    halves = {"delete": ("delete",), "replace": ("delete", "create")}
    left = [Timed(address, half, 0.0, None, 0.0, float("inf")) for address, action in listed.items()
            for half in halves.get(action, ("create",)) if (address, half) not in begun]
    return {step_name(step): step for step in left}


def ending_of(apply: LoggedApply, timings: Timings, text: str, graph: Deps,
              planned: Optional[PlannedConfig] = None) -> Optional[Ending]:
    """Return how an apply ended if it failed or its log is cut off, otherwise None."""
    steps = timings.steps
    failed = {name: step for name, step in steps.items() if step.failed or step.running}
    errors = {address: text for text, address in reversed(apply.errors) if address}
    if not failed and not apply.errors:
        return None
    unnamed = [text for text, address in apply.errors if not address]
    if len(failed) == len(apply.errors) == len(unnamed) == 1:
        errors, unnamed = {step.address: unnamed[0] for step in failed.values()}, []
    changed = {step.address for step in steps.values() if step.action not in (*READING, "invoke")}
    listed = listed_in(event_lines(text) or text)
    sure = changed <= listed.keys()
    if not sure:  # the log has no plan, so assume that every resource was planned
        blocks = {without_keys(address) for address in changed}
        listed = {node: "create" for node in graph
                  if is_resource(node) and not is_data(node) and node not in blocks}
    refused = errors.keys() - {step.address for step in failed.values()}  # failed before starting
    left = not_begun(steps, {**dict.fromkeys(refused, "create"), **listed})
    failed.update((address, left[address]) for address in sorted(refused & left.keys()))
    skipped = left.keys() - failed.keys()
    users = invert(logged_needs({**steps, **left}, graph, tool_of(text))) if graph else {}
    survey = Survey(planned.deps, planned.causes) if planned else None
    failures, explained = [], set()
    for name, step in failed.items():
        because = sorted(set(reachable(users, name)) & skipped, key=sort_key) if users else []
        explained.update(because)
        failures.append(Failure(
            name, None if step.end is None else step.seconds, errors.get(step.address, ""), because,
            step.failed or step.address in errors,
            races_lost(step, steps, skipped if sure else (), survey)
            if survey and (step.failed or step.address in errors) else []))
    done = [name for name, step in steps.items() if step.end is not None and not step.failed]
    others = sorted(skipped - explained, key=sort_key) if sure else []
    return Ending(done, failures, others, sure, unnamed)


def races_lost(step: Timed, steps: dict[str, Timed], skipped: Collection[str],
               survey: Survey) -> list[Race]:
    """Find resources that a failed step needed but did not wait for, and that were not ready."""
    found = []
    block = without_keys(step.address)
    # Unlike ``review``, include minor findings too, since this step really did fail.
    for gap in gaps(survey, [block]) if step.action == "create" and step.began < step.ended else ():
        needed, outcome, is_there = gap.pair.needed, "", False
        for other in steps.values():
            if without_keys(other.address) == needed and other.action == "create":
                if other.failed:
                    outcome = "which failed too"
                elif other.end is not None and other.end > step.start:
                    late = length_text(other.end - step.start)
                    outcome, is_there = f"which was not ready for another {late}", True
        if any(without_keys(name) == needed for name in skipped):
            outcome, is_there = "which was never created", False
        if outcome:
            line = reference_to(gap) or depends_on(gap.waiter.block, [gap.needed.block.address])
            place = "" if gap.waiter.node == block else f" in {gap.waiter.node}"
            found.append(Race(needed, outcome, line + place, is_there))
    return found


# === SHOW =============================================================================


# --- states and plans as JSON ---------------------------------------------------------
# Change("local_file.a", ..., "create", ...)  ->  {"address": "local_file.a", "change": {...}, ...}

ACTIONS = {
    "noop": ["no-op"], "create": ["create"], "update": ["update"], "delete": ["delete"],
    "replace": ["delete", "create"]}


def known_part(value: Value) -> Value:
    """Strip the unknown parts of a value: drop them from objects, and make them null in lists."""
    if isinstance(value, Unknown):
        return None
    if isinstance(value, dict):
        return {name: known_part(item) for name, item in value.items()
                if not isinstance(item, Unknown)}
    return [known_part(item) for item in value] if isinstance(value, list) else plain(value)


def unknown_part(value: Value, inside: bool = False) -> Value:
    """Return which parts of a value are unknown: {"id": true}, or false if all of it is known."""
    if not inside and is_known(value):
        return False
    if isinstance(value, dict):
        parts = {name: unknown_part(item, True) for name, item in value.items()}
        return {name: part for name, part in parts.items() if part is not False}
    if isinstance(value, list):
        return [unknown_part(item, True) for item in value]
    return isinstance(value, Unknown)


def hidden_names(type_name: str, paths: Iterable[Path]) -> set[str]:
    """Return the names of the attributes to hide. If "input" is hidden, so is its copy "output"."""
    names = {str(path[0]) for path in paths}
    if type_name in SCHEMAS:
        names |= SCHEMAS[type_name].sensitive
    return names | {"output"} if "input" in names else names


def sensitive_part(type_name: str, attributes: Optional[Attributes],
                   paths: Iterable[Path]) -> Value:
    """Return a sensitivity mask such as {"content": True}, or False if ``attributes`` is None."""
    if attributes is None:
        return False
    hidden = dict.fromkeys(hidden_names(type_name, paths) & attributes.keys(), True)
    return dict(sorted({**unknown_part(known_part(attributes), True), **hidden}.items()))


def object_head(address: str, provider: str) -> Document:
    """Return the JSON fields that identify a resource. ``provider`` is in state file syntax."""
    *data, kind, name = location_of(address).resource.split(".")
    return {
        "address": address, "mode": "data" if data else "managed", "type": kind, "name": name,
        "provider_name": provider_source(provider)}


def output_forms(outputs: dict[str, OutputValue]) -> Document:
    """Return outputs with their values and types."""
    return {name: {"sensitive": output.sensitive, "type": type_of(output.value),
                   "value": plain(output.value)} for name, output in sorted(outputs.items())}


def state_document(state: State) -> Document:
    """Return a state in the format of "show -json"."""
    if state.holds_nothing():
        return {"format_version": "1.0"}
    return {
        "format_version": "1.0", "terraform_version": state.terraform_version,
        "values": {**present(outputs=output_forms(state.outputs)),
                   "root_module": present(resources=state_objects(state))}}


def state_objects(state: State) -> list[Document]:
    """Return all objects in a state, sorted by address, with deposed objects after current ones."""
    owned = [resource_document(state, address) for address in {**state.objects, **state.deposed}]
    entries = [{"provider": "", **entry} for entry in [*owned, *state.foreign]]
    forms = [object_form(*found) for found in objects_in({"resources": entries})]
    return sorted(forms, key=lambda form: (  # instances of one resource keep the file's order
        without_keys(form["address"]), form.get("deposed_key", "")))


def object_form(address: str, raw: Document, provider: str) -> Document:
    """Convert a resource instance from the state file format to that of "show -json"."""
    head = object_head(address, str(provider))
    schema = SCHEMAS.get(head["type"])
    values = {
        name: value["value"] if value and schema and schema.kinds.get(name) == "dynamic" else value
        for name, value in (raw.get("attributes") or {}).items()}
    marks = json_text(raw.get("sensitive_attributes"))
    paths = [(name,) for name in values if f'"{name}"' in marks]
    return {
        **head, **({"index": raw["index_key"]} if "index_key" in raw else {}),
        "schema_version": raw.get("schema_version", 0), "values": values,
        "sensitive_values": sensitive_part(head["type"], values, paths),
        **present(depends_on=raw.get("dependencies"), tainted=raw.get("status") == "tainted",
                  deposed_key=raw.get("deposed"))}


def plan_document(plan: Plan) -> Document:
    """Return a plan in the format of "terraform show -json", without its rarely used keys."""
    host = provider_host(plan.before_refresh)
    return {
        "format_version": "1.2", "terraform_version": TERRAFORM_VERSION,
        "planned_values": planned_values(plan, host),
        **present(
            resource_drift=[change_form(change, host) for change in plan.drift],
            resource_changes=[change_form(change, host) for change in plan.changes
                              if plan.mode != "refresh-only"],
            output_changes={change.name: output_change_form(change) for change in plan.outputs},
            prior_state={} if plan.prior.holds_nothing() else state_document(plan.prior)),
        "configuration": configured_part(plan.stack, host),
        **present(relevant_attributes=relevant_attributes(plan)), "timestamp": plan.timestamp,
        "applyable": not (plan.errors or plan.does_nothing()),
        "complete": not (plan.errors or plan.partial), "errored": bool(plan.errors)}


def planned_values(plan: Plan, host: str) -> Document:
    """Return every object and output as planned, without unknown values."""
    outputs = {output.name: OutputValue(output.after, is_hidden(output))
               for output in plan.outputs if output.verb != "delete"}
    forms = output_forms(outputs)
    forms.update((name, {"sensitive": output.sensitive}) for name, output in outputs.items()
                 if not is_known(output.value))
    resources = [
        {**object_head(change.address, provider_address(change.type, host)),
         "schema_version": 0, "values": known_part(change.after),
         "sensitive_values": sensitive_part(change.type, change.after, change.after_sensitive)}
        for change in plan.changes if change.after is not None]
    return {**present(outputs=forms), "root_module": present(resources=resources)}


def change_form(change: Change, host: str) -> Document:
    """Return one entry of resource_changes or resource_drift."""
    actions = ACTIONS[change.verb]
    return {
        **object_head(change.address, provider_address(change.type, host)),
        **present(deposed=change.deposed),
        "change": {
            "actions": actions[::-1] if change.create_before_destroy else actions,
            "before": known_part(change.before), "after": known_part(change.after),
            "after_unknown": unknown_part(change.after) or {},
            "before_sensitive": sensitive_part(change.type, change.before, change.before_sensitive),
            "after_sensitive": sensitive_part(change.type, change.after, change.after_sensitive),
            **present(replace_paths=[[name] for name in change.forced])},
        **present(action_reason=change.action_reason)}


def is_hidden(output: OutputChange) -> bool:
    """Return whether to hide an output's old and new value, because one of them is sensitive."""
    return output.sensitive_before or output.sensitive_after


def output_change_form(change: OutputChange) -> Document:
    """Return one entry of output_changes."""
    return {
        "actions": ACTIONS[change.verb], "before": plain(change.before),
        "after": known_part(change.after), "after_unknown": unknown_part(change.after),
        "before_sensitive": is_hidden(change), "after_sensitive": is_hidden(change)}


def configured_part(stack: Stack, host: str) -> Document:
    """Return the "configuration" section of a JSON plan: providers, resources and outputs."""
    def expression(block: Block, name: str) -> Document:
        found = [text for use in stack.config.uses[block.address] if use.path[0] == name
                 for text in (use.reference.text, use.reference.target)]
        return {"constant_value": block.body[name], **present(references=found)}
    outputs = {address[len("output."):]: {
        "expression": expression(block, "value"),
        **present(sensitive=TRUTHS[block.body.get("sensitive", False)],
                  description=block.body.get("description"))}
        for address, block in sorted(stack.outputs.items())}
    resources = []
    providers: Document = {}
    for address, resource in sorted(stack.resources.items()):
        explicit = [use.reference.target for use in stack.config.uses[address] if use.explicit]
        head = object_head(address, provider_address(resource.type, host))
        key = resource.type.partition("_")[0]
        providers[key] = {"name": key, "full_name": head["provider_name"]}
        resources.append({
            **head, "provider_config_key": key, "schema_version": 0,
            "expressions": {name: expression(resource.block, name) for name in resource.body},
            **present(depends_on=explicit)})
    return {**present(provider_config=providers),
            "root_module": present(outputs=outputs, resources=resources)}


def relevant_attributes(plan: Plan) -> list[Document]:
    """Return the attributes used, directly or indirectly, by any changed resource or output."""
    changed = [change.address for change in plan.changed()]
    changed += [f"output.{output.name}" for output in plan.outputs if output.verb != "noop"]
    uses = [use for node in {*changed, *reachable(plan.deps, *changed)}
            for use in plan.stack.config.uses.get(node, ())]
    found = {f"{use.reference.target} {use.reference.steps}": use.reference for use in uses
             if use.reference.root == "resource" and not use.explicit}
    return [{"resource": found[name].target, "attribute": list(found[name].steps)}
            for name in sorted(found)]


# --- values as text -------------------------------------------------------------------
# change_lines({"a": 1}, {"a": 2})  ->  ["{", "  - a = 1", "  + a = 2", "}"]


def text_of(lines: Iterable[str]) -> str:
    """Join lines into one string, ending each with a newline."""
    return "".join(f"{line}\n" for line in lines)


def indented(lines: Iterable[str]) -> list[str]:
    """Return lines indented by four spaces."""
    return [f"    {line}" for line in lines]


def value_lines(value: Value) -> list[str]:
    """Format a value as lines of Terraform code. A multi-line string becomes a heredoc."""
    if isinstance(value, Unknown):
        return ["(known after apply)"]
    if isinstance(value, str) and "\n" in value:
        return ["<<-EOT", *indented(value.removesuffix("\n").split("\n")), "EOT"]
    lines: list[str] = []
    if value and isinstance(value, dict):
        for name, item in sorted(value.items()):
            first, *others = value_lines(item)
            lines += [f"{name if is_name(name) else encode_basestring(name)} = {first}", *others]
        return ["{", *indented(lines), "}"]
    if value and isinstance(value, list):
        for item in value:
            lines += value_lines(item)
            lines[-1] += ","
        return ["[", *indented(lines), "]"]
    return [json_text(value)]


def change_lines(before: Value, after: Value) -> list[str]:
    """Format a change as "old -> new", or as a diff for multi-line values of the same type."""
    old, new = value_lines(before), value_lines(after)
    if old == new:  # the two strings differ only by a trailing newline
        old, new = [json_text(before)], [json_text(after)]
    if len(old) > 1 and old[0] == new[0]:
        return [old[0], *line_changes(old[1:-1], new[1:-1]), old[-1]]
    return [*old[:-1], f"{old[-1]} -> {new[0]}", *new[1:]]


def line_changes(old: list[str], new: list[str]) -> list[str]:
    """Return indented lines, with "-" before removed ones and "+" before new ones."""
    import difflib
    lines: list[str] = []
    for tag, start, end, first, last in difflib.SequenceMatcher(None, old, new).get_opcodes():
        there = old[start:end]
        if tag != "equal":
            lines += [f"  - {line[4:]}" for line in there]
            lines += [f"  + {line[4:]}" for line in new[first:last]]
        elif len(there) > 6:
            hidden = f"    # ({len(there) - 4} unchanged lines hidden)"
            lines += [*there[:2], hidden, *there[-2:]]
        else:
            lines += there
    return lines


CONTROLS = lazy_pattern("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")


def visible(text: str) -> str:
    """Return a text with its control characters escaped, so that it cannot control a terminal."""
    return CONTROLS.sub(lambda sign: ascii(sign[0])[1:-1], text)


class Row(NamedTuple):
    """An attribute or output with its values before and after a change; None means no value."""

    name: str
    before: Value
    after: Value
    hidden: bool  # whether the value is sensitive
    remark: str = ""


def row_lines(rows: Sequence[Row]) -> list[str]:
    """Return the lines of attributes or outputs, with + for new, - for removed, ~ for changed."""
    width = max((len(row.name) for row in rows), default=0)
    lines: list[str] = []
    for name, before, after, hidden, remark in rows:
        if before is None:
            sign, shown = "+", value_lines(after)
        elif after is None:
            sign, shown = "-", value_lines(before)
        elif same(before, after):
            sign, shown = " ", value_lines(after)
        else:
            sign, shown = "~", change_lines(before, after)
        if hidden:
            shown = ["(sensitive value)"]
        if sign == "-":
            shown[-1] += " -> null"
        lines += [f"  {sign} {name:{width}} = {shown[0]}{remark}", *indented(shown[1:])]
    return lines


COLORS = {"+": "32", "-": "31", "~": "33", "E": "1;31", "W": "1;33"}  # anything else is bold
COLORED = r"(?m)^ *(?:[-+~]|-/\+|\+/-)(?= )|^  # .*|^(?:Error|Warning): .*|^Plan:|^No changes"


def painted(text: str) -> str:
    """Add terminal colors to change symbols (+, -, ~), headings, and error and warning titles."""
    def paint(found: "re.Match[str]") -> str:
        return f"\033[{COLORS.get(found[0].strip()[0], '1')}m{found[0]}\033[0m"
    return re.sub(COLORED, paint, text)


# --- plans and states as text ---------------------------------------------------------
# Change("random_pet.a", ..., "create", ...)  ->  "  # random_pet.a will be created\n  + ..."

WIDTH = 77  # the longest line of a paragraph
PLANNED = {  # how a plan describes a resource, keyed by the action or by the reason for it
    "create": "will be created",
    "update": "will be updated in-place",
    "delete": "will be destroyed",
    "replace": "must be replaced",
    "replace_because_tainted": "is tainted, so it must be replaced",
    "replace_by_request": "will be replaced, as requested",
    "replace_by_triggers": "will be replaced due to changes in replace_triggered_by"}
SYMBOLS = {  # for each action, its symbol in a plan and its description in the legend
    "create": ("  +", "create"),
    "update": ("  ~", "update in-place"),
    "delete": ("  -", "destroy"),
    "replace": ("-/+", "destroy and then create replacement"),
    "create_before_destroy": ("+/-", "create replacement and then destroy")}
SUMMARIES = {  # each summary is filled in with the counts of added, changed and destroyed objects
    "plan": "Plan: {} to add, {} to change, {} to destroy.",
    "apply": "Apply complete! Resources: {} added, {} changed, {} destroyed.",
    "destroy": "Destroy complete! Resources: {2} destroyed."}
NO_CHANGES = {  # for each planning mode, the message shown when there is nothing to do
    "normal": "Your infrastructure matches the configuration.",
    "destroy": "No objects need to be destroyed.",
    "refresh-only": "Your infrastructure still matches the configuration."}


def wrapped(text: str) -> str:
    """Return a paragraph broken into lines."""
    import textwrap
    return textwrap.fill(text, WIDTH, break_long_words=False, break_on_hyphens=False)


def symbol_of(change: Change) -> tuple[str, str]:
    """Return the symbol for what is done to an object, such as "-/+", and what it means."""
    early = change.verb == "replace" and change.create_before_destroy
    return SYMBOLS["create_before_destroy" if early else change.verb]


def change_text(change: Change) -> str:
    """Format one resource change for a plan, with a heading such as "# a.b will be created"."""
    planned = PLANNED[change.verb]
    if change.verb != "create":  # even a new object can have the reason "replace_by_triggers"
        planned = PLANNED.get(change.action_reason, planned)
    lines = [f"  # {with_key(change.address, change.deposed)} {planned}"]
    if change.action_reason == "delete_because_no_resource_config":
        lines.append(f"  # (because {change.address} is not in configuration)")
    if change.deposed:
        lines.append("  # (left over from a partially-failed replacement of this instance)")
    name = change.address.partition(".")[2]
    lines.append(f'{symbol_of(change)[0]} resource "{change.type}" "{name}" {{')
    return text_of([*lines, *indented(attribute_lines(change)), "    }"])


def attribute_lines(change: Change) -> list[str]:
    """Return the lines that show the attributes of a change. Unchanged ones are only counted."""
    before, after = change.before or {}, change.after or {}
    hidden = hidden_names(change.type, (*change.before_sensitive, *change.after_sensitive))
    rows = []
    unchanged = 0
    for name in sorted({**before, **after}):
        old, new = plain(before.get(name)), plain(after.get(name))
        if old is None and new is None:
            continue
        if name != "id" and same(old, new):
            unchanged += 1
            continue
        remark = " # forces replacement" if name in change.forced else ""
        rows.append(Row(name, old, new, name in hidden, remark))
    lines = row_lines(rows)
    if unchanged:
        lines.append(f"    # ({counted(unchanged, 'unchanged attribute')} hidden)")
    return lines


def plan_counts(plan: Plan) -> tuple[int, int, int]:
    """Count the objects to add, change and destroy. A replacement is an add plus a destroy."""
    verbs = [change.verb for change in plan.changes]
    replaced = verbs.count("replace")
    return verbs.count("create") + replaced, verbs.count("update"), verbs.count("delete") + replaced


def plan_text(plan: Plan) -> str:
    """Return a plan as text: changes made outside minigraph, planned changes, counts, outputs."""
    parts: list[str] = []
    if plan.drift:
        gone = [f"  # {with_key(change.address, change.deposed)} has been deleted"
                for change in plan.drift]
        parts.append(text_of(["Note: Objects have changed outside of minigraph", *gone]))
    changes = plan.changed()
    if changes:
        parts += action_texts(plan, changes)
    outputs = output_changes(plan.outputs)
    if outputs:
        parts.append(text_of(["Changes to Outputs:", *outputs]))
    if plan.errors and not changes:
        parts.append("Planning failed.\n")
    elif not (changes or outputs or plan.drift and plan.mode == "refresh-only"):
        parts.append(f"No changes. {NO_CHANGES[plan.mode]}\n")
    return "".join(f"\n{part}" for part in parts)


def action_texts(plan: Plan, changes: list[Change]) -> list[str]:
    """Return a legend of symbols, a block of text for each change, the counts and the notes."""
    used = set(map(symbol_of, changes))
    legend = [" ".join(symbol) for symbol in SYMBOLS.values() if symbol in used]
    heading = "minigraph will perform the following actions:\n"
    if plan.errors:
        heading = "minigraph planned the following actions, but then encountered a problem:\n"
    return [
        text_of(["Resource actions are indicated with the following symbols:", *legend]),
        heading, *map(change_text, changes),
        SUMMARIES["plan"].format(*plan_counts(plan)) + "\n",
        *(wrapped(f"Note: {note}") + "\n" for note in plan.notes)]


def output_changes(outputs: Sequence[OutputChange]) -> list[str]:
    """Return the lines below "Changes to Outputs:"."""
    return row_lines([
        Row(output.name, plain(output.before), plain(output.after), is_hidden(output))
        for output in outputs if output.verb != "noop"])


def outputs_text(outputs: dict[str, OutputValue]) -> str:
    """Return "name = value" for each output."""
    lines: list[str] = []
    for name, output in sorted(outputs.items()):
        value = ["(sensitive value)"] if output.sensitive else value_lines(plain(output.value))
        lines += [f"{name} = {value[0]}", *value[1:]]
    return text_of(lines)


def object_text(form: Document) -> str:
    """Return an object in the state as text. ``form`` comes from ``state_objects``."""
    remark = " (tainted)" if form.get("tainted") else ""
    if "deposed_key" in form:
        remark = f" (deposed object {form['deposed_key']})"
    block = "data" if form["mode"] == "data" else "resource"
    rows = [Row(name, value, value, form["sensitive_values"].get(name) is True)
            for name, value in sorted(form["values"].items()) if value is not None]
    heading = f'{block} "{form["type"]}" "{form["name"]}" {{'
    return text_of([f"# {form['address']}:{remark}", heading, *row_lines(rows), "}"])


def state_shown(state: State) -> str:
    """Return all objects and outputs of a state as text."""
    if state.holds_nothing():
        return "The state file is empty. No resources are represented.\n"
    text = "\n".join(map(object_text, state_objects(state)))
    return f"{text}\nOutputs:\n\n{outputs_text(state.outputs)}" if state.outputs else text


# --- errors and warnings --------------------------------------------------------------
# Diagnostic("Bad", "Fix it.", place=Place("a.tf.json", 3))  ->  "\nError: Bad\n\n  on a.tf..."

LAID_OUT = r"\s|\S+ needs \S+: "  # lines not to wrap: indented ones, and "a needs b: ..."
SOURCE_WIDTH = 68  # the most characters to show of a source line, so that it fits a terminal
PART = r'^(?:"(?:[^"\\]|\\.)*"|[\w.-]+(?:\[[^\]]*\])*|.?)'  # the string or name to highlight


def diagnostic_text(diagnostic: Diagnostic) -> str:
    """Return an error or a warning as text: what is wrong, where, and what to do."""
    place = diagnostic.place
    lines = ["", f"{diagnostic.severity.capitalize()}: {diagnostic.summary}", ""]
    if diagnostic.address:
        lines.append(f"  with {diagnostic.address},")
    if place:
        lines.append(f"  on {place.file} line {place.line}:")
        lines.append(f"{place.line:4d}: {excerpt(place.source, place.column - 1)}")
    if diagnostic.address or place:
        lines.append("")
    for line in diagnostic.detail.splitlines():
        lines.append(line if re.match(LAID_OUT, line) else wrapped(line))
    return text_of(lines)


def excerpt(source: str, start: int) -> str:
    """Return a line of source; if it is too wide, only the part around ``start``."""
    if len(source) <= SOURCE_WIDTH:
        return source
    first = max(0, start - SOURCE_WIDTH // 3)
    return f"...{source[first:first + SOURCE_WIDTH]}..."


def diagnostic_document(diagnostic: Diagnostic) -> Document:
    """Return an error or a warning as JSON, with its place in the file if that is known."""
    place = diagnostic.place
    document: Document = {
        "severity": diagnostic.severity, "summary": diagnostic.summary,
        "detail": diagnostic.detail, **present(address=diagnostic.address)}
    if place:
        before, after = place.source[:place.column - 1], place.source[place.column - 1:]
        marked = before + re.findall(PART, after)[0]
        first, last = len(before.encode()), len(marked.encode())
        document["range"] = {
            "filename": place.file,
            "start": {"line": place.line, "column": len(before) + 1, "byte": place.byte + first},
            "end": {"line": place.line, "column": len(marked) + 1, "byte": place.byte + last}}
        document["snippet"] = {
            "context": f"resource.{diagnostic.address}" if diagnostic.address else None,
            "code": place.source, "start_line": place.line,
            "highlight_start_offset": first, "highlight_end_offset": last, "values": []}
    return document


# --- progress -------------------------------------------------------------------------
# "apply_start" of local_file.a  ->  "local_file.a: Creating..."

REASONS = {"replace_by_request": "requested", "replace_by_triggers": "replace_triggered_by"}


def progress_line(kind: str, entry: Entry, object_id: str, elapsed: int) -> str:
    """Return a progress line worded like terraform's, such as "local_file.a: Creating..."."""
    starting, ending = LOG_ACTIONS[entry.verb]
    known = f" [id={object_id}]" if object_id else ""
    time = elapsed_text(elapsed)
    if kind.endswith("_start"):
        return f"{with_key(entry.address, entry.deposed)}: {starting}...{known}"
    if kind == "apply_progress":
        known = f"id={object_id}, " if object_id else ""
        return f"{entry.address}: Still {starting.lower()}... [{known}{time} elapsed]"
    if kind == "apply_errored":
        return f"{entry.address}: {ending} errored after {time}"
    return f"{entry.address}: {ending} complete after {time}{known}"


def event(kind: str, message: str, level: str = "info", **payload: Value) -> Document:
    """Return a line of the -json log. ``View.event`` adds the time."""
    return {
        "@level": level, "@message": message, "@module": "minigraph.ui", **payload, "type": kind}


def diagnostic_event(diagnostic: Diagnostic) -> Document:
    """Return the log line for an error or a warning."""
    level = "error" if diagnostic.severity == "error" else "warn"
    message = f"{diagnostic.severity.capitalize()}: {diagnostic.summary}"
    return event("diagnostic", message, level, diagnostic=diagnostic_document(diagnostic))


def resource_form(address: str) -> Document:
    """Return the JSON object that names a resource in the -json log."""
    kind, name = type_and_name(address)
    return {
        "addr": address, "module": "", "resource": address, "resource_key": None,
        "implied_provider": kind.partition("_")[0], "resource_type": kind, "resource_name": name}


def shown_id(kind: str, entry: Entry, attributes: Attributes) -> str:
    """Return the id to show in a log line, or "" if the object has none yet or is deleted."""
    found = attributes.get("id")
    gone = entry.verb == "delete" and kind == "apply_complete"
    return found if isinstance(found, str) and not gone else ""


def step_event(kind: str, entry: Entry, object_id: str, elapsed: int) -> Document:
    """Return the log line for the start, the progress or the end of a step."""
    more: Document = {"id_key": "id", "id_value": object_id} if object_id else {}
    if not kind.endswith("_start"):
        more["elapsed_seconds"] = elapsed
    return event(kind, progress_line(kind, entry, object_id, elapsed), hook={
        "resource": resource_form(entry.address), "action": entry.verb, **more})


def change_event(kind: str, change: Change) -> Document:
    """Return the log line for a planned change, or for one that was made outside of minigraph."""
    reason = change.action_reason.replace("replace_because_", "")
    form = {"resource": resource_form(change.address), "action": change.verb,
            **present(reason=REASONS.get(reason, reason))}
    found = "Drift detected:" if kind == "resource_drift" else "Plan to"
    return event(kind, f"{change.address}: {found} {change.verb}", change=form)


def summary_event(operation: str, counts: tuple[int, int, int]) -> Document:
    """Return the log line with the counts of a plan, an apply or a destroy."""
    add, change, remove = counts
    return event("change_summary", SUMMARIES[operation].format(*counts), changes={
        "add": add, "change": change, "import": 0, "remove": remove, "operation": operation})


def plan_events(plan: Plan) -> Iterator[Document]:
    """Yield the -json log events of a plan: drift, planned changes, the summary and outputs."""
    for change in plan.drift:
        yield change_event("resource_drift", change)
    for change in plan.changed():
        yield change_event("planned_change", change)
    yield summary_event("plan", plan_counts(plan))
    outputs = {output.name: {"sensitive": is_hidden(output), "action": output.verb}
               for output in plan.outputs}
    if outputs:
        yield event("outputs", f"Outputs: {len(outputs)}", outputs=outputs)


def outputs_event(outputs: dict[str, OutputValue]) -> Document:
    """Return the log line with all outputs after an apply, but without sensitive values."""
    forms = output_forms(outputs)
    for form in forms.values():
        if form["sensitive"]:
            del form["value"]
    return event("outputs", f"Outputs: {len(forms)}", outputs=forms)


def status_text(run: Apply) -> str:
    """Return the status line of a run, such as "3 of 10 done · 2 running, ..."."""
    parts = [f"{sum(run.counts.values())} of {len(run.graph.steps)} done"]
    if not run.tasks:
        return parts[0]
    started = {step: task.started for step, task in run.tasks.items()}
    now, longest = time.monotonic(), min(started, key=started.__getitem__)
    parts.append(f"{len(started)} running, longest {longest} ({int(now - started[longest])}s)")
    waiting = [step for step, needs in run.graph.deps.items() if longest in needs]
    parts += [f"{step} waits for it" for step in waiting[:1]]
    end = max(begun + run.weigh(step) for step, begun in started.items())
    if end >= now + 1:
        parts.append(f"at least {round(end - now)}s to go")
    return " · ".join(parts)


class View:
    """Where a command prints. Results go to stdout, and errors, warnings and remarks to stderr.

    With ``log``, errors and warnings go to stdout too, as JSON lines. A broken pipe on stdout
    stops an apply gracefully, as Ctrl-C does.
    """

    def __init__(self, log: bool = False) -> None:
        self.log, self.color = log, not os.environ.get("NO_COLOR")
        self.compact = False  # show only the first line of each warning
        self.steps: list[tuple[float, str]] = []  # time and text of each log line about a step
        self.broken = self.busy = False  # ``busy`` is True once doing() has scheduled a SIGALRM
        self.status, self.drawn = "", 0.0  # the live status line, and when it was last drawn
        self.stop: Optional[Stop] = None
        if log:
            self.event(event("version", f"minigraph {VERSION}", minigraph=VERSION, ui="1.2"))

    def write(self, text: str) -> None:
        """Write a text to stdout, with its control characters escaped."""
        self.write_raw(visible(text))

    def write_raw(self, text: str) -> None:
        """Write a text to stdout as it is, without escaping its control characters."""
        if self.busy:
            signal.alarm(0)
            self.busy = False
        try:
            if not self.broken:
                sys.stdout.write(f"\r\x1b[K{text}{self.status}" if self.status else text)
                sys.stdout.flush()
        except OSError as error:
            self.broken = isinstance(error, BrokenPipeError)
            if self.stop is None:  # only apply and destroy survive a failure to print
                raise
            if self.broken:
                self.stop.event.set()

    def doing(self, what: str) -> None:
        """Print a progress message on the terminal if the command stays silent for a second."""
        if sys.stderr.isatty() and not self.log and hasattr(signal, "SIGALRM"):  # not on Windows
            signal.signal(signal.SIGALRM, lambda *_: os.write(2, f"{what}...\n".encode()))
            signal.alarm(1)
            self.busy = True

    def show(self, text: str) -> None:
        """Write a text to stdout, in colors if that is a terminal."""
        text = visible(text)
        self.write_raw(painted(text) if self.color and sys.stdout.isatty() else text)

    def document(self, document: Value) -> None:
        """Write a JSON document, indented."""
        self.write_raw(json_text(document) + "\n")

    def line(self, document: Value) -> None:
        """Write a JSON document on one line."""
        self.write_raw(compact_json(document) + "\n")

    def event(self, document: Document) -> None:
        """Write a line of the -json log, with the time."""
        self.line({"@timestamp": timestamp(time.time()), **document})

    def note(self, text: str) -> None:
        """Write a text to stderr, in colors if that is a terminal."""
        text = visible(text)
        with suppress(OSError):
            sys.stderr.write(painted(text) if self.color and sys.stderr.isatty() else text)
            sys.stderr.flush()

    def diagnostics(self, found: Iterable[Diagnostic]) -> None:
        """Show errors and warnings."""
        for diagnostic in found:
            if self.log:
                self.event(diagnostic_event(diagnostic))
            elif self.compact and diagnostic.severity == "warning":
                self.note(f"Warning: {diagnostic.summary}\n")
            else:
                self.note(diagnostic_text(diagnostic))

    def emit(self, kind: str, entry: Entry, attributes: Attributes, elapsed: int = 0) -> None:
        """Log the start, progress or end of a refresh or an apply step."""
        line = kind, entry, shown_id(kind, entry, attributes), elapsed
        text = progress_line(*line)
        if entry.step:
            self.steps.append((time.time(), text))
        if self.log:
            self.event(step_event(*line))
        elif kind not in ("refresh_complete", "apply_errored"):  # errors are shown after the run
            self.write(text + "\n")

    def draw_status(self, run: Apply) -> None:
        """Redraw the status line if stdout is a terminal, at most four times a second."""
        live = sys.stdout.isatty() and not self.log and os.environ.get("TERM") != "dumb"
        if live and time.monotonic() - self.drawn > 0.25:
            self.drawn = time.monotonic()
            self.status = status_text(run)[:(os.get_terminal_size(1).columns or 80) - 1]
            self.write_raw("")

    def end_status(self) -> None:
        """Remove the status line."""
        if self.status:
            self.status = ""
            self.write_raw("\r\x1b[K")


def timestamp(now: float) -> str:
    """Return a time as the logs write it: 2026-01-31T12:00:00.000000Z."""
    return f"{time_text(int(now))[:-1]}.{int(now % 1 * 1e6):06}Z"


class Signals:
    """The first SIGINT or SIGTERM asks a command to stop, and another one ends it at once."""

    ONCE = ("\nInterrupt received.\nPlease wait for minigraph to exit or data loss may occur.\n"
            "Gracefully shutting down...\n")
    TWICE = "\nTwo interrupts received. Exiting immediately. The next run will recover the state.\n"

    def __init__(self, stop: Stop) -> None:
        self.stop, self.received = stop, 0
        self.walking = False  # becomes True when steps start; until then, a signal raises an error
        self.file: Optional[StateFile] = None
        self.before: dict[int, Any] = {}

    def __enter__(self) -> "Signals":
        for number in (signal.SIGINT, signal.SIGTERM):
            self.before[number] = signal.signal(number, self.handle)
        return self

    def __exit__(self, *_: object) -> None:
        for number, handler in self.before.items():
            signal.signal(number, handler)

    def handle(self, number: int, frame: Any) -> None:
        """Handle a signal. Print with os.write, since we may have interrupted sys.stderr.write."""
        self.received += 1  # count it right away, because another signal can interrupt us
        with suppress(OSError):
            os.write(2, (self.ONCE if self.received == 1 else self.TWICE).encode())
        if self.received > 1:
            if self.file and self.file.locked:
                remove_quietly(self.file.info_path)
            os._exit(130)
        self.stop.event.set()
        if not self.walking:
            raise MinigraphError("Interrupted", "No step had started; nothing was changed.")


# --- showing timings ------------------------------------------------------------------
# Report an apply's timings as text with a bar chart, as JSON, or as a browser trace.

BAR = 24  # characters in a bar that covers the whole apply
ROWS = 4
LEGEND = "█ runs  ░ waits for a worker  · time to spare, given enough workers"
NO_GRAPH = (
    "A log does not record dependencies. Run this command in the stack's directory, after "
    '"terraform init", to see the chain that decided the time, which steps had time to spare, and '
    "how long the apply would take with more or fewer workers.")


def whole_steps(names: Sequence[str]) -> list[str]:
    """Name each replacement only once: leave out "X (destroy)" if ``names`` also has X."""
    return [name for name in names if name.replace(" (destroy)", "") == name
            or name.replace(" (destroy)", "") not in names]


def ending_lines(ending: Ending) -> list[str]:
    """Return the lines that say how a failed apply ended."""
    lines = ["", wrapped(f"Done: {some(ending.done)}.")] if ending.done else []
    for failure in ending.failures:
        after = "" if failure.seconds is None else f" after {length_text(failure.seconds)}"
        error = f": {failure.error}" if failure.error else ""
        how = "Failed" if failure.is_sure else "Failed, or the log ends too early"
        lines += ["", wrapped(f"{how}: {failure.name}{after}{error}")]
        for race in failure.races:
            told = wrapped(f"It did not wait for {race.needed}, {race.outcome}.")
            lines += [*(f"  {line}" for line in told.splitlines()), f"  -> {race.fix}"]
        if failure.not_begun:
            doubt = "" if ending.sure else ", or because there was nothing to do"
            lines.append(wrapped(
                f"Not started because of it{doubt}: {some(whole_steps(failure.not_begun))}."))
    lines += ["", *(wrapped(f"Error: {error}") for error in ending.errors)] if ending.errors else []
    if ending.others:
        either = " either" if ending.failures else ""
        lines += ["", wrapped(f"Not started{either}: {some(whole_steps(ending.others))}.")]
    if not ending.errors and all(
            failure.is_sure and failure.races and all(race.is_there for race in failure.races)
            for failure in ending.failures):
        lines += ["", "If that was the reason, apply again. The next run continues from here."]
    return lines


def ending_document(ending: Ending) -> Document:
    """Return how a failed apply ended, for ``timings -json``."""
    return {
        "done": ending.done, "failed": [{
            "step": failure.name, "seconds": seconds_number(failure.seconds),
            "error": failure.error, "not_begun": failure.not_begun,
            "did_not_wait_for": [
                {"address": race.needed, "outcome": race.outcome, "fix": race.fix}
                for race in failure.races]} for failure in ending.failures],
        "errors": ending.errors, "not_begun": ending.others, "plan_in_log": ending.sure}


def timings_report(text: str, graph: Optional[Deps] = None, order: Callable[[], Deps] = dict,
                   planned: Optional[PlannedConfig] = None) -> tuple[str, Document, Document]:
    """Return the report on a log's last apply: as text, as JSON, and as a trace for a browser."""
    applies = logged_applies(text)
    failure = units_failure(text, applies)
    if not applies and failure:
        return text_of(failure_lines(failure)), failure, {"traceEvents": []}
    if not applies and re.search(r"(Apply|Destroy) complete!.* [1-9]\d* (added|changed|des)", text):
        raise MinigraphError(
            "This apply did not log its steps", "It was probably run with -concise, which leaves"
            " them out. Run the next one without that option, or with -json.")
    if not applies:
        raise MinigraphError(
            "No steps in this log",
            'Use the log of an apply, with lines such as "aws_vpc.main: Creation complete after'
            ' 12s" or the same in JSON. The log of a plan does not show times.')
    if len({apply.unit for apply in applies}) > 1:
        report, document, trace = units_report(applies, graph, order())
        return text_of(failure_lines(failure)) + report, {**document, **failure}, trace
    timings = timings_of(applies[-1].steps, graph, tool_of(text))
    before = f"The last of {len(applies)} applies in this log:\n\n" if len(applies) > 1 else ""
    after = "" if timings.chain else f"\n{wrapped(NO_GRAPH)}\n"
    needs = planned.deps if planned else graph or {}
    own = any(without_keys(step.address) in needs for step in applies[-1].steps)
    ending = ending_of(applies[-1], timings, text, needs if own else {}, planned if own else None)
    before = text_of(failure_lines(failure)) + before
    document = {**timings_document(timings), **failure,
                **present(ending=ending_document(ending) if ending else None)}
    return (before + render_timings(timings, gaps_in(applies[-1]), ending) + after,
            document, trace_document(timings))


def units_failure(text: str, applies: Sequence[LoggedApply]) -> Document:
    """Return the units of a Terragrunt run that failed, each with its error, and those not run."""
    text = re.sub(TERMINAL, "", unit_lines(text))
    failed = {unit: apply.errors[0][0]
              for unit, apply in {apply.unit: apply for apply in applies}.items()
              if unit and apply.errors}
    for place, rest in re.findall(r'\* Failed to execute "[^\n]*" in (\S+)([^*]{0,500})', text):
        unit = place.partition("/.terragrunt-cache")[0].removeprefix("./")
        failed.setdefault(unit, "".join(re.findall(r"Error: (.*)", rest)[:1]))
    # The summary has absolute paths. That of a failed unit shows where the run began.
    tops = [path.removesuffix(unit) for path in re.findall(r"a failure in '([^'\n]+)'", text)
            for unit in failed if path.endswith(f"/{unit}")]
    skipped = {path.removeprefix(min(tops, default=""))
               for path in re.findall(r"\* Unit '([^'\n]+)' did not run", text)}
    return present(failed_units=failed, units_not_run=sorted(skipped))


def failure_lines(failure: Document) -> list[str]:
    """Return the lines with which the report on a failed Terragrunt run begins."""
    lines = [f"{unit} failed: {error}".rstrip(": ")
             for unit, error in failure.get("failed_units", {}).items()]
    if "units_not_run" in failure:
        lines.append(f"Never ran: {', '.join(failure['units_not_run'])}.")
    return [*map(wrapped, lines), ""] if lines else []


def units_needs(order: Deps, units: Collection[str]) -> Deps:
    """Convert the stack dependency graph ``order`` to use the stack names found in the log."""
    unit_of = {stack: unit for unit in units for stack in order
               if f"/{stack}".endswith(f"/{unit.strip('./')}") or unit.endswith(f"/{stack}")}
    return {unit_of[stack]: {unit_of[need] for need in found}
            for stack, found in contract(order, unit_of).items()}


def units_report(logged: Sequence[LoggedApply], graph: Optional[Deps],
                 order: Deps) -> tuple[str, Document, Document]:
    """Return the report on a log in which several applies ran side by side."""
    units: dict[str, Timings] = {}
    whole: dict[str, Timed] = {}
    latest = {apply.unit: apply for apply in logged}
    applies = sorted(latest.values(), key=lambda apply: apply.steps[0].began)
    fitting = [apply.unit for apply in applies if graph and {
        without_keys(step.address) for step in apply.steps} <= graph.keys()]
    for apply, start in zip(applies, starts_of(applies)):
        known = graph if fitting == [apply.unit] else None  # use the graph if no other apply fits
        units[apply.unit] = found = timings_of(apply.steps, known)
        end = start + found.total
        whole[apply.unit] = Timed(apply.unit, "apply", start, end, end, start, end)
    last = max(whole, key=lambda unit: whole[unit].seen)
    needs = units_needs(order, whole)
    run = timings_of(list(whole.values()), None if find_cycle(needs) else needs)
    lines = [f"{len(units)} applies in one run: {length_text(run.total)}, decided by {last}", "",
             *bar_lines(run, list(whole))]
    if len(run.chain) > 1:
        lines += ["", f"These had to run in this order: {' -> '.join(run.chain)}"]
    for apply in applies:
        times = [other.unit for other in logged].count(apply.unit)
        heading = f"{apply.unit}, the last of {times} applies:" if times > 1 else f"{apply.unit}:"
        ending = ending_of(apply, units[apply.unit], "", {})
        lines += ["", heading, render_timings(units[apply.unit], gaps_in(apply), ending)[:-1]]
    if not all(found.chain for found in units.values()):
        lines += ["", wrapped(NO_GRAPH)]
    documents = {unit: {"start": seconds_number(whole[unit].start), **timings_document(found)}
                 for unit, found in units.items()}
    events = [{**event, "pid": number, "ts": event["ts"] + round(whole[unit].start * 1e6)}
              for number, (unit, found) in enumerate(units.items(), 1)  # one process ID per apply
              for event in trace_document(found)["traceEvents"]]
    return (text_of(lines), {**timings_document(units[last]), "unit": last, "units": documents},
            {"displayTimeUnit": "ms", "traceEvents": events})


def gaps_in(apply: LoggedApply) -> list[str]:
    """Return notes on what a log lacks, such as masked durations or missing lines."""
    gaps = ["This log hides how long some steps took."] if apply.masked else []
    ended = [step.action for step in apply.steps if step.end is not None and not step.failed]
    done = {"added": "create", "changed": "update", "destroyed": "delete"}
    counts = re.findall(rf"(\d+) ({'|'.join(done)})", apply.done)
    if any(ended.count(done[word]) < int(number) for number, word in counts):
        said = ", ".join(f"{number} {word}" for number, word in counts)
        gaps.append(f"Lines are missing: the log says {said}.")
    return gaps


def timings_document(timings: Timings) -> Document:
    """Return what ``timings -json`` prints. Times are in seconds, or null if they are unknown."""
    def rounded(**times: Optional[float]) -> Document:
        return {name: seconds_number(time) for name, time in times.items()}
    steps = {
        name: {"address": step.address, "action": step.action, **rounded(
            start=step.start, end=step.end, seconds=step.seconds,
            waited=timings.waited.get(name), slack=timings.slack.get(name))}
        for name, step in timings.steps.items()}
    return {
        **rounded(total=timings.total, work=timings.work),
        "most_at_once": max(timings.rows.values()),
        "chain": [steps[name] for name in timings.chain], "steps": list(steps.values()),
        "workers": rounded(**{str(count): time for count, time in timings.workers.items()})}


def trace_document(timings: Timings) -> Document:
    """Return the steps for a browser's trace viewer, in microseconds, with a row per worker."""
    steps = timings.steps
    events = [
        {"name": name, "cat": steps[name].action, "ph": "X", "pid": 1, "tid": row,
         "ts": round(steps[name].start * 1e6), "dur": round(steps[name].seconds * 1e6)}
        for name, row in timings.rows.items()]
    return {"displayTimeUnit": "ms", "traceEvents": events}


def lacks_workers(timings: Timings, best: float) -> bool:
    """Return whether steps waited while all workers were busy, and more would save real time."""
    if not timings.workers:
        return False
    busy = max(timings.rows.values())
    seconds = {name: step.seconds for name, step in timings.steps.items()}
    saved = min(timings.total, predicted_times(timings.needs, seconds, [busy])[busy]) - best
    has_waited = max(timings.waited.values()) >= 1
    return has_waited and saved >= max(ROUNDING, timings.total / 10)


def render_timings(timings: Timings, remarks: Sequence[str] = (),
                   ending: Optional[Ending] = None) -> str:
    """Return the report on one apply, at most 80 columns wide. ``ending`` says how it failed."""
    steps, chain = timings.steps, timings.chain
    lines = [f"Apply: {length_text(timings.total)} for {counted(len(steps), 'step')} "
             f"({length_text(timings.work)} of work, at most {max(timings.rows.values())} at once)",
             *remarks]
    times = timings.workers
    best = min(times.values(), default=0.0)
    enough = next((count for count, time in times.items() if time <= best * 1.01), 0)
    if lacks_workers(timings, best):
        lines.append(f"Too few workers: {enough} would take {length_text(times[enough])}.")
    lines.append("")
    longest = sorted((name for name, step in steps.items()
                      if step.seconds * 100 >= timings.total and not step.is_untimed),
                     key=lambda name: -steps[name].seconds)
    if chain:
        shown = [name for name in chain if name in longest] or chain
        left = len(chain) - len(shown)
        short = f" ({counted(left, 'short step')} left out)" if left else ""
        lines += [f"The chain that decided the time{short}:", *bar_lines(timings, shown)]
    beside = [name for name in longest if name not in chain][:ROWS]
    if beside:
        lines.append("The longest other steps:" if chain else "The longest steps:")
        lines += bar_lines(timings, beside)
    if ending:
        lines += ending_lines(ending)
    elif chain:
        counts = [f"{count}: {length_text(times[count])}" for count in times if count <= enough]
        told = f"With -parallelism {', '.join(counts)}. More would gain nothing."
        lines += [LEGEND, "", wrapped(told)]
    return text_of(lines)


def bar_lines(timings: Timings, names: Sequence[str]) -> list[str]:
    """Return a bar chart line for each step, in start order. Truncate long names on the left."""
    room = 80 - BAR - 9
    lines = []
    for name in sorted(names, key=lambda name: timings.steps[name].began):
        shown = name if len(name) <= room else f"…{name[1 - room:]}"
        length = length_text(timings.steps[name].seconds)
        lines.append(f"{length:>7} {bar_of(timings, name)} {shown}")
    return lines


def bar_of(timings: Timings, name: str) -> str:
    """Draw a step's timeline bar: waiting time (░), running time (█) and slack (·)."""
    step, scale = timings.steps[name], BAR / (timings.total or 1.0)
    waited = timings.waited.get(name, 0.0)
    slack = 0.0 if name in timings.chain else timings.slack.get(name, 0.0)
    start = min(BAR - 1, int(step.start * scale))
    queued = int((step.start - waited) * scale) if waited >= ROUNDING else start
    end = max(start + 1, round(step.seen * scale))
    spare = round((step.seen + slack) * scale) - end
    return (" " * queued + "░" * (start - queued) + "█" * (end - start) + "·" * spare).ljust(BAR)


# === CALL =============================================================================


# --- what a command works with --------------------------------------------------------
# Setting({"state": ""}, [], "stack", view).state_path()  ->  "stack/terraform.tfstate"


class VariableOption(str):
    """The value of a -var or -var-file. The later one wins, whichever of the two it is."""

    position: int


class Setting(NamedTuple):
    """What a command works with: options, arguments, the -chdir directory, and where to print."""

    options: Document
    arguments: list[str]
    directory: str
    view: View
    unit: Optional[Unit] = None  # the Terragrunt unit that runs the module in ``directory``

    def path(self, name: str) -> str:
        """Return the path of a file whose name is relative to ``directory``."""
        return os.path.join(self.directory, name)

    @property
    def variables(self) -> list[tuple[str, str]]:
        """The options -var and -var-file, in the order of the command line."""
        found = [(name, text) for name in ("var", "var-file")
                 for text in self.options.get(name, ())]
        return sorted(found, key=lambda option: option[1].position)

    def answer(self, document: Value, text: str) -> None:
        """Print an answer: ``document`` with -json, otherwise ``text``."""
        if self.options["json"]:
            self.view.document(document)
        else:
            self.view.write(text)

    def state_path(self) -> str:
        """Return the path of the state file."""
        if self.options.get("state"):
            return self.path(self.options["state"])
        check_workspace(self.directory)
        return self.path("terraform.tfstate")

    def output_path(self) -> str:
        """Return where to write the state: the file that -state-out names, or the state file."""
        elsewhere = self.options.get("state-out")
        return self.path(elsewhere) if elsewhere else self.state_path()

    def runtime(self, stop: Optional[Stop] = None) -> Runtime:
        """Return what providers need from outside: a way to sleep, the clock and the directory."""
        return Runtime((stop or Stop()).sleep, time.time, self.directory)


def check_workspace(directory: str) -> None:
    """Raise an error if a non-default workspace is selected, because its state is elsewhere."""
    name, how = selected_workspace(directory), "unset the environment variable TF_WORKSPACE"
    if not os.environ.get("TF_WORKSPACE"):
        how = 'run "terraform workspace select default"'
    if name and name != "default":
        raise StateError(
            f'Workspace "{name}" is selected',
            f"minigraph works only with the default workspace. To switch back to it, {how}. Some"
            " commands also accept the path of a state file with -state=FILE.")


PROTECTED = rf"{CONFIG_FILE}$|\.(lock\.hcl|journal|lock\.info)$"


def refuse_to_write(path: str) -> None:
    """Raise StateError if an output path is named like a configuration, lock or journal file."""
    if re.search(PROTECTED, os.path.realpath(path)):
        raise StateError(
            f"Refusing to write {path}",
            "This name is reserved for configuration, lock or journal files. Choose another name.")


def configuration(context: Setting, needed: bool = False, advice: str = "") -> Config:
    """Return the configuration. If it is ``needed`` but missing, raise an error with ``advice``."""
    directory = context.directory or "."
    if needed and not configuration_files(directory):
        raise ConfigError("No configuration files", what_is_here(directory) + advice)
    config = load_stack(directory, context.variables, context.unit)
    if context.variables and (problems := input_problems(root_instance(config))):
        raise ConfigError(problems)
    return config


def warn_of_generated(view: View, units: Iterable[Optional[Unit]]) -> None:
    """Warn if Terragrunt generates files whose content we cannot compute."""
    names = {name for unit in units if unit for name in unit.uncomputed}
    if names:
        view.note(wrapped(
            f"Warning: Terragrunt generates {some(sorted(names))} from values that are not in the"
            " files, so edges may be missing and names are not checked. For an exact answer, run"
            ' "terragrunt init", then run minigraph in .terragrunt-cache.') + "\n\n")


def in_module(context: Setting) -> Setting:
    """Return the context, switched to the module's directory if we are in a Terragrunt unit."""
    context = context._replace(unit=unit_in(context.directory))
    warn_of_generated(context.view, [context.unit])
    module = module_of_unit(context.directory, context.unit)
    if not module:
        return context
    context.view.note(f"This Terragrunt unit runs the module in {module}.\n\n")
    return context._replace(directory=module)


def what_is_here(directory: str) -> str:
    """Return advice for the "No configuration files" error, based on the directory's contents."""
    names = sorted(os.listdir(directory))
    renamed = [name for name in names if re.search(rf"{CONFIG_FILE}\.\w+\Z", name)]
    if renamed:
        right = renamed[0].rpartition(".")[0]
        return f"{renamed[0]} is not read because of its extension: rename it to {right}."
    below = directories_below(directory)
    if "terragrunt.hcl" in names:
        return ('This is a Terragrunt unit without .tf files. Run "terragrunt init" to download its'
                " module into .terragrunt-cache, and then run minigraph in that module.")
    if below:
        nearest = os.path.normpath(os.path.join(directory, below[0]))
        return f"Found configuration files in {some(below)}. Try the option -chdir={nearest}."
    return "No file here ends with .tf, .tofu or .tf.json. Is this the right directory?"


def directories_below(directory: str) -> list[str]:
    """Return the subdirectories that hold configuration, nearest first."""
    found = []
    for place, inner, files in os.walk(directory):
        inner[:] = sorted(name for name in inner if not name.startswith("."))
        if any(re.search(rf"{CONFIG_FILE}\Z", name) for name in files):
            found.append(os.path.relpath(place, directory))
    return sorted(found, key=lambda place: (place.count(os.sep), place))


def held_state(context: Setting, path: str, data: bytes, busy: bool = False) -> tuple[State, bool]:
    """Return (state, whether it was recovered from the journal). If ``busy``, do not recover."""
    found = None if busy else recover(beside(path, "journal"), data, context.runtime())
    if found is None:
        try:
            return read_state(data.decode("utf-8"), path), False
        except UnicodeDecodeError:
            raise state_error(path, "the file is not UTF-8") from None
    state, remarks = found
    if remarks:
        context.view.note("\nRecovered the state from the journal of an interrupted run:\n"
                          + text_of(f"  {remark}" for remark in remarks))
    return state, True


def is_locked(path: str) -> bool:
    """Return whether another process has locked a state file."""
    try:
        import fcntl
    except ImportError:  # on Windows, minigraph cannot lock files
        return False
    if not os.path.isfile(path):
        return False
    with open(path, "rb") as file:
        try:
            fcntl.lockf(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except OSError:
            return True
    return False


def present_state(context: Setting, path: str = "") -> Optional[State]:
    """Return the state without changing any file, or None if there is no state.

    Another process may be writing the file right now. In that case, ignore its journal, and read
    again if the file is only half written.
    """
    path = path or context.state_path()
    for _ in range(5):
        busy = is_locked(path)
        data = read_bytes(path) if os.path.exists(path) else b""
        if not busy or data.endswith(b"}\n"):
            break
        time.sleep(0.05)
    state, found = held_state(context, path, data, busy)
    return state if found or os.path.exists(path) else None


def open_state(context: Setting, operation: str = "OperationTypeApply") -> StateFile:
    """Return the state file that a command writes, open and locked."""
    options, path = context.options, context.output_path()
    refuse_to_write(path)

    def waiting() -> None:
        if not context.view.log:
            context.view.write("Acquiring state lock. This may take a few moments...\n")
    return StateFile(path, operation, options["lock-timeout"], options["lock"], waiting)


def load_state(context: Setting, file: StateFile, settle: bool) -> State:
    """Return the state, recovering it after a crash. With ``settle``, save what was recovered."""
    if settle and file.path != context.state_path():
        start_elsewhere(context, file)
    state, found = held_state(context, file.path, file.read())
    if found:
        state.serial += 1  # also when planning, so a saved plan has the serial that apply will see
    if found and settle:
        file.write(state)
    if settle:
        remove_quietly(beside(file.path, "journal"))
    return state


def start_elsewhere(context: Setting, file: StateFile) -> None:
    """Copy the state to the -state-out file, unless an interrupted run has already done so."""
    if not os.path.exists(beside(file.path, "journal")):
        state = present_state(context) or State()
        keep_backup(file, backup_path(context))
        file.write(state)
        context.options["backup"] = "-"  # "-" turns backups off, so no second one is made


def backup_path(context: Setting, timed: bool = False) -> str:
    """Return the state's backup path, or "" if backups are off. ``timed`` adds a timestamp."""
    given, state = context.options.get("backup"), context.output_path()
    if given == "-":
        return ""
    seconds = int(time.time())
    while timed and os.path.exists(f"{state}.{seconds}.backup"):
        seconds += 1
    path = f"{state}.{seconds}.backup" if timed else f"{state}.backup"
    if given:
        path = context.path(given)
        refuse_to_write(path)
    is_state = os.path.realpath(path) == os.path.realpath(state)
    has_place = os.path.isdir(os.path.dirname(path) or ".")
    if is_state or not has_place or is_waiting(path) or os.path.isdir(path):
        raise StateError("The backup cannot be written",
                         f"{path} must be a normal file in a directory that exists, and not the"
                         " state file itself. Nothing was changed.")
    return path


def change_state(context: Setting, change: Callable[[State], str], timed: bool = False) -> int:
    """Lock the state, modify it with ``change``, save it, and print what ``change`` returned."""
    with open_state(context) as file:
        state = load_state(context, file, settle=True)
        backup = backup_path(context, timed)
        told = change(state)
        write_safely(file, state, backup)
    context.view.write(told)
    return 0


# --- making and saving plans ----------------------------------------------------------
# A plan file holds a checksum line, followed by the plan's inputs: configuration, options, state.

PLAN_START = b'{"minigraph_plan": 2, "digest": "'
OWN_PLANS = (PLAN_START, FIRST_PLAN)


def sealed(content: bytes) -> bytes:
    """Return the first line of a plan file: its format and the checksum of ``content``."""
    return PLAN_START + digest(content).encode() + b'"}'


def complete_plan(stack: Stack, state: State, options: PlanOptions, read: Read) -> Plan:
    """Make a plan. Add a note to it for any dependency that must be ignored to avoid a cycle."""
    plan = make_plan(stack, state, options, read, os.getcwd())
    if any(change.verb in ("delete", "replace") for change in plan.changes):
        plan_steps(plan)
    return plan


def new_plan(context: Setting, state: State, options: PlanOptions, emit: Emit) -> Plan:
    """Plan the current configuration against a state. ``emit`` is called to log each refresh."""
    stack = plannable(configuration(
        context, needed=options.mode != "destroy",
        advice=" To remove everything in the state, use the destroy command."))
    context.view.doing(f"Planning {counted(len(stack.resources), 'resource')}")
    plan = complete_plan(stack, state, options, reader(stack, context.runtime(), emit))
    plan.timestamp = time_text(time.time())
    return plan


def fingerprint(plan: Plan) -> str:
    """Return a checksum of a plan's printed text."""
    return digest(plan_text(plan).encode("utf-8", "replace"))


def write_plan_file(path: str, plan: Plan) -> None:
    """Write a plan file that only its owner can read, because it holds configuration and state."""
    content = compact_json({
        "sources": plan.stack.config.sources, "options": plan.options._asdict(),
        "state": state_text(plan.before_refresh),
        "gone": [[change.address, change.deposed] for change in plan.drift],
        "timestamp": plan.timestamp, "shown": fingerprint(plan)}).encode("utf-8", "replace")
    if os.path.isfile(path):
        os.chmod(path, 0o600)  # an existing file may have another mode
    with open_private(path) as file:
        file.write(sealed(content) + b"\n" + content)


def is_own_plan(path: str) -> bool:
    """Return whether a file is a saved plan of this or an earlier release of minigraph."""
    return first_bytes(path).startswith(OWN_PLANS)


def read_plan_file(data: bytes) -> Document:
    """Parse one of minigraph's own plan files. Raise ValueError if it is damaged."""
    if data.startswith(FIRST_PLAN):
        return plan_of_first_release(data)
    start, _, content = data.partition(b"\n")
    if start != sealed(content):
        raise ValueError("its checksum does not match")
    saved: Document = exact_json(content.decode())
    return saved


def does_as_saved(plan: Plan, saved: Document) -> bool:
    """Return whether a plan rebuilt from its file is the same as when it was saved."""
    if "planned" in saved:
        found = [[change.address, change.deposed, change.verb] for change in plan.changes]
        return sorted(found) == sorted(saved["planned"])
    return bool(fingerprint(plan) == saved["shown"])


def load_plan(context: Setting, name: str) -> Plan:
    """Rebuild a saved plan. Raise StateError if the file is invalid, damaged or out of date."""
    summary = f'Failed to load "{name}" as a plan file'
    data = read_bytes(context.path(name))
    if not data.startswith(OWN_PLANS):
        raise StateError(summary, 'Pass a file written by "minigraph plan -out=FILE".')
    try:
        saved = read_plan_file(data)
    except DAMAGE as problem:
        raise StateError(summary, f"The file is damaged: {damage(problem)}. Make a new plan with"
                         ' "minigraph plan -out=FILE".') from None
    gone = set(map(tuple, saved["gone"]))

    def read(address: str, deposed: str, instance: Instance) -> Optional[Attributes]:
        return None if (address, deposed) in gone else instance.attributes
    stack = plannable(load_config(context.directory or ".", {"": saved["sources"]}))
    state = read_state(saved["state"], name)
    plan = complete_plan(stack, state, PlanOptions(**saved["options"]), read)
    plan.timestamp = saved["timestamp"]
    if not does_as_saved(plan, saved):
        raise StateError("Saved plan is out of date",
                         f"{name} no longer produces the changes it showed. Make a new plan.")
    return plan


def current_plan(context: Setting, state: State) -> Plan:
    """Load the saved plan to apply. Raise StateError if the state has changed since planning."""
    plan = load_plan(context, context.arguments[0])
    planned = plan.before_refresh
    if (planned.lineage, planned.serial) != (state.lineage, state.serial):
        raise StateError(
            "Saved plan is stale", "The state is newer than this plan. Make a new plan.")
    return plan


def refuse_output_path(context: Setting, name: str, starts: tuple[bytes, ...]) -> None:
    """Refuse to overwrite the state, or a file that does not begin with one of ``starts``."""
    path = context.path(name)
    refuse_to_write(path)
    if os.path.realpath(path) == os.path.realpath(context.state_path()):
        raise StateError(f"{name} is the state file", "Choose another name.")
    start = first_bytes(path)
    if start and not start.startswith(starts):
        raise StateError(f"Refusing to overwrite {name}",
                         "The file has unrelated content. Choose another name or remove the file.")


def first_bytes(path: str) -> bytes:
    """Return the first bytes of a regular file, or b"" if there is no such file."""
    if not os.path.isfile(path):
        return b""
    with open(path, "rb") as file:
        return file.read(len(PLAN_START))


# --- commands that show something -----------------------------------------------------
# cmd_order(Setting)  ->  0, "wave 1: aws_vpc.b\nwave 2: aws_subnet.a\n..." on stdout

NO_STATE = "There is no state here, so this is the order of the configuration in reverse."


def asked_steps(context: Setting) -> Optional[StepGraph]:
    """Return the step graph that the options select, or None to use the configuration graph."""
    options = context.options
    if options["plan"]:
        return steps_of_plan(context, options["plan"])
    if of_destroy(options):
        state = present_state(context)
        if state is None:
            return None
        if not state.foreign:
            return destroy_graph(state)
        removal = destroying_all(exact_json(state_text(state)))
        return real_graph(removal, PlannedConfig({}, {}, {}, Causes()))
    if options["type"] == "apply":
        state = present_state(context) or State()
        plan = new_plan(context, state, PlanOptions(), lambda kind, **what: None)
        if plan.errors:
            raise MinigraphError(plan.errors)
        return plan_steps(plan)
    if options["type"] not in ("", "plan"):
        raise MinigraphError(f'Unknown graph type "{options["type"]}"',
                             'The valid types are "plan", "plan-destroy" and "apply".')
    return None


def of_destroy(options: Document) -> bool:
    """Return whether the options ask for the order of a destroy."""
    return options["type"] == "plan-destroy" or bool(options.get("destroy"))


def steps_of_plan(context: Setting, name: str) -> StepGraph:
    """Return the steps of a saved plan, which can be from minigraph, tofu or terraform."""
    if is_own_plan(context.path(name)):
        return plan_steps(load_plan(context, name))
    plan, config = read_planned(context, name)
    planned = planned_configuration(config, plan.tool)
    graph = real_graph(plan, planned)
    loops = step_loops(graph, planned)
    if loops and not context.options.get("draw-cycles"):
        raise MinigraphError(loops)
    context.view.diagnostics(loops)
    return graph


LOCALS_UNKNOWN = (
    'The output of "show -json" omits local values, dynamic blocks and lifecycle settings, so'
    ' dependencies and causes may be missing. Pass the file written by "plan -out", or run'
    " minigraph in the directory where the plan was made.")


def planned_config(context: Setting, plan: RealPlan) -> Config:
    """Return a plan's configuration. JSON plans omit locals, so prefer matching files on disk."""
    inputs = planned_inputs(plan, context.directory)
    shown = load_config("", plan.files, inputs)
    if not plan.is_shown:
        return shown
    shown.sources.clear()  # we generated these sources from the JSON, so never quote them
    here = load_config(context.directory, inputs=inputs)
    if not same_blocks(here, shown):
        if NO_CONFIGURATION not in plan.notes:
            plan.notes.append(LOCALS_UNKNOWN)
        return shown
    pending = [(here, shown)]
    while pending:
        ours, theirs = pending.pop()
        for call, known in theirs.modules.items():
            found = ours.modules.get(call)
            if found and known and same_blocks(found, known):
                pending.append((found, known))
            else:
                ours.modules[call] = known
    return here


def same_blocks(*configs: Config) -> bool:
    """Return whether configurations declare the same resources and module calls."""
    return len({frozenset(block.address for block in config.of_kind("resource", "data", "module"))
                for config in configs}) == 1


def read_planned(context: Setting, name: str) -> tuple[RealPlan, Config]:
    """Return a plan and its configuration. For minigraph's own plans, the RealPlan is empty."""
    if is_own_plan(context.path(name)):
        return RealPlan([], {}, {}, [], []), load_plan(context, name).stack.config
    with open(context.path(name), "rb") as file:  # not read_bytes, because it rejects pipes
        plan = read_real_plan(file.read(), name)
    return plan, planned_config(context, plan)


def step_action(step: Step) -> str:
    """Return a step's action: "create", "update", "destroy", "invoke" or "unknown"."""
    if step.destroys:
        return "destroy"
    action = step.change.verb if isinstance(step.change, Change) else step.change.action
    if action in ("update", "invoke"):
        return str(action)
    return "create" if action in (*KNOWN_ACTIONS, "replace") else "unknown"


def missing_note(missing: Collection[str]) -> str:
    """Return a paragraph about the modules whose files are missing."""
    return wrapped(
        f"The files of {counted(len(missing), 'module')} are missing: {some(sorted(missing))}. Such"
        f" modules count as one resource each until {BRING_MODULES}")


def asked_graph(context: Setting, data: bool, needed: bool = True,
                running: bool = True) -> tuple[Drawn, int]:
    """Return the graph that the options ask for, and the exit status: 1 if errors were found.

    Errors go to stderr, and the graph shows whatever could be read. Data sources and all edges are
    included if ``data`` is true; otherwise only what decides the waves.
    If ``needed`` is true, a directory without configuration is an error.
    With ``running``, blocks without instances are left out.
    """
    steps = asked_steps(context)
    if steps:
        actions = {name: step_action(step) for name, step in steps.steps.items()}
        deps = (contract if data else deciding_edges)(steps.deps, steps.steps.keys())
        red = loop_edges(deps) if context.options.get("draw-cycles") else set()
        return Drawn(deps, red=red, actions=actions, notes=steps.notes, whole=steps.deps,
                     facts=present(notes=steps.notes)), 1 if red else 0
    below = stacks_below(context.directory, context.variables)
    if below:
        return asked_stacks(context, below)
    config = configuration(in_module(context), needed)
    whole, causes = config_graph(config)
    cycle = cycle_error(config, whole, causes)
    if cycle and not context.options.get("draw-cycles"):
        raise cycle
    found = cycle.diagnostics if cycle else [  # a missing provider does not affect the graph
        item for item in check_config(config, causes) if item.summary != NO_PROVIDER]
    root = root_instance(config)
    found += input_problems(root) if running else []
    context.view.diagnostics(found)
    status = 1 if errors_among(found) else 0
    if cycle:
        return Drawn(whole, causes.explicit, loop_edges(whole)), status
    if causes.missing:
        context.view.note(missing_note(causes.missing) + "\n")
    facts = open_facts(causes)
    if context.options["type"] == "plan":
        return Drawn(whole, causes.explicit, facts=facts), status
    turned = of_destroy(context.options)
    shown = {node for node in whole if is_resource(node) or node in causes.missing
             if data and not turned or not is_data(node)}
    drawn = Drawn({}, facts=facts)
    if running:
        drawn = what_runs(context, root, shown, drawn)
    shown -= drawn.left_out
    # A variable, local or output that is asked about stays, to show what it reaches.
    shown.update(name for name in context.arguments if name in whole and not is_resource(name)
                 and not module_of(name)[1].startswith("module."))
    drawn = drawn._replace(deps=whole, notes=[HIDES] if status else [])
    if turned:
        drawn, shown = turned_round(drawn), set(map(destroy_node, shown))
    if not data:
        return drawn._replace(deps=deciding_edges(drawn.deps, shown), whole=drawn.deps), status
    # Drop self-edges. They occur when the inputs of a missing module refer to its own outputs.
    deps = {node: found - {node} for node, found in contract(drawn.deps, shown).items()}
    explicit = set() if turned else explicit_edges(whole, causes, deps)
    return drawn._replace(deps=deps, explicit=explicit), status


def open_facts(causes: Causes) -> Document:
    """Return the key of a JSON answer that lists what the files do not tell, if there is any."""
    return present(not_known=[
        {"address": end.node, "reason": end.reason, "cause": end.text, "likely": list(end.likely)}
        for end in dict.fromkeys(causes.open)])


def what_runs(context: Setting, root: ModuleInstance, nodes: set[str], drawn: Drawn) -> Drawn:
    """Add to a graph which of its blocks have no instances, several, or an unknown number."""
    every = instances_of(root)
    found = {node: every.get(node, []) for node in sorted(nodes)}
    unknown = {node: each for node, each in found.items() if isinstance(each, Unknown)}
    drawn = drawn._replace(facts={**drawn.facts, "instances": {
        node: None if node in unknown else each for node, each in found.items()
        if not module_of(node)[1].startswith(("data.", "ephemeral.", "action.", "module."))}})
    backend = backend_block(root.config)
    has_hidden_state = backend is not None or bool(unit_in(context.directory))
    if context.options["full"] or of_destroy(context.options) and has_hidden_state:
        return drawn
    off = {node for node, each in found.items() if not each}
    marks = {node: f" (x{len(each)})" for node, each in found.items()
             if isinstance(each, list) and len(each) > 1}
    return drawn._replace(left_out=off, marks={**marks, **dict.fromkeys(unknown, " (?)")},
                          remark=instances_remark(root, len(off), [*unknown.values()]))


def instances_remark(root: ModuleInstance, off: int, unknown: Sequence[Unknown]) -> str:
    """Return the lines that say how many blocks are left out, and why others are in doubt."""
    inputs, lines = root.inputs, []
    sources = [*dict.fromkeys(given.source for name, given in inputs.variables.items()
                              if given.source and f"var.{name}" in root.config.blocks)]
    sources += [f"the workspace {inputs.workspace}"] if inputs.workspace else []
    if off:
        used = f"{some(sources, 3)} and the defaults" if sources else "the default values"
        lines.append(f"Left out: {counted(off, 'block')} without instances, given {used}."
                     " Use -full to show all.")
    if unknown:
        origins = Counter(f"{each.origin.name}, which {each.origin.reason}" for each in unknown)
        example = "It needs" if len(unknown) == 1 else "For example, one needs"
        lines.append(f"(?) marks {counted(len(unknown), 'block')} whose instances are not known."
                     f" {example} {max(origins, key=origins.__getitem__)}.")
        if inputs.unchosen and "-var-file=" not in lines[-1]:
            lines[-1] += f" You can also choose a file, as with -var-file={inputs.unchosen[0]}."
    return "\n".join(map(wrapped, lines))


HIDES = "The errors can hide dependencies, so this order may be incomplete."
MOST_NOTES = 5  # maximum lines per note about stacks, unless -all is given


def turned_round(drawn: Drawn) -> Drawn:
    """Return the destroy graph, made by reversing every edge of the configuration graph."""
    deps = {destroy_node(node): set(map(destroy_node, users))
            for node, users in invert(drawn.deps).items()}
    return drawn._replace(deps=deps, actions=dict.fromkeys(deps, "destroy"), notes=[NO_STATE],
                          marks={destroy_node(node): mark for node, mark in drawn.marks.items()})


def asked_stacks(context: Setting, below: StackOrder) -> tuple[Drawn, int]:
    """Return the dependency graph of the stacks, and the exit status (1 if there were errors)."""
    cycle = cycle_error(below.files, below.deps, below.causes)
    if cycle and context.options.get("draw-cycles") is False:  # only "graph" has this option
        raise cycle
    found = placed(below.files.problems, below.files.sources) + (cycle.diagnostics if cycle else [])
    context.view.diagnostics(found)
    notes: dict[str, list[str]] = {}
    for end in dict.fromkeys(below.causes.open):
        needs = f" needs {some(end.likely)}" if end.likely else ""
        notes.setdefault(end.reason, []).append(f"{end.node}{needs}: {end.text}")
    off = set() if context.options["full"] else set(below.notes[EXCLUDED])
    for title, lines in {**notes, **below.notes, EXCLUDED: sorted(off)}.items():
        most = len(lines) if context.options.get("all") else MOST_NOTES
        more = [f"... and {len(lines) - most} more"] if len(lines) > most else []
        if lines:
            context.view.note(text_of([f"{title}:", *indented(lines[:most] + more), ""]))
    drawn = Drawn(contract(below.deps, below.deps.keys() - off), red=loop_edges(below.deps),
                  noun="stack", likely=below.causes.likely,
                  facts={**open_facts(below.causes), **present(excluded=below.notes[EXCLUDED])})
    if of_destroy(context.options):
        drawn = turned_round(drawn)
    return drawn, 1 if errors_among(found) else 0


def unchecked(causes: Causes) -> list[str]:
    """Return notes on what validate did not check, and on modules whose files are missing."""
    others = {block.address.split(".")[-2] for scope in causes.scopes.values()
              for block in scope.config.of_kind(*RESOURCES)} - SCHEMAS.keys()
    notes = []
    if others:
        types = counted(len(others), "resource type")
        notes.append(wrapped(f"Not checked: the arguments of {types} (no provider schemas)."))
    return [*notes, missing_note(causes.missing)] if causes.missing else notes


AFTER_INIT = 'Run "terraform init" to see which part waits for which.'
SMALL = 24  # graphs with at most this many nodes are printed with one line per wave
WIDEST_WAVE = 160  # maximum width, in characters, of a wave shown on one line
MOST_LINES = 4  # maximum lines per module in each wave, when output is shortened
WAVE_LINES = 6  # target number of lines per wave, when output is shortened
LONG_TEXT = 60  # shorten the output if the waves take more lines than this


def order_lines(found: list[list[str]], path: list[str], noun: str, whole: bool) -> list[str]:
    """Return the waves and the critical path as lines. With ``whole``, show every name."""
    total, steps = sum(map(len, found)), counted(len(path), "step")
    if total <= SMALL and max(len(", ".join(wave)) for wave in found) <= WIDEST_WAVE:
        lines = [f"wave {number}: {', '.join(wave)}" for number, wave in enumerate(found, 1)]
        return [*lines, f"critical path ({steps}): {' -> '.join(path)}"]
    found = [sorted(wave, key=sort_key) for wave in found]
    shown = full = [wave_lines(wave, True) for wave in found]
    if sum(map(len, shown)) > LONG_TEXT and not whole:
        shown = [wave_lines(wave, False) for wave in found]
    if sum(map(len, shown)) > LONG_TEXT and not whole:
        shown = [short_wave(wave) for wave in found]
    lines = [f"{counted(total, noun)} in {counted(len(found), 'wave')}"]
    for number, (wave, text) in enumerate(zip(found, shown), 1):
        lines += ["", f"wave {number} ({len(wave)}):", *text]
    lines += ["", f"critical path ({steps}):"]
    lines += [f"  {number:2} {name}" for number, name in enumerate(path, 1)]
    return lines if shown == full else [*lines, "", "Use -all to show every name."]


def wave_lines(wave: list[str], whole: bool) -> list[str]:
    """Return lines with the names in a sorted wave, grouped by module."""
    return [line for module, nodes in frames(wave)
            for line in module_lines(module, [*nodes], whole)]


def short_wave(wave: list[str]) -> list[str]:
    """Shorten a wave by folding modules to a name and a node count, such as "module.a (7)"."""
    lines = wave_lines(wave, False)
    boxes = foldings(wave)
    while len(lines) > WAVE_LINES and (box := next(boxes, None)):
        sizes = Counter(box.values())
        names = [name if name in box else f"{name} ({size})" for name, size in sizes.items()]
        lines = wave_lines(sorted(names, key=lambda name: module_of(name)[0]), False)
    return lines


def module_lines(module: str, nodes: list[str], whole: bool) -> list[str]:
    """List one module's nodes as wrapped lines. Truncate a long list unless ``whole`` is true."""
    import textwrap
    names, before = [], ""
    for node in nodes:
        name = module_of(node)[1] or node
        kind, dot, label = name.partition(" ")[0].rpartition(".")
        # Omit a repeated resource type, as in "aws_subnet.a, .b, .c".
        names.append(name[len(kind):] if dot and kind == before else name)
        before = "" if kind == "module" else kind
    indent = "    " if module else "  "
    lines = textwrap.wrap(", ".join(name.replace(" ", "\0") for name in names), WIDTH,
                          initial_indent=indent, subsequent_indent=indent,
                          break_long_words=False, break_on_hyphens=False)
    if len(lines) > MOST_LINES and not whole:
        kept = "\n".join(lines[:MOST_LINES]).rstrip(",")
        if len(kept.rpartition("\n")[2]) > WIDTH - len(" and 1000 more"):
            kept = kept.rpartition(",")[0]
        hidden = [re.findall(r" \((\d+)\)$", name) for name in names[kept.count(",") + 1:]]
        more = sum(int(count[0]) if count else 1 for count in hidden)  # module.a (7) counts as 7
        lines = f"{kept} and {more} more".split("\n")
    return ([f"  {module}:"] if module else []) + [line.replace("\0", " ") for line in lines]


def named_nodes(name: str, deps: Deps) -> set[str]:
    """Return the nodes that match a name. A module's name matches every node inside it."""
    known = [each for each in (name, destroy_node(name)) if each in deps]
    found = matching(known[0] if known else without_keys(name), deps)
    modules = tuple(f"{node}." for node in found if re.search(r"(\A|\.)module\.[^.]+\Z", node))
    return found | {node for node in deps if node.startswith(modules)}


def asked_nodes(context: Setting, name: str, deps: Deps) -> set[str]:
    """Like ``named_nodes``, but with a clearer error for a resource that the plan omits."""
    try:
        return named_nodes(name, deps)
    except ConfigError:
        if context.options["plan"]:
            config = read_planned(context, context.options["plan"])[1]
            named_nodes(name, config_graph(config)[0])
            raise ConfigError(f"The plan does not change {name}",
                              "Omit the -plan option to query the whole configuration.") from None
        raise


def places(named: set[str], deps: Deps, found: list[list[str]]) -> list[Document]:
    """Return the wave number, all dependencies and all dependents of each node in ``named``."""
    result: list[Document] = []
    needed_by = invert(deps)
    wave = {node: number for number, nodes in enumerate(found, 1) for node in nodes}
    rank = {node: number for number, node in enumerate(sorted(wave, key=sort_key))}
    for node in sorted(named, key=sort_key):
        before, after = (sorted(reachable(graph, node).intersection(rank) - {node},
                                key=rank.__getitem__) for graph in (deps, needed_by))
        result.append({"address": node, "wave": wave[node], "before": before, "after": after})
    return result


def place_lines(name: str, found: list[Document], total: int) -> list[str]:
    """Format the result of ``places`` as lines of text. ``total`` is the number of waves."""
    names, numbers = ([place[key] for place in found] for key in ("address", "wave"))
    lines = [f"{names[0]} is in wave {numbers[0]} of {total}."]
    if len(found) > 1:
        reach = f"{min(numbers)} to {max(numbers)} of {total}"
        noun = "stack" if names[0].startswith(f"{name.rstrip('/')}/") else "step"
        lines = [f"{name} has {counted(len(found), noun)}, in waves {reach}."]
    for title, side in (("Before it", "before"), ("After it", "after")):
        others = {other for place in found for other in place[side]}.difference(names)
        shown = wave_lines(sorted(others, key=sort_key), True) or ["  nothing"]
        lines += ["", f"{title} ({len(others)}):", *shown]
    return lines


def show_place(context: Setting, drawn: Drawn, found: list[list[str]], name: str) -> None:
    """Show what runs before and after a resource, or what a variable or a local reaches."""
    if is_data(name):
        raise ConfigError('"minigraph order" does not show data sources',
                          f'To see what this one waits for, run "minigraph why {name}".')
    named = asked_nodes(context, name, {**dict.fromkeys(drawn.left_out, set()), **drawn.deps})
    asked = places(named - drawn.left_out, drawn.whole or drawn.deps, found)
    lines = place_lines(name, asked, len(found)) if asked else [
        f'{name} has no instances, so it does not run. "minigraph why {name}" shows the reason.']
    if asked and not context.options["type"] and (
            module_of(name)[1].startswith(("var.", "local.", "output."))):
        lines[0] = f"{name} reaches {counted(len(asked[0]['after']), 'resource')}."
    context.answer({"places": asked, **drawn.facts}, text_of(lines))


def touched_document(deps: Deps, touched: dict[str, Touch], removed: list[str]) -> Document:
    """Return the touched stacks in waves, and apart from them the dependent and removed ones."""
    found = order_answer(Drawn(deciding_edges(deps, touched.keys()))).document()["waves"]
    return {"waves": found, "touched": [
        {"stack": name, "wave": number, "file": touched[name].file, "reason": touched[name].reason,
         "sure": touched[name].is_sure} for number, wave in enumerate(found, 1) for name in wave],
        "dependents": sorted(reachable(invert(deps), *touched) - touched.keys()),
        "removed": removed}


def touched_lines(document: Document) -> list[str]:
    """Return the text for a ``touched_document``."""
    lines = [] if document["touched"] else ["The change touches no stack."]
    for number, wave in itertools.groupby(document["touched"], lambda each: each["wave"]):
        lines += [f"wave {number}:",
                  *(f"  {each['stack']}: {each['file']} ({each['reason']})" for each in wave)]
    for key, title in (("dependents", "Not touched, but they depend on those above:"),
                       ("removed",
                        "Removed or renamed; their objects stay until you destroy them:")):
        if document[key]:
            lines += ["", title, *(f"  {name}" for name in document[key])]
    return lines


def show_touched(context: Setting) -> int:
    """Show the stacks that a change touches, in the order in which to apply them."""
    below = stacks_below(context.directory, context.variables)
    if below is None:
        raise ConfigError("order -since needs a directory above stacks", "For a single stack, run"
                          f' "minigraph diff {context.options["since"]}".')
    if context.arguments or context.options["plan"] or of_destroy(context.options):
        raise ConfigError("order -since takes no address, no -plan and no -destroy")
    revision = Revision(context.directory, context.options["since"])
    drawn, status = asked_stacks(context, below)
    document = touched_document(drawn.deps, touched_stacks(below.directories, revision.changed),
                                removed_stacks(revision, below.directories))
    context.answer({**document, **drawn.facts}, text_of(touched_lines(document)))
    return status


class OrderAnswer(NamedTuple):
    """The waves and the critical path of a graph. Each loop is one node, listed in ``knots``."""

    drawn: Drawn
    waves: list[list[str]]
    path: list[str]
    knots: dict[str, list[str]]

    def document(self) -> Document:
        """Return the answer as JSON."""
        knots = self.knots
        return {"waves": [sorted(name for node in wave for name in knots.get(node, [node]))
                          for wave in self.waves],
                "critical_path": [knots.get(node, [node])[0] for node in self.path],
                "steps": len(self.path), **present(refer_to_each_other=list(knots.values())),
                **self.drawn.facts}

    def text(self, whole: bool) -> str:
        """Return the answer as text. With ``whole``, it has every name."""
        drawn = self.drawn
        noun = "step" if drawn.actions else drawn.noun
        *marked, path = ([node + drawn.marks.get(node, "") for node in nodes]
                         for nodes in (*self.waves, self.path))
        lines = order_lines(marked, path, noun, whole or noun == "stack") if path else [
            "nothing to order"]
        lines += ["", drawn.remark] if drawn.remark else []
        if self.knots and noun != "stack":
            lines += ["", wrapped(f'Parts joined by "<->" refer to each other. {AFTER_INIT}')]
        return text_of(lines + ["\n" + wrapped(f"Note: {note}") for note in drawn.notes])


def order_answer(drawn: Drawn) -> OrderAnswer:
    """Return the order of a graph that may have loops."""
    deps, knots = condensed(drawn.deps)
    return OrderAnswer(drawn, waves(deps), critical_path(deps), knots)


def cmd_order(context: Setting) -> int:
    """Show the waves and the critical path, or the position of one ADDRESS."""
    if context.options["since"]:
        return show_touched(context)
    drawn, status = asked_graph(context, data=False)
    answer = order_answer(drawn)
    if context.arguments:
        show_place(context, drawn, answer.document()["waves"], context.arguments[0])
    else:
        context.answer(answer.document(), answer.text(context.options["all"]))
    return status


MERMAID_EDGES, MERMAID_TEXT = 500, 50_000  # Mermaid's default limits on edges and characters
FORMATS: dict[str, Callable[[Drawn], str]] = {
    "dot": lambda drawn: render_dot(drawn.deps, drawn.explicit, drawn.red),
    "svg": render_svg, "mermaid": render_mermaid,
    "json": lambda drawn: json_text(graph_document(drawn)) + "\n"}


def cmd_graph(context: Setting) -> int:
    """Print the graph of the dependencies: as DOT, SVG, Mermaid or JSON."""
    options = context.options
    known = [] if options["type"] or options["plan"] else objects_in_state(context)
    drawn, status = asked_graph(context, data=True, needed=not known,
                                running=options["format"] in ("svg", "mermaid"))
    deps = {**dict.fromkeys(set(known) - drawn.left_out, set()), **drawn.deps}
    context.view.note(text_of(filter(None, [drawn.remark, *(
        wrapped(f"Note: {note}") for note in drawn.facts.get("notes", ()))])))
    if not options["full"] and not drawn.red:
        deps = reduced_around(deps)
    if options["format"] in ("svg", "mermaid"):
        drawn = drawn._replace(critical=critical_nodes(drawn._replace(deps=deps)))
    focus = [matching(name, {**dict.fromkeys(drawn.left_out, set()), **deps}) - drawn.left_out
             for name in options["focus"]]
    if focus:
        deps = within(deps, near_nodes(deps, set().union(*focus), options["depth"] or len(deps)))
    if options["format"] in ("svg", "mermaid") and not options["full"]:
        small = folded(drawn._replace(deps=deps), focus)
        if len(small.deps) < len(deps):
            context.view.note(folding_note(deps, small))
            drawn, deps = small, reduced_around(small.deps)
        elif len(deps) > MOST_BOXES and not focus:
            context.view.note(f"All {len(deps)} nodes are drawn. Use -focus=ADDRESS for fewer.\n")
    text = FORMATS[options["format"] or "dot"](drawn._replace(deps=deps))
    if options["format"] == "mermaid" and (
            len(text) > MERMAID_TEXT or sum(map(len, deps.values())) > MERMAID_EDGES):
        context.view.note(wrapped(
            f"This graph exceeds GitHub's limit of {MERMAID_EDGES} arrows or {MERMAID_TEXT}"
            " characters. Use -focus=ADDRESS to draw less, or switch to -format=svg.") + "\n")
    (context.view.write_raw if options["format"] == "json" else context.view.write)(text)
    return status


def folding_note(whole: Deps, small: Drawn) -> str:
    """Return a note saying what was folded or left out of a picture, and how to see it."""
    sources = sum(map(is_data, whole.keys() - small.deps.keys()))
    hidden = [f"{counted(len(small.sizes), 'module')} folded"] if small.sizes else []
    hidden += [f"{counted(sources, 'data source')} left out"] if sources else []
    return (f"{len(whole)} nodes are drawn as {len(small.deps)}, with {' and '.join(hidden)}."
            " Use -focus=ADDRESS to draw one part, or -full to draw everything.\n")


def graph_document(drawn: Drawn) -> Document:
    """Return a graph as JSON: its nodes with their waves, and its edges."""
    column = columns_of(drawn.deps)
    order = sorted(column, key=sort_key)
    return {
        "nodes": [
            {"address": node, "wave": column[node] + 1, **present(action=drawn.actions.get(node))}
            for node in order],
        "edges": [{"address": node, "needs": need, "explicit": (node, need) in drawn.explicit,
                   **present(likely=(node, need) in drawn.likely)}
                  for node in order for need in sorted(drawn.deps.get(node, ()))], **drawn.facts}


def objects_in_state(context: Setting) -> list[str]:
    """Return the managed resources in the state. A graph shows them even if their block is gone."""
    try:
        state = present_state(context) or State()
    except StateError:  # another workspace is selected, or the state is damaged
        return []
    others = [without_keys(carried_address(entry)) for entry in state.foreign
              if entry["mode"] == "managed" and entry["instances"]]
    return [*state.objects, *state.deposed, *others]


def cmd_show(context: Setting) -> int:
    """Show the present state, or a given state file or saved plan."""
    view, as_json = context.view, context.options["json"]
    path = context.path(*context.arguments) if context.arguments else context.state_path()
    if is_own_plan(path):
        plan = load_plan(context, context.arguments[0])
        if as_json:
            view.line(plan_document(plan))
        else:
            view.show(plan_text(plan))
        return 0
    if context.arguments and first_bytes(path).startswith(b"PK"):
        raise StateError(f"{path} was saved by terraform or tofu", 'Use "terraform show" to print'
                         ' the plan, or "minigraph why -plan=FILE" to explain its changes.')
    state = present_state(context, path)
    if state is None and context.arguments:
        raise StateError(f"{path} cannot be shown", "There is no such file.")
    if as_json:
        view.line(state_document(state or State()))
    else:
        view.write("No state.\n" if state is None else state_shown(state))
    return 0


def cmd_output(context: Setting) -> int:
    """Show the outputs, or the value of one."""
    view, options = context.view, context.options
    outputs = (present_state(context) or State()).outputs
    if options["raw"] and (options["json"] or not context.arguments):
        raise MinigraphError("-raw can print only a single output",
                             'Use "minigraph output -raw NAME", without -json.')
    if context.arguments and (outputs or options["json"]):
        text = output_text(context.arguments[0], outputs, options)
        (view.write_raw if options["raw"] or options["json"] else view.write)(text)
    elif options["json"]:
        view.document(output_forms(outputs))
    elif outputs:
        view.write(outputs_text(outputs))
    else:
        view.note("The state has no outputs.\n")
    return 0


def output_text(name: str, outputs: dict[str, OutputValue], options: Document) -> str:
    """Return the value of one output, in the form that -json or -raw asks for."""
    if name not in outputs:
        hint = did_you_mean(name, outputs)
        raise StateError(f'Output "{name}" not found', f"The state has no such output.{hint}")
    value = plain(outputs[name].value)
    if not options["raw"]:
        return text_of([json_text(value)] if options["json"] else value_lines(value))
    if isinstance(value, (dict, list)):
        raise StateError(f'Output "{name}" is a list or an object', "Use -json instead of -raw.")
    return value if isinstance(value, str) else json_text(value)


def no_such_object(address: str, known: Collection[str]) -> StateError:
    """Return the error for an address that is not in the state."""
    return StateError("No such object in the state",
                      f"The state does not contain {address}.{did_you_mean(address, known)}")


def objects_at(context: Setting) -> list[Document]:
    """Return the state objects named on the command line, or all of them if none is named."""
    state = present_state(context)
    if state is None:
        raise StateError("No state file was found", f"{context.state_path()} does not exist.")
    found = state_objects(state)
    known = {form["address"] for form in found}
    for address in context.arguments:
        if address not in known:
            raise no_such_object(address, known)
    return [form for form in found if form["address"] in (context.arguments or known)]


def cmd_state_list(context: Setting) -> int:
    """List the objects in the state."""
    context.view.write(text_of(dict.fromkeys(form["address"] for form in objects_at(context))))
    return 0


def cmd_state_show(context: Setting) -> int:
    """Show one object in the state."""
    context.view.write("\n".join(map(object_text, objects_at(context))))
    return 0


def cmd_version(context: Setting) -> int:
    """Show the version."""
    import platform
    names = {"x86_64": "amd64", "aarch64": "arm64"}
    machine = f"{sys.platform}_{names.get(platform.machine(), platform.machine())}"
    context.answer({"minigraph_version": VERSION, "terraform_version": TERRAFORM_VERSION,
                    "platform": machine}, f"minigraph v{VERSION}\n")
    return 0


# --- commands that change something ---------------------------------------------------
# These commands plan and apply changes, or edit the state directly.

CLASHES = (("destroy", "refresh-only"), ("destroy", "replace"), ("refresh-only", "replace"),
           ("target", "exclude"))
MOST_ERRORS = 10  # the maximum number of errors shown after a failed run; -json shows all


def plan_options(context: Setting) -> PlanOptions:
    """Return the planning options. Reject invalid addresses and conflicting options."""
    given = context.options
    for one, other in CLASHES:
        if given[one] and given[other]:
            raise MinigraphError(f"-{one} and -{other} cannot be used together")
    named = [[address.removeprefix("resource.") for address in given[option]]
             for option in ("target", "exclude", "replace")]
    for address in itertools.chain(*named):
        if not re.fullmatch(r"[\w-]+\.[\w-]+", address):
            raise MinigraphError(f'"{address}" is not the address of a resource',
                                 "An address is TYPE.NAME, such as local_file.config.")
    mode = next((mode for mode in ("destroy", "refresh-only") if given[mode]), "normal")
    return PlanOptions(mode, given["refresh"], *named)


def show_plan(view: View, plan: Plan) -> None:
    """Show a plan, then its warnings and errors."""
    if view.log:
        for line in plan_events(plan):
            view.event(line)
    else:
        view.show(plan_text(plan))
    view.diagnostics([*plan.warnings, *plan.errors])


def cmd_plan(context: Setting) -> int:
    """Show what apply would do."""
    view, out = context.view, context.options["out"]
    options = plan_options(context)
    if out:
        refuse_output_path(context, out, (*OWN_PLANS, b"PK"))  # terraform plans are ZIPs ("PK")
    with Signals(Stop()) as signals, open_state(context, "OperationTypePlan") as file:
        signals.file = file
        plan = new_plan(context, load_state(context, file, settle=False), options, view.emit)
        show_plan(view, plan)
        if out:
            write_plan_file(context.path(out), plan)
    if plan.errors:
        return 1
    if out and not view.log:
        place = f"-chdir={context.directory} " if context.directory else ""
        view.write(f"\nSaved the plan to: {out}\nTo carry it out: minigraph {place}apply {out}\n")
    return 2 if context.options["detailed-exitcode"] and not plan.does_nothing() else 0


def cmd_apply(context: Setting) -> int:
    """Create, update and destroy objects to match the configuration."""
    return carry_out(context, "apply")


def cmd_destroy(context: Setting) -> int:
    """Destroy all objects, dependents first."""
    return carry_out(context._replace(options={**context.options, "destroy": True}), "destroy")


def carry_out(context: Setting, operation: str) -> int:
    """Run a new or a saved plan and show the result. ``operation`` is "apply" or "destroy"."""
    view, stop, options = context.view, Stop(), plan_options(context)
    if not context.options["auto-approve"]:
        raise MinigraphError(
            "-auto-approve=false is not supported",
            f'"minigraph {operation}" never asks for approval. Nothing was done. To preview the'
            ' changes, run "minigraph plan". To apply them, omit -auto-approve=false.')
    view.stop = stop
    with Signals(stop) as signals, open_state(context) as file:
        signals.file = file
        state = load_state(context, file, settle=True)
        if context.arguments:
            plan = current_plan(context, state)
        else:
            plan = new_plan(context, state, options, view.emit)
        show_plan(view, plan)
        if plan.errors:
            return 1
        signals.walking = True
        run = Apply(plan, file, context.runtime(stop), view.emit, stop, backup_path(context))
        run.status = view.draw_status
        try:
            run.run(context.options["parallelism"] or 10)
        finally:
            view.end_status()
        if view.steps:
            keep_times(beside(file.path, "timings"), view.steps)
    return show_end(view, run, operation)


def keep_times(path: str, lines: list[tuple[float, str]]) -> None:
    """Save the log of a run beside the state, where ``minigraph timings`` looks for it."""
    try:
        with open(path, "w", encoding="utf-8") as file:
            file.writelines(f"{timestamp(now)} {line}\n" for now, line in lines)
    except OSError:
        remove_quietly(path)


def show_end(view: View, run: Apply, operation: str) -> int:
    """Show a run's counts and outputs, or what failed. Return the exit status."""
    failed, outputs = bool(run.errors or run.stop.event.is_set()), run.state.outputs
    counts = (run.counts["create"], run.counts["update"], run.counts["delete"])
    if failed:
        show_failure(view, run)
    elif view.log:
        view.event(summary_event(operation, counts))
        view.event(outputs_event(outputs))
    else:
        view.write(f"\n{SUMMARIES[operation].format(*counts)}\n")
        if outputs:
            view.write(f"\nOutputs:\n\n{outputs_text(outputs)}")
    return 141 if view.broken else int(failed)


def show_failure(view: View, run: Apply) -> None:
    """Summarize the steps of a failed or interrupted run, then show the errors."""
    walked, steps = run.walked, run.graph.steps.keys()
    skipped = {step: walked.skipped[step] for step in sorted(steps & walked.skipped)}
    ends: Document = {
        "completed": sorted(steps & walked.completed), "failed": sorted(steps & walked.failed),
        "skipped": skipped, "not_started": sorted(steps & walked.unstarted)}
    counts = [f"{len(names)} {end.replace('_', ' ')}" for end, names in ends.items() if names]
    message = f"The run did not complete: {', '.join(counts)}."
    if view.log:
        view.event(event("incomplete", message, "error", **ends))
        view.diagnostics(run.errors)
        return
    lines = [message]
    for step in ends["failed"][:MOST_ERRORS]:
        behind = [name for name, cause in skipped.items() if cause == step]
        kept = f", which kept {some(behind)} from starting" if behind else ""
        lines.append(f"  failed: {step}{kept}")
    if len(run.errors) > MOST_ERRORS:
        lines.append(f"The first {MOST_ERRORS} of {len(run.errors)} errors follow; -json has all.")
    where = "the journal beside the state" if run.broken else "the state"
    lines.append(f"What was done is in {where}; a new run goes on from there.")
    view.note("\n" + text_of(lines))
    view.diagnostics(run.errors[:MOST_ERRORS])


def cmd_state_rm(context: Setting) -> int:
    """Remove objects from the state, but do not destroy them."""
    addresses = context.arguments

    def forget_them(state: State) -> str:
        for address in addresses:
            if address not in state.objects and address not in state.deposed:
                raise no_such_object(address, state.objects)
            state.deposed.pop(address, None)
            state.take(address)
        removed = [f"Removed {address}" for address in addresses]
        return text_of([*removed, f"Successfully removed {len(removed)} resource instance(s)."])
    if not context.options["dry-run"]:
        return change_state(context, forget_them, timed=True)
    forget_them(present_state(context) or State())
    context.view.write(text_of(f"Would remove {address}" for address in addresses))
    return 0


def cmd_taint(context: Setting) -> int:
    """Mark an object to be replaced."""
    return mark_object(context, True)


def cmd_untaint(context: Setting) -> int:
    """Remove the mark from a tainted object, so that it is not replaced."""
    return mark_object(context, False)


def mark_object(context: Setting, tainted: bool) -> int:
    """Mark an object as tainted, or remove that mark."""
    address = context.arguments[0]

    def mark(state: State) -> str:
        if address not in state.objects:
            raise no_such_object(address, state.objects)
        if not tainted and not state.objects[address].tainted:
            raise StateError(f"{address} is not tainted", "Nothing was changed.")
        state.objects[address] = state.objects[address]._replace(tainted=tainted)
        done = "marked as tainted" if tainted else "successfully untainted"
        return f"Resource instance {address} has been {done}.\n"
    return change_state(context, mark)


# --- commands that answer questions ---------------------------------------------------
# The review, diff, why and validate commands analyze a configuration without changing it.


class Checked(NamedTuple):
    """What validate and review go through."""

    stacks: list[tuple[str, Callable[[], Config]]]  # each root module's directory and its loader
    orders: list[tuple[str, StackOrder]]  # the directories above stacks, with their order

    @property
    def facts(self) -> Document:
        """The key of a JSON answer that lists the dependencies that are not known."""
        return present(not_known=[end for _, below in self.orders
                                  for end in open_facts(below.causes).get("not_known", ())])

    @property
    def problems(self) -> list[Diagnostic]:
        """The loops between stacks, paths that lead nowhere, and errors in Terragrunt's files."""
        found = []
        for directory, below in self.orders:
            cycle = cycle_error(below.files, below.deps, below.causes)
            found += cycle.diagnostics if cycle else []
            found += [from_outside(item, directory)
                      for item in placed(below.files.problems, below.files.sources)
                      if item.spot and ".hcl" in item.spot.file]
        return found

    @property
    def absent(self) -> int:
        """How many stacks run a module that is not here."""
        return sum(len([module for module in below.directories.stacks.values()
                        if module not in below.directories.working]) for _, below in self.orders)


TRACE_START = b'{"displayTimeUnit"'


def cmd_timings(context: Setting) -> int:
    """Show where an apply spent its time, from its log.

    LOG is a file, or "-" for stdin. The default is minigraph's last apply log.
    """
    import pathlib
    import stat
    view, options = context.view, context.options
    is_piped = stat.S_IFMT(os.fstat(0).st_mode) in (stat.S_IFIFO, stat.S_IFREG)
    name = [*context.arguments, beside("terraform.tfstate", "timings")][0]
    if not context.arguments and not os.path.exists(context.path(name)):
        name = "-"  # as in: terraform apply | minigraph timings
        if not is_piped:
            raise MinigraphError(
                '"minigraph timings" needs a log', "Save the output of an apply and pass that file:"
                "\n  terraform apply 2>&1 | tee apply.log\n  minigraph timings apply.log")
    elif is_piped and not context.arguments:  # stdin may be an unrelated pipe, so do not read it
        view.note('Showing the last saved apply. To read stdin, use "minigraph timings -".\n\n')
    path = pathlib.Path(context.path(name))
    if name == "-":
        data = sys.stdin.buffer.read()
    else:
        data = path.read_bytes() if path.is_fifo() else read_bytes(str(path))
    log = decoded_log(data, name)
    planned = planned_configuration(load_config(context.directory), tool_of(log))
    hidden = [module for module in planned.causes.missing if re.search(f"{module}[.[]", log)]
    if hidden:  # without these modules' files, the dependency graph is incomplete
        view.note(missing_note(hidden) + "\n\n")
    text, document, trace = timings_report(
        log, {} if hidden else planned.deps,
        lambda: getattr(stacks_below(context.directory), "deps", {}), planned)
    if options["trace"]:
        refuse_output_path(context, options["trace"], (TRACE_START,))
        with open(context.path(options["trace"]), "w", encoding="utf-8") as file:
            file.write(compact_json(trace))
    context.answer(document, text)
    return 0


def asked_directories(context: Setting) -> Checked:
    """Return the stacks in the directories that the command line names."""
    found, units = Checked([], []), []
    paths = [context.path(name) or "." for name in context.arguments or [""]]
    for path in paths:
        if not os.path.exists(path):
            raise MinigraphError(f"{path} does not exist", "Name an existing directory or file.")
    for directory in dict.fromkeys(os.path.normpath(
            path if os.path.isdir(path) else os.path.dirname(path)) for path in paths):
        below = stacks_below(directory, context.variables)
        if below is None:
            units.append(unit_in(directory))
            module = module_of_unit(directory, units[-1]) or directory
            found.stacks.append((module, partial(
                configuration, context._replace(directory=module, unit=units[-1]), True)))
            continue
        found.orders.append((directory, below))
        tree = below.directories
        for stack, module in sorted(tree.stacks.items()):
            if module in tree.working:
                units.append(tree.units.get(stack))
                place = os.path.normpath(os.path.join(directory, os.path.relpath(module, tree.top)))
                found.stacks.append((place, partial(tree.load, stack)))
    if not found.stacks:
        raise ConfigError([*found.problems, Diagnostic(
            f"The modules of {counted(sum(len(below.deps) for _, below in found.orders), 'stack')}"
            " are not downloaded yet",
            'Run "terragrunt init" in each stack, then run minigraph in its .terragrunt-cache.'
            ' To see only the order of the stacks, use "minigraph order".')])
    warn_of_generated(context.view, units)
    return found


def findings_text(findings: Iterable[Finding]) -> str:
    """Return findings as text, grouped by file. Similar ones share one message."""
    lines: list[str] = []
    file = None
    for group in alike(findings):
        first = group[0]
        if first.file != file:
            file = first.file
            lines += [file or ("No longer in the configuration" if first.address else "The plan"),
                      ""]
        places = {(item.file, item.line): item for item in group}
        where = f"line {first.line}, " if first.line else ""
        if len(places) > 1:
            where = f"{len(places)} places, "
        lines += [f"  {where}{first.level}:", *indented(said_of(group))]
        fixes = {item.fix for item in places.values()}
        for item in places.values() if len(places) > 1 else ():
            own = f" -> {item.fix}" if len(fixes) > 1 else ""
            lines.append(f"      {os.path.basename(item.file)}:{item.line} {item.address}{own}")
        lines += ["    -> " + first.fix.replace("\n", "\n       "), ""] if len(fixes) == 1 else [""]
    return "\n".join(lines)


def said_of(group: list[Finding]) -> list[str]:
    """Merge the messages of similar findings, such as "3 routes can run before ..."."""
    pairs, _, wrongs = zip(*(finding.message.partition(". ") for finding in group))
    waiters = {finding.address for finding in group}
    if len(waiters) > 1:  # several resources lack the same dependency
        kinds = {re.sub(r"\A[^_]*_", "", finding.address.rpartition(".")[0]) for finding in group}
        noun = kinds.pop().replace("_", " ") if len(kinds) == 1 else "resource"
        noun = re.sub("(?<=[^aeiou])y$", "ie", noun)
        many = counted(len(waiters), noun)
        pairs = tuple(f"{many} can run before {pair.partition(' before ')[2]}" for pair in pairs)
    return [line for sentence in dict.fromkeys(pairs + wrongs)
            for line in sentence.rstrip(".").splitlines()]


RULES_TOLD = {
    "hidden-dependency": "A resource needs another, but no reference or depends_on makes it wait.",
    "unknown-until-apply": "A plan from an empty state fails, because it needs an unknown value.",
    "data-loss": "An object that holds data is destroyed or replaced.",
    "index-shift": "The elements of a list under count shift, so the wrong objects change.",
    "between-stacks": "Stacks form a loop, a dependency is not there, or a unit cannot be read.",
    "failed-plan": "Planning stopped with an error, so the plan is incomplete.",
    "loop": "Resources need each other in a circle, so no order exists.",
    "redundant-depends-on": "An entry of depends_on adds nothing to the order.",
    "delayed-read": "depends_on delays the reading of a data source until the apply.",
    "unused-ignore": "A minigraph:ignore comment silences nothing.",
    "late-read": "An object is replaced only because depends_on delays reading a data source.",
    "lost-with-provider": "A provider's settings come from an object that is destroyed too early.",
    "renamed": "An object is destroyed and recreated under another address.",
    "removed-too-early": "An object is destroyed before its users stop using it.",
    "gone-while-used": "An object is destroyed while others use it, and recreated later.",
    "name-taken": "An object is recreated under a name that the old one still has.",
    "order-lost": "A moved object can be destroyed before what uses it."}


def from_top(file: str) -> str:
    """Return a file's path relative to the repository root, as GitHub code scanning expects."""
    path = os.path.abspath(file)
    git_directory = found_above(os.path.dirname(path), ".git")
    return os.path.relpath(path, os.path.dirname(git_directory)) if git_directory else file


def region_of(file: str, line: int) -> Document:
    """Return the SARIF region for a line, excluding leading and trailing whitespace."""
    try:
        text = read_bytes(file).decode("utf-8", "replace").split("\n")[line - 1].rstrip()
    except (OSError, IndexError):  # a saved plan can name files that are not here
        return {"startLine": max(line, 1)}
    return {"startLine": line, "startColumn": len(text) - len(text.lstrip()) + 1,
            "endLine": line, "endColumn": len(text) + 1}


def sarif_document(findings: Sequence[Finding]) -> Document:
    """Return findings in SARIF 2.1.0, with the fields that GitHub code scanning requires."""
    from urllib.parse import quote
    names = sorted({finding.rule for finding in findings})
    results = []
    for finding in findings:
        place = {"artifactLocation": {"uri": quote(from_top(finding.file).replace(os.sep, "/"))},
                 "region": region_of(finding.file, finding.line)}
        results.append({
            "ruleId": finding.rule, "ruleIndex": names.index(finding.rule), "level": finding.level,
            "message": {"text": f"{finding.message} Advice: {finding.fix}"},
            "locations": [{"physicalLocation": place}] if finding.file else []})
    rules = []
    for name in names:
        told = {"text": RULES_TOLD.get(name, name)}
        rules.append({"id": name, "shortDescription": told, "fullDescription": told, "help": told})
    driver = {"name": "minigraph", "version": VERSION, "rules": rules}
    return {"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0",
            "runs": [{"tool": {"driver": driver}, "results": results}]}


def plan_failures(plan: RealPlan, loops: list[Diagnostic],
                  others: list[Finding]) -> Iterator[Finding]:
    """Report that the real tool could not finish a plan. The cause may be among the ``others``."""
    for loop in loops:
        edges, _, advice = loop.detail.partition("\n\n")
        yield Finding("loop", "error", loop.address, "", f"{loop.summary}. {edges}", advice)
    if CUT_SHORT in plan.notes:
        planned = {change.block for change in plan.changes}
        causes = [each for each in others
                  if each.rule == "unknown-until-apply" and each.address not in planned]
        if causes:
            yield Finding("failed-plan", "error", causes[0].address, causes[0].needs,
                          f"{CUT_SHORT} The likely cause is that {causes[0].address} cannot be"
                          f" planned until {causes[0].needs} exists.", causes[0].fix)
        else:
            yield Finding("failed-plan", "error", "", "", CUT_SHORT,
                          "The file does not hold the error. Plan again to see it.")


def before_plan(context: Setting, config: Config) -> tuple[Optional[Revision], Optional[Config]]:
    """Return the copy that -since names, and its configuration with the plan's .tfvars files."""
    if not context.options["since"]:
        return None, None
    revision = Revision(context.directory, context.options["since"])
    files = {each.source for each in root_instance(config).inputs.variables.values() if each.file}
    chosen = [("var-file", name) for name in sorted(files) if not READ_ALWAYS.fullmatch(name)]
    return revision, revision.load(context.directory, chosen)


def review_plan(context: Setting, name: str) -> Reviewed:
    """Check a terraform plan for risky changes, and its configuration for missing dependencies."""
    plan, config = read_planned(context, name)
    planned = planned_configuration(config, plan.tool)
    found = []
    way = WayBack(plan, planned)
    late, losses = one_a_block(late_reads(way)), planned_losses(way)
    graph, result = real_graph(plan, planned), review_config(config, losses)
    _copy, old = before_plan(context, config)
    if old:
        result.findings[:] = new_findings(result.findings, review_config(old).findings, config)
    context.view.note(text_of(wrapped(f"Note: {note}") for note in plan.notes
                              if note not in (CUT_SHORT, FLAG_UNKNOWN)))
    for finding in [*plan_failures(plan, step_loops(graph, planned), result.findings),
                    *late, *plan_findings(plan, graph, planned)]:
        block = planned.causes.block_of(location_of(finding.address).block)
        if block and is_downloaded(block.spot) and "create_before_destroy" in finding.fix:
            finding = finding._replace(fix="Only the module's authors can change its lifecycle."
                                       " Apply in two steps, or at a time when a gap does no harm.")
        file, line = file_and_line(nearest_spot(way.facts.root, levels_in(finding.address)),
                                   config) if block else ("", 0)
        found.append(finding._replace(file=file, line=line))
    found = sorted(found + result.findings,
                   key=lambda each: (each.rule != "data-loss", LEVELS.index(each.level)))
    return result._replace(findings=found, problems=[])


def changed_places(context: Setting, revision: Revision, is_hook: bool) -> list[str]:
    """Return the directories to review for some changed files, such as env/prod.tfvars.

    pre-commit does not name deleted files, nor the stacks that use a changed module.
    """
    top = os.path.realpath(context.directory or ".")
    paths, found = [os.path.join(top, name) for name in context.arguments], []
    if is_hook:
        paths += [path for path in revision.changed if is_inside(path, top) and not (
            DOCUMENTS.search(path)
            or context.arguments and KEPT_FILES.search(path) and os.path.lexists(path))]
    for path in paths:
        place = path
        while not holds_configuration(place) and is_inside(os.path.dirname(place), top):
            place = os.path.dirname(place)
        if not (os.path.isfile(path) or path in revision.changed):
            found.append(path)
        elif configuration_files(module_of_unit(place, unit_in(place)) or place):
            found.append(place)
    if is_hook and paths:
        tree = Directories(top)
        found += [top] if is_stack(top) else [
            os.path.join(top, name) for name in (touched_stacks(tree, paths) if tree.stacks else ())
            if tree.stacks.get(os.path.join(top, name)) in tree.working]
    return [os.path.relpath(place, top) for place in dict.fromkeys(found)]


def cmd_review(context: Setting) -> int:
    """Show which dependencies are missing, before an apply fails because of them.

    To silence a block's findings, put "# minigraph:ignore REASON" above it.
    """
    options = context.options
    since = "" if options["plan"] else options["since"]
    if since == "HEAD" and os.environ.get("PRE_COMMIT_FROM_REF"):  # pre-commit checks a range
        since = f"{os.environ['PRE_COMMIT_FROM_REF']}...{os.environ.get('PRE_COMMIT_TO_REF', '')}"
    revision = Revision(context.directory, since) if since else None
    is_hook = revision and bool(os.environ.get("PRE_COMMIT"))
    if revision and (is_hook or context.arguments):
        context = context._replace(arguments=changed_places(context, revision, bool(is_hook)))
    is_idle = options["plan"] or is_hook and not context.arguments
    asked = Checked([], []) if is_idle else asked_directories(context)
    directories = [directory for directory, _ in asked.stacks]
    for directory in directories:
        if not configuration_files(directory):
            raise ConfigError(f"No configuration files in {directory}", what_is_here(directory))
    reviewed = partial(review_since, revision) if revision else review_config
    result = review_plan(context, options["plan"]) if options["plan"] else merged_reviews(
        (directory, reviewed(load())) for directory, load in asked.stacks)
    between_stacks = asked.problems
    result.problems.extend(errors_among(between_stacks))
    for each in between_stacks:  # JSON and SARIF have to show these too
        place = each.place or Place(context.directory or ".", 0)
        result.findings.append(Finding("between-stacks", each.severity, "", "", f"{each.summary}.",
                                       each.detail.rpartition("\n")[2], place.file, place.line))
    context.view.diagnostics(result.problems)
    shown = [item for item in result.findings if options["all"] or item.level != "note"]
    if options["format"] == "sarif":
        context.view.document(sarif_document(shown))
    else:
        number = counted(len(alike(shown)), "finding") if shown else "No findings"
        looked_at = counted(result.checked - result.data_sources, "resource")
        if result.data_sources:
            looked_at += f" and {counted(result.data_sources, 'data source')}"
        if len(directories) > max(1, len(context.arguments)):
            looked_at += f" of {len(directories)} stacks"
        if asked.absent:
            looked_at += f"; {counted(asked.absent, 'stack')} without files to check"
        if len(shown) < len(result.findings):
            looked_at += f"; -all has {len(alike(result.findings)) - len(alike(shown))} more"
        if result.missing:
            looked_at += f"; {counted(result.missing, 'module')} not here, so not checked"
        documents = [finding._asdict() for finding in shown]
        context.answer({"findings": documents, "checked": result.checked, **asked.facts,
                        **present(destroyed=result.destroyed)},
                       f"{findings_text(shown)}\n{number} in {looked_at}.\n".lstrip())
    if errors_among(result.problems):
        return 1
    return 2 if shown else 0


MOST_PATHS = 20  # the maximum number of paths that ``minigraph why -all`` prints
APART = ("neither reads the state of the other or names it as a dependency.\n"
         "If one of them looks up what the other creates, apply that one last.")
BRING_VALUES = ("Values from -var or -var-file, the settings of each backend, or the files\n"
                'that "terragrunt stack generate" fetches may settle it.')
EdgeCause = Callable[[Edge], str]  # explains an edge: "vpc_id = aws_vpc.b.id (main.tf:12)"


class Question(NamedTuple):
    """The graph that the ``why`` command searches, with an explanation for each edge."""

    deps: Deps
    cause: EdgeCause
    doubtful: dict[Edge, str] = {}  # maps each uncertain edge to its module (not yet downloaded)
    guessed: AbstractSet[Edge] = frozenset()  # doubtful edges between a module and a provider
    apart: str = "neither waits for the other: they can run at the same time"
    causes: Causes = Causes()
    root: Optional[ModuleInstance] = None  # evaluates the configuration, if it is a single stack


def compared(context: Setting) -> tuple[list[str], list[Revision]]:
    """Return the two directories to compare, and any temporary git checkouts made for them."""
    names = context.arguments or ["HEAD"]
    end = re.fullmatch(r"[^.].*?\.\.\.?([^.].*)", names[0])
    if end and len(names) == 1 and end[1] != "HEAD":  # main...topic compares two commits
        names = [names[0], end[1]]
    if len(names) == 2 and all(os.path.isdir(context.path(name)) for name in names):
        return [context.path(name) for name in names], []
    copies = [Revision(context.directory, name) for name in names]
    places = [copy.place(context.directory) for copy in copies]
    return [*places, context.directory or "."][:2], copies


def cmd_diff(context: Setting) -> int:
    """Show what a change destroys, and how it alters the order."""
    (old, new), copies = compared(context)
    below = stacks_below(new, context.variables)
    if below:
        return show_stacks_diff(context, old, below, copies)
    configs = [load_stack_or_unit(place, context.variables) for place in (old, new)]
    if not any(config.sources or config.problems for config in configs):
        raise ConfigError("No configuration files", what_is_here(new))
    document, text, status = stack_diff(context, context.directory if copies else new, *configs)
    context.answer(document, text)
    return status


def stack_diff(context: Setting, directory: str, old: Config, new: Config
               ) -> tuple[Document, str, int]:
    """Return the difference between two versions of a stack as JSON and as text, and the status."""
    earlier = reading_errors(old)
    after = merged_reviews([(directory, review_change(old, new))])
    causes = config_graph(new)[1]
    if after.problems and any(scope.config.incomplete for scope in causes.scopes.values()):
        raise ConfigError(after.problems)
    if earlier:
        context.view.note(wrapped(
            f"The old configuration has errors, such as: {earlier[0].summary}. So some of"
            " what follows may not be new.") + "\n\n")
    errors = errors_among(check_config(new, causes))
    context.view.diagnostics(errors)
    change = order_change(old, new)._replace(destroyed=list(after.destroyed))
    findings = [finding for finding in after.findings if finding.level != "note"]
    found = f"\nNew findings:\n\n{findings_text(findings)}" if findings else ""
    return ({**change_document(change), "errors_before": len(earlier),
             "findings": [finding._asdict() for finding in findings], **open_facts(causes)},
            order_change_text(change, context.options["all"]) + found, 1 if errors else 0)


def change_document(change: OrderChange) -> Document:
    """Return a change of the order for ``diff -json``."""
    return {"same": not any(change), "came": [edge._asdict() for edge in change.came],
            "gone": [edge._asdict() for edge in change.gone],
            "now_waits": {node: sorted(found) for node, found in change.now_waits.items()},
            "no_longer_waits": {node: sorted(found) for node, found in change.no_longer.items()},
            "added": change.added, "removed": change.removed, **present(destroyed=change.destroyed)}


def differing_files(old: str, new: str, copies: list[Revision]) -> list[str]:
    """Return the files that differ between two directories, as paths in the new one."""
    import filecmp
    if len(copies) == 1:
        return copies[0].changed
    if copies:
        return [os.path.join(copies[1].root, name) for name in git_names(
            copies[0].top, "diff", "--name-only", "--no-renames",
            *(each.commit for each in copies))]
    names = set()
    for top in (old, new):
        for place, below, files in os.walk(top):
            below[:] = [name for name in below if name not in TOOL_FOLDERS]
            names |= {os.path.relpath(os.path.join(place, name), top) for name in files}
    same = filecmp.cmpfiles(old, new, names, shallow=False)[0]
    return [os.path.join(new, name) for name in sorted(names.difference(same))]


def show_stacks_diff(context: Setting, old: str, below: StackOrder, copies: list[Revision]) -> int:
    """Show which edges between stacks come and go, then what changes inside the touched stacks."""
    before, tree = stacks_below(old, context.variables), below.directories
    then, now = ({edge: Told(*edge, cause_text(cause, side.files))
                  for edge, cause in sorted(side.causes.between_stacks.items())} if side else {}
                 for side in (before, below))
    former = {before.directories.name(stack): stack
              for stack in before.directories.stacks} if before else {}
    change = OrderChange([now[edge] for edge in now if edge not in then],
                         [then[edge] for edge in then if edge not in now], {}, {},
                         sorted(below.deps.keys() - former.keys()), [])
    drawn, status = asked_stacks(context._replace(
        options={**context.options, "full": True, "type": ""}), below)
    touched = touched_stacks(tree, differing_files(old, tree.top, copies))
    document = touched_document(below.deps, touched, sorted(former.keys() - below.deps.keys()))
    lines = [*(edge_changes(change) or ["The edges between the stacks are the same.", ""]),
             *touched_lines(document)]
    inside: Document = {}
    for stack, module in sorted(tree.stacks.items()):
        name = tree.name(stack)
        if not before or name not in touched or name not in former:
            continue
        text, place = "Its module is not here, so it was not compared.", tree.name(module or stack)
        try:
            if module in tree.working and before.directories.stacks[former[name]]:
                inside[name], text, failed = stack_diff(
                    context, context.path(place), before.directories.load(former[name]),
                    tree.load(stack))
                status = max(status, failed)
        except ConfigError as error:
            context.view.diagnostics(error.diagnostics)
            text, status = "Its files have errors, so it was not compared.", 1
        lines += ["", f"Inside {name}:", *(f"  {line}".rstrip() for line in text.splitlines())]
    is_same = not (any(change) or document["removed"]) and all(
        each["same"] for each in inside.values())
    context.answer({**change_document(change), "same": is_same, **document, "stacks": inside,
                    "errors_before": sum(each["errors_before"] for each in inside.values()),
                    "findings": [each for found in inside.values() for each in found["findings"]],
                    **drawn.facts}, text_of(lines))
    return status


def edge_changes(change: OrderChange) -> list[str]:
    """Return the lines that list the edges that come and go."""
    lines = []
    for title, told in (("New edges:", change.came), ("Edges that are gone:", change.gone)):
        if told:
            lines += [title, *(f"  {edge.address} needs {edge.needs}: {edge.cause}"
                               for edge in told), ""]
    return lines


def order_change_text(change: OrderChange, whole: bool) -> str:
    """Describe how the dependency order changed. If ``whole`` is set, do not truncate lists."""
    if not any(change):
        return "The order is the same.\n"
    lines = edge_changes(change)
    if change.destroyed:
        lines[:0] = ["An apply destroys:", *(f"  {name}" for name in change.destroyed), ""]
    for title, waits in (("So these now wait, and did not before:", change.now_waits),
                         ("So these no longer wait:", change.no_longer)):
        if waits:
            lines += [title, *(f"  {node} for {some(sorted(found), len(found) if whole else 3)}"
                               for node, found in waits.items()), ""]
    for title, names in (("New:", change.added), ("Gone:", change.removed)):
        if names:
            lines += [title, *(f"  {name}" for name in names), ""]
    if not (change.now_waits or change.no_longer or change.destroyed):
        lines += ["What was there before runs in the same order.", ""]
    return text_of(lines[:-1])


def asked_causes(context: Setting) -> Question:
    """Build the ``why`` command's graph from a saved plan, a tree of stacks or a single stack."""
    if context.options["plan"]:
        steps = steps_of_plan(context, context.options["plan"])
        if len(context.arguments) == 2:
            context.view.note(text_of(wrapped(f"Note: {note}") for note in steps.notes))
        names: Deps = {name: set() for name in steps.steps}
        groups = [asked_nodes(context, name, names) for name in context.arguments]
        rules = functools.lru_cache(maxsize=None)(partial(rule_between, steps))
        return Question(contracted_around(steps.deps, set(names), groups),
                        lambda edge: rules(*edge))
    below = stacks_below(context.directory, context.variables)
    if below:
        config, deps, causes = below.files, below.deps, below.causes
        named = set().union(*(named_nodes(name, deps) for name in context.arguments))
        # Only a loop that holds all the stacks in question keeps us from answering.
        asked = [node for members in tangles(deps) if named <= set(members) for node in members]
        cycle = cycle_error(config, within(deps, asked), causes)
    else:
        config = configuration(in_module(context), needed=True)
        deps, causes = config_graph(config)
        cycle = cycle_error(config, deps, causes)
    if cycle or config.incomplete and config.problems:
        raise cycle or ConfigError(placed(errors_among(config.problems), config.sources))
    doubtful = {(node, need): node for node, need in causes.likely}
    guessed = doubtful.keys() - causes.uses.keys()
    question = Question(deps, lambda edge: cause_text(causes[edge], config), doubtful, guessed)
    if context.options["destroy"]:
        question = Question(invert(deps), lambda edge: cause_text(causes[edge[1], edge[0]], config),
                            {(need, node): node for node, need in doubtful},
                            {(need, node) for node, need in guessed})
    if below:
        return question._replace(apart=APART, causes=causes)
    return question._replace(causes=causes, root=root_instance(config))


def instance_lines(question: Question, nodes: set[str]) -> list[str]:
    """Say what switches a block or a module off, or why its instances are not known."""
    node = min(nodes, key=len)
    block = question.causes.block_of(node)
    if not question.root or not block or block.kind not in ("module", *RESOURCES):
        return []
    lines: list[str] = []
    for module in question.root.inwards():
        prefix = without_keys(module.prefix)
        for each in module.config.of_kind("module", *RESOURCES) if node.startswith(prefix) else ():
            if not is_part(node, [prefix + each.address]):
                continue
            instances = module.instances(each)
            if isinstance(instances, Unknown):
                return doubt_lines(node, term_at(module, each, repetition_of(each)), instances)
            if instances and each is block:
                return []
            if not instances and not lines:
                lines = switch_lines(node, term_at(module, each, repetition_of(each)))
    return lines


def switch_lines(node: str, switch: Term) -> list[str]:
    """Return the count, for_each or enabled that leaves no instance, and the values behind it."""
    is_own = without_keys(switch.module.address_of(switch.block)) == node
    whose = "its" if is_own else f"{switch.module.address_of(switch.block)}'s"
    state = {"count": "0", "for_each": "empty", "enabled": "false"}[switch.path[-1]]
    lines = [f"{node} is switched off: {whose} {switch.path[-1]} is {state} ({switch.place})."]
    for term in deciding_terms(switch):
        value, name = term.value, term.name + steps_text(term.steps)
        if term.node.kind == "reference":
            name = term.node.text
        elif term.block is switch.block:
            continue
        if holds_secret([value, switch.value]):
            value, name = Sensitive(value), without_keys(term.module.address_of(term.block))
        lines.append(f"  {name} is {shown_text(value, name)} ({term.place})")
    return [*dict.fromkeys(lines)][:1 + MOST_NOTES]


def doubt_lines(node: str, switch: Term, value: Unknown) -> list[str]:
    """Return why the instances of a block are not known, with the way to the unknown value."""
    origin, delay = value.origin, value.origin.delay
    lines = [f"{node} cannot be planned until {origin.resource} exists:" if origin.resource
             else f"The files do not tell which instances {node} has:"]
    lines += [f"  {term._replace(within=()).name} uses {term.node.value.text} ({term.place})"
              for term in way_to_origin(switch, origin)]
    lines.append(f"  It needs {origin.name}, which {origin.reason}.")
    if delay:
        cause = Cause(delay.argument, delay.reference.text, delay.spot)
        lines.append(
            f"  {delay.block.address} delays it: {cause_text(cause, switch.module.config)}")
    return lines


def open_between(context: Setting, question: Question, first: set[str],
                 second: set[str]) -> list[OpenEnd]:
    """Return the unknown dependencies through which ``first`` might wait for ``second``."""
    deps = question.deps
    if context.options["destroy"]:
        deps, first, second = invert(deps), second, first
    possible = {node: set(found) for node, found in deps.items()}
    for end in question.causes.open:
        possible[end.node] |= end.possible
    before, after = first | reachable(deps, *first), second | reachable(invert(possible), *second)
    return [end for end in dict.fromkeys(question.causes.open)
            if end.node in before - second and (end.possible - deps[end.node]) & after]


def edges_out(deps: Deps, nodes: set[str]) -> list[Edge]:
    """Return the edges that start inside the set ``nodes`` and end outside it."""
    return [(node, need) for node in sorted(nodes) for need in sorted(deps[node] - nodes)]


def edge_documents(edges: Iterable[Edge], cause: EdgeCause) -> list[Document]:
    """Return edges for ``why -json``."""
    return [{"address": edge[0], "needs": edge[1], "cause": cause(edge)} for edge in edges]


def edge_lines(context: Setting, edges: Iterable[Edge], cause: EdgeCause) -> str:
    """Format each edge as a line like "A needs B: vpc_id = B.id (main.tf:12)"."""
    verb = "waits for" if context.options["destroy"] or context.options["plan"] else "needs"
    return "\n".join(f"{edge[0]} {verb} {edge[1]}: {cause(edge)}" for edge in edges)


def causes_text(causes: Sequence[Document]) -> str:
    """Format each root cause in a plan, followed by the resources that it changes."""
    changed = {address for cause in causes for outcome in ORDER
               for address in cause.get(outcome, ())}
    if not changed:
        return "This plan changes no resource.\n"
    lines = [f"{counted(len(changed), 'change')}, {counted(len(causes), 'cause')}:"]
    for cause in causes:
        lines.append(cause["text"])
        lines += [f"  {outcome} {len(cause[outcome])}: {some(cause[outcome], 3)}"
                  for outcome in ORDER if outcome in cause]
    return text_of(lines)


def why_changed(context: Setting) -> Document:
    """Explain all the changes in a plan, or only those for the name on the command line."""
    name = context.options["plan"]
    if is_own_plan(context.path(name)):
        own = load_plan(context, name)
        plan = read_shown_plan(compact_json(plan_document(own)).encode(), name)
        config = own.stack.config
    else:
        plan, config = read_planned(context, name)
        notes = [note for note in plan.notes if note != FLAG_UNKNOWN]
        context.view.note("".join(wrapped(f"Note: {note}") + "\n\n" for note in notes))
    planned = planned_configuration(config, plan.tool)
    _copy, old = before_plan(context, config)
    if old and not old.sources:
        raise ConfigError(f"{context.options['since']} has no configuration in this directory",
                          "Run this command in the directory where the plan was made.")
    way = WayBack(plan, planned, old)
    if not context.arguments:
        return {"causes": explanation(way)}
    try:
        named = named_nodes(context.arguments[0], {address: set() for address in way.objects})
    except ConfigError:  # the argument is not a resource; it may name a variable or a step
        named = set()
    asked = [way.objects[address] for address in sorted(named)
             if way.objects[address].action != "no-op"]
    if not asked:
        return present(causes=[cause for cause in explanation(way)
                               if cause["cause"].startswith(context.arguments[0])])
    chain, sentence = chain_of(way, asked[0].address, config)
    return {"because": chain, "sentence": sentence, "order": order_asked(asked[0], planned, config)}


def cmd_why(context: Setting) -> int:
    """Show why one thing waits for another, or what causes the changes in a plan."""
    if context.options["since"] and not context.options["plan"]:
        raise MinigraphError("-since needs -plan=FILE here", "It finds the edits behind a plan. To"
                             ' compare the order of two revisions, use "minigraph diff".')
    changed: Document = {}
    if context.options["plan"] and len(context.arguments) < 2:
        changed = why_changed(context)
    if "causes" in changed:
        context.answer(changed, causes_text(changed["causes"]))
        return 0
    if not context.arguments:
        raise MinigraphError(
            '"minigraph why" needs a name',
            "Pass one resource address to see what it waits for, or two to see why the first waits"
            " for the second. The address is optional only with -plan=FILE.")
    question = asked_causes(context)
    first, *others = [asked_nodes(context, name, question.deps) for name in context.arguments]
    if others:
        answer = paths_answer(context, question, first, others[0])
    else:
        answer = neighbors_answer(context, question, first, changed)
    context.answer({**answer.document(question.cause), **changed, **open_facts(question.causes)},
                   answer.text(partial(edge_lines, context, cause=question.cause)))
    return answer.status


class WhyAnswer(NamedTuple):
    """Groups of edges with the paragraphs around them. About one name, it has no ``verdict``."""

    verdict: str
    status: int
    edges: list[list[Edge]]  # the paths, or what one name needs and what needs it
    paragraphs: list[Union[str, list[Edge]]]
    existence: list[str]  # what switches one of the blocks off, or leaves its instances open

    def document(self, cause: EdgeCause) -> Document:
        """Return the answer as JSON."""
        groups = [edge_documents(edges, cause) for edges in self.edges]
        found = {"answer": self.verdict, "paths": groups} if self.verdict else dict(
            zip(("needs", "needed_by"), groups))
        return {**found, **present(instances=self.existence)}

    def text(self, lines: Callable[[list[Edge]], str]) -> str:
        """Return the answer as text. ``lines`` formats a group of edges."""
        return "\n\n".join(each if isinstance(each, str) else lines(each)
                           for each in self.paragraphs if each) + "\n"


def neighbors_answer(context: Setting, question: Question, first: set[str],
                     changed: Document) -> WhyAnswer:
    """Return what the nodes of one name need and what needs them. ``changed`` is from a plan."""
    deps = question.deps
    needs = edges_out(deps, first)
    users = [(user, node) for node, user in edges_out(invert(deps), first)]
    name = context.arguments[0]
    brief = {edge[1]: edge for edge in reversed(needs)}  # show only one edge per dependency
    ends = [f"Not known from the files: {end.text}" for end in dict.fromkeys(question.causes.open)
            if end.node in first and not question.root]
    nobody = f"Nothing waits for {name}."
    if any(end.possible & first for end in question.causes.open):
        nobody = f"Nothing is known to wait for {name}, but some dependencies are not known."
    existence = instance_lines(question, first)
    above = [changed["because"], [changed["sentence"], *changed["order"]]] if changed else []
    return WhyAnswer("", 0, [needs, users], [
        *map("\n".join, [existence, *above]), [*reversed(brief.values())],
        "\n".join(ends) if needs or ends else f"{name} waits for nothing.", users or nobody],
        existence)


def paths_answer(context: Setting, question: Question, first: set[str],
                 second: set[str]) -> WhyAnswer:
    """Return why ``first`` waits for ``second``. The status is 0 for yes, 1 for no, else 2."""
    deps, _, doubtful, guessed, apart, *_ = question
    beyond = {edge: module for edge, module in doubtful.items()
              if edge in guessed or module not in first | second}
    sure = {node: {need for need in found if (node, need) not in beyond}
            for node, found in deps.items()} if beyond else deps
    most = MOST_PATHS if context.options["all"] else 1
    paths = shortest_paths(sure, first, second, most) or shortest_paths(deps, first, second, most)
    back = shortest_paths(sure, second, first, most) or shortest_paths(deps, second, first, most)
    edges = [list(zip(path, path[1:])) for path in paths or back]
    unknown = {beyond[edge] for path in edges for edge in path if edge in beyond}
    modules = {doubtful[edge] for path in paths + back for edge in zip(path, path[1:])
               if edge in doubtful}
    answer, texts, status = "waits", [], 0
    ends = [] if paths else open_between(context, question, first, second)
    if ends:
        answer, status, edges = "not known", 2, []
        texts = ["The files do not tell. It depends on:\n"
                 + "\n".join(f"  {end.node}: {end.text}" for end in ends), BRING_VALUES]
    elif paths and back and modules and (unknown or modules.intersection(paths[0], back[0])):
        answer, status = "refer to each other", 2
        edges += [list(zip(path, path[1:])) for path in back]
        texts = ["They refer to each other:",
                 wrapped(f"Not here yet: {some(sorted(modules))}. {AFTER_INIT}")]
    elif unknown:
        answer, status = "likely" if paths else "likely the other way round", 2 if paths else 1
        texts = ["Likely, but not certain:" if paths else "Likely it is the other way round:",
                 wrapped(f"Only the files of {some(sorted(unknown))} can confirm it."
                         f" {BRING_MODULES}") if question.root else BRING_VALUES]
    elif back and not paths:
        answer, texts, status = "other way round", ["It is the other way round:"], 1
    elif not paths:
        answer, status = "neither", 1
        texts = [apart]
    existence = instance_lines(question, first) + instance_lines(question, second)
    return WhyAnswer(answer, status, edges, [*texts[:1], *edges, *texts[1:], "\n".join(existence)],
                     existence)


class Validated(NamedTuple):
    """The verdict on some stacks."""

    diagnostics: list[Diagnostic]
    total: int
    faulty: int
    notes: list[str]  # what was not checked

    def document(self) -> Document:
        """Return the verdict in the format of "terraform validate -json"."""
        errors = len(errors_among(self.diagnostics))
        return {"format_version": "1.0", "valid": not errors, "error_count": errors,
                "warning_count": len(self.diagnostics) - errors,
                "diagnostics": [diagnostic_document(item) for item in self.diagnostics]}

    def text(self) -> str:
        """Return the lines that follow the errors."""
        if errors_among(self.diagnostics):
            told = f"{self.faulty} of {self.total} configurations have errors.\n"
            return told if self.total > 1 and self.faulty else ""
        valid = f"All {self.total} configurations are" if self.total > 1 else "The configuration is"
        return text_of([f"Success! {valid} valid.", *self.notes])


def validation_of(asked: Checked, here: str) -> Validated:
    """Check each stack. The files of all but the one in ``here`` are named with their directory."""
    notes: list[str] = []
    found, faulty = asked.problems, 0
    for directory, load in asked.stacks:
        try:
            config = load()
            whole, causes = config_graph(config)
            cycle = cycle_error(config, whole, causes)
            problems = cycle.diagnostics if cycle else check_config(config, causes)
            notes = unchecked(causes) if len(asked.stacks) == 1 else []
        except MinigraphError as error:
            problems = error.diagnostics
        if errors_among(problems):
            faulty += 1
        found += [item if directory == here else from_outside(item, directory) for item in problems]
    if asked.absent:
        notes.append(f"Not checked: {counted(asked.absent, 'stack')} whose module is not here.")
    return Validated(sorted(dict.fromkeys(found), key=lambda item: item.severity != "error"),
                     len(asked.stacks), faulty, notes)


def cmd_validate(context: Setting) -> int:
    """Check syntax, names, blocks and loops, but not argument types or values."""
    asked = asked_directories(context)
    verdict = validation_of(asked, "" if context.arguments else os.path.normpath(context.directory))
    if not context.options["json"]:
        context.view.diagnostics(verdict.diagnostics)
    context.answer({**verdict.document(), **asked.facts}, verdict.text())
    return 1 if errors_among(verdict.diagnostics) else 0


# --- the command line -----------------------------------------------------------------
# Parse the arguments and options, then call the matching cmd_* function.


class Command(NamedTuple):
    """A subcommand. ``arguments`` is usage text, and ``options`` is a space-separated list."""

    run: Callable[[Setting], int]
    arguments: str
    options: str


def whole_number(text: str) -> int:
    """Parse a non-negative integer."""
    if not re.fullmatch(r"\+?[0-9]{1,9}", text):
        raise ValueError(text)
    return int(text)


def yes_or_no(text: str) -> bool:
    """Parse a boolean option value, in any spelling that terraform accepts."""
    return {**dict.fromkeys(("true", "t", "1"), True),
            **dict.fromkeys(("false", "f", "0"), False)}[text.lower()]


def waiting_time(text: str) -> float:
    """Return the seconds in a duration such as 10s, +10s, .5s or 0."""
    text = text.removeprefix("+")
    return 0.0 if text == "0" else parse_duration(f"0{text}" if text.startswith(".") else text)


class Option(NamedTuple):
    """An option of a command."""

    shown: str  # the text after the option's name in the help, such as "=FILE"
    about: str
    default: Value = ""  # a list, if the option can be repeated
    read: Callable[[str], Value] = str  # parses the value given on the command line


SWITCH, SWITCHED_ON = (False, yes_or_no), (True, yes_or_no)
OPTIONS = {
    "all": Option("", "Show everything: all names, all paths, minor findings", *SWITCH),
    "auto-approve": Option("=true", "Accepted for scripts; minigraph never asks", *SWITCHED_ON),
    "backup": Option("=FILE", "Where to keep the old state; - for no backup"),
    "compact-warnings": Option("", "Show only the first line of each warning", *SWITCH),
    "depth": Option("=N", "With -focus: at most N arrows away; all by default", 0, whole_number),
    "destroy": Option("", "Destroy all objects ('why' and 'order' only preview)", *SWITCH),
    "detailed-exitcode": Option("", "Exit with 2 if there are changes", *SWITCH),
    "draw-cycles": Option("", "Draw a graph even if it has loops, with their edges red", *SWITCH),
    "dry-run": Option("", "Only show what would be removed from the state", *SWITCH),
    "exclude": Option("=ADDRESS", "All except this and what needs it; can be repeated", []),
    "focus": Option("=ADDRESS", "Only what this needs and what needs it; can be repeated", []),
    "format": Option("=FORMAT", "What to print: {}"),
    "full": Option("", "Show every block and edge, also blocks without instances", *SWITCH),
    "input": Option("=false", "Accepted for scripts; minigraph never asks", *SWITCHED_ON),
    "json": Option("", "Print JSON, for other programs to read", *SWITCH),
    "lock": Option("=false", "Do not lock the state", *SWITCHED_ON),
    "lock-timeout": Option(
        "=10s", "Wait this long if another process holds the lock", 0.0, waiting_time),
    "no-color": Option("", "Print without colors", *SWITCH),
    "out": Option("=FILE", "Save the plan, for apply to carry out"),
    "parallelism": Option("=N", "At most N steps at once; 10 by default", 0, whole_number),
    "plan": Option("=FILE", "Answer for a saved plan instead of the configuration"),
    "raw": Option("", "Print the text itself, without quotes or line break", *SWITCH),
    "refresh": Option(
        "=false", "Trust the state, without checking the real objects", *SWITCHED_ON),
    "refresh-only": Option("", "Only update the state to match the real objects", *SWITCH),
    "replace": Option("=ADDRESS", "Replace this even if nothing changed; can be repeated", []),
    "since": Option("=REVISION", "Answer for what has changed since this git revision"),
    "state": Option("=FILE", "The state file; terraform.tfstate by default"),
    "state-out": Option("=FILE", "Write the new state there, and leave the old file alone"),
    "target": Option("=ADDRESS", "Only this and what it needs; can be repeated", []),
    "trace": Option("=FILE", "Write the steps for the trace viewer of a browser"),
    "type": Option("=TYPE", "Which graph, as in terraform: plan, plan-destroy, apply"),
    "var": Option("=NAME=VALUE", "Set a variable of the root module; can be repeated", []),
    "var-file": Option("=FILE", "Set variables from a .tfvars file; can be repeated", [])}
LOCKING = "state lock lock-timeout"
WRITING = "state-out backup"
PLANNING = ("destroy refresh-only refresh target exclude replace parallelism input json"
            f" compact-warnings {LOCKING}")

COMMANDS = {
    "validate": Command(cmd_validate, "[PATH...]", "json var var-file"),
    "why": Command(cmd_why, "[A] [B]", "all destroy plan since json var var-file"),
    "review": Command(cmd_review, "[PATH...]", "since plan all json var var-file"),
    "diff": Command(cmd_diff, "[REVISION|OLD NEW]", "all json var var-file"),
    "order": Command(cmd_order, "[ADDRESS]",
                     "all full since plan destroy type json var var-file"),
    "graph": Command(cmd_graph, "", "json focus depth type full draw-cycles plan var var-file"),
    "plan": Command(cmd_plan, "", f"out detailed-exitcode {PLANNING}"),
    "apply": Command(cmd_apply, "[PLANFILE]", f"auto-approve {PLANNING} {WRITING}"),
    "destroy": Command(cmd_destroy, "", f"auto-approve {PLANNING} {WRITING}"),
    "show": Command(cmd_show, "[FILE]", "json"),
    "output": Command(cmd_output, "[NAME]", "json raw state"),
    "state list": Command(cmd_state_list, "[ADDRESS...]", "state"),
    "state show": Command(cmd_state_show, "ADDRESS", "state"),
    "state rm": Command(cmd_state_rm, "ADDRESS...", f"dry-run backup {LOCKING}"),
    "taint": Command(cmd_taint, "ADDRESS", f"{LOCKING} {WRITING}"),
    "untaint": Command(cmd_untaint, "ADDRESS", f"{LOCKING} {WRITING}"),
    "timings": Command(cmd_timings, "[LOG]", "json trace"),
    "version": Command(cmd_version, "", "json")}
FORMATS_OF = {  # the values of -format
    **dict.fromkeys(COMMANDS, ["json"]), "graph": [*FORMATS], "review": ["json", "sarif"]}
LOGGING = ("plan", "apply", "destroy")  # with -json, these print a log of JSON lines
INSTEAD = {  # advice for each terraform command that minigraph does not have
    "init": 'minigraph installs nothing. To download remote modules, run "terraform init".',
    "refresh": 'Use "minigraph apply -refresh-only".',
    "state": 'Use "state list", "state show" or "state rm". For moves, use "terraform state mv".',
    **dict.fromkeys(("console", "fmt", "force-unlock", "get", "import", "providers", "workspace"),
                    "Run this command with terraform or tofu instead.")}
HELP = {"-h", "-help", "--help"}
JSON = lazy_pattern(r"(?m)^--?(json(=(?i:true|t|1))?|format[=\n]json)$")  # -json or -format=json
GENERAL_HELP = f"""\
Usage: minigraph [-chdir=DIR] COMMAND [options]
Any Terraform or OpenTofu stack, from its files alone:
  In what order does it run?          minigraph order
  In what order do I apply stacks?    minigraph -chdir=ABOVE_THEM order
  Why does A wait for B?              minigraph why instance.app role.app
  Why does my plan change this?       minigraph why -plan=FILE [ADDRESS]
  Which dependency is missing?        minigraph review
  How does my change alter the order? minigraph diff main...
  Is it valid, and what makes a loop? minigraph validate
  Where did an apply spend its time?  minigraph timings apply.log
  What does it look like?             minigraph graph -format=svg > graph.svg
Stacks of {", ".join(SCHEMAS)}, to learn on:
  What would change?                  minigraph plan
  Do it, one step at a time           minigraph apply -parallelism=1
  Remove everything                   minigraph destroy
  What is there now?                  minigraph show
  Which values came out?              minigraph output
  Which objects are in the state?     minigraph state list
  What is known about one?            minigraph state show random_pet.name
  Forget one, but leave it there      minigraph state rm random_pet.name
  Replace one next time               minigraph taint random_pet.name
  ... or not after all                minigraph untaint random_pet.name
minigraph COMMAND -help shows its options, minigraph version the version.
Exit status: 0 fine, 1 an error, 2 findings; why A B: 0 yes, 1 no, 2 unknown.
"""


def command_in(words: list[str]) -> str:
    """Return the command (one word or two) that ``words`` begin with, or "" if there is none."""
    if words[:1] in (["-version"], ["--version"], ["-v"]):
        return "version"
    for name in (" ".join(words[:2]), *words[:1]):
        if name in COMMANDS:
            return name
    return ""


def options_of(name: str) -> dict[str, Option]:
    """Return a command's options by name. Every command with -json also accepts -format."""
    names = f"{COMMANDS[name].options} no-color".split()
    if "json" in names:
        names.insert(names.index("json"), "format")
    return {option: OPTIONS[option] for option in names}


def settle_format(name: str, options: Document) -> None:
    """Treat -json and -format=json as synonyms. Reject formats the command does not support."""
    if "json" in options:
        options["format"] = options["format"] or ("json" if options["json"] else "")
        options["json"] = options["format"] == "json"
        if options["format"] and options["format"] not in FORMATS_OF[name]:
            raise MinigraphError(f'There is no format "{options["format"]}"',
                                 f"Use {' or '.join(FORMATS_OF[name])}.")


def help_text(name: str) -> str:
    """Return the help for a command, or the general help if ``name`` is ""."""
    if not name:
        return GENERAL_HELP
    command = COMMANDS[name]
    usage = f"Usage: minigraph [-chdir=DIR] {name} [options] {command.arguments}".rstrip()
    about = [line.strip() for line in str(command.run.__doc__).strip().splitlines()]
    lines = [f"  -{option + each.shown:<18} {each.about.format(', '.join(FORMATS_OF[name]))}"
             for option, each in options_of(name).items()]
    return text_of([usage, "", *about, "", *lines])


def unknown_command(words: list[str]) -> MinigraphError:
    """Return the error for an unknown command. It suggests what the user probably meant."""
    if words[0].startswith("-"):
        advice = "Write the command first and its options after it. Use -chdir only once."
        return MinigraphError(f"{words[0]} cannot come before the command", advice)
    typed = " ".join(words[:2]) if words[0] == "state" else words[0]
    known = COMMANDS.keys() - {"state rm"}  # never suggest this destructive command
    hint = "" if typed in INSTEAD else (
        did_you_mean(" ".join(words[:2]), known) or did_you_mean(typed, known))
    advice = INSTEAD.get(words[0], 'Run "minigraph -help" to list the commands.')
    return MinigraphError(f'minigraph has no command "{typed}".{hint}', advice)


def read_options(name: str, words: Sequence[str]) -> tuple[Document, list[str]]:
    """Split the words after a command into its options, by name, and its arguments."""
    known = options_of(name)
    options = {option: each.default for option, each in known.items()}
    advice = f'See "minigraph {name} -help".'
    arguments: list[str] = []
    rest = iter(words)
    for word in rest:
        if word == "--":
            arguments += rest
            break
        if word == "-" or not word.startswith("-"):
            arguments.append(word)
            continue
        option, equals, text = word.lstrip("-").partition("=")
        if option not in options:
            hint = did_you_mean(f"-{option}", [f"-{other}" for other in options])
            raise MinigraphError(f"minigraph {name} has no option -{option}.{hint}", advice)
        default, read = known[option].default, known[option].read
        try:
            if not equals:  # the next word is the value, unless the option is a boolean flag
                text = "true" if isinstance(default, bool) else next(rest)
            value = read(text)
        except (KeyError, ValueError, StopIteration):
            problem = f'cannot be "{text}"' if text else f"needs a value: -{option}=..."
            raise MinigraphError(f"-{option} {problem}", advice) from None
        if option in ("var", "var-file"):
            value = VariableOption(value)
            value.position = len(options["var"]) + len(options["var-file"])
        options[option] = [*options[option], value] if isinstance(default, list) else value
    return options, arguments


def words_in_environment(name: str) -> list[str]:
    """Read extra arguments from the TF_CLI_ARGS_<name> and TF_CLI_ARGS environment variables."""
    if not any(variable.startswith("TF_CLI_ARGS") for variable in os.environ):
        return []
    import shlex
    found: list[str] = []
    for variable in ("TF_CLI_ARGS_" + name.replace(" ", "_"), "TF_CLI_ARGS"):
        try:
            found += shlex.split(os.environ.get(variable, ""))
        except ValueError as error:
            raise MinigraphError("Invalid environment variable", f"{variable}: {error}.") from None
    return found


def count_arguments(name: str, arguments: list[str]) -> None:
    """Reject too few or too many arguments. The ``version`` command ignores extra ones."""
    shown, hint = COMMANDS[name].arguments, f'Run "minigraph {name} -help" for usage.'
    if shown and not shown.startswith("[") and not arguments:
        raise MinigraphError(f"minigraph {name} needs {shown}", hint)
    most = len(shown.split())
    if len(arguments) > most and "..." not in shown and name != "version":
        raise MinigraphError(f'Unexpected argument "{arguments[most]}"', hint)


def run_command(argv: Sequence[str]) -> int:
    """Run the command in ``argv`` and return its exit status. Show errors that the user can fix."""
    words, directory = list(argv), ""
    if len(words) > 2 and words[0].lstrip("-") == "chdir" != words[0]:
        words[:2] = [f"-chdir={words[1]}"]
    for word in [word for word in words if re.match("--?chdir=", word)][:1]:
        words.remove(word)  # -chdir may appear anywhere on the command line
        directory = word.partition("=")[2]
    if words[:1] == ["help"]:
        has_help = words[1:] in ([], ["help"], ["state"]) or command_in(words[1:])
        words = ["-help", *words[1:]] if has_help else words[1:]
    if not words or not HELP.isdisjoint(words):
        View().write(help_text(command_in([word for word in words if word not in HELP])))
        return 0 if words else 1
    name = command_in(words)
    try:
        words[len(name.split()):0] = words_in_environment(name) if name else []
        problem = None
    except MinigraphError as error:
        problem = error
    view = View(log=name in LOGGING and bool(JSON.search("\n".join(words))))
    try:
        if problem or not name:
            raise problem or unknown_command(words)
        options, arguments = read_options(name, words[len(name.split()):])
        count_arguments(name, arguments)
        settle_format(name, options)
        if "ADDRESS" in COMMANDS[name].arguments:
            arguments = [address.removeprefix("resource.") for address in arguments]
        view.color = view.color and not options["no-color"]
        view.compact = options.get("compact-warnings", False)
        if directory and not os.path.isdir(directory):
            advice = "This is a file. Name its directory." if os.path.exists(directory) else (
                "There is no such directory.")
            raise MinigraphError(f"-chdir={directory} is not a directory", advice)
        view.doing(f"Reading {directory or os.getcwd()}")
        return COMMANDS[name].run(Setting(options, arguments, directory, view))
    except RecursionError:
        view.diagnostics([Diagnostic("Nested too deeply", "A list or object has too many levels.")])
    except MinigraphError as error:
        view.diagnostics(error.diagnostics)
    except BrokenPipeError:
        raise
    except OSError as error:  # a file is missing or not accessible, or the disk is full
        where = error.filename or "writing"
        view.diagnostics([Diagnostic("File access failed", f"{where}: {reason_of(error)}.")])
    return 2 if name == "why" else 1  # for the ``why`` command, status 1 already means "no"


def open_streams() -> None:
    """Set stdout and stderr to UTF-8, and reopen any closed standard stream on the null device.

    Otherwise the state file could reuse a closed stream's descriptor and receive its output.
    """
    for number, name in enumerate(("stdin", "stdout", "stderr")):
        if getattr(sys, name) is None:  # os.open reuses the closed stream's file descriptor
            null = os.open(os.devnull, os.O_RDWR)
            setattr(sys, name, open(null, "w" if number else "r", closefd=False))
        stream = getattr(sys, name)
        if number and hasattr(stream, "reconfigure"):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")


def leave(status: int) -> None:
    """Exit without Python's cleanup, which would take a second to free a million objects."""
    for stream in (sys.stdout, sys.stderr):
        with suppress(OSError):
            stream.flush()
    os._exit(status)


def main(argv: Optional[Sequence[str]] = None) -> int:
    """Run one command and return its exit status."""
    open_streams()
    try:
        return run_command(sys.argv[1:] if argv is None else argv)
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)  # keeps the flush at exit from failing too
        return 141
    except KeyboardInterrupt:
        return 130


def command() -> None:
    """Run the program and exit. This is the entry point of the ``minigraph`` console script."""
    gc.disable()
    leave(main())


if __name__ == "__main__":
    command()
