"""A decision with late or missing papers, notice or implications is recorded, explained and shown to everyone."""

import re
from datetime import date, datetime, time, timedelta

import pytest
from django.core import mail
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.core.redaction import actions as redaction_actions
from governance.decisions import shortfalls
from governance.decisions.actions import confirm
from governance.decisions.public import decision_records
from governance.documents.actions import implications
from governance.meetings.actions import agenda, papers, private_session, schedule, status
from governance.meetings.exports.decision_notice import notice
from governance.meetings.minutes.exports.minutes import minutes
from governance.meetings.minutes.exports.minutes_record import SHORTFALL_LABEL
from governance.models import Access, Decision, ErasureRequest, LegalKind, Terms, Withholding
from governance.privacy.actions import erase
from tests.factories import governance as making
from tests.governance.decisions.support import NO_PAPERS_SHORTFALL, URGENCY_REASON, decision_form
from tests.governance.support import officers
from tests.wording import USUAL_PROCEDURE

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def days_before_meeting(days: int) -> datetime:
    """Count back from Thursday 20 March 2025, which has no bank holiday near it."""
    return timezone.make_aware(datetime.combine(date(2025, 3, 20) - timedelta(days=days), time(14)))


def publish_agenda(board, submission, *, days_before: int, reason: str = ""):
    with making.clock(days_before_meeting(days_before)):
        meeting = schedule.schedule_meeting(body=board.body, starts_at=days_before_meeting(0), by=board.clerk)
        item = agenda.list_item(meeting=meeting, submission=submission, by=board.clerk)
        papers.publish_papers(meeting=meeting, short_notice_reason=reason, by=board.clerk)
    item.refresh_from_db()
    return item


def set_out(board, edition, kind):
    signed_off = {"signed_off_by_post": "Head of Finance", "signed_off_on": timezone.localdate()}
    implications.record_implication(edition=edition, kind=kind, text="Within budget.", by=board.lead, **signed_off)


def test_papers_published_in_time_need_no_reason(send_board, edition, submission, client):
    kind = implications.add_implication_type(body=send_board.body, name="Finance", by=send_board.clerk)
    with making.clock(days_before_meeting(9)):
        set_out(send_board, edition, kind)
    item = publish_agenda(send_board, submission, days_before=8)
    status.hold_meeting(meeting=item.meeting, by=send_board.clerk)
    item.refresh_from_db()

    assert "shortfall_reason" not in decision_form(item).fields
    decision = making.record(send_board, item)
    assert decision.shortfalls == []
    assert USUAL_PROCEDURE not in officers.words(client.get(decision.get_absolute_url()))


def test_late_papers_are_a_shortfall_and_the_form_suggests_the_reason_already_given(send_board, submission):
    form = decision_form(publish_agenda(send_board, submission, days_before=7, reason=URGENCY_REASON))

    assert form.shortfalls == [
        "The agenda and papers were published 4 clear days before the meeting, instead of the 5 required."
    ]
    assert form["shortfall_reason"].value() == URGENCY_REASON


def test_a_late_item_or_missing_paper_affects_only_its_own_item(send_board, submission):
    in_time = publish_agenda(send_board, submission, days_before=14)
    with making.clock(days_before_meeting(2)):
        urgent = agenda.list_item(
            meeting=in_time.meeting, title="Funding", urgent_reason=URGENCY_REASON, by=send_board.clerk
        )
        papers.attach_paper(agenda_item=urgent, title="Report to follow", by=send_board.clerk)

    assert shortfalls.find_for_item(in_time) == []
    assert shortfalls.find_for_item(urgent) == [
        "This agenda item was published 1 clear day before the meeting, instead of the 5 required.",
        "Paper 2 was not published on this website before the meeting.",
    ]


def test_a_required_implication_added_after_the_meeting_is_still_a_shortfall(send_board, edition, item):
    implications.add_implication_type(body=send_board.body, name="Equality", by=send_board.clerk)
    implications.add_implication_type(body=send_board.body, name="Climate", required=False, by=send_board.clerk)
    set_out(
        send_board,
        edition,
        implications.add_implication_type(body=send_board.body, name="Finance", by=send_board.clerk),
    )

    assert shortfalls.find_for_item(item) == [
        NO_PAPERS_SHORTFALL,
        "Required implications were not recorded before the meeting: Equality, Finance.",
    ]


def test_the_confirmation_link_shows_the_shortfall(client, django_capture_on_commit_callbacks):
    board = making.board("Link Board", confirming=Terms.Confirming.LINK)
    decision = making.record(board, making.item(board), shortfall_reason=URGENCY_REASON)
    with django_capture_on_commit_callbacks(execute=True):
        link = confirm.send_link(decision=decision, person=board.chair, by=board.clerk)
    code = re.search(r"(\w{4}-){3}\w{4}", mail.outbox[-1].body).group()

    response = client.post(reverse("governance:decision-confirm", args=[link.pk]), {"code": code})

    assert f"{SHORTFALL_LABEL} {NO_PAPERS_SHORTFALL} Reason given: {URGENCY_REASON}" in officers.words(response)


def test_a_program_that_gives_no_reason_still_records_the_decision(send_board, item, client):
    decision = making.settle(send_board, making.record(send_board, item))

    assert f"{NO_PAPERS_SHORTFALL} {shortfalls.NO_REASON}" in officers.words(client.get(decision.get_absolute_url()))


def test_an_exempt_decision_states_the_shortfall_but_not_the_reason(client):
    board = making.board("Committee", kind=LegalKind.SCRUTINY)
    item = making.item(board, held=False)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="Fees",
        closed_reason="It would harm negotiations.",
        by=board.clerk,
    )
    status.hold_meeting(meeting=item.meeting, by=board.clerk)
    item.refresh_from_db()
    decision = making.settle(board, making.record(board, item, shortfall_reason=URGENCY_REASON))

    for output in (
        officers.words(client.get(decision.get_absolute_url())),
        officers.text(client.get(reverse("governance:decision-json", args=[decision.pk]))),
        str(notice(item.meeting)),
        str(minutes(item.meeting)),
    ):
        assert NO_PAPERS_SHORTFALL in output
        assert URGENCY_REASON not in output


def test_the_reason_can_be_withheld_and_erased(send_board, item, monitoring, protection, client):
    decision = making.settle(send_board, making.record(send_board, item, shortfall_reason=URGENCY_REASON))
    target = {"subject": decision, "part": "shortfall_reason"}

    redaction_actions.withhold(**target, ground=Withholding.Ground.PERSONAL, by=monitoring)
    page = officers.words(client.get(decision.get_absolute_url()))
    assert NO_PAPERS_SHORTFALL in page
    assert URGENCY_REASON not in page
    assert URGENCY_REASON not in officers.text(client.get(reverse("governance:decision-json", args=[decision.pk])))

    request = erase.request_erasure(**target, basis=ErasureRequest.Basis.PERSON, reason="Names a child.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)
    assert decision_records.public_record(Decision.records.get())["shortfall_reason"] != URGENCY_REASON
    assert integrity.verify().is_whole
