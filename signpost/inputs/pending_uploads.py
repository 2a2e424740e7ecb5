"""Uploaded files that wait on disk between an import's preview and its confirmation."""

import json
import shutil
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from pathlib import Path
from typing import IO, Any

from django.conf import settings
from django.core.files import File

# In DATA_DIR. Web machines share `imports`, and backups leave this folder out.
FOLDER = "imports/pending"
KEEP_SECONDS = 24 * 60 * 60


class UploadGoneError(Exception):
    """The upload has expired or been imported, or it belongs to another user or screen."""


class PendingUpload:
    """A file and a JSON description of it, found by `key`."""

    def __init__(self, key: str) -> None:
        self.folder = Path(settings.DATA_DIR, FOLDER, sha256(key.encode()).hexdigest())

    def save(self, file: "File[bytes]", details: dict[str, Any]) -> None:
        delete_expired()
        self.folder.mkdir(parents=True)
        try:
            with (self.folder / "file").open("wb") as stored:
                stored.writelines(file.chunks())
            (self.folder / "details.json").write_text(json.dumps(details))
        except OSError:
            self.delete()
            raise

    def read_details(self) -> dict[str, Any]:
        with _raise_if_gone():
            return dict(json.loads((self.folder / "details.json").read_text()))

    def open(self) -> IO[bytes]:
        with _raise_if_gone():
            return (self.folder / "file").open("rb")

    @contextmanager
    def consume(self) -> Iterator[IO[bytes]]:
        """Open the file for one request only, and delete it unless the block raises."""
        claimed = self.folder.with_suffix(".importing")
        with _raise_if_gone():
            self.folder.rename(claimed)
        try:
            with (claimed / "file").open("rb") as file:
                yield file
        except BaseException:
            claimed.rename(self.folder)
            raise
        shutil.rmtree(claimed, ignore_errors=True)

    def delete(self) -> None:
        shutil.rmtree(self.folder, ignore_errors=True)


def delete_expired() -> int:
    """Delete the uploads that nobody confirmed, and return how many there were."""
    deleted = 0
    for folder in Path(settings.DATA_DIR, FOLDER).glob("*"):
        with suppress(FileNotFoundError):  # another process got there first
            if folder.stat().st_mtime < time.time() - KEEP_SECONDS:
                shutil.rmtree(folder)
                deleted += 1
    return deleted


@contextmanager
def _raise_if_gone() -> Iterator[None]:
    try:
        yield
    except FileNotFoundError as error:
        raise UploadGoneError from error
