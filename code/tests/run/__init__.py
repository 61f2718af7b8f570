"""The specs of RUN: the providers, the state on the disk, and recovery."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
