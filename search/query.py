"""The request and result types that every backend shares. This module does not use Django.

Backends match and score concepts. A concept is one thing that a query asks for, with all its known phrasings; a
document is scored on the best one that it contains."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from types import MappingProxyType
from typing import Any, NamedTuple

from search.documents import (
    ADVICE_KINDS,
    ALL_NEEDS,
    CONJUNCTIVE_FACETS,
    MAINSTREAM,
    PLACE,
    SCHEDULE_FACETS,
    SCHOOL,
    Point,
)
from search.lib import analysis
from search.lib.language_codes import ENGLISH

# The longest query that is also matched as a phrase.
MAX_VERBATIM_WORDS = 6
# These stop words stay in a phrase, because "not online counselling" differs from "online counselling".
_NEGATIONS = frozenset({"no", "not", "without"})
# A longer query about a need describes a situation, which similarity ranks better.
MAX_NEED_WORDS = 4


class Purpose(StrEnum):
    """The reason for a query, as `search.semantic.purpose` guesses it from the whole sentence."""

    OUTING = "outing"  # Somewhere for a day out, with no particular place or activity named.
    ACTIVITY = "activity"
    HELP = "help"


class Intent(StrEnum):
    """The kind of answer that a query asks for. Bare keywords, such as "dentist", are `UNKNOWN`."""

    ADVICE = "advice"
    ATTEND = "attend"
    SCHOOL = "school"
    UNKNOWN = "unknown"


class Variant(NamedTuple):
    """One phrasing of a concept: a phrase or, with `apart`, tokens anywhere in the document.

    `weight` is relative to the typed words. If it `is_loose`, a match in the body alone is only a partial match.
    """

    tokens: tuple[str, ...]
    apart: bool = False
    weight: float = 1.0
    is_loose: bool = False


@dataclass(frozen=True, slots=True)
class Concept:
    """A query term and its variants (`ways`), the typed one first. `weight` is relative to the other concepts."""

    ways: tuple[Variant, ...]
    weight: float = 1.0

    @property
    def is_bare(self) -> bool:
        """Whether this is a single word with no synonyms."""
        return len(self.ways) == 1 and len(self.ways[0].tokens) == 1


def literal_concepts(text: str) -> tuple[Concept, ...]:
    """Return a concept for each query word, without synonyms."""
    return tuple(Concept((Variant((token,)),)) for token in analysis.query_terms(text))


def any_of(names: Iterable[str], *, is_loose: bool = False) -> Concept:
    """Return one concept that matches any of the names. With `is_loose`, a match in the body alone is partial."""
    return Concept(tuple(Variant(tuple(analysis.tokens(name)), is_loose=is_loose) for name in names))


def verbatim(text: str) -> Variant | None:
    """Return the query as a phrase, trimmed of stop words. None if it is one word or too long."""
    tokens = analysis.query_tokens(text)
    content = [at for at, token in enumerate(tokens) if token in _NEGATIONS or analysis.remove_stop_words((token,))]
    if len(content) < 2 or content[-1] - content[0] >= MAX_VERBATIM_WORDS:
        return None
    return Variant(tuple(tokens[content[0] : content[-1] + 1]))


PAGE_SIZE = 20
SORTS = ("best", "near", "soonest", "az")
BACKFILL_THRESHOLD = 10
MAX_RELATED_DECISIONS = 5
MAX_NEAR_MISSES = 5
STORY_WORDS = 5
MAX_TOPIC_CONCEPTS = 2
NARRATIVE_WORDS = 8

# Inclusive date ranges.
Dates = tuple[tuple[date, date], ...]
# Access codes, any one of which meets the need.
AccessNeed = tuple[str, ...]
# A `DocumentPlace` as the index stores it.
StoredPlace = Mapping[str, Any]
# A `DocumentSession` as the index stores it.
StoredSession = Mapping[str, Any]


def days_of(any_of: Dates) -> list[date]:
    """Return every date in the ranges."""
    return [first + timedelta(step) for first, last in any_of for step in range((last - first).days + 1)]


def oldest_at(age: float) -> float:
    """Return the greatest exact age that `age` stands for. A child aged 1 may be 18 months old."""
    return age if age % 1 else age + 0.99


@dataclass(frozen=True, slots=True)
class Near:
    """A geocoded search location and its display label."""

    point: Point
    label: str


@dataclass(frozen=True, slots=True)
class Preference:
    """A soft filter parsed from the query. In `SearchRequest.demands` it is a hard filter.

    A document matches according to the fields that are set:

    - `codes`: it has one of these codes for the facet `filter`, or all of `words` in its title, other names or
      terms.
    - `refused`: it has another code for the facet, or none ("not Sundays"). With `concepts`, it has none of them in
      its title, other names or terms ("not swimming").
    - `ages`: its age range overlaps this inclusive range.
    - `dates`: an unfinished occurrence falls in one of these inclusive ranges. `codes` still apply to open listings
      with no dates, and "time" codes to listings with none on these days.
    - `hours`: it runs in one of these time ranges, or its hours are unknown.
    - `on_days`: if it runs on one of these weekdays, it does so in the parts of the day in `codes`.
    - `within`: it is within this many miles, or available anywhere.

    A `weak` preference only affects the order, and is never reported as unmatched.
    """

    filter: str
    codes: tuple[str, ...] = ()
    words: str = ""
    ages: tuple[float, float] | None = None
    dates: Dates = ()
    hours: tuple[tuple[time, time], ...] = ()
    on_days: tuple[str, ...] = ()
    within: float | None = None
    refused: bool = False
    concepts: tuple[Concept, ...] = ()
    weak: bool = False

    @property
    def is_access_need(self) -> bool:
        return self.filter == "access" and bool(self.codes) and not (self.refused or self.weak)

    @property
    def is_about_attending(self) -> bool:
        return self.filter in SCHEDULE_FACETS or self.filter == "delivery"

    def is_overridden_by_facet(self, facet: str) -> bool:
        """Return whether selecting codes of `facet` replaces this. Preferences with words, and conjunctive facets,
        stay.
        """
        return self.filter == facet and not self.words and facet not in CONJUNCTIVE_FACETS

    def is_implied_by(self, demand: "Preference") -> bool:
        """Return whether a hard filter replaces this: it negates at least as much, or selects codes of the same
        facet.
        """
        if self.filter != demand.filter or self.refused != demand.refused:
            return False
        if self.refused:
            return {*self.codes} <= {*demand.codes} and {*self.concepts} <= {*demand.concepts}
        return not self.words


def codes_of(preferences: Iterable[Preference], facet: str, *, refused: bool = False) -> list[str]:
    """Return the preferred codes of `facet` or, with `refused`, the negated ones."""
    return [
        code
        for preference in preferences
        if preference.filter == facet and preference.refused == refused
        for code in preference.codes
    ]


@dataclass(frozen=True, slots=True)
class Cutoff:
    """The IDs of the documents worth showing for a request.

    Only `relevant` documents can be results; None means any. `near_misses` are the only partial matches. `is_guess`
    means that there are no results, and that the near misses may well be unrelated. `is_tentative` means that they
    are related, but that none clearly answers the query.
    """

    relevant: frozenset[str] | None
    near_misses: frozenset[str]
    is_guess: bool
    is_tentative: bool = False

    @classmethod
    def only(cls, ids: frozenset[str]) -> "Cutoff":
        return cls(ids, frozenset(), is_guess=False)


@dataclass(frozen=True, slots=True)
class SearchRequest:
    """A request to a search backend.

    Text:

    - `words`: the required terms. `concepts` are the same with synonyms, and default to the words as typed.
    - `verbatim`: the whole query as a phrase. A document that contains it matches every soft filter, except an
      access need that its venue has answered and those in `session_gaps`.
    - `hints` (words) and `asides` (concepts): optional terms that add to the score.
    - `themes`: topic words, which affect the order and supply partial matches.
    - `question`: the original query, for crisis detection unless `in_danger` is already set.
    - `corrected_question`: the query after spelling correction, for finding pages and definitions.
    - `full_question`: the whole query, if `question` is truncated or translated, for crisis detection.
    - `language`: the code of the language that the query was typed in.
    - `meant`: the corrected text to embed, for semantic reranking and backfill. If empty, only words count.
    - `says_more_than_filters`: the query has a subject, even if all its words were parsed as filters.
    - `names_a_type`: the query asks for a type of listing, such as a club, whichever type is now selected.
    - `intent`: whether the query asks for advice, something to attend or a school.
    - `wants_leisure`: the query asks for things to do.

    Filters:

    - `filters`: facet -> codes, with OR within a facet (AND for access) and AND between facets.
    - `age` and `other_ages`: the children's ages. At least one must be in the document's range.
    - `demands`: other hard filters, such as "not Sundays".
    - `preferences`: soft filters. Documents that match them all rank first.
    - `excluded`: the IDs of documents to leave out.
    - `cutoff`: leaves out the documents that are not worth showing.
    - `access_gaps`: for each access need, the IDs of documents that meet it only at a venue that does not match.
    - `without_session`: the IDs of documents with no one session that passes all the hard filters.
    - `session_gaps`: for each soft filter, the IDs of documents whose best session does not match it.
    - `with_decisions`: include decisions, which are otherwise searched only if the `kind` filter selects them.
    - `plan_subject`: the subject of a question about the council's plans.
    - `page_ids`: the documents of `PAGE_KINDS` to include, and the schools that the query names.
      They match the words and every soft filter.
    """

    words: str = ""
    concepts: tuple[Concept, ...] = ()
    verbatim: Variant | None = None
    hints: str = ""
    asides: tuple[Concept, ...] = ()
    themes: tuple[Concept, ...] = ()
    question: str = ""
    in_danger: bool = False
    meant: str = ""
    preferences: tuple[Preference, ...] = ()
    near: Near | None = None
    miles: float | None = None
    age: float | None = None
    filters: Mapping[str, tuple[str, ...]] = field(default_factory=lambda: MappingProxyType({}))
    demands: tuple[Preference, ...] = ()
    sort: str = "best"
    page: int = 1
    with_decisions: bool = False
    plan_subject: str = ""
    excluded: frozenset[str] = frozenset()
    access_gaps: Mapping[AccessNeed, frozenset[str]] = field(default_factory=lambda: MappingProxyType({}))
    full_question: str = ""
    language: str = ENGLISH
    says_more_than_filters: bool = False
    names_a_type: bool = False
    cutoff: Cutoff | None = None
    corrected_question: str = ""
    page_ids: frozenset[str] = frozenset()
    intent: Intent = Intent.UNKNOWN
    wants_leisure: bool = False
    without_session: frozenset[str] = frozenset()
    session_gaps: Mapping[Preference, frozenset[str]] = field(default_factory=lambda: MappingProxyType({}))
    other_ages: tuple[float, ...] = ()

    @property
    def ages(self) -> tuple[float, ...]:
        """Every child's age."""
        return self.other_ages if self.age is None else (self.age, *self.other_ages)

    def wanted_codes(self, facet: str) -> tuple[str, ...]:
        """Return the facet's selected codes, or else those parsed from the query."""
        parsed = codes_of((preference for preference in self.preferences if not preference.weak), facet)
        return self.filters.get(facet) or tuple(dict.fromkeys(parsed))

    def get_exemption(self, preference: Preference) -> tuple[str, tuple[str, ...]] | None:
        """Return the facet and codes of the documents that pass a soft filter without matching it.

        A guide has no day, time, setting or price, and a service for all needs suits any. The query must ask for
        something else too, or "Saturday" would find every guide and "ADHD" every general service.
        """
        if preference.weak or preference.refused:
            return None
        if (preference.is_about_attending or preference.filter == "cost") and self.words:
            return "kind", ADVICE_KINDS
        if preference.filter == "need" and (self.words or self.names_a_type):
            return "focus", (ALL_NEEDS,)
        return None

    @property
    def wants_mainstream_schools(self) -> bool:
        return MAINSTREAM in codes_of((*self.preferences, *self.demands), SCHOOL)

    @property
    def wants_nurseries(self) -> bool:
        return {*self.wanted_codes("kind")} == {"childcare", "setting"}

    @property
    def access_needs(self) -> tuple[AccessNeed, ...]:
        """The selected and the parsed access needs."""
        parsed = (preference.codes for preference in self.preferences if preference.is_access_need)
        return (*((code,) for code in self.filters.get("access", ())), *parsed)

    @property
    def full_text(self) -> str:
        """Everything that the user typed."""
        return self.full_question or self.question or self.words

    @property
    def radius(self) -> float | None:
        """The selected or parsed radius in miles. None without a location."""
        radii = [self.miles, *(preference.within for preference in self.preferences)] if self.near else []
        return min((miles for miles in radii if miles is not None), default=None)

    @property
    def puts_mentions_last(self) -> bool:
        """Whether body-only matches rank in a lower tier.

        Text scores normally ensure this, but a soft filter's boost could lift them. It applies only to the "best"
        sort.
        """
        return bool(self.preferences) and self.sort == "best"

    @property
    def may_be_filled(self) -> bool:
        """Whether partial matches may be shown, which needs the "best" sort."""
        is_loose = any(way.is_loose for concept in self.concepts for way in concept.ways)
        has_parts = (
            self.preferences or self.themes or is_loose or len(self.concepts or literal_concepts(self.words)) > 1
        )
        return self.sort == "best" and bool(has_parts)

    @property
    def wants_places(self) -> bool:
        """Whether the query is a wish for a day out."""
        return PLACE in codes_of(self.preferences, "kind")

    @property
    def is_a_story(self) -> bool:
        """Whether the query was typed as a sentence, however few keywords are left."""
        return len(self.question.split()) >= STORY_WORDS

    @property
    def names_a_topic(self) -> bool:
        """Whether the query is short enough to name what is wanted, as opposed to a long narrative."""
        return 0 < len(self.concepts) <= MAX_TOPIC_CONCEPTS and len(self.question.split()) < NARRATIVE_WORDS

    @property
    def is_only_a_need(self) -> bool:
        """Whether the query names a need and asks for nothing else, as "autism" and "my son is autistic" do."""
        if self.words or self.concepts or len(self.meant.split()) > MAX_NEED_WORDS:
            return False
        facets = {preference.filter for preference in self.preferences if not (preference.refused or preference.weak)}
        return facets == {"need"}

    @property
    def uses_distance(self) -> bool:
        """Whether distance affects the order or the filtering."""
        return (
            self.sort == "near" or self.miles is not None or any(preference.within for preference in self.preferences)
        )


class Definition(NamedTuple):
    """A glossary entry."""

    term: str
    text: str
    url: str


class Hit(NamedTuple):
    """One search result. It is a named tuple because that is three times faster to build.

    `distance_miles` is to the nearest venue, and None without a location or for a service available anywhere. `next`
    is the next occurrence. `fits` and `lacks` are the matched and unmatched preferences. `only_fills` marks a
    partial match, which is not counted in the total. Near-duplicates share a key in `alike`. `places` holds
    every venue. On the results page, `unknown` holds those of `lacks` that the document has no data for.
    """

    id: str
    kind: str
    title: str
    url: str
    summary: str
    reach: str
    place: str = ""
    distance_miles: float | None = None
    next: datetime | None = None
    confirmed_on: date | None = None
    closed: bool = False
    matched_all_words: bool = True
    fits: tuple[Preference, ...] = ()
    lacks: tuple[Preference, ...] = ()
    card: Mapping[str, str] = MappingProxyType({})
    alike: tuple[int, ...] = ()
    only_fills: bool = False
    places: Sequence[StoredPlace] = ()
    sessions: Sequence[StoredSession] = ()
    unknown: tuple[Preference, ...] = ()

    @property
    def fits_all(self) -> bool:
        return self.matched_all_words and not self.lacks


@dataclass(frozen=True, slots=True)
class FacetCount:
    """The number of results with a code, ignoring its own facet's selection (except for access)."""

    value: str
    count: int


@dataclass(frozen=True, slots=True)
class SearchResult:
    """One page of `hits`, and the `total` number of results.

    Results match every preference and all the words. If no document has all the words, one of them in the title,
    other names or terms is enough. A facet count is the total that selecting that code would give.

    With fewer than BACKFILL_THRESHOLD full matches, the first page of the "best" sort adds partial matches.
    `decisions` holds the best decisions with all the words. They are outside `total`, and empty when the results
    include decisions. `stood_in` means that the fallback backend answered.
    """

    total: int
    page: int
    pages: int
    hits: tuple[Hit, ...] = ()
    facets: Mapping[str, tuple[FacetCount, ...]] = field(default_factory=lambda: MappingProxyType({}))
    decisions: tuple[Hit, ...] = ()
    stood_in: bool = False
