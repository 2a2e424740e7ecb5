"""Answer a search about a wait with the local waits of the services that it names."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from localoffer.listings.presenters.text import split_introduction
from localoffer.models import GuidePage, Sector
from localoffer.schedules.details import includes_age
from localoffer.search.answers.matching import HOW_LONG, QUESTION_FILLER
from localoffer.search.answers.selectors import LEADING_RESULTS, Quote, get_leading_guides, get_question
from localoffer.waiting_times.guides import SECTION_ANCHOR, get_guide_waits, has_deadline_or_urgent_help
from localoffer.waiting_times.presenters import Wait, get_waits
from localoffer.waiting_times.selectors import AFTER_SUBJECT, has_waiting_times
from search.lexicon import thesaurus
from search.lib import analysis
from search.pipeline.parameters import SearchParameters
from search.pipeline.run import SearchResponse
from search.query import Concept, SearchRequest
from signpost.caching.lookups import cache_until_changed

# More would push the results off a phone's second screen too.
MAX_WAITS = 2
ADULT_AGE = 16

_WAITING_TIMES = re.compile(r"\bwait(?:ing)? ?(?:lists?|times?)\b", re.IGNORECASE)
_WAIT = re.compile(rf"{_WAITING_TIMES.pattern}|\bwaits?\b", re.IGNORECASE)
_WORDING = (
    f"{QUESTION_FILLER} how long soon quickly list waitlist time queue current local get see seen appointment while"
)


@dataclass(frozen=True, slots=True)
class WaitAnswer:
    """The waits to show above the results. With none, the answer is a link to the Waiting times page."""

    waits: Sequence[Wait]


@dataclass(frozen=True, slots=True)
class _Candidate:
    wait: Wait
    name_tokens: frozenset[str]
    need_tokens: frozenset[str]
    tokens: frozenset[str]


def find_wait_answer(asked: SearchParameters, response: SearchResponse, quote: Quote | None) -> WaitAnswer | None:
    """Return the answer to a query about a published wait or about waits in general, or None for any other query."""
    query = get_question(asked, response)
    says_wait = bool(_WAIT.search(query))
    is_about_waiting = says_wait or HOW_LONG.search(query)
    if response.request.with_decisions or not is_about_waiting:
        return None
    subjects = _find_subjects(response.request)
    if not subjects:
        return WaitAnswer(()) if _WAITING_TIMES.search(query) and has_waiting_times() else None

    chosen = _get_chosen_waits(response)
    waits = _find_named_waits(subjects, chosen, response)
    if not waits and quote and quote.excerpt.anchor == SECTION_ANCHOR:
        waits = chosen
    if not says_wait:
        # "How long does DLA take" is not about the wait for help with the form.
        waits = [wait for wait in waits if wait.is_clinical]
    if quote and has_deadline_or_urgent_help(" ".join(quote.excerpt.texts)):
        waits = [wait for wait in waits if says_wait and wait.may_have_wait]
    return WaitAnswer(waits[:MAX_WAITS]) if waits else None


def _find_subjects(request: SearchRequest) -> list[Concept]:
    """Return what the wait is for, from the words that the parser kept and those that it read as filters."""
    wording = frozenset(analysis.tokens(_WORDING))
    typed = [request.words, *(preference.words for preference in request.preferences)]
    text = " ".join(dict.fromkeys(typed))
    words = _WAIT.sub(" ", text)
    return [concept for concept in thesaurus.concepts(words) if not wording.issuperset(concept.ways[0].tokens)]


def _get_chosen_waits(response: SearchResponse) -> list[Wait]:
    """Return the waits that the leading guide shows."""
    slugs = [hit.id for hit in get_leading_guides(response)[:1]]
    guide = GuidePage.objects.in_english().live().filter(slug__in=slugs).first()
    return get_guide_waits(guide) if guide else []


def _find_named_waits(subjects: Sequence[Concept], chosen: Sequence[Wait], response: SearchResponse) -> list[Wait]:
    """Return the best of the services that match every subject. The longest wait leads, to raise no false hope."""
    leading_ids = {hit.id for hit in response.result.hits[:LEADING_RESULTS]}
    ages = response.request.ages or [wish.ages[0] for wish in response.request.preferences if wish.ages]
    scores = {}
    for candidate in map(_analyse, get_waits()):
        service = candidate.wait.service
        age_range = (service.minimum_age, service.widest_age)
        if ages and not any(includes_age(age_range, age) for age in ages):
            continue
        if _count_matches(subjects, candidate.tokens) < len(subjects):
            continue
        is_leading = str(service.pk) in leading_ids
        if is_leading or _count_matches(subjects, candidate.name_tokens | candidate.need_tokens):
            scores[candidate.wait] = _score(candidate, subjects, chosen, has_age=bool(ages))
    best = max(scores.values(), default=None)
    waits = [wait for wait, score in scores.items() if score == best]
    return sorted(waits, key=lambda wait: wait.availability.weeks or 0, reverse=True)


def _score(
    candidate: _Candidate, subjects: Sequence[Concept], chosen: Sequence[Wait], *, has_age: bool
) -> tuple[int, ...]:
    """Return a sort key that is highest for the wait that the family most likely means.

    Most mean the public service for children, even if a private or adult one has the closer name.
    """
    wait = candidate.wait
    organization = wait.service.organization
    is_public = organization is None or organization.sector != Sector.BUSINESS
    suits_age = has_age or (wait.service.minimum_age or 0) < ADULT_AGE
    has_given_wait = wait.may_have_wait or wait.availability.as_of is not None
    named = _count_matches(subjects, candidate.name_tokens)
    return is_public, suits_age, has_given_wait, named, wait.is_clinical, wait in chosen


def _count_matches(subjects: Sequence[Concept], tokens: frozenset[str]) -> int:
    return sum(any(tokens.issuperset(way.tokens) for way in subject.ways) for subject in subjects)


@cache_until_changed
def _analyse(wait: Wait) -> _Candidate:
    """Return the tokens that a query can match for this wait.

    Only the description's introduction is read, because the rest mentions other services in passing.
    """
    get_waits()  # so that the result leaves the cache with its wait
    service = wait.service
    names = [AFTER_SUBJECT.sub("", name) for name in (service.name, service.alternate_name, *service.also_called)]
    name_tokens = frozenset(analysis.tokens(" ".join(names)))
    introduction, _ = split_introduction(service.description)
    terms = [link.term.name for link in service.terms.all()]
    needs = [link.term.name for link in service.terms.all() if link.term.vocabulary.code == "need"]
    other_tokens = analysis.tokens(" ".join((introduction, *terms)))
    return _Candidate(
        wait=wait,
        name_tokens=name_tokens,
        need_tokens=frozenset(analysis.tokens(" ".join(needs))),
        tokens=name_tokens.union(other_tokens),
    )
