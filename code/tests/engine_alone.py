#!/usr/bin/env python3
"""Runs the specs of the engine, and none of the questions."""
import sys
import unittest
from pathlib import Path

FOLDERS = ("tutorial", "graph", "read", "value", "order", "plan", "run", "show", "call", "demo")

if __name__ == "__main__":
    tests = Path(__file__).resolve().parent
    specs = unittest.TestSuite(unittest.TestLoader().discover(str(tests / each), top_level_dir=str(tests)) for each in FOLDERS)
    sys.exit(not unittest.TextTestRunner().run(specs).wasSuccessful())
