"""Decide whether a listing or guide is for all needs. Editors tick the needs that they see most, and seldom all."""

import re
from collections.abc import Iterable
from uuid import UUID

from django.db.models import QuerySet

from localoffer.models import GuidePage, Service, Term, Tier
from localoffer.models.services.choices import NO_DIAGNOSIS
from search.lib import analysis

# Of the four broad areas of need in the SEND Code of Practice.
MIN_AREAS = 3
MIN_AREAS_IF_UNIVERSAL = 2
_OPEN_TO_ALL = re.compile(
    r"\bpan.disability|\b(?:any|all|every) (?:disabled (?:child|young)|disabilit|additional need)", re.IGNORECASE
)


def is_for_all_needs(item: Service | GuidePage, title: str) -> bool:
    """Return whether `item` has no needs, or has needs from most areas and the title names none of them."""
    terms = (link.term for link in item.terms.all())
    needs = [term for term in terms if term.vocabulary.code == "need" and term.code != NO_DIAGNOSIS]
    if _names_a_need(title, needs):
        return False
    areas = {need.parent_id or need.pk for need in needs}
    is_universal = isinstance(item, GuidePage) or item.tier == Tier.UNIVERSAL
    return not needs or len(areas) >= (MIN_AREAS_IF_UNIVERSAL if is_universal else MIN_AREAS)


def find_general_listings(services: QuerySet[Service]) -> dict[UUID, frozenset[str]]:
    """Return the listings that their categories do not limit to some needs, each with the needs that its name gives.

    So "Deaf swimming club" is for one need even if it has no categories, and an empty set means every need.
    """
    needs = list(Term.objects.of("need").exclude(code=NO_DIAGNOSIS).select_related("parent__parent"))
    names = {need.codes: _get_names(need) for need in needs}
    general = {}
    for service in services.only("name", "description", "tier").prefetch_related("terms__term__vocabulary"):
        if _OPEN_TO_ALL.search(f"{service.name} {service.description}"):
            general[service.pk] = frozenset[str]()
        elif is_for_all_needs(service, service.name):
            words = set(analysis.tokens(service.name))
            named = [codes for codes in names if any(map(words.issuperset, names[codes]))]
            general[service.pk] = frozenset(code for codes in named for code in codes)
    return general


def _names_a_need(title: str, needs: Iterable[Term]) -> bool:
    words = set(analysis.tokens(title))
    return any(words.issuperset(name) for need in needs for name in _get_names(need))


def _get_names(need: Term) -> list[set[str]]:
    names = (set(analysis.query_terms(name)) for name in (need.name, need.public_name, *need.aliases))
    return [name for name in names if name]
