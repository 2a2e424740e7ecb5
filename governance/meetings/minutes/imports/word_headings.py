"""Recognise the agenda's items among the paragraphs of minutes written in Word."""

import re
from collections.abc import Collection, Sequence
from difflib import SequenceMatcher

from bs4 import Tag

from governance.meetings.minutes import minutes_text
from governance.models import AgendaItem
from governance.models.hiding.matching import normalize_text
from governance.rules import exempt_information

HEADING_TAGS = ("h2", "h3", "h4")
_MAX_LENGTH = 300
_NUMBER_PREFIX = r"(?:(?i:agenda item|item|minute)\s+|[A-Z]{1,5}[/.]?)"
_NUMBER_END = r"(?!\.?\d)(?:[.:)]\s*|\s+)"
# "4.", "Item 4a:", or a minute number such as "HWB/23/26". "4.1" numbers a paragraph, not an item.
_NUMBER = re.compile(rf"{_NUMBER_PREFIX}?(\d{{1,3}}[a-z]?)(?:/\d+)*{_NUMBER_END}")
_BRACKETED_END = re.compile(r"\([^()]*\)$")
_OTHER_BUSINESS = re.compile(r"a ?o ?(u ?)?b|any other (urgent )?business( aou?b)?")
_SIMILAR = 0.85
_SIMILAR_WITH_SAME_NUMBER = 0.6


def get_text(block: Tag) -> str:
    return " ".join(minutes_text.list_lines(str(block)))


def to_key(text: str) -> str:
    """Reduce text to its words, for comparison."""
    return " ".join(re.findall(r"\w+", normalize_text(text).replace("&", " and ")))


def is_heading(block: Tag) -> bool:
    """Return whether it has a heading style, or is short and all in bold or capitals."""
    if block.name in HEADING_TAGS:
        return True
    title = _remove_number(get_text(block))
    bold = "".join(bold.get_text() for bold in block.find_all("b"))
    is_bold = bool(bold) and to_key(title) in to_key(bold)
    return len(title) <= _MAX_LENGTH and (is_bold or title.isupper())


def read_number(block: Tag) -> str:
    if block.name == "ol":
        return str(block["start"])
    match = _NUMBER.match(get_text(block))
    return match[1] if match else ""


def find_item(block: Tag, items: Sequence[AgendaItem], *, seen: Collection[AgendaItem]) -> AgendaItem | None:
    """Return the item that the block is the heading of. Minute numbers often differ from the agenda's."""
    text = get_text(block)
    if block.name == "ul" or len(text) > _MAX_LENGTH:
        return None
    title = _remove_number(text)
    keys = {to_key(wording) for wording in (text, title, _BRACKETED_END.sub("", title))} - {""}
    number = read_number(block)
    stands_out = is_heading(block)
    ranks = {}
    for item in items:
        titles = {to_key(item.display_title), to_key(exempt_information.title(item))}
        has_number = number == item.display_number
        if keys & titles or (_is_other_business(keys) and _is_other_business(titles)):
            similarity = 1.0
        elif stands_out and (item not in seen or has_number or exempt_information.is_private(item)):
            similarity = max(_compare(to_key(title), known_title) for known_title in titles)
        else:
            continue
        if similarity >= (_SIMILAR_WITH_SAME_NUMBER if has_number else _SIMILAR):
            ranks[item] = (similarity, has_number, item not in seen)
    return max(ranks, key=ranks.__getitem__, default=None)


def _is_other_business(keys: Collection[str]) -> bool:
    return any(_OTHER_BUSINESS.fullmatch(key) for key in keys)


def _compare(heading: str, title: str) -> float:
    ratio = SequenceMatcher(None, heading, title).ratio()
    is_shortened = f" {heading} " in f" {title} " or f" {title} " in f" {heading} "
    return max(ratio, _SIMILAR_WITH_SAME_NUMBER) if is_shortened else ratio


def _remove_number(text: str) -> str:
    match = _NUMBER.match(text)
    return text[match.end() :] if match else text
