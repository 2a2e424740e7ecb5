"""Run a search, and group its results by kind."""

from dataclasses import dataclass
from typing import Any

from django.utils.safestring import SafeString
from django.utils.text import capfirst

from cms.find import action_items, contacts, decisions, listings, meetings, pages, people
from cms.find.base import Hit, Source
from cms.find.query import Query
from cms.find.text import build_snippet, mark_matches

RESULTS_PER_GROUP = 5
MAX_RESULTS = 100


@dataclass(frozen=True, slots=True)
class Kind:
    slug: str
    label: str
    sources: tuple[type[Source], ...]


_LOCAL_OFFER = (
    Kind("pages", "Pages", (pages.PageSource,)),
    Kind("listings", "Listings", (listings.ListingSource, listings.UnpublishedListingSource)),
    Kind(
        "contacts", "Contacts", (contacts.MainContactSource, contacts.SharedContactSource, contacts.CrisisContactSource)
    ),
)
_GOVERNANCE = (
    Kind("people", "People", (people.PersonSource, people.AccountSource)),
    Kind("strategies", "Strategies and plans", (decisions.StrategySource,)),
    Kind("meetings", "Meetings", (meetings.MeetingSource,)),
    Kind("decisions", "Decisions", (decisions.DecisionSource,)),
    Kind("items", "Agenda items", (meetings.AgendaItemSource,)),
    Kind("papers", "Papers", (meetings.PaperSource,)),
    Kind("minutes", "Minutes", (meetings.MinutesSource,)),
    Kind("actions", "Actions", (action_items.MeetingActionSource, action_items.PlanActionSource)),
)
KINDS = {kind.slug: kind for kind in (*_LOCAL_OFFER, *_GOVERNANCE)}


@dataclass(frozen=True, slots=True)
class Result:
    title: SafeString
    url: str
    details: list[str]
    snippet: SafeString


@dataclass(frozen=True, slots=True)
class Group:
    """The first results of one kind. There is no total, which would mean redacting every candidate."""

    kind: Kind
    results: list[Result]
    has_more: bool


def find_groups(user: Any, query: Query, only: Kind | None = None) -> list[Group]:
    """Return a few results of each kind that has any, or many of one kind."""
    if only:
        groups = [_find_group(user, query, only, MAX_RESULTS)]
    else:
        groups = [_find_group(user, query, kind, RESULTS_PER_GROUP) for kind in _order_kinds(user)]
    return [group for group in groups if group.results]


def _order_kinds(user: Any) -> tuple[Kind, ...]:
    if user.has_module_perms("governance"):
        return (*_GOVERNANCE, *_LOCAL_OFFER)
    return (*_LOCAL_OFFER, *_GOVERNANCE)


def _find_group(user: Any, query: Query, kind: Kind, limit: int) -> Group:
    hits = []
    for source_class in kind.sources:
        source = source_class(user)
        if source.is_available():
            hits += source.find(query, limit + 1)
    hits.sort(key=lambda hit: not query.matches(hit.name))
    results = [_build_result(hit, query) for hit in hits[:limit]]
    return Group(kind, results, has_more=len(hits) > limit)


def _build_result(hit: Hit, query: Query) -> Result:
    texts = [text for text in hit.texts if text not in (hit.title, *hit.details)]
    return Result(
        title=mark_matches(hit.title, query),
        url=hit.url,
        details=[capfirst(detail) for detail in hit.details if detail],
        snippet=mark_matches(build_snippet(texts, query), query),
    )
