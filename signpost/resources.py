"""Locate the data files that ship inside our packages."""

from importlib import resources
from pathlib import Path


def package_path(package: str, name: str) -> Path:
    """Return the path of a file or folder in `package`, in a checkout or an installed wheel."""
    return Path(str(resources.files(package) / name))
