"""A second copy of main.py, for which this machine looks like Windows.

1. Its functions on paths are those of Windows, and the whole disk is the drive C:.
2. It lacks the modules, functions and signals of POSIX.
3. A lock belongs to one handle, and has to lie in OpenTofu's range, behind all text.
4. A file that is open or read-only cannot be removed or replaced.
5. A file whose name begins with a dot is hidden, as on Samba, so O_TRUNC refuses it.
6. A file that another program holds, see ``held``, cannot be opened or shortened either.
"""
import builtins
import contextlib
import ctypes
import errno
import functools
import io
import marshal
import ntpath
import os
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import types
import weakref
from pathlib import Path
from unittest import mock

from support import CODE

import cases

O_TEMPORARY = 1 << 40
OPEN_FILES = weakref.WeakSet()  # those of the copy
HELD = set()  # the real paths of the files that another program holds


def from_windows(path):
    """Return what this machine calls a path. Other arguments, such as a descriptor, stay."""
    return path.replace("\\", "/").replace("C:/", "/") if isinstance(path, str) else path


def to_windows(path):
    return ("C:" + path if path.startswith("/") else path).replace("/", "\\")


def taking_paths(function):
    def call(*given, **named):
        return function(*map(from_windows, given), **{name: from_windows(each) for name, each in named.items()})
    return call


def giving_a_path(function):
    return lambda *given, **named: to_windows(taking_paths(function)(*given, **named))


def imitation(module, taking="", giving="", lacking="", **others):
    """Return a module in which some functions take the paths of Windows, some give them too, and some are not there."""
    names = {name: each for name, each in vars(module).items() if name not in lacking.split()}
    names.update((name, taking_paths(getattr(module, name))) for name in taking.split())
    names.update((name, giving_a_path(getattr(module, name))) for name in giving.split())
    return types.SimpleNamespace(**{**names, **others})


def started(words, cwd=None, **named):
    return subprocess.Popen([*map(from_windows, words)], cwd=from_windows(cwd), **named)


def refuse_if(condition, path):
    if condition:
        raise PermissionError(errno.EACCES, "Access is denied", path)


def is_held(path):
    return isinstance(path, str) and os.path.realpath(path) in HELD


def is_open(path):
    return any(not file.closed and os.path.samestat(os.lstat(path), os.fstat(file.fileno())) for file in OPEN_FILES)


@contextlib.contextmanager
def held(path, pauses=sys.maxsize):
    """Let another program hold a file, until the copy has paused so many times. No time passes."""
    def pause(_):
        if sleep.call_count >= pauses:
            HELD.clear()
    HELD.add(os.path.realpath(path))
    try:
        with mock.patch("time.sleep", side_effect=pause) as sleep:
            yield
    finally:
        HELD.clear()


class UnbufferedFile(io.FileIO):
    """Such as the state file, which another program can come to hold while it is open."""

    def truncate(self, size):
        refuse_if(is_held(self.name), self.name)
        return super().truncate(size)


def open_file(path, mode="r", buffering=-1, **named):
    refuse_if(is_held(path), path)
    file = open(path, mode, **named) if buffering else UnbufferedFile(path, mode)
    OPEN_FILES.add(file)
    return file


def open_descriptor(path, flags, *mode):
    is_hidden = os.path.basename(path).startswith(".") and os.path.exists(path)
    refuse_if(is_held(path) or is_hidden and flags & os.O_TRUNC, path)
    descriptor = os.open(path, flags & ~O_TEMPORARY, *mode)
    if flags & O_TEMPORARY:
        os.unlink(path)
    return descriptor


def removing(function):
    def call(*paths):
        for path in filter(os.path.isfile, paths):
            is_read_only = not os.lstat(path).st_mode & 0o200
            refuse_if(is_read_only or is_open(path) or is_held(path), path)
        function(*paths)
    return taking_paths(call)


def lock_file_ex(handle, flags, reserved, length, high_length, overlapped):
    import fcntl
    start = struct.unpack_from("PPQP", overlapped)[2]
    assert 1 << 32 <= start < (1 << 64) - (1 << 32) and (length or high_length)
    kind = fcntl.LOCK_EX if flags & 2 else fcntl.LOCK_SH
    with contextlib.suppress(BlockingIOError):
        fcntl.flock(handle.value, kind | fcntl.LOCK_NB if flags & 1 else kind)
        return True
    return False


class WindowsSys:
    """The module sys, with another platform. The specs exchange its streams, so this is no copy."""

    platform = "win32"
    __getattr__ = staticmethod(functools.partial(getattr, sys))
    __setattr__ = staticmethod(functools.partial(setattr, sys))


def modules():
    """Return what the copy gets when it imports each of these."""
    on_disk = imitation(os.path, "exists lexists isfile isdir islink getsize getmtime", "abspath expanduser realpath relpath")
    paths = imitation(ntpath, **{name: each for name, each in vars(on_disk).items() if each is not vars(os.path)[name]})
    kernel = types.SimpleNamespace(LockFileEx=lock_file_ex)
    return {"os": imitation(os, "chmod listdir lstat makedirs mkdir rename scandir stat", "getcwd readlink",
                            "chown fchmod fork getuid killpg mkfifo uname", path=paths, sep="\\", name="nt",
                            O_TEMPORARY=O_TEMPORARY, open=taking_paths(open_descriptor),
                            unlink=removing(os.unlink), replace=removing(os.replace)),
            "ctypes": imitation(ctypes, WinDLL=lambda *_, **__: kernel, get_last_error=lambda: 33),  # a lock violation
            "msvcrt": types.SimpleNamespace(get_osfhandle=int),
            "signal": imitation(signal, SIGBREAK=signal.SIGUSR1,
                                lacking="SIGALRM SIGHUP SIGKILL SIGPIPE SIGQUIT SIGVTALRM alarm pthread_sigmask setitimer"),
            "sys": WindowsSys(),
            "shutil": imitation(shutil, "rmtree"),
            "subprocess": imitation(subprocess, Popen=started),
            "tempfile": imitation(tempfile, giving="mkdtemp")}


@functools.cache
def main_on_windows():
    """Return the copy."""
    imitated = modules()

    def imported(name, *rest):
        if name in ("fcntl", "resource", "termios"):
            raise ModuleNotFoundError(name)
        return imitated.get(name) or builtins.__import__(name, *rest)
    copy = types.ModuleType("main")
    copy.__builtins__ = {**vars(builtins), "__import__": imported, "open": taking_paths(open_file)}
    header = 16  # the bytes before the code in a compiled file
    exec(marshal.loads(Path(cases.compiled(CODE / "main.py")).read_bytes()[header:]), vars(copy))
    return copy
