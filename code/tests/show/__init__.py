"""The specs of SHOW: text, JSON, Markdown and the page."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
