"""Answer a search about a wait with the local waits of the services that it names."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import groupby

from localoffer.listings.presenters.text import split_introduction
from localoffer.listings.selectors import AFTER_SUBJECT, has_clinical_name, has_waiting_times
from localoffer.models import GuidePage, Sector
from localoffer.schedules.details import includes_age
from localoffer.search.answers.matching import QUESTION_FILLER
from localoffer.search.answers.selectors import LEADING_RESULTS, Quote, get_leading_guides, get_question
from localoffer.waiting_times.guides import SECTION_ANCHOR, get_guide_waits, has_deadline_or_urgent_help
from localoffer.waiting_times.presenters import Wait, get_waits
from search.lexicon import thesaurus
from search.lib import analysis
from search.lib.data_files import rows
from search.parser import vocabulary
from search.parser.phrases import Phrases
from search.parser.tokens import Span, TokenStream
from search.pipeline.parameters import SearchParameters
from search.pipeline.run import SearchResponse
from search.query import Concept, SearchRequest
from signpost.caching.lookups import cache_until_changed

# The kinds in `wait_phrases.csv`.
LIST = "list"
WAIT = "wait"
DURATION = "duration"

_WORDING = (
    f"{QUESTION_FILLER} how long soon quickly list time queue current local get see seen appointment while many"
    " meanwhile meantime average typical ago pathway nhs"
)
_LINKING_WORDS = frozenset({"for", "to", "on", "from"})
# More would push the results off a phone's second screen too.
MAX_WAITS = 2
ADULT_AGE = 16


@dataclass(frozen=True, slots=True)
class WaitQuestion:
    """A query about a wait. `subjects` say what the wait is for, and `details` are the rest of the story."""

    kinds: frozenset[str]
    subjects: tuple[Concept, ...]
    details: tuple[Concept, ...]

    @property
    def says_wait(self) -> bool:
        return LIST in self.kinds or WAIT in self.kinds


def _read_wait_question(query: str, request: SearchRequest) -> WaitQuestion | None:
    stream = _spell_out(query, request)
    cues = [match for match in _load_phrases().find(stream) if match.meaning in (LIST, WAIT, DURATION)]
    if not cues:
        return None
    for cue in cues:
        stream.take(cue.span)
    kinds = frozenset(cue.meaning for cue in cues)
    names = _find_names(stream, request)
    wait_cues = [cue.span for cue in cues if cue.meaning != DURATION]
    if not (wait_cues and names):
        return WaitQuestion(kinds, _expand(stream, names), ())
    subject = _choose_subject(stream, names, wait_cues[0])
    details = [name for name in names if name != subject]
    return WaitQuestion(kinds, _expand(stream, [subject]), _expand(stream, details))


def _spell_out(query: str, request: SearchRequest) -> TokenStream:
    """Return the query's words with abbreviations expanded, as they are in the request."""
    stream = TokenStream(query)
    ages = [*request.ages, *(preference.ages[0] for preference in request.preferences if preference.ages)]
    expansions = list(vocabulary.expansions(stream, ages))
    for span, meaning in reversed(expansions):
        stream.substitute(span.first, meaning)
    return stream


def _find_names(stream: TokenStream, request: SearchRequest) -> list[Span]:
    """Return each unbroken run of the words that the parser kept or read as filters: "autism assessment"."""
    typed = [request.words, *(preference.words for preference in request.preferences)]
    tokens = analysis.remove_stop_words(analysis.tokens(" ".join(typed)))
    meaningful = set(tokens).difference(analysis.tokens(_WORDING))
    stems = stream.stems()
    names = []
    for is_name, run in groupby(range(len(stems)), key=lambda at: stems[at] in meaningful):
        positions = list(run)
        if is_name:
            names.append(Span(positions[0], positions[-1] + 1))
    return names


def _choose_subject(stream: TokenStream, names: Collection[Span], cue: Span) -> Span:
    """Return the name that the cue is about: "CAMHS waiting list", "waited a year for CAMHS"."""
    before = [name for name in names if name.end <= cue.first]
    after = [name for name in names if name.first >= cue.end]
    if not after:
        return before[-1]
    if not before:
        return after[0]
    words_between = stream.words[cue.end - 1 : after[0].first]
    if "for" in words_between[:2]:
        return after[0]
    if before[-1].end == cue.first or _LINKING_WORDS.isdisjoint(words_between):
        return before[-1]
    return after[0]


def _expand(stream: TokenStream, names: Iterable[Span]) -> tuple[Concept, ...]:
    words = [word for name in names for word in stream.words[name.first : name.end]]
    return thesaurus.concepts(" ".join(words))


@cache
def _load_phrases() -> Phrases[str]:
    return Phrases((row["phrase"], row["kind"]) for row in rows("wait_phrases.csv"))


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
    question = _read_wait_question(get_question(asked, response), response.request)
    if response.request.with_decisions or question is None:
        return None
    if not question.subjects:
        return WaitAnswer(()) if LIST in question.kinds and has_waiting_times() else None

    chosen = _get_chosen_waits(response)
    waits = _find_named_waits(question, chosen, response)
    if not waits and quote and quote.excerpt.anchor == SECTION_ANCHOR:
        waits = chosen
    if not question.says_wait:
        # "How long does DLA take" is not about the wait for help with the form.
        waits = [wait for wait in waits if wait.is_clinical]
    if quote and has_deadline_or_urgent_help(" ".join(quote.excerpt.texts)):
        waits = [wait for wait in waits if question.says_wait and wait.may_have_wait]
    return WaitAnswer(waits[:MAX_WAITS]) if waits else None


def _get_chosen_waits(response: SearchResponse) -> list[Wait]:
    """Return the waits that the leading guide shows."""
    slugs = [hit.id for hit in get_leading_guides(response)[:1]]
    guide = GuidePage.objects.in_english().live().filter(slug__in=slugs).first()
    return get_guide_waits(guide) if guide else []


def _find_named_waits(question: WaitQuestion, chosen: Sequence[Wait], response: SearchResponse) -> list[Wait]:
    """Return the best of the services that match every subject. The longest wait leads, to raise no false hope."""
    subjects = question.subjects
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
            scores[candidate.wait] = _score(candidate, question, chosen, has_age=bool(ages))
    best = max(scores.values(), default=None)
    waits = [wait for wait, score in scores.items() if score == best]
    return sorted(waits, key=lambda wait: wait.availability.weeks or 0, reverse=True)


def _score(candidate: _Candidate, question: WaitQuestion, chosen: Sequence[Wait], *, has_age: bool) -> tuple[int, ...]:
    """Return a sort key that is highest for the wait that the family most likely means.

    Most mean the public service for children, even if a private or adult one has the closer name.
    """
    wait = candidate.wait
    organization = wait.service.organization
    is_public = organization is None or organization.sector != Sector.BUSINESS
    suits_age = has_age or (wait.service.minimum_age or 0) < ADULT_AGE
    has_given_wait = wait.may_have_wait or wait.availability.as_of is not None
    named = _count_matches(question.subjects, candidate.name_tokens)
    named_as_typed = sum(candidate.name_tokens.issuperset(subject.ways[0].tokens) for subject in question.subjects)
    named_details = _count_matches(question.details, candidate.name_tokens)
    # "Autism waiting list" means the assessment, and not the dentist for autistic children.
    is_assessment_or_therapy = has_clinical_name(wait.service)
    return (
        is_public,
        suits_age,
        has_given_wait,
        named,
        is_assessment_or_therapy,
        named_details,
        named_as_typed,
        wait.is_clinical,
        any(other.service == wait.service for other in chosen),
    )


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
