"""Read HTML as the text that a person sees, and remember where each character came from."""

import html
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

Span = tuple[int, int]

# A block tag starts a new line. Any other tag may fall inside a word.
_BLOCK = (
    "address|article|aside|blockquote|br|caption|dd|div|dl|dt|figcaption|figure|footer|h[1-6]|header|hr|li|main|nav|ol|p|pre|"
    "section|table|tbody|td|tfoot|th|thead|tr|ul"
)
_TAG = re.compile(
    rf"<(?P<closes>/?)(?P<name>(?P<block>{_BLOCK})|[a-z][a-z0-9-]*)(?P<attributes>\s[^<>=]*=[^<>]*| ?)/?>"
)
_ATTRIBUTE = re.compile(r"""\s([\w:-]+)=(?:"([^"]*)"|'([^']*)'|([^\s"']+))""")
# Only code writes these. Any other attribute, such as a link's address or a picture's alt text, may name someone.
_CODE_ATTRIBUTES = frozenset(
    {"class", "data-block-key", "dir", "embedtype", "format", "id", "lang", "linktype", "rel", "role", "style", "type"}
)
_ENTITY = re.compile(r"&#?\w+;")


@dataclass(frozen=True, slots=True)
class Passage:
    """Decoded text. Character `i` came from between `starts[i]` and `ends[i]` in its source."""

    text: str
    starts: Sequence[int]
    ends: Sequence[int]
    # If this is an attribute's value, the whole attribute in the source.
    attribute: Span | None = None

    def decode(self, pattern: re.Pattern[str], replace: Callable[[re.Match[str]], str]) -> "Passage":
        """Like `re.sub()`. Each new character comes from the whole of its match."""
        pieces = []
        starts: list[int] = []
        ends: list[int] = []
        done = 0
        for match in pattern.finditer(self.text):
            new = replace(match)
            pieces += [self.text[done : match.start()], new]
            starts += [*self.starts[done : match.start()], *[self.starts[match.start()]] * len(new)]
            ends += [*self.ends[done : match.start()], *[self.ends[match.end() - 1]] * len(new)]
            done = match.end()
        text = "".join(pieces) + self.text[done:]
        return Passage(text, [*starts, *self.starts[done:]], [*ends, *self.ends[done:]], self.attribute)

    def locate(self, start: int, end: int) -> Span:
        """Convert a span of `text` to one of the source."""
        return self.starts[start], self.ends[end - 1]


def to_passage(text: str, start: int = 0, attribute: Span | None = None) -> Passage:
    return Passage(text, range(start, start + len(text)), range(start + 1, start + len(text) + 1), attribute)


def read_passages(markup: str) -> Iterator[Passage]:
    """Yield the visible text, and then each attribute's value. Plain text is yielded as it is."""
    yield to_passage(markup).decode(_TAG, _read_tag).decode(_ENTITY, _read_entity)
    for attribute in _iter_attributes(markup):
        value = attribute.lastindex or 0
        passage = to_passage(attribute[value], attribute.start(value), attribute.span())
        yield passage.decode(_ENTITY, _read_entity)


def read_texts(markup: str) -> list[str]:
    """Return the text of each of `read_passages()`. This is much quicker, because it keeps no positions."""
    values = [attribute[attribute.lastindex or 0] for attribute in _iter_attributes(markup)]
    return [decode_entities(text) for text in (strip_tags(markup), *values)]


def strip_tags(markup: str) -> str:
    return _TAG.sub(_read_tag, markup)


def decode_entities(text: str) -> str:
    return _ENTITY.sub(_read_entity, text)


def split_around_tags(markup: str, start: int, end: int) -> list[Span]:
    """Return the parts of a span that can be removed without unbalancing the markup.

    An inline element that is wholly inside the span is part of it.
    """
    kept: list[re.Match[str]] = []
    for tag in _TAG.finditer(markup, start, end):
        closes_last = kept and tag["closes"] and not kept[-1]["closes"] and kept[-1]["name"] == tag["name"]
        if closes_last and not tag["block"]:
            kept.pop()
        else:
            kept.append(tag)
    edges = [start, *(edge for tag in kept for edge in tag.span()), end]
    return [(first, last) for first, last in zip(edges[::2], edges[1::2], strict=True) if first < last]


def _iter_attributes(markup: str) -> Iterator[re.Match[str]]:
    for tag in _TAG.finditer(markup):
        for attribute in _ATTRIBUTE.finditer(markup, *tag.span("attributes")):
            if attribute[1] not in _CODE_ATTRIBUTES:
                yield attribute


def _read_tag(tag: re.Match[str]) -> str:
    if tag["block"]:
        return "\n"
    is_note_number = tag[0] == "<sup>" and tag.string[tag.end() : tag.end() + 1].isdigit()
    return " " if is_note_number else ""


def _read_entity(entity: re.Match[str]) -> str:
    return html.unescape(entity[0])
