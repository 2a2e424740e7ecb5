"""Prepare a page's HTML to be read as a file, away from the site."""

import re

from bs4 import BeautifulSoup, Tag
from django.conf import settings
from django.utils.text import slugify

from signpost.exports.direction import add_directions
from signpost.exports.outline import CONTROL_ATTRIBUTE, GENERATED, PinnedText

_WHOLE_NUMBER = r"\d{1,3}[.)] "
_DOTTED_NUMBER = r"(?:[A-Z]?\d{1,3}|[A-Z])(?:\.\d{1,3})+\.? "
_NOT_A_QUANTITY = r"(?!million|billion|per |times|years|weeks|days|hours)"
_SUBPARAGRAPH = r"(?P<sub>\(?(?:[a-z]|[ivx]{2,5})[.)]|\(\d{1,2}\)) "
# "4. ", "4.2 ", "A.1 " or a subparagraph's "(a) ", but not the start of "2.5 million".
PARAGRAPH_NUMBER = re.compile(rf"{_WHOLE_NUMBER}|{_DOTTED_NUMBER}{_NOT_A_QUANTITY}|{_SUBPARAGRAPH}")


def prepare_text(html: str) -> PinnedText:
    """Return the text with working links, open accordions and hanging paragraph numbers."""
    soup = BeautifulSoup(add_directions(html), "html.parser")
    _resolve_links(soup)
    for section in soup.find_all("details"):
        section["open"] = ""
    for block in soup.find_all("div", class_="live-block", recursive=False):
        block[CONTROL_ATTRIBUTE] = GENERATED
    for paragraph in soup.find_all("p", dir=False, recursive=False):
        _mark_number(paragraph)
    return PinnedText(str(soup))


def _resolve_links(soup: BeautifulSoup) -> None:
    headings = {f"#{slugify(heading.text)}": heading for heading in reversed(soup.find_all(["h2", "h3"]))}
    headings |= {f"#section-{number}": heading for number, heading in enumerate(soup.find_all("h2"), 1)}
    for link in soup.find_all("a", href=True):
        href = str(link["href"])
        if href.startswith("/"):
            link["href"] = settings.SITE_URL + href
        elif href in headings:
            headings[href]["id"] = href[1:]
        elif href.startswith("#file-"):
            link.unwrap()


def _mark_number(paragraph: Tag) -> None:
    first = paragraph.contents[0] if paragraph.contents else None
    if first is not None and not isinstance(first, Tag) and (match := PARAGRAPH_NUMBER.match(first.text)):
        number = Tag(name="span")
        number.string = match[0].strip()
        first.replace_with(number, first.text[match.end() - 1 :])
        paragraph["class"] = "numbered subparagraph" if match["sub"] else "numbered"
