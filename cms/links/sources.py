"""Read the links in published pages, shared contacts and the footer."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from html import unescape
from typing import Any

from django.db.models import Model
from django.utils.html import strip_tags
from wagtail.fields import RichTextField
from wagtail.models import Page
from wagtail.rich_text.rewriters import extract_attrs

from cms.models import FooterSettings
from governance.core.redaction.permissions import restricted_pages
from governance.documents.pages import GovernedPage
from localoffer.listings.link_checker import links_in_blocks
from localoffer.models import SharedContact
from signpost.blocks.link_targets import split_own_url
from signpost.blocks.raw_data import iter_strings
from signpost.pages.base import get_rich_fields

_ANCHOR = re.compile(r"<a( [^>]*)>(.*?)</a>", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Link:
    """A link, which has one of `url`, `page_id` and `document_id`."""

    text: str = ""
    url: str = ""
    page_id: int | None = None
    document_id: int | None = None


@dataclass(frozen=True, slots=True)
class Source:
    record: Model
    title: str
    links: list[Link]


def iter_sources() -> Iterator[Source]:
    """Leave out exempt and redacted documents, whose links must be neither shown nor requested."""
    pages = Page.objects.live().filter(alias_of=None).exclude(pk__in=restricted_pages())
    for page in pages.order_by("path").specific():
        yield Source(page, page.title, list(dict.fromkeys(_read_page(page))))
    for contact in SharedContact.objects.exclude(url=""):
        yield Source(contact, f"{contact.name} (shared contact)", [Link("Website", contact.url)])
    for footer in FooterSettings.objects.all():
        yield Source(footer, "Footer links", list(_read_footer(footer)))


def get_external_urls() -> set[str]:
    urls = {link.url for source in iter_sources() for link in source.links}
    return {url for url in urls if url and split_own_url(url) is None}


def _read_page(page: Page) -> Iterator[Link]:
    # A snapshot has its own copy of each attachment.
    ignored = "attachment" if isinstance(page, GovernedPage) else "editor_note"
    for field in get_rich_fields(page):
        value = getattr(page, field.name)
        if isinstance(field, RichTextField):
            yield from _read_block({"type": "paragraph", "value": value})
            continue
        for block in value.raw_data:
            if block["type"] != ignored:
                yield from _read_block(block)


def _read_block(block: dict[str, Any]) -> Iterator[Link]:
    if block["type"] == "attachment":
        yield Link("Document block", document_id=block["value"])
    for html in iter_strings(block["value"]):
        for attributes, content in _ANCHOR.findall(html):
            yield _read_anchor(extract_attrs(attributes), unescape(strip_tags(content)))
        for url in sorted(links_in_blocks(_ANCHOR.sub(" ", html))):
            yield Link(url=url)


def _read_anchor(attributes: dict[str, str], text: str) -> Link:
    match attributes:
        case {"linktype": "page", "id": pk} if pk.isdecimal():
            return Link(text, page_id=int(pk))
        case {"linktype": "document", "id": pk} if pk.isdecimal():
            return Link(text, document_id=int(pk))
    # Wagtail's editor escapes apostrophes, but its attribute reader does not restore them.
    return Link(text, attributes.get("href", "").replace("&#x27;", "'").replace("&#39;", "'"))


def _read_footer(footer: FooterSettings) -> Iterator[Link]:
    for block in footer.links.raw_data:
        value = block["value"]
        yield Link(value.get("text") or "", value.get("url", ""), page_id=value.get("page"))
