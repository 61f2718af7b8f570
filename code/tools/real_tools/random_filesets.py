"""Draws calls of fileset() for judge.py, and has the tree in which they search."""
import json
from random import Random

STACK = "live/app"
FILES = [f"{STACK}/{name}" for name in """
    users.yaml orders.yml Users.YAML .keep _draft.json v2.json v10.json a,b x-y z ü.yaml
    tables/users.yaml tables/.old.yaml tables/users.yaml.tpl tables/eu/orders.yml tables/eu/tables/z
    tables/.cache/users.yaml tables2/v2.json site/index.html site/[slug].js pack.yaml/z
    """.split()] + ["live/db/users.yaml", "live/db/tables/orders.yml", "live/all.json",
                    "odd/pages/[id]/index.html", "odd/pages/i/z", "odd/linked/z", "odd/broken/z"]
LINKS = {f"{STACK}/tables/same.yaml": "users.yaml", "odd/linked/db": "../../live/db",
         "odd/broken/users.yaml": "missing"}

DIRECTORIES = [".", ".", ".", "", "${path.module}", "${path.cwd}", "tables", "tables/", "./tables/eu",
               "tables/eu/..", "missing", "users.yaml", "..", "../db", "../app/tables", "*", "tables/**",
               "tables*", "{tables,site}", "../../odd/pages", "../../odd/linked", "../../odd/linked/db",
               "../../odd/broken"]
FOLDERS = ["**", "**", "**", "*", "*", "tables", "eu", "tables?", "[^.]*", "[s-t]*", "{tables,site}",
           "{tables/eu,tables2}", "{**,eu}", "{,tables}", "t**", ".", "", "..", "[id]"]
NAMES = ["*", "**", "*.yaml", "*.{yaml,yml}", "[^.]*", "[^._]*.json", "*.y{,a}ml", "*.y{a,}ml",
         "users.yaml", "{z,*.{yaml,json}}", "{tables/*.yaml,*.json}", "{**/*.yml,**/*.html}"]
PIECES = ["*"] * 12 + ["**", "?", "z", "v", "users", ".yaml", ".*", ",", "-", "ü", "[0-9]", "[a-z_-]", "[-x]",
                       "[A-Z]", "[^u]", "[!u]", "[z-a]", "[.,]", "[]", "[", "]", "{", "}", "{}", "{v,z}",
                       "{,.tpl}", "{v2, v10}", "{./z,v2}", "\\[", "\\"]


def call(dice: Random) -> str:
    """Return a call that stays inside the tree, and out of its folder .git."""
    directory = dice.choice(DIRECTORIES)
    folders = dice.choices(FOLDERS, k=dice.choice([0, 0, 1, 1, 2]))
    if ".." in directory or folders.count("..") > 1:
        folders = [each for each in folders if each != ".."]
    pieces = dice.choices(PIECES, k=dice.randint(1, 3))
    name = dice.choice(NAMES) if dice.random() < 0.5 else "".join(pieces)
    return f'fileset("{directory}", {json.dumps("/".join([*folders, name]), ensure_ascii=False)})'
