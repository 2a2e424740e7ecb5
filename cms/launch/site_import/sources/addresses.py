"""Compare and tidy the URLs of an old website."""

import re
from collections import defaultdict
from collections.abc import Hashable, Iterable
from typing import Generic, TypeVar
from urllib.parse import quote, unquote, urlencode, urljoin, urlsplit

from signpost.pages import old_urls
from signpost.pages.old_urls import OldUrl

# The origin given to saved pages that do not say where they came from (RFC 2606 reserves the domain).
UNKNOWN_ORIGIN = "https://old-site.invalid"

PAGE_SUFFIX = old_urls.PAGE_SUFFIX
_DOCUMENTS = r"pdf|(doc|dot|xls|ppt|pps)[xm]?|od[tsp]|rtf|txt"
_DATA_AND_CODE = r"csv|zip|ics|xml|rss|json|css|js"
_PICTURES = r"jpe?g|png|gif|webp|avif|svg|ico|bmp|tiff?"
_RECORDINGS = r"mp[34]|m4a|mov|wav|wmv|webm"
_FONTS = r"woff2?|ttf|eot"
FILE_SUFFIX = re.compile(rf"\.({_DOCUMENTS}|{_DATA_AND_CODE}|{_PICTURES}|{_RECORDINGS}|{_FONTS})$", re.IGNORECASE)
_URL_PUNCTUATION = "/%:;=&?@!$'()*+,[]"

T = TypeVar("T", bound=Hashable)


class UrlMap(Generic[T]):
    """Finds the page or file that a link leads to, with or without a channel.

    Unlike a redirect, it allows no other extra parameter, which could make the link a download or another page.
    """

    def __init__(self, items: Iterable[tuple[str, T]] = ()) -> None:
        self._groups: dict[str, dict[OldUrl, T]] = defaultdict(dict)
        for url, value in items:
            self[url] = value

    def __setitem__(self, url: str, value: T) -> None:
        self._groups[get_key_without_channels(url)][_parse(url)] = value

    def get(self, url: str) -> T | None:
        group = self._groups.get(get_key_without_channels(url), {})
        closest = old_urls.find_closest(_parse(url), group.items())
        return closest[-1][1] if closest else None


def get_key(url: str) -> str:
    """Return the form that all spellings of a URL share, such as "example.org/send/page?id=12".

    It keeps any channel, because only their content shows whether two channels have the same page.
    """
    try:
        query = urlencode(old_urls.read_query(urlsplit(url.strip()).query))
    except ValueError:
        return url
    key = get_host(url) + get_path(url)
    return f"{key}?{query}" if query else key


def get_key_without_channels(url: str) -> str:
    key = get_key(url)
    parameters = sorted(OldUrl.parse(key).parameters)
    return f"{remove_query(key)}?{urlencode(parameters)}"


def _parse(url: str) -> OldUrl:
    return OldUrl.parse(get_key(url))


def get_host(url: str) -> str:
    """Return the host without "www." or a default port, or "" if this is not an HTTP or HTTPS URL."""
    try:
        parts = urlsplit(url.strip())
        port = parts.port
    except ValueError:
        return ""
    if parts.scheme not in ("http", "https") or not parts.hostname:
        return ""
    host = parts.hostname.removeprefix("www.")
    return host if port in (None, 80, 443) else f"{host}:{port}"


def get_path(url: str) -> str:
    """Return the path in lower case, with standard escapes and no index page or trailing slash."""
    path = unquote(urlsplit(url.strip()).path)
    return quote(old_urls.normalise_path(path), errors="replace")


def get_origin(url: str) -> str:
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.netloc}"


def is_within(path: str, folder: str) -> bool:
    return f"{path}/".startswith(f"{folder}/")


def remove_query(url: str) -> str:
    return url.partition("?")[0]


def remove_index_page(path: str) -> str:
    return old_urls.INDEX_FILE.sub("/", path)


def resolve_url(base: str, link: str) -> str:
    """Return a link as an escaped absolute URL with no fragment, or "" if it is not a valid HTTP or HTTPS URL."""
    try:
        url = urljoin(base, link.strip().replace("\\", "/"))
    except ValueError:
        return ""
    if not get_host(url):
        return ""
    parts = urlsplit(url)
    target = old_urls.SESSION_ID.sub("", parts.path) or "/"
    if parts.query:
        target += f"?{parts.query}"
    return get_origin(url) + quote(target, safe=_URL_PUNCTUATION, errors="replace")
