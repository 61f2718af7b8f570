"""The text of the demo, and a way to put a mistake into it."""
from support import FIXTURES

DEMO = (FIXTURES / "demo" / "main.tf.json").read_text()
PET = '{"length": 2}'


def in_pet(text):
    return DEMO.replace(PET, f'{{"length": 2, {text}}}')
