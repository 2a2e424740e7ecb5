"""Rank a search that has no words: specialist listings first, and children's services before adults'.

A document's `focus` codes record the signs that it specialises in each of its needs and topics. Each sign becomes a
weak preference, which changes the order but never the results. The `ages` module does the same for an age.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from search.lib import analysis
from search.pipeline.browsing.ages import get_age_codes, get_age_preferences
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
    subjects: Mapping[str, Sequence[Subject]],
    *,
    title: str,
    summary: str,
    kind: str,
    ages: tuple[float | None, float | None],
) -> frozenset[str]:
    """Return the `focus` codes for a document with these `subjects` by facet."""
    topics = subjects.get("topic", ())
    main_topics = [code for topic in topics for code in topic.codes] if len(topics) <= MAX_SPECIALIST_TERMS else []
    minimum_age, _ = ages
    age_codes = frozenset(get_age_codes(*ages, kind=kind, topics=main_topics))
    for_adults = (minimum_age or 0) >= ADULT_AGE
    return age_codes.union(
        _focus_code(facet, code, sign, for_adults=for_adults)
        for facet, terms in subjects.items()
        for subject in terms
        for sign in _signs(subject, len(terms), title, summary)
        for code in subject.codes
    )


def get_described_need_codes(needs: Collection[str]) -> frozenset[str]:
    """Return the `focus` codes for needs that a listing describes but has not ticked."""
    signs = [IN_SUMMARY]
    if len(needs) <= MAX_SPECIALIST_TERMS:
        signs.append(FEW_TERMS)
    return frozenset(_focus_code("need", code, sign, for_adults=False) for code in needs for sign in signs)


def get_focus_preferences(facet: str, chosen: Sequence[str], *, audiences: Sequence[bool]) -> Iterator[Preference]:
    """Yield a weak preference for each sign of a specialist. `audiences` has True to include adults' services."""
    for sign in SIGNS:
        codes = (_focus_code(facet, code, sign, for_adults=for_adults) for code in chosen for for_adults in audiences)
        yield Preference("focus", tuple(codes), weak=True)


def rank_for_browsing(request: SearchRequest) -> SearchRequest:
    """Add the weak preferences, unless words, a location or a chosen sort already decide the order."""
    if request.is_only_a_need and request.sort == "best":
        signs = get_focus_preferences("need", request.wanted_codes("need"), audiences=(False, True))
        return replace(request, preferences=(*request.preferences, *signs))
    has_query = request.question or request.words or request.preferences
    if request.sort != "best" or request.near or (has_query and not _is_only_an_age(request)):
        return request
    ages = _get_ages(request)
    has_subject = any(request.filters.get(facet) for facet in FOCUS_FACETS)
    # Without an age, adults' services gain nothing, so they follow all the others.
    audiences = (False, True) if ages else (False,)
    if ages:
        preferences = get_age_preferences(ages, has_subject=has_subject)
    else:
        preferences = [Preference("age", ages=(0, ADULT_AGE - 1), weak=True)]
    for facet in FOCUS_FACETS:
        if chosen := request.filters.get(facet):
            preferences += get_focus_preferences(facet, chosen, audiences=audiences)
    if has_subject:
        # A guide applies to every family with the need, so it goes before a general service.
        preferences.append(Preference("kind", ("guide",), weak=True))
    return replace(request, preferences=(*request.preferences, *preferences), meant="", verbatim=None)


def _is_only_an_age(request: SearchRequest) -> bool:
    """Return whether the query gives one age or age range and nothing else, such as "under 5s"."""
    has_text = request.words or request.concepts or request.hints or request.asides or request.themes
    return not has_text and len(request.preferences) == 1 and request.preferences[0].ages is not None


def _get_ages(request: SearchRequest) -> tuple[float, float] | None:
    if request.ages:
        return min(request.ages), max(request.ages)
    return next((item.ages for item in (*request.demands, *request.preferences) if item.ages), None)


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
