"""The date and author of the last check of a listing's details."""

from dataclasses import dataclass
from datetime import date

from localoffer.listings.presenters.text import normalise
from localoffer.models import CheckedBy, Service


@dataclass(frozen=True, slots=True)
class Confirmed:
    """The last check: its date, who did it (a CheckedBy value) and their role."""

    on: date
    by: str
    role: str


def present_listing_confirmation(service: Service) -> Confirmed | None:
    return present_confirmation(service.checked_on, service.checked_by, service.checked_role)


def present_confirmation(on: date | None, by: str, role: str) -> Confirmed | None:
    """Return the confirmation, omitting a role that only repeats `by`."""
    if on is None:
        return None
    role_repeats_by = normalise(role).removeprefix("the ") in CheckedBy.values
    return Confirmed(on, by, "" if role_repeats_by else role)
