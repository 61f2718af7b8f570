"""The specs of RACES: what review says of a configuration as it stands."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
