"""The specs of ORDER: the configuration graph, and its DOT."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
