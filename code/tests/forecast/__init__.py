"""The specs of FORECAST: what a plan will do, from two revisions alone."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
