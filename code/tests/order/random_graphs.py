"""Small random graphs, which are the same in every run."""
import random
from collections.abc import Iterator

Graph = dict[str, set[str]]


def random_graphs(count: int, seed: int, acyclic: bool = False) -> Iterator[Graph]:
    """Yield small seeded graphs of all densities."""
    source = random.Random(seed)
    for _ in range(count):
        names = [f"n{number}" for number in range(source.randrange(1, 16))]
        source.shuffle(names)
        share = source.random() ** 2
        yield {name: {other for place, other in enumerate(names)
                      if source.random() < share and (place < position if acyclic else other != name)}
               for position, name in enumerate(names)}
