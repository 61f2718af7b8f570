"""The specs of PLANS: the forms of a plan, its steps, its dangers and its causes."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
