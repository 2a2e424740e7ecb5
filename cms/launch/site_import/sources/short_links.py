"""Find the second address that Drupal (/node/4) and WordPress (/?p=4) give a page."""

from collections import defaultdict
from collections.abc import Iterator

from cms.launch.site_import.sources.addresses import get_host, get_key, resolve_url
from cms.launch.site_import.sources.base import Resource
from cms.launch.site_import.sources.markup import read_markup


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
