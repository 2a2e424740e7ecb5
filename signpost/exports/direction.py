"""Give right-to-left paragraphs, such as Urdu ones, their direction.

It is worked out from the text whenever that is shown, because the page editor would drop a stored attribute.
"""

import re
import unicodedata

from bs4 import BeautifulSoup

RIGHT_TO_LEFT_MARK = "\u200f"
RIGHT_TO_LEFT_LETTER = re.compile("[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]")
_LEFT_TO_RIGHT_MARK = "\u200e"
_PHONE_START = re.compile(r"(?<![\d\u200e+])(?<!\d )(?=\+?[0-9]{2,5} [0-9]{2})")
_BLOCKS = ["p", "h2", "h3", "h4", "ul", "ol", "li", "th", "td", "caption", "figcaption", "summary"]


def is_right_to_left(text: str) -> bool:
    """Return whether the first word, or most words, are in a right-to-left script."""
    if not RIGHT_TO_LEFT_LETTER.search(text):
        return False
    directions = [direction for word in text.split() if (direction := _get_direction(word))]
    return directions[:1] == ["rtl"] or directions.count("rtl") > directions.count("ltr")


def add_directions(html: str) -> str:
    if not RIGHT_TO_LEFT_LETTER.search(html):
        return html
    soup = BeautifulSoup(html, "html.parser")
    for block in soup.find_all(_BLOCKS, dir=False):
        if is_right_to_left(block.get_text(" ")):
            block["dir"] = "rtl"
        elif block.find_parent(dir="rtl"):
            block["dir"] = "ltr"
    # Otherwise the groups of digits in a phone number appear in reverse order.
    for text in soup.find_all(string=_PHONE_START):
        if text.find_parent(dir="rtl"):
            text.replace_with(_PHONE_START.sub(_LEFT_TO_RIGHT_MARK, str(text)))
    return str(soup)


def _get_direction(word: str) -> str | None:
    for character in word:
        kind = unicodedata.bidirectional(character)
        if kind in ("L", "R", "AL"):
            return "ltr" if kind == "L" else "rtl"
    return None
