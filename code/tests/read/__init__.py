"""The specs of READ: from files to blocks and references."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
