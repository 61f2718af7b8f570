"""The specs of ORDER: graphs, waves and pictures."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
