"""Phone numbers and email addresses in the demo's text belong to a listing that could help, or to the council."""

import json
import re

from cms.launch.demo.loader import FILES
from cms.launch.demo.localoffer.contacts import DETAILS

CONTACT = re.compile(r"01632 \d{6}|[\w.-]+@example\.org")
COUNCIL = {"01632 960999", "send@example.org", "01632 960998", "admissions@example.org"}
# The start of a listing's name, and the shared contacts and files that send readers to it.
MENTIONS = {
    "Blue Badge": ["blue-badge"],
    "Breathing Room": ["young-carers"],
    "Children’s disability team": ["disabled-children-team", "localoffer/listings.py"],
    "Complaints": ["complaints"],
    "Education Otherwise": ["inclusion-team"],
    "First Steps Portage": ["early-years"],
    "Help with travel": ["school-transport"],
    "Home adaptations": ["occupational-therapy"],
    "Moving to adult social care": ["adult-social-care", "adult-safeguarding"],
    "Roundwindow": ["mediation"],
    "School nurses": ["starter.py"],
    "Six Bridges": ["parent-carer-forum"],
    "Straight Answers": ["sendiass"],
    "Wrenfold Family Hubs": ["starter.py"],
}


def test_shared_contacts_and_pages_give_the_contact_details_of_their_listing():
    listings = [listing for path in FILES.glob("services/*.json") for listing in json.loads(path.read_text())]
    texts = {key: " ".join(details) for key, details in DETAILS.items()}
    for name in ("starter.py", "translations.py", "localoffer/listings.py"):
        texts[name] = re.sub(r'email=".*?"', "", (FILES.parent / name).read_text())  # a page's author
    wrong = {}
    for key, text in texts.items():
        names = tuple(name for name, keys in MENTIONS.items() if key in keys)
        meant = json.dumps([listing for listing in listings if listing["name"].startswith(names)])
        if unknown := set(CONTACT.findall(text)) - set(CONTACT.findall(meant)) - COUNCIL:
            wrong[key] = unknown

    assert wrong == {}
    assert not COUNCIL & set(CONTACT.findall(json.dumps(listings)))
