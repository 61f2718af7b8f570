"""Draw files that an apply writes, replaces or deletes, and blocks that read them in the same apply.

Each read waits for the writes. Otherwise its result would depend on which step is faster.
"""
import random

from drawn_blocks import braced

NAMES = ("a", "b", "c")
# An output does not wait for a delete, but this resource does. It gets a new id whenever a file changes.
SETTLED = braced('resource "terraform_data" "settled"', ["triggers_replace = values(local_file.written)[*].id"])
# The plan reads the old files in the first folder, and cannot know the second while a file changes.
FOLDERS = ('"written"', '"written${substr(terraform_data.settled.id, 0, 0)}"')
# Each of these gives a string, whichever files exist.
READS = ('try(file("${FOLDER}/NAME.txt"), "none")', 'try(filemd5("${FOLDER}/NAME.txt"), "none")',
         'try(templatefile("${FOLDER}/NAME.txt", {}), "none")', 'tostring(fileexists("${FOLDER}/NAME.txt"))',
         'join("+", fileset(FOLDER, "*.txt"))')
READERS = (
    ('output "read_NUMBER"', "value = READ"),
    ('output "read_NUMBER"', "value = [READ, length(local_file.written)]"),
    ('resource "terraform_data" "read_NUMBER"', "input = READ"),
    ('resource "terraform_data" "read_NUMBER"', "triggers_replace = READ"),
    ('resource "terraform_data" "read_NUMBER"', "for_each = { a = READ }", "input = each.key"),
    ('resource "terraform_data" "read_NUMBER"', 'for_each = fileset("written", "*.txt")', "input = each.key"),
    ('resource "terraform_data" "read_NUMBER"', 'count = length(fileset("written", "*.txt"))'),
)


def reader(dice: random.Random, number: int) -> list[str]:
    """Return the lines of a block that reads the written files."""
    head, *lines = dice.choice(READERS)
    read = dice.choice(READS).replace("FOLDER", dice.choice(FOLDERS)).replace("NAME", dice.choice(NAMES))
    return braced(head.replace("NUMBER", str(number)),
                  [*(line.replace("READ", read) for line in lines), "depends_on = [local_file.written]"])


def writer(dice: random.Random) -> list[str]:
    """Return the lines of the block that writes some of the files. No two have the same text, which is their id."""
    texts = ", ".join(f'{name} = "{name}{dice.randint(1, 2)}"' for name in NAMES if dice.random() < 0.7)
    return braced('resource "local_file" "written"',
                  [f"for_each = {{ {texts} }}", 'filename = "written/${each.key}.txt"', "content = each.value"])


def written_and_read(dice: random.Random, count: int) -> list[str]:
    """Return so many revisions of a file of configuration. The readers stay, and what is written changes."""
    readers = [reader(dice, number) for number in range(dice.randint(1, 3))]
    return ["\n\n".join(map("\n".join, [writer(dice), SETTLED, *readers])) + "\n" for _ in range(count)]
