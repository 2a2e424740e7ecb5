"""The archive: a zip file of the database, the files from DATA_DIR under `data/`, and a manifest of their hashes."""

import hashlib
import os
import shutil
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import datetime
from pathlib import Path
from typing import IO, Literal

from pydantic import AwareDatetime, BaseModel

from cms.operations.backup import site_files
from cms.operations.backup.exceptions import BackupError

FORMAT = 1
MANIFEST = "manifest.json"
DATABASE = "database"
DATA = "data/"
MAX_MANIFEST_BYTES = 256 * 1024 * 1024
CHUNK_BYTES = 1024 * 1024
# zipfile raises any of these, depending on which byte is damaged.
_READ_ERRORS = (zipfile.BadZipFile, zlib.error, EOFError, KeyError, OSError, RuntimeError, ValueError)


class _Header(BaseModel):
    """The part of the manifest that every format has."""

    format: int
    version: str


class Manifest(_Header):
    created_at: AwareDatetime
    database: Literal["sqlite", "postgresql"]
    migrations: list[tuple[str, str]]
    sha256: dict[str, str]

    @property
    def data_files(self) -> list[str]:
        """The names of the archived files, relative to DATA_DIR."""
        return [name.removeprefix(DATA) for name in self.sha256 if name.startswith(DATA)]


class Writer:
    """Add members to a zip file and collect their hashes."""

    def __init__(self, zip_file: zipfile.ZipFile) -> None:
        self._zip_file = zip_file
        self.sha256: dict[str, str] = {}

    def add(self, name: str, source: IO[bytes]) -> None:
        digest = hashlib.sha256()
        with self._zip_file.open(name, "w", force_zip64=True) as member:
            while chunk := source.read(CHUNK_BYTES):
                digest.update(chunk)
                member.write(chunk)
        self.sha256[name] = digest.hexdigest()

    def add_manifest(self, manifest: Manifest) -> None:
        self._zip_file.writestr(MANIFEST, manifest.model_dump_json(indent=1))


@contextmanager
def open_writer(path: Path) -> Iterator[Writer]:
    """Create an owner-only archive, which is on disk when the block ends."""
    with _create(path, 0o600) as file, zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as zip_file:
        yield Writer(zip_file)


def verify(path: Path) -> Manifest:
    """Check the name and hash of every member, and return the manifest. Raises BackupError."""
    with path.open("rb") as file:
        try:
            with zipfile.ZipFile(file) as zip_file:
                manifest = _read_manifest(zip_file)
                _check_members(zip_file, manifest)
        except _READ_ERRORS as error:
            raise BackupError(f"{path} is damaged, incomplete or not a Signpost backup.", code="damaged") from error
    return manifest


def find_newer(path: Path, created_at: datetime) -> Path | None:
    """Return the newest archive in the same folder as `path`, if it was made after `created_at`. It is not verified."""
    newest = None
    newest_at = created_at
    for other in filter(Path.is_file, path.parent.glob("*.zip")):
        with suppress(BackupError, *_READ_ERRORS), zipfile.ZipFile(other) as zip_file:
            other_at = _read_manifest(zip_file).created_at
            if other_at > newest_at:
                newest = other
                newest_at = other_at
    return newest


def extract(zip_file: zipfile.ZipFile, name: str, target: Path, mode: int = 0o600) -> None:
    """Write a member to a new regular file."""
    target.parent.mkdir(parents=True, exist_ok=True)
    with zip_file.open(name) as member, _create(target, mode) as file:
        shutil.copyfileobj(member, file, CHUNK_BYTES)


@contextmanager
def _create(path: Path, mode: int) -> Iterator[IO[bytes]]:
    with open(path, "xb", opener=lambda name, flags: os.open(name, flags, mode)) as file:
        yield file
        file.flush()
        os.fsync(file.fileno())


def _read_manifest(zip_file: zipfile.ZipFile) -> Manifest:
    with zip_file.open(MANIFEST) as member:
        text = member.read(MAX_MANIFEST_BYTES)
    header = _Header.model_validate_json(text)
    if header.format > FORMAT:
        raise BackupError(
            f"The backup is in a newer format. Restore it with Signpost {header.version} or later.",
            code="newer_release",
        )
    return Manifest.model_validate_json(text)


def _check_members(zip_file: zipfile.ZipFile, manifest: Manifest) -> None:
    names = [name for name in zip_file.namelist() if name != MANIFEST]
    for name in names:
        if not _is_safe(name):
            raise BackupError(f"The archive has a file that does not belong in a backup: {name!r}.", code="unsafe_name")
    if sorted(names) != sorted({*manifest.sha256, DATABASE, DATA + site_files.SECRET_KEY}):
        raise BackupError("The backup is damaged: its files are not those in its manifest.", code="damaged")
    for name in names:
        with zip_file.open(name) as member:
            if hashlib.file_digest(member, "sha256").hexdigest() != manifest.sha256[name]:  # type: ignore[arg-type]
                raise BackupError(f"The backup is damaged: {name} does not match its hash.", code="damaged")


def _is_safe(name: str) -> bool:
    parts = name.removeprefix(DATA).split("/")
    is_plain = "\\" not in name and not {"", ".", ".."} & set(parts)
    return name == DATABASE or (name.startswith(DATA) and parts[0] in site_files.BACKED_UP and is_plain)
