"""Suggest the changes to a search that a parent would make, such as another day or a wider area.

A child's age, needs and access needs are not choices, so typed ones are never offered for removal. Nor are words.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from django.template.defaultfilters import pluralize

from localoffer.search.query_string import QueryString, SearchLink
from search.backends import engine
from search.pipeline.pages import iter_hits
from search.pipeline.parameters import HELP_NOW, SearchParameters
from search.pipeline.run import SearchResponse
from search.pipeline.sessions import require_access_at_venue, require_same_session, require_same_venue
from search.query import BACKFILL_THRESHOLD, SearchRequest

DISTANCES = (1, 2, 3, 5, 10, 20)
# The text of the link that drops each filter.
CHANGES = {
    "day": "Any day",
    "time": "Any time of day",
    "season": "Any time of year",
    "miles": "Any distance",
    "cost": "Any cost",
}


@dataclass(frozen=True, slots=True)
class WiderRadius:
    """The words "Nothing within 1 mile", and a link to the smallest radius that has a result at a venue."""

    problem: str
    link: SearchLink


def suggest_changes(asked: SearchParameters, answer: SearchResponse) -> tuple[SearchLink, ...]:
    """Return the changes that give more results, if there are few."""
    total = answer.result.total
    if answer.is_clear_emergency or total >= BACKFILL_THRESHOLD:
        return ()
    original = replace(asked.request, cutoff=answer.request.cutoff)
    changes = dict(_list_changes(asked, original, has_results=total > 0))
    if not changes:
        return ()
    totals = engine().totals([require_same_venue(require_same_session(request)) for request in changes.values()])
    return tuple(link for link, number in zip(changes, totals, strict=True) if number > total)


def _list_changes(
    asked: SearchParameters, request: SearchRequest, *, has_results: bool
) -> Iterator[tuple[SearchLink, SearchRequest]]:
    query_string = QueryString.of(asked)
    for name, text in CHANGES.items():
        # A family that has ruled a day out has already said that it cannot come then.
        parts = [part for part in asked.understood if part.filter == name and part.preference]
        dropped = [part.preference for part in parts if part.preference and not part.preference.refused]
        changed = replace(
            request,
            preferences=tuple(preference for preference in request.preferences if preference not in dropped),
            filters={facet: codes for facet, codes in request.filters.items() if facet != name},
            miles=None if name == "miles" else request.miles,
        )
        if dropped or request.filters.get(name) or changed.miles != request.miles:
            link = query_string.without(name)
            for key in dict.fromkeys(part.key for part in parts if part.preference in dropped):
                link = link.with_value("without", key)
            yield SearchLink(text, link.href), changed
    if not has_results and (request.filters or request.demands or request.age is not None):
        kept = tuple(pair for pair in query_string.parameters if pair[0] in ("q", "near", HELP_NOW[0]))
        unfiltered = replace(request, filters={}, demands=(), age=None, other_ages=(), miles=None)
        yield SearchLink("Remove all filters", QueryString(kept).href), unfiltered


def find_wider_radius(asked: SearchParameters, answer: SearchResponse) -> WiderRadius | None:
    """Return the first of `DISTANCES` with a result, if the search's own radius has none at a venue."""
    radius = answer.request.radius
    found = _find_distances_beyond_radius(answer)
    if radius is None or not found:
        return None
    miles = next(miles for miles in DISTANCES if miles >= min(found))
    count = sum(distance <= miles for distance in found)
    text = f"{count} {within(miles)}"
    link = SearchLink(text, QueryString.of(asked).changed("miles", str(miles)).href)
    return WiderRadius(f"Nothing {within(radius)}", link)


def _find_distances_beyond_radius(answer: SearchResponse) -> list[float]:
    """Return the distance of each result within the widest radius, if the search's own radius has none at a venue."""
    request = answer.request
    radius = request.radius
    if radius is None or answer.is_clear_emergency or answer.result.page > 1:
        return []
    if any(hit.distance_miles is not None and not hit.only_fills for hit in answer.result.hits):
        return []
    anywhere = replace(
        request,
        miles=max(DISTANCES),
        preferences=tuple(preference for preference in request.preferences if preference.within is None),
        excluded=frozenset(),
        sort="near",
    )
    hits = iter_hits(require_access_at_venue(anywhere))
    found = [hit.distance_miles for hit in hits if hit.distance_miles is not None]
    if not found or not radius < min(found) <= max(DISTANCES):
        return []
    return found


def within(miles: float) -> str:
    return f"within {miles:g} mile{pluralize(miles)}"
