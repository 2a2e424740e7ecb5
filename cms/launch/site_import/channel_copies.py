"""Import a page once when the old site shows it in several channels, each with its own menus."""

from collections import defaultdict
from collections.abc import Hashable
from contextlib import suppress

from cms.launch.site_import import selectors
from cms.launch.site_import.sources.addresses import get_key_without_channels
from cms.models import OldPage, SiteImport
from signpost.pages.old_urls import OldUrl


def merge_channel_copies(site_import: SiteImport) -> None:
    """Turn a page into an alias of one that has the same content, if their URLs differ only by channel."""
    groups = defaultdict(list)
    for old_page in site_import.pages.filter(error="").defer("compressed_html"):
        # Without an ID these are landing pages, whose menus may be their only content.
        if OldUrl.parse(old_page.url).parameters:
            groups[get_key_without_channels(old_page.url)].append(old_page)
    for group in groups.values():
        if len(group) > 1:
            _merge(group)


def _merge(old_pages: list[OldPage]) -> None:
    originals: dict[Hashable, OldPage] = {}
    for old_page in sorted(old_pages, key=_is_decided, reverse=True):
        fingerprint = _get_fingerprint(old_page)
        if fingerprint is None:
            continue
        original = originals.setdefault(fingerprint, old_page)
        if original != old_page and not _is_decided(old_page):
            original.aliases += [old_page.url, *old_page.aliases]
            original.save(update_fields=["aliases"])
            old_page.delete()


def _is_decided(old_page: OldPage) -> bool:
    """Return whether the page has already been imported, redirected or skipped."""
    return bool(old_page.page_id) or not old_page.is_to_import


def _get_fingerprint(old_page: OldPage) -> Hashable | None:
    """Return None if there is no text to compare. A page that cannot be read is reported when it is described."""
    with suppress(Exception):
        content = selectors.get_content(old_page)
        words = content.body.get_text(" ").split()
        urls = [str(tag.get("href") or tag.get("src")) for tag in content.body.select("[href], [src]")]
        if words:
            return content.title, tuple(words), tuple(map(get_key_without_channels, urls))
    return None
