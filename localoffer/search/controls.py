"""The controls that refine a search: its facets, the filters in use and the sort links."""

from dataclasses import replace

from localoffer.listings.facets import SESSION_KINDS
from localoffer.search.filter_form import Chip, Counts, Facet, build_facet, iter_chips
from localoffer.search.query_string import QueryString, SearchLink
from search.pipeline.parameters import SearchParameters
from search.query import SearchResult

# The headings of the facets that follow the shared fields: the most important to families first.
FACET_NAMES = {
    "need": "Need",
    "topic": "Topic",
    "day": "Day",
    "time": "Time of day",
    "season": "Term time or holidays",
    "kind": "Type",
    "referral": "Referral",
    "diagnosis": "Diagnosis",
    "delivery": "How you can use it",
    "language": "Language",
}
SORT_NAMES = {"best": "best match", "near": "nearest", "soonest": "soonest", "az": "A to Z"}


def build_facets(asked: SearchParameters, counts: Counts) -> tuple[Facet, ...]:
    first, *others = (build_facet(name, title, asked, counts) for name, title in FACET_NAMES.items())
    return tuple(facet for facet in (replace(first, is_open=True), *others) if facet.choices)


def build_filter_chips(query_string: QueryString, asked: SearchParameters) -> tuple[Chip, ...]:
    chips = list(iter_chips(asked, query_string, FACET_NAMES))
    for other in asked.demanded:
        chips.append(Chip(other.filter, other.name, query_string.without(other.filter, other.value)))
    if asked.literal:
        chips.append(Chip("literal", "Exactly these words", query_string.without("literal")))
    return tuple(chips)


def build_sort_links(
    query_string: QueryString, asked: SearchParameters, result: SearchResult
) -> tuple[SearchLink, ...]:
    """Return the order in use and those that would help with these results, or nothing if there is no choice."""
    matches = [hit for hit in result.hits if not hit.only_fills]
    offered = {"best", asked.request.sort}
    if sum(hit.distance_miles is not None for hit in matches) > 1:
        offered.add("near")
    if sum(hit.kind in SESSION_KINDS and hit.next is not None for hit in matches) > 1:
        offered.add("soonest")
    if result.pages > 1:
        offered.add("az")
    if len(offered) == 1:
        return ()
    links = []
    for sort, name in SORT_NAMES.items():
        if sort in offered:
            target = query_string.without("sort") if sort == "best" else query_string.changed("sort", sort)
            links.append(SearchLink(name, target.href, is_here=asked.request.sort == sort))
    return tuple(links)
