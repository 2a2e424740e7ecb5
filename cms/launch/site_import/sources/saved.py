"""Read a website that was saved to a folder or ZIP file. This never uses the network."""

import html
import mimetypes
import posixpath
import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from urllib.parse import unquote

from cms.launch.site_import.sources import addresses, base, markup, non_pages
from cms.launch.site_import.sources.base import Failure, Resource, Source
from cms.launch.site_import.sources.markup import check_page_size
from cms.launch.site_import.sources.saved_files import READ_ERRORS, SavedFiles
from cms.launch.site_import.sources.saved_urls import find_urls
from cms.launch.site_import.sources.sitemaps import read_sitemap
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.text import decode_html

_LINK_ATTRIBUTE = re.compile(r"""(\s(?:href|src)\s*=\s*)("[^"<>]*"|'[^'<>]*')""", re.IGNORECASE)
_SITEMAP_NAME = re.compile(r"sitemap[^/]*\.xml(\.gz)?$", re.IGNORECASE)
_HTML_SUFFIXES = (".html", ".htm")
_WEB_ARCHIVES = (".mht", ".mhtml", ".webarchive")
_SAVE_ADVICE = 'Save pages as "Webpage, Complete".'


class SavedSource(Source):
    def __init__(self, path: Path, *, folder_url: str = "") -> None:
        self._files = SavedFiles(path)
        self._names = {name.lower(): name for name in self._files.names}
        self._page_names = sorted(filter(self._is_page, self._files.names), key=addresses.remove_index_page)
        self._markup: dict[str, markup.Markup] = {}
        for name in self._page_names[: limits.MAX_SITE_PAGES]:
            self._markup[name] = markup.read_markup(self._peek(name, limits.MAX_SITE_PAGE_BYTES))
        if not self._markup:
            raise UnreadableInputError(f"There are no web pages among these files. {_SAVE_ADVICE}", code="no_pages")

        self._sitemap_dates = {}
        self._listed = list(self._read_sitemaps())
        self._urls, self._aliases = find_urls(
            self._files.names, self._markup, self._listed, may_be_wrapped=self._files.is_zip, folder_url=folder_url
        )
        self.host = Counter(map(addresses.get_host, self._urls.values())).most_common(1)[0][0]
        self._names_by_key = {
            addresses.get_key(url): name for name, url in (*self._urls.items(), *self._aliases.items())
        }
        self._names_by_url = addresses.UrlMap((url, name) for name, url in self._urls.items())

    def iter_pages(self) -> Iterator[Resource | Failure]:
        redirects = self._find_redirects()
        aliases = defaultdict(list)
        for name, target in redirects.items():
            aliases[self._urls[target]].append(self._urls[name])
        for name, alias in self._aliases.items():
            aliases[self._urls[name]].append(alias)

        first_names: dict[str, str] = {}
        for name, found in self._markup.items():
            if name in redirects or self._is_copy(name):
                continue
            first = first_names.setdefault(addresses.get_key(self._urls[name]), name)
            if first == name:
                yield self._read_page(name, tuple(aliases[self._urls[name]]))
            elif found.fingerprint != self._markup[first].fingerprint:
                yield Failure(self._urls[name], f"{name} was not read, because {first} has its address.", "duplicate")
        yield from self._report_unread()

    def get_file(self, url: str) -> Resource | Failure:
        name = self._find_by_url(url)
        if name is None:
            return Failure(url, "It is not among the saved files.", "not_found")
        content = self._read(name, url, limits.MAX_DOCUMENT_BYTES)
        if isinstance(content, Failure):
            return content
        is_feed = name.lower().endswith(_HTML_SUFFIXES) and non_pages.is_data(content)
        if name in self._markup or is_feed or markup.is_html(content):
            return base.report_not_a_file(url)
        filename = unquote(posixpath.basename(addresses.remove_query(self._urls[name])))
        return Resource(self._urls[name], content, mimetypes.guess_type(filename)[0] or "", filename)

    def _is_page(self, name: str) -> bool:
        lowered = name.lower()
        if addresses.FILE_SUFFIX.search(name) or lowered.endswith((".orig", ".bak")):
            return False
        # A browser saves a page's frames in a folder beside it.
        owner, separator, _ = lowered.partition("_files/")
        if separator and (f"{owner}.html" in self._names or f"{owner}.htm" in self._names):
            return False
        start = self._peek(name, markup.SNIFFED_BYTES)
        if start.startswith(b"%PDF") or b"Local index - HTTrack" in start or non_pages.is_data(start):
            return False
        return lowered.endswith(_HTML_SUFFIXES) or markup.is_html(start)

    def _is_copy(self, name: str) -> bool:
        """Return whether a page is another's print copy, or differs from it only by a query that changes nothing."""
        if non_pages.is_print_url(self._urls[name]) and self._markup[name].titles & self._original_titles:
            return True
        key, _, query = addresses.get_key(self._urls[name]).partition("?")
        original = self._markup.get(self._names_by_key.get(key, ""))
        return bool(query and original and original.fingerprint == self._markup[name].fingerprint)

    @cached_property
    def _original_titles(self) -> set[str]:
        titles: set[str] = set()
        for name, found in self._markup.items():
            if not non_pages.is_print_url(self._urls[name]):
                titles |= found.titles
        return titles

    def _read_sitemaps(self) -> Iterator[str]:
        names = list(filter(_SITEMAP_NAME.search, self._files.names))
        for name in names[: limits.MAX_SITEMAPS]:
            sitemap = read_sitemap(self._peek(name, limits.MAX_SITEMAP_BYTES))
            if sitemap and not sitemap.is_index:
                self._sitemap_dates |= {addresses.get_key(url): day for url, day in sitemap.dates.items()}
                yield from sitemap.urls

    def _find_redirects(self) -> dict[str, str]:
        """Return the pages that only redirect to another saved page, with their targets."""
        redirects = {}
        for name, found in self._markup.items():
            if found.redirect:
                url = addresses.resolve_url(self._urls[name], found.redirect)
                target = self._find_by_link(name, found.redirect) or self._find_by_url(url)
                if target and target in self._markup and not self._markup[target].redirect:
                    redirects[name] = target
        return redirects

    def _report_unread(self) -> Iterator[Failure]:
        for name in self._files.names:
            if name.lower().endswith(_WEB_ARCHIVES):
                yield Failure(self._urls[name], f"It is a web archive. {_SAVE_ADVICE}", "web_archive")
        # A sitemap usually covers the whole site, of which one section was saved.
        section = posixpath.commonpath([addresses.get_path(self._urls[name]) or "/" for name in self._markup])
        own_urls = [addresses.resolve_url("", url) for url in dict.fromkeys(self._listed) if self.is_own(url)]
        expected = [url for url in own_urls if addresses.is_within(addresses.get_path(url), section.rstrip("/"))]
        for url in expected[: limits.MAX_SITE_PAGES]:
            if not self._find_by_url(url):
                yield Failure(url, "It is in the sitemap, but not among the saved files.", "not_found")
        if len(self._page_names) > limits.MAX_SITE_PAGES:
            yield base.report_page_limit(self._urls[self._page_names[limits.MAX_SITE_PAGES]])

    def _read_page(self, name: str, aliases: tuple[str, ...]) -> Resource | Failure:
        """Return a page, with the old URL put back in each link that was changed to point to a saved file."""
        url = self._urls[name]
        content = self._read(name, url, limits.MAX_SITE_PAGE_BYTES)
        if isinstance(content, Failure):
            return content
        if failure := check_page_size(url, content):
            return failure

        def restore_link(match: re.Match[str]) -> str:
            link, mark, fragment = html.unescape(match[2][1:-1]).partition("#")
            target = self._find_by_link(name, link)
            if target is None or target == self._find_by_url(addresses.resolve_url(url, link)):
                return match[0]
            return f'{match[1]}"{html.escape(self._urls[target] + mark + fragment)}"'

        text = decode_html(content)
        restored = _LINK_ATTRIBUTE.sub(restore_link, text)
        if restored != text:
            content = restored.encode()
        return Resource(url, content, "text/html", posixpath.basename(name), aliases)

    def _find_by_url(self, url: str) -> str | None:
        key = addresses.get_key(url)
        name = self._names_by_key.get(key) or self._names_by_url.get(url)
        return name or self._names_by_key.get(addresses.remove_query(key))

    def _find_by_link(self, page_name: str, link: str) -> str | None:
        """Return the file that a link opens when the page is viewed from disk."""
        path = unquote(addresses.remove_query(link.strip())).replace("\\", "/")
        if not path:
            return None
        name = posixpath.normpath(posixpath.join(posixpath.dirname(page_name), path))
        # The query may choose between pages that were saved separately.
        if "?" in link and self._find_by_url(addresses.resolve_url(self._urls[page_name], link)):
            return None
        return name if name in self._urls else self._names.get(name.lower())

    def _read(self, name: str, url: str, max_bytes: int) -> bytes | Failure:
        try:
            content = self._files.read(name, max_bytes + 1)
        except READ_ERRORS:
            return Failure(url, "The saved file is damaged or cannot be opened.", "unreadable")
        if len(content) > max_bytes:
            return base.report_too_large(url, max_bytes)
        return content or Failure(url, "The saved file is empty.", "empty")

    def _peek(self, name: str, max_bytes: int) -> bytes:
        """Return the start of a file. If it is damaged, `_read` reports that later."""
        with suppress(*READ_ERRORS):
            return self._files.read(name, max_bytes)
        return b""
