"""Parse one declaration of Go, after https://go.dev/ref/spec, as far as the schemas of providers need it.

A node is a tuple that begins with its kind. Types are parsed as expressions, and most are only passed over.
"""
import json
import re
from functools import cache, reduce
from typing import Any

Node = tuple[Any, ...]
TOKEN = re.compile(r"""[ \t\r]*(?://[^\n]*|/\*(?s:.*?)\*/|(\n|"(?:\\.|[^"\\\n])*"|`[^`]*`|'(?:\\.|[^'\\])+'|\d[\w.]*|\w+
    |\.\.\.|<<=|>>=|&\^=?|:=|<-|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=?|\S))""", re.VERBOSE)
BINDING = {sign: strength for strength, signs in enumerate(
    ("||", "&&", "== != < <= > >=", "+ - | ^", "* / % << >> & &^"), 1) for sign in signs.split()}
CLOSING = {"(": ")", "[": "]", "{": "}"}
NOTHING: Node = ("other",)


class Unparsed(Exception):
    """The text has a form that this parser lacks."""


def tokens_of(text: str) -> list[str]:
    """Return the tokens of a text, with the semicolons that Go inserts at the ends of lines."""
    found = [";"]
    for token in filter(None, TOKEN.findall(text)):
        if token != "\n":
            found.append(token)
        elif found[-1][-1].isalnum() or found[-1][-1] in "_\"`')]}" or found[-1] in ("++", "--"):
            found.append(";")
    return [*found[1:], ";", ""]


def text_in(literal: str) -> str:
    """Return what a literal string holds. One with a rare escape keeps it as it is written."""
    try:
        return literal[1:-1] if literal[0] != '"' else str(json.loads(literal, strict=False))
    except ValueError:
        return literal[1:-1]


class Parser:
    """Reads tokens from left to right."""

    def __init__(self, text: str) -> None:
        self.tokens = tokens_of(text)
        self.at = 0
        self.result_names: list[str] = []  # those of the last signature
        self.returned: list[Node] = []  # what a bare return gives in the present function
        self.in_header = False  # after if, for or switch, a brace begins the body and not a value

    @property
    def next(self) -> str:
        return self.tokens[self.at]

    def take(self, expected: str = "") -> str:
        """Return the next token, and go past it."""
        token = self.next
        if not token or expected and token != expected:
            raise Unparsed(f"{expected or 'more'} is missing before {' '.join(self.tokens[self.at:self.at + 6])}")
        self.at += 1
        return token

    def accept(self, token: str) -> bool:
        """Go past a token if it is the next one."""
        is_next = self.tokens[self.at] == token
        self.at += is_next
        return is_next

    def bracketed(self) -> list[list[str]]:
        """Go past a pair of brackets. Return the first token at each level of each item between its commas."""
        end = CLOSING[self.take()]
        items: list[list[str]] = [[]]
        while not self.accept(end):
            if self.accept(","):
                items.append([])
            elif self.next in CLOSING:
                items[-1].append(self.next)
                self.bracketed()
            else:
                items[-1].append(self.take())
        return [item for item in items if item]

    def type(self) -> Node:
        """Parse a type. Only a named one, and the elements of a list or map, are kept."""
        if self.next in ("*", "chan", "<-"):
            self.take()
            return self.type()
        if self.next == "[" or self.accept("map"):
            is_map = self.tokens[self.at - 1] == "map"
            self.bracketed()
            return ("map type" if is_map else "list type", self.type())
        if self.accept("func"):
            self.signature()
            return NOTHING
        if self.next == "(" or self.accept("struct") or self.accept("interface"):
            self.bracketed()
            return NOTHING
        node: Node = ("name", self.take())
        if self.accept("."):
            node = ("field", node, self.take())
        if self.next == "[":
            self.bracketed()
        return node

    def signature(self) -> list[str]:
        """Parse parameters and results. Return the names of the former; "..." begins one that takes the rest."""
        names = [("..." if "..." in item else "") + item[0] for item in self.bracketed()]
        self.result_names = []
        if self.next == "(":
            self.result_names = [item[0] for item in self.bracketed() if len(item) > 1 and item[1] not in (".", "[")
                                 and item[0].isidentifier()]
        elif self.next in ("*", "[") or self.next[:1].isidentifier():
            self.type()
        return names

    def body(self) -> list[Node]:
        """Parse the body that follows a signature. A bare return gives the results that have names."""
        names: list[Node] = [("name", each) for each in self.result_names]
        before, self.returned = self.returned, names
        statements = self.block()
        self.returned = before
        return [("assign", ":=", [name], [("name", "nil")]) for name in names] + statements

    def inside(self, end: str, item: Any) -> list[Node]:
        """Parse items between commas, up to a closing bracket."""
        before, self.in_header = self.in_header, False
        items = []
        while not self.accept(end):
            items.append(item())
            self.accept(",") or self.accept(";")
        self.in_header = before
        return items

    def element(self) -> Node:
        """Parse an entry of a composite literal, whose type may be left out."""
        def part() -> Node:
            return ("composite", None, self.inside("}", self.element)) if self.accept("{") else self.expression()
        first = part()
        return (first, part()) if self.accept(":") else (None, first)

    def argument(self) -> Node:
        """Parse an argument of a call, or an index."""
        node = NOTHING if self.next == ":" else self.expression()
        while self.accept(":"):
            node = NOTHING
            if self.next not in ("]", ":"):
                self.expression()
        return ("spread", node) if self.accept("...") else node

    def operand(self) -> Node:
        """Parse what an expression begins with."""
        token = self.next
        if token in ("[", "map", "struct", "interface", "chan"):
            kind = self.type()
            return ("composite", kind, self.inside("}", self.element)) if self.accept("{") else kind
        self.take()
        if token == "(":
            return self.inside(")", self.expression)[0]
        if token == "func":
            names = self.signature()
            return ("function", names, self.body()) if self.next == "{" else NOTHING
        if token[0] in "\"`'":
            return ("value", text_in(token))
        if token[0].isdigit():
            number = token.replace("_", "")
            return ("value", json.loads(number)) if re.fullmatch(r"0|[1-9]\d*|\d\.\d+", number) else NOTHING
        if not token.isidentifier():
            raise Unparsed(f"{token} begins no expression")
        return ("name", token)

    def unary(self) -> Node:
        """Parse an operand with the signs before it and the selectors, calls and indexes after it."""
        if self.next in ("&", "*", "!", "-", "+", "^", "<-"):
            sign = self.take()
            return self.unary() if sign in "&*" else ("unary", sign, self.unary())
        node = self.operand()
        while True:
            if self.accept("."):
                node = node if self.next == "(" and self.bracketed() else ("field", node, self.take())
            elif self.accept("("):
                node = ("call", node, self.inside(")", self.argument))
            elif self.accept("["):
                node = ("index", node, self.inside("]", self.argument)[0])
            elif node[0] in ("name", "field", "index") and not self.in_header and self.accept("{"):
                node = ("composite", node[1] if node[0] == "index" else node, self.inside("}", self.element))
            else:
                return node

    def expression(self, least: int = 1) -> Node:
        """Parse an expression whose operators bind at least so strongly."""
        node = self.unary()
        while BINDING.get(self.next, 0) >= least:
            sign = self.take()
            node = ("binary", sign, node, self.expression(BINDING[sign] + 1))
        return node

    def expressions(self) -> list[Node]:
        found = [self.expression()]
        while self.accept(","):
            found.append(self.expression())
        return found

    def simple(self) -> Node:
        """Parse an expression, an assignment, or the head of a loop over a range."""
        if self.accept("range"):
            return ("range", [], self.expression())
        left = self.expressions()
        if self.next in ("++", "--"):
            return ("assign", self.take(), left, [NOTHING])
        if not (self.next.endswith("=") or self.next == "<-"):
            return ("do", left[0])
        sign = self.take()
        return ("range", left, self.expression()) if self.accept("range") else ("assign", sign, left, self.expressions())

    def header(self) -> list[Node]:
        """Parse the statements between if, for or switch and its body."""
        before, self.in_header = self.in_header, True
        found = []
        while self.next != "{":
            if not self.accept(";"):
                found.append(self.simple())
        self.in_header = before
        return found

    def statements(self) -> list[Node]:
        found = []
        while self.next not in ("}", "case", "default"):
            if not self.accept(";"):
                found.append(self.statement())
        return found

    def block(self) -> list[Node]:
        before, self.in_header = self.in_header, False
        self.take("{")
        found = self.statements()
        self.take("}")
        self.in_header = before
        return found

    def variable(self) -> Node:
        """Parse what follows var or const for one line."""
        names: list[Node] = [("name", self.take())]
        while self.accept(","):
            names.append(("name", self.take()))
        kind = NOTHING if self.next in ("=", ";") else self.type()
        return ("assign", ":=", names, self.expressions() if self.accept("=") else [("zero", kind)] * len(names))

    def switch(self) -> Node:
        """Parse a switch as a chain of ifs."""
        start = self.header()
        subject = start.pop()[1] if start and start[-1][0] == "do" else NOTHING if start else ("name", "true")
        self.take("{")
        cases = []
        otherwise: list[Node] = []
        while not self.accept("}"):
            tests = [] if self.take() == "default" else self.expressions()
            self.take(":")
            body = self.statements()
            cases += [(reduce(lambda one, other: ("binary", "||", one, other), [
                ("binary", "==", subject, test) for test in tests]), body)] if tests else []
            otherwise = otherwise if tests else body
        for test, body in reversed(cases):
            otherwise = [("if", test, body, otherwise)]
        return ("block", start + otherwise)

    def statement(self) -> Node:
        if self.next == "{":
            return ("block", self.block())
        if self.accept("return"):
            return ("return", self.returned if self.next in (";", "}") else self.expressions())
        if self.accept("if"):
            *start, test = self.header()
            then = self.block()
            return ("block", [*start, ("if", test[1], then, [self.statement()] if self.accept("else") else [])])
        if self.accept("for"):
            head = self.header()
            if head and head[0][0] == "range":
                return (*head[0], self.block())
            counters = head[0][2] if head and head[0][0] == "assign" else []  # they have another value in each round
            return ("range", counters, NOTHING, self.block())
        if self.accept("switch"):
            return self.switch()
        if self.accept("var") or self.accept("const"):
            return ("group", self.inside(")", self.variable)) if self.accept("(") else self.variable()
        if self.accept("continue"):
            return ("continue",)
        if self.next in ("type", "select", "break", "goto", "fallthrough", "go", "defer"):
            while self.next not in (";", "}"):
                self.bracketed() if self.next in CLOSING else self.take()
            return ("group", [])
        if self.tokens[self.at + 1] == ":":  # a label
            self.at += 2
            return ("group", [])
        return self.simple()

    def declaration(self) -> Node:
        """Parse a function, whose receiver becomes its first parameter, or one variable or constant."""
        if not self.accept("func"):
            return self.variable()[3][0]
        receiver = [self.bracketed()[0][0]] if self.next == "(" else []
        self.take()
        if self.next == "[":
            self.bracketed()
        return ("function", receiver + self.signature(), self.body())


@cache
def parsed(text: str) -> Node | None:
    """Return the tree of a declaration, or None if it cannot be parsed."""
    try:
        return Parser(text).declaration()
    except (Unparsed, IndexError):
        return None
