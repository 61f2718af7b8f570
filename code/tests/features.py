"""Marks for the specs that need something which Windows lacks. Each skip names that feature."""
import os
import unittest

ON_WINDOWS = os.name == "nt"
IS_A_DIRECTORY = "permission denied" if ON_WINDOWS else "is a directory"  # why one cannot be opened


def needs(feature: str):
    return unittest.skipIf(ON_WINDOWS, f"Windows lacks {feature}")


needs_fork = needs("fork")
needs_signals = needs("the signals of POSIX")
needs_modes = needs("file modes")
needs_links = needs("symbolic links for ordinary users")
needs_pipes = needs("named pipes and devices among its files")
needs_timers = needs("timers that send a signal")
needs_removal_of_open_files = needs("the removal of open files")
needs_reasons = needs('the error "not a directory"')
needs_posix_paths = needs('paths in which "a/.." needs the folder a')
