"""The briefing note says where a draft is, at each stage."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from governance.approvals.workshops import actions as workshop_actions
from governance.core.redaction import report_files
from governance.core.redaction.actions import withhold
from governance.documents import routes
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, papers, private_session, schedule
from governance.models import Access, BoardReport
from governance.plan.counts import describe_counts
from governance.reports import actions, briefing_note, formats
from governance.states import Outcome
from signpost.dates import format_date
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import as_text
from tests.errors import raises_code
from tests.governance.approvals.support import HELD_ON, WORKSHOP_DETAILS
from tests.governance.support import approval_rounds

ONWARD = "It is then due to go to the Health and Wellbeing Board."


@pytest.fixture(scope="module")
def module_data(default_route_data):
    return default_route_data


@pytest.fixture
def draft(initial_data):
    return initial_data["draft"]


def build(cast, draft, as_at=None):
    return briefing_note.build(BoardReport(body=cast.board, document=draft.document), as_at or timezone.localdate())


def read(cast, draft, as_at=None):
    return as_text(build(cast, draft, as_at))


def complete(cast, draft, **changes):
    workshop = workshop_actions.complete_workshop(edition=draft, by=cast.lead, **(WORKSHOP_DETAILS | changes))
    cast.route = routes.default_route(draft)
    return workshop


def test_before_the_workshop(cast, draft):
    assert "A new strategy is being drafted. It has not yet been to a workshop or a board." in read(cast, draft)

    workshop_actions.plan_workshop(edition=draft, held_on=timezone.localdate(), by=cast.lead)
    text = read(cast, draft)
    assert f"will be held on {format_date(timezone.localdate())}." in text
    assert "it will go to the SEND Board, then to the Health and Wellbeing Board." in text


def test_the_workshops_priorities_and_organisations_and_a_late_draft(cast, draft):
    complete(cast, draft, draft_due_on=date(2025, 6, 30))

    assert "is due to be ready by the end of June 2025." in read(cast, draft, HELD_ON)
    text = read(cast, draft)
    assert "It agreed this priority:\n- Early help" in text
    assert "These organisations took part:\n- NHS\n- Parent carer forum" in text
    assert "was due by the end of June 2025 and has not yet been submitted" in text

    approval_rounds.submit(cast, draft)
    assert ", having been due by the end of June 2025. It goes next to the SEND Board." in read(cast, draft)


def test_a_draft_submitted_early_goes_through_each_board(cast, draft):
    today = timezone.localdate()
    complete(cast, draft, draft_due_on=today + timedelta(days=4))
    approval_rounds.submit(cast, draft)
    text = read(cast, draft, today + timedelta(days=10))
    assert f"submitted for approval on {format_date(today)}. It goes next to the SEND Board. {ONWARD}" in text
    assert "due by" not in text

    approval_rounds.decide(cast, draft)
    assert read(cast, draft).endswith("It goes next to the Health and Wellbeing Board.")

    approval_rounds.decide(cast, draft)
    text = read(cast, draft)
    assert "The current strategy is “Strategy 2026”." in text
    assert "goes next" not in text


def test_the_date_of_the_meeting_is_given(cast, draft):
    complete(cast, draft)
    submission = approval_rounds.submit(cast, draft)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)

    day = format_date(timezone.localdate(meeting.starts_at))
    assert f"It goes next to the SEND Board on {day}. {ONWARD}" in read(cast, draft)


@pytest.mark.parametrize(
    ("outcome", "confirmed", "expected"),
    [
        (Outcome.APPROVED, False, "and its decision is awaited."),
        (Outcome.DEFERRED, True, "It returns to the SEND Board."),
        (Outcome.REFERRED_BACK, True, "It is back with its authors for revision."),
    ],
)
def test_a_draft_that_a_board_has_not_passed_on(cast, draft, outcome, confirmed, expected):
    complete(cast, draft)
    approval_rounds.submit(cast, draft)
    approval_rounds.decide(cast, draft, outcome, confirmed)

    assert expected in read(cast, draft)


def test_a_drafts_summary_is_quoted_once_it_is_public(cast, draft):
    page = approval_rounds.page_of(draft)
    page.summary = "Help comes sooner."
    page.save_revision(user=cast.lead.user)
    complete(cast, draft)
    approval_rounds.submit(cast, draft)
    assert "Help comes sooner" not in read(cast, draft)

    approval_rounds.decide(cast, draft)
    assert "The draft strategy is summarised as follows: “Help comes sooner.”" in read(cast, draft)


def test_a_note_is_not_published_once_its_draft_is_private(cast, draft):
    complete(cast, draft)
    submission = approval_rounds.submit(cast, draft)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, title="Update", by=cast.clerk)
    actions.attach_outline(outline=build(cast, draft), agenda_item=item, by=cast.clerk)

    private_session.make_item_private(
        agenda_item=agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk),
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A draft",
        closed_reason="It is commercially sensitive.",
        by=cast.clerk,
    )

    with raises_code(ActionError, "source_private"):
        papers.publish_papers(meeting=meeting, by=cast.clerk)


def test_redacting_a_workshop_withholds_the_note_that_quotes_it(cast, draft, monitoring):
    workshop = complete(cast, draft, shared_priorities="Find a school place for Sam Jones\nPlan services together")
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, title="Update", by=cast.clerk)
    data = formats.render(build(cast, draft), Letterhead(""), "docx")
    paper = actions.attach_report(
        agenda_item=item, sources=frozenset(), title="Note", name="briefing-note-1.docx", data=data, by=cast.clerk
    )

    withhold(subject=workshop, part="shared_priorities", ground="personal", by=monitoring)

    assert "Sam Jones" not in read(cast, draft)
    assert report_files.is_withheld(paper.file)


@pytest.mark.parametrize(
    ("on_track", "at_risk", "expected"),
    [
        (0, 0, "no actions"),
        (1, 0, "1 action, which is on track"),
        (0, 2, "2 actions, both of which are at risk"),
        (6, 0, "6 actions, all of which are on track"),
        (5, 1, "6 actions: 5 on track and 1 at risk"),
    ],
)
def test_totals_read_as_a_sentence(on_track, at_risk, expected):
    assert describe_counts("action", {"on track": on_track, "at risk": at_risk}, "is,are") == expected
