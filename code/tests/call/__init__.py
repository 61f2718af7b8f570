"""The specs of CALL: commands and options."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
