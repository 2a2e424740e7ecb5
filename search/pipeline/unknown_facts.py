"""Mark the parsed filters that a result fails only because its listing does not say."""

from collections.abc import Sequence
from dataclasses import replace

from search.backends import embedded_engine
from search.query import Hit, Preference, SearchResult


def mark_unknown_facts(result: SearchResult) -> SearchResult:
    """Return the page with each hit's `unknown` set."""
    unmatched = {preference for hit in result.hits for preference in hit.lacks}
    ids = [hit.id for hit in result.hits]
    stating = {preference: embedded_engine().find_stating(preference, ids) for preference in unmatched}
    hits = []
    for hit in result.hits:
        unknown = tuple(preference for preference in hit.lacks if not _is_stated(hit, preference, stating[preference]))
        hits.append(hit._replace(unknown=unknown))
    return replace(result, hits=tuple(hits))


def find_contradicting(preference: Preference, failing: Sequence[Hit]) -> frozenset[str]:
    """Return the IDs of the hits that fail a cost or facility because their answer is "no"."""
    ids = [hit.id for hit in failing]
    if preference.is_access_need:
        return embedded_engine().find_having("access_no", preference.codes, ids)
    stating = embedded_engine().find_stating(preference, ids)
    return frozenset(hit.id for hit in failing if _is_stated(hit, preference, stating))


def _is_stated(hit: Hit, preference: Preference, stating_ids: frozenset[str]) -> bool:
    if preference.filter != "cost":
        return hit.id in stating_ids
    # A child's price says nothing about a carer's.
    if "carer_free" in preference.codes:
        return False
    # A price above the highest band has no code.
    return hit.id in stating_ids or "£" in hit.card.get("cost", "")
