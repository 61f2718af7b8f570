"""The specs of what can go wrong with the demo."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
