"""The specs of VALUE: expressions, inputs and instances."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
