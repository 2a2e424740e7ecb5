"""Give an old file a title, and a name with the right extension."""

import logging
import mimetypes
import re
from collections.abc import Iterator
from io import BytesIO
from itertools import islice
from pathlib import PurePosixPath

from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils.module_loading import import_string
from django.utils.text import capfirst, slugify

from cms.launch.site_import.old_urls import clean_title
from cms.launch.site_import.sources.base import Resource
from signpost.hidden_content.visible_text import READERS

MAX_NAME_LENGTH = 70
MAX_TITLE_LENGTH = 100
OPENING_LINES = 3
_SCRIPT_EXTENSIONS = ("", "ashx", "asp", "aspx", "axd", "cfm", "do", "jsp", "php")
# A ZIP file holds the names of its members uncompressed.
_OFFICE_MEMBERS = {b"word/document.xml": "docx", b"xl/workbook.xml": "xlsx", b"ppt/presentation.xml": "pptx"}
_TYPE_AND_SIZE = re.compile(
    r"[(\[][^()\[\]]*(?:\b(?:pdf|docx?|word|xlsx?|opens in)\b|\d ?[km]b\b)[^()\[\]]*[)\]]", re.IGNORECASE
)
_INSTRUCTION = re.compile(
    r"^(?:(?:please|click|here to|here for|here|download|view|read|see|the|our|this)\b[ :]*)+| here\.?$", re.IGNORECASE
)
_VAGUE = re.compile(r"\S*|\w+ (?:version|file|document)|find out more|more \w+|.*\.(?:pdf|docx?|xlsx?)", re.IGNORECASE)
_FILLER = {"copy", "doc", "document", "download", "draft", "file", "final", "new", "pdf", "scan", "version", "web"}
# Left by the program that made the file, or part of a letterhead.
_NOT_A_TITLE = re.compile(
    r"^(?:microsoft|powerpoint|dear|page \d)\b|\b(?:untitled|template)\b|[_\\@]|\.\w{2,4}$|(?:council|[,;:])$",
    re.IGNORECASE,
)

logger = logging.getLogger(__name__)


def choose_title(link_texts: list[str], filename: str) -> str:
    """Prefer link text that is written as a title, then a descriptive file name, then text from within a sentence."""
    texts = _find_meaningful(link_texts)
    name = clean_title(re.sub(r"[-_+]", " ", PurePosixPath(filename).stem))
    candidates = [text for text in texts if text[0].isupper()]
    if _is_descriptive(name):
        candidates.append(name)
    candidates += [*texts, name or "Untitled file"]
    return str(capfirst(candidates[0]))


def needs_title(title: str, link_texts: list[str]) -> bool:
    """Return whether neither the title nor any link says what the file is."""
    return not _is_descriptive(title) and not _find_meaningful(link_texts)


def _is_descriptive(title: str) -> bool:
    words = set(re.findall(r"\b[^\W\d]{3,}\b", title.lower()))
    return len(words - _FILLER) > 1


def _find_meaningful(link_texts: list[str]) -> list[str]:
    texts = [_INSTRUCTION.sub("", clean_title(_TYPE_AND_SIZE.sub("", text))) for text in link_texts]
    return [text for text in texts if not _VAGUE.fullmatch(text)]


def make_upload(resource: Resource) -> SimpleUploadedFile:
    stem = slugify(PurePosixPath(resource.filename).stem)[:MAX_NAME_LENGTH] or "file"
    return SimpleUploadedFile(f"{stem}.{_choose_extension(resource)}", resource.content)


def _choose_extension(resource: Resource) -> str:
    """The extension decides how a file is checked and served, and a download's URL often has none."""
    if resource.content.startswith(b"%PDF"):
        return "pdf"
    given = slugify(PurePosixPath(resource.filename).suffix)
    if given not in _SCRIPT_EXTENSIONS and re.fullmatch(r"[a-z]\w{1,3}", given):
        return given
    for member, extension in _OFFICE_MEMBERS.items():
        if resource.content.startswith(b"PK") and member in resource.content:
            return extension
    media_type = resource.content_type.partition(";")[0].strip()
    return (mimetypes.guess_extension(media_type) or ".bin").removeprefix(".")


def read_title(extension: str, data: bytes) -> str:
    """Return a PDF's title property, or else a visible opening line, or "" if none reads as a title."""
    if extension not in READERS:
        return ""
    try:
        for candidate in _iter_candidates(extension, data):
            title = " ".join(candidate.split()).removesuffix(".")
            is_line = len(title) <= MAX_TITLE_LENGTH and title.isprintable() and not title[:1].islower()
            if is_line and _is_descriptive(title) and not _NOT_A_TITLE.search(title):
                return title
    except Exception as error:  # noqa: BLE001 (the libraries raise many built-in exceptions for a damaged file)
        logger.info("A file's title could not be read: %s", type(error).__name__)
    return ""


def _iter_candidates(extension: str, data: bytes) -> Iterator[str]:
    if extension == "pdf":
        from pypdf import PdfReader  # noqa: PLC0415 (slow to import)

        if metadata := PdfReader(BytesIO(data), strict=False).metadata:
            yield str(metadata.title or "")
    parts = import_string(READERS[extension])(data)
    lines = (line for part in parts for line in part.splitlines() if line.strip())
    yield from islice(lines, OPENING_LINES)
