"""Make a page's addresses absolute, and say where they lead."""

import re
from urllib.parse import urljoin, urlsplit

from lxml.html import HtmlElement

_ADDRESSES = {"href", "src", "data", "data-src", "data-lazy", "data-lazy-src", "data-original"}
_SRCSET_ENTRY = re.compile(r"([^\s,]\S*[^\s,])([^,]*)")
_INDEX_PAGE = re.compile(r"/(?:index|default)\.\w+$|\.\w{3,4}$|/$")


def get_base(root: HtmlElement, url: str) -> str:
    base = root.find(".//base[@href]")
    if base is None:
        return url
    return join_url(url, base.get("href")) or url


def join_url(base: str, address: str) -> str:
    """Return the absolute address, or "" if it is malformed."""
    try:
        joined = urljoin(base, address.strip().replace("\\", "/"))
        urlsplit(joined)
    except ValueError:
        return ""
    return joined


def resolve_link(address: str, base: str, url: str) -> str:
    """Return an absolute address, or just the fragment for a place on the page at `url`."""
    address = address.strip()
    if not address or address.startswith("#"):
        return address
    absolute = join_url(base, address)
    page, _, fragment = absolute.partition("#")
    if fragment and page == url:
        return f"#{fragment}"
    return absolute


def make_absolute(content: HtmlElement, base: str, url: str) -> None:
    for element in content.iter():
        for name, value in element.items():
            if name in _ADDRESSES:
                element.set(name, resolve_link(value, base, url))
            elif name in ("srcset", "data-srcset", "data-lazy-srcset"):
                entries = [join_url(base, address) + size for address, size in _SRCSET_ENTRY.findall(value)]
                element.set(name, ", ".join(entries))


def is_external(link: str, url: str) -> bool:
    host = urlsplit(link).netloc.lower().removeprefix("www.")
    return host not in ("", urlsplit(url).netloc.lower().removeprefix("www."))


def is_same_page(link: str, url: str) -> bool:
    return _get_stem(link) == _get_stem(url) and urlsplit(link).query == urlsplit(url).query


def is_below(link: str, url: str) -> bool:
    return _get_stem(link).startswith(_get_stem(url) + "/")


def _get_stem(url: str) -> str:
    return _INDEX_PAGE.sub("", urlsplit(url).path.lower())
