"""The request and result types that every backend shares. This module does not use Django.

Backends match and score concepts. A concept is one thing that a query asks for, with all its known phrasings; a
document is scored on the best one that it contains."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from types import MappingProxyType
from typing import NamedTuple

from search.documents import CONJUNCTIVE_FACETS, Point
from search.lib import analysis

# Nothing is called by more words than these.
LONGEST_NAME = 6
# They say nothing of what is wanted, and "online counselling" is not what "not online counselling" says.
_DENYING = frozenset({"no", "not", "without"})


@dataclass(frozen=True, slots=True)
class Way:
    """One way of saying something: tokens that stand side by side, or with `apart` anywhere in the document.
    `weight` is what it is worth beside the words that were typed. What says one that `is_loose` in its long text alone comes close, and
    is no result."""

    tokens: tuple[str, ...]
    apart: bool = False
    weight: float = 1.0
    is_loose: bool = False


@dataclass(frozen=True, slots=True)
class Concept:
    """One thing asked for. The first way is the typed one. `weight` is what it is worth beside the others."""

    ways: tuple[Way, ...]
    weight: float = 1.0

    @property
    def is_bare(self) -> bool:
        """Whether it is a single word that is said in no other way."""
        return len(self.ways) == 1 and len(self.ways[0].tokens) == 1


def bare(text: str) -> tuple[Concept, ...]:
    """Each word of a question by itself, as typed."""
    return tuple(Concept((Way((token,)),)) for token in analysis.query_terms(text))


def any_of(names: Iterable[str]) -> Concept:
    """One thing that goes by several names, none of which was typed."""
    return Concept(tuple(Way(tuple(analysis.tokens(name))) for name in names))


def verbatim(text: str) -> Way | None:
    """A question word for word, less the silent words around it; None where it is one word, or a tale."""
    said = analysis.query_tokens(text)
    telling = [at for at, token in enumerate(said) if token in _DENYING or analysis.remove_stop_words((token,))]
    if len(telling) < 2 or telling[-1] - telling[0] >= LONGEST_NAME:
        return None
    return Way(tuple(said[telling[0] : telling[-1] + 1]))


PAGE_SIZE = 20
SORTS = ("best", "near", "soonest", "az")
FILL_BELOW = 10
DECISIONS_BESIDE = 5
WORDS_OF_A_NAME, WORDS_OF_A_TALE = 2, 8

# Stretches of days, each from its first to its last, both included.
Dates = tuple[tuple[date, date], ...]


def days_of(any_of: Dates) -> list[date]:
    """Every day of the stretches."""
    return [first + timedelta(step) for first, last in any_of for step in range((last - first).days + 1)]


@dataclass(frozen=True, slots=True)
class Near:
    """Where a family is, as found in our own tables; `label` is what they typed, tidied."""

    point: Point
    label: str


@dataclass(frozen=True, slots=True)
class Preference:
    """Something understood from the question, which a result may lack. What fits is one of:

    `codes`: it has one of these codes of the facet `filter`, or says all of `words` in its title, other names
    or terms. `refused`: it has a code of the facet besides these, or none at all ("not Sundays");
    where there are `concepts`, it names none of them in its title, other names or terms ("not swimming").
    `ages`: it is for somebody between these two, both included. `dates`: a dated occurrence that is not over starts between
    two days of one of the pairs, both included; `codes` count too for what is open and has no dates at all, and those of "time" for
    what has none on these days. `hours`: it is on within one of these, each from when to when, as far as that is known.
    `on_days`: where it is on on one of these days of the week, it is so in the parts of the day that are the `codes`.

    `within`: it is so many miles from the request's place, or reaches the family anywhere.

    `weak` preferences order, and are never lacking. Where it is demanded, what does not fit is no result."""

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

    def gives_way_to(self, facet: str) -> bool:
        """Whether choosing codes of `facet` settles this. What is also said in words ("club") stays: these words
        are still asked for. Codes that add up stay too."""
        return self.filter == facet and not self.words and facet not in CONJUNCTIVE_FACETS

    def is_said_by(self, demand: "Preference") -> bool:
        """Whether what is demanded settles this: refuses all that this refuses, or asks for codes of the same name."""
        if self.filter != demand.filter or self.refused != demand.refused:
            return False
        if self.refused:
            return {*self.codes} <= {*demand.codes} and {*self.concepts} <= {*demand.concepts}
        return not self.words


def codes_of(preferences: Iterable[Preference], facet: str, *, refused: bool = False) -> list[str]:
    """The codes of `facet` that the preferences wish for, or those that they have `refused`."""
    return [code for wish in preferences if wish.filter == facet and wish.refused == refused for code in wish.codes]


@dataclass(frozen=True, slots=True)
class SearchRequest:
    """What is asked of an engine. `filters` maps facet to chosen codes: alternatives within one
    facet (all of them for access), all facets together. `age` is one age, which must overlap. What no code or one
    age can say ("not Sundays") is in `demands`, each of which has to fit.
    Decisions are looked at only with `with_decisions` or when the filter `kind` asks for them.
    `concepts` are what `words` ask for, in every way it is said; left empty, it is each word as typed.
    `verbatim` is the whole question word for word: what says that is what was meant, whatever was understood of it.
    `question` is what was typed, which crisis words are looked for in, unless it is known already that somebody is `in_danger`.
    `meant` is the same with its spelling mended: what is about the same in other words stands higher, and fills the page
    where words find too little. Left empty, words alone count.
    `hints` are words, and `asides` concepts, that count when they are there and are not missed when they are
    not; `preferences`
    are soft: what fits them all stands first. `themes` are words for what all of it is about: they order, and fill the page
    where too little has the words."""

    words: str = ""
    concepts: tuple[Concept, ...] = ()
    verbatim: Way | None = None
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

    @property
    def puts_mentions_last(self) -> bool:
        """Whether what has a word in its long text alone stands below what is about the words. Where words decide the
        order, their scores see to it; a wish would put a mere mention first. Any other order than the best is just what it says."""
        return bool(self.preferences) and self.sort == "best"

    @property
    def may_be_filled(self) -> bool:
        """Whether what comes close to it, and is no result, may stand on its page: only where the best stand first."""
        is_loose = any(way.is_loose for concept in self.concepts for way in concept.ways)
        has_parts = self.preferences or self.themes or is_loose or len(self.concepts or bare(self.words)) > 1
        return self.sort == "best" and bool(has_parts)

    @property
    def names_a_thing(self) -> bool:
        """Whether its words are so few that they are the name of what is wanted: a tale has many that say little."""
        return 0 < len(self.concepts) <= WORDS_OF_A_NAME and len(self.question.split()) < WORDS_OF_A_TALE

    @property
    def goes_by_distance(self) -> bool:
        """Whether it is by its nearest place that a result stands where it does, or is one at all."""
        return self.sort == "near" or self.miles is not None or any(wish.within for wish in self.preferences)


class Hit(NamedTuple):
    """One result, as a tuple: twenty of them are made for each page, in a third of the time. `distance_miles` is to the nearest
    place, when the family said where it is and the distance matters (not for what reaches it anywhere); `next` is the next
    dated occurrence; `fits` and `lacks` are the preferences it has and has not. What `only_fills` the page is not counted in its
    total. Near duplicates share a number of `alike`."""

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

    @property
    def fits_all(self) -> bool:
        return self.matched_all_words and not self.lacks


@dataclass(frozen=True, slots=True)
class FacetCount:
    """How many results carry a code, its facet's own selection left aside (but not for access)."""

    value: str
    count: int


@dataclass(frozen=True, slots=True)
class SearchResult:
    """What an engine answers: `total` counts every result, `hits` holds one page of them.

    Results fit all preferences and have all the words; where nothing in the whole directory has them all, they say one of them in
    what they are called or about. So a facet's count is the total that choosing this code would give: with the preferences that it leaves.

    When fewer than FILL_BELOW have everything, the first page of the best matches goes on with what has some of the words, or fits some of the
    preferences. `decisions` are the best
    few decisions with all the words, outside `total`; empty when decisions are among the results. `stood_in` says
    that another engine than the site's own had to answer."""

    total: int
    page: int
    pages: int
    hits: tuple[Hit, ...] = ()
    facets: Mapping[str, tuple[FacetCount, ...]] = field(default_factory=lambda: MappingProxyType({}))
    decisions: tuple[Hit, ...] = ()
    stood_in: bool = False
