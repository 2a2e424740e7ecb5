"""The files in DATA_DIR that cannot be rebuilt."""

import os
from collections.abc import Iterable, Iterator
from pathlib import Path

from django.conf import settings

from signpost.inputs import pending_uploads

SECRET_KEY = "secret_key"  # noqa: S105 (a file name)
CHECKPOINT_KEY = "checkpoint_key"
CHECKPOINTS = "checkpoints"
SNAPSHOTS = "pinned"
# Files and folders that the database refers to, or that the operator supplied.
CONTENT = ("media", SNAPSHOTS, "imports", "template.docx", "demonstration-accounts.txt")
BACKED_UP = (SECRET_KEY, CHECKPOINT_KEY, CHECKPOINTS, *CONTENT)


def get_path(name: str) -> Path:
    return Path(settings.DATA_DIR) / name


def list_files(roots: Iterable[str]) -> set[str]:
    """Return the files at or under `roots`, relative to DATA_DIR, leaving out those still being written."""
    names = {path.relative_to(settings.DATA_DIR).as_posix() for root in roots for path in _walk(get_path(root))}
    return {name for name in names if not _is_temporary(name)}


def read_keys() -> dict[str, str]:
    """Return the keys in use by file name, whether they come from DATA_DIR or from the environment."""
    file = get_path(CHECKPOINT_KEY)
    checkpoint_key = settings.CHECKPOINT_KEY or (file.read_text() if file.exists() else "")
    return {SECRET_KEY: settings.SECRET_KEY} | ({CHECKPOINT_KEY: checkpoint_key} if checkpoint_key else {})


def get_mode(name: str) -> int:
    """Return the permissions for a restored file. A separate web server may need to read media."""
    return {"media": 0o644, SNAPSHOTS: 0o444}.get(name.partition("/")[0], 0o600)


def _walk(path: Path) -> Iterator[Path]:
    if path.is_file():
        yield path
        return
    for folder, _, names in os.walk(path, onerror=_raise_unless_missing, followlinks=True):
        yield from (file for name in names if (file := Path(folder, name)).is_file())


def _raise_unless_missing(error: OSError) -> None:
    if not isinstance(error, FileNotFoundError):
        raise error


def _is_temporary(name: str) -> bool:
    if name.startswith(f"{pending_uploads.FOLDER}/"):
        return True
    file_name = name.rpartition("/")[2]
    return name.startswith((CHECKPOINTS, SNAPSHOTS)) and (file_name.startswith("tmp") or file_name.endswith(".making"))
