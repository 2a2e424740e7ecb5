"""The demo council's own crisis contacts. Their numbers are from Ofcom's ranges for drama."""

from search.crisis.local_contacts import build_contact, get_missing_slugs

NUMBERS = {
    "social-care": ("01632 960488", "Monday to Friday, 8:30am to 5pm (4:30pm on Friday)"),
    "housing-line": ("01632 960902", "Monday to Friday, 9am to 5pm"),
    "out-of-hours": ("01632 960489", "Evenings, nights and weekends"),
}


def load() -> None:
    for slug in get_missing_slugs():
        contact = build_contact(slug)
        contact.phone, contact.hours = NUMBERS[slug]
        contact.name += " (demo number)"
        contact.is_demo = True
        contact.save()
