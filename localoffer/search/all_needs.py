"""Decide whether a listing or guide is for all needs. Editors tick the needs that they see most, and seldom all."""

from localoffer.models import GuidePage, Service, Tier
from localoffer.models.services.choices import NO_DIAGNOSIS
from search.lib import analysis

# Of the four broad areas of need in the SEND Code of Practice.
MIN_AREAS, MIN_AREAS_IF_UNIVERSAL = 3, 2


def is_for_all_needs(item: Service | GuidePage, title: str) -> bool:
    """Return whether `item` has no needs, or has needs from most areas and the title names none of them."""
    terms = (link.term for link in item.terms.all())
    needs = [term for term in terms if term.vocabulary.code == "need" and term.code != NO_DIAGNOSIS]
    words = set(analysis.tokens(title))
    names = (analysis.query_terms(name) for need in needs for name in (need.name, need.public_name, *need.aliases))
    if any(name and words.issuperset(name) for name in names):
        return False
    areas = {need.parent_id or need.pk for need in needs}
    is_universal = isinstance(item, GuidePage) or item.tier == Tier.UNIVERSAL
    return not needs or len(areas) >= (MIN_AREAS_IF_UNIVERSAL if is_universal else MIN_AREAS)
