"""Rank a search that has no words: specialist listings first, and children's services before adults'.

A document's `focus` codes record the signs that it specialises in each of its needs and topics. Each sign becomes a
weak preference, which changes the order but never the results.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from search.lib import analysis
from search.query import Preference, SearchRequest

FOCUS_FACETS = ("need", "topic")
ADULT_AGE = 18
# A listing with more terms than this in one facet is a general service.
MAX_SPECIALIST_TERMS = 3
SIGNS = IN_TITLE, IN_SUMMARY, ONLY_TERM, FEW_TERMS = "title", "summary", "only", "few"


@dataclass(frozen=True, slots=True)
class Subject:
    """A need or topic of a document: its code with those of its ancestors, and its names."""

    codes: Iterable[str]
    names: Iterable[str]


def get_focus_codes(
    subjects: Mapping[str, Sequence[Subject]], *, title: str, summary: str, minimum_age: float | None
) -> frozenset[str]:
    """Return the `focus` codes for a document with these `subjects` by facet."""
    for_adults = (minimum_age or 0) >= ADULT_AGE
    return frozenset(
        _focus_code(facet, code, sign, for_adults=for_adults)
        for facet, terms in subjects.items()
        for subject in terms
        for sign in _signs(subject, len(terms), title, summary)
        for code in subject.codes
    )


def rank_for_browsing(request: SearchRequest) -> SearchRequest:
    """Add the weak preferences, unless words, a location or a chosen sort already decide the order."""
    if request.sort != "best" or request.near or request.question or request.words or request.preferences:
        return request
    has_age = request.age is not None or any(demand.ages for demand in request.demands)
    # Without an age, adults' services gain nothing, so they follow all the others.
    audiences = (False, True) if has_age else (False,)
    preferences = [] if has_age else [Preference("age", ages=(0, ADULT_AGE - 1), weak=True)]
    for facet in FOCUS_FACETS:
        for sign in SIGNS if request.filters.get(facet) else ():
            codes = (
                _focus_code(facet, code, sign, for_adults=for_adults)
                for code in request.filters[facet]
                for for_adults in audiences
            )
            preferences.append(Preference("focus", tuple(codes), weak=True))
    if any(request.filters.get(facet) for facet in FOCUS_FACETS):
        # A guide applies to every family with the need, so it goes before a general service.
        preferences.append(Preference("kind", ("guide",), weak=True))
    return replace(request, preferences=tuple(preferences))


def _signs(subject: Subject, term_count: int, title: str, summary: str) -> Iterator[str]:
    names = [tokens for name in subject.names if (tokens := set(analysis.query_terms(name)))]
    for sign, text in ((IN_TITLE, title), (IN_SUMMARY, f"{title} {summary}")):
        written = set(analysis.tokens(text))
        if any(name <= written for name in names):
            yield sign
    if term_count == 1:
        yield ONLY_TERM
    if term_count <= MAX_SPECIALIST_TERMS:
        yield FEW_TERMS


def _focus_code(facet: str, code: str, sign: str, *, for_adults: bool) -> str:
    return f"{facet}:{code}:{sign}{':adults' if for_adults else ''}"
