"""Read the text of Wagtail's pages and revisions, which the governance tables hold only once a snapshot is taken."""

import html
import json
import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.contrib.contenttypes.models import ContentType
from django.db.models import CharField, TextField
from wagtail.fields import StreamField
from wagtail.models import Page, Revision

from governance.privacy.hiding.matching import split_paragraphs

# Fields and block keys that Wagtail generates.
_GENERATED = ("path", "url_path", "slug", "id", "type")
_LINK_URL = re.compile(r'href="([^"]+)"')


@dataclass(frozen=True, slots=True)
class PageVersion:
    page_id: int
    title: str
    is_current: bool
    saved_at: datetime | None
    paragraphs: list[str]
    # The revision, or None for the page's own row.
    revision_id: int | None = None


def iter_versions(page_ids: Collection[int] | None = None) -> Iterator[PageVersion]:
    """Yield every revision of each page, newest first, and then the page's own row, whose text may be in none."""
    pages = Page.objects.all() if page_ids is None else Page.objects.filter(pk__in=page_ids)
    for page in pages.specific().iterator():
        for revision in page.revisions.order_by("-pk").iterator(chunk_size=20):
            is_current = revision.pk in (page.latest_revision_id, page.live_revision_id)
            paragraphs = read_revision(revision)
            yield PageVersion(page.pk, page.draft_title, is_current, revision.created_at, paragraphs, revision.pk)
        content = {field.name: field.value_to_string(page) for field in _get_text_fields(type(page))}
        is_current = page.live or page.latest_revision_id is None
        saved_at = page.last_published_at or page.latest_revision_created_at
        yield PageVersion(page.pk, page.draft_title, is_current, saved_at, _read_content(type(page), content))


def read_revision(revision: Revision) -> list[str]:
    """Return the revision's paragraphs as plain text, including those in blocks that the page no longer offers."""
    model = ContentType.objects.get_for_id(revision.content_type_id).model_class()
    return _read_content(model or Page, revision.content)


def _get_text_fields(model: Any) -> Iterator[Any]:
    for field in model._meta.concrete_fields:
        if isinstance(field, CharField | TextField | StreamField) and field.name not in _GENERATED:
            yield field


def _read_content(model: Any, content: Mapping[str, Any]) -> list[str]:
    paragraphs: list[str] = []
    for field in _get_text_fields(model):
        value = content.get(field.name)
        if isinstance(field, StreamField) and isinstance(value, str):
            with suppress(ValueError):
                value = json.loads(value)
        paragraphs += iter_paragraphs(value)
    return paragraphs


def iter_paragraphs(value: Any) -> Iterator[str]:
    """Yield the plain text and the links' URLs in a JSON value."""
    if isinstance(value, str):
        for text in (*split_paragraphs(value), *_LINK_URL.findall(value)):
            yield html.unescape(text)
    elif isinstance(value, list):
        for item in value:
            yield from iter_paragraphs(item)
    elif isinstance(value, dict):
        for key, item in value.items():
            if key not in _GENERATED:
                yield from iter_paragraphs(item)
