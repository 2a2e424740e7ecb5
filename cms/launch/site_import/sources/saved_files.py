"""List and read the files in a folder or ZIP file. Nothing is unpacked to disk."""

import lzma
import posixpath
import unicodedata
import zlib
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import IO
from zipfile import BadZipFile, ZipFile, ZipInfo

from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError

READ_ERRORS = (OSError, EOFError, BadZipFile, NotImplementedError, UnicodeError, zlib.error, lzma.LZMAError)
_CLUTTER = frozenset({"__MACOSX", "hts-cache", "_vti_cnf"})
_ENCRYPTED_FLAG = 0x1
_UTF8_FLAG = 0x800


class SavedFiles:
    """Files by name, such as "/send/index.html". Raises UnreadableInputError."""

    def __init__(self, path: Path) -> None:
        self._openers: dict[str, Callable[[], IO[bytes]]] = {}
        self._total_bytes = 0
        self.is_zip = not path.is_dir()
        try:
            if self.is_zip:
                self._list_zip(path)
            else:
                self._list_folder(path)
        except (FileNotFoundError, PermissionError) as error:
            raise UnreadableInputError(f"{path} cannot be opened: {error.strerror}.", code="not_found") from None
        except READ_ERRORS:
            message = "This is not a ZIP file, or it is damaged. Put the saved pages in a folder and compress that."
            raise UnreadableInputError(message, code="not_a_zip") from None
        self.names = sorted(self._openers)

    def read(self, name: str, max_bytes: int) -> bytes:
        """Return up to `max_bytes` of a file. Raises READ_ERRORS."""
        with self._openers[name]() as file:
            return file.read(max_bytes)

    def _list_folder(self, folder: Path) -> None:
        for path in folder.rglob("*"):
            # A symbolic link could lead to any file on the server.
            if path.is_file() and not path.is_symlink():
                self._add(path.relative_to(folder).as_posix(), path.stat().st_size, partial(_open_file, path))

    def _list_zip(self, path: Path) -> None:
        archive = ZipFile(path)
        for member in archive.infolist():
            if member.flag_bits & _ENCRYPTED_FLAG:
                raise UnreadableInputError("The ZIP file has a password. Make one without.", code="encrypted")
            if not member.filename.endswith(("/", "\\")):
                self._add(_decode_name(member), member.file_size, partial(archive.open, member))

    def _add(self, name: str, size: int, opener: Callable[[], IO[bytes]]) -> None:
        name = unicodedata.normalize("NFC", name.encode(errors="replace").decode())
        name = posixpath.normpath("/" + name.replace("\\", "/").lstrip("/"))
        if any(part in _CLUTTER or part.startswith(".") for part in name.split("/")):
            return
        self._openers[name] = opener
        self._total_bytes += size
        if len(self._openers) > limits.MAX_SITE_SAVED_FILES or self._total_bytes > limits.MAX_SITE_BYTES:
            message = (
                f"An import reads at most {limits.MAX_SITE_SAVED_FILES:,} saved files and "
                f"{limits.format_size(limits.MAX_SITE_BYTES)}. Import one section at a time."
            )
            raise UnreadableInputError(message, code="site_too_large")


def _open_file(path: Path) -> IO[bytes]:
    return path.open("rb")


def _decode_name(member: ZipInfo) -> str:
    """Return a member's name. macOS writes names in UTF-8 without saying so."""
    if not member.flag_bits & _UTF8_FLAG:
        with suppress(UnicodeError):
            return member.filename.encode("cp437").decode()
    return member.filename
