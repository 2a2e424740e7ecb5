"""Find the results that a chosen cost or facility left out only because their listing does not say."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from itertools import islice

from localoffer.listings.related import INFORMATION_KINDS
from localoffer.models import Reach
from localoffer.search.filter_form import SHARED_FACETS, name_code
from search import registry
from search.backends import embedded_engine
from search.documents import PARTLY_PREFIX
from search.pipeline.run import SearchResponse, execute_search, iter_full_matches
from search.pipeline.unknown_facts import find_contradicting
from search.query import PAGE_SIZE, Hit, Preference, SearchRequest


@dataclass(frozen=True, slots=True)
class Unconfirmed:
    """A hit, and the chosen filters that it is not known to pass."""

    hit: Hit
    filters: tuple[Preference, ...]


def find_unconfirmed(request: SearchRequest, answer: SearchResponse) -> list[Unconfirmed]:
    """Return up to a page of listings that may pass the cost and facility filters, to follow the last page of results.

    Pass the `request` that was parsed from the URL, not `answer.request`, which the search has rewritten.
    """
    chosen = _list_chosen(request.filters)
    if not chosen or answer.is_clear_emergency or answer.unlisted or answer.result.page < answer.result.pages:
        return []
    other_filters = {facet: codes for facet, codes in request.filters.items() if facet not in SHARED_FACETS}
    unfiltered = execute_search(replace(request, filters=other_filters, page=1), relevant_only=True)
    matches = islice(iter_full_matches(unfiltered), answer.result.total + PAGE_SIZE)
    shown = {hit.id for hit in answer.result.hits}
    hits = [hit for hit in matches if hit.id not in shown and _can_have(hit, chosen)]
    return _keep_unconfirmed(hits, chosen)[:PAGE_SIZE]


def _can_have(hit: Hit, chosen: Collection[Preference]) -> bool:
    """Return whether the filters could apply to a hit. A guide has no price, and a helpline has no facilities."""
    if hit.kind in INFORMATION_KINDS:
        return False
    return hit.reach == Reach.PLACE or not any(preference.is_access_need for preference in chosen)


def _list_chosen(filters: Mapping[str, tuple[str, ...]]) -> list[Preference]:
    """Return one condition for the costs, as any will do, and one for each facility, as all are needed."""
    chosen = [Preference("access", (code,)) for code in filters.get("access", ())]
    if costs := filters.get("cost"):
        chosen.insert(0, Preference("cost", costs))
    return chosen


def _keep_unconfirmed(hits: Collection[Hit], chosen: Collection[Preference]) -> list[Unconfirmed]:
    ids = [hit.id for hit in hits]
    passing = {choice: embedded_engine().find_having(choice.filter, choice.codes, ids) for choice in chosen}
    ruled_out: set[str] = set()
    for choice in chosen:
        ruled_out |= find_contradicting(choice, [hit for hit in hits if hit.id not in passing[choice]])
    unconfirmed = []
    for hit in hits:
        unknown = tuple(choice for choice in chosen if hit.id not in passing[choice])
        if unknown and hit.id not in ruled_out:
            unconfirmed.append(Unconfirmed(hit, unknown))
    return unconfirmed


def describe_unconfirmed(unconfirmed: Unconfirmed) -> list[str]:
    """Return caveats for an unknown cost and a facility that is partly there. An unknown facility has a badge."""
    caveats = []
    for chosen in unconfirmed.filters:
        if chosen.filter == "cost":
            names = {term.code: term.name for term in registry.vocabulary("cost")}
            costs = " or ".join(names.get(code) or name_code(code) for code in chosen.codes)
            caveats.append(f"Check with the provider: {costs}")
        elif partly := unconfirmed.hit.card.get(PARTLY_PREFIX + chosen.codes[0]):
            caveats.append(partly)
    return caveats
