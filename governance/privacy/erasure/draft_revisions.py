"""Remove an erased circulated copy from the history of a draft that is still in use."""

from collections.abc import Collection
from typing import Any

from wagtail.models import Page

from governance.models import Pin
from governance.privacy import page_text
from governance.privacy.hiding.columns import ERASED
from governance.privacy.hiding.matching import normalize_text


def delete_uncleaned_drafts(copy: Pin, removed: Collection[str]) -> None:
    """Delete the revisions saved before the copy, and later ones that still have a removed paragraph."""
    page = Page.objects.get(pk=copy.edition.page_id).specific
    kept = {page.latest_revision_id, page.live_revision_id, *copy.edition.pins.values_list("revision", flat=True)}
    phrases = [normalize_text(paragraph).strip() for paragraph in removed]
    for revision in page.revisions.exclude(pk__in=kept - {None}):
        text = normalize_text(" ".join(page_text.read_revision(revision)))
        if revision.pk < copy.revision_id or any(phrase in text for phrase in phrases):
            revision.created_comments.update(revision_created=None)  # or they could be deleted with it
            revision.delete()
    if not page.live:  # its own row may still hold the first draft
        draft = page.latest_revision.as_object()
        for name in page.pinned_fields:
            setattr(page, name, getattr(draft, name))
        page.save()


def build_blank_content(copy: Pin) -> dict[str, Any]:
    """Return content for the copy's revision that has none of its text, but that the page's history can open."""
    page = Page.objects.get(pk=copy.edition.page_id).specific
    content: dict[str, Any] = page.latest_revision.content | dict.fromkeys(page.pinned_fields, "")
    return content | {"title": ERASED, "draft_title": ERASED, "slug": "erased", "url_path": "/erased/"}
