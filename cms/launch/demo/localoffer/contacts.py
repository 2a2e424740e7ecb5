"""The demo council's invented contacts. Their numbers are from Ofcom's ranges for drama."""

from localoffer.models import SharedContact
from localoffer.shared_contacts.standard import SEND_TEAM, get_standard_contacts
from search.crisis.local_contacts import build_contact, get_missing_slugs

CRISIS_NUMBERS = {
    "social-care": ("01632 960488", "Monday to Friday, 8:30am to 5pm (4:30pm on Friday)"),
    "housing-line": ("01632 960902", "Monday to Friday, 9am to 5pm"),
    "out-of-hours": ("01632 960489", "Evenings, nights and weekends"),
}
DETAILS = {
    "local-offer": ("01632 960999", "send@example.org"),
    "send-team": ("01632 960999", "send@example.org"),
    "school-transport": ("01632 960150", "council-travel@example.org"),
    "school-admissions": ("01632 960998", "admissions@example.org"),
    "inclusion-team": ("01632 960419", "eotas-support@example.org"),
    "early-years": ("01632 960144", "first-steps-portage@example.org"),
    "disabled-children-team": ("01632 960481", "childrens-disability-team@example.org"),
    "adult-social-care": ("01632 960470", "adult-social-care-transitions@example.org"),
    "occupational-therapy": ("01632 960454", "home-adaptations-ot@example.org"),
    "blue-badge": ("01632 960151", "council-passes@example.org"),
    "complaints": ("01632 960480", "send-complaints@example.org"),
    "sendiass": ("01632 960474", "straight-answers-sendiass@example.org"),
    "parent-carer-forum": ("01632 960153", "six-bridges-forum@example.org"),
    "mediation": ("01632 960476", "roundwindow-mediation@example.org"),
    "young-carers": ("01632 960156", "breathing-space@example.org"),
    "adult-safeguarding": ("01632 960470", ""),
}
NAMES = {
    "sendiass": "Straight Answers (SENDIASS)",
    "parent-carer-forum": "Six Bridges Parent Carer Forum",
    "mediation": "Roundwindow mediation",
    "young-carers": "Breathing Room for young carers",
    "adult-safeguarding": "Adult safeguarding team (demo number)",
}


def load() -> None:
    _load_crisis_contacts()
    _load_shared_contacts()


def _load_crisis_contacts() -> None:
    for slug in get_missing_slugs():
        contact = build_contact(slug)
        contact.phone, contact.hours = CRISIS_NUMBERS[slug]
        contact.name += " (demo number)"
        contact.is_demo = True
        contact.save()


def _load_shared_contacts() -> None:
    for key, (phone, email) in DETAILS.items():
        name = NAMES.get(key, get_standard_contacts()[key].name)
        details = {"name": name, "phone": phone, "email": email}
        if key == SEND_TEAM:
            details["hours"] = "Monday to Friday, 9am to 5pm"
            details["address"] = "1 Example Street\nCoventry"
        SharedContact.objects.get_or_create(key=key, defaults=details)
