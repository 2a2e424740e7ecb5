"""Erase a name, as an action or through its screen."""

from django.urls import reverse

from cms.integrations.personal_data import actions
from tests.localoffer.support.council import page

SEARCH = "/admin/governance/subject-access/"
GROUNDS = {"basis": "person", "reason": "The family asked in writing."}


def erase_everywhere(name, by):
    keys = [mention.key for mention in actions.find_mentions(name) if not mention.advice]
    return actions.erase_name(name=name, mentions=keys, by=by, **GROUNDS)


def erase_from_first_result(officer, name, *, tick=lambda label: False):
    """Open the first result, keep its ticks, add those whose text `tick` accepts, and submit."""
    url = page(officer, SEARCH, name=name).select_one(f".governance-list a[href^='{reverse('erase-name')}']")["href"]
    boxes = page(officer, url).select("input[name=mentions]")
    keys = [box["value"] for box in boxes if box.has_attr("checked") or tick(" ".join(box.parent.text.split()))]
    assert officer.post(url, {"mentions": keys, **GROUNDS}).url == SEARCH


def tick_all(label):
    return True
