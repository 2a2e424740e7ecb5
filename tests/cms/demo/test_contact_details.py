"""Phone numbers and email addresses in the demo's text belong to a listing that could help, or to the council."""

import json
import re

from cms.demo.loader import FILES

CONTACT = re.compile(r"01632 \d{6}|[\w.-]+@example\.org")
COUNCIL = {"01632 960999", "send@example.org", "committees@example.org"}
# The start of a listing's name, and the files that send readers to it.
MENTIONS = {
    "Back Through the Gate": ["too-anxious-for-school"],
    "Blue Badge": ["blue-badge", "toileting-and-changing-places"],
    "Breathing Room": ["young-carers-and-siblings"],
    "Children’s disability team": ["short-breaks", "short_breaks", "social-care-and-direct-payments"],
    "Complaints": ["how-to-complain"],
    "Education Otherwise": ["alternative-provision"],
    "First Steps Portage": ["help-at-nursery-and-portage"],
    "Help filling in": [
        "carers-allowance-and-grants",
        "dla-form-under-16",
        "pip-at-16",
        "supported-internships-and-work",
    ],
    "Help with travel": ["travel-to-school-and-college"],
    "Home adaptations": ["wheelchairs-equipment-and-adaptations"],
    "Moving to adult social care": ["adult-social-care-and-moving-out"],
    "Positive behaviour support": ["behaviour-and-sensory-needs"],
    "Six Bridges": ["parent-carer-forum"],
    "Straight Answers": ["free-independent-advice", "translations"],
    "The front door": ["short-breaks", "young-carers-and-siblings"],
}


def test_guides_and_pages_give_the_contact_details_of_their_listing():
    listings = [listing for path in FILES.glob("services/*.json") for listing in json.loads(path.read_text())]
    pages = ("pages.py", "translations.py", "localoffer/short_breaks.py", "data/topics.json")
    wrong = {}
    for path in (*FILES.rglob("*.md"), *(FILES.parent / name for name in pages)):
        names = tuple(name for name, files in MENTIONS.items() if path.stem in files)
        meant = json.dumps([listing for listing in listings if listing["name"].startswith(names)])
        text = re.sub(r'email=".*?"', "", path.read_text())  # a page's author
        if unknown := set(CONTACT.findall(text)) - set(CONTACT.findall(meant)) - COUNCIL:
            wrong[path.name] = unknown

    assert wrong == {}
    assert not COUNCIL & set(CONTACT.findall(json.dumps(listings)))
