"""Read a list item or a paragraph as a title and its text."""

from copy import copy

from bs4 import Tag
from bs4.element import PageElement

from signpost.exports.page_text import PARAGRAPH_NUMBER
from signpost.word.text import get_plain_text

_DASHES = ("- ", "\N{EN DASH} ", "— ")


def split_item(item: Tag) -> tuple[str, str]:
    """Return the bold opening words, or else the first line, and then the rest. Both are plain text."""
    opening = Tag(name="p")
    opening.extend([copy(node) for node in _find_bold_opening(item) or _find_first_line(item)])
    title = get_plain_text(opening)
    text = get_plain_text(item).removeprefix(title).lstrip(" :.")
    if text.startswith(_DASHES):
        text = text[2:]
    return title.rstrip(" :-\N{EN DASH}—"), text


def get_number(text: str) -> str:
    """Return the number or letter that starts a paragraph, such as "4.2" or "(a)", or else an empty string."""
    match = PARAGRAPH_NUMBER.match(f"{text.lower()} ")
    return text[: match.end()].strip() if match else ""


def _find_bold_opening(item: Tag) -> list[PageElement]:
    nodes: list[PageElement] = []
    has_bold_words = False
    for node in item.contents:
        text = node.text.strip()
        has_words = text != get_number(text)  # a number is often not bold
        is_bold = isinstance(node, Tag) and node.name == "b"
        if has_words and not is_bold:
            break
        nodes.append(node)
        has_bold_words |= has_words
    return nodes if has_bold_words else []


def _find_first_line(item: Tag) -> list[PageElement]:
    end = item.find(["br", "ul", "ol"], recursive=False)
    return item.contents[: item.index(end)] if end else item.contents
