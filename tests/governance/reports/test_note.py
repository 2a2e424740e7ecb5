"""The briefing note's generated paragraphs, and an officer's changes to them."""

from datetime import date
from io import BytesIO

import pytest
from django.urls import reverse
from docx import Document as WordFile

from governance.approvals.actions import historic
from governance.core.redaction import report_files
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.models import Document, LedgerPayload, PlanYear, Priority, ReportParagraph
from governance.models.decisions.decision import NOT_STATED
from governance.plan.actions import content
from governance.privacy.actions import erase
from governance.reports import actions, briefing_note, formats
from governance.states import Outcome
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import as_text
from tests.errors import raises_code
from tests.factories.governance import BY
from tests.form_values import get_shown_values
from tests.governance.indicators.tables import ENGLAND, load, row
from tests.governance.reports.conftest import past_edition, save
from tests.governance.support import officers
from tests.governance.support.public_pages import history_url

WORDING = "Sam Jones wrote the action plan for the academic year 2024/25."


def text(note):
    return as_text(briefing_note.build(note, note.as_at))


def reword(note, wording=WORDING, **options):
    [paragraph] = (each for each in briefing_note.list_paragraphs(note, note.as_at) if each.code == "local-plan")
    return actions.edit_paragraph(report=note, paragraph=paragraph, text=wording, by=BY, **options)


def add_priority(origin=""):
    content.add_priority(year=PlanYear.objects.get(), title="Another", origin=origin, by=BY)


def test_a_missing_date_is_left_out_of_the_note_and_public_pages(send_board, client):
    edition = past_edition(send_board, Document.Kind.SEF, "SEF 2024")
    decision = historic.record_imported_decision(
        edition=edition, body=send_board.body, outcome=Outcome.APPROVED, source="A paper", by=BY
    )

    assert "It was approved by the SEND Board.\n" in text(save(send_board))
    for url in (
        history_url(edition),
        decision.get_absolute_url(),
        reverse("governance:body", args=[send_board.body.slug]),
    ):
        page = officers.words(client.get(url)).lower()
        assert "approved" in page
        assert NOT_STATED not in page


def test_priorities_that_share_an_origin_are_grouped(send_board):
    for origin in ["This priority meets demand."] * 3 + ["Raised by families"]:
        add_priority(origin)

    assert "Each of priorities 2 to 4 meets demand. Priority 5: Raised by families." in text(save(send_board))


def test_figures_published_after_the_note_are_left_out(send_board):
    indicator, _ = load(*(row(2022 + n, 10 + n, ENGLAND) for n in range(3)), published_on=date(2025, 6, 26))

    assert "Plans: 11 for England in 2023, up 10.0% from 10 in 2022." in text(
        save(send_board, indicator_ids=[indicator.pk])
    )


def test_only_the_chosen_strategy_is_the_current_one(send_board):
    past_edition(send_board, Document.Kind.STRATEGY, "Autism strategy", slug="autism")
    chosen = past_edition(send_board, Document.Kind.STRATEGY, "SEND strategy").document
    client = officers.signed_in(send_board.lead, role="Lead officer")

    note = text(save(send_board, document=chosen))

    assert "The current strategy is “SEND strategy”." in note
    assert "Autism" not in note
    assert "current strategy" not in text(save(send_board))
    form = client.post(reverse("governance_reports:add", args=["briefing_note"])).context["form"]
    assert form.has_error("document", "required")


def test_links_survive_rewording_and_other_text_stays_text(send_board, settings):
    add_priority("[Not a link](https://example.org/origin)")
    note = save(send_board, purpose="See [the <b>inquiry](https://example.org/a?b&c) and [this](javascript:x).")
    reword(note)
    outline = briefing_note.build(note, note.as_at)

    word = WordFile(BytesIO(formats.render(outline, Letterhead(""), "docx")))

    assert {link.text: link.url for each in word.paragraphs for link in each.hyperlinks} == {
        "the <b>inquiry": "https://example.org/a?b&c",
        "action plan for the academic year 2024/25": f"{settings.SITE_URL}/plan/2024-25/",
    }
    assert b'a?b&amp;c">the &lt;b&gt;inquiry</a> and [this]' in formats.render(outline, Letterhead(""), "html")


def test_a_paragraph_is_left_out_with_its_table_and_follows_the_facts_when_put_back(send_board):
    note = save(send_board)
    generated = briefing_note.list_paragraphs(note, note.as_at)[0].text

    reword(note, generated, is_left_out=True)
    assert "priorit" not in text(note).lower()

    reword(note, generated)
    add_priority()
    assert "has two priorities" in text(note)


def test_wording_is_kept_and_flagged_on_a_date_that_has_no_such_paragraph(send_board):
    reword(note := save(send_board))

    earlier = briefing_note.build(note, date(2023, 1, 1))

    assert WORDING in as_text(earlier)
    assert (earlier.standing, briefing_note.build(note, date(2025, 4, 1)).standing) == (briefing_note.STALE, "")


def test_wording_is_not_saved_against_facts_that_were_not_shown(send_board):
    note, client = save(send_board), officers.signed_in(send_board.lead, role="Lead officer")
    url = reverse("governance_reports:paragraph", args=[note.pk, "local-plan"])
    opened = get_shown_values(client.get(url).context["form"])
    add_priority()

    refused = client.post(url, opened | {"text": WORDING}).context["form"]

    assert refused.has_error("__all__", "facts_changed")
    assert client.post(url, {field.name: field.value() for field in refused}).status_code == 302


def test_wording_must_be_checked_once_its_facts_change(send_board, upcoming_item):
    note, client = save(send_board), officers.signed_in(send_board.lead, role="Lead officer")
    url = reverse("governance_reports:paragraph", args=[note.pk, "local-plan"])
    paper = {"agenda_item": upcoming_item, "title": "Note", "name": "note.pdf", "data": b"", "by": send_board.clerk}
    client.post(url, {"text": WORDING, "use": "own"})
    add_priority()

    with raises_code(ActionError, "stale_wording"):
        actions.attach_report(report=note, sources=frozenset(), **paper)
    page = client.get(url)
    assert "has two priorities" in officers.words(page)
    assert client.post(url, get_shown_values(page.context["form"])).context["form"].has_error("use", "required")

    client.post(url, {"text": WORDING, "use": "own"})
    assert briefing_note.build(note, note.as_at).standing == ""
    officers.signed_in(send_board.chair, role="Chair").post(url, {"use": "generated"})
    assert WORDING in text(note)


@pytest.mark.parametrize("source", ["paragraph", "note", "priority"])
def test_wording_is_redacted_and_erased_with_its_source(send_board, monitoring, protection, source):
    add_priority(WORDING if source == "priority" else "")
    note = save(send_board)
    subject = {"paragraph": reword(note), "note": note, "priority": Priority.objects.last()}[source]

    withhold(subject=subject, ground="personal", by=monitoring)
    assert "Sam Jones" not in text(note)

    request = erase.request_erasure(subject=subject, basis="court", reason="Ordered.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)
    stored = [*ReportParagraph.objects.values(), *ReportParagraph.history.values(), *LedgerPayload.objects.values()]
    assert "Sam Jones" not in str(stored)


@pytest.mark.parametrize("source", ["link", "origin"])
def test_an_attached_note_is_withheld_for_text_that_it_prints_differently(
    send_board, upcoming_item, monitoring, source
):
    add_priority("This priority was raised by Sam Jones.")
    note = save(send_board)
    paragraph = reword(note, "Read [the letter](https://example.org/a) from Jo Smith.")
    data = formats.render(briefing_note.build(note, note.as_at), Letterhead(""), "docx")
    paper = actions.attach_report(
        agenda_item=upcoming_item,
        title="Note",
        name="briefing-note-1.docx",
        data=data,
        sources=frozenset(),
        by=send_board.clerk,
    )
    subject, part = (paragraph, "text") if source == "link" else (Priority.objects.last(), "origin")

    withhold(subject=subject, part=part, ground="personal", by=monitoring)

    assert report_files.is_withheld(paper.file)


def test_a_note_about_a_strategy_gives_the_plan_one_paragraph(send_board):
    strategy = past_edition(send_board, Document.Kind.STRATEGY, "SEND strategy").document

    note = text(save(send_board, document=strategy))

    assert "has one priority. The plan has 1 action, which is off track." in note
    assert "Train staff" not in note


def test_the_author_is_printed_and_offered_only_to_the_same_person(send_board):
    lead = send_board.lead
    author = {"author_post": "Head of SEND", "author_organisation": "The council", "author_contact": "0121 496 0000"}
    note = save(send_board, author_name=lead.name, **author)
    url = reverse("governance_reports:add", args=["briefing_note"])

    own = get_shown_values(officers.signed_in(lead, role="Lead officer").get(url).context["form"])
    other = get_shown_values(officers.signed_in(send_board.clerk, role="Governance officer").get(url).context["form"])

    assert f"Author: {lead.name}, Head of SEND, The council\nContact: 0121 496 0000" in text(note)
    assert own.items() >= author.items()
    assert (other["author_name"], other["author_contact"]) == (send_board.clerk.name, "")
