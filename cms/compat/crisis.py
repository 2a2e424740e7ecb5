"""Adapters for crisis detection and safeguarding."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from enum import Enum, auto
from itertools import chain
from typing import Any

from django.http import HttpRequest

from localoffer.feedback.safeguarding import alert_if_flagged
from localoffer.lib.screening.messages import Screening, screen_message
from search.crisis.assessment import assess
from search.crisis.contact_choice import select_helplines
from search.crisis.panel import Urgent
from search.crisis.rules import bullying
from search.models import CrisisTheme
from search.pipeline import urgent_results
from search.query import Hit, SearchRequest
from signpost.inputs import csrf

MAX_HELPLINES = 2
# Release 2’s slugs of the best two contacts for each theme, with the most pressing theme first.
CONTACTS_BY_THEME = {
    "suicide": ("nhs-111", "samaritans"),
    "self-harm": ("nhs-111", "shout"),
    "abuse": ("childline", "domestic-abuse"),
    "assault": ("childline", "domestic-abuse"),
    "terminal illness": ("samaritans", "nhs-111"),
}
# When the kind of danger is unknown: one for a child with any worry, and one for all ages.
GENERAL_CONTACTS = ("childline", "nhs-111")


def find_urgent_help(text: str) -> Urgent | None:
    return assess(text).urgent


def build_crisis_panel(text: str) -> Urgent | None:
    return assess(text, in_danger=True).urgent


def is_danger_detected(text: str) -> bool:
    return assess(text).urgent is not None


def find_guide_names(request: SearchRequest) -> tuple[str, ...]:
    return bullying.match_guide_names(f"{request.full_text} {request.meant}", request.language)


def restrict_request(request: SearchRequest) -> SearchRequest:
    assessment = urgent_results.assess_request(replace(request, in_danger=True))
    return urgent_results.make_request_safe(request, assessment)


def find_support(request: SearchRequest) -> tuple[Hit, ...]:
    assessment = urgent_results.assess_request(replace(request, in_danger=True))
    return urgent_results.find_first_results(request, assessment)


class Concern(Enum):
    """Release 3's names for the two levels of danger."""

    PHRASE = auto()
    CLASSIFIER = auto()


def screen_text(text: str) -> Concern | None:
    return _as_concern(screen_message(text))


def screen_submission(*, text: str, source: str, contact: str) -> Concern | None:
    return _as_concern(alert_if_flagged(text=text, source=source, contact=contact))


def _as_concern(screening: Screening) -> Concern | None:
    if screening.urgent is None:
        return None
    return Concern.PHRASE if screening.is_emergency else Concern.CLASSIFIER


class ScreeningMembers:
    def is_same_origin(self, request: HttpRequest) -> bool:
        return csrf.is_same_origin(request)

    def suggests_danger(self, text: str) -> bool:
        return screen_text(text) is not None

    def urgent_contacts(self, text: str) -> Urgent | None:
        return find_urgent_help(text)


class SpamProtectedFormMembers:
    @property
    def urgent(self: Any) -> Urgent | None:
        return find_urgent_help(self.free_text)


def choose_helplines(contacts: Any = (), themes: Any = (), *, available: Sequence[str] | None = None) -> list[Any]:
    """Release 3 passed (contacts, themes), for contacts. Release 2 passed (themes, available), for slugs."""
    if available is not None:
        return _choose_slugs(contacts or themes, available)
    if contacts:
        is_release_2 = all(isinstance(contact, str) for contact in contacts)
    else:
        is_release_2 = set(themes).isdisjoint(CrisisTheme.values)
    if is_release_2:
        return _choose_slugs(contacts, themes)
    return select_helplines(contacts, themes)


def _choose_slugs(themes: Collection[str], available: Sequence[str]) -> list[str]:
    """Return up to two slugs from `available`. With several themes, each one's first choice comes first.

    If a council has removed a contact, the first of its other contacts takes that place.
    """
    choices = [slugs for theme, slugs in CONTACTS_BY_THEME.items() if theme in themes] or [GENERAL_CONTACTS]
    ranked = dict.fromkeys(chain(*zip(*choices, strict=True), available))
    return [slug for slug in ranked if slug in available][:MAX_HELPLINES]
