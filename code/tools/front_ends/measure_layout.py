#!/usr/bin/env python3
"""Measure our pictures, and those that Graphviz's dot makes of the same boxes, frames and edges.

Without inputs it draws the public repositories of layout_inputs.tsv, which were chosen before any of them was drawn.
It needs dot and uses no network. The exit code is 1 if a limit is passed, and 2 if something cannot be measured.
"""
import argparse
import csv
import json
import math
import re
import shlex
import shutil
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from xml.etree import ElementTree

import workshop  # noqa: F401

HERE = Path(__file__).resolve().parent
NEAR = 1  # px between two lines that look like one
SHARED = 30  # px that two lines may run together
FAN = 25  # px around a box in which its own edges may cross
CELL = 16  # px of a cell of the grid
CHORD = 8  # px of a curve that are taken for straight
# One of two lines is moved by this, so that no corner lies exactly on the other line.
NUDGE = 0.000137 + 0.000291j
LETTER, BESIDE_TEXT = 7.3, 34  # px of a letter, and of the margins and the wave in a box
MOST_SHARED = 0.03
MOST_RATIO = 1.5
DOT_SECONDS = 300
COLUMNS = ("picture", "boxes", "edges", "share a line", "through a box", "crossings", "crossings, common end", "area, 1000 px²")


class Unmeasurable(Exception):
    """An input or a program is missing or broken."""


class Box(NamedTuple):
    """A node or a frame; a point anywhere in this file is the number x + yj."""

    left: float
    top: float
    right: float
    bottom: float
    label: str = ""
    junction: bool = False

    def area(self) -> float:
        """Return the area."""
        return (self.right - self.left) * (self.bottom - self.top)

    def holds(self, other: Box) -> bool:
        """Tell whether another box lies wholly inside."""
        return self.left <= other.left and self.top <= other.top and other.right <= self.right and other.bottom <= self.bottom

    def distance(self, point: complex) -> float:
        """Return how far outside a point lies."""
        return math.hypot(max(self.left - point.real, 0, point.real - self.right),
                          max(self.top - point.imag, 0, point.imag - self.bottom))


class Edge(NamedTuple):
    """A line from a box to one that it needs."""

    ends: tuple[int, int]
    points: list[complex]


class Picture(NamedTuple):
    """What is measured of a drawing."""

    boxes: list[Box]
    frames: list[Box]
    edges: list[Edge]


class Piece(NamedTuple):
    """A straight part of an edge."""

    edge: int
    start: complex
    direction: complex
    length: float
    before: float  # how much of the edge comes before it


class Measures(NamedTuple):
    """How hard a picture is to read."""

    shared: int = 0
    through: int = 0
    crossings: int = 0
    related_crossings: int = 0
    area: float = 0


class Row(NamedTuple):
    """The measures of one picture."""

    name: str
    boxes: int
    edges: int
    ours: Measures
    dots: Measures | None  # dot gives up on some graphs


def curve(hull: Sequence[complex]) -> Iterator[complex]:
    """Yield points along a Bézier curve of any degree, without its first."""
    steps = 1 if len(hull) == 2 else max(4, math.ceil(sum(abs(b - a) for a, b in pairwise(hull)) / CHORD))
    for step in range(1, steps + 1):
        row = hull
        while len(row) > 1:
            row = [a + (b - a) * step / steps for a, b in pairwise(row)]
        yield row[0]


def flattened(path: str) -> list[complex]:
    """Return the points of an SVG path that is drawn in one stroke."""
    points: list[complex] = []
    for letter, rest in re.findall(r"([A-Za-z])([^A-Za-z]*)", path):
        command = letter.upper()
        size = {"M": 2, "L": 2, "H": 1, "V": 1, "Q": 4, "C": 6}.get(command)
        numbers = [float(number) for number in re.findall(r"-?(?:\d+\.?\d*|\.\d+)", rest)]
        if not size or len(numbers) % size or (command == "M") == bool(points):
            raise Unmeasurable(f"cannot read {letter}{rest.rstrip()} in the path {path}")
        for first in range(0, len(numbers), size):
            at = points[-1] if points else 0j
            origin = at if letter.islower() else 0j
            group = numbers[first:first + size]
            if command == "H":
                group = [group[0], (at - origin).imag]
            elif command == "V":
                group = [(at - origin).real, group[0]]
            hull = [origin + complex(x, y) for x, y in zip(group[::2], group[1::2])]
            points += list(curve([at, *hull])) if points else hull
    return points


def around(points: Sequence[complex]) -> Box:
    """Return the bounding box of some points."""
    xs, ys = [point.real for point in points], [point.imag for point in points]
    return Box(min(xs), min(ys), max(xs), max(ys))


def rectangle(rect: ElementTree.Element, label: str) -> Box:
    """Return the box that a rect element draws."""
    x, y, width, height = (float(rect.get(name, 0)) for name in ("x", "y", "width", "height"))
    return Box(x, y, x + width, y + height, label)


def classes(element: ElementTree.Element) -> list[str]:
    """Return the classes of an element."""
    return element.get("class", "").split()


def read_svg(svg: str) -> Picture:
    """Return the boxes, frames and edges of one of our pictures."""
    picture = Picture([], [], [])
    elements = list(ElementTree.fromstring(svg).iter())
    for element, following in zip(elements, [*elements[1:], elements[0]]):
        if "data-name" in element.attrib and "join" in classes(element):
            picture.boxes.append(around(flattened(element.attrib["d"]))._replace(junction=True))
        elif "data-name" in element.attrib:
            lines = ["".join(text.itertext()) for text in element.findall(".//{*}text") if "wave" not in classes(text)]
            picture.boxes.append(rectangle(element.findall(".//{*}rect")[0], "\n".join(lines)))
        elif "data-link" in element.attrib:
            user, needed = map(int, element.attrib["data-link"].split())
            picture.edges.append(Edge((user, needed), flattened(element.attrib["d"])))
        elif "frame" in classes(element):
            picture.frames.append(rectangle(element, "".join(following.itertext()) if "title" in classes(following) else ""))
    return picture


def quoted(label: str) -> str:
    """Return a label as a string of the DOT language."""
    return '"' + label.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'


def dot_source(picture: Picture) -> str:
    """Return the same boxes, frames and edges in the DOT language."""
    frames = sorted(picture.frames, key=Box.area)

    def innermost(box: Box, first: int = 0) -> int | None:
        return next((number for number in range(first, len(frames)) if frames[number].holds(box)), None)

    inside: dict[int | None, list[str]] = defaultdict(list)
    for number, box in enumerate(picture.boxes):
        # We stretch a box to the width of its column. dot gets it only as wide as its text needs.
        width = min(box.right - box.left, max(map(len, box.label.split("\n"))) * LETTER + BESIDE_TEXT)
        size = f"width={width / 72:.5f} height={(box.bottom - box.top) / 72:.5f}"
        looks = "shape=point" if box.junction else f"{size} label={quoted(box.label)}"
        inside[innermost(box)].append(f"n{number} [{looks}]")
    for number, frame in enumerate(frames):
        inside[innermost(frame, number + 1)] += [f"subgraph cluster{number} {{", f"label={quoted(frame.label)}",
                                                 *inside[number], "}"]
    return "\n".join(["digraph {", "graph [rankdir=RL fontname=monospace fontsize=12]",
                      "node [shape=box fixedsize=true fontname=monospace fontsize=11]", *inside[None],
                      *(f"n{edge.ends[0]} -> n{edge.ends[1]}" for edge in picture.edges), "}"])


def point_of(text: str) -> complex:
    """Return the point that dot writes as x,y."""
    return complex(*map(float, text.split(",")))


def spline(position: str) -> list[complex]:
    """Return the points of an edge of dot, up to the tip of its arrow as with ours."""
    words = position.split()
    hull = [point_of(word) for word in words if not word.startswith("e,")]
    curves = [*curve(hull[first:first + 4]) for first in range(0, len(hull) - 1, 3)]
    return [hull[0], *curves, *(point_of(word[2:]) for word in words if word.startswith("e,"))]


def read_dot(answer: str) -> Picture:
    """Return the boxes, frames and edges in what dot -Tjson prints."""
    graph = json.loads(answer)
    boxes, frames, numbers = {}, [], {}
    for each in graph.get("objects", []):
        if "pos" in each:
            middle, half = point_of(each["pos"]), complex(float(each["width"]), float(each["height"])) * 72 / 2
            number = numbers[each["_gvid"]] = int(each["name"][1:])
            boxes[number] = around([middle - half, middle + half])._replace(junction=each["shape"] == "point")
        elif each.get("nodes"):
            frames.append(Box(*map(float, each["bb"].split(","))))
    edges = [Edge((numbers[each["tail"]], numbers[each["head"]]), spline(each["pos"])) for each in graph.get("edges", [])]
    return Picture([boxes[number] for number in sorted(boxes)], frames, edges)


def drawn_by_dot(picture: Picture) -> tuple[Picture, str]:
    """Return dot's layout of a picture, and its SVG."""
    try:
        done = subprocess.run(["dot", "-Tsvg", "-Tjson"], input=dot_source(picture), capture_output=True, encoding="utf-8",
                              timeout=DOT_SECONDS)
    except subprocess.TimeoutExpired:
        raise Unmeasurable(f"dot took more than {DOT_SECONDS} seconds") from None
    if done.returncode:
        raise Unmeasurable(f"dot failed: {done.stderr.strip()[-200:]}")
    svg, end, answer = done.stdout.partition("</svg>\n")
    return read_dot(answer), svg + end


def pieces_of(number: int, edge: Edge) -> list[Piece]:
    """Return the straight parts of an edge."""
    pieces, before = [], 0.0
    for start, end in pairwise(edge.points):
        if length := abs(end - start):
            pieces.append(Piece(number, start, (end - start) / length, length, before))
            before += length
    return pieces


def cells(box: Box) -> list[tuple[int, int]]:
    """Return the cells of the grid that a box comes near."""
    margin = NEAR / 2 + abs(NUDGE)
    return [(x, y) for x in range(int((box.left - margin) // CELL), int((box.right + margin) // CELL) + 1)
            for y in range(int((box.top - margin) // CELL), int((box.bottom + margin) // CELL) + 1)]


def cells_of(piece: Piece) -> set[tuple[int, int]]:
    """Return the cells of the grid that a piece comes near."""
    count = math.ceil(piece.length / CELL)
    points = [piece.start + piece.direction * piece.length * step / count for step in range(count + 1)]
    return {*cells(around(part)) for part in pairwise(points)}


def in_box(start: complex, direction: complex, box: Box) -> list[float]:
    """Return after how many px an endless line enters a box and leaves it, or nothing if it misses."""
    first, last = -math.inf, math.inf
    for at, step, low, high in ((start.real, direction.real, box.left, box.right),
                                (start.imag, direction.imag, box.top, box.bottom)):
        if step:
            near, far = sorted([(low - at) / step, (high - at) / step])
            first, last = max(first, near), min(last, far)
        elif not low < at < high:
            return []
    return [first, last] if first < last else []


def in_circle(start: complex, direction: complex, radius: float) -> list[float]:
    """Return after how many px an endless line enters a circle around 0 and leaves it, or nothing if it misses."""
    centre = -start / direction
    if abs(centre.imag) > radius:
        return []
    half = math.sqrt(radius ** 2 - centre.imag ** 2)
    return [centre.real - half, centre.real + half]


def enters(piece: Piece, box: Box) -> bool:
    """Tell whether a piece gets more than 1 px into a box."""
    ways = in_box(piece.start, piece.direction, Box(box.left + 1, box.top + 1, box.right - 1, box.bottom - 1))
    return bool(ways) and ways[0] < piece.length and ways[1] > 0


def through_boxes(picture: Picture, lines: Sequence[Sequence[Piece]]) -> int:
    """Return how many edges run through a box that is not one of their ends."""
    grid = defaultdict(list)
    for number, box in enumerate(picture.boxes):
        for cell in [] if box.junction else cells(box):
            grid[cell].append(number)
    return sum(any(number not in edge.ends and enters(piece, picture.boxes[number])
                   for piece in line for cell in cells_of(piece) for number in grid.get(cell, ()))
               for edge, line in zip(picture.edges, lines))


class Contact:
    """Where one edge meets another, in whole px from its start."""

    def __init__(self) -> None:
        self.near: set[int] = set()
        self.cuts: list[tuple[int, complex]] = []

    def add(self, piece: Piece, other: Piece) -> None:
        """Note the samples of a piece that lie near another piece, and where it cuts that."""
        # Seen from the other piece, which then runs from 0 along the real axis.
        start, step = (piece.start - other.start) / other.direction, piece.direction / other.direction
        reach = NEAR + 1e-6
        first, last = start.imag, start.imag + step.imag * piece.length
        if (first > reach and last > reach) or (first < -reach and last < -reach):
            return
        ways = [*in_box(start, step, Box(0, -reach, other.length, reach)),
                *in_circle(start, step, reach), *in_circle(start - other.length, step, reach)]
        if ways:
            self.near.update(range(math.ceil(piece.before + max(min(ways), 0)),
                                   math.floor(piece.before + min(max(ways), piece.length)) + 1))
        start += NUDGE / other.direction
        way = -start.imag / step.imag if step.imag else -1
        if 0 <= way < piece.length and 0 <= (start + step * way).real < other.length:
            self.cuts.append((int(piece.before + way), piece.start + piece.direction * way))

    def crossings(self, length: float) -> Iterator[complex]:
        """Yield a point for each stretch of contact after which the edge, of that length, is on the other side."""
        samples = self.near.union(sample for sample, _ in self.cuts)
        firsts = sorted(sample for sample in samples if sample - 1 not in samples)
        lasts = sorted(sample for sample in samples if sample + 1 not in samples)
        for first, last in zip(firsts, lasts):
            cuts = [point for sample, point in self.cuts if first <= sample <= last]
            # Lines that start or end as one only fork.
            if len(cuts) % 2 and first > 0 and last + 1 < length:
                yield cuts[len(cuts) // 2]


def contacts(lines: Sequence[Sequence[Piece]]) -> Iterator[tuple[int, int, Contact]]:
    """Yield each pair of edges that come close, once, with what the first has of the second."""
    grid: dict[tuple[int, int], list[Piece]] = defaultdict(list)
    for number, line in enumerate(lines):
        found: dict[int, Contact] = defaultdict(Contact)
        placed = [(piece, cells_of(piece)) for piece in line]
        for piece, places in placed:
            for other in {*grid[cell] for cell in places}:
                found[other.edge].add(piece, other)
        for piece, places in placed:
            for cell in places:
                grid[cell].append(piece)
        yield from ((number, earlier, contact) for earlier, contact in found.items())


def measured(picture: Picture) -> Measures:
    """Return all measures of a picture."""
    lines = [pieces_of(number, edge) for number, edge in enumerate(picture.edges)]
    shared: set[int] = set()
    crossings = related = 0
    for one, other, contact in contacts(lines):
        common = set(picture.edges[one].ends) & set(picture.edges[other].ends)
        last = lines[one][-1]
        points = list(contact.crossings(last.before + last.length)) if contact.cuts else []
        if common:
            related += sum(all(picture.boxes[end].distance(point) > FAN for end in common) for point in points)
        else:
            crossings += len(points)
            if len(contact.near) >= SHARED:
                shared |= {one, other}
    corners = [*edge.points for edge in picture.edges]
    for box in picture.boxes + picture.frames:
        corners += [complex(box.left, box.top), complex(box.right, box.bottom)]
    return Measures(len(shared), through_boxes(picture, lines), crossings, related, around(corners or [0j]).area())


def listed(clones: Path) -> list[tuple[str, Path]]:
    """Return the name and directory of each input in layout_inputs.tsv, if all clones are at their commits."""
    inputs, commands = [], []
    with open(HERE / "layout_inputs.tsv", encoding="utf-8", newline="") as file:
        for row in csv.DictReader(file, delimiter="\t"):
            clone = clones / row["repository"].replace("/", "+")
            git, commit = ["git", "-C", str(clone)], row["commit"]
            if not (clone / ".git").exists():
                commands += [["git", "clone", f"https://github.com/{row['repository']}", str(clone)], [*git, "checkout", commit]]
            elif subprocess.run([*git, "rev-parse", "HEAD"], capture_output=True, text=True).stdout.strip() != commit:
                commands += [[*git, "fetch", "origin", commit], [*git, "checkout", commit]]
            inputs.append((clone.name, clone / row["directory"]))
    if commands:
        raise Unmeasurable("\n  ".join(["clones are missing or at another commit; run:", *map(shlex.join, commands)]))
    return inputs


def drawings(program: Path, name: str, source: Path) -> Iterator[tuple[str, str]]:
    """Yield the name and SVG of each picture of an input: as it comes, and with all modules expanded."""
    if source.suffix == ".svg":
        yield name, source.read_text(encoding="utf-8")
        return
    command = [*([sys.executable] if program.suffix == ".py" else []), str(program), f"-chdir={source}", "graph", "-format=svg"]
    usual, expanded = (subprocess.run(command + more, capture_output=True, encoding="utf-8")
                       for more in ([], ["-module-depth=99"]))
    if "<svg" not in usual.stdout:
        raise Unmeasurable(f"no picture of {source}: {usual.stderr.strip()}")
    yield name, usual.stdout
    if "<svg" not in expanded.stdout:
        if "Traceback" in expanded.stderr or "module-depth" not in expanded.stderr:
            raise Unmeasurable(f"no expanded picture of {source}: {expanded.stderr.strip()}")
    elif read_svg(expanded.stdout) != read_svg(usual.stdout):
        yield f"{name}.expanded", expanded.stdout


def compared(name: str, svg: str, keep: Path | None) -> Row:
    """Return the measures of our picture and of dot's, and write both if there is a directory to keep them in."""
    ours, dots, files = read_svg(svg), None, {"ours": svg}
    try:
        theirs, files["dot"] = drawn_by_dot(ours)
        dots = measured(theirs)
    except Unmeasurable as problem:
        print(f"{name} is left out of the ratios: {problem}", file=sys.stderr)
    if keep:
        keep.mkdir(parents=True, exist_ok=True)
        for maker, text in files.items():
            (keep / f"{name}.{maker}.svg").write_text(text, encoding="utf-8")
    return Row(name, sum(not box.junction for box in ours.boxes), len(ours.edges), measured(ours), dots)


def total(measures: Iterable[Measures | None]) -> Measures:
    """Return the sums of the measures that there are."""
    return Measures(*map(sum, zip(*filter(None, measures))))


def table_line(row: Row, ratios: bool = False) -> str:
    """Return a row of the Markdown table, with ours/dot's in each cell."""
    texts = [row.name, str(row.boxes), str(row.edges)]
    for column, unit in enumerate((1, 1, 1, 1, 1000)):
        ours, dots = row.ours[column] / unit, row.dots[column] / unit if row.dots else None
        texts.append(f"{ours:.0f}/" + ("-" if dots is None else f"{dots:.0f}")
                     + (f" ({ours / dots:.2f})" if ratios and dots else ""))
    return f"| {' | '.join(texts)} |"


def summed(rows: Sequence[Row]) -> Row:
    """Return the row of sums over the pictures that dot drew too."""
    both = [row for row in rows if row.dots]
    return Row("**sum**", sum(row.boxes for row in both), sum(row.edges for row in both),
               total(row.ours for row in both), total(row.dots for row in both))


def faults(rows: Sequence[Row]) -> list[str]:
    """Return the limits that our pictures pass in sum."""
    ours, edges = total(row.ours for row in rows), sum(row.edges for row in rows)
    comparable, dots = summed(rows).ours, total(row.dots for row in rows)
    limits = {f"{ours.shared} of {edges} edges share a line, more than {MOST_SHARED:.0%}": ours.shared > MOST_SHARED * edges,
              f"{ours.through} of {edges} edges run through a box": ours.through > 0,
              f"the crossings exceed {MOST_RATIO} times dot's": comparable.crossings > MOST_RATIO * dots.crossings,
              f"the area exceeds {MOST_RATIO} times dot's": comparable.area > MOST_RATIO * dots.area}
    return [text for text, passed in limits.items() if passed]


def main() -> int:
    """Print the table, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", type=Path, default=HERE.parents[1] / "main.py", metavar="PATH", help="default: main.py")
    parser.add_argument("--pictures", type=Path, metavar="OUTDIR", help="write NAME.ours.svg and NAME.dot.svg there")
    parser.add_argument("--clones", type=Path, metavar="DIR", help="holds each listed repository as owner+name")
    parser.add_argument("inputs", type=Path, nargs="*", metavar="INPUT", help="a Terraform directory or an .svg file")
    asked = parser.parse_args()
    if not asked.inputs and not asked.clones:
        parser.error("give inputs, or --clones for those in layout_inputs.tsv")
    rows: list[Row] = []
    try:
        inputs = [(path.resolve().name.removesuffix(".svg"), path) for path in asked.inputs] or listed(asked.clones)
        if not shutil.which("dot"):
            raise Unmeasurable("dot is missing; install Graphviz")
        names = [name for name, _ in inputs]
        print(f"| {' | '.join(COLUMNS)} |\n| --- |{' ---: |' * (len(COLUMNS) - 1)}")
        for number, (name, source) in enumerate(inputs, 1):
            for title, svg in drawings(asked.program.absolute(), name if names.count(name) == 1 else f"{name}-{number}", source):
                rows.append(compared(title, svg, asked.pictures))
                print(table_line(rows[-1]), flush=True)
    except (Unmeasurable, OSError, ElementTree.ParseError) as problem:
        print(f"Error: {problem}", file=sys.stderr)
        return 2
    print(table_line(summed(rows), ratios=True), flush=True)
    found = faults(rows)
    for fault in found:
        print(f"Failed: {fault}", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
