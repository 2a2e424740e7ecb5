"""Infer facet codes from a listing's text: "for autistic girls", "every Tuesday", "£4 a session".

This reuses the query recognisers, except those that apply only to a family's wording.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping

from search.lib.analysis import common_stems, stem
from search.parser import vocabulary
from search.parser.dates.days import days_in_listing
from search.parser.phrases import Phrases
from search.parser.recognisers.cost import price
from search.parser.tokens import Span, TokenStream
from search.registry import Term

MAX_SENTENCES = 12
# Facets whose parser phrases mean the same in a listing as in a query.
PHRASE_FACETS = frozenset({"access", "delivery", "diagnosis", "language"})

_SENTENCE = re.compile(r"(?<=[.!?;:])\s+|\n+")
_IN_HOLIDAYS = re.compile(
    r"\b(?:holiday (?:clubs?|camps?|play ?schemes?)|(?:in|during|every) (?:the )?(?:school holidays?|half terms?))\b"
)
_NOT_RUNNING = re.compile(r"\b(?:no|not|dont|doesnt|except|excluding|apart|clos\w+|shut|stops?|break|term time)\b")
_NEGATION = re.compile(
    r"\b(?:no|not|without|isnt|arent|dont|doesnt|cant|cannot|unable|never|except|excluding|sorry)(?: \S+){0,4} $"
)


def infer_codes(text: str, terms: Mapping[str, tuple[Term, ...]]) -> Mapping[str, frozenset[str]]:
    """Return the codes by facet that the first sentences of `text` mention, using `terms` and the parser phrases."""
    inferred: defaultdict[str, set[str]] = defaultdict(set)
    for sentence in _SENTENCE.split(text)[:MAX_SENTENCES]:
        for facet, codes in _sentence_codes(TokenStream(sentence), terms):
            inferred[facet].update(codes)
    return {facet: frozenset(codes) for facet, codes in inferred.items()}


def find_term_codes(text: str, names: Phrases[vocabulary.Meaning]) -> set[str]:
    """Like `infer_codes()`, but quicker, for the `vocabulary.names()` of one facet."""
    codes: set[str] = set()
    for sentence in _SENTENCE.split(text)[:MAX_SENTENCES]:
        stream = TokenStream(sentence)
        for match in names.find(stream):
            if _is_meant(stream, match.span):
                codes.update(match.meaning.codes)
    return codes


def _sentence_codes(
    stream: TokenStream, terms: Mapping[str, tuple[Term, ...]]
) -> Iterator[tuple[str, tuple[str, ...]]]:
    if codes := price(stream):
        yield "cost", codes
    if codes := days_in_listing(stream):
        yield "day", codes
    if _IN_HOLIDAYS.search(stream.line) and not _NOT_RUNNING.search(stream.line):
        yield "season", ("school_holidays",)
    matches = [
        match for facet, facet_terms in terms.items() for match in vocabulary.names(facet, facet_terms).find(stream)
    ]
    matches += [match for match in vocabulary.phrase_meanings().find(stream) if match.meaning.filter in PHRASE_FACETS]
    for match in matches:
        if _is_meant(stream, match.span):
            yield match.meaning.filter, match.meaning.codes


def _is_meant(stream: TokenStream, span: Span) -> bool:
    return not (_is_common_word(stream, span) or _is_negated(stream, span))


def _is_common_word(stream: TokenStream, span: Span) -> bool:
    """Return whether the match is one common word: "Worried that he isn't talking?" is not about anxiety."""
    return span.end - span.first == 1 and stem(stream.words[span.first]) in common_stems()


def _is_negated(stream: TokenStream, span: Span) -> bool:
    return bool(_NEGATION.search(stream.before(span.first)))
