"""The specs of LOGS: where an apply spent its time."""
import support  # noqa: F401 (it puts main.py and the tools on the path)
