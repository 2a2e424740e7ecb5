"""Read a live website, starting from a section's first page, a sitemap or a list of addresses."""

import re
import time
from collections.abc import Iterable, Iterator, Sequence
from urllib.parse import urlsplit

from django.core.exceptions import ValidationError
from django.core.validators import URLValidator
from django.utils.text import Truncator

from cms.launch.site_import.old_urls import clean_title
from cms.launch.site_import.sources import addresses
from cms.launch.site_import.sources.addresses import get_host, get_origin
from cms.launch.site_import.sources.base import Failure, Resource, Source, report_not_a_file
from cms.launch.site_import.sources.crawler import Crawler, find_section, is_page, report_home_redirect
from cms.launch.site_import.sources.downloader import Downloader, Wait
from cms.launch.site_import.sources.file_links import download_file
from cms.launch.site_import.sources.markup import Sitemap, read_sitemap
from cms.launch.site_import.sources.non_pages import is_data
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError

# Another spreadsheet column or address. A space alone may be part of a page's name.
_SECOND_VALUE = re.compile(r"\t|[\s,;](?:https?://|www\.|/)")
_MAX_ERRORS = 5
_QUOTED_CHARACTERS = 80
_DOWNLOAD_HINT = re.compile(r"download|file|document|media|asset|attachment|image", re.IGNORECASE)
_SLUG = re.compile(r"/[a-z][\w-]*$", re.IGNORECASE)


class WebSource(Source):
    """Nothing is requested until a page or file is asked for."""

    def __init__(self, address: str, *, listed_urls: Sequence[str] = (), wait: Wait = time.sleep) -> None:
        self._url = clean_url(address)
        self._listed_urls = listed_urls
        self.non_page_urls: list[str] = []
        self.host = addresses.get_host(self._url)
        self.downloader = Downloader(wait)
        self._sitemap_dates = {}

    def iter_added_pages(self, urls: list[str], earlier: Iterable[Resource | Failure]) -> Iterator[Resource | Failure]:
        """Yield only these pages. One that turns out to be an earlier page is yielded as that, with a new alias."""
        crawler = Crawler(self.downloader, self.is_own)
        crawler.restore(earlier)
        crawler.add_chosen_urls(urls)
        yield from self._crawl(crawler)

    def iter_pages(self) -> Iterator[Resource | Failure]:
        if self._listed_urls:
            yield from self._crawl_list([self._url, *self._listed_urls])
            return
        first = self._download(self._url, limits.MAX_SITEMAP_BYTES)
        if isinstance(first, Failure):
            yield first
        elif sitemap := read_sitemap(first.content):
            yield from self._crawl_sitemap(sitemap)
        elif is_page(first) and not is_data(first.content):
            yield from self._crawl_section(first)
        else:
            yield Failure(self._url, "It is not a web page or a complete XML sitemap.", "not_a_page")

    def get_file(self, url: str) -> Resource | Failure:
        if self.is_own(url) and _is_evidently_page(url, addresses.get_path(self._url)):
            return report_not_a_file(url)
        return download_file(self.downloader, url, {self.host, *self.file_hosts})

    def _download(self, url: str, max_bytes: int) -> Resource | Failure:
        return self.downloader.download(url, max_bytes=max_bytes, is_allowed=self.is_own)

    def _crawl_section(self, first: Resource) -> Iterator[Resource | Failure]:
        given_path = addresses.get_path(self._url)
        if given_path and not addresses.get_path(first.url):
            yield report_home_redirect(self._url)
            return
        section = find_section(first)
        if addresses.is_within(section, given_path):
            section = given_path

        def is_in_section(url: str) -> bool:
            return self.is_own(url) and addresses.is_within(addresses.get_path(url), section)

        crawler = Crawler(self.downloader, is_in_section, is_followed=is_in_section)
        yield from crawler.visit(first)
        # The site's sitemap, if it has one, lists pages that only a search box or a script leads to.
        sitemaps = self.downloader.find_sitemaps(first)
        crawler.add_urls(entry for entry in self._list_urls(sitemaps, set()) if isinstance(entry, str))
        yield from self._crawl(crawler)

    def _crawl_list(self, urls: list[str]) -> Iterator[Resource | Failure]:
        """Read each page and those under it. Listing the home page does not bring in the whole site."""
        folders = tuple(f"{path}/" for path in map(addresses.get_path, urls) if path)

        def is_under_listed_page(url: str) -> bool:
            return addresses.get_path(url).startswith(folders)

        crawler = Crawler(self.downloader, self.is_own, is_followed=is_under_listed_page)
        crawler.add_chosen_urls(urls)
        yield from self._crawl(crawler)
        for url in urls:
            if url in crawler.non_page_urls:
                reason = "It is a file, a feed or a copy of another page. Files come with the pages that link to them."
                yield Failure(url, reason, "not_a_page")

    def _crawl(self, crawler: Crawler) -> Iterator[Resource | Failure]:
        yield from crawler.crawl()
        self.non_page_urls += crawler.non_page_urls

    def _crawl_sitemap(self, sitemap: Sitemap) -> Iterator[Resource | Failure]:
        crawler = Crawler(self.downloader, self.is_own)
        other_hosts = set()
        for entry in self._list_urls(sitemap, {self._url}):
            if isinstance(entry, Failure):
                yield entry
            elif self.is_own(entry):
                crawler.add_urls([entry])
            elif (host := addresses.get_host(entry)) not in other_hosts:
                other_hosts.add(host)
                reason = f"The sitemap lists pages on another site, {host}. They were not read."
                yield Failure(entry, reason, "outside_section")
        yield from self._crawl(crawler)

    def _list_urls(self, sitemap: Sitemap, visited: set[str]) -> Iterator[str | Failure]:
        """Yield the page URLs in a sitemap, or in each sitemap of an index."""
        for location in sitemap.urls:
            url = addresses.resolve_url(self._url, location)
            if not url or url in visited:
                continue
            if location in sitemap.dates:
                self._sitemap_dates[addresses.get_key(url)] = sitemap.dates[location]
            if not sitemap.is_index:
                yield url
                continue
            if len(visited) >= limits.MAX_SITEMAPS:
                reason = f"An import reads at most {limits.MAX_SITEMAPS} sitemaps, so this and the rest were not read."
                yield Failure(url, reason, "too_many_sitemaps")
                return
            visited.add(url)
            result = self._download(url, limits.MAX_SITEMAP_BYTES)
            if isinstance(result, Failure):
                yield result
            elif child := read_sitemap(result.content):
                yield from self._list_urls(child, visited)
            else:
                yield Failure(url, "It is not a complete XML sitemap.", "not_a_sitemap")


def clean_url(address: str) -> str:
    """Return a typed address as a URL. Raises UnreadableInputError."""
    text = address.strip().strip("<>\"'“”\u200b")
    if "://" not in text:
        text = f"https://{text}"
    url = addresses.resolve_url("", text)
    try:
        URLValidator()(url)
    except ValidationError:
        message = "Enter a web address, such as https://www.example.gov.uk/send/."
        raise UnreadableInputError(message, code="invalid_url") from None
    if urlsplit(url).username is not None:
        raise UnreadableInputError("Enter a web address without a user name or password.", code="invalid_url")
    return url


def _is_evidently_page(url: str, section: str) -> bool:
    """Return whether a link needs no request, which keeps the import out of the site's other sections."""
    parts = urlsplit(url)
    if parts.query or _DOWNLOAD_HINT.search(parts.path):
        return False
    if not parts.path or parts.path.lower().endswith(("/", ".html", ".htm")):
        return True
    if addresses.is_within(addresses.get_path(url), section):
        return False
    return bool(_SLUG.search(parts.path) or addresses.PAGE_SUFFIX.search(parts.path))


def parse_addresses(text: str) -> list[str]:
    """Return the URL on each line, without repeats. Raises ValidationError, naming the bad lines."""
    lines = {number: line.strip() for number, line in enumerate(text.splitlines(), start=1) if line.strip()}
    if not lines:
        raise ValidationError("Enter at least one address.", code="invalid_address")
    if len(lines) > limits.MAX_SITE_PAGES:
        raise ValidationError(f"Enter at most {limits.MAX_SITE_PAGES:,} addresses.", code="too_many_pages")

    urls: list[str] = []
    errors = []
    origin = ""
    for number, line in lines.items():
        try:
            urls.append(_parse_line(line, origin))
        except UnreadableInputError as error:
            quoted = Truncator(clean_title(line)).chars(_QUOTED_CHARACTERS)
            errors.append(f"Check line {number}, “{quoted}”. {error}")
        else:
            origin = get_origin(urls[0])
    if errors:
        raise ValidationError(" ".join(errors[:_MAX_ERRORS]), code="invalid_address")
    return list(dict.fromkeys(urls))


def _parse_line(line: str, origin: str) -> str:
    """`origin` is that of the first address. Later lines may give only a path, as analytics reports do."""
    if _SECOND_VALUE.search(line):
        message = "Put one address on each line, with nothing else."
        raise UnreadableInputError(message, code="invalid_url")
    if line.startswith("/"):
        line = origin + line
    url = clean_url(line)
    if origin and get_host(url) != get_host(origin):
        message = f"It is not on {get_host(origin)}. Start a separate import for each website."
        raise UnreadableInputError(message, code="other_site")
    return url
