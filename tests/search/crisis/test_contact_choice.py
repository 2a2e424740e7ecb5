"""The short urgent panel has 999 and the two contacts that suit the theme."""

import pytest

from search.crisis import detection
from search.crisis.detection import Contact, Urgent


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("query", "slugs"),
    [
        ("im being bullied", ["999", "childline", "nhs-111"]),
        ("I want to kill myself", ["999", "nhs-111", "samaritans"]),
        ("my husband hits me", ["999", "childline", "domestic-abuse"]),
        ("I am being abused and I am suicidal", ["999", "nhs-111", "childline"]),
    ],
)
def test_contacts_suit_the_theme(query, slugs):
    assert [contact.slug for contact in detection.urgent(query).main_contacts] == slugs


def test_999_is_shown_when_a_council_has_replaced_every_contact():
    urgent = Urgent("Help", (Contact("Crisis team", phone="0300 200 0011", slug="own"),), frozenset({"suicide"}))

    assert [contact.phone for contact in urgent.main_contacts] == ["999", "0300 200 0011"]
