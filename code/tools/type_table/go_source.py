"""The declarations in one revision of a Go repository, read from git. Nothing is checked out or built."""
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

# A .goindex file has one declaration with its imports. The copy of the AWS provider consists of them.
GO_FILE = re.compile(r"(?<!_test)\.go\Z|\.goindex\Z")
START = re.compile(r'`[^`]*`|"[^"\\\n]*(?:\\.[^"\\\n]*)*"|\'(?:\\.|[^\'\\\n])+\'|//[^\n]*|\n(func|var|const|type|import)\b')
KEYWORD = re.compile(r"\n(?:func|var|const|type|import)\b")
# Terraform's own libraries, whose meaning is known, and some that build no schema and take minutes to walk.
UNREAD_LIBRARY = re.compile(r"/terraform-plugin-|/aws-sdk-go/|/awspolicyequivalence|[/-]yaml\b")
TREE_ENTRY = re.compile(rb"(\d+) ([^\0]+)\0(.{20})", re.DOTALL)
FUNCTION = re.compile(r"func\s*(?:\(\s*(?:\w+\s+)?\*?(\w+)[^)]*\)\s*)?(\w+)")
Imports = dict[str, str]


class Declaration(NamedTuple):
    """A function, a method named TYPE.METHOD, a variable or a constant. A type is named "type NAME"."""

    name: str
    text: str
    imports: Imports


def imports_in(text: str) -> Imports:
    """Map the name of each imported package to its path."""
    return {name or re.sub(r"(/v\d+)?\Z", "", path, count=1).rpartition("/")[2]: path
            for name, path in re.findall(r'(?m)^(?:import)?[ \t(]*([\w.]*)[ \t]*"([^"]+)"', text)}


def entries_in(keyword: str, text: str, imports: Imports) -> Iterator[Declaration]:
    """Yield the variables, constants or types of a declaration. gofmt indents a group by one tab, others by spaces."""
    entries = [text.strip()]
    if entries[0].startswith("("):
        group = entries[0][1:].rpartition("\n)")[0]
        indents = re.findall(r"\n(\t| +)(?=[A-Za-z_])", group)
        indent = "\t" if "\t" in indents else min(indents, default="\t")
        entries = re.split(rf"\n{indent}(?=[A-Za-z_])", group)
    for entry in entries:
        if name := re.match(r"\w+", entry):
            yield Declaration(f"type {name[0]}" if keyword == "type" else name[0], entry, imports)


def starts_in(text: str) -> list[int]:
    """Return where the keywords stand at the start of a line, outside of strings. Only a raw string can hide one."""
    starts = [each.start() for each in KEYWORD.finditer(f"\n{text}")]
    if any(text.count("`", start, end) % 2 for start, end in zip([0, *starts], [*starts, len(text)])):
        return [each.start() for each in START.finditer(f"\n{text}") if each[1]]
    return starts


def declarations_in(text: str) -> list[Declaration]:
    """Split a file into its declarations."""
    starts = starts_in(text)
    imports: Imports = {}
    found: list[Declaration] = []
    for start, end in zip(starts, [*starts[1:], len(text)]):
        part = text[start:end]
        if part.startswith("import"):
            block, _, rest = part.partition("\n)\n")
            imports.update(imports_in(block))
            found += entries_in("var", rest, imports)  # in a .goindex, an entry of a group lacks its keyword
        elif function := FUNCTION.match(part):
            found.append(Declaration(".".join(filter(None, function.groups())), part, imports))
        else:
            keyword, _, rest = part.partition(" ")
            found += entries_in(keyword, rest, imports)
    return found or list(entries_in("var", text.partition("\n")[2], imports))


class Repository:
    """A clone. A file is split only once, however many revisions have it."""

    def __init__(self, path: Path) -> None:
        self.command = ["git", "-C", str(path)]
        self.reader = subprocess.Popen([*self.command, "cat-file", "--batch"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.known: dict[str, list[Declaration]] = {}
        self.trees: dict[tuple[str, str], dict[str, list[str]]] = {}  # the results of files_below
        self.paths: dict[str, str] = {}  # where each file was last seen
        self.lacking: set[str] = set()  # the paths of the files that were asked for, and are not in the clone

    def git(self, *words: str) -> str:
        return subprocess.check_output([*self.command, *words], text=True)

    def close(self) -> None:
        self.reader.communicate()

    def content(self, name: str) -> bytes | None:
        """Return an object of git, or None if the clone lacks it."""
        assert self.reader.stdin and self.reader.stdout
        self.reader.stdin.write(f"{name}\n".encode())
        self.reader.stdin.flush()
        size = self.reader.stdout.readline().split()[-1]
        return self.reader.stdout.read(int(size) + 1)[:-1] if size.isdigit() else None

    def files_below(self, directory: str, tree: str) -> dict[str, list[str]]:
        """Map each directory in a tree to its Go files. Most trees are the same in many revisions."""
        if (directory, tree) not in self.trees:
            entries = self.content(tree)
            if entries is None:
                raise LookupError(f"The clone {self.command[-1]} lacks the tree {tree}.")
            found: dict[str, list[str]] = {}
            for mode, name, checksum in TREE_ENTRY.findall(entries):
                path = f"{directory}/{name.decode(errors='replace')}".lstrip("/")
                if mode == b"40000":
                    found.update(self.files_below(path, checksum.hex()))
                elif GO_FILE.search(path):
                    found.setdefault(directory, []).append(checksum.hex())
                    self.paths[checksum.hex()] = path
            self.trees[directory, tree] = found
        return self.trees[directory, tree]

    def declarations(self, checksum: str) -> list[Declaration]:
        """Return what a file declares."""
        if checksum not in self.known:
            content = self.content(checksum)
            if content is None:
                self.lacking.add(self.paths[checksum])
            text = "" if content is None else content.decode(errors="replace") + "\n"
            self.known[checksum] = declarations_in(text.replace("\r", ""))
        return self.known[checksum]


class Revision:
    """The packages of one revision, each by its directory."""

    def __init__(self, repository: Repository, revision: str) -> None:
        self.repository = repository
        self.files = repository.files_below("", f"{revision}^{{tree}}")
        self.packages: dict[str, dict[str, Declaration]] = {}
        module = re.search(rb'(?m)^module\s+"?([^\s"]+)', repository.content(f"{revision}:go.mod") or b"")
        self.module = module[1].decode(errors="replace") if module else ""  # how the code imports its own packages

    def every(self, directory: str) -> Iterator[Declaration]:
        """Yield all that a package declares. It may have many functions named init."""
        for checksum in self.files[directory]:
            yield from self.repository.declarations(checksum)

    def package(self, directory: str) -> dict[str, Declaration]:
        if directory not in self.packages:
            self.packages[directory] = {each.name: each for each in self.every(directory)}
        return self.packages[directory]

    def declaration(self, directory: str, name: str) -> Declaration | None:
        return self.package(directory).get(name) if directory in self.files else None

    def directory_of(self, imported: str) -> str:
        """Return where an imported package is, or "" if it is not here or is not to be read."""
        if UNREAD_LIBRARY.search(imported) and "/terraform-provider-" not in imported:
            return ""
        own = re.fullmatch(r".*/terraform-provider-[^/]+(?:/v\d+)?/(.*)", imported)
        places = [own[1], f"index/{own[1]}"] if own else []
        if self.module and imported.startswith(f"{self.module}/"):
            places.insert(0, imported.removeprefix(f"{self.module}/"))
        return next((place for place in (*places, f"vendor/{imported}") if place in self.files), "")
