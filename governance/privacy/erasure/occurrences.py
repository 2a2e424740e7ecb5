"""Find each place in a cell where a name appears, with its sentence and the edits that would erase it."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto

from django.db.models import FileField, SlugField

from governance.models.hiding.markup import Passage, Span, read_passages, split_around_tags
from governance.models.hiding.matching import Edit, TextMatcher, read_address, searchable_text, squash
from governance.models.hiding.stored_json import StoredString, iter_strings
from governance.privacy.erasure.cells import Cell
from signpost.database.erasure import ERASED

# JSON keys whose values only code writes, those that hold a slug or a file's name, and those that hold a name.
_CODE_KEYS = frozenset({"id", "type", "translation_key", "contentpath", "position", "freq", "byday", "code"})
_SLUG_KEYS = frozenset({"slug", "url_path", "file", "filename"})
_NAME_KEYS = frozenset({"name", "title"})
_IDENTIFIER = re.compile(r"[a-z0-9_]*[a-z][a-z0-9_]*")
# A path on its own, a web address or an email address.
_ADDRESS = re.compile(
    r"""\A(?:/|mailto:)\S+\Z|(?:https?://|www\.)[^\s"<>]*[\w/]|(?<![\w.+'-])[\w.+'-]+@[\w.-]*\w""", re.IGNORECASE
)
_SEGMENT = re.compile(r"[^/?#]+")
_FILE_EXTENSION = re.compile(r"\.[a-zA-Z]{2,4}\d?\Z")
_SENTENCE_BREAK = re.compile(r"(?<=[.!?])[’”\"']?\s+(?=[‘“\"']?[A-Z])")
_CONTEXT_WORDS = 20


class Form(Enum):
    TEXT = auto()  # The name becomes the erasure marker.
    LINK = auto()  # The whole address is removed, because an edited one could be someone else's.
    SLUG = auto()  # Our own slug or file name is replaced.


@dataclass(frozen=True, slots=True)
class Quote:
    """The words that would be erased, in their sentence."""

    before: str
    words: str
    after: str

    def __str__(self) -> str:
        return f"{self.before}{self.words}{self.after}"


@dataclass(frozen=True, slots=True)
class Occurrence:
    cell: Cell
    matcher: TextMatcher
    form: Form
    quote: Quote
    paragraph: str
    # The JSON key that it is stored under.
    key: str
    edits: tuple[Edit, ...]
    # For an address: the part between slashes that has the name, and the address as far as the end of that part.
    segment: Span = (0, 0)
    path: str = ""
    # Its turn among the cell's occurrences.
    number: int = 0

    @property
    def anchor(self) -> str:
        return f"{self.cell.row._meta.label}:{self.cell.row.pk}:{self.cell.field.name}:{self.number}"

    def with_slug(self, slug: str) -> "Occurrence":
        """Replace only the part of the address that has the name."""
        return replace(self, form=Form.SLUG, edits=(Edit(*self.segment, slug),))


def may_mention(matchers: Sequence[TextMatcher], stored: str) -> bool:
    """A quick first pass, which also accepts codes."""
    text = searchable_text(stored)
    address = read_address(text) if "%" in text else text
    letters = squash(address)
    return any(
        matcher.clue in letters and (matcher.words.search(text) or matcher.is_in_address(address))
        for matcher in matchers
    )


def find_occurrences(cell: Cell, matchers: Sequence[TextMatcher]) -> list[Occurrence]:
    """Return the occurrences that do not overlap, preferring earlier matchers. Markup and codes are never matched."""
    return [replace(found, number=number) for number, found in enumerate(_iter_occurrences(cell, matchers))]


def _iter_occurrences(cell: Cell, matchers: Sequence[TextMatcher]) -> Iterator[Occurrence]:
    for string in iter_strings(cell.text):
        wanted = [matcher for matcher in matchers if not _is_code(string, matcher)]
        if not may_mention(wanted, string.text):
            continue
        for passage in read_passages(string.text):
            reader = _PassageReader(cell, string, passage)
            if isinstance(cell.field, SlugField | FileField) or (string.key in _SLUG_KEYS and not string.is_key):
                yield from reader.find_in_address((0, len(passage.text)), wanted, Form.SLUG)
            else:
                yield from reader.find_in_text(wanted)


def group_edits(occurrences: Iterable[Occurrence]) -> dict[Cell, list[Edit]]:
    edits: dict[Cell, list[Edit]] = defaultdict(list)
    for occurrence in occurrences:
        edits[occurrence.cell] += occurrence.edits
    return edits


def _is_code(string: StoredString, matcher: TextMatcher) -> bool:
    if string.parent is None:
        return False
    is_identifier = bool(_IDENTIFIER.fullmatch(string.text))
    if string.is_key:
        return is_identifier
    if not matcher.is_one_word or " " in string.text:
        return False
    # An imported column's heading is no identifier, so its cells are never codes.
    is_field = not string.key or bool(_IDENTIFIER.fullmatch(string.key))
    return string.key in _CODE_KEYS or (is_identifier and is_field and string.key not in _NAME_KEYS | _SLUG_KEYS)


@dataclass(frozen=True, slots=True)
class _PassageReader:
    cell: Cell
    string: StoredString
    passage: Passage

    def find_in_text(self, matchers: Sequence[TextMatcher]) -> Iterator[Occurrence]:
        addresses = [address.span() for address in _ADDRESS.finditer(self.passage.text)]
        taken: list[Span] = []
        for matcher in matchers:
            for start, end in matcher.find(self.passage.text):
                is_in_address = any(first <= start and end <= last for first, last in addresses)
                if not is_in_address and not _overlaps((start, end), taken):
                    taken.append((start, end))
                    yield self._build(matcher, Form.TEXT, (start, end), self._mark((start, end)))
        for address in addresses:
            if not _overlaps(address, taken):
                yield from self.find_in_address(address, matchers, Form.LINK)

    def find_in_address(self, span: Span, matchers: Sequence[TextMatcher], form: Form) -> Iterator[Occurrence]:
        """Yield an occurrence for each part that has a name, or for the whole address if the name spans parts."""
        text = self.passage.text
        matcher = _match_address(text[span[0] : span[1]], matchers)
        if matcher is None:
            return
        segments = [part.span() for part in _SEGMENT.finditer(text, *span) if _match_address(part[0], matchers)]
        for start, end in segments or [span]:
            stem_end = start + len(_FILE_EXTENSION.sub("", text[start:end]))
            segment = self._to_stored(self.passage.locate(start, stem_end or end))
            edits = (Edit(*segment, "erased"),) if form is Form.SLUG else self._remove(span)
            yield replace(self._build(matcher, form, span, edits), segment=segment, path=text[span[0] : end])

    def _mark(self, span: Span) -> tuple[Edit, ...]:
        first, *rest = map(self._to_stored, split_around_tags(self.string.text, *self.passage.locate(*span)))
        return Edit(*first, ERASED), *(Edit(*piece, "") for piece in rest)

    def _remove(self, span: Span) -> tuple[Edit, ...]:
        """An address in a sentence is marked. One on its own is left blank, and a link keeps only its text."""
        source = self.passage.locate(*span)
        if self.passage.attribute and span == (0, len(self.passage.text)):
            return (Edit(*self._to_stored(self.passage.attribute), ""),)
        if source == (0, len(self.string.text)) and not self.string.is_key:
            return (Edit(*self._to_stored(source), ""),)
        return self._mark(span)

    def _to_stored(self, span: Span) -> Span:
        return self.string.locate(span[0]), self.string.locate(span[1])

    def _build(self, matcher: TextMatcher, form: Form, span: Span, edits: tuple[Edit, ...]) -> Occurrence:
        text = self.passage.text
        start, end = span
        before = text[:start].rpartition("\n")[2]
        after = text[end:].partition("\n")[0]
        words = " ".join(text[start:end].split())
        paragraph = f"{before}{words}{after}".strip()
        return Occurrence(self.cell, matcher, form, _quote(before, words, after), paragraph, self.string.key, edits)


def _overlaps(span: Span, others: Iterable[Span]) -> bool:
    return any(start < span[1] and span[0] < end for start, end in others)


def _match_address(address: str, matchers: Sequence[TextMatcher]) -> TextMatcher | None:
    normalized = read_address(address)
    return next((matcher for matcher in matchers if matcher.is_in_address(normalized)), None)


def _quote(before: str, words: str, after: str) -> Quote:
    """Shorten a paragraph to the sentence, or to the nearest words of a long one."""
    # With a capital after it, so that a sentence which starts with the name is cut there.
    opening = _SENTENCE_BREAK.split(f"{before}A")[-1][:-1]
    earlier = re.split(r"\s+", opening.lstrip())
    later = re.split(r"\s+", _SENTENCE_BREAK.split(after)[0].rstrip())
    if len(earlier) > _CONTEXT_WORDS:
        earlier = ["…", *earlier[-_CONTEXT_WORDS:]]
    if len(later) > _CONTEXT_WORDS:
        later = [*later[:_CONTEXT_WORDS], "…"]
    return Quote(" ".join(earlier), words, " ".join(later))
