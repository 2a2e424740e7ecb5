"""Redirect the public URLs that change when an unpublished page is renamed or moved.

Wagtail does this only for a live page. Its "always" setting would also record the slugs of drafts.
"""

from copy import copy
from typing import Any

from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page, PageLogEntry
from wagtail.signals import page_slug_changed, post_page_move


def connect() -> None:
    page_slug_changed.connect(_on_slug_changed)
    post_page_move.connect(_on_moved)


def _on_slug_changed(instance: Page, instance_before: Page, **kwargs: Any) -> None:
    if not instance_before.live:
        _redirect_public_urls(instance, instance_before.url_path)


def _on_moved(instance: Page, url_path_before: str, **kwargs: Any) -> None:
    if not instance.live:
        _redirect_public_urls(instance, url_path_before)


def _redirect_public_urls(page: Page, old_url_path: str) -> None:
    pages = list(page.get_descendants().live().defer_streamfields().specific())
    if _was_public_at_old_url(page):
        pages.append(page.specific)
    for moved in pages:
        _add_redirect(moved, old_url_path + moved.url_path.removeprefix(page.url_path))


def _was_public_at_old_url(page: Page) -> bool:
    """Return whether the page has been unpublished, and this is the first change to its URL since then."""
    entries = PageLogEntry.objects.filter(page=page, action__startswith="wagtail.unpublish")
    unpublished = entries.order_by("timestamp").last()
    if unpublished is None:
        return False
    redirects = Redirect.objects.filter(redirect_page=page, automatically_created=True)
    return not redirects.filter(created_at__gt=unpublished.timestamp).exists()


def _add_redirect(page: Page, old_url_path: str) -> None:
    before = copy(page)
    before.url_path = old_url_path
    old_url_parts = before.get_url_parts()
    if old_url_parts is None or old_url_parts == page.get_url_parts():
        return
    site_id, _, path = old_url_parts
    source = {"old_path": Redirect.normalise_path(path), "site_id": site_id}
    # An editor's own redirect stays.
    Redirect.objects.filter(**source, automatically_created=True).delete()
    Redirect.objects.get_or_create(**source, defaults={"redirect_page": page, "automatically_created": True})
