"""The specs of CALL: commands, options and promises."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
