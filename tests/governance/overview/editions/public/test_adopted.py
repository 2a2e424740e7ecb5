"""Public pages for an adopted edition and its decisions."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.models import Decision, Membership, Pin
from governance.states import Outcome
from signpost.dates import format_date
from tests.factories import governance as making
from tests.governance.support.approval_rounds import adopt, boards, document, draft
from tests.governance.support.public_pages import text_at

pytestmark = pytest.mark.django_db


HISTORY_URL = "/strategies/send-strategy/versions-and-approval/"
TEXT = "Every child is heard."


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = boards()
    return {"cast": cast, "adopted": adopt(cast, draft(cast, TEXT, attachment=document()))}


@pytest.fixture
def adopted(initial_data):
    return initial_data["adopted"]


def test_adopted_edition_is_public(client, adopted):
    text = text_at(client, "/strategies/send-strategy/2026/")

    assert TEXT in text
    assert "<h1" in text
    assert Pin.objects.get().fingerprint in text_at(client, "/strategies/send-strategy/2026/approval/")


def test_a_superseded_edition_leads_to_the_one_in_force(client, cast, adopted):
    adopt(cast, draft(cast, "Every child is heard twice.", slug="2030"))

    text = text_at(client, "/strategies/send-strategy/2026/")

    assert TEXT in text
    assert "no longer in force" in text
    assert "In force from" in text
    assert "/strategies/send-strategy/2030/" in text
    assert "/strategies/send-strategy/2026/" in text_at(client, HISTORY_URL)


def test_old_approval_links_to_replacement_edition(client, cast, adopted):
    approval = Decision.records.get(body__slug="send-board")
    assert "Replaced by a later version" not in text_at(client, approval.get_absolute_url())

    with making.clock(timezone.now() + timedelta(days=400)):
        newer = adopt(cast, draft(cast, "Every child is heard twice.", slug="2030"))
        newer.refresh_from_db()
        text = text_at(client, approval.get_absolute_url())

    assert '/strategies/send-strategy/2030/">Replaced by a later version</a>' in text
    assert f"Completed: {format_date(newer.effective_on)}" in text


@pytest.mark.parametrize(("period", "is_added"), [("2026", False), ("2026 to 2030", True)])
def test_the_period_follows_a_title_that_lacks_it(client, adopted, period, is_added):
    adopted.refresh_from_db()
    adopted.period = period
    making.save_without_ledger(adopted)

    assert (f"Strategy 2026</a>, {period}" in text_at(client, HISTORY_URL)) is is_added


def test_a_file_is_served_as_it_was_pinned(client, adopted):
    file = Pin.objects.get().files.get()

    response = client.get(f"/strategies/send-strategy/2026/files/{file.sha256}/{file.name}")

    assert b"".join(response.streaming_content) == b"the plan as it was"
    assert file.sha256 in text_at(client, "/strategies/send-strategy/2026/")


@pytest.mark.parametrize(
    "rest", ["files/" + "0" * 64 + "/plan.txt", "files/abc/plan.txt", "files/" + "0" * 64 + "/%00", "files/"]
)
def test_no_other_file_is_served(client, adopted, rest):
    assert client.get(f"/strategies/send-strategy/2026/{rest}").status_code == 404


def test_a_decision_says_what_was_decided_by_whom_and_on_which_text(client, adopted):
    decision = Decision.records.get(body__slug="send-board")

    text = text_at(client, f"/decisions/{decision.pk}/")

    assert "Strategy 2026: approved by the SEND Board" in text
    assert "Resolved: that the strategy be approved." in text
    assert "This is the version that is published now." in text
    assert f"/decisions/{decision.pk}/text/" in text
    assert decision.pin.fingerprint in text
    assert "Confirmed on" in text


def test_the_text_of_a_decision_comes_from_its_pin(client, adopted):
    decision = Decision.records.first()

    assert TEXT in text_at(client, f"/decisions/{decision.pk}/text/")


def test_a_decision_says_when_something_else_is_published_now(client, cast, adopted):
    adopt(cast, draft(cast, "Every child is heard twice.", slug="2030"))
    decision = Decision.records.filter(submission__passage__edition=adopted).first()

    assert "A different version is published now." in text_at(client, f"/decisions/{decision.pk}/")


def test_register_json_schema(client, adopted):
    register = client.get("/decisions.json").json()

    assert (register["total"], register["page"], register["pages"]) == (2, 1, 1)
    assert {"id", "title", "body", "meeting_date", "outcome", "adopted", "page_url", "fingerprint", "record"} <= set(
        register["decisions"][0]
    )
    assert register["decisions"][0]["adopted"] is True


def test_decision_json_schema(client, adopted):
    record = client.get(f"/decisions/{Decision.records.first().pk}.json").json()

    assert {"wording", "basis", "quorum", "since"} <= set(record)
    assert record["fingerprint"] == Pin.objects.get().fingerprint


@pytest.mark.parametrize(
    ("query", "found"),
    [
        ("body=send-board", 1),
        ("body=send-board&outcome=approved", 1),
        ("outcome=rejected", 0),
        ("body=nobody", 0),
        ("year=1999", 0),
        ("year=x", 0),
        ("body=%00", 0),
        ("page=99999999999999999999", 2),
        ("page=-1", 2),
        ("page=x", 2),
        ("unknown=1", 2),
        (f"year={timezone.localdate().year}", 2),
    ],
)
def test_register_filters_and_handles_bad_query_strings(client, adopted, query, found):
    assert client.get(f"/decisions.json?{query}").json()["total"] == found
    assert client.get(f"/decisions/?{query}").status_code == 200


@pytest.mark.parametrize(
    "address",
    [
        "/decisions/0/",
        "/decisions/99999999999999999999999/",
        "/decisions/99999999999999999999999.json",
        "/decisions/x/",
        "/decisions/1/texts/",
        "/strategies/none/",
        "/strategies/none/none/",
        "/strategies/%00/",
        "/strategies/send-strategy/2026/more/",
    ],
)
def test_unknown_url_returns_404(client, adopted, address):
    assert client.get(address).status_code == 404


def test_nobody_is_named_beyond_their_public_form(client, cast, adopted):
    for membership in Membership.objects.all():
        assert membership.person.name not in membership.public_name
    for decision in Decision.records.all():
        shown = text_at(client, f"/decisions/{decision.pk}/") + str(client.get(f"/decisions/{decision.pk}.json").json())
        for person in (cast.lead, cast.clerk, cast.chair):
            assert person.name not in shown


def test_decision_without_ledger_entry_is_hidden(client, cast, adopted):
    urls = [
        "/decisions/",
        "/decisions.json",
        adopted.get_absolute_url(),
        adopted.document.get_absolute_url(),
        HISTORY_URL,
    ]
    before = [text_at(client, url) for url in urls]
    known = Decision.records.order_by("pk").last()
    forged = Decision(
        body=known.body,
        submission=known.submission,
        pin=known.pin,
        title="A forged title",
        wording="Forged words.",
        outcome=Outcome.REJECTED,
        basis="imported",
        recorded_at=timezone.now(),
        source="Nowhere",
    )
    making.save_without_ledger(forged)

    assert [text_at(client, url) for url in urls] == before
    for rest in ("/", "/text/", ".json"):
        assert client.get(f"/decisions/{forged.pk}{rest}").status_code == 404
