"""Quote what a strategy means for families, and its priorities.

They come from the snapshot's HTML, because that is what redaction applies to. Nothing is quoted when it is unclear.
"""

import re
from dataclasses import dataclass
from itertools import takewhile

from bs4 import BeautifulSoup, Tag

_MAX_INTRODUCTION_WORDS = 180
_MAX_TITLE_WORDS = 30
_HEADINGS = ("h2", "h3", "h4")
_LISTS = ("ol", "ul")
_NUMBER = r"(?:\d+|one|two|three|four|five|six|seven|eight|nine|ten)"
_SECTION_NUMBER = re.compile(r"^\d+(\.\d+)*[.):]?\s+")
_ITEM_NUMBER = re.compile(r"^(\d{1,3})[.)]\s")
_TYPED_BULLET = re.compile(r"^[-–•*](\s|$)")
_LETTERED_ITEM = re.compile(r"\(?([a-z]|[ivx]+)[.)]\s")
_PARAGRAPH_NUMBER = re.compile(r"^\d+(\.\d+)+\.?\s+(?=[A-Z][a-z]*\b)")
_FOR_FAMILIES = re.compile(
    r"what (does |will )?(it|this|(this|the|our) strategy) (will )?means? for (you|famil|children|parents).*", re.I
)
_VISION = re.compile(r"(our |the )?(shared )?vision( and \w+)?", re.I)
_PRIORITIES = re.compile(
    rf"((our|the|key|main|shared|strategic|{_NUMBER}) )*priorit(ies|y areas)( (for )?20\d\d.*)?", re.I
)
_LIST_INTRODUCTION = re.compile(
    rf"\b(our|these|following|we have|there are|agreed|identified|chose) ((key|main|shared|strategic|{_NUMBER}) )*"
    r"priorities( are)?[:.]$",
    re.I,
)
_NUMBERED_PRIORITY = re.compile(rf"(?:strategic |key )?priority (?:area )?({_NUMBER})\s*[-–—:.]\s*(\D.*)", re.I)
# A snapshot starts with the summary's paragraphs, a blank line apart. Without a summary, it starts with a line break.
_SUMMARY = re.compile(r"<p>.*?</p>(\n\n<p>.*?</p>)*")


@dataclass(frozen=True, slots=True)
class Priority:
    title: str
    text: str = ""


@dataclass(frozen=True, slots=True)
class Extracts:
    """Plain text from a strategy. Each part of `introduction` is a paragraph, or the items of a list."""

    introduction: list[str | list[str]]
    priorities: list[Priority]


def find_extracts(markup: str) -> Extracts:
    blocks = _parse_blocks(markup)
    summary = _SUMMARY.match(markup)
    introduction = _quote_opening(_find_section(blocks, _FOR_FAMILIES, levels=("h2",)))
    if summary and not introduction:
        introduction = _quote_opening(_parse_blocks(summary[0]))
    if not introduction:
        introduction = _quote_opening(_find_section(blocks, _VISION))
    return Extracts(introduction, _find_priorities(blocks))


def _parse_blocks(markup: str) -> list[Tag]:
    """Return the top-level elements that have text, without images, footnote numbers or crossed-out words."""
    soup = BeautifulSoup(markup, "html.parser")
    for element in soup.select("figure, [data-image], s"):
        element.extract()
    for element in soup.select("sup"):
        if element.get_text().strip("[]").isdecimal():
            element.extract()
    for element in soup.select("br, p, li, td, th"):
        element.insert_before(" ")
    for element in soup.select("div, blockquote"):
        element.unwrap()
    return [child for child in soup.children if isinstance(child, Tag) and _get_text(child)]


def _get_text(element: Tag) -> str:
    return " ".join(element.get_text().split())


def _get_title(element: Tag) -> str:
    return _SECTION_NUMBER.sub("", _get_text(element)).rstrip(":")


def _get_items(element: Tag) -> list[Tag]:
    return list(element.select(":scope > li"))


def _find_section(blocks: list[Tag], title: re.Pattern[str], levels: tuple[str, ...] = _HEADINGS) -> list[Tag]:
    """Return the blocks under the heading with this title, if there is exactly one."""
    starts = [
        index for index, block in enumerate(blocks) if block.name in levels and title.fullmatch(_get_title(block))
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


def _quote_opening(blocks: list[Tag]) -> list[str | list[str]]:
    """Return as many whole paragraphs and lists as fit before the next heading."""
    quoted: list[Tag] = []
    word_count = 0
    for block in blocks:
        text = _get_text(block)
        word_count += len(text.split())
        is_announced = not quoted or _get_text(quoted[-1]).endswith(":")  # a vision is often in bold
        is_heading = _is_bold_heading(block) and not is_announced
        if is_heading or block.name not in ("p", *_LISTS) or word_count > _MAX_INTRODUCTION_WORDS:
            # A Word import writes each lettered item as a paragraph. Part of a list would mislead.
            while _LETTERED_ITEM.match(text) and quoted and _LETTERED_ITEM.match(_get_text(quoted[-1])):
                quoted.pop()
            break
        quoted.append(block)
    if quoted and _get_text(quoted[-1]).endswith(":"):
        quoted.pop()
    return [_quote_block(block) for block in quoted]


def _quote_block(block: Tag) -> str | list[str]:
    if block.name == "p":
        return _PARAGRAPH_NUMBER.sub("", _get_text(block))
    return [_get_text(item) for item in _get_items(block)]


def _find_priorities(blocks: list[Tag]) -> list[Priority]:
    section = _find_section(blocks, _PRIORITIES)
    headings = [block for block in blocks if block.name in _HEADINGS]
    return (
        _read_opening_list(section)
        or _read_numbered(section)
        or _read_numbered(headings)
        or _read_priorities_block(blocks)
    )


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
        if block.name in _LISTS and (is_introduced or _is_priorities_block(block)):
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


def _read_priorities_block(blocks: list[Tag]) -> list[Priority]:
    lists = [block for block in blocks if _is_priorities_block(block)]
    if len(lists) != 1:
        return []
    return [_read_item(item) for item in _get_items(lists[0])]


def _is_priorities_block(block: Tag) -> bool:
    if block.name != "ol" or block.has_attr("class"):
        return False
    return all(item.select_one(":scope > strong:first-child + br") for item in _get_items(block))


def _read_item(item: Tag) -> Priority:
    """Split a list item after its opening bold words, if it has any."""
    text = _strip_marker(item)
    bold = item.select_one("strong, b")
    title = _strip_marker(bold) if bold else ""
    if title and text.startswith(title):
        return Priority(title.rstrip(":"), text.removeprefix(title).lstrip(" :.-–—"))
    return Priority(text)
