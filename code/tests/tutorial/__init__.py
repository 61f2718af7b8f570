"""The engine, stage by stage, for a learner. Read the files in the order of their numbers."""
import sys

from spreading import spread  # which puts main.py and the tools on the path

sys.path += __path__  # for lesson.py
load_tests = spread(__name__)
