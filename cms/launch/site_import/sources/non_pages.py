"""Recognise the feeds, data and print copies that a website keeps among its pages."""

import re
from urllib.parse import urlsplit

from cms.launch.site_import.sources import addresses, markup
from signpost.inputs.text import decode_html

_JSON_OR_CALENDAR = re.compile(r'\s*(?:\{\s*["}]|\[\s*[\[\]{"]|BEGIN:V)')
_COMMENT = re.compile(r"<!--.*?-->", re.DOTALL)
_ELEMENT = re.compile(r"<([a-z][\w:]*)")
_XML_ROOTS = ("rss", "feed", "rdf:rdf", "urlset", "sitemapindex")
_PRINT = r"print(?:able|pdf|view|(?:er)?[-_]?friendly)?"
_FEED = r"feed|rss2?|atom|ical|(?:wp-)?json"


def is_data(content: bytes) -> bool:
    """Return whether this is JSON, XML or a calendar, whatever its name or content type says."""
    start = decode_html(content[: markup.SNIFFED_BYTES])
    if _JSON_OR_CALENDAR.match(start):
        return True
    start = _COMMENT.sub("", start).strip().lower()
    root = _ELEMENT.search(start)
    if root is None or "<!doctype html" in start[: root.start()]:
        return False
    if start.startswith("<?xml"):
        return root[1] != "html"
    return root[1] in _XML_ROOTS


def is_print_url(url: str) -> bool:
    return _has_part(url, _PRINT)


def may_be_page(url: str) -> bool:
    """Return False if the URL alone shows that it is a file, a feed or a print copy."""
    is_file = addresses.FILE_SUFFIX.search(addresses.get_path(url))
    return not (is_file or is_print_url(url) or _has_part(url, _FEED))


def _has_part(url: str, pattern: str) -> bool:
    """Match whole path segments and parameters, so that /large-print and /tube-feed are pages."""
    path = addresses.PAGE_SUFFIX.sub("", addresses.get_path(url))
    parts = path.split("/") + re.split("[&=]", urlsplit(url).query.lower())
    return any(re.fullmatch(pattern, part) for part in parts)
