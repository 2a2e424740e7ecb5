"""Store the priorities that releases up to 8 guessed from a strategy's text, so that plans keep their links to them."""

import re
from itertools import takewhile

from bs4 import Tag

from cms.repairs.once import run_once
from governance.documents.priorities import (
    Priority,
    is_priorities_block,
    parse_text,
    read_priorities_blocks,
    store_priorities,
)
from governance.models import Document, Pin
from governance.models.hiding.reader import unredacted

_MAX_TITLE_WORDS = 30
_HEADINGS = ("h2", "h3", "h4")
_LISTS = ("ol", "ul")
_NUMBER = r"(?:\d+|one|two|three|four|five|six|seven|eight|nine|ten)"
_SECTION_NUMBER = re.compile(r"^\d+(\.\d+)*[.):]?\s+")
_ITEM_NUMBER = re.compile(r"^(\d{1,3})[.)]\s")
_TYPED_BULLET = re.compile(r"^[-–•*](\s|$)")
_PRIORITIES = re.compile(
    rf"((our|the|key|main|shared|strategic|{_NUMBER}) )*priorit(ies|y areas)( (for )?20\d\d.*)?", re.I
)
_LIST_INTRODUCTION = re.compile(
    rf"\b(our|these|following|we have|there are|agreed|identified|chose) ((key|main|shared|strategic|{_NUMBER}) )*"
    r"priorities( are)?[:.]$",
    re.I,
)
_NUMBERED_PRIORITY = re.compile(rf"(?:strategic |key )?priority (?:area )?({_NUMBER})\s*[-–—:.]\s*(\D.*)", re.I)


@run_once("strategy priorities")
@unredacted()
def store_guessed_priorities() -> None:
    for pin in Pin.objects.filter(edition__document__kind=Document.Kind.STRATEGY):
        guessed = guess_priorities(pin.html)
        if guessed and guessed != read_priorities_blocks(pin.html):
            store_priorities(pin, guessed)


def guess_priorities(markup: str) -> list[Priority]:
    """Return the priorities under a heading that names them, or nothing if they are unclear."""
    blocks = _parse_blocks(markup)
    section = _find_section(blocks)
    headings = [block for block in blocks if block.name in _HEADINGS]
    return _read_opening_list(section) or _read_numbered(section) or _read_numbered(headings)


def _parse_blocks(markup: str) -> list[Tag]:
    """Return the top-level elements that have text."""
    soup = parse_text(markup)
    for element in soup.select("div, blockquote"):
        element.unwrap()
    return [child for child in soup.children if isinstance(child, Tag) and _get_text(child)]


def _get_text(element: Tag) -> str:
    return " ".join(element.get_text().split())


def _get_title(element: Tag) -> str:
    return _SECTION_NUMBER.sub("", _get_text(element)).rstrip(":")


def _get_items(element: Tag) -> list[Tag]:
    return list(element.select(":scope > li"))


def _find_section(blocks: list[Tag]) -> list[Tag]:
    """Return the blocks under the priorities' heading, if there is exactly one."""
    starts = [
        index
        for index, block in enumerate(blocks)
        if block.name in _HEADINGS and _PRIORITIES.fullmatch(_get_title(block))
    ]
    if len(starts) != 1:
        return []
    heading, *following = blocks[starts[0] :]
    closing_levels = _HEADINGS[: _HEADINGS.index(heading.name) + 1]
    return list(takewhile(lambda sibling: sibling.name not in closing_levels, following))


def _is_bold_heading(block: Tag) -> bool:
    """Return whether a paragraph is a bold line that is not a sentence. Many Word files have such headings."""
    bold = "".join(bold.get_text() for bold in block.select("b, strong"))
    title = _get_title(block)
    is_bold = "".join(title.split()) in "".join(bold.split())
    return block.name == "p" and is_bold and not title.endswith((".", "!", "”", "’", '"'))


def _read_opening_list(section: list[Tag]) -> list[Priority]:
    """Read the list that opens the section, or that a sentence introduces as the priorities."""
    is_introduced = True
    for index, block in enumerate(section):
        is_heading = block.name in _HEADINGS
        if _ITEM_NUMBER.match(_get_text(block)) and (is_introduced or is_heading):
            return _read_typed_list(section[index:])
        if is_heading:
            break
        if _has_typed_bullet(block) and is_introduced:
            items = list(takewhile(_has_typed_bullet, section[index:]))
            return [_read_item(item) for item in items] if len(items) > 1 else []
        if block.name in _LISTS and (is_introduced or is_priorities_block(block)):
            items = _get_items(block)
            # A paragraph may have split the list, leaving only the first priority here.
            return [_read_item(item) for item in items] if len(items) > 1 else []
        is_introduced = bool(_LIST_INTRODUCTION.search(_get_text(block)))
        if _is_bold_heading(block) and not is_introduced:
            break
    return []


def _has_typed_bullet(block: Tag) -> bool:
    return block.name == "p" and bool(_TYPED_BULLET.match(_get_text(block)))


def _strip_marker(element: Tag) -> str:
    return _TYPED_BULLET.sub("", _ITEM_NUMBER.sub("", _get_text(element)))


def _read_typed_list(blocks: list[Tag]) -> list[Priority]:
    """Read paragraphs or headings that start "1.", "2." and so on, as a Word import writes them."""
    item_name = blocks[0].name
    priorities: list[Priority] = []
    for block in blocks:
        if item_name == "p" and block.name in _HEADINGS:
            break
        number = _ITEM_NUMBER.match(_get_text(block))
        if number is None or block.name != item_name:
            continue
        if int(number[1]) != len(priorities) + 1:
            return []
        priority = _read_item(block)
        if priority.title.endswith(":") or len(priority.title.split()) > _MAX_TITLE_WORDS:
            return []  # these are a report's numbered paragraphs
        priorities.append(priority)
    return priorities if len(priorities) > 1 else []


def _read_numbered(blocks: list[Tag]) -> list[Priority]:
    """Read lines such as "Priority 1: Early help". A number with two titles means that two strategies are described."""
    titles: dict[str, str] = {}
    for block in blocks:
        for line in block.select("li, td, th") or [block]:
            match = _NUMBERED_PRIORITY.fullmatch(_get_title(line))
            if match is None:
                continue
            title = match[2].strip()
            if titles.setdefault(match[1].lower(), title).lower() != title.lower():
                return []
    has_gap = any(number.isdecimal() and number != str(place) for place, number in enumerate(titles, start=1))
    if has_gap or len(titles) < 2:
        return []
    return [Priority(title) for title in titles.values()]


def _read_item(item: Tag) -> Priority:
    """Split a list item after its opening bold words, if it has any."""
    text = _strip_marker(item)
    bold = item.select_one("strong, b")
    title = _strip_marker(bold) if bold else ""
    if title and text.startswith(title):
        return Priority(title.rstrip(":"), text.removeprefix(title).lstrip(" :.-–—"))
    return Priority(text)
