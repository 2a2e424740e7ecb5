"""Add the old site's documents and images to the libraries, with the checks that an upload gets."""

import logging
import mimetypes
import re
from collections import defaultdict
from collections.abc import Iterator
from hashlib import sha1, sha256
from io import BytesIO
from itertools import islice
from pathlib import PurePosixPath
from typing import Any
from urllib.parse import unquote, urldefrag, urlsplit

from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.utils.module_loading import import_string
from django.utils.text import capfirst, slugify
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.log_actions import log
from wagtail.utils.file import hash_filelike

from cms.launch.site_import import selectors
from cms.launch.site_import.conversion.blocks import get_links
from cms.launch.site_import.conversion.parts import convert
from cms.launch.site_import.files import get_allowed_hosts
from cms.launch.site_import.old_urls import clean_title, get_query, has_origin, hash_key
from cms.launch.site_import.redirects import is_delivery_query
from cms.launch.site_import.sources.addresses import FILE_SUFFIX, get_host, remove_query
from cms.launch.site_import.sources.base import Failure, Resource, Source, report_too_large
from cms.launch.site_import.sources.downloader import Downloader
from cms.launch.site_import.sources.file_links import download_file, may_lead_to_files
from cms.media.uploads import ImageField
from cms.models import OldFile, OldPage, SiteImport
from governance.documents.attachments import get_ids_on_public_pages
from signpost.hidden_content.check import check_file
from signpost.hidden_content.visible_text import READERS
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.text import decode_html
from signpost.inputs.uploads import FileSizeValidator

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


class FileImporter:
    """Fetches each file once. A row for a file that failed is unsaved until the caller decides that it matters."""

    def __init__(self, site_import: SiteImport, source: Source, by: Any) -> None:
        self.site_import = site_import
        self.source = source
        self.source.file_hosts = get_allowed_hosts(site_import)
        self.by = by
        self._downloader = Downloader()
        self._seen: dict[str, OldFile] = {}

    def get(self, url: str, texts: list[str], *, is_image: bool = False) -> OldFile:
        key = hash_key(url, " image" if is_image else "")
        if key not in self._seen:
            old_file = self.site_import.files.filter(key=key).first()
            if old_file is None:
                old_file = OldFile(site_import=self.site_import, url=url, key=key, is_image=is_image)
            if not old_file.is_imported:
                self._import(old_file, texts)
            if old_file.error_code == "not_found" and _is_versioned(url):
                old_file = self.get(remove_query(url), texts, is_image=is_image)
            self._seen[key] = old_file
        return self._seen[key]

    def _import(self, old_file: OldFile, texts: list[str]) -> None:
        old_file.error = ""
        old_file.error_code = ""
        old_file.other_host = ""
        old_file.title = choose_title(texts, unquote(urlsplit(old_file.url).path))
        earlier = OldFile.objects.filter(key=old_file.key, error="").last() if has_origin(old_file.url) else None
        if earlier:
            old_file.redirects = earlier.redirects
            old_file.file_links = earlier.file_links

        result = self._fetch(old_file.url)
        try:
            if not isinstance(result, Failure):
                old_file.title = choose_title(texts, result.filename)
                self._store(old_file, result, texts)
            elif earlier and earlier.is_imported:
                _reuse(old_file, earlier)
            else:
                old_file.error = result.reason
                old_file.error_code = result.code
                old_file.other_host = result.other_host
                if result.page and may_lead_to_files(old_file.url, texts):
                    old_file.file_links = _read_file_links(self.site_import, result.page)
        except ValidationError as error:
            old_file.error = " ".join(error.messages)
            old_file.error_code = getattr(error, "code", None) or "invalid"

    def _fetch(self, url: str) -> Resource | Failure:
        result = self.source.get_file(url)
        is_saved_site = not self.site_import.is_from_web
        if is_saved_site and isinstance(result, Failure) and result.code == "not_found" and not self.source.is_own(url):
            return download_file(self._downloader, url, self.source.file_hosts)
        return result

    def _store(self, old_file: OldFile, resource: Resource, texts: list[str]) -> None:
        if not resource.content:
            raise ValidationError("The file is empty.", code="empty")
        old_file.file_links = []
        # A redirect to another host often has a signed URL, which is no use later.
        urls = [url for url in (resource.url, *resource.aliases) if get_host(url) == get_host(old_file.url)]
        old_file.aliases = [url for url in urls if url != old_file.url]
        old_file.sha256 = sha256(resource.content).hexdigest()

        copies = OldFile.objects.filter(sha256=old_file.sha256, is_image=old_file.is_image)
        if copy := copies.exclude(document=None, image=None).last():
            _reuse(old_file, copy)
        elif copies.filter(is_new=True).exists():
            raise ValidationError("It was imported before, and someone has since deleted it.", code="deleted")
        elif old_file.is_image:
            self._store_image(old_file, resource)
        else:
            self._store_document(old_file, resource, texts)

    def _store_image(self, old_file: OldFile, resource: Resource) -> None:
        upload = ImageField().clean(_make_upload(resource))
        old_file.image = Image(title=old_file.title, file=upload, uploaded_by_user=self.by)
        self._save(old_file, old_file.image)

    def _store_document(self, old_file: OldFile, resource: Resource, texts: list[str]) -> None:
        if public_copy := _find_public_document(resource.content):
            old_file.document = public_copy
            old_file.save()
            return
        upload = _make_upload(resource)
        FileSizeValidator(limits.MAX_DOCUMENT_BYTES)(upload)
        finding = check_file(str(upload.name), resource.content, label="The file")
        if finding and old_file.accepted_sha256 != old_file.sha256:
            raise ValidationError(str(finding), code=OldFile.HIDDEN_CONTENT)
        document = Document(title=old_file.title, file=upload, uploaded_by_user=self.by)
        document.clean()
        if needs_title(document.title, texts):
            document.title = _read_title(document.file_extension, resource.content) or document.title
            old_file.title = document.title
        old_file.document = document
        self._save(old_file, document)

    @transaction.atomic
    def _save(self, old_file: OldFile, item: Document | Image) -> None:
        item.file_size = item.file.size
        item.file_hash = hash_filelike(item.file)
        item.save()
        log(item, "wagtail.create", user=self.by)
        old_file.is_new = True
        old_file.save()


def _is_versioned(url: str) -> bool:
    """Return True for "/form.pdf?ver=3", but not where the query may say which file is meant."""
    query = get_query(url)
    return bool(query and FILE_SUFFIX.search(remove_query(url))) and is_delivery_query(query)


def _reuse(old_file: OldFile, copy: OldFile) -> None:
    old_file.document_id = copy.document_id
    old_file.image_id = copy.image_id
    old_file.save()


def _find_public_document(content: bytes) -> Document | None:
    """Find a copy that an editor uploaded. A link to one that is not public could reveal its title."""
    for document in Document.objects.filter(file_hash=sha1(content, usedforsecurity=False).hexdigest()):
        if document.pk in get_ids_on_public_pages(Document):
            return document
    return None


def _read_file_links(site_import: SiteImport, page: Resource) -> list[tuple[str, list[str]]]:
    """Return each URL on a download page that may be a file, with text to name it by. Raises ValidationError."""
    if len(page.content) > limits.MAX_SITE_PAGE_BYTES:
        failure = report_too_large(page.url, limits.MAX_SITE_PAGE_BYTES)
        raise ValidationError(failure.reason, code=failure.code)
    old_page = OldPage(site_import=site_import, url=page.url)
    old_page.html = decode_html(page.content, page.content_type)
    try:
        content = selectors.get_content(old_page)
    except UnreadableInputError as error:
        raise ValidationError(str(error), code=error.code) from error

    texts = defaultdict(list)
    for link in get_links(convert(content.body).parts):
        if may_lead_to_files(link.url, [link.text]):
            texts[urldefrag(link.url).url].append(link.text)
    if len(texts) == 1:
        # Its link often says only "Download".
        return [(url, [*names, content.title]) for url, names in texts.items()]
    return list(texts.items())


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


def _make_upload(resource: Resource) -> SimpleUploadedFile:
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


def _read_title(extension: str, data: bytes) -> str:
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
