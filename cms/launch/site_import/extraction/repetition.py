"""Find the text that a site repeats in the same place on many pages.

Repetition alone never removes anything from the content area, because councils repeat advice and contact details too.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from hashlib import blake2s
from itertools import islice

from lxml.html import HtmlElement

from cms.launch.site_import.extraction.elements import CONTAINERS, get_own_text, parse_page

_SAMPLE_PAGES = 60
_MIN_PAGES = 3
_MIN_SHARE = 0.25
_TITLE_SEPARATOR = re.compile(r"\s*[|»•·]\s*|\s+(?:[-–—>:]|::)\s+")


def find_repeated(pages: Iterable[str]) -> frozenset[str]:
    """Return short keys for the repeated text. Only the first 60 pages are read."""
    # A set, because one page often has several addresses.
    distinct = {_get_page_keys(html) for html in islice(pages, _SAMPLE_PAGES)}
    counts = Counter(key for keys in distinct for key in keys)
    needed = max(_MIN_PAGES, len(distinct) * _MIN_SHARE)
    return frozenset(key for key, count in counts.items() if count >= needed)


def is_repeated(element: HtmlElement, repeated: frozenset[str]) -> bool:
    """Say whether the element has text, and at most a few words of it are particular to this page."""
    if not repeated:
        return False
    total = measure_unique(element, frozenset())
    return measure_unique(element, repeated) < min(total * 0.2, 60)


def measure_unique(element: HtmlElement, repeated: frozenset[str]) -> int:
    """Count the characters that are particular to this page."""
    return sum(len(text) for place, text in _iter_text(element) if make_key(place, text) not in repeated)


def make_key(place: str, text: str) -> str:
    return blake2s(f"{place}:{text}".encode(), digest_size=6).hexdigest()


def split_title(title: str) -> list[str]:
    """Split "Transport | Council" into its parts."""
    return [part for part in _TITLE_SEPARATOR.split(" ".join(title.split())) if part]


def get_description(root: HtmlElement) -> str:
    for meta in root.iter("meta"):
        if meta.get("name", "").lower() == "description":
            return " ".join(meta.get("content", "").split())
    return ""


def _get_page_keys(html: str) -> frozenset[str]:
    root = parse_page(html)
    keys = {make_key(place, text) for place, text in _iter_text(root.find("body"))}
    for text in [*split_title(root.findtext(".//title", "")), get_description(root)]:
        if text:
            keys.add(make_key("head", text))
    return frozenset(keys)


def _iter_text(element: HtmlElement) -> Iterator[tuple[str, str]]:
    """Yield each run of text with its place, which tells a title from the same words in a menu."""
    for holder in element.iter():
        for text in get_own_text(holder):
            yield _get_place(holder), text


def _get_place(holder: HtmlElement) -> str:
    container = next(holder.iterancestors(*CONTAINERS), holder)
    first_class = container.get("class", "").partition(" ")[0]
    return f"{container.tag} {first_class or container.get('id', '')} {holder.tag}"
