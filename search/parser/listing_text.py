"""What a listing's own sentences tell of it though nobody set it as a fact: "for autistic girls", "every Tuesday", "£4 a
session". They are read by what reads the questions of families, less what only families mean by their words."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping

from search.lib.analysis import commonest, stem
from search.parser import vocabulary
from search.parser.dates.days import told_days
from search.parser.recognisers.cost import price
from search.parser.tokens import Reading, Span
from search.registry import Term

SENTENCES_READ = 12
# Facets of which phrases of ours are as true of a listing as of a question.
TOLD_BY_PHRASES = frozenset({"access", "delivery", "diagnosis", "language"})

_SENTENCE = re.compile(r"(?<=[.!?;:])\s+|\n+")
_DENIED = re.compile(
    r"\b(?:no|not|without|isnt|arent|dont|doesnt|cant|cannot|unable|never|except|excluding|sorry)(?: \S+){0,4} $"
)


def told(text: str, terms: Mapping[str, tuple[Term, ...]]) -> Mapping[str, frozenset[str]]:
    """The codes of each facet that the first sentences of `text` tell, by the names of `terms` and by our phrases."""
    found: defaultdict[str, set[str]] = defaultdict(set)
    for sentence in _SENTENCE.split(text)[:SENTENCES_READ]:
        for facet, codes in _of_sentence(Reading(sentence), terms):
            found[facet].update(codes)
    return {facet: frozenset(codes) for facet, codes in found.items()}


def _of_sentence(reading: Reading, terms: Mapping[str, tuple[Term, ...]]) -> Iterator[tuple[str, tuple[str, ...]]]:
    if codes := price(reading):
        yield "cost", codes
    if codes := told_days(reading):
        yield "day", codes
    said = [found for facet, its in terms.items() for found in vocabulary.names(facet, its).find(reading)]
    said += [found for found in vocabulary.phrase_meanings().find(reading) if found.meaning.filter in TOLD_BY_PHRASES]
    for found in said:
        if not (_is_everyday(reading, found.span) or _is_denied(reading, found.span)):
            yield found.meaning.filter, found.meaning.codes


def _is_everyday(reading: Reading, span: Span) -> bool:
    """Whether it is one word that everybody uses for much else: "Worried that he isn't talking?" tells of no anxiety."""
    return span.end - span.first == 1 and stem(reading.words[span.first]) in commonest()


def _is_denied(reading: Reading, span: Span) -> bool:
    return bool(_DENIED.search(reading.before(span.first)))
