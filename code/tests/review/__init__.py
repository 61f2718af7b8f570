"""The specs of REVIEW: the reports, and the commands review and diff."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
