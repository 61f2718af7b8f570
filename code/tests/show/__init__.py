"""The specs of SHOW: plans, states and progress, as text and JSON."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
