"""The obvious answer to a need's name, one word or a request for a team's contact details."""

import pytest

from localoffer.models import SharedContact
from search.backends import engine
from search.bootstrap import set_up_synonyms
from search.documents import ALL_NEEDS, TOPIC, SearchDocument
from tests.localoffer.support.council import page, text, titles

pytestmark = pytest.mark.usefixtures("council")


def index(title, kind="service", summary="", body="", **codes):
    facets = {facet: frozenset({code}) for facet, code in codes.items()}
    document = SearchDocument(title, kind, "/", title, summary=summary, body=body, codes=facets)
    engine().put("test", [document])


def find_contacts(client, query):
    return [text(name) for name in page(client, q=query).select("#team-contacts strong")]


def test_a_need_leads_with_its_topic_page_and_specialists(client):
    index("Autism club", "activity", need="autism")
    index("Larch House autism outreach", need="autism")
    index("Asking your school or doctor about autism", "guide", need="autism")
    index("Autism", TOPIC)

    shown = titles(page(client, q="autism"))

    assert shown[0] == "Autism"
    assert {"Autism club", "Larch House autism outreach", "Asking your school or doctor about autism"} <= {*shown[:5]}
    assert len(shown) == len(set(shown))


def test_an_exact_title_stays_above_the_needs_guide(client):
    index("Autism Support", "support_group", need="autism")
    index("About autism", "guide", need="autism")

    assert titles(page(client, q="autism support"))[0] == "Autism Support"


def test_a_service_that_names_the_need_beats_those_only_tagged_with_it(client):
    set_up_synonyms()
    need = "social-emotional-and-mental-health"
    index("Larch House mental health team", need=need, focus=ALL_NEEDS)
    index("ADHD clinic", need=need, focus=f"need:{need}:title")

    assert titles(page(client, q="camhs"))[0] == "Larch House mental health team"


def test_a_renamed_team_is_found_with_a_number_to_tap_and_no_sports_team(client):
    SharedContact.objects.create(key="send-team", name="START", phone="01632 960123")
    index("SEN football team", "activity", "Contact the team.")

    soup = page(client, q="contact sen team")

    assert text(soup.select_one("#team-contacts a[href^=tel]")).split() == ["01632", "960123"]
    assert "SEN football team" not in titles(soup)


def test_standard_contacts_and_the_councils_own_are_found(client):
    SharedContact.objects.create(name="Portage home visiting", phone="01632 960123")

    assert find_contacts(client, "portage phone number") == ["Portage home visiting"]
    assert find_contacts(client, "ehcp team") == ["SEND team"]
    assert find_contacts(client, "how do I contact school transport?") == ["School transport team"]
    assert find_contacts(client, "contact us") == ["Local Offer team"]


def test_a_query_that_asks_for_no_one_team_gets_no_contact(client):
    for query in ("transport", "eye contact", "football team", "contact school", "support team"):
        assert not find_contacts(client, query), query
