"""The date and author of the last check of a listing's details."""

from dataclasses import dataclass
from datetime import date

from localoffer.listings.presenters.text import normalise
from localoffer.models import CheckedBy, Service


@dataclass(frozen=True, slots=True)
class Confirmed:
    """When somebody last said that it is right, whose word that was (a CheckedBy) and in which role, if it says more."""

    on: date
    by: str
    role: str


def confirmed(service: Service) -> Confirmed | None:
    """Who last said that a listing as a whole is right."""
    return present_confirmation(service.checked_on, service.checked_by, service.checked_role)


def present_confirmation(on: date | None, by: str, role: str) -> Confirmed | None:
    """A role that only repeats whose word it is says nothing more."""
    if on is None:
        return None
    return Confirmed(on, by, "" if normalise(role).removeprefix("the ") in CheckedBy.values else role)
