"""The urgent panel has 999 and the contacts that suit the kind of danger."""

import pytest

from search.crisis.assessment import assess
from search.crisis.contact_choice import Contact
from search.crisis.levels import Level
from search.crisis.panel import Urgent
from search.crisis.site_contacts import contacts, default_contacts


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("dangers", "slugs"),
    [
        ((), ["nhs-111-medical", "nhs-111", "childline"]),
        (("medical",), ["nhs-111-medical"]),
        (("missing",), ["police-101", "missing-people"]),
        (("child_abuse",), ["nspcc", "childline"]),
        (("domestic_abuse",), ["domestic-abuse", "mens-advice-line"]),
        (("housing",), ["shelter"]),
        (("mental_health",), ["nhs-111-medical", "nhs-111", "samaritans", "shout", "childline"]),
        (("medical", "mental_health"), ["nhs-111-medical", "nhs-111"]),
    ],
)
def test_contacts_suit_the_danger(dangers, slugs):
    urgent = Urgent("Help", contacts(), dangers=dangers)

    assert [contact.slug for contact in urgent.main_contacts] == ["999", *slugs]


@pytest.mark.django_db
def test_the_parent_of_a_dying_child_gets_samaritans():
    assert "samaritans" in [contact.slug for contact in assess("my baby is going to die").urgent.main_contacts]


def test_999_is_shown_when_a_council_has_replaced_every_contact():
    urgent = Urgent("Help", (Contact("Crisis team", phone="0300 200 0011", slug="own", is_local=True),))

    assert [contact.phone for contact in urgent.main_contacts] == ["999", "0300 200 0011"]


def contacts_without(*slugs: str) -> tuple[Contact, ...]:
    return tuple(contact for contact in default_contacts() if contact.slug not in slugs)


@pytest.mark.parametrize("removed", ["nhs-111", "nhs-111-medical"])
def test_111_covers_medical_advice_when_a_council_keeps_only_one_of_its_contacts(removed: str) -> None:
    urgent = Urgent("Help", contacts_without(removed))

    assert "nhs-111-medical" in [contact.slug for contact in urgent.main_contacts]


def test_contacts_share_an_entry_however_their_number_is_spaced() -> None:
    day = Contact("Day team", phone="0300 200 0011", themes=("housing",), is_local=True)
    night = Contact("Night team", phone="03002000011", themes=("housing",), is_local=True)
    chats = [Contact(name, url="https://example.org", themes=("housing",)) for name in ("Chat", "Forum")]

    urgent = Urgent("Help", (day, *chats, night), dangers=("housing",))

    assert urgent.helplines == [[day, night], [chats[0]], [chats[1]]]


OWN_LINE = Contact("Night line", phone="0300 200 0011", slug="own", themes=("mental_health",), is_local=True)


@pytest.mark.parametrize(
    ("site_contacts", "slug"),
    [
        ((OWN_LINE, *default_contacts()), "samaritans"),
        ((*contacts_without("samaritans"), OWN_LINE), "own"),
        (contacts_without("samaritans"), "nhs-111"),
    ],
)
def test_a_worn_out_parent_gets_a_line_for_adults(site_contacts: tuple[Contact, ...], slug: str) -> None:
    urgent = Urgent("Help", site_contacts, dangers=("mental_health",), level=Level.POSSIBLE)

    assert urgent.calm_contact.slug == slug
