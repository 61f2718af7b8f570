"""The specs of the program as a whole, and of its documents."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
