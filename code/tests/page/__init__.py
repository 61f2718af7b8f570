"""The specs of PICTURES and PAGE: the graph as SVG and as HTML."""
from spreading import spread  # which puts main.py and the tools on the path

load_tests = spread(__name__)
