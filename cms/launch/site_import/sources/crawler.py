"""Visit each page of a section or a list once."""

import posixpath
from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from urllib.parse import urlsplit

from cms.launch.site_import.sources import addresses, markup
from cms.launch.site_import.sources.base import Failure, Resource, report_page_limit
from cms.launch.site_import.sources.downloader import Downloader
from cms.launch.site_import.sources.markup import check_page_size
from cms.launch.site_import.sources.non_pages import is_data, is_print_url
from signpost.inputs import limits


class Crawler:
    """A queue of URLs. It stays within those that `is_allowed` accepts.

    It follows links only if `is_followed` is given. URLs that give no new page are added to `non_page_urls`.
    """

    def __init__(
        self,
        downloader: Downloader,
        is_allowed: Callable[[str], bool],
        is_followed: Callable[[str], bool] | None = None,
    ) -> None:
        self._downloader = downloader
        self._is_allowed = is_allowed
        self._is_followed = is_followed
        self.non_page_urls: list[str] = []
        self._chosen_urls: set[str] = set()
        self._failure_count = 0
        self._titles: set[str] = set()
        self._queue: deque[str] = deque()
        # URLs with a query go last, so that filters and calendars cannot use up the limits.
        # So do print copies, which are recognised by their original's title.
        self._late_queue: deque[str] = deque()
        self._queued_keys: set[str] = set()
        # The URLs that lead to each page, by its key. The page's own is first.
        self._page_urls: dict[str, list[str]] = {}
        self._keys_by_fingerprint: dict[tuple[str, str], str] = {}
        self._variant_counts: Counter[tuple[str, str]] = Counter()
        self._endless_paths: set[str] = set()

    def add_urls(self, urls: Iterable[str]) -> None:
        for url in filter(self._is_allowed, urls):
            if not addresses.FILE_SUFFIX.search(addresses.get_path(url)):
                self._enqueue(url)

    def add_chosen_urls(self, urls: Iterable[str]) -> None:
        """Queue URLs that an editor asked for. Each is requested, whatever it looks like."""
        for url in urls:
            self._chosen_urls.add(url)
            self._enqueue(url)

    def _enqueue(self, url: str) -> None:
        key = addresses.get_key(url)
        if key in self._queued_keys:
            return
        self._queued_keys.add(key)
        if "?" in key or is_print_url(url):
            self._late_queue.append(url)
        else:
            self._queue.append(url)

    def restore(self, earlier: Iterable[Resource | Failure]) -> None:
        """Count an earlier crawl's results towards the limit, and recognise its pages under other URLs."""
        for result in earlier:
            if isinstance(result, Failure):
                self._failure_count += 1
            else:
                found = markup.read_markup(result.content, result.content_type)
                self._record(self._identify(result, found), result, found)

    def crawl(self) -> Iterator[Resource | Failure]:
        while queue := self._queue or self._late_queue:
            url = queue.popleft()
            if addresses.get_key(url) in self._page_urls or addresses.get_path(url) in self._endless_paths:
                continue
            if len(self._page_urls) + self._failure_count >= limits.MAX_SITE_PAGES:
                yield report_page_limit(url)
                return
            if failure := self._downloader.check_limits(url):
                yield failure
                return
            # The URL may turn out to be a document, which is read later if a page's content links to it.
            result = self._downloader.download(url, max_bytes=limits.MAX_DOCUMENT_BYTES, is_allowed=self._is_allowed)
            if isinstance(result, Failure):
                self._failure_count += 1
                yield result
            elif url in self._chosen_urls and _is_home_page(result.url) and not _is_home_page(url):
                self._failure_count += 1
                yield report_home_redirect(url)
            elif is_page(result) and not is_data(result.content):
                yield from self.visit(result)
            else:
                self.non_page_urls.append(url)

    def visit(self, page: Resource) -> Iterator[Resource | Failure]:
        """Queue a page's links, and yield it unless it adds nothing to the pages already visited."""
        if failure := check_page_size(page.url, page.content):
            yield failure
            return
        found = markup.read_markup(page.content, page.content_type)
        path = addresses.get_path(page.url)
        key = self._identify(page, found)
        if key in self._page_urls:
            yield from self._add_aliases(page, self._page_urls[key])
            return
        if is_print_url(page.url) and found.titles & self._titles:
            self.non_page_urls += [page.url, *page.aliases]
            return

        if page.url not in self._chosen_urls:
            self._variant_counts[path, found.heading] += 1
        if self._is_followed and self._variant_counts[path, found.heading] > limits.MAX_SITE_PAGE_VARIANTS:
            self._endless_paths.add(path)
            reason = (
                f"It looks like a calendar or search results, so only {limits.MAX_SITE_PAGE_VARIANTS} versions "
                "were read. If they are separate pages, import from a sitemap."
            )
            yield Failure(page.url, reason, "too_many_variants")
            return

        self._record(key, page, found)
        if self._is_followed:
            self.add_urls(filter(self._is_followed, _get_links(page.url, found)))
        yield page

    def _identify(self, page: Resource, found: markup.Markup) -> str:
        """Return the key of the first page with this content."""
        canonical = addresses.resolve_url(page.url, found.canonical)
        # Canonical links are often wrong, so two pages are merged only if their text is the same too.
        fingerprint = (addresses.get_path(canonical), found.fingerprint)
        return self._keys_by_fingerprint.setdefault(fingerprint, addresses.get_key(page.url))

    def _record(self, key: str, page: Resource, found: markup.Markup) -> None:
        self._page_urls[key] = [page.url, *page.aliases]
        self._queued_keys.update(map(addresses.get_key, page.aliases))
        self._titles |= found.titles

    def _add_aliases(self, page: Resource, urls: list[str]) -> Iterator[Resource]:
        known = set(map(addresses.get_key, urls))
        new = []
        for url in (page.url, *page.aliases):
            key = addresses.get_key(url)
            if key in known:
                continue
            if addresses.remove_query(key) in known:
                self.non_page_urls.append(url)
            else:
                new.append(url)
        if new:
            urls.extend(new)
            yield replace(page, url=urls[0], aliases=tuple(urls[1:]))


def report_home_redirect(url: str) -> Failure:
    return Failure(url, "It redirects to the site's home page. Check the address.", "outside_section")


def _is_home_page(url: str) -> bool:
    return addresses.get_key(url) == addresses.get_host(url)


def is_page(resource: Resource) -> bool:
    if markup.is_html(resource.content):
        return True
    # Some download scripts label every file as HTML.
    is_binary = resource.content.startswith(b"%PDF") or b"\0" in resource.content[: markup.SNIFFED_BYTES]
    return "html" in resource.content_type.lower() and not is_binary


def find_section(page: Resource) -> str:
    """Return the path of the section that starts at this page."""
    path = addresses.get_path(page.url)
    if addresses.PAGE_SUFFIX.search(path):
        stem = posixpath.splitext(path)[0]
        links = _get_links(page.url, markup.read_markup(page.content, page.content_type))
        if any(addresses.get_path(link).startswith(f"{stem}/") for link in links):
            return stem
        path = posixpath.dirname(path).rstrip("/")
    if urlsplit(page.url).path.lower().endswith(".aspx"):
        # SharePoint keeps a section's own pages in a folder beside its subsections.
        return path.removesuffix("/pages")
    return path


def _get_links(url: str, found: markup.Markup) -> list[str]:
    base = addresses.resolve_url(url, found.base) or url
    return [addresses.resolve_url(base, link) for link in dict.fromkeys(found.links)]
