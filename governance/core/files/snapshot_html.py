"""Move images out of a document's HTML when it is snapshotted, and put them back when it is shown.

Blocks render their images as data URLs. A snapshot stores each image as a file and leaves a placeholder that holds the
file's hash and the alt text. The alt text is stored as text, not as an attribute, so that redaction, search and the
comparison of versions all cover it.
"""

import hashlib
import html
import re
from base64 import b64decode, b64encode
from collections.abc import Callable

from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils.html import format_html, strip_tags
from django.utils.safestring import SafeString, mark_safe

from governance.core.files import storage
from governance.models import Pin, PinnedFile
from governance.models.hiding.reader import is_file_withheld, stored_value
from signpost.blocks.stream import MIN_HEADINGS_FOR_CONTENTS, Heading
from signpost.exports.direction import add_directions

EXTENSIONS = {"image/png": "png", "image/jpeg": "jpg"}

_IMG = re.compile(r"<img\b[^>]*>")
_DATA_URL = re.compile(r"data:(image/png|image/jpeg);base64,(.+)")
_PLACEHOLDER = re.compile(r'<span data-image="([0-9a-f]{64})" class="([^"]*)">(?:Image: )?(.*?)</span>', re.DOTALL)
_TABLE = re.compile(r'(<div class="scrolls"[^>]*>\s*)?<table>.*?</table>', re.DOTALL)
# A snapshot starts with the summary's paragraphs, a blank line apart. Without a summary, it starts with a line break.
_SUMMARY = re.compile(r'(<p( dir="rtl")?>.*?</p>(\n\n(?=<p>))?)*')
_HEADING = re.compile(r'<h2( dir="rtl")?>(.*?)</h2>', re.DOTALL)


def data_url(media_type: str, data: bytes) -> str:
    return f"data:{media_type};base64,{b64encode(data).decode()}"


def extract_images(markup: str) -> tuple[str, dict[str, bytes]]:
    """Return the HTML with a placeholder for each embedded image, and the images by file name."""
    images = {}

    def extract(match: re.Match[str]) -> str:
        attributes = BeautifulSoup(match[0], "html.parser").find_all("img")[0].attrs
        embedded = _DATA_URL.fullmatch(str(attributes.get("src", "")))
        if embedded is None:
            return ""
        data = b64decode(embedded[2])
        sha256 = hashlib.sha256(data).hexdigest()
        images[f"image-{sha256[:12]}.{EXTENSIONS[embedded[1]]}"] = data
        classes = " ".join(attributes.get("class", ()))
        alt = attributes.get("alt", "")
        return format_html('<span data-image="{}" class="{}">Image: {}</span>', sha256, classes, alt)

    return _IMG.sub(extract, markup), images


def insert_images(markup: str, sources: dict[str, str]) -> SafeString:
    """Replace the placeholders in sanitised HTML with images. `sources` maps each available hash to a URL."""

    def insert(match: re.Match[str]) -> str:
        if match[1] not in sources:
            return "This image is not available."
        return format_html('<img src="{}" class="{}" alt="{}">', sources[match[1]], match[2], html.unescape(match[3]))

    markup = _PLACEHOLDER.sub(insert, _wrap_tables(markup))
    return mark_safe(add_directions(markup))  # noqa: S308 (sanitised before it was stored)


def _wrap_tables(markup: str) -> str:
    """Let a wide table scroll on a phone, instead of widening the page."""
    return _TABLE.sub(
        lambda table: table[0] if table[1] else f'<div class="scrolls" tabindex="0">{table[0]}</div>', markup
    )


def with_images(pin: Pin, get_url: Callable[[PinnedFile], str]) -> SafeString:
    """Return a snapshot's HTML with its images, other than any that are redacted or erased."""
    hashes = _image_hashes(pin.html)
    files = [file for file in pin.files.all() if file.sha256 in hashes] if hashes else []
    available = (file for file in files if not is_file_withheld(file) and storage.is_intact(file.sha256))
    return insert_images(pin.html, {file.sha256: get_url(file) for file in available})


def with_linked_images(pin: Pin) -> SafeString:
    """Return the HTML for a public page. The image URLs answer only while the public may read the snapshot."""

    def get_url(file: PinnedFile) -> str:
        edition = pin.edition
        return reverse("governance:edition-file", args=[edition.document.slug, edition.slug, file.sha256, file.name])

    return with_images(pin, get_url)


def with_embedded_images(pin: Pin) -> SafeString:
    """Return self-contained HTML for print and for the admin, with accordions open."""
    markup = with_images(pin, lambda file: data_url(file.media_type, storage.path(file.sha256).read_bytes()))
    return mark_safe(re.sub(r"<details\b", "<details open", markup))  # noqa: S308 (as above)


def list_attachments(pin: Pin) -> list[PinnedFile]:
    """Return the snapshot's files other than the images shown in its text."""
    images = _image_hashes(stored_value(pin, "html"))  # including any that are hidden from this reader
    return [file for file in pin.files.all() if file.sha256 not in images or f"#file-{file.sha256}" in pin.html]


def mark_summary(markup: str) -> str:
    """Put the summary in an element of its own, because a snapshot's HTML does not set it apart from the body."""
    return _SUMMARY.sub(r'<div class="summary">\g<0></div>', markup, count=1)


def with_contents(markup: str) -> tuple[SafeString, list[Heading]]:
    """Return sanitised HTML with an anchor on each heading, and its contents list. A short text gets neither."""
    entries: list[Heading] = []

    def add_anchor(match: re.Match[str]) -> str:
        entries.append(Heading(html.unescape(strip_tags(match[2])), f"section-{len(entries) + 1}"))
        return f'<h2 id="{entries[-1].anchor}"{match[1] or ""}>{match[2]}</h2>'

    if len(_HEADING.findall(markup)) >= MIN_HEADINGS_FOR_CONTENTS:
        markup = _HEADING.sub(add_anchor, markup)
    return mark_safe(markup), entries  # noqa: S308 (as above)


def _image_hashes(markup: str) -> set[str]:
    return {match[1] for match in _PLACEHOLDER.finditer(markup)}
