"""Match stemmed phrases in a query, longest first and from left to right.

Stop words may intervene: "refuses to go to school" matches "refuses school".
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from typing import Generic, TypeVar

from search.lib.analysis import plain, stem, stop_words
from search.parser.tokens import Span, TokenStream

ANY = "_"
MAX_GAP = 3
# Negations are never skipped, because they reverse a phrase's meaning.
_NEGATIONS = frozenset({"no", "not", "without", "dont", "doesnt", "isnt", "cant", "never", "hasnt", "havent"})
Meaning = TypeVar("Meaning")


@dataclass(frozen=True, slots=True)
class PhraseMatch(Generic[Meaning]):
    """A matched phrase and its meaning."""

    span: Span
    meaning: Meaning


class Phrases(Generic[Meaning]):
    """A phrase matcher. `_` in a phrase matches any one word. If a phrase is repeated, its first meaning wins."""

    def __init__(self, phrases: Iterable[tuple[str, Meaning]]) -> None:
        self._by_first: dict[str, dict[tuple[str, ...], Meaning]] = defaultdict(dict)
        for phrase, meaning in phrases:
            if stems := tuple(_stems(phrase)):
                self._by_first[stems[0]].setdefault(stems, meaning)
        self._longest_first = {first: sorted(known, key=len, reverse=True) for first, known in self._by_first.items()}

    def find(self, stream: TokenStream) -> Iterator[PhraseMatch[Meaning]]:
        """Yield non-overlapping matches among the unconsumed words, without consuming them."""
        stems = stream.stems()
        at = 0
        while at < len(stems):
            phrase, end = self._longest_at(stream, stems, at)
            if phrase:
                yield PhraseMatch(Span(at, end), self._by_first[phrase[0]][phrase])
            at = end

    def whole(self, stems: tuple[str, ...]) -> Meaning | None:
        """Return the meaning of the phrase that is exactly these stems, or None."""
        return self._by_first.get(stems[0], {}).get(stems) if stems else None

    def _longest_at(self, stream: TokenStream, stems: list[str], at: int) -> tuple[tuple[str, ...], int]:
        """Return the longest phrase that starts at `at`, and its end. If there is none, return () and the next
        position.
        """
        for phrase in self._longest_first.get(stems[at], ()):
            if end := _end_of(phrase, stream.words, stems, at):
                return phrase, end
        return (), at + 1


def _end_of(phrase: tuple[str, ...], typed: list[str], stems: list[str], at: int) -> int:
    """Return where the phrase ends if it starts at `at`, or else 0."""
    between = 0
    for wanted in phrase:
        while at < len(stems) and stems[at] and wanted not in (ANY, stems[at]) and between < MAX_GAP:
            if len(phrase) == 1 or typed[at] not in _skippable_words():
                return 0
            at = at + 1
            between = between + 1
        if at >= len(stems) or not stems[at] or wanted not in (ANY, stems[at]):
            return 0
        at += 1
    return at


@cache
def _skippable_words() -> frozenset[str]:
    return (stop_words() | {"go", "going", "very", "really", "so"}) - _NEGATIONS


def _stems(phrase: str) -> Iterator[str]:
    for word in phrase.split():
        if word == ANY:
            yield ANY
        else:
            yield from map(stem, plain(word))
