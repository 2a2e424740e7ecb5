"""Divide a guide's HTML into excerpts that are safe to read on their own.

A paragraph or list is never cut. A short section stays whole, and in a long one a paragraph stays with the text that
it introduces or qualifies.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from bs4 import BeautifulSoup, NavigableString, Tag

MAX_WHOLE_SECTION_WORDS = 80
# A longer excerpt would fill a phone's screen.
MAX_QUOTED_WORDS = 130

_HEADINGS = ("h2", "h3")
_LISTS = ("ul", "ol")
_CALLOUTS = ".callout, .govuk-warning-text, .govuk-warning-text__text"
_REFERENCE_SECTIONS = ("official sources", "words used here")
_CONJUNCTION = r"but|however|otherwise|then|so|and|or|nor"
_PRONOUN = r"all|both|this|that|these|those|it|they"
_QUALIFIER = r"instead|except|unless|only|note|please note"
_BACK_REFERENCE = r"if (?:so|not|this|that|it|they)|(?:in|after|before) (?:this|that|these|those)"
_DEPENDENT_OPENING = rf"^(?:{_CONJUNCTION}|{_PRONOUN}|{_QUALIFIER}|{_BACK_REFERENCE})\b"
_EXCEPTION = r"\bexceptions?\b|\bnot apply\b|\b(?:is|are) different\b"
_DEPENDS_ON_PREVIOUS = re.compile(rf"{_DEPENDENT_OPENING}|{_EXCEPTION}", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Run:
    text: str
    is_bold: bool


@dataclass(frozen=True, slots=True)
class Block:
    """A paragraph with one line, or a list with a line for each item. `tag` is empty if it cannot be quoted."""

    tag: str
    lines: tuple[tuple[Run, ...], ...]

    @property
    def texts(self) -> list[str]:
        """Return each line as plain text, with its whitespace collapsed."""
        texts = ["".join(run.text for run in line) for line in self.lines]
        return [" ".join(text.split()) for text in texts]

    @property
    def has_label(self) -> bool:
        """Return whether this is a paragraph that opens in bold, like "Aged 16 to 18".

        Such a label may limit all the text up to the next one.
        """
        return self.tag == "p" and self.lines[0][0].is_bold


@dataclass(frozen=True, slots=True)
class Excerpt:
    """Consecutive blocks of one section. The text before the first heading has no heading or anchor."""

    heading: str
    anchor: str
    blocks: tuple[Block, ...]

    @property
    def texts(self) -> list[str]:
        return [text for block in self.blocks for text in block.texts]

    @property
    def is_quotable(self) -> bool:
        is_complete = all(block.tag for block in self.blocks) and not self.texts[-1].endswith(":")
        return is_complete and _count_words(self.blocks) <= MAX_QUOTED_WORDS


def split_into_excerpts(html: str) -> list[Excerpt]:
    """Return every excerpt. One that cannot be quoted still stops a worse one from being taken for the answer."""
    excerpts = []
    for heading, anchor, blocks in _read_sections(_flatten(html)):
        if blocks and heading.casefold() not in _REFERENCE_SECTIONS:
            excerpts += [Excerpt(heading, anchor, tuple(group)) for group in _group_blocks(blocks)]
    return excerpts


def _flatten(html: str) -> BeautifulSoup:
    soup = BeautifulSoup(html, "html.parser")
    for decoration in soup.select("[aria-hidden], .govuk-visually-hidden, figure:has(img)"):
        decoration.extract()
    for live_block in soup.select(".live-block"):
        live_block.string = "…"  # a team's name would match almost any question about its guide
    for wrapper in soup.select(f"{_CALLOUTS}, .accordion"):
        wrapper.unwrap()
    for label in soup.find_all("h4"):
        label.name = "b"
        label.wrap(soup.new_tag("p"))
    for line_end in soup.find_all(["br", "p", "li", "td", "th"]):
        line_end.insert_after(" ")
    return soup


def _read_sections(parent: Tag, title: str = "", anchor: str = "") -> Iterator[tuple[str, str, list[Block]]]:
    """Yield each section's heading, anchor and blocks. A subheading follows its parent, which may be a condition."""
    heading = title
    blocks: list[Block] = []
    for element in parent.find_all(recursive=False):
        text = element.get_text().strip()
        if element.name in _HEADINGS:
            yield heading, anchor, blocks
            blocks = []
            anchor = str(element.get("id", anchor))
            if element.name == "h2":
                heading = title = text
            else:
                heading = _join_headings(title, text)
        elif element.name == "details" and element.summary and element.div:
            question = _join_headings(heading, element.summary.get_text().strip())
            yield from _read_sections(element.div, question, str(element.div.get("id", anchor)))
        elif text:
            blocks.append(_read_block(element))
    yield heading, anchor, blocks


def _join_headings(parent: str, child: str) -> str:
    return f"{parent}: {child}" if parent else child


def _read_block(element: Tag) -> Block:
    """Return the element as a block, which cannot be quoted if plain lines would change its meaning.

    That is true of tables, nested lists and struck-out or raised text.
    """
    is_paragraph_or_list = element.name in ("p", *_LISTS)
    if not is_paragraph_or_list or element.find_all([*_LISTS, "s", "del", "sup", "sub"]):
        return Block("", (_read_runs(element),))
    lines = element.find_all("li") or [element]
    return Block(element.name, tuple(_read_runs(line) for line in lines))


def _read_runs(line: Tag) -> tuple[Run, ...]:
    return tuple(Run(str(text), _is_bold(text)) for text in line.descendants if isinstance(text, NavigableString))


def _is_bold(text: NavigableString) -> bool:
    return any(parent.name in ("b", "strong") for parent in text.parents)


def _group_blocks(blocks: list[Block]) -> list[list[Block]]:
    if _count_words(blocks) <= MAX_WHOLE_SECTION_WORDS:
        return [blocks]
    groups = [[blocks[0]]]
    for block in blocks[1:]:
        if _continues(groups[-1], block):
            groups[-1].append(block)
        else:
            groups.append([block])
    return groups


def _continues(group: list[Block], block: Block) -> bool:
    """Return whether `block` must stay with the blocks before it to be read correctly."""
    previous = group[-1]
    last_line = previous.texts[-1].rstrip("\"”’')")
    is_introduced = previous.tag not in _LISTS and not last_line.endswith((".", "!"))
    if is_introduced or block.tag != "p" or _DEPENDS_ON_PREVIOUS.search(block.texts[0]):
        return True
    if block.has_label:
        return False
    comments_on_list = previous.tag == "ul" and not block.texts[0].startswith("If ")
    return comments_on_list or any(earlier.has_label for earlier in group)


def _count_words(blocks: Sequence[Block]) -> int:
    return sum(len(text.split()) for block in blocks for text in block.texts)
