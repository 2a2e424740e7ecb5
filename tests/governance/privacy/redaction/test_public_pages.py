"""Withheld text, and copies of it, appear at no public URL."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from cms.integrations import decision_search
from governance import verify
from governance.audit import integrity
from governance.core.files import actions as file_actions
from governance.core.ledger import chain
from governance.core.redaction import actions as redaction_actions
from governance.models import (
    AgendaItem,
    Appointment,
    Decision,
    Membership,
    Minutes,
    Paper,
    Post,
    Seat,
    Withholding,
)
from governance.models.base import UngovernedWriteError
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS
from governance.models.hiding.matching import matchers_for
from governance.models.hiding.reader import as_the_public
from signpost.dates import format_date
from tests import answers
from tests.answers import download_status
from tests.factories import governance as making
from tests.factories.governance import BY, LONG_AGO
from tests.governance.support import marked_text
from tests.governance.support.public_pages import crawl, public_urls, urls_containing

pytestmark = pytest.mark.django_db

PERSONAL = Withholding.Ground.PERSONAL


@pytest.fixture
def officer(db):
    person = making.person("Monitoring officer", signs_in=True)
    chain.save_with_entry(
        Appointment(person=person, post=Post.MONITORING_OFFICER, valid_from=LONG_AGO), action="appointment.made", by=BY
    )
    return person


@pytest.fixture
def everything(send_board):
    return marked_text.create_marked_rows(send_board)


@pytest.fixture
def to_come(send_board):
    return marked_text.create_upcoming_paper(send_board)


@pytest.mark.release
def test_withheld_text_is_at_no_public_url(client, officer, everything, to_come):
    rows = [*everything, *to_come]
    before = crawl(client)
    planted_words = {
        (row._meta.model_name, column): words
        for row in rows
        for column in PUBLIC_TEXT_COLUMNS[row._meta.model_name]
        if (words := marked_text.secret(row._meta.model_name, column)) in str(getattr(row, column))
    }
    shown = {name for name, words in planted_words.items() if urls_containing(before, words)}
    assert len(shown) > 15, shown

    for row in rows:
        redaction_actions.withhold(subject=row, ground=PERSONAL, by=officer)

    after = crawl(client)
    assert {
        name: urls_containing(after, words) for name, words in planted_words.items() if urls_containing(after, words)
    } == {}
    assert urls_containing(after, "Sam Jones in") == []
    assert urls_containing(after, "sam-jones-in") == []
    assert any(url.startswith("/strategies/document-") for url in after)
    assert urls_containing(after, "Withheld on")
    assert integrity.verify().problems == ()
    # The fact of the decision, its body and its date stay public.
    decision = Decision.records.get()
    assert decision.body.name in after[f"/decisions/{decision.pk}/"]
    assert format_date(timezone.localdate()) in after[f"/decisions/{decision.pk}/"]


@pytest.mark.release
def test_public_pages_are_not_served_from_cache(client, everything, to_come):
    told = {}
    for url in [*public_urls(), "/strategies/no-such-document/"]:
        answer = client.get(url)
        answers.response_text(answer)  # reading to the end closes the file
        told[url] = answer.headers.get("Cache-Control")

    assert {url: said for url, said in told.items() if said not in ("no-cache", "no-store")} == {}


def test_withheld_wording_is_masked_in_minutes(client, officer, send_board, item):
    making.attend(item, send_board.clerk, *send_board.members)
    wording = "That Sam Jones of Elm Street be placed."
    decision = making.settle(send_board, making.record(send_board, item, wording=wording))
    minutes = Minutes(meeting=item.meeting, text=f"All agreed.\n{wording}\nThanks.", written_at=timezone.now())
    chain.save_with_entry(minutes, action="minutes.written", by=BY)

    redaction_actions.withhold(subject=decision, part="wording", ground=PERSONAL, by=officer)

    page = client.get(f"/meetings/{item.meeting_id}/minutes/").content.decode()
    assert "Sam Jones" not in page
    assert "All agreed." in page
    assert "Thanks." in page


def test_the_same_words_in_another_meeting_stay(client, officer, send_board):
    first = making.record(send_board, making.item(send_board), wording="That the report be noted.")
    second = making.record(send_board, making.item(send_board, days_ago=30), wording="That the report be noted.")

    redaction_actions.withhold(subject=first, part="wording", ground=PERSONAL, by=officer)

    assert "That the report be noted." not in client.get(f"/decisions/{first.pk}/").content.decode()
    assert "That the report be noted." in client.get(f"/decisions/{second.pk}/").content.decode()


def test_withheld_name_is_replaced_by_seat_everywhere(client, officer, send_board, wellbeing, item):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Ann Lee-Smith")
    other = chain.save_with_entry(
        Membership(
            person=seat.person, body=wellbeing.body, seat=Seat.COUNCILLOR, public_form="name", valid_from=LONG_AGO
        ),
        action="membership.began",
        by=BY,
    )
    minutes = Minutes(
        meeting=item.meeting, text="Ann Lee-Smith spoke.\nANN\u00a0 Lee‑Smith agreed.", written_at=timezone.now()
    )
    chain.save_with_entry(minutes, action="minutes.written", by=BY)
    assert "Ann Lee-Smith" in client.get(f"/bodies/{other.body.slug}/").content.decode()

    redaction_actions.withhold(subject=seat, ground=PERSONAL, by=officer)

    assert "Ann Lee-Smith" not in client.get(f"/bodies/{other.body.slug}/").content.decode()
    said = client.get(f"/meetings/{item.meeting_id}/minutes/").content.decode()
    assert "A councillor spoke." in said
    assert "A councillor agreed." in said


# Ways of typing each character of a name.
VARIANTS = {
    " ": (" ", "  ", "\u00a0", "\u202f", "\t", "\n", "&nbsp;"),
    "-": ("-", "‑", "–"),
    "'": ("'", "’", "‘", "ʼ"),
    "é": ("é", "e\u0301", "e"),
}


NAME = "Zoé O'Neil-Smith André"


@given(st.tuples(*(st.sampled_from(VARIANTS.get(each, (each, each.upper(), each.lower()))) for each in NAME)))
def test_withheld_name_is_masked_in_every_variant(hands):
    data = "".join(hands)
    (copy,) = matchers_for(NAME, notice="a councillor")

    assert copy.is_in(f"Then {data}, again.")
    assert copy.replace_in(f"Then {data}, again; {data}") == "Then a councillor, again; a councillor"


@given(st.text())
def test_other_text_is_unchanged_by_masking(text):
    (copy,) = matchers_for("Ann Lee-Smith", notice="a councillor")

    assert copy.replace_in(text) == text
    assert copy.replace_in(f"{text}; ANN LEE-SMITH; {text}") == f"{text}; a councillor; {text}"


@given(st.text(st.characters() | st.sampled_from(" \n\u00a0\u0301\u200bé’–ﬁ"), min_size=1))
def test_matches_are_returned_as_typed(text):
    (copy,) = matchers_for("Ann Lee-Smith", notice="")

    typed = f"{text} ANN\n LEE‑Smith; {text}"

    assert [typed[start:end] for start, end in copy.find(typed)] == ["ANN\n LEE‑Smith"]
    assert copy.find(text) == []


def test_name_masking_respects_word_boundaries():
    (copy,) = matchers_for("Ann Lee", notice="a councillor", is_name=True)

    assert copy.replace_in("Joann Lee and Ann Leeson met Ann Lee.") == "Joann Lee and Ann Leeson met a councillor."


def test_the_same_file_under_another_paper_is_withheld_with_it(client, officer, send_board, to_come):
    paper, kept = to_come
    again = file_actions.store_file(name="again.txt", data=b"Sam Jones in bytes", by=send_board.clerk)
    meeting = paper.meeting
    url = f"/meetings/{meeting.pk}/papers/2/again.txt"
    item = paper.agenda_item
    chain.save_with_entry(
        Paper(meeting=meeting, number=2, agenda_item=item, title="Again", file=again, published_at=timezone.now()),
        action="paper.attached",
        by=BY,
    )
    assert download_status(client, url) == 200

    redaction_actions.withhold(subject=kept, ground=PERSONAL, by=officer)

    assert client.get(url).status_code == 404


def test_the_download_of_a_decision_and_the_export_hold_nothing_that_is_withheld(client, officer, send_board, tmp_path):
    item = making.item(send_board)
    item.title = "Sam Jones of Elm Street"
    chain.save_with_entry(item, action="item.named", by=BY)
    decision = making.record(send_board, item)

    redaction_actions.withhold(subject=item, ground=PERSONAL, by=officer)
    chain.export(tmp_path / "chain")

    assert "Sam Jones" not in client.get(f"/decisions/{decision.pk}.json").content.decode()
    assert "Sam Jones" not in (tmp_path / "chain").read_text()
    assert verify.main([str(tmp_path / "chain")]) == 0


def test_redactions_are_queried_once_per_request(client, officer, send_board):
    for day in range(1, 6):
        making.record(send_board, making.item(send_board, days_ago=day), wording=f"That number {day} be noted.")
    redaction_actions.withhold(subject=Decision.records.first(), ground=PERSONAL, by=officer)

    with CaptureQueriesContext(connection) as asked:
        client.get("/decisions.json")

    assert len([each for each in asked if "governance_withholding" in each["sql"]]) == 1


def test_redacted_instance_cannot_be_saved(officer, send_board):
    decision = making.record(send_board, making.item(send_board))
    redaction_actions.withhold(subject=decision.agenda_item, ground=PERSONAL, by=officer)

    with as_the_public():
        item = AgendaItem.objects.get(pk=decision.agenda_item_id)

    with pytest.raises(UngovernedWriteError, match="a redacted row"):
        item.save()


def test_search_document_is_redacted(officer, send_board):
    decision = making.record(send_board, making.item(send_board), wording="That Sam Jones of Elm Street be placed.")
    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)

    document = next(decision_search.build_public_documents([decision.pk]))

    assert "Sam Jones" not in str(document)
