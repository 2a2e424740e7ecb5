"""Find and replace repeats of withheld text, ignoring case, accents, spacing and HTML markup."""

import re
import unicodedata
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from django.utils.text import slugify

from governance.privacy.hiding.boilerplate import is_boilerplate
from governance.privacy.hiding.columns import ERASED
from signpost.exports.rich_text import linkify

# Minimum lengths of text, names and document paragraphs that are distinctive enough to search for widely.
_SHORTEST = 8
_SHORTEST_NAME = 5
_SHORTEST_PARAGRAPH = 24
# Two words, such as "Mia Lee", are distinctive however short they are.
_TWO_WORDS = re.compile(r"[^\W\d]{2}\S*\s+[^\W\d]{2}")
# A briefing note replaces this opening with the priority's number.
ORIGIN_OPENING = "This priority "


# Characters that are typed interchangeably.
_EQUIVALENTS = {
    **dict.fromkeys("‘’ʼ`´", "'"),
    **dict.fromkeys("“”", '"'),
    **dict.fromkeys("‐‑‒–—−", "-"),
    **dict.fromkeys("\u00ad\u200b\u200c\u200d\u2060\ufeff", ""),  # zero-width
}
# HTML tags. A block tag counts as a space, and any other tag may fall inside a word. Attributes, such as a link's
# URL, are searched after the text.
_BLOCK = (
    "address|article|aside|blockquote|br|caption|dd|div|dl|dt|figcaption|figure|footer|h[1-6]|header|hr|li|main|nav|ol|p|pre|"
    "section|table|tbody|td|tfoot|th|thead|tr|ul"
)
_TAG = re.compile(rf"</?(?:({_BLOCK})|[a-z][a-z0-9-]*)(\s[^<>]*)?/?>")
# Whitespace, including its HTML and JSON escapes, and escaped characters.
_SPACES = r"(?:\s|&nbsp;|\\[nrt])+"
_ESCAPED = {"&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#39;": "'", "&#x27;": "'", '\\"': '"'}
_ESCAPE = re.compile("|".join([r"&nbsp;|\\[nrt]", *map(re.escape, _ESCAPED)]))
_EQUIVALENT = re.compile(f"[{''.join(_EQUIVALENTS)}]")
# Unicode has no combining characters below U+0300 (Combining Diacritical Marks).
_MAY_BE_AN_ACCENT = re.compile("[\u0300-\U0010ffff]")
_SPACE_OR_CHARACTER = re.compile("|".join([_SPACES, *map(re.escape, _ESCAPED), "."]), re.DOTALL)


def normalize_text(text: str) -> str:
    """Normalise text for comparison: strip tags and accents, fold case, and unify spaces, quotes and hyphens."""
    return _fold(_strip_tags(text))


def _fold(text: str) -> str:
    text = _unify_punctuation(_with_single_spaces(text))
    if not text.isascii():
        text = _unify_punctuation(_MAY_BE_AN_ACCENT.sub(_drop_combining, unicodedata.normalize("NFKD", text)))
    return text.casefold()


# Matches the text before the first word of a sentence, line, list item or paragraph.
_SENTENCE_START = re.compile(r"(?:\n(?:- |#+ )?|[.!?:]\s|<(?:p|li|td|h\d)>)\s*\Z")
_LOOKBEHIND = 8
# Matches the text after the last word of one.
_SENTENCE_END = re.compile(r"\s*(?:\Z|\n|</(?:p|li|td|h\d)>)|(?<=[.!?])\s")

# An erasure normalises all stored text, so each step below uses operations implemented in C.


def _strip_tags(text: str, block: str = " ") -> str:
    return _split_markup(text, block)[0]


def _split_markup(text: str, block: str = " ") -> tuple[str, str]:
    """Return the text without its tags, and the tags' attributes."""
    if "<" not in text:
        return text, ""
    parts = _TAG.split(text)  # repeating: text, block tag name, attributes
    attributes = "<".join(["", *filter(None, parts[2::3])])
    parts[1::3] = [block if tag else "" for tag in parts[1::3]]
    parts[2::3] = [""] * len(parts[2::3])
    return "".join(parts), attributes


def _source_positions(text: str) -> list[int | None]:
    """Map each character of `_split_markup()`'s output to its index in `text`, or None for separators."""
    between: list[int | None] = []
    attributes: list[int | None] = []
    end = 0
    for mark in _TAG.finditer(text):
        between += [*range(end, mark.start()), *([None] if mark[1] else [])]
        attributes += [None, *range(*mark.span(2))] if mark[2] else []
        end = mark.end()
    return [*between, *range(end, len(text)), *attributes]


def _with_single_spaces(text: str) -> str:
    if "&" in text or "\\" in text:
        text = _ESCAPE.sub(lambda match: _ESCAPED.get(match[0], " "), text)
    start, end = (" " if edge.isspace() else "" for edge in (text[:1], text[-1:]))
    inside = " ".join(text.split())
    return f"{start}{inside}{end}" if inside else start


def _unify_punctuation(text: str) -> str:
    return _EQUIVALENT.sub(lambda match: _EQUIVALENTS[match[0]], text)


def _drop_combining(match: re.Match[str]) -> str:
    return "" if unicodedata.combining(match[0]) else match[0]


@lru_cache(maxsize=4096)
def _plain(character: str) -> str:
    """Normalise one character or run of whitespace, to map match positions back to the original text."""
    return _fold(character)


@lru_cache(maxsize=32)
def searchable_text(text: str) -> str:
    """Return the normalised text to search. It is cached because it is compared with every withheld text."""
    return _fold("".join(_split_markup(text)))


@dataclass(frozen=True, slots=True)
class TextMatcher:
    """A matcher for one withheld text, however it is typed.

    It applies to rows in the `within` scopes, or everywhere if that is empty. `is_short` marks text that could be an
    ordinary word.
    """

    said: str
    notice: str
    within: frozenset[str]
    is_short: bool = False
    plain: str = field(init=False)
    words: re.Pattern[str] = field(init=False)
    address: str = field(init=False)

    def __post_init__(self) -> None:
        """Compile a whole-word pattern."""
        object.__setattr__(self, "address", slugify(self.said))
        plain = normalize_text(self.said).strip()
        object.__setattr__(self, "plain", plain)
        start, end = (r"\b" if character.isalnum() else "" for character in (plain[0], plain[-1]))
        object.__setattr__(self, "words", re.compile(f"{start}{re.escape(plain)}{end}"))

    def is_in(self, text: str) -> bool:
        """Return whether `text` contains a match, ignoring scope."""
        normalized = searchable_text(text)
        return self.plain in normalized and bool(self.words.search(normalized))

    def is_repeated_in(self, text: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Return whether `text` contains a match and its row is in scope. `belongs` is called only if needed."""
        return self.is_in(text) and (not self.within or bool(self.within & belongs()))

    def is_in_slug(self, address: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Return whether a slug contains the text and its row is in scope."""
        is_part = has_letters(self.address) and f"-{self.address}-" in f"-{address}-"
        return is_part and (not self.within or bool(self.within & belongs()))

    def replace_in(self, text: str) -> str:
        """Replace each match with the notice, preserving markup.

        The notice is capitalised at the start of a sentence or line, and bracketed if it is a sentence inside
        another.
        """
        characters = list(text)
        for places in self._match_positions(text):
            first = places[0]
            last = places[-1]
            before = ("\n" if first <= _LOOKBEHIND else "") + text[max(0, first - _LOOKBEHIND) : first]
            begins = _SENTENCE_START.search(before)
            is_within = self.notice.endswith(".") and not (begins and _SENTENCE_END.match(text, last + 1))
            notice = f"[{self.notice[:-1]}]" if is_within else self.notice
            for place in places:
                characters[place] = ""
            characters[first] = notice[:1].upper() + notice[1:] if begins else notice
        return "".join(characters)

    def find_in(self, text: str) -> list[str]:
        """Return each match exactly as it appears in `text`."""
        places = self._match_positions(text) if self.is_in(text) else ()
        return [text[place[0] : place[-1] + 1] for place in places]

    def _match_positions(self, text: str) -> Iterator[list[int]]:
        """Yield the character indexes of each match in `text`."""
        token_indexes: list[int] = []
        ends = [0]
        for number, token in enumerate(_SPACE_OR_CHARACTER.findall("".join(_split_markup(text)))):
            token_indexes += [number] * len(_plain(token))
            ends.append(ends[-1] + len(token))
        token_indexes.append(len(ends) - 1)
        positions = _source_positions(text)
        for match in self.words.finditer(searchable_text(text)):
            # Include the combining accents of the last letter.
            last = max(token_indexes[match.end() - 1] + 1, token_indexes[match.end()])
            places = positions[ends[token_indexes[match.start()]] : ends[last]]
            yield [place for place in places if place is not None]


def has_letters(address: str) -> bool:
    """Return whether a slug has letters. One of only digits, such as `2022-2025`, identifies nobody."""
    return any(character.isalpha() for character in address)


def redact_json(value: Any, copies: Iterable[TextMatcher]) -> Any:
    """Replace every match in a JSON value with its notice."""

    def read(text: str) -> str:
        for matcher in copies:
            text = matcher.replace_in(text) if matcher.is_in(text) else text
        return text

    return map_strings(value, read)


def map_strings(value: Any, read: Callable[[str], str]) -> Any:
    """Apply `read` to every string in a JSON value."""
    match value:
        case str():
            return read(value)
        case list():
            return [map_strings(item, read) for item in value]
        case dict():
            return {name: map_strings(item, read) for name, item in value.items()}
    return value


def split_paragraphs(markup: str) -> list[str]:
    """Return the text of each paragraph, heading, list item and table cell. HTML entities stay escaped."""
    lines = _strip_tags(markup, block="\n").splitlines()
    return [line.strip() for line in lines if line.strip()]


def matchers_for(
    words: str,
    *,
    notice: str,
    within: frozenset[str] = frozenset(),
    is_name: bool = False,
    is_text: bool = False,
    titles: Collection[str] = (),
    short_within: frozenset[str] = frozenset(),
) -> Iterator[TextMatcher]:
    """Yield a matcher for each distinctive paragraph of `words`, longest first.

    A paragraph must contain more than boilerplate and `titles`. Names skip that check. One that is short enough to be
    an ordinary word matches only in the scopes `short_within`, and has no matcher without them.
    """
    if is_text:
        shortest = _SHORTEST_PARAGRAPH
    elif is_name:
        shortest = _SHORTEST_NAME
    else:
        shortest = _SHORTEST
    lines = {line.strip() for line in (split_paragraphs(words) if is_text else words.splitlines())}
    if not is_text:  # also look for each line as a report prints it
        lines |= {str(linkify(line, {}, is_typed=True)).removeprefix(ORIGIN_OPENING) for line in lines}
    for line in sorted({words.strip(), *lines} if not is_text else lines, key=len, reverse=True):
        plain = normalize_text(line).strip()
        if line == ERASED or not plain or (not is_name and is_boilerplate(plain, titles)):
            continue
        if len(line) >= shortest or (not is_text and _TWO_WORDS.search(plain)):
            yield TextMatcher(line, notice, within)
        elif short_within and sum(map(str.isalnum, plain)) > 1:  # not a list's "(b)"
            yield TextMatcher(line, notice, short_within, is_short=True)
