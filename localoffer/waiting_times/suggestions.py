"""Suggest the services whose waits a guide should show. Families see none until an editor accepts it."""

import re
from collections.abc import Callable
from typing import NamedTuple

from django.contrib.auth.base_user import AbstractBaseUser
from django.utils.text import slugify

from localoffer.listings.selectors import AFTER_SUBJECT, get_waiting_time_services
from localoffer.models import GuidePage, Service
from localoffer.models.services.merge import get_current_listing_id
from localoffer.waiting_times.guides import SECTION_ANCHOR
from search.lib import analysis

# One word is too little to go on ("autism" is in "Autism-friendly dentist"), unless it names a kind of team.
_SPECIALITY = re.compile(r"neurodevelopmental|camhs|counselling|portage|continence|dietitian", re.IGNORECASE)

Linker = Callable[[GuidePage, list[Service], AbstractBaseUser], None]
_linkers: list[Linker] = []


class Suggestion(NamedTuple):
    """`guide` is the latest draft. `is_undecided` means that no editor has chosen any service for it."""

    guide: GuidePage
    services: list[Service]
    is_undecided: bool


def get_suggestions() -> list[Suggestion]:
    """Return the guides that say how long something takes and show no wait, with the services named for their subject."""
    names = {service: _get_name_words(service) for service in get_waiting_time_services()}
    if not names:
        return []
    listed_ids = {service.pk for service in names}
    suggestions = []
    for page in GuidePage.objects.in_english().order_by("title").prefetch_related("key_services"):
        subjects = _get_subjects(page)
        services = [service for service, words in names.items() if any(subject <= words for subject in subjects)]
        if not services:
            continue
        guide = page.get_latest_revision_as_object()
        chosen_ids = {get_current_listing_id(link.service_id) for link in guide.key_services.all()}
        if _has_section(guide) and chosen_ids.isdisjoint(listed_ids):
            suggestions.append(Suggestion(guide, services, is_undecided=not chosen_ids))
    return suggestions


def register(link: Linker) -> None:
    """Set the function that saves a guide. It is in `cms`, which knows whether a page needs approval."""
    _linkers[:] = [link]


def link_services(*, guide: GuidePage, services: list[Service], by: AbstractBaseUser) -> None:
    """Add to a guide's chosen services. Raises ValidationError if the guide is locked or awaiting approval."""
    _linkers[0](guide, services, by)


def _get_subjects(guide: GuidePage) -> list[frozenset[str]]:
    names = (guide.title, *guide.also_called)
    return [_get_words(name) for name in names if len(_get_words(name)) > 1 or _SPECIALITY.fullmatch(name)]


def _get_name_words(service: Service) -> frozenset[str]:
    """Leave out when and where it helps: an "Eye clinic in special schools" is not a special school."""
    subject, _, _ = AFTER_SUBJECT.sub("", service.name).partition(" in ")
    return _get_words(subject)


def _get_words(name: str) -> frozenset[str]:
    return frozenset(analysis.remove_stop_words(analysis.tokens(name)))


def _has_section(guide: GuidePage) -> bool:
    headings = (block.value for block in guide.body if block.block_type == "heading")
    return SECTION_ANCHOR in map(slugify, headings)
