"""An edition's status and main button, by state and role."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import submit
from governance.bodies.actions import registers
from governance.decisions.actions import amend, publish
from governance.documents.actions import implications, reviews
from governance.meetings.actions import agenda, external, papers, schedule
from governance.models import Body
from governance.scrutiny.call_in import actions as call_in_actions
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers
from tests.governance.support.edition_page import module_data, page, read_step

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db

LEAD = "Waiting for the lead officer"
CLERK = "Waiting for the clerk of the SEND Board"


def test_from_submission_to_the_meeting(cast, lead, clerk, edition):
    assert read_step(accounts.signed_in("Auditor"), edition) == (LEAD,)

    submission = approval_rounds.submit(cast, edition)
    assert read_step(clerk, edition) == (CLERK, "Add to agenda")
    assert read_step(lead, edition) == (CLERK,)
    editors_page = accounts.signed_in("Editor").get(reverse("drafts:progress", args=[edition.pk]))
    assert "Waiting for the SEND Board" in editors_page.text

    starts_at = timezone.now() + timedelta(days=30)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=starts_at, by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)
    assert read_step(clerk, edition) == (CLERK, "Publish agenda and papers")

    papers.publish_papers(meeting=meeting, by=cast.clerk)
    assert read_step(clerk, edition) == ("Waiting for the SEND Board to meet",)

    with making.clock(starts_at + timedelta(hours=1)):
        assert read_step(officers.signed_in(cast.clerk), edition) == (CLERK, "Record decision for item 1")


def test_the_lead_is_asked_for_an_implication_left_until_later(cast, lead, edition):
    implications.add_implication_type(body=cast.board, name="Finance", by=cast.clerk)
    approval_rounds.submit(cast, edition)

    assert read_step(lead, edition) == (LEAD, "Add implications")


def test_only_the_chair_is_asked_to_confirm(cast, clerk, edition):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, confirmed=False)

    heading = "Waiting for the chair of the SEND Board"
    assert read_step(officers.signed_in(cast.chair), edition) == (heading, "Confirm decision")
    assert read_step(clerk, edition) == (heading,)


def test_a_draft_that_is_sent_back_is_revised_then_ruled_on(cast, lead, clerk, edition):
    approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, outcome="referred_back")
    assert read_step(lead, edition) == (LEAD, "Revise draft")

    draft = approval_rounds.page_of(edition)
    draft.body = approval_rounds.body_of("Every young person is heard.")
    draft.save_revision(user=cast.lead.user)
    assert read_step(lead, edition) == (LEAD, "Check and submit")

    amend.resubmit_as_minor(edition=edition, reason="Two words.", by=cast.lead)
    assert read_step(clerk, edition) == (CLERK, "Accept as a minor change")


def test_a_board_that_another_team_runs(cast, lead, clerk, edition):
    cast.board.official_record = Body.OfficialRecord.EXTERNAL
    registers.save_record(row=cast.board, by=approval_rounds.BY)
    approval_rounds.submit(cast, edition)
    assert lead.get(page(edition)).context["step"].main.name == "send"

    external.send_to_board(edition=edition, meeting_on=timezone.localdate() + timedelta(days=9), by=cast.lead)
    assert read_step(lead, edition) == ("Waiting for the SEND Board to meet", "Download the papers")

    external.correct_meeting_date(edition=edition, meeting_on=timezone.localdate(), reason="Moved.", by=cast.lead)
    assert read_step(clerk, edition)[1:] == ("Record their decision",)


def test_a_decision_that_is_called_in(cast, edition):
    cabinet = making.cabinet()
    item = making.item(cabinet, making.submit(edition, making.route(cabinet), cast))
    decision = making.settle(cabinet, making.record(cabinet, item, reasons="Needed.", alternatives="None."))
    clerk = officers.signed_in(cabinet.clerk, role="Governance officer")
    assert clerk.get(page(edition)).context["step"].main.name == "publish"

    publish.publish_notice(decision=decision, by=cabinet.clerk)
    assert read_step(clerk, edition) == ("Waiting for its start date",)

    signatories = making.councillors("Ada", "Bayo")
    received = call_in_actions.receive_call_in(
        decision=decision, received_at=timezone.now(), grounds="Costs.", signatories=signatories, by=cabinet.clerk
    )
    assert read_step(clerk, edition) == (f"Waiting for the clerk of the {cabinet.body}", "Decide on call-in")

    call_in_actions.accept_call_in(call_in=received, by=cabinet.clerk)
    assert read_step(accounts.signed_in("Auditor"), edition) == ("Waiting for scrutiny to hear the call-in",)


def test_an_edition_in_force_follows_its_review_date(cast, lead, edition):
    approval_rounds.adopt(cast, edition)
    assert read_step(lead, edition) == (LEAD, "Set review date")

    reviews.set_review(edition=edition, review_by=timezone.localdate() + timedelta(days=365), by=cast.lead)
    assert read_step(lead, edition) == ("No action is needed",)

    reviews.set_review(edition=edition, review_by=timezone.localdate(), by=cast.lead)
    assert read_step(lead, edition) == (LEAD, "Start review")

    reviews.begin_review(edition=edition, by=cast.lead)
    assert read_step(lead, edition) == (LEAD, "Close review with no changes")


def test_a_withdrawn_edition_waits_for_nobody(cast, lead, edition):
    submit.withdraw_edition(edition=edition, reason="Merged.", by=cast.lead)

    assert read_step(lead, edition) == ("No action is needed",)
