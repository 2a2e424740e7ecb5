"""Check that each crisis contact has been confirmed within six months and is not a placeholder."""

from collections.abc import Iterable, Iterator
from datetime import date, timedelta

from search.lib.placeholders import find_placeholder
from search.models import CrisisContact
from signpost.dates import format_date
from signpost.errors import ErrorDetail

CONFIRMATION_PERIOD = timedelta(days=183)
# How long before expiry editors are warned.
WARNING_PERIOD = timedelta(days=31)
# The national contacts that an upgrade adds to a site whose contacts have no themes.
ADDED_WITH_THEMES = ("nhs-111-medical", "police-101", "missing-people", "nspcc", "mens-advice-line", "shelter")


def validate_contacts(contacts: Iterable[CrisisContact], *, on: date) -> Iterator[ErrorDetail]:
    """Yield an error for each contact that cannot be relied on at that date, or if there are no contacts."""
    contacts = list(contacts)
    if not contacts:
        yield ErrorDetail(
            "There are no crisis contacts. `signpost set_up` loads the national numbers.", code="no_contacts"
        )
    for contact in contacts:
        phone = "" if contact.is_demo else contact.phone
        if fake := find_placeholder(f"{phone}\n{contact.text}\n{contact.url}"):
            yield ErrorDetail(f"{contact.name}: {fake} is a placeholder.", code="placeholder")
        elif contact.confirmed_on is None:
            yield ErrorDetail(f"{contact.name}: nobody has confirmed this number yet.", code="unconfirmed")
        elif on - contact.confirmed_on > CONFIRMATION_PERIOD:
            yield ErrorDetail(
                f"{contact.name}: nobody has confirmed this number since {format_date(contact.confirmed_on)}.",
                code="expired",
            )
