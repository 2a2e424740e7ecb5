"""Read a list item or a paragraph as a title and its text."""

from copy import copy

from bs4 import Tag
from bs4.element import PageElement

from signpost.exports.page_text import PARAGRAPH_NUMBER
from signpost.word.text import get_plain_text


def split_item(item: Tag, *, starts_with_number: bool = False) -> tuple[str, str]:
    """Return the bold opening words, or else the first line, and then the rest. Both are plain text."""
    nodes = _find_bold_opening(item, starts_with_number) or _find_first_line(item)
    opening = Tag(name="p")
    opening.extend([copy(node) for node in nodes])
    title = get_plain_text(opening)
    return title, get_plain_text(item).removeprefix(title).strip()


def get_number(text: str) -> str:
    """Return the number or letter that starts a paragraph, such as "4.2" or "(a)", or else an empty string."""
    match = PARAGRAPH_NUMBER.match(f"{text.lower()} ")
    return text[: match.end()].strip() if match else ""


def _find_bold_opening(item: Tag, starts_with_number: bool) -> list[PageElement]:
    nodes: list[PageElement] = []
    has_bold_words = False
    for node in item.contents:
        text = node.text.strip()
        is_number = starts_with_number and text == get_number(text)  # often not bold
        has_words = bool(text) and not is_number
        is_bold = isinstance(node, Tag) and node.name == "b"
        if has_words and not is_bold:
            break
        nodes.append(node)
        has_bold_words |= has_words
    return nodes if has_bold_words else []


def _find_first_line(item: Tag) -> list[PageElement]:
    end = item.find(["br", "ul", "ol"], recursive=False)
    return item.contents[: item.index(end)] if end else item.contents
