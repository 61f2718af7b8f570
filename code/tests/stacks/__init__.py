"""The specs of STACKS: many stacks, their order, and two revisions of them."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
