"""The check for hidden content, for a file of any type."""

import hashlib
import mimetypes
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import PurePath

from django.core.cache import cache
from django.utils.module_loading import import_string
from django.utils.text import get_text_list

CACHE_SECONDS = 60 * 60
# Older versions of Python do not know the media type of WebP.
PLAIN_EXTENSIONS = (".txt", ".csv", ".tsv", ".md", ".ics", ".webp")
PLAIN_MEDIA_TYPES = ("image/", "audio/", "video/")
# Given by name, because the libraries that they use are slow to import.
FINDERS = {
    (".docx", ".docm", ".dotx"): "signpost.word.reader.find_unprinted",
    (".xlsx", ".xlsm", ".xltx"): "signpost.hidden_content.excel.find_in_workbook",
    (".pptx", ".ppsx"): "signpost.hidden_content.powerpoint.find_in_presentation",
    (".pdf",): "signpost.hidden_content.pdf.find_in_pdf",
}


@dataclass(frozen=True, slots=True)
class Finding:
    """A file that someone must look at before it is published. `problem` continues a sentence about `label`."""

    label: str
    sha256: str
    problem: str

    def __str__(self) -> str:
        return f"{self.label} {self.problem}."


def check_file(name: str, data: bytes, *, label: str = "") -> Finding | None:
    """Return what is hidden in the file or why it cannot be checked, or None if it is clean."""
    extension = PurePath(name).suffix.lower()
    media_type = mimetypes.guess_type(name)[0] or ""
    if extension in PLAIN_EXTENSIONS or media_type.startswith(PLAIN_MEDIA_TYPES):
        return None
    sha256 = hashlib.sha256(data).hexdigest()
    problem = _describe_problem(extension, data, sha256)
    if not problem:
        return None
    return Finding(label or f"“{name}”", sha256, problem)


def _describe_problem(extension: str, data: bytes, sha256: str) -> str:
    find = _get_finder(extension)
    if find is None:
        return "is a type of file that cannot be checked for hidden content"
    found = cache.get_or_set(f"hidden-content:{sha256}{extension}", lambda: find(data), CACHE_SECONDS)
    if found is None:
        return "cannot be checked for hidden content, because it is too large, damaged or protected by a password"
    if found:
        return f"contains {get_text_list([*found], 'and')}"
    return ""


def _get_finder(extension: str) -> Callable[[bytes], list[str] | None] | None:
    for extensions, path in FINDERS.items():
        if extension in extensions:
            return import_string(path)
    return None
