"""Separate a document's cover from its text, for its web page and its PDF."""

from dataclasses import dataclass

from bs4 import BeautifulSoup
from django.utils.safestring import SafeString, mark_safe


@dataclass(frozen=True, slots=True)
class CoverParts:
    """The HTML of each part. It is empty if the document does not have that part."""

    summary: SafeString
    picture: SafeString
    logos: SafeString


def take_cover(soup: BeautifulSoup) -> CoverParts:
    """Remove the cover's parts from sanitised HTML, and return them."""
    return CoverParts(_take(soup, "summary"), _take(soup, "cover__picture"), _take(soup, "cover__logo"))


def _take(soup: BeautifulSoup, class_name: str) -> SafeString:
    elements = [element.extract() for element in soup.find_all(class_=class_name, recursive=False)]
    return mark_safe("".join(str(element) for element in elements if element.contents))  # noqa: S308 (sanitised)
