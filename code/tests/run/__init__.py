"""The specs of RUN: the walk, the providers and recovery."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
