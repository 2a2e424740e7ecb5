"""The ways into the Local Offer: by topic, need, age and kind, each a search that is already narrowed; and
guides under their topics. The needs and ages of the site's first page are these too."""

from collections.abc import Hashable, Iterable
from dataclasses import dataclass
from functools import lru_cache

from localoffer.listings.related import GUIDE_KINDS
from localoffer.models import GuidePage
from localoffer.search.query_string import Question
from search import registry
from search.backends import engine
from search.lib.request_cache import while_answering
from search.pipeline.more_like_this import explaining
from search.query import Hit, SearchRequest

AGES = (("0 to 4", "0-4"), ("5 to 10", "5-10"), ("11 to 15", "11-15"), ("16 to 25", "16-25"))
# The needs most families come with.
FIRST_NEEDS = (
    "autism",
    "adhd",
    "learning-disability",
    "speech-language-and-communication",
    "social-emotional-and-mental-health",
    "no-diagnosis-needed",
)
# What most families ask first, in words that guides have for it.
FIRST_QUESTIONS = (
    "help at school without a plan SEN support",
    "ask for an EHC needs assessment",
    "claim disability living allowance DLA",
    "short breaks respite",
    "waiting for an autism or ADHD assessment",
)


@dataclass(frozen=True, slots=True)
class Entry:
    """A narrowed search: its words, its address, how much it finds, and narrower ones under it."""

    text: str
    href: str
    count: int | None = None
    parts: tuple["Entry", ...] = ()


@dataclass(frozen=True, slots=True)
class Front:
    """What the front page offers."""

    topics: tuple[Entry, ...]
    needs: tuple[Entry, ...]
    ages: tuple[Entry, ...]
    kinds: tuple[Entry, ...]


@dataclass(frozen=True, slots=True)
class Shelf:
    """The guides about one topic, by title."""

    topic: str
    guides: tuple[GuidePage, ...]


@while_answering()
def front() -> Front:
    """The front page's ways in. Topics and needs always stand; kinds only where there is something."""
    counts = {
        facet: {each.value: each.count for each in values}
        for facet, values in engine().search(SearchRequest()).facets.items()
    }
    return Front(
        topics=_entries("topic", counts.get("topic", {})),
        needs=_entries("need", counts.get("need", {})),
        ages=ages(),
        kinds=tuple(entry for entry in _entries("kind", counts.get("kind", {})) if entry.count),
    )


def ages() -> tuple[Entry, ...]:
    """The ranges of age."""
    return tuple(Entry(text, Question((("age", age),)).href) for text, age in AGES)


def first_needs() -> tuple[Entry, ...]:
    """A few needs to begin with, and the way to all of them."""
    names = {term.code: term.name for term in registry.vocabulary("need")}
    needs = (Entry(names[code], Question((("need", code),)).href) for code in FIRST_NEEDS if code in names)
    return (*needs, Entry("All needs", Question().href))


def first_guides() -> tuple[Hit, ...]:
    """The guide that answers each of the first questions best."""
    return _first_guides(engine().version())


@lru_cache(maxsize=1)
def _first_guides(version: Hashable) -> tuple[Hit, ...]:
    """The same for everybody, so these searches are made once for each version of the index."""
    found = [explaining(SearchRequest(question), kinds=GUIDE_KINDS)[:1] for question in FIRST_QUESTIONS]
    return tuple({hit.id: hit for hits in found for hit in hits}.values())


def areas_of_need() -> tuple[Entry, ...]:
    """The areas of need, each with the needs in it."""
    return tuple(entry for entry in _entries("need", {}) if entry.parts)


def shelves(guides: Iterable[GuidePage]) -> tuple[Shelf, ...]:
    """`guides` (their terms fetched) under each of their topics, both from A to Z; the rest come last."""
    by_topic: dict[str, list[GuidePage]] = {}
    for guide in guides:
        for topic in [term.public_name for term in guide.topics()] or [""]:
            by_topic.setdefault(topic, []).append(guide)
    ordered = sorted(by_topic.items(), key=lambda shelf: (not shelf[0], shelf[0].lower()))
    return tuple(
        Shelf(topic or "Other guides", tuple(sorted(held, key=lambda guide: guide.title.lower())))
        for topic, held in ordered
    )


def _entries(facet: str, counts: dict[str, int]) -> tuple[Entry, ...]:
    terms = registry.vocabulary(facet)

    def entry(term: registry.Term) -> Entry:
        parts = tuple(entry(part) for part in terms if part.parent == term.code)
        return Entry(term.name, Question(((facet, term.code),)).href, counts.get(term.code, 0), parts)

    return tuple(entry(term) for term in terms if not term.parent)
