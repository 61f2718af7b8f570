"""The specs of WHY: what decides the order between two things."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
