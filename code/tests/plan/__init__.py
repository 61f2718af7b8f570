"""The specs of PLAN: the state, changes and steps of the four types."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
