"""Exit with an explanation unless the dependencies have wheels for this Python and platform.

The Makefile runs this before it installs anything, so it must also run on old versions of Python.
"""

import platform
import sys

OLDEST_PYTHON = (3, 11)
NEWEST_PYTHON = (3, 14)
PLATFORMS = "64-bit Linux with glibc 2.28 or newer (x86-64 or Arm), macOS 12 or newer, or Windows on x86-64"


def parse_version(text: str) -> "tuple[int, ...]":
    return tuple(int(part) for part in text.split(".")[:2])


def get_newest_python() -> "tuple[int, int] | None":
    """Return the newest Python that onnxruntime has a wheel for on this platform, or None if it has none."""
    system = platform.system()
    machine = platform.machine()
    if sys.maxsize < 2**32:
        return None
    if system == "Darwin":
        darwin = parse_version(platform.release())[0]  # 21 is macOS 12
        if darwin <= 21:
            return (3, 12) if darwin == 21 else None
        return (3, 13) if darwin == 22 or machine == "x86_64" else NEWEST_PYTHON
    if system == "Linux" and machine in ("x86_64", "aarch64"):
        libc, version = platform.libc_ver()
        return NEWEST_PYTHON if libc == "glibc" and parse_version(version) >= (2, 28) else None
    return NEWEST_PYTHON if (system, machine) == ("Windows", "AMD64") else None


def find_error() -> "str | None":
    newest = get_newest_python()
    if newest is None:
        return f"Signpost needs {PLATFORMS}. This is {platform.platform()}."
    name = platform.python_implementation()
    version = platform.python_version()
    if name != "CPython" or not OLDEST_PYTHON <= parse_version(version) <= newest:
        return (
            f"Signpost needs Python 3.{OLDEST_PYTHON[1]} to 3.{newest[1]} on this computer, but {sys.executable} is"
            f" {name} {version}. Install a supported version, or name one with PYTHON=/path/to/python."
        )
    return None


if __name__ == "__main__":
    sys.exit(find_error())
