"""Parents' everyday names for the SEND team and its staff."""

import pytest

from localoffer.models import SharedContact
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.usefixtures("council")

FOR_THE_TEAM = (
    "sen team",
    "caseworker",
    "my case officer",
    "ehcp coordinator",
    "EHCP co-ordinator",
    "contact plan coordinator",
    "sen caseworker number",
    "local authority caseworker",
    "who is my sen officer",
    "statutory assessment team",
    "caseworker never rings back",
    "my son's case worker has left",
    "no reply from the council SEN department",
)
NOT_FOR_THE_TEAM = (
    "sen coordinator",
    "housing caseworker",
    "school sen team not helping",
    "sen football team",
    "sen transport team",
    "ehcp",
    "the caseworker said he cannot have a taxi to his new school so how do i appeal",
)


def read_contacts(client, query):
    return " ".join(map(text, page(client, q=query).select("#team-contacts")))


def test_everyday_names_lead_to_the_send_team(client):
    SharedContact.objects.create(key="send-team", name="START", phone="01632 960123")

    assert [query for query in FOR_THE_TEAM if "START" not in read_contacts(client, query)] == []
    assert [query for query in NOT_FOR_THE_TEAM if "START" in read_contacts(client, query)] == []


def test_a_schools_own_team_is_not_taken_for_school_transport(client):
    assert not read_contacts(client, "school sen department")
    assert "School transport team" in read_contacts(client, "sen school transport number")


def test_the_main_contact_stands_in_until_the_team_is_entered(client):
    SharedContact.objects.create(key="local-offer", name="Local Offer team", phone="01632 960456")

    contacts = read_contacts(client, "caseworker never rings back")

    assert "SEND team" in contacts
    assert "960456" in contacts
