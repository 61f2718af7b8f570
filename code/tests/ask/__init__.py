"""The specs of ASK: plans, forecasts, reviews, stacks and logs."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
