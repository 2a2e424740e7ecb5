"""Store the old pages, match them with earlier imports, and describe them for review.

A page is stored once when the old site shows it in several channels, or gives it a second address, as Drupal
(/node/4) and WordPress (/?p=4) do.
"""

import logging
import re
import time
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator
from contextlib import contextmanager, suppress
from urllib.parse import unquote, urlsplit

from django.core.exceptions import ValidationError
from django.db import Error as DatabaseError

from cms.launch.site_import import selectors, stored_copies
from cms.launch.site_import.extraction.content import Content
from cms.launch.site_import.extraction.repetition import find_repeated
from cms.launch.site_import.old_urls import clean_title, has_origin, hash_key
from cms.launch.site_import.progress import CancelledError, Progress
from cms.launch.site_import.review import linked_pages
from cms.launch.site_import.review.nearest import PageSuggester
from cms.launch.site_import.sources.addresses import get_host, get_key, get_key_without_channels, resolve_url
from cms.launch.site_import.sources.base import Failure, Resource, Source
from cms.launch.site_import.sources.markup import read_markup
from cms.launch.site_import.sources.web import WebSource
from cms.models import OldPage, SiteImport
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.text import decode_html
from signpost.pages.old_urls import OldUrl
from signpost.transactions import delete_in_batches

_SET_BY_READING = (
    "repeated",
    "has_copy",
    "area",
    "remove",
    "added_urls",
    "non_page_urls",
    "bytes_read",
    "seconds_reading",
)
_SET_BY_DESCRIBING = ("title", "word_count", "updated_on", "links", "topic", "suggestion", "error", "error_code")
_INHERITED = ("title", "redirects", *OldPage.SHARED_FIELDS)
_TITLE = re.compile(r"<title\b[^<>]*>([^<]*)", re.IGNORECASE)

logger = logging.getLogger(__name__)


def store_pages(site_import: SiteImport, progress: Progress) -> None:
    """Raises UnreadableInputError if no page can be read."""
    delete_in_batches(site_import.pages.all())  # left by an interrupted attempt
    if site_import.is_from_web:
        with _open_within_limits(site_import, progress) as website:
            _store_source(site_import, website, progress)
    else:
        _store_source(site_import, stored_copies.open_source(site_import), progress)

    if not site_import.pages.filter(error="").exists():
        reason = site_import.pages.values_list("error", flat=True).first() or ""
        raise UnreadableInputError(f"No pages could be read. {reason}".strip(), code="no_pages")
    earlier_imports = SiteImport.objects.filter(source=site_import.source, pk__lt=site_import.pk)
    if earlier := earlier_imports.exclude(added_urls=[]).first():
        site_import.added_urls = earlier.added_urls
    _finish_storing(site_import)
    store_added_pages(site_import, progress)


def store_added_pages(site_import: SiteImport, progress: Progress) -> None:
    """Store the linked pages that the editor has ticked, keeping the pages that are already stored."""
    urls = linked_pages.get_unread_urls(site_import)
    if not urls:
        return
    with _open_within_limits(site_import, progress) as website:
        _store_results(site_import, website.iter_added_pages(urls, _iter_stored(site_import)), progress)
    _finish_storing(site_import)


@contextmanager
def _open_within_limits(site_import: SiteImport, progress: Progress) -> Iterator[WebSource]:
    """Give each round of reading only the time and size that the earlier rounds left."""
    website = stored_copies.open_website(site_import, progress.wait)
    website.downloader.add_earlier_use(size=site_import.bytes_read, seconds=site_import.seconds_reading)
    started = time.monotonic()
    yield website
    site_import.seconds_reading += time.monotonic() - started
    site_import.bytes_read = website.downloader.total_bytes
    site_import.non_page_urls += website.non_page_urls


def _finish_storing(site_import: SiteImport) -> None:
    _merge_channel_copies(site_import)
    stored = site_import.pages.filter(error="")
    site_import.repeated = sorted(find_repeated(page.html for page in stored))
    site_import.has_copy = True
    site_import.save(update_fields=_SET_BY_READING)


def _iter_stored(site_import: SiteImport) -> Iterator[Resource | Failure]:
    for old_page in site_import.pages.all():
        if html := old_page.html:
            yield Resource(old_page.url, html.encode(), "text/html; charset=utf-8", aliases=tuple(old_page.aliases))
        else:
            yield Failure(old_page.url, old_page.error, old_page.error_code)


def _store_source(site_import: SiteImport, source: Source, progress: Progress) -> None:
    _store_results(site_import, source.iter_pages(), progress)
    for pk, url, aliases in list(site_import.pages.values_list("pk", "url", "aliases")):
        if updated_on := source.get_sitemap_date([url, *aliases]):
            site_import.pages.filter(pk=pk).update(updated_on=updated_on)


def _store_results(site_import: SiteImport, results: Iterable[Resource | Failure], progress: Progress) -> None:
    progress.start(0)
    short_links = ShortLinks()
    earlier_urls = set()
    for earlier in _iter_stored(site_import):
        if isinstance(earlier, Resource):
            short_links.add_page(earlier)
            earlier_urls.add(earlier.url)

    stored_ids: dict[str, int] = {}
    for result in results:
        if isinstance(result, Failure):
            site_import.pages.create(url=result.url, error=result.reason, error_code=result.code)
        elif result.url in earlier_urls:
            site_import.pages.filter(url=result.url).update(aliases=list(result.aliases))
        else:
            stored_ids[result.url] = _store_page(site_import, result, stored_ids.get(result.url))
            short_links.add_page(result)
        progress.advance()
    for url, short_link in short_links.iter_aliases():
        if url in stored_ids:
            old_page = OldPage.objects.only("aliases").get(pk=stored_ids[url])
            old_page.aliases.append(short_link)
            old_page.save(update_fields=["aliases"])


def _store_page(site_import: SiteImport, resource: Resource, pk: int | None) -> int:
    """`pk` is given when a page comes again with more aliases."""
    html = decode_html(resource.content, resource.content_type)
    keys = [_identify(url, html) for url in (resource.url, *resource.aliases)]
    old_page = OldPage(pk=pk, site_import=site_import, url=resource.url, key=keys[0], aliases=list(resource.aliases))
    old_page.html = html
    old_page.needs_decision = True
    old_page.title = clean_title(unquote(urlsplit(resource.url).path)) or "/"

    matches = OldPage.objects.filter(key__in=keys).exclude(site_import=site_import).select_related("site_import")
    if earlier := matches.filter(key=old_page.key).last() or matches.last():
        old_page.key = earlier.key
        for name in _INHERITED:
            setattr(old_page, name, getattr(earlier, name))
        site_import.area = site_import.area or earlier.site_import.area
        site_import.remove = site_import.remove or earlier.site_import.remove
        old_page.skip_if_deleted()
    elif unread := OldPage.objects.filter(url=resource.url, key="").exclude(redirects={}).first():
        old_page.redirects = unread.redirects
    old_page.save()
    return int(old_page.pk)


def _identify(url: str, html: str) -> str:
    """Two saved sites with no known host may both have an index.html, so use the title to tell them apart."""
    if has_origin(url):
        return hash_key(url)
    title = _TITLE.search(html)
    return hash_key(url, clean_title(title[1]) if title else "")


def describe_pages(site_import: SiteImport, progress: Progress) -> None:
    """Give each page its title, its length, its topic and any similar page that this site already has."""
    old_pages = selectors.get_read_pages(site_import)
    suggester = PageSuggester()
    progress.start(len(old_pages))
    for old_page in old_pages:
        with record_failure(old_page):
            content = read_content(old_page)
            suggester.suggest(old_page, content)
            old_page.save(update_fields=_SET_BY_DESCRIBING)
        progress.advance()


def read_content(old_page: OldPage) -> Content:
    """Extract the content, and set the page's title, length, date and links without saving them."""
    content = selectors.get_content(old_page)
    old_page.title = clean_title(content.title) or old_page.title
    old_page.word_count = len(content.body.get_text(" ").split())
    old_page.updated_on = content.updated_on or old_page.updated_on
    old_page.links = linked_pages.collect_links(content, old_page.url)
    return content


@contextmanager
def record_failure(old_page: OldPage) -> Iterator[None]:
    """Save the reason that work on one page failed, so that the other pages can go on."""
    old_page.error = ""
    old_page.error_code = ""
    try:
        yield
    except (CancelledError, DatabaseError, OSError):
        raise  # not this page's fault
    except ValidationError as error:
        _save_failure(old_page, " ".join(error.messages), getattr(error, "code", None) or "invalid")
    except UnreadableInputError as error:
        _save_failure(old_page, str(error), error.code)
    except Exception:
        logger.exception("Old page %s could not be converted.", old_page.pk)
        _save_failure(old_page, "This page could not be converted. Copy it by hand.", "not_converted")


def _save_failure(old_page: OldPage, reason: str, code: str) -> None:
    OldPage.objects.filter(pk=old_page.pk).update(error=reason, error_code=code)
    old_page.refresh_from_db()  # forget anything that was rolled back


def _merge_channel_copies(site_import: SiteImport) -> None:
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


class ShortLinks:
    """A short link can be trusted only once every page is read, because a theme may give them all the same one."""

    def __init__(self) -> None:
        self._links: dict[str, str] = {}
        self._claimants: dict[str, set[str]] = defaultdict(set)
        self._known_keys: set[str] = set()

    def add_page(self, page: Resource) -> None:
        self._known_keys.update(map(get_key, (page.url, *page.aliases)))
        if b"shortlink" not in page.content:
            return
        link = resolve_url(page.url, read_markup(page.content, page.content_type).short_link)
        host = get_host(page.url)
        is_home_page = get_key(link) == host
        if get_host(link) == host and not is_home_page:
            self._links[page.url] = link
            self._claimants[get_key(link)].add(page.url)

    def iter_aliases(self) -> Iterator[tuple[str, str]]:
        """Yield the URL and short link of each page that is alone in claiming it."""
        for url, link in self._links.items():
            key = get_key(link)
            if len(self._claimants[key]) == 1 and key not in self._known_keys:
                yield url, link
