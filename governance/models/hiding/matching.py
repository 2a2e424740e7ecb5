"""The matcher that redaction, subject access and erasure share. It ignores case, accents, spacing and markup."""

import re
import unicodedata
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import NamedTuple
from urllib.parse import unquote

from django.utils.text import slugify

from governance.models.hiding import markup
from governance.models.hiding.boilerplate import is_boilerplate
from governance.models.hiding.stored_json import iter_strings
from signpost.database.erasure import ERASED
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
_EQUIVALENT = re.compile(f"[{''.join(_EQUIVALENTS)}]")
# Unicode has no combining characters below U+0300 (Combining Diacritical Marks).
_MAY_BE_AN_ACCENT = re.compile("[\u0300-\U0010ffff]")
# What `_fold()` changes, apart from the case of ASCII letters: spaces, and a character with any accents after it.
_FOLDED = re.compile(r"\s+|.[\u0300-\u036f]+|[^\x00-\x7f]|`")
_WORD = re.compile(r"[^\W_]+")
_NOT_A_WORD = re.compile(r"[\W_]+")
# Matches the text before the first word of a sentence, line, list item or paragraph.
_SENTENCE_START = re.compile(r"(?:\n(?:- |#+ )?|[.!?:]\s|<(?:p|li|td|h\d)>)\s*\Z")
_LOOKBEHIND = 8
# Matches the text after the last word of one.
_SENTENCE_END = re.compile(r"\s*(?:\Z|\n|</(?:p|li|td|h\d)>)|(?<=[.!?])\s")


def normalize_text(text: str) -> str:
    """Normalise text for comparison: strip tags and accents, fold case, and unify spaces, quotes and hyphens."""
    return _fold(markup.decode_entities(markup.strip_tags(text)))


@lru_cache(maxsize=32)
def searchable_text(stored: str) -> str:
    """Return all that a person could read in some text, HTML or JSON, normalised.

    It is cached because it is compared with every withheld text.
    """
    return _fold("\0".join(text for string in iter_strings(stored) for text in markup.read_texts(string.text)))


def squash(normalized: str) -> str:
    """Keep only the letters and digits. Text cannot match unless its squashed form has the matcher's `clue`."""
    return _NOT_A_WORD.sub("", normalized)


def read_address(address: str) -> str:
    """Normalise a web address, email address or file name."""
    return _fold(unquote(address))


def _fold(text: str) -> str:
    # A search normalises all stored text, so each step uses operations implemented in C.
    text = _unify_punctuation(_with_single_spaces(text))
    if not text.isascii():
        text = _unify_punctuation(_MAY_BE_AN_ACCENT.sub(_drop_combining, unicodedata.normalize("NFKD", text)))
    return text.casefold()


def _with_single_spaces(text: str) -> str:
    start, end = (" " if edge.isspace() else "" for edge in (text[:1], text[-1:]))
    inside = " ".join(text.split())
    return f"{start}{inside}{end}" if inside else start


def _unify_punctuation(text: str) -> str:
    return _EQUIVALENT.sub(lambda match: _EQUIVALENTS[match[0]], text)


def _drop_combining(match: re.Match[str]) -> str:
    return "" if unicodedata.combining(match[0]) else match[0]


@lru_cache(maxsize=8)
def _fold_with_positions(text: str) -> markup.Passage:
    return markup.to_passage(text).decode(_FOLDED, lambda match: _fold(match[0]))


@dataclass(frozen=True)
class TextMatcher:
    """A matcher for one withheld text, however it is typed.

    It applies to rows in the `within` scopes, or everywhere if that is empty. `is_short` marks text that could be an
    ordinary word.
    """

    said: str
    notice: str = ERASED
    within: frozenset[str] = frozenset()
    is_short: bool = False

    @cached_property
    def plain(self) -> str:
        return normalize_text(self.said).strip()

    @cached_property
    def clue(self) -> str:
        return squash(self.plain)

    @cached_property
    def slug(self) -> str:
        return slugify(self.said)

    @property
    def is_one_word(self) -> bool:
        return " " not in self.plain

    @cached_property
    def words(self) -> re.Pattern[str]:
        """The pattern for normalised text. It matches only whole words, so that "Mia" leaves "Miami"."""
        start = r"(?<![^\W_])" if self.plain[0].isalnum() else ""
        end = r"(?![^\W_])" if self.plain[-1].isalnum() else ""
        return re.compile(f"{start}{re.escape(self.plain)}{end}")

    @cached_property
    def _address(self) -> re.Pattern[str]:
        return re.compile(_join_words(self.plain, r"[\W_]*"))

    def is_in(self, stored: str) -> bool:
        """Return whether some text, HTML or JSON contains a match, ignoring scope."""
        normalized = searchable_text(stored)
        return self.plain in normalized and bool(self.words.search(normalized))

    def is_in_address(self, normalized: str) -> bool:
        """Return whether a normalised address has the words, however they are joined: "ZoeOQuill2", "zoe-oquills"."""
        return has_letters(self.clue) and self.clue in squash(normalized) and bool(self._address.search(normalized))

    def is_repeated_in(self, text: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Return whether `text` contains a match and its row is in scope. `belongs` is called only if needed."""
        return self.is_in(text) and (not self.within or bool(self.within & belongs()))

    def is_in_slug(self, slug: str, belongs: Callable[[], frozenset[str]]) -> bool:
        """Return whether a slug contains the text and its row is in scope."""
        is_part = has_letters(self.slug) and f"-{self.slug}-" in f"-{slug}-"
        return is_part and (not self.within or bool(self.within & belongs()))

    def find(self, text: str) -> list[markup.Span]:
        """Return where each match is in some decoded text."""
        if not self.words.search(_fold(text)):
            return []
        folded = _fold_with_positions(text)
        return [folded.locate(*match.span()) for match in self.words.finditer(folded.text.lower())]

    def replace_in(self, text: str) -> str:
        """Replace each match with the notice, keeping the markup balanced."""
        spans = [passage.locate(*span) for passage in markup.read_passages(text) for span in self.find(passage.text)]
        edits = []
        for start, end in spans:
            first, *rest = markup.split_around_tags(text, start, end)
            edits += [Edit(*first, self._word_notice(text, start, end)), *(Edit(*piece, "") for piece in rest)]
        return apply_edits(text, edits)

    def _word_notice(self, text: str, start: int, end: int) -> str:
        """Capitalise the notice at the start of a sentence or line, and bracket it if it is inside another sentence."""
        before = ("\n" if start <= _LOOKBEHIND else "") + text[max(0, start - _LOOKBEHIND) : start]
        begins = _SENTENCE_START.search(before)
        is_within = self.notice.endswith(".") and not (begins and _SENTENCE_END.match(text, end))
        notice = f"[{self.notice[:-1]}]" if is_within else self.notice
        return notice[:1].upper() + notice[1:] if begins else notice


class NameMatcher(TextMatcher):
    """A matcher for a name or phrase that an officer typed."""

    @cached_property
    def words(self) -> re.Pattern[str]:
        """A full name also matches as it is written in a file name, which is where a picture's title comes from."""
        spaced = TextMatcher(self.said).words
        if self.is_one_word or not has_letters(self.clue):
            return spaced
        joined = _join_words(self.plain, "[-_.']?")
        return re.compile(f"{spaced.pattern}|{joined}")

    def find(self, text: str) -> list[markup.Span]:
        """One word with a capital skips lower case: Will is not "will"."""
        spans = super().find(text)
        if not self.is_one_word or self.said.islower():
            return spans
        return [(start, end) for start, end in spans if not text[start:end].islower()]


def _join_words(plain: str, separator: str) -> str:
    """Return a pattern for the words between other letters. A slug loses the apostrophe before a final "s"."""
    words = _WORD.findall(plain)
    possessive = "s?" if len(words) > 1 else ""
    return rf"(?<![^\W\d_]){separator.join(words)}{possessive}(?![^\W\d_])"


class Edit(NamedTuple):
    """A span of some text, and what replaces it."""

    start: int
    end: int
    text: str


def drop_overlaps(edits: Iterable[Edit]) -> list[Edit]:
    """Return the edits in order, without any that starts inside another."""
    kept: list[Edit] = []
    for edit in sorted(edits, key=lambda edit: (edit.start, -edit.end)):
        if not kept or edit.start >= kept[-1].end:
            kept.append(edit)
    return kept


def apply_edits(text: str, edits: Iterable[Edit]) -> str:
    """The one replacement. Every character outside the edits is kept as it was."""
    pieces = []
    done = 0
    for edit in drop_overlaps(edits):
        pieces += [text[done : edit.start], edit.text]
        done = edit.end
    return "".join(pieces) + text[done:]


def has_letters(address: str) -> bool:
    """Return whether a slug has letters. One of only digits, such as `2022-2025`, identifies nobody."""
    return any(character.isalpha() for character in address)


def split_paragraphs(html: str) -> list[str]:
    """Return the text of each paragraph, heading, list item and table cell. HTML entities stay escaped."""
    lines = markup.strip_tags(html).splitlines()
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
