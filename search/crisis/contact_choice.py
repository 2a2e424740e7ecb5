"""Choose the urgent contacts that suit a crisis theme."""

from collections.abc import Sequence
from dataclasses import dataclass

from search.models import CrisisTheme
from signpost.phones.recogniser import to_dial_string

EMERGENCY_NUMBER = "999"
NHS_NUMBER = "111"
MAX_NATIONAL_HELPLINES = 4


@dataclass(frozen=True, slots=True)
class Contact:
    """An urgent contact. `text` describes when and how to use it. It `is_local` if the council added it."""

    name: str
    text: str = ""
    phone: str = ""
    url: str = ""
    hours: str = ""
    slug: str = ""
    themes: tuple[str, ...] = ()
    is_local: bool = False


def filter_by_theme(contacts: Sequence[Contact], theme: str) -> list[Contact]:
    """Return a theme's contacts other than 999, with the council's own first."""
    found = [contact for contact in contacts if theme in contact.themes and contact.phone != EMERGENCY_NUMBER]
    return sorted(found, key=lambda contact: not contact.is_local)


def select_helplines(contacts: Sequence[Contact], themes: Sequence[str]) -> list[Contact]:
    """Return the first theme's local contacts and first national ones, then one contact for each other theme."""
    lead, *others = themes
    found = filter_by_theme(contacts, lead)
    if not found and lead in {CrisisTheme.MENTAL_HEALTH, CrisisTheme.UNKNOWN}:
        # The council has replaced the national helplines with its own, and has not given them themes.
        found = [contact for contact in contacts if contact.is_local and not contact.themes]
    chosen = found[: sum(contact.is_local for contact in found) + MAX_NATIONAL_HELPLINES]
    chosen += [contact for theme in others for contact in filter_by_theme(contacts, theme)[:1]]
    return [contact for contact in dict.fromkeys(chosen) if contact.phone != EMERGENCY_NUMBER]


def choose_family_support(contacts: Sequence[Contact]) -> list[Contact]:
    """Return the council's social care numbers or, if it has entered none, one general helpline."""
    social_care = [contact for contact in filter_by_theme(contacts, CrisisTheme.CHILD_ABUSE) if contact.is_local]
    return social_care or select_helplines(contacts, (CrisisTheme.UNKNOWN,))[:1]


def find_medical_111(contacts: Sequence[Contact]) -> Contact | None:
    medical = filter_by_theme(contacts, CrisisTheme.MEDICAL)
    return next((contact for contact in medical if contact.phone == NHS_NUMBER), None)


def find_listening_line(contacts: Sequence[Contact]) -> Contact | None:
    """Return Samaritans, or else the first mental health number that an adult can call to talk."""
    lines = [
        contact
        for contact in select_helplines(contacts, (CrisisTheme.MENTAL_HEALTH,))
        if contact.phone and contact.phone != NHS_NUMBER and contact.slug != "childline"
    ]
    samaritans = [contact for contact in lines if contact.slug == "samaritans"]
    return next(iter(samaritans or lines), None)


def group_by_number(contacts: Sequence[Contact]) -> list[list[Contact]]:
    """Return the contacts in order, with those that share a phone number together."""
    groups: dict[str | Contact, list[Contact]] = {}
    for contact in contacts:
        number = to_dial_string(contact.phone)
        groups.setdefault(number or contact, []).append(contact)
    return list(groups.values())
