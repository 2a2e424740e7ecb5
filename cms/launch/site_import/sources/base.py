"""The interface that every source of old pages has."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date

from cms.launch.site_import.sources import addresses
from signpost.inputs import limits


@dataclass(frozen=True, slots=True)
class Resource:
    """A page or file. `url` is its absolute URL on the old site, and `aliases` are other URLs that lead to it."""

    url: str
    content: bytes
    content_type: str = ""
    filename: str = ""
    aliases: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Failure:
    """A page or file that could not be read. `reason` is a sentence for the editor."""

    url: str
    reason: str
    code: str
    # For a file: the host that was not allowed, or the web page that came instead.
    other_host: str = ""
    page: Resource | None = None


class Source(ABC):
    """An old website, live or saved."""

    host: str
    # Other hosts that files may be downloaded from.
    file_hosts: Collection[str] = ()
    # The date that the sitemaps read so far give for each URL's key.
    _sitemap_dates: dict[str, date]

    @abstractmethod
    def iter_pages(self) -> Iterator[Resource | Failure]:
        """Yield each page, and end with a failure if a limit is reached.

        A page is yielded again, with all its aliases, when another URL turns out to lead to it.
        """

    @abstractmethod
    def get_file(self, url: str) -> Resource | Failure:
        """Return a linked document or image. A web page gives a failure with the code "not_a_file"."""

    def get_sitemap_date(self, urls: Iterable[str]) -> date | None:
        """Return when a sitemap says that the page with these URLs last changed. Call it after `iter_pages`."""
        dates = (self._sitemap_dates.get(addresses.get_key(url)) for url in urls)
        return next(filter(None, dates), None)

    def is_own(self, url: str) -> bool:
        """Return whether a URL is on the old site's host."""
        return addresses.get_host(url) == self.host


def report_page_limit(url: str) -> Failure:
    reason = (
        f"An import reads at most {limits.MAX_SITE_PAGES:,} pages, so this page and the rest were not read. "
        "Import one section at a time."
    )
    return Failure(url, reason, "too_many_pages")


def report_not_a_file(url: str, page: Resource | None = None) -> Failure:
    return Failure(url, "It is a web page, not a file.", "not_a_file", page=page)


def report_too_large(url: str, max_bytes: int) -> Failure:
    return Failure(url, f"It is larger than {limits.format_size(max_bytes)}.", "too_large")
